const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { $ as e, $n as t, B as n, C as r, E as i, En as a, Gn as o, Hn as s, In as c, It as l, Jn as u, Ln as d, Nn as f, Nt as p, Q as m, Qn as h, Rn as g, S as _, Sn as v, St as ee, T as y, Tn as b, Un as te, Vn as ne, Wn as x, Xn as re, Y as ie, Yn as ae, a as oe, at as se, b as ce, bt as le, c as ue, cn as S, d as de, en as C, er as et, et as tt, fn as nt, ft as rt, gn as it, hn as at, i as w, in as ot, it as st, jn as ct, jt as lt, l as ut, mn as dt, nr as en, nt as tn, o as nn, ot as rn, pt as an, qn as on, rn as sn, sn as cn, tn as ln, tr as un, un as dn, vn as er, w as tr, yn as nr, z as T } from "./shared.js";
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
	let i = r(e, "", n);
	return h(() => sr(i, t), [i]), i;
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
function z(e, t) {
	return t.reduce((e, t) => e.properties ? ci(e, t) : L(e), e);
}
function ui(e) {
	return e.default !== void 0 || e["x-kind"] !== "list" ? e.default : (/By default (`[^`]+`(?:(?:, | and )`[^`]+`)*)\.$/.exec(e.description ?? "")?.[1])?.split("`").filter((e, t) => t % 2 == 1);
}
function di(e, t, n) {
	return R(e) ? j(t).some(n) : Array.isArray(t) ? t.some((t) => di(L(e), t, n)) : typeof t == "object" && Object.entries(t).some(([t, r]) => di(z(e, [t]), r, n));
}
// src/admin/model/center.ts
var ea = 5e3, B = 6e4, V = new ce(() => C("GET /v1/admin/config", { timeoutMs: B })), ta = new ce(async () => await C("GET /v1/admin/config/schema", {})), na = x(0), H = s(() => Math.max(na.value, V.data.value?.version ?? 0)), U = s(() => V.data.value?.mode === "read-only"), W = s(() => V.data.value?.level ?? 0);
function ra(e) {
	na.value = Math.max(na.peek(), e), V.load();
}
var ia = (e) => e.catch((e) => {
	throw e instanceof S && e.status === 412 && ra(e.details.version), e;
}), aa = (e) => ta.data.value?.properties?.[e] ?? {}, oa = (e) => aa(e)["x-kind"] === "table", G = (e) => L(aa(e)), sa = (e, t = {}) => C("GET /v1/admin/config/{section}", {
	path: { section: e },
	query: t,
	timeoutMs: B
});
async function ca({ section: e, name: t }) {
	if (!t) {
		let { version: n, entries: r } = await sa(e);
		return {
			section: e,
			name: t,
			version: n,
			base: r[0]?.values
		};
	}
	let n = H.peek();
	try {
		let n = await C("GET /v1/admin/config/{section}/{name}", {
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
		if (r instanceof S && r.status === 404) return {
			section: e,
			name: t,
			version: n
		};
		throw r;
	}
}
var la = (e) => V.data.value?.sections.find(({ name: t }) => t === e)?.count ?? 0, K = (e, t) => e.section === t.section && e.name === t.name, ua = ({ base: e, values: t }) => t ? ri(e ?? {}, t) : [];
function da(e) {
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
	for (let n of ua(e)) {
		let [e, r] = [I(n), N(i, n)];
		r === void 0 ? o.unset = [...o.unset ?? [], e] : t === "agent" && e === "password_hash" ? o.password = String(r) : o.set = {
			...o.set,
			[e]: r
		};
	}
	return o;
}
function eo(e, t) {
	return {
		...e,
		values: ti(e.values, t, N(e.base, t))
	};
}
function to(e, t) {
	let n = (e) => e !== void 0 && !A(e), r = t.findIndex((r, i) => n(N(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function no(e, t, n) {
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
	for (let r of ua(e)) {
		let o = to(t.base, r), [s, c, l] = [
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
function ro(e, t) {
	let n = (e) => !dr(e) && !ei(e);
	return ua(e).filter((r) => {
		let i = N(e.values, r);
		return I(r) === "password_hash" ? i !== void 0 : di(z(t, r), i, n);
	}).reduce(eo, e);
}
// src/admin/model/draft.ts
var io = 300, ao = (e) => e instanceof S && e.status === 412, oo = class {
	constructor(e) {
		this.entries = x([]), this.note = x(""), this.lostSecrets = x(!1), this.intervening = x(null), this.applying = x("no"), this.applyProblem = x(null), this.applied = x(null), this.generation = x(0), this.check = x(null), this.base = s(() => Math.min(...this.entries.value.map(({ version: e }) => e))), this.edits = s(() => this.entries.value.map(da)), this.input = s(() => JSON.stringify([
			this.base.value,
			H.value,
			this.edits.value
		])), this.isChecked = s(() => this.check.value?.input === this.input.value), this.hasConflicts = s(() => this.entries.value.some(({ conflicts: e }) => e.length > 0)), this.newKeys = new Map(), this.isChecking = !1, this.isStopped = !1, this.store = new cn("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = te(() => {
			let e = this.entries.value.map((e) => ro(e, G(e.section))), t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !F(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = te(() => {
			if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
			let e = setTimeout(() => void this.validate(), io);
			return () => clearTimeout(e);
		});
		return () => {
			this.isStopped = !0, e(), t();
		};
	}
	find(e) {
		return this.entries.value.find((t) => K(t, e));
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
		n && this.replace(eo(n, t));
	}
	keep(e, t) {
		let n = this.find(e);
		n && this.replace({
			...n,
			conflicts: n.conflicts.filter((e) => e !== t)
		});
	}
	discard() {
		ne(() => {
			this.setEntries([]), this.note.value = "", this.lostSecrets.value = !1;
		});
	}
	async generateKey() {
		let { key: e, key_sha256: t } = await C("POST /v1/admin/keys/generate", {});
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
			let r = await dn(() => C("POST /v1/admin/config/changes", {
				header: e,
				body: t,
				timeoutMs: B
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), ne(() => {
				this.discard(), this.applied.value = {
					outcome: r,
					keys: n
				}, this.generation.value += 1, ra(r.version);
			});
		} catch (e) {
			if (!(e instanceof S)) throw e;
			this.check.value = null, this.applyProblem.value = e;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => K(t, e));
		ne(() => {
			this.setEntries(n ? t.map((t) => K(t, e) ? e : t) : [...t, e]), this.applied.value = null, this.applyProblem.value = null;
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
				} : await at(nt(t));
			} catch (r) {
				let i = r instanceof S ? r : new S(0);
				i.retryable ? await at(Math.max(i.retryAfterMs, nt(t))) : this.check.value = {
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
			return await C("POST /v1/admin/config/changes", {
				query: { dry_run: !0 },
				header: { "If-Match": String(e) },
				body: { edits: this.edits.peek() },
				timeoutMs: B
			});
		} catch (t) {
			if (!ao(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		ra(e);
		let i = await Promise.all(this.entries.peek().map(ca)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => K(e, r)), o = [...n, ...t].filter((e) => e.secret && K(e, r)).map(({ key: e = "" }) => e);
			return a ? no(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		ne(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, so = un(null);
function q() {
	let e = on(so);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/model/amounts.ts
var co = [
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
], lo = [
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
], uo = (e) => e === "size" ? lo : co;
function es(e, t, n) {
	let r = n.find(({ factor: n }) => n <= t.factor && e % n === 0) ?? t;
	return {
		count: e / r.factor,
		unit: r
	};
}
function ts(e, t) {
	let n = String(e).toLowerCase(), r = /(\d+(?:[.,]\d+)?)\s*([a-z]+)/g;
	if (!/^[\s,]*$/.test(n.replace(r, ""))) return;
	let i = 0, a;
	for (let [, e = "", o = ""] of n.matchAll(r)) {
		if (!(a = t.find(({ spellings: e }) => e.test(o)))) return;
		i += Number(e.replace(",", ".")) * a.factor;
	}
	return a && es(Math.round(i), a, t);
}
function ns(e, t, n) {
	let r = e.trim();
	if (!r) return;
	if (!/^\d+([.,]\d{0,2})?$/.test(r)) return /[a-z]/i.test(r) ? r : `${r} (${t.symbol})`;
	let i = es(Math.round(Number(r.replace(",", ".")) * t.factor), t, n);
	return `${i.count}${i.unit.symbol}`;
}
// src/admin/model/words.ts
function rs(e, ...t) {
	let n = t.find((e) => Object.hasOwn(ar, e));
	return n ? ir(n) : it(e);
}
var J = (e) => rs(e, `[${e}]`), is = (e) => rs(e, `[${e}.]`, `[${e}]`), as = ({ section: e, name: t }) => `${is(e)} ${t}`.trim();
function os(e, t) {
	let [n = "", r = e] = t.filter((e) => !/^\d+$/.test(e)).reverse();
	return rs(n, `${r}.${n}`, n);
}
function ss(e, t) {
	let n = (n) => z(G(e), t.slice(0, n)).properties;
	return t.map((r, i) => n(i) ? os(e, t.slice(0, i + 1)) : r).filter(Boolean).join(" › ");
}
var cs = (e) => rs(e, `=${e}`), ls = (e, t) => new Intl.NumberFormat(c.value, {
	style: "unit",
	unit: e,
	unitDisplay: "long"
}).formatToParts(t), us = 160;
function Y(e, t) {
	let n = e["x-kind"];
	if (t === void 0) return e.default === void 0 ? D("value.unset") : Y(e, e.default);
	if (Array.isArray(t)) return t.map((t) => Y(L(e), t)).join(", ") || D("value.none");
	if (A(t)) {
		let n = Object.entries(t).map(([t, n]) => `${t && `${t}: `}${Y(z(e, [t]), n)}`);
		return n.length > 0 ? `(${n.join(", ")})` : D("value.none");
	}
	if (R(e) && !ei(t)) return D("value.secret");
	if (n === "boolean") return D(ur(t) ? "value.yes" : "value.no");
	if (n === "choice") return cs(String(t));
	let r = [
		"duration",
		"size",
		"either"
	].includes(n ?? "") && ts(t, uo(n));
	if (r) return ls(r.unit.name, r.count).reduce((e, t) => e + t.value, "");
	let i = String(t);
	return i.length > us ? `${i.slice(0, us)}…` : i;
}
function X(e) {
	return e.code === "config_read_only" ? D("readOnly") : e.code === "version_conflict" ? D("change.stale") : e.code === "level_too_low" ? D("level.low") : e.status === 401 ? nr("refused.signedOut") : e.code ? e.detail ?? e.title ?? tr(e) : D("unreachable");
}
// src/admin/parts/Copy.tsx
function ds({ text: e, label: t }) {
	let n = g(null);
	if (!navigator.clipboard) return null;
	let r = async () => {
		let t = await navigator.clipboard.writeText(e).then(() => !0, () => !1);
		n.value = {
			text: e,
			succeeded: t
		};
	}, i = n.value?.text === e ? n.value : null;
	return l(T, {
		small: !0,
		icon: i?.succeeded ? ie : tt,
		title: t,
		onClick: () => void r(),
		children: l("span", {
			"aria-live": "polite",
			children: D(i ? i.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function ec({ text: e, label: t }) {
	return l("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [l("code", {
			class: "grow",
			children: e
		}), l(ds, {
			text: e,
			label: t
		})]
	});
}
// src/admin/parts/Prose.tsx
function Z({ text: e, lang: t = "en" }) {
	let n = e.replace(/\[([^\]]+)\]\([^)]+\)/g, "$1").split("`");
	return l("span", {
		lang: t,
		children: n.map((e, t) => t % 2 == 1 ? l("code", { children: e }, t) : e)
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
	return l("p", {
		class: "soft",
		children: [
			r ? l(Z, {
				text: r,
				lang: document.documentElement.lang
			}) : l(Z, { text: nc(n.description ?? "") }),
			" ",
			i && l(Z, { text: i })
		]
	});
}
// src/admin/change/Consequences.tsx
var ac = 20;
function oc({ outcome: e, entries: n = [] }) {
	let { errors: r, warnings: i, regained_access: a, retention: o } = e;
	return l(t, { children: [
		l(cc, {
			kind: "error",
			findings: r,
			entries: n
		}),
		e.removes_own_access && l(E, {
			kind: "warning",
			children: D("change.ownAccess")
		}),
		o.map(({ kind: e, service: t = "", keep: n, count: r, capped: i, effective_at: a }) => l(E, {
			kind: "warning",
			children: [
				D(`retention.deletes.${e}`, {
					service: t,
					keep: Y({ "x-kind": "duration" }, n),
					time: b(a)
				}),
				" ",
				D(i ? "retention.capped" : "retention.estimate", { count: r })
			]
		}, `${e} ${t}`)),
		a.length > 0 && l(E, {
			kind: "warning",
			children: [D("change.regained", { count: a.length }), l(sc, {
				items: a,
				children: (e) => `${as(e)} (${e.roles.join(", ")})`
			})]
		}),
		l(cc, {
			kind: "warning",
			findings: i,
			entries: n
		})
	] });
}
function sc({ items: e, children: t }) {
	return l("ul", {
		class: "admin-findings",
		children: [e.slice(0, ac).map((e, n) => l("li", { children: t(e) }, n)), e.length > ac && l("li", { children: D("words.more", { count: e.length - ac }) })]
	});
}
function cc({ kind: e, findings: n, entries: r }) {
	if (n.length === 0) return null;
	let i = ({ edit: e = -1, key: t, line: n, path: i }) => {
		let a = r[e];
		if (!a) return l("code", { children: i });
		let { section: o, name: s } = a, c = o === "flow" ? n && D("flow.line", { line: n }) : t && ss(o, t.split("."));
		return l(k, {
			to: s ? {
				section: o,
				name: s
			} : { section: o },
			children: [as(a), c].filter(Boolean).join(" · ")
		});
	};
	return l("div", {
		class: `admin-notice ${e}`,
		children: l(sc, {
			items: n,
			children: (e) => l(t, { children: [
				i(e),
				": ",
				l(Z, { text: e.message })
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
	return t.length === 0 ? null : l("figure", {
		class: "admin-diff",
		tabIndex: 0,
		dir: "ltr",
		"aria-label": D("change.diff"),
		children: [t.slice(0, lc).map(({ kind: e, text: t, number: n, isFirst: r }, i) => l("div", {
			class: `${e} ${r ? "first" : ""}`,
			children: [
				l("span", {
					"aria-hidden": "true",
					children: n
				}),
				l("span", { children: uc[e] }),
				l("code", { children: t })
			]
		}, i)), (e.truncated || t.length > lc) && l("figcaption", { children: D("change.truncated") })]
	});
}
// src/admin/change/Words.tsx
var tl = 50;
function nl({ section: e, path: t, from: n, to: r, only: i }) {
	let a = z(G(e), t), o = {
		label: ss(e, t),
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
	let s = as({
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
	return l("ul", {
		class: "admin-words",
		children: [e.slice(0, tl).map((e, t) => l("li", { children: rl(e) }, t)), t > tl && l("li", { children: D("words.more", { count: t - tl }) })]
	});
}
// src/admin/change/Panel.tsx
var al = 400;
function ol() {
	let e = q(), n = e.entries.value, { outcome: r, entries: i } = e.check.value ?? {}, a = e.intervening.value;
	return l("aside", {
		class: "admin-change",
		id: "change",
		tabIndex: -1,
		"aria-labelledby": "change-title",
		children: [
			l("h2", {
				id: "change-title",
				children: D("change.title")
			}),
			e.lostSecrets.value && l(E, {
				kind: "warning",
				children: D("change.lostSecrets")
			}),
			n.length === 0 ? l(sl, { draft: e }) : l(t, { children: [
				n.map((e) => l(ll, { entry: e }, `${e.section} ${e.name}`)),
				a && l(E, { children: [l("p", {
					role: "status",
					children: D("change.intervening", { version: a.version })
				}), l(il, { changes: a.changes })] }),
				r && l(oc, {
					outcome: r,
					entries: i
				}),
				r && l(el, { diff: r.diff }),
				l(eu, { draft: e })
			] })
		]
	});
}
function sl({ draft: e }) {
	let n = e.applied.value, r = u(null);
	if (h(() => {
		document.activeElement === document.body && r.current?.focus();
	}, [n]), !n || n.outcome.version < H.value) return l("p", {
		class: "soft",
		children: D(U.value ? "readOnly" : "change.none")
	});
	let { version: i, applied: a } = n.outcome;
	return l(t, { children: [l("p", {
		class: "row",
		role: "status",
		tabIndex: -1,
		ref: r,
		children: [l(ie, {}), D(a ? "change.applied" : "change.same", { version: i })]
	}), l(k, {
		to: {
			page: "versions",
			version: String(i)
		},
		children: D("change.review")
	})] });
}
function cl() {
	let e = q(), t = e.applied.value;
	return t?.keys.length ? l(i, {
		title: D("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [l("p", { children: D("key.once") }), t.keys.map(({ name: e, key: t }) => l("div", {
			class: "labelled",
			children: [l("b", { children: e }), l(ec, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ll({ entry: t }) {
	let n = q(), { section: r, name: i, base: a, values: o, conflicts: s } = t, c = as(t), u = (e) => r === "flow" ? D("words.steps") : nl({
		section: r,
		path: e,
		from: N(a, e),
		to: N(o, e),
		only: a ? void 0 : "new"
	});
	return l("div", {
		class: "entry",
		children: [
			l("div", {
				class: "row",
				children: [l("h3", {
					class: "grow",
					children: l(k, {
						to: i ? {
							section: r,
							name: i
						} : { section: r },
						children: D(`words.entry.${o ? a ? "changed" : "added" : "removed"}`, { entry: c })
					})
				}), l(T, {
					bare: !0,
					small: !0,
					icon: e,
					iconLabel: D("change.undo", { entry: c }),
					onClick: () => n.revert(t, [])
				})]
			}),
			l("ul", {
				class: "admin-words",
				children: ua(t).map((e) => l("li", { children: u(e) }, I(e)))
			}),
			s.map((e) => l(ul, {
				entry: t,
				path: e
			}, I(e)))
		]
	});
}
function ul({ entry: e, path: t }) {
	let n = q(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = z(G(r), t), c = (e, n) => o ? `${D(e)}: ${Y(s, N(n, t))}` : D(e), u = o ? ss(r, t) : as(e);
	return l(E, {
		kind: "error",
		children: [
			l("p", { children: D(i ? "conflict.changed" : "conflict.deleted", { label: u }) }),
			r === "flow" && i && l("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": D("conflict.theirText"),
				value: String(i.toml)
			}),
			l("div", {
				class: "choices-of-conflict",
				children: [l(T, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), l(T, {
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
		Icon: m,
		text: D(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: m,
		text: D("change.checking")
	};
	if (n) return {
		Icon: p,
		text: X(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: p,
		text: D("change.conflicts")
	};
	let r = t?.errors.length ?? 0, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: p,
		text: D("change.errors", { count: r })
	} : {
		Icon: ie,
		text: i > 0 ? D("change.warnings", { count: i }) : D("change.valid"),
		isValid: !0
	};
}
function eu({ draft: e }) {
	let { Icon: t, text: n, isValid: r } = dl(e), i = g(!1), a = e.check.value?.outcome?.diff, o = e.applyProblem.value;
	return l("form", {
		onSubmit: (t) => {
			t.preventDefault(), r && !U.value && e.apply();
		},
		children: [
			l("p", {
				class: "verdict soft",
				role: "status",
				children: [l(t, { size: "small" }), n]
			}),
			U.value ? l(E, { children: D("readOnly") }) : l(tu, { note: e.note }),
			l(y, { text: o ? X(o.details) : "" }),
			l("div", {
				class: "row wrap",
				children: [U.value ? a && r && l(ds, {
					text: dc(a),
					label: D("change.diff")
				}) : l(T, {
					type: "submit",
					primary: !0,
					disabled: !r,
					children: D("change.apply", { version: H.value + 1 })
				}), l(T, {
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
	return W.value < 3 ? null : l("label", {
		class: "labelled",
		children: [l("span", {
			class: "soft small-text",
			children: D("change.note")
		}), l("input", {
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
	return r ? l(E, {
		kind: "error",
		children: X(r.details)
	}) : n === null ? l("p", {
		class: "soft",
		children: D("loading")
	}) : t(n);
}
// src/admin/parts/Pager.tsx
function nu() {
	let e = g([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function ru({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : l("div", {
		class: "row",
		children: [
			l(T, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: D("list.previous")
			}),
			l("span", {
				class: "soft",
				role: "status",
				children: D("list.page", { page: e.value.length + 1 })
			}),
			l(T, {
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
function iu({ kind: e, version: n, onClose: a }) {
	let o = g(n).peek(), s = `POST /v1/admin/config/${e}`, c = H.value, u = {
		header: { "If-Match": String(c) },
		timeoutMs: B
	}, d = r(() => ia(C(s, {
		...u,
		query: { dry_run: !0 },
		body: { version: o }
	})), String(c)), f = g(""), { busy: p, error: m, run: h } = _(X), v = d.data.value, ee = async () => {
		let e = {
			...u.header,
			"Idempotency-Key": dt()
		}, t = {
			version: o,
			note: f.value.trim() || void 0
		}, n = await ia(ot(s, {
			...u,
			header: e,
			body: t
		}));
		ra(n.version), a(), or({
			page: "versions",
			version: String(n.version)
		});
	};
	return l(i, {
		title: D(`restore.${e}`, { version: o }),
		action: U.value ? void 0 : D("change.apply", { version: c + 1 }),
		disabled: p.value || !v || v.errors.length > 0 || v.version === c,
		error: m.value,
		onSubmit: () => void h(ee),
		onClose: a,
		children: [
			e === "rollback" && l("p", {
				class: "soft",
				children: D("restore.explain")
			}),
			l(Q, {
				resource: d,
				children: (e) => l(t, { children: [
					e.version === c && !e.errors.length && l("p", { children: D("change.same", { version: c }) }),
					l(il, {
						changes: e.changes,
						count: e.change_count
					}),
					l(el, { diff: e.diff }),
					l(oc, { outcome: e })
				] })
			}),
			U.value ? l(E, { children: D("readOnly") }) : l(tu, { note: f })
		]
	});
}
// src/admin/change/Versions.tsx
var au = (e) => C("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: B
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
var cu = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${is("key")} `);
function lu() {
	let e = nu(), { cursor: t } = e, n = r(() => C("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", H.value);
	return l(O, {
		title: D("page.versions"),
		children: [l(Q, {
			resource: n,
			children: ({ versions: e }) => l("table", {
				class: "admin-table",
				children: [l("thead", { children: l("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => l("th", { children: D(`versions.${e}`) }, e)) }) }), l("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => l("tr", { children: [
					l("td", { children: [
						l(k, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: D("versions.number", { version: e })
						}),
						" ",
						e === H.value && l("span", {
							class: "chip",
							children: D("versions.active")
						})
					] }),
					l("td", { children: t && v(t) }),
					l("td", { children: cu(n) }),
					l("td", { children: su(r) }),
					l("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), l(ru, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function uu({ version: e }) {
	let n = r(() => au(e), String(e)), i = g(!1), a = e === H.value, o = a ? e - 1 : e, s = n.data.value && o > 0 && l(T, {
		small: !0,
		icon: rt,
		onClick: () => i.value = !0,
		children: D("restore.rollback", { version: o })
	});
	return l(O, {
		title: D("versions.number", { version: e }),
		parent: l(k, {
			to: { page: "versions" },
			children: D("page.versions")
		}),
		actions: s,
		children: [l(Q, {
			resource: n,
			children: (e) => l(t, { children: [
				l("p", {
					class: "soft",
					children: [
						a && D("versions.active"),
						e.time && b(e.time),
						cu(e.author),
						su(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && l("p", {
					dir: "auto",
					children: e.note
				}),
				l(du, { detail: e }),
				l(il, {
					changes: e.changes,
					count: e.change_count
				}),
				l(el, { diff: e.diff })
			] })
		}), i.value && l(iu, {
			kind: "rollback",
			version: o,
			onClose: () => i.value = !1
		})]
	});
}
function du({ detail: { version: e, overwritten: t } }) {
	let n = g(!1);
	return t?.changes.length ? l(E, {
		kind: "warning",
		children: [l("div", {
			class: "admin-rows",
			children: [
				l("p", { children: D("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				l(il, {
					changes: t.changes,
					count: t.change_count
				}),
				l(T, {
					small: !0,
					onClick: () => n.value = !0,
					children: D("restore.reapply")
				})
			]
		}), n.value && l(iu, {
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
		load: () => f(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => f(() => import("./audit-AuditPage.js"), __vite__mapDeps([6,1,2,3,7,4,8]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => f(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([9,1,2,3,10,4,11]), import.meta.url)
	}
], td = un({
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
	let i = ui(e);
	F(r, j(t ?? i)) ? n(t) : n(r.length === 0 && i === void 0 ? void 0 : r);
}
function id({ checked: e, onToggle: t, children: n }) {
	return l("label", {
		class: "admin-check",
		children: [l("input", {
			type: "checkbox",
			checked: e,
			onChange: t
		}), l("span", {
			dir: "auto",
			children: n
		})]
	});
}
function ad({ label: t, onRemove: n }) {
	return l(T, {
		bare: !0,
		small: !0,
		icon: e,
		iconLabel: D("form.removeLabel", { label: t }),
		onClick: ({ currentTarget: e }) => {
			let t = e.closest(".admin-field");
			n(), requestAnimationFrame(() => {
				document.activeElement === document.body && [...t?.querySelectorAll("input, button, select") ?? []].pop()?.focus();
			});
		}
	});
}
function od(e) {
	let { schema: t, path: n, value: r } = e, i = j(r ?? ui(t)).map((e) => String(e).trim().toLowerCase()), a = (e) => n[0] === "identify" && i.includes(e) ? ` (${i.indexOf(e) + 1})` : "";
	return l("div", {
		class: "admin-checks",
		children: ai(L(t)).map((t) => l(id, {
			checked: i.includes(t),
			onToggle: () => $(e, rd(i, t)),
			children: cs(t) + a(t)
		}, t))
	});
}
function sd(e) {
	let { schema: t, path: n, value: r, label: i } = e, a = j(r ?? ui(t)), o = g(a), s = (e) => e.filter((e) => e !== ""), c = F(s(o.value), a) ? o.value : a, u = (t) => {
		o.value = t, $(e, s(t));
	};
	return l("div", {
		class: "admin-rows",
		children: (c.at(-1) === "" ? c : [...c, ""]).map((e, r) => l("div", {
			class: "row",
			children: [l(om, {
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
				onChange: (e) => u(c.toSpliced(r, 1, e ?? ""))
			}), e !== "" && l(ad, {
				label: String(e),
				onRemove: () => u(c.toSpliced(r, 1))
			})]
		}, r))
	});
}
function cd({ schema: e, path: t, value: n, base: r, label: i, onChange: a }) {
	let o = L(e), s = o["x-kind"] === "table", c = g(""), u = c.value.trim(), d = (e, t) => {
		let i = P(n, e, t);
		a(ni(i) && !F(r, {}) ? void 0 : i);
	}, f = u !== "" && M(n, u) === void 0, p = () => {
		f && (d(u, s ? {} : ""), c.value = "");
	};
	return l("div", {
		class: "admin-rows",
		children: [Object.entries(lr(n)).map(([e, n]) => {
			let i = {
				schema: o,
				path: [...t, e],
				value: n,
				base: M(r, e)
			};
			return s ? l(ud, {
				title: e,
				onRemove: () => d(e, void 0),
				children: l(dm, {
					...i,
					onChange: (t) => d(e, t)
				})
			}, e) : l("div", {
				class: "row",
				children: [
					l("span", {
						class: "map-key",
						dir: "auto",
						children: e
					}),
					l(om, {
						...i,
						label: e,
						required: !0,
						input: { "aria-label": e },
						onChange: (t) => d(e, t ?? "")
					}),
					l(ad, {
						label: e,
						onRemove: () => d(e, void 0)
					})
				]
			}, e);
		}), l("div", {
			class: "row",
			children: [l("input", {
				class: "field",
				dir: "auto",
				"aria-label": D("form.newName", { label: i }),
				value: c.value,
				onInput: ({ currentTarget: e }) => c.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && p()
			}), l(T, {
				icon: le,
				"aria-label": D("form.addTo", { label: i }),
				onClick: p,
				children: D("form.add")
			})]
		})]
	});
}
function ld(e) {
	let { schema: t, path: n, value: r, base: i, label: a } = e, o = j(r), s = (e) => o.toSpliced(e - 1, 2, ...o.slice(e - 1, e + 1).reverse());
	return l("div", {
		class: "admin-rows",
		children: [o.map((r, c) => l(ud, {
			title: D("form.item", {
				label: a,
				number: c + 1
			}),
			onRemove: () => $(e, o.toSpliced(c, 1)),
			onMoveUp: c > 0 ? () => $(e, s(c)) : void 0,
			children: l(dm, {
				schema: L(t),
				path: [...n, String(c + 1)],
				value: r,
				base: j(i)[c],
				onChange: (t) => $(e, o.with(c, t))
			})
		}, c)), o.length < (t.maxItems ?? 1e400) && l(T, {
			icon: le,
			"aria-label": D("form.addTo", { label: a }),
			onClick: () => $(e, [...o, {}]),
			children: D("form.add")
		})]
	});
}
function ud({ title: e, onRemove: t, onMoveUp: n, children: r }) {
	return l("div", {
		class: "admin-item",
		role: "group",
		"aria-label": e,
		children: [l("div", {
			class: "row",
			children: [
				l("b", {
					class: "grow cut",
					dir: "auto",
					children: e
				}),
				n && l(T, {
					bare: !0,
					small: !0,
					icon: lt,
					iconLabel: D("form.moveUp", { label: e }),
					onClick: n
				}),
				l(ad, {
					label: e,
					onRemove: t
				})
			]
		}), r]
	});
}
function dd({ schema: e, value: t, label: n, input: r, onChange: i }) {
	let o = A(t) ? t : P({}, "", t), s = g([]), c = [...new Set([...s.value, ...Object.keys(o)])].filter(Boolean).sort(), u = (e, t) => {
		let n = P(o, e, t || void 0);
		i(Object.keys(n).some(Boolean) ? n : n[""]);
	}, d = (e, t) => l("textarea", {
		...t,
		class: "field",
		rows: 2,
		dir: "auto",
		value: String(M(o, e) ?? ""),
		onInput: ({ currentTarget: t }) => {
			s.value = c, u(e, t.value);
		}
	});
	return l("div", {
		class: "admin-rows",
		children: [
			d("", {
				...r,
				placeholder: typeof e.default == "string" ? e.default : ""
			}),
			c.map((e) => l("div", {
				class: "row",
				children: [l("span", {
					class: "map-key",
					children: a(e)
				}), d(e, {
					lang: e,
					"aria-label": D("form.translation", {
						label: n,
						language: a(e)
					})
				})]
			}, e)),
			l("select", {
				class: "field fit quiet",
				"aria-label": D("form.translateLabel", { label: n }),
				value: "",
				onChange: ({ currentTarget: e }) => s.value = [...c, e.value],
				children: [l("option", {
					value: "",
					children: D("form.translate")
				}), ct.filter((e) => !c.includes(e)).map((e) => l("option", {
					value: e,
					children: a(e)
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
}, sf = (e) => new Intl.DateTimeFormat(c.value, { weekday: "long" }).format(new Date(2024, 0, 1 + e));
function cf(e) {
	let t = rf(j(e.value).map(String)), n = o(() => t !== void 0, []);
	if (!t || !n) return l(sd, { ...e });
	let r = (t) => $(e, af(t));
	return l("div", {
		class: "admin-week",
		children: [t.map((e, n) => l(lf, {
			name: sf(n),
			ranges: e,
			onChange: (e) => r(t.with(n, e))
		}, n)), l("div", {
			class: "row wrap",
			children: [l(T, {
				small: !0,
				icon: tt,
				onClick: () => r(t.map((e, n) => n < 5 ? t[0] ?? [] : e)),
				children: D("hours.copy")
			}), l(T, {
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
	let r = (r, i, a) => l("input", {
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
	return l("div", {
		class: "day",
		children: [l(id, {
			checked: t.length > 0,
			onToggle: () => n(t.length > 0 ? [] : [of]),
			children: e
		}), l("div", {
			class: "admin-rows",
			children: [t.length === 0 && l("span", {
				class: "soft closed",
				children: D("hours.closed")
			}), t.map((a, o) => l("div", {
				class: "row wrap",
				children: [
					r(a, o, "from"),
					"–",
					r(a, o, "to"),
					o === 0 ? l(T, {
						bare: !0,
						small: !0,
						icon: le,
						iconLabel: D("hours.add", { day: e }),
						onClick: () => n([...t, i])
					}) : l(ad, {
						label: `${e} ${o + 1}`,
						onRemove: () => n(t.toSpliced(o, 1))
					}),
					a.to && a.to <= a.from && l("span", {
						class: "soft small-text",
						children: D(a.to === "00:00" ? "hours.midnight" : "hours.nextDay")
					})
				]
			}, o))]
		})]
	});
}
function uf(e) {
	let t = j(e.value).map(String), n = g(""), r = () => {
		n.value && $(e, [...new Set([...t, n.value])].sort()), n.value = "";
	};
	return l("div", {
		class: "admin-rows",
		children: [l("ul", {
			class: "admin-checks",
			children: t.map((n) => l("li", {
				class: "chip",
				children: [n, l(ad, {
					label: n,
					onRemove: () => $(e, t.toSpliced(t.indexOf(n), 1))
				})]
			}, n))
		}), l("div", {
			class: "row",
			children: [l("input", {
				type: "date",
				class: "field fit",
				"aria-label": D("hours.date"),
				value: n.value,
				onInput: ({ currentTarget: e }) => n.value = e.value,
				onKeyDown: ({ key: e }) => e === "Enter" && r()
			}), l(T, {
				icon: le,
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
	let n = u(void 0);
	return h(() => () => clearTimeout(n.current), []), l("input", {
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
		label: n === void 0 ? e : de(String(n)) === e ? String(n) : `${n} (${e})`
	};
}
function ip(e, n, i) {
	let a = q(), s = g(""), c = r(() => sa(e, {
		q: s.peek(),
		limit: tp
	}), e, `${H} ${s}`), u = o(() => n, []), { entries: d = [], built_in: f = [], total: p = 0 } = c.data.value ?? {}, m = a.entries.value.filter((t) => t.section === e), h = [
		...f.map((e) => rp(e)),
		...d.map(({ name: e, values: t }) => rp(e, t)),
		...m.map(({ name: e, values: t }) => rp(e, t))
	].filter(({ name: e }) => !m.some((t) => t.name === e && !t.values)), _ = new Map(h.map((e) => [e.name, e])), v = [...new Set([
		...u,
		..._.keys(),
		...n
	])].map((e) => _.get(e) ?? rp(e));
	return {
		options: v,
		search: l(t, { children: [
			(p > tp || s.value) && l(t, { children: [l(ep, {
				label: D("reference.search", { label: i }),
				onSearch: (e) => s.value = e
			}), l("span", {
				class: "soft small-text",
				role: "status",
				children: D("reference.found", {
					shown: d.length,
					count: p
				})
			})] }),
			c.data.value && v.length === 0 && !s.value && l("p", {
				class: "soft",
				children: [
					D("reference.none"),
					" ",
					l(k, {
						to: { section: e },
						children: J(e)
					})
				]
			}),
			l(y, { text: c.problem.value ? X(c.problem.value.details) : "" })
		] })
	};
}
function ap({ schema: e, value: t, label: n, required: r, input: i, onChange: a }) {
	let { options: o, search: s } = ip(e["x-section"] ?? "", j(t).map(String), n);
	return l("div", {
		class: "admin-rows",
		children: [l("select", {
			...i,
			class: "field",
			value: String(t ?? ""),
			onChange: ({ currentTarget: e }) => a(e.value || void 0),
			children: [l("option", {
				value: "",
				children: D(r ? "form.choose" : "form.none")
			}), o.map(({ name: e, label: t }) => l("option", {
				value: e,
				children: t
			}, e))]
		}), s]
	});
}
function op(e) {
	let { schema: t, value: n, label: r } = e, i = j(n ?? ui(t)).map(String), { options: a, search: o } = ip(L(t)["x-section"] ?? "", i, r);
	return l("div", {
		class: "admin-rows",
		children: [o, l("div", {
			class: "admin-checks",
			children: a.map(({ name: t, label: n }) => l(id, {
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
	return l("div", {
		class: "admin-rows",
		children: [a, i.map(({ name: t, label: n }) => {
			let r = M(e, t);
			return l("div", {
				class: "row skill",
				children: [l(id, {
					checked: r !== void 0,
					onToggle: () => o(t, r === void 0 ? 1 : void 0),
					children: n
				}), r !== void 0 && l("select", {
					class: "field fit",
					"aria-label": D("skill.levelOf", { skill: n }),
					value: String(Number(r)),
					onChange: ({ currentTarget: e }) => o(t, Number(e.value)),
					children: np.map((e) => l("option", {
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
function lp({ schema: e, path: n, value: r, base: i, input: a, onChange: o }) {
	let s = re(), c = e["x-kind"] === "integer", u = n[0] === "zone" ? Intl.supportedValuesOf("timeZone") : n[0] === "events" ? cp : [], d = {
		...a,
		class: `field ${c ? "short" : ""}`,
		dir: "auto",
		value: String(r ?? ""),
		placeholder: String(e.default ?? ""),
		onInput: ({ currentTarget: { value: e } }) => o(c && /^(0|-?[1-9]\d{0,14})$/.test(e) ? Number(e) : e || void 0)
	};
	return ["prompt", "text"].includes(n.at(-1) ?? "") || String(i).includes("\n") ? l("textarea", {
		rows: 4,
		...d
	}) : u.length === 0 ? l("input", {
		autocomplete: "off",
		...d
	}) : l(t, { children: [l("input", {
		autocomplete: "off",
		list: s,
		...d
	}), l("datalist", {
		id: s,
		children: u.map((e) => l("option", { value: e }, e))
	})] });
}
function up({ schema: e, value: t, base: n, input: r, onChange: i }) {
	return e.default === void 0 ? l("select", {
		...r,
		class: "field",
		value: t === void 0 ? "" : String(ur(t)),
		onChange: ({ currentTarget: e }) => i(e.value ? ur(e.value) : void 0),
		children: [
			l("option", {
				value: "",
				children: D("form.default")
			}),
			l("option", {
				value: "true",
				children: D("value.yes")
			}),
			l("option", {
				value: "false",
				children: D("value.no")
			})
		]
	}) : l("input", {
		...r,
		type: "checkbox",
		checked: ur(t ?? e.default),
		onChange: ({ currentTarget: { checked: t } }) => i(t === ur(n ?? e.default) ? n : t)
	});
}
function dp({ schema: e, value: t, base: n, required: r, input: i, onChange: a }) {
	let o = (t) => String(t ?? e.default ?? "").trim().toLowerCase();
	return l("select", {
		...i,
		class: "field",
		value: o(t),
		onChange: ({ currentTarget: { value: e } }) => a(e === o(n) ? n : e || void 0),
		children: [e.default === void 0 && l("option", {
			value: "",
			children: D(r ? "form.choose" : "form.default")
		}), ai(e).map((e) => l("option", {
			value: e,
			children: cs(e)
		}, e))]
	});
}
function em({ schema: e, path: t, value: n, label: r, input: i, onChange: a }) {
	let o = uo(e["x-kind"]), s = ts(e.default, o), c = g(null), u = ts(n, o), d = /keep$|period$/.test(t.at(-1) ?? ""), { text: f, unit: p } = c.value && c.value.value === n ? c.value : {
		text: String(u?.count ?? n ?? ""),
		unit: (u ?? s)?.unit ?? o[d ? 0 : 2]
	}, m = (e, t) => {
		c.value = {
			text: e,
			unit: t,
			value: ns(e, t, o)
		}, a(c.value.value);
	};
	return l("div", {
		class: "row",
		children: [l("input", {
			...i,
			class: "field short",
			inputMode: "decimal",
			autocomplete: "off",
			value: f,
			placeholder: s?.unit === p ? String(s.count) : "",
			onInput: ({ currentTarget: e }) => m(e.value, p)
		}), l("select", {
			class: "field fit",
			"aria-label": D("form.unit", { label: r }),
			value: p.symbol,
			onChange: ({ currentTarget: e }) => m(f, o[e.selectedIndex] ?? p),
			children: o.map(({ symbol: e, name: t }) => l("option", {
				value: e,
				children: ls(t, 5).find(({ type: e }) => e === "unit")?.value
			}, e))
		})]
	});
}
function tm(e) {
	let { schema: t, value: n, base: r, onChange: i } = e, [a = ""] = ai(t.anyOf?.[1]), o = (e) => String(e).trim().toLowerCase() === a;
	return l("div", {
		class: "row wrap",
		children: [l(em, {
			...e,
			schema: {
				...t.anyOf?.[0],
				default: t.default
			},
			value: o(n) ? void 0 : n
		}), l("label", {
			class: "admin-check",
			children: [l("input", {
				type: "checkbox",
				checked: o(n),
				onChange: ({ currentTarget: { checked: e } }) => i(e ? a : o(r) ? void 0 : r)
			}), cs(a)]
		})]
	});
}
// src/admin/form/Secrets.tsx
var nm = () => `whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`;
function rm({ schema: e, path: t, value: n, base: r, label: i, required: a, input: o, onChange: s }) {
	let c = u(null), d = g(!1), f = g(!1);
	if (ae(() => {
		d.value && c.current?.querySelector(".field")?.focus();
	}, [d.value]), dr(n) && !d.value) {
		let e = String(n).replace(/^\(hidden[^)]*\)\s*/, "");
		return l("div", {
			class: "row",
			children: [
				l("input", {
					...o,
					class: "field stored",
					readOnly: !0,
					value: e ? `${e}/…` : D("secret.stored")
				}),
				l(T, {
					"aria-label": D("secret.replaceLabel", { label: i }),
					onClick: () => d.value = !0,
					children: D("secret.replace")
				}),
				!a && l(T, {
					bare: !0,
					"aria-label": D("form.removeLabel", { label: i }),
					onClick: () => s(void 0),
					children: D("form.remove")
				})
			]
		});
	}
	let p = e.description ?? "", m = /\bPEM\b|JSON key|\.p8/.test(p), h = m || ei(n) || [
		"url",
		"smtp",
		"upstream"
	].includes(t.at(-1) ?? ""), _ = {
		...o,
		class: "field",
		spellcheck: !1,
		value: dr(n) ? "" : String(n ?? ""),
		placeholder: dr(n) ? D("secret.unchanged") : "",
		onInput: ({ currentTarget: e }) => s(e.value || (d.value ? r : void 0))
	}, v = () => {
		f.value = !0, s(nm());
	};
	return l("div", {
		class: "row",
		ref: c,
		children: [
			m ? l("textarea", {
				rows: 3,
				..._
			}) : h || f.value ? l("input", {
				autocomplete: "off",
				..._
			}) : l("input", {
				type: "password",
				autocomplete: "new-password",
				..._
			}),
			!h && l(T, {
				bare: !0,
				icon: f.value ? rn : se,
				iconLabel: D(f.value ? "secret.hide" : "secret.show"),
				onClick: () => f.value = !f.value
			}),
			p.includes("whsec_") && l(T, {
				onClick: v,
				children: D("secret.generate")
			})
		]
	});
}
function im(e) {
	let { schema: t, value: n, base: r, label: i, input: a, onChange: o } = e, s = j(n), c = j(r), u = s.length > 0 ? s : [""];
	return l("div", {
		class: "admin-rows",
		children: [u.map((n, s) => en(rm, {
			...e,
			key: u.length - s,
			schema: {
				...L(t),
				description: t.description
			},
			value: n,
			base: c[s - (u.length - c.length)],
			required: e.required && u.length === 1,
			label: s === 0 ? i : D("secret.previous", { label: i }),
			input: s === 0 ? a : { "aria-label": D("secret.previous", { label: i }) },
			onChange: (e) => {
				let t = e === void 0 ? u.toSpliced(s, 1) : u.with(s, e);
				o(t.length > 1 || Array.isArray(r) ? t : t[0]);
			}
		})), c.length === 1 && s.length === 1 && l(T, {
			small: !0,
			onClick: () => o(["", ...c]),
			children: D("secret.rotate")
		})]
	});
}
function am({ value: e, onChange: t }) {
	let n = q(), { busy: r, error: i, run: a } = _(X), o = e === void 0 ? "key.none" : dr(e) ? "key.stored" : "key.new";
	return l("div", {
		class: "admin-rows",
		children: [
			l("p", {
				role: "status",
				children: D(o)
			}),
			l(T, {
				disabled: r.value,
				onClick: () => void a(async () => t(await n.generateKey())),
				children: D("key.generate")
			}),
			l(y, { text: i.value })
		]
	});
}
function om(e) {
	let { section: t } = on(td), { schema: n, path: r } = e, i = `${t}.${r.join(".")}`;
	if (i === "hours.open") return l(cf, { ...e });
	if (i === "hours.closed") return l(uf, { ...e });
	if (i === "key.key_sha256") return l(am, { ...e });
	if (R(n)) return n["x-kind"] === "list" ? l(im, { ...e }) : l(rm, { ...e });
	switch (n["x-kind"]) {
		case "boolean": return l(up, { ...e });
		case "choice": return l(dp, { ...e });
		case "duration":
		case "size": return l(em, { ...e });
		case "either": return l(tm, { ...e });
		case "localized": return l(dd, { ...e });
		case "reference": return l(ap, { ...e });
		case "list": return l(sm, { ...e });
		case "map": return r.at(-1) === "skills" ? l(sp, { ...e }) : l(cd, { ...e });
		case "named": return l(cd, { ...e });
		case "tables": return l(ld, { ...e });
		default: return l(lp, { ...e });
	}
}
function sm(e) {
	let t = L(e.schema)["x-kind"];
	return l(t === "reference" ? op : t === "choice" ? od : sd, { ...e });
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
}, lm = 8;
function um(e, t, n) {
	let r = cm[e];
	if (!r && t.length <= lm) return [t, []];
	let i = (r ?? []).flatMap((e) => t.filter((t) => t.name === e)), a = t.filter((e) => !i.includes(e)), o = ({ name: e, required: t }) => t || M(n, e) !== void 0;
	return [[...i, ...a.filter(o)], a.filter((e) => !o(e))];
}
// src/admin/form/Fields.tsx
function dm({ schema: e, path: t, value: n, base: r, onChange: i }) {
	let { section: a, errors: o } = on(td), s = li(e, n), [c, u] = t.length === 0 ? um(a, s, r) : [s, []], d = (t, r) => {
		let a = P(n, t, r);
		i((oi(e, a) === oi(e, n) ? [] : s.filter((e) => e.ofVariant && e.name !== t)).reduce((e, t) => P(e, t.name, void 0), a));
	}, f = ({ name: i, schema: a, required: o }) => l(nh, {
		schema: i === e["x-tag"] ? eh(a, oi(e, n)) : a,
		path: [...t, i],
		value: M(n, i),
		base: M(r, i),
		required: o,
		onChange: (e) => d(i, e)
	}, i);
	return l("div", {
		class: "admin-fields",
		children: [c.map(f), u.length > 0 && l(th, {
			title: D("form.more", { count: u.length }),
			reveal: u.some(({ name: e }) => nd(o, [e], !0).length > 0 || !F(M(n, e), M(r, e))),
			children: l("div", {
				class: "admin-fields",
				children: u.map(f)
			})
		})]
	});
}
var eh = (e, t) => ({
	...e,
	"x-description": t?.["x-description"]
});
function th({ title: e, reveal: t, children: n }) {
	let r = g(t);
	return h(() => {
		t && (r.value = !0);
	}, [t]), l("div", {
		class: "admin-fold",
		children: [l("button", {
			type: "button",
			"aria-expanded": r.value,
			onClick: () => r.value = !r.value,
			children: [l(ee, { size: "small" }), e]
		}), r.value && l("div", { children: n })]
	});
}
function nh(e) {
	let { schema: t, path: n, value: r, base: i, required: a, onChange: o } = e, { section: s, isNew: c, errors: u, warnings: d } = on(td), f = re(), m = os(s, n), h = t["x-kind"], g = !F(r, i), _ = h === "table" || h === "tables" || h === "named", [v, ee] = [nd(u, n, !_), nd(d, n, !_)], y = l("div", {
		id: `${f}-notes`,
		class: "admin-notes",
		children: [
			[...v, ...ee].map((e) => l("p", {
				class: v.includes(e) ? "error" : "warning",
				children: [l(p, { size: "small" }), l(Z, { text: e.message })]
			}, e.message)),
			l(ic, {
				section: s,
				path: n,
				schema: t
			}),
			(t["x-level"] ?? 0) > W.value && l("p", { children: D("form.level", { level: t["x-level"] ?? 0 }) })
		]
	});
	if (h === "table") return l(th, {
		title: m,
		reveal: g || nd(u, n, !0).length > 0,
		children: [y, l(dm, {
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
	}(t, n), te = b ? "label" : "span", ne = { "aria-describedby": `${f}-notes` }, x = b ? {} : {
		role: "group",
		"aria-labelledby": `${f}-label`,
		...ne
	}, ie = g && !c && !_;
	return l("div", {
		class: `admin-field ${_ ? "wide" : ""} ${ie ? "changed" : ""}`,
		"data-key": n.join("."),
		...x,
		children: [l("div", {
			class: "name",
			children: [l(te, {
				id: `${f}-label`,
				...b && { for: f },
				children: m
			}), l("span", {
				class: "soft small-text",
				children: [l("code", { children: n.at(-1) }), a && ` · ${D("form.required")}`]
			})]
		}), l("div", { children: [
			l("div", {
				class: "control",
				children: l(om, {
					...e,
					label: m,
					input: {
						id: f,
						...ne,
						"aria-invalid": v.length > 0 || void 0
					}
				})
			}),
			ie && l("p", {
				class: "was",
				children: R(t) && i !== void 0 ? D("form.wasSecret") : D("form.was", { value: Y(t, i) })
			}),
			y
		] })]
	});
}
// src/admin/sections/Agent.tsx
function rh({ agent: e }) {
	return l(t, { children: [!U.value && l(ih, { agents: [e] }), l(ah, { agent: e })] });
}
function ih({ agents: e, onDone: n }) {
	let r = g(!1), a = g(null), { busy: o, error: s, run: c } = _(X), u = {
		count: e.length,
		name: e[0] ?? ""
	}, d = async () => {
		let t = {
			"If-Match": String(H.peek()),
			"Idempotency-Key": dt()
		}, n = await ia(ot("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: B
		}));
		a.value = n.passwords, ra(n.version);
	}, f = () => {
		a.value && n?.(), r.value = !1, a.value = null;
	}, [p, m] = a.value ?? [];
	return l(t, { children: [l(T, {
		small: !0,
		onClick: () => r.value = !0,
		children: D("agent.reset", u)
	}), r.value && l(i, {
		title: D("agent.reset", u),
		action: a.value ? void 0 : D("agent.resetNow"),
		disabled: o.value,
		error: s.value,
		onSubmit: () => void c(d),
		onClose: f,
		children: [
			l("p", {
				role: "status",
				children: D(a.value ? "agent.resetDone" : "agent.resetExplain", u)
			}),
			p && !m && l(ec, {
				text: p.password,
				label: D("agent.temporary")
			}),
			m && l(T, {
				icon: tn,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(a.value ?? []),
				children: D("agent.download")
			})
		]
	})] });
}
function ah({ agent: e }) {
	let n = g("closed"), { busy: r, error: a, run: o } = _(X), s = async () => {
		await ot("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), n.value = "done";
	};
	return l(t, { children: [l(T, {
		small: !0,
		onClick: () => n.value = "asking",
		children: D("agent.signOut")
	}), n.value !== "closed" && l(i, {
		title: D("agent.signOut"),
		action: n.value === "asking" ? D("agent.signOutNow") : void 0,
		disabled: r.value,
		error: a.value,
		onSubmit: () => void o(s),
		onClose: () => n.value = "closed",
		children: l("p", {
			role: "status",
			children: D(n.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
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
	return l("div", {
		class: "admin-diagram",
		dir: "ltr",
		style: {
			width: `${i}px`,
			height: `${a}px`
		},
		children: [l("svg", {
			width: i,
			height: a,
			"aria-hidden": "true",
			children: [l("marker", {
				id: "arrow",
				viewBox: "0 0 8 8",
				refX: "7",
				refY: "4",
				markerWidth: "7",
				markerHeight: "7",
				orient: "auto",
				children: l("path", { d: "M1 1l6 3-6 3" })
			}), r.map((e) => l("path", {
				d: e,
				"marker-end": "url(#arrow)"
			}, e))]
		}), l("ol", {
			"aria-label": D("flow.diagram"),
			children: n.map(({ step: e, top: n, height: r, exits: i }) => l("li", {
				class: e?.after_chat ? "after" : "",
				style: {
					top: `${n}px`,
					width: "200px",
					height: `${r}px`
				},
				children: e ? l("button", {
					type: "button",
					title: e.after_chat ? D("flow.afterChat") : void 0,
					onClick: () => t(e.name),
					children: [
						l("span", { children: [
							l("b", { children: e.name }),
							" ",
							l("span", {
								class: "soft",
								children: ["· ", cs(`step.${e.action}`)]
							})
						] }),
						e.condition && l("span", {
							title: e.condition,
							children: D("flow.if", { condition: e.condition })
						}),
						i.map(tg).map((e) => l("span", {
							class: "soft",
							title: e,
							children: e
						}, e))
					]
				}) : l("p", { children: D("flow.end") })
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
function ag({ name: e, text: n, stored: r, errors: i, warnings: a, onChange: o }) {
	let s = q(), c = u(null), d = u(r), f = s.find({
		section: "flow",
		name: e
	}) === void 0 ? r : s.check.value?.outcome?.graphs[e];
	f && (d.current = f);
	let p = n.split("\n"), m = (e) => {
		let t = p.slice(0, e - 1).reduce((e, t) => e + t.length + 1, 0);
		c.current?.focus({ preventScroll: !0 }), c.current?.setSelectionRange(t, t + (p[e - 1]?.length ?? 0)), c.current?.previousElementSibling?.children[e - 1]?.scrollIntoView({ block: "nearest" });
	}, h = [...i, ...a], g = (e) => e ? i.includes(e) ? "error" : "warning" : "";
	return l(t, { children: [l("div", {
		class: "row wrap",
		role: "group",
		"aria-label": D("flow.add"),
		children: Object.keys(rg).map((t) => l(T, {
			small: !0,
			icon: le,
			onClick: () => o(`${n.trimEnd()}

${ig(e, t, n)}`),
			children: cs(`step.${t}`)
		}, t))
	}), l("div", {
		class: "admin-flow",
		children: [l("div", {
			class: "admin-rows",
			children: [l("div", {
				class: "editor",
				dir: "ltr",
				children: [l("div", {
					class: "numbers",
					"aria-hidden": "true",
					children: p.map((e, t) => l("div", {
						class: g(h.find(({ line: e }) => e === t + 1)),
						children: t + 1
					}, t))
				}), l("textarea", {
					ref: c,
					"aria-label": D("flow.text"),
					"aria-describedby": "flow-findings",
					"aria-invalid": i.length > 0 || void 0,
					wrap: "off",
					spellcheck: !1,
					autocapitalize: "off",
					rows: p.length + 1,
					value: n,
					onInput: ({ currentTarget: e }) => o(e.value)
				})]
			}), l("div", {
				id: "flow-findings",
				class: "admin-notes",
				children: h.map((e, t) => l("p", {
					class: g(e),
					children: [e.line !== void 0 && l("button", {
						type: "button",
						onClick: () => m(e.line ?? 1),
						children: D("flow.line", { line: e.line })
					}), l(Z, { text: e.message })]
				}, t))
			})]
		}), l("div", {
			class: "admin-rows picture",
			children: [d.current && l(ng, {
				graph: d.current,
				onSelect: (e) => m(function(e, t) {
					return e.split("\n").findIndex((e) => /\bstep\s*=\s*["']([^"']*)/.exec(e)?.[1] === t) + 1;
				}(n, e) || 1)
			}), !f && s.isChecked.value && l("p", {
				class: "soft small-text",
				children: D("flow.stale")
			})]
		})]
	})] });
}
// src/admin/sections/Integrations.tsx
var og = 15e3, sg = 20, cg = new ce(async () => (await C("GET /v1/admin/integrations", {})).integrations), lg = s(() => cg.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function ug() {
	return l(O, {
		title: D("page.integrations"),
		children: l(Q, {
			resource: cg,
			children: (e) => e.length === 0 ? l("p", { children: D("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return l("div", {
					class: "admin-status admin-rows",
					children: [l("h2", { children: l(k, {
						to: oa(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: as({
							section: t,
							name: n === t ? "" : n
						})
					}) }), l(e_, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function dg({ section: e, name: t }) {
	let n = (cg.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : l("section", {
		class: "admin-status admin-rows",
		"aria-label": D("health.title"),
		children: [
			n.map((t) => l(e_, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && l(r_, { name: t }),
			(e === "channel" || e === "webhook") && l(a_, { name: t })
		]
	});
}
function e_({ integration: { kind: e, name: n, status: r, nodes: i }, isNamed: a }) {
	let o = g(null), { busy: s, error: c, run: u } = _(X), d = async () => {
		o.value = null, o.value = await C("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: n
			},
			timeoutMs: B
		}), cg.load();
	};
	return l(t, { children: [
		l("div", {
			class: "row",
			children: [l("b", {
				class: r === "failing" ? "failing" : "",
				children: [a && `${n}: `, D(`health.${r}`)]
			}), l(T, {
				small: !0,
				"aria-disabled": s.value,
				"aria-label": D("health.testLabel", { name: n }),
				onClick: () => void u(d),
				children: D("health.test")
			})]
		}),
		i.map((e) => l(t_, { ...e }, e.node)),
		l("div", {
			role: "status",
			children: s.value ? D("health.testing") : o.value && l(n_, { ...o.value })
		}),
		l(y, { text: c.value })
	] });
}
function t_({ node: e, last_success_at: t, last_error: n, circuit_open: r }) {
	let i = [
		e,
		r && D("health.open"),
		t && D("health.success", { time: v(t) }),
		n && D("health.error", { time: v(n.at) })
	];
	return l("p", {
		class: "soft",
		children: [
			i.filter(Boolean).join(" · "),
			" ",
			n && l(Z, { text: `(${n.detail})` })
		]
	});
}
function n_({ stage: e, duration_ms: t, detail: n, findings: r }) {
	return l(E, {
		kind: e ? "warning" : "info",
		children: [
			e ? D(`health.stage.${e}`) : D("health.passed", { time: t }),
			" ",
			l(Z, { text: n }),
			l("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => l("li", { children: l(Z, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function r_({ name: e }) {
	let t = cr(() => C("GET /v1/channels", {}), og, H.value).data.value?.channels.find((t) => t.name === e);
	return t ? l(i_, { ...t }) : null;
}
function i_({ status: e, webhook_url: n, last_received_at: r, last_bad_signature_at: i, last_error: a }) {
	return l(t, { children: [
		e !== "ok" && l(E, {
			kind: "warning",
			children: [
				D(`channel.${e}`),
				". ",
				a && l(Z, { text: [a.detail, a.fix].filter(Boolean).join(" ") })
			]
		}),
		r && l("p", {
			class: "soft",
			children: D("channel.received", { time: v(r) })
		}),
		i && l("p", {
			class: "soft",
			children: D("channel.badSignature", { time: v(i) })
		}),
		n && l(t, { children: [
			l("p", { children: D("channel.url") }),
			l(ec, {
				text: n,
				label: D("channel.url")
			}),
			n.startsWith("/") && l(k, {
				to: { section: "messaging" },
				children: D("channel.noPublicUrl")
			})
		] })
	] });
}
function a_({ name: e }) {
	let n = g(!1);
	return l(t, { children: [l(T, {
		small: !0,
		"aria-expanded": n.value,
		onClick: () => n.value = !n.value,
		children: D("failed.title")
	}), n.value && l(o_, { name: e })] });
}
function o_({ name: e }) {
	let n = r(() => C("GET /v1/records", { query: {
		undelivered: e,
		limit: sg
	} }), e);
	return n.problem.value?.status === 403 ? l("p", { children: D("failed.forbidden") }) : l(Q, {
		resource: n,
		children: ({ records: e, cursor: n }) => l(t, { children: [
			e.length === 0 && l("p", { children: D("failed.none") }),
			l("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => l("li", { children: l("a", {
					href: `${ut("history")}?session=${e}`,
					children: `${v(n)} · ${t}`
				}) }, e))
			}),
			n && e.length > 0 && l("p", {
				class: "soft",
				children: D("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Widget.tsx
function s_({ service: e }) {
	let t = g(!1), n = g(!1), r = V.data.value?.public_url;
	if (!r) return l(E, { children: l(k, {
		to: { section: "messaging" },
		children: D("widget.noPublicUrl")
	}) });
	let i = `${r}/chat?${new URLSearchParams({ service: e })}`;
	return l("section", {
		class: "admin-widget admin-rows",
		"aria-labelledby": "widget-title",
		children: [
			l("h2", {
				id: "widget-title",
				children: D("widget.title")
			}),
			l("p", {
				class: "soft",
				children: D("widget.explain")
			}),
			l(ec, {
				label: D("widget.snippet"),
				text: `<script src="${r}/chat.js" data-service="${e}" async><\/script>`
			}),
			l("div", {
				class: "row wrap",
				children: [l(T, {
					small: !0,
					icon: se,
					"aria-expanded": t.value,
					onClick: () => {
						document.addEventListener("securitypolicyviolation", () => n.value = !0, { once: !0 }), t.value = !t.value;
					},
					children: D("widget.preview")
				}), l("a", {
					class: "button low bare",
					href: i,
					target: "_blank",
					rel: "noreferrer",
					children: [l(st, {}), D("widget.open")]
				})]
			}),
			t.value && l("p", {
				class: "soft",
				children: D("widget.real")
			}),
			t.value && n.value && l(E, {
				kind: "warning",
				children: D("widget.blocked")
			}),
			t.value && l("iframe", {
				title: D("widget.preview"),
				src: i
			}, H.value)
		]
	});
}
// src/admin/sections/Entry.tsx
function c_({ section: e, name: n }) {
	let i = q(), a = {
		section: e,
		name: n
	}, o = r(() => ca(a), `${e} ${n}`, H.value), s = o.data.value, c = i.find(a), u = (c ? c.values : s?.base) && l(t, { children: [e === "agent" && s?.base && l(rh, { agent: n }), l(T, {
		small: !0,
		bare: !0,
		onClick: () => {
			s && i.put(s, void 0), n && !s?.base && or({ section: e });
		},
		children: D(n ? "entry.delete" : "entry.remove")
	})] });
	return l(O, {
		title: n || J(e),
		parent: n && l(k, {
			to: { section: e },
			children: J(e)
		}),
		actions: u,
		children: [!n && l(ic, {
			section: e,
			path: [],
			schema: aa(e)
		}), l(Q, {
			resource: o,
			children: (e) => l(l_, { stored: e })
		})]
	});
}
function l_({ stored: e }) {
	let n = q(), { section: r, name: i } = e, a = n.find(e), { base: o } = a ?? e, s = a ? a.values : o, c = function(e, t) {
		let { outcome: n, entries: r = [] } = e.check.value ?? {}, i = e.find(t) ? r.findIndex((e) => K(e, t)) : -1, a = (e = []) => e.filter(({ edit: e }) => e === i);
		return {
			errors: a(n?.errors),
			warnings: a(n?.warnings)
		};
	}(n, e);
	if (!s) return l(u_, { stored: e });
	if (r === "flow") {
		let t = String(s.toml);
		return l(ag, {
			name: i,
			text: t,
			stored: e.graph,
			...c,
			onChange: (t) => n.put(e, { toml: t })
		});
	}
	return l(t, { children: [
		e.base && l(dg, {
			section: r,
			name: i
		}),
		c.errors.filter(({ key: e }) => !e).map(({ message: e }) => l(E, {
			kind: "error",
			children: l(Z, { text: e })
		}, e)),
		l(td.Provider, {
			value: {
				section: r,
				isNew: !o,
				...c
			},
			children: l("fieldset", {
				class: "admin-form",
				disabled: n.applying.value !== "no",
				children: l(dm, {
					schema: G(r),
					path: [],
					value: s,
					base: o,
					onChange: (t) => n.put(e, t)
				})
			})
		}),
		r === "service" && e.base && l(s_, { service: i })
	] });
}
function u_({ stored: e }) {
	let t = q(), n = t.find(e) !== void 0;
	return e.name && !n ? l("p", { children: D("entry.missing", { name: e.name }) }) : l("div", {
		class: "admin-rows",
		children: [l("p", { children: D(n ? "entry.deleted" : "entry.notSetUp") }), l(T, {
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
	let e = H.value, n = r(async () => e > 1 ? au(e) : null, String(e)).data.value;
	return l(O, {
		title: D("page.home"),
		children: [
			W.value < 4 && l(E, {
				kind: "warning",
				children: [
					D(W.value < 3 ? "level.low" : "level.previous"),
					" ",
					l(k, {
						to: { section: "storage" },
						children: J("storage")
					})
				]
			}),
			n && l(du, { detail: n }),
			l("h2", { children: D("home.steps") }),
			l("ol", {
				class: "admin-steps",
				children: d_.map(([e, t], n) => l("li", { children: [l("span", {
					class: `face ${la(e) >= t ? "ours" : ""}`,
					"aria-hidden": "true",
					children: la(e) >= t ? l(ie, {}) : n + 1
				}), l("div", { children: [
					l(k, {
						to: { section: e },
						children: J(e)
					}),
					" ",
					l("span", {
						class: "soft",
						children: D("list.count", { count: la(e) })
					}),
					l("p", {
						class: "soft",
						children: D(`home.${e}`)
					})
				] })] }, e))
			}),
			n && l(t, { children: [
				l("h2", { children: D("home.latest") }),
				l("p", { children: [
					l(k, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: D("versions.number", { version: e })
					}),
					" ",
					l("span", {
						class: "soft",
						children: [cu(n.author), n.note].filter(Boolean).join(" · ")
					})
				] }),
				l(il, {
					changes: n.changes,
					count: n.change_count
				})
			] })
		]
	});
}
// src/admin/sections/NewEntry.tsx
var t1 = 64;
function n1(e, t) {
	let n = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return de(t).replace(n, "-").replace(/^-+|-+$/g, "").slice(0, t1);
}
async function r1(e, t) {
	let { entries: n } = await sa(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function i1(e, t, n, r) {
	if (t === "flow") return { toml: ig(n, "say", "") };
	let i = {};
	for (let { name: a, schema: o, required: s } of li(G(t), void 0)) {
		["title", "nick"].includes(a) && (s || r !== n) && (i[a] = r);
		let t = o["x-new-value"];
		t !== void 0 && (o["x-level"] ?? 0) <= W.value && (i[a] = t);
		let c = s && L(o)["x-section"], l = c && await r1(e, c);
		l && (i[a] = o["x-kind"] === "list" ? [l] : l);
	}
	return t === "hours" ? {
		zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
		open: ["mon-fri 09:00-17:00"]
	} : (t === "key" && (i.key_sha256 = await e.generateKey()), t === "agent" && (i.roles = ["agent"]), i);
}
function a1({ section: e, onClose: t }) {
	let r = q(), a = g(""), o = g(""), { busy: s, error: c, run: u } = _(X), d = n1(e, a.value), f = async () => {
		let t = a.value.trim(), n = {
			section: e,
			name: n1(e, t)
		}, i = await ca(n);
		i.base || r.find(n) ? o.value = n.name : (r.put(i, await i1(r, e, n.name, t)), or(n));
	};
	return l(i, {
		title: D("new.title", { kind: is(e) }),
		action: D("new.continue"),
		disabled: !d || s.value,
		error: c.value,
		onSubmit: () => void u(f),
		onClose: t,
		children: [l(n, {
			label: D(e === "agent" ? "new.signInName" : "list.name"),
			autocomplete: "off",
			error: d && o.value === d ? D("new.taken", { name: d }) : void 0,
			onInput: ({ currentTarget: e }) => a.value = e.value
		}), l("p", {
			class: "soft",
			children: d ? D("new.storedAs", { name: d }) : D("new.rule")
		})]
	});
}
// src/admin/sections/List.tsx
var o1 = ({ base: e, values: t }) => D(t ? e ? "state.changed" : "state.new" : "state.deleted");
function s1({ section: e }) {
	let t = q(), n = g(""), i = g(!1), a = g([]), o = nu(), s = r(() => sa(e, {
		q: n.peek(),
		cursor: o.cursors.peek().at(-1)
	}), e, JSON.stringify([
		H.value,
		n.value,
		o.cursor
	])), c = t.entries.value.filter((t) => t.section === e && !t.base), u = e === "agent" && !U.value, d = (e) => {
		o.cursors.value = [], n.value = e;
	}, f = l(T, {
		small: !0,
		icon: le,
		onClick: () => i.value = !0,
		children: D("list.new")
	});
	return l(O, {
		title: J(e),
		actions: f,
		children: [
			l(ic, {
				section: e,
				path: [],
				schema: aa(e)
			}),
			l("div", {
				class: "row wrap admin-search",
				children: [
					l(ep, {
						label: D("list.search"),
						onSearch: d
					}),
					l("span", {
						class: "soft grow",
						role: "status",
						children: s.data.value && D("list.count", { count: s.data.value.total })
					}),
					a.value.length > 0 && l(ih, {
						agents: a.value,
						onDone: () => a.value = []
					})
				]
			}),
			l(Q, {
				resource: s,
				children: ({ entries: t }) => {
					let r = [...c.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? l("p", { children: D(n.value ? "list.noMatch" : "list.empty") }) : l(c1, {
						section: e,
						rows: r,
						selected: u ? a : void 0
					});
				}
			}),
			l(ru, {
				pages: o,
				next: s.data.value?.cursor
			}),
			i.value && l(a1, {
				section: e,
				onClose: () => i.value = !1
			})
		]
	});
}
function c1({ section: e, rows: t, selected: n }) {
	let r = q(), i = e === "flow" ? [] : function(e, t) {
		let [n] = um(e, t, void 0), r = ({ schema: e }) => !e["x-secret"] && ![
			"secret",
			"localized",
			"named",
			"table",
			"tables"
		].includes(e["x-kind"] ?? "");
		return n.filter((e) => !e.ofVariant && r(e)).slice(0, 4);
	}(e, li(G(e), void 0)), a = t.map(({ name: e }) => e), o = new Set(n?.value), s = a.every((e) => o.has(e));
	return l("table", {
		class: "admin-table admin-entries",
		children: [l("thead", { children: l("tr", { children: [
			n && l("td", { children: l("input", {
				type: "checkbox",
				"aria-label": D("list.selectAll"),
				checked: s,
				onChange: () => {
					let e = [...o].filter((e) => !a.includes(e));
					n && (n.value = s ? e : [...e, ...a]);
				}
			}) }),
			l("th", { children: D("list.name") }),
			i.map(({ name: t }) => l("th", { children: os(e, [t]) }, t))
		] }) }), l("tbody", { children: t.map(({ name: t, values: a }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return l("tr", { children: [
				n && l("td", { children: l("input", {
					type: "checkbox",
					"aria-label": D("list.select", { name: t }),
					checked: o.has(t),
					onChange: () => n.value = rd(n.value, t)
				}) }),
				l("th", {
					scope: "row",
					children: [
						l(k, {
							to: {
								section: e,
								name: t
							},
							children: t
						}),
						" ",
						s && l("span", {
							class: "chip",
							children: o1(s)
						})
					]
				}),
				i.map(({ name: e, schema: t }) => {
					let n = M(s?.values ?? a, e) ?? ui(t);
					return l("td", { children: n === void 0 ? "" : Y(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Lazy.tsx
function l1({ page: e }) {
	let t = g(null);
	h(() => {
		(async () => {
			let n = await e.load();
			await d(navigator.languages, er), t.value = n;
		})().catch(() => t.value = "failed");
	}, [e]);
	let { value: n } = t;
	return n && n !== "failed" ? l(n.default, {}) : l(O, {
		title: D(e.title),
		children: n ? l(E, {
			kind: "error",
			children: D("page.failed")
		}) : l("p", {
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
	let e = g(!1), { section: t = "", page: n } = w.value;
	h(() => {
		e.value = !1;
	}, [w.value]);
	let r = Object.values(u1).flat(), i = (ta.data.value?.["x-order"] ?? []).filter((e) => !r.includes(e)), a = (e) => e.map((e) => l(t0, { section: e }, e)), o = lg.value;
	return l("nav", {
		class: "admin-nav",
		"aria-label": D("title"),
		children: [
			l(T, {
				small: !0,
				bare: !0,
				class: "admin-menu",
				icon: an,
				"aria-expanded": e.value,
				onClick: () => e.value = !e.value,
				children: D("nav.menu")
			}),
			l("ul", { children: [l(e0, {
				to: {},
				isCurrent: !t && !n,
				title: D("page.home")
			}), l(e0, {
				to: { page: "versions" },
				isCurrent: n === "versions",
				title: D("page.versions"),
				note: H.value || ""
			})] }),
			l("h2", { children: D("nav.center") }),
			l("ul", { children: [a(u1.center), l("li", { children: l("a", {
				href: ut("responses"),
				children: D("nav.responses")
			}) })] }),
			l("h2", { children: D("nav.connections") }),
			l("ul", { children: [l(e0, {
				to: { page: "integrations" },
				isCurrent: n === "integrations",
				title: D("page.integrations"),
				note: o > 0 && l("b", {
					class: "failing",
					children: D("health.count", { count: o })
				})
			}), a(u1.connections)] }),
			l("h2", { children: D("nav.data") }),
			l("ul", { children: [ed.map(({ name: e, title: t }) => l(e0, {
				to: { page: e },
				isCurrent: n === e,
				title: D(t)
			}, e)), a(u1.data)] }),
			l("h2", { children: D("nav.more") }),
			l("ul", { children: a(i) })
		]
	});
}
function e0({ to: e, isCurrent: t, title: n, note: r, children: i }) {
	return l("li", { children: [l(k, {
		to: e,
		"aria-current": t ? "page" : void 0,
		children: [
			l("span", {
				class: "cut",
				children: n
			}),
			" ",
			l("span", {
				class: "soft",
				children: r
			})
		]
	}), i] });
}
function t0({ section: e }) {
	let t = q().entries.value.filter((t) => t.section === e), n = w.value.section === e ? w.value.name ?? "" : void 0, r = t.filter(({ name: e }) => e), i = oa(e) ? t[0] && o1(t[0]) : la(e) || "", a = n !== void 0 && !r.some(({ name: e }) => e === n);
	return l(e0, {
		to: { section: e },
		isCurrent: a,
		title: J(e),
		note: i,
		children: r.length > 0 && l("ul", { children: r.map((t) => l(e0, {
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
	let e = cr(() => C("GET /v1/admin/retention", {}), n0, H.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : l("section", {
		class: "admin-banner",
		"aria-label": D("retention.title"),
		children: [
			e?.paused && l("p", { children: [
				D("retention.paused"),
				" ",
				l(k, {
					to: { page: "privacy" },
					children: D("page.privacy")
				})
			] }),
			t.slice(0, r0).map(({ kind: e, service: t, keep: n, effective_at: r }) => l("p", { children: [
				D(`retention.${e}`, {
					service: t ?? "",
					keep: Y({ "x-kind": "duration" }, n),
					time: b(r)
				}),
				" ",
				l(k, {
					to: t ? {
						section: "service",
						name: t
					} : { section: "privacy" },
					children: D("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > r0 && l(k, {
				to: { page: "privacy" },
				children: D("words.more", { count: t.length - r0 })
			})
		]
	});
}
function a0({ who: e }) {
	let t = o(() => new oe(e, {
		store: new cn("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), n = o(() => new oo(e.agent), []);
	h(() => (t.start(), () => t.stop()), []), h(() => ln.value ? (ta.load(), V.load(), sr(V, ea)) : void 0, [ln.value]);
	let r = ln.value && V.problem.value?.status !== 403;
	return l(so.Provider, {
		value: n,
		children: l(ue, {
			page: "admin",
			socket: t,
			status: r && l(o0, {}),
			children: r && V.data.value && ta.data.value ? l(s0, {}) : l("main", {
				class: "admin denied",
				children: l(O, {
					title: D("title"),
					children: r ? l(Q, {
						resource: V.data.value ? ta : V,
						children: () => null
					}) : l(E, {
						kind: "error",
						children: D("notAdmin")
					})
				})
			})
		})
	});
}
function o0() {
	let e = q().entries.value.length;
	return V.data.value ? l(t, { children: [e > 0 && l("button", {
		type: "button",
		class: "keys admin-pending",
		onClick: () => {
			document.getElementById("change") || or({}), requestAnimationFrame(() => document.getElementById("change")?.focus());
		},
		children: D("status.pending", { count: e })
	}), l("span", {
		class: "cut",
		children: [D("status.version", { version: H.value }), U.value && ` · ${D("status.readOnly")}`]
	})] }) : null;
}
function s0() {
	let e = q();
	return h(() => e.start(), []), h(() => void cg.load(), [H.value]), h(() => sr(cg, og), []), l("main", {
		class: "admin",
		children: [
			l(d1, {}),
			l("div", {
				class: "admin-page",
				children: [W.value >= 3 && l(i0, {}), l("div", {
					class: "admin-work",
					children: [l(c0, {}), !w.value.page && l(ol, {})]
				})]
			}),
			l(cl, {})
		]
	});
}
function c0() {
	let { page: e, version: t, section: n, name: r = "" } = w.value, i = q().generation.value, a = ed.find((t) => t.name === e);
	return a ? l(l1, { page: a }, e) : e === "integrations" ? l(ug, {}) : e === "versions" ? t ? l(uu, { version: Number(t) }, t) : l(lu, {}) : !n || !aa(n)["x-kind"] ? l(e1, {}) : !r && !oa(n) ? l(s1, { section: n }, n) : l(c_, {
		section: n,
		name: oa(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var l0 = document.getElementById("page");
await d(navigator.languages, er), l0 && et(l(
	// src/admin/shell/Console.tsx
	function() {
		let e = sn.value;
		return e ? l(a0, { who: e }, e.agent) : l(nn, {});
	},
	{}
), l0);
