import { $t as e, A as t, An as n, At as r, Bn as i, Bt as a, C as o, Ct as s, D as c, Dn as l, Dt as u, E as d, En as f, Et as p, F as m, Fn as h, Ft as g, G as _, Gt as v, H as y, Ht as b, I as x, In as S, It as C, Kt as w, L as T, Lt as E, M as D, Mn as O, Mt as ee, N as te, Nn as ne, Nt as k, O as re, On as ie, Pt as A, Qt as j, S as M, Sn as N, St as ae, T as oe, Tn as P, Tt as F, U as I, Vn as se, Vt as ce, X as le, Xt as ue, Yt as de, Z as fe, _t as pe, a as me, at as he, b as ge, bn as _e, bt as et, c as tt, cn as nt, d as rt, dn as it, dt as at, f as ot, fn as L, ft as st, g as ct, gn as lt, gt as ut, h as dt, hn as ft, it as pt, j as mt, jn as R, jt as z, k as B, kn as V, l as ht, ln as gt, lt as _t, mt as en, nn as tn, nt as nn, o as rn, on as an, ot as on, p as sn, pt as cn, qt as ln, s as un, sn as dn, un as H, v as fn, vt as pn, w as mn, wn as hn, wt as gn, x as _n, xn as er, xt as tr, y as nr, yn as rr, yt as ir, z as ar, zn as U } from "./shared.js";
import { _ as or, a as sr, c as cr, d as lr, f as ur, g as dr, h as fr, l as pr, m as mr, n as hr, o as gr, p as _r, r as ei, s as ti, t as ni, u as ri, v as W, y as ii } from "./channels.js";
import { a as ai, c as oi, i as si, n as ci, o as li, r as ui, s as di, t as fi } from "./contacts.js";
import { A as pi, C as mi, D as hi, O as gi, S as _i, T as ea, _ as ta, a as na, c as ra, g as ia, i as aa, j as oa, k as sa, m as ca, n as la, r as ua, s as da, t as fa, v as pa, w as ma, x as ha, y as ga } from "./talk.js";
// src/desk/i18n.ts
var G = er({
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
}, { de: () => _e(() => import("./desk-de.js"), [], import.meta.url) }), K = (e) => e || G("customer.unknown"), q = {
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
}, _a = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], eo = new de("localStorage", "holdfast.desk."), to = R(eo.get("keys") ?? {}), J = (e) => to.value[e] ?? q[e];
function no(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && J(n) === t)) return !1;
	let { [e]: r, ...i } = to.value;
	return to.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, eo.set("keys", to.value), !0;
}
var ro = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function io({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ro[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ao(e) {
	let t = io(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(q).find((e) => J(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function oo({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return G("why.preferred");
	let i = E(r);
	return [
		t > 1 ? G("why.first", {
			count: t,
			idle: L(n)
		}) : G("why.only"),
		i && G("why.skills", { skills: i }),
		e > 1 && G("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function Y({ mode: e, from: t, nick: n }, r) {
	return e ? G(`offer.${e}`, { name: t ? N(p(t)) : G("offer.colleague") }) : G(r, { name: r === "title.offer" ? K(n) : N(K(n)) });
}
function so({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: l, afterwards: u, agents: f = [], deadline: m, heard: h, mode: g, reasons: _, channel: v } = e, y = e.note || e.summary || e.first, b = Date.parse(m), x = Math.max(0, Math.ceil((b - d.value) / 1e3)), S = K(i), w = [a && C(a), k(o)].filter((e, t, n) => e && n.indexOf(e) === t), T = f.map(p).join(", "), E = F("span", {
		class: "left",
		children: [x, F("span", {
			class: "unseen",
			children: [" ", G("offer.left")]
		})]
	}), D = F("div", {
		class: "tide",
		style: { "--t": (b - d.value) / Math.max(1, b - h) }
	});
	return t ? F("li", {
		class: `offer rings ${g || _ ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			F("div", {
				class: "row",
				children: [F("div", {
					class: "grow",
					children: [F("b", {
						dir: "auto",
						children: S
					}), F("p", {
						class: "row small-text soft",
						children: [v ? F(W, { channel: v }) : F(s, { size: "small" }), F("span", {
							class: "cut",
							children: w.join(", ")
						})]
					})]
				}), E]
			}),
			g && F("b", { children: Y(e, "title.offer") }),
			y && F("p", {
				class: "first",
				dir: "auto",
				title: y,
				children: y
			}),
			u && F("p", {
				class: "small-text",
				children: G("offer.afterwards")
			}),
			!u && !g && (l || T) && F("p", {
				class: "small-text soft",
				children: [
					l && G("offer.waits", { time: L(c(l)) }),
					" ",
					T && G("offer.before", { names: N(T) })
				]
			}),
			_ && !g && F("p", {
				class: "small-text soft why-me",
				children: [
					F("b", { children: G("why.title") }),
					" ",
					oo(_)
				]
			}),
			F("div", {
				class: "row",
				children: [F(B, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						G("offer.accept"),
						" ",
						F("kbd", { children: J("accept") })
					]
				}), F(B, {
					onClick: r,
					children: G("offer.decline")
				})]
			}),
			D
		]
	}) : F("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			F("b", {
				class: "cut grow",
				dir: "auto",
				title: [w.join(", "), y].filter(Boolean).join("\n"),
				children: g ? `${G(`invite.${g}`)}: ${S}` : S
			}),
			F(W, {
				channel: v,
				bare: !0
			}),
			E,
			F(B, {
				small: !0,
				"aria-label": G("offer.acceptWhom", { name: S }),
				onClick: n,
				children: G("offer.accept")
			}),
			F(B, {
				bare: !0,
				small: !0,
				iconLabel: G("offer.declineWhom", { name: S }),
				icon: I,
				onClick: r
			}),
			D
		]
	});
}
function co(e, t, n) {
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
var lo = {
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
}, X = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, uo = (e) => e.overdue !== null && X(e);
function fo(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...lo,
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
		case "joined": return _o(e, t.party, n);
		case "left": return es(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: is(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return ts(e, t);
		case "notice": return rs(e, t);
		case "attachment_pending": return ts(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return mo(e, t.of, t.text);
		case "message_deleted": return mo(e, t.of, "");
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
			data: as(e.data, t.set, t.removed)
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
		case "assigned": return ho(e, t, n);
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
			return t.agent === n ? po(r, t.at) : r;
		}
		case "stopped": return po(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return go(e, t, n);
		default: return t.type, e;
	}
}
var po = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, mo = (e, t, n) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n
	}
} : e;
function ho(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function go(e, t, n) {
	let r = {
		...e,
		...co(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? po(r, t.at) : r;
}
function _o(e, t, n) {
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
function es(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? po(o, r) : o;
}
function ts(e, t) {
	let n = ns(e, t);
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
function ns(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function rs(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : mo(e, t.attachment, t.name);
	if (t.kind === "file") return ts(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return ct(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = is(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function is(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function as(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var os = R(document.hasFocus()), ss = () => {
	os.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ss);
document.addEventListener("visibilitychange", ss);
// src/desk/alarm/bell.ts
var cs = 3, ls = 120, us = [[659, 0], [880, .16]], ds = R(!1), Z = null;
function fs() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		ds.value = !1;
	}), ds.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ps(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function ms(e, t) {
	fs();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ls); i += cs) for (let [e, a] of us) r.push(ps(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function hs(e) {
	fs(), ps(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var gs = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${gn}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, _s = {
	calm: gs("#0b5f74", "#fff"),
	unread: gs("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: gs("#d23a2b", "#fff")
};
function ec(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== _s[e] && (n.href = _s[e]);
}
// src/desk/alarm/tabs.ts
var tc = class {
	constructor(e) {
		j(this, "isFirst", !navigator.locks), j(this, "id", tn()), j(this, "looked", new Set()), j(this, "channel", void 0), j(this, "ended", new AbortController());
		let t = `holdfast.desk.${e}`, { signal: n } = this.ended;
		this.channel = typeof BroadcastChannel > "u" ? null : new BroadcastChannel(t), this.channel && (this.channel.onmessage = ({ data: e }) => this.hear(e));
		for (let e of ["focus", "blur"]) window.addEventListener(e, () => this.tell(), { signal: n });
		window.addEventListener("pagehide", () => this.tell({ looked: !1 }), { signal: n }), this.tell({ asks: !0 }), navigator.locks?.request(t, { signal: n }, () => (this.isFirst = !0, new Promise((e) => n.addEventListener("abort", () => e())))).catch(() => {});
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
}, nc = 1e4, rc = new de("localStorage", "holdfast.desk."), Q = {
	off: 0,
	low: .06,
	full: .25
}, $ = R(rc.get("loudness") ?? "full");
function ic() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ac(e) {
	let t = new tc(e.agent), r = new Map(), i = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, fs, { signal: i.signal });
	let a = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ms(r, Q[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? oc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, o = n(() => {
		let t = e.offers.value;
		for (let e of t) r.has(e.reservation) || r.set(e.reservation, a(e));
		for (let [e, n] of r) t.some((t) => t.reservation === e) || (n(), r.delete(e));
	}), s = V(() => [...e.conversations.value.values()].filter((t) => !os.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), c = s.peek(), l = 0, u = n(() => {
		let n = s.value;
		n > c && e.isSettled && t.isFirst && Date.now() - l > nc && (l = Date.now(), hs(Q[$.peek()])), c = n;
	}), d = V(() => [...e.conversations.value.values()].filter(({ facts: e }) => uo(e.value)).length), f = d.peek(), p = n(() => {
		d.value > f && e.isSettled && t.isFirst && hs(Q[$.peek()]), f = d.value;
	}), m = n(() => {
		let [t] = e.offers.value;
		if (t) return ec("rings", Y(t, "title.offer"));
		let n = s.value;
		ec(n ? "unread" : "calm", n ? G("title.unread", { count: n }) : G("title.calm"));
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
function oc(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = Y(e, "notify.offer");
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
var sc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function cc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? G(t[e]) : e;
}
var lc = () => r.value?.reasons.length ? r.value.reasons : sc;
function uc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? G("own.ready") : G("own.notReady")}${!i && n?.reason && !r ? `: ${cc(n.reason)}` : ""}`;
	return F("header", { children: [
		F("span", {
			class: "own",
			children: [F(B, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: G(i ? "own.rest" : "own.go"),
				onClick: () => {
					ic(), e.go(i ? "not_ready" : "ready");
				},
				children: [F("span", { class: `dot ${i && a ? "on" : ""}` }), F("span", {
					class: "cut",
					children: a || !n ? F("b", { children: o }) : G("own.unsure", { state: o })
				})]
			}), F(ot, {
				label: G("own.menu"),
				icon: _,
				children: [F(B, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: G("own.ready")
				}), lc().map((t) => F(B, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						G("own.notReady"),
						": ",
						cc(t)
					]
				}, t))]
			})]
		}),
		F("span", { class: "grow" }),
		F(B, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: st,
			onClick: t,
			children: [F("span", {
				class: "unseen",
				children: G("commands.title")
			}), F("kbd", { children: J("commands") })]
		})
	] });
}
function dc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : F("div", {
		class: "no-answer",
		role: "alert",
		children: [F("p", { children: G("own.noAnswer") }), F(B, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: G("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var fc = "agent ", pc = "queue ", mc = "step ";
function hc(e) {
	let { value: t } = r;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: pc + e,
		label: k(e),
		group: G("transfer.queue")
	})), i = t.agents.filter(({ agent: e }) => e !== v.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: fc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(k).join(", ")].filter(Boolean).join(" · "),
		group: G("transfer.colleague")
	})), a = (g(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: mc + e,
		label: t,
		group: G("transfer.step")
	}));
	return [
		...n,
		...a,
		...i
	];
}
var gc = "transfer";
function _c({ one: e }) {
	let n = P(""), i = P(""), a = e.draft("transfer"), o = P(!0), s = hc(e.facts.value.service), c = s.some(({ value: e }) => e.startsWith(mc)), l = (t) => {
		let r = new FormData(t), c = String(r.get("target") ?? "").trim(), l = na(s, c) ?? s.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (s.length && !l) {
			let e = s.map(({ label: e }) => N(e)).slice(0, 8);
			i.value = G("transfer.unknown", {
				name: N(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(mc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(fc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${r.get("kind")} ${c}`, o.value);
		e.forget("transfer"), a.value.trim() && e.model.thread.post({
			op: "note",
			text: a.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), a.value = "", n.value = "", i.value = "", t.closest("[popover]")?.hidePopover();
	};
	return F(ot, {
		id: gc,
		label: G("transfer.go"),
		icon: pe,
		worded: !0,
		form: !0,
		children: F("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				!r.value && F(t, {
					label: G("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: G("transfer.queue")
					}, {
						value: "agent",
						label: G("transfer.colleague")
					}]
				}),
				F(ua, {
					name: "target",
					label: G(c ? "transfer.toOrStep" : r.value ? "transfer.to" : "transfer.name"),
					choices: s,
					text: n.value,
					onText: (e) => {
						n.value = e, i.value = "";
					},
					trouble: i.value
				}),
				na(s, n.value)?.value.startsWith(mc) && F("label", {
					class: "row",
					children: [F("input", {
						type: "checkbox",
						checked: o.value,
						onChange: ({ currentTarget: e }) => o.value = e.checked
					}), G("transfer.return")]
				}),
				F(t, {
					label: G("transfer.note"),
					name: "word",
					lines: 2,
					value: a.value,
					onInput: ({ currentTarget: e }) => a.value = e.value
				}),
				F(B, {
					type: "submit",
					primary: !0,
					children: G("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var el = "finish";
function tl({ one: e, hidden: n }) {
	let { service: i, disposition: a } = e.facts.value, o = P(""), s = function(e) {
		return (r.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: A(e)
		}));
	}(i), c = e.draft("result"), l = e.draft("finish"), u = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), d = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = na(s, n);
		if (n && s.length && !r) {
			let e = s.map(({ label: e }) => N(e)).slice(0, 8);
			o.value = G("finish.unknown", {
				name: N(n),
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
	return F("section", {
		hidden: n,
		children: [F("h2", { children: G("finish.title") }), F("form", {
			id: el,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), d(e.currentTarget);
			},
			children: [
				F(ua, {
					name: "disposition",
					label: G("finish.result"),
					choices: s,
					text: c.value,
					hint: a && A(a),
					onText: (e) => {
						c.value = e, o.value = "";
					},
					trouble: o.value
				}),
				F(t, {
					label: G("finish.note"),
					name: "note",
					lines: 2,
					value: l.value,
					onInput: ({ currentTarget: e }) => l.value = e.value
				}),
				F(B, {
					type: "submit",
					icon: ar,
					disabled: u,
					children: [
						u ? rr("talk.sending") : G("finish.go"),
						" ",
						F("kbd", { children: J("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function nl(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: G(`colleague.${e}Whom`, { name: p(r) }),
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
function rl({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return F("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": p(t.agent),
		children: nl(e, t).map(({ name: e, label: t, run: r }) => F(B, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: G(`colleague.${e}`)
		}, e))
	});
}
function il({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = ra(r);
	return F("li", { children: [
		F(re, { icon: y }),
		F("span", {
			class: "grow cut",
			children: i
		}),
		F("span", {
			class: "small-text soft",
			children: G(`people.invited.${n}`)
		}),
		X(e.facts.value) && F(B, {
			bare: !0,
			small: !0,
			"aria-label": G("colleague.cancelWhom", { name: i }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: G("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var al = 10;
function ol(e) {
	let t = r.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function sl({ desk: e }) {
	let t = ol(e);
	return F(i, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = G("pull.title", { queue: k(n) });
		return F("section", {
			"aria-label": i,
			children: [F("h2", { children: [
				F("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && F("span", { children: G("list.longest") })
			] }), F("ul", { children: r.slice(0, al).map((t) => F(cl, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function cl({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = K(n);
	return F("li", {
		class: "takeable",
		children: [F("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				F(y, {}),
				F("span", {
					class: "name",
					children: [
						F("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						F(W, {
							channel: a,
							bare: !0
						}),
						i && F("span", {
							class: "overdue",
							children: G("line.overdue")
						})
					]
				}),
				F("span", {
					class: "time",
					children: L(c(r))
				})
			]
		}), F(B, {
			bare: !0,
			small: !0,
			"aria-label": G("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: G("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var ll = ({ state: e }) => e === "signed_out";
function ul(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !ll(e)).map(dl),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: k(e),
				hint: G("transfer.queue"),
				target: { queue: e },
				status: G("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(ll).map(dl)
	];
}
function dl(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [E(r), i.map(k).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: fl(e),
		disabled: ll(e)
	};
}
function fl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? G("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${G(e === "ready" ? "own.ready" : "own.notReady")} · ${G("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function pl(e) {
	return e.code === "not_signed_in" ? G("invite.notSignedIn") : e.code === "at_capacity" ? G("invite.atCapacity") : M(e);
}
// src/desk/collaboration/InviteDialog.tsx
var ml = ["consult", "conference"], hl = 50, gl = 3e3;
function _l({ one: e, onClose: n }) {
	let i = P(""), a = P(""), o = P("consult"), s = e.draft("invite"), { busy: c, error: l, run: u } = ge(pl);
	U(() => {
		ee();
		let e = setInterval(ee, gl);
		return () => clearInterval(e);
	}, []);
	let d = e.facts.value, f = aa(ul(r.value, d, v.value?.agent ?? ""), i.value).slice(0, hl), p = f.filter(({ disabled: e }) => !e), m = p.find(({ value: e }) => e === a.value) ?? (i.value.trim() ? p[0] : void 0), h = async ({ target: t }) => {
		let r = {
			id: tn(),
			...t,
			mode: o.value,
			...s.value.trim() ? { note: s.value.trim() } : {}
		};
		await u(() => w("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (s.value = "", n());
	};
	return F(hi, {
		title: G("invite.long"),
		action: G("invite.go"),
		disabled: !m || c.value,
		error: l.value,
		onSubmit: () => m && void h(m),
		onClose: n,
		children: [
			F(t, {
				label: G("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => i.value = e.value
			}),
			F("fieldset", {
				class: "options",
				children: [F("legend", {
					class: "unseen",
					children: G("invite.whom")
				}), F("div", {
					class: "scrolls",
					children: [f.map((e) => F(gi, {
						name: "invitee",
						value: e.value,
						checked: e === m,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => a.value = e.value,
						children: e.label
					}, e.value)), f.length === 0 && F("p", {
						class: "soft",
						children: dn("choose.none")
					})]
				})]
			}),
			F("fieldset", {
				class: "options",
				children: [F("legend", { children: G("invite.mode") }), ml.map((e) => F(gi, {
					name: "mode",
					value: e,
					checked: o.value === e,
					detail: G(`invite.${e}Hint`, { name: N(K(d.nick)) }),
					onSelect: () => o.value = e,
					children: G(`invite.${e}`)
				}, e))]
			}),
			F(t, {
				label: G("invite.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var eu = 36e5, tu = 8, nu = 720 * eu;
function ru(e) {
	let t = new Date(e + 2 * eu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(tu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var iu = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function au({ one: e }) {
	let t = e.isPending("park");
	return F("section", {
		class: "park",
		"aria-label": G("park.go"),
		children: [F("p", {
			class: "small-text soft",
			children: G("park.hint")
		}), F("div", {
			class: "row",
			children: [ru(d.value).slice(0, 2).map((n, r) => F(B, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": G("park.until", { due: H(n, d.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: H(n, d.value)
			}, r)), F(B, {
				small: !0,
				icon: T,
				iconLabel: G("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function ou({ one: n, onClose: r }) {
	let i = O(() => e.now(), []), o = (g(n.facts.peek().service)?.park_for_s ?? 0) * 1e3, s = P(iu(i + o)), c = n.draft("park"), l = ce.value.map(({ workbin: e }) => ({
		value: e,
		label: a(e)
	}));
	return F(hi, {
		title: G("park.long"),
		action: G("park.go"),
		onSubmit: (e) => {
			let [t, i] = [String(e.get("workbin") ?? ""), c.value.trim()];
			n.park({
				due: new Date(s.value).toISOString(),
				on_due: e.get("on_due"),
				...t ? { workbin: t } : {},
				...i ? { note: i } : {}
			}), r();
		},
		onClose: r,
		children: [
			F(t, {
				label: G("park.due"),
				type: "datetime-local",
				required: !0,
				min: iu(i + 6e4),
				max: iu(i + nu),
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			F("div", {
				class: "row presets",
				children: ru(i).map((e, t) => F(B, {
					small: !0,
					onClick: () => s.value = iu(e),
					children: H(e, i)
				}, t))
			}),
			l.length > 0 && F(t, {
				label: G("park.workbin"),
				name: "workbin",
				choices: l
			}),
			F(t, {
				label: G("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: G("park.route")
				}, {
					value: "close",
					label: G("park.close")
				}]
			}),
			F(t, {
				label: G("park.note"),
				lines: 2,
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var su = 5;
async function cu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < su && (i === 0 || r); i += 1) {
		let i = await b("GET /v1/threads/{thread}", {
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
function lu({ one: e, thread: t }) {
	let { data: n } = _n(() => cu(t, e.session), e.session);
	return n.value?.length ? F("nav", {
		class: "thread row",
		"aria-label": G("thread.title"),
		children: [F("span", {
			class: "small-text soft",
			children: G("thread.title")
		}), n.value.map((t) => F(B, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				ft(t.started),
				" ",
				lt(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function uu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? F("p", {
		class: "done",
		children: G("done.taking", { name: N(n) })
	}) : i === "wrap-up" ? F("div", {
		class: "done row",
		children: [F("span", {
			class: "grow",
			children: G("done.file")
		}), F(B, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: G("finish.go")
		})]
	}) : F(du, {
		desk: e,
		one: t
	});
}
function du({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? G("done.as", { result: N(A(r)) }) : G("done.done"), c = h(null);
	U(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return F("div", {
		ref: c,
		class: "done row",
		children: [
			F("span", {
				class: "grow",
				children: i ? G("done.parked", { due: H(i.due) }) : o ? G("workbin.wrote", { name: N(K(a)) }) : s
			}),
			l && F(B, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: G("done.next", { name: N(K(l.facts.value.nick)) })
			}),
			F(B, {
				onClick: () => e.close(t),
				children: G("done.close")
			}),
			(i || o) && F(B, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: G("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var fu = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : da(e, t);
		case "concluded": return e.agent === v.value?.agent ? null : da(e, t);
		case "disposition": return da({
			...e,
			code: A(e.code)
		}, t);
		default: return da(e, t);
	}
};
// src/desk/sheet/More.tsx
function pu({ one: e, isServing: t }) {
	return F(ot, {
		label: G("more.title"),
		icon: pt,
		children: [t && F(B, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: G("more.close")
		}), F(B, {
			bare: !0,
			onClick: () => e.leave(),
			children: G(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function mu({ one: e, past: t }) {
	return F(i, { children: [F("p", {
		class: "notice quiet",
		children: [F("span", {
			class: "grow",
			children: G("past.title", {
				service: C(t.service),
				day: gt(t.started)
			})
		}), F(B, {
			small: !0,
			onClick: () => e.past.value = null,
			children: G("past.back")
		})]
	}), F(hu, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function hu({ session: e, through: t }) {
	let n = P(null), r = P("");
	return U(() => (fa(e, t).then((e) => n.value = e, (e) => r.value = e instanceof ue ? M(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? F(ni, {
		model: n.value,
		describe: fu
	}) : F("p", {
		class: "roll waits",
		role: "status",
		children: r.value || G("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var gu = (e) => JSON.parse(e);
function _u({ name: e }) {
	return F("p", {
		class: "row grow",
		children: [F(fe, {}), F("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function ed({ file: e }) {
	return e.value ? F("div", {
		class: "row attached",
		children: [F(_u, { name: gu(e.value)[1] }), F(B, {
			bare: !0,
			small: !0,
			iconLabel: G("responses.noFile"),
			icon: I,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var td = {
	choices: 5,
	letters: 24
};
function nd(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= td.choices && n.every((e) => e.length <= td.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function rd({ shown: e, lines: t, isOpen: n }) {
	let r = nd(e.value, t.value);
	return !r && !n.value ? null : F("div", {
		class: "beside",
		children: [e.value && r ? F(ga, { content: r }) : F("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": G("choices.lines"),
			placeholder: G("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), F(B, {
			bare: !0,
			small: !0,
			iconLabel: G("choices.drop"),
			icon: I,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var id = "responses";
function ad({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = h(null), a = e.found.value, o = e.at.value;
	if (U(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return F("div", {
		class: "responses",
		children: [F("div", {
			id,
			ref: i,
			role: "listbox",
			"aria-label": G("responses.title"),
			class: "found",
			children: [a.map((t, n) => F("div", {
				id: `${id}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [F("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), F("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && F("p", {
				class: "soft",
				children: G("responses.none")
			})]
		}), s && F(od, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function od({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && or(e, t, i.capabilities);
	return F("div", {
		class: "preview",
		children: [
			F("p", {
				class: "small-text soft",
				children: G("responses.seen", { name: r })
			}),
			!a && F("div", {
				class: "message mine last",
				children: F("div", {
					class: "what",
					children: [
						F(ha, {
							text: t ? pi(e, t) : e,
							markdown: !i
						}),
						t && F(ga, { content: t }),
						n && F(_u, { name: n })
					]
				})
			}),
			i && F(fr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			F("p", {
				class: "small-text soft how",
				children: [
					F("kbd", { children: "↑" }),
					" ",
					F("kbd", { children: "↓" }),
					" ",
					G("commands.choose"),
					" ",
					F("kbd", { children: "Enter" }),
					" ",
					G("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var sd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, cd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ld = class {
	constructor(e) {
		j(this, "found", R(null)), j(this, "at", R(0)), j(this, "session", void 0), j(this, "typed", null), j(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await b("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function ud(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = O(() => new ld(e), [e]), o = i ? sd(t.value) : null;
	return U(() => a.look(o), [a, o]), O(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(sd(t.peek()));
			let i = await a.take();
			i && (t.value = cd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || sd(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (ea(n)) e ? o = !0 : s();
				else return !1;
				return n.preventDefault(), !0;
			}
		};
	}, [
		a,
		t,
		n,
		r,
		i
	]);
}
// src/desk/sheet/Write.tsx
function dd({ desk: e, one: t, name: n, channel: r }) {
	let { audience: a } = t.facts.value, o = a !== "all", s = o ? "staff" : t.to.value, c = s === "staff", l = N(n), u = P(!1), d = t.draft(s), [f, p, m] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: g, take: _, onKey: v } = ud(t.session, {
		text: d,
		shown: f,
		file: m,
		isOn: !c
	}), y = g.found.value, b = t.draft("quote"), x = gr(r), C = c ? null : x, w = r?.templates.length && !c ? () => t.dialog.value = "template" : void 0, T = c ? void 0 : nd(f.value, p.value), E = t.canPark && !c && !C, D = h(!1), O = () => {
		D.current = !0, document.querySelector("#write")?.form?.requestSubmit(), D.current = !1;
	};
	return S(() => {
		o && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [o, d.value]), F("div", {
		class: "writes",
		children: [
			C && F(_r, {
				obstacle: C,
				onTemplate: w
			}),
			y && F(ad, {
				finder: g,
				customer: l,
				channel: r,
				onTake: () => void _()
			}),
			F(ma, {
				id: "write",
				class: c ? "whispers" : "",
				draft: d,
				onKey: (e) => v(e) ? !0 : C && ea(e) ? (e.preventDefault(), !0) : !E || e.isComposing || ao(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), O(), !0),
				list: y?.length ? {
					id,
					row: `${id}-${g.at.value}`
				} : void 0,
				disabled: C === "optedOut",
				focus: e.wantsToWrite,
				hint: c ? G("write.whisperHint", { name: l }) : rr("write.hint"),
				onSend: (e) => {
					t.fresh.value = void 0;
					let n = b.value && !c ? { reply_to: Number(b.value) } : {}, r = t.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || pi(e, t) !== e ? e : `${e}
${oa(t.items.map(({ title: e = "" }) => e))}`;
					}(e, T), {
						audience: s,
						...n,
						...T ? { content: T } : {}
					});
					c || (m.value && t.model.files?.addFromResponse(...gu(m.value)), D.current && t.parkAfter(r), b.value = "", m.value = "", f.value = "", p.value = "", u.value = !1);
				},
				onTyping: (n) => {
					c || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: F(i, { children: [F("div", {
					class: "row",
					children: [
						F("fieldset", {
							class: "switch",
							children: [
								F("legend", {
									class: "unseen",
									children: G("write.to")
								}),
								!o && F(fd, {
									one: t,
									to: "all",
									label: G("write.toCustomer", { name: l })
								}),
								F(fd, {
									one: t,
									to: "staff",
									label: G("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						F("span", { class: "grow" }),
						c && F("span", {
							class: "small-text soft cut",
							children: G("write.unseen", { name: l })
						})
					]
				}), b.value && !c && F("div", {
					class: "row quoting",
					children: [F(ei, {
						model: t.model,
						seq: Number(b.value)
					}), F(B, {
						bare: !0,
						small: !0,
						icon: I,
						iconLabel: dr("quote.drop"),
						onClick: () => b.value = ""
					})]
				})] }),
				after: F(i, { children: [
					!c && F(rd, {
						shown: f,
						lines: p,
						isOpen: u
					}),
					!c && F(ed, { file: m }),
					r && !c && !C && F(i, { children: [F(fr, {
						channel: r,
						text: d.value,
						content: T,
						hasFile: m.value !== ""
					}), F(mr, {
						channel: r,
						text: d.value,
						content: T
					})] }),
					F("div", {
						class: "row",
						children: [
							!C && F(pa, {
								model: t.model,
								audience: s,
								low: !0
							}),
							!c && C !== "optedOut" && F(i, { children: [F(B, {
								bare: !0,
								small: !0,
								icon: en,
								onClick: () => {
									y || (d.value += d.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: G("responses.open")
							}), F(B, {
								bare: !0,
								small: !0,
								iconLabel: G("choices.open"),
								icon: nn,
								"aria-pressed": u.value,
								onClick: () => u.value = !u.value
							})] }),
							w && !C && F(B, {
								bare: !0,
								small: !0,
								icon: fe,
								iconLabel: dr("template.title"),
								onClick: w
							}),
							F("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !E && !C && G(c ? "write.back" : "write.how", { key: J("whisper") })
							}),
							E && F(B, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: J("sendAndPark"),
								onClick: O,
								children: F("span", {
									class: "cut",
									children: G("park.send")
								})
							}),
							F(B, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: C !== null,
								children: [
									c ? G("write.whisper") : rr("write.send"),
									" ",
									F(cn, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			r && t.dialog.value === "template" && F(ur, {
				templates: r.templates,
				onSend: (e) => t.model.thread.post({
					op: "send",
					...e
				}),
				onClose: () => t.dialog.value = null
			})
		]
	});
}
function fd({ one: e, to: t, label: n, isOnly: r }) {
	return F("label", { children: [
		F("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && F(le, { size: "small" }),
		F("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var pd = {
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
}, md = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? pl(e) : M(e);
function hd(e) {
	let t = pd[e.frame.op];
	return hr(e) ?? (t ? G(t) : e.frame.op);
}
var gd = "conversation-tags";
function _d({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: d } = t.facts.value, f = ti(i), p = c === "open" && d === "all", m = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, h = K(a), g = X(t.facts.value), _ = () => t.dialog.value = null, v = e.order.value.waiting.length, y = [o && C(o), s && k(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return F("section", {
		class: "sheet",
		"aria-label": G("sheet.title", { name: h }),
		children: [
			F("header", { children: [
				n && F(B, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": G("sheet.back", { count: v }),
					onClick: n,
					children: [
						F(at, { class: "back-arrow" }),
						" ",
						v || ""
					]
				}),
				F("h2", {
					class: "cut",
					dir: "auto",
					children: h
				}),
				F(W, { channel: t.facts.value.channel }),
				F("span", {
					class: "soft cut grow",
					children: y.join(", ")
				}),
				g && z() && F(B, {
					bare: !0,
					small: !0,
					icon: mt,
					title: G("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: F("span", {
						class: "word extra",
						children: G("invite.go")
					})
				}),
				g && F(_c, { one: t }),
				t.canPark && F(B, {
					bare: !0,
					small: !0,
					icon: pn,
					title: G("park.long"),
					onClick: () => t.dialog.value = "park",
					children: F("span", {
						class: "word extra",
						children: G("park.go")
					})
				}),
				c === "open" && l && F(B, {
					small: !0,
					onClick: () => t.leave(),
					children: G(`colleague.leave.${l}`)
				}),
				c === "open" && !l && F(pu, {
					one: t,
					isServing: g
				}),
				F(B, {
					small: !0,
					class: "fold",
					icon: ir,
					onClick: r,
					children: G("person.title")
				})
			] }),
			F(ef, { one: t }),
			u && F(lu, {
				one: t,
				thread: u
			}),
			t.past.value ? F(mu, {
				one: t,
				past: t.past.value
			}) : F(ni, {
				model: i,
				describe: fu,
				canWrite: p,
				onQuote: p && f?.capabilities?.quotes ? m : void 0,
				unread: t.fresh.value,
				children: [
					F(ca, { model: i }),
					F(ia, {
						model: i,
						explain: md,
						describeWrite: hd,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => F(nf, {
							one: t,
							entry: e
						})
					}),
					F(ta, { model: i })
				]
			}),
			F(rf, { one: t }),
			c === "open" ? F(dd, {
				desk: e,
				one: t,
				name: h,
				channel: f
			}) : F(uu, {
				desk: e,
				one: t,
				name: h,
				onFinish: r
			}),
			g && t.dialog.value === "invite" && F(_l, {
				one: t,
				onClose: _
			}),
			g && t.dialog.value === "park" && F(ou, {
				one: t,
				onClose: _
			})
		]
	});
}
function ef({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return F(la, {
		id: gd,
		label: G("tags.title"),
		addLabel: G("tags.add"),
		tags: t,
		available: u(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var tf = [
	410,
	413,
	422
];
function nf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !tf.includes(a?.status ?? 0) ? F(B, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: G("pending.again")
	}) : n !== "sending" || r ? null : F(B, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: G("pending.back")
	}) : null;
}
function rf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: a } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - d.value) / 1e3) : 0;
	return mn.value ? n === "open" ? uo(e.facts.value) ? F("p", {
		class: "notice overdue",
		children: [F(ae, {}), G("sheet.overdue", { name: N(K(a)) })]
	}) : t ? F("p", {
		class: "notice",
		children: G("sheet.closes", { time: L(s) })
	}) : r.get(i)?.away ? F("p", {
		class: "notice quiet",
		children: [F(le, {}), G("sheet.away", { name: N(K(a)) })]
	}) : null : null : F("p", {
		class: "notice",
		role: "status",
		children: [F(he, {}), F("span", { children: [
			F("b", { children: G("lost.since", { time: nt(o.value) }) }),
			" ",
			G("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function af(e) {
	let { value: t } = e.facts, n = X(t) && z(), r = (t.phase === "open" || t.phase === "wrap-up") && u(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: G("invite.long"),
			icon: mt,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: G("park.long"),
			icon: pn,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: G("tags.add"),
			icon: ut,
			key: "tag",
			run: () => sn("conversation-tags")
		},
		...i.flatMap((t) => nl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: on
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function of(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: G(t, { name: K(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", pn)), ...ol(e).map(n("pull.takeWhom", y))];
}
// src/desk/commands/commands.ts
var sf = () => document.getElementById("write")?.focus();
function cf(e, t) {
	return [
		...lf(e, t),
		...uf(e, t),
		...df(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !z() || ri(r.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: dr("new.title"),
				icon: x,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...of(e)
	];
}
function lf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = X(n.facts.value);
	return [
		i && {
			group: "here",
			label: G("transfer.long"),
			icon: pe,
			key: "transfer",
			run: () => sn("transfer")
		},
		i && {
			group: "here",
			label: G("write.toColleagues"),
			icon: le,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), sf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: G("finish.long"),
			icon: ar,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${el} [name="disposition"]`), n = document.getElementById(el)?.contains(document.activeElement);
				n ? document.querySelector(`#${el}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...af(n),
		i && {
			group: "here",
			label: G("more.close"),
			icon: I,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: G(i ? "more.leave" : "more.leaveCoaching"),
			icon: D,
			run: () => n.leave()
		},
		{
			group: "here",
			label: G("person.long"),
			icon: ir,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: G("done.close"),
			icon: I,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function uf(e, t) {
	let [n] = e.offers.value, r = K(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: G("offer.acceptWhom", { name: r }),
			icon: ar,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: G("offer.declineWhom", { name: r }),
			icon: I,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: G("own.toggle"),
			icon: y,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...lc().map((t) => ({
			group: "self",
			label: `${G("own.notReady")}: ${cc(t)}`,
			icon: y,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(Q).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: G(`sound.${e}`),
			icon: te,
			run: () => function(e) {
				$.value = e, rc.set("loudness", e), hs(Q[e]);
			}(e)
		})),
		{
			group: "self",
			label: G("keys.title"),
			icon: nn,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: G("own.signOut"),
			icon: cn,
			run: () => void ln()
		}
	].filter((e) => e !== !1);
}
function df(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${K(n)}${i}`,
			icon: s,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: G("keys.next"),
			icon: _,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: G("keys.previous"),
			icon: et,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function ff({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: sf,
		part: pf
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = cf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function pf() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var mf = {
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
function hf(e) {
	return e === "park" || e === "sendAndPark" ? r.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? u().length > 0 : e !== "invite" || z();
}
function gf({ onClose: e }) {
	let t = P(null), n = P(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : io(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && no(r, i) ? "" : G(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return F(sa, {
		label: G("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			F("h2", { children: G("keys.title") }),
			F("dl", { children: Object.keys(q).filter(hf).map((e) => F("div", { children: [F("dt", { children: G(mf[e]) }), F("dd", { children: _a.includes(e) ? F("kbd", { children: J(e) }) : F("button", {
				type: "button",
				"aria-label": G("keys.change", {
					command: G(mf[e]),
					key: J(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: F("kbd", { children: t.value === e ? G("keys.press") : J(e) })
			}) })] }, e)) }),
			F("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			F("div", {
				class: "row",
				children: [F("span", {
					class: "grow small-text soft",
					children: G("keys.how")
				}), F(B, {
					onClick: e,
					children: G("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var _f = [
	"here",
	"self",
	"others",
	"contacts"
], ep = {
	all: 8,
	found: 12
};
function tp(e, t) {
	let n = rt(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = rt(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function np({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = P(""), a = P(0), o = h(null), { contacts: s } = li(z() ? i.value : ""), c = s.map((e) => ({
		group: "contacts",
		label: oi(e),
		detail: di(e),
		icon: on,
		run: () => n(e)
	})), l = [...tp(e, i.value), ...c], u = G(z() ? "commands.findContacts" : "commands.find"), d = _f.map((e) => ({
		group: e,
		rows: l.filter((t) => t.group === e).slice(0, i.value ? ep.found : ep.all)
	})).filter(({ rows: e }) => e.length), f = d.flatMap((e) => e.rows), p = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return U(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), F(sa, {
		label: G("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			F("div", {
				class: "ask",
				children: [
					F(st, {}),
					F("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": f.length ? `command-${a.value}` : void 0,
						"aria-label": u,
						placeholder: u,
						onInput: ({ currentTarget: e }) => {
							i.value = e.value, a.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) a.value = (a.value + t + f.length) % Math.max(1, f.length);
							else if (e.key === "Enter" && !e.isComposing) p(f[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					F("kbd", { children: "Esc" })
				]
			}),
			F("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": G("commands.title"),
				class: "found",
				children: [d.map(({ group: e, rows: n }) => F("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [F("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? G("commands.here", { name: t }) : G(`commands.${e}`)
					}), n.map((e) => {
						let t = f.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return F("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => p(e),
							children: [
								F(n, {}),
								F("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && F("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && F("kbd", { children: J(r) })
							]
						}, t);
					})]
				}, e)), f.length === 0 && F("p", {
					class: "group",
					children: G("commands.none")
				})]
			}),
			F("p", {
				class: "how",
				children: [F("span", { children: [
					F("kbd", { children: "↑" }),
					" ",
					F("kbd", { children: "↓" }),
					" ",
					G("commands.choose")
				] }), F("span", { children: [
					F("kbd", { children: "Enter" }),
					" ",
					G("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function rp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? F(pr, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function ip({ desk: e }) {
	return e.trouble.value ? F("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, F(B, {
			bare: !0,
			small: !0,
			icon: I,
			iconLabel: G("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function ap({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = K(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return F("section", {
		class: "contact-section",
		children: [F("div", {
			class: "row who",
			children: [F(re, {
				name: i,
				class: "big"
			}), F("div", {
				class: "grow",
				children: [F("h2", {
					dir: "auto",
					children: i
				}), F(op, { facts: e.facts.value })]
			})]
		}), F("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => F(ui, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function op({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return F("p", {
		class: "small-text soft row",
		children: [n ? F(tr, {
			size: "small",
			class: "proved"
		}) : F(ir, { size: "small" }), F("span", {
			class: "cut",
			children: e ? G("person.proved", { identity: N(e) }) : G(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function sp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: a, contact: o, data: s, phase: c, channel: l, invitedAs: u, isClosed: d } = t.facts.value, { session: f } = t, m = ai(n?.contact_id ?? f, f, n?.seq), h = n?.previous, { value: g } = m.profile.data, _ = l !== "" && !g && !!m.profile.problem.value, { data: v } = _n(async () => _ ? sr(f) : null, `${f} ${_}`), y = v.value?.address, b = y ? [{
		kind: "channel",
		scope: l,
		value: y,
		verified: !1
	}] : [], x = {
		name: g?.attributes.name ?? r,
		identifiers: g?.identifiers ?? b,
		channel: l
	};
	return F(ci, {
		contact: m,
		conversation: {
			session: f,
			name: K(r),
			unit: a,
			attributes: o,
			revision: JSON.stringify([
				n?.seq,
				m.profile.data.value?.version,
				s
			])
		},
		status: F(op, { facts: t.facts.value }),
		actions: F(i, { children: [F(cr, {
			recipient: x,
			onOpen: (t) => e.newMessage.value = t
		}), !u && F(lr, {
			session: f,
			name: K(r),
			isOnChannel: l !== "",
			revision: d
		})] }),
		readOnly: c === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			y && F(ui, {
				name: "channel",
				value: y
			}),
			Object.entries(s).map(([e, t]) => F(ui, {
				name: e,
				value: t
			}, e)),
			h && F(si, {
				label: G("person.previous"),
				children: [
					p(h.agent),
					", ",
					ft(h.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var cp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function lp(e, t) {
	let { records: n } = await b("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && cp(t, n));
}
// src/desk/side/Earlier.tsx
var up = 5;
function dp({ one: e }) {
	let t = P([]), n = P(!1), { session: i } = e;
	if (f(() => {
		let { contact: n, identity: a } = e.facts.value;
		!r.value || !a && Object.keys(n).every((e) => e === "name") || t.peek().length || lp(i, {
			contact: n,
			identity: a
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let a = n.value ? t.value : t.value.slice(0, up);
	return F("section", { children: [
		F("h2", { children: [
			G("earlier.title"),
			" ",
			F("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		F("ul", {
			class: "past",
			children: a.map((t) => F("li", { children: F("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					F(s, { size: "small" }),
					F("span", {
						class: "cut",
						children: [C(t.service), t.disposition && A(t.disposition)].filter(Boolean).join(", ")
					}),
					F("time", {
						dateTime: t.started,
						children: gt(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < t.value.length && F(B, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: G("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var fp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? G("people.you") : n.party(e)?.nick || (t ? p(t) : "");
function pp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = P(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : F("section", { children: [
		F("h2", { children: [G("notes.title"), a && !r.value && F(B, {
			bare: !0,
			small: !0,
			icon: _t,
			onClick: () => r.value = !0,
			children: G("notes.add")
		})] }),
		t.map((t) => F("div", {
			class: "saved-note",
			children: [F(ha, {
				text: t.text,
				markdown: !0
			}), F("span", {
				class: "small-text soft",
				children: [
					fp(t, e),
					" ",
					lt(t.at)
				]
			})]
		}, t.seq)),
		r.value && F("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [F("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": G("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), F("div", {
				class: "row",
				children: [F(B, {
					type: "submit",
					small: !0,
					children: G("notes.save")
				}), F(B, {
					bare: !0,
					small: !0,
					onClick: () => r.value = !1,
					children: G("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function mp({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : F("section", { children: [F("h2", { children: G("people.title") }), F("ul", {
		class: "people",
		children: [i.map((t) => F("li", {
			class: hp(t) ? "unseen-by-customer" : "",
			children: [
				F(re, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: m } : {}
				}),
				F("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? G("people.you") : K(t.nick)
				}),
				F("span", {
					class: "small-text soft",
					children: gp(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => F(rl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => F(il, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var hp = ({ audience: e = "all" }) => e !== "all";
function gp(e, t) {
	if (e.away) return G("people.away");
	if (t.model.typists.value.has(e.party)) return G("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? G(`people.${n.mode}`) : e.audience === "supervisors" ? G("people.watches") : hp(e) ? G("people.coaches") : e.role === "customer" ? G("people.customer") : e.party === t.facts.value.me ? G("people.youAnswer") : G(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function _p({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: a, audience: o, invitedAs: s } = t.facts.value;
	return F("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": G("person.title"),
		children: [
			F(B, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: I,
				iconLabel: G("person.close"),
				onClick: r
			}),
			z() && a !== "taking" ? F(sp, {
				desk: e,
				one: t
			}) : F(i, { children: [F(ap, { one: t }), !z() && F(dp, { one: t }, t.session)] }),
			F(pp, { one: t }),
			F(mp, { one: t }),
			o === "all" && !s && F(tl, {
				one: t,
				hidden: a === "done" || a === "taking"
			}),
			t.canPark && F(au, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var em = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, tm = R(em());
addEventListener("hashchange", () => tm.value = em());
function nm({ desk: e, session: t }) {
	U(() => oe(() => e.socket.lastReceivedAt), [e]);
	let n = P(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return F("div", {
		class: "staff desk embedded",
		children: [
			F("main", { children: [r && !i ? F("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [F(_d, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), F(_p, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : F("section", {
				class: "sheet wide",
				"aria-label": G("empty.title"),
				children: F("div", {
					class: "empty",
					children: i ? F("ul", {
						"aria-label": G("offer.title"),
						children: F(so, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : F("p", {
						role: "status",
						children: G("embedded.notYours")
					})
				})
			}), F(ip, { desk: e })] }),
			F(rp, { desk: e }),
			F("footer", {
				class: `status ${mn.value ? "" : "lost"}`,
				children: [
					F("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					F("span", { class: "grow" }),
					F(un, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function rm({ desk: e }) {
	let t = ce.value.filter(({ personal: e, own: t }) => e && !t);
	return F(i, { children: [e.workbins.listings.value.map((t) => F(im, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && F("select", {
		class: "field colleague-workbin",
		"aria-label": G("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [F("option", {
			value: "",
			children: G("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => F("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function im({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let o = a(n);
	return F("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			F("h2", { children: [
				F("b", { children: o }),
				" ",
				i.length,
				r && "+",
				" ",
				F("span", { children: G("workbin.order") })
			] }),
			F("ul", { children: i.map((t) => F(am, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && F(B, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: G("workbin.more")
			})
		]
	});
}
function am({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = K(r), c = e.preview.value?.session === n;
	return F("li", {
		class: "takeable",
		children: [F("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				F(pn, {}),
				F("span", {
					class: "name",
					children: [
						F("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && F("span", {
							class: "count",
							children: G("workbin.unread")
						}),
						F(W, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				F("span", {
					class: "time",
					children: H(i, d.value)
				})
			]
		}), F(B, {
			bare: !0,
			small: !0,
			"aria-label": G("workbin.resumeWhom", { name: s }),
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n),
			children: G("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var om = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function sm({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var cm = {
	waiting: (e, t) => lm(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => lm(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => lm(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => lm(t.doneAt, e.doneAt)
}, lm = (e, t) => e < t ? -1 : +(e > t);
function um(e) {
	let t = (t) => e.filter(({ facts: e }) => sm(e) === t).sort((e, n) => cm[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function dm(e) {
	let t;
	return V(() => {
		let n = e();
		return t = t && om.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function fm(e, t) {
	let n = new Set(om.flatMap((e) => t[e])), r = new Set(om.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var pm = 300;
function mm({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: l, invitedAs: u, channel: d } = e.facts.value, { value: f } = e.unread, p = K(i), m = e.model.typists.value.has(l), h = a?.by === e.facts.value.customer, g = O(() => !a || h ? a?.text ?? "" : _i(a.text), [a, h]), _ = t || s === "done" ? "" : e.unsent, v = _ || (m ? G("line.writes") : s === "taking" ? G("line.taking") : g), y = F("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && F("b", {
			class: "draft",
			children: [G("line.draft"), " "]
		}), v]
	}), b = o && !n ? c(o) : 0, x = uo(e.facts.value);
	return F("li", { children: F("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${x || b >= pm ? "hot" : b >= pm * 2 / 3 ? "warm" : ""}`} ${f ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": x ? 1 : b / pm },
		onClick: () => r(e.session),
		children: [
			F(ii, { channel: d }),
			F("span", {
				class: "name",
				children: [
					F("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					f > 0 && F("span", {
						class: "count",
						children: [f, F("span", {
							class: "unseen",
							children: [" ", G("line.unread", { count: f })]
						})]
					}),
					F(W, {
						channel: d,
						bare: !0
					}),
					x && F("span", {
						class: "overdue",
						children: G("line.overdue")
					}),
					u && F("span", {
						class: `invited ${u}`,
						children: G(`invite.${u}`)
					}),
					n && y
				]
			}),
			F("span", {
				class: "time",
				children: o && !n ? L(b) : a && F(hm, { at: a.at })
			}),
			!n && y
		]
	}) });
}
function hm({ at: e }) {
	let t = Math.floor(c(e) / 60);
	return t < 1 ? F(i, { children: G("line.now") }) : t < 60 ? F(i, { children: G("line.minutes", { minutes: t }) }) : F(i, { children: it(e, d.value) === 0 ? lt(e) : gt(e, d.value) });
}
// src/desk/list/Lines.tsx
var gm = 8e3, _m = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function eh({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = rh(e), { value: o } = e.offers;
	return F("aside", {
		class: "lines",
		"aria-label": G("list.title"),
		children: [
			F("h1", {
				class: "unseen",
				children: G("list.title")
			}),
			F(uc, {
				desk: e,
				onCommands: t
			}),
			F("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && Y(o[0], "notify.offer")
			}),
			F(th, { desk: e }),
			F(dc, { desk: e }),
			F("ul", {
				class: "offers",
				"aria-label": G("offer.title"),
				children: o.map((t, n) => F(so, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			F("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					om.map((t) => (t === "waiting" || r[t].length > 0) && F(nh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					F(sl, { desk: e }),
					F(rm, { desk: e })
				]
			})
		]
	});
}
function th({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(uo).map(({ nick: e }) => G("sheet.overdue", { name: N(K(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => G("workbin.wrote", { name: N(K(e)) }))];
	return F("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function nh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return F("section", {
		"aria-labelledby": i,
		class: e,
		children: [F("h2", { children: [
			F("b", {
				id: i,
				children: G(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && F("span", { children: G(_m[e]) })
		] }), F("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? F(mm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function rh(e) {
	let t = P(!1), n = h(e.order.peek()), r = h(void 0), { value: i } = e.order;
	n.current = t.value ? fm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return U(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, gm), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var ih = 2, ah = ({ frame: e }) => e.op === "send" || e.op === "note";
function oh({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${N(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(ah).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ih);
	return F(i, { children: [
		t && F("span", { children: [
			F("b", { children: n }),
			" ",
			G(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && F("span", {
			class: "cut",
			children: G("status.external", { names: r })
		}),
		o.map(({ queue: e, waiting: t, longest_since: n }) => F("span", { children: [
			k(e),
			":",
			" ",
			t ? G("status.line", {
				count: t,
				time: n ? L(c(n)) : ""
			}) : G("status.nobody")
		] }, e)),
		!mn.value && F(i, { children: [a > 0 && F("span", { children: G("status.unsent", { count: a }) }), F("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: G("status.try")
		})] }),
		ds.value && $.value !== "off" && F("span", {
			class: "mute",
			children: G("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function sh({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = K(i), u = s ? G("workbin.wrote", { name: N(l) }) : G("done.parked", { due: H(o) });
	return F("section", {
		class: "sheet wide preview-sheet",
		"aria-label": G("sheet.title", { name: l }),
		children: [
			F("header", { children: [
				F("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				F(W, { channel: c.channel }),
				F("span", {
					class: "soft cut grow",
					children: C(a)
				})
			] }),
			F(hu, { session: r }, c.last_activity),
			F("div", {
				class: "done row",
				children: [
					F("span", {
						class: "grow",
						children: n ? u : G("workbin.gone")
					}),
					n && F(B, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: G("workbin.resume")
					}),
					F(B, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: G("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function ch({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? ol(e)[0], [r] = e.offers.value;
	return r ? F("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: F("div", {
			class: "empty",
			children: [
				F(lh, {}),
				F("h2", { children: Y(r, "title.offer") }),
				F("p", { children: G("empty.offer", { key: J("accept") }) })
			]
		})
	}) : F("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: F("div", {
			class: "empty",
			children: [
				F(lh, {}),
				F("h2", { children: G(n ? "empty.some" : "empty.nobody") }),
				F("p", { children: G(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && F(B, {
					primary: !0,
					onClick: () => {
						ic(), e.go("ready");
					},
					children: G("own.go")
				})
			]
		})
	});
}
var lh = () => F("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		F("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		F("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		F("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		F("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		F("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), uh = 10, dh = 3e4, fh = [200, 2e3], ph = class {
	constructor() {
		j(this, "resource", new fn(() => this.read())), j(this, "listings", V(() => this.resource.data.value ?? [])), j(this, "unread", V(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), j(this, "colleague", R("")), j(this, "pages", new Map()), j(this, "timers", []), j(this, "poll", void 0);
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), dh);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = fh.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!r.peek()?.services.some((e) => e.async)) return [];
		ce.value = (await b("GET /v1/workbins", {})).workbins;
		let e = ce.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await b("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: uh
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
async function mh(e) {
	await ee() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var hh = class {
	constructor(e, t, r) {
		j(this, "session", void 0), j(this, "model", void 0), j(this, "facts", void 0), j(this, "unread", void 0), j(this, "to", R("all")), j(this, "fresh", R(void 0)), j(this, "past", R(null)), j(this, "dialog", R(null)), j(this, "store", void 0), j(this, "seen", R(0)), j(this, "next", lo), this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: r,
			onEvent: (e) => {
				this.next = fo(this.next, e, t.agent);
			}
		}), this.facts = V(() => this.model.events.value.length ? this.next : lo), n(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = V(() => this.news().length);
	}
	draft(e) {
		return mi(this.store, `session.${this.session}.draft.${e}`);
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
		return X(e) && g(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, r = n(() => {
			this.model.outbox.value;
			let n = this.model.files?.uploads.value ?? [], i = this.model.thread.outbox.find(({ frame: t }) => t.id === e), a = i?.state === "refused" || n.some(({ error: e }) => e);
			!a && (i || n.length > 0) || queueMicrotask(() => {
				r(), !a && !this.model.thread.outbox.some(({ frame: e, state: t }) => e.op === "park" && t !== "refused") && this.park({ after: t });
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
			(o.type === "attachment_pending" || dt(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, gh = 2e3, _h = class {
	constructor() {
		j(this, "all", R([])), j(this, "told", new Set());
	}
	add(t) {
		this.told.add(t.reservation);
		let n = this.all.value.find(({ reservation: e }) => e === t.reservation), r = [...this.without(t.reservation), {
			...t,
			heard: n?.heard ?? e.now()
		}];
		this.all.value = r.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(t.reservation), Date.parse(t.deadline) - e.now() + gh);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, gh);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, eg = 6048e5, tg = 3e4;
function ng(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > eg && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, tg);
}
// src/desk/state/desk.ts
var rg = 10, ig = 3e3, ag = 300, og = class {
	constructor(e, t = null) {
		j(this, "agent", void 0), j(this, "socket", void 0), j(this, "store", void 0), j(this, "conversations", R(new Map())), j(this, "own", R(null)), j(this, "wanted", R(null)), j(this, "board", R(null)), j(this, "trouble", R("")), j(this, "tab", void 0), j(this, "chosen", R(null)), j(this, "current", V(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), j(this, "order", void 0), j(this, "offered", new _h()), j(this, "offers", this.offered.all), j(this, "workbins", new ph()), j(this, "preview", R(null)), j(this, "newMessage", R(null)), j(this, "pulling", R(new Set())), j(this, "since", Date.now()), j(this, "reading", void 0), j(this, "ends", []), j(this, "only", void 0), j(this, "wantsToWrite", !1), this.only = t, this.agent = e.agent, this.store = new de("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new de("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new me(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = dm(() => um([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(n(() => this.tab.set("chosen", this.chosen.value)), n(() => this.keepFinished(this.order.value.finished)), n(() => this.read()), n(() => {
			os.value && l(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && ee()))), ng(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return e.now();
	}
	get isSettled() {
		return Date.now() - this.since > ig;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		ie(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		ie(() => {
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
				await w("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: tn() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = nr(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = om.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: tn(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await w("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof ue && (this.trouble.value = M(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), ie(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && os.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), ag));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new hh(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let r = n(() => {
			let n = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || n) && queueMicrotask(() => {
				r(), n && (this.trouble.value = M(n.refusal ?? {}), t.withdraw(n), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), mh(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), ig);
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
		this.tab.set("finished", e.slice(0, rg));
		for (let t of e.slice(rg)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function sg({ desk: e }) {
	let t = P(null), n = P(!1), r = P(null), i = P(!1), a = P(!0), { value: o } = e.current, { value: s } = e.preview, c = O(() => ({
		showCommands: () => t.value = t.value ? null : cf(e, c),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), l = ne((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return U(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ao(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), ff(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), U(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), F(tt, {
		page: "",
		socket: e.socket,
		status: F(oh, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			F("main", {
				class: a.value ? "shows-list" : "",
				children: [
					F(eh, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					o ? F("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [F(_d, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => c.showPerson()
						}), F(_p, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s ? F(sh, {
						desk: e,
						entry: s
					}, s.session) : F(ch, { desk: e }),
					F(ip, { desk: e })
				]
			}),
			t.value && F(np, {
				all: t.value,
				customer: o?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? c.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && F(fi, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: K(o.facts.value.nick)
				} : void 0,
				actions: F(cr, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${ht("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			F(rp, { desk: e }),
			n.value && F(gf, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var cg = document.getElementById("page");
await hn(navigator.languages, an), cg && se(F(
	// src/desk/Page.tsx
	function() {
		let e = v.value?.agent, { value: t } = tm, n = O(() => v.value ? new og(v.value, t) : null, [e, t]);
		return U(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : ac(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? F(nm, {
			desk: n,
			session: t
		}, t) : F(sg, { desk: n }, e) : F(rn, {});
	},
	{}
), cg);
