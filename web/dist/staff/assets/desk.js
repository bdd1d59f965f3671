import { A as e, An as t, At as n, B as r, Bt as i, C as a, Ct as o, D as s, Dn as c, Dt as l, E as u, En as d, Et as f, F as p, Fn as m, Ft as h, Gn as g, Gt as _, H as v, Hn as y, Ht as b, I as x, In as S, It as C, J as w, Kn as T, Kt as E, L as ee, Ln as D, Lt as O, M as k, Mn as te, Mt as ne, N as re, Nn as ie, O as ae, On as A, Ot as oe, P as j, Pn as se, Qt as ce, R as le, Rn as M, Rt as N, S as ue, Sn as de, St as fe, T as pe, Tn as me, Tt as he, V as ge, Vn as P, Vt as F, W as _e, X as et, Xt as I, Zt as tt, _ as nt, _n as rt, _t as it, a as at, an as ot, b as st, c as ct, cn as lt, d as ut, dt, en as ft, f as pt, fn as mt, g as ht, gn as L, gt, h as _t, hn as en, in as R, j as z, jn as B, jt as V, k as tn, kt as nn, l as rn, lt as an, mn as on, mt as sn, nt as cn, o as ln, p as un, pn as dn, q as H, qn as fn, qt as pn, s as mn, st as hn, tn as gn, tt as _n, ut as er, vn as U, vt as tr, wt as nr, x as rr, xn as ir, xt as ar, y as or, yt as sr, zn as cr, zt as lr } from "./shared.js";
import { _ as ur, a as dr, b as fr, d as pr, f as mr, g as hr, h as gr, l as _r, m as ei, n as ti, o as ni, p as ri, r as ii, s as ai, t as oi, u as si, v as ci, y as W } from "./channels.js";
import { i as li, n as ui, o as di, r as fi, s as pi, t as mi } from "./contacts.js";
import { n as hi, t as gi } from "./labels.js";
import { C as _i, D as ea, E as ta, S as na, T as ra, _ as ia, a as aa, c as oa, g as sa, i as ca, m as la, n as ua, r as da, s as fa, t as pa, v as ma, w as ha, x as ga, y as _a } from "./talk.js";
// src/desk/i18n.ts
var G = c({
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
}, { de: () => d(() => import("./desk-de.js"), [], import.meta.url) }), K = (e) => e || G("customer.unknown"), q = {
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
}, eo = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], to = new ft("localStorage", "holdfast.desk."), no = D(to.get("keys") ?? {}), J = (e) => no.value[e] ?? q[e];
function ro(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && J(n) === t)) return !1;
	let { [e]: r, ...i } = no.value;
	return no.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, to.set("keys", no.value), !0;
}
var io = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function ao({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = io[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function oo(e) {
	let t = ao(e);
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
function so({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return G("why.preferred");
	let i = b(r);
	return [
		t > 1 ? G("why.first", {
			count: t,
			idle: U(n)
		}) : G("why.only"),
		i && G("why.skills", { skills: i }),
		e > 1 && G("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function Y({ mode: e, from: t, nick: n }, r) {
	return e ? G(`offer.${e}`, { name: t ? A(V(t)) : G("offer.colleague") }) : G(r, { name: r === "title.offer" ? K(n) : A(K(n)) });
}
function co({ offer: e, rings: t, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m, channel: h } = e, g = e.note || e.summary || e.first, _ = Date.parse(d), v = Math.max(0, Math.ceil((_ - z.value) / 1e3)), y = K(a), b = [o && F(o), N(s)].filter((e, t, n) => e && n.indexOf(e) === t), x = u.map(V).join(", "), S = n("span", {
		class: "left",
		children: [v, n("span", {
			class: "unseen",
			children: [" ", G("offer.left")]
		})]
	}), C = n("div", {
		class: "tide",
		style: { "--t": (_ - z.value) / Math.max(1, _ - f) }
	});
	return t ? n("li", {
		class: `offer rings ${p || m ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			n("div", {
				class: "row",
				children: [n("div", {
					class: "grow",
					children: [n("b", {
						dir: "auto",
						children: y
					}), n("p", {
						class: "row small-text soft",
						children: [h ? n(W, { channel: h }) : n(oe, { size: "small" }), n("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), S]
			}),
			p && n("b", { children: Y(e, "title.offer") }),
			g && n("p", {
				class: "first",
				dir: "auto",
				title: g,
				children: g
			}),
			l && n("p", {
				class: "small-text",
				children: G("offer.afterwards")
			}),
			!l && !p && (c || x) && n("p", {
				class: "small-text soft",
				children: [
					c && G("offer.waits", { time: U(k(c)) }),
					" ",
					x && G("offer.before", { names: A(x) })
				]
			}),
			m && !p && n("p", {
				class: "small-text soft why-me",
				children: [
					n("b", { children: G("why.title") }),
					" ",
					so(m)
				]
			}),
			n("div", {
				class: "row",
				children: [n(j, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						G("offer.accept"),
						" ",
						n("kbd", { children: J("accept") })
					]
				}), n(j, {
					onClick: i,
					children: G("offer.decline")
				})]
			}),
			C
		]
	}) : n("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			n("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), g].filter(Boolean).join("\n"),
				children: p ? `${G(`invite.${p}`)}: ${y}` : y
			}),
			n(W, {
				channel: h,
				bare: !0
			}),
			S,
			n(j, {
				small: !0,
				"aria-label": G("offer.acceptWhom", { name: y }),
				onClick: r,
				children: G("offer.accept")
			}),
			n(j, {
				bare: !0,
				small: !0,
				iconLabel: G("offer.declineWhom", { name: y }),
				icon: w,
				onClick: i
			}),
			C
		]
	});
}
function lo(e, t, n) {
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
var uo = {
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
}, X = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, fo = (e) => e.overdue !== null && X(e);
function po(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...uo,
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
		case "joined": return ts(e, t.party, n);
		case "left": return ns(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: os(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return rs(e, t);
		case "notice": return as(e, t);
		case "attachment_pending": return rs(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return ho(e, t.of, t.text, t.seq);
		case "message_deleted": return ho(e, t.of, "");
		case "message_redacted": return go(e, t);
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
			data: ss(e.data, t.set, t.removed)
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
		case "assigned": return _o(e, t, n);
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
			return t.agent === n ? mo(r, t.at) : r;
		}
		case "stopped": return mo(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return es(e, t, n);
		default: return t.type, e;
	}
}
var mo = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, ho = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function go(e, { of: t, ranges: n }) {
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
function _o(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function es(e, t, n) {
	let r = {
		...e,
		...lo(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? mo(r, t.at) : r;
}
function ts(e, t, n) {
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
function ns(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? mo(o, r) : o;
}
function rs(e, t) {
	let n = is(e, t);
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
function is(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function as(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : ho(e, t.attachment, t.name);
	if (t.kind === "file") return rs(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return nt(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = os(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function os(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function ss(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var cs = D(document.hasFocus()), ls = () => {
	cs.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ls);
document.addEventListener("visibilitychange", ls);
// src/desk/alarm/bell.ts
var us = 3, ds = 120, fs = [[659, 0], [880, .16]], ps = D(!1), Z = null;
function ms() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		ps.value = !1;
	}), ps.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function hs(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function gs(e, t) {
	ms();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ds); i += us) for (let [e, a] of fs) r.push(hs(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function _s(e) {
	ms(), hs(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var ec = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${nn}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, tc = {
	calm: ec("#0b5f74", "#fff"),
	unread: ec("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: ec("#d23a2b", "#fff")
};
function nc(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== tc[e] && (n.href = tc[e]);
}
// src/desk/alarm/tabs.ts
var rc = class {
	constructor(e) {
		R(this, "isFirst", !navigator.locks), R(this, "id", lt()), R(this, "looked", new Set()), R(this, "channel", void 0), R(this, "ended", new AbortController());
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
}, ic = 1e4, ac = new ft("localStorage", "holdfast.desk."), Q = {
	off: 0,
	low: .06,
	full: .25
}, $ = D(ac.get("loudness") ?? "full");
function oc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function sc(e) {
	let t = new rc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ms, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? gs(r, Q[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? cc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = S(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = m(() => [...e.conversations.value.values()].filter((t) => !cs.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = S(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > ic && (c = Date.now(), _s(Q[$.peek()])), s = n;
	}), u = m(() => [...e.conversations.value.values()].filter(({ facts: e }) => fo(e.value)).length), d = u.peek(), f = S(() => {
		u.value > d && e.isSettled && t.isFirst && _s(Q[$.peek()]), d = u.value;
	}), p = S(() => {
		let [t] = e.offers.value;
		if (t) return nc("rings", Y(t, "title.offer"));
		let n = o.value;
		nc(n ? "unread" : "calm", n ? G("title.unread", { count: n }) : G("title.calm"));
	});
	return () => {
		for (let e of [
			a,
			l,
			f,
			p,
			...n.values()
		]) e();
		r.abort(), t.stop();
	};
}
function cc(e) {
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
var lc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function uc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? G(t[e]) : e;
}
var dc = () => h.value?.reasons.length ? h.value.reasons : lc;
function fc({ desk: e, onCommands: t }) {
	let { value: r } = e.own, { value: i } = e.wanted, a = r?.state === "ready", o = e.socket.state.value === "connected" && !i, s = `${(i ?? r?.state) === "ready" ? G("own.ready") : G("own.notReady")}${!a && r?.reason && !i ? `: ${uc(r.reason)}` : ""}`;
	return n("header", { children: [
		n("span", {
			class: "own",
			children: [n(j, {
				id: "ready",
				small: !0,
				"aria-pressed": a,
				title: G(a ? "own.rest" : "own.go"),
				onClick: () => {
					oc(), e.go(a ? "not_ready" : "ready");
				},
				children: [n("span", { class: `dot ${a && o ? "on" : ""}` }), n("span", {
					class: "cut",
					children: o || !r ? n("b", { children: s }) : G("own.unsure", { state: s })
				})]
			}), n(pt, {
				label: G("own.menu"),
				icon: et,
				children: [n(j, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: G("own.ready")
				}), dc().map((t) => n(j, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						G("own.notReady"),
						": ",
						uc(t)
					]
				}, t))]
			})]
		}),
		n("span", { class: "grow" }),
		n(j, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: it,
			onClick: t,
			children: [n("span", {
				class: "unseen",
				children: G("commands.title")
			}), n("kbd", { children: J("commands") })]
		})
	] });
}
function pc({ desk: e }) {
	let { state: t, reason: r } = e.own.value ?? {};
	return t !== "not_ready" || r !== "no_answer" ? null : n("div", {
		class: "no-answer",
		role: "alert",
		children: [n("p", { children: G("own.noAnswer") }), n(j, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: G("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var mc = "agent ", hc = "queue ", gc = "step ";
function _c(e) {
	let { value: t } = h;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: hc + e,
		label: N(e),
		group: G("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== I.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: mc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(N).join(", ")].filter(Boolean).join(" · "),
		group: G("transfer.colleague")
	})), a = (i(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: gc + e,
		label: t,
		group: G("transfer.step")
	}));
	return [
		...n,
		...a,
		...r
	];
}
var el = "transfer";
function tl({ one: e }) {
	let t = B(""), r = B(""), i = e.draft("transfer"), a = B(!0), o = _c(e.facts.value.service), s = o.some(({ value: e }) => e.startsWith(gc)), c = (n) => {
		let s = new FormData(n), c = String(s.get("target") ?? "").trim(), l = aa(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => A(e)).slice(0, 8);
			r.value = G("transfer.unknown", {
				name: A(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(gc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(mc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, a.value);
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), i.value = "", t.value = "", r.value = "", n.closest("[popover]")?.hidePopover();
	};
	return n(pt, {
		id: el,
		label: G("transfer.go"),
		icon: fe,
		worded: !0,
		form: !0,
		children: n("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!h.value && n(p, {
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
				n(da, {
					name: "target",
					label: G(s ? "transfer.toOrStep" : h.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: t.value,
					onText: (e) => {
						t.value = e, r.value = "";
					},
					trouble: r.value
				}),
				aa(o, t.value)?.value.startsWith(gc) && n("label", {
					class: "row",
					children: [n("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), G("transfer.return")]
				}),
				n(p, {
					label: G("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				n(j, {
					type: "submit",
					primary: !0,
					children: G("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var nl = "finish";
function rl({ one: e, hidden: t }) {
	let { service: r, disposition: i } = e.facts.value, a = B(""), o = function(e) {
		return (h.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: lr(e)
		}));
	}(r), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = aa(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => A(e)).slice(0, 8);
			a.value = G("finish.unknown", {
				name: A(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...s ? { note: s } : {}
		});
	};
	return n("section", {
		hidden: t,
		children: [n("h2", { children: G("finish.title") }), n("form", {
			id: nl,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				n(da, {
					name: "disposition",
					label: G("finish.result"),
					choices: o,
					text: s.value,
					hint: i && lr(i),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				n(p, {
					label: G("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				n(j, {
					type: "submit",
					icon: _e,
					disabled: l,
					children: [
						l ? me("talk.sending") : G("finish.go"),
						" ",
						n("kbd", { children: J("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function il(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: G(`colleague.${e}Whom`, { name: V(r) }),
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
function al({ one: e, consult: t }) {
	let r = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return n("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": V(t.agent),
		children: il(e, t).map(({ name: e, label: t, run: i }) => n(j, {
			small: !0,
			title: t,
			disabled: r,
			onClick: i,
			children: G(`colleague.${e}`)
		}, e))
	});
}
function ol({ one: e, consult: { consult: t, mode: r, target: i } }) {
	let a = oa(i);
	return n("li", { children: [
		n(re, { icon: H }),
		n("span", {
			class: "grow cut",
			children: a
		}),
		n("span", {
			class: "small-text soft",
			children: G(`people.invited.${r}`)
		}),
		X(e.facts.value) && n(j, {
			bare: !0,
			small: !0,
			"aria-label": G("colleague.cancelWhom", { name: a }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: G("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var sl = 10;
function cl(e) {
	let t = h.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function ll({ desk: e }) {
	let t = cl(e);
	return n(T, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((r) => {
		let i = t.filter((e) => e.queue === r), a = G("pull.title", { queue: N(r) });
		return n("section", {
			"aria-label": a,
			children: [n("h2", { children: [
				n("b", { children: a }),
				" ",
				i.length,
				" ",
				i.length > 1 && n("span", { children: G("list.longest") })
			] }), n("ul", { children: i.slice(0, sl).map((t) => n(ul, {
				desk: e,
				row: t
			}, t.session)) })]
		}, r);
	}) });
}
function ul({ desk: e, row: { session: t, nick: r, since: i, overdue: a, channel: o } }) {
	let s = K(r);
	return n("li", {
		class: "takeable",
		children: [n("div", {
			class: `line brief ${a ? "hot" : ""}`,
			children: [
				n(H, {}),
				n("span", {
					class: "name",
					children: [
						n("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						n(W, {
							channel: o,
							bare: !0
						}),
						a && n("span", {
							class: "overdue",
							children: G("line.overdue")
						})
					]
				}),
				n("span", {
					class: "time",
					children: U(k(i))
				})
			]
		}), n(j, {
			bare: !0,
			small: !0,
			"aria-label": G("pull.takeWhom", { name: s }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: G("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var dl = ({ state: e }) => e === "signed_out";
function fl(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !dl(e)).map(pl),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: N(e),
				hint: G("transfer.queue"),
				target: { queue: e },
				status: G("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(dl).map(pl)
	];
}
function pl(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [b(r), i.map(N).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: ml(e),
		disabled: dl(e)
	};
}
function ml({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? G("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${G(e === "ready" ? "own.ready" : "own.notReady")} · ${G("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function hl(e) {
	return e.code === "not_signed_in" ? G("invite.notSignedIn") : e.code === "at_capacity" ? G("invite.atCapacity") : a(e);
}
// src/desk/collaboration/InviteDialog.tsx
var gl = ["consult", "conference"], _l = 50, eu = 3e3;
function tu({ one: e, onClose: t }) {
	let r = B(""), i = B(""), a = B("consult"), o = e.draft("invite"), { busy: s, error: c, run: l } = rr(hl);
	g(() => {
		O();
		let e = setInterval(O, eu);
		return () => clearInterval(e);
	}, []);
	let d = e.facts.value, f = ca(fl(h.value, d, I.value?.agent ?? ""), r.value).slice(0, _l), m = f.filter(({ disabled: e }) => !e), _ = m.find(({ value: e }) => e === i.value) ?? (r.value.trim() ? m[0] : void 0), v = async ({ target: n }) => {
		let r = {
			id: lt(),
			...n,
			mode: a.value,
			...o.value.trim() ? { note: o.value.trim() } : {}
		};
		await l(() => tt("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (o.value = "", t());
	};
	return n(pe, {
		title: G("invite.long"),
		action: G("invite.go"),
		disabled: !_ || s.value,
		error: c.value,
		onSubmit: () => _ && void v(_),
		onClose: t,
		children: [
			n(p, {
				label: G("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => r.value = e.value
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", {
					class: "unseen",
					children: G("invite.whom")
				}), n("div", {
					class: "scrolls",
					children: [f.map((e) => n(u, {
						name: "invitee",
						value: e.value,
						checked: e === _,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => i.value = e.value,
						children: e.label
					}, e.value)), f.length === 0 && n("p", {
						class: "soft",
						children: dn("choose.none")
					})]
				})]
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", { children: G("invite.mode") }), gl.map((e) => n(u, {
					name: "mode",
					value: e,
					checked: a.value === e,
					detail: G(`invite.${e}Hint`, { name: A(K(d.nick)) }),
					onSelect: () => a.value = e,
					children: G(`invite.${e}`)
				}, e))]
			}),
			n(p, {
				label: G("invite.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var nu = 36e5, ru = 8, iu = 720 * nu;
function au(e) {
	let t = new Date(e + 2 * nu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(ru, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var ou = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function su({ one: e }) {
	let t = e.isPending("park");
	return n("section", {
		class: "park",
		"aria-label": G("park.go"),
		children: [n("p", {
			class: "small-text soft",
			children: G("park.hint")
		}), n("div", {
			class: "row",
			children: [au(z.value).slice(0, 2).map((r, i) => n(j, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": G("park.until", { due: L(r, z.value) }),
				onClick: () => e.park({ due: new Date(r).toISOString() }),
				children: L(r, z.value)
			}, i)), n(j, {
				small: !0,
				icon: v,
				iconLabel: G("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function cu({ one: e, onClose: t }) {
	let r = M(() => ot.now(), []), a = (i(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, o = B(ou(r + a)), s = e.draft("park"), c = E.value.map(({ workbin: e }) => ({
		value: e,
		label: _(e)
	}));
	return n(pe, {
		title: G("park.long"),
		action: G("park.go"),
		onSubmit: (n) => {
			let [r, i] = [String(n.get("workbin") ?? ""), s.value.trim()];
			e.park({
				due: new Date(o.value).toISOString(),
				on_due: n.get("on_due"),
				...r ? { workbin: r } : {},
				...i ? { note: i } : {}
			}), t();
		},
		onClose: t,
		children: [
			n(p, {
				label: G("park.due"),
				type: "datetime-local",
				required: !0,
				min: ou(r + 6e4),
				max: ou(r + iu),
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			n("div", {
				class: "row presets",
				children: au(r).map((e, t) => n(j, {
					small: !0,
					onClick: () => o.value = ou(e),
					children: L(e, r)
				}, t))
			}),
			c.length > 0 && n(p, {
				label: G("park.workbin"),
				name: "workbin",
				choices: c
			}),
			n(p, {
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
			n(p, {
				label: G("park.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var lu = 5;
async function uu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < lu && (i === 0 || r); i += 1) {
		let i = await pn("GET /v1/threads/{thread}", {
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
function du({ one: e, thread: t }) {
	let { data: r } = ue(() => uu(t, e.session), e.session);
	return r.value?.length ? n("nav", {
		class: "thread row",
		"aria-label": G("thread.title"),
		children: [n("span", {
			class: "small-text soft",
			children: G("thread.title")
		}), r.value.map((t) => n(j, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				ir(t.started),
				" ",
				de(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function fu({ desk: e, one: t, name: r, onFinish: i }) {
	let { phase: a } = t.facts.value;
	return a === "taking" ? n("p", {
		class: "done",
		children: G("done.taking", { name: A(r) })
	}) : a === "wrap-up" ? n("div", {
		class: "done row",
		children: [n("span", {
			class: "grow",
			children: G("done.file")
		}), n(j, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: G("finish.go")
		})]
	}) : n(pu, {
		desk: e,
		one: t
	});
}
function pu({ desk: e, one: { session: t, facts: r } }) {
	let { disposition: i, parked: a, nick: o } = r.value, s = e.workbins.find(t)?.unread, c = i ? G("done.as", { result: A(lr(i)) }) : G("done.done"), l = P(null);
	g(() => {
		document.activeElement === document.body && l.current?.querySelector("button")?.focus();
	}, []);
	let u = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return n("div", {
		ref: l,
		class: "done row",
		children: [
			n("span", {
				class: "grow",
				children: a ? G("done.parked", { due: L(a.due) }) : s ? G("workbin.wrote", { name: A(K(o)) }) : c
			}),
			u && n(j, {
				primary: !0,
				onClick: () => e.choose(u.session),
				children: G("done.next", { name: A(K(u.facts.value.nick)) })
			}),
			n(j, {
				onClick: () => e.close(t),
				children: G("done.close")
			}),
			(a || s) && n(j, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: G("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var mu = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : fa(e, t);
		case "concluded": return e.agent === I.value?.agent ? null : fa(e, t);
		case "disposition": return fa({
			...e,
			code: lr(e.code)
		}, t);
		default: return fa(e, t);
	}
};
// src/desk/sheet/More.tsx
function hu({ one: e, isServing: t }) {
	return n(pt, {
		label: G("more.title"),
		icon: an,
		children: [t && n(j, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: G("more.close")
		}), n(j, {
			bare: !0,
			onClick: () => e.leave(),
			children: G(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function gu({ one: e, past: t }) {
	return n(T, { children: [n("p", {
		class: "notice quiet",
		children: [n("span", {
			class: "grow",
			children: G("past.title", {
				service: F(t.service),
				day: en(t.started)
			})
		}), n(j, {
			small: !0,
			onClick: () => e.past.value = null,
			children: G("past.back")
		})]
	}), n(_u, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function _u({ session: e, through: t }) {
	let r = B(null), i = B("");
	return g(() => (pa(e, t).then((e) => r.value = e, (e) => i.value = e instanceof gn ? a(e.details) : String(e)), () => r.peek()?.dispose()), [e]), r.value ? n(oi, {
		model: r.value,
		describe: mu
	}) : n("p", {
		class: "roll waits",
		role: "status",
		children: i.value || G("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var ed = (e) => JSON.parse(e);
function td({ name: e }) {
	return n("p", {
		class: "row grow",
		children: [n(cn, {}), n("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function nd({ file: e }) {
	return e.value ? n("div", {
		class: "row attached",
		children: [n(td, { name: ed(e.value)[1] }), n(j, {
			bare: !0,
			small: !0,
			iconLabel: G("responses.noFile"),
			icon: w,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var rd = {
	choices: 5,
	letters: 24
};
function id(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= rd.choices && n.every((e) => e.length <= rd.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function ad({ shown: e, lines: t, isOpen: r }) {
	let i = id(e.value, t.value);
	return !i && !r.value ? null : n("div", {
		class: "beside",
		children: [e.value && i ? n(_a, { content: i }) : n("textarea", {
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
		}), n(j, {
			bare: !0,
			small: !0,
			iconLabel: G("choices.drop"),
			icon: w,
			onClick: () => {
				e.value = "", t.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var od = "responses";
function sd({ finder: e, customer: t, channel: r, onTake: i }) {
	let a = P(null), o = e.found.value, s = e.at.value;
	if (g(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [s]), !o) return null;
	let c = o[s];
	return n("div", {
		class: "responses",
		children: [n("div", {
			id: od,
			ref: a,
			role: "listbox",
			"aria-label": G("responses.title"),
			class: "found",
			children: [o.map((t, r) => n("div", {
				id: `${od}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === s,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: i,
				children: [n("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), n("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !o.length && n("p", {
				class: "soft",
				children: G("responses.none")
			})]
		}), c && n(cd, {
			one: c,
			customer: t,
			channel: r
		})]
	});
}
function cd({ one: { text: e, content: t, file: r }, customer: i, channel: a }) {
	let o = a?.capabilities && ci(e, t, a.capabilities);
	return n("div", {
		class: "preview",
		children: [
			n("p", {
				class: "small-text soft",
				children: G("responses.seen", { name: i })
			}),
			!o && n("div", {
				class: "message mine last",
				children: n("div", {
					class: "what",
					children: [
						n(ga, {
							text: t ? ta(e, t) : e,
							markdown: !a
						}),
						t && n(_a, { content: t }),
						r && n(td, { name: r })
					]
				})
			}),
			a && n(hr, {
				channel: a,
				text: e,
				content: t,
				hasFile: !!r
			}),
			n("p", {
				class: "small-text soft how",
				children: [
					n("kbd", { children: "↑" }),
					" ",
					n("kbd", { children: "↓" }),
					" ",
					G("commands.choose"),
					" ",
					n("kbd", { children: "Enter" }),
					" ",
					G("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ld = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ud = (e, t) => e.replace(/\/[^\n/]*$/, () => t), dd = class {
	constructor(e) {
		R(this, "found", D(null)), R(this, "at", D(0)), R(this, "session", void 0), R(this, "typed", null), R(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await pn("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function fd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = M(() => new dd(e), [e]), o = i ? ld(t.value) : null;
	return g(() => a.look(o), [a, o]), M(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(ld(t.peek()));
			let i = await a.take();
			i && (t.value = ud(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || ld(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (ra(n)) e ? o = !0 : s();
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
function pd({ desk: e, one: t, name: r, channel: i }) {
	let { audience: a } = t.facts.value, o = a !== "all", s = o ? "staff" : t.to.value, c = s === "staff", l = A(r), u = B(!1), d = t.draft(s), [f, p, m] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: h, take: g, onKey: _ } = fd(t.session, {
		text: d,
		shown: f,
		file: m,
		isOn: !c
	}), v = h.found.value, b = t.draft("quote"), x = ni(i), S = c ? null : x, C = i?.templates.length && !c ? () => t.dialog.value = "template" : void 0, E = c ? void 0 : id(f.value, p.value), ee = t.canPark && !c && !S, D = P(!1), O = () => {
		D.current = !0, document.querySelector("#write")?.form?.requestSubmit(), D.current = !1;
	};
	return y(() => {
		o && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [o, d.value]), n("div", {
		class: "writes",
		children: [
			S && n(ei, {
				obstacle: S,
				onTemplate: C
			}),
			v && n(sd, {
				finder: h,
				customer: l,
				channel: i,
				onTake: () => void g()
			}),
			n(ha, {
				id: "write",
				class: c ? "whispers" : "",
				draft: d,
				onKey: (e) => _(e) ? !0 : S && ra(e) ? (e.preventDefault(), !0) : !ee || e.isComposing || oo(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), O(), !0),
				list: v?.length ? {
					id: od,
					row: `${od}-${h.at.value}`
				} : void 0,
				disabled: S === "optedOut",
				focus: e.wantsToWrite,
				hint: c ? G("write.whisperHint", { name: l }) : me("write.hint"),
				onSend: (e) => {
					t.fresh.value = void 0;
					let n = b.value && !c ? { reply_to: Number(b.value) } : {}, r = t.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || ta(e, t) !== e ? e : `${e}
${ea(t.items.map(({ title: e = "" }) => e))}`;
					}(e, E), {
						audience: s,
						...n,
						...E ? { content: E } : {}
					});
					c || (m.value && t.model.files?.addFromResponse(...ed(m.value)), D.current && t.parkAfter(r), b.value = "", m.value = "", f.value = "", p.value = "", u.value = !1);
				},
				onTyping: (n) => {
					c || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: n(T, { children: [n("div", {
					class: "row",
					children: [
						n("fieldset", {
							class: "switch",
							children: [
								n("legend", {
									class: "unseen",
									children: G("write.to")
								}),
								!o && n(md, {
									one: t,
									to: "all",
									label: G("write.toCustomer", { name: l })
								}),
								n(md, {
									one: t,
									to: "staff",
									label: G("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						n("span", { class: "grow" }),
						c && n("span", {
							class: "small-text soft cut",
							children: G("write.unseen", { name: l })
						})
					]
				}), b.value && !c && n("div", {
					class: "row quoting",
					children: [n(ii, {
						model: t.model,
						seq: Number(b.value)
					}), n(j, {
						bare: !0,
						small: !0,
						icon: w,
						iconLabel: ur("quote.drop"),
						onClick: () => b.value = ""
					})]
				})] }),
				after: n(T, { children: [
					!c && n(ad, {
						shown: f,
						lines: p,
						isOpen: u
					}),
					!c && n(nd, { file: m }),
					i && !c && !S && n(T, { children: [n(hr, {
						channel: i,
						text: d.value,
						content: E,
						hasFile: m.value !== ""
					}), n(gr, {
						channel: i,
						text: d.value,
						content: E
					})] }),
					n("div", {
						class: "row",
						children: [
							!S && n(ma, {
								model: t.model,
								audience: s,
								low: !0
							}),
							!c && S !== "optedOut" && n(T, { children: [n(j, {
								bare: !0,
								small: !0,
								icon: sr,
								onClick: () => {
									v || (d.value += d.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: G("responses.open")
							}), n(j, {
								bare: !0,
								small: !0,
								iconLabel: G("choices.open"),
								icon: hn,
								"aria-pressed": u.value,
								onClick: () => u.value = !u.value
							})] }),
							C && !S && n(j, {
								bare: !0,
								small: !0,
								icon: cn,
								iconLabel: ur("template.title"),
								onClick: C
							}),
							n("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !ee && !S && G(c ? "write.back" : "write.how", { key: J("whisper") })
							}),
							ee && n(j, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: J("sendAndPark"),
								onClick: O,
								children: n("span", {
									class: "cut",
									children: G("park.send")
								})
							}),
							n(j, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: S !== null,
								children: [
									c ? G("write.whisper") : me("write.send"),
									" ",
									n(tr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && t.dialog.value === "template" && n(ri, {
				templates: i.templates,
				onSend: (e) => t.model.thread.post({
					op: "send",
					...e
				}),
				onClose: () => t.dialog.value = null
			})
		]
	});
}
function md({ one: e, to: t, label: r, isOnly: i }) {
	return n("label", { children: [
		n("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: i || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && n(_n, { size: "small" }),
		n("span", {
			class: "cut",
			children: r
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var hd = {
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
}, gd = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? hl(e) : a(e);
function _d(e) {
	let t = hd[e.frame.op];
	return ti(e) ?? (t ? G(t) : e.frame.op);
}
var ef = "conversation-tags";
function tf({ desk: e, one: t, onList: r, onPerson: i }) {
	let { model: a } = t, { nick: s, service: c, queue: l, phase: u, invitedAs: d, thread: f, audience: p } = t.facts.value, m = ai(a), h = u === "open" && p === "all", g = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, _ = K(s), v = X(t.facts.value), y = () => t.dialog.value = null, b = e.order.value.waiting.length, S = [c && F(c), l && N(l)].filter((e, t, n) => e && n.indexOf(e) === t);
	return n("section", {
		class: "sheet",
		"aria-label": G("sheet.title", { name: _ }),
		children: [
			n("header", { children: [
				r && n(j, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": G("sheet.back", { count: b }),
					onClick: r,
					children: [
						n(gt, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				n("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				n(W, { channel: t.facts.value.channel }),
				n("span", {
					class: "soft cut grow",
					children: S.join(", ")
				}),
				v && C() && n(j, {
					bare: !0,
					small: !0,
					icon: x,
					title: G("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: n("span", {
						class: "word extra",
						children: G("invite.go")
					})
				}),
				v && n(tl, { one: t }),
				t.canPark && n(j, {
					bare: !0,
					small: !0,
					icon: o,
					title: G("park.long"),
					onClick: () => t.dialog.value = "park",
					children: n("span", {
						class: "word extra",
						children: G("park.go")
					})
				}),
				u === "open" && d && n(j, {
					small: !0,
					onClick: () => t.leave(),
					children: G(`colleague.leave.${d}`)
				}),
				u === "open" && !d && n(hu, {
					one: t,
					isServing: v
				}),
				n(j, {
					small: !0,
					class: "fold",
					icon: nr,
					onClick: i,
					children: G("person.title")
				})
			] }),
			n(nf, { one: t }),
			f && n(du, {
				one: t,
				thread: f
			}),
			t.past.value ? n(gu, {
				one: t,
				past: t.past.value
			}) : n(oi, {
				model: a,
				describe: mu,
				canWrite: h,
				onQuote: h && m?.capabilities?.quotes ? g : void 0,
				unread: t.fresh.value,
				children: [
					n(la, { model: a }),
					n(sa, {
						model: a,
						explain: gd,
						describeWrite: _d,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => n(af, {
							one: t,
							entry: e
						})
					}),
					n(ia, { model: a })
				]
			}),
			n(of, { one: t }),
			u === "open" ? n(pd, {
				desk: e,
				one: t,
				name: _,
				channel: m
			}) : n(fu, {
				desk: e,
				one: t,
				name: _,
				onFinish: i
			}),
			v && t.dialog.value === "invite" && n(tu, {
				one: t,
				onClose: y
			}),
			v && t.dialog.value === "park" && n(cu, {
				one: t,
				onClose: y
			})
		]
	});
}
function nf({ one: e }) {
	let { tags: t, unit: r, phase: i } = e.facts.value, a = i === "open" || i === "wrap-up";
	return n(ua, {
		id: ef,
		label: G("tags.title"),
		addLabel: G("tags.add"),
		tags: t,
		available: ne(r),
		onChange: a ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var rf = [
	410,
	413,
	422
];
function af({ one: e, entry: t }) {
	let { state: r, tried: i, frame: a, refusal: o } = t;
	return a.op === "send" ? r === "refused" && !rf.includes(o?.status ?? 0) ? n(j, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: G("pending.again")
	}) : r !== "sending" || i ? null : n(j, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: G("pending.back")
	}) : null;
}
function of({ one: e }) {
	let { closesAt: t, phase: r, here: i, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - z.value) / 1e3) : 0;
	return tn.value ? r === "open" ? fo(e.facts.value) ? n("p", {
		class: "notice overdue",
		children: [n(l, {}), G("sheet.overdue", { name: A(K(o)) })]
	}) : t ? n("p", {
		class: "notice",
		children: G("sheet.closes", { time: U(s) })
	}) : i.get(a)?.away ? n("p", {
		class: "notice quiet",
		children: [n(_n, {}), G("sheet.away", { name: A(K(o)) })]
	}) : null : null : n("p", {
		class: "notice",
		role: "status",
		children: [n(er, {}), n("span", { children: [
			n("b", { children: G("lost.since", { time: on(ae.value) }) }),
			" ",
			G("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function sf(e) {
	let { value: t } = e.facts, n = X(t) && C(), r = (t.phase === "open" || t.phase === "wrap-up") && ne(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: G("invite.long"),
			icon: x,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: G("park.long"),
			icon: o,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: G("tags.add"),
			icon: ar,
			key: "tag",
			run: () => un("conversation-tags")
		},
		...i.flatMap((t) => il(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: dt
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function cf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: G(t, { name: K(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", o)), ...cl(e).map(n("pull.takeWhom", H))];
}
// src/desk/commands/commands.ts
var lf = () => document.getElementById("write")?.focus();
function uf(e, t) {
	return [
		...df(e, t),
		...ff(e, t),
		...pf(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !C() || pr(h.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: ur("new.title"),
				icon: ge,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...cf(e)
	];
}
function df(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = X(n.facts.value);
	return [
		i && {
			group: "here",
			label: G("transfer.long"),
			icon: fe,
			key: "transfer",
			run: () => un("transfer")
		},
		i && {
			group: "here",
			label: G("write.toColleagues"),
			icon: _n,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), lf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: G("finish.long"),
			icon: _e,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${nl} [name="disposition"]`), n = document.getElementById(nl)?.contains(document.activeElement);
				n ? document.querySelector(`#${nl}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...sf(n),
		i && {
			group: "here",
			label: G("more.close"),
			icon: w,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: G(i ? "more.leave" : "more.leaveCoaching"),
			icon: ee,
			run: () => n.leave()
		},
		{
			group: "here",
			label: G("person.long"),
			icon: nr,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: G("done.close"),
			icon: w,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function ff(e, t) {
	let [n] = e.offers.value, r = K(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: G("offer.acceptWhom", { name: r }),
			icon: _e,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: G("offer.declineWhom", { name: r }),
			icon: w,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: G("own.toggle"),
			icon: H,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...dc().map((t) => ({
			group: "self",
			label: `${G("own.notReady")}: ${uc(t)}`,
			icon: H,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(Q).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: G(`sound.${e}`),
			icon: le,
			run: () => function(e) {
				$.value = e, ac.set("loudness", e), _s(Q[e]);
			}(e)
		})),
		{
			group: "self",
			label: G("keys.title"),
			icon: hn,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: G("own.signOut"),
			icon: tr,
			run: () => void ce()
		}
	].filter((e) => e !== !1);
}
function pf(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${K(n)}${i}`,
			icon: oe,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: G("keys.next"),
			icon: et,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: G("keys.previous"),
			icon: he,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function mf({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: lf,
		part: hf
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = uf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function hf() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var gf = {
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
function _f(e) {
	return e === "park" || e === "sendAndPark" ? h.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? ne().length > 0 : e !== "invite" || C();
}
function ep({ onClose: e }) {
	let t = B(null), r = B(""), i = (e, n) => {
		if (t.value !== n || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : ao(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		r.value = a && ro(n, i) ? "" : G(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return n(s, {
		label: G("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			n("h2", { children: G("keys.title") }),
			n("dl", { children: Object.keys(q).filter(_f).map((e) => n("div", { children: [n("dt", { children: G(gf[e]) }), n("dd", { children: eo.includes(e) ? n("kbd", { children: J(e) }) : n("button", {
				type: "button",
				"aria-label": G("keys.change", {
					command: G(gf[e]),
					key: J(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => t.value = null,
				children: n("kbd", { children: t.value === e ? G("keys.press") : J(e) })
			}) })] }, e)) }),
			n("p", {
				class: "trouble",
				role: "alert",
				children: r.value
			}),
			n("div", {
				class: "row",
				children: [n("span", {
					class: "grow small-text soft",
					children: G("keys.how")
				}), n(j, {
					onClick: e,
					children: G("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var tp = [
	"here",
	"self",
	"others",
	"contacts"
], np = {
	all: 8,
	found: 12
};
function rp(e, t) {
	let n = ut(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = ut(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function ip({ all: e, customer: t, onContact: r, onClose: i }) {
	let a = B(""), o = B(0), c = P(null), { contacts: l } = pi(C() ? a.value : ""), u = l.map((e) => ({
		group: "contacts",
		label: hi(e),
		detail: gi(e),
		icon: dt,
		run: () => r(e)
	})), d = [...rp(e, a.value), ...u], f = G(C() ? "commands.findContacts" : "commands.find"), p = tp.map((e) => ({
		group: e,
		rows: d.filter((t) => t.group === e).slice(0, a.value ? np.found : np.all)
	})).filter(({ rows: e }) => e.length), m = p.flatMap((e) => e.rows), h = (e) => {
		e && (i(), setTimeout(e.run));
	};
	return g(() => c.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o.value]), n(s, {
		label: G("commands.title"),
		class: "palette",
		onClose: i,
		children: [
			n("div", {
				class: "ask",
				children: [
					n(it, {}),
					n("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": m.length ? `command-${o.value}` : void 0,
						"aria-label": f,
						placeholder: f,
						onInput: ({ currentTarget: e }) => {
							a.value = e.value, o.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) o.value = (o.value + t + m.length) % Math.max(1, m.length);
							else if (e.key === "Enter" && !e.isComposing) h(m[o.value]);
							else return;
							e.preventDefault();
						}
					}),
					n("kbd", { children: "Esc" })
				]
			}),
			n("div", {
				id: "commands",
				ref: c,
				role: "listbox",
				"aria-label": G("commands.title"),
				class: "found",
				children: [p.map(({ group: e, rows: r }) => n("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [n("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? G("commands.here", { name: t }) : G(`commands.${e}`)
					}), r.map((e) => {
						let t = m.indexOf(e), { icon: r, key: i, label: a, detail: s } = e;
						return n("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === o.value,
							onPointerMove: () => o.value = t,
							onClick: () => h(e),
							children: [
								n(r, {}),
								n("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										a,
										" ",
										s && n("span", {
											class: "soft small-text",
											children: s
										})
									]
								}),
								i && n("kbd", { children: J(i) })
							]
						}, t);
					})]
				}, e)), m.length === 0 && n("p", {
					class: "group",
					children: G("commands.none")
				})]
			}),
			n("p", {
				class: "how",
				children: [n("span", { children: [
					n("kbd", { children: "↑" }),
					" ",
					n("kbd", { children: "↓" }),
					" ",
					G("commands.choose")
				] }), n("span", { children: [
					n("kbd", { children: "Enter" }),
					" ",
					G("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function ap({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? n(si, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function op({ desk: e }) {
	return e.trouble.value ? n("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, n(j, {
			bare: !0,
			small: !0,
			icon: w,
			iconLabel: G("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function sp({ one: e }) {
	let { nick: t, contact: r, data: i } = e.facts.value, a = K(t), o = Object.entries(r).filter(([e, n]) => e !== "name" || n !== t);
	return n("section", {
		class: "contact-section",
		children: [n("div", {
			class: "row who",
			children: [n(re, {
				name: a,
				class: "big"
			}), n("div", {
				class: "grow",
				children: [n("h2", {
					dir: "auto",
					children: a
				}), n(cp, { facts: e.facts.value })]
			})]
		}), n("dl", {
			class: "facts",
			children: [...o, ...Object.entries(i)].map(([e, t]) => n(fi, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function cp({ facts: { identity: e, link: t } }) {
	let r = e !== "" || t?.verified;
	return n("p", {
		class: "small-text soft row",
		children: [r ? n(f, {
			size: "small",
			class: "proved"
		}) : n(nr, { size: "small" }), n("span", {
			class: "cut",
			children: e ? G("person.proved", { identity: A(e) }) : G(r ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function lp({ desk: e, one: t }) {
	let { link: r, nick: i, unit: a, contact: o, data: s, phase: c, channel: l, invitedAs: u, isClosed: d } = t.facts.value, { session: f } = t, p = di(r?.contact_id ?? f, f, r?.seq), m = r?.previous, { value: h } = p.profile.data, g = l !== "" && !h && !!p.profile.problem.value, { data: _ } = ue(async () => g ? dr(f) : null, `${f} ${g}`), v = _.value?.address, y = v ? [{
		kind: "channel",
		scope: l,
		value: v,
		verified: !1
	}] : [], b = {
		name: h?.attributes.name ?? i,
		identifiers: h?.identifiers ?? y,
		channel: l
	};
	return n(ui, {
		contact: p,
		conversation: {
			session: f,
			name: K(i),
			unit: a,
			attributes: o,
			revision: JSON.stringify([
				r?.seq,
				p.profile.data.value?.version,
				s
			])
		},
		status: n(cp, { facts: t.facts.value }),
		actions: n(T, { children: [n(_r, {
			recipient: b,
			onOpen: (t) => e.newMessage.value = t
		}), !u && n(mr, {
			session: f,
			name: K(i),
			isOnChannel: l !== "",
			revision: d
		})] }),
		readOnly: c === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			v && n(fi, {
				name: "channel",
				value: v
			}),
			Object.entries(s).map(([e, t]) => n(fi, {
				name: e,
				value: t
			}, e)),
			m && n(li, {
				label: G("person.previous"),
				children: [
					V(m.agent),
					", ",
					ir(m.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var up = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function dp(e, t) {
	let { records: n } = await pn("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && up(t, n));
}
// src/desk/side/Earlier.tsx
var fp = 5;
function pp({ one: e }) {
	let t = B([]), r = B(!1), { session: i } = e;
	if (te(() => {
		let { contact: n, identity: r } = e.facts.value;
		!h.value || !r && Object.keys(n).every((e) => e === "name") || t.peek().length || dp(i, {
			contact: n,
			identity: r
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let a = r.value ? t.value : t.value.slice(0, fp);
	return n("section", { children: [
		n("h2", { children: [
			G("earlier.title"),
			" ",
			n("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		n("ul", {
			class: "past",
			children: a.map((t) => n("li", { children: n("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					n(oe, { size: "small" }),
					n("span", {
						class: "cut",
						children: [F(t.service), t.disposition && lr(t.disposition)].filter(Boolean).join(", ")
					}),
					n("time", {
						dateTime: t.started,
						children: en(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < t.value.length && n(j, {
			bare: !0,
			small: !0,
			onClick: () => r.value = !0,
			children: G("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var mp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? G("people.you") : n.party(e)?.nick || (t ? V(t) : "");
function hp({ one: e }) {
	let { notes: t, phase: r } = e.facts.value, i = B(!1), a = e.draft("note"), o = r === "open" || r === "wrap-up";
	return !o && t.length === 0 ? null : n("section", { children: [
		n("h2", { children: [G("notes.title"), o && !i.value && n(j, {
			bare: !0,
			small: !0,
			icon: sn,
			onClick: () => i.value = !0,
			children: G("notes.add")
		})] }),
		t.map((t) => n("div", {
			class: "saved-note",
			children: [n(ga, {
				text: t.text,
				markdown: !0
			}), n("span", {
				class: "small-text soft",
				children: [
					mp(t, e),
					" ",
					de(t.at)
				]
			})]
		}, t.seq)),
		i.value && n("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), a.value.trim() && e.model.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [n("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": G("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), n("div", {
				class: "row",
				children: [n(j, {
					type: "submit",
					small: !0,
					children: G("notes.save")
				}), n(j, {
					bare: !0,
					small: !0,
					onClick: () => i.value = !1,
					children: G("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function gp({ one: e }) {
	let { here: t, me: i, consults: a } = e.facts.value, o = [...t.values()].filter(({ role: e }) => e !== "flow");
	return o.length === 0 ? null : n("section", { children: [n("h2", { children: G("people.title") }), n("ul", {
		class: "people",
		children: [o.map((t) => n("li", {
			class: _p(t) ? "unseen-by-customer" : "",
			children: [
				n(re, {
					name: t.nick ?? "",
					highlighted: t.party === i,
					...t.role === "bot" ? { icon: r } : {}
				}),
				n("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === i ? G("people.you") : K(t.nick)
				}),
				n("span", {
					class: "small-text soft",
					children: em(t, e)
				}),
				X(e.facts.value) && a.filter(({ agent: e }) => e === t.agent).map((t) => n(al, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), a.filter(({ agent: e }) => !e).map((t) => n(ol, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var _p = ({ audience: e = "all" }) => e !== "all";
function em(e, t) {
	if (e.away) return G("people.away");
	if (t.model.typists.value.has(e.party)) return G("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? G(`people.${n.mode}`) : e.audience === "supervisors" ? G("people.watches") : _p(e) ? G("people.coaches") : e.role === "customer" ? G("people.customer") : e.party === t.facts.value.me ? G("people.youAnswer") : G(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function tm({ desk: e, one: t, isOpen: r, onClose: i }) {
	let { phase: a, audience: o, invitedAs: s } = t.facts.value;
	return n("aside", {
		class: `side ${r ? "open" : ""}`,
		"aria-label": G("person.title"),
		children: [
			n(j, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: w,
				iconLabel: G("person.close"),
				onClick: i
			}),
			C() && a !== "taking" ? n(lp, {
				desk: e,
				one: t
			}) : n(T, { children: [n(sp, { one: t }), !C() && n(pp, { one: t }, t.session)] }),
			n(hp, { one: t }),
			n(gp, { one: t }),
			o === "all" && !s && n(rl, {
				one: t,
				hidden: a === "done" || a === "taking"
			}),
			t.canPark && n(su, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var nm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, rm = D(nm());
addEventListener("hashchange", () => rm.value = nm());
function im({ desk: t, session: r }) {
	g(() => e(() => t.socket.lastReceivedAt), [t]);
	let i = B(!1), { value: a } = t.current, o = t.offers.value.find((e) => e.session === r);
	return n("div", {
		class: "staff desk embedded",
		children: [
			n("main", { children: [a && !o ? n("div", {
				class: "panel",
				"data-phase": a.facts.value.phase,
				"data-session": r,
				children: [n(tf, {
					desk: t,
					one: a,
					onPerson: () => i.value = !i.value
				}), n(tm, {
					desk: t,
					one: a,
					isOpen: i.value,
					onClose: () => i.value = !1
				})]
			}) : n("section", {
				class: "sheet wide",
				"aria-label": G("empty.title"),
				children: n("div", {
					class: "empty",
					children: o ? n("ul", {
						"aria-label": G("offer.title"),
						children: n(co, {
							offer: o,
							rings: !0,
							onAccept: () => t.accept(o),
							onDecline: () => t.decline(o)
						})
					}) : n("p", {
						role: "status",
						children: G("embedded.notYours")
					})
				})
			}), n(op, { desk: t })] }),
			n(ap, { desk: t }),
			n("footer", {
				class: `status ${tn.value ? "" : "lost"}`,
				children: [
					n("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					n("span", { class: "grow" }),
					n(mn, { state: t.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function am({ desk: e }) {
	let t = E.value.filter(({ personal: e, own: t }) => e && !t);
	return n(T, { children: [e.workbins.listings.value.map((t) => n(om, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && n("select", {
		class: "field colleague-workbin",
		"aria-label": G("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [n("option", {
			value: "",
			children: G("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => n("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function om({ desk: e, listing: t }) {
	let { workbin: r, hasMore: i } = t, a = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (a.length === 0 && r !== e.workbins.colleague.value) return null;
	let o = _(r);
	return n("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			n("h2", { children: [
				n("b", { children: o }),
				" ",
				a.length,
				i && "+",
				" ",
				n("span", { children: G("workbin.order") })
			] }),
			n("ul", { children: a.map((t) => n(sm, {
				desk: e,
				entry: t
			}, t.session)) }),
			i && n(j, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(r),
				children: G("workbin.more")
			})
		]
	});
}
function sm({ desk: e, entry: t }) {
	let { session: r, nick: i, due: a, unread: s, head: c } = t, l = K(i), u = e.preview.value?.session === r;
	return n("li", {
		class: "takeable",
		children: [n("button", {
			type: "button",
			class: `line brief ${s ? "unread" : ""} ${u ? "here" : ""}`,
			"aria-current": u ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				n(o, {}),
				n("span", {
					class: "name",
					children: [
						n("b", {
							class: "cut",
							dir: "auto",
							children: l
						}),
						s && n("span", {
							class: "count",
							children: G("workbin.unread")
						}),
						n(W, {
							channel: c.channel,
							bare: !0
						})
					]
				}),
				n("span", {
					class: "time",
					children: L(a, z.value)
				})
			]
		}), n(j, {
			bare: !0,
			small: !0,
			"aria-label": G("workbin.resumeWhom", { name: l }),
			disabled: e.pulling.value.has(r),
			onClick: () => void e.pull(r),
			children: G("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var cm = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function lm({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var um = {
	waiting: (e, t) => dm(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => dm(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => dm(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => dm(t.doneAt, e.doneAt)
}, dm = (e, t) => e < t ? -1 : +(e > t);
function fm(e) {
	let t = (t) => e.filter(({ facts: e }) => lm(e) === t).sort((e, n) => um[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function pm(e) {
	let t;
	return m(() => {
		let n = e();
		return t = t && cm.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function mm(e, t) {
	let n = new Set(cm.flatMap((e) => t[e])), r = new Set(cm.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var hm = 300;
function gm({ one: e, isHere: t, brief: r, onOpen: i }) {
	let { nick: a, last: o, since: s, phase: c, customer: l, invitedAs: u, channel: d } = e.facts.value, { value: f } = e.unread, p = K(a), m = e.model.typists.value.has(l), h = o?.by === e.facts.value.customer, g = M(() => !o || h ? o?.text ?? "" : na(o.text), [o, h]), _ = t || c === "done" ? "" : e.unsent, v = _ || (m ? G("line.writes") : c === "taking" ? G("line.taking") : g), y = n("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && n("b", {
			class: "draft",
			children: [G("line.draft"), " "]
		}), v]
	}), b = s && !r ? k(s) : 0, x = fo(e.facts.value);
	return n("li", { children: n("button", {
		type: "button",
		class: `line ${r ? "brief" : `tide ${x || b >= hm ? "hot" : b >= hm * 2 / 3 ? "warm" : ""}`} ${f ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": x ? 1 : b / hm },
		onClick: () => i(e.session),
		children: [
			n(fr, { channel: d }),
			n("span", {
				class: "name",
				children: [
					n("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					f > 0 && n("span", {
						class: "count",
						children: [f, n("span", {
							class: "unseen",
							children: [" ", G("line.unread", { count: f })]
						})]
					}),
					n(W, {
						channel: d,
						bare: !0
					}),
					x && n("span", {
						class: "overdue",
						children: G("line.overdue")
					}),
					u && n("span", {
						class: `invited ${u}`,
						children: G(`invite.${u}`)
					}),
					r && y
				]
			}),
			n("span", {
				class: "time",
				children: s && !r ? U(b) : o && n(_m, { at: o.at })
			}),
			!r && y
		]
	}) });
}
function _m({ at: e }) {
	let t = Math.floor(k(e) / 60);
	return t < 1 ? n(T, { children: G("line.now") }) : t < 60 ? n(T, { children: G("line.minutes", { minutes: t }) }) : n(T, { children: rt(e, z.value) === 0 ? de(e) : en(e, z.value) });
}
// src/desk/list/Lines.tsx
var eh = 8e3, th = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function nh({ desk: e, onCommands: t, onOpen: r }) {
	let { order: i, onPointer: a, onRest: o } = ah(e), { value: s } = e.offers;
	return n("aside", {
		class: "lines",
		"aria-label": G("list.title"),
		children: [
			n("h1", {
				class: "unseen",
				children: G("list.title")
			}),
			n(fc, {
				desk: e,
				onCommands: t
			}),
			n("p", {
				class: "unseen",
				role: "alert",
				children: s[0] && Y(s[0], "notify.offer")
			}),
			n(rh, { desk: e }),
			n(pc, { desk: e }),
			n("ul", {
				class: "offers",
				"aria-label": G("offer.title"),
				children: s.map((t, r) => n(co, {
					offer: t,
					rings: r === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			n("div", {
				class: "scroll",
				onPointerMove: a,
				onPointerLeave: o,
				onFocusIn: a,
				onFocusOut: o,
				children: [
					cm.map((t) => (t === "waiting" || i[t].length > 0) && n(ih, {
						part: t,
						order: i,
						desk: e,
						onOpen: r
					}, t)),
					n(ll, { desk: e }),
					n(am, { desk: e })
				]
			})
		]
	});
}
function rh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(fo).map(({ nick: e }) => G("sheet.overdue", { name: A(K(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => G("workbin.wrote", { name: A(K(e)) }))];
	return n("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function ih({ part: e, order: t, desk: r, onOpen: i }) {
	let a = `part-${e}`, { value: o } = r.conversations;
	return n("section", {
		"aria-labelledby": a,
		class: e,
		children: [n("h2", { children: [
			n("b", {
				id: a,
				children: G(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && n("span", { children: G(th[e]) })
		] }), n("ul", { children: t[e].map((t) => {
			let a = o.get(t);
			return a ? n(gm, {
				one: a,
				brief: e !== "waiting",
				isHere: t === r.chosen.value,
				onOpen: i
			}, t) : null;
		}) })]
	});
}
function ah(e) {
	let t = B(!1), n = P(e.order.peek()), r = P(void 0), { value: i } = e.order;
	n.current = t.value ? mm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return g(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, eh), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var oh = 2, sh = ({ frame: e }) => e.op === "send" || e.op === "note";
function ch({ desk: e }) {
	let { value: t } = e.own, r = t?.load ?? t?.busy ?? 0, i = t?.work?.map(({ work: e, weight: t }) => `${A(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(sh).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, oh);
	return n(T, { children: [
		t && n("span", { children: [
			n("b", { children: r }),
			" ",
			G(r === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		i && n("span", {
			class: "cut",
			children: G("status.external", { names: i })
		}),
		o.map(({ queue: e, waiting: t, longest_since: r }) => n("span", { children: [
			N(e),
			":",
			" ",
			t ? G("status.line", {
				count: t,
				time: r ? U(k(r)) : ""
			}) : G("status.nobody")
		] }, e)),
		!tn.value && n(T, { children: [a > 0 && n("span", { children: G("status.unsent", { count: a }) }), n("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: G("status.try")
		})] }),
		ps.value && $.value !== "off" && n("span", {
			class: "mute",
			children: G("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function lh({ desk: e, entry: t }) {
	let r = e.workbins.find(t.session), { session: i, nick: a, service: o, due: s, unread: c, head: l } = r ?? t, u = K(a), d = c ? G("workbin.wrote", { name: A(u) }) : G("done.parked", { due: L(s) });
	return n("section", {
		class: "sheet wide preview-sheet",
		"aria-label": G("sheet.title", { name: u }),
		children: [
			n("header", { children: [
				n("h2", {
					class: "cut",
					dir: "auto",
					children: u
				}),
				n(W, { channel: l.channel }),
				n("span", {
					class: "soft cut grow",
					children: F(o)
				})
			] }),
			n(_u, { session: i }, l.last_activity),
			n("div", {
				class: "done row",
				children: [
					n("span", {
						class: "grow",
						children: r ? d : G("workbin.gone")
					}),
					r && n(j, {
						primary: !0,
						disabled: e.pulling.value.has(i),
						onClick: () => void e.pull(i),
						children: G("workbin.resume")
					}),
					n(j, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: G("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function uh({ desk: e }) {
	let t = e.own.value?.state === "ready", r = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? cl(e)[0], [i] = e.offers.value;
	return i ? n("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(dh, {}),
				n("h2", { children: Y(i, "title.offer") }),
				n("p", { children: G("empty.offer", { key: J("accept") }) })
			]
		})
	}) : n("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(dh, {}),
				n("h2", { children: G(r ? "empty.some" : "empty.nobody") }),
				n("p", { children: G(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && n(j, {
					primary: !0,
					onClick: () => {
						oc(), e.go("ready");
					},
					children: G("own.go")
				})
			]
		})
	});
}
var dh = () => n("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		n("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		n("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		n("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		n("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		n("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), fh = 10, ph = 3e4, mh = [200, 2e3], hh = class {
	constructor() {
		R(this, "resource", new or(() => this.read())), R(this, "listings", m(() => this.resource.data.value ?? [])), R(this, "unread", m(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), R(this, "colleague", D("")), R(this, "pages", new Map()), R(this, "timers", []), R(this, "poll", void 0);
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
		if (!h.peek()?.services.some((e) => e.async)) return [];
		E.value = (await pn("GET /v1/workbins", {})).workbins;
		let e = E.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await pn("GET /v1/workbins/{workbin}", {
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
	await O() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var _h = class {
	constructor(e, t, n) {
		R(this, "session", void 0), R(this, "model", void 0), R(this, "facts", void 0), R(this, "unread", void 0), R(this, "to", D("all")), R(this, "fresh", D(void 0)), R(this, "past", D(null)), R(this, "dialog", D(null)), R(this, "store", void 0), R(this, "seen", D(0)), R(this, "next", uo), this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (e) => {
				this.next = po(this.next, e, t.agent);
			}
		}), this.facts = m(() => this.model.events.value.length ? this.next : uo), S(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = m(() => this.news().length);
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
		return X(e) && i(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = S(() => {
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
		R(this, "all", D([])), R(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? ot.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - ot.now() + eg);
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
	constructor(e, t = null) {
		R(this, "agent", void 0), R(this, "socket", void 0), R(this, "store", void 0), R(this, "conversations", D(new Map())), R(this, "own", D(null)), R(this, "wanted", D(null)), R(this, "board", D(null)), R(this, "trouble", D("")), R(this, "tab", void 0), R(this, "chosen", D(null)), R(this, "current", m(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), R(this, "order", void 0), R(this, "offered", new tg()), R(this, "offers", this.offered.all), R(this, "workbins", new hh()), R(this, "preview", D(null)), R(this, "newMessage", D(null)), R(this, "pulling", D(new Set())), R(this, "since", Date.now()), R(this, "reading", void 0), R(this, "ends", []), R(this, "only", void 0), R(this, "wantsToWrite", !1), this.only = t, this.agent = e.agent, this.store = new ft("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new ft("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new at(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = pm(() => fm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(S(() => this.tab.set("chosen", this.chosen.value)), S(() => this.keepFinished(this.order.value.finished)), S(() => this.read()), S(() => {
			cs.value && ie(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && O()))), ig(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return ot.now();
	}
	get isSettled() {
		return Date.now() - this.since > og;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		se(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		se(() => {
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
				await tt("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: lt() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = st(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = cm.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: lt(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await tt("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof gn && (this.trouble.value = a(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), se(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && cs.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), sg));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new _h(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = S(() => {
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
	let t = B(null), r = B(!1), i = B(null), a = B(!1), o = B(!0), { value: s } = e.current, { value: c } = e.preview, l = M(() => ({
		showCommands: () => t.value = t.value ? null : uf(e, l),
		showKeys: () => r.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = cr((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return g(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : oo(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), mf(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), g(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), n(ct, {
		page: "",
		socket: e.socket,
		status: n(ch, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			n("main", {
				class: o.value ? "shows-list" : "",
				children: [
					n(nh, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? n("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [n(tf, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), n(tm, {
							desk: e,
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c ? n(lh, {
						desk: e,
						entry: c
					}, c.session) : n(uh, { desk: e }),
					n(op, { desk: e })
				]
			}),
			t.value && n(ip, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : i.value = e;
				},
				onClose: () => t.value = null
			}),
			i.value && n(mi, {
				summary: i.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: K(s.facts.value.nick)
				} : void 0,
				actions: n(_r, {
					recipient: {
						name: i.value.names[0] ?? "",
						identifiers: i.value.identifiers
					},
					onOpen: (t) => {
						i.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${rn("history")}?session=${e}`),
				onClose: () => i.value = null
			}),
			n(ap, { desk: e }),
			r.value && n(ep, { onClose: () => r.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ug = document.getElementById("page");
await t(navigator.languages, mt), ug && fn(n(
	// src/desk/Page.tsx
	function() {
		let e = I.value?.agent, { value: t } = rm, r = M(() => I.value ? new cg(I.value, t) : null, [e, t]);
		return g(() => {
			if (!r) return;
			r.start();
			let e = t ? void 0 : sc(r);
			return () => {
				e?.(), r.stop();
			};
		}, [r]), r ? t ? n(im, {
			desk: r,
			session: t
		}, t) : n(lg, { desk: r }, e) : n(ln, {});
	},
	{}
), ug);
