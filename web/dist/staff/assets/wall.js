import { Bn as e, Ct as t, E as n, En as r, Et as i, Hn as a, Kt as o, Nn as s, Nt as c, Pt as l, S as u, T as d, Tn as f, Ut as p, Vn as m, Xt as h, a as g, i as _, jt as v, n as y, o as b, pn as x, rn as S, s as C, sn as w, t as T, wn as E } from "./shared.js";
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
var I = (e, t) => e.toLocaleString(E.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let t = F(e), { target: n, asaMs: r } = t, a = u(() => p("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => i("div", {
		"data-metric": e,
		children: [i("dt", { children: O(`today.${e}`) }), i("dd", { children: t[e].toLocaleString(E.value) })]
	});
	return i("section", {
		class: "card today",
		children: [i("h2", { children: [O("today.title"), a?.sample && i("small", { children: O("today.sample") })] }), i("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			i("div", {
				"data-metric": "service_level",
				children: [i("dt", { children: n === null ? O("today.level") : O("today.levelTarget", { target: I(n, 0) }) }), i("dd", { children: i(R, { queues: e }) })]
			}),
			i("div", {
				"data-metric": "asa",
				children: [i("dt", { children: O("today.asa") }), i("dd", { children: r === null ? "–" : x(Math.round(r / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: n, target: r } = F(e), a = y(n, r);
	return i("span", {
		class: `time ${a}`,
		children: [
			a && i(t, {}),
			n === null ? "–" : I(n, 1),
			a && i("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: t }) {
	let a = r(null), o = s(() => {
		let e = new g(t, {
			store: new h("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (a.value = e.board);
			},
			onConnect: () => {
				c(), e.send({
					op: "follow",
					id: S(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	e(() => {
		o.start();
		let e = [
			n(() => o.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					P(e, new Date()) && await p("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			for (let t of e) t();
		};
	}, []);
	let l = _.value.unit ?? "", u = v.value?.units.find((e) => e.unit === l)?.title || l;
	return i("main", {
		class: `wall ${d.value ? "" : "lost"}`,
		children: [
			i("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			a.value ? i(V, { board: j(a.value, l) }) : i("p", {
				role: "status",
				children: O("board.waits")
			}),
			i("footer", { children: [
				i(C, {}),
				i("span", { class: "grow" }),
				i("span", { children: u || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return i(m, { children: [
		i(k, {
			board: e,
			trend: {}
		}),
		t && i(L, { queues: t }),
		i("section", {
			class: "card",
			children: i("table", { children: [i("thead", { children: i("tr", { children: [
				i("th", {
					scope: "col",
					children: O("queues.name")
				}),
				i("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				i("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				i("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				t && i(m, { children: [i("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), i("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), i("tbody", { children: A(e.queues).slice(0, z).map((e) => i(H, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: t, longest_since: n, ready: r }, today: a }) {
	let o = D(n);
	return i("tr", {
		class: o.heat,
		children: [
			i("th", {
				scope: "row",
				children: [i("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), i("span", {
					dir: "auto",
					children: l(e)
				})]
			}),
			i("td", {
				class: "n",
				children: t
			}),
			i("td", {
				class: "n time",
				children: n ? x(o.seconds) : "–"
			}),
			i("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			}),
			a && i(m, { children: [i("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), i("td", {
				class: "n",
				children: i(R, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await f(navigator.languages, w), U && a(i(function() {
	let e = o.value;
	return e ? i(B, { who: e }, e.agent) : i(b, {});
}, {}), U);
