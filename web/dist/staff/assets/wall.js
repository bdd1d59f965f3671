import { $n as e, C as t, F as n, Ht as r, It as i, Kn as a, Kt as o, Ln as s, Nt as c, P as l, Rn as u, Tn as d, Wt as f, a as p, cn as m, er as h, hn as g, i as _, in as v, n as y, o as b, s as x, t as S, tn as C, tr as w, yn as T, zn as E } from "./shared.js";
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
var I = (e, t) => e.toLocaleString(s.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let n = F(e), { target: r, asaMs: a } = n, o = t(() => C("GET /v1/statistics/metrics", {}), "").data.value, c = (e) => i("div", {
		"data-metric": e,
		children: [i("dt", { children: O(`today.${e}`) }), i("dd", { children: n[e].toLocaleString(s.value) })]
	});
	return i("section", {
		class: "card today",
		children: [i("h2", { children: [O("today.title"), o?.sample && i("small", { children: O("today.sample") })] }), i("dl", { children: [
			c("offered"),
			c("answered"),
			c("abandoned"),
			i("div", {
				"data-metric": "service_level",
				children: [i("dt", { children: r === null ? O("today.level") : O("today.levelTarget", { target: I(r, 0) }) }), i("dd", { children: i(R, { queues: e }) })]
			}),
			i("div", {
				"data-metric": "asa",
				children: [i("dt", { children: O("today.asa") }), i("dd", { children: a === null ? "–" : d(Math.round(a / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), r = y(t, n);
	return i("span", {
		class: `time ${r}`,
		children: [
			r && i(c, {}),
			t === null ? "–" : I(t, 1),
			r && i("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: t }) {
	let o = E(null), s = a(() => {
		let e = new p(t, {
			store: new m("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (o.value = e.board);
			},
			onConnect: () => {
				f(), e.send({
					op: "follow",
					id: g(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	e(() => {
		s.start();
		let e = [
			n(() => s.lastReceivedAt),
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
			s.stop();
			for (let t of e) t();
		};
	}, []);
	let c = _.value.unit ?? "", u = r.value?.units.find((e) => e.unit === c)?.title || c;
	return i("main", {
		class: `wall ${l.value ? "" : "lost"}`,
		children: [
			i("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			o.value ? i(V, { board: j(o.value, c) }) : i("p", {
				role: "status",
				children: O("board.waits")
			}),
			i("footer", { children: [
				i(x, {}),
				i("span", { class: "grow" }),
				i("span", { children: u || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return i(h, { children: [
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
				t && i(h, { children: [i("th", {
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
	let s = D(n);
	return i("tr", {
		class: s.heat,
		children: [
			i("th", {
				scope: "row",
				children: [i("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), i("span", {
					dir: "auto",
					children: o(e)
				})]
			}),
			i("td", {
				class: "n",
				children: t
			}),
			i("td", {
				class: "n time",
				children: n ? d(s.seconds) : "–"
			}),
			i("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			}),
			a && i(h, { children: [i("td", {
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
await u(navigator.languages, T), U && w(i(function() {
	let e = v.value;
	return e ? i(B, { who: e }, e.agent) : i(b, {});
}, {}), U);
