import { Dr as e, F as t, H as n, L as r, O as i, Sr as a, Vn as o, cn as s, fr as c, nn as l, rt as u, sn as d, xn as f } from "./shared.js";
import { A as p, C as m, N as h, O as g, S as _, _ as v, g as y, h as b, k as x, v as S, w as C, x as w } from "./channels.js";
// src/channels/contact/NewMessage.tsx
function T(e) {
	return e.code === "session_open" ? h("new.open") : e.code === "not_allowed" && e.field === "to" ? h("new.blocked") : r(e);
}
function E({ recipient: e, onStarted: r, onClose: p }) {
	let { busy: m, error: g, run: x } = t(T), C = v(s.value?.channels, e), w = c(""), E = c({}), D = c(i(e.name)), k = c(""), A = a({
		body: "",
		key: ""
	}), j = C.find((e) => e.channel === w.value) ?? y(C, e);
	return j ? l(n, {
		title: h("new.title"),
		action: h("new.send"),
		disabled: m.value,
		error: g.value,
		onSubmit: async (e) => {
			let t = e.has("template") ? _(e) : { text: k.value.trim() }, n = {
				channel: j.channel,
				to: String(e.get("to")),
				nick: D.value.trim(),
				...t
			};
			A.current.body !== JSON.stringify(n) && (A.current = {
				body: JSON.stringify(n),
				key: o()
			}), await x(async () => {
				let { session: e } = await f("POST /v1/sessions", {
					header: { "Idempotency-Key": A.current.key },
					body: n
				});
				p(), r(e);
			});
		},
		onClose: p,
		children: [
			l(u, {
				label: h("new.channel"),
				value: j.channel,
				choices: C.map((e) => ({
					value: e.channel,
					label: d(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					w.value = e.value, g.value = "";
				}
			}),
			l(u, {
				name: "to",
				label: h(S(j) ? "new.phone" : "new.address"),
				value: E.value[j.channel] ?? b(j, e),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => E.value = {
					...E.value,
					[j.channel]: e.value
				}
			}),
			l(u, {
				label: h("new.name"),
				hint: h("new.optional"),
				value: D.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => D.value = e.value
			}),
			l(O, {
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
	values: Array.from({ length: C(n.text) }, (n, r) => m(e[r] ?? "", t))
}));
function O({ channel: t, name: n, text: r, onText: i }) {
	let a = t.templates.length > 0, o = c(a && t.has_window);
	return l(e, { children: [a && l("fieldset", {
		class: "switch first-message",
		children: [l("legend", {
			class: "unseen",
			children: h("new.kind")
		}), [!0, !1].map((e) => l("label", { children: [l("input", {
			type: "radio",
			name: "kind",
			checked: o.value === e,
			onChange: () => o.value = e
		}), h(e ? "template.open" : "new.text")] }, e))]
	}), o.value ? l(w, { templates: D(t, n) }) : l(e, { children: [l(u, {
		label: h("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), l("p", {
		class: "channel-status",
		children: [t.has_window && l("span", { children: h("new.needsWindow") }), x(t.kind) && l(g, { text: p(r, t.kind) })]
	})] })] });
}
export { E as NewMessageDialog };
