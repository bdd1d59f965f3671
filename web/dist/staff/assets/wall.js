import { $ as e, Bt as t, D as n, G as r, L as i, O as a, P as o, Qt as s, W as c, Wt as l, X as u, dn as d, en as f, fn as p, k as m, n as h, sn as g, st as _, tt as v, un as y, z as b, zt as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: t }) {
	let o = f(null), s = g(() => {
		let n = new i(t, {
			store: new e("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (o.value = e.board);
			},
			onUp: () => {
				a(u.peek()?.token ?? ""), n.send({
					op: "follow",
					id: _(),
					what: "board"
				});
			}
		});
		return n;
	}, []);
	y(() => {
		s.start();
		let e = [
			r(() => s.heard),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await v("GET", "v1/agents/me", { token: u.peek()?.token ?? "" }).then(() => !0, () => !1) && location.reload();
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
	let l = h.value.unit ?? "", d = n.value?.units.find((e) => e.unit === l)?.title || l;
	return x("main", {
		class: `wall ${c.value ? "" : "lost"}`,
		children: [
			x("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			o.value ? x(M, { board: E(o.value, l) }) : x("p", {
				role: "status",
				children: T("board.waits")
			}),
			x("footer", { children: [
				x(b, {}),
				x("span", { class: "grow" }),
				x("span", { children: d || T("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return x(d, { children: [x(w, {
		board: e,
		trend: {}
	}), x("section", {
		class: "card",
		children: x("table", { children: [x("thead", { children: x("tr", { children: [
			x("th", {
				scope: "col",
				children: T("queues.name")
			}),
			x("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			x("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			x("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), x("tbody", { children: C(e.queues).slice(0, A).map((e) => x(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: n, ready: r } }) {
	let i = S(n);
	return x("tr", {
		class: i.heat,
		children: [
			x("th", {
				scope: "row",
				children: [x("span", {
					class: `tide ${i.heat}`,
					style: { "--t": i.part }
				}), x("span", {
					dir: "auto",
					children: m(e)
				})]
			}),
			x("td", {
				class: "n",
				children: t
			}),
			x("td", {
				class: "n time",
				children: n ? l(i.seconds) : "–"
			}),
			x("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await s(navigator.languages, t), P && p(x(function() {
	let e = u.value;
	return e ? x(j, { who: e }, e.agent) : x(o, {});
}, {}), P);
