import { B as e, Bn as t, Dn as n, Dr as r, En as i, Er as a, F as o, Fn as s, H as c, I as l, Kn as u, L as d, Sr as f, V as p, Vn as m, W as h, bt as g, cr as ee, f as _, fr as v, lr as te, nn as y, nt as b, p as x, rt as S, s as C, sr as ne, ur as re, v as w, xn as T, yr as ie, z as ae } from "./shared.js";
import { I as oe, f as se, lt as E, r as D, w as O } from "./words.js";
import { t as ce } from "./Sheet.js";
import { t as k } from "./Notice.js";
import { n as A, t as j } from "./labels.js";
import { i as M } from "./Versions.js";
import { t as le } from "./Link.js";
// src/admin/privacy/i18n.ts
var N = ee({
	loading: "Loading…",
	status: "Status",
	subject: "Applies to",
	reference: "Case reference",
	"reference.hint": "stored permanently; no personal data",
	"tab.label": "Topic",
	"tab.erasure": "Erasure",
	"tab.export": "Access export",
	"tab.holds": "Legal holds",
	"tab.retention": "Retention",
	"kind.contact": "Contact",
	"kind.session": "Conversation",
	"kind.service": "Service",
	"find.kind": "Type",
	"find.contact": "Name, email, phone, customer number or contact ID",
	"find.session": "Conversation ID",
	"find.service": "Service name, as in the configuration",
	"find.search": "Search",
	"find.select": "Select",
	"find.change": "Change",
	"find.count": {
		one: "{count} contact found",
		other: "{count} contacts found"
	},
	"find.conversations": "Conversations without a contact that contain these words:",
	"find.noContact": "Customers who gave only a name have no contact. Supervisors can find their conversations.",
	"find.history": "See all matches in History",
	"find.notAnId": "A conversation ID has 36 characters. It is in the address of the history page.",
	"preview.title": "Conversations",
	"preview.hint": "Exclude conversations of other people. Anyone could have typed the address of an unverified one.",
	"preview.none": "There are no conversations.",
	"preview.merged": "This covers {count} profiles of this person.",
	"preview.duplicates": "These contacts may be the same person, and are not included. If they are, merge them first or make a request for each.",
	"preview.include": "Include",
	"preview.includeOne": "Include the conversation of {time}",
	"preview.started": "Started",
	"preview.supplied": "Given by the customer",
	"preview.unit": "Unit",
	"preview.verified": "Verified",
	"preview.unverified": "Unverified",
	"preview.open": "still open",
	"preview.held": "on legal hold",
	"erasure.title": "Erase a contact or conversation",
	"erasure.intro": "Erasure removes messages, files and personal details. Totals in reports stay.",
	"erasure.held": "Data on legal hold is erased only after the hold is released.",
	"erasure.start": "Erase…",
	"erasure.confirm": "Confirm the erasure",
	"erasure.contact": {
		one: "The contact and {count} conversation will be erased, even if it is open. This cannot be undone.",
		other: "The contact and {count} conversations will be erased, including open ones. This cannot be undone."
	},
	"erasure.conversations": {
		one: "{count} conversation will be erased, even if it is open. This cannot be undone.",
		other: "{count} conversations will be erased, including open ones. This cannot be undone."
	},
	"erasure.type": "To confirm, type the number of conversations ({count})",
	"erasure.go": "Erase permanently",
	"erasure.requests": "Erasure requests",
	"erasure.none": "There are no erasure requests.",
	"erasure.requested": "Requested",
	"erasure.certificate": "Certificate",
	"erasure.key": "Public key",
	"erasure.newer": "Newer",
	"erasure.older": "Older",
	"erasure.running": "In progress",
	"erasure.partial": "Waiting for a legal hold",
	"erasure.complete": "Complete",
	"erasure.progress": {
		one: "{erased} of {count} conversation erased",
		other: "{erased} of {count} conversations erased"
	},
	"erasure.heldCount": "{count} on hold",
	"erasure.contactHeld": "profile on hold",
	"erasure.retrying": "Retrying after an error: {error}",
	"certificate.title": "Certificate of erasure",
	"certificate.print": "Print",
	"certificate.download": "Download the signed file",
	"certificate.request": "Request",
	"certificate.issued": "Issued",
	"certificate.erased": "Erased",
	"certificate.counts": "Conversations: {conversations}, messages and events: {events}, files: {files}",
	"certificate.held": "Kept on legal hold",
	"certificate.excluded": "Excluded conversations",
	"certificate.integrations": "Possible recipients",
	"certificate.search": "Search index pending on",
	"certificate.residual": "Backups expire after",
	"certificate.remains": "What erasure does not remove",
	"certificate.proof": "This is a readable copy. Only the signed file can be verified.",
	"export.title": "Export a person's data",
	"export.intro": "The ZIP file has the profile, conversations and files. Verify the requester's identity before you send it.",
	"export.internal": "Add notes and staff-only messages in a separate folder, for review",
	"export.go": "Download ZIP file",
	"export.running": "Downloading…",
	"export.interrupted": "The export was interrupted, and nothing was saved. Try again.",
	"holds.title": "Place a legal hold",
	"holds.intro": "A hold blocks erasure, retention, redaction and the deletion of files and contact data. It covers whole threads.",
	"holds.place": "Place hold",
	"holds.tooLate": "The hold is active, but the erasure of these had already begun: {ids}",
	"holds.active": "Active holds",
	"holds.filter": "Filter by reference or ID",
	"holds.shown": "Showing {shown} of {total}",
	"holds.none": "There are no legal holds.",
	"holds.placed": "Placed",
	"holds.action": "Action",
	"holds.release": "Release",
	"holds.releaseTitle": "Release the hold {reference}?",
	"holds.releaseHint": "Waiting erasure requests and retention may then delete the data at once.",
	"holds.releaseGo": "Release hold",
	"retention.title": "Retention rules",
	"retention.intro": "Data without a rule is kept forever.",
	"retention.none": "There are no rules, so nothing is deleted.",
	"retention.data": "Data",
	"retention.keep": "Kept for",
	"retention.pending": "Pending change",
	"retention.conversations": "Conversations of {service}",
	"retention.contacts": "Contacts without conversations",
	"retention.agent_days": "Agents' working days",
	"retention.audit": "Audit log",
	"retention.forever": "Forever",
	"retention.from": "{keep}, from {time}",
	"retention.pass": "Daily pass",
	"retention.run": "Run now",
	"retention.noPass": "No pass has run yet.",
	"retention.running": "Running since {time}.",
	"retention.finished": "Finished on {time}.",
	"retention.counts": "Erased conversations: {conversations}, contacts: {contacts}, working days: {agent_days}. Kept on hold: {held}.",
	"retention.paused": "Retention is paused, because the server's clock jumped to {time}. If that is wrong, fix the clock first.",
	"retention.today": "Today's date",
	"retention.confirm": "Confirm date and resume",
	"error.noSession": "There is no conversation with this ID.",
	"error.changed": "The list of conversations has changed. Check it again.",
	"error.backfill": "Earlier conversations are still being linked to contacts. Try again later.",
	"error.level": "This requires storage level 3. Raise it under Settings › Storage."
}, { de: () => ne(() => import("./privacy-de.js"), [], import.meta.url) }), ue = 1e3, de = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function P(e) {
	let t = e.code && de[e.code];
	return t ? N(t) : d(e);
}
var F = (...e) => ({ "Idempotency-Key": ie(m, e) });
function I(e, t) {
	a(() => {
		let n = t ? setTimeout(() => void e.load(), ue) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var L = (e) => new Intl.DateTimeFormat(re.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), R = (e) => se({ "x-kind": "duration" }, e), z = ({ problem: e }) => e && y(k, {
	kind: "error",
	children: P(e.details)
});
function B({ label: e, columns: t, children: n }) {
	return y("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: y("table", {
			class: "admin-table",
			children: [y("thead", { children: y("tr", { children: t.map((e) => y("th", {
				scope: "col",
				children: e
			}, e)) }) }), y("tbody", { children: n })]
		})
	});
}
var V = ({ session: e, children: t }) => y("a", {
	href: `${w("history")}?session=${e}`,
	children: t
});
function H({ of: { session: e, contact_id: t, service: n } }) {
	let i = e ?? t, a = y("span", {
		title: i,
		children: i && !oe.value ? `…${i.slice(-8)}` : i ?? n
	});
	return y(r, { children: [
		N(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? y(V, {
			session: e,
			children: a
		}) : a
	] });
}
var U = ({ value: e, onInput: t }) => y(S, {
	label: N("reference"),
	hint: N("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), W = ["contact", "session"], et = 20, tt = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function G(e) {
	let { contact: t, session: n, service: r } = x.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var K = (e = {}) => _({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), q = async (e) => e ? (await T("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function J({ kinds: e }) {
	let t = G(e), n = f(null), r = f(!0);
	return a(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), y("div", {
		ref: n,
		children: t ? y(nt, { subject: t }) : y(it, { kinds: e })
	});
}
function nt({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = l(() => q(t), t).data.value?.[0];
	return y("div", {
		class: "privacy-subject",
		children: [y("div", {
			class: "grow",
			children: [n && y("p", { children: [
				y("b", {
					dir: "auto",
					children: A(n)
				}),
				" ",
				j(n)
			] }), y("p", { children: y(H, { of: e }) })]
		}), y(b, {
			small: !0,
			onClick: () => K(),
			children: N("find.change")
		})]
	});
}
function rt({ id: e }) {
	let t = l(() => q(e), e).data.value?.[0];
	return y(b, {
		small: !0,
		onClick: () => K({ contact: e }),
		children: [
			y("bdi", { children: t ? A(t) : e }),
			" ",
			t && y("span", {
				class: "soft",
				children: j(t)
			})
		]
	});
}
function it({ kinds: e }) {
	let t = v("contact"), n = v(""), r = v(""), { data: i, problem: a } = l(() => q(n.value), n.value), o = (e) => {
		let i = String(new FormData(e).get("subject")).trim();
		r.value = t.value === "session" && !tt.test(i) ? N("find.notAnId") : "", t.value === "contact" ? n.value = i : r.value || K({ [t.value]: i });
	}, s = t.value === "contact" ? i.value : null;
	return y("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), o(e.currentTarget);
		},
		children: [
			y("div", {
				class: "admin-toolbar",
				children: [
					y(S, {
						label: N("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: N(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					y("div", {
						class: "grow",
						children: y(S, {
							label: N(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: r.value
						})
					}),
					y(b, {
						type: "submit",
						children: N(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			y(z, { problem: a.value }),
			y("p", {
				class: "soft",
				role: "status",
				children: s && N("find.count", { count: s.length })
			}),
			s?.map((e) => y(b, {
				class: "privacy-hit",
				onClick: () => K({ contact: e.contact_id }),
				children: [
					y("b", {
						dir: "auto",
						children: A(e)
					}),
					" ",
					y("span", {
						class: "soft cut",
						children: j(e)
					})
				]
			}, e.contact_id)),
			s && y(at, { query: n.value })
		]
	});
}
function at({ query: e }) {
	let t = `"${e.replaceAll("\"", " ")}"`, n = l(async () => i.peek() ? T("GET /v1/records", { query: {
		q: t,
		limit: et
	} }) : null, t).data.value?.records.filter(({ contact_id: e, session: t }) => e === t) ?? [];
	return y(r, { children: [
		n.length > 0 && y("p", {
			class: "soft",
			children: N("find.conversations")
		}),
		n.map(({ session: e, contact: t, service: n, started: r }) => y(b, {
			class: "privacy-hit",
			onClick: () => K({ session: e }),
			children: [
				y("b", {
					dir: "auto",
					children: t.name ?? N("kind.session")
				}),
				" ",
				y("span", {
					class: "soft cut",
					children: [
						L(r),
						" · ",
						D({
							section: "service",
							name: n
						})
					]
				})
			]
		}, e)),
		y("p", {
			class: "soft",
			children: [
				N("find.noContact"),
				" ",
				y("a", {
					href: `${w("history")}?${new URLSearchParams({ q: t })}`,
					children: N("find.history")
				})
			]
		})
	] });
}
// src/admin/privacy/Preview.tsx
var ot = 6e4;
function Y(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: ot
	}, n = l(() => T("POST /v1/admin/erasures", t), ""), r = v(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], a = i.filter((e) => r.value.has(e));
	return {
		resource: n,
		excluded: r,
		exclude: a,
		toggle: (e) => {
			let t = new Set(r.value);
			t.delete(e) || t.add(e), r.value = t;
		},
		count: i.length - a.length
	};
}
var st = ({ verified: e, open: t, held: n }) => [
	N(e ? "preview.verified" : "preview.unverified"),
	t && N("preview.open"),
	n && N("preview.held")
].filter(Boolean).join(", ");
function X({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: i } = e.data;
	if (e.problem.value) return y(z, { problem: e.problem.value });
	if (!i) return y("p", {
		class: "soft",
		children: N("loading")
	});
	let a = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].filter((e) => e !== "preview.unit" || !O.value).map((e) => N(e));
	return y(r, { children: [
		i.contacts.length > 1 && y("p", { children: N("preview.merged", { count: i.contacts.length }) }),
		i.duplicates?.length > 0 && y(k, {
			kind: "warning",
			children: N("preview.duplicates")
		}),
		i.duplicates?.map((e) => y("div", { children: y(rt, { id: e }) }, e)),
		y("p", {
			class: "soft",
			children: N(i.conversations.length ? "preview.hint" : "preview.none")
		}),
		i.conversations.length > 0 && y(B, {
			label: N("preview.title"),
			columns: a,
			children: i.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return y("tr", {
					"data-session": r,
					children: [
						y("td", { children: y("input", {
							type: "checkbox",
							"aria-label": N("preview.includeOne", { time: L(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						y("td", { children: y(V, {
							session: r,
							children: L(i)
						}) }),
						y("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						y("td", { children: D({
							section: "service",
							name: a
						}) }),
						!O.value && y("td", { children: D({
							section: "unit",
							name: o
						}) }),
						y("td", { children: st(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function ct(e) {
	let r = {
		Authorization: `Bearer ${n.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, i = () => Promise.reject(N("export.interrupted")), a = {
		method: "POST",
		headers: r,
		body: JSON.stringify(e)
	}, o = await fetch(new URL("v1/admin/access-exports", t), a).catch(i);
	if (!o.ok) throw new s(o.status, await o.json().catch(() => null));
	C(await o.blob().catch(i), `access-export-${e.contact_id ?? e.session}.zip`);
}
function lt({ subject: e }) {
	let t = Y(e), n = v(!1), { busy: i, error: a, run: s } = o(P);
	return y(r, { children: [y(X, { preview: t }), t.resource.data.value && y(r, { children: [
		y("label", {
			class: "row",
			children: [y("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), N("export.internal")]
		}),
		y("div", {
			class: "row",
			children: [y(b, {
				primary: !0,
				icon: g,
				"aria-disabled": i.value,
				onClick: () => void s(() => ct({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: N("export.go")
			}), y("span", {
				class: "soft",
				role: "status",
				children: i.value && N("export.running")
			})]
		}),
		y(p, { text: a.value })
	] })] });
}
function ut(e) {
	let { conversations: t, events: n, files: r, session: i, contact_id: a, held_conversations: o, residual_period: s } = e, c = [o > 0 && N("erasure.heldCount", { count: o }), e.contact_held && N("erasure.contactHeld")];
	return [
		["reference", e.reference],
		["status", N(`erasure.${e.status}`)],
		[i ? "kind.session" : "kind.contact", i ?? a],
		["certificate.request", e.request],
		["erasure.requested", `${L(e.requested_at)} · ${M(e.requested_by)}`],
		["certificate.issued", L(e.issued_at)],
		["certificate.erased", N("certificate.counts", {
			conversations: t,
			events: n,
			files: r
		})],
		["certificate.held", c.filter(Boolean).join(", ")],
		["certificate.excluded", e.excluded_conversations],
		["certificate.integrations", e.integrations.join(", ")],
		["certificate.search", e.search_pending.join(", ")],
		["certificate.residual", s && R(s)]
	].filter(([, e]) => e);
}
function dt({ signed: t, onClose: n }) {
	let r = function(e) {
		let t = atob((e.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
		return JSON.parse(new TextDecoder().decode(Uint8Array.from(t, (e) => e.charCodeAt(0))));
	}(t.certificate);
	return y(h, {
		label: N("certificate.title"),
		class: "form-dialog privacy-certificate",
		onClose: n,
		children: y("form", { children: [
			y("h2", { children: N("certificate.title") }),
			y("dl", { children: ut(r).map(([e, t]) => y("div", { children: [y("dt", {
				class: "soft",
				children: N(e)
			}), y("dd", { children: t })] }, e)) }),
			y("h3", { children: N("certificate.remains") }),
			y("ul", {
				class: "admin-words",
				children: r.remains.map((t) => y("li", {
					lang: ae(t),
					children: e(t).replace("in search_pending", "above")
				}, t))
			}),
			y("p", {
				class: "soft",
				children: N("certificate.proof")
			}),
			y("div", {
				class: "row wrap actions",
				children: [
					y(b, {
						onClick: n,
						children: u("form.close")
					}),
					y(b, {
						icon: g,
						onClick: () => C(JSON.stringify(t, null, 2), `erasure-${r.request}.json`),
						children: N("certificate.download")
					}),
					y(b, {
						primary: !0,
						onClick: () => print(),
						children: N("certificate.print")
					})
				]
			})
		] })
	});
}
// src/admin/privacy/ErasureList.tsx
var en = async () => C((await T("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
function tn() {
	let e = v([]), t = e.value.at(-1) ?? "", n = l(() => T("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: i, cursor: a } = n.data.value ?? {};
	I(n, i?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: s, run: c } = o(P), u = v(null), d = async (e) => {
		u.value = await T("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	}, f = [
		N("reference"),
		N("subject"),
		N("erasure.requested"),
		N("status"),
		N("erasure.certificate")
	];
	return y(r, { children: [
		y("div", {
			class: "row privacy-heading",
			children: [y("h2", {
				class: "grow",
				children: N("erasure.requests")
			}), y(b, {
				small: !0,
				icon: g,
				onClick: () => void c(en),
				children: N("erasure.key")
			})]
		}),
		u.value && y(dt, {
			signed: u.value,
			onClose: () => u.value = null
		}),
		y(z, { problem: n.problem.value }),
		y(p, { text: s.value }),
		i?.length === 0 && y("p", {
			class: "soft",
			children: N("erasure.none")
		}),
		!!i?.length && y(B, {
			label: N("erasure.requests"),
			columns: f,
			children: i.map((e) => y("tr", { children: [
				y("td", {
					dir: "auto",
					children: e.reference
				}),
				y("td", { children: y(H, { of: e }) }),
				y("td", { children: [L(e.requested_at), y("p", {
					class: "soft small-text",
					children: M(e.requested_by)
				})] }),
				y("td", { children: y(nn, { erasure: e }) }),
				y("td", { children: e.certificates > 0 && y(b, {
					small: !0,
					onClick: () => void c(() => d(e.id)),
					children: N("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || a) && y("div", {
			class: "row",
			children: [y(b, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: N("erasure.newer")
			}), y(b, {
				small: !0,
				disabled: !a,
				onClick: () => e.value = [...e.value, a ?? ""],
				children: N("erasure.older")
			})]
		})
	] });
}
function nn({ erasure: { status: e, erased: t, conversations: n, held: i, contact_held: a, last_error: o } }) {
	let s = [
		N("erasure.progress", {
			erased: t,
			count: n
		}),
		i > 0 && N("erasure.heldCount", { count: i }),
		a && N("erasure.contactHeld")
	];
	return y(r, { children: [
		y("b", {
			role: "status",
			children: N(`erasure.${e}`)
		}),
		y("p", {
			class: "soft small-text",
			children: s.filter(Boolean).join(", ")
		}),
		o && y("p", {
			class: "error-line small-text",
			children: N("erasure.retrying", { error: o })
		})
	] });
}
function rn({ subject: e, onAccepted: t }) {
	let n = Y(e), i = v(!1), { value: a } = n.resource.data, o = a?.contact_held || a?.conversations.some(({ held: e }) => e);
	return y(r, { children: [
		y(X, { preview: n }),
		o && y(k, {
			kind: "warning",
			children: N("erasure.held")
		}),
		a && y("div", { children: y(b, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => i.value = !0,
			children: N("erasure.start")
		}) }),
		i.value && y(an, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => i.value = !1
		})
	] });
}
function an({ subject: e, preview: { resource: t, exclude: n, count: r }, onAccepted: i, onClose: a }) {
	let [l, u] = [v(""), v("")], { busy: d, error: f, run: p } = o(P), m = F(l.value, r), h = async () => {
		let a = {
			...e,
			exclude: n,
			reference: l.value.trim(),
			confirmed_count: r
		};
		await T("POST /v1/admin/erasures", {
			header: m,
			body: a,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof s && e.code === "erasure_changed" && t.load(), e;
		}), i();
	};
	return y(c, {
		title: N("erasure.confirm"),
		action: N("erasure.go"),
		disabled: d.value || u.value.trim() !== String(r),
		error: f.value,
		onSubmit: () => void p(h),
		onClose: a,
		children: [
			y("p", { children: N("session" in e ? "erasure.conversations" : "erasure.contact", { count: r }) }),
			y(U, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			y(S, {
				label: N("erasure.type", { count: String(r) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...W, "service"], Q = 200;
function on({ subject: e, onPlaced: t }) {
	let n = v(""), { busy: r, error: i, run: a } = o(P), s = F(n.value), c = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await T("POST /v1/admin/holds", {
			header: s,
			body: r
		})).already_erasing);
	};
	return y("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), a(c);
		},
		children: [y("div", {
			class: "admin-toolbar",
			children: [y("div", {
				class: "grow",
				children: y(U, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), y(b, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: N("holds.place")
			})]
		}), y(p, { text: i.value })]
	});
}
function sn({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: r, error: i, run: a } = o(P), l = async () => {
		await T("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof s && e.status === 404)) throw e;
		}), n();
	};
	return y(c, {
		title: N("holds.releaseTitle", { reference: te(t) }),
		action: N("holds.releaseGo"),
		disabled: r.value,
		error: i.value,
		onSubmit: () => void a(l),
		onClose: n,
		children: y("p", { children: N("holds.releaseHint") })
	});
}
function cn({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${N(t ? "retention.finished" : "retention.running", { time: L(t ?? e) })} ${N("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function ln({ rules: e }) {
	return e.length === 0 ? y("p", { children: N("retention.none") }) : y(B, {
		label: N("retention.title"),
		columns: [
			N("retention.data"),
			N("retention.keep"),
			N("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => y("tr", { children: [
			y("td", { children: N(`retention.${e}`, { service: D({
				section: "service",
				name: t
			}) }) }),
			y("td", { children: n ? R(n) : N("retention.forever") }),
			y("td", { children: r && y("b", { children: N("retention.from", {
				keep: R(r.keep),
				time: L(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function un({ now: e, onConfirm: t }) {
	return y("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [y(k, {
			kind: "warning",
			children: N("retention.paused", { time: L(e) })
		}), y("div", {
			class: "admin-toolbar",
			children: [y(S, {
				label: N("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), y(b, {
				type: "submit",
				primary: !0,
				children: N("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var $ = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = G(W), t = v(0);
		return y(r, { children: [
			y("h2", { children: N("erasure.title") }),
			y("p", {
				class: "soft",
				children: N("erasure.intro")
			}),
			y(J, { kinds: W }),
			e && y(rn, {
				subject: e,
				onAccepted: () => {
					t.value += 1, K();
				}
			}, JSON.stringify(e)),
			y(tn, {}, t.value)
		] });
	},
	export: function() {
		let e = G(W);
		return y(r, { children: [
			y("h2", { children: N("export.title") }),
			y("p", {
				class: "soft",
				children: N("export.intro")
			}),
			y(J, { kinds: W }),
			e && y(lt, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = G(Z), t = l(() => T("GET /v1/admin/holds", {}), ""), n = v([]), i = v(null), a = (e) => {
			n.value = e, K(), t.load();
		}, o = t.data.value?.holds, s = v(""), c = s.value.trim().toLowerCase(), u = (o ?? []).filter((e) => [
			e.reference,
			e.session,
			e.contact_id,
			e.service
		].some((e) => e?.toLowerCase().includes(c)));
		return y(r, { children: [
			y("h2", { children: N("holds.title") }),
			y("p", {
				class: "soft",
				children: N("holds.intro")
			}),
			y(J, { kinds: Z }),
			e && y(on, {
				subject: e,
				onPlaced: a
			}, JSON.stringify(e)),
			n.value.length > 0 && y(k, {
				kind: "error",
				children: N("holds.tooLate", { ids: n.value.join(", ") })
			}),
			y("h2", {
				class: "privacy-heading",
				children: N("holds.active")
			}),
			y(z, { problem: t.problem.value }),
			o?.length === 0 && y("p", {
				class: "soft",
				children: N("holds.none")
			}),
			o && (o.length > Q || s.value) && y(S, {
				type: "search",
				label: N("holds.filter"),
				hint: N("holds.shown", {
					shown: Math.min(u.length, Q),
					total: o.length
				}),
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			u.length > 0 && y(B, {
				label: N("holds.active"),
				columns: [
					N("reference"),
					N("subject"),
					N("holds.placed"),
					N("holds.action")
				],
				children: u.slice(0, Q).map((e) => y("tr", { children: [
					y("td", {
						dir: "auto",
						children: e.reference
					}),
					y("td", { children: y(H, { of: e }) }),
					y("td", { children: [L(e.placed_at), y("p", {
						class: "soft small-text",
						children: M(e.placed_by)
					})] }),
					y("td", { children: y(b, {
						small: !0,
						onClick: () => i.value = e,
						children: N("holds.release")
					}) })
				] }, e.id))
			}),
			i.value && y(sn, {
				hold: i.value,
				onClose: () => {
					i.value = null, t.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let e = l(() => T("GET /v1/admin/retention", {}), ""), { value: t } = e.data, n = !!t && !t.paused && (t.pass_requested || !!t.pass && !t.pass.finished_at);
		I(e, n);
		let { error: i, run: a } = o(P), s = (t) => void a(() => t().then(() => e.load()));
		return y(r, { children: [
			y("h2", { children: N("retention.title") }),
			y("p", {
				class: "soft",
				children: [
					N("retention.intro"),
					" ",
					y(le, {
						to: { section: "privacy" },
						children: E("retention.review")
					})
				]
			}),
			y(z, { problem: e.problem.value }),
			t?.paused && y(un, {
				now: t.now,
				onConfirm: (e) => s(() => T("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && y(ln, { rules: t.rules }),
			t && y(r, { children: [y("div", {
				class: "row privacy-heading",
				children: [y("h2", {
					class: "grow",
					children: N("retention.pass")
				}), y(b, {
					small: !0,
					disabled: n || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => s(() => T("POST /v1/admin/retention/passes", {})),
					children: N("retention.run")
				})]
			}), y("p", {
				role: "status",
				children: t.pass ? cn(t.pass) : N("retention.noPass")
			})] }),
			y(p, { text: i.value })
		] });
	}
}, dn = Object.keys($);
function er() {
	let e = dn.find((e) => e === x.value.tab) ?? "erasure", t = $[e];
	return y(ce, {
		title: E("page.privacy"),
		class: "privacy",
		children: [y("fieldset", {
			class: "switch",
			children: [y("legend", {
				class: "unseen",
				children: N("tab.label")
			}), dn.map((t) => y("label", { children: [y("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => _({ tab: t }, { step: !0 })
			}), N(`tab.${t}`)] }, t))]
		}), y(t, {})]
	});
}
export { er as default };
