import { Et as e, Gn as t, I as n, In as r, Jn as i, Jt as a, L as o, N as s, P as c, Sr as l, Tt as u, Z as d, Zt as f, _r as p, dt as m, gn as h, gt as g, mt as _, p as v, sr as y, st as b, ut as x, wn as ee, xr as te } from "./shared.js";
import { E as ne, H as S, O as C, V as w, a as T, b as re, d as ie, l as E, m as D, n as O, p as ae, q as k, t as A } from "./center.js";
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
	return t.length === 0 ? null : f(ue, {
		title: k("change.showText"),
		reveal: re.value,
		children: f("figure", {
			class: "admin-diff",
			tabIndex: 0,
			dir: "ltr",
			"aria-label": k("change.diff"),
			children: [t.slice(0, V).map(({ kind: e, text: t, number: n, isFirst: r }, i) => f("div", {
				class: `${e} ${r ? "first" : ""}`,
				children: [
					f("span", {
						"aria-hidden": "true",
						children: n
					}),
					f("span", { children: H[e] }),
					f("code", { children: t })
				]
			}, i)), (e.truncated || t.length > V) && f("figcaption", { children: k("change.truncated") })]
		})
	});
}
// src/admin/change/Words.tsx
var W = 50;
function G({ section: e, path: t, from: n, to: r, only: i }) {
	let a = C(T(e), t), o = {
		label: P(e, t),
		from: M(a, n),
		to: M(a, r)
	};
	if (i === "fact" || ne(a) && o.from === o.to) return k("words.replaced", o);
	if (r === void 0 && a.default === void 0) return k("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return k("words.set", o);
	let s = !ne(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return k(s ? "words.changedText" : "words.changed", o);
}
function nt({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = N({
		section: e,
		name: t
	});
	if (!n) return k(`words.entry.${r}`, { entry: s });
	let c = o || e === "flow" ? "fact" : void 0;
	return `${s} · ${G({
		section: e,
		path: n.split("."),
		from: i,
		to: a,
		only: c
	})}`;
}
function K({ changes: e, count: t = e.length }) {
	return f("ul", {
		class: "admin-words",
		children: [e.slice(0, W).map((e, t) => f("li", { children: nt(e) }, t)), t > W && f("li", { children: k("words.more", { count: t - W }) })]
	});
}
// src/admin/change/Panel.tsx
var rt = 400;
function it() {
	let e = F(), t = (e.applied.value?.outcome.version ?? -1) >= O.value && !v.value.page, n = e.entries.value.length > 0;
	return !n && !t && !e.lostSecrets.value ? null : f("aside", {
		class: "admin-change",
		id: "change",
		"aria-label": k("change.title"),
		children: [e.lostSecrets.value && f(R, {
			kind: "warning",
			children: k("change.lostSecrets")
		}), f(n ? at : ot, { draft: e })]
	});
}
function at({ draft: t }) {
	let n = t.entries.value, { outcome: r, entries: i } = t.check.value ?? {}, a = t.intervening.value, o = y(!1), s = o.value || t.hasConflicts.value;
	return f(l, { children: [f("div", {
		class: `details ${s ? "open" : ""}`,
		tabIndex: 0,
		role: "group",
		"aria-label": k("change.title"),
		children: [
			s && f("h2", { children: k("change.title") }),
			r && f(B, {
				outcome: {
					...r,
					errors: t.errors.value
				},
				entries: i
			}),
			s && n.map((e) => f(ct, { entry: e }, `${e.section} ${e.name}`)),
			a && f(R, { children: [f("p", {
				role: "status",
				children: k("change.intervening", { version: a.version })
			}), s && f(K, { changes: a.changes })] }),
			s && r && f(U, { diff: r.diff }),
			E.value ? f(R, { children: k("readOnly") }) : s && f(q, { note: t.note })
		]
	}), f(dt, {
		draft: t,
		children: f(d, {
			bare: !0,
			icon: s ? _ : e,
			"aria-expanded": s,
			onClick: () => o.value = !o.value,
			children: f("b", { children: k("change.pending", { count: n.length }) })
		})
	})] });
}
function ot({ draft: e }) {
	let t = e.applied.value, n = p(null);
	if (te(() => {
		document.activeElement === document.body && n.current?.focus();
	}, [t]), !t) return null;
	let { version: r, applied: i } = t.outcome;
	return f("div", {
		class: "row wrap",
		children: [f("p", {
			class: "row",
			role: "status",
			tabIndex: -1,
			ref: n,
			children: [f(b, {}), k(i ? "change.applied" : "change.same", { version: r })]
		}), f(I, {
			to: {
				page: "versions",
				version: String(r)
			},
			children: k("change.review")
		})]
	});
}
function st() {
	let e = F(), t = e.applied.value;
	return t?.keys.length ? f(o, {
		title: k("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [f("p", { children: k("key.once") }), t.keys.map(({ name: e, key: t }) => f("div", {
			class: "labelled",
			children: [f("b", { children: e }), f(de, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ct({ entry: e }) {
	let t = F(), { section: n, name: r, base: i, values: a, conflicts: o } = e, s = N(e), c = (e) => n === "flow" ? k("words.steps") : G({
		section: n,
		path: e,
		from: S(i, e),
		to: S(a, e),
		only: i ? void 0 : "new"
	});
	return f("div", {
		class: "entry",
		children: [
			f("div", {
				class: "row",
				children: [f("h3", {
					class: "grow",
					children: f(I, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: k(`words.entry.${a ? i ? "changed" : "added" : "removed"}`, { entry: s })
					})
				}), f(d, {
					bare: !0,
					small: !0,
					icon: m,
					iconLabel: k("change.undo", { entry: s }),
					onClick: () => t.revert(e, [])
				})]
			}),
			f("ul", {
				class: "admin-words",
				children: le(e).slice(0, n === "flow" ? 1 : void 0).filter((e) => !oe(n, e)).map((e) => f("li", { children: c(e) }, w(e)))
			}),
			o.map((t) => f(lt, {
				entry: e,
				path: t
			}, w(t)))
		]
	});
}
function lt({ entry: e, path: t }) {
	let n = F(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = C(T(r), t), c = (e, n) => o ? `${k(e)}: ${M(s, S(n, t))}` : k(e), l = o ? P(r, t) : N(e);
	return f(R, {
		kind: "error",
		children: [
			f("p", { children: k(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && f("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": k("conflict.theirText"),
				value: String(i.toml)
			}),
			f("div", {
				class: "choices-of-conflict",
				children: [f(d, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), f(d, {
					small: !0,
					onClick: () => n.revert(e, t),
					children: c("conflict.theirs", i)
				})]
			})
		]
	});
}
function ut(e) {
	let { outcome: t, problem: n } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: x,
		text: k(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: x,
		text: k("change.checking")
	};
	if (n) return {
		Icon: a,
		text: j(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: a,
		text: k("change.conflicts")
	};
	let r = e.errors.value.length, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: a,
		text: k("change.errors", { count: r })
	} : t?.errors.length ? {
		Icon: g,
		text: k("change.incomplete"),
		isIncomplete: !0
	} : {
		Icon: b,
		text: i > 0 ? k("change.warnings", { count: i }) : k("change.valid"),
		isValid: !0
	};
}
function dt({ draft: e, children: t }) {
	let { Icon: r, text: i, isValid: a, isIncomplete: o } = ut(e), s = y(!1), c = e.check.value?.outcome?.diff, l = e.applyProblem.value;
	return f("form", {
		onSubmit: (t) => {
			t.preventDefault(), o && (e.showsMissing.value = !0), a && !E.value && e.apply();
		},
		children: [
			t,
			f("p", {
				class: "verdict soft",
				role: "status",
				children: [f(r, { size: "small" }), i]
			}),
			f(n, { text: l ? j(l.details) : "" }),
			f("div", {
				class: "row wrap",
				children: [E.value ? c && a && f(et, {
					text: tt(c),
					label: k("change.diff")
				}) : f(d, {
					type: "submit",
					primary: !0,
					disabled: !a && !o,
					children: k("change.apply", { version: O.value + 1 })
				}), f(d, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						s.value && e.discard(), s.value = !0;
					},
					onBlur: () => s.value = !1,
					children: k(s.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function q({ note: e }) {
	return ie.value < 3 ? null : f("label", {
		class: "labelled",
		children: [f("span", {
			class: "soft small-text",
			children: k("change.note")
		}), f("input", {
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
	let e = y([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function Y({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : f("div", {
		class: "row",
		children: [
			f(d, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: k("list.previous")
			}),
			f("span", {
				class: "soft",
				role: "status",
				children: k("list.page", { page: e.value.length + 1 })
			}),
			f(d, {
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
function X({ kind: e, version: t, onClose: n }) {
	let i = y(t).peek(), a = `POST /v1/admin/config/${e}`, u = O.value, d = {
		header: { "If-Match": String(u) },
		timeoutMs: A
	}, p = c(() => D(h(a, {
		...d,
		query: { dry_run: !0 },
		body: { version: i }
	})), String(u)), m = y(""), { busy: g, error: _, run: v } = s(j), b = p.data.value, x = async () => {
		let e = {
			...d.header,
			"Idempotency-Key": r()
		}, t = {
			version: i,
			note: m.value.trim() || void 0
		}, o = await D(ee(a, {
			...d,
			header: e,
			body: t
		}));
		ae(o.version), n(), ce({
			page: "versions",
			version: String(o.version)
		});
	};
	return f(o, {
		title: k(`restore.${e}`, { version: i }),
		action: E.value ? void 0 : k("change.apply", { version: u + 1 }),
		disabled: g.value || !b || b.errors.length > 0 || b.version === u,
		error: _.value,
		onSubmit: () => void v(x),
		onClose: n,
		children: [
			e === "rollback" && f("p", {
				class: "soft",
				children: k("restore.explain")
			}),
			f(L, {
				resource: p,
				children: (e) => f(l, { children: [
					e.version === u && !e.errors.length && f("p", { children: k("change.same", { version: u }) }),
					f(K, {
						changes: e.changes,
						count: e.change_count
					}),
					f(U, { diff: e.diff }),
					f(B, { outcome: e })
				] })
			}),
			E.value ? f(R, { children: k("readOnly") }) : f(q, { note: m })
		]
	});
}
// src/admin/change/Versions.tsx
var Z = (e) => h("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: A
}), en = [
	"seed",
	"apply",
	"console",
	"import",
	"rollback",
	"reapply"
];
function Q(e) {
	let t = en.find((t) => t === e);
	return t ? k(`source.${t}`) : e;
}
var $ = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${se("key")} `);
function tn() {
	let e = J(), { cursor: n } = e, r = c(() => h("GET /v1/admin/config/versions", { query: { cursor: n } }), n ?? "", O.value);
	return f(z, {
		title: k("page.versions"),
		children: [f(L, {
			resource: r,
			children: ({ versions: e }) => f("table", {
				class: "admin-table",
				children: [f("thead", { children: f("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => f("th", { children: k(`versions.${e}`) }, e)) }) }), f("tbody", { children: e.map(({ version: e, time: n, author: r, source: i, note: a }) => f("tr", { children: [
					f("td", { children: [
						f(I, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: k("versions.number", { version: e })
						}),
						" ",
						e === O.value && f("span", {
							class: "chip",
							children: k("versions.active")
						})
					] }),
					f("td", { children: n && t(n) }),
					f("td", { children: $(r) }),
					f("td", { children: Q(i) }),
					f("td", {
						dir: "auto",
						children: a
					})
				] }, e)) })]
			})
		}), f(Y, {
			pages: e,
			next: r.data.value?.cursor
		})]
	});
}
function nn({ version: e }) {
	let t = c(() => Z(e), String(e)), n = y(!1), r = e === O.value, a = r ? e - 1 : e, o = t.data.value && a > 0 && f(d, {
		small: !0,
		icon: u,
		onClick: () => n.value = !0,
		children: k("restore.rollback", { version: a })
	});
	return f(z, {
		title: k("versions.number", { version: e }),
		parent: f(I, {
			to: { page: "versions" },
			children: k("page.versions")
		}),
		actions: o,
		children: [f(L, {
			resource: t,
			children: (e) => f(l, { children: [
				f("p", {
					class: "soft",
					children: [
						r && k("versions.active"),
						e.time && i(e.time),
						$(e.author),
						Q(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && f("p", {
					dir: "auto",
					children: e.note
				}),
				f(rn, { detail: e }),
				f(K, {
					changes: e.changes,
					count: e.change_count
				}),
				f(U, { diff: e.diff })
			] })
		}), n.value && f(X, {
			kind: "rollback",
			version: a,
			onClose: () => n.value = !1
		})]
	});
}
function rn({ detail: { version: e, overwritten: t } }) {
	let n = y(!1);
	return t?.changes.length ? f(R, {
		kind: "warning",
		children: [f("div", {
			class: "admin-rows",
			children: [
				f("p", { children: k("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				f(K, {
					changes: t.changes,
					count: t.change_count
				}),
				f(d, {
					small: !0,
					onClick: () => n.value = !0,
					children: k("restore.reapply")
				})
			]
		}), n.value && f(X, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
export { Z as a, st as c, $ as i, it as l, nn as n, Y as o, tn as r, J as s, rn as t, K as u };
