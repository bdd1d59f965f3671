import { $ as e, D as t, Er as n, Ir as r, Mn as i, N as a, Vr as o, _n as s, fn as c, ot as l, pt as u, tr as d, tt as f, vn as p } from "./shared.js";
import { D as m, E as h, L as g, M as _, N as v, T as y, _ as b, b as x, c as S, j as C, v as w, w as T, x as E, y as D, z as O } from "./channels.js";
import { c as k } from "./talk.js";
// src/channels/contact/Email.tsx
var A = (e, { forward: t }) => ({
	subject: String(e.get("subject")),
	cc: O(String(e.get("cc"))),
	...t && { forward: {
		session: t.model.session,
		messages: e.getAll("forward").map(Number)
	} }
});
function j({ recipient: { forward: e } }) {
	return c(o, { children: [
		c(u, {
			name: "cc",
			label: "Cc",
			hint: g("new.optional"),
			dir: "ltr",
			autocomplete: "off"
		}),
		c(u, {
			name: "subject",
			label: g("new.subject"),
			defaultValue: e?.subject ? `Fwd: ${e.subject}` : "",
			required: !0,
			autocomplete: "off"
		}),
		e && c(M, { model: e.model })
	] });
}
function M({ model: e }) {
	let { amendments: t } = S(e).value, n = e.events.value.filter((e) => {
		let { isRetracted: n, isGone: r } = t.get("attachment" in e && e.attachment || e.seq) ?? {};
		return (e.type === "message" || e.type === "notice" && e.kind === "file" && e.here) && e.audience === "all" && !n && !r;
	});
	return c("fieldset", {
		class: "options",
		children: [c("legend", { children: g("new.include") }), c("div", {
			class: "scrolls",
			children: n.map((t) => c("label", {
				class: "option",
				children: [c("input", {
					type: "checkbox",
					name: "forward",
					value: t.seq,
					defaultChecked: e.party(t.by)?.role === "customer"
				}), c("span", {
					class: "grow",
					children: [c("span", {
						class: "cut",
						dir: "auto",
						children: a(t)
					}), c("span", {
						class: "small-text soft",
						children: k(t, e)
					})]
				})]
			}, t.seq))
		})]
	});
}
// src/channels/contact/NewMessage.tsx
function N(e, t) {
	return e.code === "session_open" ? g(t ? "new.openSubject" : "new.open") : e.status === 422 && e.field === "to" && t ? g("new.badAddress") : e.status === 422 && e.field === "cc" ? g("email.badCc") : e.status === 422 && e.field === "forward" ? g("new.badSelection") : e.code === "not_allowed" && e.field === "to" ? g("new.blocked") : f(e);
}
function P({ recipient: a, onStarted: o, onClose: f }) {
	let m = x(p.value?.channels, a), h = n(""), _ = n({}), v = n(t(a.name)), S = n(""), C = r({
		body: "",
		key: ""
	}), T = m.find((e) => e.channel === h.value) ?? w(m, a), O = !!T && D(T), { busy: k, error: M, run: P } = e((e) => N(e, O));
	return T ? c(l, {
		title: g(a.forward ? "email.forward" : "new.title"),
		action: g("new.send"),
		disabled: k.value,
		error: M.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? y(e) : { text: S.value.trim() }, n = O && A(e, a), r = String(e.get("to")), s = O && r !== b(T, a) ? void 0 : v.value.trim() || void 0, c = {
				channel: T.channel,
				to: r,
				nick: s,
				...t,
				...n
			};
			C.current.body !== JSON.stringify(c) && (C.current = {
				body: JSON.stringify(c),
				key: d()
			}), await P(async () => {
				let { session: e } = await i("POST /v1/sessions", {
					header: { "Idempotency-Key": C.current.key },
					body: c
				});
				f(), o(e);
			});
		},
		onClose: f,
		children: [
			c(u, {
				label: g("new.channel"),
				value: T.channel,
				choices: m.map((e) => ({
					value: e.channel,
					label: s(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					h.value = e.value, M.value = "";
				}
			}),
			c(u, {
				name: "to",
				label: g(E(T) ? "new.phone" : O ? "new.to" : "new.address"),
				value: _.value[T.channel] ?? b(T, a),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => _.value = {
					..._.value,
					[T.channel]: e.value
				}
			}),
			O ? c(j, { recipient: a }) : c(u, {
				label: g("new.name"),
				hint: g("new.optional"),
				value: v.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => v.value = e.value
			}),
			c(I, {
				channel: T,
				name: v.value.trim(),
				text: S.value,
				isOptional: !!a.forward,
				onText: (e) => S.value = e
			}, T.channel)
		]
	}) : null;
}
var F = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: m(n.text) }, (n, r) => h(e[r] ?? "", t))
}));
function I({ channel: e, name: t, isOptional: r, text: i, onText: a }) {
	let s = e.templates.length > 0, l = n(s && e.has_window);
	return c(o, { children: [s && c("fieldset", {
		class: "switch first-message",
		children: [c("legend", {
			class: "unseen",
			children: g("new.kind")
		}), [!0, !1].map((e) => c("label", { children: [c("input", {
			type: "radio",
			name: "kind",
			checked: l.value === e,
			onChange: () => l.value = e
		}), g(e ? "template.open" : "new.text")] }, e))]
	}), l.value ? c(T, { templates: F(e, t) }) : c(o, { children: [c(u, {
		label: g("new.message"),
		lines: 4,
		value: i,
		required: !r,
		onInput: ({ currentTarget: e }) => a(e.value)
	}), c("p", {
		class: "channel-status",
		children: [e.has_window && c("span", { children: g("new.needsWindow") }), _(e.kind) && c(C, { text: v(i, e.kind) })]
	})] })] });
}
export { P as NewMessageDialog };
