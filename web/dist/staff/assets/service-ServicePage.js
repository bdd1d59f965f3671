import { $ as e, Fr as t, Ir as n, Jt as r, Mn as i, at as a, et as o, fn as s, ft as c } from "./shared.js";
import { a as l, d as u, l as d, o as f, p, t as m } from "./Fields.js";
import { r as h, t as g } from "./EntryForm.js";
import { a as _, t as v } from "./Link.js";
import { B as y, I as b, J as x, K as S, S as C, X as w, _ as ee, a as T, at as E, nt as D, q as O } from "./words.js";
import { t as k } from "./Fold.js";
import { t as A } from "./Loaded.js";
import { a as j, i as M, r as N } from "./NewEntry.js";
import { i as P } from "./catalog.js";
import { a as F, i as I, t as L } from "./edit.js";
import { C as R, E as z, T as B, r as V, v as H, w as U } from "./templates.js";
import { c as W, n as G, o as K, r as q, s as J } from "./Preview.js";
// src/admin/sections/flow/answers.ts
var Y = (e, t) => e.findIndex((e) => H(e) === "bot" && t.includes(String(e.bot))), te = (e) => ![
	"queue",
	"bot",
	"close"
].includes(H(e)) && !("on" in e || "next" in e) && z(e) !== "closed";
function ne(e, t, n, r) {
	let i = e.findIndex((e) => !te(e)), a = i < 0 ? e.length : i, o = i < 0 || z(e[a]) === "closed" ? [I(e, { queue: n })] : [];
	return L(e.toSpliced(a, 0, I(e, { bot: t }), ...o), a, r);
}
function X(e, t) {
	let n = Y(e, t), r = e[n];
	if (!r) return e;
	let i = w(r.on, "agent") ?? r.next, a = U(e, w(r.on, "solved")), o = e.with(n, E({ step: z(r) }, "next", i)), s = a <= 0 || o.some((e, t) => R(o, t).some(({ to: e }) => e === a)) || H(e[a] ?? {}) !== "close" ? o : o.toSpliced(a, 1), c = U(s, z(r));
	return X(i !== void 0 && i !== z(s[c + 1]) && i !== z(r) ? s : F(s.with(c, { step: z(r) }), c), t);
}
// src/admin/service/AnswerBot.tsx
var Z = {
	kind: "knowledge",
	nick: "Assistant",
	answer_within: "20s"
};
function re({ name: e, ...n }) {
	let [r, c, u] = [
		_(),
		t(p),
		P("bot", "service")
	], d = {
		section: "flow",
		name: e
	}, f = r.find(d), m = f?.values?.toml === f?.base?.toml ? void 0 : f?.values?.toml, { data: h, problem: g } = o(async () => {
		let [t, n] = await Promise.all([C(d), j(r, "bot", "answers")]), a = String(m ?? t.base?.toml ?? "");
		return {
			stored: t,
			newBot: n,
			toml: a,
			written: (a ? await i("POST /v1/admin/flows/{name}/convert", {
				path: { name: e },
				body: { toml: a }
			}) : null)?.steps ?? []
		};
	}, JSON.stringify([
		e,
		m,
		ee.value
	]));
	if (g.value) return s(a, { text: T(g.value.details) });
	if (!h.value || !u) return s("input", {
		...n.input,
		type: "checkbox",
		class: "toggle",
		disabled: !0
	});
	let { stored: y, newBot: b, toml: x, written: w } = h.value, O = {
		...c.inherited,
		...c.values
	}, k = f?.values?.steps ?? w;
	if (B(k, 0) && S(O.with_flow)) return s(l, { ...n });
	let A = u("bot").flatMap((e) => e.values.kind === Z.kind ? [e.name] : []), M = Y(k, A) >= 0, N = () => {
		let e = Y(w, A) >= 0 && D(k, X(w, A)) ? w : ne(k, A[0] ?? b.name, String(O.queue), V(!1)), t = M ? X(k, A) : e;
		n.onChange(S(n.value) ? void 0 : n.value), A.length === 0 ? r.put(b, Z) : M && r.revert(b, []), r.put(y, E({ toml: x }, "steps", D(t, w) ? void 0 : t));
	}, F = u("service").filter((t) => t.name !== c.name && t.values.flow === e);
	return s("div", {
		class: "admin-rows",
		children: [s("input", {
			...n.input,
			type: "checkbox",
			class: "toggle",
			checked: M,
			onChange: N
		}), s("p", {
			class: "soft small-text",
			children: [
				W("answers.inFlow"),
				" ",
				F.length > 0 && W("answers.shared", { services: F.map(({ title: e }) => e).join(", ") }),
				" ",
				s(v, {
					to: d,
					children: W("answers.open")
				})
			]
		})]
	});
}
// src/admin/service/Questions.tsx
var ie = 60;
function Q(e, t) {
	let n = N("service", K(e, "")).slice(0, ie) || "question";
	for (let e = 1;; e += 1) {
		let r = e === 1 ? n : `${n}-${e}`;
		if (!t.some((e) => e.name === r)) return r;
	}
}
// src/admin/service/ServicePage.tsx
var ae = {
	...J,
	fields: function(e) {
		let { schema: t, path: i, value: a, base: o } = e, l = n(null), f = O(a).map(x), p = (e) => O(o).find((t) => w(t, "name") === e.name), h = (e) => String(e.kind).toLowerCase() === "choice", g = (t, n) => {
			let r = [...f.filter((e) => e !== t), ...O(o).map(x)], i = !p(t) && n.name === Q(t.label, r) ? {
				...n,
				name: Q(n.label, r)
			} : n;
			u(e, f.with(f.indexOf(t), h(i) ? i : E(i, "choices", void 0)));
		}, _ = (t, n = Q(t, [...f, ...O(o).map(x)]), r = "text") => {
			u(e, [...f, {
				name: n,
				label: t,
				kind: r
			}]), requestAnimationFrame(() => l.current?.children[f.length]?.querySelector("textarea")?.select());
		}, v = ["email", "phone"].filter((e) => !f.some((t) => t.name === e));
		return s("div", {
			class: "admin-rows service-questions",
			ref: l,
			children: [f.map((n, r) => s(d, {
				title: W("question.number", { number: r + 1 }),
				onRemove: () => u(e, f.toSpliced(r, 1)),
				onMoveUp: r > 0 ? () => u(e, f.toSpliced(r, 1).toSpliced(r - 1, 0, n)) : void 0,
				children: s(m, {
					schema: y(t),
					path: [...i, String(r + 1)],
					only: b.value ? void 0 : [
						"label",
						"kind",
						"required",
						...h(n) ? ["choices"] : []
					],
					value: n,
					base: p(n) ?? n,
					onChange: (e) => g(n, e)
				})
			}, r)), f.length < (t.maxItems ?? 0) && s("div", {
				class: "row wrap",
				children: [s(c, {
					icon: r,
					onClick: () => _(W("question.new")),
					children: W("question.add")
				}), v.map((e) => s(c, {
					icon: r,
					onClick: () => _(W(`question.${e}`), e, e),
					children: W(`question.${e}`)
				}, e))]
			})]
		});
	},
	hours: function(i) {
		let o = _(), { name: l = "" } = t(p), { error: u, run: d } = e(T), m = n(i.onChange);
		m.current = i.onChange;
		let h = async () => {
			let e = await j(o, "hours", l);
			o.put(e, M()), m.current(e.name), document.getElementById(i.input.id ?? "")?.focus();
		};
		return s("div", {
			class: "admin-rows",
			children: [
				s(f, {
					...i,
					noneLabel: W("hours.always")
				}),
				i.value === void 0 ? s(c, {
					icon: r,
					onClick: () => void d(h),
					children: W("hours.new")
				}) : s(se, { name: String(i.value) }),
				s(a, { text: u.value })
			]
		});
	},
	answer_bot: function(e) {
		let n = t(p).values?.flow;
		return n === void 0 ? s(l, { ...e }) : s(re, {
			...e,
			name: String(n)
		});
	}
}, $ = {
	section: "service_defaults",
	name: ""
};
function oe({ stored: e, values: t }) {
	let n = _().find($);
	return s(A, {
		resource: h($),
		children: ({ base: r }) => {
			let i = {
				leave_message: !1,
				ask_rating: !1,
				inbox: !1,
				resume_by_identity: !1,
				...n ? n.values : r
			}, a = {
				with_flow: t.leave_message ?? i.leave_message,
				...i
			};
			return s("div", {
				class: "service-columns",
				children: [s("div", { children: [e.base && s(q, { service: e.name }), s(g, {
					stored: e,
					inherited: a,
					controls: ae
				})] }), s(G, {
					name: e.name,
					values: {
						...a,
						...t
					}
				})]
			});
		}
	});
}
function se({ name: e }) {
	let t = {
		section: "hours",
		name: e
	}, n = h(t);
	return s(k, {
		title: W("hours.edit"),
		reveal: _().find(t) !== void 0,
		children: [s("p", {
			class: "soft",
			children: W("hours.shared")
		}), s(A, {
			resource: n,
			children: (e) => s(g, { stored: e })
		})]
	});
}
export { oe as default };
