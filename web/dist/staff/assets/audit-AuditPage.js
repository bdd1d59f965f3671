import { At as e, C as t, Dn as n, En as r, F as i, Kn as a, P as o, S as s, Xt as c, i as l, jn as u, kn as d, qt as f, r as p, sn as m, tn as h, x as g } from "./shared.js";
import { n as _, r as v, t as y } from "./Sheet.js";
import { t as b } from "./Link.js";
import { t as x } from "./saveFile.js";
// src/admin/audit/i18n.ts
var S = n({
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
}, { de: () => r(() => import("./audit-de.js"), [], import.meta.url) }), C = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function w({ entries: t }) {
	let n = new Intl.DateTimeFormat(d.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return e("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": S("entries"),
		children: e("table", {
			class: "admin-table",
			children: [e("thead", { children: e("tr", { children: C.map((t) => e("th", {
				scope: "col",
				children: S(t)
			}, t)) }) }), e("tbody", { children: t.map((t, r) => e("tr", { children: [
				e("td", { children: e("time", {
					dateTime: t.at,
					children: n.format(new Date(t.at))
				}) }),
				e("td", { children: e(T, {
					entry: t,
					by: "actor"
				}) }),
				e("td", { children: e(T, {
					entry: t,
					by: "action"
				}) }),
				e("td", {
					class: "audit-object",
					children: [e(T, {
						entry: t,
						by: "object"
					}), t.detail && e("p", {
						class: "soft small-text",
						children: e("bdi", { children: t.detail })
					})]
				}),
				e("td", { children: e(E, { entry: t }) }),
				e("td", {
					class: "soft small-text",
					title: t.request_id,
					children: [t.address, t.node].filter(Boolean).join(" · ")
				})
			] }, r)) })]
		})
	});
}
function T({ entry: t, by: n }) {
	let r = t[n];
	return r ? e(b, {
		to: {
			...l.value,
			[n]: r
		},
		children: e("bdi", { children: r })
	}) : null;
}
function E({ entry: { action: t, outcome: n, count: r } }) {
	return t === "gap" ? e("span", {
		class: "audit-outcome unknown",
		children: S("lost", { number: r })
	}) : e("span", {
		class: `audit-outcome ${n}`,
		children: [S(`outcome.${n}`), r > 1 && ` × ${r}`]
	});
}
// src/admin/audit/requests.ts
var D = [
	"from",
	"to",
	"actor",
	"action",
	"object"
], O = 100, k = 20;
function A(e, t) {
	let n = new Date(`${e}T00:00`);
	return n.setDate(n.getDate() + t), Number.isNaN(n.getTime()) ? e : n.toISOString();
}
async function j(e, t) {
	let n = {
		entries: [],
		cursor: t ?? null
	};
	for (let t = 0; t < k; t += 1) {
		let t = {
			limit: O - n.entries.length,
			...n.cursor && { cursor: n.cursor }
		}, r = await f("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...r.entries), n.cursor = r.cursor, !r.cursor || n.entries.length >= O) break;
	}
	return n;
}
async function M(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, m), r = () => Promise.reject(new h(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${c.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new h(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function N(e) {
	return e.code === "level_too_low" ? S("level") : e.code === "malformed_query" && e.detail || t(e);
}
// src/admin/audit/AuditPage.tsx
function P() {
	let t = function(e) {
		let t = Object.fromEntries(D.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= A(t.from, 0), t.to &&= A(t.to, 1), t;
	}(l.value), n = JSON.stringify(t), r = u(0), i = g(N), a = () => i.run(async () => x(await M(t), "audit.csv"));
	return e(y, {
		title: v("page.audit"),
		class: "audit",
		actions: e(o, {
			disabled: i.busy.value,
			onClick: () => void a(),
			children: S("export")
		}),
		children: [
			e(F, {
				isFiltered: Object.keys(t).length > 0,
				onSearch: () => r.value += 1
			}),
			i.error.value && e(_, {
				kind: "error",
				children: i.error.value
			}),
			e(I, { query: t }, `${r.value}${n}`)
		]
	});
}
function F({ isFiltered: t, onSearch: n }) {
	let r = u(!1), s = (e) => {
		let t = Object.fromEntries(D.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: i, to: a } = t;
		r.value = !!i && !!a && a < i, r.value || (p(t, { step: !0 }), n());
	}, c = (e) => {
		let t = l.value[e] ?? "";
		return {
			name: e,
			key: `${e}=${t}`,
			defaultValue: t,
			autocomplete: "off",
			spellcheck: !1
		};
	};
	return e(a, { children: [e("form", {
		class: "admin-toolbar",
		"aria-label": S("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), s(new FormData(e.currentTarget));
		},
		children: [
			e(i, {
				label: S("filter.from"),
				type: "date",
				min: "1970-01-02",
				...c("from")
			}),
			e(i, {
				label: S("filter.to"),
				type: "date",
				min: "1970-01-02",
				...c("to")
			}),
			e(i, {
				label: S("actor"),
				...c("actor")
			}),
			e(i, {
				label: S("action"),
				...c("action")
			}),
			e(i, {
				label: S("object"),
				hint: S("object.hint"),
				...c("object")
			}),
			e(o, {
				type: "submit",
				primary: !0,
				children: S("filter.go")
			}),
			t && e(b, {
				class: "button",
				to: { page: "audit" },
				children: S("filter.clear")
			})
		]
	}), r.value && e(_, {
		kind: "error",
		children: S("filter.order")
	})] });
}
function I({ query: t }) {
	let n = s(() => j(t), ""), r = u([]), i = g(N), c = n.data.value ? [n.data.value, ...r.value] : [], l = c.flatMap((e) => e.entries), d = c.at(-1)?.cursor, f = (e) => i.run(async () => r.value = [...r.value, await j(t, e)]);
	if (n.problem.value) return e(_, {
		kind: "error",
		children: N(n.problem.value.details)
	});
	let p = S(c.length === 0 ? "loading" : d ? "noneYet" : "none");
	return e(a, { children: [
		l.length > 0 && e(w, { entries: l }),
		i.error.value && e(_, {
			kind: "error",
			children: i.error.value
		}),
		e("div", {
			class: "row audit-end",
			children: [d && e(o, {
				onClick: () => void f(d),
				children: S("more")
			}), e("p", {
				class: "soft",
				role: "status",
				children: i.busy.value ? S("loading") : l.length > 0 ? S("shown", { number: l.length }) : p
			})]
		})
	] });
}
export { P as default };
