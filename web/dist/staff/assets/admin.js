const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { $ as e, Bn as t, C as n, En as r, Et as i, F as a, Gn as o, Hn as s, In as c, J as l, Jn as u, Jt as d, Ln as f, Mn as p, Nn as m, On as h, Ot as g, P as _, Qt as v, Rn as ee, S as y, T as b, Un as x, W as te, Wn as ne, Xn as re, Y as ie, Yn as ae, Yt as oe, Z as se, Zn as ce, Zt as le, _n as S, _t as ue, a as de, an as C, bn as et, c as tt, ct as nt, d as rt, dn as it, et as at, ht as ot, i as st, in as ct, jn as lt, jt as w, l as ut, ln as dt, mn as en, nn as tn, o as nn, pn as rn, q as an, qn as T, sn as on, st as sn, tn as cn, tt as ln, un, w as dn, x as E, xn as er, y as tr, zn as D } from "./shared.js";
import { a as nr, i as rr, n as O, o as ir, r as k, t as A } from "./Sheet.js";
import { n as ar, t as j } from "./Link.js";
// src/admin/parts/poll.ts
function or(e, t) {
	let n = !1, r = setInterval(async () => {
		n || document.hidden || (n = !0, await e.load(), n = !1);
	}, t);
	return () => {
		clearInterval(r), e.cancel();
	};
}
function sr(e, t, n = null) {
	let r = y(e, "", n);
	return T(() => or(r, t), [r]), r;
}
// src/admin/model/values.ts
var M = (e) => typeof e == "object" && !Array.isArray(e), cr = (e) => M(e) ? e : {}, N = (e) => e === void 0 ? [] : Array.isArray(e) ? e : [e], lr = (e) => /^\s*(true|yes)\s*$/i.test(String(e)), ur = (e) => typeof e == "string" && e.startsWith("(hidden"), dr = (e) => typeof e == "string" && e.startsWith("file:"), P = (e, t) => M(e) && Object.hasOwn(e, t) ? e[t] : void 0, F = (e, t) => t.reduce(P, e);
function I(e, t, n) {
	let r = {
		...cr(e),
		[t]: n ?? ""
	};
	return n === void 0 && delete r[t], r;
}
function ei(e, t, n) {
	let [r, ...i] = t;
	return r === void 0 ? n : n === void 0 && F(e, t) === void 0 ? e : I(e, r, ei(P(e, r), i, n));
}
var ti = (e) => Object.keys(e).length === 0;
function L(e, t) {
	return Array.isArray(e) && Array.isArray(t) ? e.length === t.length && e.every((e, n) => L(e, t[n])) : !M(e) || !M(t) ? e === t : Object.keys({
		...e,
		...t
	}).every((n) => L(P(e, n), P(t, n)));
}
function ni(e, t, n = []) {
	return L(e, t) ? [] : M(t) && (M(e) || e === void 0 && !ti(t)) ? Object.keys({
		...cr(e),
		...t
	}).flatMap((r) => ni(P(e, r), P(t, r), [...n, r])) : [n];
}
var R = (e) => e.map((e) => /^[\w-]+$/.test(e) ? e : JSON.stringify(e)).join("."), ri = (e, t) => `${e}.`.startsWith(`${t}.`) || `${t}.`.startsWith(`${e}.`);
// src/admin/model/schema.ts
function z(e) {
	return e["x-kind"] === "list" ? e.anyOf?.[1] ?? {} : e.items ?? (e.additionalProperties || e);
}
var ii = (e) => e?.anyOf?.[0]?.enum ?? [], ai = (e) => !!(e["x-secret"] ?? z(e)["x-secret"]);
function oi(e, t) {
	let n = e["x-tag"];
	if (!n) return;
	let r = String(P(t, n) ?? "").trim().toLowerCase();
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
	return t.reduce((e, t) => e.properties ? ci(e, t) : z(e), e);
}
function di(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function ea(e, t, n) {
	return ai(e) ? N(t).some(n) : Array.isArray(t) ? t.some((t) => ea(z(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => ea(ui(e, [t]), r, n));
}
// src/admin/model/center.ts
var ta = 5e3, B = 6e4, V = new tr(() => d("GET /v1/admin/config", { timeoutMs: B })), na = new tr(async () => await d("GET /v1/admin/config/schema", {})), ra = D(0), H = f(() => Math.max(ra.value, V.data.value?.version ?? 0)), U = f(() => V.data.value?.mode === "read-only"), ia = f(() => V.data.value?.level ?? 0);
function aa(e) {
	ra.value = Math.max(ra.peek(), e), V.load();
}
var oa = (e) => e.catch((e) => {
	throw e instanceof tn && e.status === 412 && aa(e.details.version), e;
}), sa = (e) => na.data.value?.properties?.[e] ?? {}, ca = (e) => sa(e)["x-kind"] === "table", W = (e) => z(sa(e)), la = (e, t = {}) => d("GET /v1/admin/config/{section}", {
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
		if (r instanceof tn && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
var da = (e) => V.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, eo = (e, t) => e.section === t.section && e.name === t.name, to = ({ base: e, values: t }) => t ? ni(e ?? {}, t) : [];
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
		let [e, r] = [R(n), F(i, n)];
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
		values: ei(e.values, t, F(e.base, t))
	};
}
function io(e, t) {
	let n = (e) => e !== void 0 && !M(e), r = t.findIndex((r, i) => n(F(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function ao(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base) {
		let i = !L(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [R(e), e]));
	for (let r of to(e)) {
		let o = io(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => F(e, o));
		!n.some((e) => ri(e, R(o))) && L(s, c) || L(c, l) || a.set(R(o), o), i = ei(i, o, l);
	}
	return {
		...r,
		values: cr(i),
		conflicts: [...a.values()]
	};
}
function oo(e, t) {
	let n = (e) => !ur(e) && !dr(e);
	return to(e).filter((r) => {
		let i = F(e.values, r);
		return R(r) === "password_hash" ? i !== void 0 : ea(ui(t, r), i, n);
	}).reduce(ro, e);
}
// src/admin/model/draft.ts
var so = 300, co = (e) => e instanceof tn && e.status === 412, lo = class {
	constructor(e) {
		C(this, "entries", D([])), C(this, "note", D("")), C(this, "lostSecrets", D(!1)), C(this, "intervening", D(null)), C(this, "applying", D("no")), C(this, "applyProblem", D(null)), C(this, "applied", D(null)), C(this, "generation", D(0)), C(this, "check", D(null)), C(this, "base", f(() => Math.min(...this.entries.value.map(({ version: e }) => e)))), C(this, "edits", f(() => this.entries.value.map(no))), C(this, "input", f(() => JSON.stringify([
			this.base.value,
			H.value,
			this.edits.value
		]))), C(this, "isChecked", f(() => this.check.value?.input === this.input.value)), C(this, "hasConflicts", f(() => this.entries.value.some(({ conflicts: e }) => e.length > 0))), C(this, "newKeys", new Map()), C(this, "store", void 0), C(this, "isChecking", !1), C(this, "isStopped", !1), this.store = new cn("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = ee(() => {
			let e = this.entries.value.map((e) => oo(e, W(e.section))), t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !L(e, t));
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
			"Idempotency-Key": dt()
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
			let r = await ct(() => d("POST /v1/admin/config/changes", {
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
			if (!(e instanceof tn)) throw e;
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
		let t = ({ base: e, values: t }, n) => !L(F(e, n), F(t, n));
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
				} : await un(on(t));
			} catch (r) {
				let i = r instanceof tn ? r : new tn(0);
				i.retryable ? await un(Math.max(i.retryAfterMs, on(t))) : this.check.value = {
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
	let n = t.find((e) => Object.hasOwn(ir, e));
	return n ? rr(n) : it(e);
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
var ds = (e) => os(e, `=${e}`), ec = (e, t) => new Intl.NumberFormat(lt.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), tc = 160;
function q(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? k("value.unset") : q(e, e.default);
	if (Array.isArray(t)) return t.map((t) => q(z(e), t)).join(", ") || k("value.none");
	if (M(t)) {
		let n = Object.entries(t).map(([t, n]) => `${t && `${t}: `}${q(ui(e, [t]), n)}`);
		return n.length > 0 ? `(${n.join(", ")})` : k("value.none");
	}
	if (ai(e) && !dr(t)) return k("value.secret");
	if (n === "boolean") return k(lr(t) ? "value.yes" : "value.no");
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
	return e.code === "config_read_only" ? k("readOnly") : e.code === "version_conflict" ? k("change.stale") : e.code === "level_too_low" ? k("level.low") : e.status === 401 ? en("refused.signedOut") : e.code ? e.detail ?? e.title ?? n(e) : k("unreachable");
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
	return w(_, {
		small: !0,
		icon: i?.succeeded ? te : ie,
		title: t,
		onClick: () => void r(),
		children: w("span", {
			"aria-live": "polite",
			children: k(i ? i.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function rc({ text: e, label: t }) {
	return w("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [w("code", {
			class: "grow",
			children: e
		}), w(nc, {
			text: e,
			label: t
		})]
	});
}
// src/admin/parts/Prose.tsx
function Y({ text: e, lang: t = "en" }) {
	let n = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
	return w("span", {
		lang: t,
		children: n.map((e, t) => t % 2 == 1 ? w("code", { children: e }, t) : e)
	});
}
var ic = {
	"agent.password_hash": "help.password",
	"key.key_sha256": "help.key",
	"hours.open": "help.open"
}, ac = (e) => e.replace(/: `\{ [^`]*\}`\.$/, ".").replaceAll("name of the table", "name of the entry");
function oc(e, t) {
	let [n, r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = nr.value;
	if (n === void 0) return i[e];
	let a = ic[`${r}.${n}`];
	return a ? k(a) : i[`${r}.${n}`] ?? i[`*.${n}`];
}
function sc({ section: e, path: t, schema: n }) {
	let r = oc(e, t), i = n["x-description"];
	return w("p", {
		class: "soft",
		children: [
			r ? w(Y, {
				text: r,
				lang: document.documentElement.lang
			}) : w(Y, { text: ac(n.description ?? "") }),
			" ",
			i && w(Y, { text: i })
		]
	});
}
// src/admin/change/Consequences.tsx
var cc = 20;
function lc({ outcome: e, entries: t = [] }) {
	let { errors: n, warnings: r, regained_access: i, retention: a } = e;
	return w(u, { children: [
		w(dc, {
			kind: "error",
			findings: n,
			entries: t
		}),
		e.removes_own_access && w(O, {
			kind: "warning",
			children: k("change.ownAccess")
		}),
		a.map(({ service: e, keep: t, conversations: n, capped: r, effective_at: i }) => w(O, {
			kind: "warning",
			children: k(r ? "retention.atLeast" : "retention.estimate", {
				service: e,
				count: n,
				keep: q({ "x-kind": "duration" }, t),
				time: et(i)
			})
		}, e)),
		i.length > 0 && w(O, {
			kind: "warning",
			children: [k("change.regained", { count: i.length }), w(uc, {
				items: i,
				children: (e) => `${cs(e)} (${e.roles.join(", ")})`
			})]
		}),
		w(dc, {
			kind: "warning",
			findings: r,
			entries: t
		})
	] });
}
function uc({ items: e, children: t }) {
	return w("ul", {
		class: "admin-findings",
		children: [e.slice(0, cc).map((e, n) => w("li", { children: t(e) }, n)), e.length > cc && w("li", { children: k("words.more", { count: e.length - cc }) })]
	});
}
function dc({ kind: e, findings: t, entries: n }) {
	if (t.length === 0) return null;
	let r = ({ edit: e = -1, key: t, line: r, path: i }) => {
		let a = n[e];
		if (!a) return w("code", { children: i });
		let { section: o, name: s } = a, c = o === "flow" ? r && k("flow.line", { line: r }) : t && us(o, t.split("."));
		return w(j, {
			to: s ? {
				section: o,
				name: s
			} : { section: o },
			children: [cs(a), c].filter(Boolean).join(" · ")
		});
	};
	return w("div", {
		class: `admin-notice ${e}`,
		children: w(uc, {
			items: t,
			children: (e) => w(u, { children: [
				r(e),
				": ",
				w(Y, { text: e.message })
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
	return t.length === 0 ? null : w("figure", {
		class: "admin-diff",
		tabIndex: 0,
		dir: "ltr",
		"aria-label": k("change.diff"),
		children: [t.slice(0, el).map(({ kind: e, text: t, number: n, isFirst: r }, i) => w("div", {
			class: `${e} ${r ? "first" : ""}`,
			children: [
				w("span", {
					"aria-hidden": "true",
					children: n
				}),
				w("span", { children: tl[e] }),
				w("code", { children: t })
			]
		}, i)), (e.truncated || t.length > el) && w("figcaption", { children: k("change.truncated") })]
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
	return i === "fact" || ai(a) && o.from === o.to ? k("words.replaced", o) : r === void 0 && a.default === void 0 ? k("words.removed", o) : k(i === "new" || n === void 0 && a.default === void 0 ? "words.set" : "words.changed", o);
}
function ol({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = cs({
		section: e,
		name: t
	});
	if (!n) return k(`words.entry.${r}`, { entry: s });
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
	return w("ul", {
		class: "admin-words",
		children: [e.slice(0, il).map((e, t) => w("li", { children: ol(e) }, t)), t > il && w("li", { children: k("words.more", { count: t - il }) })]
	});
}
// src/admin/change/Panel.tsx
var cl = 400;
function ll() {
	let e = G(), t = e.entries.value, { outcome: n, entries: r } = e.check.value ?? {}, i = e.intervening.value;
	return w("aside", {
		class: "admin-change",
		id: "change",
		tabIndex: -1,
		"aria-labelledby": "change-title",
		children: [
			w("h2", {
				id: "change-title",
				children: k("change.title")
			}),
			e.lostSecrets.value && w(O, {
				kind: "warning",
				children: k("change.lostSecrets")
			}),
			t.length === 0 ? w(ul, { draft: e }) : w(u, { children: [
				t.map((e) => w(eu, { entry: e }, `${e.section} ${e.name}`)),
				i && w(O, { children: [w("p", {
					role: "status",
					children: k("change.intervening", { version: i.version })
				}), w(sl, { changes: i.changes })] }),
				n && w(lc, {
					outcome: n,
					entries: r
				}),
				n && w(rl, { diff: n.diff }),
				w(ru, { draft: e })
			] })
		]
	});
}
function ul({ draft: e }) {
	let t = e.applied.value, n = x(null);
	if (T(() => {
		document.activeElement === document.body && n.current?.focus();
	}, [t]), !t) return w("p", {
		class: "soft",
		children: k(U.value ? "readOnly" : "change.none")
	});
	let { version: r, applied: i } = t.outcome;
	return w(u, { children: [w("p", {
		class: "row",
		role: "status",
		tabIndex: -1,
		ref: n,
		children: [w(te, {}), k(i ? "change.applied" : "change.same", { version: r })]
	}), w(j, {
		to: {
			page: "versions",
			version: String(r)
		},
		children: k("change.review")
	})] });
}
function dl() {
	let e = G(), t = e.applied.value;
	return t?.keys.length ? w(b, {
		title: k("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [w("p", { children: k("key.once") }), t.keys.map(({ name: e, key: t }) => w("div", {
			class: "labelled",
			children: [w("b", { children: e }), w(rc, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function eu({ entry: e }) {
	let t = G(), { section: n, name: r, base: i, values: a, conflicts: o } = e, s = cs(e), c = (e) => n === "flow" ? k("words.steps") : al({
		section: n,
		path: e,
		from: F(i, e),
		to: F(a, e),
		only: i ? void 0 : "new"
	});
	return w("div", {
		class: "entry",
		children: [
			w("div", {
				class: "row",
				children: [w("h3", {
					class: "grow",
					children: w(j, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: k(`words.entry.${a ? i ? "changed" : "added" : "removed"}`, { entry: s })
					})
				}), w(_, {
					bare: !0,
					small: !0,
					icon: l,
					iconLabel: k("change.undo", { entry: s }),
					onClick: () => t.revert(e, [])
				})]
			}),
			w("ul", {
				class: "admin-words",
				children: to(e).map((e) => w("li", { children: c(e) }, R(e)))
			}),
			o.map((t) => w(tu, {
				entry: e,
				path: t
			}, R(t)))
		]
	});
}
function tu({ entry: e, path: t }) {
	let n = G(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = ui(W(r), t), c = (e, n) => o ? `${k(e)}: ${q(s, F(n, t))}` : k(e), l = o ? us(r, t) : cs(e);
	return w(O, {
		kind: "error",
		children: [
			w("p", { children: k(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && w("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": k("conflict.theirText"),
				value: String(i.toml)
			}),
			w("div", {
				class: "choices-of-conflict",
				children: [w(_, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), w(_, {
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
		Icon: an,
		text: k(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: an,
		text: k("change.checking")
	};
	if (n) return {
		Icon: g,
		text: J(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: g,
		text: k("change.conflicts")
	};
	let r = t?.errors.length ?? 0, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: g,
		text: k("change.errors", { count: r })
	} : {
		Icon: te,
		text: i > 0 ? k("change.warnings", { count: i }) : k("change.valid"),
		isValid: !0
	};
}
function ru({ draft: e }) {
	let { Icon: t, text: n, isValid: r } = nu(e), i = m(!1), a = e.check.value?.outcome?.diff, o = e.applyProblem.value;
	return w("form", {
		onSubmit: (t) => {
			t.preventDefault(), r && !U.value && e.apply();
		},
		children: [
			w("p", {
				class: "verdict soft",
				role: "status",
				children: [w(t, { size: "small" }), n]
			}),
			U.value ? w(O, { children: k("readOnly") }) : w(iu, { note: e.note }),
			w(dn, { text: o ? J(o.details) : "" }),
			w("div", {
				class: "row wrap",
				children: [U.value ? a && r && w(nc, {
					text: nl(a),
					label: k("change.diff")
				}) : w(_, {
					type: "submit",
					primary: !0,
					disabled: !r,
					children: k("change.apply", { version: H.value + 1 })
				}), w(_, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						i.value && e.discard(), i.value = !0;
					},
					onBlur: () => i.value = !1,
					children: k(i.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function iu({ note: e }) {
	return ia.value < 3 ? null : w("label", {
		class: "labelled",
		children: [w("span", {
			class: "soft small-text",
			children: k("change.note")
		}), w("input", {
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
	return r ? w(O, {
		kind: "error",
		children: J(r.details)
	}) : n === null ? w("p", {
		class: "soft",
		children: k("loading")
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
	return !t && e.value.length === 0 ? null : w("div", {
		class: "row",
		children: [
			w(_, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: k("list.previous")
			}),
			w("span", {
				class: "soft",
				role: "status",
				children: k("list.page", { page: e.value.length + 1 })
			}),
			w(_, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => {
					t && t !== e.value.at(-1) && (e.value = [...e.value, t]);
				},
				children: k("list.next")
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
	})), String(a)), c = m(""), { busy: l, error: f, run: p } = E(J), h = s.data.value, g = async () => {
		let e = {
			...o.header,
			"Idempotency-Key": dt()
		}, t = {
			version: r,
			note: c.value.trim() || void 0
		}, a = await oa(v(i, {
			...o,
			header: e,
			body: t
		}));
		aa(a.version), n(), ar({
			page: "versions",
			version: String(a.version)
		});
	};
	return w(b, {
		title: k(`restore.${e}`, { version: r }),
		action: U.value ? void 0 : k("change.apply", { version: a + 1 }),
		disabled: l.value || !h || h.errors.length > 0 || h.version === a,
		error: f.value,
		onSubmit: () => void p(g),
		onClose: n,
		children: [
			e === "rollback" && w("p", {
				class: "soft",
				children: k("restore.explain")
			}),
			w(X, {
				resource: s,
				children: (e) => w(u, { children: [
					e.version === a && !e.errors.length && w("p", { children: k("change.same", { version: a }) }),
					w(sl, {
						changes: e.changes,
						count: e.change_count
					}),
					w(rl, { diff: e.diff }),
					w(lc, { outcome: e })
				] })
			}),
			U.value ? w(O, { children: k("readOnly") }) : w(iu, { note: c })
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
	return t ? k(`source.${t}`) : e;
}
var du = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${ss("key")} `);
function ed() {
	let e = au(), { cursor: t } = e, n = y(() => d("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", H.value);
	return w(A, {
		title: k("page.versions"),
		children: [w(X, {
			resource: n,
			children: ({ versions: e }) => w("table", {
				class: "admin-table",
				children: [w("thead", { children: w("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => w("th", { children: k(`versions.${e}`) }, e)) }) }), w("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => w("tr", { children: [
					w("td", { children: [
						w(j, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: k("versions.number", { version: e })
						}),
						" ",
						e === H.value && w("span", {
							class: "chip",
							children: k("versions.active")
						})
					] }),
					w("td", { children: t && S(t) }),
					w("td", { children: du(n) }),
					w("td", { children: uu(r) }),
					w("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), w(ou, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function td({ version: e }) {
	let t = y(() => cu(e), String(e)), n = m(!1), r = e === H.value, i = r ? e - 1 : e, a = t.data.value && i > 0 && w(_, {
		small: !0,
		icon: sn,
		onClick: () => n.value = !0,
		children: k("restore.rollback", { version: i })
	});
	return w(A, {
		title: k("versions.number", { version: e }),
		parent: w(j, {
			to: { page: "versions" },
			children: k("page.versions")
		}),
		actions: a,
		children: [w(X, {
			resource: t,
			children: (e) => w(u, { children: [
				w("p", {
					class: "soft",
					children: [
						r && k("versions.active"),
						e.time && et(e.time),
						du(e.author),
						uu(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && w("p", {
					dir: "auto",
					children: e.note
				}),
				w(nd, { detail: e }),
				w(sl, {
					changes: e.changes,
					count: e.change_count
				}),
				w(rl, { diff: e.diff })
			] })
		}), n.value && w(su, {
			kind: "rollback",
			version: i,
			onClose: () => n.value = !1
		})]
	});
}
function nd({ detail: { version: e, overwritten: t } }) {
	let n = m(!1);
	return t?.changes.length ? w(O, {
		kind: "warning",
		children: [w("div", {
			class: "admin-rows",
			children: [
				w("p", { children: k("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				w(sl, {
					changes: t.changes,
					count: t.change_count
				}),
				w(_, {
					small: !0,
					onClick: () => n.value = !0,
					children: k("restore.reapply")
				})
			]
		}), n.value && w(su, {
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
	L(r, N(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function sd({ checked: e, onToggle: t, children: n }) {
	return w("label", {
		class: "admin-check",
		children: [w("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), w("span", {
			dir: "auto",
			children: n
		})]
	});
}
function cd({ label: e, onRemove: t }) {
	return w(_, {
		bare: !0,
		small: !0,
		icon: l,
		iconLabel: k("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function ld(e) {
	let { schema: t, path: n, value: r } = e, i = N(r ?? di(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return w("div", {
		class: "admin-checks",
		children: ii(z(t)).map((t) => w(sd, {
			checked: i.includes(t),
			onToggle: () => Z(e, od(i, t)),
			children: ds(t) + a(t)
		}, t))
	});
}
function ud(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = N(r ?? di(t)), o = m(a), s = (e) => e.filter((e) => e !== ""), c = L(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, Z(e, s(t));
	};
	return w("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => w("div", {
			class: "row",
			children: [w(lm, {
				schema: z(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": k("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && w(cd, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function dd({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = z(e), s = o["x-kind"] === "table", c = m(""), l = c.value.trim(), u = (e, t) => {
		let i = I(n, e, t);
		a(ti(i) && !L(r, {}) ? void 0 : i);
	}, d = l !== "" && P(n, l) === void 0, f = () => {
		d && (u(l, s ? {} : ""), c.value = "");
	};
	return w("div", {
		class: "admin-rows",
		children: [Object.entries(cr(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: P(r, e)
			};
			return s ? w(tf, {
				title: e,
				onRemove: () => u(e, void 0),
				children: w(nh, {
					...i,
					onChange: (t) => u(e, t)
				})
			}, e) : w("div", {
				class: "row",
				children: [
					w("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					w(lm, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => u(e, t ?? "")
					}),
					w(cd, {
						label: e,
						onRemove: () => u(e, void 0)
					})
				]
			}, e);
		}), w("div", {
			class: "row",
			children: [w("input", {
				class: "field",
				dir: "auto",
				"aria-label": k("form.newName", { label: i }),
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && f()
			}), w(_, {
				icon: ot,
				"aria-label": k("form.addTo", { label: i }),
				onClick: f,
				children: k("form.add")
			})]
		})]
	});
}
function ef(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = N(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return w("div", {
		class: "admin-rows",
		children: [o.map((r, c) => w(tf, {
			title: k("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => Z(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => Z(e, s(c)) : void 0,
			children: w(nh, {
				schema: z(t),
				path: [...n, String(c + 1)],
				value: r,
				base: N(i)[c],
				onChange: (t) => Z(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && w(_, {
			icon: ot,
			"aria-label": k("form.addTo", { label: a }),
			onClick: () => Z(e, [...o, {}]),
			children: k("form.add")
		})]
	});
}
function tf({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return w("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [w("div", {
			class: "row",
			children: [
				w("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && w(_, {
					bare: !0,
					small: !0,
					icon: i,
					iconLabel: k("form.moveUp", { label: e }),
					onClick: n
				}),
				w(cd, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function nf({ schema: e, value: t, label: n, input: i, onChange: a }) {
	let o = M(t) ? t : I({}, "", t), s = m([]), c = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), l = (e, t) => {
		let n = I(o, e, t || void 0);
		a(Object.keys(n).some(Boolean) ? n : n[""]);
	}, u = (e, t) => w("textarea", {
		...t,
		class: "field",
		rows: 2,
		dir: "auto",
		value: String(P(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = c, l(e, t.value);
		}
	});
	return w("div", {
		class: "admin-rows",
		children: [
			u("", {
				...i,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			c.map((e) => w("div", {
				class: "row",
				children: [w("span", {
					class: "map-key",
					children: er(e)
				}), u(e, {
					lang: e,
					"aria-label": k("form.translation", {
						label: n,
						language: er(e)
					})
				})]
			}, e)),
			w("select", {
				class: "field fit quiet",
				"aria-label": k("form.translateLabel", { label: n }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...c, e.value],
				children: [w("option", {
					value: "",
					children: k("form.translate")
				}), r.filter((e) => !c.includes(e)).map((e) => w("option", {
					value: e,
					children: er(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var rf = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], af = `(${rf.join("|")})`, of = RegExp(`^${af}(?:-${af})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function sf(e) {
	let t = rf.map(() => []);
	for (let n of e) {
		let e = of.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = rf.indexOf(r), c = (rf.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function cf(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${rf[n]}${i > n ? `-${rf[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var lf = {
	from: "09:00",
	to: "17:00"
}, uf = (e) => new Intl.DateTimeFormat(lt.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function df(e) {
	let n = sf(N(e.value).map(String)), r = t(() => n !== void 0, []);
	if (!n || !r) return w(ud, { ...e });
	let i = (t) => Z(e, cf(t));
	return w("div", {
		class: "admin-week",
		children: [n.map((e, t) => w(ep, {
			name: uf(t),
			ranges: e,
			onChange: (e) => i(n.with(t, e))
		}, t)), w("div", {
			class: "row wrap",
			children: [w(_, {
				small: !0,
				icon: ie,
				onClick: () => i(n.map((e, t) => t < 5 ? n[0] ?? [] : e)),
				children: k("hours.copy")
			}), w(_, {
				small: !0,
				onClick: () => i(n.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: k("hours.always")
			})]
		})]
	});
}
function ep({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => w("input", {
		type: "time",
		class: "field fit",
		"aria-label": k(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return w("div", {
		class: "day",
		children: [w(sd, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [lf]),
			children: e
		}), w("div", {
			class: "admin-rows",
			children: [t.length === 0 && w("span", {
				class: "soft closed",
				children: k("hours.closed")
			}), t.map((a, o) => w("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? w(_, {
						bare: !0,
						small: !0,
						icon: ot,
						iconLabel: k("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : w(cd, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && w("span", {
						class: "soft small-text",
						children: k(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function tp(e) {
	let t = N(e.value).map(String), n = m(""), r = () => {
		n.value && Z(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return w("div", {
		class: "admin-rows",
		children: [w("ul", {
			class: "admin-checks",
			children: t.map((n) => w("li", {
				class: "chip",
				children: [n, w(cd, {
					label: n,
					onRemove: () => Z(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), w("div", {
			class: "row",
			children: [w("input", {
				type: "date",
				class: "field fit",
				"aria-label": k("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), w(_, {
				icon: ot,
				"aria-label": k("form.addTo", { label: e.label }),
				onClick: r,
				children: k("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var np = 200;
function rp({ label: e, onSearch: t }) {
	let n = x(void 0);
	return T(() => () => clearTimeout(n.current), []), w("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(n.current), n.current = setTimeout(() => t(e.trim()), np);
		}
	});
}
// src/admin/form/References.tsx
var ip = 20, ap = [
	1,
	2,
	3,
	4,
	5
];
function op(e, t) {
	let n = t?.title ?? t?.nick;
	return {
		name: e,
		label: n === void 0 ? e : rt(String(n)) === e ? String(n) : `${n} (${e})`
	};
}
function sp(e, n, r) {
	let i = G(), a = m(""), o = y(() => la(e, {
		q: a.peek(),
		limit: ip
	}), e, `${H} ${a}`), s = t(() => n, []), { entries: c = [], built_in: l = [], total: d = 0 } = o.data.value ?? {}, f = i.entries.value.filter((t) => t.section === e), p = [
		...l.map((e) => op(e)),
		...c.map(({ name: e, values: t }) => op(e, t)),
		...f.map(({ name: e, values: t }) => op(e, t))
	].filter(({ name: e }) => !f.some((t) => t.name === e && !t.values)), h = new Map(p.map((e) => [e.name, e])), g = [...new Set([
		...s,
		...h.keys(),
		...n
	])].map((e) => h.get(e) ?? op(e));
	return {
		options: g,
		search: w(u, { children: [
			(d > ip || a.value) && w(u, { children: [w(rp, {
				label: k("reference.search", { label: r }),
				onSearch: (e) => a.value = e
			}), w("span", {
				class: "soft small-text",
				role: "status",
				children: k("reference.found", {
					shown: c.length,
					count: d
				})
			})] }),
			o.data.value && g.length === 0 && !a.value && w("p", {
				class: "soft",
				children: [
					k("reference.none"),
					" ",
					w(j, {
						to: { section: e },
						children: K(e)
					})
				]
			}),
			w(dn, { text: o.problem.value ? J(o.problem.value.details) : "" })
		] })
	};
}
function cp({ schema: e, value: t, label: n, required: r, input: i, onChange: a }) {
	let { options: o, search: s } = sp(e["x-section"] ?? "", N(t).map(String), n);
	return w("div", {
		class: "admin-rows",
		children: [w("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [w("option", {
				value: "",
				children: k(r ? "form.choose" : "form.none")
			}), o.map(({ name: e, label: t }) => w("option", {
				value: e,
				children: t
			}, e))]
		}), s]
	});
}
function lp(e) {
	let { schema: t, value: n, label: r } = e, i = N(n ?? di(t)).map(String), { options: a, search: o } = sp(z(t)["x-section"] ?? "", i, r);
	return w("div", {
		class: "admin-rows",
		children: [o, w("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => w(sd, {
				checked: i.includes(t),
				onToggle: () => Z(e, od(i, t)),
				children: n
			}, t))
		})]
	});
}
function up({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = sp("skill", Object.keys(cr(e)), n), o = (n, i) => {
		let a = I(e, n, i);
		r(ti(a) && !L(t, {}) ? void 0 : a);
	};
	return w("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = P(e, t);
			return w("div", {
				class: "row skill",
				children: [w(sd, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && w("select", {
					class: "field fit",
					"aria-label": k("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: ap.map((e) => w("option", {
						value: e,
						children: k("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var dp = [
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
function em({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let s = o(), c = e["x-kind"] === "integer", l = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? dp : [], d = {
		...i,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(t.at(-1) ?? "") || String(r).includes("\n") ? w("textarea", {
		rows: 4,
		...d
	}) : l.length === 0 ? w("input", {
		autocomplete: "off",
		...d
	}) : w(u, { children: [w("input", {
		autocomplete: "off",
		list: s,
		...d
	}), w("datalist", {
		id: s,
		children: l.map((e) => w("option", { value: e }, e))
	})] });
}
function tm({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? w("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(lr(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? lr(e.value) : void 0),
		children: [
			w("option", {
				value: "",
				children: k("form.default")
			}),
			w("option", {
				value: "true",
				children: k("value.yes")
			}),
			w("option", {
				value: "false",
				children: k("value.no")
			})
		]
	}) : w("input", {
		...r,
		type: "checkbox",
		checked: lr(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === lr(n ?? e.default) ? n : t)
	});
}
function nm({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return w("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && w("option", {
			value: "",
			children: k(r ? "form.choose" : "form.default")
		}), ii(e).map((e) => w("option", {
			value: e,
			children: ds(e)
		}, e))]
	});
}
function rm({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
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
	return w("div", {
		class: "row",
		children: [w("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: d,
			placeholder: s?.unit === f ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => p(e.value, f)
		}), w("select", {
			class: "field fit",
			"aria-label": k("form.unit", { label: r }),
			value: f.symbol,
			onChange: ({ currentTarget: e }) => p(d, o[e.selectedIndex] ?? f),
			children: o.map(({ symbol: e, name: t }) => w("option", {
				value: e,
				children: ec(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function im(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = ii(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return w("div", {
		class: "row wrap",
		children: [w(rm, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), w("label", {
			class: "admin-check",
			children: [w("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), ds(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var am = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function om({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: s }) {
	let c = x(null), l = m(!1), u = m(!1);
	if (ne(() => {
		l.value && c.current?.querySelector(".field")?.focus();
	}, [l.value]), ur(n) && !l.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return w("div", {
			class: "row",
			children: [
				w("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : k("secret.stored")
				}),
				w(_, {
					"aria-label": k("secret.replaceLabel", { label: i }),
					onClick: () => l.value = !0,
					children: k("secret.replace")
				}),
				!a && w(_, {
					bare: !0,
					"aria-label": k("form.removeLabel", { label: i }),
					onClick: () => s(void 0),
					children: k("form.remove")
				})
			]
		});
	}
	let d = e.description ?? "", f = /\bPEM\b|JSON key|\.p8/.test(d), p = f || dr(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), h = {
		...o,
		class: "field",
		spellcheck: !1,
		value: ur(n) ? "" : String(n ?? ""),
		placeholder: ur(n) ? k("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => s(e.value || (l.value ? r : void 0))
	}, g = () => {
		u.value = !0, s(am());
	};
	return w("div", {
		class: "row",
		ref: c,
		children: [
			f ? w("textarea", {
				rows: 3,
				...h
			}) : p || u.value ? w("input", {
				autocomplete: "off",
				...h
			}) : w("input", {
				type: "password",
				autocomplete: "new-password",
				...h
			}),
			!p && w(_, {
				bare: !0,
				icon: u.value ? ln : at,
				iconLabel: k(u.value ? "secret.hide" : "secret.show"),
				onClick: () => u.value = !u.value
			}),
			d.includes("whsec_") && w(_, {
				onClick: g,
				children: k("secret.generate")
			})
		]
	});
}
function sm(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = N(n), c = N(r), l = s.length > 0 ? s : [""];
	return w("div", {
		class: "admin-rows",
		children: [l.map((n, s) => ce(om, {
			...e,
			key: l.length - s,
			schema: {
				...z(t),
				description: t.description
			},
			value: n,
			base: c[s - (l.length - c.length)],
			required: e.required && l.length === 1,
			label: s === 0 ? i : k("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": k("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? l.toSpliced(s, 1) : l.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && w(_, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: k("secret.rotate")
		})]
	});
}
function cm({ value: e, onChange: t }) {
	let n = G(), { busy: r, error: i, run: a } = E(J), o = e === void 0 ? "key.none" : ur(e) ? "key.stored" : "key.new";
	return w("div", {
		class: "admin-rows",
		children: [
			w("p", {
				role: "status",
				children: k(o)
			}),
			w(_, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: k("key.generate")
			}),
			w(dn, { text: i.value })
		]
	});
}
function lm(e) {
	let { section: t } = s(id), { schema: n, path: r } = e, i = `${t}.${r.join(".")}`;
	if (i === "hours.open") return w(df, { ...e });
	if (i === "hours.closed") return w(tp, { ...e });
	if (i === "key.key_sha256") return w(cm, { ...e });
	if (ai(n)) return n["x-kind"] === "list" ? w(sm, { ...e }) : w(om, { ...e });
	switch (n["x-kind"]) {
		case "boolean": return w(tm, { ...e });
		case "choice": return w(nm, { ...e });
		case "duration":
		case "size": return w(rm, { ...e });
		case "either": return w(im, { ...e });
		case "localized": return w(nf, { ...e });
		case "reference": return w(cp, { ...e });
		case "list": return w(um, { ...e });
		case "map": return r.at(-1) === "skills" ? w(up, { ...e }) : w(dd, { ...e });
		case "named": return w(dd, { ...e });
		case "tables": return w(ef, { ...e });
		default: return w(em, { ...e });
	}
}
function um(e) {
	let t = z(e.schema)["x-kind"];
	return w(t === "reference" ? lp : t === "choice" ? ld : ud, { ...e });
}
// src/admin/form/layout.ts
var dm = {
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
}, eh = 8;
function th(e, t, n) {
	let r = dm[e];
	if (!r && t.length <= eh) return [t, []];
	let i = (r ?? []).flatMap((e) => t.filter((t) => t.name === e)), a = t.filter((e) => !i.includes(e)), o = ({ name: e, required: t }) => t || P(n, e) !== void 0;
	return [[...i, ...a.filter(o)], a.filter((e) => !o(e))];
}
// src/admin/form/Fields.tsx
function nh({ schema: e, path: t, value: n, base: r, onChange: i }) {
	let { section: a, errors: o } = s(id), c = li(e, n), [l, u] = t.length === 0 ? th(a, c, r) : [c, []], d = (t, r) => {
		let a = I(n, t, r);
		i((oi(e, a) === oi(e, n) ? [] : c.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => I(e, t.name, void 0), a));
	}, f = ({ name: i, schema: a, required: o }) => w(ah, {
		schema: i === e["x-tag"] ? rh(a, oi(e, n)) : a,
		path: [...t, i],
		value: P(n, i),
		base: P(r, i),
		required: o,
		onChange: (e) => d(i, e)
	}, i);
	return w("div", {
		class: "admin-fields",
		children: [l.map(f), u.length > 0 && w(ih, {
			title: k("form.more", { count: u.length }),
			reveal: u.some(({ name: e }) => ad(o, [e], !0).length > 0 || !L(P(n, e), P(r, e))),
			children: w("div", {
				class: "admin-fields",
				children: u.map(f)
			})
		})]
	});
}
var rh = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function ih({ title: e, reveal: t, children: n }) {
	let r = m(t);
	return T(() => {
		t && (r.value = !0);
	}, [t]), w("div", {
		class: "admin-fold",
		children: [w("button", {
			type: "button",
			"aria-expanded": r.value,
			onClick: () => r.value = !r.value,
			children: [w(ue, { size: "small" }), e]
		}), r.value && w("div", { children: n })]
	});
}
function ah(e) {
	let { schema: t, path: n, value: r, base: i, required: a, onChange: c } = e, { section: l, isNew: u, errors: d, warnings: f } = s(id), p = o(), m = ls(l, n), h = t["x-kind"], _ = !L(r, i), v = h === "table" || h === "tables" || h === "named", [ee, y] = [ad(d, n, !v), ad(f, n, !v)], b = w("div", {
		id: `${p}-notes`,
		class: "admin-notes",
		children: [
			[...ee, ...y].map((e) => w("p", {
				class: ee.includes(e) ? "error" : "warning",
				children: [w(g, { size: "small" }), w(Y, { text: e.message })]
			}, e.message)),
			w(sc, {
				section: l,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > ia.value && w("p", { children: k("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
	if (h === "table") return w(ih, {
		title: m,
		reveal: _ || ad(d, n, !0).length > 0,
		children: [b, w(nh, {
			...e,
			onChange: (e) => c(ti(e) && !L(i, {}) ? void 0 : e)
		})]
	});
	let x = function(e, t) {
		return t.at(-1) === "key_sha256" ? !1 : ai(e) || ![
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
	return w("div", {
		class: `admin-field ${v ? "wide" : ""} ${ie ? "changed" : ""}`,
		"data-key": n.join("."),
		...re,
		children: [w("div", {
			class: "name",
			children: [w(te, {
				id: `${p}-label`,
				...x && { for: p },
				children: m
			}), w("span", {
				class: "soft small-text",
				children: [w("code", { children: n.at(-1) }), a && ` · ${k("form.required")}`]
			})]
		}), w("div", { children: [
			w("div", {
				class: "control",
				children: w(lm, {
					...e,
					label: m,
					input: {
						id: p,
						...ne,
						"aria-invalid": ee.length > 0 || void 0
					}
				})
			}),
			ie && w("p", {
				class: "was",
				children: ai(t) && i !== void 0 ? k("form.wasSecret") : k("form.was", { value: q(t, i) })
			}),
			b
		] })]
	});
}
// src/admin/sections/Agent.tsx
function oh({ agent: e }) {
	return w(u, { children: [!U.value && w(sh, { agents: [e] }), w(ch, { agent: e })] });
}
function sh({ agents: e, onDone: t }) {
	let n = m(!1), r = m(null), { busy: i, error: a, run: o } = E(J), s = {
		count: e.length,
		name: e[0] ?? ""
	}, c = async () => {
		let t = {
			"If-Match": String(H.peek()),
			"Idempotency-Key": dt()
		}, n = await oa(v("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: B
		}));
		r.value = n.passwords, aa(n.version);
	}, l = () => {
		r.value && t?.(), n.value = !1, r.value = null;
	}, [d, f] = r.value ?? [];
	return w(u, { children: [w(_, {
		small: !0,
		onClick: () => n.value = !0,
		children: k("agent.reset", s)
	}), n.value && w(b, {
		title: k("agent.reset", s),
		action: r.value ? void 0 : k("agent.resetNow"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(c),
		onClose: l,
		children: [
			w("p", {
				role: "status",
				children: k(r.value ? "agent.resetDone" : "agent.resetExplain", s)
			}),
			d && !f && w(rc, {
				text: d.password,
				label: k("agent.temporary")
			}),
			f && w(_, {
				icon: se,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(r.value ?? []),
				children: k("agent.download")
			})
		]
	})] });
}
function ch({ agent: e }) {
	let t = m("closed"), { busy: n, error: r, run: i } = E(J), a = async () => {
		await v("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), t.value = "done";
	};
	return w(u, { children: [w(_, {
		small: !0,
		onClick: () => t.value = "asking",
		children: k("agent.signOut")
	}), t.value !== "closed" && w(b, {
		title: k("agent.signOut"),
		action: t.value === "asking" ? k("agent.signOutNow") : void 0,
		disabled: n.value,
		error: r.value,
		onSubmit: () => void i(a),
		onClose: () => t.value = "closed",
		children: w("p", {
			role: "status",
			children: k(t.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
		})
	})] });
}
var lh = 8, uh = 22, dh = 12, eg = ({ top: e }, t) => e + lh + 18 * (t + .5), tg = ({ step: e }) => e?.condition ? 2 : 1;
function ng(e) {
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
function rg({ steps: e, branches: t }) {
	let n = (t) => t === void 0 ? e.length : e.findIndex((e) => e.name === t), r = ({ from: e, to: t }) => n(t) === n(e) + 1, i = 1, a = [...e, void 0].map((e) => {
		let n = t.filter(({ from: t }) => t === e?.name).filter((e) => e.kind === "result" || !r(e)), a = {
			step: e,
			top: i,
			height: 0,
			exits: n
		};
		return a.height = 16 + 18 * (tg(a) + n.length), i += a.height + uh, a;
	}), o = a.filter(({ step: e }) => t.some((t) => t.from === e?.name && r(t))).map((e) => `M100 ${e.top + e.height}v21`), s = a.flatMap((e) => e.exits.flatMap((t, i) => {
		let o = a[n(t.to)];
		return o && !r(t) ? [[eg(e, tg(e) + i), eg(o, 0)]] : [];
	})), c = ng(s), l = (e) => 218 + dh * e, u = s.map(([e, t], n) => `M200 ${e}H${l(c[n] ?? 0)}V${t}H202`);
	return {
		boxes: a,
		arrows: [...o, ...u],
		width: l(Math.max(0, ...c)) + 4,
		height: i - uh + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
function ig({ kind: e, result: t, to: n }) {
	return `${e === "result" ? t : k(e === "skipped" || e === "closed" ? `flow.${e}` : "flow.then")} → ${n ?? k("flow.end")}`;
}
function ag({ graph: e, onSelect: t }) {
	let { boxes: n, arrows: r, width: i, height: a } = rg(e);
	return w("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`
		},
		children: [w("svg", {
			width: i,
			height: a,
			"aria-hidden": "true",
			children: [w("marker", {
				id: "arrow",
				viewBox: "0 0 8 8",
				refX: "7",
				refY: "4",
				markerWidth: "7",
				markerHeight: "7",
				orient: "auto",
				children: w("path", { d: "M1 1l6 3-6 3" })
			}), r.map((e) => w("path", {
				d: e,
				"marker-end": "url(#arrow)"
			}, e))]
		}), w("ol", {
			"aria-label": k("flow.diagram"),
			children: n.map(({ step: e, top: n, height: r, exits: i }) => w("li", {
				class: e?.after_chat ? "after" : "",
				style: {
					top: `${n}px`,
					width: "200px",
					height: `${r}px`
				},
				children: e ? w("button", {
					type: "button",
					title: e.after_chat ? k("flow.afterChat") : void 0,
					onClick: () => t(e.name),
					children: [
						w("span", { children: [
							w("b", { children: e.name }),
							" ",
							w("span", {
								class: "soft",
								children: ["· ", ds(`step.${e.action}`)]
							})
						] }),
						e.condition && w("span", {
							title: e.condition,
							children: k("flow.if", { condition: e.condition })
						}),
						i.map(ig).map((e) => w("span", {
							class: "soft",
							title: e,
							children: e
						}, e))
					]
				}) : w("p", { children: k("flow.end") })
			}, n))
		})]
	});
}
// src/admin/sections/flow/steps.ts
var og = {
	say: "say = \"Hello {{ nick }}!\"",
	ask: "ask = \"What is it about?\"\nchoices = [\"Order\", \"Invoice\"]\nsave = \"customer.topic\"",
	queue: "queue = \"\"\nwithin = \"10m\"",
	bot: "bot = \"\"",
	call: "call = \"\"",
	close: "close = \"Thank you. Goodbye.\""
};
function sg(e, t, n) {
	let r = t;
	for (let e = 2; n.includes(`"${r}"`); e += 1) r = `${t}-${e}`;
	return `[[flow.${e}]]
step = "${r}"
${og[t]}
`;
}
// src/admin/sections/flow/FlowEditor.tsx
function cg({ name: e, text: t, stored: n, errors: r, warnings: i, onChange: a }) {
	let o = G(), s = x(null), c = x(n), l = o.find({
		section: "flow",
		name: e
	}) === void 0 ? n : o.check.value?.outcome?.graphs[e];
	l && (c.current = l);
	let d = t.split("\n"), f = (e) => {
		let t = d.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		s.current?.focus({ preventScroll: !0 }), s.current?.setSelectionRange(t, t + (d[e - 1]?.length ?? 0)), s.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, p = [...r, ...i], m = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return w(u, { children: [w("div", {
		class: "row wrap",
		role: "group",
		"aria-label": k("flow.add"),
		children: Object.keys(og).map((n) => w(_, {
			small: !0,
			icon: ot,
			onClick: () => a(`${t.trimEnd()}

${sg(e, n, t)}`),
			children: ds(`step.${n}`)
		}, n))
	}), w("div", {
		class: "admin-flow",
		children: [w("div", {
			class: "admin-rows",
			children: [w("div", {
				class: "editor",
				dir: "ltr",
				children: [w("div", {
					class: "numbers",
					"aria-hidden": "true",
					children: d.map((e, t) => w("div", {
						class: m(p.find(({ line: e }) => e === t + 1)),
						children: t + 1
					}, t))
				}), w("textarea", {
					ref: s,
					"aria-label": k("flow.text"),
					"aria-describedby": "flow-findings",
					"aria-invalid": r.length > 0 || void 0,
					wrap: "off",
					spellcheck: !1,
					autocapitalize: "off",
					rows: d.length + 1,
					value: t,
					onInput: ({ currentTarget: e }) => a(e.value)
				})]
			}), w("div", {
				id: "flow-findings",
				class: "admin-notes",
				children: p.map((e, t) => w("p", {
					class: m(e),
					children: [e.line !== void 0 && w("button", {
						type: "button",
						onClick: () => f(e.line ?? 1),
						children: k("flow.line", { line: e.line })
					}), w(Y, { text: e.message })]
				}, t))
			})]
		}), w("div", {
			class: "admin-rows picture",
			children: [c.current && w(ag, {
				graph: c.current,
				onSelect: (e) => f(function(e, t) {
					return e.split("\n").findIndex((e) => /\bstep\s*=\s*["']([^"']*)/.exec(e)?.[1] === t) + 1;
				}(t, e) || 1)
			}), !l && o.isChecked.value && w("p", {
				class: "soft small-text",
				children: k("flow.stale")
			})]
		})]
	})] });
}
// src/admin/sections/Integrations.tsx
var lg = 15e3, ug = 20, Q = new tr(async () => (await d("GET /v1/admin/integrations", {})).integrations), dg = f(() => Q.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function e_() {
	return w(A, {
		title: k("page.integrations"),
		children: w(X, {
			resource: Q,
			children: (e) => e.length === 0 ? w("p", { children: k("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return w("div", {
					class: "admin-status admin-rows",
					children: [w("h2", { children: w(j, {
						to: ca(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: cs({
							section: t,
							name: n === t ? "" : n
						})
					}) }), w(n_, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function t_({ section: e, name: t }) {
	let n = (Q.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : w("section", {
		class: "admin-status admin-rows",
		"aria-label": k("health.title"),
		children: [
			n.map((t) => w(n_, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && w(a_, { name: t }),
			(e === "channel" || e === "webhook") && w(s_, { name: t })
		]
	});
}
function n_({ integration: { kind: e, name: t, status: n, nodes: r }, isNamed: i }) {
	let a = m(null), { busy: o, error: s, run: c } = E(J), l = async () => {
		a.value = null, a.value = await d("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: t
			},
			timeoutMs: B
		}), Q.load();
	};
	return w(u, { children: [
		w("div", {
			class: "row",
			children: [w("b", {
				class: n === "failing" ? "failing" : "",
				children: [i && `${t}: `, k(`health.${n}`)]
			}), w(_, {
				small: !0,
				"aria-disabled": o.value,
				"aria-label": k("health.testLabel", { name: t }),
				onClick: () => void c(l),
				children: k("health.test")
			})]
		}),
		r.map((e) => w(r_, { ...e }, e.node)),
		w("div", {
			role: "status",
			children: o.value ? k("health.testing") : a.value && w(i_, { ...a.value })
		}),
		w(dn, { text: s.value })
	] });
}
function r_({ node: e, last_success_at: t, last_error: n, circuit_open: r }) {
	let i = [
		e,
		r && k("health.open"),
		t && k("health.success", { time: S(t) }),
		n && k("health.error", { time: S(n.at) })
	];
	return w("p", {
		class: "soft",
		children: [
			i.filter(Boolean).join(" · "),
			" ",
			n && w(Y, { text: `(${n.detail})` })
		]
	});
}
function i_({ stage: e, duration_ms: t, detail: n, findings: r }) {
	return w(O, {
		kind: e ? "warning" : "info",
		children: [
			e ? k(`health.stage.${e}`) : k("health.passed", { time: t }),
			" ",
			w(Y, { text: n }),
			w("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => w("li", { children: w(Y, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function a_({ name: e }) {
	let t = sr(() => d("GET /v1/channels", {}), lg, H.value).data.value?.channels.find((t) => t.name === e);
	return t ? w(o_, { ...t }) : null;
}
function o_({ status: e, webhook_url: t, last_received_at: n, last_bad_signature_at: r, last_error: i }) {
	return w(u, { children: [
		e !== "ok" && w(O, {
			kind: "warning",
			children: [
				k(`channel.${e}`),
				". ",
				i && w(Y, { text: [i.detail, i.fix].filter(Boolean).join(" ") })
			]
		}),
		n && w("p", {
			class: "soft",
			children: k("channel.received", { time: S(n) })
		}),
		r && w("p", {
			class: "soft",
			children: k("channel.badSignature", { time: S(r) })
		}),
		t && w(u, { children: [
			w("p", { children: k("channel.url") }),
			w(rc, {
				text: t,
				label: k("channel.url")
			}),
			t.startsWith("/") && w(j, {
				to: { section: "messaging" },
				children: k("channel.noPublicUrl")
			})
		] })
	] });
}
function s_({ name: e }) {
	let t = m(!1);
	return w(u, { children: [w(_, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: k("failed.title")
	}), t.value && w(c_, { name: e })] });
}
function c_({ name: e }) {
	let t = y(() => d("GET /v1/records", { query: {
		undelivered: e,
		limit: ug
	} }), e);
	return t.problem.value?.status === 403 ? w("p", { children: k("failed.forbidden") }) : w(X, {
		resource: t,
		children: ({ records: e, cursor: t }) => w(u, { children: [
			e.length === 0 && w("p", { children: k("failed.none") }),
			w("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => w("li", { children: w("a", {
					href: `${ut("history")}?session=${e}`,
					children: `${S(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && w("p", {
				class: "soft",
				children: k("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Widget.tsx
function l_({ service: t }) {
	let n = m(!1), r = m(!1), i = V.data.value?.public_url;
	if (!i) return w(O, { children: w(j, {
		to: { section: "messaging" },
		children: k("widget.noPublicUrl")
	}) });
	let a = `${i}/chat?${new URLSearchParams({ service: t })}`;
	return w("section", {
		class: "admin-widget admin-rows",
		"aria-labelledby": "widget-title",
		children: [
			w("h2", {
				id: "widget-title",
				children: k("widget.title")
			}),
			w("p", {
				class: "soft",
				children: k("widget.explain")
			}),
			w(rc, {
				label: k("widget.snippet"),
				text: `<script src="${i}/chat.js" data-service="${t}" async><\/script>`
			}),
			w("div", {
				class: "row wrap",
				children: [w(_, {
					small: !0,
					icon: at,
					"aria-expanded": n.value,
					onClick: () => {
						document.addEventListener("securitypolicyviolation", () => r.value = !0, { once: !0 }), n.value = !n.value;
					},
					children: k("widget.preview")
				}), w("a", {
					class: "button low bare",
					href: a,
					target: "_blank",
					rel: "noreferrer",
					children: [w(e, {}), k("widget.open")]
				})]
			}),
			n.value && w("p", {
				class: "soft",
				children: k("widget.real")
			}),
			n.value && r.value && w(O, {
				kind: "warning",
				children: k("widget.blocked")
			}),
			n.value && w("iframe", {
				title: k("widget.preview"),
				src: a
			}, H.value)
		]
	});
}
// src/admin/sections/Entry.tsx
function u_({ section: e, name: t }) {
	let n = G(), r = {
		section: e,
		name: t
	}, i = y(() => ua(r), `${e} ${t}`, H.value), a = i.data.value, o = n.find(r), s = (o ? o.values : a?.base) && w(u, { children: [e === "agent" && a?.base && w(oh, { agent: t }), w(_, {
		small: !0,
		bare: !0,
		onClick: () => {
			a && n.put(a, void 0), t && !a?.base && ar({ section: e });
		},
		children: k(t ? "entry.delete" : "entry.remove")
	})] });
	return w(A, {
		title: t || K(e),
		parent: t && w(j, {
			to: { section: e },
			children: K(e)
		}),
		actions: s,
		children: [!t && w(sc, {
			section: e,
			path: [],
			schema: sa(e)
		}), w(X, {
			resource: i,
			children: (e) => w(d_, { stored: e })
		})]
	});
}
function d_({ stored: e }) {
	let t = G(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = function(e, t) {
		let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => eo(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
		return {
			errors: a(n?.errors),
			warnings: a(n?.warnings)
		};
	}(t, e);
	if (!o) return w(e1, { stored: e });
	if (n === "flow") {
		let n = String(o.toml);
		return w(cg, {
			name: r,
			text: n,
			stored: e.graph,
			...s,
			onChange: (n) => t.put(e, { toml: n })
		});
	}
	return w(u, { children: [
		e.base && w(t_, {
			section: n,
			name: r
		}),
		s.errors.filter(({ key: e }) => !e).map(({ message: e }) => w(O, {
			kind: "error",
			children: w(Y, { text: e })
		}, e)),
		w(id.Provider, {
			value: {
				section: n,
				isNew: !a,
				...s
			},
			children: w("fieldset", {
				class: "admin-form",
				disabled: t.applying.value !== "no",
				children: w(nh, {
					schema: W(n),
					path: [],
					value: o,
					base: a,
					onChange: (n) => t.put(e, n)
				})
			})
		}),
		n === "service" && e.base && w(l_, { service: r })
	] });
}
function e1({ stored: e }) {
	let t = G(), n = t.find(e) !== void 0;
	return e.name && !n ? w("p", { children: k("entry.missing", { name: e.name }) }) : w("div", {
		class: "admin-rows",
		children: [w("p", { children: k(n ? "entry.deleted" : "entry.notSetUp") }), w(_, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: k(n ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/sections/Home.tsx
var t1 = [
	["queue", 1],
	["hours", 1],
	["agent", 2],
	["service", 1]
];
function n1() {
	let e = H.value, t = y(async () => e > 1 ? cu(e) : null, String(e)).data.value;
	return w(A, {
		title: k("page.home"),
		children: [
			ia.value < 3 && w(O, {
				kind: "warning",
				children: [
					k("level.low"),
					" ",
					w(j, {
						to: { section: "privacy" },
						children: K("privacy")
					})
				]
			}),
			t && w(nd, { detail: t }),
			w("h2", { children: k("home.steps") }),
			w("ol", {
				class: "admin-steps",
				children: t1.map(([e, t], n) => w("li", { children: [w("span", {
					class: `face ${da(e) >= t ? "ours" : ""}`,
					"aria-hidden": "true",
					children: da(e) >= t ? w(te, {}) : n + 1
				}), w("div", { children: [
					w(j, {
						to: { section: e },
						children: K(e)
					}),
					" ",
					w("span", {
						class: "soft",
						children: k("list.count", { count: da(e) })
					}),
					w("p", {
						class: "soft",
						children: k(`home.${e}`)
					})
				] })] }, e))
			}),
			t && w(u, { children: [
				w("h2", { children: k("home.latest") }),
				w("p", { children: [
					w(j, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: k("versions.number", { version: e })
					}),
					" ",
					w("span", {
						class: "soft",
						children: [du(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				w(sl, {
					changes: t.changes,
					count: t.change_count
				})
			] })
		]
	});
}
// src/admin/sections/NewEntry.tsx
var r1 = 64;
function i1(e, t) {
	let n = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return rt(t).replace(n, "-").replace(/^-+|-+$/g, "").slice(0, r1);
}
async function a1(e, t) {
	let { entries: n } = await la(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function o1(e, t, n, r) {
	if (t === "flow") return { toml: sg(n, "say", "") };
	let i = {};
	for (let { name: a, schema: o, required: s } of li(W(t), void 0)) {
		["title", "nick"].includes(a) && (s || r !== n) && (i[a] = r);
		let t = s && z(o)["x-section"], c = t && await a1(e, t);
		c && (i[a] = o["x-kind"] === "list" ? [c] : c);
	}
	return t === "hours" ? {
		zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
		open: ["mon-fri 09:00-17:00"]
	} : (t === "key" && (i.key_sha256 = await e.generateKey()), t === "agent" && (i.roles = ["agent"]), i);
}
function s1({ section: e, onClose: t }) {
	let n = G(), r = m(""), i = m(""), { busy: o, error: s, run: c } = E(J), l = i1(e, r.value), u = async () => {
		let t = r.value.trim(), a = {
			section: e,
			name: i1(e, t)
		}, o = await ua(a);
		o.base || n.find(a) ? i.value = a.name : (n.put(o, await o1(n, e, a.name, t)), ar(a));
	};
	return w(b, {
		title: k("new.title", { kind: ss(e) }),
		action: k("new.continue"),
		disabled: !l || o.value,
		error: s.value,
		onSubmit: () => void c(u),
		onClose: t,
		children: [w(a, {
			label: k(e === "agent" ? "new.signInName" : "list.name"),
			autocomplete: "off",
			error: l && i.value === l ? k("new.taken", { name: l }) : void 0,
			onInput: ({ currentTarget: e }) => r.value = e.value
		}), w("p", {
			class: "soft",
			children: l ? k("new.storedAs", { name: l }) : k("new.rule")
		})]
	});
}
// src/admin/sections/List.tsx
var c1 = ({ base: e, values: t }) => k(t ? e ? "state.changed" : "state.new" : "state.deleted");
function l1({ section: e }) {
	let t = G(), n = m(""), r = m(!1), i = m([]), a = au(), o = y(() => la(e, {
		q: n.peek(),
		cursor: a.cursors.peek().at(-1)
	}), e, JSON.stringify([
		H.value,
		n.value,
		a.cursor
	])), s = t.entries.value.filter((t) => t.section === e && !t.base), c = e === "agent" && !U.value, l = (e) => {
		a.cursors.value = [], n.value = e;
	}, u = w(_, {
		small: !0,
		icon: ot,
		onClick: () => r.value = !0,
		children: k("list.new")
	});
	return w(A, {
		title: K(e),
		actions: u,
		children: [
			w(sc, {
				section: e,
				path: [],
				schema: sa(e)
			}),
			w("div", {
				class: "row wrap admin-search",
				children: [
					w(rp, {
						label: k("list.search"),
						onSearch: l
					}),
					w("span", {
						class: "soft grow",
						role: "status",
						children: o.data.value && k("list.count", { count: o.data.value.total })
					}),
					i.value.length > 0 && w(sh, {
						agents: i.value,
						onDone: () => i.value = []
					})
				]
			}),
			w(X, {
				resource: o,
				children: ({ entries: t }) => {
					let r = [...s.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? w("p", { children: k(n.value ? "list.noMatch" : "list.empty") }) : w(u1, {
						section: e,
						rows: r,
						selected: c ? i : void 0
					});
				}
			}),
			w(ou, {
				pages: a,
				next: o.data.value?.cursor
			}),
			r.value && w(s1, {
				section: e,
				onClose: () => r.value = !1
			})
		]
	});
}
function u1({ section: e, rows: t, selected: n }) {
	let r = G(), i = e === "flow" ? [] : function(e, t) {
		let [n] = th(e, t, void 0), r = ({ schema: e }) => !e["x-secret"] && ![
			"secret",
			"localized",
			"named",
			"table",
			"tables"
		].includes(e["x-kind"] ?? "");
		return n.filter((e) => !e.ofVariant && r(e)).slice(0, 4);
	}(e, li(W(e), void 0)), a = t.map(({ name: e }) => e), o = new Set(n?.value), s = a.every((e) => o.has(e));
	return w("table", {
		class: "admin-table admin-entries",
		children: [w("thead", { children: w("tr", { children: [
			n && w("td", { children: w("input", {
				type: "checkbox",
				"aria-label": k("list.selectAll"),
				checked: s,
				onChange: () => {
					let e = [...o].filter((e) => !a.includes(e));
					n && (n.value = s ? e : [...e, ...a]);
				}
			}) }),
			w("th", { children: k("list.name") }),
			i.map(({ name: t }) => w("th", { children: ls(e, [t]) }, t))
		] }) }), w("tbody", { children: t.map(({ name: t, values: a }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return w("tr", { children: [
				n && w("td", { children: w("input", {
					type: "checkbox",
					"aria-label": k("list.select", { name: t }),
					checked: o.has(t),
					onChange: () => n.value = od(n.value, t)
				}) }),
				w("th", {
					scope: "row",
					children: [
						w(j, {
							to: {
								section: e,
								name: t
							},
							children: t
						}),
						" ",
						s && w("span", {
							class: "chip",
							children: c1(s)
						})
					]
				}),
				i.map(({ name: e, schema: t }) => {
					let n = P(s?.values ?? a, e) ?? di(t);
					return w("td", { children: n === void 0 ? "" : q(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Lazy.tsx
function d1({ page: e }) {
	let t = m(null);
	T(() => {
		(async () => {
			let n = await e.load();
			await p(navigator.languages, rn), t.value = n;
		})().catch(() => t.value = "failed");
	}, [e]);
	let { value: n } = t;
	return n && n !== "failed" ? w(n.default, {}) : w(A, {
		title: k(e.title),
		children: n ? w(O, {
			kind: "error",
			children: k("page.failed")
		}) : w("p", {
			class: "soft",
			children: k("loading")
		})
	});
}
// src/admin/shell/Navigation.tsx
var e0 = {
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
function t0() {
	let e = m(!1), { section: t = "", page: n } = st.value;
	T(() => {
		e.value = !1;
	}, [st.value]);
	let r = Object.values(e0).flat(), i = (na.data.value?.["x-order"] ?? []).filter((e) => !r.includes(e)), a = (e) => e.map((e) => w(n0, { section: e }, e)), o = dg.value;
	return w("nav", {
		class: "admin-nav",
		"aria-label": k("title"),
		children: [
			w(_, {
				small: !0,
				bare: !0,
				class: "admin-menu",
				icon: nt,
				"aria-expanded": e.value,
				onClick: () => e.value = !e.value,
				children: k("nav.menu")
			}),
			w("ul", { children: [w($, {
				to: {},
				isCurrent: !t && !n,
				title: k("page.home")
			}), w($, {
				to: { page: "versions" },
				isCurrent: n === "versions",
				title: k("page.versions"),
				note: H.value || ""
			})] }),
			w("h2", { children: k("nav.center") }),
			w("ul", { children: [a(e0.center), w("li", { children: w("a", {
				href: ut("responses"),
				children: k("nav.responses")
			}) })] }),
			w("h2", { children: k("nav.connections") }),
			w("ul", { children: [w($, {
				to: { page: "integrations" },
				isCurrent: n === "integrations",
				title: k("page.integrations"),
				note: o > 0 && w("b", {
					class: "failing",
					children: k("health.count", { count: o })
				})
			}), a(e0.connections)] }),
			w("h2", { children: k("nav.data") }),
			w("ul", { children: [rd.map(({ name: e, title: t }) => w($, {
				to: { page: e },
				isCurrent: n === e,
				title: k(t)
			}, e)), a(e0.data)] }),
			w("h2", { children: k("nav.more") }),
			w("ul", { children: a(i) })
		]
	});
}
function $({ to: e, isCurrent: t, title: n, note: r, children: i }) {
	return w("li", { children: [w(j, {
		to: e,
		"aria-current": t ? "page" : void 0,
		children: [
			w("span", {
				class: "cut",
				children: n
			}),
			" ",
			w("span", {
				class: "soft",
				children: r
			})
		]
	}), i] });
}
function n0({ section: e }) {
	let t = G().entries.value.filter((t) => t.section === e), n = st.value.section === e ? st.value.name ?? "" : void 0, r = t.filter(({ name: e }) => e), i = ca(e) ? t[0] && c1(t[0]) : da(e) || "", a = n !== void 0 && !r.some(({ name: e }) => e === n);
	return w($, {
		to: { section: e },
		isCurrent: a,
		title: K(e),
		note: i,
		children: r.length > 0 && w("ul", { children: r.map((t) => w($, {
			to: {
				section: e,
				name: t.name
			},
			isCurrent: n === t.name,
			title: t.name,
			note: c1(t)
		}, t.name)) })
	});
}
// src/admin/shell/RetentionBanner.tsx
var r0 = 15e3, i0 = 3;
function a0() {
	let e = sr(() => d("GET /v1/admin/retention", {}), r0, H.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : w("section", {
		class: "admin-banner",
		"aria-label": k("retention.title"),
		children: [
			e?.paused && w("p", { children: [
				k("retention.paused"),
				" ",
				w(j, {
					to: { page: "privacy" },
					children: k("page.privacy")
				})
			] }),
			t.slice(0, i0).map(({ kind: e, service: t, keep: n, effective_at: r }) => w("p", { children: [
				k(`retention.${e}`, {
					service: t ?? "",
					keep: q({ "x-kind": "duration" }, n),
					time: et(r)
				}),
				" ",
				w(j, {
					to: t ? {
						section: "service",
						name: t
					} : { section: "privacy" },
					children: k("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > i0 && w(j, {
				to: { page: "privacy" },
				children: k("words.more", { count: t.length - i0 })
			})
		]
	});
}
function o0({ who: e }) {
	let n = t(() => new de(e, {
		store: new cn("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), r = t(() => new lo(e.agent), []);
	T(() => (n.start(), () => n.stop()), []), T(() => oe.value ? (na.load(), V.load(), or(V, ta)) : void 0, [oe.value]);
	let i = oe.value && V.problem.value?.status !== 403;
	return w(uo.Provider, {
		value: r,
		children: w(tt, {
			page: "admin",
			socket: n,
			status: i && w(s0, {}),
			children: i && V.data.value && na.data.value ? w(c0, {}) : w("main", {
				class: "admin denied",
				children: w(A, {
					title: k("title"),
					children: i ? w(X, {
						resource: V.data.value ? na : V,
						children: () => null
					}) : w(O, {
						kind: "error",
						children: k("notAdmin")
					})
				})
			})
		})
	});
}
function s0() {
	let e = G().entries.value.length;
	return V.data.value ? w(u, { children: [e > 0 && w("button", {
		type: "button",
		class: "keys admin-pending",
		onClick: () => {
			document.getElementById("change") || ar({}), requestAnimationFrame(() => document.getElementById("change")?.focus());
		},
		children: k("status.pending", { count: e })
	}), w("span", {
		class: "cut",
		children: [k("status.version", { version: H.value }), U.value && ` · ${k("status.readOnly")}`]
	})] }) : null;
}
function c0() {
	let e = G();
	return T(() => e.start(), []), T(() => void Q.load(), [H.value]), T(() => or(Q, lg), []), w("main", {
		class: "admin",
		children: [
			w(t0, {}),
			w("div", {
				class: "admin-page",
				children: [ia.value >= 3 && w(a0, {}), w("div", {
					class: "admin-work",
					children: [w(l0, {}), !st.value.page && w(ll, {})]
				})]
			}),
			w(dl, {})
		]
	});
}
function l0() {
	let { page: e, version: t, section: n, name: r = "" } = st.value, i = G().generation.value, a = rd.find((t) => t.name === e);
	return a ? w(d1, { page: a }, e) : e === "integrations" ? w(e_, {}) : e === "versions" ? t ? w(td, { version: Number(t) }, t) : w(ed, {}) : !n || !sa(n)["x-kind"] ? w(n1, {}) : !r && !ca(n) ? w(l1, { section: n }, n) : w(u_, {
		section: n,
		name: ca(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var u0 = document.getElementById("page");
await p(navigator.languages, rn), u0 && ae(w(
	// src/admin/shell/Console.tsx
	function() {
		let e = le.value;
		return e ? w(o0, { who: e }, e.agent) : w(nn, {});
	},
	{}
), u0);
