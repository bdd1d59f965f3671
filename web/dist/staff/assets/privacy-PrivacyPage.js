import { An as e, C as t, Dn as n, F as r, Hn as i, Jt as a, Kn as o, Mn as s, On as c, P as l, S as u, T as d, Z as f, Zt as p, cn as m, i as h, jt as g, kn as _, l as ee, nn as v, qn as y, r as b, sn as x, w as S, x as C, zn as te } from "./shared.js";
import { n as w, r as T, t as E } from "./Sheet.js";
import { n as D, t as O } from "./labels.js";
import { t as k } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var A = c({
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
}, { de: () => n(() => import("./privacy-de.js"), [], import.meta.url) }), j = 1e3, M = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function N(e) {
	let n = e.code && M[e.code];
	return n ? A(n) : t(e);
}
var P = (...e) => ({ "Idempotency-Key": te(m, e) });
function F(e, t) {
	o(() => {
		let n = t ? setTimeout(() => void e.load(), j) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var I = (t) => new Intl.DateTimeFormat(e.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(t)), L = ({ problem: e }) => e && g(w, {
	kind: "error",
	children: N(e.details)
});
function R({ label: e, columns: t, children: n }) {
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
var z = ({ session: e, children: t }) => g("a", {
	href: `${ee("history")}?session=${e}`,
	children: t
});
function B({ of: { session: e, contact_id: t, service: n } }) {
	let r = g("code", { children: e ?? t ?? n });
	return g(y, { children: [
		A(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? g(z, {
			session: e,
			children: r
		}) : r
	] });
}
var V = ({ value: e, onInput: t }) => g(r, {
	label: A("reference"),
	hint: A("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), H = 6e4;
function U(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: H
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
var ne = ({ verified: e, open: t, held: n }) => [
	A(e ? "preview.verified" : "preview.unverified"),
	t && A("preview.open"),
	n && A("preview.held")
].filter(Boolean).join(", ");
function W({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return g(L, { problem: e.problem.value });
	if (!r) return g("p", {
		class: "soft",
		children: A("loading")
	});
	let i = [
		A("preview.include"),
		A("preview.started"),
		A("kind.service"),
		A("preview.unit"),
		A("status")
	];
	return g(y, { children: [
		r.contacts.length > 1 && g("p", { children: A("preview.merged", { count: r.contacts.length }) }),
		g("p", {
			class: "soft",
			children: A(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && g(R, {
			label: A("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return g("tr", {
					"data-session": r,
					children: [
						g("td", { children: g("input", {
							type: "checkbox",
							"aria-label": A("preview.includeOne", { time: I(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						g("td", { children: g(z, {
							session: r,
							children: I(i)
						}) }),
						g("td", { children: a }),
						g("td", { children: o }),
						g("td", { children: ne(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/Subject.tsx
var G = ["contact", "session"], K = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function q(e) {
	let { contact: t, session: n, service: r } = h.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var J = (e = {}) => b({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), Y = async (e) => e ? (await a("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function X({ kinds: e }) {
	let t = q(e), n = i(null), r = i(!0);
	return o(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), g("div", {
		ref: n,
		children: t ? g(re, { subject: t }) : g(ie, { kinds: e })
	});
}
function re({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = u(() => Y(t), t).data.value?.[0];
	return g("div", {
		class: "privacy-subject",
		children: [g("div", {
			class: "grow",
			children: [n && g("p", { children: [
				g("b", {
					dir: "auto",
					children: D(n)
				}),
				" ",
				O(n)
			] }), g("p", { children: g(B, { of: e }) })]
		}), g(l, {
			small: !0,
			onClick: () => J(),
			children: A("find.change")
		})]
	});
}
function ie({ kinds: e }) {
	let t = s("contact"), n = s(""), i = s(""), { data: a, problem: o } = u(() => Y(n.value), n.value), c = (e) => {
		let r = String(new FormData(e).get("subject")).trim();
		i.value = t.value === "session" && !K.test(r) ? A("find.notAnId") : "", t.value === "contact" ? n.value = r : i.value || J({ [t.value]: r });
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
						label: A("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: A(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					g("div", {
						class: "grow",
						children: g(r, {
							label: A(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: i.value
						})
					}),
					g(l, {
						type: "submit",
						children: A(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			g(L, { problem: o.value }),
			g("p", {
				class: "soft",
				role: "status",
				children: d && A("find.count", { count: d.length })
			}),
			d?.map((e) => g(l, {
				class: "privacy-hit",
				onClick: () => J({ contact: e.contact_id }),
				children: [
					g("b", {
						dir: "auto",
						children: D(e)
					}),
					" ",
					g("span", {
						class: "soft cut",
						children: O(e)
					})
				]
			}, e.contact_id))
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
	}, i = await fetch(new URL("v1/admin/access-exports", x), r).catch(n);
	if (!i.ok) throw new v(i.status, await i.json().catch(() => null));
	k(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function oe({ subject: e }) {
	let t = U(e), n = s(!1), { busy: r, error: i, run: a } = C(N);
	return g(y, { children: [g(W, { preview: t }), t.resource.data.value && g(y, { children: [
		g("label", {
			class: "row",
			children: [g("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), A("export.internal")]
		}),
		g("div", {
			class: "row",
			children: [g(l, {
				primary: !0,
				icon: f,
				"aria-disabled": r.value,
				onClick: () => void a(() => ae({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: A("export.go")
			}), g("span", {
				class: "soft",
				role: "status",
				children: r.value && A("export.running")
			})]
		}),
		g(S, { text: i.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var se = async () => k((await a("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function ce(e) {
	let t = await a("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	k(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function le() {
	let e = s([]), t = e.value.at(-1) ?? "", n = u(() => a("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: r, cursor: i } = n.data.value ?? {};
	F(n, r?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: o, run: c } = C(N), d = [
		A("reference"),
		A("subject"),
		A("erasure.requested"),
		A("status"),
		A("erasure.certificate")
	];
	return g(y, { children: [
		g("div", {
			class: "row privacy-heading",
			children: [g("h2", {
				class: "grow",
				children: A("erasure.requests")
			}), g(l, {
				small: !0,
				icon: f,
				onClick: () => void c(se),
				children: A("erasure.key")
			})]
		}),
		g(L, { problem: n.problem.value }),
		g(S, { text: o.value }),
		r?.length === 0 && g("p", {
			class: "soft",
			children: A("erasure.none")
		}),
		!!r?.length && g(R, {
			label: A("erasure.requests"),
			columns: d,
			children: r.map((e) => g("tr", { children: [
				g("td", {
					dir: "auto",
					children: e.reference
				}),
				g("td", { children: g(B, { of: e }) }),
				g("td", { children: [I(e.requested_at), g("p", {
					class: "soft small-text",
					children: e.requested_by
				})] }),
				g("td", { children: g(ue, { erasure: e }) }),
				g("td", { children: e.certificates > 0 && g(l, {
					small: !0,
					icon: f,
					onClick: () => void c(() => ce(e.id)),
					children: A("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || i) && g("div", {
			class: "row",
			children: [g(l, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: A("erasure.newer")
			}), g(l, {
				small: !0,
				disabled: !i,
				onClick: () => e.value = [...e.value, i ?? ""],
				children: A("erasure.older")
			})]
		})
	] });
}
function ue({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: a } }) {
	let o = [
		A("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && A("erasure.heldCount", { count: r }),
		i && A("erasure.contactHeld")
	];
	return g(y, { children: [
		g("b", {
			role: "status",
			children: A(`erasure.${e}`)
		}),
		g("p", {
			class: "soft small-text",
			children: o.filter(Boolean).join(", ")
		}),
		a && g("p", {
			class: "error-line small-text",
			children: A("erasure.retrying", { error: a })
		})
	] });
}
function de({ subject: e, onAccepted: t }) {
	let n = U(e), r = s(!1), { value: i } = n.resource.data, a = i?.contact_held || i?.conversations.some(({ held: e }) => e);
	return g(y, { children: [
		g(W, { preview: n }),
		a && g(w, {
			kind: "warning",
			children: A("erasure.held")
		}),
		i && g("div", { children: g(l, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: A("erasure.start")
		}) }),
		r.value && g(et, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function et({ subject: e, preview: { resource: t, exclude: n, count: i }, onAccepted: o, onClose: c }) {
	let [l, u] = [s(""), s("")], { busy: f, error: p, run: m } = C(N), h = P(l.value, i), _ = async () => {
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
			throw e instanceof v && e.code === "erasure_changed" && t.load(), e;
		}), o();
	};
	return g(d, {
		title: A("erasure.confirm"),
		action: A("erasure.go"),
		disabled: f.value || u.value.trim() !== String(i),
		error: p.value,
		onSubmit: () => void m(_),
		onClose: c,
		children: [
			g("p", { children: A("session" in e ? "erasure.conversations" : "erasure.contact", { count: i }) }),
			g(V, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			g(r, {
				label: A("erasure.type", { count: String(i) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...G, "service"];
function tt({ subject: e, onPlaced: t }) {
	let n = s(""), { busy: r, error: i, run: o } = C(N), c = P(n.value), u = async () => {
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
				children: g(V, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), g(l, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: A("holds.place")
			})]
		}), g(S, { text: i.value })]
	});
}
function nt({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: r, error: i, run: o } = C(N), s = async () => {
		await a("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof v && e.status === 404)) throw e;
		}), n();
	};
	return g(d, {
		title: A("holds.releaseTitle", { reference: _(t) }),
		action: A("holds.releaseGo"),
		disabled: r.value,
		error: i.value,
		onSubmit: () => void o(s),
		onClose: n,
		children: g("p", { children: A("holds.releaseHint") })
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
function it({ rules: e }) {
	return e.length === 0 ? g("p", { children: A("retention.none") }) : g(R, {
		label: A("retention.title"),
		columns: [
			A("retention.data"),
			A("retention.keep"),
			A("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => g("tr", { children: [
			g("td", { children: A(`retention.${e}`, { service: t }) }),
			g("td", { children: n ?? A("retention.forever") }),
			g("td", { children: r && g("b", { children: A("retention.from", {
				keep: r.keep,
				time: I(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function at({ now: e, onConfirm: t }) {
	return g("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [g(w, {
			kind: "warning",
			children: A("retention.paused", { time: I(e) })
		}), g("div", {
			class: "admin-toolbar",
			children: [g(r, {
				label: A("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), g(l, {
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
		let e = q(G), t = s(0);
		return g(y, { children: [
			g("h2", { children: A("erasure.title") }),
			g("p", {
				class: "soft",
				children: A("erasure.intro")
			}),
			g(X, { kinds: G }),
			e && g(de, {
				subject: e,
				onAccepted: () => {
					t.value += 1, J();
				}
			}, JSON.stringify(e)),
			g(le, {}, t.value)
		] });
	},
	export: function() {
		let e = q(G);
		return g(y, { children: [
			g("h2", { children: A("export.title") }),
			g("p", {
				class: "soft",
				children: A("export.intro")
			}),
			g(X, { kinds: G }),
			e && g(oe, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = q(Z), t = u(() => a("GET /v1/admin/holds", {}), ""), n = s([]), r = s(null), i = (e) => {
			n.value = e, J(), t.load();
		}, o = t.data.value?.holds;
		return g(y, { children: [
			g("h2", { children: A("holds.title") }),
			g("p", {
				class: "soft",
				children: A("holds.intro")
			}),
			g(X, { kinds: Z }),
			e && g(tt, {
				subject: e,
				onPlaced: i
			}, JSON.stringify(e)),
			n.value.length > 0 && g(w, {
				kind: "error",
				children: A("holds.tooLate", { ids: n.value.join(", ") })
			}),
			g("h2", {
				class: "privacy-heading",
				children: A("holds.active")
			}),
			g(L, { problem: t.problem.value }),
			o?.length === 0 && g("p", {
				class: "soft",
				children: A("holds.none")
			}),
			!!o?.length && g(R, {
				label: A("holds.active"),
				columns: [
					A("reference"),
					A("subject"),
					A("holds.placed"),
					A("holds.action")
				],
				children: o.map((e) => g("tr", { children: [
					g("td", {
						dir: "auto",
						children: e.reference
					}),
					g("td", { children: g(B, { of: e }) }),
					g("td", { children: [I(e.placed_at), g("p", {
						class: "soft small-text",
						children: e.placed_by
					})] }),
					g("td", { children: g(l, {
						small: !0,
						onClick: () => r.value = e,
						children: A("holds.release")
					}) })
				] }, e.id))
			}),
			r.value && g(nt, {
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
		F(e, n);
		let { error: r, run: i } = C(N), o = (t) => void i(() => t().then(() => e.load()));
		return g(y, { children: [
			g("h2", { children: A("retention.title") }),
			g("p", {
				class: "soft",
				children: A("retention.intro")
			}),
			g(L, { problem: e.problem.value }),
			t?.paused && g(at, {
				now: t.now,
				onConfirm: (e) => o(() => a("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && g(it, { rules: t.rules }),
			t && g(y, { children: [g("div", {
				class: "row privacy-heading",
				children: [g("h2", {
					class: "grow",
					children: A("retention.pass")
				}), g(l, {
					small: !0,
					disabled: n || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => o(() => a("POST /v1/admin/retention/passes", {})),
					children: A("retention.run")
				})]
			}), g("p", {
				role: "status",
				children: t.pass ? rt(t.pass) : A("retention.noPass")
			})] }),
			g(S, { text: r.value })
		] });
	}
}, $ = Object.keys(Q);
function ot() {
	let e = $.find((e) => e === h.value.tab) ?? "erasure", t = Q[e];
	return g(E, {
		title: T("page.privacy"),
		class: "privacy",
		children: [g("fieldset", {
			class: "switch",
			children: [g("legend", {
				class: "unseen",
				children: A("tab.label")
			}), $.map((t) => g("label", { children: [g("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => b({ tab: t }, { step: !0 })
			}), A(`tab.${t}`)] }, t))]
		}), g(t, {})]
	});
}
export { ot as default };
