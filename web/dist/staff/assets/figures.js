const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./charts-Breakdown.js","./Chart.js","./shared.js","./shared.css","./scales.js","./charts-HeatMap.js","./charts-Trends.js","./parts-Unanswered.js","./Unanswered.css","./parts-Comments.js","./Comments.css"])))=>i.map(i=>d[i]);
import { $t as e, A as t, Bn as n, Dn as r, Dr as i, En as a, Er as o, F as s, Fn as c, I as l, L as u, M as d, Pn as f, Qn as p, Rn as m, Sr as h, Tr as g, Un as _, Wn as ee, _ as v, bt as te, cn as y, cr as ne, d as re, f as b, fn as ie, fr as ae, h as oe, hn as se, m as ce, nn as x, nt as le, on as ue, p as S, qn as C, rn as de, sn as et, sr as w, u as tt, un as nt, ur as rt, v as it, vn as at, wr as T, xn as ot, yr as st, yt as ct } from "./shared.js";
// src/reports/charts/deferred.ts
var E = d(async () => (await w(async () => {
	let { Breakdown: e } = await import("./charts-Breakdown.js");
	return { Breakdown: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).Breakdown), lt = d(async () => (await w(async () => {
	let { HeatMap: e } = await import("./charts-HeatMap.js");
	return { HeatMap: e };
}, __vite__mapDeps([5,2,3,4]), import.meta.url)).HeatMap), ut = d(async () => (await w(async () => {
	let { Trend: e } = await import("./charts-Trends.js");
	return { Trend: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Trend), dt = d(async () => (await w(async () => {
	let { Volume: e } = await import("./charts-Trends.js");
	return { Volume: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Volume), D = {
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
	"comments.loading": "Loading comments…",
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
	"metric.offers_missed": "Offers missed",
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
}, O = ne(D, { de: () => w(() => import("./reports-de.js"), [], import.meta.url) }), en = (e) => e in D, tn = Object.keys(D).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), nn = ne(Object.fromEntries(tn.map((e) => [e, ""])), { de: () => w(() => import("./reports-definitions-de.js"), [], import.meta.url) }), k = 36e5, rn = new Map();
function an(e, t) {
	let n = `${rt.value} ${JSON.stringify(t)}`;
	return rn.has(n) || rn.set(n, new e(rt.value, t)), rn.get(n);
}
var A = (e, t, n = {}) => an(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function j(e, t) {
	return e === null ? "–" : t === "duration" ? p(Math.round(e / 1e3)) : t === "ratio" ? A(e, 1, { style: "percent" }) : A(e, t === "count" ? 0 : 2);
}
var on = (e) => j(e, "duration").padStart(7, "0:00:00");
function sn(e, t) {
	return t === "ratio" ? A(e, 0, { style: "percent" }) : t === "duration" && e >= k ? `${A(e / k, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? j(e, t) : A(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function cn(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? j(e && e / t, "ratio") : n === "ratio" ? A(e * 100, 1) : A(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) || j(e, n) === j(t, n) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var M = (e, t) => an(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), N = {
	day: "numeric",
	month: "short"
};
function ln({ from: e, to: t }, n) {
	return (e.includes("T") ? M(n, {
		...N,
		...C
	}) : M("UTC", {
		...N,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var un = (e, t) => M(t, {
	...N,
	...C
}).format(e);
function dn(e, t, n, r) {
	if (n === "month") return M(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return M(r, N).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...C,
		timeZoneName: "shortOffset"
	};
	return M(r, {
		weekday: "short",
		...N,
		...i
	}).format(e);
}
var er = (e) => M("UTC", C).format(e * k);
function tr(e) {
	let t = M("UTC", { hour: "numeric" });
	return t.resolvedOptions().hour12 ? t.format(e * k) : String(e).padStart(2, "0");
}
function nr(e, t, n, r) {
	if (t === "month") return M(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? M(n, C).format(e) : "";
	return i && (r || i !== er(0)) ? i : M(n, N).format(e);
}
var rr = (e) => M("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e)), ir = 6e4, P = 864e5, F = (e) => new Date(`${e}T00:00:00Z`), I = (e) => new Date(e).toISOString().slice(0, 10), L = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+F(e)) && I(+F(e)) === e, R = (e, t) => I(+F(e) + t * P), z = (e, t) => (+F(t) - F(e)) / P + 1, ar = (e) => R(e, -((F(e).getUTCDay() + 6) % 7));
function B(e, t = 0) {
	let n = F(e);
	return I(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var or = (e) => R(B(e, 1), -1), sr = new Map();
function cr(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = sr.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return sr.set(e, r), r;
}
function lr(e) {
	try {
		return cr(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function ur(e, t) {
	let n = cr(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function dr(e, t) {
	let n = ur(e, t);
	return {
		date: I(n),
		minutes: n % P / ir
	};
}
function ei(e, t, n) {
	let r = +F(e) + t * ir, i = (e) => r - (ur(e, n) - e), a = i(r - P);
	return [a, i(r + P)].find((e) => ur(e, n) === r) ?? a;
}
var ti = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, V = 1100, H = (e) => (t) => ({
	from: R(t, 1 - e),
	to: t,
	back: { days: e }
}), ni = {
	today: H(1),
	yesterday: (e) => H(1)(R(e, -1)),
	"7d": H(7),
	"30d": H(30),
	"90d": H(90),
	week: (e) => ({
		from: ar(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => H(7)(R(ar(e), -1)),
	month: (e) => ({
		from: B(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => ai(B(e, -1), R(B(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, ri = Object.keys(ni), ii = (e, t) => ni[e](t);
function ai(e, t) {
	let n = z(e, t);
	return {
		from: e,
		to: t,
		back: e === B(e) && t === or(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function oi(e, t) {
	return "days" in t ? R(e, -t.days) : R(B(e, -t.months), Number(e.slice(8)) - 1);
}
function si({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = dr(r, i);
	if (a < e) return null;
	let s = {
		from: oi(e, n),
		to: R(e, -1)
	}, c = oi(a, n);
	if (a > t || c > s.to) return s;
	let l = ei(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: ti(ei(s.from, 0, i)),
		to: ti(l)
	};
}
var ci = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], li = {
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
		V
	],
	month: [
		32,
		V,
		V
	]
};
function ui({ from: e, to: t }) {
	let n = z(e, t);
	return ci.filter((e) => n >= li[e][0] && n <= li[e][2]);
}
var di = ({ from: e, to: t }) => ci.find((n) => z(e, t) <= li[n][1]) ?? "month", ea = 9e5, ta = (e, t, n) => e <= n && t > n - ea, na = [
	"unit",
	"service",
	"queue",
	"channel",
	"agent",
	"bot",
	"tag",
	"missed_deadline"
], U = [
	"unit",
	"service",
	"queue",
	"channel"
], ra = {
	overview: {
		filters: U,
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
		filters: U,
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
		filters: [...U, "agent"],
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
				"offers_missed",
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
		filters: U,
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
			...U,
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
			...U,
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
}, W = ra, ia = (e) => e ? Object.keys(ra) : ["agents", "satisfaction"], aa = [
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
], G = (e, t) => e.find((e) => e === t) ?? e[0], oa = (e) => W[e].tiles.includes("service_level");
function sa({ from: e, to: t }) {
	return !L(e) || !L(t) ? "dates" : t < e ? "reversed" : z(e, t) > 1100 ? "long" : null;
}
function ca(e, t) {
	let n = G(ia(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = dr(t.now, lr(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : G(["7d", ...ri], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? sa(c) : null, u = s === "custom" ? l ? c : ai(c.from, o) : ii(s, i), d = W[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: G([di(u), ...ui(u)], e.step),
		group: G(t.isSupervisor ? W[n].groups : ["agent", ...W[n].groups], e.by),
		time: G(["clock", "business"], e.time),
		threshold: oa(n) ? G(["", ...aa], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: lr(r) ? l : "zone"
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
	return en(t) ? O(t) : _(e);
}
var eo = [
	"none",
	"other",
	"no_answer",
	"external_work"
], to = (e) => eo.includes(e) ? J(e) : _(e), no = (e) => J(`lookup.${e}`), ro = {
	unit: (e) => _(e, y.value?.units.find(({ unit: t }) => t === e)?.title),
	service: se,
	queue: ie,
	channel: (e) => e === "web" && !ue(e) ? J(e) : et(e),
	agent: de,
	bot: (e) => _(e, de(e)),
	tag: at,
	missed_deadline: J
}, io = (e, t) => ro[e](t);
function ao(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = y.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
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
	let r = T(), a = h(null), s = h(null), [c, l] = g(!1), u = () => l(!0), d = () => l(!1);
	return o(() => {
		let e = s.current;
		if (!c || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = a.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > oo;
			e.style.left = `${Math.max(oo, Math.min(t, innerWidth - e.offsetWidth - oo))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && d(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [c, e]), !e && !t ? x(i, { children: n }) : x("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [x("button", {
			ref: a,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && r,
			onFocus: u,
			onBlur: d,
			onClick: t ?? u,
			children: n
		}), e && x("span", {
			ref: s,
			id: r,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function so({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = T();
	return x("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [x("header", { children: [
			x("h2", {
				id: o,
				children: x(Y, {
					definition: t,
					children: e
				})
			}),
			x("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/parts/controls.tsx
function X({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return x("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => x("option", {
			value: e,
			children: t
		}, e))
	});
}
function co({ label: e, value: t, options: n, onChange: r }) {
	let i = T();
	return x("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => x("label", { children: [x("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/parts/Table.tsx
var lo = 100;
function uo({ cell: { text: t, href: n, heat: r } }) {
	return x(n ? "a" : "span", {
		class: `value ${r ?? ""}`,
		href: n,
		children: [
			r && x(e, { size: "small" }),
			t,
			r && x("span", {
				class: "unseen",
				children: [", ", O("target.missed")]
			})
		]
	});
}
function es({ label: e, name: t, columns: n, rows: r, total: i, sort: a, bars: o }) {
	let [s, c] = g(lo), l = a ? ua(r, n, a.order) : r, u = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), d = (e) => e.map((e, t) => x("td", {
		"data-metric": n[t]?.key,
		children: x(uo, { cell: e })
	}, t)), f = ({ key: e, title: t, definition: n }) => {
		let r = a?.order === e ? "ascending" : a?.order === `-${e}` ? "descending" : void 0;
		return x("th", {
			scope: "col",
			"aria-sort": r,
			children: x(Y, {
				definition: n,
				onClick: a && (() => a.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(a.order, e))),
				children: [t, r && x(ct, { size: "small" })]
			})
		}, e);
	};
	return x("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [x("table", {
			class: o ? "with-bars" : "",
			children: [
				x("thead", { children: x("tr", { children: [
					f({
						key: la,
						title: t
					}),
					o && x("td", {}),
					n.map(f)
				] }) }),
				x("tbody", { children: l.slice(0, s).map((e) => x("tr", {
					"data-id": e.key,
					children: [
						x("th", {
							scope: "row",
							children: x("bdi", { children: e.href ? x("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						o && x("td", {
							class: "bar",
							children: x("span", { style: { width: `${(e.cells[0]?.value ?? 0) / u * 100}%` } })
						}),
						d(e.cells)
					]
				}, e.key)) }),
				i && x("tfoot", { children: x("tr", { children: [
					x("th", {
						scope: "row",
						children: O("table.total")
					}),
					o && x("td", {}),
					d(i)
				] }) })
			]
		}), r.length > s && x(le, {
			small: !0,
			class: "more",
			onClick: () => c(s + lo),
			children: O("table.more", { count: r.length - s })
		})]
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function ts({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = O(a === "tag" ? "table.tagged" : t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), d = l.flatMap((e) => e === "service_level" && u ? [e, Z] : [e]), f = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? _(n, t.name) : io(a, n),
			href: r ? `?${q({
				...S.value,
				[a]: n
			})}` : void 0,
			cells: d.map((r) => r === Z ? rs(e, t) : e.cell(r, t, ns(e, n), e.targetOf(t)))
		};
	}), p = d.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), m = [...d, la].flatMap((e) => [`-${e}`, e]), h = t === e.tab.tables[0] ? "sort" : "sort2", g = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), ee = !e.tab.tilesFromTable && !r.filters[a], v = [(a === "tag" || a === "missed_deadline") && O("table.overlap"), ee && (a === "queue" || a === "agent" || a === "tag") && O(`table.without.${a}`)];
	return x(so, {
		title: c,
		half: n,
		note: v.filter(Boolean).join(" "),
		controls: o.length > 1 && x(co, {
			label: O("by"),
			value: G([a, ...o], S.value.by),
			options: o.map((e) => [e, O(`one.${e}`)]),
			onChange: (e) => b({ by: e })
		}),
		children: f.length ? x(es, {
			label: c,
			name: O(`one.${a}`),
			columns: d.map((t) => t === Z ? {
				key: t,
				title: O(Z)
			} : e.column(t)),
			rows: f,
			total: f.length > 1 ? p : void 0,
			sort: {
				order: G(m, S.value[h]),
				onOrder: (e) => b({ [h]: e })
			},
			bars: t.bars
		}) : x("p", { children: O(g ? "table.noTime" : "table.empty") })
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
	let r = j(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: O("target.within", {
			target: sn(n, "ratio"),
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
	return x("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => x(os, {
			view: e,
			metric: t
		}, t))
	});
}
function os({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && sn(e.target, a);
	return x("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			x("dt", { children: x(Y, {
				definition: r,
				children: n
			}) }),
			x("dd", {
				class: "big",
				children: [x(uo, { cell: i }), a === "duration" && i.value !== null && x("small", { children: [" ", i.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			x("dd", { children: x(ss, {
				metric: t,
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && x("dd", { children: O(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function ss({ metric: e, current: t, previous: n, kind: r }) {
	if (n === null || n === 0 && r === "count" && t !== 0) return x(i, { children: O("change.none") });
	let { direction: a, amount: o = "", isPoints: s } = cn(t, n, r) ?? {};
	if (a === "same") return x(i, { children: O("change.same") });
	let c = a && function(e, t) {
		return is[t].includes(e) ? "better" : is[t === "up" ? "down" : "up"].includes(e) ? "worse" : void 0;
	}(e, a);
	return x(i, { children: [
		a && x("b", {
			class: c,
			title: c && O(`change.${c}`),
			children: [
				x("span", {
					"aria-hidden": "true",
					children: a === "up" ? "↑" : "↓"
				}),
				x("span", {
					class: "unseen",
					children: O(`change.${a}`)
				}),
				" ",
				s ? O("change.points", { amount: o }) : o,
				c && x("span", {
					class: "unseen",
					children: [
						" (",
						O(`change.${c}`),
						")"
					]
				})
			]
		}),
		" ",
		O("change.from", { value: j(n, r) })
	] });
}
// src/reports/Body.tsx
var cs = d(async () => (await w(async () => {
	let { Unanswered: e } = await import("./parts-Unanswered.js");
	return { Unanswered: e };
}, __vite__mapDeps([7,2,3,8]), import.meta.url)).Unanswered), ls = d(async () => (await w(async () => {
	let { Comments: e } = await import("./parts-Comments.js");
	return { Comments: e };
}, __vite__mapDeps([9,2,3,10]), import.meta.url)).Comments), us = 9e5;
function ds({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return x("div", {
		class: "report-body",
		"aria-busy": t,
		children: [x(tc, { data: n }), i ? x(Q, {
			title: O("empty.title"),
			text: O(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : x(ec, { view: e }, n.selection.tab)]
	});
}
function ec({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: a, breakdowns: o } = e.tab, s = n.length && !t ? 1 : 0, c = o.slice(s).filter((e) => e !== "bot_lookups"), { selection: l, total: u } = e.data, d = l.tab === "satisfaction";
	return x(i, { children: [
		x(as, { view: e }),
		t && x(dt, {
			view: e,
			volume: t
		}),
		n.length > 0 && x(ut, { view: e }),
		o.slice(0, s).map((t) => x(E, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && x(lt, {
			view: e,
			metrics: r
		}),
		a.map((t) => x(ts, {
			view: e,
			layout: t,
			half: d
		}, t.title)),
		c.map((t) => x(E, {
			view: e,
			metric: t,
			half: d || c.length > 1
		}, t)),
		Object.keys(u.breakdowns.bot_lookups ?? {}).length > 0 && x(i, { children: [x(E, {
			view: e,
			metric: "bot_lookups",
			half: !1
		}), x(cs, { selection: l })] }),
		l.tab === "satisfaction" && !!u.metrics.survey_answers && x(ls, { selection: l }, q(K(l)))
	] });
}
function tc({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: a, zone: o } = e, s = ln(a, o), c = n.as_of ? Date.parse(n.as_of) : null, l = c === null ? "" : un(c, o), u = Date.parse(n.to), d = c !== null && c < u && r - c > us;
	return x(i, { children: [
		x("p", {
			class: "report-period soft small-text",
			children: [x("span", { children: t ? O("period.compared", {
				period: s,
				previous: ln(t, o)
			}) : s }), x("span", { children: [
				l && O("period.asOf", { time: l }),
				" ",
				ta(Date.parse(n.from), u, r) && O("period.provisional")
			] })]
		}),
		n.backfilling && x("p", {
			class: "report-notice",
			children: O("backfilling")
		}),
		d && x("p", {
			class: "report-notice",
			children: O("delayed", { time: l })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return x("div", {
		class: "report-state",
		role: "status",
		children: [
			x("h2", { children: e }),
			x("p", { children: t }),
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
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: f, tilesFromTable: p } = W[e.tab], m = si(n, t, r), h = (t, n) => {
		let r = {
			...K(e),
			...n,
			metrics: [...new Set(rc(t))].join()
		};
		return ot("GET /v1/statistics", {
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
	}, [v, te, y, ne, re] = await Promise.all([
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
	]), [b, ie] = p ? [v.total, ne?.total] : [te.total, y?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: v,
		series: te,
		previousSeries: y,
		weekdays: re,
		total: b,
		previousTotal: ie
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
async function uc(e, t) {
	let i = () => Promise.reject(new c(0)), a = { Authorization: `Bearer ${r.peek()?.token}` }, o = await fetch(new URL(e, n), { headers: a }).catch(i);
	if (!o.ok) throw new c(o.status, await o.json().catch(() => null));
	let s = URL.createObjectURL(await o.blob().catch(i));
	Object.assign(document.createElement("a"), {
		href: s,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(s), 6e4);
}
function dc({ selection: e, run: n }) {
	let { range: r, zone: i, group: o, step: s, filters: c } = e, l = (e, t, i, a) => x("div", {
		class: "row",
		children: [x("span", {
			class: "grow",
			children: e
		}), Object.entries(lc).map(([o, s]) => {
			let c = `${i}?${q({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => uc(c, `${t}_${r.from}_${r.to}.${o}`);
			return x(le, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => n(l),
				children: s
			}, o);
		})]
	}, t), u = (t, n, r) => l(t, `report-by-${n}`, "v1/statistics", {
		...K(e),
		...r
	}), d = {
		from: r.from,
		to: r.to,
		zone: i,
		unit: c.unit
	};
	return x(t, {
		label: O("download"),
		icon: te,
		worded: !0,
		children: [
			x("p", { children: O("download.report") }),
			u(O("download.table", { dimension: O(`one.${o}`) }), o, { of: o }),
			u(O("download.series"), s, { step: s }),
			a.value && x("p", { children: O("download.datasets") }),
			a.value && cc.map((e) => l(O(`download.${e}`), e, "v1/statistics/export", {
				...d,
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
	return x("div", {
		class: "report-filters",
		role: "group",
		"aria-label": O("filters"),
		children: [
			x(nl, { selection: e }),
			W[n].filters.map((e) => x(rl, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && x(le, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(na.map((e) => [e, ""]))),
				children: O("filters.clear")
			}),
			x("span", { class: "grow" }),
			oa(n) && (n === "queues" || a) && x(X, {
				label: O("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", O("threshold.configured")], ...aa.map((e) => [e, O("threshold.within", { time: j(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			x(X, {
				label: O("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			x(co, {
				label: O("time"),
				value: i,
				options: [["clock", O("time.clock")], ["business", O("time.business")]],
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
	}, r = (e) => x("input", {
		type: "date",
		class: "field",
		"aria-label": O(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => L(t) && b({
			...n,
			[e]: t
		})
	});
	return x(i, { children: [x(X, {
		label: O("range"),
		value: e,
		options: [...ri, "custom"].map((e) => [e, O(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function rl({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !a.value ? [] : ao(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, io(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), x(X, {
		label: O(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", O(`all.${e}`)], ...i],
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
		this.data = e, this.tab = W[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = tt(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return il[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = nn(e) || this.metrics.get(e)?.definition;
		return {
			key: e,
			title: O(`metric.${e}`),
			definition: t
		};
	}
	cell(e, t, n, r = this.target) {
		let i = t?.metrics[e] ?? null;
		return {
			...this.linked(e, i, n),
			heat: e === "service_level" ? re(i, r) : ""
		};
	}
	linked(e, t, n) {
		let r = this.kind(e), i = al[e], a = t !== null && (t > 0 || r !== "count" && !i), o = O(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...K(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ol.includes(e) ? on(t) : j(t, r),
			href: c ? `${it("history")}?${q(s)}` : void 0
		};
	}
	part(e, t, n) {
		let r = `${O(`metric.${e}`)}: ${n}`;
		return this.linked(e, this.data.total.breakdowns[e]?.[t] ?? 0, {
			...this.totalScope,
			part: t,
			label: r
		});
	}
}, cl = 6e4, ll = 1e4, ul = 31;
function dl() {
	let e = r.value;
	return e ? x(eu, { who: e }, e.agent) : x(oe, {});
}
function eu({ who: e }) {
	let t = st(() => new ce(e, {
		store: new f("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void nt()
	}), []);
	o(() => (t.start(), () => t.stop()), []);
	let n = ae(!1), r = l(() => nu(n, ot("GET /v1/statistics/metrics", {})), "");
	return x(v, {
		page: "reports",
		socket: t,
		children: x("main", {
			class: "reports",
			onClick: tu,
			children: r.data.value ? x(iu, { catalog: r.data.value }) : x(i, { children: [x("h1", { children: O("title") }), r.problem.value ? x(su, { problem: r.problem.value }) : x(au, { isRetrying: n.value })] })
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
async function nu(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof c && t.retryable, t;
	}
}
function ru(e) {
	let t = ae(!1), [n, r] = g(0), { data: i, problem: a } = l(async () => e.error ? null : nu(t, sc(e, m.now())), JSON.stringify(e), n), s = h(null);
	return (i.value || a.value) && (s.current = i.value), o(() => {
		let { series: n, now: a = 0 } = i.value ?? {}, o = n && Date.parse(n.to) > a - 864e5, s = z(e.range.from, e.range.to) <= ul;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? ll : cl);
		return () => clearInterval(c);
	}, [i.value]), {
		loaded: s.current,
		isBusy: !i.value,
		problem: a.value,
		isRetrying: t.value
	};
}
function iu({ catalog: e }) {
	let t = ca(S.value, {
		zone: e.zone,
		now: m.now(),
		isSupervisor: a.value
	}), { loaded: n, isBusy: r, problem: o, isRetrying: c } = ru(t), l = s(ou), u = () => t.error ? x(Q, {
		title: O("error.title"),
		text: O(`error.${t.error}`, { count: V })
	}) : o ? x(su, { problem: o }) : n ? x(ds, {
		view: new sl(n, e),
		isBusy: r
	}) : x(au, { isRetrying: c }), d = [n && c && O("retrying"), l.error.value && O("download.failed", { reason: l.error.value })];
	return x(i, { children: [
		x("header", { children: [
			x("h1", { children: O("title") }),
			x("nav", {
				class: "report-tabs",
				"aria-label": O("title"),
				children: ia(a.value).map((e) => x("a", {
					href: `?${q({
						...S.value,
						tab: e
					})}`,
					"aria-current": e === t.tab ? "page" : void 0,
					children: O(e === "agents" && !a.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			x("span", {
				class: "soft",
				role: "status",
				children: l.busy.value && O("download.busy")
			}),
			e.sample && x("span", {
				class: "chip",
				children: O("sample")
			}),
			!t.error && x(dc, {
				selection: t,
				run: l.run
			})
		] }),
		x(tl, {
			selection: t,
			defaultZone: e.zone
		}),
		d.some(Boolean) && x("p", {
			class: "report-notice",
			role: "alert",
			children: d.filter(Boolean).join(" ")
		}),
		u()
	] });
}
function au({ isRetrying: e }) {
	return x("p", {
		class: "report-state",
		role: "status",
		children: O(e ? "retrying" : "loading")
	});
}
function ou(e) {
	return e.status === 403 ? O("error.forbidden") : e.code === "malformed_query" ? O("error.query", { detail: ee(e.detail ?? "") }) : u(e);
}
function su({ problem: e }) {
	return e.code === "level_too_low" ? x(Q, {
		title: O("level.title"),
		text: O("level.text")
	}) : x(Q, {
		title: O("error.title"),
		text: ou(e.details),
		children: location.search && x("a", {
			href: "?",
			children: O("error.reset")
		})
	});
}
export { rr as C, j as S, un as _, Y as a, tr as b, da as c, q as d, aa as f, er as g, ti as h, so as i, K as l, ui as m, es as n, no as o, ta as p, X as r, to as s, dl as t, G as u, dn as v, O as w, nr as x, sn as y };
