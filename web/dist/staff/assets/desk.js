import { $ as e, $t as t, A as n, At as r, Bt as i, C as a, Ct as o, D as s, Dt as c, E as l, Et as u, F as d, Ft as f, G as p, Gt as m, H as h, Ht as g, I as _, It as v, Jt as ee, K as y, Kt as b, L as te, Lt as ne, M as re, Mt as ie, N as ae, Nt as oe, O as se, Ot as ce, P as le, Pt as ue, Q as x, Qt as de, Rt as S, S as et, T as tt, Tt as nt, U as rt, Ut as C, Vt as w, X as it, Y as T, Yt as E, Zt as at, _ as ot, _t as D, a as O, an as k, b as st, c as ct, cn as A, ct as j, d as lt, dn as ut, dt, en, et as M, f as tn, ft as nn, g as rn, gt as an, h as on, i as sn, in as N, j as P, jt as cn, k as F, kt as ln, l as un, ln as I, lt as dn, m as er, mt as tr, nn as nr, nt as L, o as rr, on as R, ot as ir, p as ar, pt as or, qt as sr, r as cr, rn as z, rt as lr, s as ur, sn as dr, tn as ei, tt as ti, u as ni, un as B, ut as ri, v as ii, vt as ai, w as oi, wt as si, x as ci, xt as li, y as ui, z as di, zt as ea } from "./shared.js";
// src/desk/state/focus.ts
var V = k(document.hasFocus()), ta = () => {
	V.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ta);
