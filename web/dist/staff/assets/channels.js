import { Bn as e, C as t, Dn as n, F as r, Ft as i, G as a, Hn as o, In as s, It as c, J as l, Jt as u, Kn as d, Lt as f, Mn as p, On as m, Ot as h, P as g, Pt as _, Qt as v, Rn as ee, S as y, Sn as te, T as b, U as ne, Un as re, V as ie, Vn as ae, Vt as oe, W as se, Wn as ce, Xt as le, Y as ue, Yn as de, Yt as et, an as tt, bn as nt, cn as rt, g as it, gn as at, gt as ot, h as x, j as st, jt as S, kn as ct, kt as lt, m as ut, mt as dt, nt as en, pt as tn, q as C, qn as w, tt as nn, un as T, w as rn, wn as an, x as E, xt as D, yn as O, z as on, zn as k } from "./shared.js";
import { E as A, b as sn, d as cn, f as j, h as ln, l as un, o as dn, p as er, s as tr, u as nr } from "./talk.js";
// src/channels/Badge.tsx
var rr = new Map([
	["whatsapp", tn],
	["twilio", D],
	["smpp", D],
	["telegram", dt],
	["instagram", ne]
]);
function ir({ channel: e, ...t }) {
	let n = e ? rr.get(_(e)?.kind) ?? ie : lt;
	return S(n, { ...t });
}
function ar({ channel: e, bare: t }) {
	if (!e) return null;
	let n = i(e);
	return S("span", {
		class: "channel-badge",
		title: n,
		children: [!t && S(ir, {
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
var M = (e) => e.filter((e) => e?.trim()).join("\n");
function N(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return or(t, n) ? null : {
			kind: "menu",
			text: M([A(e, t), cr(t.items)])
		};
		case "cards": return sr(t, n) ? null : {
			kind: "cards",
			text: lr(A(e, t), t)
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
	return M(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function lr(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, M([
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
		text: M([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var dr = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), P = {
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
}, F = m(P, { de: () => n(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function ei(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var ti = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, I = /[\f^{}\\[~\]|€]/, ni = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ri(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ti.test(e) && !I.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => I.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ni(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var L = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ii({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return S("div", {
		class: "channel-notice",
		role: "status",
		children: [
			S(n ? h : C, {}),
			S("p", { children: n ? F("closed.optedOut") : S(w, { children: [
				S("b", { children: F(`closed.${e}`) }),
				" ",
				F(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && S(g, {
				small: !0,
				onClick: t,
				children: F("template.choose")
			})
		]
	});
}
function ai({ channel: e, text: t, content: n }) {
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
				title: O(s),
				children: F(`window.${c.unit}`, { count: c.count })
			}),
			i && S("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: F("window.quota", i)
			}),
			L(a) && S(R, { text: (o && N(t, n, o)?.text) ?? t })
		]
	});
}
function R({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = ri(e.trim());
	return S(w, { children: [S("span", { children: F("sms.segments", { count: t }) }), n && S("span", { children: F("sms.ucs2", { character: ct(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function oi({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && N(t, n, e);
	return S(w, { children: [i && S("figure", {
		class: "channel-preview",
		children: [S("figcaption", { children: F(`fallback.${i.kind}`) }), S("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
		})]
	}), r && e?.files.length === 0 && S("p", {
		class: "channel-status",
		children: F("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var z = /\{\{\s*(\d+)\s*\}\}/g, si = (e) => Math.max(0, ...Array.from(e.matchAll(z), ([, e]) => Number(e))), ci = (e, t) => e.replace(z, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), B = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function V({ templates: e }) {
	let t = p(""), n = p({}), i = e.find((e) => e.key === t.value) ?? e[0];
	if (!i) return null;
	let a = (e) => `${i.key} ${e}`, o = i.values.map((e, t) => n.value[a(t)] ?? e);
	return S(w, { children: [
		S(r, {
			name: "template",
			label: F("template.open"),
			value: i.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${T(e.key)} (${nt(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		o.map((e, t) => S(r, {
			name: "value",
			label: F("template.value", { number: t + 1 }),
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
			children: [S("figcaption", { children: F("template.preview") }), S("p", {
				dir: "auto",
				children: ci(i.text, o)
			})]
		})
	] });
}
function li({ templates: e, onSend: t, onClose: n }) {
	return S(b, {
		title: F("template.title"),
		action: F("template.send"),
		onSubmit: (e) => {
			t(B(e)), n();
		},
		onClose: n,
		children: S(V, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var ui = [
	1,
	7,
	30,
	90,
	365
], di = 7;
function ea({ session: e, name: t, isOnChannel: n, revision: r }) {
	let i = { session: e }, a = y(() => u("GET /v1/sessions/{session}/block", { path: i }), e, r), o = p(!1), { busy: s, error: c, run: l } = E(), d = (e) => l(async () => {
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
	return S(w, { children: [S("div", {
		class: _ ? "block-control blocked" : "block-control",
		children: [_ && S("span", {
			class: "grow",
			title: O(_),
			children: F("block.until", { time: at(_) })
		}), S(g, {
			small: !0,
			..._ ? {} : { icon: on },
			onClick: _ ? h : f(!0),
			children: F(_ ? "block.lift" : "block.open")
		})]
	}), o.value ? S(b, {
		title: F("block.title", { name: ct(t) }),
		action: F("block.open"),
		disabled: s.value,
		error: c.value,
		onSubmit: m,
		onClose: f(!1),
		children: [S("p", { children: F(n ? "block.channel" : "block.web") }), S(ta, {})]
	}) : S(rn, { text: c.value })] });
}
function ta() {
	let e = p(String(di));
	return S(r, {
		name: "days",
		label: F("block.for"),
		value: e.value,
		choices: ui.map((e) => ({
			value: String(e),
			label: F("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var H = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, U = (e = [], t) => e.filter((e) => e.can_start || H(e, t));
function W(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return H(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var G = ({ kind: e }) => e === "whatsapp" || L(e), na = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => G(e) && W(e, t)) ?? e.find((e) => H(e, t)) ?? e.find(G) ?? e[0];
// src/channels/contact/NewMessage.tsx
function ra({ recipient: e, onOpen: t }) {
	return !f() || U(c.value?.channels, e).length === 0 ? null : S(g, {
		small: !0,
		icon: ie,
		onClick: () => t(e),
		children: F("new.title")
	});
}
function ia(e) {
	return e.code === "session_open" ? F("new.open") : e.code === "not_allowed" && e.field === "to" ? F("new.blocked") : t(e);
}
function aa({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: a, error: s, run: l } = E(ia), d = U(c.value?.channels, e), f = p(""), m = p({}), h = p(e.name === "Customer" ? "" : e.name), g = p(""), _ = o({
		body: "",
		key: ""
	}), v = d.find((e) => e.channel === f.value) ?? na(d, e);
	return v ? S(b, {
		title: F("new.title"),
		action: F("new.send"),
		disabled: a.value,
		error: s.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? B(e) : { text: g.value.trim() }, i = {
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
				label: F("new.channel"),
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
				label: F(G(v) ? "new.phone" : "new.address"),
				value: m.value[v.channel] ?? W(v, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => m.value = {
					...m.value,
					[v.channel]: e.value
				}
			}),
			S(r, {
				label: F("new.name"),
				hint: F("new.optional"),
				value: h.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => h.value = e.value
			}),
			S(sa, {
				channel: v,
				name: h.value.trim(),
				text: g.value,
				onText: (e) => g.value = e
			}, v.channel)
		]
	}) : null;
}
var oa = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: si(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function sa({ channel: e, name: t, text: n, onText: i }) {
	let a = e.templates.length > 0, o = p(a && e.has_window);
	return S(w, { children: [a && S("fieldset", {
		class: "switch first-message",
		children: [S("legend", {
			class: "unseen",
			children: F("new.kind")
		}), [!0, !1].map((e) => S("label", { children: [S("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), F(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? S(V, { templates: oa(e, t) }) : S(w, { children: [S(r, {
		label: F("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), S("p", {
		class: "channel-status",
		children: [e.has_window && S("span", { children: F("new.needsWindow") }), L(e.kind) && S(R, { text: n })]
	})] })] });
}
// src/channels/redaction/ranges.ts
function ca(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function la(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = K(n + r, r).length - 1, a = K(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function K(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var q = ee(0);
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
		await u("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: a,
			body: i.length ? { ranges: i } : {}
		}), e.showRedaction({
			of: r,
			ranges: i
		}), q.value += 1;
	}
}
function eo({ model: e, message: { versions: t, text: n, selected: r }, onClose: i }) {
	let a = ce(), s = o(null), c = p(la(n, r)), { busy: l, error: u, run: d } = E(), f = n.replaceAll("\r", " ");
	re(() => {
		s.current?.focus(), s.current?.setSelectionRange(c.peek().from, c.peek().to);
	}, []);
	let m = ({ currentTarget: e }) => {
		c.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, h = ca(n, c.value);
	return S(b, {
		title: F("redact.title"),
		action: F(h.length ? "redact.selection" : "redact.whole"),
		disabled: l.value,
		error: u.value,
		onSubmit: () => void d(() => da(e, t, h).then(i)),
		onClose: i,
		children: [
			S("div", {
				class: "labelled",
				children: [S("label", {
					class: "label",
					for: a,
					children: F("redact.select")
				}), S("textarea", {
					id: a,
					ref: s,
					class: "field",
					rows: 4,
					dir: "auto",
					inputMode: "none",
					spellcheck: !1,
					"aria-readonly": "true",
					value: f,
					onBeforeInput: (e) => e.preventDefault(),
					onInput: ({ currentTarget: e }) => e.value = f,
					onSelect: m,
					onKeyUp: m,
					onClick: m
				})]
			}),
			S("div", {
				class: "labelled",
				children: [S("span", {
					class: "label",
					children: F("redact.result")
				}), S("p", {
					class: "redacted-preview",
					dir: "auto",
					children: it(n, h)
				})]
			}),
			t.length > 1 && S("p", { children: F("redact.versions") }),
			S("p", {
				class: "soft",
				children: F("redact.warning")
			})
		]
	});
}
// src/channels/session.ts
var to = ([e]) => e?.type === "created" && e.channel || "", J = (e) => u("GET /v1/sessions/{session}/channel", { path: { session: e } }), no = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ro({ session: e, events: t, outbox: n }) {
	let r = to(t.value), i = t.value.findLast((e) => x(e) !== null || no.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return y(async () => r ? J(e) : null, `${e} ${r}`, o).data.value;
}
var io = (e) => k(() => s(() => ei(e, st.value)), [e]).value;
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
var Z = new WeakMap();
function Q(e) {
	let t = Z.get(e) ?? s(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...ao(t),
			channel: to(t),
			service: n,
			deliveries: so(t)
		};
	});
	return Z.set(e, t), t;
}
// src/channels/timeline/describe.ts
function ts(e, t) {
	switch (e.type) {
		case "message_deleted": return F("message.unsent");
		case "attachment_pending": return e.name || F("file.unnamed");
		case "opt_out_changed": return F(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? F("event.emailed") : e.outcome === "failed" ? F("event.emailFailed") : null;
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
var ns = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function $(e, t) {
	if (!("external" in e && e.external)) return dn(e, t);
	let n = ns.get(_(Q(t).peek().channel)?.kind);
	return n ? F("message.fromApp", { app: n }) : F("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function rs({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Q(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return S("blockquote", {
		class: "quote",
		children: [
			S("span", {
				class: "unseen",
				children: [F("quote.label"), " "]
			}),
			o?.nick && S("b", { children: ln(o) }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: (a && (x(a) ?? ts(a, e))) ?? F("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function is({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in P ? t : "unavailable");
	return S(w, { children: [S("p", {
		class: "row",
		children: [
			S(en, { size: "large" }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: e.name || F("file.unnamed")
			}),
			e.bytes !== void 0 && S("span", {
				class: "soft",
				children: an(e.bytes)
			})
		]
	}), S("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: F(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function as({ model: e, seq: t, name: n }) {
	let r = p(""), i = p(!1), a = o(null), s = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return d(() => void s(!1), [t]), i.value ? S("p", {
		class: "small-text soft",
		children: F("file.unplayable")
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
var os = {
	sending: C,
	retrying: C,
	sent: se,
	delivered: a,
	read: a,
	skipped: l,
	failed: h
};
function ss({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: i, reason: a, code: o, duplicated: s, fallback: c } = e, l = os[r], u = r === "sent" && t, d = r === "failed", f = a && `reason.${a}` in P ? F(`reason.${a}`) : "";
	return S(w, { children: [
		c && S("span", { children: F("status.fallback") }),
		s && i && S("span", { children: [
			S(ue, { size: "small" }),
			" ",
			F("status.duplicated")
		] }),
		d && i && i !== "sent" && S("span", { children: F(`status.${i}`) }),
		S("span", {
			class: `delivery ${r}`,
			title: u ? F("status.final") : o && F("status.code", { code: o }),
			children: [
				S(l, { size: "small" }),
				" ",
				F(`status.${r}`),
				f && `${r === "retrying" ? "." : ":"} ${f}`,
				u && S("span", {
					class: "unseen",
					children: [". ", F("status.final")]
				})
			]
		}),
		d && n && S(g, {
			small: !0,
			onClick: n,
			children: F("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var cs = de({});
function ls(e) {
	let { row: t, model: n } = e, r = ae(cs), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i) return S(j, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: c } = Q(n).value, l = a.type === "message_deleted", u = !l && o.get(a.seq) || {}, d = s.get(a.seq), f = n.party(a.by)?.role === "customer" && !("external" in a && a.external), p = t.kind === "file" ? t.event : u.file, m = c !== "" && a.audience === "all", h = [
		"entry",
		f ? "inbound" : "outbound",
		m && "on-channel",
		u.isRetracted && "retracted"
	];
	return S("div", {
		class: h.filter(Boolean).join(" "),
		"data-status": d?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && S(rs, {
				model: n,
				seq: a.reply_to
			}),
			S("div", {
				class: "entry-row",
				children: [
					p ? S(ds, {
						file: p,
						model: n,
						isGone: u.isGone === !0
					}) : t.kind === "line" ? S(tc, {
						event: a,
						model: n,
						amendment: u
					}) : S(j, { ...e }),
					r.onQuote && m && !l && S(g, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: ot,
						iconLabel: F("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !c && !u.isRetracted && a.type === "message" && n.isMine(a.by) && S(ic, {
						event: a,
						model: n
					}),
					r.onRedact && S(rc, {
						event: a,
						amendment: u,
						onRedact: r.onRedact
					})
				]
			}),
			u.caption && S(ec, { text: u.caption }),
			S("div", {
				class: "entry-notes",
				children: [S(nc, {
					event: a,
					amendment: u
				}), d && S(ss, {
					delivery: d,
					lacksReceipts: r.lacksReceipts === !0,
					onResend: r.canWrite ? () => us(n, "resend", a.seq) : void 0
				})]
			})
		]
	});
}
function us(e, t, n) {
	let r = e.thread.outbox.find(({ frame: e }) => e.op === t && e.seq === n);
	r && r.state !== "refused" || (r && e.withdraw(r), e.thread.post({
		op: t,
		seq: n
	}));
}
function ds({ file: e, model: t, isGone: n }) {
	return S(er, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: $(e, t),
		whisper: nr(e, t),
		children: !n && e.mime.startsWith("audio/") && S(as, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ec({ text: e }) {
	return S("div", {
		class: "entry-row",
		children: S("div", {
			class: "message theirs customer",
			children: S("div", {
				class: "what",
				children: S("p", {
					class: "text",
					dir: "auto",
					children: S(sn, { text: e })
				})
			})
		})
	});
}
function tc({ event: e, model: t, amendment: n }) {
	return S("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [S("div", {
			class: "what",
			children: e.type === "attachment_pending" ? S(w, { children: [S("p", {
				class: "author",
				children: $(e, t)
			}), S(is, {
				event: e,
				failure: n.failure
			})] }) : S("p", {
				class: "text soft",
				children: F("message.unsent")
			})
		}), S("span", {
			class: "at",
			children: S("time", {
				dateTime: e.at,
				title: O(e.at),
				children: te(e.at)
			})
		})]
	});
}
function nc({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return S(w, { children: [
		[...t ?? []].map(([e, t]) => S("span", {
			class: "reaction",
			children: [S("span", {
				class: "unseen",
				children: [F("message.reaction"), " "]
			}), t]
		}, e)),
		n && S("span", { children: F("message.edited") }),
		r && S("span", { children: F("message.retracted") }),
		e.type === "message" && e.template && S("span", { children: F("message.template", { name: T(e.template.key) }) })
	] });
}
function rc({ event: e, amendment: t, onRedact: n }) {
	let r = e.type === "message" || e.type === "note" ? e : void 0, i = r?.text ?? t.caption;
	if (!i) return null;
	let a = [...r ? [r.seq] : [], ...t.edits ?? []];
	return S(g, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: nn,
		iconLabel: F("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => n({
			versions: a,
			text: i,
			selected: ua(e.closest(".entry"))
		})
	});
}
function ic({ event: e, model: t }) {
	let n = p(!1), r = p(0), i = oe(Q(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - tt.now() : 0;
	return d(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : S(g, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && us(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: F(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ac({ model: t, describe: n = tr, canWrite: r, onQuote: i, ...a }) {
	let { session: o } = t, { channel: c } = Q(t).value, l = k(() => s(() => Q(t).value.events), [t]), u = e((e, t) => {
		let r = ts(e, t);
		return r === void 0 ? n(e, t) : r;
	}, [n]), { data: d } = y(async () => c ? J(o) : null, `${o} ${c}`), m = d.value?.capabilities != null && !d.value.receipts, h = p(null), g = t instanceof ut && f() && (le.value || et.value) ? (e) => h.value = {
		model: t,
		message: e
	} : void 0;
	return S(cs.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			lacksReceipts: m,
			onRedact: g
		},
		children: [S(cn, {
			...a,
			model: t,
			events: l,
			Row: ls,
			describe: u,
			author: $,
			whisper: (e, t) => nr(e.event, t),
			original: un
		}), h.value && S(eo, {
			...h.value,
			onClose: () => h.value = null
		})]
	});
}
function oc({ frame: e }) {
	return e.template ? F("message.template", { name: T(e.template) }) : e.op === "resend" ? F("status.resend") : e.op === "retract" ? F("message.retract") : void 0;
}
export { F as _, J as a, ir as b, q as c, U as d, ea as f, oi as g, ai as h, ao as i, ra as l, ii as m, oc as n, io as o, li as p, rs as r, ro as s, ac as t, aa as u, N as v, ar as y };
