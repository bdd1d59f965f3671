import { $ as e, Er as t, fn as n, ot as r, pt as i, st as a } from "./shared.js";
import { i as o, n as s, t as c } from "./labels.js";
import { t as l } from "./contacts.js";
// src/contacts/dialogs/FindDialog.tsx
function u({ title: u, hint: d, action: f, except: p, onSelect: m, onClose: h }) {
	let g = t(""), _ = t(""), { busy: v, error: y, run: b } = e(), x = l(g.value), S = x.contacts.filter(({ contact_id: e }) => e !== p), C = S.find(({ contact_id: e }) => e === _.value);
	return n(r, {
		title: u,
		action: f,
		disabled: !C || v.value,
		error: y.value || x.error,
		onSubmit: () => C && void b(() => m(C)),
		onClose: h,
		children: [
			d && n("p", {
				class: "soft",
				children: d
			}),
			n(i, {
				label: o("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => g.value = e.value
			}),
			n("fieldset", {
				class: "options",
				hidden: S.length === 0,
				children: [n("legend", {
					class: "unseen",
					children: o("find.results")
				}), n("div", {
					class: "scrolls",
					children: S.map((e) => n(a, {
						name: "contact",
						value: e.contact_id,
						checked: e === C,
						detail: c(e),
						onSelect: () => _.value = e.contact_id,
						children: s(e)
					}, e.contact_id))
				})]
			}),
			n("p", {
				class: "soft",
				role: "status",
				children: x.isDone && !x.error && o(S.length ? "find.count" : "find.none", { count: S.length })
			})
		]
	});
}
export { u as FindDialog };
