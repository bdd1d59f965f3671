import { An as e, In as t, Ln as n, Mn as r, Pn as i, Zt as a, dr as o, f as s, fr as c, gn as l, gr as u, kn as d, p as f, pr as p, ur as m, wr as h } from "./shared.js";
import { B as g, H as _, I as v, L as y, M as b, N as x, O as S, R as C, T as w, V as T, W as E, a as D, l as O, n as k, o as A, p as j, r as M, t as N, z as P } from "./center.js";
// src/admin/model/edits.ts
var F = "password_hash", I = (e, t) => e.section === t.section && e.name === t.name, L = ({ base: e, values: t }) => t ? x(e ?? {}, t) : [];
function R({ key: e, message: t }, { section: n, base: r, values: i }) {
	if (!e || n === "flow") return !1;
	let a = (n === "agent" && e === "password" ? F : e).split(".");
	return _(r, a) === void 0 ? t.startsWith("is missing") || !r && _(i, a.slice(0, 1)) === void 0 : !1;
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
		let [e, r] = [T(n), _(i, n)];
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
		values: E(e.values, t, _(e.base, t))
	};
}
function V(e, t) {
	let n = (e) => e !== void 0 && !C(e), r = t.findIndex((r, i) => n(_(e, t.slice(0, i + 1))));
	return r < 0 ? t : t.slice(0, r + 1);
}
function H(e, t, n) {
	let r = {
		...e,
		version: t.version,
		base: t.base
	};
	if (!e.values || e.base && !t.base || e.section === "flow") {
		let i = !g(e.base, t.base) || n.length > 0;
		return {
			...r,
			conflicts: i ? [[]] : e.conflicts
		};
	}
	let i = t.base ?? {}, a = new Map(e.conflicts.map((e) => [T(e), e]));
	for (let r of L(e)) {
		let o = V(t.base, r), [s, c, l] = [
			e.base,
			t.base,
			e.values
		].map((e) => _(e, o));
		!n.some((e) => P(e, T(o))) && g(s, c) || g(c, l) || a.set(T(o), o), i = E(i, o, l);
	}
	return {
		...r,
		values: b(i),
		conflicts: [...a.values()]
	};
}
function U(e, t) {
	let n = (e) => !y(e) && !v(e);
	return L(e).filter((r) => {
		let i = _(e.values, r);
		return T(r) === "password_hash" ? i !== void 0 : w(S(t, r), i, n);
	}).reduce(B, e);
}
// src/admin/model/draft.ts
var W = 300, G = (t) => t instanceof e && t.status === 412, K = class {
	constructor(e) {
		this.entries = p([]), this.note = p(""), this.lostSecrets = p(!1), this.intervening = p(null), this.applying = p("no"), this.applyProblem = p(null), this.applied = p(null), this.generation = p(0), this.check = p(null), this.base = o(() => Math.min(...this.entries.value.map(({ version: e }) => e))), this.edits = o(() => this.entries.value.map(z)), this.input = o(() => JSON.stringify([
			this.base.value,
			k.value,
			this.edits.value
		])), this.isChecked = o(() => this.check.value?.input === this.input.value), this.hasConflicts = o(() => this.entries.value.some(({ conflicts: e }) => e.length > 0)), this.showsMissing = p(!1), this.errors = o(() => {
			let { outcome: e, entries: t = [] } = this.check.value ?? {};
			return (e?.errors ?? []).filter((e) => {
				let n = t[e.edit ?? -1];
				return this.showsMissing.value || O.value || !n || !R(e, n);
			});
		}), this.newKeys = new Map(), this.isChecking = !1, this.isStopped = !1, this.store = new d("sessionStorage", `holdfast.admin.${e}.`);
		let t = this.store.get("draft");
		this.entries.value = t?.entries ?? [], this.note.value = t?.note ?? "", this.lostSecrets.value = t?.hadSecrets ?? !1;
	}
	start() {
		let e = c(() => {
			let e = this.entries.value.map((e) => U(e, D(e.section)));
			M.value = e.some(({ section: e, base: t }) => e === "unit" && !t);
			let t = this.lostSecrets.value && e.length > 0 || e.some((e, t) => e !== this.entries.value[t]), n = e.filter(({ base: e, values: t }) => !g(e, t));
			this.store.set("draft", {
				entries: n,
				note: this.note.value,
				hadSecrets: t
			});
		}), t = c(() => {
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
		m(() => {
			this.setEntries([]), this.note.value = "", this.lostSecrets.value = !1;
		});
	}
	async generateKey() {
		let { key: e, key_sha256: t } = await l("POST /v1/admin/keys/generate", {});
		return this.newKeys.set(t, e), t;
	}
	async apply() {
		if (this.applying.peek() !== "no") return;
		this.applying.value = "sending", this.applyProblem.value = null;
		let n = {
			"If-Match": String(this.base.peek()),
			"Idempotency-Key": t()
		}, i = {
			edits: this.edits.peek(),
			note: this.note.peek().trim() || void 0
		}, a = this.entries.peek().flatMap(({ name: e, values: t }) => {
			let n = this.newKeys.get(String(t?.key_sha256));
			return n ? [{
				name: e,
				key: n
			}] : [];
		});
		try {
			let e = await r(() => l("POST /v1/admin/config/changes", {
				header: n,
				body: i,
				timeoutMs: N
			}), () => this.applying.value = "retrying");
			this.newKeys.clear(), m(() => {
				this.discard(), this.applied.value = {
					outcome: e,
					keys: a
				}, this.generation.value += 1, j(e.version);
			});
		} catch (t) {
			if (!(t instanceof e)) throw t;
			this.check.value = null, this.applyProblem.value = t;
		} finally {
			this.applying.value = "no";
		}
	}
	replace(e) {
		if (this.applying.peek() !== "no") return;
		let t = this.entries.peek(), n = t.some((t) => I(t, e));
		m(() => {
			this.setEntries(n ? t.map((t) => I(t, e) ? e : t) : [...t, e]), !n && !e.base && (this.showsMissing.value = !1), this.applied.value = null, this.applyProblem.value = null;
		});
	}
	setEntries(e) {
		let t = ({ base: e, values: t }, n) => !g(_(e, n), _(t, n));
		this.entries.value = e.filter((e) => t(e, [])).map((e) => ({
			...e,
			conflicts: e.conflicts.filter((n) => t(e, n))
		})), this.entries.peek().length > 0 || (this.showsMissing.value = !1, this.intervening.value = null, this.applyProblem.value = null, this.check.value = null);
	}
	async validate() {
		if (this.isChecking) return;
		this.isChecking = !0;
		let t = () => !this.isStopped && this.entries.peek().length > 0 && !this.isChecked.peek();
		for (let r = 0; t() && this.applying.peek() === "no"; r += 1) {
			let [t, a] = [this.input.peek(), this.entries.peek()];
			try {
				let e = await this.dryRun();
				e && this.entries.peek().length > 0 ? this.check.value = {
					input: t,
					entries: a,
					outcome: e
				} : await n(i(r));
			} catch (o) {
				let s = o instanceof e ? o : new e(0);
				s.retryable ? await n(Math.max(s.retryAfterMs, i(r))) : this.check.value = {
					input: t,
					entries: a,
					problem: s
				};
			}
		}
		this.isChecking = !1;
	}
	async dryRun() {
		let e = this.base.peek();
		try {
			return await l("POST /v1/admin/config/changes", {
				query: { dry_run: !0 },
				header: { "If-Match": String(e) },
				body: { edits: this.edits.peek() },
				timeoutMs: N
			});
		} catch (t) {
			if (!G(t)) throw t;
			await this.rebase(t.details, e);
		}
	}
	async rebase({ version: e, changes: t, conflicts: n }, r) {
		j(e);
		let i = await Promise.all(this.entries.peek().map(A)), a = this.entries.peek().map((r) => {
			let a = i.find((e) => I(e, r)), o = [...n, ...t].filter((e) => e.secret && I(e, r)).map(({ key: e = "" }) => e);
			return a ? H(r, {
				...a,
				version: Math.min(e, a.version)
			}, o) : r;
		});
		m(() => {
			e > r && (this.intervening.value = {
				version: e,
				changes: [...this.intervening.peek()?.changes ?? [], ...t]
			}), this.setEntries(a);
		});
	}
}, q = h(null);
function J() {
	let e = u(q);
	if (!e) throw Error("useDraft needs a DraftContext");
	return e;
}
// src/admin/parts/Link.tsx
function Y(e) {
	let t = Object.fromEntries(Object.keys(f.peek()).map((e) => [e, ""]));
	s({
		...t,
		...e
	}, { step: !0 });
}
function X({ to: e, children: t, ...n }) {
	return a("a", {
		...n,
		href: typeof e == "string" ? e : `?${new URLSearchParams(e)}`,
		onClick: (t) => {
			typeof e == "string" || t.ctrlKey || t.metaKey || t.shiftKey || (t.preventDefault(), Y(e));
		},
		children: t
	});
}
export { J as a, z as c, q as i, Y as n, I as o, K as r, L as s, X as t };
