import { Dr as e, f as t, nn as n, p as r } from "./shared.js";
import { h as i, m as a, p as o, r as s, u as c, v as l, w as u, x as d } from "./figures.js";
import { t as f } from "./Chart.js";
// src/reports/charts/Trends.tsx
var p = {
	"15m": [
		4,
		8,
		12,
		24,
		48,
		96
	],
	hour: [
		1,
		2,
		3,
		4,
		6,
		12,
		24
	],
	day: [
		1,
		2,
		7
	],
	week: [1],
	month: [
		1,
		2,
		3,
		6,
		12
	]
}, m = [
	"first",
	"second",
	"third"
], h = {
	value: null,
	text: "–"
}, g = (e) => (e?.rows ?? []).map((e) => ({
	row: e,
	start: Date.parse(e.start ?? ""),
	end: Date.parse(e.end ?? "")
}));
function _(e, t, n) {
	let r = g(n);
	return e.data.series.rows.map((n, a) => {
		let o = r[a];
		return !o || o.start > e.data.now ? h : e.cell(t, o.row, {
			from: i(o.start),
			to: i(o.end)
		});
	});
}
function v({ view: e, ...t }) {
	let { selection: r, series: i, now: a } = e.data, { step: s, zone: c, range: m } = r, h = g(i).map(({ start: e, end: t }) => ({
		name: l(e, t, s, c),
		tick: d(e, s, c, m.from === m.to),
		isProvisional: o(e, t, a)
	}));
	return n(f, {
		half: !0,
		slots: h,
		strides: p[s],
		axis: u("step"),
		...t
	});
}
function y({ view: e }) {
	let { range: i, step: o } = e.data.selection, l = a(i), d = l.map((e) => [e, u(`step.${e}`)]), f = c([o, ...l], r.value.step);
	return n(s, {
		label: u("step"),
		value: f,
		options: d,
		onChange: (e) => t({ step: e })
	});
}
function b({ view: e, volume: { title: t, bars: r, more: i = [] } }) {
	let a = [...r, ...i].map((t, n) => ({
		...e.column(t),
		mark: r.includes(t) ? "bar" : "none",
		color: m[n] ?? "",
		cells: _(e, t, e.data.series)
	}));
	return n(v, {
		view: e,
		title: u(t),
		series: a,
		kind: e.kind(c(r, "")),
		controls: n(y, { view: e })
	});
}
function x({ view: i }) {
	let { trends: a, volume: o } = i.tab, l = c(a, r.value.trend), d = [{
		...i.column(l),
		mark: "line",
		color: "current",
		cells: _(i, l, i.data.series)
	}], f = _(i, l, i.data.previousSeries).map((e) => ({
		...e,
		heat: ""
	}));
	f.some(({ value: e }) => e) && d.push({
		key: "previous",
		title: u("chart.previous"),
		mark: "line",
		color: "previous",
		cells: f
	});
	let p = a.map((e) => [e, u(`metric.${e}`)]);
	return n(v, {
		view: i,
		title: u("chart.trend"),
		series: d,
		kind: i.kind(l),
		target: l === "service_level" ? i.target : null,
		controls: n(e, { children: [n(s, {
			label: u("chart.metric"),
			value: l,
			options: p,
			onChange: (e) => t({ trend: e })
		}), !o && n(y, { view: i })] })
	});
}
export { x as Trend, b as Volume };
