const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./collaboration-InviteDialog.js","./shared.js","./shared.css","./talk.js","./talk.css","./assist-assist.js","./channels.js","./channels.css","./assist.css","./commands-KeyList.js","./palette.css","./commands-Palette.js","./contacts.js","./labels.js","./contacts.css","./followUps-FollowUpSheet.js","./FollowUpSheet.css","./parking-ParkDialog.js","./parking-Preview.js","./inbox-Inbox.js","./Pager.js","./Pager.css","./inbox-Directory.js"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, A as n, An as r, At as i, B as a, D as o, Dt as s, En as c, Et as l, F as u, Ft as d, G as f, Gn as p, Gt as m, H as h, Ht as g, In as _, It as v, J as y, Jt as b, K as x, Kn as S, Kt as C, Lt as ee, M as w, Nn as T, Nt as te, O as ne, Ot as re, P as ie, Q as ae, Qt as E, Rt as oe, Sn as se, Sr as D, T as O, U as ce, Un as le, Ut as ue, V as de, Wn as fe, Wt as k, X as pe, Xn as me, Xt as he, Y as ge, Yt as _e, Z as A, Zn as et, Zt as j, _ as tt, _r as nt, an as rt, at as it, bt as at, cn as M, cr as ot, dn as st, dr as N, dt as P, et as ct, fr as F, g as lt, gn as I, h as ut, hn as dt, hr as ft, in as pt, ir as L, it as mt, j as ht, k as gt, kn as _t, kt as en, ln as tn, lr as nn, m as rn, mn as an, mr as R, mt as on, nr as z, on as sn, pr as B, q as cn, qn as V, qt as ln, rn as H, rr as un, rt as dn, sn as U, sr as W, st as fn, tr as pn, tt as mn, un as hn, ur as gn, ut as G, v as _n, vr as er, w as tr, wn as nr, xr as K, yt as rr } from "./shared.js";
import { A as ir, C as ar, M as or, N as q, P as sr, T as cr, _ as lr, c as ur, d as dr, f as fr, h as pr, j as mr, k as hr, n as gr, o as _r, r as ei, s as ti, t as ni, v as ri, w as ii } from "./channels.js";
import { d as ai, f as oi, i as si, n as ci, r as li } from "./contacts.js";
import { D as ui, E as di, O as fi, T as pi, _ as mi, a as hi, c as gi, g as _i, k as ea, m as ta, n as na, r as ra, s as ia, t as aa, v as oa, w as sa, x as ca, y as la } from "./talk.js";
// src/desk/i18n.ts
var J = un({
	"title.calm": "Holdfast Desk",
	"title.offer": "{name} is waiting",
	"title.unread": {
		one: "({count}) Holdfast Desk",
		other: "({count}) Holdfast Desk"
	},
	"notify.reply": "New message: {name}",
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
	"transfer.agentAway": "{name} cannot accept now. The customer will wait, or get another agent.",
	"transfer.queueAway": "Nobody in this queue can accept now. The customer will wait.",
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
	"followUp.no_public_url": "This service sends no email without a public URL. The customer sees your reply only if they return to the chat.",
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
}, { de: () => z(() => import("./desk-de.js"), [], import.meta.url) }), ua = {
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
}, da = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], fa = new _t("localStorage", "holdfast.desk."), pa = B(fa.get("keys") ?? {}), Y = (e) => pa.value[e] ?? ua[e];
function ma(e, t) {
	let n = Object.keys(ua);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = pa.value;
	return pa.value = t && t !== ua[e] ? {
		...i,
		[e]: t
	} : i, fa.set("keys", pa.value), !0;
}
var ha = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function ga({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ha[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function _a(e) {
	let t = ga(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(ua).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function eo({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return J("why.preferred");
	let i = st(r);
	return [
		t > 1 ? J("why.first", {
			count: t,
			idle: V(n)
		}) : J("why.only"),
		i && J("why.skills", { skills: i }),
		e > 1 && J("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function to({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return J(`offer.${e}`, { name: t ? L(E(t)) : J("offer.colleague") });
	let a = O(n, r);
	return J(i, { name: i === "title.offer" ? a : L(a) });
}
function no({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: l = [], deadline: u, heard: d, mode: f, reasons: p, channel: m } = e, h = e.note || e.summary || e.first, g = Date.parse(u), _ = Math.max(0, Math.ceil((g - y.value) / 1e3)), v = O(i, e.session), b = [a && hn(a), U(o)].filter((e, t, n) => e && n.indexOf(e) === t), x = l.map(E).join(", "), S = j("span", {
		class: "left",
		children: [_, j("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), C = j("div", {
		class: "tide",
		style: { "--t": (g - y.value) / Math.max(1, g - d) }
	});
	return t ? j("li", {
		class: `offer rings ${f || p ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			j("div", {
				class: "row",
				children: [j("div", {
					class: "grow",
					children: [j("b", {
						dir: "auto",
						children: v
					}), j("p", {
						class: "row small-text soft",
						children: [m ? j(q, { channel: m }) : j(_e, { size: "small" }), j("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), S]
			}),
			f && j("b", { children: to(e, "title.offer") }),
			h && j("p", {
				class: "first",
				dir: "auto",
				title: h,
				children: h
			}),
			c && j("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!c && !f && (s || x) && j("p", {
				class: "small-text soft",
				children: [
					s && J("offer.waits", { time: V(ge(s)) }),
					" ",
					x && J("offer.before", { names: L(x) })
				]
			}),
			p && !f && j("p", {
				class: "small-text soft why-me",
				children: [
					j("b", { children: J("why.title") }),
					" ",
					eo(p)
				]
			}),
			j("div", {
				class: "row",
				children: [j(A, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						J("offer.accept"),
						" ",
						j("kbd", { children: Y("accept") })
					]
				}), j(A, {
					onClick: r,
					children: J("offer.decline")
				})]
			}),
			C
		]
	}) : j("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			j("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), h].filter(Boolean).join("\n"),
				children: f ? `${J(`invite.${f}`)}: ${v}` : v
			}),
			j(q, {
				channel: m,
				bare: !0
			}),
			S,
			j(A, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: v }),
				onClick: n,
				children: J("offer.accept")
			}),
			j(A, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: v }),
				icon: P,
				onClick: r
			}),
			C
		]
	});
}
function ro(e, t, n) {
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
var io = {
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
}, X = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, ao = (e) => e.overdue !== null && X(e);
function oo(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...io,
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
		case "joined": return po(e, t.party, n);
		case "left": return mo(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: es(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return ho(e, t);
		case "notice": return _o(e, t);
		case "attachment_pending": return ho(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return co(e, t.of, t.text, t.seq);
		case "message_deleted": return co(e, t.of, "");
		case "message_redacted": return t.field ? e : lo(e, t);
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
			data: ts(e.data, t.set, t.removed)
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
		case "assigned": return uo(e, t, n);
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
			return t.agent === n ? so(r, t.at) : r;
		}
		case "stopped": return so(e, t.at);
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
		case "reply_deadline_missed": return fo(e, t, n);
		default: return t.type, e;
	}
}
var so = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, co = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function lo(e, { of: t, ranges: n }) {
	let r = e.notes.map((e) => e.seq === t ? {
		...e,
		text: h(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: h(i.text, n)
		} : i
	};
}
function uo(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function fo(e, t, n) {
	let r = {
		...e,
		...ro(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? so(r, t.at) : r;
}
function po(e, t, n) {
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
function mo(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? so(o, r) : o;
}
function ho(e, t) {
	let n = go(e, t);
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
function go(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o, new_text: s }) {
	if (a !== void 0 && a !== "all") return e;
	let c = e.here.get(n), l = {
		...e,
		closesAt: null,
		last: {
			seq: t,
			text: r,
			at: i,
			by: n,
			...s && { new_text: s }
		}
	};
	return n === e.customer && n ? {
		...l,
		since: e.since ?? i
	} : o || c?.role === "agent" || c?.role === "supervisor" ? {
		...l,
		since: null,
		overdue: null
	} : e;
}
function _o(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : co(e, t.attachment, t.name);
	if (t.kind === "file") return ho(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return ce(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = es(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function es(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function ts(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var ns = B(document.hasFocus()), rs = () => {
	ns.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, rs);
document.addEventListener("visibilitychange", rs);
// src/desk/alarm/bell.ts
var is = 3, as = 120, os = [[659, 0], [880, .16]], ss = B(!1), Z = null;
function cs() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		ss.value = !1;
	}), ss.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ls(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function us(e, t) {
	cs();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), as); i += is) for (let [e, a] of os) r.push(ls(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ds(e) {
	cs(), ls(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/notifications.ts
function fs(e, t, n) {
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	try {
		let r = new Notification(e, t);
		return r.onclick = () => {
			window.focus(), n?.();
		}, r;
	} catch {
		return null;
	}
}
function ps(e) {
	let t = [...e.conversations.value.values()].filter(({ unread: t, session: n }) => t.value > 0 && e.isActive(n)), n = e.workbins.unread.value.filter(({ session: t }) => !e.isActive(t));
	return [...t.map(({ session: t, name: n, unread: r }) => ({
		session: t,
		name: n,
		count: r.value,
		open: () => e.choose(t)
	})), ...n.map((t) => ({
		session: t.session,
		name: O(t.nick, t.session),
		count: 1,
		open: () => e.showPreview(t)
	}))];
}
function ms(e, t) {
	let n = new Map(), r = (r) => {
		for (let [e, { note: t }] of n) r.some((t) => t.session === e) || (t?.close(), n.delete(e));
		let i = e.isSettled && t.isFirst && !t.isLookedAt;
		for (let { session: e, name: t, count: a, open: o } of r) {
			let r = n.get(e), s = i && a > (r?.count ?? 0) ? fs(J("notify.reply", { name: L(t) }), { tag: e }, o) : r?.note;
			n.set(e, {
				count: a,
				note: s
			});
		}
	}, i = F(() => {
		let t = ps(e);
		nn(() => r(t));
	});
	return () => {
		i(), r([]);
	};
}
// src/desk/alarm/sign.ts
var hs = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${he}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, gs = {
	calm: hs("#0b5f74", "#fff"),
	unread: hs("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: hs("#d23a2b", "#fff")
};
function _s(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== gs[e] && (n.href = gs[e]);
}
// src/desk/alarm/tabs.ts
var ec = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = _(), this.looked = new Set(), this.ended = new AbortController();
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
}, tc = 1e4, nc = new _t("localStorage", "holdfast.desk."), rc = {
	off: 0,
	low: .06,
	full: .25
}, Q = B(nc.get("loudness") ?? "full");
function ic() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ac(e) {
	let t = new ec(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, cs, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? us(r, rc[Q.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? fs(to(n, "notify.offer"), {
			body: n.service ?? n.queue,
			tag: n.reservation
		}) : null;
		return () => {
			i(), a?.close();
		};
	}, a = F(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = N(() => [...e.conversations.value.values()].filter((t) => !ns.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = F(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > tc && (c = Date.now(), ds(rc[Q.peek()])), s = n;
	}), u = ms(e, t), d = N(() => [...e.conversations.value.values()].filter(({ facts: e }) => ao(e.value)).length), f = d.peek(), p = F(() => {
		d.value > f && e.isSettled && t.isFirst && ds(rc[Q.peek()]), f = d.value;
	}), m = F(() => {
		let [t] = e.offers.value;
		if (t) return _s("rings", to(t, "title.offer"));
		let n = o.value;
		_s(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
	});
	return () => {
		for (let e of [
			a,
			l,
			u,
			p,
			m,
			...n.values()
		]) e();
		r.abort(), t.stop();
	};
}
// src/desk/list/Own.tsx
var oc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function sc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? J(t[e]) : e;
}
var cc = () => H.value?.reasons.length ? H.value.reasons : oc;
function lc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!i && n?.reason && !r ? `: ${sc(n.reason)}` : ""}`;
	return j("header", { children: [
		j("span", {
			class: "own",
			children: [j(A, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: J(i ? "own.rest" : "own.go"),
				onClick: () => {
					ic(), e.go(i ? "not_ready" : "ready");
				},
				children: [j("span", { class: `dot ${i && a ? "on" : ""}` }), j("span", {
					class: "cut",
					children: a || !n ? j("b", { children: o }) : J("own.unsure", { state: o })
				})]
			}), j(ne, {
				label: J("own.menu"),
				icon: on,
				children: [j(A, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: J("own.ready")
				}), cc().map((t) => j(A, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						J("own.notReady"),
						": ",
						sc(t)
					]
				}, t))]
			})]
		}),
		j("span", { class: "grow" }),
		j(A, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: v,
			onClick: t,
			children: [j("span", {
				class: "unseen",
				children: J("commands.title")
			}), j("kbd", { children: Y("commands") })]
		})
	] });
}
function uc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : j("div", {
		class: "no-answer",
		role: "alert",
		children: [j("p", { children: J("own.noAnswer") }), j(A, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var dc = 3e3;
function fc(e = !0) {
	K(() => {
		if (!e) return;
		rt();
		let t = setInterval(rt, dc);
		return () => clearInterval(t);
	}, [e]);
}
function pc(e, t = "") {
	let n = (e?.agents ?? []).filter(({ agent: e }) => e !== t), r = (e?.queues ?? []).map(({ queue: e }) => tl(e, n));
	return n.sort((e, t) => Number(hc(e)) - Number(hc(t))), [...r.map((e) => ({
		...e,
		status: `${e.hint} · ${e.status}`
	})), ...n.map(_c)];
}
var mc = ({ state: e, load: t, capacity: n }) => e === "ready" ? t < n : e !== "not_ready" && e !== "signed_out", hc = ({ state: e }) => e === "signed_out";
function gc(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !hc(e)).map(_c),
		...o.map(({ queue: e }) => tl(e, a)),
		...a.filter(hc).map(_c)
	];
}
function _c(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [st(r), i.map(U).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: el(e),
		disabled: hc(e),
		warning: mc(e) ? "" : J("transfer.agentAway", { name: L(n || t) })
	};
}
function el({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function tl(e, t) {
	let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
	return {
		value: `queue ${e}`,
		label: U(e),
		hint: J("transfer.queue"),
		target: { queue: e },
		status: J("invite.available", { count: n }),
		disabled: !1,
		warning: t.some((t) => t.queues.includes(e) && mc(t)) ? "" : J("transfer.queueAway")
	};
}
function nl(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : u(e);
}
// src/desk/deferred.ts
var rl = n(async () => (await z(async () => {
	let { InviteDialog: e } = await import("./collaboration-InviteDialog.js");
	return { InviteDialog: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).InviteDialog), il = n(async () => (await z(async () => {
	let { Articles: e } = await import("./assist-assist.js");
	return { Articles: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Articles), al = n(async () => (await z(async () => {
	let { AssistBar: e } = await import("./assist-assist.js");
	return { AssistBar: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).AssistBar), ol = n(async () => (await z(async () => {
	let { Summary: e } = await import("./assist-assist.js");
	return { Summary: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Summary), sl = n(async () => (await z(async () => {
	let { Translation: e } = await import("./assist-assist.js");
	return { Translation: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Translation), cl = n(async () => (await z(async () => {
	let { KeyList: e } = await import("./commands-KeyList.js");
	return { KeyList: e };
}, __vite__mapDeps([9,1,2,10]), import.meta.url)).KeyList), ll = n(async () => (await z(async () => {
	let { Palette: e } = await import("./commands-Palette.js");
	return { Palette: e };
}, __vite__mapDeps([11,1,2,12,3,4,13,6,7,14,10]), import.meta.url)).Palette), ul = n(async () => (await z(async () => {
	let { FollowUpSheet: e } = await import("./followUps-FollowUpSheet.js");
	return { FollowUpSheet: e };
}, __vite__mapDeps([15,1,2,6,3,4,7,16]), import.meta.url)).FollowUpSheet), dl = n(async () => (await z(async () => {
	let { ParkDialog: e } = await import("./parking-ParkDialog.js");
	return { ParkDialog: e };
}, __vite__mapDeps([17,1,2]), import.meta.url)).ParkDialog), fl = n(async () => (await z(async () => {
	let { Preview: e } = await import("./parking-Preview.js");
	return { Preview: e };
}, __vite__mapDeps([18,6,1,2,3,4,7]), import.meta.url)).Preview), pl = n(async () => (await z(async () => {
	let { Inbox: e } = await import("./inbox-Inbox.js");
	return { Inbox: e };
}, __vite__mapDeps([19,1,2,20,21,3,4,6,7]), import.meta.url)).Inbox), ml = n(async () => (await z(async () => {
	let { Directory: e } = await import("./inbox-Directory.js");
	return { Directory: e };
}, __vite__mapDeps([22,1,2,12,3,4,13,6,7,14,20,21]), import.meta.url)).Directory), hl = "agent ", gl = "queue ", _l = "step ", eu = (e) => (tn(e)?.steps ?? []).map(({ step: e, title: t }) => ({
	value: _l + e,
	label: t,
	group: J("transfer.step")
})), tu = "transfer";
function nu({ one: e }) {
	let t = W(""), n = W(""), r = e.draft("transfer"), i = W(!0), a = W(!1);
	fc(a.value);
	let o = pc(H.value, se.value?.agent), s = (e) => o.filter(({ value: t }) => t.startsWith(e)), c = [
		...s(gl),
		...eu(e.facts.value.service),
		...s(hl)
	], l = c.some(({ value: e }) => e.startsWith(_l)), u = (a) => {
		let o = new FormData(a), s = String(o.get("target") ?? "").trim(), l = hi(c, s) ?? c.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (c.length && !l) {
			let e = c.map(({ label: e }) => L(e)).slice(0, 8);
			n.value = J("transfer.unknown", {
				name: L(s),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(_l) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(hl) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${o.get("kind")} ${s}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", a.closest("[popover]")?.hidePopover();
	};
	return j(ne, {
		id: tu,
		label: J("transfer.go"),
		icon: ue,
		worded: !0,
		form: !0,
		onToggle: (e) => a.value = e,
		children: j("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				!H.value && j(ae, {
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
				j(ra, {
					name: "target",
					label: J(l ? "transfer.toOrStep" : H.value ? "transfer.to" : "transfer.name"),
					choices: c,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				j("p", {
					class: "availability",
					role: "status",
					children: hi(o, t.value)?.warning
				}),
				hi(c, t.value)?.value.startsWith(_l) && j("label", {
					class: "row",
					children: [j("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), J("transfer.return")]
				}),
				j(ae, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				e.hasModel && a.value && j(ol, {
					session: e.session,
					note: r,
					isAutomatic: !0,
					isTemporary: !0
				}),
				j(A, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var ru = "finish";
function iu({ one: e, hidden: t }) {
	let { service: n, disposition: r, phase: i } = e.facts.value, a = W(""), o = function(e) {
		return (H.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: M(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = hi(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => L(e)).slice(0, 8);
			a.value = J("finish.unknown", {
				name: L(n),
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
	return j("section", {
		hidden: t,
		children: [j("h2", { children: J("finish.title") }), j("form", {
			id: ru,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				j(ra, {
					name: "disposition",
					label: J("finish.result"),
					choices: o,
					text: s.value,
					hint: r && M(r),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				j(ae, {
					label: J("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				e.hasModel && !t && j(ol, {
					session: e.session,
					note: c,
					isAutomatic: i === "wrap-up"
				}),
				j(A, {
					type: "submit",
					icon: fn,
					disabled: l,
					children: [
						l ? pn("talk.sending") : J("finish.go"),
						" ",
						j("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function au(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: J(`colleague.${e}Whom`, { name: E(r) }),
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
function ou({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return j("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": E(t.agent),
		children: au(e, t).map(({ name: e, label: t, run: r }) => j(A, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: J(`colleague.${e}`)
		}, e))
	});
}
function su({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = gi(r);
	return j("li", { children: [
		j(pe, { icon: G }),
		j("span", {
			class: "grow cut",
			children: i
		}),
		j("span", {
			class: "small-text soft",
			children: J(`people.invited.${n}`)
		}),
		X(e.facts.value) && j(A, {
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
var cu = 10;
function lu(e) {
	let t = H.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function uu({ desk: e }) {
	let t = lu(e);
	return j(D, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = J("pull.title", { queue: U(n) });
		return j("section", {
			"aria-label": i,
			children: [j("h2", { children: [
				j("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && j("span", { children: J("list.longest") })
			] }), j("ul", { children: r.slice(0, cu).map((t) => j(du, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function du({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = O(n, t);
	return j("li", {
		class: "takeable",
		children: [j("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				j(G, {}),
				j("span", {
					class: "name",
					children: [
						j("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						j(q, {
							channel: a,
							bare: !0
						}),
						i && j("span", {
							class: "overdue",
							children: J("line.overdue")
						})
					]
				}),
				j("span", {
					class: "time",
					children: V(ge(r))
				})
			]
		}), j(A, {
			bare: !0,
			small: !0,
			"aria-label": J("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: J("pull.take")
		})]
	});
}
// src/desk/parking/Thread.tsx
var fu = 5;
async function pu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < fu && (i === 0 || r); i += 1) {
		let i = await I("GET /v1/threads/{thread}", {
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
function mu({ one: e, thread: t }) {
	let { data: n } = ie(() => pu(t, e.session), e.session);
	return n.value?.length ? j("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [j("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), n.value.map((t) => j(A, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				me(t.started),
				" ",
				et(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function hu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? j("p", {
		class: "done",
		children: J("done.taking", { name: L(n) })
	}) : i === "wrap-up" ? j("div", {
		class: "done row",
		children: [j("span", {
			class: "grow",
			children: J("done.file")
		}), j(A, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: J("finish.go")
		})]
	}) : j(gu, {
		desk: e,
		one: t
	});
}
function gu({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? J("done.as", { result: L(M(r)) }) : J("done.done"), c = nt(null);
	K(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return j("div", {
		ref: c,
		class: "done row",
		children: [
			j("span", {
				class: "grow",
				children: i ? J("done.parked", { due: p(i.due) }) : o ? J("workbin.wrote", { name: L(O(a, t)) }) : s
			}),
			l && j(A, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: J("done.next", { name: L(l.name) })
			}),
			j(A, {
				onClick: () => e.close(t),
				children: J("done.close")
			}),
			(i || o) && j(A, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: J("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var _u = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : ia(e, t);
		case "concluded": return e.agent === se.value?.agent ? null : ia(e, t);
		case "disposition": return ia({
			...e,
			code: M(e.code)
		}, t);
		default: return ia(e, t);
	}
};
// src/desk/sheet/More.tsx
function ed({ one: e, isServing: t }) {
	return j(ne, {
		label: J("more.title"),
		icon: re,
		children: [t && j(A, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), j(A, {
			bare: !0,
			onClick: () => e.leave(),
			children: J(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function td({ one: e, past: t }) {
	return j(D, { children: [j("p", {
		class: "notice quiet",
		children: [j("span", {
			class: "grow",
			children: J("past.title", {
				service: hn(t.service),
				day: fe(t.started)
			})
		}), j(A, {
			small: !0,
			onClick: () => e.past.value = null,
			children: J("past.back")
		})]
	}), j(nd, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function nd({ session: e, through: t }) {
	let n = W(null), i = W("");
	return K(() => (aa(e, t).then((e) => n.value = e, (e) => i.value = e instanceof r ? u(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? j(ni, {
		model: n.value,
		describe: _u
	}) : j("p", {
		class: "roll waits",
		role: "status",
		children: i.value || J("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var rd = (e) => JSON.parse(e);
function id({ name: e }) {
	return j("p", {
		class: "row grow",
		children: [j(at, {}), j("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function ad({ file: e }) {
	return e.value ? j("div", {
		class: "row attached",
		children: [j(id, { name: rd(e.value)[1] }), j(A, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: P,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var od = {
	choices: 5,
	letters: 24
};
function sd(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= od.choices && n.every((e) => e.length <= od.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function cd({ shown: e, lines: t, isOpen: n }) {
	let r = sd(e.value, t.value);
	return !r && !n.value ? null : j("div", {
		class: "beside",
		children: [e.value && r ? j(la, { content: r }) : j("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": J("choices.lines"),
			placeholder: J("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), j(A, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: P,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var ld = "responses";
function ud({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = nt(null), a = e.found.value, o = e.at.value;
	if (K(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return j("div", {
		class: "responses",
		children: [j("div", {
			id: ld,
			ref: i,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [a.map((t, n) => j("div", {
				id: `${ld}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [j("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), j("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && j("p", {
				class: "soft",
				children: J("responses.none")
			})]
		}), s && j(dd, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function dd({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && hr(e, t, i.capabilities);
	return j("div", {
		class: "preview",
		children: [
			j("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: r })
			}),
			!a && j("div", {
				class: "message mine last",
				children: j("div", {
					class: "what",
					children: [
						j(ca, {
							text: t ? fi(e, t) : e,
							markdown: !i
						}),
						t && j(la, { content: t }),
						n && j(id, { name: n })
					]
				})
			}),
			i && j(cr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			j("p", {
				class: "small-text soft how",
				children: [
					j("kbd", { children: "↑" }),
					" ",
					j("kbd", { children: "↓" }),
					" ",
					J("commands.choose"),
					" ",
					j("kbd", { children: "Enter" }),
					" ",
					J("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var fd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, pd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), md = class {
	constructor(e) {
		this.found = B(null), this.at = B(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await I("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function hd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = R(() => new md(e), [e]), o = i ? fd(t.value) : null;
	return K(() => a.look(o), [a, o]), R(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(fd(t.peek()));
			let i = await a.take();
			i && (t.value = pd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || fd(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (ui(n)) e ? o = !0 : s();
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
function gd({ desk: e, one: t, name: n, channel: r }) {
	let { audience: i } = t.facts.value, a = i !== "all", o = a ? "staff" : t.to.value, s = o === "staff", c = r?.kind === "email" && !s, u = L(n), d = W(!1), f = t.draft(o), [p, m, h] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: g, take: _, onKey: v } = hd(t.session, {
		text: f,
		shown: p,
		file: h,
		isOn: !s
	}), y = g.found.value, b = t.draft("quote"), x = ti(r), S = s ? null : x, C = r?.templates.length && !s ? () => t.dialog.value = "template" : void 0, w = s ? void 0 : sd(p.value, m.value), T = t.canPark && !s && !S, te = nt(!1), ne = () => {
		te.current = !0, document.querySelector("#write")?.form?.requestSubmit(), te.current = !1;
	}, re = (e) => {
		t.fresh.value = void 0;
		let n = b.value && !s ? { reply_to: Number(b.value) } : {}, r = t.model.send(function(e, t) {
			return !t || !["quick_replies", "list"].includes(t.type) || fi(e, t) !== e ? e : `${e}
${ea(t.items.map(({ title: e = "" }) => e))}`;
		}(e, w), {
			audience: o,
			...n,
			...w ? { content: w } : {}
		});
		s || (h.value && t.model.files?.addFromResponse(...rd(h.value)), te.current && t.parkAfter(r), b.value = "", h.value = "", p.value = "", m.value = "", d.value = !1);
	};
	return er(() => {
		a && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [a, f.value]), j("div", {
		class: "writes",
		children: [
			S && j(ar, {
				obstacle: S,
				onTemplate: C
			}),
			t.hasModel && !y && j(al, {
				one: t,
				onSend: s || S ? void 0 : re
			}),
			y && j(ud, {
				finder: g,
				customer: u,
				channel: r,
				onTake: () => void _()
			}),
			j(di, {
				id: "write",
				class: s ? "whispers" : "",
				draft: f,
				onKey: (e) => v(e) || c && !e.altKey && !e.ctrlKey && !e.metaKey ? !0 : S && ui(e) ? (e.preventDefault(), !0) : !T || e.isComposing || _a(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), ne(), !0),
				list: y?.length ? {
					id: ld,
					row: `${ld}-${g.at.value}`
				} : void 0,
				disabled: S === "optedOut",
				focus: e.wantsToWrite,
				hint: s ? J("write.whisperHint", { name: u }) : c ? mr("email.hint") : pn("write.hint"),
				onSend: re,
				onTyping: (n) => {
					s || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: j(D, { children: [
					j("div", {
						class: "row",
						children: [
							j("fieldset", {
								class: "switch",
								children: [
									j("legend", {
										class: "unseen",
										children: J("write.to")
									}),
									!a && j(_d, {
										one: t,
										to: "all",
										label: J("write.toCustomer", { name: u })
									}),
									j(_d, {
										one: t,
										to: "staff",
										label: J("write.toColleagues"),
										isOnly: a
									})
								]
							}),
							j("span", { class: "grow" }),
							s && j("span", {
								class: "small-text soft cut",
								children: J("write.unseen", { name: u })
							})
						]
					}),
					!s && j(ir, {
						channel: r,
						data: t.facts.value.data
					}),
					b.value && !s && j("div", {
						class: "row quoting",
						children: [j(ei, {
							model: t.model,
							seq: Number(b.value)
						}), j(A, {
							bare: !0,
							small: !0,
							icon: P,
							iconLabel: mr("quote.drop"),
							onClick: () => b.value = ""
						})]
					})
				] }),
				after: j(D, { children: [
					!s && j(cd, {
						shown: p,
						lines: m,
						isOpen: d
					}),
					!s && j(ad, { file: h }),
					r && !s && !S && j(D, { children: [j(cr, {
						channel: r,
						text: f.value,
						content: w,
						hasFile: h.value !== ""
					}), j(ii, {
						channel: r,
						text: f.value,
						content: w
					})] }),
					j("div", {
						class: "row",
						children: [
							!S && j(oa, {
								model: t.model,
								audience: o,
								low: !0
							}),
							!s && S !== "optedOut" && j(D, { children: [j(A, {
								bare: !0,
								small: !0,
								icon: oe,
								onClick: () => {
									y || (f.value += f.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: J("responses.open")
							}), j(A, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: l,
								"aria-pressed": d.value,
								onClick: () => d.value = !d.value
							})] }),
							C && !S && j(A, {
								bare: !0,
								small: !0,
								icon: at,
								iconLabel: mr("template.title"),
								onClick: C
							}),
							j("span", {
								class: "grow small-text soft cut key-hint",
								children: !a && !T && !S && J(s ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							T && j(A, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: ne,
								children: j("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							j(A, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: S !== null,
								children: [
									s ? J("write.whisper") : pn("write.send"),
									" ",
									j(ee, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			r && t.dialog.value === "template" && j(ri, {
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
function _d({ one: e, to: t, label: n, isOnly: r }) {
	return j("label", { children: [
		j("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && j(rr, { size: "small" }),
		j("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var ef = {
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
}, tf = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? nl(e) : u(e);
function nf(e) {
	let t = ef[e.frame.op];
	return gr(e) ?? (t ? J(t) : e.frame.op);
}
var rf = "conversation-tags";
function af({ desk: t, one: n, onList: r, onPerson: i }) {
	let { model: a } = n, { service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: f, data: p } = n.facts.value, h = ur(a), g = c === "open" && f === "all", _ = (e) => {
		n.to.value = "all", n.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: v } = n, y = X(n.facts.value), b = () => n.dialog.value = null, x = t.order.value.waiting.length, S = [o && hn(o), s && U(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return j("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: v }),
		children: [
			j("header", { children: [
				r && j(A, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": J("sheet.back", { count: x }),
					onClick: r,
					children: [
						j(d, { class: "back-arrow" }),
						" ",
						x || ""
					]
				}),
				j("h2", {
					class: "cut",
					dir: "auto",
					children: v
				}),
				j(q, { channel: n.facts.value.channel }),
				tr(p) && j("span", {
					class: "left-message",
					children: J("sheet.leftMessage")
				}),
				j("span", {
					class: "soft cut grow",
					children: S.join(", ")
				}),
				y && pt() && j(A, {
					bare: !0,
					small: !0,
					icon: e,
					title: J("invite.long"),
					onClick: () => n.dialog.value = "invite",
					children: j("span", {
						class: "word extra",
						children: J("invite.go")
					})
				}),
				y && j(nu, { one: n }),
				n.canPark && j(A, {
					bare: !0,
					small: !0,
					icon: k,
					title: J("park.long"),
					onClick: () => n.dialog.value = "park",
					children: j("span", {
						class: "word extra",
						children: J("park.go")
					})
				}),
				c === "open" && l && j(A, {
					small: !0,
					onClick: () => n.leave(),
					children: J(`colleague.leave.${l}`)
				}),
				c === "open" && !l && j(ed, {
					one: n,
					isServing: y
				}),
				j(A, {
					small: !0,
					class: "fold",
					icon: m,
					onClick: i,
					children: J("person.title")
				})
			] }),
			j(of, { one: n }),
			u && j(mu, {
				one: n,
				thread: u
			}),
			n.past.value ? j(td, {
				one: n,
				past: n.past.value
			}) : j(ni, {
				model: a,
				describe: _u,
				canWrite: g,
				onQuote: g && h?.capabilities?.quotes ? _ : void 0,
				Below: n.hasModel ? sl : void 0,
				unread: n.fresh.value,
				children: [
					j(ta, { model: a }),
					j(_i, {
						model: a,
						explain: tf,
						describeWrite: nf,
						onEdit: (e, t) => n.writeAgain(e, t),
						actions: (e) => j(cf, {
							one: n,
							entry: e
						})
					}),
					j(mi, { model: a })
				]
			}),
			j(lf, { one: n }),
			c === "open" ? j(gd, {
				desk: t,
				one: n,
				name: v,
				channel: h
			}) : j(hu, {
				desk: t,
				one: n,
				name: v,
				onFinish: i
			}),
			y && n.dialog.value === "invite" && j(rl, {
				one: n,
				onClose: b
			}),
			y && n.dialog.value === "park" && j(dl, {
				one: n,
				onClose: b
			})
		]
	});
}
function of({ one: e }) {
	let { tags: n, unit: r, phase: i } = e.facts.value, a = i === "open" || i === "wrap-up";
	return j(na, {
		id: rf,
		label: J("tags.title"),
		addLabel: J("tags.add"),
		tags: n,
		available: t(r),
		onChange: a ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var sf = [
	410,
	413,
	422
];
function cf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !sf.includes(a?.status ?? 0) ? j(A, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: J("pending.again")
	}) : n !== "sending" || r ? null : j(A, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: J("pending.back")
	}) : null;
}
function lf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, email: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - y.value) / 1e3) : 0;
	return x.value ? n === "open" ? ao(e.facts.value) ? j("p", {
		class: "notice overdue",
		children: [j(b, {}), J("sheet.overdue", { name: L(e.name) })]
	}) : t ? j("p", {
		class: "notice",
		children: J("sheet.closes", { time: V(o) })
	}) : r.get(i)?.away ? j("p", {
		class: "notice quiet",
		children: [j(a ? s : rr, {}), J(a ? "sheet.awayEmail" : "sheet.away", {
			name: L(e.name),
			email: L(a?.address ?? "")
		})]
	}) : null : null : j("p", {
		class: "notice",
		role: "status",
		children: [j(en, {}), j("span", { children: [
			j("b", { children: J("lost.since", { time: le(f.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function uf(n) {
	let { value: r } = n.facts, a = X(r) && pt(), o = (r.phase === "open" || r.phase === "wrap-up") && t(r.unit).length > 0, s = a ? r.consults.filter(({ agent: e }) => e) : [];
	return [
		a && {
			label: J("invite.long"),
			icon: e,
			key: "invite",
			run: () => n.dialog.value = "invite"
		},
		n.canPark && {
			label: J("park.long"),
			icon: k,
			key: "park",
			run: () => n.dialog.value = "park"
		},
		o && {
			label: J("tags.add"),
			icon: g,
			key: "tag",
			run: () => gt("conversation-tags")
		},
		...s.flatMap((e) => au(n, e)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: i
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function df(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: J(t, { name: O(i, r) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", k)), ...lu(e).map(n("pull.takeWhom", G))];
}
// src/desk/commands/commands.ts
var ff = () => document.getElementById("write")?.focus();
function pf(e, t) {
	return [
		...mf(e, t),
		...hf(e, t),
		...gf(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !pt() || pr(H.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: mr("new.title"),
				icon: mt,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...df(e)
	];
}
function mf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = X(n.facts.value);
	return [
		i && {
			group: "here",
			label: J("transfer.long"),
			icon: ue,
			key: "transfer",
			run: () => gt("transfer")
		},
		i && {
			group: "here",
			label: J("write.toColleagues"),
			icon: rr,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), ff();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: fn,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${ru} [name="disposition"]`), n = document.getElementById(ru)?.contains(document.activeElement);
				n ? document.querySelector(`#${ru}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...uf(n),
		i && {
			group: "here",
			label: J("more.close"),
			icon: P,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: J(i ? "more.leave" : "more.leaveCoaching"),
			icon: ct,
			run: () => n.leave()
		},
		{
			group: "here",
			label: J("person.long"),
			icon: m,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: J("done.close"),
			icon: P,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function hf(e, t) {
	let [n] = e.offers.value, r = n ? O(n.nick, n.session) : "";
	return [
		n !== void 0 && {
			group: "self",
			label: J("offer.acceptWhom", { name: r }),
			icon: fn,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: J("offer.declineWhom", { name: r }),
			icon: P,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: G,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...cc().map((t) => ({
			group: "self",
			label: `${J("own.notReady")}: ${sc(t)}`,
			icon: G,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(rc).filter((e) => e !== Q.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: mn,
			run: () => function(e) {
				Q.value = e, nc.set("loudness", e), ds(rc[e]);
			}(e)
		})),
		{
			group: "self",
			label: J("keys.title"),
			icon: l,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: J("own.signOut"),
			icon: ee,
			run: () => void c()
		}
	].filter((e) => e !== !1);
}
function gf(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { last: n } = t.facts.value, r = n ? `, ${n.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${t.name}${r}`,
			icon: _e,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: J("keys.next"),
			icon: on,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: J("keys.previous"),
			icon: C,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function _f({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: ff,
		part: ep
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = pf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function ep() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/sheet/NewMessage.tsx
function tp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? j(dr, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function np({ desk: e }) {
	return e.trouble.value ? j("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, j(A, {
			bare: !0,
			small: !0,
			icon: P,
			iconLabel: J("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/parking/presets.ts
var rp = 36e5, ip = 8, ap = 720 * rp;
function op(e) {
	let t = new Date(e + 2 * rp - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(ip, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var sp = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function cp({ one: e }) {
	let t = e.isPending("park");
	return j("section", {
		class: "park",
		"aria-label": J("park.go"),
		children: [j("p", {
			class: "small-text soft",
			children: J("park.hint")
		}), j("div", {
			class: "row",
			children: [op(y.value).slice(0, 2).map((n, r) => j(A, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": J("park.until", { due: p(n, y.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: p(n, y.value)
			}, r)), j(A, {
				small: !0,
				icon: it,
				iconLabel: J("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
// src/desk/side/Person.tsx
function lp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, { name: i } = e, a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return j("section", {
		class: "contact-section",
		children: [j("div", {
			class: "row who",
			children: [j(pe, {
				name: i,
				class: "big"
			}), j("div", {
				class: "grow",
				children: [j("h2", {
					dir: "auto",
					children: i
				}), j(up, { facts: e.facts.value })]
			})]
		}), j("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => j(li, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function up({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return j("p", {
		class: "small-text soft row",
		children: [n ? j(ln, {
			size: "small",
			class: "proved"
		}) : j(m, { size: "small" }), j("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: L(e) }) : J(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function dp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = ai(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = c !== "" && !m && !!f.profile.problem.value, { data: g } = ie(async () => h ? _r(d) : null, `${d} ${h}`), _ = g.value?.address, v = _ ? [{
		kind: "channel",
		scope: c,
		value: _,
		verified: !1
	}] : [], y = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? v,
		channel: c
	};
	return j(ci, {
		contact: f,
		conversation: {
			session: d,
			name: t.name,
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				f.profile.data.value?.version,
				o
			])
		},
		status: j(up, { facts: t.facts.value }),
		actions: j(fr, {
			recipient: y,
			onOpen: (t) => e.newMessage.value = t
		}),
		rareActions: !l && j(lr, {
			session: d,
			name: t.name,
			isOnChannel: c !== "",
			revision: u
		}),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			_ && j(li, {
				name: "channel",
				value: or(_)
			}),
			Object.entries(o).map(([e, t]) => j(li, {
				name: e,
				value: t
			}, e)),
			p && j(si, {
				label: J("person.previous"),
				children: [
					E(p.agent),
					", ",
					me(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var fp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function pp(e, t) {
	let { records: n } = await I("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && fp(t, n));
}
// src/desk/side/Earlier.tsx
var mp = 5;
function hp({ one: e }) {
	let t = W([]), n = W(!1), { session: r } = e;
	if (ot(() => {
		let { contact: n, identity: i } = e.facts.value;
		!H.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || pp(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, mp);
	return j("section", { children: [
		j("h2", { children: [
			J("earlier.title"),
			" ",
			j("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		j("ul", {
			class: "past",
			children: i.map((t) => j("li", { children: j("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					j(_e, { size: "small" }),
					j("span", {
						class: "cut",
						children: [hn(t.service), t.disposition && M(t.disposition)].filter(Boolean).join(", ")
					}),
					j("time", {
						dateTime: t.started,
						children: fe(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && j(A, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: J("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var gp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? J("people.you") : n.party(e)?.nick || (t ? E(t) : "");
function _p({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = W(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : j("section", { children: [
		j("h2", { children: [J("notes.title"), a && !r.value && j(A, {
			bare: !0,
			small: !0,
			icon: te,
			onClick: () => r.value = !0,
			children: J("notes.add")
		})] }),
		t.map((t) => j("div", {
			class: "saved-note",
			children: [j(ca, {
				text: t.text,
				markdown: !0
			}), j("span", {
				class: "small-text soft",
				children: [
					gp(t, e),
					" ",
					et(t.at)
				]
			})]
		}, t.seq)),
		r.value && j("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [j("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": J("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), j("div", {
				class: "row",
				children: [j(A, {
					type: "submit",
					small: !0,
					children: J("notes.save")
				}), j(A, {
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
function em({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (i.length === 0) return null;
	let a = ({ role: t, nick: n }) => t === "customer" ? O(n, e.session) : n ?? "";
	return j("section", { children: [j("h2", { children: J("people.title") }), j("ul", {
		class: "people",
		children: [i.map((t) => j("li", {
			class: tm(t) ? "unseen-by-customer" : "",
			children: [
				j(pe, {
					name: a(t),
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: dn } : {}
				}),
				j("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? J("people.you") : a(t)
				}),
				j("span", {
					class: "small-text soft",
					children: nm(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => j(ou, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => j(su, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var tm = ({ audience: e = "all" }) => e !== "all";
function nm(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : tm(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function rm({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o, service: s } = t.facts.value;
	return j("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			j(A, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: P,
				iconLabel: J("person.close"),
				onClick: r
			}),
			pt() && i !== "taking" ? j(dp, {
				desk: e,
				one: t
			}) : j(D, { children: [j(lp, { one: t }), !pt() && j(hp, { one: t }, t.session)] }),
			i === "open" && tn(s)?.assist && j(il, { one: t }),
			j(_p, { one: t }),
			j(em, { one: t }),
			a === "all" && !o && j(iu, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && j(cp, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var im = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, am = B(im());
addEventListener("hashchange", () => am.value = im());
function om({ desk: e, session: t }) {
	K(() => cn(() => e.socket.lastReceivedAt), [e]);
	let n = W(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return j("div", {
		class: "staff desk embedded",
		children: [
			j("main", { children: [r && !i ? j("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [j(af, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), j(rm, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : j("section", {
				class: "sheet wide",
				"aria-label": J("empty.title"),
				children: j("div", {
					class: "empty",
					children: i ? j("ul", {
						"aria-label": J("offer.title"),
						children: j(no, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : j("p", {
						role: "status",
						children: J("embedded.notYours")
					})
				})
			}), j(np, { desk: e })] }),
			j(tp, { desk: e }),
			j("footer", {
				class: `status ${x.value ? "" : "lost"}`,
				children: [
					j("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					j("span", { class: "grow" }),
					j(lt, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpList.tsx
function sm({ desk: e }) {
	let { entries: t, count: n, hasMore: r } = e.followUps;
	return t.value.length === 0 && !r.value ? null : j("section", {
		class: "workbin",
		"aria-label": J("followUp.title"),
		children: [
			j("h2", { children: [
				j("b", { children: J("followUp.title") }),
				" ",
				n.value,
				" ",
				n.value > 1 && j("span", { children: J("followUp.order") })
			] }),
			j("ul", { children: t.value.map((t) => j(cm, {
				desk: e,
				entry: t
			}, t.session)) }),
			r.value && j(A, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.followUps.showMore(),
				children: J("workbin.more")
			})
		]
	});
}
function cm({ desk: e, entry: t }) {
	let n = e.preview.value?.session === t.session;
	return j("li", { children: j("button", {
		type: "button",
		class: `line brief ${n ? "here" : ""}`,
		"aria-current": n ? "true" : void 0,
		onClick: () => e.showPreview(t),
		children: [
			j(k, {}),
			j("span", {
				class: "name",
				children: [
					j("b", {
						class: "cut",
						dir: "auto",
						children: O(t.nick, t.session)
					}),
					t.reason === "undelivered" && j("span", {
						class: "count",
						children: J("followUp.undelivered")
					}),
					j(q, {
						channel: t.head.channel,
						bare: !0
					})
				]
			}),
			j("span", {
				class: "time",
				children: p(t.since, y.value)
			})
		]
	}) });
}
// src/desk/parking/WorkbinLists.tsx
function lm({ desk: e }) {
	let t = dt.value.filter(({ personal: e, own: t }) => e && !t);
	return j(D, { children: [e.workbins.listings.value.map((t) => j(um, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && j("select", {
		class: "field colleague-workbin",
		"aria-label": J("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [j("option", {
			value: "",
			children: J("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => j("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function um({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = an(n);
	return j("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			j("h2", { children: [
				j("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				j("span", { children: J("workbin.order") })
			] }),
			j("ul", { children: i.map((t) => j(dm, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && j(A, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: J("workbin.more")
			})
		]
	});
}
function dm({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = O(r, n), c = e.preview.value?.session === n;
	return j("li", {
		class: "takeable",
		children: [j("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				j(k, {}),
				j("span", {
					class: "name",
					children: [
						j("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && j("span", {
							class: "count",
							children: J("workbin.unread")
						}),
						j(q, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				j("span", {
					class: "time",
					children: p(i, y.value)
				})
			]
		}), j(A, {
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
function fm({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var pm = {
	waiting: (e, t) => mm(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => mm(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => mm(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => mm(t.doneAt, e.doneAt)
}, mm = (e, t) => e < t ? -1 : +(e > t);
function hm(e) {
	let t = (t) => e.filter(({ facts: e }) => fm(e) === t).sort((e, n) => pm[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function gm(e) {
	let t;
	return N(() => {
		let n = e();
		return t = t && $.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function _m(e, t) {
	let n = new Set($.flatMap((e) => t[e])), r = new Set($.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var eh = 300;
function th({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { last: i, since: a, phase: o, customer: s, invitedAs: c, channel: l } = e.facts.value, { value: u } = e.unread, { name: d } = e, f = e.model.typists.value.has(s), p = i?.by === e.facts.value.customer, m = R(() => i ? p ? de(i) : sa(i.text) : "", [i, p]), h = t || o === "done" ? "" : e.unsent, g = h || (f ? J("line.writes") : o === "taking" ? J("line.taking") : m), _ = j("span", {
		class: `last cut ${f ? "writes" : ""}`,
		dir: "auto",
		children: [h && j("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), g]
	}), v = a && !n ? ge(a) : 0, y = ao(e.facts.value);
	return j("li", { children: j("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${y || v >= eh ? "hot" : v >= eh * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": y ? 1 : v / eh },
		onClick: () => r(e.session),
		children: [
			j(sr, { channel: l }),
			j("span", {
				class: "name",
				children: [
					j("b", {
						class: "cut",
						dir: "auto",
						children: d
					}),
					u > 0 && j("span", {
						class: "count",
						children: [u, j("span", {
							class: "unseen",
							children: [" ", J("line.unread", { count: u })]
						})]
					}),
					j(q, {
						channel: l,
						bare: !0
					}),
					y && j("span", {
						class: "overdue",
						children: J("line.overdue")
					}),
					c && j("span", {
						class: `invited ${c}`,
						children: J(`invite.${c}`)
					}),
					n && _
				]
			}),
			j("span", {
				class: "time",
				children: a && !n ? V(v) : i && j(nh, { at: i.at })
			}),
			!n && _
		]
	}) });
}
function nh({ at: e }) {
	let t = Math.floor(ge(e) / 60);
	return t < 1 ? j(D, { children: J("line.now") }) : t < 60 ? j(D, { children: J("line.minutes", { minutes: t }) }) : j(D, { children: S(e, y.value) === 0 ? et(e) : fe(e, y.value) });
}
// src/desk/list/Lines.tsx
var rh = 8e3, ih = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function ah({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = ch(e), { value: o } = e.offers;
	return j("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			j("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			j(lc, {
				desk: e,
				onCommands: t
			}),
			j("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && to(o[0], "notify.offer")
			}),
			j(oh, { desk: e }),
			j(uc, { desk: e }),
			j("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: o.map((t, n) => j(no, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			j("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					$.map((t) => (t === "waiting" || r[t].length > 0) && j(sh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					j(uu, { desk: e }),
					j(sm, { desk: e }),
					j(lm, { desk: e })
				]
			})
		]
	});
}
function oh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].filter(({ facts: e }) => ao(e.value)).map(({ name: e }) => J("sheet.overdue", { name: L(e) })), ...e.workbins.unread.value.map(({ nick: e, session: t }) => J("workbin.wrote", { name: L(O(e, t)) }))];
	return j("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function sh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return j("section", {
		"aria-labelledby": i,
		class: e,
		children: [j("h2", { children: [
			j("b", {
				id: i,
				children: J(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && j("span", { children: J(ih[e]) })
		] }), j("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? j(th, {
				one: i,
				brief: e !== "waiting",
				isHere: i === n.current.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ch(e) {
	let t = W(!1), n = nt(e.order.peek()), r = nt(void 0), { value: i } = e.order;
	n.current = t.value ? _m(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return K(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, rh), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var lh = 2, uh = ({ frame: e }) => e.op === "send" || e.op === "note";
function dh({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${L(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(uh).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, lh);
	return j(D, { children: [
		t && j("span", { children: [
			j("b", { children: n }),
			" ",
			J(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && j("span", {
			class: "cut",
			children: J("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => j("span", { children: [
			U(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: n ? V(ge(n)) : ""
			}) : J("status.nobody")
		] }, e)),
		!x.value && j(D, { children: [i > 0 && j("span", { children: J("status.unsent", { count: i }) }), j("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		ss.value && Q.value !== "off" && j("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function fh({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? lu(e)[0], r = e.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [i] = e.offers.value;
	return i ? j("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: j("div", {
			class: "empty",
			children: [
				j(ph, {}),
				j("h2", { children: to(i, "title.offer") }),
				j("p", { children: J("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : j("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: j("div", {
			class: "empty",
			children: [
				j(ph, {}),
				j("h2", { children: r ? J("empty.queued", { count: r }) : J(n || r === void 0 ? "empty.some" : "empty.nobody") }),
				j("p", { children: J(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && j(A, {
					primary: !0,
					onClick: () => {
						ic(), e.go("ready");
					},
					children: J("own.go")
				})
			]
		})
	});
}
var ph = () => j("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		j("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		j("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		j("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		j("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		j("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), mh = 6e4, hh = [
	"pointermove",
	"pointerdown",
	"keydown",
	"focus"
];
function gh(e, t) {
	let n = Date.now(), r = !1, i = () => {
		(r = document.hidden || Date.now() - n >= mh) || e();
	}, a = () => {
		n = Date.now(), r && i();
	}, o = setInterval(i, t);
	for (let e of hh) addEventListener(e, a);
	return () => {
		clearInterval(o);
		for (let e of hh) removeEventListener(e, a);
	};
}
// src/desk/followUps/followUps.ts
var _h = 10, eg = 3e4, tg = class {
	constructor(e) {
		this.resource = new ht(() => this.read()), this.entries = N(() => this.resource.data.value?.entries ?? []), this.count = N(() => this.resource.data.value?.count ?? 0), this.hasMore = N(() => !!this.resource.data.value?.cursor), this.pages = 1, this.stopPolling = () => {}, this.unsubscribe = () => {}, this.counted = N(() => e.value?.follow_ups ?? 0);
	}
	start() {
		this.unsubscribe = this.counted.subscribe(() => void this.resource.load()), this.stopPolling = gh(() => void this.resource.load(), eg);
	}
	stop() {
		this.unsubscribe(), this.stopPolling(), this.resource.cancel();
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
			let t = await I("GET /v1/follow-ups", { query: {
				cursor: e.cursor,
				limit: _h
			} });
			if (e.entries.push(...t.entries), e.count = t.count, e.cursor = t.cursor ?? "", !e.cursor) break;
		}
		return e;
	}
}, ng = 10, rg = 3e4, ig = [200, 2e3], ag = class {
	constructor() {
		this.resource = new ht(() => this.read()), this.listings = N(() => this.resource.data.value ?? []), this.unread = N(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = B(""), this.pages = new Map(), this.timers = [], this.stopPolling = () => {};
	}
	start() {
		this.stopPolling = gh(() => void this.resource.load(), rg);
	}
	stop() {
		this.stopPolling();
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = ig.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!H.peek()?.services.some(sn)) return [];
		dt.value = (await I("GET /v1/workbins", {})).workbins;
		let e = dt.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await I("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: ng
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
async function og(e) {
	await rt() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var sg = class {
	constructor(e, t, n) {
		this.to = B("all"), this.fresh = B(void 0), this.past = B(null), this.dialog = B(null), this.seen = B(0), this.next = io, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (n) => {
				n.type === "closed" && n.why === "asked" && n.by === void 0 && t.rechecks?.soon(e);
				let r = n.type === "message_redacted" && n.field ? this.model.eventList : [n];
				this.next = r.reduce((e, n) => oo(e, n, t.agent), this.next);
			}
		}), this.facts = N(() => this.model.events.value.length ? this.next : io), F(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = N(() => this.news().length);
	}
	get name() {
		return O(this.facts.value.nick, this.session);
	}
	draft(e) {
		return pi(this.store, `session.${this.session}.draft.${e}`);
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
	get hasModel() {
		return tn(this.facts.value.service)?.assist_model === !0;
	}
	get canPark() {
		let { value: e } = this.facts, t = tn(e.service);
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
		let t = this.lastShown, n = F(() => {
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
		let { customer: e, read: t, consults: n } = this.facts.value, r = Math.max(t, this.seen.value), { value: i } = this.model.events, o = [];
		for (let t = i.length - 1; t >= 0; --t) {
			let s = i[t];
			if (!s || s.seq <= r) break;
			let c = n.some(({ consult: e }) => e < s.seq) && s.audience === "staff";
			(s.type === "attachment_pending" || a(s) !== null && !("attachment" in s)) && (s.by === e || c && !this.model.isMine(s.by)) && o.push(s.seq);
		}
		return o;
	}
}, cg = 2e3, lg = class {
	constructor() {
		this.all = B([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? T.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - T.now() + cg);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, cg);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, ug = 500, dg = 20, fg = 6e4, pg = 5e3;
async function mg(e) {
	let t = { session: e.session };
	try {
		for (let n = 0, r = 0; n < dg; n += 1) {
			let { events: n, more: i, next: a } = await I("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: ug,
					wait: 0
				}
			});
			if (e instanceof o && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof r && e.code === "session_erased";
	}
}
var hg = class {
	constructor(e) {
		this.allAt = Date.now(), this.desk = e;
	}
	async now(e) {
		let t = this.desk.conversations.peek().get(e);
		t?.facts.peek().phase === "done" && await mg(t.model) && this.desk.closeErased(e);
	}
	soon(e) {
		setTimeout(() => void this.now(e), pg);
	}
	allFinished() {
		if (!(Date.now() - this.allAt < fg)) {
			this.allAt = Date.now();
			for (let e of this.desk.order.peek().finished) this.now(e);
		}
	}
}, gg = 6048e5, _g = 3e4;
function e_(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > gg && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, _g);
}
// src/desk/state/view.ts
var t_ = B(location.hash);
addEventListener("hashchange", () => t_.value = location.hash);
var n_ = N(() => ["inbox", "contacts"].find((e) => t_.value.split("/")[0] === `#${e}`) ?? ""), r_ = N(() => t_.value.split("/")[1] ?? "");
function i_() {
	n_.peek() && (location.hash = "", t_.value = "");
}
// src/desk/state/desk.ts
var a_ = 10, o_ = 3e3, s_ = 300, c_ = class {
	constructor(e, t = null) {
		this.conversations = B(new Map()), this.own = B(null), this.wanted = B(null), this.board = B(null), this.trouble = B(""), this.chosen = B(null), this.current = N(() => n_.value ? null : this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new lg(), this.offers = this.offered.all, this.workbins = new ag(), this.followUps = new tg(this.board), this.preview = B(null), this.newMessage = B(null), this.pulling = B(new Set()), this.since = Date.now(), this.rechecks = new hg(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new _t("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new _t("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new rn(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = gm(() => hm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(F(() => this.tab.set("chosen", this.chosen.value)), F(() => this.keepFinished(this.order.value.finished)), F(() => this.read()), ns.subscribe((e) => void (e && this.rechecks.allFinished())), F(() => {
			ns.value && nn(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.only || this.followUps.start(), this.ends.push(this.chosen.subscribe((e) => void (e && rt()))), e_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.followUps.stop(), this.socket.stop();
	}
	time() {
		return T.now();
	}
	get isSettled() {
		return Date.now() - this.since > o_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		gn(() => {
			t && i_(), this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	showPreview(e) {
		gn(() => {
			i_(), this.choose(null, !1), this.preview.value = e;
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
				await nr("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: _() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = w(e);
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
			id: _(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await nr("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof r && (this.trouble.value = u(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), gn(() => {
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
		e && ns.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), s_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new sg(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = F(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = u(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), og(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), o_);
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
		this.tab.set("finished", e.slice(0, a_));
		for (let t of e.slice(a_)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
// src/desk/Page.tsx
function l_() {
	let e = se.value?.agent, { value: t } = am, n = R(() => se.value ? new c_(se.value, t) : null, [e, t]);
	return K(() => {
		if (!n) return;
		n.start();
		let e = t ? void 0 : ac(n);
		return () => {
			e?.(), n.stop();
		};
	}, [n]), n ? t ? j(om, {
		desk: n,
		session: t
	}, t) : j(u_, { desk: n }, e) : j(ut, {});
}
function u_({ desk: e }) {
	let t = W(null), n = W(!1), r = W(null), i = W(!1), a = W(!0), { value: o } = e.current, { value: s } = e.preview, { value: c } = n_, l = R(() => ({
		showCommands: () => t.value = t.value ? null : pf(e, l),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), u = ft((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return K(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : _a(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), _f(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), K(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), j(tt, {
		page: c,
		socket: e.socket,
		status: j(dh, { desk: e }),
		onKeys: l.showKeys,
		class: c || a.value ? "desk" : "desk full-width",
		children: [
			j("main", {
				class: a.value && !c ? "shows-list" : "",
				children: [
					j(ah, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					c === "inbox" ? j(pl, { desk: e }) : c === "contacts" ? j(ml, { opened: r }) : o ? j("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [j(af, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => l.showPerson()
						}), j(rm, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s && "reason" in s ? j(ul, {
						desk: e,
						entry: s,
						onClose: () => e.choose(e.near(0) ?? null, !1)
					}, s.session) : s ? j(fl, {
						desk: e,
						entry: s
					}, s.session) : j(fh, { desk: e }),
					j(np, { desk: e })
				]
			}),
			t.value && j(ll, {
				all: t.value,
				customer: o?.name ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? l.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && j(oi, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: o.name
				} : void 0,
				actions: j(fr, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${_n("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			j(tp, { desk: e }),
			n.value && j(cl, { onClose: () => n.value = !1 })
		]
	});
}
export { ga as _, op as a, ul as c, pc as d, fc as f, Y as g, ma as h, ap as i, nl as l, ua as m, r_ as n, sp as o, da as p, gh as r, nd as s, l_ as t, gc as u, J as v };
