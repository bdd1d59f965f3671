import { An as e, C as t, Dn as n, Ft as r, Gn as i, Gt as a, Hn as o, Ht as s, It as c, Jn as l, Jt as u, Kn as d, Mn as f, Mt as p, On as m, Ot as h, P as g, Pt as _, Rt as v, S as y, Un as ee, Wn as b, X as x, Xt as S, Z as C, Zt as w, _ as T, a as te, an as ne, c as re, ct as ie, dn as ae, fn as oe, i as E, jn as se, jt as D, l as ce, n as le, nn as ue, o as de, qn as O, r as k, sn as et, t as tt, tn as nt, un as A, vn as rt, x as it, zn as at, zt as ot } from "./shared.js";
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
}, j = m(st, { de: () => n(() => import("./reports-de.js"), [], import.meta.url) }), ct = (e) => e in st, lt = Object.keys(st).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), ut = m(Object.fromEntries(lt.map((e) => [e, ""])), { de: () => n(() => import("./reports-definitions-de.js"), [], import.meta.url) }), dt = 36e5, en = new Map();
function tn(t, n) {
	let r = `${e.value} ${JSON.stringify(n)}`;
	return en.has(r) || en.set(r, new t(e.value, n)), en.get(r);
}
var M = (e, t, n = {}) => tn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function N(e, t) {
	return e === null ? "–" : t === "duration" ? rt(Math.round(e / 1e3)) : t === "ratio" ? M(e, 1, { style: "percent" }) : M(e, t === "count" ? 0 : 2);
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
}, an = {
	hour: "2-digit",
	minute: "2-digit",
	hourCycle: "h23"
};
function on({ from: e, to: t }, n) {
	return (e.includes("T") ? F(n, {
		...I,
		...an
	}) : F("UTC", {
		...I,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var sn = (e, t) => F(t, {
	...I,
	...an
}).format(e);
function cn(e, t, n, r) {
	if (n === "month") return F(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return F(r, I).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...an,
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
	let i = t === "hour" || t === "15m" ? F(n, an).format(e) : "";
	return i && (r || i !== "00:00") ? i : F(n, I).format(e);
}
var un = (e) => F("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e));
// src/reports/names.ts
function dn(e) {
	let t = `name.${e}`;
	return ct(t) ? j(t) : A(e);
}
var er = [
	"none",
	"other",
	"no_answer",
	"external_work"
], tr = (e) => er.includes(e) ? dn(e) : A(e), nr = {
	unit: (e) => A(e, c.value?.units.find(({ unit: t }) => t === e)?.title),
	service: s,
	queue: ot,
	channel: (e) => e === "web" && !_(e) ? dn(e) : r(e),
	agent: p,
	bot: (e) => A(e, p(e)),
	tag: a,
	missed_deadline: dn
}, rr = (e, t) => nr[e](t);
function ir(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = c.value ?? {}, l = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
	return {
		unit: () => n.map((e) => e.unit),
		service: () => r.filter(l).map((e) => e.service),
		queue: () => i.filter(l).map((e) => e.queue),
		channel: () => ["web", ...a.map((e) => e.channel)],
		agent: () => o.filter(l).map((e) => e.agent),
		bot: () => [],
		tag: () => s.filter(l).map((e) => e.tag),
		missed_deadline: () => []
	}[e]();
}
// src/reports/parts/Defined.tsx
var ar = 8;
function or({ definition: e, onClick: t, children: n }) {
	let r = b(), a = o(null), s = o(null), [c, l] = i(!1), u = () => l(!0), f = () => l(!1);
	return d(() => {
		let e = s.current;
		if (!c || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = a.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > ar;
			e.style.left = `${Math.max(ar, Math.min(t, innerWidth - e.offsetWidth - ar))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && f(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [c, e]), !e && !t ? D(O, { children: n }) : D("span", {
		onPointerEnter: u,
		onPointerLeave: f,
		children: [D("button", {
			ref: a,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && r,
			onFocus: u,
			onBlur: f,
			onClick: t ?? u,
			children: n
		}), e && D("span", {
			ref: s,
			id: r,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function L({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = b();
	return D("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [D("header", { children: [
			D("h2", {
				id: o,
				children: D(or, {
					definition: t,
					children: e
				})
			}),
			D("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/logic/table.ts
var sr = "name";
function cr(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
// src/reports/parts/Table.tsx
var lr = 100;
function ur({ cell: { text: e, href: t, heat: n } }) {
	return D(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && D(h, { size: "small" }),
			e,
			n && D("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})
		]
	});
}
function dr({ label: e, name: t, columns: n, rows: r, total: a, sort: o, bars: s }) {
	let [c, l] = i(lr), u = o ? cr(r, n, o.order) : r, d = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), f = (e) => e.map((e, t) => D("td", {
		"data-metric": n[t]?.key,
		children: D(ur, { cell: e })
	}, t)), p = ({ key: e, title: t, definition: n }) => {
		let r = o?.order === e ? "ascending" : o?.order === `-${e}` ? "descending" : void 0;
		return D("th", {
			scope: "col",
			"aria-sort": r,
			children: D(or, {
				definition: n,
				onClick: o && (() => o.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(o.order, e))),
				children: [t, r && D(x, { size: "small" })]
			})
		}, e);
	};
	return D("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [D("table", {
			class: s ? "with-bars" : "",
			children: [
				D("thead", { children: D("tr", { children: [
					p({
						key: sr,
						title: t
					}),
					s && D("td", {}),
					n.map(p)
				] }) }),
				D("tbody", { children: u.slice(0, c).map((e) => D("tr", {
					"data-id": e.key,
					children: [
						D("th", {
							scope: "row",
							children: D("bdi", { children: e.href ? D("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && D("td", {
							class: "bar",
							children: D("span", { style: { width: `${(e.cells[0]?.value ?? 0) / d * 100}%` } })
						}),
						f(e.cells)
					]
				}, e.key)) }),
				a && D("tfoot", { children: D("tr", { children: [
					D("th", {
						scope: "row",
						children: j("table.total")
					}),
					s && D("td", {}),
					f(a)
				] }) })
			]
		}), r.length > c && D(g, {
			small: !0,
			class: "more",
			onClick: () => l(c + lr),
			children: j("table.more", { count: r.length - c })
		})]
	});
}
// src/reports/tabs.ts
var ei = [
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
], ti = {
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
}, z = ti, ni = (e) => e ? Object.keys(ti) : ["agents", "satisfaction"], B = [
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
], ri = [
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
], ii = 4;
function ai(e) {
	let t = 10 ** Math.floor(Math.log10(e));
	return t * ([
		1,
		2,
		5
	].find((n) => n * t >= e) ?? 10);
}
function oi(e, t) {
	if (t === "ratio" && (e > .6 || e === 0) && e <= 1) return [
		0,
		.25,
		.5,
		.75,
		1
	];
	let n = Math.max(e / ii, {
		count: 1,
		duration: 1e3,
		ratio: .01
	}[t]), r = t === "duration" && (ri.find((e) => e * 1e3 >= n) ?? ai(n / 864e5) * 86400), i = r ? r * 1e3 : ai(n), a = Math.max(1, Math.ceil(e / i - 1e-9));
	return Array.from({ length: a + 1 }, (e, t) => Number((t * i).toPrecision(12)));
}
var si = (e, t) => e > 0 && t > 0 ? Math.ceil(e / t * 5) : 0, ci = (e) => e.map((t, n) => t ? `${e[n - 1] ? "L" : "M"}${t[0].toFixed(1)} ${t[1].toFixed(1)}` : "").join("");
// src/reports/charts/Chart.tsx
function li({ axis: e, controls: t, ...n }) {
	let { slots: r, series: a, title: o, target: s, kind: c } = n, [l, u] = i(!1), [d, f] = i(-1), p = ({ name: e, isProvisional: t }) => t ? `${e} (${j("chart.provisional")})` : e, m = r[d], h = D(g, {
		small: !0,
		bare: !0,
		icon: ie,
		"aria-pressed": l,
		onClick: () => u(!l),
		children: j("chart.table")
	}), _ = () => r.map((e, t) => ({
		key: String(t),
		name: p(e),
		cells: a.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return D(L, {
		...n,
		note: m ? p(m) : n.note,
		controls: [t, h],
		children: l ? D("div", {
			class: "chart",
			children: D(dr, {
				label: o,
				name: e,
				columns: a,
				rows: _()
			})
		}) : D("div", {
			class: "chart",
			children: [D("ul", {
				class: "legend",
				children: [a.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: a }) => D("li", {
					class: `key-${r} ${i}`,
					children: [
						D(or, {
							definition: n,
							children: t
						}),
						" ",
						D("b", { children: a[d]?.text })
					]
				}, e)), s != null && D("li", {
					class: "key-line target",
					children: j("target.is", { target: P(s, c) })
				})]
			}), D(ta, {
				...n,
				label: j("chart.image", { title: o }),
				onHover: f
			})]
		})
	});
}
var ui = 184, V = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 44
}, di = 44, ea = 12;
function ta(e) {
	let { slots: t, series: n, kind: r, target: a, strides: s, labelWidth: c = 64, label: l, onHover: u } = e, d = o(null), [f, p] = i(600);
	ee(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return d.current && e.observe(d.current), () => e.disconnect();
	}, []);
	let m = n.filter(({ mark: e }) => e === "bar"), h = n.filter(({ mark: e }) => e === "line"), g = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), _ = t.map((e, t) => Math.max(g(t, m.length), ...h.map(({ cells: e }) => e[t]?.value ?? 0))), v = oi(Math.max(a ?? 0, ..._), r === "decimal" ? "count" : r), [y, b, x] = [
		V.left,
		f - V.right,
		ui - V.bottom
	], S = Math.max(0, b - y) / t.length, C = Math.min(di, S * .72), w = (e) => y + (e + .5) * S, T = (e) => x - e / (v.at(-1) ?? 1) * (x - V.top), te = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((b - y) / c), s), ne = ({ key: e, color: t, cells: n }, r, i) => {
		let a = T(g(i, r + 1)), o = T(g(i, r)) - a;
		return D(na, {
			href: n[i]?.href,
			children: D("rect", {
				class: t,
				x: w(i) - C / 2,
				y: a,
				width: C,
				height: o
			})
		}, e);
	}, re = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [w(t), T(e)]), a = (e) => S >= ea && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return D("g", {
			class: `trace ${n}`,
			children: [D("path", { d: ci(i) }), i.map((e, n) => e && a(n) && D("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return D("div", {
		ref: d,
		class: "plot",
		role: "img",
		"aria-label": l,
		onPointerLeave: () => u(-1),
		children: D("svg", {
			width: f,
			height: ui,
			"aria-hidden": "true",
			children: [
				v.map((e) => D("g", {
					class: "grid",
					children: [D("path", { d: `M${y} ${Math.round(T(e)) + .5}H${b}` }), D("text", {
						x: y - 6,
						y: T(e) + 4,
						"text-anchor": "end",
						children: P(e, r)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, r) => D("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => u(r),
					children: [
						D(na, {
							href: n[0]?.cells[r]?.href,
							children: D("rect", {
								class: "band",
								x: w(r) - S / 2,
								y: V.top,
								width: S,
								height: x - V.top
							})
						}),
						m.map((e, t) => ne(e, t, r)),
						r % te === 0 && D("text", {
							x: w(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				a != null && D("g", {
					class: "trace target",
					children: D("path", { d: `M${y} ${T(a)}H${b}` })
				}),
				[...h].reverse().map(re)
			]
		})
	});
}
function na({ href: e, children: t }) {
	return D("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: t
	});
}
// src/reports/charts/Breakdown.tsx
var ra = (e) => e.reduce((e, t) => e + t, 0);
function ia(e, t) {
	let n = t ? e / t : null;
	return {
		value: n,
		text: N(n, "ratio")
	};
}
function aa({ view: e, metric: t, half: n }) {
	if (t === "wait_histogram") return D(oa, { view: e });
	let { title: r, definition: i } = e.column(t), a = Object.entries(e.data.total.breakdowns[t] ?? {}), o = ra(a.map(([, e]) => e));
	a.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let s = a.map(([n, r]) => {
		let i = tr(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), ia(r, o)]
		};
	}), c = [{
		key: t,
		title: j(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: j("table.share")
	}];
	return D(L, {
		title: r,
		definition: i,
		half: n,
		children: s.length ? D(dr, {
			label: r,
			name: j(`part.${t}`),
			columns: c,
			rows: s,
			bars: !0
		}) : D("p", { children: j("table.empty") })
	});
}
function oa({ view: e }) {
	let { key: t, title: n, definition: r } = e.column("wait_histogram"), i = (e) => N(Number(e) * 1e3, "duration"), a = [...B, "longer"].map((t, n) => {
		let [r, a] = [B[n - 1], B[n]], o = a ? "≤" : ">", s = Number(a ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && a ? `${i(r)} – ${i(a)}` : `${o} ${i(a ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), o = a.map(({ cell: e }) => e.value ?? 0), s = o.map((e, t) => ia(ra(o.slice(0, t + 1)), ra(o)));
	return D(li, {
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
var sa = 6e4, H = 864e5, U = (e) => new Date(`${e}T00:00:00Z`), W = (e) => new Date(e).toISOString().slice(0, 10), ca = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+U(e)) && W(+U(e)) === e, G = (e, t) => W(+U(e) + t * H), K = (e, t) => (+U(t) - U(e)) / H + 1, la = (e) => G(e, -((U(e).getUTCDay() + 6) % 7));
function q(e, t = 0) {
	let n = U(e);
	return W(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var ua = (e) => G(q(e, 1), -1), da = new Map();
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
		date: W(n),
		minutes: n % H / sa
	};
}
function io(e, t, n) {
	let r = +U(e) + t * sa, i = (e) => r - (no(e, n) - e), a = i(r - H);
	return [a, i(r + H)].find((e) => no(e, n) === r) ?? a;
}
var J = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, ao = 1100, Y = (e) => (t) => ({
	from: G(t, 1 - e),
	to: t,
	back: { days: e }
}), oo = {
	today: Y(1),
	yesterday: (e) => Y(1)(G(e, -1)),
	"7d": Y(7),
	"30d": Y(30),
	"90d": Y(90),
	week: (e) => ({
		from: la(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => Y(7)(G(la(e), -1)),
	month: (e) => ({
		from: q(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => lo(q(e, -1), G(q(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, so = Object.keys(oo), co = (e, t) => oo[e](t);
function lo(e, t) {
	let n = K(e, t);
	return {
		from: e,
		to: t,
		back: e === q(e) && t === ua(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function uo(e, t) {
	return "days" in t ? G(e, -t.days) : G(q(e, -t.months), Number(e.slice(8)) - 1);
}
function es({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = ro(r, i);
	if (a < e) return null;
	let s = {
		from: uo(e, n),
		to: G(e, -1)
	}, c = uo(a, n);
	if (a > t || c > s.to) return s;
	let l = io(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: J(io(s.from, 0, i)),
		to: J(l)
	};
}
var ts = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], ns = {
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
		ao
	],
	month: [
		32,
		ao,
		ao
	]
};
function rs({ from: e, to: t }) {
	let n = K(e, t);
	return ts.filter((e) => n >= ns[e][0] && n <= ns[e][2]);
}
var is = ({ from: e, to: t }) => ts.find((n) => K(e, t) <= ns[n][1]) ?? "month", as = 9e5, os = (e, t, n) => e <= n && t > n - as, X = (e, t) => e.find((e) => e === t) ?? e[0], ss = (e) => z[e].tiles.includes("service_level");
function cs({ from: e, to: t }) {
	return !ca(e) || !ca(t) ? "dates" : t < e ? "reversed" : K(e, t) > 1100 ? "long" : null;
}
function ls(e, t) {
	let n = X(ni(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = ro(t.now, to(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : X(["7d", ...so], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? cs(c) : null, u = s === "custom" ? l ? c : lo(c.from, o) : co(s, i), d = z[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: X([is(u), ...rs(u)], e.step),
		group: X(t.isSupervisor ? z[n].groups : ["agent", ...z[n].groups], e.by),
		time: X(["clock", "business"], e.time),
		threshold: ss(n) ? X(["", ...B], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: to(r) ? l : "zone"
	};
}
var us = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: Number(r) || void 0,
	...i
}), ds = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&");
// src/reports/parts/controls.tsx
function Z({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return D("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => D("option", {
			value: e,
			children: t
		}, e))
	});
}
function ec({ label: e, value: t, options: n, onChange: r }) {
	let i = b();
	return D("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => D("label", { children: [D("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/charts/HeatMap.tsx
var tc = [
	1,
	2,
	3,
	4,
	5,
	6,
	7
], nc = Array.from({ length: 24 }, (e, t) => t);
function rc({ view: e, metrics: t }) {
	let n = X(t, E.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), a = n === "service_level", o = (e) => a ? 1 - e : e, [s] = [...i].sort((e, t) => o(t.value) - o(e.value)), c = a ? e.target : null, l = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !s) return D("td", { class: "shade-0" }, t);
		let a = le(n, c);
		return D("td", {
			class: a || `shade-${c === null ? si(o(n), o(s.value)) : 0}`,
			children: [P(n, r), a && D("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})]
		}, t);
	}, u = s && {
		value: P(s.value, r),
		day: un(s.weekday),
		hour: s.hour
	}, d = [u && j(a ? "heat.low" : "heat.peak", u), c && j("target.is", { target: P(c, r) })], f = t.map((e) => [e, j(`metric.${e}`)]);
	return D(L, {
		title: j("heat.title"),
		definition: e.column(n).definition,
		note: d.filter(Boolean).join(" · "),
		controls: D(Z, {
			label: j("heat.metric"),
			value: n,
			options: f,
			onChange: (e) => k({ heat: e })
		}),
		children: D("div", {
			class: "scroller",
			role: "group",
			"aria-label": j("heat.title"),
			tabIndex: 0,
			children: D("table", {
				class: "heat-map",
				children: [D("thead", { children: D("tr", { children: [D("th", {
					scope: "col",
					children: D("span", {
						class: "unseen",
						children: j("heat.day")
					})
				}), nc.map((e) => D("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), D("tbody", { children: tc.map((e) => D("tr", { children: [D("th", {
					scope: "row",
					children: un(e)
				}), nc.map((t) => l(e, t))] }, e)) })]
			})
		})
	});
}
// src/reports/charts/Trends.tsx
var ic = {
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
}, ac = [
	"first",
	"second",
	"third"
], oc = {
	value: null,
	text: "–"
}, sc = (e) => (e?.rows ?? []).map((e) => ({
	row: e,
	start: Date.parse(e.start ?? ""),
	end: Date.parse(e.end ?? "")
}));
function cc(e, t, n) {
	let r = sc(n);
	return e.data.series.rows.map((n, i) => {
		let a = r[i];
		return !a || a.start > e.data.now ? oc : e.cell(t, a.row, {
			from: J(a.start),
			to: J(a.end)
		});
	});
}
function lc({ view: e, ...t }) {
	let { selection: n, series: r, now: i } = e.data, { step: a, zone: o, range: s } = n, c = sc(r).map(({ start: e, end: t }) => ({
		name: cn(e, t, a, o),
		tick: ln(e, a, o, s.from === s.to),
		isProvisional: os(e, t, i)
	}));
	return D(li, {
		half: !0,
		slots: c,
		strides: ic[a],
		axis: j("step"),
		...t
	});
}
function uc({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = rs(t), i = r.map((e) => [e, j(`step.${e}`)]), a = X([n, ...r], E.value.step);
	return D(Z, {
		label: j("step"),
		value: a,
		options: i,
		onChange: (e) => k({ step: e })
	});
}
function dc({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: ac[r] ?? "",
		cells: cc(e, t, e.data.series)
	}));
	return D(lc, {
		view: e,
		title: j(t),
		series: i,
		kind: e.kind(X(n, "")),
		controls: D(uc, { view: e })
	});
}
function el({ view: e }) {
	let { trends: t, volume: n } = e.tab, r = X(t, E.value.trend), i = [{
		...e.column(r),
		mark: "line",
		color: "current",
		cells: cc(e, r, e.data.series)
	}], a = cc(e, r, e.data.previousSeries).map((e) => ({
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
	return D(lc, {
		view: e,
		title: j("chart.trend"),
		series: i,
		kind: e.kind(r),
		target: r === "service_level" ? e.target : null,
		controls: D(O, { children: [D(Z, {
			label: j("chart.metric"),
			value: r,
			options: o,
			onChange: (e) => k({ trend: e })
		}), !n && D(uc, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Q = "target";
function tl({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = j(a === "tag" ? "table.tagged" : t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), d = l.flatMap((e) => e === "service_level" && u ? [e, Q] : [e]), f = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? A(n, t.name) : rr(a, n),
			href: r ? `?${ds({
				...E.value,
				[a]: n
			})}` : void 0,
			cells: d.map((r) => r === Q ? rl(e, t) : e.cell(r, t, nl(e, n), e.targetOf(t)))
		};
	}), p = d.map((t) => t === Q ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), m = [...d, sr].flatMap((e) => [`-${e}`, e]), h = t === e.tab.tables[0] ? "sort" : "sort2", g = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), _ = !e.tab.tilesFromTable && !r.filters[a], v = [(a === "tag" || a === "missed_deadline") && j("table.overlap"), _ && (a === "queue" || a === "agent" || a === "tag") && j(`table.without.${a}`)];
	return D(L, {
		title: c,
		half: n,
		note: v.filter(Boolean).join(" "),
		controls: o.length > 1 && D(ec, {
			label: j("by"),
			value: X([a, ...o], E.value.by),
			options: o.map((e) => [e, j(`one.${e}`)]),
			onChange: (e) => k({ by: e })
		}),
		children: f.length ? D(dr, {
			label: c,
			name: j(`one.${a}`),
			columns: d.map((t) => t === Q ? {
				key: t,
				title: j(Q)
			} : e.column(t)),
			rows: f,
			total: f.length > 1 ? p : void 0,
			sort: {
				order: X(m, E.value[h]),
				onOrder: (e) => k({ [h]: e })
			},
			bars: t.bars
		}) : D("p", { children: j(g ? "table.noTime" : "table.empty") })
	});
}
function nl({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function rl(e, t) {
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
function il({ view: e }) {
	return D("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => D(al, {
			view: e,
			metric: t
		}, t))
	});
}
function al({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && P(e.target, a);
	return D("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			D("dt", { children: D(or, {
				definition: r,
				children: n
			}) }),
			D("dd", {
				class: "big",
				children: [D(ur, { cell: i }), a === "duration" && i.value !== null && D("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			D("dd", { children: D(ol, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && D("dd", { children: j(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function ol({ current: e, previous: t, kind: n }) {
	if (t === null || t === 0 && n === "count" && e !== 0) return D(O, { children: j("change.none") });
	let { direction: r, amount: i = "", isPoints: a } = rn(e, t, n) ?? {};
	return r === "same" ? D(O, { children: j("change.same") }) : D(O, { children: [
		r && D("b", { children: [
			D("span", {
				"aria-hidden": "true",
				children: r === "up" ? "↑" : "↓"
			}),
			D("span", {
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
var sl = 9e5;
function cl({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return D("div", {
		class: "report-body",
		"aria-busy": t,
		children: [D(ul, { data: n }), i ? D(dl, {
			title: j("empty.title"),
			text: j(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : D(ll, { view: e }, n.selection.tab)]
	});
}
function ll({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: a } = e.tab, o = n.length && !t ? 1 : 0, s = a.slice(o), c = e.data.selection.tab === "satisfaction";
	return D(O, { children: [
		D(il, { view: e }),
		t && D(dc, {
			view: e,
			volume: t
		}),
		n.length > 0 && D(el, { view: e }),
		a.slice(0, o).map((t) => D(aa, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && D(rc, {
			view: e,
			metrics: r
		}),
		i.map((t) => D(tl, {
			view: e,
			layout: t,
			half: c
		}, t.title)),
		s.map((t) => D(aa, {
			view: e,
			metric: t,
			half: c || s.length > 1
		}, t))
	] });
}
function ul({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: a } = e, o = on(i, a), s = n.as_of ? Date.parse(n.as_of) : null, c = s === null ? "" : sn(s, a), l = Date.parse(n.to), u = s !== null && s < l && r - s > sl;
	return D(O, { children: [
		D("p", {
			class: "report-period soft small-text",
			children: [D("span", { children: t ? j("period.compared", {
				period: o,
				previous: on(t, a)
			}) : o }), D("span", { children: [
				c && j("period.asOf", { time: c }),
				" ",
				os(Date.parse(n.from), l, r) && j("period.provisional")
			] })]
		}),
		n.backfilling && D("p", {
			class: "report-notice",
			children: j("backfilling")
		}),
		u && D("p", {
			class: "report-notice",
			children: j("delayed", { time: c })
		})
	] });
}
function dl({ title: e, text: t, children: n }) {
	return D("div", {
		class: "report-state",
		role: "status",
		children: [
			D("h2", { children: e }),
			D("p", { children: t }),
			n
		]
	});
}
// src/reports/load.ts
var eu = 6e4;
async function tu(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: d, breakdowns: f, heatMap: p, tilesFromTable: m } = z[e.tab], h = es(n, t, r), g = (t, n) => {
		let r = {
			...us(e),
			...n,
			metrics: [...new Set(t)].join()
		};
		return u("GET /v1/statistics", {
			query: r,
			timeoutMs: eu
		});
	}, _ = [
		...o,
		...s,
		...f
	], v = [
		...l,
		...c?.bars ?? [],
		...c?.more ?? []
	], y = d.length ? { of: a } : {
		of: a,
		service: "",
		channel: ""
	}, [ee, b, x, S, C] = await Promise.all([
		g([..._, ...d.flatMap(({ columns: e }) => e)], y),
		g([..._, ...v], { step: i }),
		h ? g([...o, ...l], {
			...h,
			step: i
		}) : null,
		h && m ? g(o, {
			...h,
			of: a
		}) : null,
		p ? g(p, { step: "weekday_hour" }) : null
	]), [w, T] = m ? [ee.total, S?.total] : [b.total, x?.total];
	return {
		selection: e,
		now: t,
		previous: h,
		table: ee,
		series: b,
		previousSeries: x,
		weekdays: C,
		total: w,
		previousTotal: T
	};
}
// src/reports/parts/Downloads.tsx
var nu = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], ru = {
	csv: "CSV",
	parquet: "Parquet"
};
async function iu(e, t) {
	let n = () => Promise.reject(new ue(0)), r = { Authorization: `Bearer ${w.peek()?.token}` }, i = await fetch(new URL(e, et), { headers: r }).catch(n);
	if (!i.ok) throw new ue(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function au({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: a, filters: o } = e, s = (e, r, i, a) => D("div", {
		class: "row",
		children: [D("span", {
			class: "grow",
			children: e
		}), Object.entries(ru).map(([o, s]) => {
			let c = `${i}?${ds({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => iu(c, `${r}_${n.from}_${n.to}.${o}`);
			return D(g, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => t(l),
				children: s
			}, o);
		})]
	}, r), c = (t, n, r) => s(t, `report-by-${n}`, "v1/statistics", {
		...us(e),
		...r
	}), l = {
		from: n.from,
		to: n.to,
		zone: r,
		unit: o.unit
	};
	return D(T, {
		label: j("download"),
		icon: C,
		worded: !0,
		children: [
			D("p", { children: j("download.report") }),
			c(j("download.table", { dimension: j(`one.${i}`) }), i, { of: i }),
			c(j("download.series"), a, { step: a }),
			S.value && D("p", { children: j("download.datasets") }),
			S.value && nu.map((e) => s(j(`download.${e}`), e, "v1/statistics/export", {
				...l,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => k(e, { step: !0 }), ou = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function su({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: o } = e, s = new Set([
		t,
		...ou,
		r
	]);
	return D("div", {
		class: "report-filters",
		role: "group",
		"aria-label": j("filters"),
		children: [
			D(cu, { selection: e }),
			z[n].filters.map((e) => D(lu, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && D(g, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ei.map((e) => [e, ""]))),
				children: j("filters.clear")
			}),
			D("span", { class: "grow" }),
			ss(n) && (n === "queues" || a) && D(Z, {
				label: j("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", j("threshold.configured")], ...B.map((e) => [e, j("threshold.within", { time: N(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			D(Z, {
				label: j("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			D(ec, {
				label: j("time"),
				value: i,
				options: [["clock", j("time.clock")], ["business", j("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function cu({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => D("input", {
		type: "date",
		class: "field",
		"aria-label": j(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => ca(t) && k({
			...n,
			[e]: t
		})
	});
	return D(O, { children: [D(Z, {
		label: j("range"),
		value: e,
		options: [...so, "custom"].map((e) => [e, j(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function lu({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !S.value ? [] : ir(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, rr(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), D(Z, {
		label: j(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", j(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var uu = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, du = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, ed = [
	"signed_in_time",
	"busy_time",
	"available_time",
	"not_ready_time",
	"not_ready_reasons"
], td = class {
	constructor(e, t) {
		this.data = e, this.tab = z[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = tt(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return uu[this.metrics.get(e)?.unit ?? "number"];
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
			heat: e === "service_level" ? le(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = du[e], a = t !== null && (t > 0 || r !== "count" && !i), o = j(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...us(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ed.includes(e) ? nn(t) : N(t, r),
			href: c ? `${ce("history")}?${ds(s)}` : void 0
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
}, nd = 6e4, rd = 1e4, id = 31;
function ad({ who: e }) {
	let t = at(() => new te(e, {
		store: new nt("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void v()
	}), []);
	d(() => (t.start(), () => t.stop()), []);
	let n = f(!1), r = y(() => sd(n, u("GET /v1/statistics/metrics", {})), "");
	return D(re, {
		page: "reports",
		socket: t,
		children: D("main", {
			class: "reports",
			onClick: od,
			children: r.data.value ? D(ld, { catalog: r.data.value }) : D(O, { children: [D("h1", { children: j("title") }), r.problem.value ? D(ef, { problem: r.problem.value }) : D(ud, { isRetrying: n.value })] })
		})
	});
}
function od(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(E.value).map((e) => [e, ""]);
	k(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function sd(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof ue && t.retryable, t;
	}
}
function cd(e) {
	let t = f(!1), [n, r] = i(0), { data: a, problem: s } = y(async () => e.error ? null : sd(t, tu(e, ne.now())), JSON.stringify(e), n), c = o(null);
	return (a.value || s.value) && (c.current = a.value), d(() => {
		let { series: n, now: i = 0 } = a.value ?? {}, o = n && Date.parse(n.to) > i - 864e5, s = K(e.range.from, e.range.to) <= id;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? rd : nd);
		return () => clearInterval(c);
	}, [a.value]), {
		loaded: c.current,
		isBusy: !a.value,
		problem: s.value,
		isRetrying: t.value
	};
}
function ld({ catalog: e }) {
	let t = ls(E.value, {
		zone: e.zone,
		now: ne.now(),
		isSupervisor: S.value
	}), { loaded: n, isBusy: r, problem: i, isRetrying: a } = cd(t), o = it(dd), s = () => t.error ? D(dl, {
		title: j("error.title"),
		text: j(`error.${t.error}`, { count: ao })
	}) : i ? D(ef, { problem: i }) : n ? D(cl, {
		view: new td(n, e),
		isBusy: r
	}) : D(ud, { isRetrying: a }), c = [n && a && j("retrying"), o.error.value && j("download.failed", { reason: o.error.value })];
	return D(O, { children: [
		D("header", { children: [
			D("h1", { children: j("title") }),
			D("nav", {
				class: "report-tabs",
				"aria-label": j("title"),
				children: ni(S.value).map((e) => D("a", {
					href: `?${ds({
						...E.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: j(e === "agents" && !S.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			D("span", {
				class: "soft",
				role: "status",
				children: o.busy.value && j("download.busy")
			}),
			e.sample && D("span", {
				class: "chip",
				children: j("sample")
			}),
			!t.error && D(au, {
				selection: t,
				run: o.run
			})
		] }),
		D(su, {
			selection: t,
			defaultZone: e.zone
		}),
		c.some(Boolean) && D("p", {
			class: "report-notice",
			role: "alert",
			children: c.filter(Boolean).join(" ")
		}),
		s()
	] });
}
function ud({ isRetrying: e }) {
	return D("p", {
		class: "report-state",
		role: "status",
		children: j(e ? "retrying" : "loading")
	});
}
function dd(e) {
	return e.status === 403 ? j("error.forbidden") : e.code === "malformed_query" ? j("error.query", { detail: ae(e.detail ?? "") }) : t(e);
}
function ef({ problem: e }) {
	return e.code === "level_too_low" ? D(dl, {
		title: j("level.title"),
		text: j("level.text")
	}) : D(dl, {
		title: j("error.title"),
		text: dd(e.details),
		children: location.search && D("a", {
			href: "?",
			children: j("error.reset")
		})
	});
}
// src/reports/main.tsx
var tf = document.getElementById("page");
await se(navigator.languages, oe), tf && l(D(function() {
	let e = w.value;
	return e ? D(ad, { who: e }, e.agent) : D(de, {});
}, {}), tf);
