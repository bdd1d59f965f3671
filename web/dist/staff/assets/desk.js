import { $t as e, A as t, At as n, B as r, Bt as i, C as a, Ct as o, D as s, Dt as c, E as l, Et as u, Ft as d, G as f, Ht as p, It as m, J as h, Jt as g, Kt as ee, L as te, Lt as _, M as ne, Mt as re, Nt as v, O as ie, Ot as ae, P as oe, Pt as se, Q as y, Qt as b, R as ce, Rt as x, S, St as le, T as C, Tt as w, Ut as ue, V as T, Vt as de, W as E, Wt as D, X as et, Xt as tt, Y as nt, Yt as rt, Z as O, Zt as it, _ as at, a as ot, an as k, at as st, b as ct, bt as lt, c as ut, ct as dt, d as en, dt as tn, en as A, f as nn, ft as j, g as rn, gt as an, h as on, i as sn, in as M, it as cn, j as ln, jt as N, k as un, kt as dn, l as er, lt as tr, m as nr, nn as rr, o as ir, on as ar, ot as or, p as sr, pt as cr, q as P, qt as lr, r as F, rn as I, rt as L, s as ur, st as dr, tn as R, tt as ei, u as ti, v as ni, vt as z, w as B, wt as ri, x as ii, xt as ai, y as oi, yt as si } from "./shared.js";
// src/desk/state/focus.ts
var V = A(document.hasFocus()), ci = () => {
	V.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ci);
