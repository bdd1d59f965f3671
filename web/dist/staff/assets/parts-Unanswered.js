import { $ as e, $t as t, I as n, P as r, a as i, c as a, v as o, vn as s } from "./shared.js";
import { _ as c, d as l, i as u, o as d, w as f } from "./figures.js";
// src/reports/parts/Unanswered.tsx
var p = [
	"unit",
	"service",
	"channel"
];
function m({ selection: { range: a, zone: o, filters: c } }) {
	let d = {
		...Object.fromEntries(Object.entries(c).filter(([e]) => p.includes(e))),
		from: a.from,
		to: a.to,
		zone: o
	}, { data: m, problem: g } = n(() => s("GET /v1/knowledge/unanswered", {
		query: d,
		timeoutMs: 6e4
	}), l(d)), _ = m.value?.questions ?? [], v = [...new Set(_.map(({ article: e }) => e))].map((e) => _.filter(({ article: t }) => t === e)).sort((e, t) => t.length - e.length), y = _.length > 0 && t(e, {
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
	return t(u, {
		title: f("unanswered.title"),
		note: f("unanswered.note"),
		controls: y,
		children: [
			g.value && t("p", {
				role: "alert",
				children: r(g.value)
			}),
			m.value && _.length === 0 && t("p", { children: f("unanswered.none") }),
			v.map((e) => t("div", {
				class: "unanswered",
				children: [t("h3", { children: e[0]?.title ? f("unanswered.near", { title: e[0].title }) : f("unanswered.far") }), t("ul", { children: e.map((e) => t(h, {
					question: e,
					zone: o
				}, `${e.session} ${e.seq}`)) })]
			}, e[0]?.article))
		]
	});
}
function h({ question: { session: e, text: n, at: r, outcome: i, article: s }, zone: u }) {
	let p = (e, r) => t("a", {
		href: `${o("responses")}?${l({
			tab: "articles",
			...e
		})}`,
		onClick: () => a(n),
		children: r
	});
	return t("li", { children: [
		t("p", {
			dir: "auto",
			children: n
		}),
		t("span", {
			class: "soft",
			children: d(i)
		}),
		t("a", {
			href: `${o("history")}?session=${e}`,
			title: f("unanswered.open"),
			children: c(Date.parse(r), u)
		}),
		s && p({ article: s }, f("unanswered.improve")),
		p({ view: "new" }, f("unanswered.write"))
	] });
}
export { m as Unanswered };
