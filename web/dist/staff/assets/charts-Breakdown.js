import { S as e, c as t, f as n, i as r, n as i, o as a, s as o, w as s } from "./figures.js";
import { t as c } from "./Chart.js";
import { nn as l } from "./shared.js";
// src/reports/charts/Breakdown.tsx
var u = (e) => e.reduce((e, t) => e + t, 0);
function d(t, n) {
	let r = n ? t / n : null;
	return {
		value: r,
		text: e(r, "ratio")
	};
}
function f({ view: e, metric: n, half: c }) {
	if (n === "wait_histogram") return l(p, { view: e });
	let { title: f, definition: m } = e.column(n), h = Object.entries(e.data.total.breakdowns[n] ?? {}), g = u(h.map(([, e]) => e));
	h.sort(([e, t], [r, i]) => n === "survey_scores" && Number(r) - Number(e) || i - t);
	let _ = h.map(([t, r]) => {
		let i = n === "bot_lookups" ? a(t) : o(t);
		return {
			key: t,
			name: i,
			cells: [e.part(n, t, i), d(r, g)]
		};
	}), v = [{
		key: n,
		title: s(e.kind(n) === "duration" ? "table.duration" : "table.count")
	}, {
		key: "share",
		title: s("table.share")
	}], y = n === "dispositions" && t(h.map(([e]) => e));
	return l(r, {
		title: f,
		definition: m,
		half: c,
		children: [_.length ? l(i, {
			label: f,
			name: s(`part.${n}`),
			columns: v,
			rows: _,
			bars: !0
		}) : l("p", { children: s("table.empty") }), y && l("p", {
			class: "soft small-text",
			children: s("table.noDispositions")
		})]
	});
}
function p({ view: t }) {
	let { key: r, title: i, definition: a } = t.column("wait_histogram"), o = (t) => e(Number(t) * 1e3, "duration"), f = [...n, "longer"].map((e, r) => {
		let [i, a] = [n[r - 1], n[r]], s = a ? "≤" : ">", c = Number(a ?? i), l = `${s}${c < 120 ? `${c}s` : `${c / 60}m`}`, u = i && a ? `${o(i)} – ${o(a)}` : `${s} ${o(a ?? i)}`;
		return {
			name: u,
			tick: l,
			cell: t.part("wait_histogram", e, u)
		};
	}), p = f.map(({ cell: e }) => e.value ?? 0), m = p.map((e, t) => d(u(p.slice(0, t + 1)), u(p)));
	return l(c, {
		half: !0,
		title: i,
		definition: a,
		axis: s("part.wait_histogram"),
		slots: f,
		kind: "count",
		strides: [1],
		labelWidth: 37,
		series: [{
			key: r,
			title: s("metric.answered"),
			mark: "bar",
			color: "first",
			cells: f.map(({ cell: e }) => e)
		}, {
			key: "cumulative",
			title: s("chart.cumulative"),
			mark: "none",
			color: "",
			cells: m
		}]
	});
}
export { f as Breakdown };
