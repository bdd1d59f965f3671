import { Br as e, E as t, Er as n, Et as r, Ir as i, Lr as a, St as o, Tn as s, Vr as c, b as l, fn as u, ft as d, kn as f, ln as p, mn as m, ot as h, pt as g, vn as _, wn as v } from "./shared.js";
import { i as y, n as b } from "./talk.js";
import { D as x, _ as S, a as C, b as w, i as T, n as E, o as D, r as O, s as k, v as A, x as j } from "./work.js";
/* empty css      */
// src/desk/inbox/BulkActions.tsx
var M = [
	1,
	4,
	24
], N = 36e5, P = {
	assign: function({ entries: e, onRun: t, onClose: r }) {
		A();
		let i = n(""), a = S(_.value), o = y(a, i.value), s = _.value?.agents.find((e) => o && "agent" in o.target && e.agent === o.target.agent), c = e.filter(({ inbox: e }) => !e), l = c.filter(({ status: e }) => e !== "parked").length, d = n(null), f = s?.state === "ready" && s.load + l <= s.capacity, p = s && l > 0 ? d.value ?? (f ? 0 : 4) : 0;
		return u(h, {
			title: j("assign.title", { count: e.length }),
			action: j("assign"),
			disabled: !o,
			onSubmit: () => o && t(O(o, p * N)),
			onClose: r,
			children: [
				u(b, {
					name: "target",
					label: x("transfer.to"),
					choices: a,
					text: i.value,
					onText: (e) => i.value = e
				}),
				s && l > 0 && u(g, {
					label: j("assign.how"),
					value: String(p),
					choices: [0, ...M].map((e) => ({
						value: String(e),
						label: j(e ? "assign.keep" : "assign.offer", { count: e })
					})),
					onChange: ({ currentTarget: e }) => d.value = Number(e.value)
				}),
				p > 0 && u("p", {
					class: "soft",
					children: j("assign.kept")
				}),
				s && l < c.length && u("p", {
					class: "soft",
					children: j("assign.hint")
				}),
				u("p", {
					class: "availability",
					role: "status",
					children: c.length > 0 && (!s || l > 0 && p === 0) && o?.warning
				})
			]
		});
	},
	tag: function({ entries: e, onRun: t, onClose: n }) {
		return u(h, {
			title: j("tag.title", { count: e.length }),
			action: x("tags.add"),
			onSubmit: (e) => t(E(String(e.get("tag")))),
			onClose: n,
			children: u(g, {
				name: "tag",
				label: j("tag.name"),
				choices: m().map((e) => ({
					value: e,
					label: f(e)
				}))
			})
		});
	},
	close: function({ entries: e, onRun: t, onClose: n }) {
		let r = e.filter(({ status: e }) => e !== "follow_up").map(({ service: e }) => s(e)?.dispositions ?? []), i = [...new Set(r.flat())].filter((e) => r.every((t) => t.length === 0 || t.includes(e)));
		return u(h, {
			title: j("close.title", { count: e.length }),
			action: j("close"),
			onSubmit: (e) => t(T(String(e.get("disposition") ?? ""))),
			onClose: n,
			children: [u("p", { children: j("close.hint") }), i.length > 0 && u(g, {
				name: "disposition",
				label: x("finish.result"),
				emptyLabel: j("close.none"),
				choices: i.map((e) => ({
					value: e,
					label: v(e)
				}))
			})]
		});
	}
};
function F({ desk: e }) {
	let { bulk: t } = e, { value: n } = e.lists.listed, i = n.filter(({ session: e }) => t.selected.value.includes(e));
	a(() => {
		i.length < t.selected.peek().length && (t.selected.value = i.map(({ session: e }) => e));
	}, [n]);
	let o = n.map(({ session: e }) => e).filter((t) => w.value === "mine" && !l.value.agent || !e.isActive(t)), s = async (n) => {
		await t.run(i, w.peek() === "all" ? D(n) : n), e.lists.refresh();
	};
	return u(c, { children: [i.length > 0 && u("div", {
		class: "list-tools",
		children: [u("div", {
			class: "row",
			children: [
				u("b", {
					class: "grow",
					children: j("selected", { count: i.length })
				}),
				u(d, {
					bare: !0,
					small: !0,
					onClick: () => t.select(o, !0),
					children: j("select.all")
				}),
				u(d, {
					bare: !0,
					small: !0,
					icon: r,
					iconLabel: j("select.none"),
					onClick: () => t.clear()
				})
			]
		}), u(I, {
			entries: i,
			isBusy: t.isRunning,
			onRun: (e) => void s(e)
		})]
	}), u(L, { bulk: t })] });
}
function I({ entries: e, isBusy: t, onRun: r }) {
	let i = n(null), a = i.value && P[i.value], o = !t && e.some(({ status: e }) => e !== "closed"), s = !t && e.some(({ status: e }) => e !== "closed" && e !== "follow_up"), c = (e) => {
		i.value = null, r(e);
	};
	return u("div", {
		class: "row",
		role: "group",
		"aria-label": j("actions"),
		children: [
			u(d, {
				small: !0,
				disabled: !s,
				onClick: () => c(k),
				children: j("take")
			}),
			u(d, {
				small: !0,
				disabled: !s,
				onClick: () => i.value = "assign",
				children: j("assign")
			}),
			m().length > 0 && u(d, {
				small: !0,
				disabled: !s,
				onClick: () => i.value = "tag",
				children: j("tag")
			}),
			u(d, {
				small: !0,
				disabled: !o,
				onClick: () => i.value = "close",
				children: j("close")
			}),
			e.every(({ inbox: e }) => e) && u(d, {
				small: !0,
				disabled: !o,
				onClick: () => c(C),
				children: j("spam")
			}),
			a && u(a, {
				entries: e,
				onRun: c,
				onClose: () => i.value = null
			})
		]
	});
}
function L({ bulk: n }) {
	let a = i(null), [s, c] = [n.total.value, n.results.value], [l, f] = [c.filter(({ isDone: e }) => e), c.filter(({ isDone: e }) => !e)];
	return e(() => {
		document.activeElement?.matches("body, .list-tools button") && a.current?.focus();
	}, [c]), s === 0 ? null : u("section", {
		ref: a,
		class: "bulk-results",
		"aria-label": j("results"),
		tabIndex: -1,
		children: [u("div", {
			class: "row",
			children: [u("b", {
				class: "grow",
				role: "status",
				children: n.isRunning ? j("results.running", {
					number: c.length + 1,
					total: s
				}) : j("results.done", {
					done: l.length,
					total: s
				})
			}), u(d, {
				bare: !0,
				small: !0,
				icon: r,
				iconLabel: j("results.hide"),
				disabled: n.isRunning,
				onClick: () => n.total.value = 0
			})]
		}), u("ul", { children: [...f, ...l].map(({ entry: { session: e, nick: n }, isDone: r, text: i }) => u("li", {
			class: r ? "" : "failed",
			children: [u(r ? o : p, {}), u("span", { children: [
				u("bdi", { children: t(n, e) }),
				": ",
				i
			] })]
		}, e)) })]
	});
}
export { F as BulkBar };
