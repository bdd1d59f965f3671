import { Bn as e, Cr as t, In as n, Jt as r, K as i, P as a, Sn as o, Sr as s, Zt as c, an as l, ar as u, d, g as f, gn as p, h as m, kn as h, m as g, mr as _, or as v, p as y, q as b, qn as x, rn as S, sn as C, sr as w, u as T, xr as E } from "./shared.js";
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
var I = (e, t) => e.toLocaleString(u.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let t = F(e), { target: n, asaMs: r } = t, i = a(() => p("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => c("div", {
		"data-metric": e,
		children: [c("dt", { children: O(`today.${e}`) }), c("dd", { children: t[e].toLocaleString(u.value) })]
	});
	return c("section", {
		class: "card today",
		children: [c("h2", { children: [O("today.title"), i?.sample && c("small", { children: O("today.sample") })] }), c("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			c("div", {
				"data-metric": "service_level",
				children: [c("dt", { children: n === null ? O("today.level") : O("today.levelTarget", { target: I(n, 0) }) }), c("dd", { children: c(R, { queues: e }) })]
			}),
			c("div", {
				"data-metric": "asa",
				children: [c("dt", { children: O("today.asa") }), c("dd", { children: r === null ? "–" : x(Math.round(r / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), i = d(t, n);
	return c("span", {
		class: `time ${i}`,
		children: [
			i && c(r, {}),
			t === null ? "–" : I(t, 1),
			i && c("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: e }) {
	let t = w(null), r = _(() => {
		let r = new g(e, {
			store: new h("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (t.value = e.board);
			},
			onConnect: () => {
				l(), r.send({
					op: "follow",
					id: n(),
					what: "board"
				});
			}
		});
		return r;
	}, []);
	E(() => {
		r.start();
		let e = [
			b(() => r.lastReceivedAt),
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
			r.stop();
			for (let t of e) t();
		};
	}, []);
	let a = y.value.unit ?? "", o = S.value?.units.find((e) => e.unit === a)?.title || a;
	return c("main", {
		class: `wall ${i.value ? "" : "lost"}`,
		children: [
			c("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			t.value ? c(V, { board: j(t.value, a) }) : c("p", {
				role: "status",
				children: O("board.waits")
			}),
			c("footer", { children: [
				c(f, {}),
				c("span", { class: "grow" }),
				c("span", { children: o || O("wall.everything") })
			] })
		]
	});
}
function V({ board: e }) {
	let t = e.today?.queues;
	return c(s, { children: [
		c(k, {
			board: e,
			trend: {}
		}),
		t && c(L, { queues: t }),
		c("section", {
			class: "card",
			children: c("table", { children: [c("thead", { children: c("tr", { children: [
				c("th", {
					scope: "col",
					children: O("queues.name")
				}),
				c("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				c("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				c("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				t && c(s, { children: [c("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), c("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), c("tbody", { children: A(e.queues).slice(0, z).map((e) => c(H, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: e, waiting: t, longest_since: n, ready: r }, today: i }) {
	let a = D(n);
	return c("tr", {
		class: a.heat,
		children: [
			c("th", {
				scope: "row",
				children: [c("span", {
					class: `tide ${a.heat}`,
					style: { "--t": a.part }
				}), c("span", {
					dir: "auto",
					children: C(e)
				})]
			}),
			c("td", {
				class: "n",
				children: t
			}),
			c("td", {
				class: "n time",
				children: n ? x(a.seconds) : "–"
			}),
			c("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			}),
			i && c(s, { children: [c("td", {
				class: "n",
				children: i[0]?.offered ?? 0
			}), c("td", {
				class: "n",
				children: c(R, { queues: i })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await v(navigator.languages, e), U && t(c(function() {
	let e = o.value;
	return e ? c(B, { who: e }, e.agent) : c(m, {});
}, {}), U);
