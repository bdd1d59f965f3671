import { $ as e, $t as t, Ot as n, Sr as r, br as i, yr as a } from "./shared.js";
import { a as o, i as s, n as c, w as l, y as u } from "./figures.js";
import { i as d, n as f, t as p } from "./scales.js";
// src/reports/charts/Chart.tsx
function m({ axis: i, controls: a, ...d }) {
	let { slots: f, series: p, title: m, target: h, kind: g } = d, [_, v] = r(!1), [b, x] = r(-1), S = ({ name: e, isProvisional: t }) => t ? `${e} (${l("chart.provisional")})` : e, C = f[b], w = t(e, {
		small: !0,
		bare: !0,
		icon: n,
		"aria-pressed": _,
		onClick: () => v(!_),
		children: l("chart.table")
	}), T = () => f.map((e, t) => ({
		key: String(t),
		name: S(e),
		cells: p.flatMap(({ cells: e }) => e[t] ?? [])
	}));
	return t(s, {
		...d,
		note: C ? S(C) : d.note,
		controls: [a, w],
		children: _ ? t("div", {
			class: "chart",
			children: t(c, {
				label: m,
				name: i,
				columns: p,
				rows: T()
			})
		}) : t("div", {
			class: "chart",
			children: [t("ul", {
				class: "legend",
				children: [p.map(({ key: e, title: n, definition: r, mark: i, color: a, cells: s }) => t("li", {
					class: `key-${i} ${a}`,
					children: [
						t(o, {
							definition: r,
							children: n
						}),
						" ",
						t("b", { children: s[b]?.text })
					]
				}, e)), h != null && t("li", {
					class: "key-line target",
					children: l("target.is", { target: u(h, g) })
				})]
			}), t(y, {
				...d,
				label: l("chart.image", { title: m }),
				onHover: x
			})]
		})
	});
}
var h = 184, g = {
	top: 8,
	right: 12,
	bottom: 22,
	left: 44
}, _ = 44, v = 12;
function y(e) {
	let { slots: n, series: o, kind: s, target: c, strides: l, labelWidth: m = 64, label: y, onHover: x } = e, S = a(null), [C, w] = r(600);
	i(() => {
		let e = new ResizeObserver(([e]) => e && w(e.contentRect.width));
		return S.current && e.observe(S.current), () => e.disconnect();
	}, []);
	let T = o.filter(({ mark: e }) => e === "bar"), E = o.filter(({ mark: e }) => e === "line"), D = (e, t) => T.slice(0, t).reduce((t, { cells: n }) => t + (n[e]?.value ?? 0), 0), O = n.map((e, t) => Math.max(D(t, T.length), ...E.map(({ cells: e }) => e[t]?.value ?? 0))), k = d(Math.max(c ?? 0, ...O), s === "decimal" ? "count" : s), [A, j, M] = [
		g.left,
		C - g.right,
		h - g.bottom
	], N = Math.max(0, j - A) / n.length, P = Math.min(_, N * .72), F = (e) => A + (e + .5) * N, I = (e) => M - e / (k.at(-1) ?? 1) * (M - g.top), L = p(n.length, Math.floor((j - A) / m), l), R = ({ key: e, color: n, cells: r }, i, a) => {
		let o = I(D(a, i + 1)), s = I(D(a, i)) - o;
		return t(b, {
			href: r[a]?.href,
			children: t("rect", {
				class: n,
				x: F(a) - P / 2,
				y: o,
				width: P,
				height: s
			})
		}, e);
	}, z = ({ key: e, color: r, cells: i }) => {
		let a = i.map(({ value: e }, t) => e === null ? null : [F(t), I(e)]), o = (e) => N >= v && r !== "previous" || !(a[e - 1] || a[e + 1]);
		return t("g", {
			class: `trace ${r}`,
			children: [t("path", { d: f(a) }), a.map((e, r) => e && o(r) && t("circle", {
				class: `${i[r]?.heat} ${n[r]?.isProvisional ? "provisional" : ""}`,
				cx: e[0],
				cy: e[1],
				r: 3
			}, r))]
		}, e);
	};
	return t("div", {
		ref: S,
		class: "plot",
		role: "img",
		"aria-label": y,
		onPointerLeave: () => x(-1),
		children: t("svg", {
			width: C,
			height: h,
			"aria-hidden": "true",
			children: [
				k.map((e) => t("g", {
					class: "grid",
					children: [t("path", { d: `M${A} ${Math.round(I(e)) + .5}H${j}` }), t("text", {
						x: A - 6,
						y: I(e) + 4,
						"text-anchor": "end",
						children: u(e, s)
					})]
				}, e)),
				n.map(({ tick: e, isProvisional: n }, r) => t("g", {
					class: `slot ${n ? "provisional" : ""}`,
					onPointerEnter: () => x(r),
					children: [
						t(b, {
							href: o[0]?.cells[r]?.href,
							children: t("rect", {
								class: "band",
								x: F(r) - N / 2,
								y: g.top,
								width: N,
								height: M - g.top
							})
						}),
						T.map((e, t) => R(e, t, r)),
						r % L === 0 && t("text", {
							x: F(r),
							y: 179,
							"text-anchor": "middle",
							children: e
						})
					]
				}, r)),
				c != null && t("g", {
					class: "trace target",
					children: t("path", { d: `M${A} ${I(c)}H${j}` })
				}),
				[...E].reverse().map(z)
			]
		})
	});
}
function b({ href: e, children: n }) {
	return t("g", {
		class: e && "opens",
		onClick: () => e && location.assign(e),
		children: n
	});
}
export { m as t };
