import { $t as e, A as t, An as n, At as r, B as i, Bn as a, Bt as o, C as s, Cn as c, Ct as l, D as u, Dn as d, Dt as f, E as p, Et as m, F as h, Fn as g, H as _, Ht as v, I as y, In as b, It as x, J as S, Jn as C, Jt as w, Kt as T, L as E, Ln as D, Lt as O, M as k, Mn as ee, Mt as A, N as te, Nn as j, Nt as ne, O as re, On as ie, Ot as ae, P as M, Pn as oe, Qt as se, R as ce, Rn as N, Rt as le, S as ue, Sn as de, St as fe, T as pe, Tt as me, Un as P, Ut as he, V as ge, Vn as _e, Vt as et, W as tt, Wn as nt, X as rt, Yn as it, Zt as F, _ as at, _n as I, _t as ot, a as st, an as L, b as ct, bt as lt, c as ut, ct as dt, d as ft, dt as pt, f as mt, ft as ht, g as gt, gn as _t, h as en, hn as tn, ht as nn, j as R, jt as z, k as rn, kn as an, kt as on, l as sn, ln as cn, mn as ln, nn as un, nt as dn, o as fn, on as pn, p as mn, pn as hn, q as B, qn as V, qt as gn, s as _n, tn as er, tt as tr, ut as nr, vn as rr, vt as ir, wt as ar, x as or, y as sr, yn as H, yt as cr, zn as U, zt as W } from "./shared.js";
import { _ as lr, a as ur, b as dr, d as fr, f as pr, g as mr, h as hr, l as gr, m as _r, n as ei, o as ti, p as ni, r as ri, s as ii, t as ai, u as oi, v as si, y as G } from "./channels.js";
import { i as ci, n as li, o as ui, r as di, s as fi, t as pi } from "./contacts.js";
import { n as mi, t as hi } from "./labels.js";
import { C as gi, D as _i, E as ea, S as ta, T as na, _ as ra, a as ia, c as aa, g as oa, i as sa, m as ca, n as la, r as ua, s as da, t as fa, v as pa, w as ma, x as ha, y as ga } from "./talk.js";
// src/desk/i18n.ts
var K = an({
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
}, { de: () => ie(() => import("./desk-de.js"), [], import.meta.url) }), q = (e) => e || K("customer.unknown"), J = {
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
], eo = new er("localStorage", "holdfast.desk."), to = U(eo.get("keys") ?? {}), Y = (e) => to.value[e] ?? J[e];
function no(e, t) {
	let n = Object.keys(J);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = to.value;
	return to.value = t && t !== J[e] ? {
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
	let r = Object.keys(J).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function oo({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return K("why.preferred");
	let i = he(r);
	return [
		t > 1 ? K("why.first", {
			count: t,
			idle: H(n)
		}) : K("why.only"),
		i && K("why.skills", { skills: i }),
		e > 1 && K("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function X({ mode: e, from: t, nick: r }, i) {
	return e ? K(`offer.${e}`, { name: t ? n(A(t)) : K("offer.colleague") }) : K(i, { name: i === "title.offer" ? q(r) : n(q(r)) });
}
function so({ offer: e, rings: t, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m, channel: h } = e, g = e.note || e.summary || e.first, _ = Date.parse(d), y = Math.max(0, Math.ceil((_ - R.value) / 1e3)), b = q(a), x = [o && v(o), W(s)].filter((e, t, n) => e && n.indexOf(e) === t), C = u.map(A).join(", "), w = z("span", {
		class: "left",
		children: [y, z("span", {
			class: "unseen",
			children: [" ", K("offer.left")]
		})]
	}), T = z("div", {
		class: "tide",
		style: { "--t": (_ - R.value) / Math.max(1, _ - f) }
	});
	return t ? z("li", {
		class: `offer rings ${p || m ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			z("div", {
				class: "row",
				children: [z("div", {
					class: "grow",
					children: [z("b", {
						dir: "auto",
						children: b
					}), z("p", {
						class: "row small-text soft",
						children: [h ? z(G, { channel: h }) : z(on, { size: "small" }), z("span", {
							class: "cut",
							children: x.join(", ")
						})]
					})]
				}), w]
			}),
			p && z("b", { children: X(e, "title.offer") }),
			g && z("p", {
				class: "first",
				dir: "auto",
				title: g,
				children: g
			}),
			l && z("p", {
				class: "small-text",
				children: K("offer.afterwards")
			}),
			!l && !p && (c || C) && z("p", {
				class: "small-text soft",
				children: [
					c && K("offer.waits", { time: H(k(c)) }),
					" ",
					C && K("offer.before", { names: n(C) })
				]
			}),
			m && !p && z("p", {
				class: "small-text soft why-me",
				children: [
					z("b", { children: K("why.title") }),
					" ",
					oo(m)
				]
			}),
			z("div", {
				class: "row",
				children: [z(M, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						K("offer.accept"),
						" ",
						z("kbd", { children: Y("accept") })
					]
				}), z(M, {
					onClick: i,
					children: K("offer.decline")
				})]
			}),
			T
		]
	}) : z("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			z("b", {
				class: "cut grow",
				dir: "auto",
				title: [x.join(", "), g].filter(Boolean).join("\n"),
				children: p ? `${K(`invite.${p}`)}: ${b}` : b
			}),
			z(G, {
				channel: h,
				bare: !0
			}),
			w,
			z(M, {
				small: !0,
				"aria-label": K("offer.acceptWhom", { name: b }),
				onClick: r,
				children: K("offer.accept")
			}),
			z(M, {
				bare: !0,
				small: !0,
				iconLabel: K("offer.declineWhom", { name: b }),
				icon: S,
				onClick: i
			}),
			T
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, uo = (e) => e.overdue !== null && Z(e);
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
		case "message_redacted": return ho(e, t);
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
		text: gt(e.text, n)
	} : e), { last: i } = e, a = i && (i.edit ?? i.seq) === t;
	return {
		...e,
		notes: r,
		last: a ? {
			...i,
			text: gt(i.text, n)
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
	if (t.kind !== "nick") return at(t) ? {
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
var ss = U(document.hasFocus()), cs = () => {
	ss.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, cs);
document.addEventListener("visibilitychange", cs);
// src/desk/alarm/bell.ts
var ls = 3, us = 120, ds = [[659, 0], [880, .16]], fs = U(!1), Q = null;
function ps() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		fs.value = !1;
	}), fs.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ms(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function hs(e, t) {
	ps();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), us); i += ls) for (let [e, a] of ds) r.push(ms(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function gs(e) {
	ps(), ms(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var _s = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${r}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, ec = {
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
		L(this, "isFirst", !navigator.locks), L(this, "id", cn()), L(this, "looked", new Set()), L(this, "channel", void 0), L(this, "ended", new AbortController());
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
}, rc = 1e4, ic = new er("localStorage", "holdfast.desk."), ac = {
	off: 0,
	low: .06,
	full: .25
}, $ = U(ic.get("loudness") ?? "full");
function oc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function sc(e) {
	let t = new nc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ps, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? hs(r, ac[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? cc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = N(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = D(() => [...e.conversations.value.values()].filter((t) => !ss.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = N(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > rc && (c = Date.now(), gs(ac[$.peek()])), s = n;
	}), u = D(() => [...e.conversations.value.values()].filter(({ facts: e }) => uo(e.value)).length), d = u.peek(), f = N(() => {
		u.value > d && e.isSettled && t.isFirst && gs(ac[$.peek()]), d = u.value;
	}), p = N(() => {
		let [t] = e.offers.value;
		if (t) return tc("rings", X(t, "title.offer"));
		let n = o.value;
		tc(n ? "unread" : "calm", n ? K("title.unread", { count: n }) : K("title.calm"));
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
	return Object.hasOwn(t, e) ? K(t[e]) : e;
}
var dc = () => x.value?.reasons.length ? x.value.reasons : lc;
function fc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? K("own.ready") : K("own.notReady")}${!i && n?.reason && !r ? `: ${uc(n.reason)}` : ""}`;
	return z("header", { children: [
		z("span", {
			class: "own",
			children: [z(M, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: K(i ? "own.rest" : "own.go"),
				onClick: () => {
					oc(), e.go(i ? "not_ready" : "ready");
				},
				children: [z("span", { class: `dot ${i && a ? "on" : ""}` }), z("span", {
					class: "cut",
					children: a || !n ? z("b", { children: o }) : K("own.unsure", { state: o })
				})]
			}), z(mt, {
				label: K("own.menu"),
				icon: rt,
				children: [z(M, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: K("own.ready")
				}), dc().map((t) => z(M, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						K("own.notReady"),
						": ",
						uc(t)
					]
				}, t))]
			})]
		}),
		z("span", { class: "grow" }),
		z(M, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ir,
			onClick: t,
			children: [z("span", {
				class: "unseen",
				children: K("commands.title")
			}), z("kbd", { children: Y("commands") })]
		})
	] });
}
function pc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : z("div", {
		class: "no-answer",
		role: "alert",
		children: [z("p", { children: K("own.noAnswer") }), z(M, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: K("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var mc = "agent ", hc = "queue ", gc = "step ";
function _c(e) {
	let { value: t } = x;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: hc + e,
		label: W(e),
		group: K("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== F.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: mc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(W).join(", ")].filter(Boolean).join(" · "),
		group: K("transfer.colleague")
	})), i = (et(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: gc + e,
		label: t,
		group: K("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var el = "transfer";
function tl({ one: e }) {
	let t = j(""), r = j(""), i = e.draft("transfer"), a = j(!0), o = _c(e.facts.value.service), s = o.some(({ value: e }) => e.startsWith(gc)), c = (s) => {
		let c = new FormData(s), l = String(c.get("target") ?? "").trim(), u = ia(o, l) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === l.toLowerCase());
		if (o.length && !u) {
			let e = o.map(({ label: e }) => n(e)).slice(0, 8);
			r.value = K("transfer.unknown", {
				name: n(l),
				names: e.join(", ")
			});
			return;
		}
		let d = function(e, t) {
			return e.startsWith(gc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(mc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(u?.value ?? `${c.get("kind")} ${l}`, a.value);
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...d
		}), i.value = "", t.value = "", r.value = "", s.closest("[popover]")?.hidePopover();
	};
	return z(mt, {
		id: el,
		label: K("transfer.go"),
		icon: l,
		worded: !0,
		form: !0,
		children: z("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!x.value && z(h, {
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
				z(ua, {
					name: "target",
					label: K(s ? "transfer.toOrStep" : x.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: t.value,
					onText: (e) => {
						t.value = e, r.value = "";
					},
					trouble: r.value
				}),
				ia(o, t.value)?.value.startsWith(gc) && z("label", {
					class: "row",
					children: [z("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), K("transfer.return")]
				}),
				z(h, {
					label: K("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				z(M, {
					type: "submit",
					primary: !0,
					children: K("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var nl = "finish";
function rl({ one: e, hidden: t }) {
	let { service: r, disposition: i } = e.facts.value, a = j(""), s = function(e) {
		return (x.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: o(e)
		}));
	}(r), c = e.draft("result"), l = e.draft("finish"), u = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), f = (t) => {
		let r = String(new FormData(t).get("disposition") ?? "").trim(), i = ia(s, r);
		if (r && s.length && !i) {
			let e = s.map(({ label: e }) => n(e)).slice(0, 8);
			a.value = K("finish.unknown", {
				name: n(r),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let o = i?.value ?? r, c = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...o ? { disposition: o } : {},
			...c ? { note: c } : {}
		});
	};
	return z("section", {
		hidden: t,
		children: [z("h2", { children: K("finish.title") }), z("form", {
			id: nl,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), f(e.currentTarget);
			},
			children: [
				z(ua, {
					name: "disposition",
					label: K("finish.result"),
					choices: s,
					text: c.value,
					hint: i && o(i),
					onText: (e) => {
						c.value = e, a.value = "";
					},
					trouble: a.value
				}),
				z(h, {
					label: K("finish.note"),
					name: "note",
					lines: 2,
					value: l.value,
					onInput: ({ currentTarget: e }) => l.value = e.value
				}),
				z(M, {
					type: "submit",
					icon: tt,
					disabled: u,
					children: [
						u ? d("talk.sending") : K("finish.go"),
						" ",
						z("kbd", { children: Y("finish") })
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
		label: K(`colleague.${e}Whom`, { name: A(r) }),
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
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return z("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": A(t.agent),
		children: il(e, t).map(({ name: e, label: t, run: r }) => z(M, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: K(`colleague.${e}`)
		}, e))
	});
}
function ol({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = aa(r);
	return z("li", { children: [
		z(te, { icon: B }),
		z("span", {
			class: "grow cut",
			children: i
		}),
		z("span", {
			class: "small-text soft",
			children: K(`people.invited.${n}`)
		}),
		Z(e.facts.value) && z(M, {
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
var sl = 10;
function cl(e) {
	let t = x.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function ll({ desk: e }) {
	let t = cl(e);
	return z(C, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = K("pull.title", { queue: W(n) });
		return z("section", {
			"aria-label": i,
			children: [z("h2", { children: [
				z("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && z("span", { children: K("list.longest") })
			] }), z("ul", { children: r.slice(0, sl).map((t) => z(ul, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function ul({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = q(n);
	return z("li", {
		class: "takeable",
		children: [z("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				z(B, {}),
				z("span", {
					class: "name",
					children: [
						z("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						z(G, {
							channel: a,
							bare: !0
						}),
						i && z("span", {
							class: "overdue",
							children: K("line.overdue")
						})
					]
				}),
				z("span", {
					class: "time",
					children: H(k(r))
				})
			]
		}), z(M, {
			bare: !0,
			small: !0,
			"aria-label": K("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: K("pull.take")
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
				label: W(e),
				hint: K("transfer.queue"),
				target: { queue: e },
				status: K("invite.available", { count: n }),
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
		hint: [he(r), i.map(W).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: ml(e),
		disabled: dl(e)
	};
}
function ml({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? K("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${K(e === "ready" ? "own.ready" : "own.notReady")} · ${K("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function hl(e) {
	return e.code === "not_signed_in" ? K("invite.notSignedIn") : e.code === "at_capacity" ? K("invite.atCapacity") : s(e);
}
// src/desk/collaboration/InviteDialog.tsx
var gl = ["consult", "conference"], _l = 50, eu = 3e3;
function tu({ one: e, onClose: t }) {
	let r = j(""), i = j(""), a = j("consult"), o = e.draft("invite"), { busy: s, error: c, run: l } = or(hl);
	V(() => {
		le();
		let e = setInterval(le, eu);
		return () => clearInterval(e);
	}, []);
	let u = e.facts.value, d = sa(fl(x.value, u, F.value?.agent ?? ""), r.value).slice(0, _l), f = d.filter(({ disabled: e }) => !e), m = f.find(({ value: e }) => e === i.value) ?? (r.value.trim() ? f[0] : void 0), g = async ({ target: n }) => {
		let r = {
			id: cn(),
			...n,
			mode: a.value,
			...o.value.trim() ? { note: o.value.trim() } : {}
		};
		await l(() => se("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (o.value = "", t());
	};
	return z(pe, {
		title: K("invite.long"),
		action: K("invite.go"),
		disabled: !m || s.value,
		error: c.value,
		onSubmit: () => m && void g(m),
		onClose: t,
		children: [
			z(h, {
				label: K("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => r.value = e.value
			}),
			z("fieldset", {
				class: "options",
				children: [z("legend", {
					class: "unseen",
					children: K("invite.whom")
				}), z("div", {
					class: "scrolls",
					children: [d.map((e) => z(p, {
						name: "invitee",
						value: e.value,
						checked: e === m,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => i.value = e.value,
						children: e.label
					}, e.value)), d.length === 0 && z("p", {
						class: "soft",
						children: ln("choose.none")
					})]
				})]
			}),
			z("fieldset", {
				class: "options",
				children: [z("legend", { children: K("invite.mode") }), gl.map((e) => z(p, {
					name: "mode",
					value: e,
					checked: a.value === e,
					detail: K(`invite.${e}Hint`, { name: n(q(u.nick)) }),
					onSelect: () => a.value = e,
					children: K(`invite.${e}`)
				}, e))]
			}),
			z(h, {
				label: K("invite.note"),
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
	return z("section", {
		class: "park",
		"aria-label": K("park.go"),
		children: [z("p", {
			class: "small-text soft",
			children: K("park.hint")
		}), z("div", {
			class: "row",
			children: [au(R.value).slice(0, 2).map((n, r) => z(M, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": K("park.until", { due: I(n, R.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: I(n, R.value)
			}, r)), z(M, {
				small: !0,
				icon: _,
				iconLabel: K("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function cu({ one: e, onClose: t }) {
	let n = a(() => pn.now(), []), r = (et(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, i = j(ou(n + r)), o = e.draft("park"), s = gn.value.map(({ workbin: e }) => ({
		value: e,
		label: T(e)
	}));
	return z(pe, {
		title: K("park.long"),
		action: K("park.go"),
		onSubmit: (n) => {
			let [r, a] = [String(n.get("workbin") ?? ""), o.value.trim()];
			e.park({
				due: new Date(i.value).toISOString(),
				on_due: n.get("on_due"),
				...r ? { workbin: r } : {},
				...a ? { note: a } : {}
			}), t();
		},
		onClose: t,
		children: [
			z(h, {
				label: K("park.due"),
				type: "datetime-local",
				required: !0,
				min: ou(n + 6e4),
				max: ou(n + iu),
				value: i.value,
				onInput: ({ currentTarget: e }) => i.value = e.value
			}),
			z("div", {
				class: "row presets",
				children: au(n).map((e, t) => z(M, {
					small: !0,
					onClick: () => i.value = ou(e),
					children: I(e, n)
				}, t))
			}),
			s.length > 0 && z(h, {
				label: K("park.workbin"),
				name: "workbin",
				choices: s
			}),
			z(h, {
				label: K("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: K("park.route")
				}, {
					value: "close",
					label: K("park.close")
				}]
			}),
			z(h, {
				label: K("park.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var lu = 5;
async function uu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < lu && (i === 0 || r); i += 1) {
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
function du({ one: e, thread: t }) {
	let { data: n } = ue(() => uu(t, e.session), e.session);
	return n.value?.length ? z("nav", {
		class: "thread row",
		"aria-label": K("thread.title"),
		children: [z("span", {
			class: "small-text soft",
			children: K("thread.title")
		}), n.value.map((t) => z(M, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				de(t.started),
				" ",
				c(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function fu({ desk: e, one: t, name: r, onFinish: i }) {
	let { phase: a } = t.facts.value;
	return a === "taking" ? z("p", {
		class: "done",
		children: K("done.taking", { name: n(r) })
	}) : a === "wrap-up" ? z("div", {
		class: "done row",
		children: [z("span", {
			class: "grow",
			children: K("done.file")
		}), z(M, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: K("finish.go")
		})]
	}) : z(pu, {
		desk: e,
		one: t
	});
}
function pu({ desk: e, one: { session: t, facts: r } }) {
	let { disposition: i, parked: a, nick: s } = r.value, c = e.workbins.find(t)?.unread, l = i ? K("done.as", { result: n(o(i)) }) : K("done.done"), u = P(null);
	V(() => {
		document.activeElement === document.body && u.current?.querySelector("button")?.focus();
	}, []);
	let d = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return z("div", {
		ref: u,
		class: "done row",
		children: [
			z("span", {
				class: "grow",
				children: a ? K("done.parked", { due: I(a.due) }) : c ? K("workbin.wrote", { name: n(q(s)) }) : l
			}),
			d && z(M, {
				primary: !0,
				onClick: () => e.choose(d.session),
				children: K("done.next", { name: n(q(d.facts.value.nick)) })
			}),
			z(M, {
				onClick: () => e.close(t),
				children: K("done.close")
			}),
			(a || c) && z(M, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: K("workbin.resume")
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
		case "joined": return e.party.role === "customer" ? null : da(e, t);
		case "concluded": return e.agent === F.value?.agent ? null : da(e, t);
		case "disposition": return da({
			...e,
			code: o(e.code)
		}, t);
		default: return da(e, t);
	}
};
// src/desk/sheet/More.tsx
function hu({ one: e, isServing: t }) {
	return z(mt, {
		label: K("more.title"),
		icon: nr,
		children: [t && z(M, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: K("more.close")
		}), z(M, {
			bare: !0,
			onClick: () => e.leave(),
			children: K(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function gu({ one: e, past: t }) {
	return z(C, { children: [z("p", {
		class: "notice quiet",
		children: [z("span", {
			class: "grow",
			children: K("past.title", {
				service: v(t.service),
				day: _t(t.started)
			})
		}), z(M, {
			small: !0,
			onClick: () => e.past.value = null,
			children: K("past.back")
		})]
	}), z(_u, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function _u({ session: e, through: t }) {
	let n = j(null), r = j("");
	return V(() => (fa(e, t).then((e) => n.value = e, (e) => r.value = e instanceof un ? s(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? z(ai, {
		model: n.value,
		describe: mu
	}) : z("p", {
		class: "roll waits",
		role: "status",
		children: r.value || K("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var ed = (e) => JSON.parse(e);
function td({ name: e }) {
	return z("p", {
		class: "row grow",
		children: [z(dn, {}), z("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function nd({ file: e }) {
	return e.value ? z("div", {
		class: "row attached",
		children: [z(td, { name: ed(e.value)[1] }), z(M, {
			bare: !0,
			small: !0,
			iconLabel: K("responses.noFile"),
			icon: S,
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
function ad({ shown: e, lines: t, isOpen: n }) {
	let r = id(e.value, t.value);
	return !r && !n.value ? null : z("div", {
		class: "beside",
		children: [e.value && r ? z(ga, { content: r }) : z("textarea", {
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
		}), z(M, {
			bare: !0,
			small: !0,
			iconLabel: K("choices.drop"),
			icon: S,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var od = "responses";
function sd({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = P(null), a = e.found.value, o = e.at.value;
	if (V(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return z("div", {
		class: "responses",
		children: [z("div", {
			id: od,
			ref: i,
			role: "listbox",
			"aria-label": K("responses.title"),
			class: "found",
			children: [a.map((t, n) => z("div", {
				id: `${od}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [z("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), z("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && z("p", {
				class: "soft",
				children: K("responses.none")
			})]
		}), s && z(cd, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function cd({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && si(e, t, i.capabilities);
	return z("div", {
		class: "preview",
		children: [
			z("p", {
				class: "small-text soft",
				children: K("responses.seen", { name: r })
			}),
			!a && z("div", {
				class: "message mine last",
				children: z("div", {
					class: "what",
					children: [
						z(ha, {
							text: t ? ea(e, t) : e,
							markdown: !i
						}),
						t && z(ga, { content: t }),
						n && z(td, { name: n })
					]
				})
			}),
			i && z(mr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			z("p", {
				class: "small-text soft how",
				children: [
					z("kbd", { children: "↑" }),
					" ",
					z("kbd", { children: "↓" }),
					" ",
					K("commands.choose"),
					" ",
					z("kbd", { children: "Enter" }),
					" ",
					K("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ld = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ud = (e, t) => e.replace(/\/[^\n/]*$/, () => t), dd = class {
	constructor(e) {
		L(this, "found", U(null)), L(this, "at", U(0)), L(this, "session", void 0), L(this, "typed", null), L(this, "answer", Promise.resolve()), this.session = e;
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
function fd(e, { text: t, shown: n, file: r, isOn: i }) {
	let o = a(() => new dd(e), [e]), s = i ? ld(t.value) : null;
	return V(() => o.look(s), [o, s]), a(() => {
		let e = !1, a = !1, s = async () => {
			e = !0, o.look(ld(t.peek()));
			let i = await o.take();
			i && (t.value = ud(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && a && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, a = !1;
		};
		return {
			finder: o,
			take: s,
			onKey: (n) => {
				let r = o.found.peek();
				if (!i || ld(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) o.move(c);
				else if (na(n)) e ? a = !0 : s();
				else return !1;
				return n.preventDefault(), !0;
			}
		};
	}, [
		o,
		t,
		n,
		r,
		i
	]);
}
// src/desk/sheet/Write.tsx
function pd({ desk: e, one: t, name: r, channel: i }) {
	let { audience: a } = t.facts.value, o = a !== "all", s = o ? "staff" : t.to.value, c = s === "staff", l = n(r), u = j(!1), f = t.draft(s), [p, m, h] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: g, take: _, onKey: v } = fd(t.session, {
		text: f,
		shown: p,
		file: h,
		isOn: !c
	}), y = g.found.value, b = t.draft("quote"), x = ti(i), w = c ? null : x, T = i?.templates.length && !c ? () => t.dialog.value = "template" : void 0, E = c ? void 0 : id(p.value, m.value), D = t.canPark && !c && !w, O = P(!1), k = () => {
		O.current = !0, document.querySelector("#write")?.form?.requestSubmit(), O.current = !1;
	};
	return nt(() => {
		o && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [o, f.value]), z("div", {
		class: "writes",
		children: [
			w && z(_r, {
				obstacle: w,
				onTemplate: T
			}),
			y && z(sd, {
				finder: g,
				customer: l,
				channel: i,
				onTake: () => void _()
			}),
			z(ma, {
				id: "write",
				class: c ? "whispers" : "",
				draft: f,
				onKey: (e) => v(e) ? !0 : w && na(e) ? (e.preventDefault(), !0) : !D || e.isComposing || ao(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), k(), !0),
				list: y?.length ? {
					id: od,
					row: `${od}-${g.at.value}`
				} : void 0,
				disabled: w === "optedOut",
				focus: e.wantsToWrite,
				hint: c ? K("write.whisperHint", { name: l }) : d("write.hint"),
				onSend: (e) => {
					t.fresh.value = void 0;
					let n = b.value && !c ? { reply_to: Number(b.value) } : {}, r = t.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || ea(e, t) !== e ? e : `${e}
${_i(t.items.map(({ title: e = "" }) => e))}`;
					}(e, E), {
						audience: s,
						...n,
						...E ? { content: E } : {}
					});
					c || (h.value && t.model.files?.addFromResponse(...ed(h.value)), O.current && t.parkAfter(r), b.value = "", h.value = "", p.value = "", m.value = "", u.value = !1);
				},
				onTyping: (n) => {
					c || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: z(C, { children: [z("div", {
					class: "row",
					children: [
						z("fieldset", {
							class: "switch",
							children: [
								z("legend", {
									class: "unseen",
									children: K("write.to")
								}),
								!o && z(md, {
									one: t,
									to: "all",
									label: K("write.toCustomer", { name: l })
								}),
								z(md, {
									one: t,
									to: "staff",
									label: K("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						z("span", { class: "grow" }),
						c && z("span", {
							class: "small-text soft cut",
							children: K("write.unseen", { name: l })
						})
					]
				}), b.value && !c && z("div", {
					class: "row quoting",
					children: [z(ri, {
						model: t.model,
						seq: Number(b.value)
					}), z(M, {
						bare: !0,
						small: !0,
						icon: S,
						iconLabel: lr("quote.drop"),
						onClick: () => b.value = ""
					})]
				})] }),
				after: z(C, { children: [
					!c && z(ad, {
						shown: p,
						lines: m,
						isOpen: u
					}),
					!c && z(nd, { file: h }),
					i && !c && !w && z(C, { children: [z(mr, {
						channel: i,
						text: f.value,
						content: E,
						hasFile: h.value !== ""
					}), z(hr, {
						channel: i,
						text: f.value,
						content: E
					})] }),
					z("div", {
						class: "row",
						children: [
							!w && z(pa, {
								model: t.model,
								audience: s,
								low: !0
							}),
							!c && w !== "optedOut" && z(C, { children: [z(M, {
								bare: !0,
								small: !0,
								icon: lt,
								onClick: () => {
									y || (f.value += f.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: K("responses.open")
							}), z(M, {
								bare: !0,
								small: !0,
								iconLabel: K("choices.open"),
								icon: dt,
								"aria-pressed": u.value,
								onClick: () => u.value = !u.value
							})] }),
							T && !w && z(M, {
								bare: !0,
								small: !0,
								icon: dn,
								iconLabel: lr("template.title"),
								onClick: T
							}),
							z("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !D && !w && K(c ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							D && z(M, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: k,
								children: z("span", {
									class: "cut",
									children: K("park.send")
								})
							}),
							z(M, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: w !== null,
								children: [
									c ? K("write.whisper") : d("write.send"),
									" ",
									z(cr, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && t.dialog.value === "template" && z(ni, {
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
function md({ one: e, to: t, label: n, isOnly: r }) {
	return z("label", { children: [
		z("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && z(tr, { size: "small" }),
		z("span", {
			class: "cut",
			children: n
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
}, gd = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? hl(e) : s(e);
function _d(e) {
	let t = hd[e.frame.op];
	return ei(e) ?? (t ? K(t) : e.frame.op);
}
var ef = "conversation-tags";
function tf({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: c, invitedAs: l, thread: u, audience: d } = t.facts.value, f = ii(i), p = c === "open" && d === "all", m = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, h = q(a), g = Z(t.facts.value), _ = () => t.dialog.value = null, b = e.order.value.waiting.length, x = [o && v(o), s && W(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return z("section", {
		class: "sheet",
		"aria-label": K("sheet.title", { name: h }),
		children: [
			z("header", { children: [
				n && z(M, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": K("sheet.back", { count: b }),
					onClick: n,
					children: [
						z(ot, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				z("h2", {
					class: "cut",
					dir: "auto",
					children: h
				}),
				z(G, { channel: t.facts.value.channel }),
				z("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				g && O() && z(M, {
					bare: !0,
					small: !0,
					icon: y,
					title: K("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: z("span", {
						class: "word extra",
						children: K("invite.go")
					})
				}),
				g && z(tl, { one: t }),
				t.canPark && z(M, {
					bare: !0,
					small: !0,
					icon: ar,
					title: K("park.long"),
					onClick: () => t.dialog.value = "park",
					children: z("span", {
						class: "word extra",
						children: K("park.go")
					})
				}),
				c === "open" && l && z(M, {
					small: !0,
					onClick: () => t.leave(),
					children: K(`colleague.leave.${l}`)
				}),
				c === "open" && !l && z(hu, {
					one: t,
					isServing: g
				}),
				z(M, {
					small: !0,
					class: "fold",
					icon: me,
					onClick: r,
					children: K("person.title")
				})
			] }),
			z(nf, { one: t }),
			u && z(du, {
				one: t,
				thread: u
			}),
			t.past.value ? z(gu, {
				one: t,
				past: t.past.value
			}) : z(ai, {
				model: i,
				describe: mu,
				canWrite: p,
				onQuote: p && f?.capabilities?.quotes ? m : void 0,
				unread: t.fresh.value,
				children: [
					z(ca, { model: i }),
					z(oa, {
						model: i,
						explain: gd,
						describeWrite: _d,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => z(af, {
							one: t,
							entry: e
						})
					}),
					z(ra, { model: i })
				]
			}),
			z(of, { one: t }),
			c === "open" ? z(pd, {
				desk: e,
				one: t,
				name: h,
				channel: f
			}) : z(fu, {
				desk: e,
				one: t,
				name: h,
				onFinish: r
			}),
			g && t.dialog.value === "invite" && z(tu, {
				one: t,
				onClose: _
			}),
			g && t.dialog.value === "park" && z(cu, {
				one: t,
				onClose: _
			})
		]
	});
}
function nf({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return z(la, {
		id: ef,
		label: K("tags.title"),
		addLabel: K("tags.add"),
		tags: t,
		available: ne(n),
		onChange: i ? (t) => e.request({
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
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !rf.includes(a?.status ?? 0) ? z(M, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: K("pending.again")
	}) : n !== "sending" || r ? null : z(M, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: K("pending.back")
	}) : null;
}
function of({ one: e }) {
	let { closesAt: t, phase: r, here: i, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - R.value) / 1e3) : 0;
	return rn.value ? r === "open" ? uo(e.facts.value) ? z("p", {
		class: "notice overdue",
		children: [z(ae, {}), K("sheet.overdue", { name: n(q(o)) })]
	}) : t ? z("p", {
		class: "notice",
		children: K("sheet.closes", { time: H(s) })
	}) : i.get(a)?.away ? z("p", {
		class: "notice quiet",
		children: [z(tr, {}), K("sheet.away", { name: n(q(o)) })]
	}) : null : null : z("p", {
		class: "notice",
		role: "status",
		children: [z(pt, {}), z("span", { children: [
			z("b", { children: K("lost.since", { time: tn(re.value) }) }),
			" ",
			K("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function sf(e) {
	let { value: t } = e.facts, n = Z(t) && O(), r = (t.phase === "open" || t.phase === "wrap-up") && ne(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: K("invite.long"),
			icon: y,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: K("park.long"),
			icon: ar,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: K("tags.add"),
			icon: fe,
			key: "tag",
			run: () => mn("conversation-tags")
		},
		...i.flatMap((t) => il(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: ht
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function cf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: K(t, { name: q(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", ar)), ...cl(e).map(n("pull.takeWhom", B))];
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
			return !O() || fr(x.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: lr("new.title"),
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
	let { phase: r } = n.facts.value, i = Z(n.facts.value);
	return [
		i && {
			group: "here",
			label: K("transfer.long"),
			icon: l,
			key: "transfer",
			run: () => mn("transfer")
		},
		i && {
			group: "here",
			label: K("write.toColleagues"),
			icon: tr,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), lf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: K("finish.long"),
			icon: tt,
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
			label: K("more.close"),
			icon: S,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: K(i ? "more.leave" : "more.leaveCoaching"),
			icon: E,
			run: () => n.leave()
		},
		{
			group: "here",
			label: K("person.long"),
			icon: me,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: K("done.close"),
			icon: S,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function ff(t, n) {
	let [r] = t.offers.value, i = q(r?.nick);
	return [
		r !== void 0 && {
			group: "self",
			label: K("offer.acceptWhom", { name: i }),
			icon: tt,
			key: "accept",
			run: () => t.accept(r)
		},
		r !== void 0 && {
			group: "self",
			label: K("offer.declineWhom", { name: i }),
			icon: S,
			key: "decline",
			run: () => t.decline(r)
		},
		{
			group: "self",
			label: K("own.toggle"),
			icon: B,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(t)
		},
		...dc().map((e) => ({
			group: "self",
			label: `${K("own.notReady")}: ${uc(e)}`,
			icon: B,
			run: () => void t.go("not_ready", e)
		})),
		...Object.keys(ac).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: K(`sound.${e}`),
			icon: ce,
			run: () => function(e) {
				$.value = e, ic.set("loudness", e), gs(ac[e]);
			}(e)
		})),
		{
			group: "self",
			label: K("keys.title"),
			icon: dt,
			key: "keys",
			run: n.showKeys
		},
		{
			group: "self",
			label: K("own.signOut"),
			icon: cr,
			run: () => void e()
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
			label: `${q(n)}${i}`,
			icon: on,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: K("keys.next"),
			icon: rt,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: K("keys.previous"),
			icon: m,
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
	return e === "park" || e === "sendAndPark" ? x.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? ne().length > 0 : e !== "invite" || O();
}
function ep({ onClose: e }) {
	let t = j(null), n = j(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : io(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && no(r, i) ? "" : K(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return z(u, {
		label: K("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			z("h2", { children: K("keys.title") }),
			z("dl", { children: Object.keys(J).filter(_f).map((e) => z("div", { children: [z("dt", { children: K(gf[e]) }), z("dd", { children: _a.includes(e) ? z("kbd", { children: Y(e) }) : z("button", {
				type: "button",
				"aria-label": K("keys.change", {
					command: K(gf[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: z("kbd", { children: t.value === e ? K("keys.press") : Y(e) })
			}) })] }, e)) }),
			z("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			z("div", {
				class: "row",
				children: [z("span", {
					class: "grow small-text soft",
					children: K("keys.how")
				}), z(M, {
					onClick: e,
					children: K("keys.close")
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
	let n = ft(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = ft(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function ip({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = j(""), a = j(0), o = P(null), { contacts: s } = fi(O() ? i.value : ""), c = s.map((e) => ({
		group: "contacts",
		label: mi(e),
		detail: hi(e),
		icon: ht,
		run: () => n(e)
	})), l = [...rp(e, i.value), ...c], d = K(O() ? "commands.findContacts" : "commands.find"), f = tp.map((e) => ({
		group: e,
		rows: l.filter((t) => t.group === e).slice(0, i.value ? np.found : np.all)
	})).filter(({ rows: e }) => e.length), p = f.flatMap((e) => e.rows), m = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return V(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), z(u, {
		label: K("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			z("div", {
				class: "ask",
				children: [
					z(ir, {}),
					z("input", {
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
					z("kbd", { children: "Esc" })
				]
			}),
			z("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": K("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: n }) => z("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [z("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? K("commands.here", { name: t }) : K(`commands.${e}`)
					}), n.map((e) => {
						let t = p.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return z("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => m(e),
							children: [
								z(n, {}),
								z("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && z("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && z("kbd", { children: Y(r) })
							]
						}, t);
					})]
				}, e)), p.length === 0 && z("p", {
					class: "group",
					children: K("commands.none")
				})]
			}),
			z("p", {
				class: "how",
				children: [z("span", { children: [
					z("kbd", { children: "↑" }),
					" ",
					z("kbd", { children: "↓" }),
					" ",
					K("commands.choose")
				] }), z("span", { children: [
					z("kbd", { children: "Enter" }),
					" ",
					K("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function ap({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? z(oi, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function op({ desk: e }) {
	return e.trouble.value ? z("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, z(M, {
			bare: !0,
			small: !0,
			icon: S,
			iconLabel: K("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function sp({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = q(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return z("section", {
		class: "contact-section",
		children: [z("div", {
			class: "row who",
			children: [z(te, {
				name: i,
				class: "big"
			}), z("div", {
				class: "grow",
				children: [z("h2", {
					dir: "auto",
					children: i
				}), z(cp, { facts: e.facts.value })]
			})]
		}), z("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => z(di, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function cp({ facts: { identity: e, link: t } }) {
	let r = e !== "" || t?.verified;
	return z("p", {
		class: "small-text soft row",
		children: [r ? z(f, {
			size: "small",
			class: "proved"
		}) : z(me, { size: "small" }), z("span", {
			class: "cut",
			children: e ? K("person.proved", { identity: n(e) }) : K(r ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function lp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = ui(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = c !== "" && !m && !!f.profile.problem.value, { data: g } = ue(async () => h ? ur(d) : null, `${d} ${h}`), _ = g.value?.address, v = _ ? [{
		kind: "channel",
		scope: c,
		value: _,
		verified: !1
	}] : [], y = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? v,
		channel: c
	};
	return z(li, {
		contact: f,
		conversation: {
			session: d,
			name: q(r),
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				f.profile.data.value?.version,
				o
			])
		},
		status: z(cp, { facts: t.facts.value }),
		actions: z(C, { children: [z(gr, {
			recipient: y,
			onOpen: (t) => e.newMessage.value = t
		}), !l && z(pr, {
			session: d,
			name: q(r),
			isOnChannel: c !== "",
			revision: u
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			_ && z(di, {
				name: "channel",
				value: _
			}),
			Object.entries(o).map(([e, t]) => z(di, {
				name: e,
				value: t
			}, e)),
			p && z(ci, {
				label: K("person.previous"),
				children: [
					A(p.agent),
					", ",
					de(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var up = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function dp(e, t) {
	let { records: n } = await w("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && up(t, n));
}
// src/desk/side/Earlier.tsx
var fp = 5;
function pp({ one: e }) {
	let t = j([]), n = j(!1), { session: r } = e;
	if (oe(() => {
		let { contact: n, identity: i } = e.facts.value;
		!x.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || dp(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, fp);
	return z("section", { children: [
		z("h2", { children: [
			K("earlier.title"),
			" ",
			z("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		z("ul", {
			class: "past",
			children: i.map((t) => z("li", { children: z("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					z(on, { size: "small" }),
					z("span", {
						class: "cut",
						children: [v(t.service), t.disposition && o(t.disposition)].filter(Boolean).join(", ")
					}),
					z("time", {
						dateTime: t.started,
						children: _t(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && z(M, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: K("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var mp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? K("people.you") : n.party(e)?.nick || (t ? A(t) : "");
function hp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = j(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : z("section", { children: [
		z("h2", { children: [K("notes.title"), a && !r.value && z(M, {
			bare: !0,
			small: !0,
			icon: nn,
			onClick: () => r.value = !0,
			children: K("notes.add")
		})] }),
		t.map((t) => z("div", {
			class: "saved-note",
			children: [z(ha, {
				text: t.text,
				markdown: !0
			}), z("span", {
				class: "small-text soft",
				children: [
					mp(t, e),
					" ",
					c(t.at)
				]
			})]
		}, t.seq)),
		r.value && z("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [z("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": K("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), z("div", {
				class: "row",
				children: [z(M, {
					type: "submit",
					small: !0,
					children: K("notes.save")
				}), z(M, {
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
function gp({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, a = [...t.values()].filter(({ role: e }) => e !== "flow");
	return a.length === 0 ? null : z("section", { children: [z("h2", { children: K("people.title") }), z("ul", {
		class: "people",
		children: [a.map((t) => z("li", {
			class: _p(t) ? "unseen-by-customer" : "",
			children: [
				z(te, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: i } : {}
				}),
				z("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? K("people.you") : q(t.nick)
				}),
				z("span", {
					class: "small-text soft",
					children: em(t, e)
				}),
				Z(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => z(al, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => z(ol, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var _p = ({ audience: e = "all" }) => e !== "all";
function em(e, t) {
	if (e.away) return K("people.away");
	if (t.model.typists.value.has(e.party)) return K("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? K(`people.${n.mode}`) : e.audience === "supervisors" ? K("people.watches") : _p(e) ? K("people.coaches") : e.role === "customer" ? K("people.customer") : e.party === t.facts.value.me ? K("people.youAnswer") : K(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function tm({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = t.facts.value;
	return z("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": K("person.title"),
		children: [
			z(M, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: S,
				iconLabel: K("person.close"),
				onClick: r
			}),
			O() && i !== "taking" ? z(lp, {
				desk: e,
				one: t
			}) : z(C, { children: [z(sp, { one: t }), !O() && z(pp, { one: t }, t.session)] }),
			z(hp, { one: t }),
			z(gp, { one: t }),
			a === "all" && !o && z(rl, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && z(su, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var nm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, rm = U(nm());
addEventListener("hashchange", () => rm.value = nm());
function im({ desk: e, session: n }) {
	V(() => t(() => e.socket.lastReceivedAt), [e]);
	let r = j(!1), { value: i } = e.current, a = e.offers.value.find((e) => e.session === n);
	return z("div", {
		class: "staff desk embedded",
		children: [
			z("main", { children: [i && !a ? z("div", {
				class: "panel",
				"data-phase": i.facts.value.phase,
				"data-session": n,
				children: [z(tf, {
					desk: e,
					one: i,
					onPerson: () => r.value = !r.value
				}), z(tm, {
					desk: e,
					one: i,
					isOpen: r.value,
					onClose: () => r.value = !1
				})]
			}) : z("section", {
				class: "sheet wide",
				"aria-label": K("empty.title"),
				children: z("div", {
					class: "empty",
					children: a ? z("ul", {
						"aria-label": K("offer.title"),
						children: z(so, {
							offer: a,
							rings: !0,
							onAccept: () => e.accept(a),
							onDecline: () => e.decline(a)
						})
					}) : z("p", {
						role: "status",
						children: K("embedded.notYours")
					})
				})
			}), z(op, { desk: e })] }),
			z(ap, { desk: e }),
			z("footer", {
				class: `status ${rn.value ? "" : "lost"}`,
				children: [
					z("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					z("span", { class: "grow" }),
					z(_n, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function am({ desk: e }) {
	let t = gn.value.filter(({ personal: e, own: t }) => e && !t);
	return z(C, { children: [e.workbins.listings.value.map((t) => z(om, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && z("select", {
		class: "field colleague-workbin",
		"aria-label": K("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [z("option", {
			value: "",
			children: K("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => z("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function om({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = T(n);
	return z("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			z("h2", { children: [
				z("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				z("span", { children: K("workbin.order") })
			] }),
			z("ul", { children: i.map((t) => z(sm, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && z(M, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: K("workbin.more")
			})
		]
	});
}
function sm({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = q(r), c = e.preview.value?.session === n;
	return z("li", {
		class: "takeable",
		children: [z("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				z(ar, {}),
				z("span", {
					class: "name",
					children: [
						z("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && z("span", {
							class: "count",
							children: K("workbin.unread")
						}),
						z(G, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				z("span", {
					class: "time",
					children: I(i, R.value)
				})
			]
		}), z(M, {
			bare: !0,
			small: !0,
			"aria-label": K("workbin.resumeWhom", { name: s }),
			disabled: e.pulling.value.has(n),
			onClick: () => void e.pull(n),
			children: K("workbin.resume")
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
	return D(() => {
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
function gm({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: o, since: s, phase: c, customer: l, invitedAs: u, channel: d } = e.facts.value, { value: f } = e.unread, p = q(i), m = e.model.typists.value.has(l), h = o?.by === e.facts.value.customer, g = a(() => !o || h ? o?.text ?? "" : ta(o.text), [o, h]), _ = t || c === "done" ? "" : e.unsent, v = _ || (m ? K("line.writes") : c === "taking" ? K("line.taking") : g), y = z("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && z("b", {
			class: "draft",
			children: [K("line.draft"), " "]
		}), v]
	}), b = s && !n ? k(s) : 0, x = uo(e.facts.value);
	return z("li", { children: z("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${x || b >= hm ? "hot" : b >= hm * 2 / 3 ? "warm" : ""}`} ${f ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": x ? 1 : b / hm },
		onClick: () => r(e.session),
		children: [
			z(dr, { channel: d }),
			z("span", {
				class: "name",
				children: [
					z("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					f > 0 && z("span", {
						class: "count",
						children: [f, z("span", {
							class: "unseen",
							children: [" ", K("line.unread", { count: f })]
						})]
					}),
					z(G, {
						channel: d,
						bare: !0
					}),
					x && z("span", {
						class: "overdue",
						children: K("line.overdue")
					}),
					u && z("span", {
						class: `invited ${u}`,
						children: K(`invite.${u}`)
					}),
					n && y
				]
			}),
			z("span", {
				class: "time",
				children: s && !n ? H(b) : o && z(_m, { at: o.at })
			}),
			!n && y
		]
	}) });
}
function _m({ at: e }) {
	let t = Math.floor(k(e) / 60);
	return t < 1 ? z(C, { children: K("line.now") }) : t < 60 ? z(C, { children: K("line.minutes", { minutes: t }) }) : z(C, { children: rr(e, R.value) === 0 ? c(e) : _t(e, R.value) });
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
	return z("aside", {
		class: "lines",
		"aria-label": K("list.title"),
		children: [
			z("h1", {
				class: "unseen",
				children: K("list.title")
			}),
			z(fc, {
				desk: e,
				onCommands: t
			}),
			z("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && X(o[0], "notify.offer")
			}),
			z(rh, { desk: e }),
			z(pc, { desk: e }),
			z("ul", {
				class: "offers",
				"aria-label": K("offer.title"),
				children: o.map((t, n) => z(so, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			z("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					cm.map((t) => (t === "waiting" || r[t].length > 0) && z(ih, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					z(ll, { desk: e }),
					z(am, { desk: e })
				]
			})
		]
	});
}
function rh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(uo).map(({ nick: e }) => K("sheet.overdue", { name: n(q(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => K("workbin.wrote", { name: n(q(e)) }))];
	return z("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function ih({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return z("section", {
		"aria-labelledby": i,
		class: e,
		children: [z("h2", { children: [
			z("b", {
				id: i,
				children: K(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && z("span", { children: K(th[e]) })
		] }), z("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? z(gm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ah(e) {
	let t = j(!1), n = P(e.order.peek()), r = P(void 0), { value: i } = e.order;
	n.current = t.value ? mm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return V(() => a, []), {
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
	let { value: t } = e.own, r = t?.load ?? t?.busy ?? 0, i = t?.work?.map(({ work: e, weight: t }) => `${n(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(sh).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, oh);
	return z(C, { children: [
		t && z("span", { children: [
			z("b", { children: r }),
			" ",
			K(r === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		i && z("span", {
			class: "cut",
			children: K("status.external", { names: i })
		}),
		o.map(({ queue: e, waiting: t, longest_since: n }) => z("span", { children: [
			W(e),
			":",
			" ",
			t ? K("status.line", {
				count: t,
				time: n ? H(k(n)) : ""
			}) : K("status.nobody")
		] }, e)),
		!rn.value && z(C, { children: [a > 0 && z("span", { children: K("status.unsent", { count: a }) }), z("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: K("status.try")
		})] }),
		fs.value && $.value !== "off" && z("span", {
			class: "mute",
			children: K("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function lh({ desk: e, entry: t }) {
	let r = e.workbins.find(t.session), { session: i, nick: a, service: o, due: s, unread: c, head: l } = r ?? t, u = q(a), d = c ? K("workbin.wrote", { name: n(u) }) : K("done.parked", { due: I(s) });
	return z("section", {
		class: "sheet wide preview-sheet",
		"aria-label": K("sheet.title", { name: u }),
		children: [
			z("header", { children: [
				z("h2", {
					class: "cut",
					dir: "auto",
					children: u
				}),
				z(G, { channel: l.channel }),
				z("span", {
					class: "soft cut grow",
					children: v(o)
				})
			] }),
			z(_u, { session: i }, l.last_activity),
			z("div", {
				class: "done row",
				children: [
					z("span", {
						class: "grow",
						children: r ? d : K("workbin.gone")
					}),
					r && z(M, {
						primary: !0,
						disabled: e.pulling.value.has(i),
						onClick: () => void e.pull(i),
						children: K("workbin.resume")
					}),
					z(M, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: K("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function uh({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? cl(e)[0], [r] = e.offers.value;
	return r ? z("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: z("div", {
			class: "empty",
			children: [
				z(dh, {}),
				z("h2", { children: X(r, "title.offer") }),
				z("p", { children: K("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : z("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: z("div", {
			class: "empty",
			children: [
				z(dh, {}),
				z("h2", { children: K(n ? "empty.some" : "empty.nobody") }),
				z("p", { children: K(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && z(M, {
					primary: !0,
					onClick: () => {
						oc(), e.go("ready");
					},
					children: K("own.go")
				})
			]
		})
	});
}
var dh = () => z("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		z("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		z("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		z("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		z("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		z("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), fh = 10, ph = 3e4, mh = [200, 2e3], hh = class {
	constructor() {
		L(this, "resource", new sr(() => this.read())), L(this, "listings", D(() => this.resource.data.value ?? [])), L(this, "unread", D(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), L(this, "colleague", U("")), L(this, "pages", new Map()), L(this, "timers", []), L(this, "poll", void 0);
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
		if (!x.peek()?.services.some((e) => e.async)) return [];
		gn.value = (await w("GET /v1/workbins", {})).workbins;
		let e = gn.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await w("GET /v1/workbins/{workbin}", {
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
	await le() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var _h = class {
	constructor(e, t, n) {
		L(this, "session", void 0), L(this, "model", void 0), L(this, "facts", void 0), L(this, "unread", void 0), L(this, "to", U("all")), L(this, "fresh", U(void 0)), L(this, "past", U(null)), L(this, "dialog", U(null)), L(this, "store", void 0), L(this, "seen", U(0)), L(this, "next", lo), this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (e) => {
				this.next = fo(this.next, e, t.agent);
			}
		}), this.facts = D(() => this.model.events.value.length ? this.next : lo), N(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = D(() => this.news().length);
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
		return Z(e) && et(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = N(() => {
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
			(o.type === "attachment_pending" || en(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, eg = 2e3, tg = class {
	constructor() {
		L(this, "all", U([])), L(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? pn.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - pn.now() + eg);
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
		L(this, "agent", void 0), L(this, "socket", void 0), L(this, "store", void 0), L(this, "conversations", U(new Map())), L(this, "own", U(null)), L(this, "wanted", U(null)), L(this, "board", U(null)), L(this, "trouble", U("")), L(this, "tab", void 0), L(this, "chosen", U(null)), L(this, "current", D(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), L(this, "order", void 0), L(this, "offered", new tg()), L(this, "offers", this.offered.all), L(this, "workbins", new hh()), L(this, "preview", U(null)), L(this, "newMessage", U(null)), L(this, "pulling", U(new Set())), L(this, "since", Date.now()), L(this, "reading", void 0), L(this, "ends", []), L(this, "only", void 0), L(this, "wantsToWrite", !1), this.only = t, this.agent = e.agent, this.store = new er("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new er("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new st(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = pm(() => fm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(N(() => this.tab.set("chosen", this.chosen.value)), N(() => this.keepFinished(this.order.value.finished)), N(() => this.read()), N(() => {
			ss.value && g(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && le()))), ig(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return pn.now();
	}
	get isSettled() {
		return Date.now() - this.since > og;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		b(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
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
				await se("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: cn() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = ct(e);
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
			id: cn(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await se("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof un && (this.trouble.value = s(e.details));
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
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && ss.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), sg));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new _h(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = N(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = s(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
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
		else if (e.refused?.code === "session_erased" && e.refused.session) this.close(e.refused.session);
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
	let t = j(null), n = j(!1), r = j(null), i = j(!1), o = j(!0), { value: s } = e.current, { value: c } = e.preview, l = a(() => ({
		showCommands: () => t.value = t.value ? null : uf(e, l),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), u = _e((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return V(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ao(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), mf(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), V(() => {
		i.value = !1, o.value = s === null && c === null;
	}, [s, c]), z(ut, {
		page: "",
		socket: e.socket,
		status: z(ch, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			z("main", {
				class: o.value ? "shows-list" : "",
				children: [
					z(nh, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? z("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [z(tf, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), z(tm, {
							desk: e,
							one: s,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, s.session) : c ? z(lh, {
						desk: e,
						entry: c
					}, c.session) : z(uh, { desk: e }),
					z(op, { desk: e })
				]
			}),
			t.value && z(ip, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && z(pi, {
				summary: r.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: q(s.facts.value.nick)
				} : void 0,
				actions: z(gr, {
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
			z(ap, { desk: e }),
			n.value && z(ep, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ug = document.getElementById("page");
await ee(navigator.languages, hn), ug && it(z(
	// src/desk/Page.tsx
	function() {
		let e = F.value?.agent, { value: t } = rm, n = a(() => F.value ? new cg(F.value, t) : null, [e, t]);
		return V(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : sc(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? z(im, {
			desk: n,
			session: t
		}, t) : z(lg, { desk: n }, e) : z(fn, {});
	},
	{}
), ug);
