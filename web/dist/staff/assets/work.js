const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./collaboration-InviteDialog.js","./shared.js","./shared.css","./talk.js","./talk.css","./assist-assist.js","./channels.js","./channels.css","./assist.css","./commands-KeyList.js","./palette.css","./commands-Palette.js","./contacts.js","./labels.js","./contacts.css","./parking-ParkDialog.js","./inbox-BulkActions.js","./inbox.css","./followUps-Reply.js","./Reply.css","./routing-Routing.js","./Routing.js","./Routing.css","./search-search.js","./search.css","./inbox-Directory.js","./review-Review.js","./Review.css"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, A as n, An as r, Ar as i, Bn as a, Br as o, Cn as s, D as c, Dn as l, Dr as u, E as d, En as f, Er as p, Et as m, F as h, Ft as g, G as _, Gn as v, Gt as y, H as b, Hn as x, Ht as S, I as ee, Ir as C, J as te, K as w, L as T, Ln as E, Lr as ne, Mn as D, Mr as O, N as re, Nr as k, O as A, Or as ie, Ot as ae, P as oe, Pt as j, Q as se, Qn as ce, Qt as le, R as ue, Rn as de, S as M, Sn as fe, Sr as N, St as pe, T as me, Tn as P, Tr as he, Tt as F, U as ge, Ut as _e, V as et, Vr as I, Vt as tt, W as nt, Wt as rt, X as L, Xn as it, Xt as at, Y as ot, Yn as st, Yt as ct, Z as lt, Zt as ut, _n as dt, _t as ft, an as pt, at as mt, b as R, bn as ht, br as z, bt as gt, cn as _t, cr as en, dn as tn, dt as nn, en as rn, et as an, fn as B, ft as V, g as on, gn as sn, gt as cn, hr as ln, ht as un, in as dn, j as fn, jn as pn, jr as H, jt as mn, k as hn, kn as gn, kr as _n, kt as er, ln as tr, lr as nr, mn as rr, mr as ir, mt as ar, on as or, or as sr, pn as U, pt as cr, q as W, qn as lr, rn as ur, sn as dr, tr as fr, tt as pr, un as mr, ur as G, v as hr, vn as K, vt as gr, wn as _r, x as ei, xn as ti, xr as ni, y as q, yn as ri, yr as ii, yt as ai } from "./shared.js";
import { A as oi, B as si, C as ci, F as li, H as ui, I as di, L as fi, O as pi, P as mi, S as hi, V as gi, a as _i, b as ea, d as ta, f as na, g as ra, h as ia, i as aa, k as oa, l as sa, m as ca, n as la, o as ua, s as da, t as fa, u as pa } from "./channels.js";
import { d as ma, f as ha, i as ga, n as _a, r as eo } from "./contacts.js";
import { A as to, D as no, O as ro, S as io, _ as ao, a as oo, b as so, i as co, j as lo, k as uo, l as fo, n as po, o as mo, r as ho, s as go, t as _o, u as es, w as ts, x as ns, y as rs } from "./talk.js";
// src/desk/i18n.ts
var J = ni({
	"title.calm": "Holdfast Inbox",
	"title.offer": "{name} is waiting",
	"title.unread": "({count}) Holdfast Inbox",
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
	"list.waiting": "Live: needs reply",
	"list.answered": "Live: replied",
	"list.filing": "Wrap-up",
	"list.finished": "Completed",
	"line.writes": "Typing…",
	"line.taking": "Connecting…",
	"line.draft": "Draft:",
	"line.unread": {
		one: "unread message",
		other: "unread messages"
	},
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
	"pending.anyway": "Send anyway",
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
	"done.file": "The chat has ended. Choose an outcome and complete it.",
	"done.done": "Completed.",
	"done.as": "Completed: {result}.",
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
	"finish.long": "Complete with an outcome",
	"finish.result": "Outcome",
	"finish.note": "Closing note",
	"finish.go": "Complete",
	"finish.unknown": "No outcome is named {name}. Choose one of: {names}.",
	"embedded.notYours": "This conversation appears here when it is offered or assigned to you.",
	"empty.title": "No open conversations",
	"empty.nobody": "No customers waiting",
	"empty.queued": {
		one: "{count} customer waiting",
		other: "{count} customers waiting"
	},
	"empty.offer": "Select Accept or press {key}.",
	"empty.some": "No conversation selected",
	"empty.ready": "You are available. A sound plays when a live chat is offered to you.",
	"empty.notReady": "You are unavailable, so no live chats are offered to you.",
	"status.room": "of {capacity} live chats",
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
	"park.go": "Snooze",
	"park.long": "Snooze this conversation",
	"park.hint": "Until the customer writes, or until:",
	"park.until": "Snooze until {due}",
	"park.options": "More options",
	"park.due": "Until",
	"park.workbin": "Keep for",
	"park.onDue": "If the customer has not written by then",
	"park.route": "Open it again",
	"park.close": "Complete it",
	"park.note": "Note for the next agent",
	"park.send": "Send and snooze",
	"done.parked": "Snoozed until {due}.",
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
	"workbin.resume": "Resume",
	"workbin.resumeWhom": "Resume {name}",
	"thread.title": "Earlier in this thread",
	"tags.title": "Conversation tags",
	"tags.add": "Add tag",
	"line.overdue": "Overdue",
	"sheet.overdue": "The reply to {name} is overdue.",
	"list.compose": "Start a conversation",
	"list.rejected": "Not saved: {name}",
	"done.why": "Why?",
	"done.whyLong": "Routing details",
	"done.coach": "Monitor or coach",
	"finish.spam": "Mark as spam",
	"finish.noReply": "No reply needed",
	"finish.send": "Send and complete",
	"assign.go": "Assign",
	"assign.title": "Assign this conversation",
	"assign.me": "Assign to me",
	"assign.find": "Find a colleague or team",
	"assign.queue": "Team, unassigned",
	"mention.title": "Colleagues",
	"mention.hint": "Write an internal note. Type @ to notify a colleague.",
	"mention.notifies": "Notifies {names}",
	"sheet.replying": {
		one: "{names} is replying…",
		other: "{names} are replying…"
	},
	"sheet.replyDue": "Reply by {due}"
}, { de: () => z(() => import("./desk-de.js"), [], import.meta.url) }), is = {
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
	sendAndPark: "Ctrl Enter",
	sendAndComplete: "Ctrl Shift Enter"
}, as = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark",
	"sendAndComplete"
], os = new st("localStorage", "holdfast.desk."), ss = O(os.get("keys") ?? {}), Y = (e) => ss.value[e] ?? is[e];
function cs(e, t) {
	let n = Object.keys(is);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = ss.value;
	return ss.value = t && t !== is[e] ? {
		...i,
		[e]: t
	} : i, os.set("keys", ss.value), !0;
}
var ls = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function us({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ls[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ds(e) {
	let t = us(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(is).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function fs({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return J("why.preferred");
	let i = l(r);
	return [
		t > 1 ? J("why.first", {
			count: t,
			idle: ot(n)
		}) : J("why.only"),
		i && J("why.skills", { skills: i }),
		e > 1 && J("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function ps({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return J(`offer.${e}`, { name: t ? N(U(t)) : J("offer.colleague") });
	let a = d(n, r);
	return J(i, { name: i === "title.offer" ? a : N(a) });
}
function ms({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: c, afterwards: l, agents: u = [], deadline: p, heard: h, mode: g, reasons: _, channel: v } = e, y = e.note || e.summary || e.first, b = Date.parse(p), x = Math.max(0, Math.ceil((b - W.value) / 1e3)), S = d(i, e.session), ee = [a && f(a), s(o)].filter((e, t, n) => e && n.indexOf(e) === t), C = u.map(U).join(", "), w = B("span", {
		class: "left",
		children: [x, B("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), T = B("div", {
		class: "tide",
		style: { "--t": (b - W.value) / Math.max(1, b - h) }
	});
	return t ? B("li", {
		class: `offer rings ${g || _ ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			B("div", {
				class: "row",
				children: [B("div", {
					class: "grow",
					children: [B("b", {
						dir: "auto",
						children: S
					}), B("p", {
						class: "row small-text soft",
						children: [v ? B(gi, { channel: v }) : B(mr, { size: "small" }), B("span", {
							class: "cut",
							children: ee.join(", ")
						})]
					})]
				}), w]
			}),
			g && B("b", { children: ps(e, "title.offer") }),
			y && B("p", {
				class: "first",
				dir: "auto",
				title: y,
				children: y
			}),
			l && B("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!l && !g && (c || C) && B("p", {
				class: "small-text soft",
				children: [
					c && J("offer.waits", { time: ot(te(c)) }),
					" ",
					C && J("offer.before", { names: N(C) })
				]
			}),
			_ && !g && B("p", {
				class: "small-text soft why-me",
				children: [
					B("b", { children: J("why.title") }),
					" ",
					fs(_)
				]
			}),
			B("div", {
				class: "row",
				children: [B(V, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						J("offer.accept"),
						" ",
						B("kbd", { children: Y("accept") })
					]
				}), B(V, {
					onClick: r,
					children: J("offer.decline")
				})]
			}),
			T
		]
	}) : B("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			B("b", {
				class: "cut grow",
				dir: "auto",
				title: [ee.join(", "), y].filter(Boolean).join("\n"),
				children: g ? `${J(`invite.${g}`)}: ${S}` : S
			}),
			B(gi, {
				channel: v,
				bare: !0
			}),
			w,
			B(V, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: S }),
				onClick: n,
				children: J("offer.accept")
			}),
			B(V, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: S }),
				icon: m,
				onClick: r
			}),
			T
		]
	});
}
function hs(e, t, n) {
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
		case "inbox_changed": return {
			inbox: t,
			...t.state === "open" && { parked: null }
		};
		case "seen": return t.agent === n && t.through >= e.mention ? { mention: 0 } : {};
		case "tags_changed": return t.of === "contact" ? {} : { tags: [...new Set([...e.tags, ...t.added])].filter((e) => !t.removed.includes(e)) };
		case "follow_up_resolved": return {};
		case "reply_deadline_missed": return { overdue: t.kind };
	}
}
// src/desk/state/facts.ts
var gs = {
	link: null,
	consults: [],
	invitedAs: null,
	parked: null,
	inbox: null,
	mention: 0,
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
	disposition: "",
	closesAt: null,
	doneAt: ""
}, X = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, _s = (e) => e.overdue !== null && X(e), ec = ({ phase: e }) => e !== "done" && e !== "reading";
function tc(e, t) {
	return e.inbox ? {
		...e,
		phase: e.isClosed ? "done" : "open",
		audience: "all",
		invitedAs: null
	} : t && (e.phase === "taking" || e.phase === "done") ? {
		...e,
		phase: "reading"
	} : e;
}
function nc(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...gs,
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
		case "joined": return cc(e, t.party, n);
		case "left": return lc(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: pc(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return uc(e, t);
		case "notice": return fc(e, t);
		case "attachment_pending": return uc(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return ic(e, t.of, t.text, t.seq);
		case "message_deleted": return ic(e, t.of, "");
		case "message_redacted": return t.field ? e : ac(e, t);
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
			data: mc(e.data, t.set, t.removed)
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
		case "note": return t.mentions?.includes(n) ? {
			...e,
			mention: t.seq
		} : e;
		case "transferred": return e.inbox && "step" in t.to ? rc({
			...e,
			inbox: null,
			parked: null
		}, t.at) : e;
		case "idle_alert": return {
			...e,
			closesAt: t.closes_at
		};
		case "queued": return {
			...e,
			queue: t.queue
		};
		case "assigned": return oc(e, t, n);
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
			return t.agent === n ? rc(r, t.at) : r;
		}
		case "stopped": return rc(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "inbox_changed":
		case "seen":
		case "tags_changed":
		case "follow_up_resolved":
		case "reply_deadline_missed": return sc(e, t, n);
		default: return t.type, e;
	}
}
var rc = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, ic = (e, t, n, r) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n,
		...r && { edit: r }
	}
} : e;
function ac(e, { of: t, ranges: n }) {
	let { last: r } = e, i = r && (r.edit ?? r.seq) === t;
	return {
		...e,
		last: i ? {
			...r,
			text: ce(r.text, n)
		} : r
	};
}
function oc(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function sc(e, t, n) {
	let r = {
		...e,
		...hs(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? rc(r, t.at) : r;
}
function cc(e, t, n) {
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
function lc(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? rc(o, r) : o;
}
function uc(e, t) {
	let n = dc(e, t);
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
function dc(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o, new_text: s }) {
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
function fc(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : ic(e, t.attachment, t.name);
	if (t.kind === "file") return uc(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return h(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = pc(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function pc(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function mc(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var hc = O(document.hasFocus()), gc = () => {
	hc.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, gc);
document.addEventListener("visibilitychange", gc);
// src/desk/alarm/bell.ts
var _c = 3, el = 120, tl = [[659, 0], [880, .16]], nl = O(!1), Z = null;
function rl() {
	if (!(Z ??= typeof AudioContext > "u" ? null : new AudioContext()) || Z.state === "running") return;
	let { state: e } = Z;
	Z.resume().then(() => {
		nl.value = !1;
	}), nl.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function il(e, t, n) {
	if (!Z) return null;
	let r = Z.createOscillator(), i = Z.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Z.destination), r.start(e), r.stop(e + .5), r;
}
function al(e, t) {
	rl();
	let n = Z?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), el); i += _c) for (let [e, a] of tl) r.push(il(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ol(e) {
	rl(), il(Z?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/notifications.ts
function sl(e, t, n) {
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
function cl(e) {
	return [...e.held.value.filter(({ unread: t, session: n }) => t.value > 0 && e.isActive(n)).map(({ session: t, name: n, unread: r }) => ({
		session: t,
		name: n,
		count: r.value,
		open: () => e.choose(t)
	})), ...e.lists.unread.value.map((t) => ({
		session: t.session,
		name: d(t.nick, t.session),
		count: 1,
		open: () => e.choose(t.session)
	}))];
}
function ll(e, t) {
	let n = new Map(), r = (r) => {
		for (let [e, { note: t }] of n) r.some((t) => t.session === e) || (t?.close(), n.delete(e));
		let i = e.isSettled && t.isFirst && !t.isLookedAt;
		for (let { session: e, name: t, count: a, open: o } of r) {
			let r = n.get(e), s = i && a > (r?.count ?? 0) ? sl(J("notify.reply", { name: N(t) }), { tag: e }, o) : r?.note;
			n.set(e, {
				count: a,
				note: s
			});
		}
	}, i = H(() => {
		let t = cl(e);
		ie(() => r(t));
	});
	return () => {
		i(), r([]);
	};
}
// src/desk/alarm/sign.ts
var ul = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${tn}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, dl = {
	calm: ul("#0b5f74", "#fff"),
	unread: ul("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: ul("#d23a2b", "#fff")
};
function fl(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== dl[e] && (n.href = dl[e]);
}
// src/desk/alarm/tabs.ts
var pl = class {
	constructor(e) {
		this.isFirst = !navigator.locks, this.id = fr(), this.looked = new Set(), this.ended = new AbortController();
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
}, ml = 1e4, hl = new st("localStorage", "holdfast.desk."), gl = {
	off: 0,
	low: .06,
	full: .25
}, _l = O(hl.get("loudness") ?? "full");
function eu() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function tu(e) {
	let t = new pl(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, rl, { signal: r.signal });
	let a = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? al(r, gl[_l.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? sl(ps(n, "notify.offer"), {
			body: n.service ?? n.queue,
			tag: n.reservation
		}) : null;
		return () => {
			i(), a?.close();
		};
	}, o = H(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, a(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), s = i(() => e.held.value.filter((t) => !hc.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.lists.unread.value.length)), c = s.peek(), l = 0, u = H(() => {
		let n = s.value;
		n > c && e.isSettled && t.isFirst && Date.now() - l > ml && (l = Date.now(), ol(gl[_l.peek()])), c = n;
	}), d = ll(e, t), f = i(() => e.held.value.filter(({ facts: e }) => _s(e.value)).length), p = f.peek(), m = H(() => {
		f.value > p && e.isSettled && t.isFirst && ol(gl[_l.peek()]), p = f.value;
	}), h = H(() => {
		let [t] = e.offers.value;
		if (t) return fl("rings", ps(t, "title.offer"));
		let n = s.value;
		fl(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
	});
	return () => {
		for (let e of [
			o,
			u,
			d,
			m,
			h,
			...n.values()
		]) e();
		r.abort(), t.stop();
	};
}
// src/desk/inbox/i18n.ts
var Q = ni({
	views: "Views",
	"view.mine": "Mine",
	"view.follow_up": "Follow-up",
	"view.all": "All",
	"empty.mine": "Nothing is assigned to you. New work is under Team.",
	"empty.follow_up": "No conversations need a follow-up.",
	partial: "This list may be incomplete at the moment.",
	"status.waiting": "Waiting",
	"status.active": "Active",
	"status.wrap_up": "Wrap-up",
	"status.unassigned": "Unassigned",
	"status.parked": "Snoozed",
	"status.follow_up": "Needs follow-up",
	"status.closed": "Completed",
	select: "Select {name}",
	"select.all": "Select all",
	selected: "{count} selected",
	actions: "Actions for the selection",
	take: "Take",
	assign: "Assign",
	tag: "Tag",
	close: "Complete",
	"assign.title": {
		one: "Assign {count} conversation",
		other: "Assign {count} conversations"
	},
	"assign.hint": "Snoozed conversations move to this agent and stay snoozed.",
	"assign.how": "Handover",
	"assign.offer": "Offer now, then to colleagues",
	"assign.keep": {
		one: "Keep for them for {count} hour",
		other: "Keep for them for {count} hours"
	},
	"assign.kept": "They return to the queue after that time, or when the customer writes. Reply deadlines stop. Live chats cannot wait, and are offered now.",
	"tag.title": {
		one: "Tag {count} conversation",
		other: "Tag {count} conversations"
	},
	"tag.name": "Tag",
	"close.title": {
		one: "Complete {count} conversation",
		other: "Complete {count} conversations"
	},
	"close.hint": "Open chats end for the customer too, and unanswered ones move to Needs follow-up. Selected follow-ups are dismissed. This cannot be undone.",
	"close.none": "None",
	results: "Results",
	"results.running": "Working on {number} of {total}…",
	"results.done": "{done} of {total} succeeded",
	"results.hide": "Hide results",
	"done.taken": "Taken",
	"done.transferred": "Transferred to {name}",
	"done.offered": "Queued for {name}, or else the next available agent",
	"done.moved": "Kept for {name}",
	"done.tagged": "Tagged {name}",
	"done.closed": "Completed",
	"done.dismissed": "Follow-up dismissed",
	"done.left": "Still open, because a colleague is in it",
	"failed.notYours": "Take this conversation first.",
	"failed.taken": "{name} has taken this conversation in the meantime.",
	"failed.woken": "This conversation is no longer snoozed.",
	"failed.ended": "This conversation has already ended.",
	"failed.target": "This queue or agent cannot serve the conversation.",
	unreadable: "Take this conversation to read it.",
	takeOver: "Take over",
	reopen: "Reopen",
	loading: "Loading…",
	pages: "List pages",
	page: "Page {number}",
	"page.empty": "This page has no entries.",
	previous: "Previous",
	next: "Next",
	"contacts.search": "Search",
	"contacts.example": "Name, email, phone or customer number",
	"contacts.count": {
		one: "{count} contact",
		other: "{count} contacts"
	},
	"contacts.paged": "This list is unsorted, because there are too many contacts. Search to find a person.",
	"contacts.first": "The first {count} matches. Type more to narrow them.",
	"contacts.none": "No contacts match.",
	"contacts.empty": "No contacts yet. Customers appear here when they identify themselves, or when an admin imports them.",
	"contacts.type": "Type the start of a name, or an email address, phone number or customer number.",
	"view.team": "Team",
	"view.open": "Open",
	"view.snoozed": "Snoozed",
	"view.go": "Go to {name}",
	"empty.team": "Nobody is waiting for the team.",
	"empty.open": "No conversations are open.",
	"empty.snoozed": "No conversations are snoozed.",
	"empty.filtered": "Nothing in this list matches.",
	omitted: "Live chats not shown: {count}.",
	"group.queued": "In the queue",
	"group.live": "Live chats",
	"group.mentions": "Mentions",
	"group.waiting": "Needs reply",
	"group.answered": "Replied",
	"group.snoozed": "Snoozed",
	"group.follow_up": "Needs follow-up",
	"status.open": "Open",
	"status.late": "Waiting over {time}",
	"status.overdue": "Overdue",
	mentioned: "Mentioned",
	unread: "Unread",
	more: "Show more",
	search: "Search this list",
	"search.all": "Search all conversations",
	filter: "Filter",
	"filter.state": "Status",
	"filter.queue": "Queue",
	"filter.service": "Service",
	"filter.channel": "Channel",
	"filter.agent": "Agent",
	"filter.unit": "Unit",
	"filter.web": "Web chat",
	"filter.any": "Any",
	"filter.remove": "Remove filter: {label}",
	"select.none": "Clear selection",
	spam: "Spam",
	"done.assigned": "Assigned to {name}",
	"done.spam": "Marked as spam",
	conversation: "Conversation",
	gone: "This conversation does not exist, or you do not have access to it.",
	erased: "This conversation was erased. Its messages and files no longer exist."
}, { de: () => z(() => import("./inbox-de.js"), [], import.meta.url) });
// src/desk/collaboration/Consults.tsx
function nu(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: J(`colleague.${e}Whom`, { name: U(r) }),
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
function ru({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return B("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": U(t.agent),
		children: nu(e, t).map(({ name: e, label: t, run: r }) => B(V, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: J(`colleague.${e}`)
		}, e))
	});
}
function iu({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = es(r);
	return B("li", { children: [
		B(nn, { icon: F }),
		B("span", {
			class: "grow cut",
			children: i
		}),
		B("span", {
			class: "small-text soft",
			children: J(`people.invited.${n}`)
		}),
		X(e.facts.value) && B(V, {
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
// src/desk/state/view.ts
var au = [
	"mine",
	"team",
	"open",
	"snoozed",
	"follow_up",
	"all"
], $ = i(() => [...au, "contacts"].find((e) => e === R.value.view) ?? "mine"), ou = () => matchMedia("(max-width: 720px)").matches;
function su(e) {
	let t = Object.keys(R.peek()).filter((e) => e !== "open" || ou());
	return {
		...Object.fromEntries(t.map((e) => [e, ""])),
		view: e
	};
}
var cu = {
	waiting: "team",
	parked: "snoozed"
};
function lu() {
	let [e, t = "", n] = location.hash.slice(1).split("/");
	e === "contacts" && q(su(e)), e === "inbox" && q({
		...su(cu[t] ?? t),
		...n && { open: n }
	});
}
lu(), addEventListener("hashchange", lu);
// src/desk/list/Views.tsx
var uu = {
	mine: y,
	team: pt,
	open: ai,
	snoozed: F,
	follow_up: ct,
	all: ut
}, du = ({ queue: e }) => E.value || !!K.value?.queues.some((t) => t.pull && t.queue === e), fu = (e) => e.board.value?.waiting.filter((t) => du(t) && !e.isActive(t.session)) ?? [];
function pu(e) {
	let { queues: t = [], unattended: n = 0, follow_ups: r = 0 } = e.board.value ?? {}, { waiting: i, answered: a, filing: o } = e.order.value, s = e.lists.assigned.value.filter(({ status: e, unread: t, mentioned: n }) => e !== "parked" || t || n);
	return {
		mine: i.length + a.length + o.length + s.length,
		team: t.filter(du).reduce((e, t) => e + t.waiting, n),
		follow_up: r
	};
}
function mu({ desk: e }) {
	let t = pu(e), n = e.lists.unread.value.length > 0 || e.order.value.waiting.length > 0, r = E.value || !!e.board.value?.unattended || ri();
	return B("nav", {
		class: "inbox-views",
		"aria-label": Q("views"),
		children: au.filter((e) => e !== "open" || r).map((e) => {
			let r = uu[e];
			return B("a", {
				...ei(su(e)),
				"aria-current": e === $.value ? "true" : void 0,
				children: [
					B(r, {}),
					B("span", {
						class: "cut",
						children: Q(`view.${e}`)
					}),
					!!t[e] && B("span", {
						class: e === "mine" && n ? "count" : "number",
						children: t[e]
					})
				]
			}, e);
		})
	});
}
// src/desk/collaboration/invitees.ts
var hu = 3e3;
function gu(e = !0) {
	o(() => {
		if (!e) return;
		ti();
		let t = setInterval(ti, hu);
		return () => clearInterval(t);
	}, [e]);
}
function _u(e, t = "") {
	let n = (e?.agents ?? []).filter(({ agent: e }) => e !== t), r = (e?.queues ?? []).map(({ queue: e }) => ad(e, n));
	return n.sort((e, t) => Number(td(e)) - Number(td(t))), [...r.map((e) => ({
		...e,
		status: `${e.hint} · ${e.status}`
	})), ...n.map(rd)];
}
var ed = ({ state: e, load: t, capacity: n }) => e === "ready" ? t < n : e !== "not_ready" && e !== "signed_out", td = ({ state: e }) => e === "signed_out";
function nd(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !td(e)).map(rd),
		...o.map(({ queue: e }) => ad(e, a)),
		...a.filter(td).map(rd)
	];
}
function rd(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [l(r), i.map(s).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: id(e),
		disabled: td(e),
		warning: ed(e) ? "" : J("transfer.agentAway", { name: N(n || t) })
	};
}
function id({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function ad(e, t) {
	let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
	return {
		value: `queue ${e}`,
		label: s(e),
		hint: J("transfer.queue"),
		target: { queue: e },
		status: J("invite.available", { count: n }),
		disabled: !1,
		warning: t.some((t) => t.queues.includes(e) && ed(t)) ? "" : J("transfer.queueAway")
	};
}
function od(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : pr(e);
}
// src/desk/deferred.ts
var sd = L(async () => (await z(async () => {
	let { InviteDialog: e } = await import("./collaboration-InviteDialog.js");
	return { InviteDialog: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).InviteDialog), cd = L(async () => (await z(async () => {
	let { Articles: e } = await import("./assist-assist.js");
	return { Articles: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Articles), ld = L(async () => (await z(async () => {
	let { AssistBar: e } = await import("./assist-assist.js");
	return { AssistBar: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).AssistBar), ud = L(async () => (await z(async () => {
	let { Summary: e } = await import("./assist-assist.js");
	return { Summary: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Summary), dd = L(async () => (await z(async () => {
	let { Translation: e } = await import("./assist-assist.js");
	return { Translation: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Translation), fd = L(async () => (await z(async () => {
	let { KeyList: e } = await import("./commands-KeyList.js");
	return { KeyList: e };
}, __vite__mapDeps([9,1,2,10]), import.meta.url)).KeyList), pd = L(async () => (await z(async () => {
	let { Palette: e } = await import("./commands-Palette.js");
	return { Palette: e };
}, __vite__mapDeps([11,1,2,12,3,4,13,6,7,14,10]), import.meta.url)).Palette), md = L(async () => (await z(async () => {
	let { ParkDialog: e } = await import("./parking-ParkDialog.js");
	return { ParkDialog: e };
}, __vite__mapDeps([15,1,2]), import.meta.url)).ParkDialog), hd = L(async () => (await z(async () => {
	let { BulkBar: e } = await import("./inbox-BulkActions.js");
	return { BulkBar: e };
}, __vite__mapDeps([16,1,2,3,4,17]), import.meta.url)).BulkBar), gd = L(async () => (await z(async () => {
	let { Reply: e } = await import("./followUps-Reply.js");
	return { Reply: e };
}, __vite__mapDeps([18,1,2,6,3,4,7,19]), import.meta.url)).Reply), _d = L(async () => (await z(async () => {
	let { Routing: e } = await import("./routing-Routing.js");
	return { Routing: e };
}, __vite__mapDeps([20,21,1,2,22]), import.meta.url)).Routing), ef = L(async () => (await z(async () => {
	let { Finder: e } = await import("./search-search.js");
	return { Finder: e };
}, __vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]), import.meta.url)).Finder), tf = L(async () => (await z(async () => {
	let { ItemSheet: e } = await import("./search-search.js");
	return { ItemSheet: e };
}, __vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]), import.meta.url)).ItemSheet), nf = L(async () => (await z(async () => {
	let { Matches: e } = await import("./search-search.js");
	return { Matches: e };
}, __vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]), import.meta.url)).Matches), rf = L(async () => (await z(async () => {
	let { RecordDetails: e } = await import("./search-search.js");
	return { RecordDetails: e };
}, __vite__mapDeps([23,1,2,6,3,4,7,12,13,14,24]), import.meta.url)).RecordDetails), af = L(async () => (await z(async () => {
	let { Directory: e } = await import("./inbox-Directory.js");
	return { Directory: e };
}, __vite__mapDeps([25,1,2,12,3,4,13,6,7,14,17]), import.meta.url)).Directory), of = 5;
async function sf(e, t, n) {
	let r = [], i = "";
	for (let t = 0; t < of && (t === 0 || i); t += 1) {
		let t = await D("GET /v1/threads/{thread}", {
			path: { thread: e },
			query: {
				through: n,
				cursor: i
			}
		});
		r.push(...t.records), i = t.cursor ?? "";
	}
	let a = r.findIndex((e) => e.session === t);
	return (a < 0 ? r : r.slice(0, a)).reverse();
}
function cf({ one: e, thread: t }) {
	let { data: n } = an(() => sf(t, e.session, e.through), e.session);
	return n.value?.length ? B("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [B("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), n.value.map((t) => B(V, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				ir(t.started),
				" ",
				ln(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/inbox/entries.ts
var lf = {
	session: "",
	nick: "",
	status: "active",
	at: "",
	service: "",
	queue: null,
	channel: null,
	agent: null,
	workbin: null,
	tags: [],
	overdue: !1,
	readable: !0,
	unread: !1,
	mentioned: !1,
	undelivered: !1
}, uf = ({ status: e }) => e === "active" || e === "wrap_up";
function df({ mentioned: e, inbox: t, agent: n, unread: r }, i) {
	return !!(e || (t ? t.unread && (n ?? i) === i : r));
}
var ff = ({ status: e, at: t, inbox: n }) => e === "waiting" ? t : n?.waiting_since ?? null;
function pf({ waiting: e, open: t }) {
	let n = t.filter(({ state: e, agent: t }) => e === "online" || t).map((e) => ({
		...e,
		status: e.state === "online" ? e.agent ? "active" : "unassigned" : "wrap_up"
	}));
	return [...e.map((e) => ({
		...e,
		status: "waiting"
	})), ...n].map((e) => ({
		...lf,
		...e,
		nick: e.nick ?? "",
		at: e.since,
		overdue: !!e.overdue
	}));
}
function mf(e) {
	let { session: t, service: n, queue: r, channel: i = null, tags: a = [], started: o } = e, s = e.ended ? e.state === "closed" ? "closed" : "wrap_up" : e.parked ? "parked" : "open", c = e.inbox ? e.inbox.assignee : e.last_agent ?? e.agents.at(-1) ?? null;
	return {
		...lf,
		session: t,
		service: n,
		queue: r,
		channel: i,
		tags: a,
		at: o,
		status: s,
		agent: c,
		nick: e.contact.name ?? ""
	};
}
var hf = [
	"state",
	"queue",
	"service",
	"channel",
	"agent",
	"unit"
];
function gf(e, t) {
	let { nick: n, subject: r, preview: i, queue: a, service: o, tags: c } = e, l = e.agent ?? e.workbin?.match(/^agent:(.*)/)?.[1], u = t.state === "late" && e.status === "waiting" && hr(e.at).heat === "hot", d = t.state === "overdue" && e.overdue, f = {
		state: u || d ? t.state : e.status,
		queue: a,
		service: o,
		agent: l,
		channel: e.channel ?? "web",
		unit: P(o)?.unit
	}, p = [
		n,
		r,
		i?.text,
		a && s(a),
		l && U(l),
		...c.map(gn)
	], m = M(t.text ?? "").split(/\s+/);
	return hf.every((e) => !t[e] || t[e] === f[e]) && m.every((e) => M(p.join(" ")).includes(e));
}
var _f = [
	"queued",
	"live",
	"mentions",
	"waiting",
	"answered",
	"snoozed",
	"follow_up"
];
function ep(e, t) {
	return t && e.mentioned ? "mentions" : e.status === "open" ? ff(e) ? "waiting" : "answered" : e.status === "parked" ? t && e.unread ? "waiting" : "snoozed" : e.status === "follow_up" ? "follow_up" : e.status === "waiting" ? "queued" : "live";
}
function tp(e, t) {
	let n = (e) => Date.parse(ff(e) ?? "") || 0, r = [...new Map(e.map((e) => [e.session, e])).values()].sort((e, t) => n(e) - n(t));
	return _f.map((e) => [e, r.filter((n) => ep(n, t) === e)]).filter(([, e]) => e.length > 0);
}
// src/desk/list/Row.tsx
var np = 3e5;
function rp({ desk: e, session: t, name: n, channel: r, class: i, badges: a, wait: o, time: s, children: c }) {
	let l = e.chosen.value === t;
	return B("li", {
		class: "listed",
		children: [B("a", {
			class: `line ${i} ${l ? "here" : ""}`,
			"aria-current": l ? "true" : void 0,
			"data-session": t,
			...ei({ open: t }, () => e.choose(t)),
			children: [
				B(ui, { channel: r ?? void 0 }),
				B("span", {
					class: "name",
					children: [B("b", {
						class: "cut",
						dir: "auto",
						children: n
					}), a]
				}),
				o ? B(ip, { ...o }) : B("span", {
					class: "time",
					children: s
				}),
				c
			]
		}), B("label", {
			class: "select",
			children: B("input", {
				type: "checkbox",
				"aria-label": Q("select", { name: n }),
				checked: e.bulk.selected.value.includes(t),
				onChange: ({ currentTarget: n }) => e.bulk.select([t], n.checked)
			})
		})]
	});
}
function ip({ since: e, due: t, isOverdue: n }) {
	let r = Date.parse(e), i = n ? 1 : (W.value - r) / (t ? Date.parse(t) - r : np), a = i >= 1 ? "hot" : i >= 2 / 3 ? "warm" : "";
	return B(I, { children: [B("span", {
		class: `time wait ${a}`,
		children: ot(te(e))
	}), B("span", {
		class: `tide ${a}`,
		style: { "--t": i.toFixed(2) }
	})] });
}
// src/desk/list/EntryRow.tsx
var ap = ({ agent: e, workbin: t }) => e ? U(e) : t ? r(t) : "";
function op({ session: e, readable: t, status: n, preview: r }) {
	let i = p(null), a = t && !r && (n !== "follow_up" || E.value || ri());
	return o(() => {
		let t = a;
		return fa(e, () => t).then((e) => {
			t && (i.value = e), t && e?.isSample && (aa.value = !0);
		}), () => {
			t = !1;
		};
	}, [
		e,
		a,
		n === "unassigned",
		ca.value
	]), i.value;
}
function sp({ desk: e, entry: t, found: n }) {
	let { session: r, status: i, queue: a, channel: o, preview: l, overdue: u } = t, p = op(t), m = t.subject || p?.subject, h = ff(t), g = df(t, e.agent), _ = e.chosen.value !== r && e.store.get(`session.${r}.draft.all`), v = [a ? s(a) : f(t.service), ...t.tags.map(gn)], y = n?.result || (n || i === "wrap_up") && Q(`status.${i}`);
	return B(rp, {
		desk: e,
		session: r,
		name: d(c(t.nick) || c(p?.nick) || n?.alias, r),
		channel: o,
		class: `${g ? "unread" : ""} ${n ? "hit" : ""}`,
		wait: h ? {
			since: h,
			due: t.inbox?.reply_by,
			isOverdue: u
		} : null,
		time: B("time", {
			dateTime: t.at,
			children: n?.time ?? G(t.at)
		}),
		badges: B(I, { children: [
			t.mentioned ? B("span", {
				class: "count mention",
				children: Q("mentioned")
			}) : g && B("span", {
				class: "dot on",
				children: B("span", {
					class: "unseen",
					children: Q("unread")
				})
			}),
			t.undelivered && B("span", {
				class: "overdue",
				children: J("followUp.undelivered")
			}),
			u && B("span", {
				class: "overdue",
				children: J("line.overdue")
			})
		] }),
		children: [
			m && B("span", {
				class: "last subject cut",
				dir: "auto",
				children: m
			}),
			n?.snippets || t.readable && B("span", {
				class: "last opening cut",
				dir: "auto",
				children: [_ ? B("b", {
					class: "draft",
					children: [J("line.draft"), " "]
				}) : l?.from_customer === !1 && B(ct, { size: "small" }), _ || (l ?? p)?.text]
			}),
			B("span", {
				class: "details",
				children: [
					B(gi, {
						channel: o ?? void 0,
						bare: !0
					}),
					B("span", {
						class: "cut grow",
						children: v.filter(Boolean).join(" · ")
					}),
					B("span", {
						class: "cut end",
						children: [y, ($.value !== "mine" || t.agent !== e.agent) && ap(t)].filter(Boolean).join(" · ")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Finish.tsx
var cp = "finish", lp = "finish-menu";
function up({ one: e }) {
	return B("span", {
		class: "own complete",
		children: [B(V, {
			small: !0,
			icon: pe,
			"aria-label": J("finish.go"),
			disabled: e.isPending("conclude"),
			onClick: dp,
			children: B("span", {
				class: "word",
				children: J("finish.go")
			})
		}), B(A, {
			id: lp,
			label: J("finish.long"),
			icon: er,
			form: !0,
			children: B(fp, { one: e })
		})]
	});
}
var dp = () => document.querySelector(`#${cp}`)?.requestSubmit();
function fp({ one: e }) {
	let { service: t, disposition: n, phase: r } = e.facts.value, i = p(""), a = function(e) {
		return (K.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: _r(e)
		}));
	}(t), o = e.draft("result"), s = e.draft("finish"), c = e.isPending("conclude"), l = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = co(a, n);
		if (t.closest("[popover]")?.togglePopover(!!n && a.length > 0 && !r), n && a.length && !r) {
			let e = a.map(({ label: e }) => N(e)).slice(0, 8);
			i.value = J("finish.unknown", {
				name: N(n),
				names: e.join(", ")
			});
			return;
		}
		let o = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.complete({
			...o ? { disposition: o } : {},
			...s ? { note: s } : {}
		});
	};
	return B("form", {
		id: cp,
		class: "conclude",
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			B(po, {
				name: "disposition",
				label: J("finish.result"),
				choices: a,
				text: o.value,
				hint: n && _r(n),
				onText: (e) => {
					o.value = e, i.value = "";
				},
				trouble: i.value
			}),
			B(cr, {
				label: J("finish.note"),
				name: "note",
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			e.hasModel && B(ud, {
				session: e.session,
				note: s,
				isAutomatic: r === "wrap-up"
			}),
			B(V, {
				type: "submit",
				primary: !0,
				icon: pe,
				disabled: c,
				children: [
					c ? ii("talk.sending") : J("finish.go"),
					" ",
					B("kbd", { children: Y("finish") })
				]
			}),
			P(t)?.inbox && B("div", {
				class: "row",
				children: [B(V, {
					bare: !0,
					small: !0,
					disabled: c,
					popovertarget: "finish-menu",
					onClick: () => e.complete({ dismiss: !0 }),
					children: J("finish.noReply")
				}), B(V, {
					bare: !0,
					small: !0,
					icon: ft,
					disabled: c,
					popovertarget: "finish-menu",
					onClick: () => e.complete({ spam: !0 }),
					children: J("finish.spam")
				})]
			})
		]
	});
}
// src/desk/sheet/Done.tsx
function pp({ desk: e, one: t }) {
	let { phase: n, isClosed: r, audience: i, invitedAs: a, service: o } = t.facts.value;
	return n === "taking" ? B("p", {
		class: "done",
		children: J("done.taking", { name: N(t.name) })
	}) : n === "wrap-up" && i === "all" && !a ? B("div", {
		class: "done wrap-up",
		children: [B("p", { children: J("done.file") }), B(fp, { one: t })]
	}) : r ? B(mp, {
		desk: e,
		one: t
	}) : o ? B(hp, {
		desk: e,
		one: t
	}) : null;
}
function mp({ desk: t, one: n }) {
	let r = { session: n.session }, { disposition: i, phase: a } = n.facts.value, { error: o, run: s } = e(), c = p(null), l = he(() => t.board.value?.follow_ups).value, u = a === "reading" || $.value === "follow_up", { data: d, problem: f } = an(async () => u ? D("GET /v1/follow-ups/{session}", { path: r }) : null, `${u}`, l);
	if (d.value) return B(gd, {
		desk: t,
		...r,
		title: J(`followUp.${d.value.entry.reason}`),
		reach: f.value ? void 0 : d.value.reach,
		problem: f.value?.details,
		onClose: () => t.choose(null)
	});
	if (c.value) return B(gd, {
		desk: t,
		...r,
		reach: c.value,
		isReopening: !0,
		onClose: () => c.value = null
	});
	let m = async () => c.value = await D("GET /v1/records/{session}/reach", { path: r });
	return B(gp, {
		desk: t,
		one: n,
		text: i ? J("done.as", { result: N(_r(i)) }) : J("done.done"),
		children: [!t.only && B(V, {
			onClick: () => void s(m),
			children: Q("reopen")
		}), B(mt, { text: o.value })]
	});
}
function hp({ desk: e, one: t }) {
	let { session: n } = t, { parked: r, assigned: i, queue: a, phase: o } = t.facts.value, s = an(() => D("GET /v1/inbox/{session}", { path: { session: n } }), n, `${r?.seq} ${i} ${a}`).data.value, c = s && [Q(`status.${s.status}`), ap(s)].filter(Boolean).join(" · "), l = !!r || s?.status === "parked", u = E.value && !e.only && (o === "reading" || $.value !== "mine"), d = ht() && (l || u || s?.status === "waiting" && du(s)), f = b("inbox", "watch", e.isServing);
	return B(gp, {
		desk: e,
		one: t,
		text: r ? J("done.parked", { due: G(r.due) }) : c ?? "",
		children: [u && B(I, { children: [B(V, {
			bare: !0,
			title: J("done.whyLong"),
			onClick: () => t.dialog.value = "routing",
			children: J("done.why")
		}), B("a", {
			class: "button",
			...f,
			href: `${f.href}?monitor=${n}`,
			children: J("done.coach")
		})] }), d && B(V, {
			primary: o === "reading",
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n, i),
			children: l ? J("workbin.resume") : Q(i ? "takeOver" : "take")
		})]
	});
}
function gp({ desk: e, one: t, text: n, children: r }) {
	let i = C(null), a = t.facts.value.phase === "done";
	return o(() => {
		a && document.activeElement === document.body && i.current?.querySelector("button")?.focus();
	}, []), B("div", {
		ref: i,
		class: "done row",
		children: [
			B("span", {
				class: "grow",
				children: n
			}),
			a && B(_p, {
				desk: e,
				one: t,
				primary: !0
			}),
			a && B(V, {
				onClick: () => e.close(t.session),
				children: J("done.close")
			}),
			r
		]
	});
}
function _p({ desk: e, one: t, primary: n = !1 }) {
	let r = e.conversations.value.get(e.order.value.waiting[0] ?? ""), i = e.lists.listed.value.filter(({ session: e, status: n }) => e !== t.session && n === "open"), a = i.find(({ session: t }) => t === e.lists.near(1)) ?? i[0], o = r ?? (a && {
		session: a.session,
		name: d(a.nick, a.session)
	});
	return !o || e.only ? null : B(V, {
		primary: n,
		small: !n,
		class: "next",
		onClick: () => e.choose(o.session),
		children: B("span", {
			class: "cut",
			children: J("done.next", { name: N(o.name) })
		})
	});
}
// src/desk/sheet/describe.ts
var em = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "identified": return t.events.peek().find(({ type: e }) => e === "identified")?.seq === e.seq ? null : fo(e, t);
		case "joined": return e.party.role === "customer" ? null : fo(e, t);
		case "concluded": return e.agent === de.value?.agent ? null : fo(e, t);
		case "disposition": return fo({
			...e,
			code: _r(e.code)
		}, t);
		default: return fo(e, t);
	}
}, tm = 36e5, nm = 8, rm = 720 * tm;
function im(e) {
	let t = new Date(e + 2 * tm - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(nm, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var am = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function om({ one: e }) {
	return B(A, {
		label: J("park.go"),
		icon: F,
		worded: !0,
		children: [
			B("p", {
				class: "small-text soft",
				children: J("park.hint")
			}),
			im(W.value).map((t, n) => B(V, {
				bare: !0,
				disabled: e.isPending("park"),
				"aria-label": J("park.until", { due: G(t, W.value) }),
				onClick: () => e.park({ due: new Date(t).toISOString() }),
				children: G(t, W.value)
			}, n)),
			B(V, {
				bare: !0,
				icon: gt,
				onClick: () => e.dialog.value = "park",
				children: J("park.options")
			})
		]
	});
}
// src/desk/collaboration/mentions.ts
var sm = (e) => K.value?.agents.filter(({ units: t }) => t.includes(e)) ?? [];
function cm({ agent: e, nick: t }, n) {
	let r = n.some((n) => n.agent !== e && [n.agent, n.nick].map(M).includes(M(t)));
	return t && !r ? t : e;
}
var lm = (e) => e.split(/(?:^|[\s(,;])@(?=\S)/).slice(1);
function um(e, t) {
	let n = lm(e).map(M).flatMap((e) => {
		let n = (t) => t !== "" && e.startsWith(M(t)) && !/^[-_.@]?[\p{L}\p{N}]/u.test(e.slice(M(t).length));
		return t.filter(({ agent: e, nick: t }) => n(e) || n(t)).flatMap((e) => [e.agent, cm(e, t)].filter(n).map(({ length: t }) => ({
			agent: e.agent,
			length: t
		}))).sort((e, t) => t.length - e.length)[0]?.agent ?? [];
	});
	return [...new Set(n)];
}
var dm = (e) => /(?:^|[\s(,;])@(\S*)$/.exec(e)?.[1], fm = "agent ", pm = "queue ", mm = "step ", hm = (e) => (P(e)?.steps ?? []).map(({ step: e, title: t }) => ({
	value: mm + e,
	label: t,
	group: J("transfer.step")
})), gm = "transfer";
function _m({ one: e }) {
	let t = p(""), n = p(""), r = e.draft("transfer"), i = p(!0), a = p(!1);
	gu(a.value);
	let o = _u(K.value, de.value?.agent), s = (e) => o.filter(({ value: t }) => t.startsWith(e)), c = [
		...s(pm),
		...hm(e.facts.value.service),
		...s(fm)
	], l = c.some(({ value: e }) => e.startsWith(mm)), u = (a) => {
		let o = new FormData(a), s = String(o.get("target") ?? "").trim(), l = co(c, s) ?? c.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (c.length && !l) {
			let e = c.map(({ label: e }) => N(e)).slice(0, 8);
			n.value = J("transfer.unknown", {
				name: N(s),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(mm) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(fm) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${o.get("kind")} ${s}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", a.closest("[popover]")?.hidePopover();
	};
	return B(A, {
		id: gm,
		label: J("transfer.go"),
		icon: dn,
		worded: !0,
		form: !0,
		onToggle: (e) => a.value = e,
		children: B("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				!K.value && B(cr, {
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
				B(po, {
					name: "target",
					label: J(l ? "transfer.toOrStep" : K.value ? "transfer.to" : "transfer.name"),
					choices: c,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				B("p", {
					class: "availability",
					role: "status",
					children: co(o, t.value)?.warning
				}),
				co(c, t.value)?.value.startsWith(mm) && B("label", {
					class: "row",
					children: [B("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), J("transfer.return")]
				}),
				B(cr, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				e.hasModel && a.value && B(ud, {
					session: e.session,
					note: r,
					isAutomatic: !0,
					isTemporary: !0
				}),
				B(V, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/sheet/Assign.tsx
var eh = 30;
function th({ inbox: e, unit: t, service: n }, r) {
	let i = e?.assignee, a = (e, t, n, r) => ({
		value: e,
		label: t,
		status: n,
		request: r
	}), o = sm(t).filter(({ agent: e }) => e !== r && e !== i), c = K.value?.queues.filter((e) => e.unit === t) ?? [];
	return [
		...i === r ? [] : [a(r, J("assign.me"), "", {
			op: "pull",
			...i && { from: i }
		})],
		...o.map(({ agent: e, state: t }) => a(e, U(e), t === "signed_out" ? J("invite.signedOut") : "", {
			op: "transfer",
			agent: e
		})),
		...c.map(({ queue: e }) => a(e, s(e), J("assign.queue"), {
			op: "transfer",
			queue: e
		})),
		...(P(n)?.steps ?? []).map(({ step: e, title: t }) => a(e, t, J("transfer.step"), {
			op: "transfer",
			step: e
		}))
	];
}
function nh({ one: e, me: t }) {
	let n = p(""), r = e.facts.value.inbox?.assignee, i = th(e.facts.value, t), a = ho(i, n.value).slice(0, eh);
	return B(A, {
		id: gm,
		class: "assign",
		label: J("assign.title"),
		text: r ? U(r) : J("assign.go"),
		icon: y,
		worded: !0,
		onToggle: (e) => {
			e || (n.value = "");
		},
		children: [
			B("input", {
				class: "field",
				"aria-label": J("assign.find"),
				placeholder: J("assign.find"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: (t) => {
					let [n] = ho(i, t.currentTarget.value);
					t.key === "Enter" && !t.isComposing && n && (t.preventDefault(), hn(gm), e.request(n.request));
				}
			}),
			a.map(({ label: t, status: n, request: r }) => B(V, {
				bare: !0,
				onClick: () => e.request(r),
				children: [
					B("bdi", {
						class: "cut",
						children: t
					}),
					" ",
					B("span", {
						class: "soft small-text",
						children: n
					})
				]
			}, JSON.stringify(r))),
			a.length === 0 && B("p", {
				class: "soft",
				children: sr("choose.none")
			})
		]
	});
}
// src/desk/sheet/More.tsx
function rh({ one: e, isServing: t }) {
	return B(A, {
		label: J("more.title"),
		icon: _e,
		children: [t && B(V, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), B(V, {
			bare: !0,
			onClick: () => e.leave(),
			children: J(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Header.tsx
function ih({ desk: e }) {
	let t = e.order.value.waiting.length;
	return e.only ? null : B(V, {
		bare: !0,
		small: !0,
		class: "back",
		"aria-label": J("sheet.back", { count: t }),
		onClick: () => e.choose(null, !1),
		children: [B(at, { class: "back-arrow" }), t || ""]
	});
}
function ah({ desk: e, one: t, onPerson: n }) {
	let { phase: r, invitedAs: i, inbox: a, isClosed: o, data: s } = t.facts.value, c = X(t.facts.value), { value: l } = t.model.events, u = k(() => s["customer.subject"] || la(l).text, [l]), d = {
		name: "",
		identifiers: [],
		channel: sa(l),
		forward: {
			model: t.model,
			subject: s["customer.subject"] ?? ""
		}
	};
	return B("header", { children: [
		B(ih, { desk: e }),
		B("div", {
			class: "grow",
			children: [B("h2", {
				class: "cut",
				dir: "auto",
				children: t.name
			}), B("p", {
				class: "topic cut",
				dir: "auto",
				title: u,
				children: u
			})]
		}),
		B("div", {
			class: "actions",
			children: [
				c && !a && ht() && B(V, {
					bare: !0,
					small: !0,
					icon: ar,
					iconLabel: J("invite.go"),
					title: J("invite.long"),
					onClick: () => t.dialog.value = "invite"
				}),
				c && ea(K.value?.channels, d).length > 0 && B(V, {
					bare: !0,
					small: !0,
					icon: S,
					iconLabel: fi("email.forward"),
					onClick: () => e.newMessage.value = d
				}),
				c && a && B(nh, {
					one: t,
					me: e.agent
				}),
				!a && (c || r === "reading" && !o && E.value) && B(_m, { one: t }),
				t.canPark && B(om, { one: t }),
				c && a && B(V, {
					bare: !0,
					small: !0,
					icon: ft,
					"aria-label": J("finish.spam"),
					onClick: () => t.complete({ spam: !0 }),
					children: Q("spam")
				}),
				c && B(up, { one: t }),
				r === "open" && i && B(V, {
					small: !0,
					onClick: () => t.leave(),
					children: J(`colleague.leave.${i}`)
				}),
				r === "open" && !i && !a && B(rh, {
					one: t,
					isServing: c
				})
			]
		}),
		B(V, {
			small: !0,
			class: "fold",
			icon: ae,
			iconLabel: J("person.title"),
			onClick: n
		})
	] });
}
// src/desk/sheet/Past.tsx
function oh({ one: e, past: t }) {
	return B(I, { children: [B("p", {
		class: "notice quiet",
		children: [B("span", {
			class: "grow",
			children: J("past.title", {
				service: f(t.service),
				day: nr(t.started)
			})
		}), B(V, {
			small: !0,
			onClick: () => e.past.value = null,
			children: J("past.back")
		})]
	}), B(sh, {
		session: t.session,
		through: e.through
	}, t.session)] });
}
function sh({ session: e, through: t }) {
	let n = p(null), r = p("");
	return o(() => (mo(e, t).then((e) => n.value = e, (e) => r.value = e instanceof it ? pr(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? B(_i, {
		model: n.value,
		describe: em
	}) : B("p", {
		class: "roll waits",
		role: "status",
		children: r.value || J("past.loads")
	});
}
// src/desk/collaboration/Together.tsx
var ch = 5, lh = 8e3;
function uh(e, t) {
	let n = p(0), r = p(""), i = t.length > 0 ? document.querySelector("#write") : null, a = i?.value === e.value ? i.selectionStart : e.value.length, o = r.value === e.value ? void 0 : dm(e.value.slice(0, a)), s = o === void 0 ? [] : ho(t.map((e) => ({
		...e,
		value: e.agent,
		label: e.nick || e.agent
	})), o).slice(0, ch), c = Math.min(n.value, s.length - 1), l = (r) => {
		i && r && (i.setRangeText(`${cm(r, t)} `, a - (o?.length ?? 0), a, "end"), e.value = i.value, n.value = 0);
	}, u = (t) => {
		if (s.length === 0 || t.isComposing || t.altKey) return !1;
		let i = {
			ArrowDown: 1,
			ArrowUp: -1
		}[t.key];
		if (i) n.value = (c + i + s.length) % s.length;
		else if (t.key === "Enter" || t.key === "Tab") l(s[c]);
		else if (t.key === "Escape") r.value = e.value;
		else return !1;
		return t.preventDefault(), !0;
	}, d = s.length > 0 && B("div", {
		id: "mentions",
		class: "menu choices",
		role: "listbox",
		"aria-label": J("mention.title"),
		children: s.map((e, t) => B("div", {
			id: `mentions-${t}`,
			role: "option",
			tabIndex: -1,
			"aria-selected": t === c,
			onPointerDown: (e) => e.preventDefault(),
			onClick: () => l(e),
			children: [
				B("bdi", { children: e.label }),
				" ",
				B("span", {
					class: "soft small-text",
					children: e.agent
				})
			]
		}, e.agent))
	});
	return {
		onKey: u,
		suggestions: d,
		list: d ? {
			id: "mentions",
			row: `mentions-${c}`
		} : void 0
	};
}
function dh({ one: { model: e }, me: t }) {
	let n = e instanceof fn ? Object.entries(e.composing.value) : [], r = new Set([...n.filter(([, e]) => W.value - e < lh).map(([e]) => e), ...[...e.typists.value.keys()].flatMap((t) => e.party(t)?.agent ?? [])]);
	r.delete(t);
	let i = [...r].map((e) => N(U(e))).join(", ");
	return B("div", {
		"aria-live": "polite",
		children: i && B("p", {
			class: "notice replying",
			children: J("sheet.replying", {
				names: i,
				count: r.size
			})
		})
	});
}
// src/desk/responses/Attached.tsx
var fh = (e) => JSON.parse(e);
function ph({ name: e }) {
	return B("p", {
		class: "row grow",
		children: [B(g, {}), B("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function mh({ file: e }) {
	return e.value ? B("div", {
		class: "row attached",
		children: [B(ph, { name: fh(e.value)[1] }), B(V, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: m,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var hh = {
	choices: 5,
	letters: 24
};
function gh(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= hh.choices && n.every((e) => e.length <= hh.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function _h({ shown: e, lines: t, isOpen: n }) {
	let r = gh(e.value, t.value);
	return !r && !n.value ? null : B("div", {
		class: "beside",
		children: [e.value && r ? B(io, { content: r }) : B("textarea", {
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
		}), B(V, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: m,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var eg = "responses";
function tg({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = C(null), a = e.found.value, s = e.at.value;
	if (o(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [s]), !a) return null;
	let c = a[s];
	return B("div", {
		class: "responses",
		children: [B("div", {
			id: eg,
			ref: i,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [a.map((t, n) => B("div", {
				id: `${eg}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === s,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [B("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), B("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && B("p", {
				class: "soft",
				children: J("responses.none")
			})]
		}), c && B(ng, {
			one: c,
			customer: t,
			channel: n
		})]
	});
}
function ng({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && mi(e, t, i.capabilities);
	return B("div", {
		class: "preview",
		children: [
			B("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: r })
			}),
			!a && B("div", {
				class: "message mine last",
				children: B("div", {
					class: "what",
					children: [
						B(ts, {
							text: t ? to(e, t) : e,
							markdown: !i
						}),
						t && B(io, { content: t }),
						n && B(ph, { name: n })
					]
				})
			}),
			i && B(oi, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			B("p", {
				class: "small-text soft how",
				children: [
					B("kbd", { children: "↑" }),
					" ",
					B("kbd", { children: "↓" }),
					" ",
					J("commands.choose"),
					" ",
					B("kbd", { children: "Enter" }),
					" ",
					J("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var rg = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ig = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ag = class {
	constructor(e) {
		this.found = O(null), this.at = O(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await D("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function og(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = k(() => new ag(e), [e]), s = i ? rg(t.value) : null;
	return o(() => a.look(s), [a, s]), k(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(rg(t.peek()));
			let i = await a.take();
			i && (t.value = ig(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || rg(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (uo(n)) e ? o = !0 : s();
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
function sg(e) {
	let t = e.draft("began"), n = e.draft("all").value.trim() !== "";
	return ne(() => {
		t.value = n ? t.value || String(e.lastShown) : "";
	}), () => {
		let n = Math.min(Number(t.value) || 1e400, e.lastShown);
		return t.value = "", n;
	};
}
function cg({ desk: e, one: n, name: r, channel: i }) {
	let { audience: a, inbox: o, unit: s, service: c } = n.facts.value, l = a !== "all", u = l ? "staff" : n.to.value, d = u === "staff", f = i?.kind === "email" && !d, h = N(r), _ = p(!1), v = n.draft(u), [y, b, x] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: S, take: ee, onKey: te } = og(n.session, {
		text: v,
		shown: y,
		file: x,
		isOn: !d
	}), w = S.found.value, T = n.draft("quote"), E = ta(i), D = d ? null : E, O = i?.templates.length && !d ? () => n.dialog.value = "template" : void 0, re = d ? void 0 : gh(y.value, b.value), k = n.canPark && !d && !D, A = !!o && k, ie = d && (o || P(c)?.inbox) ? sm(s).filter(({ agent: t }) => t !== e.agent) : [], ae = uh(v, ie), oe = um(v.value, ie).map(U).join(", "), j = C(null), se = (e) => {
		j.current = e, document.querySelector("#write")?.form?.requestSubmit(), j.current = null;
	}, ce = sg(n), ue = (e) => {
		n.fresh.value = void 0;
		let t = um(e, ie);
		if (d && (o || t.length > 0)) return void n.model.thread.post({
			op: "note",
			text: e,
			mentions: t
		});
		let r = d ? n.lastShown : ce(), a = o ? {
			unless_answered: !0,
			after: r
		} : {}, s = f && i.cc ? { cc: di(n.model, n.facts.value.data) } : {}, c = T.value && !d ? { reply_to: Number(T.value) } : {}, l = n.model.send(function(e, t) {
			return !t || !["quick_replies", "list"].includes(t.type) || to(e, t) !== e ? e : `${e}
${lo(t.items.map(({ title: e = "" }) => e))}`;
		}(e, re), {
			audience: u,
			...c,
			...a,
			...s,
			...re ? { content: re } : {}
		});
		d || (x.value && n.model.files?.addFromResponse(...fh(x.value)), j.current && n.afterSending(l, j.current, r), T.value = "", x.value = "", y.value = "", b.value = "", _.value = !1);
	};
	return ne(() => {
		l && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [l, v.value]), B("div", {
		class: "writes",
		children: [
			D && B(pi, {
				obstacle: D,
				onTemplate: O
			}),
			n.hasModel && !w && B(ld, {
				one: n,
				onSend: d || D ? void 0 : ue
			}),
			w && B(tg, {
				finder: S,
				customer: h,
				channel: i,
				onTake: () => void ee()
			}),
			B(dh, {
				one: n,
				me: e.agent
			}),
			ae.suggestions,
			B(ro, {
				id: "write",
				class: d ? "whispers" : "",
				draft: v,
				onKey: (e) => {
					if (ae.onKey(e) || te(e) || f && !e.altKey && !e.ctrlKey && !e.metaKey) return !0;
					if (uo(e) && (D || e.target.form?.reportValidity() === !1)) return e.preventDefault(), !0;
					let t = e.isComposing ? void 0 : ds(e)?.name;
					return !(t === "sendAndPark" && k) && !(t === "sendAndComplete" && A) ? !1 : (e.preventDefault(), se(t === "sendAndPark" ? "park" : "conclude"), !0);
				},
				list: w?.length ? {
					id: eg,
					row: `${eg}-${S.at.value}`
				} : ae.list,
				disabled: D === "optedOut",
				focus: e.wantsToWrite,
				hint: d ? J(ie.length ? "mention.hint" : "write.whisperHint") : f && !ou() ? fi("email.hint") : ii("write.hint"),
				onSend: ue,
				onTyping: (t) => {
					d || e.socket.send({
						op: "typing",
						session: n.session,
						on: t
					});
				},
				before: B(I, { children: [
					B("div", {
						class: "row",
						children: [
							B("fieldset", {
								class: "switch",
								children: [
									B("legend", {
										class: "unseen",
										children: J("write.to")
									}),
									!l && B(lg, {
										one: n,
										to: "all",
										label: J("write.toCustomer", { name: h })
									}),
									B(lg, {
										one: n,
										to: "staff",
										label: J("write.toColleagues"),
										isOnly: l
									})
								]
							}),
							B("span", { class: "grow" }),
							d && B("span", {
								class: "small-text soft cut",
								children: oe ? J("mention.notifies", { names: oe }) : J("write.unseen", { name: h })
							})
						]
					}),
					!d && B(li, {
						model: n.model,
						channel: i,
						data: n.facts.value.data
					}),
					T.value && !d && B("div", {
						class: "row quoting",
						children: [B(da, {
							model: n.model,
							seq: Number(T.value)
						}), B(V, {
							bare: !0,
							small: !0,
							icon: m,
							iconLabel: fi("quote.drop"),
							onClick: () => T.value = ""
						})]
					})
				] }),
				after: B(I, { children: [
					!d && B(_h, {
						shown: y,
						lines: b,
						isOpen: _
					}),
					!d && B(mh, { file: x }),
					i && !d && !D && B(I, { children: [B(oi, {
						channel: i,
						text: v.value,
						content: re,
						hasFile: x.value !== ""
					}), B(oa, {
						channel: i,
						text: v.value,
						content: re
					})] }),
					B("div", {
						class: "row tools",
						children: [
							!D && B(ns, {
								model: n.model,
								audience: u,
								low: !0
							}),
							!d && D !== "optedOut" && B(I, { children: [B(V, {
								bare: !0,
								small: !0,
								icon: t,
								iconLabel: J("responses.open"),
								onClick: () => {
									w || (v.value += v.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								}
							}), B(V, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: tt,
								"aria-pressed": _.value,
								onClick: () => _.value = !_.value
							})] }),
							O && !D && B(V, {
								bare: !0,
								small: !0,
								icon: g,
								iconLabel: fi("template.title"),
								onClick: O
							}),
							B("span", {
								class: "grow small-text soft cut key-hint",
								children: !l && !k && !D && J(d ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							k && B(V, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: () => se("park"),
								children: B("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							A && B(V, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndComplete"),
								onClick: () => se("conclude"),
								children: B("span", {
									class: "cut",
									children: J("finish.send")
								})
							}),
							B(V, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: D !== null,
								children: [
									d ? J("write.whisper") : ii("write.send"),
									" ",
									B(le, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && n.dialog.value === "template" && B(ci, {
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
function lg({ one: e, to: t, label: n, isOnly: r }) {
	return B("label", { children: [
		B("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && B(j, { size: "small" }),
		B("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var ug = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	pull: "assign.me",
	accept: "offer.accept",
	consult: "invite.go",
	end_consult: "colleague.remove",
	park: "park.go",
	tags: "tags.title"
}, dg = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? od(e) : pr(e);
function fg(e) {
	let t = ug[e.frame.op];
	return ua(e) ?? (t ? J(t) : e.frame.op);
}
var pg = "conversation-tags";
function mg({ desk: e, one: t, onPerson: n }) {
	let { model: r } = t, { service: i, queue: a, phase: o, thread: c, audience: l, data: u } = t.facts.value, d = na(r);
	gg(t);
	let p = o === "open" && l === "all", m = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: h } = t, g = X(t.facts.value), _ = g && t.facts.value.inbox?.reply_due, v = () => t.dialog.value = null, y = $.value === "all" && !e.isActive(t.session) && R.value.q, b = [i && f(i), a && s(a)].filter((e, t, n) => e && n.indexOf(e) === t);
	return B("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: h }),
		children: [
			B(ah, {
				desk: e,
				one: t,
				onPerson: n
			}),
			B("div", {
				class: "about",
				children: [
					B(gi, { channel: t.facts.value.channel }),
					d?.kind === "email" && B("bdi", {
						class: "address cut",
						children: si(d.address)
					}),
					me(u) && B("span", {
						class: "left-message",
						children: J("sheet.leftMessage")
					}),
					B("span", {
						class: "soft cut",
						children: b.join(", ")
					}),
					B(_g, { one: t }),
					B("span", { class: "grow" }),
					_ && B("span", {
						class: "soft",
						children: J("sheet.replyDue", { due: G(_) })
					})
				]
			}),
			y && B(nf, {
				one: t,
				q: y
			}),
			c && B(cf, {
				one: t,
				thread: c
			}),
			t.past.value ? B(oh, {
				one: t,
				past: t.past.value
			}) : B(_i, {
				model: r,
				describe: o === "reading" ? fo : em,
				canWrite: p,
				onQuote: p && d?.capabilities?.quotes ? m : void 0,
				Below: t.hasModel ? dd : void 0,
				unread: t.fresh.value,
				pinned: t.pinned.value,
				children: [
					B(ao, { model: r }),
					B(rs, {
						model: r,
						explain: dg,
						describeWrite: fg,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => B(t_, {
							one: t,
							entry: e
						})
					}),
					B(so, { model: r })
				]
			}),
			B(n_, {
				desk: e,
				one: t
			}),
			o === "open" ? B(hg, {
				desk: e,
				one: t,
				channel: d
			}) : B(pp, {
				desk: e,
				one: t
			}),
			g && t.dialog.value === "invite" && B(sd, {
				one: t,
				onClose: v
			}),
			g && t.dialog.value === "park" && B(md, {
				one: t,
				onClose: v
			}),
			t.dialog.value === "routing" && B(_d, {
				session: t.session,
				name: h,
				onClose: v
			})
		]
	});
}
function hg({ desk: e, one: t, channel: n }) {
	let r = (sn(t.facts.value.channel)?.kind ?? "email") === "email";
	return n === void 0 && r ? B("p", {
		class: "done",
		children: Q("loading")
	}) : B(cg, {
		desk: e,
		one: t,
		name: t.name,
		channel: n ?? null
	});
}
function gg(e) {
	let { last: t, customer: n, inbox: r, channel: i } = e.facts.value, a = (r || i) && t?.by === n ? t.seq : 0;
	o(() => {
		let t = requestAnimationFrame(() => {
			let t = document.querySelector(`.sheet .log [data-seq="${a}"]`), n = t?.closest(".roll");
			!t || !n || e.pinned.peek() || t.clientHeight < n.clientHeight / 2 || t.getBoundingClientRect().top < n.getBoundingClientRect().top && t.scrollIntoView();
		});
		return () => cancelAnimationFrame(t);
	}, [a]);
}
function _g({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return B(_o, {
		id: pg,
		label: J("tags.title"),
		addLabel: J("tags.add"),
		tags: t,
		available: rr(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var e_ = [
	410,
	413,
	422
];
function t_({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !e_.includes(a?.status ?? 0) ? B(V, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: J(a?.code === "already_answered" ? "pending.anyway" : "pending.again")
	}) : n !== "sending" || r ? null : B(V, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: J("pending.back")
	}) : null;
}
function n_({ desk: e, one: t }) {
	let { closesAt: n, phase: r, here: i, customer: a, email: o, inbox: s, parked: c } = t.facts.value, l = n ? Math.max(0, (Date.parse(n) - W.value) / 1e3) : 0;
	return _.value ? r === "open" ? s && c ? B("p", {
		class: "notice quiet",
		children: [
			B("span", {
				class: "grow",
				children: J("done.parked", { due: G(c.due) })
			}),
			B(V, {
				bare: !0,
				small: !0,
				onClick: () => void e.pull(t.session, s.assignee),
				children: J("workbin.resume")
			}),
			B(_p, {
				desk: e,
				one: t
			})
		]
	}) : _s(t.facts.value) ? B("p", {
		class: "notice overdue",
		children: [B(tr, {}), J("sheet.overdue", { name: N(t.name) })]
	}) : n ? B("p", {
		class: "notice",
		children: J("sheet.closes", { time: ot(l) })
	}) : i.get(a)?.away ? B("p", {
		class: "notice quiet",
		children: [B(o ? S : j, {}), J(o ? "sheet.awayEmail" : "sheet.away", {
			name: N(t.name),
			email: N(o?.address ?? "")
		})]
	}) : null : null : B("p", {
		class: "notice",
		role: "status",
		children: [B(rt, {}), B("span", { children: [
			B("b", { children: J("lost.since", { time: en(ge.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function r_(e) {
	let { value: t } = e.facts, n = X(t) && ht() && !t.inbox, r = (t.phase === "open" || t.phase === "wrap-up") && rr(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: J("invite.long"),
			icon: ar,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: J("park.long"),
			icon: pt,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: J("tags.add"),
			icon: ur,
			key: "tag",
			run: () => hn("conversation-tags")
		},
		...i.flatMap((t) => nu(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: y
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function i_(e) {
	let t = {
		name: "",
		identifiers: []
	};
	return !ht() || ea(K.value?.channels, t).length === 0 ? [] : [{
		group: "others",
		label: fi("new.title"),
		icon: ai,
		run: () => e.newMessage.value = t
	}];
}
// src/desk/list/Own.tsx
var a_ = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function o_(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? J(t[e]) : e;
}
var s_ = () => K.value?.reasons.length ? K.value.reasons : a_;
function c_({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!i && n?.reason && !r ? `: ${o_(n.reason)}` : ""}`;
	return B("header", { children: [
		B("span", {
			class: "own",
			children: [B(V, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: J(i ? "own.rest" : "own.go"),
				onClick: () => {
					eu(), e.go(i ? "not_ready" : "ready");
				},
				children: [B("span", { class: `dot ${i && a ? "on" : ""}` }), B("span", {
					class: "cut",
					children: a || !n ? B("b", { children: o }) : J("own.unsure", { state: o })
				})]
			}), B(A, {
				label: J("own.menu"),
				icon: er,
				children: [B(V, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: J("own.ready")
				}), s_().map((t) => B(V, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						J("own.notReady"),
						": ",
						o_(t)
					]
				}, t))]
			})]
		}),
		B("span", { class: "grow" }),
		i_(e).map(({ label: e, run: t }) => B(V, {
			bare: !0,
			small: !0,
			icon: mn,
			iconLabel: J("list.compose"),
			onClick: t
		}, e)),
		B(V, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ut,
			onClick: t,
			children: [B("span", {
				class: "unseen",
				children: J("commands.title")
			}), B("kbd", { children: Y("commands") })]
		})
	] });
}
function l_({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : B("div", {
		class: "no-answer",
		role: "alert",
		children: [B("p", { children: J("own.noAnswer") }), B(V, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/commands/commands.ts
var u_ = () => document.getElementById("write")?.focus();
function d_(e, t) {
	return [
		...f_(e, t),
		...p_(e, t),
		...m_(e),
		...i_(e),
		...function(e) {
			let t = e.lists.assigned.value.filter(({ status: e }) => e === "parked"), n = (t, n) => ({ session: r, nick: i }) => ({
				group: "others",
				label: J(t, { name: d(i, r) }),
				icon: n,
				run: () => void e.pull(r)
			});
			return [...t.map(n("workbin.resumeWhom", pt)), ...fu(e).map(n("pull.takeWhom", F))];
		}(e)
	];
}
function f_(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r, inbox: i } = n.facts.value, a = X(n.facts.value);
	return [
		a && {
			group: "here",
			label: J(i ? "assign.title" : "transfer.long"),
			icon: dn,
			key: "transfer",
			run: () => hn("transfer")
		},
		a && {
			group: "here",
			label: J("write.toColleagues"),
			icon: j,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), u_();
			}(e)
		},
		(a || r === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: pe,
			key: "finish",
			run: h_
		},
		...r_(n),
		a && !!i && {
			group: "here",
			label: J("finish.spam"),
			icon: ft,
			run: () => n.complete({ spam: !0 })
		},
		a && !i && {
			group: "here",
			label: J("more.close"),
			icon: m,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && !i && {
			group: "here",
			label: J(a ? "more.leave" : "more.leaveCoaching"),
			icon: un,
			run: () => n.leave()
		},
		{
			group: "here",
			label: J("person.long"),
			icon: or,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: J("done.close"),
			icon: m,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function p_(e, t) {
	let [n] = e.offers.value, r = n ? d(n.nick, n.session) : "";
	return [
		n !== void 0 && {
			group: "self",
			label: J("offer.acceptWhom", { name: r }),
			icon: pe,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: J("offer.declineWhom", { name: r }),
			icon: m,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: F,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...s_().map((t) => ({
			group: "self",
			label: `${J("own.notReady")}: ${o_(t)}`,
			icon: F,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(gl).filter((e) => e !== _l.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: cn,
			run: () => function(e) {
				_l.value = e, hl.set("loudness", e), ol(gl[e]);
			}(e)
		})),
		{
			group: "self",
			label: J("keys.title"),
			icon: tt,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: J("own.signOut"),
			icon: le,
			run: () => void x()
		}
	].filter((e) => e !== !1);
}
function m_(e) {
	let t = (t) => () => {
		let n = e.lists.near(t);
		n && e.choose(n);
	}, n = e.held.value.map((t) => {
		let { last: n } = t.facts.value, r = n ? `, ${n.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${t.name}${r}`,
			icon: mr,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: J("keys.next"),
			icon: er,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: J("keys.previous"),
			icon: dr,
			key: "previous",
			run: t(-1)
		},
		...n,
		...e.lists.assigned.value.map(({ session: t, nick: n, subject: r }) => ({
			group: "others",
			label: [d(n, t), r].filter(Boolean).join(", "),
			icon: mr,
			run: () => e.choose(t)
		})),
		...au.map((e) => ({
			group: "others",
			label: Q("view.go", { name: Q(`view.${e}`) }),
			icon: tt,
			run: () => q(su(e), { step: !0 })
		}))
	];
}
function h_() {
	let e = document.getElementById(cp);
	e?.contains(document.activeElement) ? dp() : e?.checkVisibility() ? e.querySelector("input")?.focus() : hn(lp);
}
function g_({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: u_,
		part: __
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.lists.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = d_(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function __() {
	let e = [
		document.querySelector(".line.here") ? ".line.here" : "#ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/sheet/NewMessage.tsx
function e1({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? B(ia, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function t1({ desk: e }) {
	return e.trouble.value ? B("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, B(V, {
			bare: !0,
			small: !0,
			icon: m,
			iconLabel: J("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function n1({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, { name: i } = e, a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return B("section", {
		class: "contact-section",
		children: [B("div", {
			class: "row who",
			children: [B(nn, {
				name: i,
				class: "big"
			}), B("div", {
				class: "grow",
				children: [B("h2", {
					dir: "auto",
					children: i
				}), B(r1, { facts: e.facts.value })]
			})]
		}), B("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => B(eo, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function r1({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return B("p", {
		class: "small-text soft row",
		children: [n ? B(_t, {
			size: "small",
			class: "proved"
		}) : B(or, { size: "small" }), B("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: N(e) }) : J(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function i1({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u, inbox: d } = t.facts.value, { session: f } = t, p = t.through !== "", m = p || !E.value ? f : "", h = ma(n?.contact_id ?? f, m, `${n?.seq} ${d?.assignee} ${s === "reading"}`), g = n?.previous, { value: _ } = h.profile.data, v = c !== "" && !_ && !!h.profile.problem.value, { data: y } = an(async () => v ? pa(f) : null, `${f} ${v}`), b = y.value?.address, x = b ? [{
		kind: "channel",
		scope: c,
		value: b,
		verified: !1
	}] : [], S = {
		name: _?.attributes.name ?? r,
		identifiers: _?.identifiers ?? x,
		channel: c
	};
	return B(_a, {
		contact: h,
		conversation: {
			session: f,
			name: t.name,
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				h.profile.data.value?.version,
				o
			])
		},
		status: B(r1, { facts: t.facts.value }),
		actions: B(ra, {
			recipient: S,
			onOpen: (t) => e.newMessage.value = t
		}),
		rareActions: !l && (s !== "reading" || E.value) && B(hi, {
			session: f,
			name: t.name,
			isOnChannel: c !== "",
			revision: u
		}),
		readOnly: !p && !E.value,
		selected: t.past.value?.session,
		onOpen: (n) => {
			m ? t.past.value = n : e.choose(n.session);
		},
		children: [
			b && B(eo, {
				name: "channel",
				value: si(b)
			}),
			Object.entries(o).map(([e, t]) => B(eo, {
				name: e,
				value: t
			}, e)),
			g && B(ga, {
				label: J("person.previous"),
				children: [
					U(g.agent),
					", ",
					ir(g.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var a1 = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function o1(e, t) {
	let { records: n } = await D("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && a1(t, n));
}
// src/desk/side/Earlier.tsx
var s1 = 5;
function c1({ one: e }) {
	let t = p([]), n = p(!1), { session: r } = e;
	if (u(() => {
		let { contact: n, identity: i } = e.facts.value;
		!K.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || o1(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, s1);
	return B("section", { children: [
		B("h2", { children: [
			J("earlier.title"),
			" ",
			B("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		B("ul", {
			class: "past",
			children: i.map((t) => B("li", { children: B("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					B(mr, { size: "small" }),
					B("span", {
						class: "cut",
						children: [f(t.service), t.disposition && _r(t.disposition)].filter(Boolean).join(", ")
					}),
					B("time", {
						dateTime: t.started,
						children: nr(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && B(V, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: J("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/People.tsx
function l1({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (i.length === 0) return null;
	let a = ({ role: t, nick: n }) => t === "customer" ? d(n, e.session) : n ?? "";
	return B("section", { children: [B("h2", { children: J("people.title") }), B("ul", {
		class: "people",
		children: [i.map((t) => B("li", {
			class: u1(t) ? "unseen-by-customer" : "",
			children: [
				B(nn, {
					name: a(t),
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: gr } : {}
				}),
				B("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? J("people.you") : a(t)
				}),
				B("span", {
					class: "small-text soft",
					children: d1(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => B(ru, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => B(iu, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var u1 = ({ audience: e = "all" }) => e !== "all";
function d1(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : u1(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function f1({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, isClosed: a, service: o } = t.facts.value;
	return B("aside", {
		tabIndex: 0,
		class: `side ${n ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			B(V, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: m,
				iconLabel: J("person.close"),
				onClick: r
			}),
			ht() && i !== "taking" && o ? B(i1, {
				desk: e,
				one: t
			}) : B(I, { children: [B(n1, { one: t }), !ht() && B(c1, { one: t }, t.session)] }),
			i === "open" && P(o)?.assist && B(cd, { one: t }),
			!a && B(l1, { one: t }),
			(!e.isActive(t.session) || $.value === "all") && !e.only && B(rf, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var p1 = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, m1 = O(p1());
addEventListener("hashchange", () => m1.value = p1());
function h1({ desk: e, session: t }) {
	o(() => w(() => e.socket.lastReceivedAt), [e]);
	let n = p(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return B("div", {
		class: "staff desk embedded",
		children: [
			B("main", { children: [r && !i ? B("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [B(mg, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), B(f1, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : B("section", {
				class: "sheet wide",
				"aria-label": J("empty.title"),
				children: B("div", {
					class: "empty",
					children: i ? B("ul", {
						"aria-label": J("offer.title"),
						children: B(ms, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : B("p", {
						role: "status",
						children: J("embedded.notYours")
					})
				})
			}), B(t1, { desk: e })] }),
			B(e1, { desk: e }),
			B("footer", {
				class: `status ${_.value ? "" : "lost"}`,
				children: [
					B("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					B("span", { class: "grow" }),
					B(T, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/inbox/listing.ts
var g1 = 50, _1 = 20;
async function e0(e, t) {
	let n = {
		entries: [],
		cursor: "",
		partial: !1
	};
	for (let r = 0, i = 0; r < t && i < t * _1; i += 1) {
		let t = await D("GET /v1/inbox", { query: {
			...e,
			cursor: n.cursor,
			limit: g1
		} }).catch((e) => {
			if (!(e instanceof it && e.details.field === "view")) throw e;
		});
		if (!t || (n.entries.push(...t.entries), n.partial ||= t.partial, n.cursor = t.cursor ?? "", !n.cursor)) break;
		t.entries.length > 0 && (r += 1);
	}
	return n;
}
var t0 = class extends lt {
	constructor(e, t = 1) {
		let n = t;
		super(() => Promise.all(e.map((e) => e0(e, n)))), this.entries = i(() => this.data.value?.flatMap(({ entries: e }) => e) ?? []), this.showMore = () => {
			n += 1, this.load();
		};
	}
}, n0 = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function r0({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var i0 = {
	waiting: (e, t) => a0(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => a0(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => a0(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => a0(t.doneAt, e.doneAt)
}, a0 = (e, t) => e < t ? -1 : +(e > t);
function o0(e) {
	let t = (t) => e.filter(({ facts: e }) => r0(e) === t).sort((e, n) => i0[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function s0(e) {
	let t;
	return i(() => {
		let n = e();
		return t = t && n0.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function c0(e, t) {
	let n = new Set(n0.flatMap((e) => t[e])), r = new Set(n0.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/state/polling.ts
var l0 = 5e3, u0 = 6e4, d0 = [
	"pointermove",
	"pointerdown",
	"keydown",
	"focus"
], f0 = Date.now();
for (let e of d0) addEventListener(e, () => f0 = Date.now());
var p0 = () => !document.hidden && Date.now() - f0 < u0;
function m0(e, t) {
	f0 = Date.now();
	let n = !1, r = () => {
		(n = !p0()) || e();
	}, i = () => {
		n && r();
	}, a = setInterval(r, t);
	for (let e of d0) addEventListener(e, i);
	return () => {
		clearInterval(a);
		for (let e of d0) removeEventListener(e, i);
	};
}
// src/desk/list/Line.tsx
function h0({ desk: e, one: t, brief: n }) {
	let { last: r, since: i, phase: a, customer: o, invitedAs: s, channel: c } = t.facts.value, { value: l } = t.unread, { name: u } = t, d = t.model.typists.value.has(o), f = r?.by === t.facts.value.customer, p = k(() => r ? f ? oe(r) : no(r.text) : "", [r, f]), m = e.chosen.value === t.session || a === "done" ? "" : t.unsent, h = m || (d ? J("line.writes") : a === "taking" ? J("line.taking") : p), g = B("span", {
		class: `last cut ${d ? "writes" : ""}`,
		dir: "auto",
		children: [m && B("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), h]
	}), _ = _s(t.facts.value);
	return B(rp, {
		desk: e,
		session: t.session,
		name: u,
		channel: c,
		class: `${n ? "brief" : ""} ${l ? "unread" : ""}`,
		wait: i && !n ? {
			since: i,
			isOverdue: _
		} : null,
		time: r && G(r.at),
		badges: B(I, { children: [
			l > 0 && B("span", {
				class: "count",
				children: [l, B("span", {
					class: "unseen",
					children: [" ", J("line.unread", { count: l })]
				})]
			}),
			B(gi, {
				channel: c,
				bare: !0
			}),
			_ && B("span", {
				class: "overdue",
				children: J("line.overdue")
			}),
			s && B("span", {
				class: `invited ${s}`,
				children: J(`invite.${s}`)
			}),
			n && g
		] }),
		children: !n && g
	});
}
// src/desk/list/List.tsx
var g0 = L(async () => (await z(async () => {
	let { default: e } = await import("./review-Review.js");
	return { default: e };
}, __vite__mapDeps([26,1,2,27]), import.meta.url)).default), _0 = 8e3, ev = 50;
function tv(e, { agent: t = "", queue: n = "" }) {
	return {
		mine: [{
			view: e,
			agent: t
		}],
		team: [{
			view: "waiting",
			queue: n
		}, {
			view: "unattended",
			queue: n
		}],
		open: [{
			view: e,
			agent: t,
			queue: n
		}],
		snoozed: [{
			view: "parked",
			agent: t
		}],
		follow_up: [{ view: e }]
	}[e];
}
function nv(e, t, n) {
	let r = tv(t, R.value), i = k(() => n ? e.lists.mine : new t0(r), [JSON.stringify(r)]), a = he(() => pu(e)[t]).value, s = () => n || e.bulk.selected.peek().length > 0 || void i.load();
	return o(() => (i.load(), n ? void 0 : () => i.cancel()), [i, n || e.lists.revision.value]), o(() => {
		let e = t === "follow_up" || !a || i.entries.peek().length === 0;
		i.data.peek() && (p0() || e && !document.hidden) && s();
	}, [a]), o(() => m0(s, l0), [i]), i;
}
function rv({ session: e, name: t, facts: n }) {
	let { service: r, queue: i, channel: a, assigned: o, tags: s, overdue: c, phase: l } = n.peek(), u = l === "done" ? "closed" : l === "wrap-up" ? "wrap_up" : "active";
	return {
		...lf,
		session: e,
		nick: t,
		service: r,
		queue: i,
		status: u,
		channel: a || null,
		agent: o || null,
		tags: [...s],
		overdue: !!c
	};
}
function iv({ desk: e, view: t }) {
	let { value: n } = R, r = t === "mine" && (n.agent ?? e.agent) === e.agent, i = nv(e, t, r), a = function(e) {
		let t = C(void 0), { value: n } = e.lists.assigned;
		return t.current = [...n, t.current].find((t) => t?.mentioned && t.session === e.chosen.value), t.current ? [t.current, ...n] : n;
	}(e), o = p(ev), { order: s, onPointer: c, onRest: l } = sv(e), u = (e) => gf(e, n), d = t === "open" && E.value ? e.board.value : null, f = d ? pf(d).filter(u) : [], m = (r ? a : i.entries.value).filter(u), h = tp([...f.slice(0, o.value), ...m], r), g = h.flatMap(([, e]) => e), _ = (t) => s[t].flatMap((t) => e.conversations.value.get(t) ?? []).filter((e) => u(rv(e)) && !g.some(({ session: t }) => t === e.session)), v = r ? [
		"waiting",
		"answered",
		"filing"
	] : ["waiting"], y = r ? ["finished"] : [], b = [
		...v.flatMap(_).map(rv),
		...g,
		...y.flatMap(_).map(rv)
	];
	ne(() => {
		e.lists.listed.value = b;
	});
	let x = (t) => B(av, {
		class: t,
		title: J(`list.${t}`),
		children: _(t).map((n) => B(h0, {
			desk: e,
			one: n,
			brief: t !== "waiting"
		}, n.session))
	}, t), S = f.length > o.value || i.data.value?.some(({ cursor: e }) => e);
	return B("div", {
		class: "scroll",
		onPointerMove: c,
		onPointerLeave: l,
		onFocusIn: c,
		onFocusOut: l,
		children: [
			v.map(x),
			h.map(([t, n]) => B(av, {
				class: "entries",
				title: Q(`group.${t}`),
				children: n.map((t) => B(sp, {
					desk: e,
					entry: t
				}, t.session))
			}, t)),
			S && B(V, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => {
					o.value += ev, i.showMore();
				},
				children: Q("more")
			}),
			y.map(x),
			B(ov, {
				listing: i,
				view: t,
				isEmpty: b.length === 0 && !S,
				omitted: d ? d.more.waiting + d.more.open : 0
			}),
			t === "follow_up" && B(g0, {})
		]
	});
}
function av({ title: e, class: t, children: n }) {
	return n.length === 0 ? null : B("section", {
		class: t,
		"aria-label": e,
		children: [B("h2", { children: [
			B("b", { children: e }),
			" ",
			n.length
		] }), B("ul", { children: n })]
	});
}
function ov({ listing: e, view: t, isEmpty: n, omitted: r }) {
	let [i, a] = [e.data.value, e.problem.value];
	if (a) return B(mt, { text: et() ? se(a) : "" });
	let o = [...hf, "text"].some((e) => R.value[e]), s = [
		n && Q(i ? o ? "empty.filtered" : `empty.${t}` : "loading"),
		i?.some(({ partial: e }) => e) && Q("partial"),
		r > 0 && Q("omitted", { count: r })
	];
	return B("p", {
		class: "remarks",
		"aria-live": "polite",
		children: s.filter(Boolean).join(" ")
	});
}
function sv(e) {
	let t = p(!1), n = C(e.order.peek()), r = C(void 0), { value: i } = e.order;
	n.current = t.value ? c0(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return o(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, _0), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/ListFilter.tsx
var cv = [
	"late",
	"overdue",
	"waiting",
	"active",
	"wrap_up",
	"open"
];
function lv() {
	let { queues: e = [], services: t = [], channels: n = [], agents: r = [], units: i = [] } = K.value ?? {}, a = $.value !== "mine" || E.value;
	return {
		state: cv.map((e) => ({
			value: e,
			label: Q(`status.${e}`, { time: nt(on.value) })
		})),
		queue: e.map(({ queue: e }) => ({
			value: e,
			label: s(e)
		})),
		service: t.map(({ service: e }) => ({
			value: e,
			label: f(e)
		})),
		channel: [{
			value: "web",
			label: Q("filter.web")
		}, ...n.map(({ channel: e }) => ({
			value: e,
			label: dt(e)
		}))],
		agent: a ? r.map(({ agent: e }) => ({
			value: e,
			label: U(e)
		})) : [],
		unit: i.map(({ unit: e, title: t }) => ({
			value: e,
			label: t || e
		}))
	};
}
function uv() {
	let [e, t] = [R.value, lv()], n = e.text ?? "", r = () => q({
		...su("all"),
		q: n.trim()
	}, { step: !0 });
	return B(I, { children: [B("div", {
		class: "find",
		role: "search",
		children: [
			B(ut, {}),
			B("input", {
				type: "search",
				dir: "auto",
				"aria-label": Q("search"),
				placeholder: Q("search"),
				value: n,
				onInput: ({ currentTarget: e }) => q({ text: e.value }),
				onKeyDown: (e) => e.key === "Enter" && !e.isComposing && r()
			}),
			B(A, {
				label: Q("filter"),
				icon: rn,
				class: "bare",
				form: !0,
				lazy: !0,
				children: B("form", { children: hf.filter((e) => t[e].length > 1).map((n) => B(cr, {
					label: Q(`filter.${n}`),
					emptyLabel: Q("filter.any"),
					choices: t[n],
					value: e[n] ?? "",
					onChange: ({ currentTarget: e }) => q({ [n]: e.value })
				}, n)) })
			})
		]
	}), B("div", {
		class: "chips",
		children: [hf.filter((t) => e[t]).map((n) => {
			let r = t[n].find(({ value: t }) => t === e[n])?.label ?? e[n] ?? "";
			return B("button", {
				type: "button",
				class: "chip",
				"aria-label": Q("filter.remove", { label: r }),
				onClick: () => q({ [n]: "" }),
				children: [r, B(m, { size: "small" })]
			}, n);
		}), n !== "" && B(V, {
			small: !0,
			icon: ut,
			onClick: r,
			children: Q("search.all")
		})]
	})] });
}
// src/desk/list/Lines.tsx
function dv({ desk: e, onCommands: t }) {
	let n = $.value === "contacts" ? "mine" : $.value;
	ne(() => e.bulk.clear(), [n]);
	let { value: r } = e.offers;
	return B("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			B("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			B(c_, {
				desk: e,
				onCommands: t
			}),
			B("p", {
				class: "unseen",
				role: "alert",
				children: r[0] && ps(r[0], "notify.offer")
			}),
			B(fv, { desk: e }),
			B(mu, { desk: e }),
			B(l_, { desk: e }),
			B(pv, { desk: e }),
			B("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: r.map((t, n) => B(ms, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			n === "all" ? B(ef, { desk: e }) : B(I, { children: [B(uv, {}), B(iv, {
				desk: e,
				view: n
			}, n)] }),
			B(hd, { desk: e })
		]
	});
}
function fv({ desk: e }) {
	let t = [...e.held.value.filter(({ facts: e }) => _s(e.value)).map(({ name: e }) => J("sheet.overdue", { name: N(e) })), ...e.lists.unread.value.map(({ nick: e, session: t }) => J("notify.reply", { name: N(d(e, t)) }))];
	return B("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function pv({ desk: e }) {
	let t = ({ model: e }) => e.outbox.value.some(({ state: e, frame: t }) => e === "refused" && t.kind !== "read") || e.files?.uploads.value.some(({ error: e }) => e), n = [...e.conversations.value.values()].filter((n) => !n.isHeld && n !== e.current.value && t(n));
	return B("div", {
		class: "rejected",
		"aria-live": "assertive",
		children: n.map(({ session: t, name: n }) => B(V, {
			small: !0,
			icon: tr,
			onClick: () => e.choose(t),
			children: B("span", {
				class: "cut",
				children: J("list.rejected", { name: N(n) })
			})
		}, t))
	});
}
// src/desk/list/Status.tsx
var mv = 2, hv = ({ frame: e }) => e.op === "send" || e.op === "note";
function gv({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${N(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(hv).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, mv);
	return B(I, { children: [
		t && B("span", { children: [
			B("b", { children: n }),
			" ",
			J(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && B("span", {
			class: "cut",
			children: J("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => B("span", { children: [
			s(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: n ? ot(te(n)) : ""
			}) : J("status.nobody")
		] }, e)),
		!_.value && B(I, { children: [i > 0 && B("span", { children: J("status.unsent", { count: i }) }), B("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		nl.value && _l.value !== "off" && B("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function _v({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.lists.listed.value.length > 0 || Object.values(pu(e)).some(Boolean), r = e.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [i] = e.offers.value;
	return i ? B("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: B("div", {
			class: "empty",
			children: [
				B(ty, {}),
				B("h2", { children: ps(i, "title.offer") }),
				B("p", { children: J("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : B("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: B("div", {
			class: "empty",
			children: [
				B(ty, {}),
				B("h2", { children: r ? J("empty.queued", { count: r }) : J(n || r === void 0 ? "empty.some" : "empty.nobody") }),
				B("p", { children: J(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && B(V, {
					primary: !0,
					onClick: () => {
						eu(), e.go("ready");
					},
					children: J("own.go")
				})
			]
		})
	});
}
function ey({ desk: e, session: t }) {
	let { value: n } = e.visits.reading, r = n?.problem.value, i = e.lists.entryOf(t), a = i?.readable === !1, o = r?.code === "session_erased" ? "erased" : "gone", s = i ? d(i.nick, t) : Q("conversation");
	return B("section", {
		class: "sheet wide",
		"aria-label": s,
		children: [B("header", { children: [B(ih, { desk: e }), B("h2", {
			class: "cut",
			dir: "auto",
			children: s
		})] }), B("div", {
			class: "empty",
			children: [B("p", {
				role: "status",
				children: Q(a ? "unreadable" : r || !n ? o : "loading")
			}), a && B(V, {
				primary: !0,
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: Q("take")
			})]
		})]
	});
}
var ty = () => B("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		B("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		B("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		B("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		B("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		B("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), ny = ({ session: e }, t) => ({
	path: { session: e },
	body: {
		id: fr(),
		...t
	}
}), ry = async (e) => (await a("POST /v1/sessions/{session}/pull", ny(e, e.agent ? { from: e.agent } : {})), Q("done.taken"));
async function iy({ session: e, status: t, agent: n, readable: r }) {
	if (!r || t === "follow_up") return;
	let i = await D("GET /v1/inbox/{session}", { path: { session: e } });
	if ((i.status === "active" || i.inbox && i.agent) && i.agent !== n) throw new ay(Q("failed.taken", { name: N(U(i.agent ?? "")) }));
	if (t === "parked" && (i.status === "waiting" || i.status === "open")) throw new ay(Q("failed.woken"));
}
var ay = class extends Error {};
async function oy(e, t, n) {
	let r = n ? { due: new Date(lr.now() + n).toISOString() } : null, i = e.status === "parked" ? await py(e) : r;
	if (!i) return !1;
	try {
		return await a("POST /v1/sessions/{session}/park", ny(e, {
			...i,
			workbin: `agent:${t}`
		})), !0;
	} catch (e) {
		if (e instanceof it && e.code === "not_async") return !1;
		throw e;
	}
}
var sy = ({ target: e, label: t }, n) => async (r) => {
	let i = N(t);
	return await iy(r), "agent" in e && !r.inbox && await oy(r, e.agent, n) ? Q("done.moved", { name: i }) : (await a("POST /v1/sessions/{session}/transfer", ny(r, e)), Q("agent" in e ? r.inbox ? "done.assigned" : "done.offered" : "done.transferred", { name: i }));
}, cy = (e) => async (t) => (await a("POST /v1/sessions/{session}/tags", ny(t, { add: [e] })), Q("done.tagged", { name: gn(e) })), ly = (e) => async (t) => t.status === "follow_up" ? (await a("POST /v1/follow-ups/{session}/dismiss", { path: { session: t.session } }), Q("done.dismissed")) : (await iy(t), await a("POST /v1/sessions/{session}/conclude", ny(t, e ? { disposition: e } : {})), Q((await fy(t).catch(() => null))?.state === "online" ? "done.left" : "done.closed")), uy = async (e) => e.status === "follow_up" ? ly("")(e) : (await iy(e), await a("POST /v1/sessions/{session}/conclude", ny(e, { spam: !0 })), Q("done.spam")), dy = (e) => async ({ session: t }) => e(await D("GET /v1/inbox/{session}", { path: { session: t } })), fy = ({ session: e }) => D("GET /v1/sessions/{session}", { path: { session: e } });
async function py(e) {
	let { seq: t } = await fy(e), { parked: n } = await D("GET /v1/records/{session}", { path: { session: e.session } });
	return n && Date.parse(n.due) > lr.now() ? {
		after: t,
		due: n.due,
		on_due: n.on_due
	} : null;
}
function my(e) {
	let { code: t } = e;
	return t === "not_assigned" || t === "not_in_session" ? Q("failed.notYours") : t === "session_closed" || t === "session_stopped" ? Q("failed.ended") : t === "no_target" ? Q("failed.target") : pr(e);
}
var hy = class {
	constructor() {
		this.selected = O([]), this.results = O([]), this.total = O(0);
	}
	get isRunning() {
		return this.results.value.length < this.total.value;
	}
	clear() {
		this.selected.value = [], this.isRunning || (this.total.value = 0);
	}
	select(e, t) {
		let n = this.selected.value.filter((t) => !e.includes(t));
		this.selected.value = t ? [...n, ...e] : n;
	}
	async run(e, t) {
		this.results.value = [], this.total.value = e.length;
		for (let n of e) {
			let e = await t(n).then((e) => ({
				entry: n,
				isDone: !0,
				text: e
			}), (e) => ({
				entry: n,
				isDone: !1,
				text: e instanceof ay ? e.message : se(e, my)
			}));
			this.results.value = [...this.results.value, e], e.isDone && this.select([n.session], !1);
		}
	}
};
// src/desk/state/board.ts
async function gy(e) {
	await ti() && e.send({
		op: "follow",
		what: "board"
	}), K.peek()?.services.some(fe) && (pn.value = (await D("GET /v1/workbins", {}).catch(() => null))?.workbins ?? pn.peek());
}
function _y(e, t) {
	let n = new Set([...K.peek()?.queues ?? [], ...e.peek()?.queues ?? []].map(({ queue: e }) => e));
	t.queues.some(({ queue: e }) => !n.has(e)) && ti(), e.value = t;
}
// src/desk/state/conversation.ts
var e2 = [
	"inbox_changed",
	"closed",
	"parked",
	"tags_changed",
	"transferred"
], t2 = class {
	constructor(e, t, n) {
		this.to = O("all"), this.fresh = O(void 0), this.past = O(null), this.dialog = O(null), this.pinned = O(0), this.reportedSeen = 0, this.seen = O(0), this.next = gs, this.session = e, this.store = t.store, this.agent = t.agent, this.source = O(n);
		let r = lr.now(), a = (i) => {
			n !== "record" && Date.parse(i.at) >= r && (e2.includes(i.type) && t.lists?.refresh(), this.next.phase === "open" || this.next.phase === "wrap-up") && (this.source.value = "own"), i.type === "closed" && i.why === "asked" && i.by === void 0 && t.rechecks?.soon(e);
			let a = i.type === "message_redacted" && i.field ? this.model.eventList : [i];
			this.next = a.reduce((e, n) => nc(e, n, t.agent), this.next);
		};
		this.model = n === "record" ? go(e, { onEvent: a }) : t.socket.open(e, {
			serverStarts: n === "assigned",
			onEvent: a
		});
		let o = i(() => this.model.events.value.length ? this.next : gs);
		this.facts = i(() => n === "record" ? {
			...o.value,
			phase: "reading",
			isClosed: !0
		} : tc(o.value, this.source.value === "visit")), H(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = i(() => this.news().length);
	}
	get name() {
		let { nick: e, contact: t } = this.facts.value;
		return d(c(e) || t.name, this.session);
	}
	get isHeld() {
		let { inbox: e, phase: t } = this.facts.value;
		return !e && t !== "reading";
	}
	get through() {
		let { value: e } = this.facts;
		return ec(e) && (!e.inbox || e.inbox.assignee === this.agent) ? this.session : "";
	}
	get hasPendingWrites() {
		return this.model.outbox.value.some(({ frame: e }) => e.kind !== "read") || !!this.model.files?.uploads.value.length;
	}
	draft(e) {
		return v(this.store, `session.${this.session}.draft.${e}`);
	}
	get unsent() {
		return this.draft("all").value.trim() || this.draft("staff").value.trim();
	}
	writeAgain(e, { frame: t }) {
		this.to.value = t.audience === "staff" || t.op === "note" ? "staff" : "all";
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
		return P(this.facts.value.service)?.assist_model === !0;
	}
	get canPark() {
		let { value: e } = this.facts, t = P(e.service);
		return X(e) && !!(e.inbox || t?.async || t?.leave_message && e.data["system.deferred"]);
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	complete({ after: e = this.lastShown, ...t } = {}) {
		this.request({
			op: "conclude",
			...this.facts.peek().inbox && { after: e },
			...t
		});
	}
	afterSending(e, t, n) {
		let r = this.model.thread.outbox.find(({ frame: t }) => t.id === e), i = H(() => {
			this.model.outbox.value;
			let a = this.model.files?.uploads.value ?? [], o = this.model.thread.outbox.find(({ frame: t }) => t.id === e), s = !o && !r?.tried || o?.state === "refused" || a.some(({ error: e }) => e);
			!s && (o || a.length > 0) || queueMicrotask(() => {
				i(), s || this.model.thread.outbox.some(({ frame: e, state: n }) => e.op === t && n !== "refused") || (t === "park" ? this.park({ after: n }) : this.complete({ after: n }));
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
		this.seen.value = this.model.events.value.at(-1)?.seq ?? 0;
		let { here: e, me: t, phase: n } = this.facts.peek();
		e.has(t) && n !== "reading" && this.model.markRead();
	}
	async markSeen() {
		let { inbox: e, mention: t, isClosed: n } = this.facts.peek(), r = this.lastShown;
		return !(e?.unread && e.assignee === this.agent && !n || t) || r <= this.reportedSeen ? !1 : (await D("POST /v1/sessions/{session}/seen", {
			path: { session: this.session },
			body: {
				id: fr(),
				after: r
			}
		}), this.reportedSeen = r, !0);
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
			(o.type === "attachment_pending" || re(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, n2 = [200, 1500], r2 = 3e4, i2 = 4, a2 = class {
	constructor(e) {
		this.mine = new t0([{ view: "mine" }], i2), this.assigned = i(() => this.mine.entries.value.filter((e) => !this.desk.isActive(e.session) && (e.mentioned || !uf(e)))), this.unread = i(() => this.assigned.value.filter((e) => df(e, this.desk.agent))), this.listed = O([]), this.revision = O(0), this.refreshes = [], this.chosenRow = 0, this.desk = e;
	}
	start() {
		let e = m0(() => void this.mine.load(), r2), t = this.desk.chosen.subscribe((e) => {
			let t = this.listed.peek().findIndex(({ session: t }) => t === e);
			this.chosenRow = Math.max(0, t);
		});
		return () => {
			e(), t();
			for (let e of this.refreshes) clearTimeout(e);
			this.mine.cancel();
		};
	}
	refresh() {
		if (this.desk.only) return;
		for (let e of this.refreshes) clearTimeout(e);
		let e = () => {
			this.revision.value += 1, this.mine.load();
		};
		this.refreshes = n2.map((t) => setTimeout(e, t));
	}
	entryOf(e) {
		return [...this.listed.value, ...this.mine.entries.value].find((t) => t.session === e);
	}
	near(e, t = !1) {
		let n = this.listed.value.map(({ session: e }) => e), r = n.indexOf(this.desk.chosen.value ?? ""), i = r < 0 ? this.chosenRow + Math.min(0, e) : r + e;
		return t ? n[e - 1] : n[(i + n.length) % n.length];
	}
}, o2 = 2e3, s2 = class {
	constructor() {
		this.all = O([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? lr.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - lr.now() + o2);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, o2);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, c2 = 300;
function l2(e) {
	return H(() => {
		let { value: t } = e.current;
		if (!t || !hc.value || e.socket.state.value !== "connected") return;
		t.model.events.value;
		let n = setTimeout(async () => {
			t.look(), await t.markSeen().catch(() => !1) && e.lists.refresh();
		}, c2);
		return () => clearTimeout(n);
	});
}
// src/desk/state/recheck.ts
var u2 = 500, d2 = 20, f2 = 6e4, p2 = 6e5, m2 = 5e3;
async function h2(e) {
	let t = { session: e.session };
	try {
		for (let n = 0, r = 0; n < d2; n += 1) {
			let { events: n, more: i, next: a } = await D("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: u2,
					wait: 0
				}
			});
			if (e instanceof fn && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof it && e.code === "session_erased";
	}
}
var g2 = class {
	constructor(e) {
		this.allAt = Date.now(), this.desk = e;
	}
	start() {
		return m0(() => this.allFinished(), p2);
	}
	async now(e) {
		let t = this.desk.conversations.peek().get(e);
		t && t.source.peek() !== "record" && !ec(t.facts.peek()) && await h2(t.model) && this.desk.closeErased(e);
	}
	soon(e) {
		setTimeout(() => void this.now(e), m2);
	}
	allFinished() {
		if (!(Date.now() - this.allAt < f2)) {
			this.allAt = Date.now();
			for (let e of this.desk.order.peek().finished) this.now(e);
		}
	}
}, _2 = 6048e5, e4 = 3e4;
function t4(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > _2 && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, e4);
}
// src/desk/state/visits.ts
var n4 = 3e3, r4 = class {
	constructor(e) {
		this.reading = O(null), this.released = new Set(), this.idle = new Set(), this.desk = e;
	}
	start() {
		let { desk: e } = this;
		for (let t of e.store.keys("session.")) {
			let [, n, r] = t.split(".");
			n && r === "out" && e.open(n, "visit");
		}
		let t = setInterval(() => this.releaseIdle(), n4), n = e.chosen.subscribe(() => this.load());
		return () => {
			clearInterval(t), n(), this.reading.peek()?.cancel();
		};
	}
	load() {
		let { desk: e } = this, t = e.chosen.peek() ?? "", n = e.conversations.peek().get(t)?.source.peek(), r = t && (n ? n === "record" : e.lists.entryOf(t)?.readable !== !1);
		this.reading.peek()?.cancel(), this.reading.value = r ? new lt(() => this.read(t)) : null, this.reading.peek()?.load();
	}
	async read(e) {
		let { desk: t } = this, n = await D("GET /v1/inbox/{session}", { path: { session: e } }).catch((e) => {
			if (e instanceof it && e.retryable) throw e;
		});
		t.chosen.peek() !== e || t.only && !n?.inbox || (n && n.status !== "closed" && n.status !== "follow_up" ? t.open(e, "visit") : this.showRecord(e, await oo(e)));
	}
	showRecord(e, t) {
		let { model: n, source: r } = this.desk.open(e, "record");
		if (r.peek() === "record") {
			n.thread.seq > 0 && n instanceof fn && n.showStored(t);
			for (let e of t) n.receive({ event: e });
			n.flush();
		}
	}
	releaseIdle() {
		let { desk: e, idle: t } = this;
		for (let { session: n, isHeld: r, hasPendingWrites: i } of e.conversations.peek().values()) r || i || n === e.chosen.peek() ? t.delete(n) : t.delete(n) ? this.release(n) : t.add(n);
	}
	release(e) {
		let { store: t } = this.desk, n = t.keys(`session.${e}.`).filter((e) => !e.endsWith(".seq")).map((e) => [e, t.get(e)]);
		this.desk.close(e), this.released.add(e);
		for (let [e, r] of n) t.set(e, r);
	}
}, i4 = 10, a4 = 3e3, o4 = class {
	constructor(e, t = null) {
		this.conversations = O(new Map()), this.own = O(null), this.wanted = O(null), this.board = O(null), this.trouble = O(""), this.chosen = i(() => this.only ?? R.value.open?.toLowerCase() ?? null), this.current = i(() => $.value === "contacts" ? null : this.conversations.value.get(this.chosen.value ?? "") ?? null), this.held = i(() => [...this.conversations.value.values()].filter(({ isHeld: e }) => e)), this.offered = new s2(), this.offers = this.offered.all, this.lists = new a2(this), this.bulk = new hy(), this.visits = new r4(this), this.newMessage = O(null), this.pulling = O(new Set()), this.since = Date.now(), this.rechecks = new g2(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new st("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new st("sessionStorage", `holdfast.desk.${e.agent}.`), this.socket = new n(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = s0(() => o0(this.held.value.map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, "own");
		this.ends.push(H(() => this.keepFinished(this.order.value.finished)), l2(this), hc.subscribe((e) => void (e && this.rechecks.allFinished())), H(() => {
			hc.value && ie(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.ends.push(this.visits.start(), this.rechecks.start()), this.socket.start(), this.only || this.ends.push(this.lists.start()), this.ends.push(this.chosen.subscribe((e) => void (e && ti()))), t4(this.store, () => this.conversations.value.keys());
	}
	stop() {
		for (let e of this.ends) e();
		this.socket.stop();
	}
	time() {
		return lr.now();
	}
	get isSettled() {
		return Date.now() - this.since > a4;
	}
	get isServing() {
		let { value: e } = this.own;
		return e?.state !== "not_ready" || e.busy > 0 || this.wanted.value === "ready";
	}
	choose(e, t = !0) {
		this.wantsToWrite = t && !ou();
		let n = this.current.peek();
		_n(() => {
			let n = {
				open: e ?? "",
				...t && { item: "" },
				...t && $.peek() === "contacts" && { view: "" }
			};
			this.only || q(n, { step: t && e !== this.chosen.peek() }), this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	isActive(e) {
		let t = this.conversations.value.get(e);
		return !!t?.isHeld && ec(t.facts.value);
	}
	async pull(e, t) {
		if (!this.pulling.value.has(e)) {
			this.pulling.value = new Set(this.pulling.value).add(e);
			try {
				await a("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: {
						id: fr(),
						...t && { from: t }
					}
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = se(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.lists.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, "own"), this.choose(e), this.lists.refresh();
	}
	chooseLiveChat(e = n0.flatMap((e) => this.order.value[e])[0]) {
		e && !this.chosen.value && $.value === "mine" && !ou() && this.choose(e, !1);
	}
	accept({ reservation: e, session: t }) {
		this.offered.end(e);
		let { model: n } = this.open(t, "assigned");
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
			id: fr(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await a("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof it && (this.trouble.value = pr(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e, t = !1) {
		let n = new Map(this.conversations.value);
		n.get(e)?.source.peek() === "record" && n.get(e)?.model.dispose(), n.delete(e), _n(() => {
			this.conversations.value = n, this.chosen.value !== e || t || (this.choose(null, !1), this.chooseLiveChat());
		}), this.socket.close(e);
	}
	closeErased(e) {
		this.close(e, !0), this.chosen.peek() === e && this.visits.load(), this.store.clear(`session.${e}.`);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.lists.entryOf(e)?.status === "parked") && o && this.close(e);
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n && (t === "assigned" || t === "own") && n.source.peek() === "visit" && (n.source.value = t), n && (t === "record" || n.source.peek() !== "record")) return n;
		this.visits.released.delete(e);
		let r = new t2(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t === "assigned" && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = H(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = pr(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), gy(this.socket).then(() => this.lists.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), a4);
	}
	settle(e) {
		if (this.socket.state.value === "connected") {
			for (let { session: t, model: n } of this.held.value) e.has(t) && n.thread.seq === 0 && n.thread.outbox.length === 0 && this.close(t);
			this.chooseLiveChat();
		}
	}
	receive(e) {
		if ((e.alert || e.agent && e.agent.busy !== this.own.value?.busy) && this.lists.refresh(), e.offer) this.offered.add(e.offer);
		else if (e.offer_ended) this.offered.end(e.offer_ended.reservation);
		else if (e.agent) this.own.value = e.agent;
		else if (e.board) _y(this.board, e.board);
		else if (e.refused?.code === "session_erased" && e.refused.session) this.closeErased(e.refused.session);
		else if (e.event && e.session) {
			if (this.visits.released.has(e.session) && e.event.seq > 1) return;
			let t = this.open(e.session, "assigned");
			this.chooseLiveChat(e.session), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, i4));
		for (let t of e.slice(i4)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
// src/desk/Page.tsx
function s4() {
	let e = de.value?.agent, { value: t } = m1, n = k(() => de.value ? new o4(de.value, t) : null, [e, t]);
	return o(() => {
		if (!n) return;
		n.start();
		let e = t ? void 0 : tu(n);
		return () => {
			e?.(), n.stop();
		};
	}, [n]), n ? t ? B(h1, {
		desk: n,
		session: t
	}, t) : B(c4, { desk: n }, e) : B(ee, {});
}
function c4({ desk: e }) {
	let t = p(null), n = p(!1), r = p(null), i = p(!1), { value: a } = e.current, { value: s } = e.chosen, c = $.value === "contacts", l = he(() => $.value === "all" && !!R.value.item).value, u = !s && !l && !c, d = k(() => ({
		showCommands: () => t.value = t.value ? null : d_(e, d),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]);
	return o(() => {
		let t = (t) => {
			let n = t.target, r = n.matches("input, textarea, select"), a = t.defaultPrevented || t.isComposing ? null : ds(t);
			if (!a || a.name === "keys" && r) return;
			let o = document.querySelector("dialog[open], :popover-open") !== null, s = a.name === "finish" && n.closest("form.conclude");
			(!o || a.name === "commands" || s) && (a.name === "write" && (i.value = !1), g_(a, e, d) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), o(() => {
		i.value = !1, document.querySelector(".line.here")?.scrollIntoView({ block: "nearest" });
	}, [s]), o(() => {
		ca.peek() && s && (e.visits.load(), e.lists.refresh(), e.rechecks.now(s));
	}, [ca.value]), B(ue, {
		page: c ? "contacts" : "inbox",
		socket: e.socket,
		status: B(gv, { desk: e }),
		isServing: e.isServing,
		onKeys: d.showKeys,
		class: c || u ? "desk" : "desk full-width",
		children: [
			B("main", {
				class: u ? "shows-list" : "",
				children: [
					B(dv, {
						desk: e,
						onCommands: d.showCommands
					}),
					l ? B(tf, {}) : c ? B(af, { opened: r }) : a ? B("div", {
						class: "panel",
						"data-phase": a.facts.value.phase,
						"data-session": a.session,
						children: [B(mg, {
							desk: e,
							one: a,
							onPerson: () => d.showPerson()
						}), B(f1, {
							desk: e,
							one: a,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, a.session) : s ? B(ey, {
						desk: e,
						session: s
					}) : B(_v, { desk: e }),
					B(t1, { desk: e })
				]
			}),
			t.value && B(pd, {
				all: t.value,
				customer: a?.name ?? "",
				onContact: (e) => {
					e.contact_id === a?.facts.value.link?.contact_id ? d.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && B(ha, {
				summary: r.value,
				conversation: a && e.isActive(a.session) ? {
					session: a.session,
					name: a.name
				} : void 0,
				actions: B(ra, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: t }) => {
					r.value = null, e.choose(t);
				},
				onClose: () => r.value = null
			}),
			B(e1, { desk: e }),
			n.value && B(fd, { onClose: () => n.value = !1 })
		]
	});
}
export { is as C, J as D, us as E, as as S, Y as T, _u as _, uy as a, $ as b, l0 as c, im as d, am as f, nd as g, od as h, ly as i, m0 as l, mf as m, cy as n, dy as o, sp as p, sy as r, ry as s, s4 as t, rm as u, gu as v, cs as w, Q as x, su as y };
