import { A as e, At as t, B as n, Dt as r, E as i, Gt as a, H as o, I as s, Mn as c, Nn as l, On as u, Ot as d, P as f, Pn as p, Pt as m, Qt as h, R as g, Rn as ee, S as te, St as ne, U as re, Vn as ie, Vt as _, W as ae, Z as oe, _n as se, b as v, bn as ce, fn as y, h as le, hn as ue, jn as b, k as x, kt as S, ln as de, lt as et, mt as tt, ot as nt, pn as rt, rn as C, st as it, tn as at, wn as w, wt as T, x as E, xn as D, xt as ot, yn as st, z as ct, zn as O } from "./shared.js";
import { A as k, D as A, E as lt, b as ut, d as dt, f as j, h as en, l as tn, o as nn, p as rn, s as an, u as M } from "./talk.js";
// src/channels/Badge.tsx
var on = new Map([
	["whatsapp", nt],
	["twilio", tt],
	["smpp", tt],
	["telegram", it],
	["instagram", g]
]);
function sn({ channel: e, ...t }) {
	let n = e ? on.get(r(e)?.kind) ?? s : ne;
	return T(n, { ...t });
}
function cn({ channel: e, bare: t }) {
	if (!e) return null;
	let n = d(e);
	return T("span", {
		class: "channel-badge",
		title: n,
		children: [!t && T(sn, {
			channel: e,
			size: "small"
		}), T("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/composer/fallback.ts
var N = (e) => e.filter((e) => e?.trim()).join("\n");
function P(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return ln(t, n) ? null : {
			kind: "menu",
			text: N([k(e, t), dn(t.items)])
		};
		case "cards": return un(t, n) ? null : {
			kind: "cards",
			text: er(k(e, t), t)
		};
		case "link": return n.link && r.url ? null : F(e, r);
		case "media": return r.file || tr(r.url) && n.files.length > 0 ? null : F(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function ln({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function un({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function dn(e, t = 1) {
	return N(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function er(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, N([
			e,
			t,
			r,
			...o,
			dn(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function F(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: N([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var tr = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), I = {
	"status.sending": "Sending",
	"status.retrying": "Not sent yet, retrying",
	"status.sent": "Sent",
	"status.delivered": "Delivered",
	"status.read": "Read",
	"status.skipped": "Not sent",
	"status.failed": "Failed",
	"status.duplicated": "Possibly sent twice",
	"status.fallback": "Simplified for this channel",
	"status.final": "This channel does not report delivery or reading, so Sent is the final status.",
	"status.code": "Provider code: {code}",
	"status.resend": "Resend",
	"reason.unavailable": "The provider is unavailable.",
	"reason.rate_limited": "The provider's rate limit was reached.",
	"reason.credentials": "The provider rejected our account. Tell an administrator.",
	"reason.timeout": "The provider did not respond, so the message may have arrived.",
	"reason.reply_window_closed": "The reply window was closed.",
	"reason.quota_exceeded": "No messages were left until the customer writes again.",
	"reason.opted_out": "The customer has opted out.",
	"reason.unreachable": "The customer cannot be reached at this address.",
	"reason.unsupported": "The channel cannot carry this content.",
	"reason.template": "The provider rejected the template or its values.",
	"reason.rejected": "The provider rejected the message.",
	"reason.expired": "It could not be sent in time.",
	"reason.unconfigured": "The channel is no longer configured.",
	"reason.automatic_limit": "The hourly limit of automatic messages was reached.",
	"reason.cancelled": "It was no longer needed.",
	"message.edited": "Edited",
	"message.unsent": "The customer unsent this message",
	"message.retracted": "Retracted",
	"message.retract": "Retract",
	"message.retractSure": "Retract this message?",
	"message.reply": "Reply with a quote",
	"message.reaction": "Reaction:",
	"message.template": "Template: {name}",
	"message.fromApp": "Sent from the {app} app",
	"message.fromOtherApp": "Sent from another app",
	"quote.label": "In reply to",
	"quote.missing": "An earlier message",
	"quote.drop": "Remove the quote",
	"file.unnamed": "File",
	"file.pending": "Receiving the file",
	"file.failed.unavailable": "The file could not be downloaded. Ask the customer to send it again.",
	"file.failed.too_large": "The file is too large and was not stored.",
	"file.failed.type": "Files of this type are not accepted.",
	"file.failed.infected": "The virus scanner rejected the file.",
	"file.failed.not_allowed": "This conversation accepts no more files.",
	"file.unplayable": "This browser cannot play the recording. Download it to listen.",
	"event.optedOut": "The customer opted out of messages on this channel",
	"event.optedIn": "The customer accepts messages again",
	"event.emailed": "Unread messages were emailed to the customer",
	"event.emailFailed": "Unread messages could not be emailed to the customer",
	"window.days": "{count} days left to reply",
	"window.hours": "{count} h left to reply",
	"window.minutes": "{count} min left to reply",
	"window.quota": "{left} of {limit} messages left",
	"closed.window": "The reply window is closed.",
	"closed.quota": "No messages are left.",
	"closed.optedOut": "The customer has opted out. Nothing can be sent on this channel until they opt in again.",
	"closed.useTemplate": "Until the customer writes, you can only send a template. Your draft is kept.",
	"closed.wait": "You can reply when the customer writes again. Your draft is kept.",
	"sms.segments": {
		one: "{count} SMS segment",
		other: "{count} SMS segments"
	},
	"sms.ucs2": "{character} forces UCS-2, which has shorter segments",
	"fallback.menu": "This channel shows the choices as a numbered menu:",
	"fallback.cards": "This channel sends the cards one by one:",
	"fallback.link": "This channel shows the link as text:",
	"fallback.form": "This channel has no forms, and sends only the text:",
	"fallback.file": "This channel sends the file as a link.",
	"template.open": "Template",
	"template.choose": "Choose a template",
	"template.title": "Send a template",
	"template.value": "Value {number}",
	"template.preview": "Preview",
	"template.send": "Send template",
	"new.title": "New message",
	"new.channel": "Channel",
	"new.phone": "Phone number",
	"new.address": "Address",
	"new.name": "Customer's name",
	"new.optional": "optional",
	"new.kind": "Send",
	"new.text": "Text",
	"new.message": "Message",
	"new.needsWindow": "This channel accepts text only if the customer has written recently.",
	"new.send": "Send",
	"new.open": "This customer already has an open conversation on this channel.",
	"new.blocked": "This customer is blocked. Unblock them first.",
	"block.open": "Block",
	"block.title": "Block {name}?",
	"block.channel": "This ends the conversation. New messages from this address are dropped until the block expires.",
	"block.web": "This ends the conversation. New chats of this contact close at once until the block expires.",
	"block.for": "Duration",
	"block.days": {
		one: "{count} day",
		other: "{count} days"
	},
	"block.until": "Blocked until {time}",
	"block.lift": "Unblock"
}, L = ce(I, { de: () => st(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function nr(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var rr = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, R = /[\f^{}\\[~\]|€]/, ir = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ar(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !rr.test(e) && !R.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => R.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ir(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var z = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function or({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return T("div", {
		class: "channel-notice",
		role: "status",
		children: [
			T(n ? ot : o, {}),
			T("p", { children: n ? L("closed.optedOut") : T(O, { children: [
				T("b", { children: L(`closed.${e}`) }),
				" ",
				L(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && T(x, {
				small: !0,
				onClick: t,
				children: L("template.choose")
			})
		]
	});
}
function sr({ channel: e, text: t, content: n }) {
	let { window: r, quota: a, kind: o, capabilities: s } = e, c = r?.closes_at, l = c && function(e, t) {
		let n = Math.floor((Date.parse(e) - t) / 6e4);
		return n >= 2880 ? {
			unit: "days",
			count: Math.floor(n / 1440)
		} : n >= 60 ? {
			unit: "hours",
			count: Math.floor(n / 60)
		} : {
			unit: "minutes",
			count: Math.max(1, n)
		};
	}(c, i.value);
	return T("p", {
		class: "channel-status",
		children: [
			c && l && T("span", {
				class: l.unit === "minutes" ? "running-out" : "",
				title: y(c),
				children: L(`window.${l.unit}`, { count: l.count })
			}),
			a && T("span", {
				class: a.left <= 1 ? "running-out" : "",
				children: L("window.quota", a)
			}),
			z(o) && T(B, { text: (s && P(t, n, s)?.text) ?? t })
		]
	});
}
function B({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = ar(e.trim());
	return T(O, { children: [T("span", { children: L("sms.segments", { count: t }) }), n && T("span", { children: L("sms.ucs2", { character: D(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function cr({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && P(t, n, e);
	return T(O, { children: [i && T("figure", {
		class: "channel-preview",
		children: [T("figcaption", { children: L(`fallback.${i.kind}`) }), T("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
		})]
	}), r && e?.files.length === 0 && T("p", {
		class: "channel-status",
		children: L("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var V = /\{\{\s*(\d+)\s*\}\}/g, lr = (e) => Math.max(0, ...Array.from(e.matchAll(V), ([, e]) => Number(e))), ur = (e, t) => e.replace(V, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), H = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function U({ templates: t }) {
	let n = w(""), r = w({}), i = t.find((e) => e.key === n.value) ?? t[0];
	if (!i) return null;
	let a = (e) => `${i.key} ${e}`, o = i.values.map((e, t) => r.value[a(t)] ?? e);
	return T(O, { children: [
		T(e, {
			name: "template",
			label: L("template.open"),
			value: i.key,
			choices: t.map((e) => ({
				value: e.key,
				label: `${C(e.key)} (${rt(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => n.value = e.value
		}),
		o.map((t, n) => T(e, {
			name: "value",
			label: L("template.value", { number: n + 1 }),
			value: t,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => r.value = {
				...r.value,
				[a(n)]: e.value
			}
		}, a(n))),
		T("figure", {
			class: "channel-preview",
			children: [T("figcaption", { children: L("template.preview") }), T("p", {
				dir: "auto",
				children: ur(i.text, o)
			})]
		})
	] });
}
function dr({ templates: e, onSend: t, onClose: n }) {
	return T(A, {
		title: L("template.title"),
		action: L("template.send"),
		onSubmit: (e) => {
			t(H(e)), n();
		},
		onClose: n,
		children: T(U, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var ei = [
	1,
	7,
	30,
	90,
	365
], ti = 7;
function ni({ session: e, name: t, isOnChannel: n, revision: r }) {
	let i = { session: e }, o = E(() => _("GET /v1/sessions/{session}/block", { path: i }), e, r), s = w(!1), { busy: c, error: l, run: u } = v(), d = (e) => u(async () => {
		let t = await e();
		o.cancel(), o.data.value = t, s.value = !1;
	}), p = (e) => () => {
		l.value = "", s.value = e;
	}, m = (e) => d(() => a("PUT /v1/sessions/{session}/block", {
		path: i,
		body: { for: `${e.get("days")}d` }
	})), h = () => d(() => a("DELETE /v1/sessions/{session}/block", { path: i }));
	if (!o.data.value) return null;
	let { until: g } = o.data.value;
	return T(O, { children: [T("div", {
		class: g ? "block-control blocked" : "block-control",
		children: [g && T("span", {
			class: "grow",
			title: y(g),
			children: L("block.until", { time: de(g) })
		}), T(x, {
			small: !0,
			...g ? {} : { icon: f },
			onClick: g ? h : p(!0),
			children: L(g ? "block.lift" : "block.open")
		})]
	}), s.value ? T(A, {
		title: L("block.title", { name: D(t) }),
		action: L("block.open"),
		disabled: c.value,
		error: l.value,
		onSubmit: m,
		onClose: p(!1),
		children: [T("p", { children: L(n ? "block.channel" : "block.web") }), T(ri, {})]
	}) : T(lt, { text: l.value })] });
}
function ri() {
	let t = w(String(ti));
	return T(e, {
		name: "days",
		label: L("block.for"),
		value: t.value,
		choices: ei.map((e) => ({
			value: String(e),
			label: L("block.days", { count: e })
		})),
		onChange: ({ currentTarget: e }) => t.value = e.value
	});
}
// src/channels/contact/recipient.ts
var W = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, G = (e = [], t) => e.filter((e) => e.can_start || W(e, t));
function K(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return W(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var q = ({ kind: e }) => e === "whatsapp" || z(e), ii = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => q(e) && K(e, t)) ?? e.find((e) => W(e, t)) ?? e.find(q) ?? e[0];
// src/channels/contact/NewMessage.tsx
function ai({ recipient: e, onOpen: n }) {
	return !t() || G(S.value?.channels, e).length === 0 ? null : T(x, {
		small: !0,
		icon: s,
		onClick: () => n(e),
		children: L("new.title")
	});
}
function oi(e) {
	return e.code === "session_open" ? L("new.open") : e.code === "not_allowed" && e.field === "to" ? L("new.blocked") : te(e);
}
function si({ recipient: t, onStarted: n, onClose: r }) {
	let { busy: i, error: a, run: o } = v(oi), s = G(S.value?.channels, t), c = w(""), l = w({}), u = w(t.name === "Customer" ? "" : t.name), f = w(""), m = p({
		body: "",
		key: ""
	}), h = s.find((e) => e.channel === c.value) ?? ii(s, t);
	return h ? T(A, {
		title: L("new.title"),
		action: L("new.send"),
		disabled: i.value,
		error: a.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? H(e) : { text: f.value.trim() }, i = {
				channel: h.channel,
				to: String(e.get("to")),
				nick: u.value.trim(),
				...t
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: at()
			}), await o(async () => {
				let { session: e } = await _("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				r(), n(e);
			});
		},
		onClose: r,
		children: [
			T(e, {
				label: L("new.channel"),
				value: h.channel,
				choices: s.map((e) => ({
					value: e.channel,
					label: d(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					c.value = e.value, a.value = "";
				}
			}),
			T(e, {
				name: "to",
				label: L(q(h) ? "new.phone" : "new.address"),
				value: l.value[h.channel] ?? K(h, t),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = {
					...l.value,
					[h.channel]: e.value
				}
			}),
			T(e, {
				label: L("new.name"),
				hint: L("new.optional"),
				value: u.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			}),
			T(li, {
				channel: h,
				name: u.value.trim(),
				text: f.value,
				onText: (e) => f.value = e
			}, h.channel)
		]
	}) : null;
}
var ci = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: lr(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function li({ channel: t, name: n, text: r, onText: i }) {
	let a = t.templates.length > 0, o = w(a && t.has_window);
	return T(O, { children: [a && T("fieldset", {
		class: "switch first-message",
		children: [T("legend", {
			class: "unseen",
			children: L("new.kind")
		}), [!0, !1].map((e) => T("label", { children: [T("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), L(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? T(U, { templates: ci(t, n) }) : T(O, { children: [T(e, {
		label: L("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), T("p", {
		class: "channel-status",
		children: [t.has_window && T("span", { children: L("new.needsWindow") }), z(t.kind) && T(B, { text: r })]
	})] })] });
}
// src/channels/session.ts
var J = ([e]) => e?.type === "created" && e.channel || "", Y = (e) => _("GET /v1/sessions/{session}/channel", { path: { session: e } }), ui = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function di({ session: e, events: t, outbox: n }) {
	let r = J(t.value), i = t.value.findLast((e) => le(e) !== null || ui.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return E(async () => r ? Y(e) : null, `${e} ${r}`, o).data.value;
}
var ea = (e) => b(() => u(() => nr(e, i.value)), [e]).value;
// src/channels/timeline/amendments.ts
function ta(e) {
	let t = new Map(), n = new Map(), r = (e, t) => n.set(e, {
		...n.get(e),
		...t
	}), i = new Map(), a = (e) => i.get(e) ?? e;
	for (let o of e) if (o.type === "message_edited") {
		let e = t.get(o.of);
		e?.type === "message" ? t.set(o.of, {
			...e,
			text: o.text
		}) : r(a(o.of), { caption: o.text }), r(a(o.of), { isEdited: !0 });
	} else if (o.type === "message_deleted" && o.retracted) r(o.of, { isRetracted: !0 });
	else if (o.type === "message_deleted") {
		let e = a(o.of);
		t.set(e, {
			...o,
			seq: e,
			at: t.get(e)?.at ?? o.at
		});
	} else o.type === "reaction" ? r(a(o.of), { reactions: na(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function na(e, { by: t, emoji: n }) {
	let r = new Map(e?.reactions);
	return n ? r.set(t, n) : r.delete(t), r;
}
// src/channels/timeline/delivery.ts
var X = [
	void 0,
	"sent",
	"delivered",
	"read"
], Z = (e, t) => e && X.indexOf(e) > X.indexOf(t) ? e : t;
function ra(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (ia(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, aa(e, r)), r.type === "delivery_status" && oa(t, r);
	}
	return t;
}
function ia(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function aa(e, t) {
	let { outcome: n, more: r, reason: i, code: a } = t, o = {
		...e,
		duplicated: e.duplicated || t.possibly_duplicated,
		fallback: e.fallback || t.fallback
	}, s = n === "sent" ? Z(e.reached, "sent") : e.reached;
	if (e.status === "failed") return {
		...o,
		reached: s
	};
	let c = {
		sent: r ? "sending" : Z(s, "sent"),
		unknown: "sending",
		retrying: "retrying",
		failed: "failed",
		skipped: "skipped"
	};
	return {
		...o,
		status: c[n] ?? e.status,
		reached: s,
		reason: i,
		code: a
	};
}
function oa(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, sa(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, sa(n, r));
	}
}
function sa(e, t) {
	let n = Z(e.reached, t);
	return (e.status === "failed" ? !e.reached : X.some((t) => t === e.status)) ? {
		...e,
		status: n,
		reached: n,
		reason: void 0,
		code: void 0
	} : {
		...e,
		reached: n
	};
}
// src/channels/timeline/view.ts
var ca = new WeakMap();
function Q(e) {
	let t = ca.get(e) ?? u(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...ta(t),
			channel: J(t),
			service: n,
			deliveries: ra(t)
		};
	});
	return ca.set(e, t), t;
}
// src/channels/timeline/describe.ts
function la(e, t) {
	switch (e.type) {
		case "message_deleted": return L("message.unsent");
		case "attachment_pending": return e.name || L("file.unnamed");
		case "opt_out_changed": return L(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? L("event.emailed") : e.outcome === "failed" ? L("event.emailFailed") : null;
		}
		case "attachment_failed":
		case "delivery_status":
		case "delivery_target_added":
		case "delivery_target_removed":
		case "message_edited":
		case "reaction":
		case "resend_requested":
		case "superseded": return null;
		default: e.type;
	}
}
var ua = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function $(e, t) {
	if (!("external" in e && e.external)) return nn(e, t);
	let n = ua.get(r(Q(t).peek().channel)?.kind);
	return n ? L("message.fromApp", { app: n }) : L("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function da({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Q(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return T("blockquote", {
		class: "quote",
		children: [
			T("span", {
				class: "unseen",
				children: [L("quote.label"), " "]
			}),
			o?.nick && T("b", { children: en(o) }),
			T("span", {
				class: "cut",
				dir: "auto",
				children: (a && (le(a) ?? la(a, e))) ?? L("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function eo({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in I ? t : "unavailable");
	return T(O, { children: [T("p", {
		class: "row",
		children: [
			T(oe, { size: "large" }),
			T("span", {
				class: "cut",
				dir: "auto",
				children: e.name || L("file.unnamed")
			}),
			e.bytes !== void 0 && T("span", {
				class: "soft",
				children: se(e.bytes)
			})
		]
	}), T("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: L(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function to({ model: e, seq: t, name: n }) {
	let r = w(""), i = w(!1), a = p(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return ee(() => void o(!1), [t]), i.value ? T("p", {
		class: "small-text soft",
		children: L("file.unplayable")
	}) : r.value ? T("audio", {
		controls: !0,
		preload: "metadata",
		src: r.value,
		"aria-label": n,
		onError: ({ currentTarget: e }) => {
			i.value = a.current !== null, a.current = {
				time: e.currentTime,
				wasPlaying: !e.paused
			}, i.value || o(!0);
		},
		onLoadedData: ({ currentTarget: e }) => {
			let t = a.current;
			a.current = null, t && (e.currentTime = t.time), t?.wasPlaying && e.play().catch(() => {});
		}
	}) : null;
}
// src/channels/timeline/Status.tsx
var no = {
	sending: o,
	retrying: o,
	sent: ct,
	delivered: n,
	read: n,
	skipped: re,
	failed: ot
};
function ro({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: i, reason: a, code: o, duplicated: s, fallback: c } = e, l = no[r], u = r === "sent" && t, d = r === "failed", f = a && `reason.${a}` in I ? L(`reason.${a}`) : "";
	return T(O, { children: [
		c && T("span", { children: L("status.fallback") }),
		s && i && T("span", { children: [
			T(ae, { size: "small" }),
			" ",
			L("status.duplicated")
		] }),
		d && i && i !== "sent" && T("span", { children: L(`status.${i}`) }),
		T("span", {
			class: `delivery ${r}`,
			title: u ? L("status.final") : o && L("status.code", { code: o }),
			children: [
				T(l, { size: "small" }),
				" ",
				L(`status.${r}`),
				f && `${r === "retrying" ? "." : ":"} ${f}`,
				u && T("span", {
					class: "unseen",
					children: [". ", L("status.final")]
				})
			]
		}),
		d && n && T(x, {
			small: !0,
			onClick: n,
			children: L("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var io = ie({});
function ao(e) {
	let { row: t, model: n } = e, r = l(io), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i) return T(j, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = Q(n).value, u = a.type === "message_deleted", d = !u && o.get(a.seq) || {}, f = s.get(a.seq), p = n.party(a.by)?.role === "customer" && !("external" in a && a.external), m = t.kind === "file" ? t.event : d.file, h = c !== "" && a.audience === "all", g = [
		"entry",
		p ? "inbound" : "outbound",
		h && "on-channel",
		d.isRetracted && "retracted"
	];
	return T("div", {
		class: g.filter(Boolean).join(" "),
		"data-status": f?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && T(da, {
				model: n,
				seq: a.reply_to
			}),
			T("div", {
				class: "entry-row",
				children: [
					m ? T(so, {
						file: m,
						model: n,
						isGone: d.isGone === !0
					}) : t.kind === "line" ? T(lo, {
						event: a,
						model: n,
						amendment: d
					}) : T(j, { ...e }),
					r.onQuote && h && !u && T(x, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: et,
						iconLabel: L("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !d.isRetracted && a.type === "message" && n.isMine(a.by) && T(es, {
						event: a,
						model: n
					})
				]
			}),
			d.caption && T(co, { text: d.caption }),
			T("div", {
				class: "entry-notes",
				children: [T(uo, {
					event: a,
					amendment: d
				}), f && T(ro, {
					delivery: f,
					lacksReceipts: r.lacksReceipts === !0,
					onResend: r.canWrite ? () => oo(n, "resend", a.seq) : void 0
				})]
			})
		]
	});
}
function oo(e, t, n) {
	let r = e.thread.outbox.find(({ frame: e }) => e.op === t && e.seq === n);
	r && r.state !== "refused" || (r && e.withdraw(r), e.thread.post({
		op: t,
		seq: n
	}));
}
function so({ file: e, model: t, isGone: n }) {
	return T(rn, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: $(e, t),
		whisper: M(e, t),
		children: !n && e.mime.startsWith("audio/") && T(to, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function co({ text: e }) {
	return T("div", {
		class: "entry-row",
		children: T("div", {
			class: "message theirs customer",
			children: T("div", {
				class: "what",
				children: T("p", {
					class: "text",
					dir: "auto",
					children: T(ut, { text: e })
				})
			})
		})
	});
}
function lo({ event: e, model: t, amendment: n }) {
	return T("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [T("div", {
			class: "what",
			children: e.type === "attachment_pending" ? T(O, { children: [T("p", {
				class: "author",
				children: $(e, t)
			}), T(eo, {
				event: e,
				failure: n.failure
			})] }) : T("p", {
				class: "text soft",
				children: L("message.unsent")
			})
		}), T("span", {
			class: "at",
			children: T("time", {
				dateTime: e.at,
				title: y(e.at),
				children: ue(e.at)
			})
		})]
	});
}
function uo({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return T(O, { children: [
		[...t ?? []].map(([e, t]) => T("span", {
			class: "reaction",
			children: [T("span", {
				class: "unseen",
				children: [L("message.reaction"), " "]
			}), t]
		}, e)),
		n && T("span", { children: L("message.edited") }),
		r && T("span", { children: L("message.retracted") }),
		e.type === "message" && e.template && T("span", { children: L("message.template", { name: C(e.template.key) }) })
	] });
}
function es({ event: e, model: t }) {
	let n = w(!1), r = w(0), i = m(Q(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - h.now() : 0;
	return ee(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : T(x, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && oo(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: L(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ts({ model: e, describe: t = an, canWrite: n, onQuote: r, ...i }) {
	let { session: a } = e, { channel: o } = Q(e).value, s = b(() => u(() => Q(e).value.events), [e]), l = c((e, n) => {
		let r = la(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: d } = E(async () => o ? Y(a) : null, `${a} ${o}`), f = d.value?.capabilities != null && !d.value.receipts;
	return T(io.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			lacksReceipts: f
		},
		children: T(dt, {
			...i,
			model: e,
			events: s,
			Row: ao,
			describe: l,
			author: $,
			whisper: (e, t) => M(e.event, t),
			original: tn
		})
	});
}
function ns({ frame: e }) {
	return e.template ? L("message.template", { name: C(e.template) }) : e.op === "resend" ? L("status.resend") : e.op === "retract" ? L("message.retract") : void 0;
}
export { P as _, Y as a, ai as c, ni as d, dr as f, L as g, cr as h, ta as i, si as l, sr as m, ns as n, ea as o, or as p, da as r, di as s, ts as t, G as u, cn as v, sn as y };
