import { $ as e, $n as t, At as n, B as r, C as i, D as a, Dn as o, E as s, En as c, Fn as l, Gn as u, Ht as d, It as f, Jn as p, Jt as m, Kt as h, Lt as g, Mt as _, Nt as v, O as y, Qn as b, R as x, Rn as S, Rt as ee, S as C, T as w, Tn as T, b as E, bt as D, cn as te, en as O, g as k, in as A, it as ne, mn as j, mt as re, nn as ie, rt as ae, st as oe, tn as se, u as ce, ut as le, x as M, yn as N, z as P } from "./shared.js";
import { b as F, n as ue, x as de } from "./talk.js";
import { i as I, n as L, r as R, t as z } from "./labels.js";
import { C as et, S as tt } from "./channels.js";
// src/contacts/profile.ts
var nt = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function B(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
var V = ({ record: e }) => e !== void 0 && e.ended === null;
function rt(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(V), ...n.filter((e) => !V(e))];
}
// src/contacts/dialogs/EditDialog.tsx
var H = [
	"email",
	"phone",
	"customer"
], it = ({ key: e, value: t }) => ({
	kind: e,
	value: t.trim()
}), U = (e, t) => e.filter((e) => e.value.trim() && !t.some(({ key: t, value: n }) => t === e.key && n === e.value)).map(it);
function at({ attributes: e, conversation_attributes: t, identifiers: n }) {
	let r = new Map(Object.entries(t).filter(([e, t]) => !B(e, t, n))), i = new Map(Object.entries(e));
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
	let { current: r } = p(t), i = r.identifiers.filter(({ kind: e }) => H.some((t) => t === e)).map(({ kind: e, value: t }) => ({
		key: e,
		value: t,
		isStored: !0
	})), a = S(i), o = S(at(r)), { busy: c, error: l, run: u } = C(), d = async () => {
		let t = {
			...function(e, t) {
				let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
				return {
					set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
					remove: Object.keys(e).filter((e) => !n.has(e))
				};
			}(r.attributes, o.value),
			add_identifiers: U(a.value, i),
			remove_identifiers: U(i, a.value)
		};
		(Object.values(t).every((e) => Object.keys(e).length === 0) || await u(() => e.edit(t))) && n();
	};
	return f(s, {
		title: I("edit.title"),
		action: I("save"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void d(),
		onClose: n,
		children: [f(W, {
			kind: "attribute",
			rows: o.value,
			onChange: (e) => o.value = e
		}), f(W, {
			kind: "identifier",
			rows: a.value,
			onChange: (e) => a.value = e
		})]
	});
}
function W({ kind: t, rows: n, onChange: r }) {
	let i = p(null), a = (e, t) => r(n.map((n, r) => r === e ? {
		...n,
		...t
	} : n));
	return f("fieldset", {
		ref: i,
		class: "options",
		children: [
			f("legend", { children: I(`edit.${t}s`) }),
			n.map((i, o) => f("div", {
				class: "contact-row",
				children: [
					f(st, {
						kind: t,
						row: i,
						onChange: (e) => a(o, { key: e })
					}),
					f("input", {
						class: "field",
						dir: "auto",
						"aria-label": i.isStored ? R(i.key) : I(`edit.${t}Value`),
						value: i.value,
						placeholder: i.inherited,
						onInput: ({ currentTarget: e }) => a(o, { value: e.value })
					}),
					f(P, {
						bare: !0,
						small: !0,
						icon: e,
						iconLabel: I("edit.remove", { name: i.value || R(i.key) }),
						onClick: () => r(n.filter((e) => e !== i))
					})
				]
			}, o)),
			f(P, {
				bare: !0,
				small: !0,
				icon: D,
				onClick: () => {
					r([...n, {
						key: t === "identifier" ? H[0] : "",
						value: ""
					}]), setTimeout(() => i.current?.querySelector(".contact-row:last-of-type .field")?.focus());
				},
				children: I(`edit.${t}Add`)
			})
		]
	});
}
function st({ kind: e, row: t, onChange: n }) {
	if (t.isStored) return f("span", {
		class: "cut soft",
		children: R(t.key)
	});
	let r = {
		class: "field",
		"aria-label": I(`edit.${e}Key`),
		value: t.key
	};
	return e === "attribute" ? f("input", {
		...r,
		required: t.value !== "",
		onInput: ({ currentTarget: e }) => n(e.value)
	}) : f("select", {
		...r,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: H.map((e) => f("option", {
			value: e,
			children: R(e)
		}, e))
	});
}
// src/contacts/search.ts
var ct = 250, lt = 2, G = {
	contacts: [],
	error: "",
	isDone: !1
};
function K(e) {
	let t = e.trim(), n = S({
		q: "",
		...G
	});
	return b(() => {
		if (t.length < lt) return;
		let e = !0, r = setTimeout(async () => {
			let r = await O("GET /v1/contacts", { query: { q: t } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: M(e)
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
	}, [t]), n.value.q === t ? n.value : G;
}
// src/contacts/dialogs/FindDialog.tsx
function ut({ title: e, hint: t, action: n, except: i, onSelect: o, onClose: c }) {
	let l = S(""), u = S(""), { busy: d, error: p, run: m } = C(), h = K(l.value), g = h.contacts.filter(({ contact_id: e }) => e !== i), _ = g.find(({ contact_id: e }) => e === u.value);
	return f(s, {
		title: e,
		action: n,
		disabled: !_ || d.value,
		error: p.value || h.error,
		onSubmit: () => _ && void m(() => o(_)),
		onClose: c,
		children: [
			t && f("p", {
				class: "soft",
				children: t
			}),
			f(r, {
				label: I("find.label"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => l.value = e.value
			}),
			f("fieldset", {
				class: "options",
				hidden: g.length === 0,
				children: [f("legend", {
					class: "unseen",
					children: I("find.results")
				}), f("div", {
					class: "scrolls",
					children: g.map((e) => f(a, {
						name: "contact",
						value: e.contact_id,
						checked: e === _,
						detail: z(e),
						onSelect: () => u.value = e.contact_id,
						children: L(e)
					}, e.contact_id))
				})]
			}),
			f("p", {
				class: "soft",
				role: "status",
				children: h.isDone && !h.error && I(g.length ? "find.count" : "find.none", { count: g.length })
			})
		]
	});
}
// src/contacts/dialogs/MergeDialog.tsx
function dt({ contact: e, profile: t, other: n, onClose: r }) {
	let i = S(!1), o = S(new Map()), { busy: c, error: l, run: u } = C(), [d, p] = i.value ? [n, t] : [t, n], m = function(e, t) {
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
		await u(() => e.merge(d.contact_id, p.contact_id, t)) && r();
	};
	return f(s, {
		title: I("merge.title"),
		action: I("merge.go"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void h(),
		onClose: r,
		children: [
			f("p", {
				class: "soft",
				children: I("merge.hint")
			}),
			f("fieldset", {
				class: "options",
				children: [f("legend", { children: I("merge.survivor") }), [t, n].map((e) => f(a, {
					name: "survivor",
					value: e.contact_id,
					checked: e === d,
					detail: z(e),
					status: e === t && I("merge.current"),
					onSelect: () => i.value = e === n,
					children: L(e)
				}, e.contact_id))]
			}),
			m.map(({ key: e, values: t, kept: n }) => f("fieldset", {
				class: "options",
				children: [f("legend", { children: I("merge.value", { name: R(e) }) }), t.map((t) => f(a, {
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
var en = 25, tn = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new E(() => O("GET /v1/contacts/{contact}", n)), this.history = new E(() => this.readHistory(e, "")), this.notes = new E(() => O("GET /v1/contacts/{contact}/notes", n));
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
			await A("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: j(),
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
		await n().catch((e) => e instanceof te && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await A("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: j(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await A("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await A("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: j(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await A("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: j(),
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
		return O("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function q(e, t = "", n = null) {
	let r = u(() => new tn(e, t), [e, t]);
	return b(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function J(e, t) {
	await A("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: j(),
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
function Y({ of: e }) {
	if (!se.value || !d()) return null;
	let { href: t, target: n } = ce("", "admin");
	return f(k, {
		label: I("privacy.menu"),
		icon: _,
		worded: !0,
		children: nn.map((r) => f(P, {
			bare: !0,
			onClick: () => open(`${t}?${new URLSearchParams({
				page: "privacy",
				tab: r,
				...e
			})}`, n),
			children: I(`privacy.${r}`)
		}, r))
	});
}
// src/contacts/sections/Facts.tsx
function X({ label: e, children: t }) {
	return f("div", { children: [f("dt", { children: e }), f("dd", { children: t })] });
}
function Z({ name: e, value: t }) {
	return e === "system.deferred" ? null : f("div", { children: [f("dt", { children: R(e) }), f("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? c(t) : f(F, { text: t })
	})] });
}
function Q({ identifiers: e }) {
	return f(t, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => f(X, {
		label: R(e),
		children: f("span", {
			class: "row",
			children: [f("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), f(rn, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function rn({ verified: e }) {
	let t = I(e ? "verified" : "unverified");
	return f("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? f(_, {
			size: "small",
			class: "proved"
		}) : f(n, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var an = 4;
function on({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = S(!1), { busy: a, error: o, run: s } = C(), { entries: c = [], cursor: l = null } = e.history.data.value ?? {}, u = rt(c, t);
	if (u.length === 0 && !l) return null;
	let d = i.value ? u : u.slice(0, an);
	return f("section", {
		class: "contact-section contact-history",
		children: [
			f("h2", { children: [I("history.title"), f("span", {
				class: "small-text soft",
				children: l ? `${u.length}+` : u.length
			})] }),
			f("ul", {
				class: "past",
				children: d.map((e) => f("li", { children: [e.record && f(sn, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && f(ln, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(d.length < u.length || l) && f(P, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					d.length === u.length && s(() => e.loadOlder()), i.value = !0;
				},
				children: I("showMore")
			}),
			f(w, { text: o.value })
		]
	});
}
function sn({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: a, disposition: o, last_agent: s, channel: c } = t, l = [
		m(a),
		o && h(o),
		s && g(s)
	].filter(Boolean).join(", ");
	return f("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: l,
		onClick: () => r(t),
		children: [
			f(et, {
				channel: c,
				size: "small"
			}),
			f("span", {
				class: "cut",
				children: [
					V(e) && f("b", { children: [I("history.open"), " "] }),
					f(tt, {
						channel: c,
						bare: !0
					}),
					" ",
					l
				]
			}),
			f(un, { at: e.at })
		]
	});
}
var cn = new Map([["call", le], ["email", re]]);
function ln({ at: e, item: { kind: n, title: r, text: i, url: a } }) {
	let o = S(!1), s = cn.get(n) ?? oe;
	return f(t, { children: [f("button", {
		type: "button",
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value,
		children: [
			f(s, { size: "small" }),
			f("span", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			f(un, { at: e })
		]
	}), o.value && f("p", {
		class: "contact-item",
		dir: "auto",
		children: f(F, { text: [
			`${R(n)}: ${r}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var un = ({ at: e }) => f("time", {
	dateTime: e,
	title: T(e),
	children: o(e)
});
// src/contacts/sections/Links.tsx
function dn({ session: e, revision: t }) {
	let { data: n } = i(() => O("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? f("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => f("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [f(ne, { size: "small" }), f("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && f("p", {
			class: "row small-text",
			children: [f(v, { size: "small" }), I("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var er = 2;
function tr({ contact: e, readOnly: t }) {
	let n = S(!1), r = S(!1), { busy: i, error: a, run: o } = C(), s = e.notes.data.value?.notes;
	if (!s || t && s.length === 0) return null;
	let c = r.value ? s : s.slice(0, er);
	return f("section", {
		class: "contact-section contact-notes",
		children: [
			f("h2", { children: [I("notes.title"), !t && !n.value && f(P, {
				bare: !0,
				small: !0,
				icon: D,
				"aria-label": I("notes.addLong"),
				onClick: () => n.value = !0,
				children: I("notes.add")
			})] }),
			n.value && f(rr, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await o(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			f(w, { text: a.value }),
			c.map((n) => f(nr, {
				note: n,
				onDelete: n.deletable && !t ? () => void o(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			c.length < s.length && f(P, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: I("showMore")
			})
		]
	});
}
function nr({ note: { text: t, author: n, at: r }, onDelete: i }) {
	let a = S(!1), s = n.startsWith("agent:") ? g(n.slice(6)) : n.replace(/^key:/, "");
	return f("div", {
		class: "saved-note",
		children: [f(de, {
			text: t,
			markdown: !0
		}), f("div", {
			class: "row",
			children: [f("span", {
				class: "small-text soft grow",
				children: [
					s,
					", ",
					o(r)
				]
			}), i && f(P, {
				small: !0,
				...a.value ? {} : {
					bare: !0,
					icon: e,
					iconLabel: I("notes.delete")
				},
				onClick: a.value ? i : () => a.value = !0,
				onBlur: () => a.value = !1,
				children: a.value && I("notes.confirm")
			})]
		})]
	});
}
function rr({ busy: e, onSave: t, onCancel: n }) {
	let r = p(null);
	return b(() => r.current?.focus(), []), f("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [f("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": I("notes.text")
		}), f("div", {
			class: "row",
			children: [f(P, {
				type: "submit",
				small: !0,
				disabled: e,
				children: I("save")
			}), f(P, {
				bare: !0,
				small: !0,
				onClick: n,
				children: N("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function ir({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : f("section", {
		class: "contact-section",
		children: [f("h2", { children: e }), f("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => f("li", {
				class: "row",
				children: [f("div", {
					class: "grow",
					children: [f("p", {
						class: "cut",
						dir: "auto",
						children: L(e)
					}), f("p", {
						class: "cut small-text soft",
						children: z(e)
					})]
				}), r && f(P, {
					small: !0,
					disabled: i,
					"aria-label": `${n}: ${L(e)}`,
					onClick: () => r(e),
					children: n
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function $({ contact: e, conversation: n, status: r, actions: i, readOnly: a = !1, selected: o, onOpen: s, children: c }) {
	let l = S(null), { busy: u, error: d, run: p } = C(), { value: m } = e.profile.data, { value: h } = e.profile.problem, g = m?.identifiers ?? [], _ = m ? nt(m, n?.attributes) : n?.attributes ?? {}, v = m?.attributes.name ?? n?.name ?? (m ? L(m) : ""), y = Object.entries(_).filter(([e, t]) => (e !== "name" || t !== v) && !B(e, t, g)), b = !m && h?.code === "not_allowed" && h.details.field === "through", T = m !== null && !a, E = (e) => () => l.value = e;
	return f(t, { children: [
		f("section", {
			class: "contact-section contact-profile",
			"data-contact": m?.contact_id,
			children: [
				f("div", {
					class: "row who",
					children: [
						f(x, {
							name: v,
							class: "big"
						}),
						f("div", {
							class: "grow",
							children: [f("h2", {
								dir: "auto",
								children: v
							}), r]
						}),
						T && f(k, {
							label: I("menu"),
							icon: ae,
							children: [
								f(P, {
									bare: !0,
									onClick: E("edit"),
									children: I("edit.title")
								}),
								f(P, {
									bare: !0,
									onClick: E("find"),
									children: I("merge.find")
								}),
								n && f(P, {
									bare: !0,
									onClick: E("link"),
									children: I("link.title")
								})
							]
						})
					]
				}),
				f("div", {
					class: "contact-actions",
					children: [i, m && f(Y, { of: { contact: m.contact_id } })]
				}),
				f("dl", {
					class: "facts",
					children: [
						f(Q, { identifiers: g }),
						y.map(([e, t]) => f(Z, {
							name: e,
							value: t
						}, e)),
						c
					]
				}),
				f(ue, {
					label: I("tags.title"),
					addLabel: I("tags.add"),
					tags: m?.tags ?? [],
					available: ee(n?.unit),
					onChange: T ? (t) => void p(() => e.changeTags(t)) : void 0
				}),
				n && f(dn, {
					session: n.session,
					revision: n.revision
				}),
				b && !a && f("p", {
					class: "small-text soft",
					children: I("notRouted")
				}),
				f(w, { text: d.value || (h && !a && !b ? M(h) : "") })
			]
		}),
		f(ir, {
			title: I("duplicates.title"),
			contacts: m?.duplicates ?? [],
			action: I("merge.go"),
			onSelect: T ? (e) => l.value = { merge: e } : null
		}),
		f(ir, {
			title: I("members.title"),
			contacts: m?.members ?? [],
			action: I("members.split"),
			disabled: u.value,
			onSelect: T ? (t) => void p(() => e.split(t.contact_id)) : null
		}),
		f(on, {
			contact: e,
			session: n?.session,
			selected: o,
			onOpen: s
		}),
		f(tr, {
			contact: e,
			readOnly: a
		}),
		f(ar, {
			contact: e,
			conversation: n,
			open: l.value,
			onChange: (e) => l.value = e
		})
	] });
}
function ar({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return f(ot, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return f(dt, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await J(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return f(ut, {
		title: I(s ? "link.title" : "merge.find"),
		hint: s ? I("link.hint") : "",
		action: I(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/dialogs/ContactDialog.tsx
function or({ summary: e, conversation: t, actions: n, onOpen: r, onClose: i }) {
	let { busy: a, error: o, run: s } = C(), c = async (t) => {
		await s(() => J(t, e.contact_id)) && i();
	};
	return f(y, {
		label: L(e),
		class: "form-dialog contact-dialog",
		onClose: i,
		children: [ie.value ? f(sr, {
			id: e.contact_id,
			actions: n,
			onOpen: r
		}) : f(cr, {
			summary: e,
			actions: n
		}), f("div", {
			class: "contact-section",
			children: [f(w, { text: o.value }), f("div", {
				class: "row actions",
				children: [f(P, {
					onClick: i,
					children: N("form.close")
				}), t && f(P, {
					disabled: a.value,
					onClick: () => void c(t.session),
					children: f("span", {
						class: "cut",
						children: I("link.named", { name: l(t.name) })
					})
				})]
			})]
		})]
	});
}
function sr({ id: e, actions: t, onOpen: n }) {
	return f($, {
		contact: q(e),
		actions: t,
		onOpen: n
	});
}
function cr({ summary: e, actions: t }) {
	let n = L(e);
	return f("section", {
		class: "contact-section",
		children: [
			f("div", {
				class: "row who",
				children: [f(x, {
					name: n,
					class: "big"
				}), f("div", {
					class: "grow",
					children: [f("h2", {
						dir: "auto",
						children: n
					}), f("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(l).join(", ")
					})]
				})]
			}),
			f("div", {
				class: "contact-actions",
				children: t
			}),
			f("dl", {
				class: "facts",
				children: f(Q, { identifiers: e.identifiers })
			}),
			f("p", {
				class: "small-text soft",
				children: I("summaryOnly")
			})
		]
	});
}
export { Y as a, X as i, $ as n, q as o, Z as r, K as s, or as t };
