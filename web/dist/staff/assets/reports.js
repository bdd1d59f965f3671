import { $t as e, A as t, At as n, Bn as r, Bt as i, C as a, Ct as o, Dt as s, En as c, Et as l, Gt as u, Hn as d, In as f, K as p, Kt as m, Ln as h, Lt as g, Nn as _, Nt as v, Pt as y, Rn as b, S as x, Sn as S, Tn as C, Ut as w, Vn as T, Xt as E, Zt as ee, a as te, an as D, c as ne, en as re, f as ie, i as O, jt as ae, kt as oe, l as se, n as ce, nn as le, o as ue, on as de, pn as et, q as tt, r as k, rt as nt, sn as rt, t as it, wn as at, x as ot, xn as st, zn as A } from "./shared.js";
// src/reports/i18n/en.ts
var ct = {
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
}, j = S(ct, { de: () => st(() => import("./reports-de.js"), [], import.meta.url) }), lt = (e) => e in ct, ut = Object.keys(ct).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), dt = S(Object.fromEntries(ut.map((e) => [e, ""])), { de: () => st(() => import("./reports-definitions-de.js"), [], import.meta.url) }), en = 36e5, tn = new Map();
function nn(e, t) {
	let n = `${at.value} ${JSON.stringify(t)}`;
	return tn.has(n) || tn.set(n, new e(at.value, t)), tn.get(n);
}
var M = (e, t, n = {}) => nn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function N(e, t) {
	return e === null ? "–" : t === "duration" ? et(Math.round(e / 1e3)) : t === "ratio" ? M(e, 1, { style: "percent" }) : M(e, t === "count" ? 0 : 2);
}
var rn = (e) => N(e, "duration").padStart(7, "0:00:00");
function P(e, t) {
	return t === "ratio" ? M(e, 0, { style: "percent" }) : t === "duration" && e >= en ? `${M(e / en, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? N(e, t) : M(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function an(e, t, n) {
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
var F = (e, t) => nn(Intl.DateTimeFormat, {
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
function on({ from: e, to: t }, n) {
	return (e.includes("T") ? F(n, {
		...I,
		...L
	}) : F("UTC", {
		...I,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var sn = (e, t) => F(t, {
	...I,
	...L
}).format(e);
function cn(e, t, n, r) {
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
function ln(e, t, n, r) {
	if (t === "month") return F(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? F(n, L).format(e) : "";
	return i && (r || i !== "00:00") ? i : F(n, I).format(e);
}
var un = (e) => F("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e));
// src/reports/names.ts
function dn(e) {
	let t = `name.${e}`;
	return lt(t) ? j(t) : D(e);
}
var er = [
	"none",
	"other",
	"no_answer",
	"external_work"
], tr = (e) => er.includes(e) ? dn(e) : D(e), nr = {
	unit: (e) => D(e, ae.value?.units.find(({ unit: t }) => t === e)?.title),
	service: g,
	queue: y,
	channel: (e) => e === "web" && !oe(e) ? dn(e) : n(e),
	agent: s,
	bot: (e) => D(e, s(e)),
	tag: i,
	missed_deadline: dn
}, rr = (e, t) => nr[e](t);
function ir(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = ae.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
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
var ar = 8;
function R({ definition: e, onClick: t, children: n }) {
	let i = b(), a = f(null), o = f(null), [s, c] = A(!1), u = () => c(!0), d = () => c(!1);
	return r(() => {
		let e = o.current;
		if (!s || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = a.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > ar;
			e.style.left = `${Math.max(ar, Math.min(t, innerWidth - e.offsetWidth - ar))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && d(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [s, e]), !e && !t ? l(T, { children: n }) : l("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [l("button", {
			ref: a,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && i,
			onFocus: u,
			onBlur: d,
			onClick: t ?? u,
			children: n
		}), e && l("span", {
			ref: o,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function z({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = b();
	return l("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [l("header", { children: [
			l("h2", {
				id: o,
				children: l(R, {
					definition: t,
					children: e
				})
			}),
			l("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/logic/table.ts
var or = "name";
function sr(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
// src/reports/parts/Table.tsx
var cr = 100;
function lr({ cell: { text: e, href: t, heat: n } }) {
	return l(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && l(o, { size: "small" }),
			e,
			n && l("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})
		]
	});
}
function ur({ label: e, name: n, columns: r, rows: i, total: a, sort: o, bars: s }) {
	let [c, u] = A(cr), d = o ? sr(i, r, o.order) : i, f = i.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), m = (e) => e.map((e, t) => l("td", {
		"data-metric": r[t]?.key,
		children: l(lr, { cell: e })
	}, t)), h = ({ key: e, title: t, definition: n }) => {
		let r = o?.order === e ? "ascending" : o?.order === `-${e}` ? "descending" : void 0;
		return l("th", {
			scope: "col",
			"aria-sort": r,
			children: l(R, {
				definition: n,
				onClick: o && (() => o.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(o.order, e))),
				children: [t, r && l(p, { size: "small" })]
			})
		}, e);
	};
	return l("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [l("table", {
			class: s ? "with-bars" : "",
			children: [
				l("thead", { children: l("tr", { children: [
					h({
						key: or,
						title: n
					}),
					s && l("td", {}),
					r.map(h)
				] }) }),
				l("tbody", { children: d.slice(0, c).map((e) => l("tr", {
					"data-id": e.key,
					children: [
						l("th", {
							scope: "row",
							children: l("bdi", { children: e.href ? l("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && l("td", {
							class: "bar",
							children: l("span", { style: { width: `${(e.cells[0]?.value ?? 0) / f * 100}%` } })
						}),
						m(e.cells)
					]
				}, e.key)) }),
				a && l("tfoot", { children: l("tr", { children: [
					l("th", {
						scope: "row",
						children: j("table.total")
					}),
					s && l("td", {}),
					m(a)
				] }) })
			]
		}), i.length > c && l(t, {
			small: !0,
			class: "more",
			onClick: () => u(c + cr),
			children: j("table.more", { count: i.length - c })
		})]
	});
}
// src/reports/tabs.ts
var dr = [
	"unit",
	"service",
	"queue",
	"channel",
	"agent",
	"bot",
	"tag",
	"missed_deadline"
], B = [
	"unit",
	"service",
	"queue",
	"channel"
], ei = {
	overview: {
		filters: B,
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
		filters: B,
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
		filters: [...B, "agent"],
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
		filters: B,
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
			...B,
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
			...B,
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
}, V = ei, ti = (e) => e ? Object.keys(ei) : ["agents", "satisfaction"], H = [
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
], ni = [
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
], ri = 4;
function ii(e) {
	let t = 10 ** Math.floor(Math.log10(e));
	return t * ([
		1,
		2,
		5
	].find((n) => n * t >= e) ?? 10);
}
function ai(e, t) {
	if (t === "ratio" && (e > .6 || e === 0) && e <= 1) return [
		0,
		.25,
		.5,
		.75,
		1
	];
	let n = Math.max(e / ri, {
		count: 1,
		duration: 1e3,
		ratio: .01
	}[t]), r = t === "duration" && (ni.find((e) => e * 1e3 >= n) ?? ii(n / 864e5) * 86400), i = r ? r * 1e3 : ii(n), a = Math.max(1, Math.ceil(e / i - 1e-9));
	return Array.from({ length: a + 1 }, (e, t) => Number((t * i).toPrecision(12)));
}
var oi = (e, t) => e > 0 && t > 0 ? Math.ceil(e / t * 5) : 0, si = (e) => e.map((t, n) => t ? `${e[n - 1] ? "L" : "M"}${t[0].toFixed(1)} ${t[1].toFixed(1)}` : "").join("");
// src/reports/charts/Chart.tsx
function ci({ axis: e, controls: n, ...r }) {
	let { slots: i, series: a, title: o, target: s, kind: c } = r, [u, d] = A(!1), [f, p] = A(-1), m = ({ name: e, isProvisional: t }) => t ? `${e} (${j("chart.provisional")})` : e, h = i[f], g = l(t, {
		small: !0,
		bare: !0,
		icon: nt,
		"aria-pressed": u,
		onClick: () => d(!u),
		children: j("chart.table")
	}), _ = () => i.map((e, t) => ({
		key: String(t),
		name: m(e),
		cells: a.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return l(z, {
		...r,
		note: h ? m(h) : r.note,
		controls: [n, g],
		children: u ? l("div", {
			class: "chart",
			children: l(ur, {
				label: o,
				name: e,
				columns: a,
				rows: _()
			})
		}) : l("div", {
			class: "chart",
			children: [l("ul", {
				class: "legend",
				children: [a.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: a }) => l("li", {
					class: `key-${r} ${i}`,
					children: [
						l(R, {
							definition: n,
							children: t
						}),
						" ",
						l("b", { children: a[f]?.text })
					]
				}, e)), s != null && l("li", {
					class: "key-line target",
					children: j("target.is", { target: P(s, c) })
				})]
			}), l(ea, {
				...r,
				label: j("chart.image", { title: o }),
				onHover: p
			})]
		})
	});
}
var li = 184, U = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 44
}, ui = 44, di = 12;
function ea(e) {
	let { slots: t, series: n, kind: r, target: i, strides: a, labelWidth: o = 64, label: s, onHover: c } = e, u = f(null), [d, p] = A(600);
	h(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return u.current && e.observe(u.current), () => e.disconnect();
	}, []);
	let m = n.filter(({ mark: e }) => e === "bar"), g = n.filter(({ mark: e }) => e === "line"), _ = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), v = t.map((e, t) => Math.max(_(t, m.length), ...g.map(({ cells: e }) => e[t]?.value ?? 0))), y = ai(Math.max(i ?? 0, ...v), r === "decimal" ? "count" : r), [b, x, S] = [
		U.left,
		d - U.right,
		li - U.bottom
	], C = Math.max(0, x - b) / t.length, w = Math.min(ui, C * .72), T = (e) => b + (e + .5) * C, E = (e) => S - e / (y.at(-1) ?? 1) * (S - U.top), ee = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((x - b) / o), a), te = ({ key: e, color: t, cells: n }, r, i) => {
		let a = E(_(i, r + 1)), o = E(_(i, r)) - a;
		return l(ta, {
			href: n[i]?.href,
			children: l("rect", {
				class: t,
				x: T(i) - w / 2,
				y: a,
				width: w,
				height: o
			})
		}, e);
	}, D = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [T(t), E(e)]), a = (e) => C >= di && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return l("g", {
			class: `trace ${n}`,
			children: [l("path", { d: si(i) }), i.map((e, n) => e && a(n) && l("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return l("div", {
		ref: u,
		class: "plot",
		role: "img",
		"aria-label": s,
		onPointerLeave: () => c(-1),
		children: l("svg", {
			width: d,
			height: li,
			"aria-hidden": "true",
			children: [
				y.map((e) => l("g", {
					class: "grid",
					children: [l("path", { d: `M${b} ${Math.round(E(e)) + .5}H${x}` }), l("text", {
						x: b - 6,
						y: E(e) + 4,
						"text-anchor": "end",
						children: P(e, r)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, r) => l("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => c(r),
					children: [
						l(ta, {
							href: n[0]?.cells[r]?.href,
							children: l("rect", {
								class: "band",
								x: T(r) - C / 2,
								y: U.top,
								width: C,
								height: S - U.top
							})
						}),
						m.map((e, t) => te(e, t, r)),
						r % ee === 0 && l("text", {
							x: T(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				i != null && l("g", {
					class: "trace target",
					children: l("path", { d: `M${b} ${E(i)}H${x}` })
				}),
				[...g].reverse().map(D)
			]
		})
	});
}
function ta({ href: e, children: t }) {
	return l("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: t
	});
}
// src/reports/charts/Breakdown.tsx
var na = (e) => e.reduce((e, t) => e + t, 0);
function ra(e, t) {
	let n = t ? e / t : null;
	return {
		value: n,
		text: N(n, "ratio")
	};
}
function ia({ view: e, metric: t, half: n }) {
	if (t === "wait_histogram") return l(aa, { view: e });
	let { title: r, definition: i } = e.column(t), a = Object.entries(e.data.total.breakdowns[t] ?? {}), o = na(a.map(([, e]) => e));
	a.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let s = a.map(([n, r]) => {
		let i = tr(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), ra(r, o)]
		};
	}), c = [{
		key: t,
		title: j(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: j("table.share")
	}];
	return l(z, {
		title: r,
		definition: i,
		half: n,
		children: s.length ? l(ur, {
			label: r,
			name: j(`part.${t}`),
			columns: c,
			rows: s,
			bars: !0
		}) : l("p", { children: j("table.empty") })
	});
}
function aa({ view: e }) {
	let { key: t, title: n, definition: r } = e.column("wait_histogram"), i = (e) => N(Number(e) * 1e3, "duration"), a = [...H, "longer"].map((t, n) => {
		let [r, a] = [H[n - 1], H[n]], o = a ? "≤" : ">", s = Number(a ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && a ? `${i(r)} – ${i(a)}` : `${o} ${i(a ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), o = a.map(({ cell: e }) => e.value ?? 0), s = o.map((e, t) => ra(na(o.slice(0, t + 1)), na(o)));
	return l(ci, {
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
			cells: s
		}]
	});
}
// src/reports/logic/calendar.ts
var oa = 6e4, W = 864e5, G = (e) => new Date(`${e}T00:00:00Z`), sa = (e) => new Date(e).toISOString().slice(0, 10), ca = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+G(e)) && sa(+G(e)) === e, K = (e, t) => sa(+G(e) + t * W), q = (e, t) => (+G(t) - G(e)) / W + 1, la = (e) => K(e, -((G(e).getUTCDay() + 6) % 7));
function J(e, t = 0) {
	let n = G(e);
	return sa(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var ua = (e) => K(J(e, 1), -1), da = new Map();
function eo(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = da.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return da.set(e, r), r;
}
function to(e) {
	try {
		return eo(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function no(e, t) {
	let n = eo(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function ro(e, t) {
	let n = no(e, t);
	return {
		date: sa(n),
		minutes: n % W / oa
	};
}
function io(e, t, n) {
	let r = +G(e) + t * oa, i = (e) => r - (no(e, n) - e), a = i(r - W);
	return [a, i(r + W)].find((e) => no(e, n) === r) ?? a;
}
var ao = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, oo = 1100, Y = (e) => (t) => ({
	from: K(t, 1 - e),
	to: t,
	back: { days: e }
}), so = {
	today: Y(1),
	yesterday: (e) => Y(1)(K(e, -1)),
	"7d": Y(7),
	"30d": Y(30),
	"90d": Y(90),
	week: (e) => ({
		from: la(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => Y(7)(K(la(e), -1)),
	month: (e) => ({
		from: J(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => uo(J(e, -1), K(J(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, co = Object.keys(so), lo = (e, t) => so[e](t);
function uo(e, t) {
	let n = q(e, t);
	return {
		from: e,
		to: t,
		back: e === J(e) && t === ua(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function es(e, t) {
	return "days" in t ? K(e, -t.days) : K(J(e, -t.months), Number(e.slice(8)) - 1);
}
function ts({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = ro(r, i);
	if (a < e) return null;
	let s = {
		from: es(e, n),
		to: K(e, -1)
	}, c = es(a, n);
	if (a > t || c > s.to) return s;
	let l = io(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: ao(io(s.from, 0, i)),
		to: ao(l)
	};
}
var ns = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], rs = {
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
		oo
	],
	month: [
		32,
		oo,
		oo
	]
};
function is({ from: e, to: t }) {
	let n = q(e, t);
	return ns.filter((e) => n >= rs[e][0] && n <= rs[e][2]);
}
var as = ({ from: e, to: t }) => ns.find((n) => q(e, t) <= rs[n][1]) ?? "month", os = 9e5, ss = (e, t, n) => e <= n && t > n - os, X = (e, t) => e.find((e) => e === t) ?? e[0], cs = (e) => V[e].tiles.includes("service_level");
function ls({ from: e, to: t }) {
	return !ca(e) || !ca(t) ? "dates" : t < e ? "reversed" : q(e, t) > 1100 ? "long" : null;
}
function us(e, t) {
	let n = X(ti(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = ro(t.now, to(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : X(["7d", ...co], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? ls(c) : null, u = s === "custom" ? l ? c : uo(c.from, o) : lo(s, i), d = V[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: X([as(u), ...is(u)], e.step),
		group: X(t.isSupervisor ? V[n].groups : ["agent", ...V[n].groups], e.by),
		time: X(["clock", "business"], e.time),
		threshold: cs(n) ? X(["", ...H], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: to(r) ? l : "zone"
	};
}
var ds = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: Number(r) || void 0,
	...i
}), ec = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&");
// src/reports/parts/controls.tsx
function Z({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return l("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => l("option", {
			value: e,
			children: t
		}, e))
	});
}
function tc({ label: e, value: t, options: n, onChange: r }) {
	let i = b();
	return l("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => l("label", { children: [l("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/charts/HeatMap.tsx
var nc = [
	1,
	2,
	3,
	4,
	5,
	6,
	7
], rc = Array.from({ length: 24 }, (e, t) => t);
function ic({ view: e, metrics: t }) {
	let n = X(t, O.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), a = n === "service_level", o = (e) => a ? 1 - e : e, [s] = [...i].sort((e, t) => o(t.value) - o(e.value)), c = a ? e.target : null, u = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !s) return l("td", { class: "shade-0" }, t);
		let a = ce(n, c);
		return l("td", {
			class: a || `shade-${c === null ? oi(o(n), o(s.value)) : 0}`,
			children: [P(n, r), a && l("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})]
		}, t);
	}, d = s && {
		value: P(s.value, r),
		day: un(s.weekday),
		hour: s.hour
	}, f = [d && j(a ? "heat.low" : "heat.peak", d), c && j("target.is", { target: P(c, r) })], p = t.map((e) => [e, j(`metric.${e}`)]);
	return l(z, {
		title: j("heat.title"),
		definition: e.column(n).definition,
		note: f.filter(Boolean).join(" · "),
		controls: l(Z, {
			label: j("heat.metric"),
			value: n,
			options: p,
			onChange: (e) => k({ heat: e })
		}),
		children: l("div", {
			class: "scroller",
			role: "group",
			"aria-label": j("heat.title"),
			tabIndex: 0,
			children: l("table", {
				class: "heat-map",
				children: [l("thead", { children: l("tr", { children: [l("th", {
					scope: "col",
					children: l("span", {
						class: "unseen",
						children: j("heat.day")
					})
				}), rc.map((e) => l("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), l("tbody", { children: nc.map((e) => l("tr", { children: [l("th", {
					scope: "row",
					children: un(e)
				}), rc.map((t) => u(e, t))] }, e)) })]
			})
		})
	});
}
// src/reports/charts/Trends.tsx
var ac = {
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
}, oc = [
	"first",
	"second",
	"third"
], sc = {
	value: null,
	text: "–"
}, cc = (e) => (e?.rows ?? []).map((e) => ({
	row: e,
	start: Date.parse(e.start ?? ""),
	end: Date.parse(e.end ?? "")
}));
function lc(e, t, n) {
	let r = cc(n);
	return e.data.series.rows.map((n, i) => {
		let a = r[i];
		return !a || a.start > e.data.now ? sc : e.cell(t, a.row, {
			from: ao(a.start),
			to: ao(a.end)
		});
	});
}
function uc({ view: e, ...t }) {
	let { selection: n, series: r, now: i } = e.data, { step: a, zone: o, range: s } = n, c = cc(r).map(({ start: e, end: t }) => ({
		name: cn(e, t, a, o),
		tick: ln(e, a, o, s.from === s.to),
		isProvisional: ss(e, t, i)
	}));
	return l(ci, {
		half: !0,
		slots: c,
		strides: ac[a],
		axis: j("step"),
		...t
	});
}
function dc({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = is(t), i = r.map((e) => [e, j(`step.${e}`)]), a = X([n, ...r], O.value.step);
	return l(Z, {
		label: j("step"),
		value: a,
		options: i,
		onChange: (e) => k({ step: e })
	});
}
function el({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: oc[r] ?? "",
		cells: lc(e, t, e.data.series)
	}));
	return l(uc, {
		view: e,
		title: j(t),
		series: i,
		kind: e.kind(X(n, "")),
		controls: l(dc, { view: e })
	});
}
function tl({ view: e }) {
	let { trends: t, volume: n } = e.tab, r = X(t, O.value.trend), i = [{
		...e.column(r),
		mark: "line",
		color: "current",
		cells: lc(e, r, e.data.series)
	}], a = lc(e, r, e.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	a.some(({ value: e }) => e) && i.push({
		key: "previous",
		title: j("chart.previous"),
		mark: "line",
		color: "previous",
		cells: a
	});
	let o = t.map((e) => [e, j(`metric.${e}`)]);
	return l(uc, {
		view: e,
		title: j("chart.trend"),
		series: i,
		kind: e.kind(r),
		target: r === "service_level" ? e.target : null,
		controls: l(T, { children: [l(Z, {
			label: j("chart.metric"),
			value: r,
			options: o,
			onChange: (e) => k({ trend: e })
		}), !n && l(dc, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Q = "target";
function nl({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = j(a === "tag" ? "table.tagged" : t.title), u = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), d = i.rows.some((t) => e.targetOf(t) !== null), f = u.flatMap((e) => e === "service_level" && d ? [e, Q] : [e]), p = i.rows.filter((e) => u.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? D(n, t.name) : rr(a, n),
			href: r ? `?${ec({
				...O.value,
				[a]: n
			})}` : void 0,
			cells: f.map((r) => r === Q ? il(e, t) : e.cell(r, t, rl(e, n), e.targetOf(t)))
		};
	}), m = f.map((t) => t === Q ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), h = [...f, or].flatMap((e) => [`-${e}`, e]), g = t === e.tab.tables[0] ? "sort" : "sort2", _ = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), v = !e.tab.tilesFromTable && !r.filters[a], y = [(a === "tag" || a === "missed_deadline") && j("table.overlap"), v && (a === "queue" || a === "agent" || a === "tag") && j(`table.without.${a}`)];
	return l(z, {
		title: c,
		half: n,
		note: y.filter(Boolean).join(" "),
		controls: o.length > 1 && l(tc, {
			label: j("by"),
			value: X([a, ...o], O.value.by),
			options: o.map((e) => [e, j(`one.${e}`)]),
			onChange: (e) => k({ by: e })
		}),
		children: p.length ? l(ur, {
			label: c,
			name: j(`one.${a}`),
			columns: f.map((t) => t === Q ? {
				key: t,
				title: j(Q)
			} : e.column(t)),
			rows: p,
			total: p.length > 1 ? m : void 0,
			sort: {
				order: X(h, O.value[g]),
				onOrder: (e) => k({ [g]: e })
			},
			bars: t.bars
		}) : l("p", { children: j(_ ? "table.noTime" : "table.empty") })
	});
}
function rl({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function il(e, t) {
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
function al({ view: e }) {
	return l("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => l(ol, {
			view: e,
			metric: t
		}, t))
	});
}
function ol({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && P(e.target, a);
	return l("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			l("dt", { children: l(R, {
				definition: r,
				children: n
			}) }),
			l("dd", {
				class: "big",
				children: [l(lr, { cell: i }), a === "duration" && i.value !== null && l("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			l("dd", { children: l(sl, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && l("dd", { children: j(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function sl({ current: e, previous: t, kind: n }) {
	if (t === null || t === 0 && n === "count" && e !== 0) return l(T, { children: j("change.none") });
	let { direction: r, amount: i = "", isPoints: a } = an(e, t, n) ?? {};
	return r === "same" ? l(T, { children: j("change.same") }) : l(T, { children: [
		r && l("b", { children: [
			l("span", {
				"aria-hidden": "true",
				children: r === "up" ? "↑" : "↓"
			}),
			l("span", {
				class: "unseen",
				children: j(`change.${r}`)
			}),
			" ",
			a ? j("change.points", { amount: i }) : i
		] }),
		" ",
		j("change.from", { value: N(t, n) })
	] });
}
// src/reports/Body.tsx
var cl = 9e5;
function ll({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return l("div", {
		class: "report-body",
		"aria-busy": t,
		children: [l(dl, { data: n }), i ? l(eu, {
			title: j("empty.title"),
			text: j(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : l(ul, { view: e }, n.selection.tab)]
	});
}
function ul({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: a } = e.tab, o = n.length && !t ? 1 : 0, s = a.slice(o), c = e.data.selection.tab === "satisfaction";
	return l(T, { children: [
		l(al, { view: e }),
		t && l(el, {
			view: e,
			volume: t
		}),
		n.length > 0 && l(tl, { view: e }),
		a.slice(0, o).map((t) => l(ia, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && l(ic, {
			view: e,
			metrics: r
		}),
		i.map((t) => l(nl, {
			view: e,
			layout: t,
			half: c
		}, t.title)),
		s.map((t) => l(ia, {
			view: e,
			metric: t,
			half: c || s.length > 1
		}, t))
	] });
}
function dl({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: a } = e, o = on(i, a), s = n.as_of ? Date.parse(n.as_of) : null, c = s === null ? "" : sn(s, a), u = Date.parse(n.to), d = s !== null && s < u && r - s > cl;
	return l(T, { children: [
		l("p", {
			class: "report-period soft small-text",
			children: [l("span", { children: t ? j("period.compared", {
				period: o,
				previous: on(t, a)
			}) : o }), l("span", { children: [
				c && j("period.asOf", { time: c }),
				" ",
				ss(Date.parse(n.from), u, r) && j("period.provisional")
			] })]
		}),
		n.backfilling && l("p", {
			class: "report-notice",
			children: j("backfilling")
		}),
		d && l("p", {
			class: "report-notice",
			children: j("delayed", { time: c })
		})
	] });
}
function eu({ title: e, text: t, children: n }) {
	return l("div", {
		class: "report-state",
		role: "status",
		children: [
			l("h2", { children: e }),
			l("p", { children: t }),
			n
		]
	});
}
// src/reports/load.ts
var tu = 6e4;
async function nu(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: f, tilesFromTable: p } = V[e.tab], m = ts(n, t, r), h = (t, n) => {
		let r = {
			...ds(e),
			...n,
			metrics: [...new Set(t)].join()
		};
		return w("GET /v1/statistics", {
			query: r,
			timeoutMs: tu
		});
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
	}, [y, b, x, S, C] = await Promise.all([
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
	]), [T, E] = p ? [y.total, S?.total] : [b.total, x?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: y,
		series: b,
		previousSeries: x,
		weekdays: C,
		total: T,
		previousTotal: E
	};
}
// src/reports/parts/Downloads.tsx
var ru = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], iu = {
	csv: "CSV",
	parquet: "Parquet"
};
async function au(e, t) {
	let n = () => Promise.reject(new ee(0)), r = { Authorization: `Bearer ${m.peek()?.token}` }, i = await fetch(new URL(e, le), { headers: r }).catch(n);
	if (!i.ok) throw new ee(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function ou({ selection: e, run: n }) {
	let { range: r, zone: i, group: a, step: o, filters: s } = e, c = (e, i, a, o) => l("div", {
		class: "row",
		children: [l("span", {
			class: "grow",
			children: e
		}), Object.entries(iu).map(([s, c]) => {
			let u = `${a}?${ec({
				...o,
				format: s,
				bom: s === "csv" ? "true" : ""
			})}`, d = () => au(u, `${i}_${r.from}_${r.to}.${s}`);
			return l(t, {
				small: !0,
				"aria-label": `${e}: ${c}`,
				onClick: () => n(d),
				children: c
			}, s);
		})]
	}, i), d = (t, n, r) => c(t, `report-by-${n}`, "v1/statistics", {
		...ds(e),
		...r
	}), f = {
		from: r.from,
		to: r.to,
		zone: i,
		unit: s.unit
	};
	return l(ie, {
		label: j("download"),
		icon: tt,
		worded: !0,
		children: [
			l("p", { children: j("download.report") }),
			d(j("download.table", { dimension: j(`one.${a}`) }), a, { of: a }),
			d(j("download.series"), o, { step: o }),
			u.value && l("p", { children: j("download.datasets") }),
			u.value && ru.map((e) => c(j(`download.${e}`), e, "v1/statistics/export", {
				...f,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => k(e, { step: !0 }), su = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function cu({ selection: e, defaultZone: n }) {
	let { tab: r, zone: i, time: a, threshold: o, filters: s } = e, c = new Set([
		n,
		...su,
		i
	]);
	return l("div", {
		class: "report-filters",
		role: "group",
		"aria-label": j("filters"),
		children: [
			l(lu, { selection: e }),
			V[r].filters.map((e) => l(uu, {
				dimension: e,
				filters: s
			}, e)),
			Object.keys(s).length > 0 && l(t, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(dr.map((e) => [e, ""]))),
				children: j("filters.clear")
			}),
			l("span", { class: "grow" }),
			cs(r) && (r === "queues" || o) && l(Z, {
				label: j("threshold"),
				value: o,
				isActive: o !== "",
				options: [["", j("threshold.configured")], ...H.map((e) => [e, j("threshold.within", { time: N(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			l(Z, {
				label: j("zone"),
				value: i,
				options: [...c].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			l(tc, {
				label: j("time"),
				value: a,
				options: [["clock", j("time.clock")], ["business", j("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function lu({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => l("input", {
		type: "date",
		class: "field",
		"aria-label": j(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => ca(t) && k({
			...n,
			[e]: t
		})
	});
	return l(T, { children: [l(Z, {
		label: j("range"),
		value: e,
		options: [...co, "custom"].map((e) => [e, j(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function uu({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !u.value ? [] : ir(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, rr(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), l(Z, {
		label: j(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", j(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var du = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, ed = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, td = [
	"signed_in_time",
	"busy_time",
	"available_time",
	"not_ready_time",
	"not_ready_reasons"
], nd = class {
	constructor(t, n) {
		e(this, "data", void 0), e(this, "tab", void 0), e(this, "target", void 0), e(this, "totalScope", void 0), e(this, "metrics", void 0), this.data = t, this.tab = V[t.selection.tab], this.metrics = new Map([...n.metrics, ...n.breakdowns].map((e) => [e.name, e])), this.target = it(t.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: t.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return du[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = dt(e) || this.metrics.get(e)?.definition;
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
			heat: e === "service_level" ? ce(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = ed[e], a = t !== null && (t > 0 || r !== "count" && !i), o = j(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...ds(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && td.includes(e) ? rn(t) : N(t, r),
			href: c ? `${se("history")}?${ec(s)}` : void 0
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
}, rd = 6e4, id = 1e4, ad = 31;
function od({ who: e }) {
	let t = _(() => new te(e, {
		store: new E("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void v()
	}), []);
	r(() => (t.start(), () => t.stop()), []);
	let n = c(!1), i = x(() => cd(n, w("GET /v1/statistics/metrics", {})), "");
	return l(ne, {
		page: "reports",
		socket: t,
		children: l("main", {
			class: "reports",
			onClick: sd,
			children: i.data.value ? l(ud, { catalog: i.data.value }) : l(T, { children: [l("h1", { children: j("title") }), i.problem.value ? l(tf, { problem: i.problem.value }) : l(dd, { isRetrying: n.value })] })
		})
	});
}
function sd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(O.value).map((e) => [e, ""]);
	k(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function cd(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof ee && t.retryable, t;
	}
}
function ld(e) {
	let t = c(!1), [n, i] = A(0), { data: a, problem: o } = x(async () => e.error ? null : cd(t, nu(e, re.now())), JSON.stringify(e), n), s = f(null);
	return (a.value || o.value) && (s.current = a.value), r(() => {
		let { series: n, now: r = 0 } = a.value ?? {}, o = n && Date.parse(n.to) > r - 864e5, s = q(e.range.from, e.range.to) <= ad;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || i((e) => e + 1), n?.backfilling && s ? id : rd);
		return () => clearInterval(c);
	}, [a.value]), {
		loaded: s.current,
		isBusy: !a.value,
		problem: o.value,
		isRetrying: t.value
	};
}
function ud({ catalog: e }) {
	let t = us(O.value, {
		zone: e.zone,
		now: re.now(),
		isSupervisor: u.value
	}), { loaded: n, isBusy: r, problem: i, isRetrying: a } = ld(t), o = ot(ef), s = () => t.error ? l(eu, {
		title: j("error.title"),
		text: j(`error.${t.error}`, { count: oo })
	}) : i ? l(tf, { problem: i }) : n ? l(ll, {
		view: new nd(n, e),
		isBusy: r
	}) : l(dd, { isRetrying: a }), c = [n && a && j("retrying"), o.error.value && j("download.failed", { reason: o.error.value })];
	return l(T, { children: [
		l("header", { children: [
			l("h1", { children: j("title") }),
			l("nav", {
				class: "report-tabs",
				"aria-label": j("title"),
				children: ti(u.value).map((e) => l("a", {
					href: `?${ec({
						...O.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: j(e === "agents" && !u.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			l("span", {
				class: "soft",
				role: "status",
				children: o.busy.value && j("download.busy")
			}),
			e.sample && l("span", {
				class: "chip",
				children: j("sample")
			}),
			!t.error && l(ou, {
				selection: t,
				run: o.run
			})
		] }),
		l(cu, {
			selection: t,
			defaultZone: e.zone
		}),
		c.some(Boolean) && l("p", {
			class: "report-notice",
			role: "alert",
			children: c.filter(Boolean).join(" ")
		}),
		s()
	] });
}
function dd({ isRetrying: e }) {
	return l("p", {
		class: "report-state",
		role: "status",
		children: j(e ? "retrying" : "loading")
	});
}
function ef(e) {
	return e.status === 403 ? j("error.forbidden") : e.code === "malformed_query" ? j("error.query", { detail: de(e.detail ?? "") }) : a(e);
}
function tf({ problem: e }) {
	return e.code === "level_too_low" ? l(eu, {
		title: j("level.title"),
		text: j("level.text")
	}) : l(eu, {
		title: j("error.title"),
		text: ef(e.details),
		children: location.search && l("a", {
			href: "?",
			children: j("error.reset")
		})
	});
}
// src/reports/main.tsx
var nf = document.getElementById("page");
await C(navigator.languages, rt), nf && d(l(function() {
	let e = m.value;
	return e ? l(od, { who: e }, e.agent) : l(ue, {});
}, {}), nf);
