import { C as e, Jt as t, Kt as n, N as r, Nt as i, Pt as a, R as o, Rt as s, S as c, W as l, Y as u, an as d, in as f, j as p, k as m, n as h, on as g, q as _, tn as v, tt as y, w as b, z as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: n }) {
	let a = t(null), s = v(() => {
		let t = new p(n, {
			store: new _("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (a.value = e.board);
			},
			onUp: () => {
				e(l.peek()?.token ?? ""), t.send({
					op: "follow",
					id: y(),
					what: "board"
				});
			}
		});
		return t;
	}, []);
	f(() => {
		s.start();
		let e = [
			x(() => s.heard),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await u("GET", "v1/agents/me", { token: l.peek()?.token ?? "" }).then(() => !0, () => !1) && location.reload();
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
	let d = h.value.unit ?? "", m = c.value?.units.find((e) => e.unit === d)?.title || d;
	return i("main", {
		class: `wall ${o.value ? "" : "lost"}`,
		children: [
			i("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			a.value ? i(M, { board: E(a.value, d) }) : i("p", {
				role: "status",
				children: T("board.waits")
			}),
			i("footer", { children: [
				i(r, {}),
				i("span", { class: "grow" }),
				i("span", { children: m || T("wall.everything") })
			] })
		]
	});
}
function M({ board: e }) {
	return i(d, { children: [i(w, {
		board: e,
		trend: {}
	}), i("section", {
		class: "card",
		children: i("table", { children: [i("thead", { children: i("tr", { children: [
			i("th", {
				scope: "col",
				children: T("queues.name")
			}),
			i("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			i("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			i("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), i("tbody", { children: C(e.queues).slice(0, A).map((e) => i(N, { row: e }, e.queue)) })] })
	})] });
}
function N({ row: { queue: e, waiting: t, longest_since: n, ready: r } }) {
	let a = S(n);
	return i("tr", {
		class: a.heat,
		children: [
			i("th", {
				scope: "row",
				children: [i("span", {
					class: `tide ${a.heat}`,
					style: { "--t": a.part }
				}), i("span", {
					dir: "auto",
					children: b(e)
				})]
			}),
			i("td", {
				class: "n",
				children: t
			}),
			i("td", {
				class: "n time",
				children: n ? s(a.seconds) : "–"
			}),
			i("td", {
				class: `n ${t > 0 && r === 0 ? "bad" : ""}`,
				children: r
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await n(navigator.languages, a), P && g(i(function() {
	let e = l.value;
	return e ? i(j, { who: e }, e.agent) : i(m, {});
}, {}), P);
