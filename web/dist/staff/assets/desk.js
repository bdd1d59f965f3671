import { $ as e, $t as t, A as n, At as r, B as i, Bt as a, C as o, Ct as s, D as c, Dt as l, E as u, Et as d, Ft as f, Gt as p, J as m, Jt as h, K as g, Kt as _, L as v, Lt as ee, M as te, Mt as y, Nt as ne, O as re, Ot as b, P as ie, Pt as ae, Qt as x, R as oe, Rt as se, S, St as ce, T as C, Tt as le, U as w, Ut as ue, V as T, Vt as E, W as de, Wt as et, X as D, Xt as O, Y as tt, Yt as k, Z as nt, Zt as A, _ as rt, _t as it, a as at, at as ot, b as st, bt as ct, c as lt, ct as ut, d as dt, en as j, f as en, g as tn, gt as nn, h as rn, ht as an, i as on, it as sn, j as cn, jt as ln, k as un, kt as dn, l as er, lt as M, m as tr, nn as N, nt as nr, o as rr, ot as ir, p as ar, pt as or, q as sr, qt as cr, r as P, rn as lr, rt as ur, s as dr, st as F, tn as I, tt as L, u as ei, ut as ti, v as ni, vt as ri, w as R, wt as ii, x as ai, xt as oi, y as si, yt as ci, zt as li } from "./shared.js";
// src/desk/state/focus.ts
var z = A(document.hasFocus()), ui = () => {
	z.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, ui);
