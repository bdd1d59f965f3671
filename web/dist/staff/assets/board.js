import { An as e, At as t, B as n, It as r, Nt as i, On as a, Zt as o, bn as s, en as c, n as l, pn as u, v as d, yn as f } from "./shared.js";
// src/watch/i18n.ts
var p = s({
	title: "Monitor",
	"filter.unit": "Unit",
	"filter.units": "All units",
	"filter.limit": "Target wait time",
	"filter.limitIs": "Target {time}",
	"wall.open": "Wallboard",
	"board.waits": "Loading…",
	"board.partial": "Part of the cluster is not responding. Some queues, agents and conversations are missing until it recovers.",
	"board.old": "This server version does not support the monitor. Ask your administrator to upgrade it.",
	"tile.line": "In queue",
	"tile.hourAgo": "{count} an hour ago",
	"tile.longest": "Longest wait",
	"tile.nobody": "No customers waiting",
	"tile.where": "{queue}, target {time}",
	"tile.room": "Available agents",
	"tile.signedIn": "of {count} signed in",
	"tile.open": "Active conversations",
	"tile.more": "capacity for {count} more",
	"queues.title": "Queues",
	"queues.order": "longest wait first",
	"queues.none": "There are no queues in your units.",
	"queues.name": "Queue",
	"queues.line": "In queue",
	"queues.longest": "Longest",
	"queues.hour": "Last hour",
	"queues.hourIs": "Peak queue length in the last hour: {most}",
	"queues.room": "Available",
	"queues.staffed": "Signed in",
	"queues.show": "Show conversations in {queue}",
	"people.title": "Conversations",
	"people.count": {
		one: "{count} customer",
		other: "{count} customers"
	},
	"people.more": "and {count} more not shown",
	"people.find": "Search conversations",
	"people.state": "Status",
	"people.queue": "Queue",
	"people.service": "Service",
	"people.agent": "Agent",
	"people.all": "All statuses",
	"people.late": "Waiting over {time}",
	"people.waiting": "In queue",
	"people.open": "With agent",
	"people.after": "Wrap-up",
	"people.anyQueue": "All queues",
	"people.anyService": "All services",
	"people.anyAgent": "All agents",
	"people.none": "No queued or active conversations.",
	"people.noneFound": "No matching conversations. Remove a filter to see more.",
	"people.clear": "Clear filters",
	"people.customer": "Customer",
	"people.who": "Customer",
	"people.where": "Status",
	"people.time": "Time",
	"people.inLine": "In queue: {queue}",
	"people.with": "With {agent}",
	"people.finishing": "Wrap-up: {agent}",
	"people.alone": "Unassigned",
	"people.gone": "Ended",
	"people.rest": {
		one: "Show {count} more",
		other: "Show {count} more"
	},
	"act.look": "Monitor",
	"act.hand": "Transfer",
	"act.take": "Take over",
	"act.taking": "Assigning to you…",
	"act.close": "End chat",
	"act.lookAt": "Monitor the conversation with {name}",
	"agents.title": "Agents",
	"agents.signedIn": "{count} signed in",
	"agents.look": "Needs attention",
	"agents.room": "Available",
	"agents.full": "At capacity",
	"agents.away": "Unavailable",
	"agents.none": "No agents are signed in.",
	"agents.load": "{busy} of {capacity}",
	"agents.lost": "signed out with {count} open",
	"agents.follow": "Monitor all conversations of {name}",
	"agents.unfollow": "Stop monitoring {name}",
	"agents.list": "List",
	"agents.listOf": "List the conversations of {name}",
	"seats.title": "Monitored conversations",
	"seats.of": "All conversations of {name}",
	"seats.quiet": "{name} has no active conversations. New ones open here automatically.",
	"seats.stop": "Stop",
	"seats.clear": {
		one: "Dismiss {count} ended conversation",
		other: "Dismiss {count} ended conversations"
	},
	"seat.title": "Conversation with {name}",
	"seat.loads": "Loading…",
	"seat.leave": "Stop monitoring",
	"seat.more": "More",
	"seat.part": "Monitoring mode",
	"seat.unseen": "Monitor",
	"seat.coach": "Coach",
	"seat.open": "Barge in",
	"seat.yours": "This conversation is assigned to you. Wrap it up on the desk.",
	"seat.desk": "Open desk",
	"seat.over": "The chat has ended.",
	"seat.waits": "Waiting for a reply for {time}",
	"write.coach": "Internal note, not visible to {name}",
	"write.toCustomer": "Reply to {name}",
	"write.toColleagues": "Internal note",
	"write.to": "Message type",
	"hand.title": "Transfer {name}",
	"hand.to": "Queue or agent",
	"hand.queue": "Queue",
	"hand.colleague": "Agent",
	"hand.note": "Transfer note",
	"hand.go": "Transfer",
	"hand.unknown": "No queue or agent is named “{name}”. Choose from the list.",
	"close.title": "End the chat with {name}?",
	"close.what": "The customer is notified that the chat has ended. This cannot be undone.",
	"dialog.cancel": "Cancel",
	"done.handed": "Transferred to {name}.",
	"done.closed": "Chat ended.",
	"take.comes": "Assigning to you…",
	"take.done": "Assigned to you. Reply here or on the desk.",
	"take.late": "The assignment timed out. The conversation keeps its queue position.",
	"news.away": "Dismiss",
	"status.watch": "Monitoring only",
	"status.own": {
		one: "{count} assigned to you",
		other: "{count} assigned to you"
	},
	"need.supervisor": "This page requires the supervisor role.",
	"need.how": "Sign in as a supervisor or ask an admin for the role. Your conversations are on the desk.",
	"wall.title": "Wallboard",
	"wall.everything": "All units"
}, { de: () => f(() => import("./watch-de.js"), [], import.meta.url) });
// src/watch/board/board.ts
function m(e) {
	let t = ({ longest_since: e }) => e ? Date.parse(e) : 1e400, n = ({ waiting: e, ready: t }) => e > 0 && t === 0 ? 0 : 1, r = (e, n) => t(e) === t(n) ? 0 : t(e) - t(n);
	return [...e].sort((e, t) => r(e, t) || n(e) - n(t) || t.waiting - e.waiting || e.queue.localeCompare(t.queue));
}
function h({ waiting: e, open: t }) {
	let n = t.map(({ state: e, ...t }) => ({
		...t,
		state: e === "online" ? "open" : "after"
	}));
	return [...e.map((e) => ({
		...e,
		state: "waiting",
		agent: null
	})), ...n];
}
function g(e, { state: t = "", unit: r = "", queue: i = "", service: a = "", agent: o = "", text: s = "" }, { late: c, unitOf: l, nameOf: u }) {
	let d = n(s).split(/\s+/).filter(Boolean);
	return e.filter((e) => {
		let s = t === "late" ? e.state === "waiting" && Date.parse(e.since) <= c : !t || e.state === t, f = (!i || e.queue === i) && (!a || e.service === a) && (!o || e.agent === o), p = n([
			e.nick,
			e.queue,
			e.service,
			e.agent,
			e.agent && u(e.agent)
		].filter(Boolean).join(" "));
		return s && f && (!r || l(e.service) === r) && d.every((e) => p.includes(e));
	});
}
function _(e) {
	let t = new Map([
		["look", []],
		["room", []],
		["full", []],
		["away", []]
	]);
	for (let n of e) {
		let e = v(n);
		e && t.get(e)?.push(n);
	}
	for (let e of t.values()) e.sort((e, t) => e.nick.localeCompare(t.nick));
	return t;
}
function v({ state: e, busy: t, capacity: n }) {
	return e === "signed_out" || e === "unknown" ? t > 0 ? "look" : null : e === "not_ready" ? "away" : t < n ? "room" : "full";
}
// src/watch/board/limit.ts
var y = [
	30,
	60,
	120,
	300,
	600,
	1800
], b = new o("localStorage", "holdfast.watch."), x = e(b.get("limit") ?? 120), S = a(() => {
	let e = Number(l.value.limit);
	return e > 0 ? e : x.value;
});
function C(e) {
	x.value = e, b.set("limit", e);
}
function w(e) {
	if (!e) return {
		seconds: 0,
		part: 0,
		heat: ""
	};
	let t = Math.max(0, Math.floor((d.value - Date.parse(e)) / 1e3));
	return {
		seconds: t,
		part: Math.min(1, t / S.value),
		heat: function(e, t) {
			return e >= t ? "hot" : e >= t * 2 / 3 ? "warm" : "";
		}(t, S.value)
	};
}
var T = 6e4;
function E(e, t, n) {
	let r = Math.floor(n / T), i = {};
	for (let { queue: n, waiting: a } of t) {
		let t = Object.entries(e[n] ?? {}).filter(([e]) => Number(e) > r - 60);
		i[n] = {
			...Object.fromEntries(t),
			[r]: Math.max(a, e[n]?.[r] ?? 0)
		};
	}
	return i;
}
function D(e, t, n) {
	let r = Math.floor(n / T) - 60 + 1;
	return Array.from({ length: 60 }, (n, i) => e[t]?.[r + i]);
}
var O = class {
	constructor(t) {
		c(this, "trend", e({})), c(this, "store", void 0), this.store = t, this.trend.value = t.get("trend") ?? {};
	}
	add(e, t) {
		this.trend.value = E(this.trend.peek(), e, t), this.store.set("trend", this.trend.value);
	}
};
// src/watch/board/Tiles.tsx
function k({ board: e, trend: n }) {
	let { queues: i, agents: a, open: o, more: s } = e, c = i.reduce((e, t) => e + t.waiting, 0), l = i.filter((e) => e.longest_since).sort((e, t) => (e.longest_since ?? "").localeCompare(t.longest_since ?? ""))[0], f = w(l?.longest_since), m = a.filter(({ state: e }) => e === "ready" || e === "not_ready"), h = m.filter(({ state: e, busy: t, capacity: n }) => e === "ready" && t < n), g = h.reduce((e, { busy: t, capacity: n }) => e + n - t, 0), _ = i.map(({ queue: e }) => D(n, e, d.value)[0]), v = _.every((e) => e !== void 0) ? _.reduce((e, t) => (e ?? 0) + (t ?? 0), 0) : void 0;
	return t("dl", {
		class: "card tiles",
		children: [
			t(A, {
				name: p("tile.line"),
				value: String(c),
				more: v === void 0 ? "" : p("tile.hourAgo", { count: v })
			}),
			t(A, {
				name: p("tile.longest"),
				value: l ? u(f.seconds) : "–",
				more: l ? p("tile.where", {
					queue: r(l.queue),
					time: u(S.value)
				}) : p("tile.nobody"),
				heat: f.heat
			}),
			t(A, {
				name: p("tile.room"),
				value: String(h.length),
				more: p("tile.signedIn", { count: m.length }),
				heat: c > 0 && h.length === 0 ? "hot" : ""
			}),
			t(A, {
				name: p("tile.open"),
				value: String(o.length + s.open),
				more: p("tile.more", { count: g })
			})
		]
	});
}
function A({ name: e, value: n, more: r, heat: i = "" }) {
	return t("div", {
		class: `tile ${i}`,
		children: [
			t("dt", { children: e }),
			t("dd", {
				class: "figure",
				children: n
			}),
			t("dd", { children: r })
		]
	});
}
// src/watch/board/unit.ts
function j(e, t) {
	let n = i.value;
	if (!t || !n) return e;
	let r = new Set(n.queues.filter((e) => e.unit === t).map(({ queue: e }) => e)), a = new Set(n.services.filter((e) => e.unit === t).map(({ service: e }) => e)), o = new Set(n.agents.filter(({ units: e }) => e.includes(t)).map(({ agent: e }) => e)), s = ({ service: e }) => a.has(e);
	return {
		...e,
		queues: e.queues.filter(({ queue: e }) => r.has(e)),
		agents: e.agents.filter(({ agent: e }) => o.has(e)),
		waiting: e.waiting.filter(s),
		open: e.open.filter(s)
	};
}
export { y as a, w as c, h as d, m as f, D as i, g as l, k as n, S as o, p, O as r, C as s, j as t, _ as u };
