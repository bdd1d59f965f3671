const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./collaboration-InviteDialog.js","./shared.js","./shared.css","./talk.js","./talk.css","./assist-assist.js","./channels.js","./channels.css","./assist.css","./commands-KeyList.js","./palette.css","./commands-Palette.js","./contacts.js","./labels.js","./contacts.css","./followUps-FollowUpSheet.js","./FollowUpSheet.js","./FollowUpSheet.css","./parking-ParkDialog.js","./parking-Preview.js","./inbox-Inbox.js","./Pager.js","./Pager.css","./inbox-Directory.js"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, A as n, Bt as r, Cr as i, D as a, Dn as o, Dr as s, E as c, Er as l, Fn as u, Ft as d, G as f, Ht as p, I as m, J as h, Jn as g, Jt as _, K as v, L as y, M as b, Mt as x, N as S, Nt as ee, P as C, Pn as w, Pt as T, Q as te, Qn as E, Qt as ne, Rn as D, Rt as re, Sr as ie, Tt as ae, Ut as oe, Vn as se, Vt as ce, X as le, Xn as O, Xt as ue, Yn as de, Yt as k, Z as fe, Zn as pe, Zt as me, _ as he, _r as A, at as ge, bn as _e, br as et, cn as j, cr as tt, ct as nt, dn as rt, en as it, et as M, fn as N, fr as P, ft as at, g as ot, gn as st, gr as F, gt as I, h as ct, hn as lt, hr as ut, ht as dt, in as ft, it as pt, j as mt, jn as ht, jt as gt, k as _t, kn as en, ln as tn, lr as L, lt as nn, m as rn, mn as an, mr as on, nn as R, nr as sn, nt as z, or as cn, ot as ln, pn as B, pr as un, q as dn, qt as fn, rn as V, rt as pn, sr as H, tn as mn, tr as hn, tt as gn, un as _n, ut as er, v as tr, vr as U, wt as nr, xn as W, yn as rr, yr as ir, yt as ar } from "./shared.js";
import { D as or, E as sr, F as G, I as cr, M as lr, N as ur, P as dr, T as fr, _ as pr, a as mr, b as hr, c as gr, i as _r, j as ei, l as ti, m as ni, o as ri, p as ii, u as ai, y as oi } from "./channels.js";
import { d as si, f as ci, i as li, n as ui, r as di } from "./contacts.js";
import { A as fi, D as pi, E as mi, O as hi, S as gi, T as _i, _ as ea, a as ta, b as na, c as ra, h as ia, k as aa, n as oa, r as sa, s as ca, t as la, v as ua, y as da } from "./talk.js";
// src/desk/i18n.ts
var K = tt({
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
}, { de: () => H(() => import("./desk-de.js"), [], import.meta.url) }), q = {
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
}, fa = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], pa = new w("localStorage", "holdfast.desk."), ma = U(pa.get("keys") ?? {}), J = (e) => ma.value[e] ?? q[e];
function ha(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && J(n) === t)) return !1;
	let { [e]: r, ...i } = ma.value;
	return ma.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, pa.set("keys", ma.value), !0;
}
var ga = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function _a({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ga[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function eo(e) {
	let t = _a(e);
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
function to({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return K("why.preferred");
	let i = st(r);
	return [
		t > 1 ? K("why.first", {
			count: t,
			idle: E(n)
		}) : K("why.only"),
		i && K("why.skills", { skills: i }),
		e > 1 && K("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function Y({ mode: e, from: t, nick: n, session: r }, i) {
	if (e) return K(`offer.${e}`, { name: t ? L(V(t)) : K("offer.colleague") });
	let o = a(n, r);
	return K(i, { name: i === "title.offer" ? o : L(o) });
}
function no({ offer: t, rings: n, onAccept: r, onDecline: i }) {
	let { nick: o, service: s, queue: c, since: l, afterwards: u, agents: d = [], deadline: f, heard: p, mode: m, reasons: h, channel: g } = t, _ = t.note || t.summary || t.first, v = Date.parse(f), y = Math.max(0, Math.ceil((v - e.value) / 1e3)), b = a(o, t.session), x = [s && lt(s), N(c)].filter((e, t, n) => e && n.indexOf(e) === t), S = d.map(V).join(", "), ee = R("span", {
		class: "left",
		children: [y, R("span", {
			class: "unseen",
			children: [" ", K("offer.left")]
		})]
	}), C = R("div", {
		class: "tide",
		style: { "--t": (v - e.value) / Math.max(1, v - p) }
	});
	return n ? R("li", {
		class: `offer rings ${m || h ? "explained" : ""}`,
		"data-reservation": t.reservation,
		children: [
			R("div", {
				class: "row",
				children: [R("div", {
					class: "grow",
					children: [R("b", {
						dir: "auto",
						children: b
					}), R("p", {
						class: "row small-text soft",
						children: [g ? R(G, { channel: g }) : R(it, { size: "small" }), R("span", {
							class: "cut",
							children: x.join(", ")
						})]
					})]
				}), ee]
			}),
			m && R("b", { children: Y(t, "title.offer") }),
			_ && R("p", {
				class: "first",
				dir: "auto",
				title: _,
				children: _
			}),
			u && R("p", {
				class: "small-text",
				children: K("offer.afterwards")
			}),
			!u && !m && (l || S) && R("p", {
				class: "small-text soft",
				children: [
					l && K("offer.waits", { time: E(M(l)) }),
					" ",
					S && K("offer.before", { names: L(S) })
				]
			}),
			h && !m && R("p", {
				class: "small-text soft why-me",
				children: [
					R("b", { children: K("why.title") }),
					" ",
					to(h)
				]
			}),
			R("div", {
				class: "row",
				children: [R(z, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						K("offer.accept"),
						" ",
						R("kbd", { children: J("accept") })
					]
				}), R(z, {
					onClick: i,
					children: K("offer.decline")
				})]
			}),
			C
		]
	}) : R("li", {
		class: "offer brief",
		"data-reservation": t.reservation,
		children: [
			R("b", {
				class: "cut grow",
				dir: "auto",
				title: [x.join(", "), _].filter(Boolean).join("\n"),
				children: m ? `${K(`invite.${m}`)}: ${b}` : b
			}),
			R(G, {
				channel: g,
				bare: !0
			}),
			ee,
			R(z, {
				small: !0,
				"aria-label": K("offer.acceptWhom", { name: b }),
				onClick: r,
				children: K("offer.accept")
			}),
			R(z, {
				bare: !0,
				small: !0,
				iconLabel: K("offer.declineWhom", { name: b }),
				icon: I,
				onClick: i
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
		text: dn(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: dn(i.text, n)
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
	if (t.kind !== "nick") return h(t) ? {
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
var Z = U(document.hasFocus()), ns = () => {
	Z.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ns);
document.addEventListener("visibilitychange", ns);
// src/desk/alarm/bell.ts
var rs = 3, is = 120, as = [[659, 0], [880, .16]], os = U(!1), Q = null;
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
		name: a(t.nick, t.session),
		count: 1,
		open: () => e.showPreview(t)
	}))];
}
function ps(e, t) {
	let n = new Map(), r = (r) => {
		for (let [e, { note: t }] of n) r.some((t) => t.session === e) || (t?.close(), n.delete(e));
		let i = e.isSettled && t.isFirst && !t.isLookedAt;
		for (let { session: e, name: t, count: a, open: o } of r) {
			let r = n.get(e), s = i && a > (r?.count ?? 0) ? ds(K("notify.reply", { name: L(t) }), { tag: e }, o) : r?.note;
			n.set(e, {
				count: a,
				note: s
			});
		}
	}, i = A(() => {
		let t = fs(e);
		on(() => r(t));
	});
	return () => {
		i(), r([]);
	};
}
// src/desk/alarm/sign.ts
var ms = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${mn}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, hs = {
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
}, ec = 1e4, tc = new w("localStorage", "holdfast.desk."), nc = {
	off: 0,
	low: .06,
	full: .25
}, $ = U(tc.get("loudness") ?? "full");
function rc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ic(e) {
	let t = new _s(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ss, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ls(r, nc[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? ds(Y(n, "notify.offer"), {
			body: n.service ?? n.queue,
			tag: n.reservation
		}) : null;
		return () => {
			i(), a?.close();
		};
	}, a = A(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = F(() => [...e.conversations.value.values()].filter((t) => !Z.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = A(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > ec && (c = Date.now(), us(nc[$.peek()])), s = n;
	}), u = ps(e, t), d = F(() => [...e.conversations.value.values()].filter(({ facts: e }) => ao(e.value)).length), f = d.peek(), p = A(() => {
		d.value > f && e.isSettled && t.isFirst && us(nc[$.peek()]), f = d.value;
	}), m = A(() => {
		let [t] = e.offers.value;
		if (t) return gs("rings", Y(t, "title.offer"));
		let n = o.value;
		gs(n ? "unread" : "calm", n ? K("title.unread", { count: n }) : K("title.calm"));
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
	return Object.hasOwn(t, e) ? K(t[e]) : e;
}
var sc = () => j.value?.reasons.length ? j.value.reasons : ac;
function cc({ desk: e, onCommands: t }) {
	let { value: r } = e.own, { value: i } = e.wanted, a = r?.state === "ready", o = e.socket.state.value === "connected" && !i, s = `${(i ?? r?.state) === "ready" ? K("own.ready") : K("own.notReady")}${!a && r?.reason && !i ? `: ${oc(r.reason)}` : ""}`;
	return R("header", { children: [
		R("span", {
			class: "own",
			children: [R(z, {
				id: "ready",
				small: !0,
				"aria-pressed": a,
				title: K(a ? "own.rest" : "own.go"),
				onClick: () => {
					rc(), e.go(a ? "not_ready" : "ready");
				},
				children: [R("span", { class: `dot ${a && o ? "on" : ""}` }), R("span", {
					class: "cut",
					children: o || !r ? R("b", { children: s }) : K("own.unsure", { state: s })
				})]
			}), R(n, {
				label: K("own.menu"),
				icon: ar,
				children: [R(z, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: K("own.ready")
				}), sc().map((t) => R(z, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						K("own.notReady"),
						": ",
						oc(t)
					]
				}, t))]
			})]
		}),
		R("span", { class: "grow" }),
		R(z, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ce,
			onClick: t,
			children: [R("span", {
				class: "unseen",
				children: K("commands.title")
			}), R("kbd", { children: J("commands") })]
		})
	] });
}
function lc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : R("div", {
		class: "no-answer",
		role: "alert",
		children: [R("p", { children: K("own.noAnswer") }), R(z, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: K("own.go")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var uc = 3e3;
function dc(e = !0) {
	l(() => {
		if (!e) return;
		_n();
		let t = setInterval(_n, uc);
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
		hint: [st(r), i.map(N).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: _c(e),
		disabled: mc(e),
		warning: pc(e) ? "" : K("transfer.agentAway", { name: L(n || t) })
	};
}
function _c({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? K("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${K(e === "ready" ? "own.ready" : "own.notReady")} · ${K("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function el(e, t) {
	let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
	return {
		value: `queue ${e}`,
		label: N(e),
		hint: K("transfer.queue"),
		target: { queue: e },
		status: K("invite.available", { count: n }),
		disabled: !1,
		warning: t.some((t) => t.queues.includes(e) && pc(t)) ? "" : K("transfer.queueAway")
	};
}
function tl(e) {
	return e.code === "not_signed_in" ? K("invite.notSignedIn") : e.code === "at_capacity" ? K("invite.atCapacity") : y(e);
}
// src/desk/deferred.ts
var nl = b(async () => (await H(async () => {
	let { InviteDialog: e } = await import("./collaboration-InviteDialog.js");
	return { InviteDialog: e };
}, __vite__mapDeps([0,1,2,3,4]), import.meta.url)).InviteDialog), rl = b(async () => (await H(async () => {
	let { Articles: e } = await import("./assist-assist.js");
	return { Articles: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Articles), il = b(async () => (await H(async () => {
	let { AssistBar: e } = await import("./assist-assist.js");
	return { AssistBar: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).AssistBar), al = b(async () => (await H(async () => {
	let { Summary: e } = await import("./assist-assist.js");
	return { Summary: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Summary), ol = b(async () => (await H(async () => {
	let { Translation: e } = await import("./assist-assist.js");
	return { Translation: e };
}, __vite__mapDeps([5,1,2,6,3,4,7,8]), import.meta.url)).Translation), sl = b(async () => (await H(async () => {
	let { KeyList: e } = await import("./commands-KeyList.js");
	return { KeyList: e };
}, __vite__mapDeps([9,1,2,10]), import.meta.url)).KeyList), cl = b(async () => (await H(async () => {
	let { Palette: e } = await import("./commands-Palette.js");
	return { Palette: e };
}, __vite__mapDeps([11,1,2,12,3,4,13,6,7,14,10]), import.meta.url)).Palette), ll = b(async () => (await H(async () => {
	let { FollowUpSheet: e } = await import("./followUps-FollowUpSheet.js");
	return { FollowUpSheet: e };
}, __vite__mapDeps([15,16,1,2,6,3,4,7,17]), import.meta.url)).FollowUpSheet), ul = b(async () => (await H(async () => {
	let { ParkDialog: e } = await import("./parking-ParkDialog.js");
	return { ParkDialog: e };
}, __vite__mapDeps([18,1,2]), import.meta.url)).ParkDialog), dl = b(async () => (await H(async () => {
	let { Preview: e } = await import("./parking-Preview.js");
	return { Preview: e };
}, __vite__mapDeps([19,6,1,2,3,4,7]), import.meta.url)).Preview), fl = b(async () => (await H(async () => {
	let { Inbox: e } = await import("./inbox-Inbox.js");
	return { Inbox: e };
}, __vite__mapDeps([20,1,2,6,3,4,7,21,22,16,17]), import.meta.url)).Inbox), pl = b(async () => (await H(async () => {
	let { Directory: e } = await import("./inbox-Directory.js");
	return { Directory: e };
}, __vite__mapDeps([23,1,2,12,3,4,13,6,7,14,21,22]), import.meta.url)).Directory), ml = "agent ", hl = "queue ", gl = "step ", _l = (e) => (an(e)?.steps ?? []).map(({ step: e, title: t }) => ({
	value: gl + e,
	label: t,
	group: K("transfer.step")
})), eu = "transfer";
function tu({ one: e }) {
	let t = P(""), r = P(""), i = e.draft("transfer"), a = P(!0), s = P(!1);
	dc(s.value);
	let c = fc(j.value, o.value?.agent), l = (e) => c.filter(({ value: t }) => t.startsWith(e)), u = [
		...l(hl),
		..._l(e.facts.value.service),
		...l(ml)
	], d = u.some(({ value: e }) => e.startsWith(gl)), f = (n) => {
		let o = new FormData(n), s = String(o.get("target") ?? "").trim(), c = ta(u, s) ?? u.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (u.length && !c) {
			let e = u.map(({ label: e }) => L(e)).slice(0, 8);
			r.value = K("transfer.unknown", {
				name: L(s),
				names: e.join(", ")
			});
			return;
		}
		let l = function(e, t) {
			return e.startsWith(gl) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(ml) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(c?.value ?? `${o.get("kind")} ${s}`, a.value);
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...l
		}), i.value = "", t.value = "", r.value = "", n.closest("[popover]")?.hidePopover();
	};
	return R(n, {
		id: eu,
		label: K("transfer.go"),
		icon: _,
		worded: !0,
		form: !0,
		onToggle: (e) => s.value = e,
		children: R("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), f(e.currentTarget);
			},
			children: [
				!j.value && R(pn, {
					label: K("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: K("transfer.queue")
					}, {
						value: "agent",
						label: K("transfer.colleague")
					}]
				}),
				R(sa, {
					name: "target",
					label: K(d ? "transfer.toOrStep" : j.value ? "transfer.to" : "transfer.name"),
					choices: u,
					text: t.value,
					onText: (e) => {
						t.value = e, r.value = "";
					},
					trouble: r.value
				}),
				R("p", {
					class: "availability",
					role: "status",
					children: ta(c, t.value)?.warning
				}),
				ta(u, t.value)?.value.startsWith(gl) && R("label", {
					class: "row",
					children: [R("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), K("transfer.return")]
				}),
				R(pn, {
					label: K("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				e.hasModel && s.value && R(al, {
					session: e.session,
					note: i,
					isAutomatic: !0,
					isTemporary: !0
				}),
				R(z, {
					type: "submit",
					primary: !0,
					children: K("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var nu = "finish";
function ru({ one: e, hidden: t }) {
	let { service: n, disposition: r, phase: i } = e.facts.value, a = P(""), o = function(e) {
		return (j.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: B(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ta(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => L(e)).slice(0, 8);
			a.value = K("finish.unknown", {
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
	return R("section", {
		hidden: t,
		children: [R("h2", { children: K("finish.title") }), R("form", {
			id: nu,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				R(sa, {
					name: "disposition",
					label: K("finish.result"),
					choices: o,
					text: s.value,
					hint: r && B(r),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				R(pn, {
					label: K("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				e.hasModel && !t && R(al, {
					session: e.session,
					note: c,
					isAutomatic: i === "wrap-up"
				}),
				R(z, {
					type: "submit",
					icon: at,
					disabled: l,
					children: [
						l ? cn("talk.sending") : K("finish.go"),
						" ",
						R("kbd", { children: J("finish") })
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
		label: K(`colleague.${e}Whom`, { name: V(r) }),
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
function au({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return R("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": V(t.agent),
		children: iu(e, t).map(({ name: e, label: t, run: r }) => R(z, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: K(`colleague.${e}`)
		}, e))
	});
}
function ou({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = ra(r);
	return R("li", { children: [
		R(gn, { icon: dt }),
		R("span", {
			class: "grow cut",
			children: i
		}),
		R("span", {
			class: "small-text soft",
			children: K(`people.invited.${n}`)
		}),
		X(e.facts.value) && R(z, {
			bare: !0,
			small: !0,
			"aria-label": K("colleague.cancelWhom", { name: i }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: K("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var su = 10;
function cu(e) {
	let t = j.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function lu({ desk: e }) {
	let t = cu(e);
	return R(s, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = K("pull.title", { queue: N(n) });
		return R("section", {
			"aria-label": i,
			children: [R("h2", { children: [
				R("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && R("span", { children: K("list.longest") })
			] }), R("ul", { children: r.slice(0, su).map((t) => R(uu, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function uu({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: o } }) {
	let s = a(n, t);
	return R("li", {
		class: "takeable",
		children: [R("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				R(dt, {}),
				R("span", {
					class: "name",
					children: [
						R("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						R(G, {
							channel: o,
							bare: !0
						}),
						i && R("span", {
							class: "overdue",
							children: K("line.overdue")
						})
					]
				}),
				R("span", {
					class: "time",
					children: E(M(r))
				})
			]
		}), R(z, {
			bare: !0,
			small: !0,
			"aria-label": K("pull.takeWhom", { name: s }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: K("pull.take")
		})]
	});
}
// src/desk/parking/Thread.tsx
var du = 5;
async function fu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < du && (i === 0 || r); i += 1) {
		let i = await W("GET /v1/threads/{thread}", {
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
function pu({ one: e, thread: t }) {
	let { data: n } = m(() => fu(t, e.session), e.session);
	return n.value?.length ? R("nav", {
		class: "thread row",
		"aria-label": K("thread.title"),
		children: [R("span", {
			class: "small-text soft",
			children: K("thread.title")
		}), n.value.map((t) => R(z, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				hn(t.started),
				" ",
				sn(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function mu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? R("p", {
		class: "done",
		children: K("done.taking", { name: L(n) })
	}) : i === "wrap-up" ? R("div", {
		class: "done row",
		children: [R("span", {
			class: "grow",
			children: K("done.file")
		}), R(z, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: K("finish.go")
		})]
	}) : R(hu, {
		desk: e,
		one: t
	});
}
function hu({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: o } = n.value, s = e.workbins.find(t)?.unread, c = r ? K("done.as", { result: L(B(r)) }) : K("done.done"), u = ie(null);
	l(() => {
		document.activeElement === document.body && u.current?.querySelector("button")?.focus();
	}, []);
	let d = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return R("div", {
		ref: u,
		class: "done row",
		children: [
			R("span", {
				class: "grow",
				children: i ? K("done.parked", { due: O(i.due) }) : s ? K("workbin.wrote", { name: L(a(o, t)) }) : c
			}),
			d && R(z, {
				primary: !0,
				onClick: () => e.choose(d.session),
				children: K("done.next", { name: L(d.name) })
			}),
			R(z, {
				onClick: () => e.close(t),
				children: K("done.close")
			}),
			(i || s) && R(z, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: K("workbin.resume")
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
		case "joined": return e.party.role === "customer" ? null : ca(e, t);
		case "concluded": return e.agent === o.value?.agent ? null : ca(e, t);
		case "disposition": return ca({
			...e,
			code: B(e.code)
		}, t);
		default: return ca(e, t);
	}
};
// src/desk/sheet/More.tsx
function _u({ one: e, isServing: t }) {
	return R(n, {
		label: K("more.title"),
		icon: ee,
		children: [t && R(z, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: K("more.close")
		}), R(z, {
			bare: !0,
			onClick: () => e.leave(),
			children: K(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function ed({ one: e, past: t }) {
	return R(s, { children: [R("p", {
		class: "notice quiet",
		children: [R("span", {
			class: "grow",
			children: K("past.title", {
				service: lt(t.service),
				day: de(t.started)
			})
		}), R(z, {
			small: !0,
			onClick: () => e.past.value = null,
			children: K("past.back")
		})]
	}), R(td, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function td({ session: e, through: t }) {
	let n = P(null), r = P("");
	return l(() => (la(e, t).then((e) => n.value = e, (e) => r.value = e instanceof u ? y(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? R(_r, {
		model: n.value,
		describe: gu
	}) : R("p", {
		class: "roll waits",
		role: "status",
		children: r.value || K("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var nd = (e) => JSON.parse(e);
function rd({ name: e }) {
	return R("p", {
		class: "row grow",
		children: [R(ae, {}), R("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function id({ file: e }) {
	return e.value ? R("div", {
		class: "row attached",
		children: [R(rd, { name: nd(e.value)[1] }), R(z, {
			bare: !0,
			small: !0,
			iconLabel: K("responses.noFile"),
			icon: I,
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
function sd({ shown: e, lines: t, isOpen: n }) {
	let r = od(e.value, t.value);
	return !r && !n.value ? null : R("div", {
		class: "beside",
		children: [e.value && r ? R(na, { content: r }) : R("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": K("choices.lines"),
			placeholder: K("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), R(z, {
			bare: !0,
			small: !0,
			iconLabel: K("choices.drop"),
			icon: I,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var cd = "responses";
function ld({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = ie(null), a = e.found.value, o = e.at.value;
	if (l(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return R("div", {
		class: "responses",
		children: [R("div", {
			id: cd,
			ref: i,
			role: "listbox",
			"aria-label": K("responses.title"),
			class: "found",
			children: [a.map((t, n) => R("div", {
				id: `${cd}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [R("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), R("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && R("p", {
				class: "soft",
				children: K("responses.none")
			})]
		}), s && R(ud, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function ud({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && ei(e, t, i.capabilities);
	return R("div", {
		class: "preview",
		children: [
			R("p", {
				class: "small-text soft",
				children: K("responses.seen", { name: r })
			}),
			!a && R("div", {
				class: "message mine last",
				children: R("div", {
					class: "what",
					children: [
						R(gi, {
							text: t ? aa(e, t) : e,
							markdown: !i
						}),
						t && R(na, { content: t }),
						n && R(rd, { name: n })
					]
				})
			}),
			i && R(or, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			R("p", {
				class: "small-text soft how",
				children: [
					R("kbd", { children: "↑" }),
					" ",
					R("kbd", { children: "↓" }),
					" ",
					K("commands.choose"),
					" ",
					R("kbd", { children: "Enter" }),
					" ",
					K("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var dd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, fd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), pd = class {
	constructor(e) {
		this.found = U(null), this.at = U(0), this.typed = null, this.answer = Promise.resolve(), this.session = e;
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
		let { responses: t } = await W("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function md(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = ir(() => new pd(e), [e]), o = i ? dd(t.value) : null;
	return l(() => a.look(o), [a, o]), ir(() => {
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
				else if (hi(n)) e ? o = !0 : s();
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
function hd({ desk: e, one: t, name: n, channel: r }) {
	let { audience: a } = t.facts.value, o = a !== "all", c = o ? "staff" : t.to.value, l = c === "staff", u = r?.kind === "email" && !l, d = L(n), f = P(!1), m = t.draft(c), [h, g, _] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: v, take: y, onKey: b } = md(t.session, {
		text: m,
		shown: h,
		file: _,
		isOn: !l
	}), x = v.found.value, S = t.draft("quote"), ee = ti(r), C = l ? null : ee, w = r?.templates.length && !l ? () => t.dialog.value = "template" : void 0, T = l ? void 0 : od(h.value, g.value), te = t.canPark && !l && !C, E = ie(!1), ne = () => {
		E.current = !0, document.querySelector("#write")?.form?.requestSubmit(), E.current = !1;
	}, D = (e) => {
		t.fresh.value = void 0;
		let n = S.value && !l ? { reply_to: Number(S.value) } : {}, r = t.model.send(function(e, t) {
			return !t || !["quick_replies", "list"].includes(t.type) || aa(e, t) !== e ? e : `${e}
${fi(t.items.map(({ title: e = "" }) => e))}`;
		}(e, T), {
			audience: c,
			...n,
			...T ? { content: T } : {}
		});
		l || (_.value && t.model.files?.addFromResponse(...nd(_.value)), E.current && t.parkAfter(r), S.value = "", _.value = "", h.value = "", g.value = "", f.value = !1);
	};
	return i(() => {
		o && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [o, m.value]), R("div", {
		class: "writes",
		children: [
			C && R(fr, {
				obstacle: C,
				onTemplate: w
			}),
			t.hasModel && !x && R(il, {
				one: t,
				onSend: l || C ? void 0 : D
			}),
			x && R(ld, {
				finder: v,
				customer: d,
				channel: r,
				onTake: () => void y()
			}),
			R(pi, {
				id: "write",
				class: l ? "whispers" : "",
				draft: m,
				onKey: (e) => b(e) || u && !e.altKey && !e.ctrlKey && !e.metaKey ? !0 : C && hi(e) ? (e.preventDefault(), !0) : !te || e.isComposing || eo(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), ne(), !0),
				list: x?.length ? {
					id: cd,
					row: `${cd}-${v.at.value}`
				} : void 0,
				disabled: C === "optedOut",
				focus: e.wantsToWrite,
				hint: l ? K("write.whisperHint", { name: d }) : u ? ur("email.hint") : cn("write.hint"),
				onSend: D,
				onTyping: (n) => {
					l || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: R(s, { children: [
					R("div", {
						class: "row",
						children: [
							R("fieldset", {
								class: "switch",
								children: [
									R("legend", {
										class: "unseen",
										children: K("write.to")
									}),
									!o && R(gd, {
										one: t,
										to: "all",
										label: K("write.toCustomer", { name: d })
									}),
									R(gd, {
										one: t,
										to: "staff",
										label: K("write.toColleagues"),
										isOnly: o
									})
								]
							}),
							R("span", { class: "grow" }),
							l && R("span", {
								class: "small-text soft cut",
								children: K("write.unseen", { name: d })
							})
						]
					}),
					!l && R(lr, {
						channel: r,
						data: t.facts.value.data
					}),
					S.value && !l && R("div", {
						class: "row quoting",
						children: [R(ri, {
							model: t.model,
							seq: Number(S.value)
						}), R(z, {
							bare: !0,
							small: !0,
							icon: I,
							iconLabel: ur("quote.drop"),
							onClick: () => S.value = ""
						})]
					})
				] }),
				after: R(s, { children: [
					!l && R(sd, {
						shown: h,
						lines: g,
						isOpen: f
					}),
					!l && R(id, { file: _ }),
					r && !l && !C && R(s, { children: [R(or, {
						channel: r,
						text: m.value,
						content: T,
						hasFile: _.value !== ""
					}), R(sr, {
						channel: r,
						text: m.value,
						content: T
					})] }),
					R("div", {
						class: "row",
						children: [
							!C && R(da, {
								model: t.model,
								audience: c,
								low: !0
							}),
							!l && C !== "optedOut" && R(s, { children: [R(z, {
								bare: !0,
								small: !0,
								icon: oe,
								onClick: () => {
									x || (m.value += m.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: K("responses.open")
							}), R(z, {
								bare: !0,
								small: !0,
								iconLabel: K("choices.open"),
								icon: gt,
								"aria-pressed": f.value,
								onClick: () => f.value = !f.value
							})] }),
							w && !C && R(z, {
								bare: !0,
								small: !0,
								icon: ae,
								iconLabel: ur("template.title"),
								onClick: w
							}),
							R("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !te && !C && K(l ? "write.back" : "write.how", { key: J("whisper") })
							}),
							te && R(z, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: J("sendAndPark"),
								onClick: ne,
								children: R("span", {
									class: "cut",
									children: K("park.send")
								})
							}),
							R(z, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: C !== null,
								children: [
									l ? K("write.whisper") : cn("write.send"),
									" ",
									R(p, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			r && t.dialog.value === "template" && R(hr, {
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
function gd({ one: e, to: t, label: n, isOnly: r }) {
	return R("label", { children: [
		R("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && R(nr, { size: "small" }),
		R("span", {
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
}, ef = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? tl(e) : y(e);
function tf(e) {
	let t = _d[e.frame.op];
	return mr(e) ?? (t ? K(t) : e.frame.op);
}
var nf = "conversation-tags";
function rf({ desk: e, one: t, onList: n, onPerson: i }) {
	let { model: a } = t, { service: o, queue: s, phase: l, invitedAs: u, thread: d, audience: f, data: p } = t.facts.value, m = ai(a), h = l === "open" && f === "all", g = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, { name: _ } = t, v = X(t.facts.value), y = () => t.dialog.value = null, b = e.order.value.waiting.length, x = [o && lt(o), s && N(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return R("section", {
		class: "sheet",
		"aria-label": K("sheet.title", { name: _ }),
		children: [
			R("header", { children: [
				n && R(z, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": K("sheet.back", { count: b }),
					onClick: n,
					children: [
						R(r, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				R("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				R(G, { channel: t.facts.value.channel }),
				c(p) && R("span", {
					class: "left-message",
					children: K("sheet.leftMessage")
				}),
				R("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				v && tn() && R(z, {
					bare: !0,
					small: !0,
					icon: pt,
					title: K("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: R("span", {
						class: "word extra",
						children: K("invite.go")
					})
				}),
				v && R(tu, { one: t }),
				t.canPark && R(z, {
					bare: !0,
					small: !0,
					icon: k,
					title: K("park.long"),
					onClick: () => t.dialog.value = "park",
					children: R("span", {
						class: "word extra",
						children: K("park.go")
					})
				}),
				l === "open" && u && R(z, {
					small: !0,
					onClick: () => t.leave(),
					children: K(`colleague.leave.${u}`)
				}),
				l === "open" && !u && R(_u, {
					one: t,
					isServing: v
				}),
				R(z, {
					small: !0,
					class: "fold",
					icon: ue,
					onClick: i,
					children: K("person.title")
				})
			] }),
			R(af, { one: t }),
			d && R(pu, {
				one: t,
				thread: d
			}),
			t.past.value ? R(ed, {
				one: t,
				past: t.past.value
			}) : R(_r, {
				model: a,
				describe: gu,
				canWrite: h,
				onQuote: h && m?.capabilities?.quotes ? g : void 0,
				Below: t.hasModel ? ol : void 0,
				unread: t.fresh.value,
				children: [
					R(ia, { model: a }),
					R(ea, {
						model: a,
						explain: ef,
						describeWrite: tf,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => R(sf, {
							one: t,
							entry: e
						})
					}),
					R(ua, { model: a })
				]
			}),
			R(cf, { one: t }),
			l === "open" ? R(hd, {
				desk: e,
				one: t,
				name: _,
				channel: m
			}) : R(mu, {
				desk: e,
				one: t,
				name: _,
				onFinish: i
			}),
			v && t.dialog.value === "invite" && R(nl, {
				one: t,
				onClose: y
			}),
			v && t.dialog.value === "park" && R(ul, {
				one: t,
				onClose: y
			})
		]
	});
}
function af({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return R(oa, {
		id: nf,
		label: K("tags.title"),
		addLabel: K("tags.add"),
		tags: t,
		available: ft(n),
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
function sf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !of.includes(a?.status ?? 0) ? R(z, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: K("pending.again")
	}) : n !== "sending" || r ? null : R(z, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: K("pending.back")
	}) : null;
}
function cf({ one: n }) {
	let { closesAt: r, phase: i, here: a, customer: o, email: s } = n.facts.value, c = r ? Math.max(0, (Date.parse(r) - e.value) / 1e3) : 0;
	return fe.value ? i === "open" ? ao(n.facts.value) ? R("p", {
		class: "notice overdue",
		children: [R(t, {}), K("sheet.overdue", { name: L(n.name) })]
	}) : r ? R("p", {
		class: "notice",
		children: K("sheet.closes", { time: E(c) })
	}) : a.get(o)?.away ? R("p", {
		class: "notice quiet",
		children: [R(s ? x : nr, {}), K(s ? "sheet.awayEmail" : "sheet.away", {
			name: L(n.name),
			email: L(s?.address ?? "")
		})]
	}) : null : null : R("p", {
		class: "notice",
		role: "status",
		children: [R(T, {}), R("span", { children: [
			R("b", { children: K("lost.since", { time: g(le.value) }) }),
			" ",
			K("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function lf(e) {
	let { value: t } = e.facts, n = X(t) && tn(), r = (t.phase === "open" || t.phase === "wrap-up") && ft(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: K("invite.long"),
			icon: pt,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: K("park.long"),
			icon: k,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: K("tags.add"),
			icon: fn,
			key: "tag",
			run: () => mt("conversation-tags")
		},
		...i.flatMap((t) => iu(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: d
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function uf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: K(t, { name: a(i, r) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", k)), ...cu(e).map(n("pull.takeWhom", dt))];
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
			return !tn() || pr(j.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: ur("new.title"),
				icon: nn,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...uf(e)
	];
}
function pf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = X(n.facts.value);
	return [
		i && {
			group: "here",
			label: K("transfer.long"),
			icon: _,
			key: "transfer",
			run: () => mt("transfer")
		},
		i && {
			group: "here",
			label: K("write.toColleagues"),
			icon: nr,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), df();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: K("finish.long"),
			icon: at,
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
			label: K("more.close"),
			icon: I,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: K(i ? "more.leave" : "more.leaveCoaching"),
			icon: ge,
			run: () => n.leave()
		},
		{
			group: "here",
			label: K("person.long"),
			icon: ue,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: K("done.close"),
			icon: I,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function mf(e, t) {
	let [n] = e.offers.value, r = n ? a(n.nick, n.session) : "";
	return [
		n !== void 0 && {
			group: "self",
			label: K("offer.acceptWhom", { name: r }),
			icon: at,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: K("offer.declineWhom", { name: r }),
			icon: I,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: K("own.toggle"),
			icon: dt,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...sc().map((t) => ({
			group: "self",
			label: `${K("own.notReady")}: ${oc(t)}`,
			icon: dt,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(nc).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: K(`sound.${e}`),
			icon: ln,
			run: () => function(e) {
				$.value = e, tc.set("loudness", e), us(nc[e]);
			}(e)
		})),
		{
			group: "self",
			label: K("keys.title"),
			icon: gt,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: K("own.signOut"),
			icon: p,
			run: () => void ht()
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
			icon: it,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: K("keys.next"),
			icon: ar,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: K("keys.previous"),
			icon: me,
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
	return t ? R(ii, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function tp({ desk: e }) {
	return e.trouble.value ? R("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, R(z, {
			bare: !0,
			small: !0,
			icon: I,
			iconLabel: K("trouble.close"),
			onClick: () => e.trouble.value = ""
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
	let n = t.isPending("park");
	return R("section", {
		class: "park",
		"aria-label": K("park.go"),
		children: [R("p", {
			class: "small-text soft",
			children: K("park.hint")
		}), R("div", {
			class: "row",
			children: [ap(e.value).slice(0, 2).map((r, i) => R(z, {
				small: !0,
				class: "grow",
				disabled: n,
				"aria-label": K("park.until", { due: O(r, e.value) }),
				onClick: () => t.park({ due: new Date(r).toISOString() }),
				children: O(r, e.value)
			}, i)), R(z, {
				small: !0,
				icon: er,
				iconLabel: K("park.options"),
				onClick: () => t.dialog.value = "park"
			})]
		})]
	});
}
// src/desk/side/Person.tsx
function cp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, { name: i } = e, a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return R("section", {
		class: "contact-section",
		children: [R("div", {
			class: "row who",
			children: [R(gn, {
				name: i,
				class: "big"
			}), R("div", {
				class: "grow",
				children: [R("h2", {
					dir: "auto",
					children: i
				}), R(lp, { facts: e.facts.value })]
			})]
		}), R("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => R(di, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function lp({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return R("p", {
		class: "small-text soft row",
		children: [n ? R(ne, {
			size: "small",
			class: "proved"
		}) : R(ue, { size: "small" }), R("span", {
			class: "cut",
			children: e ? K("person.proved", { identity: L(e) }) : K(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function up({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = si(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: h } = f.profile.data, g = c !== "" && !h && !!f.profile.problem.value, { data: _ } = m(async () => g ? gr(d) : null, `${d} ${g}`), v = _.value?.address, y = v ? [{
		kind: "channel",
		scope: c,
		value: v,
		verified: !1
	}] : [], b = {
		name: h?.attributes.name ?? r,
		identifiers: h?.identifiers ?? y,
		channel: c
	};
	return R(ui, {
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
		status: R(lp, { facts: t.facts.value }),
		actions: R(ni, {
			recipient: b,
			onOpen: (t) => e.newMessage.value = t
		}),
		rareActions: !l && R(oi, {
			session: d,
			name: t.name,
			isOnChannel: c !== "",
			revision: u
		}),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			v && R(di, {
				name: "channel",
				value: dr(v)
			}),
			Object.entries(o).map(([e, t]) => R(di, {
				name: e,
				value: t
			}, e)),
			p && R(li, {
				label: K("person.previous"),
				children: [
					V(p.agent),
					", ",
					hn(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var dp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function fp(e, t) {
	let { records: n } = await W("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && dp(t, n));
}
// src/desk/side/Earlier.tsx
var pp = 5;
function mp({ one: e }) {
	let t = P([]), n = P(!1), { session: r } = e;
	if (un(() => {
		let { contact: n, identity: i } = e.facts.value;
		!j.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || fp(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, pp);
	return R("section", { children: [
		R("h2", { children: [
			K("earlier.title"),
			" ",
			R("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		R("ul", {
			class: "past",
			children: i.map((t) => R("li", { children: R("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					R(it, { size: "small" }),
					R("span", {
						class: "cut",
						children: [lt(t.service), t.disposition && B(t.disposition)].filter(Boolean).join(", ")
					}),
					R("time", {
						dateTime: t.started,
						children: de(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && R(z, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: K("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var hp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? K("people.you") : n.party(e)?.nick || (t ? V(t) : "");
function gp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = P(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : R("section", { children: [
		R("h2", { children: [K("notes.title"), a && !r.value && R(z, {
			bare: !0,
			small: !0,
			icon: re,
			onClick: () => r.value = !0,
			children: K("notes.add")
		})] }),
		t.map((t) => R("div", {
			class: "saved-note",
			children: [R(gi, {
				text: t.text,
				markdown: !0
			}), R("span", {
				class: "small-text soft",
				children: [
					hp(t, e),
					" ",
					sn(t.at)
				]
			})]
		}, t.seq)),
		r.value && R("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [R("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": K("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), R("div", {
				class: "row",
				children: [R(z, {
					type: "submit",
					small: !0,
					children: K("notes.save")
				}), R(z, {
					bare: !0,
					small: !0,
					onClick: () => r.value = !1,
					children: K("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function _p({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	if (i.length === 0) return null;
	let o = ({ role: t, nick: n }) => t === "customer" ? a(n, e.session) : n ?? "";
	return R("section", { children: [R("h2", { children: K("people.title") }), R("ul", {
		class: "people",
		children: [i.map((t) => R("li", {
			class: em(t) ? "unseen-by-customer" : "",
			children: [
				R(gn, {
					name: o(t),
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: nt } : {}
				}),
				R("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? K("people.you") : o(t)
				}),
				R("span", {
					class: "small-text soft",
					children: tm(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => R(au, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => R(ou, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var em = ({ audience: e = "all" }) => e !== "all";
function tm(e, t) {
	if (e.away) return K("people.away");
	if (t.model.typists.value.has(e.party)) return K("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? K(`people.${n.mode}`) : e.audience === "supervisors" ? K("people.watches") : em(e) ? K("people.coaches") : e.role === "customer" ? K("people.customer") : e.party === t.facts.value.me ? K("people.youAnswer") : K(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function nm({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o, service: c } = t.facts.value;
	return R("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": K("person.title"),
		children: [
			R(z, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: I,
				iconLabel: K("person.close"),
				onClick: r
			}),
			tn() && i !== "taking" ? R(up, {
				desk: e,
				one: t
			}) : R(s, { children: [R(cp, { one: t }), !tn() && R(mp, { one: t }, t.session)] }),
			i === "open" && an(c)?.assist && R(rl, { one: t }),
			R(gp, { one: t }),
			R(_p, { one: t }),
			a === "all" && !o && R(ru, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && R(sp, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var rm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, im = U(rm());
addEventListener("hashchange", () => im.value = rm());
function am({ desk: e, session: t }) {
	l(() => te(() => e.socket.lastReceivedAt), [e]);
	let n = P(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return R("div", {
		class: "staff desk embedded",
		children: [
			R("main", { children: [r && !i ? R("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [R(rf, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), R(nm, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : R("section", {
				class: "sheet wide",
				"aria-label": K("empty.title"),
				children: R("div", {
					class: "empty",
					children: i ? R("ul", {
						"aria-label": K("offer.title"),
						children: R(no, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : R("p", {
						role: "status",
						children: K("embedded.notYours")
					})
				})
			}), R(tp, { desk: e })] }),
			R(ep, { desk: e }),
			R("footer", {
				class: `status ${fe.value ? "" : "lost"}`,
				children: [
					R("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					R("span", { class: "grow" }),
					R(ot, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/followUps/FollowUpList.tsx
function om({ desk: e }) {
	let { entries: t, count: n, hasMore: r } = e.followUps;
	return t.value.length === 0 && !r.value ? null : R("section", {
		class: "workbin",
		"aria-label": K("followUp.title"),
		children: [
			R("h2", { children: [
				R("b", { children: K("followUp.title") }),
				" ",
				n.value,
				" ",
				n.value > 1 && R("span", { children: K("followUp.order") })
			] }),
			R("ul", { children: t.value.map((t) => R(sm, {
				desk: e,
				entry: t
			}, t.session)) }),
			r.value && R(z, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.followUps.showMore(),
				children: K("workbin.more")
			})
		]
	});
}
function sm({ desk: t, entry: n }) {
	let r = t.preview.value?.session === n.session;
	return R("li", { children: R("button", {
		type: "button",
		class: `line brief ${r ? "here" : ""}`,
		"aria-current": r ? "true" : void 0,
		onClick: () => t.showPreview(n),
		children: [
			R(k, {}),
			R("span", {
				class: "name",
				children: [
					R("b", {
						class: "cut",
						dir: "auto",
						children: a(n.nick, n.session)
					}),
					n.reason === "undelivered" && R("span", {
						class: "count",
						children: K("followUp.undelivered")
					}),
					R(G, {
						channel: n.head.channel,
						bare: !0
					})
				]
			}),
			R("span", {
				class: "time",
				children: O(n.since, e.value)
			})
		]
	}) });
}
// src/desk/parking/WorkbinLists.tsx
function cm({ desk: e }) {
	let t = _e.value.filter(({ personal: e, own: t }) => e && !t);
	return R(s, { children: [e.workbins.listings.value.map((t) => R(lm, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && R("select", {
		class: "field colleague-workbin",
		"aria-label": K("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [R("option", {
			value: "",
			children: K("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => R("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function lm({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = rr(n);
	return R("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			R("h2", { children: [
				R("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				R("span", { children: K("workbin.order") })
			] }),
			R("ul", { children: i.map((t) => R(um, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && R(z, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: K("workbin.more")
			})
		]
	});
}
function um({ desk: t, entry: n }) {
	let { session: r, nick: i, due: o, unread: s, head: c } = n, l = a(i, r), u = t.preview.value?.session === r;
	return R("li", {
		class: "takeable",
		children: [R("button", {
			type: "button",
			class: `line brief ${s ? "unread" : ""} ${u ? "here" : ""}`,
			"aria-current": u ? "true" : void 0,
			onClick: () => t.showPreview(n),
			children: [
				R(k, {}),
				R("span", {
					class: "name",
					children: [
						R("b", {
							class: "cut",
							dir: "auto",
							children: l
						}),
						s && R("span", {
							class: "count",
							children: K("workbin.unread")
						}),
						R(G, {
							channel: c.channel,
							bare: !0
						})
					]
				}),
				R("span", {
					class: "time",
					children: O(o, e.value)
				})
			]
		}), R(z, {
			bare: !0,
			small: !0,
			"aria-label": K("workbin.resumeWhom", { name: l }),
			disabled: t.pulling.value.has(r),
			onClick: () => void t.pull(r),
			children: K("workbin.resume")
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
	return F(() => {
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
function th({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { last: i, since: a, phase: o, customer: s, invitedAs: c, channel: l } = e.facts.value, { value: u } = e.unread, { name: d } = e, f = e.model.typists.value.has(s), p = i?.by === e.facts.value.customer, m = ir(() => i ? p ? v(i) : _i(i.text) : "", [i, p]), h = t || o === "done" ? "" : e.unsent, g = h || (f ? K("line.writes") : o === "taking" ? K("line.taking") : m), _ = R("span", {
		class: `last cut ${f ? "writes" : ""}`,
		dir: "auto",
		children: [h && R("b", {
			class: "draft",
			children: [K("line.draft"), " "]
		}), g]
	}), y = a && !n ? M(a) : 0, b = ao(e.facts.value);
	return R("li", { children: R("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${b || y >= eh ? "hot" : y >= eh * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b ? 1 : y / eh },
		onClick: () => r(e.session),
		children: [
			R(cr, { channel: l }),
			R("span", {
				class: "name",
				children: [
					R("b", {
						class: "cut",
						dir: "auto",
						children: d
					}),
					u > 0 && R("span", {
						class: "count",
						children: [u, R("span", {
							class: "unseen",
							children: [" ", K("line.unread", { count: u })]
						})]
					}),
					R(G, {
						channel: l,
						bare: !0
					}),
					b && R("span", {
						class: "overdue",
						children: K("line.overdue")
					}),
					c && R("span", {
						class: `invited ${c}`,
						children: K(`invite.${c}`)
					}),
					n && _
				]
			}),
			R("span", {
				class: "time",
				children: a && !n ? E(y) : i && R(nh, { at: i.at })
			}),
			!n && _
		]
	}) });
}
function nh({ at: t }) {
	let n = Math.floor(M(t) / 60);
	return n < 1 ? R(s, { children: K("line.now") }) : n < 60 ? R(s, { children: K("line.minutes", { minutes: n }) }) : R(s, { children: pe(t, e.value) === 0 ? sn(t) : de(t, e.value) });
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
	return R("aside", {
		class: "lines",
		"aria-label": K("list.title"),
		children: [
			R("h1", {
				class: "unseen",
				children: K("list.title")
			}),
			R(cc, {
				desk: e,
				onCommands: t
			}),
			R("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && Y(o[0], "notify.offer")
			}),
			R(oh, { desk: e }),
			R(lc, { desk: e }),
			R("ul", {
				class: "offers",
				"aria-label": K("offer.title"),
				children: o.map((t, n) => R(no, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			R("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					dm.map((t) => (t === "waiting" || r[t].length > 0) && R(sh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					R(lu, { desk: e }),
					R(om, { desk: e }),
					R(cm, { desk: e })
				]
			})
		]
	});
}
function oh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].filter(({ facts: e }) => ao(e.value)).map(({ name: e }) => K("sheet.overdue", { name: L(e) })), ...e.workbins.unread.value.map(({ nick: e, session: t }) => K("workbin.wrote", { name: L(a(e, t)) }))];
	return R("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function sh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return R("section", {
		"aria-labelledby": i,
		class: e,
		children: [R("h2", { children: [
			R("b", {
				id: i,
				children: K(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && R("span", { children: K(ih[e]) })
		] }), R("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? R(th, {
				one: i,
				brief: e !== "waiting",
				isHere: i === n.current.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ch(e) {
	let t = P(!1), n = ie(e.order.peek()), r = ie(void 0), { value: i } = e.order;
	n.current = t.value ? _m(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return l(() => a, []), {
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
	return R(s, { children: [
		t && R("span", { children: [
			R("b", { children: n }),
			" ",
			K(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && R("span", {
			class: "cut",
			children: K("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => R("span", { children: [
			N(e),
			":",
			" ",
			t ? K("status.line", {
				count: t,
				time: n ? E(M(n)) : ""
			}) : K("status.nobody")
		] }, e)),
		!fe.value && R(s, { children: [i > 0 && R("span", { children: K("status.unsent", { count: i }) }), R("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: K("status.try")
		})] }),
		os.value && $.value !== "off" && R("span", {
			class: "mute",
			children: K("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function fh({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? cu(e)[0], r = e.board.value?.queues.reduce((e, { waiting: t }) => e + t, 0), [i] = e.offers.value;
	return i ? R("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: R("div", {
			class: "empty",
			children: [
				R(ph, {}),
				R("h2", { children: Y(i, "title.offer") }),
				R("p", { children: K("empty.offer", { key: J("accept") }) })
			]
		})
	}) : R("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: R("div", {
			class: "empty",
			children: [
				R(ph, {}),
				R("h2", { children: r ? K("empty.queued", { count: r }) : K(n || r === void 0 ? "empty.some" : "empty.nobody") }),
				R("p", { children: K(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && R(z, {
					primary: !0,
					onClick: () => {
						rc(), e.go("ready");
					},
					children: K("own.go")
				})
			]
		})
	});
}
var ph = () => R("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		R("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		R("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		R("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		R("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		R("path", {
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
		this.resource = new S(() => this.read()), this.entries = F(() => this.resource.data.value?.entries ?? []), this.count = F(() => this.resource.data.value?.count ?? 0), this.hasMore = F(() => !!this.resource.data.value?.cursor), this.pages = 1, this.stopPolling = () => {}, this.unsubscribe = () => {}, this.counted = F(() => e.value?.follow_ups ?? 0);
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
			let t = await W("GET /v1/follow-ups", { query: {
				cursor: e.cursor,
				limit: _h
			} });
			if (e.entries.push(...t.entries), e.count = t.count, e.cursor = t.cursor ?? "", !e.cursor) break;
		}
		return e;
	}
}, ng = 10, rg = 3e4, ig = [200, 2e3], ag = class {
	constructor() {
		this.resource = new S(() => this.read()), this.listings = F(() => this.resource.data.value ?? []), this.unread = F(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? []), this.colleague = U(""), this.pages = new Map(), this.timers = [], this.stopPolling = () => {};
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
		if (!j.peek()?.services.some(rt)) return [];
		_e.value = (await W("GET /v1/workbins", {})).workbins;
		let e = _e.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await W("GET /v1/workbins/{workbin}", {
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
	await _n() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var sg = class {
	constructor(e, t, n) {
		this.to = U("all"), this.fresh = U(void 0), this.past = U(null), this.dialog = U(null), this.seen = U(0), this.next = io, this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (n) => {
				n.type === "closed" && n.why === "asked" && n.by === void 0 && t.rechecks?.soon(e);
				let r = n.type === "message_redacted" && n.field ? this.model.eventList : [n];
				this.next = r.reduce((e, n) => oo(e, n, t.agent), this.next);
			}
		}), this.facts = F(() => this.model.events.value.length ? this.next : io), A(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = F(() => this.news().length);
	}
	get name() {
		return a(this.facts.value.nick, this.session);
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
	get hasModel() {
		return an(this.facts.value.service)?.assist_model === !0;
	}
	get canPark() {
		let { value: e } = this.facts, t = an(e.service);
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
		let t = this.lastShown, n = A(() => {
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
			(o.type === "attachment_pending" || f(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, cg = 2e3, lg = class {
	constructor() {
		this.all = U([]), this.told = new Set();
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? D.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - D.now() + cg);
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
}, ug = 500, dg = 20, fg = 6e4, pg = 6e5, mg = 5e3;
async function hg(e) {
	let t = { session: e.session };
	try {
		for (let n = 0, r = 0; n < dg; n += 1) {
			let { events: n, more: i, next: a } = await W("GET /v1/sessions/{session}/events", {
				path: t,
				query: {
					from: r,
					limit: ug,
					wait: 0
				}
			});
			if (e instanceof _t && e.showStored(n.filter((e) => "masked" in e)), !i) break;
			r = a;
		}
		return !1;
	} catch (e) {
		return e instanceof u && e.code === "session_erased";
	}
}
var gg = class {
	constructor(e) {
		this.allAt = Date.now(), this.desk = e;
	}
	start() {
		return gh(() => this.allFinished(), pg);
	}
	async now(e) {
		let t = this.desk.conversations.peek().get(e);
		t?.facts.peek().phase === "done" && await hg(t.model) && this.desk.closeErased(e);
	}
	soon(e) {
		setTimeout(() => void this.now(e), mg);
	}
	allFinished() {
		if (!(Date.now() - this.allAt < fg)) {
			this.allAt = Date.now();
			for (let e of this.desk.order.peek().finished) this.now(e);
		}
	}
}, _g = 6048e5, e_ = 3e4;
function t_(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > _g && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, e_);
}
// src/desk/state/view.ts
var n_ = U(location.hash);
addEventListener("hashchange", () => n_.value = location.hash);
var r_ = F(() => ["inbox", "contacts"].find((e) => n_.value.split("/")[0] === `#${e}`) ?? ""), i_ = F(() => n_.value.split("/")[1] ?? ""), a_ = F(() => n_.value.split("/")[2] ?? "");
function o_() {
	r_.peek() && (location.hash = "", n_.value = "");
}
// src/desk/state/desk.ts
var s_ = 10, c_ = 3e3, l_ = 300, u_ = class {
	constructor(e, t = null) {
		this.conversations = U(new Map()), this.own = U(null), this.wanted = U(null), this.board = U(null), this.trouble = U(""), this.chosen = U(null), this.current = F(() => r_.value ? null : this.conversations.value.get(this.chosen.value ?? "") ?? null), this.offered = new lg(), this.offers = this.offered.all, this.workbins = new ag(), this.followUps = new tg(this.board), this.preview = U(null), this.newMessage = U(null), this.pulling = U(new Set()), this.since = Date.now(), this.rechecks = new gg(this), this.ends = [], this.wantsToWrite = !1, this.only = t, this.agent = e.agent, this.store = new w("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new w("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new rn(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = gm(() => hm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(A(() => this.tab.set("chosen", this.chosen.value)), A(() => this.keepFinished(this.order.value.finished)), A(() => this.read()), Z.subscribe((e) => void (e && this.rechecks.allFinished())), A(() => {
			Z.value && on(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.rechecks.start()), this.only || this.followUps.start(), this.ends.push(this.chosen.subscribe((e) => void (e && _n()))), t_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.followUps.stop(), this.socket.stop();
	}
	time() {
		return D.now();
	}
	get isSettled() {
		return Date.now() - this.since > c_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		ut(() => {
			t && o_(), this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n), e && t && this.rechecks.now(e);
	}
	showPreview(e) {
		ut(() => {
			o_(), this.choose(null, !1), this.preview.value = e;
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
				await en("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: se() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = C(e);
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
			await en("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof u && (this.trouble.value = y(e.details));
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
		e && Z.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), l_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new sg(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = A(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = y(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), og(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), c_);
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
		this.tab.set("finished", e.slice(0, s_));
		for (let t of e.slice(s_)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
// src/desk/Page.tsx
function d_() {
	let e = o.value?.agent, { value: t } = im, n = ir(() => o.value ? new u_(o.value, t) : null, [e, t]);
	return l(() => {
		if (!n) return;
		n.start();
		let e = t ? void 0 : ic(n);
		return () => {
			e?.(), n.stop();
		};
	}, [n]), n ? t ? R(am, {
		desk: n,
		session: t
	}, t) : R(f_, { desk: n }, e) : R(ct, {});
}
function f_({ desk: e }) {
	let t = P(null), n = P(!1), r = P(null), i = P(!1), a = P(!0), { value: o } = e.current, { value: s } = e.preview, { value: c } = r_, u = ir(() => ({
		showCommands: () => t.value = t.value ? null : ff(e, u),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), d = et((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return l(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : eo(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), gf(r, e, u) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), l(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), R(he, {
		page: c,
		socket: e.socket,
		status: R(dh, { desk: e }),
		isServing: e.own.value?.state !== "not_ready" || e.own.value.busy > 0 || e.wanted.value === "ready",
		onKeys: u.showKeys,
		class: c || a.value ? "desk" : "desk full-width",
		children: [
			R("main", {
				class: a.value && !c ? "shows-list" : "",
				children: [
					R(ah, {
						desk: e,
						onCommands: u.showCommands,
						onOpen: d
					}),
					c === "inbox" ? R(fl, { desk: e }) : c === "contacts" ? R(pl, { opened: r }) : o ? R("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [R(rf, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => u.showPerson()
						}), R(nm, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s && "reason" in s ? R(ll, {
						desk: e,
						entry: s,
						onClose: () => e.choose(e.near(0) ?? null, !1)
					}, s.session) : s ? R(dl, {
						desk: e,
						entry: s
					}, s.session) : R(fh, { desk: e }),
					R(tp, { desk: e })
				]
			}),
			t.value && R(cl, {
				all: t.value,
				customer: o?.name ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? u.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && R(ci, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: o.name
				} : void 0,
				actions: R(ni, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${tr("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			R(ep, { desk: e }),
			n.value && R(sl, { onClose: () => n.value = !1 })
		]
	});
}
export { _a as _, ip as a, td as c, fc as d, dc as f, J as g, ha as h, gh as i, tl as l, q as m, i_ as n, ap as o, fa as p, a_ as r, op as s, d_ as t, hc as u, K as v };
