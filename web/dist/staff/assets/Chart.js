import { Ir as e, Lr as t, Vt as n, fn as r, ft as i, zr as a } from "./shared.js";
import { D as o, S as s, a as c, i as l, n as u } from "./figures.js";
import { i as d, n as f, t as p } from "./scales.js";
// src/reports/charts/Chart.tsx
function m({ axis: e, controls: t, ...d }) {
	let { slots: f, series: p, title: m, target: h, kind: g } = d, [_, v] = a(!1), [b, x] = a(-1), S = ({ name: e, isProvisional: t }) => t ? `${e} (${o("chart.provisional")})` : e, C = f[b], w = r(i, {
		small: !0,
		bare: !0,
		icon: n,
		"aria-pressed": _,
		onClick: () => v(!_),
		children: o("chart.table")
	}), T = () => f.map((e, t) => ({
		key: String(t),
		name: S(e),
		cells: p.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return r(l, {
		...d,
		note: C ? S(C) : d.note,
		controls: [t, w],
		children: _ ? r("div", {
			class: "chart",
			children: r(u, {
				label: m,
				name: e,
				columns: p,
				rows: T()
			})
		}) : r("div", {
			class: "chart",
			children: [r("ul", {
				class: "legend",
				children: [p.map(({ key: e, title: t, definition: n, mark: i, color: a, cells: o }) => r("li", {
					class: `key-${i} ${a}`,
					children: [
						r(c, {
							definition: n,
							children: t
						}),
						" ",
						r("b", { children: o[b]?.text })
					]
				}, e)), h != null && r("li", {
					class: "key-line target",
					children: o("target.is", { target: s(h, g) })
				})]
			}), r(y, {
				...d,
				label: o("chart.image", { title: m }),
				onHover: x
			})]
		})
	});
}
var h = 184, g = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 52
}, _ = 44, v = 12;
function y(n) {
	let { slots: i, series: o, kind: c, target: l, strides: u, labelWidth: m = 64, label: y, onHover: x } = n, S = e(null), [C, w] = a(600);
	t(() => {
		let e = new ResizeObserver(([e]) => e && w(e.contentRect.width));
		return S.current && e.observe(S.current), () => e.disconnect();
	}, []);
	let T = o.filter(({ mark: e }) => e === "bar"), E = o.filter(({ mark: e }) => e === "line"), D = (e, t) => T.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), O = i.map((e, t) => Math.max(D(t, T.length), ...E.map(({ cells: e }) => e[t]?.value ?? 0))), k = d(Math.max(l ?? 0, ...O), c === "decimal" ? "count" : c), [A, j, M] = [
		g.left,
		C - g.right,
		h - g.bottom
	], N = Math.max(0, j - A) / i.length, P = Math.min(_, N * .72), F = (e) => A + (e + .5) * N, I = (e) => M - e / (k.at(-1) ?? 1) * (M - g.top), L = p(i.length, Math.floor((j - A) / m), u), R = ({ key: e, color: t, cells: n }, i, a) => {
		let o = I(D(a, i + 1)), s = I(D(a, i)) - o;
		return r(b, {
			href: n[a]?.href,
			children: r("rect", {
				class: t,
				x: F(a) - P / 2,
				y: o,
				width: P,
				height: s
			})
		}, e);
	}, z = ({ key: e, color: t, cells: n }) => {
		let a = n.map(({ value: e }, t) => e === null ? null : [F(t), I(e)]), o = (e) => N >= v && t !== "previous" || !(a[e - 1] || a[e + 1]);
		return r("g", {
			class: `trace ${t}`,
			children: [r("path", { d: f(a) }), a.map((e, t) => e && o(t) && r("circle", {
				class: `${n[t]?.heat} ${i[t]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, t))]
		}, e);
	};
	return r("div", {
		ref: S,
		class: "plot",
		role: "img",
		"aria-label": y,
		onPointerLeave: () => x(-1),
		children: r("svg", {
			width: C,
			height: h,
			"aria-hidden": "true",
			children: [
				k.map((e) => r("g", {
					class: "grid",
					children: [r("path", { d: `M${A} ${Math.round(I(e)) + .5}H${j}` }), r("text", {
						x: A - 6,
						y: I(e) + 4,
						"text-anchor": "end",
						children: s(e, c)
					})]
				}, e)),
				i.map(({ tick: e, isProvisional: t }, n) => r("g", {
					class: `slot ${t ? "provisional" : ""}`,
					onPointerEnter: () => x(n),
					children: [
						r(b, {
							href: o[0]?.cells[n]?.href,
							children: r("rect", {
								class: "band",
								x: F(n) - N / 2,
								y: g.top,
								width: N,
								height: M - g.top
							})
						}),
						T.map((e, t) => R(e, t, n)),
						n % L === 0 && r("text", {
							x: F(n),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, n)),
				l != null && r("g", {
					class: "trace target",
					children: r("path", { d: `M${A} ${I(l)}H${j}` })
				}),
				[...E].reverse().map(z)
			]
		})
	});
}
function b({ href: e, children: t }) {
	return r("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: t
	});
}
export { m as t };
