import { A as e, An as t, At as n, Dt as r, Ft as i, Gn as a, Kn as o, Lt as s, Rn as c, Rt as l, S as u, Xt as d, a as f, cn as p, en as m, fn as h, i as g, jn as _, k as v, kn as y, n as b, o as x, qn as S, qt as C, s as w, t as T, vn as E } from "./shared.js";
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
		target: T(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var I = (e, t) => e.toLocaleString(y.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let t = F(e), { target: r, asaMs: i } = t, a = u(() => C("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => n("div", {
		"data-metric": e,
		children: [n("dt", { children: O(`today.${e}`) }), n("dd", { children: t[e].toLocaleString(y.value) })]
	});
	return n("section", {
		class: "card today",
		children: [n("h2", { children: [O("today.title"), a?.sample && n("small", { children: O("today.sample") })] }), n("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			n("div", {
				"data-metric": "service_level",
				children: [n("dt", { children: r === null ? O("today.level") : O("today.levelTarget", { target: I(r, 0) }) }), n("dd", { children: n(R, { queues: e }) })]
			}),
			n("div", {
				"data-metric": "asa",
				children: [n("dt", { children: O("today.asa") }), n("dd", { children: i === null ? "–" : E(Math.round(i / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: i } = F(e), a = b(t, i);
	return n("span", {
		class: `time ${a}`,
		children: [
			a && n(r, {}),
			t === null ? "–" : I(t, 1),
			a && n("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: t }) {
	let r = _(null), o = c(() => {
		let e = new f(t, {
			store: new m("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (r.value = e.board);
			},
			onConnect: () => {
				s(), e.send({
					op: "follow",
					id: p(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	a(() => {
		o.start();
		let t = [
			e(() => o.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					P(e, new Date()) && await C("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			o.stop();
			for (let e of t) e();
		};
	}, []);
	let l = g.value.unit ?? "", u = i.value?.units.find((e) => e.unit === l)?.title || l;
	return n("main", {
		class: `wall ${v.value ? "" : "lost"}`,
		children: [
			n("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			r.value ? n(V, { board: j(r.value, l) }) : n("p", {
				role: "status",
				children: O("board.waits")
			}),
			n("footer", { children: [
				n(w, {}),
				n("span", { class: "grow" }),
				n("span", { children: u || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return n(o, { children: [
		n(k, {
			board: e,
			trend: {}
		}),
		t && n(L, { queues: t }),
		n("section", {
			class: "card",
			children: n("table", { children: [n("thead", { children: n("tr", { children: [
				n("th", {
					scope: "col",
					children: O("queues.name")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				t && n(o, { children: [n("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), n("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), n("tbody", { children: A(e.queues).slice(0, z).map((e) => n(H, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: t, longest_since: r, ready: i }, today: a }) {
	let s = D(r);
	return n("tr", {
		class: s.heat,
		children: [
			n("th", {
				scope: "row",
				children: [n("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), n("span", {
					dir: "auto",
					children: l(e)
				})]
			}),
			n("td", {
				class: "n",
				children: t
			}),
			n("td", {
				class: "n time",
				children: r ? E(s.seconds) : "–"
			}),
			n("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && n(o, { children: [n("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), n("td", {
				class: "n",
				children: n(R, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await t(navigator.languages, h), U && S(n(function() {
	let e = d.value;
	return e ? n(B, { who: e }, e.agent) : n(x, {});
}, {}), U);
