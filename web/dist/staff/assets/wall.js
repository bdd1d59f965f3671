import { A as e, Bn as t, It as n, Jn as r, Jt as i, Mn as a, Nn as o, Ot as s, Rt as c, S as l, Yn as u, Zt as d, a as f, i as p, jn as m, jt as h, k as g, ln as _, n as v, o as y, pn as b, qn as x, s as S, t as C, tn as w, yn as T, zt as E } from "./shared.js";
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
		target: C(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var I = (e, t) => e.toLocaleString(m.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let t = F(e), { target: n, asaMs: r } = t, a = l(() => i("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => h("div", {
		"data-metric": e,
		children: [h("dt", { children: O(`today.${e}`) }), h("dd", { children: t[e].toLocaleString(m.value) })]
	});
	return h("section", {
		class: "card today",
		children: [h("h2", { children: [O("today.title"), a?.sample && h("small", { children: O("today.sample") })] }), h("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			h("div", {
				"data-metric": "service_level",
				children: [h("dt", { children: n === null ? O("today.level") : O("today.levelTarget", { target: I(n, 0) }) }), h("dd", { children: h(R, { queues: e }) })]
			}),
			h("div", {
				"data-metric": "asa",
				children: [h("dt", { children: O("today.asa") }), h("dd", { children: r === null ? "–" : T(Math.round(r / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), r = v(t, n);
	return h("span", {
		class: `time ${r}`,
		children: [
			r && h(s, {}),
			t === null ? "–" : I(t, 1),
			r && h("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: r }) {
	let a = o(null), s = t(() => {
		let e = new f(r, {
			store: new w("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (a.value = e.board);
			},
			onConnect: () => {
				c(), e.send({
					op: "follow",
					id: _(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	x(() => {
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
	let l = p.value.unit ?? "", u = n.value?.units.find((e) => e.unit === l)?.title || l;
	return h("main", {
		class: `wall ${g.value ? "" : "lost"}`,
		children: [
			h("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			a.value ? h(V, { board: j(a.value, l) }) : h("p", {
				role: "status",
				children: O("board.waits")
			}),
			h("footer", { children: [
				h(S, {}),
				h("span", { class: "grow" }),
				h("span", { children: u || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return h(r, { children: [
		h(k, {
			board: e,
			trend: {}
		}),
		t && h(L, { queues: t }),
		h("section", {
			class: "card",
			children: h("table", { children: [h("thead", { children: h("tr", { children: [
				h("th", {
					scope: "col",
					children: O("queues.name")
				}),
				h("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				h("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				h("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				t && h(r, { children: [h("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), h("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), h("tbody", { children: A(e.queues).slice(0, z).map((e) => h(H, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: t, longest_since: n, ready: i }, today: a }) {
	let o = D(n);
	return h("tr", {
		class: o.heat,
		children: [
			h("th", {
				scope: "row",
				children: [h("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), h("span", {
					dir: "auto",
					children: E(e)
				})]
			}),
			h("td", {
				class: "n",
				children: t
			}),
			h("td", {
				class: "n time",
				children: n ? T(o.seconds) : "–"
			}),
			h("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && h(r, { children: [h("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), h("td", {
				class: "n",
				children: h(R, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await a(navigator.languages, b), U && u(h(function() {
	let e = d.value;
	return e ? h(B, { who: e }, e.agent) : h(y, {});
}, {}), U);
