import { An as e, C as t, Dn as n, F as r, Hn as i, Jt as a, Mn as o, On as s, P as c, S as l, Un as u, Zt as d, i as f, jt as p, nn as m, qn as h, r as g, sn as _, x as v } from "./shared.js";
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
}, { de: () => n(() => import("./audit-de.js"), [], import.meta.url) }), T = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function E({ entries: t }) {
	let n = new Intl.DateTimeFormat(e.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return p("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": w("entries"),
		children: p("table", {
			class: "admin-table",
			children: [p("thead", { children: p("tr", { children: T.map((e) => p("th", {
				scope: "col",
				children: w(e)
			}, e)) }) }), p("tbody", { children: t.map((e, t) => p("tr", { children: [
				p("td", { children: p("time", {
					dateTime: e.at,
					children: n.format(new Date(e.at))
				}) }),
				p("td", { children: p(D, {
					entry: e,
					by: "actor"
				}) }),
				p("td", { children: p(D, {
					entry: e,
					by: "action"
				}) }),
				p("td", {
					class: "audit-object",
					children: [p(D, {
						entry: e,
						by: "object"
					}), e.detail && p("p", {
						class: "soft small-text",
						children: p("bdi", { children: e.detail })
					})]
				}),
				p("td", { children: p(O, { entry: e }) }),
				p("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, t)) })]
		})
	});
}
function D({ entry: e, by: t }) {
	let n = e[t];
	return n ? p(S, {
		to: {
			...f.value,
			[t]: n
		},
		children: p("bdi", { children: n })
	}) : null;
}
function O({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? p("span", {
		class: "audit-outcome unknown",
		children: w("lost", { number: n })
	}) : p("span", {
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
		}, r = await a("GET /v1/admin/audit", { query: {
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
	})}`, _), r = () => Promise.reject(new m(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${d.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new m(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function F(e) {
	return e.code === "level_too_low" ? w("level") : e.code === "malformed_query" && e.detail || t(e);
}
// src/admin/audit/AuditPage.tsx
function I() {
	let e = function(e) {
		let t = Object.fromEntries(k.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= M(t.from, 0), t.to &&= M(t.to, 1), t;
	}(f.value), t = JSON.stringify(e), n = o(0), r = v(F), i = () => r.run(async () => C(await P(e), "audit.csv"));
	return p(x, {
		title: b("page.audit"),
		class: "audit",
		actions: p(c, {
			disabled: r.busy.value,
			onClick: () => void i(),
			children: w("export")
		}),
		children: [
			p(L, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			r.error.value && p(y, {
				kind: "error",
				children: r.error.value
			}),
			p(R, { query: e }, `${n.value}${t}`)
		]
	});
}
function L({ isFiltered: e, onSearch: t }) {
	let n = o(!1), a = (e) => {
		let r = Object.fromEntries(k.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: i, to: a } = r;
		n.value = !!i && !!a && a < i, n.value || (g(r, { step: !0 }), t());
	}, s = (e) => ({
		name: e,
		defaultValue: f.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), l = i(null);
	return u(() => l.current?.reset(), [f.value]), p(h, { children: [p("form", {
		ref: l,
		class: "admin-toolbar",
		"aria-label": w("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), a(new FormData(e.currentTarget));
		},
		children: [
			p(r, {
				label: w("filter.from"),
				type: "date",
				min: "1970-01-02",
				...s("from")
			}),
			p(r, {
				label: w("filter.to"),
				type: "date",
				min: "1970-01-02",
				...s("to")
			}),
			p(r, {
				label: w("actor"),
				...s("actor")
			}),
			p(r, {
				label: w("action"),
				...s("action")
			}),
			p(r, {
				label: w("object"),
				hint: w("object.hint"),
				...s("object")
			}),
			p(c, {
				type: "submit",
				primary: !0,
				children: w("filter.go")
			}),
			e && p(S, {
				class: "button",
				to: { page: "audit" },
				children: w("filter.clear")
			})
		]
	}), n.value && p(y, {
		kind: "error",
		children: w("filter.order")
	})] });
}
function R({ query: e }) {
	let t = l(() => N(e), ""), n = o([]), r = v(F), i = t.data.value ? [t.data.value, ...n.value] : [], a = i.flatMap((e) => e.entries), s = i.at(-1)?.cursor, u = (t) => r.run(async () => n.value = [...n.value, await N(e, t)]);
	if (t.problem.value) return p(y, {
		kind: "error",
		children: F(t.problem.value.details)
	});
	let d = w(i.length === 0 ? "loading" : s ? "noneYet" : "none");
	return p(h, { children: [
		a.length > 0 && p(E, { entries: a }),
		r.error.value && p(y, {
			kind: "error",
			children: r.error.value
		}),
		p("div", {
			class: "row audit-end",
			children: [s && p(c, {
				onClick: () => void u(s),
				children: w("more")
			}), p("p", {
				class: "soft",
				role: "status",
				children: r.busy.value ? w("loading") : a.length > 0 ? w("shown", { number: a.length }) : d
			})]
		})
	] });
}
export { I as default };
