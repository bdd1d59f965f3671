import { A as e, Br as t, Cn as n, Cr as r, Er as i, G as a, Hr as o, I as s, K as c, L as l, Mn as u, Nr as d, Rn as f, Vr as p, W as m, Y as h, Yn as g, ar as _, b as v, d as y, et as b, fn as x, ln as S, tr as C, u as w, ut as T, v as E, vn as D, wr as O, xn as k } from "./shared.js";
import { l as A, n as j, t as M, u as N } from "./board.js";
// src/watch/wall/nightly.ts
var P = 4, F = 432e5, I = (e, t) => t.getHours() === P && t.getTime() - e > F;
// src/watch/wall/totals.ts
function L(e) {
	let t = (t) => e.reduce((e, n) => e + n[t], 0), n = (e, t) => t ? e / t : null, r = e.filter((e) => e.service_level_base > 0);
	return {
		offered: t("offered"),
		answered: t("answered"),
		abandoned: t("abandoned"),
		serviceLevel: n(t("answered_in_time"), t("service_level_base")),
		target: w(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var R = (e, t) => e.toLocaleString(r.value, {
	style: "percent",
	minimumFractionDigits: t
});
function z({ queues: e }) {
	let t = L(e), { target: n, asaMs: i } = t, a = b(() => u("GET /v1/statistics/metrics", {}), "").data.value, o = (e) => x("div", {
		"data-metric": e,
		children: [x("dt", { children: N(`today.${e}`) }), x("dd", { children: t[e].toLocaleString(r.value) })]
	});
	return x("section", {
		class: "card today",
		children: [x("h2", { children: [N("today.title"), a?.sample && x("small", { children: N("today.sample") })] }), x("dl", { children: [
			o("offered"),
			o("answered"),
			o("abandoned"),
			x("div", {
				"data-metric": "service_level",
				children: [x("dt", { children: n === null ? N("today.level") : N("today.levelTarget", { target: R(n, 0) }) }), x("dd", { children: x(B, { queues: e }) })]
			}),
			x("div", {
				"data-metric": "asa",
				children: [x("dt", { children: N("today.asa") }), x("dd", { children: i === null ? "–" : m(i / 1e3) })]
			})
		] })]
	});
}
function B({ queues: e }) {
	let { serviceLevel: t, target: n } = L(e), r = y(t, n);
	return x("span", {
		class: `time ${r}`,
		children: [
			r && x(S, {}),
			t === null ? "–" : R(t, 1),
			r && x("span", {
				class: "unseen",
				children: [", ", N("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var V = 8;
function H({ who: n }) {
	let r = i(null);
	t(() => void T(), []);
	let o = d(() => {
		let t = new e(n, {
			store: new g("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (r.value = e.board);
			},
			onConnect: () => {
				k(), t.send({
					op: "follow",
					id: C(),
					what: "board"
				});
			}
		});
		return t;
	}, []);
	t(() => {
		o.start();
		let e = [
			c(() => o.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					I(e, new Date()) && await u("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
	let s = v.value.unit ?? "", f = D.value?.units.find((e) => e.unit === s)?.title || s;
	return x("main", {
		class: `wall ${a.value ? "" : "lost"}`,
		children: [
			x("h1", {
				class: "unseen",
				children: N("wall.title")
			}),
			r.value ? x(U, { board: M(r.value, s) }) : x("p", {
				role: "status",
				children: N("board.waits")
			}),
			x("footer", { children: [
				x(l, {}),
				x("span", { class: "grow" }),
				x("span", { children: f || N("wall.everything") })
			] })
		]
	});
}
function U({ board: e }) {
	let t = e.today?.queues;
	return x(p, { children: [
		x(j, {
			board: e,
			trend: {}
		}),
		t && x(z, { queues: t }),
		x("section", {
			class: "card",
			children: x("table", { children: [x("thead", { children: x("tr", { children: [
				x("th", {
					scope: "col",
					children: N("queues.name")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: N("queues.line")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: N("queues.longest")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: N("queues.room")
				}),
				t && x(p, { children: [x("th", {
					scope: "col",
					class: "n",
					children: N("today.queueOffered")
				}), x("th", {
					scope: "col",
					class: "n",
					children: N("today.queueLevel")
				})] })
			] }) }), x("tbody", { children: A(e.queues).slice(0, V).map((e) => x(W, {
				row: e,
				today: t?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function W({ row: { queue: e, waiting: t, longest_since: r, ready: i }, today: a }) {
	let o = E(r);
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
					children: n(e)
				})]
			}),
			x("td", {
				class: "n",
				children: t
			}),
			x("td", {
				class: "n time",
				children: r ? h(o.seconds) : "–"
			}),
			x("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && x(p, { children: [x("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), x("td", {
				class: "n",
				children: x(B, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var G = document.getElementById("page");
await O(navigator.languages, _), G && o(x(function() {
	let e = f.value;
	return e ? x(H, { who: e }, e.agent) : x(s, {});
}, {}), G);
