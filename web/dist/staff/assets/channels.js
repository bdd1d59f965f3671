import { $ as e, $t as t, A as n, Bn as r, Bt as i, C as a, Cn as o, E as s, En as c, Ft as l, G as u, Gn as d, H as f, Jn as p, Jt as m, Ln as h, Mt as g, N as _, Nt as v, On as y, Pn as ee, Qn as b, Rn as te, S as ne, U as re, Un as ie, V as ae, Vn as oe, W as se, Wn as ce, Xt as x, Z as S, _ as le, _t as ue, b as de, dt as et, en as tt, fn as C, ft as nt, gn as rt, gt as it, ht as w, ir as T, lr as at, lt as E, nn as ot, nr as st, nt as D, on as ct, or as O, pt as k, qt as lt, rr as ut, rt as A, sr as j, st as dt, tn as en, tr as tn, v as nn, w as rn, wt as an, x as on } from "./shared.js";
// src/channels/Badge.tsx
var sn = new Map([
	["whatsapp", g],
	["twilio", i],
	["smpp", i],
	["telegram", v],
	["instagram", et]
]);
function cn({ channel: e, ...n }) {
	let r = e ? sn.get(t(e)?.kind) ?? E : m;
	return x(r, { ...n });
}
function ln({ channel: e, bare: t }) {
	if (!e) return null;
	let n = tt(e);
	return x("span", {
		class: "channel-badge",
		title: n,
		children: [!t && x(cn, {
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
var M = (e) => e.filter((e) => e?.trim()).join("\n");
function N(t, n, r) {
	let i = n?.items[0];
	if (!n || !i) return null;
	switch (n.type) {
		case "quick_replies":
		case "list":
		case "time": return un(n, r) ? null : {
			kind: "menu",
			text: M([e(t, n), P(n.items)])
		};
		case "cards": return dn(n, r) ? null : {
			kind: "cards",
			text: er(e(t, n), n)
		};
		case "link": return r.link && i.url ? null : F(t, i);
		case "media": return i.file || tr(i.url) && r.files.length > 0 ? null : F(t, i);
		case "form": return r.forms ? null : {
			kind: "form",
			text: t
		};
	}
}
function un({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function dn({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function P(e, t = 1) {
	return M(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function er(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, M([
			e,
			t,
			r,
			...o,
			P(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function F(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: M([e, ...[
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
}, L = ce(I, { de: () => ie(() => import("./channels-de.js"), [], import.meta.url) });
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
			x(n ? lt : w, {}),
			x("p", { children: n ? L("closed.optedOut") : x(j, { children: [
				x("b", { children: L(`closed.${e}`) }),
				" ",
				L(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && x(D, {
				small: !0,
				onClick: t,
				children: L("template.choose")
			})
		]
	});
}
function sr({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: o } = e, s = r?.closes_at, c = s && function(e, t) {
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
	}(s, S.value);
	return x("p", {
		class: "channel-status",
		children: [
			s && c && x("span", {
				class: c.unit === "minutes" ? "running-out" : "",
				title: h(s),
				children: L(`window.${c.unit}`, { count: c.count })
			}),
			i && x("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: L("window.quota", i)
			}),
			z(a) && x(B, { text: (o && N(t, n, o)?.text) ?? t })
		]
	});
}
function B({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = ar(e.trim());
	return x(j, { children: [x("span", { children: L("sms.segments", { count: t }) }), n && x("span", { children: L("sms.ucs2", { character: d(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function cr({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && N(t, n, e);
	return x(j, { children: [i && x("figure", {
		class: "channel-preview",
		children: [x("figcaption", { children: L(`fallback.${i.kind}`) }), x("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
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
	let t = p(""), n = p({}), r = e.find((e) => e.key === t.value) ?? e[0];
	if (!r) return null;
	let i = (e) => `${r.key} ${e}`, a = r.values.map((e, t) => n.value[i(t)] ?? e);
	return x(j, { children: [
		x(A, {
			name: "template",
			label: L("template.open"),
			value: r.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${y(e.key)} (${te(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		a.map((e, t) => x(A, {
			name: "value",
			label: L("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[i(t)]: e.value
			}
		}, i(t))),
		x("figure", {
			class: "channel-preview",
			children: [x("figcaption", { children: L("template.preview") }), x("p", {
				dir: "auto",
				children: ur(r.text, a)
			})]
		})
	] });
}
function dr({ templates: e, onSend: t, onClose: n }) {
	return x(u, {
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
	let i = { session: e }, a = f(() => C("GET /v1/sessions/{session}/block", { path: i }), e, r), o = p(!1), { busy: s, error: c, run: l } = ae(), m = (e) => l(async () => {
		let t = await e();
		a.cancel(), a.data.value = t, o.value = !1;
	}), g = (e) => () => {
		c.value = "", o.value = e;
	}, _ = (e) => m(() => rt("PUT /v1/sessions/{session}/block", {
		path: i,
		body: { for: `${e.get("days")}d` }
	})), v = () => m(() => rt("DELETE /v1/sessions/{session}/block", { path: i }));
	if (!a.data.value) return null;
	let { until: y } = a.data.value;
	return x(j, { children: [x("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && x("span", {
			class: "grow",
			title: h(y),
			children: L("block.until", { time: ee(y) })
		}), x(D, {
			small: !0,
			...y ? {} : { icon: dt },
			onClick: y ? v : g(!0),
			children: L(y ? "block.lift" : "block.open")
		})]
	}), o.value ? x(u, {
		title: L("block.title", { name: d(t) }),
		action: L("block.open"),
		disabled: s.value,
		error: c.value,
		onSubmit: _,
		onClose: g(!1),
		children: [x("p", { children: L(n ? "block.channel" : "block.web") }), x(ri, {})]
	}) : x(se, { text: c.value })] });
}
function ri() {
	let e = p(String(ti));
	return x(A, {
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
	return !ot() || G(en.value?.channels, e).length === 0 ? null : x(D, {
		small: !0,
		icon: E,
		onClick: () => t(e),
		children: L("new.title")
	});
}
function oi(e) {
	return e.code === "session_open" ? L("new.open") : e.code === "not_allowed" && e.field === "to" ? L("new.blocked") : re(e);
}
function si({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: r, error: i, run: a } = ae(oi), o = G(en.value?.channels, e), s = p(""), l = p({}), d = p(e.name === "Customer" ? "" : e.name), f = p(""), m = T({
		body: "",
		key: ""
	}), h = o.find((e) => e.channel === s.value) ?? ii(o, e);
	return h ? x(u, {
		title: L("new.title"),
		action: L("new.send"),
		disabled: r.value,
		error: i.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? H(e) : { text: f.value.trim() }, i = {
				channel: h.channel,
				to: String(e.get("to")),
				nick: d.value.trim(),
				...r
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: c()
			}), await a(async () => {
				let { session: e } = await C("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				n(), t(e);
			});
		},
		onClose: n,
		children: [
			x(A, {
				label: L("new.channel"),
				value: h.channel,
				choices: o.map((e) => ({
					value: e.channel,
					label: tt(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					s.value = e.value, i.value = "";
				}
			}),
			x(A, {
				name: "to",
				label: L(q(h) ? "new.phone" : "new.address"),
				value: l.value[h.channel] ?? K(h, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = {
					...l.value,
					[h.channel]: e.value
				}
			}),
			x(A, {
				label: L("new.name"),
				hint: L("new.optional"),
				value: d.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = e.value
			}),
			x(li, {
				channel: h,
				name: d.value.trim(),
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
function li({ channel: e, name: t, text: n, onText: r }) {
	let i = e.templates.length > 0, a = p(i && e.has_window);
	return x(j, { children: [i && x("fieldset", {
		class: "switch first-message",
		children: [x("legend", {
			class: "unseen",
			children: L("new.kind")
		}), [!0, !1].map((e) => x("label", { children: [x("input", {
			type: "radio",
			name: "kind",
			checked: a.value === e,
			onChange: () => a.value = e
		}), L(e ? "template.open" : "new.text")] }, e))]
	}), a.value ? x(U, { templates: ci(e, t) }) : x(j, { children: [x(A, {
		label: L("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => r(e.value)
	}), x("p", {
		class: "channel-status",
		children: [e.has_window && x("span", { children: L("new.needsWindow") }), z(e.kind) && x(B, { text: n })]
	})] })] });
}
// src/channels/session.ts
var ui = ([e]) => e?.type === "created" && e.channel || "", J = (e) => C("GET /v1/sessions/{session}/channel", { path: { session: e } }), di = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ea({ session: e, events: t, outbox: r }) {
	let i = ui(t.value), a = t.value.findLast((e) => n(e) !== null || di.includes(e.type)), o = r.value.findLast(({ state: e }) => e === "refused"), s = i && `${a?.seq} ${o?.n}`;
	return f(async () => i ? J(e) : null, `${e} ${i}`, s).data.value;
}
var ta = (e) => tn(() => b(() => nr(e, S.value)), [e]).value;
// src/channels/timeline/amendments.ts
function na(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: ra(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function ra(e, { by: t, emoji: n }) {
	let r = new Map(e?.reactions);
	return n ? r.set(t, n) : r.delete(t), r;
}
// src/channels/timeline/delivery.ts
var Y = [
	void 0,
	"sent",
	"delivered",
	"read"
], X = (e, t) => e && Y.indexOf(e) > Y.indexOf(t) ? e : t;
function ia(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (aa(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, oa(e, r)), r.type === "delivery_status" && sa(t, r);
	}
	return t;
}
function aa(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function oa(e, t) {
	let { outcome: n, more: r, reason: i, code: a } = t, o = {
		...e,
		duplicated: e.duplicated || t.possibly_duplicated,
		fallback: e.fallback || t.fallback
	}, s = n === "sent" ? X(e.reached, "sent") : e.reached;
	if (e.status === "failed") return {
		...o,
		reached: s
	};
	let c = {
		sent: r ? "sending" : X(s, "sent"),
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
function sa(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, ca(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, ca(n, r));
	}
}
function ca(e, t) {
	let n = X(e.reached, t);
	return (e.status === "failed" ? !e.reached : Y.some((t) => t === e.status)) ? {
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
var la = new WeakMap();
function Z(e) {
	let t = la.get(e) ?? b(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...na(t),
			channel: ui(t),
			service: n,
			deliveries: ia(t)
		};
	});
	return la.set(e, t), t;
}
// src/channels/timeline/describe.ts
function Q(e, t) {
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
function $(e, n) {
	if (!("external" in e && e.external)) return le(e, n);
	let r = ua.get(t(Z(n).peek().channel)?.kind);
	return r ? L("message.fromApp", { app: r }) : L("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function da({ model: e, seq: t }) {
	let { bySeq: r, amendments: i } = Z(e).value, a = r.get(t), o = a?.type === "attachment_pending" ? i.get(t)?.file ?? a : a, c = e.party(a?.by);
	return x("blockquote", {
		class: "quote",
		children: [
			x("span", {
				class: "unseen",
				children: [L("quote.label"), " "]
			}),
			c?.nick && x("b", { children: s(c) }),
			x("span", {
				class: "cut",
				dir: "auto",
				children: (o && (n(o) ?? Q(o, e))) ?? L("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function eo({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in I ? t : "unavailable");
	return x(j, { children: [x("p", {
		class: "row",
		children: [
			x(an, { size: "large" }),
			x("span", {
				class: "cut",
				dir: "auto",
				children: e.name || L("file.unnamed")
			}),
			e.bytes !== void 0 && x("span", {
				class: "soft",
				children: oe(e.bytes)
			})
		]
	}), x("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: L(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function to({ model: e, seq: t, name: n }) {
	let r = p(""), i = p(!1), a = T(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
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
	sending: w,
	retrying: w,
	sent: nt,
	delivered: k,
	read: k,
	skipped: it,
	failed: lt
};
function ro({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: i, reason: a, code: o, duplicated: s, fallback: c } = e, l = no[r], u = r === "sent" && t, d = r === "failed", f = a && `reason.${a}` in I ? L(`reason.${a}`) : "";
	return x(j, { children: [
		c && x("span", { children: L("status.fallback") }),
		s && i && x("span", { children: [
			x(ue, { size: "small" }),
			" ",
			L("status.duplicated")
		] }),
		d && i && i !== "sent" && x("span", { children: L(`status.${i}`) }),
		x("span", {
			class: `delivery ${r}`,
			title: u ? L("status.final") : o && L("status.code", { code: o }),
			children: [
				x(l, { size: "small" }),
				" ",
				L(`status.${r}`),
				f && `${r === "retrying" ? "." : ":"} ${f}`,
				u && x("span", {
					class: "unseen",
					children: [". ", L("status.final")]
				})
			]
		}),
		d && n && x(D, {
			small: !0,
			onClick: n,
			children: L("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var io = at({});
function ao(e) {
	let { row: t, model: n } = e, r = ut(io), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i) return x(a, { ...e });
	let { event: o } = t, { amendments: s, deliveries: c, channel: u } = Z(n).value, d = o.type === "message_deleted", f = !d && s.get(o.seq) || {}, p = c.get(o.seq), m = n.party(o.by)?.role === "customer" && !("external" in o && o.external), h = t.kind === "file" ? t.event : f.file, g = u !== "" && o.audience === "all", _ = [
		"entry",
		m ? "inbound" : "outbound",
		g && "on-channel",
		f.isRetracted && "retracted"
	];
	return x("div", {
		class: _.filter(Boolean).join(" "),
		"data-status": p?.status,
		children: [
			"reply_to" in o && o.reply_to !== void 0 && x(da, {
				model: n,
				seq: o.reply_to
			}),
			x("div", {
				class: "entry-row",
				children: [
					h ? x(so, {
						file: h,
						model: n,
						isGone: f.isGone === !0
					}) : t.kind === "line" ? x(lo, {
						event: o,
						model: n,
						amendment: f
					}) : x(a, { ...e }),
					r.onQuote && g && !d && x(D, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: l,
						iconLabel: L("message.reply"),
						onClick: () => r.onQuote?.(o.seq)
					}),
					r.canWrite && !u && !f.isRetracted && o.type === "message" && n.isMine(o.by) && x(es, {
						event: o,
						model: n
					})
				]
			}),
			f.caption && x(co, { text: f.caption }),
			x("div", {
				class: "entry-notes",
				children: [x(uo, {
					event: o,
					amendment: f
				}), p && x(ro, {
					delivery: p,
					lacksReceipts: r.lacksReceipts === !0,
					onResend: r.canWrite ? () => oo(n, "resend", o.seq) : void 0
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
		whisper: on(e, t),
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
					children: x(_, { text: e })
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
			children: e.type === "attachment_pending" ? x(j, { children: [x("p", {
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
				title: h(e.at),
				children: r(e.at)
			})
		})]
	});
}
function uo({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return x(j, { children: [
		[...t ?? []].map(([e, t]) => x("span", {
			class: "reaction",
			children: [x("span", {
				class: "unseen",
				children: [L("message.reaction"), " "]
			}), t]
		}, e)),
		n && x("span", { children: L("message.edited") }),
		r && x("span", { children: L("message.retracted") }),
		e.type === "message" && e.template && x("span", { children: L("message.template", { name: y(e.template.key) }) })
	] });
}
function es({ event: e, model: t }) {
	let n = p(!1), r = p(0), i = ct(Z(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, s = i > 0 && r.value !== a ? a - o.now() : 0;
	return O(() => {
		let e = s > 0 ? setTimeout(() => r.value = a, s) : void 0;
		return () => clearTimeout(e);
	}, [a]), s <= 0 ? null : x(D, {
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
function ts({ model: e, describe: t = nn, canWrite: n, onQuote: r, ...i }) {
	let { session: a } = e, { channel: o } = Z(e).value, s = tn(() => b(() => Z(e).value.events), [e]), c = st((e, n) => {
		let r = Q(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: l } = f(async () => o ? J(a) : null, `${a} ${o}`), u = l.value?.capabilities != null && !l.value.receipts;
	return x(io.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			lacksReceipts: u
		},
		children: x(ne, {
			...i,
			model: e,
			events: s,
			Row: ao,
			describe: c,
			author: $,
			whisper: (e, t) => on(e.event, t),
			original: de
		})
	});
}
function ns({ frame: e }) {
	return e.template ? L("message.template", { name: y(e.template) }) : e.op === "resend" ? L("status.resend") : e.op === "retract" ? L("message.retract") : void 0;
}
export { N as _, J as a, ai as c, ni as d, dr as f, L as g, cr as h, na as i, si as l, sr as m, ns as n, ta as o, or as p, da as r, ea as s, ts as t, G as u, ln as v, cn as y };
