import { At as e, Cn as t, Fn as n, Ft as r, In as i, It as a, Ln as o, Nt as s, Wt as c, Zt as l, _ as u, d, g as f, in as p, jn as m, l as h, n as g, pn as _, qt as v, sn as y, u as b, wn as x } from "./shared.js";
import { c as S, f as C, n as w, p as T, t as E } from "./board.js";
// src/watch/wall/nightly.ts
var D = 4, O = 432e5, k = (e, t) => t.getHours() === D && t.getTime() - e > O, A = 8;
function j({ who: t }) {
	let i = x(null), a = m(() => {
		let e = new h(t, {
			store: new l("sessionStorage", "holdfast.wall."),
			onFrame: (e) => {
				e.board && (i.value = e.board);
			},
			onConnect: () => {
				r(), e.send({
					op: "follow",
					id: p(),
					what: "board"
				});
			}
		});
		return e;
	}, []);
	n(() => {
		a.start();
		let e = [
			u(() => a.lastReceivedAt),
			function() {
				let e = Date.now(), t = setInterval(async () => {
					k(e, new Date()) && await c("GET /v1/agents/me", {}).then(() => !0, () => !1) && location.reload();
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
			a.stop();
			for (let t of e) t();
		};
	}, []);
	let o = g.value.unit ?? "", _ = s.value?.units.find((e) => e.unit === o)?.title || o;
	return e("main", {
		class: `wall ${f.value ? "" : "lost"}`,
		children: [
			e("h1", {
				class: "unseen",
				children: T("wall.title")
			}),
			i.value ? e(M, { board: E(i.value, o) }) : e("p", {
				role: "status",
				children: T("board.waits")
			}),
			e("footer", { children: [
				e(d, {}),
				e("span", { class: "grow" }),
				e("span", { children: _ || T("wall.everything") })
			] })
		]
	});
}
function M({ board: t }) {
	return e(i, { children: [e(w, {
		board: t,
		trend: {}
	}), e("section", {
		class: "card",
		children: e("table", { children: [e("thead", { children: e("tr", { children: [
			e("th", {
				scope: "col",
				children: T("queues.name")
			}),
			e("th", {
				scope: "col",
				class: "n",
				children: T("queues.line")
			}),
			e("th", {
				scope: "col",
				class: "n",
				children: T("queues.longest")
			}),
			e("th", {
				scope: "col",
				class: "n",
				children: T("queues.room")
			})
		] }) }), e("tbody", { children: C(t.queues).slice(0, A).map((t) => e(N, { row: t }, t.queue)) })] })
	})] });
}
function N({ row: { queue: t, waiting: n, longest_since: r, ready: i } }) {
	let o = S(r);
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
					children: a(t)
				})]
			}),
			e("td", {
				class: "n",
				children: n
			}),
			e("td", {
				class: "n time",
				children: r ? _(o.seconds) : "–"
			}),
			e("td", {
				class: `n ${n > 0 && i === 0 ? "bad" : ""}`,
				children: i
			})
		]
	});
}
// src/watch/wall/main.tsx
var P = document.getElementById("page");
await t(navigator.languages, y), P && o(e(function() {
	let t = v.value;
	return t ? e(j, { who: t }, t.agent) : e(b, {});
}, {}), P);
