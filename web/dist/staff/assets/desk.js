import { $ as e, $n as t, A as n, An as r, At as i, B as a, Bn as o, Cn as s, Ct as c, D as l, Dt as u, En as d, F as f, Fn as p, G as m, Gn as h, Gt as g, H as _, Hn as v, Ht as y, I as b, In as x, It as S, J as ee, Jn as C, Jt as w, K as te, Kt as T, L as ne, Lt as E, M as re, Mn as ie, Nn as ae, O as oe, P as se, Pn as D, Pt as ce, Q as le, Qn as O, Qt as ue, R as de, Rt as fe, Sn as k, T as pe, U as A, Un as me, Ut as he, V as ge, Vt as _e, Wn as et, Wt as tt, X as nt, Xn as rt, Xt as j, Y as it, Yn as at, Yt as ot, Z as M, Zn as st, Zt as N, _n as ct, a as lt, an as ut, ar as dt, at as ft, bn as pt, c as mt, cn as ht, cr as gt, ct as _t, d as en, dn as tn, er as P, et as nn, f as rn, fn as an, ft as on, g as sn, gn as cn, gt as F, h as ln, hn as I, ht as L, i as un, in as R, ir as z, it as dn, j as fn, jn as pn, jt as mn, k as hn, kt as gn, lt as _n, m as er, nn as B, nr as tr, nt as V, o as nr, on as rr, or as H, ot as ir, p as ar, q as or, qn as sr, qt as cr, r as lr, rn as ur, rt as U, s as dr, sn as fr, sr as W, tn as G, tr as K, tt as pr, u as mr, un as hr, ut as gr, v as _r, vt as ei, wt as ti, y as ni, yn as ri, z as ii, zn as ai, zt as oi } from "./shared.js";
import { _ as si, a as ci, c as li, d as ui, f as di, g as fi, h as pi, l as mi, m as hi, n as gi, o as _i, p as ea, r as ta, s as na, t as ra, u as ia, v as q, y as aa } from "./channels.js";
import { a as oa, c as sa, i as ca, n as la, o as ua, r as da, s as fa, t as pa } from "./contacts.js";
// src/desk/i18n.ts
var J = et({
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
}, { de: () => me(() => import("./desk-de.js"), [], import.meta.url) }), Y = (e) => e || J("customer.unknown"), ma = {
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
}, ha = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], ga = new ri("localStorage", "holdfast.desk."), _a = P(ga.get("keys") ?? {}), X = (e) => _a.value[e] ?? ma[e];
function eo(e, t) {
	let n = Object.keys(ma);
	if (t && n.some((n) => n !== e && X(n) === t)) return !1;
	let { [e]: r, ...i } = _a.value;
	return _a.value = t && t !== ma[e] ? {
		...i,
		[e]: t
	} : i, ga.set("keys", _a.value), !0;
}
var to = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function no({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = to[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ro(e) {
	let t = no(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(ma).find((e) => X(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function io({ tier: e, eligible: t, idle_s: n, levels: r }) {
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
function ao({ mode: e, from: t, nick: n }, r) {
	return e ? J(`offer.${e}`, { name: t ? h(N(t)) : J("offer.colleague") }) : J(r, { name: r === "title.offer" ? Y(n) : h(Y(n)) });
}
function oo({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: l = [], deadline: u, heard: d, mode: f, reasons: p, channel: m } = e, g = e.note || e.summary || e.first, _ = Date.parse(u), v = Math.max(0, Math.ceil((_ - M.value) / 1e3)), y = Y(i), b = [a && fr(a), R(o)].filter((e, t, n) => e && n.indexOf(e) === t), S = l.map(N).join(", "), ee = j("span", {
		class: "left",
		children: [v, j("span", {
			class: "unseen",
			children: [" ", J("offer.left")]
		})]
	}), C = j("div", {
		class: "tide",
		style: { "--t": (_ - M.value) / Math.max(1, _ - d) }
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
						children: y
					}), j("p", {
						class: "row small-text soft",
						children: [m ? j(q, { channel: m }) : j(w, { size: "small" }), j("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), ee]
			}),
			f && j("b", { children: ao(e, "title.offer") }),
			g && j("p", {
				class: "first",
				dir: "auto",
				title: g,
				children: g
			}),
			c && j("p", {
				class: "small-text",
				children: J("offer.afterwards")
			}),
			!c && !f && (s || S) && j("p", {
				class: "small-text soft",
				children: [
					s && J("offer.waits", { time: x(le(s)) }),
					" ",
					S && J("offer.before", { names: h(S) })
				]
			}),
			p && !f && j("p", {
				class: "small-text soft why-me",
				children: [
					j("b", { children: J("why.title") }),
					" ",
					io(p)
				]
			}),
			j("div", {
				class: "row",
				children: [j(V, {
					primary: !0,
					class: "grow",
					onClick: n,
					children: [
						J("offer.accept"),
						" ",
						j("kbd", { children: X("accept") })
					]
				}), j(V, {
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
				title: [b.join(", "), g].filter(Boolean).join("\n"),
				children: f ? `${J(`invite.${f}`)}: ${y}` : y
			}),
			j(q, {
				channel: m,
				bare: !0
			}),
			ee,
			j(V, {
				small: !0,
				"aria-label": J("offer.acceptWhom", { name: y }),
				onClick: n,
				children: J("offer.accept")
			}),
			j(V, {
				bare: !0,
				small: !0,
				iconLabel: J("offer.declineWhom", { name: y }),
				icon: F,
				onClick: r
			}),
			C
		]
	});
}
function so(e, t, n) {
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
var co = {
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, lo = (e) => e.overdue !== null && Z(e);
function uo(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, channel: n = "", contact: r = {}, data: i = {}, identity: a = "", unit: o = "", thread: s = "" } = t;
			return {
				...co,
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
		case "joined": return go(e, t.party, n);
		case "left": return _o(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: rs(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return es(e, t);
		case "notice": return ns(e, t);
		case "attachment_pending": return es(e, {
			...t,
			type: "message",
			text: t.name ?? ""
		});
		case "message_edited": return po(e, t.of, t.text);
		case "message_deleted": return po(e, t.of, "");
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
			data: is(e.data, t.set, t.removed)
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
		case "assigned": return mo(e, t, n);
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
			return t.agent === n ? fo(r, t.at) : r;
		}
		case "stopped": return fo(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return ho(e, t, n);
		default: return t.type, e;
	}
}
var fo = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
}, po = (e, t, n) => e.last && e.last.seq === t ? {
	...e,
	last: {
		...e.last,
		text: n
	}
} : e;
function mo(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function ho(e, t, n) {
	let r = {
		...e,
		...so(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? fo(r, t.at) : r;
}
function go(e, t, n) {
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
function _o(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? fo(o, r) : o;
}
function es(e, t) {
	let n = ts(e, t);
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
function ts(e, { seq: t, by: n = 0, text: r, at: i, audience: a, external: o }) {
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
function ns(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file" && t.attachment) return e.last?.text ? e : po(e, t.attachment, t.name);
	if (t.kind === "file") return es(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return fn(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = rs(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function rs(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function is(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var as = P(document.hasFocus()), os = () => {
	as.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, os);
document.addEventListener("visibilitychange", os);
// src/desk/alarm/bell.ts
var ss = 3, cs = 120, ls = [[659, 0], [880, .16]], us = P(!1), Q = null;
function ds() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		us.value = !1;
	}), us.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function fs(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function ps(e, t) {
	ds();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), cs); i += ss) for (let [e, a] of ls) r.push(fs(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ms(e) {
	ds(), fs(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var hs = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${ot}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, gs = {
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
}, tc = 1e4, nc = new ri("localStorage", "holdfast.desk."), rc = {
	off: 0,
	low: .06,
	full: .25
}, $ = P(nc.get("loudness") ?? "full");
function ic() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ac(e) {
	let n = new ec(e.agent), r = new Map(), i = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ds, { signal: i.signal });
	let a = (t) => {
		let r = (Date.parse(t.deadline) - e.time()) / 1e3, i = n.isFirst ? ps(r, rc[$.peek()]) : () => {}, a = n.isFirst && !n.isLookedAt ? oc(t) : null;
		return () => {
			i(), a?.close();
		};
	}, o = t(() => {
		let t = e.offers.value;
		for (let e of t) r.has(e.reservation) || r.set(e.reservation, a(e));
		for (let [e, n] of r) t.some((t) => t.reservation === e) || (n(), r.delete(e));
	}), s = O(() => [...e.conversations.value.values()].filter((t) => !as.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), c = s.peek(), l = 0, u = t(() => {
		let t = s.value;
		t > c && e.isSettled && n.isFirst && Date.now() - l > tc && (l = Date.now(), ms(rc[$.peek()])), c = t;
	}), d = O(() => [...e.conversations.value.values()].filter(({ facts: e }) => lo(e.value)).length), f = d.peek(), p = t(() => {
		d.value > f && e.isSettled && n.isFirst && ms(rc[$.peek()]), f = d.value;
	}), m = t(() => {
		let [t] = e.offers.value;
		if (t) return _s("rings", ao(t, "title.offer"));
		let n = s.value;
		_s(n ? "unread" : "calm", n ? J("title.unread", { count: n }) : J("title.calm"));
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
function oc(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = ao(e, "notify.offer");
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
var sc = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function cc(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? J(t[e]) : e;
}
var lc = () => G.value?.reasons.length ? G.value.reasons : sc;
function uc({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? J("own.ready") : J("own.notReady")}${!i && n?.reason && !r ? `: ${cc(n.reason)}` : ""}`;
	return j("header", { children: [
		j("span", {
			class: "own",
			children: [j(V, {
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
			}), j(ln, {
				label: J("own.menu"),
				icon: ei,
				children: [j(V, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: J("own.ready")
				}), lc().map((t) => j(V, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						J("own.notReady"),
						": ",
						cc(t)
					]
				}, t))]
			})]
		}),
		j("span", { class: "grow" }),
		j(V, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: E,
			onClick: t,
			children: [j("span", {
				class: "unseen",
				children: J("commands.title")
			}), j("kbd", { children: X("commands") })]
		})
	] });
}
function dc({ desk: e }) {
	let { state: t, reason: n } = e.own.value ?? {};
	return t !== "not_ready" || n !== "no_answer" ? null : j("div", {
		class: "no-answer",
		role: "alert",
		children: [j("p", { children: J("own.noAnswer") }), j(V, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: J("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var fc = "agent ", pc = "queue ", mc = "step ";
function hc(e) {
	let { value: t } = G;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: pc + e,
		label: R(e),
		group: J("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== I.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: fc + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(R).join(", ")].filter(Boolean).join(" · "),
		group: J("transfer.colleague")
	})), i = (rr(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: mc + e,
		label: t,
		group: J("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var gc = "transfer";
function _c({ one: e }) {
	let t = C(""), n = C(""), r = e.draft("transfer"), i = C(!0), a = hc(e.facts.value.service), o = a.some(({ value: e }) => e.startsWith(mc)), s = (o) => {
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
			return e.startsWith(mc) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(fc) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, i.value);
		e.forget("transfer"), r.value.trim() && e.model.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", o.closest("[popover]")?.hidePopover();
	};
	return j(ln, {
		id: gc,
		label: J("transfer.go"),
		icon: y,
		worded: !0,
		form: !0,
		children: j("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				!G.value && j(U, {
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
				j(en, {
					name: "target",
					label: J(o ? "transfer.toOrStep" : G.value ? "transfer.to" : "transfer.name"),
					choices: a,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				ar(a, t.value)?.value.startsWith(mc) && j("label", {
					class: "row",
					children: [j("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), J("transfer.return")]
				}),
				j(U, {
					label: J("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				j(V, {
					type: "submit",
					primary: !0,
					children: J("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var el = "finish";
function tl({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = C(""), a = function(e) {
		return (G.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: ut(e)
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
	return j("section", {
		hidden: t,
		children: [j("h2", { children: J("finish.title") }), j("form", {
			id: el,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				j(en, {
					name: "disposition",
					label: J("finish.result"),
					choices: a,
					text: o.value,
					hint: r && ut(r),
					onText: (e) => {
						o.value = e, i.value = "";
					},
					trouble: i.value
				}),
				j(U, {
					label: J("finish.note"),
					name: "note",
					lines: 2,
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value
				}),
				j(V, {
					type: "submit",
					icon: on,
					disabled: c,
					children: [
						c ? v("talk.sending") : J("finish.go"),
						" ",
						j("kbd", { children: X("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function nl(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: J(`colleague.${e}Whom`, { name: N(r) }),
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
function rl({ one: e, consult: t }) {
	let n = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return j("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": N(t.agent),
		children: nl(e, t).map(({ name: e, label: t, run: r }) => j(V, {
			small: !0,
			title: t,
			disabled: n,
			onClick: r,
			children: J(`colleague.${e}`)
		}, e))
	});
}
function il({ one: e, consult: { consult: t, mode: n, target: r } }) {
	let i = ni(r);
	return j("li", { children: [
		j(pr, { icon: L }),
		j("span", {
			class: "grow cut",
			children: i
		}),
		j("span", {
			class: "small-text soft",
			children: J(`people.invited.${n}`)
		}),
		Z(e.facts.value) && j(V, {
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
var al = 10;
function ol(e) {
	let t = G.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function sl({ desk: e }) {
	let t = ol(e);
	return j(W, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = J("pull.title", { queue: R(n) });
		return j("section", {
			"aria-label": i,
			children: [j("h2", { children: [
				j("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && j("span", { children: J("list.longest") })
			] }), j("ul", { children: r.slice(0, al).map((t) => j(cl, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function cl({ desk: e, row: { session: t, nick: n, since: r, overdue: i, channel: a } }) {
	let o = Y(n);
	return j("li", {
		class: "takeable",
		children: [j("div", {
			class: `line brief ${i ? "hot" : ""}`,
			children: [
				j(L, {}),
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
					children: x(le(r))
				})
			]
		}), j(V, {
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
var ll = ({ state: e }) => e === "signed_out";
function ul(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !ll(e)).map(dl),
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
		...a.filter(ll).map(dl)
	];
}
function dl(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [ht(r), i.map(R).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: fl(e),
		disabled: ll(e)
	};
}
function fl({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? J("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${J(e === "ready" ? "own.ready" : "own.notReady")} · ${J("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function pl(e) {
	return e.code === "not_signed_in" ? J("invite.notSignedIn") : e.code === "at_capacity" ? J("invite.atCapacity") : A(e);
}
// src/desk/collaboration/InviteDialog.tsx
var ml = ["consult", "conference"], hl = 50, gl = 3e3;
function _l({ one: e, onClose: t }) {
	let n = C(""), r = C(""), i = C("consult"), a = e.draft("invite"), { busy: o, error: s, run: c } = ge(pl);
	H(() => {
		ur();
		let e = setInterval(ur, gl);
		return () => clearInterval(e);
	}, []);
	let l = e.facts.value, u = rn(ul(G.value, l, I.value?.agent ?? ""), n.value).slice(0, hl), f = u.filter(({ disabled: e }) => !e), p = f.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? f[0] : void 0), g = async ({ target: n }) => {
		let r = {
			id: d(),
			...n,
			mode: i.value,
			...a.value.trim() ? { note: a.value.trim() } : {}
		};
		await c(() => cn("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (a.value = "", t());
	};
	return j(m, {
		title: J("invite.long"),
		action: J("invite.go"),
		disabled: !p || o.value,
		error: s.value,
		onSubmit: () => p && void g(p),
		onClose: t,
		children: [
			j(U, {
				label: J("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			j("fieldset", {
				class: "options",
				children: [j("legend", {
					class: "unseen",
					children: J("invite.whom")
				}), j("div", {
					class: "scrolls",
					children: [u.map((e) => j(te, {
						name: "invitee",
						value: e.value,
						checked: e === p,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), u.length === 0 && j("p", {
						class: "soft",
						children: pn("choose.none")
					})]
				})]
			}),
			j("fieldset", {
				class: "options",
				children: [j("legend", { children: J("invite.mode") }), ml.map((e) => j(te, {
					name: "mode",
					value: e,
					checked: i.value === e,
					detail: J(`invite.${e}Hint`, { name: h(Y(l.nick)) }),
					onSelect: () => i.value = e,
					children: J(`invite.${e}`)
				}, e))]
			}),
			j(U, {
				label: J("invite.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var eu = 36e5, tu = 8, nu = 720 * eu;
function ru(e) {
	let t = new Date(e + 2 * eu - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(tu, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var iu = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function au({ one: e }) {
	let t = e.isPending("park");
	return j("section", {
		class: "park",
		"aria-label": J("park.go"),
		children: [j("p", {
			class: "small-text soft",
			children: J("park.hint")
		}), j("div", {
			class: "row",
			children: [ru(M.value).slice(0, 2).map((n, r) => j(V, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": J("park.until", { due: D(n, M.value) }),
				onClick: () => e.park({ due: new Date(n).toISOString() }),
				children: D(n, M.value)
			}, r)), j(V, {
				small: !0,
				icon: gr,
				iconLabel: J("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function ou({ one: e, onClose: t }) {
	let n = K(() => s.now(), []), r = (rr(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, i = C(iu(n + r)), a = e.draft("park"), o = tn.value.map(({ workbin: e }) => ({
		value: e,
		label: hr(e)
	}));
	return j(m, {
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
			j(U, {
				label: J("park.due"),
				type: "datetime-local",
				required: !0,
				min: iu(n + 6e4),
				max: iu(n + nu),
				value: i.value,
				onInput: ({ currentTarget: e }) => i.value = e.value
			}),
			j("div", {
				class: "row presets",
				children: ru(n).map((e, t) => j(V, {
					small: !0,
					onClick: () => i.value = iu(e),
					children: D(e, n)
				}, t))
			}),
			o.length > 0 && j(U, {
				label: J("park.workbin"),
				name: "workbin",
				choices: o
			}),
			j(U, {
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
			j(U, {
				label: J("park.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var su = 5;
async function cu(e, t) {
	let n = [], r = "";
	for (let i = 0; i < su && (i === 0 || r); i += 1) {
		let i = await an("GET /v1/threads/{thread}", {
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
function lu({ one: e, thread: t }) {
	let { data: n } = _(() => cu(t, e.session), e.session);
	return n.value?.length ? j("nav", {
		class: "thread row",
		"aria-label": J("thread.title"),
		children: [j("span", {
			class: "small-text soft",
			children: J("thread.title")
		}), n.value.map((t) => j(V, {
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
function uu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i } = t.facts.value;
	return i === "taking" ? j("p", {
		class: "done",
		children: J("done.taking", { name: h(n) })
	}) : i === "wrap-up" ? j("div", {
		class: "done row",
		children: [j("span", {
			class: "grow",
			children: J("done.file")
		}), j(V, {
			primary: !0,
			class: "fold",
			onClick: r,
			children: J("finish.go")
		})]
	}) : j(du, {
		desk: e,
		one: t
	});
}
function du({ desk: e, one: { session: t, facts: n } }) {
	let { disposition: r, parked: i, nick: a } = n.value, o = e.workbins.find(t)?.unread, s = r ? J("done.as", { result: h(ut(r)) }) : J("done.done"), c = z(null);
	H(() => {
		document.activeElement === document.body && c.current?.querySelector("button")?.focus();
	}, []);
	let l = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return j("div", {
		ref: c,
		class: "done row",
		children: [
			j("span", {
				class: "grow",
				children: i ? J("done.parked", { due: D(i.due) }) : o ? J("workbin.wrote", { name: h(Y(a)) }) : s
			}),
			l && j(V, {
				primary: !0,
				onClick: () => e.choose(l.session),
				children: J("done.next", { name: h(Y(l.facts.value.nick)) })
			}),
			j(V, {
				onClick: () => e.close(t),
				children: J("done.close")
			}),
			(i || o) && j(V, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: J("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var fu = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : _r(e, t);
		case "concluded": return e.agent === I.value?.agent ? null : _r(e, t);
		case "disposition": return _r({
			...e,
			code: ut(e.code)
		}, t);
		default: return _r(e, t);
	}
};
// src/desk/sheet/More.tsx
function pu({ one: e, isServing: t }) {
	return j(ln, {
		label: J("more.title"),
		icon: gn,
		children: [t && j(V, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: J("more.close")
		}), j(V, {
			bare: !0,
			onClick: () => e.leave(),
			children: J(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function mu({ one: e, past: t }) {
	return j(W, { children: [j("p", {
		class: "notice quiet",
		children: [j("span", {
			class: "grow",
			children: J("past.title", {
				service: fr(t.service),
				day: ae(t.started)
			})
		}), j(V, {
			small: !0,
			onClick: () => e.past.value = null,
			children: J("past.back")
		})]
	}), j(hu, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function hu({ session: e, through: t }) {
	let n = C(null), r = C("");
	return H(() => (lr(e, t).then((e) => n.value = e, (e) => r.value = e instanceof pt ? A(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? j(ra, {
		model: n.value,
		describe: fu
	}) : j("p", {
		class: "roll waits",
		role: "status",
		children: r.value || J("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var gu = (e) => JSON.parse(e);
function _u({ name: e }) {
	return j("p", {
		class: "row grow",
		children: [j(ti, {}), j("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function ed({ file: e }) {
	return e.value ? j("div", {
		class: "row attached",
		children: [j(_u, { name: gu(e.value)[1] }), j(V, {
			bare: !0,
			small: !0,
			iconLabel: J("responses.noFile"),
			icon: F,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var td = {
	choices: 5,
	letters: 24
};
function nd(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= td.choices && n.every((e) => e.length <= td.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function rd({ shown: e, lines: t, isOpen: n }) {
	let r = nd(e.value, t.value);
	return !r && !n.value ? null : j("div", {
		class: "beside",
		children: [e.value && r ? j(re, { content: r }) : j("textarea", {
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
		}), j(V, {
			bare: !0,
			small: !0,
			iconLabel: J("choices.drop"),
			icon: F,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var id = "responses";
function ad({ finder: e, customer: t, channel: n, onTake: r }) {
	let i = z(null), a = e.found.value, o = e.at.value;
	if (H(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return j("div", {
		class: "responses",
		children: [j("div", {
			id,
			ref: i,
			role: "listbox",
			"aria-label": J("responses.title"),
			class: "found",
			children: [a.map((t, n) => j("div", {
				id: `${id}-${n}`,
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
		}), s && j(od, {
			one: s,
			customer: t,
			channel: n
		})]
	});
}
function od({ one: { text: t, content: n, file: r }, customer: i, channel: a }) {
	let o = a?.capabilities && si(t, n, a.capabilities);
	return j("div", {
		class: "preview",
		children: [
			j("p", {
				class: "small-text soft",
				children: J("responses.seen", { name: i })
			}),
			!o && j("div", {
				class: "message mine last",
				children: j("div", {
					class: "what",
					children: [
						j(se, {
							text: n ? e(t, n) : t,
							markdown: !a
						}),
						n && j(re, { content: n }),
						r && j(_u, { name: r })
					]
				})
			}),
			a && j(pi, {
				channel: a,
				text: t,
				content: n,
				hasFile: !!r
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
var sd = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, cd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ld = class {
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
		let { responses: t } = await an("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function ud(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = K(() => new ld(e), [e]), o = i ? sd(t.value) : null;
	return H(() => a.look(o), [a, o]), K(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(sd(t.peek()));
			let i = await a.take();
			i && (t.value = cd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || sd(t.peek()) === null || r?.length === 0) return !1;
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
function dd({ desk: t, one: n, name: r, channel: i }) {
	let { audience: a } = n.facts.value, o = a !== "all", s = o ? "staff" : n.to.value, c = s === "staff", l = h(r), d = C(!1), f = n.draft(s), [p, m, g] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: _, take: y, onKey: b } = ud(n.session, {
		text: f,
		shown: p,
		file: g,
		isOn: !c
	}), x = _.found.value, S = n.draft("quote"), ee = _i(i), w = c ? null : ee, te = i?.templates.length && !c ? () => n.dialog.value = "template" : void 0, T = c ? void 0 : nd(p.value, m.value), E = n.canPark && !c && !w, re = z(!1), ie = () => {
		re.current = !0, document.querySelector("#write")?.form?.requestSubmit(), re.current = !1;
	};
	return dt(() => {
		o && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [o, f.value]), j("div", {
		class: "writes",
		children: [
			w && j(ea, {
				obstacle: w,
				onTemplate: te
			}),
			x && j(ad, {
				finder: _,
				customer: l,
				channel: i,
				onTake: () => void y()
			}),
			j(ne, {
				id: "write",
				class: c ? "whispers" : "",
				draft: f,
				onKey: (e) => b(e) ? !0 : w && de(e) ? (e.preventDefault(), !0) : !E || e.isComposing || ro(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), ie(), !0),
				list: x?.length ? {
					id,
					row: `${id}-${_.at.value}`
				} : void 0,
				disabled: w === "optedOut",
				focus: t.wantsToWrite,
				hint: c ? J("write.whisperHint", { name: l }) : v("write.hint"),
				onSend: (t) => {
					n.fresh.value = void 0;
					let r = S.value && !c ? { reply_to: Number(S.value) } : {}, i = n.model.send(function(t, n) {
						return !n || !["quick_replies", "list"].includes(n.type) || e(t, n) !== t ? t : `${t}
${nn(n.items.map(({ title: e = "" }) => e))}`;
					}(t, T), {
						audience: s,
						...r,
						...T ? { content: T } : {}
					});
					c || (g.value && n.model.files?.addFromResponse(...gu(g.value)), re.current && n.parkAfter(i), S.value = "", g.value = "", p.value = "", m.value = "", d.value = !1);
				},
				onTyping: (e) => {
					c || t.socket.send({
						op: "typing",
						session: n.session,
						on: e
					});
				},
				before: j(W, { children: [j("div", {
					class: "row",
					children: [
						j("fieldset", {
							class: "switch",
							children: [
								j("legend", {
									class: "unseen",
									children: J("write.to")
								}),
								!o && j(fd, {
									one: n,
									to: "all",
									label: J("write.toCustomer", { name: l })
								}),
								j(fd, {
									one: n,
									to: "staff",
									label: J("write.toColleagues"),
									isOnly: o
								})
							]
						}),
						j("span", { class: "grow" }),
						c && j("span", {
							class: "small-text soft cut",
							children: J("write.unseen", { name: l })
						})
					]
				}), S.value && !c && j("div", {
					class: "row quoting",
					children: [j(ta, {
						model: n.model,
						seq: Number(S.value)
					}), j(V, {
						bare: !0,
						small: !0,
						icon: F,
						iconLabel: fi("quote.drop"),
						onClick: () => S.value = ""
					})]
				})] }),
				after: j(W, { children: [
					!c && j(rd, {
						shown: p,
						lines: m,
						isOpen: d
					}),
					!c && j(ed, { file: g }),
					i && !c && !w && j(W, { children: [j(pi, {
						channel: i,
						text: f.value,
						content: T,
						hasFile: g.value !== ""
					}), j(hi, {
						channel: i,
						text: f.value,
						content: T
					})] }),
					j("div", {
						class: "row",
						children: [
							!w && j(hn, {
								model: n.model,
								audience: s,
								low: !0
							}),
							!c && w !== "optedOut" && j(W, { children: [j(V, {
								bare: !0,
								small: !0,
								icon: oi,
								onClick: () => {
									x || (f.value += f.value ? "\n/" : "/"), document.getElementById("write")?.focus();
								},
								children: J("responses.open")
							}), j(V, {
								bare: !0,
								small: !0,
								iconLabel: J("choices.open"),
								icon: u,
								"aria-pressed": d.value,
								onClick: () => d.value = !d.value
							})] }),
							te && !w && j(V, {
								bare: !0,
								small: !0,
								icon: ti,
								iconLabel: fi("template.title"),
								onClick: te
							}),
							j("span", {
								class: "grow small-text soft cut key-hint",
								children: !o && !E && !w && J(c ? "write.back" : "write.how", { key: X("whisper") })
							}),
							E && j(V, {
								bare: !0,
								small: !0,
								class: "send-and-park",
								title: X("sendAndPark"),
								onClick: ie,
								children: j("span", {
									class: "cut",
									children: J("park.send")
								})
							}),
							j(V, {
								type: "submit",
								primary: !0,
								small: !0,
								class: "send",
								disabled: w !== null,
								children: [
									c ? J("write.whisper") : v("write.send"),
									" ",
									j(fe, { mirror: !0 })
								]
							})
						]
					})
				] })
			}),
			i && n.dialog.value === "template" && j(di, {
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
function fd({ one: e, to: t, label: n, isOnly: r }) {
	return j("label", { children: [
		j("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && j(c, { size: "small" }),
		j("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var pd = {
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
}, md = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? pl(e) : A(e);
function hd(e) {
	let t = pd[e.frame.op];
	return gi(e) ?? (t ? J(t) : e.frame.op);
}
var gd = "conversation-tags";
function _d({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: c, invitedAs: u, thread: d, audience: f } = t.facts.value, p = na(i), m = c === "open" && f === "all", h = (e) => {
		t.to.value = "all", t.draft("quote").value = String(e), document.getElementById("write")?.focus();
	}, g = Y(a), _ = Z(t.facts.value), v = () => t.dialog.value = null, y = e.order.value.waiting.length, b = [o && fr(o), s && R(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return j("section", {
		class: "sheet",
		"aria-label": J("sheet.title", { name: g }),
		children: [
			j("header", { children: [
				n && j(V, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": J("sheet.back", { count: y }),
					onClick: n,
					children: [
						j(S, { class: "back-arrow" }),
						" ",
						y || ""
					]
				}),
				j("h2", {
					class: "cut",
					dir: "auto",
					children: g
				}),
				j(q, { channel: t.facts.value.channel }),
				j("span", {
					class: "soft cut grow",
					children: b.join(", ")
				}),
				_ && B() && j(V, {
					bare: !0,
					small: !0,
					icon: dn,
					title: J("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: j("span", {
						class: "word extra",
						children: J("invite.go")
					})
				}),
				_ && j(_c, { one: t }),
				t.canPark && j(V, {
					bare: !0,
					small: !0,
					icon: he,
					title: J("park.long"),
					onClick: () => t.dialog.value = "park",
					children: j("span", {
						class: "word extra",
						children: J("park.go")
					})
				}),
				c === "open" && u && j(V, {
					small: !0,
					onClick: () => t.leave(),
					children: J(`colleague.leave.${u}`)
				}),
				c === "open" && !u && j(pu, {
					one: t,
					isServing: _
				}),
				j(V, {
					small: !0,
					class: "fold",
					icon: tt,
					onClick: r,
					children: J("person.title")
				})
			] }),
			j(ef, { one: t }),
			d && j(lu, {
				one: t,
				thread: d
			}),
			t.past.value ? j(mu, {
				one: t,
				past: t.past.value
			}) : j(ra, {
				model: i,
				describe: fu,
				canWrite: m,
				onQuote: m && p?.capabilities?.quotes ? h : void 0,
				unread: t.fresh.value,
				children: [
					j(pe, { model: i }),
					j(l, {
						model: i,
						explain: md,
						describeWrite: hd,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => j(nf, {
							one: t,
							entry: e
						})
					}),
					j(oe, { model: i })
				]
			}),
			j(rf, { one: t }),
			c === "open" ? j(dd, {
				desk: e,
				one: t,
				name: g,
				channel: p
			}) : j(uu, {
				desk: e,
				one: t,
				name: g,
				onFinish: r
			}),
			_ && t.dialog.value === "invite" && j(_l, {
				one: t,
				onClose: v
			}),
			_ && t.dialog.value === "park" && j(ou, {
				one: t,
				onClose: v
			})
		]
	});
}
function ef({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return j(mr, {
		id: gd,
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
var tf = [
	410,
	413,
	422
];
function nf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !tf.includes(a?.status ?? 0) ? j(V, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: J("pending.again")
	}) : n !== "sending" || r ? null : j(V, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: J("pending.back")
	}) : null;
}
function rf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - M.value) / 1e3) : 0;
	return it.value ? n === "open" ? lo(e.facts.value) ? j("p", {
		class: "notice overdue",
		children: [j(cr, {}), J("sheet.overdue", { name: h(Y(o)) })]
	}) : t ? j("p", {
		class: "notice",
		children: J("sheet.closes", { time: x(s) })
	}) : r.get(a)?.away ? j("p", {
		class: "notice quiet",
		children: [j(c, {}), J("sheet.away", { name: h(Y(o)) })]
	}) : null : null : j("p", {
		class: "notice",
		role: "status",
		children: [j(i, {}), j("span", { children: [
			j("b", { children: J("lost.since", { time: ie(ee.value) }) }),
			" ",
			J("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function af(e) {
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
			icon: he,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: J("tags.add"),
			icon: _e,
			key: "tag",
			run: () => sn("conversation-tags")
		},
		...i.flatMap((t) => nl(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: mn
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function of(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: J(t, { name: Y(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", he)), ...ol(e).map(n("pull.takeWhom", L))];
}
// src/desk/commands/commands.ts
var sf = () => document.getElementById("write")?.focus();
function cf(e, t) {
	return [
		...lf(e, t),
		...uf(e, t),
		...df(e),
		...function(e) {
			let t = {
				name: "",
				identifiers: []
			};
			return !B() || ia(G.value?.channels, t).length === 0 ? [] : [{
				group: "others",
				label: fi("new.title"),
				icon: _n,
				run: () => e.newMessage.value = t
			}];
		}(e),
		...of(e)
	];
}
function lf(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = Z(n.facts.value);
	return [
		i && {
			group: "here",
			label: J("transfer.long"),
			icon: y,
			key: "transfer",
			run: () => sn("transfer")
		},
		i && {
			group: "here",
			label: J("write.toColleagues"),
			icon: c,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), sf();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: J("finish.long"),
			icon: on,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${el} [name="disposition"]`), n = document.getElementById(el)?.contains(document.activeElement);
				n ? document.querySelector(`#${el}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...af(n),
		i && {
			group: "here",
			label: J("more.close"),
			icon: F,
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
			icon: tt,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: J("done.close"),
			icon: F,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function uf(e, t) {
	let [n] = e.offers.value, r = Y(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: J("offer.acceptWhom", { name: r }),
			icon: on,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: J("offer.declineWhom", { name: r }),
			icon: F,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: J("own.toggle"),
			icon: L,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...lc().map((t) => ({
			group: "self",
			label: `${J("own.notReady")}: ${cc(t)}`,
			icon: L,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(rc).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: J(`sound.${e}`),
			icon: ir,
			run: () => function(e) {
				$.value = e, nc.set("loudness", e), ms(rc[e]);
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
			run: () => void ct()
		}
	].filter((e) => e !== !1);
}
function df(e) {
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
function ff({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: sf,
		part: pf
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = cf(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function pf() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var mf = {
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
function hf(e) {
	return e === "park" || e === "sendAndPark" ? G.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? ue().length > 0 : e !== "invite" || B();
}
function gf({ onClose: e }) {
	let t = C(null), n = C(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : no(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && eo(r, i) ? "" : J(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return j(or, {
		label: J("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			j("h2", { children: J("keys.title") }),
			j("dl", { children: Object.keys(ma).filter(hf).map((e) => j("div", { children: [j("dt", { children: J(mf[e]) }), j("dd", { children: ha.includes(e) ? j("kbd", { children: X(e) }) : j("button", {
				type: "button",
				"aria-label": J("keys.change", {
					command: J(mf[e]),
					key: X(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: j("kbd", { children: t.value === e ? J("keys.press") : X(e) })
			}) })] }, e)) }),
			j("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			j("div", {
				class: "row",
				children: [j("span", {
					class: "grow small-text soft",
					children: J("keys.how")
				}), j(V, {
					onClick: e,
					children: J("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var _f = [
	"here",
	"self",
	"others",
	"contacts"
], ep = {
	all: 8,
	found: 12
};
function tp(e, t) {
	let n = er(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = er(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function np({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = C(""), a = C(0), o = z(null), { contacts: s } = ua(B() ? i.value : ""), c = s.map((e) => ({
		group: "contacts",
		label: sa(e),
		detail: fa(e),
		icon: mn,
		run: () => n(e)
	})), l = [...tp(e, i.value), ...c], u = J(B() ? "commands.findContacts" : "commands.find"), d = _f.map((e) => ({
		group: e,
		rows: l.filter((t) => t.group === e).slice(0, i.value ? ep.found : ep.all)
	})).filter(({ rows: e }) => e.length), f = d.flatMap((e) => e.rows), p = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return H(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), j(or, {
		label: J("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			j("div", {
				class: "ask",
				children: [
					j(E, {}),
					j("input", {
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
					j("kbd", { children: "Esc" })
				]
			}),
			j("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": J("commands.title"),
				class: "found",
				children: [d.map(({ group: e, rows: n }) => j("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [j("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? J("commands.here", { name: t }) : J(`commands.${e}`)
					}), n.map((e) => {
						let t = f.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return j("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => p(e),
							children: [
								j(n, {}),
								j("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && j("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && j("kbd", { children: X(r) })
							]
						}, t);
					})]
				}, e)), f.length === 0 && j("p", {
					class: "group",
					children: J("commands.none")
				})]
			}),
			j("p", {
				class: "how",
				children: [j("span", { children: [
					j("kbd", { children: "↑" }),
					" ",
					j("kbd", { children: "↓" }),
					" ",
					J("commands.choose")
				] }), j("span", { children: [
					j("kbd", { children: "Enter" }),
					" ",
					J("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/NewMessage.tsx
function rp({ desk: e }) {
	let { value: t } = e.newMessage;
	return t ? j(mi, {
		recipient: t,
		onStarted: (t) => e.showAssigned(t),
		onClose: () => e.newMessage.value = null
	}) : null;
}
// src/desk/sheet/Trouble.tsx
function ip({ desk: e }) {
	return e.trouble.value ? j("p", {
		class: "toast",
		role: "alert",
		children: [e.trouble.value, j(V, {
			bare: !0,
			small: !0,
			icon: F,
			iconLabel: J("trouble.close"),
			onClick: () => e.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function ap({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = Y(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return j("section", {
		class: "contact-section",
		children: [j("div", {
			class: "row who",
			children: [j(pr, {
				name: i,
				class: "big"
			}), j("div", {
				class: "grow",
				children: [j("h2", {
					dir: "auto",
					children: i
				}), j(op, { facts: e.facts.value })]
			})]
		}), j("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => j(da, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function op({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return j("p", {
		class: "small-text soft row",
		children: [n ? j(T, {
			size: "small",
			class: "proved"
		}) : j(tt, { size: "small" }), j("span", {
			class: "cut",
			children: e ? J("person.proved", { identity: h(e) }) : J(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function sp({ desk: e, one: t }) {
	let { link: n, nick: r, unit: i, contact: a, data: o, phase: s, channel: c, invitedAs: l, isClosed: u } = t.facts.value, { session: d } = t, f = oa(n?.contact_id ?? d, d, n?.seq), p = n?.previous, { value: m } = f.profile.data, h = c !== "" && !m && !!f.profile.problem.value, { data: g } = _(async () => h ? ci(d) : null, `${d} ${h}`), v = g.value?.address, y = v ? [{
		kind: "channel",
		scope: c,
		value: v,
		verified: !1
	}] : [], b = {
		name: m?.attributes.name ?? r,
		identifiers: m?.identifiers ?? y,
		channel: c
	};
	return j(la, {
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
		status: j(op, { facts: t.facts.value }),
		actions: j(W, { children: [j(li, {
			recipient: b,
			onOpen: (t) => e.newMessage.value = t
		}), !l && j(ui, {
			session: d,
			name: Y(r),
			isOnChannel: c !== "",
			revision: u
		})] }),
		readOnly: s === "done",
		selected: t.past.value?.session,
		onOpen: (e) => t.past.value = e,
		children: [
			v && j(da, {
				name: "channel",
				value: v
			}),
			Object.entries(o).map(([e, t]) => j(da, {
				name: e,
				value: t
			}, e)),
			p && j(ca, {
				label: J("person.previous"),
				children: [
					N(p.agent),
					", ",
					ai(p.at)
				]
			})
		]
	});
}
// src/desk/state/past.ts
var cp = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function lp(e, t) {
	let { records: n } = await an("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && cp(t, n));
}
// src/desk/side/Earlier.tsx
var up = 5;
function dp({ one: e }) {
	let t = C([]), n = C(!1), { session: r } = e;
	if (at(() => {
		let { contact: n, identity: i } = e.facts.value;
		!G.value || !i && Object.keys(n).every((e) => e === "name") || t.peek().length || lp(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, up);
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
					j(w, { size: "small" }),
					j("span", {
						class: "cut",
						children: [fr(t.service), t.disposition && ut(t.disposition)].filter(Boolean).join(", ")
					}),
					j("time", {
						dateTime: t.started,
						children: ae(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && j(V, {
			bare: !0,
			small: !0,
			onClick: () => n.value = !0,
			children: J("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var fp = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? J("people.you") : n.party(e)?.nick || (t ? N(t) : "");
function pp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = C(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : j("section", { children: [
		j("h2", { children: [J("notes.title"), a && !r.value && j(V, {
			bare: !0,
			small: !0,
			icon: ce,
			onClick: () => r.value = !0,
			children: J("notes.add")
		})] }),
		t.map((t) => j("div", {
			class: "saved-note",
			children: [j(se, {
				text: t.text,
				markdown: !0
			}), j("span", {
				class: "small-text soft",
				children: [
					fp(t, e),
					" ",
					o(t.at)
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
				children: [j(V, {
					type: "submit",
					small: !0,
					children: J("notes.save")
				}), j(V, {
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
function mp({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : j("section", { children: [j("h2", { children: J("people.title") }), j("ul", {
		class: "people",
		children: [i.map((t) => j("li", {
			class: hp(t) ? "unseen-by-customer" : "",
			children: [
				j(pr, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: _t } : {}
				}),
				j("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? J("people.you") : Y(t.nick)
				}),
				j("span", {
					class: "small-text soft",
					children: gp(t, e)
				}),
				Z(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => j(rl, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => j(il, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var hp = ({ audience: e = "all" }) => e !== "all";
function gp(e, t) {
	if (e.away) return J("people.away");
	if (t.model.typists.value.has(e.party)) return J("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? J(`people.${n.mode}`) : e.audience === "supervisors" ? J("people.watches") : hp(e) ? J("people.coaches") : e.role === "customer" ? J("people.customer") : e.party === t.facts.value.me ? J("people.youAnswer") : J(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function _p({ desk: e, one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = t.facts.value;
	return j("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": J("person.title"),
		children: [
			j(V, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: F,
				iconLabel: J("person.close"),
				onClick: r
			}),
			B() && i !== "taking" ? j(sp, {
				desk: e,
				one: t
			}) : j(W, { children: [j(ap, { one: t }), !B() && j(dp, { one: t }, t.session)] }),
			j(pp, { one: t }),
			j(mp, { one: t }),
			a === "all" && !o && j(tl, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && j(au, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var em = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, tm = P(em());
addEventListener("hashchange", () => tm.value = em());
function nm({ desk: e, session: t }) {
	H(() => nt(() => e.socket.lastReceivedAt), [e]);
	let n = C(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return j("div", {
		class: "staff desk embedded",
		children: [
			j("main", { children: [r && !i ? j("div", {
				class: "panel",
				"data-phase": r.facts.value.phase,
				"data-session": t,
				children: [j(_d, {
					desk: e,
					one: r,
					onPerson: () => n.value = !n.value
				}), j(_p, {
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
						children: j(oo, {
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
			}), j(ip, { desk: e })] }),
			j(rp, { desk: e }),
			j("footer", {
				class: `status ${it.value ? "" : "lost"}`,
				children: [
					j("h1", {
						class: "unseen",
						children: "Holdfast"
					}),
					j("span", { class: "grow" }),
					j(nr, { state: e.socket.state.value })
				]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function rm({ desk: e }) {
	let t = tn.value.filter(({ personal: e, own: t }) => e && !t);
	return j(W, { children: [e.workbins.listings.value.map((t) => j(im, {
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
function im({ desk: e, listing: t }) {
	let { workbin: n, hasMore: r } = t, i = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (i.length === 0 && n !== e.workbins.colleague.value) return null;
	let a = hr(n);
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
			j("ul", { children: i.map((t) => j(am, {
				desk: e,
				entry: t
			}, t.session)) }),
			r && j(V, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(n),
				children: J("workbin.more")
			})
		]
	});
}
function am({ desk: e, entry: t }) {
	let { session: n, nick: r, due: i, unread: a, head: o } = t, s = Y(r), c = e.preview.value?.session === n;
	return j("li", {
		class: "takeable",
		children: [j("button", {
			type: "button",
			class: `line brief ${a ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				j(he, {}),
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
					children: D(i, M.value)
				})
			]
		}), j(V, {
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
var om = [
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
		return t = t && om.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function fm(e, t) {
	let n = new Set(om.flatMap((e) => t[e])), r = new Set(om.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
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
	let { nick: i, last: a, since: o, phase: s, customer: c, invitedAs: l, channel: u } = e.facts.value, { value: d } = e.unread, p = Y(i), m = e.model.typists.value.has(c), h = a?.by === e.facts.value.customer, g = K(() => !a || h ? a?.text ?? "" : f(a.text), [a, h]), _ = t || s === "done" ? "" : e.unsent, v = _ || (m ? J("line.writes") : s === "taking" ? J("line.taking") : g), y = j("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && j("b", {
			class: "draft",
			children: [J("line.draft"), " "]
		}), v]
	}), b = o && !n ? le(o) : 0, S = lo(e.facts.value);
	return j("li", { children: j("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${S || b >= pm ? "hot" : b >= pm * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": S ? 1 : b / pm },
		onClick: () => r(e.session),
		children: [
			j(aa, { channel: u }),
			j("span", {
				class: "name",
				children: [
					j("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					d > 0 && j("span", {
						class: "count",
						children: [d, j("span", {
							class: "unseen",
							children: [" ", J("line.unread", { count: d })]
						})]
					}),
					j(q, {
						channel: u,
						bare: !0
					}),
					S && j("span", {
						class: "overdue",
						children: J("line.overdue")
					}),
					l && j("span", {
						class: `invited ${l}`,
						children: J(`invite.${l}`)
					}),
					n && y
				]
			}),
			j("span", {
				class: "time",
				children: o && !n ? x(b) : a && j(hm, { at: a.at })
			}),
			!n && y
		]
	}) });
}
function hm({ at: e }) {
	let t = Math.floor(le(e) / 60);
	return t < 1 ? j(W, { children: J("line.now") }) : t < 60 ? j(W, { children: J("line.minutes", { minutes: t }) }) : j(W, { children: p(e, M.value) === 0 ? o(e) : ae(e, M.value) });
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
	return j("aside", {
		class: "lines",
		"aria-label": J("list.title"),
		children: [
			j("h1", {
				class: "unseen",
				children: J("list.title")
			}),
			j(uc, {
				desk: e,
				onCommands: t
			}),
			j("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && ao(o[0], "notify.offer")
			}),
			j(th, { desk: e }),
			j(dc, { desk: e }),
			j("ul", {
				class: "offers",
				"aria-label": J("offer.title"),
				children: o.map((t, n) => j(oo, {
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
					om.map((t) => (t === "waiting" || r[t].length > 0) && j(nh, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					j(sl, { desk: e }),
					j(rm, { desk: e })
				]
			})
		]
	});
}
function th({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(lo).map(({ nick: e }) => J("sheet.overdue", { name: h(Y(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => J("workbin.wrote", { name: h(Y(e)) }))];
	return j("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function nh({ part: e, order: t, desk: n, onOpen: r }) {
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
			t[e].length > 1 && j("span", { children: J(_m[e]) })
		] }), j("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? j(mm, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function rh(e) {
	let t = C(!1), n = z(e.order.peek()), r = z(void 0), { value: i } = e.order;
	n.current = t.value ? fm(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return H(() => a, []), {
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
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${h(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(ah).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ih);
	return j(W, { children: [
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
			R(e),
			":",
			" ",
			t ? J("status.line", {
				count: t,
				time: n ? x(le(n)) : ""
			}) : J("status.nobody")
		] }, e)),
		!it.value && j(W, { children: [i > 0 && j("span", { children: J("status.unsent", { count: i }) }), j("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: J("status.try")
		})] }),
		us.value && $.value !== "off" && j("span", {
			class: "mute",
			children: J("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function sh({ desk: e, entry: t }) {
	let n = e.workbins.find(t.session), { session: r, nick: i, service: a, due: o, unread: s, head: c } = n ?? t, l = Y(i), u = s ? J("workbin.wrote", { name: h(l) }) : J("done.parked", { due: D(o) });
	return j("section", {
		class: "sheet wide preview-sheet",
		"aria-label": J("sheet.title", { name: l }),
		children: [
			j("header", { children: [
				j("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				j(q, { channel: c.channel }),
				j("span", {
					class: "soft cut grow",
					children: fr(a)
				})
			] }),
			j(hu, { session: r }, c.last_activity),
			j("div", {
				class: "done row",
				children: [
					j("span", {
						class: "grow",
						children: n ? u : J("workbin.gone")
					}),
					n && j(V, {
						primary: !0,
						disabled: e.pulling.value.has(r),
						onClick: () => void e.pull(r),
						children: J("workbin.resume")
					}),
					j(V, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: J("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function ch({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? ol(e)[0], [r] = e.offers.value;
	return r ? j("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: j("div", {
			class: "empty",
			children: [
				j(lh, {}),
				j("h2", { children: ao(r, "title.offer") }),
				j("p", { children: J("empty.offer", { key: X("accept") }) })
			]
		})
	}) : j("section", {
		class: "sheet wide",
		"aria-label": J("empty.title"),
		children: j("div", {
			class: "empty",
			children: [
				j(lh, {}),
				j("h2", { children: J(n ? "empty.some" : "empty.nobody") }),
				j("p", { children: J(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && j(V, {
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
var lh = () => j("svg", {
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
}), uh = 10, dh = 3e4, fh = [200, 2e3], ph = class {
	constructor() {
		k(this, "resource", new ii(() => this.read())), k(this, "listings", O(() => this.resource.data.value ?? [])), k(this, "unread", O(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), k(this, "colleague", P("")), k(this, "pages", new Map()), k(this, "timers", []), k(this, "poll", void 0);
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
		if (!G.peek()?.services.some((e) => e.async)) return [];
		tn.value = (await an("GET /v1/workbins", {})).workbins;
		let e = tn.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await an("GET /v1/workbins/{workbin}", {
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
	await ur() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var hh = class {
	constructor(e, n, r) {
		k(this, "session", void 0), k(this, "model", void 0), k(this, "facts", void 0), k(this, "unread", void 0), k(this, "to", P("all")), k(this, "fresh", P(void 0)), k(this, "past", P(null)), k(this, "dialog", P(null)), k(this, "store", void 0), k(this, "seen", P(0)), k(this, "next", co), this.session = e, this.store = n.store, this.model = n.socket.open(e, {
			serverStarts: r,
			onEvent: (e) => {
				this.next = uo(this.next, e, n.agent);
			}
		}), this.facts = O(() => this.model.events.value.length ? this.next : co), t(() => {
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
}, gh = 2e3, _h = class {
	constructor() {
		k(this, "all", P([])), k(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? s.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - s.now() + gh);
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
		k(this, "agent", void 0), k(this, "socket", void 0), k(this, "store", void 0), k(this, "conversations", P(new Map())), k(this, "own", P(null)), k(this, "wanted", P(null)), k(this, "board", P(null)), k(this, "trouble", P("")), k(this, "tab", void 0), k(this, "chosen", P(null)), k(this, "current", O(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), k(this, "order", void 0), k(this, "offered", new _h()), k(this, "offers", this.offered.all), k(this, "workbins", new ph()), k(this, "preview", P(null)), k(this, "newMessage", P(null)), k(this, "pulling", P(new Set())), k(this, "since", Date.now()), k(this, "reading", void 0), k(this, "ends", []), k(this, "only", void 0), k(this, "wantsToWrite", !1), this.only = n, this.agent = e.agent, this.store = new ri("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new ri("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = n ?? this.tab.get("chosen"), this.socket = new un(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = dm(() => um([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(t(() => this.tab.set("chosen", this.chosen.value)), t(() => this.keepFinished(this.order.value.finished)), t(() => this.read()), t(() => {
			as.value && rt(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), this.ends.push(this.chosen.subscribe((e) => void (e && ur()))), ng(this.store, () => this.conversations.value.keys());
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
		return Date.now() - this.since > ig;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		st(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		st(() => {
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
		let n = om.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			await cn("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof pt && (this.trouble.value = A(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), st(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && as.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), ag));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new hh(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: n }) {
		let r = t(() => {
			let t = n.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(n.events.value.length !== 0 || t) && queueMicrotask(() => {
				r(), t && (this.trouble.value = A(t.refusal ?? {}), n.withdraw(t), n.events.value.length === 0 && this.close(e));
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
	let t = C(null), n = C(!1), r = C(null), i = C(!1), a = C(!0), { value: o } = e.current, { value: s } = e.preview, c = K(() => ({
		showCommands: () => t.value = t.value ? null : cf(e, c),
		showKeys: () => n.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), l = tr((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return H(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ro(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), ff(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), H(() => {
		i.value = !1, a.value = o === null && s === null;
	}, [o, s]), j(dr, {
		page: "",
		socket: e.socket,
		status: j(oh, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			j("main", {
				class: a.value ? "shows-list" : "",
				children: [
					j(eh, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					o ? j("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [j(_d, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => c.showPerson()
						}), j(_p, {
							desk: e,
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : s ? j(sh, {
						desk: e,
						entry: s
					}, s.session) : j(ch, { desk: e }),
					j(ip, { desk: e })
				]
			}),
			t.value && j(np, {
				all: t.value,
				customer: o?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === o?.facts.value.link?.contact_id ? c.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && j(pa, {
				summary: r.value,
				conversation: o && e.isActive(o.session) ? {
					session: o.session,
					name: Y(o.facts.value.nick)
				} : void 0,
				actions: j(li, {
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
			j(rp, { desk: e }),
			n.value && j(gf, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var cg = document.getElementById("page");
await sr(navigator.languages, r), cg && gt(j(
	// src/desk/Page.tsx
	function() {
		let e = I.value?.agent, { value: t } = tm, n = K(() => I.value ? new og(I.value, t) : null, [e, t]);
		return H(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : ac(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? j(nm, {
			desk: n,
			session: t
		}, t) : j(sg, { desk: n }, e) : j(lt, {});
	},
	{}
), cg);
