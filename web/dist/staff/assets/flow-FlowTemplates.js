import { Dt as e, Sr as t, Vt as n, Zt as r, it as i, rt as a, sr as o, ut as s, wt as c } from "./shared.js";
import { r as l, t as u } from "./Tile.js";
import { t as d } from "./NewEntry.js";
import { i as f, k as p, n as m, t as h } from "./templates.js";
// src/admin/sections/flow/FlowTemplates.tsx
var g = {
	simple: i,
	topics: c,
	hours: s,
	email: e,
	bot: a,
	survey: n
};
function _() {
	let e = l(...h), n = o(null);
	if (!e) return null;
	let i = n.value;
	return r(t, { children: [
		r("h2", { children: p("templates") }),
		r("div", {
			class: "admin-choice-tiles",
			children: m.map((t) => {
				let [i, a] = [p(`template.${t}`), f(t, e)], o = e("queue").length > 0 && (t === "hours" || t === "bot") ? t : "queue", s = p(a ? `template.${t}.detail` : `needs.${o}`);
				return r(u, {
					icon: g[t],
					title: i,
					detail: s,
					onSelect: a && (() => n.value = {
						title: i,
						steps: a
					})
				}, t);
			})
		}),
		i && r(d, {
			section: "flow",
			preset: {
				title: i.title,
				values: async () => ({
					toml: "",
					steps: i.steps
				})
			},
			onClose: () => n.value = null
		})
	] });
}
export { _ as default };
