import { A as e, An as t, It as n, Jn as r, Jt as i, Kn as a, Mn as o, Ot as s, Rt as c, S as l, Zt as u, a as d, cn as f, fn as p, i as m, jn as h, jt as g, k as _, n as v, o as y, qn as b, s as x, t as S, tn as C, vn as w, zn as T, zt as E } from "./shared.js";
import { c as D, m as O, n as k, p as A, t as j } from "./board.js";
// src/watch/wall/nightly.ts
var M = 4, N = 432e5, P = (e, t) => t.getHours() === M && t.getTime() - e > N;
// src/watch/wall/totals.ts
function F(e) {
	let t = (t) => e.reduce((e, n) => e + n[t], 0), n = (e, t) => t ? e / t : null, r = e.filter((e) => e.service_level_base > 0);
	return {
		offered: t("offered"),
		answered: t("answered"),
		abandoned: t("abandoned"),
		serviceLevel: n(t("answered_in_time"), t("service_level_base")),
		target: S(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var I = (e, n) => e.toLocaleString(t.value, {
	style: "percent",
	minimumFractionDigits: n
});
function L({ queues: e }) {
	let n = F(e), { target: r, asaMs: a } = n, o = l(() => i("GET /v1/statistics/metrics", {}), "").data.value, s = (e) => g("div", {
		"data-metric": e,
		children: [g("dt", { children: O(`today.${e}`) }), g("dd", { children: n[e].toLocaleString(t.value) })]
	});
	return g("section", {
		class: "card today",
		children: [g("h2", { children: [O("today.title"), o?.sample && g("small", { children: O("today.sample") })] }), g("dl", { children: [
			s("offered"),
			s("answered"),
			s("abandoned"),
			g("div", {
				"data-metric": "service_level",
				children: [g("dt", { children: r === null ? O("today.level") : O("today.levelTarget", { target: I(r, 0) }) }), g("dd", { children: g(R, { queues: e }) })]
			}),
			g("div", {
				"data-metric": "asa",
				children: [g("dt", { children: O("today.asa") }), g("dd", { children: a === null ? "–" : w(Math.round(a / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), r = v(t, n);
	return g("span", {
		class: `time ${r}`,
		children: [
			r && g(s, {}),
			t === null ? "–" : I(t, 1),
			r && g("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: t }) {
	let r = o(null), s = T(() => {
		let e = new d(t, {
			store: new C("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (r.value = e.board);
			},
			onConnect: () => {
				c(), e.send({
					op: "follow",
					id: f(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	a(() => {
		s.start();
		let t = [
			e(() => s.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					P(e, new Date()) && await i("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			s.stop();
			for (let e of t) e();
		};
	}, []);
	let l = m.value.unit ?? "", u = n.value?.units.find((e) => e.unit === l)?.title || l;
	return g("main", {
		class: `wall ${_.value ? "" : "lost"}`,
		children: [
			g("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			r.value ? g(V, { board: j(r.value, l) }) : g("p", {
				role: "status",
				children: O("board.waits")
			}),
			g("footer", { children: [
				g(x, {}),
				g("span", { class: "grow" }),
				g("span", { children: u || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return g(b, { children: [
		g(k, {
			board: e,
			trend: {}
		}),
		t && g(L, { queues: t }),
		g("section", {
			class: "card",
			children: g("table", { children: [g("thead", { children: g("tr", { children: [
				g("th", {
					scope: "col",
					children: O("queues.name")
				}),
				g("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				g("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				g("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				t && g(b, { children: [g("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), g("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), g("tbody", { children: A(e.queues).slice(0, z).map((e) => g(H, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: t, longest_since: n, ready: r }, today: i }) {
	let a = D(n);
	return g("tr", {
		class: a.heat,
		children: [
			g("th", {
				scope: "row",
				children: [g("span", {
					class: `tide ${a.heat}`,
					style: { "--t": a.part }
				}), g("span", {
					dir: "auto",
					children: E(e)
				})]
			}),
			g("td", {
				class: "n",
				children: t
			}),
			g("td", {
				class: "n time",
				children: n ? w(a.seconds) : "–"
			}),
			g("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			}),
			i && g(b, { children: [g("td", {
				class: "n",
				children: i[0]?.offered ?? 0
			}), g("td", {
				class: "n",
				children: g(R, { queues: i })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await h(navigator.languages, p), U && r(g(function() {
	let e = u.value;
	return e ? g(B, { who: e }, e.agent) : g(y, {});
}, {}), U);
