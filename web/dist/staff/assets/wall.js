import { Gn as e, Mn as t, Qt as n, Rt as r, Un as i, Ut as a, Vt as o, Wn as s, Wt as c, _ as l, an as u, d, fn as f, g as p, hn as m, jn as h, l as g, n as _, tn as v, u as y, xn as b, zn as x } from "./shared.js";
import { c as S, m as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: e }) {
	let s = t(null), c = x(() => {
		let t = new g(e, {
			store: new u("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (s.value = e.board);
			},
			onConnect: () => {
				a(), t.send({
					op: "follow",
					id: f(),
					what: "board"
				});
			}
		});
		return t;
	}, []);
	i(() => {
		c.start();
		let e = [
			l(() => c.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await n("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			c.stop();
			for (let t of e) t();
		};
	}, []);
	let m = _.value.unit ?? "", h = o.value?.units.find((e) => e.unit === m)?.title || m;
	return r("main", {
		class: `wall ${p.value ? "" : "lost"}`,
		children: [
			r("h1", {
				class: "unseen",
				children: C("wall.title")
			}),
			s.value ? r(M, { board: E(s.value, m) }) : r("p", {
				role: "status",
				children: C("board.waits")
			}),
			r("footer", { children: [
				r(d, {}),
				r("span", { class: "grow" }),
				r("span", { children: h || C("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return r(s, { children: [r(w, {
		board: e,
		trend: {}
	}), r("section", {
		class: "card",
		children: r("table", { children: [r("thead", { children: r("tr", { children: [
			r("th", {
				scope: "col",
				children: C("queues.name")
			}),
			r("th", {
				scope: "col",
				class: "n",
				children: C("queues.line")
			}),
			r("th", {
				scope: "col",
				class: "n",
				children: C("queues.longest")
			}),
			r("th", {
				scope: "col",
				class: "n",
				children: C("queues.room")
			})
		] }) }), r("tbody", { children: T(e.queues).slice(0, A).map((e) => r(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: n, ready: i } }) {
	let a = S(n);
	return r("tr", {
		class: a.heat,
		children: [
			r("th", {
				scope: "row",
				children: [r("span", {
					class: `tide ${a.heat}`,
					style: { "--t": a.part }
				}), r("span", {
					dir: "auto",
					children: c(e)
				})]
			}),
			r("td", {
				class: "n",
				children: t
			}),
			r("td", {
				class: "n time",
				children: n ? b(a.seconds) : "–"
			}),
			r("td", {
				class: `n ${t > 0 && i === 0 ? "bad" : ""}`,
				children: i
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await h(navigator.languages, m), P && e(r(function() {
	let e = v.value;
	return e ? r(j, { who: e }, e.agent) : r(y, {});
}, {}), P);
