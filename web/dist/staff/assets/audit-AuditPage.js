import { C as e, F as t, Jn as n, Jt as r, Nn as i, On as a, P as o, S as s, Un as c, Wn as l, Zt as u, cn as d, i as f, jn as p, jt as m, kn as h, nn as g, r as _, x as v } from "./shared.js";
import { n as y, r as b, t as x } from "./Sheet.js";
import { t as S } from "./Link.js";
import { t as C } from "./saveFile.js";
// src/admin/audit/i18n.ts
var w = h({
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
	let t = new Intl.DateTimeFormat(p.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return m("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": w("entries"),
		children: m("table", {
			class: "admin-table",
			children: [m("thead", { children: m("tr", { children: T.map((e) => m("th", {
				scope: "col",
				children: w(e)
			}, e)) }) }), m("tbody", { children: e.map((e, n) => m("tr", { children: [
				m("td", { children: m("time", {
					dateTime: e.at,
					children: t.format(new Date(e.at))
				}) }),
				m("td", { children: m(D, {
					entry: e,
					by: "actor"
				}) }),
				m("td", { children: m(D, {
					entry: e,
					by: "action"
				}) }),
				m("td", {
					class: "audit-object",
					children: [m(D, {
						entry: e,
						by: "object"
					}), e.detail && m("p", {
						class: "soft small-text",
						children: m("bdi", { children: e.detail })
					})]
				}),
				m("td", { children: m(O, { entry: e }) }),
				m("td", {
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
	return n ? m(S, {
		to: {
			...f.value,
			[t]: n
		},
		children: m("bdi", { children: n })
	}) : null;
}
function O({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? m("span", {
		class: "audit-outcome unknown",
		children: w("lost", { number: n })
	}) : m("span", {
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
		}, i = await r("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...i.entries), n.cursor = i.cursor, !i.cursor || n.entries.length >= A) break;
	}
	return n;
}
async function P(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, d), r = () => Promise.reject(new g(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${u.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new g(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function F(t) {
	return t.code === "level_too_low" ? w("level") : t.code === "malformed_query" && t.detail || e(t);
}
// src/admin/audit/AuditPage.tsx
function I() {
	let e = function(e) {
		let t = Object.fromEntries(k.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= M(t.from, 0), t.to &&= M(t.to, 1), t;
	}(f.value), t = JSON.stringify(e), n = i(0), r = v(F), a = () => r.run(async () => C(await P(e), "audit.csv"));
	return m(x, {
		title: b("page.audit"),
		class: "audit",
		actions: m(o, {
			disabled: r.busy.value,
			onClick: () => void a(),
			children: w("export")
		}),
		children: [
			m(L, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			r.error.value && m(y, {
				kind: "error",
				children: r.error.value
			}),
			m(R, { query: e }, `${n.value}${t}`)
		]
	});
}
function L({ isFiltered: e, onSearch: r }) {
	let a = i(!1), s = (e) => {
		let t = Object.fromEntries(k.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: n, to: i } = t;
		a.value = !!n && !!i && i < n, a.value || (_(t, { step: !0 }), r());
	}, u = (e) => ({
		name: e,
		defaultValue: f.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), d = c(null);
	return l(() => d.current?.reset(), [f.value]), m(n, { children: [m("form", {
		ref: d,
		class: "admin-toolbar",
		"aria-label": w("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), s(new FormData(e.currentTarget));
		},
		children: [
			m(t, {
				label: w("filter.from"),
				type: "date",
				min: "1970-01-02",
				...u("from")
			}),
			m(t, {
				label: w("filter.to"),
				type: "date",
				min: "1970-01-02",
				...u("to")
			}),
			m(t, {
				label: w("actor"),
				...u("actor")
			}),
			m(t, {
				label: w("action"),
				...u("action")
			}),
			m(t, {
				label: w("object"),
				hint: w("object.hint"),
				...u("object")
			}),
			m(o, {
				type: "submit",
				primary: !0,
				children: w("filter.go")
			}),
			e && m(S, {
				class: "button",
				to: { page: "audit" },
				children: w("filter.clear")
			})
		]
	}), a.value && m(y, {
		kind: "error",
		children: w("filter.order")
	})] });
}
function R({ query: e }) {
	let t = s(() => N(e), ""), r = i([]), a = v(F), c = t.data.value ? [t.data.value, ...r.value] : [], l = c.flatMap((e) => e.entries), u = c.at(-1)?.cursor, d = (t) => a.run(async () => r.value = [...r.value, await N(e, t)]);
	if (t.problem.value) return m(y, {
		kind: "error",
		children: F(t.problem.value.details)
	});
	let f = w(c.length === 0 ? "loading" : u ? "noneYet" : "none");
	return m(n, { children: [
		l.length > 0 && m(E, { entries: l }),
		a.error.value && m(y, {
			kind: "error",
			children: a.error.value
		}),
		m("div", {
			class: "row audit-end",
			children: [u && m(o, {
				onClick: () => void d(u),
				children: w("more")
			}), m("p", {
				class: "soft",
				role: "status",
				children: a.busy.value ? w("loading") : l.length > 0 ? w("shown", { number: l.length }) : f
			})]
		})
	] });
}
export { I as default };
