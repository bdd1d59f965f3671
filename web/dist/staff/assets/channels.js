import { At as e, Bn as t, Bt as n, C as r, Dn as i, Dt as a, En as o, F as s, Fn as c, Ft as l, G as u, Gn as d, Hn as f, It as p, J as m, Jn as h, Jt as g, Kn as _, Ln as ee, Nt as v, On as y, Ot as te, P as b, Pt as ne, Rn as x, S, Sn as re, T as C, U as ie, Un as ae, V as w, Vn as T, W as oe, Y as se, Yt as ce, Zt as le, an as ue, bn as de, bt as et, cn as tt, ft as nt, g as rt, gn as it, h as at, ht as ot, j as E, jn as D, m as st, nt as ct, pt as lt, q as O, qt as k, tt as ut, un as A, w as dt, wn as en, x as j, yn as M, z as tn, zn as nn } from "./shared.js";
import { E as rn, b as an, d as on, f as sn, h as cn, l as ln, o as un, p as dn, s as er, u as tr } from "./talk.js";
// src/channels/Badge.tsx
var nr = new Map([
	["whatsapp", nt],
	["twilio", et],
	["smpp", et],
	["telegram", lt],
	["instagram", ie]
]);
function rr({ channel: t, ...n }) {
	let r = t ? nr.get(v(t)?.kind) ?? w : te;
	return e(r, { ...n });
}
function ir({ channel: t, bare: n }) {
	if (!t) return null;
	let r = ne(t);
	return e("span", {
		class: "channel-badge",
		title: r,
		children: [!n && e(rr, {
			channel: t,
			size: "small"
		}), e("span", {
			class: "cut",
			dir: "auto",
			children: r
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
		case "time": return ar(t, n) ? null : {
			kind: "menu",
			text: N([rn(e, t), F(t.items)])
		};
		case "cards": return or(t, n) ? null : {
			kind: "cards",
			text: sr(rn(e, t), t)
		};
		case "link": return n.link && r.url ? null : I(e, r);
		case "media": return r.file || cr(r.url) && n.files.length > 0 ? null : I(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function ar({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function or({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function F(e, t = 1) {
	return N(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function sr(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, N([
			e,
			t,
			r,
			...o,
			F(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function I(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: N([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var cr = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), L = {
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
	"message.redact": "Redact",
	"redact.title": "Redact a message",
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
}, R = i(L, { de: () => o(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function lr(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var ur = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, z = /[\f^{}\\[~\]|€]/, dr = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ei(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ur.test(e) && !z.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => z.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of dr(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var B = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ti({ obstacle: t, onTemplate: n }) {
	let r = t === "optedOut";
	return e("div", {
		class: "channel-notice",
		role: "status",
		children: [
			e(r ? a : O, {}),
			e("p", { children: r ? R("closed.optedOut") : e(_, { children: [
				e("b", { children: R(`closed.${t}`) }),
				" ",
				R(n ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!r && n && e(b, {
				small: !0,
				onClick: n,
				children: R("template.choose")
			})
		]
	});
}
function ni({ channel: t, text: n, content: r }) {
	let { window: i, quota: a, kind: o, capabilities: s } = t, c = i?.closes_at, l = c && function(e, t) {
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
	}(c, E.value);
	return e("p", {
		class: "channel-status",
		children: [
			c && l && e("span", {
				class: l.unit === "minutes" ? "running-out" : "",
				title: M(c),
				children: R(`window.${l.unit}`, { count: l.count })
			}),
			a && e("span", {
				class: a.left <= 1 ? "running-out" : "",
				children: R("window.quota", a)
			}),
			B(o) && e(V, { text: (s && P(n, r, s)?.text) ?? n })
		]
	});
}
function V({ text: t }) {
	if (!t.trim()) return null;
	let { segments: n, forcesUcs2: r } = ei(t.trim());
	return e(_, { children: [e("span", { children: R("sms.segments", { count: n }) }), r && e("span", { children: R("sms.ucs2", { character: y(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(r)) }) })] });
}
function ri({ channel: { capabilities: t }, text: n, content: r, hasFile: i }) {
	let a = t && P(n, r, t);
	return e(_, { children: [a && e("figure", {
		class: "channel-preview",
		children: [e("figcaption", { children: R(`fallback.${a.kind}`) }), e("p", {
			dir: "auto",
			tabIndex: 0,
			children: a.text
		})]
	}), i && t?.files.length === 0 && e("p", {
		class: "channel-status",
		children: R("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var H = /\{\{\s*(\d+)\s*\}\}/g, ii = (e) => Math.max(0, ...Array.from(e.matchAll(H), ([, e]) => Number(e))), ai = (e, t) => e.replace(H, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), U = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function W({ templates: t }) {
	let n = D(""), r = D({}), i = t.find((e) => e.key === n.value) ?? t[0];
	if (!i) return null;
	let a = (e) => `${i.key} ${e}`, o = i.values.map((e, t) => r.value[a(t)] ?? e);
	return e(_, { children: [
		e(s, {
			name: "template",
			label: R("template.open"),
			value: i.key,
			choices: t.map((e) => ({
				value: e.key,
				label: `${A(e.key)} (${de(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => n.value = e.value
		}),
		o.map((t, n) => e(s, {
			name: "value",
			label: R("template.value", { number: n + 1 }),
			value: t,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => r.value = {
				...r.value,
				[a(n)]: e.value
			}
		}, a(n))),
		e("figure", {
			class: "channel-preview",
			children: [e("figcaption", { children: R("template.preview") }), e("p", {
				dir: "auto",
				children: ai(i.text, o)
			})]
		})
	] });
}
function oi({ templates: t, onSend: n, onClose: r }) {
	return e(C, {
		title: R("template.title"),
		action: R("template.send"),
		onSubmit: (e) => {
			n(U(e)), r();
		},
		onClose: r,
		children: e(W, { templates: t })
	});
}
// src/channels/contact/Block.tsx
var si = [
	1,
	7,
	30,
	90,
	365
], ci = 7;
function li({ session: t, name: n, isOnChannel: r, revision: i }) {
	let a = { session: t }, o = S(() => k("GET /v1/sessions/{session}/block", { path: a }), t, i), s = D(!1), { busy: c, error: l, run: u } = j(), d = (e) => u(async () => {
		let t = await e();
		o.cancel(), o.data.value = t, s.value = !1;
	}), f = (e) => () => {
		l.value = "", s.value = e;
	}, p = (e) => d(() => le("PUT /v1/sessions/{session}/block", {
		path: a,
		body: { for: `${e.get("days")}d` }
	})), m = () => d(() => le("DELETE /v1/sessions/{session}/block", { path: a }));
	if (!o.data.value) return null;
	let { until: h } = o.data.value;
	return e(_, { children: [e("div", {
		class: h ? "block-control blocked" : "block-control",
		children: [h && e("span", {
			class: "grow",
			title: M(h),
			children: R("block.until", { time: it(h) })
		}), e(b, {
			small: !0,
			...h ? {} : { icon: tn },
			onClick: h ? m : f(!0),
			children: R(h ? "block.lift" : "block.open")
		})]
	}), s.value ? e(C, {
		title: R("block.title", { name: y(n) }),
		action: R("block.open"),
		disabled: c.value,
		error: l.value,
		onSubmit: p,
		onClose: f(!1),
		children: [e("p", { children: R(r ? "block.channel" : "block.web") }), e(ui, {})]
	}) : e(dt, { text: l.value })] });
}
function ui() {
	let t = D(String(ci));
	return e(s, {
		name: "days",
		label: R("block.for"),
		value: t.value,
		choices: si.map((e) => ({
			value: String(e),
			label: R("block.days", { count: e })
		})),
		onChange: ({ currentTarget: e }) => t.value = e.value
	});
}
// src/channels/contact/recipient.ts
var G = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, K = (e = [], t) => e.filter((e) => e.can_start || G(e, t));
function di(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return G(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var q = ({ kind: e }) => e === "whatsapp" || B(e), ea = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => q(e) && di(e, t)) ?? e.find((e) => G(e, t)) ?? e.find(q) ?? e[0];
// src/channels/contact/NewMessage.tsx
function ta({ recipient: t, onOpen: n }) {
	return !p() || K(l.value?.channels, t).length === 0 ? null : e(b, {
		small: !0,
		icon: w,
		onClick: () => n(t),
		children: R("new.title")
	});
}
function na(e) {
	return e.code === "session_open" ? R("new.open") : e.code === "not_allowed" && e.field === "to" ? R("new.blocked") : r(e);
}
function ra({ recipient: t, onStarted: n, onClose: r }) {
	let { busy: i, error: a, run: o } = j(na), c = K(l.value?.channels, t), u = D(""), d = D({}), f = D(t.name === "Customer" ? "" : t.name), p = D(""), m = T({
		body: "",
		key: ""
	}), h = c.find((e) => e.channel === u.value) ?? ea(c, t);
	return h ? e(C, {
		title: R("new.title"),
		action: R("new.send"),
		disabled: i.value,
		error: a.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? U(e) : { text: p.value.trim() }, i = {
				channel: h.channel,
				to: String(e.get("to")),
				nick: f.value.trim(),
				...t
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: tt()
			}), await o(async () => {
				let { session: e } = await k("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				r(), n(e);
			});
		},
		onClose: r,
		children: [
			e(s, {
				label: R("new.channel"),
				value: h.channel,
				choices: c.map((e) => ({
					value: e.channel,
					label: ne(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					u.value = e.value, a.value = "";
				}
			}),
			e(s, {
				name: "to",
				label: R(q(h) ? "new.phone" : "new.address"),
				value: d.value[h.channel] ?? di(h, t),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = {
					...d.value,
					[h.channel]: e.value
				}
			}),
			e(s, {
				label: R("new.name"),
				hint: R("new.optional"),
				value: f.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => f.value = e.value
			}),
			e(aa, {
				channel: h,
				name: f.value.trim(),
				text: p.value,
				onText: (e) => p.value = e
			}, h.channel)
		]
	}) : null;
}
var ia = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: ii(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function aa({ channel: t, name: n, text: r, onText: i }) {
	let a = t.templates.length > 0, o = D(a && t.has_window);
	return e(_, { children: [a && e("fieldset", {
		class: "switch first-message",
		children: [e("legend", {
			class: "unseen",
			children: R("new.kind")
		}), [!0, !1].map((t) => e("label", { children: [e("input", {
			type: "radio",
			name: "kind",
			checked: o.value === t,
			onChange: () => o.value = t
		}), R(t ? "template.open" : "new.text")] }, t))]
	}), o.value ? e(W, { templates: ia(t, n) }) : e(_, { children: [e(s, {
		label: R("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), e("p", {
		class: "channel-status",
		children: [t.has_window && e("span", { children: R("new.needsWindow") }), B(t.kind) && e(V, { text: r })]
	})] })] });
}
// src/channels/redaction/ranges.ts
function oa(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function sa(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = ca(n + r, r).length - 1, a = ca(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function ca(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var la = ee(0);
function ua(e) {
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
async function da(e, t, n) {
	for (let r of t) {
		let i = r === t.at(-1) ? n : [], a = {
			session: e.session,
			seq: r
		};
		await k("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: a,
			body: i.length ? { ranges: i } : {}
		}), e.showRedaction({
			of: r,
			ranges: i
		}), la.value += 1;
	}
}
function eo({ model: t, message: { versions: n, text: r, selected: i }, onClose: a }) {
	let o = ae(), s = T(null), c = D(sa(r, i)), { busy: l, error: u, run: d } = j(), p = r.replaceAll("\r", " ");
	f(() => {
		s.current?.focus(), s.current?.setSelectionRange(c.peek().from, c.peek().to);
	}, []);
	let m = ({ currentTarget: e }) => {
		c.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, h = oa(r, c.value);
	return e(C, {
		title: R("redact.title"),
		action: R(h.length ? "redact.selection" : "redact.whole"),
		disabled: l.value,
		error: u.value,
		onSubmit: () => void d(() => da(t, n, h).then(a)),
		onClose: a,
		children: [
			e("div", {
				class: "labelled",
				children: [e("label", {
					class: "label",
					for: o,
					children: R("redact.select")
				}), e("textarea", {
					id: o,
					ref: s,
					class: "field",
					rows: 4,
					dir: "auto",
					inputMode: "none",
					spellcheck: !1,
					"aria-readonly": "true",
					value: p,
					onBeforeInput: (e) => e.preventDefault(),
					onInput: ({ currentTarget: e }) => e.value = p,
					onSelect: m,
					onKeyUp: m,
					onClick: m
				})]
			}),
			e("div", {
				class: "labelled",
				children: [e("span", {
					class: "label",
					children: R("redact.result")
				}), e("p", {
					class: "redacted-preview",
					dir: "auto",
					children: rt(r, h)
				})]
			}),
			n.length > 1 && e("p", { children: R("redact.versions") }),
			e("p", {
				class: "soft",
				children: R("redact.warning")
			})
		]
	});
}
// src/channels/session.ts
var to = ([e]) => e?.type === "created" && e.channel || "", J = (e) => k("GET /v1/sessions/{session}/channel", { path: { session: e } }), no = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ro({ session: e, events: t, outbox: n }) {
	let r = to(t.value), i = t.value.findLast((e) => at(e) !== null || no.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return S(async () => r ? J(e) : null, `${e} ${r}`, o).data.value;
}
var io = (e) => x(() => c(() => lr(e, E.value)), [e]).value;
// src/channels/timeline/amendments.ts
function ao(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: oo(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function oo(e, { by: t, emoji: n }) {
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
function so(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (co(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, lo(e, r)), r.type === "delivery_status" && uo(t, r);
	}
	return t;
}
function co(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function lo(e, t) {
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
function uo(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, es(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, es(n, r));
	}
}
function es(e, t) {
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
var ts = new WeakMap();
function Z(e) {
	let t = ts.get(e) ?? c(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...ao(t),
			channel: to(t),
			service: n,
			deliveries: so(t)
		};
	});
	return ts.set(e, t), t;
}
// src/channels/timeline/describe.ts
function ns(e, t) {
	switch (e.type) {
		case "message_deleted": return R("message.unsent");
		case "attachment_pending": return e.name || R("file.unnamed");
		case "opt_out_changed": return R(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? R("event.emailed") : e.outcome === "failed" ? R("event.emailFailed") : null;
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
var rs = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Q(e, t) {
	if (!("external" in e && e.external)) return un(e, t);
	let n = rs.get(v(Z(t).peek().channel)?.kind);
	return n ? R("message.fromApp", { app: n }) : R("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function is({ model: t, seq: n }) {
	let { bySeq: r, amendments: i } = Z(t).value, a = r.get(n), o = a?.type === "attachment_pending" ? i.get(n)?.file ?? a : a, s = t.party(a?.by);
	return e("blockquote", {
		class: "quote",
		children: [
			e("span", {
				class: "unseen",
				children: [R("quote.label"), " "]
			}),
			s?.nick && e("b", { children: cn(s) }),
			e("span", {
				class: "cut",
				dir: "auto",
				children: (o && (at(o) ?? ns(o, t))) ?? R("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function as({ event: t, failure: n }) {
	let r = n && (`file.failed.${n}` in L ? n : "unavailable");
	return e(_, { children: [e("p", {
		class: "row",
		children: [
			e(ct, { size: "large" }),
			e("span", {
				class: "cut",
				dir: "auto",
				children: t.name || R("file.unnamed")
			}),
			t.bytes !== void 0 && e("span", {
				class: "soft",
				children: en(t.bytes)
			})
		]
	}), e("p", {
		class: `small-text ${r ? "trouble" : "soft"}`,
		children: R(r ? `file.failed.${r}` : "file.pending")
	})] });
}
function os({ model: t, seq: n, name: r }) {
	let i = D(""), a = D(!1), o = T(null), s = (e) => t.files?.link(n, e).then((t) => i.value = t.playable ? `${t.url}${e ? `#${Date.now()}` : ""}` : "", () => i.value = "");
	return d(() => void s(!1), [n]), a.value ? e("p", {
		class: "small-text soft",
		children: R("file.unplayable")
	}) : i.value ? e("audio", {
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
var ss = {
	sending: O,
	retrying: O,
	sent: oe,
	delivered: u,
	read: u,
	skipped: m,
	failed: a
};
function cs({ delivery: t, lacksReceipts: n, onResend: r }) {
	let { status: i, reached: a, reason: o, code: s, duplicated: c, fallback: l } = t, u = ss[i], d = i === "sent" && n, f = i === "failed", p = o && `reason.${o}` in L ? R(`reason.${o}`) : "";
	return e(_, { children: [
		l && e("span", { children: R("status.fallback") }),
		c && a && e("span", { children: [
			e(se, { size: "small" }),
			" ",
			R("status.duplicated")
		] }),
		f && a && a !== "sent" && e("span", { children: R(`status.${a}`) }),
		e("span", {
			class: `delivery ${i}`,
			title: d ? R("status.final") : s && R("status.code", { code: s }),
			children: [
				e(u, { size: "small" }),
				" ",
				R(`status.${i}`),
				p && `${i === "retrying" ? "." : ":"} ${p}`,
				d && e("span", {
					class: "unseen",
					children: [". ", R("status.final")]
				})
			]
		}),
		f && r && e(b, {
			small: !0,
			onClick: r,
			children: R("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var ls = h({});
function us(n) {
	let { row: r, model: i } = n, a = t(ls), o = r.kind === "line" && (r.event.type === "attachment_pending" || r.event.type === "message_deleted");
	if (!("event" in r) || r.kind === "line" && !o) return e(sn, { ...n });
	let { event: s } = r, { amendments: c, deliveries: l, channel: u } = Z(i).value, d = s.type === "message_deleted", f = !d && c.get(s.seq) || {}, p = l.get(s.seq), m = i.party(s.by)?.role === "customer" && !("external" in s && s.external), h = r.kind === "file" ? r.event : f.file, g = u !== "" && s.audience === "all", _ = [
		"entry",
		m ? "inbound" : "outbound",
		g && "on-channel",
		f.isRetracted && "retracted"
	];
	return e("div", {
		class: _.filter(Boolean).join(" "),
		"data-status": p?.status,
		children: [
			"reply_to" in s && s.reply_to !== void 0 && e(is, {
				model: i,
				seq: s.reply_to
			}),
			e("div", {
				class: "entry-row",
				children: [
					h ? e(ds, {
						file: h,
						model: i,
						isGone: f.isGone === !0
					}) : r.kind === "line" ? e(tc, {
						event: s,
						model: i,
						amendment: f
					}) : e(sn, { ...n }),
					a.onQuote && g && !d && e(b, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: ot,
						iconLabel: R("message.reply"),
						onClick: () => a.onQuote?.(s.seq)
					}),
					a.canWrite && !u && !f.isRetracted && s.type === "message" && i.isMine(s.by) && e(ic, {
						event: s,
						model: i
					}),
					a.onRedact && e(rc, {
						event: s,
						amendment: f,
						onRedact: a.onRedact
					})
				]
			}),
			f.caption && e(ec, { text: f.caption }),
			e("div", {
				class: "entry-notes",
				children: [e(nc, {
					event: s,
					amendment: f
				}), p && e(cs, {
					delivery: p,
					lacksReceipts: a.lacksReceipts === !0,
					onResend: a.canWrite ? () => $(i, "resend", s.seq) : void 0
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
function ds({ file: t, model: n, isGone: r }) {
	return e(dn, {
		event: t,
		model: n,
		isGone: r,
		isStaff: !0,
		author: Q(t, n),
		whisper: tr(t, n),
		children: !r && t.mime.startsWith("audio/") && e(os, {
			model: n,
			seq: t.seq,
			name: t.name
		})
	});
}
function ec({ text: t }) {
	return e("div", {
		class: "entry-row",
		children: e("div", {
			class: "message theirs customer",
			children: e("div", {
				class: "what",
				children: e("p", {
					class: "text",
					dir: "auto",
					children: e(an, { text: t })
				})
			})
		})
	});
}
function tc({ event: t, model: n, amendment: r }) {
	return e("div", {
		class: `message placeholder last theirs ${n.party(t.by)?.role ?? "system"}`,
		"data-seq": t.seq,
		children: [e("div", {
			class: "what",
			children: t.type === "attachment_pending" ? e(_, { children: [e("p", {
				class: "author",
				children: Q(t, n)
			}), e(as, {
				event: t,
				failure: r.failure
			})] }) : e("p", {
				class: "text soft",
				children: R("message.unsent")
			})
		}), e("span", {
			class: "at",
			children: e("time", {
				dateTime: t.at,
				title: M(t.at),
				children: re(t.at)
			})
		})]
	});
}
function nc({ event: t, amendment: { reactions: n, isEdited: r, isRetracted: i } }) {
	return e(_, { children: [
		[...n ?? []].map(([t, n]) => e("span", {
			class: "reaction",
			children: [e("span", {
				class: "unseen",
				children: [R("message.reaction"), " "]
			}), n]
		}, t)),
		r && e("span", { children: R("message.edited") }),
		i && e("span", { children: R("message.retracted") }),
		t.type === "message" && t.template && e("span", { children: R("message.template", { name: A(t.template.key) }) })
	] });
}
function rc({ event: t, amendment: n, onRedact: r }) {
	let i = t.type === "message" || t.type === "note" ? t : void 0, a = i?.text ?? n.caption;
	if (!a) return null;
	let o = [...i ? [i.seq] : [], ...n.edits ?? []];
	return e(b, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: ut,
		iconLabel: R("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => r({
			versions: o,
			text: a,
			selected: ua(e.closest(".entry"))
		})
	});
}
function ic({ event: t, model: r }) {
	let i = D(!1), a = D(0), o = n(Z(r).peek().service)?.retract_within_s ?? 0, s = Date.parse(t.at) + o * 1e3, c = o > 0 && a.value !== s ? s - ue.now() : 0;
	return d(() => {
		let e = c > 0 ? setTimeout(() => a.value = s, c) : void 0;
		return () => clearTimeout(e);
	}, [s]), c <= 0 ? null : e(b, {
		bare: !i.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			i.value && $(r, "retract", t.seq), i.value = !i.value;
		},
		onBlur: () => i.value = !1,
		children: R(i.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ac({ model: t, describe: n = er, canWrite: r, onQuote: i, ...a }) {
	let { session: o } = t, { channel: s } = Z(t).value, l = x(() => c(() => Z(t).value.events), [t]), u = nn((e, t) => {
		let r = ns(e, t);
		return r === void 0 ? n(e, t) : r;
	}, [n]), { data: d } = S(async () => s ? J(o) : null, `${o} ${s}`), f = d.value?.capabilities != null && !d.value.receipts, m = D(null), h = t instanceof st && p() && (ce.value || g.value) ? (e) => m.value = {
		model: t,
		message: e
	} : void 0;
	return e(ls.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			lacksReceipts: f,
			onRedact: h
		},
		children: [e(on, {
			...a,
			model: t,
			events: l,
			Row: us,
			describe: u,
			author: Q,
			whisper: (e, t) => tr(e.event, t),
			original: ln
		}), m.value && e(eo, {
			...m.value,
			onClose: () => m.value = null
		})]
	});
}
function oc({ frame: e }) {
	return e.template ? R("message.template", { name: A(e.template) }) : e.op === "resend" ? R("status.resend") : e.op === "retract" ? R("message.retract") : void 0;
}
export { R as _, J as a, rr as b, la as c, K as d, li as f, ri as g, ni as h, ao as i, ta as l, ti as m, oc as n, io as o, oi as p, is as r, ro as s, ac as t, ra as u, P as v, ir as y };