document.addEventListener("visibilitychange", ui);
// src/desk/words.ts
var B = et({
	"title.calm": "Holdfast desk",
	"title.offer": "{name} is waiting",
	"title.unread": {
		one: "({count}) Holdfast desk",
		other: "({count}) Holdfast desk"
	},
	"notify.offer": "{name} is waiting for you",
	"customer.unknown": "A customer",
	"own.ready": "Ready",
	"own.notReady": "Not ready",
	"own.unsure": "{state}, not confirmed",
	"own.go": "Go ready",
	"own.rest": "Go not ready",
	"own.toggle": "Ready, or not ready",
	"own.menu": "Choose your state",
	"own.signOut": "Sign out",
	"reason.break": "Break",
	"reason.lunch": "Lunch",
	"reason.after": "After-call work",
	"reason.training": "Training",
	"sound.off": "Sound: off",
	"sound.low": "Sound: quiet",
	"sound.full": "Sound: on",
	"offer.title": "Offers",
	"offer.left": "seconds left",
	"offer.waits": "Has waited {time}.",
	"offer.before": "Was offered to {names} before.",
	"offer.afterwards": "The chat is over and has left something to do.",
	"offer.accept": "Accept",
	"offer.decline": "Not now",
	"offer.acceptWhom": "Accept {name}",
	"offer.declineWhom": "Not now, {name}",
	"list.title": "Conversations",
	"list.waiting": "Waiting for you",
	"list.answered": "Answered",
	"list.filing": "To finish",
	"list.finished": "Finished",
	"list.longest": "longest first",
	"list.newest": "newest first",
	"list.file": "the chat is over",
	"line.writes": "is writing",
	"line.taking": "on its way to you",
	"line.draft": "Draft:",
	"line.unread": {
		one: "unread message",
		other: "unread messages"
	},
	"line.now": "now",
	"line.minutes": "{minutes} m",
	"sheet.title": "Conversation with {name}",
	"sheet.back": {
		one: "Back to the list, {count} waits",
		other: "Back to the list, {count} wait"
	},
	"sheet.closes": "Nobody has written for a while. The chat closes in {time}, unless somebody writes.",
	"sheet.away": "{name} is away. What you write is there when they come back.",
	"lost.since": "No connection since {time}.",
	"lost.writeOn": "Write on: messages wait here and leave by themselves, once.",
	"pending.again": "Send again",
	"pending.back": "Take back",
	"write.to": "To whom",
	"write.toCustomer": "To {name}",
	"write.toColleagues": "To colleagues",
	"write.unseen": "{name} never sees this",
	"write.whisper": "Whisper",
	"write.whisperHint": "Write to colleagues",
	"write.how": "{key}: to colleagues",
	"write.back": "{key}: back to the customer",
	"responses.open": "Responses",
	"responses.title": "Standard responses",
	"responses.seen": "As {name} will see it",
	"responses.noFile": "Without the file",
	"responses.take": "take it",
	"responses.none": "No response is called that. Enter sends it as it stands.",
	"choices.open": "Let them choose",
	"choices.lines": "Choices, one on each line",
	"choices.drop": "Without choices",
	"transfer.go": "Transfer",
	"transfer.long": "Transfer to a queue or colleague",
	"transfer.to": "Queue or colleague",
	"transfer.kind": "To a",
	"transfer.queue": "Queue",
	"transfer.colleague": "Colleague",
	"transfer.name": "Name",
	"transfer.note": "A word for whoever takes it",
	"transfer.unknown": "There is no queue or colleague called {name}. There are: {names}.",
	"more.title": "More",
	"more.close": "End the chat, finish later",
	"more.leave": "Give it back to the queue",
	"more.leaveCoaching": "Leave this conversation",
	"done.taking": "{name} is on the way to you.",
	"done.file": "The chat is over. Choose what came of it, and it is finished.",
	"done.done": "Finished.",
	"done.as": "Finished as {result}.",
	"done.next": "Next: {name}",
	"done.close": "Take it off the desk",
	"person.title": "Person",
	"person.long": "Show who it is and what was before",
	"person.close": "Close",
	"person.proved": "Proved: signed in as {identity}",
	"person.said": "Only said, not proved",
	"person.email": "E-mail",
	"person.phone": "Phone",
	"person.name": "Name",
	"person.page": "Page",
	"person.language": "Speaks",
	"earlier.title": "Earlier",
	"earlier.all": "Show all {count}",
	"past.title": "Earlier: {service}, {day}",
	"past.back": "Back to now",
	"past.loads": "Reading that conversation",
	"notes.title": "Notes",
	"notes.add": "Add note",
	"notes.text": "Note for colleagues",
	"notes.save": "Keep the note",
	"notes.later": "Later",
	"people.title": "Who is here",
	"people.you": "You",
	"people.away": "away",
	"people.writes": "writes",
	"people.watches": "watches, unseen",
	"people.coaches": "coaches, unseen",
	"people.customer": "customer",
	"people.bot": "assistant",
	"people.youAnswer": "answer",
	"people.answers": "answers",
	"finish.title": "Finish",
	"finish.long": "Finish this conversation",
	"finish.result": "Result",
	"finish.note": "Note for the next colleague",
	"finish.go": "Finish",
	"finish.unknown": "There is no result called {name}. There are: {names}.",
	"empty.title": "No conversation is open",
	"empty.nobody": "Nobody waits",
	"empty.offer": "Take it with {key}, or with the button beside.",
	"empty.some": "No conversation is open",
	"empty.ready": "You are ready. The next conversation comes by itself, with a sound.",
	"empty.notReady": "You are not ready, so nobody is offered to you.",
	"status.room": "of {capacity} conversations",
	"status.line": {
		one: "{count} in line, since {time}",
		other: "{count} in line, longest {time}"
	},
	"status.nobody": "nobody in line",
	"status.unsent": {
		one: "{count} message waits",
		other: "{count} messages wait"
	},
	"status.try": "Try now",
	"status.mute": "No sound yet: press anything on this page",
	"trouble.close": "Close",
	"commands.title": "All commands",
	"commands.find": "Find a command or a person",
	"commands.here": "This conversation, {name}",
	"commands.self": "You",
	"commands.others": "Conversations",
	"commands.none": "Nothing is called that",
	"commands.choose": "choose",
	"commands.do": "do it",
	"keys.title": "All keys",
	"keys.accept": "Accept who is offered",
	"keys.decline": "Not now, to who is offered",
	"keys.next": "Next conversation",
	"keys.previous": "Conversation before",
	"keys.nth": "The first to ninth conversation",
	"keys.part": "From part to part of the page",
	"keys.write": "Back to writing",
	"keys.change": "{command}, {key}: press to change the key",
	"keys.press": "press keys",
	"keys.how": "Press a key in the list to change it, then the new one. Escape takes the usual one back.",
	"keys.taken": "{key} does something else already.",
	"keys.bare": "{key} alone is needed for writing. Take one with Ctrl or Alt.",
	"keys.close": "Close"
}, { de: () => a(() => import("./desk-de.js"), [], import.meta.url) }), V = (e = "") => e || B("customer.unknown"), di = 3, ea = 120, ta = [[659, 0], [880, .16]], H = A(!1), U = null;
function na() {
	if (!(U ??= typeof AudioContext > "u" ? null : new AudioContext()) || U.state === "running") return;
	let { state: e } = U;
	U.resume().then(() => {
		H.value = !1;
	}), H.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ra(e, t, n) {
	if (!U) return null;
	let r = U.createOscillator(), i = U.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect(U.destination), r.start(e), r.stop(e + .5), r;
}
function ia(e, t) {
	na();
	let n = U?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), ea); i += di) for (let [e, a] of ta) r.push(ra(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function aa(e) {
	na(), ra(U?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var W = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${dn}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, oa = {
	calm: W("#0b5f74", "#fff"),
	unread: W("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: W("#d23a2b", "#fff")
};
function sa(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== oa[e] && (n.href = oa[e]);
}
// src/desk/alarm/tabs.ts
var ca = class {
	constructor(t) {
		D(this, "isFirst", !navigator.locks), D(this, "id", e()), D(this, "looked", new Set()), D(this, "channel", void 0), D(this, "ended", new AbortController());
		let n = `holdfast.desk.${t}`, { signal: r } = this.ended;
		this.channel = typeof BroadcastChannel > "u" ? null : new BroadcastChannel(n), this.channel && (this.channel.onmessage = ({ data: e }) => this.hear(e));
		for (let e of ["focus", "blur"]) window.addEventListener(e, () => this.tell(), { signal: r });
		window.addEventListener("pagehide", () => this.tell({ looked: !1 }), { signal: r }), this.tell({ asks: !0 }), navigator.locks?.request(n, { signal: r }, () => (this.isFirst = !0, new Promise((e) => r.addEventListener("abort", () => e())))).catch(() => {});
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
}, la = 1e4, ua = new g("localStorage", "holdfast.desk."), G = {
	off: 0,
	low: .06,
	full: .25
}, K = A(ua.get("loudness") ?? "full");
function da() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function eo(e) {
	let t = new ca(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, na, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ia(r, G[K.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? to(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = O(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = k(() => [...e.conversations.value.values()].filter((t) => !z.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, 0)), s = o.peek(), c = 0, l = O(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > la && (c = Date.now(), aa(G[K.peek()])), s = n;
	}), u = O(() => {
		let [t] = e.offers.value;
		if (t) return sa("rings", B("title.offer", { name: V(t.nick) }));
		let n = o.value;
		sa(n ? "unread" : "calm", n ? B("title.unread", { count: n }) : B("title.calm"));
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
function to({ nick: e, queue: t, service: n, reservation: r }) {
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = B("notify.offer", { name: E(V(e)) });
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
], ro = new g("localStorage", "holdfast.desk."), J = A(ro.get("keys") ?? {}), Y = (e) => J.value[e] ?? q[e];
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
	return Object.hasOwn(t, e) ? B(t[e]) : e;
}
var uo = () => S.value?.reasons.length ? S.value.reasons : co;
function es({ desk: e, onCommands: t }) {
	let { value: n } = e.own, { value: i } = e.wanted, a = n?.state === "ready", o = e.line.state.value === "connected" && !i, l = `${(i ?? n?.state) === "ready" ? B("own.ready") : B("own.notReady")}${!a && n?.reason && !i ? `: ${lo(n.reason)}` : ""}`;
	return r("header", { children: [
		r("span", {
			class: "own",
			children: [r(L, {
				id: "ready",
				low: !0,
				"aria-pressed": a,
				title: B(a ? "own.rest" : "own.go"),
				onClick: () => {
					da(), e.go(a ? "not_ready" : "ready");
				},
				children: [r("span", { class: `dot ${a && o ? "on" : ""}` }), r("span", {
					class: "cut",
					children: o || !n ? r("b", { children: l }) : B("own.unsure", { state: l })
				})]
			}), r(c, {
				label: B("own.menu"),
				icon: ti,
				children: [r(L, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: B("own.ready")
				}), uo().map((t) => r(L, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						B("own.notReady"),
						": ",
						lo(t)
					]
				}, t))]
			})]
		}),
		r("span", { class: "grow" }),
		r(L, {
			bare: !0,
			low: !0,
			class: "commands",
			icon: s,
			onClick: t,
			children: [r("span", {
				class: "unseen",
				children: B("commands.title")
			}), r("kbd", { children: Y("commands") })]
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
		label: R(e),
		group: B("transfer.queue")
	})), n = e.agents.filter(({ agent: e }) => e !== w.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: ts + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(R).join(", ")].filter(Boolean).join(" · "),
		group: B("transfer.colleague")
	}));
	return [...t, ...n];
}
var is = "transfer";
function as({ one: e }) {
	let t = p(""), n = p(""), i = e.draft("transfer"), a = rs(), o = (r) => {
		let o = new FormData(r), s = String(o.get("target") ?? "").trim(), c = st(a, s) ?? a.find(({ value: e }) => e.slice(6).toLowerCase() === s.toLowerCase());
		if (a.length && !c) {
			let e = a.map(({ label: e }) => E(e)).slice(0, 8);
			n.value = B("transfer.unknown", {
				name: E(s),
				names: e.join(", ")
			});
			return;
		}
		let l = c?.value ?? `${o.get("kind")} ${s}`, u = l.startsWith(ts) ? { agent: l.slice(6) } : { queue: l.slice(6) };
		e.forget("transfer"), i.value.trim() && e.talk.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.talk.thread.post({
			op: "transfer",
			...u
		}), i.value = "", t.value = "", n.value = "", r.closest("[popover]")?.hidePopover();
	};
	return r(c, {
		id: is,
		label: B("transfer.go"),
		icon: d,
		worded: !0,
		form: !0,
		children: r("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), o(e.currentTarget);
			},
			children: [
				!S.value && r(ur, {
					label: B("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: B("transfer.queue")
					}, {
						value: "agent",
						label: B("transfer.colleague")
					}]
				}),
				r(si, {
					name: "target",
					label: B(S.value ? "transfer.to" : "transfer.name"),
					choices: a,
					text: t.value,
					onText: (e) => {
						t.value = e, n.value = "";
					},
					trouble: n.value
				}),
				r(ur, {
					label: B("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				r(L, {
					type: "submit",
					main: !0,
					children: B("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var X = "finish";
function os({ one: e, hidden: t }) {
	let { service: n, disposition: i } = e.facts.value, a = p(""), o = function(e) {
		return (S.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: C(e)
		}));
	}(n), s = e.draft("result"), c = e.draft("finish"), l = e.talk.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = st(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => E(e)).slice(0, 8);
			a.value = B("finish.unknown", {
				name: E(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.talk.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...s ? { note: s } : {}
		});
	};
	return r("section", {
		hidden: t,
		children: [r("h2", { children: B("finish.title") }), r("form", {
			id: X,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				r(si, {
					name: "disposition",
					label: B("finish.result"),
					choices: o,
					text: s.value,
					hint: i && C(i),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				r(ur, {
					label: B("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				r(L, {
					type: "submit",
					icon: F,
					disabled: l,
					children: [
						l ? li("talk.sending") : B("finish.go"),
						" ",
						r("kbd", { children: Y("finish") })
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
			label: B("transfer.long"),
			icon: d,
			key: "transfer",
			run: () => re("transfer")
		},
		a && {
			group: "here",
			label: B("write.toColleagues"),
			icon: an,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), ss();
			}(e)
		},
		(a || r === "wrap-up") && {
			group: "here",
			label: B("finish.long"),
			icon: F,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${X} [name="disposition"]`), n = document.getElementById(X)?.contains(document.activeElement);
				n ? document.querySelector(`#${X}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		a && {
			group: "here",
			label: B("more.close"),
			icon: M,
			run: () => n.talk.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: B(a ? "more.leave" : "more.leaveCoaching"),
			icon: sn,
			run: () => n.leave()
		},
		{
			group: "here",
			label: B("person.long"),
			icon: ce,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: B("done.close"),
			icon: M,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function us(e, t) {
	let [n] = e.offers.value, r = V(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: B("offer.acceptWhom", { name: r }),
			icon: F,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: B("offer.declineWhom", { name: r }),
			icon: M,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: B("own.toggle"),
			icon: ut,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...uo().map((t) => ({
			group: "self",
			label: `${B("own.notReady")}: ${lo(t)}`,
			icon: ut,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(G).filter((e) => e !== K.value).map((e) => ({
			group: "self",
			label: B(`sound.${e}`),
			icon: ot,
			run: () => function(e) {
				K.value = e, ua.set("loudness", e), aa(G[e]);
			}(e)
		})),
		{
			group: "self",
			label: B("keys.title"),
			icon: nn,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: B("own.signOut"),
			icon: ii,
			run: () => void de()
		}
	].filter((e) => e !== !1);
}
function ds(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${V(n)}${i}`,
			icon: b,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: B("keys.next"),
			icon: ti,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: B("keys.previous"),
			icon: l,
			key: "previous",
			run: t(-1)
		},
		...n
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
	let t = p(null), n = p(""), i = (e, r) => {
		if (t.value !== r || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : oo(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		n.value = a && io(r, i) ? "" : B(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return r(ni, {
		label: B("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			r("h2", { children: B("keys.title") }),
			r("dl", { children: Object.keys(q).map((e) => r("div", { children: [r("dt", { children: B(nc[e]) }), r("dd", { children: no.includes(e) ? r("kbd", { children: Y(e) }) : r("button", {
				type: "button",
				"aria-label": B("keys.change", {
					command: B(nc[e]),
					key: Y(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => t.value = null,
				children: r("kbd", { children: t.value === e ? B("keys.press") : Y(e) })
			}) })] }, e)) }),
			r("p", {
				class: "trouble",
				role: "alert",
				children: n.value
			}),
			r("div", {
				class: "row",
				children: [r("span", {
					class: "grow small-text soft",
					children: B("keys.how")
				}), r(L, {
					onClick: e,
					children: B("keys.close")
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
	let i = p(""), a = p(0), o = j(null), c = sc(e, i.value), l = ic.map((e) => ({
		group: e,
		rows: c.filter((t) => t.group === e).slice(0, i.value ? ac.found : ac.all)
	})).filter(({ rows: e }) => e.length), u = l.flatMap((e) => e.rows), d = (e) => {
		e && (n(), setTimeout(e.run));
	};
	return I(() => o.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [a.value]), r(ni, {
		label: B("commands.title"),
		class: "palette",
		onClose: n,
		children: [
			r("div", {
				class: "ask",
				children: [
					r(s, {}),
					r("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": u.length ? `command-${a.value}` : void 0,
						"aria-label": B("commands.find"),
						placeholder: B("commands.find"),
						onInput: ({ currentTarget: e }) => {
							i.value = e.value, a.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) a.value = (a.value + t + u.length) % Math.max(1, u.length);
							else if (e.key === "Enter" && !e.isComposing) d(u[a.value]);
							else return;
							e.preventDefault();
						}
					}),
					r("kbd", { children: "Esc" })
				]
			}),
			r("div", {
				id: "commands",
				ref: o,
				role: "listbox",
				"aria-label": B("commands.title"),
				class: "found",
				children: [l.map(({ group: e, rows: n }) => r("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [r("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? B("commands.here", { name: t }) : B(`commands.${e}`)
					}), n.map((e) => {
						let t = u.indexOf(e), { icon: n, key: i, label: o } = e;
						return r("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === a.value,
							onPointerMove: () => a.value = t,
							onClick: () => d(e),
							children: [
								r(n, {}),
								r("span", {
									class: "grow cut",
									dir: "auto",
									children: o
								}),
								i && r("kbd", { children: Y(i) })
							]
						}, o);
					})]
				}, e)), u.length === 0 && r("p", {
					class: "group",
					children: B("commands.none")
				})]
			}),
			r("p", {
				class: "how",
				children: [r("span", { children: [
					r("kbd", { children: "↑" }),
					" ",
					r("kbd", { children: "↓" }),
					" ",
					B("commands.choose")
				] }), r("span", { children: [
					r("kbd", { children: "Enter" }),
					" ",
					B("commands.do")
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
	return k(() => {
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
function rl({ one: e, isHere: t, brief: n, onOpen: i }) {
	let { nick: a, last: o, since: s, phase: c, customer: l } = e.facts.value, { value: u } = e.unread, d = V(a), p = e.talk.writing.value.has(l), m = t || c === "done" ? "" : e.unsent, h = m || (p ? B("line.writes") : c === "taking" ? B("line.taking") : o?.text ?? ""), g = r("span", {
		class: `last cut ${p ? "writes" : ""}`,
		dir: "auto",
		children: [m && r("b", {
			class: "draft",
			children: [B("line.draft"), " "]
		}), h]
	}), _ = s && !n ? T(s) : 0;
	return r("li", { children: r("button", {
		type: "button",
		class: `line ${n ? "brief" : `tide ${_ >= nl ? "hot" : _ >= nl * 2 / 3 ? "warm" : ""}`} ${u ? "unread" : ""} ${t ? "here" : ""}`,
		"aria-current": t ? "true" : void 0,
		"data-session": e.session,
		style: { "--t": _ / nl },
		onClick: () => i(e.session),
		children: [
			r(b, {}),
			r("span", {
				class: "name",
				children: [
					r("b", {
						class: "cut",
						dir: "auto",
						children: d
					}),
					u > 0 && r("span", {
						class: "count",
						children: [u, r("span", {
							class: "unseen",
							children: [" ", B("line.unread", { count: u })]
						})]
					}),
					n && g
				]
			}),
			r("span", {
				class: "time",
				children: s && !n ? f(_) : o && r(il, { at: o.at })
			}),
			!n && g
		]
	}) });
}
function il({ at: e }) {
	let t = Math.floor(T(e) / 60);
	return t < 1 ? r(N, { children: B("line.now") }) : t < 60 ? r(N, { children: B("line.minutes", { minutes: t }) }) : r(N, { children: ae(e, i.value) === 0 ? se(e) : ne(e, i.value) });
}
// src/desk/list/Offer.tsx
function al({ offer: e, rings: t, onAccept: n, onDecline: a }) {
	let { nick: o, service: s, queue: c, since: l, afterwards: d, agents: p = [], deadline: m, heard: h } = e, g = e.summary || e.first, _ = Date.parse(m), v = Math.max(0, Math.ceil((_ - i.value) / 1e3)), ee = V(o), te = [s && u(s), R(c)].filter((e, t, n) => e && n.indexOf(e) === t), y = p.map(ai).join(", ");
	return r("li", {
		class: `offer ${t ? "rings" : ""}`,
		"data-reservation": e.reservation,
		children: [
			r("div", {
				class: "row",
				children: [r("div", {
					class: "grow",
					children: [r("b", {
						dir: "auto",
						children: ee
					}), r("p", {
						class: "row small-text soft",
						children: [r(b, { size: "small" }), r("span", {
							class: "cut",
							children: te.join(", ")
						})]
					})]
				}), r("span", {
					class: "left",
					children: [v, r("span", {
						class: "unseen",
						children: [" ", B("offer.left")]
					})]
				})]
			}),
			g && r("p", {
				class: "first",
				dir: "auto",
				children: g
			}),
			d && r("p", {
				class: "small-text",
				children: B("offer.afterwards")
			}),
			!d && (l || y) && r("p", {
				class: "small-text soft",
				children: [
					l && B("offer.waits", { time: f(T(l)) }),
					" ",
					y && B("offer.before", { names: E(y) })
				]
			}),
			r("div", {
				class: "row",
				children: [r(L, {
					main: t,
					class: "grow",
					onClick: n,
					children: [
						B("offer.accept"),
						" ",
						t && r("kbd", { children: Y("accept") })
					]
				}), r(L, {
					onClick: a,
					children: B("offer.decline")
				})]
			}),
			r("div", {
				class: "tide",
				style: { "--t": (_ - i.value) / Math.max(1, _ - h) }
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
	let { order: i, onPointer: a, onRest: o } = ul(e), { value: s } = e.offers;
	return r("aside", {
		class: "lines",
		"aria-label": B("list.title"),
		children: [
			r("h1", {
				class: "unseen",
				children: B("list.title")
			}),
			r(es, {
				desk: e,
				onCommands: t
			}),
			r("p", {
				class: "unseen",
				role: "alert",
				children: s[0] && B("notify.offer", { name: E(V(s[0].nick)) })
			}),
			r("ul", {
				class: "offers",
				"aria-label": B("offer.title"),
				children: s.map((t, n) => r(al, {
					offer: t,
					rings: n === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			r("div", {
				class: "scroll",
				onPointerMove: a,
				onPointerLeave: o,
				onFocusIn: a,
				onFocusOut: o,
				children: Z.map((t) => (t === "waiting" || i[t].length > 0) && r(ll, {
					part: t,
					order: i,
					desk: e,
					onOpen: n
				}, t))
			})
		]
	});
}
function ll({ part: e, order: t, desk: n, onOpen: i }) {
	let a = `part-${e}`, { value: o } = n.conversations;
	return r("section", {
		"aria-labelledby": a,
		class: e,
		children: [r("h2", { children: [
			r("b", {
				id: a,
				children: B(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && r("span", { children: B(sl[e]) })
		] }), r("ul", { children: t[e].map((t) => {
			let a = o.get(t);
			return a ? r(rl, {
				one: a,
				brief: e !== "waiting",
				isHere: t === n.chosen.value,
				onOpen: i
			}, t) : null;
		}) })]
	});
}
function ul(e) {
	let t = p(!1), n = j(e.order.peek()), r = j(void 0), { value: i } = e.order;
	n.current = t.value ? tl(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return I(() => a, []), {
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
	let { value: t } = e.own, n = [...e.conversations.value.values()].reduce((e, { talk: t }) => e + t.outbox.value.filter(eu).length, 0), i = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, dl);
	return r(N, { children: [
		t && r("span", { children: [
			r("b", { children: t.busy ?? 0 }),
			" ",
			B("status.room", { capacity: t.capacity ?? 0 })
		] }),
		i.map(({ queue: e, waiting: t, longest_since: n }) => r("span", { children: [
			R(e),
			":",
			" ",
			t ? B("status.line", {
				count: t,
				time: n ? f(T(n)) : ""
			}) : B("status.nobody")
		] }, e)),
		!oe.value && r(N, { children: [n > 0 && r("span", { children: B("status.unsent", { count: n }) }), r("button", {
			type: "button",
			class: "keys",
			onClick: () => e.line.check(),
			children: B("status.try")
		})] }),
		H.value && K.value !== "off" && r("span", {
			class: "mute",
			children: B("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function nu({ desk: e }) {
	let t = e.own.value?.state === "ready", n = e.order.value.waiting[0], [i] = e.offers.value;
	return i ? r("section", {
		class: "sheet wide",
		"aria-label": B("empty.title"),
		children: r("div", {
			class: "empty",
			children: [
				r(ru, {}),
				r("h2", { children: B("title.offer", { name: E(V(i.nick)) }) }),
				r("p", { children: B("empty.offer", { key: Y("accept") }) })
			]
		})
	}) : r("section", {
		class: "sheet wide",
		"aria-label": B("empty.title"),
		children: r("div", {
			class: "empty",
			children: [
				r(ru, {}),
				r("h2", { children: B(n ? "empty.some" : "empty.nobody") }),
				r("p", { children: B(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && r(L, {
					main: !0,
					onClick: () => {
						da(), e.go("ready");
					},
					children: B("own.go")
				})
			]
		})
	});
}
var ru = () => r("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		r("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		r("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		r("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		r("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		r("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
});
// src/desk/sheet/Done.tsx
function iu({ desk: e, one: t, name: n, onFinish: i }) {
	let { phase: a, disposition: o } = t.facts.value;
	return a === "taking" ? r("p", {
		class: "done",
		children: B("done.taking", { name: E(n) })
	}) : a === "wrap-up" ? r("div", {
		class: "done row",
		children: [r("span", {
			class: "grow",
			children: B("done.file")
		}), r(L, {
			main: !0,
			class: "fold",
			onClick: i,
			children: B("finish.go")
		})]
	}) : r(au, {
		desk: e,
		disposition: o,
		session: t.session
	});
}
function au({ desk: e, disposition: t, session: n }) {
	let i = j(null);
	I(() => {
		document.activeElement === document.body && i.current?.querySelector("button")?.focus();
	}, []);
	let a = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return r("div", {
		ref: i,
		class: "done row",
		children: [
			r("span", {
				class: "grow",
				children: t ? B("done.as", { result: E(C(t)) }) : B("done.done")
			}),
			a && r(L, {
				main: !0,
				onClick: () => e.choose(a.session),
				children: B("done.next", { name: E(V(a.facts.value.nick)) })
			}),
			r(L, {
				onClick: () => e.close(n),
				children: B("done.close")
			})
		]
	});
}
// src/desk/sheet/More.tsx
function ou({ one: e, isServing: t }) {
	return r(c, {
		label: B("more.title"),
		icon: it,
		children: [t && r(L, {
			bare: !0,
			onClick: () => e.talk.thread.post({ op: "close" }),
			children: B("more.close")
		}), r(L, {
			bare: !0,
			onClick: () => e.leave(),
			children: B(t ? "more.leave" : "more.leaveCoaching")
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
		case "joined": return e.party.role === "customer" ? null : P(e, t);
		case "assigned":
		case "concluded": return e.agent === w.value?.agent ? null : P(e, t);
		case "disposition": return P({
			...e,
			code: C(e.code)
		}, t);
		default: return P(e, t);
	}
};
// src/desk/sheet/Past.tsx
function cu({ one: e, past: t }) {
	let i = p(null), a = p("");
	return I(() => (on(t.session, e.session).then((e) => i.value = e, (e) => a.value = e instanceof sr ? n(e.refusal) : String(e)), () => i.peek()?.erase()), [t.session]), r(N, { children: [r("p", {
		class: "notice quiet",
		children: [r("span", {
			class: "grow",
			children: B("past.title", {
				service: u(t.service),
				day: ne(t.started)
			})
		}), r(L, {
			low: !0,
			onClick: () => e.past.value = null,
			children: B("past.back")
		})]
	}), i.value ? r(lt, {
		talk: i.value,
		tell: su,
		whisper: (e, t) => rr(e.event, t)
	}) : r("p", {
		class: "roll waits",
		role: "status",
		children: a.value || B("past.loads")
	})] });
}
// src/desk/responses/Attached.tsx
var lu = (e) => JSON.parse(e);
function uu({ name: e }) {
	return r("p", {
		class: "row grow",
		children: [r(or, {}), r("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function du({ file: e }) {
	return e.value ? r("div", {
		class: "row attached",
		children: [r(uu, { name: lu(e.value)[1] }), r(L, {
			bare: !0,
			low: !0,
			only: B("responses.noFile"),
			icon: M,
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
	let i = td(e.value, t.value);
	return !i && !n.value ? null : r("div", {
		class: "beside",
		children: [e.value && i ? r(en, { content: i }) : r("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": B("choices.lines"),
			placeholder: B("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), r(L, {
			bare: !0,
			low: !0,
			only: B("choices.drop"),
			icon: M,
			onClick: () => {
				e.value = "", t.value = "", n.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var $ = "responses";
function rd({ finder: e, customer: t, onTake: n }) {
	let i = j(null), a = e.found.value, o = e.at.value;
	if (I(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return r("div", {
		class: "responses",
		children: [r("div", {
			id: $,
			ref: i,
			role: "listbox",
			"aria-label": B("responses.title"),
			class: "found",
			children: [a.map((t, i) => r("div", {
				id: `${$}-${i}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": i === o,
				onPointerMove: () => e.at.value = i,
				onPointerDown: (e) => e.preventDefault(),
				onClick: n,
				children: [r("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), r("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && r("p", {
				class: "soft",
				children: B("responses.none")
			})]
		}), s && r(id, {
			one: s,
			customer: t
		})]
	});
}
function id({ one: { text: e, content: t, file: n }, customer: i }) {
	return r("div", {
		class: "preview",
		children: [
			r("p", {
				class: "small-text soft",
				children: B("responses.seen", { name: i })
			}),
			r("div", {
				class: "message mine last",
				children: r("div", {
					class: "what",
					children: [
						r("p", {
							class: "text",
							dir: "auto",
							children: t ? ar(e, t) : e
						}),
						t && r(en, { content: t }),
						n && r(uu, { name: n })
					]
				})
			}),
			r("p", {
				class: "small-text soft how",
				children: [
					r("kbd", { children: "↑" }),
					" ",
					r("kbd", { children: "↓" }),
					" ",
					B("commands.choose"),
					" ",
					r("kbd", { children: "Enter" }),
					" ",
					B("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var ad = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, od = (e, t) => e.replace(/\/[^\n/]*$/, () => t), sd = class {
	constructor(e) {
		D(this, "found", A(null)), D(this, "at", A(0)), D(this, "session", void 0), D(this, "typed", null), D(this, "answer", Promise.resolve()), this.session = e;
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
		let t = `v1/responses?session=${this.session}&q=${encodeURIComponent(e)}`, { responses: n } = await m("GET", t, { token: w.peek()?.token ?? "" }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = n);
	}
};
// src/desk/responses/search.ts
function cd(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = x(() => new sd(e), [e]), o = i ? ad(t.value) : null;
	return I(() => a.look(o), [a, o]), x(() => {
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
				else if (rt(n)) e ? o = !0 : s();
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
	let { audience: i } = t.facts.value, a = i !== "all", o = a ? "staff" : t.to.value, s = o === "staff", c = E(n), l = p(!1), u = t.draft(o), [d, f, m] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: h, take: g, onKey: _ } = cd(t.session, {
		text: u,
		shown: d,
		file: m,
		isOn: !s
	}), v = h.found.value;
	return r("div", {
		class: "writes",
		children: [v && r(rd, {
			finder: h,
			customer: c,
			onTake: () => void g()
		}), r(tn, {
			id: "write",
			class: s ? "whispers" : "",
			draft: u,
			onKey: _,
			list: v?.length ? {
				id: $,
				row: `${$}-${h.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: s ? B("write.whisperHint", { name: c }) : li("write.hint"),
			onSend: (e) => {
				t.fresh.value = void 0;
				let n = s ? void 0 : td(d.value, f.value);
				t.talk.say(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || ar(e, t) !== e ? e : `${e}
${tr(t.items.map(({ title: e = "" }) => e))}`;
				}(e, n), {
					audience: o,
					...n ? { content: n } : {}
				}), s || (m.value && t.talk.files?.addOfResponse(...lu(m.value)), m.value = "", d.value = "", f.value = "", l.value = !1);
			},
			onTyping: (n) => {
				s || e.line.send({
					op: "typing",
					session: t.session,
					on: n
				});
			},
			before: r("div", {
				class: "row",
				children: [
					r("fieldset", {
						class: "switch",
						children: [
							r("legend", {
								class: "unseen",
								children: B("write.to")
							}),
							!a && r(ud, {
								one: t,
								to: "all",
								label: B("write.toCustomer", { name: c })
							}),
							r(ud, {
								one: t,
								to: "staff",
								label: B("write.toColleagues"),
								isOnly: a
							})
						]
					}),
					r("span", { class: "grow" }),
					s && r("span", {
						class: "small-text soft cut",
						children: B("write.unseen", { name: c })
					})
				]
			}),
			after: r(N, { children: [
				!s && r(nd, {
					shown: d,
					lines: f,
					isOpen: l
				}),
				!s && r(du, { file: m }),
				r("div", {
					class: "row",
					children: [
						r(dt, {
							talk: t.talk,
							audience: o,
							low: !0
						}),
						!s && r(N, { children: [r(L, {
							bare: !0,
							low: !0,
							icon: le,
							onClick: () => {
								v || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: B("responses.open")
						}), r(L, {
							bare: !0,
							low: !0,
							only: B("choices.open"),
							icon: nn,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						r("span", {
							class: "grow small-text soft cut",
							children: B(s ? "write.back" : "write.how", { key: Y("whisper") })
						}),
						r(L, {
							type: "submit",
							main: !0,
							low: !0,
							class: "send",
							children: [
								s ? B("write.whisper") : li("write.send"),
								" ",
								r(ii, { turn: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function ud({ one: e, to: t, label: n, isOnly: i }) {
	return r("label", { children: [
		r("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: i || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && r(an, { size: "small" }),
		r("span", {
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
function ef({ desk: e, one: t, onList: i, onPerson: a }) {
	let { talk: o } = t, { nick: s, service: c, queue: l, phase: d, audience: f } = t.facts.value, p = V(s), m = d === "open" && f === "all", h = e.order.value.waiting.length, g = [c && u(c), l && R(l)].filter((e, t, n) => e && n.indexOf(e) === t);
	return r("section", {
		class: "sheet",
		"aria-label": B("sheet.title", { name: p }),
		children: [
			r("header", { children: [
				r(L, {
					bare: !0,
					low: !0,
					class: "back",
					"aria-label": B("sheet.back", { count: h }),
					onClick: i,
					children: [
						r(oi, { class: "back-arrow" }),
						" ",
						h || ""
					]
				}),
				r("h2", {
					class: "cut",
					dir: "auto",
					children: p
				}),
				r("span", {
					class: "soft cut grow",
					children: g.join(", ")
				}),
				m && r(as, { one: t }),
				d === "open" && r(ou, {
					one: t,
					isServing: m
				}),
				r(L, {
					low: !0,
					class: "fold",
					icon: ce,
					onClick: a,
					children: B("person.title")
				})
			] }),
			t.past.value ? r(cu, {
				one: t,
				past: t.past.value
			}) : r(lt, {
				talk: o,
				tell: su,
				whisper: (e, t) => rr(e.event, t),
				original: at,
				unread: t.fresh.value,
				children: [
					r(dr, { talk: o }),
					r(er, {
						talk: o,
						explain: n,
						nameOfWrite: ({ frame: e }) => dd[e.op] ? B(dd[e.op]) : e.op,
						onTakeBack: (e, n) => t.writeAgain(e, n),
						acts: (e) => r(nf, {
							one: t,
							entry: e
						})
					}),
					r(ei, { talk: o })
				]
			}),
			r(rf, { one: t }),
			d === "open" ? r(ld, {
				desk: e,
				one: t,
				name: p
			}) : r(iu, {
				desk: e,
				one: t,
				name: p,
				onFinish: a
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
	let { state: n, tried: i, frame: a, refusal: o } = t;
	return a.op === "send" ? n === "refused" && !tf.includes(o?.status ?? 0) ? r(L, {
		low: !0,
		onClick: () => e.talk.sayAgain(t),
		children: B("pending.again")
	}) : n !== "sending" || i ? null : r(L, {
		bare: !0,
		low: !0,
		onClick: () => e.writeAgain(e.talk.takeBack(t), t),
		children: B("pending.back")
	}) : null;
}
function rf({ one: e }) {
	let { closesAt: t, phase: n, here: a, customer: o, nick: s } = e.facts.value, c = t ? Math.max(0, (Date.parse(t) - i.value) / 1e3) : 0;
	return oe.value ? n === "open" ? t ? r("p", {
		class: "notice",
		children: B("sheet.closes", { time: f(c) })
	}) : a.get(o)?.away ? r("p", {
		class: "notice quiet",
		children: [r(an, {}), B("sheet.away", { name: E(V(s)) })]
	}) : null : null : r("p", {
		class: "notice",
		role: "status",
		children: [r(ri, {}), r("span", { children: [
			r("b", { children: B("lost.since", { time: y(v.value) }) }),
			" ",
			B("lost.writeOn")
		] })]
	});
}
// src/desk/state/past.ts
var af = () => w.peek()?.token ?? "", of = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function sf(e, t) {
	let { records: n } = await m("GET", `v1/records?through=${e}&limit=50`, { token: af() });
	return n.filter((n) => n.session !== e && of(t, n));
}
// src/desk/side/Earlier.tsx
var cf = 5;
function lf({ one: e }) {
	let t = p([]), n = p(!1), { session: i } = e;
	if (_(() => {
		let { contact: n, identity: r } = e.facts.value;
		!S.value || !r && Object.keys(n).length === 0 || t.peek().length || sf(i, {
			contact: n,
			identity: r
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let a = n.value ? t.value : t.value.slice(0, cf);
	return r("section", { children: [
		r("h2", { children: [
			B("earlier.title"),
			" ",
			r("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		r("ul", {
			class: "past",
			children: a.map((t) => r("li", { children: r("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					r(b, { size: "small" }),
					r("span", {
						class: "cut",
						children: [u(t.service), t.disposition && C(t.disposition)].filter(Boolean).join(", ")
					}),
					r("time", {
						dateTime: t.started,
						children: ne(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < t.value.length && r(L, {
			bare: !0,
			low: !0,
			onClick: () => n.value = !0,
			children: B("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var uf = ({ by: e, by_staff: t }, { talk: n }) => n.isMine(e) ? B("people.you") : n.party(e)?.nick || (t ? ai(t) : "");
function df({ one: e }) {
	let { notes: t, phase: n } = e.facts.value, i = p(!1), a = e.draft("note"), o = n === "open" || n === "wrap-up";
	return !o && t.length === 0 ? null : r("section", { children: [
		r("h2", { children: [B("notes.title"), o && !i.value && r(L, {
			bare: !0,
			low: !0,
			icon: ci,
			onClick: () => i.value = !0,
			children: B("notes.add")
		})] }),
		t.map((t) => r("p", { children: [r("span", {
			class: "text",
			dir: "auto",
			children: t.text
		}), r("span", {
			class: "small-text soft",
			children: [
				uf(t, e),
				" ",
				se(t.at)
			]
		})] }, t.seq)),
		i.value && r("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), a.value.trim() && e.talk.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [r("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": B("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), r("div", {
				class: "row",
				children: [r(L, {
					type: "submit",
					low: !0,
					children: B("notes.save")
				}), r(L, {
					bare: !0,
					low: !0,
					onClick: () => i.value = !1,
					children: B("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function ep({ one: e }) {
	let { here: t, me: n } = e.facts.value, i = [...t.values()].filter(({ role: e }) => e !== "flow");
	return i.length === 0 ? null : r("section", { children: [r("h2", { children: B("people.title") }), r("ul", {
		class: "people",
		children: i.map((t) => r("li", {
			class: tp(t) ? "unseen-by-customer" : "",
			children: [
				r(nr, {
					name: t.nick ?? "",
					ours: t.party === n,
					...t.role === "bot" ? { icon: ir } : {}
				}),
				r("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === n ? B("people.you") : V(t.nick)
				}),
				r("span", {
					class: "small-text soft",
					children: np(t, e)
				})
			]
		}, t.party))
	})] });
}
var tp = ({ audience: e = "all" }) => e !== "all";
function np(e, t) {
	return e.away ? B("people.away") : t.talk.writing.value.has(e.party) ? B("people.writes") : e.audience === "supervisors" ? B("people.watches") : tp(e) ? B("people.coaches") : e.role === "customer" ? B("people.customer") : e.party === t.facts.value.me ? B("people.youAnswer") : B(e.role === "bot" ? "people.bot" : "people.answers");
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
	if (Object.hasOwn(rp, t)) return B(rp[t]);
	let n = t.replace(/[._-]+/g, " ").trim();
	return n.charAt(0).toLocaleUpperCase() + n.slice(1);
}
function ap({ one: e }) {
	let { nick: t, identity: n, contact: i, data: a } = e.facts.value, o = V(t), s = [...Object.entries(i), ...Object.entries(a)];
	return r("section", { children: [r("div", {
		class: "row who",
		children: [r(nr, {
			name: o,
			class: "big"
		}), r("div", {
			class: "grow",
			children: [r("h2", {
				dir: "auto",
				children: o
			}), r("p", {
				class: "small-text soft row",
				children: [n ? r(ct, {
					size: "small",
					class: "proved"
				}) : r(ce, { size: "small" }), r("span", {
					class: "cut",
					children: n ? B("person.proved", { identity: E(n) }) : B("person.said")
				})]
			})]
		})]
	}), s.length > 0 && r("dl", {
		class: "facts",
		children: s.map(([e, t]) => r("div", { children: [r("dt", { children: ip(e) }), r("dd", {
			class: e === "system.summary" ? "" : "cut",
			dir: "auto",
			title: t,
			children: /(^|\.)language$/.test(e) ? ee(t) : t
		})] }, e))
	})] });
}
// src/desk/side/Side.tsx
function op({ one: e, isOpen: t, onClose: n }) {
	let { phase: i, audience: a } = e.facts.value;
	return r("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": B("person.title"),
		children: [
			r(L, {
				bare: !0,
				low: !0,
				class: "fold",
				icon: M,
				only: B("person.close"),
				onClick: n
			}),
			r(ap, { one: e }),
			r(lf, { one: e }, e.session),
			r(df, { one: e }),
			r(ep, { one: e }),
			a === "all" && r(os, {
				one: e,
				hidden: i === "done" || i === "taking"
			})
		]
	});
}
// src/desk/state/board.ts
async function sp(e, t) {
	await o(t) && e.send({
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
	constructor(e, t, n) {
		D(this, "session", void 0), D(this, "talk", void 0), D(this, "facts", void 0), D(this, "unread", void 0), D(this, "to", A("all")), D(this, "fresh", A(void 0)), D(this, "past", A(null)), D(this, "store", void 0), D(this, "seen", A(0)), D(this, "next", cp), this.session = e, this.store = t.store, this.talk = t.line.open(e, {
			isBegun: n,
			onEvent: (e) => {
				this.next = lp(this.next, e, t.agent);
			}
		}), this.facts = k(() => this.talk.events.value.length ? this.next : cp), O(() => {
			if (this.facts.value.phase === "done") for (let e of ["finish", "result"]) this.draft(e).value = "";
		}), this.unread = k(() => this.news().length);
	}
	draft(e) {
		return rn(this.store, `session.${this.session}.draft.${e}`);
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
}, sm = 2e3, cm = class {
	constructor() {
		D(this, "all", A([])), D(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? nt.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - nt.now() + sm);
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
	constructor(e, t) {
		D(this, "agent", void 0), D(this, "line", void 0), D(this, "store", void 0), D(this, "conversations", A(new Map())), D(this, "own", A(null)), D(this, "wanted", A(null)), D(this, "board", A(null)), D(this, "trouble", A("")), D(this, "tab", void 0), D(this, "chosen", A(null)), D(this, "current", k(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), D(this, "order", void 0), D(this, "offered", new cm()), D(this, "offers", this.offered.all), D(this, "token", void 0), D(this, "since", Date.now()), D(this, "reading", void 0), D(this, "ends", []), D(this, "wantsToWrite", !1), this.agent = e.agent, this.token = t, this.store = new g("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new g("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = this.tab.get("chosen"), this.line = new cn(e, {
			store: this.store,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.order = el(() => dc([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(O(() => this.tab.set("chosen", this.chosen.value)), O(() => this.keepFinished(this.order.value.finished)), O(() => this.read()), O(() => {
			z.value && cr(() => this.current.value?.unread.value && this.current.value.open());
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
		return nt.now();
	}
	get isSettled() {
		return Date.now() - this.since > th;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t, h(() => {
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
	async go(t, r = "") {
		let i = {
			id: e(),
			state: t,
			...r ? { reason: r } : {}
		};
		this.wanted.value = t;
		try {
			await tt(() => m("POST", "v1/agents/me/state", {
				token: this.token(),
				body: i
			}));
		} catch (e) {
			e instanceof sr && (this.trouble.value = n(e.refusal));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), h(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.line.shut(e);
	}
	read() {
		let { value: e } = this.current;
		e && z.value && this.line.state.value === "connected" && (e.talk.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), nh));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new om(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, talk: t }) {
		let r = O(() => {
			let i = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || i) && queueMicrotask(() => {
				r(), i && (this.trouble.value = n(i.refusal ?? {}), t.takeBack(i), t.events.value.length === 0 && this.close(e));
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
	let n = p(null), i = p(!1), a = p(!1), o = p(!0), { value: s } = e.current, c = x(() => ({
		showCommands: () => n.value = n.value ? null : cs(e, c),
		showKeys: () => i.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), l = t((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return I(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : so(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), ec(r, e, c) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), I(() => {
		a.value = !1, o.value = s === null;
	}, [s]), r(ie, {
		page: "",
		line: e.line,
		status: r(tu, { desk: e }),
		onKeys: c.showKeys,
		class: "desk",
		children: [
			r("main", {
				class: o.value ? "shows-list" : "",
				children: [
					r(cl, {
						desk: e,
						onCommands: c.showCommands,
						onOpen: l
					}),
					s ? r("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [r(ef, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => c.showPerson()
						}), r(op, {
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : r(nu, { desk: e }),
					e.trouble.value && r("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, r(L, {
							bare: !0,
							low: !0,
							icon: M,
							only: B("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			n.value && r(cc, {
				all: n.value,
				customer: s?.facts.value.nick ?? "",
				onClose: () => n.value = null
			}),
			i.value && r(rc, { onClose: () => i.value = !1 })
		]
	});
}
// src/desk/main.tsx
var ah = document.getElementById("page");
await ue(navigator.languages, ln), ah && lr(r(
	// src/desk/Page.tsx
	function() {
		let e = w.value?.agent, t = x(() => w.value ? new rh(w.value, () => w.peek()?.token ?? "") : null, [e]);
		return I(() => {
			if (!t) return;
			t.start();
			let e = eo(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? r(ih, { desk: t }, e) : r(un, {});
	},
	{}
), ah);
