const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./charts-Breakdown.js","./Chart.js","./shared.js","./shared.css","./scales.js","./charts-HeatMap.js","./charts-Trends.js","./parts-Unanswered.js","./Unanswered.css","./parts-Comments.js","./Comments.css"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, A as n, Bn as r, Cn as i, Cr as a, F as o, Fn as s, I as c, L as l, Ln as u, M as d, Mn as f, Sr as p, Vn as m, Wn as h, Xt as g, Yn as _, _ as ee, _t as v, an as y, ar as b, d as te, en as ne, f as x, fn as re, gr as ie, gt as ae, h as oe, hn as se, in as ce, ir as S, jn as le, ln as ue, lr as de, m as et, p as C, rn as tt, sn as nt, sr as rt, u as it, v as at, vn as ot, wn as st, wr as w, xr as T, yr as E } from "./shared.js";
// src/reports/charts/deferred.ts
var ct = d(async () => (await S(async () => {
	let { Breakdown: e } = await import("./charts-Breakdown.js");
	return { Breakdown: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).Breakdown), lt = d(async () => (await S(async () => {
	let { HeatMap: e } = await import("./charts-HeatMap.js");
	return { HeatMap: e };
}, __vite__mapDeps([5,2,3,4]), import.meta.url)).HeatMap), ut = d(async () => (await S(async () => {
	let { Trend: e } = await import("./charts-Trends.js");
	return { Trend: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Trend), dt = d(async () => (await S(async () => {
	let { Volume: e } = await import("./charts-Trends.js");
	return { Volume: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Volume), en = {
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
}, D = b(en, { de: () => S(() => import("./reports-de.js"), [], import.meta.url) }), tn = (e) => e in en, nn = Object.keys(en).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), rn = b(Object.fromEntries(nn.map((e) => [e, ""])), { de: () => S(() => import("./reports-definitions-de.js"), [], import.meta.url) }), O = 36e5, an = new Map();
function on(e, t) {
	let n = `${rt.value} ${JSON.stringify(t)}`;
	return an.has(n) || an.set(n, new e(rt.value, t)), an.get(n);
}
var k = (e, t, n = {}) => on(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function A(e, t) {
	return e === null ? "–" : t === "duration" ? _(Math.round(e / 1e3)) : t === "ratio" ? k(e, 1, { style: "percent" }) : k(e, t === "count" ? 0 : 2);
}
var sn = (e) => A(e, "duration").padStart(7, "0:00:00");
function j(e, t) {
	return t === "ratio" ? k(e, 0, { style: "percent" }) : t === "duration" && e >= O ? `${k(e / O, 0, { maximumFractionDigits: 1 })} h` : t === "duration" ? A(e, t) : k(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function cn(e, t, n) {
	if (e === null || t === null) return null;
	let r = n === "count" || n === "duration", i = e - t;
	if (r && t === 0 && i !== 0) return null;
	let a = (e) => r ? A(e && e / t, "ratio") : n === "ratio" ? k(e * 100, 1) : k(e, 2), o = a(Math.abs(i));
	return {
		direction: o === a(0) || A(e, n) === A(t, n) ? "same" : i > 0 ? "up" : "down",
		amount: o,
		isPoints: n === "ratio"
	};
}
var M = (e, t) => on(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), N = {
	day: "numeric",
	month: "short"
};
function ln({ from: e, to: t }, n) {
	return (e.includes("T") ? M(n, {
		...N,
		...h
	}) : M("UTC", {
		...N,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var un = (e, t) => M(t, {
	...N,
	...h
}).format(e);
function dn(e, t, n, r) {
	if (n === "month") return M(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return M(r, N).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...h,
		timeZoneName: "shortOffset"
	};
	return M(r, {
		weekday: "short",
		...N,
		...i
	}).format(e);
}
var er = (e) => M("UTC", h).format(e * O);
function tr(e) {
	let t = M("UTC", { hour: "numeric" });
	return t.resolvedOptions().hour12 ? t.format(e * O) : String(e).padStart(2, "0");
}
function nr(e, t, n, r) {
	if (t === "month") return M(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? M(n, h).format(e) : "";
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
	return tn(t) ? D(t) : r(e);
}
var eo = [
	"none",
	"other",
	"no_answer",
	"external_work"
], to = (e) => eo.includes(e) ? J(e) : r(e), no = (e) => J(`lookup.${e}`), ro = {
	unit: (e) => r(e, y.value?.units.find(({ unit: t }) => t === e)?.title),
	service: re,
	queue: ue,
	channel: (e) => e === "web" && !tt(e) ? J(e) : ce(e),
	agent: ne,
	bot: (e) => r(e, ne(e)),
	tag: se,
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
function Y({ definition: e, onClick: n, children: r }) {
	let i = T(), o = E(null), s = E(null), [c, l] = p(!1), u = () => l(!0), d = () => l(!1);
	return a(() => {
		let e = s.current;
		if (!c || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = o.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > oo;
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
	}, [c, e]), !e && !n ? t(w, { children: r }) : t("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [t("button", {
			ref: o,
			type: "button",
			class: `term ${n ? "sorts" : ""}`,
			"aria-describedby": e && i,
			onFocus: u,
			onBlur: d,
			onClick: n ?? u,
			children: r
		}), e && t("span", {
			ref: s,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function so({ title: e, definition: n, note: r, controls: i, half: a, children: o }) {
	let s = T();
	return t("section", {
		class: `report-card ${a ? "half" : ""}`,
		"aria-labelledby": s,
		children: [t("header", { children: [
			t("h2", {
				id: s,
				children: t(Y, {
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
// src/reports/parts/controls.tsx
function X({ label: e, value: n, options: r, onChange: i, isActive: a }) {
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
function co({ label: e, value: n, options: r, onChange: i }) {
	let a = T();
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
// src/reports/parts/Table.tsx
var lo = 100;
function uo({ cell: { text: e, href: n, heat: r } }) {
	return t(n ? "a" : "span", {
		class: `value ${r ?? ""}`,
		href: n,
		children: [
			r && t(g, { size: "small" }),
			e,
			r && t("span", {
				class: "unseen",
				children: [", ", D("target.missed")]
			})
		]
	});
}
function es({ label: n, name: r, columns: i, rows: a, total: o, sort: s, bars: c }) {
	let [l, u] = p(lo), d = s ? ua(a, i, s.order) : a, f = a.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), m = (e) => e.map((e, n) => t("td", {
		"data-metric": i[n]?.key,
		children: t(uo, { cell: e })
	}, n)), h = ({ key: e, title: n, definition: r }) => {
		let i = s?.order === e ? "ascending" : s?.order === `-${e}` ? "descending" : void 0;
		return t("th", {
			scope: "col",
			"aria-sort": i,
			children: t(Y, {
				definition: r,
				onClick: s && (() => s.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(s.order, e))),
				children: [n, i && t(ae, { size: "small" })]
			})
		}, e);
	};
	return t("div", {
		class: "scroller",
		role: "group",
		"aria-label": n,
		tabIndex: 0,
		children: [t("table", {
			class: c ? "with-bars" : "",
			children: [
				t("thead", { children: t("tr", { children: [
					h({
						key: la,
						title: r
					}),
					c && t("td", {}),
					i.map(h)
				] }) }),
				t("tbody", { children: d.slice(0, l).map((e) => t("tr", {
					"data-id": e.key,
					children: [
						t("th", {
							scope: "row",
							children: t("bdi", { children: e.href ? t("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						c && t("td", {
							class: "bar",
							children: t("span", { style: { width: `${(e.cells[0]?.value ?? 0) / f * 100}%` } })
						}),
						m(e.cells)
					]
				}, e.key)) }),
				o && t("tfoot", { children: t("tr", { children: [
					t("th", {
						scope: "row",
						children: D("table.total")
					}),
					c && t("td", {}),
					m(o)
				] }) })
			]
		}), a.length > l && t(e, {
			small: !0,
			class: "more",
			onClick: () => u(l + lo),
			children: D("table.more", { count: a.length - l })
		})]
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function ts({ view: e, layout: n, half: i }) {
	let { selection: a, table: o } = e.data, { group: s } = a, { groups: c, filters: l } = e.tab, u = D(s === "tag" ? "table.tagged" : n.title), d = n.columns.filter((e) => e !== "turned_away" || s !== "queue"), f = o.rows.some((t) => e.targetOf(t) !== null), p = d.flatMap((e) => e === "service_level" && f ? [e, Z] : [e]), m = o.rows.filter((e) => d.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, i = l.includes(s) && o.rows.length > 1;
		return {
			key: n,
			name: t.name ? r(n, t.name) : io(s, n),
			href: i ? `?${q({
				...C.value,
				[s]: n
			})}` : void 0,
			cells: p.map((r) => r === Z ? rs(e, t) : e.cell(r, t, ns(e, n), e.targetOf(t)))
		};
	}), h = p.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, o.total, { of: s })), g = [...p, la].flatMap((e) => [`-${e}`, e]), _ = n === e.tab.tables[0] ? "sort" : "sort2", ee = n.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in a.filters), v = !e.tab.tilesFromTable && !a.filters[s], y = [(s === "tag" || s === "missed_deadline") && D("table.overlap"), v && (s === "queue" || s === "agent" || s === "tag") && D(`table.without.${s}`)];
	return t(so, {
		title: u,
		half: i,
		note: y.filter(Boolean).join(" "),
		controls: c.length > 1 && t(co, {
			label: D("by"),
			value: G([s, ...c], C.value.by),
			options: c.map((e) => [e, D(`one.${e}`)]),
			onChange: (e) => x({ by: e })
		}),
		children: m.length ? t(es, {
			label: u,
			name: D(`one.${s}`),
			columns: p.map((t) => t === Z ? {
				key: t,
				title: D(Z)
			} : e.column(t)),
			rows: m,
			total: m.length > 1 ? h : void 0,
			sort: {
				order: G(g, C.value[_]),
				onOrder: (e) => x({ [_]: e })
			},
			bars: n.bars
		}) : t("p", { children: D(ee ? "table.noTime" : "table.empty") })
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
	let r = A(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: D("target.within", {
			target: j(n, "ratio"),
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
	return t("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((n) => t(os, {
			view: e,
			metric: n
		}, n))
	});
}
function os({ view: e, metric: n }) {
	let { title: r, definition: i } = e.column(n), a = e.cell(n, e.data.total, e.totalScope), o = e.kind(n), s = n === "service_level" && e.target !== null && j(e.target, o);
	return t("div", {
		class: a.heat,
		"data-metric": n,
		children: [
			t("dt", { children: t(Y, {
				definition: i,
				children: r
			}) }),
			t("dd", {
				class: "big",
				children: [t(uo, { cell: a }), o === "duration" && a.value !== null && t("small", { children: [" ", a.text.split(":").length > 2 ? "h" : "min"] })]
			}),
			t("dd", { children: t(ss, {
				metric: n,
				current: a.value,
				previous: e.data.previousTotal?.metrics[n] ?? null,
				kind: o
			}) }),
			s && t("dd", { children: D(a.heat ? "target.below" : "target.is", { target: s }) })
		]
	});
}
function ss({ metric: e, current: n, previous: r, kind: i }) {
	if (r === null || r === 0 && i === "count" && n !== 0) return t(w, { children: D("change.none") });
	let { direction: a, amount: o = "", isPoints: s } = cn(n, r, i) ?? {};
	if (a === "same") return t(w, { children: D("change.same") });
	let c = a && function(e, t) {
		return is[t].includes(e) ? "better" : is[t === "up" ? "down" : "up"].includes(e) ? "worse" : void 0;
	}(e, a);
	return t(w, { children: [
		a && t("b", {
			class: c,
			title: c && D(`change.${c}`),
			children: [
				t("span", {
					"aria-hidden": "true",
					children: a === "up" ? "↑" : "↓"
				}),
				t("span", {
					class: "unseen",
					children: D(`change.${a}`)
				}),
				" ",
				s ? D("change.points", { amount: o }) : o,
				c && t("span", {
					class: "unseen",
					children: [
						" (",
						D(`change.${c}`),
						")"
					]
				})
			]
		}),
		" ",
		D("change.from", { value: A(r, i) })
	] });
}
// src/reports/Body.tsx
var cs = d(async () => (await S(async () => {
	let { Unanswered: e } = await import("./parts-Unanswered.js");
	return { Unanswered: e };
}, __vite__mapDeps([7,2,3,8]), import.meta.url)).Unanswered), ls = d(async () => (await S(async () => {
	let { Comments: e } = await import("./parts-Comments.js");
	return { Comments: e };
}, __vite__mapDeps([9,2,3,10]), import.meta.url)).Comments), us = 9e5;
function ds({ view: e, isBusy: n }) {
	let { data: r, tab: i } = e, a = !i.activity.some((e) => r.total.metrics[e]);
	return t("div", {
		class: "report-body",
		"aria-busy": n,
		children: [t(tc, { data: r }), a ? t(Q, {
			title: D("empty.title"),
			text: D(r.selection.tab === "bots" ? "empty.bots" : "empty.text")
		}) : t(ec, { view: e }, r.selection.tab)]
	});
}
function ec({ view: e }) {
	let { volume: n, trends: r, heatMap: i, tables: a, breakdowns: o } = e.tab, s = r.length && !n ? 1 : 0, c = o.slice(s).filter((e) => e !== "bot_lookups"), { selection: l, total: u } = e.data, d = l.tab === "satisfaction";
	return t(w, { children: [
		t(as, { view: e }),
		n && t(dt, {
			view: e,
			volume: n
		}),
		r.length > 0 && t(ut, { view: e }),
		o.slice(0, s).map((n) => t(ct, {
			view: e,
			metric: n,
			half: !0
		}, n)),
		i && t(lt, {
			view: e,
			metrics: i
		}),
		a.map((n) => t(ts, {
			view: e,
			layout: n,
			half: d
		}, n.title)),
		c.map((n) => t(ct, {
			view: e,
			metric: n,
			half: d || c.length > 1
		}, n)),
		Object.keys(u.breakdowns.bot_lookups ?? {}).length > 0 && t(w, { children: [t(ct, {
			view: e,
			metric: "bot_lookups",
			half: !1
		}), t(cs, { selection: l })] }),
		l.tab === "satisfaction" && !!u.metrics.survey_answers && t(ls, { selection: l }, q(K(l)))
	] });
}
function tc({ data: { selection: e, previous: n, series: r, now: i } }) {
	let { range: a, zone: o } = e, s = ln(a, o), c = r.as_of ? Date.parse(r.as_of) : null, l = c === null ? "" : un(c, o), u = Date.parse(r.to), d = c !== null && c < u && i - c > us;
	return t(w, { children: [
		t("p", {
			class: "report-period soft small-text",
			children: [t("span", { children: n ? D("period.compared", {
				period: s,
				previous: ln(n, o)
			}) : s }), t("span", { children: [
				l && D("period.asOf", { time: l }),
				" ",
				ta(Date.parse(r.from), u, i) && D("period.provisional")
			] })]
		}),
		r.backfilling && t("p", {
			class: "report-notice",
			children: D("backfilling")
		}),
		d && t("p", {
			class: "report-notice",
			children: D("delayed", { time: l })
		})
	] });
}
function Q({ title: e, text: n, children: r }) {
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
	}, [v, y, b, te, ne] = await Promise.all([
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
	]), [x, re] = p ? [v.total, te?.total] : [y.total, b?.total];
	return {
		selection: e,
		now: t,
		previous: m,
		table: v,
		series: y,
		previousSeries: b,
		weekdays: ne,
		total: x,
		previousTotal: re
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
	let n = () => Promise.reject(new f(0)), r = { Authorization: `Bearer ${st.peek()?.token}` }, i = await fetch(new URL(e, u), { headers: r }).catch(n);
	if (!i.ok) throw new f(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function dc({ selection: r, run: a }) {
	let { range: o, zone: s, group: c, step: l, filters: u } = r, d = (n, r, i, s) => t("div", {
		class: "row",
		children: [t("span", {
			class: "grow",
			children: n
		}), Object.entries(lc).map(([c, l]) => {
			let u = `${i}?${q({
				...s,
				format: c,
				bom: c === "csv" ? "true" : ""
			})}`, d = () => uc(u, `${r}_${o.from}_${o.to}.${c}`);
			return t(e, {
				small: !0,
				"aria-label": `${n}: ${l}`,
				onClick: () => a(d),
				children: l
			}, c);
		})]
	}, r), f = (e, t, n) => d(e, `report-by-${t}`, "v1/statistics", {
		...K(r),
		...n
	}), p = {
		from: o.from,
		to: o.to,
		zone: s,
		unit: u.unit
	};
	return t(n, {
		label: D("download"),
		icon: v,
		worded: !0,
		children: [
			t("p", { children: D("download.report") }),
			f(D("download.table", { dimension: D(`one.${c}`) }), c, { of: c }),
			f(D("download.series"), l, { step: l }),
			i.value && t("p", { children: D("download.datasets") }),
			i.value && cc.map((e) => d(D(`download.${e}`), e, "v1/statistics/export", {
				...p,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => x(e, { step: !0 }), el = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function tl({ selection: n, defaultZone: r }) {
	let { tab: i, zone: a, time: o, threshold: s, filters: c } = n, l = new Set([
		r,
		...el,
		a
	]);
	return t("div", {
		class: "report-filters",
		role: "group",
		"aria-label": D("filters"),
		children: [
			t(nl, { selection: n }),
			W[i].filters.map((e) => t(rl, {
				dimension: e,
				filters: c
			}, e)),
			Object.keys(c).length > 0 && t(e, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(na.map((e) => [e, ""]))),
				children: D("filters.clear")
			}),
			t("span", { class: "grow" }),
			oa(i) && (i === "queues" || s) && t(X, {
				label: D("threshold"),
				value: s,
				isActive: s !== "",
				options: [["", D("threshold.configured")], ...aa.map((e) => [e, D("threshold.within", { time: A(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			t(X, {
				label: D("zone"),
				value: a,
				options: [...l].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			t(co, {
				label: D("time"),
				value: o,
				options: [["clock", D("time.clock")], ["business", D("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function nl({ selection: { preset: e, range: n } }) {
	let r = {
		range: "",
		from: n.from,
		to: n.to
	}, i = (e) => t("input", {
		type: "date",
		class: "field",
		"aria-label": D(`range.${e}`),
		value: n[e],
		onChange: ({ currentTarget: { value: t } }) => L(t) && x({
			...r,
			[e]: t
		})
	});
	return t(w, { children: [t(X, {
		label: D("range"),
		value: e,
		options: [...ri, "custom"].map((e) => [e, D(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? r : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [i("from"), i("to")]] });
}
function rl({ dimension: e, filters: n }) {
	let r = n[e] ?? "", a = e === "agent" && !i.value ? [] : ao(e, n.unit);
	if (!r && a.length < (e === "tag" ? 1 : 2)) return null;
	let o = [...new Set([...a, r])].flatMap((t) => t ? [[t, io(e, t)]] : []);
	return o.sort(([, e], [, t]) => e.localeCompare(t)), t(X, {
		label: D(`one.${e}`),
		value: r,
		isActive: r !== "",
		options: [["", D(`all.${e}`)], ...o],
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
		this.data = e, this.tab = W[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = it(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return il[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = rn(e) || this.metrics.get(e)?.definition;
		return {
			key: e,
			title: D(`metric.${e}`),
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
		let r = this.kind(e), i = al[e], a = t !== null && (t > 0 || r !== "count" && !i), o = D(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...K(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: t !== null && ol.includes(e) ? sn(t) : A(t, r),
			href: c ? `${at("history")}?${q(s)}` : void 0
		};
	}
	part(e, t, n) {
		let r = `${D(`metric.${e}`)}: ${n}`;
		return this.linked(e, this.data.total.breakdowns[e]?.[t] ?? 0, {
			...this.totalScope,
			part: t,
			label: r
		});
	}
}, cl = 6e4, ll = 1e4, ul = 31;
function dl() {
	let e = st.value;
	return e ? t(eu, { who: e }, e.agent) : t(oe, {});
}
function eu({ who: e }) {
	let n = ie(() => new et(e, {
		store: new le("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void nt()
	}), []);
	a(() => (n.start(), () => n.stop()), []);
	let r = de(!1), i = c(() => nu(r, ot("GET /v1/statistics/metrics", {})), "");
	return t(ee, {
		page: "reports",
		socket: n,
		children: t("main", {
			class: "reports",
			onClick: tu,
			children: i.data.value ? t(iu, { catalog: i.data.value }) : t(w, { children: [t("h1", { children: D("title") }), i.problem.value ? t(su, { problem: i.problem.value }) : t(au, { isRetrying: r.value })] })
		})
	});
}
function tu(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(C.value).map((e) => [e, ""]);
	x(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function nu(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof f && t.retryable, t;
	}
}
function ru(e) {
	let t = de(!1), [n, r] = p(0), { data: i, problem: o } = c(async () => e.error ? null : nu(t, sc(e, s.now())), JSON.stringify(e), n), l = E(null);
	return (i.value || o.value) && (l.current = i.value), a(() => {
		let { series: n, now: a = 0 } = i.value ?? {}, o = n && Date.parse(n.to) > a - 864e5, s = z(e.range.from, e.range.to) <= ul;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || r((e) => e + 1), n?.backfilling && s ? ll : cl);
		return () => clearInterval(c);
	}, [i.value]), {
		loaded: l.current,
		isBusy: !i.value,
		problem: o.value,
		isRetrying: t.value
	};
}
function iu({ catalog: e }) {
	let n = ca(C.value, {
		zone: e.zone,
		now: s.now(),
		isSupervisor: i.value
	}), { loaded: r, isBusy: a, problem: c, isRetrying: l } = ru(n), u = o(ou), d = () => n.error ? t(Q, {
		title: D("error.title"),
		text: D(`error.${n.error}`, { count: V })
	}) : c ? t(su, { problem: c }) : r ? t(ds, {
		view: new sl(r, e),
		isBusy: a
	}) : t(au, { isRetrying: l }), f = [r && l && D("retrying"), u.error.value && D("download.failed", { reason: u.error.value })];
	return t(w, { children: [
		t("header", { children: [
			t("h1", { children: D("title") }),
			t("nav", {
				class: "report-tabs",
				"aria-label": D("title"),
				children: ia(i.value).map((e) => t("a", {
					href: `?${q({
						...C.value,
						tab: e
					})}`,
					"aria-current": e === n.tab ? "page" : void 0,
					children: D(e === "agents" && !i.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			t("span", {
				class: "soft",
				role: "status",
				children: u.busy.value && D("download.busy")
			}),
			e.sample && t("span", {
				class: "chip",
				children: D("sample")
			}),
			!n.error && t(dc, {
				selection: n,
				run: u.run
			})
		] }),
		t(tl, {
			selection: n,
			defaultZone: e.zone
		}),
		f.some(Boolean) && t("p", {
			class: "report-notice",
			role: "alert",
			children: f.filter(Boolean).join(" ")
		}),
		d()
	] });
}
function au({ isRetrying: e }) {
	return t("p", {
		class: "report-state",
		role: "status",
		children: D(e ? "retrying" : "loading")
	});
}
function ou(e) {
	return e.status === 403 ? D("error.forbidden") : e.code === "malformed_query" ? D("error.query", { detail: m(e.detail ?? "") }) : l(e);
}
function su({ problem: e }) {
	return e.code === "level_too_low" ? t(Q, {
		title: D("level.title"),
		text: D("level.text")
	}) : t(Q, {
		title: D("error.title"),
		text: ou(e.details),
		children: location.search && t("a", {
			href: "?",
			children: D("error.reset")
		})
	});
}
export { rr as C, A as S, un as _, Y as a, tr as b, da as c, q as d, aa as f, er as g, ti as h, so as i, K as l, ui as m, es as n, no as o, ta as p, X as r, to as s, dl as t, G as u, dn as v, D as w, nr as x, j as y };
