import { B as e, Bt as t, D as n, G as r, Ht as i, K as a, Kt as o, L as s, Mt as c, Nt as l, O as u, P as d, Q as f, Y as p, fn as m, k as h, ln as g, mn as _, n as v, nn as y, pn as b, tn as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: i }) {
	let o = y(null), s = g(() => {
		let e = new d(i, {
			store: new l("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (o.value = e.board);
			},
			onConnect: () => {
				u(), e.send({
					op: "follow",
					id: t(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	m(() => {
		s.start();
		let e = [
			a(() => s.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await p("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
	let f = v.value.unit ?? "", h = n.value?.units.find((e) => e.unit === f)?.title || f;
	return c("main", {
		class: `wall ${r.value ? "" : "lost"}`,
		children: [
			c("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			o.value ? c(M, { board: E(o.value, f) }) : c("p", {
				role: "status",
				children: T("board.waits")
			}),
			c("footer", { children: [
				c(e, {}),
				c("span", { class: "grow" }),
				c("span", { children: h || T("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return c(b, { children: [c(w, {
		board: e,
		trend: {}
	}), c("section", {
		class: "card",
		children: c("table", { children: [c("thead", { children: c("tr", { children: [
			c("th", {
				scope: "col",
				children: T("queues.name")
			}),
			c("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			c("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			c("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), c("tbody", { children: C(e.queues).slice(0, A).map((e) => c(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: n, ready: r } }) {
	let i = S(n);
	return c("tr", {
		class: i.heat,
		children: [
			c("th", {
				scope: "row",
				children: [c("span", {
					class: `tide ${i.heat}`,
					style: { "--t": i.part }
				}), c("span", {
					dir: "auto",
					children: h(e)
				})]
			}),
			c("td", {
				class: "n",
				children: t
			}),
			c("td", {
				class: "n time",
				children: n ? o(i.seconds) : "–"
			}),
			c("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await x(navigator.languages, i), P && _(c(function() {
	let e = f.value;
	return e ? c(j, { who: e }, e.agent) : c(s, {});
}, {}), P);
