import { $ as e, $t as t, Cr as n, F as r, en as i, fn as a, lr as o, v as s, vn as c } from "./shared.js";
import { _ as l, i as u, l as d, w as f } from "./figures.js";
// src/reports/parts/Comments.tsx
function p({ selection: p }) {
	let m = o([]), h = o(""), { busy: g, error: _, run: v } = r(), y = async () => {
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
	n(() => void v(y), []);
	let b = m.value.length, x = m.value.filter(({ comment: e }) => e);
	return t(u, {
		title: f("comments.title"),
		note: b ? f("comments.read", { count: b }) : "",
		children: [
			t("ul", {
				class: "survey-comments",
				"aria-busy": g.value,
				children: x.map(({ record: e, comment: n, numerator: r }) => t("li", { children: [
					t("b", { children: f("comments.score", { score: r }) }),
					t("p", {
						dir: "auto",
						children: n
					}),
					t("a", {
						href: `${s("history")}?session=${e.session}`,
						children: [
							e.last_agent ? i(e.last_agent) : a(e.service),
							" ·",
							" ",
							l(Date.parse(e.ended ?? e.started), p.zone)
						]
					})
				] }, e.session))
			}),
			g.value && t("p", {
				role: "status",
				children: f("comments.loading")
			}),
			h.value !== "" && x.length === 0 && t("p", { children: f("comments.none") }),
			_.value && t("p", {
				role: "alert",
				children: _.value
			}),
			(h.value || _.value) && t("p", { children: t(e, {
				small: !0,
				onClick: () => void v(y),
				children: f("comments.more")
			}) })
		]
	});
}
export { p as Comments };
