import { $ as e, $n as t, $t as n, A as r, At as i, B as a, Bn as o, C as s, Cn as c, Ct as l, D as u, Dn as d, Dt as f, E as p, F as m, Fn as h, Ft as g, G as _, Gn as v, Gt as y, H as b, Hn as x, Ht as S, I as C, It as w, Jn as T, Jt as E, K as D, Kn as O, Kt as k, L as A, Ln as ee, Lt as j, Mn as te, Mt as ne, N as re, Nn as ie, Nt as ae, O as oe, On as se, Ot as ce, P as le, Pn as ue, Pt as de, Q as M, Qn as N, Qt as fe, R as pe, Rn as P, Rt as me, S as he, Sn as F, St as ge, Tt as _e, U as et, Un as I, Ut as tt, V as nt, Vn as rt, Vt as L, Wn as R, Wt as it, Y as at, Yn as ot, Yt as st, _ as ct, _t as lt, a as ut, an as dt, b as ft, bn as pt, bt as mt, c as ht, cn as gt, d as _t, dn as en, en as z, er as tn, g as nn, gn as rn, gt as an, h as on, ht as sn, in as cn, j as ln, jt as un, k as dn, kt as B, l as fn, m as pn, mn as V, mt as mn, o as hn, ot as gn, pt as _n, q as er, qt as tr, rn as H, s as nr, sn as rr, st as ir, tt as ar, v as U, vn as or, w as W, wn as G, wt as sr, x as cr, xn as lr, yn as ur, z as K, zn as dr } from "./shared.js";
import { C as fr, S as q, _ as pr, a as mr, b as hr, d as gr, f as _r, g as ei, h as ti, m as ni, n as ri, o as ii, p as ai, r as oi, s as si, t as ci, u as li, v as ui, x as di, y as fi } from "./channels.js";
import { i as pi, n as mi, o as hi, r as gi, s as _i, t as ea } from "./contacts.js";
import { n as ta, t as na } from "./labels.js";
import { D as ra, E as ia, O as aa, T as oa, _ as sa, a as ca, c as la, g as ua, i as da, k as fa, m as pa, n as ma, r as ha, s as ga, t as _a, v as eo, w as to, x as no, y as ro } from "./talk.js";
// src/desk/i18n.ts
var J = ue({
	"title.calm": "Holdfast Desk",
	"title.offer": "{name} is waiting",
	"title.unread": {
		one: "({count}) Holdfast Desk",
		other: "({count}) Holdfast Desk"
	},
	"notify.offer": "{name} is waiting for you",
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
	"sheet.leftMessage": "Left a message",
	"sheet.awayEmail": "{name} is away and will get your reply by email, at {email}.",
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
	"empty.queued": {
		one: "{count} customer waiting",
		other: "{count} customers waiting"
	},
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
	"followUp.title": "Needs follow-up",
	"followUp.order": "oldest first",
	"followUp.unanswered": "Not answered",
	"followUp.undelivered": "Not delivered",
	"followUp.text": "Your reply",
	"followUp.send": "Send reply",
	"followUp.dismiss": "Dismiss",
	"followUp.close": "Close",
	"followUp.gone": "A colleague has already replied to this conversation or dismissed it.",
	"followUp.channel": "Your reply starts a new conversation on the customer's channel.",
	"followUp.email": "The customer gets your reply by email and in the chat window.",
	"followUp.template": "The reply window has closed. You can only send an approved template.",
	"followUp.no_email_address": "There is no email address to write to. The customer sees your reply only if they return to the chat.",
	"followUp.no_mail_server": "Email is not set up. The customer sees your reply only if they return to the chat.",
	"followUp.session_open": "A later conversation with this customer is open. A reply there resolves this entry.",
	"followUp.unconfigured": "The customer cannot be reached: this service or channel no longer exists.",
	"followUp.opted_out": "The customer cannot be reached: they have opted out of messages on this channel.",
	"followUp.blocked": "The customer cannot be reached while they are blocked.",
	"followUp.reply_window_closed": "The customer cannot be reached: the reply window has closed, and the channel has no template.",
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
}, { de: () => ie(() => import("./desk-de.js"), [], import.meta.url) }), io = {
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
}, ao = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], oo = new rr("localStorage", "holdfast.desk."), so = R(oo.get("keys") ?? {}), Y = (e) => so.value[e] ?? io[e];
function co(e, t) {
	let n = Object.keys(io);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = so.value;
	return so.value = t && t !== io[e] ? {
		...i,
		[e]: t
	} : i, oo.set("keys", so.value), !0;
}
var lo = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function uo({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = lo[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function fo(e) {
	let t = uo(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(io).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function po({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return J("why.preferred");
	let i = st(r);
	return [
		t > 1 ? J("why.first", {
			count: t,
			idle: G(n)
		}) : J("why.only"),
		i && J("why.skills", { skills: i }),
		e > 1 && J("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function mo({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return J(`offer.${e}`, { name: t ? h(j(t)) : J("offer.colleague") });
	let a = U(n, r);
	return J(i, { name: i === "title.offer" ? a : h(a) });
}
function ho({ offer: t, rings: n, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m, channel: g } = t, _ = t.note || t.summary || t.first, v = Date.parse(d), b = Math.max(0, Math.ceil((v - C.value) / 1e3)), x = U(a, t.session), S = [o && E(o), y(s)].filter((e, t, n) => e && n.indexOf(e) === t), T = u.map(j).join(", "), D = w("span", {
		class: "left",
		children: [b, w("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), O = w("div", {
		class: "tide",
		style: { "--t": (v - C.value) / Math.max(1, v - f) }
	});
	return n ? w("li", {
		class: `offer rings ${p || m ? "explained" : ""}`,
		"data-reservation": t.reservation,
		children: [
			w("div", {
				class: "row",
				children: [w("div", {
					class: "grow",
					children: [w("b", {
						dir: "auto",
						children: x
					}), w("p", {
						class: "row small-text soft",
						children: [g ? w(q, { channel: g }) : w(de, { size: "small" }), w("span", {
							class: "cut",
							children: S.join(", ")
						})]
					})]
				}), D]
			}),
			p && w("b", { children: mo(t, "title.offer") }),
			_ && w("p", {
				class: "first",
				dir: "auto",
				title: _,
				children: _
			}),
			l && w("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!l && !p && (c || T) && w("p", {
				class: "small-text soft",
				children: [
					c && J("offer.waits", { time: G(A(c)) }),
					" ",
					T && J("offer.before", { names: h(T) })
				]
			}),
			m && !p && w("p", {
				class: "small-text soft why-me",
				children: [
					w("b", { children: J("why.title") }),
					" ",
					po(m)
				]
			}),
			w("div", {
				class: "row",
				children: [w(K, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						J("offer.accept"),
						" ",
						w("kbd", { children: Y("accept") })
					]
				}), w(K, {
					onClick: i,
					children: J("offer.decline")
				})]
			}),
			O
		]
	}) : w("li", {
		class: "offer brief",
		"data-reservation": t.reservation,
		children: [
			w("b", {
				class: "cut grow",
				dir: "auto",
				title: [S.join(", "), _].filter(Boolean).join("\n"),
				children: p ? `${J(`invite.${p}`)}: ${x}` : x
			}),
			w(q, {
				channel: g,
				bare: !0
			}),
			D,
			w(K, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: x }),
				onClick: r,
				children: J("offer.accept")
			}),
			w(K, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: x }),
				icon: e,
				onClick: i
			}),
			O
		]
	});
}
function go(e, t, n) {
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
		case "follow_up_resolved": return {};
		case "reply_deadline_missed": return { overdue: t.kind };
	}
}
// src/desk/state/facts.ts
var _o = {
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
	email: null,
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
}, X = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, es = (e) => e.overdue !== null && X(e);
function ts(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				..._o,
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
		case "joined": return ss(e, t.party, n);
		case "left": return cs(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: fs(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return ls(e, t);
		case "notice": return ds(e, t);
		case "attachment_pending": return ls(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return rs(e, t.of, t.text, t.seq);
		case "message_deleted": return rs(e, t.of, "");
		case "message_redacted": return t.field ? e : is(e, t);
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
			data: ps(e.data, t.set, t.removed)
		};
		case "delivery_target_added": return t.kind === "email" ? {
			...e,
			email: {
				target: t.target,
				address: t.address ?? ""
			}
		} : e;
		case "delivery_target_removed": return t.target === e.email?.target ? {
			...e,
			email: null
		} : e;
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
		case "assigned": return as(e, t, n);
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
			return t.agent === n ? ns(r, t.at) : r;
		}
		case "stopped": return ns(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "follow_up_resolved":
		case "reply_deadline_missed": return os(e, t, n);
		default: return t.type, e;
	}
}
var ns = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, rs = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function is(e, { of: t, ranges: n }) {
	let i = e.notes.map((e) => e.seq === t ? {
		...e,
		text: r(e.text, n)
	} : e), { last: a } = e, o = a && (a.edit ?? a.seq) === t;
	return {
		...e,
		notes: i,
		last: o ? {
			...a,
			text: r(a.text, n)
		} : a
	};
}
function as(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function os(e, t, n) {
	let r = {
		...e,
		...go(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? ns(r, t.at) : r;
}
function ss(e, t, n) {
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
function cs(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? ns(o, r) : o;
}
function ls(e, t) {
	let n = us(e, t);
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
function us(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function ds(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : rs(e, t.attachment, t.name);
	if (t.kind === "file") return ls(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return ln(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = fs(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function fs(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function ps(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var ms = R(document.hasFocus()), hs = () => {
	ms.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, hs);
document.addEventListener("visibilitychange", hs);
// src/desk/alarm/bell.ts
var gs = 3, _s = 120, ec = [[659, 0], [880, .16]], tc = R(!1), Z = null;
function nc() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		tc.value = !1;
	}), tc.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function rc(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function ic(e, t) {
	nc();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), _s); i += gs) for (let [e, a] of ec) r.push(rc(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ac(e) {
	nc(), rc(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var oc = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${g}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, sc = {
	calm: oc("#0b5f74", "#fff"),
	unread: oc("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: oc("#d23a2b", "#fff")
};
function cc(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== sc[e] && (n.href = sc[e]);
}
// src/desk/alarm/tabs.ts
var lc = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = V(), this.looked = new Set(), this.ended = new AbortController();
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
}, uc = 1e4, dc = new rr("localStorage", "holdfast.desk."), fc = {
	off: 0,
	low: .06,
	full: .25
}, Q = R(dc.get("loudness") ?? "full");
function pc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function mc(e) {
	let t = new lc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, nc, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ic(r, fc[Q.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? hc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = I(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = x(() => [...e.conversations.value.values()].filter((t) => !ms.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = I(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > uc && (c = Date.now(), ac(fc[Q.peek()])), s = n;
	}), u = x(() => [...e.conversations.value.values()].filter(({ facts: e }) => es(e.value)).length), d = u.peek(), f = I(() => {
		u.value > d && e.isSettled && t.isFirst && ac(fc[Q.peek()]), d = u.value;
	}), p = I(() => {
		let [t] = e.offers.value;
		if (t) return cc("rings", mo(t, "title.offer"));
		let n = o.value;
		cc(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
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
function hc(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = mo(e, "notify.offer");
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
var gc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function _c(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? J(t[e]) : e;
}
var el = () => L.value?.reasons.length ? L.value.reasons : gc;
function tl({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!i && n?.reason && !r ? `: ${_c(n.reason)}` : ""}`;
	return w("header", { children: [
		w("span", {
			class: "own",
			children: [w(K, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: J(i ? "own.rest" : "own.go"),
				onClick: () => {
					pc(), e.go(i ? "not_ready" : "ready");
				},
				children: [w("span", { class: `dot ${i && a ? "on" : ""}` }), w("span", {
					class: "cut",
					children: a || !n ? w("b", { children: o }) : J("own.unsure", { state: o })
				})]
			}), w(nn, {
				label: J("own.menu"),
				icon: ar,
				children: [w(K, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: J("own.ready")
				}), el().map((t) => w(K, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						J("own.notReady"),
						": ",
						_c(t)
					]
				}, t))]
			})]
		}),
		w("span", { class: "grow" }),
		w(K, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: l,
			onClick: t,
			children: [w("span", {
				class: "unseen",
				children: J("commands.title")
			}), w("kbd", { children: Y("commands") })]
		})
	] });
}
function nl({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : w("div", {
		class: "no-answer",
		role: "alert",
		children: [w("p", { children: J("own.noAnswer") }), w(K, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var rl = "agent ", il = "queue ", al = "step ";
function ol(e) {
	let { value: t } = L;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: il + e,
		label: y(e),
		group: J("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== H.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: rl + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(y).join(", ")].filter(Boolean).join(" · "),
		group: J("transfer.colleague")
	})), i = (tr(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: al + e,
		label: t,
		group: J("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var sl = "transfer";
function cl({ one: e }) {
	let t = P(""), n = P(""), r = e.draft("transfer"), i = P(!0), o = ol(e.facts.value.service), s = o.some(({ value: e }) => e.startsWith(al)), c = (a) => {
		let s = new FormData(a), c = String(s.get("target") ?? "").trim(), l = ca(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => h(e)).slice(0, 8);
			n.value = J("transfer.unknown", {
				name: h(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(al) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(rl) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", a.closest("[popover]")?.hidePopover();
	};
	return w(nn, {
		id: sl,
		label: J("transfer.go"),
		icon: ce,
		worded: !0,
		form: !0,
		children: w("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!L.value && w(a, {
					label: J("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: J("transfer.queue")
					}, {
						value: "agent",
						label: J("transfer.colleague")
					}]
				}),
				w(ha, {
					name: "target",
					label: J(s ? "transfer.toOrStep" : L.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				ca(o, t.value)?.value.startsWith(al) && w("label", {
					class: "row",
					children: [w("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), J("transfer.return")]
				}),
				w(a, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				w(K, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var ll = "finish";
function ul({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = P(""), o = function(e) {
		return (L.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: k(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ca(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => h(e)).slice(0, 8);
			i.value = J("finish.unknown", {
				name: h(n),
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
	return w("section", {
		hidden: t,
		children: [w("h2", { children: J("finish.title") }), w("form", {
			id: ll,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				w(ha, {
					name: "disposition",
					label: J("finish.result"),
					choices: o,
					text: s.value,
					hint: r && k(r),
					onText: (e) => {
						s.value = e, i.value = "";
					},
					trouble: i.value
				}),
				w(a, {
					label: J("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				w(K, {
					type: "submit",
					icon: at,
					disabled: l,
					children: [
						l ? te("talk.sending") : J("finish.go"),
						" ",
						w("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function dl(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: J(`colleague.${e}Whom`, { name: j(r) }),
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
function fl({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return w("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": j(t.agent),
		children: dl(e, t).map(({ name: e, label: t, run: r }) => w(K, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: J(`colleague.${e}`)
		}, e))
	});
}
function pl({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = la(r);
	return w("li", { children: [
		w(pe, { icon: M }),
		w("span", {
			class: "grow cut",
			children: i
		}),
		w("span", {
			class: "small-text soft",
			children: J(`people.invited.${n}`)
		}),
		X(e.facts.value) && w(K, {
			bare: !0,
			small: !0,
			"aria-label": J("colleague.cancelWhom", { name: i }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: J("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var ml = 10;
function hl(e) {
	let t = L.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function gl({ desk: e }) {
	let n = hl(e);
	return w(t, { children: [...new Set(n.map(({ queue: e }) => e ?? ""))].sort().map((t) => {
		let r = n.filter((e) => e.queue === t), i = J("pull.title", { queue: y(t) });
		return w("section", {
			"aria-label": i,
			children: [w("h2", { children: [
				w("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && w("span", { children: J("list.longest") })
			] }), w("ul", { children: r.slice(0, ml).map((t) => w(_l, {
				desk: e,
				row: t
			}, t.session)) })]
		}, t);
	}) });
}
function _l({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = U(n, t);
	return w("li", {
		class: "takeable",
		children: [w("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				w(M, {}),
				w("span", {
					class: "name",
					children: [
						w("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						w(q, {
							channel: a,
							bare: !0
						}),
						i && w("span", {
							class: "overdue",
							children: J("line.overdue")
						})
					]
				}),
				w("span", {
					class: "time",
					children: G(A(r))
				})
			]
		}), w(K, {
			bare: !0,
			small: !0,
			"aria-label": J("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: J("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var eu = ({ state: e }) => e === "signed_out";
function tu(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !eu(e)).map(nu),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: y(e),
				hint: J("transfer.queue"),
				target: { queue: e },
				status: J("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(eu).map(nu)
	];
}
function nu(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [st(r), i.map(y).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: ru(e),
		disabled: eu(e)
	};
}
function ru({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function iu(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : W(e);
}
// src/desk/collaboration/InviteDialog.tsx
var au = ["consult", "conference"], ou = 50, su = 3e3;
function cu({ one: e, onClose: t }) {
	let n = P(""), r = P(""), i = P("consult"), o = e.draft("invite"), { busy: s, error: c, run: l } = he(iu);
	N(() => {
		tt();
		let e = setInterval(tt, su);
		return () => clearInterval(e);
	}, []);
	let d = e.facts.value, f = da(tu(L.value, d, H.value?.agent ?? ""), n.value).slice(0, ou), m = f.filter(({ disabled: e }) => !e), g = m.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? m[0] : void 0), _ = async ({ target: n }) => {
		let r = {
			id: V(),
			...n,
			mode: i.value,
			...o.value.trim() ? { note: o.value.trim() } : {}
		};
		await l(() => cn("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (o.value = "", t());
	};
	return w(p, {
		title: J("invite.long"),
		action: J("invite.go"),
		disabled: !g || s.value,
		error: c.value,
		onSubmit: () => g && void _(g),
		onClose: t,
		children: [
			w(a, {
				label: J("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			w("fieldset", {
				class: "options",
				children: [w("legend", {
					class: "unseen",
					children: J("invite.whom")
				}), w("div", {
					class: "scrolls",
					children: [f.map((e) => w(u, {
						name: "invitee",
						value: e.value,
						checked: e === g,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), f.length === 0 && w("p", {
						class: "soft",
						children: ur("choose.none")
					})]
				})]
			}),
			w("fieldset", {
				class: "options",
				children: [w("legend", { children: J("invite.mode") }), au.map((t) => w(u, {
					name: "mode",
					value: t,
					checked: i.value === t,
					detail: J(`invite.${t}Hint`, { name: h(e.name) }),
					onSelect: () => i.value = t,
					children: J(`invite.${t}`)
				}, t))]
			}),
			w(a, {
				label: J("invite.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var lu = 36e5, uu = 8, du = 720 * lu;
function fu(e) {
	let t = new Date(e + 2 * lu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(uu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var pu = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function mu({ one: e }) {
	let t = e.isPending("park");
	return w("section", {
		class: "park",
		"aria-label": J("park.go"),
		children: [w("p", {
			class: "small-text soft",
			children: J("park.hint")
		}), w("div", {
			class: "row",
			children: [fu(C.value).slice(0, 2).map((n, r) => w(K, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": J("park.until", { due: F(n, C.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: F(n, C.value)
			}, r)), w(K, {
				small: !0,
				icon: er,
				iconLabel: J("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function hu({ one: e, onClose: t }) {
	let r = v(() => en.now(), []), i = (tr(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, o = P(pu(r + i)), s = e.draft("park"), c = n.value.map(({ workbin: e }) => ({
		value: e,
		label: fe(e)
	}));
	return w(p, {
		title: J("park.long"),
		action: J("park.go"),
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
			w(a, {
				label: J("park.due"),
				type: "datetime-local",
				required: !0,
				min: pu(r + 6e4),
				max: pu(r + du),
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			w("div", {
				class: "row presets",
				children: fu(r).map((e, t) => w(K, {
					small: !0,
					onClick: () => o.value = pu(e),
					children: F(e, r)
				}, t))
			}),
			c.length > 0 && w(a, {
				label: J("park.workbin"),
				name: "workbin",
				choices: c
			}),
			w(a, {
				label: J("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: J("park.route")
				}, {
					value: "close",
					label: J("park.close")
				}]
			}),
			w(a, {
				label: J("park.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var gu = 5;
async function _u(e, t) {
	let n = [], r = "";
	for (let i = 0; i < gu && (i === 0 || r); i += 1) {
		let i = await z("GET /v1/threads/{thread}", {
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
function ed({ one: e, thread: t }) {
	let { data: n } = s(() => _u(t, e.session), e.session);
	return n.value?.length ? w("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [w("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), n.value.map((t) => w(K, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				d(t.started),
				" ",
				se(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function td({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? w("p", {
		class: "done",
		children: J("done.taking", { name: h(n) })
	}) : i === "wrap-up" ? w("div", {
		class: "done row",
		children: [w("span", {
			class: "grow",
			children: J("done.file")
		}), w(K, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: J("finish.go")
		})]
	}) : w(nd, {
		desk: e,
		one: t
	});
}
function nd({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? J("done.as", { result: h(k(r)) }) : J("done.done"), c = T(null);
	N(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return w("div", {
		ref: c,
		class: "done row",
		children: [
			w("span", {
				class: "grow",
				children: i ? J("done.parked", { due: F(i.due) }) : o ? J("workbin.wrote", { name: h(U(a, t)) }) : s
			}),
			l && w(K, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: J("done.next", { name: h(l.name) })
			}),
			w(K, {
				onClick: () => e.close(t),
				children: J("done.close")
			}),
			(i || o) && w(K, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: J("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var rd = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : ga(e, t);
		case "concluded": return e.agent === H.value?.agent ? null : ga(e, t);
		case "disposition": return ga({
			...e,
			code: k(e.code)
		}, t);
		default: return ga(e, t);
	}
};
// src/desk/sheet/More.tsx
function id({ one: e, isServing: t }) {
	return w(nn, {
		label: J("more.title"),
		icon: sn,
		children: [t && w(K, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), w(K, {
			bare: !0,
			onClick: () => e.leave(),
			children: J(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function ad({ one: e, past: n }) {
	return w(t, { children: [w("p", {
		class: "notice quiet",
		children: [w("span", {
			class: "grow",
			children: J("past.title", {
				service: E(n.service),
				day: lr(n.started)
			})
		}), w(K, {
			small: !0,
			onClick: () => e.past.value = null,
			children: J("past.back")
		})]
	}), w(od, {
		session: n.session,
		through: e.session
	}, n.session)] });
}
function od({ session: e, through: t }) {
	let n = P(null), r = P("");
	return N(() => (_a(e, t).then((e) => n.value = e, (e) => r.value = e instanceof gt ? W(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? w(ci, {
		model: n.value,
		describe: rd
	}) : w("p", {
		class: "roll waits",
		role: "status",
		children: r.value || J("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var sd = (e) => JSON.parse(e);
function cd({ name: e }) {
	return w("p", {
		class: "row grow",
		children: [w(ir, {}), w("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function ld({ file: t }) {
	return t.value ? w("div", {
		class: "row attached",
		children: [w(cd, { name: sd(t.value)[1] }), w(K, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: e,
			onClick: () => t.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ud = {
	choices: 5,
	letters: 24
};
function dd(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ud.choices && n.every((e) => e.length <= ud.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function fd({ shown: t, lines: n, isOpen: r }) {
	let i = dd(t.value, n.value);
	return !i && !r.value ? null : w("div", {
		class: "beside",
		children: [t.value && i ? w(ro, { content: i }) : w("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": J("choices.lines"),
			placeholder: J("choices.lines"),
			value: n.value,
			ref: (e) => {
				e && !n.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				n.value = e.value;
			}
		}), w(K, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: e,
			onClick: () => {
				t.value = "", n.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var pd = "responses";
function md({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = T(null), a = e.found.value, o = e.at.value;
	if (N(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return w("div", {
		class: "responses",
		children: [w("div", {
			id: pd,
			ref: i,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [a.map((t, n) => w("div", {
				id: `${pd}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [w("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), w("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && w("p", {
				class: "soft",
				children: J("responses.none")
			})]
		}), s && w(hd, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function hd({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && di(e, t, i.capabilities);
	return w("div", {
		class: "preview",
		children: [
			w("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: r })
			}),
			!a && w("div", {
				class: "message mine last",
				children: w("div", {
					class: "what",
					children: [
						w(no, {
							text: t ? aa(e, t) : e,
							markdown: !i
						}),
						t && w(ro, { content: t }),
						n && w(cd, { name: n })
					]
				})
			}),
			i && w(fi, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			w("p", {
				class: "small-text soft how",
				children: [
					w("kbd", { children: "↑" }),
					" ",
					w("kbd", { children: "↓" }),
					" ",
					J("commands.choose"),
					" ",
					w("kbd", { children: "Enter" }),
					" ",
					J("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var gd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, _d = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ef = class {
	constructor(e) {
		this.found = R(null), this.at = R(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await z("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function tf(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = v(() => new ef(e), [e]), o = i ? gd(t.value) : null;
	return N(() => a.look(o), [a, o]), v(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(gd(t.peek()));
			let i = await a.take();
			i && (t.value = _d(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || gd(t.peek()) === null || r?.length === 0) return !1;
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
function nf({ desk: n, one: r, name: i, channel: a }) {
	let { audience: o } = r.facts.value, s = o !== "all", c = s ? "staff" : r.to.value, l = c === "staff", u = h(i), d = P(!1), f = r.draft(c), [p, m, g] = [
		r.draft("content"),
		r.draft("choices"),
		r.draft("file")
	], { finder: _, take: v, onKey: y } = tf(r.session, {
		text: f,
		shown: p,
		file: g,
		isOn: !l
	}), b = _.found.value, x = r.draft("quote"), S = ii(a), C = l ? null : S, E = a?.templates.length && !l ? () => r.dialog.value = "template" : void 0, D = l ? void 0 : dd(p.value, m.value), O = r.canPark && !l && !C, k = T(!1), A = () => {
		k.current = !0, document.querySelector("#write")?.form?.requestSubmit(), k.current = !1;
	};
	return ot(() => {
		s && (r.to.value = r.draft("staff").value ? "staff" : "all");
	}, [s, f.value]), w("div", {
		class: "writes",
		children: [
			C && w(pr, {
				obstacle: C,
				onTemplate: E
			}),
			b && w(md, {
				finder: _,
				customer: u,
				channel: a,
				onTake: () => void v()
			}),
			w(ia, {
				id: "write",
				class: l ? "whispers" : "",
				draft: f,
				onKey: (e) => y(e) ? !0 : C && ra(e) ? (e.preventDefault(), !0) : !O || e.isComposing || fo(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), A(), !0),
				list: b?.length ? {
					id: pd,
					row: `${pd}-${_.at.value}`
				} : void 0,
				disabled: C === "optedOut",
				focus: n.wantsToWrite,
				hint: l ? J("write.whisperHint", { name: u }) : te("write.hint"),
				onSend: (e) => {
					r.fresh.value = void 0;
					let t = x.value && !l ? { reply_to: Number(x.value) } : {}, n = r.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || aa(e, t) !== e ? e : `${e}
${fa(t.items.map(({ title: e = "" }) => e))}`;
					}(e, D), {
						audience: c,
						...t,
						...D ? { content: D } : {}
					});
					l || (g.value && r.model.files?.addFromResponse(...sd(g.value)), k.current && r.parkAfter(n), x.value = "", g.value = "", p.value = "", m.value = "", d.value = !1);
				},
				onTyping: (e) => {
					l || n.socket.send({
						op: "typing",
						session: r.session,
						on: e
					});
				},
				before: w(t, { children: [w("div", {
					class: "row",
					children: [
						w("fieldset", {
							class: "switch",
							children: [
								w("legend", {
									class: "unseen",
									children: J("write.to")
								}),
								!s && w(rf, {
									one: r,
									to: "all",
									label: J("write.toCustomer", { name: u })
								}),
								w(rf, {
									one: r,
									to: "staff",
									label: J("write.toColleagues"),
									isOnly: s
								})
							]
						}),
						w("span", { class: "grow" }),
						l && w("span", {
							class: "small-text soft cut",
							children: J("write.unseen", { name: u })
						})
					]
				}), x.value && !l && w("div", {
					class: "row quoting",
					children: [w(oi, {
						model: r.model,
						seq: Number(x.value)
					}), w(K, {
						bare: !0,
						small: !0,
						icon: e,
						iconLabel: hr("quote.drop"),
						onClick: () => x.value = ""
					})]
				})] }),
				after: w(t, { children: [
					!l && w(fd, {
						shown: p,
						lines: m,
						isOpen: d
					}),
					!l && w(ld, { file: g }),
					a && !l && !C && w(t, { children: [w(fi, {
						channel: a,
						text: f.value,
						content: D,
						hasFile: g.value !== ""
					}), w(ui, {
						channel: a,
						text: f.value,
						content: D
					})] }),
					w("div", {
						class: "row",
						children: [
							!C && w(eo, {
								model: r.model,
								audience: c,
								low: !0
							}),
							!l && C !== "optedOut" && w(t, { children: [w(K, {
								bare: !0,
								small: !0,
								icon: _e,
								onClick: () => {
									b || (f.value += f.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: J("responses.open")
							}), w(K, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: _n,
								"aria-pressed": d.value,
								onClick: () => d.value = !d.value
							})] }),
							E && !C && w(K, {
								bare: !0,
								small: !0,
								icon: ir,
								iconLabel: hr("template.title"),
								onClick: E
							}),
							w("span", {
								class: "grow small-text soft cut key-hint",
								children: !s && !O && !C && J(l ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							O && w(K, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: A,
								children: w("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							w(K, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: C !== null,
								children: [
									l ? J("write.whisper") : te("write.send"),
									" ",
									w(sr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			a && r.dialog.value === "template" && w(ni, {
				templates: a.templates,
				onSend: (e) => r.model.thread.post({
					op: "send",
					...e
				}),
				onClose: () => r.dialog.value = null
			})
		]
	});
}
function rf({ one: e, to: t, label: n, isOnly: r }) {
	return w("label", { children: [
		w("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && w(gn, { size: "small" }),
		w("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var af = {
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
}, of = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? iu(e) : W(e);
function sf(e) {
	let t = af[e.frame.op];
	return ri(e) ?? (t ? J(t) : e.frame.op);
}
var cf = "conversation-tags";
function lf({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: a } = t, { service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: d, data: f } = t.facts.value, p = si(a), m = c === "open" && d === "all", h = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: g } = t, _ = X(t.facts.value), v = () => t.dialog.value = null, b = e.order.value.waiting.length, x = [o && E(o), s && y(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return w("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: g }),
		children: [
			w("header", { children: [
				n && w(K, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": J("sheet.back", { count: b }),
					onClick: n,
					children: [
						w(ge, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				w("h2", {
					class: "cut",
					dir: "auto",
					children: g
				}),
				w(q, { channel: t.facts.value.channel }),
				pn(f) && w("span", {
					class: "left-message",
					children: J("sheet.leftMessage")
				}),
				w("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				_ && S() && w(K, {
					bare: !0,
					small: !0,
					icon: nt,
					title: J("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: w("span", {
						class: "word extra",
						children: J("invite.go")
					})
				}),
				_ && w(cl, { one: t }),
				t.canPark && w(K, {
					bare: !0,
					small: !0,
					icon: B,
					title: J("park.long"),
					onClick: () => t.dialog.value = "park",
					children: w("span", {
						class: "word extra",
						children: J("park.go")
					})
				}),
				c === "open" && l && w(K, {
					small: !0,
					onClick: () => t.leave(),
					children: J(`colleague.leave.${l}`)
				}),
				c === "open" && !l && w(id, {
					one: t,
					isServing: _
				}),
				w(K, {
					small: !0,
					class: "fold",
					icon: i,
					onClick: r,
					children: J("person.title")
				})
			] }),
			w(uf, { one: t }),
			u && w(ed, {
				one: t,
				thread: u
			}),
			t.past.value ? w(ad, {
				one: t,
				past: t.past.value
			}) : w(ci, {
				model: a,
				describe: rd,
				canWrite: m,
				onQuote: m && p?.capabilities?.quotes ? h : void 0,
				unread: t.fresh.value,
				children: [
					w(pa, { model: a }),
					w(ua, {
						model: a,
						explain: of,
						describeWrite: sf,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => w(ff, {
							one: t,
							entry: e
						})
					}),
					w(sa, { model: a })
				]
			}),
			w(pf, { one: t }),
			c === "open" ? w(nf, {
				desk: e,
				one: t,
				name: g,
				channel: p
			}) : w(td, {
				desk: e,
				one: t,
				name: g,
				onFinish: r
			}),
			_ && t.dialog.value === "invite" && w(cu, {
				one: t,
				onClose: v
			}),
			_ && t.dialog.value === "park" && w(hu, {
				one: t,
				onClose: v
			})
		]
	});
}
function uf({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return w(ma, {
		id: cf,
		label: J("tags.title"),
		addLabel: J("tags.add"),
		tags: t,
		available: me(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var df = [
	410,
	413,
	422
];
function ff({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !df.includes(a?.status ?? 0) ? w(K, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: J("pending.again")
	}) : n !== "sending" || r ? null : w(K, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: J("pending.back")
	}) : null;
}
function pf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, email: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - C.value) / 1e3) : 0;
	return le.value ? n === "open" ? es(e.facts.value) ? w("p", {
		class: "notice overdue",
		children: [w(ae, {}), J("sheet.overdue", { name: h(e.name) })]
	}) : t ? w("p", {
		class: "notice",
		children: J("sheet.closes", { time: G(o) })
	}) : r.get(i)?.away ? w("p", {
		class: "notice quiet",
		children: [w(a ? mn : gn, {}), J(a ? "sheet.awayEmail" : "sheet.away", {
			name: h(e.name),
			email: h(a?.address ?? "")
		})]
	}) : null : null : w("p", {
		class: "notice",
		role: "status",
		children: [w(an, {}), w("span", { children: [
			w("b", { children: J("lost.since", { time: pt(re.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function mf(e) {
	let { value: t } = e.facts, n = X(t) && S(), r = (t.phase === "open" || t.phase === "wrap-up") && me(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: J("invite.long"),
			icon: nt,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: J("park.long"),
			icon: B,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: J("tags.add"),
			icon: f,
			key: "tag",
			run: () => ct("conversation-tags")
		},
		...i.flatMap((t) => dl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: lt
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function hf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: J(t, { name: U(i, r) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", B)), ...hl(e).map(n("pull.takeWhom", M))];
}
// src/desk/commands/commands.ts
var gf = () => document.getElementById("write")?.focus();
function _f(e, t) {
	return [
		...ep(e, t),
		...tp(e, t),
		...np(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !S() || _r(L.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: hr("new.title"),
				icon: D,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...hf(e)
	];
}
function ep(t, n) {
	let { value: r } = t.current;
	if (!r) return [];
	let { phase: a } = r.facts.value, o = X(r.facts.value);
	return [
		o && {
			group: "here",
			label: J("transfer.long"),
			icon: ce,
			key: "transfer",
			run: () => ct("transfer")
		},
		o && {
			group: "here",
			label: J("write.toColleagues"),
			icon: gn,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), gf();
			}(t)
		},
		(o || a === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: at,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${ll} [name="disposition"]`), n = document.getElementById(ll)?.contains(document.activeElement);
				n ? document.querySelector(`#${ll}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(n)
		},
		...mf(r),
		o && {
			group: "here",
			label: J("more.close"),
			icon: e,
			run: () => r.model.thread.post({ op: "close" })
		},
		a === "open" && {
			group: "here",
			label: J(o ? "more.leave" : "more.leaveCoaching"),
			icon: b,
			run: () => r.leave()
		},
		{
			group: "here",
			label: J("person.long"),
			icon: i,
			key: "person",
			run: () => n.showPerson()
		},
		a === "done" && {
			group: "here",
			label: J("done.close"),
			icon: e,
			run: () => t.close(r.session)
		}
	].filter((e) => e !== !1);
}
function tp(t, n) {
	let [r] = t.offers.value, i = r ? U(r.nick, r.session) : "";
	return [
		r !== void 0 && {
			group: "self",
			label: J("offer.acceptWhom", { name: i }),
			icon: at,
			key: "accept",
			run: () => t.accept(r)
		},
		r !== void 0 && {
			group: "self",
			label: J("offer.declineWhom", { name: i }),
			icon: e,
			key: "decline",
			run: () => t.decline(r)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: M,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(t)
		},
		...el().map((e) => ({
			group: "self",
			label: `${J("own.notReady")}: ${_c(e)}`,
			icon: M,
			run: () => void t.go("not_ready", e)
		})),
		...Object.keys(fc).filter((e) => e !== Q.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: et,
			run: () => function(e) {
				Q.value = e, dc.set("loudness", e), ac(fc[e]);
			}(e)
		})),
		{
			group: "self",
			label: J("keys.title"),
			icon: _n,
			key: "keys",
			run: n.showKeys
		},
		{
			group: "self",
			label: J("own.signOut"),
			icon: sr,
			run: () => void dt()
		}
	].filter((e) => e !== !1);
}
function np(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { last: n } = t.facts.value, r = n ? `, ${n.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${t.name}${r}`,
			icon: de,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: J("keys.next"),
			icon: ar,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: J("keys.previous"),
			icon: un,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function rp({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: gf,
		part: ip
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = _f(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function ip() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var ap = {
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
function op(e) {
	return e === "park" || e === "sendAndPark" ? L.value?.services.some(it) ?? !1 : e === "tag" ? me().length > 0 : e !== "invite" || S();
}
function sp({ onClose: e }) {
	let t = P(null), n = P(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : uo(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && co(r, i) ? "" : J(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return w(oe, {
		label: J("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			w("h2", { children: J("keys.title") }),
			w("dl", { children: Object.keys(io).filter(op).map((e) => w("div", { children: [w("dt", { children: J(ap[e]) }), w("dd", { children: ao.includes(e) ? w("kbd", { children: Y(e) }) : w("button", {
				type: "button",
				"aria-label": J("keys.change", {
					command: J(ap[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: w("kbd", { children: t.value === e ? J("keys.press") : Y(e) })
			}) })] }, e)) }),
			w("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			w("div", {
				class: "row",
				children: [w("span", {
					class: "grow small-text soft",
					children: J("keys.how")
				}), w(K, {
					onClick: e,
					children: J("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var cp = [
	"here",
	"self",
	"others",
	"contacts"
], lp = {
	all: 8,
	found: 12
};
function up(e, t) {
	let n = _t(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = _t(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function dp({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = P(""), a = P(0), o = T(null), { contacts: s } = _i(S() ? i.value : ""), c = s.map((e) => ({
		group: "contacts",
		label: ta(e),
		detail: na(e),
		icon: lt,
		run: () => n(e)
	})), u = [...up(e, i.value), ...c], d = J(S() ? "commands.findContacts" : "commands.find"), f = cp.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, i.value ? lp.found : lp.all)
	})).filter(({ rows: e }) => e.length), p = f.flatMap((e) => e.rows), m = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return N(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), w(oe, {
		label: J("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			w("div", {
				class: "ask",
				children: [
					w(l, {}),
					w("input", {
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
					w("kbd", { children: "Esc" })
				]
			}),
			w("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": J("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: n }) => w("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [w("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? J("commands.here", { name: t }) : J(`commands.${e}`)
					}), n.map((e) => {
						let t = p.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return w("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => m(e),
							children: [
								w(n, {}),
								w("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && w("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && w("kbd", { children: Y(r) })
							]
						}, t);
					})]
				}, e)), p.length === 0 && w("p", {
					class: "group",
					children: J("commands.none")
				})]
			}),
			w("p", {
				class: "how",
				children: [w("span", { children: [
					w("kbd", { children: "↑" }),
					" ",
					w("kbd", { children: "↓" }),
					" ",
					J("commands.choose")
				] }), w("span", { children: [
					w("kbd", { children: "Enter" }),
					" ",
					J("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function fp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? w(gr, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function pp({ desk: t }) {
	return t.trouble.value ? w("p", {
		class: "toast",
		role: "alert",
		children: [t.trouble.value, w(K, {
			bare: !0,
			small: !0,
			icon: e,
			iconLabel: J("trouble.close"),
			onClick: () => t.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function mp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, { name: i } = e, a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return w("section", {
		class: "contact-section",
		children: [w("div", {
			class: "row who",
			children: [w(pe, {
				name: i,
				class: "big"
			}), w("div", {
				class: "grow",
				children: [w("h2", {
					dir: "auto",
					children: i
				}), w(hp, { facts: e.facts.value })]
			})]
		}), w("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => w(gi, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function hp({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return w("p", {
		class: "small-text soft row",
		children: [n ? w(ne, {
			size: "small",
			class: "proved"
		}) : w(i, { size: "small" }), w("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: h(e) }) : J(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function gp({ desk: e, one: n }) {
	let { link: r, nick: i, unit: a, contact: o, data: c, phase: l, channel: u, invitedAs: f, isClosed: p } = n.facts.value, { session: m } = n, h = hi(r?.contact_id ?? m, m, r?.seq), g = r?.previous, { value: _ } = h.profile.data, v = u !== "" && !_ && !!h.profile.problem.value, { data: y } = s(async () => v ? mr(m) : null, `${m} ${v}`), b = y.value?.address, x = b ? [{
		kind: "channel",
		scope: u,
		value: b,
		verified: !1
	}] : [], S = {
		name: _?.attributes.name ?? i,
		identifiers: _?.identifiers ?? x,
		channel: u
	};
	return w(mi, {
		contact: h,
		conversation: {
			session: m,
			name: n.name,
			unit: a,
			attributes: o,
			revision: JSON.stringify([
				r?.seq,
				h.profile.data.value?.version,
				c
			])
		},
		status: w(hp, { facts: n.facts.value }),
		actions: w(t, { children: [w(li, {
			recipient: S,
			onOpen: (t) => e.newMessage.value = t
		}), !f && w(ai, {
			session: m,
			name: n.name,
			isOnChannel: u !== "",
			revision: p
		})] }),
		readOnly: l === "done",
		selected: n.past.value?.session,
		onOpen: (e) => n.past.value = e,
		children: [
			b && w(gi, {
				name: "channel",
				value: b
			}),
			Object.entries(c).map(([e, t]) => w(gi, {
				name: e,
				value: t
			}, e)),
			g && w(pi, {
				label: J("person.previous"),
				children: [
					j(g.agent),
					", ",
					d(g.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var _p = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function em(e, t) {
	let { records: n } = await z("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && _p(t, n));
}
// src/desk/side/Earlier.tsx
var tm = 5;
function nm({ one: e }) {
	let t = P([]), n = P(!1), { session: r } = e;
	if (dr(() => {
		let { contact: n, identity: i } = e.facts.value;
		!L.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || em(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, tm);
	return w("section", { children: [
		w("h2", { children: [
			J("earlier.title"),
			" ",
			w("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		w("ul", {
			class: "past",
			children: i.map((t) => w("li", { children: w("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					w(de, { size: "small" }),
					w("span", {
						class: "cut",
						children: [E(t.service), t.disposition && k(t.disposition)].filter(Boolean).join(", ")
					}),
					w("time", {
						dateTime: t.started,
						children: lr(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && w(K, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: J("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var rm = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? J("people.you") : n.party(e)?.nick || (t ? j(t) : "");
function im({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = P(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : w("section", { children: [
		w("h2", { children: [J("notes.title"), a && !r.value && w(K, {
			bare: !0,
			small: !0,
			icon: mt,
			onClick: () => r.value = !0,
			children: J("notes.add")
		})] }),
		t.map((t) => w("div", {
			class: "saved-note",
			children: [w(no, {
				text: t.text,
				markdown: !0
			}), w("span", {
				class: "small-text soft",
				children: [
					rm(t, e),
					" ",
					se(t.at)
				]
			})]
		}, t.seq)),
		r.value && w("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [w("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": J("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), w("div", {
				class: "row",
				children: [w(K, {
					type: "submit",
					small: !0,
					children: J("notes.save")
				}), w(K, {
					bare: !0,
					small: !0,
					onClick: () => r.value = !1,
					children: J("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function am({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (i.length === 0) return null;
	let a = ({ role: t, nick: n }) => t === "customer" ? U(n, e.session) : n ?? "";
	return w("section", { children: [w("h2", { children: J("people.title") }), w("ul", {
		class: "people",
		children: [i.map((t) => w("li", {
			class: om(t) ? "unseen-by-customer" : "",
			children: [
				w(pe, {
					name: a(t),
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: _ } : {}
				}),
				w("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? J("people.you") : a(t)
				}),
				w("span", {
					class: "small-text soft",
					children: sm(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => w(fl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => w(pl, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var om = ({ audience: e = "all" }) => e !== "all";
function sm(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : om(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function cm({ desk: n, one: r, isOpen: i, onClose: a }) {
	let { phase: o, audience: s, invitedAs: c } = r.facts.value;
	return w("aside", {
		class: `side ${i ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			w(K, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: e,
				iconLabel: J("person.close"),
				onClick: a
			}),
			S() && o !== "taking" ? w(gp, {
				desk: n,
				one: r
			}) : w(t, { children: [w(mp, { one: r }), !S() && w(nm, { one: r }, r.session)] }),
			w(im, { one: r }),
			w(am, { one: r }),
			s === "all" && !c && w(ul, {
				one: r,
				hidden: o === "done" || o === "taking"
			}),
			r.canPark && w(mu, { one: r })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var lm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, um = R(lm());
addEventListener("hashchange", () => um.value = lm());
function dm({ desk: e, session: t }) {
	N(() => m(() => e.socket.lastReceivedAt), [e]);
	let n = P(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return w("div", {
		class: "staff desk embedded",
		children: [
			w("main", { children: [r && !i ? w("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [w(lf, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), w(cm, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : w("section", {
				class: "sheet wide",
				"aria-label": J("empty.title"),
				children: w("div", {
					class: "empty",
					children: i ? w("ul", {
						"aria-label": J("offer.title"),
						children: w(ho, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : w("p", {
						role: "status",
						children: J("embedded.notYours")
					})
				})
			}), w(pp, { desk: e })] }),
			w(fp, { desk: e }),
			w("footer", {
				class: `status ${le.value ? "" : "lost"}`,
				children: [
					w("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					w("span", { class: "grow" }),
					w(nr, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpSheet.tsx
function fm(e) {
	return e.code === "follow_up_resolved" ? J("followUp.gone") : e.code === "session_open" ? J("followUp.session_open") : W(e);
}
function pm({ via: e, obstacle: t }) {
	return J(e === "template" ? "followUp.template" : t ? `followUp.${t}` : e === "email" ? "followUp.email" : "followUp.channel");
}
function mm({ desk: e, entry: t }) {
	let { session: n, head: r, service: i } = t, a = U(t.nick, t.session), o = s(() => z("GET /v1/follow-ups/{session}", { path: { session: n } }), n, e.followUps.count.value), { value: c } = o.problem, l = c ? void 0 : o.data.value?.reach, u = Object.entries({
		...r.contact,
		...o.data.value?.data
	});
	return w("section", {
		class: "sheet wide preview-sheet follow-up",
		"aria-label": J("sheet.title", { name: a }),
		children: [
			w("header", { children: [
				w("h2", {
					class: "cut",
					dir: "auto",
					children: a
				}),
				w(q, { channel: r.channel }),
				w("span", {
					class: "soft cut grow",
					children: E(i)
				}),
				w("span", {
					class: "soft",
					children: J(`followUp.${t.reason}`)
				})
			] }),
			u.length > 0 && w("dl", {
				class: "entered",
				tabIndex: 0,
				children: u.map(([e, t]) => w("div", { children: [w("dt", {
					class: "soft",
					children: rn(e.replace(/^customer\./, ""))
				}), w("dd", {
					dir: "auto",
					children: t
				})] }, e))
			}),
			w(od, { session: n }),
			w(hm, {
				desk: e,
				session: n,
				reach: l,
				status: c ? fm(c.details) : ""
			})
		]
	});
}
function hm({ desk: e, session: t, reach: n, status: r }) {
	let { busy: i, error: o, run: s } = he(fm), c = oa(e.store, `session.${t}.follow-up`), l = T({
		body: "",
		key: ""
	}), u = () => e.choose(e.near(0) ?? null, !1), d = () => {
		c.value = "", e.followUps.remove(t);
	}, f = (n) => {
		n.preventDefault();
		let r = new FormData(n.currentTarget), i = r.has("template") ? ei(r) : { text: c.value.trim() };
		l.current.body !== JSON.stringify(i) && (l.current = {
			body: JSON.stringify(i),
			key: V()
		});
		let a = { "Idempotency-Key": l.current.key };
		s(async () => {
			let n = await z("POST /v1/follow-ups/{session}/reply", {
				path: { session: t },
				header: a,
				body: i
			});
			d(), e.showAssigned(n.session);
		});
	}, p = async () => {
		await z("POST /v1/follow-ups/{session}/dismiss", { path: { session: t } }), d(), u();
	}, m = !!n && n.via !== "none";
	return w("form", {
		class: "done",
		onSubmit: f,
		children: [
			w("p", {
				role: "status",
				children: n ? pm(n) : r
			}),
			n?.via === "template" && w(ti, { templates: n.templates }),
			m && n.via !== "template" && w(a, {
				label: J("followUp.text"),
				lines: 3,
				dir: "auto",
				required: !0,
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value
			}),
			o.value && o.value !== r && w("p", {
				class: "trouble",
				role: "alert",
				children: o.value
			}),
			w("div", {
				class: "row",
				children: [
					m && w(K, {
						type: "submit",
						primary: !0,
						disabled: i.value,
						children: J("followUp.send")
					}),
					n && w(K, {
						disabled: i.value,
						onClick: () => void s(p),
						children: J("followUp.dismiss")
					}),
					w("span", { class: "grow" }),
					w(K, {
						onClick: u,
						children: J("followUp.close")
					})
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpList.tsx
function gm({ desk: e }) {
	let { entries: t, count: n, hasMore: r } = e.followUps;
	return t.value.length === 0 && !r.value ? null : w("section", {
		class: "workbin",
		"aria-label": J("followUp.title"),
		children: [
			w("h2", { children: [
				w("b", { children: J("followUp.title") }),
				" ",
				n.value,
				" ",
				n.value > 1 && w("span", { children: J("followUp.order") })
			] }),
			w("ul", { children: t.value.map((t) => w(_m, {
				desk: e,
				entry: t
			}, t.session)) }),
			r.value && w(K, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.followUps.showMore(),
				children: J("workbin.more")
			})
		]
	});
}
function _m({ desk: e, entry: t }) {
	let n = e.preview.value?.session === t.session;
	return w("li", { children: w("button", {
		type: "button",
		class: `line brief ${n ? "here" : ""}`,
		"aria-current": n ? "true" : void 0,
		onClick: () => e.showPreview(t),
		children: [
			w(B, {}),
			w("span", {
				class: "name",
				children: [
					w("b", {
						class: "cut",
						dir: "auto",
						children: U(t.nick, t.session)
					}),
					t.reason === "undelivered" && w("span", {
						class: "count",
						children: J("followUp.undelivered")
					}),
					w(q, {
						channel: t.head.channel,
						bare: !0
					})
				]
			}),
			w("span", {
				class: "time",
				children: F(t.since, C.value)
			})
		]
	}) });
}
// src/desk/parking/WorkbinLists.tsx
function eh({ desk: e }) {
	let r = n.value.filter(({ personal: e, own: t }) => e && !t);
	return w(t, { children: [e.workbins.listings.value.map((t) => w(th, {
		desk: e,
		listing: t
	}, t.workbin)), r.length > 0 && w("select", {
		class: "field colleague-workbin",
		"aria-label": J("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [w("option", {
			value: "",
			children: J("workbin.colleague")
		}), r.map(({ workbin: e, title: t }) => w("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function th({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = fe(n);
	return w("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			w("h2", { children: [
				w("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				w("span", { children: J("workbin.order") })
			] }),
			w("ul", { children: i.map((t) => w(nh, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && w(K, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: J("workbin.more")
			})
		]
	});
}
function nh({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = U(r, n), c = e.preview.value?.session === n;
	return w("li", {
		class: "takeable",
		children: [w("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				w(B, {}),
				w("span", {
					class: "name",
					children: [
						w("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && w("span", {
							class: "count",
							children: J("workbin.unread")
						}),
						w(q, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				w("span", {
					class: "time",
					children: F(i, C.value)
				})
			]
		}), w(K, {
			bare: !0,
			small: !0,
			"aria-label": J("workbin.resumeWhom", { name: s }),
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n),
			children: J("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var $ = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function rh({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var ih = {
	waiting: (e, t) => ah(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => ah(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => ah(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => ah(t.doneAt, e.doneAt)
}, ah = (e, t) => e < t ? -1 : +(e > t);
function oh(e) {
	let t = (t) => e.filter(({ facts: e }) => rh(e) === t).sort((e, n) => ih[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function sh(e) {
	let t;
	return x(() => {
		let n = e();
		return t = t && $.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function ch(e, t) {
	let n = new Set($.flatMap((e) => t[e])), r = new Set($.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var lh = 300;
function uh({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { last: i, since: a, phase: o, customer: s, invitedAs: c, channel: l } = e.facts.value, { value: u } = e.unread, { name: d } = e, f = e.model.typists.value.has(s), p = i?.by === e.facts.value.customer, m = v(() => !i || p ? i?.text ?? "" : to(i.text), [i, p]), h = t || o === "done" ? "" : e.unsent, g = h || (f ? J("line.writes") : o === "taking" ? J("line.taking") : m), _ = w("span", {
		class: `last cut ${f ? "writes" : ""}`,
		dir: "auto",
		children: [h && w("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), g]
	}), y = a && !n ? A(a) : 0, b = es(e.facts.value);
	return w("li", { children: w("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${b || y >= lh ? "hot" : y >= lh * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b ? 1 : y / lh },
		onClick: () => r(e.session),
		children: [
			w(fr, { channel: l }),
			w("span", {
				class: "name",
				children: [
					w("b", {
						class: "cut",
						dir: "auto",
						children: d
					}),
					u > 0 && w("span", {
						class: "count",
						children: [u, w("span", {
							class: "unseen",
							children: [" ", J("line.unread", { count: u })]
						})]
					}),
					w(q, {
						channel: l,
						bare: !0
					}),
					b && w("span", {
						class: "overdue",
						children: J("line.overdue")
					}),
					c && w("span", {
						class: `invited ${c}`,
						children: J(`invite.${c}`)
					}),
					n && _
				]
			}),
			w("span", {
				class: "time",
				children: a && !n ? G(y) : i && w(dh, { at: i.at })
			}),
			!n && _
		]
	}) });
}
function dh({ at: e }) {
	let n = Math.floor(A(e) / 60);
	return n < 1 ? w(t, { children: J("line.now") }) : n < 60 ? w(t, { children: J("line.minutes", { minutes: n }) }) : w(t, { children: c(e, C.value) === 0 ? se(e) : lr(e, C.value) });
}
// src/desk/list/Lines.tsx
var fh = 8e3, ph = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function mh({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = _h(e), { value: o } = e.offers;
	return w("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			w("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			w(tl, {
				desk: e,
				onCommands: t
			}),
			w("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && mo(o[0], "notify.offer")
			}),
			w(hh, { desk: e }),
			w(nl, { desk: e }),
			w("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: o.map((t, n) => w(ho, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			w("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					$.map((t) => (t === "waiting" || r[t].length > 0) && w(gh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					w(gl, { desk: e }),
					w(gm, { desk: e }),
					w(eh, { desk: e })
				]
			})
		]
	});
}
function hh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].filter(({ facts: e }) => es(e.value)).map(({ name: e }) => J("sheet.overdue", { name: h(e) })), ...e.workbins.unread.value.map(({ nick: e, session: t }) => J("workbin.wrote", { name: h(U(e, t)) }))];
	return w("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function gh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return w("section", {
		"aria-labelledby": i,
		class: e,
		children: [w("h2", { children: [
			w("b", {
				id: i,
				children: J(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && w("span", { children: J(ph[e]) })
		] }), w("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? w(uh, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function _h(e) {
	let t = P(!1), n = T(e.order.peek()), r = T(void 0), { value: i } = e.order;
	n.current = t.value ? ch(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return N(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, fh), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var eg = 2, tg = ({ frame: e }) => e.op === "send" || e.op === "note";
function ng({ desk: e }) {
	let { value: n } = e.own, r = n?.load ?? n?.busy ?? 0, i = n?.work?.map(({ work: e, weight: t }) => `${h(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(tg).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, eg);
	return w(t, { children: [
		n && w("span", { children: [
			w("b", { children: r }),
			" ",
			J(r === n.busy ? "status.room" : "status.load", { capacity: n.capacity ?? 0 })
		] }),
		i && w("span", {
			class: "cut",
			children: J("status.external", { names: i })
		}),
		o.map(({ queue: e, waiting: t, longest_since: n }) => w("span", { children: [
			y(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: n ? G(A(n)) : ""
			}) : J("status.nobody")
		] }, e)),
		!le.value && w(t, { children: [a > 0 && w("span", { children: J("status.unsent", { count: a }) }), w("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		tc.value && Q.value !== "off" && w("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function rg({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = U(i, r), u = s ? J("workbin.wrote", { name: h(l) }) : J("done.parked", { due: F(o) });
	return w("section", {
		class: "sheet wide preview-sheet",
		"aria-label": J("sheet.title", { name: l }),
		children: [
			w("header", { children: [
				w("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				w(q, { channel: c.channel }),
				w("span", {
					class: "soft cut grow",
					children: E(a)
				})
			] }),
			w(od, { session: r }, c.last_activity),
			w("div", {
				class: "done row",
				children: [
					w("span", {
						class: "grow",
						children: n ? u : J("workbin.gone")
					}),
					n && w(K, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: J("workbin.resume")
					}),
					w(K, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: J("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function ig({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? hl(e)[0], r = e.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [i] = e.offers.value;
	return i ? w("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: w("div", {
			class: "empty",
			children: [
				w(ag, {}),
				w("h2", { children: mo(i, "title.offer") }),
				w("p", { children: J("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : w("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: w("div", {
			class: "empty",
			children: [
				w(ag, {}),
				w("h2", { children: r ? J("empty.queued", { count: r }) : J(n || r === void 0 ? "empty.some" : "empty.nobody") }),
				w("p", { children: J(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && w(K, {
					primary: !0,
					onClick: () => {
						pc(), e.go("ready");
					},
					children: J("own.go")
				})
			]
		})
	});
}
var ag = () => w("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		w("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		w("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		w("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		w("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		w("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), og = 10, sg = 3e4, cg = class {
	constructor(e) {
		this.resource = new ft(() => this.read()), this.entries = x(() => this.resource.data.value?.entries ?? []), this.count = x(() => this.resource.data.value?.count ?? 0), this.hasMore = x(() => !!this.resource.data.value?.cursor), this.pages = 1, this.unsubscribe = () => {}, this.counted = x(() => e.value?.follow_ups ?? 0);
	}
	start() {
		this.unsubscribe = this.counted.subscribe(() => void this.resource.load()), this.poll = setInterval(() => document.hidden || void this.resource.load(), sg);
	}
	stop() {
		this.unsubscribe(), clearInterval(this.poll), this.resource.cancel();
	}
	showMore() {
		this.pages += 1, this.resource.load();
	}
	remove(e) {
		let { value: t } = this.resource.data, n = t?.entries.filter((t) => t.session !== e) ?? [];
		t && (this.resource.data.value = {
			...t,
			entries: n,
			count: t.count - t.entries.length + n.length
		});
	}
	async read() {
		let e = {
			entries: [],
			count: 0,
			cursor: ""
		};
		for (let t = this.counted.peek() > 0 ? this.pages : 0; t > 0; --t) {
			let t = await z("GET /v1/follow-ups", { query: {
				cursor: e.cursor,
				limit: og
			} });
			if (e.entries.push(...t.entries), e.count = t.count, e.cursor = t.cursor ?? "", !e.cursor) break;
		}
		return e;
	}
}, lg = 10, ug = 3e4, dg = [200, 2e3], fg = class {
	constructor() {
		this.resource = new ft(() => this.read()), this.listings = x(() => this.resource.data.value ?? []), this.unread = x(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = R(""), this.pages = new Map(), this.timers = [];
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), ug);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = dg.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!L.peek()?.services.some(it)) return [];
		n.value = (await z("GET /v1/workbins", {})).workbins;
		let e = n.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await z("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: lg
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
async function pg(e) {
	await tt() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var mg = class {
	constructor(e, t, n) {
		this.to = R("all"), this.fresh = R(void 0), this.past = R(null), this.dialog = R(null), this.seen = R(0), this.next = _o, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (n) => {
				n.type === "closed" && n.why === "asked" && n.by === void 0 && t.rechecks?.soon(e);
				let r = n.type === "message_redacted" && n.field ? this.model.eventList : [n];
				this.next = r.reduce((e, n) => ts(e, n, t.agent), this.next);
			}
		}), this.facts = x(() => this.model.events.value.length ? this.next : _o), I(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = x(() => this.news().length);
	}
	get name() {
		return U(this.facts.value.nick, this.session);
	}
	draft(e) {
		return oa(this.store, `session.${this.session}.draft.${e}`);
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
		let { value: e } = this.facts, t = tr(e.service);
		return X(e) && !!(t?.async || t?.leave_message && e.data["system.deferred"]);
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = I(() => {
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
			(o.type === "attachment_pending" || dn(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, hg = 2e3, gg = class {
	constructor() {
		this.all = R([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? en.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - en.now() + hg);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, hg);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, _g = 500, e_ = 20, t_ = 6e4, n_ = 5e3;
async function r_(e) {
	let t = { session: e.session };
	try {
		for (let n = 0, r = 0; n < e_; n += 1) {
			let { events: n, more: i, next: a } = await z("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: _g,
					wait: 0
				}
			});
			if (e instanceof on && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof gt && e.code === "session_erased";
	}
}
var i_ = class {
	constructor(e) {
		this.allAt = Date.now(), this.desk = e;
	}
	async now(e) {
		let t = this.desk.conversations.peek().get(e);
		t?.facts.peek().phase === "done" && await r_(t.model) && this.desk.closeErased(e);
	}
	soon(e) {
		setTimeout(() => void this.now(e), n_);
	}
	allFinished() {
		if (!(Date.now() - this.allAt < t_)) {
			this.allAt = Date.now();
			for (let e of this.desk.order.peek().finished) this.now(e);
		}
	}
}, a_ = 6048e5, o_ = 3e4;
function s_(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > a_ && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, o_);
}
// src/desk/state/desk.ts
var c_ = 10, l_ = 3e3, u_ = 300, d_ = class {
	constructor(e, t = null) {
		this.conversations = R(new Map()), this.own = R(null), this.wanted = R(null), this.board = R(null), this.trouble = R(""), this.chosen = R(null), this.current = x(() => this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new gg(), this.offers = this.offered.all, this.workbins = new fg(), this.followUps = new cg(this.board), this.preview = R(null), this.newMessage = R(null), this.pulling = R(new Set()), this.since = Date.now(), this.rechecks = new i_(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new rr("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new rr("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new ut(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = sh(() => oh([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(I(() => this.tab.set("chosen", this.chosen.value)), I(() => this.keepFinished(this.order.value.finished)), I(() => this.read()), ms.subscribe((e) => void (e && this.rechecks.allFinished())), I(() => {
			ms.value && o(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.only || this.followUps.start(), this.ends.push(this.chosen.subscribe((e) => void (e && tt()))), s_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.followUps.stop(), this.socket.stop();
	}
	time() {
		return en.now();
	}
	get isSettled() {
		return Date.now() - this.since > l_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		rt(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	showPreview(e) {
		rt(() => {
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
				await cn("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: V() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = cr(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = $.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: V(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await cn("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof gt && (this.trouble.value = W(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), rt(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeErased(e) {
		this.close(e);
		for (let t of this.store.keys(`session.${e}.`)) this.store.remove(t);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && ms.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), u_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new mg(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = I(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = W(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), pg(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), l_);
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
		else if (e.refused?.code === "session_erased" && e.refused.session) this.closeErased(e.refused.session);
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			!this.chosen.value && !this.preview.value && this.choose(e.session, !1), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, c_));
		for (let t of e.slice(c_)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function f_({ desk: e }) {
	let t = P(null), n = P(!1), r = P(null), i = P(!1), a = P(!0), { value: o } = e.current, { value: s } = e.preview, c = v(() => ({
		showCommands: () => t.value = t.value ? null : _f(e, c),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), l = O((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return N(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : fo(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), rp(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), N(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), w(ht, {
		page: "",
		socket: e.socket,
		status: w(ng, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			w("main", {
				class: a.value ? "shows-list" : "",
				children: [
					w(mh, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					o ? w("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [w(lf, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => c.showPerson()
						}), w(cm, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s && "reason" in s ? w(mm, {
						desk: e,
						entry: s
					}, s.session) : s ? w(rg, {
						desk: e,
						entry: s
					}, s.session) : w(ig, { desk: e }),
					w(pp, { desk: e })
				]
			}),
			t.value && w(dp, {
				all: t.value,
				customer: o?.name ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? c.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && w(ea, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: o.name
				} : void 0,
				actions: w(li, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${fn("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			w(fp, { desk: e }),
			n.value && w(sp, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var p_ = document.getElementById("page");
await ee(navigator.languages, or), p_ && tn(w(
	// src/desk/Page.tsx
	function() {
		let e = H.value?.agent, { value: t } = um, n = v(() => H.value ? new d_(H.value, t) : null, [e, t]);
		return N(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : mc(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? w(dm, {
			desk: n,
			session: t
		}, t) : w(f_, { desk: n }, e) : w(hn, {});
	},
	{}
), p_);
