import { M as e, P as t, Z as n, Zt as r, a as i, c as a, gn as o, v as s } from "./shared.js";
import { _ as c, d as l, i as u, o as d, w as f } from "./figures.js";
// src/reports/parts/Unanswered.tsx
var p = [
	"unit",
	"service",
	"channel"
];
function m({ selection: { range: a, zone: s, filters: c } }) {
	let d = {
		...Object.fromEntries(Object.entries(c).filter(([e]) => p.includes(e))),
		from: a.from,
		to: a.to,
		zone: s
	}, { data: m, problem: g } = t(() => o("GET /v1/knowledge/unanswered", {
		query: d,
		timeoutMs: 6e4
	}), l(d)), _ = m.value?.questions ?? [], v = [...new Set(_.map(({ article: e }) => e))].map((e) => _.filter(({ article: t }) => t === e)).sort((e, t) => t.length - e.length), y = _.length > 0 && r(n, {
		small: !0,
		onClick: () => i("questions.csv", [[
			"question",
			"articles",
			"nearest"
		], ..._.map(({ text: e, article: t }) => [
			e,
			"",
			t ?? ""
		])]),
		children: f("unanswered.download")
	});
	return r(u, {
		title: f("unanswered.title"),
		note: f("unanswered.note"),
		controls: y,
		children: [
			g.value && r("p", {
				role: "alert",
				children: e(g.value)
			}),
			m.value && _.length === 0 && r("p", { children: f("unanswered.none") }),
			v.map((e) => r("div", {
				class: "unanswered",
				children: [r("h3", { children: e[0]?.title ? f("unanswered.near", { title: e[0].title }) : f("unanswered.far") }), r("ul", { children: e.map((e) => r(h, {
					question: e,
					zone: s
				}, `${e.session} ${e.seq}`)) })]
			}, e[0]?.article))
		]
	});
}
function h({ question: { session: e, text: t, at: n, outcome: i, article: o }, zone: u }) {
	let p = (e, n) => r("a", {
		href: `${s("responses")}?${l({
			tab: "articles",
			...e
		})}`,
		onClick: () => a(t),
		children: n
	});
	return r("li", { children: [
		r("p", {
			dir: "auto",
			children: t
		}),
		r("span", {
			class: "soft",
			children: d(i)
		}),
		r("a", {
			href: `${s("history")}?session=${e}`,
			title: f("unanswered.open"),
			children: c(Date.parse(n), u)
		}),
		o && p({ article: o }, f("unanswered.improve")),
		p({ view: "new" }, f("unanswered.write"))
	] });
}
export { m as Unanswered };
