import { Ct as e, Dt as t, Ht as n, Jt as r, Kt as i, L as a, Lt as o, Nt as s, O as c, P as l, Pt as u, Q as d, Rn as f, Sr as p, St as m, Ut as h, Yn as g, Z as _, Zt as v, _r as y, ar as b, er as x, gn as ee, gr as S, it as te, mt as ne, rt as C, sr as w, st as re, ut as ie, vr as T, wt as ae, xr as oe, yr as se, zn as ce } from "./shared.js";
import { f as E, i as le, l as ue, p as de, r as et, s as tt } from "./Fields.js";
import { B as D, F as nt, M as rt, O as it, P as O, R as at, U as k, a as ot, n as st, q as ct, t as lt, w as ut } from "./center.js";
import { n as dt, r as en, t as tn } from "./Tile.js";
import { a as A, c as nn } from "./Link.js";
import { a as j, f as rn } from "./words.js";
import { t as M } from "./Notice.js";
import { C as an, D as N, E as P, O as on, S as sn, T as F, _ as cn, a as ln, b as I, c as L, d as un, f as dn, g as er, h as tr, k as R, l as z, m as nr, o as rr, p as ir, r as B, s as V, t as ar, u as or, v as H, w as U, x as sr, y as W } from "./templates.js";
import { r as cr, t as lr } from "./Fold.js";
import { r as G } from "./NewEntry.js";
// src/admin/sections/flow/icons.ts
var ur = {
	say: te,
	ask: ae,
	queue: e,
	pass: h,
	close: re,
	bot: C,
	set: n,
	wait: ie,
	call: m,
	mail: t
}, dr = 20, ei = 28, ti = 7, ni = 22, ri = 42, ii = 12;
function ai(e) {
	let t = [], n = [], r = e.map(([e, t], n) => ({
		index: n,
		low: Math.min(e, t),
		high: Math.max(e, t)
	}));
	for (let { index: e, low: i, high: a } of r.sort((e, t) => e.high - e.low - (t.high - t.low))) {
		let r = t.findIndex((e) => e.every(([e, t]) => t < i || e > a)), o = r < 0 ? t.length : r;
		t[o] = [...t[o] ?? [], [i, a]], n[e] = o;
	}
	return n;
}
function oi(e) {
	let t = ri, n = [`M120 0v${t - 1}`], r = [...e, void 0].map((r, i) => {
		let a = r ? an(e, i) : [], o = r && !("next" in r) && H(r) !== "queue", s = a.find(({ kind: e }) => e === "next" && o), c = a.filter((e) => e !== s), l = r ? 1 + Number("if" in r) + Number(H(r) !== "pass") : 1, u = {
			step: r,
			top: t,
			height: 14 + dr * l + ei * c.length,
			exits: c,
			down: s
		}, d = s ? ri : ni;
		return a.some(({ to: e }) => e === i + 1) && n.push(`M120 ${t + u.height}v${d - 1}`), t += u.height + d, u;
	}), i = r.flatMap((e) => e.exits.flatMap(({ from: t, to: n }, i) => {
		let [a, o] = [r[n], e.top + e.height - ei * (e.exits.length - i - .5)];
		return a && n !== t + 1 ? [[o, a.top + ti + dr / 2]] : [];
	})), a = ai(i), o = (e) => 258 + ii * e, s = i.map(([e, t], n) => `M240 ${e}H${o(a[n] ?? 0)}V${t}H242`);
	return {
		boxes: r,
		arrows: [...n, ...s],
		width: o(Math.max(2, ...a)) + 4,
		height: t - ni + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
var K = ({ label: e, onClick: t }) => v("button", {
	type: "button",
	class: "flow-add",
	"aria-label": e,
	title: e,
	onClick: t,
	children: v(s, { size: "small" })
});
function si(e) {
	let { steps: t } = e.flow, { boxes: n, arrows: r, width: i, height: a } = oi(t);
	return v("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`,
			"--box": "240px"
		},
		children: [
			v("svg", {
				width: i,
				height: a,
				"aria-hidden": "true",
				children: [v("marker", {
					id: "arrow",
					viewBox: "0 0 8 8",
					refX: "7",
					refY: "4",
					markerWidth: "7",
					markerHeight: "7",
					orient: "auto",
					children: v("path", { d: "M1 1l6 3-6 3" })
				}), r.map((e) => v("path", {
					d: e,
					"marker-end": "url(#arrow)"
				}, e))]
			}),
			v(K, {
				label: R("add.first"),
				onClick: () => e.onAdd(sn(t, -1))
			}),
			v("ol", {
				"aria-label": R("diagram"),
				children: n.map((n, r) => v("li", {
					class: n.step ? F(t, r) ? "after" : "" : "flow-end",
					style: {
						top: `${n.top}px`,
						height: `${n.height}px`
					},
					children: n.step ? v(ci, {
						...e,
						...n,
						step: n.step,
						index: r
					}) : R("end")
				}, r))
			})
		]
	});
}
function ci({ flow: e, step: t, index: n, exits: i, down: a, selected: o, reached: s, hasError: c, onSelect: l, onAdd: u }) {
	let d = c(n) ? r : ur[H(t)], [f, m] = [n + 1, tr(e, t)], h = "if" in t && R("if", { condition: rr(e).get(String(t.if)) ?? String(t.if) }), g = (t) => t < 0 ? "?" : t === e.steps.length ? R("end") : t + 1;
	return v(p, { children: [
		v("button", {
			type: "button",
			class: "flow-step",
			"aria-current": n === o,
			onClick: () => l(n),
			children: [
				v("span", {
					class: `row ${c(n) ? "flow-error" : ""}`,
					children: [
						v(d, { size: "small" }),
						v("b", {
							class: "grow cut",
							children: `${f}. ${z(t)}`
						}),
						c(n) ? v("span", { children: R("hasError") }) : s === P(t) ? v("span", {
							class: "flow-reached",
							children: R("reached")
						}) : F(e.steps, n) && v("span", {
							class: "soft",
							children: R("afterChat")
						})
					]
				}),
				h && v("span", {
					class: "cut soft",
					title: h,
					children: h
				}),
				v("span", {
					class: "cut",
					dir: "auto",
					title: m,
					children: m
				})
			]
		}),
		i.map((e) => v("div", {
			class: "flow-exit",
			children: [
				v("span", {
					class: "grow cut",
					children: V(t, e)
				}),
				" ",
				v("span", {
					class: "soft",
					children: ["→ ", g(e.to)]
				}),
				e.kind !== "closed" && v(K, {
					label: R("add.branch", {
						number: f,
						branch: V(t, e)
					}),
					onClick: () => u(e)
				})
			]
		}, `${e.kind} ${e.result}`)),
		a && v(K, {
			label: R("add.after", { number: f }),
			onClick: () => u(a)
		})
	] });
}
// src/admin/sections/flow/edit.ts
function q(e, t) {
	let n = H(t);
	for (let r = 2; U(e, n) >= 0; r += 1) n = `${H(t)}-${r}`;
	return {
		step: n,
		...t
	};
}
function J(e, t, n) {
	if (t === void 0) return k(e, "next", n);
	let r = k(e.on, t, n);
	return k(e, "on", nt(r) ? void 0 : r);
}
function li(e, { kind: t, result: n, from: r, to: i }, a, o) {
	let s = e[r], c = (e) => H(a) === "close" || e === void 0 ? a : {
		...a,
		next: e
	};
	if (!s || t === "skipped") return e.toSpliced(r + 1, 0, a);
	if (t === "next" && !("if" in s && "next" in s)) return e.toSpliced(r, 1, k(s, "next", H(s) === "pass" ? P(a) : void 0), c(s.next));
	let l = J(s, n, P(a));
	t === "result" && I(l) && !I(s) && (l = k(l, "next", void 0));
	let u = Math.max(i, r + 1), d = [...e.with(r, l), ...u < e.length ? [] : [q([...e, a], o)]], f = function(e, t) {
		let [n = {}, r] = [e[t - 1], P(e[t])];
		return "if" in n ? e.toSpliced(t, 0, q(e, { next: r })) : sr(n) ? e.with(t - 1, {
			...n,
			next: r
		}) : e;
	}([...d, a], u).slice(0, -1);
	return f.toSpliced(u + f.length - d.length, 0, c(i > r ? void 0 : e[i]?.step));
}
function ui(e, t, n) {
	return e.map((e) => Object.keys(rt(e.on)).filter((n) => O(e.on, n) === t).reduce((e, t) => J(e, t, n), e.next === t ? k(e, "next", n) : e));
}
function di(e, t, n) {
	let r = e[t]?.renamed_from ?? P(e[t]), i = k({
		...e[t],
		step: n
	}, "renamed_from", r === n ? void 0 : r);
	return ui(e.with(t, i), P(e[t]), n);
}
function ea(e, t) {
	let [n, r = {}, i] = [
		e[t - 1],
		e[t],
		e[t + 1]
	], a = e.toSpliced(t, 1);
	if (P(r) === "closed" && i) return di(a, t, cn);
	let o = r.next === r.step || "if" in r ? void 0 : r.next;
	return n && o !== void 0 && sr(n) && (a[t - 1] = {
		...n,
		next: o
	}), ui(a, P(r), H(r) === "close" ? void 0 : o ?? i?.step);
}
function ta(e, t) {
	let n = t.filter(({ text: e }) => e.trim()), r = W(e).reduce((e, t) => J(e, t, void 0), e), i = n.reduce((e, { text: t, target: n }) => J(e, t.trim(), n), r);
	return n.length === 0 ? k(i, "choices", void 0) : {
		...k(i, "expect", void 0),
		choices: n.map(({ text: e }) => e.trim())
	};
}
function na(e, t) {
	let { next: n, ...r } = e[t] ?? {};
	return n === void 0 || !("if" in r) || H(r) === "pass" ? e : e.toSpliced(t, 1, r, q(e, { next: n }));
}
function ra(e, t, n) {
	let r = e[t]?.next;
	if (r !== void 0) return e.toSpliced(t + 1, 0, q(e, { next: r }));
	let i = e[t + 1] ? e : [...e, q(e, n)];
	return i.with(t, {
		...e[t],
		next: P(i[t + 1])
	});
}
// src/admin/sections/flow/StepField.tsx
var Y = () => ut(ot("flow")), X = (e) => L(`key.${e}`) ?? f(e);
function ia({ select: e, instead: t }) {
	let { errors: n, warnings: i } = S(E), a = (e) => e.startsWith("has no action") ? R("noTarget") : e.replace(/`(\w+)`/g, (e, t) => `“${L(`key.${t}`) ?? t}”`);
	return e([...n, ...i]).map((e) => v("p", {
		class: n.includes(e) ? "error" : "warning",
		children: [v(r, { size: "small" }), t ?? v(cr, { text: a(e.message) })]
	}, e.message));
}
function Z({ index: e, step: t, name: n, isGroup: r, children: i }) {
	let a = se(), o = (t) => de(t, [String(e + 1), n], !0), s = o(S(E).errors).length > 0, [c, l] = [{ "aria-describedby": `${a}-notes` }, L(`help.${n}`)];
	return v("div", {
		class: "admin-field wide",
		...r && {
			role: "group",
			"aria-labelledby": `${a}-label`,
			...c
		},
		children: [r ? v("span", {
			id: `${a}-label`,
			children: X(n)
		}) : v("label", {
			for: a,
			children: X(n)
		}), v("div", { children: [i({
			id: a,
			...c,
			"aria-invalid": s || void 0
		}), v("div", {
			id: `${a}-notes`,
			class: "admin-notes",
			children: [v(ia, {
				select: o,
				instead: t[n] === "" ? R("required") : void 0
			}), l && v("p", { children: l })]
		})] })]
	});
}
var aa = {
	save: "customer.",
	set: "system.",
	keep: "system."
}, oa = /^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/, sa = (e, t) => at(e) ? Object.fromEntries(Object.entries(e).map(([e, n]) => [t(e), n])) : t(String(e));
function ca(e) {
	let { flow: t, index: n, step: r, name: i, onChange: a } = e, [o, s] = [it(Y(), [i]), [String(n + 1), i]], [c = "", l, u] = [
		aa[i],
		r[i],
		or(t.steps)
	], d = (e) => e.startsWith(c) && f(e.slice(c.length)) === e ? e.slice(c.length) : e, f = (e) => oa.test(e) && (i !== "save" || e.includes(".")) ? e : c + e, p = l === void 0 ? void 0 : un(c ? sa(l, d) : l, t.steps), m = (e) => {
		let t = k(r, i, e === void 0 ? void 0 : dn(c ? sa(e, f) : e, [...u])), n = H(r);
		a(H(t) === n ? t : {
			...t,
			[n]: n === "set" ? {} : ""
		});
	}, h = (e) => {
		let t = (t = "") => `${String(t).trimEnd()} ${e}`.trimStart();
		m(at(p) ? Object.fromEntries(Object.entries(p).map(([e, n]) => [e, t(n)])) : t(p));
	}, g = X(i);
	return v(Z, {
		...e,
		isGroup: !le(o, s),
		children: (e) => v("div", {
			class: "admin-rows flow-control",
			children: [v(et, {
				schema: o,
				path: s,
				value: p,
				base: void 0,
				label: g,
				required: i === H(r),
				input: e,
				onChange: m
			}), (o["x-kind"] === "localized" || i === "mail") && v("select", {
				class: "field fit quiet",
				"aria-label": R("placeholder.label", { label: g }),
				value: "",
				onChange: ({ currentTarget: e }) => h(e.value),
				children: [v("option", {
					value: "",
					children: R("placeholder")
				}), [...u.keys()].map((e) => v("option", { children: e }, e))]
			})]
		})
	});
}
var Q = "?";
function la(e) {
	let { flow: t, step: n, onChange: r } = e, [i, a] = [rr(t), String(n.if ?? "")], o = w(!1), s = o.value || a !== "" && !i.has(a), c = (e, t) => {
		o.value = t, r(k(n, "if", e || void 0));
	};
	return v(Z, {
		...e,
		name: "if",
		children: (e) => v("div", {
			class: "admin-rows",
			children: [v("select", {
				...e,
				class: "field",
				value: s ? Q : a,
				onChange: ({ currentTarget: { value: e } }) => c(e === Q ? a : e, e === Q),
				children: [
					v("option", {
						value: "",
						children: R("if.always")
					}),
					[...i].map(([e, t]) => v("option", {
						value: e,
						children: R("if", { condition: t })
					}, e)),
					v("option", {
						value: Q,
						children: R("if.custom")
					})
				]
			}), s && v("input", {
				class: "field",
				"aria-label": R("if.custom"),
				spellcheck: !1,
				value: a,
				onInput: ({ currentTarget: e }) => c(e.value, !0)
			})]
		})
	});
}
// src/admin/sections/flow/Branches.tsx
var ua = 20, da = 40;
function eo({ flow: e, index: t, step: n, result: r, onChange: i }) {
	let { steps: a } = e, o = r === void 0 ? n.next : O(n.on, r), s = on(a, t), c = r === void 0 ? V(n, sn(a, t)) : ir(n, r), l = I(n) ? "jump.askAgain" : t + 1 < a.length ? "jump.below" : "end";
	return v("label", {
		class: "flow-jump",
		children: [v("span", {
			dir: "auto",
			children: c
		}), v("select", {
			class: "field",
			value: String(o ?? ""),
			onChange: ({ currentTarget: e }) => i(J(n, r, e.value || void 0)),
			children: [
				v("option", {
					value: "",
					children: R(r === void 0 ? l : "jump.none")
				}),
				o !== void 0 && !s.includes(U(a, o)) && v("option", { children: String(o) }),
				s.map((t) => {
					let n = a[t] ?? {};
					return v("option", {
						value: P(n),
						children: [`${t + 1}. ${z(n)}`, tr(e, n).slice(0, da)].filter(Boolean).join(": ")
					}, t);
				})
			]
		})]
	});
}
function to(e) {
	let { step: t } = e, n = w(""), r = w([]), i = new Set([
		...W(t),
		...N(t),
		...r.value
	]), a = () => {
		r.value = [...r.value, n.value.trim()].filter(Boolean), n.value = "";
	};
	return v(Z, {
		...e,
		name: "next",
		isGroup: !0,
		children: () => v("div", {
			class: "admin-rows",
			children: [
				[...i].map((t) => v(eo, {
					...e,
					result: t
				}, t)),
				v(eo, { ...e }),
				H(t) === "bot" && v("div", {
					class: "flow-custom",
					children: [v("label", {
						class: "labelled grow",
						children: [v("span", {
							class: "soft",
							children: R("jump.custom")
						}), v("input", {
							class: "field",
							value: n.value,
							onInput: ({ currentTarget: e }) => n.value = e.value,
							onKeyDown: ({ key: e }) => e === "Enter" && a()
						})]
					}), v(_, {
						icon: s,
						iconLabel: R("jump.add"),
						onClick: a
					})]
				})
			]
		})
	});
}
function no(e) {
	let { step: t, onChange: n } = e, r = W(t).map((e) => ({
		text: e,
		target: O(t.on, e)
	})), i = w(r), a = D(ta(t, i.value), t) ? i.value : r, o = (e) => {
		i.value = e, n(ta(t, e));
	}, s = a.at(-1)?.text === "" || a.length >= ua ? a : [...a, { text: "" }];
	return v(Z, {
		...e,
		name: "choices",
		isGroup: !0,
		children: () => v("div", {
			class: "admin-rows",
			children: s.map((e, t) => v("div", {
				class: "row",
				children: [v("input", {
					class: "field",
					dir: "auto",
					"aria-label": R("answer", { number: t + 1 }),
					placeholder: R("answer.new"),
					value: e.text,
					onInput: ({ currentTarget: n }) => o(a.toSpliced(t, 1, {
						...e,
						text: n.value
					}))
				}), e.text && v(ue, {
					label: e.text,
					onRemove: () => o(a.toSpliced(t, 1))
				})]
			}, t))
		})
	});
}
// src/admin/sections/flow/StepForm.tsx
var ro = [
	"choices",
	"expect",
	"save",
	"announce",
	"add_tags",
	"send",
	"keep",
	"subject"
], io = [
	"step",
	"if",
	"on",
	"next"
];
function ao(e) {
	let t = Y().anyOf?.find(({ title: t }) => t === H(e)), n = (t) => t === "within" && N(e).length === 0 || t === "expect" && W(e).length > 0;
	return [t, Y()].flatMap((e) => e?.["x-order"] ?? []).filter((t) => !io.includes(t) && (t in e || !n(t)));
}
function oo({ flow: e, index: t, onChange: n }) {
	let { steps: r } = e, a = r[t] ?? {}, o = w(a).value, [s, c] = [H(a), ao(a)], l = {
		flow: e,
		index: t,
		step: a,
		onChange: (e) => n(r.with(t, e))
	}, u = c.filter((e) => e === s || ro.includes(e) || e in o), d = (e) => e === "choices" ? v(no, { ...l }, e) : v(ca, {
		...l,
		name: e
	}, e), f = ({ key: e = "" }) => {
		let [n, r = ""] = e.split(".");
		return n === String(t + 1) && ![
			...c,
			"if",
			"next"
		].includes(r);
	}, m = (e) => ({
		disabled: !r[e] || [a, r[e]].some((e) => P(e) === "closed"),
		onClick: () => n(r.toSpliced(t, 1).toSpliced(e, 0, a), e)
	});
	return v(p, { children: [
		v("div", {
			class: "row flow-head",
			children: [
				v("h2", {
					id: "flow-step-title",
					class: "grow",
					tabIndex: -1,
					children: `${t + 1}. ${z(a)}`
				}),
				v(_, {
					bare: !0,
					small: !0,
					icon: i,
					iconLabel: R("moveUp"),
					...m(t - 1)
				}),
				v(_, {
					bare: !0,
					small: !0,
					icon: i,
					class: "flow-down",
					iconLabel: R("moveDown"),
					...m(t + 1)
				}),
				v(_, {
					bare: !0,
					small: !0,
					disabled: r.length === 1,
					onClick: () => n(ea(r, t), Math.max(0, t - 1)),
					children: R("remove")
				})
			]
		}),
		v("div", {
			class: "admin-notes",
			children: v(ia, { select: (e) => e.filter(f) })
		}),
		v("div", {
			class: "admin-fields",
			children: [
				u.map(d),
				v(la, {
					...l,
					onChange: "if" in a ? l.onChange : (e) => n(na(r.with(t, e), t))
				}),
				s !== "close" && v(to, { ...l }),
				v(lr, {
					title: R("more"),
					reveal: !1,
					children: [c.filter((e) => !u.includes(e)).map(d), P(a) !== "closed" && v(so, {
						flow: e,
						index: t,
						onChange: n
					})]
				})
			]
		})
	] });
}
function so({ flow: { steps: e }, index: t, onChange: n }) {
	let r = w(P(e[t])), i = (n) => n !== "" && n !== "closed" && [-1, t].includes(U(e, n)), a = (a) => {
		r.value = a, i(G("flow", a)) && n(di(e, t, G("flow", a)));
	}, o = i(G("flow", r.value)) ? void 0 : R("nameTaken");
	return v(d, {
		label: R("key.step"),
		value: r.value,
		error: o,
		onInput: ({ currentTarget: e }) => a(e.value)
	});
}
// src/admin/sections/flow/StepEditor.tsx
function co({ flow: e, selected: t, reached: n, onChange: r }) {
	let { steps: i } = e, { errors: o } = S(E), c = w(null), l = w(0), [u, d] = [Math.min(t.value, i.length - 1), c.value];
	T(() => {
		l.value !== 0 && (document.querySelector(".flow-step[aria-current=true]")?.scrollIntoView({ block: "nearest" }), document.getElementById("flow-step-title")?.focus());
	}, [l.value]);
	let f = (e) => {
		t.value = e, l.value += 1;
	}, m = (e, t) => {
		r(e, t !== void 0), t !== void 0 && f(t);
	}, h = d === "closed" || d !== null && F(i, d.from), g = (e, t) => {
		let n = e === "closed" ? {
			...t,
			step: cn
		} : q(i, t), r = e === "closed" ? [...i, n] : li(i, e, n, B(h)), a = U(r, P(n));
		c.value = null, m(H(n) === "pass" ? ra(r, a, B(h)) : na(r, a), a);
	};
	return v(p, { children: [
		v("div", {
			class: "flow-picture",
			children: [v(si, {
				flow: e,
				selected: u,
				reached: n,
				hasError: (e) => de(o, [String(e + 1)], !0).length > 0,
				onSelect: f,
				onAdd: (e) => c.value = e
			}), U(i, "closed") < 0 && v(_, {
				small: !0,
				bare: !0,
				icon: s,
				onClick: () => c.value = "closed",
				children: R("add.afterChat")
			})]
		}),
		v("section", {
			class: "flow-form",
			"aria-labelledby": "flow-step-title",
			children: v(oo, {
				flow: e,
				index: u,
				onChange: m
			}, `${l.value} ${u}`)
		}),
		d && v(a, {
			title: R("add"),
			onClose: () => c.value = null,
			children: v("div", {
				class: "admin-choice-tiles",
				children: er.filter((e) => !h || !["bot", "close"].includes(e)).map((t) => {
					let n = ln(t, e), r = !n && L(`needs.${t}`) || R(`action.${t}.detail`);
					return v(tn, {
						icon: ur[t],
						title: R(`action.${t}`),
						detail: r,
						onSelect: n && (() => g(d, n))
					}, t);
				})
			})
		})
	] });
}
// src/admin/sections/flow/TextEditor.tsx
function lo({ text: e, onChange: t }) {
	let { errors: n, warnings: r } = S(E), i = y(null), a = e.split("\n"), o = (e) => {
		let t = a.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		i.current?.focus({ preventScroll: !0 }), i.current?.setSelectionRange(t, t + (a[e - 1]?.length ?? 0)), i.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, s = [...n, ...r], c = (e) => e ? n.includes(e) ? "error" : "warning" : "";
	return v("div", {
		class: "flow-wide",
		children: [v("div", {
			class: "editor",
			dir: "ltr",
			children: [v("div", {
				class: "numbers",
				"aria-hidden": "true",
				children: a.map((e, t) => v("div", {
					class: c(s.find(({ line: e }) => e === t + 1)),
					children: t + 1
				}, t))
			}), v("textarea", {
				ref: i,
				"aria-label": R("text"),
				"aria-describedby": "flow-findings",
				"aria-invalid": n.length > 0 || void 0,
				wrap: "off",
				spellcheck: !1,
				autocapitalize: "off",
				rows: a.length + 1,
				value: e,
				onInput: ({ currentTarget: e }) => t(e.value)
			})]
		}), v("div", {
			id: "flow-findings",
			class: "admin-notes",
			children: s.map((e, t) => v("p", {
				class: c(e),
				children: [e.line !== void 0 && v("button", {
					type: "button",
					onClick: () => o(e.line ?? 1),
					children: R("line", { line: e.line })
				}), v("span", {
					lang: "en",
					children: ce(e.message)
				})]
			}, t))
		})]
	});
}
// src/admin/sections/flow/TrialForms.tsx
var $ = (e) => (t) => {
	t.preventDefault();
	let n = t.currentTarget, r = [...new FormData(n)].map(([e, t]) => [e, String(t).trim()]);
	e(Object.fromEntries(r.filter(([, e]) => e)), n);
};
function uo() {
	let e = new Date();
	for (; e.getUTCDay() % 6 == 0;) e.setUTCDate(e.getUTCDate() + 1);
	return `${e.toISOString().slice(0, 10)}T12:00`;
}
function es({ catalog: e, onStart: t }) {
	let n = e("service").map(({ name: e, title: t }) => ({
		value: e,
		label: t
	})), r = [...new Set([b.value.slice(0, 2), ...x])];
	return n.length === 0 ? v("p", {
		class: "soft",
		children: R("needs.service")
	}) : v("form", {
		class: "admin-rows",
		onSubmit: $(({ service: e, unstaffed: n, signedIn: r, ...i }) => t({
			service: e,
			unstaffed: !!n,
			begin: r ? {
				...i,
				identity: "trial"
			} : i
		})),
		children: [
			v("p", {
				class: "soft",
				children: R("trial.help")
			}),
			v(_, {
				type: "submit",
				children: R("trial.start")
			}),
			v("details", { children: [v("summary", { children: R("trial.circumstances") }), v("div", {
				class: "admin-rows",
				children: [
					n.length > 1 && v(d, {
						name: "service",
						label: R("trial.service"),
						choices: n,
						emptyLabel: R("trial.anyService")
					}),
					v(d, {
						name: "at",
						type: "datetime-local",
						label: R("trial.at"),
						defaultValue: uo()
					}),
					v(d, {
						name: "customer",
						label: R("var.nick"),
						defaultValue: "Maria"
					}),
					v(d, {
						name: "contact.email",
						label: R("var.contact.email")
					}),
					v(d, {
						name: "customer.language",
						label: R("trial.language"),
						choices: r.map((e) => ({
							value: e,
							label: g(e)
						}))
					}),
					["signedIn", "unstaffed"].map((e) => v("label", {
						class: "admin-check",
						children: [v("input", {
							type: "checkbox",
							name: e
						}), R(`trial.${e}`)]
					}, e))
				]
			})] })
		]
	});
}
function ts({ trial: { entries: e, possible: t, expected_values: n }, onAct: r }) {
	let i = t.includes("say"), a = e.findLast(({ kind: e, choices: t }) => t.length > 0 || e !== "message"), s = (e) => $((t, n) => {
		let i = e(t);
		i && r(i), n.reset();
	}), c = [
		"solved",
		"agent",
		"failed"
	].map((e) => ({
		value: e,
		label: ir({}, e)
	}));
	return v(p, { children: [
		v("div", {
			class: "row wrap flow-answers",
			children: i && a?.choices.map((e) => v(_, {
				small: !0,
				onClick: () => r({
					kind: "say",
					text: e
				}),
				children: e
			}, e))
		}),
		t.includes("bot") && v("form", {
			class: "admin-rows",
			onSubmit: s(({ text: e, result: t }) => ({
				kind: "bot",
				text: e,
				result: t
			})),
			children: [
				v(d, {
					name: "text",
					label: R("trial.botText"),
					autocomplete: "off"
				}),
				v(d, {
					name: "result",
					label: R("trial.botResult"),
					choices: c,
					emptyLabel: R("trial.botContinues")
				}),
				v(_, {
					type: "submit",
					small: !0,
					children: R("trial.bot")
				})
			]
		}),
		t.includes("respond") && v("form", {
			class: "admin-rows",
			onSubmit: s((e) => ({
				kind: "respond",
				values: e
			})),
			children: [n.map((e) => v(d, {
				name: e,
				label: nr(e),
				autocomplete: "off"
			}, e)), v(_, {
				type: "submit",
				small: !0,
				children: R("trial.respond")
			})]
		}),
		v("form", {
			class: "row flow-composer",
			onSubmit: s(({ text: e }) => e && i ? {
				kind: "say",
				text: e
			} : void 0),
			children: [v("input", {
				name: "text",
				class: "field",
				dir: "auto",
				autocomplete: "off",
				maxLength: 2e3,
				readOnly: !i,
				"aria-label": R("trial.write"),
				placeholder: R(i ? "trial.write" : "trial.closed")
			}), v(_, {
				type: "submit",
				icon: o,
				iconLabel: R("trial.send"),
				"aria-disabled": !i
			})]
		}),
		v("div", {
			class: "row wrap",
			children: [
				"accept",
				"end",
				"reject",
				"wait"
			].filter((e) => t.includes(e)).map((e) => v(_, {
				small: !0,
				onClick: () => r({ kind: e }),
				children: R(`trial.${e}`)
			}, e))
		})
	] });
}
// src/admin/sections/flow/Trial.tsx
function ns(e) {
	let t = w(null), n = w(0), r = y(null), i = (e) => {
		t.value = e, n.value += 1, r.current?.focus();
	};
	return v("section", {
		class: "flow-trial",
		"aria-labelledby": "flow-trial-title",
		children: [
			v("div", {
				class: "row flow-head",
				children: [
					v("h2", {
						id: "flow-trial-title",
						class: "grow",
						tabIndex: -1,
						ref: r,
						children: R("trial")
					}),
					t.value && v(_, {
						small: !0,
						bare: !0,
						onClick: () => i(t.value),
						children: R("trial.restart")
					}),
					t.value && v(_, {
						small: !0,
						bare: !0,
						onClick: () => i(null),
						children: R("trial.stop")
					})
				]
			}),
			v("div", {
				hidden: t.value !== null,
				children: v(es, {
					catalog: e.catalog,
					onStart: i
				})
			}),
			t.value && v(rs, {
				...e,
				script: t.value
			}, n.value)
		]
	});
}
function rs({ name: e, catalog: t, reached: n, script: r }) {
	let i = A(), a = w([]), o = y(null), s = y(null), c = () => !!i.check.value?.outcome?.errors.length, { data: u, problem: d } = l(async () => {
		let [t, n] = [i.entries.peek().map(nn), a.peek()];
		if (c() || t.length > 0 && !i.isChecked.peek()) return s.current;
		let o = {
			edits: t,
			script: {
				...r,
				actions: n
			}
		};
		return {
			...await ee("POST /v1/admin/flows/{name}/trial", {
				path: { name: e },
				body: o,
				timeoutMs: lt
			}),
			sent: n
		};
	}, e, JSON.stringify([
		st.value,
		i.isChecked.value && i.check.value?.input,
		a.value
	])), f = u.value;
	s.current = f, T(() => o.current?.scrollTo(0, o.current.scrollHeight), [f]), oe(() => (n.value = f?.entries.findLast(({ kind: e }) => e === "step")?.name, () => n.value = void 0), [f]);
	let m = (e) => {
		a.value = [...a.value.slice(0, f?.sent === a.value ? f.played : void 0), e], document.activeElement?.closest(".flow-composer") || o.current?.focus();
	}, h = f?.entries.filter(({ kind: e }) => e !== "step") ?? [];
	return v(p, { children: [
		v("div", {
			class: "flow-log",
			role: "log",
			"aria-labelledby": "flow-trial-title",
			tabIndex: 0,
			ref: o,
			children: h.map((e, n) => v(is, {
				entry: e,
				catalog: t,
				pause: e.after_ms - (h[n - 1]?.after_ms ?? 0)
			}, n))
		}),
		f?.template_errors.map((t) => v(M, {
			kind: "warning",
			children: R("trial.templateFailed", { error: t.replace(`flow.${e}.`, "") })
		}, t)),
		c() ? v(M, {
			kind: "warning",
			children: R("trial.invalid")
		}) : d.value ? v(M, {
			kind: "error",
			children: j(d.value.details)
		}) : f && v(ts, {
			trial: f,
			onAct: m
		})
	] });
}
function is({ entry: { kind: e, name: t, text: n }, catalog: r, pause: i }) {
	return e === "step" ? null : v(p, { children: [i > 0 && v("p", {
		class: "flow-event",
		children: R("trial.later", { time: function(e) {
			let [t, n] = e >= 1728e5 ? [864e5, "d"] : e >= 72e5 ? [36e5, "h"] : e >= 12e4 ? [6e4, "m"] : [1e3, "s"];
			return rn({ "x-kind": "duration" }, `${Math.ceil(e / t)}${n}`);
		}(i) })
	}), e === "customer" || e === "message" || e === "note" ? v("p", {
		class: `flow-bubble flow-${e}`,
		dir: "auto",
		children: [e === "note" ? v("b", { children: [R("trial.note"), " "] }) : v("span", {
			class: "unseen",
			children: [t, ": "]
		}), n]
	}) : v("p", {
		class: "flow-event",
		children: R(`trial.${e}`, {
			name: e === "queued" ? dt(r, "queue", t) : t,
			text: n
		})
	})] });
}
// src/admin/sections/flow/FlowEditor.tsx
var as = 1e3;
function os({ stored: e, values: t, errors: n, warnings: r }) {
	let i = A(), a = en(...ar), o = w("diagram"), s = w(0), c = w(void 0), d = w([]), [f, p, m] = [
		String(t.toml),
		t.steps,
		o.value === "text"
	], { data: h, problem: g } = function(e, t) {
		return l(async () => t && ee("POST /v1/admin/flows/{name}/convert", {
			path: { name: e },
			body: t
		}), JSON.stringify([e, t]));
	}(e.name, m ? p && t : f ? { toml: f } : void 0), [y, b] = [p ?? h.value?.steps, p ? h.value?.toml : f], x = D(d.value.at(-1)?.after, t) ? d.value : [], S = x.at(-1), te = (n, r) => {
		let a = k({ toml: f }, "steps", D(n, h.value?.steps) ? void 0 : n), o = r ? 0 : Date.now(), s = S && !r && o - S.at < as;
		d.value = s ? x.with(-1, {
			...S,
			after: a,
			at: o
		}) : [...x, {
			before: t,
			after: a,
			at: o
		}].slice(-50), i.put(e, a);
	}, ne = () => {
		d.value = x.slice(0, -1), S && i.put(e, S.before);
	}, C = v("p", {
		class: "soft flow-wide",
		children: ct("loading")
	});
	return a ? v("div", {
		class: "admin-flow",
		children: [
			v("div", {
				class: "row wrap flow-tools",
				children: [
					v("div", {
						class: "flow-views",
						role: "group",
						"aria-label": R("view"),
						children: ["diagram", "text"].map((e) => v(_, {
							small: !0,
							bare: !0,
							"aria-pressed": o.value === e,
							onClick: () => o.value = e,
							children: R(`view.${e}`)
						}, e))
					}),
					!m && v(_, {
						small: !0,
						bare: !0,
						icon: u,
						"aria-disabled": !S,
						onClick: ne,
						children: R("undo")
					}),
					v("span", { class: "grow" }),
					v(ss, {
						name: e.name,
						catalog: a
					})
				]
			}),
			v(E.Provider, {
				value: {
					section: "flow",
					name: e.name,
					isNew: !0,
					errors: n,
					warnings: r
				},
				children: g.value ? v("div", {
					class: "flow-wide",
					children: v(M, {
						kind: "error",
						children: g.value.status === 422 ? R("unreadable") : j(g.value.details)
					})
				}) : m ? b === void 0 ? C : v(lo, {
					text: b,
					onChange: (t) => i.put(e, { toml: t })
				}) : y ? v(co, {
					flow: {
						steps: y,
						catalog: a
					},
					selected: s,
					reached: c.value,
					onChange: te
				}) : C
			}),
			v(ns, {
				name: e.name,
				catalog: a,
				reached: c
			})
		]
	}) : C;
}
function ss({ name: e, catalog: t }) {
	let n = A(), r = t("service"), i = r.filter(({ values: t }) => t.flow === e), a = i.length > 0 ? R("usedBy", { services: i.map(({ title: e }) => e).join(", ") }) : R("unused");
	return v(c, {
		label: a,
		icon: ne,
		worded: !0,
		form: !0,
		children: v("div", {
			class: "admin-rows flow-services",
			children: [v("p", {
				class: "soft",
				children: R("usedBy.help")
			}), r.map((t) => {
				let r = t.base?.flow === e ? void 0 : t.base?.flow;
				return v(tt, {
					checked: i.includes(t),
					onToggle: () => n.put(t, k(t.values, "flow", i.includes(t) ? r : e)),
					children: t.title
				}, t.name);
			})]
		})
	});
}
export { os as default };
