import { A as e, An as t, At as n, B as r, Bn as i, C as a, Cn as o, Ct as s, D as c, En as l, Et as u, F as d, Fn as f, G as p, Gt as m, In as h, It as g, L as _, Ln as v, Mn as y, Mt as ee, Nn as te, Pn as ne, Q as re, Rn as ie, S as b, Sn as ae, U as x, Un as oe, Ut as S, V as C, Vn as w, W as se, Wt as ce, Z as le, _n as ue, an as T, ct as de, dn as et, dt as tt, en as nt, g as rt, gt as E, h as D, hn as it, j as O, jt as at, kt as k, lt as ot, m as st, mn as A, qt as j, rn as ct, wt as lt, x as M, xn as ut, yn as dt, z as en } from "./shared.js";
import { A as N, D as P, E as tn, b as nn, d as rn, f as an, h as on, l as sn, o as cn, p as ln, s as un, u as dn } from "./talk.js";
// src/channels/Badge.tsx
var er = new Map([
	["whatsapp", de],
	["twilio", E],
	["smpp", E],
	["telegram", ot],
	["instagram", en]
]);
function tr({ channel: e, ...t }) {
	let n = e ? er.get(k(e)?.kind) ?? _ : lt;
	return u(n, { ...t });
}
function nr({ channel: e, bare: t }) {
	if (!e) return null;
	let r = n(e);
	return u("span", {
		class: "channel-badge",
		title: r,
		children: [!t && u(tr, {
			channel: e,
			size: "small"
		}), u("span", {
			class: "cut",
			dir: "auto",
			children: r
		})]
	});
}
// src/channels/composer/fallback.ts
var F = (e) => e.filter((e) => e?.trim()).join("\n");
function I(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return rr(t, n) ? null : {
			kind: "menu",
			text: F([N(e, t), ar(t.items)])
		};
		case "cards": return ir(t, n) ? null : {
			kind: "cards",
			text: or(N(e, t), t)
		};
		case "link": return n.link && r.url ? null : L(e, r);
		case "media": return r.file || sr(r.url) && n.files.length > 0 ? null : L(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function rr({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ir({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function ar(e, t = 1) {
	return F(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function or(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, F([
			e,
			t,
			r,
			...o,
			ar(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function L(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: F([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var sr = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e), R = {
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
}, z = ae(R, { de: () => ut(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/limits.ts
function cr(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/sms.ts
var lr = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, B = /[\f^{}\\[~\]|€]/, ur = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function dr(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !lr.test(e) && !B.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => B.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ur(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var V = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ei({ obstacle: t, onTemplate: n }) {
	let r = t === "optedOut";
	return u("div", {
		class: "channel-notice",
		role: "status",
		children: [
			u(r ? s : x, {}),
			u("p", { children: r ? z("closed.optedOut") : u(w, { children: [
				u("b", { children: z(`closed.${t}`) }),
				" ",
				z(n ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!r && n && u(e, {
				small: !0,
				onClick: n,
				children: z("template.choose")
			})
		]
	});
}
function ti({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: o } = e, s = r?.closes_at, l = s && function(e, t) {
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
	}(s, c.value);
	return u("p", {
		class: "channel-status",
		children: [
			s && l && u("span", {
				class: l.unit === "minutes" ? "running-out" : "",
				title: A(s),
				children: z(`window.${l.unit}`, { count: l.count })
			}),
			i && u("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: z("window.quota", i)
			}),
			V(a) && u(H, { text: (o && I(t, n, o)?.text) ?? t })
		]
	});
}
function H({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = dr(e.trim());
	return u(w, { children: [u("span", { children: z("sms.segments", { count: t }) }), n && u("span", { children: z("sms.ucs2", { character: o(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function ni({ channel: { capabilities: e }, text: t, content: n, hasFile: r }) {
	let i = e && I(t, n, e);
	return u(w, { children: [i && u("figure", {
		class: "channel-preview",
		children: [u("figcaption", { children: z(`fallback.${i.kind}`) }), u("p", {
			dir: "auto",
			tabIndex: 0,
			children: i.text
		})]
	}), r && e?.files.length === 0 && u("p", {
		class: "channel-status",
		children: z("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var U = /\{\{\s*(\d+)\s*\}\}/g, ri = (e) => Math.max(0, ...Array.from(e.matchAll(U), ([, e]) => Number(e))), ii = (e, t) => e.replace(U, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e), W = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function G({ templates: e }) {
	let t = l(""), n = l({}), r = e.find((e) => e.key === t.value) ?? e[0];
	if (!r) return null;
	let i = (e) => `${r.key} ${e}`, a = r.values.map((e, t) => n.value[i(t)] ?? e);
	return u(w, { children: [
		u(O, {
			name: "template",
			label: z("template.open"),
			value: r.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${T(e.key)} (${it(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		a.map((e, t) => u(O, {
			name: "value",
			label: z("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[i(t)]: e.value
			}
		}, i(t))),
		u("figure", {
			class: "channel-preview",
			children: [u("figcaption", { children: z("template.preview") }), u("p", {
				dir: "auto",
				children: ii(r.text, a)
			})]
		})
	] });
}
function ai({ templates: e, onSend: t, onClose: n }) {
	return u(P, {
		title: z("template.title"),
		action: z("template.send"),
		onSubmit: (e) => {
			t(W(e)), n();
		},
		onClose: n,
		children: u(G, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var oi = [
	1,
	7,
	30,
	90,
	365
], si = 7;
function ci({ session: t, name: n, isOnChannel: r, revision: i }) {
	let a = { session: t }, s = b(() => S("GET /v1/sessions/{session}/block", { path: a }), t, i), c = l(!1), { busy: f, error: p, run: m } = M(), h = (e) => m(async () => {
		let t = await e();
		s.cancel(), s.data.value = t, c.value = !1;
	}), g = (e) => () => {
		p.value = "", c.value = e;
	}, _ = (e) => h(() => j("PUT /v1/sessions/{session}/block", {
		path: a,
		body: { for: `${e.get("days")}d` }
	})), v = () => h(() => j("DELETE /v1/sessions/{session}/block", { path: a }));
	if (!s.data.value) return null;
	let { until: y } = s.data.value;
	return u(w, { children: [u("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && u("span", {
			class: "grow",
			title: A(y),
			children: z("block.until", { time: et(y) })
		}), u(e, {
			small: !0,
			...y ? {} : { icon: d },
			onClick: y ? v : g(!0),
			children: z(y ? "block.lift" : "block.open")
		})]
	}), c.value ? u(P, {
		title: z("block.title", { name: o(n) }),
		action: z("block.open"),
		disabled: f.value,
		error: p.value,
		onSubmit: _,
		onClose: g(!1),
		children: [u("p", { children: z(r ? "block.channel" : "block.web") }), u(li, {})]
	}) : u(tn, { text: p.value })] });
}
function li() {
	let e = l(String(si));
	return u(O, {
		name: "days",
		label: z("block.for"),
		value: e.value,
		choices: oi.map((e) => ({
			value: String(e),
			label: z("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var K = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, q = (e = [], t) => e.filter((e) => e.can_start || K(e, t));
function ui(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return K(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var J = ({ kind: e }) => e === "whatsapp" || V(e), di = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => J(e) && ui(e, t)) ?? e.find((e) => K(e, t)) ?? e.find(J) ?? e[0];
// src/channels/contact/NewMessage.tsx
function ea({ recipient: t, onOpen: n }) {
	return !ee() || q(at.value?.channels, t).length === 0 ? null : u(e, {
		small: !0,
		icon: _,
		onClick: () => n(t),
		children: z("new.title")
	});
}
function ta(e) {
	return e.code === "session_open" ? z("new.open") : e.code === "not_allowed" && e.field === "to" ? z("new.blocked") : a(e);
}
function na({ recipient: e, onStarted: t, onClose: r }) {
	let { busy: i, error: a, run: o } = M(ta), s = q(at.value?.channels, e), c = l(""), d = l({}), f = l(e.name === "Customer" ? "" : e.name), p = l(""), m = h({
		body: "",
		key: ""
	}), g = s.find((e) => e.channel === c.value) ?? di(s, e);
	return g ? u(P, {
		title: z("new.title"),
		action: z("new.send"),
		disabled: i.value,
		error: a.value,
		onSubmit: async (e) => {
			let n = e.has("template") ? W(e) : { text: p.value.trim() }, i = {
				channel: g.channel,
				to: String(e.get("to")),
				nick: f.value.trim(),
				...n
			};
			m.current.body !== JSON.stringify(i) && (m.current = {
				body: JSON.stringify(i),
				key: ct()
			}), await o(async () => {
				let { session: e } = await S("POST /v1/sessions", {
					header: { "Idempotency-Key": m.current.key },
					body: i
				});
				r(), t(e);
			});
		},
		onClose: r,
		children: [
			u(O, {
				label: z("new.channel"),
				value: g.channel,
				choices: s.map((e) => ({
					value: e.channel,
					label: n(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					c.value = e.value, a.value = "";
				}
			}),
			u(O, {
				name: "to",
				label: z(J(g) ? "new.phone" : "new.address"),
				value: d.value[g.channel] ?? ui(g, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = {
					...d.value,
					[g.channel]: e.value
				}
			}),
			u(O, {
				label: z("new.name"),
				hint: z("new.optional"),
				value: f.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => f.value = e.value
			}),
			u(ia, {
				channel: g,
				name: f.value.trim(),
				text: p.value,
				onText: (e) => p.value = e
			}, g.channel)
		]
	}) : null;
}
var ra = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: ri(n.text) }, (n, r) => function(e, t) {
		let n = e.split(/\{\{\s*nick\s*\}\}/);
		return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
	}(e[r] ?? "", t))
}));
function ia({ channel: e, name: t, text: n, onText: r }) {
	let i = e.templates.length > 0, a = l(i && e.has_window);
	return u(w, { children: [i && u("fieldset", {
		class: "switch first-message",
		children: [u("legend", {
			class: "unseen",
			children: z("new.kind")
		}), [!0, !1].map((e) => u("label", { children: [u("input", {
			type: "radio",
			name: "kind",
			checked: a.value === e,
			onChange: () => a.value = e
		}), z(e ? "template.open" : "new.text")] }, e))]
	}), a.value ? u(G, { templates: ra(e, t) }) : u(w, { children: [u(O, {
		label: z("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => r(e.value)
	}), u("p", {
		class: "channel-status",
		children: [e.has_window && u("span", { children: z("new.needsWindow") }), V(e.kind) && u(H, { text: n })]
	})] })] });
}
// src/channels/redaction/ranges.ts
function aa(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function oa(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = sa(n + r, r).length - 1, a = sa(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function sa(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var ca = y(0);
function la(e) {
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
async function ua(e, t, n) {
	for (let r of t) {
		let i = r === t.at(-1) ? n : [], a = {
			session: e.session,
			seq: r
		};
		await S("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: a,
			body: i.length ? { ranges: i } : {}
		}), e.showRedaction({
			of: r,
			ranges: i
		}), ca.value += 1;
	}
}
function da({ model: e, message: { versions: t, text: n, selected: r }, onClose: i }) {
	let a = ie(), o = h(null), s = l(oa(n, r)), { busy: c, error: d, run: f } = M(), p = n.replaceAll("\r", " ");
	v(() => {
		o.current?.focus(), o.current?.setSelectionRange(s.peek().from, s.peek().to);
	}, []);
	let m = ({ currentTarget: e }) => {
		s.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, g = aa(n, s.value);
	return u(P, {
		title: z("redact.title"),
		action: z(g.length ? "redact.selection" : "redact.whole"),
		disabled: c.value,
		error: d.value,
		onSubmit: () => void f(() => ua(e, t, g).then(i)),
		onClose: i,
		children: [
			u("div", {
				class: "labelled",
				children: [u("label", {
					class: "label",
					for: a,
					children: z("redact.select")
				}), u("textarea", {
					id: a,
					ref: o,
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
			u("div", {
				class: "labelled",
				children: [u("span", {
					class: "label",
					children: z("redact.result")
				}), u("p", {
					class: "redacted-preview",
					dir: "auto",
					children: rt(n, g)
				})]
			}),
			t.length > 1 && u("p", { children: z("redact.versions") }),
			u("p", {
				class: "soft",
				children: z("redact.warning")
			})
		]
	});
}
// src/channels/session.ts
var eo = ([e]) => e?.type === "created" && e.channel || "", Y = (e) => S("GET /v1/sessions/{session}/channel", { path: { session: e } }), to = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function no({ session: e, events: t, outbox: n }) {
	let r = eo(t.value), i = t.value.findLast((e) => D(e) !== null || to.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return b(async () => r ? Y(e) : null, `${e} ${r}`, o).data.value;
}
var ro = (e) => te(() => t(() => cr(e, c.value)), [e]).value;
// src/channels/timeline/amendments.ts
function io(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: ao(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function ao(e, { by: t, emoji: n }) {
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
function oo(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (so(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, co(e, r)), r.type === "delivery_status" && lo(t, r);
	}
	return t;
}
function so(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function co(e, t) {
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
function lo(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, uo(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, uo(n, r));
	}
}
function uo(e, t) {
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
var es = new WeakMap();
function Q(e) {
	let n = es.get(e) ?? t(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...io(t),
			channel: eo(t),
			service: n,
			deliveries: oo(t)
		};
	});
	return es.set(e, n), n;
}
// src/channels/timeline/describe.ts
function ts(e, t) {
	switch (e.type) {
		case "message_deleted": return z("message.unsent");
		case "attachment_pending": return e.name || z("file.unnamed");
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
var ns = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function $(e, t) {
	if (!("external" in e && e.external)) return cn(e, t);
	let n = ns.get(k(Q(t).peek().channel)?.kind);
	return n ? z("message.fromApp", { app: n }) : z("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function rs({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Q(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return u("blockquote", {
		class: "quote",
		children: [
			u("span", {
				class: "unseen",
				children: [z("quote.label"), " "]
			}),
			o?.nick && u("b", { children: on(o) }),
			u("span", {
				class: "cut",
				dir: "auto",
				children: (a && (D(a) ?? ts(a, e))) ?? z("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function is({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in R ? t : "unavailable");
	return u(w, { children: [u("p", {
		class: "row",
		children: [
			u(re, { size: "large" }),
			u("span", {
				class: "cut",
				dir: "auto",
				children: e.name || z("file.unnamed")
			}),
			e.bytes !== void 0 && u("span", {
				class: "soft",
				children: dt(e.bytes)
			})
		]
	}), u("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: z(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function as({ model: e, seq: t, name: n }) {
	let r = l(""), a = l(!1), o = h(null), s = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return i(() => void s(!1), [t]), a.value ? u("p", {
		class: "small-text soft",
		children: z("file.unplayable")
	}) : r.value ? u("audio", {
		controls: !0,
		preload: "metadata",
		src: r.value,
		"aria-label": n,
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
var os = {
	sending: x,
	retrying: x,
	sent: r,
	delivered: C,
	read: C,
	skipped: se,
	failed: s
};
function ss({ delivery: t, lacksReceipts: n, onResend: r }) {
	let { status: i, reached: a, reason: o, code: s, duplicated: c, fallback: l } = t, d = os[i], f = i === "sent" && n, m = i === "failed", h = o && `reason.${o}` in R ? z(`reason.${o}`) : "";
	return u(w, { children: [
		l && u("span", { children: z("status.fallback") }),
		c && a && u("span", { children: [
			u(p, { size: "small" }),
			" ",
			z("status.duplicated")
		] }),
		m && a && a !== "sent" && u("span", { children: z(`status.${a}`) }),
		u("span", {
			class: `delivery ${i}`,
			title: f ? z("status.final") : s && z("status.code", { code: s }),
			children: [
				u(d, { size: "small" }),
				" ",
				z(`status.${i}`),
				h && `${i === "retrying" ? "." : ":"} ${h}`,
				f && u("span", {
					class: "unseen",
					children: [". ", z("status.final")]
				})
			]
		}),
		m && r && u(e, {
			small: !0,
			onClick: r,
			children: z("status.resend")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var cs = oe({});
function ls(t) {
	let { row: n, model: r } = t, i = f(cs), a = n.kind === "line" && (n.event.type === "attachment_pending" || n.event.type === "message_deleted");
	if (!("event" in n) || n.kind === "line" && !a) return u(an, { ...t });
	let { event: o } = n, { amendments: s, deliveries: c, channel: l } = Q(r).value, d = o.type === "message_deleted", p = !d && s.get(o.seq) || {}, m = c.get(o.seq), h = r.party(o.by)?.role === "customer" && !("external" in o && o.external), g = n.kind === "file" ? n.event : p.file, _ = l !== "" && o.audience === "all", v = [
		"entry",
		h ? "inbound" : "outbound",
		_ && "on-channel",
		p.isRetracted && "retracted"
	];
	return u("div", {
		class: v.filter(Boolean).join(" "),
		"data-status": m?.status,
		children: [
			"reply_to" in o && o.reply_to !== void 0 && u(rs, {
				model: r,
				seq: o.reply_to
			}),
			u("div", {
				class: "entry-row",
				children: [
					g ? u(ds, {
						file: g,
						model: r,
						isGone: p.isGone === !0
					}) : n.kind === "line" ? u(tc, {
						event: o,
						model: r,
						amendment: p
					}) : u(an, { ...t }),
					i.onQuote && _ && !d && u(e, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: tt,
						iconLabel: z("message.reply"),
						onClick: () => i.onQuote?.(o.seq)
					}),
					i.canWrite && !l && !p.isRetracted && o.type === "message" && r.isMine(o.by) && u(ic, {
						event: o,
						model: r
					}),
					i.onRedact && u(rc, {
						event: o,
						amendment: p,
						onRedact: i.onRedact
					})
				]
			}),
			p.caption && u(ec, { text: p.caption }),
			u("div", {
				class: "entry-notes",
				children: [u(nc, {
					event: o,
					amendment: p
				}), m && u(ss, {
					delivery: m,
					lacksReceipts: i.lacksReceipts === !0,
					onResend: i.canWrite ? () => us(r, "resend", o.seq) : void 0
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
	return u(ln, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: $(e, t),
		whisper: dn(e, t),
		children: !n && e.mime.startsWith("audio/") && u(as, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ec({ text: e }) {
	return u("div", {
		class: "entry-row",
		children: u("div", {
			class: "message theirs customer",
			children: u("div", {
				class: "what",
				children: u("p", {
					class: "text",
					dir: "auto",
					children: u(nn, { text: e })
				})
			})
		})
	});
}
function tc({ event: e, model: t, amendment: n }) {
	return u("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [u("div", {
			class: "what",
			children: e.type === "attachment_pending" ? u(w, { children: [u("p", {
				class: "author",
				children: $(e, t)
			}), u(is, {
				event: e,
				failure: n.failure
			})] }) : u("p", {
				class: "text soft",
				children: z("message.unsent")
			})
		}), u("span", {
			class: "at",
			children: u("time", {
				dateTime: e.at,
				title: A(e.at),
				children: ue(e.at)
			})
		})]
	});
}
function nc({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return u(w, { children: [
		[...t ?? []].map(([e, t]) => u("span", {
			class: "reaction",
			children: [u("span", {
				class: "unseen",
				children: [z("message.reaction"), " "]
			}), t]
		}, e)),
		n && u("span", { children: z("message.edited") }),
		r && u("span", { children: z("message.retracted") }),
		e.type === "message" && e.template && u("span", { children: z("message.template", { name: T(e.template.key) }) })
	] });
}
function rc({ event: t, amendment: n, onRedact: r }) {
	let i = t.type === "message" || t.type === "note" ? t : void 0, a = i?.text ?? n.caption;
	if (!a) return null;
	let o = [...i ? [i.seq] : [], ...n.edits ?? []];
	return u(e, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: le,
		iconLabel: z("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => r({
			versions: o,
			text: a,
			selected: la(e.closest(".entry"))
		})
	});
}
function ic({ event: t, model: n }) {
	let r = l(!1), a = l(0), o = g(Q(n).peek().service)?.retract_within_s ?? 0, s = Date.parse(t.at) + o * 1e3, c = o > 0 && a.value !== s ? s - nt.now() : 0;
	return i(() => {
		let e = c > 0 ? setTimeout(() => a.value = s, c) : void 0;
		return () => clearTimeout(e);
	}, [s]), c <= 0 ? null : u(e, {
		bare: !r.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			r.value && us(n, "retract", t.seq), r.value = !r.value;
		},
		onBlur: () => r.value = !1,
		children: z(r.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ac({ model: e, describe: n = un, canWrite: r, onQuote: i, ...a }) {
	let { session: o } = e, { channel: s } = Q(e).value, c = te(() => t(() => Q(e).value.events), [e]), d = ne((e, t) => {
		let r = ts(e, t);
		return r === void 0 ? n(e, t) : r;
	}, [n]), { data: f } = b(async () => s ? Y(o) : null, `${o} ${s}`), p = f.value?.capabilities != null && !f.value.receipts, h = l(null), g = e instanceof st && ee() && (m.value || ce.value) ? (t) => h.value = {
		model: e,
		message: t
	} : void 0;
	return u(cs.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			lacksReceipts: p,
			onRedact: g
		},
		children: [u(rn, {
			...a,
			model: e,
			events: c,
			Row: ls,
			describe: d,
			author: $,
			whisper: (e, t) => dn(e.event, t),
			original: sn
		}), h.value && u(da, {
			...h.value,
			onClose: () => h.value = null
		})]
	});
}
function oc({ frame: e }) {
	return e.template ? z("message.template", { name: T(e.template) }) : e.op === "resend" ? z("status.resend") : e.op === "retract" ? z("message.retract") : void 0;
}
export { z as _, Y as a, tr as b, ca as c, q as d, ci as f, ni as g, ti as h, io as i, ea as l, ei as m, oc as n, ro as o, ai as p, rs as r, no as s, ac as t, na as u, I as v, nr as y };
