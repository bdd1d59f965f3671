import { An as e, At as t, C as n, Dn as r, Dt as i, En as a, Ft as o, Gn as s, Hn as c, Kn as l, Lt as u, Nt as d, P as f, Pt as p, Rn as m, Rt as h, S as g, Un as _, Vn as v, Vt as y, Wn as b, Wt as x, X as S, Xt as C, Yt as w, Z as ee, a as T, an as E, c as te, dn as ne, en as re, f as ie, fn as ae, i as D, in as O, jn as oe, jt as se, kn as ce, l as le, n as ue, o as de, qn as et, qt as tt, r as k, sn as nt, st as rt, t as it, tn as at, un as A, vn as ot, x as st } from "./shared.js";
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
}, j = r(ct, { de: () => a(() => import("./reports-de.js"), [], import.meta.url) }), lt = (e) => e in ct, ut = Object.keys(ct).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), dt = r(Object.fromEntries(ut.map((e) => [e, ""])), { de: () => a(() => import("./reports-definitions-de.js"), [], import.meta.url) }), en = 36e5, tn = new Map();
function nn(e, t) {
	let n = `${ce.value} ${JSON.stringify(t)}`;
	return tn.has(n) || tn.set(n, new e(ce.value, t)), tn.get(n);
}
var M = (e, t, n = {}) => nn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function N(e, t) {
	return e === null ? "–" : t === "duration" ? ot(Math.round(e / 1e3)) : t === "ratio" ? M(e, 1, { style: "percent" }) : M(e, t === "count" ? 0 : 2);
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
	return lt(t) ? j(t) : A(e);
}
var er = [
	"none",
	"other",
	"no_answer",
	"external_work"
], tr = (e) => er.includes(e) ? dn(e) : A(e), nr = {
	unit: (e) => A(e, o.value?.units.find(({ unit: t }) => t === e)?.title),
	service: y,
	queue: h,
	channel: (e) => e === "web" && !d(e) ? dn(e) : p(e),
	agent: se,
	bot: (e) => A(e, se(e)),
	tag: x,
	missed_deadline: dn
}, rr = (e, t) => nr[e](t);
function ir(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: s = [], tags: c = [] } = o.value ?? {}, l = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
	return {
		unit: () => n.map((e) => e.unit),
		service: () => r.filter(l).map((e) => e.service),
		queue: () => i.filter(l).map((e) => e.queue),
		channel: () => ["web", ...a.map((e) => e.channel)],
		agent: () => s.filter(l).map((e) => e.agent),
		bot: () => [],
		tag: () => c.filter(l).map((e) => e.tag),
		missed_deadline: () => []
	}[e]();
}
// src/reports/parts/Defined.tsx
var ar = 8;
function R({ definition: e, onClick: n, children: r }) {
	let i = _(), a = v(null), o = v(null), [c, u] = b(!1), d = () => u(!0), f = () => u(!1);
	return s(() => {
		let e = o.current;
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
	}, [c, e]), !e && !n ? t(l, { children: r }) : t("span", {
		onPointerEnter: d,
		onPointerLeave: f,
		children: [t("button", {
			ref: a,
			type: "button",
			class: `term ${n ? "sorts" : ""}`,
			"aria-describedby": e && i,
			onFocus: d,
			onBlur: f,
			onClick: n ?? d,
			children: r
		}), e && t("span", {
			ref: o,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function z({ title: e, definition: n, note: r, controls: i, half: a, children: o }) {
	let s = _();
	return t("section", {
		class: `report-card ${a ? "half" : ""}`,
		"aria-labelledby": s,
		children: [t("header", { children: [
			t("h2", {
				id: s,
				children: t(R, {
					definition: n,
					children: e
				})
			}),
			t("p", {
				class: "grow soft small-text",
				children: r
			}),
			i
		] }), o]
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
function lr({ cell: { text: e, href: n, heat: r } }) {
	return t(n ? "a" : "span", {
		class: `value ${r ?? ""}`,
		href: n,
		children: [
			r && t(i, { size: "small" }),
			e,
			r && t("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})
		]
	});
}
function ur({ label: e, name: n, columns: r, rows: i, total: a, sort: o, bars: s }) {
	let [c, l] = b(cr), u = o ? sr(i, r, o.order) : i, d = i.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), p = (e) => e.map((e, n) => t("td", {
		"data-metric": r[n]?.key,
		children: t(lr, { cell: e })
	}, n)), m = ({ key: e, title: n, definition: r }) => {
		let i = o?.order === e ? "ascending" : o?.order === `-${e}` ? "descending" : void 0;
		return t("th", {
			scope: "col",
			"aria-sort": i,
			children: t(R, {
				definition: r,
				onClick: o && (() => o.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(o.order, e))),
				children: [n, i && t(S, { size: "small" })]
			})
		}, e);
	};
	return t("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [t("table", {
			class: s ? "with-bars" : "",
			children: [
				t("thead", { children: t("tr", { children: [
					m({
						key: or,
						title: n
					}),
					s && t("td", {}),
					r.map(m)
				] }) }),
				t("tbody", { children: u.slice(0, c).map((e) => t("tr", {
					"data-id": e.key,
					children: [
						t("th", {
							scope: "row",
							children: t("bdi", { children: e.href ? t("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && t("td", {
							class: "bar",
							children: t("span", { style: { width: `${(e.cells[0]?.value ?? 0) / d * 100}%` } })
						}),
						p(e.cells)
					]
				}, e.key)) }),
				a && t("tfoot", { children: t("tr", { children: [
					t("th", {
						scope: "row",
						children: j("table.total")
					}),
					s && t("td", {}),
					p(a)
				] }) })
			]
		}), i.length > c && t(f, {
			small: !0,
			class: "more",
			onClick: () => l(c + cr),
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
	let { slots: i, series: a, title: o, target: s, kind: c } = r, [l, u] = b(!1), [d, p] = b(-1), m = ({ name: e, isProvisional: t }) => t ? `${e} (${j("chart.provisional")})` : e, h = i[d], g = t(f, {
		small: !0,
		bare: !0,
		icon: rt,
		"aria-pressed": l,
		onClick: () => u(!l),
		children: j("chart.table")
	}), _ = () => i.map((e, t) => ({
		key: String(t),
		name: m(e),
		cells: a.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return t(z, {
		...r,
		note: h ? m(h) : r.note,
		controls: [n, g],
		children: l ? t("div", {
			class: "chart",
			children: t(ur, {
				label: o,
				name: e,
				columns: a,
				rows: _()
			})
		}) : t("div", {
			class: "chart",
			children: [t("ul", {
				class: "legend",
				children: [a.map(({ key: e, title: n, definition: r, mark: i, color: a, cells: o }) => t("li", {
					class: `key-${i} ${a}`,
					children: [
						t(R, {
							definition: r,
							children: n
						}),
						" ",
						t("b", { children: o[d]?.text })
					]
				}, e)), s != null && t("li", {
					class: "key-line target",
					children: j("target.is", { target: P(s, c) })
				})]
			}), t(ea, {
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
	let { slots: n, series: r, kind: i, target: a, strides: o, labelWidth: s = 64, label: l, onHover: u } = e, d = v(null), [f, p] = b(600);
	c(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return d.current && e.observe(d.current), () => e.disconnect();
	}, []);
	let m = r.filter(({ mark: e }) => e === "bar"), h = r.filter(({ mark: e }) => e === "line"), g = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), _ = n.map((e, t) => Math.max(g(t, m.length), ...h.map(({ cells: e }) => e[t]?.value ?? 0))), y = ai(Math.max(a ?? 0, ..._), i === "decimal" ? "count" : i), [x, S, C] = [
		U.left,
		f - U.right,
		li - U.bottom
	], w = Math.max(0, S - x) / n.length, ee = Math.min(ui, w * .72), T = (e) => x + (e + .5) * w, E = (e) => C - e / (y.at(-1) ?? 1) * (C - U.top), te = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(n.length, Math.floor((S - x) / s), o), ne = ({ key: e, color: n, cells: r }, i, a) => {
		let o = E(g(a, i + 1)), s = E(g(a, i)) - o;
		return t(ta, {
			href: r[a]?.href,
			children: t("rect", {
				class: n,
				x: T(a) - ee / 2,
				y: o,
				width: ee,
				height: s
			})
		}, e);
	}, re = ({ key: e, color: r, cells: i }) => {
		let a = i.map(({ value: e }, t) => e === null ? null : [T(t), E(e)]), o = (e) => w >= di && r !== "previous" || !(a[e - 1] || a[e + 1]);
		return t("g", {
			class: `trace ${r}`,
			children: [t("path", { d: si(a) }), a.map((e, r) => e && o(r) && t("circle", {
				class: `${i[r]?.heat} ${n[r]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, r))]
		}, e);
	};
	return t("div", {
		ref: d,
		class: "plot",
		role: "img",
		"aria-label": l,
		onPointerLeave: () => u(-1),
		children: t("svg", {
			width: f,
			height: li,
			"aria-hidden": "true",
			children: [
				y.map((e) => t("g", {
					class: "grid",
					children: [t("path", { d: `M${x} ${Math.round(E(e)) + .5}H${S}` }), t("text", {
						x: x - 6,
						y: E(e) + 4,
						"text-anchor": "end",
						children: P(e, i)
					})]
				}, e)),
				n.map(({ tick: e, isProvisional: n }, i) => t("g", {
					class: `slot ${n ? "provisional" : ""}`,
					onPointerEnter: () => u(i),
					children: [
						t(ta, {
							href: r[0]?.cells[i]?.href,
							children: t("rect", {
								class: "band",
								x: T(i) - w / 2,
								y: U.top,
								width: w,
								height: C - U.top
							})
						}),
						m.map((e, t) => ne(e, t, i)),
						i % te === 0 && t("text", {
							x: T(i),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, i)),
				a != null && t("g", {
					class: "trace target",
					children: t("path", { d: `M${x} ${E(a)}H${S}` })
				}),
				[...h].reverse().map(re)
			]
		})
	});
}
function ta({ href: e, children: n }) {
	return t("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: n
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
function ia({ view: e, metric: n, half: r }) {
	if (n === "wait_histogram") return t(aa, { view: e });
	let { title: i, definition: a } = e.column(n), o = Object.entries(e.data.total.breakdowns[n] ?? {}), s = na(o.map(([, e]) => e));
	o.sort(([e, t], [r, i]) => n === "survey_scores" && Number(r) - Number(e) || i - t);
	let c = o.map(([t, r]) => {
		let i = tr(t);
		return {
			key: t,
			name: i,
			cells: [e.part(n, t, i), ra(r, s)]
		};
	}), l = [{
		key: n,
		title: j(e.kind(n) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: j("table.share")
	}];
	return t(z, {
		title: i,
		definition: a,
		half: r,
		children: c.length ? t(ur, {
			label: i,
			name: j(`part.${n}`),
			columns: l,
			rows: c,
			bars: !0
		}) : t("p", { children: j("table.empty") })
	});
}
function aa({ view: e }) {
	let { key: n, title: r, definition: i } = e.column("wait_histogram"), a = (e) => N(Number(e) * 1e3, "duration"), o = [...H, "longer"].map((t, n) => {
		let [r, i] = [H[n - 1], H[n]], o = i ? "≤" : ">", s = Number(i ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && i ? `${a(r)} – ${a(i)}` : `${o} ${a(i ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), s = o.map(({ cell: e }) => e.value ?? 0), c = s.map((e, t) => ra(na(s.slice(0, t + 1)), na(s)));
	return t(ci, {
		half: !0,
		title: r,
		definition: i,
		axis: j("part.wait_histogram"),
		slots: o,
		kind: "count",
		strides: [1],
		labelWidth: 37,
		series: [{
			key: n,
			title: j("metric.answered"),
			mark: "bar",
			color: "first",
			cells: o.map(({ cell: e }) => e)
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
function Z({ label: e, value: n, options: r, onChange: i, isActive: a }) {
	return t("select", {
		class: `field ${a ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: n,
		onChange: ({ currentTarget: e }) => i(e.value),
		children: r.map(([e, n]) => t("option", {
			value: e,
			children: n
		}, e))
	});
}
function tc({ label: e, value: n, options: r, onChange: i }) {
	let a = _();
	return t("fieldset", {
		class: "switch",
		"aria-label": e,
		children: r.map(([e, r]) => t("label", { children: [t("input", {
			type: "radio",
			name: a,
			checked: e === n,
			onChange: () => i(e)
		}), r] }, e))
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
function ic({ view: e, metrics: n }) {
	let r = X(n, D.value.heat), i = e.kind(r), a = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: n }) => {
		let a = n[r] ?? null;
		return a === null || a === 0 && i === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), o = r === "service_level", s = (e) => o ? 1 - e : e, [c] = [...a].sort((e, t) => s(t.value) - s(e.value)), l = o ? e.target : null, u = (e, n) => {
		let r = a.find((t) => t.weekday === e && t.hour === n)?.value;
		if (r === void 0 || !c) return t("td", { class: "shade-0" }, n);
		let o = ue(r, l);
		return t("td", {
			class: o || `shade-${l === null ? oi(s(r), s(c.value)) : 0}`,
			children: [P(r, i), o && t("span", {
				class: "unseen",
				children: [", ", j("target.missed")]
			})]
		}, n);
	}, d = c && {
		value: P(c.value, i),
		day: un(c.weekday),
		hour: c.hour
	}, f = [d && j(o ? "heat.low" : "heat.peak", d), l && j("target.is", { target: P(l, i) })], p = n.map((e) => [e, j(`metric.${e}`)]);
	return t(z, {
		title: j("heat.title"),
		definition: e.column(r).definition,
		note: f.filter(Boolean).join(" · "),
		controls: t(Z, {
			label: j("heat.metric"),
			value: r,
			options: p,
			onChange: (e) => k({ heat: e })
		}),
		children: t("div", {
			class: "scroller",
			role: "group",
			"aria-label": j("heat.title"),
			tabIndex: 0,
			children: t("table", {
				class: "heat-map",
				children: [t("thead", { children: t("tr", { children: [t("th", {
					scope: "col",
					children: t("span", {
						class: "unseen",
						children: j("heat.day")
					})
				}), rc.map((e) => t("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), t("tbody", { children: nc.map((e) => t("tr", { children: [t("th", {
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
function uc({ view: e, ...n }) {
	let { selection: r, series: i, now: a } = e.data, { step: o, zone: s, range: c } = r, l = cc(i).map(({ start: e, end: t }) => ({
		name: cn(e, t, o, s),
		tick: ln(e, o, s, c.from === c.to),
		isProvisional: ss(e, t, a)
	}));
	return t(ci, {
		half: !0,
		slots: l,
		strides: ac[o],
		axis: j("step"),
		...n
	});
}
function dc({ view: e }) {
	let { range: n, step: r } = e.data.selection, i = is(n), a = i.map((e) => [e, j(`step.${e}`)]), o = X([r, ...i], D.value.step);
	return t(Z, {
		label: j("step"),
		value: o,
		options: a,
		onChange: (e) => k({ step: e })
	});
}
function el({ view: e, volume: { title: n, bars: r, more: i = [] } }) {
	let a = [...r, ...i].map((t, n) => ({
		...e.column(t),
		mark: r.includes(t) ? "bar" : "none",
		color: oc[n] ?? "",
		cells: lc(e, t, e.data.series)
	}));
	return t(uc, {
		view: e,
		title: j(n),
		series: a,
		kind: e.kind(X(r, "")),
		controls: t(dc, { view: e })
	});
}
function tl({ view: e }) {
	let { trends: n, volume: r } = e.tab, i = X(n, D.value.trend), a = [{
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
	let s = n.map((e) => [e, j(`metric.${e}`)]);
	return t(uc, {
		view: e,
		title: j("chart.trend"),
		series: a,
		kind: e.kind(i),
		target: i === "service_level" ? e.target : null,
		controls: t(l, { children: [t(Z, {
			label: j("chart.metric"),
			value: i,
			options: s,
			onChange: (e) => k({ trend: e })
		}), !r && t(dc, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Q = "target";
function nl({ view: e, layout: n, half: r }) {
	let { selection: i, table: a } = e.data, { group: o } = i, { groups: s, filters: c } = e.tab, l = j(o === "tag" ? "table.tagged" : n.title), u = n.columns.filter((e) => e !== "turned_away" || o !== "queue"), d = a.rows.some((t) => e.targetOf(t) !== null), f = u.flatMap((e) => e === "service_level" && d ? [e, Q] : [e]), p = a.rows.filter((e) => u.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = c.includes(o) && a.rows.length > 1;
		return {
			key: n,
			name: t.name ? A(n, t.name) : rr(o, n),
			href: r ? `?${ec({
				...D.value,
				[o]: n
			})}` : void 0,
			cells: f.map((r) => r === Q ? il(e, t) : e.cell(r, t, rl(e, n), e.targetOf(t)))
		};
	}), m = f.map((t) => t === Q ? {
		value: null,
		text: ""
	} : e.cell(t, a.total, { of: o })), h = [...f, or].flatMap((e) => [`-${e}`, e]), g = n === e.tab.tables[0] ? "sort" : "sort2", _ = n.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in i.filters), v = !e.tab.tilesFromTable && !i.filters[o], y = [(o === "tag" || o === "missed_deadline") && j("table.overlap"), v && (o === "queue" || o === "agent" || o === "tag") && j(`table.without.${o}`)];
	return t(z, {
		title: l,
		half: r,
		note: y.filter(Boolean).join(" "),
		controls: s.length > 1 && t(tc, {
			label: j("by"),
			value: X([o, ...s], D.value.by),
			options: s.map((e) => [e, j(`one.${e}`)]),
			onChange: (e) => k({ by: e })
		}),
		children: p.length ? t(ur, {
			label: l,
			name: j(`one.${o}`),
			columns: f.map((t) => t === Q ? {
				key: t,
				title: j(Q)
			} : e.column(t)),
			rows: p,
			total: p.length > 1 ? m : void 0,
			sort: {
				order: X(h, D.value[g]),
				onOrder: (e) => k({ [g]: e })
			},
			bars: n.bars
		}) : t("p", { children: j(_ ? "table.noTime" : "table.empty") })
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
	return t("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((n) => t(ol, {
			view: e,
			metric: n
		}, n))
	});
}
function ol({ view: e, metric: n }) {
	let { title: r, definition: i } = e.column(n), a = e.cell(n, e.data.total, e.totalScope), o = e.kind(n), s = n === "service_level" && e.target !== null && P(e.target, o);
	return t("div", {
		class: a.heat,
		"data-metric": n,
		children: [
			t("dt", { children: t(R, {
				definition: i,
				children: r
			}) }),
			t("dd", {
				class: "big",
				children: [t(lr, { cell: a }), o === "duration" && a.value !== null && t("small", { children: [" ", a.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			t("dd", { children: t(sl, {
				current: a.value,
				previous: e.data.previousTotal?.metrics[n] ?? null,
				kind: o
			}) }),
			s && t("dd", { children: j(a.heat ? "target.below" : "target.is", { target: s }) })
		]
	});
}
function sl({ current: e, previous: n, kind: r }) {
	if (n === null || n === 0 && r === "count" && e !== 0) return t(l, { children: j("change.none") });
	let { direction: i, amount: a = "", isPoints: o } = an(e, n, r) ?? {};
	return i === "same" ? t(l, { children: j("change.same") }) : t(l, { children: [
		i && t("b", { children: [
			t("span", {
				"aria-hidden": "true",
				children: i === "up" ? "↑" : "↓"
			}),
			t("span", {
				class: "unseen",
				children: j(`change.${i}`)
			}),
			" ",
			o ? j("change.points", { amount: a }) : a
		] }),
		" ",
		j("change.from", { value: N(n, r) })
	] });
}
// src/reports/Body.tsx
var cl = 9e5;
function ll({ view: e, isBusy: n }) {
	let { data: r, tab: i } = e, a = !i.activity.some((e) => r.total.metrics[e]);
	return t("div", {
		class: "report-body",
		"aria-busy": n,
		children: [t(dl, { data: r }), a ? t(eu, {
			title: j("empty.title"),
			text: j(r.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : t(ul, { view: e }, r.selection.tab)]
	});
}
function ul({ view: e }) {
	let { volume: n, trends: r, heatMap: i, tables: a, breakdowns: o } = e.tab, s = r.length && !n ? 1 : 0, c = o.slice(s), u = e.data.selection.tab === "satisfaction";
	return t(l, { children: [
		t(al, { view: e }),
		n && t(el, {
			view: e,
			volume: n
		}),
		r.length > 0 && t(tl, { view: e }),
		o.slice(0, s).map((n) => t(ia, {
			view: e,
			metric: n,
			half: !0
		}, n)),
		i && t(ic, {
			view: e,
			metrics: i
		}),
		a.map((n) => t(nl, {
			view: e,
			layout: n,
			half: u
		}, n.title)),
		c.map((n) => t(ia, {
			view: e,
			metric: n,
			half: u || c.length > 1
		}, n))
	] });
}
function dl({ data: { selection: e, previous: n, series: r, now: i } }) {
	let { range: a, zone: o } = e, s = on(a, o), c = r.as_of ? Date.parse(r.as_of) : null, u = c === null ? "" : sn(c, o), d = Date.parse(r.to), f = c !== null && c < d && i - c > cl;
	return t(l, { children: [
		t("p", {
			class: "report-period soft small-text",
			children: [t("span", { children: n ? j("period.compared", {
				period: s,
				previous: on(n, o)
			}) : s }), t("span", { children: [
				u && j("period.asOf", { time: u }),
				" ",
				ss(Date.parse(r.from), d, i) && j("period.provisional")
			] })]
		}),
		r.backfilling && t("p", {
			class: "report-notice",
			children: j("backfilling")
		}),
		f && t("p", {
			class: "report-notice",
			children: j("delayed", { time: u })
		})
	] });
}
function eu({ title: e, text: n, children: r }) {
	return t("div", {
		class: "report-state",
		role: "status",
		children: [
			t("h2", { children: e }),
			t("p", { children: n }),
			r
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
		return tt("GET /v1/statistics", {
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
	]), [w, ee] = p ? [y.total, S?.total] : [b.total, x?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: y,
		series: b,
		previousSeries: x,
		weekdays: C,
		total: w,
		previousTotal: ee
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
	let n = () => Promise.reject(new at(0)), r = { Authorization: `Bearer ${C.peek()?.token}` }, i = await fetch(new URL(e, nt), { headers: r }).catch(n);
	if (!i.ok) throw new at(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function ou({ selection: e, run: n }) {
	let { range: r, zone: i, group: a, step: o, filters: s } = e, c = (e, i, a, o) => t("div", {
		class: "row",
		children: [t("span", {
			class: "grow",
			children: e
		}), Object.entries(iu).map(([s, c]) => {
			let l = `${a}?${ec({
				...o,
				format: s,
				bom: s === "csv" ? "true" : ""
			})}`, u = () => au(l, `${i}_${r.from}_${r.to}.${s}`);
			return t(f, {
				small: !0,
				"aria-label": `${e}: ${c}`,
				onClick: () => n(u),
				children: c
			}, s);
		})]
	}, i), l = (t, n, r) => c(t, `report-by-${n}`, "v1/statistics", {
		...ds(e),
		...r
	}), u = {
		from: r.from,
		to: r.to,
		zone: i,
		unit: s.unit
	};
	return t(ie, {
		label: j("download"),
		icon: ee,
		worded: !0,
		children: [
			t("p", { children: j("download.report") }),
			l(j("download.table", { dimension: j(`one.${a}`) }), a, { of: a }),
			l(j("download.series"), o, { step: o }),
			w.value && t("p", { children: j("download.datasets") }),
			w.value && ru.map((e) => c(j(`download.${e}`), e, "v1/statistics/export", {
				...u,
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
	return t("div", {
		class: "report-filters",
		role: "group",
		"aria-label": j("filters"),
		children: [
			t(lu, { selection: e }),
			V[r].filters.map((e) => t(uu, {
				dimension: e,
				filters: s
			}, e)),
			Object.keys(s).length > 0 && t(f, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(dr.map((e) => [e, ""]))),
				children: j("filters.clear")
			}),
			t("span", { class: "grow" }),
			cs(r) && (r === "queues" || o) && t(Z, {
				label: j("threshold"),
				value: o,
				isActive: o !== "",
				options: [["", j("threshold.configured")], ...H.map((e) => [e, j("threshold.within", { time: N(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			t(Z, {
				label: j("zone"),
				value: i,
				options: [...c].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			t(tc, {
				label: j("time"),
				value: a,
				options: [["clock", j("time.clock")], ["business", j("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function lu({ selection: { preset: e, range: n } }) {
	let r = {
		range: "",
		from: n.from,
		to: n.to
	}, i = (e) => t("input", {
		type: "date",
		class: "field",
		"aria-label": j(`range.${e}`),
		value: n[e],
		onChange: ({ currentTarget: { value: t } }) => ca(t) && k({
			...r,
			[e]: t
		})
	});
	return t(l, { children: [t(Z, {
		label: j("range"),
		value: e,
		options: [...co, "custom"].map((e) => [e, j(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? r : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [i("from"), i("to")]] });
}
function uu({ dimension: e, filters: n }) {
	let r = n[e] ?? "", i = e === "agent" && !w.value ? [] : ir(e, n.unit);
	if (!r && i.length < (e === "tag" ? 1 : 2)) return null;
	let a = [...new Set([...i, r])].flatMap((t) => t ? [[t, rr(e, t)]] : []);
	return a.sort(([, e], [, t]) => e.localeCompare(t)), t(Z, {
		label: j(`one.${e}`),
		value: r,
		isActive: r !== "",
		options: [["", j(`all.${e}`)], ...a],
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
		O(this, "data", void 0), O(this, "tab", void 0), O(this, "target", void 0), O(this, "totalScope", void 0), O(this, "metrics", void 0), this.data = e, this.tab = V[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = it(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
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
			heat: e === "service_level" ? ue(i, r) : ""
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
			href: c ? `${le("history")}?${ec(s)}` : void 0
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
	let n = m(() => new T(e, {
		store: new re("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void u()
	}), []);
	s(() => (n.start(), () => n.stop()), []);
	let r = oe(!1), i = g(() => cd(r, tt("GET /v1/statistics/metrics", {})), "");
	return t(te, {
		page: "reports",
		socket: n,
		children: t("main", {
			class: "reports",
			onClick: sd,
			children: i.data.value ? t(ud, { catalog: i.data.value }) : t(l, { children: [t("h1", { children: j("title") }), i.problem.value ? t(tf, { problem: i.problem.value }) : t(dd, { isRetrying: r.value })] })
		})
	});
}
function sd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(D.value).map((e) => [e, ""]);
	k(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function cd(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof at && t.retryable, t;
	}
}
function ld(e) {
	let t = oe(!1), [n, r] = b(0), { data: i, problem: a } = g(async () => e.error ? null : cd(t, nu(e, E.now())), JSON.stringify(e), n), o = v(null);
	return (i.value || a.value) && (o.current = i.value), s(() => {
		let { series: n, now: a = 0 } = i.value ?? {}, o = n && Date.parse(n.to) > a - 864e5, s = q(e.range.from, e.range.to) <= ad;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? id : rd);
		return () => clearInterval(c);
	}, [i.value]), {
		loaded: o.current,
		isBusy: !i.value,
		problem: a.value,
		isRetrying: t.value
	};
}
function ud({ catalog: e }) {
	let n = us(D.value, {
		zone: e.zone,
		now: E.now(),
		isSupervisor: w.value
	}), { loaded: r, isBusy: i, problem: a, isRetrying: o } = ld(n), s = st(ef), c = () => n.error ? t(eu, {
		title: j("error.title"),
		text: j(`error.${n.error}`, { count: oo })
	}) : a ? t(tf, { problem: a }) : r ? t(ll, {
		view: new nd(r, e),
		isBusy: i
	}) : t(dd, { isRetrying: o }), u = [r && o && j("retrying"), s.error.value && j("download.failed", { reason: s.error.value })];
	return t(l, { children: [
		t("header", { children: [
			t("h1", { children: j("title") }),
			t("nav", {
				class: "report-tabs",
				"aria-label": j("title"),
				children: ti(w.value).map((e) => t("a", {
					href: `?${ec({
						...D.value,
						tab: e
					})}`,
					"aria-current": e === n.tab ? "page" : void 0,
					children: j(e === "agents" && !w.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			t("span", {
				class: "soft",
				role: "status",
				children: s.busy.value && j("download.busy")
			}),
			e.sample && t("span", {
				class: "chip",
				children: j("sample")
			}),
			!n.error && t(ou, {
				selection: n,
				run: s.run
			})
		] }),
		t(cu, {
			selection: n,
			defaultZone: e.zone
		}),
		u.some(Boolean) && t("p", {
			class: "report-notice",
			role: "alert",
			children: u.filter(Boolean).join(" ")
		}),
		c()
	] });
}
function dd({ isRetrying: e }) {
	return t("p", {
		class: "report-state",
		role: "status",
		children: j(e ? "retrying" : "loading")
	});
}
function ef(e) {
	return e.status === 403 ? j("error.forbidden") : e.code === "malformed_query" ? j("error.query", { detail: ne(e.detail ?? "") }) : n(e);
}
function tf({ problem: e }) {
	return e.code === "level_too_low" ? t(eu, {
		title: j("level.title"),
		text: j("level.text")
	}) : t(eu, {
		title: j("error.title"),
		text: ef(e.details),
		children: location.search && t("a", {
			href: "?",
			children: j("error.reset")
		})
	});
}
// src/reports/main.tsx
var nf = document.getElementById("page");
await e(navigator.languages, ae), nf && et(t(function() {
	let e = C.value;
	return e ? t(od, { who: e }, e.agent) : t(de, {});
}, {}), nf);
