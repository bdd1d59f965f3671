import { $t as e, Cr as t, Lt as n, lr as r } from "./shared.js";
import { C as i, J as a, Q as o, T as s, X as c, k as l, l as u, v as d, x as f } from "./center.js";
import { t as p } from "./Link.js";
import { d as m, l as h, t as g } from "./words.js";
// src/admin/model/settings.ts
var _ = (e, { section: t, path: n }) => l(s(e.properties?.[t] ?? {}), n);
function v(e) {
	return Object.keys(e.properties ?? {}).flatMap((t) => [[t], ...v(l(e, [t])).map((e) => [t, ...e])]);
}
var y = (e) => (e["x-order"] ?? []).flatMap((t) => v(_(e, {
	section: t,
	path: []
})).map((e) => ({
	section: t,
	path: e
}))), b = [
	[/ \(or (false to keep it so|the setting [\w.]+)\)|, unless every node has the setting .*/g, ""],
	[/\. [^.]*(empty table|`holdfast |process setting `[\w.]+`)[^.]*\./g, "."],
	[/: `\{ [^`]*\}`\./, "."],
	[/`(\[[\w.]+\])`/g, "$1"],
	[/\[(\w+)\.NAME\]/g, "[$1]"],
	[/add \[(\w+)\] with `(\w+)`/g, "set `$1.$2`"],
	[/`(\w+)` (?:in|of|aus|von) \[(\w+)\]/g, "`$2.$1`"],
	[/\badd (?=\[)/g, "set up "],
	[/the (?:table|key) (?=[[`])/g, ""],
	[/\] table/g, "] entry"],
	[/\bset (\w+) = true/g, "turn on `$1`"],
	[/ (\w+) = true/g, " `$1`"],
	[/name of the table/g, "name of the entry"],
	[/Without this table/g, "Without these settings"],
	[/, which needs level \d,/g, ","]
], x = /\b(service|queue|step|flow|agent|template|channel|such as|, not) $/;
function S(e, t, n) {
	let r = s(_(e, t));
	if ([r, r.anyOf?.[1]].some((e) => i(e).includes(n))) return { choice: n };
	let a = n.split("."), [o = "", ...c] = a;
	return [
		{
			section: t.section,
			path: [...t.path.slice(0, -1), ...a]
		},
		{
			section: t.section,
			path: a
		},
		...c.length > 0 ? [{
			section: o,
			path: c
		}] : [],
		{
			section: "service",
			path: a
		}
	].find(({ section: t, path: n }) => Object.hasOwn(_(e, {
		section: t,
		path: n.slice(0, -1)
	}).properties ?? {}, n.at(-1) ?? "")) ?? (n.includes("_") ? y(e).find(({ path: e }) => e.at(-1) === n) : void 0) ?? { code: n };
}
function C(e, t, n) {
	let r = b.reduce((e, [t, n]) => e.replace(t, n), n).split(/(`[^`]*`|\[\w+\])/);
	return r.map((n, i) => {
		if (i % 2 == 0) return n;
		let a = n.slice(1, -1);
		return n.startsWith("[") ? e["x-order"]?.includes(a) ? {
			section: a,
			path: []
		} : n : x.test(r[i - 1] ?? "") ? { code: a } : S(e, t, a);
	});
}
// src/admin/parts/Prose.tsx
var w = ({ section: e, path: t }, n = "") => ({
	section: e,
	...n && { name: n },
	...t.length > 0 && { field: t.join(".") }
});
function T({ text: t, lang: n = "en", section: r = "", path: i = [], name: a, plain: o }) {
	let s = t.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1"), c = f.value ? s.split("`").map((e, t) => t % 2 == 1 ? { code: e } : e) : C(d.data.value ?? {}, {
		section: r,
		path: i
	}, s);
	return e("span", {
		lang: n,
		children: c.map((t) => {
			if (typeof t == "string") return t;
			if ("code" in t) return e("code", { children: t.code });
			if ("choice" in t) return e("q", { children: g(t.choice) });
			let n = t.path.length > 0 ? h(t.section, t.path) : m(t.section);
			return o ? e("q", { children: n }) : e(p, {
				to: w(t, t.section === r ? a : ""),
				children: n
			});
		})
	});
}
function E(e, t) {
	let [n, r = e === "service_defaults" ? "service" : e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = n === void 0 ? e : `${r}.${n}`, s = [u.value && `oneUnit:${n ?? e}`, i].map((e) => `help.${e}`).find((e) => Object.hasOwn(o, e));
	return s ? a(s) : c.value[i] ?? c.value[`*.${n}`];
}
function D({ section: t, path: n, schema: r }) {
	let i = E(t, n), a = r["x-description"], o = i ? document.documentElement.lang : "en";
	return e("p", {
		class: "soft",
		children: [
			e(T, {
				plain: !0,
				section: t,
				path: n,
				text: i ?? r.description ?? "",
				lang: o
			}),
			" ",
			a && e(T, {
				plain: !0,
				section: t,
				text: a
			})
		]
	});
}
// src/admin/parts/Fold.tsx
function O({ title: i, summary: a, reveal: o, children: s }) {
	let c = r(!!o);
	return t(() => {
		o && (c.value = !0);
	}, [o]), e("div", {
		class: a === void 0 ? "admin-fold" : "admin-fold group",
		children: [e("button", {
			type: "button",
			"aria-expanded": c.value,
			onClick: () => c.value = !c.value,
			children: [
				e(n, { size: "small" }),
				e("b", { children: i }),
				a && !c.value && e("span", {
					class: "soft cut",
					"aria-hidden": "true",
					children: a
				})
			]
		}), c.value && e("div", { children: s })]
	});
}
export { E as a, w as i, D as n, y as o, T as r, _ as s, O as t };
