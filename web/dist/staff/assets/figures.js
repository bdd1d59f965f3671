const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./charts-Breakdown.js","./Chart.js","./shared.js","./shared.css","./scales.js","./charts-HeatMap.js","./charts-Trends.js","./parts-Unanswered.js","./Unanswered.css","./parts-Inbox.js","./parts-Comments.js","./Comments.css"])))=>i.map(i=>d[i]);
import { $ as e, A as t, At as n, Br as r, Cn as i, Cr as a, En as o, Er as s, I as c, Ir as l, Kn as u, Ln as d, Mn as f, Nr as p, O as m, R as h, Rn as g, Rr as _, Vr as v, W as ee, X as y, Xn as b, Yn as te, _n as ne, b as x, br as S, d as re, et as ie, f as ae, fn as C, ft as oe, gn as se, ir as ce, kn as le, kt as ue, ln as de, or as et, pn as tt, qn as nt, rr as w, sr as T, tt as rt, u as it, vn as at, xn as ot, xr as st, y as E, z as ct, zr as lt } from "./shared.js";
// src/reports/charts/deferred.ts
var D = y(async () => (await S(async () => {
	let { Breakdown: e } = await import("./charts-Breakdown.js");
	return { Breakdown: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).Breakdown), ut = y(async () => (await S(async () => {
	let { HeatMap: e } = await import("./charts-HeatMap.js");
	return { HeatMap: e };
}, __vite__mapDeps([5,2,3,4]), import.meta.url)).HeatMap), dt = y(async () => (await S(async () => {
	let { Trend: e } = await import("./charts-Trends.js");
	return { Trend: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Trend), en = y(async () => (await S(async () => {
	let { Volume: e } = await import("./charts-Trends.js");
	return { Volume: e };
}, __vite__mapDeps([6,2,3,1,4]), import.meta.url)).Volume), tn = {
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
	"bots.all": "Includes conversations that are still open.",
	"bots.closed": "Containment and handovers below cover closed conversations only ({closed}). Handovers that are still open are missing, so containment is too high until they close.",
	"name.result.solved": "Solved",
	"name.result.agent": "Handed over by the bot",
	"name.result.handed_over": "Handed over after silence",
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
	"table.inbox": "Inbox",
	"inbox.note": "Time in the inbox does not count toward the service level or the handle time.",
	"inbox.open": "Open now",
	"inbox.unattended": "Unattended now",
	"metric.inbox_replies": "Replies",
	"metric.replies_in_time": "Replies in time",
	"metric.inbox_late": "Missed targets",
	"metric.inbox_reply_time": "Reply time",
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
}, O = st(tn, { de: () => S(() => import("./reports-de.js"), [], import.meta.url) }), nn = (e) => e in tn, rn = Object.keys(tn).flatMap((e) => e.match(/^metric\.(.*)/)?.[1] ?? []), an = st(Object.fromEntries(rn.map((e) => [e, ""])), { de: () => S(() => import("./reports-definitions-de.js"), [], import.meta.url) }), on = 6e4, k = 36e5, sn = new Map();
function cn(e, t) {
	let n = `${a.value} ${JSON.stringify(t)}`;
	return sn.has(n) || sn.set(n, new e(a.value, t)), sn.get(n);
}
var A = (e, t, n = {}) => cn(Intl.NumberFormat, {
	minimumFractionDigits: t,
	maximumFractionDigits: t,
	...n
}).format(e);
function j(e, t) {
	return e === null ? "–" : t === "duration" ? ee(e / 1e3) : t === "ratio" ? A(e, 1, { style: "percent" }) : A(e, t === "count" ? 0 : 2);
}
function ln(e, t) {
	if (t === "ratio") return A(e, 0, { style: "percent" });
	if (t === "duration" && e >= on) {
		let [t, n] = e >= k ? ["hours", k] : ["minutes", on];
		return et(`wait.${t}`, { count: A(e / n, 0, { maximumFractionDigits: +(e < 10 * n) }) });
	}
	return t === "duration" ? j(e, t) : A(e, 0, e < 1e4 ? {} : { notation: "compact" });
}
function un(e, t, n) {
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
var M = (e, t) => cn(Intl.DateTimeFormat, {
	timeZone: e,
	...t
}), N = {
	day: "numeric",
	month: "short"
};
function dn({ from: e, to: t }, n) {
	return (e.includes("T") ? M(n, {
		...N,
		...T
	}) : M("UTC", {
		...N,
		year: "numeric"
	})).formatRange(new Date(e), new Date(t));
}
var er = (e, t) => M(t, {
	...N,
	...T
}).format(e);
function tr(e, t, n, r) {
	if (n === "month") return M(r, {
		month: "long",
		year: "numeric"
	}).format(e);
	if (n === "week") return M(r, N).formatRange(e, t - 1);
	let i = n === "day" ? {} : {
		...T,
		timeZoneName: "shortOffset"
	};
	return M(r, {
		weekday: "short",
		...N,
		...i
	}).format(e);
}
var nr = (e) => M("UTC", T).format(e * k);
function rr(e) {
	let t = M("UTC", { hour: "numeric" });
	return t.resolvedOptions().hour12 ? t.format(e * k) : String(e).padStart(2, "0");
}
function ir(e, t, n, r) {
	if (t === "month") return M(n, {
		month: "short",
		year: "numeric"
	}).format(e);
	let i = t === "hour" || t === "15m" ? M(n, T).format(e) : "";
	return i && (r || i !== nr(0)) ? i : M(n, N).format(e);
}
var ar = (e) => M("UTC", { weekday: "short" }).format(Date.UTC(2024, 0, e)), or = 6e4, P = 864e5, F = (e) => new Date(`${e}T00:00:00Z`), I = (e) => new Date(e).toISOString().slice(0, 10), sr = (e) => /^[12]\d{3}-\d\d-\d\d$/.test(e) && !Number.isNaN(+F(e)) && I(+F(e)) === e, L = (e, t) => I(+F(e) + t * P), R = (e, t) => (+F(t) - F(e)) / P + 1, cr = (e) => L(e, -((F(e).getUTCDay() + 6) % 7));
function z(e, t = 0) {
	let n = F(e);
	return I(Date.UTC(n.getUTCFullYear(), n.getUTCMonth() + t, 1));
}
var lr = (e) => L(z(e, 1), -1), ur = new Map();
function dr(e) {
	let t = "numeric", n = {
		year: t,
		month: t,
		day: t,
		hour: t,
		minute: t
	}, r = ur.get(e) ?? new Intl.DateTimeFormat("en-US", {
		timeZone: e,
		hourCycle: "h23",
		...n
	});
	return ur.set(e, r), r;
}
function ei(e) {
	try {
		return dr(e), /^[a-z]/i.test(e);
	} catch {
		return !1;
	}
}
function ti(e, t) {
	let n = dr(t).formatToParts(e), r = (e) => Number(n.find(({ type: t }) => t === e)?.value);
	return Date.UTC(r("year"), r("month") - 1, r("day"), r("hour"), r("minute"));
}
function ni(e, t) {
	let n = ti(e, t);
	return {
		date: I(n),
		minutes: n % P / or
	};
}
function ri(e, t, n) {
	let r = +F(e) + t * or, i = (e) => r - (ti(e, n) - e), a = i(r - P);
	return [a, i(r + P)].find((e) => ti(e, n) === r) ?? a;
}
var ii = (e) => `${new Date(e).toISOString().slice(0, 19)}Z`, B = 1100, V = (e) => (t) => ({
	from: L(t, 1 - e),
	to: t,
	back: { days: e }
}), ai = {
	today: V(1),
	yesterday: (e) => V(1)(L(e, -1)),
	"7d": V(7),
	"30d": V(30),
	"90d": V(90),
	week: (e) => ({
		from: cr(e),
		to: e,
		back: { days: 7 }
	}),
	last_week: (e) => V(7)(L(cr(e), -1)),
	month: (e) => ({
		from: z(e),
		to: e,
		back: { months: 1 }
	}),
	last_month: (e) => ci(z(e, -1), L(z(e), -1)),
	year: (e) => ({
		from: `${e.slice(0, 4)}-01-01`,
		to: e,
		back: { months: 12 }
	})
}, oi = Object.keys(ai), si = (e, t) => ai[e](t);
function ci(e, t) {
	let n = R(e, t);
	return {
		from: e,
		to: t,
		back: e === z(e) && t === lr(t) ? { months: Math.round(n / 30.44) } : { days: n }
	};
}
function li(e, t) {
	return "days" in t ? L(e, -t.days) : L(z(e, -t.months), Number(e.slice(8)) - 1);
}
function ui({ from: e, to: t, back: n }, r, i) {
	let { date: a, minutes: o } = ni(r, i);
	if (a < e) return null;
	let s = {
		from: li(e, n),
		to: L(e, -1)
	}, c = li(a, n);
	if (a > t || c > s.to) return s;
	let l = ri(c, Math.max(15, Math.round(o / 15) * 15), i);
	return {
		from: ii(ri(s.from, 0, i)),
		to: ii(l)
	};
}
var di = [
	"15m",
	"hour",
	"day",
	"week",
	"month"
], ea = {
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
		B
	],
	month: [
		32,
		B,
		B
	]
};
function ta({ from: e, to: t }) {
	let n = R(e, t);
	return di.filter((e) => n >= ea[e][0] && n <= ea[e][2]);
}
var na = ({ from: e, to: t }) => di.find((n) => R(e, t) <= ea[n][1]) ?? "month", ra = 9e5, ia = (e, t, n) => e <= n && t > n - ra, aa = [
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
], oa = {
	title: "chart.volume",
	bars: [
		"answered",
		"timed_out",
		"abandoned"
	],
	more: ["offered"]
}, U = {
	title: "table.inbox",
	columns: [
		"inbox_replies",
		"replies_in_time",
		"inbox_late",
		"inbox_reply_time"
	]
}, sa = {
	overview: {
		filters: H,
		groups: ["queue"],
		activity: [
			"started",
			"closed",
			"offered",
			"answered",
			"handled",
			"inbox_replies",
			"inbox_late"
		],
		tiles: [
			"offered",
			"service_level",
			"asa",
			"abandon_rate",
			"aht",
			"csat"
		],
		volume: oa,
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
			"handled",
			"inbox_replies",
			"inbox_late"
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
		}, U],
		breakdowns: ["wait_histogram"]
	},
	agents: {
		filters: [...H, "agent"],
		groups: ["agent"],
		tilesFromTable: !0,
		activity: [
			"handled",
			"signed_in_time",
			"inbox_replies",
			"inbox_late"
		],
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
		tables: [
			{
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
			},
			{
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
			},
			U
		],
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
			"customer_messages",
			"inbox_replies",
			"inbox_late"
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
		}, U],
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
}, W = sa, ca = (e) => e ? Object.keys(sa) : ["agents", "satisfaction"], la = [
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
], G = (e, t) => e.find((e) => e === t) ?? e[0], ua = (e) => W[e].tiles.includes("service_level");
function da({ from: e, to: t }) {
	return !sr(e) || !sr(t) ? "dates" : t < e ? "reversed" : R(e, t) > 1100 ? "long" : null;
}
function eo(e, t) {
	let n = G(ca(t.isSupervisor), e.tab), r = e.zone ?? t.zone, i = ni(t.now, ei(r) ? r : "UTC").date, { from: a = e.to, to: o = i } = e, s = a ? "custom" : G(["7d", ...oi], e.range), c = {
		from: a ?? i,
		to: o,
		back: { days: 1 }
	}, l = a ? da(c) : null, u = s === "custom" ? l ? c : ci(c.from, o) : si(s, i), d = W[n].filters.filter((n) => e[n] && (t.isSupervisor || n !== "agent"));
	return {
		tab: n,
		preset: s,
		range: u,
		zone: r,
		step: G([na(u), ...ta(u)], e.step),
		group: G(t.isSupervisor ? W[n].groups : ["agent", ...W[n].groups], e.by),
		time: G(["clock", "business"], e.time),
		threshold: ua(n) ? G(["", ...la], e.service_level) : "",
		filters: Object.fromEntries(d.map((t) => [t, e[t]])),
		error: ei(r) ? l : "zone"
	};
}
var K = ({ range: e, zone: t, time: n, threshold: r, filters: i }) => ({
	from: e.from,
	to: e.to,
	zone: t,
	time: n,
	service_level: Number(r) || void 0,
	...i
}), q = (e) => Object.entries(e).flatMap(([e, t]) => t ? `${encodeURIComponent(e)}=${encodeURIComponent(t)}` : []).join("&"), to = "name";
function no(e, t, n) {
	let r = n.startsWith("-") ? -1 : 1, i = n.replace(/^-/, ""), a = t.findIndex((e) => e.key === i);
	return i === "name" ? [...e].sort((e, t) => r * e.name.localeCompare(t.name, void 0, { numeric: !0 })) : [...e].sort((e, t) => {
		let [n, i] = [e.cells[a]?.value ?? null, t.cells[a]?.value ?? null];
		return n === null || i === null ? Number(n === null) - Number(i === null) : r * (n - i);
	});
}
var ro = (e) => e.filter((e) => e !== "none").join() === "other";
// src/reports/names.ts
function J(e) {
	let t = `name.${e}`;
	return nn(t) ? O(t) : w(e);
}
var io = [
	"none",
	"other",
	"no_answer",
	"external_work"
], ao = (e) => io.includes(e) ? J(e) : w(e), oo = (e) => nn(`name.result.${e}`) ? J(`result.${e}`) : ao(e), so = (e) => J(`lookup.${e}`), co = {
	unit: (e) => w(e, at.value?.units.find(({ unit: t }) => t === e)?.title),
	service: o,
	queue: i,
	channel: (e) => e === "web" && !se(e) ? J(e) : ne(e),
	agent: tt,
	bot: (e) => w(e, tt(e)),
	tag: le,
	missed_deadline: J
}, lo = (e, t) => co[e](t);
function uo(e, t) {
	let { units: n = [], services: r = [], queues: i = [], channels: a = [], agents: o = [], tags: s = [] } = at.value ?? {}, c = (e) => !t || ("unit" in e ? e.unit === t : e.units.includes(t));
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
var es = 8;
function Y({ definition: e, onClick: t, children: n }) {
	let i = _(), a = l(null), o = l(null), [s, c] = lt(!1), u = () => c(!0), d = () => c(!1);
	return r(() => {
		let e = o.current;
		if (!s || !e) return;
		let t = () => {
			let { left: t = 0, top: n = 0, bottom: r = 0 } = a.current?.getBoundingClientRect() ?? {}, i = n - e.offsetHeight > es;
			e.style.left = `${Math.max(es, Math.min(t, innerWidth - e.offsetWidth - es))}px`, e.style.top = `${i ? n - e.offsetHeight : r}px`;
		};
		e.showPopover(), t();
		let n = new AbortController();
		return addEventListener("keydown", ({ key: e }) => e === "Escape" && d(), { signal: n.signal }), addEventListener("scroll", t, {
			signal: n.signal,
			capture: !0
		}), () => {
			n.abort(), e.isConnected && e.togglePopover(!1);
		};
	}, [s, e]), !e && !t ? C(v, { children: n }) : C("span", {
		onPointerEnter: u,
		onPointerLeave: d,
		children: [C("button", {
			ref: a,
			type: "button",
			class: `term ${t ? "sorts" : ""}`,
			"aria-describedby": e && i,
			onFocus: u,
			onBlur: d,
			onClick: t ?? u,
			children: n
		}), e && C("span", {
			ref: o,
			id: i,
			role: "tooltip",
			popover: "manual",
			children: e
		})]
	});
}
// src/reports/parts/Card.tsx
function ts({ title: e, definition: t, note: n, controls: r, half: i, children: a }) {
	let o = _();
	return C("section", {
		class: `report-card ${i ? "half" : ""}`,
		"aria-labelledby": o,
		children: [C("header", { children: [
			C("h2", {
				id: o,
				children: C(Y, {
					definition: t,
					children: e
				})
			}),
			C("p", {
				class: "grow soft small-text",
				children: n
			}),
			r
		] }), a]
	});
}
// src/reports/parts/controls.tsx
function X({ label: e, value: t, options: n, onChange: r, isActive: i }) {
	return C("select", {
		class: `field ${i ? "active" : ""}`,
		"aria-label": e,
		title: e,
		value: t,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: n.map(([e, t]) => C("option", {
			value: e,
			children: t
		}, e))
	});
}
function ns({ label: e, value: t, options: n, onChange: r }) {
	let i = _();
	return C("fieldset", {
		class: "switch",
		"aria-label": e,
		children: n.map(([e, n]) => C("label", { children: [C("input", {
			type: "radio",
			name: i,
			checked: e === t,
			onChange: () => r(e)
		}), n] }, e))
	});
}
// src/reports/parts/Table.tsx
var rs = 100;
function is({ cell: { text: e, href: t, heat: n }, children: r = e }) {
	return C(t ? "a" : "span", {
		class: `value ${n ?? ""}`,
		href: t,
		children: [
			n && C(de, { size: "small" }),
			r,
			n && C("span", {
				class: "unseen",
				children: [", ", O("target.missed")]
			})
		]
	});
}
function as({ label: e, name: t, columns: n, rows: r, total: i, sort: a, bars: o }) {
	let [s, c] = lt(rs), l = a ? no(r, n, a.order) : r, u = r.reduce((e, { cells: t }) => Math.max(e, t[0]?.value ?? 0), 1), d = (e) => e.map((e, t) => C("td", {
		"data-metric": n[t]?.key,
		children: C(is, { cell: e })
	}, t)), f = ({ key: e, title: t, definition: n }) => {
		let r = a?.order === e ? "ascending" : a?.order === `-${e}` ? "descending" : void 0;
		return C("th", {
			scope: "col",
			"aria-sort": r,
			children: C(Y, {
				definition: n,
				onClick: a && (() => a.onOrder(function(e, t) {
					let [n, r] = t === "name" ? [t, `-${t}`] : [`-${t}`, t];
					return e === n ? r : n;
				}(a.order, e))),
				children: [t, r && C(ue, { size: "small" })]
			})
		}, e);
	};
	return C("div", {
		class: "scroller",
		role: "group",
		"aria-label": e,
		tabIndex: 0,
		children: [C("table", {
			class: o ? "with-bars" : "",
			children: [
				C("thead", { children: C("tr", { children: [
					f({
						key: to,
						title: t
					}),
					o && C("td", {}),
					n.map(f)
				] }) }),
				C("tbody", { children: l.slice(0, s).map((e) => C("tr", {
					"data-id": e.key,
					children: [
						C("th", {
							scope: "row",
							children: C("bdi", { children: e.href ? C("a", {
								href: e.href,
								children: e.name
							}) : e.name })
						}),
						o && C("td", {
							class: "bar",
							children: C("span", { style: { width: `${(e.cells[0]?.value ?? 0) / u * 100}%` } })
						}),
						d(e.cells)
					]
				}, e.key)) }),
				i && C("tfoot", { children: C("tr", { children: [
					C("th", {
						scope: "row",
						children: O("table.total")
					}),
					o && C("td", {}),
					d(i)
				] }) })
			]
		}), r.length > s && C(oe, {
			small: !0,
			class: "more",
			onClick: () => c(s + rs),
			children: O("table.more", { count: r.length - s })
		})]
	});
}
// src/reports/parts/GroupTable.tsx
var Z = "target";
function os({ view: e, layout: t, half: n }) {
	let { selection: r, table: i } = e.data, { group: a } = r, { groups: o, filters: s } = e.tab, c = O(a === "tag" ? "table.tagged" : t.title), l = t.columns.filter((e) => e !== "turned_away" || a !== "queue"), u = i.rows.some((t) => e.targetOf(t) !== null), d = l.flatMap((e) => e === "service_level" && u ? [e, Z] : [e]), f = i.rows.filter((e) => l.some((t) => e.metrics[t])).map((t) => {
		let { id: n = "" } = t, r = s.includes(a) && i.rows.length > 1;
		return {
			key: n,
			name: t.name ? w(n, t.name) : lo(a, n),
			href: r ? `?${q({
				...x.value,
				[a]: n
			})}` : void 0,
			cells: d.map((r) => r === Z ? cs(e, t) : e.cell(r, t, ss(e, n), e.targetOf(t)))
		};
	}), p = d.map((t) => t === Z ? {
		value: null,
		text: ""
	} : e.cell(t, i.total, { of: a })), m = [...d, to].flatMap((e) => [`-${e}`, e]), h = t === e.tab.tables[0] ? "sort" : `sort${e.tab.tables.indexOf(t) + 1}`, g = t.title === "table.time" && [
		"service",
		"queue",
		"channel"
	].some((e) => e in r.filters), _ = !e.tab.tilesFromTable && !r.filters[a], v = [(a === "tag" || a === "missed_deadline") && O("table.overlap"), _ && (a === "queue" || a === "agent" || a === "tag") && O(`table.without.${a}`)];
	return C(ts, {
		title: c,
		half: n,
		note: v.filter(Boolean).join(" "),
		controls: o.length > 1 && C(ns, {
			label: O("by"),
			value: G([a, ...o], x.value.by),
			options: o.map((e) => [e, O(`one.${e}`)]),
			onChange: (e) => E({ by: e })
		}),
		children: f.length ? C(as, {
			label: c,
			name: O(`one.${a}`),
			columns: d.map((t) => t === Z ? {
				key: t,
				title: O(Z)
			} : e.column(t)),
			rows: f,
			total: f.length > 1 ? p : void 0,
			sort: {
				order: G(m, x.value[h]),
				onOrder: (e) => E({ [h]: e })
			},
			bars: t.bars
		}) : C("p", { children: O(g ? "table.noTime" : "table.empty") })
	});
}
function ss({ data: { selection: e } }, t) {
	let n = e.group === "tag" ? e.filters.tag?.split(",") ?? [] : [];
	return { [e.group]: [...new Set([...n, t])].join() };
}
function cs(e, t) {
	let n = e.targetOf(t);
	if (n === null) return {
		value: n,
		text: ""
	};
	let r = j(t.service_level_ms ?? null, "duration");
	return {
		value: n,
		text: O("target.within", {
			target: ln(n, "ratio"),
			time: r
		})
	};
}
// src/reports/logic/verdict.ts
var ls = {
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
function us({ view: e }) {
	return C("dl", {
		class: "report-tiles",
		children: e.tab.tiles.map((t) => C(ec, {
			view: e,
			metric: t
		}, t))
	});
}
var ds = (e) => e.split(/( \D+)/).map((e, t) => t % 2 ? C("small", { children: e }, t) : e);
function ec({ view: e, metric: t }) {
	let { title: n, definition: r } = e.column(t), i = e.cell(t, e.data.total, e.totalScope), a = e.kind(t), o = t === "service_level" && e.target !== null && ln(e.target, a);
	return C("div", {
		class: i.heat,
		"data-metric": t,
		children: [
			C("dt", { children: C(Y, {
				definition: r,
				children: n
			}) }),
			C("dd", {
				class: "big",
				children: C(is, {
					cell: i,
					children: a === "duration" ? C("span", { children: ds(i.text) }) : i.text
				})
			}),
			C("dd", { children: C(tc, {
				metric: t,
				current: i.value,
				previous: e.data.previousTotal?.metrics[t] ?? null,
				kind: a
			}) }),
			o && C("dd", { children: O(i.heat ? "target.below" : "target.is", { target: o }) })
		]
	});
}
function tc({ metric: e, current: t, previous: n, kind: r }) {
	if (n === null || n === 0 && r === "count" && t !== 0) return C(v, { children: O("change.none") });
	let { direction: i, amount: a = "", isPoints: o } = un(t, n, r) ?? {};
	if (i === "same") return C(v, { children: O("change.same") });
	let s = i && function(e, t) {
		return ls[t].includes(e) ? "better" : ls[t === "up" ? "down" : "up"].includes(e) ? "worse" : void 0;
	}(e, i);
	return C(v, { children: [
		i && C("b", {
			class: s,
			title: s && O(`change.${s}`),
			children: [
				C("span", {
					"aria-hidden": "true",
					children: i === "up" ? "↑" : "↓"
				}),
				C("span", {
					class: "unseen",
					children: O(`change.${i}`)
				}),
				" ",
				o ? O("change.points", { amount: a }) : a,
				s && C("span", {
					class: "unseen",
					children: [
						" (",
						O(`change.${s}`),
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
var nc = y(async () => (await S(async () => {
	let { Unanswered: e } = await import("./parts-Unanswered.js");
	return { Unanswered: e };
}, __vite__mapDeps([7,2,3,8]), import.meta.url)).Unanswered), rc = y(async () => (await S(async () => {
	let { Inbox: e } = await import("./parts-Inbox.js");
	return { Inbox: e };
}, __vite__mapDeps([9,2,3]), import.meta.url)).Inbox), ic = y(async () => (await S(async () => {
	let { Comments: e } = await import("./parts-Comments.js");
	return { Comments: e };
}, __vite__mapDeps([10,2,3,11]), import.meta.url)).Comments), ac = 9e5, oc = ({ total: e }) => U.columns.some((t) => e.metrics[t]);
function sc({ view: e, isBusy: t }) {
	let { data: n, tab: r } = e, i = !r.activity.some((e) => n.total.metrics[e]);
	return C("div", {
		class: "report-body",
		"aria-busy": t,
		children: [
			C(lc, { data: n }),
			n.selection.tab === "overview" && (ae() || oc(n)) && C(rc, { view: e }),
			i ? C(Q, {
				title: O("empty.title"),
				text: O(n.selection.tab === "bots" ? "empty.bots" : "empty.text")
			}) : C(cc, { view: e }, n.selection.tab)
		]
	});
}
function cc({ view: e }) {
	let { volume: t, trends: n, heatMap: r, tables: i, breakdowns: a } = e.tab, o = n.length && !t ? 1 : 0, s = a.slice(o).filter((e) => !e.startsWith("bot_")), { selection: c, total: l } = e.data, u = c.tab === "satisfaction";
	return C(v, { children: [
		c.tab === "bots" && C(v, { children: [C(D, {
			view: e,
			metric: "bot_results",
			half: !1
		}), C("p", {
			class: "report-notice",
			children: O("bots.closed", { closed: e.cell("bot_conversations", l, e.totalScope).text })
		})] }),
		C(us, { view: e }),
		t && C(en, {
			view: e,
			volume: t
		}),
		n.length > 0 && C(dt, { view: e }),
		a.slice(0, o).map((t) => C(D, {
			view: e,
			metric: t,
			half: !0
		}, t)),
		r && C(ut, {
			view: e,
			metrics: r
		}),
		i.filter((t) => t !== U || oc(e.data)).map((t) => C(os, {
			view: e,
			layout: t,
			half: u
		}, t.title)),
		s.map((t) => C(D, {
			view: e,
			metric: t,
			half: u || s.length > 1
		}, t)),
		Object.keys(l.breakdowns.bot_lookups ?? {}).length > 0 && C(v, { children: [C(D, {
			view: e,
			metric: "bot_lookups",
			half: !1
		}), C(nc, { selection: c })] }),
		c.tab === "satisfaction" && !!l.metrics.survey_answers && C(ic, { selection: c }, q(K(c)))
	] });
}
function lc({ data: { selection: e, previous: t, series: n, now: r } }) {
	let { range: i, zone: a } = e, o = dn(i, a), s = n.as_of ? Date.parse(n.as_of) : null, c = s === null ? "" : er(s, a), l = Date.parse(n.to), u = s !== null && s < l && r - s > ac;
	return C(v, { children: [
		C("p", {
			class: "report-period soft small-text",
			children: [C("span", { children: t ? O("period.compared", {
				period: o,
				previous: dn(t, a)
			}) : o }), C("span", { children: [
				c && O("period.asOf", { time: c }),
				" ",
				ia(Date.parse(n.from), l, r) && O("period.provisional")
			] })]
		}),
		n.backfilling && C("p", {
			class: "report-notice",
			children: O("backfilling")
		}),
		u && C("p", {
			class: "report-notice",
			children: O("delayed", { time: c })
		})
	] });
}
function Q({ title: e, text: t, children: n }) {
	return C("div", {
		class: "report-state",
		role: "status",
		children: [
			C("h2", { children: e }),
			C("p", { children: t }),
			n
		]
	});
}
// src/reports/logic/waits.ts
var uc = "average_wait", dc = (e) => e.includes("longest_wait") ? [...e, uc] : e;
function el(e) {
	let { metrics: t } = e;
	return t.longest_wait === 0 && (t[uc] ?? null) === null ? {
		...e,
		metrics: {
			...t,
			longest_wait: null
		}
	} : e;
}
var tl = (e) => ({
	...e,
	total: el(e.total),
	rows: e.rows.map(el)
}), nl = 6e4;
async function rl(e, t) {
	let { range: n, zone: r, step: i, group: a } = e, { tiles: o, activity: s, volume: c, trends: l, tables: u, breakdowns: d, heatMap: p, tilesFromTable: m } = W[e.tab], h = ui(n, t, r), g = (t, n) => {
		let r = {
			...K(e),
			...n,
			metrics: [...new Set(dc(t))].join()
		};
		return f("GET /v1/statistics", {
			query: r,
			timeoutMs: nl
		}).then(tl);
	}, _ = [
		...o,
		...s,
		...d
	], v = [
		...l,
		...c?.bars ?? [],
		...c?.more ?? []
	], ee = u.length ? { of: a } : {
		of: a,
		service: "",
		channel: ""
	}, [y, b, te, ne, x] = await Promise.all([
		g([..._, ...u.flatMap(({ columns: e }) => e)], ee),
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
	]), [S, re] = m ? [y.total, ne?.total] : [b.total, te?.total];
	return {
		selection: e,
		now: t,
		previous: h,
		table: y,
		series: b,
		previousSeries: te,
		weekdays: x,
		total: S,
		previousTotal: re
	};
}
// src/reports/parts/Downloads.tsx
var il = [
	"conversations",
	"participants",
	"intervals",
	"chat_session_fact"
], al = {
	csv: "CSV",
	parquet: "Parquet"
};
async function ol(e, t) {
	let n = () => Promise.reject(new b(0)), r = { Authorization: `Bearer ${g.peek()?.token}` }, i = await fetch(new URL(e, u), { headers: r }).catch(n);
	if (!i.ok) throw new b(i.status, await i.json().catch(() => null));
	let a = URL.createObjectURL(await i.blob().catch(n));
	Object.assign(document.createElement("a"), {
		href: a,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(a), 6e4);
}
function sl({ selection: e, run: t }) {
	let { range: r, zone: i, group: a, step: o, filters: s } = e, c = (e, n, i, a) => C("div", {
		class: "row",
		children: [C("span", {
			class: "grow",
			children: e
		}), Object.entries(al).map(([o, s]) => {
			let c = `${i}?${q({
				...a,
				format: o,
				bom: o === "csv" ? "true" : ""
			})}`, l = () => ol(c, `${n}_${r.from}_${r.to}.${o}`);
			return C(oe, {
				small: !0,
				"aria-label": `${e}: ${s}`,
				onClick: () => t(l),
				children: s
			}, o);
		})]
	}, n), l = (t, n, r) => c(t, `report-by-${n}`, "v1/statistics", {
		...K(e),
		...r
	}), u = {
		from: r.from,
		to: r.to,
		zone: i,
		unit: s.unit
	};
	return C(m, {
		label: O("download"),
		icon: n,
		worded: !0,
		children: [
			C("p", { children: O("download.report") }),
			l(O("download.table", { dimension: O(`one.${a}`) }), a, { of: a }),
			l(O("download.series"), o, { step: o }),
			d.value && C("p", { children: O("download.datasets") }),
			d.value && il.map((e) => c(O(`download.${e}`), e, "v1/statistics/export", {
				...u,
				dataset: e
			}))
		]
	});
}
// src/reports/parts/Filters.tsx
var $ = (e) => E(e, { step: !0 }), cl = [
	Intl.DateTimeFormat().resolvedOptions().timeZone,
	"UTC",
	...Intl.supportedValuesOf("timeZone")
];
function ll({ selection: e, defaultZone: t }) {
	let { tab: n, zone: r, time: i, threshold: a, filters: o } = e, s = new Set([
		t,
		...cl,
		r
	]);
	return C("div", {
		class: "report-filters",
		role: "group",
		"aria-label": O("filters"),
		children: [
			C(ul, { selection: e }),
			W[n].filters.map((e) => C(dl, {
				dimension: e,
				filters: o
			}, e)),
			Object.keys(o).length > 0 && C(oe, {
				small: !0,
				bare: !0,
				onClick: () => $(Object.fromEntries(aa.map((e) => [e, ""]))),
				children: O("filters.clear")
			}),
			C("span", { class: "grow" }),
			ua(n) && (n === "queues" || a) && C(X, {
				label: O("threshold"),
				value: a,
				isActive: a !== "",
				options: [["", O("threshold.configured")], ...la.map((e) => [e, O("threshold.within", { time: j(e * 1e3, "duration") })])],
				onChange: (e) => $({ service_level: e })
			}),
			C(X, {
				label: O("zone"),
				value: r,
				options: [...s].map((e) => [e, e.replaceAll("_", " ")]),
				onChange: (e) => $({ zone: e })
			}),
			C(ns, {
				label: O("time"),
				value: i,
				options: [["clock", O("time.clock")], ["business", O("time.business")]],
				onChange: (e) => $({ time: e })
			})
		]
	});
}
function ul({ selection: { preset: e, range: t } }) {
	let n = {
		range: "",
		from: t.from,
		to: t.to
	}, r = (e) => C("input", {
		type: "date",
		class: "field",
		"aria-label": O(`range.${e}`),
		value: t[e],
		onChange: ({ currentTarget: { value: t } }) => sr(t) && E({
			...n,
			[e]: t
		})
	});
	return C(v, { children: [C(X, {
		label: O("range"),
		value: e,
		options: [...oi, "custom"].map((e) => [e, O(`range.${e}`)]),
		onChange: (e) => $(e === "custom" ? n : {
			range: e,
			from: "",
			to: "",
			step: ""
		})
	}), e === "custom" && [r("from"), r("to")]] });
}
function dl({ dimension: e, filters: t }) {
	let n = t[e] ?? "", r = e === "agent" && !d.value ? [] : uo(e, t.unit);
	if (!n && r.length < (e === "tag" ? 1 : 2)) return null;
	let i = [...new Set([...r, n])].flatMap((t) => t ? [[t, lo(e, t)]] : []);
	return i.sort(([, e], [, t]) => e.localeCompare(t)), C(X, {
		label: O(`one.${e}`),
		value: n,
		isActive: n !== "",
		options: [["", O(`all.${e}`)], ...i],
		onChange: (t) => $({ [e]: t })
	});
}
// src/reports/view.ts
var eu = {
	count: "count",
	milliseconds: "duration",
	ratio: "ratio",
	number: "decimal"
}, tu = {
	abandon_rate: "abandoned",
	transfer_rate: "transfers"
}, nu = class {
	constructor(e, t) {
		this.data = e, this.tab = W[e.selection.tab], this.metrics = new Map([...t.metrics, ...t.breakdowns].map((e) => [e.name, e])), this.target = it(e.table.rows.map((e) => this.targetOf(e))), this.totalScope = this.tab.tilesFromTable ? { of: e.selection.group } : {};
	}
	targetOf({ service_level_target: e }) {
		return e === void 0 || this.data.selection.threshold ? null : e / 100;
	}
	kind(e) {
		return eu[this.metrics.get(e)?.unit ?? "number"];
	}
	column(e) {
		let t = an(e) || this.metrics.get(e)?.definition;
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
		let r = this.kind(e), i = tu[e], a = t !== null && (t > 0 || r !== "count" && !i), o = O(`metric.${e}`), s = {
			metric: i ?? e,
			label: o,
			...K(this.data.selection),
			...n
		}, c = a && this.metrics.get(e)?.drill_down;
		return {
			value: t,
			text: j(t, r),
			href: c ? `${ct({ view: "all" })}&${q(s)}` : void 0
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
}, ru = 6e4, iu = 1e4, au = 31;
function ou() {
	let e = g.value;
	return e ? C(su, { who: e }, e.agent) : C(c, {});
}
function su({ who: e }) {
	let n = p(() => new t(e, {
		store: new te("sessionStorage", "holdfast.reports."),
		onFrame: () => {},
		onConnect: () => void ot()
	}), []);
	r(() => (n.start(), () => n.stop()), []);
	let i = s(!1), a = ie(() => lu(i, f("GET /v1/statistics/metrics", {})), "");
	return C(h, {
		page: "reports",
		socket: n,
		children: C("main", {
			class: "reports",
			onClick: cu,
			children: a.data.value ? C(du, { catalog: a.data.value }) : C(v, { children: [C("h1", { children: O("title") }), a.problem.value ? C(nd, { problem: a.problem.value }) : C(ed, { isRetrying: i.value })] })
		})
	});
}
function cu(e) {
	let t = e.target.closest("a")?.getAttribute("href");
	if (!t?.startsWith("?") || e.ctrlKey || e.metaKey || e.shiftKey) return;
	e.preventDefault();
	let n = Object.keys(x.value).map((e) => [e, ""]);
	E(Object.fromEntries([...n, ...new URLSearchParams(t)]), { step: !0 });
}
async function lu(e, t) {
	try {
		let n = await t;
		return e.value = !1, n;
	} catch (t) {
		throw e.value = t instanceof b && t.retryable, t;
	}
}
function uu(e) {
	let t = s(!1), [n, i] = lt(0), { data: a, problem: o } = ie(async () => e.error ? null : lu(t, rl(e, nt.now())), JSON.stringify(e), n), c = l(null);
	return (a.value || o.value) && (c.current = a.value), r(() => {
		let { series: n, now: r = 0 } = a.value ?? {}, o = n && Date.parse(n.to) > r - 864e5, s = R(e.range.from, e.range.to) <= au;
		if (!n?.backfilling && !(o && s)) return;
		let c = setInterval(() => document.hidden || t.peek() || i((e) => e + 1), n?.backfilling && s ? iu : ru);
		return () => clearInterval(c);
	}, [a.value]), {
		loaded: c.current,
		isBusy: !a.value,
		problem: o.value,
		isRetrying: t.value
	};
}
function du({ catalog: t }) {
	let n = eo(x.value, {
		zone: t.zone,
		now: nt.now(),
		isSupervisor: d.value
	}), { loaded: r, isBusy: i, problem: a, isRetrying: o } = uu(n), s = e(td), c = () => n.error ? C(Q, {
		title: O("error.title"),
		text: O(`error.${n.error}`, { count: B })
	}) : a ? C(nd, { problem: a }) : r ? C(sc, {
		view: new nu(r, t),
		isBusy: i
	}) : C(ed, { isRetrying: o }), l = [r && o && O("retrying"), s.error.value && O("download.failed", { reason: s.error.value })];
	return C(v, { children: [
		C("header", { children: [
			C("h1", { children: O("title") }),
			C("nav", {
				class: "report-tabs",
				"aria-label": O("title"),
				children: ca(d.value).map((e) => C("a", {
					href: `?${q({
						...x.value,
						tab: e
					})}`,
					"aria-current": e === n.tab ? "page" : void 0,
					children: O(e === "agents" && !d.value ? "tab.own" : `tab.${e}`)
				}, e))
			}),
			C("span", {
				class: "soft",
				role: "status",
				children: s.busy.value && O("download.busy")
			}),
			t.sample && C("span", {
				class: "chip",
				children: O("sample")
			}),
			!n.error && C(sl, {
				selection: n,
				run: s.run
			})
		] }),
		C(ll, {
			selection: n,
			defaultZone: t.zone
		}),
		l.some(Boolean) && C("p", {
			class: "report-notice",
			role: "alert",
			children: l.filter(Boolean).join(" ")
		}),
		c()
	] });
}
function ed({ isRetrying: e }) {
	return C("p", {
		class: "report-state",
		role: "status",
		children: O(e ? "retrying" : "loading")
	});
}
function td(e) {
	return e.status === 403 ? O("error.forbidden") : e.code === "malformed_query" ? O("error.query", { detail: ce(e.detail ?? "") }) : rt(e);
}
function nd({ problem: e }) {
	return e.code === "level_too_low" ? C(Q, {
		title: O("level.title"),
		text: O("level.text")
	}) : C(Q, {
		title: O("error.title"),
		text: td(e.details),
		children: location.search && C("a", {
			href: "?",
			children: O("error.reset")
		})
	});
}
export { rr as C, O as D, ar as E, ln as S, j as T, ta as _, Y as a, er as b, ao as c, K as d, G as f, ia as g, la as h, ts as i, oo as l, U as m, as as n, so as o, q as p, X as r, lo as s, ou as t, ro as u, ii as v, ir as w, tr as x, nr as y };
