import { An as e, C as t, Dn as n, F as r, Hn as i, Jt as a, Kn as o, Mn as s, On as c, P as l, S as u, T as d, Z as f, Zt as p, cn as m, i as h, jt as g, kn as _, l as v, nn as y, qn as b, r as x, sn as ee, w as S, x as C, zn as te } from "./shared.js";
import { n as w, r as ne, t as re } from "./Sheet.js";
import { n as T, t as E } from "./labels.js";
import { t as D } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var O = c({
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
	"holds.none": "There are no legal holds.",
	"holds.placed": "Placed",
	"holds.action": "Action",
	"holds.release": "Release",
	"holds.releaseTitle": "Release the hold {reference}?",
	"holds.releaseHint": "Waiting erasure requests and retention may then delete the data at once.",
	"holds.releaseGo": "Release hold",
	"retention.title": "Retention rules",
	"retention.intro": "Set the periods in each service (keep) and in the privacy settings. Data without a rule is kept forever.",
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
	"error.level": "This requires storage level 3. Add a [privacy] section to the configuration."
}, { de: () => n(() => import("./privacy-de.js"), [], import.meta.url) }), k = 1e3, A = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function j(e) {
	let n = e.code && A[e.code];
	return n ? O(n) : t(e);
}
var M = (...e) => ({ "Idempotency-Key": te(m, e) });
function N(e, t) {
	o(() => {
		let n = t ? setTimeout(() => void e.load(), k) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var P = (t) => new Intl.DateTimeFormat(e.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(t)), F = ({ problem: e }) => e && g(w, {
	kind: "error",
	children: j(e.details)
});
function I({ label: e, columns: t, children: n }) {
	return g("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: g("table", {
			class: "admin-table",
			children: [g("thead", { children: g("tr", { children: t.map((e) => g("th", {
				scope: "col",
				children: e
			}, e)) }) }), g("tbody", { children: n })]
		})
	});
}
var L = ({ session: e, children: t }) => g("a", {
	href: `${v("history")}?session=${e}`,
	children: t
});
function R({ of: { session: e, contact_id: t, service: n } }) {
	let r = g("code", { children: e ?? t ?? n });
	return g(b, { children: [
		O(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? g(L, {
			session: e,
			children: r
		}) : r
	] });
}
var z = ({ value: e, onInput: t }) => g(r, {
	label: O("reference"),
	hint: O("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), B = ["contact", "session"], ie = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function V(e) {
	let { contact: t, session: n, service: r } = h.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var H = (e = {}) => x({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), U = async (e) => e ? (await a("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function W({ kinds: e }) {
	let t = V(e), n = i(null), r = i(!0);
	return o(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), g("div", {
		ref: n,
		children: t ? g(G, { subject: t }) : g(q, { kinds: e })
	});
}
function G({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = u(() => U(t), t).data.value?.[0];
	return g("div", {
		class: "privacy-subject",
		children: [g("div", {
			class: "grow",
			children: [n && g("p", { children: [
				g("b", {
					dir: "auto",
					children: T(n)
				}),
				" ",
				E(n)
			] }), g("p", { children: g(R, { of: e }) })]
		}), g(l, {
			small: !0,
			onClick: () => H(),
			children: O("find.change")
		})]
	});
}
function K({ id: e }) {
	let t = u(() => U(e), e).data.value?.[0];
	return g(l, {
		small: !0,
		onClick: () => H({ contact: e }),
		children: [
			g("bdi", { children: t ? T(t) : e }),
			" ",
			t && g("span", {
				class: "soft",
				children: E(t)
			})
		]
	});
}
function q({ kinds: e }) {
	let t = s("contact"), n = s(""), i = s(""), { data: a, problem: o } = u(() => U(n.value), n.value), c = (e) => {
		let r = String(new FormData(e).get("subject")).trim();
		i.value = t.value === "session" && !ie.test(r) ? O("find.notAnId") : "", t.value === "contact" ? n.value = r : i.value || H({ [t.value]: r });
	}, d = t.value === "contact" ? a.value : null;
	return g("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), c(e.currentTarget);
		},
		children: [
			g("div", {
				class: "admin-toolbar",
				children: [
					g(r, {
						label: O("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: O(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					g("div", {
						class: "grow",
						children: g(r, {
							label: O(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: i.value
						})
					}),
					g(l, {
						type: "submit",
						children: O(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			g(F, { problem: o.value }),
			g("p", {
				class: "soft",
				role: "status",
				children: d && O("find.count", { count: d.length })
			}),
			d?.map((e) => g(l, {
				class: "privacy-hit",
				onClick: () => H({ contact: e.contact_id }),
				children: [
					g("b", {
						dir: "auto",
						children: T(e)
					}),
					" ",
					g("span", {
						class: "soft cut",
						children: E(e)
					})
				]
			}, e.contact_id))
		]
	});
}
// src/admin/privacy/Preview.tsx
var J = 6e4;
function Y(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: J
	}, n = u(() => a("POST /v1/admin/erasures", t), ""), r = s(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], o = i.filter((e) => r.value.has(e));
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
var ae = ({ verified: e, open: t, held: n }) => [
	O(e ? "preview.verified" : "preview.unverified"),
	t && O("preview.open"),
	n && O("preview.held")
].filter(Boolean).join(", ");
function X({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return g(F, { problem: e.problem.value });
	if (!r) return g("p", {
		class: "soft",
		children: O("loading")
	});
	let i = [
		O("preview.include"),
		O("preview.started"),
		O("kind.service"),
		O("preview.unit"),
		O("status")
	];
	return g(b, { children: [
		r.contacts.length > 1 && g("p", { children: O("preview.merged", { count: r.contacts.length }) }),
		r.duplicates?.length > 0 && g(w, {
			kind: "warning",
			children: O("preview.duplicates")
		}),
		r.duplicates?.map((e) => g("div", { children: g(K, { id: e }) }, e)),
		g("p", {
			class: "soft",
			children: O(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && g(I, {
			label: O("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return g("tr", {
					"data-session": r,
					children: [
						g("td", { children: g("input", {
							type: "checkbox",
							"aria-label": O("preview.includeOne", { time: P(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						g("td", { children: g(L, {
							session: r,
							children: P(i)
						}) }),
						g("td", { children: a }),
						g("td", { children: o }),
						g("td", { children: ae(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function oe(e) {
	let t = {
		Authorization: `Bearer ${p.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(O("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", ee), r).catch(n);
	if (!i.ok) throw new y(i.status, await i.json().catch(() => null));
	D(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function se({ subject: e }) {
	let t = Y(e), n = s(!1), { busy: r, error: i, run: a } = C(j);
	return g(b, { children: [g(X, { preview: t }), t.resource.data.value && g(b, { children: [
		g("label", {
			class: "row",
			children: [g("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), O("export.internal")]
		}),
		g("div", {
			class: "row",
			children: [g(l, {
				primary: !0,
				icon: f,
				"aria-disabled": r.value,
				onClick: () => void a(() => oe({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: O("export.go")
			}), g("span", {
				class: "soft",
				role: "status",
				children: r.value && O("export.running")
			})]
		}),
		g(S, { text: i.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var ce = async () => D((await a("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function le(e) {
	let t = await a("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	D(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function ue() {
	let e = s([]), t = e.value.at(-1) ?? "", n = u(() => a("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: r, cursor: i } = n.data.value ?? {};
	N(n, r?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: o, run: c } = C(j), d = [
		O("reference"),
		O("subject"),
		O("erasure.requested"),
		O("status"),
		O("erasure.certificate")
	];
	return g(b, { children: [
		g("div", {
			class: "row privacy-heading",
			children: [g("h2", {
				class: "grow",
				children: O("erasure.requests")
			}), g(l, {
				small: !0,
				icon: f,
				onClick: () => void c(ce),
				children: O("erasure.key")
			})]
		}),
		g(F, { problem: n.problem.value }),
		g(S, { text: o.value }),
		r?.length === 0 && g("p", {
			class: "soft",
			children: O("erasure.none")
		}),
		!!r?.length && g(I, {
			label: O("erasure.requests"),
			columns: d,
			children: r.map((e) => g("tr", { children: [
				g("td", {
					dir: "auto",
					children: e.reference
				}),
				g("td", { children: g(R, { of: e }) }),
				g("td", { children: [P(e.requested_at), g("p", {
					class: "soft small-text",
					children: e.requested_by
				})] }),
				g("td", { children: g(de, { erasure: e }) }),
				g("td", { children: e.certificates > 0 && g(l, {
					small: !0,
					icon: f,
					onClick: () => void c(() => le(e.id)),
					children: O("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || i) && g("div", {
			class: "row",
			children: [g(l, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: O("erasure.newer")
			}), g(l, {
				small: !0,
				disabled: !i,
				onClick: () => e.value = [...e.value, i ?? ""],
				children: O("erasure.older")
			})]
		})
	] });
}
function de({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: a } }) {
	let o = [
		O("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && O("erasure.heldCount", { count: r }),
		i && O("erasure.contactHeld")
	];
	return g(b, { children: [
		g("b", {
			role: "status",
			children: O(`erasure.${e}`)
		}),
		g("p", {
			class: "soft small-text",
			children: o.filter(Boolean).join(", ")
		}),
		a && g("p", {
			class: "error-line small-text",
			children: O("erasure.retrying", { error: a })
		})
	] });
}
function et({ subject: e, onAccepted: t }) {
	let n = Y(e), r = s(!1), { value: i } = n.resource.data, a = i?.contact_held || i?.conversations.some(({ held: e }) => e);
	return g(b, { children: [
		g(X, { preview: n }),
		a && g(w, {
			kind: "warning",
			children: O("erasure.held")
		}),
		i && g("div", { children: g(l, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: O("erasure.start")
		}) }),
		r.value && g(tt, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function tt({ subject: e, preview: { resource: t, exclude: n, count: i }, onAccepted: o, onClose: c }) {
	let [l, u] = [s(""), s("")], { busy: f, error: p, run: m } = C(j), h = M(l.value, i), _ = async () => {
		let r = {
			...e,
			exclude: n,
			reference: l.value.trim(),
			confirmed_count: i
		};
		await a("POST /v1/admin/erasures", {
			header: h,
			body: r,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof y && e.code === "erasure_changed" && t.load(), e;
		}), o();
	};
	return g(d, {
		title: O("erasure.confirm"),
		action: O("erasure.go"),
		disabled: f.value || u.value.trim() !== String(i),
		error: p.value,
		onSubmit: () => void m(_),
		onClose: c,
		children: [
			g("p", { children: O("session" in e ? "erasure.conversations" : "erasure.contact", { count: i }) }),
			g(z, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			g(r, {
				label: O("erasure.type", { count: String(i) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...B, "service"];
function nt({ subject: e, onPlaced: t }) {
	let n = s(""), { busy: r, error: i, run: o } = C(j), c = M(n.value), u = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await a("POST /v1/admin/holds", {
			header: c,
			body: r
		})).already_erasing);
	};
	return g("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), o(u);
		},
		children: [g("div", {
			class: "admin-toolbar",
			children: [g("div", {
				class: "grow",
				children: g(z, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), g(l, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: O("holds.place")
			})]
		}), g(S, { text: i.value })]
	});
}
function rt({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: r, error: i, run: o } = C(j), s = async () => {
		await a("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof y && e.status === 404)) throw e;
		}), n();
	};
	return g(d, {
		title: O("holds.releaseTitle", { reference: _(t) }),
		action: O("holds.releaseGo"),
		disabled: r.value,
		error: i.value,
		onSubmit: () => void o(s),
		onClose: n,
		children: g("p", { children: O("holds.releaseHint") })
	});
}
function it({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${O(t ? "retention.finished" : "retention.running", { time: P(t ?? e) })} ${O("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function at({ rules: e }) {
	return e.length === 0 ? g("p", { children: O("retention.none") }) : g(I, {
		label: O("retention.title"),
		columns: [
			O("retention.data"),
			O("retention.keep"),
			O("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => g("tr", { children: [
			g("td", { children: O(`retention.${e}`, { service: t }) }),
			g("td", { children: n ?? O("retention.forever") }),
			g("td", { children: r && g("b", { children: O("retention.from", {
				keep: r.keep,
				time: P(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function ot({ now: e, onConfirm: t }) {
	return g("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [g(w, {
			kind: "warning",
			children: O("retention.paused", { time: P(e) })
		}), g("div", {
			class: "admin-toolbar",
			children: [g(r, {
				label: O("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), g(l, {
				type: "submit",
				primary: !0,
				children: O("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = V(B), t = s(0);
		return g(b, { children: [
			g("h2", { children: O("erasure.title") }),
			g("p", {
				class: "soft",
				children: O("erasure.intro")
			}),
			g(W, { kinds: B }),
			e && g(et, {
				subject: e,
				onAccepted: () => {
					t.value += 1, H();
				}
			}, JSON.stringify(e)),
			g(ue, {}, t.value)
		] });
	},
	export: function() {
		let e = V(B);
		return g(b, { children: [
			g("h2", { children: O("export.title") }),
			g("p", {
				class: "soft",
				children: O("export.intro")
			}),
			g(W, { kinds: B }),
			e && g(se, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = V(Z), t = u(() => a("GET /v1/admin/holds", {}), ""), n = s([]), r = s(null), i = (e) => {
			n.value = e, H(), t.load();
		}, o = t.data.value?.holds;
		return g(b, { children: [
			g("h2", { children: O("holds.title") }),
			g("p", {
				class: "soft",
				children: O("holds.intro")
			}),
			g(W, { kinds: Z }),
			e && g(nt, {
				subject: e,
				onPlaced: i
			}, JSON.stringify(e)),
			n.value.length > 0 && g(w, {
				kind: "error",
				children: O("holds.tooLate", { ids: n.value.join(", ") })
			}),
			g("h2", {
				class: "privacy-heading",
				children: O("holds.active")
			}),
			g(F, { problem: t.problem.value }),
			o?.length === 0 && g("p", {
				class: "soft",
				children: O("holds.none")
			}),
			!!o?.length && g(I, {
				label: O("holds.active"),
				columns: [
					O("reference"),
					O("subject"),
					O("holds.placed"),
					O("holds.action")
				],
				children: o.map((e) => g("tr", { children: [
					g("td", {
						dir: "auto",
						children: e.reference
					}),
					g("td", { children: g(R, { of: e }) }),
					g("td", { children: [P(e.placed_at), g("p", {
						class: "soft small-text",
						children: e.placed_by
					})] }),
					g("td", { children: g(l, {
						small: !0,
						onClick: () => r.value = e,
						children: O("holds.release")
					}) })
				] }, e.id))
			}),
			r.value && g(rt, {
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
		let e = u(() => a("GET /v1/admin/retention", {}), ""), { value: t } = e.data, n = !!t && !t.paused && (t.pass_requested || !!t.pass && !t.pass.finished_at);
		N(e, n);
		let { error: r, run: i } = C(j), o = (t) => void i(() => t().then(() => e.load()));
		return g(b, { children: [
			g("h2", { children: O("retention.title") }),
			g("p", {
				class: "soft",
				children: O("retention.intro")
			}),
			g(F, { problem: e.problem.value }),
			t?.paused && g(ot, {
				now: t.now,
				onConfirm: (e) => o(() => a("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && g(at, { rules: t.rules }),
			t && g(b, { children: [g("div", {
				class: "row privacy-heading",
				children: [g("h2", {
					class: "grow",
					children: O("retention.pass")
				}), g(l, {
					small: !0,
					disabled: n || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => o(() => a("POST /v1/admin/retention/passes", {})),
					children: O("retention.run")
				})]
			}), g("p", {
				role: "status",
				children: t.pass ? it(t.pass) : O("retention.noPass")
			})] }),
			g(S, { text: r.value })
		] });
	}
}, $ = Object.keys(Q);
function st() {
	let e = $.find((e) => e === h.value.tab) ?? "erasure", t = Q[e];
	return g(re, {
		title: ne("page.privacy"),
		class: "privacy",
		children: [g("fieldset", {
			class: "switch",
			children: [g("legend", {
				class: "unseen",
				children: O("tab.label")
			}), $.map((t) => g("label", { children: [g("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => x({ tab: t }, { step: !0 })
			}), O(`tab.${t}`)] }, t))]
		}), g(t, {})]
	});
}
export { st as default };
