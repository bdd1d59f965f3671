const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./dialogs-ContactDialog.js","./shared.js","./shared.css","./labels.js","./dialogs-EditDialog.js","./dialogs-FindDialog.js","./dialogs-MergeDialog.js"])))=>i.map(i=>d[i]);
import { $n as e, $t as t, A as n, Dr as r, Er as i, F as a, Fn as o, I as s, Kn as c, M as l, Mt as u, N as d, Ot as f, P as p, Qt as m, Rt as h, Sr as g, St as _, Tn as v, Tt as y, V as b, Vn as x, Xt as S, b as C, er as w, fr as T, gt as E, hn as D, in as ee, kn as O, ln as te, nn as k, nt as A, pn as ne, rn as j, sr as M, tr as N, tt as re, xn as P, xt as ie, yr as ae } from "./shared.js";
import { S as oe, n as se, x as F } from "./talk.js";
import { i as I, n as L, r as R, t as ce } from "./labels.js";
import { F as le, I as ue } from "./channels.js";
// src/contacts/deferred.ts
var de = l(async () => (await M(async () => {
	let { ContactDialog: e } = await import("./dialogs-ContactDialog.js");
	return { ContactDialog: e };
}, __vite__mapDeps([0,1,2,3]), import.meta.url)).ContactDialog), z = l(async () => (await M(async () => {
	let { EditDialog: e } = await import("./dialogs-EditDialog.js");
	return { EditDialog: e };
}, __vite__mapDeps([4,1,2,3]), import.meta.url)).EditDialog), B = l(async () => (await M(async () => {
	let { FindDialog: e } = await import("./dialogs-FindDialog.js");
	return { FindDialog: e };
}, __vite__mapDeps([5,1,2,3]), import.meta.url)).FindDialog), V = l(async () => (await M(async () => {
	let { MergeDialog: e } = await import("./dialogs-MergeDialog.js");
	return { MergeDialog: e };
}, __vite__mapDeps([6,1,2,3]), import.meta.url)).MergeDialog), H = 25, et = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new d(() => P("GET /v1/contacts/{contact}", n)), this.history = new d(() => this.readHistory(e, "")), this.notes = new d(() => P("GET /v1/contacts/{contact}/notes", n));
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
			await O("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: x(),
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
		await n().catch((e) => e instanceof o && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await O("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: x(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await O("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await O("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: x(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await O("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: x(),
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
		return P("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function tt(e, t = "", n = null) {
	let r = ae(() => new et(e, t), [e, t]);
	return i(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function U(e, t) {
	await O("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: x(),
			contact_id: t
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
	if (!v.value || !te()) return null;
	let { href: t, target: r } = C("", "admin");
	return k(n, {
		label: I("privacy.menu"),
		icon: m,
		worded: !0,
		children: nt.map((n) => k(A, {
			bare: !0,
			onClick: () => open(`${t}?${new URLSearchParams({
				page: "privacy",
				tab: n,
				...e
			})}`, r),
			children: I(`privacy.${n}`)
		}, n))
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
function q({ label: e, children: t }) {
	return k("div", { children: [k("dt", { children: e }), k("dd", { children: t })] });
}
function J({ name: e, value: t }) {
	return e === "system.deferred" || e === "system.knowledge" ? null : k("div", { children: [k("dt", { children: R(e) }), k("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? w(t) : k(F, { text: t })
	})] });
}
function Y({ identifiers: e }) {
	let t = e.filter(({ kind: e }) => e === "email").map(({ value: e }) => e), n = e.filter(({ kind: e, value: n }) => e !== "channel" || !t.includes(n));
	return k(r, { children: n.map(({ kind: e, value: t, scope: n, verified: r }) => k(q, {
		label: R(e),
		children: k("span", {
			class: "row",
			children: [k("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), k(st, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function st({ verified: e }) {
	let t = I(e ? "verified" : "unverified");
	return k("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? k(m, {
			size: "small",
			class: "proved"
		}) : k(S, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var ct = 4;
function lt({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = T(!1), { busy: o, error: s, run: c } = a(), { entries: l = [], cursor: u = null } = e.history.data.value ?? {}, d = ot(l, t);
	if (d.length === 0 && !u) return null;
	let f = i.value ? d : d.slice(0, ct);
	return k("section", {
		class: "contact-section contact-history",
		children: [
			k("h2", { children: [I("history.title"), k("span", {
				class: "small-text soft",
				children: u ? `${d.length}+` : d.length
			})] }),
			k("ul", {
				class: "past",
				children: f.map((e) => k("li", { children: [e.record && k(ut, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && k(X, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(f.length < d.length || u) && k(A, {
				bare: !0,
				small: !0,
				disabled: o.value,
				onClick: () => {
					f.length === d.length && c(() => e.loadOlder()), i.value = !0;
				},
				children: I("showMore")
			}),
			k(b, { text: s.value })
		]
	});
}
function ut({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: a, disposition: o, last_agent: s, channel: c } = t, l = [
		D(a),
		o && ne(o),
		s && j(s)
	].filter(Boolean).join(", ");
	return k("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: l,
		onClick: () => r(t),
		children: [
			k(ue, {
				channel: c,
				size: "small"
			}),
			k("span", {
				class: "cut",
				children: [
					K(e) && k("b", { children: [I("history.open"), " "] }),
					k(le, {
						channel: c,
						bare: !0
					}),
					" ",
					l
				]
			}),
			k(Z, { at: e.at })
		]
	});
}
var dt = new Map([["call", f], ["email", u]]);
function X({ at: e, item: { kind: t, title: n, text: i, url: a } }) {
	let o = T(!1), s = dt.get(t) ?? y;
	return k(r, { children: [k("button", {
		type: "button",
		"aria-expanded": o.value,
		onClick: () => o.value = !o.value,
		children: [
			k(s, { size: "small" }),
			k("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			k(Z, { at: e })
		]
	}), o.value && k("p", {
		class: "contact-item",
		dir: "auto",
		children: k(F, { text: [
			`${R(t)}: ${n}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var Z = ({ at: t }) => k("time", {
	dateTime: t,
	title: e(t),
	children: N(t)
});
// src/contacts/sections/Links.tsx
function en({ session: e, revision: n }) {
	let { data: r } = s(() => P("GET /v1/sessions/{session}/links", { path: { session: e } }), e, n);
	return r.value?.links.length ? k("div", {
		class: "contact-links",
		children: [r.value.links.map(({ name: e, title: t, url: n }) => k("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [k(_, { size: "small" }), k("span", {
				class: "cut",
				children: t
			})]
		}, e)), !r.value.verified && k("p", {
			class: "row small-text",
			children: [k(t, { size: "small" }), I("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var tn = 2;
function nn({ contact: e, readOnly: t }) {
	let n = T(!1), r = T(!1), { busy: i, error: o, run: s } = a(), c = e.notes.data.value?.notes;
	if (!c || t && c.length === 0) return null;
	let l = r.value ? c : c.slice(0, tn);
	return k("section", {
		class: "contact-section contact-notes",
		children: [
			k("h2", { children: [I("notes.title"), !t && !n.value && k(A, {
				bare: !0,
				small: !0,
				icon: h,
				"aria-label": I("notes.addLong"),
				onClick: () => n.value = !0,
				children: I("notes.add")
			})] }),
			n.value && k(an, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await s(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			k(b, { text: o.value }),
			l.map((n) => k(rn, {
				note: n,
				onDelete: n.deletable && !t ? () => void s(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			l.length < c.length && k(A, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: I("showMore")
			})
		]
	});
}
function rn({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = T(!1), a = t.startsWith("agent:") ? j(t.slice(6)) : t.replace(/^key:/, "");
	return k("div", {
		class: "saved-note",
		children: [k(oe, {
			text: e,
			markdown: !0
		}), k("div", {
			class: "row",
			children: [k("span", {
				class: "small-text soft grow",
				children: [
					a,
					", ",
					N(n)
				]
			}), r && k(A, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: E,
					iconLabel: I("notes.delete")
				},
				onClick: i.value ? r : () => i.value = !0,
				onBlur: () => i.value = !1,
				children: i.value && I("notes.confirm")
			})]
		})]
	});
}
function an({ busy: e, onSave: t, onCancel: n }) {
	let r = g(null);
	return i(() => r.current?.focus(), []), k("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [k("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": I("notes.text")
		}), k("div", {
			class: "row",
			children: [k(A, {
				type: "submit",
				small: !0,
				disabled: e,
				children: I("save")
			}), k(A, {
				bare: !0,
				small: !0,
				onClick: n,
				children: c("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function Q({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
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
						children: L(e)
					}), k("p", {
						class: "cut small-text soft",
						children: ce(e)
					})]
				}), r && k(A, {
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
function on({ contact: e, conversation: t, status: i, actions: o, rareActions: s, readOnly: c = !1, selected: l, onOpen: u, children: d }) {
	let f = T(null), { busy: m, error: h, run: g } = a(), { value: _ } = e.profile.data, { value: v } = e.profile.problem, y = _?.identifiers ?? [], x = _ ? rt(_, t?.attributes) : t?.attributes ?? {}, S = _?.attributes.name ?? t?.name ?? (_ ? L(_) : ""), C = Object.entries(x).filter(([e, t]) => (e !== "name" || t !== S) && !G(e, t, y)), w = !_ && v?.code === "not_allowed" && v.details.field === "through", E = _ !== null && !c, D = (e) => () => f.value = e;
	return k(r, { children: [
		k("section", {
			class: "contact-section contact-profile",
			"data-contact": _?.contact_id,
			children: [
				k("div", {
					class: "row who",
					children: [
						k(re, {
							name: S,
							class: "big"
						}),
						k("div", {
							class: "grow",
							children: [k("h2", {
								dir: "auto",
								children: S
							}), i]
						}),
						E && k(n, {
							label: I("menu"),
							icon: ie,
							children: [
								k(A, {
									bare: !0,
									onClick: D("edit"),
									children: I("edit.title")
								}),
								k(A, {
									bare: !0,
									onClick: D("find"),
									children: I("merge.find")
								}),
								t && k(A, {
									bare: !0,
									onClick: D("link"),
									children: I("link.title")
								})
							]
						})
					]
				}),
				k("div", {
					class: "contact-actions",
					children: o
				}),
				k("dl", {
					class: "facts",
					children: [
						k(Y, { identifiers: y }),
						C.map(([e, t]) => k(J, {
							name: e,
							value: t
						}, e)),
						d
					]
				}),
				k(se, {
					label: I("tags.title"),
					addLabel: I("tags.add"),
					tags: _?.tags ?? [],
					available: ee(t?.unit),
					onChange: E ? (t) => void g(() => e.changeTags(t)) : void 0
				}),
				t && k(en, {
					session: t.session,
					revision: t.revision
				}),
				k("div", {
					class: "contact-actions",
					children: [s, _ && k(W, { of: { contact: _.contact_id } })]
				}),
				w && !c && k("p", {
					class: "small-text soft",
					children: I("notRouted")
				}),
				k(b, { text: h.value || (v && !c && !w ? p(v) : "") })
			]
		}),
		k(Q, {
			title: I("duplicates.title"),
			contacts: _?.duplicates ?? [],
			action: I("merge.go"),
			onSelect: E ? (e) => f.value = { merge: e } : null
		}),
		k(Q, {
			title: I("members.title"),
			contacts: _?.members ?? [],
			action: I("members.split"),
			disabled: m.value,
			onSelect: E ? (t) => void g(() => e.split(t.contact_id)) : null
		}),
		k(lt, {
			contact: e,
			session: t?.session,
			selected: l,
			onOpen: u
		}),
		k(nn, {
			contact: e,
			readOnly: c
		}),
		k(sn, {
			contact: e,
			conversation: t,
			open: f.value,
			onChange: (e) => f.value = e
		})
	] });
}
function sn({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return k(z, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return k(V, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await U(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return k(B, {
		title: I(s ? "link.title" : "merge.find"),
		hint: s ? I("link.hint") : "",
		action: I(s ? "link.go" : "merge.next"),
		except: i.contact_id,
		onSelect: s ? o : async (e) => r({ merge: e }),
		onClose: a
	});
}
// src/contacts/search.ts
var cn = 250, $ = {
	contacts: [],
	error: "",
	isDone: !1
};
function ln(e, t = null) {
	let n = e.trim(), r = T({
		q: "",
		...$
	});
	return i(() => {
		if (n.length < 2) return;
		let e = !0, t = setTimeout(async () => {
			let t = await P("GET /v1/contacts", { query: { q: n } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: p(e)
			}));
			e && (r.value = {
				q: n,
				...t,
				isDone: !0
			});
		}, cn);
		return () => {
			e = !1, clearTimeout(t);
		};
	}, [n, t]), r.value.q === n ? r.value : $;
}
export { Y as a, G as c, tt as d, de as f, q as i, W as l, on as n, at as o, J as r, it as s, ln as t, U as u };
