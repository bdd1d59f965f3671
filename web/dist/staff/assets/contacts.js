const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./dialogs-ContactDialog.js","./shared.js","./shared.css","./labels.js","./dialogs-EditDialog.js","./dialogs-FindDialog.js","./dialogs-MergeDialog.js"])))=>i.map(i=>d[i]);
import { $t as e, A as t, An as n, Ct as r, Dt as i, Gt as a, I as o, In as s, Jn as c, Jt as l, M as u, N as d, Nt as f, O as p, P as m, Qt as h, Sr as g, Vn as _, X as ee, Xn as v, Yn as y, Z as b, Zt as x, _r as S, _t as C, bn as w, bt as T, cn as E, dt as D, gn as O, gt as te, in as k, j as A, mr as ne, nr as j, qt as M, sr as N, un as re, wn as P, xr as F, y as ie } from "./shared.js";
import { b as I, n as ae, x as oe } from "./talk.js";
import { i as L, n as R, r as z, t as se } from "./labels.js";
import { N as ce, P as le } from "./channels.js";
// src/contacts/deferred.ts
var ue = t(async () => (await j(async () => {
	let { ContactDialog: e } = await import("./dialogs-ContactDialog.js");
	return { ContactDialog: e };
}, __vite__mapDeps([0,1,2,3]), import.meta.url)).ContactDialog), de = t(async () => (await j(async () => {
	let { EditDialog: e } = await import("./dialogs-EditDialog.js");
	return { EditDialog: e };
}, __vite__mapDeps([4,1,2,3]), import.meta.url)).EditDialog), B = t(async () => (await j(async () => {
	let { FindDialog: e } = await import("./dialogs-FindDialog.js");
	return { FindDialog: e };
}, __vite__mapDeps([5,1,2,3]), import.meta.url)).FindDialog), V = t(async () => (await j(async () => {
	let { MergeDialog: e } = await import("./dialogs-MergeDialog.js");
	return { MergeDialog: e };
}, __vite__mapDeps([6,1,2,3]), import.meta.url)).MergeDialog), H = 25, et = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new A(() => O("GET /v1/contacts/{contact}", n)), this.history = new A(() => this.readHistory(e, "")), this.notes = new A(() => O("GET /v1/contacts/{contact}/notes", n));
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
			await P("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: s(),
					...e
				}
			});
		} finally {
			await this.profile.load();
		}
	}
	async changeTags({ add: e = [], remove: t = [] }) {
		let r = () => this.edit({
			add_tags: e,
			remove_tags: t
		});
		await r().catch((e) => e instanceof n && e.status === 412 ? r() : Promise.reject(e));
	}
	async addNote(e) {
		await P("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: s(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await P("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await P("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: s(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await P("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: s(),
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
		return O("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function tt(e, t = "", n = null) {
	let r = ne(() => new et(e, t), [e, t]);
	return F(() => (r.load(), () => r.cancel()), [r, n]), r;
}
async function U(e, t) {
	await P("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: s(),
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
	if (!w.value || !k()) return null;
	let { href: t, target: n } = ie("", "admin");
	return x(p, {
		label: L("privacy.menu"),
		icon: M,
		worded: !0,
		children: nt.map((r) => x(b, {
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
	return x("div", { children: [x("dt", { children: e }), x("dd", { children: t })] });
}
function J({ name: e, value: t }) {
	return e === "system.deferred" || e === "system.knowledge" ? null : x("div", { children: [x("dt", { children: z(e) }), x("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: t,
		children: /(^|\.)language$/.test(e) ? y(t) : x(I, { text: t })
	})] });
}
function Y({ identifiers: e }) {
	return x(g, { children: e.map(({ kind: e, value: t, scope: n, verified: r }) => x(q, {
		label: z(e),
		children: x("span", {
			class: "row",
			children: [x("span", {
				class: "cut grow",
				dir: "auto",
				title: n ? `${t} (${n})` : t,
				children: t
			}), x(st, { verified: r })]
		})
	}, `${e} ${n} ${t}`)) });
}
function st({ verified: e }) {
	let t = L(e ? "verified" : "unverified");
	return x("span", {
		class: "row",
		role: "img",
		"aria-label": t,
		title: t,
		children: e ? x(M, {
			size: "small",
			class: "proved"
		}) : x(a, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var ct = 4;
function lt({ contact: e, session: t, selected: n, onOpen: r }) {
	let i = N(!1), { busy: a, error: s, run: c } = d(), { entries: l = [], cursor: u = null } = e.history.data.value ?? {}, f = ot(l, t);
	if (f.length === 0 && !u) return null;
	let p = i.value ? f : f.slice(0, ct);
	return x("section", {
		class: "contact-section contact-history",
		children: [
			x("h2", { children: [L("history.title"), x("span", {
				class: "small-text soft",
				children: u ? `${f.length}+` : f.length
			})] }),
			x("ul", {
				class: "past",
				children: p.map((e) => x("li", { children: [e.record && x(ut, {
					entry: e,
					record: e.record,
					selected: n,
					onOpen: r
				}), e.item && x(X, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(p.length < f.length || u) && x(b, {
				bare: !0,
				small: !0,
				disabled: a.value,
				onClick: () => {
					p.length === f.length && c(() => e.loadOlder()), i.value = !0;
				},
				children: L("showMore")
			}),
			x(o, { text: s.value })
		]
	});
}
function ut({ entry: e, record: t, selected: n, onOpen: r }) {
	let { session: i, service: a, disposition: o, last_agent: s, channel: c } = t, l = [
		re(a),
		o && E(o),
		s && h(s)
	].filter(Boolean).join(", ");
	return x("button", {
		type: "button",
		"aria-current": n === i ? "true" : void 0,
		title: l,
		onClick: () => r(t),
		children: [
			x(le, {
				channel: c,
				size: "small"
			}),
			x("span", {
				class: "cut",
				children: [
					K(e) && x("b", { children: [L("history.open"), " "] }),
					x(ce, {
						channel: c,
						bare: !0
					}),
					" ",
					l
				]
			}),
			x(Z, { at: e.at })
		]
	});
}
var dt = new Map([["call", r], ["email", i]]);
function X({ at: e, item: { kind: t, title: n, text: r, url: i } }) {
	let a = N(!1), o = dt.get(t) ?? T;
	return x(g, { children: [x("button", {
		type: "button",
		"aria-expanded": a.value,
		onClick: () => a.value = !a.value,
		children: [
			x(o, { size: "small" }),
			x("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			x(Z, { at: e })
		]
	}), a.value && x("p", {
		class: "contact-item",
		dir: "auto",
		children: x(I, { text: [
			`${z(t)}: ${n}`,
			r,
			i
		].filter(Boolean).join("\n") })
	})] });
}
var Z = ({ at: e }) => x("time", {
	dateTime: e,
	title: c(e),
	children: v(e)
});
// src/contacts/sections/Links.tsx
function en({ session: e, revision: t }) {
	let { data: n } = m(() => O("GET /v1/sessions/{session}/links", { path: { session: e } }), e, t);
	return n.value?.links.length ? x("div", {
		class: "contact-links",
		children: [n.value.links.map(({ name: e, title: t, url: n }) => x("a", {
			class: "button low",
			href: n,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [x(C, { size: "small" }), x("span", {
				class: "cut",
				children: t
			})]
		}, e)), !n.value.verified && x("p", {
			class: "row small-text",
			children: [x(l, { size: "small" }), L("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var tn = 2;
function nn({ contact: e, readOnly: t }) {
	let n = N(!1), r = N(!1), { busy: i, error: a, run: s } = d(), c = e.notes.data.value?.notes;
	if (!c || t && c.length === 0) return null;
	let l = r.value ? c : c.slice(0, tn);
	return x("section", {
		class: "contact-section contact-notes",
		children: [
			x("h2", { children: [L("notes.title"), !t && !n.value && x(b, {
				bare: !0,
				small: !0,
				icon: f,
				"aria-label": L("notes.addLong"),
				onClick: () => n.value = !0,
				children: L("notes.add")
			})] }),
			n.value && x(an, {
				busy: i.value,
				onSave: async (t) => {
					(!t || await s(() => e.addNote(t))) && (n.value = !1);
				},
				onCancel: () => n.value = !1
			}),
			x(o, { text: a.value }),
			l.map((n) => x(rn, {
				note: n,
				onDelete: n.deletable && !t ? () => void s(() => e.deleteNote(n.note_id)) : null
			}, n.note_id)),
			l.length < c.length && x(b, {
				bare: !0,
				small: !0,
				onClick: () => r.value = !0,
				children: L("showMore")
			})
		]
	});
}
function rn({ note: { text: e, author: t, at: n }, onDelete: r }) {
	let i = N(!1), a = t.startsWith("agent:") ? h(t.slice(6)) : t.replace(/^key:/, "");
	return x("div", {
		class: "saved-note",
		children: [x(oe, {
			text: e,
			markdown: !0
		}), x("div", {
			class: "row",
			children: [x("span", {
				class: "small-text soft grow",
				children: [
					a,
					", ",
					v(n)
				]
			}), r && x(b, {
				small: !0,
				...i.value ? {} : {
					bare: !0,
					icon: D,
					iconLabel: L("notes.delete")
				},
				onClick: i.value ? r : () => i.value = !0,
				onBlur: () => i.value = !1,
				children: i.value && L("notes.confirm")
			})]
		})]
	});
}
function an({ busy: e, onSave: t, onCancel: n }) {
	let r = S(null);
	return F(() => r.current?.focus(), []), x("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), t(r.current?.value.trim() ?? "");
		},
		children: [x("textarea", {
			ref: r,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": L("notes.text")
		}), x("div", {
			class: "row",
			children: [x(b, {
				type: "submit",
				small: !0,
				disabled: e,
				children: L("save")
			}), x(b, {
				bare: !0,
				small: !0,
				onClick: n,
				children: _("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function Q({ title: e, contacts: t, action: n, onSelect: r, disabled: i }) {
	return t.length === 0 ? null : x("section", {
		class: "contact-section",
		children: [x("h2", { children: e }), x("ul", {
			class: "contact-list",
			"aria-label": e,
			children: t.map((e) => x("li", {
				class: "row",
				children: [x("div", {
					class: "grow",
					children: [x("p", {
						class: "cut",
						dir: "auto",
						children: R(e)
					}), x("p", {
						class: "cut small-text soft",
						children: se(e)
					})]
				}), r && x(b, {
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
function on({ contact: t, conversation: n, status: r, actions: i, rareActions: a, readOnly: s = !1, selected: c, onOpen: l, children: f }) {
	let m = N(null), { busy: h, error: _, run: v } = d(), { value: y } = t.profile.data, { value: S } = t.profile.problem, C = y?.identifiers ?? [], w = y ? rt(y, n?.attributes) : n?.attributes ?? {}, T = y?.attributes.name ?? n?.name ?? (y ? R(y) : ""), E = Object.entries(w).filter(([e, t]) => (e !== "name" || t !== T) && !G(e, t, C)), D = !y && S?.code === "not_allowed" && S.details.field === "through", O = y !== null && !s, k = (e) => () => m.value = e;
	return x(g, { children: [
		x("section", {
			class: "contact-section contact-profile",
			"data-contact": y?.contact_id,
			children: [
				x("div", {
					class: "row who",
					children: [
						x(ee, {
							name: T,
							class: "big"
						}),
						x("div", {
							class: "grow",
							children: [x("h2", {
								dir: "auto",
								children: T
							}), r]
						}),
						O && x(p, {
							label: L("menu"),
							icon: te,
							children: [
								x(b, {
									bare: !0,
									onClick: k("edit"),
									children: L("edit.title")
								}),
								x(b, {
									bare: !0,
									onClick: k("find"),
									children: L("merge.find")
								}),
								n && x(b, {
									bare: !0,
									onClick: k("link"),
									children: L("link.title")
								})
							]
						})
					]
				}),
				x("div", {
					class: "contact-actions",
					children: i
				}),
				x("dl", {
					class: "facts",
					children: [
						x(Y, { identifiers: C }),
						E.map(([e, t]) => x(J, {
							name: e,
							value: t
						}, e)),
						f
					]
				}),
				x(ae, {
					label: L("tags.title"),
					addLabel: L("tags.add"),
					tags: y?.tags ?? [],
					available: e(n?.unit),
					onChange: O ? (e) => void v(() => t.changeTags(e)) : void 0
				}),
				n && x(en, {
					session: n.session,
					revision: n.revision
				}),
				x("div", {
					class: "contact-actions",
					children: [a, y && x(W, { of: { contact: y.contact_id } })]
				}),
				D && !s && x("p", {
					class: "small-text soft",
					children: L("notRouted")
				}),
				x(o, { text: _.value || (S && !s && !D ? u(S) : "") })
			]
		}),
		x(Q, {
			title: L("duplicates.title"),
			contacts: y?.duplicates ?? [],
			action: L("merge.go"),
			onSelect: O ? (e) => m.value = { merge: e } : null
		}),
		x(Q, {
			title: L("members.title"),
			contacts: y?.members ?? [],
			action: L("members.split"),
			disabled: h.value,
			onSelect: O ? (e) => void v(() => t.split(e.contact_id)) : null
		}),
		x(lt, {
			contact: t,
			session: n?.session,
			selected: c,
			onOpen: l
		}),
		x(nn, {
			contact: t,
			readOnly: s
		}),
		x(sn, {
			contact: t,
			conversation: n,
			open: m.value,
			onChange: (e) => m.value = e
		})
	] });
}
function sn({ contact: e, conversation: t, open: n, onChange: r }) {
	let { value: i } = e.profile.data, a = () => r(null);
	if (!n || !i) return null;
	if (n === "edit") return x(de, {
		contact: e,
		profile: i,
		onClose: a
	});
	if (typeof n == "object") return x(V, {
		contact: e,
		profile: i,
		other: n.merge,
		onClose: a
	});
	let o = async ({ contact_id: e }) => {
		t && await U(t.session, e), t?.onLinked?.(e), a();
	}, s = n === "link";
	return x(B, {
		title: L(s ? "link.title" : "merge.find"),
		hint: s ? L("link.hint") : "",
		action: L(s ? "link.go" : "merge.next"),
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
	let n = e.trim(), r = N({
		q: "",
		...$
	});
	return F(() => {
		if (n.length < 2) return;
		let e = !0, t = setTimeout(async () => {
			let t = await O("GET /v1/contacts", { query: { q: n } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: u(e)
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
export { Y as a, G as c, tt as d, ue as f, q as i, W as l, on as n, at as o, J as r, it as s, ln as t, U as u };
