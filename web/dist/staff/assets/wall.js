import { $n as e, C as t, F as n, Gn as r, Gt as i, In as a, It as o, Ln as s, Nt as c, P as l, Qn as u, Rn as d, Ut as f, Vt as p, a as m, en as h, er as g, i as _, mn as v, n as y, o as b, rn as x, s as S, sn as C, t as w, vn as T, wn as E } from "./shared.js";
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
		target: w(r.map((e) => e.service_level_target / 100)),
		asaMs: n(t("answered_wait_ms"), t("answered"))
	};
}
// src/watch/wall/Today.tsx
var I = (e, t) => e.toLocaleString(a.value, {
	style: "percent",
	minimumFractionDigits: t
});
function L({ queues: e }) {
	let n = F(e), { target: r, asaMs: i } = n, s = t(() => h("GET /v1/statistics/metrics", {}), "").data.value, c = (e) => o("div", {
		"data-metric": e,
		children: [o("dt", { children: O(`today.${e}`) }), o("dd", { children: n[e].toLocaleString(a.value) })]
	});
	return o("section", {
		class: "card today",
		children: [o("h2", { children: [O("today.title"), s?.sample && o("small", { children: O("today.sample") })] }), o("dl", { children: [
			c("offered"),
			c("answered"),
			c("abandoned"),
			o("div", {
				"data-metric": "service_level",
				children: [o("dt", { children: r === null ? O("today.level") : O("today.levelTarget", { target: I(r, 0) }) }), o("dd", { children: o(R, { queues: e }) })]
			}),
			o("div", {
				"data-metric": "asa",
				children: [o("dt", { children: O("today.asa") }), o("dd", { children: i === null ? "–" : E(Math.round(i / 1e3)) })]
			})
		] })]
	});
}
function R({ queues: e }) {
	let { serviceLevel: t, target: n } = F(e), r = y(t, n);
	return o("span", {
		class: `time ${r}`,
		children: [
			r && o(c, {}),
			t === null ? "–" : I(t, 1),
			r && o("span", {
				class: "unseen",
				children: [", ", O("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var z = 8;
function B({ who: e }) {
	let t = d(null), i = r(() => {
		let n = new m(e, {
			store: new C("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (t.value = e.board);
			},
			onConnect: () => {
				f(), n.send({
					op: "follow",
					id: v(),
					what: "board"
				});
			}
		});
		return n;
	}, []);
	u(() => {
		i.start();
		let e = [
			n(() => i.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					P(e, new Date()) && await h("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			i.stop();
			for (let t of e) t();
		};
	}, []);
	let a = _.value.unit ?? "", s = p.value?.units.find((e) => e.unit === a)?.title || a;
	return o("main", {
		class: `wall ${l.value ? "" : "lost"}`,
		children: [
			o("h1", {
				class: "unseen",
				children: O("wall.title")
			}),
			t.value ? o(V, { board: j(t.value, a) }) : o("p", {
				role: "status",
				children: O("board.waits")
			}),
			o("footer", { children: [
				o(S, {}),
				o("span", { class: "grow" }),
				o("span", { children: s || O("wall.everything") })
			] })
		]
	});
}
function V({ board: t }) {
	let n = t.today?.queues;
	return o(e, { children: [
		o(k, {
			board: t,
			trend: {}
		}),
		n && o(L, { queues: n }),
		o("section", {
			class: "card",
			children: o("table", { children: [o("thead", { children: o("tr", { children: [
				o("th", {
					scope: "col",
					children: O("queues.name")
				}),
				o("th", {
					scope: "col",
					class: "n",
					children: O("queues.line")
				}),
				o("th", {
					scope: "col",
					class: "n",
					children: O("queues.longest")
				}),
				o("th", {
					scope: "col",
					class: "n",
					children: O("queues.room")
				}),
				n && o(e, { children: [o("th", {
					scope: "col",
					class: "n",
					children: O("today.queueOffered")
				}), o("th", {
					scope: "col",
					class: "n",
					children: O("today.queueLevel")
				})] })
			] }) }), o("tbody", { children: A(t.queues).slice(0, z).map((e) => o(H, {
				row: e,
				today: n?.filter(({ queue: t }) => t === e.queue)
			}, e.queue)) })] })
		})
	] });
}
function H({ row: { queue: t, waiting: n, longest_since: r, ready: a }, today: s }) {
	let c = D(r);
	return o("tr", {
		class: c.heat,
		children: [
			o("th", {
				scope: "row",
				children: [o("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), o("span", {
					dir: "auto",
					children: i(t)
				})]
			}),
			o("td", {
				class: "n",
				children: n
			}),
			o("td", {
				class: "n time",
				children: r ? E(c.seconds) : "–"
			}),
			o("td", {
				class: `n ${n > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			s && o(e, { children: [o("td", {
				class: "n",
				children: s[0]?.offered ?? 0
			}), o("td", {
				class: "n",
				children: o(R, { queues: s })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var U = document.getElementById("page");
await s(navigator.languages, T), U && g(o(function() {
	let e = x.value;
	return e ? o(B, { who: e }, e.agent) : o(b, {});
}, {}), U);
