import { $ as e, At as t, Br as n, Cr as r, Er as i, Ir as a, Kn as o, Ln as s, Mn as c, Nr as l, Rn as u, Sr as d, Vr as f, Xn as p, at as m, b as h, br as g, ct as ee, et as _, fn as v, ft as y, it as te, or as ne, ot as b, pt as x, rt as re, s as S, tr as ie, tt as ae, xr as oe, y as C, z as w } from "./shared.js";
import { I as se, f as ce, lt as T, r as E, w as D } from "./words.js";
import { t as le } from "./Sheet.js";
import { t as O } from "./Notice.js";
import { n as k, t as A } from "./labels.js";
import { i as j } from "./Versions.js";
import { t as ue } from "./Link.js";
// src/admin/privacy/i18n.ts
var M = oe({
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
	"find.history": "See all matches in the inbox",
	"find.notAnId": "A conversation ID has 36 characters. It is in the address of the open conversation.",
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
	"erasure.oneSubject": "Email threads with other subjects stay. To erase those too, erase the contact.",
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
}, { de: () => g(() => import("./privacy-de.js"), [], import.meta.url) }), de = 1e3, et = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function N(e) {
	let t = e.code && et[e.code];
	return t ? M(t) : ae(e);
}
var P = (...e) => ({ "Idempotency-Key": l(ie, e) });
function F(e, t) {
	n(() => {
		let n = t ? setTimeout(() => void e.load(), de) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var I = (e) => new Intl.DateTimeFormat(r.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), L = (e) => ce({ "x-kind": "duration" }, e), R = ({ problem: e }) => e && v(O, {
	kind: "error",
	children: N(e.details)
});
function z({ label: e, columns: t, children: n }) {
	return v("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: v("table", {
			class: "admin-table",
			children: [v("thead", { children: v("tr", { children: t.map((e) => v("th", {
				scope: "col",
				children: e
			}, e)) }) }), v("tbody", { children: n })]
		})
	});
}
var B = ({ session: e, children: t }) => v("a", {
	href: w({
		view: "all",
		open: e
	}),
	children: t
});
function V({ of: { session: e, contact_id: t, service: n } }) {
	let r = e ?? t, i = v("span", {
		title: r,
		children: r && !se.value ? `…${r.slice(-8)}` : r ?? n
	});
	return v(f, { children: [
		M(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? v(B, {
			session: e,
			children: i
		}) : i
	] });
}
var H = ({ value: e, onInput: t }) => v(x, {
	label: M("reference"),
	hint: M("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), U = ["contact", "session"], tt = 20, nt = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function W(e) {
	let { contact: t, session: n, service: r } = h.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var G = (e = {}) => C({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), K = async (e) => e ? (await c("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function q({ kinds: e }) {
	let t = W(e), r = a(null), i = a(!0);
	return n(() => {
		i.current || r.current?.querySelector("input.field, button")?.focus(), i.current = !1;
	}, [t === null]), v("div", {
		ref: r,
		children: t ? v(rt, { subject: t }) : v(at, { kinds: e })
	});
}
function rt({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = _(() => K(t), t).data.value?.[0];
	return v("div", {
		class: "privacy-subject",
		children: [v("div", {
			class: "grow",
			children: [n && v("p", { children: [
				v("b", {
					dir: "auto",
					children: k(n)
				}),
				" ",
				A(n)
			] }), v("p", { children: v(V, { of: e }) })]
		}), v(y, {
			small: !0,
			onClick: () => G(),
			children: M("find.change")
		})]
	});
}
function it({ id: e }) {
	let t = _(() => K(e), e).data.value?.[0];
	return v(y, {
		small: !0,
		onClick: () => G({ contact: e }),
		children: [
			v("bdi", { children: t ? k(t) : e }),
			" ",
			t && v("span", {
				class: "soft",
				children: A(t)
			})
		]
	});
}
function at({ kinds: e }) {
	let t = i("contact"), n = i(""), r = i(""), { data: a, problem: o } = _(() => K(n.value), n.value), s = (e) => {
		let i = String(new FormData(e).get("subject")).trim();
		r.value = t.value === "session" && !nt.test(i) ? M("find.notAnId") : "", t.value === "contact" ? n.value = i : r.value || G({ [t.value]: i });
	}, c = t.value === "contact" ? a.value : null;
	return v("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), s(e.currentTarget);
		},
		children: [
			v("div", {
				class: "admin-toolbar",
				children: [
					v(x, {
						label: M("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: M(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					v("div", {
						class: "grow",
						children: v(x, {
							label: M(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: r.value
						})
					}),
					v(y, {
						type: "submit",
						children: M(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			v(R, { problem: o.value }),
			v("p", {
				class: "soft",
				role: "status",
				children: c && M("find.count", { count: c.length })
			}),
			c?.map((e) => v(y, {
				class: "privacy-hit",
				onClick: () => G({ contact: e.contact_id }),
				children: [
					v("b", {
						dir: "auto",
						children: k(e)
					}),
					" ",
					v("span", {
						class: "soft cut",
						children: A(e)
					})
				]
			}, e.contact_id)),
			c && v(ot, { query: n.value })
		]
	});
}
function ot({ query: e }) {
	let t = `"${e.replaceAll("\"", " ")}"`, n = _(async () => s.peek() ? c("GET /v1/records", { query: {
		q: t,
		limit: tt
	} }) : null, t).data.value?.records.filter(({ contact_id: e, session: t }) => e === t) ?? [];
	return v(f, { children: [
		n.length > 0 && v("p", {
			class: "soft",
			children: M("find.conversations")
		}),
		n.map(({ session: e, contact: t, service: n, started: r }) => v(y, {
			class: "privacy-hit",
			onClick: () => G({ session: e }),
			children: [
				v("b", {
					dir: "auto",
					children: t.name ?? M("kind.session")
				}),
				" ",
				v("span", {
					class: "soft cut",
					children: [
						I(r),
						" · ",
						E({
							section: "service",
							name: n
						})
					]
				})
			]
		}, e)),
		v("p", {
			class: "soft",
			children: [
				M("find.noContact"),
				" ",
				v("a", {
					href: w({
						view: "all",
						q: t
					}),
					children: M("find.history")
				})
			]
		})
	] });
}
// src/admin/privacy/Preview.tsx
var st = 6e4;
function J(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: st
	}, n = _(() => c("POST /v1/admin/erasures", t), ""), r = i(new Set()), a = n.data.value?.conversations.map(({ session: e }) => e) ?? [], o = a.filter((e) => r.value.has(e));
	return {
		resource: n,
		excluded: r,
		exclude: o,
		toggle: (e) => {
			let t = new Set(r.value);
			t.delete(e) || t.add(e), r.value = t;
		},
		count: a.length - o.length
	};
}
var ct = ({ verified: e, open: t, held: n }) => [
	M(e ? "preview.verified" : "preview.unverified"),
	t && M("preview.open"),
	n && M("preview.held")
].filter(Boolean).join(", ");
function Y({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return v(R, { problem: e.problem.value });
	if (!r) return v("p", {
		class: "soft",
		children: M("loading")
	});
	let i = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].filter((e) => e !== "preview.unit" || !D.value).map((e) => M(e));
	return v(f, { children: [
		r.contacts.length > 1 && v("p", { children: M("preview.merged", { count: r.contacts.length }) }),
		r.duplicates?.length > 0 && v(O, {
			kind: "warning",
			children: M("preview.duplicates")
		}),
		r.duplicates?.map((e) => v("div", { children: v(it, { id: e }) }, e)),
		v("p", {
			class: "soft",
			children: M(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && v(z, {
			label: M("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return v("tr", {
					"data-session": r,
					children: [
						v("td", { children: v("input", {
							type: "checkbox",
							"aria-label": M("preview.includeOne", { time: I(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						v("td", { children: v(B, {
							session: r,
							children: I(i)
						}) }),
						v("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						v("td", { children: E({
							section: "service",
							name: a
						}) }),
						!D.value && v("td", { children: E({
							section: "unit",
							name: o
						}) }),
						v("td", { children: ct(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function lt(e) {
	let t = {
		Authorization: `Bearer ${u.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(M("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", o), r).catch(n);
	if (!i.ok) throw new p(i.status, await i.json().catch(() => null));
	S(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function ut({ subject: n }) {
	let r = J(n), a = i(!1), { busy: o, error: s, run: c } = e(N);
	return v(f, { children: [v(Y, { preview: r }), r.resource.data.value && v(f, { children: [
		v("label", {
			class: "row",
			children: [v("input", {
				type: "checkbox",
				checked: a.value,
				onChange: () => a.value = !a.value
			}), M("export.internal")]
		}),
		v("div", {
			class: "row",
			children: [v(y, {
				primary: !0,
				icon: t,
				"aria-disabled": o.value,
				onClick: () => void c(() => lt({
					...n,
					exclude: r.exclude,
					internal: a.value
				})),
				children: M("export.go")
			}), v("span", {
				class: "soft",
				role: "status",
				children: o.value && M("export.running")
			})]
		}),
		v(m, { text: s.value })
	] })] });
}
function dt(e) {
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
function en({ signed: e, onClose: n }) {
	let r = function(e) {
		let t = atob((e.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/"));
		return JSON.parse(new TextDecoder().decode(Uint8Array.from(t, (e) => e.charCodeAt(0))));
	}(e.certificate);
	return v(ee, {
		label: M("certificate.title"),
		class: "form-dialog privacy-certificate",
		onClose: n,
		children: v("form", { children: [
			v("h2", { children: M("certificate.title") }),
			v("dl", { children: dt(r).map(([e, t]) => v("div", { children: [v("dt", {
				class: "soft",
				children: M(e)
			}), v("dd", { children: t })] }, e)) }),
			v("h3", { children: M("certificate.remains") }),
			v("ul", {
				class: "admin-words",
				children: r.remains.map((e) => v("li", {
					lang: re(e),
					children: te(e).replace("in search_pending", "above")
				}, e))
			}),
			v("p", {
				class: "soft",
				children: M("certificate.proof")
			}),
			v("div", {
				class: "row wrap actions",
				children: [
					v(y, {
						onClick: n,
						children: ne("form.close")
					}),
					v(y, {
						icon: t,
						onClick: () => S(JSON.stringify(e, null, 2), `erasure-${r.request}.json`),
						children: M("certificate.download")
					}),
					v(y, {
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
var tn = async () => S((await c("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
function nn() {
	let n = i([]), r = n.value.at(-1) ?? "", a = _(() => c("GET /v1/admin/erasures", { query: { cursor: r } }), r), { erasures: o, cursor: s } = a.data.value ?? {};
	F(a, o?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: l, run: u } = e(N), d = i(null), p = async (e) => {
		d.value = await c("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	}, h = [
		M("reference"),
		M("subject"),
		M("erasure.requested"),
		M("status"),
		M("erasure.certificate")
	];
	return v(f, { children: [
		v("div", {
			class: "row privacy-heading",
			children: [v("h2", {
				class: "grow",
				children: M("erasure.requests")
			}), v(y, {
				small: !0,
				icon: t,
				onClick: () => void u(tn),
				children: M("erasure.key")
			})]
		}),
		d.value && v(en, {
			signed: d.value,
			onClose: () => d.value = null
		}),
		v(R, { problem: a.problem.value }),
		v(m, { text: l.value }),
		o?.length === 0 && v("p", {
			class: "soft",
			children: M("erasure.none")
		}),
		!!o?.length && v(z, {
			label: M("erasure.requests"),
			columns: h,
			children: o.map((e) => v("tr", { children: [
				v("td", {
					dir: "auto",
					children: e.reference
				}),
				v("td", { children: v(V, { of: e }) }),
				v("td", { children: [I(e.requested_at), v("p", {
					class: "soft small-text",
					children: j(e.requested_by)
				})] }),
				v("td", { children: v(rn, { erasure: e }) }),
				v("td", { children: e.certificates > 0 && v(y, {
					small: !0,
					onClick: () => void u(() => p(e.id)),
					children: M("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(r || s) && v("div", {
			class: "row",
			children: [v(y, {
				small: !0,
				disabled: !r,
				onClick: () => n.value = n.value.slice(0, -1),
				children: M("erasure.newer")
			}), v(y, {
				small: !0,
				disabled: !s,
				onClick: () => n.value = [...n.value, s ?? ""],
				children: M("erasure.older")
			})]
		})
	] });
}
function rn({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: a } }) {
	let o = [
		M("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && M("erasure.heldCount", { count: r }),
		i && M("erasure.contactHeld")
	];
	return v(f, { children: [
		v("b", {
			role: "status",
			children: M(`erasure.${e}`)
		}),
		v("p", {
			class: "soft small-text",
			children: o.filter(Boolean).join(", ")
		}),
		a && v("p", {
			class: "error-line small-text",
			children: M("erasure.retrying", { error: a })
		})
	] });
}
function an({ subject: e, onAccepted: t }) {
	let n = J(e), r = i(!1), { value: a } = n.resource.data, o = a?.contact_held || a?.conversations.some(({ held: e }) => e);
	return v(f, { children: [
		v(Y, { preview: n }),
		o && v(O, {
			kind: "warning",
			children: M("erasure.held")
		}),
		a && v("div", { children: v(y, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: M("erasure.start")
		}) }),
		r.value && v(on, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function on({ subject: t, preview: { resource: n, exclude: r, count: a }, onAccepted: o, onClose: s }) {
	let [l, u] = [i(""), i("")], { busy: d, error: f, run: m } = e(N), h = P(l.value, a), g = async () => {
		let e = {
			...t,
			exclude: r,
			reference: l.value.trim(),
			confirmed_count: a
		};
		await c("POST /v1/admin/erasures", {
			header: h,
			body: e,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof p && e.code === "erasure_changed" && n.load(), e;
		}), o();
	};
	return v(b, {
		title: M("erasure.confirm"),
		action: M("erasure.go"),
		disabled: d.value || u.value.trim() !== String(a),
		error: f.value,
		onSubmit: () => void m(g),
		onClose: s,
		children: [
			v("p", { children: M("session" in t ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			"session" in t && v("p", { children: M("erasure.oneSubject") }),
			v(H, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			v(x, {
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
function sn({ subject: t, onPlaced: n }) {
	let r = i(""), { busy: a, error: o, run: s } = e(N), l = P(r.value), u = async () => {
		let e = {
			...t,
			reference: r.value.trim()
		};
		n((await c("POST /v1/admin/holds", {
			header: l,
			body: e
		})).already_erasing);
	};
	return v("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), s(u);
		},
		children: [v("div", {
			class: "admin-toolbar",
			children: [v("div", {
				class: "grow",
				children: v(H, {
					value: r.value,
					onInput: (e) => r.value = e
				})
			}), v(y, {
				type: "submit",
				primary: !0,
				disabled: a.value,
				children: M("holds.place")
			})]
		}), v(m, { text: o.value })]
	});
}
function cn({ hold: { id: t, reference: n }, onClose: r }) {
	let { busy: i, error: a, run: o } = e(N), s = async () => {
		await c("DELETE /v1/admin/holds/{hold}", { path: { hold: t } }).catch((e) => {
			if (!(e instanceof p && e.status === 404)) throw e;
		}), r();
	};
	return v(b, {
		title: M("holds.releaseTitle", { reference: d(n) }),
		action: M("holds.releaseGo"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(s),
		onClose: r,
		children: v("p", { children: M("holds.releaseHint") })
	});
}
function ln({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${M(t ? "retention.finished" : "retention.running", { time: I(t ?? e) })} ${M("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function un({ rules: e }) {
	return e.length === 0 ? v("p", { children: M("retention.none") }) : v(z, {
		label: M("retention.title"),
		columns: [
			M("retention.data"),
			M("retention.keep"),
			M("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => v("tr", { children: [
			v("td", { children: M(`retention.${e}`, { service: E({
				section: "service",
				name: t
			}) }) }),
			v("td", { children: n ? L(n) : M("retention.forever") }),
			v("td", { children: r && v("b", { children: M("retention.from", {
				keep: L(r.keep),
				time: I(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function dn({ now: e, onConfirm: t }) {
	return v("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [v(O, {
			kind: "warning",
			children: M("retention.paused", { time: I(e) })
		}), v("div", {
			class: "admin-toolbar",
			children: [v(x, {
				label: M("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), v(y, {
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
		let e = W(U), t = i(0);
		return v(f, { children: [
			v("h2", { children: M("erasure.title") }),
			v("p", {
				class: "soft",
				children: M("erasure.intro")
			}),
			v(q, { kinds: U }),
			e && v(an, {
				subject: e,
				onAccepted: () => {
					t.value += 1, G();
				}
			}, JSON.stringify(e)),
			v(nn, {}, t.value)
		] });
	},
	export: function() {
		let e = W(U);
		return v(f, { children: [
			v("h2", { children: M("export.title") }),
			v("p", {
				class: "soft",
				children: M("export.intro")
			}),
			v(q, { kinds: U }),
			e && v(ut, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = W(X), t = _(() => c("GET /v1/admin/holds", {}), ""), n = i([]), r = i(null), a = (e) => {
			n.value = e, G(), t.load();
		}, o = t.data.value?.holds, s = i(""), l = s.value.trim().toLowerCase(), u = (o ?? []).filter((e) => [
			e.reference,
			e.session,
			e.contact_id,
			e.service
		].some((e) => e?.toLowerCase().includes(l)));
		return v(f, { children: [
			v("h2", { children: M("holds.title") }),
			v("p", {
				class: "soft",
				children: M("holds.intro")
			}),
			v(q, { kinds: X }),
			e && v(sn, {
				subject: e,
				onPlaced: a
			}, JSON.stringify(e)),
			n.value.length > 0 && v(O, {
				kind: "error",
				children: M("holds.tooLate", { ids: n.value.join(", ") })
			}),
			v("h2", {
				class: "privacy-heading",
				children: M("holds.active")
			}),
			v(R, { problem: t.problem.value }),
			o?.length === 0 && v("p", {
				class: "soft",
				children: M("holds.none")
			}),
			o && (o.length > Z || s.value) && v(x, {
				type: "search",
				label: M("holds.filter"),
				hint: M("holds.shown", {
					shown: Math.min(u.length, Z),
					total: o.length
				}),
				value: s.value,
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			u.length > 0 && v(z, {
				label: M("holds.active"),
				columns: [
					M("reference"),
					M("subject"),
					M("holds.placed"),
					M("holds.action")
				],
				children: u.slice(0, Z).map((e) => v("tr", { children: [
					v("td", {
						dir: "auto",
						children: e.reference
					}),
					v("td", { children: v(V, { of: e }) }),
					v("td", { children: [I(e.placed_at), v("p", {
						class: "soft small-text",
						children: j(e.placed_by)
					})] }),
					v("td", { children: v(y, {
						small: !0,
						onClick: () => r.value = e,
						children: M("holds.release")
					}) })
				] }, e.id))
			}),
			r.value && v(cn, {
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
		let t = _(() => c("GET /v1/admin/retention", {}), ""), { value: n } = t.data, r = !!n && !n.paused && (n.pass_requested || !!n.pass && !n.pass.finished_at);
		F(t, r);
		let { error: i, run: a } = e(N), o = (e) => void a(() => e().then(() => t.load()));
		return v(f, { children: [
			v("h2", { children: M("retention.title") }),
			v("p", {
				class: "soft",
				children: [
					M("retention.intro"),
					" ",
					v(ue, {
						to: { section: "privacy" },
						children: T("retention.review")
					})
				]
			}),
			v(R, { problem: t.problem.value }),
			n?.paused && v(dn, {
				now: n.now,
				onConfirm: (e) => o(() => c("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			n && v(un, { rules: n.rules }),
			n && v(f, { children: [v("div", {
				class: "row privacy-heading",
				children: [v("h2", {
					class: "grow",
					children: M("retention.pass")
				}), v(y, {
					small: !0,
					disabled: r || n.paused || !n.rules.some(({ keep: e }) => e),
					onClick: () => o(() => c("POST /v1/admin/retention/passes", {})),
					children: M("retention.run")
				})]
			}), v("p", {
				role: "status",
				children: n.pass ? ln(n.pass) : M("retention.noPass")
			})] }),
			v(m, { text: i.value })
		] });
	}
}, $ = Object.keys(Q);
function er() {
	let e = $.find((e) => e === h.value.tab) ?? "erasure", t = Q[e];
	return v(le, {
		title: T("page.privacy"),
		class: "privacy",
		children: [v("fieldset", {
			class: "switch",
			children: [v("legend", {
				class: "unseen",
				children: M("tab.label")
			}), $.map((t) => v("label", { children: [v("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => C({ tab: t }, { step: !0 })
			}), M(`tab.${t}`)] }, t))]
		}), v(t, {})]
	});
}
export { er as default };
