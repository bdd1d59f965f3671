const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./contact-NewMessage.js","./shared.js","./shared.css"])))=>i.map(i=>d[i]);
import { $n as e, A as t, B as n, Bt as r, D as i, Dt as a, Gn as o, H as s, I as c, J as l, Jn as u, Jt as d, L as f, Mt as p, N as m, Nn as h, O as g, P as _, Pt as ee, Q as v, Rn as y, Sr as b, V as te, Yn as ne, Yt as re, Z as x, Zn as ie, Zt as S, _r as C, bn as ae, bt as oe, ct as w, dr as T, dt as se, en as E, ft as ce, gn as D, gr as le, hr as ue, in as de, ir as O, it as k, jt as et, ln as tt, mr as A, nn as nt, nr as j, nt as rt, ot as it, pr as at, rn as ot, rr as st, sr as M, st as ct, tn as N, ut as P, vr as lt, wn as ut, wr as dt, xn as en, xr as tn, yr as nn, yt as rn } from "./shared.js";
import { C as an, O as on, S as sn, b as cn, d as ln, f as un, h as dn, l as er, o as tr, p as nr, s as rr, u as ir } from "./talk.js";
// src/channels/Badge.tsx
var ar = new Map([
	["whatsapp", et],
	["twilio", r],
	["smpp", r],
	["email", a],
	["telegram", p],
	["instagram", it]
]), or = (e) => ar.get(e) ?? k;
function sr({ channel: e, ...t }) {
	let n = e ? or(N(e)?.kind) : re;
	return S(n, { ...t });
}
function cr({ channel: e, bare: t }) {
	if (!e) return null;
	let n = nt(e);
	return S("span", {
		class: "channel-badge",
		title: n,
		children: [!t && S(sr, {
			channel: e,
			size: "small"
		}), S("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/email.ts
var lr = "customer.subject", ur = "system.cc", F = (e) => e.replace(/^unverified:/, ""), I = {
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
}, L = st(I, { de: () => j(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/EmailHeader.tsx
function dr({ channel: e, data: t }) {
	let n = e?.kind === "email" ? e.address : "", [r, i] = [t[lr], t[ur]];
	return S("p", {
		class: "channel-status email-header",
		children: [
			n && S("span", {
				class: "cut",
				children: L("email.to", { address: O(F(n)) })
			}),
			n && r && S("span", {
				class: "cut",
				title: r,
				children: L("email.subject", { subject: `Re: ${O(r)}` })
			}),
			n !== F(n) && S("span", {
				class: "caution",
				children: L("email.unverified")
			}),
			i && S("span", {
				class: "caution cut",
				title: i,
				children: L("email.cc", { addresses: O(i) })
			})
		]
	});
}
// src/channels/composer/fallback.ts
var R = (e) => e.filter((e) => e?.trim()).join("\n");
function z(e, t, n) {
	let r = t?.items[0];
	if (!t || !r) return null;
	switch (t.type) {
		case "quick_replies":
		case "list":
		case "time": return ei(t, n) ? null : {
			kind: "menu",
			text: R([on(e, t), B(t.items)])
		};
		case "cards": return ti(t, n) ? null : {
			kind: "cards",
			text: ni(on(e, t), t)
		};
		case "link": return n.link && r.url ? null : V(e, r);
		case "media": return r.file || ri(r.url) && n.files.length > 0 ? null : V(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function ei({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ti({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function B(e, t = 1) {
	return R(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function ni(e, { items: t }) {
	let n = 1;
	return [e, ...t.map(({ title: e, text: t, image: r, actions: i = [] }) => {
		let a = i.filter(({ url: e }) => !e), o = i.filter(({ url: e }) => e).map((e) => `${e.title}: ${e.url}`);
		return n += a.length, R([
			e,
			t,
			r,
			...o,
			B(a, n - a.length)
		]);
	})].filter(Boolean).join("\n\n");
}
function V(e, { title: t, text: n, url: r }) {
	return {
		kind: "link",
		text: R([e, ...[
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
function H(e, t) {
	return t === "open" ? e : (an(), sn(e, t === "whatsapp" ? "whatsapp" : "plain"));
}
// src/channels/composer/sms.ts
var ai = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, U = /[\f^{}\\[~\]|€]/, oi = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function si(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !ai.test(e) && !U.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => U.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of oi(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var W = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ci({ obstacle: e, onTemplate: t }) {
	let n = e === "optedOut";
	return S("div", {
		class: "channel-notice",
		role: "status",
		children: [
			S(n ? d : P, {}),
			S("p", { children: n ? L("closed.optedOut") : S(b, { children: [
				S("b", { children: L(`closed.${e}`) }),
				" ",
				L(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!n && t && S(x, {
				small: !0,
				onClick: t,
				children: L("template.choose")
			})
		]
	});
}
function li({ channel: e, text: t, content: n }) {
	let { window: r, quota: i, kind: a, capabilities: o } = e, s = H(t, a), c = r?.closes_at, d = c && function(e, t) {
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
	}(c, l.value);
	return S("p", {
		class: "channel-status",
		children: [
			c && d && S("span", {
				class: d.unit === "minutes" ? "running-out" : "",
				title: u(c),
				children: L(`window.${d.unit}`, { count: d.count })
			}),
			i && S("span", {
				class: i.left <= 1 ? "running-out" : "",
				children: L("window.quota", i)
			}),
			W(a) && S(ui, { text: (o && z(s, n, o)?.text) ?? s })
		]
	});
}
function ui({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = si(e.trim());
	return S(b, { children: [S("span", { children: L("sms.segments", { count: t }) }), n && S("span", { children: L("sms.ucs2", { character: O(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function di({ channel: e, text: t, content: n, hasFile: r }) {
	let { capabilities: i, kind: a } = e, o = H(t, a), s = o === t ? null : {
		kind: a === "whatsapp" ? "markup" : "plain",
		text: o
	}, c = (i && z(o, n, i)) ?? s;
	return S(b, { children: [c && S("figure", {
		class: "channel-preview",
		children: [S("figcaption", { children: L(`fallback.${c.kind}`) }), S("p", {
			dir: "auto",
			tabIndex: 0,
			children: c.text
		})]
	}), r && i?.files.length === 0 && S("p", {
		class: "channel-status",
		children: L("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var ea = /\{\{\s*(\d+)\s*\}\}/g, ta = (e) => Math.max(0, ...Array.from(e.matchAll(ea), ([, e]) => Number(e))), na = (e, t) => e.replace(ea, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e);
function ra(e, t) {
	let n = e.split(/\{\{\s*nick\s*\}\}/);
	return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
}
// src/channels/composer/Templates.tsx
var ia = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function aa({ templates: e }) {
	let t = M(""), n = M({}), r = e.find((e) => e.key === t.value) ?? e[0];
	if (!r) return null;
	let i = (e) => `${r.key} ${e}`, a = r.values.map((e, t) => n.value[i(t)] ?? e);
	return S(b, { children: [
		S(v, {
			name: "template",
			label: L("template.open"),
			value: r.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${y(e.key)} (${ne(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		a.map((e, t) => S(v, {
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
		S("figure", {
			class: "channel-preview",
			children: [S("figcaption", { children: L("template.preview") }), S("p", {
				dir: "auto",
				children: na(r.text, a)
			})]
		})
	] });
}
function oa({ templates: e, onSend: t, onClose: n }) {
	return S(f, {
		title: L("template.title"),
		action: L("template.send"),
		onSubmit: (e) => {
			t(ia(e)), n();
		},
		onClose: n,
		children: S(aa, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var sa = [
	1,
	7,
	30,
	90,
	365
], ca = 7;
function la({ session: e, name: t, isOnChannel: n, revision: r }) {
	let i = { session: e }, a = _(() => D("GET /v1/sessions/{session}/block", { path: i }), e, r), s = M(!1), { busy: l, error: d, run: p } = m(), h = (e) => p(async () => {
		let t = await e();
		a.cancel(), a.data.value = t, s.value = !1;
	}), g = (e) => () => {
		d.value = "", s.value = e;
	}, ee = (e) => h(() => ut("PUT /v1/sessions/{session}/block", {
		path: i,
		body: { for: `${e.get("days")}d` }
	})), v = () => h(() => ut("DELETE /v1/sessions/{session}/block", { path: i }));
	if (!a.data.value) return null;
	let { until: y } = a.data.value;
	return S(b, { children: [S("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && S("span", {
			class: "grow",
			title: u(y),
			children: L("block.until", { time: o(y) })
		}), S(x, {
			small: !0,
			...y ? {} : { icon: rt },
			onClick: y ? v : g(!0),
			children: L(y ? "block.lift" : "block.open")
		})]
	}), s.value ? S(f, {
		title: L("block.title", { name: O(t) }),
		action: L("block.open"),
		disabled: l.value,
		error: d.value,
		onSubmit: ee,
		onClose: g(!1),
		children: [S("p", { children: L(n ? "block.channel" : "block.web") }), S(ua, {})]
	}) : S(c, { text: d.value })] });
}
function ua() {
	let e = M(String(ca));
	return S(v, {
		name: "days",
		label: L("block.for"),
		value: e.value,
		choices: sa.map((e) => ({
			value: String(e),
			label: L("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var G = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, da = (e = [], t) => e.filter((e) => e.can_start || G(e, t));
function eo(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return G(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var K = ({ kind: e }) => e === "whatsapp" || W(e), to = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => K(e) && eo(e, t)) ?? e.find((e) => G(e, t)) ?? e.find(K) ?? e[0];
// src/channels/contact/NewMessageButton.tsx
function no({ recipient: e, onOpen: t }) {
	return !de() || da(ot.value?.channels, e).length === 0 ? null : S(x, {
		small: !0,
		icon: k,
		onClick: () => t(e),
		children: L("new.title")
	});
}
// src/channels/deferred.ts
var ro = t(async () => (await j(async () => {
	let { NewMessageDialog: e } = await import("./contact-NewMessage.js");
	return { NewMessageDialog: e };
}, __vite__mapDeps([0,1,2]), import.meta.url)).NewMessageDialog);
// src/channels/redaction/ranges.ts
function io(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function ao(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = oo(n + r, r).length - 1, a = oo(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function oo(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var so = at(0), co = (e) => e instanceof i && de() && (en.value || ae.value);
function lo(e, t = "") {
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
async function uo(e, { versions: t, field: n }, r) {
	let i = n ? { field: n } : {};
	for (let n of t) {
		let a = n === t.at(-1) ? r : [], o = {
			session: e.session,
			seq: n
		};
		await D("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: o,
			body: a.length ? {
				...i,
				ranges: a
			} : i
		}), e.showRedaction({
			...i,
			of: n,
			ranges: a
		}), so.value += 1;
	}
}
function es({ model: e, message: t, onClose: n }) {
	let { versions: r, text: i, selected: a } = t, o = nn(), c = C(null), l = M(ao(i, a)), { busy: u, error: d, run: p } = m(), h = i.replaceAll("\r", " ");
	lt(() => {
		c.current?.focus(), c.current?.setSelectionRange(l.peek().from, l.peek().to);
	}, []);
	let g = ({ currentTarget: e }) => {
		l.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, _ = io(i, l.value);
	return S(f, {
		title: L(t.field ? "redact.titleField" : "redact.title"),
		action: L(_.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: u.value,
		error: d.value,
		onSubmit: () => void p(() => uo(e, t, _).then(n)),
		onClose: n,
		children: [
			S("div", {
				class: "labelled",
				children: [S("label", {
					class: "label",
					for: o,
					children: L("redact.select")
				}), S("textarea", {
					id: o,
					ref: c,
					class: "field",
					rows: 4,
					dir: "auto",
					inputMode: "none",
					spellcheck: !1,
					"aria-readonly": "true",
					value: h,
					onBeforeInput: (e) => e.preventDefault(),
					onInput: ({ currentTarget: e }) => e.value = h,
					onSelect: g,
					onKeyUp: g,
					onClick: g
				})]
			}),
			S("div", {
				class: "labelled",
				children: [S("span", {
					class: "label",
					children: L("redact.result")
				}), S("p", {
					class: "redacted-preview",
					dir: "auto",
					children: s(i, _)
				})]
			}),
			r.length > 1 && !t.field && S("p", { children: L("redact.versions") }),
			S("p", {
				class: "soft",
				children: L("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function ts(e, t, { edits: n = [], caption: r, file: i } = {}) {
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
function ns(e) {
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
function rs({ model: e }) {
	let t = M(null);
	if (!co(e) || !E()) return null;
	let n = ns(e.events.value);
	return S(b, { children: [n.length > 0 && S(g, {
		label: L("redact.data"),
		icon: rn,
		children: S("div", {
			class: "redact-values",
			children: n.map((e) => S(x, {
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
	}), t.value && S(es, {
		model: e,
		message: {
			...t.value,
			selected: null
		},
		onClose: () => t.value = null
	})] });
}
// src/channels/session.ts
var is = ([e]) => e?.type === "created" && e.channel || "", q = (e) => D("GET /v1/sessions/{session}/channel", { path: { session: e } }), as = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function os({ session: e, events: t, outbox: r }) {
	let i = is(t.value), a = t.value.findLast((e) => n(e) !== null || as.includes(e.type)), o = r.value.findLast(({ state: e }) => e === "refused"), s = i && `${a?.seq} ${o?.n}`;
	return _(async () => i ? q(e) : null, `${e} ${i}`, s).data.value;
}
var ss = (e) => A(() => T(() => ii(e, l.value)), [e]).value;
// src/channels/timeline/amendments.ts
function cs(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: ls(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function ls(e, { by: t, emoji: n }) {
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
function us(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (ds(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, ec(e, r)), r.type === "delivery_status" && tc(t, r);
	}
	let r = [...t.values()].find(({ status: e }) => e === "retrying");
	for (let e of t.values()) r && e.status === "sending" && e.position > r.position && (e.isBlocked = !0);
	return t;
}
function ds(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function ec(e, t) {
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
function tc(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, nc(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, nc(n, r));
	}
}
function nc(e, t) {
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
var rc = new WeakMap();
function X(e) {
	let t = rc.get(e) ?? T(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...cs(t),
			channel: is(t),
			service: n,
			deliveries: us(t)
		};
	});
	return rc.set(e, t), t;
}
// src/channels/timeline/describe.ts
var ic = [
	"referral_title",
	"referral_text",
	"referral_ref",
	"intent",
	"group",
	"referral_type",
	"referral_id"
];
function Z(e, t) {
	switch (e.type) {
		case "message_deleted": return L("message.unsent");
		case "attachment_pending": return e.name || L("file.unnamed");
		case "data": {
			let n = e.set[ur];
			if (n) return `Cc: ${O(n)}`;
			let r = e.set[lr];
			if (r && N(X(t).peek().channel)?.kind === "email") return L("email.subject", { subject: O(r) });
			let i = ic.flatMap((t) => e.set[`system.${t}`] ?? []).slice(0, 2);
			return i.length > 0 ? L("event.entry", { entry: i.map(O).join(" · ") }) : void 0;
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
var ac = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Q(e, t) {
	if (!("external" in e && e.external)) return tr(e, t);
	let n = ac.get(N(X(t).peek().channel)?.kind);
	return n ? L("message.fromApp", { app: n }) : L("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function oc({ model: e, seq: t }) {
	let { bySeq: r, amendments: i } = X(e).value, a = r.get(t), o = a?.type === "attachment_pending" ? i.get(t)?.file ?? a : a, s = e.party(a?.by);
	return S("blockquote", {
		class: "quote",
		children: [
			S("span", {
				class: "unseen",
				children: [L("quote.label"), " "]
			}),
			s?.nick && S("b", { children: dn(s) }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: (o && (n(o) ?? Z(o, e))) ?? L("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function sc({ event: t, failure: n }) {
	let r = n && (`file.failed.${n}` in I ? n : "unavailable");
	return S(b, { children: [S("p", {
		class: "row",
		children: [
			S(oe, { size: "large" }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: t.name || L("file.unnamed")
			}),
			t.bytes !== void 0 && S("span", {
				class: "soft",
				children: e(t.bytes)
			})
		]
	}), S("p", {
		class: `small-text ${r ? "trouble" : "soft"}`,
		children: L(r ? `file.failed.${r}` : "file.pending")
	})] });
}
function cc({ model: e, seq: t, name: n }) {
	let r = M(""), i = M(!1), a = C(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return tn(() => void o(!1), [t]), i.value ? S("p", {
		class: "small-text soft",
		children: L("file.unplayable")
	}) : r.value ? S("audio", {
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
// src/channels/timeline/Fold.tsx
var lc = (e) => te(e) !== e.text, uc = (e) => e.type === "message" && e.new_text ? [...e.text].slice(0, e.new_text.start).join("") : "";
function dc(e) {
	if (e.kind !== "message" || e.event.type !== "message") return e;
	let { new_text: t, ...n } = e.event;
	return {
		...e,
		event: n
	};
}
function el({ isUnfolded: e }) {
	return S(x, {
		bare: !0,
		small: !0,
		class: "quote-toggle",
		"aria-expanded": e.value,
		onClick: () => e.value = !e.value,
		children: L(e.value ? "email.fold" : "email.unfold")
	});
}
// src/channels/timeline/Status.tsx
var tl = {
	sending: P,
	retrying: P,
	sent: ct,
	delivered: w,
	read: w,
	skipped: se,
	failed: d
};
function nl({ delivery: e, lacksReceipts: t, onResend: n, onCancel: r }) {
	let { status: i, reached: a, reason: o, code: s, duplicated: c, fallback: l, isBlocked: u } = e, d = tl[i], f = i === "sent" && t, p = i === "failed", m = o && `reason.${o}` in I ? L(`reason.${o}`) : "";
	return S(b, { children: [
		l && S("span", { children: L("status.fallback") }),
		c && a && S("span", { children: [
			S(ce, { size: "small" }),
			" ",
			L("status.duplicated")
		] }),
		p && a && a !== "sent" && S("span", { children: L(`status.${a}`) }),
		S("span", {
			class: `delivery ${i}`,
			title: f ? L("status.final") : s && L("status.code", { code: s }),
			children: [
				S(d, { size: "small" }),
				" ",
				L(`status.${i}`),
				m && `${i === "retrying" ? "." : ":"} ${m}`,
				f && S("span", {
					class: "unseen",
					children: [". ", L("status.final")]
				})
			]
		}),
		p && n && S(x, {
			small: !0,
			onClick: n,
			children: L("status.resend")
		}),
		(i === "retrying" || u) && r && S(x, {
			small: !0,
			onClick: r,
			children: L("status.cancel")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var rl = dt({});
function il(e) {
	let { row: t, model: n } = e, r = le(rl), i = M(!1), a = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !a && !(r.onRedact && ts(t.event, E()))) return S(un, { ...e });
	let { event: o } = t, { amendments: s, deliveries: c, channel: l } = X(n).value, u = o.type === "message_deleted", d = !u && s.get(o.seq) || {}, f = c.get(o.seq), p = n.party(o.by)?.role === "customer" && !("external" in o && o.external), m = t.kind === "file" ? t.event : d.file, h = l !== "" && o.audience === "all", g = o.type === "message" && lc(o), _ = [
		"entry",
		p ? "inbound" : "outbound",
		h && "on-channel",
		d.isRetracted && "retracted"
	];
	return S("div", {
		class: _.filter(Boolean).join(" "),
		"data-status": f?.status,
		children: [
			"reply_to" in o && o.reply_to !== void 0 && S(oc, {
				model: n,
				seq: o.reply_to
			}),
			S("div", {
				class: "entry-row",
				children: [
					m ? S(al, {
						file: m,
						model: n,
						isGone: d.isGone === !0
					}) : a ? S(sl, {
						event: o,
						model: n,
						amendment: d
					}) : S(un, {
						...e,
						row: i.value ? dc(t) : t
					}),
					r.onQuote && h && !u && S(x, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: ee,
						iconLabel: L("message.reply"),
						onClick: () => r.onQuote?.(o.seq)
					}),
					r.canWrite && !l && !d.isRetracted && o.type === "message" && n.isMine(o.by) && S(ul, {
						event: o,
						model: n
					}),
					r.onRedact && S(ll, {
						event: o,
						amendment: d,
						isUnfolded: i.value,
						onRedact: r.onRedact
					})
				]
			}),
			d.caption && S(ol, { text: d.caption }),
			r.Below && p && S(r.Below, {
				model: n,
				event: o
			}),
			S("div", {
				class: "entry-notes",
				children: [
					S(cl, {
						event: o,
						amendment: d
					}),
					!l && o.type === "message" && o.email && S("span", { children: L("email.by") }),
					g && S(el, { isUnfolded: i }),
					f && S(nl, {
						delivery: f,
						lacksReceipts: r.lacksReceipts === !0,
						onResend: r.canWrite ? () => $(n, "resend", o.seq) : void 0,
						onCancel: r.canWrite ? () => $(n, "retract", o.seq) : void 0
					})
				]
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
function al({ file: e, model: t, isGone: n }) {
	return S(nr, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: Q(e, t),
		whisper: ir(e, t),
		children: !n && e.mime.startsWith("audio/") && S(cc, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ol({ text: e }) {
	return S("div", {
		class: "entry-row",
		children: S("div", {
			class: "message theirs customer",
			children: S("div", {
				class: "what",
				children: S("p", {
					class: "text",
					dir: "auto",
					children: S(cn, { text: e })
				})
			})
		})
	});
}
function sl({ event: e, model: t, amendment: n }) {
	return S("div", {
		class: `message placeholder last theirs ${t.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [S("div", {
			class: "what",
			children: e.type === "attachment_pending" ? S(b, { children: [S("p", {
				class: "author",
				children: Q(e, t)
			}), S(sc, {
				event: e,
				failure: n.failure
			})] }) : S("p", {
				class: "text soft",
				children: L("message.unsent")
			})
		}), S("span", {
			class: "at",
			children: S("time", {
				dateTime: e.at,
				title: u(e.at),
				children: ie(e.at)
			})
		})]
	});
}
function cl({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return S(b, { children: [
		[...t ?? []].map(([e, t]) => S("span", {
			class: "reaction",
			children: [S("span", {
				class: "unseen",
				children: [L("message.reaction"), " "]
			}), t]
		}, e)),
		n && S("span", { children: L("message.edited") }),
		r && S("span", { children: L("message.retracted") }),
		e.type === "message" && e.template && S("span", { children: L("message.template", { name: y(e.template.key) }) })
	] });
}
function ll({ event: e, amendment: t, isUnfolded: n, onRedact: r }) {
	let i = ts(e, E(), t);
	return i ? S(x, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: rn,
		iconLabel: L("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: t }) => r({
			...i,
			selected: lo(t.closest(".entry"), n ? "" : uc(e))
		})
	}) : null;
}
function ul({ event: e, model: t }) {
	let n = M(!1), r = M(0), i = tt(X(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - h.now() : 0;
	return tn(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : S(x, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && $(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: L(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function dl({ model: e, describe: t = rr, canWrite: n, onQuote: r, Below: i, ...a }) {
	let { session: o } = e, { channel: s } = X(e).value, c = A(() => T(() => X(e).value.events), [e]), l = ue((e, n) => {
		let r = Z(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: u } = _(async () => s ? q(o) : null, `${o} ${s}`), d = u.value?.capabilities != null && !u.value.receipts, f = M(null), p = co(e) ? (t) => f.value = {
		model: e,
		message: t
	} : void 0;
	return S(rl.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			Below: i,
			lacksReceipts: d,
			onRedact: p
		},
		children: [S(ln, {
			...a,
			model: e,
			events: c,
			Row: il,
			describe: l,
			author: Q,
			whisper: (e, t) => ir(e.event, t),
			original: er
		}), f.value && S(es, {
			...f.value,
			onClose: () => f.value = null
		})]
	});
}
function eu({ frame: e }) {
	return e.template ? L("message.template", { name: y(e.template) }) : e.op === "resend" ? L("status.resend") : e.op === "retract" ? L("message.retract") : void 0;
}
export { dr as A, ci as C, W as D, ui as E, or as F, F as M, cr as N, H as O, sr as P, ta as S, di as T, la as _, cs as a, ia as b, os as c, ro as d, no as f, K as g, da as h, X as i, L as j, z as k, rs as l, to as m, eu as n, q as o, eo as p, oc as r, ss as s, dl as t, so as u, oa as v, li as w, ra as x, aa as y };
