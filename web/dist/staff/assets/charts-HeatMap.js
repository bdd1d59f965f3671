import { d as e, f as t, nn as n, p as r } from "./shared.js";
import { C as i, b as a, g as o, i as s, r as c, u as l, w as u, y as d } from "./figures.js";
import { r as f } from "./scales.js";
// src/reports/charts/HeatMap.tsx
var p = [
	1,
	2,
	3,
	4,
	5,
	6,
	7
], m = Array.from({ length: 24 }, (e, t) => t);
function h({ view: h, metrics: g }) {
	let _ = l(g, r.value.heat), v = h.kind(_), y = (h.data.weekdays?.rows ?? []).flatMap(({ weekday: e = 0, hour: t = 0, metrics: n }) => {
		let r = n[_] ?? null;
		return r === null || r === 0 && v === "count" ? [] : {
			weekday: e,
			hour: t,
			value: r
		};
	}), b = _ === "service_level", x = (e) => b ? 1 - e : e, [S] = [...y].sort((e, t) => x(t.value) - x(e.value)), C = b ? h.target : null, w = (t, r) => {
		let i = y.find((e) => e.weekday === t && e.hour === r)?.value;
		if (i === void 0 || !S) return n("td", { class: "shade-0" }, r);
		let a = e(i, C);
		return n("td", {
			class: a || `shade-${C === null ? f(x(i), x(S.value)) : 0}`,
			children: [d(i, v), a && n("span", {
				class: "unseen",
				children: [", ", u("target.missed")]
			})]
		}, r);
	}, T = S && {
		value: d(S.value, v),
		day: i(S.weekday),
		hour: o(S.hour)
	}, E = [T && u(b ? "heat.low" : "heat.peak", T), C && u("target.is", { target: d(C, v) })], D = g.map((e) => [e, u(`metric.${e}`)]);
	return n(s, {
		title: u("heat.title"),
		definition: h.column(_).definition,
		note: E.filter(Boolean).join(" · "),
		controls: n(c, {
			label: u("heat.metric"),
			value: _,
			options: D,
			onChange: (e) => t({ heat: e })
		}),
		children: n("div", {
			class: "scroller",
			role: "group",
			"aria-label": u("heat.title"),
			tabIndex: 0,
			children: n("table", {
				class: "heat-map",
				children: [n("thead", { children: n("tr", { children: [n("th", {
					scope: "col",
					children: n("span", {
						class: "unseen",
						children: u("heat.day")
					})
				}), m.map((e) => n("th", {
					scope: "col",
					children: a(e)
				}, e))] }) }), n("tbody", { children: p.map((e) => n("tr", { children: [n("th", {
					scope: "row",
					children: i(e)
				}), m.map((t) => w(e, t))] }, e)) })]
			})
		})
	});
}
export { h as HeatMap };
