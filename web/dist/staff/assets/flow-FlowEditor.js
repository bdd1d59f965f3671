import { $t as e, A as t, B as n, Cr as r, Dr as i, Dt as a, Er as o, H as s, Ht as c, I as l, Jt as u, Mt as d, Ot as f, Rt as p, Sr as m, Un as h, Wn as g, Zt as _, ar as v, ct as y, er as ee, fr as b, ft as te, ht as x, kt as ne, lt as re, nn as S, nt as C, qt as ie, rt as w, ur as ae, wr as oe, xn as se, xr as T, yt as ce, z as le, zt as ue } from "./shared.js";
import { f as E, i as de, l as et, p as tt, r as nt, s as rt } from "./Fields.js";
import { B as it, J as at, W as ot, X as D, Z as st, _ as ct, a as lt, at as O, et as ut, f as dt, g as en, lt as tn, nt as k, x as nn } from "./words.js";
import { i as rn, r as an } from "./catalog.js";
import { a as A, c as on } from "./Link.js";
import { t as j } from "./Notice.js";
import { C as sn, D as cn, E as M, O as ln, S as N, T as P, _ as un, a as dn, b as F, c as I, d as er, f as tr, g as nr, h as rr, k as L, l as R, m as ir, o as ar, p as z, r as B, s as V, t as or, u as sr, v as H, w as U, x as cr, y as W } from "./templates.js";
import { t as lr } from "./Tile.js";
import { r as ur, t as dr } from "./Fold.js";
import { r as G } from "./NewEntry.js";
// src/admin/sections/flow/icons.ts
var ei = {
	say: re,
	ask: ne,
	queue: f,
	pass: u,
	close: te,
	bot: y,
	set: ie,
	wait: x,
	call: a,
	mail: d
}, ti = 20, ni = 28, ri = 7, ii = 22, ai = 42, oi = 12;
function si(e) {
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
function ci(e) {
	let t = ai, n = [`M120 0v${t - 1}`], r = [...e, void 0].map((r, i) => {
		let a = r ? sn(e, i) : [], o = r && !("next" in r) && H(r) !== "queue", s = a.find(({ kind: e }) => e === "next" && o), c = a.filter((e) => e !== s), l = r ? 1 + Number("if" in r) + Number(H(r) !== "pass") : 1, u = {
			step: r,
			top: t,
			height: 14 + ti * l + ni * c.length,
			exits: c,
			down: s
		}, d = s ? ai : ii;
		return a.some(({ to: e }) => e === i + 1) && n.push(`M120 ${t + u.height}v${d - 1}`), t += u.height + d, u;
	}), i = r.flatMap((e) => e.exits.flatMap(({ from: t, to: n }, i) => {
		let [a, o] = [r[n], e.top + e.height - ni * (e.exits.length - i - .5)];
		return a && n !== t + 1 ? [[o, a.top + ri + ti / 2]] : [];
	})), a = si(i), o = (e) => 258 + oi * e, s = i.map(([e, t], n) => `M240 ${e}H${o(a[n] ?? 0)}V${t}H242`);
	return {
		boxes: r,
		arrows: [...n, ...s],
		width: o(Math.max(2, ...a)) + 4,
		height: t - ii + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
var K = ({ label: e, onClick: t }) => S("button", {
	type: "button",
	class: "flow-add",
	"aria-label": e,
	title: e,
	onClick: t,
	children: S(p, { size: "small" })
});
function li(e) {
	let { steps: t } = e.flow, { boxes: n, arrows: r, width: i, height: a } = ci(t);
	return S("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`,
			"--box": "240px"
		},
		children: [
			S("svg", {
				width: i,
				height: a,
				"aria-hidden": "true",
				children: [S("marker", {
					id: "arrow",
					viewBox: "0 0 8 8",
					refX: "7",
					refY: "4",
					markerWidth: "7",
					markerHeight: "7",
					orient: "auto",
					children: S("path", { d: "M1 1l6 3-6 3" })
				}), r.map((e) => S("path", {
					d: e,
					"marker-end": "url(#arrow)"
				}, e))]
			}),
			S(K, {
				label: L("add.first"),
				onClick: () => e.onAdd(N(t, -1))
			}),
			S("ol", {
				"aria-label": L("diagram"),
				children: n.map((n, r) => S("li", {
					class: n.step ? P(t, r) ? "after" : "" : "flow-end",
					style: {
						top: `${n.top}px`,
						height: `${n.height}px`
					},
					children: n.step ? S(ui, {
						...e,
						...n,
						step: n.step,
						index: r
					}) : L("end")
				}, r))
			})
		]
	});
}
function ui({ flow: t, step: n, index: r, exits: a, down: o, selected: s, reached: c, hasError: l, onSelect: u, onAdd: d }) {
	let f = l(r) ? e : ei[H(n)], [p, m] = [r + 1, rr(t, n)], h = "if" in n && L("if", { condition: ar(t).get(String(n.if)) ?? String(n.if) }), g = (e) => e < 0 ? "?" : e === t.steps.length ? L("end") : e + 1;
	return S(i, { children: [
		S("button", {
			type: "button",
			class: "flow-step",
			"aria-current": r === s,
			onClick: () => u(r),
			children: [
				S("span", {
					class: `row ${l(r) ? "flow-error" : ""}`,
					children: [
						S(f, { size: "small" }),
						S("b", {
							class: "grow cut",
							children: `${p}. ${R(n)}`
						}),
						l(r) ? S("span", { children: L("hasError") }) : c === M(n) ? S("span", {
							class: "flow-reached",
							children: L("reached")
						}) : P(t.steps, r) && S("span", {
							class: "soft",
							children: L("afterChat")
						})
					]
				}),
				h && S("span", {
					class: "cut soft",
					title: h,
					children: h
				}),
				S("span", {
					class: "cut",
					dir: "auto",
					title: m,
					children: m
				})
			]
		}),
		a.map((e) => S("div", {
			class: "flow-exit",
			children: [
				S("span", {
					class: "grow cut",
					children: V(n, e)
				}),
				" ",
				S("span", {
					class: "soft",
					children: ["→ ", g(e.to)]
				}),
				e.kind !== "closed" && S(K, {
					label: L("add.branch", {
						number: p,
						branch: V(n, e)
					}),
					onClick: () => d(e)
				})
			]
		}, `${e.kind} ${e.result}`)),
		o && S(K, {
			label: L("add.after", { number: p }),
			onClick: () => d(o)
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
	if (t === void 0) return O(e, "next", n);
	let r = O(e.on, t, n);
	return O(e, "on", st(r) ? void 0 : r);
}
function di(e, { kind: t, result: n, from: r, to: i }, a, o) {
	let s = e[r], c = (e) => H(a) === "close" || e === void 0 ? a : {
		...a,
		next: e
	};
	if (!s || t === "skipped") return e.toSpliced(r + 1, 0, a);
	if (t === "next" && !("if" in s && "next" in s)) return e.toSpliced(r, 1, O(s, "next", H(s) === "pass" ? M(a) : void 0), c(s.next));
	let l = J(s, n, M(a));
	t === "result" && F(l) && !F(s) && (l = O(l, "next", void 0));
	let u = Math.max(i, r + 1), d = [...e.with(r, l), ...u < e.length ? [] : [q([...e, a], o)]], f = function(e, t) {
		let [n = {}, r] = [e[t - 1], M(e[t])];
		return "if" in n ? e.toSpliced(t, 0, q(e, { next: r })) : cr(n) ? e.with(t - 1, {
			...n,
			next: r
		}) : e;
	}([...d, a], u).slice(0, -1);
	return f.toSpliced(u + f.length - d.length, 0, c(i > r ? void 0 : e[i]?.step));
}
function ea(e, t, n) {
	return e.map((e) => Object.keys(at(e.on)).filter((n) => D(e.on, n) === t).reduce((e, t) => J(e, t, n), e.next === t ? O(e, "next", n) : e));
}
function ta(e, t, n) {
	let r = e[t]?.renamed_from ?? M(e[t]), i = O({
		...e[t],
		step: n
	}, "renamed_from", r === n ? void 0 : r);
	return ea(e.with(t, i), M(e[t]), n);
}
function na(e, t) {
	let [n, r = {}, i] = [
		e[t - 1],
		e[t],
		e[t + 1]
	], a = e.toSpliced(t, 1);
	if (M(r) === "closed" && i) return ta(a, t, un);
	let o = r.next === r.step || "if" in r ? void 0 : r.next;
	return n && o !== void 0 && cr(n) && (a[t - 1] = {
		...n,
		next: o
	}), ea(a, M(r), H(r) === "close" ? void 0 : o ?? i?.step);
}
function ra(e, t) {
	let n = t.filter(({ text: e }) => e.trim()), r = W(e).reduce((e, t) => J(e, t, void 0), e), i = n.reduce((e, { text: t, target: n }) => J(e, t.trim(), n), r);
	return n.length === 0 ? O(i, "choices", void 0) : {
		...O(i, "expect", void 0),
		choices: n.map(({ text: e }) => e.trim())
	};
}
function ia(e, t) {
	let { next: n, ...r } = e[t] ?? {};
	return n === void 0 || !("if" in r) || H(r) === "pass" ? e : e.toSpliced(t, 1, r, q(e, { next: n }));
}
function aa(e, t, n) {
	let r = e[t]?.next;
	if (r !== void 0) return e.toSpliced(t + 1, 0, q(e, { next: r }));
	let i = e[t + 1] ? e : [...e, q(e, n)];
	return i.with(t, {
		...e[t],
		next: M(i[t + 1])
	});
}
function oa(e, t, n) {
	if (H(e[t] ?? {}) !== "bot") return e;
	let r = N(e, t, "solved");
	return e[r.to] ? di(e, r, q(e, n), n) : e;
}
// src/admin/sections/flow/StepField.tsx
var Y = () => it(nn("flow")), X = (e) => I(`key.${e}`) ?? h(e);
function sa({ select: t, instead: r }) {
	let { errors: i, warnings: a } = T(E), o = (e) => e.startsWith("has no action") ? L("noTarget") : n(e).replace(/`(\w+)`/g, (e, t) => `“${I(`key.${t}`) ?? t}”`);
	return t([...i, ...a]).map((t) => S("p", {
		class: i.includes(t) ? "error" : "warning",
		children: [S(e, { size: "small" }), r ?? S(ur, {
			text: o(t.message),
			lang: le(t.message)
		})]
	}, t.message));
}
function Z({ index: e, step: t, name: n, isGroup: r, children: i }) {
	let a = oe(), o = (t) => tt(t, [String(e + 1), n], !0), s = o(T(E).errors).length > 0, [c, l] = [{ "aria-describedby": `${a}-notes` }, I(`help.${n}`)];
	return S("div", {
		class: "admin-field wide",
		...r && {
			role: "group",
			"aria-labelledby": `${a}-label`,
			...c
		},
		children: [r ? S("span", {
			id: `${a}-label`,
			children: X(n)
		}) : S("label", {
			for: a,
			children: X(n)
		}), S("div", { children: [i({
			id: a,
			...c,
			"aria-invalid": s || void 0
		}), S("div", {
			id: `${a}-notes`,
			class: "admin-notes",
			children: [S(sa, {
				select: o,
				instead: t[n] === "" ? L("required") : void 0
			}), l && S("p", { children: l })]
		})] })]
	});
}
var ca = {
	save: "customer.",
	set: "system.",
	keep: "system."
}, la = /^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/, ua = (e, t) => ut(e) ? Object.fromEntries(Object.entries(e).map(([e, n]) => [t(e), n])) : t(String(e));
function da(e) {
	let { flow: t, index: n, step: r, name: i, onChange: a } = e, [o, s] = [ot(Y(), [i]), [String(n + 1), i]], [c = "", l, u] = [
		ca[i],
		r[i],
		sr(t.steps)
	], d = (e) => e.startsWith(c) && f(e.slice(c.length)) === e ? e.slice(c.length) : e, f = (e) => la.test(e) && (i !== "save" || e.includes(".")) ? e : c + e, p = l === void 0 ? void 0 : er(c ? ua(l, d) : l, t.steps), m = (e) => {
		let t = O(r, i, e === void 0 ? void 0 : tr(c ? ua(e, f) : e, [...u])), n = H(r);
		a(H(t) === n ? t : {
			...t,
			[n]: n === "set" ? {} : ""
		});
	}, h = (e) => {
		let t = (t = "") => `${String(t).trimEnd()} ${e}`.trimStart();
		m(ut(p) ? Object.fromEntries(Object.entries(p).map(([e, n]) => [e, t(n)])) : t(p));
	}, g = X(i);
	return S(Z, {
		...e,
		isGroup: !de(o, s),
		children: (e) => S("div", {
			class: "admin-rows flow-control",
			children: [S(nt, {
				schema: o,
				path: s,
				value: p,
				base: void 0,
				label: g,
				required: i === H(r),
				input: e,
				onChange: m
			}), (o["x-kind"] === "localized" || i === "mail") && S("select", {
				class: "field fit quiet",
				"aria-label": L("placeholder.label", { label: g }),
				value: "",
				onChange: ({ currentTarget: e }) => h(e.value),
				children: [S("option", {
					value: "",
					children: L("placeholder")
				}), [...u.keys()].map((e) => S("option", { children: e }, e))]
			})]
		})
	});
}
var Q = "?";
function eo(e) {
	let { flow: t, step: n, onChange: r } = e, [i, a] = [ar(t), String(n.if ?? "")], o = b(!1), s = o.value || a !== "" && !i.has(a), c = (e, t) => {
		o.value = t, r(O(n, "if", e || void 0));
	};
	return S(Z, {
		...e,
		name: "if",
		children: (e) => S("div", {
			class: "admin-rows",
			children: [S("select", {
				...e,
				class: "field",
				value: s ? Q : a,
				onChange: ({ currentTarget: { value: e } }) => c(e === Q ? a : e, e === Q),
				children: [
					S("option", {
						value: "",
						children: L("if.always")
					}),
					[...i].map(([e, t]) => S("option", {
						value: e,
						children: L("if", { condition: t })
					}, e)),
					S("option", {
						value: Q,
						children: L("if.custom")
					})
				]
			}), s && S("input", {
				class: "field",
				"aria-label": L("if.custom"),
				spellcheck: !1,
				value: a,
				onInput: ({ currentTarget: e }) => c(e.value, !0)
			})]
		})
	});
}
// src/admin/sections/flow/Branches.tsx
var to = 20, no = 40, ro = (e) => e.length > no ? `${e.slice(0, no)}…` : e;
function io({ flow: e, index: t, step: n, result: r, onChange: i }) {
	let { steps: a } = e, o = r === void 0 ? n.next : D(n.on, r), s = ln(a, t), c = r === void 0 ? V(n, N(a, t)) : z(n, r), l = F(n) ? "jump.askAgain" : t + 1 < a.length ? "jump.below" : "end";
	return S("label", {
		class: "flow-jump",
		children: [S("span", {
			dir: "auto",
			children: c
		}), S("select", {
			class: "field",
			value: String(o ?? ""),
			onChange: ({ currentTarget: e }) => i(J(n, r, e.value || void 0)),
			children: [
				S("option", {
					value: "",
					children: L(r === void 0 ? l : "jump.none")
				}),
				o !== void 0 && !s.includes(U(a, o)) && S("option", { children: String(o) }),
				s.map((t) => {
					let n = a[t] ?? {};
					return S("option", {
						value: M(n),
						children: [`${t + 1}. ${R(n)}`, ro(rr(e, n))].filter(Boolean).join(": ")
					}, t);
				})
			]
		})]
	});
}
function ao(e) {
	let { step: t } = e, n = b(""), r = b([]), i = new Set([
		...W(t),
		...cn(t),
		...r.value
	]), a = () => {
		r.value = [...r.value, n.value.trim()].filter(Boolean), n.value = "";
	};
	return S(Z, {
		...e,
		name: "next",
		isGroup: !0,
		children: () => S("div", {
			class: "admin-rows",
			children: [
				[...i].map((t) => S(io, {
					...e,
					result: t
				}, t)),
				S(io, { ...e }),
				H(t) === "bot" && S("div", {
					class: "flow-custom",
					children: [S("label", {
						class: "labelled grow",
						children: [S("span", {
							class: "soft",
							children: L("jump.custom")
						}), S("input", {
							class: "field",
							value: n.value,
							onInput: ({ currentTarget: e }) => n.value = e.value,
							onKeyDown: ({ key: e }) => e === "Enter" && a()
						})]
					}), S(C, {
						icon: p,
						iconLabel: L("jump.add"),
						onClick: a
					})]
				})
			]
		})
	});
}
function oo(e) {
	let { step: t, onChange: n } = e, r = W(t).map((e) => ({
		text: e,
		target: D(t.on, e)
	})), i = b(r), a = k(ra(t, i.value), t) ? i.value : r, o = (e) => {
		i.value = e, n(ra(t, e));
	}, s = a.at(-1)?.text === "" || a.length >= to ? a : [...a, { text: "" }];
	return S(Z, {
		...e,
		name: "choices",
		isGroup: !0,
		children: () => S("div", {
			class: "admin-rows",
			children: s.map((e, t) => S("div", {
				class: "row",
				children: [S("input", {
					class: "field",
					dir: "auto",
					"aria-label": L("answer", { number: t + 1 }),
					placeholder: L("answer.new"),
					value: e.text,
					onInput: ({ currentTarget: n }) => o(a.toSpliced(t, 1, {
						...e,
						text: n.value
					}))
				}), e.text && S(et, {
					label: e.text,
					onRemove: () => o(a.toSpliced(t, 1))
				})]
			}, t))
		})
	});
}
// src/admin/sections/flow/StepForm.tsx
var so = [
	"choices",
	"expect",
	"save",
	"announce",
	"add_tags",
	"send",
	"keep",
	"subject"
], co = [
	"step",
	"if",
	"on",
	"next"
];
function lo(e) {
	let t = Y().anyOf?.find(({ title: t }) => t === H(e)), n = (t) => t === "within" && cn(e).length === 0 || t === "expect" && W(e).length > 0;
	return [t, Y()].flatMap((e) => e?.["x-order"] ?? []).filter((t) => !co.includes(t) && (t in e || !n(t)));
}
function uo({ flow: e, index: t, onChange: n }) {
	let { steps: r } = e, a = r[t] ?? {}, o = b(a).value, [s, c] = [H(a), lo(a)], l = {
		flow: e,
		index: t,
		step: a,
		onChange: (e) => n(r.with(t, e))
	}, u = c.filter((e) => e === s || so.includes(e) || e in o), d = (e) => e === "choices" ? S(oo, { ...l }, e) : S(da, {
		...l,
		name: e
	}, e), f = ({ key: e = "" }) => {
		let [n, r = ""] = e.split(".");
		return n === String(t + 1) && ![
			...c,
			"if",
			"next"
		].includes(r);
	}, p = (e) => ({
		disabled: !r[e] || [a, r[e]].some((e) => M(e) === "closed"),
		onClick: () => n(r.toSpliced(t, 1).toSpliced(e, 0, a), e)
	});
	return S(i, { children: [
		S("div", {
			class: "row flow-head",
			children: [
				S("h2", {
					id: "flow-step-title",
					class: "grow",
					tabIndex: -1,
					children: `${t + 1}. ${R(a)}`
				}),
				S(C, {
					bare: !0,
					small: !0,
					icon: _,
					iconLabel: L("moveUp"),
					...p(t - 1)
				}),
				S(C, {
					bare: !0,
					small: !0,
					icon: _,
					class: "flow-down",
					iconLabel: L("moveDown"),
					...p(t + 1)
				}),
				S(C, {
					bare: !0,
					small: !0,
					disabled: r.length === 1,
					onClick: () => n(na(r, t), Math.max(0, t - 1)),
					children: L("remove")
				})
			]
		}),
		S("div", {
			class: "admin-notes",
			children: S(sa, { select: (e) => e.filter(f) })
		}),
		S("div", {
			class: "admin-fields",
			children: [
				u.map(d),
				S(eo, {
					...l,
					onChange: "if" in a ? l.onChange : (e) => n(ia(r.with(t, e), t))
				}),
				s !== "close" && S(ao, { ...l }),
				S(dr, {
					title: L("more"),
					reveal: !1,
					children: [c.filter((e) => !u.includes(e)).map(d), M(a) !== "closed" && S(es, {
						flow: e,
						index: t,
						onChange: n
					})]
				})
			]
		})
	] });
}
function es({ flow: { steps: e }, index: t, onChange: n }) {
	let r = b(M(e[t])), i = (n) => n !== "" && n !== "closed" && [-1, t].includes(U(e, n)), a = (a) => {
		r.value = a, i(G("flow", a)) && n(ta(e, t, G("flow", a)));
	}, o = i(G("flow", r.value)) ? void 0 : L("nameTaken");
	return S(w, {
		label: L("key.step"),
		value: r.value,
		error: o,
		onInput: ({ currentTarget: e }) => a(e.value)
	});
}
// src/admin/sections/flow/StepEditor.tsx
function ts({ flow: e, selected: t, reached: n, onChange: a }) {
	let { steps: o } = e, { errors: c } = T(E), l = b(null), u = b(0), [d, f] = [Math.min(t.value, o.length - 1), l.value];
	r(() => {
		u.value !== 0 && (document.querySelector(".flow-step[aria-current=true]")?.scrollIntoView({ block: "nearest" }), document.getElementById("flow-step-title")?.focus());
	}, [u.value]);
	let m = (e) => {
		t.value = e, u.value += 1;
	}, h = (e, t) => {
		a(e, t !== void 0), t !== void 0 && m(t);
	}, g = f === "closed" || f !== null && P(o, f.from), _ = (e, t) => {
		let n = e === "closed" ? {
			...t,
			step: un
		} : q(o, t), r = e === "closed" ? [...o, n] : di(o, e, n, B(g)), i = U(r, M(n));
		l.value = null;
		let a = H(n) === "pass" ? aa(r, i, B(g)) : ia(r, i);
		h(oa(a, i, B(g)), i);
	};
	return S(i, { children: [
		S("div", {
			class: "flow-picture",
			children: [S(li, {
				flow: e,
				selected: d,
				reached: n,
				hasError: (e) => tt(c, [String(e + 1)], !0).length > 0,
				onSelect: m,
				onAdd: (e) => l.value = e
			}), U(o, "closed") < 0 && S(C, {
				small: !0,
				bare: !0,
				icon: p,
				onClick: () => l.value = "closed",
				children: L("add.afterChat")
			})]
		}),
		S("section", {
			class: "flow-form",
			"aria-labelledby": "flow-step-title",
			children: S(uo, {
				flow: e,
				index: d,
				onChange: h
			}, `${u.value} ${d}`)
		}),
		f && S(s, {
			title: L("add"),
			onClose: () => l.value = null,
			children: S("div", {
				class: "admin-choice-tiles",
				children: nr.filter((e) => !g || !["bot", "close"].includes(e)).map((t) => {
					let n = dn(t, e), r = !n && I(`needs.${t}`) || L(`action.${t}.detail`);
					return S(lr, {
						icon: ei[t],
						title: L(`action.${t}`),
						detail: r,
						onSelect: n && (() => _(f, n))
					}, t);
				})
			})
		})
	] });
}
// src/admin/sections/flow/TextEditor.tsx
function ns({ text: e, onChange: t }) {
	let { errors: r, warnings: i } = T(E), a = m(null), o = e.split("\n"), s = (e) => {
		let t = o.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		a.current?.focus({ preventScroll: !0 }), a.current?.setSelectionRange(t, t + (o[e - 1]?.length ?? 0)), a.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, c = [...r, ...i], l = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return S("div", {
		class: "flow-wide",
		children: [S("div", {
			class: "editor",
			dir: "ltr",
			children: [S("div", {
				class: "numbers",
				"aria-hidden": "true",
				children: o.map((e, t) => S("div", {
					class: l(c.find(({ line: e }) => e === t + 1)),
					children: t + 1
				}, t))
			}), S("textarea", {
				ref: a,
				"aria-label": L("text"),
				"aria-describedby": "flow-findings",
				"aria-invalid": r.length > 0 || void 0,
				wrap: "off",
				spellcheck: !1,
				autocapitalize: "off",
				rows: o.length + 1,
				value: e,
				onInput: ({ currentTarget: e }) => t(e.value)
			})]
		}), S("div", {
			id: "flow-findings",
			class: "admin-notes",
			children: c.map((e, t) => S("p", {
				class: l(e),
				children: [e.line !== void 0 && S("button", {
					type: "button",
					onClick: () => s(e.line ?? 1),
					children: L("line", { line: e.line })
				}), S("span", {
					lang: le(e.message),
					children: g(n(e.message))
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
function rs() {
	let e = new Date();
	for (; e.getUTCDay() % 6 == 0;) e.setUTCDate(e.getUTCDate() + 1);
	return `${e.toISOString().slice(0, 10)}T12:00`;
}
function is({ catalog: e, onStart: t }) {
	let n = e("service").map(({ name: e, title: t }) => ({
		value: e,
		label: t
	})), r = [...new Set([ae.value.slice(0, 2), ...v])];
	return n.length === 0 ? S("p", {
		class: "soft",
		children: L("needs.service")
	}) : S("form", {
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
			S("p", {
				class: "soft",
				children: L("trial.help")
			}),
			S(C, {
				type: "submit",
				children: L("trial.start")
			}),
			S("details", { children: [S("summary", { children: L("trial.circumstances") }), S("div", {
				class: "admin-rows",
				children: [
					n.length > 1 && S(w, {
						name: "service",
						label: L("trial.service"),
						choices: n,
						emptyLabel: L("trial.anyService")
					}),
					S(w, {
						name: "at",
						type: "datetime-local",
						label: L("trial.at"),
						defaultValue: rs()
					}),
					S(w, {
						name: "customer",
						label: L("var.nick"),
						defaultValue: "Maria"
					}),
					S(w, {
						name: "contact.email",
						label: L("var.contact.email")
					}),
					S(w, {
						name: "customer.language",
						label: L("trial.language"),
						choices: r.map((e) => ({
							value: e,
							label: ee(e)
						}))
					}),
					["signedIn", "unstaffed"].map((e) => S("label", {
						class: "admin-check",
						children: [S("input", {
							type: "checkbox",
							name: e
						}), L(`trial.${e}`)]
					}, e))
				]
			})] })
		]
	});
}
function as({ trial: { entries: e, possible: t, expected_values: n }, onAct: r }) {
	let a = t.includes("say"), o = e.findLast(({ kind: e, choices: t }) => t.length > 0 || e !== "message"), s = (e) => $((t, n) => {
		let i = e(t);
		i && r(i), n.reset();
	}), l = [
		"solved",
		"agent",
		"failed"
	].map((e) => ({
		value: e,
		label: z({}, e)
	}));
	return S(i, { children: [
		S("div", {
			class: "row wrap flow-answers",
			children: a && o?.choices.map((e) => S(C, {
				small: !0,
				onClick: () => r({
					kind: "say",
					text: e
				}),
				children: e
			}, e))
		}),
		t.includes("bot") && S("form", {
			class: "admin-rows",
			onSubmit: s(({ text: e, result: t }) => ({
				kind: "bot",
				text: e,
				result: t
			})),
			children: [
				S(w, {
					name: "text",
					label: L("trial.botText"),
					autocomplete: "off"
				}),
				S(w, {
					name: "result",
					label: L("trial.botResult"),
					choices: l,
					emptyLabel: L("trial.botContinues")
				}),
				S(C, {
					type: "submit",
					small: !0,
					children: L("trial.bot")
				})
			]
		}),
		t.includes("respond") && S("form", {
			class: "admin-rows",
			onSubmit: s((e) => ({
				kind: "respond",
				values: e
			})),
			children: [n.map((e) => S(w, {
				name: e,
				label: ir(e),
				autocomplete: "off"
			}, e)), S(C, {
				type: "submit",
				small: !0,
				children: L("trial.respond")
			})]
		}),
		S("form", {
			class: "row flow-composer",
			onSubmit: s(({ text: e }) => e && a ? {
				kind: "say",
				text: e
			} : void 0),
			children: [S("input", {
				name: "text",
				class: "field",
				dir: "auto",
				autocomplete: "off",
				maxLength: 2e3,
				readOnly: !a,
				"aria-label": L("trial.write"),
				placeholder: L(a ? "trial.write" : "trial.closed")
			}), S(C, {
				type: "submit",
				icon: c,
				iconLabel: L("trial.send"),
				"aria-disabled": !a
			})]
		}),
		S("div", {
			class: "row wrap",
			children: [
				"accept",
				"end",
				"reject",
				"wait"
			].filter((e) => t.includes(e)).map((e) => S(C, {
				small: !0,
				onClick: () => r({ kind: e }),
				children: L(`trial.${e}`)
			}, e))
		})
	] });
}
// src/admin/sections/flow/Trial.tsx
function os(e) {
	let t = b(null), n = b(0), r = m(null), i = (e) => {
		t.value = e, n.value += 1, r.current?.focus();
	};
	return S("section", {
		class: "flow-trial",
		"aria-labelledby": "flow-trial-title",
		children: [
			S("div", {
				class: "row flow-head",
				children: [
					S("h2", {
						id: "flow-trial-title",
						class: "grow",
						tabIndex: -1,
						ref: r,
						children: L("trial")
					}),
					t.value && S(C, {
						small: !0,
						bare: !0,
						onClick: () => i(t.value),
						children: L("trial.restart")
					}),
					t.value && S(C, {
						small: !0,
						bare: !0,
						onClick: () => i(null),
						children: L("trial.stop")
					})
				]
			}),
			S("div", {
				hidden: t.value !== null,
				children: S(is, {
					catalog: e.catalog,
					onStart: i
				})
			}),
			t.value && S(ss, {
				...e,
				script: t.value
			}, n.value)
		]
	});
}
function ss({ name: e, catalog: t, reached: n, script: a }) {
	let s = A(), c = b([]), u = m(null), d = m(null), f = () => !!s.check.value?.outcome?.errors.length, { data: p, problem: h } = l(async () => {
		let [t, n] = [s.entries.peek().map(on), c.peek()];
		if (f() || t.length > 0 && !s.isChecked.peek()) return d.current;
		let r = {
			edits: t,
			script: {
				...a,
				actions: n
			}
		};
		return {
			...await se("POST /v1/admin/flows/{name}/trial", {
				path: { name: e },
				body: r,
				timeoutMs: en
			}),
			sent: n
		};
	}, e, JSON.stringify([
		ct.value,
		s.isChecked.value && s.check.value?.input,
		c.value
	])), g = p.value;
	d.current = g, r(() => u.current?.scrollTo(0, u.current.scrollHeight), [g]), o(() => (n.value = g?.entries.findLast(({ kind: e }) => e === "step")?.name, () => n.value = void 0), [g]);
	let _ = (e) => {
		c.value = [...c.value.slice(0, g?.sent === c.value ? g.played : void 0), e], document.activeElement?.closest(".flow-composer") || u.current?.focus();
	}, v = g?.entries.filter(({ kind: e }) => e !== "step") ?? [];
	return S(i, { children: [
		S("div", {
			class: "flow-log",
			role: "log",
			"aria-labelledby": "flow-trial-title",
			tabIndex: 0,
			ref: u,
			children: v.map((e, n) => S(cs, {
				entry: e,
				catalog: t,
				pause: e.after_ms - (v[n - 1]?.after_ms ?? 0)
			}, n))
		}),
		g?.template_errors.map((t) => S(j, {
			kind: "warning",
			children: L("trial.templateFailed", { error: t.replace(`flow.${e}.`, "") })
		}, t)),
		f() ? S(j, {
			kind: "warning",
			children: L("trial.invalid")
		}) : h.value ? S(j, {
			kind: "error",
			children: lt(h.value.details)
		}) : g && S(as, {
			trial: g,
			onAct: _
		})
	] });
}
function cs({ entry: { kind: e, name: t, text: n }, catalog: r, pause: a }) {
	return e === "step" ? null : S(i, { children: [a > 0 && S("p", {
		class: "flow-event",
		children: L("trial.later", { time: function(e) {
			let [t, n] = e >= 1728e5 ? [864e5, "d"] : e >= 72e5 ? [36e5, "h"] : e >= 12e4 ? [6e4, "m"] : [1e3, "s"];
			return dt({ "x-kind": "duration" }, `${Math.ceil(e / t)}${n}`);
		}(a) })
	}), e === "customer" || e === "message" || e === "note" ? S("p", {
		class: `flow-bubble flow-${e}`,
		dir: "auto",
		children: [e === "note" ? S("b", { children: [L("trial.note"), " "] }) : S("span", {
			class: "unseen",
			children: [t, ": "]
		}), n]
	}) : S("p", {
		class: "flow-event",
		children: L(`trial.${e}`, {
			name: e === "queued" ? an(r, "queue", t) : t,
			text: n
		})
	})] });
}
// src/admin/sections/flow/FlowEditor.tsx
var ls = 1e3;
function us({ stored: e, values: t, errors: n, warnings: r }) {
	let i = A(), a = rn(...or), o = b("diagram"), s = b(0), c = b(void 0), u = b([]), [d, f, p] = [
		String(t.toml),
		t.steps,
		o.value === "text"
	], { data: m, problem: h } = function(e, t) {
		return l(async () => t && se("POST /v1/admin/flows/{name}/convert", {
			path: { name: e },
			body: t
		}), JSON.stringify([e, t]));
	}(e.name, p ? f && t : d ? { toml: d } : void 0), [g, _] = [f ?? m.value?.steps, f ? m.value?.toml : d], v = k(u.value.at(-1)?.after, t) ? u.value : [], y = v.at(-1), ee = (n, r) => {
		let a = O({ toml: d }, "steps", k(n, m.value?.steps) ? void 0 : n), o = r ? 0 : Date.now(), s = y && !r && o - y.at < ls;
		u.value = s ? v.with(-1, {
			...y,
			after: a,
			at: o
		}) : [...v, {
			before: t,
			after: a,
			at: o
		}].slice(-50), i.put(e, a);
	}, te = () => {
		u.value = v.slice(0, -1), y && i.put(e, y.before);
	}, x = S("p", {
		class: "soft flow-wide",
		children: tn("loading")
	});
	return a ? S("div", {
		class: "admin-flow",
		children: [
			S("div", {
				class: "row wrap flow-tools",
				children: [
					S("div", {
						class: "flow-views",
						role: "group",
						"aria-label": L("view"),
						children: ["diagram", "text"].map((e) => S(C, {
							small: !0,
							bare: !0,
							"aria-pressed": o.value === e,
							onClick: () => o.value = e,
							children: L(`view.${e}`)
						}, e))
					}),
					!p && S(C, {
						small: !0,
						bare: !0,
						icon: ue,
						"aria-disabled": !y,
						onClick: te,
						children: L("undo")
					}),
					S("span", { class: "grow" }),
					S(ds, {
						name: e.name,
						catalog: a
					})
				]
			}),
			S(E.Provider, {
				value: {
					section: "flow",
					name: e.name,
					isNew: !0,
					errors: n,
					warnings: r
				},
				children: h.value ? S("div", {
					class: "flow-wide",
					children: S(j, {
						kind: "error",
						children: h.value.status === 422 ? L("unreadable") : lt(h.value.details)
					})
				}) : p ? _ === void 0 ? x : S(ns, {
					text: _,
					onChange: (t) => i.put(e, { toml: t })
				}) : g ? S(ts, {
					flow: {
						steps: g,
						catalog: a
					},
					selected: s,
					reached: c.value,
					onChange: ee
				}) : x
			}),
			S(os, {
				name: e.name,
				catalog: a,
				reached: c
			})
		]
	}) : x;
}
function ds({ name: n, catalog: r }) {
	let i = A(), a = r("service"), o = a.filter(({ values: e }) => e.flow === n), s = o.length > 0 ? L("usedBy", { services: o.map(({ title: e }) => e).join(", ") }) : L("unused");
	return S("div", {
		class: o.length > 0 ? void 0 : "flow-unused",
		children: S(t, {
			label: s,
			icon: o.length > 0 ? ce : e,
			worded: !0,
			form: !0,
			children: S("div", {
				class: "admin-rows flow-services",
				children: [S("p", {
					class: "soft",
					children: L("usedBy.help")
				}), a.map((e) => {
					let t = e.base?.flow === n ? void 0 : e.base?.flow;
					return S(rt, {
						checked: o.includes(e),
						onToggle: () => i.put(e, O(e.values, "flow", o.includes(e) ? t : n)),
						children: e.title
					}, e.name);
				})]
			})
		})
	});
}
export { us as default };
