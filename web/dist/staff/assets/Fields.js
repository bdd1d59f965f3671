import { $ as e, $t as t, Cr as n, Dr as r, Er as i, F as a, Ft as o, I as s, Jt as c, R as l, Xt as u, Zn as d, br as f, bt as p, gr as m, lr as h, mt as g, nr as _, p as v, pt as y, sr as b, vr as x, wr as S, xr as C, xt as w, yr as T } from "./shared.js";
import { A as E, C as D, D as O, F as k, I as A, J as j, L as M, M as N, N as P, O as ee, R as F, T as I, V as L, W as R, f as te, j as z, n as ne, p as re, w as B, x as V, z as ie } from "./center.js";
import { a as ae, c as oe, d as se, f as ce, h as le, l as ue, m as de, o as et, p as tt, r as nt, s as H, t as U } from "./words.js";
import { n as rt, r as it, t as at } from "./Fold.js";
import { a as ot, t as st } from "./Link.js";
// src/admin/form/context.ts
var W = i({
	section: "",
	isNew: !1,
	errors: [],
	warnings: []
});
function G(e, t, n) {
	let r = t.join(".");
	return e.filter(({ key: e = "" }) => {
		let t = e === "password" && r === "password_hash" ? r : e.replaceAll("\"", "");
		return t === r || n && t.startsWith(`${r}.`);
	});
}
// src/admin/form/Collections.tsx
var K = (e, t) => e.includes(t) ? e.filter((e) => e !== t) : [...e, t];
function q({ schema: e, base: t, onChange: n }, r) {
	let i = B(e);
	L(r, N(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function J({ checked: e, onToggle: n, children: r }) {
	return t("label", {
		class: "admin-check",
		children: [t("input", {
			type: "checkbox",
			checked: e,
			onChange: n
		}), t("span", {
			dir: "auto",
			children: r
		})]
	});
}
function Y({ label: n, onRemove: r }) {
	return t(e, {
		bare: !0,
		small: !0,
		icon: y,
		iconLabel: j("form.removeLabel", { label: n }),
		onClick: ({ currentTarget: e }) => {
			let t = e.closest(".admin-field");
			r(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...t?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function ct(e) {
	let { schema: n, path: r, value: i } = e, a = N(i ?? B(n)).map((e) => String(e).trim().toLowerCase()), o = (e) => r[0] === "identify" && a.includes(e) ? ` (${a.indexOf(e) + 1})` : "";
	return t("div", {
		class: "admin-checks",
		children: D(I(n)).map((n) => t(J, {
			checked: a.includes(n),
			onToggle: () => q(e, K(a, n)),
			children: U(n) + o(n)
		}, n))
	});
}
function lt(e) {
	let { schema: n, path: r, value: i, label: a } = e, o = N(i ?? B(n)), s = h(o), c = (e) => e.filter((e) => e !== ""), l = L(c(s.value), o) ? s.value : o, u = (t) => {
		s.value = t, q(e, c(t));
	};
	return t("div", {
		class: "admin-rows",
		children: (l.at(-1) === "" ? l : [...l, ""]).map((e, i) => t("div", {
			class: "row",
			children: [t(Q, {
				schema: I(n),
				path: [...r, String(i + 1)],
				value: e,
				base: void 0,
				label: a,
				required: !1,
				input: { "aria-label": j("form.item", {
					label: a,
					number: i + 1
				}) },
				onChange: (e) => u(l.toSpliced(i, 1, e ?? ""))
			}), e !== "" && t(Y, {
				label: String(e),
				onRemove: () => u(l.toSpliced(i, 1))
			})]
		}, i))
	});
}
function ut({ schema: n, path: r, value: i, base: a, label: s, onChange: c }) {
	let l = I(n), u = l["x-kind"] === "table", d = h(""), f = d.value.trim(), p = (e, t) => {
		let n = R(i, e, t);
		c(A(n) && !L(a, {}) ? void 0 : n);
	}, m = f !== "" && k(i, f) === void 0, g = () => {
		m && (p(f, u ? {} : ""), d.value = "");
	};
	return t("div", {
		class: "admin-rows",
		children: [Object.entries(P(i)).map(([e, n]) => {
			let i = {
				schema: l,
				path: [...r, e],
				value: n,
				base: k(a, e)
			};
			return u ? t(X, {
				title: e,
				onRemove: () => p(e, void 0),
				children: t($, {
					...i,
					onChange: (t) => p(e, t)
				})
			}, e) : t("div", {
				class: "row",
				children: [
					t("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					t(Q, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => p(e, t ?? "")
					}),
					t(Y, {
						label: e,
						onRemove: () => p(e, void 0)
					})
				]
			}, e);
		}), t("div", {
			class: "row",
			children: [t("input", {
				class: "field",
				dir: "auto",
				"aria-label": j("form.newName", { label: s }),
				value: d.value,
				onInput: ({ currentTarget: e }) => d.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && g()
			}), t(e, {
				icon: o,
				"aria-label": j("form.addTo", { label: s }),
				onClick: g,
				children: j("form.add")
			})]
		})]
	});
}
function dt(n) {
	let { schema: r, path: i, value: a, base: s, label: c } = n, l = N(a), u = (e) => l.toSpliced(e - 1, 2, ...l.slice(e - 1, e + 1).reverse());
	return t("div", {
		class: "admin-rows",
		children: [l.map((e, a) => t(X, {
			title: j("form.item", {
				label: c,
				number: a + 1
			}),
			onRemove: () => q(n, l.toSpliced(a, 1)),
			onMoveUp: a > 0 ? () => q(n, u(a)) : void 0,
			children: t($, {
				schema: I(r),
				path: [...i, String(a + 1)],
				value: e,
				base: N(s)[a],
				onChange: (e) => q(n, l.with(a, e))
			})
		}, a)), l.length < (r.maxItems ?? 1e400) && t(e, {
			icon: o,
			"aria-label": j("form.addTo", { label: c }),
			onClick: () => q(n, [...l, {}]),
			children: j("form.add")
		})]
	});
}
function X({ title: n, onRemove: r, onMoveUp: i, children: a }) {
	return t("div", {
		class: "admin-item",
		role: "group",
		"aria-label": n,
		children: [t("div", {
			class: "row",
			children: [
				t("b", {
					class: "grow cut",
					dir: "auto",
					children: n
				}),
				i && t(e, {
					bare: !0,
					small: !0,
					icon: c,
					iconLabel: j("form.moveUp", { label: n }),
					onClick: i
				}),
				t(Y, {
					label: n,
					onRemove: r
				})
			]
		}), a]
	});
}
function en({ schema: e, path: n, value: r, label: i, input: a, onChange: o }) {
	let s = ie(r) ? r : R({}, "", r), c = h([]), l = [...new Set([...c.value, ...Object.keys(s)])].filter(Boolean).sort(), u = (e, t) => {
		let n = R(s, e, t || void 0);
		o(Object.keys(n).some(Boolean) ? n : n[""]);
	}, f = (e, r) => t("textarea", {
		...r,
		class: "field",
		rows: n.at(-1) === "label" || n.at(-1) === "headline" ? 1 : 2,
		dir: "auto",
		value: String(k(s, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			c.value = l, u(e, t.value);
		}
	});
	return t("div", {
		class: "admin-rows",
		children: [
			f("", {
				...a,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			l.map((e) => t("div", {
				class: "row",
				children: [t("span", {
					class: "map-key",
					children: d(e)
				}), f(e, {
					lang: e,
					"aria-label": j("form.translation", {
						label: i,
						language: d(e)
					})
				})]
			}, e)),
			t("select", {
				class: "field fit quiet",
				"aria-label": j("form.translateLabel", { label: i }),
				value: "",
				onChange: ({ currentTarget: e }) => c.value = [...l, e.value],
				children: [t("option", {
					value: "",
					children: j("form.translate")
				}), _.filter((e) => !l.includes(e)).map((e) => t("option", {
					value: e,
					children: d(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var Z = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], tn = `(${Z.join("|")})`, nn = RegExp(`^${tn}(?:-${tn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function rn(e) {
	let t = Z.map(() => []);
	for (let n of e) {
		let e = nn.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = Z.indexOf(r), c = (Z.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function an(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${Z[n]}${i > n ? `-${Z[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var on = {
	from: "09:00",
	to: "17:00"
}, sn = (e) => new Intl.DateTimeFormat(b.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function cn(n) {
	let r = rn(N(n.value).map(String)), i = m(() => r !== void 0, []);
	if (!r || !i) return t(lt, { ...n });
	let a = (e) => q(n, an(e));
	return t("div", {
		class: "admin-week",
		children: [r.map((e, n) => t(ln, {
			name: sn(n),
			ranges: e,
			onChange: (e) => a(r.with(n, e))
		}, n)), t("div", {
			class: "row wrap",
			children: [t(e, {
				small: !0,
				icon: g,
				onClick: () => a(r.map((e, t) => t < 5 ? r[0] ?? [] : e)),
				children: j("hours.copy")
			}), t(e, {
				small: !0,
				onClick: () => a(r.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: j("hours.always")
			})]
		})]
	});
}
function ln({ name: n, ranges: r, onChange: i }) {
	let a = (e, a, o) => t("input", {
		type: "time",
		class: "field fit",
		"aria-label": j(`hours.${o}`, { day: a === 0 ? n : `${n} ${a + 1}` }),
		value: e[o],
		onInput: ({ currentTarget: t }) => i(r.with(a, {
			...e,
			[o]: t.value
		}))
	}), s = {
		from: r.at(-1)?.to ?? "",
		to: ""
	};
	return t("div", {
		class: "day",
		children: [t(J, {
			checked: r.length > 0,
			onToggle: () => i(r.length > 0 ? [] : [on]),
			children: n
		}), t("div", {
			class: "admin-rows",
			children: [r.length === 0 && t("span", {
				class: "soft closed",
				children: j("hours.closed")
			}), r.map((c, l) => t("div", {
				class: "row wrap",
				children: [
					a(c, l, "from"),
					"–",
					a(c, l, "to"),
					l === 0 ? t(e, {
						bare: !0,
						small: !0,
						icon: o,
						iconLabel: j("hours.add", { day: n }),
						onClick: () => i([...r, s])
					}) : t(Y, {
						label: `${n} ${l + 1}`,
						onRemove: () => i(r.toSpliced(l, 1))
					}),
					c.to && c.to <= c.from && t("span", {
						class: "soft small-text",
						children: j(c.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, l))]
		})]
	});
}
function un(n) {
	let r = N(n.value).map(String), i = h(""), a = () => {
		i.value && q(n, [...new Set([...r, i.value])].sort()), i.value = "";
	};
	return t("div", {
		class: "admin-rows",
		children: [t("ul", {
			class: "admin-checks",
			children: r.map((e) => t("li", {
				class: "chip",
				children: [e, t(Y, {
					label: e,
					onRemove: () => q(n, r.toSpliced(r.indexOf(e), 1))
				})]
			}, e))
		}), t("div", {
			class: "row",
			children: [t("input", {
				type: "date",
				class: "field fit",
				"aria-label": j("hours.date"),
				value: i.value,
				onInput: ({ currentTarget: e }) => i.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && a()
			}), t(e, {
				icon: o,
				"aria-label": j("form.addTo", { label: n.label }),
				onClick: a,
				children: j("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var dn = 200;
function er({ label: e, onSearch: r }) {
	let i = T(void 0);
	return n(() => () => clearTimeout(i.current), []), t("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(i.current), i.current = setTimeout(() => r(e.trim()), dn);
		}
	});
}
// src/admin/form/References.tsx
var tr = 20, nr = [
	1,
	2,
	3,
	4,
	5
];
function rr(e, n, r) {
	let i = ot(), a = h(""), o = s(() => re(e, {
		q: a.peek(),
		limit: tr
	}), e, `${ne} ${a}`), c = m(() => n, []), { entries: u = [], built_in: d = [], total: f = 0 } = o.data.value ?? {}, p = i.entries.value.filter((t) => t.section === e), g = (t, n) => ({
		name: t,
		label: nt({
			section: e,
			name: t,
			values: n
		})
	}), _ = x(W), v = (t) => _.section === e && _.name === t, y = [
		...d.map((e) => g(e)),
		...u.map(({ name: e, values: t }) => g(e, t)),
		...p.map(({ name: e, values: t }) => g(e, t))
	].filter(({ name: e }) => !v(e) && !p.some((t) => t.name === e && !t.values)), b = new Map(y.map((e) => [e.name, e])), C = [...new Set([
		...c,
		...b.keys(),
		...n
	])].map((e) => b.get(e) ?? g(e)), w = (e) => C.some((t) => t !== e && t.label === e.label), T = C.map((e) => w(e) ? {
		...e,
		label: `${e.label} (${e.name})`
	} : e), E = o.data.value !== null && T.length === 0 && !a.value;
	return {
		options: T,
		search: t(S, { children: [
			(f > tr || a.value) && t(S, { children: [t(er, {
				label: j("reference.search", { label: r }),
				onSearch: (e) => a.value = e
			}), t("span", {
				class: "soft small-text",
				role: "status",
				children: j("reference.found", {
					shown: u.length,
					count: f
				})
			})] }),
			E && t("p", {
				class: "soft",
				children: [
					j("reference.none"),
					" ",
					t(st, {
						to: { section: e },
						children: se(e)
					})
				]
			}),
			t(l, { text: o.problem.value ? ae(o.problem.value.details) : "" })
		] }),
		isNone: E
	};
}
function ir({ schema: e, value: n, label: r, required: i, input: a, onChange: o, noneLabel: s }) {
	let { options: c, search: l, isNone: u } = rr(e["x-section"] ?? "", N(n).map(String), r);
	return t("div", {
		class: "admin-rows",
		children: [t("select", {
			...a,
			class: "field",
			value: String(n ?? ""),
			onChange: ({ currentTarget: e }) => o(e.value || void 0),
			children: [t("option", {
				value: "",
				children: s ?? j(i ? "form.choose" : "form.none")
			}), c.map(({ name: e, label: n }) => t("option", {
				value: e,
				children: n
			}, e))]
		}), !(s && u) && l]
	});
}
function ar(e) {
	let { schema: n, value: r, label: i } = e, a = N(r ?? B(n)).map(String), { options: o, search: s } = rr(I(n)["x-section"] ?? "", a, i);
	return t("div", {
		class: "admin-rows",
		children: [s, t("div", {
			class: "admin-checks",
			children: o.map(({ name: n, label: r }) => t(J, {
				checked: a.includes(n),
				onToggle: () => q(e, K(a, n)),
				children: r
			}, n))
		})]
	});
}
function or({ value: e, base: n, label: r, onChange: i }) {
	let { options: a, search: o } = rr("skill", Object.keys(P(e)), r), s = (t, r) => {
		let a = R(e, t, r);
		i(A(a) && !L(n, {}) ? void 0 : a);
	};
	return t("div", {
		class: "admin-rows",
		children: [o, a.map(({ name: n, label: r }) => {
			let i = k(e, n);
			return t("div", {
				class: "row skill",
				children: [t(J, {
					checked: i !== void 0,
					onToggle: () => s(n, i === void 0 ? 1 : void 0),
					children: r
				}), i !== void 0 && t("select", {
					class: "field fit",
					"aria-label": j("skill.levelOf", { skill: r }),
					value: String(Number(i)),
					onChange: ({ currentTarget: e }) => s(n, Number(e.value)),
					children: nr.map((e) => t("option", {
						value: e,
						children: j("skill.level", { level: e })
					}, e))
				})]
			}, n);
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
function cr({ schema: e, path: n, value: r, base: i, input: a, onChange: o }) {
	let s = C(), c = e["x-kind"] === "integer", l = n[0] === "zone" ? Intl.supportedValuesOf("timeZone") : n[0] === "events" ? sr : [], u = {
		...a,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(r ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => o(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return [
		"prompt",
		"signature",
		"text"
	].includes(n.at(-1) ?? "") || String(i).includes("\n") ? t("textarea", {
		rows: 4,
		...u
	}) : l.length === 0 ? t("input", {
		autocomplete: "off",
		...u
	}) : t(S, { children: [t("input", {
		autocomplete: "off",
		list: s,
		...u
	}), t("datalist", {
		id: s,
		children: l.map((e) => t("option", { value: e }, e))
	})] });
}
function lr({ schema: e, value: n, base: r, input: i, onChange: a }) {
	return e.default === void 0 ? t("select", {
		...i,
		class: "field",
		value: n === void 0 ? "" : String(z(n)),
		onChange: ({ currentTarget: e }) => a(e.value ? z(e.value) : void 0),
		children: [
			t("option", {
				value: "",
				children: j("form.default")
			}),
			t("option", {
				value: "true",
				children: j("value.yes")
			}),
			t("option", {
				value: "false",
				children: j("value.no")
			})
		]
	}) : t("input", {
		...i,
		type: "checkbox",
		class: "toggle",
		checked: z(n ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => a(t === z(r ?? e.default) ? r : t)
	});
}
function ur({ schema: e, value: n, base: r, required: i, input: a, onChange: o }) {
	let s = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return t("select", {
		...a,
		class: "field",
		value: s(n),
		onChange: ({ currentTarget: { value: e } }) => o(e === s(r) ? r : e || void 0),
		children: [e.default === void 0 && t("option", {
			value: "",
			children: j(i ? "form.choose" : "form.default")
		}), D(e).map((e) => t("option", {
			value: e,
			children: U(e)
		}, e))]
	});
}
function dr({ schema: e, path: n, value: r, label: i, input: a, onChange: o }) {
	let s = de(e["x-kind"]), c = tt(e.default, s), l = h(null), u = tt(r, s), d = /keep$|period$/.test(n.at(-1) ?? ""), { text: f, unit: p } = l.value && l.value.value === r ? l.value : {
		text: String(u?.count ?? r ?? ""),
		unit: (u ?? c)?.unit ?? s[d ? 0 : 2]
	}, m = s.filter((e, t) => e === p || V.value || t < (d ? 2 : 4)), g = (e, t) => {
		l.value = {
			text: e,
			unit: t,
			value: le(e, t, s)
		}, o(l.value.value);
	};
	return t("div", {
		class: "row",
		children: [t("input", {
			...a,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: f,
			placeholder: c?.unit === p ? String(c.count) : "",
			onInput: ({ currentTarget: e }) => g(e.value, p)
		}), t("select", {
			class: "field fit",
			"aria-label": j("form.unit", { label: i }),
			value: p.symbol,
			onChange: ({ currentTarget: e }) => g(f, m[e.selectedIndex] ?? p),
			children: m.map(({ symbol: e, name: n }) => t("option", {
				value: e,
				children: et(n, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function ei(e) {
	let { schema: n, value: r, base: i, onChange: a } = e, [o = ""] = D(n.anyOf?.[1]), s = (e) => String(e).trim().toLowerCase() === o;
	return t("div", {
		class: "row wrap",
		children: [t(dr, {
			...e,
			schema: {
				...n.anyOf?.[0],
				default: n.default
			},
			value: s(r) ? void 0 : r
		}), t("label", {
			class: "admin-check",
			children: [t("input", {
				type: "checkbox",
				checked: s(r),
				onChange: ({ currentTarget: { checked: e } }) => a(e ? o : s(i) ? void 0 : i)
			}), U(o)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var ti = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function ni({ schema: n, path: r, value: i, base: a, label: o, required: s, input: c, onChange: l }) {
	let u = T(null), d = h(!1), m = h(!1);
	if (f(() => {
		d.value && u.current?.querySelector(".field")?.focus();
	}, [d.value]), F(i) && !d.value) {
		let n = String(i).replace(/^\(hidden[^)]*\)\s*/, "");
		return t("div", {
			class: "row",
			children: [
				t("input", {
					...c,
					class: "field stored",
					readOnly: !0,
					value: n ? `${n}/…` : j("secret.stored")
				}),
				t(e, {
					"aria-label": j("secret.replaceLabel", { label: o }),
					onClick: () => d.value = !0,
					children: j("secret.replace")
				}),
				!s && t(e, {
					bare: !0,
					"aria-label": j("form.removeLabel", { label: o }),
					onClick: () => l(void 0),
					children: j("form.remove")
				})
			]
		});
	}
	let g = n.description ?? "", _ = /\bPEM\b|JSON key|\.p8/.test(g), v = _ || M(i) || [
		"url",
		"smtp",
		"upstream"
	].includes(r.at(-1) ?? ""), y = {
		...c,
		class: "field",
		spellcheck: !1,
		value: F(i) ? "" : String(i ?? ""),
		placeholder: F(i) ? j("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => l(e.value || (d.value ? a : void 0))
	}, b = () => {
		m.value = !0, l(ti());
	};
	return t("div", {
		class: "row",
		ref: u,
		children: [
			_ ? t("textarea", {
				rows: 3,
				...y
			}) : v || m.value ? t("input", {
				autocomplete: "off",
				...y
			}) : t("input", {
				type: "password",
				autocomplete: "new-password",
				...y
			}),
			!v && t(e, {
				bare: !0,
				icon: m.value ? w : p,
				iconLabel: j(m.value ? "secret.hide" : "secret.show"),
				onClick: () => m.value = !m.value
			}),
			g.includes("whsec_") && t(e, {
				onClick: b,
				children: j("secret.generate")
			})
		]
	});
}
function ri(n) {
	let { schema: i, value: a, base: o, label: s, input: c, onChange: l } = n, u = N(a), d = N(o), f = u.length > 0 ? u : [""];
	return t("div", {
		class: "admin-rows",
		children: [f.map((e, t) => r(ni, {
			...n,
			key: f.length - t,
			schema: {
				...I(i),
				description: i.description
			},
			value: e,
			base: d[t - (f.length - d.length)],
			required: n.required && f.length === 1,
			label: t === 0 ? s : j("secret.previous", { label: s }),
			input: t === 0 ? c : { "aria-label": j("secret.previous", { label: s }) },
			onChange: (e) => {
				let n = e === void 0 ? f.toSpliced(t, 1) : f.with(t, e);
				l(n.length > 1 || Array.isArray(o) ? n : n[0]);
			}
		})), d.length === 1 && u.length === 1 && t(e, {
			small: !0,
			onClick: () => l(["", ...d]),
			children: j("secret.rotate")
		})]
	});
}
function ii({ value: n, onChange: r }) {
	let i = ot(), { busy: o, error: s, run: c } = a(ae), u = n === void 0 ? "key.none" : F(n) ? "key.stored" : "key.new";
	return t("div", {
		class: "admin-rows",
		children: [
			t("p", {
				role: "status",
				children: j(u)
			}),
			t(e, {
				disabled: o.value,
				onClick: () => void c(async () => r(await i.generateKey())),
				children: j("key.generate")
			}),
			t(l, { text: s.value })
		]
	});
}
// src/admin/form/Control.tsx
function ai(e, t) {
	return t.at(-1) === "key_sha256" ? !1 : O(e) || ![
		"list",
		"map",
		"named",
		"tables"
	].includes(e["x-kind"] ?? "");
}
function Q(e) {
	let { section: n, controls: r } = x(W), { schema: i, path: a } = e, o = r?.[a.join(".")];
	if (o) return t(o, { ...e });
	let s = `${n}.${a.join(".")}`;
	if (s === "hours.open") return t(cn, { ...e });
	if (s === "hours.closed") return t(un, { ...e });
	if (s === "key.key_sha256") return t(ii, { ...e });
	if (O(i)) return i["x-kind"] === "list" ? t(ri, { ...e }) : t(ni, { ...e });
	switch (i["x-kind"]) {
		case "boolean": return t(lr, { ...e });
		case "choice": return t(ur, { ...e });
		case "duration":
		case "size": return t(dr, { ...e });
		case "either": return t(ei, { ...e });
		case "localized": return t(en, { ...e });
		case "reference": return t(ir, { ...e });
		case "list": return t(oi, { ...e });
		case "map": return a.at(-1) === "skills" ? t(or, { ...e }) : t(ut, { ...e });
		case "named": return t(ut, { ...e });
		case "tables": return t(dt, { ...e });
		default: return t(cr, { ...e });
	}
}
function oi(e) {
	let n = I(e.schema)["x-kind"];
	return t(n === "reference" ? ar : n === "choice" ? ct : lt, { ...e });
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
	let { section: n, field: r = "" } = v.value;
	return n === e && `${r}.`.startsWith(`${t.join(".")}.`) && v.value;
}
function $({ schema: e, path: n, value: r, base: i, only: a, onChange: o }) {
	let { section: s, isNew: c, errors: l } = x(W), u = ee(e, r), d = ({ name: e }) => G(l, [...n, e], !0).length > 0, f = ({ name: t }) => t === "url" && E(e, r)?.title === "knowledge", p = (e) => a ? a.includes(e.name) : !(oe(s, [...n, e.name]) || f(e)) || d(e), m = (t, n) => {
		let i = R(r, t, n);
		o((E(e, i) === E(e, r) ? [] : u.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => R(e, t.name, void 0), i));
	}, h = ({ name: a, schema: o, required: s }, c, l) => t(aa, {
		schema: a === e["x-tag"] ? na(o, E(e, r)) : o,
		path: [...n, a],
		value: k(r, a),
		base: k(i, a),
		required: s,
		isAlone: l.length === 1,
		onChange: (e) => m(a, e)
	}, a), g = ({ name: e }) => !c && !L(k(r, e), k(i, e)), _ = ({ name: e, keys: r }) => {
		let i = r.map((e) => ta(s, [...n, e.name])).find(Boolean), a = r.map((e) => ue(s, [...n, e.name])).filter((t) => t !== H(e)), o = i || r.find(d)?.name || r.some(g) || e === "appearance";
		return t(at, {
			title: H(e),
			summary: a.join(" · "),
			reveal: o,
			children: t("div", {
				class: "admin-fields",
				children: r.map(h)
			})
		}, `#${e}`);
	}, v = di(e, u.filter(p));
	return t("div", {
		class: "admin-fields",
		children: v.flatMap((e) => e.name === "basics" ? e.keys.map(h) : _(e))
	});
}
var na = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function ra({ id: e, schema: n, path: r, hasFields: i }) {
	let { section: a, name: o, errors: s, warnings: c } = x(W);
	return t("div", {
		id: e,
		class: "admin-notes",
		children: [
			G([...s, ...c], r, !i).map((e) => t("p", {
				class: s.includes(e) ? "error" : "warning",
				children: [t(u, { size: "small" }), t(it, {
					text: e.message,
					section: a,
					name: o,
					path: r
				})]
			}, e.message)),
			t(rt, {
				section: a,
				path: r,
				schema: n
			}),
			(n["x-level"] ?? 0) > te.value && t("p", { children: j("form.level", { level: n["x-level"] ?? 0 }) })
		]
	});
}
function ia(e) {
	let t = T(null);
	return n(() => {
		let n = t.current;
		e && n && !n.querySelector(".linked") && (n.scrollIntoView({ block: n.offsetHeight > innerHeight / 2 ? "start" : "center" }), (n.querySelector("input, select, textarea, button") ?? n).focus({ preventScroll: !0 }));
	}, [e]), t;
}
function aa({ isAlone: e, ...n }) {
	let { section: r, isNew: i, errors: a, inherited: o } = x(W), s = k(o, n.path.join(".")), c = s === void 0 ? n : {
		...n,
		schema: {
			...n.schema,
			default: s
		}
	}, { schema: l, path: u, value: d, base: f, required: p, onChange: m } = c, h = C(), g = ta(r, u), _ = ia(g), v = ue(r, u), y = l["x-kind"], b = !L(d, f), S = y === "table" || y === "tables" || y === "named", w = G(a, u, !0).length > 0, T = t(ra, {
		id: `${h}-notes`,
		schema: l,
		path: u,
		hasFields: S
	});
	if (y === "table") {
		let n = t($, {
			...c,
			onChange: (e) => m(A(e) && !L(f, {}) ? void 0 : e)
		});
		return t("div", {
			ref: _,
			children: e ? n : t(at, {
				title: v,
				reveal: g || b || w,
				children: [T, n]
			})
		});
	}
	let E = ai(l, u), D = E ? "label" : "span", M = { "aria-describedby": `${h}-notes` }, N = E ? {} : {
		role: "group",
		"aria-labelledby": `${h}-label`,
		...M
	}, P = b && !i && !S, ee = [
		"admin-field",
		S && "wide",
		P && "changed",
		g && "linked"
	].filter(Boolean).join(" ");
	return t("div", {
		ref: _,
		class: ee,
		tabIndex: g ? -1 : void 0,
		"data-key": u.join("."),
		...N,
		children: [t("div", {
			class: e && v === H(l["x-group"] ?? "") && !V.value ? "unseen" : "name",
			children: [
				t(D, {
					id: `${h}-label`,
					...E && { for: h },
					children: v
				}),
				V.value && t("code", {
					class: "soft",
					children: u.at(-1)
				}),
				p && t("span", {
					class: "soft small-text",
					children: j("form.required")
				})
			]
		}), t("div", { children: [
			t("div", {
				class: "control",
				children: t(Q, {
					...c,
					label: v,
					input: {
						id: h,
						...M,
						"aria-invalid": w || void 0
					}
				})
			}),
			P && t("p", {
				class: "was",
				children: O(l) && f !== void 0 ? j("form.wasSecret") : j("form.was", { value: ce(l, f) })
			}),
			T
		] })]
	});
}
export { ir as a, X as c, K as d, W as f, ai as i, Y as l, ea as n, er as o, G as p, Q as r, J as s, $ as t, q as u };
