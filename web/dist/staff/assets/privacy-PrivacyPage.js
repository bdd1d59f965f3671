import { An as e, F as t, Fn as n, I as r, In as i, L as a, N as o, P as s, Q as c, Sn as l, Sr as u, Vn as d, Z as f, Zt as p, _r as m, ar as h, f as g, gn as _, ht as v, ir as ee, mr as y, nr as te, p as b, rr as ne, s as x, sr as S, v as re, xr as C, z as ie } from "./shared.js";
import { b as ae, c as w, q as T } from "./center.js";
import { t as oe } from "./Sheet.js";
import { t as E } from "./Notice.js";
import { f as se, r as ce } from "./words.js";
import { n as D, t as O } from "./labels.js";
import { i as k } from "./Versions.js";
import { t as le } from "./Link.js";
// src/admin/privacy/i18n.ts
var A = ne({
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
	"find.notAnId": "A conversation ID has 36 characters. It is in the address of the history page.",
	"preview.title": "Conversations",
	"preview.hint": "Exclude conversations of other people. Anyone could have typed the address of an unverified one.",
	"preview.none": "There are no conversations.",
	"preview.merged": "This covers {count} profiles of this person.",
	"preview.duplicates": "These contacts may be the same person, and are not included. Merge them first, or make a request for each.",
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
}, { de: () => te(() => import("./privacy-de.js"), [], import.meta.url) }), ue = 1e3, de = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function j(e) {
	let n = e.code && de[e.code];
	return n ? A(n) : t(e);
}
var M = (...e) => ({ "Idempotency-Key": y(i, e) });
function N(e, t) {
	C(() => {
		let n = t ? setTimeout(() => void e.load(), ue) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var P = (e) => new Intl.DateTimeFormat(h.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), F = (e) => se({ "x-kind": "duration" }, e), I = ({ problem: e }) => e && p(E, {
	kind: "error",
	children: j(e.details)
});
function L({ label: e, columns: t, children: n }) {
	return p("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: p("table", {
			class: "admin-table",
			children: [p("thead", { children: p("tr", { children: t.map((e) => p("th", {
				scope: "col",
				children: e
			}, e)) }) }), p("tbody", { children: n })]
		})
	});
}
var R = ({ session: e, children: t }) => p("a", {
	href: `${re("history")}?session=${e}`,
	children: t
});
function z({ of: { session: e, contact_id: t, service: n } }) {
	let r = e ?? t, i = p("span", {
		title: r,
		children: r && !ae.value ? `…${r.slice(-8)}` : r ?? n
	});
	return p(u, { children: [
		A(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? p(R, {
			session: e,
			children: i
		}) : i
	] });
}
var B = ({ value: e, onInput: t }) => p(c, {
	label: A("reference"),
	hint: A("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), V = ["contact", "session"], H = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function U(e) {
	let { contact: t, session: n, service: r } = b.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var W = (e = {}) => g({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), G = async (e) => e ? (await _("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function K({ kinds: e }) {
	let t = U(e), n = m(null), r = m(!0);
	return C(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), p("div", {
		ref: n,
		children: t ? p(et, { subject: t }) : p(nt, { kinds: e })
	});
}
function et({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = s(() => G(t), t).data.value?.[0];
	return p("div", {
		class: "privacy-subject",
		children: [p("div", {
			class: "grow",
			children: [n && p("p", { children: [
				p("b", {
					dir: "auto",
					children: D(n)
				}),
				" ",
				O(n)
			] }), p("p", { children: p(z, { of: e }) })]
		}), p(f, {
			small: !0,
			onClick: () => W(),
			children: A("find.change")
		})]
	});
}
function tt({ id: e }) {
	let t = s(() => G(e), e).data.value?.[0];
	return p(f, {
		small: !0,
		onClick: () => W({ contact: e }),
		children: [
			p("bdi", { children: t ? D(t) : e }),
			" ",
			t && p("span", {
				class: "soft",
				children: O(t)
			})
		]
	});
}
function nt({ kinds: e }) {
	let t = S("contact"), n = S(""), r = S(""), { data: i, problem: a } = s(() => G(n.value), n.value), o = (e) => {
		let i = String(new FormData(e).get("subject")).trim();
		r.value = t.value === "session" && !H.test(i) ? A("find.notAnId") : "", t.value === "contact" ? n.value = i : r.value || W({ [t.value]: i });
	}, l = t.value === "contact" ? i.value : null;
	return p("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), o(e.currentTarget);
		},
		children: [
			p("div", {
				class: "admin-toolbar",
				children: [
					p(c, {
						label: A("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: A(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					p("div", {
						class: "grow",
						children: p(c, {
							label: A(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: r.value
						})
					}),
					p(f, {
						type: "submit",
						children: A(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			p(I, { problem: a.value }),
			p("p", {
				class: "soft",
				role: "status",
				children: l && A("find.count", { count: l.length })
			}),
			l?.map((e) => p(f, {
				class: "privacy-hit",
				onClick: () => W({ contact: e.contact_id }),
				children: [
					p("b", {
						dir: "auto",
						children: D(e)
					}),
					" ",
					p("span", {
						class: "soft cut",
						children: O(e)
					})
				]
			}, e.contact_id))
		]
	});
}
// src/admin/privacy/Preview.tsx
var rt = 6e4;
function q(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: rt
	}, n = s(() => _("POST /v1/admin/erasures", t), ""), r = S(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], a = i.filter((e) => r.value.has(e));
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
var it = ({ verified: e, open: t, held: n }) => [
	A(e ? "preview.verified" : "preview.unverified"),
	t && A("preview.open"),
	n && A("preview.held")
].filter(Boolean).join(", ");
function J({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return p(I, { problem: e.problem.value });
	if (!r) return p("p", {
		class: "soft",
		children: A("loading")
	});
	let i = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].filter((e) => e !== "preview.unit" || !w.value).map((e) => A(e));
	return p(u, { children: [
		r.contacts.length > 1 && p("p", { children: A("preview.merged", { count: r.contacts.length }) }),
		r.duplicates?.length > 0 && p(E, {
			kind: "warning",
			children: A("preview.duplicates")
		}),
		r.duplicates?.map((e) => p("div", { children: p(tt, { id: e }) }, e)),
		p("p", {
			class: "soft",
			children: A(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && p(L, {
			label: A("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return p("tr", {
					"data-session": r,
					children: [
						p("td", { children: p("input", {
							type: "checkbox",
							"aria-label": A("preview.includeOne", { time: P(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						p("td", { children: p(R, {
							session: r,
							children: P(i)
						}) }),
						p("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						p("td", { children: a }),
						!w.value && p("td", { children: o }),
						p("td", { children: it(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function at(t) {
	let r = {
		Authorization: `Bearer ${l.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, i = () => Promise.reject(A("export.interrupted")), a = {
		method: "POST",
		headers: r,
		body: JSON.stringify(t)
	}, o = await fetch(new URL("v1/admin/access-exports", n), a).catch(i);
	if (!o.ok) throw new e(o.status, await o.json().catch(() => null));
	x(await o.blob().catch(i), `access-export-${t.contact_id ?? t.session}.zip`);
}
function ot({ subject: e }) {
	let t = q(e), n = S(!1), { busy: i, error: a, run: s } = o(j);
	return p(u, { children: [p(J, { preview: t }), t.resource.data.value && p(u, { children: [
		p("label", {
			class: "row",
			children: [p("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), A("export.internal")]
		}),
		p("div", {
			class: "row",
			children: [p(f, {
				primary: !0,
				icon: v,
				"aria-disabled": i.value,
				onClick: () => void s(() => at({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: A("export.go")
			}), p("span", {
				class: "soft",
				role: "status",
				children: i.value && A("export.running")
			})]
		}),
		p(r, { text: a.value })
	] })] });
}
function st(e) {
	let { conversations: t, events: n, files: r, session: i, contact_id: a, held_conversations: o, residual_period: s } = e, c = [o > 0 && A("erasure.heldCount", { count: o }), e.contact_held && A("erasure.contactHeld")];
	return [
		["reference", e.reference],
		["status", A(`erasure.${e.status}`)],
		[i ? "kind.session" : "kind.contact", i ?? a],
		["certificate.request", e.request],
		["erasure.requested", `${P(e.requested_at)} · ${k(e.requested_by)}`],
		["certificate.issued", P(e.issued_at)],
		["certificate.erased", A("certificate.counts", {
			conversations: t,
			events: n,
			files: r
		})],
		["certificate.held", c.filter(Boolean).join(", ")],
		["certificate.excluded", e.excluded_conversations],
		["certificate.integrations", e.integrations.join(", ")],
		["certificate.search", e.search_pending.join(", ")],
		["certificate.residual", s && F(s)]
	].filter(([, e]) => e);
}
function ct({ signed: e, onClose: t }) {
	let n = function(e) {
		let t = atob((e.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
		return JSON.parse(new TextDecoder().decode(Uint8Array.from(t, (e) => e.charCodeAt(0))));
	}(e.certificate);
	return p(ie, {
		label: A("certificate.title"),
		class: "form-dialog privacy-certificate",
		onClose: t,
		children: p("form", { children: [
			p("h2", { children: A("certificate.title") }),
			p("dl", { children: st(n).map(([e, t]) => p("div", { children: [p("dt", {
				class: "soft",
				children: A(e)
			}), p("dd", { children: t })] }, e)) }),
			p("h3", { children: A("certificate.remains") }),
			p("ul", {
				class: "admin-words",
				lang: "en",
				children: n.remains.map((e) => p("li", { children: e.replace("in search_pending", "above") }, e))
			}),
			p("p", {
				class: "soft",
				children: A("certificate.proof")
			}),
			p("div", {
				class: "row wrap actions",
				children: [
					p(f, {
						onClick: t,
						children: d("form.close")
					}),
					p(f, {
						icon: v,
						onClick: () => x(JSON.stringify(e, null, 2), `erasure-${n.request}.json`),
						children: A("certificate.download")
					}),
					p(f, {
						primary: !0,
						onClick: () => print(),
						children: A("certificate.print")
					})
				]
			})
		] })
	});
}
// src/admin/privacy/ErasureList.tsx
var lt = async () => x((await _("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
function ut() {
	let e = S([]), t = e.value.at(-1) ?? "", n = s(() => _("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: i, cursor: a } = n.data.value ?? {};
	N(n, i?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: c, run: l } = o(j), d = S(null), m = async (e) => {
		d.value = await _("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	}, h = [
		A("reference"),
		A("subject"),
		A("erasure.requested"),
		A("status"),
		A("erasure.certificate")
	];
	return p(u, { children: [
		p("div", {
			class: "row privacy-heading",
			children: [p("h2", {
				class: "grow",
				children: A("erasure.requests")
			}), p(f, {
				small: !0,
				icon: v,
				onClick: () => void l(lt),
				children: A("erasure.key")
			})]
		}),
		d.value && p(ct, {
			signed: d.value,
			onClose: () => d.value = null
		}),
		p(I, { problem: n.problem.value }),
		p(r, { text: c.value }),
		i?.length === 0 && p("p", {
			class: "soft",
			children: A("erasure.none")
		}),
		!!i?.length && p(L, {
			label: A("erasure.requests"),
			columns: h,
			children: i.map((e) => p("tr", { children: [
				p("td", {
					dir: "auto",
					children: e.reference
				}),
				p("td", { children: p(z, { of: e }) }),
				p("td", { children: [P(e.requested_at), p("p", {
					class: "soft small-text",
					children: k(e.requested_by)
				})] }),
				p("td", { children: p(dt, { erasure: e }) }),
				p("td", { children: e.certificates > 0 && p(f, {
					small: !0,
					onClick: () => void l(() => m(e.id)),
					children: A("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || a) && p("div", {
			class: "row",
			children: [p(f, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: A("erasure.newer")
			}), p(f, {
				small: !0,
				disabled: !a,
				onClick: () => e.value = [...e.value, a ?? ""],
				children: A("erasure.older")
			})]
		})
	] });
}
function dt({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: a } }) {
	let o = [
		A("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && A("erasure.heldCount", { count: r }),
		i && A("erasure.contactHeld")
	];
	return p(u, { children: [
		p("b", {
			role: "status",
			children: A(`erasure.${e}`)
		}),
		p("p", {
			class: "soft small-text",
			children: o.filter(Boolean).join(", ")
		}),
		a && p("p", {
			class: "error-line small-text",
			children: A("erasure.retrying", { error: a })
		})
	] });
}
function en({ subject: e, onAccepted: t }) {
	let n = q(e), r = S(!1), { value: i } = n.resource.data, a = i?.contact_held || i?.conversations.some(({ held: e }) => e);
	return p(u, { children: [
		p(J, { preview: n }),
		a && p(E, {
			kind: "warning",
			children: A("erasure.held")
		}),
		i && p("div", { children: p(f, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: A("erasure.start")
		}) }),
		r.value && p(tn, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function tn({ subject: t, preview: { resource: n, exclude: r, count: i }, onAccepted: s, onClose: l }) {
	let [u, d] = [S(""), S("")], { busy: f, error: m, run: h } = o(j), g = M(u.value, i), v = async () => {
		let a = {
			...t,
			exclude: r,
			reference: u.value.trim(),
			confirmed_count: i
		};
		await _("POST /v1/admin/erasures", {
			header: g,
			body: a,
			timeoutMs: 6e4
		}).catch((t) => {
			throw t instanceof e && t.code === "erasure_changed" && n.load(), t;
		}), s();
	};
	return p(a, {
		title: A("erasure.confirm"),
		action: A("erasure.go"),
		disabled: f.value || d.value.trim() !== String(i),
		error: m.value,
		onSubmit: () => void h(v),
		onClose: l,
		children: [
			p("p", { children: A("session" in t ? "erasure.conversations" : "erasure.contact", { count: i }) }),
			p(B, {
				value: u.value,
				onInput: (e) => u.value = e
			}),
			p(c, {
				label: A("erasure.type", { count: String(i) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Y = [...V, "service"], X = 200;
function Z({ subject: e, onPlaced: t }) {
	let n = S(""), { busy: i, error: a, run: s } = o(j), c = M(n.value), l = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await _("POST /v1/admin/holds", {
			header: c,
			body: r
		})).already_erasing);
	};
	return p("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), s(l);
		},
		children: [p("div", {
			class: "admin-toolbar",
			children: [p("div", {
				class: "grow",
				children: p(B, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), p(f, {
				type: "submit",
				primary: !0,
				disabled: i.value,
				children: A("holds.place")
			})]
		}), p(r, { text: a.value })]
	});
}
function nn({ hold: { id: t, reference: n }, onClose: r }) {
	let { busy: i, error: s, run: c } = o(j), l = async () => {
		await _("DELETE /v1/admin/holds/{hold}", { path: { hold: t } }).catch((t) => {
			if (!(t instanceof e && t.status === 404)) throw t;
		}), r();
	};
	return p(a, {
		title: A("holds.releaseTitle", { reference: ee(n) }),
		action: A("holds.releaseGo"),
		disabled: i.value,
		error: s.value,
		onSubmit: () => void c(l),
		onClose: r,
		children: p("p", { children: A("holds.releaseHint") })
	});
}
function rn({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${A(t ? "retention.finished" : "retention.running", { time: P(t ?? e) })} ${A("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function an({ rules: e }) {
	return e.length === 0 ? p("p", { children: A("retention.none") }) : p(L, {
		label: A("retention.title"),
		columns: [
			A("retention.data"),
			A("retention.keep"),
			A("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => p("tr", { children: [
			p("td", { children: A(`retention.${e}`, { service: ce({
				section: "service",
				name: t
			}) }) }),
			p("td", { children: n ? F(n) : A("retention.forever") }),
			p("td", { children: r && p("b", { children: A("retention.from", {
				keep: F(r.keep),
				time: P(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function on({ now: e, onConfirm: t }) {
	return p("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [p(E, {
			kind: "warning",
			children: A("retention.paused", { time: P(e) })
		}), p("div", {
			class: "admin-toolbar",
			children: [p(c, {
				label: A("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), p(f, {
				type: "submit",
				primary: !0,
				children: A("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = U(V), t = S(0);
		return p(u, { children: [
			p("h2", { children: A("erasure.title") }),
			p("p", {
				class: "soft",
				children: A("erasure.intro")
			}),
			p(K, { kinds: V }),
			e && p(en, {
				subject: e,
				onAccepted: () => {
					t.value += 1, W();
				}
			}, JSON.stringify(e)),
			p(ut, {}, t.value)
		] });
	},
	export: function() {
		let e = U(V);
		return p(u, { children: [
			p("h2", { children: A("export.title") }),
			p("p", {
				class: "soft",
				children: A("export.intro")
			}),
			p(K, { kinds: V }),
			e && p(ot, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = U(Y), t = s(() => _("GET /v1/admin/holds", {}), ""), n = S([]), r = S(null), i = (e) => {
			n.value = e, W(), t.load();
		}, a = t.data.value?.holds, o = S(""), l = o.value.trim().toLowerCase(), d = (a ?? []).filter((e) => [
			e.reference,
			e.session,
			e.contact_id,
			e.service
		].some((e) => e?.toLowerCase().includes(l)));
		return p(u, { children: [
			p("h2", { children: A("holds.title") }),
			p("p", {
				class: "soft",
				children: A("holds.intro")
			}),
			p(K, { kinds: Y }),
			e && p(Z, {
				subject: e,
				onPlaced: i
			}, JSON.stringify(e)),
			n.value.length > 0 && p(E, {
				kind: "error",
				children: A("holds.tooLate", { ids: n.value.join(", ") })
			}),
			p("h2", {
				class: "privacy-heading",
				children: A("holds.active")
			}),
			p(I, { problem: t.problem.value }),
			a?.length === 0 && p("p", {
				class: "soft",
				children: A("holds.none")
			}),
			a && (a.length > X || o.value) && p(c, {
				type: "search",
				label: A("holds.filter"),
				hint: A("holds.shown", {
					shown: Math.min(d.length, X),
					total: a.length
				}),
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			d.length > 0 && p(L, {
				label: A("holds.active"),
				columns: [
					A("reference"),
					A("subject"),
					A("holds.placed"),
					A("holds.action")
				],
				children: d.slice(0, X).map((e) => p("tr", { children: [
					p("td", {
						dir: "auto",
						children: e.reference
					}),
					p("td", { children: p(z, { of: e }) }),
					p("td", { children: [P(e.placed_at), p("p", {
						class: "soft small-text",
						children: k(e.placed_by)
					})] }),
					p("td", { children: p(f, {
						small: !0,
						onClick: () => r.value = e,
						children: A("holds.release")
					}) })
				] }, e.id))
			}),
			r.value && p(nn, {
				hold: r.value,
				onClose: () => {
					r.value = null, t.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let e = s(() => _("GET /v1/admin/retention", {}), ""), { value: t } = e.data, n = !!t && !t.paused && (t.pass_requested || !!t.pass && !t.pass.finished_at);
		N(e, n);
		let { error: i, run: a } = o(j), c = (t) => void a(() => t().then(() => e.load()));
		return p(u, { children: [
			p("h2", { children: A("retention.title") }),
			p("p", {
				class: "soft",
				children: [
					A("retention.intro"),
					" ",
					p(le, {
						to: { section: "privacy" },
						children: T("retention.review")
					})
				]
			}),
			p(I, { problem: e.problem.value }),
			t?.paused && p(on, {
				now: t.now,
				onConfirm: (e) => c(() => _("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && p(an, { rules: t.rules }),
			t && p(u, { children: [p("div", {
				class: "row privacy-heading",
				children: [p("h2", {
					class: "grow",
					children: A("retention.pass")
				}), p(f, {
					small: !0,
					disabled: n || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => c(() => _("POST /v1/admin/retention/passes", {})),
					children: A("retention.run")
				})]
			}), p("p", {
				role: "status",
				children: t.pass ? rn(t.pass) : A("retention.noPass")
			})] }),
			p(r, { text: i.value })
		] });
	}
}, $ = Object.keys(Q);
function sn() {
	let e = $.find((e) => e === b.value.tab) ?? "erasure", t = Q[e];
	return p(oe, {
		title: T("page.privacy"),
		class: "privacy",
		children: [p("fieldset", {
			class: "switch",
			children: [p("legend", {
				class: "unseen",
				children: A("tab.label")
			}), $.map((t) => p("label", { children: [p("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => g({ tab: t }, { step: !0 })
			}), A(`tab.${t}`)] }, t))]
		}), p(t, {})]
	});
}
export { sn as default };
