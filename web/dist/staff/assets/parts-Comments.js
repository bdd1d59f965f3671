import { Er as e, F as t, fr as n, hn as r, nn as i, nt as a, rn as o, v as s, xn as c } from "./shared.js";
import { _ as l, i as u, l as d, w as f } from "./figures.js";
// src/reports/parts/Comments.tsx
function p({ selection: p }) {
	let m = n([]), h = n(""), { busy: g, error: _, run: v } = t(), y = async () => {
		let e = {
			...d(p),
			metric: "mean_score",
			comments: !0,
			cursor: h.value ?? ""
		}, t = await c("GET /v1/statistics/conversations", {
			query: e,
			timeoutMs: 6e4
		});
		m.value = [...m.value, ...t.conversations], h.value = t.cursor;
	};
	e(() => void v(y), []);
	let b = m.value.length, x = m.value.filter(({ comment: e }) => e);
	return i(u, {
		title: f("comments.title"),
		note: b ? f("comments.read", { count: b }) : "",
		children: [
			i("ul", {
				class: "survey-comments",
				"aria-busy": g.value,
				children: x.map(({ record: e, comment: t, numerator: n }) => i("li", { children: [
					i("b", { children: f("comments.score", { score: n }) }),
					i("p", {
						dir: "auto",
						children: t
					}),
					i("a", {
						href: `${s("history")}?session=${e.session}`,
						children: [
							e.last_agent ? o(e.last_agent) : r(e.service),
							" ·",
							" ",
							l(Date.parse(e.ended ?? e.started), p.zone)
						]
					})
				] }, e.session))
			}),
			g.value && i("p", {
				role: "status",
				children: f("comments.loading")
			}),
			h.value !== "" && x.length === 0 && i("p", { children: f("comments.none") }),
			_.value && i("p", {
				role: "alert",
				children: _.value
			}),
			(h.value || _.value) && i("p", { children: i(a, {
				small: !0,
				onClick: () => void v(y),
				children: f("comments.more")
			}) })
		]
	});
}
export { p as Comments };
