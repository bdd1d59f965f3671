import { C as e, F as t, Jn as n, Jt as r, Nn as i, On as a, P as o, S as s, Zt as c, cn as l, i as u, jn as d, jt as f, kn as p, nn as m, r as h, x as g } from "./shared.js";
import { n as _, r as v, t as y } from "./Sheet.js";
import { t as b } from "./Link.js";
import { t as x } from "./saveFile.js";
// src/admin/audit/i18n.ts
var S = p({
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
}, { de: () => a(() => import("./audit-de.js"), [], import.meta.url) }), C = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function w({ entries: e }) {
	let t = new Intl.DateTimeFormat(d.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return f("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": S("entries"),
		children: f("table", {
			class: "admin-table",
			children: [f("thead", { children: f("tr", { children: C.map((e) => f("th", {
				scope: "col",
				children: S(e)
			}, e)) }) }), f("tbody", { children: e.map((e, n) => f("tr", { children: [
				f("td", { children: f("time", {
					dateTime: e.at,
					children: t.format(new Date(e.at))
				}) }),
				f("td", { children: f(T, {
					entry: e,
					by: "actor"
				}) }),
				f("td", { children: f(T, {
					entry: e,
					by: "action"
				}) }),
				f("td", {
					class: "audit-object",
					children: [f(T, {
						entry: e,
						by: "object"
					}), e.detail && f("p", {
						class: "soft small-text",
						children: f("bdi", { children: e.detail })
					})]
				}),
				f("td", { children: f(E, { entry: e }) }),
				f("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, n)) })]
		})
	});
}
function T({ entry: e, by: t }) {
	let n = e[t];
	return n ? f(b, {
		to: {
			...u.value,
			[t]: n
		},
		children: f("bdi", { children: n })
	}) : null;
}
function E({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? f("span", {
		class: "audit-outcome unknown",
		children: S("lost", { number: n })
	}) : f("span", {
		class: `audit-outcome ${t}`,
		children: [S(`outcome.${t}`), n > 1 && ` × ${n}`]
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
		}, i = await r("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...i.entries), n.cursor = i.cursor, !i.cursor || n.entries.length >= O) break;
	}
	return n;
}
async function M(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, l), r = () => Promise.reject(new m(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${c.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new m(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function N(t) {
	return t.code === "level_too_low" ? S("level") : t.code === "malformed_query" && t.detail || e(t);
}
// src/admin/audit/AuditPage.tsx
function P() {
	let e = function(e) {
		let t = Object.fromEntries(D.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= A(t.from, 0), t.to &&= A(t.to, 1), t;
	}(u.value), t = JSON.stringify(e), n = i(0), r = g(N), a = () => r.run(async () => x(await M(e), "audit.csv"));
	return f(y, {
		title: v("page.audit"),
		class: "audit",
		actions: f(o, {
			disabled: r.busy.value,
			onClick: () => void a(),
			children: S("export")
		}),
		children: [
			f(F, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			r.error.value && f(_, {
				kind: "error",
				children: r.error.value
			}),
			f(I, { query: e }, `${n.value}${t}`)
		]
	});
}
function F({ isFiltered: e, onSearch: r }) {
	let a = i(!1), s = (e) => {
		let t = Object.fromEntries(D.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: n, to: i } = t;
		a.value = !!n && !!i && i < n, a.value || (h(t, { step: !0 }), r());
	}, c = (e) => {
		let t = u.value[e] ?? "";
		return {
			name: e,
			key: `${e}=${t}`,
			defaultValue: t,
			autocomplete: "off",
			spellcheck: !1
		};
	};
	return f(n, { children: [f("form", {
		class: "admin-toolbar",
		"aria-label": S("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), s(new FormData(e.currentTarget));
		},
		children: [
			f(t, {
				label: S("filter.from"),
				type: "date",
				min: "1970-01-02",
				...c("from")
			}),
			f(t, {
				label: S("filter.to"),
				type: "date",
				min: "1970-01-02",
				...c("to")
			}),
			f(t, {
				label: S("actor"),
				...c("actor")
			}),
			f(t, {
				label: S("action"),
				...c("action")
			}),
			f(t, {
				label: S("object"),
				hint: S("object.hint"),
				...c("object")
			}),
			f(o, {
				type: "submit",
				primary: !0,
				children: S("filter.go")
			}),
			e && f(b, {
				class: "button",
				to: { page: "audit" },
				children: S("filter.clear")
			})
		]
	}), a.value && f(_, {
		kind: "error",
		children: S("filter.order")
	})] });
}
function I({ query: e }) {
	let t = s(() => j(e), ""), r = i([]), a = g(N), c = t.data.value ? [t.data.value, ...r.value] : [], l = c.flatMap((e) => e.entries), u = c.at(-1)?.cursor, d = (t) => a.run(async () => r.value = [...r.value, await j(e, t)]);
	if (t.problem.value) return f(_, {
		kind: "error",
		children: N(t.problem.value.details)
	});
	let p = S(c.length === 0 ? "loading" : u ? "noneYet" : "none");
	return f(n, { children: [
		l.length > 0 && f(w, { entries: l }),
		a.error.value && f(_, {
			kind: "error",
			children: a.error.value
		}),
		f("div", {
			class: "row audit-end",
			children: [u && f(o, {
				onClick: () => void d(u),
				children: S("more")
			}), f("p", {
				class: "soft",
				role: "status",
				children: a.busy.value ? S("loading") : l.length > 0 ? S("shown", { number: l.length }) : p
			})]
		})
	] });
}
export { P as default };
