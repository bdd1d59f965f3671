import { L as e, N as t, Nt as n, Z as r, Zt as i, _r as a, dt as o, sr as s } from "./shared.js";
import { i as c, r as l } from "./labels.js";
import { c as u, o as d } from "./contacts.js";
// src/contacts/dialogs/EditDialog.tsx
var f = [
	"email",
	"phone",
	"customer"
], p = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), m = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(p);
function h({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !u(e, t, n))), i = new Map(Object.entries(e));
	return [...new Set([
		"name",
		...i.keys(),
		...r.keys()
	])].map((e) => ({
		key: e,
		value: i.get(e) ?? "",
		isStored: !0,
		inherited: r.get(e)
	}));
}
function g({ contact: n, profile: r, onClose: o }) {
	let { current: l } = a(r), u = l.identifiers.filter(({ kind: e }) => f.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), p = s(u), g = s(h(l)), { busy: v, error: y, run: b } = t(), x = async () => {
		let e = {
			...d(l.attributes, g.value),
			add_identifiers: m(p.value, u),
			remove_identifiers: m(u, p.value)
		};
		(Object.values(e).every((e) => Object.keys(e).length === 0) || await b(() => n.edit(e))) && o();
	};
	return i(e, {
		title: c("edit.title"),
		action: c("save"),
		disabled: v.value,
		error: y.value,
		onSubmit: () => void x(),
		onClose: o,
		children: [i(_, {
			kind: "attribute",
			rows: g.value,
			onChange: (e) => g.value = e
		}), i(_, {
			kind: "identifier",
			rows: p.value,
			onChange: (e) => p.value = e
		})]
	});
}
function _({ kind: e, rows: t, onChange: s }) {
	let u = a(null), d = (e, n) => s(t.map((t, r) => r === e ? {
		...t,
		...n
	} : t));
	return i("fieldset", {
		ref: u,
		class: "options",
		children: [
			i("legend", { children: c(`edit.${e}s`) }),
			t.map((n, a) => i("div", {
				class: "contact-row",
				children: [
					i(v, {
						kind: e,
						row: n,
						onChange: (e) => d(a, { key: e })
					}),
					i("input", {
						class: "field",
						dir: "auto",
						"aria-label": n.isStored ? l(n.key) : c(`edit.${e}Value`),
						value: n.value,
						placeholder: n.inherited,
						onInput: ({ currentTarget: e }) => d(a, { value: e.value })
					}),
					i(r, {
						bare: !0,
						small: !0,
						icon: o,
						iconLabel: c("edit.remove", { name: n.value || l(n.key) }),
						onClick: () => s(t.filter((e) => e !== n))
					})
				]
			}, a)),
			i(r, {
				bare: !0,
				small: !0,
				icon: n,
				onClick: () => {
					s([...t, {
						key: e === "identifier" ? f[0] : "",
						value: ""
					}]), setTimeout(() => u.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: c(`edit.${e}Add`)
			})
		]
	});
}
function v({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return i("span", {
		class: "cut soft",
		children: l(t.key)
	});
	let r = {
		class: "field",
		"aria-label": c(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? i("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : i("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: f.map((e) => i("option", {
			value: e,
			children: l(e)
		}, e))
	});
}
export { g as EditDialog };
