import { Br as e, Cr as t, Er as n, Fr as r, Ht as i, Ir as a, Jt as o, Lr as s, Lt as c, Mn as l, O as u, Qt as d, Rr as f, Rt as p, St as m, Tt as h, Vr as g, Yt as _, et as v, fn as y, ft as b, in as x, ir as S, it as C, kt as w, ln as T, ot as E, pr as D, pt as O, rn as ee, rr as te, rt as ne, sn as re, vr as ie, vt as ae, yt as oe, zt as se } from "./shared.js";
import { c as ce, i as le, m as ue, p as k, r as de, u as et } from "./Fields.js";
import { B as tt, W as nt, X as A, _ as rt, a as it, at as j, et as M, f as at, g as ot, lt as st, nt as N, x as ct } from "./words.js";
import { i as lt, r as ut } from "./catalog.js";
import { a as P, c as dt } from "./Link.js";
import { t as F } from "./Notice.js";
import { C as en, D as tn, E as I, O as nn, S as rn, T as L, _ as an, a as on, b as sn, c as R, d as cn, f as ln, g as un, h as z, k as B, l as V, m as dn, o as er, p as tr, r as H, s as U, t as nr, u as rr, v as W, w as G, y as K } from "./templates.js";
import { t as ir } from "./Tile.js";
import { a as ar, c as or, i as sr, l as cr, n as lr, o as ur, r as dr, s as ei, t as ti } from "./edit.js";
import { r as ni, t as ri } from "./Fold.js";
import { r as q } from "./NewEntry.js";
// src/admin/sections/flow/icons.ts
var ii = {
	say: oe,
	ask: se,
	queue: p,
	pass: x,
	close: m,
	bot: ae,
	set: ee,
	wait: h,
	call: c,
	mail: i
}, ai = 20, oi = 28, si = 7, ci = 22, li = 42, ui = 12;
function di(e) {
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
function ea(e) {
	let t = li, n = [`M120 0v${t - 1}`], r = [...e, void 0].map((r, i) => {
		let a = r ? en(e, i) : [], o = r && !("next" in r) && W(r) !== "queue", s = a.find(({ kind: e }) => e === "next" && o), c = a.filter((e) => e !== s), l = r ? 1 + Number("if" in r) + Number(W(r) !== "pass") : 1, u = {
			step: r,
			top: t,
			height: 14 + ai * l + oi * c.length,
			exits: c,
			down: s
		}, d = s ? li : ci;
		return a.some(({ to: e }) => e === i + 1) && n.push(`M120 ${t + u.height}v${d - 1}`), t += u.height + d, u;
	}), i = r.flatMap((e) => e.exits.flatMap(({ from: t, to: n }, i) => {
		let [a, o] = [r[n], e.top + e.height - oi * (e.exits.length - i - .5)];
		return a && n !== t + 1 ? [[o, a.top + si + ai / 2]] : [];
	})), a = di(i), o = (e) => 258 + ui * e, s = i.map(([e, t], n) => `M240 ${e}H${o(a[n] ?? 0)}V${t}H242`);
	return {
		boxes: r,
		arrows: [...n, ...s],
		width: o(Math.max(2, ...a)) + 4,
		height: t - ci + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
var J = ({ label: e, onClick: t }) => y("button", {
	type: "button",
	class: "flow-add",
	"aria-label": e,
	title: e,
	onClick: t,
	children: y(o, { size: "small" })
});
function ta(e) {
	let { steps: t } = e.flow, { boxes: n, arrows: r, width: i, height: a } = ea(t);
	return y("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`,
			"--box": "240px"
		},
		children: [
			y("svg", {
				width: i,
				height: a,
				"aria-hidden": "true",
				children: [y("marker", {
					id: "arrow",
					viewBox: "0 0 8 8",
					refX: "7",
					refY: "4",
					markerWidth: "7",
					markerHeight: "7",
					orient: "auto",
					children: y("path", { d: "M1 1l6 3-6 3" })
				}), r.map((e) => y("path", {
					d: e,
					"marker-end": "url(#arrow)"
				}, e))]
			}),
			y(J, {
				label: B("add.first"),
				onClick: () => e.onAdd(rn(t, -1))
			}),
			y("ol", {
				"aria-label": B("diagram"),
				children: n.map((n, r) => y("li", {
					class: n.step ? L(t, r) ? "after" : "" : "flow-end",
					style: {
						top: `${n.top}px`,
						height: `${n.height}px`
					},
					children: n.step ? y(na, {
						...e,
						...n,
						step: n.step,
						index: r
					}) : B("end")
				}, r))
			})
		]
	});
}
function na({ flow: e, step: t, index: n, exits: r, down: i, selected: a, reached: o, hasError: s, onSelect: c, onAdd: l }) {
	let u = s(n) ? T : ii[W(t)], [d, f] = [n + 1, z(e, t)], p = "if" in t && B("if", { condition: er(e).get(String(t.if)) ?? String(t.if) }), m = (t) => t < 0 ? "?" : t === e.steps.length ? B("end") : t + 1;
	return y(g, { children: [
		y("button", {
			type: "button",
			class: "flow-step",
			"aria-current": n === a,
			onClick: () => c(n),
			children: [
				y("span", {
					class: `row ${s(n) ? "flow-error" : ""}`,
					children: [
						y(u, { size: "small" }),
						y("b", {
							class: "grow cut",
							children: `${d}. ${V(t)}`
						}),
						s(n) ? y("span", { children: B("hasError") }) : o === I(t) ? y("span", {
							class: "flow-reached",
							children: B("reached")
						}) : L(e.steps, n) && y("span", {
							class: "soft",
							children: B("afterChat")
						})
					]
				}),
				p && y("span", {
					class: "cut soft",
					title: p,
					children: p
				}),
				y("span", {
					class: "cut",
					dir: "auto",
					title: f,
					children: f
				})
			]
		}),
		r.map((e) => y("div", {
			class: "flow-exit",
			children: [
				y("span", {
					class: "grow cut",
					children: U(t, e)
				}),
				" ",
				y("span", {
					class: "soft",
					children: ["→ ", m(e.to)]
				}),
				e.kind !== "closed" && y(J, {
					label: B("add.branch", {
						number: d,
						branch: U(t, e)
					}),
					onClick: () => l(e)
				})
			]
		}, `${e.kind} ${e.result}`)),
		i && y(J, {
			label: B("add.after", { number: d }),
			onClick: () => l(i)
		})
	] });
}
// src/admin/sections/flow/StepField.tsx
var Y = () => tt(ct("flow")), X = (e) => R(`key.${e}`) ?? te(e);
function Z({ select: e, instead: t }) {
	let { errors: n, warnings: i } = r(k), a = (e) => e.startsWith("has no action") ? B("noTarget") : C(e).replace(/`(\w+)`/g, (e, t) => `“${R(`key.${t}`) ?? t}”`);
	return e([...n, ...i]).map((e) => y("p", {
		class: n.includes(e) ? "error" : "warning",
		children: [y(T, { size: "small" }), t ?? y(ni, {
			text: a(e.message),
			lang: ne(e.message)
		})]
	}, e.message));
}
function Q({ index: e, step: t, name: n, isGroup: i, children: a }) {
	let o = f(), s = (t) => ue(t, [String(e + 1), n], !0), c = s(r(k).errors).length > 0, [l, u] = [{ "aria-describedby": `${o}-notes` }, R(`help.${n}`)];
	return y("div", {
		class: "admin-field wide",
		...i && {
			role: "group",
			"aria-labelledby": `${o}-label`,
			...l
		},
		children: [i ? y("span", {
			id: `${o}-label`,
			children: X(n)
		}) : y("label", {
			for: o,
			children: X(n)
		}), y("div", { children: [a({
			id: o,
			...l,
			"aria-invalid": c || void 0
		}), y("div", {
			id: `${o}-notes`,
			class: "admin-notes",
			children: [y(Z, {
				select: s,
				instead: t[n] === "" ? B("required") : void 0
			}), u && y("p", { children: u })]
		})] })]
	});
}
var ra = {
	save: "customer.",
	set: "system.",
	keep: "system."
}, ia = /^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/, aa = (e, t) => M(e) ? Object.fromEntries(Object.entries(e).map(([e, n]) => [t(e), n])) : t(String(e));
function oa(e) {
	let { flow: t, index: n, step: r, name: i, onChange: a } = e, [o, s] = [nt(Y(), [i]), [String(n + 1), i]], [c = "", l, u] = [
		ra[i],
		r[i],
		rr(t.steps)
	], d = (e) => e.startsWith(c) && f(e.slice(c.length)) === e ? e.slice(c.length) : e, f = (e) => ia.test(e) && (i !== "save" || e.includes(".")) ? e : c + e, p = l === void 0 ? void 0 : cn(c ? aa(l, d) : l, t.steps), m = (e) => {
		let t = j(r, i, e === void 0 ? void 0 : ln(c ? aa(e, f) : e, [...u])), n = W(r);
		a(W(t) === n ? t : {
			...t,
			[n]: n === "set" ? {} : ""
		});
	}, h = (e) => {
		let t = (t = "") => `${String(t).trimEnd()} ${e}`.trimStart();
		m(M(p) ? Object.fromEntries(Object.entries(p).map(([e, n]) => [e, t(n)])) : t(p));
	}, g = X(i);
	return y(Q, {
		...e,
		isGroup: !le(o, s),
		children: (e) => y("div", {
			class: "admin-rows flow-control",
			children: [y(de, {
				schema: o,
				path: s,
				value: p,
				base: void 0,
				label: g,
				required: i === W(r),
				input: e,
				onChange: m
			}), (o["x-kind"] === "localized" || i === "mail") && y("select", {
				class: "field fit quiet",
				"aria-label": B("placeholder.label", { label: g }),
				value: "",
				onChange: ({ currentTarget: e }) => h(e.value),
				children: [y("option", {
					value: "",
					children: B("placeholder")
				}), [...u.keys()].map((e) => y("option", { children: e }, e))]
			})]
		})
	});
}
var $ = "?";
function sa(e) {
	let { flow: t, step: r, onChange: i } = e, [a, o] = [er(t), String(r.if ?? "")], s = n(!1), c = s.value || o !== "" && !a.has(o), l = (e, t) => {
		s.value = t, i(j(r, "if", e || void 0));
	};
	return y(Q, {
		...e,
		name: "if",
		children: (e) => y("div", {
			class: "admin-rows",
			children: [y("select", {
				...e,
				class: "field",
				value: c ? $ : o,
				onChange: ({ currentTarget: { value: e } }) => l(e === $ ? o : e, e === $),
				children: [
					y("option", {
						value: "",
						children: B("if.always")
					}),
					[...a].map(([e, t]) => y("option", {
						value: e,
						children: B("if", { condition: t })
					}, e)),
					y("option", {
						value: $,
						children: B("if.custom")
					})
				]
			}), c && y("input", {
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
var ca = 20, la = 40, ua = (e) => e.length > la ? `${e.slice(0, la)}…` : e;
function da({ flow: e, index: t, step: n, result: r, onChange: i }) {
	let { steps: a } = e, o = r === void 0 ? n.next : A(n.on, r), s = nn(a, t), c = r === void 0 ? U(n, rn(a, t)) : tr(n, r), l = sn(n) ? "jump.askAgain" : t + 1 < a.length ? "jump.below" : "end";
	return y("label", {
		class: "flow-jump",
		children: [y("span", {
			dir: "auto",
			children: c
		}), y("select", {
			class: "field",
			value: String(o ?? ""),
			onChange: ({ currentTarget: e }) => i(cr(n, r, e.value || void 0)),
			children: [
				y("option", {
					value: "",
					children: B(r === void 0 ? l : "jump.none")
				}),
				o !== void 0 && !s.includes(G(a, o)) && y("option", { children: String(o) }),
				s.map((t) => {
					let n = a[t] ?? {};
					return y("option", {
						value: I(n),
						children: [`${t + 1}. ${V(n)}`, ua(z(e, n))].filter(Boolean).join(": ")
					}, t);
				})
			]
		})]
	});
}
function eo(e) {
	let { step: t } = e, r = n(""), i = n([]), a = new Set([
		...K(t),
		...tn(t),
		...i.value
	]), s = () => {
		i.value = [...i.value, r.value.trim()].filter(Boolean), r.value = "";
	};
	return y(Q, {
		...e,
		name: "next",
		isGroup: !0,
		children: () => y("div", {
			class: "admin-rows",
			children: [
				[...a].map((t) => y(da, {
					...e,
					result: t
				}, t)),
				y(da, { ...e }),
				W(t) === "bot" && y("div", {
					class: "flow-custom",
					children: [y("label", {
						class: "labelled grow",
						children: [y("span", {
							class: "soft",
							children: B("jump.custom")
						}), y("input", {
							class: "field",
							value: r.value,
							onInput: ({ currentTarget: e }) => r.value = e.value,
							onKeyDown: ({ key: e }) => e === "Enter" && s()
						})]
					}), y(b, {
						icon: o,
						iconLabel: B("jump.add"),
						onClick: s
					})]
				})
			]
		})
	});
}
function to(e) {
	let { step: t, onChange: r } = e, i = K(t).map((e) => ({
		text: e,
		target: A(t.on, e)
	})), a = n(i), o = N(or(t, a.value), t) ? a.value : i, s = (e) => {
		a.value = e, r(or(t, e));
	}, c = o.at(-1)?.text === "" || o.length >= ca ? o : [...o, { text: "" }];
	return y(Q, {
		...e,
		name: "choices",
		isGroup: !0,
		children: () => y("div", {
			class: "admin-rows",
			children: c.map((e, t) => y("div", {
				class: "row",
				children: [y("input", {
					class: "field",
					dir: "auto",
					"aria-label": B("answer", { number: t + 1 }),
					placeholder: B("answer.new"),
					value: e.text,
					onInput: ({ currentTarget: n }) => s(o.toSpliced(t, 1, {
						...e,
						text: n.value
					}))
				}), e.text && y(et, {
					label: e.text,
					onRemove: () => s(o.toSpliced(t, 1))
				})]
			}, t))
		})
	});
}
// src/admin/sections/flow/StepForm.tsx
var no = [
	"choices",
	"expect",
	"save",
	"announce",
	"add_tags",
	"send",
	"keep",
	"subject"
], ro = [
	"step",
	"if",
	"on",
	"next"
];
function io(e) {
	let t = Y().anyOf?.find(({ title: t }) => t === W(e)), n = (t) => t === "within" && tn(e).length === 0 || t === "expect" && K(e).length > 0;
	return [t, Y()].flatMap((e) => e?.["x-order"] ?? []).filter((t) => !ro.includes(t) && (t in e || !n(t)));
}
function ao({ flow: e, index: t, onChange: r }) {
	let { steps: i } = e, a = i[t] ?? {}, o = n(a).value, [s, c] = [W(a), io(a)], l = {
		flow: e,
		index: t,
		step: a,
		onChange: (e) => r(i.with(t, e))
	}, u = c.filter((e) => e === s || no.includes(e) || e in o), d = (e) => e === "choices" ? y(to, { ...l }, e) : y(oa, {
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
		disabled: !i[e] || [a, i[e]].some((e) => I(e) === "closed"),
		onClick: () => r(i.toSpliced(t, 1).toSpliced(e, 0, a), e)
	});
	return y(g, { children: [
		y("div", {
			class: "row flow-head",
			children: [
				y("h2", {
					id: "flow-step-title",
					class: "grow",
					tabIndex: -1,
					children: `${t + 1}. ${V(a)}`
				}),
				y(b, {
					bare: !0,
					small: !0,
					icon: re,
					iconLabel: B("moveUp"),
					...p(t - 1)
				}),
				y(b, {
					bare: !0,
					small: !0,
					icon: re,
					class: "flow-down",
					iconLabel: B("moveDown"),
					...p(t + 1)
				}),
				y(b, {
					bare: !0,
					small: !0,
					disabled: i.length === 1,
					onClick: () => r(ar(i, t), Math.max(0, t - 1)),
					children: B("remove")
				})
			]
		}),
		y("div", {
			class: "admin-notes",
			children: y(Z, { select: (e) => e.filter(f) })
		}),
		y("div", {
			class: "admin-fields",
			children: [
				u.map(d),
				y(sa, {
					...l,
					onChange: "if" in a ? l.onChange : (e) => r(ei(i.with(t, e), t))
				}),
				s !== "close" && y(eo, { ...l }),
				y(ri, {
					title: B("more"),
					reveal: !1,
					children: [c.filter((e) => !u.includes(e)).map(d), I(a) !== "closed" && y(oo, {
						flow: e,
						index: t,
						onChange: r
					})]
				})
			]
		})
	] });
}
function oo({ flow: { steps: e }, index: t, onChange: r }) {
	let i = n(I(e[t])), a = (n) => n !== "" && n !== "closed" && [-1, t].includes(G(e, n)), o = (n) => {
		i.value = n, a(q("flow", n)) && r(ur(e, t, q("flow", n)));
	}, s = a(q("flow", i.value)) ? void 0 : B("nameTaken");
	return y(O, {
		label: B("key.step"),
		value: i.value,
		error: s,
		onInput: ({ currentTarget: e }) => o(e.value)
	});
}
// src/admin/sections/flow/StepEditor.tsx
function so({ flow: e, selected: t, reached: i, onChange: a }) {
	let { steps: c } = e, { errors: l } = r(k), u = n(null), d = n(0), [f, p] = [Math.min(t.value, c.length - 1), u.value];
	s(() => {
		d.value !== 0 && (document.querySelector(".flow-step[aria-current=true]")?.scrollIntoView({ block: "nearest" }), document.getElementById("flow-step-title")?.focus());
	}, [d.value]);
	let m = (e) => {
		t.value = e, d.value += 1;
	}, h = (e, t) => {
		a(e, t !== void 0), t !== void 0 && m(t);
	}, _ = p === "closed" || p !== null && L(c, p.from), v = (e, t) => {
		let n = e === "closed" ? {
			...t,
			step: an
		} : sr(c, t), r = e === "closed" ? [...c, n] : dr(c, e, n, H(_)), i = G(r, I(n));
		u.value = null;
		let a = W(n) === "pass" ? lr(r, i, H(_)) : ei(r, i);
		h(ti(a, i, H(_)), i);
	};
	return y(g, { children: [
		y("div", {
			class: "flow-picture",
			children: [y(ta, {
				flow: e,
				selected: f,
				reached: i,
				hasError: (e) => ue(l, [String(e + 1)], !0).length > 0,
				onSelect: m,
				onAdd: (e) => u.value = e
			}), G(c, "closed") < 0 && y(b, {
				small: !0,
				bare: !0,
				icon: o,
				onClick: () => u.value = "closed",
				children: B("add.afterChat")
			})]
		}),
		y("section", {
			class: "flow-form",
			"aria-labelledby": "flow-step-title",
			children: y(ao, {
				flow: e,
				index: f,
				onChange: h
			}, `${d.value} ${f}`)
		}),
		p && y(E, {
			title: B("add"),
			onClose: () => u.value = null,
			children: y("div", {
				class: "admin-choice-tiles",
				children: un.filter((e) => !_ || !["bot", "close"].includes(e)).map((t) => {
					let n = on(t, e), r = !n && R(`needs.${t}`) || B(`action.${t}.detail`);
					return y(ir, {
						icon: ii[t],
						title: B(`action.${t}`),
						detail: r,
						onSelect: n && (() => v(p, n))
					}, t);
				})
			})
		})
	] });
}
// src/admin/sections/flow/TextEditor.tsx
function co({ text: e, onChange: t }) {
	let { errors: n, warnings: i } = r(k), o = a(null), s = e.split("\n"), c = (e) => {
		let t = s.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		o.current?.focus({ preventScroll: !0 }), o.current?.setSelectionRange(t, t + (s[e - 1]?.length ?? 0)), o.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, l = [...n, ...i], u = (e) => e ? n.includes(e) ? "error" : "warning" : "";
	return y("div", {
		class: "flow-wide",
		children: [y("div", {
			class: "editor",
			dir: "ltr",
			children: [y("div", {
				class: "numbers",
				"aria-hidden": "true",
				children: s.map((e, t) => y("div", {
					class: u(l.find(({ line: e }) => e === t + 1)),
					children: t + 1
				}, t))
			}), y("textarea", {
				ref: o,
				"aria-label": B("text"),
				"aria-describedby": "flow-findings",
				"aria-invalid": n.length > 0 || void 0,
				wrap: "off",
				spellcheck: !1,
				autocapitalize: "off",
				rows: s.length + 1,
				value: e,
				onInput: ({ currentTarget: e }) => t(e.value)
			})]
		}), y("div", {
			id: "flow-findings",
			class: "admin-notes",
			children: l.map((e, t) => y("p", {
				class: u(e),
				children: [e.line !== void 0 && y("button", {
					type: "button",
					onClick: () => c(e.line ?? 1),
					children: B("line", { line: e.line })
				}), y("span", {
					lang: ne(e.message),
					children: S(C(e.message))
				})]
			}, t))
		})]
	});
}
// src/admin/sections/flow/TrialForms.tsx
var lo = (e) => (t) => {
	t.preventDefault();
	let n = t.currentTarget, r = [...new FormData(n)].map(([e, t]) => [e, String(t).trim()]);
	e(Object.fromEntries(r.filter(([, e]) => e)), n);
};
function uo() {
	let e = new Date();
	for (; e.getUTCDay() % 6 == 0;) e.setUTCDate(e.getUTCDate() + 1);
	return `${e.toISOString().slice(0, 10)}T12:00`;
}
function es({ catalog: e, onStart: n }) {
	let r = e("service").map(({ name: e, title: t }) => ({
		value: e,
		label: t
	})), i = [...new Set([t.value.slice(0, 2), ...ie])];
	return r.length === 0 ? y("p", {
		class: "soft",
		children: B("needs.service")
	}) : y("form", {
		class: "admin-rows",
		onSubmit: lo(({ service: e, unstaffed: t, signedIn: r, ...i }) => n({
			service: e,
			unstaffed: !!t,
			begin: r ? {
				...i,
				identity: "trial"
			} : i
		})),
		children: [
			y("p", {
				class: "soft",
				children: B("trial.help")
			}),
			y(b, {
				type: "submit",
				children: B("trial.start")
			}),
			y("details", { children: [y("summary", { children: B("trial.circumstances") }), y("div", {
				class: "admin-rows",
				children: [
					r.length > 1 && y(O, {
						name: "service",
						label: B("trial.service"),
						choices: r,
						emptyLabel: B("trial.anyService")
					}),
					y(O, {
						name: "at",
						type: "datetime-local",
						label: B("trial.at"),
						defaultValue: uo()
					}),
					y(O, {
						name: "customer",
						label: B("var.nick"),
						defaultValue: "Maria"
					}),
					y(O, {
						name: "contact.email",
						label: B("var.contact.email")
					}),
					y(O, {
						name: "customer.language",
						label: B("trial.language"),
						choices: i.map((e) => ({
							value: e,
							label: D(e)
						}))
					}),
					["signedIn", "unstaffed"].map((e) => y("label", {
						class: "admin-check",
						children: [y("input", {
							type: "checkbox",
							name: e
						}), B(`trial.${e}`)]
					}, e))
				]
			})] })
		]
	});
}
function ts({ trial: { entries: e, possible: t, expected_values: n }, onAct: r }) {
	let i = t.includes("say"), a = e.findLast(({ kind: e, choices: t }) => t.length > 0 || e !== "message"), o = (e) => lo((t, n) => {
		let i = e(t);
		i && r(i), n.reset();
	}), s = [
		"solved",
		"agent",
		"failed"
	].map((e) => ({
		value: e,
		label: tr({}, e)
	}));
	return y(g, { children: [
		y("div", {
			class: "row wrap flow-answers",
			children: i && a?.choices.map((e) => y(b, {
				small: !0,
				onClick: () => r({
					kind: "say",
					text: e
				}),
				children: e
			}, e))
		}),
		t.includes("bot") && y("form", {
			class: "admin-rows",
			onSubmit: o(({ text: e, result: t }) => ({
				kind: "bot",
				text: e,
				result: t
			})),
			children: [
				y(O, {
					name: "text",
					label: B("trial.botText"),
					autocomplete: "off"
				}),
				y(O, {
					name: "result",
					label: B("trial.botResult"),
					choices: s,
					emptyLabel: B("trial.botContinues")
				}),
				y(b, {
					type: "submit",
					small: !0,
					children: B("trial.bot")
				})
			]
		}),
		t.includes("respond") && y("form", {
			class: "admin-rows",
			onSubmit: o((e) => ({
				kind: "respond",
				values: e
			})),
			children: [n.map((e) => y(O, {
				name: e,
				label: dn(e),
				autocomplete: "off"
			}, e)), y(b, {
				type: "submit",
				small: !0,
				children: B("trial.respond")
			})]
		}),
		y("form", {
			class: "row flow-composer",
			onSubmit: o(({ text: e }) => e && i ? {
				kind: "say",
				text: e
			} : void 0),
			children: [y("input", {
				name: "text",
				class: "field",
				dir: "auto",
				autocomplete: "off",
				maxLength: 2e3,
				readOnly: !i,
				"aria-label": B("trial.write"),
				placeholder: B(i ? "trial.write" : "trial.closed")
			}), y(b, {
				type: "submit",
				icon: d,
				iconLabel: B("trial.send"),
				"aria-disabled": !i
			})]
		}),
		y("div", {
			class: "row wrap",
			children: [
				"accept",
				"end",
				"reject",
				"wait"
			].filter((e) => t.includes(e)).map((e) => y(b, {
				small: !0,
				onClick: () => r({ kind: e }),
				children: B(`trial.${e}`)
			}, e))
		})
	] });
}
// src/admin/sections/flow/Trial.tsx
function ns(e) {
	let t = n(null), r = n(0), i = a(null), o = (e) => {
		t.value = e, r.value += 1, i.current?.focus();
	};
	return y("section", {
		class: "flow-trial",
		"aria-labelledby": "flow-trial-title",
		children: [
			y("div", {
				class: "row flow-head",
				children: [
					y("h2", {
						id: "flow-trial-title",
						class: "grow",
						tabIndex: -1,
						ref: i,
						children: B("trial")
					}),
					t.value && y(b, {
						small: !0,
						bare: !0,
						onClick: () => o(t.value),
						children: B("trial.restart")
					}),
					t.value && y(b, {
						small: !0,
						bare: !0,
						onClick: () => o(null),
						children: B("trial.stop")
					})
				]
			}),
			y("div", {
				hidden: t.value !== null,
				children: y(es, {
					catalog: e.catalog,
					onStart: o
				})
			}),
			t.value && y(rs, {
				...e,
				script: t.value
			}, r.value)
		]
	});
}
function rs({ name: t, catalog: r, reached: i, script: o }) {
	let c = P(), u = n([]), d = a(null), f = a(null), p = () => !!c.check.value?.outcome?.errors.length, { data: m, problem: h } = v(async () => {
		let [e, n] = [c.entries.peek().map(dt), u.peek()];
		if (p() || e.length > 0 && !c.isChecked.peek()) return f.current;
		let r = {
			edits: e,
			script: {
				...o,
				actions: n
			}
		};
		return {
			...await l("POST /v1/admin/flows/{name}/trial", {
				path: { name: t },
				body: r,
				timeoutMs: ot
			}),
			sent: n
		};
	}, t, JSON.stringify([
		rt.value,
		c.isChecked.value && c.check.value?.input,
		u.value
	])), _ = m.value;
	f.current = _, s(() => d.current?.scrollTo(0, d.current.scrollHeight), [_]), e(() => (i.value = _?.entries.findLast(({ kind: e }) => e === "step")?.name, () => i.value = void 0), [_]);
	let b = (e) => {
		u.value = [...u.value.slice(0, _?.sent === u.value ? _.played : void 0), e], document.activeElement?.closest(".flow-composer") || d.current?.focus();
	}, x = _?.entries.filter(({ kind: e }) => e !== "step") ?? [];
	return y(g, { children: [
		y("div", {
			class: "flow-log",
			role: "log",
			"aria-labelledby": "flow-trial-title",
			tabIndex: 0,
			ref: d,
			children: x.map((e, t) => y(is, {
				entry: e,
				catalog: r,
				pause: e.after_ms - (x[t - 1]?.after_ms ?? 0)
			}, t))
		}),
		_?.template_errors.map((e) => y(F, {
			kind: "warning",
			children: B("trial.templateFailed", { error: e.replace(`flow.${t}.`, "") })
		}, e)),
		p() ? y(F, {
			kind: "warning",
			children: B("trial.invalid")
		}) : h.value ? y(F, {
			kind: "error",
			children: it(h.value.details)
		}) : _ && y(ts, {
			trial: _,
			onAct: b
		})
	] });
}
function is({ entry: { kind: e, name: t, text: n }, catalog: r, pause: i }) {
	return e === "step" ? null : y(g, { children: [i > 0 && y("p", {
		class: "flow-event",
		children: B("trial.later", { time: function(e) {
			let [t, n] = e >= 1728e5 ? [864e5, "d"] : e >= 72e5 ? [36e5, "h"] : e >= 12e4 ? [6e4, "m"] : [1e3, "s"];
			return at({ "x-kind": "duration" }, `${Math.ceil(e / t)}${n}`);
		}(i) })
	}), e === "customer" || e === "message" || e === "note" ? y("p", {
		class: `flow-bubble flow-${e}`,
		dir: "auto",
		children: [e === "note" ? y("b", { children: [B("trial.note"), " "] }) : y("span", {
			class: "unseen",
			children: [t, ": "]
		}), n]
	}) : y("p", {
		class: "flow-event",
		children: B(`trial.${e}`, {
			name: e === "queued" ? ut(r, "queue", t) : t,
			text: n
		})
	})] });
}
// src/admin/sections/flow/FlowEditor.tsx
var as = 1e3;
function os({ stored: e, values: t, errors: r, warnings: i }) {
	let a = P(), o = lt(...nr), s = n("diagram"), c = n(0), u = n(void 0), d = n([]), [f, p, m] = [
		String(t.toml),
		t.steps,
		s.value === "text"
	], { data: h, problem: g } = function(e, t) {
		return v(async () => t && l("POST /v1/admin/flows/{name}/convert", {
			path: { name: e },
			body: t
		}), JSON.stringify([e, t]));
	}(e.name, m ? p && t : f ? { toml: f } : void 0), [x, S] = [p ?? h.value?.steps, p ? h.value?.toml : f], C = N(d.value.at(-1)?.after, t) ? d.value : [], w = C.at(-1), T = (n, r) => {
		let i = j({ toml: f }, "steps", N(n, h.value?.steps) ? void 0 : n), o = r ? 0 : Date.now(), s = w && !r && o - w.at < as;
		d.value = s ? C.with(-1, {
			...w,
			after: i,
			at: o
		}) : [...C, {
			before: t,
			after: i,
			at: o
		}].slice(-50), a.put(e, i);
	}, E = () => {
		d.value = C.slice(0, -1), w && a.put(e, w.before);
	}, D = y("p", {
		class: "soft flow-wide",
		children: st("loading")
	});
	return o ? y("div", {
		class: "admin-flow",
		children: [
			y("div", {
				class: "row wrap flow-tools",
				children: [
					y("div", {
						class: "flow-views",
						role: "group",
						"aria-label": B("view"),
						children: ["diagram", "text"].map((e) => y(b, {
							small: !0,
							bare: !0,
							"aria-pressed": s.value === e,
							onClick: () => s.value = e,
							children: B(`view.${e}`)
						}, e))
					}),
					!m && y(b, {
						small: !0,
						bare: !0,
						icon: _,
						"aria-disabled": !w,
						onClick: E,
						children: B("undo")
					}),
					y("span", { class: "grow" }),
					y(ss, {
						name: e.name,
						catalog: o
					})
				]
			}),
			y(k.Provider, {
				value: {
					section: "flow",
					name: e.name,
					isNew: !0,
					errors: r,
					warnings: i
				},
				children: g.value ? y("div", {
					class: "flow-wide",
					children: y(F, {
						kind: "error",
						children: g.value.status === 422 ? B("unreadable") : it(g.value.details)
					})
				}) : m ? S === void 0 ? D : y(co, {
					text: S,
					onChange: (t) => a.put(e, { toml: t })
				}) : x ? y(so, {
					flow: {
						steps: x,
						catalog: o
					},
					selected: c,
					reached: u.value,
					onChange: T
				}) : D
			}),
			y(ns, {
				name: e.name,
				catalog: o,
				reached: u
			})
		]
	}) : D;
}
function ss({ name: e, catalog: t }) {
	let n = P(), r = t("service"), i = r.filter(({ values: t }) => t.flow === e), a = i.length > 0 ? B("usedBy", { services: i.map(({ title: e }) => e).join(", ") }) : B("unused");
	return y("div", {
		class: i.length > 0 ? void 0 : "flow-unused",
		children: y(u, {
			label: a,
			icon: i.length > 0 ? w : T,
			worded: !0,
			form: !0,
			children: y("div", {
				class: "admin-rows flow-services",
				children: [y("p", {
					class: "soft",
					children: B("usedBy.help")
				}), r.map((t) => {
					let r = t.base?.flow === e ? void 0 : t.base?.flow;
					return y(ce, {
						checked: i.includes(t),
						onToggle: () => n.put(t, j(t.values, "flow", i.includes(t) ? r : e)),
						children: t.title
					}, t.name);
				})]
			})
		})
	});
}
export { os as default };
