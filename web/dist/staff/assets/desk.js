import { $ as e, $t as t, A as n, At as r, Bt as i, C as a, Ct as o, D as s, Dt as c, E as l, Et as u, F as d, G as f, Gt as p, Ht as m, I as h, It as g, J as _, Jt as v, Kt as y, L as b, Lt as x, M as S, Mt as C, N as ee, Nt as w, O as te, Ot as ne, P as re, Pt as ie, Q as T, Qt as ae, S as oe, St as se, T as ce, Tt as le, Ut as ue, V as de, W as et, Wt as tt, Xt as nt, Y as rt, Yt as it, Zt as at, _ as ot, a as E, an as st, at as ct, b as lt, bt as ut, c as dt, cn as D, ct as en, d as tn, dn as O, dt as k, et as nn, f as rn, fn as A, ft as an, g as on, gt as sn, h as cn, ht as ln, i as un, in as dn, it as er, j, jt as tr, k as M, kt as nr, l as rr, ln as N, m as ir, mn as ar, nn as P, nt as or, o as sr, on as F, ot as cr, p as lr, pn as I, q as L, r as ur, rn as dr, rt as R, s as ei, sn as z, st as ti, tn as ni, u as ri, un as ii, ut as ai, v as oi, vt as si, w as ci, wt as li, x as ui, xt as di, y as ea, yt as ta, z as B } from "./shared.js";
// src/desk/i18n.ts
var V = ae({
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
	"person.email": "Email",
	"person.phone": "Phone",
	"person.name": "Name",
	"person.page": "Page",
	"person.language": "Language",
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
	"keys.close": "Close"
}, { de: () => at(() => import("./desk-de.js"), [], import.meta.url) }), H = (e) => e || V("customer.unknown"), U = D(document.hasFocus()), na = () => {
	U.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, na);
