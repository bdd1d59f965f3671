import { $ as e, $t as t, A as n, At as r, B as i, Bt as a, C as o, D as s, Dt as c, E as l, Et as u, Ft as d, Ht as f, I as p, It as m, Jt as h, K as g, Kt as _, L as ee, Lt as v, M as y, Mt as b, N as te, Nt as ne, O as re, Ot as ie, P as ae, Pt as oe, Qt as se, R as ce, Rt as le, S as ue, St as de, T as et, Tt as tt, U as nt, Ut as rt, Vt as it, W as at, Wt as x, X as S, Xt as C, Yt as ot, Z as st, _ as ct, _t as lt, a as w, an as T, b as ut, c as dt, cn as en, d as tn, dn as E, dt as nn, en as D, et as rn, f as an, fn as on, ft as sn, g as cn, h as ln, ht as un, i as dn, in as O, it as er, j as k, jt as tr, k as A, kt as nr, l as rr, ln as j, lt as M, m as ir, mt as ar, nn as or, nt as sr, o as cr, on as N, p as lr, pt as ur, q as P, qt as dr, r as ei, rn as ti, rt as F, s as ni, sn as I, st as ri, tn as ii, tt as L, u as ai, un as R, ut as oi, v as si, vt as z, w as ci, wt as li, x as ui, y as di, yt as ea, zt as B } from "./shared.js";
// src/desk/state/focus.ts
var V = N(document.hasFocus()), ta = () => {
	V.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ta);
