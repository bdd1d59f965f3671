import { $t as e, Cr as t, Hn as n, I as r, J as i, Rn as a, S as o, Tr as s, Xt as c, Y as l, Yn as u, an as d, cr as f, d as p, g as m, gr as h, h as g, jn as _, ln as v, lr as y, m as b, p as x, sn as S, sr as C, u as w, vn as T, wn as E, wr as D } from "./shared.js";
import { c as O, m as k, n as A, p as j, t as M } from "./board.js";
// src/watch/wall/nightly.ts
var N = 4, P = 432e5, F = (e, t) => t.getHours() === N && t.getTime() - e > P;
// src/watch/wall/totals.ts
function I(e) {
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
var L = (e, t) => e.toLocaleString(C.value, {
	style: "percent",
	minimumFractionDigits: t
});
function R({ queues: t }) {
	let n = I(t), { target: i, asaMs: a } = n, o = r(() => T("GET /v1/statistics/metrics", {}), "").data.value, s = (t) => e("div", {
		"data-metric": t,
		children: [e("dt", { children: k(`today.${t}`) }), e("dd", { children: n[t].toLocaleString(C.value) })]
	});
	return e("section", {
		class: "card today",
		children: [e("h2", { children: [k("today.title"), o?.sample && e("small", { children: k("today.sample") })] }), e("dl", { children: [
			s("offered"),
			s("answered"),
			s("abandoned"),
			e("div", {
				"data-metric": "service_level",
				children: [e("dt", { children: i === null ? k("today.level") : k("today.levelTarget", { target: L(i, 0) }) }), e("dd", { children: e(z, { queues: t }) })]
			}),
			e("div", {
				"data-metric": "asa",
				children: [e("dt", { children: k("today.asa") }), e("dd", { children: a === null ? "–" : u(Math.round(a / 1e3)) })]
			})
		] })]
	});
}
function z({ queues: t }) {
	let { serviceLevel: n, target: r } = I(t), i = p(n, r);
	return e("span", {
		class: `time ${i}`,
		children: [
			i && e(c, {}),
			n === null ? "–" : L(n, 1),
			i && e("span", {
				class: "unseen",
				children: [", ", k("today.missed")]
			})
		]
	});
}
// src/watch/wall/Wall.tsx
var B = 8;
function V({ who: n }) {
	let r = y(null);
	t(() => void o(), []);
	let s = h(() => {
		let e = new b(n, {
			store: new _("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (r.value = e.board);
			},
			onConnect: () => {
				S(), e.send({
					op: "follow",
					id: a(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	t(() => {
		s.start();
		let e = [
			l(() => s.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					F(e, new Date()) && await T("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
	let c = x.value.unit ?? "", u = d.value?.units.find((e) => e.unit === c)?.title || c;
	return e("main", {
		class: `wall ${i.value ? "" : "lost"}`,
		children: [
			e("h1", {
				class: "unseen",
				children: k("wall.title")
			}),
			r.value ? e(H, { board: M(r.value, c) }) : e("p", {
				role: "status",
				children: k("board.waits")
			}),
			e("footer", { children: [
				e(m, {}),
				e("span", { class: "grow" }),
				e("span", { children: u || k("wall.everything") })
			] })
		]
	});
}
function H({ board: t }) {
	let n = t.today?.queues;
	return e(D, { children: [
		e(A, {
			board: t,
			trend: {}
		}),
		n && e(R, { queues: n }),
		e("section", {
			class: "card",
			children: e("table", { children: [e("thead", { children: e("tr", { children: [
				e("th", {
					scope: "col",
					children: k("queues.name")
				}),
				e("th", {
					scope: "col",
					class: "n",
					children: k("queues.line")
				}),
				e("th", {
					scope: "col",
					class: "n",
					children: k("queues.longest")
				}),
				e("th", {
					scope: "col",
					class: "n",
					children: k("queues.room")
				}),
				n && e(D, { children: [e("th", {
					scope: "col",
					class: "n",
					children: k("today.queueOffered")
				}), e("th", {
					scope: "col",
					class: "n",
					children: k("today.queueLevel")
				})] })
			] }) }), e("tbody", { children: j(t.queues).slice(0, B).map((t) => e(U, {
				row: t,
				today: n?.filter(({ queue: e }) => e === t.queue)
			}, t.queue)) })] })
		})
	] });
}
function U({ row: { queue: t, waiting: n, longest_since: r, ready: i }, today: a }) {
	let o = O(r);
	return e("tr", {
		class: o.heat,
		children: [
			e("th", {
				scope: "row",
				children: [e("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), e("span", {
					dir: "auto",
					children: v(t)
				})]
			}),
			e("td", {
				class: "n",
				children: n
			}),
			e("td", {
				class: "n time",
				children: r ? u(o.seconds) : "–"
			}),
			e("td", {
				class: `n ${n > 0 && i === 0 ? "bad" : ""}`,
				children: i
			}),
			a && e(D, { children: [e("td", {
				class: "n",
				children: a[0]?.offered ?? 0
			}), e("td", {
				class: "n",
				children: e(z, { queues: a })
			})] })
		]
	});
}
// src/watch/wall/main.tsx
var W = document.getElementById("page");
await f(navigator.languages, n), W && s(e(function() {
	let t = E.value;
	return t ? e(V, { who: t }, t.agent) : e(g, {});
}, {}), W);
