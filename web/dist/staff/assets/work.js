const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./collaboration-InviteDialog.js","./shared.js","./shared.css","./talk.js","./talk.css","./assist-assist.js","./channels.js","./channels.css","./assist.css","./commands-KeyList.js","./palette.css","./commands-Palette.js","./contacts.js","./labels.js","./contacts.css","./followUps-FollowUpSheet.js","./FollowUpSheet.js","./FollowUpSheet.css","./parking-ParkDialog.js","./parking-Preview.js","./inbox-Inbox.js","./Pager.js","./Pager.css","./inbox-Directory.js"])))=>i.map(i=>d[i]);
import { $ as e, $n as t, $t as n, A as r, At as i, Bt as a, Cr as o, D as s, E as c, En as l, Fn as u, Ft as d, G as f, Gn as p, Gt as m, H as h, I as g, J as _, Jn as v, Jt as y, Kn as b, Kt as x, L as S, Lt as ee, M as C, Mn as w, Mt as T, N as E, On as te, Ot as ne, P as re, Q as ie, Qn as ae, Qt as oe, Rn as se, Rt as ce, St as le, U as ue, W as de, Wt as fe, X as D, Xt as pe, Y as me, Yn as O, Yt as he, Z as k, Zt as ge, _ as _e, _n as et, _r as tt, an as A, ar as nt, at as rt, br as it, cn as at, dn as ot, dr as st, en as j, et as ct, fn as lt, fr as ut, ft as dt, g as ft, gn as pt, gr as mt, gt as ht, h as gt, hr as M, ir as N, j as _t, jn as en, jt as tn, k as nn, kt as rn, ln as P, lr as F, lt as an, m as on, mr as I, nt as sn, on as L, or as R, ot as cn, pn as ln, pr as z, pt as B, q as un, qn as V, qt as dn, rr as fn, rt as pn, sn as mn, st as hn, tn as gn, tt as _n, un as H, ur as er, v as tr, vn as U, wn as W, wr as G, xt as nr, yr as K, zt as rr } from "./shared.js";
import { D as ir, E as ar, F as q, I as or, M as sr, N as cr, P as lr, T as ur, _ as dr, a as fr, b as pr, c as mr, i as hr, j as gr, l as _r, m as ei, o as ti, p as ni, u as ri, y as ii } from "./channels.js";
import { d as ai, f as oi, i as si, n as ci, r as li } from "./contacts.js";
import { D as ui, E as di, O as fi, T as pi, _ as mi, a as hi, c as gi, g as _i, k as ea, m as ta, n as na, r as ra, s as ia, t as aa, v as oa, w as sa, x as ca, y as la } from "./talk.js";
// src/desk/i18n.ts
var J = nt({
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
	"followUp.session_open": "A later conversation with this customer is open. Reply there.",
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
}, { de: () => N(() => import("./desk-de.js"), [], import.meta.url) }), Y = {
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
}, ua = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], da = new en("localStorage", "holdfast.desk."), fa = M(da.get("keys") ?? {}), X = (e) => fa.value[e] ?? Y[e];
function pa(e, t) {
	let n = Object.keys(Y);
	if (t && n.some((n) => n !== e && X(n) === t)) return !1;
	let { [e]: r, ...i } = fa.value;
	return fa.value = t && t !== Y[e] ? {
		...i,
		[e]: t
	} : i, da.set("keys", fa.value), !0;
}
var ma = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function ha({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ma[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ga(e) {
	let t = ha(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(Y).find((e) => X(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function _a({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return J("why.preferred");
	let i = ln(r);
	return [
		t > 1 ? J("why.first", {
			count: t,
			idle: O(n)
		}) : J("why.only"),
		i && J("why.skills", { skills: i }),
		e > 1 && J("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function eo({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return J(`offer.${e}`, { name: t ? R(j(t)) : J("offer.colleague") });
	let a = s(n, r);
	return J(i, { name: i === "title.offer" ? a : R(a) });
}
function to({ offer: t, rings: r, onAccept: i, onDecline: a }) {
	let { nick: o, service: c, queue: l, since: u, afterwards: d, agents: f = [], deadline: p, heard: m, mode: h, reasons: g, channel: _ } = t, v = t.note || t.summary || t.first, y = Date.parse(p), b = Math.max(0, Math.ceil((y - D.value) / 1e3)), x = s(o, t.session), S = [c && lt(c), P(l)].filter((e, t, n) => e && n.indexOf(e) === t), ee = f.map(j).join(", "), C = n("span", {
		class: "left",
		children: [b, n("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), w = n("div", {
		class: "tide",
		style: { "--t": (y - D.value) / Math.max(1, y - m) }
	});
	return r ? n("li", {
		class: `offer rings ${h || g ? "explained" : ""}`,
		"data-reservation": t.reservation,
		children: [
			n("div", {
				class: "row",
				children: [n("div", {
					class: "grow",
					children: [n("b", {
						dir: "auto",
						children: x
					}), n("p", {
						class: "row small-text soft",
						children: [_ ? n(q, { channel: _ }) : n(ge, { size: "small" }), n("span", {
							class: "cut",
							children: S.join(", ")
						})]
					})]
				}), C]
			}),
			h && n("b", { children: eo(t, "title.offer") }),
			v && n("p", {
				class: "first",
				dir: "auto",
				title: v,
				children: v
			}),
			d && n("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!d && !h && (u || ee) && n("p", {
				class: "small-text soft",
				children: [
					u && J("offer.waits", { time: O(k(u)) }),
					" ",
					ee && J("offer.before", { names: R(ee) })
				]
			}),
			g && !h && n("p", {
				class: "small-text soft why-me",
				children: [
					n("b", { children: J("why.title") }),
					" ",
					_a(g)
				]
			}),
			n("div", {
				class: "row",
				children: [n(e, {
					primary: !0,
					class: "grow",
					onClick: i,
					children: [
						J("offer.accept"),
						" ",
						n("kbd", { children: X("accept") })
					]
				}), n(e, {
					onClick: a,
					children: J("offer.decline")
				})]
			}),
			w
		]
	}) : n("li", {
		class: "offer brief",
		"data-reservation": t.reservation,
		children: [
			n("b", {
				class: "cut grow",
				dir: "auto",
				title: [S.join(", "), v].filter(Boolean).join("\n"),
				children: h ? `${J(`invite.${h}`)}: ${x}` : x
			}),
			n(q, {
				channel: _,
				bare: !0
			}),
			C,
			n(e, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: x }),
				onClick: i,
				children: J("offer.accept")
			}),
			n(e, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: x }),
				icon: B,
				onClick: a
			}),
			w
		]
	});
}
function no(e, t, n) {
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
var ro = {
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, io = (e) => e.overdue !== null && Z(e);
function ao(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...ro,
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
		case "joined": return fo(e, t.party, n);
		case "left": return po(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: _o(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return mo(e, t);
		case "notice": return go(e, t);
		case "attachment_pending": return mo(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return so(e, t.of, t.text, t.seq);
		case "message_deleted": return so(e, t.of, "");
		case "message_redacted": return t.field ? e : co(e, t);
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
			data: es(e.data, t.set, t.removed)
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
		case "assigned": return lo(e, t, n);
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
			return t.agent === n ? oo(r, t.at) : r;
		}
		case "stopped": return oo(e, t.at);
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
		case "reply_deadline_missed": return uo(e, t, n);
		default: return t.type, e;
	}
}
var oo = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, so = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function co(e, { of: t, ranges: n }) {
	let r = e.notes.map((e) => e.seq === t ? {
		...e,
		text: de(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: de(i.text, n)
		} : i
	};
}
function lo(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function uo(e, t, n) {
	let r = {
		...e,
		...no(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? oo(r, t.at) : r;
}
function fo(e, t, n) {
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
function po(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? oo(o, r) : o;
}
function mo(e, t) {
	let n = ho(e, t);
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
function ho(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o, new_text: s }) {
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
function go(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : so(e, t.attachment, t.name);
	if (t.kind === "file") return mo(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return f(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = _o(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function _o(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function es(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var ts = M(document.hasFocus()), ns = () => {
	ts.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ns);
document.addEventListener("visibilitychange", ns);
// src/desk/alarm/bell.ts
var rs = 3, is = 120, as = [[659, 0], [880, .16]], os = M(!1), Q = null;
function ss() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		os.value = !1;
	}), os.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function cs(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function ls(e, t) {
	ss();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), is); i += rs) for (let [e, a] of as) r.push(cs(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function us(e) {
	ss(), cs(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/notifications.ts
function ds(e, t, n) {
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
function fs(e) {
	let t = [...e.conversations.value.values()].filter(({ unread: t, session: n }) => t.value > 0 && e.isActive(n)), n = e.workbins.unread.value.filter(({ session: t }) => !e.isActive(t));
	return [...t.map(({ session: t, name: n, unread: r }) => ({
		session: t,
		name: n,
		count: r.value,
		open: () => e.choose(t)
	})), ...n.map((t) => ({
		session: t.session,
		name: s(t.nick, t.session),
		count: 1,
		open: () => e.showPreview(t)
	}))];
}
function ps(e, t) {
	let n = new Map(), r = (r) => {
		for (let [e, { note: t }] of n) r.some((t) => t.session === e) || (t?.close(), n.delete(e));
		let i = e.isSettled && t.isFirst && !t.isLookedAt;
		for (let { session: e, name: t, count: a, open: o } of r) {
			let r = n.get(e), s = i && a > (r?.count ?? 0) ? ds(J("notify.reply", { name: R(t) }), { tag: e }, o) : r?.note;
			n.set(e, {
				count: a,
				note: s
			});
		}
	}, i = I(() => {
		let t = fs(e);
		st(() => r(t));
	});
	return () => {
		i(), r([]);
	};
}
// src/desk/alarm/sign.ts
var ms = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${oe}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, hs = {
	calm: ms("#0b5f74", "#fff"),
	unread: ms("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: ms("#d23a2b", "#fff")
};
function gs(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== hs[e] && (n.href = hs[e]);
}
// src/desk/alarm/tabs.ts
var _s = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = se(), this.looked = new Set(), this.ended = new AbortController();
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
}, ec = 1e4, tc = new en("localStorage", "holdfast.desk."), nc = {
	off: 0,
	low: .06,
	full: .25
}, $ = M(tc.get("loudness") ?? "full");
function rc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ic(e) {
	let t = new _s(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ss, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ls(r, nc[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? ds(eo(n, "notify.offer"), {
			body: n.service ?? n.queue,
			tag: n.reservation
		}) : null;
		return () => {
			i(), a?.close();
		};
	}, a = I(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = z(() => [...e.conversations.value.values()].filter((t) => !ts.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = I(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > ec && (c = Date.now(), us(nc[$.peek()])), s = n;
	}), u = ps(e, t), d = z(() => [...e.conversations.value.values()].filter(({ facts: e }) => io(e.value)).length), f = d.peek(), p = I(() => {
		d.value > f && e.isSettled && t.isFirst && us(nc[$.peek()]), f = d.value;
	}), m = I(() => {
		let [t] = e.offers.value;
		if (t) return gs("rings", eo(t, "title.offer"));
		let n = o.value;
		gs(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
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
var ac = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function oc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? J(t[e]) : e;
}
var sc = () => A.value?.reasons.length ? A.value.reasons : ac;
function cc({ desk: t, onCommands: i }) {
	let { value: a } = t.own, { value: o } = t.wanted, s = a?.state === "ready", c = t.socket.state.value === "connected" && !o, l = `${(o ?? a?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!s && a?.reason && !o ? `: ${oc(a.reason)}` : ""}`;
	return n("header", { children: [
		n("span", {
			class: "own",
			children: [n(e, {
				id: "ready",
				small: !0,
				"aria-pressed": s,
				title: J(s ? "own.rest" : "own.go"),
				onClick: () => {
					rc(), t.go(s ? "not_ready" : "ready");
				},
				children: [n("span", { class: `dot ${s && c ? "on" : ""}` }), n("span", {
					class: "cut",
					children: c || !a ? n("b", { children: l }) : J("own.unsure", { state: l })
				})]
			}), n(r, {
				label: J("own.menu"),
				icon: ht,
				children: [n(e, {
					bare: !0,
					onClick: () => void t.go("ready"),
					children: J("own.ready")
				}), sc().map((r) => n(e, {
					bare: !0,
					onClick: () => void t.go("not_ready", r),
					children: [
						J("own.notReady"),
						": ",
						oc(r)
					]
				}, r))]
			})]
		}),
		n("span", { class: "grow" }),
		n(e, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ce,
			onClick: i,
			children: [n("span", {
				class: "unseen",
				children: J("commands.title")
			}), n("kbd", { children: X("commands") })]
		})
	] });
}
function lc({ desk: t }) {
	let { state: r, reason: i } = t.own.value ?? {};
	return r !== "not_ready" || i !== "no_answer" ? null : n("div", {
		class: "no-answer",
		role: "alert",
		children: [n("p", { children: J("own.noAnswer") }), n(e, {
			small: !0,
			disabled: t.wanted.value !== null,
			onClick: () => void t.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var uc = 3e3;
function dc(e = !0) {
	o(() => {
		if (!e) return;
		mn();
		let t = setInterval(mn, uc);
		return () => clearInterval(t);
	}, [e]);
}
function fc(e, t = "") {
	let n = (e?.agents ?? []).filter(({ agent: e }) => e !== t), r = (e?.queues ?? []).map(({ queue: e }) => el(e, n));
	return n.sort((e, t) => Number(mc(e)) - Number(mc(t))), [...r.map((e) => ({
		...e,
		status: `${e.hint} · ${e.status}`
	})), ...n.map(gc)];
}
var pc = ({ state: e, load: t, capacity: n }) => e === "ready" ? t < n : e !== "not_ready" && e !== "signed_out", mc = ({ state: e }) => e === "signed_out";
function hc(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !mc(e)).map(gc),
		...o.map(({ queue: e }) => el(e, a)),
		...a.filter(mc).map(gc)
	];
}
function gc(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [ln(r), i.map(P).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: _c(e),
		disabled: mc(e),
		warning: pc(e) ? "" : J("transfer.agentAway", { name: R(n || t) })
	};
}
function _c({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function el(e, t) {
	let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
	return {
		value: `queue ${e}`,
		label: P(e),
		hint: J("transfer.queue"),
		target: { queue: e },
		status: J("invite.available", { count: n }),
		disabled: !1,
		warning: t.some((t) => t.queues.includes(e) && pc(t)) ? "" : J("transfer.queueAway")
	};
}
function tl(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : S(e);
}
// src/desk/deferred.ts
var nl = C(async () => (await N(async () => {
	let { InviteDialog: e } = await import("./collaboration-InviteDialog.js");
	return { InviteDialog: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).InviteDialog), rl = C(async () => (await N(async () => {
	let { Articles: e } = await import("./assist-assist.js");
	return { Articles: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Articles), il = C(async () => (await N(async () => {
	let { AssistBar: e } = await import("./assist-assist.js");
	return { AssistBar: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).AssistBar), al = C(async () => (await N(async () => {
	let { Summary: e } = await import("./assist-assist.js");
	return { Summary: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Summary), ol = C(async () => (await N(async () => {
	let { Translation: e } = await import("./assist-assist.js");
	return { Translation: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Translation), sl = C(async () => (await N(async () => {
	let { KeyList: e } = await import("./commands-KeyList.js");
	return { KeyList: e };
}, __vite__mapDeps([9,1,2,10]), import.meta.url)).KeyList), cl = C(async () => (await N(async () => {
	let { Palette: e } = await import("./commands-Palette.js");
	return { Palette: e };
}, __vite__mapDeps([11,1,2,12,3,4,13,6,7,14,10]), import.meta.url)).Palette), ll = C(async () => (await N(async () => {
	let { FollowUpSheet: e } = await import("./followUps-FollowUpSheet.js");
	return { FollowUpSheet: e };
}, __vite__mapDeps([15,16,1,2,6,3,4,7,17]), import.meta.url)).FollowUpSheet), ul = C(async () => (await N(async () => {
	let { ParkDialog: e } = await import("./parking-ParkDialog.js");
	return { ParkDialog: e };
}, __vite__mapDeps([18,1,2]), import.meta.url)).ParkDialog), dl = C(async () => (await N(async () => {
	let { Preview: e } = await import("./parking-Preview.js");
	return { Preview: e };
}, __vite__mapDeps([19,6,1,2,3,4,7]), import.meta.url)).Preview), fl = C(async () => (await N(async () => {
	let { Inbox: e } = await import("./inbox-Inbox.js");
	return { Inbox: e };
}, __vite__mapDeps([20,1,2,6,3,4,7,21,22,16,17]), import.meta.url)).Inbox), pl = C(async () => (await N(async () => {
	let { Directory: e } = await import("./inbox-Directory.js");
	return { Directory: e };
}, __vite__mapDeps([23,1,2,12,3,4,13,6,7,14,21,22]), import.meta.url)).Directory), ml = "agent ", hl = "queue ", gl = "step ", _l = (e) => (ot(e)?.steps ?? []).map(({ step: e, title: t }) => ({
	value: gl + e,
	label: t,
	group: J("transfer.step")
})), eu = "transfer";
function tu({ one: t }) {
	let i = F(""), a = F(""), o = t.draft("transfer"), s = F(!0), c = F(!1);
	dc(c.value);
	let l = fc(A.value, W.value?.agent), u = (e) => l.filter(({ value: t }) => t.startsWith(e)), d = [
		...u(hl),
		..._l(t.facts.value.service),
		...u(ml)
	], f = d.some(({ value: e }) => e.startsWith(gl)), p = (e) => {
		let n = new FormData(e), r = String(n.get("target") ?? "").trim(), c = hi(d, r) ?? d.find(({ value: e }) => e.slice(6).toLowerCase() === r.toLowerCase());
		if (d.length && !c) {
			let e = d.map(({ label: e }) => R(e)).slice(0, 8);
			a.value = J("transfer.unknown", {
				name: R(r),
				names: e.join(", ")
			});
			return;
		}
		let l = function(e, t) {
			return e.startsWith(gl) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(ml) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(c?.value ?? `${n.get("kind")} ${r}`, s.value);
		t.forget("transfer"), o.value.trim() && t.model.thread.post({
			op: "note",
			text: o.value.trim()
		}), t.model.thread.post({
			op: "transfer",
			...l
		}), o.value = "", i.value = "", a.value = "", e.closest("[popover]")?.hidePopover();
	};
	return n(r, {
		id: eu,
		label: J("transfer.go"),
		icon: m,
		worded: !0,
		form: !0,
		onToggle: (e) => c.value = e,
		children: n("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), p(e.currentTarget);
			},
			children: [
				!A.value && n(ct, {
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
				n(ra, {
					name: "target",
					label: J(f ? "transfer.toOrStep" : A.value ? "transfer.to" : "transfer.name"),
					choices: d,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				n("p", {
					class: "availability",
					role: "status",
					children: hi(l, i.value)?.warning
				}),
				hi(d, i.value)?.value.startsWith(gl) && n("label", {
					class: "row",
					children: [n("input", {
						type: "checkbox",
						checked: s.value,
						onChange: ({ currentTarget: e }) => s.value = e.checked
					}), J("transfer.return")]
				}),
				n(ct, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: o.value,
					onInput: ({ currentTarget: e }) => o.value = e.value
				}),
				t.hasModel && c.value && n(al, {
					session: t.session,
					note: o,
					isAutomatic: !0,
					isTemporary: !0
				}),
				n(e, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var nu = "finish";
function ru({ one: t, hidden: r }) {
	let { service: i, disposition: a, phase: o } = t.facts.value, s = F(""), c = function(e) {
		return (A.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: H(e)
		}));
	}(i), l = t.draft("result"), u = t.draft("finish"), d = t.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), f = (e) => {
		let n = String(new FormData(e).get("disposition") ?? "").trim(), r = hi(c, n);
		if (n && c.length && !r) {
			let e = c.map(({ label: e }) => R(e)).slice(0, 8);
			s.value = J("finish.unknown", {
				name: R(n),
				names: e.join(", ")
			});
			return;
		}
		t.forget("conclude");
		let i = r?.value ?? n, a = String(new FormData(e).get("note") ?? "").trim();
		t.model.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...a ? { note: a } : {}
		});
	};
	return n("section", {
		hidden: r,
		children: [n("h2", { children: J("finish.title") }), n("form", {
			id: nu,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), f(e.currentTarget);
			},
			children: [
				n(ra, {
					name: "disposition",
					label: J("finish.result"),
					choices: c,
					text: l.value,
					hint: a && H(a),
					onText: (e) => {
						l.value = e, s.value = "";
					},
					trouble: s.value
				}),
				n(ct, {
					label: J("finish.note"),
					name: "note",
					lines: 2,
					value: u.value,
					onInput: ({ currentTarget: e }) => u.value = e.value
				}),
				t.hasModel && !r && n(al, {
					session: t.session,
					note: u,
					isAutomatic: o === "wrap-up"
				}),
				n(e, {
					type: "submit",
					icon: an,
					disabled: d,
					children: [
						d ? fn("talk.sending") : J("finish.go"),
						" ",
						n("kbd", { children: X("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function iu(e, { consult: t, mode: n, agent: r }) {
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
function au({ one: t, consult: r }) {
	let i = [
		"consult",
		"transfer",
		"end_consult"
	].some((e) => t.isPending(e));
	return n("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": j(r.agent),
		children: iu(t, r).map(({ name: t, label: r, run: a }) => n(e, {
			small: !0,
			title: r,
			disabled: i,
			onClick: a,
			children: J(`colleague.${t}`)
		}, t))
	});
}
function ou({ one: t, consult: { consult: r, mode: i, target: a } }) {
	let o = gi(a);
	return n("li", { children: [
		n(ie, { icon: dt }),
		n("span", {
			class: "grow cut",
			children: o
		}),
		n("span", {
			class: "small-text soft",
			children: J(`people.invited.${i}`)
		}),
		Z(t.facts.value) && n(e, {
			bare: !0,
			small: !0,
			"aria-label": J("colleague.cancelWhom", { name: o }),
			onClick: () => t.request({
				op: "end_consult",
				consult: r
			}),
			children: J("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var su = 10;
function cu(e) {
	let t = A.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function lu({ desk: e }) {
	let t = cu(e);
	return n(G, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((r) => {
		let i = t.filter((e) => e.queue === r), a = J("pull.title", { queue: P(r) });
		return n("section", {
			"aria-label": a,
			children: [n("h2", { children: [
				n("b", { children: a }),
				" ",
				i.length,
				" ",
				i.length > 1 && n("span", { children: J("list.longest") })
			] }), n("ul", { children: i.slice(0, su).map((t) => n(uu, {
				desk: e,
				row: t
			}, t.session)) })]
		}, r);
	}) });
}
function uu({ desk: t, row: { session: r, nick: i, since: a, overdue: o, channel: c } }) {
	let l = s(i, r);
	return n("li", {
		class: "takeable",
		children: [n("div", {
			class: `line brief ${o ? "hot" : ""}`,
			children: [
				n(dt, {}),
				n("span", {
					class: "name",
					children: [
						n("b", {
							class: "cut",
							dir: "auto",
							children: l
						}),
						n(q, {
							channel: c,
							bare: !0
						}),
						o && n("span", {
							class: "overdue",
							children: J("line.overdue")
						})
					]
				}),
				n("span", {
					class: "time",
					children: O(k(a))
				})
			]
		}), n(e, {
			bare: !0,
			small: !0,
			"aria-label": J("pull.takeWhom", { name: l }),
			disabled: t.pulling.value.has(r),
			onClick: () => void t.pull(r),
			children: J("pull.take")
		})]
	});
}
// src/desk/parking/Thread.tsx
var du = 5;
async function fu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < du && (i === 0 || r); i += 1) {
		let i = await U("GET /v1/threads/{thread}", {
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
function pu({ one: r, thread: i }) {
	let { data: a } = g(() => fu(i, r.session), r.session);
	return a.value?.length ? n("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [n("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), a.value.map((i) => n(e, {
			bare: !0,
			small: !0,
			"aria-current": r.past.value?.session === i.session ? "true" : void 0,
			onClick: () => r.past.value = i,
			children: [
				ae(i.started),
				" ",
				t(i.started)
			]
		}, i.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function mu({ desk: t, one: r, name: i, onFinish: a }) {
	let { phase: o } = r.facts.value;
	return o === "taking" ? n("p", {
		class: "done",
		children: J("done.taking", { name: R(i) })
	}) : o === "wrap-up" ? n("div", {
		class: "done row",
		children: [n("span", {
			class: "grow",
			children: J("done.file")
		}), n(e, {
			primary: !0,
			class: "fold",
			onClick: a,
			children: J("finish.go")
		})]
	}) : n(hu, {
		desk: t,
		one: r
	});
}
function hu({ desk: t, one: { session: r, facts: i } }) {
	let { disposition: a, parked: c, nick: l } = i.value, u = t.workbins.find(r)?.unread, d = a ? J("done.as", { result: R(H(a)) }) : J("done.done"), f = K(null);
	o(() => {
		document.activeElement === document.body && f.current?.querySelector("button")?.focus();
	}, []);
	let p = t.conversations.value.get(t.order.value.waiting[0] ?? "");
	return n("div", {
		ref: f,
		class: "done row",
		children: [
			n("span", {
				class: "grow",
				children: c ? J("done.parked", { due: V(c.due) }) : u ? J("workbin.wrote", { name: R(s(l, r)) }) : d
			}),
			p && n(e, {
				primary: !0,
				onClick: () => t.choose(p.session),
				children: J("done.next", { name: R(p.name) })
			}),
			n(e, {
				onClick: () => t.close(r),
				children: J("done.close")
			}),
			(c || u) && n(e, {
				disabled: t.pulling.value.has(r),
				onClick: () => void t.pull(r),
				children: J("workbin.resume")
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
		case "joined": return e.party.role === "customer" ? null : ia(e, t);
		case "concluded": return e.agent === W.value?.agent ? null : ia(e, t);
		case "disposition": return ia({
			...e,
			code: H(e.code)
		}, t);
		default: return ia(e, t);
	}
};
// src/desk/sheet/More.tsx
function _u({ one: t, isServing: a }) {
	return n(r, {
		label: J("more.title"),
		icon: i,
		children: [a && n(e, {
			bare: !0,
			onClick: () => t.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), n(e, {
			bare: !0,
			onClick: () => t.leave(),
			children: J(a ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function ed({ one: t, past: r }) {
	return n(G, { children: [n("p", {
		class: "notice quiet",
		children: [n("span", {
			class: "grow",
			children: J("past.title", {
				service: lt(r.service),
				day: b(r.started)
			})
		}), n(e, {
			small: !0,
			onClick: () => t.past.value = null,
			children: J("past.back")
		})]
	}), n(td, {
		session: r.session,
		through: t.session
	}, r.session)] });
}
function td({ session: e, through: t }) {
	let r = F(null), i = F("");
	return o(() => (aa(e, t).then((e) => r.value = e, (e) => i.value = e instanceof w ? S(e.details) : String(e)), () => r.peek()?.dispose()), [e]), r.value ? n(hr, {
		model: r.value,
		describe: gu
	}) : n("p", {
		class: "roll waits",
		role: "status",
		children: i.value || J("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var nd = (e) => JSON.parse(e);
function rd({ name: e }) {
	return n("p", {
		class: "row grow",
		children: [n(le, {}), n("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function id({ file: t }) {
	return t.value ? n("div", {
		class: "row attached",
		children: [n(rd, { name: nd(t.value)[1] }), n(e, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: B,
			onClick: () => t.value = ""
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
function sd({ shown: t, lines: r, isOpen: i }) {
	let a = od(t.value, r.value);
	return !a && !i.value ? null : n("div", {
		class: "beside",
		children: [t.value && a ? n(la, { content: a }) : n("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": J("choices.lines"),
			placeholder: J("choices.lines"),
			value: r.value,
			ref: (e) => {
				e && !r.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				r.value = e.value;
			}
		}), n(e, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: B,
			onClick: () => {
				t.value = "", r.value = "", i.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var cd = "responses";
function ld({ finder: e, customer: t, channel: r, onTake: i }) {
	let a = K(null), s = e.found.value, c = e.at.value;
	if (o(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [c]), !s) return null;
	let l = s[c];
	return n("div", {
		class: "responses",
		children: [n("div", {
			id: cd,
			ref: a,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [s.map((t, r) => n("div", {
				id: `${cd}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === c,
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
			}, t.name)), !s.length && n("p", {
				class: "soft",
				children: J("responses.none")
			})]
		}), l && n(ud, {
			one: l,
			customer: t,
			channel: r
		})]
	});
}
function ud({ one: { text: e, content: t, file: r }, customer: i, channel: a }) {
	let o = a?.capabilities && gr(e, t, a.capabilities);
	return n("div", {
		class: "preview",
		children: [
			n("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: i })
			}),
			!o && n("div", {
				class: "message mine last",
				children: n("div", {
					class: "what",
					children: [
						n(ca, {
							text: t ? fi(e, t) : e,
							markdown: !a
						}),
						t && n(la, { content: t }),
						r && n(rd, { name: r })
					]
				})
			}),
			a && n(ir, {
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
					J("commands.choose"),
					" ",
					n("kbd", { children: "Enter" }),
					" ",
					J("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var dd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, fd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), pd = class {
	constructor(e) {
		this.found = M(null), this.at = M(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await U("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function md(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = mt(() => new pd(e), [e]), s = i ? dd(t.value) : null;
	return o(() => a.look(s), [a, s]), mt(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(dd(t.peek()));
			let i = await a.take();
			i && (t.value = fd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || dd(t.peek()) === null || r?.length === 0) return !1;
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
function hd({ desk: t, one: r, name: i, channel: o }) {
	let { audience: s } = r.facts.value, c = s !== "all", l = c ? "staff" : r.to.value, u = l === "staff", d = o?.kind === "email" && !u, f = R(i), p = F(!1), m = r.draft(l), [h, g, _] = [
		r.draft("content"),
		r.draft("choices"),
		r.draft("file")
	], { finder: v, take: y, onKey: b } = md(r.session, {
		text: m,
		shown: h,
		file: _,
		isOn: !u
	}), x = v.found.value, S = r.draft("quote"), ee = _r(o), C = u ? null : ee, w = o?.templates.length && !u ? () => r.dialog.value = "template" : void 0, T = u ? void 0 : od(h.value, g.value), E = r.canPark && !u && !C, te = K(!1), re = () => {
		te.current = !0, document.querySelector("#write")?.form?.requestSubmit(), te.current = !1;
	}, ie = (e) => {
		r.fresh.value = void 0;
		let t = S.value && !u ? { reply_to: Number(S.value) } : {}, n = r.model.send(function(e, t) {
			return !t || !["quick_replies", "list"].includes(t.type) || fi(e, t) !== e ? e : `${e}
${ea(t.items.map(({ title: e = "" }) => e))}`;
		}(e, T), {
			audience: l,
			...t,
			...T ? { content: T } : {}
		});
		u || (_.value && r.model.files?.addFromResponse(...nd(_.value)), te.current && r.parkAfter(n), S.value = "", _.value = "", h.value = "", g.value = "", p.value = !1);
	};
	return it(() => {
		c && (r.to.value = r.draft("staff").value ? "staff" : "all");
	}, [c, m.value]), n("div", {
		class: "writes",
		children: [
			C && n(ur, {
				obstacle: C,
				onTemplate: w
			}),
			r.hasModel && !x && n(il, {
				one: r,
				onSend: u || C ? void 0 : ie
			}),
			x && n(ld, {
				finder: v,
				customer: f,
				channel: o,
				onTake: () => void y()
			}),
			n(di, {
				id: "write",
				class: u ? "whispers" : "",
				draft: m,
				onKey: (e) => b(e) || d && !e.altKey && !e.ctrlKey && !e.metaKey ? !0 : C && ui(e) ? (e.preventDefault(), !0) : !E || e.isComposing || ga(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), re(), !0),
				list: x?.length ? {
					id: cd,
					row: `${cd}-${v.at.value}`
				} : void 0,
				disabled: C === "optedOut",
				focus: t.wantsToWrite,
				hint: u ? J("write.whisperHint", { name: f }) : d ? cr("email.hint") : fn("write.hint"),
				onSend: ie,
				onTyping: (e) => {
					u || t.socket.send({
						op: "typing",
						session: r.session,
						on: e
					});
				},
				before: n(G, { children: [
					n("div", {
						class: "row",
						children: [
							n("fieldset", {
								class: "switch",
								children: [
									n("legend", {
										class: "unseen",
										children: J("write.to")
									}),
									!c && n(gd, {
										one: r,
										to: "all",
										label: J("write.toCustomer", { name: f })
									}),
									n(gd, {
										one: r,
										to: "staff",
										label: J("write.toColleagues"),
										isOnly: c
									})
								]
							}),
							n("span", { class: "grow" }),
							u && n("span", {
								class: "small-text soft cut",
								children: J("write.unseen", { name: f })
							})
						]
					}),
					!u && n(sr, {
						channel: o,
						data: r.facts.value.data
					}),
					S.value && !u && n("div", {
						class: "row quoting",
						children: [n(ti, {
							model: r.model,
							seq: Number(S.value)
						}), n(e, {
							bare: !0,
							small: !0,
							icon: B,
							iconLabel: cr("quote.drop"),
							onClick: () => S.value = ""
						})]
					})
				] }),
				after: n(G, { children: [
					!u && n(sd, {
						shown: h,
						lines: g,
						isOpen: p
					}),
					!u && n(id, { file: _ }),
					o && !u && !C && n(G, { children: [n(ir, {
						channel: o,
						text: m.value,
						content: T,
						hasFile: _.value !== ""
					}), n(ar, {
						channel: o,
						text: m.value,
						content: T
					})] }),
					n("div", {
						class: "row",
						children: [
							!C && n(oa, {
								model: r.model,
								audience: l,
								low: !0
							}),
							!u && C !== "optedOut" && n(G, { children: [n(e, {
								bare: !0,
								small: !0,
								icon: a,
								onClick: () => {
									x || (m.value += m.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: J("responses.open")
							}), n(e, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: ne,
								"aria-pressed": p.value,
								onClick: () => p.value = !p.value
							})] }),
							w && !C && n(e, {
								bare: !0,
								small: !0,
								icon: le,
								iconLabel: cr("template.title"),
								onClick: w
							}),
							n("span", {
								class: "grow small-text soft cut key-hint",
								children: !c && !E && !C && J(u ? "write.back" : "write.how", { key: X("whisper") })
							}),
							E && n(e, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: X("sendAndPark"),
								onClick: re,
								children: n("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							n(e, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: C !== null,
								children: [
									u ? J("write.whisper") : fn("write.send"),
									" ",
									n(rr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			o && r.dialog.value === "template" && n(pr, {
				templates: o.templates,
				onSend: (e) => r.model.thread.post({
					op: "send",
					...e
				}),
				onClose: () => r.dialog.value = null
			})
		]
	});
}
function gd({ one: e, to: t, label: r, isOnly: i }) {
	return n("label", { children: [
		n("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: i || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && n(nr, { size: "small" }),
		n("span", {
			class: "cut",
			children: r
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
}, ef = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? tl(e) : S(e);
function tf(e) {
	let t = _d[e.frame.op];
	return fr(e) ?? (t ? J(t) : e.frame.op);
}
var nf = "conversation-tags";
function rf({ desk: t, one: r, onList: i, onPerson: a }) {
	let { model: o } = r, { service: s, queue: l, phase: u, invitedAs: d, thread: f, audience: p, data: m } = r.facts.value, h = ri(o), g = u === "open" && p === "all", _ = (e) => {
		r.to.value = "all", r.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: v } = r, y = Z(r.facts.value), b = () => r.dialog.value = null, S = t.order.value.waiting.length, C = [s && lt(s), l && P(l)].filter((e, t, n) => e && n.indexOf(e) === t);
	return n("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: v }),
		children: [
			n("header", { children: [
				i && n(e, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": J("sheet.back", { count: S }),
					onClick: i,
					children: [
						n(ee, { class: "back-arrow" }),
						" ",
						S || ""
					]
				}),
				n("h2", {
					class: "cut",
					dir: "auto",
					children: v
				}),
				n(q, { channel: r.facts.value.channel }),
				c(m) && n("span", {
					class: "left-message",
					children: J("sheet.leftMessage")
				}),
				n("span", {
					class: "soft cut grow",
					children: C.join(", ")
				}),
				y && L() && n(e, {
					bare: !0,
					small: !0,
					icon: _n,
					title: J("invite.long"),
					onClick: () => r.dialog.value = "invite",
					children: n("span", {
						class: "word extra",
						children: J("invite.go")
					})
				}),
				y && n(tu, { one: r }),
				r.canPark && n(e, {
					bare: !0,
					small: !0,
					icon: x,
					title: J("park.long"),
					onClick: () => r.dialog.value = "park",
					children: n("span", {
						class: "word extra",
						children: J("park.go")
					})
				}),
				u === "open" && d && n(e, {
					small: !0,
					onClick: () => r.leave(),
					children: J(`colleague.leave.${d}`)
				}),
				u === "open" && !d && n(_u, {
					one: r,
					isServing: y
				}),
				n(e, {
					small: !0,
					class: "fold",
					icon: dn,
					onClick: a,
					children: J("person.title")
				})
			] }),
			n(af, { one: r }),
			f && n(pu, {
				one: r,
				thread: f
			}),
			r.past.value ? n(ed, {
				one: r,
				past: r.past.value
			}) : n(hr, {
				model: o,
				describe: gu,
				canWrite: g,
				onQuote: g && h?.capabilities?.quotes ? _ : void 0,
				Below: r.hasModel ? ol : void 0,
				unread: r.fresh.value,
				children: [
					n(ta, { model: o }),
					n(_i, {
						model: o,
						explain: ef,
						describeWrite: tf,
						onEdit: (e, t) => r.writeAgain(e, t),
						actions: (e) => n(sf, {
							one: r,
							entry: e
						})
					}),
					n(mi, { model: o })
				]
			}),
			n(cf, { one: r }),
			u === "open" ? n(hd, {
				desk: t,
				one: r,
				name: v,
				channel: h
			}) : n(mu, {
				desk: t,
				one: r,
				name: v,
				onFinish: a
			}),
			y && r.dialog.value === "invite" && n(nl, {
				one: r,
				onClose: b
			}),
			y && r.dialog.value === "park" && n(ul, {
				one: r,
				onClose: b
			})
		]
	});
}
function af({ one: e }) {
	let { tags: t, unit: r, phase: i } = e.facts.value, a = i === "open" || i === "wrap-up";
	return n(na, {
		id: nf,
		label: J("tags.title"),
		addLabel: J("tags.add"),
		tags: t,
		available: gn(r),
		onChange: a ? (t) => e.request({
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
function sf({ one: t, entry: r }) {
	let { state: i, tried: a, frame: o, refusal: s } = r;
	return o.op === "send" ? i === "refused" && !of.includes(s?.status ?? 0) ? n(e, {
		small: !0,
		onClick: () => t.model.resend(r),
		children: J("pending.again")
	}) : i !== "sending" || a ? null : n(e, {
		bare: !0,
		small: !0,
		onClick: () => t.writeAgain(t.model.withdraw(r), r),
		children: J("pending.back")
	}) : null;
}
function cf({ one: e }) {
	let { closesAt: t, phase: r, here: i, customer: a, email: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - D.value) / 1e3) : 0;
	return _.value ? r === "open" ? io(e.facts.value) ? n("p", {
		class: "notice overdue",
		children: [n(pe, {}), J("sheet.overdue", { name: R(e.name) })]
	}) : t ? n("p", {
		class: "notice",
		children: J("sheet.closes", { time: O(s) })
	}) : i.get(a)?.away ? n("p", {
		class: "notice quiet",
		children: [n(o ? rn : nr, {}), J(o ? "sheet.awayEmail" : "sheet.away", {
			name: R(e.name),
			email: R(o?.address ?? "")
		})]
	}) : null : null : n("p", {
		class: "notice",
		role: "status",
		children: [n(tn, {}), n("span", { children: [
			n("b", { children: J("lost.since", { time: p(un.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function lf(e) {
	let { value: t } = e.facts, n = Z(t) && L(), r = (t.phase === "open" || t.phase === "wrap-up") && gn(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: J("invite.long"),
			icon: _n,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: J("park.long"),
			icon: x,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: J("tags.add"),
			icon: fe,
			key: "tag",
			run: () => _t("conversation-tags")
		},
		...i.flatMap((t) => iu(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: T
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function uf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: J(t, { name: s(i, r) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", x)), ...cu(e).map(n("pull.takeWhom", dt))];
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
			return !L() || dr(A.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: cr("new.title"),
				icon: cn,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...uf(e)
	];
}
function pf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = Z(n.facts.value);
	return [
		i && {
			group: "here",
			label: J("transfer.long"),
			icon: m,
			key: "transfer",
			run: () => _t("transfer")
		},
		i && {
			group: "here",
			label: J("write.toColleagues"),
			icon: nr,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), df();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: an,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${nu} [name="disposition"]`), n = document.getElementById(nu)?.contains(document.activeElement);
				n ? document.querySelector(`#${nu}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...lf(n),
		i && {
			group: "here",
			label: J("more.close"),
			icon: B,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: J(i ? "more.leave" : "more.leaveCoaching"),
			icon: sn,
			run: () => n.leave()
		},
		{
			group: "here",
			label: J("person.long"),
			icon: dn,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: J("done.close"),
			icon: B,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function mf(e, t) {
	let [n] = e.offers.value, r = n ? s(n.nick, n.session) : "";
	return [
		n !== void 0 && {
			group: "self",
			label: J("offer.acceptWhom", { name: r }),
			icon: an,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: J("offer.declineWhom", { name: r }),
			icon: B,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: dt,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...sc().map((t) => ({
			group: "self",
			label: `${J("own.notReady")}: ${oc(t)}`,
			icon: dt,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(nc).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: pn,
			run: () => function(e) {
				$.value = e, tc.set("loudness", e), us(nc[e]);
			}(e)
		})),
		{
			group: "self",
			label: J("keys.title"),
			icon: ne,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: J("own.signOut"),
			icon: rr,
			run: () => void te()
		}
	].filter((e) => e !== !1);
}
function hf(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { last: n } = t.facts.value, r = n ? `, ${n.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${t.name}${r}`,
			icon: ge,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: J("keys.next"),
			icon: ht,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: J("keys.previous"),
			icon: y,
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
// src/desk/sheet/NewMessage.tsx
function ep({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? n(ni, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function tp({ desk: t }) {
	return t.trouble.value ? n("p", {
		class: "toast",
		role: "alert",
		children: [t.trouble.value, n(e, {
			bare: !0,
			small: !0,
			icon: B,
			iconLabel: J("trouble.close"),
			onClick: () => t.trouble.value = ""
		})]
	}) : null;
}
// src/desk/parking/presets.ts
var np = 36e5, rp = 8, ip = 720 * np;
function ap(e) {
	let t = new Date(e + 2 * np - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(rp, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var op = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function sp({ one: t }) {
	let r = t.isPending("park");
	return n("section", {
		class: "park",
		"aria-label": J("park.go"),
		children: [n("p", {
			class: "small-text soft",
			children: J("park.hint")
		}), n("div", {
			class: "row",
			children: [ap(D.value).slice(0, 2).map((i, a) => n(e, {
				small: !0,
				class: "grow",
				disabled: r,
				"aria-label": J("park.until", { due: V(i, D.value) }),
				onClick: () => t.park({ due: new Date(i).toISOString() }),
				children: V(i, D.value)
			}, a)), n(e, {
				small: !0,
				icon: hn,
				iconLabel: J("park.options"),
				onClick: () => t.dialog.value = "park"
			})]
		})]
	});
}
// src/desk/side/Person.tsx
function cp({ one: e }) {
	let { nick: t, contact: r, data: i } = e.facts.value, { name: a } = e, o = Object.entries(r).filter(([e, n]) => e !== "name" || n !== t);
	return n("section", {
		class: "contact-section",
		children: [n("div", {
			class: "row who",
			children: [n(ie, {
				name: a,
				class: "big"
			}), n("div", {
				class: "grow",
				children: [n("h2", {
					dir: "auto",
					children: a
				}), n(lp, { facts: e.facts.value })]
			})]
		}), n("dl", {
			class: "facts",
			children: [...o, ...Object.entries(i)].map(([e, t]) => n(li, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function lp({ facts: { identity: e, link: t } }) {
	let r = e !== "" || t?.verified;
	return n("p", {
		class: "small-text soft row",
		children: [r ? n(he, {
			size: "small",
			class: "proved"
		}) : n(dn, { size: "small" }), n("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: R(e) }) : J(r ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function up({ desk: e, one: t }) {
	let { link: r, nick: i, unit: a, contact: o, data: s, phase: c, channel: l, invitedAs: u, isClosed: d } = t.facts.value, { session: f } = t, p = ai(r?.contact_id ?? f, f, r?.seq), m = r?.previous, { value: h } = p.profile.data, _ = l !== "" && !h && !!p.profile.problem.value, { data: v } = g(async () => _ ? mr(f) : null, `${f} ${_}`), y = v.value?.address, b = y ? [{
		kind: "channel",
		scope: l,
		value: y,
		verified: !1
	}] : [], x = {
		name: h?.attributes.name ?? i,
		identifiers: h?.identifiers ?? b,
		channel: l
	};
	return n(ci, {
		contact: p,
		conversation: {
			session: f,
			name: t.name,
			unit: a,
			attributes: o,
			revision: JSON.stringify([
				r?.seq,
				p.profile.data.value?.version,
				s
			])
		},
		status: n(lp, { facts: t.facts.value }),
		actions: n(ei, {
			recipient: x,
			onOpen: (t) => e.newMessage.value = t
		}),
		rareActions: !u && n(ii, {
			session: f,
			name: t.name,
			isOnChannel: l !== "",
			revision: d
		}),
		readOnly: c === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			y && n(li, {
				name: "channel",
				value: lr(y)
			}),
			Object.entries(s).map(([e, t]) => n(li, {
				name: e,
				value: t
			}, e)),
			m && n(si, {
				label: J("person.previous"),
				children: [
					j(m.agent),
					", ",
					ae(m.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var dp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function fp(e, t) {
	let { records: n } = await U("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && dp(t, n));
}
// src/desk/side/Earlier.tsx
var pp = 5;
function mp({ one: t }) {
	let r = F([]), i = F(!1), { session: a } = t;
	if (er(() => {
		let { contact: e, identity: n } = t.facts.value;
		!A.value || !n && Object.keys(e).every((e) => e === "name") || r.peek().length || fp(a, {
			contact: e,
			identity: n
		}).then((e) => {
			r.value = e;
		}).catch(() => {});
	}), r.value.length === 0) return null;
	let o = i.value ? r.value : r.value.slice(0, pp);
	return n("section", { children: [
		n("h2", { children: [
			J("earlier.title"),
			" ",
			n("span", {
				class: "small-text soft",
				children: r.value.length
			})
		] }),
		n("ul", {
			class: "past",
			children: o.map((e) => n("li", { children: n("button", {
				type: "button",
				"aria-current": t.past.value?.session === e.session ? "true" : void 0,
				onClick: () => t.past.value = e,
				children: [
					n(ge, { size: "small" }),
					n("span", {
						class: "cut",
						children: [lt(e.service), e.disposition && H(e.disposition)].filter(Boolean).join(", ")
					}),
					n("time", {
						dateTime: e.started,
						children: b(e.started)
					})
				]
			}) }, e.session))
		}),
		o.length < r.value.length && n(e, {
			bare: !0,
			small: !0,
			onClick: () => i.value = !0,
			children: J("earlier.all", { count: r.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var hp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? J("people.you") : n.party(e)?.nick || (t ? j(t) : "");
function gp({ one: r }) {
	let { notes: i, phase: a } = r.facts.value, o = F(!1), s = r.draft("note"), c = a === "open" || a === "wrap-up";
	return !c && i.length === 0 ? null : n("section", { children: [
		n("h2", { children: [J("notes.title"), c && !o.value && n(e, {
			bare: !0,
			small: !0,
			icon: d,
			onClick: () => o.value = !0,
			children: J("notes.add")
		})] }),
		i.map((e) => n("div", {
			class: "saved-note",
			children: [n(ca, {
				text: e.text,
				markdown: !0
			}), n("span", {
				class: "small-text soft",
				children: [
					hp(e, r),
					" ",
					t(e.at)
				]
			})]
		}, e.seq)),
		o.value && n("form", {
			class: "new-note",
			onSubmit: (e) => {
				e.preventDefault(), s.value.trim() && r.model.thread.post({
					op: "note",
					text: s.value.trim()
				}), s.value = "", o.value = !1;
			},
			children: [n("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": J("notes.text"),
				value: s.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => s.value = e.value
			}), n("div", {
				class: "row",
				children: [n(e, {
					type: "submit",
					small: !0,
					children: J("notes.save")
				}), n(e, {
					bare: !0,
					small: !0,
					onClick: () => o.value = !1,
					children: J("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function _p({ one: e }) {
	let { here: t, me: r, consults: i } = e.facts.value, a = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (a.length === 0) return null;
	let o = ({ role: t, nick: n }) => t === "customer" ? s(n, e.session) : n ?? "";
	return n("section", { children: [n("h2", { children: J("people.title") }), n("ul", {
		class: "people",
		children: [a.map((t) => n("li", {
			class: em(t) ? "unseen-by-customer" : "",
			children: [
				n(ie, {
					name: o(t),
					highlighted: t.party === r,
					...t.role === "bot" ? { icon: rt } : {}
				}),
				n("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === r ? J("people.you") : o(t)
				}),
				n("span", {
					class: "small-text soft",
					children: tm(t, e)
				}),
				Z(e.facts.value) && i.filter(({ agent: e }) => e === t.agent).map((t) => n(au, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), i.filter(({ agent: e }) => !e).map((t) => n(ou, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var em = ({ audience: e = "all" }) => e !== "all";
function tm(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : em(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function nm({ desk: t, one: r, isOpen: i, onClose: a }) {
	let { phase: o, audience: s, invitedAs: c, service: l } = r.facts.value;
	return n("aside", {
		class: `side ${i ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			n(e, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: B,
				iconLabel: J("person.close"),
				onClick: a
			}),
			L() && o !== "taking" ? n(up, {
				desk: t,
				one: r
			}) : n(G, { children: [n(cp, { one: r }), !L() && n(mp, { one: r }, r.session)] }),
			o === "open" && ot(l)?.assist && n(rl, { one: r }),
			n(gp, { one: r }),
			n(_p, { one: r }),
			s === "all" && !c && n(ru, {
				one: r,
				hidden: o === "done" || o === "taking"
			}),
			r.canPark && n(sp, { one: r })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var rm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, im = M(rm());
addEventListener("hashchange", () => im.value = rm());
function am({ desk: e, session: t }) {
	o(() => me(() => e.socket.lastReceivedAt), [e]);
	let r = F(!1), { value: i } = e.current, a = e.offers.value.find((e) => e.session === t);
	return n("div", {
		class: "staff desk embedded",
		children: [
			n("main", { children: [i && !a ? n("div", {
				class: "panel",
				"data-phase": i.facts.value.phase,
				"data-session": t,
				children: [n(rf, {
					desk: e,
					one: i,
					onPerson: () => r.value = !r.value
				}), n(nm, {
					desk: e,
					one: i,
					isOpen: r.value,
					onClose: () => r.value = !1
				})]
			}) : n("section", {
				class: "sheet wide",
				"aria-label": J("empty.title"),
				children: n("div", {
					class: "empty",
					children: a ? n("ul", {
						"aria-label": J("offer.title"),
						children: n(to, {
							offer: a,
							rings: !0,
							onAccept: () => e.accept(a),
							onDecline: () => e.decline(a)
						})
					}) : n("p", {
						role: "status",
						children: J("embedded.notYours")
					})
				})
			}), n(tp, { desk: e })] }),
			n(ep, { desk: e }),
			n("footer", {
				class: `status ${_.value ? "" : "lost"}`,
				children: [
					n("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					n("span", { class: "grow" }),
					n(ft, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpList.tsx
function om({ desk: t }) {
	let { entries: r, count: i, hasMore: a } = t.followUps;
	return r.value.length === 0 && !a.value ? null : n("section", {
		class: "workbin",
		"aria-label": J("followUp.title"),
		children: [
			n("h2", { children: [
				n("b", { children: J("followUp.title") }),
				" ",
				i.value,
				" ",
				i.value > 1 && n("span", { children: J("followUp.order") })
			] }),
			n("ul", { children: r.value.map((e) => n(sm, {
				desk: t,
				entry: e
			}, e.session)) }),
			a.value && n(e, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => t.followUps.showMore(),
				children: J("workbin.more")
			})
		]
	});
}
function sm({ desk: e, entry: t }) {
	let r = e.preview.value?.session === t.session;
	return n("li", { children: n("button", {
		type: "button",
		class: `line brief ${r ? "here" : ""}`,
		"aria-current": r ? "true" : void 0,
		onClick: () => e.showPreview(t),
		children: [
			n(x, {}),
			n("span", {
				class: "name",
				children: [
					n("b", {
						class: "cut",
						dir: "auto",
						children: s(t.nick, t.session)
					}),
					t.reason === "undelivered" && n("span", {
						class: "count",
						children: J("followUp.undelivered")
					}),
					n(q, {
						channel: t.head.channel,
						bare: !0
					})
				]
			}),
			n("span", {
				class: "time",
				children: V(t.since, D.value)
			})
		]
	}) });
}
// src/desk/parking/WorkbinLists.tsx
function cm({ desk: e }) {
	let t = et.value.filter(({ personal: e, own: t }) => e && !t);
	return n(G, { children: [e.workbins.listings.value.map((t) => n(lm, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && n("select", {
		class: "field colleague-workbin",
		"aria-label": J("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [n("option", {
			value: "",
			children: J("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => n("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function lm({ desk: t, listing: r }) {
	let { workbin: i, hasMore: a } = r, o = r.entries.filter(({ session: e }) => !t.isActive(e));
	if (o.length === 0 && i !== t.workbins.colleague.value) return null;
	let s = pt(i);
	return n("section", {
		class: "workbin",
		"aria-label": s,
		children: [
			n("h2", { children: [
				n("b", { children: s }),
				" ",
				o.length,
				a && "+",
				" ",
				n("span", { children: J("workbin.order") })
			] }),
			n("ul", { children: o.map((e) => n(um, {
				desk: t,
				entry: e
			}, e.session)) }),
			a && n(e, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => t.workbins.showMore(i),
				children: J("workbin.more")
			})
		]
	});
}
function um({ desk: t, entry: r }) {
	let { session: i, nick: a, due: o, unread: c, head: l } = r, u = s(a, i), d = t.preview.value?.session === i;
	return n("li", {
		class: "takeable",
		children: [n("button", {
			type: "button",
			class: `line brief ${c ? "unread" : ""} ${d ? "here" : ""}`,
			"aria-current": d ? "true" : void 0,
			onClick: () => t.showPreview(r),
			children: [
				n(x, {}),
				n("span", {
					class: "name",
					children: [
						n("b", {
							class: "cut",
							dir: "auto",
							children: u
						}),
						c && n("span", {
							class: "count",
							children: J("workbin.unread")
						}),
						n(q, {
							channel: l.channel,
							bare: !0
						})
					]
				}),
				n("span", {
					class: "time",
					children: V(o, D.value)
				})
			]
		}), n(e, {
			bare: !0,
			small: !0,
			"aria-label": J("workbin.resumeWhom", { name: u }),
			disabled: t.pulling.value.has(i),
			onClick: () => void t.pull(i),
			children: J("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var dm = [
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
	return z(() => {
		let n = e();
		return t = t && dm.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function _m(e, t) {
	let n = new Set(dm.flatMap((e) => t[e])), r = new Set(dm.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var eh = 300;
function th({ one: e, isHere: t, brief: r, onOpen: i }) {
	let { last: a, since: o, phase: s, customer: c, invitedAs: l, channel: u } = e.facts.value, { value: d } = e.unread, { name: f } = e, p = e.model.typists.value.has(c), m = a?.by === e.facts.value.customer, h = mt(() => a ? m ? ue(a) : sa(a.text) : "", [a, m]), g = t || s === "done" ? "" : e.unsent, _ = g || (p ? J("line.writes") : s === "taking" ? J("line.taking") : h), v = n("span", {
		class: `last cut ${p ? "writes" : ""}`,
		dir: "auto",
		children: [g && n("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), _]
	}), y = o && !r ? k(o) : 0, b = io(e.facts.value);
	return n("li", { children: n("button", {
		type: "button",
		class: `line ${r ? "brief" : `tide ${b || y >= eh ? "hot" : y >= eh * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b ? 1 : y / eh },
		onClick: () => i(e.session),
		children: [
			n(or, { channel: u }),
			n("span", {
				class: "name",
				children: [
					n("b", {
						class: "cut",
						dir: "auto",
						children: f
					}),
					d > 0 && n("span", {
						class: "count",
						children: [d, n("span", {
							class: "unseen",
							children: [" ", J("line.unread", { count: d })]
						})]
					}),
					n(q, {
						channel: u,
						bare: !0
					}),
					b && n("span", {
						class: "overdue",
						children: J("line.overdue")
					}),
					l && n("span", {
						class: `invited ${l}`,
						children: J(`invite.${l}`)
					}),
					r && v
				]
			}),
			n("span", {
				class: "time",
				children: o && !r ? O(y) : a && n(nh, { at: a.at })
			}),
			!r && v
		]
	}) });
}
function nh({ at: e }) {
	let r = Math.floor(k(e) / 60);
	return r < 1 ? n(G, { children: J("line.now") }) : r < 60 ? n(G, { children: J("line.minutes", { minutes: r }) }) : n(G, { children: v(e, D.value) === 0 ? t(e) : b(e, D.value) });
}
// src/desk/list/Lines.tsx
var rh = 8e3, ih = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function ah({ desk: e, onCommands: t, onOpen: r }) {
	let { order: i, onPointer: a, onRest: o } = ch(e), { value: s } = e.offers;
	return n("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			n("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			n(cc, {
				desk: e,
				onCommands: t
			}),
			n("p", {
				class: "unseen",
				role: "alert",
				children: s[0] && eo(s[0], "notify.offer")
			}),
			n(oh, { desk: e }),
			n(lc, { desk: e }),
			n("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: s.map((t, r) => n(to, {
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
					dm.map((t) => (t === "waiting" || i[t].length > 0) && n(sh, {
						part: t,
						order: i,
						desk: e,
						onOpen: r
					}, t)),
					n(lu, { desk: e }),
					n(om, { desk: e }),
					n(cm, { desk: e })
				]
			})
		]
	});
}
function oh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].filter(({ facts: e }) => io(e.value)).map(({ name: e }) => J("sheet.overdue", { name: R(e) })), ...e.workbins.unread.value.map(({ nick: e, session: t }) => J("workbin.wrote", { name: R(s(e, t)) }))];
	return n("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function sh({ part: e, order: t, desk: r, onOpen: i }) {
	let a = `part-${e}`, { value: o } = r.conversations;
	return n("section", {
		"aria-labelledby": a,
		class: e,
		children: [n("h2", { children: [
			n("b", {
				id: a,
				children: J(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && n("span", { children: J(ih[e]) })
		] }), n("ul", { children: t[e].map((t) => {
			let a = o.get(t);
			return a ? n(th, {
				one: a,
				brief: e !== "waiting",
				isHere: a === r.current.value,
				onOpen: i
			}, t) : null;
		}) })]
	});
}
function ch(e) {
	let t = F(!1), n = K(e.order.peek()), r = K(void 0), { value: i } = e.order;
	n.current = t.value ? _m(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return o(() => a, []), {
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
	let { value: t } = e.own, r = t?.load ?? t?.busy ?? 0, i = t?.work?.map(({ work: e, weight: t }) => `${R(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(uh).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, lh);
	return n(G, { children: [
		t && n("span", { children: [
			n("b", { children: r }),
			" ",
			J(r === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		i && n("span", {
			class: "cut",
			children: J("status.external", { names: i })
		}),
		o.map(({ queue: e, waiting: t, longest_since: r }) => n("span", { children: [
			P(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: r ? O(k(r)) : ""
			}) : J("status.nobody")
		] }, e)),
		!_.value && n(G, { children: [a > 0 && n("span", { children: J("status.unsent", { count: a }) }), n("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		os.value && $.value !== "off" && n("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function fh({ desk: t }) {
	let r = t.own.value?.state === "ready", i = t.order.value.waiting[0] ?? t.workbins.unread.value[0] ?? cu(t)[0], a = t.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [o] = t.offers.value;
	return o ? n("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(ph, {}),
				n("h2", { children: eo(o, "title.offer") }),
				n("p", { children: J("empty.offer", { key: X("accept") }) })
			]
		})
	}) : n("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(ph, {}),
				n("h2", { children: a ? J("empty.queued", { count: a }) : J(i || a === void 0 ? "empty.some" : "empty.nobody") }),
				n("p", { children: J(r ? "empty.ready" : "empty.notReady") }),
				!r && t.own.value && n(e, {
					primary: !0,
					onClick: () => {
						rc(), t.go("ready");
					},
					children: J("own.go")
				})
			]
		})
	});
}
var ph = () => n("svg", {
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
		this.resource = new E(() => this.read()), this.entries = z(() => this.resource.data.value?.entries ?? []), this.count = z(() => this.resource.data.value?.count ?? 0), this.hasMore = z(() => !!this.resource.data.value?.cursor), this.pages = 1, this.stopPolling = () => {}, this.unsubscribe = () => {}, this.counted = z(() => e.value?.follow_ups ?? 0);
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
			let t = await U("GET /v1/follow-ups", { query: {
				cursor: e.cursor,
				limit: _h
			} });
			if (e.entries.push(...t.entries), e.count = t.count, e.cursor = t.cursor ?? "", !e.cursor) break;
		}
		return e;
	}
}, ng = 10, rg = 3e4, ig = [200, 2e3], ag = class {
	constructor() {
		this.resource = new E(() => this.read()), this.listings = z(() => this.resource.data.value ?? []), this.unread = z(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = M(""), this.pages = new Map(), this.timers = [], this.stopPolling = () => {};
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
		if (!A.peek()?.services.some(at)) return [];
		et.value = (await U("GET /v1/workbins", {})).workbins;
		let e = et.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await U("GET /v1/workbins/{workbin}", {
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
	await mn() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var sg = class {
	constructor(e, t, n) {
		this.to = M("all"), this.fresh = M(void 0), this.past = M(null), this.dialog = M(null), this.seen = M(0), this.next = ro, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (n) => {
				n.type === "closed" && n.why === "asked" && n.by === void 0 && t.rechecks?.soon(e);
				let r = n.type === "message_redacted" && n.field ? this.model.eventList : [n];
				this.next = r.reduce((e, n) => ao(e, n, t.agent), this.next);
			}
		}), this.facts = z(() => this.model.events.value.length ? this.next : ro), I(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = z(() => this.news().length);
	}
	get name() {
		return s(this.facts.value.nick, this.session);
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
		return ot(this.facts.value.service)?.assist_model === !0;
	}
	get canPark() {
		let { value: e } = this.facts, t = ot(e.service);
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
			(o.type === "attachment_pending" || h(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, cg = 2e3, lg = class {
	constructor() {
		this.all = M([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? u.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - u.now() + cg);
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
			let { events: n, more: i, next: a } = await U("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: ug,
					wait: 0
				}
			});
			if (e instanceof nn && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof w && e.code === "session_erased";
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
var t_ = M(location.hash);
addEventListener("hashchange", () => t_.value = location.hash);
var n_ = z(() => ["inbox", "contacts"].find((e) => t_.value.split("/")[0] === `#${e}`) ?? ""), r_ = z(() => t_.value.split("/")[1] ?? ""), i_ = z(() => t_.value.split("/")[2] ?? "");
function a_() {
	n_.peek() && (location.hash = "", t_.value = "");
}
// src/desk/state/desk.ts
var o_ = 10, s_ = 3e3, c_ = 300, l_ = class {
	constructor(e, t = null) {
		this.conversations = M(new Map()), this.own = M(null), this.wanted = M(null), this.board = M(null), this.trouble = M(""), this.chosen = M(null), this.current = z(() => n_.value ? null : this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new lg(), this.offers = this.offered.all, this.workbins = new ag(), this.followUps = new tg(this.board), this.preview = M(null), this.newMessage = M(null), this.pulling = M(new Set()), this.since = Date.now(), this.rechecks = new hg(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new en("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new en("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new on(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = gm(() => hm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(I(() => this.tab.set("chosen", this.chosen.value)), I(() => this.keepFinished(this.order.value.finished)), I(() => this.read()), ts.subscribe((e) => void (e && this.rechecks.allFinished())), I(() => {
			ts.value && st(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.only || this.followUps.start(), this.ends.push(this.chosen.subscribe((e) => void (e && mn()))), e_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.followUps.stop(), this.socket.stop();
	}
	time() {
		return u.now();
	}
	get isSettled() {
		return Date.now() - this.since > s_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		ut(() => {
			t && a_(), this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	showPreview(e) {
		ut(() => {
			a_(), this.choose(null, !1), this.preview.value = e;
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
				await l("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: se() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = re(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = dm.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: se(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await l("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof w && (this.trouble.value = S(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), ut(() => {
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
		e && ts.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), c_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new sg(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = I(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = S(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), og(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), s_);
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
		this.tab.set("finished", e.slice(0, o_));
		for (let t of e.slice(o_)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
// src/desk/Page.tsx
function u_() {
	let e = W.value?.agent, { value: t } = im, r = mt(() => W.value ? new l_(W.value, t) : null, [e, t]);
	return o(() => {
		if (!r) return;
		r.start();
		let e = t ? void 0 : ic(r);
		return () => {
			e?.(), r.stop();
		};
	}, [r]), r ? t ? n(am, {
		desk: r,
		session: t
	}, t) : n(d_, { desk: r }, e) : n(gt, {});
}
function d_({ desk: e }) {
	let t = F(null), r = F(!1), i = F(null), a = F(!1), s = F(!0), { value: c } = e.current, { value: l } = e.preview, { value: u } = n_, d = mt(() => ({
		showCommands: () => t.value = t.value ? null : ff(e, d),
		showKeys: () => r.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), f = tt((t) => {
		e.choose(t), s.value = !1;
	}, [e]);
	return o(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ga(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), gf(r, e, d) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), o(() => {
		a.value = !1, s.value = c === null && l === null;
	}, [c, l]), n(_e, {
		page: u,
		socket: e.socket,
		status: n(dh, { desk: e }),
		isServing: e.own.value?.state !== "not_ready" || e.own.value.busy > 0 || e.wanted.value === "ready",
		onKeys: d.showKeys,
		class: u || s.value ? "desk" : "desk full-width",
		children: [
			n("main", {
				class: s.value && !u ? "shows-list" : "",
				children: [
					n(ah, {
						desk: e,
						onCommands: d.showCommands,
						onOpen: f
					}),
					u === "inbox" ? n(fl, { desk: e }) : u === "contacts" ? n(pl, { opened: i }) : c ? n("div", {
						class: "panel",
						"data-phase": c.facts.value.phase,
						"data-session": c.session,
						children: [n(rf, {
							desk: e,
							one: c,
							onList: () => s.value = !0,
							onPerson: () => d.showPerson()
						}), n(nm, {
							desk: e,
							one: c,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, c.session) : l && "reason" in l ? n(ll, {
						desk: e,
						entry: l,
						onClose: () => e.choose(e.near(0) ?? null, !1)
					}, l.session) : l ? n(dl, {
						desk: e,
						entry: l
					}, l.session) : n(fh, { desk: e }),
					n(tp, { desk: e })
				]
			}),
			t.value && n(cl, {
				all: t.value,
				customer: c?.name ?? "",
				onContact: (e) => {
					e.contact_id === c?.facts.value.link?.contact_id ? d.showPerson(!0) : i.value = e;
				},
				onClose: () => t.value = null
			}),
			i.value && n(oi, {
				summary: i.value,
				conversation: c && e.isActive(c.session) ? {
					session: c.session,
					name: c.name
				} : void 0,
				actions: n(ei, {
					recipient: {
						name: i.value.names[0] ?? "",
						identifiers: i.value.identifiers
					},
					onOpen: (t) => {
						i.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${tr("history")}?session=${e}`),
				onClose: () => i.value = null
			}),
			n(ep, { desk: e }),
			r.value && n(sl, { onClose: () => r.value = !1 })
		]
	});
}
export { ha as _, ip as a, td as c, fc as d, dc as f, X as g, pa as h, gh as i, tl as l, Y as m, r_ as n, ap as o, ua as p, i_ as r, op as s, u_ as t, hc as u, J as v };
