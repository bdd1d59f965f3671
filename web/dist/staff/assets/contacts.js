import { $ as e, An as t, Bn as n, Bt as r, D as i, Dt as a, E as o, F as s, Ht as c, J as l, Jn as u, Jt as d, Lt as f, Mt as p, N as m, Nn as h, Nt as g, Ot as _, P as v, Q as ee, Qt as y, S as b, Sn as x, T as S, Tt as C, Un as w, Xt as T, Yt as te, an as E, at as ne, b as D, bn as re, f as ie, ht as O, jt as k, ln as A, lt as ae, mn as j, nn as oe, nt as se, qn as M, u as ce, w as N, x as P, xn as le, y as F } from "./shared.js";
import { b as I, n as ue, x as de } from "./talk.js";
import { i as L, n as R, r as z, t as B } from "./labels.js";
import { b as et, y as tt } from "./channels.js";
// src/contacts/profile.ts
var nt = (e, t = {}) => ({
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
	let { current: r } = w(t), i = r.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = h(i), o = h(at(r)), { busy: s, error: c, run: l } = P(), u = async () => {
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
	return k(S, {
		title: L("edit.title"),
		action: L("save"),
		disabled: s.value,
		error: c.value,
		onSubmit: () => void u(),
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
	let r = w(null), i = (e, r) => n(t.map((t, n) => n === e ? {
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
						"aria-label": r.isStored ? z(r.key) : L(`edit.${e}Value`),
						value: r.value,
						placeholder: r.inherited,
						onInput: ({ currentTarget: e }) => i(a, { value: e.value })
					}),
					k(v, {
						bare: !0,
						small: !0,
						icon: l,
						iconLabel: L("edit.remove", { name: r.value || z(r.key) }),
						onClick: () => n(t.filter((e) => e !== r))
					})
				]
			}, a)),
			k(v, {
				bare: !0,
				small: !0,
				icon: O,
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
		children: z(t.key)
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
			children: z(e)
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
			let r = await d("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: D(e)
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
function ut({ title: e, hint: t, action: n, except: r, onSelect: i, onClose: a }) {
	let c = h(""), l = h(""), { busy: u, error: d, run: f } = P(), p = q(c.value), m = p.contacts.filter(({ contact_id: e }) => e !== r), g = m.find(({ contact_id: e }) => e === l.value);
	return k(S, {
		title: e,
		action: n,
		disabled: !g || u.value,
		error: d.value || p.error,
		onSubmit: () => g && void f(() => i(g)),
		onClose: a,
		children: [
			t && k("p", {
				class: "soft",
				children: t
			}),
			k(s, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => c.value = e.value
			}),
			k("fieldset", {
				class: "options",
				hidden: m.length === 0,
				children: [k("legend", {
					class: "unseen",
					children: L("find.results")
				}), k("div", {
					class: "scrolls",
					children: m.map((e) => k(o, {
						name: "contact",
						value: e.contact_id,
						checked: e === g,
						detail: B(e),
						onSelect: () => l.value = e.contact_id,
						children: R(e)
					}, e.contact_id))
				})]
			}),
			k("p", {
				class: "soft",
				role: "status",
				children: p.isDone && !p.error && L(m.length ? "find.count" : "find.none", { count: m.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function dt({ contact: e, profile: t, other: n, onClose: r }) {
	let i = h(!1), a = h(new Map()), { busy: s, error: c, run: l } = P(), [u, d] = i.value ? [n, t] : [t, n], f = function(e, t) {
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
		await l(() => e.merge(u.contact_id, d.contact_id, t)) && r();
	};
	return k(S, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: s.value,
		error: c.value,
		onSubmit: () => void p(),
		onClose: r,
		children: [
			k("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.survivor") }), [t, n].map((e) => k(o, {
					name: "survivor",
					value: e.contact_id,
					checked: e === u,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => i.value = e === n,
					children: R(e)
				}, e.contact_id))]
			}),
			f.map(({ key: e, values: t, kept: n }) => k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.value", { name: z(e) }) }), t.map((t) => k(o, {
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
		E(this, "through", void 0), E(this, "profile", void 0), E(this, "history", void 0), E(this, "notes", void 0), E(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new F(() => d("GET /v1/contacts/{contact}", n)), this.history = new F(() => this.readHistory(e, "")), this.notes = new F(() => d("GET /v1/contacts/{contact}/notes", n));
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
			await y("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: A(),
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
		await y("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: A(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await y("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await y("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: A(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await y("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: A(),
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
		return d("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", r = null) {
	let i = n(() => new tn(e, t), [e, t]);
	return M(() => (i.load(), () => i.cancel()), [i, r]), i;
}
async function Y(e, t) {
	await y("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: A(),
			contact_id: t
		}
	});
}
// src/contacts/PrivacyMenu.tsx
var nn = [
	"holds",
	"export",
	"erasure"
];
function X({ of: e }) {
	if (!te.value || !f()) return null;
	let { href: t, target: n } = ce("", "admin");
	return k(ie, {
		label: L("privacy.menu"),
		icon: a,
		worded: !0,
		children: nn.map((r) => k(v, {
			bare: !0,
			onClick: () => open(`${t}?${new URLSearchParams({
				page: "privacy",
				tab: r,
				...e
			})}`, n),
			children: L(`privacy.${r}`)
		}, r))
	});
}
// src/contacts/sections/Facts.tsx
function Z({ label: e, children: t }) {
	return k("div", { children: [k("dt", { children: e }), k("dd", { children: t })] });
}
function Q({ name: e, value: t }) {
	return k("div", { children: [k("dt", { children: z(e) }), k("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? le(t) : k(I, { text: t })
	})] });
}
function $({ identifiers: e }) {
	return k(u, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => k(Z, {
		label: z(e),
		children: k("span", {
			class: "row",
			children: [k("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), k(rn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function rn({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return k("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? k(a, {
			size: "small",
			class: "proved"
		}) : k(C, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var an = 4;
function on({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = h(!1), { busy: a, error: o, run: s } = P(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, u = rt(c, t);
	if (u.length === 0 && !l) return null;
	let d = i.value ? u : u.slice(0, an);
	return k("section", {
		class: "contact-section contact-history",
		children: [
			k("h2", { children: [L("history.title"), k("span", {
				class: "small-text soft",
				children: l ? `${u.length}+` : u.length
			})] }),
			k("ul", {
				class: "past",
				children: d.map((e) => k("li", { children: [e.record && k(sn, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && k(ln, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(d.length < u.length || l) && k(v, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					d.length === u.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			k(N, { text: o.value })
		]
	});
}
function sn({ entry: e, record: t, selected: n, onOpen: i }) {
	let { session: a, service: o, disposition: s, last_agent: l, channel: u } = t, d = [
		c(o),
		s && r(s),
		l && p(l)
	].filter(Boolean).join(", ");
	return k("button", {
		type: "button",
		"aria-current": n === a ? "true" : void 0,
		title: d,
		onClick: () => i(t),
		children: [
			k(et, {
				channel: u,
				size: "small"
			}),
			k("span", {
				class: "cut",
				children: [
					H(e) && k("b", { children: [L("history.open"), " "] }),
					k(tt, {
						channel: u,
						bare: !0
					}),
					" ",
					d
				]
			}),
			k(un, { at: e.at })
		]
	});
}
var cn = new Map([["call", ne], ["email", ae]]);
function ln({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = h(!1), o = cn.get(t) ?? se;
	return k(u, { children: [k("button", {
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
			k(un, { at: e })
		]
	}), a.value && k("p", {
		class: "contact-item",
		dir: "auto",
		children: k(I, { text: [
			`${z(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var un = ({ at: e }) => k("time", {
	dateTime: e,
	title: re(e),
	children: x(e)
});
// src/contacts/sections/Links.tsx
function dn({ session: t, revision: n }) {
	let { data: r } = b(() => d("GET /v1/sessions/{session}/links", { path: { session: t } }), t, n);
	return r.value?.links.length ? k("div", {
		class: "contact-links",
		children: [r.value.links.map(({ name: t, title: n, url: r }) => k("a", {
			class: "button low",
			href: r,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [k(e, { size: "small" }), k("span", {
				class: "cut",
				children: n
			})]
		}, t)), !r.value.verified && k("p", {
			class: "row small-text",
			children: [k(_, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var er = 2;
function tr({ contact: e, readOnly: t }) {
	let n = h(!1), r = h(!1), { busy: i, error: a, run: o } = P(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, er);
	return k("section", {
		class: "contact-section contact-notes",
		children: [
			k("h2", { children: [L("notes.title"), !t && !n.value && k(v, {
				bare: !0,
				small: !0,
				icon: O,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && k(rr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			k(N, { text: a.value }),
			c.map((n) => k(nr, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && k(v, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function nr({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = h(!1), a = t.startsWith("agent:") ? p(t.slice(6)) : t.replace(/^key:/, "");
	return k("div", {
		class: "saved-note",
		children: [k(de, {
			text: e,
			markdown: !0
		}), k("div", {
			class: "row",
			children: [k("span", {
				class: "small-text soft grow",
				children: [
					a,
					", ",
					x(n)
				]
			}), r && k(v, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: l,
					iconLabel: L("notes.delete")
				},
				onClick: i.value ? r : () => i.value = !0,
				onBlur: () => i.value = !1,
				children: i.value && L("notes.confirm")
			})]
		})]
	});
}
function rr({ busy: e, onSave: t, onCancel: n }) {
	let r = w(null);
	return M(() => r.current?.focus(), []), k("form", {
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
			children: [k(v, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), k(v, {
				bare: !0,
				small: !0,
				onClick: n,
				children: j("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ir({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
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
						children: R(e)
					}), k("p", {
						class: "cut small-text soft",
						children: B(e)
					})]
				}), r && k(v, {
					small: !0,
					disabled: i,
					"aria-label": `${n}: ${R(e)}`,
					onClick: () => r(e),
					children: n
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function ar({ contact: e, conversation: t, status: n, actions: r, readOnly: i = !1, selected: a, onOpen: o, children: s }) {
	let c = h(null), { busy: l, error: d, run: f } = P(), { value: p } = e.profile.data, { value: _ } = e.profile.problem, y = p?.identifiers ?? [], b = p ? nt(p, t?.attributes) : t?.attributes ?? {}, x = p?.attributes.name ?? t?.name ?? (p ? R(p) : ""), S = Object.entries(b).filter(([e, t]) => (e !== "name" || t !== x) && !V(e, t, y)), C = !p && _?.code === "not_allowed" && _.details.field === "through", w = p !== null && !i, T = (e) => () => c.value = e;
	return k(u, { children: [
		k("section", {
			class: "contact-section contact-profile",
			"data-contact": p?.contact_id,
			children: [
				k("div", {
					class: "row who",
					children: [
						k(m, {
							name: x,
							class: "big"
						}),
						k("div", {
							class: "grow",
							children: [k("h2", {
								dir: "auto",
								children: x
							}), n]
						}),
						w && k(ie, {
							label: L("menu"),
							icon: ee,
							children: [
								k(v, {
									bare: !0,
									onClick: T("edit"),
									children: L("edit.title")
								}),
								k(v, {
									bare: !0,
									onClick: T("find"),
									children: L("merge.find")
								}),
								t && k(v, {
									bare: !0,
									onClick: T("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				k("div", {
					class: "contact-actions",
					children: [r, p && k(X, { of: { contact: p.contact_id } })]
				}),
				k("dl", {
					class: "facts",
					children: [
						k($, { identifiers: y }),
						S.map(([e, t]) => k(Q, {
							name: e,
							value: t
						}, e)),
						s
					]
				}),
				k(ue, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: p?.tags ?? [],
					available: g(t?.unit),
					onChange: w ? (t) => void f(() => e.changeTags(t)) : void 0
				}),
				t && k(dn, {
					session: t.session,
					revision: t.revision
				}),
				C && !i && k("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				k(N, { text: d.value || (_ && !i && !C ? D(_) : "") })
			]
		}),
		k(ir, {
			title: L("duplicates.title"),
			contacts: p?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: w ? (e) => c.value = { merge: e } : null
		}),
		k(ir, {
			title: L("members.title"),
			contacts: p?.members ?? [],
			action: L("members.split"),
			disabled: l.value,
			onSelect: w ? (t) => void f(() => e.split(t.contact_id)) : null
		}),
		k(on, {
			contact: e,
			session: t?.session,
			selected: a,
			onOpen: o
		}),
		k(tr, {
			contact: e,
			readOnly: i
		}),
		k(or, {
			contact: e,
			conversation: t,
			open: c.value,
			onChange: (e) => c.value = e
		})
	] });
}
function or({ contact: e, conversation: t, open: n, onChange: r }) {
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
function sr({ summary: e, conversation: n, actions: r, onOpen: a, onClose: o }) {
	let { busy: s, error: c, run: l } = P(), u = async (t) => {
		await l(() => Y(t, e.contact_id)) && o();
	};
	return k(i, {
		label: R(e),
		class: "form-dialog contact-dialog",
		onClose: o,
		children: [T.value ? k(cr, {
			id: e.contact_id,
			actions: r,
			onOpen: a
		}) : k(lr, {
			summary: e,
			actions: r
		}), k("div", {
			class: "contact-section",
			children: [k(N, { text: c.value }), k("div", {
				class: "row actions",
				children: [k(v, {
					onClick: o,
					children: j("form.close")
				}), n && k(v, {
					disabled: s.value,
					onClick: () => void u(n.session),
					children: k("span", {
						class: "cut",
						children: L("link.named", { name: t(n.name) })
					})
				})]
			})]
		})]
	});
}
function cr({ id: e, actions: t, onOpen: n }) {
	return k(ar, {
		contact: J(e),
		actions: t,
		onOpen: n
	});
}
function lr({ summary: e, actions: n }) {
	let r = R(e);
	return k("section", {
		class: "contact-section",
		children: [
			k("div", {
				class: "row who",
				children: [k(m, {
					name: r,
					class: "big"
				}), k("div", {
					class: "grow",
					children: [k("h2", {
						dir: "auto",
						children: r
					}), k("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(t).join(", ")
					})]
				})]
			}),
			k("div", {
				class: "contact-actions",
				children: n
			}),
			k("dl", {
				class: "facts",
				children: k($, { identifiers: e.identifiers })
			}),
			k("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { X as a, Z as i, ar as n, J as o, Q as r, q as s, sr as t };
