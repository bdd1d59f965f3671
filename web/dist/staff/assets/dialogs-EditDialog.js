import { $ as e, $t as t, F as n, Ft as r, lr as i, pt as a, yr as o, z as s } from "./shared.js";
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
function g({ contact: e, profile: r, onClose: a }) {
	let { current: l } = o(r), u = l.identifiers.filter(({ kind: e }) => f.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), p = i(u), g = i(h(l)), { busy: v, error: y, run: b } = n(), x = async () => {
		let t = {
			...d(l.attributes, g.value),
			add_identifiers: m(p.value, u),
			remove_identifiers: m(u, p.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await b(() => e.edit(t))) && a();
	};
	return t(s, {
		title: c("edit.title"),
		action: c("save"),
		disabled: v.value,
		error: y.value,
		onSubmit: () => void x(),
		onClose: a,
		children: [t(_, {
			kind: "attribute",
			rows: g.value,
			onChange: (e) => g.value = e
		}), t(_, {
			kind: "identifier",
			rows: p.value,
			onChange: (e) => p.value = e
		})]
	});
}
function _({ kind: n, rows: i, onChange: s }) {
	let u = o(null), d = (e, t) => s(i.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return t("fieldset", {
		ref: u,
		class: "options",
		children: [
			t("legend", { children: c(`edit.${n}s`) }),
			i.map((r, o) => t("div", {
				class: "contact-row",
				children: [
					t(v, {
						kind: n,
						row: r,
						onChange: (e) => d(o, { key: e })
					}),
					t("input", {
						class: "field",
						dir: "auto",
						"aria-label": r.isStored ? l(r.key) : c(`edit.${n}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => d(o, { value: e.value })
					}),
					t(e, {
						bare: !0,
						small: !0,
						icon: a,
						iconLabel: c("edit.remove", { name: r.value || l(r.key) }),
						onClick: () => s(i.filter((e) => e !== r))
					})
				]
			}, o)),
			t(e, {
				bare: !0,
				small: !0,
				icon: r,
				onClick: () => {
					s([...i, {
						key: n === "identifier" ? f[0] : "",
						value: ""
					}]), setTimeout(() => u.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: c(`edit.${n}Add`)
			})
		]
	});
}
function v({ kind: e, row: n, onChange: r }) {
	if (n.isStored) return t("span", {
		class: "cut soft",
		children: l(n.key)
	});
	let i = {
		class: "field",
		"aria-label": c(`edit.${e}Key`),
		value: n.key
	};
	return e === "attribute" ? t("input", {
		...i,
		required: n.value !== "",
		onInput: ({ currentTarget: e }) => r(e.value)
	}) : t("select", {
		...i,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: f.map((e) => t("option", {
			value: e,
			children: l(e)
		}, e))
	});
}
export { g as EditDialog };
