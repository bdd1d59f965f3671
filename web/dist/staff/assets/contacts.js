import { $ as e, At as t, D as n, Dt as r, E as i, Et as a, F as o, Gn as s, It as c, J as l, Jt as u, Kn as d, Mt as f, N as p, On as m, P as h, Q as g, Rn as _, S as v, T as y, Vn as b, Vt as x, Yt as S, Zt as C, at as w, b as ee, bn as T, cn as E, ct as te, f as D, in as O, jn as k, jt as A, mt as j, nt as ne, pn as M, qt as N, tn as re, u as ie, w as P, wt as ae, x as F, xn as I, y as L, yn as oe, zt as se } from "./shared.js";
import { b as R, n as ce, x as le } from "./talk.js";
import { i as z, n as B, r as V, t as H } from "./labels.js";
import { b as ue, y as de } from "./channels.js";
// src/contacts/profile.ts
var et = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function U(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var W = ({ record: e }) => e !== void 0 && e.ended === null;
function tt(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(W), ...n.filter((e) => !W(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var G = [
	"email",
	"phone",
	"customer"
], nt = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), K = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(nt);
function rt({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !U(e, t, n))), i = new Map(Object.entries(e));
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
function it({ contact: e, profile: n, onClose: r }) {
	let { current: i } = b(n), a = i.identifiers.filter(({ kind: e }) => G.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), o = k(a), s = k(rt(i)), { busy: c, error: l, run: u } = F(), d = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(i.attributes, s.value),
			add_identifiers: K(o.value, a),
			remove_identifiers: K(a, o.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && r();
	};
	return t(y, {
		title: z("edit.title"),
		action: z("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: r,
		children: [t(q, {
			kind: "attribute",
			rows: s.value,
			onChange: (e) => s.value = e
		}), t(q, {
			kind: "identifier",
			rows: o.value,
			onChange: (e) => o.value = e
		})]
	});
}
function q({ kind: e, rows: n, onChange: r }) {
	let i = b(null), a = (e, t) => r(n.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return t("fieldset", {
		ref: i,
		class: "options",
		children: [
			t("legend", { children: z(`edit.${e}s`) }),
			n.map((i, o) => t("div", {
				class: "contact-row",
				children: [
					t(at, {
						kind: e,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					t("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? V(i.key) : z(`edit.${e}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					t(h, {
						bare: !0,
						small: !0,
						icon: l,
						iconLabel: z("edit.remove", { name: i.value || V(i.key) }),
						onClick: () => r(n.filter((e) => e !== i))
					})
				]
			}, o)),
			t(h, {
				bare: !0,
				small: !0,
				icon: j,
				onClick: () => {
					r([...n, {
						key: e === "identifier" ? G[0] : "",
						value: ""
					}]), setTimeout(() => i.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: z(`edit.${e}Add`)
			})
		]
	});
}
function at({ kind: e, row: n, onChange: r }) {
	if (n.isStored) return t("span", {
		class: "cut soft",
		children: V(n.key)
	});
	let i = {
		class: "field",
		"aria-label": z(`edit.${e}Key`),
		value: n.key
	};
	return e === "attribute" ? t("input", {
		...i,
		required: n.value !== "",
		onInput: ({ currentTarget: e }) => r(e.value)
	}) : t("select", {
		...i,
		onChange: ({ currentTarget: e }) => r(e.value),
		children: G.map((e) => t("option", {
			value: e,
			children: V(e)
		}, e))
	});
}
// src/contacts/search.ts
var ot = 250, st = 2, J = {
	contacts: [],
	error: "",
	isDone: !1
};
function Y(e) {
	let t = e.trim(), n = k({
		q: "",
		...J
	});
	return s(() => {
		if (t.length < st) return;
		let e = !0, r = setTimeout(async () => {
			let r = await N("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: ee(e)
			}));
			e && (n.value = {
				q: t,
				...r,
				isDone: !0
			});
		}, ot);
		return () => {
			e = !1, clearTimeout(r);
		};
	}, [t]), n.value.q === t ? n.value : J;
}
// src/contacts/dialogs/FindDialog.tsx
function ct({ title: e, hint: n, action: r, except: a, onSelect: s, onClose: c }) {
	let l = k(""), u = k(""), { busy: d, error: f, run: p } = F(), m = Y(l.value), h = m.contacts.filter(({ contact_id: e }) => e !== a), g = h.find(({ contact_id: e }) => e === u.value);
	return t(y, {
		title: e,
		action: r,
		disabled: !g || d.value,
		error: f.value || m.error,
		onSubmit: () => g && void p(() => s(g)),
		onClose: c,
		children: [
			n && t("p", {
				class: "soft",
				children: n
			}),
			t(o, {
				label: z("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			}),
			t("fieldset", {
				class: "options",
				hidden: h.length === 0,
				children: [t("legend", {
					class: "unseen",
					children: z("find.results")
				}), t("div", {
					class: "scrolls",
					children: h.map((e) => t(i, {
						name: "contact",
						value: e.contact_id,
						checked: e === g,
						detail: H(e),
						onSelect: () => u.value = e.contact_id,
						children: B(e)
					}, e.contact_id))
				})]
			}),
			t("p", {
				class: "soft",
				role: "status",
				children: m.isDone && !m.error && z(h.length ? "find.count" : "find.none", { count: h.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function lt({ contact: e, profile: n, other: r, onClose: a }) {
	let o = k(!1), s = k(new Map()), { busy: c, error: l, run: u } = F(), [d, f] = o.value ? [r, n] : [n, r], p = function(e, t) {
		return Object.entries(e).flatMap(([e, n]) => {
			let r = Object.hasOwn(t, e) ? t[e] : void 0;
			return r === void 0 || r === n ? [] : [{
				key: e,
				values: [n, r]
			}];
		});
	}(n.attributes, r.attributes ?? {}).map(({ key: e, values: t }) => ({
		key: e,
		values: t,
		kept: s.value.get(e) ?? t[+!!o.value]
	})), m = async () => {
		let t = Object.fromEntries(p.map(({ key: e, kept: t }) => [e, t]));
		await u(() => e.merge(d.contact_id, f.contact_id, t)) && a();
	};
	return t(y, {
		title: z("merge.title"),
		action: z("merge.go"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void m(),
		onClose: a,
		children: [
			t("p", {
				class: "soft",
				children: z("merge.hint")
			}),
			t("fieldset", {
				class: "options",
				children: [t("legend", { children: z("merge.survivor") }), [n, r].map((e) => t(i, {
					name: "survivor",
					value: e.contact_id,
					checked: e === d,
					detail: H(e),
					status: e === n && z("merge.current"),
					onSelect: () => o.value = e === r,
					children: B(e)
				}, e.contact_id))]
			}),
			p.map(({ key: e, values: n, kept: r }) => t("fieldset", {
				class: "options",
				children: [t("legend", { children: z("merge.value", { name: V(e) }) }), n.map((n) => t(i, {
					name: `value.${e}`,
					value: n,
					checked: n === r,
					onSelect: () => s.value = new Map(s.value).set(e, n),
					children: n
				}, n))]
			}, e))
		]
	});
}
// src/contacts/model.ts
var ut = 25, dt = class {
	constructor(e, t = "") {
		O(this, "through", void 0), O(this, "profile", void 0), O(this, "history", void 0), O(this, "notes", void 0), O(this, "requestedId", void 0), this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new L(() => N("GET /v1/contacts/{contact}", n)), this.history = new L(() => this.readHistory(e, "")), this.notes = new L(() => N("GET /v1/contacts/{contact}/notes", n));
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
		await n().catch((e) => e instanceof re && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await C("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: E(),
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
				id: E(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await C("POST /v1/contacts/{contact}/split", {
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
			limit: ut
		};
		return N("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function X(e, t = "", n = null) {
	let r = _(() => new dt(e, t), [e, t]);
	return s(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function Z(e, t) {
	await C("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: E(),
			contact_id: t
		}
	});
}
// src/contacts/PrivacyMenu.tsx
var en = [
	"holds",
	"export",
	"erasure"
];
function Q({ of: e }) {
	if (!u.value || !c()) return null;
	let { href: n, target: r } = ie("", "admin");
	return t(D, {
		label: z("privacy.menu"),
		icon: a,
		worded: !0,
		children: en.map((i) => t(h, {
			bare: !0,
			onClick: () => open(`${n}?${new URLSearchParams({
				page: "privacy",
				tab: i,
				...e
			})}`, r),
			children: z(`privacy.${i}`)
		}, i))
	});
}
// src/contacts/sections/Facts.tsx
function $({ label: e, children: n }) {
	return t("div", { children: [t("dt", { children: e }), t("dd", { children: n })] });
}
function tn({ name: e, value: n }) {
	return t("div", { children: [t("dt", { children: V(e) }), t("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: n,
		children: /(^|\.)language$/.test(e) ? T(n) : t(R, { text: n })
	})] });
}
function nn({ identifiers: e }) {
	return t(d, { children: e.map(({ kind: e, value: n, scope: r, verified: i }) => t($, {
		label: V(e),
		children: t("span", {
			class: "row",
			children: [t("span", {
				class: "cut grow",
				dir: "auto",
				title: r ? `${n} (${r})` : n,
				children: n
			}), t(rn, { verified: i })]
		})
	}, `${e} ${r} ${n}`)) });
}
function rn({ verified: e }) {
	let n = z(e ? "verified" : "unverified");
	return t("span", {
		class: "row",
		role: "img",
		"aria-label": n,
		title: n,
		children: e ? t(a, {
			size: "small",
			class: "proved"
		}) : t(ae, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var an = 4;
function on({ contact: e, session: n, selected: r, onOpen: i }) {
	let a = k(!1), { busy: o, error: s, run: c } = F(), { entries: l = [], cursor: u = null } = e.history.data.value ?? {}, d = tt(l, n);
	if (d.length === 0 && !u) return null;
	let f = a.value ? d : d.slice(0, an);
	return t("section", {
		class: "contact-section contact-history",
		children: [
			t("h2", { children: [z("history.title"), t("span", {
				class: "small-text soft",
				children: u ? `${d.length}+` : d.length
			})] }),
			t("ul", {
				class: "past",
				children: f.map((e) => t("li", { children: [e.record && t(sn, {
					entry: e,
					record: e.record,
					selected: r,
					onOpen: i
				}), e.item && t(ln, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(f.length < d.length || u) && t(h, {
				bare: !0,
				small: !0,
				disabled: o.value,
				onClick: () => {
					f.length === d.length && c(() => e.loadOlder()), a.value = !0;
				},
				children: z("showMore")
			}),
			t(P, { text: s.value })
		]
	});
}
function sn({ entry: e, record: n, selected: r, onOpen: i }) {
	let { session: a, service: o, disposition: s, last_agent: c, channel: l } = n, u = [
		x(o),
		s && se(s),
		c && A(c)
	].filter(Boolean).join(", ");
	return t("button", {
		type: "button",
		"aria-current": r === a ? "true" : void 0,
		title: u,
		onClick: () => i(n),
		children: [
			t(ue, {
				channel: l,
				size: "small"
			}),
			t("span", {
				class: "cut",
				children: [
					W(e) && t("b", { children: [z("history.open"), " "] }),
					t(de, {
						channel: l,
						bare: !0
					}),
					" ",
					u
				]
			}),
			t(un, { at: e.at })
		]
	});
}
var cn = new Map([["call", w], ["email", te]]);
function ln({ at: e, item: { kind: n, title: r, text: i, url: a } }) {
	let o = k(!1), s = cn.get(n) ?? ne;
	return t(d, { children: [t("button", {
		type: "button",
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value,
		children: [
			t(s, { size: "small" }),
			t("span", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			t(un, { at: e })
		]
	}), o.value && t("p", {
		class: "contact-item",
		dir: "auto",
		children: t(R, { text: [
			`${V(n)}: ${r}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var un = ({ at: e }) => t("time", {
	dateTime: e,
	title: oe(e),
	children: I(e)
});
// src/contacts/sections/Links.tsx
function dn({ session: n, revision: i }) {
	let { data: a } = v(() => N("GET /v1/sessions/{session}/links", { path: { session: n } }), n, i);
	return a.value?.links.length ? t("div", {
		class: "contact-links",
		children: [a.value.links.map(({ name: n, title: r, url: i }) => t("a", {
			class: "button low",
			href: i,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [t(e, { size: "small" }), t("span", {
				class: "cut",
				children: r
			})]
		}, n)), !a.value.verified && t("p", {
			class: "row small-text",
			children: [t(r, { size: "small" }), z("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var er = 2;
function tr({ contact: e, readOnly: n }) {
	let r = k(!1), i = k(!1), { busy: a, error: o, run: s } = F(), c = e.notes.data.value?.notes;
	if (!c || n && c.length === 0) return null;
	let l = i.value ? c : c.slice(0, er);
	return t("section", {
		class: "contact-section contact-notes",
		children: [
			t("h2", { children: [z("notes.title"), !n && !r.value && t(h, {
				bare: !0,
				small: !0,
				icon: j,
				"aria-label": z("notes.addLong"),
				onClick: () => r.value = !0,
				children: z("notes.add")
			})] }),
			r.value && t(rr, {
				busy: a.value,
				onSave: async (t) => {
					(!t || await s(() => e.addNote(t))) && (r.value = !1);
				},
				onCancel: () => r.value = !1
			}),
			t(P, { text: o.value }),
			l.map((r) => t(nr, {
				note: r,
				onDelete: r.deletable && !n ? () => void s(() => e.deleteNote(r.note_id)) : null
			}, r.note_id)),
			l.length < c.length && t(h, {
				bare: !0,
				small: !0,
				onClick: () => i.value = !0,
				children: z("showMore")
			})
		]
	});
}
function nr({ note: { text: e, author: n, at: r }, onDelete: i }) {
	let a = k(!1), o = n.startsWith("agent:") ? A(n.slice(6)) : n.replace(/^key:/, "");
	return t("div", {
		class: "saved-note",
		children: [t(le, {
			text: e,
			markdown: !0
		}), t("div", {
			class: "row",
			children: [t("span", {
				class: "small-text soft grow",
				children: [
					o,
					", ",
					I(r)
				]
			}), i && t(h, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: l,
					iconLabel: z("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && z("notes.confirm")
			})]
		})]
	});
}
function rr({ busy: e, onSave: n, onCancel: r }) {
	let i = b(null);
	return s(() => i.current?.focus(), []), t("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), n(i.current?.value.trim() ?? "");
		},
		children: [t("textarea", {
			ref: i,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": z("notes.text")
		}), t("div", {
			class: "row",
			children: [t(h, {
				type: "submit",
				small: !0,
				disabled: e,
				children: z("save")
			}), t(h, {
				bare: !0,
				small: !0,
				onClick: r,
				children: M("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ir({ title: e, contacts: n, action: r, onSelect: i, disabled: a }) {
	return n.length === 0 ? null : t("section", {
		class: "contact-section",
		children: [t("h2", { children: e }), t("ul", {
			class: "contact-list",
			"aria-label": e,
			children: n.map((e) => t("li", {
				class: "row",
				children: [t("div", {
					class: "grow",
					children: [t("p", {
						class: "cut",
						dir: "auto",
						children: B(e)
					}), t("p", {
						class: "cut small-text soft",
						children: H(e)
					})]
				}), i && t(h, {
					small: !0,
					disabled: a,
					"aria-label": `${r}: ${B(e)}`,
					onClick: () => i(e),
					children: r
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function ar({ contact: e, conversation: n, status: r, actions: i, readOnly: a = !1, selected: o, onOpen: s, children: c }) {
	let l = k(null), { busy: u, error: m, run: _ } = F(), { value: v } = e.profile.data, { value: y } = e.profile.problem, b = v?.identifiers ?? [], x = v ? et(v, n?.attributes) : n?.attributes ?? {}, S = v?.attributes.name ?? n?.name ?? (v ? B(v) : ""), C = Object.entries(x).filter(([e, t]) => (e !== "name" || t !== S) && !U(e, t, b)), w = !v && y?.code === "not_allowed" && y.details.field === "through", T = v !== null && !a, E = (e) => () => l.value = e;
	return t(d, { children: [
		t("section", {
			class: "contact-section contact-profile",
			"data-contact": v?.contact_id,
			children: [
				t("div", {
					class: "row who",
					children: [
						t(p, {
							name: S,
							class: "big"
						}),
						t("div", {
							class: "grow",
							children: [t("h2", {
								dir: "auto",
								children: S
							}), r]
						}),
						T && t(D, {
							label: z("menu"),
							icon: g,
							children: [
								t(h, {
									bare: !0,
									onClick: E("edit"),
									children: z("edit.title")
								}),
								t(h, {
									bare: !0,
									onClick: E("find"),
									children: z("merge.find")
								}),
								n && t(h, {
									bare: !0,
									onClick: E("link"),
									children: z("link.title")
								})
							]
						})
					]
				}),
				t("div", {
					class: "contact-actions",
					children: [i, v && t(Q, { of: { contact: v.contact_id } })]
				}),
				t("dl", {
					class: "facts",
					children: [
						t(nn, { identifiers: b }),
						C.map(([e, n]) => t(tn, {
							name: e,
							value: n
						}, e)),
						c
					]
				}),
				t(ce, {
					label: z("tags.title"),
					addLabel: z("tags.add"),
					tags: v?.tags ?? [],
					available: f(n?.unit),
					onChange: T ? (t) => void _(() => e.changeTags(t)) : void 0
				}),
				n && t(dn, {
					session: n.session,
					revision: n.revision
				}),
				w && !a && t("p", {
					class: "small-text soft",
					children: z("notRouted")
				}),
				t(P, { text: m.value || (y && !a && !w ? ee(y) : "") })
			]
		}),
		t(ir, {
			title: z("duplicates.title"),
			contacts: v?.duplicates ?? [],
			action: z("merge.go"),
			onSelect: T ? (e) => l.value = { merge: e } : null
		}),
		t(ir, {
			title: z("members.title"),
			contacts: v?.members ?? [],
			action: z("members.split"),
			disabled: u.value,
			onSelect: T ? (t) => void _(() => e.split(t.contact_id)) : null
		}),
		t(on, {
			contact: e,
			session: n?.session,
			selected: o,
			onOpen: s
		}),
		t(tr, {
			contact: e,
			readOnly: a
		}),
		t(or, {
			contact: e,
			conversation: n,
			open: l.value,
			onChange: (e) => l.value = e
		})
	] });
}
function or({ contact: e, conversation: n, open: r, onChange: i }) {
	let { value: a } = e.profile.data, o = () => i(null);
	if (!r || !a) return null;
	if (r === "edit") return t(it, {
		contact: e,
		profile: a,
		onClose: o
	});
	if (typeof r == "object") return t(lt, {
		contact: e,
		profile: a,
		other: r.merge,
		onClose: o
	});
	let s = async ({ contact_id: e }) => {
		n && await Z(n.session, e), n?.onLinked?.(e), o();
	}, c = r === "link";
	return t(ct, {
		title: z(c ? "link.title" : "merge.find"),
		hint: c ? z("link.hint") : "",
		action: z(c ? "link.go" : "merge.next"),
		except: a.contact_id,
		onSelect: c ? s : async (e) => i({ merge: e }),
		onClose: o
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function sr({ summary: e, conversation: r, actions: i, onOpen: a, onClose: o }) {
	let { busy: s, error: c, run: l } = F(), u = async (t) => {
		await l(() => Z(t, e.contact_id)) && o();
	};
	return t(n, {
		label: B(e),
		class: "form-dialog contact-dialog",
		onClose: o,
		children: [S.value ? t(cr, {
			id: e.contact_id,
			actions: i,
			onOpen: a
		}) : t(lr, {
			summary: e,
			actions: i
		}), t("div", {
			class: "contact-section",
			children: [t(P, { text: c.value }), t("div", {
				class: "row actions",
				children: [t(h, {
					onClick: o,
					children: M("form.close")
				}), r && t(h, {
					disabled: s.value,
					onClick: () => void u(r.session),
					children: t("span", {
						class: "cut",
						children: z("link.named", { name: m(r.name) })
					})
				})]
			})]
		})]
	});
}
function cr({ id: e, actions: n, onOpen: r }) {
	return t(ar, {
		contact: X(e),
		actions: n,
		onOpen: r
	});
}
function lr({ summary: e, actions: n }) {
	let r = B(e);
	return t("section", {
		class: "contact-section",
		children: [
			t("div", {
				class: "row who",
				children: [t(p, {
					name: r,
					class: "big"
				}), t("div", {
					class: "grow",
					children: [t("h2", {
						dir: "auto",
						children: r
					}), t("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(m).join(", ")
					})]
				})]
			}),
			t("div", {
				class: "contact-actions",
				children: n
			}),
			t("dl", {
				class: "facts",
				children: t(nn, { identifiers: e.identifiers })
			}),
			t("p", {
				class: "small-text soft",
				children: z("summaryOnly")
			})
		]
	});
}
export { Q as a, $ as i, ar as n, X as o, tn as r, Y as s, sr as t };
