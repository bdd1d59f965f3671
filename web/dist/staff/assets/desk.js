import { $t as e, A as t, An as n, B as r, Bn as i, C as a, Cn as o, Ct as s, D as c, Dn as l, Dt as u, E as d, En as f, Et as p, Ft as m, Hn as h, Ht as g, I as _, In as v, It as y, Jt as b, K as x, Kt as S, L as C, Ln as ee, Lt as w, M as T, Mn as E, Mt as D, N as te, Nn as O, Nt as k, O as A, On as ne, Ot as re, P as ie, Pn as ae, Pt as j, Q as oe, R as se, Rt as ce, S as le, Sn as ue, St as de, T as fe, Tn as pe, Tt as me, U as M, Ut as N, Vn as P, Vt as he, W as F, Xt as ge, Z as _e, Zt as et, _ as tt, _n as nt, _t as rt, a as it, at, b as ot, bn as st, bt as ct, c as lt, cn as ut, d as dt, dn as I, en as L, f as ft, fn as pt, ft as mt, g as ht, gn as gt, h as _t, ht as en, j as R, jn as z, jt as B, k as tn, kn as nn, l as rn, ln as an, mt as on, o as sn, ot as cn, p as ln, pn as V, pt as un, qt as dn, rn as fn, rt as pn, s as mn, sn as hn, st as gn, un as _n, ut as er, vt as tr, w as nr, wt as rr, x as ir, xn as ar, xt as or, y as sr, yt as cr } from "./shared.js";
import { _ as lr, a as ur, b as dr, d as fr, f as pr, g as mr, h as hr, l as gr, m as _r, n as ei, o as ti, p as ni, r as ri, s as ii, t as ai, u as oi, v as si, y as H } from "./channels.js";
import { i as ci, n as li, o as ui, r as di, s as fi, t as pi } from "./contacts.js";
import { n as mi, t as hi } from "./labels.js";
import { A as gi, C as _i, D as ea, O as ta, S as na, T as ra, _ as ia, a as aa, c as oa, g as sa, i as ca, j as la, k as ua, m as da, n as fa, r as pa, s as ma, t as ha, v as ga, w as _a, x as eo, y as to } from "./talk.js";
// src/desk/i18n.ts
var U = ue({
	"title.calm": "Holdfast Desk",
	"title.offer": "{name} is waiting",
	"title.unread": {
		one: "({count}) Holdfast Desk",
		other: "({count}) Holdfast Desk"
	},
	"notify.offer": "{name} is waiting for you",
	"customer.unknown": "Customer",
	"own.ready": "Available",
	"own.notReady": "Unavailable",
	"own.unsure": "{state} (not confirmed)",
	"own.go": "Set to Available",
	"own.rest": "Set to Unavailable",
	"own.toggle": "Toggle availability",
	"own.menu": "Set status",
	"own.signOut": "Sign out",
	"reason.break": "Break",
	"reason.lunch": "Lunch",
	"reason.after": "After-call work",
	"reason.training": "Training",
	"sound.off": "Sound: off",
	"sound.low": "Sound: low",
	"sound.full": "Sound: on",
	"offer.title": "Offers",
	"offer.left": "seconds left",
	"offer.waits": "Wait time {time}.",
	"offer.before": "Previously offered to {names}.",
	"offer.afterwards": "The chat has ended and needs follow-up.",
	"offer.accept": "Accept",
	"offer.decline": "Decline",
	"offer.acceptWhom": "Accept {name}",
	"offer.declineWhom": "Decline {name}",
	"list.title": "Conversations",
	"list.waiting": "Needs reply",
	"list.answered": "Replied",
	"list.filing": "Wrap-up",
	"list.finished": "Completed",
	"list.longest": "longest wait first",
	"list.newest": "newest first",
	"list.file": "chat ended",
	"line.writes": "Typing…",
	"line.taking": "Connecting…",
	"line.draft": "Draft:",
	"line.unread": {
		one: "unread message",
		other: "unread messages"
	},
	"line.now": "now",
	"line.minutes": "{minutes} m",
	"sheet.title": "Conversation with {name}",
	"sheet.back": {
		one: "Back to list, {count} waiting",
		other: "Back to list, {count} waiting"
	},
	"sheet.closes": "This chat is inactive and will close in {time} unless a message is sent.",
	"sheet.away": "{name} is away and will see your messages on return.",
	"lost.since": "Offline since {time}.",
	"lost.writeOn": "You can keep typing. Messages are sent when the connection is restored.",
	"pending.again": "Retry",
	"pending.back": "Cancel sending",
	"write.to": "Message type",
	"write.toCustomer": "Reply to {name}",
	"write.toColleagues": "Internal note",
	"write.unseen": "Not visible to {name}",
	"write.whisper": "Add note",
	"write.whisperHint": "Write an internal note",
	"write.how": "{key}: internal note",
	"write.back": "{key}: reply to customer",
	"responses.open": "Responses",
	"responses.title": "Responses",
	"responses.seen": "Preview for {name}",
	"responses.noFile": "Remove attachment",
	"responses.take": "insert",
	"responses.none": "No matching responses. Press Enter to send the text as typed.",
	"choices.open": "Add quick replies",
	"choices.lines": "Quick replies, one per line",
	"choices.drop": "Remove quick replies",
	"transfer.go": "Transfer",
	"transfer.long": "Transfer to a queue or agent",
	"transfer.to": "Queue or agent",
	"transfer.kind": "Transfer to",
	"transfer.queue": "Queue",
	"transfer.colleague": "Agent",
	"transfer.name": "Name",
	"transfer.note": "Transfer note",
	"transfer.unknown": "No queue or agent is named {name}. Choose one of: {names}.",
	"more.title": "More",
	"more.close": "End chat and start wrap-up",
	"more.leave": "Return to queue",
	"more.leaveCoaching": "Leave conversation",
	"done.taking": "Connecting to {name}…",
	"done.file": "The chat has ended. Select a disposition to complete wrap-up.",
	"done.done": "Completed.",
	"done.as": "Completed with disposition {result}.",
	"done.next": "Next: {name}",
	"done.close": "Dismiss",
	"person.title": "Customer",
	"person.long": "Show customer details and history",
	"person.close": "Close",
	"person.proved": "Verified: {identity}",
	"person.said": "Unverified",
	"earlier.title": "Previous conversations",
	"earlier.all": "Show all {count}",
	"past.title": "Previous conversation: {service}, {day}",
	"past.back": "Back to current conversation",
	"past.loads": "Loading conversation…",
	"notes.title": "Notes",
	"notes.add": "Add note",
	"notes.text": "Note text",
	"notes.save": "Save note",
	"notes.later": "Cancel",
	"people.title": "Participants",
	"people.you": "You",
	"people.away": "Away",
	"people.writes": "Typing",
	"people.watches": "Monitoring",
	"people.coaches": "Coaching",
	"people.customer": "Customer",
	"people.bot": "Bot",
	"people.youAnswer": "Agent",
	"people.answers": "Agent",
	"finish.title": "Wrap-up",
	"finish.long": "Wrap up this conversation",
	"finish.result": "Disposition",
	"finish.note": "Wrap-up note",
	"finish.go": "Complete",
	"finish.unknown": "No disposition is named {name}. Choose one of: {names}.",
	"embedded.notYours": "This conversation appears here when it is offered or assigned to you.",
	"empty.title": "No open conversations",
	"empty.nobody": "No customers waiting",
	"empty.offer": "Select Accept or press {key}.",
	"empty.some": "No conversation selected",
	"empty.ready": "You are available. A sound plays when a conversation is offered to you.",
	"empty.notReady": "You are unavailable and will not be offered conversations.",
	"status.room": "of {capacity} conversations",
	"status.line": {
		one: "{count} in queue, waiting {time}",
		other: "{count} in queue, longest wait {time}"
	},
	"status.nobody": "0 in queue",
	"status.unsent": {
		one: "{count} unsent message",
		other: "{count} unsent messages"
	},
	"status.try": "Reconnect now",
	"status.mute": "Click anywhere to enable sound",
	"trouble.close": "Close",
	"commands.title": "Commands",
	"commands.find": "Search commands and conversations",
	"commands.here": "Conversation with {name}",
	"commands.self": "You",
	"commands.others": "Conversations",
	"commands.none": "No matches",
	"commands.choose": "select",
	"commands.do": "run",
	"keys.title": "Keyboard shortcuts",
	"keys.accept": "Accept offer",
	"keys.decline": "Decline offer",
	"keys.next": "Next conversation",
	"keys.previous": "Previous conversation",
	"keys.nth": "Go to conversation 1 to 9",
	"keys.part": "Move between panels",
	"keys.write": "Focus the message box",
	"keys.change": "{command}, {key}: change shortcut",
	"keys.press": "Press keys",
	"keys.how": "To change a shortcut, select it and press the new keys. Escape restores the default.",
	"keys.taken": "{key} is already in use.",
	"keys.bare": "{key} is needed for typing. Combine it with Ctrl or Alt.",
	"keys.close": "Close",
	"reason.noAnswer": "No answer",
	"own.noAnswer": "You are now unavailable because of missed offers.",
	"status.load": "of {capacity} capacity in use",
	"status.external": "External work: {names}",
	"person.verified": "Verified",
	"person.previous": "Last agent",
	"commands.findContacts": "Search commands, conversations and contacts",
	"commands.contacts": "Contacts",
	"why.title": "Why me:",
	"why.preferred": "You are this customer's preferred agent.",
	"why.only": "You are the only eligible agent.",
	"why.first": "Best match of {count} eligible agents, idle for {idle}.",
	"why.skills": "Skills: {skills}.",
	"why.expanded": "Routing was expanded to tier {tier}.",
	"offer.consult": "{name} asks for a consult",
	"offer.conference": "{name} invites you to a conference",
	"offer.colleague": "A colleague",
	"pull.title": "{queue} queue",
	"pull.take": "Take",
	"pull.takeWhom": "Take {name}",
	"invite.go": "Invite",
	"invite.long": "Invite a colleague",
	"invite.find": "Search by name, skill or queue",
	"invite.whom": "Colleague or queue",
	"invite.load": "load {load} of {capacity}",
	"invite.available": "{count} available",
	"invite.signedOut": "Signed out",
	"invite.mode": "Type",
	"invite.consult": "Consult",
	"invite.consultHint": "Hidden from {name}. The colleague writes only internal notes.",
	"invite.conference": "Conference",
	"invite.conferenceHint": "The colleague joins visibly and can write to {name}.",
	"invite.note": "Note for the colleague",
	"invite.notSignedIn": "This colleague is not signed in.",
	"invite.atCapacity": "This colleague does not have enough free capacity.",
	"people.consult": "Consulting",
	"people.conference": "In conference",
	"people.invited.consult": "Asked to consult",
	"people.invited.conference": "Invited to conference",
	"colleague.conference": "Add to conference",
	"colleague.conferenceWhom": "Add {name} to the conference",
	"colleague.transfer": "Transfer",
	"colleague.transferWhom": "Transfer to {name}",
	"colleague.remove": "Remove",
	"colleague.removeWhom": "Remove {name}",
	"colleague.cancelWhom": "Cancel the invitation to {name}",
	"colleague.leave.consult": "Leave consult",
	"colleague.leave.conference": "Leave conference",
	"transfer.step": "Flow step",
	"transfer.toOrStep": "Queue, agent or flow step",
	"transfer.return": "Offer the conversation to me afterwards",
	"park.go": "Park",
	"park.long": "Park this conversation",
	"park.hint": "Or park it. It returns at the time you choose, or when the customer writes.",
	"park.until": "Park until {due}",
	"park.options": "Park with more options",
	"park.due": "Due time",
	"park.workbin": "Workbin",
	"park.onDue": "If the customer has not written by then",
	"park.route": "Route it to an agent",
	"park.close": "Close it",
	"park.note": "Note for the next agent",
	"park.send": "Send and park",
	"done.parked": "Parked until {due}.",
	"workbin.order": "due first",
	"workbin.more": "Show more",
	"workbin.unread": "New",
	"workbin.resume": "Resume",
	"workbin.resumeWhom": "Resume {name}",
	"workbin.wrote": "{name} wrote in a parked conversation.",
	"workbin.gone": "This conversation is no longer in the workbin.",
	"workbin.colleague": "Show an agent's workbin",
	"thread.title": "Earlier in this thread",
	"tags.title": "Conversation tags",
	"tags.add": "Add tag",
	"line.overdue": "Overdue",
	"sheet.overdue": "The reply to {name} is overdue."
}, { de: () => ar(() => import("./desk-de.js"), [], import.meta.url) }), W = (e) => e || U("customer.unknown"), G = {
	commands: "Ctrl K",
	keys: "?",
	accept: "Alt A",
	decline: "Alt N",
	ready: "Alt R",
	next: "Alt ↓",
	previous: "Alt ↑",
	nth: "Alt 1…9",
	whisper: "Alt W",
	transfer: "Alt T",
	person: "Alt P",
	finish: "Ctrl E",
	part: "F6",
	write: "Esc",
	invite: "Alt I",
	tag: "Alt G",
	park: "Alt L",
	sendAndPark: "Ctrl Enter"
}, no = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], ro = new ge("localStorage", "holdfast.desk."), io = E(ro.get("keys") ?? {}), K = (e) => io.value[e] ?? G[e];
function ao(e, t) {
	let n = Object.keys(G);
	if (t && n.some((n) => n !== e && K(n) === t)) return !1;
	let { [e]: r, ...i } = io.value;
	return io.value = t && t !== G[e] ? {
		...i,
		[e]: t
	} : i, ro.set("keys", io.value), !0;
}
var oo = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function so({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = oo[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function co(e) {
	let t = so(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(G).find((e) => K(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function lo({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return U("why.preferred");
	let i = ce(r);
	return [
		t > 1 ? U("why.first", {
			count: t,
			idle: V(n)
		}) : U("why.only"),
		i && U("why.skills", { skills: i }),
		e > 1 && U("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function q({ mode: e, from: t, nick: n }, r) {
	return e ? U(`offer.${e}`, { name: t ? o(u(t)) : U("offer.colleague") }) : U(r, { name: r === "title.offer" ? W(n) : o(W(n)) });
}
function uo({ offer: e, rings: n, onAccept: r, onDecline: i }) {
	let { nick: a, service: s, queue: l, since: d, afterwards: f, agents: m = [], deadline: h, heard: g, mode: _, reasons: v, channel: y } = e, b = e.note || e.summary || e.first, x = Date.parse(h), S = Math.max(0, Math.ceil((x - c.value) / 1e3)), C = W(a), ee = [s && w(s), j(l)].filter((e, t, n) => e && n.indexOf(e) === t), T = m.map(u).join(", "), E = p("span", {
		class: "left",
		children: [S, p("span", {
			class: "unseen",
			children: [" ", U("offer.left")]
		})]
	}), D = p("div", {
		class: "tide",
		style: { "--t": (x - c.value) / Math.max(1, x - g) }
	});
	return n ? p("li", {
		class: `offer rings ${_ || v ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			p("div", {
				class: "row",
				children: [p("div", {
					class: "grow",
					children: [p("b", {
						dir: "auto",
						children: C
					}), p("p", {
						class: "row small-text soft",
						children: [y ? p(H, { channel: y }) : p(rr, { size: "small" }), p("span", {
							class: "cut",
							children: ee.join(", ")
						})]
					})]
				}), E]
			}),
			_ && p("b", { children: q(e, "title.offer") }),
			b && p("p", {
				class: "first",
				dir: "auto",
				title: b,
				children: b
			}),
			f && p("p", {
				class: "small-text",
				children: U("offer.afterwards")
			}),
			!f && !_ && (d || T) && p("p", {
				class: "small-text soft",
				children: [
					d && U("offer.waits", { time: V(A(d)) }),
					" ",
					T && U("offer.before", { names: o(T) })
				]
			}),
			v && !_ && p("p", {
				class: "small-text soft why-me",
				children: [
					p("b", { children: U("why.title") }),
					" ",
					lo(v)
				]
			}),
			p("div", {
				class: "row",
				children: [p(t, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						U("offer.accept"),
						" ",
						p("kbd", { children: K("accept") })
					]
				}), p(t, {
					onClick: i,
					children: U("offer.decline")
				})]
			}),
			D
		]
	}) : p("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			p("b", {
				class: "cut grow",
				dir: "auto",
				title: [ee.join(", "), b].filter(Boolean).join("\n"),
				children: _ ? `${U(`invite.${_}`)}: ${C}` : C
			}),
			p(H, {
				channel: y,
				bare: !0
			}),
			E,
			p(t, {
				small: !0,
				"aria-label": U("offer.acceptWhom", { name: C }),
				onClick: r,
				children: U("offer.accept")
			}),
			p(t, {
				bare: !0,
				small: !0,
				iconLabel: U("offer.declineWhom", { name: C }),
				icon: F,
				onClick: i
			}),
			D
		]
	});
}
function fo(e, t, n) {
	let r = (e) => ({
		consults: e,
		invitedAs: e.findLast(({ agent: e }) => e === n)?.mode ?? null
	});
	switch (t.type) {
		case "identified": return { link: t };
		case "consult_requested": return r([...e.consults, {
			consult: t.seq,
			mode: t.mode,
			target: t.target,
			agent: ""
		}]);
		case "consult_offered":
		case "consult_offer_ended": return {};
		case "consult_accepted": return r(e.consults.map((e) => e.consult === t.consult ? {
			...e,
			agent: t.agent
		} : e));
		case "consult_ended": return r(e.consults.filter(({ consult: e }) => e !== t.consult));
		case "parked": return {
			parked: t,
			overdue: null
		};
		case "unparked": return { parked: null };
		case "tags_changed": return t.of === "contact" ? {} : { tags: [...new Set([...e.tags, ...t.added])].filter((e) => !t.removed.includes(e)) };
		case "reply_deadline_missed": return { overdue: t.kind };
	}
}
// src/desk/state/facts.ts
var po = {
	link: null,
	consults: [],
	invitedAs: null,
	parked: null,
	tags: [],
	overdue: null,
	phase: "taking",
	isClosed: !1,
	service: "",
	channel: "",
	queue: "",
	unit: "",
	thread: "",
	assigned: "",
	customer: 0,
	nick: "",
	contact: {},
	data: {},
	identity: "",
	me: 0,
	audience: "all",
	here: new Map(),
	since: null,
	last: null,
	read: 0,
	notes: [],
	disposition: "",
	closesAt: null,
	doneAt: ""
}, J = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, mo = (e) => e.overdue !== null && J(e);
function ho(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...po,
				service: e,
				channel: n,
				unit: o,
				thread: s,
				contact: r,
				data: i,
				identity: a,
				since: t.at
			};
		}
		case "joined": return rs(e, t.party, n);
		case "left": return is(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: cs(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return as(e, t);
		case "notice": return ss(e, t);
		case "attachment_pending": return as(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return _o(e, t.of, t.text, t.seq);
		case "message_deleted": return _o(e, t.of, "");
		case "message_redacted": return es(e, t);
		case "reaction": return t.emoji ? {
			...e,
			last: {
				seq: t.seq,
				text: t.emoji,
				at: t.at,
				by: t.by ?? 0
			}
		} : e;
		case "data": return {
			...e,
			data: ls(e.data, t.set, t.removed)
		};
		case "note": return {
			...e,
			notes: [...e.notes, t]
		};
		case "idle_alert": return {
			...e,
			closesAt: t.closes_at
		};
		case "queued": return {
			...e,
			queue: t.queue
		};
		case "assigned": return ts(e, t, n);
		case "disposition": return {
			...e,
			disposition: t.code
		};
		case "closed": {
			let t = e.phase === "open" ? "wrap-up" : e.phase;
			return {
				...e,
				isClosed: !0,
				phase: t,
				since: null,
				closesAt: null,
				parked: null,
				overdue: null
			};
		}
		case "concluded": {
			let r = t.agent === e.assigned ? {
				...e,
				assigned: ""
			} : e;
			return t.agent === n ? go(r, t.at) : r;
		}
		case "stopped": return go(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return ns(e, t, n);
		default: return t.type, e;
	}
}
var go = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, _o = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function es(e, { of: t, ranges: n }) {
	let r = e.notes.map((e) => e.seq === t ? {
		...e,
		text: ht(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: ht(i.text, n)
		} : i
	};
}
function ts(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function ns(e, t, n) {
	let r = {
		...e,
		...fo(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? go(r, t.at) : r;
}
function rs(e, t, n) {
	let r = new Map(e.here).set(t.party, t);
	return t.role === "customer" ? {
		...e,
		here: r,
		customer: t.party,
		nick: t.nick ?? ""
	} : t.agent === n ? {
		...e,
		here: r,
		phase: "open",
		me: t.party,
		audience: t.audience ?? "all"
	} : {
		...e,
		here: r
	};
}
function is(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? go(o, r) : o;
}
function as(e, t) {
	let n = os(e, t);
	if (e.invitedAs !== "consult") return n;
	if (t.audience !== "staff") return {
		...n,
		since: e.since
	};
	let { seq: r, by: i = 0, text: a, at: o } = t;
	return {
		...n,
		last: {
			seq: r,
			text: a,
			at: o,
			by: i
		},
		since: i === e.me ? null : e.since ?? o
	};
}
function os(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
	if (a !== void 0 && a !== "all") return e;
	let s = e.here.get(n), c = {
		...e,
		closesAt: null,
		last: {
			seq: t,
			text: r,
			at: i,
			by: n
		}
	};
	return n === e.customer && n ? {
		...c,
		since: e.since ?? i
	} : o || s?.role === "agent" || s?.role === "supervisor" ? {
		...c,
		since: null,
		overdue: null
	} : e;
}
function ss(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : _o(e, t.attachment, t.name);
	if (t.kind === "file") return as(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return tt(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = cs(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function cs(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function ls(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var us = E(document.hasFocus()), ds = () => {
	us.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ds);
document.addEventListener("visibilitychange", ds);
// src/desk/alarm/bell.ts
var fs = 3, ps = 120, ms = [[659, 0], [880, .16]], hs = E(!1), Y = null;
function gs() {
	if (!(Y ??= typeof AudioContext > "u" ? null : new AudioContext()) || Y.state === "running") return;
	let { state: e } = Y;
	Y.resume().then(() => {
		hs.value = !1;
	}), hs.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function _s(e, t, n) {
	if (!Y) return null;
	let r = Y.createOscillator(), i = Y.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Y.destination), r.start(e), r.stop(e + .5), r;
}
function ec(e, t) {
	gs();
	let n = Y?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ps); i += fs) for (let [e, a] of ms) r.push(_s(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function tc(e) {
	gs(), _s(Y?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var nc = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${me}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, rc = {
	calm: nc("#0b5f74", "#fff"),
	unread: nc("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: nc("#d23a2b", "#fff")
};
function ic(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== rc[e] && (n.href = rc[e]);
}
// src/desk/alarm/tabs.ts
var ac = class {
	constructor(t) {
		e(this, "isFirst", !navigator.locks), e(this, "id", fn()), e(this, "looked", new Set()), e(this, "channel", void 0), e(this, "ended", new AbortController());
		let n = `holdfast.desk.${t}`, { signal: r } = this.ended;
		this.channel = typeof BroadcastChannel > "u" ? null : new BroadcastChannel(n), this.channel && (this.channel.onmessage = ({ data: e }) => this.hear(e));
		for (let e of ["focus", "blur"]) window.addEventListener(e, () => this.tell(), { signal: r });
		window.addEventListener("pagehide", () => this.tell({ looked: !1 }), { signal: r }), this.tell({ asks: !0 }), navigator.locks?.request(n, { signal: r }, () => (this.isFirst = !0, new Promise((e) => r.addEventListener("abort", () => e())))).catch(() => {});
	}
	get isLookedAt() {
		return document.hasFocus() || this.looked.size > 0;
	}
	stop() {
		this.tell({ looked: !1 }), this.ended.abort(), this.channel?.close();
	}
	tell(e = {}) {
		this.channel?.postMessage({
			tab: this.id,
			looked: document.hasFocus(),
			...e
		});
	}
	hear({ tab: e, looked: t, asks: n }) {
		t ? this.looked.add(e) : this.looked.delete(e), n && this.tell();
	}
}, oc = 1e4, sc = new ge("localStorage", "holdfast.desk."), X = {
	off: 0,
	low: .06,
	full: .25
}, Z = E(sc.get("loudness") ?? "full");
function cc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function lc(e) {
	let t = new ac(e.agent), r = new Map(), i = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, gs, { signal: i.signal });
	let a = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ec(r, X[Z.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? uc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, o = z(() => {
		let t = e.offers.value;
		for (let e of t) r.has(e.reservation) || r.set(e.reservation, a(e));
		for (let [e, n] of r) t.some((t) => t.reservation === e) || (n(), r.delete(e));
	}), s = n(() => [...e.conversations.value.values()].filter((t) => !us.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), c = s.peek(), l = 0, u = z(() => {
		let n = s.value;
		n > c && e.isSettled && t.isFirst && Date.now() - l > oc && (l = Date.now(), tc(X[Z.peek()])), c = n;
	}), d = n(() => [...e.conversations.value.values()].filter(({ facts: e }) => mo(e.value)).length), f = d.peek(), p = z(() => {
		d.value > f && e.isSettled && t.isFirst && tc(X[Z.peek()]), f = d.value;
	}), m = z(() => {
		let [t] = e.offers.value;
		if (t) return ic("rings", q(t, "title.offer"));
		let n = s.value;
		ic(n ? "unread" : "calm", n ? U("title.unread", { count: n }) : U("title.calm"));
	});
	return () => {
		for (let e of [
			o,
			u,
			p,
			m,
			...r.values()
		]) e();
		i.abort(), t.stop();
	};
}
function uc(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = q(e, "notify.offer");
	try {
		let e = new Notification(i, {
			body: n ?? t,
			tag: r
		});
		return e.onclick = () => window.focus(), e;
	} catch {
		return null;
	}
}
// src/desk/list/Own.tsx
var dc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function fc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? U(t[e]) : e;
}
var pc = () => B.value?.reasons.length ? B.value.reasons : dc;
function mc({ desk: e, onCommands: n }) {
	let { value: r } = e.own, { value: i } = e.wanted, a = r?.state === "ready", o = e.socket.state.value === "connected" && !i, s = `${(i ?? r?.state) === "ready" ? U("own.ready") : U("own.notReady")}${!a && r?.reason && !i ? `: ${fc(r.reason)}` : ""}`;
	return p("header", { children: [
		p("span", {
			class: "own",
			children: [p(t, {
				id: "ready",
				small: !0,
				"aria-pressed": a,
				title: U(a ? "own.rest" : "own.go"),
				onClick: () => {
					cc(), e.go(a ? "not_ready" : "ready");
				},
				children: [p("span", { class: `dot ${a && o ? "on" : ""}` }), p("span", {
					class: "cut",
					children: o || !r ? p("b", { children: s }) : U("own.unsure", { state: s })
				})]
			}), p(ft, {
				label: U("own.menu"),
				icon: x,
				children: [p(t, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: U("own.ready")
				}), pc().map((n) => p(t, {
					bare: !0,
					onClick: () => void e.go("not_ready", n),
					children: [
						U("own.notReady"),
						": ",
						fc(n)
					]
				}, n))]
			})]
		}),
		p("span", { class: "grow" }),
		p(t, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: un,
			onClick: n,
			children: [p("span", {
				class: "unseen",
				children: U("commands.title")
			}), p("kbd", { children: K("commands") })]
		})
	] });
}
function hc({ desk: e }) {
	let { state: n, reason: r } = e.own.value ?? {};
	return n !== "not_ready" || r !== "no_answer" ? null : p("div", {
		class: "no-answer",
		role: "alert",
		children: [p("p", { children: U("own.noAnswer") }), p(t, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: U("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var gc = "agent ", _c = "queue ", el = "step ";
function tl(e) {
	let { value: t } = B;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: _c + e,
		label: j(e),
		group: U("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== S.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: gc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(j).join(", ")].filter(Boolean).join(" · "),
		group: U("transfer.colleague")
	})), i = (y(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: el + e,
		label: t,
		group: U("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var nl = "transfer";
function rl({ one: e }) {
	let n = f(""), r = f(""), i = e.draft("transfer"), a = f(!0), s = tl(e.facts.value.service), c = s.some(({ value: e }) => e.startsWith(el)), l = (t) => {
		let c = new FormData(t), l = String(c.get("target") ?? "").trim(), u = aa(s, l) ?? s.find(({ value: e }) => e.slice(6).toLowerCase() === l.toLowerCase());
		if (s.length && !u) {
			let e = s.map(({ label: e }) => o(e)).slice(0, 8);
			r.value = U("transfer.unknown", {
				name: o(l),
				names: e.join(", ")
			});
			return;
		}
		let d = function(e, t) {
			return e.startsWith(el) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(gc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(u?.value ?? `${c.get("kind")} ${l}`, a.value);
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...d
		}), i.value = "", n.value = "", r.value = "", t.closest("[popover]")?.hidePopover();
	};
	return p(ft, {
		id: nl,
		label: U("transfer.go"),
		icon: tr,
		worded: !0,
		form: !0,
		children: p("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				!B.value && p(R, {
					label: U("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: U("transfer.queue")
					}, {
						value: "agent",
						label: U("transfer.colleague")
					}]
				}),
				p(pa, {
					name: "target",
					label: U(c ? "transfer.toOrStep" : B.value ? "transfer.to" : "transfer.name"),
					choices: s,
					text: n.value,
					onText: (e) => {
						n.value = e, r.value = "";
					},
					trouble: r.value
				}),
				aa(s, n.value)?.value.startsWith(el) && p("label", {
					class: "row",
					children: [p("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), U("transfer.return")]
				}),
				p(R, {
					label: U("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				p(t, {
					type: "submit",
					primary: !0,
					children: U("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var il = "finish";
function al({ one: e, hidden: n }) {
	let { service: i, disposition: a } = e.facts.value, s = f(""), c = function(e) {
		return (B.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: m(e)
		}));
	}(i), l = e.draft("result"), u = e.draft("finish"), d = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), h = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = aa(c, n);
		if (n && c.length && !r) {
			let e = c.map(({ label: e }) => o(e)).slice(0, 8);
			s.value = U("finish.unknown", {
				name: o(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, a = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...a ? { note: a } : {}
		});
	};
	return p("section", {
		hidden: n,
		children: [p("h2", { children: U("finish.title") }), p("form", {
			id: il,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), h(e.currentTarget);
			},
			children: [
				p(pa, {
					name: "disposition",
					label: U("finish.result"),
					choices: c,
					text: l.value,
					hint: a && m(a),
					onText: (e) => {
						l.value = e, s.value = "";
					},
					trouble: s.value
				}),
				p(R, {
					label: U("finish.note"),
					name: "note",
					lines: 2,
					value: u.value,
					onInput: ({ currentTarget: e }) => u.value = e.value
				}),
				p(t, {
					type: "submit",
					icon: r,
					disabled: d,
					children: [
						d ? st("talk.sending") : U("finish.go"),
						" ",
						p("kbd", { children: K("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function ol(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: U(`colleague.${e}Whom`, { name: u(r) }),
		run: t
	});
	return [
		...n === "consult" && !i ? [a("conference", () => e.request({
			op: "consult",
			agent: r,
			mode: "conference"
		}))] : [],
		a("transfer", () => e.request({
			op: "transfer",
			agent: r
		})),
		a("remove", () => e.request({
			op: "end_consult",
			consult: t
		}))
	];
}
function sl({ one: e, consult: n }) {
	let r = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return p("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": u(n.agent),
		children: ol(e, n).map(({ name: e, label: n, run: i }) => p(t, {
			small: !0,
			title: n,
			disabled: r,
			onClick: i,
			children: U(`colleague.${e}`)
		}, e))
	});
}
function cl({ one: e, consult: { consult: n, mode: r, target: i } }) {
	let a = oa(i);
	return p("li", { children: [
		p(tn, { icon: M }),
		p("span", {
			class: "grow cut",
			children: a
		}),
		p("span", {
			class: "small-text soft",
			children: U(`people.invited.${r}`)
		}),
		J(e.facts.value) && p(t, {
			bare: !0,
			small: !0,
			"aria-label": U("colleague.cancelWhom", { name: a }),
			onClick: () => e.request({
				op: "end_consult",
				consult: n
			}),
			children: U("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var ll = 10;
function ul(e) {
	let t = B.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function dl({ desk: e }) {
	let t = ul(e);
	return p(P, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = U("pull.title", { queue: j(n) });
		return p("section", {
			"aria-label": i,
			children: [p("h2", { children: [
				p("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && p("span", { children: U("list.longest") })
			] }), p("ul", { children: r.slice(0, ll).map((t) => p(fl, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function fl({ desk: e, row: { session: n, nick: r, since: i, overdue: a, channel: o } }) {
	let s = W(r);
	return p("li", {
		class: "takeable",
		children: [p("div", {
			class: `line brief ${a ? "hot" : ""}`,
			children: [
				p(M, {}),
				p("span", {
					class: "name",
					children: [
						p("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						p(H, {
							channel: o,
							bare: !0
						}),
						a && p("span", {
							class: "overdue",
							children: U("line.overdue")
						})
					]
				}),
				p("span", {
					class: "time",
					children: V(A(i))
				})
			]
		}), p(t, {
			bare: !0,
			small: !0,
			"aria-label": U("pull.takeWhom", { name: s }),
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n),
			children: U("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var pl = ({ state: e }) => e === "signed_out";
function ml(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !pl(e)).map(hl),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: j(e),
				hint: U("transfer.queue"),
				target: { queue: e },
				status: U("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(pl).map(hl)
	];
}
function hl(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [ce(r), i.map(j).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: gl(e),
		disabled: pl(e)
	};
}
function gl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? U("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${U(e === "ready" ? "own.ready" : "own.notReady")} · ${U("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function _l(e) {
	return e.code === "not_signed_in" ? U("invite.notSignedIn") : e.code === "at_capacity" ? U("invite.atCapacity") : a(e);
}
// src/desk/collaboration/InviteDialog.tsx
var eu = ["consult", "conference"], tu = 50, nu = 3e3;
function ru({ one: e, onClose: t }) {
	let n = f(""), r = f(""), a = f("consult"), s = e.draft("invite"), { busy: c, error: l, run: u } = ir(_l);
	i(() => {
		k();
		let e = setInterval(k, nu);
		return () => clearInterval(e);
	}, []);
	let d = e.facts.value, m = ca(ml(B.value, d, S.value?.agent ?? ""), n.value).slice(0, tu), h = m.filter(({ disabled: e }) => !e), g = h.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? h[0] : void 0), _ = async ({ target: n }) => {
		let r = {
			id: fn(),
			...n,
			mode: a.value,
			...s.value.trim() ? { note: s.value.trim() } : {}
		};
		await u(() => dn("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (s.value = "", t());
	};
	return p(ea, {
		title: U("invite.long"),
		action: U("invite.go"),
		disabled: !g || c.value,
		error: l.value,
		onSubmit: () => g && void _(g),
		onClose: t,
		children: [
			p(R, {
				label: U("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			p("fieldset", {
				class: "options",
				children: [p("legend", {
					class: "unseen",
					children: U("invite.whom")
				}), p("div", {
					class: "scrolls",
					children: [m.map((e) => p(ta, {
						name: "invitee",
						value: e.value,
						checked: e === g,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), m.length === 0 && p("p", {
						class: "soft",
						children: ut("choose.none")
					})]
				})]
			}),
			p("fieldset", {
				class: "options",
				children: [p("legend", { children: U("invite.mode") }), eu.map((e) => p(ta, {
					name: "mode",
					value: e,
					checked: a.value === e,
					detail: U(`invite.${e}Hint`, { name: o(W(d.nick)) }),
					onSelect: () => a.value = e,
					children: U(`invite.${e}`)
				}, e))]
			}),
			p(R, {
				label: U("invite.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var iu = 36e5, au = 8, ou = 720 * iu;
function su(e) {
	let t = new Date(e + 2 * iu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(au, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var cu = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function lu({ one: e }) {
	let n = e.isPending("park");
	return p("section", {
		class: "park",
		"aria-label": U("park.go"),
		children: [p("p", {
			class: "small-text soft",
			children: U("park.hint")
		}), p("div", {
			class: "row",
			children: [su(c.value).slice(0, 2).map((r, i) => p(t, {
				small: !0,
				class: "grow",
				disabled: n,
				"aria-label": U("park.until", { due: I(r, c.value) }),
				onClick: () => e.park({ due: new Date(r).toISOString() }),
				children: I(r, c.value)
			}, i)), p(t, {
				small: !0,
				icon: se,
				iconLabel: U("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function uu({ one: e, onClose: n }) {
	let r = O(() => L.now(), []), i = (y(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, a = f(cu(r + i)), o = e.draft("park"), s = g.value.map(({ workbin: e }) => ({
		value: e,
		label: he(e)
	}));
	return p(ea, {
		title: U("park.long"),
		action: U("park.go"),
		onSubmit: (t) => {
			let [r, i] = [String(t.get("workbin") ?? ""), o.value.trim()];
			e.park({
				due: new Date(a.value).toISOString(),
				on_due: t.get("on_due"),
				...r ? { workbin: r } : {},
				...i ? { note: i } : {}
			}), n();
		},
		onClose: n,
		children: [
			p(R, {
				label: U("park.due"),
				type: "datetime-local",
				required: !0,
				min: cu(r + 6e4),
				max: cu(r + ou),
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			}),
			p("div", {
				class: "row presets",
				children: su(r).map((e, n) => p(t, {
					small: !0,
					onClick: () => a.value = cu(e),
					children: I(e, r)
				}, n))
			}),
			s.length > 0 && p(R, {
				label: U("park.workbin"),
				name: "workbin",
				choices: s
			}),
			p(R, {
				label: U("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: U("park.route")
				}, {
					value: "close",
					label: U("park.close")
				}]
			}),
			p(R, {
				label: U("park.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var du = 5;
async function fu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < du && (i === 0 || r); i += 1) {
		let i = await N("GET /v1/threads/{thread}", {
			path: { thread: e },
			query: {
				through: t,
				cursor: r
			}
		});
		n.push(...i.records), r = i.cursor ?? "";
	}
	let i = n.findIndex((e) => e.session === t);
	return (i < 0 ? n : n.slice(0, i)).reverse();
}
function pu({ one: e, thread: n }) {
	let { data: r } = le(() => fu(n, e.session), e.session);
	return r.value?.length ? p("nav", {
		class: "thread row",
		"aria-label": U("thread.title"),
		children: [p("span", {
			class: "small-text soft",
			children: U("thread.title")
		}), r.value.map((n) => p(t, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === n.session ? "true" : void 0,
			onClick: () => e.past.value = n,
			children: [
				gt(n.started),
				" ",
				nt(n.started)
			]
		}, n.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function mu({ desk: e, one: n, name: r, onFinish: i }) {
	let { phase: a } = n.facts.value;
	return a === "taking" ? p("p", {
		class: "done",
		children: U("done.taking", { name: o(r) })
	}) : a === "wrap-up" ? p("div", {
		class: "done row",
		children: [p("span", {
			class: "grow",
			children: U("done.file")
		}), p(t, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: U("finish.go")
		})]
	}) : p(hu, {
		desk: e,
		one: n
	});
}
function hu({ desk: e, one: { session: n, facts: r } }) {
	let { disposition: a, parked: s, nick: c } = r.value, l = e.workbins.find(n)?.unread, u = a ? U("done.as", { result: o(m(a)) }) : U("done.done"), d = v(null);
	i(() => {
		document.activeElement === document.body && d.current?.querySelector("button")?.focus();
	}, []);
	let f = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return p("div", {
		ref: d,
		class: "done row",
		children: [
			p("span", {
				class: "grow",
				children: s ? U("done.parked", { due: I(s.due) }) : l ? U("workbin.wrote", { name: o(W(c)) }) : u
			}),
			f && p(t, {
				primary: !0,
				onClick: () => e.choose(f.session),
				children: U("done.next", { name: o(W(f.facts.value.nick)) })
			}),
			p(t, {
				onClick: () => e.close(n),
				children: U("done.close")
			}),
			(s || l) && p(t, {
				disabled: e.pulling.value.has(n),
				onClick: () => void e.pull(n),
				children: U("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var gu = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : ma(e, t);
		case "concluded": return e.agent === S.value?.agent ? null : ma(e, t);
		case "disposition": return ma({
			...e,
			code: m(e.code)
		}, t);
		default: return ma(e, t);
	}
};
// src/desk/sheet/More.tsx
function _u({ one: e, isServing: n }) {
	return p(ft, {
		label: U("more.title"),
		icon: at,
		children: [n && p(t, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: U("more.close")
		}), p(t, {
			bare: !0,
			onClick: () => e.leave(),
			children: U(n ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function ed({ one: e, past: n }) {
	return p(P, { children: [p("p", {
		class: "notice quiet",
		children: [p("span", {
			class: "grow",
			children: U("past.title", {
				service: w(n.service),
				day: _n(n.started)
			})
		}), p(t, {
			small: !0,
			onClick: () => e.past.value = null,
			children: U("past.back")
		})]
	}), p(td, {
		session: n.session,
		through: e.session
	}, n.session)] });
}
function td({ session: e, through: t }) {
	let n = f(null), r = f("");
	return i(() => (ha(e, t).then((e) => n.value = e, (e) => r.value = e instanceof et ? a(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? p(ai, {
		model: n.value,
		describe: gu
	}) : p("p", {
		class: "roll waits",
		role: "status",
		children: r.value || U("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var nd = (e) => JSON.parse(e);
function rd({ name: e }) {
	return p("p", {
		class: "row grow",
		children: [p(oe, {}), p("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function id({ file: e }) {
	return e.value ? p("div", {
		class: "row attached",
		children: [p(rd, { name: nd(e.value)[1] }), p(t, {
			bare: !0,
			small: !0,
			iconLabel: U("responses.noFile"),
			icon: F,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ad = {
	choices: 5,
	letters: 24
};
function od(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ad.choices && n.every((e) => e.length <= ad.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function sd({ shown: e, lines: n, isOpen: r }) {
	let i = od(e.value, n.value);
	return !i && !r.value ? null : p("div", {
		class: "beside",
		children: [e.value && i ? p(to, { content: i }) : p("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": U("choices.lines"),
			placeholder: U("choices.lines"),
			value: n.value,
			ref: (e) => {
				e && !n.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				n.value = e.value;
			}
		}), p(t, {
			bare: !0,
			small: !0,
			iconLabel: U("choices.drop"),
			icon: F,
			onClick: () => {
				e.value = "", n.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var cd = "responses";
function ld({ finder: e, customer: t, channel: n, onTake: r }) {
	let a = v(null), o = e.found.value, s = e.at.value;
	if (i(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [s]), !o) return null;
	let c = o[s];
	return p("div", {
		class: "responses",
		children: [p("div", {
			id: cd,
			ref: a,
			role: "listbox",
			"aria-label": U("responses.title"),
			class: "found",
			children: [o.map((t, n) => p("div", {
				id: `${cd}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === s,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [p("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), p("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !o.length && p("p", {
				class: "soft",
				children: U("responses.none")
			})]
		}), c && p(ud, {
			one: c,
			customer: t,
			channel: n
		})]
	});
}
function ud({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && si(e, t, i.capabilities);
	return p("div", {
		class: "preview",
		children: [
			p("p", {
				class: "small-text soft",
				children: U("responses.seen", { name: r })
			}),
			!a && p("div", {
				class: "message mine last",
				children: p("div", {
					class: "what",
					children: [
						p(eo, {
							text: t ? gi(e, t) : e,
							markdown: !i
						}),
						t && p(to, { content: t }),
						n && p(rd, { name: n })
					]
				})
			}),
			i && p(mr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			p("p", {
				class: "small-text soft how",
				children: [
					p("kbd", { children: "↑" }),
					" ",
					p("kbd", { children: "↓" }),
					" ",
					U("commands.choose"),
					" ",
					p("kbd", { children: "Enter" }),
					" ",
					U("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var dd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, fd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), pd = class {
	constructor(t) {
		e(this, "found", E(null)), e(this, "at", E(0)), e(this, "session", void 0), e(this, "typed", null), e(this, "answer", Promise.resolve()), this.session = t;
	}
	look(e) {
		e !== this.typed && (this.typed = e, this.at.value = 0, e === null ? this.found.value = null : this.answer = this.ask(e));
	}
	move(e) {
		let { length: t } = this.found.value ?? [];
		t && (this.at.value = (this.at.value + e + t) % t);
	}
	async take() {
		return await this.answer, this.found.value?.[this.at.value];
	}
	async ask(e) {
		let { responses: t } = await N("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function md(e, { text: t, shown: n, file: r, isOn: a }) {
	let o = O(() => new pd(e), [e]), s = a ? dd(t.value) : null;
	return i(() => o.look(s), [o, s]), O(() => {
		let e = !1, i = !1, s = async () => {
			e = !0, o.look(dd(t.peek()));
			let a = await o.take();
			a && (t.value = fd(t.peek(), a.text), n.value = a.content ? JSON.stringify(a.content) : "", a.file && (r.value = JSON.stringify([a.name, a.file]))), a && i && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, i = !1;
		};
		return {
			finder: o,
			take: s,
			onKey: (n) => {
				let r = o.found.peek();
				if (!a || dd(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) o.move(c);
				else if (ra(n)) e ? i = !0 : s();
				else return !1;
				return n.preventDefault(), !0;
			}
		};
	}, [
		o,
		t,
		n,
		r,
		a
	]);
}
// src/desk/sheet/Write.tsx
function hd({ desk: e, one: n, name: r, channel: i }) {
	let { audience: a } = n.facts.value, s = a !== "all", c = s ? "staff" : n.to.value, l = c === "staff", u = o(r), d = f(!1), m = n.draft(c), [h, g, _] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: y, take: b, onKey: x } = md(n.session, {
		text: m,
		shown: h,
		file: _,
		isOn: !l
	}), S = y.found.value, C = n.draft("quote"), w = ti(i), T = l ? null : w, E = i?.templates.length && !l ? () => n.dialog.value = "template" : void 0, D = l ? void 0 : od(h.value, g.value), te = n.canPark && !l && !T, O = v(!1), k = () => {
		O.current = !0, document.querySelector("#write")?.form?.requestSubmit(), O.current = !1;
	};
	return ee(() => {
		s && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [s, m.value]), p("div", {
		class: "writes",
		children: [
			T && p(_r, {
				obstacle: T,
				onTemplate: E
			}),
			S && p(ld, {
				finder: y,
				customer: u,
				channel: i,
				onTake: () => void b()
			}),
			p(_a, {
				id: "write",
				class: l ? "whispers" : "",
				draft: m,
				onKey: (e) => x(e) ? !0 : T && ra(e) ? (e.preventDefault(), !0) : !te || e.isComposing || co(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), k(), !0),
				list: S?.length ? {
					id: cd,
					row: `${cd}-${y.at.value}`
				} : void 0,
				disabled: T === "optedOut",
				focus: e.wantsToWrite,
				hint: l ? U("write.whisperHint", { name: u }) : st("write.hint"),
				onSend: (e) => {
					n.fresh.value = void 0;
					let t = C.value && !l ? { reply_to: Number(C.value) } : {}, r = n.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || gi(e, t) !== e ? e : `${e}
${la(t.items.map(({ title: e = "" }) => e))}`;
					}(e, D), {
						audience: c,
						...t,
						...D ? { content: D } : {}
					});
					l || (_.value && n.model.files?.addFromResponse(...nd(_.value)), O.current && n.parkAfter(r), C.value = "", _.value = "", h.value = "", g.value = "", d.value = !1);
				},
				onTyping: (t) => {
					l || e.socket.send({
						op: "typing",
						session: n.session,
						on: t
					});
				},
				before: p(P, { children: [p("div", {
					class: "row",
					children: [
						p("fieldset", {
							class: "switch",
							children: [
								p("legend", {
									class: "unseen",
									children: U("write.to")
								}),
								!s && p(gd, {
									one: n,
									to: "all",
									label: U("write.toCustomer", { name: u })
								}),
								p(gd, {
									one: n,
									to: "staff",
									label: U("write.toColleagues"),
									isOnly: s
								})
							]
						}),
						p("span", { class: "grow" }),
						l && p("span", {
							class: "small-text soft cut",
							children: U("write.unseen", { name: u })
						})
					]
				}), C.value && !l && p("div", {
					class: "row quoting",
					children: [p(ri, {
						model: n.model,
						seq: Number(C.value)
					}), p(t, {
						bare: !0,
						small: !0,
						icon: F,
						iconLabel: lr("quote.drop"),
						onClick: () => C.value = ""
					})]
				})] }),
				after: p(P, { children: [
					!l && p(sd, {
						shown: h,
						lines: g,
						isOpen: d
					}),
					!l && p(id, { file: _ }),
					i && !l && !T && p(P, { children: [p(mr, {
						channel: i,
						text: m.value,
						content: D,
						hasFile: _.value !== ""
					}), p(hr, {
						channel: i,
						text: m.value,
						content: D
					})] }),
					p("div", {
						class: "row",
						children: [
							!T && p(ga, {
								model: n.model,
								audience: c,
								low: !0
							}),
							!l && T !== "optedOut" && p(P, { children: [p(t, {
								bare: !0,
								small: !0,
								icon: en,
								onClick: () => {
									S || (m.value += m.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: U("responses.open")
							}), p(t, {
								bare: !0,
								small: !0,
								iconLabel: U("choices.open"),
								icon: pn,
								"aria-pressed": d.value,
								onClick: () => d.value = !d.value
							})] }),
							E && !T && p(t, {
								bare: !0,
								small: !0,
								icon: oe,
								iconLabel: lr("template.title"),
								onClick: E
							}),
							p("span", {
								class: "grow small-text soft cut key-hint",
								children: !s && !te && !T && U(l ? "write.back" : "write.how", { key: K("whisper") })
							}),
							te && p(t, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: K("sendAndPark"),
								onClick: k,
								children: p("span", {
									class: "cut",
									children: U("park.send")
								})
							}),
							p(t, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: T !== null,
								children: [
									l ? U("write.whisper") : st("write.send"),
									" ",
									p(on, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && n.dialog.value === "template" && p(ni, {
				templates: i.templates,
				onSend: (e) => n.model.thread.post({
					op: "send",
					...e
				}),
				onClose: () => n.dialog.value = null
			})
		]
	});
}
function gd({ one: e, to: t, label: n, isOnly: r }) {
	return p("label", { children: [
		p("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && p(_e, { size: "small" }),
		p("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var _d = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	note: "notes.title",
	accept: "offer.accept",
	consult: "invite.go",
	end_consult: "colleague.remove",
	park: "park.go",
	tags: "tags.title"
}, ef = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? _l(e) : a(e);
function tf(e) {
	let t = _d[e.frame.op];
	return ei(e) ?? (t ? U(t) : e.frame.op);
}
var nf = "conversation-tags";
function rf({ desk: e, one: n, onList: r, onPerson: i }) {
	let { model: a } = n, { nick: o, service: s, queue: c, phase: l, invitedAs: u, thread: d, audience: f } = n.facts.value, m = ii(a), h = l === "open" && f === "all", g = (e) => {
		n.to.value = "all", n.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, _ = W(o), v = J(n.facts.value), y = () => n.dialog.value = null, b = e.order.value.waiting.length, x = [s && w(s), c && j(c)].filter((e, t, n) => e && n.indexOf(e) === t);
	return p("section", {
		class: "sheet",
		"aria-label": U("sheet.title", { name: _ }),
		children: [
			p("header", { children: [
				r && p(t, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": U("sheet.back", { count: b }),
					onClick: r,
					children: [
						p(mt, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				p("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				p(H, { channel: n.facts.value.channel }),
				p("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				v && D() && p(t, {
					bare: !0,
					small: !0,
					icon: T,
					title: U("invite.long"),
					onClick: () => n.dialog.value = "invite",
					children: p("span", {
						class: "word extra",
						children: U("invite.go")
					})
				}),
				v && p(rl, { one: n }),
				n.canPark && p(t, {
					bare: !0,
					small: !0,
					icon: cr,
					title: U("park.long"),
					onClick: () => n.dialog.value = "park",
					children: p("span", {
						class: "word extra",
						children: U("park.go")
					})
				}),
				l === "open" && u && p(t, {
					small: !0,
					onClick: () => n.leave(),
					children: U(`colleague.leave.${u}`)
				}),
				l === "open" && !u && p(_u, {
					one: n,
					isServing: v
				}),
				p(t, {
					small: !0,
					class: "fold",
					icon: ct,
					onClick: i,
					children: U("person.title")
				})
			] }),
			p(af, { one: n }),
			d && p(pu, {
				one: n,
				thread: d
			}),
			n.past.value ? p(ed, {
				one: n,
				past: n.past.value
			}) : p(ai, {
				model: a,
				describe: gu,
				canWrite: h,
				onQuote: h && m?.capabilities?.quotes ? g : void 0,
				unread: n.fresh.value,
				children: [
					p(da, { model: a }),
					p(sa, {
						model: a,
						explain: ef,
						describeWrite: tf,
						onEdit: (e, t) => n.writeAgain(e, t),
						actions: (e) => p(sf, {
							one: n,
							entry: e
						})
					}),
					p(ia, { model: a })
				]
			}),
			p(cf, { one: n }),
			l === "open" ? p(hd, {
				desk: e,
				one: n,
				name: _,
				channel: m
			}) : p(mu, {
				desk: e,
				one: n,
				name: _,
				onFinish: i
			}),
			v && n.dialog.value === "invite" && p(ru, {
				one: n,
				onClose: y
			}),
			v && n.dialog.value === "park" && p(uu, {
				one: n,
				onClose: y
			})
		]
	});
}
function af({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return p(fa, {
		id: nf,
		label: U("tags.title"),
		addLabel: U("tags.add"),
		tags: t,
		available: re(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var of = [
	410,
	413,
	422
];
function sf({ one: e, entry: n }) {
	let { state: r, tried: i, frame: a, refusal: o } = n;
	return a.op === "send" ? r === "refused" && !of.includes(o?.status ?? 0) ? p(t, {
		small: !0,
		onClick: () => e.model.resend(n),
		children: U("pending.again")
	}) : r !== "sending" || i ? null : p(t, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(n), n),
		children: U("pending.back")
	}) : null;
}
function cf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: a } = e.facts.value, l = t ? Math.max(0, (Date.parse(t) - c.value) / 1e3) : 0;
	return fe.value ? n === "open" ? mo(e.facts.value) ? p("p", {
		class: "notice overdue",
		children: [p(s, {}), U("sheet.overdue", { name: o(W(a)) })]
	}) : t ? p("p", {
		class: "notice",
		children: U("sheet.closes", { time: V(l) })
	}) : r.get(i)?.away ? p("p", {
		class: "notice quiet",
		children: [p(_e, {}), U("sheet.away", { name: o(W(a)) })]
	}) : null : null : p("p", {
		class: "notice",
		role: "status",
		children: [p(cn, {}), p("span", { children: [
			p("b", { children: U("lost.since", { time: an(nr.value) }) }),
			" ",
			U("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function lf(e) {
	let { value: t } = e.facts, n = J(t) && D(), r = (t.phase === "open" || t.phase === "wrap-up") && re(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: U("invite.long"),
			icon: T,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: U("park.long"),
			icon: cr,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: U("tags.add"),
			icon: rt,
			key: "tag",
			run: () => ln("conversation-tags")
		},
		...i.flatMap((t) => ol(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: gn
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function uf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: U(t, { name: W(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", cr)), ...ul(e).map(n("pull.takeWhom", M))];
}
// src/desk/commands/commands.ts
var df = () => document.getElementById("write")?.focus();
function ff(e, t) {
	return [
		...pf(e, t),
		...mf(e, t),
		...hf(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !D() || fr(B.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: lr("new.title"),
				icon: C,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...uf(e)
	];
}
function pf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: i } = n.facts.value, a = J(n.facts.value);
	return [
		a && {
			group: "here",
			label: U("transfer.long"),
			icon: tr,
			key: "transfer",
			run: () => ln("transfer")
		},
		a && {
			group: "here",
			label: U("write.toColleagues"),
			icon: _e,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), df();
			}(e)
		},
		(a || i === "wrap-up") && {
			group: "here",
			label: U("finish.long"),
			icon: r,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${il} [name="disposition"]`), n = document.getElementById(il)?.contains(document.activeElement);
				n ? document.querySelector(`#${il}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...lf(n),
		a && {
			group: "here",
			label: U("more.close"),
			icon: F,
			run: () => n.model.thread.post({ op: "close" })
		},
		i === "open" && {
			group: "here",
			label: U(a ? "more.leave" : "more.leaveCoaching"),
			icon: te,
			run: () => n.leave()
		},
		{
			group: "here",
			label: U("person.long"),
			icon: ct,
			key: "person",
			run: () => t.showPerson()
		},
		i === "done" && {
			group: "here",
			label: U("done.close"),
			icon: F,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function mf(e, t) {
	let [n] = e.offers.value, i = W(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: U("offer.acceptWhom", { name: i }),
			icon: r,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: U("offer.declineWhom", { name: i }),
			icon: F,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: U("own.toggle"),
			icon: M,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...pc().map((t) => ({
			group: "self",
			label: `${U("own.notReady")}: ${fc(t)}`,
			icon: M,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(X).filter((e) => e !== Z.value).map((e) => ({
			group: "self",
			label: U(`sound.${e}`),
			icon: ie,
			run: () => function(e) {
				Z.value = e, sc.set("loudness", e), tc(X[e]);
			}(e)
		})),
		{
			group: "self",
			label: U("keys.title"),
			icon: pn,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: U("own.signOut"),
			icon: on,
			run: () => void b()
		}
	].filter((e) => e !== !1);
}
function hf(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${W(n)}${i}`,
			icon: rr,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: U("keys.next"),
			icon: x,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: U("keys.previous"),
			icon: or,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function gf({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: df,
		part: _f
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = ff(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function _f() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var ep = {
	commands: "commands.title",
	keys: "keys.title",
	accept: "keys.accept",
	decline: "keys.decline",
	ready: "own.toggle",
	next: "keys.next",
	previous: "keys.previous",
	nth: "keys.nth",
	whisper: "write.toColleagues",
	transfer: "transfer.long",
	person: "person.long",
	finish: "finish.long",
	part: "keys.part",
	write: "keys.write",
	invite: "invite.long",
	tag: "tags.add",
	park: "park.long",
	sendAndPark: "park.send"
};
function tp(e) {
	return e === "park" || e === "sendAndPark" ? B.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? re().length > 0 : e !== "invite" || D();
}
function np({ onClose: e }) {
	let n = f(null), r = f(""), i = (e, t) => {
		if (n.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : so(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		r.value = a && ao(t, i) ? "" : U(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), n.value = null;
	};
	return p(ua, {
		label: U("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			p("h2", { children: U("keys.title") }),
			p("dl", { children: Object.keys(G).filter(tp).map((e) => p("div", { children: [p("dt", { children: U(ep[e]) }), p("dd", { children: no.includes(e) ? p("kbd", { children: K(e) }) : p("button", {
				type: "button",
				"aria-label": U("keys.change", {
					command: U(ep[e]),
					key: K(e)
				}),
				onClick: () => n.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => n.value = null,
				children: p("kbd", { children: n.value === e ? U("keys.press") : K(e) })
			}) })] }, e)) }),
			p("p", {
				class: "trouble",
				role: "alert",
				children: r.value
			}),
			p("div", {
				class: "row",
				children: [p("span", {
					class: "grow small-text soft",
					children: U("keys.how")
				}), p(t, {
					onClick: e,
					children: U("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var rp = [
	"here",
	"self",
	"others",
	"contacts"
], ip = {
	all: 8,
	found: 12
};
function ap(e, t) {
	let n = dt(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = dt(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function op({ all: e, customer: t, onContact: n, onClose: r }) {
	let a = f(""), o = f(0), s = v(null), { contacts: c } = fi(D() ? a.value : ""), l = c.map((e) => ({
		group: "contacts",
		label: mi(e),
		detail: hi(e),
		icon: gn,
		run: () => n(e)
	})), u = [...ap(e, a.value), ...l], d = U(D() ? "commands.findContacts" : "commands.find"), m = rp.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, a.value ? ip.found : ip.all)
	})).filter(({ rows: e }) => e.length), h = m.flatMap((e) => e.rows), g = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return i(() => s.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o.value]), p(ua, {
		label: U("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			p("div", {
				class: "ask",
				children: [
					p(un, {}),
					p("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": h.length ? `command-${o.value}` : void 0,
						"aria-label": d,
						placeholder: d,
						onInput: ({ currentTarget: e }) => {
							a.value = e.value, o.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) o.value = (o.value + t + h.length) % Math.max(1, h.length);
							else if (e.key === "Enter" && !e.isComposing) g(h[o.value]);
							else return;
							e.preventDefault();
						}
					}),
					p("kbd", { children: "Esc" })
				]
			}),
			p("div", {
				id: "commands",
				ref: s,
				role: "listbox",
				"aria-label": U("commands.title"),
				class: "found",
				children: [m.map(({ group: e, rows: n }) => p("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [p("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? U("commands.here", { name: t }) : U(`commands.${e}`)
					}), n.map((e) => {
						let t = h.indexOf(e), { icon: n, key: r, label: i, detail: a } = e;
						return p("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === o.value,
							onPointerMove: () => o.value = t,
							onClick: () => g(e),
							children: [
								p(n, {}),
								p("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										a && p("span", {
											class: "soft small-text",
											children: a
										})
									]
								}),
								r && p("kbd", { children: K(r) })
							]
						}, t);
					})]
				}, e)), h.length === 0 && p("p", {
					class: "group",
					children: U("commands.none")
				})]
			}),
			p("p", {
				class: "how",
				children: [p("span", { children: [
					p("kbd", { children: "↑" }),
					" ",
					p("kbd", { children: "↓" }),
					" ",
					U("commands.choose")
				] }), p("span", { children: [
					p("kbd", { children: "Enter" }),
					" ",
					U("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function sp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? p(oi, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function cp({ desk: e }) {
	return e.trouble.value ? p("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, p(t, {
			bare: !0,
			small: !0,
			icon: F,
			iconLabel: U("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function lp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = W(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return p("section", {
		class: "contact-section",
		children: [p("div", {
			class: "row who",
			children: [p(tn, {
				name: i,
				class: "big"
			}), p("div", {
				class: "grow",
				children: [p("h2", {
					dir: "auto",
					children: i
				}), p(up, { facts: e.facts.value })]
			})]
		}), p("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => p(di, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function up({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return p("p", {
		class: "small-text soft row",
		children: [n ? p(de, {
			size: "small",
			class: "proved"
		}) : p(ct, { size: "small" }), p("span", {
			class: "cut",
			children: e ? U("person.proved", { identity: o(e) }) : U(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function dp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: d } = t.facts.value, { session: f } = t, m = ui(n?.contact_id ?? f, f, n?.seq), h = n?.previous, { value: g } = m.profile.data, _ = c !== "" && !g && !!m.profile.problem.value, { data: v } = le(async () => _ ? ur(f) : null, `${f} ${_}`), y = v.value?.address, b = y ? [{
		kind: "channel",
		scope: c,
		value: y,
		verified: !1
	}] : [], x = {
		name: g?.attributes.name ?? r,
		identifiers: g?.identifiers ?? b,
		channel: c
	};
	return p(li, {
		contact: m,
		conversation: {
			session: f,
			name: W(r),
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				m.profile.data.value?.version,
				o
			])
		},
		status: p(up, { facts: t.facts.value }),
		actions: p(P, { children: [p(gr, {
			recipient: x,
			onOpen: (t) => e.newMessage.value = t
		}), !l && p(pr, {
			session: f,
			name: W(r),
			isOnChannel: c !== "",
			revision: d
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			y && p(di, {
				name: "channel",
				value: y
			}),
			Object.entries(o).map(([e, t]) => p(di, {
				name: e,
				value: t
			}, e)),
			h && p(ci, {
				label: U("person.previous"),
				children: [
					u(h.agent),
					", ",
					gt(h.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var fp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function pp(e, t) {
	let { records: n } = await N("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && fp(t, n));
}
// src/desk/side/Earlier.tsx
var mp = 5;
function hp({ one: e }) {
	let n = f([]), r = f(!1), { session: i } = e;
	if (l(() => {
		let { contact: t, identity: r } = e.facts.value;
		!B.value || !r && Object.keys(t).every((e) => e === "name") || n.peek().length || pp(i, {
			contact: t,
			identity: r
		}).then((e) => {
			n.value = e;
		}).catch(() => {});
	}), n.value.length === 0) return null;
	let a = r.value ? n.value : n.value.slice(0, mp);
	return p("section", { children: [
		p("h2", { children: [
			U("earlier.title"),
			" ",
			p("span", {
				class: "small-text soft",
				children: n.value.length
			})
		] }),
		p("ul", {
			class: "past",
			children: a.map((t) => p("li", { children: p("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					p(rr, { size: "small" }),
					p("span", {
						class: "cut",
						children: [w(t.service), t.disposition && m(t.disposition)].filter(Boolean).join(", ")
					}),
					p("time", {
						dateTime: t.started,
						children: _n(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < n.value.length && p(t, {
			bare: !0,
			small: !0,
			onClick: () => r.value = !0,
			children: U("earlier.all", { count: n.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var gp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? U("people.you") : n.party(e)?.nick || (t ? u(t) : "");
function _p({ one: e }) {
	let { notes: n, phase: r } = e.facts.value, i = f(!1), a = e.draft("note"), o = r === "open" || r === "wrap-up";
	return !o && n.length === 0 ? null : p("section", { children: [
		p("h2", { children: [U("notes.title"), o && !i.value && p(t, {
			bare: !0,
			small: !0,
			icon: er,
			onClick: () => i.value = !0,
			children: U("notes.add")
		})] }),
		n.map((t) => p("div", {
			class: "saved-note",
			children: [p(eo, {
				text: t.text,
				markdown: !0
			}), p("span", {
				class: "small-text soft",
				children: [
					gp(t, e),
					" ",
					nt(t.at)
				]
			})]
		}, t.seq)),
		i.value && p("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), a.value.trim() && e.model.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [p("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": U("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), p("div", {
				class: "row",
				children: [p(t, {
					type: "submit",
					small: !0,
					children: U("notes.save")
				}), p(t, {
					bare: !0,
					small: !0,
					onClick: () => i.value = !1,
					children: U("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function em({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : p("section", { children: [p("h2", { children: U("people.title") }), p("ul", {
		class: "people",
		children: [i.map((t) => p("li", {
			class: tm(t) ? "unseen-by-customer" : "",
			children: [
				p(tn, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: _ } : {}
				}),
				p("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? U("people.you") : W(t.nick)
				}),
				p("span", {
					class: "small-text soft",
					children: nm(t, e)
				}),
				J(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => p(sl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => p(cl, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var tm = ({ audience: e = "all" }) => e !== "all";
function nm(e, t) {
	if (e.away) return U("people.away");
	if (t.model.typists.value.has(e.party)) return U("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? U(`people.${n.mode}`) : e.audience === "supervisors" ? U("people.watches") : tm(e) ? U("people.coaches") : e.role === "customer" ? U("people.customer") : e.party === t.facts.value.me ? U("people.youAnswer") : U(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function rm({ desk: e, one: n, isOpen: r, onClose: i }) {
	let { phase: a, audience: o, invitedAs: s } = n.facts.value;
	return p("aside", {
		class: `side ${r ? "open" : ""}`,
		"aria-label": U("person.title"),
		children: [
			p(t, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: F,
				iconLabel: U("person.close"),
				onClick: i
			}),
			D() && a !== "taking" ? p(dp, {
				desk: e,
				one: n
			}) : p(P, { children: [p(lp, { one: n }), !D() && p(hp, { one: n }, n.session)] }),
			p(_p, { one: n }),
			p(em, { one: n }),
			o === "all" && !s && p(al, {
				one: n,
				hidden: a === "done" || a === "taking"
			}),
			n.canPark && p(lu, { one: n })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var im = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, am = E(im());
addEventListener("hashchange", () => am.value = im());
function om({ desk: e, session: t }) {
	i(() => d(() => e.socket.lastReceivedAt), [e]);
	let n = f(!1), { value: r } = e.current, a = e.offers.value.find((e) => e.session === t);
	return p("div", {
		class: "staff desk embedded",
		children: [
			p("main", { children: [r && !a ? p("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [p(rf, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), p(rm, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : p("section", {
				class: "sheet wide",
				"aria-label": U("empty.title"),
				children: p("div", {
					class: "empty",
					children: a ? p("ul", {
						"aria-label": U("offer.title"),
						children: p(uo, {
							offer: a,
							rings: !0,
							onAccept: () => e.accept(a),
							onDecline: () => e.decline(a)
						})
					}) : p("p", {
						role: "status",
						children: U("embedded.notYours")
					})
				})
			}), p(cp, { desk: e })] }),
			p(sp, { desk: e }),
			p("footer", {
				class: `status ${fe.value ? "" : "lost"}`,
				children: [
					p("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					p("span", { class: "grow" }),
					p(mn, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function sm({ desk: e }) {
	let t = g.value.filter(({ personal: e, own: t }) => e && !t);
	return p(P, { children: [e.workbins.listings.value.map((t) => p(cm, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && p("select", {
		class: "field colleague-workbin",
		"aria-label": U("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [p("option", {
			value: "",
			children: U("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => p("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function cm({ desk: e, listing: n }) {
	let { workbin: r, hasMore: i } = n, a = n.entries.filter(({ session: t }) => !e.isActive(t));
	if (a.length === 0 && r !== e.workbins.colleague.value) return null;
	let o = he(r);
	return p("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			p("h2", { children: [
				p("b", { children: o }),
				" ",
				a.length,
				i && "+",
				" ",
				p("span", { children: U("workbin.order") })
			] }),
			p("ul", { children: a.map((t) => p(lm, {
				desk: e,
				entry: t
			}, t.session)) }),
			i && p(t, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(r),
				children: U("workbin.more")
			})
		]
	});
}
function lm({ desk: e, entry: n }) {
	let { session: r, nick: i, due: a, unread: o, head: s } = n, l = W(i), u = e.preview.value?.session === r;
	return p("li", {
		class: "takeable",
		children: [p("button", {
			type: "button",
			class: `line brief ${o ? "unread" : ""} ${u ? "here" : ""}`,
			"aria-current": u ? "true" : void 0,
			onClick: () => e.showPreview(n),
			children: [
				p(cr, {}),
				p("span", {
					class: "name",
					children: [
						p("b", {
							class: "cut",
							dir: "auto",
							children: l
						}),
						o && p("span", {
							class: "count",
							children: U("workbin.unread")
						}),
						p(H, {
							channel: s.channel,
							bare: !0
						})
					]
				}),
				p("span", {
					class: "time",
					children: I(a, c.value)
				})
			]
		}), p(t, {
			bare: !0,
			small: !0,
			"aria-label": U("workbin.resumeWhom", { name: l }),
			disabled: e.pulling.value.has(r),
			onClick: () => void e.pull(r),
			children: U("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var Q = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function um({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var dm = {
	waiting: (e, t) => $(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => $(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => $(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => $(t.doneAt, e.doneAt)
}, $ = (e, t) => e < t ? -1 : +(e > t);
function fm(e) {
	let t = (t) => e.filter(({ facts: e }) => um(e) === t).sort((e, n) => dm[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function pm(e) {
	let t;
	return n(() => {
		let n = e();
		return t = t && Q.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function mm(e, t) {
	let n = new Set(Q.flatMap((e) => t[e])), r = new Set(Q.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var hm = 300;
function gm({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: c, invitedAs: l, channel: u } = e.facts.value, { value: d } = e.unread, f = W(i), m = e.model.typists.value.has(c), h = a?.by === e.facts.value.customer, g = O(() => !a || h ? a?.text ?? "" : na(a.text), [a, h]), _ = t || s === "done" ? "" : e.unsent, v = _ || (m ? U("line.writes") : s === "taking" ? U("line.taking") : g), y = p("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && p("b", {
			class: "draft",
			children: [U("line.draft"), " "]
		}), v]
	}), b = o && !n ? A(o) : 0, x = mo(e.facts.value);
	return p("li", { children: p("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${x || b >= hm ? "hot" : b >= hm * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": x ? 1 : b / hm },
		onClick: () => r(e.session),
		children: [
			p(dr, { channel: u }),
			p("span", {
				class: "name",
				children: [
					p("b", {
						class: "cut",
						dir: "auto",
						children: f
					}),
					d > 0 && p("span", {
						class: "count",
						children: [d, p("span", {
							class: "unseen",
							children: [" ", U("line.unread", { count: d })]
						})]
					}),
					p(H, {
						channel: u,
						bare: !0
					}),
					x && p("span", {
						class: "overdue",
						children: U("line.overdue")
					}),
					l && p("span", {
						class: `invited ${l}`,
						children: U(`invite.${l}`)
					}),
					n && y
				]
			}),
			p("span", {
				class: "time",
				children: o && !n ? V(b) : a && p(_m, { at: a.at })
			}),
			!n && y
		]
	}) });
}
function _m({ at: e }) {
	let t = Math.floor(A(e) / 60);
	return t < 1 ? p(P, { children: U("line.now") }) : t < 60 ? p(P, { children: U("line.minutes", { minutes: t }) }) : p(P, { children: pt(e, c.value) === 0 ? nt(e) : _n(e, c.value) });
}
// src/desk/list/Lines.tsx
var eh = 8e3, th = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function nh({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = ah(e), { value: o } = e.offers;
	return p("aside", {
		class: "lines",
		"aria-label": U("list.title"),
		children: [
			p("h1", {
				class: "unseen",
				children: U("list.title")
			}),
			p(mc, {
				desk: e,
				onCommands: t
			}),
			p("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && q(o[0], "notify.offer")
			}),
			p(rh, { desk: e }),
			p(hc, { desk: e }),
			p("ul", {
				class: "offers",
				"aria-label": U("offer.title"),
				children: o.map((t, n) => p(uo, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			p("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					Q.map((t) => (t === "waiting" || r[t].length > 0) && p(ih, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					p(dl, { desk: e }),
					p(sm, { desk: e })
				]
			})
		]
	});
}
function rh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(mo).map(({ nick: e }) => U("sheet.overdue", { name: o(W(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => U("workbin.wrote", { name: o(W(e)) }))];
	return p("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function ih({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return p("section", {
		"aria-labelledby": i,
		class: e,
		children: [p("h2", { children: [
			p("b", {
				id: i,
				children: U(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && p("span", { children: U(th[e]) })
		] }), p("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? p(gm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ah(e) {
	let t = f(!1), n = v(e.order.peek()), r = v(void 0), { value: a } = e.order;
	n.current = t.value ? mm(n.current, a) : a;
	let o = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return i(() => o, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(o, eh), t.value = !0;
		},
		onRest: o
	};
}
// src/desk/list/Status.tsx
var oh = 2, sh = ({ frame: e }) => e.op === "send" || e.op === "note";
function ch({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${o(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(sh).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, oh);
	return p(P, { children: [
		t && p("span", { children: [
			p("b", { children: n }),
			" ",
			U(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && p("span", {
			class: "cut",
			children: U("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => p("span", { children: [
			j(e),
			":",
			" ",
			t ? U("status.line", {
				count: t,
				time: n ? V(A(n)) : ""
			}) : U("status.nobody")
		] }, e)),
		!fe.value && p(P, { children: [i > 0 && p("span", { children: U("status.unsent", { count: i }) }), p("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: U("status.try")
		})] }),
		hs.value && Z.value !== "off" && p("span", {
			class: "mute",
			children: U("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function lh({ desk: e, entry: n }) {
	let r = e.workbins.find(n.session), { session: i, nick: a, service: s, due: c, unread: l, head: u } = r ?? n, d = W(a), f = l ? U("workbin.wrote", { name: o(d) }) : U("done.parked", { due: I(c) });
	return p("section", {
		class: "sheet wide preview-sheet",
		"aria-label": U("sheet.title", { name: d }),
		children: [
			p("header", { children: [
				p("h2", {
					class: "cut",
					dir: "auto",
					children: d
				}),
				p(H, { channel: u.channel }),
				p("span", {
					class: "soft cut grow",
					children: w(s)
				})
			] }),
			p(td, { session: i }, u.last_activity),
			p("div", {
				class: "done row",
				children: [
					p("span", {
						class: "grow",
						children: r ? f : U("workbin.gone")
					}),
					r && p(t, {
						primary: !0,
						disabled: e.pulling.value.has(i),
						onClick: () => void e.pull(i),
						children: U("workbin.resume")
					}),
					p(t, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: U("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function uh({ desk: e }) {
	let n = e.own.value?.state === "ready", r = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? ul(e)[0], [i] = e.offers.value;
	return i ? p("section", {
		class: "sheet wide",
		"aria-label": U("empty.title"),
		children: p("div", {
			class: "empty",
			children: [
				p(dh, {}),
				p("h2", { children: q(i, "title.offer") }),
				p("p", { children: U("empty.offer", { key: K("accept") }) })
			]
		})
	}) : p("section", {
		class: "sheet wide",
		"aria-label": U("empty.title"),
		children: p("div", {
			class: "empty",
			children: [
				p(dh, {}),
				p("h2", { children: U(r ? "empty.some" : "empty.nobody") }),
				p("p", { children: U(n ? "empty.ready" : "empty.notReady") }),
				!n && e.own.value && p(t, {
					primary: !0,
					onClick: () => {
						cc(), e.go("ready");
					},
					children: U("own.go")
				})
			]
		})
	});
}
var dh = () => p("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		p("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		p("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		p("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		p("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		p("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), fh = 10, ph = 3e4, mh = [200, 2e3], hh = class {
	constructor() {
		e(this, "resource", new sr(() => this.read())), e(this, "listings", n(() => this.resource.data.value ?? [])), e(this, "unread", n(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), e(this, "colleague", E("")), e(this, "pages", new Map()), e(this, "timers", []), e(this, "poll", void 0);
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), ph);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = mh.map((e) => setTimeout(() => void this.resource.load(), e));
	}
	find(e) {
		return this.listings.value.flatMap(({ entries: e }) => e).find((t) => t.session === e);
	}
	showMore(e) {
		this.pages.set(e, (this.pages.get(e) ?? 1) + 1), this.resource.load();
	}
	showColleague(e) {
		this.colleague.value = e, this.resource.load();
	}
	async read() {
		if (!B.peek()?.services.some((e) => e.async)) return [];
		g.value = (await N("GET /v1/workbins", {})).workbins;
		let e = g.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await N("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: fh
				}
			});
			if (n.push(...e.entries), !(r = e.cursor ?? "")) break;
		}
		return {
			...e,
			entries: n,
			hasMore: r !== ""
		};
	}
};
// src/desk/state/board.ts
async function gh(e) {
	await k() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var _h = class {
	constructor(t, r, i) {
		e(this, "session", void 0), e(this, "model", void 0), e(this, "facts", void 0), e(this, "unread", void 0), e(this, "to", E("all")), e(this, "fresh", E(void 0)), e(this, "past", E(null)), e(this, "dialog", E(null)), e(this, "store", void 0), e(this, "seen", E(0)), e(this, "next", po), this.session = t, this.store = r.store, this.model = r.socket.open(t, {
			serverStarts: i,
			onEvent: (e) => {
				this.next = ho(this.next, e, r.agent);
			}
		}), this.facts = n(() => this.model.events.value.length ? this.next : po), z(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = n(() => this.news().length);
	}
	draft(e) {
		return _i(this.store, `session.${this.session}.draft.${e}`);
	}
	get unsent() {
		return this.draft("all").value.trim() || this.draft("staff").value.trim();
	}
	writeAgain(e, { frame: t }) {
		this.to.value = t.audience === "staff" ? "staff" : "all";
		let n = this.draft(this.to.value);
		n.value = n.value ? `${e}
${n.value}` : e, t.content && (this.draft("content").value = JSON.stringify(t.content)), t.reply_to && (this.draft("quote").value = String(t.reply_to));
	}
	forget(e) {
		let { value: t } = this.model.outbox;
		for (let n of t) n.frame.op === e && n.state === "refused" && this.model.withdraw(n);
	}
	request(e) {
		this.forget(e.op), this.model.thread.post(e);
	}
	isPending(e) {
		return this.model.outbox.value.some(({ frame: t, state: n }) => t.op === e && n !== "refused");
	}
	get canPark() {
		let { value: e } = this.facts;
		return J(e) && y(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = z(() => {
			this.model.outbox.value;
			let r = this.model.files?.uploads.value ?? [], i = this.model.thread.outbox.find(({ frame: t }) => t.id === e), a = i?.state === "refused" || r.some(({ error: e }) => e);
			!a && (i || r.length > 0) || queueMicrotask(() => {
				n(), !a && !this.model.thread.outbox.some(({ frame: e, state: t }) => e.op === "park" && t !== "refused") && this.park({ after: t });
			});
		});
	}
	get lastShown() {
		return this.model.events.peek().at(-1)?.seq ?? 0;
	}
	leave() {
		this.model.thread.post({
			op: "leave",
			then: "keep"
		});
	}
	look() {
		this.seen.value = this.model.events.value.at(-1)?.seq ?? 0, this.model.markRead();
	}
	open() {
		this.fresh.value = this.news().at(-1);
	}
	news() {
		let { customer: e, read: t, consults: n } = this.facts.value, r = Math.max(t, this.seen.value), { value: i } = this.model.events, a = [];
		for (let t = i.length - 1; t >= 0; --t) {
			let o = i[t];
			if (!o || o.seq <= r) break;
			let s = n.some(({ consult: e }) => e < o.seq) && o.audience === "staff";
			(o.type === "attachment_pending" || _t(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, eg = 2e3, tg = class {
	constructor() {
		e(this, "all", E([])), e(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? L.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - L.now() + eg);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, eg);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, ng = 6048e5, rg = 3e4;
function ig(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > ng && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, rg);
}
// src/desk/state/desk.ts
var ag = 10, og = 3e3, sg = 300, cg = class {
	constructor(t, r = null) {
		e(this, "agent", void 0), e(this, "socket", void 0), e(this, "store", void 0), e(this, "conversations", E(new Map())), e(this, "own", E(null)), e(this, "wanted", E(null)), e(this, "board", E(null)), e(this, "trouble", E("")), e(this, "tab", void 0), e(this, "chosen", E(null)), e(this, "current", n(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), e(this, "order", void 0), e(this, "offered", new tg()), e(this, "offers", this.offered.all), e(this, "workbins", new hh()), e(this, "preview", E(null)), e(this, "newMessage", E(null)), e(this, "pulling", E(new Set())), e(this, "since", Date.now()), e(this, "reading", void 0), e(this, "ends", []), e(this, "only", void 0), e(this, "wantsToWrite", !1), this.only = r, this.agent = t.agent, this.store = new ge("localStorage", `holdfast.desk.${t.agent}.`), this.tab = new ge("sessionStorage", `holdfast.desk.${t.agent}.`), this.chosen.value = r ?? this.tab.get("chosen"), this.socket = new it(t, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = pm(() => fm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(z(() => this.tab.set("chosen", this.chosen.value)), z(() => this.keepFinished(this.order.value.finished)), z(() => this.read()), z(() => {
			us.value && ne(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && k()))), ig(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return L.now();
	}
	get isSettled() {
		return Date.now() - this.since > og;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		nn(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		nn(() => {
			this.choose(null, !1), this.preview.value = e;
		});
	}
	isActive(e) {
		let t = this.conversations.value.get(e)?.facts.value.phase;
		return t !== void 0 && t !== "done";
	}
	async pull(e) {
		if (!this.pulling.value.has(e)) {
			this.pulling.value = new Set(this.pulling.value).add(e);
			try {
				await dn("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: fn() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = ot(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = Q.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
		return t ? n[e - 1] : n[r < 0 ? 0 : (r + e + n.length) % n.length];
	}
	accept({ reservation: e, session: t }) {
		this.offered.end(e);
		let { model: n } = this.open(t, !0);
		this.choose(t), n.thread.post({
			op: "accept",
			reservation: e,
			id: `accept-${e}`
		});
	}
	decline({ reservation: e, session: t }) {
		this.socket.send({
			op: "decline",
			session: t,
			reservation: e,
			id: `decline-${e}`
		}) && this.offered.end(e);
	}
	async go(e, t = "") {
		let n = {
			id: fn(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await dn("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof et && (this.trouble.value = a(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), nn(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && us.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), sg));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new _h(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = z(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = a(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), gh(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), og);
	}
	settle(e) {
		if (this.socket.state.value === "connected") {
			for (let { session: t, model: n } of this.conversations.value.values()) e.has(t) && n.thread.seq === 0 && n.thread.outbox.length === 0 && this.close(t);
			!this.current.value && !this.preview.value && this.choose(this.near(0) ?? null, !1);
		}
	}
	receive(e) {
		if ((e.alert || e.agent && e.agent.busy !== this.own.value?.busy) && this.workbins.refresh(), e.offer) this.offered.add(e.offer);
		else if (e.offer_ended) this.offered.end(e.offer_ended.reservation);
		else if (e.agent) this.own.value = e.agent;
		else if (e.board) this.board.value = e.board;
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			!this.chosen.value && !this.preview.value && this.choose(e.session, !1), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, ag));
		for (let t of e.slice(ag)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function lg({ desk: e }) {
	let t = f(null), n = f(!1), r = f(null), a = f(!1), o = f(!0), { value: s } = e.current, { value: c } = e.preview, l = O(() => ({
		showCommands: () => t.value = t.value ? null : ff(e, l),
		showKeys: () => n.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = ae((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return i(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : co(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), gf(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), i(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), p(lt, {
		page: "",
		socket: e.socket,
		status: p(ch, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			p("main", {
				class: o.value ? "shows-list" : "",
				children: [
					p(nh, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? p("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [p(rf, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), p(rm, {
							desk: e,
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c ? p(lh, {
						desk: e,
						entry: c
					}, c.session) : p(uh, { desk: e }),
					p(cp, { desk: e })
				]
			}),
			t.value && p(op, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && p(pi, {
				summary: r.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: W(s.facts.value.nick)
				} : void 0,
				actions: p(gr, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${rn("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			p(sp, { desk: e }),
			n.value && p(np, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ug = document.getElementById("page");
await pe(navigator.languages, hn), ug && h(p(
	// src/desk/Page.tsx
	function() {
		let e = S.value?.agent, { value: t } = am, n = O(() => S.value ? new cg(S.value, t) : null, [e, t]);
		return i(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : lc(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? p(om, {
			desk: n,
			session: t
		}, t) : p(lg, { desk: n }, e) : p(sn, {});
	},
	{}
), ug);
