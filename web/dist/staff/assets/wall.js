import { An as e, En as t, In as n, Jn as r, X as i, Xt as a, Y as o, a as s, cr as c, fn as l, hn as u, i as d, in as f, n as p, o as m, or as h, qn as g, rn as _, sr as v, tn as y, tr as b, yn as x } from "./shared.js";
import { c as S, m as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: e }) {
	let n = r(null), s = b(() => {
		let r = new d(e, {
			store: new x("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (n.value = e.board);
			},
			onConnect: () => {
				_(), r.send({
					op: "follow",
					id: t(),
					what: "board"
				});
			}
		});
		return r;
	}, []);
	h(() => {
		s.start();
		let e = [
			i(() => s.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await l("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
	let c = p.value.unit ?? "", u = y.value?.units.find((e) => e.unit === c)?.title || c;
	return a("main", {
		class: `wall ${o.value ? "" : "lost"}`,
		children: [
			a("h1", {
				class: "unseen",
				children: C("wall.title")
			}),
			n.value ? a(M, { board: E(n.value, c) }) : a("p", {
				role: "status",
				children: C("board.waits")
			}),
			a("footer", { children: [
				a(m, {}),
				a("span", { class: "grow" }),
				a("span", { children: u || C("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return a(v, { children: [a(w, {
		board: e,
		trend: {}
	}), a("section", {
		class: "card",
		children: a("table", { children: [a("thead", { children: a("tr", { children: [
			a("th", {
				scope: "col",
				children: C("queues.name")
			}),
			a("th", {
				scope: "col",
				class: "n",
				children: C("queues.line")
			}),
			a("th", {
				scope: "col",
				class: "n",
				children: C("queues.longest")
			}),
			a("th", {
				scope: "col",
				class: "n",
				children: C("queues.room")
			})
		] }) }), a("tbody", { children: T(e.queues).slice(0, A).map((e) => a(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: r, ready: i } }) {
	let o = S(r);
	return a("tr", {
		class: o.heat,
		children: [
			a("th", {
				scope: "row",
				children: [a("span", {
					class: `tide ${o.heat}`,
					style: { "--t": o.part }
				}), a("span", {
					dir: "auto",
					children: f(e)
				})]
			}),
			a("td", {
				class: "n",
				children: t
			}),
			a("td", {
				class: "n time",
				children: r ? n(o.seconds) : "–"
			}),
			a("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await g(navigator.languages, e), P && c(a(function() {
	let e = u.value;
	return e ? a(j, { who: e }, e.agent) : a(s, {});
}, {}), P);
