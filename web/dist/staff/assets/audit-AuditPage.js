import { $n as e, B as t, C as n, In as r, It as i, Jn as a, Nn as o, Pn as s, Rn as c, S as l, Yn as u, cn as d, en as f, i as p, pn as m, r as h, rn as g, w as _, z as v } from "./shared.js";
import { n as y, r as b, t as x } from "./Sheet.js";
import { t as S } from "./Link.js";
import { t as C } from "./saveFile.js";
// src/admin/audit/i18n.ts
var w = s({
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
}, { de: () => o(() => import("./audit-de.js"), [], import.meta.url) }), T = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function E({ entries: e }) {
	let t = new Intl.DateTimeFormat(r.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return i("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": w("entries"),
		children: i("table", {
			class: "admin-table",
			children: [i("thead", { children: i("tr", { children: T.map((e) => i("th", {
				scope: "col",
				children: w(e)
			}, e)) }) }), i("tbody", { children: e.map((e, n) => i("tr", { children: [
				i("td", { children: i("time", {
					dateTime: e.at,
					children: t.format(new Date(e.at))
				}) }),
				i("td", { children: i(D, {
					entry: e,
					by: "actor"
				}) }),
				i("td", { children: i(D, {
					entry: e,
					by: "action"
				}) }),
				i("td", {
					class: "audit-object",
					children: [i(D, {
						entry: e,
						by: "object"
					}), e.detail && i("p", {
						class: "soft small-text",
						children: i("bdi", { children: e.detail })
					})]
				}),
				i("td", { children: i(O, { entry: e }) }),
				i("td", {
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
	return n ? i(S, {
		to: {
			...p.value,
			[t]: n
		},
		children: i("bdi", { children: n })
	}) : null;
}
function O({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? i("span", {
		class: "audit-outcome unknown",
		children: w("lost", { number: n })
	}) : i("span", {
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
		}, r = await f("GET /v1/admin/audit", { query: {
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
	})}`, m), r = () => Promise.reject(new d(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${g.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new d(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function F(e) {
	return e.code === "level_too_low" ? w("level") : e.code === "malformed_query" && e.detail || _(e);
}
// src/admin/audit/AuditPage.tsx
function I() {
	let e = function(e) {
		let t = Object.fromEntries(k.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= M(t.from, 0), t.to &&= M(t.to, 1), t;
	}(p.value), t = JSON.stringify(e), n = c(0), r = l(F), a = () => r.run(async () => C(await P(e), "audit.csv"));
	return i(x, {
		title: b("page.audit"),
		class: "audit",
		actions: i(v, {
			disabled: r.busy.value,
			onClick: () => void a(),
			children: w("export")
		}),
		children: [
			i(L, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			r.error.value && i(y, {
				kind: "error",
				children: r.error.value
			}),
			i(R, { query: e }, `${n.value}${t}`)
		]
	});
}
function L({ isFiltered: n, onSearch: r }) {
	let o = c(!1), s = (e) => {
		let t = Object.fromEntries(k.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: n, to: i } = t;
		o.value = !!n && !!i && i < n, o.value || (h(t, { step: !0 }), r());
	}, l = (e) => ({
		name: e,
		defaultValue: p.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), d = a(null);
	return u(() => d.current?.reset(), [p.value]), i(e, { children: [i("form", {
		ref: d,
		class: "admin-toolbar",
		"aria-label": w("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), s(new FormData(e.currentTarget));
		},
		children: [
			i(t, {
				label: w("filter.from"),
				type: "date",
				min: "1970-01-02",
				...l("from")
			}),
			i(t, {
				label: w("filter.to"),
				type: "date",
				min: "1970-01-02",
				...l("to")
			}),
			i(t, {
				label: w("actor"),
				...l("actor")
			}),
			i(t, {
				label: w("action"),
				...l("action")
			}),
			i(t, {
				label: w("object"),
				hint: w("object.hint"),
				...l("object")
			}),
			i(v, {
				type: "submit",
				primary: !0,
				children: w("filter.go")
			}),
			n && i(S, {
				class: "button",
				to: { page: "audit" },
				children: w("filter.clear")
			})
		]
	}), o.value && i(y, {
		kind: "error",
		children: w("filter.order")
	})] });
}
function R({ query: t }) {
	let r = n(() => N(t), ""), a = c([]), o = l(F), s = r.data.value ? [r.data.value, ...a.value] : [], u = s.flatMap((e) => e.entries), d = s.at(-1)?.cursor, f = (e) => o.run(async () => a.value = [...a.value, await N(t, e)]);
	if (r.problem.value) return i(y, {
		kind: "error",
		children: F(r.problem.value.details)
	});
	let p = w(s.length === 0 ? "loading" : d ? "noneYet" : "none");
	return i(e, { children: [
		u.length > 0 && i(E, { entries: u }),
		o.error.value && i(y, {
			kind: "error",
			children: o.error.value
		}),
		i("div", {
			class: "row audit-end",
			children: [d && i(v, {
				onClick: () => void f(d),
				children: w("more")
			}), i("p", {
				class: "soft",
				role: "status",
				children: o.busy.value ? w("loading") : u.length > 0 ? w("shown", { number: u.length }) : p
			})]
		})
	] });
}
export { I as default };
