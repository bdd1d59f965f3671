import { $ as e, A as t, At as n, B as r, Bn as i, Bt as a, C as o, Ct as s, D as c, Dn as l, Dt as u, E as d, En as f, Et as p, F as m, Fn as h, Ft as g, G as _, Gn as v, Gt as y, H as b, Hn as ee, Ht as x, I as te, In as S, It as ne, Jt as re, K as ie, Kt as ae, L as oe, Ln as C, Lt as se, M as ce, Mn as w, Mt as le, N as ue, Nn as de, Nt as et, On as tt, Ot as nt, P as rt, Pn as it, Pt as at, Q as ot, Qt as T, R as st, Rn as E, Rt as D, S as ct, St as lt, T as ut, Tn as dt, Tt as en, U as tn, Un as O, Ut as nn, V as rn, Vn as k, Vt as A, W as an, Wn as j, Wt as M, X as on, Xt as sn, Y as cn, Z as ln, Zt as un, _ as dn, _n as er, a as tr, an as nr, at as rr, b as ir, bn as ar, c as or, cn as N, ct as P, d as sr, et as F, f as cr, fn as lr, g as ur, gn as dr, gt as ei, h as ti, hn as ni, ht as ri, i as ii, it as ai, j as oi, jn as si, jt as ci, k as li, kn as I, kt as ui, l as di, ln as ea, lt as L, nn as ta, nt as na, o as ra, on as ia, ot as aa, p as oa, q as sa, qt as R, r as ca, rn as la, rt as ua, s as da, tn as z, tt as eo, u as to, ut as no, v as B, vn as ro, w as io, wn as ao, wt as oo, x as so, xn as V, xt as co, y as H, yn as U, yt as lo, z as uo, zn as W, zt as G } from "./shared.js";
import { a as es, c as ts, i as ns, n as rs, o as is, r as as, s as os, t as ss } from "./contacts.js";
// src/desk/i18n.ts
var K = tt({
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
}, { de: () => l(() => import("./desk-de.js"), [], import.meta.url) }), q = (e) => e || K("customer.unknown"), J = {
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
}, cs = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], ls = new nr("localStorage", "holdfast.desk."), us = E(ls.get("keys") ?? {}), Y = (e) => us.value[e] ?? J[e];
function ds(e, t) {
	let n = Object.keys(J);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = us.value;
	return us.value = t && t !== J[e] ? {
		...i,
		[e]: t
	} : i, ls.set("keys", us.value), !0;
}
var ec = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function tc({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ec[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function nc(e) {
	let t = tc(e);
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
function rc({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return K("why.preferred");
	let i = re(r);
	return [
		t > 1 ? K("why.first", {
			count: t,
			idle: V(n)
		}) : K("why.only"),
		i && K("why.skills", { skills: i }),
		e > 1 && K("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function X({ mode: e, from: t, nick: n }, r) {
	return e ? K(`offer.${e}`, { name: t ? I(G(t)) : K("offer.colleague") }) : K(r, { name: r === "title.offer" ? q(n) : I(q(n)) });
}
function ic({ offer: t, rings: n, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m } = t, h = t.note || t.summary || t.first, g = Date.parse(d), _ = Math.max(0, Math.ceil((g - B.value) / 1e3)), v = q(a), y = [o && R(o), M(s)].filter((e, t, n) => e && n.indexOf(e) === t), b = u.map(G).join(", "), ee = D("span", {
		class: "left",
		children: [_, D("span", {
			class: "unseen",
			children: [" ", K("offer.left")]
		})]
	}), x = D("div", {
		class: "tide",
		style: { "--t": (g - B.value) / Math.max(1, g - f) }
	});
	return n ? D("li", {
		class: `offer rings ${p || m ? "explained" : ""}`,
		"data-reservation": t.reservation,
		children: [
			D("div", {
				class: "row",
				children: [D("div", {
					class: "grow",
					children: [D("b", {
						dir: "auto",
						children: v
					}), D("p", {
						class: "row small-text soft",
						children: [D(ne, { size: "small" }), D("span", {
							class: "cut",
							children: y.join(", ")
						})]
					})]
				}), ee]
			}),
			p && D("b", { children: X(t, "title.offer") }),
			h && D("p", {
				class: "first",
				dir: "auto",
				title: h,
				children: h
			}),
			l && D("p", {
				class: "small-text",
				children: K("offer.afterwards")
			}),
			!l && !p && (c || b) && D("p", {
				class: "small-text soft",
				children: [
					c && K("offer.waits", { time: V(H(c)) }),
					" ",
					b && K("offer.before", { names: I(b) })
				]
			}),
			m && !p && D("p", {
				class: "small-text soft why-me",
				children: [
					D("b", { children: K("why.title") }),
					" ",
					rc(m)
				]
			}),
			D("div", {
				class: "row",
				children: [D(e, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						K("offer.accept"),
						" ",
						D("kbd", { children: Y("accept") })
					]
				}), D(e, {
					onClick: i,
					children: K("offer.decline")
				})]
			}),
			x
		]
	}) : D("li", {
		class: "offer brief",
		"data-reservation": t.reservation,
		children: [
			D("b", {
				class: "cut grow",
				dir: "auto",
				title: [y.join(", "), h].filter(Boolean).join("\n"),
				children: p ? `${K(`invite.${p}`)}: ${v}` : v
			}),
			ee,
			D(e, {
				small: !0,
				"aria-label": K("offer.acceptWhom", { name: v }),
				onClick: r,
				children: K("offer.accept")
			}),
			D(e, {
				bare: !0,
				small: !0,
				iconLabel: K("offer.declineWhom", { name: v }),
				icon: L,
				onClick: i
			}),
			x
		]
	});
}
function ac(e, t, n) {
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
var oc = {
	link: null,
	consults: [],
	invitedAs: null,
	parked: null,
	tags: [],
	overdue: null,
	phase: "taking",
	isClosed: !1,
	service: "",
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
}, Z = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, sc = (e) => e.overdue !== null && Z(e);
function cc(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, contact: n = {}, data: r = {}, identity: i = "", unit: a = "", thread: o = "" } = t;
			return {
				...oc,
				service: e,
				unit: a,
				thread: o,
				contact: n,
				data: r,
				identity: i,
				since: t.at
			};
		}
		case "joined": return el(e, t.party, n);
		case "left": return tl(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: al(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return nl(e, t);
		case "notice": return il(e, t);
		case "data": return {
			...e,
			data: ol(e.data, t.set, t.removed)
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
		case "assigned": return uc(e, t, n);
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
			return t.agent === n ? lc(r, t.at) : r;
		}
		case "stopped": return lc(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return dc(e, t, n);
		default: return t.type, e;
	}
}
var lc = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
};
function uc(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function dc(e, t, n) {
	let r = {
		...e,
		...ac(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? lc(r, t.at) : r;
}
function el(e, t, n) {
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
function tl(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? lc(o, r) : o;
}
function nl(e, t) {
	let n = rl(e, t);
	if (e.invitedAs !== "consult") return n;
	if (t.audience !== "staff") return {
		...n,
		since: e.since
	};
	let { by: r = 0, text: i, at: a } = t;
	return {
		...n,
		last: {
			text: i,
			at: a,
			by: r
		},
		since: r === e.me ? null : e.since ?? a
	};
}
function rl(e, { by: t = 0, text: n, at: r, audience: i }) {
	if (i !== void 0 && i !== "all") return e;
	let a = e.here.get(t), o = {
		...e,
		closesAt: null,
		last: {
			text: n,
			at: r,
			by: t
		}
	};
	return t === e.customer && t ? {
		...o,
		since: e.since ?? r
	} : a?.role === "agent" || a?.role === "supervisor" ? {
		...o,
		since: null,
		overdue: null
	} : e;
}
function il(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file") return nl(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return d(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = al(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function al(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function ol(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var sl = E(document.hasFocus()), cl = () => {
	sl.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, cl);
document.addEventListener("visibilitychange", cl);
// src/desk/alarm/bell.ts
var ll = 3, ul = 120, dl = [[659, 0], [880, .16]], eu = E(!1), Q = null;
function tu() {
	if (!(Q ??= typeof AudioContext > "u" ? null : new AudioContext()) || Q.state === "running") return;
	let { state: e } = Q;
	Q.resume().then(() => {
		eu.value = !1;
	}), eu.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function nu(e, t, n) {
	if (!Q) return null;
	let r = Q.createOscillator(), i = Q.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(Q.destination), r.start(e), r.stop(e + .5), r;
}
function ru(e, t) {
	tu();
	let n = Q?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ul); i += ll) for (let [e, a] of dl) r.push(nu(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function iu(e) {
	tu(), nu(Q?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var au = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${se}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, ou = {
	calm: au("#0b5f74", "#fff"),
	unread: au("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: au("#d23a2b", "#fff")
};
function su(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== ou[e] && (n.href = ou[e]);
}
// src/desk/alarm/tabs.ts
var cu = class {
	constructor(e) {
		N(this, "isFirst", !navigator.locks), N(this, "id", lr()), N(this, "looked", new Set()), N(this, "channel", void 0), N(this, "ended", new AbortController());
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
}, lu = 1e4, uu = new nr("localStorage", "holdfast.desk."), du = {
	off: 0,
	low: .06,
	full: .25
}, $ = E(uu.get("loudness") ?? "full");
function ed() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function td(e) {
	let t = new cu(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, tu, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ru(r, du[$.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? nd(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = C(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = S(() => [...e.conversations.value.values()].filter((t) => !sl.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = C(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > lu && (c = Date.now(), iu(du[$.peek()])), s = n;
	}), u = S(() => [...e.conversations.value.values()].filter(({ facts: e }) => sc(e.value)).length), d = u.peek(), f = C(() => {
		u.value > d && e.isSettled && t.isFirst && iu(du[$.peek()]), d = u.value;
	}), p = C(() => {
		let [t] = e.offers.value;
		if (t) return su("rings", X(t, "title.offer"));
		let n = o.value;
		su(n ? "unread" : "calm", n ? K("title.unread", { count: n }) : K("title.calm"));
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
function nd(e) {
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
var rd = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function id(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? K(t[e]) : e;
}
var ad = () => A.value?.reasons.length ? A.value.reasons : rd;
function od({ desk: t, onCommands: n }) {
	let { value: r } = t.own, { value: i } = t.wanted, a = r?.state === "ready", o = t.socket.state.value === "connected" && !i, s = `${(i ?? r?.state) === "ready" ? K("own.ready") : K("own.notReady")}${!a && r?.reason && !i ? `: ${id(r.reason)}` : ""}`;
	return D("header", { children: [
		D("span", {
			class: "own",
			children: [D(e, {
				id: "ready",
				small: !0,
				"aria-pressed": a,
				title: K(a ? "own.rest" : "own.go"),
				onClick: () => {
					ed(), t.go(a ? "not_ready" : "ready");
				},
				children: [D("span", { class: `dot ${a && o ? "on" : ""}` }), D("span", {
					class: "cut",
					children: o || !r ? D("b", { children: s }) : K("own.unsure", { state: s })
				})]
			}), D(ie, {
				label: K("own.menu"),
				icon: no,
				children: [D(e, {
					bare: !0,
					onClick: () => void t.go("ready"),
					children: K("own.ready")
				}), ad().map((n) => D(e, {
					bare: !0,
					onClick: () => void t.go("not_ready", n),
					children: [
						K("own.notReady"),
						": ",
						id(n)
					]
				}, n))]
			})]
		}),
		D("span", { class: "grow" }),
		D(e, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: p,
			onClick: n,
			children: [D("span", {
				class: "unseen",
				children: K("commands.title")
			}), D("kbd", { children: Y("commands") })]
		})
	] });
}
function sd({ desk: t }) {
	let { state: n, reason: r } = t.own.value ?? {};
	return n !== "not_ready" || r !== "no_answer" ? null : D("div", {
		class: "no-answer",
		role: "alert",
		children: [D("p", { children: K("own.noAnswer") }), D(e, {
			small: !0,
			disabled: t.wanted.value !== null,
			onClick: () => void t.go("ready"),
			children: K("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var cd = "agent ", ld = "queue ", ud = "step ";
function dd(e) {
	let { value: t } = A;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: ld + e,
		label: M(e),
		group: K("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== z.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: cd + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(M).join(", ")].filter(Boolean).join(" · "),
		group: K("transfer.colleague")
	})), i = (ae(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: ud + e,
		label: t,
		group: K("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var ef = "transfer";
function tf({ one: t }) {
	let r = w(""), i = w(""), a = t.draft("transfer"), o = w(!0), s = dd(t.facts.value.service), c = s.some(({ value: e }) => e.startsWith(ud)), l = (e) => {
		let n = new FormData(e), c = String(n.get("target") ?? "").trim(), l = an(s, c) ?? s.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (s.length && !l) {
			let e = s.map(({ label: e }) => I(e)).slice(0, 8);
			i.value = K("transfer.unknown", {
				name: I(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(ud) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(cd) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${n.get("kind")} ${c}`, o.value);
		t.forget("transfer"), a.value.trim() && t.model.thread.post({
			op: "note",
			text: a.value.trim()
		}), t.model.thread.post({
			op: "transfer",
			...u
		}), a.value = "", r.value = "", i.value = "", e.closest("[popover]")?.hidePopover();
	};
	return D(ie, {
		id: ef,
		label: K("transfer.go"),
		icon: n,
		worded: !0,
		form: !0,
		children: D("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				!A.value && D(F, {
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
				D(b, {
					name: "target",
					label: K(c ? "transfer.toOrStep" : A.value ? "transfer.to" : "transfer.name"),
					choices: s,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				an(s, r.value)?.value.startsWith(ud) && D("label", {
					class: "row",
					children: [D("input", {
						type: "checkbox",
						checked: o.value,
						onChange: ({ currentTarget: e }) => o.value = e.checked
					}), K("transfer.return")]
				}),
				D(F, {
					label: K("transfer.note"),
					name: "word",
					lines: 2,
					value: a.value,
					onInput: ({ currentTarget: e }) => a.value = e.value
				}),
				D(e, {
					type: "submit",
					primary: !0,
					children: K("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var nf = "finish";
function rf({ one: t, hidden: n }) {
	let { service: r, disposition: i } = t.facts.value, a = w(""), o = function(e) {
		return (A.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: y(e)
		}));
	}(r), s = t.draft("result"), c = t.draft("finish"), l = t.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (e) => {
		let n = String(new FormData(e).get("disposition") ?? "").trim(), r = an(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => I(e)).slice(0, 8);
			a.value = K("finish.unknown", {
				name: I(n),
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
	return D("section", {
		hidden: n,
		children: [D("h2", { children: K("finish.title") }), D("form", {
			id: nf,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				D(b, {
					name: "disposition",
					label: K("finish.result"),
					choices: o,
					text: s.value,
					hint: i && y(i),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				D(F, {
					label: K("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				D(e, {
					type: "submit",
					icon: aa,
					disabled: l,
					children: [
						l ? f("talk.sending") : K("finish.go"),
						" ",
						D("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function af(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: K(`colleague.${e}Whom`, { name: G(r) }),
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
function of({ one: t, consult: n }) {
	let r = [
		"consult",
		"transfer",
		"end_consult"
	].some((e) => t.isPending(e));
	return D("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": G(n.agent),
		children: af(t, n).map(({ name: t, label: n, run: i }) => D(e, {
			small: !0,
			title: n,
			disabled: r,
			onClick: i,
			children: K(`colleague.${t}`)
		}, t))
	});
}
function sf({ one: t, consult: { consult: n, mode: r, target: i } }) {
	let a = or(i);
	return D("li", { children: [
		D(ot, { icon: P }),
		D("span", {
			class: "grow cut",
			children: a
		}),
		D("span", {
			class: "small-text soft",
			children: K(`people.invited.${r}`)
		}),
		Z(t.facts.value) && D(e, {
			bare: !0,
			small: !0,
			"aria-label": K("colleague.cancelWhom", { name: a }),
			onClick: () => t.request({
				op: "end_consult",
				consult: n
			}),
			children: K("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var cf = 10;
function lf(e) {
	let t = A.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function uf({ desk: e }) {
	let t = lf(e);
	return D(j, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((n) => {
		let r = t.filter((e) => e.queue === n), i = K("pull.title", { queue: M(n) });
		return D("section", {
			"aria-label": i,
			children: [D("h2", { children: [
				D("b", { children: i }),
				" ",
				r.length,
				" ",
				r.length > 1 && D("span", { children: K("list.longest") })
			] }), D("ul", { children: r.slice(0, cf).map((t) => D(df, {
				desk: e,
				row: t
			}, t.session)) })]
		}, n);
	}) });
}
function df({ desk: t, row: { session: n, nick: r, since: i, overdue: a } }) {
	let o = q(r);
	return D("li", {
		class: "takeable",
		children: [D("div", {
			class: `line brief ${a ? "hot" : ""}`,
			children: [
				D(P, {}),
				D("span", {
					class: "name",
					children: [D("b", {
						class: "cut",
						dir: "auto",
						children: o
					}), a && D("span", {
						class: "overdue",
						children: K("line.overdue")
					})]
				}),
				D("span", {
					class: "time",
					children: V(H(i))
				})
			]
		}), D(e, {
			bare: !0,
			small: !0,
			"aria-label": K("pull.takeWhom", { name: o }),
			disabled: t.pulling.value.has(n),
			onClick: () => void t.pull(n),
			children: K("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var ep = ({ state: e }) => e === "signed_out";
function tp(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !ep(e)).map(np),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: M(e),
				hint: K("transfer.queue"),
				target: { queue: e },
				status: K("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(ep).map(np)
	];
}
function np(e) {
	let { agent: t, nick: n, skills: r, queues: i } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [re(r), i.map(M).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: rp(e),
		disabled: ep(e)
	};
}
function rp({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? K("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${K(e === "ready" ? "own.ready" : "own.notReady")} · ${K("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function ip(e) {
	return e.code === "not_signed_in" ? K("invite.notSignedIn") : e.code === "at_capacity" ? K("invite.atCapacity") : r(e);
}
// src/desk/collaboration/InviteDialog.tsx
var ap = ["consult", "conference"], op = 50, sp = 3e3;
function cp({ one: e, onClose: t }) {
	let n = w(""), r = w(""), i = w("consult"), a = e.draft("invite"), { busy: o, error: s, run: c } = st(ip);
	O(() => {
		nn();
		let e = setInterval(nn, sp);
		return () => clearInterval(e);
	}, []);
	let l = e.facts.value, u = tn(tp(A.value, l, z.value?.agent ?? ""), n.value).slice(0, op), d = u.filter(({ disabled: e }) => !e), f = d.find(({ value: e }) => e === r.value) ?? (n.value.trim() ? d[0] : void 0), p = async ({ target: n }) => {
		let r = {
			id: lr(),
			...n,
			mode: i.value,
			...a.value.trim() ? { note: a.value.trim() } : {}
		};
		await c(() => ta("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (a.value = "", t());
	};
	return D(cn, {
		title: K("invite.long"),
		action: K("invite.go"),
		disabled: !f || o.value,
		error: s.value,
		onSubmit: () => f && void p(f),
		onClose: t,
		children: [
			D(F, {
				label: K("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => n.value = e.value
			}),
			D("fieldset", {
				class: "options",
				children: [D("legend", {
					class: "unseen",
					children: K("invite.whom")
				}), D("div", {
					class: "scrolls",
					children: [u.map((e) => D(on, {
						name: "invitee",
						value: e.value,
						checked: e === f,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => r.value = e.value,
						children: e.label
					}, e.value)), u.length === 0 && D("p", {
						class: "soft",
						children: dr("choose.none")
					})]
				})]
			}),
			D("fieldset", {
				class: "options",
				children: [D("legend", { children: K("invite.mode") }), ap.map((e) => D(on, {
					name: "mode",
					value: e,
					checked: i.value === e,
					detail: K(`invite.${e}Hint`, { name: I(q(l.nick)) }),
					onSelect: () => i.value = e,
					children: K(`invite.${e}`)
				}, e))]
			}),
			D(F, {
				label: K("invite.note"),
				lines: 2,
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var lp = 36e5, up = 8, dp = 720 * lp;
function em(e) {
	let t = new Date(e + 2 * lp - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(up, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var tm = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function nm({ one: t }) {
	let n = t.isPending("park");
	return D("section", {
		class: "park",
		"aria-label": K("park.go"),
		children: [D("p", {
			class: "small-text soft",
			children: K("park.hint")
		}), D("div", {
			class: "row",
			children: [em(B.value).slice(0, 2).map((r, i) => D(e, {
				small: !0,
				class: "grow",
				disabled: n,
				"aria-label": K("park.until", { due: U(r, B.value) }),
				onClick: () => t.park({ due: new Date(r).toISOString() }),
				children: U(r, B.value)
			}, i)), D(e, {
				small: !0,
				icon: rr,
				iconLabel: K("park.options"),
				onClick: () => t.dialog.value = "park"
			})]
		})]
	});
}
function rm({ one: t, onClose: n }) {
	let r = W(() => ea.now(), []), i = (ae(t.facts.peek().service)?.park_for_s ?? 0) * 1e3, a = w(tm(r + i)), o = t.draft("park"), s = un.value.map(({ workbin: e }) => ({
		value: e,
		label: sn(e)
	}));
	return D(cn, {
		title: K("park.long"),
		action: K("park.go"),
		onSubmit: (e) => {
			let [r, i] = [String(e.get("workbin") ?? ""), o.value.trim()];
			t.park({
				due: new Date(a.value).toISOString(),
				on_due: e.get("on_due"),
				...r ? { workbin: r } : {},
				...i ? { note: i } : {}
			}), n();
		},
		onClose: n,
		children: [
			D(F, {
				label: K("park.due"),
				type: "datetime-local",
				required: !0,
				min: tm(r + 6e4),
				max: tm(r + dp),
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			}),
			D("div", {
				class: "row presets",
				children: em(r).map((t, n) => D(e, {
					small: !0,
					onClick: () => a.value = tm(t),
					children: U(t, r)
				}, n))
			}),
			s.length > 0 && D(F, {
				label: K("park.workbin"),
				name: "workbin",
				choices: s
			}),
			D(F, {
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
			D(F, {
				label: K("park.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var im = 5;
async function am(e, t) {
	let n = [], r = "";
	for (let i = 0; i < im && (i === 0 || r); i += 1) {
		let i = await T("GET /v1/threads/{thread}", {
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
function om({ one: t, thread: n }) {
	let { data: r } = uo(() => am(n, t.session), t.session);
	return r.value?.length ? D("nav", {
		class: "thread row",
		"aria-label": K("thread.title"),
		children: [D("span", {
			class: "small-text soft",
			children: K("thread.title")
		}), r.value.map((n) => D(e, {
			bare: !0,
			small: !0,
			"aria-current": t.past.value?.session === n.session ? "true" : void 0,
			onClick: () => t.past.value = n,
			children: [
				ao(n.started),
				" ",
				dt(n.started)
			]
		}, n.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function sm({ desk: t, one: n, name: r, onFinish: i }) {
	let { phase: a } = n.facts.value;
	return a === "taking" ? D("p", {
		class: "done",
		children: K("done.taking", { name: I(r) })
	}) : a === "wrap-up" ? D("div", {
		class: "done row",
		children: [D("span", {
			class: "grow",
			children: K("done.file")
		}), D(e, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: K("finish.go")
		})]
	}) : D(cm, {
		desk: t,
		one: n
	});
}
function cm({ desk: t, one: { session: n, facts: r } }) {
	let { disposition: i, parked: a, nick: o } = r.value, s = t.workbins.find(n)?.unread, c = i ? K("done.as", { result: I(y(i)) }) : K("done.done"), l = k(null);
	O(() => {
		document.activeElement === document.body && l.current?.querySelector("button")?.focus();
	}, []);
	let u = t.conversations.value.get(t.order.value.waiting[0] ?? "");
	return D("div", {
		ref: l,
		class: "done row",
		children: [
			D("span", {
				class: "grow",
				children: a ? K("done.parked", { due: U(a.due) }) : s ? K("workbin.wrote", { name: I(q(o)) }) : c
			}),
			u && D(e, {
				primary: !0,
				onClick: () => t.choose(u.session),
				children: K("done.next", { name: I(q(u.facts.value.nick)) })
			}),
			D(e, {
				onClick: () => t.close(n),
				children: K("done.close")
			}),
			(a || s) && D(e, {
				disabled: t.pulling.value.has(n),
				onClick: () => void t.pull(n),
				children: K("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var lm = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : tr(e, t);
		case "concluded": return e.agent === z.value?.agent ? null : tr(e, t);
		case "disposition": return tr({
			...e,
			code: y(e.code)
		}, t);
		default: return tr(e, t);
	}
};
// src/desk/sheet/More.tsx
function um({ one: t, isServing: n }) {
	return D(ie, {
		label: K("more.title"),
		icon: co,
		children: [n && D(e, {
			bare: !0,
			onClick: () => t.model.thread.post({ op: "close" }),
			children: K("more.close")
		}), D(e, {
			bare: !0,
			onClick: () => t.leave(),
			children: K(n ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function dm({ one: t, past: n }) {
	return D(j, { children: [D("p", {
		class: "notice quiet",
		children: [D("span", {
			class: "grow",
			children: K("past.title", {
				service: R(n.service),
				day: ro(n.started)
			})
		}), D(e, {
			small: !0,
			onClick: () => t.past.value = null,
			children: K("past.back")
		})]
	}), D(eh, {
		session: n.session,
		through: t.session
	}, n.session)] });
}
function eh({ session: e, through: t }) {
	let n = w(null), i = w("");
	return O(() => (ca(e, t).then((e) => n.value = e, (e) => i.value = e instanceof ia ? r(e.details) : String(e)), () => n.peek()?.dispose()), [e]), n.value ? D(ir, {
		model: n.value,
		describe: lm,
		author: ii,
		whisper: (e, t) => da(e.event, t)
	}) : D("p", {
		class: "roll waits",
		role: "status",
		children: i.value || K("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var th = (e) => JSON.parse(e);
function nh({ name: e }) {
	return D("p", {
		class: "row grow",
		children: [D(ei, {}), D("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function rh({ file: t }) {
	return t.value ? D("div", {
		class: "row attached",
		children: [D(nh, { name: th(t.value)[1] }), D(e, {
			bare: !0,
			small: !0,
			iconLabel: K("responses.noFile"),
			icon: L,
			onClick: () => t.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ih = {
	choices: 5,
	letters: 24
};
function ah(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ih.choices && n.every((e) => e.length <= ih.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function oh({ shown: t, lines: n, isOpen: r }) {
	let i = ah(t.value, n.value);
	return !i && !r.value ? null : D("div", {
		class: "beside",
		children: [t.value && i ? D(c, { content: i }) : D("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": K("choices.lines"),
			placeholder: K("choices.lines"),
			value: n.value,
			ref: (e) => {
				e && !n.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				n.value = e.value;
			}
		}), D(e, {
			bare: !0,
			small: !0,
			iconLabel: K("choices.drop"),
			icon: L,
			onClick: () => {
				t.value = "", n.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var sh = "responses";
function ch({ finder: e, customer: t, onTake: n }) {
	let r = k(null), i = e.found.value, a = e.at.value;
	if (O(() => r.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a]), !i) return null;
	let o = i[a];
	return D("div", {
		class: "responses",
		children: [D("div", {
			id: sh,
			ref: r,
			role: "listbox",
			"aria-label": K("responses.title"),
			class: "found",
			children: [i.map((t, r) => D("div", {
				id: `${sh}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === a,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [D("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), D("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !i.length && D("p", {
				class: "soft",
				children: K("responses.none")
			})]
		}), o && D(lh, {
			one: o,
			customer: t
		})]
	});
}
function lh({ one: { text: e, content: t, file: n }, customer: r }) {
	return D("div", {
		class: "preview",
		children: [
			D("p", {
				class: "small-text soft",
				children: K("responses.seen", { name: r })
			}),
			D("div", {
				class: "message mine last",
				children: D("div", {
					class: "what",
					children: [
						D(li, {
							text: t ? oi(e, t) : e,
							markdown: !0
						}),
						t && D(c, { content: t }),
						n && D(nh, { name: n })
					]
				})
			}),
			D("p", {
				class: "small-text soft how",
				children: [
					D("kbd", { children: "↑" }),
					" ",
					D("kbd", { children: "↓" }),
					" ",
					K("commands.choose"),
					" ",
					D("kbd", { children: "Enter" }),
					" ",
					K("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var uh = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, dh = (e, t) => e.replace(/\/[^\n/]*$/, () => t), eg = class {
	constructor(e) {
		N(this, "found", E(null)), N(this, "at", E(0)), N(this, "session", void 0), N(this, "typed", null), N(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await T("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function tg(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = W(() => new eg(e), [e]), o = i ? uh(t.value) : null;
	return O(() => a.look(o), [a, o]), W(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(uh(t.peek()));
			let i = await a.take();
			i && (t.value = dh(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || uh(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (m(n)) e ? o = !0 : s();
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
function ng({ desk: t, one: n, name: r }) {
	let { audience: i } = n.facts.value, a = i !== "all", o = a ? "staff" : n.to.value, s = o === "staff", c = I(r), l = w(!1), d = n.draft(o), [p, m, h] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: g, take: _, onKey: v } = tg(n.session, {
		text: d,
		shown: p,
		file: h,
		isOn: !s
	}), y = g.found.value, b = n.canPark && !s, x = k(!1), te = () => {
		x.current = !0, document.querySelector("#write")?.form?.requestSubmit(), x.current = !1;
	};
	return ee(() => {
		a && (n.to.value = n.draft("staff").value ? "staff" : "all");
	}, [a, d.value]), D("div", {
		class: "writes",
		children: [y && D(ch, {
			finder: g,
			customer: c,
			onTake: () => void _()
		}), D(rt, {
			id: "write",
			class: s ? "whispers" : "",
			draft: d,
			onKey: (e) => v(e) ? !0 : !b || e.isComposing || nc(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), te(), !0),
			list: y?.length ? {
				id: sh,
				row: `${sh}-${g.at.value}`
			} : void 0,
			focus: t.wantsToWrite,
			hint: s ? K("write.whisperHint", { name: c }) : f("write.hint"),
			onSend: (e) => {
				n.fresh.value = void 0;
				let t = s ? void 0 : ah(p.value, m.value), r = n.model.send(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || oi(e, t) !== e ? e : `${e}
${ce(t.items.map(({ title: e = "" }) => e))}`;
				}(e, t), {
					audience: o,
					...t ? { content: t } : {}
				});
				s || (h.value && n.model.files?.addFromResponse(...th(h.value)), x.current && n.parkAfter(r), h.value = "", p.value = "", m.value = "", l.value = !1);
			},
			onTyping: (e) => {
				s || t.socket.send({
					op: "typing",
					session: n.session,
					on: e
				});
			},
			before: D("div", {
				class: "row",
				children: [
					D("fieldset", {
						class: "switch",
						children: [
							D("legend", {
								class: "unseen",
								children: K("write.to")
							}),
							!a && D(rg, {
								one: n,
								to: "all",
								label: K("write.toCustomer", { name: c })
							}),
							D(rg, {
								one: n,
								to: "staff",
								label: K("write.toColleagues"),
								isOnly: a
							})
						]
					}),
					D("span", { class: "grow" }),
					s && D("span", {
						class: "small-text soft cut",
						children: K("write.unseen", { name: c })
					})
				]
			}),
			after: D(j, { children: [
				!s && D(oh, {
					shown: p,
					lines: m,
					isOpen: l
				}),
				!s && D(rh, { file: h }),
				D("div", {
					class: "row",
					children: [
						D(io, {
							model: n.model,
							audience: o,
							low: !0
						}),
						!s && D(j, { children: [D(e, {
							bare: !0,
							small: !0,
							icon: nt,
							onClick: () => {
								y || (d.value += d.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: K("responses.open")
						}), D(e, {
							bare: !0,
							small: !0,
							iconLabel: K("choices.open"),
							icon: lo,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						D("span", {
							class: "grow small-text soft cut key-hint",
							children: !a && !b && K(s ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						b && D(e, {
							bare: !0,
							small: !0,
							class: "send-and-park",
							title: Y("sendAndPark"),
							onClick: te,
							children: D("span", {
								class: "cut",
								children: K("park.send")
							})
						}),
						D(e, {
							type: "submit",
							primary: !0,
							small: !0,
							class: "send",
							children: [
								s ? K("write.whisper") : f("write.send"),
								" ",
								D(u, { mirror: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function rg({ one: e, to: t, label: n, isOnly: r }) {
	return D("label", { children: [
		D("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && D(ri, { size: "small" }),
		D("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var ig = {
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
}, ag = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? ip(e) : r(e), og = "conversation-tags";
function sg({ desk: t, one: n, onList: r, onPerson: i }) {
	let { model: a } = n, { nick: s, service: c, queue: l, phase: u, invitedAs: d, thread: f } = n.facts.value, p = q(s), m = Z(n.facts.value), h = () => n.dialog.value = null, g = t.order.value.waiting.length, _ = [c && R(c), l && M(l)].filter((e, t, n) => e && n.indexOf(e) === t);
	return D("section", {
		class: "sheet",
		"aria-label": K("sheet.title", { name: p }),
		children: [
			D("header", { children: [
				r && D(e, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": K("sheet.back", { count: g }),
					onClick: r,
					children: [
						D(en, { class: "back-arrow" }),
						" ",
						g || ""
					]
				}),
				D("h2", {
					class: "cut",
					dir: "auto",
					children: p
				}),
				D("span", {
					class: "soft cut grow",
					children: _.join(", ")
				}),
				m && x() && D(e, {
					bare: !0,
					small: !0,
					icon: eo,
					title: K("invite.long"),
					onClick: () => n.dialog.value = "invite",
					children: D("span", {
						class: "word extra",
						children: K("invite.go")
					})
				}),
				m && D(tf, { one: n }),
				n.canPark && D(e, {
					bare: !0,
					small: !0,
					icon: ci,
					title: K("park.long"),
					onClick: () => n.dialog.value = "park",
					children: D("span", {
						class: "word extra",
						children: K("park.go")
					})
				}),
				u === "open" && d && D(e, {
					small: !0,
					onClick: () => n.leave(),
					children: K(`colleague.leave.${d}`)
				}),
				u === "open" && !d && D(um, {
					one: n,
					isServing: m
				}),
				D(e, {
					small: !0,
					class: "fold",
					icon: le,
					onClick: i,
					children: K("person.title")
				})
			] }),
			D(cg, { one: n }),
			f && D(om, {
				one: n,
				thread: f
			}),
			n.past.value ? D(dm, {
				one: n,
				past: n.past.value
			}) : D(ir, {
				model: a,
				describe: lm,
				author: ii,
				whisper: (e, t) => da(e.event, t),
				original: ra,
				unread: n.fresh.value,
				children: [
					D(so, { model: a }),
					D(ct, {
						model: a,
						explain: ag,
						describeWrite: ({ frame: e }) => ig[e.op] ? K(ig[e.op]) : e.op,
						onEdit: (e, t) => n.writeAgain(e, t),
						actions: (e) => D(ug, {
							one: n,
							entry: e
						})
					}),
					D(o, { model: a })
				]
			}),
			D(dg, { one: n }),
			u === "open" ? D(ng, {
				desk: t,
				one: n,
				name: p
			}) : D(sm, {
				desk: t,
				one: n,
				name: p,
				onFinish: i
			}),
			m && n.dialog.value === "invite" && D(cp, {
				one: n,
				onClose: h
			}),
			m && n.dialog.value === "park" && D(rm, {
				one: n,
				onClose: h
			})
		]
	});
}
function cg({ one: e }) {
	let { tags: t, unit: n, phase: r } = e.facts.value, i = r === "open" || r === "wrap-up";
	return D(rn, {
		id: og,
		label: K("tags.title"),
		addLabel: K("tags.add"),
		tags: t,
		available: a(n),
		onChange: i ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var lg = [
	410,
	413,
	422
];
function ug({ one: t, entry: n }) {
	let { state: r, tried: i, frame: a, refusal: o } = n;
	return a.op === "send" ? r === "refused" && !lg.includes(o?.status ?? 0) ? D(e, {
		small: !0,
		onClick: () => t.model.resend(n),
		children: K("pending.again")
	}) : r !== "sending" || i ? null : D(e, {
		bare: !0,
		small: !0,
		onClick: () => t.writeAgain(t.model.withdraw(n), n),
		children: K("pending.back")
	}) : null;
}
function dg({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - B.value) / 1e3) : 0;
	return ur.value ? n === "open" ? sc(e.facts.value) ? D("p", {
		class: "notice overdue",
		children: [D(g, {}), K("sheet.overdue", { name: I(q(a)) })]
	}) : t ? D("p", {
		class: "notice",
		children: K("sheet.closes", { time: V(o) })
	}) : r.get(i)?.away ? D("p", {
		class: "notice quiet",
		children: [D(ri, {}), K("sheet.away", { name: I(q(a)) })]
	}) : null : null : D("p", {
		class: "notice",
		role: "status",
		children: [D(lt, {}), D("span", { children: [
			D("b", { children: K("lost.since", { time: er(ti.value) }) }),
			" ",
			K("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function e_(e) {
	let { value: t } = e.facts, n = Z(t) && x(), r = (t.phase === "open" || t.phase === "wrap-up") && a(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: K("invite.long"),
			icon: eo,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: K("park.long"),
			icon: ci,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: K("tags.add"),
			icon: ui,
			key: "tag",
			run: () => sa("conversation-tags")
		},
		...i.flatMap((t) => af(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: s
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function t_(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: K(t, { name: q(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", ci)), ...lf(e).map(n("pull.takeWhom", P))];
}
// src/desk/commands/commands.ts
var n_ = () => document.getElementById("write")?.focus();
function r_(e, t) {
	return [
		...i_(e, t),
		...a_(e, t),
		...o_(e),
		...t_(e)
	];
}
function i_(e, t) {
	let { value: r } = e.current;
	if (!r) return [];
	let { phase: i } = r.facts.value, a = Z(r.facts.value);
	return [
		a && {
			group: "here",
			label: K("transfer.long"),
			icon: n,
			key: "transfer",
			run: () => sa("transfer")
		},
		a && {
			group: "here",
			label: K("write.toColleagues"),
			icon: ri,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), n_();
			}(e)
		},
		(a || i === "wrap-up") && {
			group: "here",
			label: K("finish.long"),
			icon: aa,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${nf} [name="disposition"]`), n = document.getElementById(nf)?.contains(document.activeElement);
				n ? document.querySelector(`#${nf}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...e_(r),
		a && {
			group: "here",
			label: K("more.close"),
			icon: L,
			run: () => r.model.thread.post({ op: "close" })
		},
		i === "open" && {
			group: "here",
			label: K(a ? "more.leave" : "more.leaveCoaching"),
			icon: na,
			run: () => r.leave()
		},
		{
			group: "here",
			label: K("person.long"),
			icon: le,
			key: "person",
			run: () => t.showPerson()
		},
		i === "done" && {
			group: "here",
			label: K("done.close"),
			icon: L,
			run: () => e.close(r.session)
		}
	].filter((e) => e !== !1);
}
function a_(e, t) {
	let [n] = e.offers.value, r = q(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: K("offer.acceptWhom", { name: r }),
			icon: aa,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: K("offer.declineWhom", { name: r }),
			icon: L,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: K("own.toggle"),
			icon: P,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...ad().map((t) => ({
			group: "self",
			label: `${K("own.notReady")}: ${id(t)}`,
			icon: P,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(du).filter((e) => e !== $.value).map((e) => ({
			group: "self",
			label: K(`sound.${e}`),
			icon: ua,
			run: () => function(e) {
				$.value = e, uu.set("loudness", e), iu(du[e]);
			}(e)
		})),
		{
			group: "self",
			label: K("keys.title"),
			icon: lo,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: K("own.signOut"),
			icon: u,
			run: () => void la()
		}
	].filter((e) => e !== !1);
}
function o_(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${q(n)}${i}`,
			icon: ne,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: K("keys.next"),
			icon: no,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: K("keys.previous"),
			icon: et,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function s_({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: n_,
		part: c_
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = r_(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function c_() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var l_ = {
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
function u_(e) {
	return e === "park" || e === "sendAndPark" ? A.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? a().length > 0 : e !== "invite" || x();
}
function d_({ onClose: t }) {
	let n = w(null), r = w(""), i = (e, t) => {
		if (n.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : tc(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		r.value = a && ds(t, i) ? "" : K(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), n.value = null;
	};
	return D(ln, {
		label: K("keys.title"),
		class: "key-list",
		onClose: t,
		children: [
			D("h2", { children: K("keys.title") }),
			D("dl", { children: Object.keys(J).filter(u_).map((e) => D("div", { children: [D("dt", { children: K(l_[e]) }), D("dd", { children: cs.includes(e) ? D("kbd", { children: Y(e) }) : D("button", {
				type: "button",
				"aria-label": K("keys.change", {
					command: K(l_[e]),
					key: Y(e)
				}),
				onClick: () => n.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => n.value = null,
				children: D("kbd", { children: n.value === e ? K("keys.press") : Y(e) })
			}) })] }, e)) }),
			D("p", {
				class: "trouble",
				role: "alert",
				children: r.value
			}),
			D("div", {
				class: "row",
				children: [D("span", {
					class: "grow small-text soft",
					children: K("keys.how")
				}), D(e, {
					onClick: t,
					children: K("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var e1 = [
	"here",
	"self",
	"others",
	"contacts"
], t1 = {
	all: 8,
	found: 12
};
function n1(e, t) {
	let n = _(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = _(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function r1({ all: e, customer: t, onContact: n, onClose: r }) {
	let i = w(""), a = w(0), o = k(null), { contacts: c } = is(x() ? i.value : ""), l = c.map((e) => ({
		group: "contacts",
		label: ts(e),
		detail: os(e),
		icon: s,
		run: () => n(e)
	})), u = [...n1(e, i.value), ...l], d = K(x() ? "commands.findContacts" : "commands.find"), f = e1.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, i.value ? t1.found : t1.all)
	})).filter(({ rows: e }) => e.length), m = f.flatMap((e) => e.rows), h = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return O(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), D(ln, {
		label: K("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			D("div", {
				class: "ask",
				children: [
					D(p, {}),
					D("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": m.length ? `command-${a.value}` : void 0,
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
							if (t) a.value = (a.value + t + m.length) % Math.max(1, m.length);
							else if (e.key === "Enter" && !e.isComposing) h(m[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					D("kbd", { children: "Esc" })
				]
			}),
			D("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": K("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: n }) => D("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [D("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? K("commands.here", { name: t }) : K(`commands.${e}`)
					}), n.map((e) => {
						let t = m.indexOf(e), { icon: n, key: r, label: i, detail: o } = e;
						return D("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => h(e),
							children: [
								D(n, {}),
								D("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										o && D("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								r && D("kbd", { children: Y(r) })
							]
						}, t);
					})]
				}, e)), m.length === 0 && D("p", {
					class: "group",
					children: K("commands.none")
				})]
			}),
			D("p", {
				class: "how",
				children: [D("span", { children: [
					D("kbd", { children: "↑" }),
					" ",
					D("kbd", { children: "↓" }),
					" ",
					K("commands.choose")
				] }), D("span", { children: [
					D("kbd", { children: "Enter" }),
					" ",
					K("commands.do")
				] })]
			})
		]
	});
}
// src/desk/sheet/Trouble.tsx
function i1({ desk: t }) {
	return t.trouble.value ? D("p", {
		class: "toast",
		role: "alert",
		children: [t.trouble.value, D(e, {
			bare: !0,
			small: !0,
			icon: L,
			iconLabel: K("trouble.close"),
			onClick: () => t.trouble.value = ""
		})]
	}) : null;
}
// src/desk/side/Person.tsx
function a1({ one: e }) {
	let { nick: t, contact: n, data: r } = e.facts.value, i = q(t), a = Object.entries(n).filter(([e, n]) => e !== "name" || n !== t);
	return D("section", {
		class: "contact-section",
		children: [D("div", {
			class: "row who",
			children: [D(ot, {
				name: i,
				class: "big"
			}), D("div", {
				class: "grow",
				children: [D("h2", {
					dir: "auto",
					children: i
				}), D(o1, { facts: e.facts.value })]
			})]
		}), D("dl", {
			class: "facts",
			children: [...a, ...Object.entries(r)].map(([e, t]) => D(as, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function o1({ facts: { identity: e, link: t } }) {
	let n = e !== "" || t?.verified;
	return D("p", {
		class: "small-text soft row",
		children: [n ? D(at, {
			size: "small",
			class: "proved"
		}) : D(le, { size: "small" }), D("span", {
			class: "cut",
			children: e ? K("person.proved", { identity: I(e) }) : K(n ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function s1({ one: e }) {
	let { link: t, nick: n, unit: r, contact: i, data: a, phase: o } = e.facts.value, { session: s } = e, c = es(t?.contact_id ?? s, s, t?.seq), l = t?.previous;
	return D(rs, {
		contact: c,
		conversation: {
			session: s,
			name: q(n),
			unit: r,
			attributes: i,
			revision: JSON.stringify([
				t?.seq,
				c.profile.data.value?.version,
				a
			])
		},
		status: D(o1, { facts: e.facts.value }),
		readOnly: o === "done",
		selected: e.past.value?.session,
		onOpen: (t) => e.past.value = t,
		children: [Object.entries(a).map(([e, t]) => D(as, {
			name: e,
			value: t
		}, e)), l && D(ns, {
			label: K("person.previous"),
			children: [
				G(l.agent),
				", ",
				ao(l.at)
			]
		})]
	});
}
// src/desk/state/past.ts
var c1 = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function l1(e, t) {
	let { records: n } = await T("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && c1(t, n));
}
// src/desk/side/Earlier.tsx
var u1 = 5;
function d1({ one: t }) {
	let n = w([]), r = w(!1), { session: i } = t;
	if (de(() => {
		let { contact: e, identity: r } = t.facts.value;
		!A.value || !r && Object.keys(e).every((e) => e === "name") || n.peek().length || l1(i, {
			contact: e,
			identity: r
		}).then((e) => {
			n.value = e;
		}).catch(() => {});
	}), n.value.length === 0) return null;
	let a = r.value ? n.value : n.value.slice(0, u1);
	return D("section", { children: [
		D("h2", { children: [
			K("earlier.title"),
			" ",
			D("span", {
				class: "small-text soft",
				children: n.value.length
			})
		] }),
		D("ul", {
			class: "past",
			children: a.map((e) => D("li", { children: D("button", {
				type: "button",
				"aria-current": t.past.value?.session === e.session ? "true" : void 0,
				onClick: () => t.past.value = e,
				children: [
					D(ne, { size: "small" }),
					D("span", {
						class: "cut",
						children: [R(e.service), e.disposition && y(e.disposition)].filter(Boolean).join(", ")
					}),
					D("time", {
						dateTime: e.started,
						children: ro(e.started)
					})
				]
			}) }, e.session))
		}),
		a.length < n.value.length && D(e, {
			bare: !0,
			small: !0,
			onClick: () => r.value = !0,
			children: K("earlier.all", { count: n.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var e0 = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? K("people.you") : n.party(e)?.nick || (t ? G(t) : "");
function t0({ one: t }) {
	let { notes: n, phase: r } = t.facts.value, i = w(!1), a = t.draft("note"), o = r === "open" || r === "wrap-up";
	return !o && n.length === 0 ? null : D("section", { children: [
		D("h2", { children: [K("notes.title"), o && !i.value && D(e, {
			bare: !0,
			small: !0,
			icon: oo,
			onClick: () => i.value = !0,
			children: K("notes.add")
		})] }),
		n.map((e) => D("div", {
			class: "saved-note",
			children: [D(li, {
				text: e.text,
				markdown: !0
			}), D("span", {
				class: "small-text soft",
				children: [
					e0(e, t),
					" ",
					dt(e.at)
				]
			})]
		}, e.seq)),
		i.value && D("form", {
			class: "new-note",
			onSubmit: (e) => {
				e.preventDefault(), a.value.trim() && t.model.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [D("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": K("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), D("div", {
				class: "row",
				children: [D(e, {
					type: "submit",
					small: !0,
					children: K("notes.save")
				}), D(e, {
					bare: !0,
					small: !0,
					onClick: () => i.value = !1,
					children: K("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function n0({ one: e }) {
	let { here: t, me: n, consults: r } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : D("section", { children: [D("h2", { children: K("people.title") }), D("ul", {
		class: "people",
		children: [i.map((t) => D("li", {
			class: r0(t) ? "unseen-by-customer" : "",
			children: [
				D(ot, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: ai } : {}
				}),
				D("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? K("people.you") : q(t.nick)
				}),
				D("span", {
					class: "small-text soft",
					children: i0(t, e)
				}),
				Z(e.facts.value) && r.filter(({ agent: e }) => e === t.agent).map((t) => D(of, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), r.filter(({ agent: e }) => !e).map((t) => D(sf, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var r0 = ({ audience: e = "all" }) => e !== "all";
function i0(e, t) {
	if (e.away) return K("people.away");
	if (t.model.typists.value.has(e.party)) return K("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? K(`people.${n.mode}`) : e.audience === "supervisors" ? K("people.watches") : r0(e) ? K("people.coaches") : e.role === "customer" ? K("people.customer") : e.party === t.facts.value.me ? K("people.youAnswer") : K(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function a0({ one: t, isOpen: n, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = t.facts.value;
	return D("aside", {
		class: `side ${n ? "open" : ""}`,
		"aria-label": K("person.title"),
		children: [
			D(e, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: L,
				iconLabel: K("person.close"),
				onClick: r
			}),
			x() && i !== "taking" ? D(s1, { one: t }) : D(j, { children: [D(a1, { one: t }), !x() && D(d1, { one: t }, t.session)] }),
			D(t0, { one: t }),
			D(n0, { one: t }),
			a === "all" && !o && D(rf, {
				one: t,
				hidden: i === "done" || i === "taking"
			}),
			t.canPark && D(nm, { one: t })
		]
	});
}
// src/desk/embedded/Embedded.tsx
var o0 = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null, s0 = E(o0());
addEventListener("hashchange", () => s0.value = o0());
function c0({ desk: e, session: t }) {
	O(() => dn(() => e.socket.lastReceivedAt), [e]);
	let n = w(!1), { value: r } = e.current, i = e.offers.value.find((e) => e.session === t);
	return D("div", {
		class: "staff desk embedded",
		children: [D("main", { children: [r && !i ? D("div", {
			class: "panel",
			"data-phase": r.facts.value.phase,
			"data-session": t,
			children: [D(sg, {
				desk: e,
				one: r,
				onPerson: () => n.value = !n.value
			}), D(a0, {
				one: r,
				isOpen: n.value,
				onClose: () => n.value = !1
			})]
		}) : D("section", {
			class: "sheet wide",
			"aria-label": K("empty.title"),
			children: D("div", {
				class: "empty",
				children: i ? D("ul", {
					"aria-label": K("offer.title"),
					children: D(ic, {
						offer: i,
						rings: !0,
						onAccept: () => e.accept(i),
						onDecline: () => e.decline(i)
					})
				}) : D("p", {
					role: "status",
					children: K("embedded.notYours")
				})
			})
		}), D(i1, { desk: e })] }), D("footer", {
			class: `status ${ur.value ? "" : "lost"}`,
			children: [
				D("h1", {
					class: "unseen",
					children: "Holdfast"
				}),
				D("span", { class: "grow" }),
				D(sr, { state: e.socket.state.value })
			]
		})]
	});
}
// src/desk/parking/WorkbinLists.tsx
function l0({ desk: e }) {
	let t = un.value.filter(({ personal: e, own: t }) => e && !t);
	return D(j, { children: [e.workbins.listings.value.map((t) => D(u0, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && D("select", {
		class: "field colleague-workbin",
		"aria-label": K("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [D("option", {
			value: "",
			children: K("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => D("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function u0({ desk: t, listing: n }) {
	let { workbin: r, hasMore: i } = n, a = n.entries.filter(({ session: e }) => !t.isActive(e));
	if (a.length === 0 && r !== t.workbins.colleague.value) return null;
	let o = sn(r);
	return D("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			D("h2", { children: [
				D("b", { children: o }),
				" ",
				a.length,
				i && "+",
				" ",
				D("span", { children: K("workbin.order") })
			] }),
			D("ul", { children: a.map((e) => D(d0, {
				desk: t,
				entry: e
			}, e.session)) }),
			i && D(e, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => t.workbins.showMore(r),
				children: K("workbin.more")
			})
		]
	});
}
function d0({ desk: t, entry: n }) {
	let { session: r, nick: i, due: a, unread: o } = n, s = q(i), c = t.preview.value?.session === r;
	return D("li", {
		class: "takeable",
		children: [D("button", {
			type: "button",
			class: `line brief ${o ? "unread" : ""} ${c ? "here" : ""}`,
			"aria-current": c ? "true" : void 0,
			onClick: () => t.showPreview(n),
			children: [
				D(ci, {}),
				D("span", {
					class: "name",
					children: [D("b", {
						class: "cut",
						dir: "auto",
						children: s
					}), o && D("span", {
						class: "count",
						children: K("workbin.unread")
					})]
				}),
				D("span", {
					class: "time",
					children: U(a, B.value)
				})
			]
		}), D(e, {
			bare: !0,
			small: !0,
			"aria-label": K("workbin.resumeWhom", { name: s }),
			disabled: t.pulling.value.has(r),
			onClick: () => void t.pull(r),
			children: K("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var ev = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function tv({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var nv = {
	waiting: (e, t) => rv(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => rv(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => rv(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => rv(t.doneAt, e.doneAt)
}, rv = (e, t) => e < t ? -1 : +(e > t);
function iv(e) {
	let t = (t) => e.filter(({ facts: e }) => tv(e) === t).sort((e, n) => nv[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function av(e) {
	let t;
	return S(() => {
		let n = e();
		return t = t && ev.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function ov(e, t) {
	let n = new Set(ev.flatMap((e) => t[e])), r = new Set(ev.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var sv = 300;
function cv({ one: e, isHere: n, brief: r, onOpen: i }) {
	let { nick: a, last: o, since: s, phase: c, customer: l, invitedAs: u } = e.facts.value, { value: d } = e.unread, f = q(a), p = e.model.typists.value.has(l), m = o?.by === e.facts.value.customer, h = W(() => !o || m ? o?.text ?? "" : t(o.text), [o, m]), g = n || c === "done" ? "" : e.unsent, _ = g || (p ? K("line.writes") : c === "taking" ? K("line.taking") : h), v = D("span", {
		class: `last cut ${p ? "writes" : ""}`,
		dir: "auto",
		children: [g && D("b", {
			class: "draft",
			children: [K("line.draft"), " "]
		}), _]
	}), y = s && !r ? H(s) : 0, b = sc(e.facts.value);
	return D("li", { children: D("button", {
		type: "button",
		class: `line ${r ? "brief" : `tide ${b || y >= sv ? "hot" : y >= sv * 2 / 3 ? "warm" : ""}`} ${d ? "unread" : ""} ${n ? "here" : ""}`,
		"aria-current": n ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b ? 1 : y / sv },
		onClick: () => i(e.session),
		children: [
			D(ne, {}),
			D("span", {
				class: "name",
				children: [
					D("b", {
						class: "cut",
						dir: "auto",
						children: f
					}),
					d > 0 && D("span", {
						class: "count",
						children: [d, D("span", {
							class: "unseen",
							children: [" ", K("line.unread", { count: d })]
						})]
					}),
					b && D("span", {
						class: "overdue",
						children: K("line.overdue")
					}),
					u && D("span", {
						class: `invited ${u}`,
						children: K(`invite.${u}`)
					}),
					r && v
				]
			}),
			D("span", {
				class: "time",
				children: s && !r ? V(y) : o && D(lv, { at: o.at })
			}),
			!r && v
		]
	}) });
}
function lv({ at: e }) {
	let t = Math.floor(H(e) / 60);
	return t < 1 ? D(j, { children: K("line.now") }) : t < 60 ? D(j, { children: K("line.minutes", { minutes: t }) }) : D(j, { children: ar(e, B.value) === 0 ? dt(e) : ro(e, B.value) });
}
// src/desk/list/Lines.tsx
var uv = 8e3, dv = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function ey({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = ry(e), { value: o } = e.offers;
	return D("aside", {
		class: "lines",
		"aria-label": K("list.title"),
		children: [
			D("h1", {
				class: "unseen",
				children: K("list.title")
			}),
			D(od, {
				desk: e,
				onCommands: t
			}),
			D("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && X(o[0], "notify.offer")
			}),
			D(ty, { desk: e }),
			D(sd, { desk: e }),
			D("ul", {
				class: "offers",
				"aria-label": K("offer.title"),
				children: o.map((t, n) => D(ic, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			D("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: [
					ev.map((t) => (t === "waiting" || r[t].length > 0) && D(ny, {
						part: t,
						order: r,
						desk: e,
						onOpen: n
					}, t)),
					D(uf, { desk: e }),
					D(l0, { desk: e })
				]
			})
		]
	});
}
function ty({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(sc).map(({ nick: e }) => K("sheet.overdue", { name: I(q(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => K("workbin.wrote", { name: I(q(e)) }))];
	return D("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function ny({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return D("section", {
		"aria-labelledby": i,
		class: e,
		children: [D("h2", { children: [
			D("b", {
				id: i,
				children: K(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && D("span", { children: K(dv[e]) })
		] }), D("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? D(cv, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ry(e) {
	let t = w(!1), n = k(e.order.peek()), r = k(void 0), { value: i } = e.order;
	n.current = t.value ? ov(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return O(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, uv), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/list/Status.tsx
var iy = 2, ay = ({ frame: e }) => e.op === "send" || e.op === "note";
function oy({ desk: e }) {
	let { value: t } = e.own, n = t?.load ?? t?.busy ?? 0, r = t?.work?.map(({ work: e, weight: t }) => `${I(e)} (${t})`).join(", "), i = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(ay).length, 0), a = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, iy);
	return D(j, { children: [
		t && D("span", { children: [
			D("b", { children: n }),
			" ",
			K(n === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		r && D("span", {
			class: "cut",
			children: K("status.external", { names: r })
		}),
		a.map(({ queue: e, waiting: t, longest_since: n }) => D("span", { children: [
			M(e),
			":",
			" ",
			t ? K("status.line", {
				count: t,
				time: n ? V(H(n)) : ""
			}) : K("status.nobody")
		] }, e)),
		!ur.value && D(j, { children: [i > 0 && D("span", { children: K("status.unsent", { count: i }) }), D("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: K("status.try")
		})] }),
		eu.value && $.value !== "off" && D("span", {
			class: "mute",
			children: K("status.mute")
		})
	] });
}
// src/desk/parking/Preview.tsx
function sy({ desk: t, entry: n }) {
	let r = t.workbins.find(n.session), { session: i, nick: a, service: o, due: s, unread: c, head: l } = r ?? n, u = q(a), d = c ? K("workbin.wrote", { name: I(u) }) : K("done.parked", { due: U(s) });
	return D("section", {
		class: "sheet wide preview-sheet",
		"aria-label": K("sheet.title", { name: u }),
		children: [
			D("header", { children: [D("h2", {
				class: "cut",
				dir: "auto",
				children: u
			}), D("span", {
				class: "soft cut grow",
				children: R(o)
			})] }),
			D(eh, { session: i }, l.last_activity),
			D("div", {
				class: "done row",
				children: [
					D("span", {
						class: "grow",
						children: r ? d : K("workbin.gone")
					}),
					r && D(e, {
						primary: !0,
						disabled: t.pulling.value.has(i),
						onClick: () => void t.pull(i),
						children: K("workbin.resume")
					}),
					D(e, {
						onClick: () => t.choose(t.near(0) ?? null, !1),
						children: K("done.close")
					})
				]
			})
		]
	});
}
// src/desk/sheet/Empty.tsx
function cy({ desk: t }) {
	let n = t.own.value?.state === "ready", r = t.order.value.waiting[0] ?? t.workbins.unread.value[0] ?? lf(t)[0], [i] = t.offers.value;
	return i ? D("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: D("div", {
			class: "empty",
			children: [
				D(ly, {}),
				D("h2", { children: X(i, "title.offer") }),
				D("p", { children: K("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : D("section", {
		class: "sheet wide",
		"aria-label": K("empty.title"),
		children: D("div", {
			class: "empty",
			children: [
				D(ly, {}),
				D("h2", { children: K(r ? "empty.some" : "empty.nobody") }),
				D("p", { children: K(n ? "empty.ready" : "empty.notReady") }),
				!n && t.own.value && D(e, {
					primary: !0,
					onClick: () => {
						ed(), t.go("ready");
					},
					children: K("own.go")
				})
			]
		})
	});
}
var ly = () => D("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		D("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		D("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		D("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		D("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		D("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
}), uy = 10, dy = 3e4, e2 = [200, 2e3], t2 = class {
	constructor() {
		N(this, "resource", new te(() => this.read())), N(this, "listings", S(() => this.resource.data.value ?? [])), N(this, "unread", S(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), N(this, "colleague", E("")), N(this, "pages", new Map()), N(this, "timers", []), N(this, "poll", void 0);
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), dy);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = e2.map((e) => setTimeout(() => void this.resource.load(), e));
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
		if (!A.peek()?.services.some((e) => e.async)) return [];
		un.value = (await T("GET /v1/workbins", {})).workbins;
		let e = un.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await T("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: uy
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
async function n2(e) {
	await nn() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var r2 = class {
	constructor(e, t, n) {
		N(this, "session", void 0), N(this, "model", void 0), N(this, "facts", void 0), N(this, "unread", void 0), N(this, "to", E("all")), N(this, "fresh", E(void 0)), N(this, "past", E(null)), N(this, "dialog", E(null)), N(this, "store", void 0), N(this, "seen", E(0)), N(this, "next", oc), this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (e) => {
				this.next = cc(this.next, e, t.agent);
			}
		}), this.facts = S(() => this.model.events.value.length ? this.next : oc), C(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = S(() => this.news().length);
	}
	draft(e) {
		return ue(this.store, `session.${this.session}.draft.${e}`);
	}
	get unsent() {
		return this.draft("all").value.trim() || this.draft("staff").value.trim();
	}
	writeAgain(e, { frame: t }) {
		this.to.value = t.audience === "staff" ? "staff" : "all";
		let n = this.draft(this.to.value);
		n.value = n.value ? `${e}
${n.value}` : e, t.content && (this.draft("content").value = JSON.stringify(t.content));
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
		return Z(e) && ae(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = C(() => {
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
			ut(o) !== null && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, i2 = 2e3, a2 = class {
	constructor() {
		N(this, "all", E([])), N(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? ea.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - ea.now() + i2);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, i2);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, o2 = 6048e5, s2 = 3e4;
function c2(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > o2 && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, s2);
}
// src/desk/state/desk.ts
var l2 = 10, u2 = 3e3, d2 = 300, e4 = class {
	constructor(e, t = null) {
		N(this, "agent", void 0), N(this, "socket", void 0), N(this, "store", void 0), N(this, "conversations", E(new Map())), N(this, "own", E(null)), N(this, "wanted", E(null)), N(this, "board", E(null)), N(this, "trouble", E("")), N(this, "tab", void 0), N(this, "chosen", E(null)), N(this, "current", S(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), N(this, "order", void 0), N(this, "offered", new a2()), N(this, "offers", this.offered.all), N(this, "workbins", new t2()), N(this, "preview", E(null)), N(this, "pulling", E(new Set())), N(this, "since", Date.now()), N(this, "reading", void 0), N(this, "ends", []), N(this, "only", void 0), N(this, "wantsToWrite", !1), this.only = t, this.agent = e.agent, this.store = new nr("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new nr("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = t ?? this.tab.get("chosen"), this.socket = new di(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = av(() => iv([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(C(() => this.tab.set("chosen", this.chosen.value)), C(() => this.keepFinished(this.order.value.finished)), C(() => this.read()), C(() => {
			sl.value && it(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), c2(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return ea.now();
	}
	get isSettled() {
		return Date.now() - this.since > u2;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		h(() => {
			this.preview.value = null, this.chosen.value = this.only ?? e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		h(() => {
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
				await ta("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: lr() }
				}), this.open(e, !0), this.choose(e);
			} catch (e) {
				this.trouble.value = oe(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	near(e, t = !1) {
		let n = ev.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
			id: lr(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await ta("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof ia && (this.trouble.value = r(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), h(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && sl.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), d2));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new r2(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = C(() => {
			let i = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || i) && queueMicrotask(() => {
				n(), i && (this.trouble.value = r(i.refusal ?? {}), t.withdraw(i), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), n2(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), u2);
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
		this.tab.set("finished", e.slice(0, l2));
		for (let t of e.slice(l2)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function t4({ desk: e }) {
	let t = w(null), n = w(!1), r = w(null), a = w(!1), o = w(!0), { value: s } = e.current, { value: c } = e.preview, l = W(() => ({
		showCommands: () => t.value = t.value ? null : r_(e, l),
		showKeys: () => n.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = i((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return O(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : nc(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), s_(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), O(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), D(cr, {
		page: "",
		socket: e.socket,
		status: D(oy, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			D("main", {
				class: o.value ? "shows-list" : "",
				children: [
					D(ey, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? D("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [D(sg, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), D(a0, {
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c ? D(sy, {
						desk: e,
						entry: c
					}, c.session) : D(cy, { desk: e }),
					D(i1, { desk: e })
				]
			}),
			t.value && D(r1, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : r.value = e;
				},
				onClose: () => t.value = null
			}),
			r.value && D(ss, {
				summary: r.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: q(s.facts.value.nick)
				} : void 0,
				onOpen: ({ session: e }) => window.open(`${oa("history")}?session=${e}`),
				onClose: () => r.value = null
			}),
			n.value && D(d_, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var n4 = document.getElementById("page");
await si(navigator.languages, ni), n4 && v(D(
	// src/desk/Page.tsx
	function() {
		let e = z.value?.agent, { value: t } = s0, n = W(() => z.value ? new e4(z.value, t) : null, [e, t]);
		return O(() => {
			if (!n) return;
			n.start();
			let e = t ? void 0 : td(n);
			return () => {
				e?.(), n.stop();
			};
		}, [n]), n ? t ? D(c0, {
			desk: n,
			session: t
		}, t) : D(t4, { desk: n }, e) : D(to, {});
	},
	{}
), n4);
