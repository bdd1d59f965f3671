import { Dr as e, Kt as t, Mt as n, ct as r, fr as i, ht as a, kt as o, lt as s, nn as c } from "./shared.js";
import { i as l } from "./catalog.js";
import { t as u } from "./Tile.js";
import { t as d } from "./NewEntry.js";
import { i as f, k as p, n as m, t as h } from "./templates.js";
// src/admin/sections/flow/FlowTemplates.tsx
var g = {
	simple: s,
	topics: o,
	hours: a,
	email: n,
	bot: r,
	survey: t
};
function _() {
	let t = l(...h), n = i(null);
	if (!t) return null;
	let r = n.value;
	return c(e, { children: [
		c("h2", { children: p("templates") }),
		c("div", {
			class: "admin-choice-tiles",
			children: m.map((e) => {
				let [r, i] = [p(`template.${e}`), f(e, t)], a = t("queue").length > 0 && (e === "hours" || e === "bot") ? e : "queue", o = p(i ? `template.${e}.detail` : `needs.${a}`);
				return c(u, {
					icon: g[e],
					title: r,
					detail: o,
					onSelect: i && (() => n.value = {
						title: r,
						steps: i
					})
				}, e);
			})
		}),
		r && c(d, {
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
