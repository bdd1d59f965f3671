import { $ as e, Br as t, Cr as n, Dt as r, Er as i, Et as a, Fr as o, Ir as s, Jt as c, Lr as l, Nr as u, Nt as d, Pt as f, Rr as p, Ur as m, Vr as h, Wr as g, at as _, b as v, et as y, fn as b, ft as x, ln as S, pr as C, sn as w, vr as T } from "./shared.js";
import { $ as E, B as D, D as O, G as k, H as A, I as ee, J as j, K as M, O as te, Q as ne, R as N, U as re, X as P, Z as F, _ as ie, a as ae, at as I, c as oe, d as se, et as ce, f as le, h as ue, l as de, lt as L, m as et, nt as R, o as tt, p as nt, q as z, r as rt, s as B, t as V, z as H } from "./words.js";
import { n as it, r as at, t as ot } from "./Fold.js";
import { a as st, t as ct } from "./Link.js";
// src/admin/form/context.ts
var U = m({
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
	R(r, z(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function q({ checked: e, onToggle: t, children: n }) {
	return b("label", {
		class: "admin-check",
		children: [b("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), b("span", {
			dir: "auto",
			children: n
		})]
	});
}
function J({ label: e, onRemove: t }) {
	return b(x, {
		bare: !0,
		small: !0,
		icon: a,
		iconLabel: L("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function lt(e) {
	let { schema: t, path: n, value: r } = e, i = z(r ?? H(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return b("div", {
		class: "admin-checks",
		children: N(D(t)).map((t) => b(q, {
			checked: i.includes(t),
			onToggle: () => K(e, G(i, t)),
			children: V(t) + a(t)
		}, t))
	});
}
function ut(e) {
	let { schema: t, path: n, value: r, label: a } = e, o = z(r ?? H(t)), s = i(o), c = (e) => e.filter((e) => e !== ""), l = R(c(s.value), o) ? s.value : o, u = (t) => {
		s.value = t, K(e, c(t));
	};
	return b("div", {
		class: "admin-rows",
		children: (l.at(-1) === "" ? l : [...l, ""]).map((e, r) => b("div", {
			class: "row",
			children: [b(Q, {
				schema: D(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: a,
				required: !1,
				input: { "aria-label": L("form.item", {
					label: a,
					number: r + 1
				}) },
				onChange: (e) => u(l.toSpliced(r, 1, e ?? ""))
			}), e !== "" && b(J, {
				label: String(e),
				onRemove: () => u(l.toSpliced(r, 1))
			})]
		}, r))
	});
}
function dt({ schema: e, path: t, value: n, base: r, label: a, onChange: o }) {
	let s = D(e), l = s["x-kind"] === "table", u = i(""), d = u.value.trim(), f = (e, t) => {
		let i = I(n, e, t);
		o(F(i) && !R(r, {}) ? void 0 : i);
	}, p = d !== "" && P(n, d) === void 0, m = () => {
		p && (f(d, l ? {} : ""), u.value = "");
	};
	return b("div", {
		class: "admin-rows",
		children: [Object.entries(j(n)).map(([e, n]) => {
			let i = {
				schema: s,
				path: [...t, e],
				value: n,
				base: P(r, e)
			};
			return l ? b(Y, {
				title: e,
				onRemove: () => f(e, void 0),
				children: b($, {
					...i,
					onChange: (t) => f(e, t)
				})
			}, e) : b("div", {
				class: "row",
				children: [
					b("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					b(Q, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => f(e, t ?? "")
					}),
					b(J, {
						label: e,
						onRemove: () => f(e, void 0)
					})
				]
			}, e);
		}), b("div", {
			class: "row",
			children: [b("input", {
				class: "field",
				dir: "auto",
				"aria-label": L("form.newName", { label: a }),
				value: u.value,
				onInput: ({ currentTarget: e }) => u.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && m()
			}), b(x, {
				icon: c,
				"aria-label": L("form.addTo", { label: a }),
				onClick: m,
				children: L("form.add")
			})]
		})]
	});
}
function en(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = z(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return b("div", {
		class: "admin-rows",
		children: [o.map((r, c) => b(Y, {
			title: L("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => K(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => K(e, s(c)) : void 0,
			children: b($, {
				schema: D(t),
				path: [...n, String(c + 1)],
				value: r,
				base: z(i)[c],
				onChange: (t) => K(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && b(x, {
			icon: c,
			"aria-label": L("form.addTo", { label: a }),
			onClick: () => K(e, [...o, {}]),
			children: L("form.add")
		})]
	});
}
function Y({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return b("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [b("div", {
			class: "row",
			children: [
				b("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && b(x, {
					bare: !0,
					small: !0,
					icon: w,
					iconLabel: L("form.moveUp", { label: e }),
					onClick: n
				}),
				b(J, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function tn({ schema: e, path: t, value: n, label: r, input: a, onChange: o }) {
	let s = ce(n) ? n : I({}, "", n), c = i([]), l = [...new Set([...c.value, ...Object.keys(s)])].filter(Boolean).sort(), u = (e, t) => {
		let n = I(s, e, t || void 0);
		o(Object.keys(n).some(Boolean) ? n : n[""]);
	}, d = (e, n) => b("textarea", {
		...n,
		class: "field",
		rows: t.at(-1) === "label" || t.at(-1) === "headline" ? 1 : 2,
		dir: "auto",
		value: String(P(s, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			c.value = l, u(e, t.value);
		}
	});
	return b("div", {
		class: "admin-rows",
		children: [
			d("", {
				...a,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			l.map((e) => b("div", {
				class: "row",
				children: [b("span", {
					class: "map-key",
					children: C(e)
				}), d(e, {
					lang: e,
					"aria-label": L("form.translation", {
						label: r,
						language: C(e)
					})
				})]
			}, e)),
			b("select", {
				class: "field fit quiet",
				"aria-label": L("form.translateLabel", { label: r }),
				value: "",
				onChange: ({ currentTarget: e }) => c.value = [...l, e.value],
				children: [b("option", {
					value: "",
					children: L("form.translate")
				}), T.filter((e) => !l.includes(e)).map((e) => b("option", {
					value: e,
					children: C(e)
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
}, cn = (e) => new Intl.DateTimeFormat(n.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function ln(e) {
	let t = an(z(e.value).map(String)), n = u(() => t !== void 0, []);
	if (!t || !n) return b(ut, { ...e });
	let i = (t) => K(e, on(t));
	return b("div", {
		class: "admin-week",
		children: [t.map((e, n) => b(un, {
			name: cn(n),
			ranges: e,
			onChange: (e) => i(t.with(n, e))
		}, n)), b("div", {
			class: "row wrap",
			children: [b(x, {
				small: !0,
				icon: r,
				onClick: () => i(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: L("hours.copy")
			}), b(x, {
				small: !0,
				onClick: () => i(t.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: L("hours.always")
			})]
		})]
	});
}
function un({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => b("input", {
		type: "time",
		class: "field fit",
		"aria-label": L(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return b("div", {
		class: "weekday",
		children: [b(q, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [sn]),
			children: e
		}), b("div", {
			class: "admin-rows",
			children: [t.length === 0 && b("span", {
				class: "soft closed",
				children: L("hours.closed")
			}), t.map((a, o) => b("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? b(x, {
						bare: !0,
						small: !0,
						icon: c,
						iconLabel: L("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : b(J, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && b("span", {
						class: "soft small-text",
						children: L(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function dn(e) {
	let t = z(e.value).map(String), n = i(""), r = () => {
		n.value && K(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return b("div", {
		class: "admin-rows",
		children: [b("ul", {
			class: "admin-checks",
			children: t.map((n) => b("li", {
				class: "chip",
				children: [n, b(J, {
					label: n,
					onRemove: () => K(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), b("div", {
			class: "row",
			children: [b("input", {
				type: "date",
				class: "field fit",
				"aria-label": L("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), b(x, {
				icon: c,
				"aria-label": L("form.addTo", { label: e.label }),
				onClick: r,
				children: L("form.add")
			})]
		})]
	});
}
// src/admin/form/mailServer.ts
var er = [
	"tls",
	"starttls",
	"none"
], tr = {
	imap: {
		tls: "993",
		starttls: "143",
		none: "143"
	},
	smtp: {
		tls: "465",
		starttls: "587",
		none: "25"
	}
};
function nr(e, t) {
	if (!t) return {
		host: "",
		port: "",
		encryption: e === "imap" ? "tls" : "starttls"
	};
	let [, n, r, i = "", a] = /^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t) ?? [];
	if (r && (n !== "smtp" || a)) return {
		host: r,
		port: i,
		encryption: n === `${e}s` ? "tls" : a === "none" ? "none" : "starttls"
	};
}
function rr(e, { host: t, port: n, encryption: r }) {
	let i = t.trim();
	if (!i || /^(\w+:\/\/|file:)/.test(i)) return i || void 0;
	let a = {
		tls: "",
		starttls: e === "smtp" ? "?tls=required" : "",
		none: "?tls=none"
	}[r], o = n && !/:\d+$/.test(i) ? `${i}:${n}` : i;
	return `${e}${r === "tls" ? "s" : ""}://${o}${a}`;
}
// src/admin/form/Mail.tsx
function ir({ path: e, value: t, label: n, input: r, onChange: a }) {
	let o = e[0] === "imap" ? "imap" : "smtp", s = i(null), c = String(t ?? "");
	if (E(t)) {
		let e = c.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/, "");
		return b("div", {
			class: "row",
			children: [b("input", {
				...r,
				class: "field stored",
				readOnly: !0,
				value: e || L("secret.stored")
			}), b(x, {
				"aria-label": L("secret.replaceLabel", { label: n }),
				onClick: () => a(void 0),
				children: L("secret.replace")
			})]
		});
	}
	let l = nr(o, c) ?? {
		host: c,
		port: "",
		encryption: "starttls"
	}, u = s.value && s.value.value === t ? s.value.server : l, d = (e) => {
		let t = {
			...u,
			...e
		};
		s.value = {
			server: t,
			value: rr(o, t)
		}, a(s.value.value);
	}, f = (e) => d({
		port: e,
		encryption: ["tls", "starttls"].find((t) => tr[o][t] === e) ?? u.encryption
	});
	return b("div", {
		class: "admin-rows",
		children: [b("input", {
			...r,
			class: "field",
			autocomplete: "off",
			spellcheck: !1,
			placeholder: `${o}.example.com`,
			value: u.host,
			onInput: ({ currentTarget: e }) => d({ host: e.value })
		}), u.host !== t && b("div", {
			class: "row wrap",
			children: [
				b("span", {
					"aria-hidden": "true",
					children: L("mail.port")
				}),
				b("input", {
					class: "field short",
					inputMode: "numeric",
					"aria-label": `${n}: ${L("mail.port")}`,
					placeholder: tr[o][u.encryption],
					value: u.port,
					onInput: ({ currentTarget: e }) => f(e.value.replace(/\D/g, ""))
				}),
				b("select", {
					class: "field fit",
					"aria-label": `${n}: ${L("mail.encryption")}`,
					value: u.encryption,
					onChange: ({ currentTarget: e }) => d({ encryption: er[e.selectedIndex] ?? "tls" }),
					children: er.map((e) => b("option", {
						value: e,
						children: L(`mail.${e}`)
					}, e))
				})
			]
		})]
	});
}
function ar({ value: e, input: t, onChange: n }) {
	let r = new Date(String(e)), i = new Date(r.getTime() - r.getTimezoneOffset() * 6e4);
	return b("input", {
		...t,
		type: "datetime-local",
		class: "field fit",
		max: "9999-12-31T00:00",
		value: i.toJSON()?.slice(0, 16) ?? "",
		onInput: ({ currentTarget: e }) => n(new Date(e.value).toJSON()?.replace(".000", ""))
	});
}
function or({ value: e, input: t, onChange: n }) {
	let r = s(null), i = `[${L("mail.agent")}]`, a = () => n(r.current?.value.replaceAll(i, "{{ agent }}") || void 0), o = () => {
		r.current?.setRangeText(i, r.current.selectionStart, r.current.selectionEnd, "end"), r.current?.focus(), a();
	};
	return b("div", {
		class: "admin-rows",
		children: [b("textarea", {
			...t,
			ref: r,
			class: "field",
			dir: "auto",
			rows: 4,
			value: String(e ?? "").replace(/\{\{( agent |agent)\}\}/g, i),
			onInput: a
		}), b(x, {
			small: !0,
			onClick: o,
			children: L("mail.agent")
		})]
	});
}
// src/admin/parts/SearchField.tsx
var sr = 200;
function cr({ label: e, onSearch: n }) {
	let r = s(void 0);
	return t(() => () => clearTimeout(r.current), []), b("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(r.current), r.current = setTimeout(() => n(e.trim()), sr);
		}
	});
}
// src/admin/form/References.tsx
var lr = 20, ur = [
	1,
	2,
	3,
	4,
	5
];
function Z(e, t, n) {
	let r = st(), a = i(""), s = y(() => te(e, {
		q: a.peek(),
		limit: lr
	}), e, `${ie} ${a}`), c = u(() => t, []), { entries: l = [], built_in: d = [], total: f = 0 } = s.data.value ?? {}, p = r.entries.value.filter((t) => t.section === e), m = (t, n) => ({
		name: t,
		label: rt({
			section: e,
			name: t,
			values: n
		})
	}), g = o(U), v = (t) => g.section === e && g.name === t, x = [
		...d.map((e) => m(e)),
		...l.map(({ name: e, values: t }) => m(e, t)),
		...p.map(({ name: e, values: t }) => m(e, t))
	].filter(({ name: e }) => !v(e) && !p.some((t) => t.name === e && !t.values)), S = new Map(x.map((e) => [e.name, e])), C = [...new Set([
		...c,
		...S.keys(),
		...t
	])].map((e) => S.get(e) ?? m(e)), w = (e) => C.some((t) => t !== e && t.label === e.label), T = C.map((e) => w(e) ? {
		...e,
		label: `${e.label} (${e.name})`
	} : e), E = s.data.value !== null && T.length === 0 && !a.value;
	return {
		options: T,
		search: b(h, { children: [
			(f > lr || a.value) && b(h, { children: [b(cr, {
				label: L("reference.search", { label: n }),
				onSearch: (e) => a.value = e
			}), b("span", {
				class: "soft small-text",
				role: "status",
				children: L("reference.found", {
					shown: l.length,
					count: f
				})
			})] }),
			E && b("p", {
				class: "soft",
				children: [
					L("reference.none"),
					" ",
					b(ct, {
						to: { section: e },
						children: se(e)
					})
				]
			}),
			b(_, { text: s.problem.value ? ae(s.problem.value.details) : "" })
		] }),
		isNone: E
	};
}
function dr({ schema: e, value: t, label: n, required: r, input: i, onChange: a, noneLabel: o }) {
	let { options: s, search: c, isNone: l } = Z(e["x-section"] ?? "", z(t).map(String), n);
	return b("div", {
		class: "admin-rows",
		children: [b("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [b("option", {
				value: "",
				children: o ?? L(r ? "form.choose" : "form.none")
			}), s.map(({ name: e, label: t }) => b("option", {
				value: e,
				children: t
			}, e))]
		}), !(o && l) && c]
	});
}
function ei(e) {
	let { schema: t, value: n, label: r } = e, i = z(n ?? H(t)).map(String), { options: a, search: o } = Z(D(t)["x-section"] ?? "", i, r);
	return b("div", {
		class: "admin-rows",
		children: [o, b("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => b(q, {
				checked: i.includes(t),
				onToggle: () => K(e, G(i, t)),
				children: n
			}, t))
		})]
	});
}
function ti({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = Z("skill", Object.keys(j(e)), n), o = (n, i) => {
		let a = I(e, n, i);
		r(F(a) && !R(t, {}) ? void 0 : a);
	};
	return b("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = P(e, t);
			return b("div", {
				class: "row skill",
				children: [b(q, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && b("select", {
					class: "field fit",
					"aria-label": L("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: ur.map((e) => b("option", {
						value: e,
						children: L("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var ni = [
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
function ri({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let o = p(), s = e["x-kind"] === "integer", c = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? ni : [], l = {
		...i,
		class: `field ${s ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(s && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return [
		"prompt",
		"signature",
		"text"
	].includes(t.at(-1) ?? "") || String(r).includes("\n") ? b("textarea", {
		rows: 4,
		...l
	}) : c.length === 0 ? b("input", {
		autocomplete: "off",
		...l
	}) : b(h, { children: [b("input", {
		autocomplete: "off",
		list: o,
		...l
	}), b("datalist", {
		id: o,
		children: c.map((e) => b("option", { value: e }, e))
	})] });
}
function ii({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? b("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(M(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? M(e.value) : void 0),
		children: [
			b("option", {
				value: "",
				children: L("form.default")
			}),
			b("option", {
				value: "true",
				children: L("value.yes")
			}),
			b("option", {
				value: "false",
				children: L("value.no")
			})
		]
	}) : b("input", {
		...r,
		type: "checkbox",
		class: "toggle",
		checked: M(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === M(n ?? e.default) ? n : t)
	});
}
function ai({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return b("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && b("option", {
			value: "",
			children: L(r ? "form.choose" : "form.default")
		}), N(e).map((e) => b("option", {
			value: e,
			children: V(e)
		}, e))]
	});
}
function oi({ schema: e, path: t, value: n, label: r, input: a, onChange: o }) {
	let s = et(e["x-kind"]), c = nt(e.default, s), l = i(null), u = nt(n, s), d = /keep$|period$/.test(t.at(-1) ?? ""), { text: f, unit: p } = l.value && l.value.value === n ? l.value : {
		text: String(u?.count ?? n ?? ""),
		unit: (u ?? c)?.unit ?? s[d ? 0 : 2]
	}, m = s.filter((e, t) => e === p || ee.value || t < (d ? 2 : 4)), h = (e, t) => {
		l.value = {
			text: e,
			unit: t,
			value: ue(e, t, s)
		}, o(l.value.value);
	};
	return b("div", {
		class: "row",
		children: [b("input", {
			...a,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: f,
			placeholder: c?.unit === p ? String(c.count) : "",
			onInput: ({ currentTarget: e }) => h(e.value, p)
		}), b("select", {
			class: "field fit",
			"aria-label": L("form.unit", { label: r }),
			value: p.symbol,
			onChange: ({ currentTarget: e }) => h(f, m[e.selectedIndex] ?? p),
			children: m.map(({ symbol: e, name: t }) => b("option", {
				value: e,
				children: tt(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function si(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = N(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return b("div", {
		class: "row wrap",
		children: [b(oi, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), b("label", {
			class: "admin-check",
			children: [b("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), V(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var ci = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function li({ schema: e, path: t, value: n, base: r, label: a, required: o, input: c, onChange: u }) {
	let p = s(null), m = i(!1), h = i(!1);
	if (l(() => {
		m.value && p.current?.querySelector(".field")?.focus();
	}, [m.value]), E(n) && !m.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return b("div", {
			class: "row",
			children: [
				b("input", {
					...c,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : L("secret.stored")
				}),
				b(x, {
					"aria-label": L("secret.replaceLabel", { label: a }),
					onClick: () => m.value = !0,
					children: L("secret.replace")
				}),
				!o && b(x, {
					bare: !0,
					"aria-label": L("form.removeLabel", { label: a }),
					onClick: () => u(void 0),
					children: L("form.remove")
				})
			]
		});
	}
	let g = e.description ?? "", _ = /\bPEM\b|JSON key|\.p8/.test(g), v = _ || ne(n) || ["url", "upstream"].includes(t.at(-1) ?? ""), y = {
		...c,
		class: "field",
		spellcheck: !1,
		value: E(n) ? "" : String(n ?? ""),
		placeholder: E(n) ? L("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => u(e.value || (m.value ? r : void 0))
	}, S = () => {
		h.value = !0, u(ci());
	};
	return b("div", {
		class: "row",
		ref: p,
		children: [
			_ ? b("textarea", {
				rows: 3,
				...y
			}) : v || h.value ? b("input", {
				autocomplete: "off",
				...y
			}) : b("input", {
				type: "password",
				autocomplete: "new-password",
				...y
			}),
			!v && b(x, {
				bare: !0,
				icon: h.value ? f : d,
				iconLabel: L(h.value ? "secret.hide" : "secret.show"),
				onClick: () => h.value = !h.value
			}),
			g.includes("whsec_") && b(x, {
				onClick: S,
				children: L("secret.generate")
			})
		]
	});
}
function ui(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = z(n), c = z(r), l = s.length > 0 ? s : [""];
	return b("div", {
		class: "admin-rows",
		children: [l.map((n, s) => g(li, {
			...e,
			key: l.length - s,
			schema: {
				...D(t),
				description: t.description
			},
			value: n,
			base: c[s - (l.length - c.length)],
			required: e.required && l.length === 1,
			label: s === 0 ? i : L("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": L("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? l.toSpliced(s, 1) : l.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && b(x, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: L("secret.rotate")
		})]
	});
}
function di({ value: t, onChange: n }) {
	let r = st(), { busy: i, error: a, run: o } = e(ae), s = t === void 0 ? "key.none" : E(t) ? "key.stored" : "key.new";
	return b("div", {
		class: "admin-rows",
		children: [
			b("p", {
				role: "status",
				children: L(s)
			}),
			b(x, {
				disabled: i.value,
				onClick: () => void o(async () => n(await r.generateKey())),
				children: L("key.generate")
			}),
			b(_, { text: a.value })
		]
	});
}
// src/admin/form/Control.tsx
function ea(e, t) {
	return t.at(-1) === "key_sha256" ? !1 : A(e) || ![
		"list",
		"map",
		"named",
		"tables"
	].includes(e["x-kind"] ?? "");
}
function Q(e) {
	let { section: t, controls: n } = o(U), { schema: r, path: i } = e, a = n?.[i.join(".")];
	if (a) return b(a, { ...e });
	let s = `${t}.${i.join(".")}`;
	if (s === "hours.open") return b(ln, { ...e });
	if (s === "hours.closed") return b(dn, { ...e });
	if (s === "key.key_sha256") return b(di, { ...e });
	if ([
		"mail.smtp",
		"channel.smtp",
		"channel.imap"
	].includes(s)) return b(ir, { ...e });
	if (s === "channel.since") return b(ar, { ...e });
	if (s === "channel.signature") return b(or, { ...e });
	if (A(r)) return r["x-kind"] === "list" ? b(ui, { ...e }) : b(li, { ...e });
	switch (r["x-kind"]) {
		case "boolean": return b(ii, { ...e });
		case "choice": return b(ai, { ...e });
		case "duration":
		case "size": return b(oi, { ...e });
		case "either": return b(si, { ...e });
		case "localized": return b(tn, { ...e });
		case "reference": return b(dr, { ...e });
		case "list": return b(ta, { ...e });
		case "map": return i.at(-1) === "skills" ? b(ti, { ...e }) : b(dt, { ...e });
		case "named": return b(dt, { ...e });
		case "tables": return b(en, { ...e });
		default: return b(ri, { ...e });
	}
}
function ta(e) {
	let t = D(e.schema)["x-kind"];
	return b(t === "reference" ? ei : t === "choice" ? lt : ut, { ...e });
}
// src/admin/form/layout.ts
var na = "basics", ra = "advanced", ia = 8, aa = 256;
function oa(e, t) {
	let n = e["x-groups"], r = !n || t.length <= ia, i = ({ name: t }) => t === e["x-tag"], a = (e) => r || e.required || i(e) ? na : e.schema["x-group"] ?? ra, o = (e) => i(e) ? -1 : e.schema["x-position"] ?? aa, s = t.toSorted((e, t) => o(e) - o(t));
	return [...new Set([
		na,
		...n ?? [],
		ra
	])].map((e) => ({
		name: e,
		keys: s.filter((t) => a(t) === e)
	})).filter((e) => e.keys.length > 0);
}
function sa(e, t) {
	let n = ({ schema: e }) => !e["x-secret"] && ![
		"secret",
		"localized",
		"named",
		"table",
		"tables"
	].includes(e["x-kind"] ?? "");
	return oa(e, t).flatMap((e) => e.keys.filter(({ schema: t }) => e.name === "basics" || t["x-kind"] === "reference")).filter((e) => !e.ofVariant && n(e) && ![
		"title",
		"nick",
		"email"
	].includes(e.name)).slice(0, 4);
}
// src/admin/form/Fields.tsx
function ca(e, t) {
	let { section: n, field: r = "" } = v.value;
	return n === e && `${r}.`.startsWith(`${t.join(".")}.`) && v.value;
}
function $({ schema: e, path: t, value: n, base: r, only: i, onChange: a }) {
	let { section: s, isNew: c, errors: l } = o(U), u = re(e, n), d = ({ name: e }) => W(l, [...t, e], !0).length > 0, f = ({ name: t }) => t === "url" && k(e, n)?.title === "knowledge", p = (e) => i ? i.includes(e.name) : !(oe(s, [...t, e.name]) || f(e)) || d(e), m = (t, r) => {
		let i = I(n, t, r);
		a((k(e, i) === k(e, n) ? [] : u.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => I(e, t.name, void 0), i));
	}, h = ({ name: i, schema: a, required: o }, s, c) => b(to, {
		schema: i === e["x-tag"] ? la(a, k(e, n)) : a,
		path: [...t, i],
		value: P(n, i),
		base: P(r, i),
		required: o,
		isAlone: c.length === 1,
		onChange: (e) => m(i, e)
	}, i), g = ({ name: e }) => !c && !R(P(n, e), P(r, e)), _ = ({ name: e, keys: n }) => {
		let r = n.map((e) => ca(s, [...t, e.name])).find(Boolean), i = n.map((e) => de(s, [...t, e.name])).filter((t) => t !== B(e)), a = r || n.find(d)?.name || n.some(g) || e === "appearance";
		return b(ot, {
			title: B(e),
			summary: i.join(" · "),
			reveal: a,
			children: b("div", {
				class: "admin-fields",
				children: n.map(h)
			})
		}, `#${e}`);
	}, v = oa(e, u.filter(p));
	return b("div", {
		class: "admin-fields",
		children: v.flatMap((e) => e.name === "basics" ? e.keys.map(h) : _(e))
	});
}
var la = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function ua({ id: e, schema: t, path: n, hasFields: r }) {
	let { section: i, name: a, errors: s, warnings: c } = o(U);
	return b("div", {
		id: e,
		class: "admin-notes",
		children: [
			W([...s, ...c], n, !r).map((e) => b("p", {
				class: s.includes(e) ? "error" : "warning",
				children: [b(S, { size: "small" }), b(at, {
					text: e.message,
					section: i,
					name: a,
					path: n
				})]
			}, e.message)),
			b(it, {
				section: i,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > O.value && b("p", { children: L("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
}
var da;
for (let e of [
	"keydown",
	"pointerdown",
	"input"
]) addEventListener(e, () => da = v.peek(), !0);
function eo(e) {
	let n = s(null);
	return t(() => {
		let t = n.current;
		e && e !== da && t && !t.querySelector(".linked") && (t.scrollIntoView({ block: t.offsetHeight > innerHeight / 2 ? "start" : "center" }), (t.querySelector("input, select, textarea, button") ?? t).focus({ preventScroll: !0 }));
	}, [e]), n;
}
function to({ isAlone: e, ...t }) {
	let { section: n, isNew: r, errors: i, inherited: a } = o(U), s = P(a, t.path.join(".")), c = s === void 0 ? t : {
		...t,
		schema: {
			...t.schema,
			default: s
		}
	}, { schema: l, path: u, value: d, base: f, required: m, onChange: h } = c, g = p(), _ = ca(n, u), v = eo(_), y = de(n, u), x = l["x-kind"], S = !R(d, f), C = x === "table" || x === "tables" || x === "named", w = W(i, u, !0).length > 0, T = b(ua, {
		id: `${g}-notes`,
		schema: l,
		path: u,
		hasFields: C
	});
	if (x === "table") {
		let t = b($, {
			...c,
			onChange: (e) => h(F(e) && !R(f, {}) ? void 0 : e)
		});
		return b("div", {
			ref: v,
			children: e ? t : b(ot, {
				title: y,
				reveal: _ || S || w,
				children: [T, t]
			})
		});
	}
	let E = ea(l, u), D = E ? "label" : "span", O = { "aria-describedby": `${g}-notes` }, k = E ? {} : {
		role: "group",
		"aria-labelledby": `${g}-label`,
		...O
	}, j = S && !r && !C, M = [
		"admin-field",
		C && "wide",
		j && "changed",
		_ && "linked"
	].filter(Boolean).join(" ");
	return b("div", {
		ref: v,
		class: M,
		tabIndex: _ ? -1 : void 0,
		"data-key": u.join("."),
		...k,
		children: [b("div", {
			class: e && y === B(l["x-group"] ?? "") && !ee.value ? "unseen" : "name",
			children: [
				b(D, {
					id: `${g}-label`,
					...E && { for: g },
					children: y
				}),
				ee.value && b("code", {
					class: "soft",
					children: u.at(-1)
				}),
				m && b("span", {
					class: "soft small-text",
					children: L("form.required")
				})
			]
		}), b("div", { children: [
			b("div", {
				class: "control",
				children: b(Q, {
					...c,
					label: y,
					input: {
						id: g,
						...O,
						"aria-invalid": w || void 0
					}
				})
			}),
			j && b("p", {
				class: "was",
				children: A(l) && f !== void 0 ? L("form.wasSecret") : L("form.was", { value: le(l, f) })
			}),
			T
		] })]
	});
}
export { ii as a, q as c, K as d, G as f, ea as i, Y as l, W as m, sa as n, dr as o, U as p, Q as r, cr as s, $ as t, J as u };
