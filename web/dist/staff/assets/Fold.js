import { Ft as e, Zt as t, sr as n, xr as r } from "./shared.js";
import { O as i, S as a, Y as o, Z as s, _ as c, b as l, c as u, q as d, w as f } from "./center.js";
import { t as p } from "./Link.js";
import { d as m, l as h, t as g } from "./words.js";
// src/admin/model/settings.ts
var _ = (e, { section: t, path: n }) => i(f(e.properties?.[t] ?? {}), n);
function v(e) {
	return Object.keys(e.properties ?? {}).flatMap((t) => [[t], ...v(i(e, [t])).map((e) => [t, ...e])]);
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
	let r = f(_(e, t));
	if ([r, r.anyOf?.[1]].some((e) => a(e).includes(n))) return { choice: n };
	let i = n.split("."), [o = "", ...s] = i;
	return [
		{
			section: t.section,
			path: [...t.path.slice(0, -1), ...i]
		},
		{
			section: t.section,
			path: i
		},
		...s.length > 0 ? [{
			section: o,
			path: s
		}] : [],
		{
			section: "service",
			path: i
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
function T({ text: e, lang: n = "en", section: r = "", path: i = [], name: a, plain: o }) {
	let s = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1"), u = l.value ? s.split("`").map((e, t) => t % 2 == 1 ? { code: e } : e) : C(c.data.value ?? {}, {
		section: r,
		path: i
	}, s);
	return t("span", {
		lang: n,
		children: u.map((e) => {
			if (typeof e == "string") return e;
			if ("code" in e) return t("code", { children: e.code });
			if ("choice" in e) return t("q", { children: g(e.choice) });
			let n = e.path.length > 0 ? h(e.section, e.path) : m(e.section);
			return o ? t("q", { children: n }) : t(p, {
				to: w(e, e.section === r ? a : ""),
				children: n
			});
		})
	});
}
function E(e, t) {
	let [n, r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = n === void 0 ? e : `${r}.${n}`, a = [u.value && `oneUnit:${n ?? e}`, i].map((e) => `help.${e}`).find((e) => Object.hasOwn(s, e));
	return a ? d(a) : o.value[i] ?? o.value[`*.${n}`];
}
function D({ section: e, path: n, schema: r }) {
	let i = E(e, n), a = r["x-description"], o = i ? document.documentElement.lang : "en";
	return t("p", {
		class: "soft",
		children: [
			t(T, {
				plain: !0,
				section: e,
				path: n,
				text: i ?? r.description ?? "",
				lang: o
			}),
			" ",
			a && t(T, {
				plain: !0,
				section: e,
				text: a
			})
		]
	});
}
// src/admin/parts/Fold.tsx
function O({ title: i, summary: a, reveal: o, children: s }) {
	let c = n(!!o);
	return r(() => {
		o && (c.value = !0);
	}, [o]), t("div", {
		class: a === void 0 ? "admin-fold" : "admin-fold group",
		children: [t("button", {
			type: "button",
			"aria-expanded": c.value,
			onClick: () => c.value = !c.value,
			children: [
				t(e, { size: "small" }),
				t("b", { children: i }),
				a && !c.value && t("span", {
					class: "soft cut",
					"aria-hidden": "true",
					children: a
				})
			]
		}), c.value && t("div", { children: s })]
	});
}
export { E as a, w as i, D as n, y as o, T as r, _ as s, O as t };
