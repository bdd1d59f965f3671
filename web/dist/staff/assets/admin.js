const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { $ as e, An as t, C as n, Dn as r, Et as i, F as a, Fn as o, Hn as s, In as c, J as l, Jn as u, Jt as d, Kn as f, Ln as p, Mn as m, Ot as h, P as g, Qt as _, Rn as v, S as y, T as b, Tn as ee, Un as te, Vn as ne, W as re, Wn as ie, Xn as ae, Y as oe, Yn as se, Yt as ce, Z as le, Zt as ue, _t as de, a as et, bn as tt, c as nt, cn as rt, ct as it, d as at, et as ot, fn as st, gn as x, ht as ct, i as lt, in as ut, jn as dt, jt as S, l as en, ln as tn, nn as C, o as nn, on as rn, pn as an, q as on, qn as w, st as sn, tn as cn, tt as ln, un, w as dn, x as T, y as er, yn as tr, zn as nr } from "./shared.js";
import { a as rr, i as ir, n as E, o as ar, r as D, t as O } from "./Sheet.js";
import { n as or, t as k } from "./Link.js";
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
	return f(() => sr(r, t), [r]), r;
}
// src/admin/model/values.ts
var A = (e) => typeof e == "object" && !Array.isArray(e), lr = (e) => A(e) ? e : {}, j = (e) => e === void 0 ? [] : Array.isArray(e) ? e : [e], ur = (e) => /^\s*(true|yes)\s*$/i.test(String(e)), dr = (e) => typeof e == "string" && e.startsWith("(hidden"), ei = (e) => typeof e == "string" && e.startsWith("file:"), M = (e, t) => A(e) && Object.hasOwn(e, t) ? e[t] : void 0, N = (e, t) => t.reduce(M, e);
function P(e, t, n) {
	let r = {
		...lr(e),
		[t]: n ?? ""
	};
	return n === void 0 && delete r[t], r;
}
function ti(e, t, n) {
	let [r, ...i] = t;
	return r === void 0 ? n : n === void 0 && N(e, t) === void 0 ? e : P(e, r, ti(M(e, r), i, n));
}
var ni = (e) => Object.keys(e).length === 0;
function F(e, t) {
	return Array.isArray(e) && Array.isArray(t) ? e.length === t.length && e.every((e, n) => F(e, t[n])) : !A(e) || !A(t) ? e === t : Object.keys({
		...e,
		...t
	}).every((n) => F(M(e, n), M(t, n)));
}
function ri(e, t, n = []) {
	return F(e, t) ? [] : A(t) && (A(e) || e === void 0 && !ni(t)) ? Object.keys({
		...lr(e),
		...t
	}).flatMap((r) => ri(M(e, r), M(t, r), [...n, r])) : [n];
}
var I = (e) => e.map((e) => /^[\w-]+$/.test(e) ? e : JSON.stringify(e)).join("."), ii = (e, t) => `${e}.`.startsWith(`${t}.`) || `${t}.`.startsWith(`${e}.`);
// src/admin/model/schema.ts
function L(e) {
	return e["x-kind"] === "list" ? e.anyOf?.[1] ?? {} : e.items ?? (e.additionalProperties || e);
}
var ai = (e) => e?.anyOf?.[0]?.enum ?? [], R = (e) => !!(e["x-secret"] ?? L(e)["x-secret"]);
function oi(e, t) {
	let n = e["x-tag"];
	if (!n) return;
	let r = String(M(t, n) ?? "").trim().toLowerCase();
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
	return t.reduce((e, t) => e.properties ? ci(e, t) : L(e), e);
}
function di(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function ea(e, t, n) {
	return R(e) ? j(t).some(n) : Array.isArray(t) ? t.some((t) => ea(L(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => ea(ui(e, [t]), r, n));
}
// src/admin/model/center.ts
var ta = 5e3, z = 6e4, B = new er(() => d("GET /v1/admin/config", { timeoutMs: z })), na = new er(async () => await d("GET /v1/admin/config/schema", {})), ra = v(0), V = c(() => Math.max(ra.value, B.data.value?.version ?? 0)), H = c(() => B.data.value?.mode === "read-only"), ia = c(() => B.data.value?.level ?? 0);
function aa(e) {
	ra.value = Math.max(ra.peek(), e), B.load();
}
var oa = (e) => e.catch((e) => {
	throw e instanceof C && e.status === 412 && aa(e.details.version), e;
}), sa = (e) => na.data.value?.properties?.[e] ?? {}, ca = (e) => sa(e)["x-kind"] === "table", U = (e) => L(sa(e)), la = (e, t = {}) => d("GET /v1/admin/config/{section}", {
	path: { section: e },
	query: t,
	timeoutMs: z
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
	let n = V.peek();
	try {
		let n = await d("GET /v1/admin/config/{section}/{name}", {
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
		if (r instanceof C && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
var da = (e) => B.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, W = (e, t) => e.section === t.section && e.name === t.name, eo = ({ base: e, values: t }) => t ? ri(e ?? {}, t) : [];
function to(e) {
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
	for (let n of eo(e)) {
		let [e, r] = [I(n), N(i, n)];
		r === void 0 ? o.unset = [...o.unset ?? [], e] : t === "agent" && e === "password_hash" ? o.password = String(r) : o.set = {
			...o.set,
			[e]: r
		};
	}
	return o;
}
function no(e, t) {
	return {
		...e,
		values: ti(e.values, t, N(e.base, t))
	};
}
function ro(e, t) {
	let n = (e) => e !== void 0 && !A(e), r = t.findIndex((r, i) => n(N(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function io(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base) {
		let i = !F(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [I(e), e]));
	for (let r of eo(e)) {
		let o = ro(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => N(e, o));
		!n.some((e) => ii(e, I(o))) && F(s, c) || F(c, l) || a.set(I(o), o), i = ti(i, o, l);
	}
	return {
		...r,
		values: lr(i),
		conflicts: [...a.values()]
	};
}
function ao(e, t) {
	let n = (e) => !dr(e) && !ei(e);
	return eo(e).filter((r) => {
		let i = N(e.values, r);
		return I(r) === "password_hash" ? i !== void 0 : ea(ui(t, r), i, n);
	}).reduce(no, e);
}
// src/admin/model/draft.ts
var oo = 300, so = (e) => e instanceof C && e.status === 412, co = class {
	constructor(e) {
		this.entries = v([]), this.note = v(""), this.lostSecrets = v(!1), this.intervening = v(null), this.applying = v("no"), this.applyProblem = v(null), this.applied = v(null), this.generation = v(0), this.check = v(null), this.base = c(() => Math.min(...this.entries.value.map(({ version: e }) => e))), this.edits = c(() => this.entries.value.map(to)), this.input = c(() => JSON.stringify([
			this.base.value,
			V.value,
			this.edits.value
		])), this.isChecked = c(() => this.check.value?.input === this.input.value), this.hasConflicts = c(() => this.entries.value.some(({ conflicts: e }) => e.length > 0)), this.newKeys = new Map(), this.isChecking = !1, this.isStopped = !1, this.store = new cn("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = p(() => {
			let e = this.entries.value.map((e) => ao(e, U(e.section))), t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !F(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = p(() => {
			if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
			let e = setTimeout(() => void this.validate(), oo);
			return () => clearTimeout(e);
		});
		return () => {
			this.isStopped = !0, e(), t();
		};
	}
	find(e) {
		return this.entries.value.find((t) => W(t, e));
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
		n && this.replace(no(n, t));
	}
	keep(e, t) {
		let n = this.find(e);
		n && this.replace({
			...n,
			conflicts: n.conflicts.filter((e) => e !== t)
		});
	}
	discard() {
		o(() => {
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
			"Idempotency-Key": rt()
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
			let r = await ut(() => d("POST /v1/admin/config/changes", {
				header: e,
				body: t,
				timeoutMs: z
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), o(() => {
				this.discard(), this.applied.value = {
					outcome: r,
					keys: n
				}, this.generation.value += 1, aa(r.version);
			});
		} catch (e) {
			if (!(e instanceof C)) throw e;
			this.check.value = null, this.applyProblem.value = e;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => W(t, e));
		o(() => {
			this.setEntries(n ? t.map((t) => W(t, e) ? e : t) : [...t, e]), this.applied.value = null, this.applyProblem.value = null;
		});
	}
	setEntries(e) {
		let t = ({ base: e, values: t }, n) => !F(N(e, n), N(t, n));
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
				} : await tn(rn(t));
			} catch (r) {
				let i = r instanceof C ? r : new C(0);
				i.retryable ? await tn(Math.max(i.retryAfterMs, rn(t))) : this.check.value = {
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
				timeoutMs: z
			});
		} catch (t) {
			if (!so(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		aa(e);
		let i = await Promise.all(this.entries.peek().map(ua)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => W(e, r)), o = [...n, ...t].filter((e) => e.secret && W(e, r)).map(({ key: e = "" }) => e);
			return a ? io(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		o(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, lo = se(null);
function G() {
	let e = ne(lo);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/model/amounts.ts
var uo = [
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
], es = [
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
], ts = (e) => e === "size" ? es : uo;
function ns(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function rs(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && ns(Math.round(i), a, t);
}
function is(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = ns(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function as(e, ...t) {
	let n = t.find((e) => Object.hasOwn(ar, e));
	return n ? ir(n) : un(e);
}
var K = (e) => as(e, `[${e}]`), os = (e) => as(e, `[${e}.]`, `[${e}]`), q = ({ section: e, name: t }) => `${os(e)} ${t}`.trim();
function ss(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return as(n, `${r}.${n}`, n);
}
function cs(e, t) {
	let n = (n) => ui(U(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? ss(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var J = (e) => as(e, `=${e}`), ls = (e, n) => new Intl.NumberFormat(t.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(n), us = 160;
function Y(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? D("value.unset") : Y(e, e.default);
	if (Array.isArray(t)) return t.map((t) => Y(L(e), t)).join(", ") || D("value.none");
	if (A(t)) {
		let n = Object.entries(t).map(([t, n]) => `${t && `${t}: `}${Y(ui(e, [t]), n)}`);
		return n.length > 0 ? `(${n.join(", ")})` : D("value.none");
	}
	if (R(e) && !ei(t)) return D("value.secret");
	if (n === "boolean") return D(ur(t) ? "value.yes" : "value.no");
	if (n === "choice") return J(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && rs(t, ts(n));
	if (r) return ls(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let i = String(t);
	return i.length > us ? `${i.slice(0, us)}…` : i;
}
function X(e) {
	return e.code === "config_read_only" ? D("readOnly") : e.code === "version_conflict" ? D("change.stale") : e.code === "level_too_low" ? D("level.low") : e.status === 401 ? an("refused.signedOut") : e.code ? e.detail ?? e.title ?? n(e) : D("unreachable");
}
// src/admin/parts/Copy.tsx
function ds({ text: e, label: t }) {
	let n = m(null);
	if (!navigator.clipboard) return null;
	let r = async () => {
		let t = await navigator.clipboard.writeText(e).then(() => !0, () => !1);
		n.value = {
			text: e,
			succeeded: t
		};
	}, i = n.value?.text === e ? n.value : null;
	return S(g, {
		small: !0,
		icon: i?.succeeded ? re : oe,
		title: t,
		onClick: () => void r(),
		children: S("span", {
			"aria-live": "polite",
			children: D(i ? i.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function ec({ text: e, label: t }) {
	return S("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [S("code", {
			class: "grow",
			children: e
		}), S(ds, {
			text: e,
			label: t
		})]
	});
}
// src/admin/parts/Prose.tsx
function Z({ text: e, lang: t = "en" }) {
	let n = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
	return S("span", {
		lang: t,
		children: n.map((e, t) => t % 2 == 1 ? S("code", { children: e }, t) : e)
	});
}
var tc = {
	"agent.password_hash": "help.password",
	"key.key_sha256": "help.key",
	"hours.open": "help.open"
}, nc = (e) => e.replace(/: `\{ [^`]*\}`\.$/, ".").replaceAll("name of the table", "name of the entry");
function rc(e, t) {
	let [n, r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse(), i = rr.value;
	if (n === void 0) return i[e];
	let a = tc[`${r}.${n}`];
	return a ? D(a) : i[`${r}.${n}`] ?? i[`*.${n}`];
}
function ic({ section: e, path: t, schema: n }) {
	let r = rc(e, t), i = n["x-description"];
	return S("p", {
		class: "soft",
		children: [
			r ? S(Z, {
				text: r,
				lang: document.documentElement.lang
			}) : S(Z, { text: nc(n.description ?? "") }),
			" ",
			i && S(Z, { text: i })
		]
	});
}
// src/admin/change/Consequences.tsx
var ac = 20;
function oc({ outcome: e, entries: t = [] }) {
	let { errors: n, warnings: r, regained_access: i, retention: a } = e;
	return S(w, { children: [
		S(cc, {
			kind: "error",
			findings: n,
			entries: t
		}),
		e.removes_own_access && S(E, {
			kind: "warning",
			children: D("change.ownAccess")
		}),
		a.map(({ kind: e, service: t = "", keep: n, count: r, capped: i, effective_at: a }) => S(E, {
			kind: "warning",
			children: [
				D(`retention.deletes.${e}`, {
					service: t,
					keep: Y({ "x-kind": "duration" }, n),
					time: tr(a)
				}),
				" ",
				D(i ? "retention.capped" : "retention.estimate", { count: r })
			]
		}, `${e} ${t}`)),
		i.length > 0 && S(E, {
			kind: "warning",
			children: [D("change.regained", { count: i.length }), S(sc, {
				items: i,
				children: (e) => `${q(e)} (${e.roles.join(", ")})`
			})]
		}),
		S(cc, {
			kind: "warning",
			findings: r,
			entries: t
		})
	] });
}
function sc({ items: e, children: t }) {
	return S("ul", {
		class: "admin-findings",
		children: [e.slice(0, ac).map((e, n) => S("li", { children: t(e) }, n)), e.length > ac && S("li", { children: D("words.more", { count: e.length - ac }) })]
	});
}
function cc({ kind: e, findings: t, entries: n }) {
	if (t.length === 0) return null;
	let r = ({ edit: e = -1, key: t, line: r, path: i }) => {
		let a = n[e];
		if (!a) return S("code", { children: i });
		let { section: o, name: s } = a, c = o === "flow" ? r && D("flow.line", { line: r }) : t && cs(o, t.split("."));
		return S(k, {
			to: s ? {
				section: o,
				name: s
			} : { section: o },
			children: [q(a), c].filter(Boolean).join(" · ")
		});
	};
	return S("div", {
		class: `admin-notice ${e}`,
		children: S(sc, {
			items: t,
			children: (e) => S(w, { children: [
				r(e),
				": ",
				S(Z, { text: e.message })
			] })
		})
	});
}
// src/admin/change/Diff.tsx
var lc = 400, uc = {
	same: " ",
	added: "+",
	removed: "-"
}, dc = ({ hunks: e }) => e.flatMap(({ old_start: e, new_start: t, lines: n }) => {
	let r = (e) => n.filter(({ kind: t }) => t !== e).length;
	return [`@@ -${e},${r("added")} +${t},${r("removed")} @@`, ...n.map(({ kind: e, text: t }) => uc[e] + t)];
}).join("\n");
function el({ diff: e }) {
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
	return t.length === 0 ? null : S("figure", {
		class: "admin-diff",
		tabIndex: 0,
		dir: "ltr",
		"aria-label": D("change.diff"),
		children: [t.slice(0, lc).map(({ kind: e, text: t, number: n, isFirst: r }, i) => S("div", {
			class: `${e} ${r ? "first" : ""}`,
			children: [
				S("span", {
					"aria-hidden": "true",
					children: n
				}),
				S("span", { children: uc[e] }),
				S("code", { children: t })
			]
		}, i)), (e.truncated || t.length > lc) && S("figcaption", { children: D("change.truncated") })]
	});
}
// src/admin/change/Words.tsx
var tl = 50;
function nl({ section: e, path: t, from: n, to: r, only: i }) {
	let a = ui(U(e), t), o = {
		label: cs(e, t),
		from: Y(a, n),
		to: Y(a, r)
	};
	if (i === "fact" || R(a) && o.from === o.to) return D("words.replaced", o);
	if (r === void 0 && a.default === void 0) return D("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return D("words.set", o);
	let s = !R(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return D(s ? "words.changedText" : "words.changed", o);
}
function rl({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = q({
		section: e,
		name: t
	});
	if (!n) return D(`words.entry.${r}`, { entry: s });
	let c = o ? "fact" : void 0;
	return `${s} · ${nl({
		section: e,
		path: n.split("."),
		from: i,
		to: a,
		only: c
	})}`;
}
function il({ changes: e, count: t = e.length }) {
	return S("ul", {
		class: "admin-words",
		children: [e.slice(0, tl).map((e, t) => S("li", { children: rl(e) }, t)), t > tl && S("li", { children: D("words.more", { count: t - tl }) })]
	});
}
// src/admin/change/Panel.tsx
var al = 400;
function ol() {
	let e = G(), t = e.entries.value, { outcome: n, entries: r } = e.check.value ?? {}, i = e.intervening.value;
	return S("aside", {
		class: "admin-change",
		id: "change",
		tabIndex: -1,
		"aria-labelledby": "change-title",
		children: [
			S("h2", {
				id: "change-title",
				children: D("change.title")
			}),
			e.lostSecrets.value && S(E, {
				kind: "warning",
				children: D("change.lostSecrets")
			}),
			t.length === 0 ? S(sl, { draft: e }) : S(w, { children: [
				t.map((e) => S(ll, { entry: e }, `${e.section} ${e.name}`)),
				i && S(E, { children: [S("p", {
					role: "status",
					children: D("change.intervening", { version: i.version })
				}), S(il, { changes: i.changes })] }),
				n && S(oc, {
					outcome: n,
					entries: r
				}),
				n && S(el, { diff: n.diff }),
				S(eu, { draft: e })
			] })
		]
	});
}
function sl({ draft: e }) {
	let t = e.applied.value, n = s(null);
	if (f(() => {
		document.activeElement === document.body && n.current?.focus();
	}, [t]), !t || t.outcome.version < V.value) return S("p", {
		class: "soft",
		children: D(H.value ? "readOnly" : "change.none")
	});
	let { version: r, applied: i } = t.outcome;
	return S(w, { children: [S("p", {
		class: "row",
		role: "status",
		tabIndex: -1,
		ref: n,
		children: [S(re, {}), D(i ? "change.applied" : "change.same", { version: r })]
	}), S(k, {
		to: {
			page: "versions",
			version: String(r)
		},
		children: D("change.review")
	})] });
}
function cl() {
	let e = G(), t = e.applied.value;
	return t?.keys.length ? S(b, {
		title: D("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [S("p", { children: D("key.once") }), t.keys.map(({ name: e, key: t }) => S("div", {
			class: "labelled",
			children: [S("b", { children: e }), S(ec, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ll({ entry: e }) {
	let t = G(), { section: n, name: r, base: i, values: a, conflicts: o } = e, s = q(e), c = (e) => n === "flow" ? D("words.steps") : nl({
		section: n,
		path: e,
		from: N(i, e),
		to: N(a, e),
		only: i ? void 0 : "new"
	});
	return S("div", {
		class: "entry",
		children: [
			S("div", {
				class: "row",
				children: [S("h3", {
					class: "grow",
					children: S(k, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: D(`words.entry.${a ? i ? "changed" : "added" : "removed"}`, { entry: s })
					})
				}), S(g, {
					bare: !0,
					small: !0,
					icon: l,
					iconLabel: D("change.undo", { entry: s }),
					onClick: () => t.revert(e, [])
				})]
			}),
			S("ul", {
				class: "admin-words",
				children: eo(e).map((e) => S("li", { children: c(e) }, I(e)))
			}),
			o.map((t) => S(ul, {
				entry: e,
				path: t
			}, I(t)))
		]
	});
}
function ul({ entry: e, path: t }) {
	let n = G(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = ui(U(r), t), c = (e, n) => o ? `${D(e)}: ${Y(s, N(n, t))}` : D(e), l = o ? cs(r, t) : q(e);
	return S(E, {
		kind: "error",
		children: [
			S("p", { children: D(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && S("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": D("conflict.theirText"),
				value: String(i.toml)
			}),
			S("div", {
				class: "choices-of-conflict",
				children: [S(g, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), S(g, {
					small: !0,
					onClick: () => n.revert(e, t),
					children: c("conflict.theirs", i)
				})]
			})
		]
	});
}
function dl(e) {
	let { outcome: t, problem: n } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: on,
		text: D(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: on,
		text: D("change.checking")
	};
	if (n) return {
		Icon: h,
		text: X(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: h,
		text: D("change.conflicts")
	};
	let r = t?.errors.length ?? 0, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: h,
		text: D("change.errors", { count: r })
	} : {
		Icon: re,
		text: i > 0 ? D("change.warnings", { count: i }) : D("change.valid"),
		isValid: !0
	};
}
function eu({ draft: e }) {
	let { Icon: t, text: n, isValid: r } = dl(e), i = m(!1), a = e.check.value?.outcome?.diff, o = e.applyProblem.value;
	return S("form", {
		onSubmit: (t) => {
			t.preventDefault(), r && !H.value && e.apply();
		},
		children: [
			S("p", {
				class: "verdict soft",
				role: "status",
				children: [S(t, { size: "small" }), n]
			}),
			H.value ? S(E, { children: D("readOnly") }) : S(tu, { note: e.note }),
			S(dn, { text: o ? X(o.details) : "" }),
			S("div", {
				class: "row wrap",
				children: [H.value ? a && r && S(ds, {
					text: dc(a),
					label: D("change.diff")
				}) : S(g, {
					type: "submit",
					primary: !0,
					disabled: !r,
					children: D("change.apply", { version: V.value + 1 })
				}), S(g, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						i.value && e.discard(), i.value = !0;
					},
					onBlur: () => i.value = !1,
					children: D(i.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function tu({ note: e }) {
	return ia.value < 3 ? null : S("label", {
		class: "labelled",
		children: [S("span", {
			class: "soft small-text",
			children: D("change.note")
		}), S("input", {
			class: "field",
			dir: "auto",
			maxLength: al,
			value: e.value,
			onInput: ({ currentTarget: t }) => e.value = t.value
		})]
	});
}
// src/admin/parts/Loaded.tsx
function Q({ resource: e, children: t }) {
	let [n, r] = [e.data.value, e.problem.value];
	return r ? S(E, {
		kind: "error",
		children: X(r.details)
	}) : n === null ? S("p", {
		class: "soft",
		children: D("loading")
	}) : t(n);
}
// src/admin/parts/Pager.tsx
function nu() {
	let e = m([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function ru({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : S("div", {
		class: "row",
		children: [
			S(g, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: D("list.previous")
			}),
			S("span", {
				class: "soft",
				role: "status",
				children: D("list.page", { page: e.value.length + 1 })
			}),
			S(g, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => {
					t && t !== e.value.at(-1) && (e.value = [...e.value, t]);
				},
				children: D("list.next")
			})
		]
	});
}
// src/admin/change/Restore.tsx
function iu({ kind: e, version: t, onClose: n }) {
	let r = m(t).peek(), i = `POST /v1/admin/config/${e}`, a = V.value, o = {
		header: { "If-Match": String(a) },
		timeoutMs: z
	}, s = y(() => oa(d(i, {
		...o,
		query: { dry_run: !0 },
		body: { version: r }
	})), String(a)), c = m(""), { busy: l, error: u, run: f } = T(X), p = s.data.value, h = async () => {
		let e = {
			...o.header,
			"Idempotency-Key": rt()
		}, t = {
			version: r,
			note: c.value.trim() || void 0
		}, a = await oa(_(i, {
			...o,
			header: e,
			body: t
		}));
		aa(a.version), n(), or({
			page: "versions",
			version: String(a.version)
		});
	};
	return S(b, {
		title: D(`restore.${e}`, { version: r }),
		action: H.value ? void 0 : D("change.apply", { version: a + 1 }),
		disabled: l.value || !p || p.errors.length > 0 || p.version === a,
		error: u.value,
		onSubmit: () => void f(h),
		onClose: n,
		children: [
			e === "rollback" && S("p", {
				class: "soft",
				children: D("restore.explain")
			}),
			S(Q, {
				resource: s,
				children: (e) => S(w, { children: [
					e.version === a && !e.errors.length && S("p", { children: D("change.same", { version: a }) }),
					S(il, {
						changes: e.changes,
						count: e.change_count
					}),
					S(el, { diff: e.diff }),
					S(oc, { outcome: e })
				] })
			}),
			H.value ? S(E, { children: D("readOnly") }) : S(tu, { note: c })
		]
	});
}
// src/admin/change/Versions.tsx
var au = (e) => d("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: z
}), ou = [
	"seed",
	"apply",
	"console",
	"import",
	"rollback",
	"reapply"
];
function su(e) {
	let t = ou.find((t) => t === e);
	return t ? D(`source.${t}`) : e;
}
var cu = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${os("key")} `);
function lu() {
	let e = nu(), { cursor: t } = e, n = y(() => d("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", V.value);
	return S(O, {
		title: D("page.versions"),
		children: [S(Q, {
			resource: n,
			children: ({ versions: e }) => S("table", {
				class: "admin-table",
				children: [S("thead", { children: S("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => S("th", { children: D(`versions.${e}`) }, e)) }) }), S("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => S("tr", { children: [
					S("td", { children: [
						S(k, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: D("versions.number", { version: e })
						}),
						" ",
						e === V.value && S("span", {
							class: "chip",
							children: D("versions.active")
						})
					] }),
					S("td", { children: t && x(t) }),
					S("td", { children: cu(n) }),
					S("td", { children: su(r) }),
					S("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), S(ru, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function uu({ version: e }) {
	let t = y(() => au(e), String(e)), n = m(!1), r = e === V.value, i = r ? e - 1 : e, a = t.data.value && i > 0 && S(g, {
		small: !0,
		icon: sn,
		onClick: () => n.value = !0,
		children: D("restore.rollback", { version: i })
	});
	return S(O, {
		title: D("versions.number", { version: e }),
		parent: S(k, {
			to: { page: "versions" },
			children: D("page.versions")
		}),
		actions: a,
		children: [S(Q, {
			resource: t,
			children: (e) => S(w, { children: [
				S("p", {
					class: "soft",
					children: [
						r && D("versions.active"),
						e.time && tr(e.time),
						cu(e.author),
						su(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && S("p", {
					dir: "auto",
					children: e.note
				}),
				S(du, { detail: e }),
				S(il, {
					changes: e.changes,
					count: e.change_count
				}),
				S(el, { diff: e.diff })
			] })
		}), n.value && S(iu, {
			kind: "rollback",
			version: i,
			onClose: () => n.value = !1
		})]
	});
}
function du({ detail: { version: e, overwritten: t } }) {
	let n = m(!1);
	return t?.changes.length ? S(E, {
		kind: "warning",
		children: [S("div", {
			class: "admin-rows",
			children: [
				S("p", { children: D("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				S(il, {
					changes: t.changes,
					count: t.change_count
				}),
				S(g, {
					small: !0,
					onClick: () => n.value = !0,
					children: D("restore.reapply")
				})
			]
		}), n.value && S(iu, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
// src/admin/pages.ts
var ed = [
	{
		name: "import",
		title: "page.import",
		load: () => r(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => r(() => import("./audit-AuditPage.js"), __vite__mapDeps([6,1,2,3,7,4,8]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => r(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([9,1,2,3,10,4,11]), import.meta.url)
	}
], td = se({
	section: "",
	isNew: !1,
	errors: [],
	warnings: []
});
function nd(e, t, n) {
	let r = t.join(".");
	return e.filter(({ key: e = "" }) => {
		let t = e === "password" && r === "password_hash" ? r : e.replaceAll("\"", "");
		return t === r || n && t.startsWith(`${r}.`);
	});
}
// src/admin/form/Collections.tsx
var rd = (e, t) => e.includes(t) ? e.filter((e) => e !== t) : [...e, t];
function $({ schema: e, base: t, onChange: n }, r) {
	let i = di(e);
	F(r, j(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function id({ checked: e, onToggle: t, children: n }) {
	return S("label", {
		class: "admin-check",
		children: [S("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), S("span", {
			dir: "auto",
			children: n
		})]
	});
}
function ad({ label: e, onRemove: t }) {
	return S(g, {
		bare: !0,
		small: !0,
		icon: l,
		iconLabel: D("form.removeLabel", { label: e }),
		onClick: ({ currentTarget: e }) => {
			let n = e.closest(".admin-field");
			t(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...n?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function od(e) {
	let { schema: t, path: n, value: r } = e, i = j(r ?? di(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return S("div", {
		class: "admin-checks",
		children: ai(L(t)).map((t) => S(id, {
			checked: i.includes(t),
			onToggle: () => $(e, rd(i, t)),
			children: J(t) + a(t)
		}, t))
	});
}
function sd(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = j(r ?? di(t)), o = m(a), s = (e) => e.filter((e) => e !== ""), c = F(s(o.value), a) ? o.value : a, l = (t) => {
		o.value = t, $(e, s(t));
	};
	return S("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => S("div", {
			class: "row",
			children: [S(om, {
				schema: L(t),
				path: [...n, String(r + 1)],
				value: e,
				base: void 0,
				label: i,
				required: !1,
				input: { "aria-label": D("form.item", {
					label: i,
					number: r + 1
				}) },
				onChange: (e) => l(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && S(ad, {
				label: String(e),
				onRemove: () => l(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function cd({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = L(e), s = o["x-kind"] === "table", c = m(""), l = c.value.trim(), u = (e, t) => {
		let i = P(n, e, t);
		a(ni(i) && !F(r, {}) ? void 0 : i);
	}, d = l !== "" && M(n, l) === void 0, f = () => {
		d && (u(l, s ? {} : ""), c.value = "");
	};
	return S("div", {
		class: "admin-rows",
		children: [Object.entries(lr(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: M(r, e)
			};
			return s ? S(ud, {
				title: e,
				onRemove: () => u(e, void 0),
				children: S(dm, {
					...i,
					onChange: (t) => u(e, t)
				})
			}, e) : S("div", {
				class: "row",
				children: [
					S("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					S(om, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => u(e, t ?? "")
					}),
					S(ad, {
						label: e,
						onRemove: () => u(e, void 0)
					})
				]
			}, e);
		}), S("div", {
			class: "row",
			children: [S("input", {
				class: "field",
				dir: "auto",
				"aria-label": D("form.newName", { label: i }),
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && f()
			}), S(g, {
				icon: ct,
				"aria-label": D("form.addTo", { label: i }),
				onClick: f,
				children: D("form.add")
			})]
		})]
	});
}
function ld(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = j(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return S("div", {
		class: "admin-rows",
		children: [o.map((r, c) => S(ud, {
			title: D("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => $(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => $(e, s(c)) : void 0,
			children: S(dm, {
				schema: L(t),
				path: [...n, String(c + 1)],
				value: r,
				base: j(i)[c],
				onChange: (t) => $(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && S(g, {
			icon: ct,
			"aria-label": D("form.addTo", { label: a }),
			onClick: () => $(e, [...o, {}]),
			children: D("form.add")
		})]
	});
}
function ud({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return S("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [S("div", {
			class: "row",
			children: [
				S("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && S(g, {
					bare: !0,
					small: !0,
					icon: i,
					iconLabel: D("form.moveUp", { label: e }),
					onClick: n
				}),
				S(ad, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function dd({ schema: e, value: t, label: n, input: r, onChange: i }) {
	let a = A(t) ? t : P({}, "", t), o = m([]), s = [...new Set([...o.value, ...Object.keys(a)])].filter(Boolean).sort(), c = (e, t) => {
		let n = P(a, e, t || void 0);
		i(Object.keys(n).some(Boolean) ? n : n[""]);
	}, l = (e, t) => S("textarea", {
		...t,
		class: "field",
		rows: 2,
		dir: "auto",
		value: String(M(a, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			o.value = s, c(e, t.value);
		}
	});
	return S("div", {
		class: "admin-rows",
		children: [
			l("", {
				...r,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			s.map((e) => S("div", {
				class: "row",
				children: [S("span", {
					class: "map-key",
					children: tt(e)
				}), l(e, {
					lang: e,
					"aria-label": D("form.translation", {
						label: n,
						language: tt(e)
					})
				})]
			}, e)),
			S("select", {
				class: "field fit quiet",
				"aria-label": D("form.translateLabel", { label: n }),
				value: "",
				onChange: ({ currentTarget: e }) => o.value = [...s, e.value],
				children: [S("option", {
					value: "",
					children: D("form.translate")
				}), ee.filter((e) => !s.includes(e)).map((e) => S("option", {
					value: e,
					children: tt(e)
				}, e))]
			})
		]
	});
}
// src/admin/form/week.ts
var ef = [
	"mon",
	"tue",
	"wed",
	"thu",
	"fri",
	"sat",
	"sun"
], tf = `(${ef.join("|")})`, nf = RegExp(`^${tf}(?:-${tf})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`);
function rf(e) {
	let t = ef.map(() => []);
	for (let n of e) {
		let e = nf.exec(n.trim().toLowerCase().replace(/^24\/7$/, "mon-sun 00:00-24:00"));
		if (!e) return;
		let [, r = "", i = r, a = "", o = ""] = e, s = ef.indexOf(r), c = (ef.indexOf(i) - s + 7) % 7 + 1;
		for (let e = s; e < s + c; e += 1) t[e % 7]?.push({
			from: a,
			to: o === "24:00" ? "00:00" : o
		});
	}
	return t;
}
function af(e) {
	let t = e.map((e) => e.map(({ from: e, to: t }) => `${e}-${t === "00:00" ? "24:00" : t}`));
	return t.flatMap((e, n) => {
		let r = (n) => t[n]?.join() === e.join();
		if (r(n - 1)) return [];
		let i = n;
		for (; r(i + 1);) i += 1;
		return e.map((e) => `${ef[n]}${i > n ? `-${ef[i]}` : ""} ${e}`);
	});
}
// src/admin/form/Hours.tsx
var of = {
	from: "09:00",
	to: "17:00"
}, sf = (e) => new Intl.DateTimeFormat(t.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function cf(e) {
	let t = rf(j(e.value).map(String)), n = nr(() => t !== void 0, []);
	if (!t || !n) return S(sd, { ...e });
	let r = (t) => $(e, af(t));
	return S("div", {
		class: "admin-week",
		children: [t.map((e, n) => S(lf, {
			name: sf(n),
			ranges: e,
			onChange: (e) => r(t.with(n, e))
		}, n)), S("div", {
			class: "row wrap",
			children: [S(g, {
				small: !0,
				icon: oe,
				onClick: () => r(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: D("hours.copy")
			}), S(g, {
				small: !0,
				onClick: () => r(t.map(() => [{
					from: "00:00",
					to: "00:00"
				}])),
				children: D("hours.always")
			})]
		})]
	});
}
function lf({ name: e, ranges: t, onChange: n }) {
	let r = (r, i, a) => S("input", {
		type: "time",
		class: "field fit",
		"aria-label": D(`hours.${a}`, { day: i === 0 ? e : `${e} ${i + 1}` }),
		value: r[a],
		onInput: ({ currentTarget: e }) => n(t.with(i, {
			...r,
			[a]: e.value
		}))
	}), i = {
		from: t.at(-1)?.to ?? "",
		to: ""
	};
	return S("div", {
		class: "day",
		children: [S(id, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [of]),
			children: e
		}), S("div", {
			class: "admin-rows",
			children: [t.length === 0 && S("span", {
				class: "soft closed",
				children: D("hours.closed")
			}), t.map((a, o) => S("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? S(g, {
						bare: !0,
						small: !0,
						icon: ct,
						iconLabel: D("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : S(ad, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && S("span", {
						class: "soft small-text",
						children: D(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function uf(e) {
	let t = j(e.value).map(String), n = m(""), r = () => {
		n.value && $(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return S("div", {
		class: "admin-rows",
		children: [S("ul", {
			class: "admin-checks",
			children: t.map((n) => S("li", {
				class: "chip",
				children: [n, S(ad, {
					label: n,
					onRemove: () => $(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), S("div", {
			class: "row",
			children: [S("input", {
				type: "date",
				class: "field fit",
				"aria-label": D("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), S(g, {
				icon: ct,
				"aria-label": D("form.addTo", { label: e.label }),
				onClick: r,
				children: D("form.add")
			})]
		})]
	});
}
// src/admin/parts/SearchField.tsx
var df = 200;
function ep({ label: e, onSearch: t }) {
	let n = s(void 0);
	return f(() => () => clearTimeout(n.current), []), S("input", {
		type: "search",
		class: "field",
		dir: "auto",
		"aria-label": e,
		placeholder: e,
		onInput: ({ currentTarget: { value: e } }) => {
			clearTimeout(n.current), n.current = setTimeout(() => t(e.trim()), df);
		}
	});
}
// src/admin/form/References.tsx
var tp = 20, np = [
	1,
	2,
	3,
	4,
	5
];
function rp(e, t) {
	let n = t?.title ?? t?.nick;
	return {
		name: e,
		label: n === void 0 ? e : at(String(n)) === e ? String(n) : `${n} (${e})`
	};
}
function ip(e, t, n) {
	let r = G(), i = m(""), a = y(() => la(e, {
		q: i.peek(),
		limit: tp
	}), e, `${V} ${i}`), o = nr(() => t, []), { entries: s = [], built_in: c = [], total: l = 0 } = a.data.value ?? {}, u = r.entries.value.filter((t) => t.section === e), d = [
		...c.map((e) => rp(e)),
		...s.map(({ name: e, values: t }) => rp(e, t)),
		...u.map(({ name: e, values: t }) => rp(e, t))
	].filter(({ name: e }) => !u.some((t) => t.name === e && !t.values)), f = new Map(d.map((e) => [e.name, e])), p = [...new Set([
		...o,
		...f.keys(),
		...t
	])].map((e) => f.get(e) ?? rp(e));
	return {
		options: p,
		search: S(w, { children: [
			(l > tp || i.value) && S(w, { children: [S(ep, {
				label: D("reference.search", { label: n }),
				onSearch: (e) => i.value = e
			}), S("span", {
				class: "soft small-text",
				role: "status",
				children: D("reference.found", {
					shown: s.length,
					count: l
				})
			})] }),
			a.data.value && p.length === 0 && !i.value && S("p", {
				class: "soft",
				children: [
					D("reference.none"),
					" ",
					S(k, {
						to: { section: e },
						children: K(e)
					})
				]
			}),
			S(dn, { text: a.problem.value ? X(a.problem.value.details) : "" })
		] })
	};
}
function ap({ schema: e, value: t, label: n, required: r, input: i, onChange: a }) {
	let { options: o, search: s } = ip(e["x-section"] ?? "", j(t).map(String), n);
	return S("div", {
		class: "admin-rows",
		children: [S("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [S("option", {
				value: "",
				children: D(r ? "form.choose" : "form.none")
			}), o.map(({ name: e, label: t }) => S("option", {
				value: e,
				children: t
			}, e))]
		}), s]
	});
}
function op(e) {
	let { schema: t, value: n, label: r } = e, i = j(n ?? di(t)).map(String), { options: a, search: o } = ip(L(t)["x-section"] ?? "", i, r);
	return S("div", {
		class: "admin-rows",
		children: [o, S("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => S(id, {
				checked: i.includes(t),
				onToggle: () => $(e, rd(i, t)),
				children: n
			}, t))
		})]
	});
}
function sp({ value: e, base: t, label: n, onChange: r }) {
	let { options: i, search: a } = ip("skill", Object.keys(lr(e)), n), o = (n, i) => {
		let a = P(e, n, i);
		r(ni(a) && !F(t, {}) ? void 0 : a);
	};
	return S("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = M(e, t);
			return S("div", {
				class: "row skill",
				children: [S(id, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && S("select", {
					class: "field fit",
					"aria-label": D("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: np.map((e) => S("option", {
						value: e,
						children: D("skill.level", { level: e })
					}, e))
				})]
			}, t);
		})]
	});
}
// src/admin/form/Scalars.tsx
var cp = [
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
function lp({ schema: e, path: t, value: n, base: r, input: i, onChange: a }) {
	let o = ie(), s = e["x-kind"] === "integer", c = t[0] === "zone" ? Intl.supportedValuesOf("timeZone") : t[0] === "events" ? cp : [], l = {
		...i,
		class: `field ${s ? "short" : ""}`,
		dir: "auto",
		value: String(n ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => a(s && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(t.at(-1) ?? "") || String(r).includes("\n") ? S("textarea", {
		rows: 4,
		...l
	}) : c.length === 0 ? S("input", {
		autocomplete: "off",
		...l
	}) : S(w, { children: [S("input", {
		autocomplete: "off",
		list: o,
		...l
	}), S("datalist", {
		id: o,
		children: c.map((e) => S("option", { value: e }, e))
	})] });
}
function up({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? S("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(ur(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? ur(e.value) : void 0),
		children: [
			S("option", {
				value: "",
				children: D("form.default")
			}),
			S("option", {
				value: "true",
				children: D("value.yes")
			}),
			S("option", {
				value: "false",
				children: D("value.no")
			})
		]
	}) : S("input", {
		...r,
		type: "checkbox",
		checked: ur(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === ur(n ?? e.default) ? n : t)
	});
}
function dp({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return S("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && S("option", {
			value: "",
			children: D(r ? "form.choose" : "form.default")
		}), ai(e).map((e) => S("option", {
			value: e,
			children: J(e)
		}, e))]
	});
}
function em({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = ts(e["x-kind"]), s = rs(e.default, o), c = m(null), l = rs(n, o), u = /keep$|period$/.test(t.at(-1) ?? ""), { text: d, unit: f } = c.value && c.value.value === n ? c.value : {
		text: String(l?.count ?? n ?? ""),
		unit: (l ?? s)?.unit ?? o[u ? 0 : 2]
	}, p = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: is(e, t, o)
		}, a(c.value.value);
	};
	return S("div", {
		class: "row",
		children: [S("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: d,
			placeholder: s?.unit === f ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => p(e.value, f)
		}), S("select", {
			class: "field fit",
			"aria-label": D("form.unit", { label: r }),
			value: f.symbol,
			onChange: ({ currentTarget: e }) => p(d, o[e.selectedIndex] ?? f),
			children: o.map(({ symbol: e, name: t }) => S("option", {
				value: e,
				children: ls(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function tm(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = ai(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return S("div", {
		class: "row wrap",
		children: [S(em, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), S("label", {
			class: "admin-check",
			children: [S("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), J(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var nm = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function rm({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: c }) {
	let l = s(null), u = m(!1), d = m(!1);
	if (te(() => {
		u.value && l.current?.querySelector(".field")?.focus();
	}, [u.value]), dr(n) && !u.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return S("div", {
			class: "row",
			children: [
				S("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : D("secret.stored")
				}),
				S(g, {
					"aria-label": D("secret.replaceLabel", { label: i }),
					onClick: () => u.value = !0,
					children: D("secret.replace")
				}),
				!a && S(g, {
					bare: !0,
					"aria-label": D("form.removeLabel", { label: i }),
					onClick: () => c(void 0),
					children: D("form.remove")
				})
			]
		});
	}
	let f = e.description ?? "", p = /\bPEM\b|JSON key|\.p8/.test(f), h = p || ei(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), _ = {
		...o,
		class: "field",
		spellcheck: !1,
		value: dr(n) ? "" : String(n ?? ""),
		placeholder: dr(n) ? D("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => c(e.value || (u.value ? r : void 0))
	}, v = () => {
		d.value = !0, c(nm());
	};
	return S("div", {
		class: "row",
		ref: l,
		children: [
			p ? S("textarea", {
				rows: 3,
				..._
			}) : h || d.value ? S("input", {
				autocomplete: "off",
				..._
			}) : S("input", {
				type: "password",
				autocomplete: "new-password",
				..._
			}),
			!h && S(g, {
				bare: !0,
				icon: d.value ? ln : ot,
				iconLabel: D(d.value ? "secret.hide" : "secret.show"),
				onClick: () => d.value = !d.value
			}),
			f.includes("whsec_") && S(g, {
				onClick: v,
				children: D("secret.generate")
			})
		]
	});
}
function im(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = j(n), c = j(r), l = s.length > 0 ? s : [""];
	return S("div", {
		class: "admin-rows",
		children: [l.map((n, s) => ae(rm, {
			...e,
			key: l.length - s,
			schema: {
				...L(t),
				description: t.description
			},
			value: n,
			base: c[s - (l.length - c.length)],
			required: e.required && l.length === 1,
			label: s === 0 ? i : D("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": D("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? l.toSpliced(s, 1) : l.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && S(g, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: D("secret.rotate")
		})]
	});
}
function am({ value: e, onChange: t }) {
	let n = G(), { busy: r, error: i, run: a } = T(X), o = e === void 0 ? "key.none" : dr(e) ? "key.stored" : "key.new";
	return S("div", {
		class: "admin-rows",
		children: [
			S("p", {
				role: "status",
				children: D(o)
			}),
			S(g, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: D("key.generate")
			}),
			S(dn, { text: i.value })
		]
	});
}
function om(e) {
	let { section: t } = ne(td), { schema: n, path: r } = e, i = `${t}.${r.join(".")}`;
	if (i === "hours.open") return S(cf, { ...e });
	if (i === "hours.closed") return S(uf, { ...e });
	if (i === "key.key_sha256") return S(am, { ...e });
	if (R(n)) return n["x-kind"] === "list" ? S(im, { ...e }) : S(rm, { ...e });
	switch (n["x-kind"]) {
		case "boolean": return S(up, { ...e });
		case "choice": return S(dp, { ...e });
		case "duration":
		case "size": return S(em, { ...e });
		case "either": return S(tm, { ...e });
		case "localized": return S(dd, { ...e });
		case "reference": return S(ap, { ...e });
		case "list": return S(sm, { ...e });
		case "map": return r.at(-1) === "skills" ? S(sp, { ...e }) : S(cd, { ...e });
		case "named": return S(cd, { ...e });
		case "tables": return S(ld, { ...e });
		default: return S(lp, { ...e });
	}
}
function sm(e) {
	let t = L(e.schema)["x-kind"];
	return S(t === "reference" ? op : t === "choice" ? od : sd, { ...e });
}
// src/admin/form/layout.ts
var cm = {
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
}, lm = 8;
function um(e, t, n) {
	let r = cm[e];
	if (!r && t.length <= lm) return [t, []];
	let i = (r ?? []).flatMap((e) => t.filter((t) => t.name === e)), a = t.filter((e) => !i.includes(e)), o = ({ name: e, required: t }) => t || M(n, e) !== void 0;
	return [[...i, ...a.filter(o)], a.filter((e) => !o(e))];
}
// src/admin/form/Fields.tsx
function dm({ schema: e, path: t, value: n, base: r, onChange: i }) {
	let { section: a, errors: o } = ne(td), s = li(e, n), [c, l] = t.length === 0 ? um(a, s, r) : [s, []], u = (t, r) => {
		let a = P(n, t, r);
		i((oi(e, a) === oi(e, n) ? [] : s.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => P(e, t.name, void 0), a));
	}, d = ({ name: i, schema: a, required: o }) => S(nh, {
		schema: i === e["x-tag"] ? eh(a, oi(e, n)) : a,
		path: [...t, i],
		value: M(n, i),
		base: M(r, i),
		required: o,
		onChange: (e) => u(i, e)
	}, i);
	return S("div", {
		class: "admin-fields",
		children: [c.map(d), l.length > 0 && S(th, {
			title: D("form.more", { count: l.length }),
			reveal: l.some(({ name: e }) => nd(o, [e], !0).length > 0 || !F(M(n, e), M(r, e))),
			children: S("div", {
				class: "admin-fields",
				children: l.map(d)
			})
		})]
	});
}
var eh = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function th({ title: e, reveal: t, children: n }) {
	let r = m(t);
	return f(() => {
		t && (r.value = !0);
	}, [t]), S("div", {
		class: "admin-fold",
		children: [S("button", {
			type: "button",
			"aria-expanded": r.value,
			onClick: () => r.value = !r.value,
			children: [S(de, { size: "small" }), e]
		}), r.value && S("div", { children: n })]
	});
}
function nh(e) {
	let { schema: t, path: n, value: r, base: i, required: a, onChange: o } = e, { section: s, isNew: c, errors: l, warnings: u } = ne(td), d = ie(), f = ss(s, n), p = t["x-kind"], m = !F(r, i), g = p === "table" || p === "tables" || p === "named", [_, v] = [nd(l, n, !g), nd(u, n, !g)], y = S("div", {
		id: `${d}-notes`,
		class: "admin-notes",
		children: [
			[..._, ...v].map((e) => S("p", {
				class: _.includes(e) ? "error" : "warning",
				children: [S(h, { size: "small" }), S(Z, { text: e.message })]
			}, e.message)),
			S(ic, {
				section: s,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > ia.value && S("p", { children: D("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
	if (p === "table") return S(th, {
		title: f,
		reveal: m || nd(l, n, !0).length > 0,
		children: [y, S(dm, {
			...e,
			onChange: (e) => o(ni(e) && !F(i, {}) ? void 0 : e)
		})]
	});
	let b = function(e, t) {
		return t.at(-1) === "key_sha256" ? !1 : R(e) || ![
			"list",
			"map",
			"named",
			"tables"
		].includes(e["x-kind"] ?? "");
	}(t, n), ee = b ? "label" : "span", te = { "aria-describedby": `${d}-notes` }, re = b ? {} : {
		role: "group",
		"aria-labelledby": `${d}-label`,
		...te
	}, ae = m && !c && !g;
	return S("div", {
		class: `admin-field ${g ? "wide" : ""} ${ae ? "changed" : ""}`,
		"data-key": n.join("."),
		...re,
		children: [S("div", {
			class: "name",
			children: [S(ee, {
				id: `${d}-label`,
				...b && { for: d },
				children: f
			}), S("span", {
				class: "soft small-text",
				children: [S("code", { children: n.at(-1) }), a && ` · ${D("form.required")}`]
			})]
		}), S("div", { children: [
			S("div", {
				class: "control",
				children: S(om, {
					...e,
					label: f,
					input: {
						id: d,
						...te,
						"aria-invalid": _.length > 0 || void 0
					}
				})
			}),
			ae && S("p", {
				class: "was",
				children: R(t) && i !== void 0 ? D("form.wasSecret") : D("form.was", { value: Y(t, i) })
			}),
			y
		] })]
	});
}
// src/admin/sections/Agent.tsx
function rh({ agent: e }) {
	return S(w, { children: [!H.value && S(ih, { agents: [e] }), S(ah, { agent: e })] });
}
function ih({ agents: e, onDone: t }) {
	let n = m(!1), r = m(null), { busy: i, error: a, run: o } = T(X), s = {
		count: e.length,
		name: e[0] ?? ""
	}, c = async () => {
		let t = {
			"If-Match": String(V.peek()),
			"Idempotency-Key": rt()
		}, n = await oa(_("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: z
		}));
		r.value = n.passwords, aa(n.version);
	}, l = () => {
		r.value && t?.(), n.value = !1, r.value = null;
	}, [u, d] = r.value ?? [];
	return S(w, { children: [S(g, {
		small: !0,
		onClick: () => n.value = !0,
		children: D("agent.reset", s)
	}), n.value && S(b, {
		title: D("agent.reset", s),
		action: r.value ? void 0 : D("agent.resetNow"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(c),
		onClose: l,
		children: [
			S("p", {
				role: "status",
				children: D(r.value ? "agent.resetDone" : "agent.resetExplain", s)
			}),
			u && !d && S(ec, {
				text: u.password,
				label: D("agent.temporary")
			}),
			d && S(g, {
				icon: le,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(r.value ?? []),
				children: D("agent.download")
			})
		]
	})] });
}
function ah({ agent: e }) {
	let t = m("closed"), { busy: n, error: r, run: i } = T(X), a = async () => {
		await _("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), t.value = "done";
	};
	return S(w, { children: [S(g, {
		small: !0,
		onClick: () => t.value = "asking",
		children: D("agent.signOut")
	}), t.value !== "closed" && S(b, {
		title: D("agent.signOut"),
		action: t.value === "asking" ? D("agent.signOutNow") : void 0,
		disabled: n.value,
		error: r.value,
		onSubmit: () => void i(a),
		onClose: () => t.value = "closed",
		children: S("p", {
			role: "status",
			children: D(t.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
		})
	})] });
}
var oh = 8, sh = 22, ch = 12, lh = ({ top: e }, t) => e + oh + 18 * (t + .5), uh = ({ step: e }) => e?.condition ? 2 : 1;
function dh(e) {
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
function eg({ steps: e, branches: t }) {
	let n = (t) => t === void 0 ? e.length : e.findIndex((e) => e.name === t), r = ({ from: e, to: t }) => n(t) === n(e) + 1, i = 1, a = [...e, void 0].map((e) => {
		let n = t.filter(({ from: t }) => t === e?.name).filter((e) => e.kind === "result" || !r(e)), a = {
			step: e,
			top: i,
			height: 0,
			exits: n
		};
		return a.height = 16 + 18 * (uh(a) + n.length), i += a.height + sh, a;
	}), o = a.filter(({ step: e }) => t.some((t) => t.from === e?.name && r(t))).map((e) => `M100 ${e.top + e.height}v21`), s = a.flatMap((e) => e.exits.flatMap((t, i) => {
		let o = a[n(t.to)];
		return o && !r(t) ? [[lh(e, uh(e) + i), lh(o, 0)]] : [];
	})), c = dh(s), l = (e) => 218 + ch * e, u = s.map(([e, t], n) => `M200 ${e}H${l(c[n] ?? 0)}V${t}H202`);
	return {
		boxes: a,
		arrows: [...o, ...u],
		width: l(Math.max(0, ...c)) + 4,
		height: i - sh + 1
	};
}
// src/admin/sections/flow/Diagram.tsx
function tg({ kind: e, result: t, to: n }) {
	return `${e === "result" ? t : D(e === "skipped" || e === "closed" ? `flow.${e}` : "flow.then")} → ${n ?? D("flow.end")}`;
}
function ng({ graph: e, onSelect: t }) {
	let { boxes: n, arrows: r, width: i, height: a } = eg(e);
	return S("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`
		},
		children: [S("svg", {
			width: i,
			height: a,
			"aria-hidden": "true",
			children: [S("marker", {
				id: "arrow",
				viewBox: "0 0 8 8",
				refX: "7",
				refY: "4",
				markerWidth: "7",
				markerHeight: "7",
				orient: "auto",
				children: S("path", { d: "M1 1l6 3-6 3" })
			}), r.map((e) => S("path", {
				d: e,
				"marker-end": "url(#arrow)"
			}, e))]
		}), S("ol", {
			"aria-label": D("flow.diagram"),
			children: n.map(({ step: e, top: n, height: r, exits: i }) => S("li", {
				class: e?.after_chat ? "after" : "",
				style: {
					top: `${n}px`,
					width: "200px",
					height: `${r}px`
				},
				children: e ? S("button", {
					type: "button",
					title: e.after_chat ? D("flow.afterChat") : void 0,
					onClick: () => t(e.name),
					children: [
						S("span", { children: [
							S("b", { children: e.name }),
							" ",
							S("span", {
								class: "soft",
								children: ["· ", J(`step.${e.action}`)]
							})
						] }),
						e.condition && S("span", {
							title: e.condition,
							children: D("flow.if", { condition: e.condition })
						}),
						i.map(tg).map((e) => S("span", {
							class: "soft",
							title: e,
							children: e
						}, e))
					]
				}) : S("p", { children: D("flow.end") })
			}, n))
		})]
	});
}
// src/admin/sections/flow/steps.ts
var rg = {
	say: "say = \"Hello {{ nick }}!\"",
	ask: "ask = \"What is it about?\"\nchoices = [\"Order\", \"Invoice\"]\nsave = \"customer.topic\"",
	queue: "queue = \"\"\nwithin = \"10m\"",
	bot: "bot = \"\"",
	call: "call = \"\"",
	close: "close = \"Thank you. Goodbye.\""
};
function ig(e, t, n) {
	let r = t;
	for (let e = 2; n.includes(`"${r}"`); e += 1) r = `${t}-${e}`;
	return `[[flow.${e}]]
step = "${r}"
${rg[t]}
`;
}
// src/admin/sections/flow/FlowEditor.tsx
function ag({ name: e, text: t, stored: n, errors: r, warnings: i, onChange: a }) {
	let o = G(), c = s(null), l = s(n), u = o.find({
		section: "flow",
		name: e
	}) === void 0 ? n : o.check.value?.outcome?.graphs[e];
	u && (l.current = u);
	let d = t.split("\n"), f = (e) => {
		let t = d.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		c.current?.focus({ preventScroll: !0 }), c.current?.setSelectionRange(t, t + (d[e - 1]?.length ?? 0)), c.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, p = [...r, ...i], m = (e) => e ? r.includes(e) ? "error" : "warning" : "";
	return S(w, { children: [S("div", {
		class: "row wrap",
		role: "group",
		"aria-label": D("flow.add"),
		children: Object.keys(rg).map((n) => S(g, {
			small: !0,
			icon: ct,
			onClick: () => a(`${t.trimEnd()}

${ig(e, n, t)}`),
			children: J(`step.${n}`)
		}, n))
	}), S("div", {
		class: "admin-flow",
		children: [S("div", {
			class: "admin-rows",
			children: [S("div", {
				class: "editor",
				dir: "ltr",
				children: [S("div", {
					class: "numbers",
					"aria-hidden": "true",
					children: d.map((e, t) => S("div", {
						class: m(p.find(({ line: e }) => e === t + 1)),
						children: t + 1
					}, t))
				}), S("textarea", {
					ref: c,
					"aria-label": D("flow.text"),
					"aria-describedby": "flow-findings",
					"aria-invalid": r.length > 0 || void 0,
					wrap: "off",
					spellcheck: !1,
					autocapitalize: "off",
					rows: d.length + 1,
					value: t,
					onInput: ({ currentTarget: e }) => a(e.value)
				})]
			}), S("div", {
				id: "flow-findings",
				class: "admin-notes",
				children: p.map((e, t) => S("p", {
					class: m(e),
					children: [e.line !== void 0 && S("button", {
						type: "button",
						onClick: () => f(e.line ?? 1),
						children: D("flow.line", { line: e.line })
					}), S(Z, { text: e.message })]
				}, t))
			})]
		}), S("div", {
			class: "admin-rows picture",
			children: [l.current && S(ng, {
				graph: l.current,
				onSelect: (e) => f(function(e, t) {
					return e.split("\n").findIndex((e) => /\bstep\s*=\s*["']([^"']*)/.exec(e)?.[1] === t) + 1;
				}(t, e) || 1)
			}), !u && o.isChecked.value && S("p", {
				class: "soft small-text",
				children: D("flow.stale")
			})]
		})]
	})] });
}
// src/admin/sections/Integrations.tsx
var og = 15e3, sg = 20, cg = new er(async () => (await d("GET /v1/admin/integrations", {})).integrations), lg = c(() => cg.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function ug() {
	return S(O, {
		title: D("page.integrations"),
		children: S(Q, {
			resource: cg,
			children: (e) => e.length === 0 ? S("p", { children: D("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return S("div", {
					class: "admin-status admin-rows",
					children: [S("h2", { children: S(k, {
						to: ca(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: q({
							section: t,
							name: n === t ? "" : n
						})
					}) }), S(e_, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function dg({ section: e, name: t }) {
	let n = (cg.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : S("section", {
		class: "admin-status admin-rows",
		"aria-label": D("health.title"),
		children: [
			n.map((t) => S(e_, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && S(r_, { name: t }),
			(e === "channel" || e === "webhook") && S(a_, { name: t })
		]
	});
}
function e_({ integration: { kind: e, name: t, status: n, nodes: r }, isNamed: i }) {
	let a = m(null), { busy: o, error: s, run: c } = T(X), l = async () => {
		a.value = null, a.value = await d("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: t
			},
			timeoutMs: z
		}), cg.load();
	};
	return S(w, { children: [
		S("div", {
			class: "row",
			children: [S("b", {
				class: n === "failing" ? "failing" : "",
				children: [i && `${t}: `, D(`health.${n}`)]
			}), S(g, {
				small: !0,
				"aria-disabled": o.value,
				"aria-label": D("health.testLabel", { name: t }),
				onClick: () => void c(l),
				children: D("health.test")
			})]
		}),
		r.map((e) => S(t_, { ...e }, e.node)),
		S("div", {
			role: "status",
			children: o.value ? D("health.testing") : a.value && S(n_, { ...a.value })
		}),
		S(dn, { text: s.value })
	] });
}
function t_({ node: e, last_success_at: t, last_error: n, circuit_open: r }) {
	let i = [
		e,
		r && D("health.open"),
		t && D("health.success", { time: x(t) }),
		n && D("health.error", { time: x(n.at) })
	];
	return S("p", {
		class: "soft",
		children: [
			i.filter(Boolean).join(" · "),
			" ",
			n && S(Z, { text: `(${n.detail})` })
		]
	});
}
function n_({ stage: e, duration_ms: t, detail: n, findings: r }) {
	return S(E, {
		kind: e ? "warning" : "info",
		children: [
			e ? D(`health.stage.${e}`) : D("health.passed", { time: t }),
			" ",
			S(Z, { text: n }),
			S("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => S("li", { children: S(Z, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function r_({ name: e }) {
	let t = cr(() => d("GET /v1/channels", {}), og, V.value).data.value?.channels.find((t) => t.name === e);
	return t ? S(i_, { ...t }) : null;
}
function i_({ status: e, webhook_url: t, last_received_at: n, last_bad_signature_at: r, last_error: i }) {
	return S(w, { children: [
		e !== "ok" && S(E, {
			kind: "warning",
			children: [
				D(`channel.${e}`),
				". ",
				i && S(Z, { text: [i.detail, i.fix].filter(Boolean).join(" ") })
			]
		}),
		n && S("p", {
			class: "soft",
			children: D("channel.received", { time: x(n) })
		}),
		r && S("p", {
			class: "soft",
			children: D("channel.badSignature", { time: x(r) })
		}),
		t && S(w, { children: [
			S("p", { children: D("channel.url") }),
			S(ec, {
				text: t,
				label: D("channel.url")
			}),
			t.startsWith("/") && S(k, {
				to: { section: "messaging" },
				children: D("channel.noPublicUrl")
			})
		] })
	] });
}
function a_({ name: e }) {
	let t = m(!1);
	return S(w, { children: [S(g, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: D("failed.title")
	}), t.value && S(o_, { name: e })] });
}
function o_({ name: e }) {
	let t = y(() => d("GET /v1/records", { query: {
		undelivered: e,
		limit: sg
	} }), e);
	return t.problem.value?.status === 403 ? S("p", { children: D("failed.forbidden") }) : S(Q, {
		resource: t,
		children: ({ records: e, cursor: t }) => S(w, { children: [
			e.length === 0 && S("p", { children: D("failed.none") }),
			S("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => S("li", { children: S("a", {
					href: `${en("history")}?session=${e}`,
					children: `${x(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && S("p", {
				class: "soft",
				children: D("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Widget.tsx
function s_({ service: t }) {
	let n = m(!1), r = m(!1), i = B.data.value?.public_url;
	if (!i) return S(E, { children: S(k, {
		to: { section: "messaging" },
		children: D("widget.noPublicUrl")
	}) });
	let a = `${i}/chat?${new URLSearchParams({ service: t })}`;
	return S("section", {
		class: "admin-widget admin-rows",
		"aria-labelledby": "widget-title",
		children: [
			S("h2", {
				id: "widget-title",
				children: D("widget.title")
			}),
			S("p", {
				class: "soft",
				children: D("widget.explain")
			}),
			S(ec, {
				label: D("widget.snippet"),
				text: `<script src="${i}/chat.js" data-service="${t}" async><\/script>`
			}),
			S("div", {
				class: "row wrap",
				children: [S(g, {
					small: !0,
					icon: ot,
					"aria-expanded": n.value,
					onClick: () => {
						document.addEventListener("securitypolicyviolation", () => r.value = !0, { once: !0 }), n.value = !n.value;
					},
					children: D("widget.preview")
				}), S("a", {
					class: "button low bare",
					href: a,
					target: "_blank",
					rel: "noreferrer",
					children: [S(e, {}), D("widget.open")]
				})]
			}),
			n.value && S("p", {
				class: "soft",
				children: D("widget.real")
			}),
			n.value && r.value && S(E, {
				kind: "warning",
				children: D("widget.blocked")
			}),
			n.value && S("iframe", {
				title: D("widget.preview"),
				src: a
			}, V.value)
		]
	});
}
// src/admin/sections/Entry.tsx
function c_({ section: e, name: t }) {
	let n = G(), r = {
		section: e,
		name: t
	}, i = y(() => ua(r), `${e} ${t}`, V.value), a = i.data.value, o = n.find(r), s = (o ? o.values : a?.base) && S(w, { children: [e === "agent" && a?.base && S(rh, { agent: t }), S(g, {
		small: !0,
		bare: !0,
		onClick: () => {
			a && n.put(a, void 0), t && !a?.base && or({ section: e });
		},
		children: D(t ? "entry.delete" : "entry.remove")
	})] });
	return S(O, {
		title: t || K(e),
		parent: t && S(k, {
			to: { section: e },
			children: K(e)
		}),
		actions: s,
		children: [!t && S(ic, {
			section: e,
			path: [],
			schema: sa(e)
		}), S(Q, {
			resource: i,
			children: (e) => S(l_, { stored: e })
		})]
	});
}
function l_({ stored: e }) {
	let t = G(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = function(e, t) {
		let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => W(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
		return {
			errors: a(n?.errors),
			warnings: a(n?.warnings)
		};
	}(t, e);
	if (!o) return S(u_, { stored: e });
	if (n === "flow") {
		let n = String(o.toml);
		return S(ag, {
			name: r,
			text: n,
			stored: e.graph,
			...s,
			onChange: (n) => t.put(e, { toml: n })
		});
	}
	return S(w, { children: [
		e.base && S(dg, {
			section: n,
			name: r
		}),
		s.errors.filter(({ key: e }) => !e).map(({ message: e }) => S(E, {
			kind: "error",
			children: S(Z, { text: e })
		}, e)),
		S(td.Provider, {
			value: {
				section: n,
				isNew: !a,
				...s
			},
			children: S("fieldset", {
				class: "admin-form",
				disabled: t.applying.value !== "no",
				children: S(dm, {
					schema: U(n),
					path: [],
					value: o,
					base: a,
					onChange: (n) => t.put(e, n)
				})
			})
		}),
		n === "service" && e.base && S(s_, { service: r })
	] });
}
function u_({ stored: e }) {
	let t = G(), n = t.find(e) !== void 0;
	return e.name && !n ? S("p", { children: D("entry.missing", { name: e.name }) }) : S("div", {
		class: "admin-rows",
		children: [S("p", { children: D(n ? "entry.deleted" : "entry.notSetUp") }), S(g, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: D(n ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/sections/Home.tsx
var d_ = [
	["queue", 1],
	["hours", 1],
	["agent", 2],
	["service", 1]
];
function e1() {
	let e = V.value, t = y(async () => e > 1 ? au(e) : null, String(e)).data.value;
	return S(O, {
		title: D("page.home"),
		children: [
			ia.value < 4 && S(E, {
				kind: "warning",
				children: [
					D(ia.value < 3 ? "level.low" : "level.previous"),
					" ",
					S(k, {
						to: { section: "storage" },
						children: K("storage")
					})
				]
			}),
			t && S(du, { detail: t }),
			S("h2", { children: D("home.steps") }),
			S("ol", {
				class: "admin-steps",
				children: d_.map(([e, t], n) => S("li", { children: [S("span", {
					class: `face ${da(e) >= t ? "ours" : ""}`,
					"aria-hidden": "true",
					children: da(e) >= t ? S(re, {}) : n + 1
				}), S("div", { children: [
					S(k, {
						to: { section: e },
						children: K(e)
					}),
					" ",
					S("span", {
						class: "soft",
						children: D("list.count", { count: da(e) })
					}),
					S("p", {
						class: "soft",
						children: D(`home.${e}`)
					})
				] })] }, e))
			}),
			t && S(w, { children: [
				S("h2", { children: D("home.latest") }),
				S("p", { children: [
					S(k, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: D("versions.number", { version: e })
					}),
					" ",
					S("span", {
						class: "soft",
						children: [cu(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				S(il, {
					changes: t.changes,
					count: t.change_count
				})
			] })
		]
	});
}
// src/admin/sections/NewEntry.tsx
var t1 = 64;
function n1(e, t) {
	let n = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return at(t).replace(n, "-").replace(/^-+|-+$/g, "").slice(0, t1);
}
async function r1(e, t) {
	let { entries: n } = await la(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function i1(e, t, n, r) {
	if (t === "flow") return { toml: ig(n, "say", "") };
	let i = {};
	for (let { name: a, schema: o, required: s } of li(U(t), void 0)) {
		["title", "nick"].includes(a) && (s || r !== n) && (i[a] = r);
		let t = s && L(o)["x-section"], c = t && await r1(e, t);
		c && (i[a] = o["x-kind"] === "list" ? [c] : c);
	}
	return t === "hours" ? {
		zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
		open: ["mon-fri 09:00-17:00"]
	} : (t === "key" && (i.key_sha256 = await e.generateKey()), t === "agent" && (i.roles = ["agent"]), i);
}
function a1({ section: e, onClose: t }) {
	let n = G(), r = m(""), i = m(""), { busy: o, error: s, run: c } = T(X), l = n1(e, r.value), u = async () => {
		let t = r.value.trim(), a = {
			section: e,
			name: n1(e, t)
		}, o = await ua(a);
		o.base || n.find(a) ? i.value = a.name : (n.put(o, await i1(n, e, a.name, t)), or(a));
	};
	return S(b, {
		title: D("new.title", { kind: os(e) }),
		action: D("new.continue"),
		disabled: !l || o.value,
		error: s.value,
		onSubmit: () => void c(u),
		onClose: t,
		children: [S(a, {
			label: D(e === "agent" ? "new.signInName" : "list.name"),
			autocomplete: "off",
			error: l && i.value === l ? D("new.taken", { name: l }) : void 0,
			onInput: ({ currentTarget: e }) => r.value = e.value
		}), S("p", {
			class: "soft",
			children: l ? D("new.storedAs", { name: l }) : D("new.rule")
		})]
	});
}
// src/admin/sections/List.tsx
var o1 = ({ base: e, values: t }) => D(t ? e ? "state.changed" : "state.new" : "state.deleted");
function s1({ section: e }) {
	let t = G(), n = m(""), r = m(!1), i = m([]), a = nu(), o = y(() => la(e, {
		q: n.peek(),
		cursor: a.cursors.peek().at(-1)
	}), e, JSON.stringify([
		V.value,
		n.value,
		a.cursor
	])), s = t.entries.value.filter((t) => t.section === e && !t.base), c = e === "agent" && !H.value, l = (e) => {
		a.cursors.value = [], n.value = e;
	}, u = S(g, {
		small: !0,
		icon: ct,
		onClick: () => r.value = !0,
		children: D("list.new")
	});
	return S(O, {
		title: K(e),
		actions: u,
		children: [
			S(ic, {
				section: e,
				path: [],
				schema: sa(e)
			}),
			S("div", {
				class: "row wrap admin-search",
				children: [
					S(ep, {
						label: D("list.search"),
						onSearch: l
					}),
					S("span", {
						class: "soft grow",
						role: "status",
						children: o.data.value && D("list.count", { count: o.data.value.total })
					}),
					i.value.length > 0 && S(ih, {
						agents: i.value,
						onDone: () => i.value = []
					})
				]
			}),
			S(Q, {
				resource: o,
				children: ({ entries: t }) => {
					let r = [...s.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? S("p", { children: D(n.value ? "list.noMatch" : "list.empty") }) : S(c1, {
						section: e,
						rows: r,
						selected: c ? i : void 0
					});
				}
			}),
			S(ru, {
				pages: a,
				next: o.data.value?.cursor
			}),
			r.value && S(a1, {
				section: e,
				onClose: () => r.value = !1
			})
		]
	});
}
function c1({ section: e, rows: t, selected: n }) {
	let r = G(), i = e === "flow" ? [] : function(e, t) {
		let [n] = um(e, t, void 0), r = ({ schema: e }) => !e["x-secret"] && ![
			"secret",
			"localized",
			"named",
			"table",
			"tables"
		].includes(e["x-kind"] ?? "");
		return n.filter((e) => !e.ofVariant && r(e)).slice(0, 4);
	}(e, li(U(e), void 0)), a = t.map(({ name: e }) => e), o = new Set(n?.value), s = a.every((e) => o.has(e));
	return S("table", {
		class: "admin-table admin-entries",
		children: [S("thead", { children: S("tr", { children: [
			n && S("td", { children: S("input", {
				type: "checkbox",
				"aria-label": D("list.selectAll"),
				checked: s,
				onChange: () => {
					let e = [...o].filter((e) => !a.includes(e));
					n && (n.value = s ? e : [...e, ...a]);
				}
			}) }),
			S("th", { children: D("list.name") }),
			i.map(({ name: t }) => S("th", { children: ss(e, [t]) }, t))
		] }) }), S("tbody", { children: t.map(({ name: t, values: a }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return S("tr", { children: [
				n && S("td", { children: S("input", {
					type: "checkbox",
					"aria-label": D("list.select", { name: t }),
					checked: o.has(t),
					onChange: () => n.value = rd(n.value, t)
				}) }),
				S("th", {
					scope: "row",
					children: [
						S(k, {
							to: {
								section: e,
								name: t
							},
							children: t
						}),
						" ",
						s && S("span", {
							class: "chip",
							children: o1(s)
						})
					]
				}),
				i.map(({ name: e, schema: t }) => {
					let n = M(s?.values ?? a, e) ?? di(t);
					return S("td", { children: n === void 0 ? "" : Y(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Lazy.tsx
function l1({ page: e }) {
	let t = m(null);
	f(() => {
		(async () => {
			let n = await e.load();
			await dt(navigator.languages, st), t.value = n;
		})().catch(() => t.value = "failed");
	}, [e]);
	let { value: n } = t;
	return n && n !== "failed" ? S(n.default, {}) : S(O, {
		title: D(e.title),
		children: n ? S(E, {
			kind: "error",
			children: D("page.failed")
		}) : S("p", {
			class: "soft",
			children: D("loading")
		})
	});
}
// src/admin/shell/Navigation.tsx
var u1 = {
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
function d1() {
	let e = m(!1), { section: t = "", page: n } = lt.value;
	f(() => {
		e.value = !1;
	}, [lt.value]);
	let r = Object.values(u1).flat(), i = (na.data.value?.["x-order"] ?? []).filter((e) => !r.includes(e)), a = (e) => e.map((e) => S(t0, { section: e }, e)), o = lg.value;
	return S("nav", {
		class: "admin-nav",
		"aria-label": D("title"),
		children: [
			S(g, {
				small: !0,
				bare: !0,
				class: "admin-menu",
				icon: it,
				"aria-expanded": e.value,
				onClick: () => e.value = !e.value,
				children: D("nav.menu")
			}),
			S("ul", { children: [S(e0, {
				to: {},
				isCurrent: !t && !n,
				title: D("page.home")
			}), S(e0, {
				to: { page: "versions" },
				isCurrent: n === "versions",
				title: D("page.versions"),
				note: V.value || ""
			})] }),
			S("h2", { children: D("nav.center") }),
			S("ul", { children: [a(u1.center), S("li", { children: S("a", {
				href: en("responses"),
				children: D("nav.responses")
			}) })] }),
			S("h2", { children: D("nav.connections") }),
			S("ul", { children: [S(e0, {
				to: { page: "integrations" },
				isCurrent: n === "integrations",
				title: D("page.integrations"),
				note: o > 0 && S("b", {
					class: "failing",
					children: D("health.count", { count: o })
				})
			}), a(u1.connections)] }),
			S("h2", { children: D("nav.data") }),
			S("ul", { children: [ed.map(({ name: e, title: t }) => S(e0, {
				to: { page: e },
				isCurrent: n === e,
				title: D(t)
			}, e)), a(u1.data)] }),
			S("h2", { children: D("nav.more") }),
			S("ul", { children: a(i) })
		]
	});
}
function e0({ to: e, isCurrent: t, title: n, note: r, children: i }) {
	return S("li", { children: [S(k, {
		to: e,
		"aria-current": t ? "page" : void 0,
		children: [
			S("span", {
				class: "cut",
				children: n
			}),
			" ",
			S("span", {
				class: "soft",
				children: r
			})
		]
	}), i] });
}
function t0({ section: e }) {
	let t = G().entries.value.filter((t) => t.section === e), n = lt.value.section === e ? lt.value.name ?? "" : void 0, r = t.filter(({ name: e }) => e), i = ca(e) ? t[0] && o1(t[0]) : da(e) || "", a = n !== void 0 && !r.some(({ name: e }) => e === n);
	return S(e0, {
		to: { section: e },
		isCurrent: a,
		title: K(e),
		note: i,
		children: r.length > 0 && S("ul", { children: r.map((t) => S(e0, {
			to: {
				section: e,
				name: t.name
			},
			isCurrent: n === t.name,
			title: t.name,
			note: o1(t)
		}, t.name)) })
	});
}
// src/admin/shell/RetentionBanner.tsx
var n0 = 15e3, r0 = 3;
function i0() {
	let e = cr(() => d("GET /v1/admin/retention", {}), n0, V.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : S("section", {
		class: "admin-banner",
		"aria-label": D("retention.title"),
		children: [
			e?.paused && S("p", { children: [
				D("retention.paused"),
				" ",
				S(k, {
					to: { page: "privacy" },
					children: D("page.privacy")
				})
			] }),
			t.slice(0, r0).map(({ kind: e, service: t, keep: n, effective_at: r }) => S("p", { children: [
				D(`retention.${e}`, {
					service: t ?? "",
					keep: Y({ "x-kind": "duration" }, n),
					time: tr(r)
				}),
				" ",
				S(k, {
					to: t ? {
						section: "service",
						name: t
					} : { section: "privacy" },
					children: D("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > r0 && S(k, {
				to: { page: "privacy" },
				children: D("words.more", { count: t.length - r0 })
			})
		]
	});
}
function a0({ who: e }) {
	let t = nr(() => new et(e, {
		store: new cn("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), n = nr(() => new co(e.agent), []);
	f(() => (t.start(), () => t.stop()), []), f(() => ce.value ? (na.load(), B.load(), sr(B, ta)) : void 0, [ce.value]);
	let r = ce.value && B.problem.value?.status !== 403;
	return S(lo.Provider, {
		value: n,
		children: S(nt, {
			page: "admin",
			socket: t,
			status: r && S(o0, {}),
			children: r && B.data.value && na.data.value ? S(s0, {}) : S("main", {
				class: "admin denied",
				children: S(O, {
					title: D("title"),
					children: r ? S(Q, {
						resource: B.data.value ? na : B,
						children: () => null
					}) : S(E, {
						kind: "error",
						children: D("notAdmin")
					})
				})
			})
		})
	});
}
function o0() {
	let e = G().entries.value.length;
	return B.data.value ? S(w, { children: [e > 0 && S("button", {
		type: "button",
		class: "keys admin-pending",
		onClick: () => {
			document.getElementById("change") || or({}), requestAnimationFrame(() => document.getElementById("change")?.focus());
		},
		children: D("status.pending", { count: e })
	}), S("span", {
		class: "cut",
		children: [D("status.version", { version: V.value }), H.value && ` · ${D("status.readOnly")}`]
	})] }) : null;
}
function s0() {
	let e = G();
	return f(() => e.start(), []), f(() => void cg.load(), [V.value]), f(() => sr(cg, og), []), S("main", {
		class: "admin",
		children: [
			S(d1, {}),
			S("div", {
				class: "admin-page",
				children: [ia.value >= 3 && S(i0, {}), S("div", {
					class: "admin-work",
					children: [S(c0, {}), !lt.value.page && S(ol, {})]
				})]
			}),
			S(cl, {})
		]
	});
}
function c0() {
	let { page: e, version: t, section: n, name: r = "" } = lt.value, i = G().generation.value, a = ed.find((t) => t.name === e);
	return a ? S(l1, { page: a }, e) : e === "integrations" ? S(ug, {}) : e === "versions" ? t ? S(uu, { version: Number(t) }, t) : S(lu, {}) : !n || !sa(n)["x-kind"] ? S(e1, {}) : !r && !ca(n) ? S(s1, { section: n }, n) : S(c_, {
		section: n,
		name: ca(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var l0 = document.getElementById("page");
await dt(navigator.languages, st), l0 && u(S(
	// src/admin/shell/Console.tsx
	function() {
		let e = ue.value;
		return e ? S(a0, { who: e }, e.agent) : S(nn, {});
	},
	{}
), l0);
