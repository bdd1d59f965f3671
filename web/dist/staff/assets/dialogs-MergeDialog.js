import { $ as e, Er as t, fn as n, ot as r, st as i } from "./shared.js";
import { i as a, n as o, r as s, t as c } from "./labels.js";
import { s as l } from "./contacts.js";
// src/contacts/dialogs/MergeDialog.tsx
function u({ contact: u, profile: d, other: f, onClose: p }) {
	let m = t(!1), h = t(new Map()), { busy: g, error: _, run: v } = e(), [y, b] = m.value ? [f, d] : [d, f], x = l(d.attributes, f.attributes ?? {}).map(({ key: e, values: t }) => ({
		key: e,
		values: t,
		kept: h.value.get(e) ?? t[+!!m.value]
	})), S = async () => {
		let e = Object.fromEntries(x.map(({ key: e, kept: t }) => [e, t]));
		await v(() => u.merge(y.contact_id, b.contact_id, e)) && p();
	};
	return n(r, {
		title: a("merge.title"),
		action: a("merge.go"),
		disabled: g.value,
		error: _.value,
		onSubmit: () => void S(),
		onClose: p,
		children: [
			n("p", {
				class: "soft",
				children: a("merge.hint")
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", { children: a("merge.survivor") }), [d, f].map((e) => n(i, {
					name: "survivor",
					value: e.contact_id,
					checked: e === y,
					detail: c(e),
					status: e === d && a("merge.current"),
					onSelect: () => m.value = e === f,
					children: o(e)
				}, e.contact_id))]
			}),
			x.map(({ key: e, values: t, kept: r }) => n("fieldset", {
				class: "options",
				children: [n("legend", { children: a("merge.value", { name: s(e) }) }), t.map((t) => n(i, {
					name: `value.${e}`,
					value: t,
					checked: t === r,
					onSelect: () => h.value = new Map(h.value).set(e, t),
					children: t
				}, t))]
			}, e))
		]
	});
}
export { u as MergeDialog };
