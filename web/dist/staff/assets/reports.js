import { $n as e, Bt as t, C as n, Gn as r, Gt as i, In as a, It as o, Jn as s, Jt as c, Ln as l, Lt as u, Nn as d, Nt as f, Pn as p, Qn as m, Rn as h, S as g, Ut as _, Vt as v, Xn as y, Yn as ee, Zn as b, Zt as x, _n as S, a as C, c as w, cn as T, dn as E, en as te, er as ne, g as re, gn as D, i as O, l as ie, n as ae, nn as k, nt as oe, o as se, pn as ce, pt as le, r as A, rn as ue, sn as de, t as et, tt, vn as nt, w as rt, wn as it, z as at, zt as ot } from "./shared.js";
// src/reports/i18n/en.ts
var st = {
	title: "Reports",
	sample: "Sample data",
	"tab.overview": "Overview",
	"tab.queues": "Queues",
	"tab.agents": "Agents",
	"tab.own": "My figures",
	"tab.bots": "Bots",
	"tab.channels": "Channels",
	"tab.satisfaction": "Satisfaction",
	"tab.tags": "Tags",
	filters: "Filters",
	"filters.clear": "Clear filters",
	range: "Period",
	"range.today": "Today",
	"range.yesterday": "Yesterday",
	"range.7d": "Last 7 days",
	"range.30d": "Last 30 days",
	"range.90d": "Last 90 days",
	"range.week": "This week",
	"range.last_week": "Last week",
	"range.month": "This month",
	"range.last_month": "Last month",
	"range.year": "This year",
	"range.custom": "Custom period",
	"range.from": "First day",
	"range.to": "Last day",
	zone: "Time zone",
	time: "Time basis",
	"time.clock": "Clock time",
	"time.business": "Business hours",
	step: "Interval",
	"step.15m": "By 15 minutes",
	"step.hour": "By hour",
	"step.day": "By day",
	"step.week": "By week",
	"step.month": "By month",
	threshold: "Service level threshold",
	"threshold.configured": "Configured threshold",
	"threshold.within": "Answered within {time}",
	by: "Group by",
	"one.unit": "Unit",
	"one.service": "Service",
	"one.queue": "Queue",
	"one.channel": "Channel",
	"one.agent": "Agent",
	"one.bot": "Bot",
	"one.tag": "Tag",
	"one.missed_deadline": "Missed deadline",
	"all.unit": "All units",
	"all.service": "All services",
	"all.queue": "All queues",
	"all.channel": "All channels",
	"all.agent": "All agents",
	"all.bot": "All bots",
	"all.tag": "All tags",
	"all.missed_deadline": "All deadlines",
	"name.web": "Web chat",
	"name.none": "None",
	"name.other": "Other",
	"name.first": "First reply",
	"name.next": "Next reply",
	"name.idle": "Inactivity",
	"name.no_answer": "Missed offers",
	"name.external_work": "Work in another system",
	"period.compared": "{period}, compared with {previous}.",
	"period.asOf": "Data as of {time}.",
	"period.provisional": "The last 15 minutes are provisional.",
	"change.up": "up",
	"change.down": "down",
	"change.same": "No change",
	"change.points": "{amount} pts",
	"change.from": "from {value}",
	"change.none": "No earlier figure",
	target: "Target",
	"target.is": "Target {target}",
	"target.within": "{target} in {time}",
	"target.below": "Below the {target} target",
	"target.missed": "below target",
	"chart.table": "Table",
	"chart.image": "Chart: {title}. The Table button shows its figures.",
	"chart.provisional": "provisional",
	"chart.metric": "Metric of the trend",
	"chart.trend": "Trend",
	"chart.previous": "Previous period",
	"chart.volume": "Queue volume",
	"chart.bots": "Bot outcomes",
	"chart.time": "Agent time",
	"chart.started": "Volume",
	"chart.cumulative": "Cumulative share",
	"heat.title": "By weekday and hour",
	"heat.metric": "Metric of the heat map",
	"heat.day": "Day",
	"heat.peak": "Highest: {value}, {day} {hour}:00",
	"heat.low": "Lowest: {value}, {day} {hour}:00",
	"part.wait_histogram": "Wait",
	"part.dispositions": "Disposition",
	"part.survey_scores": "Score",
	"part.bot_results": "Result",
	"part.not_ready_reasons": "Reason",
	"table.total": "Total",
	"table.more": "Show more ({count} remaining)",
	"table.count": "Count",
	"table.duration": "Time",
	"table.share": "Share",
	"table.noDispositions": "A disposition counts as Other unless its service lists it. An admin can add the codes in the console, in the service’s Dispositions setting (dispositions).",
	"table.empty": "Nothing was recorded in this period.",
	"table.queues": "Queue performance",
	"table.agents": "Agent performance",
	"table.time": "Time by state",
	"table.bots": "Bot performance",
	"table.channels": "Channel performance",
	"table.satisfaction": "Satisfaction in detail",
	"table.tags": "Closed conversations",
	"table.overlap": "A conversation counts in every row that applies, so rows can add up to more than the total.",
	"table.without.queue": "Conversations without a queue count in the tiles, but not in this table.",
	"table.without.agent": "Conversations without an agent count in the tiles, but not in this table.",
	"table.without.tag": "Conversations without a tag count in the tiles, but not in this table.",
	"table.tagged": "Tagged conversations",
	"table.noTime": "Agent time belongs to no service, queue or channel. Clear those filters to see it.",
	download: "Download",
	"download.report": "This report",
	"download.table": "{dimension} table",
	"download.series": "Over time",
	"download.datasets": "Raw data for this period and unit",
	"download.conversations": "Conversations",
	"download.participants": "Participants",
	"download.intervals": "Quarter-hour intervals",
	"download.chat_session_fact": "Info Mart chat sessions",
	"download.busy": "Preparing the file…",
	"download.failed": "The download failed. {reason}",
	loading: "Loading the report…",
	retrying: "The server cannot provide the report right now. This page keeps trying.",
	backfilling: "Earlier conversations are still being added, newest first, so figures may be too low. This page refreshes automatically.",
	delayed: "Figures are delayed: nothing after {time} is included. If this continues, tell your administrator.",
	"empty.title": "No activity in this period",
	"empty.text": "Choose a longer period or fewer filters. New conversations appear within a few minutes.",
	"empty.bots": "No customer wrote to a bot. Choose a longer period or fewer filters.",
	"level.title": "Reports are not enabled yet",
	"level.text": "Ask an administrator to add a [reports] section to the configuration once all nodes are upgraded. Earlier conversations are then included automatically.",
	"error.title": "This report cannot be shown",
	"error.reset": "Open the default report",
	"error.dates": "The link has an invalid date. Choose a period above.",
	"error.reversed": "The last day is before the first day. Change one of the dates.",
	"error.long": "A report covers at most {count} days. Choose a shorter period.",
	"error.zone": "The link has an unknown time zone. Choose a time zone above.",
	"error.forbidden": "You do not have access to these figures. Supervisors see their units, and agents see their own work.",
	"error.query": "Choose a shorter period or fewer filters. The server reported: {detail}",
	"metric.started": "Conversations",
	"metric.closed": "Closed",
	"metric.follow_ups": "Needed follow-up",
	"metric.turned_away": "Turned away",
	"metric.offered": "Offered",
	"metric.answered": "Answered",
	"metric.abandoned": "Abandoned",
	"metric.timed_out": "Timed out",
	"metric.flow_out": "Flow-out",
	"metric.service_level": "Service level",
	"metric.abandon_rate": "Abandon rate",
	"metric.asa": "Speed of answer",
	"metric.average_wait": "Average wait",
	"metric.longest_wait": "Longest wait",
	"metric.time_to_abandon": "Time to abandon",
	"metric.first_response_time": "First response",
	"metric.agent_first_response_time": "First reply",
	"metric.response_time": "Response time",
	"metric.resolution_time": "Resolution time",
	"metric.missed_deadlines": "Missed deadlines",
	"metric.handled": "Handled",
	"metric.aht": "Handle time",
	"metric.wrap_up_time": "Wrap-up",
	"metric.acceptance_rate": "Acceptance rate",
	"metric.transfer_rate": "Transfer rate",
	"metric.signed_in_time": "Signed in",
	"metric.busy_time": "Busy",
	"metric.available_time": "Available",
	"metric.not_ready_time": "Not ready",
	"metric.occupancy": "Occupancy",
	"metric.concurrency": "Concurrency",
	"metric.capacity_utilization": "Capacity used",
	"metric.bot_conversations": "Bot conversations",
	"metric.bot_contained": "Contained",
	"metric.bot_handovers": "Handed over",
	"metric.bot_containment": "Containment",
	"metric.bot_messages": "Bot messages",
	"metric.customer_messages": "Customer messages",
	"metric.agent_messages": "Agent messages",
	"metric.csat": "Satisfaction",
	"metric.mean_score": "Mean score",
	"metric.survey_answers": "Ratings",
	"metric.survey_satisfied": "Satisfied",
	"metric.survey_response_rate": "Response rate",
	"metric.wait_histogram": "Wait before answer",
	"metric.dispositions": "Dispositions",
	"metric.survey_scores": "Scores",
	"metric.bot_results": "Bot results",
	"metric.not_ready_reasons": "Not-ready reasons"
}, j = p(st, { de: () => d(() => import("./reports-de.js"), [], import.meta.url) }), ct = (e) => e in st, lt = Object.keys(st).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), ut = p(Object.fromEntries(lt.map((e) => [e, ""])), { de: () => d(() => import("./reports-definitions-de.js"), [], import.meta.url) }), dt = 36e5, en = new Map();
function tn(e, t) {
	let n = `${a.value} ${JSON.stringify(t)}`;
	return en.has(n) || en.set(n, new e(a.value, t)), en.get(n);
}
var M = (e, t, n = {}) => tn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function N(e, t) {
	return e === null ? "–" : t === "duration" ? it(Math.round(e / 1e3)) : t === "ratio" ? M(e, 1, { style: "percent" }) : M(e, t === "count" ? 0 : 2);
}
var nn = (e) => N(e, "duration").padStart(7, "0:00:00");
function P(e, t) {
	return t === "ratio" ? M(e, 0, { style: "percent" }) : t === "duration" && e >= dt ? `${M(e / dt, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? N(e, t) : M(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function rn(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? N(e && e / t, "ratio") : n === "ratio" ? M(e * 100, 1) : M(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) || N(e, n) === N(t, n) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var F = (e, t) => tn(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), I = {
	day: "numeric",
	month: "short"
}, L = {
	hour: "2-digit",
	minute: "2-digit",
	hourCycle: "h23"
};
function an({ from: e, to: t }, n) {
	return (e.includes("T") ? F(n, {
		...I,
		...L
	}) : F("UTC", {
		...I,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var on = (e, t) => F(t, {
	...I,
	...L
}).format(e);
function sn(e, t, n, r) {
	if (n === "month") return F(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return F(r, I).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...L,
		timeZoneName: "shortOffset"
	};
	return F(r, {
		weekday: "short",
		...I,
		...i
	}).format(e);
}
function cn(e, t, n, r) {
	if (t === "month") return F(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? F(n, L).format(e) : "";
	return i && (r || i !== "00:00") ? i : F(n, I).format(e);
}
var ln = (e) => F("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e)), un = "name";
function dn(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
var er = (e) => e.filter((e) => e !== "none").join() === "other";
// src/reports/names.ts
function tr(e) {
	let t = `name.${e}`;
	return ct(t) ? j(t) : D(e);
}
var nr = [
	"none",
	"other",
	"no_answer",
	"external_work"
], rr = (e) => nr.includes(e) ? tr(e) : D(e), ir = {
	unit: (e) => D(e, v.value?.units.find(({ unit: t }) => t === e)?.title),
	service: c,
	queue: i,
	channel: (e) => e === "web" && !ot(e) ? tr(e) : t(e),
	agent: u,
	bot: (e) => D(e, u(e)),
	tag: x,
	missed_deadline: tr
}, ar = (e, t) => ir[e](t);
function or(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = v.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
	return {
		unit: () => n.map((e) => e.unit),
		service: () => r.filter(c).map((e) => e.service),
		queue: () => i.filter(c).map((e) => e.queue),
		channel: () => ["web", ...a.map((e) => e.channel)],
		agent: () => o.filter(c).map((e) => e.agent),
		bot: () => [],
		tag: () => s.filter(c).map((e) => e.tag),
		missed_deadline: () => []
	}[e]();
}
// src/reports/parts/Defined.tsx
var sr = 8;
function cr({ definition: t, onClick: n, children: r }) {
	let i = y(), a = s(null), c = s(null), [l, u] = b(!1), d = () => u(!0), f = () => u(!1);
	return m(() => {
		let e = c.current;
		if (!l || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = a.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > sr;
			e.style.left = `${Math.max(sr, Math.min(t, innerWidth - e.offsetWidth - sr))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && f(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [l, t]), !t && !n ? o(e, { children: r }) : o("span", {
		onPointerEnter: d,
		onPointerLeave: f,
		children: [o("button", {
			ref: a,
			type: "button",
			class: `term ${n ? "sorts" : ""}`,
			"aria-describedby": t && i,
			onFocus: d,
			onBlur: f,
			onClick: n ?? d,
			children: r
		}), t && o("span", {
			ref: c,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: t
		})]
	});
}
// src/reports/parts/Card.tsx
function lr({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let s = y();
	return o("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": s,
		children: [o("header", { children: [
			o("h2", {
				id: s,
				children: o(cr, {
					definition: t,
					children: e
				})
			}),
			o("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/parts/Table.tsx
var ur = 100;
function dr({ cell: { text: e, href: t, heat: n } }) {
	return o(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && o(f, { size: "small" }),
			e,
			n && o("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})
		]
	});
}
function ei({ label: e, name: t, columns: n, rows: r, total: i, sort: a, bars: s }) {
	let [c, l] = b(ur), u = a ? dn(r, n, a.order) : r, d = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), f = (e) => e.map((e, t) => o("td", {
		"data-metric": n[t]?.key,
		children: o(dr, { cell: e })
	}, t)), p = ({ key: e, title: t, definition: n }) => {
		let r = a?.order === e ? "ascending" : a?.order === `-${e}` ? "descending" : void 0;
		return o("th", {
			scope: "col",
			"aria-sort": r,
			children: o(cr, {
				definition: n,
				onClick: a && (() => a.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(a.order, e))),
				children: [t, r && o(tt, { size: "small" })]
			})
		}, e);
	};
	return o("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [o("table", {
			class: s ? "with-bars" : "",
			children: [
				o("thead", { children: o("tr", { children: [
					p({
						key: un,
						title: t
					}),
					s && o("td", {}),
					n.map(p)
				] }) }),
				o("tbody", { children: u.slice(0, c).map((e) => o("tr", {
					"data-id": e.key,
					children: [
						o("th", {
							scope: "row",
							children: o("bdi", { children: e.href ? o("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && o("td", {
							class: "bar",
							children: o("span", { style: { width: `${(e.cells[0]?.value ?? 0) / d * 100}%` } })
						}),
						f(e.cells)
					]
				}, e.key)) }),
				i && o("tfoot", { children: o("tr", { children: [
					o("th", {
						scope: "row",
						children: j("table.total")
					}),
					s && o("td", {}),
					f(i)
				] }) })
			]
		}), r.length > c && o(at, {
			small: !0,
			class: "more",
			onClick: () => l(c + ur),
			children: j("table.more", { count: r.length - c })
		})]
	});
}
// src/reports/tabs.ts
var ti = [
	"unit",
	"service",
	"queue",
	"channel",
	"agent",
	"bot",
	"tag",
	"missed_deadline"
], R = [
	"unit",
	"service",
	"queue",
	"channel"
], ni = {
	overview: {
		filters: R,
		groups: ["queue"],
		activity: [
			"started",
			"closed",
			"offered",
			"answered",
			"handled"
		],
		tiles: [
			"offered",
			"service_level",
			"asa",
			"abandon_rate",
			"aht",
			"csat"
		],
		volume: {
			title: "chart.volume",
			bars: [
				"answered",
				"timed_out",
				"abandoned"
			],
			more: ["offered"]
		},
		trends: [
			"service_level",
			"offered",
			"asa",
			"abandon_rate",
			"aht",
			"csat"
		],
		heatMap: [
			"offered",
			"service_level",
			"asa",
			"abandoned"
		],
		tables: [],
		breakdowns: []
	},
	queues: {
		filters: R,
		groups: ["queue", "service"],
		tilesFromTable: !0,
		activity: [
			"offered",
			"answered",
			"abandoned",
			"turned_away",
			"handled"
		],
		tiles: [
			"offered",
			"answered",
			"service_level",
			"asa",
			"longest_wait",
			"abandon_rate"
		],
		trends: [
			"service_level",
			"offered",
			"asa",
			"longest_wait",
			"abandon_rate",
			"time_to_abandon",
			"first_response_time"
		],
		tables: [{
			title: "table.queues",
			columns: [
				"offered",
				"answered",
				"abandoned",
				"timed_out",
				"flow_out",
				"turned_away",
				"follow_ups",
				"service_level",
				"asa",
				"longest_wait",
				"abandon_rate",
				"first_response_time",
				"aht",
				"missed_deadlines"
			]
		}],
		breakdowns: ["wait_histogram"]
	},
	agents: {
		filters: [...R, "agent"],
		groups: ["agent"],
		tilesFromTable: !0,
		activity: ["handled", "signed_in_time"],
		tiles: [
			"handled",
			"aht",
			"response_time",
			"acceptance_rate",
			"occupancy",
			"csat"
		],
		volume: {
			title: "chart.time",
			bars: [
				"busy_time",
				"available_time",
				"not_ready_time"
			]
		},
		trends: [
			"handled",
			"aht",
			"wrap_up_time",
			"response_time",
			"acceptance_rate",
			"occupancy"
		],
		tables: [{
			title: "table.agents",
			columns: [
				"handled",
				"aht",
				"wrap_up_time",
				"agent_first_response_time",
				"response_time",
				"acceptance_rate",
				"transfer_rate",
				"missed_deadlines",
				"csat",
				"survey_answers"
			]
		}, {
			title: "table.time",
			columns: [
				"signed_in_time",
				"busy_time",
				"available_time",
				"not_ready_time",
				"occupancy",
				"concurrency",
				"capacity_utilization"
			]
		}],
		breakdowns: ["not_ready_reasons", "dispositions"]
	},
	bots: {
		filters: [
			"unit",
			"service",
			"channel",
			"bot"
		],
		groups: ["bot"],
		tilesFromTable: !0,
		activity: ["bot_conversations", "bot_messages"],
		tiles: [
			"bot_conversations",
			"bot_containment",
			"bot_contained",
			"bot_handovers",
			"bot_messages",
			"csat"
		],
		volume: {
			title: "chart.bots",
			bars: ["bot_contained", "bot_handovers"]
		},
		trends: ["bot_containment", "bot_conversations"],
		tables: [{
			title: "table.bots",
			columns: [
				"bot_conversations",
				"bot_contained",
				"bot_handovers",
				"bot_containment",
				"bot_messages",
				"csat",
				"survey_answers"
			]
		}],
		breakdowns: ["bot_results", "survey_scores"]
	},
	channels: {
		filters: R,
		groups: ["channel"],
		activity: [
			"started",
			"closed",
			"offered",
			"customer_messages"
		],
		tiles: [
			"started",
			"service_level",
			"first_response_time",
			"response_time",
			"resolution_time",
			"csat"
		],
		volume: {
			title: "chart.started",
			bars: ["started"],
			more: ["closed"]
		},
		trends: [
			"first_response_time",
			"response_time",
			"resolution_time",
			"service_level"
		],
		tables: [{
			title: "table.channels",
			columns: [
				"started",
				"customer_messages",
				"agent_messages",
				"service_level",
				"first_response_time",
				"response_time",
				"resolution_time",
				"csat"
			],
			bars: !0
		}],
		breakdowns: []
	},
	satisfaction: {
		filters: [
			...R,
			"agent",
			"tag"
		],
		groups: [
			"queue",
			"agent",
			"channel",
			"service"
		],
		activity: ["closed"],
		tiles: [
			"csat",
			"mean_score",
			"survey_answers",
			"survey_satisfied",
			"survey_response_rate",
			"closed"
		],
		trends: [
			"csat",
			"mean_score",
			"survey_response_rate"
		],
		tables: [{
			title: "table.satisfaction",
			columns: [
				"csat",
				"mean_score",
				"survey_answers",
				"survey_response_rate"
			],
			bars: !0
		}],
		breakdowns: ["survey_scores", "dispositions"]
	},
	tags: {
		filters: [
			...R,
			"tag",
			"missed_deadline"
		],
		groups: ["tag", "missed_deadline"],
		activity: ["closed"],
		tiles: [
			"closed",
			"average_wait",
			"response_time",
			"aht",
			"resolution_time",
			"csat"
		],
		trends: [],
		tables: [{
			title: "table.tags",
			columns: [
				"closed",
				"average_wait",
				"first_response_time",
				"response_time",
				"aht",
				"resolution_time",
				"csat",
				"survey_answers"
			],
			bars: !0
		}],
		breakdowns: ["dispositions"]
	}
}, z = ni, ri = (e) => e ? Object.keys(ni) : ["agents", "satisfaction"], B = [
	"5",
	"10",
	"15",
	"20",
	"30",
	"45",
	"60",
	"90",
	"120",
	"180",
	"300",
	"600"
], ii = [
	1,
	2,
	5,
	10,
	15,
	30,
	60,
	120,
	300,
	600,
	900,
	1800,
	3600,
	7200,
	10800,
	21600,
	43200
], ai = 4;
function oi(e) {
	let t = 10 ** Math.floor(Math.log10(e));
	return t * ([
		1,
		2,
		5
	].find((n) => n * t >= e) ?? 10);
}
function si(e, t) {
	if (t === "ratio" && (e > .6 || e === 0) && e <= 1) return [
		0,
		.25,
		.5,
		.75,
		1
	];
	let n = Math.max(e / ai, {
		count: 1,
		duration: 1e3,
		ratio: .01
	}[t]), r = t === "duration" && (ii.find((e) => e * 1e3 >= n) ?? oi(n / 864e5) * 86400), i = r ? r * 1e3 : oi(n), a = Math.max(1, Math.ceil(e / i - 1e-9));
	return Array.from({ length: a + 1 }, (e, t) => Number((t * i).toPrecision(12)));
}
var ci = (e, t) => e > 0 && t > 0 ? Math.ceil(e / t * 5) : 0, li = (e) => e.map((t, n) => t ? `${e[n - 1] ? "L" : "M"}${t[0].toFixed(1)} ${t[1].toFixed(1)}` : "").join("");
// src/reports/charts/Chart.tsx
function ui({ axis: e, controls: t, ...n }) {
	let { slots: r, series: i, title: a, target: s, kind: c } = n, [l, u] = b(!1), [d, f] = b(-1), p = ({ name: e, isProvisional: t }) => t ? `${e} (${j("chart.provisional")})` : e, m = r[d], h = o(at, {
		small: !0,
		bare: !0,
		icon: le,
		"aria-pressed": l,
		onClick: () => u(!l),
		children: j("chart.table")
	}), g = () => r.map((e, t) => ({
		key: String(t),
		name: p(e),
		cells: i.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return o(lr, {
		...n,
		note: m ? p(m) : n.note,
		controls: [t, h],
		children: l ? o("div", {
			class: "chart",
			children: o(ei, {
				label: a,
				name: e,
				columns: i,
				rows: g()
			})
		}) : o("div", {
			class: "chart",
			children: [o("ul", {
				class: "legend",
				children: [i.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: a }) => o("li", {
					class: `key-${r} ${i}`,
					children: [
						o(cr, {
							definition: n,
							children: t
						}),
						" ",
						o("b", { children: a[d]?.text })
					]
				}, e)), s != null && o("li", {
					class: "key-line target",
					children: j("target.is", { target: P(s, c) })
				})]
			}), o(na, {
				...n,
				label: j("chart.image", { title: a }),
				onHover: f
			})]
		})
	});
}
var di = 184, V = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 44
}, ea = 44, ta = 12;
function na(e) {
	let { slots: t, series: n, kind: r, target: i, strides: a, labelWidth: c = 64, label: l, onHover: u } = e, d = s(null), [f, p] = b(600);
	ee(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return d.current && e.observe(d.current), () => e.disconnect();
	}, []);
	let m = n.filter(({ mark: e }) => e === "bar"), h = n.filter(({ mark: e }) => e === "line"), g = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), _ = t.map((e, t) => Math.max(g(t, m.length), ...h.map(({ cells: e }) => e[t]?.value ?? 0))), v = si(Math.max(i ?? 0, ..._), r === "decimal" ? "count" : r), [y, x, S] = [
		V.left,
		f - V.right,
		di - V.bottom
	], C = Math.max(0, x - y) / t.length, w = Math.min(ea, C * .72), T = (e) => y + (e + .5) * C, E = (e) => S - e / (v.at(-1) ?? 1) * (S - V.top), te = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((x - y) / c), a), ne = ({ key: e, color: t, cells: n }, r, i) => {
		let a = E(g(i, r + 1)), s = E(g(i, r)) - a;
		return o(ra, {
			href: n[i]?.href,
			children: o("rect", {
				class: t,
				x: T(i) - w / 2,
				y: a,
				width: w,
				height: s
			})
		}, e);
	}, re = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [T(t), E(e)]), a = (e) => C >= ta && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return o("g", {
			class: `trace ${n}`,
			children: [o("path", { d: li(i) }), i.map((e, n) => e && a(n) && o("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return o("div", {
		ref: d,
		class: "plot",
		role: "img",
		"aria-label": l,
		onPointerLeave: () => u(-1),
		children: o("svg", {
			width: f,
			height: di,
			"aria-hidden": "true",
			children: [
				v.map((e) => o("g", {
					class: "grid",
					children: [o("path", { d: `M${y} ${Math.round(E(e)) + .5}H${x}` }), o("text", {
						x: y - 6,
						y: E(e) + 4,
						"text-anchor": "end",
						children: P(e, r)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, r) => o("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => u(r),
					children: [
						o(ra, {
							href: n[0]?.cells[r]?.href,
							children: o("rect", {
								class: "band",
								x: T(r) - C / 2,
								y: V.top,
								width: C,
								height: S - V.top
							})
						}),
						m.map((e, t) => ne(e, t, r)),
						r % te === 0 && o("text", {
							x: T(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				i != null && o("g", {
					class: "trace target",
					children: o("path", { d: `M${y} ${E(i)}H${x}` })
				}),
				[...h].reverse().map(re)
			]
		})
	});
}
function ra({ href: e, children: t }) {
	return o("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: t
	});
}
// src/reports/charts/Breakdown.tsx
var ia = (e) => e.reduce((e, t) => e + t, 0);
function aa(e, t) {
	let n = t ? e / t : null;
	return {
		value: n,
		text: N(n, "ratio")
	};
}
function oa({ view: e, metric: t, half: n }) {
	if (t === "wait_histogram") return o(sa, { view: e });
	let { title: r, definition: i } = e.column(t), a = Object.entries(e.data.total.breakdowns[t] ?? {}), s = ia(a.map(([, e]) => e));
	a.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let c = a.map(([n, r]) => {
		let i = rr(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), aa(r, s)]
		};
	}), l = [{
		key: t,
		title: j(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: j("table.share")
	}], u = t === "dispositions" && er(a.map(([e]) => e));
	return o(lr, {
		title: r,
		definition: i,
		half: n,
		children: [c.length ? o(ei, {
			label: r,
			name: j(`part.${t}`),
			columns: l,
			rows: c,
			bars: !0
		}) : o("p", { children: j("table.empty") }), u && o("p", {
			class: "soft small-text",
			children: j("table.noDispositions")
		})]
	});
}
function sa({ view: e }) {
	let { key: t, title: n, definition: r } = e.column("wait_histogram"), i = (e) => N(Number(e) * 1e3, "duration"), a = [...B, "longer"].map((t, n) => {
		let [r, a] = [B[n - 1], B[n]], o = a ? "≤" : ">", s = Number(a ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && a ? `${i(r)} – ${i(a)}` : `${o} ${i(a ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), s = a.map(({ cell: e }) => e.value ?? 0), c = s.map((e, t) => aa(ia(s.slice(0, t + 1)), ia(s)));
	return o(ui, {
		half: !0,
		title: n,
		definition: r,
		axis: j("part.wait_histogram"),
		slots: a,
		kind: "count",
		strides: [1],
		labelWidth: 37,
		series: [{
			key: t,
			title: j("metric.answered"),
			mark: "bar",
			color: "first",
			cells: a.map(({ cell: e }) => e)
		}, {
			key: "cumulative",
			title: j("chart.cumulative"),
			mark: "none",
			color: "",
			cells: c
		}]
	});
}
// src/reports/logic/calendar.ts
var ca = 6e4, H = 864e5, U = (e) => new Date(`${e}T00:00:00Z`), W = (e) => new Date(e).toISOString().slice(0, 10), la = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+U(e)) && W(+U(e)) === e, G = (e, t) => W(+U(e) + t * H), K = (e, t) => (+U(t) - U(e)) / H + 1, ua = (e) => G(e, -((U(e).getUTCDay() + 6) % 7));
function q(e, t = 0) {
	let n = U(e);
	return W(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var da = (e) => G(q(e, 1), -1), eo = new Map();
function to(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = eo.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return eo.set(e, r), r;
}
function no(e) {
	try {
		return to(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function ro(e, t) {
	let n = to(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function io(e, t) {
	let n = ro(e, t);
	return {
		date: W(n),
		minutes: n % H / ca
	};
}
function ao(e, t, n) {
	let r = +U(e) + t * ca, i = (e) => r - (ro(e, n) - e), a = i(r - H);
	return [a, i(r + H)].find((e) => ro(e, n) === r) ?? a;
}
var oo = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, so = 1100, J = (e) => (t) => ({
	from: G(t, 1 - e),
	to: t,
	back: { days: e }
}), co = {
	today: J(1),
	yesterday: (e) => J(1)(G(e, -1)),
	"7d": J(7),
	"30d": J(30),
	"90d": J(90),
	week: (e) => ({
		from: ua(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => J(7)(G(ua(e), -1)),
	month: (e) => ({
		from: q(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => es(q(e, -1), G(q(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, lo = Object.keys(co), uo = (e, t) => co[e](t);
function es(e, t) {
	let n = K(e, t);
	return {
		from: e,
		to: t,
		back: e === q(e) && t === da(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function ts(e, t) {
	return "days" in t ? G(e, -t.days) : G(q(e, -t.months), Number(e.slice(8)) - 1);
}
function ns({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = io(r, i);
	if (a < e) return null;
	let s = {
		from: ts(e, n),
		to: G(e, -1)
	}, c = ts(a, n);
	if (a > t || c > s.to) return s;
	let l = ao(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: oo(ao(s.from, 0, i)),
		to: oo(l)
	};
}
var rs = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], is = {
	"15m": [
		1,
		0,
		2
	],
	hour: [
		1,
		2,
		14
	],
	day: [
		2,
		92,
		366
	],
	week: [
		8,
		366,
		so
	],
	month: [
		32,
		so,
		so
	]
};
function as({ from: e, to: t }) {
	let n = K(e, t);
	return rs.filter((e) => n >= is[e][0] && n <= is[e][2]);
}
var os = ({ from: e, to: t }) => rs.find((n) => K(e, t) <= is[n][1]) ?? "month", ss = 9e5, cs = (e, t, n) => e <= n && t > n - ss, Y = (e, t) => e.find((e) => e === t) ?? e[0], ls = (e) => z[e].tiles.includes("service_level");
function us({ from: e, to: t }) {
	return !la(e) || !la(t) ? "dates" : t < e ? "reversed" : K(e, t) > 1100 ? "long" : null;
}
function ds(e, t) {
	let n = Y(ri(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = io(t.now, no(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : Y(["7d", ...lo], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? us(c) : null, u = s === "custom" ? l ? c : es(c.from, o) : uo(s, i), d = z[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: Y([os(u), ...as(u)], e.step),
		group: Y(t.isSupervisor ? z[n].groups : ["agent", ...z[n].groups], e.by),
		time: Y(["clock", "business"], e.time),
		threshold: ls(n) ? Y(["", ...B], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: no(r) ? l : "zone"
	};
}
var ec = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: Number(r) || void 0,
	...i
}), tc = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&");
// src/reports/parts/controls.tsx
function X({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return o("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => o("option", {
			value: e,
			children: t
		}, e))
	});
}
function nc({ label: e, value: t, options: n, onChange: r }) {
	let i = y();
	return o("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => o("label", { children: [o("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/charts/HeatMap.tsx
var rc = [
	1,
	2,
	3,
	4,
	5,
	6,
	7
], ic = Array.from({ length: 24 }, (e, t) => t);
function ac({ view: e, metrics: t }) {
	let n = Y(t, O.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), a = n === "service_level", s = (e) => a ? 1 - e : e, [c] = [...i].sort((e, t) => s(t.value) - s(e.value)), l = a ? e.target : null, u = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !c) return o("td", { class: "shade-0" }, t);
		let a = ae(n, l);
		return o("td", {
			class: a || `shade-${l === null ? ci(s(n), s(c.value)) : 0}`,
			children: [P(n, r), a && o("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})]
		}, t);
	}, d = c && {
		value: P(c.value, r),
		day: ln(c.weekday),
		hour: c.hour
	}, f = [d && j(a ? "heat.low" : "heat.peak", d), l && j("target.is", { target: P(l, r) })], p = t.map((e) => [e, j(`metric.${e}`)]);
	return o(lr, {
		title: j("heat.title"),
		definition: e.column(n).definition,
		note: f.filter(Boolean).join(" · "),
		controls: o(X, {
			label: j("heat.metric"),
			value: n,
			options: p,
			onChange: (e) => A({ heat: e })
		}),
		children: o("div", {
			class: "scroller",
			role: "group",
			"aria-label": j("heat.title"),
			tabIndex: 0,
			children: o("table", {
				class: "heat-map",
				children: [o("thead", { children: o("tr", { children: [o("th", {
					scope: "col",
					children: o("span", {
						class: "unseen",
						children: j("heat.day")
					})
				}), ic.map((e) => o("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), o("tbody", { children: rc.map((e) => o("tr", { children: [o("th", {
					scope: "row",
					children: ln(e)
				}), ic.map((t) => u(e, t))] }, e)) })]
			})
		})
	});
}
// src/reports/charts/Trends.tsx
var oc = {
	"15m": [
		4,
		8,
		12,
		24,
		48,
		96
	],
	hour: [
		1,
		2,
		3,
		4,
		6,
		12,
		24
	],
	day: [
		1,
		2,
		7
	],
	week: [1],
	month: [
		1,
		2,
		3,
		6,
		12
	]
}, sc = [
	"first",
	"second",
	"third"
], cc = {
	value: null,
	text: "–"
}, lc = (e) => (e?.rows ?? []).map((e) => ({
	row: e,
	start: Date.parse(e.start ?? ""),
	end: Date.parse(e.end ?? "")
}));
function uc(e, t, n) {
	let r = lc(n);
	return e.data.series.rows.map((n, i) => {
		let a = r[i];
		return !a || a.start > e.data.now ? cc : e.cell(t, a.row, {
			from: oo(a.start),
			to: oo(a.end)
		});
	});
}
function dc({ view: e, ...t }) {
	let { selection: n, series: r, now: i } = e.data, { step: a, zone: s, range: c } = n, l = lc(r).map(({ start: e, end: t }) => ({
		name: sn(e, t, a, s),
		tick: cn(e, a, s, c.from === c.to),
		isProvisional: cs(e, t, i)
	}));
	return o(ui, {
		half: !0,
		slots: l,
		strides: oc[a],
		axis: j("step"),
		...t
	});
}
function el({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = as(t), i = r.map((e) => [e, j(`step.${e}`)]), a = Y([n, ...r], O.value.step);
	return o(X, {
		label: j("step"),
		value: a,
		options: i,
		onChange: (e) => A({ step: e })
	});
}
function tl({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: sc[r] ?? "",
		cells: uc(e, t, e.data.series)
	}));
	return o(dc, {
		view: e,
		title: j(t),
		series: i,
		kind: e.kind(Y(n, "")),
		controls: o(el, { view: e })
	});
}
function nl({ view: t }) {
	let { trends: n, volume: r } = t.tab, i = Y(n, O.value.trend), a = [{
		...t.column(i),
		mark: "line",
		color: "current",
		cells: uc(t, i, t.data.series)
	}], s = uc(t, i, t.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	s.some(({ value: e }) => e) && a.push({
		key: "previous",
		title: j("chart.previous"),
		mark: "line",
		color: "previous",
		cells: s
	});
	let c = n.map((e) => [e, j(`metric.${e}`)]);
	return o(dc, {
		view: t,
		title: j("chart.trend"),
		series: a,
		kind: t.kind(i),
		target: i === "service_level" ? t.target : null,
		controls: o(e, { children: [o(X, {
			label: j("chart.metric"),
			value: i,
			options: c,
			onChange: (e) => A({ trend: e })
		}), !r && o(el, { view: t })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function rl({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: s, filters: c } = e.tab, l = j(a === "tag" ? "table.tagged" : t.title), u = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), d = i.rows.some((t) => e.targetOf(t) !== null), f = u.flatMap((e) => e === "service_level" && d ? [e, Z] : [e]), p = i.rows.filter((e) => u.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = c.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? D(n, t.name) : ar(a, n),
			href: r ? `?${tc({
				...O.value,
				[a]: n
			})}` : void 0,
			cells: f.map((r) => r === Z ? al(e, t) : e.cell(r, t, il(e, n), e.targetOf(t)))
		};
	}), m = f.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), h = [...f, un].flatMap((e) => [`-${e}`, e]), g = t === e.tab.tables[0] ? "sort" : "sort2", _ = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), v = !e.tab.tilesFromTable && !r.filters[a], y = [(a === "tag" || a === "missed_deadline") && j("table.overlap"), v && (a === "queue" || a === "agent" || a === "tag") && j(`table.without.${a}`)];
	return o(lr, {
		title: l,
		half: n,
		note: y.filter(Boolean).join(" "),
		controls: s.length > 1 && o(nc, {
			label: j("by"),
			value: Y([a, ...s], O.value.by),
			options: s.map((e) => [e, j(`one.${e}`)]),
			onChange: (e) => A({ by: e })
		}),
		children: p.length ? o(ei, {
			label: l,
			name: j(`one.${a}`),
			columns: f.map((t) => t === Z ? {
				key: t,
				title: j(Z)
			} : e.column(t)),
			rows: p,
			total: p.length > 1 ? m : void 0,
			sort: {
				order: Y(h, O.value[g]),
				onOrder: (e) => A({ [g]: e })
			},
			bars: t.bars
		}) : o("p", { children: j(_ ? "table.noTime" : "table.empty") })
	});
}
function il({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function al(e, t) {
	let n = e.targetOf(t);
	if (n === null) return {
		value: n,
		text: ""
	};
	let r = N(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: j("target.within", {
			target: P(n, "ratio"),
			time: r
		})
	};
}
// src/reports/parts/Tiles.tsx
function ol({ view: e }) {
	return o("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => o(sl, {
			view: e,
			metric: t
		}, t))
	});
}
function sl({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), s = t === "service_level" && e.target !== null && P(e.target, a);
	return o("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			o("dt", { children: o(cr, {
				definition: r,
				children: n
			}) }),
			o("dd", {
				class: "big",
				children: [o(dr, { cell: i }), a === "duration" && i.value !== null && o("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			o("dd", { children: o(cl, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			s && o("dd", { children: j(i.heat ? "target.below" : "target.is", { target: s }) })
		]
	});
}
function cl({ current: t, previous: n, kind: r }) {
	if (n === null || n === 0 && r === "count" && t !== 0) return o(e, { children: j("change.none") });
	let { direction: i, amount: a = "", isPoints: s } = rn(t, n, r) ?? {};
	return i === "same" ? o(e, { children: j("change.same") }) : o(e, { children: [
		i && o("b", { children: [
			o("span", {
				"aria-hidden": "true",
				children: i === "up" ? "↑" : "↓"
			}),
			o("span", {
				class: "unseen",
				children: j(`change.${i}`)
			}),
			" ",
			s ? j("change.points", { amount: a }) : a
		] }),
		" ",
		j("change.from", { value: N(n, r) })
	] });
}
// src/reports/Body.tsx
var ll = 9e5;
function ul({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return o("div", {
		class: "report-body",
		"aria-busy": t,
		children: [o(eu, { data: n }), i ? o(Q, {
			title: j("empty.title"),
			text: j(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : o(dl, { view: e }, n.selection.tab)]
	});
}
function dl({ view: t }) {
	let { volume: n, trends: r, heatMap: i, tables: a, breakdowns: s } = t.tab, c = r.length && !n ? 1 : 0, l = s.slice(c), u = t.data.selection.tab === "satisfaction";
	return o(e, { children: [
		o(ol, { view: t }),
		n && o(tl, {
			view: t,
			volume: n
		}),
		r.length > 0 && o(nl, { view: t }),
		s.slice(0, c).map((e) => o(oa, {
			view: t,
			metric: e,
			half: !0
		}, e)),
		i && o(ac, {
			view: t,
			metrics: i
		}),
		a.map((e) => o(rl, {
			view: t,
			layout: e,
			half: u
		}, e.title)),
		l.map((e) => o(oa, {
			view: t,
			metric: e,
			half: u || l.length > 1
		}, e))
	] });
}
function eu({ data: { selection: t, previous: n, series: r, now: i } }) {
	let { range: a, zone: s } = t, c = an(a, s), l = r.as_of ? Date.parse(r.as_of) : null, u = l === null ? "" : on(l, s), d = Date.parse(r.to), f = l !== null && l < d && i - l > ll;
	return o(e, { children: [
		o("p", {
			class: "report-period soft small-text",
			children: [o("span", { children: n ? j("period.compared", {
				period: c,
				previous: an(n, s)
			}) : c }), o("span", { children: [
				u && j("period.asOf", { time: u }),
				" ",
				cs(Date.parse(r.from), d, i) && j("period.provisional")
			] })]
		}),
		r.backfilling && o("p", {
			class: "report-notice",
			children: j("backfilling")
		}),
		f && o("p", {
			class: "report-notice",
			children: j("delayed", { time: u })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return o("div", {
		class: "report-state",
		role: "status",
		children: [
			o("h2", { children: e }),
			o("p", { children: t }),
			n
		]
	});
}
// src/reports/logic/waits.ts
var tu = "average_wait", nu = (e) => e.includes("longest_wait") ? [...e, tu] : e;
function ru(e) {
	let { metrics: t } = e;
	return t.longest_wait === 0 && (t[tu] ?? null) === null ? {
		...e,
		metrics: {
			...t,
			longest_wait: null
		}
	} : e;
}
var iu = (e) => ({
	...e,
	total: ru(e.total),
	rows: e.rows.map(ru)
}), au = 6e4;
async function ou(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: f, tilesFromTable: p } = z[e.tab], m = ns(n, t, r), h = (t, n) => {
		let r = {
			...ec(e),
			...n,
			metrics: [...new Set(nu(t))].join()
		};
		return te("GET /v1/statistics", {
			query: r,
			timeoutMs: au
		}).then(iu);
	}, g = [
		...o,
		...s,
		...d
	], _ = [
		...l,
		...c?.bars ?? [],
		...c?.more ?? []
	], v = u.length ? { of: a } : {
		of: a,
		service: "",
		channel: ""
	}, [y, ee, b, x, S] = await Promise.all([
		h([...g, ...u.flatMap(({ columns: e }) => e)], v),
		h([...g, ..._], { step: i }),
		m ? h([...o, ...l], {
			...m,
			step: i
		}) : null,
		m && p ? h(o, {
			...m,
			of: a
		}) : null,
		f ? h(f, { step: "weekday_hour" }) : null
	]), [C, w] = p ? [y.total, x?.total] : [ee.total, b?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: y,
		series: ee,
		previousSeries: b,
		weekdays: S,
		total: C,
		previousTotal: w
	};
}
// src/reports/parts/Downloads.tsx
var su = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], cu = {
	csv: "CSV",
	parquet: "Parquet"
};
async function lu(e, t) {
	let n = () => Promise.reject(new T(0)), r = { Authorization: `Bearer ${ue.peek()?.token}` }, i = await fetch(new URL(e, ce), { headers: r }).catch(n);
	if (!i.ok) throw new T(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function uu({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: a, filters: s } = e, c = (e, r, i, a) => o("div", {
		class: "row",
		children: [o("span", {
			class: "grow",
			children: e
		}), Object.entries(cu).map(([s, c]) => {
			let l = `${i}?${tc({
				...a,
				format: s,
				bom: s === "csv" ? "true" : ""
			})}`, u = () => lu(l, `${r}_${n.from}_${n.to}.${s}`);
			return o(at, {
				small: !0,
				"aria-label": `${e}: ${c}`,
				onClick: () => t(u),
				children: c
			}, s);
		})]
	}, r), l = (t, n, r) => c(t, `report-by-${n}`, "v1/statistics", {
		...ec(e),
		...r
	}), u = {
		from: n.from,
		to: n.to,
		zone: r,
		unit: s.unit
	};
	return o(re, {
		label: j("download"),
		icon: oe,
		worded: !0,
		children: [
			o("p", { children: j("download.report") }),
			l(j("download.table", { dimension: j(`one.${i}`) }), i, { of: i }),
			l(j("download.series"), a, { step: a }),
			k.value && o("p", { children: j("download.datasets") }),
			k.value && su.map((e) => c(j(`download.${e}`), e, "v1/statistics/export", {
				...u,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => A(e, { step: !0 }), du = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function ed({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: s } = e, c = new Set([
		t,
		...du,
		r
	]);
	return o("div", {
		class: "report-filters",
		role: "group",
		"aria-label": j("filters"),
		children: [
			o(td, { selection: e }),
			z[n].filters.map((e) => o(nd, {
				dimension: e,
				filters: s
			}, e)),
			Object.keys(s).length > 0 && o(at, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ti.map((e) => [e, ""]))),
				children: j("filters.clear")
			}),
			o("span", { class: "grow" }),
			ls(n) && (n === "queues" || a) && o(X, {
				label: j("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", j("threshold.configured")], ...B.map((e) => [e, j("threshold.within", { time: N(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			o(X, {
				label: j("zone"),
				value: r,
				options: [...c].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			o(nc, {
				label: j("time"),
				value: i,
				options: [["clock", j("time.clock")], ["business", j("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function td({ selection: { preset: t, range: n } }) {
	let r = {
		range: "",
		from: n.from,
		to: n.to
	}, i = (e) => o("input", {
		type: "date",
		class: "field",
		"aria-label": j(`range.${e}`),
		value: n[e],
		onChange: ({ currentTarget: { value: t } }) => la(t) && A({
			...r,
			[e]: t
		})
	});
	return o(e, { children: [o(X, {
		label: j("range"),
		value: t,
		options: [...lo, "custom"].map((e) => [e, j(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? r : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), t === "custom" && [i("from"), i("to")]] });
}
function nd({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !k.value ? [] : or(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, ar(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), o(X, {
		label: j(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", j(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var rd = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, id = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, ad = [
	"signed_in_time",
	"busy_time",
	"available_time",
	"not_ready_time",
	"not_ready_reasons"
], od = class {
	constructor(e, t) {
		this.data = e, this.tab = z[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = et(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return rd[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = ut(e) || this.metrics.get(e)?.definition;
		return {
			key: e,
			title: j(`metric.${e}`),
			definition: t
		};
	}
	cell(e, t, n, r = this.target) {
		let i = t?.metrics[e] ?? null;
		return {
			...this.linked(e, i, n),
			heat: e === "service_level" ? ae(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = id[e], a = t !== null && (t > 0 || r !== "count" && !i), o = j(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...ec(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ad.includes(e) ? nn(t) : N(t, r),
			href: c ? `${ie("history")}?${tc(s)}` : void 0
		};
	}
	part(e, t, n) {
		let r = `${j(`metric.${e}`)}: ${n}`;
		return this.linked(e, this.data.total.breakdowns[e]?.[t] ?? 0, {
			...this.totalScope,
			part: t,
			label: r
		});
	}
}, sd = 6e4, cd = 1e4, ld = 31;
function ud({ who: t }) {
	let i = r(() => new C(t, {
		store: new de("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void _()
	}), []);
	m(() => (i.start(), () => i.stop()), []);
	let a = h(!1), s = n(() => ef(a, te("GET /v1/statistics/metrics", {})), "");
	return o(w, {
		page: "reports",
		socket: i,
		children: o("main", {
			class: "reports",
			onClick: dd,
			children: s.data.value ? o(nf, { catalog: s.data.value }) : o(e, { children: [o("h1", { children: j("title") }), s.problem.value ? o(of, { problem: s.problem.value }) : o(rf, { isRetrying: a.value })] })
		})
	});
}
function dd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(O.value).map((e) => [e, ""]);
	A(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function ef(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof T && t.retryable, t;
	}
}
function tf(e) {
	let t = h(!1), [r, i] = b(0), { data: a, problem: o } = n(async () => e.error ? null : ef(t, ou(e, E.now())), JSON.stringify(e), r), c = s(null);
	return (a.value || o.value) && (c.current = a.value), m(() => {
		let { series: n, now: r = 0 } = a.value ?? {}, o = n && Date.parse(n.to) > r - 864e5, s = K(e.range.from, e.range.to) <= ld;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || i((e) => e + 1), n?.backfilling && s ? cd : sd);
		return () => clearInterval(c);
	}, [a.value]), {
		loaded: c.current,
		isBusy: !a.value,
		problem: o.value,
		isRetrying: t.value
	};
}
function nf({ catalog: t }) {
	let n = ds(O.value, {
		zone: t.zone,
		now: E.now(),
		isSupervisor: k.value
	}), { loaded: r, isBusy: i, problem: a, isRetrying: s } = tf(n), c = g(af), l = () => n.error ? o(Q, {
		title: j("error.title"),
		text: j(`error.${n.error}`, { count: so })
	}) : a ? o(of, { problem: a }) : r ? o(ul, {
		view: new od(r, t),
		isBusy: i
	}) : o(rf, { isRetrying: s }), u = [r && s && j("retrying"), c.error.value && j("download.failed", { reason: c.error.value })];
	return o(e, { children: [
		o("header", { children: [
			o("h1", { children: j("title") }),
			o("nav", {
				class: "report-tabs",
				"aria-label": j("title"),
				children: ri(k.value).map((e) => o("a", {
					href: `?${tc({
						...O.value,
						tab: e
					})}`,
					"aria-current": e === n.tab ? "page" : void 0,
					children: j(e === "agents" && !k.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			o("span", {
				class: "soft",
				role: "status",
				children: c.busy.value && j("download.busy")
			}),
			t.sample && o("span", {
				class: "chip",
				children: j("sample")
			}),
			!n.error && o(uu, {
				selection: n,
				run: c.run
			})
		] }),
		o(ed, {
			selection: n,
			defaultZone: t.zone
		}),
		u.some(Boolean) && o("p", {
			class: "report-notice",
			role: "alert",
			children: u.filter(Boolean).join(" ")
		}),
		l()
	] });
}
function rf({ isRetrying: e }) {
	return o("p", {
		class: "report-state",
		role: "status",
		children: j(e ? "retrying" : "loading")
	});
}
function af(e) {
	return e.status === 403 ? j("error.forbidden") : e.code === "malformed_query" ? j("error.query", { detail: S(e.detail ?? "") }) : rt(e);
}
function of({ problem: e }) {
	return e.code === "level_too_low" ? o(Q, {
		title: j("level.title"),
		text: j("level.text")
	}) : o(Q, {
		title: j("error.title"),
		text: af(e.details),
		children: location.search && o("a", {
			href: "?",
			children: j("error.reset")
		})
	});
}
// src/reports/main.tsx
var sf = document.getElementById("page");
await l(navigator.languages, nt), sf && ne(o(function() {
	let e = ue.value;
	return e ? o(ud, { who: e }, e.agent) : o(se, {});
}, {}), sf);
