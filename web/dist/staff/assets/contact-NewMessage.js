import { E as e, F as t, In as n, L as r, N as i, Q as a, Sr as o, Zt as s, _r as c, gn as l, nn as u, rn as d, sr as f } from "./shared.js";
import { D as p, E as m, O as h, S as g, b as _, g as v, h as y, j as b, m as x, p as S, x as C, y as w } from "./channels.js";
// src/channels/contact/NewMessage.tsx
function T(e) {
	return e.code === "session_open" ? b("new.open") : e.code === "not_allowed" && e.field === "to" ? b("new.blocked") : t(e);
}
function E({ recipient: t, onStarted: o, onClose: p }) {
	let { busy: m, error: h, run: g } = i(T), C = y(d.value?.channels, t), w = f(""), E = f({}), D = f(e(t.name)), k = f(""), A = c({
		body: "",
		key: ""
	}), j = C.find((e) => e.channel === w.value) ?? x(C, t);
	return j ? s(r, {
		title: b("new.title"),
		action: b("new.send"),
		disabled: m.value,
		error: h.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? _(e) : { text: k.value.trim() }, r = {
				channel: j.channel,
				to: String(e.get("to")),
				nick: D.value.trim(),
				...t
			};
			A.current.body !== JSON.stringify(r) && (A.current = {
				body: JSON.stringify(r),
				key: n()
			}), await g(async () => {
				let { session: e } = await l("POST /v1/sessions", {
					header: { "Idempotency-Key": A.current.key },
					body: r
				});
				p(), o(e);
			});
		},
		onClose: p,
		children: [
			s(a, {
				label: b("new.channel"),
				value: j.channel,
				choices: C.map((e) => ({
					value: e.channel,
					label: u(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					w.value = e.value, h.value = "";
				}
			}),
			s(a, {
				name: "to",
				label: b(v(j) ? "new.phone" : "new.address"),
				value: E.value[j.channel] ?? S(j, t),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => E.value = {
					...E.value,
					[j.channel]: e.value
				}
			}),
			s(a, {
				label: b("new.name"),
				hint: b("new.optional"),
				value: D.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => D.value = e.value
			}),
			s(O, {
				channel: j,
				name: D.value.trim(),
				text: k.value,
				onText: (e) => k.value = e
			}, j.channel)
		]
	}) : null;
}
var D = ({ templates: e }, t) => e.map(({ defaults: e, ...n }) => ({
	...n,
	values: Array.from({ length: g(n.text) }, (n, r) => C(e[r] ?? "", t))
}));
function O({ channel: e, name: t, text: n, onText: r }) {
	let i = e.templates.length > 0, c = f(i && e.has_window);
	return s(o, { children: [i && s("fieldset", {
		class: "switch first-message",
		children: [s("legend", {
			class: "unseen",
			children: b("new.kind")
		}), [!0, !1].map((e) => s("label", { children: [s("input", {
			type: "radio",
			name: "kind",
			checked: c.value === e,
			onChange: () => c.value = e
		}), b(e ? "template.open" : "new.text")] }, e))]
	}), c.value ? s(w, { templates: D(e, t) }) : s(o, { children: [s(a, {
		label: b("new.message"),
		lines: 4,
		value: n,
		required: !0,
		onInput: ({ currentTarget: e }) => r(e.value)
	}), s("p", {
		class: "channel-status",
		children: [e.has_window && s("span", { children: b("new.needsWindow") }), p(e.kind) && s(m, { text: h(n, e.kind) })]
	})] })] });
}
export { E as NewMessageDialog };
