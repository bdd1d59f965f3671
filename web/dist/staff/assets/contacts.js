const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./dialogs-ContactDialog.js","./shared.js","./shared.css","./labels.js","./dialogs-EditDialog.js","./dialogs-FindDialog.js","./dialogs-MergeDialog.js"])))=>i.map(i=>d[i]);
import { $ as e, Bn as t, Br as n, En as r, Er as i, Et as a, Ft as o, H as s, Ht as c, In as l, Ir as u, Jt as d, Mn as f, Mt as p, Nr as m, O as h, Q as g, Rt as _, Vr as v, X as y, Xn as b, Z as x, at as S, bn as C, br as w, cn as T, dt as ee, et as E, fn as D, fr as O, ft as k, jt as te, ln as ne, mn as re, mr as A, on as ie, or as ae, pn as j, pr as oe, tr as M, wn as se } from "./shared.js";
import { C as N, t as ce, w as le } from "./talk.js";
import { i as P, n as F, r as I, t as ue } from "./labels.js";
import { H as de, V as L } from "./channels.js";
// src/contacts/deferred.ts
var R = y(async () => (await w(async () => {
	let { ContactDialog: e } = await import("./dialogs-ContactDialog.js");
	return { ContactDialog: e };
}, __vite__mapDeps([0,1,2,3]), import.meta.url)).ContactDialog), z = y(async () => (await w(async () => {
	let { EditDialog: e } = await import("./dialogs-EditDialog.js");
	return { EditDialog: e };
}, __vite__mapDeps([4,1,2,3]), import.meta.url)).EditDialog), B = y(async () => (await w(async () => {
	let { FindDialog: e } = await import("./dialogs-FindDialog.js");
	return { FindDialog: e };
}, __vite__mapDeps([5,1,2,3]), import.meta.url)).FindDialog), V = y(async () => (await w(async () => {
	let { MergeDialog: e } = await import("./dialogs-MergeDialog.js");
	return { MergeDialog: e };
}, __vite__mapDeps([6,1,2,3]), import.meta.url)).MergeDialog), H = 25, et = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new x(() => f("GET /v1/contacts/{contact}", n)), this.history = new x(() => this.readHistory(e, "")), this.notes = new x(() => f("GET /v1/contacts/{contact}/notes", n));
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
			await t("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: n,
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
		await n().catch((e) => e instanceof b && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await t("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: M(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: n, query: r } = this.target();
		await t("DELETE /v1/contacts/{contact}/notes/{note}", {
			path: {
				...n,
				note: e
			},
			query: r
		}), await this.notes.load();
	}
	async merge(e, n, r) {
		let i = {
			...this.target(),
			path: { contact: e }
		};
		await t("POST /v1/contacts/{contact}/merge", {
			...i,
			body: {
				id: M(),
				from: n,
				values: r
			}
		}), await this.load();
	}
	async split(e) {
		await t("POST /v1/contacts/{contact}/split", {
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
			limit: H
		};
		return f("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function tt(e, t = "", r = null) {
	let i = m(() => new et(e, t), [e, t]);
	return n(() => (i.load(), () => i.cancel()), [i, r]), i;
}
async function U(e, n) {
	await t("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: M(),
			contact_id: n
		}
	});
}
// src/contacts/PrivacyMenu.tsx
var nt = [
	"holds",
	"export",
	"erasure"
];
function W({ of: e }) {
	if (!l.value || !C()) return null;
	let { href: t, target: n } = s("inbox", "admin");
	return D(h, {
		label: P("privacy.menu"),
		icon: T,
		worded: !0,
		children: nt.map((r) => D(k, {
			bare: !0,
			onClick: () => open(`${t}?${new URLSearchParams({
				page: "privacy",
				tab: r,
				...e
			})}`, n),
			children: P(`privacy.${r}`)
		}, r))
	});
}
// src/contacts/profile.ts
var rt = (e, t = {}) => ({
	...e.conversation_attributes,
	...t,
	...e.attributes
});
function G(e, t, n) {
	let r = e === "mail" ? "email" : e, i = t.replace("(0)", "").replace(/\D/g, "").replace(/^0+/, ""), a = t.trim().normalize("NFKC").toLowerCase();
	return n.some((e) => e.kind === r && (r === "phone" ? i.length > 5 && e.value.endsWith(i) : e.value === a));
}
function it(e, t) {
	return Object.entries(e).flatMap(([e, n]) => {
		let r = Object.hasOwn(t, e) ? t[e] : void 0;
		return r === void 0 || r === n ? [] : [{
			key: e,
			values: [n, r]
		}];
	});
}
function at(e, t) {
	let n = new Map(t.map(({ key: e, value: t }) => [e.trim(), t.trim()]).filter(([e, t]) => e && t));
	return {
		set: Object.fromEntries([...n].filter(([t, n]) => e[t] !== n)),
		remove: Object.keys(e).filter((e) => !n.has(e))
	};
}
var K = ({ record: e }) => e !== void 0 && e.ended === null;
function ot(e, t = "") {
	let n = e.filter(({ record: e }) => e?.session !== t);
	return [...n.filter(K), ...n.filter((e) => !K(e))];
}
// src/contacts/sections/Facts.tsx
var st = /^(system\.(knowledge|forwarded_to|continues)|staff\.email_cc)$/;
function q({ label: e, children: t }) {
	return D("div", { children: [D("dt", { children: e }), D("dd", { children: t })] });
}
function J({ name: e, value: t }) {
	return e === "system.deferred" || st.test(e) ? null : D("div", { children: [D("dt", { children: I(e) }), D("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? oe(t) : D(N, { text: t })
	})] });
}
function Y({ identifiers: e }) {
	let t = e.filter(({ kind: e }) => e === "email").map(({ value: e }) => e), n = e.filter(({ kind: e, value: n }) => e !== "channel" || !t.includes(n));
	return D(v, { children: n.map(({ kind: e, value: t, scope: n, verified: r }) => D(q, {
		label: I(e),
		children: D("span", {
			class: "row",
			children: [D("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), D(ct, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function ct({ verified: e }) {
	let t = P(e ? "verified" : "unverified");
	return D("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? D(T, {
			size: "small",
			class: "proved"
		}) : D(ie, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var lt = 4;
function ut({ contact: t, session: n, selected: r, onOpen: a }) {
	let o = i(!1), { busy: s, error: c, run: l } = e(), { entries: u = [], cursor: d = null } = t.history.data.value ?? {}, f = ot(u, n);
	if (f.length === 0 && !d) return null;
	let p = o.value ? f : f.slice(0, lt);
	return D("section", {
		class: "contact-section contact-history",
		children: [
			D("h2", { children: [P("history.title"), D("span", {
				class: "small-text soft",
				children: d ? `${f.length}+` : f.length
			})] }),
			D("ul", {
				class: "past",
				children: p.map((e) => D("li", { children: [e.record && D(dt, {
					entry: e,
					record: e.record,
					selected: r,
					onOpen: a
				}), e.item && D(tn, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(p.length < f.length || d) && D(k, {
				bare: !0,
				small: !0,
				disabled: s.value,
				onClick: () => {
					p.length === f.length && l(() => t.loadOlder()), o.value = !0;
				},
				children: P("showMore")
			}),
			D(S, { text: c.value })
		]
	});
}
function dt({ entry: e, record: t, selected: n, onOpen: i }) {
	let { session: a, service: o, disposition: s, last_agent: c, channel: l } = t, u = [
		r(o),
		s && se(s),
		c && j(c)
	].filter(Boolean).join(", ");
	return D("button", {
		type: "button",
		"aria-current": n === a ? "true" : void 0,
		title: u,
		onClick: () => i(t),
		children: [
			D(de, {
				channel: l,
				size: "small"
			}),
			D("span", {
				class: "cut",
				children: [
					K(e) && D("b", { children: [P("history.open"), " "] }),
					D(L, {
						channel: l,
						bare: !0
					}),
					" ",
					u
				]
			}),
			D(X, { at: e.at })
		]
	});
}
var en = new Map([["call", _], ["email", c]]);
function tn({ at: e, item: { kind: t, title: n, text: r, url: a } }) {
	let s = i(!1), c = en.get(t) ?? o;
	return D(v, { children: [D("button", {
		type: "button",
		"aria-expanded": s.value,
		onClick: () => s.value = !s.value,
		children: [
			D(c, { size: "small" }),
			D("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			D(X, { at: e })
		]
	}), s.value && D("p", {
		class: "contact-item",
		dir: "auto",
		children: D(N, { text: [
			`${I(t)}: ${n}`,
			r,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var X = ({ at: e }) => D("time", {
	dateTime: e,
	title: O(e),
	children: A(e)
});
// src/contacts/sections/Links.tsx
function nn({ session: e, revision: t }) {
	let { data: n } = E(() => f("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? D("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => D("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [D(p, { size: "small" }), D("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && D("p", {
			class: "row small-text",
			children: [D(ne, { size: "small" }), P("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var rn = 2;
function an({ contact: t, readOnly: n }) {
	let r = i(!1), a = i(!1), { busy: o, error: s, run: c } = e(), l = t.notes.data.value?.notes;
	if (!l || n && l.length === 0) return null;
	let u = a.value ? l : l.slice(0, rn);
	return D("section", {
		class: "contact-section contact-notes",
		children: [
			D("h2", { children: [P("notes.title"), !n && !r.value && D(k, {
				bare: !0,
				small: !0,
				icon: d,
				"aria-label": P("notes.addLong"),
				onClick: () => r.value = !0,
				children: P("notes.add")
			})] }),
			r.value && D(Z, {
				busy: o.value,
				onSave: async (e) => {
					(!e || await c(() => t.addNote(e))) && (r.value = !1);
				},
				onCancel: () => r.value = !1
			}),
			D(S, { text: s.value }),
			u.map((e) => D(on, {
				note: e,
				onDelete: e.deletable && !n ? () => void c(() => t.deleteNote(e.note_id)) : null
			}, e.note_id)),
			u.length < l.length && D(k, {
				bare: !0,
				small: !0,
				onClick: () => a.value = !0,
				children: P("showMore")
			})
		]
	});
}
function on({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let o = i(!1), s = t.startsWith("agent:") ? j(t.slice(6)) : t.replace(/^key:/, "");
	return D("div", {
		class: "saved-note",
		children: [D(le, {
			text: e,
			markdown: !0
		}), D("div", {
			class: "row",
			children: [D("span", {
				class: "small-text soft grow",
				children: [
					s,
					", ",
					A(n)
				]
			}), r && D(k, {
				small: !0,
				...o.value ? {} : {
					bare: !0,
					icon: a,
					iconLabel: P("notes.delete")
				},
				onClick: o.value ? r : () => o.value = !0,
				onBlur: () => o.value = !1,
				children: o.value && P("notes.confirm")
			})]
		})]
	});
}
function Z({ busy: e, onSave: t, onCancel: r }) {
	let i = u(null);
	return n(() => i.current?.focus(), []), D("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(i.current?.value.trim() ?? "");
		},
		children: [D("textarea", {
			ref: i,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": P("notes.text")
		}), D("div", {
			class: "row",
			children: [D(k, {
				type: "submit",
				small: !0,
				disabled: e,
				children: P("save")
			}), D(k, {
				bare: !0,
				small: !0,
				onClick: r,
				children: ae("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function Q({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : D("section", {
		class: "contact-section",
		children: [D("h2", { children: e }), D("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => D("li", {
				class: "row",
				children: [D("div", {
					class: "grow",
					children: [D("p", {
						class: "cut",
						dir: "auto",
						children: F(e)
					}), D("p", {
						class: "cut small-text soft",
						children: ue(e)
					})]
				}), r && D(k, {
					small: !0,
					disabled: i,
					"aria-label": `${n}: ${F(e)}`,
					onClick: () => r(e),
					children: n
				})]
			}, e.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function sn({ contact: t, conversation: n, status: r, actions: a, rareActions: o, readOnly: s = !1, selected: c, onOpen: l, children: u }) {
	let d = i(null), { busy: f, error: p, run: m } = e(), { value: _ } = t.profile.data, { value: y } = t.profile.problem, b = _?.identifiers ?? [], x = _ ? rt(_, n?.attributes) : n?.attributes ?? {}, C = _?.attributes.name ?? n?.name ?? (_ ? F(_) : ""), w = Object.entries(x).filter(([e, t]) => (e !== "name" || t !== C) && !G(e, t, b)), T = !_ && y?.code === "not_allowed" && y.details.field === "through", E = _ !== null && !s, O = (e) => () => d.value = e;
	return D(v, { children: [
		D("section", {
			class: "contact-section contact-profile",
			"data-contact": _?.contact_id,
			children: [
				D("div", {
					class: "row who",
					children: [
						D(ee, {
							name: C,
							class: "big"
						}),
						D("div", {
							class: "grow",
							children: [D("h2", {
								dir: "auto",
								children: C
							}), r]
						}),
						E && D(h, {
							label: P("menu"),
							icon: te,
							children: [
								D(k, {
									bare: !0,
									onClick: O("edit"),
									children: P("edit.title")
								}),
								D(k, {
									bare: !0,
									onClick: O("find"),
									children: P("merge.find")
								}),
								n && D(k, {
									bare: !0,
									onClick: O("link"),
									children: P("link.title")
								})
							]
						})
					]
				}),
				D("div", {
					class: "contact-actions",
					children: a
				}),
				D("dl", {
					class: "facts",
					children: [
						D(Y, { identifiers: b }),
						w.map(([e, t]) => D(J, {
							name: e,
							value: t
						}, e)),
						u
					]
				}),
				D(ce, {
					label: P("tags.title"),
					addLabel: P("tags.add"),
					tags: _?.tags ?? [],
					available: re(n?.unit),
					onChange: E ? (e) => void m(() => t.changeTags(e)) : void 0
				}),
				n && D(nn, {
					session: n.session,
					revision: n.revision
				}),
				D("div", {
					class: "contact-actions",
					children: [o, _ && D(W, { of: { contact: _.contact_id } })]
				}),
				T && !s && D("p", {
					class: "small-text soft",
					children: P("notRouted")
				}),
				D(S, { text: p.value || (y && !s && !T ? g(y) : "") })
			]
		}),
		D(Q, {
			title: P("duplicates.title"),
			contacts: _?.duplicates ?? [],
			action: P("merge.go"),
			onSelect: E ? (e) => d.value = { merge: e } : null
		}),
		D(Q, {
			title: P("members.title"),
			contacts: _?.members ?? [],
			action: P("members.split"),
			disabled: f.value,
			onSelect: E ? (e) => void m(() => t.split(e.contact_id)) : null
		}),
		D(ut, {
			contact: t,
			session: n?.session,
			selected: c,
			onOpen: l
		}),
		D(an, {
			contact: t,
			readOnly: s
		}),
		D(cn, {
			contact: t,
			conversation: n,
			open: d.value,
			onChange: (e) => d.value = e
		})
	] });
}
function cn({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return D(z, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return D(V, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await U(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return D(B, {
		title: P(s ? "link.title" : "merge.find"),
		hint: s ? P("link.hint") : "",
		action: P(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/search.ts
var ln = 250, $ = {
	contacts: [],
	error: "",
	isDone: !1
};
function un(e, t = null) {
	let r = e.trim(), a = i({
		q: "",
		...$
	});
	return n(() => {
		if (r.length < 2) return;
		let e = !0, t = setTimeout(async () => {
			let t = await f("GET /v1/contacts", { query: { q: r } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: g(e)
			}));
			e && (a.value = {
				q: r,
				...t,
				isDone: !0
			});
		}, ln);
		return () => {
			e = !1, clearTimeout(t);
		};
	}, [r, t]), a.value.q === r ? a.value : $;
}
export { Y as a, G as c, tt as d, R as f, q as i, W as l, sn as n, at as o, J as r, it as s, un as t, U as u };
