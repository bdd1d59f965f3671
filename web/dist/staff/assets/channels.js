const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./contact-NewMessage.js","./shared.js","./shared.css"])))=>i.map(i=>d[i]);
import { $ as e, $n as t, $t as n, A as r, Bn as i, Cn as a, Cr as o, En as s, Er as c, F as l, Fn as u, H as d, Ht as f, I as p, It as m, M as h, Nt as g, Pn as _, Pt as v, R as ee, Sn as y, St as te, U as ne, W as re, X as ie, Xn as b, Xt as x, Zn as ae, Zt as oe, _r as se, an as ce, ar as le, br as ue, ct as de, dn as et, et as S, ft as C, gr as tt, hr as nt, in as rt, ir as it, it as at, k as ot, kt as st, lr as w, lt as ct, mt as lt, nn as T, on as ut, or as E, ot as D, pr as O, pt as dt, qn as en, rn as k, tr as tn, ut as A, vn as j, vr as nn, wr as M, xr as rn, xt as N, yr as P, z as F } from "./shared.js";
import { C as an, O as I, S as on, b as sn, d as cn, f as ln, h as un, l as dn, o as er, p as tr, s as nr, u as rr } from "./talk.js";
// src/channels/Badge.tsx
var ir = new Map([
	["whatsapp", g],
	["twilio", f],
	["smpp", f],
	["email", st],
	["telegram", v],
	["instagram", de]
]), ar = (e) => ir.get(e) ?? D;
function or({ channel: e, ...t }) {
	let r = e ? ar(k(e)?.kind) : oe;
	return n(r, { ...t });
}
function sr({ channel: e, bare: t }) {
	if (!e) return null;
	let r = rt(e);
	return n("span", {
		class: "channel-badge",
		title: r,
		children: [!t && n(or, {
			channel: e,
			size: "small"
		}), n("span", {
			class: "cut",
			dir: "auto",
			children: r
		})]
	});
}
// src/channels/email.ts
var cr = "customer.subject", lr = "system.cc", L = (e) => e.replace(/^unverified:/, ""), R = {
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
	"reason.automatic_limit": "Automatic messages to this address are paused to prevent a loop.",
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
	"email.to": "To: {address}",
	"email.subject": "Subject: {subject}",
	"email.cc": "Cc recipients will not get your reply: {addresses}",
	"email.unverified": "Unverified sender: someone else may have used this address.",
	"email.hint": "Write an email. Alt+Enter sends it.",
	"email.by": "By email",
	"email.unfold": "Show quoted text",
	"email.fold": "Hide quoted text",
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
}, z = le(R, { de: () => it(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/EmailHeader.tsx
function ur({ channel: e, data: t }) {
	let r = e?.kind === "email" ? e.address : "", [i, a] = [t[cr], t[lr]];
	return n("p", {
		class: "channel-status email-header",
		children: [
			r && n("span", {
				class: "cut",
				children: z("email.to", { address: E(L(r)) })
			}),
			r && i && n("span", {
				class: "cut",
				title: i,
				children: z("email.subject", { subject: `Re: ${E(i)}` })
			}),
			r !== L(r) && n("span", {
				class: "caution",
				children: z("email.unverified")
			}),
			a && n("span", {
				class: "caution cut",
				title: a,
				children: z("email.cc", { addresses: E(a) })
			})
		]
	});
}
// src/channels/composer/fallback.ts
var B = (e) => e.filter((e) => e?.trim()).join("\n");
function V(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return dr(t, n) ? null : {
			kind: "menu",
			text: B([I(e, t), ti(t.items)])
		};
		case "cards": return ei(t, n) ? null : {
			kind: "cards",
			text: ni(I(e, t), t)
		};
		case "link": return n.link && r.url ? null : H(e, r);
		case "media": return r.file || ri(r.url) && n.files.length > 0 ? null : H(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function dr({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ei({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function ti(e, t = 1) {
	return B(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function ni(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, B([
			e,
			t,
			r,
			...o,
			ti(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function H(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: B([e, ...[
			t,
			n,
			r
		].filter((t) => t && !e.includes(t))])
	};
}
var ri = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e);
// src/channels/composer/limits.ts
function ii(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/markup.ts
function U(e, t) {
	return t === "open" ? e : (an(), on(e, t === "whatsapp" ? "whatsapp" : "plain"));
}
// src/channels/composer/sms.ts
var ai = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, oi = /[\f^{}\\[~\]|€]/, si = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function ci(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ai.test(e) && !oi.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => oi.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of si(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var W = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function li({ obstacle: t, onTemplate: r }) {
	let i = t === "optedOut";
	return n("div", {
		class: "channel-notice",
		role: "status",
		children: [
			n(i ? x : C, {}),
			n("p", { children: i ? z("closed.optedOut") : n(M, { children: [
				n("b", { children: z(`closed.${t}`) }),
				" ",
				z(r ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!i && r && n(e, {
				small: !0,
				onClick: r,
				children: z("template.choose")
			})
		]
	});
}
function ui({ channel: e, text: t, content: r }) {
	let { window: i, quota: a, kind: o, capabilities: s } = e, c = U(t, o), l = i?.closes_at, u = l && function(e, t) {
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
	}(l, ie.value);
	return n("p", {
		class: "channel-status",
		children: [
			l && u && n("span", {
				class: u.unit === "minutes" ? "running-out" : "",
				title: b(l),
				children: z(`window.${u.unit}`, { count: u.count })
			}),
			a && n("span", {
				class: a.left <= 1 ? "running-out" : "",
				children: z("window.quota", a)
			}),
			W(o) && n(di, { text: (s && V(c, r, s)?.text) ?? c })
		]
	});
}
function di({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: r } = ci(e.trim());
	return n(M, { children: [n("span", { children: z("sms.segments", { count: t }) }), r && n("span", { children: z("sms.ucs2", { character: E(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(r)) }) })] });
}
function ea({ channel: e, text: t, content: r, hasFile: i }) {
	let { capabilities: a, kind: o } = e, s = U(t, o), c = s === t ? null : {
		kind: o === "whatsapp" ? "markup" : "plain",
		text: s
	}, l = (a && V(s, r, a)) ?? c;
	return n(M, { children: [l && n("figure", {
		class: "channel-preview",
		children: [n("figcaption", { children: z(`fallback.${l.kind}`) }), n("p", {
			dir: "auto",
			tabIndex: 0,
			children: l.text
		})]
	}), i && a?.files.length === 0 && n("p", {
		class: "channel-status",
		children: z("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var ta = /\{\{\s*(\d+)\s*\}\}/g, na = (e) => Math.max(0, ...Array.from(e.matchAll(ta), ([, e]) => Number(e))), ra = (e, t) => e.replace(ta, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e);
function ia(e, t) {
	let n = e.split(/\{\{\s*nick\s*\}\}/);
	return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
}
// src/channels/composer/Templates.tsx
var aa = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function oa({ templates: e }) {
	let t = w(""), r = w({}), a = e.find((e) => e.key === t.value) ?? e[0];
	if (!a) return null;
	let o = (e) => `${a.key} ${e}`, s = a.values.map((e, t) => r.value[o(t)] ?? e);
	return n(M, { children: [
		n(S, {
			name: "template",
			label: z("template.open"),
			value: a.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${i(e.key)} (${ae(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		s.map((e, t) => n(S, {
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
		n("figure", {
			class: "channel-preview",
			children: [n("figcaption", { children: z("template.preview") }), n("p", {
				dir: "auto",
				children: ra(a.text, s)
			})]
		})
	] });
}
function sa({ templates: e, onSend: t, onClose: r }) {
	return n(F, {
		title: z("template.title"),
		action: z("template.send"),
		onSubmit: (e) => {
			t(aa(e)), r();
		},
		onClose: r,
		children: n(oa, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var ca = [
	1,
	7,
	30,
	90,
	365
], la = 7;
function ua({ session: t, name: r, isOnChannel: i, revision: a }) {
	let o = { session: t }, c = p(() => j("GET /v1/sessions/{session}/block", { path: o }), t, a), u = w(!1), { busy: d, error: f, run: m } = l(), h = (e) => m(async () => {
		let t = await e();
		c.cancel(), c.data.value = t, u.value = !1;
	}), g = (e) => () => {
		f.value = "", u.value = e;
	}, _ = (e) => h(() => s("PUT /v1/sessions/{session}/block", {
		path: o,
		body: { for: `${e.get("days")}d` }
	})), v = () => h(() => s("DELETE /v1/sessions/{session}/block", { path: o }));
	if (!c.data.value) return null;
	let { until: y } = c.data.value;
	return n(M, { children: [n("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && n("span", {
			class: "grow",
			title: b(y),
			children: z("block.until", { time: en(y) })
		}), n(e, {
			small: !0,
			...y ? {} : { icon: at },
			onClick: y ? v : g(!0),
			children: z(y ? "block.lift" : "block.open")
		})]
	}), u.value ? n(F, {
		title: z("block.title", { name: E(r) }),
		action: z("block.open"),
		disabled: d.value,
		error: f.value,
		onSubmit: _,
		onClose: g(!1),
		children: [n("p", { children: z(i ? "block.channel" : "block.web") }), n(da, {})]
	}) : n(ee, { text: f.value })] });
}
function da() {
	let e = w(String(la));
	return n(S, {
		name: "days",
		label: z("block.for"),
		value: e.value,
		choices: ca.map((e) => ({
			value: String(e),
			label: z("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var G = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, eo = (e = [], t) => e.filter((e) => e.can_start || G(e, t));
function to(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return G(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var K = ({ kind: e }) => e === "whatsapp" || W(e), no = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => K(e) && to(e, t)) ?? e.find((e) => G(e, t)) ?? e.find(K) ?? e[0];
// src/channels/contact/NewMessageButton.tsx
function ro({ recipient: t, onOpen: r }) {
	return !ut() || eo(ce.value?.channels, t).length === 0 ? null : n(e, {
		small: !0,
		icon: D,
		onClick: () => r(t),
		children: z("new.title")
	});
}
// src/channels/deferred.ts
var io = h(async () => (await it(async () => {
	let { NewMessageDialog: e } = await import("./contact-NewMessage.js");
	return { NewMessageDialog: e };
}, __vite__mapDeps([0,1,2]), import.meta.url)).NewMessageDialog);
// src/channels/redaction/ranges.ts
function ao(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function oo(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = so(n + r, r).length - 1, a = so(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function so(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var co = nt(0), lo = (e) => e instanceof ot && ut() && (a.value || y.value);
function uo(e, t = "") {
	let n = getSelection();
	if (!n?.rangeCount) return null;
	let r = n.getRangeAt(0), i = [...e?.querySelectorAll(".message .text") ?? []].find((e) => e.contains(r.commonAncestorContainer));
	if (!i) return null;
	let a = new Range();
	return a.setStart(i, 0), a.setEnd(r.startContainer, r.startOffset), {
		before: t + a.toString(),
		text: r.toString()
	};
}
async function es(e, { versions: t, field: n }, r) {
	let i = n ? { field: n } : {};
	for (let n of t) {
		let a = n === t.at(-1) ? r : [], o = {
			session: e.session,
			seq: n
		};
		await j("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: o,
			body: a.length ? {
				...i,
				ranges: a
			} : i
		}), e.showRedaction({
			...i,
			of: n,
			ranges: a
		}), co.value += 1;
	}
}
function ts({ model: e, message: t, onClose: r }) {
	let { versions: i, text: a, selected: o } = t, s = rn(), c = P(null), u = w(oo(a, o)), { busy: d, error: f, run: p } = l(), m = a.replaceAll("\r", " ");
	ue(() => {
		c.current?.focus(), c.current?.setSelectionRange(u.peek().from, u.peek().to);
	}, []);
	let h = ({ currentTarget: e }) => {
		u.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, g = ao(a, u.value);
	return n(F, {
		title: z(t.field ? "redact.titleField" : "redact.title"),
		action: z(g.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: d.value,
		error: f.value,
		onSubmit: () => void p(() => es(e, t, g).then(r)),
		onClose: r,
		children: [
			n("div", {
				class: "labelled",
				children: [n("label", {
					class: "label",
					for: s,
					children: z("redact.select")
				}), n("textarea", {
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
			n("div", {
				class: "labelled",
				children: [n("span", {
					class: "label",
					children: z("redact.result")
				}), n("p", {
					class: "redacted-preview",
					dir: "auto",
					children: re(a, g)
				})]
			}),
			i.length > 1 && !t.field && n("p", { children: z("redact.versions") }),
			n("p", {
				class: "soft",
				children: z("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function ns(e, t, { edits: n = [], caption: r, file: i } = {}) {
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
function rs(e) {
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
function is({ model: t }) {
	let i = w(null);
	if (!lo(t) || !T()) return null;
	let a = rs(t.events.value);
	return n(M, { children: [a.length > 0 && n(r, {
		label: z("redact.data"),
		icon: N,
		children: n("div", {
			class: "redact-values",
			children: a.map((t) => n(e, {
				bare: !0,
				onClick: () => i.value = t,
				children: n("span", {
					class: "cut",
					children: [
						t.field.replace(/^\w+\./, ""),
						": ",
						n("bdi", { children: t.text })
					]
				})
			}, `${t.versions} ${t.field}`))
		})
	}), i.value && n(ts, {
		model: t,
		message: {
			...i.value,
			selected: null
		},
		onClose: () => i.value = null
	})] });
}
// src/channels/session.ts
var as = ([e]) => e?.type === "created" && e.channel || "", q = (e) => j("GET /v1/sessions/{session}/channel", { path: { session: e } }), os = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function ss({ session: e, events: t, outbox: n }) {
	let r = as(t.value), i = t.value.findLast((e) => d(e) !== null || os.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return p(async () => r ? q(e) : null, `${e} ${r}`, o).data.value;
}
var cs = (e) => tt(() => O(() => ii(e, ie.value)), [e]).value;
// src/channels/timeline/amendments.ts
function ls(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: us(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function us(e, { by: t, emoji: n }) {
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
function ds(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (ec(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, tc(e, r)), r.type === "delivery_status" && nc(t, r);
	}
	let r = [...t.values()].find(({ status: e }) => e === "retrying");
	for (let e of t.values()) r && e.status === "sending" && e.position > r.position && (e.isBlocked = !0);
	return t;
}
function ec(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function tc(e, t) {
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
function nc(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, rc(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, rc(n, r));
	}
}
function rc(e, t) {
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
var ic = new WeakMap();
function X(e) {
	let t = ic.get(e) ?? O(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...ls(t),
			channel: as(t),
			service: n,
			deliveries: ds(t)
		};
	});
	return ic.set(e, t), t;
}
// src/channels/timeline/describe.ts
var ac = [
	"referral_title",
	"referral_text",
	"referral_ref",
	"intent",
	"group",
	"referral_type",
	"referral_id"
];
function oc(e, t) {
	switch (e.type) {
		case "message_deleted": return z("message.unsent");
		case "attachment_pending": return e.name || z("file.unnamed");
		case "data": {
			let n = e.set[lr];
			if (n) return `Cc: ${E(n)}`;
			let r = e.set[cr];
			if (r && k(X(t).peek().channel)?.kind === "email") return z("email.subject", { subject: E(r) });
			let i = ac.flatMap((t) => e.set[`system.${t}`] ?? []).slice(0, 2);
			return i.length > 0 ? z("event.entry", { entry: i.map(E).join(" · ") }) : void 0;
		}
		case "opt_out_changed": return z(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? z("event.emailed") : e.outcome === "retrying" ? z("event.emailDelayed") : e.reason === "unreachable" ? z("event.emailBounced") : e.outcome === "failed" ? z("event.emailFailed") : null;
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
var sc = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Z(e, t) {
	if (!("external" in e && e.external)) return er(e, t);
	let n = sc.get(k(X(t).peek().channel)?.kind);
	return n ? z("message.fromApp", { app: n }) : z("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function cc({ model: e, seq: t }) {
	let { bySeq: r, amendments: i } = X(e).value, a = r.get(t), o = a?.type === "attachment_pending" ? i.get(t)?.file ?? a : a, s = e.party(a?.by);
	return n("blockquote", {
		class: "quote",
		children: [
			n("span", {
				class: "unseen",
				children: [z("quote.label"), " "]
			}),
			s?.nick && n("b", { children: un(s) }),
			n("span", {
				class: "cut",
				dir: "auto",
				children: (o && (d(o) ?? oc(o, e))) ?? z("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function lc({ event: e, failure: t }) {
	let r = t && (`file.failed.${t}` in R ? t : "unavailable");
	return n(M, { children: [n("p", {
		class: "row",
		children: [
			n(te, { size: "large" }),
			n("span", {
				class: "cut",
				dir: "auto",
				children: e.name || z("file.unnamed")
			}),
			e.bytes !== void 0 && n("span", {
				class: "soft",
				children: tn(e.bytes)
			})
		]
	}), n("p", {
		class: `small-text ${r ? "trouble" : "soft"}`,
		children: z(r ? `file.failed.${r}` : "file.pending")
	})] });
}
function uc({ model: e, seq: t, name: r }) {
	let i = w(""), a = w(!1), s = P(null), c = (n) => e.files?.link(t, n).then((e) => i.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => i.value = "");
	return o(() => void c(!1), [t]), a.value ? n("p", {
		class: "small-text soft",
		children: z("file.unplayable")
	}) : i.value ? n("audio", {
		controls: !0,
		preload: "metadata",
		src: i.value,
		"aria-label": r,
		onError: ({ currentTarget: e }) => {
			a.value = s.current !== null, s.current = {
				time: e.currentTime,
				wasPlaying: !e.paused
			}, a.value || c(!0);
		},
		onLoadedData: ({ currentTarget: e }) => {
			let t = s.current;
			s.current = null, t && (e.currentTime = t.time), t?.wasPlaying && e.play().catch(() => {});
		}
	}) : null;
}
// src/channels/timeline/Fold.tsx
var dc = (e) => ne(e) !== e.text, el = (e) => e.type === "message" && e.new_text ? [...e.text].slice(0, e.new_text.start).join("") : "";
function tl(e) {
	if (e.kind !== "message" || e.event.type !== "message") return e;
	let { new_text: t, ...n } = e.event;
	return {
		...e,
		event: n
	};
}
function nl({ isUnfolded: t }) {
	return n(e, {
		bare: !0,
		small: !0,
		class: "quote-toggle",
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: z(t.value ? "email.fold" : "email.unfold")
	});
}
// src/channels/timeline/Status.tsx
var rl = {
	sending: C,
	retrying: C,
	sent: ct,
	delivered: A,
	read: A,
	skipped: dt,
	failed: x
};
function il({ delivery: t, lacksReceipts: r, hasSendDelay: i, onResend: a, onCancel: o }) {
	let { status: s, reached: c, reason: l, code: u, duplicated: d, fallback: f, isBlocked: p } = t, m = rl[s], h = s === "sent" && r, g = s === "failed", _ = l && `reason.${l}` in R ? z(`reason.${l}`) : "";
	return n(M, { children: [
		f && n("span", { children: z("status.fallback") }),
		d && c && n("span", { children: [
			n(lt, { size: "small" }),
			" ",
			z("status.duplicated")
		] }),
		g && c && c !== "sent" && n("span", { children: z(`status.${c}`) }),
		n("span", {
			class: `delivery ${s}`,
			title: h ? z("status.final") : u && z("status.code", { code: u }),
			children: [
				n(m, { size: "small" }),
				" ",
				z(`status.${s}`),
				_ && `${s === "retrying" ? "." : ":"} ${_}`,
				h && n("span", {
					class: "unseen",
					children: [". ", z("status.final")]
				})
			]
		}),
		g && a && n(e, {
			small: !0,
			onClick: a,
			children: z("status.resend")
		}),
		(s === "retrying" || p || i && s === "sending") && o && n(e, {
			small: !0,
			onClick: o,
			children: z("status.cancel")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var al = c({});
function ol(t) {
	let { row: r, model: i } = t, a = nn(al), o = w(!1), s = r.kind === "line" && (r.event.type === "attachment_pending" || r.event.type === "message_deleted");
	if (!("event" in r) || r.kind === "line" && !s && !(a.onRedact && ns(r.event, T()))) return n(ln, { ...t });
	let { event: c } = r, { amendments: l, deliveries: u, channel: d } = X(i).value, f = c.type === "message_deleted", p = !f && l.get(c.seq) || {}, h = u.get(c.seq), g = i.party(c.by)?.role === "customer" && !("external" in c && c.external), _ = r.kind === "file" ? r.event : p.file, v = d !== "" && c.audience === "all", ee = c.type === "message" && dc(c), y = [
		"entry",
		g ? "inbound" : "outbound",
		v && "on-channel",
		p.isRetracted && "retracted"
	];
	return n("div", {
		class: y.filter(Boolean).join(" "),
		"data-status": h?.status,
		children: [
			"reply_to" in c && c.reply_to !== void 0 && n(cc, {
				model: i,
				seq: c.reply_to
			}),
			n("div", {
				class: "entry-row",
				children: [
					_ ? n(sl, {
						file: _,
						model: i,
						isGone: p.isGone === !0
					}) : s ? n(ll, {
						event: c,
						model: i,
						amendment: p
					}) : n(ln, {
						...t,
						row: o.value ? tl(r) : r
					}),
					a.onQuote && v && !f && n(e, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: m,
						iconLabel: z("message.reply"),
						onClick: () => a.onQuote?.(c.seq)
					}),
					a.canWrite && !d && !p.isRetracted && c.type === "message" && i.isMine(c.by) && n(eu, {
						event: c,
						model: i
					}),
					a.onRedact && n(dl, {
						event: c,
						amendment: p,
						isUnfolded: o.value,
						onRedact: a.onRedact
					})
				]
			}),
			p.caption && n(cl, { text: p.caption }),
			a.Below && g && n(a.Below, {
				model: i,
				event: c
			}),
			n("div", {
				class: "entry-notes",
				children: [
					n(ul, {
						event: c,
						amendment: p
					}),
					!d && c.type === "message" && c.email && n("span", { children: z("email.by") }),
					ee && n(nl, { isUnfolded: o }),
					h && n(il, {
						delivery: h,
						lacksReceipts: a.lacksReceipts === !0,
						hasSendDelay: a.hasSendDelay === !0,
						onResend: a.canWrite ? () => Q(i, "resend", c.seq) : void 0,
						onCancel: a.canWrite ? () => Q(i, "retract", c.seq) : void 0
					})
				]
			})
		]
	});
}
function Q(e, t, n) {
	let r = e.thread.outbox.find(({ frame: e }) => e.op === t && e.seq === n);
	r && r.state !== "refused" || (r && e.withdraw(r), e.thread.post({
		op: t,
		seq: n
	}));
}
function sl({ file: e, model: t, isGone: r }) {
	return n(tr, {
		event: e,
		model: t,
		isGone: r,
		isStaff: !0,
		author: Z(e, t),
		whisper: rr(e, t),
		children: !r && e.mime.startsWith("audio/") && n(uc, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function cl({ text: e }) {
	return n("div", {
		class: "entry-row",
		children: n("div", {
			class: "message theirs customer",
			children: n("div", {
				class: "what",
				children: n("p", {
					class: "text",
					dir: "auto",
					children: n(sn, { text: e })
				})
			})
		})
	});
}
function ll({ event: e, model: r, amendment: i }) {
	return n("div", {
		class: `message placeholder last theirs ${r.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [n("div", {
			class: "what",
			children: e.type === "attachment_pending" ? n(M, { children: [n("p", {
				class: "author",
				children: Z(e, r)
			}), n(lc, {
				event: e,
				failure: i.failure
			})] }) : n("p", {
				class: "text soft",
				children: z("message.unsent")
			})
		}), n("span", {
			class: "at",
			children: n("time", {
				dateTime: e.at,
				title: b(e.at),
				children: t(e.at)
			})
		})]
	});
}
function ul({ event: e, amendment: { reactions: t, isEdited: r, isRetracted: a } }) {
	return n(M, { children: [
		[...t ?? []].map(([e, t]) => n("span", {
			class: "reaction",
			children: [n("span", {
				class: "unseen",
				children: [z("message.reaction"), " "]
			}), t]
		}, e)),
		r && n("span", { children: z("message.edited") }),
		a && n("span", { children: z("message.retracted") }),
		e.type === "message" && e.template && n("span", { children: z("message.template", { name: i(e.template.key) }) })
	] });
}
function dl({ event: t, amendment: r, isUnfolded: i, onRedact: a }) {
	let o = ns(t, T(), r);
	return o ? n(e, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: N,
		iconLabel: z("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: e }) => a({
			...o,
			selected: uo(e.closest(".entry"), i ? "" : el(t))
		})
	}) : null;
}
function eu({ event: t, model: r }) {
	let i = w(!1), a = w(0), s = et(X(r).peek().service)?.retract_within_s ?? 0, c = Date.parse(t.at) + s * 1e3, l = s > 0 && a.value !== c ? c - u.now() : 0;
	return o(() => {
		let e = l > 0 ? setTimeout(() => a.value = c, l) : void 0;
		return () => clearTimeout(e);
	}, [c]), l <= 0 ? null : n(e, {
		bare: !i.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			i.value && Q(r, "retract", t.seq), i.value = !i.value;
		},
		onBlur: () => i.value = !1,
		children: z(i.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function tu({ model: e, describe: t = nr, canWrite: r, onQuote: i, Below: a, ...o }) {
	let { session: s } = e, { channel: c } = X(e).value, l = tt(() => O(() => X(e).value.events), [e]), u = se((e, n) => {
		let r = oc(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: d } = p(async () => c ? q(s) : null, `${s} ${c}`), f = d.value?.capabilities != null && !d.value.receipts, m = d.value?.kind === "email", h = w(null), g = lo(e) ? (t) => h.value = {
		model: e,
		message: t
	} : void 0;
	return n(al.Provider, {
		value: {
			canWrite: r,
			onQuote: i,
			Below: a,
			lacksReceipts: f,
			hasSendDelay: m,
			onRedact: g
		},
		children: [n(cn, {
			...o,
			model: e,
			events: l,
			Row: ol,
			describe: u,
			author: Z,
			whisper: (e, t) => rr(e.event, t),
			original: dn
		}), h.value && n(ts, {
			...h.value,
			onClose: () => h.value = null
		})]
	});
}
function nu({ frame: e }) {
	return e.template ? z("message.template", { name: i(e.template) }) : e.op === "resend" ? z("status.resend") : e.op === "retract" ? z("message.retract") : void 0;
}
// src/channels/timeline/sample.ts
var ru = "system.sample", iu = nt(!1), au = (e) => e.some((e) => e.type === "created" && ru in e.data || e.type === "data" && ru in e.set), ou = 20, su = 5, cu = 3, lu = 200;
function uu(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = ls(e).events.find((e) => d(e) && t.some(({ party: t }) => t === e.by)), r = ((n && d(n)) ?? "").slice(0, lu);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: au(e)
	};
}
async function du(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < su && t(); r += 1) {
		let t = await j("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: ou,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || uu(n).text) break;
		i = t.next;
	}
	return uu(n);
}
var $ = [];
function ed(e, t) {
	let n = ($.length < cu ? Promise.resolve() : $.shift() ?? Promise.resolve()).then(() => _(() => du(e, t))).catch(() => null);
	return $.push(n), n;
}
export { U as A, ia as C, ea as D, ui as E, sr as F, or as I, ar as L, ur as M, z as N, di as O, L as P, aa as S, li as T, eo as _, nu as a, sa as b, q as c, is as d, co as f, no as g, to as h, tu as i, V as j, W as k, cs as l, ro as m, au as n, cc as o, io as p, iu as r, X as s, ed as t, ss as u, K as v, na as w, oa as x, ua as y };
