import { Bn as e, Cn as t, Fn as n, Ft as r, G as i, In as a, Jt as o, K as s, Ln as c, Mt as l, Ot as u, Pn as d, Qt as f, Rn as p, Rt as m, S as h, Sn as g, Tt as _, Ut as v, Vt as ee, Wt as y, Yt as b, Zt as x, a as S, an as C, b as w, bn as T, c as te, dn as ne, en as re, f as ie, i as E, in as ae, jn as oe, jt as se, k as ce, kt as le, l as ue, n as de, o as et, r as D, rn as tt, t as nt, tt as rt, wn as it, wt as O, x as at, xt as ot, yn as st, zn as k } from "./shared.js";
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
}, A = T(ct, { de: () => st(() => import("./reports-de.js"), [], import.meta.url) }), lt = (e) => e in ct, ut = Object.keys(ct).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), dt = T(Object.fromEntries(ut.map((e) => [e, ""])), { de: () => st(() => import("./reports-definitions-de.js"), [], import.meta.url) }), en = new Map();
function tn(e, t) {
	let n = `${g.value} ${JSON.stringify(t)}`;
	return en.has(n) || en.set(n, new e(g.value, t)), en.get(n);
}
var j = (e, t, n = {}) => tn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function M(e, t) {
	return e === null ? "–" : t === "duration" ? ne(Math.round(e / 1e3)) : t === "ratio" ? j(e, 1, { style: "percent" }) : j(e, t === "count" ? 0 : 2);
}
function N(e, t) {
	return t === "ratio" ? j(e, 0, { style: "percent" }) : t === "duration" ? M(e, t) : j(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function nn(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? M(e && e / t, "ratio") : n === "ratio" ? j(e * 100, 1) : j(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var P = (e, t) => tn(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), F = {
	day: "numeric",
	month: "short"
}, I = {
	hour: "2-digit",
	minute: "2-digit",
	hourCycle: "h23"
};
function rn({ from: e, to: t }, n) {
	return (e.includes("T") ? P(n, {
		...F,
		...I
	}) : P("UTC", {
		...F,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var an = (e, t) => P(t, {
	...F,
	...I
}).format(e);
function on(e, t, n, r) {
	if (n === "month") return P(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return P(r, F).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...I,
		timeZoneName: "shortOffset"
	};
	return P(r, {
		weekday: "short",
		...F,
		...i
	}).format(e);
}
function sn(e, t, n, r) {
	if (t === "month") return P(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? P(n, I).format(e) : "";
	return i && (r || i !== "00:00") ? i : P(n, F).format(e);
}
var cn = (e) => P("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e));
// src/reports/names.ts
function ln(e) {
	let t = `name.${e}`;
	return lt(t) ? A(t) : tt(e);
}
var un = [
	"none",
	"other",
	"no_answer",
	"external_work"
], dn = (e) => un.includes(e) ? ln(e) : tt(e), er = {
	unit: (e) => tt(e, le.value?.units.find(({ unit: t }) => t === e)?.title),
	service: r,
	queue: l,
	channel: (e) => e === "web" ? ln(e) : u(e),
	agent: _,
	bot: (e) => tt(e, _(e)),
	tag: m,
	missed_deadline: ln
}, tr = (e, t) => er[e](t);
function nr(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = le.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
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
var rr = 8;
function L({ definition: e, onClick: t, children: n }) {
	let r = a(), i = d(null), o = d(null), [s, l] = c(!1), u = () => l(!0), f = () => l(!1);
	return p(() => {
		let e = o.current;
		if (!s || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = i.current?.getBoundingClientRect() ?? {}, a = n - e.offsetHeight > rr;
			e.style.left = `${Math.max(rr, Math.min(t, innerWidth - e.offsetWidth - rr))}px`, e.style.top = `${a ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && f(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [s, e]), !e && !t ? O(k, { children: n }) : O("span", {
		onPointerEnter: u,
		onPointerLeave: f,
		children: [O("button", {
			ref: i,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && r,
			onFocus: u,
			onBlur: f,
			onClick: t ?? u,
			children: n
		}), e && O("span", {
			ref: o,
			id: r,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function ir({ title: e, definition: t, note: n, controls: r, half: i, children: o }) {
	let s = a();
	return O("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": s,
		children: [O("header", { children: [
			O("h2", {
				id: s,
				children: O(L, {
					definition: t,
					children: e
				})
			}),
			O("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), o]
	});
}
// src/reports/logic/table.ts
var ar = "name";
function or(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
// src/reports/parts/Table.tsx
var sr = 100;
function cr({ cell: { text: e, href: t, heat: n } }) {
	return O(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && O(ot, { size: "small" }),
			e,
			n && O("span", {
				class: "unseen",
				children: [", ", A("target.missed")]
			})
		]
	});
}
function lr({ label: e, name: t, columns: n, rows: r, total: a, sort: o, bars: s }) {
	let [l, u] = c(sr), d = o ? or(r, n, o.order) : r, f = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), p = (e) => e.map((e, t) => O("td", {
		"data-metric": n[t]?.key,
		children: O(cr, { cell: e })
	}, t)), m = ({ key: e, title: t, definition: n }) => {
		let r = o?.order === e ? "ascending" : o?.order === `-${e}` ? "descending" : void 0;
		return O("th", {
			scope: "col",
			"aria-sort": r,
			children: O(L, {
				definition: n,
				onClick: o && (() => o.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(o.order, e))),
				children: [t, r && O(i, { size: "small" })]
			})
		}, e);
	};
	return O("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [O("table", {
			class: s ? "with-bars" : "",
			children: [
				O("thead", { children: O("tr", { children: [
					m({
						key: ar,
						title: t
					}),
					s && O("td", {}),
					n.map(m)
				] }) }),
				O("tbody", { children: d.slice(0, l).map((e) => O("tr", {
					"data-id": e.key,
					children: [
						O("th", {
							scope: "row",
							children: O("bdi", { children: e.href ? O("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && O("td", {
							class: "bar",
							children: O("span", { style: { width: `${(e.cells[0]?.value ?? 0) / f * 100}%` } })
						}),
						p(e.cells)
					]
				}, e.key)) }),
				a && O("tfoot", { children: O("tr", { children: [
					O("th", {
						scope: "row",
						children: A("table.total")
					}),
					s && O("td", {}),
					p(a)
				] }) })
			]
		}), r.length > l && O(ce, {
			small: !0,
			class: "more",
			onClick: () => u(l + sr),
			children: A("table.more", { count: r.length - l })
		})]
	});
}
// src/reports/tabs.ts
var ur = [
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
], dr = {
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
				"abandoned",
				"timed_out"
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
		tilesFromTable: !0,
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
}, z = dr, ei = (e) => e ? Object.keys(dr) : ["agents", "satisfaction"], B = [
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
], ti = [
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
], ni = 4;
function ri(e) {
	let t = 10 ** Math.floor(Math.log10(e));
	return t * ([
		1,
		2,
		5
	].find((n) => n * t >= e) ?? 10);
}
function ii(e, t) {
	if (t === "ratio" && (e > .6 || e === 0) && e <= 1) return [
		0,
		.25,
		.5,
		.75,
		1
	];
	let n = Math.max(e / ni, {
		count: 1,
		duration: 1e3,
		ratio: .01
	}[t]), r = t === "duration" && (ti.find((e) => e * 1e3 >= n) ?? ri(n / 864e5) * 86400), i = r ? r * 1e3 : ri(n), a = Math.max(1, Math.ceil(e / i - 1e-9));
	return Array.from({ length: a + 1 }, (e, t) => Number((t * i).toPrecision(12)));
}
var ai = (e, t) => e > 0 && t > 0 ? Math.ceil(e / t * 5) : 0, oi = (e) => e.map((t, n) => t ? `${e[n - 1] ? "L" : "M"}${t[0].toFixed(1)} ${t[1].toFixed(1)}` : "").join("");
// src/reports/charts/Chart.tsx
function si({ axis: e, controls: t, ...n }) {
	let { slots: r, series: i, title: a, target: o, kind: s } = n, [l, u] = c(!1), [d, f] = c(-1), p = ({ name: e, isProvisional: t }) => t ? `${e} (${A("chart.provisional")})` : e, m = r[d], h = O(ce, {
		small: !0,
		bare: !0,
		icon: rt,
		"aria-pressed": l,
		onClick: () => u(!l),
		children: A("chart.table")
	}), g = () => r.map((e, t) => ({
		key: String(t),
		name: p(e),
		cells: i.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return O(ir, {
		...n,
		note: m ? p(m) : n.note,
		controls: [t, h],
		children: l ? O("div", {
			class: "chart",
			children: O(lr, {
				label: a,
				name: e,
				columns: i,
				rows: g()
			})
		}) : O("div", {
			class: "chart",
			children: [O("ul", {
				class: "legend",
				children: [i.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: a }) => O("li", {
					class: `key-${r} ${i}`,
					children: [
						O(L, {
							definition: n,
							children: t
						}),
						" ",
						O("b", { children: a[d]?.text })
					]
				}, e)), o != null && O("li", {
					class: "key-line target",
					children: A("target.is", { target: N(o, s) })
				})]
			}), O(di, {
				...n,
				label: A("chart.image", { title: a }),
				onHover: f
			})]
		})
	});
}
var ci = 184, V = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 44
}, li = 44, ui = 12;
function di(e) {
	let { slots: t, series: r, kind: i, target: a, strides: o, labelWidth: s = 64, label: l, onHover: u } = e, f = d(null), [p, m] = c(600);
	n(() => {
		let e = new ResizeObserver(([e]) => e && m(e.contentRect.width));
		return f.current && e.observe(f.current), () => e.disconnect();
	}, []);
	let h = r.filter(({ mark: e }) => e === "bar"), g = r.filter(({ mark: e }) => e === "line"), _ = (e, t) => h.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), v = t.map((e, t) => Math.max(_(t, h.length), ...g.map(({ cells: e }) => e[t]?.value ?? 0))), ee = ii(Math.max(a ?? 0, ...v), i === "decimal" ? "count" : i), [y, b, x] = [
		V.left,
		p - V.right,
		ci - V.bottom
	], S = Math.max(0, b - y) / t.length, C = Math.min(li, S * .72), w = (e) => y + (e + .5) * S, T = (e) => x - e / (ee.at(-1) ?? 1) * (x - V.top), te = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((b - y) / s), o), ne = ({ key: e, color: t, cells: n }, r, i) => {
		let a = T(_(i, r + 1)), o = T(_(i, r)) - a;
		return O(ea, {
			href: n[i]?.href,
			children: O("rect", {
				class: t,
				x: w(i) - C / 2,
				y: a,
				width: C,
				height: o
			})
		}, e);
	}, re = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [w(t), T(e)]), a = (e) => S >= ui && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return O("g", {
			class: `trace ${n}`,
			children: [O("path", { d: oi(i) }), i.map((e, n) => e && a(n) && O("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return O("div", {
		ref: f,
		class: "plot",
		role: "img",
		"aria-label": l,
		onPointerLeave: () => u(-1),
		children: O("svg", {
			width: p,
			height: ci,
			"aria-hidden": "true",
			children: [
				ee.map((e) => O("g", {
					class: "grid",
					children: [O("path", { d: `M${y} ${Math.round(T(e)) + .5}H${b}` }), O("text", {
						x: y - 6,
						y: T(e) + 4,
						"text-anchor": "end",
						children: N(e, i)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, n) => O("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => u(n),
					children: [
						O(ea, {
							href: r[0]?.cells[n]?.href,
							children: O("rect", {
								class: "band",
								x: w(n) - S / 2,
								y: V.top,
								width: S,
								height: x - V.top
							})
						}),
						h.map((e, t) => ne(e, t, n)),
						n % te === 0 && O("text", {
							x: w(n),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, n)),
				a != null && O("g", {
					class: "trace target",
					children: O("path", { d: `M${y} ${T(a)}H${b}` })
				}),
				[...g].reverse().map(re)
			]
		})
	});
}
function ea({ href: e, children: t }) {
	return O("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: t
	});
}
// src/reports/charts/Breakdown.tsx
var ta = (e) => e.reduce((e, t) => e + t, 0);
function na(e, t) {
	let n = t ? e / t : null;
	return {
		value: n,
		text: M(n, "ratio")
	};
}
function ra({ view: e, metric: t, half: n }) {
	if (t === "wait_histogram") return O(ia, { view: e });
	let { title: r, definition: i } = e.column(t), a = Object.entries(e.data.total.breakdowns[t] ?? {}), o = ta(a.map(([, e]) => e));
	a.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let s = a.map(([n, r]) => {
		let i = dn(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), na(r, o)]
		};
	}), c = [{
		key: t,
		title: A(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: A("table.share")
	}];
	return O(ir, {
		title: r,
		definition: i,
		half: n,
		children: s.length ? O(lr, {
			label: r,
			name: A(`part.${t}`),
			columns: c,
			rows: s,
			bars: !0
		}) : O("p", { children: A("table.empty") })
	});
}
function ia({ view: e }) {
	let { key: t, title: n, definition: r } = e.column("wait_histogram"), i = (e) => M(Number(e) * 1e3, "duration"), a = [...B, "longer"].map((t, n) => {
		let [r, a] = [B[n - 1], B[n]], o = a ? "≤" : ">", s = Number(a ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && a ? `${i(r)} – ${i(a)}` : `${o} ${i(a ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), o = a.map(({ cell: e }) => e.value ?? 0), s = o.map((e, t) => na(ta(o.slice(0, t + 1)), ta(o)));
	return O(si, {
		half: !0,
		title: n,
		definition: r,
		axis: A("part.wait_histogram"),
		slots: a,
		kind: "count",
		strides: [1],
		labelWidth: 37,
		series: [{
			key: t,
			title: A("metric.answered"),
			mark: "bar",
			color: "first",
			cells: a.map(({ cell: e }) => e)
		}, {
			key: "cumulative",
			title: A("chart.cumulative"),
			mark: "none",
			color: "",
			cells: s
		}]
	});
}
// src/reports/logic/calendar.ts
var aa = 6e4, H = 864e5, U = (e) => new Date(`${e}T00:00:00Z`), W = (e) => new Date(e).toISOString().slice(0, 10), oa = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+U(e)) && W(+U(e)) === e, G = (e, t) => W(+U(e) + t * H), K = (e, t) => (+U(t) - U(e)) / H + 1, sa = (e) => G(e, -((U(e).getUTCDay() + 6) % 7));
function q(e, t = 0) {
	let n = U(e);
	return W(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var ca = (e) => G(q(e, 1), -1), la = new Map();
function ua(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = la.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return la.set(e, r), r;
}
function da(e) {
	try {
		return ua(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function eo(e, t) {
	let n = ua(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function to(e, t) {
	let n = eo(e, t);
	return {
		date: W(n),
		minutes: n % H / aa
	};
}
function no(e, t, n) {
	let r = +U(e) + t * aa, i = (e) => r - (eo(e, n) - e), a = i(r - H);
	return [a, i(r + H)].find((e) => eo(e, n) === r) ?? a;
}
var ro = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, io = 1100, J = (e) => (t) => ({
	from: G(t, 1 - e),
	to: t,
	back: { days: e }
}), ao = {
	today: J(1),
	yesterday: (e) => J(1)(G(e, -1)),
	"7d": J(7),
	"30d": J(30),
	"90d": J(90),
	week: (e) => ({
		from: sa(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => J(7)(G(sa(e), -1)),
	month: (e) => ({
		from: q(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => co(q(e, -1), G(q(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, oo = Object.keys(ao), so = (e, t) => ao[e](t);
function co(e, t) {
	let n = K(e, t);
	return {
		from: e,
		to: t,
		back: e === q(e) && t === ca(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function lo(e, t) {
	return "days" in t ? G(e, -t.days) : G(q(e, -t.months), Number(e.slice(8)) - 1);
}
function uo({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = to(r, i);
	if (a < e) return null;
	let s = {
		from: lo(e, n),
		to: G(e, -1)
	}, c = lo(a, n);
	if (a > t || c > s.to) return s;
	let l = no(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: ro(no(s.from, 0, i)),
		to: ro(l)
	};
}
var es = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], ts = {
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
		io
	],
	month: [
		32,
		io,
		io
	]
};
function ns({ from: e, to: t }) {
	let n = K(e, t);
	return es.filter((e) => n >= ts[e][0] && n <= ts[e][2]);
}
var rs = ({ from: e, to: t }) => es.find((n) => K(e, t) <= ts[n][1]) ?? "month", is = 9e5, as = (e, t, n) => e <= n && t > n - is, Y = (e, t) => e.find((e) => e === t) ?? e[0], os = (e) => z[e].tiles.includes("service_level");
function ss({ from: e, to: t }) {
	return !oa(e) || !oa(t) ? "dates" : t < e ? "reversed" : K(e, t) > 1100 ? "long" : null;
}
function cs(e, t) {
	let n = Y(ei(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = to(t.now, da(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : Y(["7d", ...oo], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? ss(c) : null, u = s === "custom" ? l ? c : co(c.from, o) : so(s, i), d = z[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: Y([rs(u), ...ns(u)], e.step),
		group: Y(z[n].groups, e.by),
		time: Y(["clock", "business"], e.time),
		threshold: os(n) ? Y(["", ...B], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: da(r) ? l : "zone"
	};
}
var ls = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: r,
	...i
}), us = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&");
// src/reports/parts/controls.tsx
function X({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return O("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => O("option", {
			value: e,
			children: t
		}, e))
	});
}
function ds({ label: e, value: t, options: n, onChange: r }) {
	let i = a();
	return O("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => O("label", { children: [O("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/charts/HeatMap.tsx
var ec = [
	1,
	2,
	3,
	4,
	5,
	6,
	7
], tc = Array.from({ length: 24 }, (e, t) => t);
function nc({ view: e, metrics: t }) {
	let n = Y(t, E.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), a = n === "service_level", o = (e) => a ? 1 - e : e, [s] = [...i].sort((e, t) => o(t.value) - o(e.value)), c = a ? e.target : null, l = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !s) return O("td", { class: "shade-0" }, t);
		let a = de(n, c);
		return O("td", {
			class: a || `shade-${c === null ? ai(o(n), o(s.value)) : 0}`,
			children: [N(n, r), a && O("span", {
				class: "unseen",
				children: [", ", A("target.missed")]
			})]
		}, t);
	}, u = s && {
		value: N(s.value, r),
		day: cn(s.weekday),
		hour: s.hour
	}, d = [u && A(a ? "heat.low" : "heat.peak", u), c && A("target.is", { target: N(c, r) })], f = t.map((e) => [e, A(`metric.${e}`)]);
	return O(ir, {
		title: A("heat.title"),
		definition: e.column(n).definition,
		note: d.filter(Boolean).join(" · "),
		controls: O(X, {
			label: A("heat.metric"),
			value: n,
			options: f,
			onChange: (e) => D({ heat: e })
		}),
		children: O("div", {
			class: "scroller",
			role: "group",
			"aria-label": A("heat.title"),
			tabIndex: 0,
			children: O("table", {
				class: "heat-map",
				children: [O("thead", { children: O("tr", { children: [O("th", {
					scope: "col",
					children: O("span", {
						class: "unseen",
						children: A("heat.day")
					})
				}), tc.map((e) => O("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), O("tbody", { children: ec.map((e) => O("tr", { children: [O("th", {
					scope: "row",
					children: cn(e)
				}), tc.map((t) => l(e, t))] }, e)) })]
			})
		})
	});
}
// src/reports/charts/Trends.tsx
var rc = {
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
}, ic = [
	"first",
	"second",
	"third"
], ac = {
	value: null,
	text: "–"
}, oc = (e) => (e?.rows ?? []).map((e) => ({
	row: e,
	start: Date.parse(e.start ?? ""),
	end: Date.parse(e.end ?? "")
}));
function sc(e, t, n) {
	let r = oc(n);
	return e.data.series.rows.map((n, i) => {
		let a = r[i];
		return !a || a.start > e.data.now ? ac : e.cell(t, a.row, {
			from: ro(a.start),
			to: ro(a.end)
		});
	});
}
function cc({ view: e, ...t }) {
	let { selection: n, series: r, now: i } = e.data, { step: a, zone: o, range: s } = n, c = oc(r).map(({ start: e, end: t }) => ({
		name: on(e, t, a, o),
		tick: sn(e, a, o, s.from === s.to),
		isProvisional: as(e, t, i)
	}));
	return O(si, {
		half: !0,
		slots: c,
		strides: rc[a],
		axis: A("step"),
		...t
	});
}
function lc({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = ns(t), i = r.map((e) => [e, A(`step.${e}`)]), a = Y([n, ...r], E.value.step);
	return O(X, {
		label: A("step"),
		value: a,
		options: i,
		onChange: (e) => D({ step: e })
	});
}
function uc({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: ic[r] ?? "",
		cells: sc(e, t, e.data.series)
	}));
	return O(cc, {
		view: e,
		title: A(t),
		series: i,
		kind: e.kind(Y(n, "")),
		controls: O(lc, { view: e })
	});
}
function dc({ view: e }) {
	let { trends: t, volume: n } = e.tab, r = Y(t, E.value.trend), i = [{
		...e.column(r),
		mark: "line",
		color: "current",
		cells: sc(e, r, e.data.series)
	}], a = sc(e, r, e.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	a.some(({ value: e }) => e) && i.push({
		key: "previous",
		title: A("chart.previous"),
		mark: "line",
		color: "previous",
		cells: a
	});
	let o = t.map((e) => [e, A(`metric.${e}`)]);
	return O(cc, {
		view: e,
		title: A("chart.trend"),
		series: i,
		kind: e.kind(r),
		target: r === "service_level" ? e.target : null,
		controls: O(k, { children: [O(X, {
			label: A("chart.metric"),
			value: r,
			options: o,
			onChange: (e) => D({ trend: e })
		}), !n && O(lc, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function el({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = A(t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), d = l.flatMap((e) => e === "service_level" && u ? [e, Z] : [e]), f = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name || tr(a, n),
			href: r ? `?${us({
				...E.value,
				[a]: n
			})}` : void 0,
			cells: d.map((r) => r === Z ? nl(e, t) : e.cell(r, t, tl(e, n), e.targetOf(t)))
		};
	}), p = d.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), m = [...d, ar].flatMap((e) => [`-${e}`, e]), h = t === e.tab.tables[0] ? "sort" : "sort2", g = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters);
	return O(ir, {
		title: c,
		half: n,
		note: a === "tag" || a === "missed_deadline" ? A("table.overlap") : void 0,
		controls: o.length > 1 && O(ds, {
			label: A("by"),
			value: Y(o, E.value.by),
			options: o.map((e) => [e, A(`one.${e}`)]),
			onChange: (e) => D({ by: e })
		}),
		children: f.length ? O(lr, {
			label: c,
			name: A(`one.${a}`),
			columns: d.map((t) => t === Z ? {
				key: t,
				title: A(Z)
			} : e.column(t)),
			rows: f,
			total: f.length > 1 ? p : void 0,
			sort: {
				order: Y(m, E.value[h]),
				onOrder: (e) => D({ [h]: e })
			},
			bars: t.bars
		}) : O("p", { children: A(g ? "table.noTime" : "table.empty") })
	});
}
function tl({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function nl(e, t) {
	let n = e.targetOf(t);
	if (n === null) return {
		value: n,
		text: ""
	};
	let r = M(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: A("target.within", {
			target: N(n, "ratio"),
			time: r
		})
	};
}
// src/reports/parts/Tiles.tsx
function rl({ view: e }) {
	return O("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => O(il, {
			view: e,
			metric: t
		}, t))
	});
}
function il({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && N(e.target, a);
	return O("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			O("dt", { children: O(L, {
				definition: r,
				children: n
			}) }),
			O("dd", {
				class: "big",
				children: [O(cr, { cell: i }), a === "duration" && i.value !== null && O("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			O("dd", { children: O(al, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && O("dd", { children: A(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function al({ current: e, previous: t, kind: n }) {
	if (t === null || t === 0 && n === "count" && e !== 0) return O(k, { children: A("change.none") });
	let { direction: r, amount: i = "", isPoints: a } = nn(e, t, n) ?? {};
	return r === "same" ? O(k, { children: A("change.same") }) : O(k, { children: [
		r && O("b", { children: [
			O("span", {
				"aria-hidden": "true",
				children: r === "up" ? "↑" : "↓"
			}),
			O("span", {
				class: "unseen",
				children: A(`change.${r}`)
			}),
			" ",
			a ? A("change.points", { amount: i }) : i
		] }),
		" ",
		A("change.from", { value: M(t, n) })
	] });
}
// src/reports/Body.tsx
var ol = 9e5;
function sl({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return O("div", {
		class: "report-body",
		"aria-busy": t,
		children: [O(ll, { data: n }), i ? O(Q, {
			title: A("empty.title"),
			text: A(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : O(cl, { view: e }, n.selection.tab)]
	});
}
function cl({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: a } = e.tab, o = n.length && !t ? 1 : 0, s = a.slice(o), c = e.data.selection.tab === "satisfaction";
	return O(k, { children: [
		O(rl, { view: e }),
		t && O(uc, {
			view: e,
			volume: t
		}),
		n.length > 0 && O(dc, { view: e }),
		a.slice(0, o).map((t) => O(ra, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && O(nc, {
			view: e,
			metrics: r
		}),
		i.map((t) => O(el, {
			view: e,
			layout: t,
			half: c
		}, t.title)),
		s.map((t) => O(ra, {
			view: e,
			metric: t,
			half: c || s.length > 1
		}, t))
	] });
}
function ll({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: a } = e, o = rn(i, a), s = n.as_of ? Date.parse(n.as_of) : null, c = s === null ? "" : an(s, a), l = Date.parse(n.to), u = s !== null && s < l && r - s > ol;
	return O(k, { children: [
		O("p", {
			class: "report-period soft small-text",
			children: [O("span", { children: t ? A("period.compared", {
				period: o,
				previous: rn(t, a)
			}) : o }), O("span", { children: [
				c && A("period.asOf", { time: c }),
				" ",
				as(Date.parse(n.from), l, r) && A("period.provisional")
			] })]
		}),
		n.backfilling && O("p", {
			class: "report-notice",
			children: A("backfilling")
		}),
		u && O("p", {
			class: "report-notice",
			children: A("delayed", { time: c })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return O("div", {
		class: "report-state",
		role: "status",
		children: [
			O("h2", { children: e }),
			O("p", { children: t }),
			n
		]
	});
}
// src/reports/load.ts
var ul = 6e4;
async function dl(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: f, tilesFromTable: p } = z[e.tab], m = uo(n, t, r), h = (t, n) => {
		let r = {
			...ls(e),
			...n,
			metrics: [...new Set(t)].join()
		};
		return ee("GET /v1/statistics", {
			query: r,
			timeoutMs: ul
		});
	}, g = [
		...o,
		...s,
		...d
	], _ = [
		...l,
		...c?.bars ?? [],
		...c?.more ?? []
	], [v, y, b, x, S] = await Promise.all([
		h([...g, ...u.flatMap(({ columns: e }) => e)], { of: a }),
		h([...g, ..._], { step: i }),
		m && l.length ? h([...o, ...l], {
			...m,
			step: i
		}) : null,
		m && p ? h(o, {
			...m,
			of: a
		}) : null,
		f ? h(f, { step: "weekday_hour" }) : null
	]), [C, w] = p ? [v.total, x?.total] : [y.total, b?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: v,
		series: y,
		previousSeries: b,
		weekdays: S,
		total: C,
		previousTotal: w
	};
}
// src/reports/parts/Downloads.tsx
var eu = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], tu = {
	csv: "CSV",
	parquet: "Parquet"
};
async function nu(e, t) {
	let n = () => Promise.reject(new b(0)), r = { Authorization: `Bearer ${y.peek()?.token}` }, i = await fetch(new URL(e, re), { headers: r }).catch(n);
	if (!i.ok) throw new b(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function ru({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: a, filters: o } = e, c = (e, r, i, a) => O("div", {
		class: "row",
		children: [O("span", {
			class: "grow",
			children: e
		}), Object.entries(tu).map(([o, s]) => {
			let c = `${i}?${us({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => nu(c, `${r}_${n.from}_${n.to}.${o}`);
			return O(ce, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => t(l),
				children: s
			}, o);
		})]
	}, r), l = (t, n, r) => c(t, `report-by-${n}`, "v1/statistics", {
		...ls(e),
		...r
	}), u = {
		from: n.from,
		to: n.to,
		zone: r,
		unit: o.unit
	};
	return O(ie, {
		label: A("download"),
		icon: s,
		worded: !0,
		children: [
			O("p", { children: A("download.report") }),
			l(A("download.table", { dimension: A(`one.${i}`) }), i, { of: i }),
			l(A("download.series"), a, { step: a }),
			v.value && O("p", { children: A("download.datasets") }),
			v.value && eu.map((e) => c(A(`download.${e}`), e, "v1/statistics/export", {
				...u,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => D(e, { step: !0 }), iu = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function au({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: o } = e, s = new Set([
		t,
		...iu,
		r
	]);
	return O("div", {
		class: "report-filters",
		role: "group",
		"aria-label": A("filters"),
		children: [
			O(ou, { selection: e }),
			z[n].filters.map((e) => O(su, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && O(ce, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ur.map((e) => [e, ""]))),
				children: A("filters.clear")
			}),
			O("span", { class: "grow" }),
			os(n) && (n === "queues" || a) && O(X, {
				label: A("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", A("threshold.configured")], ...B.map((e) => [e, A("threshold.within", { time: M(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			O(X, {
				label: A("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			O(ds, {
				label: A("time"),
				value: i,
				options: [["clock", A("time.clock")], ["business", A("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function ou({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => O("input", {
		type: "date",
		class: "field",
		"aria-label": A(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => oa(t) && D({
			...n,
			[e]: t
		})
	});
	return O(k, { children: [O(X, {
		label: A("range"),
		value: e,
		options: [...oo, "custom"].map((e) => [e, A(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function su({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !v.value ? [] : nr(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, tr(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), O(X, {
		label: A(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", A(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var cu = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, lu = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, uu = class {
	constructor(e, t) {
		x(this, "data", void 0), x(this, "tab", void 0), x(this, "target", void 0), x(this, "totalScope", void 0), x(this, "metrics", void 0), this.data = e, this.tab = z[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = nt(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return cu[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = dt(e) || this.metrics.get(e)?.definition;
		return {
			key: e,
			title: A(`metric.${e}`),
			definition: t
		};
	}
	cell(e, t, n, r = this.target) {
		let i = t?.metrics[e] ?? null;
		return {
			...this.linked(e, i, n),
			heat: e === "service_level" ? de(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = lu[e], a = t !== null && (t > 0 || r !== "count" && !i), o = A(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...ls(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: M(t, r),
			href: c ? `${ue("history")}?${us(s)}` : void 0
		};
	}
	part(e, t, n) {
		let r = `${A(`metric.${e}`)}: ${n}`;
		return this.linked(e, this.data.total.breakdowns[e]?.[t] ?? 0, {
			...this.totalScope,
			part: t,
			label: r
		});
	}
}, du = 6e4, ed = 1e4, td = 31;
function nd({ who: e }) {
	let t = oe(() => new S(e, {
		store: new o("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void se()
	}), []);
	p(() => (t.start(), () => t.stop()), []);
	let n = it(!1), r = at(() => id(n, ee("GET /v1/statistics/metrics", {})), "");
	return O(te, {
		page: "reports",
		socket: t,
		children: O("main", {
			class: "reports",
			onClick: rd,
			children: r.data.value ? O(od, { catalog: r.data.value }) : O(k, { children: [O("h1", { children: A("title") }), r.problem.value ? O(ld, { problem: r.problem.value }) : O(sd, { isRetrying: n.value })] })
		})
	});
}
function rd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(E.value).map((e) => [e, ""]);
	D(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function id(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof b && t.retryable, t;
	}
}
function ad(e) {
	let t = it(!1), [n, r] = c(0), { data: i, problem: a } = at(async () => e.error ? null : id(t, dl(e, f.now())), JSON.stringify(e), n), o = d(null);
	return (i.value || a.value) && (o.current = i.value), p(() => {
		let { series: n, now: a = 0 } = i.value ?? {}, o = n && Date.parse(n.to) > a - 864e5, s = K(e.range.from, e.range.to) <= td;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? ed : du);
		return () => clearInterval(c);
	}, [i.value]), {
		loaded: o.current,
		isBusy: !i.value,
		problem: a.value,
		isRetrying: t.value
	};
}
function od({ catalog: e }) {
	let t = cs(E.value, {
		zone: e.zone,
		now: f.now(),
		isSupervisor: v.value
	}), { loaded: n, isBusy: r, problem: i, isRetrying: a } = ad(t), o = w(cd), s = () => t.error ? O(Q, {
		title: A("error.title"),
		text: A(`error.${t.error}`, { count: io })
	}) : i ? O(ld, { problem: i }) : n ? O(sl, {
		view: new uu(n, e),
		isBusy: r
	}) : O(sd, { isRetrying: a }), c = [n && a && A("retrying"), o.error.value && A("download.failed", { reason: o.error.value })];
	return O(k, { children: [
		O("header", { children: [
			O("h1", { children: A("title") }),
			O("nav", {
				class: "report-tabs",
				"aria-label": A("title"),
				children: ei(v.value).map((e) => O("a", {
					href: `?${us({
						...E.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: A(e === "agents" && !v.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			O("span", {
				class: "soft",
				role: "status",
				children: o.busy.value && A("download.busy")
			}),
			e.sample && O("span", {
				class: "chip",
				children: A("sample")
			}),
			!t.error && O(ru, {
				selection: t,
				run: o.run
			})
		] }),
		O(au, {
			selection: t,
			defaultZone: e.zone
		}),
		c.some(Boolean) && O("p", {
			class: "report-notice",
			role: "alert",
			children: c.filter(Boolean).join(" ")
		}),
		s()
	] });
}
function sd({ isRetrying: e }) {
	return O("p", {
		class: "report-state",
		role: "status",
		children: A(e ? "retrying" : "loading")
	});
}
function cd(e) {
	return e.status === 403 ? A("error.forbidden") : e.code === "malformed_query" ? A("error.query", { detail: ae(e.detail ?? "") }) : h(e);
}
function ld({ problem: e }) {
	return e.code === "level_too_low" ? O(Q, {
		title: A("level.title"),
		text: A("level.text")
	}) : O(Q, {
		title: A("error.title"),
		text: cd(e.details),
		children: location.search && O("a", {
			href: "?",
			children: A("error.reset")
		})
	});
}
// src/reports/main.tsx
var ud = document.getElementById("page");
await t(navigator.languages, C), ud && e(O(function() {
	let e = y.value;
	return e ? O(nd, { who: e }, e.agent) : O(et, {});
}, {}), ud);
