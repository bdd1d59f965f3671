import { $ as e, Er as t, Et as n, Ir as r, Jt as i, fn as a, ft as o, ot as s } from "./shared.js";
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
function g({ contact: n, profile: i, onClose: o }) {
	let { current: l } = r(i), u = l.identifiers.filter(({ kind: e }) => f.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), p = t(u), g = t(h(l)), { busy: v, error: y, run: b } = e(), x = async () => {
		let e = {
			...d(l.attributes, g.value),
			add_identifiers: m(p.value, u),
			remove_identifiers: m(u, p.value)
		};
		(Object.values(e).every((e) => Object.keys(e).length === 0) || await b(() => n.edit(e))) && o();
	};
	return a(s, {
		title: c("edit.title"),
		action: c("save"),
		disabled: v.value,
		error: y.value,
		onSubmit: () => void x(),
		onClose: o,
		children: [a(_, {
			kind: "attribute",
			rows: g.value,
			onChange: (e) => g.value = e
		}), a(_, {
			kind: "identifier",
			rows: p.value,
			onChange: (e) => p.value = e
		})]
	});
}
function _({ kind: e, rows: t, onChange: s }) {
	let u = r(null), d = (e, n) => s(t.map((t, r) => r === e ? {
		...t,
		...n
	} : t));
	return a("fieldset", {
		ref: u,
		class: "options",
		children: [
			a("legend", { children: c(`edit.${e}s`) }),
			t.map((r, i) => a("div", {
				class: "contact-row",
				children: [
					a(v, {
						kind: e,
						row: r,
						onChange: (e) => d(i, { key: e })
					}),
					a("input", {
						class: "field",
						dir: "auto",
						"aria-label": r.isStored ? l(r.key) : c(`edit.${e}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => d(i, { value: e.value })
					}),
					a(o, {
						bare: !0,
						small: !0,
						icon: n,
						iconLabel: c("edit.remove", { name: r.value || l(r.key) }),
						onClick: () => s(t.filter((e) => e !== r))
					})
				]
			}, i)),
			a(o, {
				bare: !0,
				small: !0,
				icon: i,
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
	if (t.isStored) return a("span", {
		class: "cut soft",
		children: l(t.key)
	});
	let r = {
		class: "field",
		"aria-label": c(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? a("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : a("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: f.map((e) => a("option", {
			value: e,
			children: l(e)
		}, e))
	});
}
export { g as EditDialog };
