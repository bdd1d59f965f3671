import { An as e, Bn as t, C as n, Cn as r, F as i, Ft as a, G as o, Gn as s, Hn as c, It as l, J as u, Jn as d, Jt as f, Ln as p, Lt as m, Nn as h, On as g, Ot as _, P as v, Pt as y, Qt as ee, S as b, T as x, Tn as te, U as ne, Un as S, V as re, Vn as ie, Vt as ae, W as oe, Wn as se, Xn as ce, Xt as le, Y as ue, Yt as de, _n as et, bn as C, dn as w, g as tt, gt as nt, h as T, j as rt, jt as E, kn as it, kt as at, ln as ot, m as st, mt as ct, nt as lt, on as ut, pt as dt, q as D, qn as O, tt as en, w as tn, x as k, xn as nn, xt as A, z as rn, zn as an } from "./shared.js";
import { E as j, b as on, d as sn, f as M, h as cn, l as ln, o as un, p as dn, s as er, u as tr } from "./talk.js";
// src/channels/Badge.tsx
var nr = new Map([
	["whatsapp", dt],
	["twilio", A],
	["smpp", A],
	["telegram", ct],
	["instagram", ne]
]);
function rr({ channel: e, ...t }) {
	let n = e ? nr.get(y(e)?.kind) ?? re : at;
	return E(n, { ...t });
}
function ir({ channel: e, bare: t }) {
	if (!e) return null;
	let n = a(e);
	return E("span", {
		class: "channel-badge",
		title: n,
		children: [!t && E(rr, {
			channel: e,
			size: "small"
		}), E("span", {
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
		case "time": return ar(t, n) ? null : {
			kind: "menu",
			text: N([j(e, t), sr(t.items)])
		};
		case "cards": return or(t, n) ? null : {
			kind: "cards",
			text: cr(j(e, t), t)
		};
		case "link": return n.link && r.url ? null : lr(e, r);
		case "media": return r.file || ur(r.url) && n.files.length > 0 ? null : lr(e, r);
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
function sr(e, t = 1) {
	return N(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function cr(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, N([
			e,
			t,
			r,
			...o,
			sr(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function lr(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: N([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var ur = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), F = {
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
}, I = it(F, { de: () => g(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function dr(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var ei = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, L = /[\f^{}\\[~\]|€]/, ti = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ni(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ei.test(e) && !L.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => L.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ti(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var R = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ri({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return E("div", {
		class: "channel-notice",
		role: "status",
		children: [
			E(n ? _ : D, {}),
			E("p", { children: n ? I("closed.optedOut") : E(d, { children: [
				E("b", { children: I(`closed.${e}`) }),
				" ",
				I(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && E(v, {
				small: !0,
				onClick: t,
				children: I("template.choose")
			})
		]
	});
}
function ii({ channel: e, text: t, content: n }) {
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
	}(s, rt.value);
	return E("p", {
		class: "channel-status",
		children: [
			s && c && E("span", {
				class: c.unit === "minutes" ? "running-out" : "",
				title: C(s),
				children: I(`window.${c.unit}`, { count: c.count })
			}),
			i && E("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: I("window.quota", i)
			}),
			R(a) && E(z, { text: (o && P(t, n, o)?.text) ?? t })
		]
	});
}
function z({ text: t }) {
	if (!t.trim()) return null;
	let { segments: n, forcesUcs2: r } = ni(t.trim());
	return E(d, { children: [E("span", { children: I("sms.segments", { count: n }) }), r && E("span", { children: I("sms.ucs2", { character: e(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(r)) }) })] });
}
function ai({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && P(t, n, e);
	return E(d, { children: [i && E("figure", {
		class: "channel-preview",
		children: [E("figcaption", { children: I(`fallback.${i.kind}`) }), E("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
		})]
	}), r && e?.files.length === 0 && E("p", {
		class: "channel-status",
		children: I("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var B = /\{\{\s*(\d+)\s*\}\}/g, oi = (e) => Math.max(0, ...Array.from(e.matchAll(B), ([, e]) => Number(e))), si = (e, t) => e.replace(B, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), V = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function H({ templates: e }) {
	let t = h(""), n = h({}), r = e.find((e) => e.key === t.value) ?? e[0];
	if (!r) return null;
	let a = (e) => `${r.key} ${e}`, o = r.values.map((e, t) => n.value[a(t)] ?? e);
	return E(d, { children: [
		E(i, {
			name: "template",
			label: I("template.open"),
			value: r.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${w(e.key)} (${nn(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		o.map((e, t) => E(i, {
			name: "value",
			label: I("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[a(t)]: e.value
			}
		}, a(t))),
		E("figure", {
			class: "channel-preview",
			children: [E("figcaption", { children: I("template.preview") }), E("p", {
				dir: "auto",
				children: si(r.text, o)
			})]
		})
	] });
}
function ci({ templates: e, onSend: t, onClose: n }) {
	return E(x, {
		title: I("template.title"),
		action: I("template.send"),
		onSubmit: (e) => {
			t(V(e)), n();
		},
		onClose: n,
		children: E(H, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var li = [
	1,
	7,
	30,
	90,
	365
], ui = 7;
function di({ session: t, name: n, isOnChannel: r, revision: i }) {
	let a = { session: t }, o = b(() => f("GET /v1/sessions/{session}/block", { path: a }), t, i), s = h(!1), { busy: c, error: l, run: u } = k(), p = (e) => u(async () => {
		let t = await e();
		o.cancel(), o.data.value = t, s.value = !1;
	}), m = (e) => () => {
		l.value = "", s.value = e;
	}, g = (e) => p(() => ee("PUT /v1/sessions/{session}/block", {
		path: a,
		body: { for: `${e.get("days")}d` }
	})), _ = () => p(() => ee("DELETE /v1/sessions/{session}/block", { path: a }));
	if (!o.data.value) return null;
	let { until: y } = o.data.value;
	return E(d, { children: [E("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && E("span", {
			class: "grow",
			title: C(y),
			children: I("block.until", { time: et(y) })
		}), E(v, {
			small: !0,
			...y ? {} : { icon: rn },
			onClick: y ? _ : m(!0),
			children: I(y ? "block.lift" : "block.open")
		})]
	}), s.value ? E(x, {
		title: I("block.title", { name: e(n) }),
		action: I("block.open"),
		disabled: c.value,
		error: l.value,
		onSubmit: g,
		onClose: m(!1),
		children: [E("p", { children: I(r ? "block.channel" : "block.web") }), E(ea, {})]
	}) : E(tn, { text: l.value })] });
}
function ea() {
	let e = h(String(ui));
	return E(i, {
		name: "days",
		label: I("block.for"),
		value: e.value,
		choices: li.map((e) => ({
			value: String(e),
			label: I("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var U = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, W = (e = [], t) => e.filter((e) => e.can_start || U(e, t));
function G(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return U(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var K = ({ kind: e }) => e === "whatsapp" || R(e), ta = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => K(e) && G(e, t)) ?? e.find((e) => U(e, t)) ?? e.find(K) ?? e[0];
// src/channels/contact/NewMessage.tsx
function na({ recipient: e, onOpen: t }) {
	return !m() || W(l.value?.channels, e).length === 0 ? null : E(v, {
		small: !0,
		icon: re,
		onClick: () => t(e),
		children: I("new.title")
	});
}
function ra(e) {
	return e.code === "session_open" ? I("new.open") : e.code === "not_allowed" && e.field === "to" ? I("new.blocked") : n(e);
}
function ia({ recipient: e, onStarted: t, onClose: n }) {
	let { busy: r, error: o, run: s } = k(ra), c = W(l.value?.channels, e), u = h(""), d = h({}), p = h(e.name === "Customer" ? "" : e.name), m = h(""), g = S({
		body: "",
		key: ""
	}), _ = c.find((e) => e.channel === u.value) ?? ta(c, e);
	return _ ? E(x, {
		title: I("new.title"),
		action: I("new.send"),
		disabled: r.value,
		error: o.value,
		onSubmit: async (e) => {
			let r = e.has("template") ? V(e) : { text: m.value.trim() }, i = {
				channel: _.channel,
				to: String(e.get("to")),
				nick: p.value.trim(),
				...r
			};
			g.current.body !== JSON.stringify(i) && (g.current = {
				body: JSON.stringify(i),
				key: ot()
			}), await s(async () => {
				let { session: e } = await f("POST /v1/sessions", {
					header: { "Idempotency-Key": g.current.key },
					body: i
				});
				n(), t(e);
			});
		},
		onClose: n,
		children: [
			E(i, {
				label: I("new.channel"),
				value: _.channel,
				choices: c.map((e) => ({
					value: e.channel,
					label: a(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					u.value = e.value, o.value = "";
				}
			}),
			E(i, {
				name: "to",
				label: I(K(_) ? "new.phone" : "new.address"),
				value: d.value[_.channel] ?? G(_, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = {
					...d.value,
					[_.channel]: e.value
				}
			}),
			E(i, {
				label: I("new.name"),
				hint: I("new.optional"),
				value: p.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => p.value = e.value
			}),
			E(oa, {
				channel: _,
				name: p.value.trim(),
				text: m.value,
				onText: (e) => m.value = e
			}, _.channel)
		]
	}) : null;
}
var aa = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: oi(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function oa({ channel: e, name: t, text: n, onText: r }) {
	let a = e.templates.length > 0, o = h(a && e.has_window);
	return E(d, { children: [a && E("fieldset", {
		class: "switch first-message",
		children: [E("legend", {
			class: "unseen",
			children: I("new.kind")
		}), [!0, !1].map((e) => E("label", { children: [E("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), I(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? E(H, { templates: aa(e, t) }) : E(d, { children: [E(i, {
		label: I("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => r(e.value)
	}), E("p", {
		class: "channel-status",
		children: [e.has_window && E("span", { children: I("new.needsWindow") }), R(e.kind) && E(z, { text: n })]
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
	let { before: n, text: r } = t, i = q(n + r, r).length - 1, a = q(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function q(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var la = an(0);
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
		await f("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: a,
			body: i.length ? { ranges: i } : {}
		}), e.showRedaction({
			of: r,
			ranges: i
		}), la.value += 1;
	}
}
function eo({ model: e, message: { versions: t, text: n, selected: r }, onClose: i }) {
	let a = s(), o = S(null), c = h(ca(n, r)), { busy: l, error: u, run: d } = k(), f = n.replaceAll("\r", " ");
	se(() => {
		o.current?.focus(), o.current?.setSelectionRange(c.peek().from, c.peek().to);
	}, []);
	let p = ({ currentTarget: e }) => {
		c.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, m = sa(n, c.value);
	return E(x, {
		title: I("redact.title"),
		action: I(m.length ? "redact.selection" : "redact.whole"),
		disabled: l.value,
		error: u.value,
		onSubmit: () => void d(() => da(e, t, m).then(i)),
		onClose: i,
		children: [
			E("div", {
				class: "labelled",
				children: [E("label", {
					class: "label",
					for: a,
					children: I("redact.select")
				}), E("textarea", {
					id: a,
					ref: o,
					class: "field",
					rows: 4,
					dir: "auto",
					inputMode: "none",
					spellcheck: !1,
					"aria-readonly": "true",
					value: f,
					onBeforeInput: (e) => e.preventDefault(),
					onInput: ({ currentTarget: e }) => e.value = f,
					onSelect: p,
					onKeyUp: p,
					onClick: p
				})]
			}),
			E("div", {
				class: "labelled",
				children: [E("span", {
					class: "label",
					children: I("redact.result")
				}), E("p", {
					class: "redacted-preview",
					dir: "auto",
					children: tt(n, m)
				})]
			}),
			t.length > 1 && E("p", { children: I("redact.versions") }),
			E("p", {
				class: "soft",
				children: I("redact.warning")
			})
		]
	});
}
// src/channels/session.ts
var to = ([e]) => e?.type === "created" && e.channel || "", J = (e) => f("GET /v1/sessions/{session}/channel", { path: { session: e } }), no = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ro({ session: e, events: t, outbox: n }) {
	let r = to(t.value), i = t.value.findLast((e) => T(e) !== null || no.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return b(async () => r ? J(e) : null, `${e} ${r}`, o).data.value;
}
var io = (e) => t(() => p(() => dr(e, rt.value)), [e]).value;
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
	let t = ts.get(e) ?? p(() => {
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
function Q(e, t) {
	switch (e.type) {
		case "message_deleted": return I("message.unsent");
		case "attachment_pending": return e.name || I("file.unnamed");
		case "opt_out_changed": return I(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? I("event.emailed") : e.outcome === "failed" ? I("event.emailFailed") : null;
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
	if (!("external" in e && e.external)) return un(e, t);
	let n = ns.get(y(Z(t).peek().channel)?.kind);
	return n ? I("message.fromApp", { app: n }) : I("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function rs({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Z(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return E("blockquote", {
		class: "quote",
		children: [
			E("span", {
				class: "unseen",
				children: [I("quote.label"), " "]
			}),
			o?.nick && E("b", { children: cn(o) }),
			E("span", {
				class: "cut",
				dir: "auto",
				children: (a && (T(a) ?? Q(a, e))) ?? I("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function is({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in F ? t : "unavailable");
	return E(d, { children: [E("p", {
		class: "row",
		children: [
			E(lt, { size: "large" }),
			E("span", {
				class: "cut",
				dir: "auto",
				children: e.name || I("file.unnamed")
			}),
			e.bytes !== void 0 && E("span", {
				class: "soft",
				children: te(e.bytes)
			})
		]
	}), E("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: I(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function as({ model: e, seq: t, name: n }) {
	let r = h(""), i = h(!1), a = S(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return O(() => void o(!1), [t]), i.value ? E("p", {
		class: "small-text soft",
		children: I("file.unplayable")
	}) : r.value ? E("audio", {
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
var os = {
	sending: D,
	retrying: D,
	sent: oe,
	delivered: o,
	read: o,
	skipped: u,
	failed: _
};
function ss({ delivery: e, lacksReceipts: t, onResend: n }) {
	let { status: r, reached: i, reason: a, code: o, duplicated: s, fallback: c } = e, l = os[r], u = r === "sent" && t, f = r === "failed", p = a && `reason.${a}` in F ? I(`reason.${a}`) : "";
	return E(d, { children: [
		c && E("span", { children: I("status.fallback") }),
		s && i && E("span", { children: [
			E(ue, { size: "small" }),
			" ",
			I("status.duplicated")
		] }),
		f && i && i !== "sent" && E("span", { children: I(`status.${i}`) }),
		E("span", {
			class: `delivery ${r}`,
			title: u ? I("status.final") : o && I("status.code", { code: o }),
			children: [
				E(l, { size: "small" }),
				" ",
				I(`status.${r}`),
				p && `${r === "retrying" ? "." : ":"} ${p}`,
				u && E("span", {
					class: "unseen",
					children: [". ", I("status.final")]
				})
			]
		}),
		f && n && E(v, {
			small: !0,
			onClick: n,
			children: I("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var cs = ce({});
function ls(e) {
	let { row: t, model: n } = e, r = c(cs), i = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !i) return E(M, { ...e });
	let { event: a } = t, { amendments: o, deliveries: s, channel: l } = Z(n).value, u = a.type === "message_deleted", d = !u && o.get(a.seq) || {}, f = s.get(a.seq), p = n.party(a.by)?.role === "customer" && !("external" in a && a.external), m = t.kind === "file" ? t.event : d.file, h = l !== "" && a.audience === "all", g = [
		"entry",
		p ? "inbound" : "outbound",
		h && "on-channel",
		d.isRetracted && "retracted"
	];
	return E("div", {
		class: g.filter(Boolean).join(" "),
		"data-status": f?.status,
		children: [
			"reply_to" in a && a.reply_to !== void 0 && E(rs, {
				model: n,
				seq: a.reply_to
			}),
			E("div", {
				class: "entry-row",
				children: [
					m ? E(ds, {
						file: m,
						model: n,
						isGone: d.isGone === !0
					}) : t.kind === "line" ? E(tc, {
						event: a,
						model: n,
						amendment: d
					}) : E(M, { ...e }),
					r.onQuote && h && !u && E(v, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: nt,
						iconLabel: I("message.reply"),
						onClick: () => r.onQuote?.(a.seq)
					}),
					r.canWrite && !l && !d.isRetracted && a.type === "message" && n.isMine(a.by) && E(ic, {
						event: a,
						model: n
					}),
					r.onRedact && E(rc, {
						event: a,
						amendment: d,
						onRedact: r.onRedact
					})
				]
			}),
			d.caption && E(ec, { text: d.caption }),
			E("div", {
				class: "entry-notes",
				children: [E(nc, {
					event: a,
					amendment: d
				}), f && E(ss, {
					delivery: f,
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
	return E(dn, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: $(e, t),
		whisper: tr(e, t),
		children: !n && e.mime.startsWith("audio/") && E(as, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ec({ text: e }) {
	return E("div", {
		class: "entry-row",
		children: E("div", {
			class: "message theirs customer",
			children: E("div", {
				class: "what",
				children: E("p", {
					class: "text",
					dir: "auto",
					children: E(on, { text: e })
				})
			})
		})
	});
}
function tc({ event: e, model: t, amendment: n }) {
	return E("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [E("div", {
			class: "what",
			children: e.type === "attachment_pending" ? E(d, { children: [E("p", {
				class: "author",
				children: $(e, t)
			}), E(is, {
				event: e,
				failure: n.failure
			})] }) : E("p", {
				class: "text soft",
				children: I("message.unsent")
			})
		}), E("span", {
			class: "at",
			children: E("time", {
				dateTime: e.at,
				title: C(e.at),
				children: r(e.at)
			})
		})]
	});
}
function nc({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return E(d, { children: [
		[...t ?? []].map(([e, t]) => E("span", {
			class: "reaction",
			children: [E("span", {
				class: "unseen",
				children: [I("message.reaction"), " "]
			}), t]
		}, e)),
		n && E("span", { children: I("message.edited") }),
		r && E("span", { children: I("message.retracted") }),
		e.type === "message" && e.template && E("span", { children: I("message.template", { name: w(e.template.key) }) })
	] });
}
function rc({ event: e, amendment: t, onRedact: n }) {
	let r = e.type === "message" || e.type === "note" ? e : void 0, i = r?.text ?? t.caption;
	if (!i) return null;
	let a = [...r ? [r.seq] : [], ...t.edits ?? []];
	return E(v, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: en,
		iconLabel: I("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => n({
			versions: a,
			text: i,
			selected: ua(e.closest(".entry"))
		})
	});
}
function ic({ event: e, model: t }) {
	let n = h(!1), r = h(0), i = ae(Z(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - ut.now() : 0;
	return O(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : E(v, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && us(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: I(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ac({ model: e, describe: n = er, canWrite: r, onQuote: i, ...a }) {
	let { session: o } = e, { channel: s } = Z(e).value, c = t(() => p(() => Z(e).value.events), [e]), l = ie((e, t) => {
		let r = Q(e, t);
		return r === void 0 ? n(e, t) : r;
	}, [n]), { data: u } = b(async () => s ? J(o) : null, `${o} ${s}`), d = u.value?.capabilities != null && !u.value.receipts, f = h(null), g = e instanceof st && m() && (le.value || de.value) ? (t) => f.value = {
		model: e,
		message: t
	} : void 0;
	return E(cs.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			lacksReceipts: d,
			onRedact: g
		},
		children: [E(sn, {
			...a,
			model: e,
			events: c,
			Row: ls,
			describe: l,
			author: $,
			whisper: (e, t) => tr(e.event, t),
			original: ln
		}), f.value && E(eo, {
			...f.value,
			onClose: () => f.value = null
		})]
	});
}
function oc({ frame: e }) {
	return e.template ? I("message.template", { name: w(e.template) }) : e.op === "resend" ? I("status.resend") : e.op === "retract" ? I("message.retract") : void 0;
}
export { I as _, J as a, rr as b, la as c, W as d, di as f, ai as g, ii as h, ao as i, na as l, ri as m, oc as n, io as o, ci as p, rs as r, ro as s, ac as t, ia as u, P as v, ir as y };
