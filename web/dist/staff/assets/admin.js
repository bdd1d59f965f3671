const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { $ as e, $n as t, B as n, C as r, Cn as i, Dn as a, E as o, En as s, Gn as c, Hn as l, It as u, Jn as d, Kn as f, Ln as p, Mn as m, Nt as h, Pn as g, Q as ee, Rn as _, S as v, St as te, T as ne, Un as y, Wn as re, Xn as ie, Y as ae, Yn as b, Zn as oe, _n as se, a as ce, an as le, at as ue, b as de, bn as et, bt as tt, c as nt, cn as rt, d as it, dn as at, er as x, et as ot, ft as st, gn as ct, hn as lt, i as ut, in as dt, it as en, jt as tn, l as nn, ln as rn, nn as an, nr as on, nt as sn, o as cn, ot as ln, pn as un, pt as dn, rr as er, tn as S, tr, w as nr, yn as rr, z as C, zn as w } from "./shared.js";
import { a as ir, i as ar, n as T, o as or, r as E, t as D } from "./Sheet.js";
import { n as sr, t as O } from "./Link.js";
// src/admin/parts/poll.ts
function cr(e, t) {
	let n = !1, r = setInterval(async () => {
		n || document.hidden || (n = !0, await e.load(), n = !1);
	}, t);
	return () => {
		clearInterval(r), e.cancel();
	};
}
function lr(e, n, i = null) {
	let a = r(e, "", i);
	return t(() => cr(a, n), [a]), a;
}
// src/admin/model/values.ts
var k = (e) => typeof e == "object" && !Array.isArray(e), ur = (e) => k(e) ? e : {}, A = (e) => e === void 0 ? [] : Array.isArray(e) ? e : [e], dr = (e) => /^\s*(true|yes)\s*$/i.test(String(e)), ei = (e) => typeof e == "string" && e.startsWith("(hidden"), ti = (e) => typeof e == "string" && e.startsWith("file:"), j = (e, t) => k(e) && Object.hasOwn(e, t) ? e[t] : void 0, M = (e, t) => t.reduce(j, e);
function N(e, t, n) {
	let r = {
		...ur(e),
		[t]: n ?? ""
	};
	return n === void 0 && delete r[t], r;
}
function ni(e, t, n) {
	let [r, ...i] = t;
	return r === void 0 ? n : n === void 0 && M(e, t) === void 0 ? e : N(e, r, ni(j(e, r), i, n));
}
var ri = (e) => Object.keys(e).length === 0;
function P(e, t) {
	return Array.isArray(e) && Array.isArray(t) ? e.length === t.length && e.every((e, n) => P(e, t[n])) : !k(e) || !k(t) ? e === t : Object.keys({
		...e,
		...t
	}).every((n) => P(j(e, n), j(t, n)));
}
function ii(e, t, n = []) {
	return P(e, t) ? [] : k(t) && (k(e) || e === void 0 && !ri(t)) ? Object.keys({
		...ur(e),
		...t
	}).flatMap((r) => ii(j(e, r), j(t, r), [...n, r])) : [n];
}
var F = (e) => e.map((e) => /^[\w-]+$/.test(e) ? e : JSON.stringify(e)).join("."), ai = (e, t) => `${e}.`.startsWith(`${t}.`) || `${t}.`.startsWith(`${e}.`);
// src/admin/model/schema.ts
function I(e) {
	return e["x-kind"] === "list" ? e.anyOf?.[1] ?? {} : e.items ?? (e.additionalProperties || e);
}
var oi = (e) => e?.anyOf?.[0]?.enum ?? [], L = (e) => !!(e["x-secret"] ?? I(e)["x-secret"]);
function si(e, t) {
	let n = e["x-tag"];
	if (!n) return;
	let r = String(j(t, n) ?? "").trim().toLowerCase();
	return e.anyOf?.find(({ title: e }) => e === r) ?? e.anyOf?.[0];
}
var ci = (e) => e["x-kind"] ? [e] : (e.anyOf ?? []).flatMap(ci);
function li(e, t, n) {
	let r = ci(e.properties?.[t] ?? {}), i = (e.anyOf ?? []).filter((e) => e["x-order"]?.includes(t)), a = n ? i.indexOf(n) - (i.length - r.length) : 0;
	return r[Math.max(0, a)] ?? {};
}
function ui(e, t) {
	let n = si(e, t);
	return [e, ...n ? [n] : []].flatMap((t) => (t["x-order"] ?? []).map((r) => ({
		name: r,
		schema: li(e, r, n),
		required: t.required?.includes(r) ?? !1,
		ofVariant: t === n
	})));
}
function R(e, t) {
	return t.reduce((e, t) => e.properties ? li(e, t) : I(e), e);
}
function di(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function ea(e, t, n) {
	return L(e) ? A(t).some(n) : Array.isArray(t) ? t.some((t) => ea(I(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => ea(R(e, [t]), r, n));
}
// src/admin/model/center.ts
var ta = 5e3, z = 6e4, B = new de(() => S("GET /v1/admin/config", { timeoutMs: z })), na = new de(async () => await S("GET /v1/admin/config/schema", {})), ra = c(0), V = y(() => Math.max(ra.value, B.data.value?.version ?? 0)), H = y(() => B.data.value?.mode === "read-only"), U = y(() => B.data.value?.level ?? 0);
function ia(e) {
	ra.value = Math.max(ra.peek(), e), B.load();
}
var aa = (e) => e.catch((e) => {
	throw e instanceof rn && e.status === 412 && ia(e.details.version), e;
}), oa = (e) => na.data.value?.properties?.[e] ?? {}, sa = (e) => oa(e)["x-kind"] === "table", W = (e) => I(oa(e)), ca = (e, t = {}) => S("GET /v1/admin/config/{section}", {
	path: { section: e },
	query: t,
	timeoutMs: z
});
async function la({ section: e, name: t }) {
	if (!t) {
		let { version: n, entries: r } = await ca(e);
		return {
			section: e,
			name: t,
			version: n,
			base: r[0]?.values
		};
	}
	let n = V.peek();
	try {
		let n = await S("GET /v1/admin/config/{section}/{name}", {
			path: {
				section: e,
				name: t
			},
			timeoutMs: z
		}), r = e === "flow" ? { toml: n.toml } : n.values;
		return {
			section: e,
			name: t,
			version: n.version,
			base: r,
			graph: n.graph
		};
	} catch (r) {
		if (r instanceof rn && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
var ua = (e) => B.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, G = (e, t) => e.section === t.section && e.name === t.name, da = ({ base: e, values: t }) => t ? ii(e ?? {}, t) : [];
function eo(e) {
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
	for (let n of da(e)) {
		let [e, r] = [F(n), M(i, n)];
		r === void 0 ? o.unset = [...o.unset ?? [], e] : t === "agent" && e === "password_hash" ? o.password = String(r) : o.set = {
			...o.set,
			[e]: r
		};
	}
	return o;
}
function to(e, t) {
	return {
		...e,
		values: ni(e.values, t, M(e.base, t))
	};
}
function no(e, t) {
	let n = (e) => e !== void 0 && !k(e), r = t.findIndex((r, i) => n(M(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function ro(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base) {
		let i = !P(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [F(e), e]));
	for (let r of da(e)) {
		let o = no(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => M(e, o));
		!n.some((e) => ai(e, F(o))) && P(s, c) || P(c, l) || a.set(F(o), o), i = ni(i, o, l);
	}
	return {
		...r,
		values: ur(i),
		conflicts: [...a.values()]
	};
}
function io(e, t) {
	let n = (e) => !ei(e) && !ti(e);
	return da(e).filter((r) => {
		let i = M(e.values, r);
		return F(r) === "password_hash" ? i !== void 0 : ea(R(t, r), i, n);
	}).reduce(to, e);
}
// src/admin/model/draft.ts
var ao = 300, oo = (e) => e instanceof rn && e.status === 412, so = class {
	constructor(e) {
		this.entries = c([]), this.note = c(""), this.lostSecrets = c(!1), this.intervening = c(null), this.applying = c("no"), this.applyProblem = c(null), this.applied = c(null), this.generation = c(0), this.check = c(null), this.base = y(() => Math.min(...this.entries.value.map(({ version: e }) => e))), this.edits = y(() => this.entries.value.map(eo)), this.input = y(() => JSON.stringify([
			this.base.value,
			V.value,
			this.edits.value
		])), this.isChecked = y(() => this.check.value?.input === this.input.value), this.hasConflicts = y(() => this.entries.value.some(({ conflicts: e }) => e.length > 0)), this.newKeys = new Map(), this.isChecking = !1, this.isStopped = !1, this.store = new rt("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = re(() => {
			let e = this.entries.value.map((e) => io(e, W(e.section))), t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !P(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = re(() => {
			if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
			let e = setTimeout(() => void this.validate(), ao);
			return () => clearTimeout(e);
		});
		return () => {
			this.isStopped = !0, e(), t();
		};
	}
	find(e) {
		return this.entries.value.find((t) => G(t, e));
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
		n && this.replace(to(n, t));
	}
	keep(e, t) {
		let n = this.find(e);
		n && this.replace({
			...n,
			conflicts: n.conflicts.filter((e) => e !== t)
		});
	}
	discard() {
		l(() => {
			this.setEntries([]), this.note.value = "", this.lostSecrets.value = !1;
		});
	}
	async generateKey() {
		let { key: e, key_sha256: t } = await S("POST /v1/admin/keys/generate", {});
		return this.newKeys.set(t, e), t;
	}
	async apply() {
		if (this.applying.peek() !== "no") return;
		this.applying.value = "sending", this.applyProblem.value = null;
		let e = {
			"If-Match": String(this.base.peek()),
			"Idempotency-Key": lt()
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
			let r = await at(() => S("POST /v1/admin/config/changes", {
				header: e,
				body: t,
				timeoutMs: z
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), l(() => {
				this.discard(), this.applied.value = {
					outcome: r,
					keys: n
				}, this.generation.value += 1, ia(r.version);
			});
		} catch (e) {
			if (!(e instanceof rn)) throw e;
			this.check.value = null, this.applyProblem.value = e;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => G(t, e));
		l(() => {
			this.setEntries(n ? t.map((t) => G(t, e) ? e : t) : [...t, e]), this.applied.value = null, this.applyProblem.value = null;
		});
	}
	setEntries(e) {
		let t = ({ base: e, values: t }, n) => !P(M(e, n), M(t, n));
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
				} : await ct(un(t));
			} catch (r) {
				let i = r instanceof rn ? r : new rn(0);
				i.retryable ? await ct(Math.max(i.retryAfterMs, un(t))) : this.check.value = {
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
			return await S("POST /v1/admin/config/changes", {
				query: { dry_run: !0 },
				header: { "If-Match": String(e) },
				body: { edits: this.edits.peek() },
				timeoutMs: z
			});
		} catch (t) {
			if (!oo(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		ia(e);
		let i = await Promise.all(this.entries.peek().map(la)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => G(e, r)), o = [...n, ...t].filter((e) => e.secret && G(e, r)).map(({ key: e = "" }) => e);
			return a ? ro(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		l(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, co = on(null);
function K() {
	let e = d(co);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/model/amounts.ts
var lo = [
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
], uo = [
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
], es = (e) => e === "size" ? uo : lo;
function ts(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function ns(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && ts(Math.round(i), a, t);
}
function rs(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = ts(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function is(e, ...t) {
	let n = t.find((e) => Object.hasOwn(or, e));
	return n ? ar(n) : se(e);
}
var q = (e) => is(e, `[${e}]`), as = (e) => is(e, `[${e}.]`, `[${e}]`), os = ({ section: e, name: t }) => `${as(e)} ${t}`.trim();
function ss(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return is(n, `${r}.${n}`, n);
}
function cs(e, t) {
	let n = (n) => R(W(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? ss(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var ls = (e) => is(e, `=${e}`), us = (e, t) => new Intl.NumberFormat(p.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), ds = 160;
function J(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? E("value.unset") : J(e, e.default);
	if (Array.isArray(t)) return t.map((t) => J(I(e), t)).join(", ") || E("value.none");
	if (k(t)) {
		let n = Object.entries(t).map(([t, n]) => `${t && `${t}: `}${J(R(e, [t]), n)}`);
		return n.length > 0 ? `(${n.join(", ")})` : E("value.none");
	}
	if (L(e) && !ti(t)) return E("value.secret");
	if (n === "boolean") return E(dr(t) ? "value.yes" : "value.no");
	if (n === "choice") return ls(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && ns(t, es(n));
	if (r) return us(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let i = String(t);
	return i.length > ds ? `${i.slice(0, ds)}…` : i;
}
function Y(e) {
	return e.code === "config_read_only" ? E("readOnly") : e.code === "version_conflict" ? E("change.stale") : e.code === "level_too_low" ? E("level.low") : e.status === 401 ? et("refused.signedOut") : e.code ? e.detail ?? e.title ?? nr(e) : E("unreachable");
}
// src/admin/parts/Copy.tsx
function ec({ text: e, label: t }) {
	let n = w(null);
	if (!navigator.clipboard) return null;
	let r = async () => {
		let t = await navigator.clipboard.writeText(e).then(() => !0, () => !1);
		n.value = {
			text: e,
			succeeded: t
		};
	}, i = n.value?.text === e ? n.value : null;
	return u(C, {
		small: !0,
		icon: i?.succeeded ? ae : ot,
		title: t,
		onClick: () => void r(),
		children: u("span", {
			"aria-live": "polite",
			children: E(i ? i.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function tc({ text: e, label: t }) {
	return u("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [u("code", {
			class: "grow",
			children: e
		}), u(ec, {
			text: e,
			label: t
		})]
	});
}
// src/admin/parts/Prose.tsx
function X({ text: e, lang: t = "en" }) {
	let n = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
	return u("span", {
		lang: t,
		children: n.map((e, t) => t % 2 == 1 ? u("code", { children: e }, t) : e)
	});
}
var nc = {
	"agent.password_hash": "help.password",
	"key.key_sha256": "help.key",
	"hours.open": "help.open"
}, rc = (e) => e.replace(/: `\{ [^`]*\}`\.$/, ".").replaceAll("name of the table", "name of the entry");
function ic(e, t) {
	let [n, r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = ir.value;
	if (n === void 0) return i[e];
	let a = nc[`${r}.${n}`];
	return a ? E(a) : i[`${r}.${n}`] ?? i[`*.${n}`];
}
function ac({ section: e, path: t, schema: n }) {
	let r = ic(e, t), i = n["x-description"];
	return u("p", {
		class: "soft",
		children: [
			r ? u(X, {
				text: r,
				lang: document.documentElement.lang
			}) : u(X, { text: rc(n.description ?? "") }),
			" ",
			i && u(X, { text: i })
		]
	});
}
// src/admin/change/Consequences.tsx
var oc = 20;
function sc({ outcome: e, entries: t = [] }) {
	let { errors: n, warnings: r, regained_access: i, retention: a } = e;
	return u(x, { children: [
		u(lc, {
			kind: "error",
			findings: n,
			entries: t
		}),
		e.removes_own_access && u(T, {
			kind: "warning",
			children: E("change.ownAccess")
		}),
		a.map(({ kind: e, service: t = "", keep: n, count: r, capped: i, effective_at: a }) => u(T, {
			kind: "warning",
			children: [
				E(`retention.deletes.${e}`, {
					service: t,
					keep: J({ "x-kind": "duration" }, n),
					time: s(a)
				}),
				" ",
				E(i ? "retention.capped" : "retention.estimate", { count: r })
			]
		}, `${e} ${t}`)),
		i.length > 0 && u(T, {
			kind: "warning",
			children: [E("change.regained", { count: i.length }), u(cc, {
				items: i,
				children: (e) => `${os(e)} (${e.roles.join(", ")})`
			})]
		}),
		u(lc, {
			kind: "warning",
			findings: r,
			entries: t
		})
	] });
}
function cc({ items: e, children: t }) {
	return u("ul", {
		class: "admin-findings",
		children: [e.slice(0, oc).map((e, n) => u("li", { children: t(e) }, n)), e.length > oc && u("li", { children: E("words.more", { count: e.length - oc }) })]
	});
}
function lc({ kind: e, findings: t, entries: n }) {
	if (t.length === 0) return null;
	let r = ({ edit: e = -1, key: t, line: r, path: i }) => {
		let a = n[e];
		if (!a) return u("code", { children: i });
		let { section: o, name: s } = a, c = o === "flow" ? r && E("flow.line", { line: r }) : t && cs(o, t.split("."));
		return u(O, {
			to: s ? {
				section: o,
				name: s
			} : { section: o },
			children: [os(a), c].filter(Boolean).join(" · ")
		});
	};
	return u("div", {
		class: `admin-notice ${e}`,
		children: u(cc, {
			items: t,
			children: (e) => u(x, { children: [
				r(e),
				": ",
				u(X, { text: e.message })
			] })
		})
	});
}
// src/admin/change/Diff.tsx
var uc = 400, dc = {
	same: " ",
	added: "+",
	removed: "-"
}, el = ({ hunks: e }) => e.flatMap(({ old_start: e, new_start: t, lines: n }) => {
	let r = (e) => n.filter(({ kind: t }) => t !== e).length;
	return [`@@ -${e},${r("added")} +${t},${r("removed")} @@`, ...n.map(({ kind: e, text: t }) => dc[e] + t)];
}).join("\n");
function tl({ diff: e }) {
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
	return t.length === 0 ? null : u("figure", {
		class: "admin-diff",
		tabIndex: 0,
		dir: "ltr",
		"aria-label": E("change.diff"),
		children: [t.slice(0, uc).map(({ kind: e, text: t, number: n, isFirst: r }, i) => u("div", {
			class: `${e} ${r ? "first" : ""}`,
			children: [
				u("span", {
					"aria-hidden": "true",
					children: n
				}),
				u("span", { children: dc[e] }),
				u("code", { children: t })
			]
		}, i)), (e.truncated || t.length > uc) && u("figcaption", { children: E("change.truncated") })]
	});
}
// src/admin/change/Words.tsx
var nl = 50;
function rl({ section: e, path: t, from: n, to: r, only: i }) {
	let a = R(W(e), t), o = {
		label: cs(e, t),
		from: J(a, n),
		to: J(a, r)
	};
	if (i === "fact" || L(a) && o.from === o.to) return E("words.replaced", o);
	if (r === void 0 && a.default === void 0) return E("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return E("words.set", o);
	let s = !L(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return E(s ? "words.changedText" : "words.changed", o);
}
function il({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = os({
		section: e,
		name: t
	});
	if (!n) return E(`words.entry.${r}`, { entry: s });
	let c = o ? "fact" : void 0;
	return `${s} · ${rl({
		section: e,
		path: n.split("."),
		from: i,
		to: a,
		only: c
	})}`;
}
function al({ changes: e, count: t = e.length }) {
	return u("ul", {
		class: "admin-words",
		children: [e.slice(0, nl).map((e, t) => u("li", { children: il(e) }, t)), t > nl && u("li", { children: E("words.more", { count: t - nl }) })]
	});
}
// src/admin/change/Panel.tsx
var ol = 400;
function sl() {
	let e = K(), t = e.entries.value, { outcome: n, entries: r } = e.check.value ?? {}, i = e.intervening.value;
	return u("aside", {
		class: "admin-change",
		id: "change",
		tabIndex: -1,
		"aria-labelledby": "change-title",
		children: [
			u("h2", {
				id: "change-title",
				children: E("change.title")
			}),
			e.lostSecrets.value && u(T, {
				kind: "warning",
				children: E("change.lostSecrets")
			}),
			t.length === 0 ? u(cl, { draft: e }) : u(x, { children: [
				t.map((e) => u(ul, { entry: e }, `${e.section} ${e.name}`)),
				i && u(T, { children: [u("p", {
					role: "status",
					children: E("change.intervening", { version: i.version })
				}), u(al, { changes: i.changes })] }),
				n && u(sc, {
					outcome: n,
					entries: r
				}),
				n && u(tl, { diff: n.diff }),
				u(tu, { draft: e })
			] })
		]
	});
}
function cl({ draft: e }) {
	let n = e.applied.value, r = b(null);
	if (t(() => {
		document.activeElement === document.body && r.current?.focus();
	}, [n]), !n || n.outcome.version < V.value) return u("p", {
		class: "soft",
		children: E(H.value ? "readOnly" : "change.none")
	});
	let { version: i, applied: a } = n.outcome;
	return u(x, { children: [u("p", {
		class: "row",
		role: "status",
		tabIndex: -1,
		ref: r,
		children: [u(ae, {}), E(a ? "change.applied" : "change.same", { version: i })]
	}), u(O, {
		to: {
			page: "versions",
			version: String(i)
		},
		children: E("change.review")
	})] });
}
function ll() {
	let e = K(), t = e.applied.value;
	return t?.keys.length ? u(o, {
		title: E("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [u("p", { children: E("key.once") }), t.keys.map(({ name: e, key: t }) => u("div", {
			class: "labelled",
			children: [u("b", { children: e }), u(tc, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ul({ entry: t }) {
	let n = K(), { section: r, name: i, base: a, values: o, conflicts: s } = t, c = os(t), l = (e) => r === "flow" ? E("words.steps") : rl({
		section: r,
		path: e,
		from: M(a, e),
		to: M(o, e),
		only: a ? void 0 : "new"
	});
	return u("div", {
		class: "entry",
		children: [
			u("div", {
				class: "row",
				children: [u("h3", {
					class: "grow",
					children: u(O, {
						to: i ? {
							section: r,
							name: i
						} : { section: r },
						children: E(`words.entry.${o ? a ? "changed" : "added" : "removed"}`, { entry: c })
					})
				}), u(C, {
					bare: !0,
					small: !0,
					icon: e,
					iconLabel: E("change.undo", { entry: c }),
					onClick: () => n.revert(t, [])
				})]
			}),
			u("ul", {
				class: "admin-words",
				children: da(t).map((e) => u("li", { children: l(e) }, F(e)))
			}),
			s.map((e) => u(dl, {
				entry: t,
				path: e
			}, F(e)))
		]
	});
}
function dl({ entry: e, path: t }) {
	let n = K(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = R(W(r), t), c = (e, n) => o ? `${E(e)}: ${J(s, M(n, t))}` : E(e), l = o ? cs(r, t) : os(e);
	return u(T, {
		kind: "error",
		children: [
			u("p", { children: E(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && u("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": E("conflict.theirText"),
				value: String(i.toml)
			}),
			u("div", {
				class: "choices-of-conflict",
				children: [u(C, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), u(C, {
					small: !0,
					onClick: () => n.revert(e, t),
					children: c("conflict.theirs", i)
				})]
			})
		]
	});
}
function eu(e) {
	let { outcome: t, problem: n } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: ee,
		text: E(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: ee,
		text: E("change.checking")
	};
	if (n) return {
		Icon: h,
		text: Y(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: h,
		text: E("change.conflicts")
	};
	let r = t?.errors.length ?? 0, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: h,
		text: E("change.errors", { count: r })
	} : {
		Icon: ae,
		text: i > 0 ? E("change.warnings", { count: i }) : E("change.valid"),
		isValid: !0
	};
}
function tu({ draft: e }) {
	let { Icon: t, text: n, isValid: r } = eu(e), i = w(!1), a = e.check.value?.outcome?.diff, o = e.applyProblem.value;
	return u("form", {
		onSubmit: (t) => {
			t.preventDefault(), r && !H.value && e.apply();
		},
		children: [
			u("p", {
				class: "verdict soft",
				role: "status",
				children: [u(t, { size: "small" }), n]
			}),
			H.value ? u(T, { children: E("readOnly") }) : u(nu, { note: e.note }),
			u(ne, { text: o ? Y(o.details) : "" }),
			u("div", {
				class: "row wrap",
				children: [H.value ? a && r && u(ec, {
					text: el(a),
					label: E("change.diff")
				}) : u(C, {
					type: "submit",
					primary: !0,
					disabled: !r,
					children: E("change.apply", { version: V.value + 1 })
				}), u(C, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						i.value && e.discard(), i.value = !0;
					},
					onBlur: () => i.value = !1,
					children: E(i.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function nu({ note: e }) {
	return U.value < 3 ? null : u("label", {
		class: "labelled",
		children: [u("span", {
			class: "soft small-text",
			children: E("change.note")
		}), u("input", {
			class: "field",
			dir: "auto",
			maxLength: ol,
			value: e.value,
			onInput: ({ currentTarget: t }) => e.value = t.value
		})]
	});
}
// src/admin/parts/Loaded.tsx
function Z({ resource: e, children: t }) {
	let [n, r] = [e.data.value, e.problem.value];
	return r ? u(T, {
		kind: "error",
		children: Y(r.details)
	}) : n === null ? u("p", {
		class: "soft",
		children: E("loading")
	}) : t(n);
}
// src/admin/parts/Pager.tsx
function ru() {
	let e = w([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function iu({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : u("div", {
		class: "row",
		children: [
			u(C, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: E("list.previous")
			}),
			u("span", {
				class: "soft",
				role: "status",
				children: E("list.page", { page: e.value.length + 1 })
			}),
			u(C, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => {
					t && t !== e.value.at(-1) && (e.value = [...e.value, t]);
				},
				children: E("list.next")
			})
		]
	});
}
// src/admin/change/Restore.tsx
function au({ kind: e, version: t, onClose: n }) {
	let i = w(t).peek(), a = `POST /v1/admin/config/${e}`, s = V.value, c = {
		header: { "If-Match": String(s) },
		timeoutMs: z
	}, l = r(() => aa(S(a, {
		...c,
		query: { dry_run: !0 },
		body: { version: i }
	})), String(s)), d = w(""), { busy: f, error: p, run: m } = v(Y), h = l.data.value, g = async () => {
		let e = {
			...c.header,
			"Idempotency-Key": lt()
		}, t = {
			version: i,
			note: d.value.trim() || void 0
		}, r = await aa(le(a, {
			...c,
			header: e,
			body: t
		}));
		ia(r.version), n(), sr({
			page: "versions",
			version: String(r.version)
		});
	};
	return u(o, {
		title: E(`restore.${e}`, { version: i }),
		action: H.value ? void 0 : E("change.apply", { version: s + 1 }),
		disabled: f.value || !h || h.errors.length > 0 || h.version === s,
		error: p.value,
		onSubmit: () => void m(g),
		onClose: n,
		children: [
			e === "rollback" && u("p", {
				class: "soft",
				children: E("restore.explain")
			}),
			u(Z, {
				resource: l,
				children: (e) => u(x, { children: [
					e.version === s && !e.errors.length && u("p", { children: E("change.same", { version: s }) }),
					u(al, {
						changes: e.changes,
						count: e.change_count
					}),
					u(tl, { diff: e.diff }),
					u(sc, { outcome: e })
				] })
			}),
			H.value ? u(T, { children: E("readOnly") }) : u(nu, { note: d })
		]
	});
}
// src/admin/change/Versions.tsx
var ou = (e) => S("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: z
}), su = [
	"seed",
	"apply",
	"console",
	"import",
	"rollback",
	"reapply"
];
function cu(e) {
	let t = su.find((t) => t === e);
	return t ? E(`source.${t}`) : e;
}
var lu = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${as("key")} `);
function uu() {
	let e = ru(), { cursor: t } = e, n = r(() => S("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", V.value);
	return u(D, {
		title: E("page.versions"),
		children: [u(Z, {
			resource: n,
			children: ({ versions: e }) => u("table", {
				class: "admin-table",
				children: [u("thead", { children: u("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => u("th", { children: E(`versions.${e}`) }, e)) }) }), u("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: a }) => u("tr", { children: [
					u("td", { children: [
						u(O, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: E("versions.number", { version: e })
						}),
						" ",
						e === V.value && u("span", {
							class: "chip",
							children: E("versions.active")
						})
					] }),
					u("td", { children: t && i(t) }),
					u("td", { children: lu(n) }),
					u("td", { children: cu(r) }),
					u("td", {
						dir: "auto",
						children: a
					})
				] }, e)) })]
			})
		}), u(iu, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function du({ version: e }) {
	let t = r(() => ou(e), String(e)), n = w(!1), i = e === V.value, a = i ? e - 1 : e, o = t.data.value && a > 0 && u(C, {
		small: !0,
		icon: st,
		onClick: () => n.value = !0,
		children: E("restore.rollback", { version: a })
	});
	return u(D, {
		title: E("versions.number", { version: e }),
		parent: u(O, {
			to: { page: "versions" },
			children: E("page.versions")
		}),
		actions: o,
		children: [u(Z, {
			resource: t,
			children: (e) => u(x, { children: [
				u("p", {
					class: "soft",
					children: [
						i && E("versions.active"),
						e.time && s(e.time),
						lu(e.author),
						cu(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && u("p", {
					dir: "auto",
					children: e.note
				}),
				u(ed, { detail: e }),
				u(al, {
					changes: e.changes,
					count: e.change_count
				}),
				u(tl, { diff: e.diff })
			] })
		}), n.value && u(au, {
			kind: "rollback",
			version: a,
			onClose: () => n.value = !1
		})]
	});
}
function ed({ detail: { version: e, overwritten: t } }) {
	let n = w(!1);
	return t?.changes.length ? u(T, {
		kind: "warning",
		children: [u("div", {
			class: "admin-rows",
			children: [
				u("p", { children: E("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				u(al, {
					changes: t.changes,
					count: t.change_count
				}),
				u(C, {
					small: !0,
					onClick: () => n.value = !0,
					children: E("restore.reapply")
				})
			]
		}), n.value && u(au, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
// src/admin/pages.ts
var td = [
	{
		name: "import",
		title: "page.import",
		load: () => g(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => g(() => import("./audit-AuditPage.js"), __vite__mapDeps([6,1,2,3,7,4,8]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => g(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([9,1,2,3,10,4,11]), import.meta.url)
	}
], nd = on({
	section: "",
	isNew: !1,
	errors: [],
	warnings: []
});
function rd(e, t, n) {
	let r = t.join(".");
	return e.filter(({ key: e = "" }) => {
		let t = e === "password" && r === "password_hash" ? r : e.replaceAll("\"", "");
		return t === r || n && t.startsWith(`${r}.`);
	});
}
// src/admin/form/Collections.tsx
var id = (e, t) => e.includes(t) ? e.filter((e) => e !== t) : [...e, t];
function Q({ schema: e, base: t, onChange: n }, r) {
	let i = di(e);
	P(r, A(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function ad({ checked: e, onToggle: t, children: n }) {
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
function od({ label: t, onRemove: n }) {
	return u(C, {
		bare: !0,
		small: !0,
		icon: e,
		iconLabel: E("form.removeLabel", { label: t }),
		onClick: ({ currentTarget: e }) => {
			let t = e.closest(".admin-field");
			n(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...t?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function sd(e) {
	let { schema: t, path: n, value: r } = e, i = A(r ?? di(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return u("div", {
		class: "admin-checks",
		children: oi(I(t)).map((t) => u(ad, {
			checked: i.includes(t),
			onToggle: () => Q(e, id(i, t)),
			children: ls(t) + a(t)
		}, t))
	});
}
function cd(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = A(r ?? di(t)), o = w(a), s = (e) => e.filter((e) => e !== ""), c = P(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, Q(e, s(t));
	};
	return u("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => u("div", {
			class: "row",
			children: [u(sm, {
				schema: I(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": E("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && u(od, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function ld({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = I(e), s = o["x-kind"] === "table", c = w(""), l = c.value.trim(), d = (e, t) => {
		let i = N(n, e, t);
		a(ri(i) && !P(r, {}) ? void 0 : i);
	}, f = l !== "" && j(n, l) === void 0, p = () => {
		f && (d(l, s ? {} : ""), c.value = "");
	};
	return u("div", {
		class: "admin-rows",
		children: [Object.entries(ur(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: j(r, e)
			};
			return s ? u(dd, {
				title: e,
				onRemove: () => d(e, void 0),
				children: u(eh, {
					...i,
					onChange: (t) => d(e, t)
				})
			}, e) : u("div", {
				class: "row",
				children: [
					u("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					u(sm, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => d(e, t ?? "")
					}),
					u(od, {
						label: e,
						onRemove: () => d(e, void 0)
					})
				]
			}, e);
		}), u("div", {
			class: "row",
			children: [u("input", {
				class: "field",
				dir: "auto",
				"aria-label": E("form.newName", { label: i }),
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && p()
			}), u(C, {
				icon: tt,
				"aria-label": E("form.addTo", { label: i }),
				onClick: p,
				children: E("form.add")
			})]
		})]
	});
}
function ud(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = A(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return u("div", {
		class: "admin-rows",
		children: [o.map((r, c) => u(dd, {
			title: E("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => Q(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => Q(e, s(c)) : void 0,
			children: u(eh, {
				schema: I(t),
				path: [...n, String(c + 1)],
				value: r,
				base: A(i)[c],
				onChange: (t) => Q(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && u(C, {
			icon: tt,
			"aria-label": E("form.addTo", { label: a }),
			onClick: () => Q(e, [...o, {}]),
			children: E("form.add")
		})]
	});
}
function dd({ title: e, onRemove: t, onMoveUp: n, children: r }) {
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
				n && u(C, {
					bare: !0,
					small: !0,
					icon: tn,
					iconLabel: E("form.moveUp", { label: e }),
					onClick: n
				}),
				u(od, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function ef({ schema: e, value: t, label: n, input: r, onChange: i }) {
	let o = k(t) ? t : N({}, "", t), s = w([]), c = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), l = (e, t) => {
		let n = N(o, e, t || void 0);
		i(Object.keys(n).some(Boolean) ? n : n[""]);
	}, d = (e, t) => u("textarea", {
		...t,
		class: "field",
		rows: 2,
		dir: "auto",
		value: String(j(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = c, l(e, t.value);
		}
	});
	return u("div", {
		class: "admin-rows",
		children: [
			d("", {
				...r,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			c.map((e) => u("div", {
				class: "row",
				children: [u("span", {
					class: "map-key",
					children: a(e)
				}), d(e, {
					lang: e,
					"aria-label": E("form.translation", {
						label: n,
						language: a(e)
					})
				})]
			}, e)),
			u("select", {
				class: "field fit quiet",
				"aria-label": E("form.translateLabel", { label: n }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...c, e.value],
				children: [u("option", {
					value: "",
					children: E("form.translate")
				}), m.filter((e) => !c.includes(e)).map((e) => u("option", {
					value: e,
					children: a(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var tf = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], nf = `(${tf.join("|")})`, rf = RegExp(`^${nf}(?:-${nf})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function af(e) {
	let t = tf.map(() => []);
	for (let n of e) {
		let e = rf.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = tf.indexOf(r), c = (tf.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function of(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${tf[n]}${i > n ? `-${tf[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var sf = {
	from: "09:00",
	to: "17:00"
}, cf = (e) => new Intl.DateTimeFormat(p.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function lf(e) {
	let t = af(A(e.value).map(String)), n = f(() => t !== void 0, []);
	if (!t || !n) return u(cd, { ...e });
	let r = (t) => Q(e, of(t));
	return u("div", {
		class: "admin-week",
		children: [t.map((e, n) => u(uf, {
			name: cf(n),
			ranges: e,
			onChange: (e) => r(t.with(n, e))
		}, n)), u("div", {
			class: "row wrap",
			children: [u(C, {
				small: !0,
				icon: ot,
				onClick: () => r(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: E("hours.copy")
			}), u(C, {
				small: !0,
				onClick: () => r(t.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: E("hours.always")
			})]
		})]
	});
}
function uf({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => u("input", {
		type: "time",
		class: "field fit",
		"aria-label": E(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return u("div", {
		class: "day",
		children: [u(ad, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [sf]),
			children: e
		}), u("div", {
			class: "admin-rows",
			children: [t.length === 0 && u("span", {
				class: "soft closed",
				children: E("hours.closed")
			}), t.map((a, o) => u("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? u(C, {
						bare: !0,
						small: !0,
						icon: tt,
						iconLabel: E("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : u(od, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && u("span", {
						class: "soft small-text",
						children: E(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function df(e) {
	let t = A(e.value).map(String), n = w(""), r = () => {
		n.value && Q(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return u("div", {
		class: "admin-rows",
		children: [u("ul", {
			class: "admin-checks",
			children: t.map((n) => u("li", {
				class: "chip",
				children: [n, u(od, {
					label: n,
					onRemove: () => Q(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), u("div", {
			class: "row",
			children: [u("input", {
				type: "date",
				class: "field fit",
				"aria-label": E("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), u(C, {
				icon: tt,
				"aria-label": E("form.addTo", { label: e.label }),
				onClick: r,
				children: E("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var ep = 200;
function tp({ label: e, onSearch: n }) {
	let r = b(void 0);
	return t(() => () => clearTimeout(r.current), []), u("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(r.current), r.current = setTimeout(() => n(e.trim()), ep);
		}
	});
}
// src/admin/form/References.tsx
var np = 20, rp = [
	1,
	2,
	3,
	4,
	5
];
function ip(e, t) {
	let n = t?.title ?? t?.nick;
	return {
		name: e,
		label: n === void 0 ? e : it(String(n)) === e ? String(n) : `${n} (${e})`
	};
}
function ap(e, t, n) {
	let i = K(), a = w(""), o = r(() => ca(e, {
		q: a.peek(),
		limit: np
	}), e, `${V} ${a}`), s = f(() => t, []), { entries: c = [], built_in: l = [], total: d = 0 } = o.data.value ?? {}, p = i.entries.value.filter((t) => t.section === e), m = [
		...l.map((e) => ip(e)),
		...c.map(({ name: e, values: t }) => ip(e, t)),
		...p.map(({ name: e, values: t }) => ip(e, t))
	].filter(({ name: e }) => !p.some((t) => t.name === e && !t.values)), h = new Map(m.map((e) => [e.name, e])), g = [...new Set([
		...s,
		...h.keys(),
		...t
	])].map((e) => h.get(e) ?? ip(e));
	return {
		options: g,
		search: u(x, { children: [
			(d > np || a.value) && u(x, { children: [u(tp, {
				label: E("reference.search", { label: n }),
				onSearch: (e) => a.value = e
			}), u("span", {
				class: "soft small-text",
				role: "status",
				children: E("reference.found", {
					shown: c.length,
					count: d
				})
			})] }),
			o.data.value && g.length === 0 && !a.value && u("p", {
				class: "soft",
				children: [
					E("reference.none"),
					" ",
					u(O, {
						to: { section: e },
						children: q(e)
					})
				]
			}),
			u(ne, { text: o.problem.value ? Y(o.problem.value.details) : "" })
		] })
	};
}
function op({ schema: e, value: t, label: n, required: r, input: i, onChange: a }) {
	let { options: o, search: s } = ap(e["x-section"] ?? "", A(t).map(String), n);
	return u("div", {
		class: "admin-rows",
		children: [u("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [u("option", {
				value: "",
				children: E(r ? "form.choose" : "form.none")
			}), o.map(({ name: e, label: t }) => u("option", {
				value: e,
				children: t
			}, e))]
		}), s]
	});
}
function sp(e) {
	let { schema: t, value: n, label: r } = e, i = A(n ?? di(t)).map(String), { options: a, search: o } = ap(I(t)["x-section"] ?? "", i, r);
	return u("div", {
		class: "admin-rows",
		children: [o, u("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => u(ad, {
				checked: i.includes(t),
				onToggle: () => Q(e, id(i, t)),
				children: n
			}, t))
		})]
	});
}
function cp({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = ap("skill", Object.keys(ur(e)), n), o = (n, i) => {
		let a = N(e, n, i);
		r(ri(a) && !P(t, {}) ? void 0 : a);
	};
	return u("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = j(e, t);
			return u("div", {
				class: "row skill",
				children: [u(ad, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && u("select", {
					class: "field fit",
					"aria-label": E("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: rp.map((e) => u("option", {
						value: e,
						children: E("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var lp = [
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
function up({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let o = oe(), s = e["x-kind"] === "integer", c = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? lp : [], l = {
		...i,
		class: `field ${s ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(s && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(t.at(-1) ?? "") || String(r).includes("\n") ? u("textarea", {
		rows: 4,
		...l
	}) : c.length === 0 ? u("input", {
		autocomplete: "off",
		...l
	}) : u(x, { children: [u("input", {
		autocomplete: "off",
		list: o,
		...l
	}), u("datalist", {
		id: o,
		children: c.map((e) => u("option", { value: e }, e))
	})] });
}
function dp({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? u("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(dr(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? dr(e.value) : void 0),
		children: [
			u("option", {
				value: "",
				children: E("form.default")
			}),
			u("option", {
				value: "true",
				children: E("value.yes")
			}),
			u("option", {
				value: "false",
				children: E("value.no")
			})
		]
	}) : u("input", {
		...r,
		type: "checkbox",
		checked: dr(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === dr(n ?? e.default) ? n : t)
	});
}
function em({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return u("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && u("option", {
			value: "",
			children: E(r ? "form.choose" : "form.default")
		}), oi(e).map((e) => u("option", {
			value: e,
			children: ls(e)
		}, e))]
	});
}
function tm({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = es(e["x-kind"]), s = ns(e.default, o), c = w(null), l = ns(n, o), d = /keep$|period$/.test(t.at(-1) ?? ""), { text: f, unit: p } = c.value && c.value.value === n ? c.value : {
		text: String(l?.count ?? n ?? ""),
		unit: (l ?? s)?.unit ?? o[d ? 0 : 2]
	}, m = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: rs(e, t, o)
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
			onInput: ({ currentTarget: e }) => m(e.value, p)
		}), u("select", {
			class: "field fit",
			"aria-label": E("form.unit", { label: r }),
			value: p.symbol,
			onChange: ({ currentTarget: e }) => m(f, o[e.selectedIndex] ?? p),
			children: o.map(({ symbol: e, name: t }) => u("option", {
				value: e,
				children: us(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function nm(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = oi(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return u("div", {
		class: "row wrap",
		children: [u(tm, {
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
			}), ls(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var rm = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function im({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: s }) {
	let c = b(null), l = w(!1), d = w(!1);
	if (ie(() => {
		l.value && c.current?.querySelector(".field")?.focus();
	}, [l.value]), ei(n) && !l.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return u("div", {
			class: "row",
			children: [
				u("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : E("secret.stored")
				}),
				u(C, {
					"aria-label": E("secret.replaceLabel", { label: i }),
					onClick: () => l.value = !0,
					children: E("secret.replace")
				}),
				!a && u(C, {
					bare: !0,
					"aria-label": E("form.removeLabel", { label: i }),
					onClick: () => s(void 0),
					children: E("form.remove")
				})
			]
		});
	}
	let f = e.description ?? "", p = /\bPEM\b|JSON key|\.p8/.test(f), m = p || ti(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), h = {
		...o,
		class: "field",
		spellcheck: !1,
		value: ei(n) ? "" : String(n ?? ""),
		placeholder: ei(n) ? E("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => s(e.value || (l.value ? r : void 0))
	}, g = () => {
		d.value = !0, s(rm());
	};
	return u("div", {
		class: "row",
		ref: c,
		children: [
			p ? u("textarea", {
				rows: 3,
				...h
			}) : m || d.value ? u("input", {
				autocomplete: "off",
				...h
			}) : u("input", {
				type: "password",
				autocomplete: "new-password",
				...h
			}),
			!m && u(C, {
				bare: !0,
				icon: d.value ? ln : ue,
				iconLabel: E(d.value ? "secret.hide" : "secret.show"),
				onClick: () => d.value = !d.value
			}),
			f.includes("whsec_") && u(C, {
				onClick: g,
				children: E("secret.generate")
			})
		]
	});
}
function am(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = A(n), c = A(r), l = s.length > 0 ? s : [""];
	return u("div", {
		class: "admin-rows",
		children: [l.map((n, s) => er(im, {
			...e,
			key: l.length - s,
			schema: {
				...I(t),
				description: t.description
			},
			value: n,
			base: c[s - (l.length - c.length)],
			required: e.required && l.length === 1,
			label: s === 0 ? i : E("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": E("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? l.toSpliced(s, 1) : l.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && u(C, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: E("secret.rotate")
		})]
	});
}
function om({ value: e, onChange: t }) {
	let n = K(), { busy: r, error: i, run: a } = v(Y), o = e === void 0 ? "key.none" : ei(e) ? "key.stored" : "key.new";
	return u("div", {
		class: "admin-rows",
		children: [
			u("p", {
				role: "status",
				children: E(o)
			}),
			u(C, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: E("key.generate")
			}),
			u(ne, { text: i.value })
		]
	});
}
function sm(e) {
	let { section: t } = d(nd), { schema: n, path: r } = e, i = `${t}.${r.join(".")}`;
	if (i === "hours.open") return u(lf, { ...e });
	if (i === "hours.closed") return u(df, { ...e });
	if (i === "key.key_sha256") return u(om, { ...e });
	if (L(n)) return n["x-kind"] === "list" ? u(am, { ...e }) : u(im, { ...e });
	switch (n["x-kind"]) {
		case "boolean": return u(dp, { ...e });
		case "choice": return u(em, { ...e });
		case "duration":
		case "size": return u(tm, { ...e });
		case "either": return u(nm, { ...e });
		case "localized": return u(ef, { ...e });
		case "reference": return u(op, { ...e });
		case "list": return u(cm, { ...e });
		case "map": return r.at(-1) === "skills" ? u(cp, { ...e }) : u(ld, { ...e });
		case "named": return u(ld, { ...e });
		case "tables": return u(ud, { ...e });
		default: return u(up, { ...e });
	}
}
function cm(e) {
	let t = I(e.schema)["x-kind"];
	return u(t === "reference" ? sp : t === "choice" ? sd : cd, { ...e });
}
// src/admin/form/layout.ts
var lm = {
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
		"leave_message",
		"ask_rating",
		"flow",
		"with_flow",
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
}, um = 8;
function dm(e, t, n) {
	let r = lm[e];
	if (!r && t.length <= um) return [t, []];
	let i = (r ?? []).flatMap((e) => t.filter((t) => t.name === e)), a = t.filter((e) => !i.includes(e)), o = ({ name: e, required: t }) => t || j(n, e) !== void 0;
	return [[...i, ...a.filter(o)], a.filter((e) => !o(e))];
}
// src/admin/form/Fields.tsx
function eh({ schema: e, path: t, value: n, base: r, onChange: i }) {
	let { section: a, errors: o } = d(nd), s = ui(e, n), [c, l] = t.length === 0 ? dm(a, s, r) : [s, []], f = (t, r) => {
		let a = N(n, t, r);
		i((si(e, a) === si(e, n) ? [] : s.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => N(e, t.name, void 0), a));
	}, p = ({ name: i, schema: a, required: o }) => u(rh, {
		schema: i === e["x-tag"] ? th(a, si(e, n)) : a,
		path: [...t, i],
		value: j(n, i),
		base: j(r, i),
		required: o,
		onChange: (e) => f(i, e)
	}, i);
	return u("div", {
		class: "admin-fields",
		children: [c.map(p), l.length > 0 && u(nh, {
			title: E("form.more", { count: l.length }),
			reveal: l.some(({ name: e }) => rd(o, [e], !0).length > 0 || !P(j(n, e), j(r, e))),
			children: u("div", {
				class: "admin-fields",
				children: l.map(p)
			})
		})]
	});
}
var th = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function nh({ title: e, reveal: n, children: r }) {
	let i = w(n);
	return t(() => {
		n && (i.value = !0);
	}, [n]), u("div", {
		class: "admin-fold",
		children: [u("button", {
			type: "button",
			"aria-expanded": i.value,
			onClick: () => i.value = !i.value,
			children: [u(te, { size: "small" }), e]
		}), i.value && u("div", { children: r })]
	});
}
function rh(e) {
	let { schema: t, path: n, value: r, base: i, required: a, onChange: o } = e, { section: s, isNew: c, errors: l, warnings: f } = d(nd), p = oe(), m = ss(s, n), g = t["x-kind"], ee = !P(r, i), _ = g === "table" || g === "tables" || g === "named", [v, te] = [rd(l, n, !_), rd(f, n, !_)], ne = u("div", {
		id: `${p}-notes`,
		class: "admin-notes",
		children: [
			[...v, ...te].map((e) => u("p", {
				class: v.includes(e) ? "error" : "warning",
				children: [u(h, { size: "small" }), u(X, { text: e.message })]
			}, e.message)),
			u(ac, {
				section: s,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > U.value && u("p", { children: E("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
	if (g === "table") return u(nh, {
		title: m,
		reveal: ee || rd(l, n, !0).length > 0,
		children: [ne, u(eh, {
			...e,
			onChange: (e) => o(ri(e) && !P(i, {}) ? void 0 : e)
		})]
	});
	let y = function(e, t) {
		return t.at(-1) === "key_sha256" ? !1 : L(e) || ![
			"list",
			"map",
			"named",
			"tables"
		].includes(e["x-kind"] ?? "");
	}(t, n), re = y ? "label" : "span", ie = { "aria-describedby": `${p}-notes` }, ae = y ? {} : {
		role: "group",
		"aria-labelledby": `${p}-label`,
		...ie
	}, b = ee && !c && !_;
	return u("div", {
		class: `admin-field ${_ ? "wide" : ""} ${b ? "changed" : ""}`,
		"data-key": n.join("."),
		...ae,
		children: [u("div", {
			class: "name",
			children: [u(re, {
				id: `${p}-label`,
				...y && { for: p },
				children: m
			}), u("span", {
				class: "soft small-text",
				children: [u("code", { children: n.at(-1) }), a && ` · ${E("form.required")}`]
			})]
		}), u("div", { children: [
			u("div", {
				class: "control",
				children: u(sm, {
					...e,
					label: m,
					input: {
						id: p,
						...ie,
						"aria-invalid": v.length > 0 || void 0
					}
				})
			}),
			b && u("p", {
				class: "was",
				children: L(t) && i !== void 0 ? E("form.wasSecret") : E("form.was", { value: J(t, i) })
			}),
			ne
		] })]
	});
}
// src/admin/sections/Agent.tsx
function ih({ agent: e }) {
	return u(x, { children: [!H.value && u(ah, { agents: [e] }), u(oh, { agent: e })] });
}
function ah({ agents: e, onDone: t }) {
	let n = w(!1), r = w(null), { busy: i, error: a, run: s } = v(Y), c = {
		count: e.length,
		name: e[0] ?? ""
	}, l = async () => {
		let t = {
			"If-Match": String(V.peek()),
			"Idempotency-Key": lt()
		}, n = await aa(le("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: z
		}));
		r.value = n.passwords, ia(n.version);
	}, d = () => {
		r.value && t?.(), n.value = !1, r.value = null;
	}, [f, p] = r.value ?? [];
	return u(x, { children: [u(C, {
		small: !0,
		onClick: () => n.value = !0,
		children: E("agent.reset", c)
	}), n.value && u(o, {
		title: E("agent.reset", c),
		action: r.value ? void 0 : E("agent.resetNow"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void s(l),
		onClose: d,
		children: [
			u("p", {
				role: "status",
				children: E(r.value ? "agent.resetDone" : "agent.resetExplain", c)
			}),
			f && !p && u(tc, {
				text: f.password,
				label: E("agent.temporary")
			}),
			p && u(C, {
				icon: sn,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(r.value ?? []),
				children: E("agent.download")
			})
		]
	})] });
}
function oh({ agent: e }) {
	let t = w("closed"), { busy: n, error: r, run: i } = v(Y), a = async () => {
		await le("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), t.value = "done";
	};
	return u(x, { children: [u(C, {
		small: !0,
		onClick: () => t.value = "asking",
		children: E("agent.signOut")
	}), t.value !== "closed" && u(o, {
		title: E("agent.signOut"),
		action: t.value === "asking" ? E("agent.signOutNow") : void 0,
		disabled: n.value,
		error: r.value,
		onSubmit: () => void i(a),
		onClose: () => t.value = "closed",
		children: u("p", {
			role: "status",
			children: E(t.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
		})
	})] });
}
var sh = 8, ch = 22, lh = 12, uh = ({ top: e }, t) => e + sh + 18 * (t + .5), dh = ({ step: e }) => e?.condition ? 2 : 1;
function eg(e) {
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
function tg({ steps: e, branches: t }) {
	let n = (t) => t === void 0 ? e.length : e.findIndex((e) => e.name === t), r = ({ from: e, to: t }) => n(t) === n(e) + 1, i = 1, a = [...e, void 0].map((e) => {
		let n = t.filter(({ from: t }) => t === e?.name).filter((e) => e.kind === "result" || !r(e)), a = {
			step: e,
			top: i,
			height: 0,
			exits: n
		};
		return a.height = 16 + 18 * (dh(a) + n.length), i += a.height + ch, a;
	}), o = a.filter(({ step: e }) => t.some((t) => t.from === e?.name && r(t))).map((e) => `M100 ${e.top + e.height}v21`), s = a.flatMap((e) => e.exits.flatMap((t, i) => {
		let o = a[n(t.to)];
		return o && !r(t) ? [[uh(e, dh(e) + i), uh(o, 0)]] : [];
	})), c = eg(s), l = (e) => 218 + lh * e, u = s.map(([e, t], n) => `M200 ${e}H${l(c[n] ?? 0)}V${t}H202`);
	return {
		boxes: a,
		arrows: [...o, ...u],
		width: l(Math.max(0, ...c)) + 4,
		height: i - ch + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
function ng({ kind: e, result: t, to: n }) {
	return `${e === "result" ? t : E(e === "skipped" || e === "closed" ? `flow.${e}` : "flow.then")} → ${n ?? E("flow.end")}`;
}
function rg({ graph: e, onSelect: t }) {
	let { boxes: n, arrows: r, width: i, height: a } = tg(e);
	return u("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`
		},
		children: [u("svg", {
			width: i,
			height: a,
			"aria-hidden": "true",
			children: [u("marker", {
				id: "arrow",
				viewBox: "0 0 8 8",
				refX: "7",
				refY: "4",
				markerWidth: "7",
				markerHeight: "7",
				orient: "auto",
				children: u("path", { d: "M1 1l6 3-6 3" })
			}), r.map((e) => u("path", {
				d: e,
				"marker-end": "url(#arrow)"
			}, e))]
		}), u("ol", {
			"aria-label": E("flow.diagram"),
			children: n.map(({ step: e, top: n, height: r, exits: i }) => u("li", {
				class: e?.after_chat ? "after" : "",
				style: {
					top: `${n}px`,
					width: "200px",
					height: `${r}px`
				},
				children: e ? u("button", {
					type: "button",
					title: e.after_chat ? E("flow.afterChat") : void 0,
					onClick: () => t(e.name),
					children: [
						u("span", { children: [
							u("b", { children: e.name }),
							" ",
							u("span", {
								class: "soft",
								children: ["· ", ls(`step.${e.action}`)]
							})
						] }),
						e.condition && u("span", {
							title: e.condition,
							children: E("flow.if", { condition: e.condition })
						}),
						i.map(ng).map((e) => u("span", {
							class: "soft",
							title: e,
							children: e
						}, e))
					]
				}) : u("p", { children: E("flow.end") })
			}, n))
		})]
	});
}
// src/admin/sections/flow/steps.ts
var ig = {
	say: "say = \"Hello {{ nick }}!\"",
	ask: "ask = \"What is it about?\"\nchoices = [\"Order\", \"Invoice\"]\nsave = \"customer.topic\"",
	queue: "queue = \"\"\nwithin = \"10m\"",
	bot: "bot = \"\"",
	call: "call = \"\"",
	close: "close = \"Thank you. Goodbye.\""
};
function ag(e, t, n) {
	let r = t;
	for (let e = 2; n.includes(`"${r}"`); e += 1) r = `${t}-${e}`;
	return `[[flow.${e}]]
step = "${r}"
${ig[t]}
`;
}
// src/admin/sections/flow/FlowEditor.tsx
function og({ name: e, text: t, stored: n, errors: r, warnings: i, onChange: a }) {
	let o = K(), s = b(null), c = b(n), l = o.find({
		section: "flow",
		name: e
	}) === void 0 ? n : o.check.value?.outcome?.graphs[e];
	l && (c.current = l);
	let d = t.split("\n"), f = (e) => {
		let t = d.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		s.current?.focus({ preventScroll: !0 }), s.current?.setSelectionRange(t, t + (d[e - 1]?.length ?? 0)), s.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, p = [...r, ...i], m = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return u(x, { children: [u("div", {
		class: "row wrap",
		role: "group",
		"aria-label": E("flow.add"),
		children: Object.keys(ig).map((n) => u(C, {
			small: !0,
			icon: tt,
			onClick: () => a(`${t.trimEnd()}

${ag(e, n, t)}`),
			children: ls(`step.${n}`)
		}, n))
	}), u("div", {
		class: "admin-flow",
		children: [u("div", {
			class: "admin-rows",
			children: [u("div", {
				class: "editor",
				dir: "ltr",
				children: [u("div", {
					class: "numbers",
					"aria-hidden": "true",
					children: d.map((e, t) => u("div", {
						class: m(p.find(({ line: e }) => e === t + 1)),
						children: t + 1
					}, t))
				}), u("textarea", {
					ref: s,
					"aria-label": E("flow.text"),
					"aria-describedby": "flow-findings",
					"aria-invalid": r.length > 0 || void 0,
					wrap: "off",
					spellcheck: !1,
					autocapitalize: "off",
					rows: d.length + 1,
					value: t,
					onInput: ({ currentTarget: e }) => a(e.value)
				})]
			}), u("div", {
				id: "flow-findings",
				class: "admin-notes",
				children: p.map((e, t) => u("p", {
					class: m(e),
					children: [e.line !== void 0 && u("button", {
						type: "button",
						onClick: () => f(e.line ?? 1),
						children: E("flow.line", { line: e.line })
					}), u(X, { text: e.message })]
				}, t))
			})]
		}), u("div", {
			class: "admin-rows picture",
			children: [c.current && u(rg, {
				graph: c.current,
				onSelect: (e) => f(function(e, t) {
					return e.split("\n").findIndex((e) => /\bstep\s*=\s*["']([^"']*)/.exec(e)?.[1] === t) + 1;
				}(t, e) || 1)
			}), !l && o.isChecked.value && u("p", {
				class: "soft small-text",
				children: E("flow.stale")
			})]
		})]
	})] });
}
// src/admin/sections/Integrations.tsx
var sg = 15e3, cg = 20, lg = new de(async () => (await S("GET /v1/admin/integrations", {})).integrations), ug = y(() => lg.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function dg() {
	return u(D, {
		title: E("page.integrations"),
		children: u(Z, {
			resource: lg,
			children: (e) => e.length === 0 ? u("p", { children: E("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return u("div", {
					class: "admin-status admin-rows",
					children: [u("h2", { children: u(O, {
						to: sa(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: os({
							section: t,
							name: n === t ? "" : n
						})
					}) }), u(t_, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function e_({ section: e, name: t }) {
	let n = (lg.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : u("section", {
		class: "admin-status admin-rows",
		"aria-label": E("health.title"),
		children: [
			n.map((t) => u(t_, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && u(i_, { name: t }),
			(e === "channel" || e === "webhook") && u(o_, { name: t })
		]
	});
}
function t_({ integration: { kind: e, name: t, status: n, nodes: r }, isNamed: i }) {
	let a = w(null), { busy: o, error: s, run: c } = v(Y), l = async () => {
		a.value = null, a.value = await S("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: t
			},
			timeoutMs: z
		}), lg.load();
	};
	return u(x, { children: [
		u("div", {
			class: "row",
			children: [u("b", {
				class: n === "failing" ? "failing" : "",
				children: [i && `${t}: `, E(`health.${n}`)]
			}), u(C, {
				small: !0,
				"aria-disabled": o.value,
				"aria-label": E("health.testLabel", { name: t }),
				onClick: () => void c(l),
				children: E("health.test")
			})]
		}),
		r.map((e) => u(n_, { ...e }, e.node)),
		u("div", {
			role: "status",
			children: o.value ? E("health.testing") : a.value && u(r_, { ...a.value })
		}),
		u(ne, { text: s.value })
	] });
}
function n_({ node: e, last_success_at: t, last_error: n, circuit_open: r }) {
	let a = [
		e,
		r && E("health.open"),
		t && E("health.success", { time: i(t) }),
		n && E("health.error", { time: i(n.at) })
	];
	return u("p", {
		class: "soft",
		children: [
			a.filter(Boolean).join(" · "),
			" ",
			n && u(X, { text: `(${n.detail})` })
		]
	});
}
function r_({ stage: e, duration_ms: t, detail: n, findings: r }) {
	return u(T, {
		kind: e ? "warning" : "info",
		children: [
			e ? E(`health.stage.${e}`) : E("health.passed", { time: t }),
			" ",
			u(X, { text: n }),
			u("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => u("li", { children: u(X, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function i_({ name: e }) {
	let t = lr(() => S("GET /v1/channels", {}), sg, V.value).data.value?.channels.find((t) => t.name === e);
	return t ? u(a_, { ...t }) : null;
}
function a_({ status: e, webhook_url: t, last_received_at: n, last_bad_signature_at: r, last_error: a }) {
	return u(x, { children: [
		e !== "ok" && u(T, {
			kind: "warning",
			children: [
				E(`channel.${e}`),
				". ",
				a && u(X, { text: [a.detail, a.fix].filter(Boolean).join(" ") })
			]
		}),
		n && u("p", {
			class: "soft",
			children: E("channel.received", { time: i(n) })
		}),
		r && u("p", {
			class: "soft",
			children: E("channel.badSignature", { time: i(r) })
		}),
		t && u(x, { children: [
			u("p", { children: E("channel.url") }),
			u(tc, {
				text: t,
				label: E("channel.url")
			}),
			t.startsWith("/") && u(O, {
				to: { section: "messaging" },
				children: E("channel.noPublicUrl")
			})
		] })
	] });
}
function o_({ name: e }) {
	let t = w(!1);
	return u(x, { children: [u(C, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: E("failed.title")
	}), t.value && u(s_, { name: e })] });
}
function s_({ name: e }) {
	let t = r(() => S("GET /v1/records", { query: {
		undelivered: e,
		limit: cg
	} }), e);
	return t.problem.value?.status === 403 ? u("p", { children: E("failed.forbidden") }) : u(Z, {
		resource: t,
		children: ({ records: e, cursor: t }) => u(x, { children: [
			e.length === 0 && u("p", { children: E("failed.none") }),
			u("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => u("li", { children: u("a", {
					href: `${nn("history")}?session=${e}`,
					children: `${i(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && u("p", {
				class: "soft",
				children: E("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Widget.tsx
function c_({ service: e }) {
	let t = w(!1), n = w(!1), r = B.data.value?.public_url;
	if (!r) return u(T, { children: u(O, {
		to: { section: "messaging" },
		children: E("widget.noPublicUrl")
	}) });
	let i = `${r}/chat?${new URLSearchParams({ service: e })}`;
	return u("section", {
		class: "admin-widget admin-rows",
		"aria-labelledby": "widget-title",
		children: [
			u("h2", {
				id: "widget-title",
				children: E("widget.title")
			}),
			u("p", {
				class: "soft",
				children: E("widget.explain")
			}),
			u(tc, {
				label: E("widget.snippet"),
				text: `<script src="${r}/chat.js" data-service="${e}" async><\/script>`
			}),
			u("div", {
				class: "row wrap",
				children: [u(C, {
					small: !0,
					icon: ue,
					"aria-expanded": t.value,
					onClick: () => {
						document.addEventListener("securitypolicyviolation", () => n.value = !0, { once: !0 }), t.value = !t.value;
					},
					children: E("widget.preview")
				}), u("a", {
					class: "button low bare",
					href: i,
					target: "_blank",
					rel: "noreferrer",
					children: [u(en, {}), E("widget.open")]
				})]
			}),
			t.value && u("p", {
				class: "soft",
				children: E("widget.real")
			}),
			t.value && n.value && u(T, {
				kind: "warning",
				children: E("widget.blocked")
			}),
			t.value && u("iframe", {
				title: E("widget.preview"),
				src: i
			}, V.value)
		]
	});
}
// src/admin/sections/Entry.tsx
function l_({ section: e, name: t }) {
	let n = K(), i = {
		section: e,
		name: t
	}, a = r(() => la(i), `${e} ${t}`, V.value), o = a.data.value, s = n.find(i), c = (s ? s.values : o?.base) && u(x, { children: [e === "agent" && o?.base && u(ih, { agent: t }), u(C, {
		small: !0,
		bare: !0,
		onClick: () => {
			o && n.put(o, void 0), t && !o?.base && sr({ section: e });
		},
		children: E(t ? "entry.delete" : "entry.remove")
	})] });
	return u(D, {
		title: t || q(e),
		parent: t && u(O, {
			to: { section: e },
			children: q(e)
		}),
		actions: c,
		children: [!t && u(ac, {
			section: e,
			path: [],
			schema: oa(e)
		}), u(Z, {
			resource: a,
			children: (e) => u(u_, { stored: e })
		})]
	});
}
function u_({ stored: e }) {
	let t = K(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = function(e, t) {
		let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => G(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
		return {
			errors: a(n?.errors),
			warnings: a(n?.warnings)
		};
	}(t, e);
	if (!o) return u(d_, { stored: e });
	if (n === "flow") {
		let n = String(o.toml);
		return u(og, {
			name: r,
			text: n,
			stored: e.graph,
			...s,
			onChange: (n) => t.put(e, { toml: n })
		});
	}
	return u(x, { children: [
		e.base && u(e_, {
			section: n,
			name: r
		}),
		s.errors.filter(({ key: e }) => !e).map(({ message: e }) => u(T, {
			kind: "error",
			children: u(X, { text: e })
		}, e)),
		u(nd.Provider, {
			value: {
				section: n,
				isNew: !a,
				...s
			},
			children: u("fieldset", {
				class: "admin-form",
				disabled: t.applying.value !== "no",
				children: u(eh, {
					schema: W(n),
					path: [],
					value: o,
					base: a,
					onChange: (n) => t.put(e, n)
				})
			})
		}),
		n === "service" && e.base && u(c_, { service: r })
	] });
}
function d_({ stored: e }) {
	let t = K(), n = t.find(e) !== void 0;
	return e.name && !n ? u("p", { children: E("entry.missing", { name: e.name }) }) : u("div", {
		class: "admin-rows",
		children: [u("p", { children: E(n ? "entry.deleted" : "entry.notSetUp") }), u(C, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: E(n ? "entry.keep" : "entry.setUp")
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
	let e = V.value, t = r(async () => e > 1 ? ou(e) : null, String(e)).data.value;
	return u(D, {
		title: E("page.home"),
		children: [
			U.value < 4 && u(T, {
				kind: "warning",
				children: [
					E(U.value < 3 ? "level.low" : "level.previous"),
					" ",
					u(O, {
						to: { section: "storage" },
						children: q("storage")
					})
				]
			}),
			t && u(ed, { detail: t }),
			u("h2", { children: E("home.steps") }),
			u("ol", {
				class: "admin-steps",
				children: e1.map(([e, t], n) => u("li", { children: [u("span", {
					class: `face ${ua(e) >= t ? "ours" : ""}`,
					"aria-hidden": "true",
					children: ua(e) >= t ? u(ae, {}) : n + 1
				}), u("div", { children: [
					u(O, {
						to: { section: e },
						children: q(e)
					}),
					" ",
					u("span", {
						class: "soft",
						children: E("list.count", { count: ua(e) })
					}),
					u("p", {
						class: "soft",
						children: E(`home.${e}`)
					})
				] })] }, e))
			}),
			t && u(x, { children: [
				u("h2", { children: E("home.latest") }),
				u("p", { children: [
					u(O, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: E("versions.number", { version: e })
					}),
					" ",
					u("span", {
						class: "soft",
						children: [lu(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				u(al, {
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
	let { entries: n } = await ca(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function a1(e, t, n, r) {
	if (t === "flow") return { toml: ag(n, "say", "") };
	let i = {};
	for (let { name: a, schema: o, required: s } of ui(W(t), void 0)) {
		["title", "nick"].includes(a) && (s || r !== n) && (i[a] = r);
		let t = o["x-new-value"];
		t !== void 0 && (o["x-level"] ?? 0) <= U.value && (i[a] = t);
		let c = s && I(o)["x-section"], l = c && await i1(e, c);
		l && (i[a] = o["x-kind"] === "list" ? [l] : l);
	}
	return t === "hours" ? {
		zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
		open: ["mon-fri 09:00-17:00"]
	} : (t === "key" && (i.key_sha256 = await e.generateKey()), t === "agent" && (i.roles = ["agent"]), i);
}
function o1({ section: e, onClose: t }) {
	let r = K(), i = w(""), a = w(""), { busy: s, error: c, run: l } = v(Y), d = r1(e, i.value), f = async () => {
		let t = i.value.trim(), n = {
			section: e,
			name: r1(e, t)
		}, o = await la(n);
		o.base || r.find(n) ? a.value = n.name : (r.put(o, await a1(r, e, n.name, t)), sr(n));
	};
	return u(o, {
		title: E("new.title", { kind: as(e) }),
		action: E("new.continue"),
		disabled: !d || s.value,
		error: c.value,
		onSubmit: () => void l(f),
		onClose: t,
		children: [u(n, {
			label: E(e === "agent" ? "new.signInName" : "list.name"),
			autocomplete: "off",
			error: d && a.value === d ? E("new.taken", { name: d }) : void 0,
			onInput: ({ currentTarget: e }) => i.value = e.value
		}), u("p", {
			class: "soft",
			children: d ? E("new.storedAs", { name: d }) : E("new.rule")
		})]
	});
}
// src/admin/sections/List.tsx
var s1 = ({ base: e, values: t }) => E(t ? e ? "state.changed" : "state.new" : "state.deleted");
function c1({ section: e }) {
	let t = K(), n = w(""), i = w(!1), a = w([]), o = ru(), s = r(() => ca(e, {
		q: n.peek(),
		cursor: o.cursors.peek().at(-1)
	}), e, JSON.stringify([
		V.value,
		n.value,
		o.cursor
	])), c = t.entries.value.filter((t) => t.section === e && !t.base), l = e === "agent" && !H.value, d = (e) => {
		o.cursors.value = [], n.value = e;
	}, f = u(C, {
		small: !0,
		icon: tt,
		onClick: () => i.value = !0,
		children: E("list.new")
	});
	return u(D, {
		title: q(e),
		actions: f,
		children: [
			u(ac, {
				section: e,
				path: [],
				schema: oa(e)
			}),
			u("div", {
				class: "row wrap admin-search",
				children: [
					u(tp, {
						label: E("list.search"),
						onSearch: d
					}),
					u("span", {
						class: "soft grow",
						role: "status",
						children: s.data.value && E("list.count", { count: s.data.value.total })
					}),
					a.value.length > 0 && u(ah, {
						agents: a.value,
						onDone: () => a.value = []
					})
				]
			}),
			u(Z, {
				resource: s,
				children: ({ entries: t }) => {
					let r = [...c.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? u("p", { children: E(n.value ? "list.noMatch" : "list.empty") }) : u(l1, {
						section: e,
						rows: r,
						selected: l ? a : void 0
					});
				}
			}),
			u(iu, {
				pages: o,
				next: s.data.value?.cursor
			}),
			i.value && u(o1, {
				section: e,
				onClose: () => i.value = !1
			})
		]
	});
}
function l1({ section: e, rows: t, selected: n }) {
	let r = K(), i = e === "flow" ? [] : function(e, t) {
		let [n] = dm(e, t, void 0), r = ({ schema: e }) => !e["x-secret"] && ![
			"secret",
			"localized",
			"named",
			"table",
			"tables"
		].includes(e["x-kind"] ?? "");
		return n.filter((e) => !e.ofVariant && r(e)).slice(0, 4);
	}(e, ui(W(e), void 0)), a = t.map(({ name: e }) => e), o = new Set(n?.value), s = a.every((e) => o.has(e));
	return u("table", {
		class: "admin-table admin-entries",
		children: [u("thead", { children: u("tr", { children: [
			n && u("td", { children: u("input", {
				type: "checkbox",
				"aria-label": E("list.selectAll"),
				checked: s,
				onChange: () => {
					let e = [...o].filter((e) => !a.includes(e));
					n && (n.value = s ? e : [...e, ...a]);
				}
			}) }),
			u("th", { children: E("list.name") }),
			i.map(({ name: t }) => u("th", { children: ss(e, [t]) }, t))
		] }) }), u("tbody", { children: t.map(({ name: t, values: a }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return u("tr", { children: [
				n && u("td", { children: u("input", {
					type: "checkbox",
					"aria-label": E("list.select", { name: t }),
					checked: o.has(t),
					onChange: () => n.value = id(n.value, t)
				}) }),
				u("th", {
					scope: "row",
					children: [
						u(O, {
							to: {
								section: e,
								name: t
							},
							children: t
						}),
						" ",
						s && u("span", {
							class: "chip",
							children: s1(s)
						})
					]
				}),
				i.map(({ name: e, schema: t }) => {
					let n = j(s?.values ?? a, e) ?? di(t);
					return u("td", { children: n === void 0 ? "" : J(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Lazy.tsx
function u1({ page: e }) {
	let n = w(null);
	t(() => {
		(async () => {
			let t = await e.load();
			await _(navigator.languages, rr), n.value = t;
		})().catch(() => n.value = "failed");
	}, [e]);
	let { value: r } = n;
	return r && r !== "failed" ? u(r.default, {}) : u(D, {
		title: E(e.title),
		children: r ? u(T, {
			kind: "error",
			children: E("page.failed")
		}) : u("p", {
			class: "soft",
			children: E("loading")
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
	data: [
		"mask",
		"privacy",
		"storage"
	]
};
function e0() {
	let e = w(!1), { section: n = "", page: r } = ut.value;
	t(() => {
		e.value = !1;
	}, [ut.value]);
	let i = Object.values(d1).flat(), a = (na.data.value?.["x-order"] ?? []).filter((e) => !i.includes(e)), o = (e) => e.map((e) => u(t0, { section: e }, e)), s = ug.value;
	return u("nav", {
		class: "admin-nav",
		"aria-label": E("title"),
		children: [
			u(C, {
				small: !0,
				bare: !0,
				class: "admin-menu",
				icon: dn,
				"aria-expanded": e.value,
				onClick: () => e.value = !e.value,
				children: E("nav.menu")
			}),
			u("ul", { children: [u($, {
				to: {},
				isCurrent: !n && !r,
				title: E("page.home")
			}), u($, {
				to: { page: "versions" },
				isCurrent: r === "versions",
				title: E("page.versions"),
				note: V.value || ""
			})] }),
			u("h2", { children: E("nav.center") }),
			u("ul", { children: [o(d1.center), u("li", { children: u("a", {
				href: nn("responses"),
				children: E("nav.responses")
			}) })] }),
			u("h2", { children: E("nav.connections") }),
			u("ul", { children: [u($, {
				to: { page: "integrations" },
				isCurrent: r === "integrations",
				title: E("page.integrations"),
				note: s > 0 && u("b", {
					class: "failing",
					children: E("health.count", { count: s })
				})
			}), o(d1.connections)] }),
			u("h2", { children: E("nav.data") }),
			u("ul", { children: [td.map(({ name: e, title: t }) => u($, {
				to: { page: e },
				isCurrent: r === e,
				title: E(t)
			}, e)), o(d1.data)] }),
			u("h2", { children: E("nav.more") }),
			u("ul", { children: o(a) })
		]
	});
}
function $({ to: e, isCurrent: t, title: n, note: r, children: i }) {
	return u("li", { children: [u(O, {
		to: e,
		"aria-current": t ? "page" : void 0,
		children: [
			u("span", {
				class: "cut",
				children: n
			}),
			" ",
			u("span", {
				class: "soft",
				children: r
			})
		]
	}), i] });
}
function t0({ section: e }) {
	let t = K().entries.value.filter((t) => t.section === e), n = ut.value.section === e ? ut.value.name ?? "" : void 0, r = t.filter(({ name: e }) => e), i = sa(e) ? t[0] && s1(t[0]) : ua(e) || "", a = n !== void 0 && !r.some(({ name: e }) => e === n);
	return u($, {
		to: { section: e },
		isCurrent: a,
		title: q(e),
		note: i,
		children: r.length > 0 && u("ul", { children: r.map((t) => u($, {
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
var n0 = 15e3, r0 = 3;
function i0() {
	let e = lr(() => S("GET /v1/admin/retention", {}), n0, V.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : u("section", {
		class: "admin-banner",
		"aria-label": E("retention.title"),
		children: [
			e?.paused && u("p", { children: [
				E("retention.paused"),
				" ",
				u(O, {
					to: { page: "privacy" },
					children: E("page.privacy")
				})
			] }),
			t.slice(0, r0).map(({ kind: e, service: t, keep: n, effective_at: r }) => u("p", { children: [
				E(`retention.${e}`, {
					service: t ?? "",
					keep: J({ "x-kind": "duration" }, n),
					time: s(r)
				}),
				" ",
				u(O, {
					to: t ? {
						section: "service",
						name: t
					} : { section: "privacy" },
					children: E("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > r0 && u(O, {
				to: { page: "privacy" },
				children: E("words.more", { count: t.length - r0 })
			})
		]
	});
}
function a0({ who: e }) {
	let n = f(() => new ce(e, {
		store: new rt("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), r = f(() => new so(e.agent), []);
	t(() => (n.start(), () => n.stop()), []), t(() => an.value ? (na.load(), B.load(), cr(B, ta)) : void 0, [an.value]);
	let i = an.value && B.problem.value?.status !== 403;
	return u(co.Provider, {
		value: r,
		children: u(nt, {
			page: "admin",
			socket: n,
			status: i && u(o0, {}),
			children: i && B.data.value && na.data.value ? u(s0, {}) : u("main", {
				class: "admin denied",
				children: u(D, {
					title: E("title"),
					children: i ? u(Z, {
						resource: B.data.value ? na : B,
						children: () => null
					}) : u(T, {
						kind: "error",
						children: E("notAdmin")
					})
				})
			})
		})
	});
}
function o0() {
	let e = K().entries.value.length;
	return B.data.value ? u(x, { children: [e > 0 && u("button", {
		type: "button",
		class: "keys admin-pending",
		onClick: () => {
			document.getElementById("change") || sr({}), requestAnimationFrame(() => document.getElementById("change")?.focus());
		},
		children: E("status.pending", { count: e })
	}), u("span", {
		class: "cut",
		children: [E("status.version", { version: V.value }), H.value && ` · ${E("status.readOnly")}`]
	})] }) : null;
}
function s0() {
	let e = K();
	return t(() => e.start(), []), t(() => void lg.load(), [V.value]), t(() => cr(lg, sg), []), u("main", {
		class: "admin",
		children: [
			u(e0, {}),
			u("div", {
				class: "admin-page",
				children: [U.value >= 3 && u(i0, {}), u("div", {
					class: "admin-work",
					children: [u(c0, {}), !ut.value.page && u(sl, {})]
				})]
			}),
			u(ll, {})
		]
	});
}
function c0() {
	let { page: e, version: t, section: n, name: r = "" } = ut.value, i = K().generation.value, a = td.find((t) => t.name === e);
	return a ? u(u1, { page: a }, e) : e === "integrations" ? u(dg, {}) : e === "versions" ? t ? u(du, { version: Number(t) }, t) : u(uu, {}) : !n || !oa(n)["x-kind"] ? u(t1, {}) : !r && !sa(n) ? u(c1, { section: n }, n) : u(l_, {
		section: n,
		name: sa(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var l0 = document.getElementById("page");
await _(navigator.languages, rr), l0 && tr(u(
	// src/admin/shell/Console.tsx
	function() {
		let e = dt.value;
		return e ? u(a0, { who: e }, e.agent) : u(cn, {});
	},
	{}
), l0);
