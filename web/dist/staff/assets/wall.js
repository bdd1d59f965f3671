import { $t as e, Dn as t, Dr as n, Er as r, Gn as i, I as a, Or as o, Pn as s, Q as c, Qn as l, S as u, Vn as d, Z as f, cn as p, d as m, dr as h, fn as g, fr as _, g as v, h as y, m as b, nn as x, p as S, u as C, un as w, ur as T, xn as E, yr as D } from "./shared.js";
import { c as O, m as k, n as A, p as j, t as M } from "./board.js";
// src/watch/wall/nightly.ts
var N = 4, P = 432e5, F = (e, t) => t.getHours() === N && t.getTime() - e > P;
// src/watch/wall/totals.ts
function I(e) {
	let t = (t) => e.reduce((e, n) => e + n[t], 0), n = (e, t) => t ? e / t : null, r = e.filter((e) => e.service_level_base > 0);
	return {
		offered: t("offered"),
		answered: t("answered"),
		abandoned: t("abandoned"),
		serviceLevel: n(t("answered_in_time"), t("service_level_base")),
		target: C(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var L = (e, t) => e.toLocaleString(T.value, {
	style: "percent",
	minimumFractionDigits: t
});
function R({ queues: e }) {
	let t = I(e), { target: n, asaMs: r } = t, i = a(() => E("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => x("div", {
		"data-metric": e,
		children: [x("dt", { children: k(`today.${e}`) }), x("dd", { children: t[e].toLocaleString(T.value) })]
	});
	return x("section", {
		class: "card today",
		children: [x("h2", { children: [k("today.title"), i?.sample && x("small", { children: k("today.sample") })] }), x("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			x("div", {
				"data-metric": "service_level",
				children: [x("dt", { children: n === null ? k("today.level") : k("today.levelTarget", { target: L(n, 0) }) }), x("dd", { children: x(z, { queues: e }) })]
			}),
			x("div", {
				"data-metric": "asa",
				children: [x("dt", { children: k("today.asa") }), x("dd", { children: r === null ? "–" : l(Math.round(r / 1e3)) })]
			})
		] })]
	});
}
function z({ queues: t }) {
	let { serviceLevel: n, target: r } = I(t), i = m(n, r);
	return x("span", {
		class: `time ${i}`,
		children: [
			i && x(e, {}),
			n === null ? "–" : L(n, 1),
			i && x("span", {
				class: "unseen",
				children: [", ", k("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var B = 8;
function V({ who: e }) {
	let t = _(null);
	r(() => void u(), []);
	let n = D(() => {
		let n = new b(e, {
			store: new s("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (t.value = e.board);
			},
			onConnect: () => {
				w(), n.send({
					op: "follow",
					id: d(),
					what: "board"
				});
			}
		});
		return n;
	}, []);
	r(() => {
		n.start();
		let e = [
			c(() => n.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					F(e, new Date()) && await E("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
				}, 6e4);
				return () => clearInterval(t);
			}(),
			function() {
				let e = () => {
					document.visibilityState === "visible" && navigator.wakeLock?.request("screen").catch(() => null);
				};
				return e(), document.addEventListener("visibilitychange", e), () => document.removeEventListener("visibilitychange", e);
			}()
		];
		return () => {
			n.stop();
			for (let t of e) t();
		};
	}, []);
	let i = S.value.unit ?? "", a = p.value?.units.find((e) => e.unit === i)?.title || i;
	return x("main", {
		class: `wall ${f.value ? "" : "lost"}`,
		children: [
			x("h1", {
				class: "unseen",
				children: k("wall.title")
			}),
			t.value ? x(H, { board: M(t.value, i) }) : x("p", {
				role: "status",
				children: k("board.waits")
			}),
			x("footer", { children: [
				x(v, {}),
				x("span", { class: "grow" }),
				x("span", { children: a || k("wall.everything") })
			] })
		]
	});
}
function H({ board: e }) {
	let t = e.today?.queues;
	return x(n, { children: [
		x(A, {
			board: e,
			trend: {}
		}),
		t && x(R, { queues: t }),
		x("section", {
			class: "card",
			children: x("table", { children: [x("thead", { children: x("tr", { children: [
				x("th", {
					scope: "col",
					children: k("queues.name")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: k("queues.line")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: k("queues.longest")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: k("queues.room")
				}),
				t && x(n, { children: [x("th", {
					scope: "col",
					class: "n",
					children: k("today.queueOffered")
				}), x("th", {
					scope: "col",
					class: "n",
					children: k("today.queueLevel")
				})] })
			] }) }), x("tbody", { children: j(e.queues).slice(0, B).map((e) => x(U, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function U({ row: { queue: e, waiting: t, longest_since: r, ready: i }, today: a }) {
	let o = O(r);
	return x("tr", {
		class: o.heat,
		children: [
			x("th", {
				scope: "row",
				children: [x("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), x("span", {
					dir: "auto",
					children: g(e)
				})]
			}),
			x("td", {
				class: "n",
				children: t
			}),
			x("td", {
				class: "n time",
				children: r ? l(o.seconds) : "–"
			}),
			x("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && x(n, { children: [x("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), x("td", {
				class: "n",
				children: x(z, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var W = document.getElementById("page");
await h(navigator.languages, i), W && o(x(function() {
	let e = t.value;
	return e ? x(V, { who: e }, e.agent) : x(y, {});
}, {}), W);
