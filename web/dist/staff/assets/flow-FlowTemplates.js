import { $t as e, Et as t, Ut as n, at as r, ft as i, kt as a, lr as o, ot as s, wr as c } from "./shared.js";
import { i as l } from "./catalog.js";
import { t as u } from "./Tile.js";
import { t as d } from "./NewEntry.js";
import { i as f, k as p, n as m, t as h } from "./templates.js";
// src/admin/sections/flow/FlowTemplates.tsx
var g = {
	simple: s,
	topics: t,
	hours: i,
	email: a,
	bot: r,
	survey: n
};
function _() {
	let t = l(...h), n = o(null);
	if (!t) return null;
	let r = n.value;
	return e(c, { children: [
		e("h2", { children: p("templates") }),
		e("div", {
			class: "admin-choice-tiles",
			children: m.map((r) => {
				let [i, a] = [p(`template.${r}`), f(r, t)], o = t("queue").length > 0 && (r === "hours" || r === "bot") ? r : "queue", s = p(a ? `template.${r}.detail` : `needs.${o}`);
				return e(u, {
					icon: g[r],
					title: i,
					detail: s,
					onSelect: a && (() => n.value = {
						title: i,
						steps: a
					})
				}, r);
			})
		}),
		r && e(d, {
			section: "flow",
			preset: {
				title: r.title,
				values: async () => ({
					toml: "",
					steps: r.steps
				})
			},
			onClose: () => n.value = null
		})
	] });
}
export { _ as default };
