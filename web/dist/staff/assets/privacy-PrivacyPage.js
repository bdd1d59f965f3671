import { At as e, C as t, Dn as n, En as r, F as i, Gn as a, Kn as o, On as s, P as c, Rn as l, S as u, T as d, Vn as f, Xt as p, Z as m, cn as h, i as g, jn as _, kn as ee, l as v, qt as y, r as b, sn as te, tn as x, w as S, x as C } from "./shared.js";
import { n as w, r as T, t as E } from "./Sheet.js";
import { n as D, t as O } from "./labels.js";
import { t as k } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var A = n({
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
	"preview.merged": "This covers {count} merged contacts.",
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
	"holds.intro": "A hold blocks erasure, retention, redaction and the deletion of files.",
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
}, { de: () => r(() => import("./privacy-de.js"), [], import.meta.url) }), j = 1e3, M = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function N(e) {
	let n = e.code && M[e.code];
	return n ? A(n) : t(e);
}
var P = (...e) => ({ "Idempotency-Key": l(h, e) });
function F(e, t) {
	a(() => {
		let n = t ? setTimeout(() => void e.load(), j) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var I = (e) => new Intl.DateTimeFormat(ee.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), L = ({ problem: t }) => t && e(w, {
	kind: "error",
	children: N(t.details)
});
function R({ label: t, columns: n, children: r }) {
	return e("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": t,
		children: e("table", {
			class: "admin-table",
			children: [e("thead", { children: e("tr", { children: n.map((t) => e("th", {
				scope: "col",
				children: t
			}, t)) }) }), e("tbody", { children: r })]
		})
	});
}
var z = ({ session: t, children: n }) => e("a", {
	href: `${v("history")}?session=${t}`,
	children: n
});
function B({ of: { session: t, contact_id: n, service: r } }) {
	let i = e("code", { children: t ?? n ?? r });
	return e(o, { children: [
		A(t ? "kind.session" : n ? "kind.contact" : "kind.service"),
		" ",
		t ? e(z, {
			session: t,
			children: i
		}) : i
	] });
}
var V = ({ value: t, onInput: n }) => e(i, {
	label: A("reference"),
	hint: A("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: t,
	onInput: ({ currentTarget: e }) => n(e.value)
}), H = 6e4;
function U(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: H
	}, n = u(() => y("POST /v1/admin/erasures", t), ""), r = _(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], a = i.filter((e) => r.value.has(e));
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
var ne = ({ verified: e, open: t, held: n }) => [
	A(e ? "preview.verified" : "preview.unverified"),
	t && A("preview.open"),
	n && A("preview.held")
].filter(Boolean).join(", ");
function W({ preview: { resource: t, excluded: n, toggle: r } }) {
	let { value: i } = t.data;
	if (t.problem.value) return e(L, { problem: t.problem.value });
	if (!i) return e("p", {
		class: "soft",
		children: A("loading")
	});
	let a = [
		A("preview.include"),
		A("preview.started"),
		A("kind.service"),
		A("preview.unit"),
		A("status")
	];
	return e(o, { children: [
		i.contacts.length > 1 && e("p", { children: A("preview.merged", { count: i.contacts.length }) }),
		e("p", {
			class: "soft",
			children: A(i.conversations.length ? "preview.hint" : "preview.none")
		}),
		i.conversations.length > 0 && e(R, {
			label: A("preview.title"),
			columns: a,
			children: i.conversations.map((t) => {
				let { session: i, started: a, service: o, unit: s } = t;
				return e("tr", {
					"data-session": i,
					children: [
						e("td", { children: e("input", {
							type: "checkbox",
							"aria-label": A("preview.includeOne", { time: I(a) }),
							checked: !n.value.has(i),
							onChange: () => r(i)
						}) }),
						e("td", { children: e(z, {
							session: i,
							children: I(a)
						}) }),
						e("td", { children: o }),
						e("td", { children: s }),
						e("td", { children: ne(t) })
					]
				}, i);
			})
		})
	] });
}
// src/admin/privacy/Subject.tsx
var G = ["contact", "session"], K = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function q(e) {
	let { contact: t, session: n, service: r } = g.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var J = (e = {}) => b({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), Y = async (e) => e ? (await y("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function X({ kinds: t }) {
	let n = q(t), r = f(null), i = f(!0);
	return a(() => {
		i.current || r.current?.querySelector("input.field, button")?.focus(), i.current = !1;
	}, [n === null]), e("div", {
		ref: r,
		children: n ? e(re, { subject: n }) : e(ie, { kinds: t })
	});
}
function re({ subject: t }) {
	let n = "contact_id" in t ? t.contact_id : "", r = u(() => Y(n), n).data.value?.[0];
	return e("div", {
		class: "privacy-subject",
		children: [e("div", {
			class: "grow",
			children: [r && e("p", { children: [
				e("b", {
					dir: "auto",
					children: D(r)
				}),
				" ",
				O(r)
			] }), e("p", { children: e(B, { of: t }) })]
		}), e(c, {
			small: !0,
			onClick: () => J(),
			children: A("find.change")
		})]
	});
}
function ie({ kinds: t }) {
	let n = _("contact"), r = _(""), a = _(""), { data: o, problem: s } = u(() => Y(r.value), r.value), l = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		a.value = n.value === "session" && !K.test(t) ? A("find.notAnId") : "", n.value === "contact" ? r.value = t : a.value || J({ [n.value]: t });
	}, d = n.value === "contact" ? o.value : null;
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			e("div", {
				class: "admin-toolbar",
				children: [
					e(i, {
						label: A("find.kind"),
						choices: t.map((e) => ({
							value: e,
							label: A(`kind.${e}`)
						})),
						value: n.value,
						onChange: ({ currentTarget: e }) => n.value = e.value
					}),
					e("div", {
						class: "grow",
						children: e(i, {
							label: A(`find.${n.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: a.value
						})
					}),
					e(c, {
						type: "submit",
						children: A(n.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			e(L, { problem: s.value }),
			e("p", {
				class: "soft",
				role: "status",
				children: d && A("find.count", { count: d.length })
			}),
			d?.map((t) => e(c, {
				class: "privacy-hit",
				onClick: () => J({ contact: t.contact_id }),
				children: [
					e("b", {
						dir: "auto",
						children: D(t)
					}),
					" ",
					e("span", {
						class: "soft cut",
						children: O(t)
					})
				]
			}, t.contact_id))
		]
	});
}
// src/admin/privacy/AccessExport.tsx
async function ae(e) {
	let t = {
		Authorization: `Bearer ${p.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(A("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", te), r).catch(n);
	if (!i.ok) throw new x(i.status, await i.json().catch(() => null));
	k(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function oe({ subject: t }) {
	let n = U(t), r = _(!1), { busy: i, error: a, run: s } = C(N);
	return e(o, { children: [e(W, { preview: n }), n.resource.data.value && e(o, { children: [
		e("label", {
			class: "row",
			children: [e("input", {
				type: "checkbox",
				checked: r.value,
				onChange: () => r.value = !r.value
			}), A("export.internal")]
		}),
		e("div", {
			class: "row",
			children: [e(c, {
				primary: !0,
				icon: m,
				"aria-disabled": i.value,
				onClick: () => void s(() => ae({
					...t,
					exclude: n.exclude,
					internal: r.value
				})),
				children: A("export.go")
			}), e("span", {
				class: "soft",
				role: "status",
				children: i.value && A("export.running")
			})]
		}),
		e(S, { text: a.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var se = async () => k((await y("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function ce(e) {
	let t = await y("GET /v1/admin/erasures/{id}/certificate", { path: { id: e } });
	k(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function le() {
	let t = _([]), n = t.value.at(-1) ?? "", r = u(() => y("GET /v1/admin/erasures", { query: { cursor: n } }), n), { erasures: i, cursor: a } = r.data.value ?? {};
	F(r, i?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: s, run: l } = C(N), d = [
		A("reference"),
		A("subject"),
		A("erasure.requested"),
		A("status"),
		A("erasure.certificate")
	];
	return e(o, { children: [
		e("div", {
			class: "row privacy-heading",
			children: [e("h2", {
				class: "grow",
				children: A("erasure.requests")
			}), e(c, {
				small: !0,
				icon: m,
				onClick: () => void l(se),
				children: A("erasure.key")
			})]
		}),
		e(L, { problem: r.problem.value }),
		e(S, { text: s.value }),
		i?.length === 0 && e("p", {
			class: "soft",
			children: A("erasure.none")
		}),
		!!i?.length && e(R, {
			label: A("erasure.requests"),
			columns: d,
			children: i.map((t) => e("tr", { children: [
				e("td", {
					dir: "auto",
					children: t.reference
				}),
				e("td", { children: e(B, { of: t }) }),
				e("td", { children: [I(t.requested_at), e("p", {
					class: "soft small-text",
					children: t.requested_by
				})] }),
				e("td", { children: e(ue, { erasure: t }) }),
				e("td", { children: t.certificates > 0 && e(c, {
					small: !0,
					icon: m,
					onClick: () => void l(() => ce(t.id)),
					children: A("erasure.certificate")
				}) })
			] }, t.id))
		}),
		(n || a) && e("div", {
			class: "row",
			children: [e(c, {
				small: !0,
				disabled: !n,
				onClick: () => t.value = t.value.slice(0, -1),
				children: A("erasure.newer")
			}), e(c, {
				small: !0,
				disabled: !a,
				onClick: () => t.value = [...t.value, a ?? ""],
				children: A("erasure.older")
			})]
		})
	] });
}
function ue({ erasure: { status: t, erased: n, conversations: r, held: i, contact_held: a, last_error: s } }) {
	let c = [
		A("erasure.progress", {
			erased: n,
			count: r
		}),
		i > 0 && A("erasure.heldCount", { count: i }),
		a && A("erasure.contactHeld")
	];
	return e(o, { children: [
		e("b", {
			role: "status",
			children: A(`erasure.${t}`)
		}),
		e("p", {
			class: "soft small-text",
			children: c.filter(Boolean).join(", ")
		}),
		s && e("p", {
			class: "error-line small-text",
			children: A("erasure.retrying", { error: s })
		})
	] });
}
function de({ subject: t, onAccepted: n }) {
	let r = U(t), i = _(!1), { value: a } = r.resource.data, s = a?.contact_held || a?.conversations.some(({ held: e }) => e);
	return e(o, { children: [
		e(W, { preview: r }),
		s && e(w, {
			kind: "warning",
			children: A("erasure.held")
		}),
		a && e("div", { children: e(c, {
			primary: !0,
			disabled: r.count === 0 && "session" in t,
			onClick: () => i.value = !0,
			children: A("erasure.start")
		}) }),
		i.value && e(et, {
			subject: t,
			preview: r,
			onAccepted: n,
			onClose: () => i.value = !1
		})
	] });
}
function et({ subject: t, preview: { resource: n, exclude: r, count: a }, onAccepted: o, onClose: s }) {
	let [c, l] = [_(""), _("")], { busy: u, error: f, run: p } = C(N), m = P(c.value, a), h = async () => {
		let e = {
			...t,
			exclude: r,
			reference: c.value.trim(),
			confirmed_count: a
		};
		await y("POST /v1/admin/erasures", {
			header: m,
			body: e,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof x && e.code === "erasure_changed" && n.load(), e;
		}), o();
	};
	return e(d, {
		title: A("erasure.confirm"),
		action: A("erasure.go"),
		disabled: u.value || l.value.trim() !== String(a),
		error: f.value,
		onSubmit: () => void p(h),
		onClose: s,
		children: [
			e("p", { children: A("session" in t ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			e(V, {
				value: c.value,
				onInput: (e) => c.value = e
			}),
			e(i, {
				label: A("erasure.type", { count: String(a) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...G, "service"];
function tt({ subject: t, onPlaced: n }) {
	let r = _(""), { busy: i, error: a, run: o } = C(N), s = P(r.value), l = async () => {
		let e = {
			...t,
			reference: r.value.trim()
		};
		n((await y("POST /v1/admin/holds", {
			header: s,
			body: e
		})).already_erasing);
	};
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), o(l);
		},
		children: [e("div", {
			class: "admin-toolbar",
			children: [e("div", {
				class: "grow",
				children: e(V, {
					value: r.value,
					onInput: (e) => r.value = e
				})
			}), e(c, {
				type: "submit",
				primary: !0,
				disabled: i.value,
				children: A("holds.place")
			})]
		}), e(S, { text: a.value })]
	});
}
function nt({ hold: { id: t, reference: n }, onClose: r }) {
	let { busy: i, error: a, run: o } = C(N), c = async () => {
		await y("DELETE /v1/admin/holds/{id}", { path: { id: t } }).catch((e) => {
			if (!(e instanceof x && e.status === 404)) throw e;
		}), r();
	};
	return e(d, {
		title: A("holds.releaseTitle", { reference: s(n) }),
		action: A("holds.releaseGo"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(c),
		onClose: r,
		children: e("p", { children: A("holds.releaseHint") })
	});
}
function rt({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${A(t ? "retention.finished" : "retention.running", { time: I(t ?? e) })} ${A("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function it({ rules: t }) {
	return t.length === 0 ? e("p", { children: A("retention.none") }) : e(R, {
		label: A("retention.title"),
		columns: [
			A("retention.data"),
			A("retention.keep"),
			A("retention.pending")
		],
		children: t.map(({ kind: t, service: n = "", keep: r, pending: i }) => e("tr", { children: [
			e("td", { children: A(`retention.${t}`, { service: n }) }),
			e("td", { children: r ?? A("retention.forever") }),
			e("td", { children: i && e("b", { children: A("retention.from", {
				keep: i.keep,
				time: I(i.effective_at)
			}) }) })
		] }, `${t} ${n}`))
	});
}
function at({ now: t, onConfirm: n }) {
	return e("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), n(String(new FormData(e.currentTarget).get("date")));
		},
		children: [e(w, {
			kind: "warning",
			children: A("retention.paused", { time: I(t) })
		}), e("div", {
			class: "admin-toolbar",
			children: [e(i, {
				label: A("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), e(c, {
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
		let t = q(G), n = _(0);
		return e(o, { children: [
			e("h2", { children: A("erasure.title") }),
			e("p", {
				class: "soft",
				children: A("erasure.intro")
			}),
			e(X, { kinds: G }),
			t && e(de, {
				subject: t,
				onAccepted: () => {
					n.value += 1, J();
				}
			}, JSON.stringify(t)),
			e(le, {}, n.value)
		] });
	},
	export: function() {
		let t = q(G);
		return e(o, { children: [
			e("h2", { children: A("export.title") }),
			e("p", {
				class: "soft",
				children: A("export.intro")
			}),
			e(X, { kinds: G }),
			t && e(oe, { subject: t }, JSON.stringify(t))
		] });
	},
	holds: function() {
		let t = q(Z), n = u(() => y("GET /v1/admin/holds", {}), ""), r = _([]), i = _(null), a = (e) => {
			r.value = e, J(), n.load();
		}, s = n.data.value?.holds;
		return e(o, { children: [
			e("h2", { children: A("holds.title") }),
			e("p", {
				class: "soft",
				children: A("holds.intro")
			}),
			e(X, { kinds: Z }),
			t && e(tt, {
				subject: t,
				onPlaced: a
			}, JSON.stringify(t)),
			r.value.length > 0 && e(w, {
				kind: "error",
				children: A("holds.tooLate", { ids: r.value.join(", ") })
			}),
			e("h2", {
				class: "privacy-heading",
				children: A("holds.active")
			}),
			e(L, { problem: n.problem.value }),
			s?.length === 0 && e("p", {
				class: "soft",
				children: A("holds.none")
			}),
			!!s?.length && e(R, {
				label: A("holds.active"),
				columns: [
					A("reference"),
					A("subject"),
					A("holds.placed"),
					A("holds.action")
				],
				children: s.map((t) => e("tr", { children: [
					e("td", {
						dir: "auto",
						children: t.reference
					}),
					e("td", { children: e(B, { of: t }) }),
					e("td", { children: [I(t.placed_at), e("p", {
						class: "soft small-text",
						children: t.placed_by
					})] }),
					e("td", { children: e(c, {
						small: !0,
						onClick: () => i.value = t,
						children: A("holds.release")
					}) })
				] }, t.id))
			}),
			i.value && e(nt, {
				hold: i.value,
				onClose: () => {
					i.value = null, n.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let t = u(() => y("GET /v1/admin/retention", {}), ""), { value: n } = t.data, r = !!n && !n.paused && (n.pass_requested || !!n.pass && !n.pass.finished_at);
		F(t, r);
		let { error: i, run: a } = C(N), s = (e) => void a(() => e().then(() => t.load()));
		return e(o, { children: [
			e("h2", { children: A("retention.title") }),
			e("p", {
				class: "soft",
				children: A("retention.intro")
			}),
			e(L, { problem: t.problem.value }),
			n?.paused && e(at, {
				now: n.now,
				onConfirm: (e) => s(() => y("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			n && e(it, { rules: n.rules }),
			n && e(o, { children: [e("div", {
				class: "row privacy-heading",
				children: [e("h2", {
					class: "grow",
					children: A("retention.pass")
				}), e(c, {
					small: !0,
					disabled: r || n.paused || !n.rules.some(({ keep: e }) => e),
					onClick: () => s(() => y("POST /v1/admin/retention/passes", {})),
					children: A("retention.run")
				})]
			}), e("p", {
				role: "status",
				children: n.pass ? rt(n.pass) : A("retention.noPass")
			})] }),
			e(S, { text: i.value })
		] });
	}
}, $ = Object.keys(Q);
function ot() {
	let t = $.find((e) => e === g.value.tab) ?? "erasure", n = Q[t];
	return e(E, {
		title: T("page.privacy"),
		class: "privacy",
		children: [e("fieldset", {
			class: "switch",
			children: [e("legend", {
				class: "unseen",
				children: A("tab.label")
			}), $.map((n) => e("label", { children: [e("input", {
				type: "radio",
				name: "privacy-tab",
				checked: n === t,
				onChange: () => b({ tab: n }, { step: !0 })
			}), A(`tab.${n}`)] }, n))]
		}), e(n, {})]
	});
}
export { ot as default };