document.addEventListener("visibilitychange", ci);
// src/desk/words.ts
var H = lr({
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
	"offer.waits": "Waiting for {time}.",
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
}, { de: () => ue(() => import("./desk-de.js"), [], import.meta.url) }), U = (e = "") => e || H("customer.unknown"), li = 3, ui = 120, di = [[659, 0], [880, .16]], ea = A(!1), W = null;
function ta() {
	if (!(W ??= typeof AudioContext > "u" ? null : new AudioContext()) || W.state === "running") return;
	let { state: e } = W;
	W.resume().then(() => {
		ea.value = !1;
	}), ea.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function na(e, t, n) {
	if (!W) return null;
	let r = W.createOscillator(), i = W.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(W.destination), r.start(e), r.stop(e + .5), r;
}
function ra(e, t) {
	ta();
	let n = W?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ui); i += li) for (let [e, a] of di) r.push(na(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function ia(e) {
	ta(), na(W?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var aa = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${re}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, oa = {
	calm: aa("#0b5f74", "#fff"),
	unread: aa("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: aa("#d23a2b", "#fff")
};
function sa(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== oa[e] && (n.href = oa[e]);
}
// src/desk/alarm/tabs.ts
var ca = class {
	constructor(e) {
		O(this, "isFirst", !navigator.locks), O(this, "id", ei()), O(this, "looked", new Set()), O(this, "channel", void 0), O(this, "ended", new AbortController());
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
}, la = 1e4, ua = new P("localStorage", "holdfast.desk."), G = {
	off: 0,
	low: .06,
	full: .25
}, K = A(ua.get("loudness") ?? "full");
function da() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function eo(t) {
	let n = new ca(t.agent), r = new Map(), i = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, ta, { signal: i.signal });
	let a = (e) => {
		let r = (Date.parse(e.deadline) - t.time()) / 1e3, i = n.isFirst ? ra(r, G[K.peek()]) : () => {}, a = n.isFirst && !n.isLookedAt ? to(e) : null;
		return () => {
			i(), a?.close();
		};
	}, o = e(() => {
		let e = t.offers.value;
		for (let t of e) r.has(t.reservation) || r.set(t.reservation, a(t));
		for (let [t, n] of r) e.some((e) => e.reservation === t) || (n(), r.delete(t));
	}), s = b(() => [...t.conversations.value.values()].filter((e) => !V.value || e !== t.current.value).reduce((e, t) => e + t.unread.value, 0)), c = s.peek(), l = 0, u = e(() => {
		let e = s.value;
		e > c && t.isSettled && n.isFirst && Date.now() - l > la && (l = Date.now(), ia(G[K.peek()])), c = e;
	}), d = e(() => {
		let [e] = t.offers.value;
		if (e) return sa("rings", H("title.offer", { name: U(e.nick) }));
		let n = s.value;
		sa(n ? "unread" : "calm", n ? H("title.unread", { count: n }) : H("title.calm"));
	});
	return () => {
		for (let e of [
			o,
			u,
			d,
			...r.values()
		]) e();
		i.abort(), n.stop();
	};
}
function to({ nick: e, queue: t, service: n, reservation: r }) {
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = H("notify.offer", { name: D(U(e)) });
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
}, no = [
	"keys",
	"nth",
	"part",
	"write"
], ro = new P("localStorage", "holdfast.desk."), J = A(ro.get("keys") ?? {}), Y = (e) => J.value[e] ?? q[e];
function io(e, t) {
	let n = Object.keys(q);
	if (t && n.some((n) => n !== e && Y(n) === t)) return !1;
	let { [e]: r, ...i } = J.value;
	return J.value = t && t !== q[e] ? {
		...i,
		[e]: t
	} : i, ro.set("keys", J.value), !0;
}
var ao = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function oo({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ao[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function so(e) {
	let t = oo(e);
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
var co = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function lo(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training"
	};
	return Object.hasOwn(t, e) ? H(t[e]) : e;
}
var uo = () => S.value?.reasons.length ? S.value.reasons : co;
function es({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: r } = e.wanted, i = n?.state === "ready", a = e.line.state.value === "connected" && !r, o = `${(r ?? n?.state) === "ready" ? H("own.ready") : H("own.notReady")}${!i && n?.reason && !r ? `: ${lo(n.reason)}` : ""}`;
	return v("header", { children: [
		v("span", {
			class: "own",
			children: [v(L, {
				id: "ready",
				low: !0,
				"aria-pressed": i,
				title: H(i ? "own.rest" : "own.go"),
				onClick: () => {
					da(), e.go(i ? "not_ready" : "ready");
				},
				children: [v("span", { class: `dot ${i && a ? "on" : ""}` }), v("span", {
					class: "cut",
					children: a || !n ? v("b", { children: o }) : H("own.unsure", { state: o })
				})]
			}), v(s, {
				label: H("own.menu"),
				icon: cr,
				children: [v(L, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: H("own.ready")
				}), uo().map((t) => v(L, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						H("own.notReady"),
						": ",
						lo(t)
					]
				}, t))]
			})]
		}),
		v("span", { class: "grow" }),
		v(L, {
			bare: !0,
			low: !0,
			class: "commands",
			icon: u,
			onClick: t,
			children: [v("span", {
				class: "unseen",
				children: H("commands.title")
			}), v("kbd", { children: Y("commands") })]
		})
	] });
}
// src/desk/sheet/Transfer.tsx
var ts = "agent ", ns = "queue ";
function rs() {
	let { value: e } = S;
	if (!e) return [];
	let t = e.queues.map(({ queue: e }) => ({
		value: ns + e,
		label: B(e),
		group: H("transfer.queue")
	})), n = e.agents.filter(({ agent: e }) => e !== E.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: ts + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(B).join(", ")].filter(Boolean).join(" · "),
		group: H("transfer.colleague")
	}));
	return [...t, ...n];
}
var is = "transfer";
function as({ one: e }) {
	let t = g(""), n = g(""), r = e.draft("transfer"), i = rs(), a = (a) => {
		let o = new FormData(a), s = String(o.get("target") ?? "").trim(), c = ct(i, s) ?? i.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (i.length && !c) {
			let e = i.map(({ label: e }) => D(e)).slice(0, 8);
			n.value = H("transfer.unknown", {
				name: D(s),
				names: e.join(", ")
			});
			return;
		}
		let l = c?.value ?? `${o.get("kind")} ${s}`, u = l.startsWith(ts) ? { agent: l.slice(6) } : { queue: l.slice(6) };
		e.forget("transfer"), r.value.trim() && e.talk.thread.post({
			op: "note",
			text: r.value.trim()
		}), e.talk.thread.post({
			op: "transfer",
			...u
		}), r.value = "", t.value = "", n.value = "", a.closest("[popover]")?.hidePopover();
	};
	return v(s, {
		id: is,
		label: H("transfer.go"),
		icon: dn,
		worded: !0,
		form: !0,
		children: v("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), a(e.currentTarget);
			},
			children: [
				!S.value && v(st, {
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
				v(oi, {
					name: "target",
					label: H(S.value ? "transfer.to" : "transfer.name"),
					choices: i,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				v(st, {
					label: H("transfer.note"),
					name: "word",
					lines: 2,
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				}),
				v(L, {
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
function os({ one: e, hidden: t }) {
	let { service: n, disposition: r } = e.facts.value, i = g(""), a = function(e) {
		return (S.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: C(e)
		}));
	}(n), o = e.draft("result"), s = e.draft("finish"), c = e.talk.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), l = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = ct(a, n);
		if (n && a.length && !r) {
			let e = a.map(({ label: e }) => D(e)).slice(0, 8);
			i.value = H("finish.unknown", {
				name: D(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let o = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.talk.thread.post({
			op: "conclude",
			...o ? { disposition: o } : {},
			...s ? { note: s } : {}
		});
	};
	return v("section", {
		hidden: t,
		children: [v("h2", { children: H("finish.title") }), v("form", {
			id: X,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				v(oi, {
					name: "disposition",
					label: H("finish.result"),
					choices: a,
					text: o.value,
					hint: r && C(r),
					onText: (e) => {
						o.value = e, i.value = "";
					},
					trouble: i.value
				}),
				v(st, {
					label: H("finish.note"),
					name: "note",
					lines: 2,
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value
				}),
				v(L, {
					type: "submit",
					icon: tr,
					disabled: c,
					children: [
						c ? p("talk.sending") : H("finish.go"),
						" ",
						v("kbd", { children: Y("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/commands/commands.ts
var ss = () => document.getElementById("write")?.focus();
function cs(e, t) {
	return [
		...ls(e, t),
		...us(e, t),
		...ds(e)
	];
}
function ls(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r, audience: i } = n.facts.value, a = r === "open" && i === "all";
	return [
		a && {
			group: "here",
			label: H("transfer.long"),
			icon: dn,
			key: "transfer",
			run: () => ie("transfer")
		},
		a && {
			group: "here",
			label: H("write.toColleagues"),
			icon: z,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), ss();
			}(e)
		},
		(a || r === "wrap-up") && {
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
		a && {
			group: "here",
			label: H("more.close"),
			icon: j,
			run: () => n.talk.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: H(a ? "more.leave" : "more.leaveCoaching"),
			icon: or,
			run: () => n.leave()
		},
		{
			group: "here",
			label: H("person.long"),
			icon: w,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: H("done.close"),
			icon: j,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function us(e, t) {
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
			icon: j,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: H("own.toggle"),
			icon: tn,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...uo().map((t) => ({
			group: "self",
			label: `${H("own.notReady")}: ${lo(t)}`,
			icon: tn,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(G).filter((e) => e !== K.value).map((e) => ({
			group: "self",
			label: H(`sound.${e}`),
			icon: dr,
			run: () => function(e) {
				K.value = e, ua.set("loudness", e), ia(G[e]);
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
			icon: c,
			run: () => void f()
		}
	].filter((e) => e !== !1);
}
function ds(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, r = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${U(n)}${i}`,
			icon: N,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: H("keys.next"),
			icon: cr,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: H("keys.previous"),
			icon: n,
			key: "previous",
			run: t(-1)
		},
		...r
	];
}
function ec({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: ss,
		part: tc
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = cs(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function tc() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var nc = {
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
function rc({ onClose: e }) {
	let t = g(null), n = g(""), r = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : oo(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && io(r, i) ? "" : H(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return v(ni, {
		label: H("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			v("h2", { children: H("keys.title") }),
			v("dl", { children: Object.keys(q).map((e) => v("div", { children: [v("dt", { children: H(nc[e]) }), v("dd", { children: no.includes(e) ? v("kbd", { children: Y(e) }) : v("button", {
				type: "button",
				"aria-label": H("keys.change", {
					command: H(nc[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => r(t, e),
				onBlur: () => t.value = null,
				children: v("kbd", { children: t.value === e ? H("keys.press") : Y(e) })
			}) })] }, e)) }),
			v("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			v("div", {
				class: "row",
				children: [v("span", {
					class: "grow small-text soft",
					children: H("keys.how")
				}), v(L, {
					onClick: e,
					children: H("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var ic = [
	"here",
	"self",
	"others"
], ac = {
	all: 8,
	found: 12
}, oc = (e) => e.normalize("NFKD").replace(/\p{M}/gu, "").toLocaleLowerCase();
function sc(e, t) {
	let n = oc(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = oc(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function cc({ all: e, customer: t, onClose: n }) {
	let r = g(""), i = g(0), a = I(null), o = sc(e, r.value), s = ic.map((e) => ({
		group: e,
		rows: o.filter((t) => t.group === e).slice(0, r.value ? ac.found : ac.all)
	})).filter(({ rows: e }) => e.length), c = s.flatMap((e) => e.rows), l = (e) => {
		e && (n(), setTimeout(e.run));
	};
	return M(() => a.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [i.value]), v(ni, {
		label: H("commands.title"),
		class: "palette",
		onClose: n,
		children: [
			v("div", {
				class: "ask",
				children: [
					v(u, {}),
					v("input", {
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
					v("kbd", { children: "Esc" })
				]
			}),
			v("div", {
				id: "commands",
				ref: a,
				role: "listbox",
				"aria-label": H("commands.title"),
				class: "found",
				children: [s.map(({ group: e, rows: n }) => v("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [v("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? H("commands.here", { name: t }) : H(`commands.${e}`)
					}), n.map((e) => {
						let t = c.indexOf(e), { icon: n, key: r, label: a } = e;
						return v("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === i.value,
							onPointerMove: () => i.value = t,
							onClick: () => l(e),
							children: [
								v(n, {}),
								v("span", {
									class: "grow cut",
									dir: "auto",
									children: a
								}),
								r && v("kbd", { children: Y(r) })
							]
						}, a);
					})]
				}, e)), c.length === 0 && v("p", {
					class: "group",
					children: H("commands.none")
				})]
			}),
			v("p", {
				class: "how",
				children: [v("span", { children: [
					v("kbd", { children: "↑" }),
					" ",
					v("kbd", { children: "↓" }),
					" ",
					H("commands.choose")
				] }), v("span", { children: [
					v("kbd", { children: "Enter" }),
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
function lc({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var uc = {
	waiting: (e, t) => Q(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => Q(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => Q(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => Q(t.doneAt, e.doneAt)
}, Q = (e, t) => e < t ? -1 : +(e > t);
function dc(e) {
	let t = (t) => e.filter(({ facts: e }) => lc(e) === t).sort((e, n) => uc[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function el(e) {
	let t;
	return b(() => {
		let n = e();
		return t = t && Z.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function tl(e, t) {
	let n = new Set(Z.flatMap((e) => t[e])), r = new Set(Z.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var nl = 300;
function rl({ one: e, isHere: t, brief: n, onOpen: r }) {
	let { nick: i, last: a, since: o, phase: s, customer: c } = e.facts.value, { value: l } = e.unread, u = U(i), d = e.talk.writing.value.has(c), f = t || s === "done" ? "" : e.unsent, p = f || (d ? H("line.writes") : s === "taking" ? H("line.taking") : a?.text ?? ""), m = v("span", {
		class: `last cut ${d ? "writes" : ""}`,
		dir: "auto",
		children: [f && v("b", {
			class: "draft",
			children: [H("line.draft"), " "]
		}), p]
	}), h = o && !n ? T(o) : 0;
	return v("li", { children: v("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${h >= nl ? "hot" : h >= nl * 2 / 3 ? "warm" : ""}`} ${l ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": h / nl },
		onClick: () => r(e.session),
		children: [
			v(N, {}),
			v("span", {
				class: "name",
				children: [
					v("b", {
						class: "cut",
						dir: "auto",
						children: u
					}),
					l > 0 && v("span", {
						class: "count",
						children: [l, v("span", {
							class: "unseen",
							children: [" ", H("line.unread", { count: l })]
						})]
					}),
					n && m
				]
			}),
			v("span", {
				class: "time",
				children: o && !n ? x(h) : a && v(il, { at: a.at })
			}),
			!n && m
		]
	}) });
}
function il({ at: e }) {
	let t = Math.floor(T(e) / 60);
	return t < 1 ? v(k, { children: H("line.now") }) : t < 60 ? v(k, { children: H("line.minutes", { minutes: t }) }) : v(k, { children: _(e, r.value) === 0 ? de(e) : m(e, r.value) });
}
// src/desk/list/Offer.tsx
function al({ offer: e, rings: t, onAccept: n, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: u, agents: d = [], deadline: f, heard: p } = e, m = e.summary || e.first, h = Date.parse(f), g = Math.max(0, Math.ceil((h - r.value) / 1e3)), ee = U(a), te = [o && l(o), B(s)].filter((e, t, n) => e && n.indexOf(e) === t), _ = d.map(ii).join(", ");
	return v("li", {
		class: `offer ${t ? "rings" : ""}`,
		"data-reservation": e.reservation,
		children: [
			v("div", {
				class: "row",
				children: [v("div", {
					class: "grow",
					children: [v("b", {
						dir: "auto",
						children: ee
					}), v("p", {
						class: "row small-text soft",
						children: [v(N, { size: "small" }), v("span", {
							class: "cut",
							children: te.join(", ")
						})]
					})]
				}), v("span", {
					class: "left",
					children: [g, v("span", {
						class: "unseen",
						children: [" ", H("offer.left")]
					})]
				})]
			}),
			m && v("p", {
				class: "first",
				dir: "auto",
				children: m
			}),
			u && v("p", {
				class: "small-text",
				children: H("offer.afterwards")
			}),
			!u && (c || _) && v("p", {
				class: "small-text soft",
				children: [
					c && H("offer.waits", { time: x(T(c)) }),
					" ",
					_ && H("offer.before", { names: D(_) })
				]
			}),
			v("div", {
				class: "row",
				children: [v(L, {
					main: t,
					class: "grow",
					onClick: n,
					children: [
						H("offer.accept"),
						" ",
						t && v("kbd", { children: Y("accept") })
					]
				}), v(L, {
					onClick: i,
					children: H("offer.decline")
				})]
			}),
			v("div", {
				class: "tide",
				style: { "--t": (h - r.value) / Math.max(1, h - p) }
			})
		]
	});
}
// src/desk/list/Lines.tsx
var ol = 8e3, sl = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function cl({ desk: e, onCommands: t, onOpen: n }) {
	let { order: r, onPointer: i, onRest: a } = ul(e), { value: o } = e.offers;
	return v("aside", {
		class: "lines",
		"aria-label": H("list.title"),
		children: [
			v("h1", {
				class: "unseen",
				children: H("list.title")
			}),
			v(es, {
				desk: e,
				onCommands: t
			}),
			v("p", {
				class: "unseen",
				role: "alert",
				children: o[0] && H("notify.offer", { name: D(U(o[0].nick)) })
			}),
			v("ul", {
				class: "offers",
				"aria-label": H("offer.title"),
				children: o.map((t, n) => v(al, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			v("div", {
				class: "scroll",
				onPointerMove: i,
				onPointerLeave: a,
				onFocusIn: i,
				onFocusOut: a,
				children: Z.map((t) => (t === "waiting" || r[t].length > 0) && v(ll, {
					part: t,
					order: r,
					desk: e,
					onOpen: n
				}, t))
			})
		]
	});
}
function ll({ part: e, order: t, desk: n, onOpen: r }) {
	let i = `part-${e}`, { value: a } = n.conversations;
	return v("section", {
		"aria-labelledby": i,
		class: e,
		children: [v("h2", { children: [
			v("b", {
				id: i,
				children: H(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && v("span", { children: H(sl[e]) })
		] }), v("ul", { children: t[e].map((t) => {
			let i = a.get(t);
			return i ? v(rl, {
				one: i,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: r
			}, t) : null;
		}) })]
	});
}
function ul(e) {
	let t = g(!1), n = I(e.order.peek()), r = I(void 0), { value: i } = e.order;
	n.current = t.value ? tl(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return M(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, ol), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/Status.tsx
var dl = 2, eu = ({ frame: e }) => e.op === "send" || e.op === "note";
function tu({ desk: e }) {
	let { value: t } = e.own, n = [...e.conversations.value.values()].reduce((e, { talk: t }) => e + t.outbox.value.filter(eu).length, 0), r = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, dl);
	return v(k, { children: [
		t && v("span", { children: [
			v("b", { children: t.busy ?? 0 }),
			" ",
			H("status.room", { capacity: t.capacity ?? 0 })
		] }),
		r.map(({ queue: e, waiting: t, longest_since: n }) => v("span", { children: [
			B(e),
			":",
			" ",
			t ? H("status.line", {
				count: t,
				time: n ? x(T(n)) : ""
			}) : H("status.nobody")
		] }, e)),
		!ce.value && v(k, { children: [n > 0 && v("span", { children: H("status.unsent", { count: n }) }), v("button", {
			type: "button",
			class: "keys",
			onClick: () => e.line.check(),
			children: H("status.try")
		})] }),
		ea.value && K.value !== "off" && v("span", {
			class: "mute",
			children: H("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function nu({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0], [r] = e.offers.value;
	return r ? v("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: v("div", {
			class: "empty",
			children: [
				v(ru, {}),
				v("h2", { children: H("title.offer", { name: D(U(r.nick)) }) }),
				v("p", { children: H("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : v("section", {
		class: "sheet wide",
		"aria-label": H("empty.title"),
		children: v("div", {
			class: "empty",
			children: [
				v(ru, {}),
				v("h2", { children: H(n ? "empty.some" : "empty.nobody") }),
				v("p", { children: H(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && v(L, {
					main: !0,
					onClick: () => {
						da(), e.go("ready");
					},
					children: H("own.go")
				})
			]
		})
	});
}
var ru = () => v("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		v("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		v("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		v("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		v("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		v("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
});
// src/desk/sheet/Done.tsx
function iu({ desk: e, one: t, name: n, onFinish: r }) {
	let { phase: i, disposition: a } = t.facts.value;
	return i === "taking" ? v("p", {
		class: "done",
		children: H("done.taking", { name: D(n) })
	}) : i === "wrap-up" ? v("div", {
		class: "done row",
		children: [v("span", {
			class: "grow",
			children: H("done.file")
		}), v(L, {
			main: !0,
			class: "fold",
			onClick: r,
			children: H("finish.go")
		})]
	}) : v(au, {
		desk: e,
		disposition: a,
		session: t.session
	});
}
function au({ desk: e, disposition: t, session: n }) {
	let r = I(null);
	M(() => {
		document.activeElement === document.body && r.current?.querySelector("button")?.focus();
	}, []);
	let i = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return v("div", {
		ref: r,
		class: "done row",
		children: [
			v("span", {
				class: "grow",
				children: t ? H("done.as", { result: D(C(t)) }) : H("done.done")
			}),
			i && v(L, {
				main: !0,
				onClick: () => e.choose(i.session),
				children: H("done.next", { name: D(U(i.facts.value.nick)) })
			}),
			v(L, {
				onClick: () => e.close(n),
				children: H("done.close")
			})
		]
	});
}
// src/desk/sheet/More.tsx
function ou({ one: e, isServing: t }) {
	return v(s, {
		label: H("more.title"),
		icon: lt,
		children: [t && v(L, {
			bare: !0,
			onClick: () => e.talk.thread.post({ op: "close" }),
			children: H("more.close")
		}), v(L, {
			bare: !0,
			onClick: () => e.leave(),
			children: H(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/tell.ts
var su = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : F(e, t);
		case "assigned":
		case "concluded": return e.agent === E.value?.agent ? null : F(e, t);
		case "disposition": return F({
			...e,
			code: C(e.code)
		}, t);
		default: return F(e, t);
	}
};
// src/desk/sheet/Past.tsx
function cu({ one: e, past: n }) {
	let r = g(null), i = g("");
	return M(() => (sn(n.session, e.session).then((e) => r.value = e, (e) => i.value = e instanceof h ? t(e.refusal) : String(e)), () => r.peek()?.erase()), [n.session]), v(k, { children: [v("p", {
		class: "notice quiet",
		children: [v("span", {
			class: "grow",
			children: H("past.title", {
				service: l(n.service),
				day: m(n.started)
			})
		}), v(L, {
			low: !0,
			onClick: () => e.past.value = null,
			children: H("past.back")
		})]
	}), r.value ? v(ut, {
		talk: r.value,
		tell: su,
		whisper: (e, t) => ir(e.event, t)
	}) : v("p", {
		class: "roll waits",
		role: "status",
		children: i.value || H("past.loads")
	})] });
}
// src/desk/responses/Attached.tsx
var lu = (e) => JSON.parse(e);
function uu({ name: e }) {
	return v("p", {
		class: "row grow",
		children: [v(an, {}), v("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function du({ file: e }) {
	return e.value ? v("div", {
		class: "row attached",
		children: [v(uu, { name: lu(e.value)[1] }), v(L, {
			bare: !0,
			low: !0,
			only: H("responses.noFile"),
			icon: j,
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
	return !r && !n.value ? null : v("div", {
		class: "beside",
		children: [e.value && r ? v(nn, { content: r }) : v("textarea", {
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
		}), v(L, {
			bare: !0,
			low: !0,
			only: H("choices.drop"),
			icon: j,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var $ = "responses";
function rd({ finder: e, customer: t, onTake: n }) {
	let r = I(null), i = e.found.value, a = e.at.value;
	if (M(() => r.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a]), !i) return null;
	let o = i[a];
	return v("div", {
		class: "responses",
		children: [v("div", {
			id: $,
			ref: r,
			role: "listbox",
			"aria-label": H("responses.title"),
			class: "found",
			children: [i.map((t, r) => v("div", {
				id: `${$}-${r}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": r === a,
				onPointerMove: () => e.at.value = r,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [v("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), v("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !i.length && v("p", {
				class: "soft",
				children: H("responses.none")
			})]
		}), o && v(id, {
			one: o,
			customer: t
		})]
	});
}
function id({ one: { text: e, content: t, file: n }, customer: r }) {
	return v("div", {
		class: "preview",
		children: [
			v("p", {
				class: "small-text soft",
				children: H("responses.seen", { name: r })
			}),
			v("div", {
				class: "message mine last",
				children: v("div", {
					class: "what",
					children: [
						v("p", {
							class: "text",
							dir: "auto",
							children: t ? sr(e, t) : e
						}),
						t && v(nn, { content: t }),
						n && v(uu, { name: n })
					]
				})
			}),
			v("p", {
				class: "small-text soft how",
				children: [
					v("kbd", { children: "↑" }),
					" ",
					v("kbd", { children: "↓" }),
					" ",
					H("commands.choose"),
					" ",
					v("kbd", { children: "Enter" }),
					" ",
					H("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ad = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, od = (e, t) => e.replace(/\/[^\n/]*$/, () => t), sd = class {
	constructor(e) {
		O(this, "found", A(null)), O(this, "at", A(0)), O(this, "session", void 0), O(this, "typed", null), O(this, "answer", Promise.resolve()), this.session = e;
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
		let t = `v1/responses?session=${this.session}&q=${encodeURIComponent(e)}`, { responses: n } = await nt("GET", t, { token: E.peek()?.token ?? "" }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = n);
	}
};
// src/desk/responses/search.ts
function cd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = R(() => new sd(e), [e]), o = i ? ad(t.value) : null;
	return M(() => a.look(o), [a, o]), R(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(ad(t.peek()));
			let i = await a.take();
			i && (t.value = od(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || ad(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (at(n)) e ? o = !0 : s();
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
function ld({ desk: e, one: t, name: n }) {
	let { audience: r } = t.facts.value, i = r !== "all", a = i ? "staff" : t.to.value, o = a === "staff", s = D(n), l = g(!1), u = t.draft(a), [d, f, m] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: h, take: ee, onKey: te } = cd(t.session, {
		text: u,
		shown: d,
		file: m,
		isOn: !o
	}), _ = h.found.value;
	return v("div", {
		class: "writes",
		children: [_ && v(rd, {
			finder: h,
			customer: s,
			onTake: () => void ee()
		}), v(rn, {
			id: "write",
			class: o ? "whispers" : "",
			draft: u,
			onKey: te,
			list: _?.length ? {
				id: $,
				row: `${$}-${h.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: o ? H("write.whisperHint", { name: s }) : p("write.hint"),
			onSend: (e) => {
				t.fresh.value = void 0;
				let n = o ? void 0 : td(d.value, f.value);
				t.talk.say(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || sr(e, t) !== e ? e : `${e}
${nr(t.items.map(({ title: e = "" }) => e))}`;
				}(e, n), {
					audience: a,
					...n ? { content: n } : {}
				}), o || (m.value && t.talk.files?.addOfResponse(...lu(m.value)), m.value = "", d.value = "", f.value = "", l.value = !1);
			},
			onTyping: (n) => {
				o || e.line.send({
					op: "typing",
					session: t.session,
					on: n
				});
			},
			before: v("div", {
				class: "row",
				children: [
					v("fieldset", {
						class: "switch",
						children: [
							v("legend", {
								class: "unseen",
								children: H("write.to")
							}),
							!i && v(ud, {
								one: t,
								to: "all",
								label: H("write.toCustomer", { name: s })
							}),
							v(ud, {
								one: t,
								to: "staff",
								label: H("write.toColleagues"),
								isOnly: i
							})
						]
					}),
					v("span", { class: "grow" }),
					o && v("span", {
						class: "small-text soft cut",
						children: H("write.unseen", { name: s })
					})
				]
			}),
			after: v(k, { children: [
				!o && v(nd, {
					shown: d,
					lines: f,
					isOpen: l
				}),
				!o && v(du, { file: m }),
				v("div", {
					class: "row",
					children: [
						v(en, {
							talk: t.talk,
							audience: a,
							low: !0
						}),
						!o && v(k, { children: [v(L, {
							bare: !0,
							low: !0,
							icon: ae,
							onClick: () => {
								_ || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: H("responses.open")
						}), v(L, {
							bare: !0,
							low: !0,
							only: H("choices.open"),
							icon: si,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						v("span", {
							class: "grow small-text soft cut",
							children: H(o ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						v(L, {
							type: "submit",
							main: !0,
							low: !0,
							class: "send",
							children: [
								o ? H("write.whisper") : p("write.send"),
								" ",
								v(c, { turn: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function ud({ one: e, to: t, label: n, isOnly: r }) {
	return v("label", { children: [
		v("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: r || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && v(z, { size: "small" }),
		v("span", {
			class: "cut",
			children: n
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var dd = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	note: "notes.title"
};
function ef({ desk: e, one: n, onList: r, onPerson: i }) {
	let { talk: a } = n, { nick: o, service: s, queue: c, phase: u, audience: d } = n.facts.value, f = U(o), p = u === "open" && d === "all", m = e.order.value.waiting.length, h = [s && l(s), c && B(c)].filter((e, t, n) => e && n.indexOf(e) === t);
	return v("section", {
		class: "sheet",
		"aria-label": H("sheet.title", { name: f }),
		children: [
			v("header", { children: [
				v(L, {
					bare: !0,
					low: !0,
					class: "back",
					"aria-label": H("sheet.back", { count: m }),
					onClick: r,
					children: [
						v(ri, { class: "back-arrow" }),
						" ",
						m || ""
					]
				}),
				v("h2", {
					class: "cut",
					dir: "auto",
					children: f
				}),
				v("span", {
					class: "soft cut grow",
					children: h.join(", ")
				}),
				p && v(as, { one: n }),
				u === "open" && v(ou, {
					one: n,
					isServing: p
				}),
				v(L, {
					low: !0,
					class: "fold",
					icon: w,
					onClick: i,
					children: H("person.title")
				})
			] }),
			n.past.value ? v(cu, {
				one: n,
				past: n.past.value
			}) : v(ut, {
				talk: a,
				tell: su,
				whisper: (e, t) => ir(e.event, t),
				original: ot,
				unread: n.fresh.value,
				children: [
					v(ur, { talk: a }),
					v(er, {
						talk: a,
						explain: t,
						nameOfWrite: ({ frame: e }) => dd[e.op] ? H(dd[e.op]) : e.op,
						onTakeBack: (e, t) => n.writeAgain(e, t),
						acts: (e) => v(nf, {
							one: n,
							entry: e
						})
					}),
					v(ti, { talk: a })
				]
			}),
			v(rf, { one: n }),
			u === "open" ? v(ld, {
				desk: e,
				one: n,
				name: f
			}) : v(iu, {
				desk: e,
				one: n,
				name: f,
				onFinish: i
			})
		]
	});
}
var tf = [
	410,
	413,
	422
];
function nf({ one: e, entry: t }) {
	let { state: n, tried: r, frame: i, refusal: a } = t;
	return i.op === "send" ? n === "refused" && !tf.includes(a?.status ?? 0) ? v(L, {
		low: !0,
		onClick: () => e.talk.sayAgain(t),
		children: H("pending.again")
	}) : n !== "sending" || r ? null : v(L, {
		bare: !0,
		low: !0,
		onClick: () => e.writeAgain(e.talk.takeBack(t), t),
		children: H("pending.back")
	}) : null;
}
function rf({ one: e }) {
	let { closesAt: t, phase: n, here: i, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - r.value) / 1e3) : 0;
	return ce.value ? n === "open" ? t ? v("p", {
		class: "notice",
		children: H("sheet.closes", { time: x(s) })
	}) : i.get(a)?.away ? v("p", {
		class: "notice quiet",
		children: [v(z, {}), H("sheet.away", { name: D(U(o)) })]
	}) : null : null : v("p", {
		class: "notice",
		role: "status",
		children: [v(ai, {}), v("span", { children: [
			v("b", { children: H("lost.since", { time: d(te.value) }) }),
			" ",
			H("lost.writeOn")
		] })]
	});
}
// src/desk/state/past.ts
var af = () => E.peek()?.token ?? "", of = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function sf(e, t) {
	let { records: n } = await nt("GET", `v1/records?through=${e}&limit=50`, { token: af() });
	return n.filter((n) => n.session !== e && of(t, n));
}
// src/desk/side/Earlier.tsx
var cf = 5;
function lf({ one: e }) {
	let t = g([]), n = g(!1), { session: r } = e;
	if (rt(() => {
		let { contact: n, identity: i } = e.facts.value;
		!S.value || !i && Object.keys(n).length === 0 || t.peek().length || sf(r, {
			contact: n,
			identity: i
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let i = n.value ? t.value : t.value.slice(0, cf);
	return v("section", { children: [
		v("h2", { children: [
			H("earlier.title"),
			" ",
			v("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		v("ul", {
			class: "past",
			children: i.map((t) => v("li", { children: v("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					v(N, { size: "small" }),
					v("span", {
						class: "cut",
						children: [l(t.service), t.disposition && C(t.disposition)].filter(Boolean).join(", ")
					}),
					v("time", {
						dateTime: t.started,
						children: m(t.started)
					})
				]
			}) }, t.session))
		}),
		i.length < t.value.length && v(L, {
			bare: !0,
			low: !0,
			onClick: () => n.value = !0,
			children: H("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var uf = ({ by: e, by_staff: t }, { talk: n }) => n.isMine(e) ? H("people.you") : n.party(e)?.nick || (t ? ii(t) : "");
function df({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, r = g(!1), i = e.draft("note"), a = n === "open" || n === "wrap-up";
	return !a && t.length === 0 ? null : v("section", { children: [
		v("h2", { children: [H("notes.title"), a && !r.value && v(L, {
			bare: !0,
			low: !0,
			icon: le,
			onClick: () => r.value = !0,
			children: H("notes.add")
		})] }),
		t.map((t) => v("p", { children: [v("span", {
			class: "text",
			dir: "auto",
			children: t.text
		}), v("span", {
			class: "small-text soft",
			children: [
				uf(t, e),
				" ",
				de(t.at)
			]
		})] }, t.seq)),
		r.value && v("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), i.value.trim() && e.talk.thread.post({
					op: "note",
					text: i.value.trim()
				}), i.value = "", r.value = !1;
			},
			children: [v("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": H("notes.text"),
				value: i.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => i.value = e.value
			}), v("div", {
				class: "row",
				children: [v(L, {
					type: "submit",
					low: !0,
					children: H("notes.save")
				}), v(L, {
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
function ep({ one: e }) {
	let { here: t, me: n } = e.facts.value, r = [...t.values()].filter(({ role: e }) => e !== "flow");
	return r.length === 0 ? null : v("section", { children: [v("h2", { children: H("people.title") }), v("ul", {
		class: "people",
		children: r.map((t) => v("li", {
			class: tp(t) ? "unseen-by-customer" : "",
			children: [
				v(cn, {
					name: t.nick ?? "",
					ours: t.party === n,
					...t.role === "bot" ? { icon: dt } : {}
				}),
				v("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? H("people.you") : U(t.nick)
				}),
				v("span", {
					class: "small-text soft",
					children: np(t, e)
				})
			]
		}, t.party))
	})] });
}
var tp = ({ audience: e = "all" }) => e !== "all";
function np(e, t) {
	return e.away ? H("people.away") : t.talk.writing.value.has(e.party) ? H("people.writes") : e.audience === "supervisors" ? H("people.watches") : tp(e) ? H("people.coaches") : e.role === "customer" ? H("people.customer") : e.party === t.facts.value.me ? H("people.youAnswer") : H(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Person.tsx
var rp = {
	email: "person.email",
	phone: "person.phone",
	name: "person.name",
	page: "person.page",
	language: "person.language"
};
function ip(e) {
	let t = e.replace(/^(customer|staff|system)\./, "");
	if (Object.hasOwn(rp, t)) return H(rp[t]);
	let n = t.replace(/[._-]+/g, " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
function ap({ one: e }) {
	let { nick: t, identity: n, contact: r, data: a } = e.facts.value, s = U(t), c = [...Object.entries(r), ...Object.entries(a)];
	return v("section", { children: [v("div", {
		class: "row who",
		children: [v(cn, {
			name: s,
			class: "big"
		}), v("div", {
			class: "grow",
			children: [v("h2", {
				dir: "auto",
				children: s
			}), v("p", {
				class: "small-text soft row",
				children: [n ? v(o, {
					size: "small",
					class: "proved"
				}) : v(w, { size: "small" }), v("span", {
					class: "cut",
					children: n ? H("person.proved", { identity: D(n) }) : H("person.said")
				})]
			})]
		})]
	}), c.length > 0 && v("dl", {
		class: "facts",
		children: c.map(([e, t]) => v("div", { children: [v("dt", { children: ip(e) }), v("dd", {
			class: e === "system.summary" ? "" : "cut",
			dir: "auto",
			title: t,
			children: /(^|\.)language$/.test(e) ? i(t) : t
		})] }, e))
	})] });
}
// src/desk/side/Side.tsx
function op({ one: e, isOpen: t, onClose: n }) {
	let { phase: r, audience: i } = e.facts.value;
	return v("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": H("person.title"),
		children: [
			v(L, {
				bare: !0,
				low: !0,
				class: "fold",
				icon: j,
				only: H("person.close"),
				onClick: n
			}),
			v(ap, { one: e }),
			v(lf, { one: e }, e.session),
			v(df, { one: e }),
			v(ep, { one: e }),
			i === "all" && v(os, {
				one: e,
				hidden: r === "done" || r === "taking"
			})
		]
	});
}
// src/desk/state/board.ts
async function sp(e, t) {
	await a(t) && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/facts.ts
var cp = {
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
function lp(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, contact: n = {}, data: r = {}, identity: i = "" } = t;
			return {
				...cp,
				service: e,
				contact: n,
				data: r,
				identity: i,
				since: t.at
			};
		}
		case "joined": return em(e, t.party, n);
		case "left": return tm(e, t);
		case "away":
		case "back": return {
			...e,
			here: im(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return nm(e, t);
		case "notice": return rm(e, t);
		case "data": return {
			...e,
			data: am(e.data, t.set, t.removed)
		};
		case "note": return {
			...e,
			notes: [...e.notes, t]
		};
		case "idle_alert": return {
			...e,
			closesAt: t.closes_at
		};
		default: return up(e, t, n);
	}
}
function up(e, t, n) {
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
		case "concluded": return t.agent === n ? dp(e, t.at) : e;
		case "stopped": return dp(e, t.at);
		default: return e;
	}
}
var dp = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
};
function em(e, t, n) {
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
function tm(e, { party: t, reason: n, at: r }) {
	let i = new Map(e.here);
	i.delete(t);
	let a = {
		...e,
		here: i
	};
	return t === e.me && n !== "closed" && e.phase === "open" ? dp(a, r) : a;
}
function nm(e, { by: t = 0, text: n, at: r, audience: i }) {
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
function rm(e, t) {
	let { by: n = 0, kind: r, nick: i, read: a = 0 } = t;
	if (r === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, a)
	} : e;
	if (r === "file") return nm(e, {
		...t,
		type: "message",
		text: t.name ?? ""
	});
	if (r !== "nick" || !i) return {
		...e,
		closesAt: null
	};
	let o = im(e.here, n, { nick: i });
	return {
		...e,
		here: o,
		nick: n === e.customer ? i : e.nick
	};
}
function im(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function am(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/conversation.ts
var om = class {
	constructor(t, n, r) {
		O(this, "session", void 0), O(this, "talk", void 0), O(this, "facts", void 0), O(this, "unread", void 0), O(this, "to", A("all")), O(this, "fresh", A(void 0)), O(this, "past", A(null)), O(this, "store", void 0), O(this, "seen", A(0)), O(this, "next", cp), this.session = t, this.store = n.store, this.talk = n.line.open(t, {
			isBegun: r,
			onEvent: (e) => {
				this.next = lp(this.next, e, n.agent);
			}
		}), this.facts = b(() => this.talk.events.value.length ? this.next : cp), e(() => {
			if (this.facts.value.phase === "done") for (let e of ["finish", "result"]) this.draft(e).value = "";
		}), this.unread = b(() => this.news().length);
	}
	draft(e) {
		return on(this.store, `session.${this.session}.draft.${e}`);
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
			ne(a) !== null && a.by === e && i.push(a.seq);
		}
		return i;
	}
}, sm = 2e3, cm = class {
	constructor() {
		O(this, "all", A([])), O(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? y.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - y.now() + sm);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, sm);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, lm = 6048e5, um = 3e4;
function dm(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > lm && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, um);
}
// src/desk/state/desk.ts
var eh = 10, th = 3e3, nh = 300, rh = class {
	constructor(t, n) {
		O(this, "agent", void 0), O(this, "line", void 0), O(this, "store", void 0), O(this, "conversations", A(new Map())), O(this, "own", A(null)), O(this, "wanted", A(null)), O(this, "board", A(null)), O(this, "trouble", A("")), O(this, "tab", void 0), O(this, "chosen", A(null)), O(this, "current", b(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), O(this, "order", void 0), O(this, "offered", new cm()), O(this, "offers", this.offered.all), O(this, "token", void 0), O(this, "since", Date.now()), O(this, "reading", void 0), O(this, "ends", []), O(this, "wantsToWrite", !1), this.agent = t.agent, this.token = n, this.store = new P("localStorage", `holdfast.desk.${t.agent}.`), this.tab = new P("sessionStorage", `holdfast.desk.${t.agent}.`), this.chosen.value = this.tab.get("chosen"), this.line = new ln(t, {
			store: this.store,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.order = el(() => dc([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(e(() => this.tab.set("chosen", this.chosen.value)), e(() => this.keepFinished(this.order.value.finished)), e(() => this.read()), e(() => {
			V.value && tt(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.line.start(), dm(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.line.stop();
	}
	time() {
		return y.now();
	}
	get isSettled() {
		return Date.now() - this.since > th;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t, it(() => {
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
	async go(e, n = "") {
		let r = {
			id: ei(),
			state: e,
			...n ? { reason: n } : {}
		};
		this.wanted.value = e;
		try {
			await et(() => nt("POST", "v1/agents/me/state", {
				token: this.token(),
				body: r
			}));
		} catch (e) {
			e instanceof h && (this.trouble.value = t(e.refusal));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), it(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.line.shut(e);
	}
	read() {
		let { value: e } = this.current;
		e && V.value && this.line.state.value === "connected" && (e.talk.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), nh));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new om(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: n, talk: r }) {
		let i = e(() => {
			let e = r.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(r.events.value.length !== 0 || e) && queueMicrotask(() => {
				i(), e && (this.trouble.value = t(e.refusal ?? {}), r.takeBack(e), r.events.value.length === 0 && this.close(n));
			});
		});
	}
	up() {
		this.since = Date.now(), this.offered.proveAgain(), sp(this.line, this.token());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), th);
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
		this.tab.set("finished", e.slice(0, eh));
		for (let t of e.slice(eh)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function ih({ desk: e }) {
	let t = g(null), n = g(!1), r = g(!1), i = g(!0), { value: a } = e.current, o = R(() => ({
		showCommands: () => t.value = t.value ? null : cs(e, o),
		showKeys: () => n.value = !0,
		showPerson: (e) => r.value = e ?? !r.value
	}), [e]), s = rr((t) => {
		e.choose(t), i.value = !1;
	}, [e]);
	return M(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), i = t.defaultPrevented || t.isComposing ? null : so(t);
			!i || i.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || i.name === "commands") && (i.name === "write" && (r.value = !1), ec(i, e, o) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), M(() => {
		r.value = !1, i.value = a === null;
	}, [a]), v(oe, {
		page: "",
		line: e.line,
		status: v(tu, { desk: e }),
		onKeys: o.showKeys,
		class: "desk",
		children: [
			v("main", {
				class: i.value ? "shows-list" : "",
				children: [
					v(cl, {
						desk: e,
						onCommands: o.showCommands,
						onOpen: s
					}),
					a ? v("div", {
						class: "panel",
						"data-phase": a.facts.value.phase,
						"data-session": a.session,
						children: [v(ef, {
							desk: e,
							one: a,
							onList: () => i.value = !0,
							onPerson: () => o.showPerson()
						}), v(op, {
							one: a,
							isOpen: r.value,
							onClose: () => r.value = !1
						})]
					}, a.session) : v(nu, { desk: e }),
					e.trouble.value && v("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, v(L, {
							bare: !0,
							low: !0,
							icon: j,
							only: H("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			t.value && v(cc, {
				all: t.value,
				customer: a?.facts.value.nick ?? "",
				onClose: () => t.value = null
			}),
			n.value && v(rc, { onClose: () => n.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ah = document.getElementById("page");
await ee(navigator.languages, se), ah && ar(v(
	// src/desk/Page.tsx
	function() {
		let e = E.value?.agent, t = R(() => E.value ? new rh(E.value, () => E.peek()?.token ?? "") : null, [e]);
		return M(() => {
			if (!t) return;
			t.start();
			let e = eo(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? v(ih, { desk: t }, e) : v(un, {});
	},
	{}
), ah);
