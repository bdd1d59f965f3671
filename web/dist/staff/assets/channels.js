import { $t as e, A as t, At as n, B as r, Bn as i, Ct as a, E as o, Fn as s, Ft as c, H as l, Hn as u, Ht as d, I as f, Kt as p, Mn as m, Nn as h, Ot as g, P as ee, Pn as _, R as te, S as ne, Sn as v, St as y, Tn as b, Tt as x, U as re, W as ie, Z as ae, b as oe, bn as se, ct as ce, gn as le, h as S, ht as ue, in as C, jt as de, k as w, kn as T, kt as et, mn as tt, nn as nt, pn as E, st as rt, un as it, ut as at, vn as ot, x as D, xn as st, z as ct, zn as O } from "./shared.js";
import { A as k, D as A, E as lt, b as ut, d as dt, f as j, h as en, l as tn, o as nn, p as rn, s as an, u as M } from "./talk.js";
// src/channels/Badge.tsx
var on = new Map([
	["whatsapp", rt],
	["twilio", ue],
	["smpp", ue],
	["telegram", ce],
	["instagram", te]
]);
function N({ channel: e, ...t }) {
	let n = e ? on.get(g(e)?.kind) ?? f : a;
	return x(n, { ...t });
}
function sn({ channel: e, bare: t }) {
	if (!e) return null;
	let n = et(e);
	return x("span", {
		class: "channel-badge",
		title: n,
		children: [!t && x(N, {
			channel: e,
			size: "small"
		}), x("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/composer/fallback.ts
var P = (e) => e.filter((e) => e?.trim()).join("\n");
function F(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return cn(t, n) ? null : {
			kind: "menu",
			text: P([k(e, t), un(t.items)])
		};
		case "cards": return ln(t, n) ? null : {
			kind: "cards",
			text: dn(k(e, t), t)
		};
		case "link": return n.link && r.url ? null : er(e, r);
		case "media": return r.file || tr(r.url) && n.files.length > 0 ? null : er(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function cn({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ln({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function un(e, t = 1) {
	return P(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function dn(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, P([
			e,
			t,
			r,
			...o,
			un(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function er(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: P([e, ...[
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
}, L = st(I, { de: () => se(() => import("./channels-de.js"), [], import.meta.url) });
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
	return x("div", {
		class: "channel-notice",
		role: "status",
		children: [
			x(n ? y : l, {}),
			x("p", { children: n ? L("closed.optedOut") : x(i, { children: [
				x("b", { children: L(`closed.${e}`) }),
				" ",
				L(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && x(w, {
				small: !0,
				onClick: t,
				children: L("template.choose")
			})
		]
	});
}
function sr({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: s } = e, c = r?.closes_at, l = c && function(e, t) {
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
	}(c, o.value);
	return x("p", {
		class: "channel-status",
		children: [
			c && l && x("span", {
				class: l.unit === "minutes" ? "running-out" : "",
				title: E(c),
				children: L(`window.${l.unit}`, { count: l.count })
			}),
			i && x("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: L("window.quota", i)
			}),
			z(a) && x(B, { text: (s && F(t, n, s)?.text) ?? t })
		]
	});
}
function B({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = ar(e.trim());
	return x(i, { children: [x("span", { children: L("sms.segments", { count: t }) }), n && x("span", { children: L("sms.ucs2", { character: v(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function cr({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let a = e && F(t, n, e);
	return x(i, { children: [a && x("figure", {
		class: "channel-preview",
		children: [x("figcaption", { children: L(`fallback.${a.kind}`) }), x("p", {
			dir: "auto",
			tabIndex: 0,
			children: a.text
		})]
	}), r && e?.files.length === 0 && x("p", {
		class: "channel-status",
		children: L("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var V = /\{\{\s*(\d+)\s*\}\}/g, lr = (e) => Math.max(0, ...Array.from(e.matchAll(V), ([, e]) => Number(e))), ur = (e, t) => e.replace(V, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), H = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function U({ templates: e }) {
	let n = b(""), r = b({}), a = e.find((e) => e.key === n.value) ?? e[0];
	if (!a) return null;
	let o = (e) => `${a.key} ${e}`, s = a.values.map((e, t) => r.value[o(t)] ?? e);
	return x(i, { children: [
		x(t, {
			name: "template",
			label: L("template.open"),
			value: a.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${C(e.key)} (${tt(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => n.value = e.value
		}),
		s.map((e, n) => x(t, {
			name: "value",
			label: L("template.value", { number: n + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => r.value = {
				...r.value,
				[o(n)]: e.value
			}
		}, o(n))),
		x("figure", {
			class: "channel-preview",
			children: [x("figcaption", { children: L("template.preview") }), x("p", {
				dir: "auto",
				children: ur(a.text, s)
			})]
		})
	] });
}
function dr({ templates: e, onSend: t, onClose: n }) {
	return x(A, {
		title: L("template.title"),
		action: L("template.send"),
		onSubmit: (e) => {
			t(H(e)), n();
		},
		onClose: n,
		children: x(U, { templates: e })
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
	let a = { session: e }, o = D(() => d("GET /v1/sessions/{session}/block", { path: a }), e, r), s = b(!1), { busy: c, error: l, run: u } = oe(), f = (e) => u(async () => {
		let t = await e();
		o.cancel(), o.data.value = t, s.value = !1;
	}), m = (e) => () => {
		l.value = "", s.value = e;
	}, h = (e) => f(() => p("PUT /v1/sessions/{session}/block", {
		path: a,
		body: { for: `${e.get("days")}d` }
	})), g = () => f(() => p("DELETE /v1/sessions/{session}/block", { path: a }));
	if (!o.data.value) return null;
	let { until: _ } = o.data.value;
	return x(i, { children: [x("div", {
		class: _ ? "block-control blocked" : "block-control",
		children: [_ && x("span", {
			class: "grow",
			title: E(_),
			children: L("block.until", { time: it(_) })
		}), x(w, {
			small: !0,
			..._ ? {} : { icon: ee },
			onClick: _ ? g : m(!0),
			children: L(_ ? "block.lift" : "block.open")
		})]
	}), s.value ? x(A, {
		title: L("block.title", { name: v(t) }),
		action: L("block.open"),
		disabled: c.value,
		error: l.value,
		onSubmit: h,
		onClose: m(!1),
		children: [x("p", { children: L(n ? "block.channel" : "block.web") }), x(ri, {})]
	}) : x(lt, { text: l.value })] });
}
function ri() {
	let e = b(String(ti));
	return x(t, {
		name: "days",
		label: L("block.for"),
		value: e.value,
		choices: ei.map((e) => ({
			value: String(e),
			label: L("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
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
function ai({ recipient: e, onOpen: t }) {
	return !de() || G(n.value?.channels, e).length === 0 ? null : x(w, {
		small: !0,
		icon: f,
		onClick: () => t(e),
		children: L("new.title")
	});
}
function oi(e) {
	return e.code === "session_open" ? L("new.open") : e.code === "not_allowed" && e.field === "to" ? L("new.blocked") : ne(e);
}
function si({ recipient: e, onStarted: r, onClose: i }) {
	let { busy: a, error: o, run: c } = oe(oi), l = G(n.value?.channels, e), u = b(""), f = b({}), p = b(e.name === "Customer" ? "" : e.name), m = b(""), h = s({
		body: "",
		key: ""
	}), g = l.find((e) => e.channel === u.value) ?? ii(l, e);
	return g ? x(A, {
		title: L("new.title"),
		action: L("new.send"),
		disabled: a.value,
		error: o.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? H(e) : { text: m.value.trim() }, n = {
				channel: g.channel,
				to: String(e.get("to")),
				nick: p.value.trim(),
				...t
			};
			h.current.body !== JSON.stringify(n) && (h.current = {
				body: JSON.stringify(n),
				key: nt()
			}), await c(async () => {
				let { session: e } = await d("POST /v1/sessions", {
					header: { "Idempotency-Key": h.current.key },
					body: n
				});
				i(), r(e);
			});
		},
		onClose: i,
		children: [
			x(t, {
				label: L("new.channel"),
				value: g.channel,
				choices: l.map((e) => ({
					value: e.channel,
					label: et(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					u.value = e.value, o.value = "";
				}
			}),
			x(t, {
				name: "to",
				label: L(q(g) ? "new.phone" : "new.address"),
				value: f.value[g.channel] ?? K(g, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => f.value = {
					...f.value,
					[g.channel]: e.value
				}
			}),
			x(t, {
				label: L("new.name"),
				hint: L("new.optional"),
				value: p.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => p.value = e.value
			}),
			x(li, {
				channel: g,
				name: p.value.trim(),
				text: m.value,
				onText: (e) => m.value = e
			}, g.channel)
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
function li({ channel: e, name: n, text: r, onText: a }) {
	let o = e.templates.length > 0, s = b(o && e.has_window);
	return x(i, { children: [o && x("fieldset", {
		class: "switch first-message",
		children: [x("legend", {
			class: "unseen",
			children: L("new.kind")
		}), [!0, !1].map((e) => x("label", { children: [x("input", {
			type: "radio",
			name: "kind",
			checked: s.value === e,
			onChange: () => s.value = e
		}), L(e ? "template.open" : "new.text")] }, e))]
	}), s.value ? x(U, { templates: ci(e, n) }) : x(i, { children: [x(t, {
		label: L("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => a(e.value)
	}), x("p", {
		class: "channel-status",
		children: [e.has_window && x("span", { children: L("new.needsWindow") }), z(e.kind) && x(B, { text: r })]
	})] })] });
}
// src/channels/session.ts
var J = ([e]) => e?.type === "created" && e.channel || "", Y = (e) => d("GET /v1/sessions/{session}/channel", { path: { session: e } }), ui = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function di({ session: e, events: t, outbox: n }) {
	let r = J(t.value), i = t.value.findLast((e) => S(e) !== null || ui.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return D(async () => r ? Y(e) : null, `${e} ${r}`, o).data.value;
}
var ea = (e) => m(() => T(() => nr(e, o.value)), [e]).value;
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
	let t = ca.get(e) ?? T(() => {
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
	let n = ua.get(g(Q(t).peek().channel)?.kind);
	return n ? L("message.fromApp", { app: n }) : L("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function da({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Q(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return x("blockquote", {
		class: "quote",
		children: [
			x("span", {
				class: "unseen",
				children: [L("quote.label"), " "]
			}),
			o?.nick && x("b", { children: en(o) }),
			x("span", {
				class: "cut",
				dir: "auto",
				children: (a && (S(a) ?? la(a, e))) ?? L("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function eo({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in I ? t : "unavailable");
	return x(i, { children: [x("p", {
		class: "row",
		children: [
			x(ae, { size: "large" }),
			x("span", {
				class: "cut",
				dir: "auto",
				children: e.name || L("file.unnamed")
			}),
			e.bytes !== void 0 && x("span", {
				class: "soft",
				children: ot(e.bytes)
			})
		]
	}), x("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: L(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function to({ model: e, seq: t, name: n }) {
	let r = b(""), i = b(!1), a = s(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return O(() => void o(!1), [t]), i.value ? x("p", {
		class: "small-text soft",
		children: L("file.unplayable")
	}) : r.value ? x("audio", {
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
	sending: l,
	retrying: l,
	sent: ct,
	delivered: r,
	read: r,
	skipped: re,
	failed: y
};
function ro({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: a, reason: o, code: s, duplicated: c, fallback: l } = e, u = no[r], d = r === "sent" && t, f = r === "failed", p = o && `reason.${o}` in I ? L(`reason.${o}`) : "";
	return x(i, { children: [
		l && x("span", { children: L("status.fallback") }),
		c && a && x("span", { children: [
			x(ie, { size: "small" }),
			" ",
			L("status.duplicated")
		] }),
		f && a && a !== "sent" && x("span", { children: L(`status.${a}`) }),
		x("span", {
			class: `delivery ${r}`,
			title: d ? L("status.final") : s && L("status.code", { code: s }),
			children: [
				x(u, { size: "small" }),
				" ",
				L(`status.${r}`),
				p && `${r === "retrying" ? "." : ":"} ${p}`,
				d && x("span", {
					class: "unseen",
					children: [". ", L("status.final")]
				})
			]
		}),
		f && n && x(w, {
			small: !0,
			onClick: n,
			children: L("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var io = u({});
function ao(e) {
	let { row: t, model: n } = e, r = _(io), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i) return x(j, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = Q(n).value, l = a.type === "message_deleted", u = !l && o.get(a.seq) || {}, d = s.get(a.seq), f = n.party(a.by)?.role === "customer" && !("external" in a && a.external), p = t.kind === "file" ? t.event : u.file, m = c !== "" && a.audience === "all", h = [
		"entry",
		f ? "inbound" : "outbound",
		m && "on-channel",
		u.isRetracted && "retracted"
	];
	return x("div", {
		class: h.filter(Boolean).join(" "),
		"data-status": d?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && x(da, {
				model: n,
				seq: a.reply_to
			}),
			x("div", {
				class: "entry-row",
				children: [
					p ? x(so, {
						file: p,
						model: n,
						isGone: u.isGone === !0
					}) : t.kind === "line" ? x(lo, {
						event: a,
						model: n,
						amendment: u
					}) : x(j, { ...e }),
					r.onQuote && m && !l && x(w, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: at,
						iconLabel: L("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !u.isRetracted && a.type === "message" && n.isMine(a.by) && x(es, {
						event: a,
						model: n
					})
				]
			}),
			u.caption && x(co, { text: u.caption }),
			x("div", {
				class: "entry-notes",
				children: [x(uo, {
					event: a,
					amendment: u
				}), d && x(ro, {
					delivery: d,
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
	return x(rn, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: $(e, t),
		whisper: M(e, t),
		children: !n && e.mime.startsWith("audio/") && x(to, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function co({ text: e }) {
	return x("div", {
		class: "entry-row",
		children: x("div", {
			class: "message theirs customer",
			children: x("div", {
				class: "what",
				children: x("p", {
					class: "text",
					dir: "auto",
					children: x(ut, { text: e })
				})
			})
		})
	});
}
function lo({ event: e, model: t, amendment: n }) {
	return x("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [x("div", {
			class: "what",
			children: e.type === "attachment_pending" ? x(i, { children: [x("p", {
				class: "author",
				children: $(e, t)
			}), x(eo, {
				event: e,
				failure: n.failure
			})] }) : x("p", {
				class: "text soft",
				children: L("message.unsent")
			})
		}), x("span", {
			class: "at",
			children: x("time", {
				dateTime: e.at,
				title: E(e.at),
				children: le(e.at)
			})
		})]
	});
}
function uo({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return x(i, { children: [
		[...t ?? []].map(([e, t]) => x("span", {
			class: "reaction",
			children: [x("span", {
				class: "unseen",
				children: [L("message.reaction"), " "]
			}), t]
		}, e)),
		n && x("span", { children: L("message.edited") }),
		r && x("span", { children: L("message.retracted") }),
		e.type === "message" && e.template && x("span", { children: L("message.template", { name: C(e.template.key) }) })
	] });
}
function es({ event: t, model: n }) {
	let r = b(!1), i = b(0), a = c(Q(n).peek().service)?.retract_within_s ?? 0, o = Date.parse(t.at) + a * 1e3, s = a > 0 && i.value !== o ? o - e.now() : 0;
	return O(() => {
		let e = s > 0 ? setTimeout(() => i.value = o, s) : void 0;
		return () => clearTimeout(e);
	}, [o]), s <= 0 ? null : x(w, {
		bare: !r.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			r.value && oo(n, "retract", t.seq), r.value = !r.value;
		},
		onBlur: () => r.value = !1,
		children: L(r.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ts({ model: e, describe: t = an, canWrite: n, onQuote: r, ...i }) {
	let { session: a } = e, { channel: o } = Q(e).value, s = m(() => T(() => Q(e).value.events), [e]), c = h((e, n) => {
		let r = la(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: l } = D(async () => o ? Y(a) : null, `${a} ${o}`), u = l.value?.capabilities != null && !l.value.receipts;
	return x(io.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			lacksReceipts: u
		},
		children: x(dt, {
			...i,
			model: e,
			events: s,
			Row: ao,
			describe: c,
			author: $,
			whisper: (e, t) => M(e.event, t),
			original: tn
		})
	});
}
function ns({ frame: e }) {
	return e.template ? L("message.template", { name: C(e.template) }) : e.op === "resend" ? L("status.resend") : e.op === "retract" ? L("message.retract") : void 0;
}
export { F as _, Y as a, ai as c, ni as d, dr as f, L as g, cr as h, ta as i, si as l, sr as m, ns as n, ea as o, or as p, da as r, di as s, ts as t, G as u, sn as v, N as y };
