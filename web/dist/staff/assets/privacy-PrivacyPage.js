import { $n as e, B as t, C as n, E as r, Fn as i, Gn as a, In as o, It as s, Jn as c, Nn as l, Pn as u, Qn as d, Rn as f, S as p, T as m, cn as h, en as g, i as _, l as v, mn as y, nt as b, pn as ee, r as x, rn as te, w as ne, z as S } from "./shared.js";
import { n as C, r as w, t as re } from "./Sheet.js";
import { n as T, t as E } from "./labels.js";
import { t as D } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var O = u({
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
}, { de: () => l(() => import("./privacy-de.js"), [], import.meta.url) }), ie = 1e3, k = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function A(e) {
	let t = e.code && k[e.code];
	return t ? O(t) : ne(e);
}
var j = (...e) => ({ "Idempotency-Key": a(y, e) });
function M(e, t) {
	d(() => {
		let n = t ? setTimeout(() => void e.load(), ie) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var N = (e) => new Intl.DateTimeFormat(o.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), P = ({ problem: e }) => e && s(C, {
	kind: "error",
	children: A(e.details)
});
function F({ label: e, columns: t, children: n }) {
	return s("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: s("table", {
			class: "admin-table",
			children: [s("thead", { children: s("tr", { children: t.map((e) => s("th", {
				scope: "col",
				children: e
			}, e)) }) }), s("tbody", { children: n })]
		})
	});
}
var I = ({ session: e, children: t }) => s("a", {
	href: `${v("history")}?session=${e}`,
	children: t
});
function L({ of: { session: t, contact_id: n, service: r } }) {
	let i = s("code", { children: t ?? n ?? r });
	return s(e, { children: [
		O(t ? "kind.session" : n ? "kind.contact" : "kind.service"),
		" ",
		t ? s(I, {
			session: t,
			children: i
		}) : i
	] });
}
var R = ({ value: e, onInput: n }) => s(t, {
	label: O("reference"),
	hint: O("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => n(e.value)
}), z = ["contact", "session"], ae = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function B(e) {
	let { contact: t, session: n, service: r } = _.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var V = (e = {}) => x({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), H = async (e) => e ? (await g("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function U({ kinds: e }) {
	let t = B(e), n = c(null), r = c(!0);
	return d(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), s("div", {
		ref: n,
		children: t ? s(W, { subject: t }) : s(K, { kinds: e })
	});
}
function W({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", r = n(() => H(t), t).data.value?.[0];
	return s("div", {
		class: "privacy-subject",
		children: [s("div", {
			class: "grow",
			children: [r && s("p", { children: [
				s("b", {
					dir: "auto",
					children: T(r)
				}),
				" ",
				E(r)
			] }), s("p", { children: s(L, { of: e }) })]
		}), s(S, {
			small: !0,
			onClick: () => V(),
			children: O("find.change")
		})]
	});
}
function G({ id: e }) {
	let t = n(() => H(e), e).data.value?.[0];
	return s(S, {
		small: !0,
		onClick: () => V({ contact: e }),
		children: [
			s("bdi", { children: t ? T(t) : e }),
			" ",
			t && s("span", {
				class: "soft",
				children: E(t)
			})
		]
	});
}
function K({ kinds: e }) {
	let r = f("contact"), i = f(""), a = f(""), { data: o, problem: c } = n(() => H(i.value), i.value), l = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		a.value = r.value === "session" && !ae.test(t) ? O("find.notAnId") : "", r.value === "contact" ? i.value = t : a.value || V({ [r.value]: t });
	}, u = r.value === "contact" ? o.value : null;
	return s("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			s("div", {
				class: "admin-toolbar",
				children: [
					s(t, {
						label: O("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: O(`kind.${e}`)
						})),
						value: r.value,
						onChange: ({ currentTarget: e }) => r.value = e.value
					}),
					s("div", {
						class: "grow",
						children: s(t, {
							label: O(`find.${r.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: a.value
						})
					}),
					s(S, {
						type: "submit",
						children: O(r.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			s(P, { problem: c.value }),
			s("p", {
				class: "soft",
				role: "status",
				children: u && O("find.count", { count: u.length })
			}),
			u?.map((e) => s(S, {
				class: "privacy-hit",
				onClick: () => V({ contact: e.contact_id }),
				children: [
					s("b", {
						dir: "auto",
						children: T(e)
					}),
					" ",
					s("span", {
						class: "soft cut",
						children: E(e)
					})
				]
			}, e.contact_id))
		]
	});
}
// src/admin/privacy/Preview.tsx
var q = 6e4;
function J(e) {
	let t = {
		query: { dry_run: !0 },
		body: e,
		timeoutMs: q
	}, r = n(() => g("POST /v1/admin/erasures", t), ""), i = f(new Set()), a = r.data.value?.conversations.map(({ session: e }) => e) ?? [], o = a.filter((e) => i.value.has(e));
	return {
		resource: r,
		excluded: i,
		exclude: o,
		toggle: (e) => {
			let t = new Set(i.value);
			t.delete(e) || t.add(e), i.value = t;
		},
		count: a.length - o.length
	};
}
var oe = ({ verified: e, open: t, held: n }) => [
	O(e ? "preview.verified" : "preview.unverified"),
	t && O("preview.open"),
	n && O("preview.held")
].filter(Boolean).join(", ");
function Y({ preview: { resource: t, excluded: n, toggle: r } }) {
	let { value: i } = t.data;
	if (t.problem.value) return s(P, { problem: t.problem.value });
	if (!i) return s("p", {
		class: "soft",
		children: O("loading")
	});
	let a = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].map((e) => O(e));
	return s(e, { children: [
		i.contacts.length > 1 && s("p", { children: O("preview.merged", { count: i.contacts.length }) }),
		i.duplicates?.length > 0 && s(C, {
			kind: "warning",
			children: O("preview.duplicates")
		}),
		i.duplicates?.map((e) => s("div", { children: s(G, { id: e }) }, e)),
		s("p", {
			class: "soft",
			children: O(i.conversations.length ? "preview.hint" : "preview.none")
		}),
		i.conversations.length > 0 && s(F, {
			label: O("preview.title"),
			columns: a,
			children: i.conversations.map((e) => {
				let { session: t, started: i, service: a, unit: o } = e;
				return s("tr", {
					"data-session": t,
					children: [
						s("td", { children: s("input", {
							type: "checkbox",
							"aria-label": O("preview.includeOne", { time: N(i) }),
							checked: !n.value.has(t),
							onChange: () => r(t)
						}) }),
						s("td", { children: s(I, {
							session: t,
							children: N(i)
						}) }),
						s("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						s("td", { children: a }),
						s("td", { children: o }),
						s("td", { children: oe(e) })
					]
				}, t);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function se(e) {
	let t = {
		Authorization: `Bearer ${te.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(O("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", ee), r).catch(n);
	if (!i.ok) throw new h(i.status, await i.json().catch(() => null));
	D(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function ce({ subject: t }) {
	let n = J(t), r = f(!1), { busy: i, error: a, run: o } = p(A);
	return s(e, { children: [s(Y, { preview: n }), n.resource.data.value && s(e, { children: [
		s("label", {
			class: "row",
			children: [s("input", {
				type: "checkbox",
				checked: r.value,
				onChange: () => r.value = !r.value
			}), O("export.internal")]
		}),
		s("div", {
			class: "row",
			children: [s(S, {
				primary: !0,
				icon: b,
				"aria-disabled": i.value,
				onClick: () => void o(() => se({
					...t,
					exclude: n.exclude,
					internal: r.value
				})),
				children: O("export.go")
			}), s("span", {
				class: "soft",
				role: "status",
				children: i.value && O("export.running")
			})]
		}),
		s(m, { text: a.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var le = async () => D((await g("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function ue(e) {
	let t = await g("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	D(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function de() {
	let t = f([]), r = t.value.at(-1) ?? "", i = n(() => g("GET /v1/admin/erasures", { query: { cursor: r } }), r), { erasures: a, cursor: o } = i.data.value ?? {};
	M(i, a?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: c, run: l } = p(A), u = [
		O("reference"),
		O("subject"),
		O("erasure.requested"),
		O("status"),
		O("erasure.certificate")
	];
	return s(e, { children: [
		s("div", {
			class: "row privacy-heading",
			children: [s("h2", {
				class: "grow",
				children: O("erasure.requests")
			}), s(S, {
				small: !0,
				icon: b,
				onClick: () => void l(le),
				children: O("erasure.key")
			})]
		}),
		s(P, { problem: i.problem.value }),
		s(m, { text: c.value }),
		a?.length === 0 && s("p", {
			class: "soft",
			children: O("erasure.none")
		}),
		!!a?.length && s(F, {
			label: O("erasure.requests"),
			columns: u,
			children: a.map((e) => s("tr", { children: [
				s("td", {
					dir: "auto",
					children: e.reference
				}),
				s("td", { children: s(L, { of: e }) }),
				s("td", { children: [N(e.requested_at), s("p", {
					class: "soft small-text",
					children: e.requested_by
				})] }),
				s("td", { children: s(et, { erasure: e }) }),
				s("td", { children: e.certificates > 0 && s(S, {
					small: !0,
					icon: b,
					onClick: () => void l(() => ue(e.id)),
					children: O("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(r || o) && s("div", {
			class: "row",
			children: [s(S, {
				small: !0,
				disabled: !r,
				onClick: () => t.value = t.value.slice(0, -1),
				children: O("erasure.newer")
			}), s(S, {
				small: !0,
				disabled: !o,
				onClick: () => t.value = [...t.value, o ?? ""],
				children: O("erasure.older")
			})]
		})
	] });
}
function et({ erasure: { status: t, erased: n, conversations: r, held: i, contact_held: a, last_error: o } }) {
	let c = [
		O("erasure.progress", {
			erased: n,
			count: r
		}),
		i > 0 && O("erasure.heldCount", { count: i }),
		a && O("erasure.contactHeld")
	];
	return s(e, { children: [
		s("b", {
			role: "status",
			children: O(`erasure.${t}`)
		}),
		s("p", {
			class: "soft small-text",
			children: c.filter(Boolean).join(", ")
		}),
		o && s("p", {
			class: "error-line small-text",
			children: O("erasure.retrying", { error: o })
		})
	] });
}
function tt({ subject: t, onAccepted: n }) {
	let r = J(t), i = f(!1), { value: a } = r.resource.data, o = a?.contact_held || a?.conversations.some(({ held: e }) => e);
	return s(e, { children: [
		s(Y, { preview: r }),
		o && s(C, {
			kind: "warning",
			children: O("erasure.held")
		}),
		a && s("div", { children: s(S, {
			primary: !0,
			disabled: r.count === 0 && "session" in t,
			onClick: () => i.value = !0,
			children: O("erasure.start")
		}) }),
		i.value && s(X, {
			subject: t,
			preview: r,
			onAccepted: n,
			onClose: () => i.value = !1
		})
	] });
}
function X({ subject: e, preview: { resource: n, exclude: i, count: a }, onAccepted: o, onClose: c }) {
	let [l, u] = [f(""), f("")], { busy: d, error: m, run: _ } = p(A), v = j(l.value, a), y = async () => {
		let t = {
			...e,
			exclude: i,
			reference: l.value.trim(),
			confirmed_count: a
		};
		await g("POST /v1/admin/erasures", {
			header: v,
			body: t,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof h && e.code === "erasure_changed" && n.load(), e;
		}), o();
	};
	return s(r, {
		title: O("erasure.confirm"),
		action: O("erasure.go"),
		disabled: d.value || u.value.trim() !== String(a),
		error: m.value,
		onSubmit: () => void _(y),
		onClose: c,
		children: [
			s("p", { children: O("session" in e ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			s(R, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			s(t, {
				label: O("erasure.type", { count: String(a) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => u.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...z, "service"];
function nt({ subject: e, onPlaced: t }) {
	let n = f(""), { busy: r, error: i, run: a } = p(A), o = j(n.value), c = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await g("POST /v1/admin/holds", {
			header: o,
			body: r
		})).already_erasing);
	};
	return s("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), a(c);
		},
		children: [s("div", {
			class: "admin-toolbar",
			children: [s("div", {
				class: "grow",
				children: s(R, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), s(S, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: O("holds.place")
			})]
		}), s(m, { text: i.value })]
	});
}
function rt({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: a, error: o, run: c } = p(A), l = async () => {
		await g("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof h && e.status === 404)) throw e;
		}), n();
	};
	return s(r, {
		title: O("holds.releaseTitle", { reference: i(t) }),
		action: O("holds.releaseGo"),
		disabled: a.value,
		error: o.value,
		onSubmit: () => void c(l),
		onClose: n,
		children: s("p", { children: O("holds.releaseHint") })
	});
}
function it({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${O(t ? "retention.finished" : "retention.running", { time: N(t ?? e) })} ${O("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function at({ rules: e }) {
	return e.length === 0 ? s("p", { children: O("retention.none") }) : s(F, {
		label: O("retention.title"),
		columns: [
			O("retention.data"),
			O("retention.keep"),
			O("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => s("tr", { children: [
			s("td", { children: O(`retention.${e}`, { service: t }) }),
			s("td", { children: n ?? O("retention.forever") }),
			s("td", { children: r && s("b", { children: O("retention.from", {
				keep: r.keep,
				time: N(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function ot({ now: e, onConfirm: n }) {
	return s("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), n(String(new FormData(e.currentTarget).get("date")));
		},
		children: [s(C, {
			kind: "warning",
			children: O("retention.paused", { time: N(e) })
		}), s("div", {
			class: "admin-toolbar",
			children: [s(t, {
				label: O("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), s(S, {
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
		let t = B(z), n = f(0);
		return s(e, { children: [
			s("h2", { children: O("erasure.title") }),
			s("p", {
				class: "soft",
				children: O("erasure.intro")
			}),
			s(U, { kinds: z }),
			t && s(tt, {
				subject: t,
				onAccepted: () => {
					n.value += 1, V();
				}
			}, JSON.stringify(t)),
			s(de, {}, n.value)
		] });
	},
	export: function() {
		let t = B(z);
		return s(e, { children: [
			s("h2", { children: O("export.title") }),
			s("p", {
				class: "soft",
				children: O("export.intro")
			}),
			s(U, { kinds: z }),
			t && s(ce, { subject: t }, JSON.stringify(t))
		] });
	},
	holds: function() {
		let t = B(Z), r = n(() => g("GET /v1/admin/holds", {}), ""), i = f([]), a = f(null), o = (e) => {
			i.value = e, V(), r.load();
		}, c = r.data.value?.holds;
		return s(e, { children: [
			s("h2", { children: O("holds.title") }),
			s("p", {
				class: "soft",
				children: O("holds.intro")
			}),
			s(U, { kinds: Z }),
			t && s(nt, {
				subject: t,
				onPlaced: o
			}, JSON.stringify(t)),
			i.value.length > 0 && s(C, {
				kind: "error",
				children: O("holds.tooLate", { ids: i.value.join(", ") })
			}),
			s("h2", {
				class: "privacy-heading",
				children: O("holds.active")
			}),
			s(P, { problem: r.problem.value }),
			c?.length === 0 && s("p", {
				class: "soft",
				children: O("holds.none")
			}),
			!!c?.length && s(F, {
				label: O("holds.active"),
				columns: [
					O("reference"),
					O("subject"),
					O("holds.placed"),
					O("holds.action")
				],
				children: c.map((e) => s("tr", { children: [
					s("td", {
						dir: "auto",
						children: e.reference
					}),
					s("td", { children: s(L, { of: e }) }),
					s("td", { children: [N(e.placed_at), s("p", {
						class: "soft small-text",
						children: e.placed_by
					})] }),
					s("td", { children: s(S, {
						small: !0,
						onClick: () => a.value = e,
						children: O("holds.release")
					}) })
				] }, e.id))
			}),
			a.value && s(rt, {
				hold: a.value,
				onClose: () => {
					a.value = null, r.load();
				}
			})
		] });
	},
	retention: 
	// src/admin/privacy/Retention.tsx
	function() {
		let t = n(() => g("GET /v1/admin/retention", {}), ""), { value: r } = t.data, i = !!r && !r.paused && (r.pass_requested || !!r.pass && !r.pass.finished_at);
		M(t, i);
		let { error: a, run: o } = p(A), c = (e) => void o(() => e().then(() => t.load()));
		return s(e, { children: [
			s("h2", { children: O("retention.title") }),
			s("p", {
				class: "soft",
				children: O("retention.intro")
			}),
			s(P, { problem: t.problem.value }),
			r?.paused && s(ot, {
				now: r.now,
				onConfirm: (e) => c(() => g("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			r && s(at, { rules: r.rules }),
			r && s(e, { children: [s("div", {
				class: "row privacy-heading",
				children: [s("h2", {
					class: "grow",
					children: O("retention.pass")
				}), s(S, {
					small: !0,
					disabled: i || r.paused || !r.rules.some(({ keep: e }) => e),
					onClick: () => c(() => g("POST /v1/admin/retention/passes", {})),
					children: O("retention.run")
				})]
			}), s("p", {
				role: "status",
				children: r.pass ? it(r.pass) : O("retention.noPass")
			})] }),
			s(m, { text: a.value })
		] });
	}
}, $ = Object.keys(Q);
function st() {
	let e = $.find((e) => e === _.value.tab) ?? "erasure", t = Q[e];
	return s(re, {
		title: w("page.privacy"),
		class: "privacy",
		children: [s("fieldset", {
			class: "switch",
			children: [s("legend", {
				class: "unseen",
				children: O("tab.label")
			}), $.map((t) => s("label", { children: [s("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => x({ tab: t }, { step: !0 })
			}), O(`tab.${t}`)] }, t))]
		}), s(t, {})]
	});
}
export { st as default };
