import { $ as e, $n as t, A as n, B as r, Bt as i, C as a, Cn as o, Dn as s, E as c, En as l, Et as u, Fn as d, Gn as f, Ht as p, I as m, In as h, It as g, J as _, Jn as v, Jt as ee, K as y, Kn as b, Nt as x, Pn as te, Pt as ne, Q as S, S as C, T as re, Un as w, Ut as ie, Vt as ae, W as oe, X as T, Xn as se, Y as ce, Yn as E, Zn as le, _n as D, an as O, er as k, et as ue, fn as de, g as et, h as tt, hn as nt, jn as rt, k as it, kn as at, nn as ot, nr as st, ot as ct, qn as lt, rn as ut, st as dt, tn as A, vt as en, w as tn, xt as nn, y as rn, yt as an, z as j, zn as M, zt as N } from "./shared.js";
import { C as on, O as sn, S as cn, b as ln, d as un, f as dn, h as er, l as tr, o as nr, p as rr, s as ir, u as ar } from "./talk.js";
// src/channels/Badge.tsx
var or = new Map([
	["whatsapp", en],
	["twilio", u],
	["smpp", u],
	["telegram", an],
	["instagram", _]
]);
function sr({ channel: e, ...t }) {
	let n = e ? or.get(i(e)?.kind) ?? y : ne;
	return g(n, { ...t });
}
function cr({ channel: e, bare: t }) {
	if (!e) return null;
	let n = ae(e);
	return g("span", {
		class: "channel-badge",
		title: n,
		children: [!t && g(sr, {
			channel: e,
			size: "small"
		}), g("span", {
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
		case "time": return lr(t, n) ? null : {
			kind: "menu",
			text: P([sn(e, t), dr(t.items)])
		};
		case "cards": return ur(t, n) ? null : {
			kind: "cards",
			text: ei(sn(e, t), t)
		};
		case "link": return n.link && r.url ? null : ti(e, r);
		case "media": return r.file || ni(r.url) && n.files.length > 0 ? null : ti(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function lr({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ur({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function dr(e, t = 1) {
	return P(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function ei(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, P([
			e,
			t,
			r,
			...o,
			dr(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function ti(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: P([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var ni = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), I = {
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
	"status.cancel": "Cancel sending",
	"reason.unavailable": "The provider is unavailable.",
	"reason.rate_limited": "The provider's rate limit was reached.",
	"reason.credentials": "The provider rejected our account. Tell an administrator.",
	"reason.timeout": "The provider did not confirm the message, but it may have arrived.",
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
	"reason.cancelled": "It was canceled or no longer needed.",
	"message.edited": "Edited",
	"message.unsent": "The customer unsent this message",
	"message.retracted": "Retracted",
	"message.retract": "Retract",
	"message.retractSure": "Retract this message?",
	"message.redact": "Redact",
	"redact.title": "Redact a message",
	"redact.titleField": "Redact a text",
	"redact.wholeField": "Redact whole text",
	"redact.data": "Redact customer data",
	"redact.select": "Select the text to remove, or select nothing to remove all of it",
	"redact.result": "Result",
	"redact.selection": "Redact selection",
	"redact.whole": "Redact whole message",
	"redact.versions": "The message was edited. Its earlier versions are redacted completely.",
	"redact.warning": "This cannot be undone. Copies that were already sent to other systems stay there.",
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
	"event.entry": "The customer came from: {entry}",
	"event.emailed": "Unread messages were emailed to the customer",
	"event.emailDelayed": "The email to the customer is delayed and will be retried",
	"event.emailBounced": "The mail server rejected the customer's email address",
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
	"fallback.markup": "WhatsApp receives the formatting in its own notation:",
	"fallback.plain": "This channel has no formatting, and sends:",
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
}, L = d(I, { de: () => te(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function ri(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/markup.ts
function R(e, t) {
	return t === "open" ? e : (on(), cn(e, t === "whatsapp" ? "whatsapp" : "plain"));
}
// src/channels/composer/sms.ts
var ii = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, z = /[\f^{}\\[~\]|€]/, ai = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function oi(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ii.test(e) && !z.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => z.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ai(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var B = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function si({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return g("div", {
		class: "channel-notice",
		role: "status",
		children: [
			g(n ? x : S, {}),
			g("p", { children: n ? L("closed.optedOut") : g(k, { children: [
				g("b", { children: L(`closed.${e}`) }),
				" ",
				L(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && g(j, {
				small: !0,
				onClick: t,
				children: L("template.choose")
			})
		]
	});
}
function ci({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: o } = e, s = R(t, a), c = r?.closes_at, u = c && function(e, t) {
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
	}(c, m.value);
	return g("p", {
		class: "channel-status",
		children: [
			c && u && g("span", {
				class: u.unit === "minutes" ? "running-out" : "",
				title: l(c),
				children: L(`window.${u.unit}`, { count: u.count })
			}),
			i && g("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: L("window.quota", i)
			}),
			B(a) && g(V, { text: (o && F(s, n, o)?.text) ?? s })
		]
	});
}
function V({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = oi(e.trim());
	return g(k, { children: [g("span", { children: L("sms.segments", { count: t }) }), n && g("span", { children: L("sms.ucs2", { character: h(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function li({ channel: e, text: t, content: n, hasFile: r }) {
	let { capabilities: i, kind: a } = e, o = R(t, a), s = o === t ? null : {
		kind: a === "whatsapp" ? "markup" : "plain",
		text: o
	}, c = (i && F(o, n, i)) ?? s;
	return g(k, { children: [c && g("figure", {
		class: "channel-preview",
		children: [g("figcaption", { children: L(`fallback.${c.kind}`) }), g("p", {
			dir: "auto",
			tabIndex: 0,
			children: c.text
		})]
	}), r && i?.files.length === 0 && g("p", {
		class: "channel-status",
		children: L("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var H = /\{\{\s*(\d+)\s*\}\}/g, ui = (e) => Math.max(0, ...Array.from(e.matchAll(H), ([, e]) => Number(e))), di = (e, t) => e.replace(H, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), U = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function W({ templates: e }) {
	let t = M(""), n = M({}), i = e.find((e) => e.key === t.value) ?? e[0];
	if (!i) return null;
	let a = (e) => `${i.key} ${e}`, o = i.values.map((e, t) => n.value[a(t)] ?? e);
	return g(k, { children: [
		g(r, {
			name: "template",
			label: L("template.open"),
			value: i.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${D(e.key)} (${s(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		o.map((e, t) => g(r, {
			name: "value",
			label: L("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[a(t)]: e.value
			}
		}, a(t))),
		g("figure", {
			class: "channel-preview",
			children: [g("figcaption", { children: L("template.preview") }), g("p", {
				dir: "auto",
				children: di(i.text, o)
			})]
		})
	] });
}
function ea({ templates: e, onSend: t, onClose: n }) {
	return g(c, {
		title: L("template.title"),
		action: L("template.send"),
		onSubmit: (e) => {
			t(U(e)), n();
		},
		onClose: n,
		children: g(W, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var ta = [
	1,
	7,
	30,
	90,
	365
], na = 7;
function ra({ session: e, name: t, isOnChannel: n, revision: r }) {
	let i = { session: e }, s = a(() => A("GET /v1/sessions/{session}/block", { path: i }), e, r), u = M(!1), { busy: d, error: f, run: p } = C(), m = (e) => p(async () => {
		let t = await e();
		s.cancel(), s.data.value = t, u.value = !1;
	}), _ = (e) => () => {
		f.value = "", u.value = e;
	}, v = (e) => m(() => O("PUT /v1/sessions/{session}/block", {
		path: i,
		body: { for: `${e.get("days")}d` }
	})), ee = () => m(() => O("DELETE /v1/sessions/{session}/block", { path: i }));
	if (!s.data.value) return null;
	let { until: y } = s.data.value;
	return g(k, { children: [g("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && g("span", {
			class: "grow",
			title: l(y),
			children: L("block.until", { time: o(y) })
		}), g(j, {
			small: !0,
			...y ? {} : { icon: oe },
			onClick: y ? ee : _(!0),
			children: L(y ? "block.lift" : "block.open")
		})]
	}), u.value ? g(c, {
		title: L("block.title", { name: h(t) }),
		action: L("block.open"),
		disabled: d.value,
		error: f.value,
		onSubmit: v,
		onClose: _(!1),
		children: [g("p", { children: L(n ? "block.channel" : "block.web") }), g(ia, {})]
	}) : g(re, { text: f.value })] });
}
function ia() {
	let e = M(String(na));
	return g(r, {
		name: "days",
		label: L("block.for"),
		value: e.value,
		choices: ta.map((e) => ({
			value: String(e),
			label: L("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var G = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, K = (e = [], t) => e.filter((e) => e.can_start || G(e, t));
function aa(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return G(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var q = ({ kind: e }) => e === "whatsapp" || B(e), oa = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => q(e) && aa(e, t)) ?? e.find((e) => G(e, t)) ?? e.find(q) ?? e[0];
// src/channels/contact/NewMessage.tsx
function sa({ recipient: e, onOpen: t }) {
	return !ie() || K(p.value?.channels, e).length === 0 ? null : g(j, {
		small: !0,
		icon: y,
		onClick: () => t(e),
		children: L("new.title")
	});
}
function ca(e) {
	return e.code === "session_open" ? L("new.open") : e.code === "not_allowed" && e.field === "to" ? L("new.blocked") : tn(e);
}
function la({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: i, error: a, run: o } = C(ca), s = K(p.value?.channels, e), l = M(""), u = M({}), d = M(rn(e.name)), f = M(""), m = E({
		body: "",
		key: ""
	}), h = s.find((e) => e.channel === l.value) ?? oa(s, e);
	return h ? g(c, {
		title: L("new.title"),
		action: L("new.send"),
		disabled: i.value,
		error: a.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? U(e) : { text: f.value.trim() }, i = {
				channel: h.channel,
				to: String(e.get("to")),
				nick: d.value.trim(),
				...r
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: nt()
			}), await o(async () => {
				let { session: e } = await A("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				n(), t(e);
			});
		},
		onClose: n,
		children: [
			g(r, {
				label: L("new.channel"),
				value: h.channel,
				choices: s.map((e) => ({
					value: e.channel,
					label: ae(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					l.value = e.value, a.value = "";
				}
			}),
			g(r, {
				name: "to",
				label: L(q(h) ? "new.phone" : "new.address"),
				value: u.value[h.channel] ?? aa(h, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = {
					...u.value,
					[h.channel]: e.value
				}
			}),
			g(r, {
				label: L("new.name"),
				hint: L("new.optional"),
				value: d.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = e.value
			}),
			g(da, {
				channel: h,
				name: d.value.trim(),
				text: f.value,
				onText: (e) => f.value = e
			}, h.channel)
		]
	}) : null;
}
var ua = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: ui(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function da({ channel: e, name: t, text: n, onText: i }) {
	let a = e.templates.length > 0, o = M(a && e.has_window);
	return g(k, { children: [a && g("fieldset", {
		class: "switch first-message",
		children: [g("legend", {
			class: "unseen",
			children: L("new.kind")
		}), [!0, !1].map((e) => g("label", { children: [g("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), L(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? g(W, { templates: ua(e, t) }) : g(k, { children: [g(r, {
		label: L("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), g("p", {
		class: "channel-status",
		children: [e.has_window && g("span", { children: L("new.needsWindow") }), B(e.kind) && g(V, { text: R(n, e.kind) })]
	})] })] });
}
// src/channels/redaction/ranges.ts
function eo(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function to(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = no(n + r, r).length - 1, a = no(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function no(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var ro = f(0), io = (e) => e instanceof tt && ie() && (ut.value || ot.value);
function ao(e) {
	let t = getSelection();
	if (!t?.rangeCount) return null;
	let n = t.getRangeAt(0), r = [...e?.querySelectorAll(".message .text") ?? []].find((e) => e.contains(n.commonAncestorContainer));
	if (!r) return null;
	let i = new Range();
	return i.setStart(r, 0), i.setEnd(n.startContainer, n.startOffset), {
		before: i.toString(),
		text: n.toString()
	};
}
async function oo(e, { versions: t, field: n }, r) {
	let i = n ? { field: n } : {};
	for (let n of t) {
		let a = n === t.at(-1) ? r : [], o = {
			session: e.session,
			seq: n
		};
		await A("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: o,
			body: a.length ? {
				...i,
				ranges: a
			} : i
		}), e.showRedaction({
			...i,
			of: n,
			ranges: a
		}), ro.value += 1;
	}
}
function so({ model: e, message: t, onClose: r }) {
	let { versions: i, text: a, selected: o } = t, s = le(), l = E(null), u = M(to(a, o)), { busy: d, error: f, run: p } = C(), m = a.replaceAll("\r", " ");
	se(() => {
		l.current?.focus(), l.current?.setSelectionRange(u.peek().from, u.peek().to);
	}, []);
	let h = ({ currentTarget: e }) => {
		u.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, _ = eo(a, u.value);
	return g(c, {
		title: L(t.field ? "redact.titleField" : "redact.title"),
		action: L(_.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: d.value,
		error: f.value,
		onSubmit: () => void p(() => oo(e, t, _).then(r)),
		onClose: r,
		children: [
			g("div", {
				class: "labelled",
				children: [g("label", {
					class: "label",
					for: s,
					children: L("redact.select")
				}), g("textarea", {
					id: s,
					ref: l,
					class: "field",
					rows: 4,
					dir: "auto",
					inputMode: "none",
					spellcheck: !1,
					"aria-readonly": "true",
					value: m,
					onBeforeInput: (e) => e.preventDefault(),
					onInput: ({ currentTarget: e }) => e.value = m,
					onSelect: h,
					onKeyUp: h,
					onClick: h
				})]
			}),
			g("div", {
				class: "labelled",
				children: [g("span", {
					class: "label",
					children: L("redact.result")
				}), g("p", {
					class: "redacted-preview",
					dir: "auto",
					children: n(a, _)
				})]
			}),
			i.length > 1 && !t.field && g("p", { children: L("redact.versions") }),
			g("p", {
				class: "soft",
				children: L("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function co(e, t, { edits: n = [], caption: r, file: i } = {}) {
	let a = (t, n) => n ? {
		versions: [e.seq],
		text: n,
		field: t
	} : null;
	return e.type === "message" || e.type === "note" ? {
		versions: [e.seq, ...n],
		text: e.text
	} : r ? {
		versions: n,
		text: r
	} : t ? e.type === "consult_requested" ? a("note", e.note) : e.type === "attachment_pending" ? i ? {
		versions: [...e.name ? [e.seq] : [], i.seq],
		text: i.name,
		field: "name"
	} : a("name", e.name) : e.type === "notice" ? e.kind === "url" ? a("url", e.url) : e.kind === "file" ? a("name", e.name) : null : null : null;
}
function lo(e) {
	let t = (e, t, n = {}) => Object.entries(n).map(([n, r]) => ({
		versions: [e],
		text: r,
		field: t + n
	}));
	return e.flatMap((e) => {
		let { seq: n } = e;
		return e.type === "created" ? [...t(n, "contact.", e.contact), ...t(n, "data.", e.data)] : e.type === "joined" && e.party.role === "customer" ? t(n, "", { nick: e.party.nick }) : e.type === "notice" && e.kind === "nick" ? t(n, "", { nick: e.nick }) : e.type === "data" ? t(n, "data.", e.set) : [];
	}).filter(({ text: e }) => /[^*]/.test(e));
}
// src/channels/redaction/RedactDataMenu.tsx
function uo({ model: e }) {
	let t = M(null);
	if (!io(e) || !N()) return null;
	let n = lo(e.events.value);
	return g(k, { children: [n.length > 0 && g(et, {
		label: L("redact.data"),
		icon: ct,
		children: g("div", {
			class: "redact-values",
			children: n.map((e) => g(j, {
				bare: !0,
				onClick: () => t.value = e,
				children: g("span", {
					class: "cut",
					children: [
						e.field.replace(/^\w+\./, ""),
						": ",
						g("bdi", { children: e.text })
					]
				})
			}, `${e.versions} ${e.field}`))
		})
	}), t.value && g(so, {
		model: e,
		message: {
			...t.value,
			selected: null
		},
		onClose: () => t.value = null
	})] });
}
// src/channels/session.ts
var es = ([e]) => e?.type === "created" && e.channel || "", J = (e) => A("GET /v1/sessions/{session}/channel", { path: { session: e } }), ts = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ns({ session: e, events: t, outbox: n }) {
	let r = es(t.value), i = t.value.findLast((e) => it(e) !== null || ts.includes(e.type)), o = n.value.findLast(({ state: e }) => e === "refused"), s = r && `${i?.seq} ${o?.n}`;
	return a(async () => r ? J(e) : null, `${e} ${r}`, s).data.value;
}
var rs = (e) => b(() => w(() => ri(e, m.value)), [e]).value;
// src/channels/timeline/amendments.ts
function is(e) {
	let t = new Map(), n = new Map(), r = (e, t) => n.set(e, {
		...n.get(e),
		...t
	}), i = new Map(), a = (e) => i.get(e) ?? e;
	for (let o of e) if (o.type === "message_edited") {
		let e = t.get(o.of);
		e?.type === "message" ? t.set(o.of, {
			...e,
			text: o.text
		}) : r(a(o.of), { caption: o.text });
		let i = [...n.get(a(o.of))?.edits ?? [], o.seq];
		r(a(o.of), {
			isEdited: !0,
			edits: i
		});
	} else if (o.type === "message_deleted" && o.retracted) r(o.of, { isRetracted: !0 });
	else if (o.type === "message_deleted") {
		let e = a(o.of);
		t.set(e, {
			...o,
			seq: e,
			at: t.get(e)?.at ?? o.at
		});
	} else o.type === "reaction" ? r(a(o.of), { reactions: as(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function as(e, { by: t, emoji: n }) {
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
function os(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (ss(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, cs(e, r)), r.type === "delivery_status" && ls(t, r);
	}
	let r = [...t.values()].find(({ status: e }) => e === "retrying");
	for (let e of t.values()) r && e.status === "sending" && e.position > r.position && (e.isBlocked = !0);
	return t;
}
function ss(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function cs(e, t) {
	let { outcome: n, more: r, reason: i, code: a } = t, o = {
		...e,
		duplicated: e.duplicated || t.possibly_duplicated,
		fallback: e.fallback || t.fallback
	}, s = n === "sent" ? X(e.reached, "sent") : e.reached;
	if (e.status === "failed") return {
		...o,
		reached: s
	};
	let c = s !== void 0 || o.duplicated || e.reason === "timeout";
	if (n === "skipped" && c) return {
		...o,
		status: "skipped",
		reason: "timeout"
	};
	let l = {
		sent: r ? "sending" : X(s, "sent"),
		unknown: "sending",
		retrying: "retrying",
		failed: "failed",
		skipped: "skipped"
	};
	return {
		...o,
		status: l[n] ?? e.status,
		reached: s,
		reason: i,
		code: a
	};
}
function ls(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, us(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, us(n, r));
	}
}
function us(e, t) {
	let n = X(e.reached, t);
	return (e.status === "failed" || e.status === "skipped" ? !e.reached : Y.some((t) => t === e.status)) ? {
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
var ds = new WeakMap();
function Z(e) {
	let t = ds.get(e) ?? w(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...is(t),
			channel: es(t),
			service: n,
			deliveries: os(t)
		};
	});
	return ds.set(e, t), t;
}
// src/channels/timeline/describe.ts
var ec = [
	"referral_title",
	"referral_text",
	"referral_ref",
	"intent",
	"group",
	"referral_type",
	"referral_id"
];
function tc(e, t) {
	switch (e.type) {
		case "message_deleted": return L("message.unsent");
		case "attachment_pending": return e.name || L("file.unnamed");
		case "data": {
			let t = ec.flatMap((t) => e.set[`system.${t}`] ?? []).slice(0, 2);
			return t.length > 0 ? L("event.entry", { entry: t.map(h).join(" · ") }) : void 0;
		}
		case "opt_out_changed": return L(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? L("event.emailed") : e.outcome === "retrying" ? L("event.emailDelayed") : e.reason === "unreachable" ? L("event.emailBounced") : e.outcome === "failed" ? L("event.emailFailed") : null;
		}
		case "attachment_failed":
		case "delivery_status":
		case "delivery_target_added":
		case "delivery_target_removed":
		case "message_edited":
		case "message_redacted":
		case "reaction":
		case "resend_requested":
		case "superseded": return null;
		default: e.type;
	}
}
var nc = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Q(e, t) {
	if (!("external" in e && e.external)) return nr(e, t);
	let n = nc.get(i(Z(t).peek().channel)?.kind);
	return n ? L("message.fromApp", { app: n }) : L("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function rc({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Z(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return g("blockquote", {
		class: "quote",
		children: [
			g("span", {
				class: "unseen",
				children: [L("quote.label"), " "]
			}),
			o?.nick && g("b", { children: er(o) }),
			g("span", {
				class: "cut",
				dir: "auto",
				children: (a && (it(a) ?? tc(a, e))) ?? L("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function ic({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in I ? t : "unavailable");
	return g(k, { children: [g("p", {
		class: "row",
		children: [
			g(dt, { size: "large" }),
			g("span", {
				class: "cut",
				dir: "auto",
				children: e.name || L("file.unnamed")
			}),
			e.bytes !== void 0 && g("span", {
				class: "soft",
				children: rt(e.bytes)
			})
		]
	}), g("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: L(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function ac({ model: e, seq: n, name: r }) {
	let i = M(""), a = M(!1), o = E(null), s = (t) => e.files?.link(n, t).then((e) => i.value = e.playable ? `${e.url}${t ? `#${Date.now()}` : ""}` : "", () => i.value = "");
	return t(() => void s(!1), [n]), a.value ? g("p", {
		class: "small-text soft",
		children: L("file.unplayable")
	}) : i.value ? g("audio", {
		controls: !0,
		preload: "metadata",
		src: i.value,
		"aria-label": r,
		onError: ({ currentTarget: e }) => {
			a.value = o.current !== null, o.current = {
				time: e.currentTime,
				wasPlaying: !e.paused
			}, a.value || s(!0);
		},
		onLoadedData: ({ currentTarget: e }) => {
			let t = o.current;
			o.current = null, t && (e.currentTime = t.time), t?.wasPlaying && e.play().catch(() => {});
		}
	}) : null;
}
// src/channels/timeline/Status.tsx
var oc = {
	sending: S,
	retrying: S,
	sent: ce,
	delivered: T,
	read: T,
	skipped: e,
	failed: x
};
function sc({ delivery: e, lacksReceipts: t, onResend: n, onCancel: r }) {
	let { status: i, reached: a, reason: o, code: s, duplicated: c, fallback: l, isBlocked: u } = e, d = oc[i], f = i === "sent" && t, p = i === "failed", m = o && `reason.${o}` in I ? L(`reason.${o}`) : "";
	return g(k, { children: [
		l && g("span", { children: L("status.fallback") }),
		c && a && g("span", { children: [
			g(ue, { size: "small" }),
			" ",
			L("status.duplicated")
		] }),
		p && a && a !== "sent" && g("span", { children: L(`status.${a}`) }),
		g("span", {
			class: `delivery ${i}`,
			title: f ? L("status.final") : s && L("status.code", { code: s }),
			children: [
				g(d, { size: "small" }),
				" ",
				L(`status.${i}`),
				m && `${i === "retrying" ? "." : ":"} ${m}`,
				f && g("span", {
					class: "unseen",
					children: [". ", L("status.final")]
				})
			]
		}),
		p && n && g(j, {
			small: !0,
			onClick: n,
			children: L("status.resend")
		}),
		(i === "retrying" || u) && r && g(j, {
			small: !0,
			onClick: r,
			children: L("status.cancel")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var cc = st({});
function lc(e) {
	let { row: t, model: n } = e, r = v(cc), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i && !(r.onRedact && co(t.event, N()))) return g(dn, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = Z(n).value, l = a.type === "message_deleted", u = !l && o.get(a.seq) || {}, d = s.get(a.seq), f = n.party(a.by)?.role === "customer" && !("external" in a && a.external), p = t.kind === "file" ? t.event : u.file, m = c !== "" && a.audience === "all", h = [
		"entry",
		f ? "inbound" : "outbound",
		m && "on-channel",
		u.isRetracted && "retracted"
	];
	return g("div", {
		class: h.filter(Boolean).join(" "),
		"data-status": d?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && g(rc, {
				model: n,
				seq: a.reply_to
			}),
			g("div", {
				class: "entry-row",
				children: [
					p ? g(uc, {
						file: p,
						model: n,
						isGone: u.isGone === !0
					}) : i ? g(el, {
						event: a,
						model: n,
						amendment: u
					}) : g(dn, { ...e }),
					r.onQuote && m && !l && g(j, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: nn,
						iconLabel: L("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !u.isRetracted && a.type === "message" && n.isMine(a.by) && g(rl, {
						event: a,
						model: n
					}),
					r.onRedact && g(nl, {
						event: a,
						amendment: u,
						onRedact: r.onRedact
					})
				]
			}),
			u.caption && g(dc, { text: u.caption }),
			g("div", {
				class: "entry-notes",
				children: [g(tl, {
					event: a,
					amendment: u
				}), d && g(sc, {
					delivery: d,
					lacksReceipts: r.lacksReceipts === !0,
					onResend: r.canWrite ? () => $(n, "resend", a.seq) : void 0,
					onCancel: r.canWrite ? () => $(n, "retract", a.seq) : void 0
				})]
			})
		]
	});
}
function $(e, t, n) {
	let r = e.thread.outbox.find(({ frame: e }) => e.op === t && e.seq === n);
	r && r.state !== "refused" || (r && e.withdraw(r), e.thread.post({
		op: t,
		seq: n
	}));
}
function uc({ file: e, model: t, isGone: n }) {
	return g(rr, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: Q(e, t),
		whisper: ar(e, t),
		children: !n && e.mime.startsWith("audio/") && g(ac, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function dc({ text: e }) {
	return g("div", {
		class: "entry-row",
		children: g("div", {
			class: "message theirs customer",
			children: g("div", {
				class: "what",
				children: g("p", {
					class: "text",
					dir: "auto",
					children: g(ln, { text: e })
				})
			})
		})
	});
}
function el({ event: e, model: t, amendment: n }) {
	return g("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [g("div", {
			class: "what",
			children: e.type === "attachment_pending" ? g(k, { children: [g("p", {
				class: "author",
				children: Q(e, t)
			}), g(ic, {
				event: e,
				failure: n.failure
			})] }) : g("p", {
				class: "text soft",
				children: L("message.unsent")
			})
		}), g("span", {
			class: "at",
			children: g("time", {
				dateTime: e.at,
				title: l(e.at),
				children: at(e.at)
			})
		})]
	});
}
function tl({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return g(k, { children: [
		[...t ?? []].map(([e, t]) => g("span", {
			class: "reaction",
			children: [g("span", {
				class: "unseen",
				children: [L("message.reaction"), " "]
			}), t]
		}, e)),
		n && g("span", { children: L("message.edited") }),
		r && g("span", { children: L("message.retracted") }),
		e.type === "message" && e.template && g("span", { children: L("message.template", { name: D(e.template.key) }) })
	] });
}
function nl({ event: e, amendment: t, onRedact: n }) {
	let r = co(e, N(), t);
	return r ? g(j, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: ct,
		iconLabel: L("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => n({
			...r,
			selected: ao(e.closest(".entry"))
		})
	}) : null;
}
function rl({ event: e, model: n }) {
	let r = M(!1), i = M(0), a = ee(Z(n).peek().service)?.retract_within_s ?? 0, o = Date.parse(e.at) + a * 1e3, s = a > 0 && i.value !== o ? o - de.now() : 0;
	return t(() => {
		let e = s > 0 ? setTimeout(() => i.value = o, s) : void 0;
		return () => clearTimeout(e);
	}, [o]), s <= 0 ? null : g(j, {
		bare: !r.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			r.value && $(n, "retract", e.seq), r.value = !r.value;
		},
		onBlur: () => r.value = !1,
		children: L(r.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function il({ model: e, describe: t = ir, canWrite: n, onQuote: r, ...i }) {
	let { session: o } = e, { channel: s } = Z(e).value, c = b(() => w(() => Z(e).value.events), [e]), l = lt((e, n) => {
		let r = tc(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: u } = a(async () => s ? J(o) : null, `${o} ${s}`), d = u.value?.capabilities != null && !u.value.receipts, f = M(null), p = io(e) ? (t) => f.value = {
		model: e,
		message: t
	} : void 0;
	return g(cc.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			lacksReceipts: d,
			onRedact: p
		},
		children: [g(un, {
			...i,
			model: e,
			events: c,
			Row: lc,
			describe: l,
			author: Q,
			whisper: (e, t) => ar(e.event, t),
			original: tr
		}), f.value && g(so, {
			...f.value,
			onClose: () => f.value = null
		})]
	});
}
function al({ frame: e }) {
	return e.template ? L("message.template", { name: D(e.template) }) : e.op === "resend" ? L("status.resend") : e.op === "retract" ? L("message.retract") : void 0;
}
export { sr as C, cr as S, si as _, J as a, L as b, uo as c, la as d, K as f, U as g, W as h, is as i, ro as l, ea as m, al as n, rs as o, ra as p, rc as r, ns as s, il as t, sa as u, ci as v, F as x, li as y };
