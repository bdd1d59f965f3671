import { B as e, Nt as t, Qt as n, Rt as r, S as i, Ut as a, Z as o, en as s, n as c, q as l, qt as u, w as d } from "./shared.js";
// src/watch/words.ts
var f = u({
	title: "Watch",
	"filter.unit": "Part of the company",
	"filter.units": "All units",
	"filter.limit": "People should wait at most",
	"filter.limitIs": "Limit {time}",
	"wall.open": "Wall screen",
	"board.waits": "The first figures are on their way.",
	"board.partial": "A part of the system does not answer. Its queues, agents and conversations are missing here until it does.",
	"board.old": "This server is too old for the board. Ask whoever runs it to update it.",
	"tile.line": "In line",
	"tile.hourAgo": "{count} an hour ago",
	"tile.longest": "Longest wait",
	"tile.nobody": "Nobody waits",
	"tile.where": "{queue}, limit {time}",
	"tile.room": "Agents with room",
	"tile.signedIn": "of {count} signed in",
	"tile.open": "Open conversations",
	"tile.more": "room for {count} more",
	"queues.title": "Queues",
	"queues.order": "worst first",
	"queues.none": "There are no queues in your units.",
	"queues.name": "Queue",
	"queues.line": "In line",
	"queues.longest": "Longest",
	"queues.hour": "Last hour",
	"queues.hourIs": "In line during the last hour: {most} at most",
	"queues.room": "With room",
	"queues.staffed": "Signed in",
	"queues.show": "Show the conversations of {queue}",
	"people.title": "Conversations",
	"people.count": {
		one: "{count} person",
		other: "{count} people"
	},
	"people.more": "and {count} more that are not listed",
	"people.find": "Find a person, an agent, a queue",
	"people.state": "State",
	"people.queue": "Queue",
	"people.service": "Service",
	"people.agent": "Agent",
	"people.all": "All",
	"people.late": "Waits over {time}",
	"people.waiting": "In line",
	"people.open": "With an agent",
	"people.after": "Being finished",
	"people.anyQueue": "All queues",
	"people.anyService": "All services",
	"people.anyAgent": "All agents",
	"people.none": "Nobody waits, and nobody is being served.",
	"people.noneFound": "No conversation is like this. Take a filter away to see more.",
	"people.clear": "Show all",
	"people.customer": "A customer",
	"people.who": "Customer",
	"people.where": "Where",
	"people.time": "Time",
	"people.inLine": "in line, {queue}",
	"people.with": "with {agent}",
	"people.finishing": "{agent} finishes",
	"people.alone": "with nobody",
	"people.gone": "not here any more",
	"people.rest": {
		one: "Show {count} more",
		other: "Show {count} more"
	},
	"act.look": "Look in, unseen",
	"act.hand": "Hand on",
	"act.take": "Take",
	"act.taking": "On its way to you",
	"act.close": "Close the chat",
	"act.lookAt": "Look into the conversation of {name}, unseen",
	"agents.title": "Agents",
	"agents.signedIn": "{count} signed in",
	"agents.look": "Need a look",
	"agents.room": "With room",
	"agents.full": "Full",
	"agents.away": "Not ready",
	"agents.none": "Nobody is signed in.",
	"agents.load": "{busy} of {capacity}",
	"agents.lost": "signed out with {count} open",
	"agents.follow": "Follow all conversations of {name}",
	"agents.unfollow": "Stop following {name}",
	"agents.list": "List",
	"agents.listOf": "List the conversations of {name}",
	"seats.title": "What you follow",
	"seats.of": "All conversations of {name}",
	"seats.quiet": "{name} has no conversation. The next one opens here by itself.",
	"seats.stop": "Stop",
	"seats.clear": {
		one: "Put {count} away that is over",
		other: "Put {count} away that are over"
	},
	"seat.title": "Conversation with {name}",
	"seat.loads": "Is being opened",
	"seat.leave": "Put away",
	"seat.more": "More",
	"seat.part": "How you take part",
	"seat.unseen": "Unseen",
	"seat.coach": "Coach",
	"seat.open": "Openly",
	"seat.yours": "This conversation is yours. Finish it at the desk.",
	"seat.desk": "Go to the desk",
	"seat.over": "The chat has ended.",
	"seat.waits": "Waits for an answer for {time}",
	"write.coach": "Write to colleagues. {name} never sees this",
	"write.toCustomer": "To {name}",
	"write.toColleagues": "To colleagues",
	"write.to": "Who reads it",
	"hand.title": "Hand {name} on",
	"hand.to": "To whom",
	"hand.queue": "Queue",
	"hand.colleague": "Colleague",
	"hand.note": "A word for whoever takes it",
	"hand.go": "Hand on",
	"hand.unknown": "Nobody and nothing is called “{name}”. Choose from the list.",
	"close.title": "Close the chat with {name}?",
	"close.what": "The customer is told that it has ended. This cannot be taken back.",
	"dialog.cancel": "Cancel",
	"done.handed": "Handed on to {name}.",
	"done.closed": "The chat is closed.",
	"take.comes": "On its way to you.",
	"take.done": "It is yours. You can answer here or at the desk.",
	"take.late": "It did not reach you in time and waits in its queue, in its old place.",
	"news.away": "Put this message away",
	"status.watch": "You watch, and take no conversations",
	"status.own": {
		one: "You have {count} conversation of your own",
		other: "You have {count} conversations of your own"
	},
	"need.supervisor": "This page is for supervisors.",
	"need.how": "Sign in as one, or ask for the role. Your own conversations are at the desk.",
	"wall.title": "Watch, on the wall",
	"wall.everything": "All units"
}, { de: () => a(() => import("./watch-de.js"), [], import.meta.url) });
// src/watch/board/board.ts
function p(e) {
	let t = ({ longest_since: e }) => e ? Date.parse(e) : 1e400, n = ({ waiting: e, ready: t }) => e > 0 && t === 0 ? 0 : 1, r = (e, n) => t(e) === t(n) ? 0 : t(e) - t(n);
	return [...e].sort((e, t) => r(e, t) || n(e) - n(t) || t.waiting - e.waiting || e.queue.localeCompare(t.queue));
}
function m({ waiting: e, open: t }) {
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
var h = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLocaleLowerCase();
function g(e, { state: t = "", unit: n = "", queue: r = "", service: i = "", agent: a = "", text: o = "" }, { late: s, unitOf: c, nameOf: l }) {
	let u = h(o).split(/\s+/).filter(Boolean);
	return e.filter((e) => {
		let o = t === "late" ? e.state === "waiting" && Date.parse(e.since) <= s : !t || e.state === t, d = (!r || e.queue === r) && (!i || e.service === i) && (!a || e.agent === a), f = h([
			e.nick,
			e.queue,
			e.service,
			e.agent,
			e.agent && l(e.agent)
		].filter(Boolean).join(" "));
		return o && d && (!n || c(e.service) === n) && u.every((e) => f.includes(e));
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
], b = new l("localStorage", "holdfast.watch."), x = s(b.get("limit") ?? 120), S = n(() => {
	let e = Number(c.value.limit);
	return e > 0 ? e : x.value;
});
function C(e) {
	x.value = e, b.set("limit", e);
}
function w(t) {
	if (!t) return {
		seconds: 0,
		part: 0,
		heat: ""
	};
	let n = Math.max(0, Math.floor((e.value - Date.parse(t)) / 1e3));
	return {
		seconds: n,
		part: Math.min(1, n / S.value),
		heat: function(e, t) {
			return e >= t ? "hot" : e >= t * 2 / 3 ? "warm" : "";
		}(n, S.value)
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
	constructor(e) {
		o(this, "trend", s({})), o(this, "store", void 0), this.store = e, this.trend.value = e.get("trend") ?? {};
	}
	add(e, t) {
		this.trend.value = E(this.trend.peek(), e, t), this.store.set("trend", this.trend.value);
	}
};
// src/watch/board/Tiles.tsx
function k({ board: n, trend: i }) {
	let { queues: a, agents: o, open: s, more: c } = n, l = a.reduce((e, t) => e + t.waiting, 0), u = a.filter((e) => e.longest_since).sort((e, t) => (e.longest_since ?? "").localeCompare(t.longest_since ?? ""))[0], p = w(u?.longest_since), m = o.filter(({ state: e }) => e === "ready" || e === "not_ready"), h = m.filter(({ state: e, busy: t, capacity: n }) => e === "ready" && t < n), g = h.reduce((e, { busy: t, capacity: n }) => e + n - t, 0), _ = a.map(({ queue: t }) => D(i, t, e.value)[0]), v = _.every((e) => e !== void 0) ? _.reduce((e, t) => (e ?? 0) + (t ?? 0), 0) : void 0;
	return t("dl", {
		class: "card tiles",
		children: [
			t(A, {
				name: f("tile.line"),
				value: String(l),
				more: v === void 0 ? "" : f("tile.hourAgo", { count: v })
			}),
			t(A, {
				name: f("tile.longest"),
				value: u ? r(p.seconds) : "–",
				more: u ? f("tile.where", {
					queue: d(u.queue),
					time: r(S.value)
				}) : f("tile.nobody"),
				heat: p.heat
			}),
			t(A, {
				name: f("tile.room"),
				value: String(h.length),
				more: f("tile.signedIn", { count: m.length }),
				heat: l > 0 && h.length === 0 ? "hot" : ""
			}),
			t(A, {
				name: f("tile.open"),
				value: String(s.length + c.open),
				more: f("tile.more", { count: g })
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
export { y as a, w as c, m as d, p as f, D as i, g as l, k as n, S as o, f as p, O as r, C as s, j as t, _ as u };
