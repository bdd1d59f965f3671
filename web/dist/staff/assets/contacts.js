import { $ as e, $n as t, At as n, B as r, C as i, D as a, Dn as o, E as s, En as c, In as l, It as u, Kn as d, Lt as f, Mt as p, Nt as m, O as h, On as g, R as _, Rt as ee, S as v, T as y, Ut as b, Yn as x, Yt as S, an as C, b as w, bn as T, bt as E, er as D, g as O, hn as k, it as te, ln as ne, mt as re, nn as ie, qt as ae, rn as oe, rt as se, st as ce, tn as A, u as le, ut as ue, x as j, z as M, zn as N } from "./shared.js";
import { b as P, n as de, x as et } from "./talk.js";
import { i as F, n as I, r as L, t as R } from "./labels.js";
import { C as tt, S as nt } from "./channels.js";
// src/contacts/profile.ts
var rt = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function z(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var B = ({ record: e }) => e !== void 0 && e.ended === null;
function it(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(B), ...n.filter((e) => !B(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var V = [
	"email",
	"phone",
	"customer"
], at = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), H = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(at);
function ot({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !z(e, t, n))), i = new Map(Object.entries(e));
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
function st({ contact: e, profile: t, onClose: n }) {
	let { current: r } = x(t), i = r.identifiers.filter(({ kind: e }) => V.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = N(i), o = N(ot(r)), { busy: c, error: l, run: d } = v(), f = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, o.value),
			add_identifiers: H(a.value, i),
			remove_identifiers: H(i, a.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await d(() => e.edit(t))) && n();
	};
	return u(s, {
		title: F("edit.title"),
		action: F("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void f(),
		onClose: n,
		children: [u(U, {
			kind: "attribute",
			rows: o.value,
			onChange: (e) => o.value = e
		}), u(U, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function U({ kind: t, rows: n, onChange: r }) {
	let i = x(null), a = (e, t) => r(n.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return u("fieldset", {
		ref: i,
		class: "options",
		children: [
			u("legend", { children: F(`edit.${t}s`) }),
			n.map((i, o) => u("div", {
				class: "contact-row",
				children: [
					u(ct, {
						kind: t,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					u("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? L(i.key) : F(`edit.${t}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					u(M, {
						bare: !0,
						small: !0,
						icon: e,
						iconLabel: F("edit.remove", { name: i.value || L(i.key) }),
						onClick: () => r(n.filter((e) => e !== i))
					})
				]
			}, o)),
			u(M, {
				bare: !0,
				small: !0,
				icon: E,
				onClick: () => {
					r([...n, {
						key: t === "identifier" ? V[0] : "",
						value: ""
					}]), setTimeout(() => i.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: F(`edit.${t}Add`)
			})
		]
	});
}
function ct({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return u("span", {
		class: "cut soft",
		children: L(t.key)
	});
	let r = {
		class: "field",
		"aria-label": F(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? u("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : u("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: V.map((e) => u("option", {
			value: e,
			children: L(e)
		}, e))
	});
}
// src/contacts/search.ts
var lt = 250, ut = 2, W = {
	contacts: [],
	error: "",
	isDone: !1
};
function G(e) {
	let n = e.trim(), r = N({
		q: "",
		...W
	});
	return t(() => {
		if (n.length < ut) return;
		let e = !0, t = setTimeout(async () => {
			let t = await A("GET /v1/contacts", { query: { q: n } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: j(e)
			}));
			e && (r.value = {
				q: n,
				...t,
				isDone: !0
			});
		}, lt);
		return () => {
			e = !1, clearTimeout(t);
		};
	}, [n]), r.value.q === n ? r.value : W;
}
// src/contacts/dialogs/FindDialog.tsx
function dt({ title: e, hint: t, action: n, except: i, onSelect: o, onClose: c }) {
	let l = N(""), d = N(""), { busy: f, error: p, run: m } = v(), h = G(l.value), g = h.contacts.filter(({ contact_id: e }) => e !== i), _ = g.find(({ contact_id: e }) => e === d.value);
	return u(s, {
		title: e,
		action: n,
		disabled: !_ || f.value,
		error: p.value || h.error,
		onSubmit: () => _ && void m(() => o(_)),
		onClose: c,
		children: [
			t && u("p", {
				class: "soft",
				children: t
			}),
			u(r, {
				label: F("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			}),
			u("fieldset", {
				class: "options",
				hidden: g.length === 0,
				children: [u("legend", {
					class: "unseen",
					children: F("find.results")
				}), u("div", {
					class: "scrolls",
					children: g.map((e) => u(a, {
						name: "contact",
						value: e.contact_id,
						checked: e === _,
						detail: R(e),
						onSelect: () => d.value = e.contact_id,
						children: I(e)
					}, e.contact_id))
				})]
			}),
			u("p", {
				class: "soft",
				role: "status",
				children: h.isDone && !h.error && F(g.length ? "find.count" : "find.none", { count: g.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function en({ contact: e, profile: t, other: n, onClose: r }) {
	let i = N(!1), o = N(new Map()), { busy: c, error: l, run: d } = v(), [f, p] = i.value ? [n, t] : [t, n], m = function(e, t) {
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
		kept: o.value.get(e) ?? t[+!!i.value]
	})), h = async () => {
		let t = Object.fromEntries(m.map(({ key: e, kept: t }) => [e, t]));
		await d(() => e.merge(f.contact_id, p.contact_id, t)) && r();
	};
	return u(s, {
		title: F("merge.title"),
		action: F("merge.go"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void h(),
		onClose: r,
		children: [
			u("p", {
				class: "soft",
				children: F("merge.hint")
			}),
			u("fieldset", {
				class: "options",
				children: [u("legend", { children: F("merge.survivor") }), [t, n].map((e) => u(a, {
					name: "survivor",
					value: e.contact_id,
					checked: e === f,
					detail: R(e),
					status: e === t && F("merge.current"),
					onSelect: () => i.value = e === n,
					children: I(e)
				}, e.contact_id))]
			}),
			m.map(({ key: e, values: t, kept: n }) => u("fieldset", {
				class: "options",
				children: [u("legend", { children: F("merge.value", { name: L(e) }) }), t.map((t) => u(a, {
					name: `value.${e}`,
					value: t,
					checked: t === n,
					onSelect: () => o.value = new Map(o.value).set(e, t),
					children: t
				}, t))]
			}, e))
		]
	});
}
// src/contacts/model.ts
var tn = 25, nn = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new w(() => A("GET /v1/contacts/{contact}", n)), this.history = new w(() => this.readHistory(e, "")), this.notes = new w(() => A("GET /v1/contacts/{contact}/notes", n));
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
		await n().catch((e) => e instanceof ne && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await C("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: k(),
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
				id: k(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await C("POST /v1/contacts/{contact}/split", {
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
			limit: tn
		};
		return A("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function K(e, n = "", r = null) {
	let i = d(() => new nn(e, n), [e, n]);
	return t(() => (i.load(), () => i.cancel()), [i, r]), i;
}
async function q(e, t) {
	await C("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: k(),
			contact_id: t
		}
	});
}
// src/contacts/PrivacyMenu.tsx
var rn = [
	"holds",
	"export",
	"erasure"
];
function J({ of: e }) {
	if (!ie.value || !b()) return null;
	let { href: t, target: n } = le("", "admin");
	return u(O, {
		label: F("privacy.menu"),
		icon: p,
		worded: !0,
		children: rn.map((r) => u(M, {
			bare: !0,
			onClick: () => open(`${t}?${new URLSearchParams({
				page: "privacy",
				tab: r,
				...e
			})}`, n),
			children: F(`privacy.${r}`)
		}, r))
	});
}
// src/contacts/sections/Facts.tsx
function Y({ label: e, children: t }) {
	return u("div", { children: [u("dt", { children: e }), u("dd", { children: t })] });
}
function X({ name: e, value: t }) {
	return e === "system.deferred" ? null : u("div", { children: [u("dt", { children: L(e) }), u("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? o(t) : u(P, { text: t })
	})] });
}
function Z({ identifiers: e }) {
	return u(D, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => u(Y, {
		label: L(e),
		children: u("span", {
			class: "row",
			children: [u("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), u(an, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function an({ verified: e }) {
	let t = F(e ? "verified" : "unverified");
	return u("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? u(p, {
			size: "small",
			class: "proved"
		}) : u(n, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var on = 4;
function sn({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = N(!1), { busy: a, error: o, run: s } = v(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, d = it(c, t);
	if (d.length === 0 && !l) return null;
	let f = i.value ? d : d.slice(0, on);
	return u("section", {
		class: "contact-section contact-history",
		children: [
			u("h2", { children: [F("history.title"), u("span", {
				class: "small-text soft",
				children: l ? `${d.length}+` : d.length
			})] }),
			u("ul", {
				class: "past",
				children: f.map((e) => u("li", { children: [e.record && u(cn, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && u(un, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(f.length < d.length || l) && u(M, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					f.length === d.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: F("showMore")
			}),
			u(y, { text: o.value })
		]
	});
}
function cn({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: a, disposition: o, last_agent: s, channel: c } = t, l = [
		S(a),
		o && ae(o),
		s && f(s)
	].filter(Boolean).join(", ");
	return u("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: l,
		onClick: () => r(t),
		children: [
			u(tt, {
				channel: c,
				size: "small"
			}),
			u("span", {
				class: "cut",
				children: [
					B(e) && u("b", { children: [F("history.open"), " "] }),
					u(nt, {
						channel: c,
						bare: !0
					}),
					" ",
					l
				]
			}),
			u(Q, { at: e.at })
		]
	});
}
var ln = new Map([["call", ue], ["email", re]]);
function un({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = N(!1), o = ln.get(t) ?? ce;
	return u(D, { children: [u("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			u(o, { size: "small" }),
			u("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			u(Q, { at: e })
		]
	}), a.value && u("p", {
		class: "contact-item",
		dir: "auto",
		children: u(P, { text: [
			`${L(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var Q = ({ at: e }) => u("time", {
	dateTime: e,
	title: c(e),
	children: g(e)
});
// src/contacts/sections/Links.tsx
function dn({ session: e, revision: t }) {
	let { data: n } = i(() => A("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? u("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => u("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [u(te, { size: "small" }), u("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && u("p", {
			class: "row small-text",
			children: [u(m, { size: "small" }), F("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var er = 2;
function tr({ contact: e, readOnly: t }) {
	let n = N(!1), r = N(!1), { busy: i, error: a, run: o } = v(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, er);
	return u("section", {
		class: "contact-section contact-notes",
		children: [
			u("h2", { children: [F("notes.title"), !t && !n.value && u(M, {
				bare: !0,
				small: !0,
				icon: E,
				"aria-label": F("notes.addLong"),
				onClick: () => n.value = !0,
				children: F("notes.add")
			})] }),
			n.value && u(rr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			u(y, { text: a.value }),
			c.map((n) => u(nr, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && u(M, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: F("showMore")
			})
		]
	});
}
function nr({ note: { text: t, author: n, at: r }, onDelete: i }) {
	let a = N(!1), o = n.startsWith("agent:") ? f(n.slice(6)) : n.replace(/^key:/, "");
	return u("div", {
		class: "saved-note",
		children: [u(et, {
			text: t,
			markdown: !0
		}), u("div", {
			class: "row",
			children: [u("span", {
				class: "small-text soft grow",
				children: [
					o,
					", ",
					g(r)
				]
			}), i && u(M, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: e,
					iconLabel: F("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && F("notes.confirm")
			})]
		})]
	});
}
function rr({ busy: e, onSave: n, onCancel: r }) {
	let i = x(null);
	return t(() => i.current?.focus(), []), u("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), n(i.current?.value.trim() ?? "");
		},
		children: [u("textarea", {
			ref: i,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": F("notes.text")
		}), u("div", {
			class: "row",
			children: [u(M, {
				type: "submit",
				small: !0,
				disabled: e,
				children: F("save")
			}), u(M, {
				bare: !0,
				small: !0,
				onClick: r,
				children: T("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ir({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : u("section", {
		class: "contact-section",
		children: [u("h2", { children: e }), u("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => u("li", {
				class: "row",
				children: [u("div", {
					class: "grow",
					children: [u("p", {
						class: "cut",
						dir: "auto",
						children: I(e)
					}), u("p", {
						class: "cut small-text soft",
						children: R(e)
					})]
				}), r && u(M, {
					small: !0,
					disabled: i,
					"aria-label": `${n}: ${I(e)}`,
					onClick: () => r(e),
					children: n
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function $({ contact: e, conversation: t, status: n, actions: r, readOnly: i = !1, selected: a, onOpen: o, children: s }) {
	let c = N(null), { busy: l, error: d, run: f } = v(), { value: p } = e.profile.data, { value: m } = e.profile.problem, h = p?.identifiers ?? [], g = p ? rt(p, t?.attributes) : t?.attributes ?? {}, b = p?.attributes.name ?? t?.name ?? (p ? I(p) : ""), x = Object.entries(g).filter(([e, t]) => (e !== "name" || t !== b) && !z(e, t, h)), S = !p && m?.code === "not_allowed" && m.details.field === "through", C = p !== null && !i, w = (e) => () => c.value = e;
	return u(D, { children: [
		u("section", {
			class: "contact-section contact-profile",
			"data-contact": p?.contact_id,
			children: [
				u("div", {
					class: "row who",
					children: [
						u(_, {
							name: b,
							class: "big"
						}),
						u("div", {
							class: "grow",
							children: [u("h2", {
								dir: "auto",
								children: b
							}), n]
						}),
						C && u(O, {
							label: F("menu"),
							icon: se,
							children: [
								u(M, {
									bare: !0,
									onClick: w("edit"),
									children: F("edit.title")
								}),
								u(M, {
									bare: !0,
									onClick: w("find"),
									children: F("merge.find")
								}),
								t && u(M, {
									bare: !0,
									onClick: w("link"),
									children: F("link.title")
								})
							]
						})
					]
				}),
				u("div", {
					class: "contact-actions",
					children: [r, p && u(J, { of: { contact: p.contact_id } })]
				}),
				u("dl", {
					class: "facts",
					children: [
						u(Z, { identifiers: h }),
						x.map(([e, t]) => u(X, {
							name: e,
							value: t
						}, e)),
						s
					]
				}),
				u(de, {
					label: F("tags.title"),
					addLabel: F("tags.add"),
					tags: p?.tags ?? [],
					available: ee(t?.unit),
					onChange: C ? (t) => void f(() => e.changeTags(t)) : void 0
				}),
				t && u(dn, {
					session: t.session,
					revision: t.revision
				}),
				S && !i && u("p", {
					class: "small-text soft",
					children: F("notRouted")
				}),
				u(y, { text: d.value || (m && !i && !S ? j(m) : "") })
			]
		}),
		u(ir, {
			title: F("duplicates.title"),
			contacts: p?.duplicates ?? [],
			action: F("merge.go"),
			onSelect: C ? (e) => c.value = { merge: e } : null
		}),
		u(ir, {
			title: F("members.title"),
			contacts: p?.members ?? [],
			action: F("members.split"),
			disabled: l.value,
			onSelect: C ? (t) => void f(() => e.split(t.contact_id)) : null
		}),
		u(sn, {
			contact: e,
			session: t?.session,
			selected: a,
			onOpen: o
		}),
		u(tr, {
			contact: e,
			readOnly: i
		}),
		u(ar, {
			contact: e,
			conversation: t,
			open: c.value,
			onChange: (e) => c.value = e
		})
	] });
}
function ar({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return u(st, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return u(en, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await q(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return u(dt, {
		title: F(s ? "link.title" : "merge.find"),
		hint: s ? F("link.hint") : "",
		action: F(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function or({ summary: e, conversation: t, actions: n, onOpen: r, onClose: i }) {
	let { busy: a, error: o, run: s } = v(), c = async (t) => {
		await s(() => q(t, e.contact_id)) && i();
	};
	return u(h, {
		label: I(e),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [oe.value ? u(sr, {
			id: e.contact_id,
			actions: n,
			onOpen: r
		}) : u(cr, {
			summary: e,
			actions: n
		}), u("div", {
			class: "contact-section",
			children: [u(y, { text: o.value }), u("div", {
				class: "row actions",
				children: [u(M, {
					onClick: i,
					children: T("form.close")
				}), t && u(M, {
					disabled: a.value,
					onClick: () => void c(t.session),
					children: u("span", {
						class: "cut",
						children: F("link.named", { name: l(t.name) })
					})
				})]
			})]
		})]
	});
}
function sr({ id: e, actions: t, onOpen: n }) {
	return u($, {
		contact: K(e),
		actions: t,
		onOpen: n
	});
}
function cr({ summary: e, actions: t }) {
	let n = I(e);
	return u("section", {
		class: "contact-section",
		children: [
			u("div", {
				class: "row who",
				children: [u(_, {
					name: n,
					class: "big"
				}), u("div", {
					class: "grow",
					children: [u("h2", {
						dir: "auto",
						children: n
					}), u("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(l).join(", ")
					})]
				})]
			}),
			u("div", {
				class: "contact-actions",
				children: t
			}),
			u("dl", {
				class: "facts",
				children: u(Z, { identifiers: e.identifiers })
			}),
			u("p", {
				class: "small-text soft",
				children: F("summaryOnly")
			})
		]
	});
}
export { J as a, Y as i, $ as n, K as o, X as r, G as s, or as t };
