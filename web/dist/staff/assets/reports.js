import { $t as e, At as t, Bn as n, Cn as r, Et as i, Fn as a, G as o, Gt as s, Ht as c, In as l, It as u, K as d, Ln as f, Mn as p, Mt as m, Nt as h, Ot as g, Qt as _, Rn as v, S as y, St as b, Tn as x, Tt as S, Vn as C, Wt as w, Xt as T, Yt as E, a as D, an as ee, b as te, bn as ne, c as re, f as ie, fn as ae, i as O, in as k, k as oe, kt as se, l as ce, n as le, nt as ue, o as de, on as et, r as A, t as tt, tn as nt, wn as rt, x as it, xn as at, zn as ot, zt as st } from "./shared.js";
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
}, j = at(ct, { de: () => ne(() => import("./reports-de.js"), [], import.meta.url) }), lt = (e) => e in ct, ut = Object.keys(ct).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), dt = at(Object.fromEntries(ut.map((e) => [e, ""])), { de: () => ne(() => import("./reports-definitions-de.js"), [], import.meta.url) }), en = 36e5, tn = new Map();
function nn(e, t) {
	let n = `${r.value} ${JSON.stringify(t)}`;
	return tn.has(n) || tn.set(n, new e(r.value, t)), tn.get(n);
}
var M = (e, t, n = {}) => nn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function N(e, t) {
	return e === null ? "–" : t === "duration" ? ae(Math.round(e / 1e3)) : t === "ratio" ? M(e, 1, { style: "percent" }) : M(e, t === "count" ? 0 : 2);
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
	return lt(t) ? j(t) : k(e);
}
var er = [
	"none",
	"other",
	"no_answer",
	"external_work"
], tr = (e) => er.includes(e) ? dn(e) : k(e), nr = {
	unit: (e) => k(e, t.value?.units.find(({ unit: t }) => t === e)?.title),
	service: u,
	queue: h,
	channel: (e) => e === "web" && !g(e) ? dn(e) : se(e),
	agent: i,
	bot: (e) => k(e, i(e)),
	tag: st,
	missed_deadline: dn
}, rr = (e, t) => nr[e](t);
function ir(e, n) {
	let { units: r = [], services: i = [], queues: a = [], channels: o = [], agents: s = [], tags: c = [] } = t.value ?? {}, l = (e) => !n || ("unit" in e ? e.unit === n : e.units.includes(n));
	return {
		unit: () => r.map((e) => e.unit),
		service: () => i.filter(l).map((e) => e.service),
		queue: () => a.filter(l).map((e) => e.queue),
		channel: () => ["web", ...o.map((e) => e.channel)],
		agent: () => s.filter(l).map((e) => e.agent),
		bot: () => [],
		tag: () => c.filter(l).map((e) => e.tag),
		missed_deadline: () => []
	}[e]();
}
// src/reports/parts/Defined.tsx
var ar = 8;
function or({ definition: e, onClick: t, children: r }) {
	let i = f(), o = a(null), s = a(null), [c, l] = v(!1), u = () => l(!0), d = () => l(!1);
	return ot(() => {
		let e = s.current;
		if (!c || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = o.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > ar;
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
	}, [c, e]), !e && !t ? S(n, { children: r }) : S("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [S("button", {
			ref: o,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && i,
			onFocus: u,
			onBlur: d,
			onClick: t ?? u,
			children: r
		}), e && S("span", {
			ref: s,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function sr({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = f();
	return S("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [S("header", { children: [
			S("h2", {
				id: o,
				children: S(or, {
					definition: t,
					children: e
				})
			}),
			S("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/logic/table.ts
var cr = "name";
function lr(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
// src/reports/parts/Table.tsx
var ur = 100;
function dr({ cell: { text: e, href: t, heat: n } }) {
	return S(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && S(b, { size: "small" }),
			e,
			n && S("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})
		]
	});
}
function ei({ label: e, name: t, columns: n, rows: r, total: i, sort: a, bars: s }) {
	let [c, l] = v(ur), u = a ? lr(r, n, a.order) : r, d = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), f = (e) => e.map((e, t) => S("td", {
		"data-metric": n[t]?.key,
		children: S(dr, { cell: e })
	}, t)), p = ({ key: e, title: t, definition: n }) => {
		let r = a?.order === e ? "ascending" : a?.order === `-${e}` ? "descending" : void 0;
		return S("th", {
			scope: "col",
			"aria-sort": r,
			children: S(or, {
				definition: n,
				onClick: a && (() => a.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(a.order, e))),
				children: [t, r && S(o, { size: "small" })]
			})
		}, e);
	};
	return S("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [S("table", {
			class: s ? "with-bars" : "",
			children: [
				S("thead", { children: S("tr", { children: [
					p({
						key: cr,
						title: t
					}),
					s && S("td", {}),
					n.map(p)
				] }) }),
				S("tbody", { children: u.slice(0, c).map((e) => S("tr", {
					"data-id": e.key,
					children: [
						S("th", {
							scope: "row",
							children: S("bdi", { children: e.href ? S("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && S("td", {
							class: "bar",
							children: S("span", { style: { width: `${(e.cells[0]?.value ?? 0) / d * 100}%` } })
						}),
						f(e.cells)
					]
				}, e.key)) }),
				i && S("tfoot", { children: S("tr", { children: [
					S("th", {
						scope: "row",
						children: j("table.total")
					}),
					s && S("td", {}),
					f(i)
				] }) })
			]
		}), r.length > c && S(oe, {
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
	let { slots: r, series: i, title: a, target: o, kind: s } = n, [c, l] = v(!1), [u, d] = v(-1), f = ({ name: e, isProvisional: t }) => t ? `${e} (${j("chart.provisional")})` : e, p = r[u], m = S(oe, {
		small: !0,
		bare: !0,
		icon: ue,
		"aria-pressed": c,
		onClick: () => l(!c),
		children: j("chart.table")
	}), h = () => r.map((e, t) => ({
		key: String(t),
		name: f(e),
		cells: i.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return S(sr, {
		...n,
		note: p ? f(p) : n.note,
		controls: [t, m],
		children: c ? S("div", {
			class: "chart",
			children: S(ei, {
				label: a,
				name: e,
				columns: i,
				rows: h()
			})
		}) : S("div", {
			class: "chart",
			children: [S("ul", {
				class: "legend",
				children: [i.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: a }) => S("li", {
					class: `key-${r} ${i}`,
					children: [
						S(or, {
							definition: n,
							children: t
						}),
						" ",
						S("b", { children: a[u]?.text })
					]
				}, e)), o != null && S("li", {
					class: "key-line target",
					children: j("target.is", { target: P(o, s) })
				})]
			}), S(na, {
				...n,
				label: j("chart.image", { title: a }),
				onHover: d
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
	let { slots: t, series: n, kind: r, target: i, strides: o, labelWidth: s = 64, label: c, onHover: u } = e, d = a(null), [f, p] = v(600);
	l(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return d.current && e.observe(d.current), () => e.disconnect();
	}, []);
	let m = n.filter(({ mark: e }) => e === "bar"), h = n.filter(({ mark: e }) => e === "line"), g = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), _ = t.map((e, t) => Math.max(g(t, m.length), ...h.map(({ cells: e }) => e[t]?.value ?? 0))), y = si(Math.max(i ?? 0, ..._), r === "decimal" ? "count" : r), [b, x, C] = [
		V.left,
		f - V.right,
		di - V.bottom
	], w = Math.max(0, x - b) / t.length, T = Math.min(ea, w * .72), E = (e) => b + (e + .5) * w, D = (e) => C - e / (y.at(-1) ?? 1) * (C - V.top), ee = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((x - b) / s), o), te = ({ key: e, color: t, cells: n }, r, i) => {
		let a = D(g(i, r + 1)), o = D(g(i, r)) - a;
		return S(ra, {
			href: n[i]?.href,
			children: S("rect", {
				class: t,
				x: E(i) - T / 2,
				y: a,
				width: T,
				height: o
			})
		}, e);
	}, ne = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [E(t), D(e)]), a = (e) => w >= ta && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return S("g", {
			class: `trace ${n}`,
			children: [S("path", { d: li(i) }), i.map((e, n) => e && a(n) && S("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return S("div", {
		ref: d,
		class: "plot",
		role: "img",
		"aria-label": c,
		onPointerLeave: () => u(-1),
		children: S("svg", {
			width: f,
			height: di,
			"aria-hidden": "true",
			children: [
				y.map((e) => S("g", {
					class: "grid",
					children: [S("path", { d: `M${b} ${Math.round(D(e)) + .5}H${x}` }), S("text", {
						x: b - 6,
						y: D(e) + 4,
						"text-anchor": "end",
						children: P(e, r)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, r) => S("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => u(r),
					children: [
						S(ra, {
							href: n[0]?.cells[r]?.href,
							children: S("rect", {
								class: "band",
								x: E(r) - w / 2,
								y: V.top,
								width: w,
								height: C - V.top
							})
						}),
						m.map((e, t) => te(e, t, r)),
						r % ee === 0 && S("text", {
							x: E(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				i != null && S("g", {
					class: "trace target",
					children: S("path", { d: `M${b} ${D(i)}H${x}` })
				}),
				[...h].reverse().map(ne)
			]
		})
	});
}
function ra({ href: e, children: t }) {
	return S("g", {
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
	if (t === "wait_histogram") return S(sa, { view: e });
	let { title: r, definition: i } = e.column(t), a = Object.entries(e.data.total.breakdowns[t] ?? {}), o = ia(a.map(([, e]) => e));
	a.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let s = a.map(([n, r]) => {
		let i = tr(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), aa(r, o)]
		};
	}), c = [{
		key: t,
		title: j(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: j("table.share")
	}];
	return S(sr, {
		title: r,
		definition: i,
		half: n,
		children: s.length ? S(ei, {
			label: r,
			name: j(`part.${t}`),
			columns: c,
			rows: s,
			bars: !0
		}) : S("p", { children: j("table.empty") })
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
	}), o = a.map(({ cell: e }) => e.value ?? 0), s = o.map((e, t) => aa(ia(o.slice(0, t + 1)), ia(o)));
	return S(ui, {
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
}), X = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&");
// src/reports/parts/controls.tsx
function Z({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return S("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => S("option", {
			value: e,
			children: t
		}, e))
	});
}
function tc({ label: e, value: t, options: n, onChange: r }) {
	let i = f();
	return S("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => S("label", { children: [S("input", {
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
	let n = Y(t, O.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), a = n === "service_level", o = (e) => a ? 1 - e : e, [s] = [...i].sort((e, t) => o(t.value) - o(e.value)), c = a ? e.target : null, l = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !s) return S("td", { class: "shade-0" }, t);
		let a = le(n, c);
		return S("td", {
			class: a || `shade-${c === null ? ci(o(n), o(s.value)) : 0}`,
			children: [P(n, r), a && S("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})]
		}, t);
	}, u = s && {
		value: P(s.value, r),
		day: un(s.weekday),
		hour: s.hour
	}, d = [u && j(a ? "heat.low" : "heat.peak", u), c && j("target.is", { target: P(c, r) })], f = t.map((e) => [e, j(`metric.${e}`)]);
	return S(sr, {
		title: j("heat.title"),
		definition: e.column(n).definition,
		note: d.filter(Boolean).join(" · "),
		controls: S(Z, {
			label: j("heat.metric"),
			value: n,
			options: f,
			onChange: (e) => A({ heat: e })
		}),
		children: S("div", {
			class: "scroller",
			role: "group",
			"aria-label": j("heat.title"),
			tabIndex: 0,
			children: S("table", {
				class: "heat-map",
				children: [S("thead", { children: S("tr", { children: [S("th", {
					scope: "col",
					children: S("span", {
						class: "unseen",
						children: j("heat.day")
					})
				}), rc.map((e) => S("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), S("tbody", { children: nc.map((e) => S("tr", { children: [S("th", {
					scope: "row",
					children: un(e)
				}), rc.map((t) => l(e, t))] }, e)) })]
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
			from: oo(a.start),
			to: oo(a.end)
		});
	});
}
function uc({ view: e, ...t }) {
	let { selection: n, series: r, now: i } = e.data, { step: a, zone: o, range: s } = n, c = cc(r).map(({ start: e, end: t }) => ({
		name: cn(e, t, a, o),
		tick: ln(e, a, o, s.from === s.to),
		isProvisional: cs(e, t, i)
	}));
	return S(ui, {
		half: !0,
		slots: c,
		strides: ac[a],
		axis: j("step"),
		...t
	});
}
function dc({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = as(t), i = r.map((e) => [e, j(`step.${e}`)]), a = Y([n, ...r], O.value.step);
	return S(Z, {
		label: j("step"),
		value: a,
		options: i,
		onChange: (e) => A({ step: e })
	});
}
function el({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: oc[r] ?? "",
		cells: lc(e, t, e.data.series)
	}));
	return S(uc, {
		view: e,
		title: j(t),
		series: i,
		kind: e.kind(Y(n, "")),
		controls: S(dc, { view: e })
	});
}
function tl({ view: e }) {
	let { trends: t, volume: r } = e.tab, i = Y(t, O.value.trend), a = [{
		...e.column(i),
		mark: "line",
		color: "current",
		cells: lc(e, i, e.data.series)
	}], o = lc(e, i, e.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	o.some(({ value: e }) => e) && a.push({
		key: "previous",
		title: j("chart.previous"),
		mark: "line",
		color: "previous",
		cells: o
	});
	let s = t.map((e) => [e, j(`metric.${e}`)]);
	return S(uc, {
		view: e,
		title: j("chart.trend"),
		series: a,
		kind: e.kind(i),
		target: i === "service_level" ? e.target : null,
		controls: S(n, { children: [S(Z, {
			label: j("chart.metric"),
			value: i,
			options: s,
			onChange: (e) => A({ trend: e })
		}), !r && S(dc, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Q = "target";
function nl({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = j(a === "tag" ? "table.tagged" : t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), d = l.flatMap((e) => e === "service_level" && u ? [e, Q] : [e]), f = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? k(n, t.name) : rr(a, n),
			href: r ? `?${X({
				...O.value,
				[a]: n
			})}` : void 0,
			cells: d.map((r) => r === Q ? il(e, t) : e.cell(r, t, rl(e, n), e.targetOf(t)))
		};
	}), p = d.map((t) => t === Q ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), m = [...d, cr].flatMap((e) => [`-${e}`, e]), h = t === e.tab.tables[0] ? "sort" : "sort2", g = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), _ = !e.tab.tilesFromTable && !r.filters[a], v = [(a === "tag" || a === "missed_deadline") && j("table.overlap"), _ && (a === "queue" || a === "agent" || a === "tag") && j(`table.without.${a}`)];
	return S(sr, {
		title: c,
		half: n,
		note: v.filter(Boolean).join(" "),
		controls: o.length > 1 && S(tc, {
			label: j("by"),
			value: Y([a, ...o], O.value.by),
			options: o.map((e) => [e, j(`one.${e}`)]),
			onChange: (e) => A({ by: e })
		}),
		children: f.length ? S(ei, {
			label: c,
			name: j(`one.${a}`),
			columns: d.map((t) => t === Q ? {
				key: t,
				title: j(Q)
			} : e.column(t)),
			rows: f,
			total: f.length > 1 ? p : void 0,
			sort: {
				order: Y(m, O.value[h]),
				onOrder: (e) => A({ [h]: e })
			},
			bars: t.bars
		}) : S("p", { children: j(g ? "table.noTime" : "table.empty") })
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
	return S("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => S(ol, {
			view: e,
			metric: t
		}, t))
	});
}
function ol({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && P(e.target, a);
	return S("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			S("dt", { children: S(or, {
				definition: r,
				children: n
			}) }),
			S("dd", {
				class: "big",
				children: [S(dr, { cell: i }), a === "duration" && i.value !== null && S("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			S("dd", { children: S(sl, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && S("dd", { children: j(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function sl({ current: e, previous: t, kind: r }) {
	if (t === null || t === 0 && r === "count" && e !== 0) return S(n, { children: j("change.none") });
	let { direction: i, amount: a = "", isPoints: o } = an(e, t, r) ?? {};
	return i === "same" ? S(n, { children: j("change.same") }) : S(n, { children: [
		i && S("b", { children: [
			S("span", {
				"aria-hidden": "true",
				children: i === "up" ? "↑" : "↓"
			}),
			S("span", {
				class: "unseen",
				children: j(`change.${i}`)
			}),
			" ",
			o ? j("change.points", { amount: a }) : a
		] }),
		" ",
		j("change.from", { value: N(t, r) })
	] });
}
// src/reports/Body.tsx
var cl = 9e5;
function ll({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return S("div", {
		class: "report-body",
		"aria-busy": t,
		children: [S(dl, { data: n }), i ? S(eu, {
			title: j("empty.title"),
			text: j(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : S(ul, { view: e }, n.selection.tab)]
	});
}
function ul({ view: e }) {
	let { volume: t, trends: r, heatMap: i, tables: a, breakdowns: o } = e.tab, s = r.length && !t ? 1 : 0, c = o.slice(s), l = e.data.selection.tab === "satisfaction";
	return S(n, { children: [
		S(al, { view: e }),
		t && S(el, {
			view: e,
			volume: t
		}),
		r.length > 0 && S(tl, { view: e }),
		o.slice(0, s).map((t) => S(oa, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		i && S(ic, {
			view: e,
			metrics: i
		}),
		a.map((t) => S(nl, {
			view: e,
			layout: t,
			half: l
		}, t.title)),
		c.map((t) => S(oa, {
			view: e,
			metric: t,
			half: l || c.length > 1
		}, t))
	] });
}
function dl({ data: { selection: e, previous: t, series: r, now: i } }) {
	let { range: a, zone: o } = e, s = on(a, o), c = r.as_of ? Date.parse(r.as_of) : null, l = c === null ? "" : sn(c, o), u = Date.parse(r.to), d = c !== null && c < u && i - c > cl;
	return S(n, { children: [
		S("p", {
			class: "report-period soft small-text",
			children: [S("span", { children: t ? j("period.compared", {
				period: s,
				previous: on(t, o)
			}) : s }), S("span", { children: [
				l && j("period.asOf", { time: l }),
				" ",
				cs(Date.parse(r.from), u, i) && j("period.provisional")
			] })]
		}),
		r.backfilling && S("p", {
			class: "report-notice",
			children: j("backfilling")
		}),
		d && S("p", {
			class: "report-notice",
			children: j("delayed", { time: l })
		})
	] });
}
function eu({ title: e, text: t, children: n }) {
	return S("div", {
		class: "report-state",
		role: "status",
		children: [
			S("h2", { children: e }),
			S("p", { children: t }),
			n
		]
	});
}
// src/reports/load.ts
var tu = 6e4;
async function nu(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: l, trends: u, tables: d, breakdowns: f, heatMap: p, tilesFromTable: m } = z[e.tab], h = ns(n, t, r), g = (t, n) => {
		let r = {
			...ec(e),
			...n,
			metrics: [...new Set(t)].join()
		};
		return c("GET /v1/statistics", {
			query: r,
			timeoutMs: tu
		});
	}, _ = [
		...o,
		...s,
		...f
	], v = [
		...u,
		...l?.bars ?? [],
		...l?.more ?? []
	], y = d.length ? { of: a } : {
		of: a,
		service: "",
		channel: ""
	}, [b, x, S, C, w] = await Promise.all([
		g([..._, ...d.flatMap(({ columns: e }) => e)], y),
		g([..._, ...v], { step: i }),
		h ? g([...o, ...u], {
			...h,
			step: i
		}) : null,
		h && m ? g(o, {
			...h,
			of: a
		}) : null,
		p ? g(p, { step: "weekday_hour" }) : null
	]), [T, E] = m ? [b.total, C?.total] : [x.total, S?.total];
	return {
		selection: e,
		now: t,
		previous: h,
		table: b,
		series: x,
		previousSeries: S,
		weekdays: w,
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
	let n = () => Promise.reject(new T(0)), r = { Authorization: `Bearer ${s.peek()?.token}` }, i = await fetch(new URL(e, nt), { headers: r }).catch(n);
	if (!i.ok) throw new T(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function ou({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: a, filters: o } = e, s = (e, r, i, a) => S("div", {
		class: "row",
		children: [S("span", {
			class: "grow",
			children: e
		}), Object.entries(iu).map(([o, s]) => {
			let c = `${i}?${X({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => au(c, `${r}_${n.from}_${n.to}.${o}`);
			return S(oe, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => t(l),
				children: s
			}, o);
		})]
	}, r), c = (t, n, r) => s(t, `report-by-${n}`, "v1/statistics", {
		...ec(e),
		...r
	}), l = {
		from: n.from,
		to: n.to,
		zone: r,
		unit: o.unit
	};
	return S(ie, {
		label: j("download"),
		icon: d,
		worded: !0,
		children: [
			S("p", { children: j("download.report") }),
			c(j("download.table", { dimension: j(`one.${i}`) }), i, { of: i }),
			c(j("download.series"), a, { step: a }),
			w.value && S("p", { children: j("download.datasets") }),
			w.value && ru.map((e) => s(j(`download.${e}`), e, "v1/statistics/export", {
				...l,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => A(e, { step: !0 }), su = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function cu({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: o } = e, s = new Set([
		t,
		...su,
		r
	]);
	return S("div", {
		class: "report-filters",
		role: "group",
		"aria-label": j("filters"),
		children: [
			S(lu, { selection: e }),
			z[n].filters.map((e) => S(uu, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && S(oe, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ti.map((e) => [e, ""]))),
				children: j("filters.clear")
			}),
			S("span", { class: "grow" }),
			ls(n) && (n === "queues" || a) && S(Z, {
				label: j("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", j("threshold.configured")], ...B.map((e) => [e, j("threshold.within", { time: N(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			S(Z, {
				label: j("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			S(tc, {
				label: j("time"),
				value: i,
				options: [["clock", j("time.clock")], ["business", j("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function lu({ selection: { preset: e, range: t } }) {
	let r = {
		range: "",
		from: t.from,
		to: t.to
	}, i = (e) => S("input", {
		type: "date",
		class: "field",
		"aria-label": j(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => la(t) && A({
			...r,
			[e]: t
		})
	});
	return S(n, { children: [S(Z, {
		label: j("range"),
		value: e,
		options: [...lo, "custom"].map((e) => [e, j(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? r : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [i("from"), i("to")]] });
}
function uu({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !w.value ? [] : ir(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, rr(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), S(Z, {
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
	constructor(e, t) {
		_(this, "data", void 0), _(this, "tab", void 0), _(this, "target", void 0), _(this, "totalScope", void 0), _(this, "metrics", void 0), this.data = e, this.tab = z[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = tt(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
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
			heat: e === "service_level" ? le(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = ed[e], a = t !== null && (t > 0 || r !== "count" && !i), o = j(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...ec(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && td.includes(e) ? rn(t) : N(t, r),
			href: c ? `${ce("history")}?${X(s)}` : void 0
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
	let t = p(() => new D(e, {
		store: new E("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void m()
	}), []);
	ot(() => (t.start(), () => t.stop()), []);
	let r = x(!1), i = it(() => cd(r, c("GET /v1/statistics/metrics", {})), "");
	return S(re, {
		page: "reports",
		socket: t,
		children: S("main", {
			class: "reports",
			onClick: sd,
			children: i.data.value ? S(ud, { catalog: i.data.value }) : S(n, { children: [S("h1", { children: j("title") }), i.problem.value ? S(tf, { problem: i.problem.value }) : S(dd, { isRetrying: r.value })] })
		})
	});
}
function sd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(O.value).map((e) => [e, ""]);
	A(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function cd(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof T && t.retryable, t;
	}
}
function ld(t) {
	let n = x(!1), [r, i] = v(0), { data: o, problem: s } = it(async () => t.error ? null : cd(n, nu(t, e.now())), JSON.stringify(t), r), c = a(null);
	return (o.value || s.value) && (c.current = o.value), ot(() => {
		let { series: e, now: r = 0 } = o.value ?? {}, a = e && Date.parse(e.to) > r - 864e5, s = K(t.range.from, t.range.to) <= ad;
		if (!e?.backfilling && !(a && s)) return;
		let c = setInterval(() => document.hidden || n.peek() || i((e) => e + 1), e?.backfilling && s ? id : rd);
		return () => clearInterval(c);
	}, [o.value]), {
		loaded: c.current,
		isBusy: !o.value,
		problem: s.value,
		isRetrying: n.value
	};
}
function ud({ catalog: t }) {
	let r = ds(O.value, {
		zone: t.zone,
		now: e.now(),
		isSupervisor: w.value
	}), { loaded: i, isBusy: a, problem: o, isRetrying: s } = ld(r), c = te(ef), l = () => r.error ? S(eu, {
		title: j("error.title"),
		text: j(`error.${r.error}`, { count: so })
	}) : o ? S(tf, { problem: o }) : i ? S(ll, {
		view: new nd(i, t),
		isBusy: a
	}) : S(dd, { isRetrying: s }), u = [i && s && j("retrying"), c.error.value && j("download.failed", { reason: c.error.value })];
	return S(n, { children: [
		S("header", { children: [
			S("h1", { children: j("title") }),
			S("nav", {
				class: "report-tabs",
				"aria-label": j("title"),
				children: ri(w.value).map((e) => S("a", {
					href: `?${X({
						...O.value,
						tab: e
					})}`,
					"aria-current": e === r.tab ? "page" : void 0,
					children: j(e === "agents" && !w.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			S("span", {
				class: "soft",
				role: "status",
				children: c.busy.value && j("download.busy")
			}),
			t.sample && S("span", {
				class: "chip",
				children: j("sample")
			}),
			!r.error && S(ou, {
				selection: r,
				run: c.run
			})
		] }),
		S(cu, {
			selection: r,
			defaultZone: t.zone
		}),
		u.some(Boolean) && S("p", {
			class: "report-notice",
			role: "alert",
			children: u.filter(Boolean).join(" ")
		}),
		l()
	] });
}
function dd({ isRetrying: e }) {
	return S("p", {
		class: "report-state",
		role: "status",
		children: j(e ? "retrying" : "loading")
	});
}
function ef(e) {
	return e.status === 403 ? j("error.forbidden") : e.code === "malformed_query" ? j("error.query", { detail: ee(e.detail ?? "") }) : y(e);
}
function tf({ problem: e }) {
	return e.code === "level_too_low" ? S(eu, {
		title: j("level.title"),
		text: j("level.text")
	}) : S(eu, {
		title: j("error.title"),
		text: ef(e.details),
		children: location.search && S("a", {
			href: "?",
			children: j("error.reset")
		})
	});
}
// src/reports/main.tsx
var nf = document.getElementById("page");
await rt(navigator.languages, et), nf && C(S(function() {
	let e = s.value;
	return e ? S(od, { who: e }, e.agent) : S(de, {});
}, {}), nf);
