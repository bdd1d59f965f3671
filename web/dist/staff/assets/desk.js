import { $ as e, $n as t, A as n, An as r, At as i, B as a, Bn as o, Cn as s, Ct as c, D as l, Dt as u, En as d, F as f, Fn as p, G as m, Gn as h, Gt as g, H as _, Hn as v, Ht as y, I as b, In as x, It as S, J as ee, Jn as C, Jt as w, K as T, Kt as E, L as te, Lt as ne, M as re, Mn as ie, Nn as ae, O as oe, P as se, Pn as D, Pt as ce, Q as le, Qn as O, Qt as ue, R as de, Rt as fe, Sn as k, T as pe, U as me, Un as he, Ut as ge, V as _e, Vt as et, Wn as tt, Wt as nt, X as rt, Xn as it, Xt as A, Y as at, Yn as ot, Yt as st, Z as j, Zn as ct, Zt as M, _n as lt, a as ut, an as N, ar as dt, at as ft, bn as pt, c as mt, cn as ht, cr as gt, ct as _t, d as en, dn as tn, er as P, et as nn, f as rn, fn as F, ft as an, g as on, gn as sn, gt as I, h as cn, hn as L, ht as ln, i as un, in as R, ir as z, it as dn, j as fn, jn as pn, jt as mn, k as hn, kt as gn, lt as _n, m as er, nn as B, nr as tr, nt as V, o as nr, on as rr, or as H, ot as ir, p as ar, q as or, qn as sr, qt as cr, r as lr, rn as ur, rt as U, s as dr, sn as fr, sr as W, tn as G, tr as K, tt as pr, u as mr, un as hr, ut as gr, v as _r, vt as ei, wt as ti, y as ni, yn as ri, z as ii, zn as ai, zt as oi } from "./shared.js";
import { _ as q, a as si, c as ci, d as li, f as ui, g as di, h as fi, l as pi, m as mi, n as hi, o as gi, p as _i, r as ea, s as ta, t as na, u as ra, v as ia } from "./channels.js";
import { a as aa, c as oa, i as sa, n as ca, o as la, r as ua, s as da, t as fa } from "./contacts.js";
// src/desk/i18n.ts
var J = tt({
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
}, { de: () => he(() => import("./desk-de.js"), [], import.meta.url) }), Y = (e) => e || J("customer.unknown"), pa = {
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
}, ma = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], ha = new ri("localStorage", "holdfast.desk."), ga = P(ha.get("keys") ?? {}), X = (e) => ga.value[e] ?? pa[e];
function _a(e, t) {
	let n = Object.keys(pa);
	if (t && n.some((n) => n !== e && X(n) === t)) return !1;
	let { [e]: r, ...i } = ga.value;
	return ga.value = t && t !== pa[e] ? {
		...i,
		[e]: t
	} : i, ha.set("keys", ga.value), !0;
}
var eo = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function to({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = eo[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function no(e) {
	let t = to(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(pa).find((e) => X(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function ro({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return J("why.preferred");
	let i = ht(r);
	return [
		t > 1 ? J("why.first", {
			count: t,
			idle: x(n)
		}) : J("why.only"),
		i && J("why.skills", { skills: i }),
		e > 1 && J("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function io({ mode: e, from: t, nick: n }, r) {
	return e ? J(`offer.${e}`, { name: t ? h(M(t)) : J("offer.colleague") }) : J(r, { name: r === "title.offer" ? Y(n) : h(Y(n)) });
}
function ao({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: l = [], deadline: u, heard: d, mode: f, reasons: p, channel: m } = e, g = e.note || e.summary || e.first, _ = Date.parse(u), v = Math.max(0, Math.ceil((_ - j.value) / 1e3)), y = Y(i), b = [a && fr(a), R(o)].filter((e, t, n) => e && n.indexOf(e) === t), S = l.map(M).join(", "), ee = A("span", {
		class: "left",
		children: [v, A("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), C = A("div", {
		class: "tide",
		style: { "--t": (_ - j.value) / Math.max(1, _ - d) }
	});
	return t ? A("li", {
		class: `offer rings ${f || p ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			A("div", {
				class: "row",
				children: [A("div", {
					class: "grow",
					children: [A("b", {
						dir: "auto",
						children: y
					}), A("p", {
						class: "row small-text soft",
						children: [m ? A(q, { channel: m }) : A(w, { size: "small" }), A("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), ee]
			}),
			f && A("b", { children: io(e, "title.offer") }),
			g && A("p", {
				class: "first",
				dir: "auto",
				title: g,
				children: g
			}),
			c && A("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!c && !f && (s || S) && A("p", {
				class: "small-text soft",
				children: [
					s && J("offer.waits", { time: x(le(s)) }),
					" ",
					S && J("offer.before", { names: h(S) })
				]
			}),
			p && !f && A("p", {
				class: "small-text soft why-me",
				children: [
					A("b", { children: J("why.title") }),
					" ",
					ro(p)
				]
			}),
			A("div", {
				class: "row",
				children: [A(V, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						J("offer.accept"),
						" ",
						A("kbd", { children: X("accept") })
					]
				}), A(V, {
					onClick: r,
					children: J("offer.decline")
				})]
			}),
			C
		]
	}) : A("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			A("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), g].filter(Boolean).join("\n"),
				children: f ? `${J(`invite.${f}`)}: ${y}` : y
			}),
			A(q, {
				channel: m,
				bare: !0
			}),
			ee,
			A(V, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: y }),
				onClick: n,
				children: J("offer.accept")
			}),
			A(V, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: y }),
				icon: I,
				onClick: r
			}),
			C
		]
	});
}
function oo(e, t, n) {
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
var so = {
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, co = (e) => e.overdue !== null && Z(e);
function lo(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...so,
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
		case "joined": return ho(e, t.party, n);
		case "left": return go(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: ns(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return _o(e, t);
		case "notice": return ts(e, t);
		case "attachment_pending": return _o(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return fo(e, t.of, t.text);
		case "message_deleted": return fo(e, t.of, "");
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
			data: rs(e.data, t.set, t.removed)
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
		case "assigned": return po(e, t, n);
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
			return t.agent === n ? uo(r, t.at) : r;
		}
		case "stopped": return uo(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return mo(e, t, n);
		default: return t.type, e;
	}
}
var uo = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, fo = (e, t, n) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n
	}
} : e;
function po(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function mo(e, t, n) {
	let r = {
		...e,
		...oo(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? uo(r, t.at) : r;
}
function ho(e, t, n) {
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
function go(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? uo(o, r) : o;
}
function _o(e, t) {
	let n = es(e, t);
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
function es(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function ts(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : fo(e, t.attachment, t.name);
	if (t.kind === "file") return _o(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return fn(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = ns(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function ns(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function rs(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var is = P(document.hasFocus()), as = () => {
	is.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, as);
document.addEventListener("visibilitychange", as);
// src/desk/alarm/bell.ts
var os = 3, ss = 120, cs = [[659, 0], [880, .16]], ls = P(!1), Q = null;
function us() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		ls.value = !1;
	}), ls.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ds(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function fs(e, t) {
	us();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ss); i += os) for (let [e, a] of cs) r.push(ds(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ps(e) {
	us(), ds(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var ms = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${st}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, hs = {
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
		k(this, "isFirst", !navigator.locks), k(this, "id", d()), k(this, "looked", new Set()), k(this, "channel", void 0), k(this, "ended", new AbortController());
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
}, ec = 1e4, tc = new ri("localStorage", "holdfast.desk."), nc = {
	off: 0,
	low: .06,
	full: .25
}, $ = P(tc.get("loudness") ?? "full");
function rc() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ic(e) {
	let n = new _s(e.agent), r = new Map(), i = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, us, { signal: i.signal });
	let a = (t) => {
		let r = (Date.parse(t.deadline) - e.time()) / 1e3, i = n.isFirst ? fs(r, nc[$.peek()]) : () => {}, a = n.isFirst && !n.isLookedAt ? ac(t) : null;
		return () => {
			i(), a?.close();
		};
	}, o = t(() => {
		let t = e.offers.value;
		for (let e of t) r.has(e.reservation) || r.set(e.reservation, a(e));
		for (let [e, n] of r) t.some((t) => t.reservation === e) || (n(), r.delete(e));
	}), s = O(() => [...e.conversations.value.values()].filter((t) => !is.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), c = s.peek(), l = 0, u = t(() => {
		let t = s.value;
		t > c && e.isSettled && n.isFirst && Date.now() - l > ec && (l = Date.now(), ps(nc[$.peek()])), c = t;
	}), d = O(() => [...e.conversations.value.values()].filter(({ facts: e }) => co(e.value)).length), f = d.peek(), p = t(() => {
		d.value > f && e.isSettled && n.isFirst && ps(nc[$.peek()]), f = d.value;
	}), m = t(() => {
		let [t] = e.offers.value;
		if (t) return gs("rings", io(t, "title.offer"));
		let n = s.value;
		gs(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
	});
	return () => {
		for (let e of [
			o,
			u,
			p,
			m,
			...r.values()
		]) e();
		i.abort(), n.stop();
	};
}
function ac(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = io(e, "notify.offer");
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
var cc = () => G.value?.reasons.length ? G.value.reasons : oc;
function lc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!i && n?.reason && !r ? `: ${sc(n.reason)}` : ""}`;
	return A("header", { children: [
		A("span", {
			class: "own",
			children: [A(V, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: J(i ? "own.rest" : "own.go"),
				onClick: () => {
					rc(), e.go(i ? "not_ready" : "ready");
				},
				children: [A("span", { class: `dot ${i && a ? "on" : ""}` }), A("span", {
					class: "cut",
					children: a || !n ? A("b", { children: o }) : J("own.unsure", { state: o })
				})]
			}), A(cn, {
				label: J("own.menu"),
				icon: ei,
				children: [A(V, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: J("own.ready")
				}), cc().map((t) => A(V, {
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
		A("span", { class: "grow" }),
		A(V, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ne,
			onClick: t,
			children: [A("span", {
				class: "unseen",
				children: J("commands.title")
			}), A("kbd", { children: X("commands") })]
		})
	] });
}
function uc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : A("div", {
		class: "no-answer",
		role: "alert",
		children: [A("p", { children: J("own.noAnswer") }), A(V, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var dc = "agent ", fc = "queue ", pc = "step ";
function mc(e) {
	let { value: t } = G;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: fc + e,
		label: R(e),
		group: J("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== L.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: dc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(R).join(", ")].filter(Boolean).join(" · "),
		group: J("transfer.colleague")
	})), i = (rr(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: pc + e,
		label: t,
		group: J("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var hc = "transfer";
function gc({ one: e }) {
	let t = C(""), n = C(""), r = e.draft("transfer"), i = C(!0), a = mc(e.facts.value.service), o = a.some(({ value: e }) => e.startsWith(pc)), s = (o) => {
		let s = new FormData(o), c = String(s.get("target") ?? "").trim(), l = ar(a, c) ?? a.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (a.length && !l) {
			let e = a.map(({ label: e }) => h(e)).slice(0, 8);
			n.value = J("transfer.unknown", {
				name: h(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(pc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(dc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", o.closest("[popover]")?.hidePopover();
	};
	return A(cn, {
		id: hc,
		label: J("transfer.go"),
		icon: y,
		worded: !0,
		form: !0,
		children: A("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				!G.value && A(U, {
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
				A(en, {
					name: "target",
					label: J(o ? "transfer.toOrStep" : G.value ? "transfer.to" : "transfer.name"),
					choices: a,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				ar(a, t.value)?.value.startsWith(pc) && A("label", {
					class: "row",
					children: [A("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), J("transfer.return")]
				}),
				A(U, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				A(V, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var _c = "finish";
function el({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = C(""), a = function(e) {
		return (G.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: N(e)
		}));
	}(n), o = e.draft("result"), s = e.draft("finish"), c = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), l = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ar(a, n);
		if (n && a.length && !r) {
			let e = a.map(({ label: e }) => h(e)).slice(0, 8);
			i.value = J("finish.unknown", {
				name: h(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let o = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...o ? { disposition: o } : {},
			...s ? { note: s } : {}
		});
	};
	return A("section", {
		hidden: t,
		children: [A("h2", { children: J("finish.title") }), A("form", {
			id: _c,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				A(en, {
					name: "disposition",
					label: J("finish.result"),
					choices: a,
					text: o.value,
					hint: r && N(r),
					onText: (e) => {
						o.value = e, i.value = "";
					},
					trouble: i.value
				}),
				A(U, {
					label: J("finish.note"),
					name: "note",
					lines: 2,
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value
				}),
				A(V, {
					type: "submit",
					icon: an,
					disabled: c,
					children: [
						c ? v("talk.sending") : J("finish.go"),
						" ",
						A("kbd", { children: X("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function tl(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: J(`colleague.${e}Whom`, { name: M(r) }),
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
function nl({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return A("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": M(t.agent),
		children: tl(e, t).map(({ name: e, label: t, run: r }) => A(V, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: J(`colleague.${e}`)
		}, e))
	});
}
function rl({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = ni(r);
	return A("li", { children: [
		A(pr, { icon: ln }),
		A("span", {
			class: "grow cut",
			children: i
		}),
		A("span", {
			class: "small-text soft",
			children: J(`people.invited.${n}`)
		}),
		Z(e.facts.value) && A(V, {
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
var il = 10;
function al(e) {
	let t = G.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function ol({ desk: e }) {
	let t = al(e);
	return A(W, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = J("pull.title", { queue: R(n) });
		return A("section", {
			"aria-label": i,
			children: [A("h2", { children: [
				A("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && A("span", { children: J("list.longest") })
			] }), A("ul", { children: r.slice(0, il).map((t) => A(sl, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function sl({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = Y(n);
	return A("li", {
		class: "takeable",
		children: [A("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				A(ln, {}),
				A("span", {
					class: "name",
					children: [
						A("b", {
							class: "cut",
							dir: "auto",
							children: o
						}),
						A(q, {
							channel: a,
							bare: !0
						}),
						i && A("span", {
							class: "overdue",
							children: J("line.overdue")
						})
					]
				}),
				A("span", {
					class: "time",
					children: x(le(r))
				})
			]
		}), A(V, {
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
var cl = ({ state: e }) => e === "signed_out";
function ll(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !cl(e)).map(ul),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: R(e),
				hint: J("transfer.queue"),
				target: { queue: e },
				status: J("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(cl).map(ul)
	];
}
function ul(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [ht(r), i.map(R).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: dl(e),
		disabled: cl(e)
	};
}
function dl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function fl(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : me(e);
}
// src/desk/collaboration/InviteDialog.tsx
var pl = ["consult", "conference"], ml = 50, hl = 3e3;
function gl({ one: e, onClose: t }) {
	let n = C(""), r = C(""), i = C("consult"), a = e.draft("invite"), { busy: o, error: s, run: c } = _e(fl);
	H(() => {
		ur();
		let e = setInterval(ur, hl);
		return () => clearInterval(e);
	}, []);
	let l = e.facts.value, u = rn(ll(G.value, l, L.value?.agent ?? ""), n.value).slice(0, ml), f = u.filter(({ disabled: e }) => !e), p = f.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? f[0] : void 0), g = async ({ target: n }) => {
		let r = {
			id: d(),
			...n,
			mode: i.value,
			...a.value.trim() ? { note: a.value.trim() } : {}
		};
		await c(() => sn("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (a.value = "", t());
	};
	return A(m, {
		title: J("invite.long"),
		action: J("invite.go"),
		disabled: !p || o.value,
		error: s.value,
		onSubmit: () => p && void g(p),
		onClose: t,
		children: [
			A(U, {
				label: J("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			A("fieldset", {
				class: "options",
				children: [A("legend", {
					class: "unseen",
					children: J("invite.whom")
				}), A("div", {
					class: "scrolls",
					children: [u.map((e) => A(T, {
						name: "invitee",
						value: e.value,
						checked: e === p,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), u.length === 0 && A("p", {
						class: "soft",
						children: pn("choose.none")
					})]
				})]
			}),
			A("fieldset", {
				class: "options",
				children: [A("legend", { children: J("invite.mode") }), pl.map((e) => A(T, {
					name: "mode",
					value: e,
					checked: i.value === e,
					detail: J(`invite.${e}Hint`, { name: h(Y(l.nick)) }),
					onSelect: () => i.value = e,
					children: J(`invite.${e}`)
				}, e))]
			}),
			A(U, {
				label: J("invite.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var _l = 36e5, eu = 8, tu = 720 * _l;
function nu(e) {
	let t = new Date(e + 2 * _l - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(eu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var ru = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function iu({ one: e }) {
	let t = e.isPending("park");
	return A("section", {
		class: "park",
		"aria-label": J("park.go"),
		children: [A("p", {
			class: "small-text soft",
			children: J("park.hint")
		}), A("div", {
			class: "row",
			children: [nu(j.value).slice(0, 2).map((n, r) => A(V, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": J("park.until", { due: D(n, j.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: D(n, j.value)
			}, r)), A(V, {
				small: !0,
				icon: gr,
				iconLabel: J("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function au({ one: e, onClose: t }) {
	let n = K(() => s.now(), []), r = (rr(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, i = C(ru(n + r)), a = e.draft("park"), o = tn.value.map(({ workbin: e }) => ({
		value: e,
		label: hr(e)
	}));
	return A(m, {
		title: J("park.long"),
		action: J("park.go"),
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
			A(U, {
				label: J("park.due"),
				type: "datetime-local",
				required: !0,
				min: ru(n + 6e4),
				max: ru(n + tu),
				value: i.value,
				onInput: ({ currentTarget: e }) => i.value = e.value
			}),
			A("div", {
				class: "row presets",
				children: nu(n).map((e, t) => A(V, {
					small: !0,
					onClick: () => i.value = ru(e),
					children: D(e, n)
				}, t))
			}),
			o.length > 0 && A(U, {
				label: J("park.workbin"),
				name: "workbin",
				choices: o
			}),
			A(U, {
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
			A(U, {
				label: J("park.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var ou = 5;
async function su(e, t) {
	let n = [], r = "";
	for (let i = 0; i < ou && (i === 0 || r); i += 1) {
		let i = await F("GET /v1/threads/{thread}", {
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
function cu({ one: e, thread: t }) {
	let { data: n } = _(() => su(t, e.session), e.session);
	return n.value?.length ? A("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [A("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), n.value.map((t) => A(V, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				ai(t.started),
				" ",
				o(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function lu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? A("p", {
		class: "done",
		children: J("done.taking", { name: h(n) })
	}) : i === "wrap-up" ? A("div", {
		class: "done row",
		children: [A("span", {
			class: "grow",
			children: J("done.file")
		}), A(V, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: J("finish.go")
		})]
	}) : A(uu, {
		desk: e,
		one: t
	});
}
function uu({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? J("done.as", { result: h(N(r)) }) : J("done.done"), c = z(null);
	H(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return A("div", {
		ref: c,
		class: "done row",
		children: [
			A("span", {
				class: "grow",
				children: i ? J("done.parked", { due: D(i.due) }) : o ? J("workbin.wrote", { name: h(Y(a)) }) : s
			}),
			l && A(V, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: J("done.next", { name: h(Y(l.facts.value.nick)) })
			}),
			A(V, {
				onClick: () => e.close(t),
				children: J("done.close")
			}),
			(i || o) && A(V, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: J("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var du = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : _r(e, t);
		case "concluded": return e.agent === L.value?.agent ? null : _r(e, t);
		case "disposition": return _r({
			...e,
			code: N(e.code)
		}, t);
		default: return _r(e, t);
	}
};
// src/desk/sheet/More.tsx
function fu({ one: e, isServing: t }) {
	return A(cn, {
		label: J("more.title"),
		icon: gn,
		children: [t && A(V, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), A(V, {
			bare: !0,
			onClick: () => e.leave(),
			children: J(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function pu({ one: e, past: t }) {
	return A(W, { children: [A("p", {
		class: "notice quiet",
		children: [A("span", {
			class: "grow",
			children: J("past.title", {
				service: fr(t.service),
				day: ae(t.started)
			})
		}), A(V, {
			small: !0,
			onClick: () => e.past.value = null,
			children: J("past.back")
		})]
	}), A(mu, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function mu({ session: e, through: t }) {
	let n = C(null), r = C("");
	return H(() => (lr(e, t).then((e) => n.value = e, (e) => r.value = e instanceof pt ? me(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? A(na, {
		model: n.value,
		describe: du
	}) : A("p", {
		class: "roll waits",
		role: "status",
		children: r.value || J("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var hu = (e) => JSON.parse(e);
function gu({ name: e }) {
	return A("p", {
		class: "row grow",
		children: [A(ti, {}), A("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function _u({ file: e }) {
	return e.value ? A("div", {
		class: "row attached",
		children: [A(gu, { name: hu(e.value)[1] }), A(V, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: I,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ed = {
	choices: 5,
	letters: 24
};
function td(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ed.choices && n.every((e) => e.length <= ed.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function nd({ shown: e, lines: t, isOpen: n }) {
	let r = td(e.value, t.value);
	return !r && !n.value ? null : A("div", {
		class: "beside",
		children: [e.value && r ? A(re, { content: r }) : A("textarea", {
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
		}), A(V, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: I,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var rd = "responses";
function id({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = z(null), a = e.found.value, o = e.at.value;
	if (H(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return A("div", {
		class: "responses",
		children: [A("div", {
			id: rd,
			ref: i,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [a.map((t, n) => A("div", {
				id: `${rd}-${n}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": n === o,
				onPointerMove: () => e.at.value = n,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [A("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), A("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && A("p", {
				class: "soft",
				children: J("responses.none")
			})]
		}), s && A(ad, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function ad({ one: { text: t, content: n, file: r }, customer: i, channel: a }) {
	let o = a?.capabilities && di(t, n, a.capabilities);
	return A("div", {
		class: "preview",
		children: [
			A("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: i })
			}),
			!o && A("div", {
				class: "message mine last",
				children: A("div", {
					class: "what",
					children: [
						A(se, {
							text: n ? e(t, n) : t,
							markdown: !a
						}),
						n && A(re, { content: n }),
						r && A(gu, { name: r })
					]
				})
			}),
			a && A(mi, {
				channel: a,
				text: t,
				content: n,
				hasFile: !!r
			}),
			A("p", {
				class: "small-text soft how",
				children: [
					A("kbd", { children: "↑" }),
					" ",
					A("kbd", { children: "↓" }),
					" ",
					J("commands.choose"),
					" ",
					A("kbd", { children: "Enter" }),
					" ",
					J("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var od = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, sd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), cd = class {
	constructor(e) {
		k(this, "found", P(null)), k(this, "at", P(0)), k(this, "session", void 0), k(this, "typed", null), k(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await F("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function ld(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = K(() => new cd(e), [e]), o = i ? od(t.value) : null;
	return H(() => a.look(o), [a, o]), K(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(od(t.peek()));
			let i = await a.take();
			i && (t.value = sd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || od(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (de(n)) e ? o = !0 : s();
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
function ud({ desk: t, one: n, name: r, channel: i }) {
	let { audience: a } = n.facts.value, o = a !== "all", s = o ? "staff" : n.to.value, c = s === "staff", l = h(r), d = C(!1), f = n.draft(s), [p, m, g] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: _, take: y, onKey: b } = ld(n.session, {
		text: f,
		shown: p,
		file: g,
		isOn: !c
	}), x = _.found.value, S = n.draft("quote"), ee = si(i), w = c ? null : ee, T = i?.templates.length && !c ? () => n.dialog.value = "template" : void 0, E = c ? void 0 : td(p.value, m.value), ne = n.canPark && !c && !w, re = z(!1), ie = () => {
		re.current = !0, document.querySelector("#write")?.form?.requestSubmit(), re.current = !1;
	};
	return dt(() => {
		o && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [o, f.value]), A("div", {
		class: "writes",
		children: [
			w && A(ui, {
				obstacle: w,
				onTemplate: T
			}),
			x && A(id, {
				finder: _,
				customer: l,
				channel: i,
				onTake: () => void y()
			}),
			A(te, {
				id: "write",
				class: c ? "whispers" : "",
				draft: f,
				onKey: (e) => b(e) ? !0 : w && de(e) ? (e.preventDefault(), !0) : !ne || e.isComposing || no(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), ie(), !0),
				list: x?.length ? {
					id: rd,
					row: `${rd}-${_.at.value}`
				} : void 0,
				disabled: w === "optedOut",
				focus: t.wantsToWrite,
				hint: c ? J("write.whisperHint", { name: l }) : v("write.hint"),
				onSend: (t) => {
					n.fresh.value = void 0;
					let r = S.value && !c ? { reply_to: Number(S.value) } : {}, i = n.model.send(function(t, n) {
						return !n || !["quick_replies", "list"].includes(n.type) || e(t, n) !== t ? t : `${t}
${nn(n.items.map(({ title: e = "" }) => e))}`;
					}(t, E), {
						audience: s,
						...r,
						...E ? { content: E } : {}
					});
					c || (g.value && n.model.files?.addFromResponse(...hu(g.value)), re.current && n.parkAfter(i), S.value = "", g.value = "", p.value = "", m.value = "", d.value = !1);
				},
				onTyping: (e) => {
					c || t.socket.send({
						op: "typing",
						session: n.session,
						on: e
					});
				},
				before: A(W, { children: [A("div", {
					class: "row",
					children: [
						A("fieldset", {
							class: "switch",
							children: [
								A("legend", {
									class: "unseen",
									children: J("write.to")
								}),
								!o && A(dd, {
									one: n,
									to: "all",
									label: J("write.toCustomer", { name: l })
								}),
								A(dd, {
									one: n,
									to: "staff",
									label: J("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						A("span", { class: "grow" }),
						c && A("span", {
							class: "small-text soft cut",
							children: J("write.unseen", { name: l })
						})
					]
				}), S.value && !c && A("div", {
					class: "row quoting",
					children: [A(ea, {
						model: n.model,
						seq: Number(S.value)
					}), A(V, {
						bare: !0,
						small: !0,
						icon: I,
						iconLabel: fi("quote.drop"),
						onClick: () => S.value = ""
					})]
				})] }),
				after: A(W, { children: [
					!c && A(nd, {
						shown: p,
						lines: m,
						isOpen: d
					}),
					!c && A(_u, { file: g }),
					i && !c && !w && A(W, { children: [A(mi, {
						channel: i,
						text: f.value,
						content: E,
						hasFile: g.value !== ""
					}), A(_i, {
						channel: i,
						text: f.value,
						content: E
					})] }),
					A("div", {
						class: "row",
						children: [
							!w && A(hn, {
								model: n.model,
								audience: s,
								low: !0
							}),
							!c && w !== "optedOut" && A(W, { children: [A(V, {
								bare: !0,
								small: !0,
								icon: oi,
								onClick: () => {
									x || (f.value += f.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: J("responses.open")
							}), A(V, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: u,
								"aria-pressed": d.value,
								onClick: () => d.value = !d.value
							})] }),
							T && !w && A(V, {
								bare: !0,
								small: !0,
								icon: ti,
								iconLabel: fi("template.title"),
								onClick: T
							}),
							A("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !ne && !w && J(c ? "write.back" : "write.how", { key: X("whisper") })
							}),
							ne && A(V, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: X("sendAndPark"),
								onClick: ie,
								children: A("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							A(V, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: w !== null,
								children: [
									c ? J("write.whisper") : v("write.send"),
									" ",
									A(fe, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && n.dialog.value === "template" && A(li, {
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
function dd({ one: e, to: t, label: n, isOnly: r }) {
	return A("label", { children: [
		A("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && A(c, { size: "small" }),
		A("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var fd = {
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
}, pd = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? fl(e) : me(e);
function md(e) {
	let t = fd[e.frame.op];
	return hi(e) ?? (t ? J(t) : e.frame.op);
}
var hd = "conversation-tags";
function gd({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: c, invitedAs: u, thread: d, audience: f } = t.facts.value, p = gi(i), m = c === "open" && f === "all", h = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, g = Y(a), _ = Z(t.facts.value), v = () => t.dialog.value = null, y = e.order.value.waiting.length, b = [o && fr(o), s && R(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return A("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: g }),
		children: [
			A("header", { children: [
				n && A(V, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": J("sheet.back", { count: y }),
					onClick: n,
					children: [
						A(S, { class: "back-arrow" }),
						" ",
						y || ""
					]
				}),
				A("h2", {
					class: "cut",
					dir: "auto",
					children: g
				}),
				A(q, { channel: t.facts.value.channel }),
				A("span", {
					class: "soft cut grow",
					children: b.join(", ")
				}),
				_ && B() && A(V, {
					bare: !0,
					small: !0,
					icon: dn,
					title: J("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: A("span", {
						class: "word extra",
						children: J("invite.go")
					})
				}),
				_ && A(gc, { one: t }),
				t.canPark && A(V, {
					bare: !0,
					small: !0,
					icon: ge,
					title: J("park.long"),
					onClick: () => t.dialog.value = "park",
					children: A("span", {
						class: "word extra",
						children: J("park.go")
					})
				}),
				c === "open" && u && A(V, {
					small: !0,
					onClick: () => t.leave(),
					children: J(`colleague.leave.${u}`)
				}),
				c === "open" && !u && A(fu, {
					one: t,
					isServing: _
				}),
				A(V, {
					small: !0,
					class: "fold",
					icon: nt,
					onClick: r,
					children: J("person.title")
				})
			] }),
			A(_d, { one: t }),
			d && A(cu, {
				one: t,
				thread: d
			}),
			t.past.value ? A(pu, {
				one: t,
				past: t.past.value
			}) : A(na, {
				model: i,
				describe: du,
				canWrite: m,
				onQuote: m && p?.capabilities?.quotes ? h : void 0,
				unread: t.fresh.value,
				children: [
					A(pe, { model: i }),
					A(l, {
						model: i,
						explain: pd,
						describeWrite: md,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => A(tf, {
							one: t,
							entry: e
						})
					}),
					A(oe, { model: i })
				]
			}),
			A(nf, { one: t }),
			c === "open" ? A(ud, {
				desk: e,
				one: t,
				name: g,
				channel: p
			}) : A(lu, {
				desk: e,
				one: t,
				name: g,
				onFinish: r
			}),
			_ && t.dialog.value === "invite" && A(gl, {
				one: t,
				onClose: v
			}),
			_ && t.dialog.value === "park" && A(au, {
				one: t,
				onClose: v
			})
		]
	});
}
function _d({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return A(mr, {
		id: hd,
		label: J("tags.title"),
		addLabel: J("tags.add"),
		tags: t,
		available: ue(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var ef = [
	410,
	413,
	422
];
function tf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !ef.includes(a?.status ?? 0) ? A(V, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: J("pending.again")
	}) : n !== "sending" || r ? null : A(V, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: J("pending.back")
	}) : null;
}
function nf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - j.value) / 1e3) : 0;
	return at.value ? n === "open" ? co(e.facts.value) ? A("p", {
		class: "notice overdue",
		children: [A(cr, {}), J("sheet.overdue", { name: h(Y(o)) })]
	}) : t ? A("p", {
		class: "notice",
		children: J("sheet.closes", { time: x(s) })
	}) : r.get(a)?.away ? A("p", {
		class: "notice quiet",
		children: [A(c, {}), J("sheet.away", { name: h(Y(o)) })]
	}) : null : null : A("p", {
		class: "notice",
		role: "status",
		children: [A(i, {}), A("span", { children: [
			A("b", { children: J("lost.since", { time: ie(ee.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function rf(e) {
	let { value: t } = e.facts, n = Z(t) && B(), r = (t.phase === "open" || t.phase === "wrap-up") && ue(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: J("invite.long"),
			icon: dn,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: J("park.long"),
			icon: ge,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: J("tags.add"),
			icon: et,
			key: "tag",
			run: () => on("conversation-tags")
		},
		...i.flatMap((t) => tl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: mn
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function af(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: J(t, { name: Y(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", ge)), ...al(e).map(n("pull.takeWhom", ln))];
}
// src/desk/commands/commands.ts
var of = () => document.getElementById("write")?.focus();
function sf(e, t) {
	return [
		...cf(e, t),
		...lf(e, t),
		...uf(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !B() || pi(G.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: fi("new.title"),
				icon: _n,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...af(e)
	];
}
function cf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = Z(n.facts.value);
	return [
		i && {
			group: "here",
			label: J("transfer.long"),
			icon: y,
			key: "transfer",
			run: () => on("transfer")
		},
		i && {
			group: "here",
			label: J("write.toColleagues"),
			icon: c,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), of();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: an,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${_c} [name="disposition"]`), n = document.getElementById(_c)?.contains(document.activeElement);
				n ? document.querySelector(`#${_c}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...rf(n),
		i && {
			group: "here",
			label: J("more.close"),
			icon: I,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: J(i ? "more.leave" : "more.leaveCoaching"),
			icon: ft,
			run: () => n.leave()
		},
		{
			group: "here",
			label: J("person.long"),
			icon: nt,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: J("done.close"),
			icon: I,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function lf(e, t) {
	let [n] = e.offers.value, r = Y(n?.nick);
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
			icon: I,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: ln,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...cc().map((t) => ({
			group: "self",
			label: `${J("own.notReady")}: ${sc(t)}`,
			icon: ln,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(nc).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: ir,
			run: () => function(e) {
				$.value = e, tc.set("loudness", e), ps(nc[e]);
			}(e)
		})),
		{
			group: "self",
			label: J("keys.title"),
			icon: u,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: J("own.signOut"),
			icon: fe,
			run: () => void lt()
		}
	].filter((e) => e !== !1);
}
function uf(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${Y(n)}${i}`,
			icon: w,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: J("keys.next"),
			icon: ei,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: J("keys.previous"),
			icon: g,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function df({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: of,
		part: ff
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = sf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function ff() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var pf = {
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
function mf(e) {
	return e === "park" || e === "sendAndPark" ? G.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? ue().length > 0 : e !== "invite" || B();
}
function hf({ onClose: e }) {
	let t = C(null), n = C(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : to(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && _a(r, i) ? "" : J(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return A(or, {
		label: J("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			A("h2", { children: J("keys.title") }),
			A("dl", { children: Object.keys(pa).filter(mf).map((e) => A("div", { children: [A("dt", { children: J(pf[e]) }), A("dd", { children: ma.includes(e) ? A("kbd", { children: X(e) }) : A("button", {
				type: "button",
				"aria-label": J("keys.change", {
					command: J(pf[e]),
					key: X(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: A("kbd", { children: t.value === e ? J("keys.press") : X(e) })
			}) })] }, e)) }),
			A("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			A("div", {
				class: "row",
				children: [A("span", {
					class: "grow small-text soft",
					children: J("keys.how")
				}), A(V, {
					onClick: e,
					children: J("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var gf = [
	"here",
	"self",
	"others",
	"contacts"
], _f = {
	all: 8,
	found: 12
};
function ep(e, t) {
	let n = er(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = er(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function tp({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = C(""), a = C(0), o = z(null), { contacts: s } = la(B() ? i.value : ""), c = s.map((e) => ({
		group: "contacts",
		label: oa(e),
		detail: da(e),
		icon: mn,
		run: () => n(e)
	})), l = [...ep(e, i.value), ...c], u = J(B() ? "commands.findContacts" : "commands.find"), d = gf.map((e) => ({
		group: e,
		rows: l.filter((t) => t.group === e).slice(0, i.value ? _f.found : _f.all)
	})).filter(({ rows: e }) => e.length), f = d.flatMap((e) => e.rows), p = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return H(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), A(or, {
		label: J("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			A("div", {
				class: "ask",
				children: [
					A(ne, {}),
					A("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": f.length ? `command-${a.value}` : void 0,
						"aria-label": u,
						placeholder: u,
						onInput: ({ currentTarget: e }) => {
							i.value = e.value, a.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) a.value = (a.value + t + f.length) % Math.max(1, f.length);
							else if (e.key === "Enter" && !e.isComposing) p(f[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					A("kbd", { children: "Esc" })
				]
			}),
			A("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": J("commands.title"),
				class: "found",
				children: [d.map(({ group: e, rows: n }) => A("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [A("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? J("commands.here", { name: t }) : J(`commands.${e}`)
					}), n.map((e) => {
						let t = f.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return A("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => p(e),
							children: [
								A(n, {}),
								A("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && A("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && A("kbd", { children: X(r) })
							]
						}, t);
					})]
				}, e)), f.length === 0 && A("p", {
					class: "group",
					children: J("commands.none")
				})]
			}),
			A("p", {
				class: "how",
				children: [A("span", { children: [
					A("kbd", { children: "↑" }),
					" ",
					A("kbd", { children: "↓" }),
					" ",
					J("commands.choose")
				] }), A("span", { children: [
					A("kbd", { children: "Enter" }),
					" ",
					J("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function np({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? A(ci, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function rp({ desk: e }) {
	return e.trouble.value ? A("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, A(V, {
			bare: !0,
			small: !0,
			icon: I,
			iconLabel: J("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function ip({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = Y(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return A("section", {
		class: "contact-section",
		children: [A("div", {
			class: "row who",
			children: [A(pr, {
				name: i,
				class: "big"
			}), A("div", {
				class: "grow",
				children: [A("h2", {
					dir: "auto",
					children: i
				}), A(ap, { facts: e.facts.value })]
			})]
		}), A("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => A(ua, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function ap({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return A("p", {
		class: "small-text soft row",
		children: [n ? A(E, {
			size: "small",
			class: "proved"
		}) : A(nt, { size: "small" }), A("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: h(e) }) : J(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function op({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = aa(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? []
	};
	return A(ca, {
		contact: f,
		conversation: {
			session: d,
			name: Y(r),
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				n?.seq,
				f.profile.data.value?.version,
				o
			])
		},
		status: A(ap, { facts: t.facts.value }),
		actions: A(W, { children: [A(ta, {
			recipient: h,
			onOpen: (t) => e.newMessage.value = t
		}), !l && A(ra, {
			session: d,
			name: Y(r),
			isOnChannel: c !== "",
			revision: u
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [Object.entries(o).map(([e, t]) => A(ua, {
			name: e,
			value: t
		}, e)), p && A(sa, {
			label: J("person.previous"),
			children: [
				M(p.agent),
				", ",
				ai(p.at)
			]
		})]
	});
}
// src/desk/state/past.ts
var sp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function cp(e, t) {
	let { records: n } = await F("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && sp(t, n));
}
// src/desk/side/Earlier.tsx
var lp = 5;
function up({ one: e }) {
	let t = C([]), n = C(!1), { session: r } = e;
	if (ot(() => {
		let { contact: n, identity: i } = e.facts.value;
		!G.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || cp(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, lp);
	return A("section", { children: [
		A("h2", { children: [
			J("earlier.title"),
			" ",
			A("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		A("ul", {
			class: "past",
			children: i.map((t) => A("li", { children: A("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					A(w, { size: "small" }),
					A("span", {
						class: "cut",
						children: [fr(t.service), t.disposition && N(t.disposition)].filter(Boolean).join(", ")
					}),
					A("time", {
						dateTime: t.started,
						children: ae(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && A(V, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: J("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var dp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? J("people.you") : n.party(e)?.nick || (t ? M(t) : "");
function fp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = C(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : A("section", { children: [
		A("h2", { children: [J("notes.title"), a && !r.value && A(V, {
			bare: !0,
			small: !0,
			icon: ce,
			onClick: () => r.value = !0,
			children: J("notes.add")
		})] }),
		t.map((t) => A("div", {
			class: "saved-note",
			children: [A(se, {
				text: t.text,
				markdown: !0
			}), A("span", {
				class: "small-text soft",
				children: [
					dp(t, e),
					" ",
					o(t.at)
				]
			})]
		}, t.seq)),
		r.value && A("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [A("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": J("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), A("div", {
				class: "row",
				children: [A(V, {
					type: "submit",
					small: !0,
					children: J("notes.save")
				}), A(V, {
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
function pp({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : A("section", { children: [A("h2", { children: J("people.title") }), A("ul", {
		class: "people",
		children: [i.map((t) => A("li", {
			class: mp(t) ? "unseen-by-customer" : "",
			children: [
				A(pr, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: _t } : {}
				}),
				A("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? J("people.you") : Y(t.nick)
				}),
				A("span", {
					class: "small-text soft",
					children: hp(t, e)
				}),
				Z(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => A(nl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => A(rl, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var mp = ({ audience: e = "all" }) => e !== "all";
function hp(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : mp(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function gp({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = t.facts.value;
	return A("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			A(V, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: I,
				iconLabel: J("person.close"),
				onClick: r
			}),
			B() && i !== "taking" ? A(op, {
				desk: e,
				one: t
			}) : A(W, { children: [A(ip, { one: t }), !B() && A(up, { one: t }, t.session)] }),
			A(fp, { one: t }),
			A(pp, { one: t }),
			a === "all" && !o && A(el, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && A(iu, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var _p = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, em = P(_p());
addEventListener("hashchange", () => em.value = _p());
function tm({ desk: e, session: t }) {
	H(() => rt(() => e.socket.lastReceivedAt), [e]);
	let n = C(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return A("div", {
		class: "staff desk embedded",
		children: [
			A("main", { children: [r && !i ? A("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [A(gd, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), A(gp, {
					desk: e,
					one: r,
					isOpen: n.value,
					onClose: () => n.value = !1
				})]
			}) : A("section", {
				class: "sheet wide",
				"aria-label": J("empty.title"),
				children: A("div", {
					class: "empty",
					children: i ? A("ul", {
						"aria-label": J("offer.title"),
						children: A(ao, {
							offer: i,
							rings: !0,
							onAccept: () => e.accept(i),
							onDecline: () => e.decline(i)
						})
					}) : A("p", {
						role: "status",
						children: J("embedded.notYours")
					})
				})
			}), A(rp, { desk: e })] }),
			A(np, { desk: e }),
			A("footer", {
				class: `status ${at.value ? "" : "lost"}`,
				children: [
					A("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					A("span", { class: "grow" }),
					A(nr, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function nm({ desk: e }) {
	let t = tn.value.filter(({ personal: e, own: t }) => e && !t);
	return A(W, { children: [e.workbins.listings.value.map((t) => A(rm, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && A("select", {
		class: "field colleague-workbin",
		"aria-label": J("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [A("option", {
			value: "",
			children: J("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => A("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function rm({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = hr(n);
	return A("section", {
		class: "workbin",
		"aria-label": a,
		children: [
			A("h2", { children: [
				A("b", { children: a }),
				" ",
				i.length,
				r && "+",
				" ",
				A("span", { children: J("workbin.order") })
			] }),
			A("ul", { children: i.map((t) => A(im, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && A(V, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: J("workbin.more")
			})
		]
	});
}
function im({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = Y(r), c = e.preview.value?.session === n;
	return A("li", {
		class: "takeable",
		children: [A("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				A(ge, {}),
				A("span", {
					class: "name",
					children: [
						A("b", {
							class: "cut",
							dir: "auto",
							children: s
						}),
						a && A("span", {
							class: "count",
							children: J("workbin.unread")
						}),
						A(q, {
							channel: o.channel,
							bare: !0
						})
					]
				}),
				A("span", {
					class: "time",
					children: D(i, j.value)
				})
			]
		}), A(V, {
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
var am = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function om({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var sm = {
	waiting: (e, t) => cm(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => cm(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => cm(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => cm(t.doneAt, e.doneAt)
}, cm = (e, t) => e < t ? -1 : +(e > t);
function lm(e) {
	let t = (t) => e.filter(({ facts: e }) => om(e) === t).sort((e, n) => sm[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function um(e) {
	let t;
	return O(() => {
		let n = e();
		return t = t && am.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function dm(e, t) {
	let n = new Set(am.flatMap((e) => t[e])), r = new Set(am.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var fm = 300;
function pm({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: c, invitedAs: l, channel: u } = e.facts.value, { value: d } = e.unread, p = Y(i), m = e.model.typists.value.has(c), h = a?.by === e.facts.value.customer, g = K(() => !a || h ? a?.text ?? "" : f(a.text), [a, h]), _ = t || s === "done" ? "" : e.unsent, v = _ || (m ? J("line.writes") : s === "taking" ? J("line.taking") : g), y = A("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && A("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), v]
	}), b = o && !n ? le(o) : 0, S = co(e.facts.value);
	return A("li", { children: A("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${S || b >= fm ? "hot" : b >= fm * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": S ? 1 : b / fm },
		onClick: () => r(e.session),
		children: [
			A(ia, { channel: u }),
			A("span", {
				class: "name",
				children: [
					A("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					d > 0 && A("span", {
						class: "count",
						children: [d, A("span", {
							class: "unseen",
							children: [" ", J("line.unread", { count: d })]
						})]
					}),
					A(q, {
						channel: u,
						bare: !0
					}),
					S && A("span", {
						class: "overdue",
						children: J("line.overdue")
					}),
					l && A("span", {
						class: `invited ${l}`,
						children: J(`invite.${l}`)
					}),
					n && y
				]
			}),
			A("span", {
				class: "time",
				children: o && !n ? x(b) : a && A(mm, { at: a.at })
			}),
			!n && y
		]
	}) });
}
function mm({ at: e }) {
	let t = Math.floor(le(e) / 60);
	return t < 1 ? A(W, { children: J("line.now") }) : t < 60 ? A(W, { children: J("line.minutes", { minutes: t }) }) : A(W, { children: p(e, j.value) === 0 ? o(e) : ae(e, j.value) });
}
// src/desk/list/Lines.tsx
var hm = 8e3, gm = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function _m({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = nh(e), { value: o } = e.offers;
	return A("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			A("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			A(lc, {
				desk: e,
				onCommands: t
			}),
			A("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && io(o[0], "notify.offer")
			}),
			A(eh, { desk: e }),
			A(uc, { desk: e }),
			A("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: o.map((t, n) => A(ao, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			A("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					am.map((t) => (t === "waiting" || r[t].length > 0) && A(th, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					A(ol, { desk: e }),
					A(nm, { desk: e })
				]
			})
		]
	});
}
function eh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(co).map(({ nick: e }) => J("sheet.overdue", { name: h(Y(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => J("workbin.wrote", { name: h(Y(e)) }))];
	return A("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function th({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return A("section", {
		"aria-labelledby": i,
		class: e,
		children: [A("h2", { children: [
			A("b", {
				id: i,
				children: J(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && A("span", { children: J(gm[e]) })
		] }), A("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? A(pm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function nh(e) {
	let t = C(!1), n = z(e.order.peek()), r = z(void 0), { value: i } = e.order;
	n.current = t.value ? dm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return H(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, hm), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var rh = 2, ih = ({ frame: e }) => e.op === "send" || e.op === "note";
function ah({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${h(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(ih).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, rh);
	return A(W, { children: [
		t && A("span", { children: [
			A("b", { children: n }),
			" ",
			J(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && A("span", {
			class: "cut",
			children: J("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => A("span", { children: [
			R(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: n ? x(le(n)) : ""
			}) : J("status.nobody")
		] }, e)),
		!at.value && A(W, { children: [i > 0 && A("span", { children: J("status.unsent", { count: i }) }), A("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		ls.value && $.value !== "off" && A("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function oh({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = Y(i), u = s ? J("workbin.wrote", { name: h(l) }) : J("done.parked", { due: D(o) });
	return A("section", {
		class: "sheet wide preview-sheet",
		"aria-label": J("sheet.title", { name: l }),
		children: [
			A("header", { children: [
				A("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				A(q, { channel: c.channel }),
				A("span", {
					class: "soft cut grow",
					children: fr(a)
				})
			] }),
			A(mu, { session: r }, c.last_activity),
			A("div", {
				class: "done row",
				children: [
					A("span", {
						class: "grow",
						children: n ? u : J("workbin.gone")
					}),
					n && A(V, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: J("workbin.resume")
					}),
					A(V, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: J("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function sh({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? al(e)[0], [r] = e.offers.value;
	return r ? A("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: A("div", {
			class: "empty",
			children: [
				A(ch, {}),
				A("h2", { children: io(r, "title.offer") }),
				A("p", { children: J("empty.offer", { key: X("accept") }) })
			]
		})
	}) : A("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: A("div", {
			class: "empty",
			children: [
				A(ch, {}),
				A("h2", { children: J(n ? "empty.some" : "empty.nobody") }),
				A("p", { children: J(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && A(V, {
					primary: !0,
					onClick: () => {
						rc(), e.go("ready");
					},
					children: J("own.go")
				})
			]
		})
	});
}
var ch = () => A("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		A("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		A("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		A("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		A("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		A("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), lh = 10, uh = 3e4, dh = [200, 2e3], fh = class {
	constructor() {
		k(this, "resource", new ii(() => this.read())), k(this, "listings", O(() => this.resource.data.value ?? [])), k(this, "unread", O(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), k(this, "colleague", P("")), k(this, "pages", new Map()), k(this, "timers", []), k(this, "poll", void 0);
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), uh);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = dh.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!G.peek()?.services.some((e) => e.async)) return [];
		tn.value = (await F("GET /v1/workbins", {})).workbins;
		let e = tn.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await F("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: lh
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
async function ph(e) {
	await ur() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var mh = class {
	constructor(e, n, r) {
		k(this, "session", void 0), k(this, "model", void 0), k(this, "facts", void 0), k(this, "unread", void 0), k(this, "to", P("all")), k(this, "fresh", P(void 0)), k(this, "past", P(null)), k(this, "dialog", P(null)), k(this, "store", void 0), k(this, "seen", P(0)), k(this, "next", so), this.session = e, this.store = n.store, this.model = n.socket.open(e, {
			serverStarts: r,
			onEvent: (e) => {
				this.next = lo(this.next, e, n.agent);
			}
		}), this.facts = O(() => this.model.events.value.length ? this.next : so), t(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = O(() => this.news().length);
	}
	draft(e) {
		return b(this.store, `session.${this.session}.draft.${e}`);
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
		return Z(e) && rr(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let n = this.lastShown, r = t(() => {
			this.model.outbox.value;
			let t = this.model.files?.uploads.value ?? [], i = this.model.thread.outbox.find(({ frame: t }) => t.id === e), a = i?.state === "refused" || t.some(({ error: e }) => e);
			!a && (i || t.length > 0) || queueMicrotask(() => {
				r(), !a && !this.model.thread.outbox.some(({ frame: e, state: t }) => e.op === "park" && t !== "refused") && this.park({ after: n });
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
		let { customer: e, read: t, consults: r } = this.facts.value, i = Math.max(t, this.seen.value), { value: a } = this.model.events, o = [];
		for (let t = a.length - 1; t >= 0; --t) {
			let s = a[t];
			if (!s || s.seq <= i) break;
			let c = r.some(({ consult: e }) => e < s.seq) && s.audience === "staff";
			(s.type === "attachment_pending" || n(s) !== null && !("attachment" in s)) && (s.by === e || c && !this.model.isMine(s.by)) && o.push(s.seq);
		}
		return o;
	}
}, hh = 2e3, gh = class {
	constructor() {
		k(this, "all", P([])), k(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? s.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - s.now() + hh);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, hh);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, _h = 6048e5, eg = 3e4;
function tg(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > _h && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, eg);
}
// src/desk/state/desk.ts
var ng = 10, rg = 3e3, ig = 300, ag = class {
	constructor(e, n = null) {
		k(this, "agent", void 0), k(this, "socket", void 0), k(this, "store", void 0), k(this, "conversations", P(new Map())), k(this, "own", P(null)), k(this, "wanted", P(null)), k(this, "board", P(null)), k(this, "trouble", P("")), k(this, "tab", void 0), k(this, "chosen", P(null)), k(this, "current", O(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), k(this, "order", void 0), k(this, "offered", new gh()), k(this, "offers", this.offered.all), k(this, "workbins", new fh()), k(this, "preview", P(null)), k(this, "newMessage", P(null)), k(this, "pulling", P(new Set())), k(this, "since", Date.now()), k(this, "reading", void 0), k(this, "ends", []), k(this, "only", void 0), k(this, "wantsToWrite", !1), this.only = n, this.agent = e.agent, this.store = new ri("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new ri("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = n ?? this.tab.get("chosen"), this.socket = new un(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = um(() => lm([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(t(() => this.tab.set("chosen", this.chosen.value)), t(() => this.keepFinished(this.order.value.finished)), t(() => this.read()), t(() => {
			is.value && it(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), tg(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return s.now();
	}
	get isSettled() {
		return Date.now() - this.since > rg;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		ct(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		ct(() => {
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
				await sn("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: d() }
				}), this.showAssigned(e);
			} catch (e) {
				this.trouble.value = a(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	showAssigned(e) {
		this.open(e, !0), this.choose(e);
	}
	near(e, t = !1) {
		let n = am.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: d(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await sn("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof pt && (this.trouble.value = me(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), ct(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && is.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), ig));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new mh(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: n }) {
		let r = t(() => {
			let t = n.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(n.events.value.length !== 0 || t) && queueMicrotask(() => {
				r(), t && (this.trouble.value = me(t.refusal ?? {}), n.withdraw(t), n.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), ph(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), rg);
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
		this.tab.set("finished", e.slice(0, ng));
		for (let t of e.slice(ng)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function og({ desk: e }) {
	let t = C(null), n = C(!1), r = C(null), i = C(!1), a = C(!0), { value: o } = e.current, { value: s } = e.preview, c = K(() => ({
		showCommands: () => t.value = t.value ? null : sf(e, c),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), l = tr((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return H(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : no(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), df(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), H(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), A(dr, {
		page: "",
		socket: e.socket,
		status: A(ah, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			A("main", {
				class: a.value ? "shows-list" : "",
				children: [
					A(_m, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					o ? A("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [A(gd, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => c.showPerson()
						}), A(gp, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s ? A(oh, {
						desk: e,
						entry: s
					}, s.session) : A(sh, { desk: e }),
					A(rp, { desk: e })
				]
			}),
			t.value && A(tp, {
				all: t.value,
				customer: o?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? c.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && A(fa, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: Y(o.facts.value.nick)
				} : void 0,
				actions: A(ta, {
					recipient: {
						name: r.value.names[0] ?? "",
						identifiers: r.value.identifiers
					},
					onOpen: (t) => {
						r.value = null, e.newMessage.value = t;
					}
				}),
				onOpen: ({ session: e }) => window.open(`${mt("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			A(np, { desk: e }),
			n.value && A(hf, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var sg = document.getElementById("page");
await sr(navigator.languages, r), sg && gt(A(
	// src/desk/Page.tsx
	function() {
		let e = L.value?.agent, { value: t } = em, n = K(() => L.value ? new ag(L.value, t) : null, [e, t]);
		return H(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : ic(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? A(tm, {
			desk: n,
			session: t
		}, t) : A(og, { desk: n }, e) : A(ut, {});
	},
	{}
), sg);