document.addEventListener("visibilitychange", ta);
// src/desk/words.ts
var H = de({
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
}, { de: () => ee(() => import("./desk-de.js"), [], import.meta.url) }), U = (e = "") => e || H("customer.unknown"), na = 3, ra = 120, ia = [[659, 0], [880, .16]], aa = k(!1), W = null;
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
var ua = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${ne}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, da = {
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
		L(this, "isFirst", !navigator.locks), L(this, "id", ir()), L(this, "looked", new Set()), L(this, "channel", void 0), L(this, "ended", new AbortController());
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
}, no = 1e4, ro = new x("localStorage", "holdfast.desk."), G = {
	off: 0,
	low: .06,
	full: .25
}, K = k(ro.get("loudness") ?? "full");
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
	}, a = N(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = z(() => [...e.conversations.value.values()].filter((t) => !V.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, 0)), s = o.peek(), c = 0, l = N(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > no && (c = Date.now(), la(G[K.peek()])), s = n;
	}), u = N(() => {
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
	let i = H("notify.offer", { name: E(U(e)) });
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
], co = new x("localStorage", "holdfast.desk."), J = k(co.get("keys") ?? {}), Y = (e) => J.value[e] ?? q[e];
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
	return S("header", { children: [
		S("span", {
			class: "own",
			children: [S(j, {
				id: "ready",
				low: !0,
				"aria-pressed": i,
				title: H(i ? "own.rest" : "own.go"),
				onClick: () => {
					io(), e.go(i ? "not_ready" : "ready");
				},
				children: [S("span", { class: `dot ${i && a ? "on" : ""}` }), S("span", {
					class: "cut",
					children: a || !n ? S("b", { children: o }) : H("own.unsure", { state: o })
				})]
			}), S(re, {
				label: H("own.menu"),
				icon: ai,
				children: [S(j, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: H("own.ready")
				}), is().map((t) => S(j, {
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
		S("span", { class: "grow" }),
		S(j, {
			bare: !0,
			low: !0,
			class: "commands",
			icon: cn,
			onClick: t,
			children: [S("span", {
				class: "unseen",
				children: H("commands.title")
			}), S("kbd", { children: Y("commands") })]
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
		label: F(e),
		group: H("transfer.queue")
	})), n = e.agents.filter(({ agent: e }) => e !== T.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: os + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(F).join(", ")].filter(Boolean).join(" · "),
		group: H("transfer.colleague")
	}));
	return [...t, ...n];
}
var ls = "transfer";
function us({ one: e }) {
	let n = t(""), r = t(""), i = e.draft("transfer"), o = cs(), c = (t) => {
		let a = new FormData(t), s = String(a.get("target") ?? "").trim(), c = oi(o, s) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (o.length && !c) {
			let e = o.map(({ label: e }) => E(e)).slice(0, 8);
			r.value = H("transfer.unknown", {
				name: E(s),
				names: e.join(", ")
			});
			return;
		}
		let l = c?.value ?? `${a.get("kind")} ${s}`, u = l.startsWith(os) ? { agent: l.slice(6) } : { queue: l.slice(6) };
		e.forget("transfer"), i.value.trim() && e.talk.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.talk.thread.post({
			op: "transfer",
			...u
		}), i.value = "", n.value = "", r.value = "", t.closest("[popover]")?.hidePopover();
	};
	return S(re, {
		id: ls,
		label: H("transfer.go"),
		icon: ue,
		worded: !0,
		form: !0,
		children: S("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!s.value && S(ri, {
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
				S(a, {
					name: "target",
					label: H(s.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: n.value,
					onText: (e) => {
						n.value = e, r.value = "";
					},
					trouble: r.value
				}),
				S(ri, {
					label: H("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				S(j, {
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
function ds({ one: e, hidden: r }) {
	let { service: i, disposition: o } = e.facts.value, c = t(""), l = function(e) {
		return (s.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: n(e)
		}));
	}(i), u = e.draft("result"), d = e.draft("finish"), f = e.talk.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), p = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = oi(l, n);
		if (n && l.length && !r) {
			let e = l.map(({ label: e }) => E(e)).slice(0, 8);
			c.value = H("finish.unknown", {
				name: E(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, a = String(new FormData(t).get("note") ?? "").trim();
		e.talk.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...a ? { note: a } : {}
		});
	};
	return S("section", {
		hidden: r,
		children: [S("h2", { children: H("finish.title") }), S("form", {
			id: X,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), p(e.currentTarget);
			},
			children: [
				S(a, {
					name: "disposition",
					label: H("finish.result"),
					choices: l,
					text: u.value,
					hint: o && n(o),
					onText: (e) => {
						u.value = e, c.value = "";
					},
					trouble: c.value
				}),
				S(ri, {
					label: H("finish.note"),
					name: "note",
					lines: 2,
					value: d.value,
					onInput: ({ currentTarget: e }) => d.value = e.value
				}),
				S(j, {
					type: "submit",
					icon: tr,
					disabled: f,
					children: [
						f ? sr("talk.sending") : H("finish.go"),
						" ",
						S("kbd", { children: Y("finish") })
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
	let { phase: i, audience: a } = n.facts.value, s = i === "open" && a === "all";
	return [
		s && {
			group: "here",
			label: H("transfer.long"),
			icon: ue,
			key: "transfer",
			run: () => ae("transfer")
		},
		s && {
			group: "here",
			label: H("write.toColleagues"),
			icon: o,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), ec();
			}(e)
		},
		(s || i === "wrap-up") && {
			group: "here",
			label: H("finish.long"),
			icon: tr,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${X} [name="disposition"]`), n = document.getElementById(X)?.contains(document.activeElement);
				n ? document.querySelector(`#${X}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		s && {
			group: "here",
			label: H("more.close"),
			icon: D,
			run: () => n.talk.thread.post({ op: "close" })
		},
		i === "open" && {
			group: "here",
			label: H(s ? "more.leave" : "more.leaveCoaching"),
			icon: dt,
			run: () => n.leave()
		},
		{
			group: "here",
			label: H("person.long"),
			icon: r,
			key: "person",
			run: () => t.showPerson()
		},
		i === "done" && {
			group: "here",
			label: H("done.close"),
			icon: D,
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
			icon: tr,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: H("offer.declineWhom", { name: r }),
			icon: D,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: H("own.toggle"),
			icon: an,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...is().map((t) => ({
			group: "self",
			label: `${H("own.notReady")}: ${rs(t)}`,
			icon: an,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(G).filter((e) => e !== K.value).map((e) => ({
			group: "self",
			label: H(`sound.${e}`),
			icon: nn,
			run: () => function(e) {
				K.value = e, ro.set("loudness", e), la(G[e]);
			}(e)
		})),
		{
			group: "self",
			label: H("keys.title"),
			icon: si,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: H("own.signOut"),
			icon: ie,
			run: () => void it()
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
			icon: ai,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: H("keys.previous"),
			icon: f,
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
	let n = t(null), r = t(""), i = (e, t) => {
		if (n.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : es(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		r.value = a && lo(t, i) ? "" : H(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), n.value = null;
	};
	return S(et, {
		label: H("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			S("h2", { children: H("keys.title") }),
			S("dl", { children: Object.keys(q).map((e) => S("div", { children: [S("dt", { children: H(sc[e]) }), S("dd", { children: so.includes(e) ? S("kbd", { children: Y(e) }) : S("button", {
				type: "button",
				"aria-label": H("keys.change", {
					command: H(sc[e]),
					key: Y(e)
				}),
				onClick: () => n.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => n.value = null,
				children: S("kbd", { children: n.value === e ? H("keys.press") : Y(e) })
			}) })] }, e)) }),
			S("p", {
				class: "trouble",
				role: "alert",
				children: r.value
			}),
			S("div", {
				class: "row",
				children: [S("span", {
					class: "grow small-text soft",
					children: H("keys.how")
				}), S(j, {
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
	let n = tt(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = tt(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function el({ all: e, customer: n, onClose: r }) {
	let i = t(""), a = t(0), o = A(null), s = dc(e, i.value), c = lc.map((e) => ({
		group: e,
		rows: s.filter((t) => t.group === e).slice(0, i.value ? uc.found : uc.all)
	})).filter(({ rows: e }) => e.length), l = c.flatMap((e) => e.rows), u = (e) => {
		e && (r(), setTimeout(e.run));
	};
	return I(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), S(et, {
		label: H("commands.title"),
		class: "palette",
		onClose: r,
		children: [
			S("div", {
				class: "ask",
				children: [
					S(cn, {}),
					S("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": l.length ? `command-${a.value}` : void 0,
						"aria-label": H("commands.find"),
						placeholder: H("commands.find"),
						onInput: ({ currentTarget: e }) => {
							i.value = e.value, a.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) a.value = (a.value + t + l.length) % Math.max(1, l.length);
							else if (e.key === "Enter" && !e.isComposing) u(l[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					S("kbd", { children: "Esc" })
				]
			}),
			S("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": H("commands.title"),
				class: "found",
				children: [c.map(({ group: e, rows: t }) => S("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [S("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? H("commands.here", { name: n }) : H(`commands.${e}`)
					}), t.map((e) => {
						let t = l.indexOf(e), { icon: n, key: r, label: i } = e;
						return S("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => u(e),
							children: [
								S(n, {}),
								S("span", {
									class: "grow cut",
									dir: "auto",
									children: i
								}),
								r && S("kbd", { children: Y(r) })
							]
						}, i);
					})]
				}, e)), l.length === 0 && S("p", {
					class: "group",
					children: H("commands.none")
				})]
			}),
			S("p", {
				class: "how",
				children: [S("span", { children: [
					S("kbd", { children: "↑" }),
					" ",
					S("kbd", { children: "↓" }),
					" ",
					H("commands.choose")
				] }), S("span", { children: [
					S("kbd", { children: "Enter" }),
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
	return z(() => {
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
	let { nick: i, last: a, since: o, phase: s, customer: c } = e.facts.value, { value: l } = e.unread, u = U(i), d = e.talk.writing.value.has(c), f = a?.by === e.facts.value.customer, p = R(() => !a || f ? a?.text ?? "" : rn(a.text), [a, f]), m = t || s === "done" ? "" : e.unsent, h = m || (d ? H("line.writes") : s === "taking" ? H("line.taking") : p), g = S("span", {
		class: `last cut ${d ? "writes" : ""}`,
		dir: "auto",
		children: [m && S("b", {
			class: "draft",
			children: [H("line.draft"), " "]
		}), h]
	}), _ = o && !n ? y(o) : 0;
	return S("li", { children: S("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${_ >= ol ? "hot" : _ >= ol * 2 / 3 ? "warm" : ""}`} ${l ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": _ / ol },
		onClick: () => r(e.session),
		children: [
			S(v, {}),
			S("span", {
				class: "name",
				children: [
					S("b", {
						class: "cut",
						dir: "auto",
						children: u
					}),
					l > 0 && S("span", {
						class: "count",
						children: [l, S("span", {
							class: "unseen",
							children: [" ", H("line.unread", { count: l })]
						})]
					}),
					n && g
				]
			}),
			S("span", {
				class: "time",
				children: o && !n ? C(_) : a && S(cl, { at: a.at })
			}),
			!n && g
		]
	}) });
}
function cl({ at: e }) {
	let t = Math.floor(y(e) / 60);
	return t < 1 ? S(B, { children: H("line.now") }) : t < 60 ? S(B, { children: H("line.minutes", { minutes: t }) }) : S(B, { children: g(e, p.value) === 0 ? b(e) : w(e, p.value) });
}
// src/desk/list/Offer.tsx
function ll({ offer: e, rings: t, onAccept: n, onDecline: r }) {
	let { nick: i, service: a, queue: o, since: s, afterwards: c, agents: u = [], deadline: d, heard: f } = e, m = e.summary || e.first, h = Date.parse(d), g = Math.max(0, Math.ceil((h - p.value) / 1e3)), _ = U(i), ee = [a && P(a), F(o)].filter((e, t, n) => e && n.indexOf(e) === t), b = u.map(l).join(", "), te = S("span", {
		class: "left",
		children: [g, S("span", {
			class: "unseen",
			children: [" ", H("offer.left")]
		})]
	}), ne = S("div", {
		class: "tide",
		style: { "--t": (h - p.value) / Math.max(1, h - f) }
	});
	return t ? S("li", {
		class: "offer rings",
		"data-reservation": e.reservation,
		children: [
			S("div", {
				class: "row",
				children: [S("div", {
					class: "grow",
					children: [S("b", {
						dir: "auto",
						children: _
					}), S("p", {
						class: "row small-text soft",
						children: [S(v, { size: "small" }), S("span", {
							class: "cut",
							children: ee.join(", ")
						})]
					})]
				}), te]
			}),
			m && S("p", {
				class: "first",
				dir: "auto",
				title: m,
				children: m
			}),
			c && S("p", {
				class: "small-text",
				children: H("offer.afterwards")
			}),
			!c && (s || b) && S("p", {
				class: "small-text soft",
				children: [
					s && H("offer.waits", { time: C(y(s)) }),
					" ",
					b && H("offer.before", { names: E(b) })
				]
			}),
			S("div", {
				class: "row",
				children: [S(j, {
					main: !0,
					class: "grow",
					onClick: n,
					children: [
						H("offer.accept"),
						" ",
						S("kbd", { children: Y("accept") })
					]
				}), S(j, {
					onClick: r,
					children: H("offer.decline")
				})]
			}),
			ne
		]
	}) : S("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			S("b", {
				class: "cut grow",
				dir: "auto",
				title: [ee.join(", "), m].filter(Boolean).join("\n"),
				children: _
			}),
			te,
			S(j, {
				low: !0,
				"aria-label": H("offer.acceptWhom", { name: _ }),
				onClick: n,
				children: H("offer.accept")
			}),
			S(j, {
				bare: !0,
				low: !0,
				only: H("offer.declineWhom", { name: _ }),
				icon: D,
				onClick: r
			}),
			ne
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
	return S("aside", {
		class: "lines",
		"aria-label": H("list.title"),
		children: [
			S("h1", {
				class: "unseen",
				children: H("list.title")
			}),
			S(as, {
				desk: e,
				onCommands: t
			}),
			S("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && H("notify.offer", { name: E(U(o[0].nick)) })
			}),
			S("ul", {
				class: "offers",
				"aria-label": H("offer.title"),
				children: o.map((t, n) => S(ll, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			S("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: Z.map((t) => (t === "waiting" || r[t].length > 0) && S(tu, {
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
	return S("section", {
		"aria-labelledby": i,
		class: e,
		children: [S("h2", { children: [
			S("b", {
				id: i,
				children: H(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && S("span", { children: H(dl[e]) })
		] }), S("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? S(sl, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function nu(e) {
	let n = t(!1), r = A(e.order.peek()), i = A(void 0), { value: a } = e.order;
	r.current = n.value ? al(r.current, a) : a;
	let o = () => {
		clearTimeout(i.current), n.value = !1;
	};
	return I(() => o, []), {
		order: r.current,
		onPointer: () => {
			clearTimeout(i.current), i.current = setTimeout(o, ul), n.value = !0;
		},
		onRest: o
	};
}
// src/desk/Status.tsx
var ru = 2, iu = ({ frame: e }) => e.op === "send" || e.op === "note";
function au({ desk: e }) {
	let { value: t } = e.own, n = [...e.conversations.value.values()].reduce((e, { talk: t }) => e + t.outbox.value.filter(iu).length, 0), r = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ru);
	return S(B, { children: [
		t && S("span", { children: [
			S("b", { children: t.busy ?? 0 }),
			" ",
			H("status.room", { capacity: t.capacity ?? 0 })
		] }),
		r.map(({ queue: e, waiting: t, longest_since: n }) => S("span", { children: [
			F(e),
			":",
			" ",
			t ? H("status.line", {
				count: t,
				time: n ? C(y(n)) : ""
			}) : H("status.nobody")
		] }, e)),
		!rt.value && S(B, { children: [n > 0 && S("span", { children: H("status.unsent", { count: n }) }), S("button", {
			type: "button",
			class: "keys",
			onClick: () => e.line.check(),
			children: H("status.try")
		})] }),
		aa.value && K.value !== "off" && S("span", {
			class: "mute",
			children: H("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function ou({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0], [r] = e.offers.value;
	return r ? S("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: S("div", {
			class: "empty",
			children: [
				S(su, {}),
				S("h2", { children: H("title.offer", { name: E(U(r.nick)) }) }),
				S("p", { children: H("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : S("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: S("div", {
			class: "empty",
			children: [
				S(su, {}),
				S("h2", { children: H(n ? "empty.some" : "empty.nobody") }),
				S("p", { children: H(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && S(j, {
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
var su = () => S("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		S("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		S("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		S("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		S("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		S("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
});
// src/desk/sheet/Done.tsx
function cu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i, disposition: a } = t.facts.value;
	return i === "taking" ? S("p", {
		class: "done",
		children: H("done.taking", { name: E(n) })
	}) : i === "wrap-up" ? S("div", {
		class: "done row",
		children: [S("span", {
			class: "grow",
			children: H("done.file")
		}), S(j, {
			main: !0,
			class: "fold",
			onClick: r,
			children: H("finish.go")
		})]
	}) : S(lu, {
		desk: e,
		disposition: a,
		session: t.session
	});
}
function lu({ desk: e, disposition: t, session: r }) {
	let i = A(null);
	I(() => {
		document.activeElement === document.body && i.current?.querySelector("button")?.focus();
	}, []);
	let a = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return S("div", {
		ref: i,
		class: "done row",
		children: [
			S("span", {
				class: "grow",
				children: t ? H("done.as", { result: E(n(t)) }) : H("done.done")
			}),
			a && S(j, {
				main: !0,
				onClick: () => e.choose(a.session),
				children: H("done.next", { name: E(U(a.facts.value.nick)) })
			}),
			S(j, {
				onClick: () => e.close(r),
				children: H("done.close")
			})
		]
	});
}
// src/desk/sheet/More.tsx
function uu({ one: e, isServing: t }) {
	return S(re, {
		label: H("more.title"),
		icon: nt,
		children: [t && S(j, {
			bare: !0,
			onClick: () => e.talk.thread.post({ op: "close" }),
			children: H("more.close")
		}), S(j, {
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
		case "joined": return e.party.role === "customer" ? null : O(e, t);
		case "assigned":
		case "concluded": return e.agent === T.value?.agent ? null : O(e, t);
		case "disposition": return O({
			...e,
			code: n(e.code)
		}, t);
		default: return O(e, t);
	}
};
// src/desk/sheet/Past.tsx
function ed({ one: n, past: r }) {
	let i = t(null), a = t("");
	return I(() => (cr(r.session, n.session).then((e) => i.value = e, (t) => a.value = t instanceof e ? d(t.refusal) : String(t)), () => i.peek()?.erase()), [r.session]), S(B, { children: [S("p", {
		class: "notice quiet",
		children: [S("span", {
			class: "grow",
			children: H("past.title", {
				service: P(r.service),
				day: w(r.started)
			})
		}), S(j, {
			low: !0,
			onClick: () => n.past.value = null,
			children: H("past.back")
		})]
	}), i.value ? S(un, {
		talk: i.value,
		tell: du,
		author: sn,
		whisper: (e, t) => ur(e.event, t)
	}) : S("p", {
		class: "roll waits",
		role: "status",
		children: a.value || H("past.loads")
	})] });
}
// src/desk/responses/Attached.tsx
var td = (e) => JSON.parse(e);
function nd({ name: e }) {
	return S("p", {
		class: "row grow",
		children: [S(li, {}), S("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function rd({ file: e }) {
	return e.value ? S("div", {
		class: "row attached",
		children: [S(nd, { name: td(e.value)[1] }), S(j, {
			bare: !0,
			low: !0,
			only: H("responses.noFile"),
			icon: D,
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
	return !r && !n.value ? null : S("div", {
		class: "beside",
		children: [e.value && r ? S(ar, { content: r }) : S("textarea", {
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
		}), S(j, {
			bare: !0,
			low: !0,
			only: H("choices.drop"),
			icon: D,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var $ = "responses";
function sd({ finder: e, customer: t, onTake: n }) {
	let r = A(null), i = e.found.value, a = e.at.value;
	if (I(() => r.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a]), !i) return null;
	let o = i[a];
	return S("div", {
		class: "responses",
		children: [S("div", {
			id: $,
			ref: r,
			role: "listbox",
			"aria-label": H("responses.title"),
			class: "found",
			children: [i.map((t, r) => S("div", {
				id: `${$}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === a,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [S("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), S("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !i.length && S("p", {
				class: "soft",
				children: H("responses.none")
			})]
		}), o && S(cd, {
			one: o,
			customer: t
		})]
	});
}
function cd({ one: { text: e, content: t, file: n }, customer: r }) {
	return S("div", {
		class: "preview",
		children: [
			S("p", {
				class: "small-text soft",
				children: H("responses.seen", { name: r })
			}),
			S("div", {
				class: "message mine last",
				children: S("div", {
					class: "what",
					children: [
						S(on, {
							text: t ? ot(e, t) : e,
							markdown: !0
						}),
						t && S(ar, { content: t }),
						n && S(nd, { name: n })
					]
				})
			}),
			S("p", {
				class: "small-text soft how",
				children: [
					S("kbd", { children: "↑" }),
					" ",
					S("kbd", { children: "↓" }),
					" ",
					H("commands.choose"),
					" ",
					S("kbd", { children: "Enter" }),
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
		L(this, "found", k(null)), L(this, "at", k(0)), L(this, "session", void 0), L(this, "typed", null), L(this, "answer", Promise.resolve()), this.session = e;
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
		let t = `v1/responses?session=${this.session}&q=${encodeURIComponent(e)}`, { responses: n } = await M("GET", t, { token: T.peek()?.token ?? "" }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = n);
	}
};
// src/desk/responses/search.ts
function ef(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = R(() => new dd(e), [e]), o = i ? ld(t.value) : null;
	return I(() => a.look(o), [a, o]), R(() => {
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
				else if (ci(n)) e ? o = !0 : s();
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
function tf({ desk: e, one: n, name: r }) {
	let { audience: i } = n.facts.value, a = i !== "all", o = a ? "staff" : n.to.value, s = o === "staff", c = E(r), l = t(!1), u = n.draft(o), [d, f, p] = [
		n.draft("content"),
		n.draft("choices"),
		n.draft("file")
	], { finder: m, take: h, onKey: g } = ef(n.session, {
		text: u,
		shown: d,
		file: p,
		isOn: !s
	}), _ = m.found.value;
	return S("div", {
		class: "writes",
		children: [_ && S(sd, {
			finder: m,
			customer: c,
			onTake: () => void h()
		}), S(st, {
			id: "write",
			class: s ? "whispers" : "",
			draft: u,
			onKey: g,
			list: _?.length ? {
				id: $,
				row: `${$}-${m.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: s ? H("write.whisperHint", { name: c }) : sr("write.hint"),
			onSend: (e) => {
				n.fresh.value = void 0;
				let t = s ? void 0 : ad(d.value, f.value);
				n.talk.say(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || ot(e, t) !== e ? e : `${e}
${ii(t.items.map(({ title: e = "" }) => e))}`;
				}(e, t), {
					audience: o,
					...t ? { content: t } : {}
				}), s || (p.value && n.talk.files?.addOfResponse(...td(p.value)), p.value = "", d.value = "", f.value = "", l.value = !1);
			},
			onTyping: (t) => {
				s || e.line.send({
					op: "typing",
					session: n.session,
					on: t
				});
			},
			before: S("div", {
				class: "row",
				children: [
					S("fieldset", {
						class: "switch",
						children: [
							S("legend", {
								class: "unseen",
								children: H("write.to")
							}),
							!a && S(nf, {
								one: n,
								to: "all",
								label: H("write.toCustomer", { name: c })
							}),
							S(nf, {
								one: n,
								to: "staff",
								label: H("write.toColleagues"),
								isOnly: a
							})
						]
					}),
					S("span", { class: "grow" }),
					s && S("span", {
						class: "small-text soft cut",
						children: H("write.unseen", { name: c })
					})
				]
			}),
			after: S(B, { children: [
				!s && S(od, {
					shown: d,
					lines: f,
					isOpen: l
				}),
				!s && S(rd, { file: p }),
				S("div", {
					class: "row",
					children: [
						S(tn, {
							talk: n.talk,
							audience: o,
							low: !0
						}),
						!s && S(B, { children: [S(j, {
							bare: !0,
							low: !0,
							icon: oe,
							onClick: () => {
								_ || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: H("responses.open")
						}), S(j, {
							bare: !0,
							low: !0,
							only: H("choices.open"),
							icon: si,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						S("span", {
							class: "grow small-text soft cut key-hint",
							children: H(s ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						S(j, {
							type: "submit",
							main: !0,
							low: !0,
							class: "send",
							children: [
								s ? H("write.whisper") : sr("write.send"),
								" ",
								S(ie, { turn: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function nf({ one: e, to: t, label: n, isOnly: r }) {
	return S("label", { children: [
		S("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && S(o, { size: "small" }),
		S("span", {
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
	let { talk: a } = t, { nick: o, service: s, queue: c, phase: l, audience: u } = t.facts.value, f = U(o), p = l === "open" && u === "all", m = e.order.value.waiting.length, h = [s && P(s), c && F(c)].filter((e, t, n) => e && n.indexOf(e) === t);
	return S("section", {
		class: "sheet",
		"aria-label": H("sheet.title", { name: f }),
		children: [
			S("header", { children: [
				S(j, {
					bare: !0,
					low: !0,
					class: "back",
					"aria-label": H("sheet.back", { count: m }),
					onClick: n,
					children: [
						S(ln, { class: "back-arrow" }),
						" ",
						m || ""
					]
				}),
				S("h2", {
					class: "cut",
					dir: "auto",
					children: f
				}),
				S("span", {
					class: "soft cut grow",
					children: h.join(", ")
				}),
				p && S(us, { one: t }),
				l === "open" && S(uu, {
					one: t,
					isServing: p
				}),
				S(j, {
					low: !0,
					class: "fold",
					icon: r,
					onClick: i,
					children: H("person.title")
				})
			] }),
			t.past.value ? S(ed, {
				one: t,
				past: t.past.value
			}) : S(un, {
				talk: a,
				tell: du,
				author: sn,
				whisper: (e, t) => ur(e.event, t),
				original: rr,
				unread: t.fresh.value,
				children: [
					S(ct, { talk: a }),
					S(ni, {
						talk: a,
						explain: d,
						nameOfWrite: ({ frame: e }) => rf[e.op] ? H(rf[e.op]) : e.op,
						onTakeBack: (e, n) => t.writeAgain(e, n),
						acts: (e) => S(sf, {
							one: t,
							entry: e
						})
					}),
					S(lt, { talk: a })
				]
			}),
			S(cf, { one: t }),
			l === "open" ? S(tf, {
				desk: e,
				one: t,
				name: f
			}) : S(cu, {
				desk: e,
				one: t,
				name: f,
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
	return i.op === "send" ? n === "refused" && !of.includes(a?.status ?? 0) ? S(j, {
		low: !0,
		onClick: () => e.talk.sayAgain(t),
		children: H("pending.again")
	}) : n !== "sending" || r ? null : S(j, {
		bare: !0,
		low: !0,
		onClick: () => e.writeAgain(e.talk.takeBack(t), t),
		children: H("pending.back")
	}) : null;
}
function cf({ one: e }) {
	let { closesAt: t, phase: n, here: r, customer: a, nick: s } = e.facts.value, c = t ? Math.max(0, (Date.parse(t) - p.value) / 1e3) : 0;
	return rt.value ? n === "open" ? t ? S("p", {
		class: "notice",
		children: H("sheet.closes", { time: C(c) })
	}) : r.get(a)?.away ? S("p", {
		class: "notice quiet",
		children: [S(o, {}), H("sheet.away", { name: E(U(s)) })]
	}) : null : null : S("p", {
		class: "notice",
		role: "status",
		children: [S(u, {}), S("span", { children: [
			S("b", { children: H("lost.since", { time: i(h.value) }) }),
			" ",
			H("lost.writeOn")
		] })]
	});
}
// src/desk/state/past.ts
var lf = () => T.peek()?.token ?? "", uf = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function df(e, t) {
	let { records: n } = await M("GET", `v1/records?through=${e}&limit=50`, { token: lf() });
	return n.filter((n) => n.session !== e && uf(t, n));
}
// src/desk/side/Earlier.tsx
var ep = 5;
function tp({ one: e }) {
	let r = t([]), i = t(!1), { session: a } = e;
	if (en(() => {
		let { contact: t, identity: n } = e.facts.value;
		!s.value || !n && Object.keys(t).every((e) => e === "name") || r.peek().length || df(a, {
			contact: t,
			identity: n
		}).then((e) => {
			r.value = e;
		}).catch(() => {});
	}), r.value.length === 0) return null;
	let o = i.value ? r.value : r.value.slice(0, ep);
	return S("section", { children: [
		S("h2", { children: [
			H("earlier.title"),
			" ",
			S("span", {
				class: "small-text soft",
				children: r.value.length
			})
		] }),
		S("ul", {
			class: "past",
			children: o.map((t) => S("li", { children: S("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					S(v, { size: "small" }),
					S("span", {
						class: "cut",
						children: [P(t.service), t.disposition && n(t.disposition)].filter(Boolean).join(", ")
					}),
					S("time", {
						dateTime: t.started,
						children: w(t.started)
					})
				]
			}) }, t.session))
		}),
		o.length < r.value.length && S(j, {
			bare: !0,
			low: !0,
			onClick: () => i.value = !0,
			children: H("earlier.all", { count: r.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var np = ({ by: e, by_staff: t }, { talk: n }) => n.isMine(e) ? H("people.you") : n.party(e)?.nick || (t ? l(t) : "");
function rp({ one: e }) {
	let { notes: n, phase: r } = e.facts.value, i = t(!1), a = e.draft("note"), o = r === "open" || r === "wrap-up";
	return !o && n.length === 0 ? null : S("section", { children: [
		S("h2", { children: [H("notes.title"), o && !i.value && S(j, {
			bare: !0,
			low: !0,
			icon: c,
			onClick: () => i.value = !0,
			children: H("notes.add")
		})] }),
		n.map((t) => S("div", {
			class: "saved-note",
			children: [S(on, {
				text: t.text,
				markdown: !0
			}), S("span", {
				class: "small-text soft",
				children: [
					np(t, e),
					" ",
					b(t.at)
				]
			})]
		}, t.seq)),
		i.value && S("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), a.value.trim() && e.talk.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [S("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": H("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), S("div", {
				class: "row",
				children: [S(j, {
					type: "submit",
					low: !0,
					children: H("notes.save")
				}), S(j, {
					bare: !0,
					low: !0,
					onClick: () => i.value = !1,
					children: H("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function ip({ one: e }) {
	let { here: t, me: n } = e.facts.value, r = [...t.values()].filter(({ role: e }) => e !== "flow");
	return r.length === 0 ? null : S("section", { children: [S("h2", { children: H("people.title") }), S("ul", {
		class: "people",
		children: r.map((t) => S("li", {
			class: ap(t) ? "unseen-by-customer" : "",
			children: [
				S(dn, {
					name: t.nick ?? "",
					ours: t.party === n,
					...t.role === "bot" ? { icon: or } : {}
				}),
				S("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? H("people.you") : U(t.nick)
				}),
				S("span", {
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
	let { nick: t, identity: n, contact: i, data: a } = e.facts.value, o = U(t), s = [...Object.entries(i).filter(([e, n]) => e !== "name" || n !== t), ...Object.entries(a)];
	return S("section", { children: [S("div", {
		class: "row who",
		children: [S(dn, {
			name: o,
			class: "big"
		}), S("div", {
			class: "grow",
			children: [S("h2", {
				dir: "auto",
				children: o
			}), S("p", {
				class: "small-text soft row",
				children: [n ? S(ce, {
					size: "small",
					class: "proved"
				}) : S(r, { size: "small" }), S("span", {
					class: "cut",
					children: n ? H("person.proved", { identity: E(n) }) : H("person.said")
				})]
			})]
		})]
	}), s.length > 0 && S("dl", {
		class: "facts",
		children: s.map(([e, t]) => S("div", { children: [S("dt", { children: cp(e) }), S("dd", {
			class: e === "system.summary" ? "" : "cut",
			dir: "auto",
			title: t,
			children: /(^|\.)language$/.test(e) ? m(t) : S(er, { text: t })
		})] }, e))
	})] });
}
// src/desk/side/Side.tsx
function up({ one: e, isOpen: t, onClose: n }) {
	let { phase: r, audience: i } = e.facts.value;
	return S("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": H("person.title"),
		children: [
			S(j, {
				bare: !0,
				low: !0,
				class: "fold",
				icon: D,
				only: H("person.close"),
				onClick: n
			}),
			S(lp, { one: e }),
			S(tp, { one: e }, e.session),
			S(rp, { one: e }),
			S(ip, { one: e }),
			i === "all" && S(ds, {
				one: e,
				hidden: r === "done" || r === "taking"
			})
		]
	});
}
// src/desk/state/board.ts
async function dp(e, t) {
	await se(t) && e.send({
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
		L(this, "session", void 0), L(this, "talk", void 0), L(this, "facts", void 0), L(this, "unread", void 0), L(this, "to", k("all")), L(this, "fresh", k(void 0)), L(this, "past", k(null)), L(this, "store", void 0), L(this, "seen", k(0)), L(this, "next", em), this.session = e, this.store = t.store, this.talk = t.line.open(e, {
			isBegun: n,
			onEvent: (e) => {
				this.next = tm(this.next, e, t.agent);
			}
		}), this.facts = z(() => this.talk.events.value.length ? this.next : em), N(() => {
			if (this.facts.value.phase === "done") for (let e of ["finish", "result"]) this.draft(e).value = "";
		}), this.unread = z(() => this.news().length);
	}
	draft(e) {
		return ui(this.store, `session.${this.session}.draft.${e}`);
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
			te(a) !== null && a.by === e && i.push(a.seq);
		}
		return i;
	}
}, dm = 2e3, eh = class {
	constructor() {
		L(this, "all", k([])), L(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? lr.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - lr.now() + dm);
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
	constructor(e, t) {
		L(this, "agent", void 0), L(this, "line", void 0), L(this, "store", void 0), L(this, "conversations", k(new Map())), L(this, "own", k(null)), L(this, "wanted", k(null)), L(this, "board", k(null)), L(this, "trouble", k("")), L(this, "tab", void 0), L(this, "chosen", k(null)), L(this, "current", z(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), L(this, "order", void 0), L(this, "offered", new eh()), L(this, "offers", this.offered.all), L(this, "token", void 0), L(this, "since", Date.now()), L(this, "reading", void 0), L(this, "ends", []), L(this, "wantsToWrite", !1), this.agent = e.agent, this.token = t, this.store = new x("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new x("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = this.tab.get("chosen"), this.line = new _(e, {
			store: this.store,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.order = il(() => rl([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(N(() => this.tab.set("chosen", this.chosen.value)), N(() => this.keepFinished(this.order.value.finished)), N(() => this.read()), N(() => {
			V.value && ei(() => this.current.value?.unread.value && this.current.value.open());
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
		return lr.now();
	}
	get isSettled() {
		return Date.now() - this.since > ah;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t, nr(() => {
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
	async go(t, n = "") {
		let r = {
			id: ir(),
			state: t,
			...n ? { reason: n } : {}
		};
		this.wanted.value = t;
		try {
			await ti(() => M("POST", "v1/agents/me/state", {
				token: this.token(),
				body: r
			}));
		} catch (t) {
			t instanceof e && (this.trouble.value = d(t.refusal));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), nr(() => {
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
		let n = N(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = d(r.refusal ?? {}), t.takeBack(r), t.events.value.length === 0 && this.close(e));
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
	let n = t(null), r = t(!1), i = t(!1), a = t(!0), { value: o } = e.current, s = R(() => ({
		showCommands: () => n.value = n.value ? null : tc(e, s),
		showKeys: () => r.value = !0,
		showPerson: (e) => i.value = e ?? !i.value
	}), [e]), c = dr((t) => {
		e.choose(t), a.value = !1;
	}, [e]);
	return I(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : ts(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (i.value = !1), ac(r, e, s) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), I(() => {
		i.value = !1, a.value = o === null;
	}, [o]), S(di, {
		page: "",
		line: e.line,
		status: S(au, { desk: e }),
		onKeys: s.showKeys,
		class: "desk",
		children: [
			S("main", {
				class: a.value ? "shows-list" : "",
				children: [
					S(eu, {
						desk: e,
						onCommands: s.showCommands,
						onOpen: c
					}),
					o ? S("div", {
						class: "panel",
						"data-phase": o.facts.value.phase,
						"data-session": o.session,
						children: [S(af, {
							desk: e,
							one: o,
							onList: () => a.value = !0,
							onPerson: () => s.showPerson()
						}), S(up, {
							one: o,
							isOpen: i.value,
							onClose: () => i.value = !1
						})]
					}, o.session) : S(ou, { desk: e }),
					e.trouble.value && S("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, S(j, {
							bare: !0,
							low: !0,
							icon: D,
							only: H("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			n.value && S(el, {
				all: n.value,
				customer: o?.facts.value.nick ?? "",
				onClose: () => n.value = null
			}),
			r.value && S(cc, { onClose: () => r.value = !1 })
		]
	});
}
// src/desk/main.tsx
var lh = document.getElementById("page");
await at(navigator.languages, ea), lh && ut(S(
	// src/desk/Page.tsx
	function() {
		let e = T.value?.agent, t = R(() => T.value ? new sh(T.value, () => T.peek()?.token ?? "") : null, [e]);
		return I(() => {
			if (!t) return;
			t.start();
			let e = ao(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? S(ch, { desk: t }, e) : S(le, {});
	},
	{}
), lh);
