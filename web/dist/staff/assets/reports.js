import { $n as e, Bt as t, C as n, Fn as r, Ht as i, It as a, Kn as o, Kt as s, Ln as c, Lt as l, Nt as u, Pn as d, Qn as f, Qt as p, Rn as m, S as h, Tn as g, Vt as _, Wt as v, Xn as y, Yn as b, Yt as x, Zn as S, _n as C, a as w, c as ee, cn as T, er as E, fn as te, g as ne, i as D, in as re, l as ie, ln as ae, mn as oe, n as se, nt as ce, o as le, pt as ue, r as O, rn as k, t as de, tn as et, tr as tt, tt as nt, vn as rt, w as it, yn as at, z as ot, zn as st } from "./shared.js";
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
}, A = r(ct, { de: () => d(() => import("./reports-de.js"), [], import.meta.url) }), lt = (e) => e in ct, ut = Object.keys(ct).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), dt = r(Object.fromEntries(ut.map((e) => [e, ""])), { de: () => d(() => import("./reports-definitions-de.js"), [], import.meta.url) }), en = 36e5, tn = new Map();
function nn(e, t) {
	let n = `${c.value} ${JSON.stringify(t)}`;
	return tn.has(n) || tn.set(n, new e(c.value, t)), tn.get(n);
}
var j = (e, t, n = {}) => nn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function M(e, t) {
	return e === null ? "–" : t === "duration" ? g(Math.round(e / 1e3)) : t === "ratio" ? j(e, 1, { style: "percent" }) : j(e, t === "count" ? 0 : 2);
}
var rn = (e) => M(e, "duration").padStart(7, "0:00:00");
function N(e, t) {
	return t === "ratio" ? j(e, 0, { style: "percent" }) : t === "duration" && e >= en ? `${j(e / en, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? M(e, t) : j(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function an(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? M(e && e / t, "ratio") : n === "ratio" ? j(e * 100, 1) : j(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) || M(e, n) === M(t, n) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var P = (e, t) => nn(Intl.DateTimeFormat, {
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
function on({ from: e, to: t }, n) {
	return (e.includes("T") ? P(n, {
		...F,
		...I
	}) : P("UTC", {
		...F,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var sn = (e, t) => P(t, {
	...F,
	...I
}).format(e);
function cn(e, t, n, r) {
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
function ln(e, t, n, r) {
	if (t === "month") return P(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? P(n, I).format(e) : "";
	return i && (r || i !== "00:00") ? i : P(n, F).format(e);
}
var un = (e) => P("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e)), dn = "name";
function er(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
var tr = (e) => e.filter((e) => e !== "none").join() === "other";
// src/reports/names.ts
function nr(e) {
	let t = `name.${e}`;
	return lt(t) ? A(t) : C(e);
}
var rr = [
	"none",
	"other",
	"no_answer",
	"external_work"
], ir = (e) => rr.includes(e) ? nr(e) : C(e), ar = {
	unit: (e) => C(e, i.value?.units.find(({ unit: t }) => t === e)?.title),
	service: x,
	queue: s,
	channel: (e) => e === "web" && !t(e) ? nr(e) : _(e),
	agent: l,
	bot: (e) => C(e, l(e)),
	tag: p,
	missed_deadline: nr
}, or = (e, t) => ar[e](t);
function sr(e, t) {
	let { units: n = [], services: r = [], queues: a = [], channels: o = [], agents: s = [], tags: c = [] } = i.value ?? {}, l = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
	return {
		unit: () => n.map((e) => e.unit),
		service: () => r.filter(l).map((e) => e.service),
		queue: () => a.filter(l).map((e) => e.queue),
		channel: () => ["web", ...o.map((e) => e.channel)],
		agent: () => s.filter(l).map((e) => e.agent),
		bot: () => [],
		tag: () => c.filter(l).map((e) => e.tag),
		missed_deadline: () => []
	}[e]();
}
// src/reports/parts/Defined.tsx
var cr = 8;
function L({ definition: t, onClick: n, children: r }) {
	let i = S(), o = b(null), s = b(null), [c, l] = f(!1), u = () => l(!0), d = () => l(!1);
	return e(() => {
		let e = s.current;
		if (!c || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = o.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > cr;
			e.style.left = `${Math.max(cr, Math.min(t, innerWidth - e.offsetWidth - cr))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && d(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [c, t]), !t && !n ? a(E, { children: r }) : a("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [a("button", {
			ref: o,
			type: "button",
			class: `term ${n ? "sorts" : ""}`,
			"aria-describedby": t && i,
			onFocus: u,
			onBlur: d,
			onClick: n ?? u,
			children: r
		}), t && a("span", {
			ref: s,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: t
		})]
	});
}
// src/reports/parts/Card.tsx
function lr({ title: e, definition: t, note: n, controls: r, half: i, children: o }) {
	let s = S();
	return a("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": s,
		children: [a("header", { children: [
			a("h2", {
				id: s,
				children: a(L, {
					definition: t,
					children: e
				})
			}),
			a("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), o]
	});
}
// src/reports/parts/Table.tsx
var ur = 100;
function dr({ cell: { text: e, href: t, heat: n } }) {
	return a(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && a(u, { size: "small" }),
			e,
			n && a("span", {
				class: "unseen",
				children: [", ", A("target.missed")]
			})
		]
	});
}
function ei({ label: e, name: t, columns: n, rows: r, total: i, sort: o, bars: s }) {
	let [c, l] = f(ur), u = o ? er(r, n, o.order) : r, d = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), p = (e) => e.map((e, t) => a("td", {
		"data-metric": n[t]?.key,
		children: a(dr, { cell: e })
	}, t)), m = ({ key: e, title: t, definition: n }) => {
		let r = o?.order === e ? "ascending" : o?.order === `-${e}` ? "descending" : void 0;
		return a("th", {
			scope: "col",
			"aria-sort": r,
			children: a(L, {
				definition: n,
				onClick: o && (() => o.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(o.order, e))),
				children: [t, r && a(nt, { size: "small" })]
			})
		}, e);
	};
	return a("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [a("table", {
			class: s ? "with-bars" : "",
			children: [
				a("thead", { children: a("tr", { children: [
					m({
						key: dn,
						title: t
					}),
					s && a("td", {}),
					n.map(m)
				] }) }),
				a("tbody", { children: u.slice(0, c).map((e) => a("tr", {
					"data-id": e.key,
					children: [
						a("th", {
							scope: "row",
							children: a("bdi", { children: e.href ? a("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						s && a("td", {
							class: "bar",
							children: a("span", { style: { width: `${(e.cells[0]?.value ?? 0) / d * 100}%` } })
						}),
						p(e.cells)
					]
				}, e.key)) }),
				i && a("tfoot", { children: a("tr", { children: [
					a("th", {
						scope: "row",
						children: A("table.total")
					}),
					s && a("td", {}),
					p(i)
				] }) })
			]
		}), r.length > c && a(ot, {
			small: !0,
			class: "more",
			onClick: () => l(c + ur),
			children: A("table.more", { count: r.length - c })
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
	let { slots: r, series: i, title: o, target: s, kind: c } = n, [l, u] = f(!1), [d, p] = f(-1), m = ({ name: e, isProvisional: t }) => t ? `${e} (${A("chart.provisional")})` : e, h = r[d], g = a(ot, {
		small: !0,
		bare: !0,
		icon: ue,
		"aria-pressed": l,
		onClick: () => u(!l),
		children: A("chart.table")
	}), _ = () => r.map((e, t) => ({
		key: String(t),
		name: m(e),
		cells: i.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return a(lr, {
		...n,
		note: h ? m(h) : n.note,
		controls: [t, g],
		children: l ? a("div", {
			class: "chart",
			children: a(ei, {
				label: o,
				name: e,
				columns: i,
				rows: _()
			})
		}) : a("div", {
			class: "chart",
			children: [a("ul", {
				class: "legend",
				children: [i.map(({ key: e, title: t, definition: n, mark: r, color: i, cells: o }) => a("li", {
					class: `key-${r} ${i}`,
					children: [
						a(L, {
							definition: n,
							children: t
						}),
						" ",
						a("b", { children: o[d]?.text })
					]
				}, e)), s != null && a("li", {
					class: "key-line target",
					children: A("target.is", { target: N(s, c) })
				})]
			}), a(na, {
				...n,
				label: A("chart.image", { title: o }),
				onHover: p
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
	let { slots: t, series: n, kind: r, target: i, strides: o, labelWidth: s = 64, label: c, onHover: l } = e, u = b(null), [d, p] = f(600);
	y(() => {
		let e = new ResizeObserver(([e]) => e && p(e.contentRect.width));
		return u.current && e.observe(u.current), () => e.disconnect();
	}, []);
	let m = n.filter(({ mark: e }) => e === "bar"), h = n.filter(({ mark: e }) => e === "line"), g = (e, t) => m.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), _ = t.map((e, t) => Math.max(g(t, m.length), ...h.map(({ cells: e }) => e[t]?.value ?? 0))), v = si(Math.max(i ?? 0, ..._), r === "decimal" ? "count" : r), [x, S, C] = [
		V.left,
		d - V.right,
		di - V.bottom
	], w = Math.max(0, S - x) / t.length, ee = Math.min(ea, w * .72), T = (e) => x + (e + .5) * w, E = (e) => C - e / (v.at(-1) ?? 1) * (C - V.top), te = function(e, t, n) {
		let r = Math.ceil(e / Math.max(1, t)), i = n.at(-1) ?? 1;
		return n.find((e) => e >= r) ?? Math.ceil(r / i) * i;
	}(t.length, Math.floor((S - x) / s), o), ne = ({ key: e, color: t, cells: n }, r, i) => {
		let o = E(g(i, r + 1)), s = E(g(i, r)) - o;
		return a(ra, {
			href: n[i]?.href,
			children: a("rect", {
				class: t,
				x: T(i) - ee / 2,
				y: o,
				width: ee,
				height: s
			})
		}, e);
	}, D = ({ key: e, color: n, cells: r }) => {
		let i = r.map(({ value: e }, t) => e === null ? null : [T(t), E(e)]), o = (e) => w >= ta && n !== "previous" || !(i[e - 1] || i[e + 1]);
		return a("g", {
			class: `trace ${n}`,
			children: [a("path", { d: li(i) }), i.map((e, n) => e && o(n) && a("circle", {
				class: `${r[n]?.heat} ${t[n]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, n))]
		}, e);
	};
	return a("div", {
		ref: u,
		class: "plot",
		role: "img",
		"aria-label": c,
		onPointerLeave: () => l(-1),
		children: a("svg", {
			width: d,
			height: di,
			"aria-hidden": "true",
			children: [
				v.map((e) => a("g", {
					class: "grid",
					children: [a("path", { d: `M${x} ${Math.round(E(e)) + .5}H${S}` }), a("text", {
						x: x - 6,
						y: E(e) + 4,
						"text-anchor": "end",
						children: N(e, r)
					})]
				}, e)),
				t.map(({ tick: e, isProvisional: t }, r) => a("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => l(r),
					children: [
						a(ra, {
							href: n[0]?.cells[r]?.href,
							children: a("rect", {
								class: "band",
								x: T(r) - w / 2,
								y: V.top,
								width: w,
								height: C - V.top
							})
						}),
						m.map((e, t) => ne(e, t, r)),
						r % te === 0 && a("text", {
							x: T(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				i != null && a("g", {
					class: "trace target",
					children: a("path", { d: `M${x} ${E(i)}H${S}` })
				}),
				[...h].reverse().map(D)
			]
		})
	});
}
function ra({ href: e, children: t }) {
	return a("g", {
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
		text: M(n, "ratio")
	};
}
function oa({ view: e, metric: t, half: n }) {
	if (t === "wait_histogram") return a(sa, { view: e });
	let { title: r, definition: i } = e.column(t), o = Object.entries(e.data.total.breakdowns[t] ?? {}), s = ia(o.map(([, e]) => e));
	o.sort(([e, n], [r, i]) => t === "survey_scores" && Number(r) - Number(e) || i - n);
	let c = o.map(([n, r]) => {
		let i = ir(n);
		return {
			key: n,
			name: i,
			cells: [e.part(t, n, i), aa(r, s)]
		};
	}), l = [{
		key: t,
		title: A(e.kind(t) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: A("table.share")
	}], u = t === "dispositions" && tr(o.map(([e]) => e));
	return a(lr, {
		title: r,
		definition: i,
		half: n,
		children: [c.length ? a(ei, {
			label: r,
			name: A(`part.${t}`),
			columns: l,
			rows: c,
			bars: !0
		}) : a("p", { children: A("table.empty") }), u && a("p", {
			class: "soft small-text",
			children: A("table.noDispositions")
		})]
	});
}
function sa({ view: e }) {
	let { key: t, title: n, definition: r } = e.column("wait_histogram"), i = (e) => M(Number(e) * 1e3, "duration"), o = [...B, "longer"].map((t, n) => {
		let [r, a] = [B[n - 1], B[n]], o = a ? "≤" : ">", s = Number(a ?? r), c = `${o}${s < 120 ? `${s}s` : `${s / 60}m`}`, l = r && a ? `${i(r)} – ${i(a)}` : `${o} ${i(a ?? r)}`;
		return {
			name: l,
			tick: c,
			cell: e.part("wait_histogram", t, l)
		};
	}), s = o.map(({ cell: e }) => e.value ?? 0), c = s.map((e, t) => aa(ia(s.slice(0, t + 1)), ia(s)));
	return a(ui, {
		half: !0,
		title: n,
		definition: r,
		axis: A("part.wait_histogram"),
		slots: o,
		kind: "count",
		strides: [1],
		labelWidth: 37,
		series: [{
			key: t,
			title: A("metric.answered"),
			mark: "bar",
			color: "first",
			cells: o.map(({ cell: e }) => e)
		}, {
			key: "cumulative",
			title: A("chart.cumulative"),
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
	return a("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => a("option", {
			value: e,
			children: t
		}, e))
	});
}
function nc({ label: e, value: t, options: n, onChange: r }) {
	let i = S();
	return a("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => a("label", { children: [a("input", {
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
	let n = Y(t, D.value.heat), r = e.kind(n), i = (e.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: i }) => {
		let a = i[n] ?? null;
		return a === null || a === 0 && r === "count" ? [] : {
			weekday: e,
			hour: t,
			value: a
		};
	}), o = n === "service_level", s = (e) => o ? 1 - e : e, [c] = [...i].sort((e, t) => s(t.value) - s(e.value)), l = o ? e.target : null, u = (e, t) => {
		let n = i.find((n) => n.weekday === e && n.hour === t)?.value;
		if (n === void 0 || !c) return a("td", { class: "shade-0" }, t);
		let o = se(n, l);
		return a("td", {
			class: o || `shade-${l === null ? ci(s(n), s(c.value)) : 0}`,
			children: [N(n, r), o && a("span", {
				class: "unseen",
				children: [", ", A("target.missed")]
			})]
		}, t);
	}, d = c && {
		value: N(c.value, r),
		day: un(c.weekday),
		hour: c.hour
	}, f = [d && A(o ? "heat.low" : "heat.peak", d), l && A("target.is", { target: N(l, r) })], p = t.map((e) => [e, A(`metric.${e}`)]);
	return a(lr, {
		title: A("heat.title"),
		definition: e.column(n).definition,
		note: f.filter(Boolean).join(" · "),
		controls: a(X, {
			label: A("heat.metric"),
			value: n,
			options: p,
			onChange: (e) => O({ heat: e })
		}),
		children: a("div", {
			class: "scroller",
			role: "group",
			"aria-label": A("heat.title"),
			tabIndex: 0,
			children: a("table", {
				class: "heat-map",
				children: [a("thead", { children: a("tr", { children: [a("th", {
					scope: "col",
					children: a("span", {
						class: "unseen",
						children: A("heat.day")
					})
				}), ic.map((e) => a("th", {
					scope: "col",
					children: String(e).padStart(2, "0")
				}, e))] }) }), a("tbody", { children: rc.map((e) => a("tr", { children: [a("th", {
					scope: "row",
					children: un(e)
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
	let { selection: n, series: r, now: i } = e.data, { step: o, zone: s, range: c } = n, l = lc(r).map(({ start: e, end: t }) => ({
		name: cn(e, t, o, s),
		tick: ln(e, o, s, c.from === c.to),
		isProvisional: cs(e, t, i)
	}));
	return a(ui, {
		half: !0,
		slots: l,
		strides: oc[o],
		axis: A("step"),
		...t
	});
}
function el({ view: e }) {
	let { range: t, step: n } = e.data.selection, r = as(t), i = r.map((e) => [e, A(`step.${e}`)]), o = Y([n, ...r], D.value.step);
	return a(X, {
		label: A("step"),
		value: o,
		options: i,
		onChange: (e) => O({ step: e })
	});
}
function tl({ view: e, volume: { title: t, bars: n, more: r = [] } }) {
	let i = [...n, ...r].map((t, r) => ({
		...e.column(t),
		mark: n.includes(t) ? "bar" : "none",
		color: sc[r] ?? "",
		cells: uc(e, t, e.data.series)
	}));
	return a(dc, {
		view: e,
		title: A(t),
		series: i,
		kind: e.kind(Y(n, "")),
		controls: a(el, { view: e })
	});
}
function nl({ view: e }) {
	let { trends: t, volume: n } = e.tab, r = Y(t, D.value.trend), i = [{
		...e.column(r),
		mark: "line",
		color: "current",
		cells: uc(e, r, e.data.series)
	}], o = uc(e, r, e.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	o.some(({ value: e }) => e) && i.push({
		key: "previous",
		title: A("chart.previous"),
		mark: "line",
		color: "previous",
		cells: o
	});
	let s = t.map((e) => [e, A(`metric.${e}`)]);
	return a(dc, {
		view: e,
		title: A("chart.trend"),
		series: i,
		kind: e.kind(r),
		target: r === "service_level" ? e.target : null,
		controls: a(E, { children: [a(X, {
			label: A("chart.metric"),
			value: r,
			options: s,
			onChange: (e) => O({ trend: e })
		}), !n && a(el, { view: e })] })
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function rl({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: o } = r, { groups: s, filters: c } = e.tab, l = A(o === "tag" ? "table.tagged" : t.title), u = t.columns.filter((e) => e !== "turned_away" || o !== "queue"), d = i.rows.some((t) => e.targetOf(t) !== null), f = u.flatMap((e) => e === "service_level" && d ? [e, Z] : [e]), p = i.rows.filter((e) => u.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = c.includes(o) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? C(n, t.name) : or(o, n),
			href: r ? `?${tc({
				...D.value,
				[o]: n
			})}` : void 0,
			cells: f.map((r) => r === Z ? al(e, t) : e.cell(r, t, il(e, n), e.targetOf(t)))
		};
	}), m = f.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: o })), h = [...f, dn].flatMap((e) => [`-${e}`, e]), g = t === e.tab.tables[0] ? "sort" : "sort2", _ = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), v = !e.tab.tilesFromTable && !r.filters[o], y = [(o === "tag" || o === "missed_deadline") && A("table.overlap"), v && (o === "queue" || o === "agent" || o === "tag") && A(`table.without.${o}`)];
	return a(lr, {
		title: l,
		half: n,
		note: y.filter(Boolean).join(" "),
		controls: s.length > 1 && a(nc, {
			label: A("by"),
			value: Y([o, ...s], D.value.by),
			options: s.map((e) => [e, A(`one.${e}`)]),
			onChange: (e) => O({ by: e })
		}),
		children: p.length ? a(ei, {
			label: l,
			name: A(`one.${o}`),
			columns: f.map((t) => t === Z ? {
				key: t,
				title: A(Z)
			} : e.column(t)),
			rows: p,
			total: p.length > 1 ? m : void 0,
			sort: {
				order: Y(h, D.value[g]),
				onOrder: (e) => O({ [g]: e })
			},
			bars: t.bars
		}) : a("p", { children: A(_ ? "table.noTime" : "table.empty") })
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
function ol({ view: e }) {
	return a("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => a(sl, {
			view: e,
			metric: t
		}, t))
	});
}
function sl({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), o = e.kind(t), s = t === "service_level" && e.target !== null && N(e.target, o);
	return a("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			a("dt", { children: a(L, {
				definition: r,
				children: n
			}) }),
			a("dd", {
				class: "big",
				children: [a(dr, { cell: i }), o === "duration" && i.value !== null && a("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			a("dd", { children: a(cl, {
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: o
			}) }),
			s && a("dd", { children: A(i.heat ? "target.below" : "target.is", { target: s }) })
		]
	});
}
function cl({ current: e, previous: t, kind: n }) {
	if (t === null || t === 0 && n === "count" && e !== 0) return a(E, { children: A("change.none") });
	let { direction: r, amount: i = "", isPoints: o } = an(e, t, n) ?? {};
	return r === "same" ? a(E, { children: A("change.same") }) : a(E, { children: [
		r && a("b", { children: [
			a("span", {
				"aria-hidden": "true",
				children: r === "up" ? "↑" : "↓"
			}),
			a("span", {
				class: "unseen",
				children: A(`change.${r}`)
			}),
			" ",
			o ? A("change.points", { amount: i }) : i
		] }),
		" ",
		A("change.from", { value: M(t, n) })
	] });
}
// src/reports/Body.tsx
var ll = 9e5;
function ul({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return a("div", {
		class: "report-body",
		"aria-busy": t,
		children: [a(eu, { data: n }), i ? a(Q, {
			title: A("empty.title"),
			text: A(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : a(dl, { view: e }, n.selection.tab)]
	});
}
function dl({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: o } = e.tab, s = n.length && !t ? 1 : 0, c = o.slice(s), l = e.data.selection.tab === "satisfaction";
	return a(E, { children: [
		a(ol, { view: e }),
		t && a(tl, {
			view: e,
			volume: t
		}),
		n.length > 0 && a(nl, { view: e }),
		o.slice(0, s).map((t) => a(oa, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && a(ac, {
			view: e,
			metrics: r
		}),
		i.map((t) => a(rl, {
			view: e,
			layout: t,
			half: l
		}, t.title)),
		c.map((t) => a(oa, {
			view: e,
			metric: t,
			half: l || c.length > 1
		}, t))
	] });
}
function eu({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: o } = e, s = on(i, o), c = n.as_of ? Date.parse(n.as_of) : null, l = c === null ? "" : sn(c, o), u = Date.parse(n.to), d = c !== null && c < u && r - c > ll;
	return a(E, { children: [
		a("p", {
			class: "report-period soft small-text",
			children: [a("span", { children: t ? A("period.compared", {
				period: s,
				previous: on(t, o)
			}) : s }), a("span", { children: [
				l && A("period.asOf", { time: l }),
				" ",
				cs(Date.parse(n.from), u, r) && A("period.provisional")
			] })]
		}),
		n.backfilling && a("p", {
			class: "report-notice",
			children: A("backfilling")
		}),
		d && a("p", {
			class: "report-notice",
			children: A("delayed", { time: l })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return a("div", {
		class: "report-state",
		role: "status",
		children: [
			a("h2", { children: e }),
			a("p", { children: t }),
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
		return et("GET /v1/statistics", {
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
	let n = () => Promise.reject(new ae(0)), r = { Authorization: `Bearer ${re.peek()?.token}` }, i = await fetch(new URL(e, oe), { headers: r }).catch(n);
	if (!i.ok) throw new ae(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function uu({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: o, filters: s } = e, c = (e, r, i, o) => a("div", {
		class: "row",
		children: [a("span", {
			class: "grow",
			children: e
		}), Object.entries(cu).map(([s, c]) => {
			let l = `${i}?${tc({
				...o,
				format: s,
				bom: s === "csv" ? "true" : ""
			})}`, u = () => lu(l, `${r}_${n.from}_${n.to}.${s}`);
			return a(ot, {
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
	return a(ne, {
		label: A("download"),
		icon: ce,
		worded: !0,
		children: [
			a("p", { children: A("download.report") }),
			l(A("download.table", { dimension: A(`one.${i}`) }), i, { of: i }),
			l(A("download.series"), o, { step: o }),
			k.value && a("p", { children: A("download.datasets") }),
			k.value && su.map((e) => c(A(`download.${e}`), e, "v1/statistics/export", {
				...u,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => O(e, { step: !0 }), du = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function ed({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: o, filters: s } = e, c = new Set([
		t,
		...du,
		r
	]);
	return a("div", {
		class: "report-filters",
		role: "group",
		"aria-label": A("filters"),
		children: [
			a(td, { selection: e }),
			z[n].filters.map((e) => a(nd, {
				dimension: e,
				filters: s
			}, e)),
			Object.keys(s).length > 0 && a(ot, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ti.map((e) => [e, ""]))),
				children: A("filters.clear")
			}),
			a("span", { class: "grow" }),
			ls(n) && (n === "queues" || o) && a(X, {
				label: A("threshold"),
				value: o,
				isActive: o !== "",
				options: [["", A("threshold.configured")], ...B.map((e) => [e, A("threshold.within", { time: M(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			a(X, {
				label: A("zone"),
				value: r,
				options: [...c].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			a(nc, {
				label: A("time"),
				value: i,
				options: [["clock", A("time.clock")], ["business", A("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function td({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => a("input", {
		type: "date",
		class: "field",
		"aria-label": A(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => la(t) && O({
			...n,
			[e]: t
		})
	});
	return a(E, { children: [a(X, {
		label: A("range"),
		value: e,
		options: [...lo, "custom"].map((e) => [e, A(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function nd({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !k.value ? [] : sr(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, or(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), a(X, {
		label: A(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", A(`all.${e}`)], ...i],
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
		this.data = e, this.tab = z[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = de(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return rd[this.metrics.get(e)?.unit ?? "number"];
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
			heat: e === "service_level" ? se(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = id[e], a = t !== null && (t > 0 || r !== "count" && !i), o = A(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...ec(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ad.includes(e) ? rn(t) : M(t, r),
			href: c ? `${ie("history")}?${tc(s)}` : void 0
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
}, sd = 6e4, cd = 1e4, ld = 31;
function ud({ who: t }) {
	let r = o(() => new w(t, {
		store: new T("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void v()
	}), []);
	e(() => (r.start(), () => r.stop()), []);
	let i = st(!1), s = n(() => ef(i, et("GET /v1/statistics/metrics", {})), "");
	return a(ee, {
		page: "reports",
		socket: r,
		children: a("main", {
			class: "reports",
			onClick: dd,
			children: s.data.value ? a(nf, { catalog: s.data.value }) : a(E, { children: [a("h1", { children: A("title") }), s.problem.value ? a(of, { problem: s.problem.value }) : a(rf, { isRetrying: i.value })] })
		})
	});
}
function dd(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(D.value).map((e) => [e, ""]);
	O(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function ef(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof ae && t.retryable, t;
	}
}
function tf(t) {
	let r = st(!1), [i, a] = f(0), { data: o, problem: s } = n(async () => t.error ? null : ef(r, ou(t, te.now())), JSON.stringify(t), i), c = b(null);
	return (o.value || s.value) && (c.current = o.value), e(() => {
		let { series: e, now: n = 0 } = o.value ?? {}, i = e && Date.parse(e.to) > n - 864e5, s = K(t.range.from, t.range.to) <= ld;
		if (!e?.backfilling && !(i && s)) return;
		let c = setInterval(() => document.hidden || r.peek() || a((e) => e + 1), e?.backfilling && s ? cd : sd);
		return () => clearInterval(c);
	}, [o.value]), {
		loaded: c.current,
		isBusy: !o.value,
		problem: s.value,
		isRetrying: r.value
	};
}
function nf({ catalog: e }) {
	let t = ds(D.value, {
		zone: e.zone,
		now: te.now(),
		isSupervisor: k.value
	}), { loaded: n, isBusy: r, problem: i, isRetrying: o } = tf(t), s = h(af), c = () => t.error ? a(Q, {
		title: A("error.title"),
		text: A(`error.${t.error}`, { count: so })
	}) : i ? a(of, { problem: i }) : n ? a(ul, {
		view: new od(n, e),
		isBusy: r
	}) : a(rf, { isRetrying: o }), l = [n && o && A("retrying"), s.error.value && A("download.failed", { reason: s.error.value })];
	return a(E, { children: [
		a("header", { children: [
			a("h1", { children: A("title") }),
			a("nav", {
				class: "report-tabs",
				"aria-label": A("title"),
				children: ri(k.value).map((e) => a("a", {
					href: `?${tc({
						...D.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: A(e === "agents" && !k.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			a("span", {
				class: "soft",
				role: "status",
				children: s.busy.value && A("download.busy")
			}),
			e.sample && a("span", {
				class: "chip",
				children: A("sample")
			}),
			!t.error && a(uu, {
				selection: t,
				run: s.run
			})
		] }),
		a(ed, {
			selection: t,
			defaultZone: e.zone
		}),
		l.some(Boolean) && a("p", {
			class: "report-notice",
			role: "alert",
			children: l.filter(Boolean).join(" ")
		}),
		c()
	] });
}
function rf({ isRetrying: e }) {
	return a("p", {
		class: "report-state",
		role: "status",
		children: A(e ? "retrying" : "loading")
	});
}
function af(e) {
	return e.status === 403 ? A("error.forbidden") : e.code === "malformed_query" ? A("error.query", { detail: rt(e.detail ?? "") }) : it(e);
}
function of({ problem: e }) {
	return e.code === "level_too_low" ? a(Q, {
		title: A("level.title"),
		text: A("level.text")
	}) : a(Q, {
		title: A("error.title"),
		text: af(e.details),
		children: location.search && a("a", {
			href: "?",
			children: A("error.reset")
		})
	});
}
// src/reports/main.tsx
var sf = document.getElementById("page");
await m(navigator.languages, at), sf && tt(a(function() {
	let e = re.value;
	return e ? a(ud, { who: e }, e.agent) : a(le, {});
}, {}), sf);
