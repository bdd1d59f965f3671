import { $ as e, $t as t, F as n, Ft as r, R as i, vr as a, yr as o } from "./shared.js";
import { a as s, c, f as l, t as u, u as d } from "./Fields.js";
import { r as f, t as p } from "./EntryForm.js";
import { a as m } from "./Link.js";
import { a as h } from "./words.js";
import { t as g } from "./Fold.js";
import { t as _ } from "./Loaded.js";
import { a as v, i as y, r as b } from "./NewEntry.js";
import { c as x, n as S, o as C, r as w, s as T } from "./Preview.js";
import { F as E, M as D, N as O, T as k, W as A, x as j } from "./center.js";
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
	fields: function(n) {
		let { schema: i, path: a, value: s, base: l } = n, f = o(null), p = D(s).map(O), m = (e) => D(l).find((t) => E(t, "name") === e.name), h = (e) => String(e.kind).toLowerCase() === "choice", g = (e, t) => {
			let r = [...p.filter((t) => t !== e), ...D(l).map(O)], i = !m(e) && t.name === N(e.label, r) ? {
				...t,
				name: N(t.label, r)
			} : t;
			d(n, p.with(p.indexOf(e), h(i) ? i : A(i, "choices", void 0)));
		}, _ = (e, t = N(e, [...p, ...D(l).map(O)]), r = "text") => {
			d(n, [...p, {
				name: t,
				label: e,
				kind: r
			}]), requestAnimationFrame(() => f.current?.children[p.length]?.querySelector("textarea")?.select());
		}, v = ["email", "phone"].filter((e) => !p.some((t) => t.name === e));
		return t("div", {
			class: "admin-rows service-questions",
			ref: f,
			children: [p.map((e, r) => t(c, {
				title: x("question.number", { number: r + 1 }),
				onRemove: () => d(n, p.toSpliced(r, 1)),
				onMoveUp: r > 0 ? () => d(n, p.toSpliced(r, 1).toSpliced(r - 1, 0, e)) : void 0,
				children: t(u, {
					schema: k(i),
					path: [...a, String(r + 1)],
					only: j.value ? void 0 : [
						"label",
						"kind",
						"required",
						...h(e) ? ["choices"] : []
					],
					value: e,
					base: m(e) ?? e,
					onChange: (t) => g(e, t)
				})
			}, r)), p.length < (i.maxItems ?? 0) && t("div", {
				class: "row wrap",
				children: [t(e, {
					icon: r,
					onClick: () => _(x("question.new")),
					children: x("question.add")
				}), v.map((n) => t(e, {
					icon: r,
					onClick: () => _(x(`question.${n}`), n, n),
					children: x(`question.${n}`)
				}, n))]
			})]
		});
	},
	hours: function(c) {
		let u = m(), { name: d = "" } = a(l), { error: f, run: p } = n(h), g = o(c.onChange);
		g.current = c.onChange;
		let _ = async () => {
			let e = await v(u, "hours", d);
			u.put(e, y()), g.current(e.name), document.getElementById(c.input.id ?? "")?.focus();
		};
		return t("div", {
			class: "admin-rows",
			children: [
				t(s, {
					...c,
					noneLabel: x("hours.always")
				}),
				c.value === void 0 ? t(e, {
					icon: r,
					onClick: () => void p(_),
					children: x("hours.new")
				}) : t(L, { name: String(c.value) }),
				t(i, { text: f.value })
			]
		});
	}
}, F = {
	section: "service_defaults",
	name: ""
};
function I({ stored: e, values: n }) {
	let r = m().find(F);
	return t(_, {
		resource: f(F),
		children: ({ base: i }) => {
			let a = {
				leave_message: !1,
				ask_rating: !1,
				...r ? r.values : i
			}, o = {
				with_flow: n.leave_message ?? a.leave_message,
				...a
			};
			return t("div", {
				class: "service-columns",
				children: [t("div", { children: [e.base && t(w, { service: e.name }), t(p, {
					stored: e,
					inherited: o,
					controls: P
				})] }), t(S, {
					name: e.name,
					values: {
						...o,
						...n
					}
				})]
			});
		}
	});
}
function L({ name: e }) {
	let n = {
		section: "hours",
		name: e
	}, r = f(n);
	return t(g, {
		title: x("hours.edit"),
		reveal: m().find(n) !== void 0,
		children: [t("p", {
			class: "soft",
			children: x("hours.shared")
		}), t(_, {
			resource: r,
			children: (e) => t(p, { stored: e })
		})]
	});
}
export { I as default };
