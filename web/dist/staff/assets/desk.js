import { $t as e, A as t, At as n, B as r, Bn as i, Bt as a, C as o, Ct as s, D as c, Dn as l, Dt as u, E as d, En as f, Et as p, F as m, Fn as h, H as g, Hn as _, Ht as v, I as y, In as b, It as x, J as S, Jn as C, Jt as w, Kn as T, Kt as E, L as ee, Ln as D, Lt as O, M as k, Mn as A, Mt as j, N as te, Nn as ne, Nt as re, O as ie, On as ae, Ot as oe, P as M, Pn as se, Qt as ce, R as le, Rn as N, Rt as ue, S as de, Sn as fe, St as pe, T as me, Tt as he, Un as ge, Ut as _e, V as et, Vt as tt, W as nt, X as rt, Zt as P, _ as it, _n as at, _t as ot, a as st, an as ct, b as lt, bt as ut, c as dt, cn as ft, ct as pt, d as mt, dt as ht, fn as gt, ft as _t, gn as F, h as en, hn as tn, ht as nn, j as I, jn as rn, jt as L, k as an, kn as R, kt as on, l as sn, m as cn, mn as ln, nn as un, nt as dn, o as fn, p as pn, pn as mn, q as z, qn as B, qt as hn, s as gn, tn as _n, tt as er, ut as tr, v as nr, vn as V, vt as rr, wt as ir, x as ar, xn as or, y as sr, yt as cr, zn as H, zt as U } from "./shared.js";
import { _ as lr, a as ur, b as W, d as dr, f as fr, g as pr, h as mr, m as hr, n as gr, o as _r, p as ei, r as ti, s as ni, t as ri, u as ii, v as ai, x as oi, y as si } from "./channels.js";
import { i as ci, n as li, o as ui, r as di, s as fi, t as pi } from "./contacts.js";
import { n as mi, t as hi } from "./labels.js";
import { C as gi, D as _i, E as ea, S as ta, T as na, _ as ra, a as ia, c as aa, g as oa, i as sa, m as ca, n as la, r as ua, s as da, t as fa, v as pa, w as ma, x as ha, y as ga } from "./talk.js";
// src/desk/i18n.ts
var G = ae({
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
}, { de: () => l(() => import("./desk-de.js"), [], import.meta.url) }), K = (e) => e || G("customer.unknown"), q = {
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
], eo = new _n("localStorage", "holdfast.desk."), to = N(eo.get("keys") ?? {}), J = (e) => to.value[e] ?? q[e];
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
	let i = _e(r);
	return [
		t > 1 ? G("why.first", {
			count: t,
			idle: V(n)
		}) : G("why.only"),
		i && G("why.skills", { skills: i }),
		e > 1 && G("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function Y({ mode: e, from: t, nick: n }, r) {
	return e ? G(`offer.${e}`, { name: t ? R(j(t)) : G("offer.colleague") }) : G(r, { name: r === "title.offer" ? K(n) : R(K(n)) });
}
function so({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: l = [], deadline: u, heard: d, mode: f, reasons: p, channel: m } = e, h = e.note || e.summary || e.first, g = Date.parse(u), _ = Math.max(0, Math.ceil((g - I.value) / 1e3)), y = K(i), b = [a && v(a), U(o)].filter((e, t, n) => e && n.indexOf(e) === t), x = l.map(j).join(", "), C = L("span", {
		class: "left",
		children: [_, L("span", {
			class: "unseen",
			children: [" ", G("offer.left")]
		})]
	}), w = L("div", {
		class: "tide",
		style: { "--t": (g - I.value) / Math.max(1, g - d) }
	});
	return t ? L("li", {
		class: `offer rings ${f || p ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			L("div", {
				class: "row",
				children: [L("div", {
					class: "grow",
					children: [L("b", {
						dir: "auto",
						children: y
					}), L("p", {
						class: "row small-text soft",
						children: [m ? L(W, { channel: m }) : L(on, { size: "small" }), L("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), C]
			}),
			f && L("b", { children: Y(e, "title.offer") }),
			h && L("p", {
				class: "first",
				dir: "auto",
				title: h,
				children: h
			}),
			c && L("p", {
				class: "small-text",
				children: G("offer.afterwards")
			}),
			!c && !f && (s || x) && L("p", {
				class: "small-text soft",
				children: [
					s && G("offer.waits", { time: V(k(s)) }),
					" ",
					x && G("offer.before", { names: R(x) })
				]
			}),
			p && !f && L("p", {
				class: "small-text soft why-me",
				children: [
					L("b", { children: G("why.title") }),
					" ",
					oo(p)
				]
			}),
			L("div", {
				class: "row",
				children: [L(M, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						G("offer.accept"),
						" ",
						L("kbd", { children: J("accept") })
					]
				}), L(M, {
					onClick: r,
					children: G("offer.decline")
				})]
			}),
			w
		]
	}) : L("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			L("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), h].filter(Boolean).join("\n"),
				children: f ? `${G(`invite.${f}`)}: ${y}` : y
			}),
			L(W, {
				channel: m,
				bare: !0
			}),
			C,
			L(M, {
				small: !0,
				"aria-label": G("offer.acceptWhom", { name: y }),
				onClick: n,
				children: G("offer.accept")
			}),
			L(M, {
				bare: !0,
				small: !0,
				iconLabel: G("offer.declineWhom", { name: y }),
				icon: S,
				onClick: r
			}),
			w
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
		case "joined": return es(e, t.party, n);
		case "left": return ts(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: as(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return ns(e, t);
		case "notice": return is(e, t);
		case "attachment_pending": return ns(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return mo(e, t.of, t.text, t.seq);
		case "message_deleted": return mo(e, t.of, "");
		case "message_redacted": return t.field ? e : ho(e, t);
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
			data: os(e.data, t.set, t.removed)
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
		case "assigned": return go(e, t, n);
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
		case "reply_deadline_missed": return _o(e, t, n);
		default: return t.type, e;
	}
}
var po = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, mo = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function ho(e, { of: t, ranges: n }) {
	let r = e.notes.map((e) => e.seq === t ? {
		...e,
		text: cn(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: cn(i.text, n)
		} : i
	};
}
function go(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function _o(e, t, n) {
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
function es(e, t, n) {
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
function ts(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? po(o, r) : o;
}
function ns(e, t) {
	let n = rs(e, t);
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
function rs(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function is(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : mo(e, t.attachment, t.name);
	if (t.kind === "file") return ns(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return en(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = as(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function as(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function os(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var ss = N(document.hasFocus()), cs = () => {
	ss.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, cs);
document.addEventListener("visibilitychange", cs);
// src/desk/alarm/bell.ts
var ls = 3, us = 120, ds = [[659, 0], [880, .16]], fs = N(!1), Z = null;
function ps() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		fs.value = !1;
	}), fs.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ms(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function hs(e, t) {
	ps();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), us); i += ls) for (let [e, a] of ds) r.push(ms(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function gs(e) {
	ps(), ms(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var _s = (e, t, r = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${n}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${r}</svg>`)}`, ec = {
	calm: _s("#0b5f74", "#fff"),
	unread: _s("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: _s("#d23a2b", "#fff")
};
function tc(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== ec[e] && (n.href = ec[e]);
}
// src/desk/alarm/tabs.ts
var nc = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = ft(), this.looked = new Set(), this.ended = new AbortController();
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
}, rc = 1e4, ic = new _n("localStorage", "holdfast.desk."), Q = {
	off: 0,
	low: .06,
	full: .25
}, $ = N(ic.get("loudness") ?? "full");
function ac() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function oc(e) {
	let t = new nc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ps, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? hs(r, Q[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? sc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = D(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = b(() => [...e.conversations.value.values()].filter((t) => !ss.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = D(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > rc && (c = Date.now(), gs(Q[$.peek()])), s = n;
	}), u = b(() => [...e.conversations.value.values()].filter(({ facts: e }) => uo(e.value)).length), d = u.peek(), f = D(() => {
		u.value > d && e.isSettled && t.isFirst && gs(Q[$.peek()]), d = u.value;
	}), p = D(() => {
		let [t] = e.offers.value;
		if (t) return tc("rings", Y(t, "title.offer"));
		let n = o.value;
		tc(n ? "unread" : "calm", n ? G("title.unread", { count: n }) : G("title.calm"));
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
function sc(e) {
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
var cc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function lc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? G(t[e]) : e;
}
var uc = () => x.value?.reasons.length ? x.value.reasons : cc;
function dc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? G("own.ready") : G("own.notReady")}${!i && n?.reason && !r ? `: ${lc(n.reason)}` : ""}`;
	return L("header", { children: [
		L("span", {
			class: "own",
			children: [L(M, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: G(i ? "own.rest" : "own.go"),
				onClick: () => {
					ac(), e.go(i ? "not_ready" : "ready");
				},
				children: [L("span", { class: `dot ${i && a ? "on" : ""}` }), L("span", {
					class: "cut",
					children: a || !n ? L("b", { children: o }) : G("own.unsure", { state: o })
				})]
			}), L(it, {
				label: G("own.menu"),
				icon: rt,
				children: [L(M, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: G("own.ready")
				}), uc().map((t) => L(M, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						G("own.notReady"),
						": ",
						lc(t)
					]
				}, t))]
			})]
		}),
		L("span", { class: "grow" }),
		L(M, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: rr,
			onClick: t,
			children: [L("span", {
				class: "unseen",
				children: G("commands.title")
			}), L("kbd", { children: J("commands") })]
		})
	] });
}
function fc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : L("div", {
		class: "no-answer",
		role: "alert",
		children: [L("p", { children: G("own.noAnswer") }), L(M, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: G("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var pc = "agent ", mc = "queue ", hc = "step ";
function gc(e) {
	let { value: t } = x;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: mc + e,
		label: U(e),
		group: G("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== P.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: pc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(U).join(", ")].filter(Boolean).join(" · "),
		group: G("transfer.colleague")
	})), i = (tt(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: hc + e,
		label: t,
		group: G("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var _c = "transfer";
function el({ one: e }) {
	let t = A(""), n = A(""), r = e.draft("transfer"), i = A(!0), a = gc(e.facts.value.service), o = a.some(({ value: e }) => e.startsWith(hc)), c = (o) => {
		let s = new FormData(o), c = String(s.get("target") ?? "").trim(), l = ia(a, c) ?? a.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (a.length && !l) {
			let e = a.map(({ label: e }) => R(e)).slice(0, 8);
			n.value = G("transfer.unknown", {
				name: R(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(hc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(pc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", o.closest("[popover]")?.hidePopover();
	};
	return L(it, {
		id: _c,
		label: G("transfer.go"),
		icon: s,
		worded: !0,
		form: !0,
		children: L("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!x.value && L(m, {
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
				L(ua, {
					name: "target",
					label: G(o ? "transfer.toOrStep" : x.value ? "transfer.to" : "transfer.name"),
					choices: a,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				ia(a, t.value)?.value.startsWith(hc) && L("label", {
					class: "row",
					children: [L("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), G("transfer.return")]
				}),
				L(m, {
					label: G("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				L(M, {
					type: "submit",
					primary: !0,
					children: G("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var tl = "finish";
function nl({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = A(""), o = function(e) {
		return (x.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: a(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ia(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => R(e)).slice(0, 8);
			i.value = G("finish.unknown", {
				name: R(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let a = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...a ? { disposition: a } : {},
			...s ? { note: s } : {}
		});
	};
	return L("section", {
		hidden: t,
		children: [L("h2", { children: G("finish.title") }), L("form", {
			id: tl,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				L(ua, {
					name: "disposition",
					label: G("finish.result"),
					choices: o,
					text: s.value,
					hint: r && a(r),
					onText: (e) => {
						s.value = e, i.value = "";
					},
					trouble: i.value
				}),
				L(m, {
					label: G("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				L(M, {
					type: "submit",
					icon: nt,
					disabled: l,
					children: [
						l ? f("talk.sending") : G("finish.go"),
						" ",
						L("kbd", { children: J("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function rl(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: G(`colleague.${e}Whom`, { name: j(r) }),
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
function il({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return L("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": j(t.agent),
		children: rl(e, t).map(({ name: e, label: t, run: r }) => L(M, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: G(`colleague.${e}`)
		}, e))
	});
}
function al({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = aa(r);
	return L("li", { children: [
		L(te, { icon: z }),
		L("span", {
			class: "grow cut",
			children: i
		}),
		L("span", {
			class: "small-text soft",
			children: G(`people.invited.${n}`)
		}),
		X(e.facts.value) && L(M, {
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
var ol = 10;
function sl(e) {
	let t = x.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function cl({ desk: e }) {
	let t = sl(e);
	return L(B, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = G("pull.title", { queue: U(n) });
		return L("section", {
			"aria-label": i,
			children: [L("h2", { children: [
				L("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && L("span", { children: G("list.longest") })
			] }), L("ul", { children: r.slice(0, ol).map((t) => L(ll, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function ll({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = K(n);
	return L("li", {
		class: "takeable",
		children: [L("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				L(z, {}),
				L("span", {
					class: "name",
					children: [
						L("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						L(W, {
							channel: a,
							bare: !0
						}),
						i && L("span", {
							class: "overdue",
							children: G("line.overdue")
						})
					]
				}),
				L("span", {
					class: "time",
					children: V(k(r))
				})
			]
		}), L(M, {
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
var ul = ({ state: e }) => e === "signed_out";
function dl(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !ul(e)).map(fl),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: U(e),
				hint: G("transfer.queue"),
				target: { queue: e },
				status: G("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(ul).map(fl)
	];
}
function fl(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [_e(r), i.map(U).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: pl(e),
		disabled: ul(e)
	};
}
function pl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? G("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${G(e === "ready" ? "own.ready" : "own.notReady")} · ${G("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function ml(e) {
	return e.code === "not_signed_in" ? G("invite.notSignedIn") : e.code === "at_capacity" ? G("invite.atCapacity") : o(e);
}
// src/desk/collaboration/InviteDialog.tsx
var hl = ["consult", "conference"], gl = 50, _l = 3e3;
function eu({ one: e, onClose: t }) {
	let n = A(""), r = A(""), i = A("consult"), a = e.draft("invite"), { busy: o, error: s, run: c } = ar(ml);
	T(() => {
		ue();
		let e = setInterval(ue, _l);
		return () => clearInterval(e);
	}, []);
	let l = e.facts.value, u = sa(dl(x.value, l, P.value?.agent ?? ""), n.value).slice(0, gl), f = u.filter(({ disabled: e }) => !e), p = f.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? f[0] : void 0), h = async ({ target: n }) => {
		let r = {
			id: ft(),
			...n,
			mode: i.value,
			...a.value.trim() ? { note: a.value.trim() } : {}
		};
		await c(() => ce("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (a.value = "", t());
	};
	return L(me, {
		title: G("invite.long"),
		action: G("invite.go"),
		disabled: !p || o.value,
		error: s.value,
		onSubmit: () => p && void h(p),
		onClose: t,
		children: [
			L(m, {
				label: G("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			L("fieldset", {
				class: "options",
				children: [L("legend", {
					class: "unseen",
					children: G("invite.whom")
				}), L("div", {
					class: "scrolls",
					children: [u.map((e) => L(d, {
						name: "invitee",
						value: e.value,
						checked: e === p,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), u.length === 0 && L("p", {
						class: "soft",
						children: mn("choose.none")
					})]
				})]
			}),
			L("fieldset", {
				class: "options",
				children: [L("legend", { children: G("invite.mode") }), hl.map((e) => L(d, {
					name: "mode",
					value: e,
					checked: i.value === e,
					detail: G(`invite.${e}Hint`, { name: R(K(l.nick)) }),
					onSelect: () => i.value = e,
					children: G(`invite.${e}`)
				}, e))]
			}),
			L(m, {
				label: G("invite.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var tu = 36e5, nu = 8, ru = 720 * tu;
function iu(e) {
	let t = new Date(e + 2 * tu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(nu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var au = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function ou({ one: e }) {
	let t = e.isPending("park");
	return L("section", {
		class: "park",
		"aria-label": G("park.go"),
		children: [L("p", {
			class: "small-text soft",
			children: G("park.hint")
		}), L("div", {
			class: "row",
			children: [iu(I.value).slice(0, 2).map((n, r) => L(M, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": G("park.until", { due: F(n, I.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: F(n, I.value)
			}, r)), L(M, {
				small: !0,
				icon: g,
				iconLabel: G("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function su({ one: e, onClose: t }) {
	let n = H(() => ct.now(), []), r = (tt(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, i = A(au(n + r)), a = e.draft("park"), o = hn.value.map(({ workbin: e }) => ({
		value: e,
		label: E(e)
	}));
	return L(me, {
		title: G("park.long"),
		action: G("park.go"),
		onSubmit: (n) => {
			let [r, o] = [String(n.get("workbin") ?? ""), a.value.trim()];
			e.park({
				due: new Date(i.value).toISOString(),
				on_due: n.get("on_due"),
				...r ? { workbin: r } : {},
				...o ? { note: o } : {}
			}), t();
		},
		onClose: t,
		children: [
			L(m, {
				label: G("park.due"),
				type: "datetime-local",
				required: !0,
				min: au(n + 6e4),
				max: au(n + ru),
				value: i.value,
				onInput: ({ currentTarget: e }) => i.value = e.value
			}),
			L("div", {
				class: "row presets",
				children: iu(n).map((e, t) => L(M, {
					small: !0,
					onClick: () => i.value = au(e),
					children: F(e, n)
				}, t))
			}),
			o.length > 0 && L(m, {
				label: G("park.workbin"),
				name: "workbin",
				choices: o
			}),
			L(m, {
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
			L(m, {
				label: G("park.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var cu = 5;
async function lu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < cu && (i === 0 || r); i += 1) {
		let i = await w("GET /v1/threads/{thread}", {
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
function uu({ one: e, thread: t }) {
	let { data: n } = de(() => lu(t, e.session), e.session);
	return n.value?.length ? L("nav", {
		class: "thread row",
		"aria-label": G("thread.title"),
		children: [L("span", {
			class: "small-text soft",
			children: G("thread.title")
		}), n.value.map((t) => L(M, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				or(t.started),
				" ",
				fe(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function du({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? L("p", {
		class: "done",
		children: G("done.taking", { name: R(n) })
	}) : i === "wrap-up" ? L("div", {
		class: "done row",
		children: [L("span", {
			class: "grow",
			children: G("done.file")
		}), L(M, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: G("finish.go")
		})]
	}) : L(fu, {
		desk: e,
		one: t
	});
}
function fu({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: o } = n.value, s = e.workbins.find(t)?.unread, c = r ? G("done.as", { result: R(a(r)) }) : G("done.done"), l = _(null);
	T(() => {
		document.activeElement === document.body && l.current?.querySelector("button")?.focus();
	}, []);
	let u = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return L("div", {
		ref: l,
		class: "done row",
		children: [
			L("span", {
				class: "grow",
				children: i ? G("done.parked", { due: F(i.due) }) : s ? G("workbin.wrote", { name: R(K(o)) }) : c
			}),
			u && L(M, {
				primary: !0,
				onClick: () => e.choose(u.session),
				children: G("done.next", { name: R(K(u.facts.value.nick)) })
			}),
			L(M, {
				onClick: () => e.close(t),
				children: G("done.close")
			}),
			(i || s) && L(M, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: G("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var pu = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : da(e, t);
		case "concluded": return e.agent === P.value?.agent ? null : da(e, t);
		case "disposition": return da({
			...e,
			code: a(e.code)
		}, t);
		default: return da(e, t);
	}
};
// src/desk/sheet/More.tsx
function mu({ one: e, isServing: t }) {
	return L(it, {
		label: G("more.title"),
		icon: tr,
		children: [t && L(M, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: G("more.close")
		}), L(M, {
			bare: !0,
			onClick: () => e.leave(),
			children: G(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function hu({ one: e, past: t }) {
	return L(B, { children: [L("p", {
		class: "notice quiet",
		children: [L("span", {
			class: "grow",
			children: G("past.title", {
				service: v(t.service),
				day: tn(t.started)
			})
		}), L(M, {
			small: !0,
			onClick: () => e.past.value = null,
			children: G("past.back")
		})]
	}), L(gu, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function gu({ session: e, through: t }) {
	let n = A(null), r = A("");
	return T(() => (fa(e, t).then((e) => n.value = e, (e) => r.value = e instanceof un ? o(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? L(ri, {
		model: n.value,
		describe: pu
	}) : L("p", {
		class: "roll waits",
		role: "status",
		children: r.value || G("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var _u = (e) => JSON.parse(e);
function ed({ name: e }) {
	return L("p", {
		class: "row grow",
		children: [L(dn, {}), L("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function td({ file: e }) {
	return e.value ? L("div", {
		class: "row attached",
		children: [L(ed, { name: _u(e.value)[1] }), L(M, {
			bare: !0,
			small: !0,
			iconLabel: G("responses.noFile"),
			icon: S,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var nd = {
	choices: 5,
	letters: 24
};
function rd(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= nd.choices && n.every((e) => e.length <= nd.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function id({ shown: e, lines: t, isOpen: n }) {
	let r = rd(e.value, t.value);
	return !r && !n.value ? null : L("div", {
		class: "beside",
		children: [e.value && r ? L(ga, { content: r }) : L("textarea", {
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
		}), L(M, {
			bare: !0,
			small: !0,
			iconLabel: G("choices.drop"),
			icon: S,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var ad = "responses";
function od({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = _(null), a = e.found.value, o = e.at.value;
	if (T(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return L("div", {
		class: "responses",
		children: [L("div", {
			id: ad,
			ref: i,
			role: "listbox",
			"aria-label": G("responses.title"),
			class: "found",
			children: [a.map((t, n) => L("div", {
				id: `${ad}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [L("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), L("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && L("p", {
				class: "soft",
				children: G("responses.none")
			})]
		}), s && L(sd, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function sd({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && si(e, t, i.capabilities);
	return L("div", {
		class: "preview",
		children: [
			L("p", {
				class: "small-text soft",
				children: G("responses.seen", { name: r })
			}),
			!a && L("div", {
				class: "message mine last",
				children: L("div", {
					class: "what",
					children: [
						L(ha, {
							text: t ? ea(e, t) : e,
							markdown: !i
						}),
						t && L(ga, { content: t }),
						n && L(ed, { name: n })
					]
				})
			}),
			i && L(lr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			L("p", {
				class: "small-text soft how",
				children: [
					L("kbd", { children: "↑" }),
					" ",
					L("kbd", { children: "↓" }),
					" ",
					G("commands.choose"),
					" ",
					L("kbd", { children: "Enter" }),
					" ",
					G("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var cd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ld = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ud = class {
	constructor(e) {
		this.found = N(null), this.at = N(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await w("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function dd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = H(() => new ud(e), [e]), o = i ? cd(t.value) : null;
	return T(() => a.look(o), [a, o]), H(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(cd(t.peek()));
			let i = await a.take();
			i && (t.value = ld(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || cd(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (na(n)) e ? o = !0 : s();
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
function fd({ desk: e, one: t, name: n, channel: r }) {
	let { audience: i } = t.facts.value, a = i !== "all", o = a ? "staff" : t.to.value, s = o === "staff", c = R(n), l = A(!1), u = t.draft(o), [d, p, m] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: h, take: g, onKey: v } = dd(t.session, {
		text: u,
		shown: d,
		file: m,
		isOn: !s
	}), y = h.found.value, b = t.draft("quote"), x = _r(r), C = s ? null : x, w = r?.templates.length && !s ? () => t.dialog.value = "template" : void 0, T = s ? void 0 : rd(d.value, p.value), E = t.canPark && !s && !C, ee = _(!1), D = () => {
		ee.current = !0, document.querySelector("#write")?.form?.requestSubmit(), ee.current = !1;
	};
	return ge(() => {
		a && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [a, u.value]), L("div", {
		class: "writes",
		children: [
			C && L(mr, {
				obstacle: C,
				onTemplate: w
			}),
			y && L(od, {
				finder: h,
				customer: c,
				channel: r,
				onTake: () => void g()
			}),
			L(ma, {
				id: "write",
				class: s ? "whispers" : "",
				draft: u,
				onKey: (e) => v(e) ? !0 : C && na(e) ? (e.preventDefault(), !0) : !E || e.isComposing || ao(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), D(), !0),
				list: y?.length ? {
					id: ad,
					row: `${ad}-${h.at.value}`
				} : void 0,
				disabled: C === "optedOut",
				focus: e.wantsToWrite,
				hint: s ? G("write.whisperHint", { name: c }) : f("write.hint"),
				onSend: (e) => {
					t.fresh.value = void 0;
					let n = b.value && !s ? { reply_to: Number(b.value) } : {}, r = t.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || ea(e, t) !== e ? e : `${e}
${_i(t.items.map(({ title: e = "" }) => e))}`;
					}(e, T), {
						audience: o,
						...n,
						...T ? { content: T } : {}
					});
					s || (m.value && t.model.files?.addFromResponse(..._u(m.value)), ee.current && t.parkAfter(r), b.value = "", m.value = "", d.value = "", p.value = "", l.value = !1);
				},
				onTyping: (n) => {
					s || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: L(B, { children: [L("div", {
					class: "row",
					children: [
						L("fieldset", {
							class: "switch",
							children: [
								L("legend", {
									class: "unseen",
									children: G("write.to")
								}),
								!a && L(pd, {
									one: t,
									to: "all",
									label: G("write.toCustomer", { name: c })
								}),
								L(pd, {
									one: t,
									to: "staff",
									label: G("write.toColleagues"),
									isOnly: a
								})
							]
						}),
						L("span", { class: "grow" }),
						s && L("span", {
							class: "small-text soft cut",
							children: G("write.unseen", { name: c })
						})
					]
				}), b.value && !s && L("div", {
					class: "row quoting",
					children: [L(ti, {
						model: t.model,
						seq: Number(b.value)
					}), L(M, {
						bare: !0,
						small: !0,
						icon: S,
						iconLabel: ai("quote.drop"),
						onClick: () => b.value = ""
					})]
				})] }),
				after: L(B, { children: [
					!s && L(id, {
						shown: d,
						lines: p,
						isOpen: l
					}),
					!s && L(td, { file: m }),
					r && !s && !C && L(B, { children: [L(lr, {
						channel: r,
						text: u.value,
						content: T,
						hasFile: m.value !== ""
					}), L(pr, {
						channel: r,
						text: u.value,
						content: T
					})] }),
					L("div", {
						class: "row",
						children: [
							!C && L(pa, {
								model: t.model,
								audience: o,
								low: !0
							}),
							!s && C !== "optedOut" && L(B, { children: [L(M, {
								bare: !0,
								small: !0,
								icon: ut,
								onClick: () => {
									y || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: G("responses.open")
							}), L(M, {
								bare: !0,
								small: !0,
								iconLabel: G("choices.open"),
								icon: pt,
								"aria-pressed": l.value,
								onClick: () => l.value = !l.value
							})] }),
							w && !C && L(M, {
								bare: !0,
								small: !0,
								icon: dn,
								iconLabel: ai("template.title"),
								onClick: w
							}),
							L("span", {
								class: "grow small-text soft cut key-hint",
								children: !a && !E && !C && G(s ? "write.back" : "write.how", { key: J("whisper") })
							}),
							E && L(M, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: J("sendAndPark"),
								onClick: D,
								children: L("span", {
									class: "cut",
									children: G("park.send")
								})
							}),
							L(M, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: C !== null,
								children: [
									s ? G("write.whisper") : f("write.send"),
									" ",
									L(cr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			r && t.dialog.value === "template" && L(hr, {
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
function pd({ one: e, to: t, label: n, isOnly: r }) {
	return L("label", { children: [
		L("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && L(er, { size: "small" }),
		L("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var md = {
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
}, hd = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? ml(e) : o(e);
function gd(e) {
	let t = md[e.frame.op];
	return gr(e) ?? (t ? G(t) : e.frame.op);
}
var _d = "conversation-tags";
function ef({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: d } = t.facts.value, f = ni(i), p = c === "open" && d === "all", m = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, h = K(a), g = X(t.facts.value), _ = () => t.dialog.value = null, b = e.order.value.waiting.length, x = [o && v(o), s && U(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return L("section", {
		class: "sheet",
		"aria-label": G("sheet.title", { name: h }),
		children: [
			L("header", { children: [
				n && L(M, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": G("sheet.back", { count: b }),
					onClick: n,
					children: [
						L(ot, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				L("h2", {
					class: "cut",
					dir: "auto",
					children: h
				}),
				L(W, { channel: t.facts.value.channel }),
				L("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				g && O() && L(M, {
					bare: !0,
					small: !0,
					icon: y,
					title: G("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: L("span", {
						class: "word extra",
						children: G("invite.go")
					})
				}),
				g && L(el, { one: t }),
				t.canPark && L(M, {
					bare: !0,
					small: !0,
					icon: ir,
					title: G("park.long"),
					onClick: () => t.dialog.value = "park",
					children: L("span", {
						class: "word extra",
						children: G("park.go")
					})
				}),
				c === "open" && l && L(M, {
					small: !0,
					onClick: () => t.leave(),
					children: G(`colleague.leave.${l}`)
				}),
				c === "open" && !l && L(mu, {
					one: t,
					isServing: g
				}),
				L(M, {
					small: !0,
					class: "fold",
					icon: he,
					onClick: r,
					children: G("person.title")
				})
			] }),
			L(tf, { one: t }),
			u && L(uu, {
				one: t,
				thread: u
			}),
			t.past.value ? L(hu, {
				one: t,
				past: t.past.value
			}) : L(ri, {
				model: i,
				describe: pu,
				canWrite: p,
				onQuote: p && f?.capabilities?.quotes ? m : void 0,
				unread: t.fresh.value,
				children: [
					L(ca, { model: i }),
					L(oa, {
						model: i,
						explain: hd,
						describeWrite: gd,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => L(rf, {
							one: t,
							entry: e
						})
					}),
					L(ra, { model: i })
				]
			}),
			L(af, { one: t }),
			c === "open" ? L(fd, {
				desk: e,
				one: t,
				name: h,
				channel: f
			}) : L(du, {
				desk: e,
				one: t,
				name: h,
				onFinish: r
			}),
			g && t.dialog.value === "invite" && L(eu, {
				one: t,
				onClose: _
			}),
			g && t.dialog.value === "park" && L(su, {
				one: t,
				onClose: _
			})
		]
	});
}
function tf({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return L(la, {
		id: _d,
		label: G("tags.title"),
		addLabel: G("tags.add"),
		tags: t,
		available: re(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var nf = [
	410,
	413,
	422
];
function rf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !nf.includes(a?.status ?? 0) ? L(M, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: G("pending.again")
	}) : n !== "sending" || r ? null : L(M, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: G("pending.back")
	}) : null;
}
function af({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - I.value) / 1e3) : 0;
	return an.value ? n === "open" ? uo(e.facts.value) ? L("p", {
		class: "notice overdue",
		children: [L(oe, {}), G("sheet.overdue", { name: R(K(a)) })]
	}) : t ? L("p", {
		class: "notice",
		children: G("sheet.closes", { time: V(o) })
	}) : r.get(i)?.away ? L("p", {
		class: "notice quiet",
		children: [L(er, {}), G("sheet.away", { name: R(K(a)) })]
	}) : null : null : L("p", {
		class: "notice",
		role: "status",
		children: [L(ht, {}), L("span", { children: [
			L("b", { children: G("lost.since", { time: ln(ie.value) }) }),
			" ",
			G("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function of(e) {
	let { value: t } = e.facts, n = X(t) && O(), r = (t.phase === "open" || t.phase === "wrap-up") && re(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: G("invite.long"),
			icon: y,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: G("park.long"),
			icon: ir,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: G("tags.add"),
			icon: pe,
			key: "tag",
			run: () => nr("conversation-tags")
		},
		...i.flatMap((t) => rl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: _t
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function sf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: G(t, { name: K(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", ir)), ...sl(e).map(n("pull.takeWhom", z))];
}
// src/desk/commands/commands.ts
var cf = () => document.getElementById("write")?.focus();
function lf(e, t) {
	return [
		...uf(e, t),
		...df(e, t),
		...ff(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !O() || fr(x.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: ai("new.title"),
				icon: et,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...sf(e)
	];
}
function uf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = X(n.facts.value);
	return [
		i && {
			group: "here",
			label: G("transfer.long"),
			icon: s,
			key: "transfer",
			run: () => nr("transfer")
		},
		i && {
			group: "here",
			label: G("write.toColleagues"),
			icon: er,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), cf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: G("finish.long"),
			icon: nt,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${tl} [name="disposition"]`), n = document.getElementById(tl)?.contains(document.activeElement);
				n ? document.querySelector(`#${tl}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...of(n),
		i && {
			group: "here",
			label: G("more.close"),
			icon: S,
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
			icon: he,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: G("done.close"),
			icon: S,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function df(t, n) {
	let [r] = t.offers.value, i = K(r?.nick);
	return [
		r !== void 0 && {
			group: "self",
			label: G("offer.acceptWhom", { name: i }),
			icon: nt,
			key: "accept",
			run: () => t.accept(r)
		},
		r !== void 0 && {
			group: "self",
			label: G("offer.declineWhom", { name: i }),
			icon: S,
			key: "decline",
			run: () => t.decline(r)
		},
		{
			group: "self",
			label: G("own.toggle"),
			icon: z,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(t)
		},
		...uc().map((e) => ({
			group: "self",
			label: `${G("own.notReady")}: ${lc(e)}`,
			icon: z,
			run: () => void t.go("not_ready", e)
		})),
		...Object.keys(Q).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: G(`sound.${e}`),
			icon: le,
			run: () => function(e) {
				$.value = e, ic.set("loudness", e), gs(Q[e]);
			}(e)
		})),
		{
			group: "self",
			label: G("keys.title"),
			icon: pt,
			key: "keys",
			run: n.showKeys
		},
		{
			group: "self",
			label: G("own.signOut"),
			icon: cr,
			run: () => void e()
		}
	].filter((e) => e !== !1);
}
function ff(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${K(n)}${i}`,
			icon: on,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: G("keys.next"),
			icon: rt,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: G("keys.previous"),
			icon: p,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function pf({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: cf,
		part: mf
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = lf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function mf() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var hf = {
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
function gf(e) {
	return e === "park" || e === "sendAndPark" ? x.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? re().length > 0 : e !== "invite" || O();
}
function _f({ onClose: e }) {
	let t = A(null), n = A(""), r = (e, r) => {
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
	return L(c, {
		label: G("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			L("h2", { children: G("keys.title") }),
			L("dl", { children: Object.keys(q).filter(gf).map((e) => L("div", { children: [L("dt", { children: G(hf[e]) }), L("dd", { children: _a.includes(e) ? L("kbd", { children: J(e) }) : L("button", {
				type: "button",
				"aria-label": G("keys.change", {
					command: G(hf[e]),
					key: J(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: L("kbd", { children: t.value === e ? G("keys.press") : J(e) })
			}) })] }, e)) }),
			L("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			L("div", {
				class: "row",
				children: [L("span", {
					class: "grow small-text soft",
					children: G("keys.how")
				}), L(M, {
					onClick: e,
					children: G("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var ep = [
	"here",
	"self",
	"others",
	"contacts"
], tp = {
	all: 8,
	found: 12
};
function np(e, t) {
	let n = mt(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = mt(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function rp({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = A(""), a = A(0), o = _(null), { contacts: s } = fi(O() ? i.value : ""), l = s.map((e) => ({
		group: "contacts",
		label: mi(e),
		detail: hi(e),
		icon: _t,
		run: () => n(e)
	})), u = [...np(e, i.value), ...l], d = G(O() ? "commands.findContacts" : "commands.find"), f = ep.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, i.value ? tp.found : tp.all)
	})).filter(({ rows: e }) => e.length), p = f.flatMap((e) => e.rows), m = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return T(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), L(c, {
		label: G("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			L("div", {
				class: "ask",
				children: [
					L(rr, {}),
					L("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": p.length ? `command-${a.value}` : void 0,
						"aria-label": d,
						placeholder: d,
						onInput: ({ currentTarget: e }) => {
							i.value = e.value, a.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) a.value = (a.value + t + p.length) % Math.max(1, p.length);
							else if (e.key === "Enter" && !e.isComposing) m(p[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					L("kbd", { children: "Esc" })
				]
			}),
			L("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": G("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: n }) => L("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [L("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? G("commands.here", { name: t }) : G(`commands.${e}`)
					}), n.map((e) => {
						let t = p.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return L("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => m(e),
							children: [
								L(n, {}),
								L("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && L("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && L("kbd", { children: J(r) })
							]
						}, t);
					})]
				}, e)), p.length === 0 && L("p", {
					class: "group",
					children: G("commands.none")
				})]
			}),
			L("p", {
				class: "how",
				children: [L("span", { children: [
					L("kbd", { children: "↑" }),
					" ",
					L("kbd", { children: "↓" }),
					" ",
					G("commands.choose")
				] }), L("span", { children: [
					L("kbd", { children: "Enter" }),
					" ",
					G("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function ip({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? L(dr, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function ap({ desk: e }) {
	return e.trouble.value ? L("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, L(M, {
			bare: !0,
			small: !0,
			icon: S,
			iconLabel: G("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function op({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = K(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return L("section", {
		class: "contact-section",
		children: [L("div", {
			class: "row who",
			children: [L(te, {
				name: i,
				class: "big"
			}), L("div", {
				class: "grow",
				children: [L("h2", {
					dir: "auto",
					children: i
				}), L(sp, { facts: e.facts.value })]
			})]
		}), L("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => L(di, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function sp({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return L("p", {
		class: "small-text soft row",
		children: [n ? L(u, {
			size: "small",
			class: "proved"
		}) : L(he, { size: "small" }), L("span", {
			class: "cut",
			children: e ? G("person.proved", { identity: R(e) }) : G(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function cp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = ui(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = c !== "" && !m && !!f.profile.problem.value, { data: g } = de(async () => h ? ur(d) : null, `${d} ${h}`), _ = g.value?.address, v = _ ? [{
		kind: "channel",
		scope: c,
		value: _,
		verified: !1
	}] : [], y = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? v,
		channel: c
	};
	return L(li, {
		contact: f,
		conversation: {
			session: d,
			name: K(r),
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				f.profile.data.value?.version,
				o
			])
		},
		status: L(sp, { facts: t.facts.value }),
		actions: L(B, { children: [L(ii, {
			recipient: y,
			onOpen: (t) => e.newMessage.value = t
		}), !l && L(ei, {
			session: d,
			name: K(r),
			isOnChannel: c !== "",
			revision: u
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			_ && L(di, {
				name: "channel",
				value: _
			}),
			Object.entries(o).map(([e, t]) => L(di, {
				name: e,
				value: t
			}, e)),
			p && L(ci, {
				label: G("person.previous"),
				children: [
					j(p.agent),
					", ",
					or(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var lp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function up(e, t) {
	let { records: n } = await w("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && lp(t, n));
}
// src/desk/side/Earlier.tsx
var dp = 5;
function fp({ one: e }) {
	let t = A([]), n = A(!1), { session: r } = e;
	if (ne(() => {
		let { contact: n, identity: i } = e.facts.value;
		!x.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || up(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, dp);
	return L("section", { children: [
		L("h2", { children: [
			G("earlier.title"),
			" ",
			L("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		L("ul", {
			class: "past",
			children: i.map((t) => L("li", { children: L("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					L(on, { size: "small" }),
					L("span", {
						class: "cut",
						children: [v(t.service), t.disposition && a(t.disposition)].filter(Boolean).join(", ")
					}),
					L("time", {
						dateTime: t.started,
						children: tn(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && L(M, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: G("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var pp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? G("people.you") : n.party(e)?.nick || (t ? j(t) : "");
function mp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = A(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : L("section", { children: [
		L("h2", { children: [G("notes.title"), a && !r.value && L(M, {
			bare: !0,
			small: !0,
			icon: nn,
			onClick: () => r.value = !0,
			children: G("notes.add")
		})] }),
		t.map((t) => L("div", {
			class: "saved-note",
			children: [L(ha, {
				text: t.text,
				markdown: !0
			}), L("span", {
				class: "small-text soft",
				children: [
					pp(t, e),
					" ",
					fe(t.at)
				]
			})]
		}, t.seq)),
		r.value && L("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [L("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": G("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), L("div", {
				class: "row",
				children: [L(M, {
					type: "submit",
					small: !0,
					children: G("notes.save")
				}), L(M, {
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
function hp({ one: e }) {
	let { here: t, me: n, consults: i } = e.facts.value, a = [...t.values()].filter(({ role: e }) => e !== "flow");
	return a.length === 0 ? null : L("section", { children: [L("h2", { children: G("people.title") }), L("ul", {
		class: "people",
		children: [a.map((t) => L("li", {
			class: gp(t) ? "unseen-by-customer" : "",
			children: [
				L(te, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: r } : {}
				}),
				L("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? G("people.you") : K(t.nick)
				}),
				L("span", {
					class: "small-text soft",
					children: _p(t, e)
				}),
				X(e.facts.value) && i.filter(({ agent: e }) => e === t.agent).map((t) => L(il, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), i.filter(({ agent: e }) => !e).map((t) => L(al, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var gp = ({ audience: e = "all" }) => e !== "all";
function _p(e, t) {
	if (e.away) return G("people.away");
	if (t.model.typists.value.has(e.party)) return G("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? G(`people.${n.mode}`) : e.audience === "supervisors" ? G("people.watches") : gp(e) ? G("people.coaches") : e.role === "customer" ? G("people.customer") : e.party === t.facts.value.me ? G("people.youAnswer") : G(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function em({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = t.facts.value;
	return L("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": G("person.title"),
		children: [
			L(M, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: S,
				iconLabel: G("person.close"),
				onClick: r
			}),
			O() && i !== "taking" ? L(cp, {
				desk: e,
				one: t
			}) : L(B, { children: [L(op, { one: t }), !O() && L(fp, { one: t }, t.session)] }),
			L(mp, { one: t }),
			L(hp, { one: t }),
			a === "all" && !o && L(nl, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && L(ou, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var tm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, nm = N(tm());
addEventListener("hashchange", () => nm.value = tm());
function rm({ desk: e, session: n }) {
	T(() => t(() => e.socket.lastReceivedAt), [e]);
	let r = A(!1), { value: i } = e.current, a = e.offers.value.find((e) => e.session === n);
	return L("div", {
		class: "staff desk embedded",
		children: [
			L("main", { children: [i && !a ? L("div", {
				class: "panel",
				"data-phase": i.facts.value.phase,
				"data-session": n,
				children: [L(ef, {
					desk: e,
					one: i,
					onPerson: () => r.value = !r.value
				}), L(em, {
					desk: e,
					one: i,
					isOpen: r.value,
					onClose: () => r.value = !1
				})]
			}) : L("section", {
				class: "sheet wide",
				"aria-label": G("empty.title"),
				children: L("div", {
					class: "empty",
					children: a ? L("ul", {
						"aria-label": G("offer.title"),
						children: L(so, {
							offer: a,
							rings: !0,
							onAccept: () => e.accept(a),
							onDecline: () => e.decline(a)
						})
					}) : L("p", {
						role: "status",
						children: G("embedded.notYours")
					})
				})
			}), L(ap, { desk: e })] }),
			L(ip, { desk: e }),
			L("footer", {
				class: `status ${an.value ? "" : "lost"}`,
				children: [
					L("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					L("span", { class: "grow" }),
					L(gn, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function im({ desk: e }) {
	let t = hn.value.filter(({ personal: e, own: t }) => e && !t);
	return L(B, { children: [e.workbins.listings.value.map((t) => L(am, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && L("select", {
		class: "field colleague-workbin",
		"aria-label": G("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [L("option", {
			value: "",
			children: G("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => L("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function am({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = E(n);
	return L("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			L("h2", { children: [
				L("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				L("span", { children: G("workbin.order") })
			] }),
			L("ul", { children: i.map((t) => L(om, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && L(M, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: G("workbin.more")
			})
		]
	});
}
function om({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = K(r), c = e.preview.value?.session === n;
	return L("li", {
		class: "takeable",
		children: [L("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				L(ir, {}),
				L("span", {
					class: "name",
					children: [
						L("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && L("span", {
							class: "count",
							children: G("workbin.unread")
						}),
						L(W, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				L("span", {
					class: "time",
					children: F(i, I.value)
				})
			]
		}), L(M, {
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
var sm = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function cm({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var lm = {
	waiting: (e, t) => um(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => um(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => um(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => um(t.doneAt, e.doneAt)
}, um = (e, t) => e < t ? -1 : +(e > t);
function dm(e) {
	let t = (t) => e.filter(({ facts: e }) => cm(e) === t).sort((e, n) => lm[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function fm(e) {
	let t;
	return b(() => {
		let n = e();
		return t = t && sm.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function pm(e, t) {
	let n = new Set(sm.flatMap((e) => t[e])), r = new Set(sm.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var mm = 300;
function hm({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: c, invitedAs: l, channel: u } = e.facts.value, { value: d } = e.unread, f = K(i), p = e.model.typists.value.has(c), m = a?.by === e.facts.value.customer, h = H(() => !a || m ? a?.text ?? "" : ta(a.text), [a, m]), g = t || s === "done" ? "" : e.unsent, _ = g || (p ? G("line.writes") : s === "taking" ? G("line.taking") : h), v = L("span", {
		class: `last cut ${p ? "writes" : ""}`,
		dir: "auto",
		children: [g && L("b", {
			class: "draft",
			children: [G("line.draft"), " "]
		}), _]
	}), y = o && !n ? k(o) : 0, b = uo(e.facts.value);
	return L("li", { children: L("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${b || y >= mm ? "hot" : y >= mm * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b ? 1 : y / mm },
		onClick: () => r(e.session),
		children: [
			L(oi, { channel: u }),
			L("span", {
				class: "name",
				children: [
					L("b", {
						class: "cut",
						dir: "auto",
						children: f
					}),
					d > 0 && L("span", {
						class: "count",
						children: [d, L("span", {
							class: "unseen",
							children: [" ", G("line.unread", { count: d })]
						})]
					}),
					L(W, {
						channel: u,
						bare: !0
					}),
					b && L("span", {
						class: "overdue",
						children: G("line.overdue")
					}),
					l && L("span", {
						class: `invited ${l}`,
						children: G(`invite.${l}`)
					}),
					n && v
				]
			}),
			L("span", {
				class: "time",
				children: o && !n ? V(y) : a && L(gm, { at: a.at })
			}),
			!n && v
		]
	}) });
}
function gm({ at: e }) {
	let t = Math.floor(k(e) / 60);
	return t < 1 ? L(B, { children: G("line.now") }) : t < 60 ? L(B, { children: G("line.minutes", { minutes: t }) }) : L(B, { children: at(e, I.value) === 0 ? fe(e) : tn(e, I.value) });
}
// src/desk/list/Lines.tsx
var _m = 8e3, eh = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function th({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = ih(e), { value: o } = e.offers;
	return L("aside", {
		class: "lines",
		"aria-label": G("list.title"),
		children: [
			L("h1", {
				class: "unseen",
				children: G("list.title")
			}),
			L(dc, {
				desk: e,
				onCommands: t
			}),
			L("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && Y(o[0], "notify.offer")
			}),
			L(nh, { desk: e }),
			L(fc, { desk: e }),
			L("ul", {
				class: "offers",
				"aria-label": G("offer.title"),
				children: o.map((t, n) => L(so, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			L("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					sm.map((t) => (t === "waiting" || r[t].length > 0) && L(rh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					L(cl, { desk: e }),
					L(im, { desk: e })
				]
			})
		]
	});
}
function nh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(uo).map(({ nick: e }) => G("sheet.overdue", { name: R(K(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => G("workbin.wrote", { name: R(K(e)) }))];
	return L("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function rh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return L("section", {
		"aria-labelledby": i,
		class: e,
		children: [L("h2", { children: [
			L("b", {
				id: i,
				children: G(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && L("span", { children: G(eh[e]) })
		] }), L("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? L(hm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ih(e) {
	let t = A(!1), n = _(e.order.peek()), r = _(void 0), { value: i } = e.order;
	n.current = t.value ? pm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return T(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, _m), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var ah = 2, oh = ({ frame: e }) => e.op === "send" || e.op === "note";
function sh({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${R(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(oh).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ah);
	return L(B, { children: [
		t && L("span", { children: [
			L("b", { children: n }),
			" ",
			G(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && L("span", {
			class: "cut",
			children: G("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => L("span", { children: [
			U(e),
			":",
			" ",
			t ? G("status.line", {
				count: t,
				time: n ? V(k(n)) : ""
			}) : G("status.nobody")
		] }, e)),
		!an.value && L(B, { children: [i > 0 && L("span", { children: G("status.unsent", { count: i }) }), L("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: G("status.try")
		})] }),
		fs.value && $.value !== "off" && L("span", {
			class: "mute",
			children: G("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function ch({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = K(i), u = s ? G("workbin.wrote", { name: R(l) }) : G("done.parked", { due: F(o) });
	return L("section", {
		class: "sheet wide preview-sheet",
		"aria-label": G("sheet.title", { name: l }),
		children: [
			L("header", { children: [
				L("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				L(W, { channel: c.channel }),
				L("span", {
					class: "soft cut grow",
					children: v(a)
				})
			] }),
			L(gu, { session: r }, c.last_activity),
			L("div", {
				class: "done row",
				children: [
					L("span", {
						class: "grow",
						children: n ? u : G("workbin.gone")
					}),
					n && L(M, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: G("workbin.resume")
					}),
					L(M, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: G("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function lh({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? sl(e)[0], [r] = e.offers.value;
	return r ? L("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: L("div", {
			class: "empty",
			children: [
				L(uh, {}),
				L("h2", { children: Y(r, "title.offer") }),
				L("p", { children: G("empty.offer", { key: J("accept") }) })
			]
		})
	}) : L("section", {
		class: "sheet wide",
		"aria-label": G("empty.title"),
		children: L("div", {
			class: "empty",
			children: [
				L(uh, {}),
				L("h2", { children: G(n ? "empty.some" : "empty.nobody") }),
				L("p", { children: G(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && L(M, {
					primary: !0,
					onClick: () => {
						ac(), e.go("ready");
					},
					children: G("own.go")
				})
			]
		})
	});
}
var uh = () => L("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		L("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		L("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		L("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		L("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		L("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), dh = 10, fh = 3e4, ph = [200, 2e3], mh = class {
	constructor() {
		this.resource = new sr(() => this.read()), this.listings = b(() => this.resource.data.value ?? []), this.unread = b(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = N(""), this.pages = new Map(), this.timers = [];
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), fh);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = ph.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!x.peek()?.services.some((e) => e.async)) return [];
		hn.value = (await w("GET /v1/workbins", {})).workbins;
		let e = hn.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await w("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: dh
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
async function hh(e) {
	await ue() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var gh = class {
	constructor(e, t, n) {
		this.to = N("all"), this.fresh = N(void 0), this.past = N(null), this.dialog = N(null), this.seen = N(0), this.next = lo, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (e) => {
				let n = e.type === "message_redacted" && e.field ? this.model.eventList : [e];
				this.next = n.reduce((e, n) => fo(e, n, t.agent), this.next);
			}
		}), this.facts = b(() => this.model.events.value.length ? this.next : lo), D(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = b(() => this.news().length);
	}
	draft(e) {
		return gi(this.store, `session.${this.session}.draft.${e}`);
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
		return X(e) && tt(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = D(() => {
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
			(o.type === "attachment_pending" || pn(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, _h = 2e3, eg = class {
	constructor() {
		this.all = N([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? ct.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - ct.now() + _h);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, _h);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, tg = 6048e5, ng = 3e4;
function rg(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > tg && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, ng);
}
// src/desk/state/desk.ts
var ig = 10, ag = 3e3, og = 300, sg = class {
	constructor(e, t = null) {
		this.conversations = N(new Map()), this.own = N(null), this.wanted = N(null), this.board = N(null), this.trouble = N(""), this.chosen = N(null), this.current = b(() => this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new eg(), this.offers = this.offered.all, this.workbins = new mh(), this.preview = N(null), this.newMessage = N(null), this.pulling = N(new Set()), this.since = Date.now(), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new _n("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new _n("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new st(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = fm(() => dm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(D(() => this.tab.set("chosen", this.chosen.value)), D(() => this.keepFinished(this.order.value.finished)), D(() => this.read()), D(() => {
			ss.value && se(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && ue()))), rg(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return ct.now();
	}
	get isSettled() {
		return Date.now() - this.since > ag;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		h(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		h(() => {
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
				await ce("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: ft() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = lt(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = sm.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: ft(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await ce("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof un && (this.trouble.value = o(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), h(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && ss.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), og));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new gh(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = D(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = o(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), hh(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), ag);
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
		else if (e.refused?.code === "session_erased" && e.refused.session) this.close(e.refused.session);
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			!this.chosen.value && !this.preview.value && this.choose(e.session, !1), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, ig));
		for (let t of e.slice(ig)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function cg({ desk: e }) {
	let t = A(null), n = A(!1), r = A(null), a = A(!1), o = A(!0), { value: s } = e.current, { value: c } = e.preview, l = H(() => ({
		showCommands: () => t.value = t.value ? null : lf(e, l),
		showKeys: () => n.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = i((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return T(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ao(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), pf(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), T(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), L(dt, {
		page: "",
		socket: e.socket,
		status: L(sh, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			L("main", {
				class: o.value ? "shows-list" : "",
				children: [
					L(th, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? L("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [L(ef, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), L(em, {
							desk: e,
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c ? L(ch, {
						desk: e,
						entry: c
					}, c.session) : L(lh, { desk: e }),
					L(ap, { desk: e })
				]
			}),
			t.value && L(rp, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && L(pi, {
				summary: r.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: K(s.facts.value.nick)
				} : void 0,
				actions: L(ii, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${sn("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			L(ip, { desk: e }),
			n.value && L(_f, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var lg = document.getElementById("page");
await rn(navigator.languages, gt), lg && C(L(
	// src/desk/Page.tsx
	function() {
		let e = P.value?.agent, { value: t } = nm, n = H(() => P.value ? new sg(P.value, t) : null, [e, t]);
		return T(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : oc(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? L(rm, {
			desk: n,
			session: t
		}, t) : L(cg, { desk: n }, e) : L(fn, {});
	},
	{}
), lg);
