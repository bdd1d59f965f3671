import { B as e, C as t, Fn as n, It as r, Ln as i, Pn as a, S as o, Xn as s, Yn as c, er as l, i as u, in as d, ln as f, mn as p, r as m, tn as h, w as g, z as _, zn as v } from "./shared.js";
import { n as y, r as b, t as x } from "./Sheet.js";
import { t as S } from "./Link.js";
import { t as C } from "./saveFile.js";
// src/admin/audit/i18n.ts
var w = n({
	"filter.label": "Filters",
	"filter.from": "From",
	"filter.to": "Until",
	"filter.go": "Search",
	"filter.clear": "Clear filters",
	"filter.order": "The last day must not be before the first.",
	time: "Time",
	actor: "Who",
	action: "Action",
	object: "Object",
	"object.hint": "ID or name",
	outcome: "Outcome",
	origin: "Origin",
	"outcome.requested": "Requested",
	"outcome.done": "Done",
	"outcome.rejected": "Rejected",
	"outcome.unknown": "Unknown",
	entries: "Audit entries",
	lost: "Entries lost: {number}",
	loading: "Loading…",
	none: "No entry matches.",
	noneYet: "No entry matches so far. Older entries have not been searched yet.",
	shown: "Entries shown: {number}",
	more: "Show older entries",
	export: "Export CSV",
	level: "The audit log needs storage level 3. Add a [privacy] section to the configuration."
}, { de: () => a(() => import("./audit-de.js"), [], import.meta.url) }), T = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function E({ entries: e }) {
	let t = new Intl.DateTimeFormat(i.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return r("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": w("entries"),
		children: r("table", {
			class: "admin-table",
			children: [r("thead", { children: r("tr", { children: T.map((e) => r("th", {
				scope: "col",
				children: w(e)
			}, e)) }) }), r("tbody", { children: e.map((e, n) => r("tr", { children: [
				r("td", { children: r("time", {
					dateTime: e.at,
					children: t.format(new Date(e.at))
				}) }),
				r("td", { children: r(D, {
					entry: e,
					by: "actor"
				}) }),
				r("td", { children: r(D, {
					entry: e,
					by: "action"
				}) }),
				r("td", {
					class: "audit-object",
					children: [r(D, {
						entry: e,
						by: "object"
					}), e.detail && r("p", {
						class: "soft small-text",
						children: r("bdi", { children: e.detail })
					})]
				}),
				r("td", { children: r(O, { entry: e }) }),
				r("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, n)) })]
		})
	});
}
function D({ entry: e, by: t }) {
	let n = e[t];
	return n ? r(S, {
		to: {
			...u.value,
			[t]: n
		},
		children: r("bdi", { children: n })
	}) : null;
}
function O({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? r("span", {
		class: "audit-outcome unknown",
		children: w("lost", { number: n })
	}) : r("span", {
		class: `audit-outcome ${t}`,
		children: [w(`outcome.${t}`), n > 1 && ` × ${n}`]
	});
}
// src/admin/audit/requests.ts
var k = [
	"from",
	"to",
	"actor",
	"action",
	"object"
], A = 100, j = 20;
function M(e, t) {
	let n = new Date(`${e}T00:00`);
	return n.setDate(n.getDate() + t), Number.isNaN(n.getTime()) ? e : n.toISOString();
}
async function N(e, t) {
	let n = {
		entries: [],
		cursor: t ?? null
	};
	for (let t = 0; t < j; t += 1) {
		let t = {
			limit: A - n.entries.length,
			...n.cursor && { cursor: n.cursor }
		}, r = await h("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...r.entries), n.cursor = r.cursor, !r.cursor || n.entries.length >= A) break;
	}
	return n;
}
async function P(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, p), r = () => Promise.reject(new f(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${d.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new f(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function F(e) {
	return e.code === "level_too_low" ? w("level") : e.code === "malformed_query" && e.detail || g(e);
}
// src/admin/audit/AuditPage.tsx
function I() {
	let e = function(e) {
		let t = Object.fromEntries(k.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= M(t.from, 0), t.to &&= M(t.to, 1), t;
	}(u.value), t = JSON.stringify(e), n = v(0), i = o(F), a = () => i.run(async () => C(await P(e), "audit.csv"));
	return r(x, {
		title: b("page.audit"),
		class: "audit",
		actions: r(_, {
			disabled: i.busy.value,
			onClick: () => void a(),
			children: w("export")
		}),
		children: [
			r(L, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			i.error.value && r(y, {
				kind: "error",
				children: i.error.value
			}),
			r(R, { query: e }, `${n.value}${t}`)
		]
	});
}
function L({ isFiltered: t, onSearch: n }) {
	let i = v(!1), a = (e) => {
		let t = Object.fromEntries(k.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: r, to: a } = t;
		i.value = !!r && !!a && a < r, i.value || (m(t, { step: !0 }), n());
	}, o = (e) => ({
		name: e,
		defaultValue: u.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), d = c(null);
	return s(() => d.current?.reset(), [u.value]), r(l, { children: [r("form", {
		ref: d,
		class: "admin-toolbar",
		"aria-label": w("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), a(new FormData(e.currentTarget));
		},
		children: [
			r(e, {
				label: w("filter.from"),
				type: "date",
				min: "1970-01-02",
				...o("from")
			}),
			r(e, {
				label: w("filter.to"),
				type: "date",
				min: "1970-01-02",
				...o("to")
			}),
			r(e, {
				label: w("actor"),
				...o("actor")
			}),
			r(e, {
				label: w("action"),
				...o("action")
			}),
			r(e, {
				label: w("object"),
				hint: w("object.hint"),
				...o("object")
			}),
			r(_, {
				type: "submit",
				primary: !0,
				children: w("filter.go")
			}),
			t && r(S, {
				class: "button",
				to: { page: "audit" },
				children: w("filter.clear")
			})
		]
	}), i.value && r(y, {
		kind: "error",
		children: w("filter.order")
	})] });
}
function R({ query: e }) {
	let n = t(() => N(e), ""), i = v([]), a = o(F), s = n.data.value ? [n.data.value, ...i.value] : [], c = s.flatMap((e) => e.entries), u = s.at(-1)?.cursor, d = (t) => a.run(async () => i.value = [...i.value, await N(e, t)]);
	if (n.problem.value) return r(y, {
		kind: "error",
		children: F(n.problem.value.details)
	});
	let f = w(s.length === 0 ? "loading" : u ? "noneYet" : "none");
	return r(l, { children: [
		c.length > 0 && r(E, { entries: c }),
		a.error.value && r(y, {
			kind: "error",
			children: a.error.value
		}),
		r("div", {
			class: "row audit-end",
			children: [u && r(_, {
				onClick: () => void d(u),
				children: w("more")
			}), r("p", {
				class: "soft",
				role: "status",
				children: a.busy.value ? w("loading") : c.length > 0 ? w("shown", { number: c.length }) : f
			})]
		})
	] });
}
export { I as default };
