import { $ as e, $n as t, $t as n, A as r, At as i, B as a, Bn as o, C as s, Cn as c, Ct as l, D as u, Dt as d, E as f, F as p, Fn as m, Ft as h, G as g, Gn as _, Gt as v, H as y, Hn as b, Ht as x, I as S, In as C, It as w, Jt as T, K as E, Kn as D, Kt as O, L as k, Lt as A, Mt as ee, N as te, Nn as ne, Nt as re, O as ie, On as ae, Ot as oe, P as se, Pn as ce, Pt as le, Q as ue, R as de, Rn as fe, Rt as pe, S as me, Sn as he, St as ge, Tn as j, Tt as _e, U as et, Un as M, Ut as N, V as tt, Vn as nt, Wn as P, Wt as rt, Xn as it, Xt as at, Y as ot, Yn as F, Yt as I, _ as st, _n as ct, _t as lt, a as ut, an as dt, b as ft, bn as pt, bt as mt, c as ht, cn as gt, d as _t, en, er as L, fn as tn, g as nn, gt as rn, h as an, hn as R, ht as on, in as z, j as sn, jt as cn, k as ln, kn as un, kt as B, l as dn, ln as fn, m as pn, mt as mn, o as hn, on as gn, ot as _n, pt as er, q as tr, qn as nr, qt as rr, s as ir, st as ar, tn as V, tr as or, tt as sr, v as H, w as U, wn as cr, wt as lr, x as ur, xn as dr, yn as fr, z as W, zn as G } from "./shared.js";
import { C as pr, S as K, _ as mr, a as hr, b as gr, d as _r, f as ei, g as ti, h as ni, m as ri, n as ii, o as ai, p as oi, r as si, s as ci, t as li, u as ui, v as di, x as fi, y as pi } from "./channels.js";
import { i as mi, n as hi, o as gi, r as _i, s as ea, t as ta } from "./contacts.js";
import { n as na, t as ra } from "./labels.js";
import { D as ia, E as aa, O as oa, T as sa, _ as ca, a as la, c as ua, g as da, i as fa, k as pa, m as ma, n as ha, r as ga, s as _a, t as eo, v as to, w as no, x as ro, y as io } from "./talk.js";
// src/desk/i18n.ts
var q = m({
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
	"followUp.email_bounced": "The email address was rejected. The customer sees your reply only if they return to the chat.",
	"followUp.email_failed": "The last email could not be sent. If your reply fails too, the conversation is listed again.",
	"followUp.session_open": "A later conversation with this customer is open. A reply there resolves this entry.",
	"followUp.unconfigured": "The customer cannot be reached: the channel no longer exists, or the unit has no service.",
	"followUp.opted_out": "The customer cannot be reached: they have opted out of messages on this channel.",
	"followUp.blocked": "The customer cannot be reached while they are blocked.",
	"followUp.reply_window_closed": "The customer cannot be reached: the reply window has closed, and the channel has no template.",
	"workbin.order": "due first",
	"workbin.more": "Show more",
	"workbin.unread": "New",
	"workbin.resume": "Resume",
	"workbin.resumeWhom": "Resume {name}",
	"workbin.attention": "This parked conversation has a new message or a failed reply.",
	"workbin.wrote": "{name} wrote in a parked conversation.",
	"workbin.gone": "This conversation is no longer in the workbin.",
	"workbin.colleague": "Show an agent's workbin",
	"thread.title": "Earlier in this thread",
	"tags.title": "Conversation tags",
	"tags.add": "Add tag",
	"line.overdue": "Overdue",
	"sheet.overdue": "The reply to {name} is overdue."
}, { de: () => ce(() => import("./desk-de.js"), [], import.meta.url) }), J = {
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
], oo = new gt("localStorage", "holdfast.desk."), so = _(oo.get("keys") ?? {}), Y = (e) => so.value[e] ?? J[e];
function co(e, t) {
	let n = Object.keys(J);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = so.value;
	return so.value = t && t !== J[e] ? {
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
	let r = Object.keys(J).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function po({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return q("why.preferred");
	let i = at(r);
	return [
		t > 1 ? q("why.first", {
			count: t,
			idle: j(n)
		}) : q("why.only"),
		i && q("why.skills", { skills: i }),
		e > 1 && q("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function X({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return q(`offer.${e}`, { name: t ? C(A(t)) : q("offer.colleague") });
	let a = H(n, r);
	return q(i, { name: i === "title.offer" ? a : C(a) });
}
function mo({ offer: t, rings: n, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m, channel: h } = t, g = t.note || t.summary || t.first, _ = Date.parse(d), v = Math.max(0, Math.ceil((_ - S.value) / 1e3)), y = H(a, t.session), b = [o && I(o), O(s)].filter((e, t, n) => e && n.indexOf(e) === t), x = u.map(A).join(", "), T = w("span", {
		class: "left",
		children: [v, w("span", {
			class: "unseen",
			children: [" ", q("offer.left")]
		})]
	}), E = w("div", {
		class: "tide",
		style: { "--t": (_ - S.value) / Math.max(1, _ - f) }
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
						children: y
					}), w("p", {
						class: "row small-text soft",
						children: [h ? w(K, { channel: h }) : w(le, { size: "small" }), w("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), T]
			}),
			p && w("b", { children: X(t, "title.offer") }),
			g && w("p", {
				class: "first",
				dir: "auto",
				title: g,
				children: g
			}),
			l && w("p", {
				class: "small-text",
				children: q("offer.afterwards")
			}),
			!l && !p && (c || x) && w("p", {
				class: "small-text soft",
				children: [
					c && q("offer.waits", { time: j(k(c)) }),
					" ",
					x && q("offer.before", { names: C(x) })
				]
			}),
			m && !p && w("p", {
				class: "small-text soft why-me",
				children: [
					w("b", { children: q("why.title") }),
					" ",
					po(m)
				]
			}),
			w("div", {
				class: "row",
				children: [w(W, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						q("offer.accept"),
						" ",
						w("kbd", { children: Y("accept") })
					]
				}), w(W, {
					onClick: i,
					children: q("offer.decline")
				})]
			}),
			E
		]
	}) : w("li", {
		class: "offer brief",
		"data-reservation": t.reservation,
		children: [
			w("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), g].filter(Boolean).join("\n"),
				children: p ? `${q(`invite.${p}`)}: ${y}` : y
			}),
			w(K, {
				channel: h,
				bare: !0
			}),
			T,
			w(W, {
				small: !0,
				"aria-label": q("offer.acceptWhom", { name: y }),
				onClick: r,
				children: q("offer.accept")
			}),
			w(W, {
				bare: !0,
				small: !0,
				iconLabel: q("offer.declineWhom", { name: y }),
				icon: e,
				onClick: i
			}),
			E
		]
	});
}
function ho(e, t, n) {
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
var go = {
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, _o = (e) => e.overdue !== null && Z(e);
function es(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...go,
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
		case "joined": return os(e, t.party, n);
		case "left": return ss(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: ds(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return cs(e, t);
		case "notice": return us(e, t);
		case "attachment_pending": return cs(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return ns(e, t.of, t.text, t.seq);
		case "message_deleted": return ns(e, t.of, "");
		case "message_redacted": return t.field ? e : rs(e, t);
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
			data: fs(e.data, t.set, t.removed)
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
		case "assigned": return is(e, t, n);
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
			return t.agent === n ? ts(r, t.at) : r;
		}
		case "stopped": return ts(e, t.at);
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
		case "reply_deadline_missed": return as(e, t, n);
		default: return t.type, e;
	}
}
var ts = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, ns = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function rs(e, { of: t, ranges: n }) {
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
function is(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function as(e, t, n) {
	let r = {
		...e,
		...ho(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? ts(r, t.at) : r;
}
function os(e, t, n) {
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
function ss(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? ts(o, r) : o;
}
function cs(e, t) {
	let n = ls(e, t);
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
function ls(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function us(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : ns(e, t.attachment, t.name);
	if (t.kind === "file") return cs(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return sn(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = ds(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function ds(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function fs(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var ps = _(document.hasFocus()), ms = () => {
	ps.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ms);
document.addEventListener("visibilitychange", ms);
// src/desk/alarm/bell.ts
var hs = 3, gs = 120, _s = [[659, 0], [880, .16]], ec = _(!1), Q = null;
function tc() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		ec.value = !1;
	}), ec.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function nc(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function rc(e, t) {
	tc();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), gs); i += hs) for (let [e, a] of _s) r.push(nc(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ic(e) {
	tc(), nc(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var ac = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${h}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, oc = {
	calm: ac("#0b5f74", "#fff"),
	unread: ac("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: ac("#d23a2b", "#fff")
};
function sc(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== oc[e] && (n.href = oc[e]);
}
// src/desk/alarm/tabs.ts
var cc = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = R(), this.looked = new Set(), this.ended = new AbortController();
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
}, lc = 1e4, uc = new gt("localStorage", "holdfast.desk."), dc = {
	off: 0,
	low: .06,
	full: .25
}, $ = _(uc.get("loudness") ?? "full");
function fc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function pc(e) {
	let t = new cc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, tc, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? rc(r, dc[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? mc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = P(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = M(() => [...e.conversations.value.values()].filter((t) => !ps.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = P(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > lc && (c = Date.now(), ic(dc[$.peek()])), s = n;
	}), u = M(() => [...e.conversations.value.values()].filter(({ facts: e }) => _o(e.value)).length), d = u.peek(), f = P(() => {
		u.value > d && e.isSettled && t.isFirst && ic(dc[$.peek()]), d = u.value;
	}), p = P(() => {
		let [t] = e.offers.value;
		if (t) return sc("rings", X(t, "title.offer"));
		let n = o.value;
		sc(n ? "unread" : "calm", n ? q("title.unread", { count: n }) : q("title.calm"));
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
function mc(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = X(e, "notify.offer");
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
var hc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function gc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? q(t[e]) : e;
}
var _c = () => x.value?.reasons.length ? x.value.reasons : hc;
function el({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? q("own.ready") : q("own.notReady")}${!i && n?.reason && !r ? `: ${gc(n.reason)}` : ""}`;
	return w("header", { children: [
		w("span", {
			class: "own",
			children: [w(W, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: q(i ? "own.rest" : "own.go"),
				onClick: () => {
					fc(), e.go(i ? "not_ready" : "ready");
				},
				children: [w("span", { class: `dot ${i && a ? "on" : ""}` }), w("span", {
					class: "cut",
					children: a || !n ? w("b", { children: o }) : q("own.unsure", { state: o })
				})]
			}), w(nn, {
				label: q("own.menu"),
				icon: sr,
				children: [w(W, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: q("own.ready")
				}), _c().map((t) => w(W, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						q("own.notReady"),
						": ",
						gc(t)
					]
				}, t))]
			})]
		}),
		w("span", { class: "grow" }),
		w(W, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: l,
			onClick: t,
			children: [w("span", {
				class: "unseen",
				children: q("commands.title")
			}), w("kbd", { children: Y("commands") })]
		})
	] });
}
function tl({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : w("div", {
		class: "no-answer",
		role: "alert",
		children: [w("p", { children: q("own.noAnswer") }), w(W, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: q("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var nl = "agent ", rl = "queue ", il = "step ";
function al(e) {
	let { value: t } = x;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: rl + e,
		label: O(e),
		group: q("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== z.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: nl + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(O).join(", ")].filter(Boolean).join(" · "),
		group: q("transfer.colleague")
	})), i = (T(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: il + e,
		label: t,
		group: q("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var ol = "transfer";
function sl({ one: e }) {
	let t = G(""), n = G(""), r = e.draft("transfer"), i = G(!0), o = al(e.facts.value.service), s = o.some(({ value: e }) => e.startsWith(il)), c = (a) => {
		let s = new FormData(a), c = String(s.get("target") ?? "").trim(), l = la(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => C(e)).slice(0, 8);
			n.value = q("transfer.unknown", {
				name: C(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(il) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(nl) ? { agent: e.slice(6) } : { queue: e.slice(6) };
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
		id: ol,
		label: q("transfer.go"),
		icon: oe,
		worded: !0,
		form: !0,
		children: w("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!x.value && w(a, {
					label: q("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: q("transfer.queue")
					}, {
						value: "agent",
						label: q("transfer.colleague")
					}]
				}),
				w(ga, {
					name: "target",
					label: q(s ? "transfer.toOrStep" : x.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				la(o, t.value)?.value.startsWith(il) && w("label", {
					class: "row",
					children: [w("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), q("transfer.return")]
				}),
				w(a, {
					label: q("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				w(W, {
					type: "submit",
					primary: !0,
					children: q("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var cl = "finish";
function ll({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = G(""), o = function(e) {
		return (x.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: rr(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = la(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => C(e)).slice(0, 8);
			i.value = q("finish.unknown", {
				name: C(n),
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
		children: [w("h2", { children: q("finish.title") }), w("form", {
			id: cl,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				w(ga, {
					name: "disposition",
					label: q("finish.result"),
					choices: o,
					text: s.value,
					hint: r && rr(r),
					onText: (e) => {
						s.value = e, i.value = "";
					},
					trouble: i.value
				}),
				w(a, {
					label: q("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				w(W, {
					type: "submit",
					icon: ot,
					disabled: l,
					children: [
						l ? ne("talk.sending") : q("finish.go"),
						" ",
						w("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function ul(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: q(`colleague.${e}Whom`, { name: A(r) }),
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
function dl({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return w("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": A(t.agent),
		children: ul(e, t).map(({ name: e, label: t, run: r }) => w(W, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: q(`colleague.${e}`)
		}, e))
	});
}
function fl({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = ua(r);
	return w("li", { children: [
		w(de, { icon: ue }),
		w("span", {
			class: "grow cut",
			children: i
		}),
		w("span", {
			class: "small-text soft",
			children: q(`people.invited.${n}`)
		}),
		Z(e.facts.value) && w(W, {
			bare: !0,
			small: !0,
			"aria-label": q("colleague.cancelWhom", { name: i }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: q("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var pl = 10;
function ml(e) {
	let t = x.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function hl({ desk: e }) {
	let t = ml(e);
	return w(L, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = q("pull.title", { queue: O(n) });
		return w("section", {
			"aria-label": i,
			children: [w("h2", { children: [
				w("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && w("span", { children: q("list.longest") })
			] }), w("ul", { children: r.slice(0, pl).map((t) => w(gl, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function gl({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = H(n, t);
	return w("li", {
		class: "takeable",
		children: [w("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				w(ue, {}),
				w("span", {
					class: "name",
					children: [
						w("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						w(K, {
							channel: a,
							bare: !0
						}),
						i && w("span", {
							class: "overdue",
							children: q("line.overdue")
						})
					]
				}),
				w("span", {
					class: "time",
					children: j(k(r))
				})
			]
		}), w(W, {
			bare: !0,
			small: !0,
			"aria-label": q("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: q("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var _l = ({ state: e }) => e === "signed_out";
function eu(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !_l(e)).map(tu),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: O(e),
				hint: q("transfer.queue"),
				target: { queue: e },
				status: q("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(_l).map(tu)
	];
}
function tu(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [at(r), i.map(O).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: nu(e),
		disabled: _l(e)
	};
}
function nu({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? q("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${q(e === "ready" ? "own.ready" : "own.notReady")} · ${q("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function ru(e) {
	return e.code === "not_signed_in" ? q("invite.notSignedIn") : e.code === "at_capacity" ? q("invite.atCapacity") : U(e);
}
// src/desk/collaboration/InviteDialog.tsx
var iu = ["consult", "conference"], au = 50, ou = 3e3;
function su({ one: e, onClose: n }) {
	let r = G(""), i = G(""), o = G("consult"), s = e.draft("invite"), { busy: c, error: l, run: d } = me(ru);
	t(() => {
		rt();
		let e = setInterval(rt, ou);
		return () => clearInterval(e);
	}, []);
	let p = e.facts.value, m = fa(eu(x.value, p, z.value?.agent ?? ""), r.value).slice(0, au), h = m.filter(({ disabled: e }) => !e), g = h.find(({ value: e }) => e === i.value) ?? (r.value.trim() ? h[0] : void 0), _ = async ({ target: t }) => {
		let r = {
			id: R(),
			...t,
			mode: o.value,
			...s.value.trim() ? { note: s.value.trim() } : {}
		};
		await d(() => dt("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (s.value = "", n());
	};
	return w(f, {
		title: q("invite.long"),
		action: q("invite.go"),
		disabled: !g || c.value,
		error: l.value,
		onSubmit: () => g && void _(g),
		onClose: n,
		children: [
			w(a, {
				label: q("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => r.value = e.value
			}),
			w("fieldset", {
				class: "options",
				children: [w("legend", {
					class: "unseen",
					children: q("invite.whom")
				}), w("div", {
					class: "scrolls",
					children: [m.map((e) => w(u, {
						name: "invitee",
						value: e.value,
						checked: e === g,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => i.value = e.value,
						children: e.label
					}, e.value)), m.length === 0 && w("p", {
						class: "soft",
						children: pt("choose.none")
					})]
				})]
			}),
			w("fieldset", {
				class: "options",
				children: [w("legend", { children: q("invite.mode") }), iu.map((t) => w(u, {
					name: "mode",
					value: t,
					checked: o.value === t,
					detail: q(`invite.${t}Hint`, { name: C(e.name) }),
					onSelect: () => o.value = t,
					children: q(`invite.${t}`)
				}, t))]
			}),
			w(a, {
				label: q("invite.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var cu = 36e5, lu = 8, uu = 720 * cu;
function du(e) {
	let t = new Date(e + 2 * cu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(lu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var fu = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function pu({ one: e }) {
	let t = e.isPending("park");
	return w("section", {
		class: "park",
		"aria-label": q("park.go"),
		children: [w("p", {
			class: "small-text soft",
			children: q("park.hint")
		}), w("div", {
			class: "row",
			children: [du(S.value).slice(0, 2).map((n, r) => w(W, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": q("park.until", { due: c(n, S.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: c(n, S.value)
			}, r)), w(W, {
				small: !0,
				icon: tr,
				iconLabel: q("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function mu({ one: e, onClose: t }) {
	let r = D(() => tn.now(), []), i = (T(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, o = G(fu(r + i)), s = e.draft("park"), l = en.value.map(({ workbin: e }) => ({
		value: e,
		label: n(e)
	}));
	return w(f, {
		title: q("park.long"),
		action: q("park.go"),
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
				label: q("park.due"),
				type: "datetime-local",
				required: !0,
				min: fu(r + 6e4),
				max: fu(r + uu),
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			w("div", {
				class: "row presets",
				children: du(r).map((e, t) => w(W, {
					small: !0,
					onClick: () => o.value = fu(e),
					children: c(e, r)
				}, t))
			}),
			l.length > 0 && w(a, {
				label: q("park.workbin"),
				name: "workbin",
				choices: l
			}),
			w(a, {
				label: q("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: q("park.route")
				}, {
					value: "close",
					label: q("park.close")
				}]
			}),
			w(a, {
				label: q("park.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var hu = 5;
async function gu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < hu && (i === 0 || r); i += 1) {
		let i = await V("GET /v1/threads/{thread}", {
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
function _u({ one: e, thread: t }) {
	let { data: n } = s(() => gu(t, e.session), e.session);
	return n.value?.length ? w("nav", {
		class: "thread row",
		"aria-label": q("thread.title"),
		children: [w("span", {
			class: "small-text soft",
			children: q("thread.title")
		}), n.value.map((t) => w(W, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				ae(t.started),
				" ",
				un(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function ed({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? w("p", {
		class: "done",
		children: q("done.taking", { name: C(n) })
	}) : i === "wrap-up" ? w("div", {
		class: "done row",
		children: [w("span", {
			class: "grow",
			children: q("done.file")
		}), w(W, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: q("finish.go")
		})]
	}) : w(td, {
		desk: e,
		one: t
	});
}
function td({ desk: e, one: { session: n, facts: r } }) {
	let { disposition: i, parked: a, nick: o } = r.value, s = e.workbins.find(n)?.unread, l = i ? q("done.as", { result: C(rr(i)) }) : q("done.done"), u = F(null);
	t(() => {
		document.activeElement === document.body && u.current?.querySelector("button")?.focus();
	}, []);
	let d = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return w("div", {
		ref: u,
		class: "done row",
		children: [
			w("span", {
				class: "grow",
				children: a ? q("done.parked", { due: c(a.due) }) : s ? q("workbin.wrote", { name: C(H(o, n)) }) : l
			}),
			d && w(W, {
				primary: !0,
				onClick: () => e.choose(d.session),
				children: q("done.next", { name: C(d.name) })
			}),
			w(W, {
				onClick: () => e.close(n),
				children: q("done.close")
			}),
			(a || s) && w(W, {
				disabled: e.pulling.value.has(n),
				onClick: () => void e.pull(n),
				children: q("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var nd = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : _a(e, t);
		case "concluded": return e.agent === z.value?.agent ? null : _a(e, t);
		case "disposition": return _a({
			...e,
			code: rr(e.code)
		}, t);
		default: return _a(e, t);
	}
};
// src/desk/sheet/More.tsx
function rd({ one: e, isServing: t }) {
	return w(nn, {
		label: q("more.title"),
		icon: on,
		children: [t && w(W, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: q("more.close")
		}), w(W, {
			bare: !0,
			onClick: () => e.leave(),
			children: q(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function id({ one: e, past: t }) {
	return w(L, { children: [w("p", {
		class: "notice quiet",
		children: [w("span", {
			class: "grow",
			children: q("past.title", {
				service: I(t.service),
				day: he(t.started)
			})
		}), w(W, {
			small: !0,
			onClick: () => e.past.value = null,
			children: q("past.back")
		})]
	}), w(ad, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function ad({ session: e, through: n }) {
	let r = G(null), i = G("");
	return t(() => (eo(e, n).then((e) => r.value = e, (e) => i.value = e instanceof fn ? U(e.details) : String(e)), () => r.peek()?.dispose()), [e]), r.value ? w(li, {
		model: r.value,
		describe: nd
	}) : w("p", {
		class: "roll waits",
		role: "status",
		children: i.value || q("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var od = (e) => JSON.parse(e);
function sd({ name: e }) {
	return w("p", {
		class: "row grow",
		children: [w(ar, {}), w("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function cd({ file: t }) {
	return t.value ? w("div", {
		class: "row attached",
		children: [w(sd, { name: od(t.value)[1] }), w(W, {
			bare: !0,
			small: !0,
			iconLabel: q("responses.noFile"),
			icon: e,
			onClick: () => t.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ld = {
	choices: 5,
	letters: 24
};
function ud(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ld.choices && n.every((e) => e.length <= ld.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function dd({ shown: t, lines: n, isOpen: r }) {
	let i = ud(t.value, n.value);
	return !i && !r.value ? null : w("div", {
		class: "beside",
		children: [t.value && i ? w(io, { content: i }) : w("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": q("choices.lines"),
			placeholder: q("choices.lines"),
			value: n.value,
			ref: (e) => {
				e && !n.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				n.value = e.value;
			}
		}), w(W, {
			bare: !0,
			small: !0,
			iconLabel: q("choices.drop"),
			icon: e,
			onClick: () => {
				t.value = "", n.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var fd = "responses";
function pd({ finder: e, customer: n, channel: r, onTake: i }) {
	let a = F(null), o = e.found.value, s = e.at.value;
	if (t(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [s]), !o) return null;
	let c = o[s];
	return w("div", {
		class: "responses",
		children: [w("div", {
			id: fd,
			ref: a,
			role: "listbox",
			"aria-label": q("responses.title"),
			class: "found",
			children: [o.map((t, n) => w("div", {
				id: `${fd}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === s,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: i,
				children: [w("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), w("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !o.length && w("p", {
				class: "soft",
				children: q("responses.none")
			})]
		}), c && w(md, {
			one: c,
			customer: n,
			channel: r
		})]
	});
}
function md({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && fi(e, t, i.capabilities);
	return w("div", {
		class: "preview",
		children: [
			w("p", {
				class: "small-text soft",
				children: q("responses.seen", { name: r })
			}),
			!a && w("div", {
				class: "message mine last",
				children: w("div", {
					class: "what",
					children: [
						w(ro, {
							text: t ? oa(e, t) : e,
							markdown: !i
						}),
						t && w(io, { content: t }),
						n && w(sd, { name: n })
					]
				})
			}),
			i && w(pi, {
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
					q("commands.choose"),
					" ",
					w("kbd", { children: "Enter" }),
					" ",
					q("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var hd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, gd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), _d = class {
	constructor(e) {
		this.found = _(null), this.at = _(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await V("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function ef(e, { text: n, shown: r, file: i, isOn: a }) {
	let o = D(() => new _d(e), [e]), s = a ? hd(n.value) : null;
	return t(() => o.look(s), [o, s]), D(() => {
		let e = !1, t = !1, s = async () => {
			e = !0, o.look(hd(n.peek()));
			let a = await o.take();
			a && (n.value = gd(n.peek(), a.text), r.value = a.content ? JSON.stringify(a.content) : "", a.file && (i.value = JSON.stringify([a.name, a.file]))), a && t && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, t = !1;
		};
		return {
			finder: o,
			take: s,
			onKey: (r) => {
				let i = o.found.peek();
				if (!a || hd(n.peek()) === null || i?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[r.key];
				if (c) o.move(c);
				else if (ia(r)) e ? t = !0 : s();
				else return !1;
				return r.preventDefault(), !0;
			}
		};
	}, [
		o,
		n,
		r,
		i,
		a
	]);
}
// src/desk/sheet/Write.tsx
function tf({ desk: t, one: n, name: r, channel: i }) {
	let { audience: a } = n.facts.value, o = a !== "all", s = o ? "staff" : n.to.value, c = s === "staff", l = C(r), u = G(!1), d = n.draft(s), [f, p, m] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: h, take: g, onKey: _ } = ef(n.session, {
		text: d,
		shown: f,
		file: m,
		isOn: !c
	}), v = h.found.value, y = n.draft("quote"), b = ai(i), x = c ? null : b, S = i?.templates.length && !c ? () => n.dialog.value = "template" : void 0, T = c ? void 0 : ud(f.value, p.value), E = n.canPark && !c && !x, D = F(!1), O = () => {
		D.current = !0, document.querySelector("#write")?.form?.requestSubmit(), D.current = !1;
	};
	return it(() => {
		o && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [o, d.value]), w("div", {
		class: "writes",
		children: [
			x && w(mr, {
				obstacle: x,
				onTemplate: S
			}),
			v && w(pd, {
				finder: h,
				customer: l,
				channel: i,
				onTake: () => void g()
			}),
			w(aa, {
				id: "write",
				class: c ? "whispers" : "",
				draft: d,
				onKey: (e) => _(e) ? !0 : x && ia(e) ? (e.preventDefault(), !0) : !E || e.isComposing || fo(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), O(), !0),
				list: v?.length ? {
					id: fd,
					row: `${fd}-${h.at.value}`
				} : void 0,
				disabled: x === "optedOut",
				focus: t.wantsToWrite,
				hint: c ? q("write.whisperHint", { name: l }) : ne("write.hint"),
				onSend: (e) => {
					n.fresh.value = void 0;
					let t = y.value && !c ? { reply_to: Number(y.value) } : {}, r = n.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || oa(e, t) !== e ? e : `${e}
${pa(t.items.map(({ title: e = "" }) => e))}`;
					}(e, T), {
						audience: s,
						...t,
						...T ? { content: T } : {}
					});
					c || (m.value && n.model.files?.addFromResponse(...od(m.value)), D.current && n.parkAfter(r), y.value = "", m.value = "", f.value = "", p.value = "", u.value = !1);
				},
				onTyping: (e) => {
					c || t.socket.send({
						op: "typing",
						session: n.session,
						on: e
					});
				},
				before: w(L, { children: [w("div", {
					class: "row",
					children: [
						w("fieldset", {
							class: "switch",
							children: [
								w("legend", {
									class: "unseen",
									children: q("write.to")
								}),
								!o && w(nf, {
									one: n,
									to: "all",
									label: q("write.toCustomer", { name: l })
								}),
								w(nf, {
									one: n,
									to: "staff",
									label: q("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						w("span", { class: "grow" }),
						c && w("span", {
							class: "small-text soft cut",
							children: q("write.unseen", { name: l })
						})
					]
				}), y.value && !c && w("div", {
					class: "row quoting",
					children: [w(si, {
						model: n.model,
						seq: Number(y.value)
					}), w(W, {
						bare: !0,
						small: !0,
						icon: e,
						iconLabel: gr("quote.drop"),
						onClick: () => y.value = ""
					})]
				})] }),
				after: w(L, { children: [
					!c && w(dd, {
						shown: f,
						lines: p,
						isOpen: u
					}),
					!c && w(cd, { file: m }),
					i && !c && !x && w(L, { children: [w(pi, {
						channel: i,
						text: d.value,
						content: T,
						hasFile: m.value !== ""
					}), w(di, {
						channel: i,
						text: d.value,
						content: T
					})] }),
					w("div", {
						class: "row",
						children: [
							!x && w(to, {
								model: n.model,
								audience: s,
								low: !0
							}),
							!c && x !== "optedOut" && w(L, { children: [w(W, {
								bare: !0,
								small: !0,
								icon: _e,
								onClick: () => {
									v || (d.value += d.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: q("responses.open")
							}), w(W, {
								bare: !0,
								small: !0,
								iconLabel: q("choices.open"),
								icon: er,
								"aria-pressed": u.value,
								onClick: () => u.value = !u.value
							})] }),
							S && !x && w(W, {
								bare: !0,
								small: !0,
								icon: ar,
								iconLabel: gr("template.title"),
								onClick: S
							}),
							w("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !E && !x && q(c ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							E && w(W, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: O,
								children: w("span", {
									class: "cut",
									children: q("park.send")
								})
							}),
							w(W, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: x !== null,
								children: [
									c ? q("write.whisper") : ne("write.send"),
									" ",
									w(lr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && n.dialog.value === "template" && w(ri, {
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
function nf({ one: e, to: t, label: n, isOnly: r }) {
	return w("label", { children: [
		w("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && w(_n, { size: "small" }),
		w("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var rf = {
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
}, af = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? ru(e) : U(e);
function of(e) {
	let t = rf[e.frame.op];
	return ii(e) ?? (t ? q(t) : e.frame.op);
}
var sf = "conversation-tags";
function cf({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: a } = t, { service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: d, data: f } = t.facts.value, p = ci(a), m = c === "open" && d === "all", h = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: g } = t, _ = Z(t.facts.value), v = () => t.dialog.value = null, y = e.order.value.waiting.length, b = [o && I(o), s && O(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return w("section", {
		class: "sheet",
		"aria-label": q("sheet.title", { name: g }),
		children: [
			w("header", { children: [
				n && w(W, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": q("sheet.back", { count: y }),
					onClick: n,
					children: [
						w(ge, { class: "back-arrow" }),
						" ",
						y || ""
					]
				}),
				w("h2", {
					class: "cut",
					dir: "auto",
					children: g
				}),
				w(K, { channel: t.facts.value.channel }),
				pn(f) && w("span", {
					class: "left-message",
					children: q("sheet.leftMessage")
				}),
				w("span", {
					class: "soft cut grow",
					children: b.join(", ")
				}),
				_ && N() && w(W, {
					bare: !0,
					small: !0,
					icon: tt,
					title: q("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: w("span", {
						class: "word extra",
						children: q("invite.go")
					})
				}),
				_ && w(sl, { one: t }),
				t.canPark && w(W, {
					bare: !0,
					small: !0,
					icon: B,
					title: q("park.long"),
					onClick: () => t.dialog.value = "park",
					children: w("span", {
						class: "word extra",
						children: q("park.go")
					})
				}),
				c === "open" && l && w(W, {
					small: !0,
					onClick: () => t.leave(),
					children: q(`colleague.leave.${l}`)
				}),
				c === "open" && !l && w(rd, {
					one: t,
					isServing: _
				}),
				w(W, {
					small: !0,
					class: "fold",
					icon: i,
					onClick: r,
					children: q("person.title")
				})
			] }),
			w(lf, { one: t }),
			u && w(_u, {
				one: t,
				thread: u
			}),
			t.past.value ? w(id, {
				one: t,
				past: t.past.value
			}) : w(li, {
				model: a,
				describe: nd,
				canWrite: m,
				onQuote: m && p?.capabilities?.quotes ? h : void 0,
				unread: t.fresh.value,
				children: [
					w(ma, { model: a }),
					w(da, {
						model: a,
						explain: af,
						describeWrite: of,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => w(df, {
							one: t,
							entry: e
						})
					}),
					w(ca, { model: a })
				]
			}),
			w(ff, { one: t }),
			c === "open" ? w(tf, {
				desk: e,
				one: t,
				name: g,
				channel: p
			}) : w(ed, {
				desk: e,
				one: t,
				name: g,
				onFinish: r
			}),
			_ && t.dialog.value === "invite" && w(su, {
				one: t,
				onClose: v
			}),
			_ && t.dialog.value === "park" && w(mu, {
				one: t,
				onClose: v
			})
		]
	});
}
function lf({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return w(ha, {
		id: sf,
		label: q("tags.title"),
		addLabel: q("tags.add"),
		tags: t,
		available: pe(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var uf = [
	410,
	413,
	422
];
function df({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !uf.includes(a?.status ?? 0) ? w(W, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: q("pending.again")
	}) : n !== "sending" || r ? null : w(W, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: q("pending.back")
	}) : null;
}
function ff({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, email: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - S.value) / 1e3) : 0;
	return se.value ? n === "open" ? _o(e.facts.value) ? w("p", {
		class: "notice overdue",
		children: [w(re, {}), q("sheet.overdue", { name: C(e.name) })]
	}) : t ? w("p", {
		class: "notice",
		children: q("sheet.closes", { time: j(o) })
	}) : r.get(i)?.away ? w("p", {
		class: "notice quiet",
		children: [w(a ? mn : _n, {}), q(a ? "sheet.awayEmail" : "sheet.away", {
			name: C(e.name),
			email: C(a?.address ?? "")
		})]
	}) : null : null : w("p", {
		class: "notice",
		role: "status",
		children: [w(rn, {}), w("span", { children: [
			w("b", { children: q("lost.since", { time: dr(te.value) }) }),
			" ",
			q("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function pf(e) {
	let { value: t } = e.facts, n = Z(t) && N(), r = (t.phase === "open" || t.phase === "wrap-up") && pe(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: q("invite.long"),
			icon: tt,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: q("park.long"),
			icon: B,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: q("tags.add"),
			icon: d,
			key: "tag",
			run: () => st("conversation-tags")
		},
		...i.flatMap((t) => ul(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: lt
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function mf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: q(t, { name: H(i, r) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", B)), ...ml(e).map(n("pull.takeWhom", ue))];
}
// src/desk/commands/commands.ts
var hf = () => document.getElementById("write")?.focus();
function gf(e, t) {
	return [
		..._f(e, t),
		...ep(e, t),
		...tp(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !N() || ei(x.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: gr("new.title"),
				icon: E,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...mf(e)
	];
}
function _f(t, n) {
	let { value: r } = t.current;
	if (!r) return [];
	let { phase: a } = r.facts.value, o = Z(r.facts.value);
	return [
		o && {
			group: "here",
			label: q("transfer.long"),
			icon: oe,
			key: "transfer",
			run: () => st("transfer")
		},
		o && {
			group: "here",
			label: q("write.toColleagues"),
			icon: _n,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), hf();
			}(t)
		},
		(o || a === "wrap-up") && {
			group: "here",
			label: q("finish.long"),
			icon: ot,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${cl} [name="disposition"]`), n = document.getElementById(cl)?.contains(document.activeElement);
				n ? document.querySelector(`#${cl}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(n)
		},
		...pf(r),
		o && {
			group: "here",
			label: q("more.close"),
			icon: e,
			run: () => r.model.thread.post({ op: "close" })
		},
		a === "open" && {
			group: "here",
			label: q(o ? "more.leave" : "more.leaveCoaching"),
			icon: y,
			run: () => r.leave()
		},
		{
			group: "here",
			label: q("person.long"),
			icon: i,
			key: "person",
			run: () => n.showPerson()
		},
		a === "done" && {
			group: "here",
			label: q("done.close"),
			icon: e,
			run: () => t.close(r.session)
		}
	].filter((e) => e !== !1);
}
function ep(t, n) {
	let [r] = t.offers.value, i = r ? H(r.nick, r.session) : "";
	return [
		r !== void 0 && {
			group: "self",
			label: q("offer.acceptWhom", { name: i }),
			icon: ot,
			key: "accept",
			run: () => t.accept(r)
		},
		r !== void 0 && {
			group: "self",
			label: q("offer.declineWhom", { name: i }),
			icon: e,
			key: "decline",
			run: () => t.decline(r)
		},
		{
			group: "self",
			label: q("own.toggle"),
			icon: ue,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(t)
		},
		..._c().map((e) => ({
			group: "self",
			label: `${q("own.notReady")}: ${gc(e)}`,
			icon: ue,
			run: () => void t.go("not_ready", e)
		})),
		...Object.keys(dc).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: q(`sound.${e}`),
			icon: et,
			run: () => function(e) {
				$.value = e, uc.set("loudness", e), ic(dc[e]);
			}(e)
		})),
		{
			group: "self",
			label: q("keys.title"),
			icon: er,
			key: "keys",
			run: n.showKeys
		},
		{
			group: "self",
			label: q("own.signOut"),
			icon: lr,
			run: () => void gn()
		}
	].filter((e) => e !== !1);
}
function tp(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { last: n } = t.facts.value, r = n ? `, ${n.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${t.name}${r}`,
			icon: le,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: q("keys.next"),
			icon: sr,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: q("keys.previous"),
			icon: cn,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function np({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: hf,
		part: rp
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = gf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function rp() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var ip = {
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
function ap(e) {
	return e === "park" || e === "sendAndPark" ? x.value?.services.some(v) ?? !1 : e === "tag" ? pe().length > 0 : e !== "invite" || N();
}
function op({ onClose: e }) {
	let t = G(null), n = G(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : uo(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && co(r, i) ? "" : q(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return w(ie, {
		label: q("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			w("h2", { children: q("keys.title") }),
			w("dl", { children: Object.keys(J).filter(ap).map((e) => w("div", { children: [w("dt", { children: q(ip[e]) }), w("dd", { children: ao.includes(e) ? w("kbd", { children: Y(e) }) : w("button", {
				type: "button",
				"aria-label": q("keys.change", {
					command: q(ip[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: w("kbd", { children: t.value === e ? q("keys.press") : Y(e) })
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
					children: q("keys.how")
				}), w(W, {
					onClick: e,
					children: q("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var sp = [
	"here",
	"self",
	"others",
	"contacts"
], cp = {
	all: 8,
	found: 12
};
function lp(e, t) {
	let n = _t(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = _t(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function up({ all: e, customer: n, onContact: r, onClose: i }) {
	let a = G(""), o = G(0), s = F(null), { contacts: c } = ea(N() ? a.value : ""), u = c.map((e) => ({
		group: "contacts",
		label: na(e),
		detail: ra(e),
		icon: lt,
		run: () => r(e)
	})), d = [...lp(e, a.value), ...u], f = q(N() ? "commands.findContacts" : "commands.find"), p = sp.map((e) => ({
		group: e,
		rows: d.filter((t) => t.group === e).slice(0, a.value ? cp.found : cp.all)
	})).filter(({ rows: e }) => e.length), m = p.flatMap((e) => e.rows), h = (e) => {
		e && (i(), setTimeout(e.run));
	};
	return t(() => s.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o.value]), w(ie, {
		label: q("commands.title"),
		class: "palette",
		onClose: i,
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
					w("kbd", { children: "Esc" })
				]
			}),
			w("div", {
				id: "commands",
				ref: s,
				role: "listbox",
				"aria-label": q("commands.title"),
				class: "found",
				children: [p.map(({ group: e, rows: t }) => w("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [w("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? q("commands.here", { name: n }) : q(`commands.${e}`)
					}), t.map((e) => {
						let t = m.indexOf(e), { icon: n, key: r, label: i, detail: a } = e;
						return w("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === o.value,
							onPointerMove: () => o.value = t,
							onClick: () => h(e),
							children: [
								w(n, {}),
								w("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										a && w("span", {
											class: "soft small-text",
											children: a
										})
									]
								}),
								r && w("kbd", { children: Y(r) })
							]
						}, t);
					})]
				}, e)), m.length === 0 && w("p", {
					class: "group",
					children: q("commands.none")
				})]
			}),
			w("p", {
				class: "how",
				children: [w("span", { children: [
					w("kbd", { children: "↑" }),
					" ",
					w("kbd", { children: "↓" }),
					" ",
					q("commands.choose")
				] }), w("span", { children: [
					w("kbd", { children: "Enter" }),
					" ",
					q("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function dp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? w(_r, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function fp({ desk: t }) {
	return t.trouble.value ? w("p", {
		class: "toast",
		role: "alert",
		children: [t.trouble.value, w(W, {
			bare: !0,
			small: !0,
			icon: e,
			iconLabel: q("trouble.close"),
			onClick: () => t.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function pp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, { name: i } = e, a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return w("section", {
		class: "contact-section",
		children: [w("div", {
			class: "row who",
			children: [w(de, {
				name: i,
				class: "big"
			}), w("div", {
				class: "grow",
				children: [w("h2", {
					dir: "auto",
					children: i
				}), w(mp, { facts: e.facts.value })]
			})]
		}), w("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => w(_i, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function mp({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return w("p", {
		class: "small-text soft row",
		children: [n ? w(ee, {
			size: "small",
			class: "proved"
		}) : w(i, { size: "small" }), w("span", {
			class: "cut",
			children: e ? q("person.proved", { identity: C(e) }) : q(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function hp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: c, channel: l, invitedAs: u, isClosed: d } = t.facts.value, { session: f } = t, p = gi(n?.contact_id ?? f, f, n?.seq), m = n?.previous, { value: h } = p.profile.data, g = l !== "" && !h && !!p.profile.problem.value, { data: _ } = s(async () => g ? hr(f) : null, `${f} ${g}`), v = _.value?.address, y = v ? [{
		kind: "channel",
		scope: l,
		value: v,
		verified: !1
	}] : [], b = {
		name: h?.attributes.name ?? r,
		identifiers: h?.identifiers ?? y,
		channel: l
	};
	return w(hi, {
		contact: p,
		conversation: {
			session: f,
			name: t.name,
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				p.profile.data.value?.version,
				o
			])
		},
		status: w(mp, { facts: t.facts.value }),
		actions: w(L, { children: [w(ui, {
			recipient: b,
			onOpen: (t) => e.newMessage.value = t
		}), !u && w(oi, {
			session: f,
			name: t.name,
			isOnChannel: l !== "",
			revision: d
		})] }),
		readOnly: c === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			v && w(_i, {
				name: "channel",
				value: v
			}),
			Object.entries(o).map(([e, t]) => w(_i, {
				name: e,
				value: t
			}, e)),
			m && w(mi, {
				label: q("person.previous"),
				children: [
					A(m.agent),
					", ",
					ae(m.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var gp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function _p(e, t) {
	let { records: n } = await V("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && gp(t, n));
}
// src/desk/side/Earlier.tsx
var em = 5;
function tm({ one: e }) {
	let t = G([]), n = G(!1), { session: r } = e;
	if (o(() => {
		let { contact: n, identity: i } = e.facts.value;
		!x.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || _p(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, em);
	return w("section", { children: [
		w("h2", { children: [
			q("earlier.title"),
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
					w(le, { size: "small" }),
					w("span", {
						class: "cut",
						children: [I(t.service), t.disposition && rr(t.disposition)].filter(Boolean).join(", ")
					}),
					w("time", {
						dateTime: t.started,
						children: he(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && w(W, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: q("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var nm = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? q("people.you") : n.party(e)?.nick || (t ? A(t) : "");
function rm({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = G(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : w("section", { children: [
		w("h2", { children: [q("notes.title"), a && !r.value && w(W, {
			bare: !0,
			small: !0,
			icon: mt,
			onClick: () => r.value = !0,
			children: q("notes.add")
		})] }),
		t.map((t) => w("div", {
			class: "saved-note",
			children: [w(ro, {
				text: t.text,
				markdown: !0
			}), w("span", {
				class: "small-text soft",
				children: [
					nm(t, e),
					" ",
					un(t.at)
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
				"aria-label": q("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), w("div", {
				class: "row",
				children: [w(W, {
					type: "submit",
					small: !0,
					children: q("notes.save")
				}), w(W, {
					bare: !0,
					small: !0,
					onClick: () => r.value = !1,
					children: q("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function im({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (i.length === 0) return null;
	let a = ({ role: t, nick: n }) => t === "customer" ? H(n, e.session) : n ?? "";
	return w("section", { children: [w("h2", { children: q("people.title") }), w("ul", {
		class: "people",
		children: [i.map((t) => w("li", {
			class: am(t) ? "unseen-by-customer" : "",
			children: [
				w(de, {
					name: a(t),
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: g } : {}
				}),
				w("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? q("people.you") : a(t)
				}),
				w("span", {
					class: "small-text soft",
					children: om(t, e)
				}),
				Z(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => w(dl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => w(fl, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var am = ({ audience: e = "all" }) => e !== "all";
function om(e, t) {
	if (e.away) return q("people.away");
	if (t.model.typists.value.has(e.party)) return q("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? q(`people.${n.mode}`) : e.audience === "supervisors" ? q("people.watches") : am(e) ? q("people.coaches") : e.role === "customer" ? q("people.customer") : e.party === t.facts.value.me ? q("people.youAnswer") : q(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function sm({ desk: t, one: n, isOpen: r, onClose: i }) {
	let { phase: a, audience: o, invitedAs: s } = n.facts.value;
	return w("aside", {
		class: `side ${r ? "open" : ""}`,
		"aria-label": q("person.title"),
		children: [
			w(W, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: e,
				iconLabel: q("person.close"),
				onClick: i
			}),
			N() && a !== "taking" ? w(hp, {
				desk: t,
				one: n
			}) : w(L, { children: [w(pp, { one: n }), !N() && w(tm, { one: n }, n.session)] }),
			w(rm, { one: n }),
			w(im, { one: n }),
			o === "all" && !s && w(ll, {
				one: n,
				hidden: a === "done" || a === "taking"
			}),
			n.canPark && w(pu, { one: n })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var cm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, lm = _(cm());
addEventListener("hashchange", () => lm.value = cm());
function um({ desk: e, session: n }) {
	t(() => p(() => e.socket.lastReceivedAt), [e]);
	let r = G(!1), { value: i } = e.current, a = e.offers.value.find((e) => e.session === n);
	return w("div", {
		class: "staff desk embedded",
		children: [
			w("main", { children: [i && !a ? w("div", {
				class: "panel",
				"data-phase": i.facts.value.phase,
				"data-session": n,
				children: [w(cf, {
					desk: e,
					one: i,
					onPerson: () => r.value = !r.value
				}), w(sm, {
					desk: e,
					one: i,
					isOpen: r.value,
					onClose: () => r.value = !1
				})]
			}) : w("section", {
				class: "sheet wide",
				"aria-label": q("empty.title"),
				children: w("div", {
					class: "empty",
					children: a ? w("ul", {
						"aria-label": q("offer.title"),
						children: w(mo, {
							offer: a,
							rings: !0,
							onAccept: () => e.accept(a),
							onDecline: () => e.decline(a)
						})
					}) : w("p", {
						role: "status",
						children: q("embedded.notYours")
					})
				})
			}), w(fp, { desk: e })] }),
			w(dp, { desk: e }),
			w("footer", {
				class: `status ${se.value ? "" : "lost"}`,
				children: [
					w("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					w("span", { class: "grow" }),
					w(ir, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpSheet.tsx
function dm(e) {
	return e.code === "follow_up_resolved" ? q("followUp.gone") : e.code === "session_open" ? q("followUp.session_open") : U(e);
}
function fm({ via: e, obstacle: t }) {
	return q(e === "template" ? "followUp.template" : t ? `followUp.${t}` : e === "email" ? "followUp.email" : "followUp.channel");
}
function pm({ desk: e, entry: t }) {
	let { session: n, head: r, service: i } = t, a = H(t.nick, t.session), o = s(() => V("GET /v1/follow-ups/{session}", { path: { session: n } }), n, e.followUps.count.value), { value: c } = o.problem, l = c ? void 0 : o.data.value?.reach, u = Object.entries({
		...r.contact,
		...o.data.value?.data
	});
	return w("section", {
		class: "sheet wide preview-sheet follow-up",
		"aria-label": q("sheet.title", { name: a }),
		children: [
			w("header", { children: [
				w("h2", {
					class: "cut",
					dir: "auto",
					children: a
				}),
				w(K, { channel: r.channel }),
				w("span", {
					class: "soft cut grow",
					children: I(i)
				}),
				w("span", {
					class: "soft",
					children: q(`followUp.${t.reason}`)
				})
			] }),
			u.length > 0 && w("dl", {
				class: "entered",
				tabIndex: 0,
				children: u.map(([e, t]) => w("div", { children: [w("dt", {
					class: "soft",
					children: ct(e.replace(/^customer\./, ""))
				}), w("dd", {
					dir: "auto",
					children: t
				})] }, e))
			}),
			w(ad, { session: n }),
			w(mm, {
				desk: e,
				session: n,
				reach: l,
				status: c ? dm(c.details) : ""
			})
		]
	});
}
function mm({ desk: e, session: t, reach: n, status: r }) {
	let { busy: i, error: o, run: s } = me(dm), c = sa(e.store, `session.${t}.follow-up`), l = F({
		body: "",
		key: ""
	}), u = () => e.choose(e.near(0) ?? null, !1), d = () => {
		c.value = "", e.followUps.remove(t);
	}, f = (n) => {
		n.preventDefault();
		let r = new FormData(n.currentTarget), i = r.has("template") ? ti(r) : { text: c.value.trim() };
		l.current.body !== JSON.stringify(i) && (l.current = {
			body: JSON.stringify(i),
			key: R()
		});
		let a = { "Idempotency-Key": l.current.key };
		s(async () => {
			let n = await V("POST /v1/follow-ups/{session}/reply", {
				path: { session: t },
				header: a,
				body: i
			});
			d(), e.showAssigned(n.session);
		});
	}, p = async () => {
		await V("POST /v1/follow-ups/{session}/dismiss", { path: { session: t } }), d(), u();
	}, m = !!n && n.via !== "none";
	return w("form", {
		class: "done",
		onSubmit: f,
		children: [
			w("p", {
				role: "status",
				children: n ? fm(n) : r
			}),
			n?.via === "template" && w(ni, { templates: n.templates }),
			m && n.via !== "template" && w(a, {
				label: q("followUp.text"),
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
					m && w(W, {
						type: "submit",
						primary: !0,
						disabled: i.value,
						children: q("followUp.send")
					}),
					n && w(W, {
						disabled: i.value,
						onClick: () => void s(p),
						children: q("followUp.dismiss")
					}),
					w("span", { class: "grow" }),
					w(W, {
						onClick: u,
						children: q("followUp.close")
					})
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpList.tsx
function hm({ desk: e }) {
	let { entries: t, count: n, hasMore: r } = e.followUps;
	return t.value.length === 0 && !r.value ? null : w("section", {
		class: "workbin",
		"aria-label": q("followUp.title"),
		children: [
			w("h2", { children: [
				w("b", { children: q("followUp.title") }),
				" ",
				n.value,
				" ",
				n.value > 1 && w("span", { children: q("followUp.order") })
			] }),
			w("ul", { children: t.value.map((t) => w(gm, {
				desk: e,
				entry: t
			}, t.session)) }),
			r.value && w(W, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.followUps.showMore(),
				children: q("workbin.more")
			})
		]
	});
}
function gm({ desk: e, entry: t }) {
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
						children: H(t.nick, t.session)
					}),
					t.reason === "undelivered" && w("span", {
						class: "count",
						children: q("followUp.undelivered")
					}),
					w(K, {
						channel: t.head.channel,
						bare: !0
					})
				]
			}),
			w("span", {
				class: "time",
				children: c(t.since, S.value)
			})
		]
	}) });
}
// src/desk/parking/WorkbinLists.tsx
function _m({ desk: e }) {
	let t = en.value.filter(({ personal: e, own: t }) => e && !t);
	return w(L, { children: [e.workbins.listings.value.map((t) => w(eh, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && w("select", {
		class: "field colleague-workbin",
		"aria-label": q("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [w("option", {
			value: "",
			children: q("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => w("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function eh({ desk: e, listing: t }) {
	let { workbin: r, hasMore: i } = t, a = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (a.length === 0 && r !== e.workbins.colleague.value) return null;
	let o = n(r);
	return w("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			w("h2", { children: [
				w("b", { children: o }),
				" ",
				a.length,
				i && "+",
				" ",
				w("span", { children: q("workbin.order") })
			] }),
			w("ul", { children: a.map((t) => w(th, {
				desk: e,
				entry: t
			}, t.session)) }),
			i && w(W, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(r),
				children: q("workbin.more")
			})
		]
	});
}
function th({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = H(r, n), l = e.preview.value?.session === n;
	return w("li", {
		class: "takeable",
		children: [w("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${l ? "here" : ""}`,
			"aria-current": l ? "true" : void 0,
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
							children: q("workbin.unread")
						}),
						w(K, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				w("span", {
					class: "time",
					children: c(i, S.value)
				})
			]
		}), w(W, {
			bare: !0,
			small: !0,
			"aria-label": q("workbin.resumeWhom", { name: s }),
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n),
			children: q("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var nh = [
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
	return M(() => {
		let n = e();
		return t = t && nh.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function ch(e, t) {
	let n = new Set(nh.flatMap((e) => t[e])), r = new Set(nh.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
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
	let { last: i, since: a, phase: o, customer: s, invitedAs: c, channel: l } = e.facts.value, { value: u } = e.unread, { name: d } = e, f = e.model.typists.value.has(s), p = i?.by === e.facts.value.customer, m = D(() => !i || p ? i?.text ?? "" : no(i.text), [i, p]), h = t || o === "done" ? "" : e.unsent, g = h || (f ? q("line.writes") : o === "taking" ? q("line.taking") : m), _ = w("span", {
		class: `last cut ${f ? "writes" : ""}`,
		dir: "auto",
		children: [h && w("b", {
			class: "draft",
			children: [q("line.draft"), " "]
		}), g]
	}), v = a && !n ? k(a) : 0, y = _o(e.facts.value);
	return w("li", { children: w("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${y || v >= lh ? "hot" : v >= lh * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": y ? 1 : v / lh },
		onClick: () => r(e.session),
		children: [
			w(pr, { channel: l }),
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
							children: [" ", q("line.unread", { count: u })]
						})]
					}),
					w(K, {
						channel: l,
						bare: !0
					}),
					y && w("span", {
						class: "overdue",
						children: q("line.overdue")
					}),
					c && w("span", {
						class: `invited ${c}`,
						children: q(`invite.${c}`)
					}),
					n && _
				]
			}),
			w("span", {
				class: "time",
				children: a && !n ? j(v) : i && w(dh, { at: i.at })
			}),
			!n && _
		]
	}) });
}
function dh({ at: e }) {
	let t = Math.floor(k(e) / 60);
	return t < 1 ? w(L, { children: q("line.now") }) : t < 60 ? w(L, { children: q("line.minutes", { minutes: t }) }) : w(L, { children: cr(e, S.value) === 0 ? un(e) : he(e, S.value) });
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
		"aria-label": q("list.title"),
		children: [
			w("h1", {
				class: "unseen",
				children: q("list.title")
			}),
			w(el, {
				desk: e,
				onCommands: t
			}),
			w("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && X(o[0], "notify.offer")
			}),
			w(hh, { desk: e }),
			w(tl, { desk: e }),
			w("ul", {
				class: "offers",
				"aria-label": q("offer.title"),
				children: o.map((t, n) => w(mo, {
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
					nh.map((t) => (t === "waiting" || r[t].length > 0) && w(gh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					w(hl, { desk: e }),
					w(hm, { desk: e }),
					w(_m, { desk: e })
				]
			})
		]
	});
}
function hh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].filter(({ facts: e }) => _o(e.value)).map(({ name: e }) => q("sheet.overdue", { name: C(e) })), ...e.workbins.unread.value.map(({ nick: e, session: t }) => q("workbin.wrote", { name: C(H(e, t)) }))];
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
				children: q(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && w("span", { children: q(ph[e]) })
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
	let n = G(!1), r = F(e.order.peek()), i = F(void 0), { value: a } = e.order;
	r.current = n.value ? ch(r.current, a) : a;
	let o = () => {
		clearTimeout(i.current), n.value = !1;
	};
	return t(() => o, []), {
		order: r.current,
		onPointer: () => {
			clearTimeout(i.current), i.current = setTimeout(o, fh), n.value = !0;
		},
		onRest: o
	};
}
// src/desk/list/Status.tsx
var eg = 2, tg = ({ frame: e }) => e.op === "send" || e.op === "note";
function ng({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${C(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(tg).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, eg);
	return w(L, { children: [
		t && w("span", { children: [
			w("b", { children: n }),
			" ",
			q(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && w("span", {
			class: "cut",
			children: q("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => w("span", { children: [
			O(e),
			":",
			" ",
			t ? q("status.line", {
				count: t,
				time: n ? j(k(n)) : ""
			}) : q("status.nobody")
		] }, e)),
		!se.value && w(L, { children: [i > 0 && w("span", { children: q("status.unsent", { count: i }) }), w("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: q("status.try")
		})] }),
		ec.value && $.value !== "off" && w("span", {
			class: "mute",
			children: q("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function rg({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: l } = n ?? t, u = H(i, r), d = s ? q("workbin.attention") : q("done.parked", { due: c(o) });
	return w("section", {
		class: "sheet wide preview-sheet",
		"aria-label": q("sheet.title", { name: u }),
		children: [
			w("header", { children: [
				w("h2", {
					class: "cut",
					dir: "auto",
					children: u
				}),
				w(K, { channel: l.channel }),
				w("span", {
					class: "soft cut grow",
					children: I(a)
				})
			] }),
			w(ad, { session: r }, l.last_activity),
			w("div", {
				class: "done row",
				children: [
					w("span", {
						class: "grow",
						children: n ? d : q("workbin.gone")
					}),
					n && w(W, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: q("workbin.resume")
					}),
					w(W, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: q("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function ig({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? ml(e)[0], r = e.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [i] = e.offers.value;
	return i ? w("section", {
		class: "sheet wide",
		"aria-label": q("empty.title"),
		children: w("div", {
			class: "empty",
			children: [
				w(ag, {}),
				w("h2", { children: X(i, "title.offer") }),
				w("p", { children: q("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : w("section", {
		class: "sheet wide",
		"aria-label": q("empty.title"),
		children: w("div", {
			class: "empty",
			children: [
				w(ag, {}),
				w("h2", { children: r ? q("empty.queued", { count: r }) : q(n || r === void 0 ? "empty.some" : "empty.nobody") }),
				w("p", { children: q(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && w(W, {
					primary: !0,
					onClick: () => {
						fc(), e.go("ready");
					},
					children: q("own.go")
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
		this.resource = new ft(() => this.read()), this.entries = M(() => this.resource.data.value?.entries ?? []), this.count = M(() => this.resource.data.value?.count ?? 0), this.hasMore = M(() => !!this.resource.data.value?.cursor), this.pages = 1, this.unsubscribe = () => {}, this.counted = M(() => e.value?.follow_ups ?? 0);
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
			let t = await V("GET /v1/follow-ups", { query: {
				cursor: e.cursor,
				limit: og
			} });
			if (e.entries.push(...t.entries), e.count = t.count, e.cursor = t.cursor ?? "", !e.cursor) break;
		}
		return e;
	}
}, lg = 10, ug = 3e4, dg = [200, 2e3], fg = class {
	constructor() {
		this.resource = new ft(() => this.read()), this.listings = M(() => this.resource.data.value ?? []), this.unread = M(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = _(""), this.pages = new Map(), this.timers = [];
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
		if (!x.peek()?.services.some(v)) return [];
		en.value = (await V("GET /v1/workbins", {})).workbins;
		let e = en.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await V("GET /v1/workbins/{workbin}", {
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
	await rt() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var mg = class {
	constructor(e, t, n) {
		this.to = _("all"), this.fresh = _(void 0), this.past = _(null), this.dialog = _(null), this.seen = _(0), this.next = go, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (n) => {
				n.type === "closed" && n.why === "asked" && n.by === void 0 && t.rechecks?.soon(e);
				let r = n.type === "message_redacted" && n.field ? this.model.eventList : [n];
				this.next = r.reduce((e, n) => es(e, n, t.agent), this.next);
			}
		}), this.facts = M(() => this.model.events.value.length ? this.next : go), P(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = M(() => this.news().length);
	}
	get name() {
		return H(this.facts.value.nick, this.session);
	}
	draft(e) {
		return sa(this.store, `session.${this.session}.draft.${e}`);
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
		let { value: e } = this.facts, t = T(e.service);
		return Z(e) && !!(t?.async || t?.leave_message && e.data["system.deferred"]);
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = P(() => {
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
			(o.type === "attachment_pending" || ln(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, hg = 2e3, gg = class {
	constructor() {
		this.all = _([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? tn.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - tn.now() + hg);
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
			let { events: n, more: i, next: a } = await V("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: _g,
					wait: 0
				}
			});
			if (e instanceof an && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof fn && e.code === "session_erased";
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
		this.conversations = _(new Map()), this.own = _(null), this.wanted = _(null), this.board = _(null), this.trouble = _(""), this.chosen = _(null), this.current = M(() => this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new gg(), this.offers = this.offered.all, this.workbins = new fg(), this.followUps = new cg(this.board), this.preview = _(null), this.newMessage = _(null), this.pulling = _(new Set()), this.since = Date.now(), this.rechecks = new i_(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new gt("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new gt("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new ut(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = sh(() => oh([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(P(() => this.tab.set("chosen", this.chosen.value)), P(() => this.keepFinished(this.order.value.finished)), P(() => this.read()), ps.subscribe((e) => void (e && this.rechecks.allFinished())), P(() => {
			ps.value && nt(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.only || this.followUps.start(), this.ends.push(this.chosen.subscribe((e) => void (e && rt()))), s_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.followUps.stop(), this.socket.stop();
	}
	time() {
		return tn.now();
	}
	get isSettled() {
		return Date.now() - this.since > l_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		b(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	showPreview(e) {
		b(() => {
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
				await dt("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: R() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = ur(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = nh.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: R(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await dt("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof fn && (this.trouble.value = U(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), b(() => {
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
		e && ps.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), u_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new mg(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = P(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = U(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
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
	let n = G(null), r = G(!1), i = G(null), a = G(!1), o = G(!0), { value: s } = e.current, { value: c } = e.preview, l = D(() => ({
		showCommands: () => n.value = n.value ? null : gf(e, l),
		showKeys: () => r.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = nr((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return t(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : fo(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), np(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), t(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), w(ht, {
		page: "",
		socket: e.socket,
		status: w(ng, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			w("main", {
				class: o.value ? "shows-list" : "",
				children: [
					w(mh, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? w("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [w(cf, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), w(sm, {
							desk: e,
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c && "reason" in c ? w(pm, {
						desk: e,
						entry: c
					}, c.session) : c ? w(rg, {
						desk: e,
						entry: c
					}, c.session) : w(ig, { desk: e }),
					w(fp, { desk: e })
				]
			}),
			n.value && w(up, {
				all: n.value,
				customer: s?.name ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : i.value = e;
				},
				onClose: () => n.value = null
			}),
			i.value && w(ta, {
				summary: i.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: s.name
				} : void 0,
				actions: w(ui, {
					recipient: {
						name: i.value.names[0] ?? "",
						identifiers: i.value.identifiers
					},
					onOpen: (t) => {
						i.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${dn("history")}?session=${e}`),
				onClose: () => i.value = null
			}),
			w(dp, { desk: e }),
			r.value && w(op, { onClose: () => r.value = !1 })
		]
	});
}
// src/desk/main.tsx
var p_ = document.getElementById("page");
await fe(navigator.languages, fr), p_ && or(w(
	// src/desk/Page.tsx
	function() {
		let e = z.value?.agent, { value: n } = lm, r = D(() => z.value ? new d_(z.value, n) : null, [e, n]);
		return t(() => {
			if (!r) return;
			r.start();
			let e = n ? void 0 : pc(r);
			return () => {
				e?.(), r.stop();
			};
		}, [r]), r ? n ? w(um, {
			desk: r,
			session: n
		}, n) : w(f_, { desk: r }, e) : w(hn, {});
	},
	{}
), p_);
