import { P as e, Zt as t } from "./shared.js";
import { a as n, g as r, n as i, o as a } from "./center.js";
import { a as o, o as s } from "./Link.js";
import { f as c, t as l } from "./Fields.js";
// src/admin/form/EntryForm.tsx
function u(t) {
	let n = o();
	return e(() => n.find(t) && !n.find(t)?.base ? a(t) : r(t), `${t.section} ${t.name}`, i.value);
}
function d(e, t) {
	let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => s(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
	return {
		errors: a(e.errors.value),
		warnings: a(n?.warnings)
	};
}
function f({ stored: e, only: r, ...i }) {
	let a = o(), { section: s, name: u } = e, f = a.find(e), { base: p } = f ?? e, m = f ? f.values : p;
	return m ? t(c.Provider, {
		value: {
			section: s,
			name: u,
			isNew: !p,
			...d(a, e),
			...i
		},
		children: t("fieldset", {
			class: "admin-form",
			disabled: a.applying.value !== "no",
			children: t(l, {
				schema: n(s),
				path: [],
				value: m,
				base: p,
				only: r,
				onChange: (t) => a.put(e, t)
			})
		})
	}) : null;
}
export { d as n, u as r, f as t };
