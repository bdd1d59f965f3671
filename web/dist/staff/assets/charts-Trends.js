import { $t as e, f as t, p as n, wr as r } from "./shared.js";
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
function v({ view: t, ...n }) {
	let { selection: r, series: i, now: a } = t.data, { step: s, zone: c, range: m } = r, h = g(i).map(({ start: e, end: t }) => ({
		name: l(e, t, s, c),
		tick: d(e, s, c, m.from === m.to),
		isProvisional: o(e, t, a)
	}));
	return e(f, {
		half: !0,
		slots: h,
		strides: p[s],
		axis: u("step"),
		...n
	});
}
function y({ view: r }) {
	let { range: i, step: o } = r.data.selection, l = a(i), d = l.map((e) => [e, u(`step.${e}`)]), f = c([o, ...l], n.value.step);
	return e(s, {
		label: u("step"),
		value: f,
		options: d,
		onChange: (e) => t({ step: e })
	});
}
function b({ view: t, volume: { title: n, bars: r, more: i = [] } }) {
	let a = [...r, ...i].map((e, n) => ({
		...t.column(e),
		mark: r.includes(e) ? "bar" : "none",
		color: m[n] ?? "",
		cells: _(t, e, t.data.series)
	}));
	return e(v, {
		view: t,
		title: u(n),
		series: a,
		kind: t.kind(c(r, "")),
		controls: e(y, { view: t })
	});
}
function x({ view: i }) {
	let { trends: a, volume: o } = i.tab, l = c(a, n.value.trend), d = [{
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
	return e(v, {
		view: i,
		title: u("chart.trend"),
		series: d,
		kind: i.kind(l),
		target: l === "service_level" ? i.target : null,
		controls: e(r, { children: [e(s, {
			label: u("chart.metric"),
			value: l,
			options: p,
			onChange: (e) => t({ trend: e })
		}), !o && e(y, { view: i })] })
	});
}
export { x as Trend, b as Volume };
