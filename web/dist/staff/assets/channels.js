import { Bn as e, C as t, Dn as n, F as r, Ft as i, G as a, Hn as o, In as s, It as c, J as l, Jt as u, Kn as d, Lt as f, Mn as p, On as m, Ot as h, P as g, Pt as _, Qt as v, Rn as ee, S as y, Sn as te, T as b, U as ne, Un as re, V as x, Vn as ie, Vt as ae, W as oe, Wn as se, Xt as ce, Y as le, Yn as ue, Yt as de, _ as et, an as tt, bn as nt, cn as rt, f as it, gn as at, gt as ot, j as st, jt as S, kn as C, kt as ct, m as lt, mt as ut, nt as dt, p as w, pt as en, q as T, qn as E, tt as D, un as O, w as tn, wn as nn, x as k, xt as A, yn as j, z as rn, zn as M } from "./shared.js";
import { E as N, b as an, d as on, f as P, h as sn, l as cn, o as ln, p as un, s as dn, u as F } from "./talk.js";
// src/channels/Badge.tsx
var er = new Map([
	["whatsapp", en],
	["twilio", A],
	["smpp", A],
	["telegram", ut],
	["instagram", ne]
]);
function I({ channel: e, ...t }) {
	let n = e ? er.get(_(e)?.kind) ?? x : ct;
	return S(n, { ...t });
}
function tr({ channel: e, bare: t }) {
	if (!e) return null;
	let n = i(e);
	return S("span", {
		class: "channel-badge",
		title: n,
		children: [!t && S(I, {
			channel: e,
			size: "small"
		}), S("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/composer/fallback.ts
var L = (e) => e.filter((e) => e?.trim()).join("\n");
function R(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return nr(t, n) ? null : {
			kind: "menu",
			text: L([N(e, t), z(t.items)])
		};
		case "cards": return rr(t, n) ? null : {
			kind: "cards",
			text: ir(N(e, t), t)
		};
		case "link": return n.link && r.url ? null : B(e, r);
		case "media": return r.file || ar(r.url) && n.files.length > 0 ? null : B(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function nr({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function rr({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function z(e, t = 1) {
	return L(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function ir(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, L([
			e,
			t,
			r,
			...o,
			z(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function B(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: L([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var ar = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), V = {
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
}, H = m(V, { de: () => n(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function or(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var sr = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, U = /[\f^{}\\[~\]|€]/, cr = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function lr(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !sr.test(e) && !U.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => U.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of cr(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var W = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ur({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return S("div", {
		class: "channel-notice",
		role: "status",
		children: [
			S(n ? h : T, {}),
			S("p", { children: n ? H("closed.optedOut") : S(E, { children: [
				S("b", { children: H(`closed.${e}`) }),
				" ",
				H(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && S(g, {
				small: !0,
				onClick: t,
				children: H("template.choose")
			})
		]
	});
}
function dr({ channel: e, text: t, content: n }) {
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
	}(s, st.value);
	return S("p", {
		class: "channel-status",
		children: [
			s && c && S("span", {
				class: c.unit === "minutes" ? "running-out" : "",
				title: j(s),
				children: H(`window.${c.unit}`, { count: c.count })
			}),
			i && S("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: H("window.quota", i)
			}),
			W(a) && S(ei, { text: (o && R(t, n, o)?.text) ?? t })
		]
	});
}
function ei({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = lr(e.trim());
	return S(E, { children: [S("span", { children: H("sms.segments", { count: t }) }), n && S("span", { children: H("sms.ucs2", { character: C(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function ti({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && R(t, n, e);
	return S(E, { children: [i && S("figure", {
		class: "channel-preview",
		children: [S("figcaption", { children: H(`fallback.${i.kind}`) }), S("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
		})]
	}), r && e?.files.length === 0 && S("p", {
		class: "channel-status",
		children: H("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var ni = /\{\{\s*(\d+)\s*\}\}/g, ri = (e) => Math.max(0, ...Array.from(e.matchAll(ni), ([, e]) => Number(e))), ii = (e, t) => e.replace(ni, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), ai = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function oi({ templates: e }) {
	let t = p(""), n = p({}), i = e.find((e) => e.key === t.value) ?? e[0];
	if (!i) return null;
	let a = (e) => `${i.key} ${e}`, o = i.values.map((e, t) => n.value[a(t)] ?? e);
	return S(E, { children: [
		S(r, {
			name: "template",
			label: H("template.open"),
			value: i.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${O(e.key)} (${nt(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		o.map((e, t) => S(r, {
			name: "value",
			label: H("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[a(t)]: e.value
			}
		}, a(t))),
		S("figure", {
			class: "channel-preview",
			children: [S("figcaption", { children: H("template.preview") }), S("p", {
				dir: "auto",
				children: ii(i.text, o)
			})]
		})
	] });
}
function si({ templates: e, onSend: t, onClose: n }) {
	return S(b, {
		title: H("template.title"),
		action: H("template.send"),
		onSubmit: (e) => {
			t(ai(e)), n();
		},
		onClose: n,
		children: S(oi, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var ci = [
	1,
	7,
	30,
	90,
	365
], li = 7;
function ui({ session: e, name: t, isOnChannel: n, revision: r }) {
	let i = { session: e }, a = y(() => u("GET /v1/sessions/{session}/block", { path: i }), e, r), o = p(!1), { busy: s, error: c, run: l } = k(), d = (e) => l(async () => {
		let t = await e();
		a.cancel(), a.data.value = t, o.value = !1;
	}), f = (e) => () => {
		c.value = "", o.value = e;
	}, m = (e) => d(() => v("PUT /v1/sessions/{session}/block", {
		path: i,
		body: { for: `${e.get("days")}d` }
	})), h = () => d(() => v("DELETE /v1/sessions/{session}/block", { path: i }));
	if (!a.data.value) return null;
	let { until: _ } = a.data.value;
	return S(E, { children: [S("div", {
		class: _ ? "block-control blocked" : "block-control",
		children: [_ && S("span", {
			class: "grow",
			title: j(_),
			children: H("block.until", { time: at(_) })
		}), S(g, {
			small: !0,
			..._ ? {} : { icon: rn },
			onClick: _ ? h : f(!0),
			children: H(_ ? "block.lift" : "block.open")
		})]
	}), o.value ? S(b, {
		title: H("block.title", { name: C(t) }),
		action: H("block.open"),
		disabled: s.value,
		error: c.value,
		onSubmit: m,
		onClose: f(!1),
		children: [S("p", { children: H(n ? "block.channel" : "block.web") }), S(di, {})]
	}) : S(tn, { text: c.value })] });
}
function di() {
	let e = p(String(li));
	return S(r, {
		name: "days",
		label: H("block.for"),
		value: e.value,
		choices: ci.map((e) => ({
			value: String(e),
			label: H("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var G = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, K = (e = [], t) => e.filter((e) => e.can_start || G(e, t));
function ea(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return G(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var q = ({ kind: e }) => e === "whatsapp" || W(e), ta = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => q(e) && ea(e, t)) ?? e.find((e) => G(e, t)) ?? e.find(q) ?? e[0];
// src/channels/contact/NewMessage.tsx
function na({ recipient: e, onOpen: t }) {
	return !f() || K(c.value?.channels, e).length === 0 ? null : S(g, {
		small: !0,
		icon: x,
		onClick: () => t(e),
		children: H("new.title")
	});
}
function ra(e) {
	return e.code === "session_open" ? H("new.open") : e.code === "not_allowed" && e.field === "to" ? H("new.blocked") : t(e);
}
function ia({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: a, error: s, run: l } = k(ra), d = K(c.value?.channels, e), f = p(""), m = p({}), h = p(e.name === "Customer" ? "" : e.name), g = p(""), _ = o({
		body: "",
		key: ""
	}), v = d.find((e) => e.channel === f.value) ?? ta(d, e);
	return v ? S(b, {
		title: H("new.title"),
		action: H("new.send"),
		disabled: a.value,
		error: s.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? ai(e) : { text: g.value.trim() }, i = {
				channel: v.channel,
				to: String(e.get("to")),
				nick: h.value.trim(),
				...r
			};
			_.current.body !== JSON.stringify(i) && (_.current = {
				body: JSON.stringify(i),
				key: rt()
			}), await l(async () => {
				let { session: e } = await u("POST /v1/sessions", {
					header: { "Idempotency-Key": _.current.key },
					body: i
				});
				n(), t(e);
			});
		},
		onClose: n,
		children: [
			S(r, {
				label: H("new.channel"),
				value: v.channel,
				choices: d.map((e) => ({
					value: e.channel,
					label: i(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					f.value = e.value, s.value = "";
				}
			}),
			S(r, {
				name: "to",
				label: H(q(v) ? "new.phone" : "new.address"),
				value: m.value[v.channel] ?? ea(v, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => m.value = {
					...m.value,
					[v.channel]: e.value
				}
			}),
			S(r, {
				label: H("new.name"),
				hint: H("new.optional"),
				value: h.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => h.value = e.value
			}),
			S(oa, {
				channel: v,
				name: h.value.trim(),
				text: g.value,
				onText: (e) => g.value = e
			}, v.channel)
		]
	}) : null;
}
var aa = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: ri(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function oa({ channel: e, name: t, text: n, onText: i }) {
	let a = e.templates.length > 0, o = p(a && e.has_window);
	return S(E, { children: [a && S("fieldset", {
		class: "switch first-message",
		children: [S("legend", {
			class: "unseen",
			children: H("new.kind")
		}), [!0, !1].map((e) => S("label", { children: [S("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), H(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? S(oi, { templates: aa(e, t) }) : S(E, { children: [S(r, {
		label: H("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), S("p", {
		class: "channel-status",
		children: [e.has_window && S("span", { children: H("new.needsWindow") }), W(e.kind) && S(ei, { text: n })]
	})] })] });
}
// src/channels/redaction/ranges.ts
function sa(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function ca(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = la(n + r, r).length - 1, a = la(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function la(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var ua = ee(0), da = (e) => e instanceof it && f() && (ce.value || de.value);
function eo(e) {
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
async function to(e, { versions: t, field: n }, r) {
	let i = n ? { field: n } : {};
	for (let n of t) {
		let a = n === t.at(-1) ? r : [], o = {
			session: e.session,
			seq: n
		};
		await u("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: o,
			body: a.length ? {
				...i,
				ranges: a
			} : i
		}), e.showRedaction({
			...i,
			of: n,
			ranges: a
		}), ua.value += 1;
	}
}
function no({ model: e, message: t, onClose: n }) {
	let { versions: r, text: i, selected: a } = t, s = se(), c = o(null), l = p(ca(i, a)), { busy: u, error: d, run: f } = k(), m = i.replaceAll("\r", " ");
	re(() => {
		c.current?.focus(), c.current?.setSelectionRange(l.peek().from, l.peek().to);
	}, []);
	let h = ({ currentTarget: e }) => {
		l.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, g = sa(i, l.value);
	return S(b, {
		title: H(t.field ? "redact.titleField" : "redact.title"),
		action: H(g.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: u.value,
		error: d.value,
		onSubmit: () => void f(() => to(e, t, g).then(n)),
		onClose: n,
		children: [
			S("div", {
				class: "labelled",
				children: [S("label", {
					class: "label",
					for: s,
					children: H("redact.select")
				}), S("textarea", {
					id: s,
					ref: c,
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
			S("div", {
				class: "labelled",
				children: [S("span", {
					class: "label",
					children: H("redact.result")
				}), S("p", {
					class: "redacted-preview",
					dir: "auto",
					children: lt(i, g)
				})]
			}),
			r.length > 1 && !t.field && S("p", { children: H("redact.versions") }),
			S("p", {
				class: "soft",
				children: H("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function ro(e, { edits: t = [], caption: n, file: r } = {}) {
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
function io(e) {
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
function ao({ model: e }) {
	let t = p(null);
	if (!da(e)) return null;
	let n = io(e.events.value);
	return S(E, { children: [n.length > 0 && S(et, {
		label: H("redact.data"),
		icon: D,
		children: S("div", {
			class: "redact-values",
			children: n.map((e) => S(g, {
				bare: !0,
				onClick: () => t.value = e,
				children: S("span", {
					class: "cut",
					children: [
						e.field.replace(/^\w+\./, ""),
						": ",
						S("bdi", { children: e.text })
					]
				})
			}, `${e.versions} ${e.field}`))
		})
	}), t.value && S(no, {
		model: e,
		message: {
			...t.value,
			selected: null
		},
		onClose: () => t.value = null
	})] });
}
// src/channels/session.ts
var oo = ([e]) => e?.type === "created" && e.channel || "", J = (e) => u("GET /v1/sessions/{session}/channel", { path: { session: e } }), so = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function co({ session: e, events: t, outbox: n }) {
	let r = oo(t.value), i = t.value.findLast((e) => w(e) !== null || so.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return y(async () => r ? J(e) : null, `${e} ${r}`, o).data.value;
}
var lo = (e) => M(() => s(() => or(e, st.value)), [e]).value;
// src/channels/timeline/amendments.ts
function uo(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: es(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function es(e, { by: t, emoji: n }) {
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
function ts(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (ns(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, rs(e, r)), r.type === "delivery_status" && is(t, r);
	}
	return t;
}
function ns(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function rs(e, t) {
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
function is(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, as(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, as(n, r));
	}
}
function as(e, t) {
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
var os = new WeakMap();
function Z(e) {
	let t = os.get(e) ?? s(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...uo(t),
			channel: oo(t),
			service: n,
			deliveries: ts(t)
		};
	});
	return os.set(e, t), t;
}
// src/channels/timeline/describe.ts
function ss(e, t) {
	switch (e.type) {
		case "message_deleted": return H("message.unsent");
		case "attachment_pending": return e.name || H("file.unnamed");
		case "opt_out_changed": return H(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? H("event.emailed") : e.outcome === "failed" ? H("event.emailFailed") : null;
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
var cs = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Q(e, t) {
	if (!("external" in e && e.external)) return ln(e, t);
	let n = cs.get(_(Z(t).peek().channel)?.kind);
	return n ? H("message.fromApp", { app: n }) : H("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function ls({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Z(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return S("blockquote", {
		class: "quote",
		children: [
			S("span", {
				class: "unseen",
				children: [H("quote.label"), " "]
			}),
			o?.nick && S("b", { children: sn(o) }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: (a && (w(a) ?? ss(a, e))) ?? H("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function us({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in V ? t : "unavailable");
	return S(E, { children: [S("p", {
		class: "row",
		children: [
			S(dt, { size: "large" }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: e.name || H("file.unnamed")
			}),
			e.bytes !== void 0 && S("span", {
				class: "soft",
				children: nn(e.bytes)
			})
		]
	}), S("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: H(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function ds({ model: e, seq: t, name: n }) {
	let r = p(""), i = p(!1), a = o(null), s = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return d(() => void s(!1), [t]), i.value ? S("p", {
		class: "small-text soft",
		children: H("file.unplayable")
	}) : r.value ? S("audio", {
		controls: !0,
		preload: "metadata",
		src: r.value,
		"aria-label": n,
		onError: ({ currentTarget: e }) => {
			i.value = a.current !== null, a.current = {
				time: e.currentTime,
				wasPlaying: !e.paused
			}, i.value || s(!0);
		},
		onLoadedData: ({ currentTarget: e }) => {
			let t = a.current;
			a.current = null, t && (e.currentTime = t.time), t?.wasPlaying && e.play().catch(() => {});
		}
	}) : null;
}
// src/channels/timeline/Status.tsx
var ec = {
	sending: T,
	retrying: T,
	sent: oe,
	delivered: a,
	read: a,
	skipped: l,
	failed: h
};
function tc({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: i, reason: a, code: o, duplicated: s, fallback: c } = e, l = ec[r], u = r === "sent" && t, d = r === "failed", f = a && `reason.${a}` in V ? H(`reason.${a}`) : "";
	return S(E, { children: [
		c && S("span", { children: H("status.fallback") }),
		s && i && S("span", { children: [
			S(le, { size: "small" }),
			" ",
			H("status.duplicated")
		] }),
		d && i && i !== "sent" && S("span", { children: H(`status.${i}`) }),
		S("span", {
			class: `delivery ${r}`,
			title: u ? H("status.final") : o && H("status.code", { code: o }),
			children: [
				S(l, { size: "small" }),
				" ",
				H(`status.${r}`),
				f && `${r === "retrying" ? "." : ":"} ${f}`,
				u && S("span", {
					class: "unseen",
					children: [". ", H("status.final")]
				})
			]
		}),
		d && n && S(g, {
			small: !0,
			onClick: n,
			children: H("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var nc = ue({});
function rc(e) {
	let { row: t, model: n } = e, r = ie(nc), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i && !(r.onRedact && ro(t.event))) return S(P, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = Z(n).value, l = a.type === "message_deleted", u = !l && o.get(a.seq) || {}, d = s.get(a.seq), f = n.party(a.by)?.role === "customer" && !("external" in a && a.external), p = t.kind === "file" ? t.event : u.file, m = c !== "" && a.audience === "all", h = [
		"entry",
		f ? "inbound" : "outbound",
		m && "on-channel",
		u.isRetracted && "retracted"
	];
	return S("div", {
		class: h.filter(Boolean).join(" "),
		"data-status": d?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && S(ls, {
				model: n,
				seq: a.reply_to
			}),
			S("div", {
				class: "entry-row",
				children: [
					p ? S(ic, {
						file: p,
						model: n,
						isGone: u.isGone === !0
					}) : i ? S(oc, {
						event: a,
						model: n,
						amendment: u
					}) : S(P, { ...e }),
					r.onQuote && m && !l && S(g, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: ot,
						iconLabel: H("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !u.isRetracted && a.type === "message" && n.isMine(a.by) && S(lc, {
						event: a,
						model: n
					}),
					r.onRedact && S(cc, {
						event: a,
						amendment: u,
						onRedact: r.onRedact
					})
				]
			}),
			u.caption && S(ac, { text: u.caption }),
			S("div", {
				class: "entry-notes",
				children: [S(sc, {
					event: a,
					amendment: u
				}), d && S(tc, {
					delivery: d,
					lacksReceipts: r.lacksReceipts === !0,
					onResend: r.canWrite ? () => $(n, "resend", a.seq) : void 0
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
function ic({ file: e, model: t, isGone: n }) {
	return S(un, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: Q(e, t),
		whisper: F(e, t),
		children: !n && e.mime.startsWith("audio/") && S(ds, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ac({ text: e }) {
	return S("div", {
		class: "entry-row",
		children: S("div", {
			class: "message theirs customer",
			children: S("div", {
				class: "what",
				children: S("p", {
					class: "text",
					dir: "auto",
					children: S(an, { text: e })
				})
			})
		})
	});
}
function oc({ event: e, model: t, amendment: n }) {
	return S("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [S("div", {
			class: "what",
			children: e.type === "attachment_pending" ? S(E, { children: [S("p", {
				class: "author",
				children: Q(e, t)
			}), S(us, {
				event: e,
				failure: n.failure
			})] }) : S("p", {
				class: "text soft",
				children: H("message.unsent")
			})
		}), S("span", {
			class: "at",
			children: S("time", {
				dateTime: e.at,
				title: j(e.at),
				children: te(e.at)
			})
		})]
	});
}
function sc({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return S(E, { children: [
		[...t ?? []].map(([e, t]) => S("span", {
			class: "reaction",
			children: [S("span", {
				class: "unseen",
				children: [H("message.reaction"), " "]
			}), t]
		}, e)),
		n && S("span", { children: H("message.edited") }),
		r && S("span", { children: H("message.retracted") }),
		e.type === "message" && e.template && S("span", { children: H("message.template", { name: O(e.template.key) }) })
	] });
}
function cc({ event: e, amendment: t, onRedact: n }) {
	let r = ro(e, t);
	return r ? S(g, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: D,
		iconLabel: H("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => n({
			...r,
			selected: eo(e.closest(".entry"))
		})
	}) : null;
}
function lc({ event: e, model: t }) {
	let n = p(!1), r = p(0), i = ae(Z(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - tt.now() : 0;
	return d(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : S(g, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && $(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: H(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function uc({ model: t, describe: n = dn, canWrite: r, onQuote: i, ...a }) {
	let { session: o } = t, { channel: c } = Z(t).value, l = M(() => s(() => Z(t).value.events), [t]), u = e((e, t) => {
		let r = ss(e, t);
		return r === void 0 ? n(e, t) : r;
	}, [n]), { data: d } = y(async () => c ? J(o) : null, `${o} ${c}`), f = d.value?.capabilities != null && !d.value.receipts, m = p(null), h = da(t) ? (e) => m.value = {
		model: t,
		message: e
	} : void 0;
	return S(nc.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			lacksReceipts: f,
			onRedact: h
		},
		children: [S(on, {
			...a,
			model: t,
			events: l,
			Row: rc,
			describe: u,
			author: Q,
			whisper: (e, t) => F(e.event, t),
			original: cn
		}), m.value && S(no, {
			...m.value,
			onClose: () => m.value = null
		})]
	});
}
function dc({ frame: e }) {
	return e.template ? H("message.template", { name: O(e.template) }) : e.op === "resend" ? H("status.resend") : e.op === "retract" ? H("message.retract") : void 0;
}
export { ti as _, J as a, tr as b, ao as c, ia as d, K as f, dr as g, ur as h, uo as i, ua as l, si as m, dc as n, lo as o, ui as p, ls as r, co as s, uc as t, na as u, H as v, I as x, R as y };
