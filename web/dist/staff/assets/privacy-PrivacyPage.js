import { $ as e, $t as t, Cn as n, Cr as r, F as i, I as a, L as o, Ln as s, Mn as c, R as l, Rn as u, Un as d, V as f, _t as p, ar as m, et as h, f as g, gr as ee, ir as te, lr as _, or as ne, p as v, s as y, sr as re, v as b, vn as x, wn as ie, wr as S, yr as C, z as w } from "./shared.js";
import { J as T, l as E, x as ae } from "./center.js";
import { t as oe } from "./Sheet.js";
import { f as se, r as D } from "./words.js";
import { t as O } from "./Notice.js";
import { n as k, t as A } from "./labels.js";
import { i as j } from "./Versions.js";
import { t as ce } from "./Link.js";
// src/admin/privacy/i18n.ts
var M = m({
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
}, { de: () => te(() => import("./privacy-de.js"), [], import.meta.url) }), le = 1e3, ue = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function N(e) {
	let t = e.code && ue[e.code];
	return t ? M(t) : o(e);
}
var P = (...e) => ({ "Idempotency-Key": ee(u, e) });
function F(e, t) {
	r(() => {
		let n = t ? setTimeout(() => void e.load(), le) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var I = (e) => new Intl.DateTimeFormat(re.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), L = (e) => se({ "x-kind": "duration" }, e), R = ({ problem: e }) => e && t(O, {
	kind: "error",
	children: N(e.details)
});
function z({ label: e, columns: n, children: r }) {
	return t("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: t("table", {
			class: "admin-table",
			children: [t("thead", { children: t("tr", { children: n.map((e) => t("th", {
				scope: "col",
				children: e
			}, e)) }) }), t("tbody", { children: r })]
		})
	});
}
var B = ({ session: e, children: n }) => t("a", {
	href: `${b("history")}?session=${e}`,
	children: n
});
function V({ of: { session: e, contact_id: n, service: r } }) {
	let i = e ?? n, a = t("span", {
		title: i,
		children: i && !ae.value ? `…${i.slice(-8)}` : i ?? r
	});
	return t(S, { children: [
		M(e ? "kind.session" : n ? "kind.contact" : "kind.service"),
		" ",
		e ? t(B, {
			session: e,
			children: a
		}) : a
	] });
}
var H = ({ value: e, onInput: n }) => t(h, {
	label: M("reference"),
	hint: M("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => n(e.value)
}), U = ["contact", "session"], de = 20, et = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function W(e) {
	let { contact: t, session: n, service: r } = v.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var G = (e = {}) => g({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), K = async (e) => e ? (await x("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function q({ kinds: e }) {
	let n = W(e), i = C(null), a = C(!0);
	return r(() => {
		a.current || i.current?.querySelector("input.field, button")?.focus(), a.current = !1;
	}, [n === null]), t("div", {
		ref: i,
		children: n ? t(tt, { subject: n }) : t(rt, { kinds: e })
	});
}
function tt({ subject: n }) {
	let r = "contact_id" in n ? n.contact_id : "", i = a(() => K(r), r).data.value?.[0];
	return t("div", {
		class: "privacy-subject",
		children: [t("div", {
			class: "grow",
			children: [i && t("p", { children: [
				t("b", {
					dir: "auto",
					children: k(i)
				}),
				" ",
				A(i)
			] }), t("p", { children: t(V, { of: n }) })]
		}), t(e, {
			small: !0,
			onClick: () => G(),
			children: M("find.change")
		})]
	});
}
function nt({ id: n }) {
	let r = a(() => K(n), n).data.value?.[0];
	return t(e, {
		small: !0,
		onClick: () => G({ contact: n }),
		children: [
			t("bdi", { children: r ? k(r) : n }),
			" ",
			r && t("span", {
				class: "soft",
				children: A(r)
			})
		]
	});
}
function rt({ kinds: n }) {
	let r = _("contact"), i = _(""), o = _(""), { data: s, problem: c } = a(() => K(i.value), i.value), l = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		o.value = r.value === "session" && !et.test(t) ? M("find.notAnId") : "", r.value === "contact" ? i.value = t : o.value || G({ [r.value]: t });
	}, u = r.value === "contact" ? s.value : null;
	return t("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			t("div", {
				class: "admin-toolbar",
				children: [
					t(h, {
						label: M("find.kind"),
						choices: n.map((e) => ({
							value: e,
							label: M(`kind.${e}`)
						})),
						value: r.value,
						onChange: ({ currentTarget: e }) => r.value = e.value
					}),
					t("div", {
						class: "grow",
						children: t(h, {
							label: M(`find.${r.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: o.value
						})
					}),
					t(e, {
						type: "submit",
						children: M(r.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			t(R, { problem: c.value }),
			t("p", {
				class: "soft",
				role: "status",
				children: u && M("find.count", { count: u.length })
			}),
			u?.map((n) => t(e, {
				class: "privacy-hit",
				onClick: () => G({ contact: n.contact_id }),
				children: [
					t("b", {
						dir: "auto",
						children: k(n)
					}),
					" ",
					t("span", {
						class: "soft cut",
						children: A(n)
					})
				]
			}, n.contact_id)),
			u && t(it, { query: i.value })
		]
	});
}
function it({ query: r }) {
	let i = `"${r.replaceAll("\"", " ")}"`, o = a(async () => n.peek() ? x("GET /v1/records", { query: {
		q: i,
		limit: de
	} }) : null, i).data.value?.records.filter(({ contact_id: e, session: t }) => e === t) ?? [];
	return t(S, { children: [
		o.length > 0 && t("p", {
			class: "soft",
			children: M("find.conversations")
		}),
		o.map(({ session: n, contact: r, service: i, started: a }) => t(e, {
			class: "privacy-hit",
			onClick: () => G({ session: n }),
			children: [
				t("b", {
					dir: "auto",
					children: r.name ?? M("kind.session")
				}),
				" ",
				t("span", {
					class: "soft cut",
					children: [
						I(a),
						" · ",
						D({
							section: "service",
							name: i
						})
					]
				})
			]
		}, n)),
		t("p", {
			class: "soft",
			children: [
				M("find.noContact"),
				" ",
				t("a", {
					href: `${b("history")}?${new URLSearchParams({ q: i })}`,
					children: M("find.history")
				})
			]
		})
	] });
}
// src/admin/privacy/Preview.tsx
var at = 6e4;
function J(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: at
	}, n = a(() => x("POST /v1/admin/erasures", t), ""), r = _(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], o = i.filter((e) => r.value.has(e));
	return {
		resource: n,
		excluded: r,
		exclude: o,
		toggle: (e) => {
			let t = new Set(r.value);
			t.delete(e) || t.add(e), r.value = t;
		},
		count: i.length - o.length
	};
}
var ot = ({ verified: e, open: t, held: n }) => [
	M(e ? "preview.verified" : "preview.unverified"),
	t && M("preview.open"),
	n && M("preview.held")
].filter(Boolean).join(", ");
function Y({ preview: { resource: e, excluded: n, toggle: r } }) {
	let { value: i } = e.data;
	if (e.problem.value) return t(R, { problem: e.problem.value });
	if (!i) return t("p", {
		class: "soft",
		children: M("loading")
	});
	let a = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].filter((e) => e !== "preview.unit" || !E.value).map((e) => M(e));
	return t(S, { children: [
		i.contacts.length > 1 && t("p", { children: M("preview.merged", { count: i.contacts.length }) }),
		i.duplicates?.length > 0 && t(O, {
			kind: "warning",
			children: M("preview.duplicates")
		}),
		i.duplicates?.map((e) => t("div", { children: t(nt, { id: e }) }, e)),
		t("p", {
			class: "soft",
			children: M(i.conversations.length ? "preview.hint" : "preview.none")
		}),
		i.conversations.length > 0 && t(z, {
			label: M("preview.title"),
			columns: a,
			children: i.conversations.map((e) => {
				let { session: i, started: a, service: o, unit: s } = e;
				return t("tr", {
					"data-session": i,
					children: [
						t("td", { children: t("input", {
							type: "checkbox",
							"aria-label": M("preview.includeOne", { time: I(a) }),
							checked: !n.value.has(i),
							onChange: () => r(i)
						}) }),
						t("td", { children: t(B, {
							session: i,
							children: I(a)
						}) }),
						t("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						t("td", { children: D({
							section: "service",
							name: o
						}) }),
						!E.value && t("td", { children: D({
							section: "unit",
							name: s
						}) }),
						t("td", { children: ot(e) })
					]
				}, i);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function st(e) {
	let t = {
		Authorization: `Bearer ${ie.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(M("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", s), r).catch(n);
	if (!i.ok) throw new c(i.status, await i.json().catch(() => null));
	y(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function ct({ subject: n }) {
	let r = J(n), a = _(!1), { busy: o, error: s, run: c } = i(N);
	return t(S, { children: [t(Y, { preview: r }), r.resource.data.value && t(S, { children: [
		t("label", {
			class: "row",
			children: [t("input", {
				type: "checkbox",
				checked: a.value,
				onChange: () => a.value = !a.value
			}), M("export.internal")]
		}),
		t("div", {
			class: "row",
			children: [t(e, {
				primary: !0,
				icon: p,
				"aria-disabled": o.value,
				onClick: () => void c(() => st({
					...n,
					exclude: r.exclude,
					internal: a.value
				})),
				children: M("export.go")
			}), t("span", {
				class: "soft",
				role: "status",
				children: o.value && M("export.running")
			})]
		}),
		t(l, { text: s.value })
	] })] });
}
function lt(e) {
	let { conversations: t, events: n, files: r, session: i, contact_id: a, held_conversations: o, residual_period: s } = e, c = [o > 0 && M("erasure.heldCount", { count: o }), e.contact_held && M("erasure.contactHeld")];
	return [
		["reference", e.reference],
		["status", M(`erasure.${e.status}`)],
		[i ? "kind.session" : "kind.contact", i ?? a],
		["certificate.request", e.request],
		["erasure.requested", `${I(e.requested_at)} · ${j(e.requested_by)}`],
		["certificate.issued", I(e.issued_at)],
		["certificate.erased", M("certificate.counts", {
			conversations: t,
			events: n,
			files: r
		})],
		["certificate.held", c.filter(Boolean).join(", ")],
		["certificate.excluded", e.excluded_conversations],
		["certificate.integrations", e.integrations.join(", ")],
		["certificate.search", e.search_pending.join(", ")],
		["certificate.residual", s && L(s)]
	].filter(([, e]) => e);
}
function ut({ signed: n, onClose: r }) {
	let i = function(e) {
		let t = atob((e.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
		return JSON.parse(new TextDecoder().decode(Uint8Array.from(t, (e) => e.charCodeAt(0))));
	}(n.certificate);
	return t(f, {
		label: M("certificate.title"),
		class: "form-dialog privacy-certificate",
		onClose: r,
		children: t("form", { children: [
			t("h2", { children: M("certificate.title") }),
			t("dl", { children: lt(i).map(([e, n]) => t("div", { children: [t("dt", {
				class: "soft",
				children: M(e)
			}), t("dd", { children: n })] }, e)) }),
			t("h3", { children: M("certificate.remains") }),
			t("ul", {
				class: "admin-words",
				lang: "en",
				children: i.remains.map((e) => t("li", { children: e.replace("in search_pending", "above") }, e))
			}),
			t("p", {
				class: "soft",
				children: M("certificate.proof")
			}),
			t("div", {
				class: "row wrap actions",
				children: [
					t(e, {
						onClick: r,
						children: d("form.close")
					}),
					t(e, {
						icon: p,
						onClick: () => y(JSON.stringify(n, null, 2), `erasure-${i.request}.json`),
						children: M("certificate.download")
					}),
					t(e, {
						primary: !0,
						onClick: () => print(),
						children: M("certificate.print")
					})
				]
			})
		] })
	});
}
// src/admin/privacy/ErasureList.tsx
var dt = async () => y((await x("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
function en() {
	let n = _([]), r = n.value.at(-1) ?? "", o = a(() => x("GET /v1/admin/erasures", { query: { cursor: r } }), r), { erasures: s, cursor: c } = o.data.value ?? {};
	F(o, s?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: u, run: d } = i(N), f = _(null), m = async (e) => {
		f.value = await x("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	}, h = [
		M("reference"),
		M("subject"),
		M("erasure.requested"),
		M("status"),
		M("erasure.certificate")
	];
	return t(S, { children: [
		t("div", {
			class: "row privacy-heading",
			children: [t("h2", {
				class: "grow",
				children: M("erasure.requests")
			}), t(e, {
				small: !0,
				icon: p,
				onClick: () => void d(dt),
				children: M("erasure.key")
			})]
		}),
		f.value && t(ut, {
			signed: f.value,
			onClose: () => f.value = null
		}),
		t(R, { problem: o.problem.value }),
		t(l, { text: u.value }),
		s?.length === 0 && t("p", {
			class: "soft",
			children: M("erasure.none")
		}),
		!!s?.length && t(z, {
			label: M("erasure.requests"),
			columns: h,
			children: s.map((n) => t("tr", { children: [
				t("td", {
					dir: "auto",
					children: n.reference
				}),
				t("td", { children: t(V, { of: n }) }),
				t("td", { children: [I(n.requested_at), t("p", {
					class: "soft small-text",
					children: j(n.requested_by)
				})] }),
				t("td", { children: t(tn, { erasure: n }) }),
				t("td", { children: n.certificates > 0 && t(e, {
					small: !0,
					onClick: () => void d(() => m(n.id)),
					children: M("erasure.certificate")
				}) })
			] }, n.id))
		}),
		(r || c) && t("div", {
			class: "row",
			children: [t(e, {
				small: !0,
				disabled: !r,
				onClick: () => n.value = n.value.slice(0, -1),
				children: M("erasure.newer")
			}), t(e, {
				small: !0,
				disabled: !c,
				onClick: () => n.value = [...n.value, c ?? ""],
				children: M("erasure.older")
			})]
		})
	] });
}
function tn({ erasure: { status: e, erased: n, conversations: r, held: i, contact_held: a, last_error: o } }) {
	let s = [
		M("erasure.progress", {
			erased: n,
			count: r
		}),
		i > 0 && M("erasure.heldCount", { count: i }),
		a && M("erasure.contactHeld")
	];
	return t(S, { children: [
		t("b", {
			role: "status",
			children: M(`erasure.${e}`)
		}),
		t("p", {
			class: "soft small-text",
			children: s.filter(Boolean).join(", ")
		}),
		o && t("p", {
			class: "error-line small-text",
			children: M("erasure.retrying", { error: o })
		})
	] });
}
function nn({ subject: n, onAccepted: r }) {
	let i = J(n), a = _(!1), { value: o } = i.resource.data, s = o?.contact_held || o?.conversations.some(({ held: e }) => e);
	return t(S, { children: [
		t(Y, { preview: i }),
		s && t(O, {
			kind: "warning",
			children: M("erasure.held")
		}),
		o && t("div", { children: t(e, {
			primary: !0,
			disabled: i.count === 0 && "session" in n,
			onClick: () => a.value = !0,
			children: M("erasure.start")
		}) }),
		a.value && t(rn, {
			subject: n,
			preview: i,
			onAccepted: r,
			onClose: () => a.value = !1
		})
	] });
}
function rn({ subject: e, preview: { resource: n, exclude: r, count: a }, onAccepted: o, onClose: s }) {
	let [l, u] = [_(""), _("")], { busy: d, error: f, run: p } = i(N), m = P(l.value, a), g = async () => {
		let t = {
			...e,
			exclude: r,
			reference: l.value.trim(),
			confirmed_count: a
		};
		await x("POST /v1/admin/erasures", {
			header: m,
			body: t,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof c && e.code === "erasure_changed" && n.load(), e;
		}), o();
	};
	return t(w, {
		title: M("erasure.confirm"),
		action: M("erasure.go"),
		disabled: d.value || u.value.trim() !== String(a),
		error: f.value,
		onSubmit: () => void p(g),
		onClose: s,
		children: [
			t("p", { children: M("session" in e ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			t(H, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			t(h, {
				label: M("erasure.type", { count: String(a) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var X = [...U, "service"], Z = 200;
function an({ subject: n, onPlaced: r }) {
	let a = _(""), { busy: o, error: s, run: c } = i(N), u = P(a.value), d = async () => {
		let e = {
			...n,
			reference: a.value.trim()
		};
		r((await x("POST /v1/admin/holds", {
			header: u,
			body: e
		})).already_erasing);
	};
	return t("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), c(d);
		},
		children: [t("div", {
			class: "admin-toolbar",
			children: [t("div", {
				class: "grow",
				children: t(H, {
					value: a.value,
					onInput: (e) => a.value = e
				})
			}), t(e, {
				type: "submit",
				primary: !0,
				disabled: o.value,
				children: M("holds.place")
			})]
		}), t(l, { text: s.value })]
	});
}
function on({ hold: { id: e, reference: n }, onClose: r }) {
	let { busy: a, error: o, run: s } = i(N), l = async () => {
		await x("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof c && e.status === 404)) throw e;
		}), r();
	};
	return t(w, {
		title: M("holds.releaseTitle", { reference: ne(n) }),
		action: M("holds.releaseGo"),
		disabled: a.value,
		error: o.value,
		onSubmit: () => void s(l),
		onClose: r,
		children: t("p", { children: M("holds.releaseHint") })
	});
}
function sn({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${M(t ? "retention.finished" : "retention.running", { time: I(t ?? e) })} ${M("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function cn({ rules: e }) {
	return e.length === 0 ? t("p", { children: M("retention.none") }) : t(z, {
		label: M("retention.title"),
		columns: [
			M("retention.data"),
			M("retention.keep"),
			M("retention.pending")
		],
		children: e.map(({ kind: e, service: n = "", keep: r, pending: i }) => t("tr", { children: [
			t("td", { children: M(`retention.${e}`, { service: D({
				section: "service",
				name: n
			}) }) }),
			t("td", { children: r ? L(r) : M("retention.forever") }),
			t("td", { children: i && t("b", { children: M("retention.from", {
				keep: L(i.keep),
				time: I(i.effective_at)
			}) }) })
		] }, `${e} ${n}`))
	});
}
function ln({ now: n, onConfirm: r }) {
	return t("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), r(String(new FormData(e.currentTarget).get("date")));
		},
		children: [t(O, {
			kind: "warning",
			children: M("retention.paused", { time: I(n) })
		}), t("div", {
			class: "admin-toolbar",
			children: [t(h, {
				label: M("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), t(e, {
				type: "submit",
				primary: !0,
				children: M("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = W(U), n = _(0);
		return t(S, { children: [
			t("h2", { children: M("erasure.title") }),
			t("p", {
				class: "soft",
				children: M("erasure.intro")
			}),
			t(q, { kinds: U }),
			e && t(nn, {
				subject: e,
				onAccepted: () => {
					n.value += 1, G();
				}
			}, JSON.stringify(e)),
			t(en, {}, n.value)
		] });
	},
	export: function() {
		let e = W(U);
		return t(S, { children: [
			t("h2", { children: M("export.title") }),
			t("p", {
				class: "soft",
				children: M("export.intro")
			}),
			t(q, { kinds: U }),
			e && t(ct, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let n = W(X), r = a(() => x("GET /v1/admin/holds", {}), ""), i = _([]), o = _(null), s = (e) => {
			i.value = e, G(), r.load();
		}, c = r.data.value?.holds, l = _(""), u = l.value.trim().toLowerCase(), d = (c ?? []).filter((e) => [
			e.reference,
			e.session,
			e.contact_id,
			e.service
		].some((e) => e?.toLowerCase().includes(u)));
		return t(S, { children: [
			t("h2", { children: M("holds.title") }),
			t("p", {
				class: "soft",
				children: M("holds.intro")
			}),
			t(q, { kinds: X }),
			n && t(an, {
				subject: n,
				onPlaced: s
			}, JSON.stringify(n)),
			i.value.length > 0 && t(O, {
				kind: "error",
				children: M("holds.tooLate", { ids: i.value.join(", ") })
			}),
			t("h2", {
				class: "privacy-heading",
				children: M("holds.active")
			}),
			t(R, { problem: r.problem.value }),
			c?.length === 0 && t("p", {
				class: "soft",
				children: M("holds.none")
			}),
			c && (c.length > Z || l.value) && t(h, {
				type: "search",
				label: M("holds.filter"),
				hint: M("holds.shown", {
					shown: Math.min(d.length, Z),
					total: c.length
				}),
				value: l.value,
				onInput: ({ currentTarget: e }) => l.value = e.value
			}),
			d.length > 0 && t(z, {
				label: M("holds.active"),
				columns: [
					M("reference"),
					M("subject"),
					M("holds.placed"),
					M("holds.action")
				],
				children: d.slice(0, Z).map((n) => t("tr", { children: [
					t("td", {
						dir: "auto",
						children: n.reference
					}),
					t("td", { children: t(V, { of: n }) }),
					t("td", { children: [I(n.placed_at), t("p", {
						class: "soft small-text",
						children: j(n.placed_by)
					})] }),
					t("td", { children: t(e, {
						small: !0,
						onClick: () => o.value = n,
						children: M("holds.release")
					}) })
				] }, n.id))
			}),
			o.value && t(on, {
				hold: o.value,
				onClose: () => {
					o.value = null, r.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let n = a(() => x("GET /v1/admin/retention", {}), ""), { value: r } = n.data, o = !!r && !r.paused && (r.pass_requested || !!r.pass && !r.pass.finished_at);
		F(n, o);
		let { error: s, run: c } = i(N), u = (e) => void c(() => e().then(() => n.load()));
		return t(S, { children: [
			t("h2", { children: M("retention.title") }),
			t("p", {
				class: "soft",
				children: [
					M("retention.intro"),
					" ",
					t(ce, {
						to: { section: "privacy" },
						children: T("retention.review")
					})
				]
			}),
			t(R, { problem: n.problem.value }),
			r?.paused && t(ln, {
				now: r.now,
				onConfirm: (e) => u(() => x("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			r && t(cn, { rules: r.rules }),
			r && t(S, { children: [t("div", {
				class: "row privacy-heading",
				children: [t("h2", {
					class: "grow",
					children: M("retention.pass")
				}), t(e, {
					small: !0,
					disabled: o || r.paused || !r.rules.some(({ keep: e }) => e),
					onClick: () => u(() => x("POST /v1/admin/retention/passes", {})),
					children: M("retention.run")
				})]
			}), t("p", {
				role: "status",
				children: r.pass ? sn(r.pass) : M("retention.noPass")
			})] }),
			t(l, { text: s.value })
		] });
	}
}, $ = Object.keys(Q);
function un() {
	let e = $.find((e) => e === v.value.tab) ?? "erasure", n = Q[e];
	return t(oe, {
		title: T("page.privacy"),
		class: "privacy",
		children: [t("fieldset", {
			class: "switch",
			children: [t("legend", {
				class: "unseen",
				children: M("tab.label")
			}), $.map((n) => t("label", { children: [t("input", {
				type: "radio",
				name: "privacy-tab",
				checked: n === e,
				onChange: () => g({ tab: n }, { step: !0 })
			}), M(`tab.${n}`)] }, n))]
		}), t(n, {})]
	});
}
export { un as default };
