import { N as e, Qt as t, Z as n, Zt as r, gn as i, sr as a, un as o, v as s, xr as c } from "./shared.js";
import { _ as l, i as u, l as d, w as f } from "./figures.js";
// src/reports/parts/Comments.tsx
function p({ selection: p }) {
	let m = a([]), h = a(""), { busy: g, error: _, run: v } = e(), y = async () => {
		let e = {
			...d(p),
			metric: "mean_score",
			comments: !0,
			cursor: h.value ?? ""
		}, t = await i("GET /v1/statistics/conversations", {
			query: e,
			timeoutMs: 6e4
		});
		m.value = [...m.value, ...t.conversations], h.value = t.cursor;
	};
	c(() => void v(y), []);
	let b = m.value.length, x = m.value.filter(({ comment: e }) => e);
	return r(u, {
		title: f("comments.title"),
		note: b ? f("comments.read", { count: b }) : "",
		children: [
			r("ul", {
				class: "survey-comments",
				"aria-busy": g.value,
				children: x.map(({ record: e, comment: n, numerator: i }) => r("li", { children: [
					r("b", { children: f("comments.score", { score: i }) }),
					r("p", {
						dir: "auto",
						children: n
					}),
					r("a", {
						href: `${s("history")}?session=${e.session}`,
						children: [
							e.last_agent ? t(e.last_agent) : o(e.service),
							" ·",
							" ",
							l(Date.parse(e.ended ?? e.started), p.zone)
						]
					})
				] }, e.session))
			}),
			h.value !== "" && x.length === 0 && r("p", { children: f("comments.none") }),
			_.value && r("p", {
				role: "alert",
				children: _.value
			}),
			(h.value || _.value) && r("p", { children: r(n, {
				small: !0,
				onClick: () => void v(y),
				children: f("comments.more")
			}) })
		]
	});
}
export { p as Comments };
