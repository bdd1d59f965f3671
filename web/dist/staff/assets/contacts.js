import { $ as e, Bt as t, D as n, Dt as r, E as i, F as a, Hn as o, Ht as s, J as c, Jt as l, Kn as u, Lt as d, Mn as f, Mt as p, N as m, Nt as h, Ot as g, P as _, Q as ee, Qt as v, S as y, T as b, Tt as x, Xt as S, Yt as C, _ as w, at as T, b as E, bn as te, cn as D, ht as O, jt as k, kn as A, lt as ne, nn as re, nt as ie, pn as ae, qn as j, u as oe, w as M, x as N, xn as P, y as F, yn as se, zn as ce } from "./shared.js";
import { b as I, n as le, x as ue } from "./talk.js";
import { i as L, n as R, r as z, t as B } from "./labels.js";
import { b as de, x as et } from "./channels.js";
// src/contacts/profile.ts
var tt = (e, t = {}) => ({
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
	let { current: r } = o(t), i = r.identifiers.filter(({ kind: e }) => U.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = f(i), s = f(it(r)), { busy: c, error: l, run: u } = N(), d = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, s.value),
			add_identifiers: W(a.value, i),
			remove_identifiers: W(i, a.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && n();
	};
	return k(b, {
		title: L("edit.title"),
		action: L("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: n,
		children: [k(G, {
			kind: "attribute",
			rows: s.value,
			onChange: (e) => s.value = e
		}), k(G, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function G({ kind: e, rows: t, onChange: n }) {
	let r = o(null), i = (e, r) => n(t.map((t, n) => n === e ? {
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
					k(ot, {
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
					k(_, {
						bare: !0,
						small: !0,
						icon: c,
						iconLabel: L("edit.remove", { name: r.value || z(r.key) }),
						onClick: () => n(t.filter((e) => e !== r))
					})
				]
			}, a)),
			k(_, {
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
function ot({ kind: e, row: t, onChange: n }) {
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
var st = 250, ct = 2, K = {
	contacts: [],
	error: "",
	isDone: !1
};
function q(e) {
	let t = e.trim(), n = f({
		q: "",
		...K
	});
	return u(() => {
		if (t.length < ct) return;
		let e = !0, r = setTimeout(async () => {
			let r = await l("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: E(e)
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
function lt({ title: e, hint: t, action: n, except: r, onSelect: o, onClose: s }) {
	let c = f(""), l = f(""), { busy: u, error: d, run: p } = N(), m = q(c.value), h = m.contacts.filter(({ contact_id: e }) => e !== r), g = h.find(({ contact_id: e }) => e === l.value);
	return k(b, {
		title: e,
		action: n,
		disabled: !g || u.value,
		error: d.value || m.error,
		onSubmit: () => g && void p(() => o(g)),
		onClose: s,
		children: [
			t && k("p", {
				class: "soft",
				children: t
			}),
			k(a, {
				label: L("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => c.value = e.value
			}),
			k("fieldset", {
				class: "options",
				hidden: h.length === 0,
				children: [k("legend", {
					class: "unseen",
					children: L("find.results")
				}), k("div", {
					class: "scrolls",
					children: h.map((e) => k(i, {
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
				children: m.isDone && !m.error && L(h.length ? "find.count" : "find.none", { count: h.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function ut({ contact: e, profile: t, other: n, onClose: r }) {
	let a = f(!1), o = f(new Map()), { busy: s, error: c, run: l } = N(), [u, d] = a.value ? [n, t] : [t, n], p = function(e, t) {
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
		kept: o.value.get(e) ?? t[+!!a.value]
	})), m = async () => {
		let t = Object.fromEntries(p.map(({ key: e, kept: t }) => [e, t]));
		await l(() => e.merge(u.contact_id, d.contact_id, t)) && r();
	};
	return k(b, {
		title: L("merge.title"),
		action: L("merge.go"),
		disabled: s.value,
		error: c.value,
		onSubmit: () => void m(),
		onClose: r,
		children: [
			k("p", {
				class: "soft",
				children: L("merge.hint")
			}),
			k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.survivor") }), [t, n].map((e) => k(i, {
					name: "survivor",
					value: e.contact_id,
					checked: e === u,
					detail: B(e),
					status: e === t && L("merge.current"),
					onSelect: () => a.value = e === n,
					children: R(e)
				}, e.contact_id))]
			}),
			p.map(({ key: e, values: t, kept: n }) => k("fieldset", {
				class: "options",
				children: [k("legend", { children: L("merge.value", { name: z(e) }) }), t.map((t) => k(i, {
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
var dt = 25, en = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new F(() => l("GET /v1/contacts/{contact}", n)), this.history = new F(() => this.readHistory(e, "")), this.notes = new F(() => l("GET /v1/contacts/{contact}/notes", n));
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
			await v("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: D(),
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
		await n().catch((e) => e instanceof re && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await v("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: D(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await v("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await v("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: D(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await v("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: D(),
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
		return l("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function J(e, t = "", n = null) {
	let r = ce(() => new en(e, t), [e, t]);
	return u(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Y(e, t) {
	await v("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: D(),
			contact_id: t
		}
	});
}
// src/contacts/PrivacyMenu.tsx
var tn = [
	"holds",
	"export",
	"erasure"
];
function X({ of: e }) {
	if (!C.value || !d()) return null;
	let { href: t, target: n } = oe("", "admin");
	return k(w, {
		label: L("privacy.menu"),
		icon: r,
		worded: !0,
		children: tn.map((r) => k(_, {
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
		children: /(^|\.)language$/.test(e) ? te(t) : k(I, { text: t })
	})] });
}
function $({ identifiers: e }) {
	return k(j, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => k(Z, {
		label: z(e),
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
		children: e ? k(r, {
			size: "small",
			class: "proved"
		}) : k(x, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var rn = 4;
function an({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = f(!1), { busy: a, error: o, run: s } = N(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, u = nt(c, t);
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
			(d.length < u.length || l) && k(_, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					d.length === u.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			k(M, { text: o.value })
		]
	});
}
function on({ entry: e, record: n, selected: r, onOpen: i }) {
	let { session: a, service: o, disposition: c, last_agent: l, channel: u } = n, d = [
		s(o),
		c && t(c),
		l && p(l)
	].filter(Boolean).join(", ");
	return k("button", {
		type: "button",
		"aria-current": r === a ? "true" : void 0,
		title: d,
		onClick: () => i(n),
		children: [
			k(et, {
				channel: u,
				size: "small"
			}),
			k("span", {
				class: "cut",
				children: [
					H(e) && k("b", { children: [L("history.open"), " "] }),
					k(de, {
						channel: u,
						bare: !0
					}),
					" ",
					d
				]
			}),
			k(ln, { at: e.at })
		]
	});
}
var sn = new Map([["call", T], ["email", ne]]);
function cn({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = f(!1), o = sn.get(t) ?? ie;
	return k(j, { children: [k("button", {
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
			k(ln, { at: e })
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
var ln = ({ at: e }) => k("time", {
	dateTime: e,
	title: se(e),
	children: P(e)
});
// src/contacts/sections/Links.tsx
function un({ session: t, revision: n }) {
	let { data: r } = y(() => l("GET /v1/sessions/{session}/links", { path: { session: t } }), t, n);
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
			children: [k(g, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var dn = 2;
function er({ contact: e, readOnly: t }) {
	let n = f(!1), r = f(!1), { busy: i, error: a, run: o } = N(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, dn);
	return k("section", {
		class: "contact-section contact-notes",
		children: [
			k("h2", { children: [L("notes.title"), !t && !n.value && k(_, {
				bare: !0,
				small: !0,
				icon: O,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && k(nr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			k(M, { text: a.value }),
			c.map((n) => k(tr, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && k(_, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function tr({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = f(!1), a = t.startsWith("agent:") ? p(t.slice(6)) : t.replace(/^key:/, "");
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
					P(n)
				]
			}), r && k(_, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: c,
					iconLabel: L("notes.delete")
				},
				onClick: i.value ? r : () => i.value = !0,
				onBlur: () => i.value = !1,
				children: i.value && L("notes.confirm")
			})]
		})]
	});
}
function nr({ busy: e, onSave: t, onCancel: n }) {
	let r = o(null);
	return u(() => r.current?.focus(), []), k("form", {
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
			children: [k(_, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), k(_, {
				bare: !0,
				small: !0,
				onClick: n,
				children: ae("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function rr({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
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
				}), r && k(_, {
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
function ir({ contact: e, conversation: t, status: n, actions: r, readOnly: i = !1, selected: a, onOpen: o, children: s }) {
	let c = f(null), { busy: l, error: u, run: d } = N(), { value: p } = e.profile.data, { value: g } = e.profile.problem, v = p?.identifiers ?? [], y = p ? tt(p, t?.attributes) : t?.attributes ?? {}, b = p?.attributes.name ?? t?.name ?? (p ? R(p) : ""), x = Object.entries(y).filter(([e, t]) => (e !== "name" || t !== b) && !V(e, t, v)), S = !p && g?.code === "not_allowed" && g.details.field === "through", C = p !== null && !i, T = (e) => () => c.value = e;
	return k(j, { children: [
		k("section", {
			class: "contact-section contact-profile",
			"data-contact": p?.contact_id,
			children: [
				k("div", {
					class: "row who",
					children: [
						k(m, {
							name: b,
							class: "big"
						}),
						k("div", {
							class: "grow",
							children: [k("h2", {
								dir: "auto",
								children: b
							}), n]
						}),
						C && k(w, {
							label: L("menu"),
							icon: ee,
							children: [
								k(_, {
									bare: !0,
									onClick: T("edit"),
									children: L("edit.title")
								}),
								k(_, {
									bare: !0,
									onClick: T("find"),
									children: L("merge.find")
								}),
								t && k(_, {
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
						k($, { identifiers: v }),
						x.map(([e, t]) => k(Q, {
							name: e,
							value: t
						}, e)),
						s
					]
				}),
				k(le, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: p?.tags ?? [],
					available: h(t?.unit),
					onChange: C ? (t) => void d(() => e.changeTags(t)) : void 0
				}),
				t && k(un, {
					session: t.session,
					revision: t.revision
				}),
				S && !i && k("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				k(M, { text: u.value || (g && !i && !S ? E(g) : "") })
			]
		}),
		k(rr, {
			title: L("duplicates.title"),
			contacts: p?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: C ? (e) => c.value = { merge: e } : null
		}),
		k(rr, {
			title: L("members.title"),
			contacts: p?.members ?? [],
			action: L("members.split"),
			disabled: l.value,
			onSelect: C ? (t) => void d(() => e.split(t.contact_id)) : null
		}),
		k(an, {
			contact: e,
			session: t?.session,
			selected: a,
			onOpen: o
		}),
		k(er, {
			contact: e,
			readOnly: i
		}),
		k(ar, {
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
	if (n === "edit") return k(at, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return k(ut, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Y(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return k(lt, {
		title: L(s ? "link.title" : "merge.find"),
		hint: s ? L("link.hint") : "",
		action: L(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function or({ summary: e, conversation: t, actions: r, onOpen: i, onClose: a }) {
	let { busy: o, error: s, run: c } = N(), l = async (t) => {
		await c(() => Y(t, e.contact_id)) && a();
	};
	return k(n, {
		label: R(e),
		class: "form-dialog contact-dialog",
		onClose: a,
		children: [S.value ? k(sr, {
			id: e.contact_id,
			actions: r,
			onOpen: i
		}) : k(cr, {
			summary: e,
			actions: r
		}), k("div", {
			class: "contact-section",
			children: [k(M, { text: s.value }), k("div", {
				class: "row actions",
				children: [k(_, {
					onClick: a,
					children: ae("form.close")
				}), t && k(_, {
					disabled: o.value,
					onClick: () => void l(t.session),
					children: k("span", {
						class: "cut",
						children: L("link.named", { name: A(t.name) })
					})
				})]
			})]
		})]
	});
}
function sr({ id: e, actions: t, onOpen: n }) {
	return k(ir, {
		contact: J(e),
		actions: t,
		onOpen: n
	});
}
function cr({ summary: e, actions: t }) {
	let n = R(e);
	return k("section", {
		class: "contact-section",
		children: [
			k("div", {
				class: "row who",
				children: [k(m, {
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
				children: k($, { identifiers: e.identifiers })
			}),
			k("p", {
				class: "small-text soft",
				children: L("summaryOnly")
			})
		]
	});
}
export { X as a, Z as i, ir as n, J as o, Q as r, q as s, or as t };
