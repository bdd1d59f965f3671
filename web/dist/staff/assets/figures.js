const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./charts-Breakdown.js","./Chart.js","./shared.js","./shared.css","./scales.js","./charts-HeatMap.js","./charts-Trends.js","./parts-Unanswered.js","./Unanswered.css","./parts-Comments.js","./Comments.css"])))=>i.map(i=>d[i]);
import { A as e, An as t, F as n, Fn as r, Hn as i, Jt as a, N as o, Nn as s, O as c, P as l, Qt as u, Rn as d, Sn as f, Sr as p, Z as m, Zt as h, _ as g, _r as _, an as ee, ar as v, br as y, d as te, f as b, gn as ne, h as re, ht as ie, kn as ae, m as oe, mr as se, mt as ce, nn as le, nr as x, p as S, pn as ue, qn as de, rn as et, rr as tt, sn as nt, sr as rt, tn as it, u as at, un as ot, v as st, xn as C, xr as w, yr as ct, zn as lt } from "./shared.js";
// src/reports/charts/deferred.ts
var ut = e(async () => (await x(async () => {
	let { Breakdown: e } = await import("./charts-Breakdown.js");
	return { Breakdown: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).Breakdown), dt = e(async () => (await x(async () => {
	let { HeatMap: e } = await import("./charts-HeatMap.js");
	return { HeatMap: e };
}, __vite__mapDeps([5,2,3,4]), import.meta.url)).HeatMap), en = e(async () => (await x(async () => {
	let { Trend: e } = await import("./charts-Trends.js");
	return { Trend: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Trend), tn = e(async () => (await x(async () => {
	let { Volume: e } = await import("./charts-Trends.js");
	return { Volume: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Volume), nn = {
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
	"change.better": "better",
	"change.worse": "worse",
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
	"comments.title": "Survey comments",
	"comments.score": "Score {score}",
	"comments.none": "No comments in these ratings.",
	"comments.read": {
		one: "From the newest rating",
		other: "From the newest {count} ratings"
	},
	"comments.more": "Read older ratings",
	"heat.title": "By weekday and hour",
	"heat.metric": "Metric of the heat map",
	"heat.day": "Day",
	"heat.peak": "Highest: {value}, {day} {hour}",
	"heat.low": "Lowest: {value}, {day} {hour}",
	"part.wait_histogram": "Wait",
	"part.dispositions": "Disposition",
	"part.survey_scores": "Score",
	"part.bot_lookups": "Outcome",
	"name.lookup.offered": "Articles offered",
	"name.lookup.answered": "Answer generated",
	"name.lookup.fallback": "Model failed, articles offered",
	"name.lookup.helpful": "Helped",
	"name.lookup.not_found": "Nothing found",
	"name.lookup.declined": "Model declined",
	"name.lookup.rejected": "Did not help",
	"unanswered.title": "Unanswered questions",
	"unanswered.note": "The latest 200, filtered only by unit, service and channel",
	"unanswered.none": "There are none in this period.",
	"unanswered.near": "Nearest article: {title}",
	"unanswered.far": "No similar article",
	"unanswered.open": "Open the conversation",
	"unanswered.improve": "Add to this article",
	"unanswered.write": "Write an article",
	"unanswered.download": "Download questions",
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
	"metric.not_ready_time": "Unavailable",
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
	"metric.bot_lookups": "Article lookups",
	"metric.bot_results": "Bot results",
	"metric.not_ready_reasons": "Unavailable by reason"
}, T = tt(nn, { de: () => x(() => import("./reports-de.js"), [], import.meta.url) }), rn = (e) => e in nn, an = Object.keys(nn).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), on = tt(Object.fromEntries(an.map((e) => [e, ""])), { de: () => x(() => import("./reports-definitions-de.js"), [], import.meta.url) }), E = 36e5, D = new Map();
function sn(e, t) {
	let n = `${v.value} ${JSON.stringify(t)}`;
	return D.has(n) || D.set(n, new e(v.value, t)), D.get(n);
}
var O = (e, t, n = {}) => sn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function k(e, t) {
	return e === null ? "–" : t === "duration" ? de(Math.round(e / 1e3)) : t === "ratio" ? O(e, 1, { style: "percent" }) : O(e, t === "count" ? 0 : 2);
}
var cn = (e) => k(e, "duration").padStart(7, "0:00:00");
function ln(e, t) {
	return t === "ratio" ? O(e, 0, { style: "percent" }) : t === "duration" && e >= E ? `${O(e / E, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? k(e, t) : O(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function un(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? k(e && e / t, "ratio") : n === "ratio" ? O(e * 100, 1) : O(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) || k(e, n) === k(t, n) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var A = (e, t) => sn(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), j = {
	day: "numeric",
	month: "short"
};
function dn({ from: e, to: t }, n) {
	return (e.includes("T") ? A(n, {
		...j,
		...i
	}) : A("UTC", {
		...j,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var er = (e, t) => A(t, {
	...j,
	...i
}).format(e);
function tr(e, t, n, r) {
	if (n === "month") return A(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return A(r, j).formatRange(e, t - 1);
	let a = n === "day" ? {} : {
		...i,
		timeZoneName: "shortOffset"
	};
	return A(r, {
		weekday: "short",
		...j,
		...a
	}).format(e);
}
var nr = (e) => A("UTC", i).format(e * E);
function rr(e) {
	let t = A("UTC", { hour: "numeric" });
	return t.resolvedOptions().hour12 ? t.format(e * E) : String(e).padStart(2, "0");
}
function ir(e, t, n, r) {
	if (t === "month") return A(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let a = t === "hour" || t === "15m" ? A(n, i).format(e) : "";
	return a && (r || a !== nr(0)) ? a : A(n, j).format(e);
}
var ar = (e) => A("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e)), or = 6e4, M = 864e5, N = (e) => new Date(`${e}T00:00:00Z`), P = (e) => new Date(e).toISOString().slice(0, 10), F = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+N(e)) && P(+N(e)) === e, I = (e, t) => P(+N(e) + t * M), L = (e, t) => (+N(t) - N(e)) / M + 1, sr = (e) => I(e, -((N(e).getUTCDay() + 6) % 7));
function R(e, t = 0) {
	let n = N(e);
	return P(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var cr = (e) => I(R(e, 1), -1), lr = new Map();
function ur(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = lr.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return lr.set(e, r), r;
}
function dr(e) {
	try {
		return ur(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function ei(e, t) {
	let n = ur(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function ti(e, t) {
	let n = ei(e, t);
	return {
		date: P(n),
		minutes: n % M / or
	};
}
function ni(e, t, n) {
	let r = +N(e) + t * or, i = (e) => r - (ei(e, n) - e), a = i(r - M);
	return [a, i(r + M)].find((e) => ei(e, n) === r) ?? a;
}
var ri = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, z = 1100, B = (e) => (t) => ({
	from: I(t, 1 - e),
	to: t,
	back: { days: e }
}), ii = {
	today: B(1),
	yesterday: (e) => B(1)(I(e, -1)),
	"7d": B(7),
	"30d": B(30),
	"90d": B(90),
	week: (e) => ({
		from: sr(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => B(7)(I(sr(e), -1)),
	month: (e) => ({
		from: R(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => si(R(e, -1), I(R(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, ai = Object.keys(ii), oi = (e, t) => ii[e](t);
function si(e, t) {
	let n = L(e, t);
	return {
		from: e,
		to: t,
		back: e === R(e) && t === cr(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function ci(e, t) {
	return "days" in t ? I(e, -t.days) : I(R(e, -t.months), Number(e.slice(8)) - 1);
}
function li({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = ti(r, i);
	if (a < e) return null;
	let s = {
		from: ci(e, n),
		to: I(e, -1)
	}, c = ci(a, n);
	if (a > t || c > s.to) return s;
	let l = ni(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: ri(ni(s.from, 0, i)),
		to: ri(l)
	};
}
var ui = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], V = {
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
		z
	],
	month: [
		32,
		z,
		z
	]
};
function di({ from: e, to: t }) {
	let n = L(e, t);
	return ui.filter((e) => n >= V[e][0] && n <= V[e][2]);
}
var ea = ({ from: e, to: t }) => ui.find((n) => L(e, t) <= V[n][1]) ?? "month", ta = 9e5, na = (e, t, n) => e <= n && t > n - ta, ra = [
	"unit",
	"service",
	"queue",
	"channel",
	"agent",
	"bot",
	"tag",
	"missed_deadline"
], H = [
	"unit",
	"service",
	"queue",
	"channel"
], ia = {
	overview: {
		filters: H,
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
		filters: H,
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
		filters: [...H, "agent"],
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
		breakdowns: [
			"bot_results",
			"survey_scores",
			"bot_lookups"
		]
	},
	channels: {
		filters: H,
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
			...H,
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
			...H,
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
}, U = ia, aa = (e) => e ? Object.keys(ia) : ["agents", "satisfaction"], W = [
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
], G = (e, t) => e.find((e) => e === t) ?? e[0], oa = (e) => U[e].tiles.includes("service_level");
function sa({ from: e, to: t }) {
	return !F(e) || !F(t) ? "dates" : t < e ? "reversed" : L(e, t) > 1100 ? "long" : null;
}
function ca(e, t) {
	let n = G(aa(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = ti(t.now, dr(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : G(["7d", ...ai], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? sa(c) : null, u = s === "custom" ? l ? c : si(c.from, o) : oi(s, i), d = U[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: G([ea(u), ...di(u)], e.step),
		group: G(t.isSupervisor ? U[n].groups : ["agent", ...U[n].groups], e.by),
		time: G(["clock", "business"], e.time),
		threshold: oa(n) ? G(["", ...W], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: dr(r) ? l : "zone"
	};
}
var K = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: Number(r) || void 0,
	...i
}), q = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&"), la = "name";
function ua(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
var da = (e) => e.filter((e) => e !== "none").join() === "other";
// src/reports/names.ts
function J(e) {
	let t = `name.${e}`;
	return rn(t) ? T(t) : d(e);
}
var eo = [
	"none",
	"other",
	"no_answer",
	"external_work"
], to = (e) => eo.includes(e) ? J(e) : d(e), no = (e) => J(`lookup.${e}`), ro = {
	unit: (e) => d(e, et.value?.units.find(({ unit: t }) => t === e)?.title),
	service: ot,
	queue: nt,
	channel: (e) => e === "web" && !it(e) ? J(e) : le(e),
	agent: u,
	bot: (e) => d(e, u(e)),
	tag: ue,
	missed_deadline: J
}, io = (e, t) => ro[e](t);
function ao(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = et.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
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
var oo = 8;
function Y({ definition: e, onClick: t, children: n }) {
	let r = ct(), i = _(null), a = _(null), [o, s] = y(!1), c = () => s(!0), l = () => s(!1);
	return w(() => {
		let e = a.current;
		if (!o || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = i.current?.getBoundingClientRect() ?? {}, a = n - e.offsetHeight > oo;
			e.style.left = `${Math.max(oo, Math.min(t, innerWidth - e.offsetWidth - oo))}px`, e.style.top = `${a ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && l(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [o, e]), !e && !t ? h(p, { children: n }) : h("span", {
		onPointerEnter: c,
		onPointerLeave: l,
		children: [h("button", {
			ref: i,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && r,
			onFocus: c,
			onBlur: l,
			onClick: t ?? c,
			children: n
		}), e && h("span", {
			ref: a,
			id: r,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function so({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = ct();
	return h("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [h("header", { children: [
			h("h2", {
				id: o,
				children: h(Y, {
					definition: t,
					children: e
				})
			}),
			h("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/parts/controls.tsx
function X({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return h("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => h("option", {
			value: e,
			children: t
		}, e))
	});
}
function co({ label: e, value: t, options: n, onChange: r }) {
	let i = ct();
	return h("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => h("label", { children: [h("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/parts/Table.tsx
var lo = 100;
function uo({ cell: { text: e, href: t, heat: n } }) {
	return h(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && h(a, { size: "small" }),
			e,
			n && h("span", {
				class: "unseen",
				children: [", ", T("target.missed")]
			})
		]
	});
}
function es({ label: e, name: t, columns: n, rows: r, total: i, sort: a, bars: o }) {
	let [s, c] = y(lo), l = a ? ua(r, n, a.order) : r, u = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), d = (e) => e.map((e, t) => h("td", {
		"data-metric": n[t]?.key,
		children: h(uo, { cell: e })
	}, t)), f = ({ key: e, title: t, definition: n }) => {
		let r = a?.order === e ? "ascending" : a?.order === `-${e}` ? "descending" : void 0;
		return h("th", {
			scope: "col",
			"aria-sort": r,
			children: h(Y, {
				definition: n,
				onClick: a && (() => a.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(a.order, e))),
				children: [t, r && h(ce, { size: "small" })]
			})
		}, e);
	};
	return h("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [h("table", {
			class: o ? "with-bars" : "",
			children: [
				h("thead", { children: h("tr", { children: [
					f({
						key: la,
						title: t
					}),
					o && h("td", {}),
					n.map(f)
				] }) }),
				h("tbody", { children: l.slice(0, s).map((e) => h("tr", {
					"data-id": e.key,
					children: [
						h("th", {
							scope: "row",
							children: h("bdi", { children: e.href ? h("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						o && h("td", {
							class: "bar",
							children: h("span", { style: { width: `${(e.cells[0]?.value ?? 0) / u * 100}%` } })
						}),
						d(e.cells)
					]
				}, e.key)) }),
				i && h("tfoot", { children: h("tr", { children: [
					h("th", {
						scope: "row",
						children: T("table.total")
					}),
					o && h("td", {}),
					d(i)
				] }) })
			]
		}), r.length > s && h(m, {
			small: !0,
			class: "more",
			onClick: () => c(s + lo),
			children: T("table.more", { count: r.length - s })
		})]
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function ts({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = T(a === "tag" ? "table.tagged" : t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), f = l.flatMap((e) => e === "service_level" && u ? [e, Z] : [e]), p = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? d(n, t.name) : io(a, n),
			href: r ? `?${q({
				...S.value,
				[a]: n
			})}` : void 0,
			cells: f.map((r) => r === Z ? rs(e, t) : e.cell(r, t, ns(e, n), e.targetOf(t)))
		};
	}), m = f.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), g = [...f, la].flatMap((e) => [`-${e}`, e]), _ = t === e.tab.tables[0] ? "sort" : "sort2", ee = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), v = !e.tab.tilesFromTable && !r.filters[a], y = [(a === "tag" || a === "missed_deadline") && T("table.overlap"), v && (a === "queue" || a === "agent" || a === "tag") && T(`table.without.${a}`)];
	return h(so, {
		title: c,
		half: n,
		note: y.filter(Boolean).join(" "),
		controls: o.length > 1 && h(co, {
			label: T("by"),
			value: G([a, ...o], S.value.by),
			options: o.map((e) => [e, T(`one.${e}`)]),
			onChange: (e) => b({ by: e })
		}),
		children: p.length ? h(es, {
			label: c,
			name: T(`one.${a}`),
			columns: f.map((t) => t === Z ? {
				key: t,
				title: T(Z)
			} : e.column(t)),
			rows: p,
			total: p.length > 1 ? m : void 0,
			sort: {
				order: G(g, S.value[_]),
				onOrder: (e) => b({ [_]: e })
			},
			bars: t.bars
		}) : h("p", { children: T(ee ? "table.noTime" : "table.empty") })
	});
}
function ns({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function rs(e, t) {
	let n = e.targetOf(t);
	if (n === null) return {
		value: n,
		text: ""
	};
	let r = k(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: T("target.within", {
			target: ln(n, "ratio"),
			time: r
		})
	};
}
// src/reports/logic/verdict.ts
var is = {
	up: [
		"service_level",
		"csat",
		"mean_score",
		"survey_response_rate",
		"acceptance_rate",
		"bot_containment"
	],
	down: [
		"asa",
		"average_wait",
		"longest_wait",
		"abandon_rate",
		"aht",
		"first_response_time",
		"response_time",
		"resolution_time"
	]
};
// src/reports/parts/Tiles.tsx
function as({ view: e }) {
	return h("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => h(os, {
			view: e,
			metric: t
		}, t))
	});
}
function os({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && ln(e.target, a);
	return h("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			h("dt", { children: h(Y, {
				definition: r,
				children: n
			}) }),
			h("dd", {
				class: "big",
				children: [h(uo, { cell: i }), a === "duration" && i.value !== null && h("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			h("dd", { children: h(ss, {
				metric: t,
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && h("dd", { children: T(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function ss({ metric: e, current: t, previous: n, kind: r }) {
	if (n === null || n === 0 && r === "count" && t !== 0) return h(p, { children: T("change.none") });
	let { direction: i, amount: a = "", isPoints: o } = un(t, n, r) ?? {};
	if (i === "same") return h(p, { children: T("change.same") });
	let s = i && function(e, t) {
		return is[t].includes(e) ? "better" : is[t === "up" ? "down" : "up"].includes(e) ? "worse" : void 0;
	}(e, i);
	return h(p, { children: [
		i && h("b", {
			class: s,
			title: s && T(`change.${s}`),
			children: [
				h("span", {
					"aria-hidden": "true",
					children: i === "up" ? "↑" : "↓"
				}),
				h("span", {
					class: "unseen",
					children: T(`change.${i}`)
				}),
				" ",
				o ? T("change.points", { amount: a }) : a,
				s && h("span", {
					class: "unseen",
					children: [
						" (",
						T(`change.${s}`),
						")"
					]
				})
			]
		}),
		" ",
		T("change.from", { value: k(n, r) })
	] });
}
// src/reports/Body.tsx
var cs = e(async () => (await x(async () => {
	let { Unanswered: e } = await import("./parts-Unanswered.js");
	return { Unanswered: e };
}, __vite__mapDeps([7,2,3,8]), import.meta.url)).Unanswered), ls = e(async () => (await x(async () => {
	let { Comments: e } = await import("./parts-Comments.js");
	return { Comments: e };
}, __vite__mapDeps([9,2,3,10]), import.meta.url)).Comments), us = 9e5;
function ds({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return h("div", {
		class: "report-body",
		"aria-busy": t,
		children: [h(tc, { data: n }), i ? h(Q, {
			title: T("empty.title"),
			text: T(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : h(ec, { view: e }, n.selection.tab)]
	});
}
function ec({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: a } = e.tab, o = n.length && !t ? 1 : 0, s = a.slice(o).filter((e) => e !== "bot_lookups"), { selection: c, total: l } = e.data, u = c.tab === "satisfaction";
	return h(p, { children: [
		h(as, { view: e }),
		t && h(tn, {
			view: e,
			volume: t
		}),
		n.length > 0 && h(en, { view: e }),
		a.slice(0, o).map((t) => h(ut, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && h(dt, {
			view: e,
			metrics: r
		}),
		i.map((t) => h(ts, {
			view: e,
			layout: t,
			half: u
		}, t.title)),
		s.map((t) => h(ut, {
			view: e,
			metric: t,
			half: u || s.length > 1
		}, t)),
		Object.keys(l.breakdowns.bot_lookups ?? {}).length > 0 && h(p, { children: [h(ut, {
			view: e,
			metric: "bot_lookups",
			half: !1
		}), h(cs, { selection: c })] }),
		c.tab === "satisfaction" && !!l.metrics.survey_answers && h(ls, { selection: c }, q(K(c)))
	] });
}
function tc({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: a } = e, o = dn(i, a), s = n.as_of ? Date.parse(n.as_of) : null, c = s === null ? "" : er(s, a), l = Date.parse(n.to), u = s !== null && s < l && r - s > us;
	return h(p, { children: [
		h("p", {
			class: "report-period soft small-text",
			children: [h("span", { children: t ? T("period.compared", {
				period: o,
				previous: dn(t, a)
			}) : o }), h("span", { children: [
				c && T("period.asOf", { time: c }),
				" ",
				na(Date.parse(n.from), l, r) && T("period.provisional")
			] })]
		}),
		n.backfilling && h("p", {
			class: "report-notice",
			children: T("backfilling")
		}),
		u && h("p", {
			class: "report-notice",
			children: T("delayed", { time: c })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return h("div", {
		class: "report-state",
		role: "status",
		children: [
			h("h2", { children: e }),
			h("p", { children: t }),
			n
		]
	});
}
// src/reports/logic/waits.ts
var nc = "average_wait", rc = (e) => e.includes("longest_wait") ? [...e, nc] : e;
function ic(e) {
	let { metrics: t } = e;
	return t.longest_wait === 0 && (t[nc] ?? null) === null ? {
		...e,
		metrics: {
			...t,
			longest_wait: null
		}
	} : e;
}
var ac = (e) => ({
	...e,
	total: ic(e.total),
	rows: e.rows.map(ic)
}), oc = 6e4;
async function sc(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: f, tilesFromTable: p } = U[e.tab], m = li(n, t, r), h = (t, n) => {
		let r = {
			...K(e),
			...n,
			metrics: [...new Set(rc(t))].join()
		};
		return ne("GET /v1/statistics", {
			query: r,
			timeoutMs: oc
		}).then(ac);
	}, g = [
		...o,
		...s,
		...d
	], _ = [
		...l,
		...c?.bars ?? [],
		...c?.more ?? []
	], ee = u.length ? { of: a } : {
		of: a,
		service: "",
		channel: ""
	}, [v, y, te, b, re] = await Promise.all([
		h([...g, ...u.flatMap(({ columns: e }) => e)], ee),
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
	]), [ie, ae] = p ? [v.total, b?.total] : [y.total, te?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: v,
		series: y,
		previousSeries: te,
		weekdays: re,
		total: ie,
		previousTotal: ae
	};
}
// src/reports/parts/Downloads.tsx
var cc = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], lc = {
	csv: "CSV",
	parquet: "Parquet"
};
async function uc(e, n) {
	let i = () => Promise.reject(new t(0)), a = { Authorization: `Bearer ${f.peek()?.token}` }, o = await fetch(new URL(e, r), { headers: a }).catch(i);
	if (!o.ok) throw new t(o.status, await o.json().catch(() => null));
	let s = URL.createObjectURL(await o.blob().catch(i));
	Object.assign(document.createElement("a"), {
		href: s,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(s), 6e4);
}
function dc({ selection: e, run: t }) {
	let { range: n, zone: r, group: i, step: a, filters: o } = e, s = (e, r, i, a) => h("div", {
		class: "row",
		children: [h("span", {
			class: "grow",
			children: e
		}), Object.entries(lc).map(([o, s]) => {
			let c = `${i}?${q({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => uc(c, `${r}_${n.from}_${n.to}.${o}`);
			return h(m, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => t(l),
				children: s
			}, o);
		})]
	}, r), l = (t, n, r) => s(t, `report-by-${n}`, "v1/statistics", {
		...K(e),
		...r
	}), u = {
		from: n.from,
		to: n.to,
		zone: r,
		unit: o.unit
	};
	return h(c, {
		label: T("download"),
		icon: ie,
		worded: !0,
		children: [
			h("p", { children: T("download.report") }),
			l(T("download.table", { dimension: T(`one.${i}`) }), i, { of: i }),
			l(T("download.series"), a, { step: a }),
			C.value && h("p", { children: T("download.datasets") }),
			C.value && cc.map((e) => s(T(`download.${e}`), e, "v1/statistics/export", {
				...u,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => b(e, { step: !0 }), el = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function tl({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: o } = e, s = new Set([
		t,
		...el,
		r
	]);
	return h("div", {
		class: "report-filters",
		role: "group",
		"aria-label": T("filters"),
		children: [
			h(nl, { selection: e }),
			U[n].filters.map((e) => h(rl, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && h(m, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(ra.map((e) => [e, ""]))),
				children: T("filters.clear")
			}),
			h("span", { class: "grow" }),
			oa(n) && (n === "queues" || a) && h(X, {
				label: T("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", T("threshold.configured")], ...W.map((e) => [e, T("threshold.within", { time: k(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			h(X, {
				label: T("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			h(co, {
				label: T("time"),
				value: i,
				options: [["clock", T("time.clock")], ["business", T("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function nl({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => h("input", {
		type: "date",
		class: "field",
		"aria-label": T(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => F(t) && b({
			...n,
			[e]: t
		})
	});
	return h(p, { children: [h(X, {
		label: T("range"),
		value: e,
		options: [...ai, "custom"].map((e) => [e, T(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function rl({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !C.value ? [] : ao(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, io(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), h(X, {
		label: T(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", T(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var il = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, al = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, ol = [
	"signed_in_time",
	"busy_time",
	"available_time",
	"not_ready_time",
	"not_ready_reasons"
], sl = class {
	constructor(e, t) {
		this.data = e, this.tab = U[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = at(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return il[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = on(e) || this.metrics.get(e)?.definition;
		return {
			key: e,
			title: T(`metric.${e}`),
			definition: t
		};
	}
	cell(e, t, n, r = this.target) {
		let i = t?.metrics[e] ?? null;
		return {
			...this.linked(e, i, n),
			heat: e === "service_level" ? te(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = al[e], a = t !== null && (t > 0 || r !== "count" && !i), o = T(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...K(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ol.includes(e) ? cn(t) : k(t, r),
			href: c ? `${st("history")}?${q(s)}` : void 0
		};
	}
	part(e, t, n) {
		let r = `${T(`metric.${e}`)}: ${n}`;
		return this.linked(e, this.data.total.breakdowns[e]?.[t] ?? 0, {
			...this.totalScope,
			part: t,
			label: r
		});
	}
}, cl = 6e4, ll = 1e4, ul = 31;
function dl() {
	let e = f.value;
	return e ? h(eu, { who: e }, e.agent) : h(re, {});
}
function eu({ who: e }) {
	let t = se(() => new oe(e, {
		store: new ae("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void ee()
	}), []);
	w(() => (t.start(), () => t.stop()), []);
	let n = rt(!1), r = l(() => nu(n, ne("GET /v1/statistics/metrics", {})), "");
	return h(g, {
		page: "reports",
		socket: t,
		children: h("main", {
			class: "reports",
			onClick: tu,
			children: r.data.value ? h(iu, { catalog: r.data.value }) : h(p, { children: [h("h1", { children: T("title") }), r.problem.value ? h(su, { problem: r.problem.value }) : h(au, { isRetrying: n.value })] })
		})
	});
}
function tu(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(S.value).map((e) => [e, ""]);
	b(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function nu(e, n) {
	try {
		let t = await n;
		return e.value = !1, t;
	} catch (n) {
		throw e.value = n instanceof t && n.retryable, n;
	}
}
function ru(e) {
	let t = rt(!1), [n, r] = y(0), { data: i, problem: a } = l(async () => e.error ? null : nu(t, sc(e, s.now())), JSON.stringify(e), n), o = _(null);
	return (i.value || a.value) && (o.current = i.value), w(() => {
		let { series: n, now: a = 0 } = i.value ?? {}, o = n && Date.parse(n.to) > a - 864e5, s = L(e.range.from, e.range.to) <= ul;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? ll : cl);
		return () => clearInterval(c);
	}, [i.value]), {
		loaded: o.current,
		isBusy: !i.value,
		problem: a.value,
		isRetrying: t.value
	};
}
function iu({ catalog: e }) {
	let t = ca(S.value, {
		zone: e.zone,
		now: s.now(),
		isSupervisor: C.value
	}), { loaded: n, isBusy: r, problem: i, isRetrying: a } = ru(t), c = o(ou), l = () => t.error ? h(Q, {
		title: T("error.title"),
		text: T(`error.${t.error}`, { count: z })
	}) : i ? h(su, { problem: i }) : n ? h(ds, {
		view: new sl(n, e),
		isBusy: r
	}) : h(au, { isRetrying: a }), u = [n && a && T("retrying"), c.error.value && T("download.failed", { reason: c.error.value })];
	return h(p, { children: [
		h("header", { children: [
			h("h1", { children: T("title") }),
			h("nav", {
				class: "report-tabs",
				"aria-label": T("title"),
				children: aa(C.value).map((e) => h("a", {
					href: `?${q({
						...S.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: T(e === "agents" && !C.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			h("span", {
				class: "soft",
				role: "status",
				children: c.busy.value && T("download.busy")
			}),
			e.sample && h("span", {
				class: "chip",
				children: T("sample")
			}),
			!t.error && h(dc, {
				selection: t,
				run: c.run
			})
		] }),
		h(tl, {
			selection: t,
			defaultZone: e.zone
		}),
		u.some(Boolean) && h("p", {
			class: "report-notice",
			role: "alert",
			children: u.filter(Boolean).join(" ")
		}),
		l()
	] });
}
function au({ isRetrying: e }) {
	return h("p", {
		class: "report-state",
		role: "status",
		children: T(e ? "retrying" : "loading")
	});
}
function ou(e) {
	return e.status === 403 ? T("error.forbidden") : e.code === "malformed_query" ? T("error.query", { detail: lt(e.detail ?? "") }) : n(e);
}
function su({ problem: e }) {
	return e.code === "level_too_low" ? h(Q, {
		title: T("level.title"),
		text: T("level.text")
	}) : h(Q, {
		title: T("error.title"),
		text: ou(e.details),
		children: location.search && h("a", {
			href: "?",
			children: T("error.reset")
		})
	});
}
export { ar as C, k as S, er as _, Y as a, rr as b, da as c, q as d, W as f, nr as g, ri as h, so as i, K as l, di as m, es as n, no as o, na as p, X as r, to as s, dl as t, G as u, tr as v, T as w, ir as x, ln as y };
