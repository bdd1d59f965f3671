import { Bn as e, L as t, Un as n, sr as r } from "./shared.js";
import { D as i, F as a, J as o, L as s, T as c, Y as l, Z as u, b as d, j as f, k as p, l as m, o as h, x as g, z as _ } from "./center.js";
// src/admin/model/amounts.ts
var v = [
	{
		symbol: "d",
		factor: 864e5,
		name: "day",
		spellings: /^(d|days?)$/
	},
	{
		symbol: "h",
		factor: 36e5,
		name: "hour",
		spellings: /^(h|hrs?|hours?)$/
	},
	{
		symbol: "m",
		factor: 6e4,
		name: "minute",
		spellings: /^(m|mins?|minutes?)$/
	},
	{
		symbol: "s",
		factor: 1e3,
		name: "second",
		spellings: /^(s|secs?|seconds?)$/
	},
	{
		symbol: "ms",
		factor: 1,
		name: "millisecond",
		spellings: /^ms$/
	}
], y = [
	{
		symbol: "GiB",
		factor: 2 ** 30,
		name: "gigabyte",
		spellings: /^g(i?b)?$/
	},
	{
		symbol: "MiB",
		factor: 2 ** 20,
		name: "megabyte",
		spellings: /^m(i?b)?$/
	},
	{
		symbol: "KiB",
		factor: 1024,
		name: "kilobyte",
		spellings: /^k(i?b)?$/
	},
	{
		symbol: "B",
		factor: 1,
		name: "byte",
		spellings: /^(b|bytes?)$/
	}
], b = (e) => e === "size" ? y : v;
function x(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function S(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && x(Math.round(i), a, t);
}
function C(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = x(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function w(t, ...n) {
	let r = (m.value ? [...n.map((e) => `oneUnit:${e}`), ...n] : n).find((e) => Object.hasOwn(u, e));
	return r ? l(r) : e(t);
}
var T = (e) => w(e, `[${e}]`), E = (e) => w(e, `[${e}.]`, `[${e}]`), D = (e) => w(e, `#${e}`);
function O({ section: e, name: t, base: n, values: r = n }) {
	let i = r ? r.title ?? r.nick : d.data.value?.get(`${e} ${t}`);
	return typeof i == "string" && t ? g.value && i !== t ? `${i} (${t})` : i : g.value || e === "agent" ? t : w(t.replaceAll("-", " "), `[${e}.${t}]`);
}
var k = (e) => `${E(e.section)} ${O(e)}`.trim();
function A(e, t) {
	return !m.value || e === "key" || e === "sign_in" ? !1 : t[0] === "separate_units" || c(p(h(e), t))["x-section"] === "unit";
}
function j(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return w(n, `${r}.${n}`, n);
}
function M(e, t) {
	let n = (n) => p(h(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? j(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var N = (e) => w(e, `=${e}`), P = (e, t) => new Intl.NumberFormat(r.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), F = 160;
function I(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? o("value.unset") : I(e, e.default);
	if (Array.isArray(t)) return t.map((t) => I(c(e), t)).join(", ") || o("value.none");
	if (_(t)) {
		let n = a(t, "label");
		if (n !== void 0 && e.properties && !g.value) return I({}, n);
		let r = (t) => t && `${e.properties ? w(t, t) : t}: `, i = Object.entries(t).map(([t, n]) => r(t) + I(p(e, [t]), n));
		return i.length > 0 ? `(${i.join(", ")})` : o("value.none");
	}
	if (n === "reference") return O({
		section: e["x-section"] ?? "",
		name: String(t)
	});
	if (i(e) && !s(t)) return o("value.secret");
	if (n === "boolean") return o(f(t) ? "value.yes" : "value.no");
	if (n === "choice") return N(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && S(t, b(n));
	if (r) return P(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let l = String(t);
	return l.startsWith("data:image/") ? o("value.image") : l.length > F ? `${l.slice(0, F)}…` : l;
}
function L(e) {
	return e.code === "config_read_only" ? o("readOnly") : e.code === "version_conflict" ? o("change.stale") : e.code === "level_too_low" ? o("level.low") : e.status === 401 ? n("refused.signedOut") : e.code ? e.detail ?? e.title ?? t(e) : o("unreachable");
}
export { L as a, A as c, T as d, I as f, C as h, k as i, j as l, b as m, E as n, P as o, S as p, O as r, D as s, N as t, M as u };
