import { At as e, Bn as t, Cn as n, Gt as r, Ht as i, Mn as a, Mt as o, Nt as s, St as c, T as l, Tn as u, Tt as d, Vn as f, Yt as p, a as m, fn as h, i as g, n as _, nn as v, o as y, on as b, s as x, t as S, w as C, wn as w, x as T, zn as E } from "./shared.js";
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
var I = (e, t) => e.toLocaleString(n.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let t = F(e), { target: r, asaMs: a } = t, o = T(() => i("GET /v1/statistics/metrics", {}), "").data.value, s = (e) => d("div", {
		"data-metric": e,
		children: [d("dt", { children: O(`today.${e}`) }), d("dd", { children: t[e].toLocaleString(n.value) })]
	});
	return d("section", {
		class: "card today",
		children: [d("h2", { children: [O("today.title"), o?.sample && d("small", { children: O("today.sample") })] }), d("dl", { children: [
			s("offered"),
			s("answered"),
			s("abandoned"),
			d("div", {
				"data-metric": "service_level",
				children: [d("dt", { children: r === null ? O("today.level") : O("today.levelTarget", { target: I(r, 0) }) }), d("dd", { children: d(R, { queues: e }) })]
			}),
			d("div", {
				"data-metric": "asa",
				children: [d("dt", { children: O("today.asa") }), d("dd", { children: a === null ? "–" : h(Math.round(a / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), r = _(t, n);
	return d("span", {
		class: `time ${r}`,
		children: [
			r && d(c, {}),
			t === null ? "–" : I(t, 1),
			r && d("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: t }) {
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
	E(() => {
		r.start();
		let e = [
			l(() => r.lastReceivedAt),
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
				children: O("wall.title")
			}),
			n.value ? d(V, { board: j(n.value, s) }) : d("p", {
				role: "status",
				children: O("board.waits")
			}),
			d("footer", { children: [
				d(x, {}),
				d("span", { class: "grow" }),
				d("span", { children: c || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let n = e.today?.queues;
	return d(t, { children: [
		d(k, {
			board: e,
			trend: {}
		}),
		n && d(L, { queues: n }),
		d("section", {
			class: "card",
			children: d("table", { children: [d("thead", { children: d("tr", { children: [
				d("th", {
					scope: "col",
					children: O("queues.name")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				n && d(t, { children: [d("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), d("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), d("tbody", { children: A(e.queues).slice(0, z).map((e) => d(H, {
				row: e,
				today: n?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: n, longest_since: r, ready: i }, today: a }) {
	let o = D(r);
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
				children: d(R, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await w(navigator.languages, b), U && f(d(function() {
	let e = r.value;
	return e ? d(B, { who: e }, e.agent) : d(y, {});
}, {}), U);
