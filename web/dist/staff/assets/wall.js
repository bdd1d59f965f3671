import { At as e, Bn as t, Cn as n, Gt as r, Ht as i, Mn as a, Mt as o, Nt as s, St as c, T as l, Tn as u, Tt as d, Vn as f, Yt as p, a as m, fn as h, i as g, n as _, nn as v, o as y, on as b, s as x, t as S, w as C, wn as w, zn as T } from "./shared.js";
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
		target: S(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var F = (e, t) => e.toLocaleString(n.value, {
	style: "percent",
	minimumFractionDigits: t
});
function I({ queues: e }) {
	let t = P(e), { target: r, asaMs: i } = t, a = (e) => d("div", {
		"data-metric": e,
		children: [d("dt", { children: D(`today.${e}`) }), d("dd", { children: t[e].toLocaleString(n.value) })]
	});
	return d("section", {
		class: "card today",
		children: [d("h2", { children: D("today.title") }), d("dl", { children: [
			a("offered"),
			a("answered"),
			a("abandoned"),
			d("div", {
				"data-metric": "service_level",
				children: [d("dt", { children: r === null ? D("today.level") : D("today.levelTarget", { target: F(r, 0) }) }), d("dd", { children: d(L, { queues: e }) })]
			}),
			d("div", {
				"data-metric": "asa",
				children: [d("dt", { children: D("today.asa") }), d("dd", { children: i === null ? "–" : h(Math.round(i / 1e3)) })]
			})
		] })]
	});
}
function L({ queues: e }) {
	let { serviceLevel: t, target: n } = P(e), r = _(t, n);
	return d("span", {
		class: `time ${r}`,
		children: [
			r && d(c, {}),
			t === null ? "–" : F(t, 1),
			r && d("span", {
				class: "unseen",
				children: [", ", D("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var R = 8;
function z({ who: t }) {
	let n = u(null), r = a(() => {
		let e = new m(t, {
			store: new p("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (n.value = e.board);
			},
			onConnect: () => {
				o(), e.send({
					op: "follow",
					id: v(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	T(() => {
		r.start();
		let e = [
			l(() => r.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					N(e, new Date()) && await i("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
	let s = g.value.unit ?? "", c = e.value?.units.find((e) => e.unit === s)?.title || s;
	return d("main", {
		class: `wall ${C.value ? "" : "lost"}`,
		children: [
			d("h1", {
				class: "unseen",
				children: D("wall.title")
			}),
			n.value ? d(B, { board: A(n.value, s) }) : d("p", {
				role: "status",
				children: D("board.waits")
			}),
			d("footer", { children: [
				d(x, {}),
				d("span", { class: "grow" }),
				d("span", { children: c || D("wall.everything") })
			] })
		]
	});
}
function B({ board: e }) {
	let n = e.today?.queues;
	return d(t, { children: [
		d(O, {
			board: e,
			trend: {}
		}),
		n && d(I, { queues: n }),
		d("section", {
			class: "card",
			children: d("table", { children: [d("thead", { children: d("tr", { children: [
				d("th", {
					scope: "col",
					children: D("queues.name")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: D("queues.line")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: D("queues.longest")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: D("queues.room")
				}),
				n && d(t, { children: [d("th", {
					scope: "col",
					class: "n",
					children: D("today.queueOffered")
				}), d("th", {
					scope: "col",
					class: "n",
					children: D("today.queueLevel")
				})] })
			] }) }), d("tbody", { children: k(e.queues).slice(0, R).map((e) => d(V, {
				row: e,
				today: n?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function V({ row: { queue: e, waiting: n, longest_since: r, ready: i }, today: a }) {
	let o = E(r);
	return d("tr", {
		class: o.heat,
		children: [
			d("th", {
				scope: "row",
				children: [d("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), d("span", {
					dir: "auto",
					children: s(e)
				})]
			}),
			d("td", {
				class: "n",
				children: n
			}),
			d("td", {
				class: "n time",
				children: r ? h(o.seconds) : "–"
			}),
			d("td", {
				class: `n ${n > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && d(t, { children: [d("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), d("td", {
				class: "n",
				children: d(L, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var H = document.getElementById("page");
await w(navigator.languages, b), H && f(d(function() {
	let e = r.value;
	return e ? d(z, { who: e }, e.agent) : d(y, {});
}, {}), H);
