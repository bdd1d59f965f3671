import { A as e, Bn as t, Dt as n, Et as r, Fn as i, Ht as a, It as o, J as s, Kt as c, Mn as l, O as u, Pt as d, Qt as f, Sn as p, St as m, Tn as h, Tt as g, U as _, Wt as v, Xt as y, Z as b, b as x, bn as S, et as C, f as ee, hn as w, k as T, lt as E, mn as D, nn as O, pn as te, q as ne, rt as re, sn as k, v as A, x as ie, xn as ae, xt as oe, y as j, yt as se, zn as M } from "./shared.js";
import { D as N, E as P, O as F, b as I, k as ce, n as le, x as ue } from "./talk.js";
import { v as de, y as et } from "./channels.js";
// src/contacts/i18n.ts
var L = ae({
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
}, { de: () => S(() => import("./contacts-de.js"), [], import.meta.url) }), tt = [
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
var z = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? L("unnamed"), B = ({ names: e, identifiers: t }) => t.slice(+!e.length, 3).map(({ value: e }) => p(e)).join(", "), nt = (e, t = {}) => ({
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
	let { current: r } = i(t), a = r.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), o = h(a), s = h(at(r)), { busy: c, error: l, run: u } = x(), d = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, s.value),
			add_identifiers: W(o.value, a),
			remove_identifiers: W(a, o.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && n();
	};
	return g(N, {
		title: L("edit.title"),
		action: L("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: n,
		children: [g(G, {
			kind: "attribute",
			rows: s.value,
			onChange: (e) => s.value = e
		}), g(G, {
			kind: "identifier",
			rows: o.value,
			onChange: (e) => o.value = e
		})]
	});
}
function G({ kind: e, rows: t, onChange: n }) {
	let r = i(null), a = (e, r) => n(t.map((t, n) => n === e ? {
		...t,
		...r
	} : t));
	return g("fieldset", {
		ref: r,
		class: "options",
		children: [
			g("legend", { children: L(`edit.${e}s`) }),
			t.map((r, i) => g("div", {
				class: "contact-row",
				children: [
					g(st, {
						kind: e,
						row: r,
						onChange: (e) => a(i, { key: e })
					}),
					g("input", {
						class: "field",
						dir: "auto",
						"aria-label": r.isStored ? R(r.key) : L(`edit.${e}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => a(i, { value: e.value })
					}),
					g(T, {
						bare: !0,
						small: !0,
						icon: _,
						iconLabel: L("edit.remove", { name: r.value || R(r.key) }),
						onClick: () => n(t.filter((e) => e !== r))
					})
				]
			}, i)),
			g(T, {
				bare: !0,
				small: !0,
				icon: E,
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
	if (t.isStored) return g("span", {
		class: "cut soft",
		children: R(t.key)
	});
	let r = {
		class: "field",
		"aria-label": L(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? g("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : g("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: U.map((e) => g("option", {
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
	let t = e.trim(), n = h({
		q: "",
		...K
	});
	return M(() => {
		if (t.length < lt) return;
		let e = !0, r = setTimeout(async () => {
			let r = await a("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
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
	let s = h(""), c = h(""), { busy: l, error: u, run: d } = x(), f = q(s.value), p = f.contacts.filter(({ contact_id: e }) => e !== i), m = p.find(({ contact_id: e }) => e === c.value);
	return g(N, {
		title: t,
		action: r,
		disabled: !m || l.value,
		error: u.value || f.error,
		onSubmit: () => m && void d(() => a(m)),
		onClose: o,
		children: [
			n && g("p", {
				class: "soft",
				children: n
			}),
			g(e, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => s.value = e.value
			}),
			g("fieldset", {
				class: "options",
				hidden: p.length === 0,
				children: [g("legend", {
					class: "unseen",
					children: L("find.results")
				}), g("div", {
					class: "scrolls",
					children: p.map((e) => g(F, {
						name: "contact",
						value: e.contact_id,
						checked: e === m,
						detail: B(e),
						onSelect: () => c.value = e.contact_id,
						children: z(e)
					}, e.contact_id))
				})]
			}),
			g("p", {
				class: "soft",
				role: "status",
				children: f.isDone && !f.error && L(p.length ? "find.count" : "find.none", { count: p.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function dt({ contact: e, profile: t, other: n, onClose: r }) {
	let i = h(!1), a = h(new Map()), { busy: o, error: s, run: c } = x(), [l, u] = i.value ? [n, t] : [t, n], d = function(e, t) {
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
	return g(N, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: o.value,
		error: s.value,
		onSubmit: () => void f(),
		onClose: r,
		children: [
			g("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			g("fieldset", {
				class: "options",
				children: [g("legend", { children: L("merge.survivor") }), [t, n].map((e) => g(F, {
					name: "survivor",
					value: e.contact_id,
					checked: e === l,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => i.value = e === n,
					children: z(e)
				}, e.contact_id))]
			}),
			d.map(({ key: e, values: t, kept: n }) => g("fieldset", {
				class: "options",
				children: [g("legend", { children: L("merge.value", { name: R(e) }) }), t.map((t) => g(F, {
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
		f(this, "through", void 0), f(this, "profile", void 0), f(this, "history", void 0), f(this, "notes", void 0), f(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new A(() => a("GET /v1/contacts/{contact}", n)), this.history = new A(() => this.readHistory(e, "")), this.notes = new A(() => a("GET /v1/contacts/{contact}/notes", n));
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
			await c("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: O(),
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
		await n().catch((e) => e instanceof y && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await c("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: O(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await c("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await c("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: O(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await c("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: O(),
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
		return a("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", n = null) {
	let r = l(() => new tn(e, t), [e, t]);
	return M(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Y(e, t) {
	await c("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: O(),
			contact_id: t
		}
	});
}
// src/contacts/sections/Facts.tsx
function X({ label: e, children: t }) {
	return g("div", { children: [g("dt", { children: e }), g("dd", { children: t })] });
}
function Z({ name: e, value: t }) {
	return g("div", { children: [g("dt", { children: R(e) }), g("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? D(t) : g(I, { text: t })
	})] });
}
function Q({ identifiers: e }) {
	return g(t, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => g(X, {
		label: R(e),
		children: g("span", {
			class: "row",
			children: [g("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), g(nn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function nn({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return g("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? g(oe, {
			size: "small",
			class: "proved"
		}) : g(se, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var rn = 4;
function an({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = h(!1), { busy: a, error: o, run: s } = x(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, u = rt(c, t);
	if (u.length === 0 && !l) return null;
	let d = i.value ? u : u.slice(0, rn);
	return g("section", {
		class: "contact-section contact-history",
		children: [
			g("h2", { children: [L("history.title"), g("span", {
				class: "small-text soft",
				children: l ? `${u.length}+` : u.length
			})] }),
			g("ul", {
				class: "past",
				children: d.map((e) => g("li", { children: [e.record && g(on, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && g(cn, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(d.length < u.length || l) && g(T, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					d.length === u.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			g(P, { text: o.value })
		]
	});
}
function on({ entry: e, record: t, selected: n, onOpen: i }) {
	let { session: a, service: s, disposition: c, last_agent: l, channel: u } = t, f = [
		o(s),
		c && d(c),
		l && r(l)
	].filter(Boolean).join(", ");
	return g("button", {
		type: "button",
		"aria-current": n === a ? "true" : void 0,
		title: f,
		onClick: () => i(t),
		children: [
			g(et, {
				channel: u,
				size: "small"
			}),
			g("span", {
				class: "cut",
				children: [
					H(e) && g("b", { children: [L("history.open"), " "] }),
					g(de, {
						channel: u,
						bare: !0
					}),
					" ",
					f
				]
			}),
			g($, { at: e.at })
		]
	});
}
var sn = new Map([["call", C], ["email", re]]);
function cn({ at: e, item: { kind: n, title: r, text: i, url: a } }) {
	let o = h(!1), s = sn.get(n) ?? b;
	return g(t, { children: [g("button", {
		type: "button",
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value,
		children: [
			g(s, { size: "small" }),
			g("span", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			g($, { at: e })
		]
	}), o.value && g("p", {
		class: "contact-item",
		dir: "auto",
		children: g(I, { text: [
			`${R(n)}: ${r}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var $ = ({ at: e }) => g("time", {
	dateTime: e,
	title: te(e),
	children: w(e)
});
// src/contacts/sections/Links.tsx
function ln({ session: e, revision: t }) {
	let { data: n } = ie(() => a("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? g("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => g("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [g(s, { size: "small" }), g("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && g("p", {
			class: "row small-text",
			children: [g(m, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var un = 2;
function dn({ contact: e, readOnly: t }) {
	let n = h(!1), r = h(!1), { busy: i, error: a, run: o } = x(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, un);
	return g("section", {
		class: "contact-section contact-notes",
		children: [
			g("h2", { children: [L("notes.title"), !t && !n.value && g(T, {
				bare: !0,
				small: !0,
				icon: E,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && g(tr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			g(P, { text: a.value }),
			c.map((n) => g(er, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && g(T, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function er({ note: { text: e, author: t, at: n }, onDelete: i }) {
	let a = h(!1), o = t.startsWith("agent:") ? r(t.slice(6)) : t.replace(/^key:/, "");
	return g("div", {
		class: "saved-note",
		children: [g(ue, {
			text: e,
			markdown: !0
		}), g("div", {
			class: "row",
			children: [g("span", {
				class: "small-text soft grow",
				children: [
					o,
					", ",
					w(n)
				]
			}), i && g(T, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: _,
					iconLabel: L("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && L("notes.confirm")
			})]
		})]
	});
}
function tr({ busy: e, onSave: t, onCancel: n }) {
	let r = i(null);
	return M(() => r.current?.focus(), []), g("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [g("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": L("notes.text")
		}), g("div", {
			class: "row",
			children: [g(T, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), g(T, {
				bare: !0,
				small: !0,
				onClick: n,
				children: k("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function nr({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : g("section", {
		class: "contact-section",
		children: [g("h2", { children: e }), g("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => g("li", {
				class: "row",
				children: [g("div", {
					class: "grow",
					children: [g("p", {
						class: "cut",
						dir: "auto",
						children: z(e)
					}), g("p", {
						class: "cut small-text soft",
						children: B(e)
					})]
				}), r && g(T, {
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
function rr({ contact: e, conversation: r, status: i, actions: a, readOnly: o = !1, selected: s, onOpen: c, children: l }) {
	let d = h(null), { busy: f, error: p, run: m } = x(), { value: _ } = e.profile.data, { value: v } = e.profile.problem, y = _?.identifiers ?? [], b = _ ? nt(_, r?.attributes) : r?.attributes ?? {}, S = _?.attributes.name ?? r?.name ?? (_ ? z(_) : ""), C = Object.entries(b).filter(([e, t]) => (e !== "name" || t !== S) && !V(e, t, y)), w = !_ && v?.code === "not_allowed" && v.details.field === "through", E = _ !== null && !o, D = (e) => () => d.value = e;
	return g(t, { children: [
		g("section", {
			class: "contact-section contact-profile",
			"data-contact": _?.contact_id,
			children: [
				g("div", {
					class: "row who",
					children: [
						g(u, {
							name: S,
							class: "big"
						}),
						g("div", {
							class: "grow",
							children: [g("h2", {
								dir: "auto",
								children: S
							}), i]
						}),
						E && g(ee, {
							label: L("menu"),
							icon: ne,
							children: [
								g(T, {
									bare: !0,
									onClick: D("edit"),
									children: L("edit.title")
								}),
								g(T, {
									bare: !0,
									onClick: D("find"),
									children: L("merge.find")
								}),
								r && g(T, {
									bare: !0,
									onClick: D("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				g("div", {
					class: "contact-actions",
					children: a
				}),
				g("dl", {
					class: "facts",
					children: [
						g(Q, { identifiers: y }),
						C.map(([e, t]) => g(Z, {
							name: e,
							value: t
						}, e)),
						l
					]
				}),
				g(le, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: _?.tags ?? [],
					available: n(r?.unit),
					onChange: E ? (t) => void m(() => e.changeTags(t)) : void 0
				}),
				r && g(ln, {
					session: r.session,
					revision: r.revision
				}),
				w && !o && g("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				g(P, { text: p.value || (v && !o && !w ? j(v) : "") })
			]
		}),
		g(nr, {
			title: L("duplicates.title"),
			contacts: _?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: E ? (e) => d.value = { merge: e } : null
		}),
		g(nr, {
			title: L("members.title"),
			contacts: _?.members ?? [],
			action: L("members.split"),
			disabled: f.value,
			onSelect: E ? (t) => void m(() => e.split(t.contact_id)) : null
		}),
		g(an, {
			contact: e,
			session: r?.session,
			selected: s,
			onOpen: c
		}),
		g(dn, {
			contact: e,
			readOnly: o
		}),
		g(ir, {
			contact: e,
			conversation: r,
			open: d.value,
			onChange: (e) => d.value = e
		})
	] });
}
function ir({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return g(ot, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return g(dt, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Y(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return g(ut, {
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
	let { busy: a, error: o, run: s } = x(), c = async (t) => {
		await s(() => Y(t, e.contact_id)) && i();
	};
	return g(ce, {
		label: z(e),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [v.value ? g(or, {
			id: e.contact_id,
			actions: n,
			onOpen: r
		}) : g(sr, {
			summary: e,
			actions: n
		}), g("div", {
			class: "contact-section",
			children: [g(P, { text: o.value }), g("div", {
				class: "row actions",
				children: [g(T, {
					onClick: i,
					children: k("form.close")
				}), t && g(T, {
					disabled: a.value,
					onClick: () => void c(t.session),
					children: g("span", {
						class: "cut",
						children: L("link.named", { name: p(t.name) })
					})
				})]
			})]
		})]
	});
}
function or({ id: e, actions: t, onOpen: n }) {
	return g(rr, {
		contact: J(e),
		actions: t,
		onOpen: n
	});
}
function sr({ summary: e, actions: t }) {
	let n = z(e);
	return g("section", {
		class: "contact-section",
		children: [
			g("div", {
				class: "row who",
				children: [g(u, {
					name: n,
					class: "big"
				}), g("div", {
					class: "grow",
					children: [g("h2", {
						dir: "auto",
						children: n
					}), g("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(p).join(", ")
					})]
				})]
			}),
			g("div", {
				class: "contact-actions",
				children: t
			}),
			g("dl", {
				class: "facts",
				children: g(Q, { identifiers: e.identifiers })
			}),
			g("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { J as a, z as c, X as i, R as l, rr as n, q as o, Z as r, B as s, ar as t };
