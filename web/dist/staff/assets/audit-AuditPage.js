import { An as e, F as t, Fn as n, N as r, P as i, Q as a, Rn as o, Sn as s, Sr as c, Z as l, Zt as u, _r as d, ar as f, f as p, gn as m, nr as h, p as g, rr as _, s as v, sr as y, vr as b } from "./shared.js";
import { b as x, q as S } from "./center.js";
import { t as C } from "./Link.js";
import { t as w } from "./Notice.js";
import { t as T } from "./Sheet.js";
import { i as E } from "./Versions.js";
// src/admin/audit/i18n.ts
var D = _({
	"filter.label": "Filters",
	"filter.from": "From",
	"filter.to": "Until",
	"filter.go": "Search",
	"filter.clear": "Clear filters",
	"filter.order": "The last day must not be before the first.",
	time: "Time",
	actor: "Who",
	action: "Action",
	"action.all": "All actions",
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
	level: "The audit log needs storage level 3. Raise it under Settings › Storage."
}, { de: () => h(() => import("./audit-de.js"), [], import.meta.url) }), O = {
	sign_in: "Signed in",
	sign_out: "Signed out",
	config_change: "Changed the configuration",
	responses_change: "Changed the standard responses",
	response_file_add: "Added a file for responses",
	response_import: "Imported standard responses",
	account_link: "Requested an invitation or reset link",
	second_factor_change: "Changed two-step verification",
	password_change: "Changed their password",
	identity_change: "Changed a single sign-on link",
	agent_sign_out: "Signed an agent out everywhere",
	agent_state: "Changed an agent's availability",
	customer_block: "Blocked a customer",
	customer_unblock: "Unblocked a customer",
	follow_up_reply: "Replied to a follow-up",
	follow_up_dismiss: "Dismissed a follow-up",
	record_export: "Exported a list of conversations",
	statistics_export: "Exported report data",
	statistics_rebuild: "Rebuilt the reports",
	audit_export: "Exported the audit log",
	access_export: "Exported a person's data",
	records_export: "Exported an archive",
	records_import: "Imported an archive",
	records_compare: "Compared an archive",
	hold_place: "Placed a legal hold",
	hold_release: "Released a legal hold",
	message_redact: "Redacted a message",
	erasure_preview: "Previewed an erasure",
	erasure_request: "Requested an erasure",
	erasure_certify: "Certified an erasure",
	erasure_export: "Exported the erasures",
	erasure_replay: "Repeated earlier erasures",
	retention_start: "Started to delete expired data",
	retention_pass: "Deleted expired data",
	retention_confirm_date: "Confirmed the server's date",
	cluster_change: "Changed the cluster",
	store_verify: "Verified the store",
	store_repair: "Repaired the store",
	backup_record: "Recorded a backup",
	repair_record: "Recorded a repair",
	keys_rotate: "Rotated the signing keys",
	drill: "Ran a failover drill",
	transcript_read: "Read a transcript",
	history_read: "Read a customer's history",
	file_read: "Opened a file",
	file_delete: "Deleted a file",
	record_read: "Opened a conversation",
	events_read: "Read a conversation's messages",
	record_changes_read: "Listed changed conversations",
	record_list: "Listed conversations",
	record_search: "Searched conversations",
	item_search: "Searched contacts' notes and items",
	waits_read: "Listed waiting times",
	contact_search: "Searched contacts",
	contact_read: "Opened a contact",
	contact_create: "Created a contact",
	contact_edit: "Edited a contact",
	contact_identify: "Linked a conversation to a contact",
	contact_merge: "Merged contacts",
	contact_split: "Split a contact",
	contact_note: "Added a note to a contact",
	contact_note_delete: "Deleted a contact's note",
	contact_item: "Added an item to a contact",
	contact_tags: "Changed a contact's tags",
	contact_import: "Imported contacts",
	contact_import_preview: "Previewed an import of contacts",
	join: "Joined a conversation",
	invite: "Invited someone to a conversation",
	webhook_replay: "Resent webhook events",
	integration_test: "Tested an integration",
	admin_request: "Requested admin access",
	gap: "Entries were lost"
}, k = _(O, { de: () => h(() => import("./audit-actions-de.js"), [], import.meta.url) }), A = Object.keys(O);
function j(e) {
	if (x.value) return e;
	let t = A.find((t) => t === e);
	return t ? k(t) : o(e);
}
var M = (e) => x.value ? e : E(e).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g, "…$1");
function N(e) {
	if (x.value) return e;
	let t = new Map();
	return e.filter(({ node: e, request_id: n, actor: r, action: i, object: a, outcome: o }) => {
		let s = JSON.stringify([
			e,
			n,
			r,
			i,
			a
		]), c = t.get(s) ?? 0;
		return t.set(s, o === "requested" ? Math.max(0, c - 1) : c + 1), o !== "requested" || c === 0;
	});
}
// src/admin/audit/Entries.tsx
var P = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function F({ entries: e }) {
	let t = new Intl.DateTimeFormat(f.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return u("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": D("entries"),
		children: u("table", {
			class: "admin-table",
			children: [u("thead", { children: u("tr", { children: P.map((e) => u("th", {
				scope: "col",
				children: D(e)
			}, e)) }) }), u("tbody", { children: e.map((e, n) => u("tr", { children: [
				u("td", { children: u("time", {
					dateTime: e.at,
					children: t.format(new Date(e.at))
				}) }),
				u("td", { children: u(I, {
					entry: e,
					by: "actor"
				}) }),
				u("td", { children: u(I, {
					entry: e,
					by: "action"
				}) }),
				u("td", {
					class: "audit-object",
					children: [u(I, {
						entry: e,
						by: "object"
					}), e.detail && u("p", {
						class: "soft small-text",
						children: u("bdi", { children: M(e.detail) })
					})]
				}),
				u("td", { children: u(L, { entry: e }) }),
				u("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, n)) })]
		})
	});
}
function I({ entry: e, by: t }) {
	let n = e[t];
	return n ? u(C, {
		to: {
			...g.value,
			[t]: n
		},
		children: u("bdi", { children: t === "action" ? j(n) : M(n) })
	}) : null;
}
function L({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? u("span", {
		class: "audit-outcome unknown",
		children: D("lost", { number: n })
	}) : u("span", {
		class: `audit-outcome ${t}`,
		children: [D(`outcome.${t}`), n > 1 && ` × ${n}`]
	});
}
// src/admin/audit/requests.ts
var R = [
	"from",
	"to",
	"actor",
	"action",
	"object"
], z = 100, B = 20;
function V(e, t) {
	let n = new Date(`${e}T00:00`);
	return n.setDate(n.getDate() + t), Number.isNaN(n.getTime()) ? e : n.toISOString();
}
async function H(e, t) {
	let n = {
		entries: [],
		cursor: t ?? null
	};
	for (let t = 0; t < B; t += 1) {
		let t = {
			limit: z - n.entries.length,
			...n.cursor && { cursor: n.cursor }
		}, r = await m("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...r.entries), n.cursor = r.cursor, !r.cursor || n.entries.length >= z) break;
	}
	return n;
}
async function U(t) {
	let r = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", i = new URL(`v1/admin/audit?${new URLSearchParams({
		...t,
		format: "csv",
		bom: "true",
		separator: r
	})}`, n), a = () => Promise.reject(new e(0)), o = await fetch(i, { headers: { Authorization: `Bearer ${s.peek()?.token ?? ""}` } }).catch(a);
	if (!o.ok) throw new e(o.status, await o.json().catch(() => null));
	return o.blob().catch(a);
}
function W(e) {
	return e.code === "level_too_low" ? D("level") : e.code === "malformed_query" && e.detail || t(e);
}
// src/admin/audit/AuditPage.tsx
function G() {
	let e = function(e) {
		let t = Object.fromEntries(R.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= V(t.from, 0), t.to &&= V(t.to, 1), t;
	}(g.value), t = JSON.stringify(e), n = y(0), i = r(W), a = () => i.run(async () => v(await U(e), "audit.csv"));
	return u(T, {
		title: S("page.audit"),
		class: "audit",
		actions: u(l, {
			disabled: i.busy.value,
			onClick: () => void a(),
			children: D("export")
		}),
		children: [
			u(K, {
				isFiltered: Object.keys(e).length > 0,
				onSearch: () => n.value += 1
			}),
			i.error.value && u(w, {
				kind: "error",
				children: i.error.value
			}),
			u(q, { query: e }, `${n.value}${t}`)
		]
	});
}
function K({ isFiltered: e, onSearch: t }) {
	let n = y(!1), r = (e) => {
		let r = Object.fromEntries(R.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: i, to: a } = r;
		n.value = !!i && !!a && a < i, n.value || (p(r, { step: !0 }), t());
	}, i = (e) => ({
		name: e,
		defaultValue: g.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), o = d(null), { action: s = "" } = g.value;
	b(() => {
		o.current?.reset();
		let e = o.current?.querySelector("select");
		e && (e.value = s);
	}, [g.value]);
	let f = [...new Set([...A, s])].filter(Boolean).map((e) => ({
		value: e,
		label: j(e)
	}));
	return f.sort((e, t) => e.label.localeCompare(t.label)), u(c, { children: [u("form", {
		ref: o,
		class: "admin-toolbar",
		"aria-label": D("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), r(new FormData(e.currentTarget));
		},
		children: [
			u(a, {
				label: D("filter.from"),
				type: "date",
				min: "1970-01-02",
				...i("from")
			}),
			u(a, {
				label: D("filter.to"),
				type: "date",
				min: "1970-01-02",
				...i("to")
			}),
			u(a, {
				label: D("actor"),
				...i("actor")
			}),
			u(a, {
				label: D("action"),
				name: "action",
				emptyLabel: D("action.all"),
				choices: f
			}),
			u(a, {
				label: D("object"),
				hint: D("object.hint"),
				...i("object")
			}),
			u(l, {
				type: "submit",
				primary: !0,
				children: D("filter.go")
			}),
			e && u(C, {
				class: "button",
				to: { page: "audit" },
				children: D("filter.clear")
			})
		]
	}), n.value && u(w, {
		kind: "error",
		children: D("filter.order")
	})] });
}
function q({ query: e }) {
	let t = i(() => H(e), ""), n = y([]), a = r(W), o = t.data.value ? [t.data.value, ...n.value] : [], s = N(o.flatMap((e) => e.entries)), d = o.at(-1)?.cursor, f = (t) => a.run(async () => n.value = [...n.value, await H(e, t)]);
	if (t.problem.value) return u(w, {
		kind: "error",
		children: W(t.problem.value.details)
	});
	let p = D(o.length === 0 ? "loading" : d ? "noneYet" : "none");
	return u(c, { children: [
		s.length > 0 && u(F, { entries: s }),
		a.error.value && u(w, {
			kind: "error",
			children: a.error.value
		}),
		u("div", {
			class: "row audit-end",
			children: [d && u(l, {
				onClick: () => void f(d),
				children: D("more")
			}), u("p", {
				class: "soft",
				role: "status",
				children: a.busy.value ? D("loading") : s.length > 0 ? D("shown", { number: s.length }) : p
			})]
		})
	] });
}
export { G as default };
