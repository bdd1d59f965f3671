import { B as e, En as t, Et as n, G as r, Gn as i, H as a, Jn as o, K as s, Kt as c, Ln as l, N as u, Ot as d, P as f, Pt as p, Qt as m, Rn as h, Sn as g, Un as _, V as v, W as y, Wn as b, Wt as x, Xt as S, Zt as C, an as w, bn as T, bt as ee, fn as E, gn as D, gt as O, h as te, ir as k, jn as A, mn as ne, nt as j, or as M, q as re, qt as ie, rt as ae, sn as oe, sr as N, tr as se, tt as P, u as ce, wt as le, xt as ue, z as F, zn as I } from "./shared.js";
import { v as de, y as et } from "./channels.js";
// src/contacts/i18n.ts
var L = b({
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
}, { de: () => _(() => import("./contacts-de.js"), [], import.meta.url) }), tt = [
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
var z = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? L("unnamed"), B = ({ names: e, identifiers: t }) => t.slice(+!e.length, 3).map(({ value: e }) => i(e)).join(", "), nt = (e, t = {}) => ({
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
	let { current: i } = k(t), a = i.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), s = o(a), c = o(at(i)), { busy: l, error: u, run: d } = v(), f = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(i.attributes, c.value),
			add_identifiers: W(s.value, a),
			remove_identifiers: W(a, s.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await d(() => e.edit(t))) && n();
	};
	return S(r, {
		title: L("edit.title"),
		action: L("save"),
		disabled: l.value,
		error: u.value,
		onSubmit: () => void f(),
		onClose: n,
		children: [S(G, {
			kind: "attribute",
			rows: c.value,
			onChange: (e) => c.value = e
		}), S(G, {
			kind: "identifier",
			rows: s.value,
			onChange: (e) => s.value = e
		})]
	});
}
function G({ kind: e, rows: t, onChange: n }) {
	let r = k(null), i = (e, r) => n(t.map((t, n) => n === e ? {
		...t,
		...r
	} : t));
	return S("fieldset", {
		ref: r,
		class: "options",
		children: [
			S("legend", { children: L(`edit.${e}s`) }),
			t.map((r, a) => S("div", {
				class: "contact-row",
				children: [
					S(st, {
						kind: e,
						row: r,
						onChange: (e) => i(a, { key: e })
					}),
					S("input", {
						class: "field",
						dir: "auto",
						"aria-label": r.isStored ? R(r.key) : L(`edit.${e}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => i(a, { value: e.value })
					}),
					S(j, {
						bare: !0,
						small: !0,
						icon: O,
						iconLabel: L("edit.remove", { name: r.value || R(r.key) }),
						onClick: () => n(t.filter((e) => e !== r))
					})
				]
			}, a)),
			S(j, {
				bare: !0,
				small: !0,
				icon: p,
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
	if (t.isStored) return S("span", {
		class: "cut soft",
		children: R(t.key)
	});
	let r = {
		class: "field",
		"aria-label": L(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? S("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : S("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: U.map((e) => S("option", {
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
function q(t) {
	let n = t.trim(), r = o({
		q: "",
		...K
	});
	return M(() => {
		if (n.length < lt) return;
		let t = !0, i = setTimeout(async () => {
			let i = await E("GET /v1/contacts", { query: { q: n } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (t) => ({
				contacts: [],
				error: e(t)
			}));
			t && (r.value = {
				q: n,
				...i,
				isDone: !0
			});
		}, ct);
		return () => {
			t = !1, clearTimeout(i);
		};
	}, [n]), r.value.q === n ? r.value : K;
}
// src/contacts/dialogs/FindDialog.tsx
function ut({ title: e, hint: t, action: n, except: i, onSelect: a, onClose: c }) {
	let l = o(""), u = o(""), { busy: d, error: f, run: p } = v(), m = q(l.value), h = m.contacts.filter(({ contact_id: e }) => e !== i), g = h.find(({ contact_id: e }) => e === u.value);
	return S(r, {
		title: e,
		action: n,
		disabled: !g || d.value,
		error: f.value || m.error,
		onSubmit: () => g && void p(() => a(g)),
		onClose: c,
		children: [
			t && S("p", {
				class: "soft",
				children: t
			}),
			S(ae, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			}),
			S("fieldset", {
				class: "options",
				hidden: h.length === 0,
				children: [S("legend", {
					class: "unseen",
					children: L("find.results")
				}), S("div", {
					class: "scrolls",
					children: h.map((e) => S(s, {
						name: "contact",
						value: e.contact_id,
						checked: e === g,
						detail: B(e),
						onSelect: () => u.value = e.contact_id,
						children: z(e)
					}, e.contact_id))
				})]
			}),
			S("p", {
				class: "soft",
				role: "status",
				children: m.isDone && !m.error && L(h.length ? "find.count" : "find.none", { count: h.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function dt({ contact: e, profile: t, other: n, onClose: i }) {
	let a = o(!1), c = o(new Map()), { busy: l, error: u, run: d } = v(), [f, p] = a.value ? [n, t] : [t, n], m = function(e, t) {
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
		kept: c.value.get(e) ?? t[+!!a.value]
	})), h = async () => {
		let t = Object.fromEntries(m.map(({ key: e, kept: t }) => [e, t]));
		await d(() => e.merge(f.contact_id, p.contact_id, t)) && i();
	};
	return S(r, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: l.value,
		error: u.value,
		onSubmit: () => void h(),
		onClose: i,
		children: [
			S("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			S("fieldset", {
				class: "options",
				children: [S("legend", { children: L("merge.survivor") }), [t, n].map((e) => S(s, {
					name: "survivor",
					value: e.contact_id,
					checked: e === f,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => a.value = e === n,
					children: z(e)
				}, e.contact_id))]
			}),
			m.map(({ key: e, values: t, kept: n }) => S("fieldset", {
				class: "options",
				children: [S("legend", { children: L("merge.value", { name: R(e) }) }), t.map((t) => S(s, {
					name: `value.${e}`,
					value: t,
					checked: t === n,
					onSelect: () => c.value = new Map(c.value).set(e, t),
					children: t
				}, t))]
			}, e))
		]
	});
}
// src/contacts/model.ts
var en = 25, tn = class {
	constructor(e, t = "") {
		g(this, "through", void 0), g(this, "profile", void 0), g(this, "history", void 0), g(this, "notes", void 0), g(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new F(() => E("GET /v1/contacts/{contact}", n)), this.history = new F(() => this.readHistory(e, "")), this.notes = new F(() => E("GET /v1/contacts/{contact}/notes", n));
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
		let n = { "If-Match": `"${this.profile.data.peek()?.version ?? 0}"` };
		try {
			await D("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: n,
				body: {
					id: t(),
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
		await n().catch((e) => e instanceof T && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await D("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: t(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await D("DELETE /v1/contacts/{contact}/notes/{note}", {
			path: {
				...t,
				note: e
			},
			query: n
		}), await this.notes.load();
	}
	async merge(e, n, r) {
		let i = {
			...this.target(),
			path: { contact: e }
		};
		await D("POST /v1/contacts/{contact}/merge", {
			...i,
			body: {
				id: t(),
				from: n,
				values: r
			}
		}), await this.load();
	}
	async split(e) {
		await D("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: t(),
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
		return E("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", n = null) {
	let r = se(() => new tn(e, t), [e, t]);
	return M(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Y(e, n) {
	await D("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: t(),
			contact_id: n
		}
	});
}
// src/contacts/sections/Facts.tsx
function X({ label: e, children: t }) {
	return S("div", { children: [S("dt", { children: e }), S("dd", { children: t })] });
}
function Z({ name: e, value: t }) {
	return S("div", { children: [S("dt", { children: R(e) }), S("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? h(t) : S(u, { text: t })
	})] });
}
function Q({ identifiers: e }) {
	return S(N, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => S(X, {
		label: R(e),
		children: S("span", {
			class: "row",
			children: [S("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), S(nn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function nn({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return S("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? S(c, {
			size: "small",
			class: "proved"
		}) : S(x, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var rn = 4;
function an({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = o(!1), { busy: a, error: s, run: c } = v(), { entries: l = [], cursor: u = null } = e.history.data.value ?? {}, d = rt(l, t);
	if (d.length === 0 && !u) return null;
	let f = i.value ? d : d.slice(0, rn);
	return S("section", {
		class: "contact-section contact-history",
		children: [
			S("h2", { children: [L("history.title"), S("span", {
				class: "small-text soft",
				children: u ? `${d.length}+` : d.length
			})] }),
			S("ul", {
				class: "past",
				children: f.map((e) => S("li", { children: [e.record && S(on, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && S(cn, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(f.length < d.length || u) && S(j, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					f.length === d.length && c(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			S(y, { text: s.value })
		]
	});
}
function on({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: a, disposition: o, last_agent: s, channel: c } = t, l = [
		oe(a),
		o && w(o),
		s && C(s)
	].filter(Boolean).join(", ");
	return S("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: l,
		onClick: () => r(t),
		children: [
			S(et, {
				channel: c,
				size: "small"
			}),
			S("span", {
				class: "cut",
				children: [
					H(e) && S("b", { children: [L("history.open"), " "] }),
					S(de, {
						channel: c,
						bare: !0
					}),
					" ",
					l
				]
			}),
			S($, { at: e.at })
		]
	});
}
var sn = new Map([["call", n], ["email", d]]);
function cn({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = o(!1), s = sn.get(t) ?? le;
	return S(N, { children: [S("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			S(s, { size: "small" }),
			S("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			S($, { at: e })
		]
	}), a.value && S("p", {
		class: "contact-item",
		dir: "auto",
		children: S(u, { text: [
			`${R(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var $ = ({ at: e }) => S("time", {
	dateTime: e,
	title: l(e),
	children: I(e)
});
// src/contacts/sections/Links.tsx
function ln({ session: e, revision: t }) {
	let { data: n } = a(() => E("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? S("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => S("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [S(ue, { size: "small" }), S("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && S("p", {
			class: "row small-text",
			children: [S(ie, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var un = 2;
function dn({ contact: e, readOnly: t }) {
	let n = o(!1), r = o(!1), { busy: i, error: a, run: s } = v(), c = e.notes.data.value?.notes;
	if (!c || t && c.length === 0) return null;
	let l = r.value ? c : c.slice(0, un);
	return S("section", {
		class: "contact-section contact-notes",
		children: [
			S("h2", { children: [L("notes.title"), !t && !n.value && S(j, {
				bare: !0,
				small: !0,
				icon: p,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && S(tr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await s(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			S(y, { text: a.value }),
			l.map((n) => S(er, {
				note: n,
				onDelete: n.deletable && !t ? () => void s(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			l.length < c.length && S(j, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function er({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = o(!1), a = t.startsWith("agent:") ? C(t.slice(6)) : t.replace(/^key:/, "");
	return S("div", {
		class: "saved-note",
		children: [S(f, {
			text: e,
			markdown: !0
		}), S("div", {
			class: "row",
			children: [S("span", {
				class: "small-text soft grow",
				children: [
					a,
					", ",
					I(n)
				]
			}), r && S(j, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: O,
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
	let r = k(null);
	return M(() => r.current?.focus(), []), S("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [S("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": L("notes.text")
		}), S("div", {
			class: "row",
			children: [S(j, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), S(j, {
				bare: !0,
				small: !0,
				onClick: n,
				children: A("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function nr({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : S("section", {
		class: "contact-section",
		children: [S("h2", { children: e }), S("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => S("li", {
				class: "row",
				children: [S("div", {
					class: "grow",
					children: [S("p", {
						class: "cut",
						dir: "auto",
						children: z(e)
					}), S("p", {
						class: "cut small-text soft",
						children: B(e)
					})]
				}), r && S(j, {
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
function rr({ contact: t, conversation: n, status: r, actions: i, readOnly: a = !1, selected: s, onOpen: c, children: l }) {
	let u = o(null), { busy: d, error: f, run: p } = v(), { value: h } = t.profile.data, { value: g } = t.profile.problem, _ = h?.identifiers ?? [], b = h ? nt(h, n?.attributes) : n?.attributes ?? {}, x = h?.attributes.name ?? n?.name ?? (h ? z(h) : ""), C = Object.entries(b).filter(([e, t]) => (e !== "name" || t !== x) && !V(e, t, _)), w = !h && g?.code === "not_allowed" && g.details.field === "through", T = h !== null && !a, E = (e) => () => u.value = e;
	return S(N, { children: [
		S("section", {
			class: "contact-section contact-profile",
			"data-contact": h?.contact_id,
			children: [
				S("div", {
					class: "row who",
					children: [
						S(P, {
							name: x,
							class: "big"
						}),
						S("div", {
							class: "grow",
							children: [S("h2", {
								dir: "auto",
								children: x
							}), r]
						}),
						T && S(te, {
							label: L("menu"),
							icon: ee,
							children: [
								S(j, {
									bare: !0,
									onClick: E("edit"),
									children: L("edit.title")
								}),
								S(j, {
									bare: !0,
									onClick: E("find"),
									children: L("merge.find")
								}),
								n && S(j, {
									bare: !0,
									onClick: E("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				S("div", {
					class: "contact-actions",
					children: i
				}),
				S("dl", {
					class: "facts",
					children: [
						S(Q, { identifiers: _ }),
						C.map(([e, t]) => S(Z, {
							name: e,
							value: t
						}, e)),
						l
					]
				}),
				S(ce, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: h?.tags ?? [],
					available: m(n?.unit),
					onChange: T ? (e) => void p(() => t.changeTags(e)) : void 0
				}),
				n && S(ln, {
					session: n.session,
					revision: n.revision
				}),
				w && !a && S("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				S(y, { text: f.value || (g && !a && !w ? e(g) : "") })
			]
		}),
		S(nr, {
			title: L("duplicates.title"),
			contacts: h?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: T ? (e) => u.value = { merge: e } : null
		}),
		S(nr, {
			title: L("members.title"),
			contacts: h?.members ?? [],
			action: L("members.split"),
			disabled: d.value,
			onSelect: T ? (e) => void p(() => t.split(e.contact_id)) : null
		}),
		S(an, {
			contact: t,
			session: n?.session,
			selected: s,
			onOpen: c
		}),
		S(dn, {
			contact: t,
			readOnly: a
		}),
		S(ir, {
			contact: t,
			conversation: n,
			open: u.value,
			onChange: (e) => u.value = e
		})
	] });
}
function ir({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return S(ot, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return S(dt, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Y(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return S(ut, {
		title: L(s ? "link.title" : "merge.find"),
		hint: s ? L("link.hint") : "",
		action: L(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function ar({ summary: e, conversation: t, actions: n, onOpen: r, onClose: a }) {
	let { busy: o, error: s, run: c } = v(), l = async (t) => {
		await c(() => Y(t, e.contact_id)) && a();
	};
	return S(re, {
		label: z(e),
		class: "form-dialog contact-dialog",
		onClose: a,
		children: [ne.value ? S(or, {
			id: e.contact_id,
			actions: n,
			onOpen: r
		}) : S(sr, {
			summary: e,
			actions: n
		}), S("div", {
			class: "contact-section",
			children: [S(y, { text: s.value }), S("div", {
				class: "row actions",
				children: [S(j, {
					onClick: a,
					children: A("form.close")
				}), t && S(j, {
					disabled: o.value,
					onClick: () => void l(t.session),
					children: S("span", {
						class: "cut",
						children: L("link.named", { name: i(t.name) })
					})
				})]
			})]
		})]
	});
}
function or({ id: e, actions: t, onOpen: n }) {
	return S(rr, {
		contact: J(e),
		actions: t,
		onOpen: n
	});
}
function sr({ summary: e, actions: t }) {
	let n = z(e);
	return S("section", {
		class: "contact-section",
		children: [
			S("div", {
				class: "row who",
				children: [S(P, {
					name: n,
					class: "big"
				}), S("div", {
					class: "grow",
					children: [S("h2", {
						dir: "auto",
						children: n
					}), S("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(i).join(", ")
					})]
				})]
			}),
			S("div", {
				class: "contact-actions",
				children: t
			}),
			S("dl", {
				class: "facts",
				children: S(Q, { identifiers: e.identifiers })
			}),
			S("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { J as a, z as c, X as i, rr as n, q as o, Z as r, B as s, ar as t };
