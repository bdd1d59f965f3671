import { $t as e, Ar as t, Cr as n, Ct as r, Dr as i, Er as a, F as o, I as s, Rt as c, Sr as l, V as u, Zt as d, _t as f, ar as p, er as m, fr as h, gt as g, kr as _, nn as v, nt as y, p as b, ur as x, wr as S, wt as C, xr as w, yr as T } from "./shared.js";
import { $ as E, B as D, D as O, G as k, H as A, I as j, J as M, K as N, O as ee, Q as te, R as P, U as ne, X as F, Z as I, _ as re, a as ie, at as L, c as ae, d as oe, et as se, f as ce, h as le, l as ue, lt as R, m as de, nt as z, o as et, p as tt, q as B, r as nt, s as V, t as rt, z as H } from "./words.js";
import { n as it, r as at, t as ot } from "./Fold.js";
import { a as st, t as ct } from "./Link.js";
// src/admin/form/context.ts
var U = _({
	section: "",
	isNew: !1,
	errors: [],
	warnings: []
});
function W(e, t, n) {
	let r = t.join(".");
	return e.filter(({ key: e = "" }) => {
		let t = e === "password" && r === "password_hash" ? r : e.replaceAll("\"", "");
		return t === r || n && t.startsWith(`${r}.`);
	});
}
// src/admin/form/Collections.tsx
var G = (e, t) => e.includes(t) ? e.filter((e) => e !== t) : [...e, t];
function K({ schema: e, base: t, onChange: n }, r) {
	let i = H(e);
	z(r, B(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function q({ checked: e, onToggle: t, children: n }) {
	return v("label", {
		class: "admin-check",
		children: [v("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), v("span", {
			dir: "auto",
			children: n
		})]
	});
}
function J({ label: e, onRemove: t }) {
	return v(y, {
		bare: !0,
		small: !0,
		icon: g,
		iconLabel: R("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function lt(e) {
	let { schema: t, path: n, value: r } = e, i = B(r ?? H(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return v("div", {
		class: "admin-checks",
		children: P(D(t)).map((t) => v(q, {
			checked: i.includes(t),
			onToggle: () => K(e, G(i, t)),
			children: rt(t) + a(t)
		}, t))
	});
}
function ut(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = B(r ?? H(t)), o = h(a), s = (e) => e.filter((e) => e !== ""), c = z(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, K(e, s(t));
	};
	return v("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => v("div", {
			class: "row",
			children: [v(Q, {
				schema: D(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": R("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && v(J, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function dt({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = D(e), s = o["x-kind"] === "table", l = h(""), u = l.value.trim(), d = (e, t) => {
		let i = L(n, e, t);
		a(I(i) && !z(r, {}) ? void 0 : i);
	}, f = u !== "" && F(n, u) === void 0, p = () => {
		f && (d(u, s ? {} : ""), l.value = "");
	};
	return v("div", {
		class: "admin-rows",
		children: [Object.entries(M(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: F(r, e)
			};
			return s ? v(Y, {
				title: e,
				onRemove: () => d(e, void 0),
				children: v($, {
					...i,
					onChange: (t) => d(e, t)
				})
			}, e) : v("div", {
				class: "row",
				children: [
					v("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					v(Q, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => d(e, t ?? "")
					}),
					v(J, {
						label: e,
						onRemove: () => d(e, void 0)
					})
				]
			}, e);
		}), v("div", {
			class: "row",
			children: [v("input", {
				class: "field",
				dir: "auto",
				"aria-label": R("form.newName", { label: i }),
				value: l.value,
				onInput: ({ currentTarget: e }) => l.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && p()
			}), v(y, {
				icon: c,
				"aria-label": R("form.addTo", { label: i }),
				onClick: p,
				children: R("form.add")
			})]
		})]
	});
}
function en(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = B(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return v("div", {
		class: "admin-rows",
		children: [o.map((r, c) => v(Y, {
			title: R("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => K(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => K(e, s(c)) : void 0,
			children: v($, {
				schema: D(t),
				path: [...n, String(c + 1)],
				value: r,
				base: B(i)[c],
				onChange: (t) => K(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && v(y, {
			icon: c,
			"aria-label": R("form.addTo", { label: a }),
			onClick: () => K(e, [...o, {}]),
			children: R("form.add")
		})]
	});
}
function Y({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return v("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [v("div", {
			class: "row",
			children: [
				v("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && v(y, {
					bare: !0,
					small: !0,
					icon: d,
					iconLabel: R("form.moveUp", { label: e }),
					onClick: n
				}),
				v(J, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function tn({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = se(n) ? n : L({}, "", n), s = h([]), c = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), l = (e, t) => {
		let n = L(o, e, t || void 0);
		a(Object.keys(n).some(Boolean) ? n : n[""]);
	}, u = (e, n) => v("textarea", {
		...n,
		class: "field",
		rows: t.at(-1) === "label" || t.at(-1) === "headline" ? 1 : 2,
		dir: "auto",
		value: String(F(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = c, l(e, t.value);
		}
	});
	return v("div", {
		class: "admin-rows",
		children: [
			u("", {
				...i,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			c.map((e) => v("div", {
				class: "row",
				children: [v("span", {
					class: "map-key",
					children: m(e)
				}), u(e, {
					lang: e,
					"aria-label": R("form.translation", {
						label: r,
						language: m(e)
					})
				})]
			}, e)),
			v("select", {
				class: "field fit quiet",
				"aria-label": R("form.translateLabel", { label: r }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...c, e.value],
				children: [v("option", {
					value: "",
					children: R("form.translate")
				}), p.filter((e) => !c.includes(e)).map((e) => v("option", {
					value: e,
					children: m(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var X = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], nn = `(${X.join("|")})`, rn = RegExp(`^${nn}(?:-${nn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function an(e) {
	let t = X.map(() => []);
	for (let n of e) {
		let e = rn.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = X.indexOf(r), c = (X.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function on(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${X[n]}${i > n ? `-${X[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var sn = {
	from: "09:00",
	to: "17:00"
}, cn = (e) => new Intl.DateTimeFormat(x.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function ln(e) {
	let t = an(B(e.value).map(String)), n = T(() => t !== void 0, []);
	if (!t || !n) return v(ut, { ...e });
	let r = (t) => K(e, on(t));
	return v("div", {
		class: "admin-week",
		children: [t.map((e, n) => v(un, {
			name: cn(n),
			ranges: e,
			onChange: (e) => r(t.with(n, e))
		}, n)), v("div", {
			class: "row wrap",
			children: [v(y, {
				small: !0,
				icon: f,
				onClick: () => r(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: R("hours.copy")
			}), v(y, {
				small: !0,
				onClick: () => r(t.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: R("hours.always")
			})]
		})]
	});
}
function un({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => v("input", {
		type: "time",
		class: "field fit",
		"aria-label": R(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return v("div", {
		class: "weekday",
		children: [v(q, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [sn]),
			children: e
		}), v("div", {
			class: "admin-rows",
			children: [t.length === 0 && v("span", {
				class: "soft closed",
				children: R("hours.closed")
			}), t.map((a, o) => v("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? v(y, {
						bare: !0,
						small: !0,
						icon: c,
						iconLabel: R("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : v(J, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && v("span", {
						class: "soft small-text",
						children: R(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function dn(e) {
	let t = B(e.value).map(String), n = h(""), r = () => {
		n.value && K(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return v("div", {
		class: "admin-rows",
		children: [v("ul", {
			class: "admin-checks",
			children: t.map((n) => v("li", {
				class: "chip",
				children: [n, v(J, {
					label: n,
					onRemove: () => K(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), v("div", {
			class: "row",
			children: [v("input", {
				type: "date",
				class: "field fit",
				"aria-label": R("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), v(y, {
				icon: c,
				"aria-label": R("form.addTo", { label: e.label }),
				onClick: r,
				children: R("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var er = 200;
function tr({ label: e, onSearch: t }) {
	let n = l(void 0);
	return a(() => () => clearTimeout(n.current), []), v("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(n.current), n.current = setTimeout(() => t(e.trim()), er);
		}
	});
}
// src/admin/form/References.tsx
var nr = 20, rr = [
	1,
	2,
	3,
	4,
	5
];
function Z(e, t, n) {
	let r = st(), a = h(""), o = s(() => ee(e, {
		q: a.peek(),
		limit: nr
	}), e, `${re} ${a}`), c = T(() => t, []), { entries: l = [], built_in: d = [], total: f = 0 } = o.data.value ?? {}, p = r.entries.value.filter((t) => t.section === e), m = (t, n) => ({
		name: t,
		label: nt({
			section: e,
			name: t,
			values: n
		})
	}), g = w(U), _ = (t) => g.section === e && g.name === t, y = [
		...d.map((e) => m(e)),
		...l.map(({ name: e, values: t }) => m(e, t)),
		...p.map(({ name: e, values: t }) => m(e, t))
	].filter(({ name: e }) => !_(e) && !p.some((t) => t.name === e && !t.values)), b = new Map(y.map((e) => [e.name, e])), x = [...new Set([
		...c,
		...b.keys(),
		...t
	])].map((e) => b.get(e) ?? m(e)), S = (e) => x.some((t) => t !== e && t.label === e.label), C = x.map((e) => S(e) ? {
		...e,
		label: `${e.label} (${e.name})`
	} : e), E = o.data.value !== null && C.length === 0 && !a.value;
	return {
		options: C,
		search: v(i, { children: [
			(f > nr || a.value) && v(i, { children: [v(tr, {
				label: R("reference.search", { label: n }),
				onSearch: (e) => a.value = e
			}), v("span", {
				class: "soft small-text",
				role: "status",
				children: R("reference.found", {
					shown: l.length,
					count: f
				})
			})] }),
			E && v("p", {
				class: "soft",
				children: [
					R("reference.none"),
					" ",
					v(ct, {
						to: { section: e },
						children: oe(e)
					})
				]
			}),
			v(u, { text: o.problem.value ? ie(o.problem.value.details) : "" })
		] }),
		isNone: E
	};
}
function ir({ schema: e, value: t, label: n, required: r, input: i, onChange: a, noneLabel: o }) {
	let { options: s, search: c, isNone: l } = Z(e["x-section"] ?? "", B(t).map(String), n);
	return v("div", {
		class: "admin-rows",
		children: [v("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [v("option", {
				value: "",
				children: o ?? R(r ? "form.choose" : "form.none")
			}), s.map(({ name: e, label: t }) => v("option", {
				value: e,
				children: t
			}, e))]
		}), !(o && l) && c]
	});
}
function ar(e) {
	let { schema: t, value: n, label: r } = e, i = B(n ?? H(t)).map(String), { options: a, search: o } = Z(D(t)["x-section"] ?? "", i, r);
	return v("div", {
		class: "admin-rows",
		children: [o, v("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => v(q, {
				checked: i.includes(t),
				onToggle: () => K(e, G(i, t)),
				children: n
			}, t))
		})]
	});
}
function or({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = Z("skill", Object.keys(M(e)), n), o = (n, i) => {
		let a = L(e, n, i);
		r(I(a) && !z(t, {}) ? void 0 : a);
	};
	return v("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = F(e, t);
			return v("div", {
				class: "row skill",
				children: [v(q, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && v("select", {
					class: "field fit",
					"aria-label": R("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: rr.map((e) => v("option", {
						value: e,
						children: R("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var sr = [
	"created",
	"message",
	"queued",
	"assigned",
	"joined",
	"left",
	"closed",
	"concluded",
	"note"
];
function cr({ schema: e, path: t, value: n, base: r, input: a, onChange: o }) {
	let s = S(), c = e["x-kind"] === "integer", l = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? sr : [], u = {
		...a,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => o(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return [
		"prompt",
		"signature",
		"text"
	].includes(t.at(-1) ?? "") || String(r).includes("\n") ? v("textarea", {
		rows: 4,
		...u
	}) : l.length === 0 ? v("input", {
		autocomplete: "off",
		...u
	}) : v(i, { children: [v("input", {
		autocomplete: "off",
		list: s,
		...u
	}), v("datalist", {
		id: s,
		children: l.map((e) => v("option", { value: e }, e))
	})] });
}
function lr({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? v("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(N(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? N(e.value) : void 0),
		children: [
			v("option", {
				value: "",
				children: R("form.default")
			}),
			v("option", {
				value: "true",
				children: R("value.yes")
			}),
			v("option", {
				value: "false",
				children: R("value.no")
			})
		]
	}) : v("input", {
		...r,
		type: "checkbox",
		class: "toggle",
		checked: N(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === N(n ?? e.default) ? n : t)
	});
}
function ur({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return v("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && v("option", {
			value: "",
			children: R(r ? "form.choose" : "form.default")
		}), P(e).map((e) => v("option", {
			value: e,
			children: rt(e)
		}, e))]
	});
}
function dr({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = de(e["x-kind"]), s = tt(e.default, o), c = h(null), l = tt(n, o), u = /keep$|period$/.test(t.at(-1) ?? ""), { text: d, unit: f } = c.value && c.value.value === n ? c.value : {
		text: String(l?.count ?? n ?? ""),
		unit: (l ?? s)?.unit ?? o[u ? 0 : 2]
	}, p = o.filter((e, t) => e === f || j.value || t < (u ? 2 : 4)), m = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: le(e, t, o)
		}, a(c.value.value);
	};
	return v("div", {
		class: "row",
		children: [v("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: d,
			placeholder: s?.unit === f ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => m(e.value, f)
		}), v("select", {
			class: "field fit",
			"aria-label": R("form.unit", { label: r }),
			value: f.symbol,
			onChange: ({ currentTarget: e }) => m(d, p[e.selectedIndex] ?? f),
			children: p.map(({ symbol: e, name: t }) => v("option", {
				value: e,
				children: et(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function ei(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = P(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return v("div", {
		class: "row wrap",
		children: [v(dr, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), v("label", {
			class: "admin-check",
			children: [v("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), rt(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var ti = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function ni({ schema: e, path: t, value: i, base: a, label: o, required: s, input: c, onChange: u }) {
	let d = l(null), f = h(!1), p = h(!1);
	if (n(() => {
		f.value && d.current?.querySelector(".field")?.focus();
	}, [f.value]), E(i) && !f.value) {
		let e = String(i).replace(/^\(hidden[^)]*\)\s*/, "");
		return v("div", {
			class: "row",
			children: [
				v("input", {
					...c,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : R("secret.stored")
				}),
				v(y, {
					"aria-label": R("secret.replaceLabel", { label: o }),
					onClick: () => f.value = !0,
					children: R("secret.replace")
				}),
				!s && v(y, {
					bare: !0,
					"aria-label": R("form.removeLabel", { label: o }),
					onClick: () => u(void 0),
					children: R("form.remove")
				})
			]
		});
	}
	let m = e.description ?? "", g = /\bPEM\b|JSON key|\.p8/.test(m), _ = g || te(i) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), b = {
		...c,
		class: "field",
		spellcheck: !1,
		value: E(i) ? "" : String(i ?? ""),
		placeholder: E(i) ? R("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => u(e.value || (f.value ? a : void 0))
	}, x = () => {
		p.value = !0, u(ti());
	};
	return v("div", {
		class: "row",
		ref: d,
		children: [
			g ? v("textarea", {
				rows: 3,
				...b
			}) : _ || p.value ? v("input", {
				autocomplete: "off",
				...b
			}) : v("input", {
				type: "password",
				autocomplete: "new-password",
				...b
			}),
			!_ && v(y, {
				bare: !0,
				icon: p.value ? C : r,
				iconLabel: R(p.value ? "secret.hide" : "secret.show"),
				onClick: () => p.value = !p.value
			}),
			m.includes("whsec_") && v(y, {
				onClick: x,
				children: R("secret.generate")
			})
		]
	});
}
function ri(e) {
	let { schema: n, value: r, base: i, label: a, input: o, onChange: s } = e, c = B(r), l = B(i), u = c.length > 0 ? c : [""];
	return v("div", {
		class: "admin-rows",
		children: [u.map((r, c) => t(ni, {
			...e,
			key: u.length - c,
			schema: {
				...D(n),
				description: n.description
			},
			value: r,
			base: l[c - (u.length - l.length)],
			required: e.required && u.length === 1,
			label: c === 0 ? a : R("secret.previous", { label: a }),
			input: c === 0 ? o : { "aria-label": R("secret.previous", { label: a }) },
			onChange: (e) => {
				let t = e === void 0 ? u.toSpliced(c, 1) : u.with(c, e);
				s(t.length > 1 || Array.isArray(i) ? t : t[0]);
			}
		})), l.length === 1 && c.length === 1 && v(y, {
			small: !0,
			onClick: () => s(["", ...l]),
			children: R("secret.rotate")
		})]
	});
}
function ii({ value: e, onChange: t }) {
	let n = st(), { busy: r, error: i, run: a } = o(ie), s = e === void 0 ? "key.none" : E(e) ? "key.stored" : "key.new";
	return v("div", {
		class: "admin-rows",
		children: [
			v("p", {
				role: "status",
				children: R(s)
			}),
			v(y, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: R("key.generate")
			}),
			v(u, { text: i.value })
		]
	});
}
// src/admin/form/Control.tsx
function ai(e, t) {
	return t.at(-1) === "key_sha256" ? !1 : A(e) || ![
		"list",
		"map",
		"named",
		"tables"
	].includes(e["x-kind"] ?? "");
}
function Q(e) {
	let { section: t, controls: n } = w(U), { schema: r, path: i } = e, a = n?.[i.join(".")];
	if (a) return v(a, { ...e });
	let o = `${t}.${i.join(".")}`;
	if (o === "hours.open") return v(ln, { ...e });
	if (o === "hours.closed") return v(dn, { ...e });
	if (o === "key.key_sha256") return v(ii, { ...e });
	if (A(r)) return r["x-kind"] === "list" ? v(ri, { ...e }) : v(ni, { ...e });
	switch (r["x-kind"]) {
		case "boolean": return v(lr, { ...e });
		case "choice": return v(ur, { ...e });
		case "duration":
		case "size": return v(dr, { ...e });
		case "either": return v(ei, { ...e });
		case "localized": return v(tn, { ...e });
		case "reference": return v(ir, { ...e });
		case "list": return v(oi, { ...e });
		case "map": return i.at(-1) === "skills" ? v(or, { ...e }) : v(dt, { ...e });
		case "named": return v(dt, { ...e });
		case "tables": return v(en, { ...e });
		default: return v(cr, { ...e });
	}
}
function oi(e) {
	let t = D(e.schema)["x-kind"];
	return v(t === "reference" ? ar : t === "choice" ? lt : ut, { ...e });
}
// src/admin/form/layout.ts
var si = "basics", ci = "advanced", li = 8, ui = 256;
function di(e, t) {
	let n = e["x-groups"], r = !n || t.length <= li, i = ({ name: t }) => t === e["x-tag"], a = (e) => r || e.required || i(e) ? si : e.schema["x-group"] ?? ci, o = (e) => i(e) ? -1 : e.schema["x-position"] ?? ui, s = t.toSorted((e, t) => o(e) - o(t));
	return [...new Set([
		si,
		...n ?? [],
		ci
	])].map((e) => ({
		name: e,
		keys: s.filter((t) => a(t) === e)
	})).filter((e) => e.keys.length > 0);
}
function ea(e, t) {
	let n = ({ schema: e }) => !e["x-secret"] && ![
		"secret",
		"localized",
		"named",
		"table",
		"tables"
	].includes(e["x-kind"] ?? "");
	return di(e, t).flatMap((e) => e.keys.filter(({ schema: t }) => e.name === "basics" || t["x-kind"] === "reference")).filter((e) => !e.ofVariant && n(e) && ![
		"title",
		"nick",
		"email"
	].includes(e.name)).slice(0, 4);
}
// src/admin/form/Fields.tsx
function ta(e, t) {
	let { section: n, field: r = "" } = b.value;
	return n === e && `${r}.`.startsWith(`${t.join(".")}.`) && b.value;
}
function $({ schema: e, path: t, value: n, base: r, only: i, onChange: a }) {
	let { section: o, isNew: s, errors: c } = w(U), l = ne(e, n), u = ({ name: e }) => W(c, [...t, e], !0).length > 0, d = ({ name: t }) => t === "url" && k(e, n)?.title === "knowledge", f = (e) => i ? i.includes(e.name) : !(ae(o, [...t, e.name]) || d(e)) || u(e), p = (t, r) => {
		let i = L(n, t, r);
		a((k(e, i) === k(e, n) ? [] : l.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => L(e, t.name, void 0), i));
	}, m = ({ name: i, schema: a, required: o }, s, c) => v(oa, {
		schema: i === e["x-tag"] ? na(a, k(e, n)) : a,
		path: [...t, i],
		value: F(n, i),
		base: F(r, i),
		required: o,
		isAlone: c.length === 1,
		onChange: (e) => p(i, e)
	}, i), h = ({ name: e }) => !s && !z(F(n, e), F(r, e)), g = ({ name: e, keys: n }) => {
		let r = n.map((e) => ta(o, [...t, e.name])).find(Boolean), i = n.map((e) => ue(o, [...t, e.name])).filter((t) => t !== V(e)), a = r || n.find(u)?.name || n.some(h) || e === "appearance";
		return v(ot, {
			title: V(e),
			summary: i.join(" · "),
			reveal: a,
			children: v("div", {
				class: "admin-fields",
				children: n.map(m)
			})
		}, `#${e}`);
	}, _ = di(e, l.filter(f));
	return v("div", {
		class: "admin-fields",
		children: _.flatMap((e) => e.name === "basics" ? e.keys.map(m) : g(e))
	});
}
var na = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function ra({ id: t, schema: n, path: r, hasFields: i }) {
	let { section: a, name: o, errors: s, warnings: c } = w(U);
	return v("div", {
		id: t,
		class: "admin-notes",
		children: [
			W([...s, ...c], r, !i).map((t) => v("p", {
				class: s.includes(t) ? "error" : "warning",
				children: [v(e, { size: "small" }), v(at, {
					text: t.message,
					section: a,
					name: o,
					path: r
				})]
			}, t.message)),
			v(it, {
				section: a,
				path: r,
				schema: n
			}),
			(n["x-level"] ?? 0) > O.value && v("p", { children: R("form.level", { level: n["x-level"] ?? 0 }) })
		]
	});
}
var ia;
for (let e of [
	"keydown",
	"pointerdown",
	"input"
]) addEventListener(e, () => ia = b.peek(), !0);
function aa(e) {
	let t = l(null);
	return a(() => {
		let n = t.current;
		e && e !== ia && n && !n.querySelector(".linked") && (n.scrollIntoView({ block: n.offsetHeight > innerHeight / 2 ? "start" : "center" }), (n.querySelector("input, select, textarea, button") ?? n).focus({ preventScroll: !0 }));
	}, [e]), t;
}
function oa({ isAlone: e, ...t }) {
	let { section: n, isNew: r, errors: i, inherited: a } = w(U), o = F(a, t.path.join(".")), s = o === void 0 ? t : {
		...t,
		schema: {
			...t.schema,
			default: o
		}
	}, { schema: c, path: l, value: u, base: d, required: f, onChange: p } = s, m = S(), h = ta(n, l), g = aa(h), _ = ue(n, l), y = c["x-kind"], b = !z(u, d), x = y === "table" || y === "tables" || y === "named", C = W(i, l, !0).length > 0, T = v(ra, {
		id: `${m}-notes`,
		schema: c,
		path: l,
		hasFields: x
	});
	if (y === "table") {
		let t = v($, {
			...s,
			onChange: (e) => p(I(e) && !z(d, {}) ? void 0 : e)
		});
		return v("div", {
			ref: g,
			children: e ? t : v(ot, {
				title: _,
				reveal: h || b || C,
				children: [T, t]
			})
		});
	}
	let E = ai(c, l), D = E ? "label" : "span", O = { "aria-describedby": `${m}-notes` }, k = E ? {} : {
		role: "group",
		"aria-labelledby": `${m}-label`,
		...O
	}, M = b && !r && !x, N = [
		"admin-field",
		x && "wide",
		M && "changed",
		h && "linked"
	].filter(Boolean).join(" ");
	return v("div", {
		ref: g,
		class: N,
		tabIndex: h ? -1 : void 0,
		"data-key": l.join("."),
		...k,
		children: [v("div", {
			class: e && _ === V(c["x-group"] ?? "") && !j.value ? "unseen" : "name",
			children: [
				v(D, {
					id: `${m}-label`,
					...E && { for: m },
					children: _
				}),
				j.value && v("code", {
					class: "soft",
					children: l.at(-1)
				}),
				f && v("span", {
					class: "soft small-text",
					children: R("form.required")
				})
			]
		}), v("div", { children: [
			v("div", {
				class: "control",
				children: v(Q, {
					...s,
					label: _,
					input: {
						id: m,
						...O,
						"aria-invalid": C || void 0
					}
				})
			}),
			M && v("p", {
				class: "was",
				children: A(c) && d !== void 0 ? R("form.wasSecret") : R("form.was", { value: ce(c, d) })
			}),
			T
		] })]
	});
}
export { ir as a, Y as c, G as d, U as f, ai as i, J as l, ea as n, tr as o, W as p, Q as r, q as s, $ as t, K as u };
