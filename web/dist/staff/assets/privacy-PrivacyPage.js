import { $n as e, B as t, C as n, E as r, Fn as i, In as a, It as o, Kn as s, Ln as c, Pn as l, S as u, T as d, Yn as f, er as p, hn as m, i as h, in as g, l as ee, ln as _, mn as v, nt as y, r as b, tn as x, w as te, z as S, zn as C } from "./shared.js";
import { n as w, r as ne, t as re } from "./Sheet.js";
import { n as T, t as E } from "./labels.js";
import { t as D } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var O = i({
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
	return t ? O(t) : te(e);
}
var j = (...e) => ({ "Idempotency-Key": s(m, e) });
function M(t, n) {
	e(() => {
		let e = n ? setTimeout(() => void t.load(), ie) : void 0;
		return () => clearTimeout(e);
	}, [
		t,
		n,
		t.data.value
	]);
}
// src/admin/privacy/parts.tsx
var N = (e) => new Intl.DateTimeFormat(c.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), P = ({ problem: e }) => e && o(w, {
	kind: "error",
	children: A(e.details)
});
function F({ label: e, columns: t, children: n }) {
	return o("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: o("table", {
			class: "admin-table",
			children: [o("thead", { children: o("tr", { children: t.map((e) => o("th", {
				scope: "col",
				children: e
			}, e)) }) }), o("tbody", { children: n })]
		})
	});
}
var I = ({ session: e, children: t }) => o("a", {
	href: `${ee("history")}?session=${e}`,
	children: t
});
function L({ of: { session: e, contact_id: t, service: n } }) {
	let r = o("code", { children: e ?? t ?? n });
	return o(p, { children: [
		O(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? o(I, {
			session: e,
			children: r
		}) : r
	] });
}
var R = ({ value: e, onInput: n }) => o(t, {
	label: O("reference"),
	hint: O("reference.hint"),
	required: !0,
	maxLength: 100,
	autocomplete: "off",
	value: e,
	onInput: ({ currentTarget: e }) => n(e.value)
}), z = ["contact", "session"], ae = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;
function B(e) {
	let { contact: t, session: n, service: r } = h.value;
	return t ? { contact_id: t } : n ? { session: n } : r && e.includes("service") ? { service: r } : null;
}
var V = (e = {}) => b({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), H = async (e) => e ? (await x("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function U({ kinds: t }) {
	let n = B(t), r = f(null), i = f(!0);
	return e(() => {
		i.current || r.current?.querySelector("input.field, button")?.focus(), i.current = !1;
	}, [n === null]), o("div", {
		ref: r,
		children: n ? o(W, { subject: n }) : o(K, { kinds: t })
	});
}
function W({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", r = n(() => H(t), t).data.value?.[0];
	return o("div", {
		class: "privacy-subject",
		children: [o("div", {
			class: "grow",
			children: [r && o("p", { children: [
				o("b", {
					dir: "auto",
					children: T(r)
				}),
				" ",
				E(r)
			] }), o("p", { children: o(L, { of: e }) })]
		}), o(S, {
			small: !0,
			onClick: () => V(),
			children: O("find.change")
		})]
	});
}
function G({ id: e }) {
	let t = n(() => H(e), e).data.value?.[0];
	return o(S, {
		small: !0,
		onClick: () => V({ contact: e }),
		children: [
			o("bdi", { children: t ? T(t) : e }),
			" ",
			t && o("span", {
				class: "soft",
				children: E(t)
			})
		]
	});
}
function K({ kinds: e }) {
	let r = C("contact"), i = C(""), a = C(""), { data: s, problem: c } = n(() => H(i.value), i.value), l = (e) => {
		let t = String(new FormData(e).get("subject")).trim();
		a.value = r.value === "session" && !ae.test(t) ? O("find.notAnId") : "", r.value === "contact" ? i.value = t : a.value || V({ [r.value]: t });
	}, u = r.value === "contact" ? s.value : null;
	return o("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			o("div", {
				class: "admin-toolbar",
				children: [
					o(t, {
						label: O("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: O(`kind.${e}`)
						})),
						value: r.value,
						onChange: ({ currentTarget: e }) => r.value = e.value
					}),
					o("div", {
						class: "grow",
						children: o(t, {
							label: O(`find.${r.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: a.value
						})
					}),
					o(S, {
						type: "submit",
						children: O(r.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			o(P, { problem: c.value }),
			o("p", {
				class: "soft",
				role: "status",
				children: u && O("find.count", { count: u.length })
			}),
			u?.map((e) => o(S, {
				class: "privacy-hit",
				onClick: () => V({ contact: e.contact_id }),
				children: [
					o("b", {
						dir: "auto",
						children: T(e)
					}),
					" ",
					o("span", {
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
	}, r = n(() => x("POST /v1/admin/erasures", t), ""), i = C(new Set()), a = r.data.value?.conversations.map(({ session: e }) => e) ?? [], o = a.filter((e) => i.value.has(e));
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
function Y({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return o(P, { problem: e.problem.value });
	if (!r) return o("p", {
		class: "soft",
		children: O("loading")
	});
	let i = [
		"preview.include",
		"preview.started",
		"preview.supplied",
		"kind.service",
		"preview.unit",
		"status"
	].map((e) => O(e));
	return o(p, { children: [
		r.contacts.length > 1 && o("p", { children: O("preview.merged", { count: r.contacts.length }) }),
		r.duplicates?.length > 0 && o(w, {
			kind: "warning",
			children: O("preview.duplicates")
		}),
		r.duplicates?.map((e) => o("div", { children: o(G, { id: e }) }, e)),
		o("p", {
			class: "soft",
			children: O(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && o(F, {
			label: O("preview.title"),
			columns: i,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: s } = e;
				return o("tr", {
					"data-session": r,
					children: [
						o("td", { children: o("input", {
							type: "checkbox",
							"aria-label": O("preview.includeOne", { time: N(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						o("td", { children: o(I, {
							session: r,
							children: N(i)
						}) }),
						o("td", {
							dir: "auto",
							children: e.supplied?.join(", ")
						}),
						o("td", { children: a }),
						o("td", { children: s }),
						o("td", { children: oe(e) })
					]
				}, r);
			})
		})
	] });
}
// src/admin/privacy/AccessExport.tsx
async function se(e) {
	let t = {
		Authorization: `Bearer ${g.peek()?.token ?? ""}`,
		"Content-Type": "application/json"
	}, n = () => Promise.reject(O("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", v), r).catch(n);
	if (!i.ok) throw new _(i.status, await i.json().catch(() => null));
	D(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function ce({ subject: e }) {
	let t = J(e), n = C(!1), { busy: r, error: i, run: a } = u(A);
	return o(p, { children: [o(Y, { preview: t }), t.resource.data.value && o(p, { children: [
		o("label", {
			class: "row",
			children: [o("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), O("export.internal")]
		}),
		o("div", {
			class: "row",
			children: [o(S, {
				primary: !0,
				icon: y,
				"aria-disabled": r.value,
				onClick: () => void a(() => se({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: O("export.go")
			}), o("span", {
				class: "soft",
				role: "status",
				children: r.value && O("export.running")
			})]
		}),
		o(d, { text: i.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var le = async () => D((await x("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function ue(e) {
	let t = await x("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	D(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function de() {
	let e = C([]), t = e.value.at(-1) ?? "", r = n(() => x("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: i, cursor: a } = r.data.value ?? {};
	M(r, i?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: s, run: c } = u(A), l = [
		O("reference"),
		O("subject"),
		O("erasure.requested"),
		O("status"),
		O("erasure.certificate")
	];
	return o(p, { children: [
		o("div", {
			class: "row privacy-heading",
			children: [o("h2", {
				class: "grow",
				children: O("erasure.requests")
			}), o(S, {
				small: !0,
				icon: y,
				onClick: () => void c(le),
				children: O("erasure.key")
			})]
		}),
		o(P, { problem: r.problem.value }),
		o(d, { text: s.value }),
		i?.length === 0 && o("p", {
			class: "soft",
			children: O("erasure.none")
		}),
		!!i?.length && o(F, {
			label: O("erasure.requests"),
			columns: l,
			children: i.map((e) => o("tr", { children: [
				o("td", {
					dir: "auto",
					children: e.reference
				}),
				o("td", { children: o(L, { of: e }) }),
				o("td", { children: [N(e.requested_at), o("p", {
					class: "soft small-text",
					children: e.requested_by
				})] }),
				o("td", { children: o(et, { erasure: e }) }),
				o("td", { children: e.certificates > 0 && o(S, {
					small: !0,
					icon: y,
					onClick: () => void c(() => ue(e.id)),
					children: O("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || a) && o("div", {
			class: "row",
			children: [o(S, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: O("erasure.newer")
			}), o(S, {
				small: !0,
				disabled: !a,
				onClick: () => e.value = [...e.value, a ?? ""],
				children: O("erasure.older")
			})]
		})
	] });
}
function et({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: i, last_error: a } }) {
	let s = [
		O("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && O("erasure.heldCount", { count: r }),
		i && O("erasure.contactHeld")
	];
	return o(p, { children: [
		o("b", {
			role: "status",
			children: O(`erasure.${e}`)
		}),
		o("p", {
			class: "soft small-text",
			children: s.filter(Boolean).join(", ")
		}),
		a && o("p", {
			class: "error-line small-text",
			children: O("erasure.retrying", { error: a })
		})
	] });
}
function tt({ subject: e, onAccepted: t }) {
	let n = J(e), r = C(!1), { value: i } = n.resource.data, a = i?.contact_held || i?.conversations.some(({ held: e }) => e);
	return o(p, { children: [
		o(Y, { preview: n }),
		a && o(w, {
			kind: "warning",
			children: O("erasure.held")
		}),
		i && o("div", { children: o(S, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: O("erasure.start")
		}) }),
		r.value && o(X, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function X({ subject: e, preview: { resource: n, exclude: i, count: a }, onAccepted: s, onClose: c }) {
	let [l, d] = [C(""), C("")], { busy: f, error: p, run: m } = u(A), h = j(l.value, a), g = async () => {
		let t = {
			...e,
			exclude: i,
			reference: l.value.trim(),
			confirmed_count: a
		};
		await x("POST /v1/admin/erasures", {
			header: h,
			body: t,
			timeoutMs: 6e4
		}).catch((e) => {
			throw e instanceof _ && e.code === "erasure_changed" && n.load(), e;
		}), s();
	};
	return o(r, {
		title: O("erasure.confirm"),
		action: O("erasure.go"),
		disabled: f.value || d.value.trim() !== String(a),
		error: p.value,
		onSubmit: () => void m(g),
		onClose: c,
		children: [
			o("p", { children: O("session" in e ? "erasure.conversations" : "erasure.contact", { count: a }) }),
			o(R, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			o(t, {
				label: O("erasure.type", { count: String(a) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...z, "service"];
function nt({ subject: e, onPlaced: t }) {
	let n = C(""), { busy: r, error: i, run: a } = u(A), s = j(n.value), c = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await x("POST /v1/admin/holds", {
			header: s,
			body: r
		})).already_erasing);
	};
	return o("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), a(c);
		},
		children: [o("div", {
			class: "admin-toolbar",
			children: [o("div", {
				class: "grow",
				children: o(R, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), o(S, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: O("holds.place")
			})]
		}), o(d, { text: i.value })]
	});
}
function rt({ hold: { id: e, reference: t }, onClose: n }) {
	let { busy: i, error: s, run: c } = u(A), l = async () => {
		await x("DELETE /v1/admin/holds/{hold}", { path: { hold: e } }).catch((e) => {
			if (!(e instanceof _ && e.status === 404)) throw e;
		}), n();
	};
	return o(r, {
		title: O("holds.releaseTitle", { reference: a(t) }),
		action: O("holds.releaseGo"),
		disabled: i.value,
		error: s.value,
		onSubmit: () => void c(l),
		onClose: n,
		children: o("p", { children: O("holds.releaseHint") })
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
	return e.length === 0 ? o("p", { children: O("retention.none") }) : o(F, {
		label: O("retention.title"),
		columns: [
			O("retention.data"),
			O("retention.keep"),
			O("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => o("tr", { children: [
			o("td", { children: O(`retention.${e}`, { service: t }) }),
			o("td", { children: n ?? O("retention.forever") }),
			o("td", { children: r && o("b", { children: O("retention.from", {
				keep: r.keep,
				time: N(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function ot({ now: e, onConfirm: n }) {
	return o("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), n(String(new FormData(e.currentTarget).get("date")));
		},
		children: [o(w, {
			kind: "warning",
			children: O("retention.paused", { time: N(e) })
		}), o("div", {
			class: "admin-toolbar",
			children: [o(t, {
				label: O("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), o(S, {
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
		let e = B(z), t = C(0);
		return o(p, { children: [
			o("h2", { children: O("erasure.title") }),
			o("p", {
				class: "soft",
				children: O("erasure.intro")
			}),
			o(U, { kinds: z }),
			e && o(tt, {
				subject: e,
				onAccepted: () => {
					t.value += 1, V();
				}
			}, JSON.stringify(e)),
			o(de, {}, t.value)
		] });
	},
	export: function() {
		let e = B(z);
		return o(p, { children: [
			o("h2", { children: O("export.title") }),
			o("p", {
				class: "soft",
				children: O("export.intro")
			}),
			o(U, { kinds: z }),
			e && o(ce, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = B(Z), t = n(() => x("GET /v1/admin/holds", {}), ""), r = C([]), i = C(null), a = (e) => {
			r.value = e, V(), t.load();
		}, s = t.data.value?.holds;
		return o(p, { children: [
			o("h2", { children: O("holds.title") }),
			o("p", {
				class: "soft",
				children: O("holds.intro")
			}),
			o(U, { kinds: Z }),
			e && o(nt, {
				subject: e,
				onPlaced: a
			}, JSON.stringify(e)),
			r.value.length > 0 && o(w, {
				kind: "error",
				children: O("holds.tooLate", { ids: r.value.join(", ") })
			}),
			o("h2", {
				class: "privacy-heading",
				children: O("holds.active")
			}),
			o(P, { problem: t.problem.value }),
			s?.length === 0 && o("p", {
				class: "soft",
				children: O("holds.none")
			}),
			!!s?.length && o(F, {
				label: O("holds.active"),
				columns: [
					O("reference"),
					O("subject"),
					O("holds.placed"),
					O("holds.action")
				],
				children: s.map((e) => o("tr", { children: [
					o("td", {
						dir: "auto",
						children: e.reference
					}),
					o("td", { children: o(L, { of: e }) }),
					o("td", { children: [N(e.placed_at), o("p", {
						class: "soft small-text",
						children: e.placed_by
					})] }),
					o("td", { children: o(S, {
						small: !0,
						onClick: () => i.value = e,
						children: O("holds.release")
					}) })
				] }, e.id))
			}),
			i.value && o(rt, {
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
		let e = n(() => x("GET /v1/admin/retention", {}), ""), { value: t } = e.data, r = !!t && !t.paused && (t.pass_requested || !!t.pass && !t.pass.finished_at);
		M(e, r);
		let { error: i, run: a } = u(A), s = (t) => void a(() => t().then(() => e.load()));
		return o(p, { children: [
			o("h2", { children: O("retention.title") }),
			o("p", {
				class: "soft",
				children: O("retention.intro")
			}),
			o(P, { problem: e.problem.value }),
			t?.paused && o(ot, {
				now: t.now,
				onConfirm: (e) => s(() => x("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && o(at, { rules: t.rules }),
			t && o(p, { children: [o("div", {
				class: "row privacy-heading",
				children: [o("h2", {
					class: "grow",
					children: O("retention.pass")
				}), o(S, {
					small: !0,
					disabled: r || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => s(() => x("POST /v1/admin/retention/passes", {})),
					children: O("retention.run")
				})]
			}), o("p", {
				role: "status",
				children: t.pass ? it(t.pass) : O("retention.noPass")
			})] }),
			o(d, { text: i.value })
		] });
	}
}, $ = Object.keys(Q);
function st() {
	let e = $.find((e) => e === h.value.tab) ?? "erasure", t = Q[e];
	return o(re, {
		title: ne("page.privacy"),
		class: "privacy",
		children: [o("fieldset", {
			class: "switch",
			children: [o("legend", {
				class: "unseen",
				children: O("tab.label")
			}), $.map((t) => o("label", { children: [o("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => b({ tab: t }, { step: !0 })
			}), O(`tab.${t}`)] }, t))]
		}), o(t, {})]
	});
}
export { st as default };
