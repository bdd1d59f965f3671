import { F as e, Rt as t, Sr as n, V as r, nn as i, nt as a, xr as o } from "./shared.js";
import { a as s, c, f as l, t as u, u as d } from "./Fields.js";
import { r as f, t as p } from "./EntryForm.js";
import { a as m } from "./Link.js";
import { B as h, I as g, J as _, X as v, a as y, at as b, q as x } from "./words.js";
import { t as S } from "./Fold.js";
import { t as C } from "./Loaded.js";
import { a as w, i as T, r as E } from "./NewEntry.js";
import { c as D, n as O, o as k, r as A, s as j } from "./Preview.js";
// src/admin/service/Questions.tsx
var M = 60;
function N(e, t) {
	let n = E("service", k(e, "")).slice(0, M) || "question";
	for (let e = 1;; e += 1) {
		let r = e === 1 ? n : `${n}-${e}`;
		if (!t.some((e) => e.name === r)) return r;
	}
}
// src/admin/service/ServicePage.tsx
var P = {
	...j,
	fields: function(e) {
		let { schema: r, path: o, value: s, base: l } = e, f = n(null), p = x(s).map(_), m = (e) => x(l).find((t) => v(t, "name") === e.name), y = (e) => String(e.kind).toLowerCase() === "choice", S = (t, n) => {
			let r = [...p.filter((e) => e !== t), ...x(l).map(_)], i = !m(t) && n.name === N(t.label, r) ? {
				...n,
				name: N(n.label, r)
			} : n;
			d(e, p.with(p.indexOf(t), y(i) ? i : b(i, "choices", void 0)));
		}, C = (t, n = N(t, [...p, ...x(l).map(_)]), r = "text") => {
			d(e, [...p, {
				name: n,
				label: t,
				kind: r
			}]), requestAnimationFrame(() => f.current?.children[p.length]?.querySelector("textarea")?.select());
		}, w = ["email", "phone"].filter((e) => !p.some((t) => t.name === e));
		return i("div", {
			class: "admin-rows service-questions",
			ref: f,
			children: [p.map((t, n) => i(c, {
				title: D("question.number", { number: n + 1 }),
				onRemove: () => d(e, p.toSpliced(n, 1)),
				onMoveUp: n > 0 ? () => d(e, p.toSpliced(n, 1).toSpliced(n - 1, 0, t)) : void 0,
				children: i(u, {
					schema: h(r),
					path: [...o, String(n + 1)],
					only: g.value ? void 0 : [
						"label",
						"kind",
						"required",
						...y(t) ? ["choices"] : []
					],
					value: t,
					base: m(t) ?? t,
					onChange: (e) => S(t, e)
				})
			}, n)), p.length < (r.maxItems ?? 0) && i("div", {
				class: "row wrap",
				children: [i(a, {
					icon: t,
					onClick: () => C(D("question.new")),
					children: D("question.add")
				}), w.map((e) => i(a, {
					icon: t,
					onClick: () => C(D(`question.${e}`), e, e),
					children: D(`question.${e}`)
				}, e))]
			})]
		});
	},
	hours: function(c) {
		let u = m(), { name: d = "" } = o(l), { error: f, run: p } = e(y), h = n(c.onChange);
		h.current = c.onChange;
		let g = async () => {
			let e = await w(u, "hours", d);
			u.put(e, T()), h.current(e.name), document.getElementById(c.input.id ?? "")?.focus();
		};
		return i("div", {
			class: "admin-rows",
			children: [
				i(s, {
					...c,
					noneLabel: D("hours.always")
				}),
				c.value === void 0 ? i(a, {
					icon: t,
					onClick: () => void p(g),
					children: D("hours.new")
				}) : i(L, { name: String(c.value) }),
				i(r, { text: f.value })
			]
		});
	}
}, F = {
	section: "service_defaults",
	name: ""
};
function I({ stored: e, values: t }) {
	let n = m().find(F);
	return i(C, {
		resource: f(F),
		children: ({ base: r }) => {
			let a = {
				leave_message: !1,
				ask_rating: !1,
				...n ? n.values : r
			}, o = {
				with_flow: t.leave_message ?? a.leave_message,
				...a
			};
			return i("div", {
				class: "service-columns",
				children: [i("div", { children: [e.base && i(A, { service: e.name }), i(p, {
					stored: e,
					inherited: o,
					controls: P
				})] }), i(O, {
					name: e.name,
					values: {
						...o,
						...t
					}
				})]
			});
		}
	});
}
function L({ name: e }) {
	let t = {
		section: "hours",
		name: e
	}, n = f(t);
	return i(S, {
		title: D("hours.edit"),
		reveal: m().find(t) !== void 0,
		children: [i("p", {
			class: "soft",
			children: D("hours.shared")
		}), i(C, {
			resource: n,
			children: (e) => i(p, { stored: e })
		})]
	});
}
export { I as default };
