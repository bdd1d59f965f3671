import { $ as e, Bt as t, Cn as n, Dn as r, Ft as i, Gt as a, I as o, It as s, J as c, K as l, L as u, Mn as d, Mt as f, O as p, On as m, Pt as h, Q as g, Qt as _, R as v, Rt as y, Sn as b, Un as x, V as ee, Vn as S, Wn as C, X as w, Y as T, Z as E, bt as D, cn as O, en as te, et as ne, fn as k, ft as re, gn as A, gt as ie, k as ae, kn as j, lt as M, nn as N, on as oe, pt as se, qt as ce, vt as le, wn as P, wt as F, z as ue, zn as de, zt as I } from "./shared.js";
// src/contacts/i18n.ts
var L = m({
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
}, { de: () => r(() => import("./contacts-de.js"), [], import.meta.url) }), et = [
	"identity",
	"channel",
	"customer",
	"email",
	"phone",
	"name",
	"page",
	"language"
];
function R(e) {
	let t = e.replace(/^(customer|staff|system)\./, ""), n = et.find((e) => e === t);
	if (n) return L(`field.${n}`);
	let r = t.replace(/[._-]+/g, " ").trim();
	return r.charAt(0).toLocaleUpperCase() + r.slice(1);
}
var z = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? L("unnamed"), B = ({ names: e, identifiers: t }) => t.slice(+!e.length, 3).map(({ value: e }) => j(e)).join(", "), tt = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function V(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var H = ({ record: e }) => e !== void 0 && e.ended === null;
function nt(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(H), ...n.filter((e) => !H(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var U = [
	"email",
	"phone",
	"customer"
], rt = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), W = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(rt);
function it({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !V(e, t, n))), i = new Map(Object.entries(e));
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
function at({ contact: e, profile: t, onClose: n }) {
	let { current: r } = S(t), i = r.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = d(i), o = d(it(r)), { busy: s, error: c, run: l } = v(), u = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, o.value),
			add_identifiers: W(a.value, i),
			remove_identifiers: W(i, a.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await l(() => e.edit(t))) && n();
	};
	return y(T, {
		title: L("edit.title"),
		action: L("save"),
		disabled: s.value,
		error: c.value,
		onSubmit: () => void u(),
		onClose: n,
		children: [y(G, {
			kind: "attribute",
			rows: o.value,
			onChange: (e) => o.value = e
		}), y(G, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function G({ kind: t, rows: n, onChange: r }) {
	let i = S(null), a = (e, t) => r(n.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return y("fieldset", {
		ref: i,
		class: "options",
		children: [
			y("legend", { children: L(`edit.${t}s`) }),
			n.map((i, o) => y("div", {
				class: "contact-row",
				children: [
					y(ot, {
						kind: t,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					y("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? R(i.key) : L(`edit.${t}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					y(e, {
						bare: !0,
						small: !0,
						icon: M,
						iconLabel: L("edit.remove", { name: i.value || R(i.key) }),
						onClick: () => r(n.filter((e) => e !== i))
					})
				]
			}, o)),
			y(e, {
				bare: !0,
				small: !0,
				icon: F,
				onClick: () => {
					r([...n, {
						key: t === "identifier" ? U[0] : "",
						value: ""
					}]), setTimeout(() => i.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: L(`edit.${t}Add`)
			})
		]
	});
}
function ot({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return y("span", {
		class: "cut soft",
		children: R(t.key)
	});
	let r = {
		class: "field",
		"aria-label": L(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? y("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : y("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: U.map((e) => y("option", {
			value: e,
			children: R(e)
		}, e))
	});
}
// src/contacts/search.ts
var st = 250, ct = 2, K = {
	contacts: [],
	error: "",
	isDone: !1
};
function q(e) {
	let t = e.trim(), n = d({
		q: "",
		...K
	});
	return x(() => {
		if (t.length < ct) return;
		let e = !0, r = setTimeout(async () => {
			let r = await _("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: u(e)
			}));
			e && (n.value = {
				q: t,
				...r,
				isDone: !0
			});
		}, st);
		return () => {
			e = !1, clearTimeout(r);
		};
	}, [t]), n.value.q === t ? n.value : K;
}
// src/contacts/dialogs/FindDialog.tsx
function lt({ title: e, hint: t, action: n, except: r, onSelect: i, onClose: a }) {
	let o = d(""), s = d(""), { busy: c, error: l, run: u } = v(), f = q(o.value), p = f.contacts.filter(({ contact_id: e }) => e !== r), m = p.find(({ contact_id: e }) => e === s.value);
	return y(T, {
		title: e,
		action: n,
		disabled: !m || c.value,
		error: l.value || f.error,
		onSubmit: () => m && void u(() => i(m)),
		onClose: a,
		children: [
			t && y("p", {
				class: "soft",
				children: t
			}),
			y(ne, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => o.value = e.value
			}),
			y("fieldset", {
				class: "options",
				hidden: p.length === 0,
				children: [y("legend", {
					class: "unseen",
					children: L("find.results")
				}), y("div", {
					class: "scrolls",
					children: p.map((e) => y(w, {
						name: "contact",
						value: e.contact_id,
						checked: e === m,
						detail: B(e),
						onSelect: () => s.value = e.contact_id,
						children: z(e)
					}, e.contact_id))
				})]
			}),
			y("p", {
				class: "soft",
				role: "status",
				children: f.isDone && !f.error && L(p.length ? "find.count" : "find.none", { count: p.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function ut({ contact: e, profile: t, other: n, onClose: r }) {
	let i = d(!1), a = d(new Map()), { busy: o, error: s, run: c } = v(), [l, u] = i.value ? [n, t] : [t, n], f = function(e, t) {
		return Object.entries(e).flatMap(([e, n]) => {
			let r = Object.hasOwn(t, e) ? t[e] : void 0;
			return r === void 0 || r === n ? [] : [{
				key: e,
				values: [n, r]
			}];
		});
	}(t.attributes, n.attributes ?? {}).map(({ key: e, values: t }) => ({
		key: e,
		values: t,
		kept: a.value.get(e) ?? t[+!!i.value]
	})), p = async () => {
		let t = Object.fromEntries(f.map(({ key: e, kept: t }) => [e, t]));
		await c(() => e.merge(l.contact_id, u.contact_id, t)) && r();
	};
	return y(T, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: o.value,
		error: s.value,
		onSubmit: () => void p(),
		onClose: r,
		children: [
			y("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			y("fieldset", {
				class: "options",
				children: [y("legend", { children: L("merge.survivor") }), [t, n].map((e) => y(w, {
					name: "survivor",
					value: e.contact_id,
					checked: e === l,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => i.value = e === n,
					children: z(e)
				}, e.contact_id))]
			}),
			f.map(({ key: e, values: t, kept: n }) => y("fieldset", {
				class: "options",
				children: [y("legend", { children: L("merge.value", { name: R(e) }) }), t.map((t) => y(w, {
					name: `value.${e}`,
					value: t,
					checked: t === n,
					onSelect: () => a.value = new Map(a.value).set(e, t),
					children: t
				}, t))]
			}, e))
		]
	});
}
// src/contacts/model.ts
var dt = 25, en = class {
	constructor(e, t = "") {
		O(this, "through", void 0), O(this, "profile", void 0), O(this, "history", void 0), O(this, "notes", void 0), O(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new o(() => _("GET /v1/contacts/{contact}", n)), this.history = new o(() => this.readHistory(e, "")), this.notes = new o(() => _("GET /v1/contacts/{contact}/notes", n));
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
			await N("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: k(),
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
		await n().catch((e) => e instanceof oe && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await N("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: k(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await N("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await N("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: k(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await N("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: k(),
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
			limit: dt
		};
		return _("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", n = null) {
	let r = de(() => new en(e, t), [e, t]);
	return x(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Y(e, t) {
	await N("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: k(),
			contact_id: t
		}
	});
}
// src/contacts/sections/Facts.tsx
function X({ label: e, children: t }) {
	return y("div", { children: [y("dt", { children: e }), y("dd", { children: t })] });
}
function Z({ name: e, value: t }) {
	return y("div", { children: [y("dt", { children: R(e) }), y("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? n(t) : y(p, { text: t })
	})] });
}
function Q({ identifiers: e }) {
	return y(C, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => y(X, {
		label: R(e),
		children: y("span", {
			class: "row",
			children: [y("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), y(tn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function tn({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return y("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? y(h, {
			size: "small",
			class: "proved"
		}) : y(f, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var nn = 4;
function rn({ contact: t, session: n, selected: r, onOpen: i }) {
	let a = d(!1), { busy: o, error: s, run: l } = v(), { entries: u = [], cursor: f = null } = t.history.data.value ?? {}, p = nt(u, n);
	if (p.length === 0 && !f) return null;
	let m = a.value ? p : p.slice(0, nn);
	return y("section", {
		class: "contact-section contact-history",
		children: [
			y("h2", { children: [L("history.title"), y("span", {
				class: "small-text soft",
				children: f ? `${p.length}+` : p.length
			})] }),
			y("ul", {
				class: "past",
				children: m.map((e) => y("li", { children: [e.record && y(an, {
					entry: e,
					record: e.record,
					selected: r,
					onOpen: i
				}), e.item && y(sn, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(m.length < p.length || f) && y(e, {
				bare: !0,
				small: !0,
				disabled: o.value,
				onClick: () => {
					m.length === p.length && l(() => t.loadOlder()), a.value = !0;
				},
				children: L("showMore")
			}),
			y(c, { text: s.value })
		]
	});
}
function an({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: o, disposition: c, last_agent: l } = t, u = [
		ce(o),
		c && a(c),
		l && I(l)
	].filter(Boolean).join(", ");
	return y("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: u,
		onClick: () => r(t),
		children: [
			y(s, { size: "small" }),
			y("span", {
				class: "cut",
				children: [H(e) && y("b", { children: [L("history.open"), " "] }), u]
			}),
			y($, { at: e.at })
		]
	});
}
var on = new Map([["call", le], ["email", D]]);
function sn({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = d(!1), o = on.get(t) ?? ie;
	return y(C, { children: [y("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			y(o, { size: "small" }),
			y("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			y($, { at: e })
		]
	}), a.value && y("p", {
		class: "contact-item",
		dir: "auto",
		children: y(p, { text: [
			`${R(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var $ = ({ at: e }) => y("time", {
	dateTime: e,
	title: b(e),
	children: P(e)
});
// src/contacts/sections/Links.tsx
function cn({ session: e, revision: t }) {
	let { data: n } = ue(() => _("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? y("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => y("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [y(se, { size: "small" }), y("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && y("p", {
			class: "row small-text",
			children: [y(i, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var ln = 2;
function un({ contact: t, readOnly: n }) {
	let r = d(!1), i = d(!1), { busy: a, error: o, run: s } = v(), l = t.notes.data.value?.notes;
	if (!l || n && l.length === 0) return null;
	let u = i.value ? l : l.slice(0, ln);
	return y("section", {
		class: "contact-section contact-notes",
		children: [
			y("h2", { children: [L("notes.title"), !n && !r.value && y(e, {
				bare: !0,
				small: !0,
				icon: F,
				"aria-label": L("notes.addLong"),
				onClick: () => r.value = !0,
				children: L("notes.add")
			})] }),
			r.value && y(er, {
				busy: a.value,
				onSave: async (e) => {
					(!e || await s(() => t.addNote(e))) && (r.value = !1);
				},
				onCancel: () => r.value = !1
			}),
			y(c, { text: o.value }),
			u.map((e) => y(dn, {
				note: e,
				onDelete: e.deletable && !n ? () => void s(() => t.deleteNote(e.note_id)) : null
			}, e.note_id)),
			u.length < l.length && y(e, {
				bare: !0,
				small: !0,
				onClick: () => i.value = !0,
				children: L("showMore")
			})
		]
	});
}
function dn({ note: { text: t, author: n, at: r }, onDelete: i }) {
	let a = d(!1), o = n.startsWith("agent:") ? I(n.slice(6)) : n.replace(/^key:/, "");
	return y("div", {
		class: "saved-note",
		children: [y(ae, {
			text: t,
			markdown: !0
		}), y("div", {
			class: "row",
			children: [y("span", {
				class: "small-text soft grow",
				children: [
					o,
					", ",
					P(r)
				]
			}), i && y(e, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: M,
					iconLabel: L("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && L("notes.confirm")
			})]
		})]
	});
}
function er({ busy: t, onSave: n, onCancel: r }) {
	let i = S(null);
	return x(() => i.current?.focus(), []), y("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), n(i.current?.value.trim() ?? "");
		},
		children: [y("textarea", {
			ref: i,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": L("notes.text")
		}), y("div", {
			class: "row",
			children: [y(e, {
				type: "submit",
				small: !0,
				disabled: t,
				children: L("save")
			}), y(e, {
				bare: !0,
				small: !0,
				onClick: r,
				children: A("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function tr({ title: t, contacts: n, action: r, onSelect: i, disabled: a }) {
	return n.length === 0 ? null : y("section", {
		class: "contact-section",
		children: [y("h2", { children: t }), y("ul", {
			class: "contact-list",
			"aria-label": t,
			children: n.map((t) => y("li", {
				class: "row",
				children: [y("div", {
					class: "grow",
					children: [y("p", {
						class: "cut",
						dir: "auto",
						children: z(t)
					}), y("p", {
						class: "cut small-text soft",
						children: B(t)
					})]
				}), i && y(e, {
					small: !0,
					disabled: a,
					"aria-label": `${r}: ${z(t)}`,
					onClick: () => i(t),
					children: r
				})]
			}, t.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function nr({ contact: n, conversation: r, status: i, readOnly: a = !1, selected: o, onOpen: s, children: f }) {
	let p = d(null), { busy: m, error: h, run: _ } = v(), { value: b } = n.profile.data, { value: x } = n.profile.problem, S = b?.identifiers ?? [], w = b ? tt(b, r?.attributes) : r?.attributes ?? {}, T = b?.attributes.name ?? r?.name ?? (b ? z(b) : ""), E = Object.entries(w).filter(([e, t]) => (e !== "name" || t !== T) && !V(e, t, S)), D = b !== null && !a, O = (e) => () => p.value = e;
	return y(C, { children: [
		y("section", {
			class: "contact-section contact-profile",
			"data-contact": b?.contact_id,
			children: [
				y("div", {
					class: "row who",
					children: [
						y(g, {
							name: T,
							class: "big"
						}),
						y("div", {
							class: "grow",
							children: [y("h2", {
								dir: "auto",
								children: T
							}), i]
						}),
						D && y(l, {
							label: L("menu"),
							icon: re,
							children: [
								y(e, {
									bare: !0,
									onClick: O("edit"),
									children: L("edit.title")
								}),
								y(e, {
									bare: !0,
									onClick: O("find"),
									children: L("merge.find")
								}),
								r && y(e, {
									bare: !0,
									onClick: O("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				y("dl", {
					class: "facts",
					children: [
						y(Q, { identifiers: S }),
						E.map(([e, t]) => y(Z, {
							name: e,
							value: t
						}, e)),
						f
					]
				}),
				y(ee, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: b?.tags ?? [],
					available: t(r?.unit),
					onChange: D ? (e) => void _(() => n.changeTags(e)) : void 0
				}),
				r && y(cn, {
					session: r.session,
					revision: r.revision
				}),
				y(c, { text: h.value || (x && !a ? u(x) : "") })
			]
		}),
		y(tr, {
			title: L("duplicates.title"),
			contacts: b?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: D ? (e) => p.value = { merge: e } : null
		}),
		y(tr, {
			title: L("members.title"),
			contacts: b?.members ?? [],
			action: L("members.split"),
			disabled: m.value,
			onSelect: D ? (e) => void _(() => n.split(e.contact_id)) : null
		}),
		y(rn, {
			contact: n,
			session: r?.session,
			selected: o,
			onOpen: s
		}),
		y(un, {
			contact: n,
			readOnly: a
		}),
		y(rr, {
			contact: n,
			conversation: r,
			open: p.value,
			onChange: (e) => p.value = e
		})
	] });
}
function rr({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return y(at, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return y(ut, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Y(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return y(lt, {
		title: L(s ? "link.title" : "merge.find"),
		hint: s ? L("link.hint") : "",
		action: L(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function ir({ summary: t, conversation: n, onOpen: r, onClose: i }) {
	let { busy: a, error: o, run: s } = v(), l = async (e) => {
		await s(() => Y(e, t.contact_id)) && i();
	};
	return y(E, {
		label: z(t),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [te.value ? y(ar, {
			id: t.contact_id,
			onOpen: r
		}) : y(or, { summary: t }), y("div", {
			class: "contact-section",
			children: [y(c, { text: o.value }), y("div", {
				class: "row actions",
				children: [y(e, {
					onClick: i,
					children: A("form.close")
				}), n && y(e, {
					disabled: a.value,
					onClick: () => void l(n.session),
					children: y("span", {
						class: "cut",
						children: L("link.named", { name: j(n.name) })
					})
				})]
			})]
		})]
	});
}
function ar({ id: e, onOpen: t }) {
	return y(nr, {
		contact: J(e),
		onOpen: t
	});
}
function or({ summary: e }) {
	let t = z(e);
	return y("section", {
		class: "contact-section",
		children: [
			y("div", {
				class: "row who",
				children: [y(g, {
					name: t,
					class: "big"
				}), y("div", {
					class: "grow",
					children: [y("h2", {
						dir: "auto",
						children: t
					}), y("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(j).join(", ")
					})]
				})]
			}),
			y("dl", {
				class: "facts",
				children: y(Q, { identifiers: e.identifiers })
			}),
			y("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { J as a, z as c, X as i, nr as n, q as o, Z as r, B as s, ir as t };
