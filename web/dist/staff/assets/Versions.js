import { $n as e, $t as t, At as n, Dr as r, Er as i, F as a, H as o, I as s, Sr as c, V as l, Vn as ee, Xn as u, fr as d, ft as f, gt as p, ht as m, jt as h, kn as te, nn as g, nt as _, p as v, xn as y, xt as b, yt as ne } from "./shared.js";
import { A as x, D as re, H as S, I as ie, T as C, W as w, _ as T, a as E, c as ae, f as D, g as O, i as k, it as A, k as oe, lt as j, n as se, rt as M, u as N, x as P } from "./words.js";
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
	return t.length === 0 ? null : g(ue, {
		title: j("change.showText"),
		reveal: ie.value,
		children: g("figure", {
			class: "admin-diff",
			tabIndex: 0,
			dir: "ltr",
			"aria-label": j("change.diff"),
			children: [t.slice(0, V).map(({ kind: e, text: t, number: n, isFirst: r }, i) => g("div", {
				class: `${e} ${r ? "first" : ""}`,
				children: [
					g("span", {
						"aria-hidden": "true",
						children: n
					}),
					g("span", { children: H[e] }),
					g("code", { children: t })
				]
			}, i)), (e.truncated || t.length > V) && g("figcaption", { children: j("change.truncated") })]
		})
	});
}
// src/admin/change/Words.tsx
var W = 50;
function G({ section: e, path: t, from: n, to: r, only: i }) {
	let a = w(P(e), t), o = {
		label: N(e, t),
		from: D(a, n),
		to: D(a, r)
	};
	if (i === "fact" || S(a) && o.from === o.to) return j("words.replaced", o);
	if (r === void 0 && a.default === void 0) return j("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return j("words.set", o);
	let s = !S(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
	return j(s ? "words.changedText" : "words.changed", o);
}
function nt({ section: e, name: t, key: n, kind: r, from: i, to: a, secret: o }) {
	let s = k({
		section: e,
		name: t
	});
	if (!n) return j(`words.entry.${r}`, { entry: s });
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
	return g("ul", {
		class: "admin-words",
		children: [e.slice(0, W).map((e, t) => g("li", { children: nt(e) }, t)), t > W && g("li", { children: j("words.more", { count: t - W }) })]
	});
}
// src/admin/change/Panel.tsx
var rt = 400;
function it() {
	let e = F(), t = (e.applied.value?.outcome.version ?? -1) >= T.value && !v.value.page, n = e.entries.value.length > 0;
	return !n && !t && !e.lostSecrets.value ? null : g("aside", {
		class: "admin-change",
		id: "change",
		"aria-label": j("change.title"),
		children: [e.lostSecrets.value && g(R, {
			kind: "warning",
			children: j("change.lostSecrets")
		}), g(n ? at : ot, { draft: e })]
	});
}
function at({ draft: e }) {
	let t = e.entries.value, { outcome: n, entries: i } = e.check.value ?? {}, a = e.intervening.value, o = d(!1), s = o.value || e.hasConflicts.value;
	return g(r, { children: [g("div", {
		class: `details ${s ? "open" : ""}`,
		tabIndex: 0,
		role: "group",
		"aria-label": j("change.title"),
		children: [
			s && g("h2", { children: j("change.title") }),
			n && g(B, {
				outcome: {
					...n,
					errors: e.errors.value
				},
				entries: i
			}),
			s && t.map((e) => g(ct, { entry: e }, `${e.section} ${e.name}`)),
			a && g(R, { children: [g("p", {
				role: "status",
				children: j("change.intervening", { version: a.version })
			}), s && g(K, { changes: a.changes })] }),
			s && n && g(U, { diff: n.diff }),
			C.value ? g(R, { children: j("readOnly") }) : s && g(q, { note: e.note })
		]
	}), g(dt, {
		draft: e,
		children: g(_, {
			bare: !0,
			icon: s ? ne : h,
			"aria-expanded": s,
			onClick: () => o.value = !o.value,
			children: g("b", { children: j("change.pending", { count: t.length }) })
		})
	})] });
}
function ot({ draft: e }) {
	let t = e.applied.value, n = c(null);
	if (i(() => {
		document.activeElement === document.body && n.current?.focus();
	}, [t]), !t) return null;
	let { version: r, applied: a } = t.outcome;
	return g("div", {
		class: "row wrap",
		children: [g("p", {
			class: "row",
			role: "status",
			tabIndex: -1,
			ref: n,
			children: [g(f, {}), j(a ? "change.applied" : "change.same", { version: r })]
		}), g(I, {
			to: {
				page: "versions",
				version: String(r)
			},
			children: j("change.review")
		})]
	});
}
function st() {
	let e = F(), t = e.applied.value;
	return t?.keys.length ? g(o, {
		title: j("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [g("p", { children: j("key.once") }), t.keys.map(({ name: e, key: t }) => g("div", {
			class: "labelled",
			children: [g("b", { children: e }), g(de, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ct({ entry: e }) {
	let t = F(), { section: n, name: r, base: i, values: a, conflicts: o } = e, s = k(e), c = (e) => n === "flow" ? j("words.steps") : G({
		section: n,
		path: e,
		from: A(i, e),
		to: A(a, e),
		only: i ? void 0 : "new"
	});
	return g("div", {
		class: "entry",
		children: [
			g("div", {
				class: "row",
				children: [g("h3", {
					class: "grow",
					children: g(I, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: j(`words.entry.${a ? i ? "changed" : "added" : "removed"}`, { entry: s })
					})
				}), g(_, {
					bare: !0,
					small: !0,
					icon: p,
					iconLabel: j("change.undo", { entry: s }),
					onClick: () => t.revert(e, [])
				})]
			}),
			g("ul", {
				class: "admin-words",
				children: le(e).slice(0, n === "flow" ? 1 : void 0).filter((e) => !ae(n, e)).map((e) => g("li", { children: c(e) }, M(e)))
			}),
			o.map((t) => g(lt, {
				entry: e,
				path: t
			}, M(t)))
		]
	});
}
function lt({ entry: e, path: t }) {
	let n = F(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = w(P(r), t), c = (e, n) => o ? `${j(e)}: ${D(s, A(n, t))}` : j(e), l = o ? N(r, t) : k(e);
	return g(R, {
		kind: "error",
		children: [
			g("p", { children: j(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && g("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": j("conflict.theirText"),
				value: String(i.toml)
			}),
			g("div", {
				class: "choices-of-conflict",
				children: [g(_, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), g(_, {
					small: !0,
					onClick: () => n.revert(e, t),
					children: c("conflict.theirs", i)
				})]
			})
		]
	});
}
function ut(e) {
	let { outcome: n, problem: r } = e.check.value ?? {};
	if (e.applying.value !== "no") return {
		Icon: m,
		text: j(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: m,
		text: j("change.checking")
	};
	if (r) return {
		Icon: t,
		text: E(r.details)
	};
	if (e.hasConflicts.value) return {
		Icon: t,
		text: j("change.conflicts")
	};
	let i = e.errors.value.length, a = n ? n.warnings.length + n.retention.length + Number(n.removes_own_access) : 0;
	return i > 0 ? {
		Icon: t,
		text: j("change.errors", { count: i })
	} : n?.errors.length ? {
		Icon: b,
		text: j("change.incomplete"),
		isIncomplete: !0
	} : {
		Icon: f,
		text: a > 0 ? j("change.warnings", { count: a }) : j("change.valid"),
		isValid: !0
	};
}
function dt({ draft: e, children: t }) {
	let { Icon: n, text: r, isValid: i, isIncomplete: a } = ut(e), o = d(!1), s = e.check.value?.outcome?.diff, c = e.applyProblem.value;
	return g("form", {
		onSubmit: (t) => {
			t.preventDefault(), a && (e.showsMissing.value = !0), i && !C.value && e.apply();
		},
		children: [
			t,
			g("p", {
				class: "verdict soft",
				role: "status",
				children: [g(n, { size: "small" }), r]
			}),
			g(l, { text: c ? E(c.details) : "" }),
			g("div", {
				class: "row wrap",
				children: [C.value ? s && i && g(et, {
					text: tt(s),
					label: j("change.diff")
				}) : g(_, {
					type: "submit",
					primary: !0,
					disabled: !i && !a,
					children: j("change.apply", { version: T.value + 1 })
				}), g(_, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						o.value && e.discard(), o.value = !0;
					},
					onBlur: () => o.value = !1,
					children: j(o.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function q({ note: e }) {
	return re.value < 3 ? null : g("label", {
		class: "labelled",
		children: [g("span", {
			class: "soft small-text",
			children: j("change.note")
		}), g("input", {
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
	let e = d([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function Y({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : g("div", {
		class: "row",
		children: [
			g(_, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: j("list.previous")
			}),
			g("span", {
				class: "soft",
				role: "status",
				children: j("list.page", { page: e.value.length + 1 })
			}),
			g(_, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => {
					t && t !== e.value.at(-1) && (e.value = [...e.value, t]);
				},
				children: j("list.next")
			})
		]
	});
}
// src/admin/change/Restore.tsx
function X({ kind: e, version: t, onClose: n }) {
	let i = d(t).peek(), c = `POST /v1/admin/config/${e}`, l = T.value, u = {
		header: { "If-Match": String(l) },
		timeoutMs: O
	}, f = s(() => x(y(c, {
		...u,
		query: { dry_run: !0 },
		body: { version: i }
	})), String(l)), p = d(""), { busy: m, error: h, run: _ } = a(E), v = f.data.value, b = async () => {
		let e = {
			...u.header,
			"Idempotency-Key": ee()
		}, t = {
			version: i,
			note: p.value.trim() || void 0
		}, r = await x(te(c, {
			...u,
			header: e,
			body: t
		}));
		oe(r.version), n(), ce({
			page: "versions",
			version: String(r.version)
		});
	};
	return g(o, {
		title: j(`restore.${e}`, { version: i }),
		action: C.value ? void 0 : j("change.apply", { version: l + 1 }),
		disabled: m.value || !v || v.errors.length > 0 || v.version === l,
		error: h.value,
		onSubmit: () => void _(b),
		onClose: n,
		children: [
			e === "rollback" && g("p", {
				class: "soft",
				children: j("restore.explain")
			}),
			g(L, {
				resource: f,
				children: (e) => g(r, { children: [
					e.version === l && !e.errors.length && g("p", { children: j("change.same", { version: l }) }),
					g(K, {
						changes: e.changes,
						count: e.change_count
					}),
					g(U, { diff: e.diff }),
					g(B, { outcome: e })
				] })
			}),
			C.value ? g(R, { children: j("readOnly") }) : g(q, { note: p })
		]
	});
}
// src/admin/change/Versions.tsx
var Z = (e) => y("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: O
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
	return t ? j(`source.${t}`) : e;
}
var $ = (e = "") => e.replace(/^agent:/, "").replace(/^key:/, `${se("key")} `);
function tn() {
	let e = J(), { cursor: t } = e, n = s(() => y("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", T.value);
	return g(z, {
		title: j("page.versions"),
		children: [g(L, {
			resource: n,
			children: ({ versions: e }) => g("table", {
				class: "admin-table",
				children: [g("thead", { children: g("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => g("th", { children: j(`versions.${e}`) }, e)) }) }), g("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => g("tr", { children: [
					g("td", { children: [
						g(I, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: j("versions.number", { version: e })
						}),
						" ",
						e === T.value && g("span", {
							class: "chip",
							children: j("versions.active")
						})
					] }),
					g("td", { children: t && u(t) }),
					g("td", { children: $(n) }),
					g("td", { children: Q(r) }),
					g("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), g(Y, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function nn({ version: t }) {
	let i = s(() => Z(t), String(t)), a = d(!1), o = t === T.value, c = o ? t - 1 : t, l = i.data.value && c > 0 && g(_, {
		small: !0,
		icon: n,
		onClick: () => a.value = !0,
		children: j("restore.rollback", { version: c })
	});
	return g(z, {
		title: j("versions.number", { version: t }),
		parent: g(I, {
			to: { page: "versions" },
			children: j("page.versions")
		}),
		actions: l,
		children: [g(L, {
			resource: i,
			children: (t) => g(r, { children: [
				g("p", {
					class: "soft",
					children: [
						o && j("versions.active"),
						t.time && e(t.time),
						$(t.author),
						Q(t.source)
					].filter(Boolean).join(" · ")
				}),
				t.note && g("p", {
					dir: "auto",
					children: t.note
				}),
				g(rn, { detail: t }),
				g(K, {
					changes: t.changes,
					count: t.change_count
				}),
				g(U, { diff: t.diff })
			] })
		}), a.value && g(X, {
			kind: "rollback",
			version: c,
			onClose: () => a.value = !1
		})]
	});
}
function rn({ detail: { version: e, overwritten: t } }) {
	let n = d(!1);
	return t?.changes.length ? g(R, {
		kind: "warning",
		children: [g("div", {
			class: "admin-rows",
			children: [
				g("p", { children: j("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				g(K, {
					changes: t.changes,
					count: t.change_count
				}),
				g(_, {
					small: !0,
					onClick: () => n.value = !0,
					children: j("restore.reapply")
				})
			]
		}), n.value && g(X, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
export { Z as a, st as c, $ as i, it as l, nn as n, Y as o, tn as r, J as s, rn as t, K as u };
