import { $ as e, $t as t, A as n, Bn as r, Cr as i, Et as a, Ft as o, Gt as s, I as c, It as l, Jt as u, Tt as d, Vn as f, Wt as p, Xt as m, Zn as h, at as g, br as _, et as v, ft as y, gt as b, kt as x, lr as S, lt as C, nr as ee, ot as te, sr as w, vn as ne, vr as T, wr as E, wt as re, xr as ie, yr as D, z as ae, zt as oe } from "./shared.js";
import { f as O, i as se, l as ce, p as le, r as ue, s as de } from "./Fields.js";
import { F as k, I as et, J as tt, N as nt, T as rt, V as A, W as j, k as it, n as at, o as ot, t as st, z as ct } from "./center.js";
import { i as lt, r as ut } from "./catalog.js";
import { a as M, c as dt } from "./Link.js";
import { a as N, f as en } from "./words.js";
import { t as P } from "./Notice.js";
import { C as tn, D as nn, E as F, O as rn, S as an, T as I, _ as on, a as sn, b as L, c as R, d as cn, f as ln, g as un, h as z, k as B, l as V, m as dn, o as er, p as tr, r as nr, s as H, t as rr, u as ir, v as U, w as W, x as ar, y as G } from "./templates.js";
import { t as or } from "./Tile.js";
import { r as sr, t as cr } from "./Fold.js";
import { r as K } from "./NewEntry.js";
// src/admin/sections/flow/icons.ts
var lr = {
	say: te,
	ask: a,
	queue: d,
	pass: s,
	close: C,
	bot: g,
	set: p,
	wait: y,
	call: re,
	mail: x
}, ur = 20, dr = 28, ei = 7, ti = 22, ni = 42, ri = 12;
function ii(e) {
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
function ai(e) {
	let t = ni, n = [`M120 0v${t - 1}`], r = [...e, void 0].map((r, i) => {
		let a = r ? tn(e, i) : [], o = r && !("next" in r) && U(r) !== "queue", s = a.find(({ kind: e }) => e === "next" && o), c = a.filter((e) => e !== s), l = r ? 1 + Number("if" in r) + Number(U(r) !== "pass") : 1, u = {
			step: r,
			top: t,
			height: 14 + ur * l + dr * c.length,
			exits: c,
			down: s
		}, d = s ? ni : ti;
		return a.some(({ to: e }) => e === i + 1) && n.push(`M120 ${t + u.height}v${d - 1}`), t += u.height + d, u;
	}), i = r.flatMap((e) => e.exits.flatMap(({ from: t, to: n }, i) => {
		let [a, o] = [r[n], e.top + e.height - dr * (e.exits.length - i - .5)];
		return a && n !== t + 1 ? [[o, a.top + ei + ur / 2]] : [];
	})), a = ii(i), o = (e) => 258 + ri * e, s = i.map(([e, t], n) => `M240 ${e}H${o(a[n] ?? 0)}V${t}H242`);
	return {
		boxes: r,
		arrows: [...n, ...s],
		width: o(Math.max(2, ...a)) + 4,
		height: t - ti + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
var q = ({ label: e, onClick: n }) => t("button", {
	type: "button",
	class: "flow-add",
	"aria-label": e,
	title: e,
	onClick: n,
	children: t(o, { size: "small" })
});
function oi(e) {
	let { steps: n } = e.flow, { boxes: r, arrows: i, width: a, height: o } = ai(n);
	return t("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${a}px`,
			height: `${o}px`,
			"--box": "240px"
		},
		children: [
			t("svg", {
				width: a,
				height: o,
				"aria-hidden": "true",
				children: [t("marker", {
					id: "arrow",
					viewBox: "0 0 8 8",
					refX: "7",
					refY: "4",
					markerWidth: "7",
					markerHeight: "7",
					orient: "auto",
					children: t("path", { d: "M1 1l6 3-6 3" })
				}), i.map((e) => t("path", {
					d: e,
					"marker-end": "url(#arrow)"
				}, e))]
			}),
			t(q, {
				label: B("add.first"),
				onClick: () => e.onAdd(an(n, -1))
			}),
			t("ol", {
				"aria-label": B("diagram"),
				children: r.map((r, i) => t("li", {
					class: r.step ? I(n, i) ? "after" : "" : "flow-end",
					style: {
						top: `${r.top}px`,
						height: `${r.height}px`
					},
					children: r.step ? t(si, {
						...e,
						...r,
						step: r.step,
						index: i
					}) : B("end")
				}, i))
			})
		]
	});
}
function si({ flow: e, step: n, index: r, exits: i, down: a, selected: o, reached: s, hasError: c, onSelect: l, onAdd: u }) {
	let d = c(r) ? m : lr[U(n)], [f, p] = [r + 1, z(e, n)], h = "if" in n && B("if", { condition: er(e).get(String(n.if)) ?? String(n.if) }), g = (t) => t < 0 ? "?" : t === e.steps.length ? B("end") : t + 1;
	return t(E, { children: [
		t("button", {
			type: "button",
			class: "flow-step",
			"aria-current": r === o,
			onClick: () => l(r),
			children: [
				t("span", {
					class: `row ${c(r) ? "flow-error" : ""}`,
					children: [
						t(d, { size: "small" }),
						t("b", {
							class: "grow cut",
							children: `${f}. ${V(n)}`
						}),
						c(r) ? t("span", { children: B("hasError") }) : s === F(n) ? t("span", {
							class: "flow-reached",
							children: B("reached")
						}) : I(e.steps, r) && t("span", {
							class: "soft",
							children: B("afterChat")
						})
					]
				}),
				h && t("span", {
					class: "cut soft",
					title: h,
					children: h
				}),
				t("span", {
					class: "cut",
					dir: "auto",
					title: p,
					children: p
				})
			]
		}),
		i.map((e) => t("div", {
			class: "flow-exit",
			children: [
				t("span", {
					class: "grow cut",
					children: H(n, e)
				}),
				" ",
				t("span", {
					class: "soft",
					children: ["→ ", g(e.to)]
				}),
				e.kind !== "closed" && t(q, {
					label: B("add.branch", {
						number: f,
						branch: H(n, e)
					}),
					onClick: () => u(e)
				})
			]
		}, `${e.kind} ${e.result}`)),
		a && t(q, {
			label: B("add.after", { number: f }),
			onClick: () => u(a)
		})
	] });
}
// src/admin/sections/flow/edit.ts
function J(e, t) {
	let n = U(t);
	for (let r = 2; W(e, n) >= 0; r += 1) n = `${U(t)}-${r}`;
	return {
		step: n,
		...t
	};
}
function Y(e, t, n) {
	if (t === void 0) return j(e, "next", n);
	let r = j(e.on, t, n);
	return j(e, "on", et(r) ? void 0 : r);
}
function ci(e, { kind: t, result: n, from: r, to: i }, a, o) {
	let s = e[r], c = (e) => U(a) === "close" || e === void 0 ? a : {
		...a,
		next: e
	};
	if (!s || t === "skipped") return e.toSpliced(r + 1, 0, a);
	if (t === "next" && !("if" in s && "next" in s)) return e.toSpliced(r, 1, j(s, "next", U(s) === "pass" ? F(a) : void 0), c(s.next));
	let l = Y(s, n, F(a));
	t === "result" && L(l) && !L(s) && (l = j(l, "next", void 0));
	let u = Math.max(i, r + 1), d = [...e.with(r, l), ...u < e.length ? [] : [J([...e, a], o)]], f = function(e, t) {
		let [n = {}, r] = [e[t - 1], F(e[t])];
		return "if" in n ? e.toSpliced(t, 0, J(e, { next: r })) : ar(n) ? e.with(t - 1, {
			...n,
			next: r
		}) : e;
	}([...d, a], u).slice(0, -1);
	return f.toSpliced(u + f.length - d.length, 0, c(i > r ? void 0 : e[i]?.step));
}
function li(e, t, n) {
	return e.map((e) => Object.keys(nt(e.on)).filter((n) => k(e.on, n) === t).reduce((e, t) => Y(e, t, n), e.next === t ? j(e, "next", n) : e));
}
function ui(e, t, n) {
	let r = e[t]?.renamed_from ?? F(e[t]), i = j({
		...e[t],
		step: n
	}, "renamed_from", r === n ? void 0 : r);
	return li(e.with(t, i), F(e[t]), n);
}
function di(e, t) {
	let [n, r = {}, i] = [
		e[t - 1],
		e[t],
		e[t + 1]
	], a = e.toSpliced(t, 1);
	if (F(r) === "closed" && i) return ui(a, t, on);
	let o = r.next === r.step || "if" in r ? void 0 : r.next;
	return n && o !== void 0 && ar(n) && (a[t - 1] = {
		...n,
		next: o
	}), li(a, F(r), U(r) === "close" ? void 0 : o ?? i?.step);
}
function ea(e, t) {
	let n = t.filter(({ text: e }) => e.trim()), r = G(e).reduce((e, t) => Y(e, t, void 0), e), i = n.reduce((e, { text: t, target: n }) => Y(e, t.trim(), n), r);
	return n.length === 0 ? j(i, "choices", void 0) : {
		...j(i, "expect", void 0),
		choices: n.map(({ text: e }) => e.trim())
	};
}
function ta(e, t) {
	let { next: n, ...r } = e[t] ?? {};
	return n === void 0 || !("if" in r) || U(r) === "pass" ? e : e.toSpliced(t, 1, r, J(e, { next: n }));
}
function na(e, t, n) {
	let r = e[t]?.next;
	if (r !== void 0) return e.toSpliced(t + 1, 0, J(e, { next: r }));
	let i = e[t + 1] ? e : [...e, J(e, n)];
	return i.with(t, {
		...e[t],
		next: F(i[t + 1])
	});
}
// src/admin/sections/flow/StepField.tsx
var X = () => rt(ot("flow")), Z = (e) => R(`key.${e}`) ?? r(e);
function ra({ select: e, instead: n }) {
	let { errors: r, warnings: i } = T(O), a = (e) => e.startsWith("has no action") ? B("noTarget") : e.replace(/`(\w+)`/g, (e, t) => `“${R(`key.${t}`) ?? t}”`);
	return e([...r, ...i]).map((e) => t("p", {
		class: r.includes(e) ? "error" : "warning",
		children: [t(m, { size: "small" }), n ?? t(sr, { text: a(e.message) })]
	}, e.message));
}
function Q({ index: e, step: n, name: r, isGroup: i, children: a }) {
	let o = ie(), s = (t) => le(t, [String(e + 1), r], !0), c = s(T(O).errors).length > 0, [l, u] = [{ "aria-describedby": `${o}-notes` }, R(`help.${r}`)];
	return t("div", {
		class: "admin-field wide",
		...i && {
			role: "group",
			"aria-labelledby": `${o}-label`,
			...l
		},
		children: [i ? t("span", {
			id: `${o}-label`,
			children: Z(r)
		}) : t("label", {
			for: o,
			children: Z(r)
		}), t("div", { children: [a({
			id: o,
			...l,
			"aria-invalid": c || void 0
		}), t("div", {
			id: `${o}-notes`,
			class: "admin-notes",
			children: [t(ra, {
				select: s,
				instead: n[r] === "" ? B("required") : void 0
			}), u && t("p", { children: u })]
		})] })]
	});
}
var ia = {
	save: "customer.",
	set: "system.",
	keep: "system."
}, aa = /^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/, oa = (e, t) => ct(e) ? Object.fromEntries(Object.entries(e).map(([e, n]) => [t(e), n])) : t(String(e));
function sa(e) {
	let { flow: n, index: r, step: i, name: a, onChange: o } = e, [s, c] = [it(X(), [a]), [String(r + 1), a]], [l = "", u, d] = [
		ia[a],
		i[a],
		ir(n.steps)
	], f = (e) => e.startsWith(l) && p(e.slice(l.length)) === e ? e.slice(l.length) : e, p = (e) => aa.test(e) && (a !== "save" || e.includes(".")) ? e : l + e, m = u === void 0 ? void 0 : cn(l ? oa(u, f) : u, n.steps), h = (e) => {
		let t = j(i, a, e === void 0 ? void 0 : ln(l ? oa(e, p) : e, [...d])), n = U(i);
		o(U(t) === n ? t : {
			...t,
			[n]: n === "set" ? {} : ""
		});
	}, g = (e) => {
		let t = (t = "") => `${String(t).trimEnd()} ${e}`.trimStart();
		h(ct(m) ? Object.fromEntries(Object.entries(m).map(([e, n]) => [e, t(n)])) : t(m));
	}, _ = Z(a);
	return t(Q, {
		...e,
		isGroup: !se(s, c),
		children: (e) => t("div", {
			class: "admin-rows flow-control",
			children: [t(ue, {
				schema: s,
				path: c,
				value: m,
				base: void 0,
				label: _,
				required: a === U(i),
				input: e,
				onChange: h
			}), (s["x-kind"] === "localized" || a === "mail") && t("select", {
				class: "field fit quiet",
				"aria-label": B("placeholder.label", { label: _ }),
				value: "",
				onChange: ({ currentTarget: e }) => g(e.value),
				children: [t("option", {
					value: "",
					children: B("placeholder")
				}), [...d.keys()].map((e) => t("option", { children: e }, e))]
			})]
		})
	});
}
var $ = "?";
function ca(e) {
	let { flow: n, step: r, onChange: i } = e, [a, o] = [er(n), String(r.if ?? "")], s = S(!1), c = s.value || o !== "" && !a.has(o), l = (e, t) => {
		s.value = t, i(j(r, "if", e || void 0));
	};
	return t(Q, {
		...e,
		name: "if",
		children: (e) => t("div", {
			class: "admin-rows",
			children: [t("select", {
				...e,
				class: "field",
				value: c ? $ : o,
				onChange: ({ currentTarget: { value: e } }) => l(e === $ ? o : e, e === $),
				children: [
					t("option", {
						value: "",
						children: B("if.always")
					}),
					[...a].map(([e, n]) => t("option", {
						value: e,
						children: B("if", { condition: n })
					}, e)),
					t("option", {
						value: $,
						children: B("if.custom")
					})
				]
			}), c && t("input", {
				class: "field",
				"aria-label": B("if.custom"),
				spellcheck: !1,
				value: o,
				onInput: ({ currentTarget: e }) => l(e.value, !0)
			})]
		})
	});
}
// src/admin/sections/flow/Branches.tsx
var la = 20, ua = 40, da = (e) => e.length > ua ? `${e.slice(0, ua)}…` : e;
function eo({ flow: e, index: n, step: r, result: i, onChange: a }) {
	let { steps: o } = e, s = i === void 0 ? r.next : k(r.on, i), c = rn(o, n), l = i === void 0 ? H(r, an(o, n)) : tr(r, i), u = L(r) ? "jump.askAgain" : n + 1 < o.length ? "jump.below" : "end";
	return t("label", {
		class: "flow-jump",
		children: [t("span", {
			dir: "auto",
			children: l
		}), t("select", {
			class: "field",
			value: String(s ?? ""),
			onChange: ({ currentTarget: e }) => a(Y(r, i, e.value || void 0)),
			children: [
				t("option", {
					value: "",
					children: B(i === void 0 ? u : "jump.none")
				}),
				s !== void 0 && !c.includes(W(o, s)) && t("option", { children: String(s) }),
				c.map((n) => {
					let r = o[n] ?? {};
					return t("option", {
						value: F(r),
						children: [`${n + 1}. ${V(r)}`, da(z(e, r))].filter(Boolean).join(": ")
					}, n);
				})
			]
		})]
	});
}
function to(n) {
	let { step: r } = n, i = S(""), a = S([]), s = new Set([
		...G(r),
		...nn(r),
		...a.value
	]), c = () => {
		a.value = [...a.value, i.value.trim()].filter(Boolean), i.value = "";
	};
	return t(Q, {
		...n,
		name: "next",
		isGroup: !0,
		children: () => t("div", {
			class: "admin-rows",
			children: [
				[...s].map((e) => t(eo, {
					...n,
					result: e
				}, e)),
				t(eo, { ...n }),
				U(r) === "bot" && t("div", {
					class: "flow-custom",
					children: [t("label", {
						class: "labelled grow",
						children: [t("span", {
							class: "soft",
							children: B("jump.custom")
						}), t("input", {
							class: "field",
							value: i.value,
							onInput: ({ currentTarget: e }) => i.value = e.value,
							onKeyDown: ({ key: e }) => e === "Enter" && c()
						})]
					}), t(e, {
						icon: o,
						iconLabel: B("jump.add"),
						onClick: c
					})]
				})
			]
		})
	});
}
function no(e) {
	let { step: n, onChange: r } = e, i = G(n).map((e) => ({
		text: e,
		target: k(n.on, e)
	})), a = S(i), o = A(ea(n, a.value), n) ? a.value : i, s = (e) => {
		a.value = e, r(ea(n, e));
	}, c = o.at(-1)?.text === "" || o.length >= la ? o : [...o, { text: "" }];
	return t(Q, {
		...e,
		name: "choices",
		isGroup: !0,
		children: () => t("div", {
			class: "admin-rows",
			children: c.map((e, n) => t("div", {
				class: "row",
				children: [t("input", {
					class: "field",
					dir: "auto",
					"aria-label": B("answer", { number: n + 1 }),
					placeholder: B("answer.new"),
					value: e.text,
					onInput: ({ currentTarget: t }) => s(o.toSpliced(n, 1, {
						...e,
						text: t.value
					}))
				}), e.text && t(ce, {
					label: e.text,
					onRemove: () => s(o.toSpliced(n, 1))
				})]
			}, n))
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
	let t = X().anyOf?.find(({ title: t }) => t === U(e)), n = (t) => t === "within" && nn(e).length === 0 || t === "expect" && G(e).length > 0;
	return [t, X()].flatMap((e) => e?.["x-order"] ?? []).filter((t) => !io.includes(t) && (t in e || !n(t)));
}
function oo({ flow: n, index: r, onChange: i }) {
	let { steps: a } = n, o = a[r] ?? {}, s = S(o).value, [c, l] = [U(o), ao(o)], d = {
		flow: n,
		index: r,
		step: o,
		onChange: (e) => i(a.with(r, e))
	}, f = l.filter((e) => e === c || ro.includes(e) || e in s), p = (e) => e === "choices" ? t(no, { ...d }, e) : t(sa, {
		...d,
		name: e
	}, e), m = ({ key: e = "" }) => {
		let [t, n = ""] = e.split(".");
		return t === String(r + 1) && ![
			...l,
			"if",
			"next"
		].includes(n);
	}, h = (e) => ({
		disabled: !a[e] || [o, a[e]].some((e) => F(e) === "closed"),
		onClick: () => i(a.toSpliced(r, 1).toSpliced(e, 0, o), e)
	});
	return t(E, { children: [
		t("div", {
			class: "row flow-head",
			children: [
				t("h2", {
					id: "flow-step-title",
					class: "grow",
					tabIndex: -1,
					children: `${r + 1}. ${V(o)}`
				}),
				t(e, {
					bare: !0,
					small: !0,
					icon: u,
					iconLabel: B("moveUp"),
					...h(r - 1)
				}),
				t(e, {
					bare: !0,
					small: !0,
					icon: u,
					class: "flow-down",
					iconLabel: B("moveDown"),
					...h(r + 1)
				}),
				t(e, {
					bare: !0,
					small: !0,
					disabled: a.length === 1,
					onClick: () => i(di(a, r), Math.max(0, r - 1)),
					children: B("remove")
				})
			]
		}),
		t("div", {
			class: "admin-notes",
			children: t(ra, { select: (e) => e.filter(m) })
		}),
		t("div", {
			class: "admin-fields",
			children: [
				f.map(p),
				t(ca, {
					...d,
					onChange: "if" in o ? d.onChange : (e) => i(ta(a.with(r, e), r))
				}),
				c !== "close" && t(to, { ...d }),
				t(cr, {
					title: B("more"),
					reveal: !1,
					children: [l.filter((e) => !f.includes(e)).map(p), F(o) !== "closed" && t(so, {
						flow: n,
						index: r,
						onChange: i
					})]
				})
			]
		})
	] });
}
function so({ flow: { steps: e }, index: n, onChange: r }) {
	let i = S(F(e[n])), a = (t) => t !== "" && t !== "closed" && [-1, n].includes(W(e, t)), o = (t) => {
		i.value = t, a(K("flow", t)) && r(ui(e, n, K("flow", t)));
	}, s = a(K("flow", i.value)) ? void 0 : B("nameTaken");
	return t(v, {
		label: B("key.step"),
		value: i.value,
		error: s,
		onInput: ({ currentTarget: e }) => o(e.value)
	});
}
// src/admin/sections/flow/StepEditor.tsx
function co({ flow: n, selected: r, reached: i, onChange: a }) {
	let { steps: s } = n, { errors: c } = T(O), l = S(null), u = S(0), [d, f] = [Math.min(r.value, s.length - 1), l.value];
	_(() => {
		u.value !== 0 && (document.querySelector(".flow-step[aria-current=true]")?.scrollIntoView({ block: "nearest" }), document.getElementById("flow-step-title")?.focus());
	}, [u.value]);
	let p = (e) => {
		r.value = e, u.value += 1;
	}, m = (e, t) => {
		a(e, t !== void 0), t !== void 0 && p(t);
	}, h = f === "closed" || f !== null && I(s, f.from), g = (e, t) => {
		let n = e === "closed" ? {
			...t,
			step: on
		} : J(s, t), r = e === "closed" ? [...s, n] : ci(s, e, n, nr(h)), i = W(r, F(n));
		l.value = null, m(U(n) === "pass" ? na(r, i, nr(h)) : ta(r, i), i);
	};
	return t(E, { children: [
		t("div", {
			class: "flow-picture",
			children: [t(oi, {
				flow: n,
				selected: d,
				reached: i,
				hasError: (e) => le(c, [String(e + 1)], !0).length > 0,
				onSelect: p,
				onAdd: (e) => l.value = e
			}), W(s, "closed") < 0 && t(e, {
				small: !0,
				bare: !0,
				icon: o,
				onClick: () => l.value = "closed",
				children: B("add.afterChat")
			})]
		}),
		t("section", {
			class: "flow-form",
			"aria-labelledby": "flow-step-title",
			children: t(oo, {
				flow: n,
				index: d,
				onChange: m
			}, `${u.value} ${d}`)
		}),
		f && t(ae, {
			title: B("add"),
			onClose: () => l.value = null,
			children: t("div", {
				class: "admin-choice-tiles",
				children: un.filter((e) => !h || !["bot", "close"].includes(e)).map((e) => {
					let r = sn(e, n), i = !r && R(`needs.${e}`) || B(`action.${e}.detail`);
					return t(or, {
						icon: lr[e],
						title: B(`action.${e}`),
						detail: i,
						onSelect: r && (() => g(f, r))
					}, e);
				})
			})
		})
	] });
}
// src/admin/sections/flow/TextEditor.tsx
function lo({ text: e, onChange: n }) {
	let { errors: r, warnings: i } = T(O), a = D(null), o = e.split("\n"), s = (e) => {
		let t = o.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		a.current?.focus({ preventScroll: !0 }), a.current?.setSelectionRange(t, t + (o[e - 1]?.length ?? 0)), a.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, c = [...r, ...i], l = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return t("div", {
		class: "flow-wide",
		children: [t("div", {
			class: "editor",
			dir: "ltr",
			children: [t("div", {
				class: "numbers",
				"aria-hidden": "true",
				children: o.map((e, n) => t("div", {
					class: l(c.find(({ line: e }) => e === n + 1)),
					children: n + 1
				}, n))
			}), t("textarea", {
				ref: a,
				"aria-label": B("text"),
				"aria-describedby": "flow-findings",
				"aria-invalid": r.length > 0 || void 0,
				wrap: "off",
				spellcheck: !1,
				autocapitalize: "off",
				rows: o.length + 1,
				value: e,
				onInput: ({ currentTarget: e }) => n(e.value)
			})]
		}), t("div", {
			id: "flow-findings",
			class: "admin-notes",
			children: c.map((e, n) => t("p", {
				class: l(e),
				children: [e.line !== void 0 && t("button", {
					type: "button",
					onClick: () => s(e.line ?? 1),
					children: B("line", { line: e.line })
				}), t("span", {
					lang: "en",
					children: f(e.message)
				})]
			}, n))
		})]
	});
}
// src/admin/sections/flow/TrialForms.tsx
var uo = (e) => (t) => {
	t.preventDefault();
	let n = t.currentTarget, r = [...new FormData(n)].map(([e, t]) => [e, String(t).trim()]);
	e(Object.fromEntries(r.filter(([, e]) => e)), n);
};
function es() {
	let e = new Date();
	for (; e.getUTCDay() % 6 == 0;) e.setUTCDate(e.getUTCDate() + 1);
	return `${e.toISOString().slice(0, 10)}T12:00`;
}
function ts({ catalog: n, onStart: r }) {
	let i = n("service").map(({ name: e, title: t }) => ({
		value: e,
		label: t
	})), a = [...new Set([w.value.slice(0, 2), ...ee])];
	return i.length === 0 ? t("p", {
		class: "soft",
		children: B("needs.service")
	}) : t("form", {
		class: "admin-rows",
		onSubmit: uo(({ service: e, unstaffed: t, signedIn: n, ...i }) => r({
			service: e,
			unstaffed: !!t,
			begin: n ? {
				...i,
				identity: "trial"
			} : i
		})),
		children: [
			t("p", {
				class: "soft",
				children: B("trial.help")
			}),
			t(e, {
				type: "submit",
				children: B("trial.start")
			}),
			t("details", { children: [t("summary", { children: B("trial.circumstances") }), t("div", {
				class: "admin-rows",
				children: [
					i.length > 1 && t(v, {
						name: "service",
						label: B("trial.service"),
						choices: i,
						emptyLabel: B("trial.anyService")
					}),
					t(v, {
						name: "at",
						type: "datetime-local",
						label: B("trial.at"),
						defaultValue: es()
					}),
					t(v, {
						name: "customer",
						label: B("var.nick"),
						defaultValue: "Maria"
					}),
					t(v, {
						name: "contact.email",
						label: B("var.contact.email")
					}),
					t(v, {
						name: "customer.language",
						label: B("trial.language"),
						choices: a.map((e) => ({
							value: e,
							label: h(e)
						}))
					}),
					["signedIn", "unstaffed"].map((e) => t("label", {
						class: "admin-check",
						children: [t("input", {
							type: "checkbox",
							name: e
						}), B(`trial.${e}`)]
					}, e))
				]
			})] })
		]
	});
}
function ns({ trial: { entries: n, possible: r, expected_values: i }, onAct: a }) {
	let o = r.includes("say"), s = n.findLast(({ kind: e, choices: t }) => t.length > 0 || e !== "message"), c = (e) => uo((t, n) => {
		let r = e(t);
		r && a(r), n.reset();
	}), l = [
		"solved",
		"agent",
		"failed"
	].map((e) => ({
		value: e,
		label: tr({}, e)
	}));
	return t(E, { children: [
		t("div", {
			class: "row wrap flow-answers",
			children: o && s?.choices.map((n) => t(e, {
				small: !0,
				onClick: () => a({
					kind: "say",
					text: n
				}),
				children: n
			}, n))
		}),
		r.includes("bot") && t("form", {
			class: "admin-rows",
			onSubmit: c(({ text: e, result: t }) => ({
				kind: "bot",
				text: e,
				result: t
			})),
			children: [
				t(v, {
					name: "text",
					label: B("trial.botText"),
					autocomplete: "off"
				}),
				t(v, {
					name: "result",
					label: B("trial.botResult"),
					choices: l,
					emptyLabel: B("trial.botContinues")
				}),
				t(e, {
					type: "submit",
					small: !0,
					children: B("trial.bot")
				})
			]
		}),
		r.includes("respond") && t("form", {
			class: "admin-rows",
			onSubmit: c((e) => ({
				kind: "respond",
				values: e
			})),
			children: [i.map((e) => t(v, {
				name: e,
				label: dn(e),
				autocomplete: "off"
			}, e)), t(e, {
				type: "submit",
				small: !0,
				children: B("trial.respond")
			})]
		}),
		t("form", {
			class: "row flow-composer",
			onSubmit: c(({ text: e }) => e && o ? {
				kind: "say",
				text: e
			} : void 0),
			children: [t("input", {
				name: "text",
				class: "field",
				dir: "auto",
				autocomplete: "off",
				maxLength: 2e3,
				readOnly: !o,
				"aria-label": B("trial.write"),
				placeholder: B(o ? "trial.write" : "trial.closed")
			}), t(e, {
				type: "submit",
				icon: oe,
				iconLabel: B("trial.send"),
				"aria-disabled": !o
			})]
		}),
		t("div", {
			class: "row wrap",
			children: [
				"accept",
				"end",
				"reject",
				"wait"
			].filter((e) => r.includes(e)).map((n) => t(e, {
				small: !0,
				onClick: () => a({ kind: n }),
				children: B(`trial.${n}`)
			}, n))
		})
	] });
}
// src/admin/sections/flow/Trial.tsx
function rs(n) {
	let r = S(null), i = S(0), a = D(null), o = (e) => {
		r.value = e, i.value += 1, a.current?.focus();
	};
	return t("section", {
		class: "flow-trial",
		"aria-labelledby": "flow-trial-title",
		children: [
			t("div", {
				class: "row flow-head",
				children: [
					t("h2", {
						id: "flow-trial-title",
						class: "grow",
						tabIndex: -1,
						ref: a,
						children: B("trial")
					}),
					r.value && t(e, {
						small: !0,
						bare: !0,
						onClick: () => o(r.value),
						children: B("trial.restart")
					}),
					r.value && t(e, {
						small: !0,
						bare: !0,
						onClick: () => o(null),
						children: B("trial.stop")
					})
				]
			}),
			t("div", {
				hidden: r.value !== null,
				children: t(ts, {
					catalog: n.catalog,
					onStart: o
				})
			}),
			r.value && t(is, {
				...n,
				script: r.value
			}, i.value)
		]
	});
}
function is({ name: e, catalog: n, reached: r, script: a }) {
	let o = M(), s = S([]), l = D(null), u = D(null), d = () => !!o.check.value?.outcome?.errors.length, { data: f, problem: p } = c(async () => {
		let [t, n] = [o.entries.peek().map(dt), s.peek()];
		if (d() || t.length > 0 && !o.isChecked.peek()) return u.current;
		let r = {
			edits: t,
			script: {
				...a,
				actions: n
			}
		};
		return {
			...await ne("POST /v1/admin/flows/{name}/trial", {
				path: { name: e },
				body: r,
				timeoutMs: st
			}),
			sent: n
		};
	}, e, JSON.stringify([
		at.value,
		o.isChecked.value && o.check.value?.input,
		s.value
	])), m = f.value;
	u.current = m, _(() => l.current?.scrollTo(0, l.current.scrollHeight), [m]), i(() => (r.value = m?.entries.findLast(({ kind: e }) => e === "step")?.name, () => r.value = void 0), [m]);
	let h = (e) => {
		s.value = [...s.value.slice(0, m?.sent === s.value ? m.played : void 0), e], document.activeElement?.closest(".flow-composer") || l.current?.focus();
	}, g = m?.entries.filter(({ kind: e }) => e !== "step") ?? [];
	return t(E, { children: [
		t("div", {
			class: "flow-log",
			role: "log",
			"aria-labelledby": "flow-trial-title",
			tabIndex: 0,
			ref: l,
			children: g.map((e, r) => t(as, {
				entry: e,
				catalog: n,
				pause: e.after_ms - (g[r - 1]?.after_ms ?? 0)
			}, r))
		}),
		m?.template_errors.map((n) => t(P, {
			kind: "warning",
			children: B("trial.templateFailed", { error: n.replace(`flow.${e}.`, "") })
		}, n)),
		d() ? t(P, {
			kind: "warning",
			children: B("trial.invalid")
		}) : p.value ? t(P, {
			kind: "error",
			children: N(p.value.details)
		}) : m && t(ns, {
			trial: m,
			onAct: h
		})
	] });
}
function as({ entry: { kind: e, name: n, text: r }, catalog: i, pause: a }) {
	return e === "step" ? null : t(E, { children: [a > 0 && t("p", {
		class: "flow-event",
		children: B("trial.later", { time: function(e) {
			let [t, n] = e >= 1728e5 ? [864e5, "d"] : e >= 72e5 ? [36e5, "h"] : e >= 12e4 ? [6e4, "m"] : [1e3, "s"];
			return en({ "x-kind": "duration" }, `${Math.ceil(e / t)}${n}`);
		}(a) })
	}), e === "customer" || e === "message" || e === "note" ? t("p", {
		class: `flow-bubble flow-${e}`,
		dir: "auto",
		children: [e === "note" ? t("b", { children: [B("trial.note"), " "] }) : t("span", {
			class: "unseen",
			children: [n, ": "]
		}), r]
	}) : t("p", {
		class: "flow-event",
		children: B(`trial.${e}`, {
			name: e === "queued" ? ut(i, "queue", n) : n,
			text: r
		})
	})] });
}
// src/admin/sections/flow/FlowEditor.tsx
var os = 1e3;
function ss({ stored: n, values: r, errors: i, warnings: a }) {
	let o = M(), s = lt(...rr), u = S("diagram"), d = S(0), f = S(void 0), p = S([]), [m, h, g] = [
		String(r.toml),
		r.steps,
		u.value === "text"
	], { data: _, problem: v } = function(e, t) {
		return c(async () => t && ne("POST /v1/admin/flows/{name}/convert", {
			path: { name: e },
			body: t
		}), JSON.stringify([e, t]));
	}(n.name, g ? h && r : m ? { toml: m } : void 0), [y, b] = [h ?? _.value?.steps, h ? _.value?.toml : m], x = A(p.value.at(-1)?.after, r) ? p.value : [], C = x.at(-1), ee = (e, t) => {
		let i = j({ toml: m }, "steps", A(e, _.value?.steps) ? void 0 : e), a = t ? 0 : Date.now(), s = C && !t && a - C.at < os;
		p.value = s ? x.with(-1, {
			...C,
			after: i,
			at: a
		}) : [...x, {
			before: r,
			after: i,
			at: a
		}].slice(-50), o.put(n, i);
	}, te = () => {
		p.value = x.slice(0, -1), C && o.put(n, C.before);
	}, w = t("p", {
		class: "soft flow-wide",
		children: tt("loading")
	});
	return s ? t("div", {
		class: "admin-flow",
		children: [
			t("div", {
				class: "row wrap flow-tools",
				children: [
					t("div", {
						class: "flow-views",
						role: "group",
						"aria-label": B("view"),
						children: ["diagram", "text"].map((n) => t(e, {
							small: !0,
							bare: !0,
							"aria-pressed": u.value === n,
							onClick: () => u.value = n,
							children: B(`view.${n}`)
						}, n))
					}),
					!g && t(e, {
						small: !0,
						bare: !0,
						icon: l,
						"aria-disabled": !C,
						onClick: te,
						children: B("undo")
					}),
					t("span", { class: "grow" }),
					t(cs, {
						name: n.name,
						catalog: s
					})
				]
			}),
			t(O.Provider, {
				value: {
					section: "flow",
					name: n.name,
					isNew: !0,
					errors: i,
					warnings: a
				},
				children: v.value ? t("div", {
					class: "flow-wide",
					children: t(P, {
						kind: "error",
						children: v.value.status === 422 ? B("unreadable") : N(v.value.details)
					})
				}) : g ? b === void 0 ? w : t(lo, {
					text: b,
					onChange: (e) => o.put(n, { toml: e })
				}) : y ? t(co, {
					flow: {
						steps: y,
						catalog: s
					},
					selected: d,
					reached: f.value,
					onChange: ee
				}) : w
			}),
			t(rs, {
				name: n.name,
				catalog: s,
				reached: f
			})
		]
	}) : w;
}
function cs({ name: e, catalog: r }) {
	let i = M(), a = r("service"), o = a.filter(({ values: t }) => t.flow === e), s = o.length > 0 ? B("usedBy", { services: o.map(({ title: e }) => e).join(", ") }) : B("unused");
	return t("div", {
		class: o.length > 0 ? void 0 : "flow-unused",
		children: t(n, {
			label: s,
			icon: o.length > 0 ? b : m,
			worded: !0,
			form: !0,
			children: t("div", {
				class: "admin-rows flow-services",
				children: [t("p", {
					class: "soft",
					children: B("usedBy.help")
				}), a.map((n) => {
					let r = n.base?.flow === e ? void 0 : n.base?.flow;
					return t(de, {
						checked: o.includes(n),
						onToggle: () => i.put(n, j(n.values, "flow", o.includes(n) ? r : e)),
						children: n.title
					}, n.name);
				})]
			})
		})
	});
}
export { ss as default };
