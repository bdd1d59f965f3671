import { $ as e, Cr as t, Er as n, Ir as r, Kn as i, Lr as a, Mn as o, Rn as s, Vr as c, Xn as l, b as u, br as d, et as f, fn as p, ft as m, it as h, pt as g, rr as _, s as v, tt as y, xr as b, y as x } from "./shared.js";
import { I as S, P as C, i as w, lt as T } from "./words.js";
import { t as E } from "./Link.js";
import { t as D } from "./Notice.js";
import { t as O } from "./Sheet.js";
import { i as k } from "./Versions.js";
// src/admin/audit/i18n.ts
var A = b({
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
}, { de: () => d(() => import("./audit-de.js"), [], import.meta.url) }), j = {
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
	record_reopen: "Reopened a conversation",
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
	encryption_keys_list: "Listed the encryption keys",
	encryption_key_add: "Added an encryption key",
	encryption_key_remove: "Removed an encryption key",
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
}, M = b(j, { de: () => d(() => import("./audit-actions-de.js"), [], import.meta.url) }), N = Object.keys(j);
function P(e) {
	if (S.value) return e;
	let t = N.find((t) => t === e);
	return t ? M(t) : _(e);
}
var F = (e) => e.replace(/\b([a-z_]+):([^\s,]+)/g, (e, t, n) => C(t)["x-kind"] ? w({
	section: t,
	name: n
}) : e), I = (e) => S.value ? e : F(k(e)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g, "…$1");
function L(e) {
	if (S.value) return e;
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
var R = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function z({ entries: e }) {
	let n = new Intl.DateTimeFormat(t.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return p("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": A("entries"),
		children: p("table", {
			class: "admin-table",
			children: [p("thead", { children: p("tr", { children: R.map((e) => p("th", {
				scope: "col",
				children: A(e)
			}, e)) }) }), p("tbody", { children: e.map((e, t) => p("tr", { children: [
				p("td", { children: p("time", {
					dateTime: e.at,
					children: n.format(new Date(e.at))
				}) }),
				p("td", { children: p(B, {
					entry: e,
					by: "actor"
				}) }),
				p("td", { children: p(B, {
					entry: e,
					by: "action"
				}) }),
				p("td", {
					class: "audit-object",
					children: [p(B, {
						entry: e,
						by: "object"
					}), e.detail && p("p", {
						class: "soft small-text",
						children: p("bdi", { children: I(e.detail) })
					})]
				}),
				p("td", { children: p(V, { entry: e }) }),
				p("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, t)) })]
		})
	});
}
function B({ entry: e, by: t }) {
	let n = e[t];
	return n ? p(E, {
		to: {
			...u.value,
			[t]: n
		},
		children: p("bdi", { children: t === "action" ? P(n) : I(n) })
	}) : null;
}
function V({ entry: { action: e, outcome: t, count: n } }) {
	return e === "gap" ? p("span", {
		class: "audit-outcome unknown",
		children: A("lost", { number: n })
	}) : p("span", {
		class: `audit-outcome ${t}`,
		children: [A(`outcome.${t}`), n > 1 && ` × ${n}`]
	});
}
// src/admin/audit/requests.ts
var H = [
	"from",
	"to",
	"actor",
	"action",
	"object"
], U = 100, W = 20;
function G(e, t) {
	let n = new Date(`${e}T00:00`);
	return n.setDate(n.getDate() + t), Number.isNaN(n.getTime()) ? e : n.toISOString();
}
async function K(e, t) {
	let n = {
		entries: [],
		cursor: t ?? null
	};
	for (let t = 0; t < W; t += 1) {
		let t = {
			limit: U - n.entries.length,
			...n.cursor && { cursor: n.cursor }
		}, r = await o("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...r.entries), n.cursor = r.cursor, !r.cursor || n.entries.length >= U) break;
	}
	return n;
}
async function q(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, i), r = () => Promise.reject(new l(0)), a = await fetch(n, { headers: { Authorization: `Bearer ${s.peek()?.token ?? ""}` } }).catch(r);
	if (!a.ok) throw new l(a.status, await a.json().catch(() => null));
	return a.blob().catch(r);
}
function J(e) {
	return e.code === "level_too_low" ? A("level") : e.code === "malformed_query" && h(e.detail ?? "") || y(e);
}
// src/admin/audit/AuditPage.tsx
function Y() {
	let t = function(e) {
		let t = Object.fromEntries(H.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= G(t.from, 0), t.to &&= G(t.to, 1), t;
	}(u.value), r = JSON.stringify(t), i = n(0), a = e(J), o = () => a.run(async () => v(await q(t), "audit.csv"));
	return p(O, {
		title: T("page.audit"),
		class: "audit",
		actions: p(m, {
			disabled: a.busy.value,
			onClick: () => void o(),
			children: A("export")
		}),
		children: [
			p(X, {
				isFiltered: Object.keys(t).length > 0,
				onSearch: () => i.value += 1
			}),
			a.error.value && p(D, {
				kind: "error",
				children: a.error.value
			}),
			p(Z, { query: t }, `${i.value}${r}`)
		]
	});
}
function X({ isFiltered: e, onSearch: t }) {
	let i = n(!1), o = (e) => {
		let n = Object.fromEntries(H.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: r, to: a } = n;
		i.value = !!r && !!a && a < r, i.value || (x(n, { step: !0 }), t());
	}, s = (e) => ({
		name: e,
		defaultValue: u.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), l = r(null), { action: d = "" } = u.value;
	a(() => {
		l.current?.reset();
		let e = l.current?.querySelector("select");
		e && (e.value = d);
	}, [u.value]);
	let f = [...new Set([...N, d])].filter(Boolean).map((e) => ({
		value: e,
		label: P(e)
	}));
	return f.sort((e, t) => e.label.localeCompare(t.label)), p(c, { children: [p("form", {
		ref: l,
		class: "admin-toolbar",
		"aria-label": A("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), o(new FormData(e.currentTarget));
		},
		children: [
			p(g, {
				label: A("filter.from"),
				type: "date",
				min: "1970-01-02",
				...s("from")
			}),
			p(g, {
				label: A("filter.to"),
				type: "date",
				min: "1970-01-02",
				...s("to")
			}),
			p(g, {
				label: A("actor"),
				...s("actor")
			}),
			p(g, {
				label: A("action"),
				name: "action",
				emptyLabel: A("action.all"),
				choices: f
			}),
			p(g, {
				label: A("object"),
				hint: A("object.hint"),
				...s("object")
			}),
			p(m, {
				type: "submit",
				primary: !0,
				children: A("filter.go")
			}),
			e && p(E, {
				class: "button",
				to: { page: "audit" },
				children: A("filter.clear")
			})
		]
	}), i.value && p(D, {
		kind: "error",
		children: A("filter.order")
	})] });
}
function Z({ query: t }) {
	let r = f(() => K(t), ""), i = n([]), a = e(J), o = r.data.value ? [r.data.value, ...i.value] : [], s = L(o.flatMap((e) => e.entries)), l = o.at(-1)?.cursor, u = (e) => a.run(async () => i.value = [...i.value, await K(t, e)]);
	if (r.problem.value) return p(D, {
		kind: "error",
		children: J(r.problem.value.details)
	});
	let d = A(o.length === 0 ? "loading" : l ? "noneYet" : "none");
	return p(c, { children: [
		s.length > 0 && p(z, { entries: s }),
		a.error.value && p(D, {
			kind: "error",
			children: a.error.value
		}),
		p("div", {
			class: "row audit-end",
			children: [l && p(m, {
				onClick: () => void u(l),
				children: A("more")
			}), p("p", {
				class: "soft",
				role: "status",
				children: a.busy.value ? A("loading") : s.length > 0 ? A("shown", { number: s.length }) : d
			})]
		})
	] });
}
export { Y as default };
