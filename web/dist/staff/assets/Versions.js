import { $ as e, Bn as t, Br as n, Bt as r, Er as i, Et as a, Ir as o, Mn as s, St as c, Tt as l, Vr as u, Vt as d, at as f, b as p, et as m, fn as h, fr as g, ft as _, jt as v, kt as y, ln as b, ot as x, tr as ee, ur as te } from "./shared.js";
import { A as S, D as ne, H as C, I as re, T as w, W as T, _ as E, a as D, c as ie, f as O, g as ae, i as k, it as A, k as oe, lt as j, n as se, rt as M, u as N, x as P } from "./words.js";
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
	return t.length === 0 ? null : h(ue, {
		title: j("change.showText"),
		reveal: re.value,
		children: h("figure", {
			class: "admin-diff",
			tabIndex: 0,
			dir: "ltr",
			"aria-label": j("change.diff"),
			children: [t.slice(0, V).map(({ kind: e, text: t, number: n, isFirst: r }, i) => h("div", {
				class: `${e} ${r ? "first" : ""}`,
				children: [
					h("span", {
						"aria-hidden": "true",
						children: n
					}),
					h("span", { children: H[e] }),
					h("code", { children: t })
				]
			}, i)), (e.truncated || t.length > V) && h("figcaption", { children: j("change.truncated") })]
		})
	});
}
// src/admin/change/Words.tsx
var W = 50;
function G({ section: e, path: t, from: n, to: r, only: i }) {
	let a = T(P(e), t), o = {
		label: N(e, t),
		from: O(a, n),
		to: O(a, r)
	};
	if (i === "fact" || C(a) && o.from === o.to) return j("words.replaced", o);
	if (r === void 0 && a.default === void 0) return j("words.removed", o);
	if (i === "new" || n === void 0 && a.default === void 0) return j("words.set", o);
	let s = !C(a) && ["text", "localized"].includes(a["x-kind"] ?? "");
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
	return h("ul", {
		class: "admin-words",
		children: [e.slice(0, W).map((e, t) => h("li", { children: nt(e) }, t)), t > W && h("li", { children: j("words.more", { count: t - W }) })]
	});
}
// src/admin/change/Panel.tsx
var rt = 400;
function it() {
	let e = F(), t = (e.applied.value?.outcome.version ?? -1) >= E.value && !p.value.page, n = e.entries.value.length > 0;
	return !n && !t && !e.lostSecrets.value ? null : h("aside", {
		class: "admin-change",
		id: "change",
		"aria-label": j("change.title"),
		children: [e.lostSecrets.value && h(R, {
			kind: "warning",
			children: j("change.lostSecrets")
		}), h(n ? at : ot, { draft: e })]
	});
}
function at({ draft: e }) {
	let t = e.entries.value, { outcome: n, entries: r } = e.check.value ?? {}, a = e.intervening.value, o = i(!1), s = o.value || e.hasConflicts.value;
	return h(u, { children: [h("div", {
		class: `details ${s ? "open" : ""}`,
		tabIndex: 0,
		role: "group",
		"aria-label": j("change.title"),
		children: [
			s && h("h2", { children: j("change.title") }),
			n && h(B, {
				outcome: {
					...n,
					errors: e.errors.value
				},
				entries: r
			}),
			s && t.map((e) => h(ct, { entry: e }, `${e.section} ${e.name}`)),
			a && h(R, { children: [h("p", {
				role: "status",
				children: j("change.intervening", { version: a.version })
			}), s && h(K, { changes: a.changes })] }),
			s && n && h(U, { diff: n.diff }),
			w.value ? h(R, { children: j("readOnly") }) : s && h(q, { note: e.note })
		]
	}), h(dt, {
		draft: e,
		children: h(_, {
			bare: !0,
			icon: s ? y : d,
			"aria-expanded": s,
			onClick: () => o.value = !o.value,
			children: h("b", { children: j("change.pending", { count: t.length }) })
		})
	})] });
}
function ot({ draft: e }) {
	let t = e.applied.value, r = o(null);
	if (n(() => {
		document.activeElement === document.body && r.current?.focus();
	}, [t]), !t) return null;
	let { version: i, applied: a } = t.outcome;
	return h("div", {
		class: "row wrap",
		children: [h("p", {
			class: "row",
			role: "status",
			tabIndex: -1,
			ref: r,
			children: [h(c, {}), j(a ? "change.applied" : "change.same", { version: i })]
		}), h(I, {
			to: {
				page: "versions",
				version: String(i)
			},
			children: j("change.review")
		})]
	});
}
function st() {
	let e = F(), t = e.applied.value;
	return t?.keys.length ? h(x, {
		title: j("key.title"),
		onClose: () => e.applied.value = {
			...t,
			keys: []
		},
		children: [h("p", { children: j("key.once") }), t.keys.map(({ name: e, key: t }) => h("div", {
			class: "labelled",
			children: [h("b", { children: e }), h(de, {
				text: t,
				label: e
			})]
		}, e))]
	}) : null;
}
function ct({ entry: e }) {
	let t = F(), { section: n, name: r, base: i, values: o, conflicts: s } = e, c = k(e), l = (e) => n === "flow" ? j("words.steps") : G({
		section: n,
		path: e,
		from: A(i, e),
		to: A(o, e),
		only: i ? void 0 : "new"
	});
	return h("div", {
		class: "entry",
		children: [
			h("div", {
				class: "row",
				children: [h("h3", {
					class: "grow",
					children: h(I, {
						to: r ? {
							section: n,
							name: r
						} : { section: n },
						children: j(`words.entry.${o ? i ? "changed" : "added" : "removed"}`, { entry: c })
					})
				}), h(_, {
					bare: !0,
					small: !0,
					icon: a,
					iconLabel: j("change.undo", { entry: c }),
					onClick: () => t.revert(e, [])
				})]
			}),
			h("ul", {
				class: "admin-words",
				children: le(e).slice(0, n === "flow" ? 1 : void 0).filter((e) => !ie(n, e)).map((e) => h("li", { children: l(e) }, M(e)))
			}),
			s.map((t) => h(lt, {
				entry: e,
				path: t
			}, M(t)))
		]
	});
}
function lt({ entry: e, path: t }) {
	let n = F(), { section: r, base: i, values: a } = e, o = t.length > 0 && r !== "flow", s = T(P(r), t), c = (e, n) => o ? `${j(e)}: ${O(s, A(n, t))}` : j(e), l = o ? N(r, t) : k(e);
	return h(R, {
		kind: "error",
		children: [
			h("p", { children: j(i ? "conflict.changed" : "conflict.deleted", { label: l }) }),
			r === "flow" && i && h("textarea", {
				class: "field",
				readOnly: !0,
				rows: 6,
				"aria-label": j("conflict.theirText"),
				value: String(i.toml)
			}),
			h("div", {
				class: "choices-of-conflict",
				children: [h(_, {
					small: !0,
					onClick: () => n.keep(e, t),
					children: c("conflict.mine", a)
				}), h(_, {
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
		Icon: l,
		text: j(`change.${e.applying.value}`)
	};
	if (!e.isChecked.value) return {
		Icon: l,
		text: j("change.checking")
	};
	if (n) return {
		Icon: b,
		text: D(n.details)
	};
	if (e.hasConflicts.value) return {
		Icon: b,
		text: j("change.conflicts")
	};
	let r = e.errors.value.length, i = t ? t.warnings.length + t.retention.length + Number(t.removes_own_access) : 0;
	return r > 0 ? {
		Icon: b,
		text: j("change.errors", { count: r })
	} : t?.errors.length ? {
		Icon: v,
		text: j("change.incomplete"),
		isIncomplete: !0
	} : {
		Icon: c,
		text: i > 0 ? j("change.warnings", { count: i }) : j("change.valid"),
		isValid: !0
	};
}
function dt({ draft: e, children: t }) {
	let { Icon: n, text: r, isValid: a, isIncomplete: o } = ut(e), s = i(!1), c = e.check.value?.outcome?.diff, l = e.applyProblem.value;
	return h("form", {
		onSubmit: (t) => {
			t.preventDefault(), o && (e.showsMissing.value = !0), a && !w.value && e.apply();
		},
		children: [
			t,
			h("p", {
				class: "verdict soft",
				role: "status",
				children: [h(n, { size: "small" }), r]
			}),
			h(f, { text: l ? D(l.details) : "" }),
			h("div", {
				class: "row wrap",
				children: [w.value ? c && a && h(et, {
					text: tt(c),
					label: j("change.diff")
				}) : h(_, {
					type: "submit",
					primary: !0,
					disabled: !a && !o,
					children: j("change.apply", { version: E.value + 1 })
				}), h(_, {
					disabled: e.applying.value !== "no",
					onClick: () => {
						s.value && e.discard(), s.value = !0;
					},
					onBlur: () => s.value = !1,
					children: j(s.value ? "change.discardAll" : "change.discard")
				})]
			})
		]
	});
}
function q({ note: e }) {
	return ne.value < 3 ? null : h("label", {
		class: "labelled",
		children: [h("span", {
			class: "soft small-text",
			children: j("change.note")
		}), h("input", {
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
	let e = i([]);
	return {
		cursors: e,
		cursor: e.value.at(-1)
	};
}
function Y({ pages: { cursors: e }, next: t }) {
	return !t && e.value.length === 0 ? null : h("div", {
		class: "row",
		children: [
			h(_, {
				small: !0,
				"aria-disabled": e.value.length === 0,
				onClick: () => e.value = e.value.slice(0, -1),
				children: j("list.previous")
			}),
			h("span", {
				class: "soft",
				role: "status",
				children: j("list.page", { page: e.value.length + 1 })
			}),
			h(_, {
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
function X({ kind: n, version: r, onClose: a }) {
	let o = i(r).peek(), c = `POST /v1/admin/config/${n}`, l = E.value, d = {
		header: { "If-Match": String(l) },
		timeoutMs: ae
	}, f = m(() => S(s(c, {
		...d,
		query: { dry_run: !0 },
		body: { version: o }
	})), String(l)), p = i(""), { busy: g, error: _, run: v } = e(D), y = f.data.value, b = async () => {
		let e = {
			...d.header,
			"Idempotency-Key": ee()
		}, n = {
			version: o,
			note: p.value.trim() || void 0
		}, r = await S(t(c, {
			...d,
			header: e,
			body: n
		}));
		oe(r.version), a(), ce({
			page: "versions",
			version: String(r.version)
		});
	};
	return h(x, {
		title: j(`restore.${n}`, { version: o }),
		action: w.value ? void 0 : j("change.apply", { version: l + 1 }),
		disabled: g.value || !y || y.errors.length > 0 || y.version === l,
		error: _.value,
		onSubmit: () => void v(b),
		onClose: a,
		children: [
			n === "rollback" && h("p", {
				class: "soft",
				children: j("restore.explain")
			}),
			h(L, {
				resource: f,
				children: (e) => h(u, { children: [
					e.version === l && !e.errors.length && h("p", { children: j("change.same", { version: l }) }),
					h(K, {
						changes: e.changes,
						count: e.change_count
					}),
					h(U, { diff: e.diff }),
					h(B, { outcome: e })
				] })
			}),
			w.value ? h(R, { children: j("readOnly") }) : h(q, { note: p })
		]
	});
}
// src/admin/change/Versions.tsx
var Z = (e) => s("GET /v1/admin/config/versions/{version}", {
	path: { version: e },
	timeoutMs: ae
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
	let e = J(), { cursor: t } = e, n = m(() => s("GET /v1/admin/config/versions", { query: { cursor: t } }), t ?? "", E.value);
	return h(z, {
		title: j("page.versions"),
		children: [h(L, {
			resource: n,
			children: ({ versions: e }) => h("table", {
				class: "admin-table",
				children: [h("thead", { children: h("tr", { children: [
					"version",
					"time",
					"author",
					"source",
					"note"
				].map((e) => h("th", { children: j(`versions.${e}`) }, e)) }) }), h("tbody", { children: e.map(({ version: e, time: t, author: n, source: r, note: i }) => h("tr", { children: [
					h("td", { children: [
						h(I, {
							to: {
								page: "versions",
								version: String(e)
							},
							children: j("versions.number", { version: e })
						}),
						" ",
						e === E.value && h("span", {
							class: "chip",
							children: j("versions.active")
						})
					] }),
					h("td", { children: t && te(t) }),
					h("td", { children: $(n) }),
					h("td", { children: Q(r) }),
					h("td", {
						dir: "auto",
						children: i
					})
				] }, e)) })]
			})
		}), h(Y, {
			pages: e,
			next: n.data.value?.cursor
		})]
	});
}
function nn({ version: e }) {
	let t = m(() => Z(e), String(e)), n = i(!1), a = e === E.value, o = a ? e - 1 : e, s = t.data.value && o > 0 && h(_, {
		small: !0,
		icon: r,
		onClick: () => n.value = !0,
		children: j("restore.rollback", { version: o })
	});
	return h(z, {
		title: j("versions.number", { version: e }),
		parent: h(I, {
			to: { page: "versions" },
			children: j("page.versions")
		}),
		actions: s,
		children: [h(L, {
			resource: t,
			children: (e) => h(u, { children: [
				h("p", {
					class: "soft",
					children: [
						a && j("versions.active"),
						e.time && g(e.time),
						$(e.author),
						Q(e.source)
					].filter(Boolean).join(" · ")
				}),
				e.note && h("p", {
					dir: "auto",
					children: e.note
				}),
				h(rn, { detail: e }),
				h(K, {
					changes: e.changes,
					count: e.change_count
				}),
				h(U, { diff: e.diff })
			] })
		}), n.value && h(X, {
			kind: "rollback",
			version: o,
			onClose: () => n.value = !1
		})]
	});
}
function rn({ detail: { version: e, overwritten: t } }) {
	let n = i(!1);
	return t?.changes.length ? h(R, {
		kind: "warning",
		children: [h("div", {
			class: "admin-rows",
			children: [
				h("p", { children: j("restore.overwritten", {
					version: e,
					versions: t.versions.map((e) => e.version).join(", "),
					count: t.versions.length
				}) }),
				h(K, {
					changes: t.changes,
					count: t.change_count
				}),
				h(_, {
					small: !0,
					onClick: () => n.value = !0,
					children: j("restore.reapply")
				})
			]
		}), n.value && h(X, {
			kind: "reapply",
			version: e,
			onClose: () => n.value = !1
		})]
	}) : null;
}
export { Z as a, st as c, $ as i, it as l, nn as n, Y as o, tn as r, J as s, rn as t, K as u };
