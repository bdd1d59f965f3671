import { I as e, Jt as t, Kt as n, N as r, Nt as i, P as a, Sr as o, Tr as s, Yn as c, Z as l, Zt as u, _r as d, ar as f, dt as p, er as m, ft as h, gr as g, mr as _, p as v, sr as y, vr as b, vt as x, wr as S, xr as C, yr as ee, yt as w } from "./shared.js";
import { A as T, B as E, C as D, D as O, E as k, F as A, I as te, L as j, M, P as N, R as ne, S as P, U as F, b as I, d as re, f as ie, j as L, k as R, n as ae, q as z, w as B } from "./center.js";
import { a as oe, c as se, d as ce, f as le, h as ue, l as de, m as et, o as tt, p as nt, r as rt, s as V, t as H } from "./words.js";
import { n as it, r as at, t as ot } from "./Fold.js";
import { a as st, t as ct } from "./Link.js";
// src/admin/form/context.ts
var U = S({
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
	let i = D(e);
	E(r, L(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function q({ checked: e, onToggle: t, children: n }) {
	return u("label", {
		class: "admin-check",
		children: [u("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), u("span", {
			dir: "auto",
			children: n
		})]
	});
}
function J({ label: e, onRemove: t }) {
	return u(l, {
		bare: !0,
		small: !0,
		icon: p,
		iconLabel: z("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function lt(e) {
	let { schema: t, path: n, value: r } = e, i = L(r ?? D(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return u("div", {
		class: "admin-checks",
		children: P(B(t)).map((t) => u(q, {
			checked: i.includes(t),
			onToggle: () => K(e, G(i, t)),
			children: H(t) + a(t)
		}, t))
	});
}
function ut(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = L(r ?? D(t)), o = y(a), s = (e) => e.filter((e) => e !== ""), c = E(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, K(e, s(t));
	};
	return u("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => u("div", {
			class: "row",
			children: [u(Q, {
				schema: B(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": z("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && u(J, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function dt({ schema: e, path: t, value: n, base: r, label: a, onChange: o }) {
	let s = B(e), c = s["x-kind"] === "table", d = y(""), f = d.value.trim(), p = (e, t) => {
		let i = F(n, e, t);
		o(A(i) && !E(r, {}) ? void 0 : i);
	}, m = f !== "" && N(n, f) === void 0, h = () => {
		m && (p(f, c ? {} : ""), d.value = "");
	};
	return u("div", {
		class: "admin-rows",
		children: [Object.entries(M(n)).map(([e, n]) => {
			let i = {
				schema: s,
				path: [...t, e],
				value: n,
				base: N(r, e)
			};
			return c ? u(Y, {
				title: e,
				onRemove: () => p(e, void 0),
				children: u($, {
					...i,
					onChange: (t) => p(e, t)
				})
			}, e) : u("div", {
				class: "row",
				children: [
					u("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					u(Q, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => p(e, t ?? "")
					}),
					u(J, {
						label: e,
						onRemove: () => p(e, void 0)
					})
				]
			}, e);
		}), u("div", {
			class: "row",
			children: [u("input", {
				class: "field",
				dir: "auto",
				"aria-label": z("form.newName", { label: a }),
				value: d.value,
				onInput: ({ currentTarget: e }) => d.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && h()
			}), u(l, {
				icon: i,
				"aria-label": z("form.addTo", { label: a }),
				onClick: h,
				children: z("form.add")
			})]
		})]
	});
}
function en(e) {
	let { schema: t, path: n, value: r, base: a, label: o } = e, s = L(r), c = (e) => s.toSpliced(e - 1, 2, ...s.slice(e - 1, e + 1).reverse());
	return u("div", {
		class: "admin-rows",
		children: [s.map((r, i) => u(Y, {
			title: z("form.item", {
				label: o,
				number: i + 1
			}),
			onRemove: () => K(e, s.toSpliced(i, 1)),
			onMoveUp: i > 0 ? () => K(e, c(i)) : void 0,
			children: u($, {
				schema: B(t),
				path: [...n, String(i + 1)],
				value: r,
				base: L(a)[i],
				onChange: (t) => K(e, s.with(i, t))
			})
		}, i)), s.length < (t.maxItems ?? 1e400) && u(l, {
			icon: i,
			"aria-label": z("form.addTo", { label: o }),
			onClick: () => K(e, [...s, {}]),
			children: z("form.add")
		})]
	});
}
function Y({ title: e, onRemove: t, onMoveUp: r, children: i }) {
	return u("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [u("div", {
			class: "row",
			children: [
				u("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				r && u(l, {
					bare: !0,
					small: !0,
					icon: n,
					iconLabel: z("form.moveUp", { label: e }),
					onClick: r
				}),
				u(J, {
					label: e,
					onRemove: t
				})
			]
		}), i]
	});
}
function tn({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = ne(n) ? n : F({}, "", n), s = y([]), l = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), d = (e, t) => {
		let n = F(o, e, t || void 0);
		a(Object.keys(n).some(Boolean) ? n : n[""]);
	}, f = (e, n) => u("textarea", {
		...n,
		class: "field",
		rows: t.at(-1) === "label" || t.at(-1) === "headline" ? 1 : 2,
		dir: "auto",
		value: String(N(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = l, d(e, t.value);
		}
	});
	return u("div", {
		class: "admin-rows",
		children: [
			f("", {
				...i,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			l.map((e) => u("div", {
				class: "row",
				children: [u("span", {
					class: "map-key",
					children: c(e)
				}), f(e, {
					lang: e,
					"aria-label": z("form.translation", {
						label: r,
						language: c(e)
					})
				})]
			}, e)),
			u("select", {
				class: "field fit quiet",
				"aria-label": z("form.translateLabel", { label: r }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...l, e.value],
				children: [u("option", {
					value: "",
					children: z("form.translate")
				}), m.filter((e) => !l.includes(e)).map((e) => u("option", {
					value: e,
					children: c(e)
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
}, cn = (e) => new Intl.DateTimeFormat(f.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function ln(e) {
	let t = an(L(e.value).map(String)), n = _(() => t !== void 0, []);
	if (!t || !n) return u(ut, { ...e });
	let r = (t) => K(e, on(t));
	return u("div", {
		class: "admin-week",
		children: [t.map((e, n) => u(un, {
			name: cn(n),
			ranges: e,
			onChange: (e) => r(t.with(n, e))
		}, n)), u("div", {
			class: "row wrap",
			children: [u(l, {
				small: !0,
				icon: h,
				onClick: () => r(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: z("hours.copy")
			}), u(l, {
				small: !0,
				onClick: () => r(t.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: z("hours.always")
			})]
		})]
	});
}
function un({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => u("input", {
		type: "time",
		class: "field fit",
		"aria-label": z(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), a = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return u("div", {
		class: "day",
		children: [u(q, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [sn]),
			children: e
		}), u("div", {
			class: "admin-rows",
			children: [t.length === 0 && u("span", {
				class: "soft closed",
				children: z("hours.closed")
			}), t.map((o, s) => u("div", {
				class: "row wrap",
				children: [
					r(o, s, "from"),
					"–",
					r(o, s, "to"),
					s === 0 ? u(l, {
						bare: !0,
						small: !0,
						icon: i,
						iconLabel: z("hours.add", { day: e }),
						onClick: () => n([...t, a])
					}) : u(J, {
						label: `${e} ${s + 1}`,
						onRemove: () => n(t.toSpliced(s, 1))
					}),
					o.to && o.to <= o.from && u("span", {
						class: "soft small-text",
						children: z(o.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, s))]
		})]
	});
}
function dn(e) {
	let t = L(e.value).map(String), n = y(""), r = () => {
		n.value && K(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return u("div", {
		class: "admin-rows",
		children: [u("ul", {
			class: "admin-checks",
			children: t.map((n) => u("li", {
				class: "chip",
				children: [n, u(J, {
					label: n,
					onRemove: () => K(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), u("div", {
			class: "row",
			children: [u("input", {
				type: "date",
				class: "field fit",
				"aria-label": z("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), u(l, {
				icon: i,
				"aria-label": z("form.addTo", { label: e.label }),
				onClick: r,
				children: z("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var er = 200;
function tr({ label: e, onSearch: t }) {
	let n = d(void 0);
	return C(() => () => clearTimeout(n.current), []), u("input", {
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
function Z(t, n, r) {
	let i = st(), s = y(""), c = a(() => ie(t, {
		q: s.peek(),
		limit: nr
	}), t, `${ae} ${s}`), l = _(() => n, []), { entries: d = [], built_in: f = [], total: p = 0 } = c.data.value ?? {}, m = i.entries.value.filter((e) => e.section === t), h = (e, n) => ({
		name: e,
		label: rt({
			section: t,
			name: e,
			values: n
		})
	}), g = [
		...f.map((e) => h(e)),
		...d.map(({ name: e, values: t }) => h(e, t)),
		...m.map(({ name: e, values: t }) => h(e, t))
	].filter(({ name: e }) => !m.some((t) => t.name === e && !t.values)), v = new Map(g.map((e) => [e.name, e])), b = [...new Set([
		...l,
		...v.keys(),
		...n
	])].map((e) => v.get(e) ?? h(e)), x = (e) => b.some((t) => t !== e && t.label === e.label), S = b.map((e) => x(e) ? {
		...e,
		label: `${e.label} (${e.name})`
	} : e), C = c.data.value !== null && S.length === 0 && !s.value;
	return {
		options: S,
		search: u(o, { children: [
			(p > nr || s.value) && u(o, { children: [u(tr, {
				label: z("reference.search", { label: r }),
				onSearch: (e) => s.value = e
			}), u("span", {
				class: "soft small-text",
				role: "status",
				children: z("reference.found", {
					shown: d.length,
					count: p
				})
			})] }),
			C && u("p", {
				class: "soft",
				children: [
					z("reference.none"),
					" ",
					u(ct, {
						to: { section: t },
						children: ce(t)
					})
				]
			}),
			u(e, { text: c.problem.value ? oe(c.problem.value.details) : "" })
		] }),
		isNone: C
	};
}
function ir({ schema: e, value: t, label: n, required: r, input: i, onChange: a, noneLabel: o }) {
	let { options: s, search: c, isNone: l } = Z(e["x-section"] ?? "", L(t).map(String), n);
	return u("div", {
		class: "admin-rows",
		children: [u("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [u("option", {
				value: "",
				children: o ?? z(r ? "form.choose" : "form.none")
			}), s.map(({ name: e, label: t }) => u("option", {
				value: e,
				children: t
			}, e))]
		}), !(o && l) && c]
	});
}
function ar(e) {
	let { schema: t, value: n, label: r } = e, i = L(n ?? D(t)).map(String), { options: a, search: o } = Z(B(t)["x-section"] ?? "", i, r);
	return u("div", {
		class: "admin-rows",
		children: [o, u("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => u(q, {
				checked: i.includes(t),
				onToggle: () => K(e, G(i, t)),
				children: n
			}, t))
		})]
	});
}
function or({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = Z("skill", Object.keys(M(e)), n), o = (n, i) => {
		let a = F(e, n, i);
		r(A(a) && !E(t, {}) ? void 0 : a);
	};
	return u("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = N(e, t);
			return u("div", {
				class: "row skill",
				children: [u(q, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && u("select", {
					class: "field fit",
					"aria-label": z("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: rr.map((e) => u("option", {
						value: e,
						children: z("skill.level", { level: e })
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
function cr({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let s = ee(), c = e["x-kind"] === "integer", l = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? sr : [], d = {
		...i,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(t.at(-1) ?? "") || String(r).includes("\n") ? u("textarea", {
		rows: 4,
		...d
	}) : l.length === 0 ? u("input", {
		autocomplete: "off",
		...d
	}) : u(o, { children: [u("input", {
		autocomplete: "off",
		list: s,
		...d
	}), u("datalist", {
		id: s,
		children: l.map((e) => u("option", { value: e }, e))
	})] });
}
function lr({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? u("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(T(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? T(e.value) : void 0),
		children: [
			u("option", {
				value: "",
				children: z("form.default")
			}),
			u("option", {
				value: "true",
				children: z("value.yes")
			}),
			u("option", {
				value: "false",
				children: z("value.no")
			})
		]
	}) : u("input", {
		...r,
		type: "checkbox",
		class: "toggle",
		checked: T(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === T(n ?? e.default) ? n : t)
	});
}
function ur({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return u("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && u("option", {
			value: "",
			children: z(r ? "form.choose" : "form.default")
		}), P(e).map((e) => u("option", {
			value: e,
			children: H(e)
		}, e))]
	});
}
function dr({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = et(e["x-kind"]), s = nt(e.default, o), c = y(null), l = nt(n, o), d = /keep$|period$/.test(t.at(-1) ?? ""), { text: f, unit: p } = c.value && c.value.value === n ? c.value : {
		text: String(l?.count ?? n ?? ""),
		unit: (l ?? s)?.unit ?? o[d ? 0 : 2]
	}, m = o.filter((e, t) => e === p || I.value || t < (d ? 2 : 4)), h = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: ue(e, t, o)
		}, a(c.value.value);
	};
	return u("div", {
		class: "row",
		children: [u("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: f,
			placeholder: s?.unit === p ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => h(e.value, p)
		}), u("select", {
			class: "field fit",
			"aria-label": z("form.unit", { label: r }),
			value: p.symbol,
			onChange: ({ currentTarget: e }) => h(f, m[e.selectedIndex] ?? p),
			children: m.map(({ symbol: e, name: t }) => u("option", {
				value: e,
				children: tt(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function ei(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = P(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return u("div", {
		class: "row wrap",
		children: [u(dr, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), u("label", {
			class: "admin-check",
			children: [u("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), H(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var ti = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function ni({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: s }) {
	let c = d(null), f = y(!1), p = y(!1);
	if (b(() => {
		f.value && c.current?.querySelector(".field")?.focus();
	}, [f.value]), j(n) && !f.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return u("div", {
			class: "row",
			children: [
				u("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : z("secret.stored")
				}),
				u(l, {
					"aria-label": z("secret.replaceLabel", { label: i }),
					onClick: () => f.value = !0,
					children: z("secret.replace")
				}),
				!a && u(l, {
					bare: !0,
					"aria-label": z("form.removeLabel", { label: i }),
					onClick: () => s(void 0),
					children: z("form.remove")
				})
			]
		});
	}
	let m = e.description ?? "", h = /\bPEM\b|JSON key|\.p8/.test(m), g = h || te(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), _ = {
		...o,
		class: "field",
		spellcheck: !1,
		value: j(n) ? "" : String(n ?? ""),
		placeholder: j(n) ? z("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => s(e.value || (f.value ? r : void 0))
	}, v = () => {
		p.value = !0, s(ti());
	};
	return u("div", {
		class: "row",
		ref: c,
		children: [
			h ? u("textarea", {
				rows: 3,
				..._
			}) : g || p.value ? u("input", {
				autocomplete: "off",
				..._
			}) : u("input", {
				type: "password",
				autocomplete: "new-password",
				..._
			}),
			!g && u(l, {
				bare: !0,
				icon: p.value ? w : x,
				iconLabel: z(p.value ? "secret.hide" : "secret.show"),
				onClick: () => p.value = !p.value
			}),
			m.includes("whsec_") && u(l, {
				onClick: v,
				children: z("secret.generate")
			})
		]
	});
}
function ri(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, c = L(n), d = L(r), f = c.length > 0 ? c : [""];
	return u("div", {
		class: "admin-rows",
		children: [f.map((n, c) => s(ni, {
			...e,
			key: f.length - c,
			schema: {
				...B(t),
				description: t.description
			},
			value: n,
			base: d[c - (f.length - d.length)],
			required: e.required && f.length === 1,
			label: c === 0 ? i : z("secret.previous", { label: i }),
			input: c === 0 ? a : { "aria-label": z("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? f.toSpliced(c, 1) : f.with(c, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), d.length === 1 && c.length === 1 && u(l, {
			small: !0,
			onClick: () => o(["", ...d]),
			children: z("secret.rotate")
		})]
	});
}
function ii({ value: t, onChange: n }) {
	let i = st(), { busy: a, error: o, run: s } = r(oe), c = t === void 0 ? "key.none" : j(t) ? "key.stored" : "key.new";
	return u("div", {
		class: "admin-rows",
		children: [
			u("p", {
				role: "status",
				children: z(c)
			}),
			u(l, {
				disabled: a.value,
				onClick: () => void s(async () => n(await i.generateKey())),
				children: z("key.generate")
			}),
			u(e, { text: o.value })
		]
	});
}
// src/admin/form/Control.tsx
function ai(e, t) {
	return t.at(-1) === "key_sha256" ? !1 : k(e) || ![
		"list",
		"map",
		"named",
		"tables"
	].includes(e["x-kind"] ?? "");
}
function Q(e) {
	let { section: t, controls: n } = g(U), { schema: r, path: i } = e, a = n?.[i.join(".")];
	if (a) return u(a, { ...e });
	let o = `${t}.${i.join(".")}`;
	if (o === "hours.open") return u(ln, { ...e });
	if (o === "hours.closed") return u(dn, { ...e });
	if (o === "key.key_sha256") return u(ii, { ...e });
	if (k(r)) return r["x-kind"] === "list" ? u(ri, { ...e }) : u(ni, { ...e });
	switch (r["x-kind"]) {
		case "boolean": return u(lr, { ...e });
		case "choice": return u(ur, { ...e });
		case "duration":
		case "size": return u(dr, { ...e });
		case "either": return u(ei, { ...e });
		case "localized": return u(tn, { ...e });
		case "reference": return u(ir, { ...e });
		case "list": return u(oi, { ...e });
		case "map": return i.at(-1) === "skills" ? u(or, { ...e }) : u(dt, { ...e });
		case "named": return u(dt, { ...e });
		case "tables": return u(en, { ...e });
		default: return u(cr, { ...e });
	}
}
function oi(e) {
	let t = B(e.schema)["x-kind"];
	return u(t === "reference" ? ar : t === "choice" ? lt : ut, { ...e });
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
function $({ schema: e, path: t, value: n, base: r, only: i, onChange: a }) {
	let { section: o, isNew: s, errors: c } = g(U), l = O(e, n), d = ({ name: e }) => W(c, [...t, e], !0).length > 0, f = ({ name: t }) => t === "url" && R(e, n)?.title === "knowledge", p = (e) => i ? i.includes(e.name) : !(se(o, [...t, e.name]) || f(e)) || d(e), m = (t, r) => {
		let i = F(n, t, r);
		a((R(e, i) === R(e, n) ? [] : l.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => F(e, t.name, void 0), i));
	}, h = ({ name: i, schema: a, required: o }, s, c) => u(aa, {
		schema: i === e["x-tag"] ? na(a, R(e, n)) : a,
		path: [...t, i],
		value: N(n, i),
		base: N(r, i),
		required: o,
		isAlone: c.length === 1,
		onChange: (e) => m(i, e)
	}, i), _ = ({ name: e }) => !s && !E(N(n, e), N(r, e)), v = ({ name: e, keys: n }) => {
		let r = n.map((e) => ta(o, [...t, e.name])).find(Boolean), i = n.map((e) => de(o, [...t, e.name])).filter((t) => t !== V(e)), a = r || n.find(d)?.name || n.some(_) || e === "appearance";
		return u(ot, {
			title: V(e),
			summary: i.join(" · "),
			reveal: a,
			children: u("div", {
				class: "admin-fields",
				children: n.map(h)
			})
		}, `#${e}`);
	}, y = di(e, l.filter(p));
	return u("div", {
		class: "admin-fields",
		children: y.flatMap((e) => e.name === "basics" ? e.keys.map(h) : v(e))
	});
}
var na = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function ra({ id: e, schema: n, path: r, hasFields: i }) {
	let { section: a, name: o, errors: s, warnings: c } = g(U);
	return u("div", {
		id: e,
		class: "admin-notes",
		children: [
			W([...s, ...c], r, !i).map((e) => u("p", {
				class: s.includes(e) ? "error" : "warning",
				children: [u(t, { size: "small" }), u(at, {
					text: e.message,
					section: a,
					name: o,
					path: r
				})]
			}, e.message)),
			u(it, {
				section: a,
				path: r,
				schema: n
			}),
			(n["x-level"] ?? 0) > re.value && u("p", { children: z("form.level", { level: n["x-level"] ?? 0 }) })
		]
	});
}
function ia(e) {
	let t = d(null);
	return C(() => {
		let n = t.current;
		e && n && !n.querySelector(".linked") && (n.scrollIntoView({ block: n.offsetHeight > innerHeight / 2 ? "start" : "center" }), (n.querySelector("input, select, textarea, button") ?? n).focus({ preventScroll: !0 }));
	}, [e]), t;
}
function aa({ isAlone: e, ...t }) {
	let { section: n, isNew: r, errors: i, inherited: a } = g(U), o = N(a, t.path.join(".")), s = o === void 0 ? t : {
		...t,
		schema: {
			...t.schema,
			default: o
		}
	}, { schema: c, path: l, value: d, base: f, required: p, onChange: m } = s, h = ee(), _ = ta(n, l), v = ia(_), y = de(n, l), b = c["x-kind"], x = !E(d, f), S = b === "table" || b === "tables" || b === "named", C = W(i, l, !0).length > 0, w = u(ra, {
		id: `${h}-notes`,
		schema: c,
		path: l,
		hasFields: S
	});
	if (b === "table") {
		let t = u($, {
			...s,
			onChange: (e) => m(A(e) && !E(f, {}) ? void 0 : e)
		});
		return u("div", {
			ref: v,
			children: e ? t : u(ot, {
				title: y,
				reveal: _ || x || C,
				children: [w, t]
			})
		});
	}
	let T = ai(c, l), D = T ? "label" : "span", O = { "aria-describedby": `${h}-notes` }, te = T ? {} : {
		role: "group",
		"aria-labelledby": `${h}-label`,
		...O
	}, j = x && !r && !S, M = [
		"admin-field",
		S && "wide",
		j && "changed",
		_ && "linked"
	].filter(Boolean).join(" ");
	return u("div", {
		ref: v,
		class: M,
		tabIndex: _ ? -1 : void 0,
		"data-key": l.join("."),
		...te,
		children: [u("div", {
			class: e && y === V(c["x-group"] ?? "") && !I.value ? "unseen" : "name",
			children: [
				u(D, {
					id: `${h}-label`,
					...T && { for: h },
					children: y
				}),
				I.value && u("code", {
					class: "soft",
					children: l.at(-1)
				}),
				p && u("span", {
					class: "soft small-text",
					children: z("form.required")
				})
			]
		}), u("div", { children: [
			u("div", {
				class: "control",
				children: u(Q, {
					...s,
					label: y,
					input: {
						id: h,
						...O,
						"aria-invalid": C || void 0
					}
				})
			}),
			j && u("p", {
				class: "was",
				children: k(c) && f !== void 0 ? z("form.wasSecret") : z("form.was", { value: le(c, f) })
			}),
			w
		] })]
	});
}
export { ir as a, Y as c, G as d, U as f, ai as i, J as l, ea as n, tr as o, W as p, Q as r, q as s, $ as t, K as u };
