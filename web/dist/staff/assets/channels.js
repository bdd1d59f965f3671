import { $ as e, $n as t, A as n, An as r, B as i, Bt as a, C as o, E as s, En as c, Et as l, Fn as u, Gn as d, Hn as f, Ht as p, I as m, It as h, J as g, Jn as _, K as v, Kn as y, Nn as ee, Nt as b, On as te, Pn as ne, Pt as re, Q as x, Qn as S, Rn as C, S as w, Sn as ie, T as ae, Tn as T, Vt as oe, W as se, Wn as ce, X as le, Xn as ue, Y as de, Yn as et, dn as tt, en as E, et as nt, g as rt, gn as D, h as it, in as at, k as O, mn as ot, nn as st, ot as k, qn as ct, qt as lt, st as ut, tn as dt, tr as en, vt as tn, w as nn, xt as rn, y as an, yt as on, z as A, zt as j } from "./shared.js";
import { C as sn, O as M, S as cn, b as ln, d as un, f as N, h as dn, l as er, o as tr, p as nr, s as rr, u as P } from "./talk.js";
// src/channels/Badge.tsx
var ir = new Map([
	["whatsapp", tn],
	["twilio", l],
	["smpp", l],
	["telegram", on],
	["instagram", g]
]);
function F({ channel: e, ...t }) {
	let n = e ? ir.get(j(e)?.kind) ?? v : re;
	return h(n, { ...t });
}
function ar({ channel: e, bare: t }) {
	if (!e) return null;
	let n = a(e);
	return h("span", {
		class: "channel-badge",
		title: n,
		children: [!t && h(F, {
			channel: e,
			size: "small"
		}), h("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/composer/fallback.ts
var I = (e) => e.filter((e) => e?.trim()).join("\n");
function L(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return or(t, n) ? null : {
			kind: "menu",
			text: I([M(e, t), cr(t.items)])
		};
		case "cards": return sr(t, n) ? null : {
			kind: "cards",
			text: lr(M(e, t), t)
		};
		case "link": return n.link && r.url ? null : ur(e, r);
		case "media": return r.file || dr(r.url) && n.files.length > 0 ? null : ur(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function or({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function sr({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function cr(e, t = 1) {
	return I(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function lr(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, I([
			e,
			t,
			r,
			...o,
			cr(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function ur(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: I([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var dr = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), R = {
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
}, z = ne(R, { de: () => ee(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function ei(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/markup.ts
function B(e, t) {
	return t === "open" ? e : (sn(), cn(e, t === "whatsapp" ? "whatsapp" : "plain"));
}
// src/channels/composer/sms.ts
var ti = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, ni = /[\f^{}\\[~\]|€]/, ri = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ii(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ti.test(e) && !ni.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => ni.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ri(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var V = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ai({ obstacle: e, onTemplate: n }) {
	let r = e === "optedOut";
	return h("div", {
		class: "channel-notice",
		role: "status",
		children: [
			h(r ? b : x, {}),
			h("p", { children: r ? z("closed.optedOut") : h(t, { children: [
				h("b", { children: z(`closed.${e}`) }),
				" ",
				z(n ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!r && n && h(A, {
				small: !0,
				onClick: n,
				children: z("template.choose")
			})
		]
	});
}
function oi({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: o } = e, s = B(t, a), c = r?.closes_at, l = c && function(e, t) {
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
	return h("p", {
		class: "channel-status",
		children: [
			c && l && h("span", {
				class: l.unit === "minutes" ? "running-out" : "",
				title: T(c),
				children: z(`window.${l.unit}`, { count: l.count })
			}),
			i && h("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: z("window.quota", i)
			}),
			V(a) && h(si, { text: (o && L(s, n, o)?.text) ?? s })
		]
	});
}
function si({ text: e }) {
	if (!e.trim()) return null;
	let { segments: n, forcesUcs2: r } = ii(e.trim());
	return h(t, { children: [h("span", { children: z("sms.segments", { count: n }) }), r && h("span", { children: z("sms.ucs2", { character: u(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(r)) }) })] });
}
function ci({ channel: e, text: n, content: r, hasFile: i }) {
	let { capabilities: a, kind: o } = e, s = B(n, o), c = s === n ? null : {
		kind: o === "whatsapp" ? "markup" : "plain",
		text: s
	}, l = (a && L(s, r, a)) ?? c;
	return h(t, { children: [l && h("figure", {
		class: "channel-preview",
		children: [h("figcaption", { children: z(`fallback.${l.kind}`) }), h("p", {
			dir: "auto",
			tabIndex: 0,
			children: l.text
		})]
	}), i && a?.files.length === 0 && h("p", {
		class: "channel-status",
		children: z("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var li = /\{\{\s*(\d+)\s*\}\}/g, ui = (e) => Math.max(0, ...Array.from(e.matchAll(li), ([, e]) => Number(e))), di = (e, t) => e.replace(li, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), H = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function U({ templates: e }) {
	let n = C(""), r = C({}), a = e.find((e) => e.key === n.value) ?? e[0];
	if (!a) return null;
	let o = (e) => `${a.key} ${e}`, s = a.values.map((e, t) => r.value[o(t)] ?? e);
	return h(t, { children: [
		h(i, {
			name: "template",
			label: z("template.open"),
			value: a.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${D(e.key)} (${c(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => n.value = e.value
		}),
		s.map((e, t) => h(i, {
			name: "value",
			label: z("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => r.value = {
				...r.value,
				[o(t)]: e.value
			}
		}, o(t))),
		h("figure", {
			class: "channel-preview",
			children: [h("figcaption", { children: z("template.preview") }), h("p", {
				dir: "auto",
				children: di(a.text, s)
			})]
		})
	] });
}
function ea({ templates: e, onSend: t, onClose: n }) {
	return h(s, {
		title: z("template.title"),
		action: z("template.send"),
		onSubmit: (e) => {
			t(H(e)), n();
		},
		onClose: n,
		children: h(U, { templates: e })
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
function ra({ session: e, name: n, isOnChannel: r, revision: i }) {
	let a = { session: e }, c = o(() => E("GET /v1/sessions/{session}/block", { path: a }), e, i), l = C(!1), { busy: d, error: f, run: p } = w(), m = (e) => p(async () => {
		let t = await e();
		c.cancel(), c.data.value = t, l.value = !1;
	}), g = (e) => () => {
		f.value = "", l.value = e;
	}, _ = (e) => m(() => at("PUT /v1/sessions/{session}/block", {
		path: a,
		body: { for: `${e.get("days")}d` }
	})), v = () => m(() => at("DELETE /v1/sessions/{session}/block", { path: a }));
	if (!c.data.value) return null;
	let { until: y } = c.data.value;
	return h(t, { children: [h("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && h("span", {
			class: "grow",
			title: T(y),
			children: z("block.until", { time: ie(y) })
		}), h(A, {
			small: !0,
			...y ? {} : { icon: se },
			onClick: y ? v : g(!0),
			children: z(y ? "block.lift" : "block.open")
		})]
	}), l.value ? h(s, {
		title: z("block.title", { name: u(n) }),
		action: z("block.open"),
		disabled: d.value,
		error: f.value,
		onSubmit: _,
		onClose: g(!1),
		children: [h("p", { children: z(r ? "block.channel" : "block.web") }), h(ia, {})]
	}) : h(ae, { text: f.value })] });
}
function ia() {
	let e = C(String(na));
	return h(i, {
		name: "days",
		label: z("block.for"),
		value: e.value,
		choices: ta.map((e) => ({
			value: String(e),
			label: z("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var W = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, G = (e = [], t) => e.filter((e) => e.can_start || W(e, t));
function aa(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return W(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var K = ({ kind: e }) => e === "whatsapp" || V(e), oa = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => K(e) && aa(e, t)) ?? e.find((e) => W(e, t)) ?? e.find(K) ?? e[0];
// src/channels/contact/NewMessage.tsx
function sa({ recipient: e, onOpen: t }) {
	return !p() || G(oe.value?.channels, e).length === 0 ? null : h(A, {
		small: !0,
		icon: v,
		onClick: () => t(e),
		children: z("new.title")
	});
}
function ca(e) {
	return e.code === "session_open" ? z("new.open") : e.code === "not_allowed" && e.field === "to" ? z("new.blocked") : nn(e);
}
function la({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: r, error: o, run: c } = w(ca), l = G(oe.value?.channels, e), u = C(""), d = C({}), f = C(an(e.name)), p = C(""), m = _({
		body: "",
		key: ""
	}), g = l.find((e) => e.channel === u.value) ?? oa(l, e);
	return g ? h(s, {
		title: z("new.title"),
		action: z("new.send"),
		disabled: r.value,
		error: o.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? H(e) : { text: p.value.trim() }, i = {
				channel: g.channel,
				to: String(e.get("to")),
				nick: f.value.trim(),
				...r
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: ot()
			}), await c(async () => {
				let { session: e } = await E("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				n(), t(e);
			});
		},
		onClose: n,
		children: [
			h(i, {
				label: z("new.channel"),
				value: g.channel,
				choices: l.map((e) => ({
					value: e.channel,
					label: a(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					u.value = e.value, o.value = "";
				}
			}),
			h(i, {
				name: "to",
				label: z(K(g) ? "new.phone" : "new.address"),
				value: d.value[g.channel] ?? aa(g, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = {
					...d.value,
					[g.channel]: e.value
				}
			}),
			h(i, {
				label: z("new.name"),
				hint: z("new.optional"),
				value: f.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => f.value = e.value
			}),
			h(da, {
				channel: g,
				name: f.value.trim(),
				text: p.value,
				onText: (e) => p.value = e
			}, g.channel)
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
function da({ channel: e, name: n, text: r, onText: a }) {
	let o = e.templates.length > 0, s = C(o && e.has_window);
	return h(t, { children: [o && h("fieldset", {
		class: "switch first-message",
		children: [h("legend", {
			class: "unseen",
			children: z("new.kind")
		}), [!0, !1].map((e) => h("label", { children: [h("input", {
			type: "radio",
			name: "kind",
			checked: s.value === e,
			onChange: () => s.value = e
		}), z(e ? "template.open" : "new.text")] }, e))]
	}), s.value ? h(U, { templates: ua(e, n) }) : h(t, { children: [h(i, {
		label: z("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => a(e.value)
	}), h("p", {
		class: "channel-status",
		children: [e.has_window && h("span", { children: z("new.needsWindow") }), V(e.kind) && h(si, { text: B(r, e.kind) })]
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
var ro = ce(0), io = (e) => e instanceof it && p() && (st.value || dt.value);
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
		await E("POST /v1/sessions/{session}/messages/{seq}/redact", {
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
	let { versions: i, text: a, selected: o } = t, c = ue(), l = _(null), u = C(to(a, o)), { busy: d, error: f, run: p } = w(), m = a.replaceAll("\r", " ");
	et(() => {
		l.current?.focus(), l.current?.setSelectionRange(u.peek().from, u.peek().to);
	}, []);
	let g = ({ currentTarget: e }) => {
		u.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, v = eo(a, u.value);
	return h(s, {
		title: z(t.field ? "redact.titleField" : "redact.title"),
		action: z(v.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: d.value,
		error: f.value,
		onSubmit: () => void p(() => oo(e, t, v).then(r)),
		onClose: r,
		children: [
			h("div", {
				class: "labelled",
				children: [h("label", {
					class: "label",
					for: c,
					children: z("redact.select")
				}), h("textarea", {
					id: c,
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
					onSelect: g,
					onKeyUp: g,
					onClick: g
				})]
			}),
			h("div", {
				class: "labelled",
				children: [h("span", {
					class: "label",
					children: z("redact.result")
				}), h("p", {
					class: "redacted-preview",
					dir: "auto",
					children: n(a, v)
				})]
			}),
			i.length > 1 && !t.field && h("p", { children: z("redact.versions") }),
			h("p", {
				class: "soft",
				children: z("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function co(e, { edits: t = [], caption: n, file: r } = {}) {
	let i = (t, n) => n ? {
		versions: [e.seq],
		text: n,
		field: t
	} : null;
	return e.type === "message" || e.type === "note" ? {
		versions: [e.seq, ...t],
		text: e.text
	} : n ? {
		versions: t,
		text: n
	} : e.type === "consult_requested" ? i("note", e.note) : e.type === "attachment_pending" ? r ? {
		versions: [...e.name ? [e.seq] : [], r.seq],
		text: r.name,
		field: "name"
	} : i("name", e.name) : e.type === "notice" ? e.kind === "url" ? i("url", e.url) : e.kind === "file" ? i("name", e.name) : null : null;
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
	let n = C(null);
	if (!io(e)) return null;
	let r = lo(e.events.value);
	return h(t, { children: [r.length > 0 && h(rt, {
		label: z("redact.data"),
		icon: k,
		children: h("div", {
			class: "redact-values",
			children: r.map((e) => h(A, {
				bare: !0,
				onClick: () => n.value = e,
				children: h("span", {
					class: "cut",
					children: [
						e.field.replace(/^\w+\./, ""),
						": ",
						h("bdi", { children: e.text })
					]
				})
			}, `${e.versions} ${e.field}`))
		})
	}), n.value && h(so, {
		model: e,
		message: {
			...n.value,
			selected: null
		},
		onClose: () => n.value = null
	})] });
}
// src/channels/session.ts
var es = ([e]) => e?.type === "created" && e.channel || "", q = (e) => E("GET /v1/sessions/{session}/channel", { path: { session: e } }), ts = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ns({ session: e, events: t, outbox: n }) {
	let r = es(t.value), i = t.value.findLast((e) => O(e) !== null || ts.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), s = r && `${i?.seq} ${a?.n}`;
	return o(async () => r ? q(e) : null, `${e} ${r}`, s).data.value;
}
var rs = (e) => d(() => f(() => ei(e, m.value)), [e]).value;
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
var J = [
	void 0,
	"sent",
	"delivered",
	"read"
], Y = (e, t) => e && J.indexOf(e) > J.indexOf(t) ? e : t;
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
	}, s = n === "sent" ? Y(e.reached, "sent") : e.reached;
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
		sent: r ? "sending" : Y(s, "sent"),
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
	let n = Y(e.reached, t);
	return (e.status === "failed" || e.status === "skipped" ? !e.reached : J.some((t) => t === e.status)) ? {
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
function X(e) {
	let t = ds.get(e) ?? f(() => {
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
		case "message_deleted": return z("message.unsent");
		case "attachment_pending": return e.name || z("file.unnamed");
		case "data": {
			let t = ec.flatMap((t) => e.set[`system.${t}`] ?? []).slice(0, 2);
			return t.length > 0 ? z("event.entry", { entry: t.map(u).join(" · ") }) : void 0;
		}
		case "opt_out_changed": return z(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? z("event.emailed") : e.outcome === "failed" ? z("event.emailFailed") : null;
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
function Z(e, t) {
	if (!("external" in e && e.external)) return tr(e, t);
	let n = nc.get(j(X(t).peek().channel)?.kind);
	return n ? z("message.fromApp", { app: n }) : z("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function rc({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = X(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return h("blockquote", {
		class: "quote",
		children: [
			h("span", {
				class: "unseen",
				children: [z("quote.label"), " "]
			}),
			o?.nick && h("b", { children: dn(o) }),
			h("span", {
				class: "cut",
				dir: "auto",
				children: (a && (O(a) ?? tc(a, e))) ?? z("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function ic({ event: e, failure: n }) {
	let i = n && (`file.failed.${n}` in R ? n : "unavailable");
	return h(t, { children: [h("p", {
		class: "row",
		children: [
			h(ut, { size: "large" }),
			h("span", {
				class: "cut",
				dir: "auto",
				children: e.name || z("file.unnamed")
			}),
			e.bytes !== void 0 && h("span", {
				class: "soft",
				children: r(e.bytes)
			})
		]
	}), h("p", {
		class: `small-text ${i ? "trouble" : "soft"}`,
		children: z(i ? `file.failed.${i}` : "file.pending")
	})] });
}
function ac({ model: e, seq: t, name: n }) {
	let r = C(""), i = C(!1), a = _(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return S(() => void o(!1), [t]), i.value ? h("p", {
		class: "small-text soft",
		children: z("file.unplayable")
	}) : r.value ? h("audio", {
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
var oc = {
	sending: x,
	retrying: x,
	sent: de,
	delivered: le,
	read: le,
	skipped: e,
	failed: b
};
function sc({ delivery: e, lacksReceipts: n, onResend: r, onCancel: i }) {
	let { status: a, reached: o, reason: s, code: c, duplicated: l, fallback: u, isBlocked: d } = e, f = oc[a], p = a === "sent" && n, m = a === "failed", g = s && `reason.${s}` in R ? z(`reason.${s}`) : "";
	return h(t, { children: [
		u && h("span", { children: z("status.fallback") }),
		l && o && h("span", { children: [
			h(nt, { size: "small" }),
			" ",
			z("status.duplicated")
		] }),
		m && o && o !== "sent" && h("span", { children: z(`status.${o}`) }),
		h("span", {
			class: `delivery ${a}`,
			title: p ? z("status.final") : c && z("status.code", { code: c }),
			children: [
				h(f, { size: "small" }),
				" ",
				z(`status.${a}`),
				g && `${a === "retrying" ? "." : ":"} ${g}`,
				p && h("span", {
					class: "unseen",
					children: [". ", z("status.final")]
				})
			]
		}),
		m && r && h(A, {
			small: !0,
			onClick: r,
			children: z("status.resend")
		}),
		(a === "retrying" || d) && i && h(A, {
			small: !0,
			onClick: i,
			children: z("status.cancel")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var Q = en({});
function cc(e) {
	let { row: t, model: n } = e, r = ct(Q), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i && !(r.onRedact && co(t.event))) return h(N, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = X(n).value, l = a.type === "message_deleted", u = !l && o.get(a.seq) || {}, d = s.get(a.seq), f = n.party(a.by)?.role === "customer" && !("external" in a && a.external), p = t.kind === "file" ? t.event : u.file, m = c !== "" && a.audience === "all", g = [
		"entry",
		f ? "inbound" : "outbound",
		m && "on-channel",
		u.isRetracted && "retracted"
	];
	return h("div", {
		class: g.filter(Boolean).join(" "),
		"data-status": d?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && h(rc, {
				model: n,
				seq: a.reply_to
			}),
			h("div", {
				class: "entry-row",
				children: [
					p ? h(lc, {
						file: p,
						model: n,
						isGone: u.isGone === !0
					}) : i ? h(dc, {
						event: a,
						model: n,
						amendment: u
					}) : h(N, { ...e }),
					r.onQuote && m && !l && h(A, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: rn,
						iconLabel: z("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !u.isRetracted && a.type === "message" && n.isMine(a.by) && h(nl, {
						event: a,
						model: n
					}),
					r.onRedact && h(tl, {
						event: a,
						amendment: u,
						onRedact: r.onRedact
					})
				]
			}),
			u.caption && h(uc, { text: u.caption }),
			h("div", {
				class: "entry-notes",
				children: [h(el, {
					event: a,
					amendment: u
				}), d && h(sc, {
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
function lc({ file: e, model: t, isGone: n }) {
	return h(nr, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: Z(e, t),
		whisper: P(e, t),
		children: !n && e.mime.startsWith("audio/") && h(ac, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function uc({ text: e }) {
	return h("div", {
		class: "entry-row",
		children: h("div", {
			class: "message theirs customer",
			children: h("div", {
				class: "what",
				children: h("p", {
					class: "text",
					dir: "auto",
					children: h(ln, { text: e })
				})
			})
		})
	});
}
function dc({ event: e, model: n, amendment: r }) {
	return h("div", {
		class: `message placeholder last theirs ${n.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [h("div", {
			class: "what",
			children: e.type === "attachment_pending" ? h(t, { children: [h("p", {
				class: "author",
				children: Z(e, n)
			}), h(ic, {
				event: e,
				failure: r.failure
			})] }) : h("p", {
				class: "text soft",
				children: z("message.unsent")
			})
		}), h("span", {
			class: "at",
			children: h("time", {
				dateTime: e.at,
				title: T(e.at),
				children: te(e.at)
			})
		})]
	});
}
function el({ event: e, amendment: { reactions: n, isEdited: r, isRetracted: i } }) {
	return h(t, { children: [
		[...n ?? []].map(([e, t]) => h("span", {
			class: "reaction",
			children: [h("span", {
				class: "unseen",
				children: [z("message.reaction"), " "]
			}), t]
		}, e)),
		r && h("span", { children: z("message.edited") }),
		i && h("span", { children: z("message.retracted") }),
		e.type === "message" && e.template && h("span", { children: z("message.template", { name: D(e.template.key) }) })
	] });
}
function tl({ event: e, amendment: t, onRedact: n }) {
	let r = co(e, t);
	return r ? h(A, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: k,
		iconLabel: z("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => n({
			...r,
			selected: ao(e.closest(".entry"))
		})
	}) : null;
}
function nl({ event: e, model: t }) {
	let n = C(!1), r = C(0), i = lt(X(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - tt.now() : 0;
	return S(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : h(A, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && $(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: z(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function rl({ model: e, describe: t = rr, canWrite: n, onQuote: r, ...i }) {
	let { session: a } = e, { channel: s } = X(e).value, c = d(() => f(() => X(e).value.events), [e]), l = y((e, n) => {
		let r = tc(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: u } = o(async () => s ? q(a) : null, `${a} ${s}`), p = u.value?.capabilities != null && !u.value.receipts, m = C(null), g = io(e) ? (t) => m.value = {
		model: e,
		message: t
	} : void 0;
	return h(Q.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			lacksReceipts: p,
			onRedact: g
		},
		children: [h(un, {
			...i,
			model: e,
			events: c,
			Row: cc,
			describe: l,
			author: Z,
			whisper: (e, t) => P(e.event, t),
			original: er
		}), m.value && h(so, {
			...m.value,
			onClose: () => m.value = null
		})]
	});
}
function il({ frame: e }) {
	return e.template ? z("message.template", { name: D(e.template) }) : e.op === "resend" ? z("status.resend") : e.op === "retract" ? z("message.retract") : void 0;
}
export { F as C, ar as S, ai as _, q as a, z as b, uo as c, la as d, G as f, H as g, U as h, is as i, ro as l, ea as m, il as n, rs as o, ra as p, rc as r, ns as s, rl as t, sa as u, oi as v, L as x, ci as y };
