import { $t as e, Er as t, In as n, Mn as r, Pn as i, Rn as a, f as o, fr as s, hr as c, jn as l, mr as u, p as d, pr as f, vn as p, vr as m, zn as h } from "./shared.js";
import { B as g, E as _, G as v, H as y, L as b, N as x, P as S, R as C, U as w, V as T, k as E, m as D, n as O, o as k, r as A, s as j, t as M, u as N, z as P } from "./center.js";
// src/admin/model/edits.ts
var F = "password_hash", I = (e, t) => e.section === t.section && e.name === t.name, L = ({ base: e, values: t }) => t ? S(e ?? {}, t) : [];
function R({ key: e, message: t }, { section: n, base: r, values: i }) {
	if (!e || n === "flow") return !1;
	let a = (n === "agent" && e === "password" ? F : e).split(".");
	return w(r, a) === void 0 ? t.startsWith("is missing") || !r && w(i, a.slice(0, 1)) === void 0 : !1;
}
function z(e) {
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
	if (t === "flow") {
		let { toml: e, ...t } = i;
		return {
			...o,
			toml: String(e),
			..."steps" in t && { set: t }
		};
	}
	for (let n of L(e)) {
		let [e, r] = [y(n), w(i, n)];
		r === void 0 ? o.unset = [...o.unset ?? [], e] : t === "agent" && e === "password_hash" ? o.password = String(r) : o.set = {
			...o.set,
			[e]: r
		};
	}
	return o;
}
function B(e, t) {
	return {
		...e,
		values: v(e.values, t, w(e.base, t))
	};
}
function V(e, t) {
	let n = (e) => e !== void 0 && !P(e), r = t.findIndex((r, i) => n(w(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function H(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base || e.section === "flow") {
		let i = !T(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [y(e), e]));
	for (let r of L(e)) {
		let o = V(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => w(e, o));
		!n.some((e) => g(e, y(o))) && T(s, c) || T(c, l) || a.set(y(o), o), i = v(i, o, l);
	}
	return {
		...r,
		values: x(i),
		conflicts: [...a.values()]
	};
}
function U(e, t) {
	let n = (e) => !C(e) && !b(e);
	return L(e).filter((r) => {
		let i = w(e.values, r);
		return y(r) === "password_hash" ? i !== void 0 : _(E(t, r), i, n);
	}).reduce(B, e);
}
// src/admin/model/draft.ts
var W = 300, G = (e) => e instanceof r && e.status === 412, K = class {
	constructor(e) {
		this.entries = c([]), this.note = c(""), this.lostSecrets = c(!1), this.intervening = c(null), this.applying = c("no"), this.applyProblem = c(null), this.applied = c(null), this.generation = c(0), this.check = c(null), this.base = f(() => Math.min(...this.entries.value.map(({ version: e }) => e))), this.edits = f(() => this.entries.value.map(z)), this.input = f(() => JSON.stringify([
			this.base.value,
			O.value,
			this.edits.value
		])), this.isChecked = f(() => this.check.value?.input === this.input.value), this.hasConflicts = f(() => this.entries.value.some(({ conflicts: e }) => e.length > 0)), this.hasSecrets = f(() => this.entries.value.some((e) => U(e, k(e.section)) !== e)), this.showsMissing = c(!1), this.errors = f(() => {
			let { outcome: e, entries: t = [] } = this.check.value ?? {};
			return (e?.errors ?? []).filter((e) => {
				let n = t[e.edit ?? -1];
				return this.showsMissing.value || N.value || !n || !R(e, n);
			});
		}), this.newKeys = new Map(), this.isChecking = !1, this.isStopped = !1, this.store = new l("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = u(() => {
			let e = this.entries.value.map((e) => U(e, k(e.section)));
			A.value = e.some(({ section: e, base: t }) => e === "unit" && !t);
			let t = this.lostSecrets.value && e.length > 0 || this.hasSecrets.value, n = e.filter(({ base: e, values: t }) => !T(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = u(() => {
			if (this.isChecked.value || this.applying.value !== "no" || !this.input.value) return;
			let e = setTimeout(() => void this.validate(), W);
			return () => clearTimeout(e);
		});
		return () => {
			this.isStopped = !0, e(), t();
		};
	}
	find(e) {
		return this.entries.value.find((t) => I(t, e));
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
		n && this.replace(B(n, t));
	}
	keep(e, t) {
		let n = this.find(e);
		n && this.replace({
			...n,
			conflicts: n.conflicts.filter((e) => e !== t)
		});
	}
	discard() {
		s(() => {
			this.setEntries([]), this.note.value = "", this.lostSecrets.value = !1;
		});
	}
	async generateKey() {
		let { key: e, key_sha256: t } = await p("POST /v1/admin/keys/generate", {});
		return this.newKeys.set(t, e), t;
	}
	async apply() {
		if (this.applying.peek() !== "no") return;
		this.applying.value = "sending", this.applyProblem.value = null;
		let e = {
			"If-Match": String(this.base.peek()),
			"Idempotency-Key": a()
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
			let r = await i(() => p("POST /v1/admin/config/changes", {
				header: e,
				body: t,
				timeoutMs: M
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), s(() => {
				this.discard(), this.applied.value = {
					outcome: r,
					keys: n
				}, this.generation.value += 1, D(r.version);
			});
		} catch (e) {
			if (!(e instanceof r)) throw e;
			this.check.value = null, this.applyProblem.value = e;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => I(t, e));
		s(() => {
			this.setEntries(n ? t.map((t) => I(t, e) ? e : t) : [...t, e]), !n && !e.base && (this.showsMissing.value = !1), this.applied.value = null, this.applyProblem.value = null;
		});
	}
	setEntries(e) {
		let t = ({ base: e, values: t }, n) => !T(w(e, n), w(t, n));
		this.entries.value = e.filter((e) => t(e, [])).map((e) => ({
			...e,
			conflicts: e.conflicts.filter((n) => t(e, n))
		})), this.entries.peek().length > 0 || (this.showsMissing.value = !1, this.intervening.value = null, this.applyProblem.value = null, this.check.value = null);
	}
	async validate() {
		if (this.isChecking) return;
		this.isChecking = !0;
		let e = () => !this.isStopped && this.entries.peek().length > 0 && !this.isChecked.peek();
		for (let t = 0; e() && this.applying.peek() === "no"; t += 1) {
			let [e, i] = [this.input.peek(), this.entries.peek()];
			try {
				let r = await this.dryRun();
				r && this.entries.peek().length > 0 ? this.check.value = {
					input: e,
					entries: i,
					outcome: r
				} : await h(n(t));
			} catch (a) {
				let o = a instanceof r ? a : new r(0);
				o.retryable ? await h(Math.max(o.retryAfterMs, n(t))) : this.check.value = {
					input: e,
					entries: i,
					problem: o
				};
			}
		}
		this.isChecking = !1;
	}
	async dryRun() {
		let e = this.base.peek();
		try {
			return await p("POST /v1/admin/config/changes", {
				query: { dry_run: !0 },
				header: { "If-Match": String(e) },
				body: { edits: this.edits.peek() },
				timeoutMs: M
			});
		} catch (t) {
			if (!G(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		D(e);
		let i = await Promise.all(this.entries.peek().map(j)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => I(e, r)), o = [...n, ...t].filter((e) => e.secret && I(e, r)).map(({ key: e = "" }) => e);
			return a ? H(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		s(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, q = t(null);
function J() {
	let e = m(q);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/parts/Link.tsx
function Y(e) {
	let t = Object.fromEntries(Object.keys(d.peek()).map((e) => [e, ""]));
	o({
		...t,
		...e
	}, { step: !0 });
}
function X({ to: t, children: n, ...r }) {
	return e("a", {
		...r,
		href: typeof t == "string" ? t : `?${new URLSearchParams(t)}`,
		onClick: (e) => {
			typeof t == "string" || e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), Y(t));
		},
		children: n
	});
}
export { J as a, z as c, q as i, Y as n, I as o, K as r, L as s, X as t };
