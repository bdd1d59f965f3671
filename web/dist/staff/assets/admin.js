const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { $ as e, Bn as t, C as n, En as r, Et as i, F as a, Gn as o, Hn as s, In as c, J as l, Jn as u, Jt as d, Ln as f, Mn as p, Nn as m, On as h, Ot as g, P as _, Qt as v, Rn as ee, S as y, T as b, Un as x, W as te, Wn as ne, Xn as re, Y as ie, Yn as ae, Yt as oe, Z as se, Zn as ce, Zt as le, _n as ue, _t as de, a as et, an as S, bn as tt, c as nt, ct as rt, d as it, dn as at, et as ot, ht as st, i as ct, in as lt, jn as ut, jt as C, l as dt, ln as en, mn as tn, nn, o as rn, pn as an, q as on, qn as w, sn, st as cn, tn as ln, tt as un, un as dn, w as er, x as T, xn as tr, y as nr, zn as E } from "./shared.js";
import { a as rr, i as ir, n as D, o as ar, r as O, t as k } from "./Sheet.js";
import { n as or, t as A } from "./Link.js";
// src/admin/parts/poll.ts
function sr(e, t) {
	let n = !1, r = setInterval(async () => {
		n || document.hidden || (n = !0, await e.load(), n = !1);
	}, t);
	return () => {
		clearInterval(r), e.cancel();
	};
}
function cr(e, t, n = null) {
	let r = y(e, "", n);
	return w(() => sr(r, t), [r]), r;
}
// src/admin/model/values.ts
var j = (e) => typeof e == "object" && !Array.isArray(e), lr = (e) => j(e) ? e : {}, M = (e) => e === void 0 ? [] : Array.isArray(e) ? e : [e], ur = (e) => /^\s*(true|yes)\s*$/i.test(String(e)), dr = (e) => typeof e == "string" && e.startsWith("(hidden"), ei = (e) => typeof e == "string" && e.startsWith("file:"), N = (e, t) => j(e) && Object.hasOwn(e, t) ? e[t] : void 0, P = (e, t) => t.reduce(N, e);
function F(e, t, n) {
	let r = {
		...lr(e),
		[t]: n ?? ""
	};
	return n === void 0 && delete r[t], r;
}
function ti(e, t, n) {
	let [r, ...i] = t;
	return r === void 0 ? n : n === void 0 && P(e, t) === void 0 ? e : F(e, r, ti(N(e, r), i, n));
}
var ni = (e) => Object.keys(e).length === 0;
function I(e, t) {
	return Array.isArray(e) && Array.isArray(t) ? e.length === t.length && e.every((e, n) => I(e, t[n])) : !j(e) || !j(t) ? e === t : Object.keys({
		...e,
		...t
	}).every((n) => I(N(e, n), N(t, n)));
}
function ri(e, t, n = []) {
	return I(e, t) ? [] : j(t) && (j(e) || e === void 0 && !ni(t)) ? Object.keys({
		...lr(e),
		...t
	}).flatMap((r) => ri(N(e, r), N(t, r), [...n, r])) : [n];
}
var L = (e) => e.map((e) => /^[\w-]+$/.test(e) ? e : JSON.stringify(e)).join("."), ii = (e, t) => `${e}.`.startsWith(`${t}.`) || `${t}.`.startsWith(`${e}.`);
// src/admin/model/schema.ts
function R(e) {
	return e["x-kind"] === "list" ? e.anyOf?.[1] ?? {} : e.items ?? (e.additionalProperties || e);
}
var ai = (e) => e?.anyOf?.[0]?.enum ?? [], z = (e) => !!(e["x-secret"] ?? R(e)["x-secret"]);
function oi(e, t) {
	let n = e["x-tag"];
	if (!n) return;
	let r = String(N(t, n) ?? "").trim().toLowerCase();
	return e.anyOf?.find(({ title: e }) => e === r) ?? e.anyOf?.[0];
}
var si = (e) => e["x-kind"] ? [e] : (e.anyOf ?? []).flatMap(si);
function ci(e, t, n) {
	let r = si(e.properties?.[t] ?? {}), i = (e.anyOf ?? []).filter((e) => e["x-order"]?.includes(t)), a = n ? i.indexOf(n) - (i.length - r.length) : 0;
	return r[Math.max(0, a)] ?? {};
}
function li(e, t) {
	let n = oi(e, t);
	return [e, ...n ? [n] : []].flatMap((t) => (t["x-order"] ?? []).map((r) => ({
		name: r,
		schema: ci(e, r, n),
		required: t.required?.includes(r) ?? !1,
		ofVariant: t === n
	})));
}
function ui(e, t) {
	return t.reduce((e, t) => e.properties ? ci(e, t) : R(e), e);
}
function di(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function ea(e, t, n) {
	return z(e) ? M(t).some(n) : Array.isArray(t) ? t.some((t) => ea(R(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => ea(ui(e, [t]), r, n));
}
// src/admin/model/center.ts
var ta = 5e3, B = 6e4, V = new nr(() => d("GET /v1/admin/config", { timeoutMs: B })), na = new nr(async () => await d("GET /v1/admin/config/schema", {})), ra = E(0), H = f(() => Math.max(ra.value, V.data.value?.version ?? 0)), U = f(() => V.data.value?.mode === "read-only"), ia = f(() => V.data.value?.level ?? 0);
function aa(e) {
	ra.value = Math.max(ra.peek(), e), V.load();
}
var oa = (e) => e.catch((e) => {
	throw e instanceof nn && e.status === 412 && aa(e.details.version), e;
}), sa = (e) => na.data.value?.properties?.[e] ?? {}, ca = (e) => sa(e)["x-kind"] === "table", W = (e) => R(sa(e)), la = (e, t = {}) => d("GET /v1/admin/config/{section}", {
	path: { section: e },
	query: t,
	timeoutMs: B
});
async function ua({ section: e, name: t }) {
	if (!t) {
		let { version: n, entries: r } = await la(e);
		return {
			section: e,
			name: t,
			version: n,
			base: r[0]?.values
		};
	}
	let n = H.peek();
	try {
		let n = await d("GET /v1/admin/config/{section}/{name}", {
			path: {
				section: e,
				name: t
			},
			timeoutMs: B
		}), r = e === "flow" ? { toml: n.toml } : n.values;
		return {
			section: e,
			name: t,
			version: n.version,
			base: r,
			graph: n.graph
		};
	} catch (r) {
		if (r instanceof nn && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
var da = (e) => V.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, eo = (e, t) => e.section === t.section && e.name === t.name, to = ({ base: e, values: t }) => t ? ri(e ?? {}, t) : [];
function no(e) {
	let { section: t, name: n, base: r, values: i } = e, a = n ? {
		section: t,
		name: n
	} : { section: t };
	if (!i) return {
		...a,
		delete: !0
	};
	let o = n && !r ? {
		...a,
		create: !0
	} : a;
	if (t === "flow") return {
		...o,
		toml: String(i.toml)
	};
	for (let n of to(e)) {
		let [e, r] = [L(n), P(i, n)];
		r === void 0 ? o.unset = [...o.unset ?? [], e] : t === "agent" && e === "password_hash" ? o.password = String(r) : o.set = {
			...o.set,
			[e]: r
		};
	}
	return o;
}
function ro(e, t) {
	return {
		...e,
		values: ti(e.values, t, P(e.base, t))
	};
}
function io(e, t) {
	let n = (e) => e !== void 0 && !j(e), r = t.findIndex((r, i) => n(P(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function ao(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base) {
		let i = !I(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [L(e), e]));
	for (let r of to(e)) {
		let o = io(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => P(e, o));
		!n.some((e) => ii(e, L(o))) && I(s, c) || I(c, l) || a.set(L(o), o), i = ti(i, o, l);
	}
	return {
		...r,
		values: lr(i),
		conflicts: [...a.values()]
	};
}
function oo(e, t) {
	let n = (e) => !dr(e) && !ei(e);
	return to(e).filter((r) => {
		let i = P(e.values, r);
		return L(r) === "password_hash" ? i !== void 0 : ea(ui(t, r), i, n);
	}).reduce(ro, e);
}
// src/admin/model/draft.ts
var so = 300, co = (e) => e instanceof nn && e.status === 412, lo = class {
	constructor(e) {
		S(this, "entries", E([])), S(this, "note", E("")), S(this, "lostSecrets", E(!1)), S(this, "intervening", E(null)), S(this, "applying", E("no")), S(this, "applyProblem", E(null)), S(this, "applied", E(null)), S(this, "generation", E(0)), S(this, "check", E(null)), S(this, "base", f(() => Math.min(...this.entries.value.map(({ version: e }) => e)))), S(this, "edits", f(() => this.entries.value.map(no))), S(this, "input", f(() => JSON.stringify([
			this.base.value,
			H.value,
			this.edits.value
		]))), S(this, "isChecked", f(() => this.check.value?.input === this.input.value)), S(this, "hasConflicts", f(() => this.entries.value.some(({ conflicts: e }) => e.length > 0))), S(this, "newKeys", new Map()), S(this, "store", void 0), S(this, "isChecking", !1), S(this, "isStopped", !1), this.store = new ln("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = ee(() => {
			let e = this.entries.value.map((e) => oo(e, W(e.section))), t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !I(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = ee(() => {
			if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
			let e = setTimeout(() => void this.validate(), so);
			return () => clearTimeout(e);
		});
		return () => {
			this.isStopped = !0, e(), t();
		};
	}
	find(e) {
		return this.entries.value.find((t) => eo(t, e));
	}
	put({ section: e, name: t, version: n, base: r }, i) {
		this.replace({
			...this.find({
				section: e,
				name: t
			}) ?? {
				section: e,
				name: t,
				version: n,
				base: r,
				conflicts: []
			},
			values: i
		});
	}
	revert(e, t) {
		let n = this.find(e);
		n && this.replace(ro(n, t));
	}
	keep(e, t) {
		let n = this.find(e);
		n && this.replace({
			...n,
			conflicts: n.conflicts.filter((e) => e !== t)
		});
	}
	discard() {
		c(() => {
			this.setEntries([]), this.note.value = "", this.lostSecrets.value = !1;
		});
	}
	async generateKey() {
		let { key: e, key_sha256: t } = await d("POST /v1/admin/keys/generate", {});
		return this.newKeys.set(t, e), t;
	}
	async apply() {
		if (this.applying.peek() !== "no") return;
		this.applying.value = "sending", this.applyProblem.value = null;
		let e = {
			"If-Match": String(this.base.peek()),
			"Idempotency-Key": en()
		}, t = {
			edits: this.edits.peek(),
			note: this.note.peek().trim() || void 0
		}, n = this.entries.peek().flatMap(({ name: e, values: t }) => {
			let n = this.newKeys.get(String(t?.key_sha256));
			return n ? [{
				name: e,
				key: n
			}] : [];
		});
		try {
			let r = await lt(() => d("POST /v1/admin/config/changes", {
				header: e,
				body: t,
				timeoutMs: B
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), c(() => {
				this.discard(), this.applied.value = {
					outcome: r,
					keys: n
				}, this.generation.value += 1, aa(r.version);
			});
		} catch (e) {
			if (!(e instanceof nn)) throw e;
			this.check.value = null, this.applyProblem.value = e;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => eo(t, e));
		c(() => {
			this.setEntries(n ? t.map((t) => eo(t, e) ? e : t) : [...t, e]), this.applied.value = null, this.applyProblem.value = null;
		});
	}
	setEntries(e) {
		let t = ({ base: e, values: t }, n) => !I(P(e, n), P(t, n));
		this.entries.value = e.filter((e) => t(e, [])).map((e) => ({
			...e,
			conflicts: e.conflicts.filter((n) => t(e, n))
		})), this.entries.peek().length > 0 || (this.intervening.value = null, this.applyProblem.value = null, this.check.value = null);
	}
	async validate() {
		if (this.isChecking) return;
		this.isChecking = !0;
		let e = () => !this.isStopped && this.entries.peek().length > 0 && !this.isChecked.peek();
		for (let t = 0; e() && this.applying.peek() === "no"; t += 1) {
			let [e, n] = [this.input.peek(), this.entries.peek()];
			try {
				let r = await this.dryRun();
				r && this.entries.peek().length > 0 ? this.check.value = {
					input: e,
					entries: n,
					outcome: r
				} : await dn(sn(t));
			} catch (r) {
				let i = r instanceof nn ? r : new nn(0);
				i.retryable ? await dn(Math.max(i.retryAfterMs, sn(t))) : this.check.value = {
					input: e,
					entries: n,
					problem: i
				};
			}
		}
		this.isChecking = !1;
	}
	async dryRun() {
		let e = this.base.peek();
		try {
			return await d("POST /v1/admin/config/changes", {
				query: { dry_run: !0 },
				header: { "If-Match": String(e) },
				body: { edits: this.edits.peek() },
				timeoutMs: B
			});
		} catch (t) {
			if (!co(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		aa(e);
		let i = await Promise.all(this.entries.peek().map(ua)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => eo(e, r)), o = [...n, ...t].filter((e) => e.secret && eo(e, r)).map(({ key: e = "" }) => e);
			return a ? ao(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		c(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, uo = re(null);
function G() {
	let e = s(uo);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/model/amounts.ts
var es = [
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
], ts = [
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
], ns = (e) => e === "size" ? ts : es;
function rs(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function is(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && rs(Math.round(i), a, t);
}
function as(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = rs(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function os(e, ...t) {
	let n = t.find((e) => Object.hasOwn(ar, e));
	return n ? ir(n) : at(e);
}
var K = (e) => os(e, `[${e}]`), ss = (e) => os(e, `[${e}.]`, `[${e}]`), cs = ({ section: e, name: t }) => `${ss(e)} ${t}`.trim();
function ls(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return os(n, `${r}.${n}`, n);
}
function us(e, t) {
	let n = (n) => ui(W(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? ls(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var ds = (e) => os(e, `=${e}`), ec = (e, t) => new Intl.NumberFormat(ut.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), tc = 160;
function q(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? O("value.unset") : q(e, e.default);
	if (Array.isArray(t)) return t.map((t) => q(R(e), t)).join(", ") || O("value.none");
	if (j(t)) {
		let n = Object.entries(t).map(([t, n]) => `${t && `${t}: `}${q(ui(e, [t]), n)}`);
		return n.length > 0 ? `(${n.join(", ")})` : O("value.none");
	}
	if (z(e) && !ei(t)) return O("value.secret");
	if (n === "boolean") return O(ur(t) ? "value.yes" : "value.no");
	if (n === "choice") return ds(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && is(t, ns(n));
	if (r) return ec(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let i = String(t);
	return i.length > tc ? `${i.slice(0, tc)}…` : i;
}
function J(e) {
	return e.code === "config_read_only" ? O("readOnly") : e.code === "version_conflict" ? O("change.stale") : e.code === "level_too_low" ? O("level.low") : e.status === 401 ? tn("refused.signedOut") : e.code ? e.detail ?? e.title ?? n(e) : O("unreachable");
}
// src/admin/parts/Copy.tsx
function nc({ text: e, label: t }) {
	let n = m(null);
	if (!navigator.clipboard) return null;
	let r = async () => {
		let t = await navigator.clipboard.writeText(e).then(() => !0, () => !1);
		n.value = {
			text: e,
			succeeded: t
		};
	}, i = n.value?.text === e ? n.value : null;
	return C(_, {
		small: !0,
		icon: i?.succeeded ? te : ie,
		title: t,
		onClick: () => void r(),
		children: C("span", {
			"aria-live": "polite",
			children: O(i ? i.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function rc({ text: e, label: t }) {
	return C("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [C("code", {
			class: "grow",
			children: e
		}), C(nc, {
			text: e,
			label: t
		})]
	});
}
// src/admin/parts/Prose.tsx
function Y({ text: e, lang: t = "en" }) {
	let n = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
	return C("span", {
		lang: t,
		children: n.map((e, t) => t % 2 == 1 ? C("code", { children: e }, t) : e)
	});
}
var ic = {
	"agent.password_hash": "help.password",
	"key.key_sha256": "help.key",
	"hours.open": "help.open"
}, ac = (e) => e.replace(/: `\{ [^`]*\}`\.$/, ".").replaceAll("name of the table", "name of the entry");
function oc(e, t) {
	let [n, r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = rr.value;
	if (n === void 0) return i[e];
	let a = ic[`${r}.${n}`];
	return a ? O(a) : i[`${r}.${n}`] ?? i[`*.${n}`];
}
function sc({ section: e, path: t, schema: n }) {
	let r = oc(e, t), i = n["x-description"];
	return C("p", {
		class: "soft",
		children: [
			r ? C(Y, {
				text: r,
				lang: document.documentElement.lang
			}) : C(Y, { text: ac(n.description ?? "") }),
			" ",
			i && C(Y, { text: i })
		]
	});
}
// src/admin/change/Consequences.tsx
var cc = 20;
function lc({ outcome: e, entries: t = [] }) {
	let { errors: n, warnings: r, regained_access: i, retention: a } = e;
	return C(u, { children: [
		C(dc, {
			kind: "error",
			findings: n,
			entries: t
		}),
		e.removes_own_access && C(D, {
			kind: "warning",
			children: O("change.ownAccess")
		}),
		a.map(({ kind: e, service: t = "", keep: n, count: r, capped: i, effective_at: a }) => C(D, {
			kind: "warning",
			children: [
				O(`retention.deletes.${e}`, {
					service: t,
					keep: q({ "x-kind": "duration" }, n),
					time: tt(a)
				}),
				" ",
				O(i ? "retention.capped" : "retention.estimate", { count: r })
			]
		}, `${e} ${t}`)),
		i.length > 0 && C(D, {
			kind: "warning",
			children: [O("change.regained", { count: i.length }), C(uc, {
				items: i,
				children: (e) => `${cs(e)} (${e.roles.join(", ")})`
			})]
		}),
		C(dc, {
			kind: "warning",
			findings: r,
			entries: t
		})
	] });
}
function uc({ items: e, children: t }) {
	return C("ul", {
		class: "admin-findings",
		children: [e.slice(0, cc).map((e, n) => C("li", { children: t(e) }, n)), e.length > cc && C("li", { children: O("words.more", { count: e.length - cc }) })]
	});
}
function dc({ kind: e, findings: t, entries: n }) {
	if (t.length === 0) return null;
	let r = ({ edit: e = -1, key: t, line: r, path: i }) => {
		let a = n[e];
		if (!a) return C("code", { children: i });
		let { section: o, name: s } = a, c = o === "flow" ? r && O("flow.line", { line: r }) : t && us(o, t.split("."));
		return C(A, {
			to: s ? {
				section: o,
				name: s
			} : { section: o },
			children: [cs(a), c].filter(Boolean).join(" · ")
		});
	};
	return C("div", {
		class: `admin-notice ${e}`,
		children: C(uc, {
			items: t,
			children: (e) => C(u, { children: [
				r(e),
				": ",
				C(Y, { text: e.message })
			] })
		})
	});
}
// src/admin/change/Diff.tsx
var el = 400, tl = {
	same: " ",
	added: "+",
	removed: "-"
}, nl = ({ hunks: e }) => e.flatMap(({ old_start: e, new_start: t, lines: n }) => {
	let r = (e) => n.filter(({ kind: t }) => t !== e).length;
	return [`@@ -${e},${r("added")} +${t},${r("removed")} @@`, ...n.map(({ kind: e, text: t }) => tl[e] + t)];
}).join("\n");
function rl({ diff: e }) {
	let t = e.hunks.flatMap(({ old_start: e, new_start: t, lines: n }) => {
		let [r, i] = [e, t];
		return n.map(({ kind: e, text: t }, n) => {
			let a = e === "removed" ? r : i;
			return e !== "added" && (r += 1), e !== "removed" && (i += 1), {
				kind: e,
				text: t,
				number: a,
				isFirst: n === 0
			};
		});
	});
	return t.length === 0 ? null : C("figure", {
		class: "admin-diff",
		tabIndex: 0,
		dir: "ltr",
		"aria-label": O("change.diff"),
		children: [t.slice(0, el).map(({ kind: e, text: t, number: n, isFirst: r }, i) => C("div", {
			class: `${e} ${r ? "first" : ""}`,
			children: [
				C("span", {
					"aria-hidden": "true",
					children: n
				}),
				C("span", { children: tl[e] }),
				C("code", { children: t })
			]
		}, i)), (e.truncated || t.length > el) && C("figcaption", { children: O("change.truncated") })]
	});
}
// src/admin/change/Words.tsx
var il = 50;
function al({ section: e, path: t, from: n, to: r, only: i }) {
	let a = ui(W(e), t), o = {
		label: us(e, t),
		from: q(a, n),
		to: q(a, r)
	};
	if (i === "fact" || z(a) && o.from === o.to) return O("words.replaced", o);
	if (r === void 0 && a.default === void 0) return O("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return O("words.set", o);
	let s = !z(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return O(s ? "words.changedText" : "words.changed", o);
}
function ol({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = cs({
		section: e,
		name: t
	});
	if (!n) return O(`words.entry.${r}`, { entry: s });
	let c = o ? "fact" : void 0;
	return `${s} · ${al({
		section: e,
		path: n.split("."),
		from: i,
		to: a,
		only: c
	})}`;
}
function sl({ changes: e, count: t = e.length }) {
	return C("ul", {
		class: "admin-words",
		children: [e.slice(0, il).map((e, t) => C("li", { children: ol(e) }, t)), t > il && C("li", { children: O("words.more", { count: t - il }) })]
	});
}
// src/admin/change/Panel.tsx
var cl = 400;
function ll() {
	let e = G(), t = e.entries.value, { outcome: n, entries: r } = e.check.value ?? {}, i = e.intervening.value;
	return C("aside", {
		class: "admin-change",
		id: "change",
		tabIndex: -1,
		"aria-labelledby": "change-title",
		children: [
			C("h2", {
				id: "change-title",
				children: O("change.title")
			}),
			e.lostSecrets.value && C(D, {
				kind: "warning",
				children: O("change.lostSecrets")
			}),
			t.length === 0 ? C(ul, { draft: e }) : C(u, { children: [
				t.map((e) => C(eu, { entry: e }, `${e.section} ${e.name}`)),
				i && C(D, { children: [C("p", {
					role: "status",
					children: O("change.intervening", { version: i.version })
				}), C(sl, { changes: i.changes })] }),
				n && C(lc, {
					outcome: n,
					entries: r
				}),
				n && C(rl, { diff: n.diff }),
				C(ru, { draft: e })
			] })
		]
	});
}
function ul({ draft: e }) {
	let t = e.applied.value, n = x(null);
	if (w(() => {
		document.activeElement === document.body && n.current?.focus();
	}, [t]), !t || t.outcome.version < H.value) return C("p", {
		class: "soft",
		children: O(U.value ? "readOnly" : "change.none")
	});
	let { version: r, applied: i } = t.outcome;
	return C(u, { children: [C("p", {
		class: "row",
		role: "status",
		tabIndex: -1,
		ref: n,
		children: [C(te, {}), O(i ? "change.applied" : "change.same", { version: r })]
	}), C(A, {
		to: {
			page: "versions",
			version: String(r)
		},
		children: O("change.review")
	})] });
}
function dl() {
	let e = G(), t = e.applied.value;
	return t?.keys.length ? C(b, {
		title: O("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [C("p", { children: O("key.once") }), t.keys.map(({ name: e, key: t }) => C("div", {
			class: "labelled",
			children: [C("b", { children: e }), C(rc, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function eu({ entry: e }) {
	let t = G(), { section: n, name: r, base: i, values: a, conflicts: o } = e, s = cs(e), c = (e) => n === "flow" ? O("words.steps") : al({
		section: n,
		path: e,
		from: P(i, e),
		to: P(a, e),
		only: i ? void 0 : "new"
	});
	return C("div", {
		class: "entry",
		children: [
			C("div", {
				class: "row",
				children: [C("h3", {
					class: "grow",
					children: C(A, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: O(`words.entry.${a ? i ? "changed" : "added" : "removed"}`, { entry: s })
					})
				}), C(_, {
					bare: !0,
					small: !0,
					icon: l,
					iconLabel: O("change.undo", { entry: s }),
					onClick: () => t.revert(e, [])
				})]
			}),
			C("ul", {
				class: "admin-words",
				children: to(e).map((e) => C("li", { children: c(e) }, L(e)))
			}),
			o.map((t) => C(tu, {
				entry: e,
				path: t
			}, L(t)))
		]
	});
}
function tu({ entry: e, path: t }) {
	let n = G(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = ui(W(r), t), c = (e, n) => o ? `${O(e)}: ${q(s, P(n, t))}` : O(e), l = o ? us(r, t) : cs(e);
	return C(D, {
		kind: "error",
		children: [
			C("p", { children: O(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && C("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": O("conflict.theirText"),
				value: String(i.toml)
			}),
			C("div", {
				class: "choices-of-conflict",
				children: [C(_, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), C(_, {
					small: !0,
					onClick: () => n.revert(e, t),
					children: c("conflict.theirs", i)
				})]
			})
		]
	});
}
function nu(e) {
	let { outcome: t, problem: n } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: on,
		text: O(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: on,
		text: O("change.checking")
	};
	if (n) return {
		Icon: g,
		text: J(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: g,
		text: O("change.conflicts")
	};
	let r = t?.errors.length ?? 0, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: g,
		text: O("change.errors", { count: r })
	} : {
		Icon: te,
		text: i > 0 ? O("change.warnings", { count: i }) : O("change.valid"),
		isValid: !0
	};
}
function ru({ draft: e }) {
	let { Icon: t, text: n, isValid: r } = nu(e), i = m(!1), a = e.check.value?.outcome?.diff, o = e.applyProblem.value;
	return C("form", {
		onSubmit: (t) => {
			t.preventDefault(), r && !U.value && e.apply();
		},
		children: [
			C("p", {
				class: "verdict soft",
				role: "status",
				children: [C(t, { size: "small" }), n]
			}),
			U.value ? C(D, { children: O("readOnly") }) : C(iu, { note: e.note }),
			C(er, { text: o ? J(o.details) : "" }),
			C("div", {
				class: "row wrap",
				children: [U.value ? a && r && C(nc, {
					text: nl(a),
					label: O("change.diff")
				}) : C(_, {
					type: "submit",
					primary: !0,
					disabled: !r,
					children: O("change.apply", { version: H.value + 1 })
				}), C(_, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						i.value && e.discard(), i.value = !0;
					},
					onBlur: () => i.value = !1,
					children: O(i.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function iu({ note: e }) {
	return ia.value < 3 ? null : C("label", {
		class: "labelled",
		children: [C("span", {
			class: "soft small-text",
			children: O("change.note")
		}), C("input", {
			class: "field",
			dir: "auto",
			maxLength: cl,
			value: e.value,
			onInput: ({ currentTarget: t }) => e.value = t.value
		})]
	});
}
// src/admin/parts/Loaded.tsx
function X({ resource: e, children: t }) {
	let [n, r] = [e.data.value, e.problem.value];
	return r ? C(D, {
		kind: "error",
		children: J(r.details)
	}) : n === null ? C("p", {
		class: "soft",
		children: O("loading")
	}) : t(n);
}
// src/admin/parts/Pager.tsx
function au() {
	let e = m([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function ou({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : C("div", {
		class: "row",
		children: [
			C(_, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: O("list.previous")
			}),
			C("span", {
				class: "soft",
				role: "status",
				children: O("list.page", { page: e.value.length + 1 })
			}),
			C(_, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => {
					t && t !== e.value.at(-1) && (e.value = [...e.value, t]);
				},
				children: O("list.next")
			})
		]
	});
}
// src/admin/change/Restore.tsx
function su({ kind: e, version: t, onClose: n }) {
	let r = m(t).peek(), i = `POST /v1/admin/config/${e}`, a = H.value, o = {
		header: { "If-Match": String(a) },
		timeoutMs: B
	}, s = y(() => oa(d(i, {
		...o,
		query: { dry_run: !0 },
		body: { version: r }
	})), String(a)), c = m(""), { busy: l, error: f, run: p } = T(J), h = s.data.value, g = async () => {
		let e = {
			...o.header,
			"Idempotency-Key": en()
		}, t = {
			version: r,
			note: c.value.trim() || void 0
		}, a = await oa(v(i, {
			...o,
			header: e,
			body: t
		}));
		aa(a.version), n(), or({
			page: "versions",
			version: String(a.version)
		});
	};
	return C(b, {
		title: O(`restore.${e}`, { version: r }),
		action: U.value ? void 0 : O("change.apply", { version: a + 1 }),
		disabled: l.value || !h || h.errors.length > 0 || h.version === a,
		error: f.value,
		onSubmit: () => void p(g),
		onClose: n,
		children: [
			e === "rollback" && C("p", {
				class: "soft",
				children: O("restore.explain")
			}),
			C(X, {
				resource: s,
				children: (e) => C(u, { children: [
					e.version === a && !e.errors.length && C("p", { children: O("change.same", { version: a }) }),
					C(sl, {
						changes: e.changes,
						count: e.change_count
					}),
					C(rl, { diff: e.diff }),
					C(lc, { outcome: e })
				] })
			}),
			U.value ? C(D, { children: O("readOnly") }) : C(iu, { note: c })
		]
	});
}
// src/admin/change/Versions.tsx
var cu = (e) => d("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: B
}), lu = [
	"seed",
	"apply",
	"console",
	"import",
	"rollback",
	"reapply"
];
function uu(e) {
	let t = lu.find((t) => t === e);
	return t ? O(`source.${t}`) : e;
}
var du = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${ss("key")} `);
function ed() {
	let e = au(), { cursor: t } = e, n = y(() => d("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", H.value);
	return C(k, {
		title: O("page.versions"),
		children: [C(X, {
			resource: n,
			children: ({ versions: e }) => C("table", {
				class: "admin-table",
				children: [C("thead", { children: C("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => C("th", { children: O(`versions.${e}`) }, e)) }) }), C("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => C("tr", { children: [
					C("td", { children: [
						C(A, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: O("versions.number", { version: e })
						}),
						" ",
						e === H.value && C("span", {
							class: "chip",
							children: O("versions.active")
						})
					] }),
					C("td", { children: t && ue(t) }),
					C("td", { children: du(n) }),
					C("td", { children: uu(r) }),
					C("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), C(ou, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function td({ version: e }) {
	let t = y(() => cu(e), String(e)), n = m(!1), r = e === H.value, i = r ? e - 1 : e, a = t.data.value && i > 0 && C(_, {
		small: !0,
		icon: cn,
		onClick: () => n.value = !0,
		children: O("restore.rollback", { version: i })
	});
	return C(k, {
		title: O("versions.number", { version: e }),
		parent: C(A, {
			to: { page: "versions" },
			children: O("page.versions")
		}),
		actions: a,
		children: [C(X, {
			resource: t,
			children: (e) => C(u, { children: [
				C("p", {
					class: "soft",
					children: [
						r && O("versions.active"),
						e.time && tt(e.time),
						du(e.author),
						uu(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && C("p", {
					dir: "auto",
					children: e.note
				}),
				C(nd, { detail: e }),
				C(sl, {
					changes: e.changes,
					count: e.change_count
				}),
				C(rl, { diff: e.diff })
			] })
		}), n.value && C(su, {
			kind: "rollback",
			version: i,
			onClose: () => n.value = !1
		})]
	});
}
function nd({ detail: { version: e, overwritten: t } }) {
	let n = m(!1);
	return t?.changes.length ? C(D, {
		kind: "warning",
		children: [C("div", {
			class: "admin-rows",
			children: [
				C("p", { children: O("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				C(sl, {
					changes: t.changes,
					count: t.change_count
				}),
				C(_, {
					small: !0,
					onClick: () => n.value = !0,
					children: O("restore.reapply")
				})
			]
		}), n.value && C(su, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
// src/admin/pages.ts
var rd = [
	{
		name: "import",
		title: "page.import",
		load: () => h(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => h(() => import("./audit-AuditPage.js"), __vite__mapDeps([6,1,2,3,7,4,8]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => h(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([9,1,2,3,10,4,11]), import.meta.url)
	}
], id = re({
	section: "",
	isNew: !1,
	errors: [],
	warnings: []
});
function ad(e, t, n) {
	let r = t.join(".");
	return e.filter(({ key: e = "" }) => {
		let t = e === "password" && r === "password_hash" ? r : e.replaceAll("\"", "");
		return t === r || n && t.startsWith(`${r}.`);
	});
}
// src/admin/form/Collections.tsx
var od = (e, t) => e.includes(t) ? e.filter((e) => e !== t) : [...e, t];
function Z({ schema: e, base: t, onChange: n }, r) {
	let i = di(e);
	I(r, M(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function sd({ checked: e, onToggle: t, children: n }) {
	return C("label", {
		class: "admin-check",
		children: [C("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), C("span", {
			dir: "auto",
			children: n
		})]
	});
}
function cd({ label: e, onRemove: t }) {
	return C(_, {
		bare: !0,
		small: !0,
		icon: l,
		iconLabel: O("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function ld(e) {
	let { schema: t, path: n, value: r } = e, i = M(r ?? di(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return C("div", {
		class: "admin-checks",
		children: ai(R(t)).map((t) => C(sd, {
			checked: i.includes(t),
			onToggle: () => Z(e, od(i, t)),
			children: ds(t) + a(t)
		}, t))
	});
}
function ud(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = M(r ?? di(t)), o = m(a), s = (e) => e.filter((e) => e !== ""), c = I(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, Z(e, s(t));
	};
	return C("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => C("div", {
			class: "row",
			children: [C(cm, {
				schema: R(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": O("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && C(cd, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function dd({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = R(e), s = o["x-kind"] === "table", c = m(""), l = c.value.trim(), u = (e, t) => {
		let i = F(n, e, t);
		a(ni(i) && !I(r, {}) ? void 0 : i);
	}, d = l !== "" && N(n, l) === void 0, f = () => {
		d && (u(l, s ? {} : ""), c.value = "");
	};
	return C("div", {
		class: "admin-rows",
		children: [Object.entries(lr(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: N(r, e)
			};
			return s ? C(tf, {
				title: e,
				onRemove: () => u(e, void 0),
				children: C(th, {
					...i,
					onChange: (t) => u(e, t)
				})
			}, e) : C("div", {
				class: "row",
				children: [
					C("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					C(cm, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => u(e, t ?? "")
					}),
					C(cd, {
						label: e,
						onRemove: () => u(e, void 0)
					})
				]
			}, e);
		}), C("div", {
			class: "row",
			children: [C("input", {
				class: "field",
				dir: "auto",
				"aria-label": O("form.newName", { label: i }),
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && f()
			}), C(_, {
				icon: st,
				"aria-label": O("form.addTo", { label: i }),
				onClick: f,
				children: O("form.add")
			})]
		})]
	});
}
function ef(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = M(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return C("div", {
		class: "admin-rows",
		children: [o.map((r, c) => C(tf, {
			title: O("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => Z(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => Z(e, s(c)) : void 0,
			children: C(th, {
				schema: R(t),
				path: [...n, String(c + 1)],
				value: r,
				base: M(i)[c],
				onChange: (t) => Z(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && C(_, {
			icon: st,
			"aria-label": O("form.addTo", { label: a }),
			onClick: () => Z(e, [...o, {}]),
			children: O("form.add")
		})]
	});
}
function tf({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return C("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [C("div", {
			class: "row",
			children: [
				C("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && C(_, {
					bare: !0,
					small: !0,
					icon: i,
					iconLabel: O("form.moveUp", { label: e }),
					onClick: n
				}),
				C(cd, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function nf({ schema: e, value: t, label: n, input: i, onChange: a }) {
	let o = j(t) ? t : F({}, "", t), s = m([]), c = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), l = (e, t) => {
		let n = F(o, e, t || void 0);
		a(Object.keys(n).some(Boolean) ? n : n[""]);
	}, u = (e, t) => C("textarea", {
		...t,
		class: "field",
		rows: 2,
		dir: "auto",
		value: String(N(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = c, l(e, t.value);
		}
	});
	return C("div", {
		class: "admin-rows",
		children: [
			u("", {
				...i,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			c.map((e) => C("div", {
				class: "row",
				children: [C("span", {
					class: "map-key",
					children: tr(e)
				}), u(e, {
					lang: e,
					"aria-label": O("form.translation", {
						label: n,
						language: tr(e)
					})
				})]
			}, e)),
			C("select", {
				class: "field fit quiet",
				"aria-label": O("form.translateLabel", { label: n }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...c, e.value],
				children: [C("option", {
					value: "",
					children: O("form.translate")
				}), r.filter((e) => !c.includes(e)).map((e) => C("option", {
					value: e,
					children: tr(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var Q = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], rf = `(${Q.join("|")})`, af = RegExp(`^${rf}(?:-${rf})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function of(e) {
	let t = Q.map(() => []);
	for (let n of e) {
		let e = af.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = Q.indexOf(r), c = (Q.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function sf(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${Q[n]}${i > n ? `-${Q[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var cf = {
	from: "09:00",
	to: "17:00"
}, lf = (e) => new Intl.DateTimeFormat(ut.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function uf(e) {
	let n = of(M(e.value).map(String)), r = t(() => n !== void 0, []);
	if (!n || !r) return C(ud, { ...e });
	let i = (t) => Z(e, sf(t));
	return C("div", {
		class: "admin-week",
		children: [n.map((e, t) => C(df, {
			name: lf(t),
			ranges: e,
			onChange: (e) => i(n.with(t, e))
		}, t)), C("div", {
			class: "row wrap",
			children: [C(_, {
				small: !0,
				icon: ie,
				onClick: () => i(n.map((e, t) => t < 5 ? n[0] ?? [] : e)),
				children: O("hours.copy")
			}), C(_, {
				small: !0,
				onClick: () => i(n.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: O("hours.always")
			})]
		})]
	});
}
function df({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => C("input", {
		type: "time",
		class: "field fit",
		"aria-label": O(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return C("div", {
		class: "day",
		children: [C(sd, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [cf]),
			children: e
		}), C("div", {
			class: "admin-rows",
			children: [t.length === 0 && C("span", {
				class: "soft closed",
				children: O("hours.closed")
			}), t.map((a, o) => C("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? C(_, {
						bare: !0,
						small: !0,
						icon: st,
						iconLabel: O("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : C(cd, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && C("span", {
						class: "soft small-text",
						children: O(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function ep(e) {
	let t = M(e.value).map(String), n = m(""), r = () => {
		n.value && Z(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return C("div", {
		class: "admin-rows",
		children: [C("ul", {
			class: "admin-checks",
			children: t.map((n) => C("li", {
				class: "chip",
				children: [n, C(cd, {
					label: n,
					onRemove: () => Z(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), C("div", {
			class: "row",
			children: [C("input", {
				type: "date",
				class: "field fit",
				"aria-label": O("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), C(_, {
				icon: st,
				"aria-label": O("form.addTo", { label: e.label }),
				onClick: r,
				children: O("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var tp = 200;
function np({ label: e, onSearch: t }) {
	let n = x(void 0);
	return w(() => () => clearTimeout(n.current), []), C("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(n.current), n.current = setTimeout(() => t(e.trim()), tp);
		}
	});
}
// src/admin/form/References.tsx
var rp = 20, ip = [
	1,
	2,
	3,
	4,
	5
];
function ap(e, t) {
	let n = t?.title ?? t?.nick;
	return {
		name: e,
		label: n === void 0 ? e : it(String(n)) === e ? String(n) : `${n} (${e})`
	};
}
function op(e, n, r) {
	let i = G(), a = m(""), o = y(() => la(e, {
		q: a.peek(),
		limit: rp
	}), e, `${H} ${a}`), s = t(() => n, []), { entries: c = [], built_in: l = [], total: d = 0 } = o.data.value ?? {}, f = i.entries.value.filter((t) => t.section === e), p = [
		...l.map((e) => ap(e)),
		...c.map(({ name: e, values: t }) => ap(e, t)),
		...f.map(({ name: e, values: t }) => ap(e, t))
	].filter(({ name: e }) => !f.some((t) => t.name === e && !t.values)), h = new Map(p.map((e) => [e.name, e])), g = [...new Set([
		...s,
		...h.keys(),
		...n
	])].map((e) => h.get(e) ?? ap(e));
	return {
		options: g,
		search: C(u, { children: [
			(d > rp || a.value) && C(u, { children: [C(np, {
				label: O("reference.search", { label: r }),
				onSearch: (e) => a.value = e
			}), C("span", {
				class: "soft small-text",
				role: "status",
				children: O("reference.found", {
					shown: c.length,
					count: d
				})
			})] }),
			o.data.value && g.length === 0 && !a.value && C("p", {
				class: "soft",
				children: [
					O("reference.none"),
					" ",
					C(A, {
						to: { section: e },
						children: K(e)
					})
				]
			}),
			C(er, { text: o.problem.value ? J(o.problem.value.details) : "" })
		] })
	};
}
function sp({ schema: e, value: t, label: n, required: r, input: i, onChange: a }) {
	let { options: o, search: s } = op(e["x-section"] ?? "", M(t).map(String), n);
	return C("div", {
		class: "admin-rows",
		children: [C("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [C("option", {
				value: "",
				children: O(r ? "form.choose" : "form.none")
			}), o.map(({ name: e, label: t }) => C("option", {
				value: e,
				children: t
			}, e))]
		}), s]
	});
}
function cp(e) {
	let { schema: t, value: n, label: r } = e, i = M(n ?? di(t)).map(String), { options: a, search: o } = op(R(t)["x-section"] ?? "", i, r);
	return C("div", {
		class: "admin-rows",
		children: [o, C("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => C(sd, {
				checked: i.includes(t),
				onToggle: () => Z(e, od(i, t)),
				children: n
			}, t))
		})]
	});
}
function lp({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = op("skill", Object.keys(lr(e)), n), o = (n, i) => {
		let a = F(e, n, i);
		r(ni(a) && !I(t, {}) ? void 0 : a);
	};
	return C("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = N(e, t);
			return C("div", {
				class: "row skill",
				children: [C(sd, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && C("select", {
					class: "field fit",
					"aria-label": O("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: ip.map((e) => C("option", {
						value: e,
						children: O("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var up = [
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
function dp({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let s = o(), c = e["x-kind"] === "integer", l = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? up : [], d = {
		...i,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(t.at(-1) ?? "") || String(r).includes("\n") ? C("textarea", {
		rows: 4,
		...d
	}) : l.length === 0 ? C("input", {
		autocomplete: "off",
		...d
	}) : C(u, { children: [C("input", {
		autocomplete: "off",
		list: s,
		...d
	}), C("datalist", {
		id: s,
		children: l.map((e) => C("option", { value: e }, e))
	})] });
}
function em({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? C("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(ur(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? ur(e.value) : void 0),
		children: [
			C("option", {
				value: "",
				children: O("form.default")
			}),
			C("option", {
				value: "true",
				children: O("value.yes")
			}),
			C("option", {
				value: "false",
				children: O("value.no")
			})
		]
	}) : C("input", {
		...r,
		type: "checkbox",
		checked: ur(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === ur(n ?? e.default) ? n : t)
	});
}
function tm({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return C("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && C("option", {
			value: "",
			children: O(r ? "form.choose" : "form.default")
		}), ai(e).map((e) => C("option", {
			value: e,
			children: ds(e)
		}, e))]
	});
}
function nm({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = ns(e["x-kind"]), s = is(e.default, o), c = m(null), l = is(n, o), u = /keep$|period$/.test(t.at(-1) ?? ""), { text: d, unit: f } = c.value && c.value.value === n ? c.value : {
		text: String(l?.count ?? n ?? ""),
		unit: (l ?? s)?.unit ?? o[u ? 0 : 2]
	}, p = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: as(e, t, o)
		}, a(c.value.value);
	};
	return C("div", {
		class: "row",
		children: [C("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: d,
			placeholder: s?.unit === f ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => p(e.value, f)
		}), C("select", {
			class: "field fit",
			"aria-label": O("form.unit", { label: r }),
			value: f.symbol,
			onChange: ({ currentTarget: e }) => p(d, o[e.selectedIndex] ?? f),
			children: o.map(({ symbol: e, name: t }) => C("option", {
				value: e,
				children: ec(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function rm(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = ai(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return C("div", {
		class: "row wrap",
		children: [C(nm, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), C("label", {
			class: "admin-check",
			children: [C("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), ds(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var im = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function am({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: s }) {
	let c = x(null), l = m(!1), u = m(!1);
	if (ne(() => {
		l.value && c.current?.querySelector(".field")?.focus();
	}, [l.value]), dr(n) && !l.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return C("div", {
			class: "row",
			children: [
				C("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : O("secret.stored")
				}),
				C(_, {
					"aria-label": O("secret.replaceLabel", { label: i }),
					onClick: () => l.value = !0,
					children: O("secret.replace")
				}),
				!a && C(_, {
					bare: !0,
					"aria-label": O("form.removeLabel", { label: i }),
					onClick: () => s(void 0),
					children: O("form.remove")
				})
			]
		});
	}
	let d = e.description ?? "", f = /\bPEM\b|JSON key|\.p8/.test(d), p = f || ei(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), h = {
		...o,
		class: "field",
		spellcheck: !1,
		value: dr(n) ? "" : String(n ?? ""),
		placeholder: dr(n) ? O("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => s(e.value || (l.value ? r : void 0))
	}, g = () => {
		u.value = !0, s(im());
	};
	return C("div", {
		class: "row",
		ref: c,
		children: [
			f ? C("textarea", {
				rows: 3,
				...h
			}) : p || u.value ? C("input", {
				autocomplete: "off",
				...h
			}) : C("input", {
				type: "password",
				autocomplete: "new-password",
				...h
			}),
			!p && C(_, {
				bare: !0,
				icon: u.value ? un : ot,
				iconLabel: O(u.value ? "secret.hide" : "secret.show"),
				onClick: () => u.value = !u.value
			}),
			d.includes("whsec_") && C(_, {
				onClick: g,
				children: O("secret.generate")
			})
		]
	});
}
function om(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = M(n), c = M(r), l = s.length > 0 ? s : [""];
	return C("div", {
		class: "admin-rows",
		children: [l.map((n, s) => ce(am, {
			...e,
			key: l.length - s,
			schema: {
				...R(t),
				description: t.description
			},
			value: n,
			base: c[s - (l.length - c.length)],
			required: e.required && l.length === 1,
			label: s === 0 ? i : O("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": O("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? l.toSpliced(s, 1) : l.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && C(_, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: O("secret.rotate")
		})]
	});
}
function sm({ value: e, onChange: t }) {
	let n = G(), { busy: r, error: i, run: a } = T(J), o = e === void 0 ? "key.none" : dr(e) ? "key.stored" : "key.new";
	return C("div", {
		class: "admin-rows",
		children: [
			C("p", {
				role: "status",
				children: O(o)
			}),
			C(_, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: O("key.generate")
			}),
			C(er, { text: i.value })
		]
	});
}
function cm(e) {
	let { section: t } = s(id), { schema: n, path: r } = e, i = `${t}.${r.join(".")}`;
	if (i === "hours.open") return C(uf, { ...e });
	if (i === "hours.closed") return C(ep, { ...e });
	if (i === "key.key_sha256") return C(sm, { ...e });
	if (z(n)) return n["x-kind"] === "list" ? C(om, { ...e }) : C(am, { ...e });
	switch (n["x-kind"]) {
		case "boolean": return C(em, { ...e });
		case "choice": return C(tm, { ...e });
		case "duration":
		case "size": return C(nm, { ...e });
		case "either": return C(rm, { ...e });
		case "localized": return C(nf, { ...e });
		case "reference": return C(sp, { ...e });
		case "list": return C(lm, { ...e });
		case "map": return r.at(-1) === "skills" ? C(lp, { ...e }) : C(dd, { ...e });
		case "named": return C(dd, { ...e });
		case "tables": return C(ef, { ...e });
		default: return C(dp, { ...e });
	}
}
function lm(e) {
	let t = R(e.schema)["x-kind"];
	return C(t === "reference" ? cp : t === "choice" ? ld : ud, { ...e });
}
// src/admin/form/layout.ts
var um = {
	agent: [
		"nick",
		"password_hash",
		"roles",
		"units",
		"queues",
		"capacity",
		"skills"
	],
	bot: [
		"kind",
		"url",
		"nick",
		"key"
	],
	channel: [
		"kind",
		"title",
		"service"
	],
	key: [
		"roles",
		"units",
		"key_sha256"
	],
	mail: [
		"smtp",
		"from",
		"username",
		"password"
	],
	queue: [
		"title",
		"unit",
		"service_level",
		"offer_timeout",
		"priority",
		"limit",
		"skills"
	],
	service: [
		"title",
		"unit",
		"queue",
		"greeting",
		"hours",
		"flow",
		"keep"
	],
	sign_in: [
		"title",
		"issuer",
		"client",
		"secret",
		"group"
	],
	webhook: [
		"url",
		"secret",
		"events",
		"services"
	]
}, dm = 8;
function eh(e, t, n) {
	let r = um[e];
	if (!r && t.length <= dm) return [t, []];
	let i = (r ?? []).flatMap((e) => t.filter((t) => t.name === e)), a = t.filter((e) => !i.includes(e)), o = ({ name: e, required: t }) => t || N(n, e) !== void 0;
	return [[...i, ...a.filter(o)], a.filter((e) => !o(e))];
}
// src/admin/form/Fields.tsx
function th({ schema: e, path: t, value: n, base: r, onChange: i }) {
	let { section: a, errors: o } = s(id), c = li(e, n), [l, u] = t.length === 0 ? eh(a, c, r) : [c, []], d = (t, r) => {
		let a = F(n, t, r);
		i((oi(e, a) === oi(e, n) ? [] : c.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => F(e, t.name, void 0), a));
	}, f = ({ name: i, schema: a, required: o }) => C(ih, {
		schema: i === e["x-tag"] ? nh(a, oi(e, n)) : a,
		path: [...t, i],
		value: N(n, i),
		base: N(r, i),
		required: o,
		onChange: (e) => d(i, e)
	}, i);
	return C("div", {
		class: "admin-fields",
		children: [l.map(f), u.length > 0 && C(rh, {
			title: O("form.more", { count: u.length }),
			reveal: u.some(({ name: e }) => ad(o, [e], !0).length > 0 || !I(N(n, e), N(r, e))),
			children: C("div", {
				class: "admin-fields",
				children: u.map(f)
			})
		})]
	});
}
var nh = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function rh({ title: e, reveal: t, children: n }) {
	let r = m(t);
	return w(() => {
		t && (r.value = !0);
	}, [t]), C("div", {
		class: "admin-fold",
		children: [C("button", {
			type: "button",
			"aria-expanded": r.value,
			onClick: () => r.value = !r.value,
			children: [C(de, { size: "small" }), e]
		}), r.value && C("div", { children: n })]
	});
}
function ih(e) {
	let { schema: t, path: n, value: r, base: i, required: a, onChange: c } = e, { section: l, isNew: u, errors: d, warnings: f } = s(id), p = o(), m = ls(l, n), h = t["x-kind"], _ = !I(r, i), v = h === "table" || h === "tables" || h === "named", [ee, y] = [ad(d, n, !v), ad(f, n, !v)], b = C("div", {
		id: `${p}-notes`,
		class: "admin-notes",
		children: [
			[...ee, ...y].map((e) => C("p", {
				class: ee.includes(e) ? "error" : "warning",
				children: [C(g, { size: "small" }), C(Y, { text: e.message })]
			}, e.message)),
			C(sc, {
				section: l,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > ia.value && C("p", { children: O("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
	if (h === "table") return C(rh, {
		title: m,
		reveal: _ || ad(d, n, !0).length > 0,
		children: [b, C(th, {
			...e,
			onChange: (e) => c(ni(e) && !I(i, {}) ? void 0 : e)
		})]
	});
	let x = function(e, t) {
		return t.at(-1) === "key_sha256" ? !1 : z(e) || ![
			"list",
			"map",
			"named",
			"tables"
		].includes(e["x-kind"] ?? "");
	}(t, n), te = x ? "label" : "span", ne = { "aria-describedby": `${p}-notes` }, re = x ? {} : {
		role: "group",
		"aria-labelledby": `${p}-label`,
		...ne
	}, ie = _ && !u && !v;
	return C("div", {
		class: `admin-field ${v ? "wide" : ""} ${ie ? "changed" : ""}`,
		"data-key": n.join("."),
		...re,
		children: [C("div", {
			class: "name",
			children: [C(te, {
				id: `${p}-label`,
				...x && { for: p },
				children: m
			}), C("span", {
				class: "soft small-text",
				children: [C("code", { children: n.at(-1) }), a && ` · ${O("form.required")}`]
			})]
		}), C("div", { children: [
			C("div", {
				class: "control",
				children: C(cm, {
					...e,
					label: m,
					input: {
						id: p,
						...ne,
						"aria-invalid": ee.length > 0 || void 0
					}
				})
			}),
			ie && C("p", {
				class: "was",
				children: z(t) && i !== void 0 ? O("form.wasSecret") : O("form.was", { value: q(t, i) })
			}),
			b
		] })]
	});
}
// src/admin/sections/Agent.tsx
function ah({ agent: e }) {
	return C(u, { children: [!U.value && C(oh, { agents: [e] }), C(sh, { agent: e })] });
}
function oh({ agents: e, onDone: t }) {
	let n = m(!1), r = m(null), { busy: i, error: a, run: o } = T(J), s = {
		count: e.length,
		name: e[0] ?? ""
	}, c = async () => {
		let t = {
			"If-Match": String(H.peek()),
			"Idempotency-Key": en()
		}, n = await oa(v("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: B
		}));
		r.value = n.passwords, aa(n.version);
	}, l = () => {
		r.value && t?.(), n.value = !1, r.value = null;
	}, [d, f] = r.value ?? [];
	return C(u, { children: [C(_, {
		small: !0,
		onClick: () => n.value = !0,
		children: O("agent.reset", s)
	}), n.value && C(b, {
		title: O("agent.reset", s),
		action: r.value ? void 0 : O("agent.resetNow"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(c),
		onClose: l,
		children: [
			C("p", {
				role: "status",
				children: O(r.value ? "agent.resetDone" : "agent.resetExplain", s)
			}),
			d && !f && C(rc, {
				text: d.password,
				label: O("agent.temporary")
			}),
			f && C(_, {
				icon: se,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(r.value ?? []),
				children: O("agent.download")
			})
		]
	})] });
}
function sh({ agent: e }) {
	let t = m("closed"), { busy: n, error: r, run: i } = T(J), a = async () => {
		await v("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), t.value = "done";
	};
	return C(u, { children: [C(_, {
		small: !0,
		onClick: () => t.value = "asking",
		children: O("agent.signOut")
	}), t.value !== "closed" && C(b, {
		title: O("agent.signOut"),
		action: t.value === "asking" ? O("agent.signOutNow") : void 0,
		disabled: n.value,
		error: r.value,
		onSubmit: () => void i(a),
		onClose: () => t.value = "closed",
		children: C("p", {
			role: "status",
			children: O(t.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
		})
	})] });
}
var ch = 8, lh = 22, uh = 12, dh = ({ top: e }, t) => e + ch + 18 * (t + .5), eg = ({ step: e }) => e?.condition ? 2 : 1;
function tg(e) {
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
function ng({ steps: e, branches: t }) {
	let n = (t) => t === void 0 ? e.length : e.findIndex((e) => e.name === t), r = ({ from: e, to: t }) => n(t) === n(e) + 1, i = 1, a = [...e, void 0].map((e) => {
		let n = t.filter(({ from: t }) => t === e?.name).filter((e) => e.kind === "result" || !r(e)), a = {
			step: e,
			top: i,
			height: 0,
			exits: n
		};
		return a.height = 16 + 18 * (eg(a) + n.length), i += a.height + lh, a;
	}), o = a.filter(({ step: e }) => t.some((t) => t.from === e?.name && r(t))).map((e) => `M100 ${e.top + e.height}v21`), s = a.flatMap((e) => e.exits.flatMap((t, i) => {
		let o = a[n(t.to)];
		return o && !r(t) ? [[dh(e, eg(e) + i), dh(o, 0)]] : [];
	})), c = tg(s), l = (e) => 218 + uh * e, u = s.map(([e, t], n) => `M200 ${e}H${l(c[n] ?? 0)}V${t}H202`);
	return {
		boxes: a,
		arrows: [...o, ...u],
		width: l(Math.max(0, ...c)) + 4,
		height: i - lh + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
function rg({ kind: e, result: t, to: n }) {
	return `${e === "result" ? t : O(e === "skipped" || e === "closed" ? `flow.${e}` : "flow.then")} → ${n ?? O("flow.end")}`;
}
function ig({ graph: e, onSelect: t }) {
	let { boxes: n, arrows: r, width: i, height: a } = ng(e);
	return C("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`
		},
		children: [C("svg", {
			width: i,
			height: a,
			"aria-hidden": "true",
			children: [C("marker", {
				id: "arrow",
				viewBox: "0 0 8 8",
				refX: "7",
				refY: "4",
				markerWidth: "7",
				markerHeight: "7",
				orient: "auto",
				children: C("path", { d: "M1 1l6 3-6 3" })
			}), r.map((e) => C("path", {
				d: e,
				"marker-end": "url(#arrow)"
			}, e))]
		}), C("ol", {
			"aria-label": O("flow.diagram"),
			children: n.map(({ step: e, top: n, height: r, exits: i }) => C("li", {
				class: e?.after_chat ? "after" : "",
				style: {
					top: `${n}px`,
					width: "200px",
					height: `${r}px`
				},
				children: e ? C("button", {
					type: "button",
					title: e.after_chat ? O("flow.afterChat") : void 0,
					onClick: () => t(e.name),
					children: [
						C("span", { children: [
							C("b", { children: e.name }),
							" ",
							C("span", {
								class: "soft",
								children: ["· ", ds(`step.${e.action}`)]
							})
						] }),
						e.condition && C("span", {
							title: e.condition,
							children: O("flow.if", { condition: e.condition })
						}),
						i.map(rg).map((e) => C("span", {
							class: "soft",
							title: e,
							children: e
						}, e))
					]
				}) : C("p", { children: O("flow.end") })
			}, n))
		})]
	});
}
// src/admin/sections/flow/steps.ts
var ag = {
	say: "say = \"Hello {{ nick }}!\"",
	ask: "ask = \"What is it about?\"\nchoices = [\"Order\", \"Invoice\"]\nsave = \"customer.topic\"",
	queue: "queue = \"\"\nwithin = \"10m\"",
	bot: "bot = \"\"",
	call: "call = \"\"",
	close: "close = \"Thank you. Goodbye.\""
};
function og(e, t, n) {
	let r = t;
	for (let e = 2; n.includes(`"${r}"`); e += 1) r = `${t}-${e}`;
	return `[[flow.${e}]]
step = "${r}"
${ag[t]}
`;
}
// src/admin/sections/flow/FlowEditor.tsx
function sg({ name: e, text: t, stored: n, errors: r, warnings: i, onChange: a }) {
	let o = G(), s = x(null), c = x(n), l = o.find({
		section: "flow",
		name: e
	}) === void 0 ? n : o.check.value?.outcome?.graphs[e];
	l && (c.current = l);
	let d = t.split("\n"), f = (e) => {
		let t = d.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		s.current?.focus({ preventScroll: !0 }), s.current?.setSelectionRange(t, t + (d[e - 1]?.length ?? 0)), s.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, p = [...r, ...i], m = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return C(u, { children: [C("div", {
		class: "row wrap",
		role: "group",
		"aria-label": O("flow.add"),
		children: Object.keys(ag).map((n) => C(_, {
			small: !0,
			icon: st,
			onClick: () => a(`${t.trimEnd()}

${og(e, n, t)}`),
			children: ds(`step.${n}`)
		}, n))
	}), C("div", {
		class: "admin-flow",
		children: [C("div", {
			class: "admin-rows",
			children: [C("div", {
				class: "editor",
				dir: "ltr",
				children: [C("div", {
					class: "numbers",
					"aria-hidden": "true",
					children: d.map((e, t) => C("div", {
						class: m(p.find(({ line: e }) => e === t + 1)),
						children: t + 1
					}, t))
				}), C("textarea", {
					ref: s,
					"aria-label": O("flow.text"),
					"aria-describedby": "flow-findings",
					"aria-invalid": r.length > 0 || void 0,
					wrap: "off",
					spellcheck: !1,
					autocapitalize: "off",
					rows: d.length + 1,
					value: t,
					onInput: ({ currentTarget: e }) => a(e.value)
				})]
			}), C("div", {
				id: "flow-findings",
				class: "admin-notes",
				children: p.map((e, t) => C("p", {
					class: m(e),
					children: [e.line !== void 0 && C("button", {
						type: "button",
						onClick: () => f(e.line ?? 1),
						children: O("flow.line", { line: e.line })
					}), C(Y, { text: e.message })]
				}, t))
			})]
		}), C("div", {
			class: "admin-rows picture",
			children: [c.current && C(ig, {
				graph: c.current,
				onSelect: (e) => f(function(e, t) {
					return e.split("\n").findIndex((e) => /\bstep\s*=\s*["']([^"']*)/.exec(e)?.[1] === t) + 1;
				}(t, e) || 1)
			}), !l && o.isChecked.value && C("p", {
				class: "soft small-text",
				children: O("flow.stale")
			})]
		})]
	})] });
}
// src/admin/sections/Integrations.tsx
var cg = 15e3, lg = 20, $ = new nr(async () => (await d("GET /v1/admin/integrations", {})).integrations), ug = f(() => $.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function dg() {
	return C(k, {
		title: O("page.integrations"),
		children: C(X, {
			resource: $,
			children: (e) => e.length === 0 ? C("p", { children: O("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return C("div", {
					class: "admin-status admin-rows",
					children: [C("h2", { children: C(A, {
						to: ca(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: cs({
							section: t,
							name: n === t ? "" : n
						})
					}) }), C(t_, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function e_({ section: e, name: t }) {
	let n = ($.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : C("section", {
		class: "admin-status admin-rows",
		"aria-label": O("health.title"),
		children: [
			n.map((t) => C(t_, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && C(i_, { name: t }),
			(e === "channel" || e === "webhook") && C(o_, { name: t })
		]
	});
}
function t_({ integration: { kind: e, name: t, status: n, nodes: r }, isNamed: i }) {
	let a = m(null), { busy: o, error: s, run: c } = T(J), l = async () => {
		a.value = null, a.value = await d("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: t
			},
			timeoutMs: B
		}), $.load();
	};
	return C(u, { children: [
		C("div", {
			class: "row",
			children: [C("b", {
				class: n === "failing" ? "failing" : "",
				children: [i && `${t}: `, O(`health.${n}`)]
			}), C(_, {
				small: !0,
				"aria-disabled": o.value,
				"aria-label": O("health.testLabel", { name: t }),
				onClick: () => void c(l),
				children: O("health.test")
			})]
		}),
		r.map((e) => C(n_, { ...e }, e.node)),
		C("div", {
			role: "status",
			children: o.value ? O("health.testing") : a.value && C(r_, { ...a.value })
		}),
		C(er, { text: s.value })
	] });
}
function n_({ node: e, last_success_at: t, last_error: n, circuit_open: r }) {
	let i = [
		e,
		r && O("health.open"),
		t && O("health.success", { time: ue(t) }),
		n && O("health.error", { time: ue(n.at) })
	];
	return C("p", {
		class: "soft",
		children: [
			i.filter(Boolean).join(" · "),
			" ",
			n && C(Y, { text: `(${n.detail})` })
		]
	});
}
function r_({ stage: e, duration_ms: t, detail: n, findings: r }) {
	return C(D, {
		kind: e ? "warning" : "info",
		children: [
			e ? O(`health.stage.${e}`) : O("health.passed", { time: t }),
			" ",
			C(Y, { text: n }),
			C("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => C("li", { children: C(Y, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function i_({ name: e }) {
	let t = cr(() => d("GET /v1/channels", {}), cg, H.value).data.value?.channels.find((t) => t.name === e);
	return t ? C(a_, { ...t }) : null;
}
function a_({ status: e, webhook_url: t, last_received_at: n, last_bad_signature_at: r, last_error: i }) {
	return C(u, { children: [
		e !== "ok" && C(D, {
			kind: "warning",
			children: [
				O(`channel.${e}`),
				". ",
				i && C(Y, { text: [i.detail, i.fix].filter(Boolean).join(" ") })
			]
		}),
		n && C("p", {
			class: "soft",
			children: O("channel.received", { time: ue(n) })
		}),
		r && C("p", {
			class: "soft",
			children: O("channel.badSignature", { time: ue(r) })
		}),
		t && C(u, { children: [
			C("p", { children: O("channel.url") }),
			C(rc, {
				text: t,
				label: O("channel.url")
			}),
			t.startsWith("/") && C(A, {
				to: { section: "messaging" },
				children: O("channel.noPublicUrl")
			})
		] })
	] });
}
function o_({ name: e }) {
	let t = m(!1);
	return C(u, { children: [C(_, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: O("failed.title")
	}), t.value && C(s_, { name: e })] });
}
function s_({ name: e }) {
	let t = y(() => d("GET /v1/records", { query: {
		undelivered: e,
		limit: lg
	} }), e);
	return t.problem.value?.status === 403 ? C("p", { children: O("failed.forbidden") }) : C(X, {
		resource: t,
		children: ({ records: e, cursor: t }) => C(u, { children: [
			e.length === 0 && C("p", { children: O("failed.none") }),
			C("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => C("li", { children: C("a", {
					href: `${dt("history")}?session=${e}`,
					children: `${ue(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && C("p", {
				class: "soft",
				children: O("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Widget.tsx
function c_({ service: t }) {
	let n = m(!1), r = m(!1), i = V.data.value?.public_url;
	if (!i) return C(D, { children: C(A, {
		to: { section: "messaging" },
		children: O("widget.noPublicUrl")
	}) });
	let a = `${i}/chat?${new URLSearchParams({ service: t })}`;
	return C("section", {
		class: "admin-widget admin-rows",
		"aria-labelledby": "widget-title",
		children: [
			C("h2", {
				id: "widget-title",
				children: O("widget.title")
			}),
			C("p", {
				class: "soft",
				children: O("widget.explain")
			}),
			C(rc, {
				label: O("widget.snippet"),
				text: `<script src="${i}/chat.js" data-service="${t}" async><\/script>`
			}),
			C("div", {
				class: "row wrap",
				children: [C(_, {
					small: !0,
					icon: ot,
					"aria-expanded": n.value,
					onClick: () => {
						document.addEventListener("securitypolicyviolation", () => r.value = !0, { once: !0 }), n.value = !n.value;
					},
					children: O("widget.preview")
				}), C("a", {
					class: "button low bare",
					href: a,
					target: "_blank",
					rel: "noreferrer",
					children: [C(e, {}), O("widget.open")]
				})]
			}),
			n.value && C("p", {
				class: "soft",
				children: O("widget.real")
			}),
			n.value && r.value && C(D, {
				kind: "warning",
				children: O("widget.blocked")
			}),
			n.value && C("iframe", {
				title: O("widget.preview"),
				src: a
			}, H.value)
		]
	});
}
// src/admin/sections/Entry.tsx
function l_({ section: e, name: t }) {
	let n = G(), r = {
		section: e,
		name: t
	}, i = y(() => ua(r), `${e} ${t}`, H.value), a = i.data.value, o = n.find(r), s = (o ? o.values : a?.base) && C(u, { children: [e === "agent" && a?.base && C(ah, { agent: t }), C(_, {
		small: !0,
		bare: !0,
		onClick: () => {
			a && n.put(a, void 0), t && !a?.base && or({ section: e });
		},
		children: O(t ? "entry.delete" : "entry.remove")
	})] });
	return C(k, {
		title: t || K(e),
		parent: t && C(A, {
			to: { section: e },
			children: K(e)
		}),
		actions: s,
		children: [!t && C(sc, {
			section: e,
			path: [],
			schema: sa(e)
		}), C(X, {
			resource: i,
			children: (e) => C(u_, { stored: e })
		})]
	});
}
function u_({ stored: e }) {
	let t = G(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = function(e, t) {
		let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => eo(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
		return {
			errors: a(n?.errors),
			warnings: a(n?.warnings)
		};
	}(t, e);
	if (!o) return C(d_, { stored: e });
	if (n === "flow") {
		let n = String(o.toml);
		return C(sg, {
			name: r,
			text: n,
			stored: e.graph,
			...s,
			onChange: (n) => t.put(e, { toml: n })
		});
	}
	return C(u, { children: [
		e.base && C(e_, {
			section: n,
			name: r
		}),
		s.errors.filter(({ key: e }) => !e).map(({ message: e }) => C(D, {
			kind: "error",
			children: C(Y, { text: e })
		}, e)),
		C(id.Provider, {
			value: {
				section: n,
				isNew: !a,
				...s
			},
			children: C("fieldset", {
				class: "admin-form",
				disabled: t.applying.value !== "no",
				children: C(th, {
					schema: W(n),
					path: [],
					value: o,
					base: a,
					onChange: (n) => t.put(e, n)
				})
			})
		}),
		n === "service" && e.base && C(c_, { service: r })
	] });
}
function d_({ stored: e }) {
	let t = G(), n = t.find(e) !== void 0;
	return e.name && !n ? C("p", { children: O("entry.missing", { name: e.name }) }) : C("div", {
		class: "admin-rows",
		children: [C("p", { children: O(n ? "entry.deleted" : "entry.notSetUp") }), C(_, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: O(n ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/sections/Home.tsx
var e1 = [
	["queue", 1],
	["hours", 1],
	["agent", 2],
	["service", 1]
];
function t1() {
	let e = H.value, t = y(async () => e > 1 ? cu(e) : null, String(e)).data.value;
	return C(k, {
		title: O("page.home"),
		children: [
			ia.value < 3 && C(D, {
				kind: "warning",
				children: [
					O("level.low"),
					" ",
					C(A, {
						to: { section: "privacy" },
						children: K("privacy")
					})
				]
			}),
			t && C(nd, { detail: t }),
			C("h2", { children: O("home.steps") }),
			C("ol", {
				class: "admin-steps",
				children: e1.map(([e, t], n) => C("li", { children: [C("span", {
					class: `face ${da(e) >= t ? "ours" : ""}`,
					"aria-hidden": "true",
					children: da(e) >= t ? C(te, {}) : n + 1
				}), C("div", { children: [
					C(A, {
						to: { section: e },
						children: K(e)
					}),
					" ",
					C("span", {
						class: "soft",
						children: O("list.count", { count: da(e) })
					}),
					C("p", {
						class: "soft",
						children: O(`home.${e}`)
					})
				] })] }, e))
			}),
			t && C(u, { children: [
				C("h2", { children: O("home.latest") }),
				C("p", { children: [
					C(A, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: O("versions.number", { version: e })
					}),
					" ",
					C("span", {
						class: "soft",
						children: [du(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				C(sl, {
					changes: t.changes,
					count: t.change_count
				})
			] })
		]
	});
}
// src/admin/sections/NewEntry.tsx
var n1 = 64;
function r1(e, t) {
	let n = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return it(t).replace(n, "-").replace(/^-+|-+$/g, "").slice(0, n1);
}
async function i1(e, t) {
	let { entries: n } = await la(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function a1(e, t, n, r) {
	if (t === "flow") return { toml: og(n, "say", "") };
	let i = {};
	for (let { name: a, schema: o, required: s } of li(W(t), void 0)) {
		["title", "nick"].includes(a) && (s || r !== n) && (i[a] = r);
		let t = s && R(o)["x-section"], c = t && await i1(e, t);
		c && (i[a] = o["x-kind"] === "list" ? [c] : c);
	}
	return t === "hours" ? {
		zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
		open: ["mon-fri 09:00-17:00"]
	} : (t === "key" && (i.key_sha256 = await e.generateKey()), t === "agent" && (i.roles = ["agent"]), i);
}
function o1({ section: e, onClose: t }) {
	let n = G(), r = m(""), i = m(""), { busy: o, error: s, run: c } = T(J), l = r1(e, r.value), u = async () => {
		let t = r.value.trim(), a = {
			section: e,
			name: r1(e, t)
		}, o = await ua(a);
		o.base || n.find(a) ? i.value = a.name : (n.put(o, await a1(n, e, a.name, t)), or(a));
	};
	return C(b, {
		title: O("new.title", { kind: ss(e) }),
		action: O("new.continue"),
		disabled: !l || o.value,
		error: s.value,
		onSubmit: () => void c(u),
		onClose: t,
		children: [C(a, {
			label: O(e === "agent" ? "new.signInName" : "list.name"),
			autocomplete: "off",
			error: l && i.value === l ? O("new.taken", { name: l }) : void 0,
			onInput: ({ currentTarget: e }) => r.value = e.value
		}), C("p", {
			class: "soft",
			children: l ? O("new.storedAs", { name: l }) : O("new.rule")
		})]
	});
}
// src/admin/sections/List.tsx
var s1 = ({ base: e, values: t }) => O(t ? e ? "state.changed" : "state.new" : "state.deleted");
function c1({ section: e }) {
	let t = G(), n = m(""), r = m(!1), i = m([]), a = au(), o = y(() => la(e, {
		q: n.peek(),
		cursor: a.cursors.peek().at(-1)
	}), e, JSON.stringify([
		H.value,
		n.value,
		a.cursor
	])), s = t.entries.value.filter((t) => t.section === e && !t.base), c = e === "agent" && !U.value, l = (e) => {
		a.cursors.value = [], n.value = e;
	}, u = C(_, {
		small: !0,
		icon: st,
		onClick: () => r.value = !0,
		children: O("list.new")
	});
	return C(k, {
		title: K(e),
		actions: u,
		children: [
			C(sc, {
				section: e,
				path: [],
				schema: sa(e)
			}),
			C("div", {
				class: "row wrap admin-search",
				children: [
					C(np, {
						label: O("list.search"),
						onSearch: l
					}),
					C("span", {
						class: "soft grow",
						role: "status",
						children: o.data.value && O("list.count", { count: o.data.value.total })
					}),
					i.value.length > 0 && C(oh, {
						agents: i.value,
						onDone: () => i.value = []
					})
				]
			}),
			C(X, {
				resource: o,
				children: ({ entries: t }) => {
					let r = [...s.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? C("p", { children: O(n.value ? "list.noMatch" : "list.empty") }) : C(l1, {
						section: e,
						rows: r,
						selected: c ? i : void 0
					});
				}
			}),
			C(ou, {
				pages: a,
				next: o.data.value?.cursor
			}),
			r.value && C(o1, {
				section: e,
				onClose: () => r.value = !1
			})
		]
	});
}
function l1({ section: e, rows: t, selected: n }) {
	let r = G(), i = e === "flow" ? [] : function(e, t) {
		let [n] = eh(e, t, void 0), r = ({ schema: e }) => !e["x-secret"] && ![
			"secret",
			"localized",
			"named",
			"table",
			"tables"
		].includes(e["x-kind"] ?? "");
		return n.filter((e) => !e.ofVariant && r(e)).slice(0, 4);
	}(e, li(W(e), void 0)), a = t.map(({ name: e }) => e), o = new Set(n?.value), s = a.every((e) => o.has(e));
	return C("table", {
		class: "admin-table admin-entries",
		children: [C("thead", { children: C("tr", { children: [
			n && C("td", { children: C("input", {
				type: "checkbox",
				"aria-label": O("list.selectAll"),
				checked: s,
				onChange: () => {
					let e = [...o].filter((e) => !a.includes(e));
					n && (n.value = s ? e : [...e, ...a]);
				}
			}) }),
			C("th", { children: O("list.name") }),
			i.map(({ name: t }) => C("th", { children: ls(e, [t]) }, t))
		] }) }), C("tbody", { children: t.map(({ name: t, values: a }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return C("tr", { children: [
				n && C("td", { children: C("input", {
					type: "checkbox",
					"aria-label": O("list.select", { name: t }),
					checked: o.has(t),
					onChange: () => n.value = od(n.value, t)
				}) }),
				C("th", {
					scope: "row",
					children: [
						C(A, {
							to: {
								section: e,
								name: t
							},
							children: t
						}),
						" ",
						s && C("span", {
							class: "chip",
							children: s1(s)
						})
					]
				}),
				i.map(({ name: e, schema: t }) => {
					let n = N(s?.values ?? a, e) ?? di(t);
					return C("td", { children: n === void 0 ? "" : q(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Lazy.tsx
function u1({ page: e }) {
	let t = m(null);
	w(() => {
		(async () => {
			let n = await e.load();
			await p(navigator.languages, an), t.value = n;
		})().catch(() => t.value = "failed");
	}, [e]);
	let { value: n } = t;
	return n && n !== "failed" ? C(n.default, {}) : C(k, {
		title: O(e.title),
		children: n ? C(D, {
			kind: "error",
			children: O("page.failed")
		}) : C("p", {
			class: "soft",
			children: O("loading")
		})
	});
}
// src/admin/shell/Navigation.tsx
var d1 = {
	center: [
		"service",
		"queue",
		"hours",
		"agent",
		"skill",
		"flow",
		"workbin",
		"tag",
		"unit"
	],
	connections: [
		"channel",
		"bot",
		"webhook",
		"mail",
		"key",
		"sign_in"
	],
	data: ["mask", "privacy"]
};
function e0() {
	let e = m(!1), { section: t = "", page: n } = ct.value;
	w(() => {
		e.value = !1;
	}, [ct.value]);
	let r = Object.values(d1).flat(), i = (na.data.value?.["x-order"] ?? []).filter((e) => !r.includes(e)), a = (e) => e.map((e) => C(n0, { section: e }, e)), o = ug.value;
	return C("nav", {
		class: "admin-nav",
		"aria-label": O("title"),
		children: [
			C(_, {
				small: !0,
				bare: !0,
				class: "admin-menu",
				icon: rt,
				"aria-expanded": e.value,
				onClick: () => e.value = !e.value,
				children: O("nav.menu")
			}),
			C("ul", { children: [C(t0, {
				to: {},
				isCurrent: !t && !n,
				title: O("page.home")
			}), C(t0, {
				to: { page: "versions" },
				isCurrent: n === "versions",
				title: O("page.versions"),
				note: H.value || ""
			})] }),
			C("h2", { children: O("nav.center") }),
			C("ul", { children: [a(d1.center), C("li", { children: C("a", {
				href: dt("responses"),
				children: O("nav.responses")
			}) })] }),
			C("h2", { children: O("nav.connections") }),
			C("ul", { children: [C(t0, {
				to: { page: "integrations" },
				isCurrent: n === "integrations",
				title: O("page.integrations"),
				note: o > 0 && C("b", {
					class: "failing",
					children: O("health.count", { count: o })
				})
			}), a(d1.connections)] }),
			C("h2", { children: O("nav.data") }),
			C("ul", { children: [rd.map(({ name: e, title: t }) => C(t0, {
				to: { page: e },
				isCurrent: n === e,
				title: O(t)
			}, e)), a(d1.data)] }),
			C("h2", { children: O("nav.more") }),
			C("ul", { children: a(i) })
		]
	});
}
function t0({ to: e, isCurrent: t, title: n, note: r, children: i }) {
	return C("li", { children: [C(A, {
		to: e,
		"aria-current": t ? "page" : void 0,
		children: [
			C("span", {
				class: "cut",
				children: n
			}),
			" ",
			C("span", {
				class: "soft",
				children: r
			})
		]
	}), i] });
}
function n0({ section: e }) {
	let t = G().entries.value.filter((t) => t.section === e), n = ct.value.section === e ? ct.value.name ?? "" : void 0, r = t.filter(({ name: e }) => e), i = ca(e) ? t[0] && s1(t[0]) : da(e) || "", a = n !== void 0 && !r.some(({ name: e }) => e === n);
	return C(t0, {
		to: { section: e },
		isCurrent: a,
		title: K(e),
		note: i,
		children: r.length > 0 && C("ul", { children: r.map((t) => C(t0, {
			to: {
				section: e,
				name: t.name
			},
			isCurrent: n === t.name,
			title: t.name,
			note: s1(t)
		}, t.name)) })
	});
}
// src/admin/shell/RetentionBanner.tsx
var r0 = 15e3, i0 = 3;
function a0() {
	let e = cr(() => d("GET /v1/admin/retention", {}), r0, H.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : C("section", {
		class: "admin-banner",
		"aria-label": O("retention.title"),
		children: [
			e?.paused && C("p", { children: [
				O("retention.paused"),
				" ",
				C(A, {
					to: { page: "privacy" },
					children: O("page.privacy")
				})
			] }),
			t.slice(0, i0).map(({ kind: e, service: t, keep: n, effective_at: r }) => C("p", { children: [
				O(`retention.${e}`, {
					service: t ?? "",
					keep: q({ "x-kind": "duration" }, n),
					time: tt(r)
				}),
				" ",
				C(A, {
					to: t ? {
						section: "service",
						name: t
					} : { section: "privacy" },
					children: O("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > i0 && C(A, {
				to: { page: "privacy" },
				children: O("words.more", { count: t.length - i0 })
			})
		]
	});
}
function o0({ who: e }) {
	let n = t(() => new et(e, {
		store: new ln("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), r = t(() => new lo(e.agent), []);
	w(() => (n.start(), () => n.stop()), []), w(() => oe.value ? (na.load(), V.load(), sr(V, ta)) : void 0, [oe.value]);
	let i = oe.value && V.problem.value?.status !== 403;
	return C(uo.Provider, {
		value: r,
		children: C(nt, {
			page: "admin",
			socket: n,
			status: i && C(s0, {}),
			children: i && V.data.value && na.data.value ? C(c0, {}) : C("main", {
				class: "admin denied",
				children: C(k, {
					title: O("title"),
					children: i ? C(X, {
						resource: V.data.value ? na : V,
						children: () => null
					}) : C(D, {
						kind: "error",
						children: O("notAdmin")
					})
				})
			})
		})
	});
}
function s0() {
	let e = G().entries.value.length;
	return V.data.value ? C(u, { children: [e > 0 && C("button", {
		type: "button",
		class: "keys admin-pending",
		onClick: () => {
			document.getElementById("change") || or({}), requestAnimationFrame(() => document.getElementById("change")?.focus());
		},
		children: O("status.pending", { count: e })
	}), C("span", {
		class: "cut",
		children: [O("status.version", { version: H.value }), U.value && ` · ${O("status.readOnly")}`]
	})] }) : null;
}
function c0() {
	let e = G();
	return w(() => e.start(), []), w(() => void $.load(), [H.value]), w(() => sr($, cg), []), C("main", {
		class: "admin",
		children: [
			C(e0, {}),
			C("div", {
				class: "admin-page",
				children: [ia.value >= 3 && C(a0, {}), C("div", {
					class: "admin-work",
					children: [C(l0, {}), !ct.value.page && C(ll, {})]
				})]
			}),
			C(dl, {})
		]
	});
}
function l0() {
	let { page: e, version: t, section: n, name: r = "" } = ct.value, i = G().generation.value, a = rd.find((t) => t.name === e);
	return a ? C(u1, { page: a }, e) : e === "integrations" ? C(dg, {}) : e === "versions" ? t ? C(td, { version: Number(t) }, t) : C(ed, {}) : !n || !sa(n)["x-kind"] ? C(t1, {}) : !r && !ca(n) ? C(c1, { section: n }, n) : C(l_, {
		section: n,
		name: ca(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var u0 = document.getElementById("page");
await p(navigator.languages, an), u0 && ae(C(
	// src/admin/shell/Console.tsx
	function() {
		let e = le.value;
		return e ? C(o0, { who: e }, e.agent) : C(rn, {});
	},
	{}
), u0);
