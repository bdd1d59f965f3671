import { $t as e, D as t, I as n, O as r, P as i, Q as a, R as o, Rt as s, U as c, Ut as l, W as u, Y as d, Zt as f, dn as p, et as m, k as h, ln as g, n as _, on as v, ot as y, un as b, zt as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: i }) {
	let l = e(null), f = v(() => {
		let e = new n(i, {
			store: new a("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (l.value = e.board);
			},
			onUp: () => {
				r(d.peek()?.token ?? ""), e.send({
					op: "follow",
					id: y(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	g(() => {
		f.start();
		let e = [
			u(() => f.heard),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await m("GET", "v1/agents/me", { token: d.peek()?.token ?? "" }).then(() => !0, () => !1) && location.reload();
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
			f.stop();
			for (let t of e) t();
		};
	}, []);
	let p = _.value.unit ?? "", h = t.value?.units.find((e) => e.unit === p)?.title || p;
	return s("main", {
		class: `wall ${c.value ? "" : "lost"}`,
		children: [
			s("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			l.value ? s(M, { board: E(l.value, p) }) : s("p", {
				role: "status",
				children: T("board.waits")
			}),
			s("footer", { children: [
				s(o, {}),
				s("span", { class: "grow" }),
				s("span", { children: h || T("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return s(b, { children: [s(w, {
		board: e,
		trend: {}
	}), s("section", {
		class: "card",
		children: s("table", { children: [s("thead", { children: s("tr", { children: [
			s("th", {
				scope: "col",
				children: T("queues.name")
			}),
			s("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			s("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			s("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), s("tbody", { children: C(e.queues).slice(0, A).map((e) => s(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: n, ready: r } }) {
	let i = S(n);
	return s("tr", {
		class: i.heat,
		children: [
			s("th", {
				scope: "row",
				children: [s("span", {
					class: `tide ${i.heat}`,
					style: { "--t": i.part }
				}), s("span", {
					dir: "auto",
					children: h(e)
				})]
			}),
			s("td", {
				class: "n",
				children: t
			}),
			s("td", {
				class: "n time",
				children: n ? l(i.seconds) : "–"
			}),
			s("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await f(navigator.languages, x), P && p(s(function() {
	let e = d.value;
	return e ? s(j, { who: e }, e.agent) : s(i, {});
}, {}), P);
