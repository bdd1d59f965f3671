import { $ as e, At as t, C as n, Ft as r, Gt as i, J as a, K as o, N as s, Qt as c, R as l, S as u, U as d, Ut as f, j as p, jt as m, k as h, n as g, nn as _, rn as v, tn as y, w as b, z as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: r }) {
	let f = i(null), m = c(() => {
		let t = new p(r, {
			store: new o("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (f.value = e.board);
			},
			onUp: () => {
				n(d.peek()?.token ?? ""), t.send({
					op: "follow",
					id: e(),
					what: "board"
				});
			}
		});
		return t;
	}, []);
	y(() => {
		m.start();
		let e = [
			x(() => m.heard),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await a("GET", "v1/agents/me", { token: d.peek()?.token ?? "" }).then(() => !0, () => !1) && location.reload();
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
			m.stop();
			for (let t of e) t();
		};
	}, []);
	let h = g.value.unit ?? "", _ = u.value?.units.find((e) => e.unit === h)?.title || h;
	return t("main", {
		class: `wall ${l.value ? "" : "lost"}`,
		children: [
			t("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			f.value ? t(M, { board: E(f.value, h) }) : t("p", {
				role: "status",
				children: T("board.waits")
			}),
			t("footer", { children: [
				t(s, {}),
				t("span", { class: "grow" }),
				t("span", { children: _ || T("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return t(_, { children: [t(w, {
		board: e,
		trend: {}
	}), t("section", {
		class: "card",
		children: t("table", { children: [t("thead", { children: t("tr", { children: [
			t("th", {
				scope: "col",
				children: T("queues.name")
			}),
			t("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			t("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			t("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), t("tbody", { children: C(e.queues).slice(0, A).map((e) => t(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: n, longest_since: i, ready: a } }) {
	let o = S(i);
	return t("tr", {
		class: o.heat,
		children: [
			t("th", {
				scope: "row",
				children: [t("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), t("span", {
					dir: "auto",
					children: b(e)
				})]
			}),
			t("td", {
				class: "n",
				children: n
			}),
			t("td", {
				class: "n time",
				children: i ? r(o.seconds) : "–"
			}),
			t("td", {
				class: `n ${n > 0 && a === 0 ? "bad" : ""}`,
				children: a
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await f(navigator.languages, m), P && v(t(function() {
	let e = d.value;
	return e ? t(j, { who: e }, e.agent) : t(h, {});
}, {}), P);
