import { I as e, N as t, Nt as n, Z as r, Zt as i, _r as a, gr as o } from "./shared.js";
import { a as s, c, f as l, t as u, u as d } from "./Fields.js";
import { r as f, t as p } from "./EntryForm.js";
import { a as m } from "./Link.js";
import { a as h } from "./words.js";
import { t as g } from "./Fold.js";
import { t as _ } from "./Loaded.js";
import { a as v, i as y, r as b } from "./NewEntry.js";
import { c as x, n as S, o as C, r as w, s as T } from "./Preview.js";
import { M as E, P as D, U as O, b as k, j as A, w as j } from "./center.js";
// src/admin/service/Questions.tsx
var M = 60;
function N(e, t) {
	let n = b("service", C(e, "")).slice(0, M) || "question";
	for (let e = 1;; e += 1) {
		let r = e === 1 ? n : `${n}-${e}`;
		if (!t.some((e) => e.name === r)) return r;
	}
}
// src/admin/service/ServicePage.tsx
var P = {
	...T,
	fields: function(e) {
		let { schema: t, path: o, value: s, base: l } = e, f = a(null), p = A(s).map(E), m = (e) => A(l).find((t) => D(t, "name") === e.name), h = (e) => String(e.kind).toLowerCase() === "choice", g = (t, n) => {
			let r = [...p.filter((e) => e !== t), ...A(l).map(E)], i = !m(t) && n.name === N(t.label, r) ? {
				...n,
				name: N(n.label, r)
			} : n;
			d(e, p.with(p.indexOf(t), h(i) ? i : O(i, "choices", void 0)));
		}, _ = (t, n = N(t, [...p, ...A(l).map(E)]), r = "text") => {
			d(e, [...p, {
				name: n,
				label: t,
				kind: r
			}]), requestAnimationFrame(() => f.current?.children[p.length]?.querySelector("textarea")?.select());
		}, v = ["email", "phone"].filter((e) => !p.some((t) => t.name === e));
		return i("div", {
			class: "admin-rows service-questions",
			ref: f,
			children: [p.map((n, r) => i(c, {
				title: x("question.number", { number: r + 1 }),
				onRemove: () => d(e, p.toSpliced(r, 1)),
				onMoveUp: r > 0 ? () => d(e, p.toSpliced(r, 1).toSpliced(r - 1, 0, n)) : void 0,
				children: i(u, {
					schema: j(t),
					path: [...o, String(r + 1)],
					only: k.value ? void 0 : [
						"label",
						"kind",
						"required",
						...h(n) ? ["choices"] : []
					],
					value: n,
					base: m(n) ?? n,
					onChange: (e) => g(n, e)
				})
			}, r)), p.length < (t.maxItems ?? 0) && i("div", {
				class: "row wrap",
				children: [i(r, {
					icon: n,
					onClick: () => _(x("question.new")),
					children: x("question.add")
				}), v.map((e) => i(r, {
					icon: n,
					onClick: () => _(x(`question.${e}`), e, e),
					children: x(`question.${e}`)
				}, e))]
			})]
		});
	},
	hours: function(c) {
		let u = m(), { name: d = "" } = o(l), { error: f, run: p } = t(h), g = a(c.onChange);
		g.current = c.onChange;
		let _ = async () => {
			let e = await v(u, "hours", d);
			u.put(e, y()), g.current(e.name), document.getElementById(c.input.id ?? "")?.focus();
		};
		return i("div", {
			class: "admin-rows",
			children: [
				i(s, {
					...c,
					noneLabel: x("hours.always")
				}),
				c.value === void 0 ? i(r, {
					icon: n,
					onClick: () => void p(_),
					children: x("hours.new")
				}) : i(L, { name: String(c.value) }),
				i(e, { text: f.value })
			]
		});
	}
}, F = {
	section: "service_defaults",
	name: ""
};
function I({ stored: e, values: t }) {
	let n = m().find(F);
	return i(_, {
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
				children: [i("div", { children: [e.base && i(w, { service: e.name }), i(p, {
					stored: e,
					inherited: o,
					controls: P
				})] }), i(S, {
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
	return i(g, {
		title: x("hours.edit"),
		reveal: m().find(t) !== void 0,
		children: [i("p", {
			class: "soft",
			children: x("hours.shared")
		}), i(_, {
			resource: n,
			children: (e) => i(p, { stored: e })
		})]
	});
}
export { I as default };