document.addEventListener("visibilitychange", ta);
// src/desk/words.ts
var H = t({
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
}, { de: () => ot(() => import("./desk-de.js"), [], import.meta.url) }), U = (e = "") => e || H("customer.unknown"), na = 3, ra = 120, ia = [[659, 0], [880, .16]], aa = N(!1), W = null;
function oa() {
	if (!(W ??= typeof AudioContext > "u" ? null : new AudioContext()) || W.state === "running") return;
	let { state: e } = W;
	W.resume().then(() => {
		aa.value = !1;
	}), aa.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function sa(e, t, n) {
	if (!W) return null;
	let r = W.createOscillator(), i = W.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(W.destination), r.start(e), r.stop(e + .5), r;
}
function ca(e, t) {
	oa();
	let n = W?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ra); i += na) for (let [e, a] of ia) r.push(sa(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function la(e) {
	oa(), sa(W?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var ua = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${le}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, da = {
	calm: ua("#0b5f74", "#fff"),
	unread: ua("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: ua("#d23a2b", "#fff")
};
function eo(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== da[e] && (n.href = da[e]);
}
// src/desk/alarm/tabs.ts
var to = class {
	constructor(e) {
		F(this, "isFirst", !navigator.locks), F(this, "id", ri()), F(this, "looked", new Set()), F(this, "channel", void 0), F(this, "ended", new AbortController());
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
}, no = 1e4, ro = new e("localStorage", "holdfast.desk."), G = {
	off: 0,
	low: .06,
	full: .25
}, K = N(ro.get("loudness") ?? "full");
function io() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ao(e) {
	let t = new to(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, oa, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ca(r, G[K.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? oo(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = T(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = O(() => [...e.conversations.value.values()].filter((t) => !V.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, 0)), s = o.peek(), c = 0, l = T(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > no && (c = Date.now(), la(G[K.peek()])), s = n;
	}), u = T(() => {
		let [t] = e.offers.value;
		if (t) return eo("rings", H("title.offer", { name: U(t.nick) }));
		let n = o.value;
		eo(n ? "unread" : "calm", n ? H("title.unread", { count: n }) : H("title.calm"));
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
function oo({ nick: e, queue: t, service: n, reservation: r }) {
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = H("notify.offer", { name: C(U(e)) });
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
}, so = [
	"keys",
	"nth",
	"part",
	"write"
], co = new e("localStorage", "holdfast.desk."), J = N(co.get("keys") ?? {}), Y = (e) => J.value[e] ?? q[e];
function lo(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = J.value;
	return J.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, co.set("keys", J.value), !0;
}
var uo = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function es({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = uo[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function ts(e) {
	let t = es(e);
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
var ns = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function rs(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training"
	};
	return Object.hasOwn(t, e) ? H(t[e]) : e;
}
var is = () => s.value?.reasons.length ? s.value.reasons : ns;
function as({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.line.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? H("own.ready") : H("own.notReady")}${!i && n?.reason && !r ? `: ${rs(n.reason)}` : ""}`;
	return B("header", { children: [
		B("span", {
			class: "own",
			children: [B(M, {
				id: "ready",
				low: !0,
				"aria-pressed": i,
				title: H(i ? "own.rest" : "own.go"),
				onClick: () => {
					io(), e.go(i ? "not_ready" : "ready");
				},
				children: [B("span", { class: `dot ${i && a ? "on" : ""}` }), B("span", {
					class: "cut",
					children: a || !n ? B("b", { children: o }) : H("own.unsure", { state: o })
				})]
			}), B(y, {
				label: H("own.menu"),
				icon: ea,
				children: [B(M, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: H("own.ready")
				}), is().map((t) => B(M, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						H("own.notReady"),
						": ",
						rs(t)
					]
				}, t))]
			})]
		}),
		B("span", { class: "grow" }),
		B(M, {
			bare: !0,
			low: !0,
			class: "commands",
			icon: b,
			onClick: t,
			children: [B("span", {
				class: "unseen",
				children: H("commands.title")
			}), B("kbd", { children: Y("commands") })]
		})
	] });
}
// src/desk/sheet/Transfer.tsx
var os = "agent ", ss = "queue ";
function cs() {
	let { value: e } = s;
	if (!e) return [];
	let t = e.queues.map(({ queue: e }) => ({
		value: ss + e,
		label: A(e),
		group: H("transfer.queue")
	})), n = e.agents.filter(({ agent: e }) => e !== S.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: os + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(A).join(", ")].filter(Boolean).join(" · "),
		group: H("transfer.colleague")
	}));
	return [...t, ...n];
}
var ls = "transfer";
function us({ one: e }) {
	let t = D(""), n = D(""), r = e.draft("transfer"), i = cs(), a = (a) => {
		let o = new FormData(a), s = String(o.get("target") ?? "").trim(), c = ci(i, s) ?? i.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (i.length && !c) {
			let e = i.map(({ label: e }) => C(e)).slice(0, 8);
			n.value = H("transfer.unknown", {
				name: C(s),
				names: e.join(", ")
			});
			return;
		}
		let l = c?.value ?? `${o.get("kind")} ${s}`, u = l.startsWith(os) ? { agent: l.slice(6) } : { queue: l.slice(6) };
		e.forget("transfer"), r.value.trim() && e.talk.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.talk.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", a.closest("[popover]")?.hidePopover();
	};
	return B(y, {
		id: ls,
		label: H("transfer.go"),
		icon: d,
		worded: !0,
		form: !0,
		children: B("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), a(e.currentTarget);
			},
			children: [
				!s.value && B(nn, {
					label: H("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: H("transfer.queue")
					}, {
						value: "agent",
						label: H("transfer.colleague")
					}]
				}),
				B(o, {
					name: "target",
					label: H(s.value ? "transfer.to" : "transfer.name"),
					choices: i,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				B(nn, {
					label: H("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				B(M, {
					type: "submit",
					main: !0,
					children: H("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var X = "finish";
function ds({ one: e, hidden: t }) {
	let { service: r, disposition: i } = e.facts.value, a = D(""), c = function(e) {
		return (s.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: n(e)
		}));
	}(r), l = e.draft("result"), u = e.draft("finish"), d = e.talk.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), f = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ci(c, n);
		if (n && c.length && !r) {
			let e = c.map(({ label: e }) => C(e)).slice(0, 8);
			a.value = H("finish.unknown", {
				name: C(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, o = String(new FormData(t).get("note") ?? "").trim();
		e.talk.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...o ? { note: o } : {}
		});
	};
	return B("section", {
		hidden: t,
		children: [B("h2", { children: H("finish.title") }), B("form", {
			id: X,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), f(e.currentTarget);
			},
			children: [
				B(o, {
					name: "disposition",
					label: H("finish.result"),
					choices: c,
					text: l.value,
					hint: i && n(i),
					onText: (e) => {
						l.value = e, a.value = "";
					},
					trouble: a.value
				}),
				B(nn, {
					label: H("finish.note"),
					name: "note",
					lines: 2,
					value: u.value,
					onInput: ({ currentTarget: e }) => u.value = e.value
				}),
				B(M, {
					type: "submit",
					icon: un,
					disabled: d,
					children: [
						d ? h("talk.sending") : H("finish.go"),
						" ",
						B("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/commands/commands.ts
var ec = () => document.getElementById("write")?.focus();
function tc(e, t) {
	return [
		...nc(e, t),
		...rc(e, t),
		...ic(e)
	];
}
function nc(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r, audience: i } = n.facts.value, a = r === "open" && i === "all";
	return [
		a && {
			group: "here",
			label: H("transfer.long"),
			icon: d,
			key: "transfer",
			run: () => te("transfer")
		},
		a && {
			group: "here",
			label: H("write.toColleagues"),
			icon: li,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), ec();
			}(e)
		},
		(a || r === "wrap-up") && {
			group: "here",
			label: H("finish.long"),
			icon: un,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${X} [name="disposition"]`), n = document.getElementById(X)?.contains(document.activeElement);
				n ? document.querySelector(`#${X}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		a && {
			group: "here",
			label: H("more.close"),
			icon: z,
			run: () => n.talk.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: H(a ? "more.leave" : "more.leaveCoaching"),
			icon: sn,
			run: () => n.leave()
		},
		{
			group: "here",
			label: H("person.long"),
			icon: tr,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: H("done.close"),
			icon: z,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function rc(e, t) {
	let [n] = e.offers.value, r = U(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: H("offer.acceptWhom", { name: r }),
			icon: un,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: H("offer.declineWhom", { name: r }),
			icon: z,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: H("own.toggle"),
			icon: lt,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...is().map((t) => ({
			group: "self",
			label: `${H("own.notReady")}: ${rs(t)}`,
			icon: lt,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(G).filter((e) => e !== K.value).map((e) => ({
			group: "self",
			label: H(`sound.${e}`),
			icon: ur,
			run: () => function(e) {
				K.value = e, ro.set("loudness", e), la(G[e]);
			}(e)
		})),
		{
			group: "self",
			label: H("keys.title"),
			icon: tt,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: H("own.signOut"),
			icon: ne,
			run: () => void st()
		}
	].filter((e) => e !== !1);
}
function ic(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${U(n)}${i}`,
			icon: v,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: H("keys.next"),
			icon: ea,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: H("keys.previous"),
			icon: m,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function ac({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: ec,
		part: oc
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = tc(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function oc() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var sc = {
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
function cc({ onClose: e }) {
	let t = D(null), n = D(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : es(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && lo(r, i) ? "" : H(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return B(ue, {
		label: H("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			B("h2", { children: H("keys.title") }),
			B("dl", { children: Object.keys(q).map((e) => B("div", { children: [B("dt", { children: H(sc[e]) }), B("dd", { children: so.includes(e) ? B("kbd", { children: Y(e) }) : B("button", {
				type: "button",
				"aria-label": H("keys.change", {
					command: H(sc[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: B("kbd", { children: t.value === e ? H("keys.press") : Y(e) })
			}) })] }, e)) }),
			B("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			B("div", {
				class: "row",
				children: [B("span", {
					class: "grow small-text soft",
					children: H("keys.how")
				}), B(M, {
					onClick: e,
					children: H("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var lc = [
	"here",
	"self",
	"others"
], uc = {
	all: 8,
	found: 12
};
function dc(e, t) {
	let n = et(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = et(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function el({ all: e, customer: t, onClose: n }) {
	let r = D(""), i = D(0), a = j(null), o = dc(e, r.value), s = lc.map((e) => ({
		group: e,
		rows: o.filter((t) => t.group === e).slice(0, r.value ? uc.found : uc.all)
	})).filter(({ rows: e }) => e.length), c = s.flatMap((e) => e.rows), l = (e) => {
		e && (n(), setTimeout(e.run));
	};
	return R(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [i.value]), B(ue, {
		label: H("commands.title"),
		class: "palette",
		onClose: n,
		children: [
			B("div", {
				class: "ask",
				children: [
					B(b, {}),
					B("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": c.length ? `command-${i.value}` : void 0,
						"aria-label": H("commands.find"),
						placeholder: H("commands.find"),
						onInput: ({ currentTarget: e }) => {
							r.value = e.value, i.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) i.value = (i.value + t + c.length) % Math.max(1, c.length);
							else if (e.key === "Enter" && !e.isComposing) l(c[i.value]);
							else return;
							e.preventDefault();
						}
					}),
					B("kbd", { children: "Esc" })
				]
			}),
			B("div", {
				id: "commands",
				ref: a,
				role: "listbox",
				"aria-label": H("commands.title"),
				class: "found",
				children: [s.map(({ group: e, rows: n }) => B("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [B("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? H("commands.here", { name: t }) : H(`commands.${e}`)
					}), n.map((e) => {
						let t = c.indexOf(e), { icon: n, key: r, label: a } = e;
						return B("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === i.value,
							onPointerMove: () => i.value = t,
							onClick: () => l(e),
							children: [
								B(n, {}),
								B("span", {
									class: "grow cut",
									dir: "auto",
									children: a
								}),
								r && B("kbd", { children: Y(r) })
							]
						}, a);
					})]
				}, e)), c.length === 0 && B("p", {
					class: "group",
					children: H("commands.none")
				})]
			}),
			B("p", {
				class: "how",
				children: [B("span", { children: [
					B("kbd", { children: "↑" }),
					" ",
					B("kbd", { children: "↓" }),
					" ",
					H("commands.choose")
				] }), B("span", { children: [
					B("kbd", { children: "Enter" }),
					" ",
					H("commands.do")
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
function tl({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var nl = {
	waiting: (e, t) => Q(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => Q(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => Q(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => Q(t.doneAt, e.doneAt)
}, Q = (e, t) => e < t ? -1 : +(e > t);
function rl(e) {
	let t = (t) => e.filter(({ facts: e }) => tl(e) === t).sort((e, n) => nl[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function il(e) {
	let t;
	return O(() => {
		let n = e();
		return t = t && Z.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function al(e, t) {
	let n = new Set(Z.flatMap((e) => t[e])), r = new Set(Z.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var ol = 300;
function sl({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: c } = e.facts.value, { value: l } = e.unread, u = U(i), d = e.talk.writing.value.has(c), f = a?.by === e.facts.value.customer, p = I(() => !a || f ? a?.text ?? "" : cn(a.text), [a, f]), m = t || s === "done" ? "" : e.unsent, h = m || (d ? H("line.writes") : s === "taking" ? H("line.taking") : p), g = B("span", {
		class: `last cut ${d ? "writes" : ""}`,
		dir: "auto",
		children: [m && B("b", {
			class: "draft",
			children: [H("line.draft"), " "]
		}), h]
	}), _ = o && !n ? P(o) : 0;
	return B("li", { children: B("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${_ >= ol ? "hot" : _ >= ol * 2 / 3 ? "warm" : ""}`} ${l ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": _ / ol },
		onClick: () => r(e.session),
		children: [
			B(v, {}),
			B("span", {
				class: "name",
				children: [
					B("b", {
						class: "cut",
						dir: "auto",
						children: u
					}),
					l > 0 && B("span", {
						class: "count",
						children: [l, B("span", {
							class: "unseen",
							children: [" ", H("line.unread", { count: l })]
						})]
					}),
					n && g
				]
			}),
			B("span", {
				class: "time",
				children: o && !n ? x(_) : a && B(cl, { at: a.at })
			}),
			!n && g
		]
	}) });
}
function cl({ at: e }) {
	let t = Math.floor(P(e) / 60);
	return t < 1 ? B(E, { children: H("line.now") }) : t < 60 ? B(E, { children: H("line.minutes", { minutes: t }) }) : B(E, { children: rt(e, g.value) === 0 ? dr(e) : f(e, g.value) });
}
// src/desk/list/Offer.tsx
function ll({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: u = [], deadline: d, heard: f } = e, p = e.summary || e.first, m = Date.parse(d), h = Math.max(0, Math.ceil((m - g.value) / 1e3)), _ = U(i), ee = [a && k(a), A(o)].filter((e, t, n) => e && n.indexOf(e) === t), y = u.map(l).join(", "), b = B("span", {
		class: "left",
		children: [h, B("span", {
			class: "unseen",
			children: [" ", H("offer.left")]
		})]
	}), te = B("div", {
		class: "tide",
		style: { "--t": (m - g.value) / Math.max(1, m - f) }
	});
	return t ? B("li", {
		class: "offer rings",
		"data-reservation": e.reservation,
		children: [
			B("div", {
				class: "row",
				children: [B("div", {
					class: "grow",
					children: [B("b", {
						dir: "auto",
						children: _
					}), B("p", {
						class: "row small-text soft",
						children: [B(v, { size: "small" }), B("span", {
							class: "cut",
							children: ee.join(", ")
						})]
					})]
				}), b]
			}),
			p && B("p", {
				class: "first",
				dir: "auto",
				title: p,
				children: p
			}),
			c && B("p", {
				class: "small-text",
				children: H("offer.afterwards")
			}),
			!c && (s || y) && B("p", {
				class: "small-text soft",
				children: [
					s && H("offer.waits", { time: x(P(s)) }),
					" ",
					y && H("offer.before", { names: C(y) })
				]
			}),
			B("div", {
				class: "row",
				children: [B(M, {
					main: !0,
					class: "grow",
					onClick: n,
					children: [
						H("offer.accept"),
						" ",
						B("kbd", { children: Y("accept") })
					]
				}), B(M, {
					onClick: r,
					children: H("offer.decline")
				})]
			}),
			te
		]
	}) : B("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			B("b", {
				class: "cut grow",
				dir: "auto",
				title: [ee.join(", "), p].filter(Boolean).join("\n"),
				children: _
			}),
			b,
			B(M, {
				low: !0,
				"aria-label": H("offer.acceptWhom", { name: _ }),
				onClick: n,
				children: H("offer.accept")
			}),
			B(M, {
				bare: !0,
				low: !0,
				only: H("offer.declineWhom", { name: _ }),
				icon: z,
				onClick: r
			}),
			te
		]
	});
}
// src/desk/list/Lines.tsx
var ul = 8e3, dl = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function eu({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = nu(e), { value: o } = e.offers;
	return B("aside", {
		class: "lines",
		"aria-label": H("list.title"),
		children: [
			B("h1", {
				class: "unseen",
				children: H("list.title")
			}),
			B(as, {
				desk: e,
				onCommands: t
			}),
			B("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && H("notify.offer", { name: C(U(o[0].nick)) })
			}),
			B("ul", {
				class: "offers",
				"aria-label": H("offer.title"),
				children: o.map((t, n) => B(ll, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			B("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: Z.map((t) => (t === "waiting" || r[t].length > 0) && B(tu, {
					part: t,
					order: r,
					desk: e,
					onOpen: n
				}, t))
			})
		]
	});
}
function tu({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return B("section", {
		"aria-labelledby": i,
		class: e,
		children: [B("h2", { children: [
			B("b", {
				id: i,
				children: H(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && B("span", { children: H(dl[e]) })
		] }), B("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? B(sl, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function nu(e) {
	let t = D(!1), n = j(e.order.peek()), r = j(void 0), { value: i } = e.order;
	n.current = t.value ? al(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return R(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, ul), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/Status.tsx
var ru = 2, iu = ({ frame: e }) => e.op === "send" || e.op === "note";
function au({ desk: e }) {
	let { value: t } = e.own, n = [...e.conversations.value.values()].reduce((e, { talk: t }) => e + t.outbox.value.filter(iu).length, 0), r = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ru);
	return B(E, { children: [
		t && B("span", { children: [
			B("b", { children: t.busy ?? 0 }),
			" ",
			H("status.room", { capacity: t.capacity ?? 0 })
		] }),
		r.map(({ queue: e, waiting: t, longest_since: n }) => B("span", { children: [
			A(e),
			":",
			" ",
			t ? H("status.line", {
				count: t,
				time: n ? x(P(n)) : ""
			}) : H("status.nobody")
		] }, e)),
		!at.value && B(E, { children: [n > 0 && B("span", { children: H("status.unsent", { count: n }) }), B("button", {
			type: "button",
			class: "keys",
			onClick: () => e.line.check(),
			children: H("status.try")
		})] }),
		aa.value && K.value !== "off" && B("span", {
			class: "mute",
			children: H("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function ou({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0], [r] = e.offers.value;
	return r ? B("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: B("div", {
			class: "empty",
			children: [
				B(su, {}),
				B("h2", { children: H("title.offer", { name: C(U(r.nick)) }) }),
				B("p", { children: H("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : B("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: B("div", {
			class: "empty",
			children: [
				B(su, {}),
				B("h2", { children: H(n ? "empty.some" : "empty.nobody") }),
				B("p", { children: H(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && B(M, {
					main: !0,
					onClick: () => {
						io(), e.go("ready");
					},
					children: H("own.go")
				})
			]
		})
	});
}
var su = () => B("svg", {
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
});
// src/desk/sheet/Done.tsx
function cu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i, disposition: a } = t.facts.value;
	return i === "taking" ? B("p", {
		class: "done",
		children: H("done.taking", { name: C(n) })
	}) : i === "wrap-up" ? B("div", {
		class: "done row",
		children: [B("span", {
			class: "grow",
			children: H("done.file")
		}), B(M, {
			main: !0,
			class: "fold",
			onClick: r,
			children: H("finish.go")
		})]
	}) : B(lu, {
		desk: e,
		disposition: a,
		session: t.session
	});
}
function lu({ desk: e, disposition: t, session: r }) {
	let i = j(null);
	R(() => {
		document.activeElement === document.body && i.current?.querySelector("button")?.focus();
	}, []);
	let a = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return B("div", {
		ref: i,
		class: "done row",
		children: [
			B("span", {
				class: "grow",
				children: t ? H("done.as", { result: C(n(t)) }) : H("done.done")
			}),
			a && B(M, {
				main: !0,
				onClick: () => e.choose(a.session),
				children: H("done.next", { name: C(U(a.facts.value.nick)) })
			}),
			B(M, {
				onClick: () => e.close(r),
				children: H("done.close")
			})
		]
	});
}
// src/desk/sheet/More.tsx
function uu({ one: e, isServing: t }) {
	return B(y, {
		label: H("more.title"),
		icon: u,
		children: [t && B(M, {
			bare: !0,
			onClick: () => e.talk.thread.post({ op: "close" }),
			children: H("more.close")
		}), B(M, {
			bare: !0,
			onClick: () => e.leave(),
			children: H(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/tell.ts
var du = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : w(e, t);
		case "assigned":
		case "concluded": return e.agent === S.value?.agent ? null : w(e, t);
		case "disposition": return w({
			...e,
			code: n(e.code)
		}, t);
		default: return w(e, t);
	}
};
// src/desk/sheet/Past.tsx
function ed({ one: e, past: t }) {
	let n = D(null), r = D("");
	return R(() => (ei(t.session, e.session).then((e) => n.value = e, (e) => r.value = e instanceof rn ? p(e.refusal) : String(e)), () => n.peek()?.erase()), [t.session]), B(E, { children: [B("p", {
		class: "notice quiet",
		children: [B("span", {
			class: "grow",
			children: H("past.title", {
				service: k(t.service),
				day: f(t.started)
			})
		}), B(M, {
			low: !0,
			onClick: () => e.past.value = null,
			children: H("past.back")
		})]
	}), n.value ? B(rr, {
		talk: n.value,
		tell: du,
		author: dn,
		whisper: (e, t) => ni(e.event, t)
	}) : B("p", {
		class: "roll waits",
		role: "status",
		children: r.value || H("past.loads")
	})] });
}
// src/desk/responses/Attached.tsx
var td = (e) => JSON.parse(e);
function nd({ name: e }) {
	return B("p", {
		class: "row grow",
		children: [B(de, {}), B("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function rd({ file: e }) {
	return e.value ? B("div", {
		class: "row attached",
		children: [B(nd, { name: td(e.value)[1] }), B(M, {
			bare: !0,
			low: !0,
			only: H("responses.noFile"),
			icon: z,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var id = {
	choices: 5,
	letters: 24
};
function ad(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= id.choices && n.every((e) => e.length <= id.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function od({ shown: e, lines: t, isOpen: n }) {
	let r = ad(e.value, t.value);
	return !r && !n.value ? null : B("div", {
		class: "beside",
		children: [e.value && r ? B(lr, { content: r }) : B("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": H("choices.lines"),
			placeholder: H("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), B(M, {
			bare: !0,
			low: !0,
			only: H("choices.drop"),
			icon: z,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var $ = "responses";
function sd({ finder: e, customer: t, onTake: n }) {
	let r = j(null), i = e.found.value, a = e.at.value;
	if (R(() => r.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a]), !i) return null;
	let o = i[a];
	return B("div", {
		class: "responses",
		children: [B("div", {
			id: $,
			ref: r,
			role: "listbox",
			"aria-label": H("responses.title"),
			class: "found",
			children: [i.map((t, r) => B("div", {
				id: `${$}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === a,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [B("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), B("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !i.length && B("p", {
				class: "soft",
				children: H("responses.none")
			})]
		}), o && B(cd, {
			one: o,
			customer: t
		})]
	});
}
function cd({ one: { text: e, content: t, file: n }, customer: r }) {
	return B("div", {
		class: "preview",
		children: [
			B("p", {
				class: "small-text soft",
				children: H("responses.seen", { name: r })
			}),
			B("div", {
				class: "message mine last",
				children: B("div", {
					class: "what",
					children: [
						B(ln, {
							text: t ? ct(e, t) : e,
							markdown: !0
						}),
						t && B(lr, { content: t }),
						n && B(nd, { name: n })
					]
				})
			}),
			B("p", {
				class: "small-text soft how",
				children: [
					B("kbd", { children: "↑" }),
					" ",
					B("kbd", { children: "↓" }),
					" ",
					H("commands.choose"),
					" ",
					B("kbd", { children: "Enter" }),
					" ",
					H("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ld = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, ud = (e, t) => e.replace(/\/[^\n/]*$/, () => t), dd = class {
	constructor(e) {
		F(this, "found", N(null)), F(this, "at", N(0)), F(this, "session", void 0), F(this, "typed", null), F(this, "answer", Promise.resolve()), this.session = e;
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
		let t = `v1/responses?session=${this.session}&q=${encodeURIComponent(e)}`, { responses: n } = await L("GET", t, { token: S.peek()?.token ?? "" }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = n);
	}
};
// src/desk/responses/search.ts
function ef(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = I(() => new dd(e), [e]), o = i ? ld(t.value) : null;
	return R(() => a.look(o), [a, o]), I(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(ld(t.peek()));
			let i = await a.take();
			i && (t.value = ud(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || ld(t.peek()) === null || r?.length === 0) return !1;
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
function tf({ desk: e, one: t, name: n }) {
	let { audience: r } = t.facts.value, i = r !== "all", a = i ? "staff" : t.to.value, o = a === "staff", s = C(n), c = D(!1), l = t.draft(a), [u, d, f] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: p, take: m, onKey: g } = ef(t.session, {
		text: l,
		shown: u,
		file: f,
		isOn: !o
	}), _ = p.found.value;
	return B("div", {
		class: "writes",
		children: [_ && B(sd, {
			finder: p,
			customer: s,
			onTake: () => void m()
		}), B(ut, {
			id: "write",
			class: o ? "whispers" : "",
			draft: l,
			onKey: g,
			list: _?.length ? {
				id: $,
				row: `${$}-${p.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: o ? H("write.whisperHint", { name: s }) : h("write.hint"),
			onSend: (e) => {
				t.fresh.value = void 0;
				let n = o ? void 0 : ad(u.value, d.value);
				t.talk.say(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || ct(e, t) !== e ? e : `${e}
${si(t.items.map(({ title: e = "" }) => e))}`;
				}(e, n), {
					audience: a,
					...n ? { content: n } : {}
				}), o || (f.value && t.talk.files?.addOfResponse(...td(f.value)), f.value = "", u.value = "", d.value = "", c.value = !1);
			},
			onTyping: (n) => {
				o || e.line.send({
					op: "typing",
					session: t.session,
					on: n
				});
			},
			before: B("div", {
				class: "row",
				children: [
					B("fieldset", {
						class: "switch",
						children: [
							B("legend", {
								class: "unseen",
								children: H("write.to")
							}),
							!i && B(nf, {
								one: t,
								to: "all",
								label: H("write.toCustomer", { name: s })
							}),
							B(nf, {
								one: t,
								to: "staff",
								label: H("write.toColleagues"),
								isOnly: i
							})
						]
					}),
					B("span", { class: "grow" }),
					o && B("span", {
						class: "small-text soft cut",
						children: H("write.unseen", { name: s })
					})
				]
			}),
			after: B(E, { children: [
				!o && B(od, {
					shown: u,
					lines: d,
					isOpen: c
				}),
				!o && B(rd, { file: f }),
				B("div", {
					class: "row",
					children: [
						B(an, {
							talk: t.talk,
							audience: a,
							low: !0
						}),
						!o && B(E, { children: [B(M, {
							bare: !0,
							low: !0,
							icon: oe,
							onClick: () => {
								_ || (l.value += l.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: H("responses.open")
						}), B(M, {
							bare: !0,
							low: !0,
							only: H("choices.open"),
							icon: tt,
							"aria-pressed": c.value,
							onClick: () => c.value = !c.value
						})] }),
						B("span", {
							class: "grow small-text soft cut key-hint",
							children: H(o ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						B(M, {
							type: "submit",
							main: !0,
							low: !0,
							class: "send",
							children: [
								o ? H("write.whisper") : h("write.send"),
								" ",
								B(ne, { turn: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function nf({ one: e, to: t, label: n, isOnly: r }) {
	return B("label", { children: [
		B("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && B(li, { size: "small" }),
		B("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var rf = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	note: "notes.title"
};
function af({ desk: e, one: t, onList: n, onPerson: i }) {
	let { talk: a } = t, { nick: o, service: s, queue: c, phase: l, audience: u } = t.facts.value, d = U(o), f = l === "open" && u === "all", m = e.order.value.waiting.length, h = [s && k(s), c && A(c)].filter((e, t, n) => e && n.indexOf(e) === t);
	return B("section", {
		class: "sheet",
		"aria-label": H("sheet.title", { name: d }),
		children: [
			B("header", { children: [
				B(M, {
					bare: !0,
					low: !0,
					class: "back",
					"aria-label": H("sheet.back", { count: m }),
					onClick: n,
					children: [
						B(r, { class: "back-arrow" }),
						" ",
						m || ""
					]
				}),
				B("h2", {
					class: "cut",
					dir: "auto",
					children: d
				}),
				B("span", {
					class: "soft cut grow",
					children: h.join(", ")
				}),
				f && B(us, { one: t }),
				l === "open" && B(uu, {
					one: t,
					isServing: f
				}),
				B(M, {
					low: !0,
					class: "fold",
					icon: tr,
					onClick: i,
					children: H("person.title")
				})
			] }),
			t.past.value ? B(ed, {
				one: t,
				past: t.past.value
			}) : B(rr, {
				talk: a,
				tell: du,
				author: dn,
				whisper: (e, t) => ni(e.event, t),
				original: cr,
				unread: t.fresh.value,
				children: [
					B(dt, { talk: a }),
					B(ai, {
						talk: a,
						explain: p,
						nameOfWrite: ({ frame: e }) => rf[e.op] ? H(rf[e.op]) : e.op,
						onTakeBack: (e, n) => t.writeAgain(e, n),
						acts: (e) => B(sf, {
							one: t,
							entry: e
						})
					}),
					B(tn, { talk: a })
				]
			}),
			B(cf, { one: t }),
			l === "open" ? B(tf, {
				desk: e,
				one: t,
				name: d
			}) : B(cu, {
				desk: e,
				one: t,
				name: d,
				onFinish: i
			})
		]
	});
}
var of = [
	410,
	413,
	422
];
function sf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !of.includes(a?.status ?? 0) ? B(M, {
		low: !0,
		onClick: () => e.talk.sayAgain(t),
		children: H("pending.again")
	}) : n !== "sending" || r ? null : B(M, {
		bare: !0,
		low: !0,
		onClick: () => e.writeAgain(e.talk.takeBack(t), t),
		children: H("pending.back")
	}) : null;
}
function cf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: i, nick: a } = e.facts.value, o = t ? Math.max(0, (Date.parse(t) - g.value) / 1e3) : 0;
	return at.value ? n === "open" ? t ? B("p", {
		class: "notice",
		children: H("sheet.closes", { time: x(o) })
	}) : r.get(i)?.away ? B("p", {
		class: "notice quiet",
		children: [B(li, {}), H("sheet.away", { name: C(U(a)) })]
	}) : null : null : B("p", {
		class: "notice",
		role: "status",
		children: [B(c, {}), B("span", { children: [
			B("b", { children: H("lost.since", { time: it(nt.value) }) }),
			" ",
			H("lost.writeOn")
		] })]
	});
}
// src/desk/state/past.ts
var lf = () => S.peek()?.token ?? "", uf = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function df(e, t) {
	let { records: n } = await L("GET", `v1/records?through=${e}&limit=50`, { token: lf() });
	return n.filter((n) => n.session !== e && uf(t, n));
}
// src/desk/side/Earlier.tsx
var ep = 5;
function tp({ one: e }) {
	let t = D([]), r = D(!1), { session: i } = e;
	if (ii(() => {
		let { contact: n, identity: r } = e.facts.value;
		!s.value || !r && Object.keys(n).every((e) => e === "name") || t.peek().length || df(i, {
			contact: n,
			identity: r
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let a = r.value ? t.value : t.value.slice(0, ep);
	return B("section", { children: [
		B("h2", { children: [
			H("earlier.title"),
			" ",
			B("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		B("ul", {
			class: "past",
			children: a.map((t) => B("li", { children: B("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					B(v, { size: "small" }),
					B("span", {
						class: "cut",
						children: [k(t.service), t.disposition && n(t.disposition)].filter(Boolean).join(", ")
					}),
					B("time", {
						dateTime: t.started,
						children: f(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < t.value.length && B(M, {
			bare: !0,
			low: !0,
			onClick: () => r.value = !0,
			children: H("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var np = ({ by: e, by_staff: t }, { talk: n }) => n.isMine(e) ? H("people.you") : n.party(e)?.nick || (t ? l(t) : "");
function rp({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = D(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : B("section", { children: [
		B("h2", { children: [H("notes.title"), a && !r.value && B(M, {
			bare: !0,
			low: !0,
			icon: ie,
			onClick: () => r.value = !0,
			children: H("notes.add")
		})] }),
		t.map((t) => B("div", {
			class: "saved-note",
			children: [B(ln, {
				text: t.text,
				markdown: !0
			}), B("span", {
				class: "small-text soft",
				children: [
					np(t, e),
					" ",
					dr(t.at)
				]
			})]
		}, t.seq)),
		r.value && B("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.talk.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [B("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": H("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), B("div", {
				class: "row",
				children: [B(M, {
					type: "submit",
					low: !0,
					children: H("notes.save")
				}), B(M, {
					bare: !0,
					low: !0,
					onClick: () => r.value = !1,
					children: H("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function ip({ one: e }) {
	let { here: t, me: n } = e.facts.value, r = [...t.values()].filter(({ role: e }) => e !== "flow");
	return r.length === 0 ? null : B("section", { children: [B("h2", { children: H("people.title") }), B("ul", {
		class: "people",
		children: r.map((t) => B("li", {
			class: ap(t) ? "unseen-by-customer" : "",
			children: [
				B(oi, {
					name: t.nick ?? "",
					ours: t.party === n,
					...t.role === "bot" ? { icon: ar } : {}
				}),
				B("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? H("people.you") : U(t.nick)
				}),
				B("span", {
					class: "small-text soft",
					children: op(t, e)
				})
			]
		}, t.party))
	})] });
}
var ap = ({ audience: e = "all" }) => e !== "all";
function op(e, t) {
	return e.away ? H("people.away") : t.talk.writing.value.has(e.party) ? H("people.writes") : e.audience === "supervisors" ? H("people.watches") : ap(e) ? H("people.coaches") : e.role === "customer" ? H("people.customer") : e.party === t.facts.value.me ? H("people.youAnswer") : H(e.role === "bot" ? "people.bot" : "people.answers");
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
	if (Object.hasOwn(sp, t)) return H(sp[t]);
	let n = t.replace(/[._-]+/g, " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
function lp({ one: e }) {
	let { nick: t, identity: n, contact: r, data: i } = e.facts.value, a = U(t), o = [...Object.entries(r).filter(([e, n]) => e !== "name" || n !== t), ...Object.entries(i)];
	return B("section", { children: [B("div", {
		class: "row who",
		children: [B(oi, {
			name: a,
			class: "big"
		}), B("div", {
			class: "grow",
			children: [B("h2", {
				dir: "auto",
				children: a
			}), B("p", {
				class: "small-text soft row",
				children: [n ? B(nr, {
					size: "small",
					class: "proved"
				}) : B(tr, { size: "small" }), B("span", {
					class: "cut",
					children: n ? H("person.proved", { identity: C(n) }) : H("person.said")
				})]
			})]
		})]
	}), o.length > 0 && B("dl", {
		class: "facts",
		children: o.map(([e, t]) => B("div", { children: [B("dt", { children: cp(e) }), B("dd", {
			class: e === "system.summary" ? "" : "cut",
			dir: "auto",
			title: t,
			children: /(^|\.)language$/.test(e) ? _(t) : B(ir, { text: t })
		})] }, e))
	})] });
}
// src/desk/side/Side.tsx
function up({ one: e, isOpen: t, onClose: n }) {
	let { phase: r, audience: i } = e.facts.value;
	return B("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": H("person.title"),
		children: [
			B(M, {
				bare: !0,
				low: !0,
				class: "fold",
				icon: z,
				only: H("person.close"),
				onClick: n
			}),
			B(lp, { one: e }),
			B(tp, { one: e }, e.session),
			B(rp, { one: e }),
			B(ip, { one: e }),
			i === "all" && B(ds, {
				one: e,
				hidden: r === "done" || r === "taking"
			})
		]
	});
}
// src/desk/state/board.ts
async function dp(e, t) {
	await re(t) && e.send({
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
		case "joined": return im(e, t.party, n);
		case "left": return am(e, t);
		case "away":
		case "back": return {
			...e,
			here: cm(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return om(e, t);
		case "notice": return sm(e, t);
		case "data": return {
			...e,
			data: lm(e.data, t.set, t.removed)
		};
		case "note": return {
			...e,
			notes: [...e.notes, t]
		};
		case "idle_alert": return {
			...e,
			closesAt: t.closes_at
		};
		default: return nm(e, t, n);
	}
}
function nm(e, t, n) {
	switch (t.type) {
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
		case "concluded": return t.agent === n ? rm(e, t.at) : e;
		case "stopped": return rm(e, t.at);
		default: return e;
	}
}
var rm = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
};
function im(e, t, n) {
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
function am(e, { party: t, reason: n, at: r }) {
	let i = new Map(e.here);
	i.delete(t);
	let a = {
		...e,
		here: i
	};
	return t === e.me && n !== "closed" && e.phase === "open" ? rm(a, r) : a;
}
function om(e, { by: t = 0, text: n, at: r, audience: i }) {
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
function sm(e, t) {
	let { by: n = 0, kind: r, nick: i, read: a = 0 } = t;
	if (r === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, a)
	} : e;
	if (r === "file") return om(e, {
		...t,
		type: "message",
		text: t.name ?? ""
	});
	if (r !== "nick" || !i) return {
		...e,
		closesAt: null
	};
	let o = cm(e.here, n, { nick: i });
	return {
		...e,
		here: o,
		nick: n === e.customer ? i : e.nick
	};
}
function cm(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function lm(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/conversation.ts
var um = class {
	constructor(e, t, n) {
		F(this, "session", void 0), F(this, "talk", void 0), F(this, "facts", void 0), F(this, "unread", void 0), F(this, "to", N("all")), F(this, "fresh", N(void 0)), F(this, "past", N(null)), F(this, "store", void 0), F(this, "seen", N(0)), F(this, "next", em), this.session = e, this.store = t.store, this.talk = t.line.open(e, {
			isBegun: n,
			onEvent: (e) => {
				this.next = tm(this.next, e, t.agent);
			}
		}), this.facts = O(() => this.talk.events.value.length ? this.next : em), T(() => {
			if (this.facts.value.phase === "done") for (let e of ["finish", "result"]) this.draft(e).value = "";
		}), this.unread = O(() => this.news().length);
	}
	draft(e) {
		return di(this.store, `session.${this.session}.draft.${e}`);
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
		let { value: t } = this.talk.outbox;
		for (let n of t) n.frame.op === e && n.state === "refused" && this.talk.takeBack(n);
	}
	leave() {
		this.talk.thread.post({
			op: "leave",
			then: "keep"
		});
	}
	look() {
		this.seen.value = this.talk.events.value.at(-1)?.seq ?? 0, this.talk.markRead();
	}
	open() {
		this.fresh.value = this.news().at(-1);
	}
	news() {
		let { customer: e, read: t } = this.facts.value, n = Math.max(t, this.seen.value), { value: r } = this.talk.events, i = [];
		for (let t = r.length - 1; t >= 0; --t) {
			let a = r[t];
			if (!a || a.seq <= n) break;
			ce(a) !== null && a.by === e && i.push(a.seq);
		}
		return i;
	}
}, dm = 2e3, eh = class {
	constructor() {
		F(this, "all", N([])), F(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? er.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - er.now() + dm);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, dm);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, th = 6048e5, nh = 3e4;
function rh(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > th && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, nh);
}
// src/desk/state/desk.ts
var ih = 10, ah = 3e3, oh = 300, sh = class {
	constructor(t, n) {
		F(this, "agent", void 0), F(this, "line", void 0), F(this, "store", void 0), F(this, "conversations", N(new Map())), F(this, "own", N(null)), F(this, "wanted", N(null)), F(this, "board", N(null)), F(this, "trouble", N("")), F(this, "tab", void 0), F(this, "chosen", N(null)), F(this, "current", O(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), F(this, "order", void 0), F(this, "offered", new eh()), F(this, "offers", this.offered.all), F(this, "token", void 0), F(this, "since", Date.now()), F(this, "reading", void 0), F(this, "ends", []), F(this, "wantsToWrite", !1), this.agent = t.agent, this.token = n, this.store = new e("localStorage", `holdfast.desk.${t.agent}.`), this.tab = new e("sessionStorage", `holdfast.desk.${t.agent}.`), this.chosen.value = this.tab.get("chosen"), this.line = new ee(t, {
			store: this.store,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.order = il(() => rl([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(T(() => this.tab.set("chosen", this.chosen.value)), T(() => this.keepFinished(this.order.value.finished)), T(() => this.read()), T(() => {
			V.value && or(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.line.start(), rh(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.line.stop();
	}
	time() {
		return er.now();
	}
	get isSettled() {
		return Date.now() - this.since > ah;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t, ti(() => {
			this.chosen.value = e, this.current.value?.open();
		});
	}
	near(e, t = !1) {
		let n = Z.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
		return t ? n[e - 1] : n[r < 0 ? 0 : (r + e + n.length) % n.length];
	}
	accept({ reservation: e, session: t }) {
		this.offered.end(e);
		let { talk: n } = this.open(t, !0);
		this.choose(t), n.thread.post({
			op: "accept",
			reservation: e,
			id: `accept-${e}`
		});
	}
	decline({ reservation: e, session: t }) {
		this.line.send({
			op: "decline",
			session: t,
			reservation: e,
			id: `decline-${e}`
		}) && this.offered.end(e);
	}
	async go(e, t = "") {
		let n = {
			id: ri(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await sr(() => L("POST", "v1/agents/me/state", {
				token: this.token(),
				body: n
			}));
		} catch (e) {
			e instanceof rn && (this.trouble.value = p(e.refusal));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), ti(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.line.shut(e);
	}
	read() {
		let { value: e } = this.current;
		e && V.value && this.line.state.value === "connected" && (e.talk.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), oh));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new um(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, talk: t }) {
		let n = T(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = p(r.refusal ?? {}), t.takeBack(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	up() {
		this.since = Date.now(), this.offered.proveAgain(), dp(this.line, this.token());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), ah);
	}
	settle(e) {
		if (this.line.state.value === "connected") {
			for (let { session: t, talk: n } of this.conversations.value.values()) e.has(t) && n.thread.seq === 0 && n.thread.outbox.length === 0 && this.close(t);
			this.current.value || this.choose(this.near(0) ?? null, !1);
		}
	}
	hear(e) {
		if (e.offer) this.offered.add(e.offer);
		else if (e.offer_ended) this.offered.end(e.offer_ended.reservation);
		else if (e.agent) this.own.value = e.agent;
		else if (e.board) this.board.value = e.board;
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			this.chosen.value || this.choose(e.session, !1), t.talk.hear(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, ih));
		for (let t of e.slice(ih)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function ch({ desk: e }) {
	let t = D(null), n = D(!1), r = D(!1), a = D(!0), { value: o } = e.current, s = I(() => ({
		showCommands: () => t.value = t.value ? null : tc(e, s),
		showKeys: () => n.value = !0,
		showPerson: (e) => r.value = e ?? !r.value
	}), [e]), c = en((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return R(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), i = t.defaultPrevented || t.isComposing ? null : ts(t);
			!i || i.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || i.name === "commands") && (i.name === "write" && (r.value = !1), ac(i, e, s) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), R(() => {
		r.value = !1, a.value = o === null;
	}, [o]), B(i, {
		page: "",
		line: e.line,
		status: B(au, { desk: e }),
		onKeys: s.showKeys,
		class: "desk",
		children: [
			B("main", {
				class: a.value ? "shows-list" : "",
				children: [
					B(eu, {
						desk: e,
						onCommands: s.showCommands,
						onOpen: c
					}),
					o ? B("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [B(af, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => s.showPerson()
						}), B(up, {
							one: o,
							isOpen: r.value,
							onClose: () => r.value = !1
						})]
					}, o.session) : B(ou, { desk: e }),
					e.trouble.value && B("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, B(M, {
							bare: !0,
							low: !0,
							icon: z,
							only: H("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			t.value && B(el, {
				all: t.value,
				customer: o?.facts.value.nick ?? "",
				onClose: () => t.value = null
			}),
			n.value && B(cc, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var lh = document.getElementById("page");
await se(navigator.languages, a), lh && on(B(
	// src/desk/Page.tsx
	function() {
		let e = S.value?.agent, t = I(() => S.value ? new sh(S.value, () => S.peek()?.token ?? "") : null, [e]);
		return R(() => {
			if (!t) return;
			t.start();
			let e = ao(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? B(ch, { desk: t }, e) : B(ae, {});
	},
	{}
), lh);
