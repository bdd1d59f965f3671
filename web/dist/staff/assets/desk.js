import { A as e, An as t, At as n, B as r, Bt as i, C as a, Cn as o, Ct as s, D as c, Dn as l, Dt as u, E as d, En as f, Et as p, F as m, Fn as h, Ft as g, G as _, H as v, Ht as y, I as b, In as x, It as S, J as ee, Jt as C, K as w, Kt as te, L as ne, Ln as re, Lt as T, M as ie, Mn as ae, Mt as oe, N as se, Nn as E, Nt as D, O as ce, On as O, Ot as le, P as ue, Pn as de, Pt as k, Q as fe, Qt as pe, R as me, Rt as he, S as ge, St as _e, T as et, Tn as tt, Tt as nt, U as rt, Ut as it, V as at, Vt as ot, W as st, Wt as A, X as ct, Y as lt, Yt as ut, Z as dt, Zt as ft, _n as pt, _t as mt, a as ht, an as gt, at as _t, b as en, bn as tn, bt as nn, c as rn, cn as j, ct as an, dn as M, dt as on, en as N, et as sn, f as cn, fn as ln, ft as un, g as dn, gn as fn, gt as pn, h as mn, hn, ht as gn, i as _n, in as P, it as er, j as tr, jn as F, jt as I, k as nr, kn as L, kt as rr, l as ir, ln as ar, mn as or, mt as sr, nn as cr, nt as lr, o as ur, p as dr, pn as R, pt as fr, q as pr, qt as z, r as mr, s as hr, sn as gr, st as _r, tn as ei, tt as B, u as ti, un as ni, ut as ri, v as V, vn as ii, vt as ai, w as oi, wn as H, wt as si, x as ci, xn as U, xt as li, y as ui, yn as di, yt as fi, z as pi, zt as W } from "./shared.js";
// src/staff/parts/FormDialog.tsx
function mi({ title: e, action: t, disabled: r, error: i, onSubmit: a, onClose: o, children: s }) {
	return n(rt, {
		label: e,
		class: "form-dialog",
		onClose: o,
		children: n("form", {
			onSubmit: (e) => {
				e.preventDefault(), r || a?.(new FormData(e.currentTarget));
			},
			children: [
				n("h2", { children: e }),
				s,
				n(hi, { text: i }),
				n("div", {
					class: "row actions",
					children: [n(_, {
						onClick: o,
						children: j(t ? "form.cancel" : "form.close")
					}), t && n(_, {
						type: "submit",
						primary: !0,
						disabled: r,
						children: t
					})]
				})
			]
		})
	});
}
var hi = ({ text: e }) => e ? n("p", {
	class: "error-line",
	role: "alert",
	children: e
}) : null;
function gi({ onSelect: e, detail: t, status: r, children: i, ...a }) {
	return n("label", {
		class: "option",
		children: [
			n("input", {
				type: "radio",
				...a,
				onChange: e
			}),
			n("span", {
				class: "grow",
				children: [n("span", {
					class: "cut",
					dir: "auto",
					children: i
				}), t && n("span", {
					class: "small-text soft",
					children: t
				})]
			}),
			r && n("span", {
				class: "small-text soft",
				children: r
			})
		]
	});
}
// src/staff/parts/Tags.tsx
var _i = 12;
function ea({ label: e, addLabel: t, tags: r, available: i, onChange: a, id: o }) {
	let s = H(""), c = i.filter((e) => !r.includes(e)).map((e) => ({
		value: e,
		label: ot(e)
	})), l = a && c.length > 0;
	if (r.length === 0 && !l) return null;
	let u = me(c, s.value).slice(0, _i), d = (e, t) => {
		e && (t.closest("[popover]")?.hidePopover(), s.value = "", a?.({ add: [e] }));
	};
	return n("div", {
		class: "tags",
		role: "group",
		"aria-label": e,
		children: [r.map((e) => n("span", {
			class: "chip",
			children: [ot(e), a && n("button", {
				type: "button",
				"aria-label": j("tags.remove", { tag: ot(e) }),
				onClick: () => a({ remove: [e] }),
				children: n(B, { size: "small" })
			})]
		}, e)), l && n(at, {
			...o ? { id: o } : {},
			label: t,
			icon: li,
			worded: !0,
			children: [
				n("input", {
					class: "field",
					"aria-label": j("tags.find"),
					placeholder: j("tags.find"),
					value: s.value,
					onInput: ({ currentTarget: e }) => s.value = e.value,
					onKeyDown: (e) => {
						e.key !== "Enter" || e.isComposing || (e.preventDefault(), d(me(c, e.currentTarget.value)[0]?.value, e.currentTarget));
					}
				}),
				u.map(({ value: e, label: t }) => n(_, {
					bare: !0,
					small: !0,
					onClick: ({ currentTarget: t }) => d(e, t),
					children: t
				}, e)),
				u.length === 0 && n("p", {
					class: "soft",
					children: j("choose.none")
				})
			]
		})]
	});
}
// src/staff/requests.ts
var ta = (e, t = b) => e instanceof pe ? t(e.details) : String(e), na = class {
	constructor(e) {
		N(this, "data", t(null)), N(this, "problem", t(null)), N(this, "read", void 0), N(this, "generation", 0), this.read = e;
	}
	async load() {
		this.generation += 1;
		let { generation: e } = this;
		for (let t = 0; e === this.generation; t += 1) try {
			let t = await this.read();
			if (e !== this.generation) return;
			this.data.value = t, this.problem.value = null;
			return;
		} catch (n) {
			if (!(n instanceof pe)) throw n;
			if (!n.retryable) {
				e === this.generation && (this.problem.value = n);
				return;
			}
			await gt(Math.max(n.retryAfterMs, cr(t)));
		}
	}
	cancel() {
		this.generation += 1;
	}
};
function ra(e, t, n = null) {
	let r = F(() => new na(e), [t]);
	return h(() => (r.load(), () => r.cancel()), [r, n]), r;
}
function G(e = b) {
	let t = H(!1), n = H("");
	return {
		busy: t,
		error: n,
		run: async (r) => {
			if (t.peek()) return !1;
			t.value = !0, n.value = "";
			try {
				return await r(), !0;
			} catch (t) {
				return n.value = ta(t, e), !1;
			} finally {
				t.value = !1;
			}
		}
	};
}
// src/contacts/i18n.ts
var K = tn({
	unnamed: "Unnamed contact",
	verified: "Verified",
	unverified: "Unverified",
	menu: "Contact actions",
	save: "Save",
	showMore: "Show more",
	summaryOnly: "You can see a contact's history and notes while you handle one of their conversations.",
	"field.identity": "Login",
	"field.channel": "Address",
	"field.customer": "Customer no.",
	"field.email": "Email",
	"field.phone": "Phone",
	"field.name": "Name",
	"field.page": "Page",
	"field.language": "Language",
	"tags.title": "Contact tags",
	"tags.add": "Tag contact",
	"links.unverified": "The customer is unverified. Confirm their identity before you share account data.",
	"history.title": "Contact history",
	"history.open": "Open:",
	"notes.title": "Contact notes",
	"notes.add": "Add",
	"notes.addLong": "Add contact note",
	"notes.text": "Note about this contact",
	"notes.delete": "Delete note",
	"notes.confirm": "Delete permanently",
	"edit.title": "Edit contact",
	"edit.attributes": "Attributes",
	"edit.attributeKey": "Attribute name",
	"edit.attributeValue": "Attribute value",
	"edit.attributeAdd": "Add attribute",
	"edit.identifiers": "Identifiers",
	"edit.identifierKey": "Identifier type",
	"edit.identifierValue": "Identifier value",
	"edit.identifierAdd": "Add identifier",
	"edit.remove": "Remove {name}",
	"find.label": "Name, email, phone or customer number",
	"find.results": "Contacts",
	"find.count": {
		one: "{count} contact found",
		other: "{count} contacts found"
	},
	"find.none": "No other contact matches. Enter a whole word, address or number.",
	"link.title": "Link to another contact",
	"link.hint": "Only this conversation moves. Linking marks the customer as verified, so confirm their identity first.",
	"link.go": "Link",
	"link.named": "Link the conversation with {name}",
	"duplicates.title": "Possible duplicates",
	"members.title": "Merged contacts",
	"members.split": "Split",
	"merge.find": "Merge with another contact",
	"merge.next": "Continue",
	"merge.title": "Merge contacts",
	"merge.hint": "Identifiers, notes and history are combined. You can undo this with Split.",
	"merge.survivor": "Contact to keep",
	"merge.current": "This contact",
	"merge.value": "{name}: value to keep",
	"merge.go": "Merge"
}, { de: () => di(() => import("./contacts-de.js"), [], import.meta.url) }), ia = [
	"identity",
	"channel",
	"customer",
	"email",
	"phone",
	"name",
	"page",
	"language"
];
function q(e) {
	let t = e.replace(/^(customer|staff|system)\./, ""), n = ia.find((e) => e === t);
	if (n) return K(`field.${n}`);
	let r = t.replace(/[._-]+/g, " ").trim();
	return r.charAt(0).toLocaleUpperCase() + r.slice(1);
}
var J = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? K("unnamed"), aa = ({ names: e, identifiers: t }) => t.slice(+!e.length, 3).map(({ value: e }) => U(e)).join(", "), oa = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function sa(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var ca = ({ record: e }) => e !== void 0 && e.ended === null;
function la(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(ca), ...n.filter((e) => !ca(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var ua = [
	"email",
	"phone",
	"customer"
], da = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), fa = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(da);
function pa({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !sa(e, t, n))), i = new Map(Object.entries(e));
	return [...new Set([
		"name",
		...i.keys(),
		...r.keys()
	])].map((e) => ({
		key: e,
		value: i.get(e) ?? "",
		isStored: !0,
		inherited: r.get(e)
	}));
}
function ma({ contact: e, profile: t, onClose: r }) {
	let { current: i } = E(t), a = i.identifiers.filter(({ kind: e }) => ua.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), o = H(a), s = H(pa(i)), { busy: c, error: l, run: u } = G(), d = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(i.attributes, s.value),
			add_identifiers: fa(o.value, a),
			remove_identifiers: fa(a, o.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && r();
	};
	return n(mi, {
		title: K("edit.title"),
		action: K("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: r,
		children: [n(ha, {
			kind: "attribute",
			rows: s.value,
			onChange: (e) => s.value = e
		}), n(ha, {
			kind: "identifier",
			rows: o.value,
			onChange: (e) => o.value = e
		})]
	});
}
function ha({ kind: e, rows: t, onChange: r }) {
	let i = E(null), a = (e, n) => r(t.map((t, r) => r === e ? {
		...t,
		...n
	} : t));
	return n("fieldset", {
		ref: i,
		class: "options",
		children: [
			n("legend", { children: K(`edit.${e}s`) }),
			t.map((i, o) => n("div", {
				class: "contact-row",
				children: [
					n(ga, {
						kind: e,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					n("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? q(i.key) : K(`edit.${e}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					n(_, {
						bare: !0,
						small: !0,
						icon: B,
						iconLabel: K("edit.remove", { name: i.value || q(i.key) }),
						onClick: () => r(t.filter((e) => e !== i))
					})
				]
			}, o)),
			n(_, {
				bare: !0,
				small: !0,
				icon: pn,
				onClick: () => {
					r([...t, {
						key: e === "identifier" ? ua[0] : "",
						value: ""
					}]), setTimeout(() => i.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: K(`edit.${e}Add`)
			})
		]
	});
}
function ga({ kind: e, row: t, onChange: r }) {
	if (t.isStored) return n("span", {
		class: "cut soft",
		children: q(t.key)
	});
	let i = {
		class: "field",
		"aria-label": K(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? n("input", {
		...i,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => r(e.value)
	}) : n("select", {
		...i,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: ua.map((e) => n("option", {
			value: e,
			children: q(e)
		}, e))
	});
}
// src/contacts/search.ts
var _a = 250, eo = 2, to = {
	contacts: [],
	error: "",
	isDone: !1
};
function no(e) {
	let t = e.trim(), n = H({
		q: "",
		...to
	});
	return h(() => {
		if (t.length < eo) return;
		let e = !0, r = setTimeout(async () => {
			let r = await A("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: ta(e)
			}));
			e && (n.value = {
				q: t,
				...r,
				isDone: !0
			});
		}, _a);
		return () => {
			e = !1, clearTimeout(r);
		};
	}, [t]), n.value.q === t ? n.value : to;
}
// src/contacts/dialogs/FindDialog.tsx
function ro({ title: e, hint: t, action: r, except: i, onSelect: a, onClose: o }) {
	let s = H(""), c = H(""), { busy: l, error: u, run: d } = G(), f = no(s.value), p = f.contacts.filter(({ contact_id: e }) => e !== i), m = p.find(({ contact_id: e }) => e === c.value);
	return n(mi, {
		title: e,
		action: r,
		disabled: !m || l.value,
		error: u.value || f.error,
		onSubmit: () => m && void d(() => a(m)),
		onClose: o,
		children: [
			t && n("p", {
				class: "soft",
				children: t
			}),
			n(w, {
				label: K("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			n("fieldset", {
				class: "options",
				hidden: p.length === 0,
				children: [n("legend", {
					class: "unseen",
					children: K("find.results")
				}), n("div", {
					class: "scrolls",
					children: p.map((e) => n(gi, {
						name: "contact",
						value: e.contact_id,
						checked: e === m,
						detail: aa(e),
						onSelect: () => c.value = e.contact_id,
						children: J(e)
					}, e.contact_id))
				})]
			}),
			n("p", {
				class: "soft",
				role: "status",
				children: f.isDone && !f.error && K(p.length ? "find.count" : "find.none", { count: p.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function io({ contact: e, profile: t, other: r, onClose: i }) {
	let a = H(!1), o = H(new Map()), { busy: s, error: c, run: l } = G(), [u, d] = a.value ? [r, t] : [t, r], f = function(e, t) {
		return Object.entries(e).flatMap(([e, n]) => {
			let r = Object.hasOwn(t, e) ? t[e] : void 0;
			return r === void 0 || r === n ? [] : [{
				key: e,
				values: [n, r]
			}];
		});
	}(t.attributes, r.attributes ?? {}).map(({ key: e, values: t }) => ({
		key: e,
		values: t,
		kept: o.value.get(e) ?? t[+!!a.value]
	})), p = async () => {
		let t = Object.fromEntries(f.map(({ key: e, kept: t }) => [e, t]));
		await l(() => e.merge(u.contact_id, d.contact_id, t)) && i();
	};
	return n(mi, {
		title: K("merge.title"),
		action: K("merge.go"),
		disabled: s.value,
		error: c.value,
		onSubmit: () => void p(),
		onClose: i,
		children: [
			n("p", {
				class: "soft",
				children: K("merge.hint")
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", { children: K("merge.survivor") }), [t, r].map((e) => n(gi, {
					name: "survivor",
					value: e.contact_id,
					checked: e === u,
					detail: aa(e),
					status: e === t && K("merge.current"),
					onSelect: () => a.value = e === r,
					children: J(e)
				}, e.contact_id))]
			}),
			f.map(({ key: e, values: t, kept: r }) => n("fieldset", {
				class: "options",
				children: [n("legend", { children: K("merge.value", { name: q(e) }) }), t.map((t) => n(gi, {
					name: `value.${e}`,
					value: t,
					checked: t === r,
					onSelect: () => o.value = new Map(o.value).set(e, t),
					children: t
				}, t))]
			}, e))
		]
	});
}
// src/contacts/model.ts
var ao = 25, oo = class {
	constructor(e, t = "") {
		N(this, "through", void 0), N(this, "profile", void 0), N(this, "history", void 0), N(this, "notes", void 0), N(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new na(() => A("GET /v1/contacts/{contact}", n)), this.history = new na(() => this.readHistory(e, "")), this.notes = new na(() => A("GET /v1/contacts/{contact}/notes", n));
	}
	get id() {
		return this.profile.data.peek()?.contact_id ?? this.requestedId;
	}
	async load() {
		await Promise.all([
			this.profile.load(),
			this.history.load(),
			this.notes.load()
		]);
	}
	cancel() {
		for (let e of [
			this.profile,
			this.history,
			this.notes
		]) e.cancel();
	}
	async loadOlder() {
		let e = this.history.data.peek();
		if (!e?.cursor) return;
		let t = await this.readHistory(this.id, e.cursor);
		this.history.data.peek() === e && (this.history.data.value = {
			...t,
			entries: [...e.entries, ...t.entries]
		});
	}
	async edit(e) {
		let t = { "If-Match": `"${this.profile.data.peek()?.version ?? 0}"` };
		try {
			await C("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: P(),
					...e
				}
			});
		} finally {
			await this.profile.load();
		}
	}
	async changeTags({ add: e = [], remove: t = [] }) {
		let n = () => this.edit({
			add_tags: e,
			remove_tags: t
		});
		await n().catch((e) => e instanceof pe && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await C("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: P(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await C("DELETE /v1/contacts/{contact}/notes/{note}", {
			path: {
				...t,
				note: e
			},
			query: n
		}), await this.notes.load();
	}
	async merge(e, t, n) {
		let r = {
			...this.target(),
			path: { contact: e }
		};
		await C("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: P(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await C("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: P(),
				member: e
			}
		}), await this.load();
	}
	target() {
		return {
			path: { contact: this.id },
			query: { through: this.through }
		};
	}
	readHistory(e, t) {
		let n = {
			through: this.through,
			cursor: t,
			limit: ao
		};
		return A("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function so(e, t = "", n = null) {
	let r = F(() => new oo(e, t), [e, t]);
	return h(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function co(e, t) {
	await C("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: P(),
			contact_id: t
		}
	});
}
// src/contacts/sections/Facts.tsx
function lo({ label: e, children: t }) {
	return n("div", { children: [n("dt", { children: e }), n("dd", { children: t })] });
}
function uo({ name: e, value: t }) {
	return n("div", { children: [n("dt", { children: q(e) }), n("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? hn(t) : n(ce, { text: t })
	})] });
}
function fo({ identifiers: e }) {
	return n(x, { children: e.map(({ kind: e, value: t, scope: r, verified: i }) => n(lo, {
		label: q(e),
		children: n("span", {
			class: "row",
			children: [n("span", {
				class: "cut grow",
				dir: "auto",
				title: r ? `${t} (${r})` : t,
				children: t
			}), n(po, { verified: i })]
		})
	}, `${e} ${r} ${t}`)) });
}
function po({ verified: e }) {
	let t = K(e ? "verified" : "unverified");
	return n("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? n(p, {
			size: "small",
			class: "proved"
		}) : n(si, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var mo = 4;
function ho({ contact: e, session: t, selected: r, onOpen: i }) {
	let a = H(!1), { busy: o, error: s, run: c } = G(), { entries: l = [], cursor: u = null } = e.history.data.value ?? {}, d = la(l, t);
	if (d.length === 0 && !u) return null;
	let f = a.value ? d : d.slice(0, mo);
	return n("section", {
		class: "contact-section contact-history",
		children: [
			n("h2", { children: [K("history.title"), n("span", {
				class: "small-text soft",
				children: u ? `${d.length}+` : d.length
			})] }),
			n("ul", {
				class: "past",
				children: f.map((e) => n("li", { children: [e.record && n(go, {
					entry: e,
					record: e.record,
					selected: r,
					onOpen: i
				}), e.item && n(es, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(f.length < d.length || u) && n(_, {
				bare: !0,
				small: !0,
				disabled: o.value,
				onClick: () => {
					f.length === d.length && c(() => e.loadOlder()), a.value = !0;
				},
				children: K("showMore")
			}),
			n(hi, { text: s.value })
		]
	});
}
function go({ entry: e, record: t, selected: r, onOpen: i }) {
	let { session: a, service: o, disposition: s, last_agent: c } = t, l = [
		W(o),
		s && T(s),
		c && I(c)
	].filter(Boolean).join(", ");
	return n("button", {
		type: "button",
		"aria-current": r === a ? "true" : void 0,
		title: l,
		onClick: () => i(t),
		children: [
			n(le, { size: "small" }),
			n("span", {
				class: "cut",
				children: [ca(e) && n("b", { children: [K("history.open"), " "] }), l]
			}),
			n(ts, { at: e.at })
		]
	});
}
var _o = new Map([["call", ri], ["email", un]]);
function es({ at: e, item: { kind: t, title: r, text: i, url: a } }) {
	let o = H(!1), s = _o.get(t) ?? an;
	return n(x, { children: [n("button", {
		type: "button",
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value,
		children: [
			n(s, { size: "small" }),
			n("span", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			n(ts, { at: e })
		]
	}), o.value && n("p", {
		class: "contact-item",
		dir: "auto",
		children: n(ce, { text: [
			`${q(t)}: ${r}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var ts = ({ at: e }) => n("time", {
	dateTime: e,
	title: or(e),
	children: fn(e)
});
// src/contacts/sections/Links.tsx
function ns({ session: e, revision: t }) {
	let { data: r } = ra(() => A("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return r.value?.links.length ? n("div", {
		class: "contact-links",
		children: [r.value.links.map(({ name: e, title: t, url: r }) => n("a", {
			class: "button low",
			href: r,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [n(_t, { size: "small" }), n("span", {
				class: "cut",
				children: t
			})]
		}, e)), !r.value.verified && n("p", {
			class: "row small-text",
			children: [n(u, { size: "small" }), K("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var rs = 2;
function is({ contact: e, readOnly: t }) {
	let r = H(!1), i = H(!1), { busy: a, error: o, run: s } = G(), c = e.notes.data.value?.notes;
	if (!c || t && c.length === 0) return null;
	let l = i.value ? c : c.slice(0, rs);
	return n("section", {
		class: "contact-section contact-notes",
		children: [
			n("h2", { children: [K("notes.title"), !t && !r.value && n(_, {
				bare: !0,
				small: !0,
				icon: pn,
				"aria-label": K("notes.addLong"),
				onClick: () => r.value = !0,
				children: K("notes.add")
			})] }),
			r.value && n(os, {
				busy: a.value,
				onSave: async (t) => {
					(!t || await s(() => e.addNote(t))) && (r.value = !1);
				},
				onCancel: () => r.value = !1
			}),
			n(hi, { text: o.value }),
			l.map((r) => n(as, {
				note: r,
				onDelete: r.deletable && !t ? () => void s(() => e.deleteNote(r.note_id)) : null
			}, r.note_id)),
			l.length < c.length && n(_, {
				bare: !0,
				small: !0,
				onClick: () => i.value = !0,
				children: K("showMore")
			})
		]
	});
}
function as({ note: { text: e, author: t, at: r }, onDelete: i }) {
	let a = H(!1), o = t.startsWith("agent:") ? I(t.slice(6)) : t.replace(/^key:/, "");
	return n("div", {
		class: "saved-note",
		children: [n(nr, {
			text: e,
			markdown: !0
		}), n("div", {
			class: "row",
			children: [n("span", {
				class: "small-text soft grow",
				children: [
					o,
					", ",
					fn(r)
				]
			}), i && n(_, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: B,
					iconLabel: K("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && K("notes.confirm")
			})]
		})]
	});
}
function os({ busy: e, onSave: t, onCancel: r }) {
	let i = E(null);
	return h(() => i.current?.focus(), []), n("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(i.current?.value.trim() ?? "");
		},
		children: [n("textarea", {
			ref: i,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": K("notes.text")
		}), n("div", {
			class: "row",
			children: [n(_, {
				type: "submit",
				small: !0,
				disabled: e,
				children: K("save")
			}), n(_, {
				bare: !0,
				small: !0,
				onClick: r,
				children: j("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ss({ title: e, contacts: t, action: r, onSelect: i, disabled: a }) {
	return t.length === 0 ? null : n("section", {
		class: "contact-section",
		children: [n("h2", { children: e }), n("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => n("li", {
				class: "row",
				children: [n("div", {
					class: "grow",
					children: [n("p", {
						class: "cut",
						dir: "auto",
						children: J(e)
					}), n("p", {
						class: "cut small-text soft",
						children: aa(e)
					})]
				}), i && n(_, {
					small: !0,
					disabled: a,
					"aria-label": `${r}: ${J(e)}`,
					onClick: () => i(e),
					children: r
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function cs({ contact: e, conversation: t, status: r, readOnly: i = !1, selected: a, onOpen: o, children: s }) {
	let c = H(null), { busy: l, error: u, run: d } = G(), { value: f } = e.profile.data, { value: p } = e.profile.problem, m = f?.identifiers ?? [], h = f ? oa(f, t?.attributes) : t?.attributes ?? {}, g = f?.attributes.name ?? t?.name ?? (f ? J(f) : ""), v = Object.entries(h).filter(([e, t]) => (e !== "name" || t !== g) && !sa(e, t, m)), y = f !== null && !i, b = (e) => () => c.value = e;
	return n(x, { children: [
		n("section", {
			class: "contact-section contact-profile",
			"data-contact": f?.contact_id,
			children: [
				n("div", {
					class: "row who",
					children: [
						n(st, {
							name: g,
							class: "big"
						}),
						n("div", {
							class: "grow",
							children: [n("h2", {
								dir: "auto",
								children: g
							}), r]
						}),
						y && n(at, {
							label: K("menu"),
							icon: er,
							children: [
								n(_, {
									bare: !0,
									onClick: b("edit"),
									children: K("edit.title")
								}),
								n(_, {
									bare: !0,
									onClick: b("find"),
									children: K("merge.find")
								}),
								t && n(_, {
									bare: !0,
									onClick: b("link"),
									children: K("link.title")
								})
							]
						})
					]
				}),
				n("dl", {
					class: "facts",
					children: [
						n(fo, { identifiers: m }),
						v.map(([e, t]) => n(uo, {
							name: e,
							value: t
						}, e)),
						s
					]
				}),
				n(ea, {
					label: K("tags.title"),
					addLabel: K("tags.add"),
					tags: f?.tags ?? [],
					available: oe(t?.unit),
					onChange: y ? (t) => void d(() => e.changeTags(t)) : void 0
				}),
				t && n(ns, {
					session: t.session,
					revision: t.revision
				}),
				n(hi, { text: u.value || (p && !i ? ta(p) : "") })
			]
		}),
		n(ss, {
			title: K("duplicates.title"),
			contacts: f?.duplicates ?? [],
			action: K("merge.go"),
			onSelect: y ? (e) => c.value = { merge: e } : null
		}),
		n(ss, {
			title: K("members.title"),
			contacts: f?.members ?? [],
			action: K("members.split"),
			disabled: l.value,
			onSelect: y ? (t) => void d(() => e.split(t.contact_id)) : null
		}),
		n(ho, {
			contact: e,
			session: t?.session,
			selected: a,
			onOpen: o
		}),
		n(is, {
			contact: e,
			readOnly: i
		}),
		n(ls, {
			contact: e,
			conversation: t,
			open: c.value,
			onChange: (e) => c.value = e
		})
	] });
}
function ls({ contact: e, conversation: t, open: r, onChange: i }) {
	let { value: a } = e.profile.data, o = () => i(null);
	if (!r || !a) return null;
	if (r === "edit") return n(ma, {
		contact: e,
		profile: a,
		onClose: o
	});
	if (typeof r == "object") return n(io, {
		contact: e,
		profile: a,
		other: r.merge,
		onClose: o
	});
	let s = async ({ contact_id: e }) => {
		t && await co(t.session, e), t?.onLinked?.(e), o();
	}, c = r === "link";
	return n(ro, {
		title: K(c ? "link.title" : "merge.find"),
		hint: c ? K("link.hint") : "",
		action: K(c ? "link.go" : "merge.next"),
		except: a.contact_id,
		onSelect: c ? s : async (e) => i({ merge: e }),
		onClose: o
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function us({ summary: e, conversation: t, onOpen: r, onClose: i }) {
	let { busy: a, error: o, run: s } = G(), c = async (t) => {
		await s(() => co(t, e.contact_id)) && i();
	};
	return n(rt, {
		label: J(e),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [te.value ? n(ds, {
			id: e.contact_id,
			onOpen: r
		}) : n(fs, { summary: e }), n("div", {
			class: "contact-section",
			children: [n(hi, { text: o.value }), n("div", {
				class: "row actions",
				children: [n(_, {
					onClick: i,
					children: j("form.close")
				}), t && n(_, {
					disabled: a.value,
					onClick: () => void c(t.session),
					children: n("span", {
						class: "cut",
						children: K("link.named", { name: U(t.name) })
					})
				})]
			})]
		})]
	});
}
function ds({ id: e, onOpen: t }) {
	return n(cs, {
		contact: so(e),
		onOpen: t
	});
}
function fs({ summary: e }) {
	let t = J(e);
	return n("section", {
		class: "contact-section",
		children: [
			n("div", {
				class: "row who",
				children: [n(st, {
					name: t,
					class: "big"
				}), n("div", {
					class: "grow",
					children: [n("h2", {
						dir: "auto",
						children: t
					}), n("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(U).join(", ")
					})]
				})]
			}),
			n("dl", {
				class: "facts",
				children: n(fo, { identifiers: e.identifiers })
			}),
			n("p", {
				class: "small-text soft",
				children: K("summaryOnly")
			})
		]
	});
}
// src/desk/i18n.ts
var Y = tn({
	"title.calm": "Holdfast Desk",
	"title.offer": "{name} is waiting",
	"title.unread": {
		one: "({count}) Holdfast Desk",
		other: "({count}) Holdfast Desk"
	},
	"notify.offer": "{name} is waiting for you",
	"customer.unknown": "Customer",
	"own.ready": "Available",
	"own.notReady": "Unavailable",
	"own.unsure": "{state} (not confirmed)",
	"own.go": "Set to Available",
	"own.rest": "Set to Unavailable",
	"own.toggle": "Toggle availability",
	"own.menu": "Set status",
	"own.signOut": "Sign out",
	"reason.break": "Break",
	"reason.lunch": "Lunch",
	"reason.after": "After-call work",
	"reason.training": "Training",
	"sound.off": "Sound: off",
	"sound.low": "Sound: low",
	"sound.full": "Sound: on",
	"offer.title": "Offers",
	"offer.left": "seconds left",
	"offer.waits": "Wait time {time}.",
	"offer.before": "Previously offered to {names}.",
	"offer.afterwards": "The chat has ended and needs follow-up.",
	"offer.accept": "Accept",
	"offer.decline": "Decline",
	"offer.acceptWhom": "Accept {name}",
	"offer.declineWhom": "Decline {name}",
	"list.title": "Conversations",
	"list.waiting": "Needs reply",
	"list.answered": "Replied",
	"list.filing": "Wrap-up",
	"list.finished": "Completed",
	"list.longest": "longest wait first",
	"list.newest": "newest first",
	"list.file": "chat ended",
	"line.writes": "Typing…",
	"line.taking": "Connecting…",
	"line.draft": "Draft:",
	"line.unread": {
		one: "unread message",
		other: "unread messages"
	},
	"line.now": "now",
	"line.minutes": "{minutes} m",
	"sheet.title": "Conversation with {name}",
	"sheet.back": {
		one: "Back to list, {count} waiting",
		other: "Back to list, {count} waiting"
	},
	"sheet.closes": "This chat is inactive and will close in {time} unless a message is sent.",
	"sheet.away": "{name} is away and will see your messages on return.",
	"lost.since": "Offline since {time}.",
	"lost.writeOn": "You can keep typing. Messages are sent when the connection is restored.",
	"pending.again": "Retry",
	"pending.back": "Cancel sending",
	"write.to": "Message type",
	"write.toCustomer": "Reply to {name}",
	"write.toColleagues": "Internal note",
	"write.unseen": "Not visible to {name}",
	"write.whisper": "Add note",
	"write.whisperHint": "Write an internal note",
	"write.how": "{key}: internal note",
	"write.back": "{key}: reply to customer",
	"responses.open": "Responses",
	"responses.title": "Responses",
	"responses.seen": "Preview for {name}",
	"responses.noFile": "Remove attachment",
	"responses.take": "insert",
	"responses.none": "No matching responses. Press Enter to send the text as typed.",
	"choices.open": "Add quick replies",
	"choices.lines": "Quick replies, one per line",
	"choices.drop": "Remove quick replies",
	"transfer.go": "Transfer",
	"transfer.long": "Transfer to a queue or agent",
	"transfer.to": "Queue or agent",
	"transfer.kind": "Transfer to",
	"transfer.queue": "Queue",
	"transfer.colleague": "Agent",
	"transfer.name": "Name",
	"transfer.note": "Transfer note",
	"transfer.unknown": "No queue or agent is named {name}. Choose one of: {names}.",
	"more.title": "More",
	"more.close": "End chat and start wrap-up",
	"more.leave": "Return to queue",
	"more.leaveCoaching": "Leave conversation",
	"done.taking": "Connecting to {name}…",
	"done.file": "The chat has ended. Select a disposition to complete wrap-up.",
	"done.done": "Completed.",
	"done.as": "Completed with disposition {result}.",
	"done.next": "Next: {name}",
	"done.close": "Dismiss",
	"person.title": "Customer",
	"person.long": "Show customer details and history",
	"person.close": "Close",
	"person.proved": "Verified: {identity}",
	"person.said": "Unverified",
	"earlier.title": "Previous conversations",
	"earlier.all": "Show all {count}",
	"past.title": "Previous conversation: {service}, {day}",
	"past.back": "Back to current conversation",
	"past.loads": "Loading conversation…",
	"notes.title": "Notes",
	"notes.add": "Add note",
	"notes.text": "Note text",
	"notes.save": "Save note",
	"notes.later": "Cancel",
	"people.title": "Participants",
	"people.you": "You",
	"people.away": "Away",
	"people.writes": "Typing",
	"people.watches": "Monitoring",
	"people.coaches": "Coaching",
	"people.customer": "Customer",
	"people.bot": "Bot",
	"people.youAnswer": "Agent",
	"people.answers": "Agent",
	"finish.title": "Wrap-up",
	"finish.long": "Wrap up this conversation",
	"finish.result": "Disposition",
	"finish.note": "Wrap-up note",
	"finish.go": "Complete",
	"finish.unknown": "No disposition is named {name}. Choose one of: {names}.",
	"empty.title": "No open conversations",
	"empty.nobody": "No customers waiting",
	"empty.offer": "Select Accept or press {key}.",
	"empty.some": "No conversation selected",
	"empty.ready": "You are available. A sound plays when a conversation is offered to you.",
	"empty.notReady": "You are unavailable and will not be offered conversations.",
	"status.room": "of {capacity} conversations",
	"status.line": {
		one: "{count} in queue, waiting {time}",
		other: "{count} in queue, longest wait {time}"
	},
	"status.nobody": "0 in queue",
	"status.unsent": {
		one: "{count} unsent message",
		other: "{count} unsent messages"
	},
	"status.try": "Reconnect now",
	"status.mute": "Click anywhere to enable sound",
	"trouble.close": "Close",
	"commands.title": "Commands",
	"commands.find": "Search commands and conversations",
	"commands.here": "Conversation with {name}",
	"commands.self": "You",
	"commands.others": "Conversations",
	"commands.none": "No matches",
	"commands.choose": "select",
	"commands.do": "run",
	"keys.title": "Keyboard shortcuts",
	"keys.accept": "Accept offer",
	"keys.decline": "Decline offer",
	"keys.next": "Next conversation",
	"keys.previous": "Previous conversation",
	"keys.nth": "Go to conversation 1 to 9",
	"keys.part": "Move between panels",
	"keys.write": "Focus the message box",
	"keys.change": "{command}, {key}: change shortcut",
	"keys.press": "Press keys",
	"keys.how": "To change a shortcut, select it and press the new keys. Escape restores the default.",
	"keys.taken": "{key} is already in use.",
	"keys.bare": "{key} is needed for typing. Combine it with Ctrl or Alt.",
	"keys.close": "Close",
	"reason.noAnswer": "No answer",
	"own.noAnswer": "You are now unavailable because of missed offers.",
	"status.load": "of {capacity} capacity in use",
	"status.external": "External work: {names}",
	"person.verified": "Verified",
	"person.previous": "Last agent",
	"commands.findContacts": "Search commands, conversations and contacts",
	"commands.contacts": "Contacts",
	"why.title": "Why me:",
	"why.preferred": "You are this customer's preferred agent.",
	"why.only": "You are the only eligible agent.",
	"why.first": "Best match of {count} eligible agents, idle for {idle}.",
	"why.skills": "Skills: {skills}.",
	"why.expanded": "Routing was expanded to tier {tier}.",
	"offer.consult": "{name} asks for a consult",
	"offer.conference": "{name} invites you to a conference",
	"offer.colleague": "A colleague",
	"pull.title": "{queue} queue",
	"pull.take": "Take",
	"pull.takeWhom": "Take {name}",
	"invite.go": "Invite",
	"invite.long": "Invite a colleague",
	"invite.find": "Search by name, skill or queue",
	"invite.whom": "Colleague or queue",
	"invite.load": "load {load} of {capacity}",
	"invite.available": "{count} available",
	"invite.signedOut": "Signed out",
	"invite.mode": "Type",
	"invite.consult": "Consult",
	"invite.consultHint": "Hidden from {name}. The colleague writes only internal notes.",
	"invite.conference": "Conference",
	"invite.conferenceHint": "The colleague joins visibly and can write to {name}.",
	"invite.note": "Note for the colleague",
	"invite.notSignedIn": "This colleague is not signed in.",
	"invite.atCapacity": "This colleague does not have enough free capacity.",
	"people.consult": "Consulting",
	"people.conference": "In conference",
	"people.invited.consult": "Asked to consult",
	"people.invited.conference": "Invited to conference",
	"colleague.conference": "Add to conference",
	"colleague.conferenceWhom": "Add {name} to the conference",
	"colleague.transfer": "Transfer",
	"colleague.transferWhom": "Transfer to {name}",
	"colleague.remove": "Remove",
	"colleague.removeWhom": "Remove {name}",
	"colleague.cancelWhom": "Cancel the invitation to {name}",
	"colleague.leave.consult": "Leave consult",
	"colleague.leave.conference": "Leave conference",
	"transfer.step": "Flow step",
	"transfer.toOrStep": "Queue, agent or flow step",
	"transfer.return": "Offer the conversation to me afterwards",
	"park.go": "Park",
	"park.long": "Park this conversation",
	"park.hint": "Or park it. It returns at the time you choose, or when the customer writes.",
	"park.until": "Park until {due}",
	"park.options": "Park with more options",
	"park.due": "Due time",
	"park.workbin": "Workbin",
	"park.onDue": "If the customer has not written by then",
	"park.route": "Route it to an agent",
	"park.close": "Close it",
	"park.note": "Note for the next agent",
	"park.send": "Send and park",
	"done.parked": "Parked until {due}.",
	"workbin.order": "due first",
	"workbin.more": "Show more",
	"workbin.unread": "New",
	"workbin.resume": "Resume",
	"workbin.resumeWhom": "Resume {name}",
	"workbin.wrote": "{name} wrote in a parked conversation.",
	"workbin.gone": "This conversation is no longer in the workbin.",
	"workbin.colleague": "Show an agent's workbin",
	"thread.title": "Earlier in this thread",
	"tags.title": "Conversation tags",
	"tags.add": "Add tag",
	"line.overdue": "Overdue",
	"sheet.overdue": "The reply to {name} is overdue."
}, { de: () => di(() => import("./desk-de.js"), [], import.meta.url) }), X = (e) => e || Y("customer.unknown"), ps = {
	commands: "Ctrl K",
	keys: "?",
	accept: "Alt A",
	decline: "Alt N",
	ready: "Alt R",
	next: "Alt ↓",
	previous: "Alt ↑",
	nth: "Alt 1…9",
	whisper: "Alt W",
	transfer: "Alt T",
	person: "Alt P",
	finish: "Ctrl E",
	part: "F6",
	write: "Esc",
	invite: "Alt I",
	tag: "Alt G",
	park: "Alt L",
	sendAndPark: "Ctrl Enter"
}, ms = [
	"keys",
	"nth",
	"part",
	"write",
	"sendAndPark"
], hs = new ft("localStorage", "holdfast.desk."), gs = t(hs.get("keys") ?? {}), Z = (e) => gs.value[e] ?? ps[e];
function _s(e, t) {
	let n = Object.keys(ps);
	if (t && n.some((n) => n !== e && Z(n) === t)) return !1;
	let { [e]: r, ...i } = gs.value;
	return gs.value = t && t !== ps[e] ? {
		...i,
		[e]: t
	} : i, hs.set("keys", gs.value), !0;
}
var ec = {
	ArrowDown: "↓",
	ArrowUp: "↑",
	Escape: "Esc",
	" ": "Space"
};
function tc({ key: e, code: t, altKey: n, ctrlKey: r, metaKey: i, shiftKey: a }) {
	if (n && r) return null;
	let o = /^[a-z0-9]$/i.test(e) ? e : t.match(/^(?:Key|Digit)(.)$/)?.[1] ?? e, s = ec[e] ?? (n ? o : e), c = [
		(r || i) && "Ctrl",
		n && "Alt",
		a && s.length > 1 && "Shift"
	].filter(Boolean);
	return [...c, s.length === 1 && c.length ? s.toLocaleUpperCase("en") : s].join(" ");
}
function nc(e) {
	let t = tc(e);
	if (!t) return null;
	let n = t.match(/^Alt ([1-9])$/)?.[1];
	if (n) return {
		name: "nth",
		nth: Number(n)
	};
	let r = Object.keys(ps).find((e) => Z(e) === t);
	return r ? { name: r } : null;
}
// src/desk/list/whyMe.ts
function rc({ tier: e, eligible: t, idle_s: n, levels: r }) {
	if (e === 0) return Y("why.preferred");
	let a = i(r);
	return [
		t > 1 ? Y("why.first", {
			count: t,
			idle: R(n)
		}) : Y("why.only"),
		a && Y("why.skills", { skills: a }),
		e > 1 && Y("why.expanded", { tier: e })
	].filter(Boolean).join(" ");
}
// src/desk/list/Offer.tsx
function ic({ mode: e, from: t, nick: n }, r) {
	return e ? Y(`offer.${e}`, { name: t ? U(I(t)) : Y("offer.colleague") }) : Y(r, { name: r === "title.offer" ? X(n) : U(X(n)) });
}
function ac({ offer: e, rings: t, onAccept: r, onDecline: i }) {
	let { nick: a, service: o, queue: s, since: c, afterwards: l, agents: u = [], deadline: d, heard: f, mode: p, reasons: m } = e, h = e.note || e.summary || e.first, g = Date.parse(d), v = Math.max(0, Math.ceil((g - V.value) / 1e3)), y = X(a), b = [o && W(o), S(s)].filter((e, t, n) => e && n.indexOf(e) === t), x = u.map(I).join(", "), ee = n("span", {
		class: "left",
		children: [v, n("span", {
			class: "unseen",
			children: [" ", Y("offer.left")]
		})]
	}), C = n("div", {
		class: "tide",
		style: { "--t": (g - V.value) / Math.max(1, g - f) }
	});
	return t ? n("li", {
		class: `offer rings ${p || m ? "explained" : ""}`,
		"data-reservation": e.reservation,
		children: [
			n("div", {
				class: "row",
				children: [n("div", {
					class: "grow",
					children: [n("b", {
						dir: "auto",
						children: y
					}), n("p", {
						class: "row small-text soft",
						children: [n(le, { size: "small" }), n("span", {
							class: "cut",
							children: b.join(", ")
						})]
					})]
				}), ee]
			}),
			p && n("b", { children: ic(e, "title.offer") }),
			h && n("p", {
				class: "first",
				dir: "auto",
				title: h,
				children: h
			}),
			l && n("p", {
				class: "small-text",
				children: Y("offer.afterwards")
			}),
			!l && !p && (c || x) && n("p", {
				class: "small-text soft",
				children: [
					c && Y("offer.waits", { time: R(ui(c)) }),
					" ",
					x && Y("offer.before", { names: U(x) })
				]
			}),
			m && !p && n("p", {
				class: "small-text soft why-me",
				children: [
					n("b", { children: Y("why.title") }),
					" ",
					rc(m)
				]
			}),
			n("div", {
				class: "row",
				children: [n(_, {
					primary: !0,
					class: "grow",
					onClick: r,
					children: [
						Y("offer.accept"),
						" ",
						n("kbd", { children: Z("accept") })
					]
				}), n(_, {
					onClick: i,
					children: Y("offer.decline")
				})]
			}),
			C
		]
	}) : n("li", {
		class: "offer brief",
		"data-reservation": e.reservation,
		children: [
			n("b", {
				class: "cut grow",
				dir: "auto",
				title: [b.join(", "), h].filter(Boolean).join("\n"),
				children: p ? `${Y(`invite.${p}`)}: ${y}` : y
			}),
			ee,
			n(_, {
				small: !0,
				"aria-label": Y("offer.acceptWhom", { name: y }),
				onClick: r,
				children: Y("offer.accept")
			}),
			n(_, {
				bare: !0,
				small: !0,
				iconLabel: Y("offer.declineWhom", { name: y }),
				icon: B,
				onClick: i
			}),
			C
		]
	});
}
function oc(e, t, n) {
	let r = (e) => ({
		consults: e,
		invitedAs: e.findLast(({ agent: e }) => e === n)?.mode ?? null
	});
	switch (t.type) {
		case "identified": return { link: t };
		case "consult_requested": return r([...e.consults, {
			consult: t.seq,
			mode: t.mode,
			target: t.target,
			agent: ""
		}]);
		case "consult_offered":
		case "consult_offer_ended": return {};
		case "consult_accepted": return r(e.consults.map((e) => e.consult === t.consult ? {
			...e,
			agent: t.agent
		} : e));
		case "consult_ended": return r(e.consults.filter(({ consult: e }) => e !== t.consult));
		case "parked": return {
			parked: t,
			overdue: null
		};
		case "unparked": return { parked: null };
		case "tags_changed": return t.of === "contact" ? {} : { tags: [...new Set([...e.tags, ...t.added])].filter((e) => !t.removed.includes(e)) };
		case "reply_deadline_missed": return { overdue: t.kind };
	}
}
// src/desk/state/facts.ts
var sc = {
	link: null,
	consults: [],
	invitedAs: null,
	parked: null,
	tags: [],
	overdue: null,
	phase: "taking",
	isClosed: !1,
	service: "",
	queue: "",
	unit: "",
	thread: "",
	assigned: "",
	customer: 0,
	nick: "",
	contact: {},
	data: {},
	identity: "",
	me: 0,
	audience: "all",
	here: new Map(),
	since: null,
	last: null,
	read: 0,
	notes: [],
	disposition: "",
	closesAt: null,
	doneAt: ""
}, Q = ({ phase: e, audience: t, invitedAs: n }) => e === "open" && t === "all" && !n, cc = (e) => e.overdue !== null && Q(e);
function lc(e, t, n) {
	switch (t.type) {
		case "created": {
			let { service: e, contact: n = {}, data: r = {}, identity: i = "", unit: a = "", thread: o = "" } = t;
			return {
				...sc,
				service: e,
				unit: a,
				thread: o,
				contact: n,
				data: r,
				identity: i,
				since: t.at
			};
		}
		case "joined": return pc(e, t.party, n);
		case "left": return mc(e, t, n);
		case "away":
		case "back": return {
			...e,
			here: el(e.here, t.party, { away: t.type === "away" })
		};
		case "message": return hc(e, t);
		case "notice": return _c(e, t);
		case "data": return {
			...e,
			data: tl(e.data, t.set, t.removed)
		};
		case "note": return {
			...e,
			notes: [...e.notes, t]
		};
		case "idle_alert": return {
			...e,
			closesAt: t.closes_at
		};
		case "queued": return {
			...e,
			queue: t.queue
		};
		case "assigned": return dc(e, t, n);
		case "disposition": return {
			...e,
			disposition: t.code
		};
		case "closed": {
			let t = e.phase === "open" ? "wrap-up" : e.phase;
			return {
				...e,
				isClosed: !0,
				phase: t,
				since: null,
				closesAt: null,
				parked: null,
				overdue: null
			};
		}
		case "concluded": {
			let r = t.agent === e.assigned ? {
				...e,
				assigned: ""
			} : e;
			return t.agent === n ? uc(r, t.at) : r;
		}
		case "stopped": return uc(e, t.at);
		case "identified":
		case "consult_requested":
		case "consult_offered":
		case "consult_offer_ended":
		case "consult_accepted":
		case "consult_ended":
		case "parked":
		case "unparked":
		case "tags_changed":
		case "reply_deadline_missed": return fc(e, t, n);
		default: return t.type, e;
	}
}
var uc = (e, t) => e.phase === "done" ? e : {
	...e,
	phase: "done",
	since: null,
	closesAt: null,
	doneAt: t
};
function dc(e, t, n) {
	let r = {
		...e,
		assigned: t.agent
	};
	return t.agent === n ? {
		...r,
		phase: e.isClosed ? "wrap-up" : "open"
	} : r;
}
function fc(e, t, n) {
	let r = {
		...e,
		...oc(e, t, n)
	};
	return t.type === "parked" ? {
		...r,
		since: null,
		closesAt: null
	} : !e.invitedAs && r.invitedAs === "consult" ? {
		...r,
		since: t.at
	} : e.invitedAs && !r.invitedAs && e.assigned !== n ? uc(r, t.at) : r;
}
function pc(e, t, n) {
	let r = new Map(e.here).set(t.party, t);
	return t.role === "customer" ? {
		...e,
		here: r,
		customer: t.party,
		nick: t.nick ?? ""
	} : t.agent === n ? {
		...e,
		here: r,
		phase: "open",
		me: t.party,
		audience: t.audience ?? "all"
	} : {
		...e,
		here: r
	};
}
function mc(e, { party: t, reason: n, at: r }, i) {
	let a = new Map(e.here);
	a.delete(t);
	let o = {
		...e,
		here: a
	};
	return e.audience !== "all" && (e.invitedAs === "conference" || e.assigned === i) ? o : t === e.me && n !== "closed" && e.phase === "open" ? uc(o, r) : o;
}
function hc(e, t) {
	let n = gc(e, t);
	if (e.invitedAs !== "consult") return n;
	if (t.audience !== "staff") return {
		...n,
		since: e.since
	};
	let { by: r = 0, text: i, at: a } = t;
	return {
		...n,
		last: {
			text: i,
			at: a,
			by: r
		},
		since: r === e.me ? null : e.since ?? a
	};
}
function gc(e, { by: t = 0, text: n, at: r, audience: i }) {
	if (i !== void 0 && i !== "all") return e;
	let a = e.here.get(t), o = {
		...e,
		closesAt: null,
		last: {
			text: n,
			at: r,
			by: t
		}
	};
	return t === e.customer && t ? {
		...o,
		since: e.since ?? r
	} : a?.role === "agent" || a?.role === "supervisor" ? {
		...o,
		since: null,
		overdue: null
	} : e;
}
function _c(e, t) {
	let { by: n = 0 } = t;
	if (t.kind === "read") return n === e.me && n ? {
		...e,
		read: Math.max(e.read, t.read)
	} : e;
	if (t.kind === "file") return hc(e, {
		...t,
		type: "message",
		text: t.name
	});
	if (t.kind !== "nick") return d(t) ? {
		...e,
		closesAt: null
	} : e;
	let { nick: r } = t, i = el(e.here, n, { nick: r });
	return {
		...e,
		here: i,
		nick: n === e.customer ? r : e.nick
	};
}
function el(e, t, n) {
	let r = e.get(t);
	return r ? new Map(e).set(t, {
		...r,
		...n
	}) : e;
}
function tl(e, t = {}, n = []) {
	let r = {
		...e,
		...t
	};
	for (let e of n) delete r[e];
	return r;
}
// src/desk/state/focus.ts
var nl = t(document.hasFocus()), rl = () => {
	nl.value = document.hasFocus();
};
for (let e of ["focus", "blur"]) window.addEventListener(e, rl);
document.addEventListener("visibilitychange", rl);
// src/desk/alarm/bell.ts
var il = 3, al = 120, ol = [[659, 0], [880, .16]], sl = t(!1), $ = null;
function cl() {
	if (!($ ??= typeof AudioContext > "u" ? null : new AudioContext()) || $.state === "running") return;
	let { state: e } = $;
	$.resume().then(() => {
		sl.value = !1;
	}), sl.value = e === "suspended" && !navigator.userActivation?.hasBeenActive;
}
function ll(e, t, n) {
	if (!$) return null;
	let r = $.createOscillator(), i = $.createGain();
	return r.frequency.value = t, i.gain.setValueAtTime(0, e), i.gain.linearRampToValueAtTime(n, e + .02), i.gain.exponentialRampToValueAtTime(.001, e + .5), r.connect(i).connect($.destination), r.start(e), r.stop(e + .5), r;
}
function ul(e, t) {
	cl();
	let n = $?.currentTime ?? 0, r = [];
	for (let i = 0; i < Math.min(Math.max(e, 1), al); i += il) for (let [e, a] of ol) r.push(ll(n + i + a, e, t));
	return () => {
		for (let e of r) e?.stop();
	};
}
function dl(e) {
	cl(), ll($?.currentTime ?? 0, 587, e / 2);
}
// src/desk/alarm/sign.ts
var fl = (e, t, n = "") => `data:image/svg+xml,${encodeURIComponent(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 24 24"><rect width="24" height="24" rx="6" fill="${e}"/><path d="${rr}" fill="none" stroke="${t}" stroke-width="1.7" stroke-linecap="round"/>${n}</svg>`)}`, pl = {
	calm: fl("#0b5f74", "#fff"),
	unread: fl("#0b5f74", "#fff", "<circle cx=\"19\" cy=\"5\" r=\"5\" fill=\"#f3b766\"/>"),
	rings: fl("#d23a2b", "#fff")
};
function ml(e, t) {
	document.title !== t && (document.title = t);
	let n = document.querySelector("link[rel=\"icon\"]");
	n && n.href !== pl[e] && (n.href = pl[e]);
}
// src/desk/alarm/tabs.ts
var hl = class {
	constructor(e) {
		N(this, "isFirst", !navigator.locks), N(this, "id", P()), N(this, "looked", new Set()), N(this, "channel", void 0), N(this, "ended", new AbortController());
		let t = `holdfast.desk.${e}`, { signal: n } = this.ended;
		this.channel = typeof BroadcastChannel > "u" ? null : new BroadcastChannel(t), this.channel && (this.channel.onmessage = ({ data: e }) => this.hear(e));
		for (let e of ["focus", "blur"]) window.addEventListener(e, () => this.tell(), { signal: n });
		window.addEventListener("pagehide", () => this.tell({ looked: !1 }), { signal: n }), this.tell({ asks: !0 }), navigator.locks?.request(t, { signal: n }, () => (this.isFirst = !0, new Promise((e) => n.addEventListener("abort", () => e())))).catch(() => {});
	}
	get isLookedAt() {
		return document.hasFocus() || this.looked.size > 0;
	}
	stop() {
		this.tell({ looked: !1 }), this.ended.abort(), this.channel?.close();
	}
	tell(e = {}) {
		this.channel?.postMessage({
			tab: this.id,
			looked: document.hasFocus(),
			...e
		});
	}
	hear({ tab: e, looked: t, asks: n }) {
		t ? this.looked.add(e) : this.looked.delete(e), n && this.tell();
	}
}, gl = 1e4, _l = new ft("localStorage", "holdfast.desk."), eu = {
	off: 0,
	low: .06,
	full: .25
}, tu = t(_l.get("loudness") ?? "full");
function nu() {
	typeof Notification < "u" && Notification.permission === "default" && Notification.requestPermission();
}
function ru(e) {
	let t = new hl(e.agent), n = new Map(), r = new AbortController();
	for (let e of ["pointerdown", "keydown"]) window.addEventListener(e, cl, { signal: r.signal });
	let i = (n) => {
		let r = (Date.parse(n.deadline) - e.time()) / 1e3, i = t.isFirst ? ul(r, eu[tu.peek()]) : () => {}, a = t.isFirst && !t.isLookedAt ? iu(n) : null;
		return () => {
			i(), a?.close();
		};
	}, a = L(() => {
		let t = e.offers.value;
		for (let e of t) n.has(e.reservation) || n.set(e.reservation, i(e));
		for (let [e, r] of n) t.some((t) => t.reservation === e) || (r(), n.delete(e));
	}), o = O(() => [...e.conversations.value.values()].filter((t) => !nl.value || t !== e.current.value).reduce((e, t) => e + t.unread.value, e.workbins.unread.value.length)), s = o.peek(), c = 0, l = L(() => {
		let n = o.value;
		n > s && e.isSettled && t.isFirst && Date.now() - c > gl && (c = Date.now(), dl(eu[tu.peek()])), s = n;
	}), u = O(() => [...e.conversations.value.values()].filter(({ facts: e }) => cc(e.value)).length), d = u.peek(), f = L(() => {
		u.value > d && e.isSettled && t.isFirst && dl(eu[tu.peek()]), d = u.value;
	}), p = L(() => {
		let [t] = e.offers.value;
		if (t) return ml("rings", ic(t, "title.offer"));
		let n = o.value;
		ml(n ? "unread" : "calm", n ? Y("title.unread", { count: n }) : Y("title.calm"));
	});
	return () => {
		for (let e of [
			a,
			l,
			f,
			p,
			...n.values()
		]) e();
		r.abort(), t.stop();
	};
}
function iu(e) {
	let { queue: t, service: n, reservation: r } = e;
	if (typeof Notification > "u" || Notification.permission !== "granted") return null;
	let i = ic(e, "notify.offer");
	try {
		let e = new Notification(i, {
			body: n ?? t,
			tag: r
		});
		return e.onclick = () => window.focus(), e;
	} catch {
		return null;
	}
}
// src/desk/list/Own.tsx
var au = [
	"break",
	"lunch",
	"after call work",
	"training"
];
function ou(e) {
	let t = {
		break: "reason.break",
		lunch: "reason.lunch",
		"after call work": "reason.after",
		training: "reason.training",
		no_answer: "reason.noAnswer"
	};
	return Object.hasOwn(t, e) ? Y(t[e]) : e;
}
var su = () => D.value?.reasons.length ? D.value.reasons : au;
function cu({ desk: e, onCommands: t }) {
	let { value: r } = e.own, { value: i } = e.wanted, a = r?.state === "ready", o = e.socket.state.value === "connected" && !i, s = `${(i ?? r?.state) === "ready" ? Y("own.ready") : Y("own.notReady")}${!a && r?.reason && !i ? `: ${ou(r.reason)}` : ""}`;
	return n("header", { children: [
		n("span", {
			class: "own",
			children: [n(_, {
				id: "ready",
				small: !0,
				"aria-pressed": a,
				title: Y(a ? "own.rest" : "own.go"),
				onClick: () => {
					nu(), e.go(a ? "not_ready" : "ready");
				},
				children: [n("span", { class: `dot ${a && o ? "on" : ""}` }), n("span", {
					class: "cut",
					children: o || !r ? n("b", { children: s }) : Y("own.unsure", { state: s })
				})]
			}), n(at, {
				label: Y("own.menu"),
				icon: lr,
				children: [n(_, {
					bare: !0,
					onClick: () => void e.go("ready"),
					children: Y("own.ready")
				}), su().map((t) => n(_, {
					bare: !0,
					onClick: () => void e.go("not_ready", t),
					children: [
						Y("own.notReady"),
						": ",
						ou(t)
					]
				}, t))]
			})]
		}),
		n("span", { class: "grow" }),
		n(_, {
			bare: !0,
			small: !0,
			class: "commands",
			icon: ai,
			onClick: t,
			children: [n("span", {
				class: "unseen",
				children: Y("commands.title")
			}), n("kbd", { children: Z("commands") })]
		})
	] });
}
function lu({ desk: e }) {
	let { state: t, reason: r } = e.own.value ?? {};
	return t !== "not_ready" || r !== "no_answer" ? null : n("div", {
		class: "no-answer",
		role: "alert",
		children: [n("p", { children: Y("own.noAnswer") }), n(_, {
			small: !0,
			disabled: e.wanted.value !== null,
			onClick: () => void e.go("ready"),
			children: Y("own.go")
		})]
	});
}
// src/desk/sheet/Transfer.tsx
var uu = "agent ", du = "queue ", fu = "step ";
function pu(e) {
	let { value: t } = D;
	if (!t) return [];
	let n = t.queues.map(({ queue: e }) => ({
		value: du + e,
		label: S(e),
		group: Y("transfer.queue")
	})), r = t.agents.filter(({ agent: e }) => e !== z.value?.agent).map(({ agent: e, nick: t, queues: n }) => ({
		value: uu + e,
		label: t || e,
		hint: [t && t !== e && e, n.map(S).join(", ")].filter(Boolean).join(" · "),
		group: Y("transfer.colleague")
	})), i = (he(e)?.steps ?? []).map(({ step: e, title: t }) => ({
		value: fu + e,
		label: t,
		group: Y("transfer.step")
	}));
	return [
		...n,
		...i,
		...r
	];
}
var mu = "transfer";
function hu({ one: e }) {
	let t = H(""), r = H(""), i = e.draft("transfer"), a = H(!0), o = pu(e.facts.value.service), s = o.some(({ value: e }) => e.startsWith(fu)), c = (n) => {
		let s = new FormData(n), c = String(s.get("target") ?? "").trim(), l = pi(o, c) ?? o.find(({ value: e }) => e.slice(6).toLowerCase() === c.toLowerCase());
		if (o.length && !l) {
			let e = o.map(({ label: e }) => U(e)).slice(0, 8);
			r.value = Y("transfer.unknown", {
				name: U(c),
				names: e.join(", ")
			});
			return;
		}
		let u = function(e, t) {
			return e.startsWith(fu) ? {
				step: e.slice(5),
				return: t
			} : e.startsWith(uu) ? { agent: e.slice(6) } : { queue: e.slice(6) };
		}(l?.value ?? `${s.get("kind")} ${c}`, a.value);
		e.forget("transfer"), i.value.trim() && e.model.thread.post({
			op: "note",
			text: i.value.trim()
		}), e.model.thread.post({
			op: "transfer",
			...u
		}), i.value = "", t.value = "", r.value = "", n.closest("[popover]")?.hidePopover();
	};
	return n(at, {
		id: mu,
		label: Y("transfer.go"),
		icon: _e,
		worded: !0,
		form: !0,
		children: n("form", {
			class: "transfer",
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				!D.value && n(w, {
					label: Y("transfer.kind"),
					name: "kind",
					choices: [{
						value: "queue",
						label: Y("transfer.queue")
					}, {
						value: "agent",
						label: Y("transfer.colleague")
					}]
				}),
				n(ne, {
					name: "target",
					label: Y(s ? "transfer.toOrStep" : D.value ? "transfer.to" : "transfer.name"),
					choices: o,
					text: t.value,
					onText: (e) => {
						t.value = e, r.value = "";
					},
					trouble: r.value
				}),
				pi(o, t.value)?.value.startsWith(fu) && n("label", {
					class: "row",
					children: [n("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), Y("transfer.return")]
				}),
				n(w, {
					label: Y("transfer.note"),
					name: "word",
					lines: 2,
					value: i.value,
					onInput: ({ currentTarget: e }) => i.value = e.value
				}),
				n(_, {
					type: "submit",
					primary: !0,
					children: Y("transfer.go")
				})
			]
		})
	});
}
// src/desk/side/Finish.tsx
var gu = "finish";
function _u({ one: e, hidden: t }) {
	let { service: r, disposition: i } = e.facts.value, a = H(""), o = function(e) {
		return (D.value?.services.find((t) => t.service === e)?.dispositions ?? []).map((e) => ({
			value: e,
			label: T(e)
		}));
	}(r), s = e.draft("result"), c = e.draft("finish"), l = e.model.outbox.value.some(({ frame: e, state: t }) => e.op === "conclude" && t !== "refused"), u = (t) => {
		let n = String(new FormData(t).get("disposition") ?? "").trim(), r = pi(o, n);
		if (n && o.length && !r) {
			let e = o.map(({ label: e }) => U(e)).slice(0, 8);
			a.value = Y("finish.unknown", {
				name: U(n),
				names: e.join(", ")
			});
			return;
		}
		e.forget("conclude");
		let i = r?.value ?? n, s = String(new FormData(t).get("note") ?? "").trim();
		e.model.thread.post({
			op: "conclude",
			...i ? { disposition: i } : {},
			...s ? { note: s } : {}
		});
	};
	return n("section", {
		hidden: t,
		children: [n("h2", { children: Y("finish.title") }), n("form", {
			id: gu,
			class: "conclude",
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				n(ne, {
					name: "disposition",
					label: Y("finish.result"),
					choices: o,
					text: s.value,
					hint: i && T(i),
					onText: (e) => {
						s.value = e, a.value = "";
					},
					trouble: a.value
				}),
				n(w, {
					label: Y("finish.note"),
					name: "note",
					lines: 2,
					value: c.value,
					onInput: ({ currentTarget: e }) => c.value = e.value
				}),
				n(_, {
					type: "submit",
					icon: fe,
					disabled: l,
					children: [
						l ? ii("talk.sending") : Y("finish.go"),
						" ",
						n("kbd", { children: Z("finish") })
					]
				})
			]
		})]
	});
}
// src/desk/collaboration/Consults.tsx
function ed(e, { consult: t, mode: n, agent: r }) {
	let i = e.facts.value.consults.some((e) => !e.agent && "agent" in e.target && e.target.agent === r), a = (e, t) => ({
		name: e,
		label: Y(`colleague.${e}Whom`, { name: I(r) }),
		run: t
	});
	return [
		...n === "consult" && !i ? [a("conference", () => e.request({
			op: "consult",
			agent: r,
			mode: "conference"
		}))] : [],
		a("transfer", () => e.request({
			op: "transfer",
			agent: r
		})),
		a("remove", () => e.request({
			op: "end_consult",
			consult: t
		}))
	];
}
function td({ one: e, consult: t }) {
	let r = [
		"consult",
		"transfer",
		"end_consult"
	].some((t) => e.isPending(t));
	return n("div", {
		class: "colleague-actions",
		role: "group",
		"aria-label": I(t.agent),
		children: ed(e, t).map(({ name: e, label: t, run: i }) => n(_, {
			small: !0,
			title: t,
			disabled: r,
			onClick: i,
			children: Y(`colleague.${e}`)
		}, e))
	});
}
function nd({ one: e, consult: { consult: t, mode: r, target: i } }) {
	let a = rn(i);
	return n("li", { children: [
		n(st, { icon: sn }),
		n("span", {
			class: "grow cut",
			children: a
		}),
		n("span", {
			class: "small-text soft",
			children: Y(`people.invited.${r}`)
		}),
		Q(e.facts.value) && n(_, {
			bare: !0,
			small: !0,
			"aria-label": Y("colleague.cancelWhom", { name: a }),
			onClick: () => e.request({
				op: "end_consult",
				consult: t
			}),
			children: Y("notes.later")
		})
	] });
}
// src/desk/list/PullQueues.tsx
var rd = 10;
function id(e) {
	let t = D.value?.queues.filter(({ pull: e }) => e).map(({ queue: e }) => e) ?? [];
	return t.length === 0 ? [] : (e.board.value?.waiting.filter(({ queue: n, session: r }) => t.includes(n ?? "") && !e.isActive(r)) ?? []).sort((e, t) => Date.parse(e.since) - Date.parse(t.since));
}
function ad({ desk: e }) {
	let t = id(e);
	return n(x, { children: [...new Set(t.map(({ queue: e }) => e ?? ""))].sort().map((r) => {
		let i = t.filter((e) => e.queue === r), a = Y("pull.title", { queue: S(r) });
		return n("section", {
			"aria-label": a,
			children: [n("h2", { children: [
				n("b", { children: a }),
				" ",
				i.length,
				" ",
				i.length > 1 && n("span", { children: Y("list.longest") })
			] }), n("ul", { children: i.slice(0, rd).map((t) => n(od, {
				desk: e,
				row: t
			}, t.session)) })]
		}, r);
	}) });
}
function od({ desk: e, row: { session: t, nick: r, since: i, overdue: a } }) {
	let o = X(r);
	return n("li", {
		class: "takeable",
		children: [n("div", {
			class: `line brief ${a ? "hot" : ""}`,
			children: [
				n(sn, {}),
				n("span", {
					class: "name",
					children: [n("b", {
						class: "cut",
						dir: "auto",
						children: o
					}), a && n("span", {
						class: "overdue",
						children: Y("line.overdue")
					})]
				}),
				n("span", {
					class: "time",
					children: R(ui(i))
				})
			]
		}), n(_, {
			bare: !0,
			small: !0,
			"aria-label": Y("pull.takeWhom", { name: o }),
			disabled: e.pulling.value.has(t),
			onClick: () => void e.pull(t),
			children: Y("pull.take")
		})]
	});
}
// src/desk/collaboration/invitees.ts
var sd = ({ state: e }) => e === "signed_out";
function cd(e, { unit: t, here: n }, r) {
	let i = [...n.values()].filter(({ audience: e }) => e === "all").map(({ agent: e }) => e), a = (e?.agents ?? []).filter(({ agent: e, units: n }) => n.includes(t) && ![r, ...i].includes(e)), o = (e?.queues ?? []).filter((e) => e.unit === t);
	return [
		...a.filter((e) => !sd(e)).map(ld),
		...o.map(({ queue: e }) => function(e, t) {
			let n = t.filter(({ state: t, queues: n }) => t === "ready" && n.includes(e)).length;
			return {
				value: `queue ${e}`,
				label: S(e),
				hint: Y("transfer.queue"),
				target: { queue: e },
				status: Y("invite.available", { count: n }),
				disabled: !1
			};
		}(e, a)),
		...a.filter(sd).map(ld)
	];
}
function ld(e) {
	let { agent: t, nick: n, skills: r, queues: a } = e;
	return {
		value: `agent ${t}`,
		label: n || t,
		hint: [i(r), a.map(S).join(", ")].filter(Boolean).join(" · "),
		target: { agent: t },
		status: ud(e),
		disabled: sd(e)
	};
}
function ud({ state: e, load: t, capacity: n }) {
	return e === "signed_out" ? Y("invite.signedOut") : e !== "ready" && e !== "not_ready" ? "" : `${Y(e === "ready" ? "own.ready" : "own.notReady")} · ${Y("invite.load", {
		load: t,
		capacity: n
	})}`;
}
function dd(e) {
	return e.code === "not_signed_in" ? Y("invite.notSignedIn") : e.code === "at_capacity" ? Y("invite.atCapacity") : b(e);
}
// src/desk/collaboration/InviteDialog.tsx
var fd = ["consult", "conference"], pd = 50, md = 3e3;
function hd({ one: e, onClose: t }) {
	let r = H(""), i = H(""), a = H("consult"), o = e.draft("invite"), { busy: s, error: c, run: l } = G(dd);
	h(() => {
		g();
		let e = setInterval(g, md);
		return () => clearInterval(e);
	}, []);
	let u = e.facts.value, d = me(cd(D.value, u, z.value?.agent ?? ""), r.value).slice(0, pd), f = d.filter(({ disabled: e }) => !e), p = f.find(({ value: e }) => e === i.value) ?? (r.value.trim() ? f[0] : void 0), m = async ({ target: n }) => {
		let r = {
			id: P(),
			...n,
			mode: a.value,
			...o.value.trim() ? { note: o.value.trim() } : {}
		};
		await l(() => C("POST /v1/sessions/{session}/consults", {
			path: { session: e.session },
			body: r
		})) && (o.value = "", t());
	};
	return n(mi, {
		title: Y("invite.long"),
		action: Y("invite.go"),
		disabled: !p || s.value,
		error: c.value,
		onSubmit: () => p && void m(p),
		onClose: t,
		children: [
			n(w, {
				label: Y("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => r.value = e.value
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", {
					class: "unseen",
					children: Y("invite.whom")
				}), n("div", {
					class: "scrolls",
					children: [d.map((e) => n(gi, {
						name: "invitee",
						value: e.value,
						checked: e === p,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => i.value = e.value,
						children: e.label
					}, e.value)), d.length === 0 && n("p", {
						class: "soft",
						children: j("choose.none")
					})]
				})]
			}),
			n("fieldset", {
				class: "options",
				children: [n("legend", { children: Y("invite.mode") }), fd.map((e) => n(gi, {
					name: "mode",
					value: e,
					checked: a.value === e,
					detail: Y(`invite.${e}Hint`, { name: U(X(u.nick)) }),
					onSelect: () => a.value = e,
					children: Y(`invite.${e}`)
				}, e))]
			}),
			n(w, {
				label: Y("invite.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/presets.ts
var gd = 36e5, _d = 8, ef = 720 * gd;
function tf(e) {
	let t = new Date(e + 2 * gd - 1).setMinutes(0, 0, 0), n = (t) => {
		let n = new Date(e);
		return n.setDate(n.getDate() + t), n.setHours(_d, 0, 0, 0);
	}, r = (8 - new Date(e).getDay()) % 7;
	return [
		t,
		n(1),
		n(r > 1 ? r : r + 7)
	];
}
var nf = (e) => new Date(e - new Date(e).getTimezoneOffset() * 6e4).toISOString().slice(0, 16);
// src/desk/parking/Park.tsx
function rf({ one: e }) {
	let t = e.isPending("park");
	return n("section", {
		class: "park",
		"aria-label": Y("park.go"),
		children: [n("p", {
			class: "small-text soft",
			children: Y("park.hint")
		}), n("div", {
			class: "row",
			children: [tf(V.value).slice(0, 2).map((r, i) => n(_, {
				small: !0,
				class: "grow",
				disabled: t,
				"aria-label": Y("park.until", { due: M(r, V.value) }),
				onClick: () => e.park({ due: new Date(r).toISOString() }),
				children: M(r, V.value)
			}, i)), n(_, {
				small: !0,
				icon: dt,
				iconLabel: Y("park.options"),
				onClick: () => e.dialog.value = "park"
			})]
		})]
	});
}
function af({ one: e, onClose: t }) {
	let r = F(() => ei.now(), []), i = (he(e.facts.peek().service)?.park_for_s ?? 0) * 1e3, a = H(nf(r + i)), o = e.draft("park"), s = it.value.map(({ workbin: e }) => ({
		value: e,
		label: y(e)
	}));
	return n(mi, {
		title: Y("park.long"),
		action: Y("park.go"),
		onSubmit: (n) => {
			let [r, i] = [String(n.get("workbin") ?? ""), o.value.trim()];
			e.park({
				due: new Date(a.value).toISOString(),
				on_due: n.get("on_due"),
				...r ? { workbin: r } : {},
				...i ? { note: i } : {}
			}), t();
		},
		onClose: t,
		children: [
			n(w, {
				label: Y("park.due"),
				type: "datetime-local",
				required: !0,
				min: nf(r + 6e4),
				max: nf(r + ef),
				value: a.value,
				onInput: ({ currentTarget: e }) => a.value = e.value
			}),
			n("div", {
				class: "row presets",
				children: tf(r).map((e, t) => n(_, {
					small: !0,
					onClick: () => a.value = nf(e),
					children: M(e, r)
				}, t))
			}),
			s.length > 0 && n(w, {
				label: Y("park.workbin"),
				name: "workbin",
				choices: s
			}),
			n(w, {
				label: Y("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: Y("park.route")
				}, {
					value: "close",
					label: Y("park.close")
				}]
			}),
			n(w, {
				label: Y("park.note"),
				lines: 2,
				value: o.value,
				onInput: ({ currentTarget: e }) => o.value = e.value
			})
		]
	});
}
// src/desk/parking/Thread.tsx
var of = 5;
async function sf(e, t) {
	let n = [], r = "";
	for (let i = 0; i < of && (i === 0 || r); i += 1) {
		let i = await A("GET /v1/threads/{thread}", {
			path: { thread: e },
			query: {
				through: t,
				cursor: r
			}
		});
		n.push(...i.records), r = i.cursor ?? "";
	}
	let i = n.findIndex((e) => e.session === t);
	return (i < 0 ? n : n.slice(0, i)).reverse();
}
function cf({ one: e, thread: t }) {
	let { data: r } = ra(() => sf(t, e.session), e.session);
	return r.value?.length ? n("nav", {
		class: "thread row",
		"aria-label": Y("thread.title"),
		children: [n("span", {
			class: "small-text soft",
			children: Y("thread.title")
		}), r.value.map((t) => n(_, {
			bare: !0,
			small: !0,
			"aria-current": e.past.value?.session === t.session ? "true" : void 0,
			onClick: () => e.past.value = t,
			children: [
				fn(t.started),
				" ",
				pt(t.started)
			]
		}, t.session))]
	}) : null;
}
// src/desk/sheet/Done.tsx
function lf({ desk: e, one: t, name: r, onFinish: i }) {
	let { phase: a } = t.facts.value;
	return a === "taking" ? n("p", {
		class: "done",
		children: Y("done.taking", { name: U(r) })
	}) : a === "wrap-up" ? n("div", {
		class: "done row",
		children: [n("span", {
			class: "grow",
			children: Y("done.file")
		}), n(_, {
			primary: !0,
			class: "fold",
			onClick: i,
			children: Y("finish.go")
		})]
	}) : n(uf, {
		desk: e,
		one: t
	});
}
function uf({ desk: e, one: { session: t, facts: r } }) {
	let { disposition: i, parked: a, nick: o } = r.value, s = e.workbins.find(t)?.unread, c = i ? Y("done.as", { result: U(T(i)) }) : Y("done.done"), l = E(null);
	h(() => {
		document.activeElement === document.body && l.current?.querySelector("button")?.focus();
	}, []);
	let u = e.conversations.value.get(e.order.value.waiting[0] ?? "");
	return n("div", {
		ref: l,
		class: "done row",
		children: [
			n("span", {
				class: "grow",
				children: a ? Y("done.parked", { due: M(a.due) }) : s ? Y("workbin.wrote", { name: U(X(o)) }) : c
			}),
			u && n(_, {
				primary: !0,
				onClick: () => e.choose(u.session),
				children: Y("done.next", { name: U(X(u.facts.value.nick)) })
			}),
			n(_, {
				onClick: () => e.close(t),
				children: Y("done.close")
			}),
			(a || s) && n(_, {
				disabled: e.pulling.value.has(t),
				onClick: () => void e.pull(t),
				children: Y("workbin.resume")
			})
		]
	});
}
// src/desk/sheet/describe.ts
var df = (e, t) => {
	switch (e.type) {
		case "queued":
		case "offered":
		case "away":
		case "back":
		case "stopped": return null;
		case "joined": return e.party.role === "customer" ? null : ht(e, t);
		case "concluded": return e.agent === z.value?.agent ? null : ht(e, t);
		case "disposition": return ht({
			...e,
			code: T(e.code)
		}, t);
		default: return ht(e, t);
	}
};
// src/desk/sheet/More.tsx
function ff({ one: e, isServing: t }) {
	return n(at, {
		label: Y("more.title"),
		icon: fr,
		children: [t && n(_, {
			bare: !0,
			onClick: () => e.model.thread.post({ op: "close" }),
			children: Y("more.close")
		}), n(_, {
			bare: !0,
			onClick: () => e.leave(),
			children: Y(t ? "more.leave" : "more.leaveCoaching")
		})]
	});
}
// src/desk/sheet/Past.tsx
function pf({ one: e, past: t }) {
	return n(x, { children: [n("p", {
		class: "notice quiet",
		children: [n("span", {
			class: "grow",
			children: Y("past.title", {
				service: W(t.service),
				day: ni(t.started)
			})
		}), n(_, {
			small: !0,
			onClick: () => e.past.value = null,
			children: Y("past.back")
		})]
	}), n(mf, {
		session: t.session,
		through: e.session
	}, t.session)] });
}
function mf({ session: e, through: t }) {
	let r = H(null), i = H("");
	return h(() => (mr(e, t).then((e) => r.value = e, (e) => i.value = e instanceof pe ? b(e.details) : String(e)), () => r.peek()?.dispose()), [e]), r.value ? n(en, {
		model: r.value,
		describe: df,
		author: _n,
		whisper: (e, t) => hr(e.event, t)
	}) : n("p", {
		class: "roll waits",
		role: "status",
		children: i.value || Y("past.loads")
	});
}
// src/desk/responses/Attached.tsx
var hf = (e) => JSON.parse(e);
function gf({ name: e }) {
	return n("p", {
		class: "row grow",
		children: [n(an, {}), n("span", {
			class: "cut",
			dir: "auto",
			children: e
		})]
	});
}
function _f({ file: e }) {
	return e.value ? n("div", {
		class: "row attached",
		children: [n(gf, { name: hf(e.value)[1] }), n(_, {
			bare: !0,
			small: !0,
			iconLabel: Y("responses.noFile"),
			icon: B,
			onClick: () => e.value = ""
		})]
	}) : null;
}
// src/desk/responses/choices.ts
var ep = {
	choices: 5,
	letters: 24
};
function tp(e, t) {
	if (e) return JSON.parse(e);
	let n = t.split("\n").map((e) => e.trim()).filter(Boolean);
	if (n.length) return {
		type: n.length <= ep.choices && n.every((e) => e.length <= ep.letters) ? "quick_replies" : "list",
		items: n.map((e, t) => ({
			id: String(t + 1),
			title: e
		}))
	};
}
// src/desk/responses/Beside.tsx
function np({ shown: e, lines: t, isOpen: r }) {
	let i = tp(e.value, t.value);
	return !i && !r.value ? null : n("div", {
		class: "beside",
		children: [e.value && i ? n(c, { content: i }) : n("textarea", {
			name: "choices",
			class: "field",
			dir: "auto",
			rows: 3,
			"aria-label": Y("choices.lines"),
			placeholder: Y("choices.lines"),
			value: t.value,
			ref: (e) => {
				e && !t.peek() && e.focus();
			},
			onInput: ({ currentTarget: e }) => {
				t.value = e.value;
			}
		}), n(_, {
			bare: !0,
			small: !0,
			iconLabel: Y("choices.drop"),
			icon: B,
			onClick: () => {
				e.value = "", t.value = "", r.value = !1;
			}
		})]
	});
}
// src/desk/responses/Responses.tsx
var rp = "responses";
function ip({ finder: e, customer: t, onTake: r }) {
	let i = E(null), a = e.found.value, o = e.at.value;
	if (h(() => i.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o]), !a) return null;
	let s = a[o];
	return n("div", {
		class: "responses",
		children: [n("div", {
			id: rp,
			ref: i,
			role: "listbox",
			"aria-label": Y("responses.title"),
			class: "found",
			children: [a.map((t, i) => n("div", {
				id: `${rp}-${i}`,
				class: "response",
				role: "option",
				tabIndex: -1,
				"aria-selected": i === o,
				onPointerMove: () => e.at.value = i,
				onPointerDown: (e) => e.preventDefault(),
				onClick: r,
				children: [n("b", {
					class: "cut",
					dir: "auto",
					children: t.shortcut ?? t.name
				}), n("span", {
					class: "cut soft",
					dir: "auto",
					children: t.text
				})]
			}, t.name)), !a.length && n("p", {
				class: "soft",
				children: Y("responses.none")
			})]
		}), s && n(ap, {
			one: s,
			customer: t
		})]
	});
}
function ap({ one: { text: e, content: t, file: r }, customer: i }) {
	return n("div", {
		class: "preview",
		children: [
			n("p", {
				class: "small-text soft",
				children: Y("responses.seen", { name: i })
			}),
			n("div", {
				class: "message mine last",
				children: n("div", {
					class: "what",
					children: [
						n(nr, {
							text: t ? tr(e, t) : e,
							markdown: !0
						}),
						t && n(c, { content: t }),
						r && n(gf, { name: r })
					]
				})
			}),
			n("p", {
				class: "small-text soft how",
				children: [
					n("kbd", { children: "↑" }),
					" ",
					n("kbd", { children: "↓" }),
					" ",
					Y("commands.choose"),
					" ",
					n("kbd", { children: "Enter" }),
					" ",
					Y("responses.take")
				]
			})
		]
	});
}
// src/desk/responses/finder.ts
var op = (e) => e.match(/(?:^|\n)\/([^\n/]*)$/)?.[1] ?? null, sp = (e, t) => e.replace(/\/[^\n/]*$/, () => t), cp = class {
	constructor(e) {
		N(this, "found", t(null)), N(this, "at", t(0)), N(this, "session", void 0), N(this, "typed", null), N(this, "answer", Promise.resolve()), this.session = e;
	}
	look(e) {
		e !== this.typed && (this.typed = e, this.at.value = 0, e === null ? this.found.value = null : this.answer = this.ask(e));
	}
	move(e) {
		let { length: t } = this.found.value ?? [];
		t && (this.at.value = (this.at.value + e + t) % t);
	}
	async take() {
		return await this.answer, this.found.value?.[this.at.value];
	}
	async ask(e) {
		let { responses: t } = await A("GET /v1/responses", { query: {
			session: this.session,
			q: e
		} }).catch(() => ({ responses: [] }));
		e === this.typed && (this.found.value = t);
	}
};
// src/desk/responses/search.ts
function lp(e, { text: t, shown: n, file: r, isOn: i }) {
	let a = F(() => new cp(e), [e]), o = i ? op(t.value) : null;
	return h(() => a.look(o), [a, o]), F(() => {
		let e = !1, o = !1, s = async () => {
			e = !0, a.look(op(t.peek()));
			let i = await a.take();
			i && (t.value = sp(t.peek(), i.text), n.value = i.content ? JSON.stringify(i.content) : "", i.file && (r.value = JSON.stringify([i.name, i.file]))), i && o && setTimeout(() => document.querySelector("#write")?.form?.requestSubmit()), e = !1, o = !1;
		};
		return {
			finder: a,
			take: s,
			onKey: (n) => {
				let r = a.found.peek();
				if (!i || op(t.peek()) === null || r?.length === 0) return !1;
				let c = {
					ArrowDown: 1,
					ArrowUp: -1
				}[n.key];
				if (c) a.move(c);
				else if (m(n)) e ? o = !0 : s();
				else return !1;
				return n.preventDefault(), !0;
			}
		};
	}, [
		a,
		t,
		n,
		r,
		i
	]);
}
// src/desk/sheet/Write.tsx
function up({ desk: e, one: t, name: r }) {
	let { audience: i } = t.facts.value, a = i !== "all", o = a ? "staff" : t.to.value, s = o === "staff", c = U(r), l = H(!1), u = t.draft(o), [d, f, p] = [
		t.draft("content"),
		t.draft("choices"),
		t.draft("file")
	], { finder: m, take: h, onKey: g } = lp(t.session, {
		text: u,
		shown: d,
		file: p,
		isOn: !s
	}), v = m.found.value, y = t.canPark && !s, b = E(!1), S = () => {
		b.current = !0, document.querySelector("#write")?.form?.requestSubmit(), b.current = !1;
	};
	return de(() => {
		a && (t.to.value = t.draft("staff").value ? "staff" : "all");
	}, [a, u.value]), n("div", {
		class: "writes",
		children: [v && n(ip, {
			finder: m,
			customer: c,
			onTake: () => void h()
		}), n(ue, {
			id: "write",
			class: s ? "whispers" : "",
			draft: u,
			onKey: (e) => g(e) ? !0 : !y || e.isComposing || nc(e)?.name !== "sendAndPark" ? !1 : (e.preventDefault(), S(), !0),
			list: v?.length ? {
				id: rp,
				row: `${rp}-${m.at.value}`
			} : void 0,
			focus: e.wantsToWrite,
			hint: s ? Y("write.whisperHint", { name: c }) : ii("write.hint"),
			onSend: (e) => {
				t.fresh.value = void 0;
				let n = s ? void 0 : tp(d.value, f.value), r = t.model.send(function(e, t) {
					return !t || !["quick_replies", "list"].includes(t.type) || tr(e, t) !== e ? e : `${e}
${ie(t.items.map(({ title: e = "" }) => e))}`;
				}(e, n), {
					audience: o,
					...n ? { content: n } : {}
				});
				s || (p.value && t.model.files?.addFromResponse(...hf(p.value)), b.current && t.parkAfter(r), p.value = "", d.value = "", f.value = "", l.value = !1);
			},
			onTyping: (n) => {
				s || e.socket.send({
					op: "typing",
					session: t.session,
					on: n
				});
			},
			before: n("div", {
				class: "row",
				children: [
					n("fieldset", {
						class: "switch",
						children: [
							n("legend", {
								class: "unseen",
								children: Y("write.to")
							}),
							!a && n(dp, {
								one: t,
								to: "all",
								label: Y("write.toCustomer", { name: c })
							}),
							n(dp, {
								one: t,
								to: "staff",
								label: Y("write.toColleagues"),
								isOnly: a
							})
						]
					}),
					n("span", { class: "grow" }),
					s && n("span", {
						class: "small-text soft cut",
						children: Y("write.unseen", { name: c })
					})
				]
			}),
			after: n(x, { children: [
				!s && n(np, {
					shown: d,
					lines: f,
					isOpen: l
				}),
				!s && n(_f, { file: p }),
				n("div", {
					class: "row",
					children: [
						n(oi, {
							model: t.model,
							audience: o,
							low: !0
						}),
						!s && n(x, { children: [n(_, {
							bare: !0,
							small: !0,
							icon: nn,
							onClick: () => {
								v || (u.value += u.value ? "\n/" : "/"), document.getElementById("write")?.focus();
							},
							children: Y("responses.open")
						}), n(_, {
							bare: !0,
							small: !0,
							iconLabel: Y("choices.open"),
							icon: on,
							"aria-pressed": l.value,
							onClick: () => l.value = !l.value
						})] }),
						n("span", {
							class: "grow small-text soft cut key-hint",
							children: !a && !y && Y(s ? "write.back" : "write.how", { key: Z("whisper") })
						}),
						y && n(_, {
							bare: !0,
							small: !0,
							class: "send-and-park",
							title: Z("sendAndPark"),
							onClick: S,
							children: n("span", {
								class: "cut",
								children: Y("park.send")
							})
						}),
						n(_, {
							type: "submit",
							primary: !0,
							small: !0,
							class: "send",
							children: [
								s ? Y("write.whisper") : ii("write.send"),
								" ",
								n(fi, { mirror: !0 })
							]
						})
					]
				})
			] })
		})]
	});
}
function dp({ one: e, to: t, label: r, isOnly: i }) {
	return n("label", { children: [
		n("input", {
			type: "radio",
			name: "audience",
			value: t,
			checked: i || e.to.value === t,
			onChange: () => e.to.value = t
		}),
		t === "staff" && n(_r, { size: "small" }),
		n("span", {
			class: "cut",
			children: r
		})
	] });
}
// src/desk/sheet/Sheet.tsx
var fp = {
	transfer: "transfer.go",
	conclude: "finish.go",
	leave: "more.leave",
	close: "more.close",
	note: "notes.title",
	accept: "offer.accept",
	consult: "invite.go",
	end_consult: "colleague.remove",
	park: "park.go",
	tags: "tags.title"
}, pp = (e, { frame: t }) => t.op === "consult" || t.op === "transfer" ? dd(e) : b(e), mp = "conversation-tags";
function hp({ desk: e, one: t, onList: r, onPerson: i }) {
	let { model: o } = t, { nick: c, service: l, queue: u, phase: d, invitedAs: f, thread: p } = t.facts.value, m = X(c), h = Q(t.facts.value), g = () => t.dialog.value = null, v = e.order.value.waiting.length, y = [l && W(l), u && S(u)].filter((e, t, n) => e && n.indexOf(e) === t);
	return n("section", {
		class: "sheet",
		"aria-label": Y("sheet.title", { name: m }),
		children: [
			n("header", { children: [
				n(_, {
					bare: !0,
					small: !0,
					class: "back",
					"aria-label": Y("sheet.back", { count: v }),
					onClick: r,
					children: [
						n(mt, { class: "back-arrow" }),
						" ",
						v || ""
					]
				}),
				n("h2", {
					class: "cut",
					dir: "auto",
					children: m
				}),
				n("span", {
					class: "soft cut grow",
					children: y.join(", ")
				}),
				h && k() && n(_, {
					bare: !0,
					small: !0,
					icon: pr,
					title: Y("invite.long"),
					onClick: () => t.dialog.value = "invite",
					children: n("span", {
						class: "word extra",
						children: Y("invite.go")
					})
				}),
				h && n(hu, { one: t }),
				t.canPark && n(_, {
					bare: !0,
					small: !0,
					icon: s,
					title: Y("park.long"),
					onClick: () => t.dialog.value = "park",
					children: n("span", {
						class: "word extra",
						children: Y("park.go")
					})
				}),
				d === "open" && f && n(_, {
					small: !0,
					onClick: () => t.leave(),
					children: Y(`colleague.leave.${f}`)
				}),
				d === "open" && !f && n(ff, {
					one: t,
					isServing: h
				}),
				n(_, {
					small: !0,
					class: "fold",
					icon: si,
					onClick: i,
					children: Y("person.title")
				})
			] }),
			n(gp, { one: t }),
			p && n(cf, {
				one: t,
				thread: p
			}),
			t.past.value ? n(pf, {
				one: t,
				past: t.past.value
			}) : n(en, {
				model: o,
				describe: df,
				author: _n,
				whisper: (e, t) => hr(e.event, t),
				original: ur,
				unread: t.fresh.value,
				children: [
					n(ci, { model: o }),
					n(ge, {
						model: o,
						explain: pp,
						describeWrite: ({ frame: e }) => fp[e.op] ? Y(fp[e.op]) : e.op,
						onEdit: (e, n) => t.writeAgain(e, n),
						actions: (e) => n(em, {
							one: t,
							entry: e
						})
					}),
					n(a, { model: o })
				]
			}),
			n(tm, { one: t }),
			d === "open" ? n(up, {
				desk: e,
				one: t,
				name: m
			}) : n(lf, {
				desk: e,
				one: t,
				name: m,
				onFinish: i
			}),
			h && t.dialog.value === "invite" && n(hd, {
				one: t,
				onClose: g
			}),
			h && t.dialog.value === "park" && n(af, {
				one: t,
				onClose: g
			})
		]
	});
}
function gp({ one: e }) {
	let { tags: t, unit: r, phase: i } = e.facts.value, a = i === "open" || i === "wrap-up";
	return n(ea, {
		id: mp,
		label: Y("tags.title"),
		addLabel: Y("tags.add"),
		tags: t,
		available: oe(r),
		onChange: a ? (t) => e.request({
			op: "tags",
			...t
		}) : void 0
	});
}
var _p = [
	410,
	413,
	422
];
function em({ one: e, entry: t }) {
	let { state: r, tried: i, frame: a, refusal: o } = t;
	return a.op === "send" ? r === "refused" && !_p.includes(o?.status ?? 0) ? n(_, {
		small: !0,
		onClick: () => e.model.resend(t),
		children: Y("pending.again")
	}) : r !== "sending" || i ? null : n(_, {
		bare: !0,
		small: !0,
		onClick: () => e.writeAgain(e.model.withdraw(t), t),
		children: Y("pending.back")
	}) : null;
}
function tm({ one: e }) {
	let { closesAt: t, phase: r, here: i, customer: a, nick: o } = e.facts.value, s = t ? Math.max(0, (Date.parse(t) - V.value) / 1e3) : 0;
	return dn.value ? r === "open" ? cc(e.facts.value) ? n("p", {
		class: "notice overdue",
		children: [n(u, {}), Y("sheet.overdue", { name: U(X(o)) })]
	}) : t ? n("p", {
		class: "notice",
		children: Y("sheet.closes", { time: R(s) })
	}) : i.get(a)?.away ? n("p", {
		class: "notice quiet",
		children: [n(_r, {}), Y("sheet.away", { name: U(X(o)) })]
	}) : null : null : n("p", {
		class: "notice",
		role: "status",
		children: [n(sr, {}), n("span", { children: [
			n("b", { children: Y("lost.since", { time: ar(mn.value) }) }),
			" ",
			Y("lost.writeOn")
		] })]
	});
}
// src/desk/commands/center.ts
function nm(e) {
	let { value: t } = e.facts, n = Q(t) && k(), r = (t.phase === "open" || t.phase === "wrap-up") && oe(t.unit).length > 0, i = n ? t.consults.filter(({ agent: e }) => e) : [];
	return [
		n && {
			label: Y("invite.long"),
			icon: pr,
			key: "invite",
			run: () => e.dialog.value = "invite"
		},
		e.canPark && {
			label: Y("park.long"),
			icon: s,
			key: "park",
			run: () => e.dialog.value = "park"
		},
		r && {
			label: Y("tags.add"),
			icon: li,
			key: "tag",
			run: () => v("conversation-tags")
		},
		...i.flatMap((t) => ed(e, t)).map(({ label: e, run: t }) => ({
			label: e,
			run: t,
			icon: gn
		}))
	].filter((e) => e !== !1).map((e) => ({
		...e,
		group: "here"
	}));
}
function rm(e) {
	let t = e.workbins.listings.value.flatMap(({ entries: e }) => e).filter(({ session: t }) => !e.isActive(t)), n = (t, n) => ({ session: r, nick: i }) => ({
		group: "others",
		label: Y(t, { name: X(i) }),
		icon: n,
		run: () => void e.pull(r)
	});
	return [...t.map(n("workbin.resumeWhom", s)), ...id(e).map(n("pull.takeWhom", sn))];
}
// src/desk/commands/commands.ts
var im = () => document.getElementById("write")?.focus();
function am(e, t) {
	return [
		...om(e, t),
		...sm(e, t),
		...cm(e),
		...rm(e)
	];
}
function om(e, t) {
	let { value: n } = e.current;
	if (!n) return [];
	let { phase: r } = n.facts.value, i = Q(n.facts.value);
	return [
		i && {
			group: "here",
			label: Y("transfer.long"),
			icon: _e,
			key: "transfer",
			run: () => v("transfer")
		},
		i && {
			group: "here",
			label: Y("write.toColleagues"),
			icon: _r,
			key: "whisper",
			run: () => function(e) {
				let { value: t } = e.current;
				t && (t.to.value = t.to.value === "staff" ? "all" : "staff"), im();
			}(e)
		},
		(i || r === "wrap-up") && {
			group: "here",
			label: Y("finish.long"),
			icon: fe,
			key: "finish",
			run: () => function(e) {
				e.showPerson(!0);
				let t = document.querySelector(`#${gu} [name="disposition"]`), n = document.getElementById(gu)?.contains(document.activeElement);
				n ? document.querySelector(`#${gu}`)?.requestSubmit() : t?.focus(), document.activeElement !== t && !n && requestAnimationFrame(() => t?.focus());
			}(t)
		},
		...nm(n),
		i && {
			group: "here",
			label: Y("more.close"),
			icon: B,
			run: () => n.model.thread.post({ op: "close" })
		},
		r === "open" && {
			group: "here",
			label: Y(i ? "more.leave" : "more.leaveCoaching"),
			icon: ee,
			run: () => n.leave()
		},
		{
			group: "here",
			label: Y("person.long"),
			icon: si,
			key: "person",
			run: () => t.showPerson()
		},
		r === "done" && {
			group: "here",
			label: Y("done.close"),
			icon: B,
			run: () => e.close(n.session)
		}
	].filter((e) => e !== !1);
}
function sm(e, t) {
	let [n] = e.offers.value, r = X(n?.nick);
	return [
		n !== void 0 && {
			group: "self",
			label: Y("offer.acceptWhom", { name: r }),
			icon: fe,
			key: "accept",
			run: () => e.accept(n)
		},
		n !== void 0 && {
			group: "self",
			label: Y("offer.declineWhom", { name: r }),
			icon: B,
			key: "decline",
			run: () => e.decline(n)
		},
		{
			group: "self",
			label: Y("own.toggle"),
			icon: sn,
			key: "ready",
			run: () => function(e) {
				e.go(e.own.value?.state === "ready" ? "not_ready" : "ready");
			}(e)
		},
		...su().map((t) => ({
			group: "self",
			label: `${Y("own.notReady")}: ${ou(t)}`,
			icon: sn,
			run: () => void e.go("not_ready", t)
		})),
		...Object.keys(eu).filter((e) => e !== tu.value).map((e) => ({
			group: "self",
			label: Y(`sound.${e}`),
			icon: lt,
			run: () => function(e) {
				tu.value = e, _l.set("loudness", e), dl(eu[e]);
			}(e)
		})),
		{
			group: "self",
			label: Y("keys.title"),
			icon: on,
			key: "keys",
			run: t.showKeys
		},
		{
			group: "self",
			label: Y("own.signOut"),
			icon: fi,
			run: () => void ut()
		}
	].filter((e) => e !== !1);
}
function cm(e) {
	let t = (t) => () => {
		let n = e.near(t);
		n && e.choose(n);
	}, n = [...e.conversations.value.values()].map((t) => {
		let { nick: n, last: r } = t.facts.value, i = r ? `, ${r.text.slice(0, 60)}` : "";
		return {
			group: "others",
			label: `${X(n)}${i}`,
			icon: le,
			run: () => e.choose(t.session)
		};
	});
	return [
		{
			group: "others",
			label: Y("keys.next"),
			icon: lr,
			key: "next",
			run: t(1)
		},
		{
			group: "others",
			label: Y("keys.previous"),
			icon: nt,
			key: "previous",
			run: t(-1)
		},
		...n
	];
}
function lm({ name: e, nth: t }, n, r) {
	let i = {
		commands: r.showCommands,
		write: im,
		part: um
	};
	if (i[e]) return i[e](), !0;
	if (e === "nth" && t) {
		let e = n.near(t, !0);
		return e && n.choose(e), e !== void 0;
	}
	let a = am(n, r).find(({ key: t }) => t === e);
	return a?.run(), a !== void 0;
}
function um() {
	let e = [
		".lines .line.here, .lines .line, #ready",
		".roll",
		"#write",
		".side button, .side input"
	].map((e) => document.querySelector(e)).filter((e) => e?.checkVisibility());
	e[(e.findIndex((e) => e?.closest("aside, .roll, .composer")?.contains(document.activeElement)) + 1) % e.length]?.focus();
}
// src/desk/commands/KeyList.tsx
var dm = {
	commands: "commands.title",
	keys: "keys.title",
	accept: "keys.accept",
	decline: "keys.decline",
	ready: "own.toggle",
	next: "keys.next",
	previous: "keys.previous",
	nth: "keys.nth",
	whisper: "write.toColleagues",
	transfer: "transfer.long",
	person: "person.long",
	finish: "finish.long",
	part: "keys.part",
	write: "keys.write",
	invite: "invite.long",
	tag: "tags.add",
	park: "park.long",
	sendAndPark: "park.send"
};
function fm(e) {
	return e === "park" || e === "sendAndPark" ? D.value?.services.some((e) => e.async) ?? !1 : e === "tag" ? oe().length > 0 : e !== "invite" || k();
}
function pm({ onClose: e }) {
	let t = H(null), r = H(""), i = (e, n) => {
		if (t.value !== n || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let i = e.key === "Escape" ? null : tc(e), a = i === null || /^(Ctrl|Alt) |^F\d+$/.test(i);
		r.value = a && _s(n, i) ? "" : Y(a ? "keys.taken" : "keys.bare", { key: i ?? "" }), t.value = null;
	};
	return n(rt, {
		label: Y("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			n("h2", { children: Y("keys.title") }),
			n("dl", { children: Object.keys(ps).filter(fm).map((e) => n("div", { children: [n("dt", { children: Y(dm[e]) }), n("dd", { children: ms.includes(e) ? n("kbd", { children: Z(e) }) : n("button", {
				type: "button",
				"aria-label": Y("keys.change", {
					command: Y(dm[e]),
					key: Z(e)
				}),
				onClick: () => t.value = e,
				onKeyDown: (t) => i(t, e),
				onBlur: () => t.value = null,
				children: n("kbd", { children: t.value === e ? Y("keys.press") : Z(e) })
			}) })] }, e)) }),
			n("p", {
				class: "trouble",
				role: "alert",
				children: r.value
			}),
			n("div", {
				class: "row",
				children: [n("span", {
					class: "grow small-text soft",
					children: Y("keys.how")
				}), n(_, {
					onClick: e,
					children: Y("keys.close")
				})]
			})
		]
	});
}
// src/desk/commands/Palette.tsx
var mm = [
	"here",
	"self",
	"others",
	"contacts"
], hm = {
	all: 8,
	found: 12
};
function gm(e, t) {
	let n = r(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = r(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function _m({ all: e, customer: t, onContact: r, onClose: i }) {
	let a = H(""), o = H(0), s = E(null), { contacts: c } = no(k() ? a.value : ""), l = c.map((e) => ({
		group: "contacts",
		label: J(e),
		detail: aa(e),
		icon: gn,
		run: () => r(e)
	})), u = [...gm(e, a.value), ...l], d = Y(k() ? "commands.findContacts" : "commands.find"), f = mm.map((e) => ({
		group: e,
		rows: u.filter((t) => t.group === e).slice(0, a.value ? hm.found : hm.all)
	})).filter(({ rows: e }) => e.length), p = f.flatMap((e) => e.rows), m = (e) => {
		e && (i(), setTimeout(e.run));
	};
	return h(() => s.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [o.value]), n(rt, {
		label: Y("commands.title"),
		class: "palette",
		onClose: i,
		children: [
			n("div", {
				class: "ask",
				children: [
					n(ai, {}),
					n("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": p.length ? `command-${o.value}` : void 0,
						"aria-label": d,
						placeholder: d,
						onInput: ({ currentTarget: e }) => {
							a.value = e.value, o.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) o.value = (o.value + t + p.length) % Math.max(1, p.length);
							else if (e.key === "Enter" && !e.isComposing) m(p[o.value]);
							else return;
							e.preventDefault();
						}
					}),
					n("kbd", { children: "Esc" })
				]
			}),
			n("div", {
				id: "commands",
				ref: s,
				role: "listbox",
				"aria-label": Y("commands.title"),
				class: "found",
				children: [f.map(({ group: e, rows: r }) => n("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [n("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? Y("commands.here", { name: t }) : Y(`commands.${e}`)
					}), r.map((e) => {
						let t = p.indexOf(e), { icon: r, key: i, label: a, detail: s } = e;
						return n("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === o.value,
							onPointerMove: () => o.value = t,
							onClick: () => m(e),
							children: [
								n(r, {}),
								n("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										a,
										" ",
										s && n("span", {
											class: "soft small-text",
											children: s
										})
									]
								}),
								i && n("kbd", { children: Z(i) })
							]
						}, t);
					})]
				}, e)), p.length === 0 && n("p", {
					class: "group",
					children: Y("commands.none")
				})]
			}),
			n("p", {
				class: "how",
				children: [n("span", { children: [
					n("kbd", { children: "↑" }),
					" ",
					n("kbd", { children: "↓" }),
					" ",
					Y("commands.choose")
				] }), n("span", { children: [
					n("kbd", { children: "Enter" }),
					" ",
					Y("commands.do")
				] })]
			})
		]
	});
}
// src/desk/parking/WorkbinLists.tsx
function eh({ desk: e }) {
	let t = it.value.filter(({ personal: e, own: t }) => e && !t);
	return n(x, { children: [e.workbins.listings.value.map((t) => n(th, {
		desk: e,
		listing: t
	}, t.workbin)), t.length > 0 && n("select", {
		class: "field colleague-workbin",
		"aria-label": Y("workbin.colleague"),
		value: e.workbins.colleague.value,
		onChange: ({ currentTarget: t }) => e.workbins.showColleague(t.value),
		children: [n("option", {
			value: "",
			children: Y("workbin.colleague")
		}), t.map(({ workbin: e, title: t }) => n("option", {
			value: e,
			children: t
		}, e))]
	})] });
}
function th({ desk: e, listing: t }) {
	let { workbin: r, hasMore: i } = t, a = t.entries.filter(({ session: t }) => !e.isActive(t));
	if (a.length === 0 && r !== e.workbins.colleague.value) return null;
	let o = y(r);
	return n("section", {
		class: "workbin",
		"aria-label": o,
		children: [
			n("h2", { children: [
				n("b", { children: o }),
				" ",
				a.length,
				i && "+",
				" ",
				n("span", { children: Y("workbin.order") })
			] }),
			n("ul", { children: a.map((t) => n(nh, {
				desk: e,
				entry: t
			}, t.session)) }),
			i && n(_, {
				bare: !0,
				small: !0,
				class: "more",
				onClick: () => e.workbins.showMore(r),
				children: Y("workbin.more")
			})
		]
	});
}
function nh({ desk: e, entry: t }) {
	let { session: r, nick: i, due: a, unread: o } = t, c = X(i), l = e.preview.value?.session === r;
	return n("li", {
		class: "takeable",
		children: [n("button", {
			type: "button",
			class: `line brief ${o ? "unread" : ""} ${l ? "here" : ""}`,
			"aria-current": l ? "true" : void 0,
			onClick: () => e.showPreview(t),
			children: [
				n(s, {}),
				n("span", {
					class: "name",
					children: [n("b", {
						class: "cut",
						dir: "auto",
						children: c
					}), o && n("span", {
						class: "count",
						children: Y("workbin.unread")
					})]
				}),
				n("span", {
					class: "time",
					children: M(a, V.value)
				})
			]
		}), n(_, {
			bare: !0,
			small: !0,
			"aria-label": Y("workbin.resumeWhom", { name: c }),
			disabled: e.pulling.value.has(r),
			onClick: () => void e.pull(r),
			children: Y("workbin.resume")
		})]
	});
}
// src/desk/state/order.ts
var rh = [
	"waiting",
	"answered",
	"filing",
	"finished"
];
function ih({ phase: e, since: t }) {
	return e === "done" ? "finished" : e === "wrap-up" ? "filing" : t || e === "taking" ? "waiting" : "answered";
}
var ah = {
	waiting: (e, t) => oh(e.since ?? "~", t.since ?? "~"),
	answered: (e, t) => oh(t.last?.at ?? "", e.last?.at ?? ""),
	filing: (e, t) => oh(e.last?.at ?? "", t.last?.at ?? ""),
	finished: (e, t) => oh(t.doneAt, e.doneAt)
}, oh = (e, t) => e < t ? -1 : +(e > t);
function sh(e) {
	let t = (t) => e.filter(({ facts: e }) => ih(e) === t).sort((e, n) => ah[t](e.facts, n.facts)).map(({ session: e }) => e);
	return {
		waiting: t("waiting"),
		answered: t("answered"),
		filing: t("filing"),
		finished: t("finished")
	};
}
function ch(e) {
	let t;
	return O(() => {
		let n = e();
		return t = t && rh.every((e) => String(n[e]) === String(t?.[e])) && t ? t : n;
	});
}
function lh(e, t) {
	let n = new Set(rh.flatMap((e) => t[e])), r = new Set(rh.flatMap((t) => e[t])), i = (i) => [...e[i].filter((e) => n.has(e)), ...t[i].filter((e) => !r.has(e))];
	return {
		waiting: i("waiting"),
		answered: i("answered"),
		filing: i("filing"),
		finished: i("finished")
	};
}
// src/desk/list/Line.tsx
var uh = 300;
function dh({ one: t, isHere: r, brief: i, onOpen: a }) {
	let { nick: o, last: s, since: c, phase: l, customer: u, invitedAs: d } = t.facts.value, { value: f } = t.unread, p = X(o), m = t.model.typists.value.has(u), h = s?.by === t.facts.value.customer, g = F(() => !s || h ? s?.text ?? "" : e(s.text), [s, h]), _ = r || l === "done" ? "" : t.unsent, v = _ || (m ? Y("line.writes") : l === "taking" ? Y("line.taking") : g), y = n("span", {
		class: `last cut ${m ? "writes" : ""}`,
		dir: "auto",
		children: [_ && n("b", {
			class: "draft",
			children: [Y("line.draft"), " "]
		}), v]
	}), b = c && !i ? ui(c) : 0, x = cc(t.facts.value);
	return n("li", { children: n("button", {
		type: "button",
		class: `line ${i ? "brief" : `tide ${x || b >= uh ? "hot" : b >= uh * 2 / 3 ? "warm" : ""}`} ${f ? "unread" : ""} ${r ? "here" : ""}`,
		"aria-current": r ? "true" : void 0,
		"data-session": t.session,
		style: { "--t": x ? 1 : b / uh },
		onClick: () => a(t.session),
		children: [
			n(le, {}),
			n("span", {
				class: "name",
				children: [
					n("b", {
						class: "cut",
						dir: "auto",
						children: p
					}),
					f > 0 && n("span", {
						class: "count",
						children: [f, n("span", {
							class: "unseen",
							children: [" ", Y("line.unread", { count: f })]
						})]
					}),
					x && n("span", {
						class: "overdue",
						children: Y("line.overdue")
					}),
					d && n("span", {
						class: `invited ${d}`,
						children: Y(`invite.${d}`)
					}),
					i && y
				]
			}),
			n("span", {
				class: "time",
				children: c && !i ? R(b) : s && n(fh, { at: s.at })
			}),
			!i && y
		]
	}) });
}
function fh({ at: e }) {
	let t = Math.floor(ui(e) / 60);
	return t < 1 ? n(x, { children: Y("line.now") }) : t < 60 ? n(x, { children: Y("line.minutes", { minutes: t }) }) : n(x, { children: ln(e, V.value) === 0 ? pt(e) : ni(e, V.value) });
}
// src/desk/list/Lines.tsx
var ph = 8e3, mh = {
	waiting: "list.longest",
	answered: "list.newest",
	filing: "list.file",
	finished: "list.newest"
};
function hh({ desk: e, onCommands: t, onOpen: r }) {
	let { order: i, onPointer: a, onRest: o } = eg(e), { value: s } = e.offers;
	return n("aside", {
		class: "lines",
		"aria-label": Y("list.title"),
		children: [
			n("h1", {
				class: "unseen",
				children: Y("list.title")
			}),
			n(cu, {
				desk: e,
				onCommands: t
			}),
			n("p", {
				class: "unseen",
				role: "alert",
				children: s[0] && ic(s[0], "notify.offer")
			}),
			n(gh, { desk: e }),
			n(lu, { desk: e }),
			n("ul", {
				class: "offers",
				"aria-label": Y("offer.title"),
				children: s.map((t, r) => n(ac, {
					offer: t,
					rings: r === 0,
					onAccept: () => e.accept(t),
					onDecline: () => e.decline(t)
				}, t.reservation))
			}),
			n("div", {
				class: "scroll",
				onPointerMove: a,
				onPointerLeave: o,
				onFocusIn: a,
				onFocusOut: o,
				children: [
					rh.map((t) => (t === "waiting" || i[t].length > 0) && n(_h, {
						part: t,
						order: i,
						desk: e,
						onOpen: r
					}, t)),
					n(ad, { desk: e }),
					n(eh, { desk: e })
				]
			})
		]
	});
}
function gh({ desk: e }) {
	let t = [...[...e.conversations.value.values()].map(({ facts: e }) => e.value).filter(cc).map(({ nick: e }) => Y("sheet.overdue", { name: U(X(e)) })), ...e.workbins.unread.value.map(({ nick: e }) => Y("workbin.wrote", { name: U(X(e)) }))];
	return n("p", {
		class: "unseen",
		"aria-live": "assertive",
		children: t.join(" ")
	});
}
function _h({ part: e, order: t, desk: r, onOpen: i }) {
	let a = `part-${e}`, { value: o } = r.conversations;
	return n("section", {
		"aria-labelledby": a,
		class: e,
		children: [n("h2", { children: [
			n("b", {
				id: a,
				children: Y(`list.${e}`)
			}),
			" ",
			t[e].length,
			" ",
			t[e].length > 1 && n("span", { children: Y(mh[e]) })
		] }), n("ul", { children: t[e].map((t) => {
			let a = o.get(t);
			return a ? n(dh, {
				one: a,
				brief: e !== "waiting",
				isHere: t === r.chosen.value,
				onOpen: i
			}, t) : null;
		}) })]
	});
}
function eg(e) {
	let t = H(!1), n = E(e.order.peek()), r = E(void 0), { value: i } = e.order;
	n.current = t.value ? lh(n.current, i) : i;
	let a = () => {
		clearTimeout(r.current), t.value = !1;
	};
	return h(() => a, []), {
		order: n.current,
		onPointer: () => {
			clearTimeout(r.current), r.current = setTimeout(a, ph), t.value = !0;
		},
		onRest: a
	};
}
// src/desk/parking/Preview.tsx
function tg({ desk: e, entry: t }) {
	let r = e.workbins.find(t.session), { session: i, nick: a, service: o, due: s, unread: c, head: l } = r ?? t, u = X(a), d = c ? Y("workbin.wrote", { name: U(u) }) : Y("done.parked", { due: M(s) });
	return n("section", {
		class: "sheet wide preview-sheet",
		"aria-label": Y("sheet.title", { name: u }),
		children: [
			n("header", { children: [n("h2", {
				class: "cut",
				dir: "auto",
				children: u
			}), n("span", {
				class: "soft cut grow",
				children: W(o)
			})] }),
			n(mf, { session: i }, l.last_activity),
			n("div", {
				class: "done row",
				children: [
					n("span", {
						class: "grow",
						children: r ? d : Y("workbin.gone")
					}),
					r && n(_, {
						primary: !0,
						disabled: e.pulling.value.has(i),
						onClick: () => void e.pull(i),
						children: Y("workbin.resume")
					}),
					n(_, {
						onClick: () => e.choose(e.near(0) ?? null, !1),
						children: Y("done.close")
					})
				]
			})
		]
	});
}
// src/desk/Status.tsx
var ng = 2, rg = ({ frame: e }) => e.op === "send" || e.op === "note";
function ig({ desk: e }) {
	let { value: t } = e.own, r = t?.load ?? t?.busy ?? 0, i = t?.work?.map(({ work: e, weight: t }) => `${U(e)} (${t})`).join(", "), a = [...e.conversations.value.values()].reduce((e, { model: t }) => e + t.outbox.value.filter(rg).length, 0), o = [...e.board.value?.queues ?? []].sort((e, t) => t.waiting - e.waiting).slice(0, ng);
	return n(x, { children: [
		t && n("span", { children: [
			n("b", { children: r }),
			" ",
			Y(r === t.busy ? "status.room" : "status.load", { capacity: t.capacity ?? 0 })
		] }),
		i && n("span", {
			class: "cut",
			children: Y("status.external", { names: i })
		}),
		o.map(({ queue: e, waiting: t, longest_since: r }) => n("span", { children: [
			S(e),
			":",
			" ",
			t ? Y("status.line", {
				count: t,
				time: r ? R(ui(r)) : ""
			}) : Y("status.nobody")
		] }, e)),
		!dn.value && n(x, { children: [a > 0 && n("span", { children: Y("status.unsent", { count: a }) }), n("button", {
			type: "button",
			class: "keys",
			onClick: () => e.socket.probe(),
			children: Y("status.try")
		})] }),
		sl.value && tu.value !== "off" && n("span", {
			class: "mute",
			children: Y("status.mute")
		})
	] });
}
// src/desk/sheet/Empty.tsx
function ag({ desk: e }) {
	let t = e.own.value?.state === "ready", r = e.order.value.waiting[0] ?? e.workbins.unread.value[0] ?? id(e)[0], [i] = e.offers.value;
	return i ? n("section", {
		class: "sheet wide",
		"aria-label": Y("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(og, {}),
				n("h2", { children: ic(i, "title.offer") }),
				n("p", { children: Y("empty.offer", { key: Z("accept") }) })
			]
		})
	}) : n("section", {
		class: "sheet wide",
		"aria-label": Y("empty.title"),
		children: n("div", {
			class: "empty",
			children: [
				n(og, {}),
				n("h2", { children: Y(r ? "empty.some" : "empty.nobody") }),
				n("p", { children: Y(t ? "empty.ready" : "empty.notReady") }),
				!t && e.own.value && n(_, {
					primary: !0,
					onClick: () => {
						nu(), e.go("ready");
					},
					children: Y("own.go")
				})
			]
		})
	});
}
var og = () => n("svg", {
	class: "kelp",
	viewBox: "0 0 320 190",
	width: "320",
	height: "190",
	"aria-hidden": "true",
	children: [
		n("path", {
			class: "sea",
			d: "M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5"
		}),
		n("path", {
			class: "leaf",
			d: "M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
		}),
		n("path", {
			class: "rock",
			d: "M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z"
		}),
		n("path", {
			class: "stem",
			d: "M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58"
		}),
		n("path", {
			class: "stem",
			d: "M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
		})
	]
});
// src/desk/side/Person.tsx
function sg({ one: e }) {
	let { nick: t, contact: r, data: i } = e.facts.value, a = X(t), o = Object.entries(r).filter(([e, n]) => e !== "name" || n !== t);
	return n("section", {
		class: "contact-section",
		children: [n("div", {
			class: "row who",
			children: [n(st, {
				name: a,
				class: "big"
			}), n("div", {
				class: "grow",
				children: [n("h2", {
					dir: "auto",
					children: a
				}), n(cg, { facts: e.facts.value })]
			})]
		}), n("dl", {
			class: "facts",
			children: [...o, ...Object.entries(i)].map(([e, t]) => n(uo, {
				name: e,
				value: t
			}, e))
		})]
	});
}
function cg({ facts: { identity: e, link: t } }) {
	let r = e !== "" || t?.verified;
	return n("p", {
		class: "small-text soft row",
		children: [r ? n(p, {
			size: "small",
			class: "proved"
		}) : n(si, { size: "small" }), n("span", {
			class: "cut",
			children: e ? Y("person.proved", { identity: U(e) }) : Y(r ? "person.verified" : "person.said")
		})]
	});
}
// src/desk/side/Contact.tsx
function lg({ one: e }) {
	let { link: t, nick: r, unit: i, contact: a, data: o, phase: s } = e.facts.value, { session: c } = e, l = so(t?.contact_id ?? c, c, t?.seq), u = t?.previous;
	return n(cs, {
		contact: l,
		conversation: {
			session: c,
			name: X(r),
			unit: i,
			attributes: a,
			revision: JSON.stringify([
				t?.seq,
				l.profile.data.value?.version,
				o
			])
		},
		status: n(cg, { facts: e.facts.value }),
		readOnly: s === "done",
		selected: e.past.value?.session,
		onOpen: (t) => e.past.value = t,
		children: [Object.entries(o).map(([e, t]) => n(uo, {
			name: e,
			value: t
		}, e)), u && n(lo, {
			label: Y("person.previous"),
			children: [
				I(u.agent),
				", ",
				fn(u.at)
			]
		})]
	});
}
// src/desk/state/past.ts
var ug = ({ contact: e, identity: t }, n) => t !== "" && n.identity === t || Object.entries(e).some(([e, t]) => t !== "" && n.contact[e] === t);
async function dg(e, t) {
	let { records: n } = await A("GET /v1/records", { query: {
		through: e,
		limit: 50
	} });
	return n.filter((n) => n.session !== e && ug(t, n));
}
// src/desk/side/Earlier.tsx
var fg = 5;
function pg({ one: e }) {
	let t = H([]), r = H(!1), { session: i } = e;
	if (tt(() => {
		let { contact: n, identity: r } = e.facts.value;
		!D.value || !r && Object.keys(n).every((e) => e === "name") || t.peek().length || dg(i, {
			contact: n,
			identity: r
		}).then((e) => {
			t.value = e;
		}).catch(() => {});
	}), t.value.length === 0) return null;
	let a = r.value ? t.value : t.value.slice(0, fg);
	return n("section", { children: [
		n("h2", { children: [
			Y("earlier.title"),
			" ",
			n("span", {
				class: "small-text soft",
				children: t.value.length
			})
		] }),
		n("ul", {
			class: "past",
			children: a.map((t) => n("li", { children: n("button", {
				type: "button",
				"aria-current": e.past.value?.session === t.session ? "true" : void 0,
				onClick: () => e.past.value = t,
				children: [
					n(le, { size: "small" }),
					n("span", {
						class: "cut",
						children: [W(t.service), t.disposition && T(t.disposition)].filter(Boolean).join(", ")
					}),
					n("time", {
						dateTime: t.started,
						children: ni(t.started)
					})
				]
			}) }, t.session))
		}),
		a.length < t.value.length && n(_, {
			bare: !0,
			small: !0,
			onClick: () => r.value = !0,
			children: Y("earlier.all", { count: t.value.length })
		})
	] });
}
// src/desk/side/Notes.tsx
var mg = ({ by: e, by_staff: t }, { model: n }) => n.isMine(e) ? Y("people.you") : n.party(e)?.nick || (t ? I(t) : "");
function hg({ one: e }) {
	let { notes: t, phase: r } = e.facts.value, i = H(!1), a = e.draft("note"), o = r === "open" || r === "wrap-up";
	return !o && t.length === 0 ? null : n("section", { children: [
		n("h2", { children: [Y("notes.title"), o && !i.value && n(_, {
			bare: !0,
			small: !0,
			icon: pn,
			onClick: () => i.value = !0,
			children: Y("notes.add")
		})] }),
		t.map((t) => n("div", {
			class: "saved-note",
			children: [n(nr, {
				text: t.text,
				markdown: !0
			}), n("span", {
				class: "small-text soft",
				children: [
					mg(t, e),
					" ",
					pt(t.at)
				]
			})]
		}, t.seq)),
		i.value && n("form", {
			class: "new-note",
			onSubmit: (t) => {
				t.preventDefault(), a.value.trim() && e.model.thread.post({
					op: "note",
					text: a.value.trim()
				}), a.value = "", i.value = !1;
			},
			children: [n("textarea", {
				class: "field",
				rows: 2,
				dir: "auto",
				"aria-label": Y("notes.text"),
				value: a.value,
				ref: (e) => e?.focus(),
				onInput: ({ currentTarget: e }) => a.value = e.value
			}), n("div", {
				class: "row",
				children: [n(_, {
					type: "submit",
					small: !0,
					children: Y("notes.save")
				}), n(_, {
					bare: !0,
					small: !0,
					onClick: () => i.value = !1,
					children: Y("notes.later")
				})]
			})]
		})
	] });
}
// src/desk/side/People.tsx
function gg({ one: e }) {
	let { here: t, me: r, consults: i } = e.facts.value, a = [...t.values()].filter(({ role: e }) => e !== "flow");
	return a.length === 0 ? null : n("section", { children: [n("h2", { children: Y("people.title") }), n("ul", {
		class: "people",
		children: [a.map((t) => n("li", {
			class: _g(t) ? "unseen-by-customer" : "",
			children: [
				n(st, {
					name: t.nick ?? "",
					highlighted: t.party === r,
					...t.role === "bot" ? { icon: ct } : {}
				}),
				n("span", {
					class: "grow cut",
					dir: "auto",
					children: t.party === r ? Y("people.you") : X(t.nick)
				}),
				n("span", {
					class: "small-text soft",
					children: e_(t, e)
				}),
				Q(e.facts.value) && i.filter(({ agent: e }) => e === t.agent).map((t) => n(td, {
					one: e,
					consult: t
				}, t.consult))
			]
		}, t.party)), i.filter(({ agent: e }) => !e).map((t) => n(nd, {
			one: e,
			consult: t
		}, `invitation ${t.consult}`))]
	})] });
}
var _g = ({ audience: e = "all" }) => e !== "all";
function e_(e, t) {
	if (e.away) return Y("people.away");
	if (t.model.typists.value.has(e.party)) return Y("people.writes");
	let n = t.facts.value.consults.find(({ agent: t }) => t === e.agent);
	return n ? Y(`people.${n.mode}`) : e.audience === "supervisors" ? Y("people.watches") : _g(e) ? Y("people.coaches") : e.role === "customer" ? Y("people.customer") : e.party === t.facts.value.me ? Y("people.youAnswer") : Y(e.role === "bot" ? "people.bot" : "people.answers");
}
// src/desk/side/Side.tsx
function t_({ one: e, isOpen: t, onClose: r }) {
	let { phase: i, audience: a, invitedAs: o } = e.facts.value;
	return n("aside", {
		class: `side ${t ? "open" : ""}`,
		"aria-label": Y("person.title"),
		children: [
			n(_, {
				bare: !0,
				small: !0,
				class: "fold",
				icon: B,
				iconLabel: Y("person.close"),
				onClick: r
			}),
			k() && i !== "taking" ? n(lg, { one: e }) : n(x, { children: [n(sg, { one: e }), !k() && n(pg, { one: e }, e.session)] }),
			n(hg, { one: e }),
			n(gg, { one: e }),
			a === "all" && !o && n(_u, {
				one: e,
				hidden: i === "done" || i === "taking"
			}),
			e.canPark && n(rf, { one: e })
		]
	});
}
// src/desk/parking/workbins.ts
var n_ = 10, r_ = 3e4, i_ = [200, 2e3], a_ = class {
	constructor() {
		N(this, "resource", new na(() => this.read())), N(this, "listings", O(() => this.resource.data.value ?? [])), N(this, "unread", O(() => this.listings.value.find(({ own: e }) => e)?.entries.filter(({ unread: e }) => e) ?? [])), N(this, "colleague", t("")), N(this, "pages", new Map()), N(this, "timers", []), N(this, "poll", void 0);
	}
	start() {
		this.poll = setInterval(() => document.hidden || void this.resource.load(), r_);
	}
	stop() {
		clearInterval(this.poll);
		for (let e of this.timers) clearTimeout(e);
		this.resource.cancel();
	}
	refresh() {
		for (let e of this.timers) clearTimeout(e);
		this.timers = i_.map((e) => setTimeout(() => void this.resource.load(), e));
	}
	find(e) {
		return this.listings.value.flatMap(({ entries: e }) => e).find((t) => t.session === e);
	}
	showMore(e) {
		this.pages.set(e, (this.pages.get(e) ?? 1) + 1), this.resource.load();
	}
	showColleague(e) {
		this.colleague.value = e, this.resource.load();
	}
	async read() {
		if (!D.peek()?.services.some((e) => e.async)) return [];
		it.value = (await A("GET /v1/workbins", {})).workbins;
		let e = it.peek().filter(({ own: e, personal: t, workbin: n }) => e || !t || n === this.colleague.peek());
		return Promise.all(e.map((e) => this.readOne(e)));
	}
	async readOne(e) {
		let { workbin: t } = e, n = [], r = "";
		for (let e = this.pages.get(t) ?? 1; e > 0; --e) {
			let e = await A("GET /v1/workbins/{workbin}", {
				path: { workbin: t },
				query: {
					cursor: r,
					limit: n_
				}
			});
			if (n.push(...e.entries), !(r = e.cursor ?? "")) break;
		}
		return {
			...e,
			entries: n,
			hasMore: r !== ""
		};
	}
};
// src/desk/state/board.ts
async function o_(e) {
	await g() && e.send({
		op: "follow",
		what: "board"
	});
}
// src/desk/state/conversation.ts
var s_ = class {
	constructor(e, n, r) {
		N(this, "session", void 0), N(this, "model", void 0), N(this, "facts", void 0), N(this, "unread", void 0), N(this, "to", t("all")), N(this, "fresh", t(void 0)), N(this, "past", t(null)), N(this, "dialog", t(null)), N(this, "store", void 0), N(this, "seen", t(0)), N(this, "next", sc), this.session = e, this.store = n.store, this.model = n.socket.open(e, {
			serverStarts: r,
			onEvent: (e) => {
				this.next = lc(this.next, e, n.agent);
			}
		}), this.facts = O(() => this.model.events.value.length ? this.next : sc), L(() => {
			if (this.facts.value.phase === "done") for (let e of [
				"finish",
				"result",
				"park"
			]) this.draft(e).value = "";
		}), this.unread = O(() => this.news().length);
	}
	draft(e) {
		return se(this.store, `session.${this.session}.draft.${e}`);
	}
	get unsent() {
		return this.draft("all").value.trim() || this.draft("staff").value.trim();
	}
	writeAgain(e, { frame: t }) {
		this.to.value = t.audience === "staff" ? "staff" : "all";
		let n = this.draft(this.to.value);
		n.value = n.value ? `${e}
${n.value}` : e, t.content && (this.draft("content").value = JSON.stringify(t.content));
	}
	forget(e) {
		let { value: t } = this.model.outbox;
		for (let n of t) n.frame.op === e && n.state === "refused" && this.model.withdraw(n);
	}
	request(e) {
		this.forget(e.op), this.model.thread.post(e);
	}
	isPending(e) {
		return this.model.outbox.value.some(({ frame: t, state: n }) => t.op === e && n !== "refused");
	}
	get canPark() {
		let { value: e } = this.facts;
		return Q(e) && he(e.service)?.async === !0;
	}
	park(e = {}) {
		this.request({
			op: "park",
			after: this.lastShown,
			...e
		});
	}
	parkAfter(e) {
		let t = this.lastShown, n = L(() => {
			this.model.outbox.value;
			let r = this.model.files?.uploads.value ?? [], i = this.model.thread.outbox.find(({ frame: t }) => t.id === e), a = i?.state === "refused" || r.some(({ error: e }) => e);
			!a && (i || r.length > 0) || queueMicrotask(() => {
				n(), !a && !this.model.thread.outbox.some(({ frame: e, state: t }) => e.op === "park" && t !== "refused") && this.park({ after: t });
			});
		});
	}
	get lastShown() {
		return this.model.events.peek().at(-1)?.seq ?? 0;
	}
	leave() {
		this.model.thread.post({
			op: "leave",
			then: "keep"
		});
	}
	look() {
		this.seen.value = this.model.events.value.at(-1)?.seq ?? 0, this.model.markRead();
	}
	open() {
		this.fresh.value = this.news().at(-1);
	}
	news() {
		let { customer: e, read: t, consults: n } = this.facts.value, r = Math.max(t, this.seen.value), { value: i } = this.model.events, a = [];
		for (let t = i.length - 1; t >= 0; --t) {
			let o = i[t];
			if (!o || o.seq <= r) break;
			let s = n.some(({ consult: e }) => e < o.seq) && o.audience === "staff";
			et(o) !== null && (o.by === e || s && !this.model.isMine(o.by)) && a.push(o.seq);
		}
		return a;
	}
}, c_ = 2e3, l_ = class {
	constructor() {
		N(this, "all", t([])), N(this, "told", new Set());
	}
	add(e) {
		this.told.add(e.reservation);
		let t = this.all.value.find(({ reservation: t }) => t === e.reservation), n = [...this.without(e.reservation), {
			...e,
			heard: t?.heard ?? ei.now()
		}];
		this.all.value = n.sort((e, t) => Date.parse(e.deadline) - Date.parse(t.deadline)), setTimeout(() => this.end(e.reservation), Date.parse(e.deadline) - ei.now() + c_);
	}
	end(e) {
		this.all.value.some((t) => t.reservation === e) && (this.all.value = this.without(e));
	}
	proveAgain() {
		this.told = new Set(), setTimeout(() => {
			this.all.value = this.all.value.filter(({ reservation: e }) => this.told.has(e));
		}, c_);
	}
	without(e) {
		return this.all.value.filter((t) => t.reservation !== e);
	}
}, u_ = 6048e5, d_ = 3e4;
function f_(e, t) {
	setTimeout(() => {
		let n = e.get("seen") ?? {}, r = Date.now();
		for (let e of t()) n[e] = r;
		for (let t of e.keys("session.")) {
			let i = t.split(".")[1] ?? "";
			n[i] ??= r, r - n[i] > u_ && e.remove(t);
		}
		let i = new Set(e.keys("session.").map((e) => e.split(".")[1]));
		e.set("seen", Object.fromEntries(Object.entries(n).filter(([e]) => i.has(e))));
	}, d_);
}
// src/desk/state/desk.ts
var p_ = 10, m_ = 3e3, h_ = 300, g_ = class {
	constructor(e) {
		N(this, "agent", void 0), N(this, "socket", void 0), N(this, "store", void 0), N(this, "conversations", t(new Map())), N(this, "own", t(null)), N(this, "wanted", t(null)), N(this, "board", t(null)), N(this, "trouble", t("")), N(this, "tab", void 0), N(this, "chosen", t(null)), N(this, "current", O(() => this.conversations.value.get(this.chosen.value ?? "") ?? null)), N(this, "order", void 0), N(this, "offered", new l_()), N(this, "offers", this.offered.all), N(this, "workbins", new a_()), N(this, "preview", t(null)), N(this, "pulling", t(new Set())), N(this, "since", Date.now()), N(this, "reading", void 0), N(this, "ends", []), N(this, "wantsToWrite", !1), this.agent = e.agent, this.store = new ft("localStorage", `holdfast.desk.${e.agent}.`), this.tab = new ft("sessionStorage", `holdfast.desk.${e.agent}.`), this.chosen.value = this.tab.get("chosen"), this.socket = new ir(e, {
			store: this.store,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.order = ch(() => sh([...this.conversations.value.values()].map(({ session: e, facts: t }) => ({
			session: e,
			facts: t.value
		}))));
		for (let e of this.tab.get("finished") ?? []) this.open(e, !1);
		this.ends.push(L(() => this.tab.set("chosen", this.chosen.value)), L(() => this.keepFinished(this.order.value.finished)), L(() => this.read()), L(() => {
			nl.value && f(() => this.current.value?.unread.value && this.current.value.open());
		}));
	}
	start() {
		this.socket.start(), this.workbins.start(), f_(this.store, () => this.conversations.value.keys());
	}
	stop() {
		clearTimeout(this.reading);
		for (let e of this.ends) e();
		this.workbins.stop(), this.socket.stop();
	}
	time() {
		return ei.now();
	}
	get isSettled() {
		return Date.now() - this.since > m_;
	}
	choose(e, t = !0) {
		this.wantsToWrite = t;
		let n = this.current.peek();
		l(() => {
			this.preview.value = null, this.chosen.value = e, this.current.value?.open();
		}), n && n.session !== e && this.closeIfParked(n);
	}
	showPreview(e) {
		l(() => {
			this.choose(null, !1), this.preview.value = e;
		});
	}
	isActive(e) {
		let t = this.conversations.value.get(e)?.facts.value.phase;
		return t !== void 0 && t !== "done";
	}
	async pull(e) {
		if (!this.pulling.value.has(e)) {
			this.pulling.value = new Set(this.pulling.value).add(e);
			try {
				await C("POST /v1/sessions/{session}/pull", {
					path: { session: e },
					body: { id: P() }
				}), this.open(e, !0), this.choose(e);
			} catch (e) {
				this.trouble.value = ta(e);
			} finally {
				this.pulling.value = new Set([...this.pulling.value].filter((t) => t !== e)), this.workbins.refresh();
			}
		}
	}
	near(e, t = !1) {
		let n = rh.flatMap((e) => this.order.value[e]), r = n.indexOf(this.chosen.value ?? "");
		return t ? n[e - 1] : n[r < 0 ? 0 : (r + e + n.length) % n.length];
	}
	accept({ reservation: e, session: t }) {
		this.offered.end(e);
		let { model: n } = this.open(t, !0);
		this.choose(t), n.thread.post({
			op: "accept",
			reservation: e,
			id: `accept-${e}`
		});
	}
	decline({ reservation: e, session: t }) {
		this.socket.send({
			op: "decline",
			session: t,
			reservation: e,
			id: `decline-${e}`
		}) && this.offered.end(e);
	}
	async go(e, t = "") {
		let n = {
			id: P(),
			state: e,
			...t ? { reason: t } : {}
		};
		this.wanted.value = e;
		try {
			await C("POST /v1/agents/me/state", { body: n });
		} catch (e) {
			e instanceof pe && (this.trouble.value = b(e.details));
		} finally {
			this.wanted.value = null;
		}
	}
	close(e) {
		let t = new Map(this.conversations.value);
		t.delete(e), l(() => {
			this.conversations.value = t, this.chosen.value === e && this.choose(this.near(0) ?? null, !1);
		}), this.socket.close(e);
	}
	closeIfParked({ session: e, facts: t, unsent: n, model: r }) {
		let { phase: i, parked: a } = t.peek(), o = !n && r.thread.outbox.length === 0 && !this.pulling.peek().has(e);
		i === "done" && (a || this.workbins.find(e)) && o && this.close(e);
	}
	read() {
		let { value: e } = this.current;
		e && nl.value && this.socket.state.value === "connected" && (e.model.events.value, clearTimeout(this.reading), this.reading = setTimeout(() => e.look(), h_));
	}
	open(e, t) {
		let n = this.conversations.value.get(e);
		if (n) return n;
		let r = new s_(e, this, t);
		return this.conversations.value = new Map(this.conversations.value).set(e, r), t && this.watchRefusal(r), r;
	}
	watchRefusal({ session: e, model: t }) {
		let n = L(() => {
			let r = t.outbox.value.find(({ frame: e, state: t }) => e.op === "accept" && t === "refused");
			(t.events.value.length !== 0 || r) && queueMicrotask(() => {
				n(), r && (this.trouble.value = b(r.refusal ?? {}), t.withdraw(r), t.events.value.length === 0 && this.close(e));
			});
		});
	}
	onConnect() {
		this.since = Date.now(), this.offered.proveAgain(), o_(this.socket).then(() => this.workbins.refresh());
		let e = new Set(this.conversations.value.keys());
		setTimeout(() => this.settle(e), m_);
	}
	settle(e) {
		if (this.socket.state.value === "connected") {
			for (let { session: t, model: n } of this.conversations.value.values()) e.has(t) && n.thread.seq === 0 && n.thread.outbox.length === 0 && this.close(t);
			!this.current.value && !this.preview.value && this.choose(this.near(0) ?? null, !1);
		}
	}
	receive(e) {
		if ((e.alert || e.agent && e.agent.busy !== this.own.value?.busy) && this.workbins.refresh(), e.offer) this.offered.add(e.offer);
		else if (e.offer_ended) this.offered.end(e.offer_ended.reservation);
		else if (e.agent) this.own.value = e.agent;
		else if (e.board) this.board.value = e.board;
		else if (e.event && e.session) {
			let t = this.open(e.session, !0);
			!this.chosen.value && !this.preview.value && this.choose(e.session, !1), t.model.receive(e);
		}
	}
	keepFinished(e) {
		this.tab.set("finished", e.slice(0, p_));
		for (let t of e.slice(p_)) t !== this.chosen.peek() && queueMicrotask(() => this.close(t));
	}
};
function __({ desk: e }) {
	let t = H(null), r = H(!1), i = H(null), a = H(!1), o = H(!0), { value: s } = e.current, { value: c } = e.preview, l = F(() => ({
		showCommands: () => t.value = t.value ? null : am(e, l),
		showKeys: () => r.value = !0,
		showPerson: (e) => a.value = e ?? !a.value
	}), [e]), u = ae((t) => {
		e.choose(t), o.value = !1;
	}, [e]);
	return h(() => {
		let t = (t) => {
			let n = t.target.matches("input, textarea, select"), r = t.defaultPrevented || t.isComposing ? null : nc(t);
			!r || r.name === "keys" && n || (document.querySelector("dialog[open], :popover-open") === null || r.name === "commands") && (r.name === "write" && (a.value = !1), lm(r, e, l) && t.preventDefault());
		};
		return window.addEventListener("keydown", t), () => window.removeEventListener("keydown", t);
	}, [e]), h(() => {
		a.value = !1, o.value = s === null && c === null;
	}, [s, c]), n(cn, {
		page: "",
		socket: e.socket,
		status: n(ig, { desk: e }),
		onKeys: l.showKeys,
		class: "desk",
		children: [
			n("main", {
				class: o.value ? "shows-list" : "",
				children: [
					n(hh, {
						desk: e,
						onCommands: l.showCommands,
						onOpen: u
					}),
					s ? n("div", {
						class: "panel",
						"data-phase": s.facts.value.phase,
						"data-session": s.session,
						children: [n(hp, {
							desk: e,
							one: s,
							onList: () => o.value = !0,
							onPerson: () => l.showPerson()
						}), n(t_, {
							one: s,
							isOpen: a.value,
							onClose: () => a.value = !1
						})]
					}, s.session) : c ? n(tg, {
						desk: e,
						entry: c
					}, c.session) : n(ag, { desk: e }),
					e.trouble.value && n("p", {
						class: "toast",
						role: "alert",
						children: [e.trouble.value, n(_, {
							bare: !0,
							small: !0,
							icon: B,
							iconLabel: Y("trouble.close"),
							onClick: () => e.trouble.value = ""
						})]
					})
				]
			}),
			t.value && n(_m, {
				all: t.value,
				customer: s?.facts.value.nick ?? "",
				onContact: (e) => {
					e.contact_id === s?.facts.value.link?.contact_id ? l.showPerson(!0) : i.value = e;
				},
				onClose: () => t.value = null
			}),
			i.value && n(us, {
				summary: i.value,
				conversation: s && e.isActive(s.session) ? {
					session: s.session,
					name: X(s.facts.value.nick)
				} : void 0,
				onOpen: ({ session: e }) => window.open(`${dr("history")}?session=${e}`),
				onClose: () => i.value = null
			}),
			r.value && n(pm, { onClose: () => r.value = !1 })
		]
	});
}
// src/desk/main.tsx
var e1 = document.getElementById("page");
await o(navigator.languages, gr), e1 && re(n(
	// src/desk/Page.tsx
	function() {
		let e = z.value?.agent, t = F(() => z.value ? new g_(z.value) : null, [e]);
		return h(() => {
			if (!t) return;
			t.start();
			let e = ru(t);
			return () => {
				e(), t.stop();
			};
		}, [t]), t ? n(__, { desk: t }, e) : n(ti, {});
	},
	{}
), e1);
