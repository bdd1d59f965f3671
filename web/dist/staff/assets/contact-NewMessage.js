import { $t as e, F as t, L as n, O as r, Rn as i, an as a, et as o, in as s, lr as c, vn as l, wr as u, yr as d, z as f } from "./shared.js";
import { A as p, C as m, N as h, O as g, S as _, _ as v, g as y, h as b, k as x, v as S, w as C, x as w } from "./channels.js";
// src/channels/contact/NewMessage.tsx
function T(e) {
	return e.code === "session_open" ? h("new.open") : e.code === "not_allowed" && e.field === "to" ? h("new.blocked") : n(e);
}
function E({ recipient: n, onStarted: u, onClose: p }) {
	let { busy: m, error: g, run: x } = t(T), C = v(a.value?.channels, n), w = c(""), E = c({}), D = c(r(n.name)), k = c(""), A = d({
		body: "",
		key: ""
	}), j = C.find((e) => e.channel === w.value) ?? y(C, n);
	return j ? e(f, {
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
				key: i()
			}), await x(async () => {
				let { session: e } = await l("POST /v1/sessions", {
					header: { "Idempotency-Key": A.current.key },
					body: n
				});
				p(), u(e);
			});
		},
		onClose: p,
		children: [
			e(o, {
				label: h("new.channel"),
				value: j.channel,
				choices: C.map((e) => ({
					value: e.channel,
					label: s(e.channel)
				})),
				onChange: ({ currentTarget: e }) => {
					w.value = e.value, g.value = "";
				}
			}),
			e(o, {
				name: "to",
				label: h(S(j) ? "new.phone" : "new.address"),
				value: E.value[j.channel] ?? b(j, n),
				required: !0,
				dir: "ltr",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => E.value = {
					...E.value,
					[j.channel]: e.value
				}
			}),
			e(o, {
				label: h("new.name"),
				hint: h("new.optional"),
				value: D.value,
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => D.value = e.value
			}),
			e(O, {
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
	let a = t.templates.length > 0, s = c(a && t.has_window);
	return e(u, { children: [a && e("fieldset", {
		class: "switch first-message",
		children: [e("legend", {
			class: "unseen",
			children: h("new.kind")
		}), [!0, !1].map((t) => e("label", { children: [e("input", {
			type: "radio",
			name: "kind",
			checked: s.value === t,
			onChange: () => s.value = t
		}), h(t ? "template.open" : "new.text")] }, t))]
	}), s.value ? e(w, { templates: D(t, n) }) : e(u, { children: [e(o, {
		label: h("new.message"),
		lines: 4,
		value: r,
		required: !0,
		onInput: ({ currentTarget: e }) => i(e.value)
	}), e("p", {
		class: "channel-status",
		children: [t.has_window && e("span", { children: h("new.needsWindow") }), x(t.kind) && e(g, { text: p(r, t.kind) })]
	})] })] });
}
export { E as NewMessageDialog };
