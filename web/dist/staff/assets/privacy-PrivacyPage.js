import { A as e, Bn as t, C as n, Cn as r, En as i, Et as a, In as o, Kt as s, Nn as c, S as l, Sn as u, Ut as d, Vn as f, Zt as p, i as m, j as h, l as g, nn as _, q as v, r as y, rn as b, wn as x, x as S, xn as ee } from "./shared.js";
import { n as C, r as w, t as te } from "./Sheet.js";
import { D as T, E } from "./talk.js";
import { n as D, t as O } from "./labels.js";
// src/admin/privacy/i18n.ts
var k = u({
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
}, { de: () => ee(() => import("./privacy-de.js"), [], import.meta.url) }), ne = 1e3, A = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function j(e) {
	let t = e.code && A[e.code];
	return t ? k(t) : n(e);
}
var M = (...e) => ({ "Idempotency-Key": c(b, e) });
function N(e, n) {
	t(() => {
		let t = n ? setTimeout(() => void e.load(), ne) : void 0;
		return () => clearTimeout(t);
	}, [
		e,
		n,
		e.data.value
	]);
}
function P(e, t) {
	let n = URL.createObjectURL(new Blob([e], { type: "application/octet-stream" }));
	Object.assign(document.createElement("a"), {
		href: n,
		download: t
	}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
}
// src/admin/privacy/parts.tsx
var F = (e) => new Intl.DateTimeFormat(x.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), I = ({ problem: e }) => e && a(C, {
	kind: "error",
	children: j(e.details)
});
function L({ label: e, columns: t, children: n }) {
	return a("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: a("table", {
			class: "admin-table",
			children: [a("thead", { children: a("tr", { children: t.map((e) => a("th", {
				scope: "col",
				children: e
			}, e)) }) }), a("tbody", { children: n })]
		})
	});
}
var R = ({ session: e, children: t }) => a("a", {
	href: `${g("history")}?session=${e}`,
	children: t
});
function z({ of: { session: e, contact_id: t, service: n } }) {
	let r = a("code", { children: e ?? t ?? n });
	return a(f, { children: [
		k(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? a(R, {
			session: e,
			children: r
		}) : r
	] });
}
var B = ({ value: e, onInput: t }) => a(h, {
	label: k("reference"),
	hint: k("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => t(e.value)
}), V = 6e4;
function H(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: V
	}, n = l(() => d("POST /v1/admin/erasures", t), ""), r = i(new Set()), a = n.data.value?.conversations.map(({ session: e }) => e) ?? [], o = a.filter((e) => r.value.has(e));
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
var re = ({ verified: e, open: t, held: n }) => [
	k(e ? "preview.verified" : "preview.unverified"),
	t && k("preview.open"),
	n && k("preview.held")
].filter(Boolean).join(", ");
function U({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return a(I, { problem: e.problem.value });
	if (!r) return a("p", {
		class: "soft",
		children: k("loading")
	});
	let i = [
		k("preview.include"),
		k("preview.started"),
		k("kind.service"),
		k("preview.unit"),
		k("status")
	];
	return a(f, { children: [
		r.contacts.length > 1 && a("p", { children: k("preview.merged", { count: r.contacts.length }) }),
		a("p", {
			class: "soft",
			children: k(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && a(L, {
			label: k("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: o, unit: s } = e;
				return a("tr", {
					"data-session": r,
					children: [
						a("td", { children: a("input", {
							type: "checkbox",
							"aria-label": k("preview.includeOne", { time: F(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						a("td", { children: a(R, {
							session: r,
							children: F(i)
						}) }),
						a("td", { children: o }),
						a("td", { children: s }),
						a("td", { children: re(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/Subject.tsx
var W = ["contact", "session"], G = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function K(e) {
	let { contact: t, session: n, service: r } = m.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var q = (e = {}) => y({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), J = async (e) => e ? (await d("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function Y({ kinds: e }) {
	let n = K(e), r = o(null), i = o(!0);
	return t(() => {
		i.current || r.current?.querySelector("input.field, button")?.focus(), i.current = !1;
	}, [n === null]), a("div", {
		ref: r,
		children: n ? a(ie, { subject: n }) : a(ae, { kinds: e })
	});
}
function ie({ subject: t }) {
	let n = "contact_id" in t ? t.contact_id : "", r = l(() => J(n), n).data.value?.[0];
	return a("div", {
		class: "privacy-subject",
		children: [a("div", {
			class: "grow",
			children: [r && a("p", { children: [
				a("b", {
					dir: "auto",
					children: D(r)
				}),
				" ",
				O(r)
			] }), a("p", { children: a(z, { of: t }) })]
		}), a(e, {
			small: !0,
			onClick: () => q(),
			children: k("find.change")
		})]
	});
}
function ae({ kinds: t }) {
	let n = i("contact"), r = i(""), o = i(""), { data: s, problem: c } = l(() => J(r.value), r.value), u = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		o.value = n.value === "session" && !G.test(t) ? k("find.notAnId") : "", n.value === "contact" ? r.value = t : o.value || q({ [n.value]: t });
	}, d = n.value === "contact" ? s.value : null;
	return a("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), u(e.currentTarget);
		},
		children: [
			a("div", {
				class: "admin-toolbar",
				children: [
					a(h, {
						label: k("find.kind"),
						choices: t.map((e) => ({
							value: e,
							label: k(`kind.${e}`)
						})),
						value: n.value,
						onChange: ({ currentTarget: e }) => n.value = e.value
					}),
					a("div", {
						class: "grow",
						children: a(h, {
							label: k(`find.${n.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: o.value
						})
					}),
					a(e, {
						type: "submit",
						children: k(n.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			a(I, { problem: c.value }),
			a("p", {
				class: "soft",
				role: "status",
				children: d && k("find.count", { count: d.length })
			}),
			d?.map((t) => a(e, {
				class: "privacy-hit",
				onClick: () => q({ contact: t.contact_id }),
				children: [
					a("b", {
						dir: "auto",
						children: D(t)
					}),
					" ",
					a("span", {
						class: "soft cut",
						children: O(t)
					})
				]
			}, t.contact_id))
		]
	});
}
// src/admin/privacy/AccessExport.tsx
async function oe(e) {
	let t = {
		Authorization: `Bearer ${s.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(k("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", _), r).catch(n);
	if (!i.ok) throw new p(i.status, await i.json().catch(() => null));
	P(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function se({ subject: t }) {
	let n = H(t), r = i(!1), { busy: o, error: s, run: c } = S(j);
	return a(f, { children: [a(U, { preview: n }), n.resource.data.value && a(f, { children: [
		a("label", {
			class: "row",
			children: [a("input", {
				type: "checkbox",
				checked: r.value,
				onChange: () => r.value = !r.value
			}), k("export.internal")]
		}),
		a("div", {
			class: "row",
			children: [a(e, {
				primary: !0,
				icon: v,
				"aria-disabled": o.value,
				onClick: () => void c(() => oe({
					...t,
					exclude: n.exclude,
					internal: r.value
				})),
				children: k("export.go")
			}), a("span", {
				class: "soft",
				role: "status",
				children: o.value && k("export.running")
			})]
		}),
		a(E, { text: s.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var ce = async () => P((await d("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function le(e) {
	let t = await d("GET /v1/admin/erasures/{id}/certificate", { path: { id: e } });
	P(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function ue() {
	let t = i([]), n = t.value.at(-1) ?? "", r = l(() => d("GET /v1/admin/erasures", { query: { cursor: n } }), n), { erasures: o, cursor: s } = r.data.value ?? {};
	N(r, o?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: c, run: u } = S(j), p = [
		k("reference"),
		k("subject"),
		k("erasure.requested"),
		k("status"),
		k("erasure.certificate")
	];
	return a(f, { children: [
		a("div", {
			class: "row privacy-heading",
			children: [a("h2", {
				class: "grow",
				children: k("erasure.requests")
			}), a(e, {
				small: !0,
				icon: v,
				onClick: () => void u(ce),
				children: k("erasure.key")
			})]
		}),
		a(I, { problem: r.problem.value }),
		a(E, { text: c.value }),
		o?.length === 0 && a("p", {
			class: "soft",
			children: k("erasure.none")
		}),
		!!o?.length && a(L, {
			label: k("erasure.requests"),
			columns: p,
			children: o.map((t) => a("tr", { children: [
				a("td", {
					dir: "auto",
					children: t.reference
				}),
				a("td", { children: a(z, { of: t }) }),
				a("td", { children: [F(t.requested_at), a("p", {
					class: "soft small-text",
					children: t.requested_by
				})] }),
				a("td", { children: a(de, { erasure: t }) }),
				a("td", { children: t.certificates > 0 && a(e, {
					small: !0,
					icon: v,
					onClick: () => void u(() => le(t.id)),
					children: k("erasure.certificate")
				}) })
			] }, t.id))
		}),
		(n || s) && a("div", {
			class: "row",
			children: [a(e, {
				small: !0,
				disabled: !n,
				onClick: () => t.value = t.value.slice(0, -1),
				children: k("erasure.newer")
			}), a(e, {
				small: !0,
				disabled: !s,
				onClick: () => t.value = [...t.value, s ?? ""],
				children: k("erasure.older")
			})]
		})
	] });
}
function de({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: o } }) {
	let s = [
		k("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && k("erasure.heldCount", { count: r }),
		i && k("erasure.contactHeld")
	];
	return a(f, { children: [
		a("b", {
			role: "status",
			children: k(`erasure.${e}`)
		}),
		a("p", {
			class: "soft small-text",
			children: s.filter(Boolean).join(", ")
		}),
		o && a("p", {
			class: "error-line small-text",
			children: k("erasure.retrying", { error: o })
		})
	] });
}
function et({ subject: t, onAccepted: n }) {
	let r = H(t), o = i(!1), { value: s } = r.resource.data, c = s?.contact_held || s?.conversations.some(({ held: e }) => e);
	return a(f, { children: [
		a(U, { preview: r }),
		c && a(C, {
			kind: "warning",
			children: k("erasure.held")
		}),
		s && a("div", { children: a(e, {
			primary: !0,
			disabled: r.count === 0 && "session" in t,
			onClick: () => o.value = !0,
			children: k("erasure.start")
		}) }),
		o.value && a(tt, {
			subject: t,
			preview: r,
			onAccepted: n,
			onClose: () => o.value = !1
		})
	] });
}
function tt({ subject: e, preview: { resource: t, exclude: n, count: r }, onAccepted: o, onClose: s }) {
	let [c, l] = [i(""), i("")], { busy: u, error: f, run: m } = S(j), g = M(c.value, r), _ = async () => {
		let i = {
			...e,
			exclude: n,
			reference: c.value.trim(),
			confirmed_count: r
		};
		await d("POST /v1/admin/erasures", {
			header: g,
			body: i,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof p && e.code === "erasure_changed" && t.load(), e;
		}), o();
	};
	return a(T, {
		title: k("erasure.confirm"),
		action: k("erasure.go"),
		disabled: u.value || l.value.trim() !== String(r),
		error: f.value,
		onSubmit: () => void m(_),
		onClose: s,
		children: [
			a("p", { children: k("session" in e ? "erasure.conversations" : "erasure.contact", { count: r }) }),
			a(B, {
				value: c.value,
				onInput: (e) => c.value = e
			}),
			a(h, {
				label: k("erasure.type", { count: String(r) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var X = [...W, "service"];
function nt({ subject: t, onPlaced: n }) {
	let r = i(""), { busy: o, error: s, run: c } = S(j), l = M(r.value), u = async () => {
		let e = {
			...t,
			reference: r.value.trim()
		};
		n((await d("POST /v1/admin/holds", {
			header: l,
			body: e
		})).already_erasing);
	};
	return a("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), c(u);
		},
		children: [a("div", {
			class: "admin-toolbar",
			children: [a("div", {
				class: "grow",
				children: a(B, {
					value: r.value,
					onInput: (e) => r.value = e
				})
			}), a(e, {
				type: "submit",
				primary: !0,
				disabled: o.value,
				children: k("holds.place")
			})]
		}), a(E, { text: s.value })]
	});
}
function rt({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: i, error: o, run: s } = S(j), c = async () => {
		await d("DELETE /v1/admin/holds/{id}", { path: { id: e } }).catch((e) => {
			if (!(e instanceof p && e.status === 404)) throw e;
		}), n();
	};
	return a(T, {
		title: k("holds.releaseTitle", { reference: r(t) }),
		action: k("holds.releaseGo"),
		disabled: i.value,
		error: o.value,
		onSubmit: () => void s(c),
		onClose: n,
		children: a("p", { children: k("holds.releaseHint") })
	});
}
function Z({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${k(t ? "retention.finished" : "retention.running", { time: F(t ?? e) })} ${k("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function it({ rules: e }) {
	return e.length === 0 ? a("p", { children: k("retention.none") }) : a(L, {
		label: k("retention.title"),
		columns: [
			k("retention.data"),
			k("retention.keep"),
			k("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => a("tr", { children: [
			a("td", { children: k(`retention.${e}`, { service: t }) }),
			a("td", { children: n ?? k("retention.forever") }),
			a("td", { children: r && a("b", { children: k("retention.from", {
				keep: r.keep,
				time: F(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function at({ now: t, onConfirm: n }) {
	return a("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), n(String(new FormData(e.currentTarget).get("date")));
		},
		children: [a(C, {
			kind: "warning",
			children: k("retention.paused", { time: F(t) })
		}), a("div", {
			class: "admin-toolbar",
			children: [a(h, {
				label: k("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), a(e, {
				type: "submit",
				primary: !0,
				children: k("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = K(W), t = i(0);
		return a(f, { children: [
			a("h2", { children: k("erasure.title") }),
			a("p", {
				class: "soft",
				children: k("erasure.intro")
			}),
			a(Y, { kinds: W }),
			e && a(et, {
				subject: e,
				onAccepted: () => {
					t.value += 1, q();
				}
			}, JSON.stringify(e)),
			a(ue, {}, t.value)
		] });
	},
	export: function() {
		let e = K(W);
		return a(f, { children: [
			a("h2", { children: k("export.title") }),
			a("p", {
				class: "soft",
				children: k("export.intro")
			}),
			a(Y, { kinds: W }),
			e && a(se, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let t = K(X), n = l(() => d("GET /v1/admin/holds", {}), ""), r = i([]), o = i(null), s = (e) => {
			r.value = e, q(), n.load();
		}, c = n.data.value?.holds;
		return a(f, { children: [
			a("h2", { children: k("holds.title") }),
			a("p", {
				class: "soft",
				children: k("holds.intro")
			}),
			a(Y, { kinds: X }),
			t && a(nt, {
				subject: t,
				onPlaced: s
			}, JSON.stringify(t)),
			r.value.length > 0 && a(C, {
				kind: "error",
				children: k("holds.tooLate", { ids: r.value.join(", ") })
			}),
			a("h2", {
				class: "privacy-heading",
				children: k("holds.active")
			}),
			a(I, { problem: n.problem.value }),
			c?.length === 0 && a("p", {
				class: "soft",
				children: k("holds.none")
			}),
			!!c?.length && a(L, {
				label: k("holds.active"),
				columns: [
					k("reference"),
					k("subject"),
					k("holds.placed"),
					k("holds.action")
				],
				children: c.map((t) => a("tr", { children: [
					a("td", {
						dir: "auto",
						children: t.reference
					}),
					a("td", { children: a(z, { of: t }) }),
					a("td", { children: [F(t.placed_at), a("p", {
						class: "soft small-text",
						children: t.placed_by
					})] }),
					a("td", { children: a(e, {
						small: !0,
						onClick: () => o.value = t,
						children: k("holds.release")
					}) })
				] }, t.id))
			}),
			o.value && a(rt, {
				hold: o.value,
				onClose: () => {
					o.value = null, n.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let t = l(() => d("GET /v1/admin/retention", {}), ""), { value: n } = t.data, r = !!n && !n.paused && (n.pass_requested || !!n.pass && !n.pass.finished_at);
		N(t, r);
		let { error: i, run: o } = S(j), s = (e) => void o(() => e().then(() => t.load()));
		return a(f, { children: [
			a("h2", { children: k("retention.title") }),
			a("p", {
				class: "soft",
				children: k("retention.intro")
			}),
			a(I, { problem: t.problem.value }),
			n?.paused && a(at, {
				now: n.now,
				onConfirm: (e) => s(() => d("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			n && a(it, { rules: n.rules }),
			n && a(f, { children: [a("div", {
				class: "row privacy-heading",
				children: [a("h2", {
					class: "grow",
					children: k("retention.pass")
				}), a(e, {
					small: !0,
					disabled: r || n.paused || !n.rules.some(({ keep: e }) => e),
					onClick: () => s(() => d("POST /v1/admin/retention/passes", {})),
					children: k("retention.run")
				})]
			}), a("p", {
				role: "status",
				children: n.pass ? Z(n.pass) : k("retention.noPass")
			})] }),
			a(E, { text: i.value })
		] });
	}
}, $ = Object.keys(Q);
function ot() {
	let e = $.find((e) => e === m.value.tab) ?? "erasure", t = Q[e];
	return a(te, {
		title: w("page.privacy"),
		class: "privacy",
		children: [a("fieldset", {
			class: "switch",
			children: [a("legend", {
				class: "unseen",
				children: k("tab.label")
			}), $.map((t) => a("label", { children: [a("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => y({ tab: t }, { step: !0 })
			}), k(`tab.${t}`)] }, t))]
		}), a(t, {})]
	});
}
export { ot as default };
