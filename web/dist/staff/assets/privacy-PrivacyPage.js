import { An as e, Bn as t, C as n, F as r, Jn as i, Jt as a, Nn as o, On as s, P as c, S as l, T as u, Un as d, Z as f, Zt as p, cn as m, i as h, jn as g, jt as _, kn as ee, l as v, ln as y, nn as b, qn as x, r as S, w as C, x as w } from "./shared.js";
import { n as T, r as E, t as D } from "./Sheet.js";
import { n as O, t as k } from "./labels.js";
import { t as A } from "./saveFile.js";
// src/admin/privacy/i18n.ts
var j = ee({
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
}, { de: () => s(() => import("./privacy-de.js"), [], import.meta.url) }), M = 1e3, te = {
	no_session: "error.noSession",
	erasure_changed: "error.changed",
	backfill_running: "error.backfill",
	level_too_low: "error.level"
};
function N(e) {
	let t = e.code && te[e.code];
	return t ? j(t) : n(e);
}
var P = (...e) => ({ "Idempotency-Key": t(y, e) });
function F(e, t) {
	x(() => {
		let n = t ? setTimeout(() => void e.load(), M) : void 0;
		return () => clearTimeout(n);
	}, [
		e,
		t,
		e.data.value
	]);
}
// src/admin/privacy/parts.tsx
var I = (e) => new Intl.DateTimeFormat(g.value, {
	dateStyle: "medium",
	timeStyle: "short"
}).format(new Date(e)), L = ({ problem: e }) => e && _(T, {
	kind: "error",
	children: N(e.details)
});
function R({ label: e, columns: t, children: n }) {
	return _("section", {
		class: "privacy-table",
		tabIndex: 0,
		role: "group",
		"aria-label": e,
		children: _("table", {
			class: "admin-table",
			children: [_("thead", { children: _("tr", { children: t.map((e) => _("th", {
				scope: "col",
				children: e
			}, e)) }) }), _("tbody", { children: n })]
		})
	});
}
var z = ({ session: e, children: t }) => _("a", {
	href: `${v("history")}?session=${e}`,
	children: t
});
function B({ of: { session: e, contact_id: t, service: n } }) {
	let r = _("code", { children: e ?? t ?? n });
	return _(i, { children: [
		j(e ? "kind.session" : t ? "kind.contact" : "kind.service"),
		" ",
		e ? _(z, {
			session: e,
			children: r
		}) : r
	] });
}
var V = ({ value: e, onInput: t }) => _(r, {
	label: j("reference"),
	hint: j("reference.hint"),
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
	}, n = l(() => a("POST /v1/admin/erasures", t), ""), r = o(new Set()), i = n.data.value?.conversations.map(({ session: e }) => e) ?? [], s = i.filter((e) => r.value.has(e));
	return {
		resource: n,
		excluded: r,
		exclude: s,
		toggle: (e) => {
			let t = new Set(r.value);
			t.delete(e) || t.add(e), r.value = t;
		},
		count: i.length - s.length
	};
}
var ne = ({ verified: e, open: t, held: n }) => [
	j(e ? "preview.verified" : "preview.unverified"),
	t && j("preview.open"),
	n && j("preview.held")
].filter(Boolean).join(", ");
function W({ preview: { resource: e, excluded: t, toggle: n } }) {
	let { value: r } = e.data;
	if (e.problem.value) return _(L, { problem: e.problem.value });
	if (!r) return _("p", {
		class: "soft",
		children: j("loading")
	});
	let a = [
		j("preview.include"),
		j("preview.started"),
		j("kind.service"),
		j("preview.unit"),
		j("status")
	];
	return _(i, { children: [
		r.contacts.length > 1 && _("p", { children: j("preview.merged", { count: r.contacts.length }) }),
		_("p", {
			class: "soft",
			children: j(r.conversations.length ? "preview.hint" : "preview.none")
		}),
		r.conversations.length > 0 && _(R, {
			label: j("preview.title"),
			columns: a,
			children: r.conversations.map((e) => {
				let { session: r, started: i, service: a, unit: o } = e;
				return _("tr", {
					"data-session": r,
					children: [
						_("td", { children: _("input", {
							type: "checkbox",
							"aria-label": j("preview.includeOne", { time: I(i) }),
							checked: !t.value.has(r),
							onChange: () => n(r)
						}) }),
						_("td", { children: _(z, {
							session: r,
							children: I(i)
						}) }),
						_("td", { children: a }),
						_("td", { children: o }),
						_("td", { children: ne(e) })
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
var J = (e = {}) => S({
	contact: "",
	session: "",
	service: "",
	...e
}, { step: !0 }), Y = async (e) => e ? (await a("GET /v1/admin/contacts", { query: { q: e } })).contacts : null;
function X({ kinds: e }) {
	let t = q(e), n = d(null), r = d(!0);
	return x(() => {
		r.current || n.current?.querySelector("input.field, button")?.focus(), r.current = !1;
	}, [t === null]), _("div", {
		ref: n,
		children: t ? _(re, { subject: t }) : _(ie, { kinds: e })
	});
}
function re({ subject: e }) {
	let t = "contact_id" in e ? e.contact_id : "", n = l(() => Y(t), t).data.value?.[0];
	return _("div", {
		class: "privacy-subject",
		children: [_("div", {
			class: "grow",
			children: [n && _("p", { children: [
				_("b", {
					dir: "auto",
					children: O(n)
				}),
				" ",
				k(n)
			] }), _("p", { children: _(B, { of: e }) })]
		}), _(c, {
			small: !0,
			onClick: () => J(),
			children: j("find.change")
		})]
	});
}
function ie({ kinds: e }) {
	let t = o("contact"), n = o(""), i = o(""), { data: a, problem: s } = l(() => Y(n.value), n.value), u = (e) => {
		let r = String(new FormData(e).get("subject")).trim();
		i.value = t.value === "session" && !K.test(r) ? j("find.notAnId") : "", t.value === "contact" ? n.value = r : i.value || J({ [t.value]: r });
	}, d = t.value === "contact" ? a.value : null;
	return _("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), u(e.currentTarget);
		},
		children: [
			_("div", {
				class: "admin-toolbar",
				children: [
					_(r, {
						label: j("find.kind"),
						choices: e.map((e) => ({
							value: e,
							label: j(`kind.${e}`)
						})),
						value: t.value,
						onChange: ({ currentTarget: e }) => t.value = e.value
					}),
					_("div", {
						class: "grow",
						children: _(r, {
							label: j(`find.${t.value}`),
							name: "subject",
							required: !0,
							autocomplete: "off",
							error: i.value
						})
					}),
					_(c, {
						type: "submit",
						children: j(t.value === "contact" ? "find.search" : "find.select")
					})
				]
			}),
			_(L, { problem: s.value }),
			_("p", {
				class: "soft",
				role: "status",
				children: d && j("find.count", { count: d.length })
			}),
			d?.map((e) => _(c, {
				class: "privacy-hit",
				onClick: () => J({ contact: e.contact_id }),
				children: [
					_("b", {
						dir: "auto",
						children: O(e)
					}),
					" ",
					_("span", {
						class: "soft cut",
						children: k(e)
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
	}, n = () => Promise.reject(j("export.interrupted")), r = {
		method: "POST",
		headers: t,
		body: JSON.stringify(e)
	}, i = await fetch(new URL("v1/admin/access-exports", m), r).catch(n);
	if (!i.ok) throw new b(i.status, await i.json().catch(() => null));
	A(await i.blob().catch(n), `access-export-${e.contact_id ?? e.session}.zip`);
}
function oe({ subject: e }) {
	let t = U(e), n = o(!1), { busy: r, error: a, run: s } = w(N);
	return _(i, { children: [_(W, { preview: t }), t.resource.data.value && _(i, { children: [
		_("label", {
			class: "row",
			children: [_("input", {
				type: "checkbox",
				checked: n.value,
				onChange: () => n.value = !n.value
			}), j("export.internal")]
		}),
		_("div", {
			class: "row",
			children: [_(c, {
				primary: !0,
				icon: f,
				"aria-disabled": r.value,
				onClick: () => void s(() => ae({
					...e,
					exclude: t.exclude,
					internal: n.value
				})),
				children: j("export.go")
			}), _("span", {
				class: "soft",
				role: "status",
				children: r.value && j("export.running")
			})]
		}),
		_(C, { text: a.value })
	] })] });
}
// src/admin/privacy/ErasureList.tsx
var se = async () => A((await a("GET /v1/admin/erasure-key", {})).pem, "erasure-key.pem");
async function ce(e) {
	let t = await a("GET /v1/admin/erasures/{erasure}/certificate", { path: { erasure: e } });
	A(JSON.stringify(t, null, 2), `erasure-${e}.json`);
}
function le() {
	let e = o([]), t = e.value.at(-1) ?? "", n = l(() => a("GET /v1/admin/erasures", { query: { cursor: t } }), t), { erasures: r, cursor: s } = n.data.value ?? {};
	F(n, r?.some(({ status: e }) => e !== "complete") ?? !1);
	let { error: u, run: d } = w(N), p = [
		j("reference"),
		j("subject"),
		j("erasure.requested"),
		j("status"),
		j("erasure.certificate")
	];
	return _(i, { children: [
		_("div", {
			class: "row privacy-heading",
			children: [_("h2", {
				class: "grow",
				children: j("erasure.requests")
			}), _(c, {
				small: !0,
				icon: f,
				onClick: () => void d(se),
				children: j("erasure.key")
			})]
		}),
		_(L, { problem: n.problem.value }),
		_(C, { text: u.value }),
		r?.length === 0 && _("p", {
			class: "soft",
			children: j("erasure.none")
		}),
		!!r?.length && _(R, {
			label: j("erasure.requests"),
			columns: p,
			children: r.map((e) => _("tr", { children: [
				_("td", {
					dir: "auto",
					children: e.reference
				}),
				_("td", { children: _(B, { of: e }) }),
				_("td", { children: [I(e.requested_at), _("p", {
					class: "soft small-text",
					children: e.requested_by
				})] }),
				_("td", { children: _(ue, { erasure: e }) }),
				_("td", { children: e.certificates > 0 && _(c, {
					small: !0,
					icon: f,
					onClick: () => void d(() => ce(e.id)),
					children: j("erasure.certificate")
				}) })
			] }, e.id))
		}),
		(t || s) && _("div", {
			class: "row",
			children: [_(c, {
				small: !0,
				disabled: !t,
				onClick: () => e.value = e.value.slice(0, -1),
				children: j("erasure.newer")
			}), _(c, {
				small: !0,
				disabled: !s,
				onClick: () => e.value = [...e.value, s ?? ""],
				children: j("erasure.older")
			})]
		})
	] });
}
function ue({ erasure: { status: e, erased: t, conversations: n, held: r, contact_held: a, last_error: o } }) {
	let s = [
		j("erasure.progress", {
			erased: t,
			count: n
		}),
		r > 0 && j("erasure.heldCount", { count: r }),
		a && j("erasure.contactHeld")
	];
	return _(i, { children: [
		_("b", {
			role: "status",
			children: j(`erasure.${e}`)
		}),
		_("p", {
			class: "soft small-text",
			children: s.filter(Boolean).join(", ")
		}),
		o && _("p", {
			class: "error-line small-text",
			children: j("erasure.retrying", { error: o })
		})
	] });
}
function de({ subject: e, onAccepted: t }) {
	let n = U(e), r = o(!1), { value: a } = n.resource.data, s = a?.contact_held || a?.conversations.some(({ held: e }) => e);
	return _(i, { children: [
		_(W, { preview: n }),
		s && _(T, {
			kind: "warning",
			children: j("erasure.held")
		}),
		a && _("div", { children: _(c, {
			primary: !0,
			disabled: n.count === 0 && "session" in e,
			onClick: () => r.value = !0,
			children: j("erasure.start")
		}) }),
		r.value && _(et, {
			subject: e,
			preview: n,
			onAccepted: t,
			onClose: () => r.value = !1
		})
	] });
}
function et({ subject: e, preview: { resource: t, exclude: n, count: i }, onAccepted: s, onClose: c }) {
	let [l, d] = [o(""), o("")], { busy: f, error: p, run: m } = w(N), h = P(l.value, i), g = async () => {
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
			throw e instanceof b && e.code === "erasure_changed" && t.load(), e;
		}), s();
	};
	return _(u, {
		title: j("erasure.confirm"),
		action: j("erasure.go"),
		disabled: f.value || d.value.trim() !== String(i),
		error: p.value,
		onSubmit: () => void m(g),
		onClose: c,
		children: [
			_("p", { children: j("session" in e ? "erasure.conversations" : "erasure.contact", { count: i }) }),
			_(V, {
				value: l.value,
				onInput: (e) => l.value = e
			}),
			_(r, {
				label: j("erasure.type", { count: String(i) }),
				inputMode: "numeric",
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => d.value = e.value
			})
		]
	});
}
// src/admin/privacy/Holds.tsx
var Z = [...G, "service"];
function tt({ subject: e, onPlaced: t }) {
	let n = o(""), { busy: r, error: i, run: s } = w(N), l = P(n.value), u = async () => {
		let r = {
			...e,
			reference: n.value.trim()
		};
		t((await a("POST /v1/admin/holds", {
			header: l,
			body: r
		})).already_erasing);
	};
	return _("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), s(u);
		},
		children: [_("div", {
			class: "admin-toolbar",
			children: [_("div", {
				class: "grow",
				children: _(V, {
					value: n.value,
					onInput: (e) => n.value = e
				})
			}), _(c, {
				type: "submit",
				primary: !0,
				disabled: r.value,
				children: j("holds.place")
			})]
		}), _(C, { text: i.value })]
	});
}
function nt({ hold: { id: t, reference: n }, onClose: r }) {
	let { busy: i, error: o, run: s } = w(N), c = async () => {
		await a("DELETE /v1/admin/holds/{hold}", { path: { hold: t } }).catch((e) => {
			if (!(e instanceof b && e.status === 404)) throw e;
		}), r();
	};
	return _(u, {
		title: j("holds.releaseTitle", { reference: e(n) }),
		action: j("holds.releaseGo"),
		disabled: i.value,
		error: o.value,
		onSubmit: () => void s(c),
		onClose: r,
		children: _("p", { children: j("holds.releaseHint") })
	});
}
function rt({ started_at: e, finished_at: t, conversations: n, contacts: r, agent_days: i, held: a }) {
	return `${j(t ? "retention.finished" : "retention.running", { time: I(t ?? e) })} ${j("retention.counts", {
		conversations: n,
		contacts: r,
		agent_days: i,
		held: a
	})}`;
}
function it({ rules: e }) {
	return e.length === 0 ? _("p", { children: j("retention.none") }) : _(R, {
		label: j("retention.title"),
		columns: [
			j("retention.data"),
			j("retention.keep"),
			j("retention.pending")
		],
		children: e.map(({ kind: e, service: t = "", keep: n, pending: r }) => _("tr", { children: [
			_("td", { children: j(`retention.${e}`, { service: t }) }),
			_("td", { children: n ?? j("retention.forever") }),
			_("td", { children: r && _("b", { children: j("retention.from", {
				keep: r.keep,
				time: I(r.effective_at)
			}) }) })
		] }, `${e} ${t}`))
	});
}
function at({ now: e, onConfirm: t }) {
	return _("form", {
		class: "privacy-form",
		onSubmit: (e) => {
			e.preventDefault(), t(String(new FormData(e.currentTarget).get("date")));
		},
		children: [_(T, {
			kind: "warning",
			children: j("retention.paused", { time: I(e) })
		}), _("div", {
			class: "admin-toolbar",
			children: [_(r, {
				label: j("retention.today"),
				name: "date",
				type: "date",
				required: !0
			}), _(c, {
				type: "submit",
				primary: !0,
				children: j("retention.confirm")
			})]
		})]
	});
}
// src/admin/privacy/PrivacyPage.tsx
var Q = {
	erasure: 
	// src/admin/privacy/Erasure.tsx
	function() {
		let e = q(G), t = o(0);
		return _(i, { children: [
			_("h2", { children: j("erasure.title") }),
			_("p", {
				class: "soft",
				children: j("erasure.intro")
			}),
			_(X, { kinds: G }),
			e && _(de, {
				subject: e,
				onAccepted: () => {
					t.value += 1, J();
				}
			}, JSON.stringify(e)),
			_(le, {}, t.value)
		] });
	},
	export: function() {
		let e = q(G);
		return _(i, { children: [
			_("h2", { children: j("export.title") }),
			_("p", {
				class: "soft",
				children: j("export.intro")
			}),
			_(X, { kinds: G }),
			e && _(oe, { subject: e }, JSON.stringify(e))
		] });
	},
	holds: function() {
		let e = q(Z), t = l(() => a("GET /v1/admin/holds", {}), ""), n = o([]), r = o(null), s = (e) => {
			n.value = e, J(), t.load();
		}, u = t.data.value?.holds;
		return _(i, { children: [
			_("h2", { children: j("holds.title") }),
			_("p", {
				class: "soft",
				children: j("holds.intro")
			}),
			_(X, { kinds: Z }),
			e && _(tt, {
				subject: e,
				onPlaced: s
			}, JSON.stringify(e)),
			n.value.length > 0 && _(T, {
				kind: "error",
				children: j("holds.tooLate", { ids: n.value.join(", ") })
			}),
			_("h2", {
				class: "privacy-heading",
				children: j("holds.active")
			}),
			_(L, { problem: t.problem.value }),
			u?.length === 0 && _("p", {
				class: "soft",
				children: j("holds.none")
			}),
			!!u?.length && _(R, {
				label: j("holds.active"),
				columns: [
					j("reference"),
					j("subject"),
					j("holds.placed"),
					j("holds.action")
				],
				children: u.map((e) => _("tr", { children: [
					_("td", {
						dir: "auto",
						children: e.reference
					}),
					_("td", { children: _(B, { of: e }) }),
					_("td", { children: [I(e.placed_at), _("p", {
						class: "soft small-text",
						children: e.placed_by
					})] }),
					_("td", { children: _(c, {
						small: !0,
						onClick: () => r.value = e,
						children: j("holds.release")
					}) })
				] }, e.id))
			}),
			r.value && _(nt, {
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
		let e = l(() => a("GET /v1/admin/retention", {}), ""), { value: t } = e.data, n = !!t && !t.paused && (t.pass_requested || !!t.pass && !t.pass.finished_at);
		F(e, n);
		let { error: r, run: o } = w(N), s = (t) => void o(() => t().then(() => e.load()));
		return _(i, { children: [
			_("h2", { children: j("retention.title") }),
			_("p", {
				class: "soft",
				children: j("retention.intro")
			}),
			_(L, { problem: e.problem.value }),
			t?.paused && _(at, {
				now: t.now,
				onConfirm: (e) => s(() => a("POST /v1/admin/retention/confirm-date", { body: { date: e } }))
			}),
			t && _(it, { rules: t.rules }),
			t && _(i, { children: [_("div", {
				class: "row privacy-heading",
				children: [_("h2", {
					class: "grow",
					children: j("retention.pass")
				}), _(c, {
					small: !0,
					disabled: n || t.paused || !t.rules.some(({ keep: e }) => e),
					onClick: () => s(() => a("POST /v1/admin/retention/passes", {})),
					children: j("retention.run")
				})]
			}), _("p", {
				role: "status",
				children: t.pass ? rt(t.pass) : j("retention.noPass")
			})] }),
			_(C, { text: r.value })
		] });
	}
}, $ = Object.keys(Q);
function ot() {
	let e = $.find((e) => e === h.value.tab) ?? "erasure", t = Q[e];
	return _(D, {
		title: E("page.privacy"),
		class: "privacy",
		children: [_("fieldset", {
			class: "switch",
			children: [_("legend", {
				class: "unseen",
				children: j("tab.label")
			}), $.map((t) => _("label", { children: [_("input", {
				type: "radio",
				name: "privacy-tab",
				checked: t === e,
				onChange: () => S({ tab: t }, { step: !0 })
			}), j(`tab.${t}`)] }, t))]
		}), _(t, {})]
	});
}
export { ot as default };