document.addEventListener("visibilitychange", na);
// src/desk/alarm/bell.ts
var ra = 3, ia = 120, aa = [[659, 0], [880, .16]], oa = D(!1), W = null;
function sa() {
	if (!(W ??= typeof AudioContext > "u" ? null : new AudioContext()) || W.state === "running") return;
	let { state: e } = W;
	W.resume().then(() => {
		oa.value = !1;
	}), oa.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ca(e, t, n) {
	if (!W) return null;
	let r = W.createOscillator(), i = W.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(W.destination), r.start(e), r.stop(e + .5), r;
}
function la(e, t) {
	sa();
	let n = W?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ia); i += ra) for (let [e, a] of aa) r.push(ca(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ua(e) {
	sa(), ca(W?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var da = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${tr}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, eo = {
	calm: da("#0b5f74", "#fff"),
	unread: da("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: da("#d23a2b", "#fff")
};
function to(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== eo[e] && (n.href = eo[e]);
}
// src/desk/alarm/tabs.ts
var no = class {
	constructor(e) {
		g(this, "isFirst", !navigator.locks), g(this, "id", i()), g(this, "looked", new Set()), g(this, "channel", void 0), g(this, "ended", new AbortController());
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
}, ro = 1e4, io = new w("localStorage", "holdfast.desk."), G = {
	off: 0,
	low: .06,
	full: .25
}, K = D(io.get("loudness") ?? "full");
function ao() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function oo(e) {
	let t = new no(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, sa, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? la(r, G[K.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? so(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = z(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = F(() => [...e.conversations.value.values()].filter((t) => !U.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, 0)), s = o.peek(), c = 0, l = z(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > ro && (c = Date.now(), ua(G[K.peek()])), s = n;
	}), u = z(() => {
		let [t] = e.offers.value;
		if (t) return to("rings", V("title.offer", { name: H(t.nick) }));
		let n = o.value;
		to(n ? "unread" : "calm", n ? V("title.unread", { count: n }) : V("title.calm"));
	});
	return () => {
		for (let e of [
			a,
			l,
			u,
			...n.values()
		]) e();
		r.abort(), t.stop();
	};
}
function so({ nick: e, queue: n, service: r, reservation: i }) {
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let a = V("notify.offer", { name: t(H(e)) });
	try {
		let e = new Notification(a, {
			body: r ?? n,
			tag: i
		});
		return e.onclick = () => window.focus(), e;
	} catch {
		return null;
	}
}
// src/desk/commands/keys.ts
var q = {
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
	write: "Esc"
}, co = [
	"keys",
	"nth",
	"part",
	"write"
], lo = new w("localStorage", "holdfast.desk."), J = D(lo.get("keys") ?? {}), Y = (e) => J.value[e] ?? q[e];
function uo(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = J.value;
	return J.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, lo.set("keys", J.value), !0;
}
var es = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function ts({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = es[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ns(e) {
	let t = ts(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(q).find((e) => Y(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/Own.tsx
var rs = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function is(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training"
	};
	return Object.hasOwn(t, e) ? V(t[e]) : e;
}
var as = () => s.value?.reasons.length ? s.value.reasons : rs;
function os({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.socket.state.value === "connected" && !r, s = `${(r ?? n?.state) === "ready" ? V("own.ready") : V("own.notReady")}${!i && n?.reason && !r ? `: ${is(n.reason)}` : ""}`;
	return C("header", { children: [
		C("span", {
			class: "own",
			children: [C(R, {
				id: "ready",
				small: !0,
				"aria-pressed": i,
				title: V(i ? "own.rest" : "own.go"),
				onClick: () => {
					ao(), e.go(i ? "not_ready" : "ready");
				},
				children: [C("span", { class: `dot ${i && a ? "on" : ""}` }), C("span", {
					class: "cut",
					children: a || !n ? C("b", { children: s }) : V("own.unsure", { state: s })
				})]
			}), C(S, {
				label: V("own.menu"),
				icon: an,
				children: [C(R, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: V("own.ready")
				}), as().map((t) => C(R, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						V("own.notReady"),
						": ",
						is(t)
					]
				}, t))]
			})]
		}),
		C("span", { class: "grow" }),
		C(R, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: o,
			onClick: t,
			children: [C("span", {
				class: "unseen",
				children: V("commands.title")
			}), C("kbd", { children: Y("commands") })]
		})
	] });
}
// src/desk/sheet/Transfer.tsx
var ss = "agent ", cs = "queue ";
function ls() {
	let { value: e } = s;
	if (!e) return [];
	let t = e.queues.map(({ queue: e }) => ({
		value: cs + e,
		label: M(e),
		group: V("transfer.queue")
	})), n = e.agents.filter(({ agent: e }) => e !== T.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: ss + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(M).join(", ")].filter(Boolean).join(" · "),
		group: V("transfer.colleague")
	}));
	return [...t, ...n];
}
var us = "transfer";
function ds({ one: e }) {
	let n = P(""), r = P(""), i = e.draft("transfer"), o = ls(), c = (a) => {
		let s = new FormData(a), c = String(s.get("target") ?? "").trim(), l = ci(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => t(e)).slice(0, 8);
			r.value = V("transfer.unknown", {
				name: t(c),
				names: e.join(", ")
			});
			return;
		}
		let u = l?.value ?? `${s.get("kind")} ${c}`, d = u.startsWith(ss) ? { agent: u.slice(6) } : { queue: u.slice(6) };
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...d
		}), i.value = "", n.value = "", r.value = "", a.closest("[popover]")?.hidePopover();
	};
	return C(S, {
		id: us,
		label: V("transfer.go"),
		icon: u,
		worded: !0,
		form: !0,
		children: C("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!s.value && C(er, {
					label: V("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: V("transfer.queue")
					}, {
						value: "agent",
						label: V("transfer.colleague")
					}]
				}),
				C(a, {
					name: "target",
					label: V(s.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: n.value,
					onText: (e) => {
						n.value = e, r.value = "";
					},
					trouble: r.value
				}),
				C(er, {
					label: V("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				C(R, {
					type: "submit",
					primary: !0,
					children: V("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var X = "finish";
function ec({ one: e, hidden: r }) {
	let { service: i, disposition: o } = e.facts.value, c = P(""), l = function(e) {
		return (s.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: n(e)
		}));
	}(i), u = e.draft("result"), d = e.draft("finish"), f = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), p = (n) => {
		let r = String(new FormData(n).get("disposition") ?? "").trim(), i = ci(l, r);
		if (r && l.length && !i) {
			let e = l.map(({ label: e }) => t(e)).slice(0, 8);
			c.value = V("finish.unknown", {
				name: t(r),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let a = i?.value ?? r, o = String(new FormData(n).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...a ? { disposition: a } : {},
			...o ? { note: o } : {}
		});
	};
	return C("section", {
		hidden: r,
		children: [C("h2", { children: V("finish.title") }), C("form", {
			id: X,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), p(e.currentTarget);
			},
			children: [
				C(a, {
					name: "disposition",
					label: V("finish.result"),
					choices: l,
					text: u.value,
					hint: o && n(o),
					onText: (e) => {
						u.value = e, c.value = "";
					},
					trouble: c.value
				}),
				C(er, {
					label: V("finish.note"),
					name: "note",
					lines: 2,
					value: d.value,
					onInput: ({ currentTarget: e }) => d.value = e.value
				}),
				C(R, {
					type: "submit",
					icon: en,
					disabled: f,
					children: [
						f ? nt("talk.sending") : V("finish.go"),
						" ",
						C("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/commands/commands.ts
var tc = () => document.getElementById("write")?.focus();
function nc(e, t) {
	return [
		...rc(e, t),
		...ic(e, t),
		...ac(e)
	];
}
function rc(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r, audience: i } = n.facts.value, a = r === "open" && i === "all";
	return [
		a && {
			group: "here",
			label: V("transfer.long"),
			icon: u,
			key: "transfer",
			run: () => ee("transfer")
		},
		a && {
			group: "here",
			label: V("write.toColleagues"),
			icon: ln,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), tc();
			}(e)
		},
		(a || r === "wrap-up") && {
			group: "here",
			label: V("finish.long"),
			icon: en,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${X} [name="disposition"]`), n = document.getElementById(X)?.contains(document.activeElement);
				n ? document.querySelector(`#${X}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		a && {
			group: "here",
			label: V("more.close"),
			icon: k,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: V(a ? "more.leave" : "more.leaveCoaching"),
			icon: ct,
			run: () => n.leave()
		},
		{
			group: "here",
			label: V("person.long"),
			icon: c,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: V("done.close"),
			icon: k,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function ic(e, t) {
	let [n] = e.offers.value, r = H(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: V("offer.acceptWhom", { name: r }),
			icon: en,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: V("offer.declineWhom", { name: r }),
			icon: k,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: V("own.toggle"),
			icon: ai,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...as().map((t) => ({
			group: "self",
			label: `${V("own.notReady")}: ${is(t)}`,
			icon: ai,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(G).filter((e) => e !== K.value).map((e) => ({
			group: "self",
			label: V(`sound.${e}`),
			icon: cr,
			run: () => function(e) {
				K.value = e, io.set("loudness", e), ua(G[e]);
			}(e)
		})),
		{
			group: "self",
			label: V("keys.title"),
			icon: si,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: V("own.signOut"),
			icon: li,
			run: () => void nn()
		}
	].filter((e) => e !== !1);
}
function ac(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: i } = t.facts.value, a = i ? `, ${i.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${H(n)}${a}`,
			icon: r,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: V("keys.next"),
			icon: an,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: V("keys.previous"),
			icon: ne,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function oc({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: tc,
		part: sc
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = nc(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function sc() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var cc = {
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
	write: "keys.write"
};
function lc({ onClose: e }) {
	let t = P(null), n = P(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : ts(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && uo(r, i) ? "" : V(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return C(oe, {
		label: V("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			C("h2", { children: V("keys.title") }),
			C("dl", { children: Object.keys(q).map((e) => C("div", { children: [C("dt", { children: V(cc[e]) }), C("dd", { children: co.includes(e) ? C("kbd", { children: Y(e) }) : C("button", {
				type: "button",
				"aria-label": V("keys.change", {
					command: V(cc[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: C("kbd", { children: t.value === e ? V("keys.press") : Y(e) })
			}) })] }, e)) }),
			C("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			C("div", {
				class: "row",
				children: [C("span", {
					class: "grow small-text soft",
					children: V("keys.how")
				}), C(R, {
					onClick: e,
					children: V("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var uc = [
	"here",
	"self",
	"others"
], dc = {
	all: 8,
	found: 12
};
function el(e, t) {
	let n = ce(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = ce(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function tl({ all: e, customer: t, onClose: n }) {
	let r = P(""), i = P(0), a = O(null), s = el(e, r.value), c = uc.map((e) => ({
		group: e,
		rows: s.filter((t) => t.group === e).slice(0, r.value ? dc.found : dc.all)
	})).filter(({ rows: e }) => e.length), l = c.flatMap((e) => e.rows), u = (e) => {
		e && (n(), setTimeout(e.run));
	};
	return A(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [i.value]), C(oe, {
		label: V("commands.title"),
		class: "palette",
		onClose: n,
		children: [
			C("div", {
				class: "ask",
				children: [
					C(o, {}),
					C("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": l.length ? `command-${i.value}` : void 0,
						"aria-label": V("commands.find"),
						placeholder: V("commands.find"),
						onInput: ({ currentTarget: e }) => {
							r.value = e.value, i.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) i.value = (i.value + t + l.length) % Math.max(1, l.length);
							else if (e.key === "Enter" && !e.isComposing) u(l[i.value]);
							else return;
							e.preventDefault();
						}
					}),
					C("kbd", { children: "Esc" })
				]
			}),
			C("div", {
				id: "commands",
				ref: a,
				role: "listbox",
				"aria-label": V("commands.title"),
				class: "found",
				children: [c.map(({ group: e, rows: n }) => C("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [C("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? V("commands.here", { name: t }) : V(`commands.${e}`)
					}), n.map((e) => {
						let t = l.indexOf(e), { icon: n, key: r, label: a } = e;
						return C("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === i.value,
							onPointerMove: () => i.value = t,
							onClick: () => u(e),
							children: [
								C(n, {}),
								C("span", {
									class: "grow cut",
									dir: "auto",
									children: a
								}),
								r && C("kbd", { children: Y(r) })
							]
						}, a);
					})]
				}, e)), l.length === 0 && C("p", {
					class: "group",
					children: V("commands.none")
				})]
			}),
			C("p", {
				class: "how",
				children: [C("span", { children: [
					C("kbd", { children: "↑" }),
					" ",
					C("kbd", { children: "↓" }),
					" ",
					V("commands.choose")
				] }), C("span", { children: [
					C("kbd", { children: "Enter" }),
					" ",
					V("commands.do")
				] })]
			})
		]
	});
}
// src/desk/state/order.ts
var Z = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function nl({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var rl = {
	waiting: (e, t) => Q(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => Q(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => Q(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => Q(t.doneAt, e.doneAt)
}, Q = (e, t) => e < t ? -1 : +(e > t);
function il(e) {
	let t = (t) => e.filter(({ facts: e }) => nl(e) === t).sort((e, n) => rl[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function al(e) {
	let t;
	return F(() => {
		let n = e();
		return t = t && Z.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function ol(e, t) {
	let n = new Set(Z.flatMap((e) => t[e])), r = new Set(Z.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var sl = 300;
function cl({ one: e, isHere: t, brief: n, onOpen: i }) {
	let { nick: a, last: o, since: s, phase: c, customer: l } = e.facts.value, { value: u } = e.unread, d = H(a), f = e.model.typists.value.has(l), p = o?.by === e.facts.value.customer, m = N(() => !o || p ? o?.text ?? "" : on(o.text), [o, p]), h = t || c === "done" ? "" : e.unsent, g = h || (f ? V("line.writes") : c === "taking" ? V("line.taking") : m), v = C("span", {
		class: `last cut ${f ? "writes" : ""}`,
		dir: "auto",
		children: [h && C("b", {
			class: "draft",
			children: [V("line.draft"), " "]
		}), g]
	}), b = s && !n ? _(s) : 0;
	return C("li", { children: C("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${b >= sl ? "hot" : b >= sl * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": b / sl },
		onClick: () => i(e.session),
		children: [
			C(r, {}),
			C("span", {
				class: "name",
				children: [
					C("b", {
						class: "cut",
						dir: "auto",
						children: d
					}),
					u > 0 && C("span", {
						class: "count",
						children: [u, C("span", {
							class: "unseen",
							children: [" ", V("line.unread", { count: u })]
						})]
					}),
					n && v
				]
			}),
			C("span", {
				class: "time",
				children: s && !n ? y(b) : o && C(ll, { at: o.at })
			}),
			!n && v
		]
	}) });
}
function ll({ at: e }) {
	let t = Math.floor(_(e) / 60);
	return t < 1 ? C(I, { children: V("line.now") }) : t < 60 ? C(I, { children: V("line.minutes", { minutes: t }) }) : C(I, { children: p(e, L.value) === 0 ? it(e) : tt(e, L.value) });
}
// src/desk/list/Offer.tsx
function ul({ offer: e, rings: n, onAccept: i, onDecline: a }) {
	let { nick: o, service: s, queue: c, since: u, afterwards: d, agents: f = [], deadline: p, heard: m } = e, h = e.summary || e.first, g = Date.parse(p), v = Math.max(0, Math.ceil((g - L.value) / 1e3)), b = H(o), x = [s && j(s), M(c)].filter((e, t, n) => e && n.indexOf(e) === t), S = f.map(l).join(", "), ee = C("span", {
		class: "left",
		children: [v, C("span", {
			class: "unseen",
			children: [" ", V("offer.left")]
		})]
	}), w = C("div", {
		class: "tide",
		style: { "--t": (g - L.value) / Math.max(1, g - m) }
	});
	return n ? C("li", {
		class: "offer rings",
		"data-reservation": e.reservation,
		children: [
			C("div", {
				class: "row",
				children: [C("div", {
					class: "grow",
					children: [C("b", {
						dir: "auto",
						children: b
					}), C("p", {
						class: "row small-text soft",
						children: [C(r, { size: "small" }), C("span", {
							class: "cut",
							children: x.join(", ")
						})]
					})]
				}), ee]
			}),
			h && C("p", {
				class: "first",
				dir: "auto",
				title: h,
				children: h
			}),
			d && C("p", {
				class: "small-text",
				children: V("offer.afterwards")
			}),
			!d && (u || S) && C("p", {
				class: "small-text soft",
				children: [
					u && V("offer.waits", { time: y(_(u)) }),
					" ",
					S && V("offer.before", { names: t(S) })
				]
			}),
			C("div", {
				class: "row",
				children: [C(R, {
					primary: !0,
					class: "grow",
					onClick: i,
					children: [
						V("offer.accept"),
						" ",
						C("kbd", { children: Y("accept") })
					]
				}), C(R, {
					onClick: a,
					children: V("offer.decline")
				})]
			}),
			w
		]
	}) : C("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			C("b", {
				class: "cut grow",
				dir: "auto",
				title: [x.join(", "), h].filter(Boolean).join("\n"),
				children: b
			}),
			ee,
			C(R, {
				small: !0,
				"aria-label": V("offer.acceptWhom", { name: b }),
				onClick: i,
				children: V("offer.accept")
			}),
			C(R, {
				bare: !0,
				small: !0,
				iconLabel: V("offer.declineWhom", { name: b }),
				icon: k,
				onClick: a
			}),
			w
		]
	});
}
// src/desk/list/Lines.tsx
var dl = 8e3, eu = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function tu({ desk: e, onCommands: n, onOpen: r }) {
	let { order: i, onPointer: a, onRest: o } = ru(e), { value: s } = e.offers;
	return C("aside", {
		class: "lines",
		"aria-label": V("list.title"),
		children: [
			C("h1", {
				class: "unseen",
				children: V("list.title")
			}),
			C(os, {
				desk: e,
				onCommands: n
			}),
			C("p", {
				class: "unseen",
				role: "alert",
				children: s[0] && V("notify.offer", { name: t(H(s[0].nick)) })
			}),
			C("ul", {
				class: "offers",
				"aria-label": V("offer.title"),
				children: s.map((t, n) => C(ul, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			C("div", {
				class: "scroll",
				onPointerMove: a,
				onPointerLeave: o,
				onFocusIn: a,
				onFocusOut: o,
				children: Z.map((t) => (t === "waiting" || i[t].length > 0) && C(nu, {
					part: t,
					order: i,
					desk: e,
					onOpen: r
				}, t))
			})
		]
	});
}
function nu({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return C("section", {
		"aria-labelledby": i,
		class: e,
		children: [C("h2", { children: [
			C("b", {
				id: i,
				children: V(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && C("span", { children: V(eu[e]) })
		] }), C("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? C(cl, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ru(e) {
	let t = P(!1), n = O(e.order.peek()), r = O(void 0), { value: i } = e.order;
	n.current = t.value ? ol(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return A(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, dl), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/Status.tsx
var iu = 2, au = ({ frame: e }) => e.op === "send" || e.op === "note";
function ou({ desk: e }) {
	let { value: t } = e.own, n = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(au).length, 0), r = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, iu);
	return C(I, { children: [
		t && C("span", { children: [
			C("b", { children: t.busy ?? 0 }),
			" ",
			V("status.room", { capacity: t.capacity ?? 0 })
		] }),
		r.map(({ queue: e, waiting: t, longest_since: n }) => C("span", { children: [
			M(e),
			":",
			" ",
			t ? V("status.line", {
				count: t,
				time: n ? y(_(n)) : ""
			}) : V("status.nobody")
		] }, e)),
		!f.value && C(I, { children: [n > 0 && C("span", { children: V("status.unsent", { count: n }) }), C("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: V("status.try")
		})] }),
		oa.value && K.value !== "off" && C("span", {
			class: "mute",
			children: V("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function su({ desk: e }) {
	let n = e.own.value?.state === "ready", r = e.order.value.waiting[0], [i] = e.offers.value;
	return i ? C("section", {
		class: "sheet wide",
		"aria-label": V("empty.title"),
		children: C("div", {
			class: "empty",
			children: [
				C(cu, {}),
				C("h2", { children: V("title.offer", { name: t(H(i.nick)) }) }),
				C("p", { children: V("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : C("section", {
		class: "sheet wide",
		"aria-label": V("empty.title"),
		children: C("div", {
			class: "empty",
			children: [
				C(cu, {}),
				C("h2", { children: V(r ? "empty.some" : "empty.nobody") }),
				C("p", { children: V(n ? "empty.ready" : "empty.notReady") }),
				!n && e.own.value && C(R, {
					primary: !0,
					onClick: () => {
						ao(), e.go("ready");
					},
					children: V("own.go")
				})
			]
		})
	});
}
var cu = () => C("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		C("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		C("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		C("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		C("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		C("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
});
// src/desk/sheet/Done.tsx
function lu({ desk: e, one: n, name: r, onFinish: i }) {
	let { phase: a, disposition: o } = n.facts.value;
	return a === "taking" ? C("p", {
		class: "done",
		children: V("done.taking", { name: t(r) })
	}) : a === "wrap-up" ? C("div", {
		class: "done row",
		children: [C("span", {
			class: "grow",
			children: V("done.file")
		}), C(R, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: V("finish.go")
		})]
	}) : C(uu, {
		desk: e,
		disposition: o,
		session: n.session
	});
}
function uu({ desk: e, disposition: r, session: i }) {
	let a = O(null);
	A(() => {
		document.activeElement === document.body && a.current?.querySelector("button")?.focus();
	}, []);
	let o = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return C("div", {
		ref: a,
		class: "done row",
		children: [
			C("span", {
				class: "grow",
				children: r ? V("done.as", { result: t(n(r)) }) : V("done.done")
			}),
			o && C(R, {
				primary: !0,
				onClick: () => e.choose(o.session),
				children: V("done.next", { name: t(H(o.facts.value.nick)) })
			}),
			C(R, {
				onClick: () => e.close(i),
				children: V("done.close")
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
		case "joined": return e.party.role === "customer" ? null : E(e, t);
		case "assigned":
		case "concluded": return e.agent === T.value?.agent ? null : E(e, t);
		case "disposition": return E({
			...e,
			code: n(e.code)
		}, t);
		default: return E(e, t);
	}
};
// src/desk/sheet/More.tsx
function ed({ one: e, isServing: t }) {
	return C(S, {
		label: V("more.title"),
		icon: ta,
		children: [t && C(R, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: V("more.close")
		}), C(R, {
			bare: !0,
			onClick: () => e.leave(),
			children: V(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function td({ one: e, past: t }) {
	let n = P(null), r = P("");
	return A(() => (ur(t.session, e.session).then((e) => n.value = e, (e) => r.value = e instanceof ie ? B(e.details) : String(e)), () => n.peek()?.dispose()), [t.session]), C(I, { children: [C("p", {
		class: "notice quiet",
		children: [C("span", {
			class: "grow",
			children: V("past.title", {
				service: j(t.service),
				day: tt(t.started)
			})
		}), C(R, {
			small: !0,
			onClick: () => e.past.value = null,
			children: V("past.back")
		})]
	}), n.value ? C(dt, {
		model: n.value,
		describe: du,
		author: un,
		whisper: (e, t) => ei(e.event, t)
	}) : C("p", {
		class: "roll waits",
		role: "status",
		children: r.value || V("past.loads")
	})] });
}
// src/desk/responses/Attached.tsx
var nd = (e) => JSON.parse(e);
function rd({ name: e }) {
	return C("p", {
		class: "row grow",
		children: [C(sn, {}), C("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function id({ file: e }) {
	return e.value ? C("div", {
		class: "row attached",
		children: [C(rd, { name: nd(e.value)[1] }), C(R, {
			bare: !0,
			small: !0,
			iconLabel: V("responses.noFile"),
			icon: k,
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
	return !r && !n.value ? null : C("div", {
		class: "beside",
		children: [e.value && r ? C(lr, { content: r }) : C("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": V("choices.lines"),
			placeholder: V("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), C(R, {
			bare: !0,
			small: !0,
			iconLabel: V("choices.drop"),
			icon: k,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var $ = "responses";
function cd({ finder: e, customer: t, onTake: n }) {
	let r = O(null), i = e.found.value, a = e.at.value;
	if (A(() => r.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a]), !i) return null;
	let o = i[a];
	return C("div", {
		class: "responses",
		children: [C("div", {
			id: $,
			ref: r,
			role: "listbox",
			"aria-label": V("responses.title"),
			class: "found",
			children: [i.map((t, r) => C("div", {
				id: `${$}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === a,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [C("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), C("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !i.length && C("p", {
				class: "soft",
				children: V("responses.none")
			})]
		}), o && C(ld, {
			one: o,
			customer: t
		})]
	});
}
function ld({ one: { text: e, content: t, file: n }, customer: r }) {
	return C("div", {
		class: "preview",
		children: [
			C("p", {
				class: "small-text soft",
				children: V("responses.seen", { name: r })
			}),
			C("div", {
				class: "message mine last",
				children: C("div", {
					class: "what",
					children: [
						C(cn, {
							text: t ? ot(e, t) : e,
							markdown: !0
						}),
						t && C(lr, { content: t }),
						n && C(rd, { name: n })
					]
				})
			}),
			C("p", {
				class: "small-text soft how",
				children: [
					C("kbd", { children: "↑" }),
					" ",
					C("kbd", { children: "↓" }),
					" ",
					V("commands.choose"),
					" ",
					C("kbd", { children: "Enter" }),
					" ",
					V("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ud = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, dd = (e, t) => e.replace(/\/[^\n/]*$/, () => t), ef = class {
	constructor(e) {
		g(this, "found", D(null)), g(this, "at", D(0)), g(this, "session", void 0), g(this, "typed", null), g(this, "answer", Promise.resolve()), this.session = e;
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
		let { responses: t } = await rt("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function tf(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = N(() => new ef(e), [e]), o = i ? ud(t.value) : null;
	return A(() => a.look(o), [a, o]), N(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(ud(t.peek()));
			let i = await a.take();
			i && (t.value = dd(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || ud(t.peek()) === null || r?.length === 0) return !1;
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
function nf({ desk: e, one: n, name: r }) {
	let { audience: i } = n.facts.value, a = i !== "all", o = a ? "staff" : n.to.value, s = o === "staff", c = t(r), l = P(!1), u = n.draft(o), [d, f, p] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: m, take: h, onKey: g } = tf(n.session, {
		text: u,
		shown: d,
		file: p,
		isOn: !s
	}), _ = m.found.value;
	return C("div", {
		class: "writes",
		children: [_ && C(cd, {
			finder: m,
			customer: c,
			onTake: () => void h()
		}), C(lt, {
			id: "write",
			class: s ? "whispers" : "",
			draft: u,
			onKey: g,
			list: _?.length ? {
				id: $,
				row: `${$}-${m.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: s ? V("write.whisperHint", { name: c }) : nt("write.hint"),
			onSend: (e) => {
				n.fresh.value = void 0;
				let t = s ? void 0 : od(d.value, f.value);
				n.model.send(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || ot(e, t) !== e ? e : `${e}
${oi(t.items.map(({ title: e = "" }) => e))}`;
				}(e, t), {
					audience: o,
					...t ? { content: t } : {}
				}), s || (p.value && n.model.files?.addFromResponse(...nd(p.value)), p.value = "", d.value = "", f.value = "", l.value = !1);
			},
			onTyping: (t) => {
				s || e.socket.send({
					op: "typing",
					session: n.session,
					on: t
				});
			},
			before: C("div", {
				class: "row",
				children: [
					C("fieldset", {
						class: "switch",
						children: [
							C("legend", {
								class: "unseen",
								children: V("write.to")
							}),
							!a && C(rf, {
								one: n,
								to: "all",
								label: V("write.toCustomer", { name: c })
							}),
							C(rf, {
								one: n,
								to: "staff",
								label: V("write.toColleagues"),
								isOnly: a
							})
						]
					}),
					C("span", { class: "grow" }),
					s && C("span", {
						class: "small-text soft cut",
						children: V("write.unseen", { name: c })
					})
				]
			}),
			after: C(I, { children: [
				!s && C(sd, {
					shown: d,
					lines: f,
					isOpen: l
				}),
				!s && C(id, { file: p }),
				C("div", {
					class: "row",
					children: [
						C(rn, {
							model: n.model,
							audience: o,
							low: !0
						}),
						!s && C(I, { children: [C(R, {
							bare: !0,
							small: !0,
							icon: le,
							onClick: () => {
								_ || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: V("responses.open")
						}), C(R, {
							bare: !0,
							small: !0,
							iconLabel: V("choices.open"),
							icon: si,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						C("span", {
							class: "grow small-text soft cut key-hint",
							children: V(s ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						C(R, {
							type: "submit",
							primary: !0,
							small: !0,
							class: "send",
							children: [
								s ? V("write.whisper") : nt("write.send"),
								" ",
								C(li, { mirror: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function rf({ one: e, to: t, label: n, isOnly: r }) {
	return C("label", { children: [
		C("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && C(ln, { size: "small" }),
		C("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var af = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	note: "notes.title"
};
function of({ desk: e, one: t, onList: n, onPerson: r }) {
	let { model: i } = t, { nick: a, service: o, queue: s, phase: l, audience: u } = t.facts.value, d = H(a), f = l === "open" && u === "all", p = e.order.value.waiting.length, m = [o && j(o), s && M(s)].filter((e, t, n) => e && n.indexOf(e) === t);
	return C("section", {
		class: "sheet",
		"aria-label": V("sheet.title", { name: d }),
		children: [
			C("header", { children: [
				C(R, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": V("sheet.back", { count: p }),
					onClick: n,
					children: [
						C(se, { class: "back-arrow" }),
						" ",
						p || ""
					]
				}),
				C("h2", {
					class: "cut",
					dir: "auto",
					children: d
				}),
				C("span", {
					class: "soft cut grow",
					children: m.join(", ")
				}),
				f && C(ds, { one: t }),
				l === "open" && C(ed, {
					one: t,
					isServing: f
				}),
				C(R, {
					small: !0,
					class: "fold",
					icon: c,
					onClick: r,
					children: V("person.title")
				})
			] }),
			t.past.value ? C(td, {
				one: t,
				past: t.past.value
			}) : C(dt, {
				model: i,
				describe: du,
				author: un,
				whisper: (e, t) => ei(e.event, t),
				original: sr,
				unread: t.fresh.value,
				children: [
					C(rr, { model: i }),
					C(ri, {
						model: i,
						explain: B,
						describeWrite: ({ frame: e }) => af[e.op] ? V(af[e.op]) : e.op,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => C(cf, {
							one: t,
							entry: e
						})
					}),
					C(tn, { model: i })
				]
			}),
			C(lf, { one: t }),
			l === "open" ? C(nf, {
				desk: e,
				one: t,
				name: d
			}) : C(lu, {
				desk: e,
				one: t,
				name: d,
				onFinish: r
			})
		]
	});
}
var sf = [
	410,
	413,
	422
];
function cf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !sf.includes(a?.status ?? 0) ? C(R, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: V("pending.again")
	}) : n !== "sending" || r ? null : C(R, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: V("pending.back")
	}) : null;
}
function lf({ one: e }) {
	let { closesAt: n, phase: r, here: i, customer: a, nick: o } = e.facts.value, s = n ? Math.max(0, (Date.parse(n) - L.value) / 1e3) : 0;
	return f.value ? r === "open" ? n ? C("p", {
		class: "notice",
		children: V("sheet.closes", { time: y(s) })
	}) : i.get(a)?.away ? C("p", {
		class: "notice quiet",
		children: [C(ln, {}), V("sheet.away", { name: t(H(o)) })]
	}) : null : null : C("p", {
		class: "notice",
		role: "status",
		children: [C(ut, {}), C("span", { children: [
			C("b", { children: V("lost.since", { time: ue(et.value) }) }),
			" ",
			V("lost.writeOn")
		] })]
	});
}
// src/desk/state/past.ts
var uf = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function df(e, t) {
	let { records: n } = await rt("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && uf(t, n));
}
// src/desk/side/Earlier.tsx
var ep = 5;
function tp({ one: e }) {
	let t = P([]), i = P(!1), { session: a } = e;
	if (dr(() => {
		let { contact: n, identity: r } = e.facts.value;
		!s.value || !r && Object.keys(n).every((e) => e === "name") || t.peek().length || df(a, {
			contact: n,
			identity: r
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let o = i.value ? t.value : t.value.slice(0, ep);
	return C("section", { children: [
		C("h2", { children: [
			V("earlier.title"),
			" ",
			C("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		C("ul", {
			class: "past",
			children: o.map((t) => C("li", { children: C("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					C(r, { size: "small" }),
					C("span", {
						class: "cut",
						children: [j(t.service), t.disposition && n(t.disposition)].filter(Boolean).join(", ")
					}),
					C("time", {
						dateTime: t.started,
						children: tt(t.started)
					})
				]
			}) }, t.session))
		}),
		o.length < t.value.length && C(R, {
			bare: !0,
			small: !0,
			onClick: () => i.value = !0,
			children: V("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var np = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? V("people.you") : n.party(e)?.nick || (t ? l(t) : "");
function rp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = P(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : C("section", { children: [
		C("h2", { children: [V("notes.title"), a && !r.value && C(R, {
			bare: !0,
			small: !0,
			icon: di,
			onClick: () => r.value = !0,
			children: V("notes.add")
		})] }),
		t.map((t) => C("div", {
			class: "saved-note",
			children: [C(cn, {
				text: t.text,
				markdown: !0
			}), C("span", {
				class: "small-text soft",
				children: [
					np(t, e),
					" ",
					it(t.at)
				]
			})]
		}, t.seq)),
		r.value && C("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.model.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [C("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": V("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), C("div", {
				class: "row",
				children: [C(R, {
					type: "submit",
					small: !0,
					children: V("notes.save")
				}), C(R, {
					bare: !0,
					small: !0,
					onClick: () => r.value = !1,
					children: V("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function ip({ one: e }) {
	let { here: t, me: n } = e.facts.value, r = [...t.values()].filter(({ role: e }) => e !== "flow");
	return r.length === 0 ? null : C("section", { children: [C("h2", { children: V("people.title") }), C("ul", {
		class: "people",
		children: r.map((t) => C("li", {
			class: ap(t) ? "unseen-by-customer" : "",
			children: [
				C(or, {
					name: t.nick ?? "",
					highlighted: t.party === n,
					...t.role === "bot" ? { icon: ti } : {}
				}),
				C("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? V("people.you") : H(t.nick)
				}),
				C("span", {
					class: "small-text soft",
					children: op(t, e)
				})
			]
		}, t.party))
	})] });
}
var ap = ({ audience: e = "all" }) => e !== "all";
function op(e, t) {
	return e.away ? V("people.away") : t.model.typists.value.has(e.party) ? V("people.writes") : e.audience === "supervisors" ? V("people.watches") : ap(e) ? V("people.coaches") : e.role === "customer" ? V("people.customer") : e.party === t.facts.value.me ? V("people.youAnswer") : V(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Person.tsx
var sp = {
	email: "person.email",
	phone: "person.phone",
	name: "person.name",
	page: "person.page",
	language: "person.language"
};
function cp(e) {
	let t = e.replace(/^(customer|staff|system)\./, "");
	if (Object.hasOwn(sp, t)) return V(sp[t]);
	let n = t.replace(/[._-]+/g, " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
function lp({ one: e }) {
	let { nick: n, identity: r, contact: i, data: a } = e.facts.value, o = H(n), s = [...Object.entries(i).filter(([e, t]) => e !== "name" || t !== n), ...Object.entries(a)];
	return C("section", { children: [C("div", {
		class: "row who",
		children: [C(or, {
			name: o,
			class: "big"
		}), C("div", {
			class: "grow",
			children: [C("h2", {
				dir: "auto",
				children: o
			}), C("p", {
				class: "small-text soft row",
				children: [r ? C(nr, {
					size: "small",
					class: "proved"
				}) : C(c, { size: "small" }), C("span", {
					class: "cut",
					children: r ? V("person.proved", { identity: t(r) }) : V("person.said")
				})]
			})]
		})]
	}), s.length > 0 && C("dl", {
		class: "facts",
		children: s.map(([e, t]) => C("div", { children: [C("dt", { children: cp(e) }), C("dd", {
			class: e === "system.summary" ? "" : "cut",
			dir: "auto",
			title: t,
			children: /(^|\.)language$/.test(e) ? v(t) : C(ir, { text: t })
		})] }, e))
	})] });
}
// src/desk/side/Side.tsx
function up({ one: e, isOpen: t, onClose: n }) {
	let { phase: r, audience: i } = e.facts.value;
	return C("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": V("person.title"),
		children: [
			C(R, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: k,
				iconLabel: V("person.close"),
				onClick: n
			}),
			C(lp, { one: e }),
			C(tp, { one: e }, e.session),
			C(rp, { one: e }),
			C(ip, { one: e }),
			i === "all" && C(ec, {
				one: e,
				hidden: r === "done" || r === "taking"
			})
		]
	});
}
// src/desk/state/board.ts
async function dp(e) {
	await te() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/facts.ts
var em = {
	phase: "taking",
	isClosed: !1,
	service: "",
	queue: "",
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
};
function tm(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, contact: n = {}, data: r = {}, identity: i = "" } = t;
			return {
				...em,
				service: e,
				contact: n,
				data: r,
				identity: i,
				since: t.at
			};
		}
		case "joined": return rm(e, t.party, n);
		case "left": return im(e, t);
		case "away":
		case "back": return {
			...e,
			here: sm(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return am(e, t);
		case "notice": return om(e, t);
		case "data": return {
			...e,
			data: cm(e.data, t.set, t.removed)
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
		case "assigned": return t.agent === n ? {
			...e,
			phase: e.isClosed ? "wrap-up" : "open"
		} : e;
		case "disposition": return {
			...e,
			disposition: t.code
		};
		case "closed": return {
			...e,
			isClosed: !0,
			phase: e.phase === "open" ? "wrap-up" : e.phase,
			since: null,
			closesAt: null
		};
		case "concluded": return t.agent === n ? nm(e, t.at) : e;
		case "stopped": return nm(e, t.at);
		default: return t.type, e;
	}
}
var nm = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
};
function rm(e, t, n) {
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
function im(e, { party: t, reason: n, at: r }) {
	let i = new Map(e.here);
	i.delete(t);
	let a = {
		...e,
		here: i
	};
	return t === e.me && n !== "closed" && e.phase === "open" ? nm(a, r) : a;
}
function am(e, { by: t = 0, text: n, at: r, audience: i }) {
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
		since: null
	} : e;
}
function om(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file") return am(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return h(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = sm(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function sm(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function cm(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/conversation.ts
var lm = class {
	constructor(e, t, n) {
		g(this, "session", void 0), g(this, "model", void 0), g(this, "facts", void 0), g(this, "unread", void 0), g(this, "to", D("all")), g(this, "fresh", D(void 0)), g(this, "past", D(null)), g(this, "store", void 0), g(this, "seen", D(0)), g(this, "next", em), this.session = e, this.store = t.store, this.model = t.socket.open(e, {
			serverStarts: n,
			onEvent: (e) => {
				this.next = tm(this.next, e, t.agent);
			}
		}), this.facts = F(() => this.model.events.value.length ? this.next : em), z(() => {
			if (this.facts.value.phase === "done") for (let e of ["finish", "result"]) this.draft(e).value = "";
		}), this.unread = F(() => this.news().length);
	}
	draft(e) {
		return ea(this.store, `session.${this.session}.draft.${e}`);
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
		let { customer: e, read: t } = this.facts.value, n = Math.max(t, this.seen.value), { value: r } = this.model.events, i = [];
		for (let t = r.length - 1; t >= 0; --t) {
			let a = r[t];
			if (!a || a.seq <= n) break;
			d(a) !== null && a.by === e && i.push(a.seq);
		}
		return i;
	}
}, um = 2e3, dm = class {
	constructor() {
		g(this, "all", D([])), g(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? x.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - x.now() + um);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, um);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, eh = 6048e5, th = 3e4;
function nh(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > eh && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, th);
}
// src/desk/state/desk.ts
var rh = 10, ih = 3e3, ah = 300, oh = class {
	constructor(e) {
		g(this, "agent", void 0), g(this, "socket", void 0), g(this, "store", void 0), g(this, "conversations", D(new Map())), g(this, "own", D(null)), g(this, "wanted", D(null)), g(this, "board", D(null)), g(this, "trouble", D("")), g(this, "tab", void 0), g(this, "chosen", D(null)), g(this, "current", F(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), g(this, "order", void 0), g(this, "offered", new dm()), g(this, "offers", this.offered.all), g(this, "since", Date.now()), g(this, "reading", void 0), g(this, "ends", []), g(this, "wantsToWrite", !1), this.agent = e.agent, this.store = new w("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new w("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = this.tab.get("chosen"), this.socket = new re(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = al(() => il([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(z(() => this.tab.set("chosen", this.chosen.value)), z(() => this.keepFinished(this.order.value.finished)), z(() => this.read()), z(() => {
			U.value && dn(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), nh(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.socket.stop();
	}
	time() {
		return x.now();
	}
	get isSettled() {
		return Date.now() - this.since > ih;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t, st(() => {
			this.chosen.value = e, this.current.value?.open();
		});
	}
	near(e, t = !1) {
		let n = Z.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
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
	async go(t, n = "") {
		let r = {
			id: i(),
			state: t,
			...n ? { reason: n } : {}
		};
		this.wanted.value = t;
		try {
			await e("POST /v1/agents/me/state", { body: r });
		} catch (e) {
			e instanceof ie && (this.trouble.value = B(e.details));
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
	read() {
		let { value: e } = this.current;
		e && U.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), ah));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new lm(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = z(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = B(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), dp(this.socket);
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), ih);
	}
	settle(e) {
		if (this.socket.state.value === "connected") {
			for (let { session: t, model: n } of this.conversations.value.values()) e.has(t) && n.thread.seq === 0 && n.thread.outbox.length === 0 && this.close(t);
			this.current.value || this.choose(this.near(0) ?? null, !1);
		}
	}
	receive(e) {
		if (e.offer) this.offered.add(e.offer);
		else if (e.offer_ended) this.offered.end(e.offer_ended.reservation);
		else if (e.agent) this.own.value = e.agent;
		else if (e.board) this.board.value = e.board;
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			this.chosen.value || this.choose(e.session, !1), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, rh));
		for (let t of e.slice(rh)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function sh({ desk: e }) {
	let t = P(null), n = P(!1), r = P(!1), i = P(!0), { value: a } = e.current, o = N(() => ({
		showCommands: () => t.value = t.value ? null : nc(e, o),
		showKeys: () => n.value = !0,
		showPerson: (e) => r.value = e ?? !r.value
	}), [e]), s = ii((t) => {
		e.choose(t), i.value = !1;
	}, [e]);
	return A(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), i = t.defaultPrevented || t.isComposing ? null : ns(t);
			!i || i.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || i.name === "commands") && (i.name === "write" && (r.value = !1), oc(i, e, o) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), A(() => {
		r.value = !1, i.value = a === null;
	}, [a]), C(de, {
		page: "",
		socket: e.socket,
		status: C(ou, { desk: e }),
		onKeys: o.showKeys,
		class: "desk",
		children: [
			C("main", {
				class: i.value ? "shows-list" : "",
				children: [
					C(tu, {
						desk: e,
						onCommands: o.showCommands,
						onOpen: s
					}),
					a ? C("div", {
						class: "panel",
						"data-phase": a.facts.value.phase,
						"data-session": a.session,
						children: [C(of, {
							desk: e,
							one: a,
							onList: () => i.value = !0,
							onPerson: () => o.showPerson()
						}), C(up, {
							one: a,
							isOpen: r.value,
							onClose: () => r.value = !1
						})]
					}, a.session) : C(su, { desk: e }),
					e.trouble.value && C("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, C(R, {
							bare: !0,
							small: !0,
							icon: k,
							iconLabel: V("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			t.value && C(tl, {
				all: t.value,
				customer: a?.facts.value.nick ?? "",
				onClose: () => t.value = null
			}),
			n.value && C(lc, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ch = document.getElementById("page");
await ni(navigator.languages, m), ch && ar(C(
	// src/desk/Page.tsx
	function() {
		let e = T.value?.agent, t = N(() => T.value ? new oh(T.value) : null, [e]);
		return A(() => {
			if (!t) return;
			t.start();
			let e = oo(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? C(sh, { desk: t }, e) : C(b, {});
	},
	{}
), ch);
