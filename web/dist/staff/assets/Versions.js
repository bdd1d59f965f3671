import { $ as e, $t as t, Cr as n, Dt as r, En as i, F as a, I as o, Ot as s, R as c, Rn as l, Xn as u, Xt as d, ft as f, gt as p, lr as m, lt as h, p as g, pt as ee, qn as _, vn as v, vt as y, wr as b, yr as te, z as x } from "./shared.js";
import { D as ne, H as S, J as C, U as w, f as re, h as T, k as E, m as ie, n as D, o as O, t as k, u as A, x as ae } from "./center.js";
import { a as j, c as oe, f as M, i as N, n as se, u as P } from "./words.js";
import { a as F, n as ce, s as le, t as I } from "./Link.js";
import { t as L } from "./Loaded.js";
import { t as R } from "./Notice.js";
import { t as z } from "./Sheet.js";
import { t as ue } from "./Fold.js";
import { t as B } from "./Consequences.js";
import { n as de, t as et } from "./Copy.js";
// src/admin/change/Diff.tsx
var V = 400, H = {
	same: " ",
	added: "+",
	removed: "-"
}, tt = ({ hunks: e }) => e.flatMap(({ old_start: e, new_start: t, lines: n }) => {
	let r = (e) => n.filter(({ kind: t }) => t !== e).length;
	return [`@@ -${e},${r("added")} +${t},${r("removed")} @@`, ...n.map(({ kind: e, text: t }) => H[e] + t)];
}).join("\n");
function U({ diff: e }) {
	let n = e.hunks.flatMap(({ old_start: e, new_start: t, lines: n }) => {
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
	return n.length === 0 ? null : t(ue, {
		title: C("change.showText"),
		reveal: ae.value,
		children: t("figure", {
			class: "admin-diff",
			tabIndex: 0,
			dir: "ltr",
			"aria-label": C("change.diff"),
			children: [n.slice(0, V).map(({ kind: e, text: n, number: r, isFirst: i }, a) => t("div", {
				class: `${e} ${i ? "first" : ""}`,
				children: [
					t("span", {
						"aria-hidden": "true",
						children: r
					}),
					t("span", { children: H[e] }),
					t("code", { children: n })
				]
			}, a)), (e.truncated || n.length > V) && t("figcaption", { children: C("change.truncated") })]
		})
	});
}
// src/admin/change/Words.tsx
var W = 50;
function G({ section: e, path: t, from: n, to: r, only: i }) {
	let a = E(O(e), t), o = {
		label: P(e, t),
		from: M(a, n),
		to: M(a, r)
	};
	if (i === "fact" || ne(a) && o.from === o.to) return C("words.replaced", o);
	if (r === void 0 && a.default === void 0) return C("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return C("words.set", o);
	let s = !ne(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return C(s ? "words.changedText" : "words.changed", o);
}
function nt({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = N({
		section: e,
		name: t
	});
	if (!n) return C(`words.entry.${r}`, { entry: s });
	let c = o || e === "flow" ? "fact" : void 0;
	return `${s} · ${G({
		section: e,
		path: n.split("."),
		from: i,
		to: a,
		only: c
	})}`;
}
function K({ changes: e, count: n = e.length }) {
	return t("ul", {
		class: "admin-words",
		children: [e.slice(0, W).map((e, n) => t("li", { children: nt(e) }, n)), n > W && t("li", { children: C("words.more", { count: n - W }) })]
	});
}
// src/admin/change/Panel.tsx
var rt = 400;
function it() {
	let e = F(), n = (e.applied.value?.outcome.version ?? -1) >= D.value && !g.value.page, r = e.entries.value.length > 0;
	return !r && !n && !e.lostSecrets.value ? null : t("aside", {
		class: "admin-change",
		id: "change",
		"aria-label": C("change.title"),
		children: [e.lostSecrets.value && t(R, {
			kind: "warning",
			children: C("change.lostSecrets")
		}), t(r ? at : ot, { draft: e })]
	});
}
function at({ draft: n }) {
	let r = n.entries.value, { outcome: i, entries: a } = n.check.value ?? {}, o = n.intervening.value, c = m(!1), l = c.value || n.hasConflicts.value;
	return t(b, { children: [t("div", {
		class: `details ${l ? "open" : ""}`,
		tabIndex: 0,
		role: "group",
		"aria-label": C("change.title"),
		children: [
			l && t("h2", { children: C("change.title") }),
			i && t(B, {
				outcome: {
					...i,
					errors: n.errors.value
				},
				entries: a
			}),
			l && r.map((e) => t(ct, { entry: e }, `${e.section} ${e.name}`)),
			o && t(R, { children: [t("p", {
				role: "status",
				children: C("change.intervening", { version: o.version })
			}), l && t(K, { changes: o.changes })] }),
			l && i && t(U, { diff: i.diff }),
			A.value ? t(R, { children: C("readOnly") }) : l && t(q, { note: n.note })
		]
	}), t(dt, {
		draft: n,
		children: t(e, {
			bare: !0,
			icon: l ? p : s,
			"aria-expanded": l,
			onClick: () => c.value = !c.value,
			children: t("b", { children: C("change.pending", { count: r.length }) })
		})
	})] });
}
function ot({ draft: e }) {
	let r = e.applied.value, i = te(null);
	if (n(() => {
		document.activeElement === document.body && i.current?.focus();
	}, [r]), !r) return null;
	let { version: a, applied: o } = r.outcome;
	return t("div", {
		class: "row wrap",
		children: [t("p", {
			class: "row",
			role: "status",
			tabIndex: -1,
			ref: i,
			children: [t(h, {}), C(o ? "change.applied" : "change.same", { version: a })]
		}), t(I, {
			to: {
				page: "versions",
				version: String(a)
			},
			children: C("change.review")
		})]
	});
}
function st() {
	let e = F(), n = e.applied.value;
	return n?.keys.length ? t(x, {
		title: C("key.title"),
		onClose: () => e.applied.value = {
			...n,
			keys: []
		},
		children: [t("p", { children: C("key.once") }), n.keys.map(({ name: e, key: n }) => t("div", {
			class: "labelled",
			children: [t("b", { children: e }), t(de, {
				text: n,
				label: e
			})]
		}, e))]
	}) : null;
}
function ct({ entry: n }) {
	let r = F(), { section: i, name: a, base: o, values: s, conflicts: c } = n, l = N(n), u = (e) => i === "flow" ? C("words.steps") : G({
		section: i,
		path: e,
		from: w(o, e),
		to: w(s, e),
		only: o ? void 0 : "new"
	});
	return t("div", {
		class: "entry",
		children: [
			t("div", {
				class: "row",
				children: [t("h3", {
					class: "grow",
					children: t(I, {
						to: a ? {
							section: i,
							name: a
						} : { section: i },
						children: C(`words.entry.${s ? o ? "changed" : "added" : "removed"}`, { entry: l })
					})
				}), t(e, {
					bare: !0,
					small: !0,
					icon: ee,
					iconLabel: C("change.undo", { entry: l }),
					onClick: () => r.revert(n, [])
				})]
			}),
			t("ul", {
				class: "admin-words",
				children: le(n).slice(0, i === "flow" ? 1 : void 0).filter((e) => !oe(i, e)).map((e) => t("li", { children: u(e) }, S(e)))
			}),
			c.map((e) => t(lt, {
				entry: n,
				path: e
			}, S(e)))
		]
	});
}
function lt({ entry: n, path: r }) {
	let i = F(), { section: a, base: o, values: s } = n, c = r.length > 0 && a !== "flow", l = E(O(a), r), u = (e, t) => c ? `${C(e)}: ${M(l, w(t, r))}` : C(e), d = c ? P(a, r) : N(n);
	return t(R, {
		kind: "error",
		children: [
			t("p", { children: C(o ? "conflict.changed" : "conflict.deleted", { label: d }) }),
			a === "flow" && o && t("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": C("conflict.theirText"),
				value: String(o.toml)
			}),
			t("div", {
				class: "choices-of-conflict",
				children: [t(e, {
					small: !0,
					onClick: () => i.keep(n, r),
					children: u("conflict.mine", s)
				}), t(e, {
					small: !0,
					onClick: () => i.revert(n, r),
					children: u("conflict.theirs", o)
				})]
			})
		]
	});
}
function ut(e) {
	let { outcome: t, problem: n } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: f,
		text: C(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: f,
		text: C("change.checking")
	};
	if (n) return {
		Icon: d,
		text: j(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: d,
		text: C("change.conflicts")
	};
	let r = e.errors.value.length, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: d,
		text: C("change.errors", { count: r })
	} : t?.errors.length ? {
		Icon: y,
		text: C("change.incomplete"),
		isIncomplete: !0
	} : {
		Icon: h,
		text: i > 0 ? C("change.warnings", { count: i }) : C("change.valid"),
		isValid: !0
	};
}
function dt({ draft: n, children: r }) {
	let { Icon: i, text: a, isValid: o, isIncomplete: s } = ut(n), l = m(!1), u = n.check.value?.outcome?.diff, d = n.applyProblem.value;
	return t("form", {
		onSubmit: (e) => {
			e.preventDefault(), s && (n.showsMissing.value = !0), o && !A.value && n.apply();
		},
		children: [
			r,
			t("p", {
				class: "verdict soft",
				role: "status",
				children: [t(i, { size: "small" }), a]
			}),
			t(c, { text: d ? j(d.details) : "" }),
			t("div", {
				class: "row wrap",
				children: [A.value ? u && o && t(et, {
					text: tt(u),
					label: C("change.diff")
				}) : t(e, {
					type: "submit",
					primary: !0,
					disabled: !o && !s,
					children: C("change.apply", { version: D.value + 1 })
				}), t(e, {
					disabled: n.applying.value !== "no",
					onClick: () => {
						l.value && n.discard(), l.value = !0;
					},
					onBlur: () => l.value = !1,
					children: C(l.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function q({ note: e }) {
	return re.value < 3 ? null : t("label", {
		class: "labelled",
		children: [t("span", {
			class: "soft small-text",
			children: C("change.note")
		}), t("input", {
			class: "field",
			dir: "auto",
			maxLength: rt,
			value: e.value,
			onInput: ({ currentTarget: t }) => e.value = t.value
		})]
	});
}
// src/admin/parts/Pager.tsx
function J() {
	let e = m([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function Y({ pages: { cursors: n }, next: r }) {
	return !r && n.value.length === 0 ? null : t("div", {
		class: "row",
		children: [
			t(e, {
				small: !0,
				"aria-disabled": n.value.length === 0,
				onClick: () => n.value = n.value.slice(0, -1),
				children: C("list.previous")
			}),
			t("span", {
				class: "soft",
				role: "status",
				children: C("list.page", { page: n.value.length + 1 })
			}),
			t(e, {
				small: !0,
				"aria-disabled": !r,
				onClick: () => {
					r && r !== n.value.at(-1) && (n.value = [...n.value, r]);
				},
				children: C("list.next")
			})
		]
	});
}
// src/admin/change/Restore.tsx
function X({ kind: e, version: n, onClose: r }) {
	let s = m(n).peek(), c = `POST /v1/admin/config/${e}`, u = D.value, d = {
		header: { "If-Match": String(u) },
		timeoutMs: k
	}, f = o(() => T(v(c, {
		...d,
		query: { dry_run: !0 },
		body: { version: s }
	})), String(u)), p = m(""), { busy: h, error: g, run: ee } = a(j), _ = f.data.value, y = async () => {
		let e = {
			...d.header,
			"Idempotency-Key": l()
		}, t = {
			version: s,
			note: p.value.trim() || void 0
		}, n = await T(i(c, {
			...d,
			header: e,
			body: t
		}));
		ie(n.version), r(), ce({
			page: "versions",
			version: String(n.version)
		});
	};
	return t(x, {
		title: C(`restore.${e}`, { version: s }),
		action: A.value ? void 0 : C("change.apply", { version: u + 1 }),
		disabled: h.value || !_ || _.errors.length > 0 || _.version === u,
		error: g.value,
		onSubmit: () => void ee(y),
		onClose: r,
		children: [
			e === "rollback" && t("p", {
				class: "soft",
				children: C("restore.explain")
			}),
			t(L, {
				resource: f,
				children: (e) => t(b, { children: [
					e.version === u && !e.errors.length && t("p", { children: C("change.same", { version: u }) }),
					t(K, {
						changes: e.changes,
						count: e.change_count
					}),
					t(U, { diff: e.diff }),
					t(B, { outcome: e })
				] })
			}),
			A.value ? t(R, { children: C("readOnly") }) : t(q, { note: p })
		]
	});
}
// src/admin/change/Versions.tsx
var Z = (e) => v("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: k
}), en = [
	"seed",
	"apply",
	"console",
	"import",
	"rollback",
	"reapply"
];
function tn(e) {
	let t = en.find((t) => t === e);
	return t ? C(`source.${t}`) : e;
}
var Q = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${se("key")} `);
function nn() {
	let e = J(), { cursor: n } = e, r = o(() => v("GET /v1/admin/config/versions", { query: { cursor: n } }), n ?? "", D.value);
	return t(z, {
		title: C("page.versions"),
		children: [t(L, {
			resource: r,
			children: ({ versions: e }) => t("table", {
				class: "admin-table",
				children: [t("thead", { children: t("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => t("th", { children: C(`versions.${e}`) }, e)) }) }), t("tbody", { children: e.map(({ version: e, time: n, author: r, source: i, note: a }) => t("tr", { children: [
					t("td", { children: [
						t(I, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: C("versions.number", { version: e })
						}),
						" ",
						e === D.value && t("span", {
							class: "chip",
							children: C("versions.active")
						})
					] }),
					t("td", { children: n && _(n) }),
					t("td", { children: Q(r) }),
					t("td", { children: tn(i) }),
					t("td", {
						dir: "auto",
						children: a
					})
				] }, e)) })]
			})
		}), t(Y, {
			pages: e,
			next: r.data.value?.cursor
		})]
	});
}
function rn({ version: n }) {
	let i = o(() => Z(n), String(n)), a = m(!1), s = n === D.value, c = s ? n - 1 : n, l = i.data.value && c > 0 && t(e, {
		small: !0,
		icon: r,
		onClick: () => a.value = !0,
		children: C("restore.rollback", { version: c })
	});
	return t(z, {
		title: C("versions.number", { version: n }),
		parent: t(I, {
			to: { page: "versions" },
			children: C("page.versions")
		}),
		actions: l,
		children: [t(L, {
			resource: i,
			children: (e) => t(b, { children: [
				t("p", {
					class: "soft",
					children: [
						s && C("versions.active"),
						e.time && u(e.time),
						Q(e.author),
						tn(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && t("p", {
					dir: "auto",
					children: e.note
				}),
				t($, { detail: e }),
				t(K, {
					changes: e.changes,
					count: e.change_count
				}),
				t(U, { diff: e.diff })
			] })
		}), a.value && t(X, {
			kind: "rollback",
			version: c,
			onClose: () => a.value = !1
		})]
	});
}
function $({ detail: { version: n, overwritten: r } }) {
	let i = m(!1);
	return r?.changes.length ? t(R, {
		kind: "warning",
		children: [t("div", {
			class: "admin-rows",
			children: [
				t("p", { children: C("restore.overwritten", {
					version: n,
					versions: r.versions.map((e) => e.version).join(", "),
					count: r.versions.length
				}) }),
				t(K, {
					changes: r.changes,
					count: r.change_count
				}),
				t(e, {
					small: !0,
					onClick: () => i.value = !0,
					children: C("restore.reapply")
				})
			]
		}), i.value && t(X, {
			kind: "reapply",
			version: n,
			onClose: () => i.value = !1
		})]
	}) : null;
}
export { Z as a, st as c, Q as i, it as l, rn as n, Y as o, nn as r, J as s, $ as t, K as u };
