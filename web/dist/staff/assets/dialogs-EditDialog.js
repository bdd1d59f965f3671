import { F as e, H as t, Rt as n, Sr as r, fr as i, gt as a, nn as o, nt as s } from "./shared.js";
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
function g({ contact: n, profile: a, onClose: s }) {
	let { current: l } = r(a), u = l.identifiers.filter(({ kind: e }) => f.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), p = i(u), g = i(h(l)), { busy: v, error: y, run: b } = e(), x = async () => {
		let e = {
			...d(l.attributes, g.value),
			add_identifiers: m(p.value, u),
			remove_identifiers: m(u, p.value)
		};
		(Object.values(e).every((e) => Object.keys(e).length === 0) || await b(() => n.edit(e))) && s();
	};
	return o(t, {
		title: c("edit.title"),
		action: c("save"),
		disabled: v.value,
		error: y.value,
		onSubmit: () => void x(),
		onClose: s,
		children: [o(_, {
			kind: "attribute",
			rows: g.value,
			onChange: (e) => g.value = e
		}), o(_, {
			kind: "identifier",
			rows: p.value,
			onChange: (e) => p.value = e
		})]
	});
}
function _({ kind: e, rows: t, onChange: i }) {
	let u = r(null), d = (e, n) => i(t.map((t, r) => r === e ? {
		...t,
		...n
	} : t));
	return o("fieldset", {
		ref: u,
		class: "options",
		children: [
			o("legend", { children: c(`edit.${e}s`) }),
			t.map((n, r) => o("div", {
				class: "contact-row",
				children: [
					o(v, {
						kind: e,
						row: n,
						onChange: (e) => d(r, { key: e })
					}),
					o("input", {
						class: "field",
						dir: "auto",
						"aria-label": n.isStored ? l(n.key) : c(`edit.${e}Value`),
						value: n.value,
						placeholder: n.inherited,
						onInput: ({ currentTarget: e }) => d(r, { value: e.value })
					}),
					o(s, {
						bare: !0,
						small: !0,
						icon: a,
						iconLabel: c("edit.remove", { name: n.value || l(n.key) }),
						onClick: () => i(t.filter((e) => e !== n))
					})
				]
			}, r)),
			o(s, {
				bare: !0,
				small: !0,
				icon: n,
				onClick: () => {
					i([...t, {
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
	if (t.isStored) return o("span", {
		class: "cut soft",
		children: l(t.key)
	});
	let r = {
		class: "field",
		"aria-label": c(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? o("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : o("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: f.map((e) => o("option", {
			value: e,
			children: l(e)
		}, e))
	});
}
export { g as EditDialog };
