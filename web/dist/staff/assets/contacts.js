import { A as e, Et as t, Ft as n, Gt as r, J as i, Nt as a, O as o, Pn as s, Rn as c, Tt as l, U as u, Ut as d, Vt as f, Yt as p, Z as m, Zt as h, b as g, bn as _, bt as v, ct as y, et as b, f as ee, fn as x, jn as S, k as C, mn as w, nt as te, on as T, pn as ne, q as re, tn as E, v as D, vt as ie, wn as O, wt as k, x as ae, xn as A, xt as oe, y as j, yn as se, zn as M } from "./shared.js";
import { D as N, E as P, O as F, b as I, k as ce, n as le, x as ue } from "./talk.js";
import { v as de, y as et } from "./channels.js";
// src/contacts/i18n.ts
var L = _({
	unnamed: "Unnamed contact",
	verified: "Verified",
	unverified: "Unverified",
	menu: "Contact actions",
	save: "Save",
	showMore: "Show more",
	notRouted: "Contact details are hidden, because this conversation was not routed to you.",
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
}, { de: () => se(() => import("./contacts-de.js"), [], import.meta.url) }), tt = [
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
	let t = e.replace(/^(customer|staff|system)\./, ""), n = tt.find((e) => e === t);
	if (n) return L(`field.${n}`);
	let r = t.replace(/[._-]+/g, " ").trim();
	return r.charAt(0).toLocaleUpperCase() + r.slice(1);
}
var z = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? L("unnamed"), B = ({ names: e, identifiers: t }) => t.slice(+!e.length, 3).map(({ value: e }) => A(e)).join(", "), nt = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function V(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var H = ({ record: e }) => e !== void 0 && e.ended === null;
function rt(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(H), ...n.filter((e) => !H(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var U = [
	"email",
	"phone",
	"customer"
], it = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), W = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(it);
function at({ attributes: e, conversation_attributes: t, identifiers: n }) {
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
function ot({ contact: e, profile: t, onClose: n }) {
	let { current: r } = s(t), i = r.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = O(i), o = O(at(r)), { busy: c, error: l, run: u } = g(), d = async () => {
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
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && n();
	};
	return k(N, {
		title: L("edit.title"),
		action: L("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: n,
		children: [k(G, {
			kind: "attribute",
			rows: o.value,
			onChange: (e) => o.value = e
		}), k(G, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function G({ kind: e, rows: t, onChange: n }) {
	let r = s(null), i = (e, r) => n(t.map((t, n) => n === e ? {
		...t,
		...r
	} : t));
	return k("fieldset", {
		ref: r,
		class: "options",
		children: [
			k("legend", { children: L(`edit.${e}s`) }),
			t.map((r, a) => k("div", {
				class: "contact-row",
				children: [
					k(st, {
						kind: e,
						row: r,
						onChange: (e) => i(a, { key: e })
					}),
					k("input", {
						class: "field",
						dir: "auto",
						"aria-label": r.isStored ? R(r.key) : L(`edit.${e}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => i(a, { value: e.value })
					}),
					k(C, {
						bare: !0,
						small: !0,
						icon: u,
						iconLabel: L("edit.remove", { name: r.value || R(r.key) }),
						onClick: () => n(t.filter((e) => e !== r))
					})
				]
			}, a)),
			k(C, {
				bare: !0,
				small: !0,
				icon: y,
				onClick: () => {
					n([...t, {
						key: e === "identifier" ? U[0] : "",
						value: ""
					}]), setTimeout(() => r.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: L(`edit.${e}Add`)
			})
		]
	});
}
function st({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return k("span", {
		class: "cut soft",
		children: R(t.key)
	});
	let r = {
		class: "field",
		"aria-label": L(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? k("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : k("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: U.map((e) => k("option", {
			value: e,
			children: R(e)
		}, e))
	});
}
// src/contacts/search.ts
var ct = 250, lt = 2, K = {
	contacts: [],
	error: "",
	isDone: !1
};
function q(e) {
	let t = e.trim(), n = O({
		q: "",
		...K
	});
	return c(() => {
		if (t.length < lt) return;
		let e = !0, r = setTimeout(async () => {
			let r = await f("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: j(e)
			}));
			e && (n.value = {
				q: t,
				...r,
				isDone: !0
			});
		}, ct);
		return () => {
			e = !1, clearTimeout(r);
		};
	}, [t]), n.value.q === t ? n.value : K;
}
// src/contacts/dialogs/FindDialog.tsx
function ut({ title: t, hint: n, action: r, except: i, onSelect: a, onClose: o }) {
	let s = O(""), c = O(""), { busy: l, error: u, run: d } = g(), f = q(s.value), p = f.contacts.filter(({ contact_id: e }) => e !== i), m = p.find(({ contact_id: e }) => e === c.value);
	return k(N, {
		title: t,
		action: r,
		disabled: !m || l.value,
		error: u.value || f.error,
		onSubmit: () => m && void d(() => a(m)),
		onClose: o,
		children: [
			n && k("p", {
				class: "soft",
				children: n
			}),
			k(e, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			k("fieldset", {
				class: "options",
				hidden: p.length === 0,
				children: [k("legend", {
					class: "unseen",
					children: L("find.results")
				}), k("div", {
					class: "scrolls",
					children: p.map((e) => k(F, {
						name: "contact",
						value: e.contact_id,
						checked: e === m,
						detail: B(e),
						onSelect: () => c.value = e.contact_id,
						children: z(e)
					}, e.contact_id))
				})]
			}),
			k("p", {
				class: "soft",
				role: "status",
				children: f.isDone && !f.error && L(p.length ? "find.count" : "find.none", { count: p.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function dt({ contact: e, profile: t, other: n, onClose: r }) {
	let i = O(!1), a = O(new Map()), { busy: o, error: s, run: c } = g(), [l, u] = i.value ? [n, t] : [t, n], d = function(e, t) {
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
	})), f = async () => {
		let t = Object.fromEntries(d.map(({ key: e, kept: t }) => [e, t]));
		await c(() => e.merge(l.contact_id, u.contact_id, t)) && r();
	};
	return k(N, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: o.value,
		error: s.value,
		onSubmit: () => void f(),
		onClose: r,
		children: [
			k("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.survivor") }), [t, n].map((e) => k(F, {
					name: "survivor",
					value: e.contact_id,
					checked: e === l,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => i.value = e === n,
					children: z(e)
				}, e.contact_id))]
			}),
			d.map(({ key: e, values: t, kept: n }) => k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.value", { name: R(e) }) }), t.map((t) => k(F, {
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
var en = 25, tn = class {
	constructor(e, t = "") {
		h(this, "through", void 0), h(this, "profile", void 0), h(this, "history", void 0), h(this, "notes", void 0), h(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new D(() => f("GET /v1/contacts/{contact}", n)), this.history = new D(() => this.readHistory(e, "")), this.notes = new D(() => f("GET /v1/contacts/{contact}/notes", n));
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
			await r("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: E(),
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
		await n().catch((e) => e instanceof p && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await r("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: E(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await r("DELETE /v1/contacts/{contact}/notes/{note}", {
			path: {
				...t,
				note: e
			},
			query: n
		}), await this.notes.load();
	}
	async merge(e, t, n) {
		let i = {
			...this.target(),
			path: { contact: e }
		};
		await r("POST /v1/contacts/{contact}/merge", {
			...i,
			body: {
				id: E(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await r("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: E(),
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
			limit: en
		};
		return f("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", n = null) {
	let r = S(() => new tn(e, t), [e, t]);
	return c(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Y(e, t) {
	await r("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: E(),
			contact_id: t
		}
	});
}
// src/contacts/sections/Facts.tsx
function X({ label: e, children: t }) {
	return k("div", { children: [k("dt", { children: e }), k("dd", { children: t })] });
}
function Z({ name: e, value: t }) {
	return k("div", { children: [k("dt", { children: R(e) }), k("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? ne(t) : k(I, { text: t })
	})] });
}
function Q({ identifiers: e }) {
	return k(M, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => k(X, {
		label: R(e),
		children: k("span", {
			class: "row",
			children: [k("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), k(nn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function nn({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return k("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? k(v, {
			size: "small",
			class: "proved"
		}) : k(ie, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var rn = 4;
function an({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = O(!1), { busy: a, error: o, run: s } = g(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, u = rt(c, t);
	if (u.length === 0 && !l) return null;
	let d = i.value ? u : u.slice(0, rn);
	return k("section", {
		class: "contact-section contact-history",
		children: [
			k("h2", { children: [L("history.title"), k("span", {
				class: "small-text soft",
				children: l ? `${u.length}+` : u.length
			})] }),
			k("ul", {
				class: "past",
				children: d.map((e) => k("li", { children: [e.record && k(on, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && k(cn, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(d.length < u.length || l) && k(C, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					d.length === u.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			k(P, { text: o.value })
		]
	});
}
function on({ entry: e, record: t, selected: r, onOpen: i }) {
	let { session: o, service: s, disposition: c, last_agent: u, channel: d } = t, f = [
		n(s),
		c && a(c),
		u && l(u)
	].filter(Boolean).join(", ");
	return k("button", {
		type: "button",
		"aria-current": r === o ? "true" : void 0,
		title: f,
		onClick: () => i(t),
		children: [
			k(et, {
				channel: d,
				size: "small"
			}),
			k("span", {
				class: "cut",
				children: [
					H(e) && k("b", { children: [L("history.open"), " "] }),
					k(de, {
						channel: d,
						bare: !0
					}),
					" ",
					f
				]
			}),
			k($, { at: e.at })
		]
	});
}
var sn = new Map([["call", b], ["email", te]]);
function cn({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = O(!1), o = sn.get(t) ?? m;
	return k(M, { children: [k("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			k(o, { size: "small" }),
			k("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			k($, { at: e })
		]
	}), a.value && k("p", {
		class: "contact-item",
		dir: "auto",
		children: k(I, { text: [
			`${R(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var $ = ({ at: e }) => k("time", {
	dateTime: e,
	title: x(e),
	children: w(e)
});
// src/contacts/sections/Links.tsx
function ln({ session: e, revision: t }) {
	let { data: n } = ae(() => f("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? k("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => k("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [k(i, { size: "small" }), k("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && k("p", {
			class: "row small-text",
			children: [k(oe, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var un = 2;
function dn({ contact: e, readOnly: t }) {
	let n = O(!1), r = O(!1), { busy: i, error: a, run: o } = g(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, un);
	return k("section", {
		class: "contact-section contact-notes",
		children: [
			k("h2", { children: [L("notes.title"), !t && !n.value && k(C, {
				bare: !0,
				small: !0,
				icon: y,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && k(tr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			k(P, { text: a.value }),
			c.map((n) => k(er, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && k(C, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function er({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = O(!1), a = t.startsWith("agent:") ? l(t.slice(6)) : t.replace(/^key:/, "");
	return k("div", {
		class: "saved-note",
		children: [k(ue, {
			text: e,
			markdown: !0
		}), k("div", {
			class: "row",
			children: [k("span", {
				class: "small-text soft grow",
				children: [
					a,
					", ",
					w(n)
				]
			}), r && k(C, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: u,
					iconLabel: L("notes.delete")
				},
				onClick: i.value ? r : () => i.value = !0,
				onBlur: () => i.value = !1,
				children: i.value && L("notes.confirm")
			})]
		})]
	});
}
function tr({ busy: e, onSave: t, onCancel: n }) {
	let r = s(null);
	return c(() => r.current?.focus(), []), k("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [k("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": L("notes.text")
		}), k("div", {
			class: "row",
			children: [k(C, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), k(C, {
				bare: !0,
				small: !0,
				onClick: n,
				children: T("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function nr({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : k("section", {
		class: "contact-section",
		children: [k("h2", { children: e }), k("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => k("li", {
				class: "row",
				children: [k("div", {
					class: "grow",
					children: [k("p", {
						class: "cut",
						dir: "auto",
						children: z(e)
					}), k("p", {
						class: "cut small-text soft",
						children: B(e)
					})]
				}), r && k(C, {
					small: !0,
					disabled: i,
					"aria-label": `${n}: ${z(e)}`,
					onClick: () => r(e),
					children: n
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function rr({ contact: e, conversation: n, status: r, actions: i, readOnly: a = !1, selected: s, onOpen: c, children: l }) {
	let u = O(null), { busy: d, error: f, run: p } = g(), { value: m } = e.profile.data, { value: h } = e.profile.problem, _ = m?.identifiers ?? [], v = m ? nt(m, n?.attributes) : n?.attributes ?? {}, y = m?.attributes.name ?? n?.name ?? (m ? z(m) : ""), b = Object.entries(v).filter(([e, t]) => (e !== "name" || t !== y) && !V(e, t, _)), x = !m && h?.code === "not_allowed" && h.details.field === "through", S = m !== null && !a, w = (e) => () => u.value = e;
	return k(M, { children: [
		k("section", {
			class: "contact-section contact-profile",
			"data-contact": m?.contact_id,
			children: [
				k("div", {
					class: "row who",
					children: [
						k(o, {
							name: y,
							class: "big"
						}),
						k("div", {
							class: "grow",
							children: [k("h2", {
								dir: "auto",
								children: y
							}), r]
						}),
						S && k(ee, {
							label: L("menu"),
							icon: re,
							children: [
								k(C, {
									bare: !0,
									onClick: w("edit"),
									children: L("edit.title")
								}),
								k(C, {
									bare: !0,
									onClick: w("find"),
									children: L("merge.find")
								}),
								n && k(C, {
									bare: !0,
									onClick: w("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				k("div", {
					class: "contact-actions",
					children: i
				}),
				k("dl", {
					class: "facts",
					children: [
						k(Q, { identifiers: _ }),
						b.map(([e, t]) => k(Z, {
							name: e,
							value: t
						}, e)),
						l
					]
				}),
				k(le, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: m?.tags ?? [],
					available: t(n?.unit),
					onChange: S ? (t) => void p(() => e.changeTags(t)) : void 0
				}),
				n && k(ln, {
					session: n.session,
					revision: n.revision
				}),
				x && !a && k("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				k(P, { text: f.value || (h && !a && !x ? j(h) : "") })
			]
		}),
		k(nr, {
			title: L("duplicates.title"),
			contacts: m?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: S ? (e) => u.value = { merge: e } : null
		}),
		k(nr, {
			title: L("members.title"),
			contacts: m?.members ?? [],
			action: L("members.split"),
			disabled: d.value,
			onSelect: S ? (t) => void p(() => e.split(t.contact_id)) : null
		}),
		k(an, {
			contact: e,
			session: n?.session,
			selected: s,
			onOpen: c
		}),
		k(dn, {
			contact: e,
			readOnly: a
		}),
		k(ir, {
			contact: e,
			conversation: n,
			open: u.value,
			onChange: (e) => u.value = e
		})
	] });
}
function ir({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return k(ot, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return k(dt, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Y(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return k(ut, {
		title: L(s ? "link.title" : "merge.find"),
		hint: s ? L("link.hint") : "",
		action: L(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function ar({ summary: e, conversation: t, actions: n, onOpen: r, onClose: i }) {
	let { busy: a, error: o, run: s } = g(), c = async (t) => {
		await s(() => Y(t, e.contact_id)) && i();
	};
	return k(ce, {
		label: z(e),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [d.value ? k(or, {
			id: e.contact_id,
			actions: n,
			onOpen: r
		}) : k(sr, {
			summary: e,
			actions: n
		}), k("div", {
			class: "contact-section",
			children: [k(P, { text: o.value }), k("div", {
				class: "row actions",
				children: [k(C, {
					onClick: i,
					children: T("form.close")
				}), t && k(C, {
					disabled: a.value,
					onClick: () => void c(t.session),
					children: k("span", {
						class: "cut",
						children: L("link.named", { name: A(t.name) })
					})
				})]
			})]
		})]
	});
}
function or({ id: e, actions: t, onOpen: n }) {
	return k(rr, {
		contact: J(e),
		actions: t,
		onOpen: n
	});
}
function sr({ summary: e, actions: t }) {
	let n = z(e);
	return k("section", {
		class: "contact-section",
		children: [
			k("div", {
				class: "row who",
				children: [k(o, {
					name: n,
					class: "big"
				}), k("div", {
					class: "grow",
					children: [k("h2", {
						dir: "auto",
						children: n
					}), k("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(A).join(", ")
					})]
				})]
			}),
			k("div", {
				class: "contact-actions",
				children: t
			}),
			k("dl", {
				class: "facts",
				children: k(Q, { identifiers: e.identifiers })
			}),
			k("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { J as a, z as c, X as i, rr as n, q as o, Z as r, B as s, ar as t };
