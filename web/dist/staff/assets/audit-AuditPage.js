import { $ as e, $t as t, Bn as n, F as r, I as i, L as a, Ln as o, Mn as s, ar as c, br as l, et as u, f as d, ir as f, lr as p, p as m, s as h, sr as g, vn as _, wn as v, wr as y, yr as b } from "./shared.js";
import { J as x, x as S, y as C } from "./center.js";
import { t as w } from "./Link.js";
import { t as T } from "./Notice.js";
import { t as E } from "./Sheet.js";
import { i as D } from "./Versions.js";
import { i as O } from "./words.js";
// src/admin/audit/i18n.ts
var k = c({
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
}, { de: () => f(() => import("./audit-de.js"), [], import.meta.url) }), A = {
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
}, j = c(A, { de: () => f(() => import("./audit-actions-de.js"), [], import.meta.url) }), M = Object.keys(A);
function N(e) {
	if (S.value) return e;
	let t = M.find((t) => t === e);
	return t ? j(t) : n(e);
}
var P = (e) => e.replace(/\b([a-z_]+):([^\s,]+)/g, (e, t, n) => C(t)["x-kind"] ? O({
	section: t,
	name: n
}) : e), F = (e) => S.value ? e : P(D(e)).replace(/\b[\da-f]{8}(?:-[\da-f]{4}){4}([\da-f]{8})\b/g, "…$1");
function I(e) {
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
var L = [
	"time",
	"actor",
	"action",
	"object",
	"outcome",
	"origin"
];
function R({ entries: e }) {
	let n = new Intl.DateTimeFormat(g.value, {
		dateStyle: "medium",
		timeStyle: "medium"
	});
	return t("section", {
		class: "audit-entries",
		tabIndex: 0,
		"aria-label": k("entries"),
		children: t("table", {
			class: "admin-table",
			children: [t("thead", { children: t("tr", { children: L.map((e) => t("th", {
				scope: "col",
				children: k(e)
			}, e)) }) }), t("tbody", { children: e.map((e, r) => t("tr", { children: [
				t("td", { children: t("time", {
					dateTime: e.at,
					children: n.format(new Date(e.at))
				}) }),
				t("td", { children: t(z, {
					entry: e,
					by: "actor"
				}) }),
				t("td", { children: t(z, {
					entry: e,
					by: "action"
				}) }),
				t("td", {
					class: "audit-object",
					children: [t(z, {
						entry: e,
						by: "object"
					}), e.detail && t("p", {
						class: "soft small-text",
						children: t("bdi", { children: F(e.detail) })
					})]
				}),
				t("td", { children: t(B, { entry: e }) }),
				t("td", {
					class: "soft small-text",
					title: e.request_id,
					children: [e.address, e.node].filter(Boolean).join(" · ")
				})
			] }, r)) })]
		})
	});
}
function z({ entry: e, by: n }) {
	let r = e[n];
	return r ? t(w, {
		to: {
			...m.value,
			[n]: r
		},
		children: t("bdi", { children: n === "action" ? N(r) : F(r) })
	}) : null;
}
function B({ entry: { action: e, outcome: n, count: r } }) {
	return e === "gap" ? t("span", {
		class: "audit-outcome unknown",
		children: k("lost", { number: r })
	}) : t("span", {
		class: `audit-outcome ${n}`,
		children: [k(`outcome.${n}`), r > 1 && ` × ${r}`]
	});
}
// src/admin/audit/requests.ts
var V = [
	"from",
	"to",
	"actor",
	"action",
	"object"
], H = 100, U = 20;
function W(e, t) {
	let n = new Date(`${e}T00:00`);
	return n.setDate(n.getDate() + t), Number.isNaN(n.getTime()) ? e : n.toISOString();
}
async function G(e, t) {
	let n = {
		entries: [],
		cursor: t ?? null
	};
	for (let t = 0; t < U; t += 1) {
		let t = {
			limit: H - n.entries.length,
			...n.cursor && { cursor: n.cursor }
		}, r = await _("GET /v1/admin/audit", { query: {
			...e,
			...t
		} });
		if (n.entries.push(...r.entries), n.cursor = r.cursor, !r.cursor || n.entries.length >= H) break;
	}
	return n;
}
async function K(e) {
	let t = 1.5.toLocaleString().includes(",") ? "semicolon" : "comma", n = new URL(`v1/admin/audit?${new URLSearchParams({
		...e,
		format: "csv",
		bom: "true",
		separator: t
	})}`, o), r = () => Promise.reject(new s(0)), i = await fetch(n, { headers: { Authorization: `Bearer ${v.peek()?.token ?? ""}` } }).catch(r);
	if (!i.ok) throw new s(i.status, await i.json().catch(() => null));
	return i.blob().catch(r);
}
function q(e) {
	return e.code === "level_too_low" ? k("level") : e.code === "malformed_query" && e.detail || a(e);
}
// src/admin/audit/AuditPage.tsx
function J() {
	let n = function(e) {
		let t = Object.fromEntries(V.flatMap((t) => e[t] ? [[t, e[t]]] : []));
		return t.from &&= W(t.from, 0), t.to &&= W(t.to, 1), t;
	}(m.value), i = JSON.stringify(n), a = p(0), o = r(q), s = () => o.run(async () => h(await K(n), "audit.csv"));
	return t(E, {
		title: x("page.audit"),
		class: "audit",
		actions: t(e, {
			disabled: o.busy.value,
			onClick: () => void s(),
			children: k("export")
		}),
		children: [
			t(Y, {
				isFiltered: Object.keys(n).length > 0,
				onSearch: () => a.value += 1
			}),
			o.error.value && t(T, {
				kind: "error",
				children: o.error.value
			}),
			t(X, { query: n }, `${a.value}${i}`)
		]
	});
}
function Y({ isFiltered: n, onSearch: r }) {
	let i = p(!1), a = (e) => {
		let t = Object.fromEntries(V.map((t) => [t, String(e.get(t) ?? "").trim()])), { from: n, to: a } = t;
		i.value = !!n && !!a && a < n, i.value || (d(t, { step: !0 }), r());
	}, o = (e) => ({
		name: e,
		defaultValue: m.value[e] ?? "",
		autocomplete: "off",
		spellcheck: !1
	}), s = b(null), { action: c = "" } = m.value;
	l(() => {
		s.current?.reset();
		let e = s.current?.querySelector("select");
		e && (e.value = c);
	}, [m.value]);
	let f = [...new Set([...M, c])].filter(Boolean).map((e) => ({
		value: e,
		label: N(e)
	}));
	return f.sort((e, t) => e.label.localeCompare(t.label)), t(y, { children: [t("form", {
		ref: s,
		class: "admin-toolbar",
		"aria-label": k("filter.label"),
		onSubmit: (e) => {
			e.preventDefault(), a(new FormData(e.currentTarget));
		},
		children: [
			t(u, {
				label: k("filter.from"),
				type: "date",
				min: "1970-01-02",
				...o("from")
			}),
			t(u, {
				label: k("filter.to"),
				type: "date",
				min: "1970-01-02",
				...o("to")
			}),
			t(u, {
				label: k("actor"),
				...o("actor")
			}),
			t(u, {
				label: k("action"),
				name: "action",
				emptyLabel: k("action.all"),
				choices: f
			}),
			t(u, {
				label: k("object"),
				hint: k("object.hint"),
				...o("object")
			}),
			t(e, {
				type: "submit",
				primary: !0,
				children: k("filter.go")
			}),
			n && t(w, {
				class: "button",
				to: { page: "audit" },
				children: k("filter.clear")
			})
		]
	}), i.value && t(T, {
		kind: "error",
		children: k("filter.order")
	})] });
}
function X({ query: n }) {
	let a = i(() => G(n), ""), o = p([]), s = r(q), c = a.data.value ? [a.data.value, ...o.value] : [], l = I(c.flatMap((e) => e.entries)), u = c.at(-1)?.cursor, d = (e) => s.run(async () => o.value = [...o.value, await G(n, e)]);
	if (a.problem.value) return t(T, {
		kind: "error",
		children: q(a.problem.value.details)
	});
	let f = k(c.length === 0 ? "loading" : u ? "noneYet" : "none");
	return t(y, { children: [
		l.length > 0 && t(R, { entries: l }),
		s.error.value && t(T, {
			kind: "error",
			children: s.error.value
		}),
		t("div", {
			class: "row audit-end",
			children: [u && t(e, {
				onClick: () => void d(u),
				children: k("more")
			}), t("p", {
				class: "soft",
				role: "status",
				children: s.busy.value ? k("loading") : l.length > 0 ? k("shown", { number: l.length }) : f
			})]
		})
	] });
}
export { J as default };
