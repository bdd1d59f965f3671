const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./contact-NewMessage.js","./shared.js","./shared.css"])))=>i.map(i=>d[i]);
import { $ as e, $n as t, $t as n, A as r, Cr as i, Dr as a, En as o, Er as s, F as c, G as l, Gt as u, H as d, I as f, It as p, K as m, Ln as h, Lt as g, M as _, Mt as v, Rn as y, Sr as b, Tn as ee, Tt as te, Un as x, V as ne, Xn as re, _t as ie, an as S, br as ae, cn as oe, cr as se, dt as ce, en as le, er as ue, fr as C, ft as de, gr as w, gt as et, ht as T, ir as tt, k as nt, kn as E, kr as rt, ln as D, lr as O, lt as it, mn as at, nn as k, nr as ot, nt as A, on as j, pt as M, q as st, rt as N, sn as ct, sr as lt, st as ut, vr as dt, wr as en, wt as tn, xn as P, xr as nn, yr as rn, zt as an } from "./shared.js";
import { C as on, d as sn, f as cn, g as ln, k as un, l as dn, m as er, o as tr, p as nr, s as rr, u as ir, w as ar, x as or } from "./talk.js";
// src/channels/Badge.tsx
var sr = new Map([
	["whatsapp", p],
	["twilio", u],
	["smpp", u],
	["email", v],
	["telegram", g],
	["instagram", ce]
]), cr = (e) => sr.get(e) ?? it;
function lr({ channel: e, ...t }) {
	let n = e ? cr(j(e)?.kind) : le;
	return k(n, { ...t });
}
function ur({ channel: e, bare: t }) {
	if (!e) return null;
	let n = ct(e);
	return k("span", {
		class: "channel-badge",
		title: n,
		children: [!t && k(lr, {
			channel: e,
			size: "small"
		}), k("span", {
			class: "cut",
			dir: "auto",
			children: n
		})]
	});
}
// src/channels/email.ts
var dr = "customer.subject", ei = "system.cc", ti = (e) => e.startsWith("unverified:"), ni = (e) => e.replace(/^(unverified:)?(service=.*:)?/, ""), F = {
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
}, I = se(F, { de: () => lt(() => import("./channels-de.js"), [], import.meta.url) });
// src/channels/composer/EmailHeader.tsx
function ri({ channel: e, data: t }) {
	let n = e?.kind === "email" ? e.address : "", [r, i] = [t[dr], t[ei]];
	return k("p", {
		class: "channel-status email-header",
		children: [
			n && k("span", {
				class: "cut",
				children: I("email.to", { address: O(ni(n)) })
			}),
			n && r && k("span", {
				class: "cut",
				title: r,
				children: I("email.subject", { subject: `Re: ${O(r)}` })
			}),
			ti(n) && k("span", {
				class: "caution",
				children: I("email.unverified")
			}),
			i && k("span", {
				class: "caution cut",
				title: i,
				children: I("email.cc", { addresses: O(i) })
			})
		]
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
		case "time": return ii(t, n) ? null : {
			kind: "menu",
			text: L([un(e, t), z(t.items)])
		};
		case "cards": return ai(t, n) ? null : {
			kind: "cards",
			text: oi(un(e, t), t)
		};
		case "link": return n.link && r.url ? null : B(e, r);
		case "media": return r.file || si(r.url) && n.files.length > 0 ? null : B(e, r);
		case "form": return n.forms ? null : {
			kind: "form",
			text: e
		};
	}
}
function ii({ type: e, items: t, multiple: n }, r) {
	let i = (e) => e !== null && t.length >= e.min_items && t.length <= e.max_items && (e.multiple || !n);
	return i(r.quick_replies) || i(r.list) || e === "time" && i(r.time);
}
function ai({ items: e }, { cards: t }) {
	return !t || e.length < t.min_cards || e.length > t.max_cards ? !1 : e.every(({ actions: e = [] }) => e.length <= t.max_actions);
}
function z(e, t = 1) {
	return L(e.flatMap(({ title: n, text: r, section: i }, a) => [i === e[a - 1]?.section ? void 0 : i, `${t + a}. ${n}${r ? ` - ${r}` : ""}`]));
}
function oi(e, { items: t }) {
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
var si = (e = "") => /^[^?#]*\.(jpe?g|png)([?#]|$)/i.test(e);
// src/channels/composer/limits.ts
function ci(e, t) {
	if (!e) return null;
	let { window: n, quota: r, opted_out: i } = e;
	return i ? "optedOut" : n ? !n.closes_at || Date.parse(n.closes_at) <= t ? "window" : r?.left === 0 ? "quota" : n.open ? null : "window" : null;
}
// src/channels/composer/markup.ts
function V(e, t) {
	return t === "open" ? e : (ar(), on(e, t === "whatsapp" ? "whatsapp" : "plain"));
}
// src/channels/composer/sms.ts
var li = /[\n\r -Z_a-z£¥èéùìòÇØøÅåΔΦΓΛΩΠΨΣΘΞÆæßÉ¤¡ÄÖÑÜ§¿äöñüà]/, H = /[\f^{}\\[~\]|€]/, ui = (e) => Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(e), ({ segment: e }) => e) : [...e];
function di(e) {
	let t = e.normalize("NFC"), n = [...t].find((e) => !li.test(e) && !H.test(e)), [r, i] = n ? [70, 67] : [160, 153], a = (e) => e.length + (n ? 0 : [...e].filter((e) => H.test(e)).length);
	if (a(t) <= r) return {
		segments: 1,
		forcesUcs2: n
	};
	let [o, s] = [1, 0];
	for (let e of ui(t).flatMap((e) => a(e) > i ? [...e] : [e])) s + a(e) > i && ([o, s] = [o + 1, 0]), s += a(e);
	return {
		segments: o,
		forcesUcs2: n
	};
}
var U = (e) => e === "twilio" || e === "smpp";
// src/channels/composer/Hints.tsx
function ea({ obstacle: e, onTemplate: t }) {
	let r = e === "optedOut";
	return k("div", {
		class: "channel-notice",
		role: "status",
		children: [
			k(r ? n : T, {}),
			k("p", { children: r ? I("closed.optedOut") : k(a, { children: [
				k("b", { children: I(`closed.${e}`) }),
				" ",
				I(t ? "closed.useTemplate" : "closed.wait")
			] }) }),
			!r && t && k(A, {
				small: !0,
				onClick: t,
				children: I("template.choose")
			})
		]
	});
}
function ta({ channel: n, text: r, content: i }) {
	let { window: a, quota: o, kind: s, capabilities: c } = n, l = V(r, s), u = a?.closes_at, d = u && function(e, t) {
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
	}(u, e.value);
	return k("p", {
		class: "channel-status",
		children: [
			u && d && k("span", {
				class: d.unit === "minutes" ? "running-out" : "",
				title: t(u),
				children: I(`window.${d.unit}`, { count: d.count })
			}),
			o && k("span", {
				class: o.left <= 1 ? "running-out" : "",
				children: I("window.quota", o)
			}),
			U(s) && k(na, { text: (c && R(l, i, c)?.text) ?? l })
		]
	});
}
function na({ text: e }) {
	if (!e.trim()) return null;
	let { segments: t, forcesUcs2: n } = di(e.trim());
	return k(a, { children: [k("span", { children: I("sms.segments", { count: t }) }), n && k("span", { children: I("sms.ucs2", { character: O(function(e) {
		let t = `U+${(e.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, "0")}`;
		return /[\p{C}\p{Z}\p{M}]/u.test(e) ? t : `${e} (${t})`;
	}(n)) }) })] });
}
function ra({ channel: e, text: t, content: n, hasFile: r }) {
	let { capabilities: i, kind: o } = e, s = V(t, o), c = s === t ? null : {
		kind: o === "whatsapp" ? "markup" : "plain",
		text: s
	}, l = (i && R(s, n, i)) ?? c;
	return k(a, { children: [l && k("figure", {
		class: "channel-preview",
		children: [k("figcaption", { children: I(`fallback.${l.kind}`) }), k("p", {
			dir: "auto",
			tabIndex: 0,
			children: l.text
		})]
	}), r && i?.files.length === 0 && k("p", {
		class: "channel-status",
		children: I("fallback.file")
	})] });
}
// src/channels/composer/template.ts
var ia = /\{\{\s*(\d+)\s*\}\}/g, aa = (e) => Math.max(0, ...Array.from(e.matchAll(ia), ([, e]) => Number(e))), oa = (e, t) => e.replace(ia, (e, n) => t[Number(n) - 1]?.trim().replace(/\s+/g, " ") || e);
function sa(e, t) {
	let n = e.split(/\{\{\s*nick\s*\}\}/);
	return n.some((e) => /\{[{%]/.test(e)) ? "" : n.join(t);
}
// src/channels/composer/Templates.tsx
var ca = (e) => ({
	template: String(e.get("template")),
	values: e.getAll("value").map(String)
});
function la({ templates: e }) {
	let t = C(""), n = C({}), r = e.find((e) => e.key === t.value) ?? e[0];
	if (!r) return null;
	let i = (e) => `${r.key} ${e}`, o = r.values.map((e, t) => n.value[i(t)] ?? e);
	return k(a, { children: [
		k(N, {
			name: "template",
			label: I("template.open"),
			value: r.key,
			choices: e.map((e) => ({
				value: e.key,
				label: `${x(e.key)} (${ue(e.language.replace("_", "-"))})`
			})),
			onChange: ({ currentTarget: e }) => t.value = e.value
		}),
		o.map((e, t) => k(N, {
			name: "value",
			label: I("template.value", { number: t + 1 }),
			value: e,
			required: !0,
			autocomplete: "off",
			onInput: ({ currentTarget: e }) => n.value = {
				...n.value,
				[i(t)]: e.value
			}
		}, i(t))),
		k("figure", {
			class: "channel-preview",
			children: [k("figcaption", { children: I("template.preview") }), k("p", {
				dir: "auto",
				children: oa(r.text, o)
			})]
		})
	] });
}
function ua({ templates: e, onSend: t, onClose: n }) {
	return k(d, {
		title: I("template.title"),
		action: I("template.send"),
		onSubmit: (e) => {
			t(ca(e)), n();
		},
		onClose: n,
		children: k(la, { templates: e })
	});
}
// src/channels/contact/Block.tsx
var da = [
	1,
	7,
	30,
	90,
	365
], eo = 7;
function to({ session: e, name: n, isOnChannel: r, revision: i }) {
	let o = { session: e }, s = f(() => P("GET /v1/sessions/{session}/block", { path: o }), e, i), l = C(!1), { busy: u, error: p, run: m } = c(), h = (e) => m(async () => {
		let t = await e();
		s.cancel(), s.data.value = t, l.value = !1;
	}), g = (e) => () => {
		p.value = "", l.value = e;
	}, _ = (e) => h(() => E("PUT /v1/sessions/{session}/block", {
		path: o,
		body: { for: `${e.get("days")}d` }
	})), v = () => h(() => E("DELETE /v1/sessions/{session}/block", { path: o }));
	if (!s.data.value) return null;
	let { until: y } = s.data.value;
	return k(a, { children: [k("div", {
		class: y ? "block-control blocked" : "block-control",
		children: [y && k("span", {
			class: "grow",
			title: t(y),
			children: I("block.until", { time: re(y) })
		}), k(A, {
			small: !0,
			...y ? {} : {
				bare: !0,
				icon: ut
			},
			onClick: y ? v : g(!0),
			children: I(y ? "block.lift" : "block.open")
		})]
	}), l.value ? k(d, {
		title: I("block.title", { name: O(n) }),
		action: I("block.open"),
		disabled: u.value,
		error: p.value,
		onSubmit: _,
		onClose: g(!1),
		children: [k("p", { children: I(r ? "block.channel" : "block.web") }), k(no, {})]
	}) : k(ne, { text: p.value })] });
}
function no() {
	let e = C(String(eo));
	return k(N, {
		name: "days",
		label: I("block.for"),
		value: e.value,
		choices: da.map((e) => ({
			value: String(e),
			label: I("block.days", { count: e })
		})),
		onChange: ({ currentTarget: t }) => e.value = t.value
	});
}
// src/channels/contact/recipient.ts
var W = ({ channel: e }, { identifiers: t }) => t.find(({ kind: t, scope: n }) => t === "channel" && n === e)?.value, ro = (e = [], t) => e.filter((e) => e.can_start || W(e, t));
function io(e, t) {
	let n = t.identifiers.filter(({ kind: e }) => e === "phone");
	return W(e, t) ?? (n.find(({ verified: e }) => e) ?? n[0])?.value ?? "";
}
var G = ({ kind: e }) => e === "whatsapp" || U(e), ao = (e, t) => e.find(({ channel: e }) => e === t.channel) ?? e.find((e) => G(e) && io(e, t)) ?? e.find((e) => W(e, t)) ?? e.find(G) ?? e[0];
// src/channels/contact/NewMessageButton.tsx
function oo({ recipient: e, onOpen: t }) {
	return !D() || ro(oe.value?.channels, e).length === 0 ? null : k(A, {
		small: !0,
		icon: it,
		onClick: () => t(e),
		children: I("new.title")
	});
}
// src/channels/deferred.ts
var so = _(async () => (await lt(async () => {
	let { NewMessageDialog: e } = await import("./contact-NewMessage.js");
	return { NewMessageDialog: e };
}, __vite__mapDeps([0,1,2]), import.meta.url)).NewMessageDialog);
// src/channels/redaction/ranges.ts
function co(e, { from: t, to: n }) {
	if (t >= n) return [];
	let r = (e.codePointAt(t - 1) ?? 0) > 65535;
	return [{
		start: [...e.slice(0, t)].length - Number(r),
		end: [...e.slice(0, n)].length
	}];
}
function lo(e, t) {
	if (!t?.text) return {
		from: 0,
		to: 0
	};
	let { before: n, text: r } = t, i = uo(n + r, r).length - 1, a = uo(e, r)[i];
	return a === void 0 ? {
		from: 0,
		to: 0
	} : {
		from: a,
		to: a + r.length
	};
}
function uo(e, t) {
	let n = [];
	for (let r = e.indexOf(t); r >= 0; r = e.indexOf(t, r + 1)) n.push(r);
	return n;
}
// src/channels/redaction/RedactDialog.tsx
var es = dt(0), ts = (e) => e instanceof nt && D() && (o.value || ee.value);
function ns(e, t = "") {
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
async function rs(e, { versions: t, field: n }, r) {
	let i = n ? { field: n } : {};
	for (let n of t) {
		let a = n === t.at(-1) ? r : [], o = {
			session: e.session,
			seq: n
		};
		await P("POST /v1/sessions/{session}/messages/{seq}/redact", {
			path: o,
			body: a.length ? {
				...i,
				ranges: a
			} : i
		}), e.showRedaction({
			...i,
			of: n,
			ranges: a
		}), es.value += 1;
	}
}
function is({ model: e, message: t, onClose: n }) {
	let { versions: r, text: a, selected: o } = t, s = en(), l = b(null), u = C(lo(a, o)), { busy: f, error: p, run: m } = c(), h = a.replaceAll("\r", " ");
	i(() => {
		l.current?.focus(), l.current?.setSelectionRange(u.peek().from, u.peek().to);
	}, []);
	let g = ({ currentTarget: e }) => {
		u.value = {
			from: e.selectionStart,
			to: e.selectionEnd
		};
	}, _ = co(a, u.value);
	return k(d, {
		title: I(t.field ? "redact.titleField" : "redact.title"),
		action: I(_.length ? "redact.selection" : t.field ? "redact.wholeField" : "redact.whole"),
		disabled: f.value,
		error: p.value,
		onSubmit: () => void m(() => rs(e, t, _).then(n)),
		onClose: n,
		children: [
			k("div", {
				class: "labelled",
				children: [k("label", {
					class: "label",
					for: s,
					children: I("redact.select")
				}), k("textarea", {
					id: s,
					ref: l,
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
			k("div", {
				class: "labelled",
				children: [k("span", {
					class: "label",
					children: I("redact.result")
				}), k("p", {
					class: "redacted-preview",
					dir: "auto",
					children: st(a, _)
				})]
			}),
			r.length > 1 && !t.field && k("p", { children: I("redact.versions") }),
			k("p", {
				class: "soft",
				children: I("redact.warning")
			})
		]
	});
}
// src/channels/redaction/targets.ts
function as(e, t, { edits: n = [], caption: r, file: i } = {}) {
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
function os(e) {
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
function ss({ model: e }) {
	let t = C(null);
	if (!ts(e) || !S()) return null;
	let n = os(e.events.value);
	return k(a, { children: [n.length > 0 && k(r, {
		label: I("redact.data"),
		icon: tn,
		children: k("div", {
			class: "redact-values",
			children: n.map((e) => k(A, {
				bare: !0,
				onClick: () => t.value = e,
				children: k("span", {
					class: "cut",
					children: [
						e.field === "nick" ? I("new.name") : dn(e.field.replace(/^\w+\./, "")),
						":",
						" ",
						k("bdi", { children: e.text })
					]
				})
			}, `${e.versions} ${e.field}`))
		})
	}), t.value && k(is, {
		model: e,
		message: {
			...t.value,
			selected: null
		},
		onClose: () => t.value = null
	})] });
}
// src/channels/session.ts
var cs = ([e]) => e?.type === "created" && e.channel || "", K = (e) => P("GET /v1/sessions/{session}/channel", { path: { session: e } }), ls = [
	"attachment_pending",
	"reaction",
	"opt_out_changed",
	"resend_requested"
];
function us({ session: e, events: t, outbox: n }) {
	let r = cs(t.value), i = t.value.findLast((e) => l(e) !== null || ls.includes(e.type)), a = n.value.findLast(({ state: e }) => e === "refused"), o = r && `${i?.seq} ${a?.n}`;
	return f(async () => r ? K(e) : null, `${e} ${r}`, o).data.value;
}
var ds = (t) => rn(() => w(() => ci(t, e.value)), [t]).value;
// src/channels/timeline/amendments.ts
function ec(e) {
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
	} else o.type === "reaction" ? r(a(o.of), { reactions: tc(n.get(a(o.of)), o) }) : o.type === "attachment_failed" ? r(o.of, { failure: o.why }) : o.type === "notice" && o.kind === "file" && o.attachment !== void 0 ? (i.set(o.seq, o.attachment), r(o.attachment, { file: o })) : (o.type === "file_gone" && r(a(o.of), { isGone: !0 }), t.set(o.seq, o));
	return {
		events: [...t.values()].sort((e, t) => e.seq - t.seq),
		bySeq: t,
		amendments: n
	};
}
function tc(e, { by: t, emoji: n }) {
	let r = new Map(e?.reactions);
	return n ? r.set(t, n) : r.delete(t), r;
}
// src/channels/timeline/delivery.ts
var q = [
	void 0,
	"sent",
	"delivered",
	"read"
], J = (e, t) => e && q.indexOf(e) > q.indexOf(t) ? e : t;
function nc(e) {
	let t = new Map(), n;
	for (let r of e) {
		if (r.type === "delivery_target_added" && r.kind === "channel" && (n = r), !n || (rc(r, n.party) && t.set(r.seq, {
			status: "sending",
			position: r.seq
		}), !("target" in r && "of" in r) || r.target !== n.target)) continue;
		let e = t.get(r.of);
		r.type === "resend_requested" && t.set(r.of, {
			status: "sending",
			position: r.seq
		}), r.type === "delivery_recorded" && e && t.set(r.of, ic(e, r)), r.type === "delivery_status" && ac(t, r);
	}
	let r = [...t.values()].find(({ status: e }) => e === "retrying");
	for (let e of t.values()) r && e.status === "sending" && e.position > r.position && (e.isBlocked = !0);
	return t;
}
function rc(e, t) {
	let n = e.type === "message" || e.type === "notice" && (e.kind === "url" || e.kind === "file"), r = "external" in e && e.external || "attachment" in e && e.attachment !== void 0, i = typeof e.audience == "object" ? e.audience.only === t : e.audience === "all";
	return n && i && !r && e.by !== t;
}
function ic(e, t) {
	let { outcome: n, more: r, reason: i, code: a } = t, o = {
		...e,
		duplicated: e.duplicated || t.possibly_duplicated,
		fallback: e.fallback || t.fallback
	}, s = n === "sent" ? J(e.reached, "sent") : e.reached;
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
		sent: r ? "sending" : J(s, "sent"),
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
function ac(e, t) {
	let { of: n, status: r, reason: i, code: a } = t, o = e.get(n);
	if (o) {
		if (r === "failed") e.set(n, {
			...o,
			status: r,
			reason: i,
			code: a
		});
		else if (e.set(n, oc(o, r)), t.up_to) for (let [t, n] of e) n.position < o.position && (n.status === "sent" || n.status === "delivered") && e.set(t, oc(n, r));
	}
}
function oc(e, t) {
	let n = J(e.reached, t);
	return (e.status === "failed" || e.status === "skipped" ? !e.reached : q.some((t) => t === e.status)) ? {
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
var sc = new WeakMap();
function Y(e) {
	let t = sc.get(e) ?? w(() => {
		let { value: t } = e.events, n = t[0]?.type === "created" ? t[0].service : "";
		return {
			...ec(t),
			channel: cs(t),
			service: n,
			deliveries: nc(t)
		};
	});
	return sc.set(e, t), t;
}
// src/channels/timeline/describe.ts
var cc = [
	"referral_title",
	"referral_text",
	"referral_ref",
	"intent",
	"group",
	"referral_type",
	"referral_id"
];
function X(e, t) {
	switch (e.type) {
		case "message_deleted": return I("message.unsent");
		case "attachment_pending": return e.name || I("file.unnamed");
		case "data": {
			let n = e.set[ei];
			if (n) return `Cc: ${O(n)}`;
			let r = e.set[dr];
			if (r && j(Y(t).peek().channel)?.kind === "email") return I("email.subject", { subject: O(r) });
			let i = cc.flatMap((t) => e.set[`system.${t}`] ?? []).slice(0, 2);
			return i.length > 0 ? I("event.entry", { entry: i.map(O).join(" · ") }) : void 0;
		}
		case "opt_out_changed": return I(e.opted_out ? "event.optedOut" : "event.optedIn");
		case "delivery_recorded": {
			let n = t.events.peek().find((t) => t.type === "delivery_target_added" && t.target === e.target);
			return n?.type !== "delivery_target_added" || n.kind !== "email" ? null : e.outcome === "sent" ? I("event.emailed") : e.outcome === "retrying" ? I("event.emailDelayed") : e.reason === "unreachable" ? I("event.emailBounced") : e.outcome === "failed" ? I("event.emailFailed") : null;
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
var lc = new Map([
	["whatsapp", "WhatsApp"],
	["messenger", "Messenger"],
	["instagram", "Instagram"],
	["x", "X"]
]);
function Z(e, t) {
	if (!("external" in e && e.external)) return tr(e, t);
	let n = lc.get(j(Y(t).peek().channel)?.kind);
	return n ? I("message.fromApp", { app: n }) : I("message.fromOtherApp");
}
// src/channels/timeline/Quote.tsx
function uc({ model: e, seq: t }) {
	let { bySeq: n, amendments: r } = Y(e).value, i = n.get(t), a = i?.type === "attachment_pending" ? r.get(t)?.file ?? i : i, o = e.party(i?.by);
	return k("blockquote", {
		class: "quote",
		children: [
			k("span", {
				class: "unseen",
				children: [I("quote.label"), " "]
			}),
			o?.nick && k("b", { children: ln(o) }),
			k("span", {
				class: "cut",
				dir: "auto",
				children: (a && (l(a) ?? X(a, e))) ?? I("quote.missing")
			})
		]
	});
}
// src/channels/timeline/Files.tsx
function dc({ event: e, failure: t }) {
	let n = t && (`file.failed.${t}` in F ? t : "unavailable");
	return k(a, { children: [k("p", {
		class: "row",
		children: [
			k(te, { size: "large" }),
			k("span", {
				class: "cut",
				dir: "auto",
				children: e.name || I("file.unnamed")
			}),
			e.bytes !== void 0 && k("span", {
				class: "soft",
				children: tt(e.bytes)
			})
		]
	}), k("p", {
		class: `small-text ${n ? "trouble" : "soft"}`,
		children: I(n ? `file.failed.${n}` : "file.pending")
	})] });
}
function el({ model: e, seq: t, name: n }) {
	let r = C(""), i = C(!1), a = b(null), o = (n) => e.files?.link(t, n).then((e) => r.value = e.playable ? `${e.url}${n ? `#${Date.now()}` : ""}` : "", () => r.value = "");
	return s(() => void o(!1), [t]), i.value ? k("p", {
		class: "small-text soft",
		children: I("file.unplayable")
	}) : r.value ? k("audio", {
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
var tl = (e) => m(e) !== e.text, nl = (e) => e.type === "message" && e.new_text ? [...e.text].slice(0, e.new_text.start).join("") : "";
function rl(e) {
	if (e.kind !== "message" || e.event.type !== "message") return e;
	let { new_text: t, ...n } = e.event;
	return {
		...e,
		event: n
	};
}
function il({ isUnfolded: e }) {
	return k(A, {
		bare: !0,
		small: !0,
		class: "quote-toggle",
		"aria-expanded": e.value,
		onClick: () => e.value = !e.value,
		children: I(e.value ? "email.fold" : "email.unfold")
	});
}
// src/channels/timeline/Status.tsx
var al = {
	sending: T,
	retrying: T,
	sent: de,
	delivered: M,
	read: M,
	skipped: et,
	failed: n
};
function ol({ delivery: e, lacksReceipts: t, hasSendDelay: n, onResend: r, onCancel: i }) {
	let { status: o, reached: s, reason: c, code: l, duplicated: u, fallback: d, isBlocked: f } = e, p = al[o], m = o === "sent" && t, h = o === "failed", g = c && `reason.${c}` in F ? I(`reason.${c}`) : "";
	return k(a, { children: [
		d && k("span", { children: I("status.fallback") }),
		u && s && k("span", { children: [
			k(ie, { size: "small" }),
			" ",
			I("status.duplicated")
		] }),
		h && s && s !== "sent" && k("span", { children: I(`status.${s}`) }),
		k("span", {
			class: `delivery ${o}`,
			title: m ? I("status.final") : l && I("status.code", { code: l }),
			children: [
				k(p, { size: "small" }),
				" ",
				I(`status.${o}`),
				g && `${o === "retrying" ? "." : ":"} ${g}`,
				m && k("span", {
					class: "unseen",
					children: [". ", I("status.final")]
				})
			]
		}),
		h && r && k(A, {
			small: !0,
			onClick: r,
			children: I("status.resend")
		}),
		(o === "retrying" || f || n && o === "sending") && i && k(A, {
			small: !0,
			onClick: i,
			children: I("status.cancel")
		})
	] });
}
// src/channels/timeline/Entry.tsx
var sl = rt({});
function cl(e) {
	let { row: t, model: n } = e, r = nn(sl), i = C(!1), a = t.kind === "line" && (t.event.type === "attachment_pending" || t.event.type === "message_deleted");
	if (!("event" in t) || t.kind === "line" && !a && !(r.onRedact && as(t.event, S()))) return k(nr, { ...e });
	let { event: o } = t, { amendments: s, deliveries: c, channel: l } = Y(n).value, u = o.type === "message_deleted", d = !u && s.get(o.seq) || {}, f = c.get(o.seq), p = n.party(o.by)?.role === "customer" && !("external" in o && o.external), m = t.kind === "file" ? t.event : d.file, h = l !== "" && o.audience === "all", g = o.type === "message" && tl(o), _ = [
		"entry",
		p ? "inbound" : "outbound",
		h && "on-channel",
		d.isRetracted && "retracted"
	];
	return k("div", {
		class: _.filter(Boolean).join(" "),
		"data-status": f?.status,
		children: [
			"reply_to" in o && o.reply_to !== void 0 && k(uc, {
				model: n,
				seq: o.reply_to
			}),
			k("div", {
				class: "entry-row",
				children: [
					m ? k(ll, {
						file: m,
						model: n,
						isGone: d.isGone === !0
					}) : a ? k(dl, {
						event: o,
						model: n,
						amendment: d
					}) : k(nr, {
						...e,
						row: i.value ? rl(t) : t
					}),
					r.onQuote && h && !u && k(A, {
						bare: !0,
						small: !0,
						class: "entry-action",
						icon: an,
						iconLabel: I("message.reply"),
						onClick: () => r.onQuote?.(o.seq)
					}),
					r.canWrite && !l && !d.isRetracted && o.type === "message" && n.isMine(o.by) && k(nu, {
						event: o,
						model: n
					}),
					r.onRedact && k(tu, {
						event: o,
						amendment: d,
						isUnfolded: i.value,
						onRedact: r.onRedact
					})
				]
			}),
			d.caption && k(ul, { text: d.caption }),
			r.Below && p && k(r.Below, {
				model: n,
				event: o
			}),
			k("div", {
				class: "entry-notes",
				children: [
					k(eu, {
						event: o,
						amendment: d
					}),
					!l && o.type === "message" && o.email && k("span", { children: I("email.by") }),
					g && k(il, { isUnfolded: i }),
					f && k(ol, {
						delivery: f,
						lacksReceipts: r.lacksReceipts === !0,
						hasSendDelay: r.hasSendDelay === !0,
						onResend: r.canWrite ? () => Q(n, "resend", o.seq) : void 0,
						onCancel: r.canWrite ? () => Q(n, "retract", o.seq) : void 0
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
function ll({ file: e, model: t, isGone: n }) {
	return k(er, {
		event: e,
		model: t,
		isGone: n,
		isStaff: !0,
		author: Z(e, t),
		whisper: sn(e, t),
		children: !n && e.mime.startsWith("audio/") && k(el, {
			model: t,
			seq: e.seq,
			name: e.name
		})
	});
}
function ul({ text: e }) {
	return k("div", {
		class: "entry-row",
		children: k("div", {
			class: "message theirs customer",
			children: k("div", {
				class: "what",
				children: k("p", {
					class: "text",
					dir: "auto",
					children: k(or, { text: e })
				})
			})
		})
	});
}
function dl({ event: e, model: n, amendment: r }) {
	return k("div", {
		class: `message placeholder last theirs ${n.party(e.by)?.role ?? "system"}`,
		"data-seq": e.seq,
		children: [k("div", {
			class: "what",
			children: e.type === "attachment_pending" ? k(a, { children: [k("p", {
				class: "author",
				children: Z(e, n)
			}), k(dc, {
				event: e,
				failure: r.failure
			})] }) : k("p", {
				class: "text soft",
				children: I("message.unsent")
			})
		}), k("span", {
			class: "at",
			children: k("time", {
				dateTime: e.at,
				title: t(e.at),
				children: ot(e.at)
			})
		})]
	});
}
function eu({ event: e, amendment: { reactions: t, isEdited: n, isRetracted: r } }) {
	return k(a, { children: [
		[...t ?? []].map(([e, t]) => k("span", {
			class: "reaction",
			children: [k("span", {
				class: "unseen",
				children: [I("message.reaction"), " "]
			}), t]
		}, e)),
		n && k("span", { children: I("message.edited") }),
		r && k("span", { children: I("message.retracted") }),
		e.type === "message" && e.template && k("span", { children: I("message.template", { name: x(e.template.key) }) })
	] });
}
function tu({ event: e, amendment: t, isUnfolded: n, onRedact: r }) {
	let i = as(e, S(), t);
	return i ? k(A, {
		bare: !0,
		small: !0,
		class: "entry-action",
		icon: tn,
		iconLabel: I("message.redact"),
		onMouseDown: (e) => e.preventDefault(),
		onClick: ({ currentTarget: t }) => r({
			...i,
			selected: ns(t.closest(".entry"), n ? "" : nl(e))
		})
	}) : null;
}
function nu({ event: e, model: t }) {
	let n = C(!1), r = C(0), i = at(Y(t).peek().service)?.retract_within_s ?? 0, a = Date.parse(e.at) + i * 1e3, o = i > 0 && r.value !== a ? a - y.now() : 0;
	return s(() => {
		let e = o > 0 ? setTimeout(() => r.value = a, o) : void 0;
		return () => clearTimeout(e);
	}, [a]), o <= 0 ? null : k(A, {
		bare: !n.value,
		small: !0,
		class: "entry-action",
		onClick: () => {
			n.value && Q(t, "retract", e.seq), n.value = !n.value;
		},
		onBlur: () => n.value = !1,
		children: I(n.value ? "message.retractSure" : "message.retract")
	});
}
// src/channels/timeline/StaffTimeline.tsx
function ru({ model: e, describe: t = rr, canWrite: n, onQuote: r, Below: i, ...a }) {
	let { session: o } = e, { channel: s } = Y(e).value, c = rn(() => w(() => Y(e).value.events), [e]), l = ae((e, n) => {
		let r = X(e, n);
		return r === void 0 ? t(e, n) : r;
	}, [t]), { data: u } = f(async () => s ? K(o) : null, `${o} ${s}`), d = u.value?.capabilities != null && !u.value.receipts, p = u.value?.kind === "email", m = C(null), h = ts(e) ? (t) => m.value = {
		model: e,
		message: t
	} : void 0;
	return k(sl.Provider, {
		value: {
			canWrite: n,
			onQuote: r,
			Below: i,
			lacksReceipts: d,
			hasSendDelay: p,
			onRedact: h
		},
		children: [k(cn, {
			...a,
			model: e,
			events: c,
			Row: cl,
			describe: l,
			author: Z,
			whisper: (e, t) => sn(e.event, t),
			original: ir
		}), m.value && k(is, {
			...m.value,
			onClose: () => m.value = null
		})]
	});
}
function iu({ frame: e }) {
	return e.template ? I("message.template", { name: x(e.template) }) : e.op === "resend" ? I("status.resend") : e.op === "retract" ? I("message.retract") : void 0;
}
// src/channels/timeline/sample.ts
var au = "system.sample", ou = dt(!1), su = (e) => e.some((e) => e.type === "created" && au in e.data || e.type === "data" && au in e.set), cu = 20, lu = 5, uu = 3, du = 200;
function ed(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = ec(e).events.find((e) => l(e) && t.some(({ party: t }) => t === e.by)), r = ((n && l(n)) ?? "").slice(0, du);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: su(e)
	};
}
async function td(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < lu && t(); r += 1) {
		let t = await P("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: cu,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || ed(n).text) break;
		i = t.next;
	}
	return ed(n);
}
var $ = [];
function nd(e, t) {
	let n = ($.length < uu ? Promise.resolve() : $.shift() ?? Promise.resolve()).then(() => h(() => td(e, t))).catch(() => null);
	return $.push(n), n;
}
export { V as A, sa as C, ra as D, ta as E, ur as F, lr as I, cr as L, ri as M, I as N, na as O, ni as P, ca as S, ea as T, ro as _, iu as a, ua as b, K as c, ss as d, es as f, ao as g, io as h, ru as i, R as j, U as k, ds as l, oo as m, su as n, uc as o, so as p, ou as r, Y as s, nd as t, us as u, G as v, aa as w, la as x, to as y };
