import { B as e, Mn as t, Q as n, a as r, c as i, et as a, fn as o, ft as s, z as c } from "./shared.js";
import { D as l, b as u, i as d, o as f, p } from "./figures.js";
// src/reports/parts/Unanswered.tsx
var m = [
	"unit",
	"service",
	"channel"
];
function h({ selection: { range: e, zone: i, filters: c } }) {
	let u = {
		...Object.fromEntries(Object.entries(c).filter(([e]) => m.includes(e))),
		from: e.from,
		to: e.to,
		zone: i
	}, { data: f, problem: h } = a(() => t("GET /v1/knowledge/unanswered", {
		query: u,
		timeoutMs: 6e4
	}), p(u)), _ = f.value?.questions ?? [], v = [...new Set(_.map(({ article: e }) => e))].map((e) => _.filter(({ article: t }) => t === e)).sort((e, t) => t.length - e.length), y = _.length > 0 && o(s, {
		small: !0,
		onClick: () => r("questions.csv", [[
			"question",
			"articles",
			"nearest"
		], ..._.map(({ text: e, article: t }) => [
			e,
			"",
			t ?? ""
		])]),
		children: l("unanswered.download")
	});
	return o(d, {
		title: l("unanswered.title"),
		note: l("unanswered.note"),
		controls: y,
		children: [
			h.value && o("p", {
				role: "alert",
				children: n(h.value)
			}),
			f.value && _.length === 0 && o("p", { children: l("unanswered.none") }),
			v.map((e) => o("div", {
				class: "unanswered",
				children: [o("h3", { children: e[0]?.title ? l("unanswered.near", { title: e[0].title }) : l("unanswered.far") }), o("ul", { children: e.map((e) => o(g, {
					question: e,
					zone: i
				}, `${e.session} ${e.seq}`)) })]
			}, e[0]?.article))
		]
	});
}
function g({ question: { session: t, text: n, at: r, outcome: a, article: s }, zone: d }) {
	let m = (t, r) => o("a", {
		href: `${e("responses")}?${p({
			tab: "articles",
			...t
		})}`,
		onClick: () => i(n),
		children: r
	});
	return o("li", { children: [
		o("p", {
			dir: "auto",
			children: n
		}),
		o("span", {
			class: "soft",
			children: f(a)
		}),
		o("a", {
			href: c({
				view: "all",
				open: t
			}),
			title: l("unanswered.open"),
			children: u(Date.parse(r), d)
		}),
		s && m({ article: s }, l("unanswered.improve")),
		m({ view: "new" }, l("unanswered.write"))
	] });
}
export { h as Unanswered };
