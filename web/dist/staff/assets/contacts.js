import { $t as e, A as t, Bn as n, Cn as r, Ct as i, Dt as a, En as o, Et as s, Ft as c, Gt as l, In as u, J as d, Lt as f, Mt as p, Nn as m, Ot as h, Q as g, S as _, St as v, Ut as y, Vn as b, W as x, Wt as S, Y as C, Zt as w, b as T, bt as E, cn as D, f as O, gn as k, hn as ee, it as te, j as ne, k as A, mn as re, qt as j, rn as M, tt as ie, u as ae, ut as oe, x as N, y as P } from "./shared.js";
import { D as F, E as I, O as L, b as R, k as se, n as ce, x as le } from "./talk.js";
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
function it({ contact: e, profile: t, onClose: n }) {
	let { current: r } = u(t), i = r.identifiers.filter(({ kind: e }) => G.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = o(i), c = o(rt(r)), { busy: l, error: d, run: f } = N(), p = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, c.value),
			add_identifiers: K(a.value, i),
			remove_identifiers: K(i, a.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await f(() => e.edit(t))) && n();
	};
	return s(F, {
		title: z("edit.title"),
		action: z("save"),
		disabled: l.value,
		error: d.value,
		onSubmit: () => void p(),
		onClose: n,
		children: [s(q, {
			kind: "attribute",
			rows: c.value,
			onChange: (e) => c.value = e
		}), s(q, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function q({ kind: e, rows: n, onChange: r }) {
	let i = u(null), a = (e, t) => r(n.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return s("fieldset", {
		ref: i,
		class: "options",
		children: [
			s("legend", { children: z(`edit.${e}s`) }),
			n.map((i, o) => s("div", {
				class: "contact-row",
				children: [
					s(at, {
						kind: e,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					s("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? V(i.key) : z(`edit.${e}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					s(t, {
						bare: !0,
						small: !0,
						icon: x,
						iconLabel: z("edit.remove", { name: i.value || V(i.key) }),
						onClick: () => r(n.filter((e) => e !== i))
					})
				]
			}, o)),
			s(t, {
				bare: !0,
				small: !0,
				icon: oe,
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
function at({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return s("span", {
		class: "cut soft",
		children: V(t.key)
	});
	let r = {
		class: "field",
		"aria-label": z(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? s("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : s("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: G.map((e) => s("option", {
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
	let t = e.trim(), r = o({
		q: "",
		...J
	});
	return n(() => {
		if (t.length < st) return;
		let e = !0, n = setTimeout(async () => {
			let n = await y("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: T(e)
			}));
			e && (r.value = {
				q: t,
				...n,
				isDone: !0
			});
		}, ot);
		return () => {
			e = !1, clearTimeout(n);
		};
	}, [t]), r.value.q === t ? r.value : J;
}
// src/contacts/dialogs/FindDialog.tsx
function ct({ title: e, hint: t, action: n, except: r, onSelect: i, onClose: a }) {
	let c = o(""), l = o(""), { busy: u, error: d, run: f } = N(), p = Y(c.value), m = p.contacts.filter(({ contact_id: e }) => e !== r), h = m.find(({ contact_id: e }) => e === l.value);
	return s(F, {
		title: e,
		action: n,
		disabled: !h || u.value,
		error: d.value || p.error,
		onSubmit: () => h && void f(() => i(h)),
		onClose: a,
		children: [
			t && s("p", {
				class: "soft",
				children: t
			}),
			s(ne, {
				label: z("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => c.value = e.value
			}),
			s("fieldset", {
				class: "options",
				hidden: m.length === 0,
				children: [s("legend", {
					class: "unseen",
					children: z("find.results")
				}), s("div", {
					class: "scrolls",
					children: m.map((e) => s(L, {
						name: "contact",
						value: e.contact_id,
						checked: e === h,
						detail: H(e),
						onSelect: () => l.value = e.contact_id,
						children: B(e)
					}, e.contact_id))
				})]
			}),
			s("p", {
				class: "soft",
				role: "status",
				children: p.isDone && !p.error && z(m.length ? "find.count" : "find.none", { count: m.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function lt({ contact: e, profile: t, other: n, onClose: r }) {
	let i = o(!1), a = o(new Map()), { busy: c, error: l, run: u } = N(), [d, f] = i.value ? [n, t] : [t, n], p = function(e, t) {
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
	})), m = async () => {
		let t = Object.fromEntries(p.map(({ key: e, kept: t }) => [e, t]));
		await u(() => e.merge(d.contact_id, f.contact_id, t)) && r();
	};
	return s(F, {
		title: z("merge.title"),
		action: z("merge.go"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void m(),
		onClose: r,
		children: [
			s("p", {
				class: "soft",
				children: z("merge.hint")
			}),
			s("fieldset", {
				class: "options",
				children: [s("legend", { children: z("merge.survivor") }), [t, n].map((e) => s(L, {
					name: "survivor",
					value: e.contact_id,
					checked: e === d,
					detail: H(e),
					status: e === t && z("merge.current"),
					onSelect: () => i.value = e === n,
					children: B(e)
				}, e.contact_id))]
			}),
			p.map(({ key: e, values: t, kept: n }) => s("fieldset", {
				class: "options",
				children: [s("legend", { children: z("merge.value", { name: V(e) }) }), t.map((t) => s(L, {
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
var ut = 25, dt = class {
	constructor(t, n = "") {
		e(this, "through", void 0), e(this, "profile", void 0), e(this, "history", void 0), e(this, "notes", void 0), e(this, "requestedId", void 0), this.requestedId = t, this.through = n;
		let r = {
			path: { contact: t },
			query: { through: n }
		};
		this.profile = new P(() => y("GET /v1/contacts/{contact}", r)), this.history = new P(() => this.readHistory(t, "")), this.notes = new P(() => y("GET /v1/contacts/{contact}/notes", r));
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
			await j("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: M(),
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
		await n().catch((e) => e instanceof w && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await j("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: M(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await j("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await j("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: M(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await j("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: M(),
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
		return y("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function X(e, t = "", r = null) {
	let i = m(() => new dt(e, t), [e, t]);
	return n(() => (i.load(), () => i.cancel()), [i, r]), i;
}
async function Z(e, t) {
	await j("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: M(),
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
	if (!S.value || !p()) return null;
	let { href: n, target: r } = ae("", "admin");
	return s(O, {
		label: z("privacy.menu"),
		icon: v,
		worded: !0,
		children: en.map((i) => s(t, {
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
function $({ label: e, children: t }) {
	return s("div", { children: [s("dt", { children: e }), s("dd", { children: t })] });
}
function tn({ name: e, value: t }) {
	return s("div", { children: [s("dt", { children: V(e) }), s("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? ee(t) : s(R, { text: t })
	})] });
}
function nn({ identifiers: e }) {
	return s(b, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => s($, {
		label: V(e),
		children: s("span", {
			class: "row",
			children: [s("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), s(rn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function rn({ verified: e }) {
	let t = z(e ? "verified" : "unverified");
	return s("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? s(v, {
			size: "small",
			class: "proved"
		}) : s(E, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var an = 4;
function on({ contact: e, session: n, selected: r, onOpen: i }) {
	let a = o(!1), { busy: c, error: l, run: u } = N(), { entries: d = [], cursor: f = null } = e.history.data.value ?? {}, p = tt(d, n);
	if (p.length === 0 && !f) return null;
	let m = a.value ? p : p.slice(0, an);
	return s("section", {
		class: "contact-section contact-history",
		children: [
			s("h2", { children: [z("history.title"), s("span", {
				class: "small-text soft",
				children: f ? `${p.length}+` : p.length
			})] }),
			s("ul", {
				class: "past",
				children: m.map((e) => s("li", { children: [e.record && s(sn, {
					entry: e,
					record: e.record,
					selected: r,
					onOpen: i
				}), e.item && s(ln, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(m.length < p.length || f) && s(t, {
				bare: !0,
				small: !0,
				disabled: c.value,
				onClick: () => {
					m.length === p.length && u(() => e.loadOlder()), a.value = !0;
				},
				children: z("showMore")
			}),
			s(I, { text: l.value })
		]
	});
}
function sn({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: o, disposition: l, last_agent: u, channel: d } = t, p = [
		f(o),
		l && c(l),
		u && a(u)
	].filter(Boolean).join(", ");
	return s("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: p,
		onClick: () => r(t),
		children: [
			s(ue, {
				channel: d,
				size: "small"
			}),
			s("span", {
				class: "cut",
				children: [
					W(e) && s("b", { children: [z("history.open"), " "] }),
					s(de, {
						channel: d,
						bare: !0
					}),
					" ",
					p
				]
			}),
			s(un, { at: e.at })
		]
	});
}
var cn = new Map([["call", ie], ["email", te]]);
function ln({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = o(!1), c = cn.get(t) ?? g;
	return s(b, { children: [s("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			s(c, { size: "small" }),
			s("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			s(un, { at: e })
		]
	}), a.value && s("p", {
		class: "contact-item",
		dir: "auto",
		children: s(R, { text: [
			`${V(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var un = ({ at: e }) => s("time", {
	dateTime: e,
	title: re(e),
	children: k(e)
});
// src/contacts/sections/Links.tsx
function dn({ session: e, revision: t }) {
	let { data: n } = _(() => y("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? s("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => s("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [s(C, { size: "small" }), s("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && s("p", {
			class: "row small-text",
			children: [s(i, { size: "small" }), z("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var er = 2;
function tr({ contact: e, readOnly: n }) {
	let r = o(!1), i = o(!1), { busy: a, error: c, run: l } = N(), u = e.notes.data.value?.notes;
	if (!u || n && u.length === 0) return null;
	let d = i.value ? u : u.slice(0, er);
	return s("section", {
		class: "contact-section contact-notes",
		children: [
			s("h2", { children: [z("notes.title"), !n && !r.value && s(t, {
				bare: !0,
				small: !0,
				icon: oe,
				"aria-label": z("notes.addLong"),
				onClick: () => r.value = !0,
				children: z("notes.add")
			})] }),
			r.value && s(rr, {
				busy: a.value,
				onSave: async (t) => {
					(!t || await l(() => e.addNote(t))) && (r.value = !1);
				},
				onCancel: () => r.value = !1
			}),
			s(I, { text: c.value }),
			d.map((t) => s(nr, {
				note: t,
				onDelete: t.deletable && !n ? () => void l(() => e.deleteNote(t.note_id)) : null
			}, t.note_id)),
			d.length < u.length && s(t, {
				bare: !0,
				small: !0,
				onClick: () => i.value = !0,
				children: z("showMore")
			})
		]
	});
}
function nr({ note: { text: e, author: n, at: r }, onDelete: i }) {
	let c = o(!1), l = n.startsWith("agent:") ? a(n.slice(6)) : n.replace(/^key:/, "");
	return s("div", {
		class: "saved-note",
		children: [s(le, {
			text: e,
			markdown: !0
		}), s("div", {
			class: "row",
			children: [s("span", {
				class: "small-text soft grow",
				children: [
					l,
					", ",
					k(r)
				]
			}), i && s(t, {
				small: !0,
				...c.value ? {} : {
					bare: !0,
					icon: x,
					iconLabel: z("notes.delete")
				},
				onClick: c.value ? i : () => c.value = !0,
				onBlur: () => c.value = !1,
				children: c.value && z("notes.confirm")
			})]
		})]
	});
}
function rr({ busy: e, onSave: r, onCancel: i }) {
	let a = u(null);
	return n(() => a.current?.focus(), []), s("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), r(a.current?.value.trim() ?? "");
		},
		children: [s("textarea", {
			ref: a,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": z("notes.text")
		}), s("div", {
			class: "row",
			children: [s(t, {
				type: "submit",
				small: !0,
				disabled: e,
				children: z("save")
			}), s(t, {
				bare: !0,
				small: !0,
				onClick: i,
				children: D("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ir({ title: e, contacts: n, action: r, onSelect: i, disabled: a }) {
	return n.length === 0 ? null : s("section", {
		class: "contact-section",
		children: [s("h2", { children: e }), s("ul", {
			class: "contact-list",
			"aria-label": e,
			children: n.map((e) => s("li", {
				class: "row",
				children: [s("div", {
					class: "grow",
					children: [s("p", {
						class: "cut",
						dir: "auto",
						children: B(e)
					}), s("p", {
						class: "cut small-text soft",
						children: H(e)
					})]
				}), i && s(t, {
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
function ar({ contact: e, conversation: n, status: r, actions: i, readOnly: a = !1, selected: c, onOpen: l, children: u }) {
	let f = o(null), { busy: p, error: m, run: g } = N(), { value: _ } = e.profile.data, { value: v } = e.profile.problem, y = _?.identifiers ?? [], x = _ ? et(_, n?.attributes) : n?.attributes ?? {}, S = _?.attributes.name ?? n?.name ?? (_ ? B(_) : ""), C = Object.entries(x).filter(([e, t]) => (e !== "name" || t !== S) && !U(e, t, y)), w = !_ && v?.code === "not_allowed" && v.details.field === "through", E = _ !== null && !a, D = (e) => () => f.value = e;
	return s(b, { children: [
		s("section", {
			class: "contact-section contact-profile",
			"data-contact": _?.contact_id,
			children: [
				s("div", {
					class: "row who",
					children: [
						s(A, {
							name: S,
							class: "big"
						}),
						s("div", {
							class: "grow",
							children: [s("h2", {
								dir: "auto",
								children: S
							}), r]
						}),
						E && s(O, {
							label: z("menu"),
							icon: d,
							children: [
								s(t, {
									bare: !0,
									onClick: D("edit"),
									children: z("edit.title")
								}),
								s(t, {
									bare: !0,
									onClick: D("find"),
									children: z("merge.find")
								}),
								n && s(t, {
									bare: !0,
									onClick: D("link"),
									children: z("link.title")
								})
							]
						})
					]
				}),
				s("div", {
					class: "contact-actions",
					children: [i, _ && s(Q, { of: { contact: _.contact_id } })]
				}),
				s("dl", {
					class: "facts",
					children: [
						s(nn, { identifiers: y }),
						C.map(([e, t]) => s(tn, {
							name: e,
							value: t
						}, e)),
						u
					]
				}),
				s(ce, {
					label: z("tags.title"),
					addLabel: z("tags.add"),
					tags: _?.tags ?? [],
					available: h(n?.unit),
					onChange: E ? (t) => void g(() => e.changeTags(t)) : void 0
				}),
				n && s(dn, {
					session: n.session,
					revision: n.revision
				}),
				w && !a && s("p", {
					class: "small-text soft",
					children: z("notRouted")
				}),
				s(I, { text: m.value || (v && !a && !w ? T(v) : "") })
			]
		}),
		s(ir, {
			title: z("duplicates.title"),
			contacts: _?.duplicates ?? [],
			action: z("merge.go"),
			onSelect: E ? (e) => f.value = { merge: e } : null
		}),
		s(ir, {
			title: z("members.title"),
			contacts: _?.members ?? [],
			action: z("members.split"),
			disabled: p.value,
			onSelect: E ? (t) => void g(() => e.split(t.contact_id)) : null
		}),
		s(on, {
			contact: e,
			session: n?.session,
			selected: c,
			onOpen: l
		}),
		s(tr, {
			contact: e,
			readOnly: a
		}),
		s(or, {
			contact: e,
			conversation: n,
			open: f.value,
			onChange: (e) => f.value = e
		})
	] });
}
function or({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return s(it, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return s(lt, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await Z(t.session, e), t?.onLinked?.(e), a();
	}, c = n === "link";
	return s(ct, {
		title: z(c ? "link.title" : "merge.find"),
		hint: c ? z("link.hint") : "",
		action: z(c ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: c ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function sr({ summary: e, conversation: n, actions: i, onOpen: a, onClose: o }) {
	let { busy: c, error: u, run: d } = N(), f = async (t) => {
		await d(() => Z(t, e.contact_id)) && o();
	};
	return s(se, {
		label: B(e),
		class: "form-dialog contact-dialog",
		onClose: o,
		children: [l.value ? s(cr, {
			id: e.contact_id,
			actions: i,
			onOpen: a
		}) : s(lr, {
			summary: e,
			actions: i
		}), s("div", {
			class: "contact-section",
			children: [s(I, { text: u.value }), s("div", {
				class: "row actions",
				children: [s(t, {
					onClick: o,
					children: D("form.close")
				}), n && s(t, {
					disabled: c.value,
					onClick: () => void f(n.session),
					children: s("span", {
						class: "cut",
						children: z("link.named", { name: r(n.name) })
					})
				})]
			})]
		})]
	});
}
function cr({ id: e, actions: t, onOpen: n }) {
	return s(ar, {
		contact: X(e),
		actions: t,
		onOpen: n
	});
}
function lr({ summary: e, actions: t }) {
	let n = B(e);
	return s("section", {
		class: "contact-section",
		children: [
			s("div", {
				class: "row who",
				children: [s(A, {
					name: n,
					class: "big"
				}), s("div", {
					class: "grow",
					children: [s("h2", {
						dir: "auto",
						children: n
					}), s("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(r).join(", ")
					})]
				})]
			}),
			s("div", {
				class: "contact-actions",
				children: t
			}),
			s("dl", {
				class: "facts",
				children: s(nn, { identifiers: e.identifiers })
			}),
			s("p", {
				class: "small-text soft",
				children: z("summaryOnly")
			})
		]
	});
}
export { Q as a, $ as i, ar as n, X as o, tn as r, Y as s, sr as t };
