import { Bn as e, Cn as t, Jt as n, Mt as r, Rn as i, Sn as a, T as o, Vt as s, Wt as c, a as l, an as u, dn as d, i as f, jn as p, jt as m, kt as h, n as g, o as _, s as v, t as y, tn as b, w as x, wn as S, wt as C, xt as w, zn as T } from "./shared.js";
import { c as E, m as D, n as O, p as k, t as A } from "./board.js";
// src/watch/wall/nightly.ts
var j = 4, M = 432e5, N = (e, t) => t.getHours() === j && t.getTime() - e > M;
// src/watch/wall/totals.ts
function P(e) {
	let t = (t) => e.reduce((e, n) => e + n[t], 0), n = (e, t) => t ? e / t : null, r = e.filter((e) => e.service_level_base > 0);
	return {
		offered: t("offered"),
		answered: t("answered"),
		abandoned: t("abandoned"),
		serviceLevel: n(t("answered_in_time"), t("service_level_base")),
		target: y(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var F = (e, t) => e.toLocaleString(a.value, {
	style: "percent",
	minimumFractionDigits: t
});
function I({ queues: e }) {
	let t = P(e), { target: n, asaMs: r } = t, i = (e) => C("div", {
		"data-metric": e,
		children: [C("dt", { children: D(`today.${e}`) }), C("dd", { children: t[e].toLocaleString(a.value) })]
	});
	return C("section", {
		class: "card today",
		children: [C("h2", { children: D("today.title") }), C("dl", { children: [
			i("offered"),
			i("answered"),
			i("abandoned"),
			C("div", {
				"data-metric": "service_level",
				children: [C("dt", { children: n === null ? D("today.level") : D("today.levelTarget", { target: F(n, 0) }) }), C("dd", { children: C(L, { queues: e }) })]
			}),
			C("div", {
				"data-metric": "asa",
				children: [C("dt", { children: D("today.asa") }), C("dd", { children: r === null ? "–" : d(Math.round(r / 1e3)) })]
			})
		] })]
	});
}
function L({ queues: e }) {
	let { serviceLevel: t, target: n } = P(e), r = g(t, n);
	return C("span", {
		class: `time ${r}`,
		children: [
			r && C(w, {}),
			t === null ? "–" : F(t, 1),
			r && C("span", {
				class: "unseen",
				children: [", ", D("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var R = 8;
function z({ who: e }) {
	let t = S(null), r = p(() => {
		let r = new l(e, {
			store: new n("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (t.value = e.board);
			},
			onConnect: () => {
				m(), r.send({
					op: "follow",
					id: b(),
					what: "board"
				});
			}
		});
		return r;
	}, []);
	i(() => {
		r.start();
		let e = [
			o(() => r.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					N(e, new Date()) && await s("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			r.stop();
			for (let t of e) t();
		};
	}, []);
	let a = f.value.unit ?? "", c = h.value?.units.find((e) => e.unit === a)?.title || a;
	return C("main", {
		class: `wall ${x.value ? "" : "lost"}`,
		children: [
			C("h1", {
				class: "unseen",
				children: D("wall.title")
			}),
			t.value ? C(B, { board: A(t.value, a) }) : C("p", {
				role: "status",
				children: D("board.waits")
			}),
			C("footer", { children: [
				C(v, {}),
				C("span", { class: "grow" }),
				C("span", { children: c || D("wall.everything") })
			] })
		]
	});
}
function B({ board: e }) {
	let t = e.today?.queues;
	return C(T, { children: [
		C(O, {
			board: e,
			trend: {}
		}),
		t && C(I, { queues: t }),
		C("section", {
			class: "card",
			children: C("table", { children: [C("thead", { children: C("tr", { children: [
				C("th", {
					scope: "col",
					children: D("queues.name")
				}),
				C("th", {
					scope: "col",
					class: "n",
					children: D("queues.line")
				}),
				C("th", {
					scope: "col",
					class: "n",
					children: D("queues.longest")
				}),
				C("th", {
					scope: "col",
					class: "n",
					children: D("queues.room")
				}),
				t && C(T, { children: [C("th", {
					scope: "col",
					class: "n",
					children: D("today.queueOffered")
				}), C("th", {
					scope: "col",
					class: "n",
					children: D("today.queueLevel")
				})] })
			] }) }), C("tbody", { children: k(e.queues).slice(0, R).map((e) => C(V, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function V({ row: { queue: e, waiting: t, longest_since: n, ready: i }, today: a }) {
	let o = E(n);
	return C("tr", {
		class: o.heat,
		children: [
			C("th", {
				scope: "row",
				children: [C("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), C("span", {
					dir: "auto",
					children: r(e)
				})]
			}),
			C("td", {
				class: "n",
				children: t
			}),
			C("td", {
				class: "n time",
				children: n ? d(o.seconds) : "–"
			}),
			C("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && C(T, { children: [C("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), C("td", {
				class: "n",
				children: C(L, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var H = document.getElementById("page");
await t(navigator.languages, u), H && e(C(function() {
	let e = c.value;
	return e ? C(z, { who: e }, e.agent) : C(_, {});
}, {}), H);
