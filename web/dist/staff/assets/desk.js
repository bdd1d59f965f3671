import { A as e, An as t, At as n, Bn as r, Bt as i, C as a, Cn as o, Ct as s, D as c, Dn as l, E as u, En as d, Et as f, F as p, Fn as m, Ft as h, G as g, Gt as _, H as v, I as y, It as b, Jt as x, Kt as S, L as C, M as w, Mn as T, Mt as E, N as ee, Nt as D, O as te, On as O, Pn as k, Pt as ne, Qt as re, Rn as A, S as ie, St as ae, T as oe, Tn as se, Tt as j, U as M, Vt as ce, Wt as N, X as le, Yt as ue, Z as de, Zt as P, _t as fe, a as pe, an as me, at as he, b as ge, bn as _e, bt as et, c as tt, cn as nt, ct as rt, d as it, dn as F, dt as at, f as ot, ft as st, g as ct, gt as lt, h as ut, hn as dt, ht as ft, it as pt, j as mt, jn as I, jt as ht, k as L, kn as R, kt as z, l as gt, ln as B, mn as _t, o as en, on as tn, p as nn, pt as rn, rt as an, s as on, sn, tn as cn, tt as ln, un, ut as dn, v as fn, vn as pn, vt as mn, w as hn, wn as V, wt as H, x as gn, xn as U, xt as _n, y as er, yn as tr, yt as nr, z as rr, zn as W, zt as ir } from "./shared.js";
import { _ as ar, a as or, c as sr, d as cr, f as lr, g as ur, h as dr, l as fr, m as pr, n as mr, o as hr, p as gr, r as _r, s as ei, t as ti, u as ni, v as G, y as ri } from "./channels.js";
import { a as ii, c as ai, i as oi, n as si, o as ci, r as li, s as ui, t as di } from "./contacts.js";
import { A as fi, C as pi, D as mi, O as hi, S as gi, T as _i, _ as ea, a as ta, c as na, g as ra, i as ia, j as aa, k as oa, m as sa, n as ca, r as la, s as ua, t as da, v as fa, w as pa, x as ma, y as ha } from "./talk.js";
// src/desk/i18n.ts
var K = _e({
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
}, { de: () => tr(() => import("./desk-de.js"), [], import.meta.url) }), q = (e) => e || K("customer.unknown"), J = {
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
}, ga = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], _a = new x("localStorage", "holdfast.desk."), eo = t(_a.get("keys") ?? {}), Y = (e) => eo.value[e] ?? J[e];
function to(e, t) {
	let n = Object.keys(J);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = eo.value;
	return eo.value = t && t !== J[e] ? {
		...i,
		[e]: t
	} : i, _a.set("keys", eo.value), !0;
}
var no = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function ro({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = no[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function io(e) {
	let t = ro(e);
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
function ao({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return K("why.preferred");
	let i = b(r);
	return [
		t > 1 ? K("why.first", {
			count: t,
			idle: F(n)
		}) : K("why.only"),
		i && K("why.skills", { skills: i }),
		e > 1 && K("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function oo({ mode: e, from: t, nick: n }, r) {
	return e ? K(`offer.${e}`, { name: t ? U(j(t)) : K("offer.colleague") }) : K(r, { name: r === "title.offer" ? q(n) : U(q(n)) });
}
function so({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: l, agents: d = [], deadline: f, heard: p, mode: m, reasons: g, channel: _ } = e, v = e.note || e.summary || e.first, y = Date.parse(f), b = Math.max(0, Math.ceil((y - u.value) / 1e3)), x = q(i), S = [a && h(a), E(o)].filter((e, t, n) => e && n.indexOf(e) === t), C = d.map(j).join(", "), w = H("span", {
		class: "left",
		children: [b, H("span", {
			class: "unseen",
			children: [" ", K("offer.left")]
		})]
	}), T = H("div", {
		class: "tide",
		style: { "--t": (y - u.value) / Math.max(1, y - p) }
	});
	return t ? H("li", {
		class: `offer rings ${m || g ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			H("div", {
				class: "row",
				children: [H("div", {
					class: "grow",
					children: [H("b", {
						dir: "auto",
						children: x
					}), H("p", {
						class: "row small-text soft",
						children: [_ ? H(G, { channel: _ }) : H(ae, { size: "small" }), H("span", {
							class: "cut",
							children: S.join(", ")
						})]
					})]
				}), w]
			}),
			m && H("b", { children: oo(e, "title.offer") }),
			v && H("p", {
				class: "first",
				dir: "auto",
				title: v,
				children: v
			}),
			l && H("p", {
				class: "small-text",
				children: K("offer.afterwards")
			}),
			!l && !m && (s || C) && H("p", {
				class: "small-text soft",
				children: [
					s && K("offer.waits", { time: F(c(s)) }),
					" ",
					C && K("offer.before", { names: U(C) })
				]
			}),
			g && !m && H("p", {
				class: "small-text soft why-me",
				children: [
					H("b", { children: K("why.title") }),
					" ",
					ao(g)
				]
			}),
			H("div", {
				class: "row",
				children: [H(L, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						K("offer.accept"),
						" ",
						H("kbd", { children: Y("accept") })
					]
				}), H(L, {
					onClick: r,
					children: K("offer.decline")
				})]
			}),
			T
		]
	}) : H("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			H("b", {
				class: "cut grow",
				dir: "auto",
				title: [S.join(", "), v].filter(Boolean).join("\n"),
				children: m ? `${K(`invite.${m}`)}: ${x}` : x
			}),
			H(G, {
				channel: _,
				bare: !0
			}),
			w,
			H(L, {
				small: !0,
				"aria-label": K("offer.acceptWhom", { name: x }),
				onClick: n,
				children: K("offer.accept")
			}),
			H(L, {
				bare: !0,
				small: !0,
				iconLabel: K("offer.declineWhom", { name: x }),
				icon: M,
				onClick: r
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
var os = t(document.hasFocus()), ss = () => {
	os.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ss);
document.addEventListener("visibilitychange", ss);
// src/desk/alarm/bell.ts
var cs = 3, ls = 120, us = [[659, 0], [880, .16]], ds = t(!1), Z = null;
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
var gs = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${s}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, _s = {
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
		P(this, "isFirst", !navigator.locks), P(this, "id", cn()), P(this, "looked", new Set()), P(this, "channel", void 0), P(this, "ended", new AbortController());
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
}, nc = 1e4, rc = new x("localStorage", "holdfast.desk."), ic = {
	off: 0,
	low: .06,
	full: .25
}, Q = t(rc.get("loudness") ?? "full");
function ac() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function oc(e) {
	let t = new tc(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, fs, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ms(r, ic[Q.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? sc(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = R(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = O(() => [...e.conversations.value.values()].filter((t) => !os.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = R(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > nc && (c = Date.now(), hs(ic[Q.peek()])), s = n;
	}), u = O(() => [...e.conversations.value.values()].filter(({ facts: e }) => uo(e.value)).length), d = u.peek(), f = R(() => {
		u.value > d && e.isSettled && t.isFirst && hs(ic[Q.peek()]), d = u.value;
	}), p = R(() => {
		let [t] = e.offers.value;
		if (t) return ec("rings", oo(t, "title.offer"));
		let n = o.value;
		ec(n ? "unread" : "calm", n ? K("title.unread", { count: n }) : K("title.calm"));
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
	let i = oo(e, "notify.offer");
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
	return Object.hasOwn(t, e) ? K(t[e]) : e;
}
var uc = () => z.value?.reasons.length ? z.value.reasons : cc;
function dc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? K("own.ready") : K("own.notReady")}${!i && n?.reason && !r ? `: ${lc(n.reason)}` : ""}`;
	return H("header", { children: [
		H("span", {
			class: "own",
			children: [H(L, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: K(i ? "own.rest" : "own.go"),
				onClick: () => {
					ac(), e.go(i ? "not_ready" : "ready");
				},
				children: [H("span", { class: `dot ${i && a ? "on" : ""}` }), H("span", {
					class: "cut",
					children: a || !n ? H("b", { children: o }) : K("own.unsure", { state: o })
				})]
			}), H(ot, {
				label: K("own.menu"),
				icon: g,
				children: [H(L, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: K("own.ready")
				}), uc().map((t) => H(L, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						K("own.notReady"),
						": ",
						lc(t)
					]
				}, t))]
			})]
		}),
		H("span", { class: "grow" }),
		H(L, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: at,
			onClick: t,
			children: [H("span", {
				class: "unseen",
				children: K("commands.title")
			}), H("kbd", { children: Y("commands") })]
		})
	] });
}
function fc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : H("div", {
		class: "no-answer",
		role: "alert",
		children: [H("p", { children: K("own.noAnswer") }), H(L, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: K("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var pc = "agent ", mc = "queue ", hc = "step ";
function gc(e) {
	let { value: t } = z;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: mc + e,
		label: E(e),
		group: K("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== N.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: pc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(E).join(", ")].filter(Boolean).join(" · "),
		group: K("transfer.colleague")
	})), i = (ne(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: hc + e,
		label: t,
		group: K("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var _c = "transfer";
function el({ one: t }) {
	let n = V(""), r = V(""), i = t.draft("transfer"), a = V(!0), o = gc(t.facts.value.service), s = o.some(({ value: e }) => e.startsWith(hc)), c = (e) => {
		let s = new FormData(e), c = String(s.get("target") ?? "").trim(), l = ta(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => U(e)).slice(0, 8);
			r.value = K("transfer.unknown", {
				name: U(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(hc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(pc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, a.value);
		t.forget("transfer"), i.value.trim() && t.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), t.model.thread.post({
			op: "transfer",
			...u
		}), i.value = "", n.value = "", r.value = "", e.closest("[popover]")?.hidePopover();
	};
	return H(ot, {
		id: _c,
		label: K("transfer.go"),
		icon: lt,
		worded: !0,
		form: !0,
		children: H("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!z.value && H(e, {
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
				H(la, {
					name: "target",
					label: K(s ? "transfer.toOrStep" : z.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: n.value,
					onText: (e) => {
						n.value = e, r.value = "";
					},
					trouble: r.value
				}),
				ta(o, n.value)?.value.startsWith(hc) && H("label", {
					class: "row",
					children: [H("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), K("transfer.return")]
				}),
				H(e, {
					label: K("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				H(L, {
					type: "submit",
					primary: !0,
					children: K("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var tl = "finish";
function nl({ one: t, hidden: n }) {
	let { service: r, disposition: i } = t.facts.value, a = V(""), o = function(e) {
		return (z.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: D(e)
		}));
	}(r), s = t.draft("result"), c = t.draft("finish"), l = t.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (e) => {
		let n = String(new FormData(e).get("disposition") ?? "").trim(), r = ta(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => U(e)).slice(0, 8);
			a.value = K("finish.unknown", {
				name: U(n),
				names: e.join(", ")
			});
			return;
		}
		t.forget("conclude");
		let i = r?.value ?? n, s = String(new FormData(e).get("note") ?? "").trim();
		t.model.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...s ? { note: s } : {}
		});
	};
	return H("section", {
		hidden: n,
		children: [H("h2", { children: K("finish.title") }), H("form", {
			id: tl,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				H(la, {
					name: "disposition",
					label: K("finish.result"),
					choices: o,
					text: s.value,
					hint: i && D(i),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				H(e, {
					label: K("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				H(L, {
					type: "submit",
					icon: rr,
					disabled: l,
					children: [
						l ? pn("talk.sending") : K("finish.go"),
						" ",
						H("kbd", { children: Y("finish") })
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
		label: K(`colleague.${e}Whom`, { name: j(r) }),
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
	return H("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": j(t.agent),
		children: rl(e, t).map(({ name: e, label: t, run: r }) => H(L, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: K(`colleague.${e}`)
		}, e))
	});
}
function al({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = na(r);
	return H("li", { children: [
		H(te, { icon: v }),
		H("span", {
			class: "grow cut",
			children: i
		}),
		H("span", {
			class: "small-text soft",
			children: K(`people.invited.${n}`)
		}),
		X(e.facts.value) && H(L, {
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
var ol = 10;
function sl(e) {
	let t = z.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function cl({ desk: e }) {
	let t = sl(e);
	return H(W, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = K("pull.title", { queue: E(n) });
		return H("section", {
			"aria-label": i,
			children: [H("h2", { children: [
				H("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && H("span", { children: K("list.longest") })
			] }), H("ul", { children: r.slice(0, ol).map((t) => H(ll, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function ll({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = q(n);
	return H("li", {
		class: "takeable",
		children: [H("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				H(v, {}),
				H("span", {
					class: "name",
					children: [
						H("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						H(G, {
							channel: a,
							bare: !0
						}),
						i && H("span", {
							class: "overdue",
							children: K("line.overdue")
						})
					]
				}),
				H("span", {
					class: "time",
					children: F(c(r))
				})
			]
		}), H(L, {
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
var ul = ({ state: e }) => e === "signed_out";
function dl(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !ul(e)).map(fl),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: E(e),
				hint: K("transfer.queue"),
				target: { queue: e },
				status: K("invite.available", { count: n }),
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
		hint: [b(r), i.map(E).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: pl(e),
		disabled: ul(e)
	};
}
function pl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? K("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${K(e === "ready" ? "own.ready" : "own.notReady")} · ${K("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function ml(e) {
	return e.code === "not_signed_in" ? K("invite.notSignedIn") : e.code === "at_capacity" ? K("invite.atCapacity") : ie(e);
}
// src/desk/collaboration/InviteDialog.tsx
var hl = ["consult", "conference"], gl = 50, _l = 3e3;
function eu({ one: t, onClose: n }) {
	let r = V(""), i = V(""), a = V("consult"), o = t.draft("invite"), { busy: s, error: c, run: l } = ge(ml);
	A(() => {
		ht();
		let e = setInterval(ht, _l);
		return () => clearInterval(e);
	}, []);
	let u = t.facts.value, d = ia(dl(z.value, u, N.value?.agent ?? ""), r.value).slice(0, gl), f = d.filter(({ disabled: e }) => !e), p = f.find(({ value: e }) => e === i.value) ?? (r.value.trim() ? f[0] : void 0), m = async ({ target: e }) => {
		let r = {
			id: cn(),
			...e,
			mode: a.value,
			...o.value.trim() ? { note: o.value.trim() } : {}
		};
		await l(() => _("POST /v1/sessions/{session}/consults", {
			path: { session: t.session },
			body: r
		})) && (o.value = "", n());
	};
	return H(mi, {
		title: K("invite.long"),
		action: K("invite.go"),
		disabled: !p || s.value,
		error: c.value,
		onSubmit: () => p && void m(p),
		onClose: n,
		children: [
			H(e, {
				label: K("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => r.value = e.value
			}),
			H("fieldset", {
				class: "options",
				children: [H("legend", {
					class: "unseen",
					children: K("invite.whom")
				}), H("div", {
					class: "scrolls",
					children: [d.map((e) => H(hi, {
						name: "invitee",
						value: e.value,
						checked: e === p,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => i.value = e.value,
						children: e.label
					}, e.value)), d.length === 0 && H("p", {
						class: "soft",
						children: tn("choose.none")
					})]
				})]
			}),
			H("fieldset", {
				class: "options",
				children: [H("legend", { children: K("invite.mode") }), hl.map((e) => H(hi, {
					name: "mode",
					value: e,
					checked: a.value === e,
					detail: K(`invite.${e}Hint`, { name: U(q(u.nick)) }),
					onSelect: () => a.value = e,
					children: K(`invite.${e}`)
				}, e))]
			}),
			H(e, {
				label: K("invite.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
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
	return H("section", {
		class: "park",
		"aria-label": K("park.go"),
		children: [H("p", {
			class: "small-text soft",
			children: K("park.hint")
		}), H("div", {
			class: "row",
			children: [iu(u.value).slice(0, 2).map((n, r) => H(L, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": K("park.until", { due: B(n, u.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: B(n, u.value)
			}, r)), H(L, {
				small: !0,
				icon: C,
				iconLabel: K("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function su({ one: t, onClose: n }) {
	let r = I(() => re.now(), []), a = (ne(t.facts.peek().service)?.park_for_s ?? 0) * 1e3, o = V(au(r + a)), s = t.draft("park"), c = i.value.map(({ workbin: e }) => ({
		value: e,
		label: ir(e)
	}));
	return H(mi, {
		title: K("park.long"),
		action: K("park.go"),
		onSubmit: (e) => {
			let [r, i] = [String(e.get("workbin") ?? ""), s.value.trim()];
			t.park({
				due: new Date(o.value).toISOString(),
				on_due: e.get("on_due"),
				...r ? { workbin: r } : {},
				...i ? { note: i } : {}
			}), n();
		},
		onClose: n,
		children: [
			H(e, {
				label: K("park.due"),
				type: "datetime-local",
				required: !0,
				min: au(r + 6e4),
				max: au(r + ru),
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			H("div", {
				class: "row presets",
				children: iu(r).map((e, t) => H(L, {
					small: !0,
					onClick: () => o.value = au(e),
					children: B(e, r)
				}, t))
			}),
			c.length > 0 && H(e, {
				label: K("park.workbin"),
				name: "workbin",
				choices: c
			}),
			H(e, {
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
			H(e, {
				label: K("park.note"),
				lines: 2,
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var cu = 5;
async function lu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < cu && (i === 0 || r); i += 1) {
		let i = await ce("GET /v1/threads/{thread}", {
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
	let { data: n } = gn(() => lu(t, e.session), e.session);
	return n.value?.length ? H("nav", {
		class: "thread row",
		"aria-label": K("thread.title"),
		children: [H("span", {
			class: "small-text soft",
			children: K("thread.title")
		}), n.value.map((t) => H(L, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				_t(t.started),
				" ",
				dt(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function du({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? H("p", {
		class: "done",
		children: K("done.taking", { name: U(n) })
	}) : i === "wrap-up" ? H("div", {
		class: "done row",
		children: [H("span", {
			class: "grow",
			children: K("done.file")
		}), H(L, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: K("finish.go")
		})]
	}) : H(fu, {
		desk: e,
		one: t
	});
}
function fu({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? K("done.as", { result: U(D(r)) }) : K("done.done"), c = k(null);
	A(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return H("div", {
		ref: c,
		class: "done row",
		children: [
			H("span", {
				class: "grow",
				children: i ? K("done.parked", { due: B(i.due) }) : o ? K("workbin.wrote", { name: U(q(a)) }) : s
			}),
			l && H(L, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: K("done.next", { name: U(q(l.facts.value.nick)) })
			}),
			H(L, {
				onClick: () => e.close(t),
				children: K("done.close")
			}),
			(i || o) && H(L, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: K("workbin.resume")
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
		case "joined": return e.party.role === "customer" ? null : ua(e, t);
		case "concluded": return e.agent === N.value?.agent ? null : ua(e, t);
		case "disposition": return ua({
			...e,
			code: D(e.code)
		}, t);
		default: return ua(e, t);
	}
};
// src/desk/sheet/More.tsx
function mu({ one: e, isServing: t }) {
	return H(ot, {
		label: K("more.title"),
		icon: an,
		children: [t && H(L, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: K("more.close")
		}), H(L, {
			bare: !0,
			onClick: () => e.leave(),
			children: K(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function hu({ one: e, past: t }) {
	return H(W, { children: [H("p", {
		class: "notice quiet",
		children: [H("span", {
			class: "grow",
			children: K("past.title", {
				service: h(t.service),
				day: nt(t.started)
			})
		}), H(L, {
			small: !0,
			onClick: () => e.past.value = null,
			children: K("past.back")
		})]
	}), H(gu, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function gu({ session: e, through: t }) {
	let n = V(null), r = V("");
	return A(() => (da(e, t).then((e) => n.value = e, (e) => r.value = e instanceof ue ? ie(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? H(ti, {
		model: n.value,
		describe: pu
	}) : H("p", {
		class: "roll waits",
		role: "status",
		children: r.value || K("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var _u = (e) => JSON.parse(e);
function ed({ name: e }) {
	return H("p", {
		class: "row grow",
		children: [H(de, {}), H("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function td({ file: e }) {
	return e.value ? H("div", {
		class: "row attached",
		children: [H(ed, { name: _u(e.value)[1] }), H(L, {
			bare: !0,
			small: !0,
			iconLabel: K("responses.noFile"),
			icon: M,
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
	return !r && !n.value ? null : H("div", {
		class: "beside",
		children: [e.value && r ? H(ha, { content: r }) : H("textarea", {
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
		}), H(L, {
			bare: !0,
			small: !0,
			iconLabel: K("choices.drop"),
			icon: M,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var ad = "responses";
function od({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = k(null), a = e.found.value, o = e.at.value;
	if (A(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return H("div", {
		class: "responses",
		children: [H("div", {
			id: ad,
			ref: i,
			role: "listbox",
			"aria-label": K("responses.title"),
			class: "found",
			children: [a.map((t, n) => H("div", {
				id: `${ad}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [H("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), H("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && H("p", {
				class: "soft",
				children: K("responses.none")
			})]
		}), s && H(sd, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function sd({ one: { text: e, content: t, file: n }, customer: r, channel: i }) {
	let a = i?.capabilities && ar(e, t, i.capabilities);
	return H("div", {
		class: "preview",
		children: [
			H("p", {
				class: "small-text soft",
				children: K("responses.seen", { name: r })
			}),
			!a && H("div", {
				class: "message mine last",
				children: H("div", {
					class: "what",
					children: [
						H(ma, {
							text: t ? fi(e, t) : e,
							markdown: !i
						}),
						t && H(ha, { content: t }),
						n && H(ed, { name: n })
					]
				})
			}),
			i && H(dr, {
				channel: i,
				text: e,
				content: t,
				hasFile: !!n
			}),
			H("p", {
				class: "small-text soft how",
				children: [
					H("kbd", { children: "↑" }),
					" ",
					H("kbd", { children: "↓" }),
					" ",
					K("commands.choose"),
					" ",
					H("kbd", { children: "Enter" }),
					" ",
					K("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var cd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ld = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ud = class {
	constructor(e) {
		P(this, "found", t(null)), P(this, "at", t(0)), P(this, "session", void 0), P(this, "typed", null), P(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await ce("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function dd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = I(() => new ud(e), [e]), o = i ? cd(t.value) : null;
	return A(() => a.look(o), [a, o]), I(() => {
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
				else if (_i(n)) e ? o = !0 : s();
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
	let { audience: i } = t.facts.value, a = i !== "all", o = a ? "staff" : t.to.value, s = o === "staff", c = U(n), l = V(!1), u = t.draft(o), [d, f, p] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: h, take: g, onKey: _ } = dd(t.session, {
		text: u,
		shown: d,
		file: p,
		isOn: !s
	}), v = h.found.value, y = t.draft("quote"), b = hr(r), x = s ? null : b, S = r?.templates.length && !s ? () => t.dialog.value = "template" : void 0, C = s ? void 0 : rd(d.value, f.value), w = t.canPark && !s && !x, T = k(!1), E = () => {
		T.current = !0, document.querySelector("#write")?.form?.requestSubmit(), T.current = !1;
	};
	return m(() => {
		a && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [a, u.value]), H("div", {
		class: "writes",
		children: [
			x && H(gr, {
				obstacle: x,
				onTemplate: S
			}),
			v && H(od, {
				finder: h,
				customer: c,
				channel: r,
				onTake: () => void g()
			}),
			H(pa, {
				id: "write",
				class: s ? "whispers" : "",
				draft: u,
				onKey: (e) => _(e) ? !0 : x && _i(e) ? (e.preventDefault(), !0) : !w || e.isComposing || io(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), E(), !0),
				list: v?.length ? {
					id: ad,
					row: `${ad}-${h.at.value}`
				} : void 0,
				disabled: x === "optedOut",
				focus: e.wantsToWrite,
				hint: s ? K("write.whisperHint", { name: c }) : pn("write.hint"),
				onSend: (e) => {
					t.fresh.value = void 0;
					let n = y.value && !s ? { reply_to: Number(y.value) } : {}, r = t.model.send(function(e, t) {
						return !t || !["quick_replies", "list"].includes(t.type) || fi(e, t) !== e ? e : `${e}
${aa(t.items.map(({ title: e = "" }) => e))}`;
					}(e, C), {
						audience: o,
						...n,
						...C ? { content: C } : {}
					});
					s || (p.value && t.model.files?.addFromResponse(..._u(p.value)), T.current && t.parkAfter(r), y.value = "", p.value = "", d.value = "", f.value = "", l.value = !1);
				},
				onTyping: (n) => {
					s || e.socket.send({
						op: "typing",
						session: t.session,
						on: n
					});
				},
				before: H(W, { children: [H("div", {
					class: "row",
					children: [
						H("fieldset", {
							class: "switch",
							children: [
								H("legend", {
									class: "unseen",
									children: K("write.to")
								}),
								!a && H(pd, {
									one: t,
									to: "all",
									label: K("write.toCustomer", { name: c })
								}),
								H(pd, {
									one: t,
									to: "staff",
									label: K("write.toColleagues"),
									isOnly: a
								})
							]
						}),
						H("span", { class: "grow" }),
						s && H("span", {
							class: "small-text soft cut",
							children: K("write.unseen", { name: c })
						})
					]
				}), y.value && !s && H("div", {
					class: "row quoting",
					children: [H(_r, {
						model: t.model,
						seq: Number(y.value)
					}), H(L, {
						bare: !0,
						small: !0,
						icon: M,
						iconLabel: ur("quote.drop"),
						onClick: () => y.value = ""
					})]
				})] }),
				after: H(W, { children: [
					!s && H(id, {
						shown: d,
						lines: f,
						isOpen: l
					}),
					!s && H(td, { file: p }),
					r && !s && !x && H(W, { children: [H(dr, {
						channel: r,
						text: u.value,
						content: C,
						hasFile: p.value !== ""
					}), H(pr, {
						channel: r,
						text: u.value,
						content: C
					})] }),
					H("div", {
						class: "row",
						children: [
							!x && H(fa, {
								model: t.model,
								audience: o,
								low: !0
							}),
							!s && x !== "optedOut" && H(W, { children: [H(L, {
								bare: !0,
								small: !0,
								icon: rn,
								onClick: () => {
									v || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: K("responses.open")
							}), H(L, {
								bare: !0,
								small: !0,
								iconLabel: K("choices.open"),
								icon: ln,
								"aria-pressed": l.value,
								onClick: () => l.value = !l.value
							})] }),
							S && !x && H(L, {
								bare: !0,
								small: !0,
								icon: de,
								iconLabel: ur("template.title"),
								onClick: S
							}),
							H("span", {
								class: "grow small-text soft cut key-hint",
								children: !a && !w && !x && K(s ? "write.back" : "write.how", { key: Y("whisper") })
							}),
							w && H(L, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: Y("sendAndPark"),
								onClick: E,
								children: H("span", {
									class: "cut",
									children: K("park.send")
								})
							}),
							H(L, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: x !== null,
								children: [
									s ? K("write.whisper") : pn("write.send"),
									" ",
									H(st, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			r && t.dialog.value === "template" && H(lr, {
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
	return H("label", { children: [
		H("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && H(le, { size: "small" }),
		H("span", {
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
}, hd = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? ml(e) : ie(e);
function gd(e) {
	let t = md[e.frame.op];
	return mr(e) ?? (t ? K(t) : e.frame.op);
}
var _d = "conversation-tags";
function ef({ desk: e, one: t, onList: r, onPerson: i }) {
	let { model: a } = t, { nick: o, service: s, queue: c, phase: l, invitedAs: u, thread: d, audience: f } = t.facts.value, p = ei(a), m = l === "open" && f === "all", g = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, _ = q(o), v = X(t.facts.value), y = () => t.dialog.value = null, b = e.order.value.waiting.length, x = [s && h(s), c && E(c)].filter((e, t, n) => e && n.indexOf(e) === t);
	return H("section", {
		class: "sheet",
		"aria-label": K("sheet.title", { name: _ }),
		children: [
			H("header", { children: [
				r && H(L, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": K("sheet.back", { count: b }),
					onClick: r,
					children: [
						H(dn, { class: "back-arrow" }),
						" ",
						b || ""
					]
				}),
				H("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				H(G, { channel: t.facts.value.channel }),
				H("span", {
					class: "soft cut grow",
					children: x.join(", ")
				}),
				v && n() && H(L, {
					bare: !0,
					small: !0,
					icon: mt,
					title: K("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: H("span", {
						class: "word extra",
						children: K("invite.go")
					})
				}),
				v && H(el, { one: t }),
				t.canPark && H(L, {
					bare: !0,
					small: !0,
					icon: fe,
					title: K("park.long"),
					onClick: () => t.dialog.value = "park",
					children: H("span", {
						class: "word extra",
						children: K("park.go")
					})
				}),
				l === "open" && u && H(L, {
					small: !0,
					onClick: () => t.leave(),
					children: K(`colleague.leave.${u}`)
				}),
				l === "open" && !u && H(mu, {
					one: t,
					isServing: v
				}),
				H(L, {
					small: !0,
					class: "fold",
					icon: mn,
					onClick: i,
					children: K("person.title")
				})
			] }),
			H(tf, { one: t }),
			d && H(uu, {
				one: t,
				thread: d
			}),
			t.past.value ? H(hu, {
				one: t,
				past: t.past.value
			}) : H(ti, {
				model: a,
				describe: pu,
				canWrite: m,
				onQuote: m && p?.capabilities?.quotes ? g : void 0,
				unread: t.fresh.value,
				children: [
					H(sa, { model: a }),
					H(ra, {
						model: a,
						explain: hd,
						describeWrite: gd,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => H(rf, {
							one: t,
							entry: e
						})
					}),
					H(ea, { model: a })
				]
			}),
			H(af, { one: t }),
			l === "open" ? H(fd, {
				desk: e,
				one: t,
				name: _,
				channel: p
			}) : H(du, {
				desk: e,
				one: t,
				name: _,
				onFinish: i
			}),
			v && t.dialog.value === "invite" && H(eu, {
				one: t,
				onClose: y
			}),
			v && t.dialog.value === "park" && H(su, {
				one: t,
				onClose: y
			})
		]
	});
}
function tf({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return H(ca, {
		id: _d,
		label: K("tags.title"),
		addLabel: K("tags.add"),
		tags: t,
		available: f(n),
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
	return i.op === "send" ? n === "refused" && !nf.includes(a?.status ?? 0) ? H(L, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: K("pending.again")
	}) : n !== "sending" || r ? null : H(L, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: K("pending.back")
	}) : null;
}
function af({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - u.value) / 1e3) : 0;
	return hn.value ? n === "open" ? uo(e.facts.value) ? H("p", {
		class: "notice overdue",
		children: [H(_n, {}), K("sheet.overdue", { name: U(q(o)) })]
	}) : t ? H("p", {
		class: "notice",
		children: K("sheet.closes", { time: F(s) })
	}) : r.get(i)?.away ? H("p", {
		class: "notice quiet",
		children: [H(le, {}), K("sheet.away", { name: U(q(o)) })]
	}) : null : null : H("p", {
		class: "notice",
		role: "status",
		children: [H(pt, {}), H("span", { children: [
			H("b", { children: K("lost.since", { time: sn(a.value) }) }),
			" ",
			K("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function of(e) {
	let { value: t } = e.facts, r = X(t) && n(), i = (t.phase === "open" || t.phase === "wrap-up") && f(t.unit).length > 0, a = r ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		r && {
			label: K("invite.long"),
			icon: mt,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: K("park.long"),
			icon: fe,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		i && {
			label: K("tags.add"),
			icon: ft,
			key: "tag",
			run: () => nn("conversation-tags")
		},
		...a.flatMap((t) => rl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: he
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function sf(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: K(t, { name: q(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", fe)), ...sl(e).map(n("pull.takeWhom", v))];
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
			return !n() || ni(z.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: ur("new.title"),
				icon: y,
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
			label: K("transfer.long"),
			icon: lt,
			key: "transfer",
			run: () => nn("transfer")
		},
		i && {
			group: "here",
			label: K("write.toColleagues"),
			icon: le,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), cf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: K("finish.long"),
			icon: rr,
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
			label: K("more.close"),
			icon: M,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: K(i ? "more.leave" : "more.leaveCoaching"),
			icon: w,
			run: () => n.leave()
		},
		{
			group: "here",
			label: K("person.long"),
			icon: mn,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: K("done.close"),
			icon: M,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function df(e, t) {
	let [n] = e.offers.value, r = q(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: K("offer.acceptWhom", { name: r }),
			icon: rr,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: K("offer.declineWhom", { name: r }),
			icon: M,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: K("own.toggle"),
			icon: v,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...uc().map((t) => ({
			group: "self",
			label: `${K("own.notReady")}: ${lc(t)}`,
			icon: v,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(ic).filter((e) => e !== Q.value).map((e) => ({
			group: "self",
			label: K(`sound.${e}`),
			icon: ee,
			run: () => function(e) {
				Q.value = e, rc.set("loudness", e), hs(ic[e]);
			}(e)
		})),
		{
			group: "self",
			label: K("keys.title"),
			icon: ln,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: K("own.signOut"),
			icon: st,
			run: () => void S()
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
			label: `${q(n)}${i}`,
			icon: ae,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: K("keys.next"),
			icon: g,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: K("keys.previous"),
			icon: nr,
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
	return e === "park" || e === "sendAndPark" ? z.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? f().length > 0 : e !== "invite" || n();
}
function _f({ onClose: e }) {
	let t = V(null), n = V(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : ro(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && to(r, i) ? "" : K(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return H(oa, {
		label: K("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			H("h2", { children: K("keys.title") }),
			H("dl", { children: Object.keys(J).filter(gf).map((e) => H("div", { children: [H("dt", { children: K(hf[e]) }), H("dd", { children: ga.includes(e) ? H("kbd", { children: Y(e) }) : H("button", {
				type: "button",
				"aria-label": K("keys.change", {
					command: K(hf[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: H("kbd", { children: t.value === e ? K("keys.press") : Y(e) })
			}) })] }, e)) }),
			H("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			H("div", {
				class: "row",
				children: [H("span", {
					class: "grow small-text soft",
					children: K("keys.how")
				}), H(L, {
					onClick: e,
					children: K("keys.close")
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
	let n = it(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = it(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function rp({ all: e, customer: t, onContact: r, onClose: i }) {
	let a = V(""), o = V(0), s = k(null), { contacts: c } = ci(n() ? a.value : ""), l = c.map((e) => ({
		group: "contacts",
		label: ai(e),
		detail: ui(e),
		icon: he,
		run: () => r(e)
	})), u = [...np(e, a.value), ...l], d = K(n() ? "commands.findContacts" : "commands.find"), f = ep.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, a.value ? tp.found : tp.all)
	})).filter(({ rows: e }) => e.length), p = f.flatMap((e) => e.rows), m = (e) => {
		e && (i(), setTimeout(e.run));
	};
	return A(() => s.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o.value]), H(oa, {
		label: K("commands.title"),
		class: "palette",
		onClose: i,
		children: [
			H("div", {
				class: "ask",
				children: [
					H(at, {}),
					H("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": p.length ? `command-${o.value}` : void 0,
						"aria-label": d,
						placeholder: d,
						onInput: ({ currentTarget: e }) => {
							a.value = e.value, o.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) o.value = (o.value + t + p.length) % Math.max(1, p.length);
							else if (e.key === "Enter" && !e.isComposing) m(p[o.value]);
							else return;
							e.preventDefault();
						}
					}),
					H("kbd", { children: "Esc" })
				]
			}),
			H("div", {
				id: "commands",
				ref: s,
				role: "listbox",
				"aria-label": K("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: n }) => H("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [H("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? K("commands.here", { name: t }) : K(`commands.${e}`)
					}), n.map((e) => {
						let t = p.indexOf(e), { icon: n, key: r, label: i, detail: a } = e;
						return H("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === o.value,
							onPointerMove: () => o.value = t,
							onClick: () => m(e),
							children: [
								H(n, {}),
								H("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										a && H("span", {
											class: "soft small-text",
											children: a
										})
									]
								}),
								r && H("kbd", { children: Y(r) })
							]
						}, t);
					})]
				}, e)), p.length === 0 && H("p", {
					class: "group",
					children: K("commands.none")
				})]
			}),
			H("p", {
				class: "how",
				children: [H("span", { children: [
					H("kbd", { children: "↑" }),
					" ",
					H("kbd", { children: "↓" }),
					" ",
					K("commands.choose")
				] }), H("span", { children: [
					H("kbd", { children: "Enter" }),
					" ",
					K("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function ip({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? H(fr, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function ap({ desk: e }) {
	return e.trouble.value ? H("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, H(L, {
			bare: !0,
			small: !0,
			icon: M,
			iconLabel: K("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function op({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = q(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return H("section", {
		class: "contact-section",
		children: [H("div", {
			class: "row who",
			children: [H(te, {
				name: i,
				class: "big"
			}), H("div", {
				class: "grow",
				children: [H("h2", {
					dir: "auto",
					children: i
				}), H(sp, { facts: e.facts.value })]
			})]
		}), H("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => H(li, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function sp({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return H("p", {
		class: "small-text soft row",
		children: [n ? H(et, {
			size: "small",
			class: "proved"
		}) : H(mn, { size: "small" }), H("span", {
			class: "cut",
			children: e ? K("person.proved", { identity: U(e) }) : K(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function cp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = ii(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = c !== "" && !m && !!f.profile.problem.value, { data: g } = gn(async () => h ? or(d) : null, `${d} ${h}`), _ = g.value?.address, v = _ ? [{
		kind: "channel",
		scope: c,
		value: _,
		verified: !1
	}] : [], y = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? v,
		channel: c
	};
	return H(si, {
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
		status: H(sp, { facts: t.facts.value }),
		actions: H(W, { children: [H(sr, {
			recipient: y,
			onOpen: (t) => e.newMessage.value = t
		}), !l && H(cr, {
			session: d,
			name: q(r),
			isOnChannel: c !== "",
			revision: u
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			_ && H(li, {
				name: "channel",
				value: _
			}),
			Object.entries(o).map(([e, t]) => H(li, {
				name: e,
				value: t
			}, e)),
			p && H(oi, {
				label: K("person.previous"),
				children: [
					j(p.agent),
					", ",
					_t(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var lp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function up(e, t) {
	let { records: n } = await ce("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && lp(t, n));
}
// src/desk/side/Earlier.tsx
var dp = 5;
function fp({ one: e }) {
	let t = V([]), n = V(!1), { session: r } = e;
	if (se(() => {
		let { contact: n, identity: i } = e.facts.value;
		!z.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || up(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, dp);
	return H("section", { children: [
		H("h2", { children: [
			K("earlier.title"),
			" ",
			H("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		H("ul", {
			class: "past",
			children: i.map((t) => H("li", { children: H("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					H(ae, { size: "small" }),
					H("span", {
						class: "cut",
						children: [h(t.service), t.disposition && D(t.disposition)].filter(Boolean).join(", ")
					}),
					H("time", {
						dateTime: t.started,
						children: nt(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && H(L, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: K("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var pp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? K("people.you") : n.party(e)?.nick || (t ? j(t) : "");
function mp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = V(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : H("section", { children: [
		H("h2", { children: [K("notes.title"), a && !r.value && H(L, {
			bare: !0,
			small: !0,
			icon: rt,
			onClick: () => r.value = !0,
			children: K("notes.add")
		})] }),
		t.map((t) => H("div", {
			class: "saved-note",
			children: [H(ma, {
				text: t.text,
				markdown: !0
			}), H("span", {
				class: "small-text soft",
				children: [
					pp(t, e),
					" ",
					dt(t.at)
				]
			})]
		}, t.seq)),
		r.value && H("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [H("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": K("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), H("div", {
				class: "row",
				children: [H(L, {
					type: "submit",
					small: !0,
					children: K("notes.save")
				}), H(L, {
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
function hp({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : H("section", { children: [H("h2", { children: K("people.title") }), H("ul", {
		class: "people",
		children: [i.map((t) => H("li", {
			class: gp(t) ? "unseen-by-customer" : "",
			children: [
				H(te, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: p } : {}
				}),
				H("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? K("people.you") : q(t.nick)
				}),
				H("span", {
					class: "small-text soft",
					children: _p(t, e)
				}),
				X(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => H(il, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => H(al, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var gp = ({ audience: e = "all" }) => e !== "all";
function _p(e, t) {
	if (e.away) return K("people.away");
	if (t.model.typists.value.has(e.party)) return K("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? K(`people.${n.mode}`) : e.audience === "supervisors" ? K("people.watches") : gp(e) ? K("people.coaches") : e.role === "customer" ? K("people.customer") : e.party === t.facts.value.me ? K("people.youAnswer") : K(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function em({ desk: e, one: t, isOpen: r, onClose: i }) {
	let { phase: a, audience: o, invitedAs: s } = t.facts.value;
	return H("aside", {
		class: `side ${r ? "open" : ""}`,
		"aria-label": K("person.title"),
		children: [
			H(L, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: M,
				iconLabel: K("person.close"),
				onClick: i
			}),
			n() && a !== "taking" ? H(cp, {
				desk: e,
				one: t
			}) : H(W, { children: [H(op, { one: t }), !n() && H(fp, { one: t }, t.session)] }),
			H(mp, { one: t }),
			H(hp, { one: t }),
			o === "all" && !s && H(nl, {
				one: t,
				hidden: a === "done" || a === "taking"
			}),
			t.canPark && H(ou, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var tm = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, nm = t(tm());
addEventListener("hashchange", () => nm.value = tm());
function rm({ desk: e, session: t }) {
	A(() => oe(() => e.socket.lastReceivedAt), [e]);
	let n = V(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return H("div", {
		class: "staff desk embedded",
		children: [
			H("main", { children: [r && !i ? H("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [H(ef, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), H(em, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : H("section", {
				class: "sheet wide",
				"aria-label": K("empty.title"),
				children: H("div", {
					class: "empty",
					children: i ? H("ul", {
						"aria-label": K("offer.title"),
						children: H(so, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : H("p", {
						role: "status",
						children: K("embedded.notYours")
					})
				})
			}), H(ap, { desk: e })] }),
			H(ip, { desk: e }),
			H("footer", {
				class: `status ${hn.value ? "" : "lost"}`,
				children: [
					H("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					H("span", { class: "grow" }),
					H(on, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function im({ desk: e }) {
	let t = i.value.filter(({ personal: e, own: t }) => e && !t);
	return H(W, { children: [e.workbins.listings.value.map((t) => H(am, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && H("select", {
		class: "field colleague-workbin",
		"aria-label": K("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [H("option", {
			value: "",
			children: K("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => H("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function am({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = ir(n);
	return H("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			H("h2", { children: [
				H("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				H("span", { children: K("workbin.order") })
			] }),
			H("ul", { children: i.map((t) => H(om, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && H(L, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: K("workbin.more")
			})
		]
	});
}
function om({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = q(r), c = e.preview.value?.session === n;
	return H("li", {
		class: "takeable",
		children: [H("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				H(fe, {}),
				H("span", {
					class: "name",
					children: [
						H("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && H("span", {
							class: "count",
							children: K("workbin.unread")
						}),
						H(G, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				H("span", {
					class: "time",
					children: B(i, u.value)
				})
			]
		}), H(L, {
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
var $ = [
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
	return O(() => {
		let n = e();
		return t = t && $.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function fm(e, t) {
	let n = new Set($.flatMap((e) => t[e])), r = new Set($.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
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
	let { nick: i, last: a, since: o, phase: s, customer: l, invitedAs: u, channel: d } = e.facts.value, { value: f } = e.unread, p = q(i), m = e.model.typists.value.has(l), h = a?.by === e.facts.value.customer, g = I(() => !a || h ? a?.text ?? "" : gi(a.text), [a, h]), _ = t || s === "done" ? "" : e.unsent, v = _ || (m ? K("line.writes") : s === "taking" ? K("line.taking") : g), y = H("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && H("b", {
			class: "draft",
			children: [K("line.draft"), " "]
		}), v]
	}), b = o && !n ? c(o) : 0, x = uo(e.facts.value);
	return H("li", { children: H("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${x || b >= pm ? "hot" : b >= pm * 2 / 3 ? "warm" : ""}`} ${f ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": x ? 1 : b / pm },
		onClick: () => r(e.session),
		children: [
			H(ri, { channel: d }),
			H("span", {
				class: "name",
				children: [
					H("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					f > 0 && H("span", {
						class: "count",
						children: [f, H("span", {
							class: "unseen",
							children: [" ", K("line.unread", { count: f })]
						})]
					}),
					H(G, {
						channel: d,
						bare: !0
					}),
					x && H("span", {
						class: "overdue",
						children: K("line.overdue")
					}),
					u && H("span", {
						class: `invited ${u}`,
						children: K(`invite.${u}`)
					}),
					n && y
				]
			}),
			H("span", {
				class: "time",
				children: o && !n ? F(b) : a && H(hm, { at: a.at })
			}),
			!n && y
		]
	}) });
}
function hm({ at: e }) {
	let t = Math.floor(c(e) / 60);
	return t < 1 ? H(W, { children: K("line.now") }) : t < 60 ? H(W, { children: K("line.minutes", { minutes: t }) }) : H(W, { children: un(e, u.value) === 0 ? dt(e) : nt(e, u.value) });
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
	return H("aside", {
		class: "lines",
		"aria-label": K("list.title"),
		children: [
			H("h1", {
				class: "unseen",
				children: K("list.title")
			}),
			H(dc, {
				desk: e,
				onCommands: t
			}),
			H("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && oo(o[0], "notify.offer")
			}),
			H(th, { desk: e }),
			H(fc, { desk: e }),
			H("ul", {
				class: "offers",
				"aria-label": K("offer.title"),
				children: o.map((t, n) => H(so, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			H("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					$.map((t) => (t === "waiting" || r[t].length > 0) && H(nh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					H(cl, { desk: e }),
					H(im, { desk: e })
				]
			})
		]
	});
}
function th({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(uo).map(({ nick: e }) => K("sheet.overdue", { name: U(q(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => K("workbin.wrote", { name: U(q(e)) }))];
	return H("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function nh({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return H("section", {
		"aria-labelledby": i,
		class: e,
		children: [H("h2", { children: [
			H("b", {
				id: i,
				children: K(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && H("span", { children: K(_m[e]) })
		] }), H("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? H(mm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function rh(e) {
	let t = V(!1), n = k(e.order.peek()), r = k(void 0), { value: i } = e.order;
	n.current = t.value ? fm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return A(() => a, []), {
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
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${U(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(ah).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ih);
	return H(W, { children: [
		t && H("span", { children: [
			H("b", { children: n }),
			" ",
			K(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && H("span", {
			class: "cut",
			children: K("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => H("span", { children: [
			E(e),
			":",
			" ",
			t ? K("status.line", {
				count: t,
				time: n ? F(c(n)) : ""
			}) : K("status.nobody")
		] }, e)),
		!hn.value && H(W, { children: [i > 0 && H("span", { children: K("status.unsent", { count: i }) }), H("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: K("status.try")
		})] }),
		ds.value && Q.value !== "off" && H("span", {
			class: "mute",
			children: K("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function sh({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = q(i), u = s ? K("workbin.wrote", { name: U(l) }) : K("done.parked", { due: B(o) });
	return H("section", {
		class: "sheet wide preview-sheet",
		"aria-label": K("sheet.title", { name: l }),
		children: [
			H("header", { children: [
				H("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				H(G, { channel: c.channel }),
				H("span", {
					class: "soft cut grow",
					children: h(a)
				})
			] }),
			H(gu, { session: r }, c.last_activity),
			H("div", {
				class: "done row",
				children: [
					H("span", {
						class: "grow",
						children: n ? u : K("workbin.gone")
					}),
					n && H(L, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: K("workbin.resume")
					}),
					H(L, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: K("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function ch({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? sl(e)[0], [r] = e.offers.value;
	return r ? H("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: H("div", {
			class: "empty",
			children: [
				H(lh, {}),
				H("h2", { children: oo(r, "title.offer") }),
				H("p", { children: K("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : H("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: H("div", {
			class: "empty",
			children: [
				H(lh, {}),
				H("h2", { children: K(n ? "empty.some" : "empty.nobody") }),
				H("p", { children: K(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && H(L, {
					primary: !0,
					onClick: () => {
						ac(), e.go("ready");
					},
					children: K("own.go")
				})
			]
		})
	});
}
var lh = () => H("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		H("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		H("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		H("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		H("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		H("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), uh = 10, dh = 3e4, fh = [200, 2e3], ph = class {
	constructor() {
		P(this, "resource", new fn(() => this.read())), P(this, "listings", O(() => this.resource.data.value ?? [])), P(this, "unread", O(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), P(this, "colleague", t("")), P(this, "pages", new Map()), P(this, "timers", []), P(this, "poll", void 0);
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
		if (!z.peek()?.services.some((e) => e.async)) return [];
		i.value = (await ce("GET /v1/workbins", {})).workbins;
		let e = i.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await ce("GET /v1/workbins/{workbin}", {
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
	await ht() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var hh = class {
	constructor(e, n, r) {
		P(this, "session", void 0), P(this, "model", void 0), P(this, "facts", void 0), P(this, "unread", void 0), P(this, "to", t("all")), P(this, "fresh", t(void 0)), P(this, "past", t(null)), P(this, "dialog", t(null)), P(this, "store", void 0), P(this, "seen", t(0)), P(this, "next", lo), this.session = e, this.store = n.store, this.model = n.socket.open(e, {
			serverStarts: r,
			onEvent: (e) => {
				this.next = fo(this.next, e, n.agent);
			}
		}), this.facts = O(() => this.model.events.value.length ? this.next : lo), R(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = O(() => this.news().length);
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
	get canPark() {
		let { value: e } = this.facts;
		return X(e) && ne(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = R(() => {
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
			(o.type === "attachment_pending" || ut(o) !== null && !("attachment" in o)) && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, gh = 2e3, _h = class {
	constructor() {
		P(this, "all", t([])), P(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? re.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - re.now() + gh);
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
	constructor(e, n = null) {
		P(this, "agent", void 0), P(this, "socket", void 0), P(this, "store", void 0), P(this, "conversations", t(new Map())), P(this, "own", t(null)), P(this, "wanted", t(null)), P(this, "board", t(null)), P(this, "trouble", t("")), P(this, "tab", void 0), P(this, "chosen", t(null)), P(this, "current", O(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), P(this, "order", void 0), P(this, "offered", new _h()), P(this, "offers", this.offered.all), P(this, "workbins", new ph()), P(this, "preview", t(null)), P(this, "newMessage", t(null)), P(this, "pulling", t(new Set())), P(this, "since", Date.now()), P(this, "reading", void 0), P(this, "ends", []), P(this, "only", void 0), P(this, "wantsToWrite", !1), this.only = n, this.agent = e.agent, this.store = new x("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new x("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = n ?? this.tab.get("chosen"), this.socket = new pe(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = dm(() => um([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(R(() => this.tab.set("chosen", this.chosen.value)), R(() => this.keepFinished(this.order.value.finished)), R(() => this.read()), R(() => {
			os.value && d(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && ht()))), ng(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return re.now();
	}
	get isSettled() {
		return Date.now() - this.since > ig;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		l(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		l(() => {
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
				await _("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: cn() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = er(e);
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
			id: cn(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await _("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof ue && (this.trouble.value = ie(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), l(() => {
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
		let n = R(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = ie(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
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
	let t = V(null), n = V(!1), r = V(null), i = V(!1), a = V(!0), { value: o } = e.current, { value: s } = e.preview, c = I(() => ({
		showCommands: () => t.value = t.value ? null : lf(e, c),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), l = T((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return A(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : io(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), pf(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), A(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), H(tt, {
		page: "",
		socket: e.socket,
		status: H(oh, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			H("main", {
				class: a.value ? "shows-list" : "",
				children: [
					H(eh, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					o ? H("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [H(ef, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => c.showPerson()
						}), H(em, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s ? H(sh, {
						desk: e,
						entry: s
					}, s.session) : H(ch, { desk: e }),
					H(ap, { desk: e })
				]
			}),
			t.value && H(rp, {
				all: t.value,
				customer: o?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? c.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && H(di, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: q(o.facts.value.nick)
				} : void 0,
				actions: H(sr, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${gt("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			H(ip, { desk: e }),
			n.value && H(_f, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var cg = document.getElementById("page");
await o(navigator.languages, me), cg && r(H(
	// src/desk/Page.tsx
	function() {
		let e = N.value?.agent, { value: t } = nm, n = I(() => N.value ? new og(N.value, t) : null, [e, t]);
		return A(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : oc(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? H(rm, {
			desk: n,
			session: t
		}, t) : H(sg, { desk: n }, e) : H(en, {});
	},
	{}
), cg);
