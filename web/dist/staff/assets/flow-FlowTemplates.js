import { Er as e, Ht as t, Tt as n, Vr as r, fn as i, nn as a, vt as o, yt as s, zt as c } from "./shared.js";
import { i as l } from "./catalog.js";
import { t as u } from "./Tile.js";
import { t as d } from "./NewEntry.js";
import { i as f, k as p, n as m, t as h } from "./templates.js";
// src/admin/sections/flow/FlowTemplates.tsx
var g = {
	simple: s,
	topics: c,
	hours: n,
	email: t,
	bot: o,
	survey: a
};
function _() {
	let t = l(...h), n = e(null);
	if (!t) return null;
	let a = n.value;
	return i(r, { children: [
		i("h2", { children: p("templates") }),
		i("div", {
			class: "admin-choice-tiles",
			children: m.map((e) => {
				let [r, a] = [p(`template.${e}`), f(e, t)], o = t("queue").length > 0 && (e === "hours" || e === "bot") ? e : "queue", s = p(a ? `template.${e}.detail` : `needs.${o}`);
				return i(u, {
					icon: g[e],
					title: r,
					detail: s,
					onSelect: a && (() => n.value = {
						title: r,
						steps: a
					})
				}, e);
			})
		}),
		a && i(d, {
			section: "flow",
			preset: {
				title: a.title,
				values: async () => ({
					toml: "",
					steps: a.steps
				})
			},
			onClose: () => n.value = null
		})
	] });
}
export { _ as default };
