const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./dialogs-ContactDialog.js","./shared.js","./shared.css","./labels.js","./dialogs-EditDialog.js","./dialogs-FindDialog.js","./dialogs-MergeDialog.js"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, A as n, Cr as r, En as i, F as a, Ft as o, I as s, M as c, Mn as l, N as u, P as d, Q as f, Qn as p, R as m, Rn as h, Sn as g, St as _, Tt as v, Un as y, Xn as b, Xt as x, Yt as S, Zn as C, b as w, en as T, fn as E, gr as D, ir as O, kt as ee, lr as k, on as te, pt as ne, qt as re, tn as ie, un as ae, vn as A, vt as oe, wr as j, yr as se, yt as ce } from "./shared.js";
import { b as M, n as le, x as ue } from "./talk.js";
import { i as N, n as P, r as F, t as de } from "./labels.js";
import { F as I, I as L } from "./channels.js";
// src/contacts/deferred.ts
var R = c(async () => (await O(async () => {
	let { ContactDialog: e } = await import("./dialogs-ContactDialog.js");
	return { ContactDialog: e };
}, __vite__mapDeps([0,1,2,3]), import.meta.url)).ContactDialog), z = c(async () => (await O(async () => {
	let { EditDialog: e } = await import("./dialogs-EditDialog.js");
	return { EditDialog: e };
}, __vite__mapDeps([4,1,2,3]), import.meta.url)).EditDialog), B = c(async () => (await O(async () => {
	let { FindDialog: e } = await import("./dialogs-FindDialog.js");
	return { FindDialog: e };
}, __vite__mapDeps([5,1,2,3]), import.meta.url)).FindDialog), V = c(async () => (await O(async () => {
	let { MergeDialog: e } = await import("./dialogs-MergeDialog.js");
	return { MergeDialog: e };
}, __vite__mapDeps([6,1,2,3]), import.meta.url)).MergeDialog), H = 25, et = class {
	constructor(e, t = "") {
		this.requestedId = e, this.through = t;
		let n = {
			path: { contact: e },
			query: { through: t }
		};
		this.profile = new u(() => A("GET /v1/contacts/{contact}", n)), this.history = new u(() => this.readHistory(e, "")), this.notes = new u(() => A("GET /v1/contacts/{contact}/notes", n));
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
			await i("PATCH /v1/contacts/{contact}", {
				...this.target(),
				header: t,
				body: {
					id: h(),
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
		await n().catch((e) => e instanceof l && e.status === 412 ? n() : Promise.reject(e));
	}
	async addNote(e) {
		await i("POST /v1/contacts/{contact}/notes", {
			...this.target(),
			body: {
				id: h(),
				text: e
			}
		}), await this.notes.load();
	}
	async deleteNote(e) {
		let { path: t, query: n } = this.target();
		await i("DELETE /v1/contacts/{contact}/notes/{note}", {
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
		await i("POST /v1/contacts/{contact}/merge", {
			...r,
			body: {
				id: h(),
				from: t,
				values: n
			}
		}), await this.load();
	}
	async split(e) {
		await i("POST /v1/contacts/{contact}/split", {
			...this.target(),
			body: {
				id: h(),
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
		return A("GET /v1/contacts/{contact}/history", {
			path: { contact: e },
			query: n
		});
	}
};
function tt(e, t = "", n = null) {
	let i = D(() => new et(e, t), [e, t]);
	return r(() => (i.load(), () => i.cancel()), [i, n]), i;
}
async function U(e, t) {
	await i("POST /v1/sessions/{session}/identify", {
		path: { session: e },
		body: {
			id: h(),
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
function W({ of: r }) {
	if (!g.value || !te()) return null;
	let { href: i, target: a } = w("", "admin");
	return t(n, {
		label: N("privacy.menu"),
		icon: S,
		worded: !0,
		children: nt.map((n) => t(e, {
			bare: !0,
			onClick: () => open(`${i}?${new URLSearchParams({
				page: "privacy",
				tab: n,
				...r
			})}`, a),
			children: N(`privacy.${n}`)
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
function q({ label: e, children: n }) {
	return t("div", { children: [t("dt", { children: e }), t("dd", { children: n })] });
}
function J({ name: e, value: n }) {
	return e === "system.deferred" || e === "system.knowledge" ? null : t("div", { children: [t("dt", { children: F(e) }), t("dd", {
		class: e === "system.summary" ? "" : "cut",
		dir: "auto",
		title: n,
		children: /(^|\.)language$/.test(e) ? C(n) : t(M, { text: n })
	})] });
}
function Y({ identifiers: e }) {
	let n = e.filter(({ kind: e }) => e === "email").map(({ value: e }) => e), r = e.filter(({ kind: e, value: t }) => e !== "channel" || !n.includes(t));
	return t(j, { children: r.map(({ kind: e, value: n, scope: r, verified: i }) => t(q, {
		label: F(e),
		children: t("span", {
			class: "row",
			children: [t("span", {
				class: "cut grow",
				dir: "auto",
				title: r ? `${n} (${r})` : n,
				children: n
			}), t(st, { verified: i })]
		})
	}, `${e} ${r} ${n}`)) });
}
function st({ verified: e }) {
	let n = N(e ? "verified" : "unverified");
	return t("span", {
		class: "row",
		role: "img",
		"aria-label": n,
		title: n,
		children: e ? t(S, {
			size: "small",
			class: "proved"
		}) : t(re, {
			size: "small",
			class: "soft"
		})
	});
}
// src/contacts/sections/History.tsx
var ct = 4;
function lt({ contact: n, session: r, selected: i, onOpen: o }) {
	let s = k(!1), { busy: c, error: l, run: u } = a(), { entries: d = [], cursor: f = null } = n.history.data.value ?? {}, p = ot(d, r);
	if (p.length === 0 && !f) return null;
	let h = s.value ? p : p.slice(0, ct);
	return t("section", {
		class: "contact-section contact-history",
		children: [
			t("h2", { children: [N("history.title"), t("span", {
				class: "small-text soft",
				children: f ? `${p.length}+` : p.length
			})] }),
			t("ul", {
				class: "past",
				children: h.map((e) => t("li", { children: [e.record && t(ut, {
					entry: e,
					record: e.record,
					selected: i,
					onOpen: o
				}), e.item && t(X, {
					at: e.at,
					item: e.item
				})] }, e.record?.session ?? e.item?.item_id))
			}),
			(h.length < p.length || f) && t(e, {
				bare: !0,
				small: !0,
				disabled: c.value,
				onClick: () => {
					h.length === p.length && u(() => n.loadOlder()), s.value = !0;
				},
				children: N("showMore")
			}),
			t(m, { text: l.value })
		]
	});
}
function ut({ entry: e, record: n, selected: r, onOpen: i }) {
	let { session: a, service: o, disposition: s, last_agent: c, channel: l } = n, u = [
		E(o),
		s && ae(s),
		c && T(c)
	].filter(Boolean).join(", ");
	return t("button", {
		type: "button",
		"aria-current": r === a ? "true" : void 0,
		title: u,
		onClick: () => i(n),
		children: [
			t(L, {
				channel: l,
				size: "small"
			}),
			t("span", {
				class: "cut",
				children: [
					K(e) && t("b", { children: [N("history.open"), " "] }),
					t(I, {
						channel: l,
						bare: !0
					}),
					" ",
					u
				]
			}),
			t(Z, { at: e.at })
		]
	});
}
var dt = new Map([["call", v], ["email", ee]]);
function X({ at: e, item: { kind: n, title: r, text: i, url: a } }) {
	let o = k(!1), s = dt.get(n) ?? _;
	return t(j, { children: [t("button", {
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
			t(Z, { at: e })
		]
	}), o.value && t("p", {
		class: "contact-item",
		dir: "auto",
		children: t(M, { text: [
			`${F(n)}: ${r}`,
			i,
			a
		].filter(Boolean).join("\n") })
	})] });
}
var Z = ({ at: e }) => t("time", {
	dateTime: e,
	title: b(e),
	children: p(e)
});
// src/contacts/sections/Links.tsx
function en({ session: e, revision: n }) {
	let { data: r } = s(() => A("GET /v1/sessions/{session}/links", { path: { session: e } }), e, n);
	return r.value?.links.length ? t("div", {
		class: "contact-links",
		children: [r.value.links.map(({ name: e, title: n, url: r }) => t("a", {
			class: "button low",
			href: r,
			target: "_blank",
			rel: "noopener noreferrer",
			children: [t(ce, { size: "small" }), t("span", {
				class: "cut",
				children: n
			})]
		}, e)), !r.value.verified && t("p", {
			class: "row small-text",
			children: [t(x, { size: "small" }), N("links.unverified")]
		})]
	}) : null;
}
// src/contacts/sections/Notes.tsx
var tn = 2;
function nn({ contact: n, readOnly: r }) {
	let i = k(!1), s = k(!1), { busy: c, error: l, run: u } = a(), d = n.notes.data.value?.notes;
	if (!d || r && d.length === 0) return null;
	let f = s.value ? d : d.slice(0, tn);
	return t("section", {
		class: "contact-section contact-notes",
		children: [
			t("h2", { children: [N("notes.title"), !r && !i.value && t(e, {
				bare: !0,
				small: !0,
				icon: o,
				"aria-label": N("notes.addLong"),
				onClick: () => i.value = !0,
				children: N("notes.add")
			})] }),
			i.value && t(an, {
				busy: c.value,
				onSave: async (e) => {
					(!e || await u(() => n.addNote(e))) && (i.value = !1);
				},
				onCancel: () => i.value = !1
			}),
			t(m, { text: l.value }),
			f.map((e) => t(rn, {
				note: e,
				onDelete: e.deletable && !r ? () => void u(() => n.deleteNote(e.note_id)) : null
			}, e.note_id)),
			f.length < d.length && t(e, {
				bare: !0,
				small: !0,
				onClick: () => s.value = !0,
				children: N("showMore")
			})
		]
	});
}
function rn({ note: { text: n, author: r, at: i }, onDelete: a }) {
	let o = k(!1), s = r.startsWith("agent:") ? T(r.slice(6)) : r.replace(/^key:/, "");
	return t("div", {
		class: "saved-note",
		children: [t(ue, {
			text: n,
			markdown: !0
		}), t("div", {
			class: "row",
			children: [t("span", {
				class: "small-text soft grow",
				children: [
					s,
					", ",
					p(i)
				]
			}), a && t(e, {
				small: !0,
				...o.value ? {} : {
					bare: !0,
					icon: ne,
					iconLabel: N("notes.delete")
				},
				onClick: o.value ? a : () => o.value = !0,
				onBlur: () => o.value = !1,
				children: o.value && N("notes.confirm")
			})]
		})]
	});
}
function an({ busy: n, onSave: i, onCancel: a }) {
	let o = se(null);
	return r(() => o.current?.focus(), []), t("form", {
		class: "new-note",
		onSubmit: (e) => {
			e.preventDefault(), i(o.current?.value.trim() ?? "");
		},
		children: [t("textarea", {
			ref: o,
			class: "field",
			rows: 2,
			dir: "auto",
			"aria-label": N("notes.text")
		}), t("div", {
			class: "row",
			children: [t(e, {
				type: "submit",
				small: !0,
				disabled: n,
				children: N("save")
			}), t(e, {
				bare: !0,
				small: !0,
				onClick: a,
				children: y("form.cancel")
			})]
		})]
	});
}
// src/contacts/sections/Related.tsx
function Q({ title: n, contacts: r, action: i, onSelect: a, disabled: o }) {
	return r.length === 0 ? null : t("section", {
		class: "contact-section",
		children: [t("h2", { children: n }), t("ul", {
			class: "contact-list",
			"aria-label": n,
			children: r.map((n) => t("li", {
				class: "row",
				children: [t("div", {
					class: "grow",
					children: [t("p", {
						class: "cut",
						dir: "auto",
						children: P(n)
					}), t("p", {
						class: "cut small-text soft",
						children: de(n)
					})]
				}), a && t(e, {
					small: !0,
					disabled: o,
					"aria-label": `${i}: ${P(n)}`,
					onClick: () => a(n),
					children: i
				})]
			}, n.contact_id))
		})]
	});
}
// src/contacts/ContactPanel.tsx
function on({ contact: r, conversation: i, status: o, actions: s, rareActions: c, readOnly: l = !1, selected: u, onOpen: p, children: h }) {
	let g = k(null), { busy: _, error: v, run: y } = a(), { value: b } = r.profile.data, { value: x } = r.profile.problem, S = b?.identifiers ?? [], C = b ? rt(b, i?.attributes) : i?.attributes ?? {}, w = b?.attributes.name ?? i?.name ?? (b ? P(b) : ""), T = Object.entries(C).filter(([e, t]) => (e !== "name" || t !== w) && !G(e, t, S)), E = !b && x?.code === "not_allowed" && x.details.field === "through", D = b !== null && !l, O = (e) => () => g.value = e;
	return t(j, { children: [
		t("section", {
			class: "contact-section contact-profile",
			"data-contact": b?.contact_id,
			children: [
				t("div", {
					class: "row who",
					children: [
						t(f, {
							name: w,
							class: "big"
						}),
						t("div", {
							class: "grow",
							children: [t("h2", {
								dir: "auto",
								children: w
							}), o]
						}),
						D && t(n, {
							label: N("menu"),
							icon: oe,
							children: [
								t(e, {
									bare: !0,
									onClick: O("edit"),
									children: N("edit.title")
								}),
								t(e, {
									bare: !0,
									onClick: O("find"),
									children: N("merge.find")
								}),
								i && t(e, {
									bare: !0,
									onClick: O("link"),
									children: N("link.title")
								})
							]
						})
					]
				}),
				t("div", {
					class: "contact-actions",
					children: s
				}),
				t("dl", {
					class: "facts",
					children: [
						t(Y, { identifiers: S }),
						T.map(([e, n]) => t(J, {
							name: e,
							value: n
						}, e)),
						h
					]
				}),
				t(le, {
					label: N("tags.title"),
					addLabel: N("tags.add"),
					tags: b?.tags ?? [],
					available: ie(i?.unit),
					onChange: D ? (e) => void y(() => r.changeTags(e)) : void 0
				}),
				i && t(en, {
					session: i.session,
					revision: i.revision
				}),
				t("div", {
					class: "contact-actions",
					children: [c, b && t(W, { of: { contact: b.contact_id } })]
				}),
				E && !l && t("p", {
					class: "small-text soft",
					children: N("notRouted")
				}),
				t(m, { text: v.value || (x && !l && !E ? d(x) : "") })
			]
		}),
		t(Q, {
			title: N("duplicates.title"),
			contacts: b?.duplicates ?? [],
			action: N("merge.go"),
			onSelect: D ? (e) => g.value = { merge: e } : null
		}),
		t(Q, {
			title: N("members.title"),
			contacts: b?.members ?? [],
			action: N("members.split"),
			disabled: _.value,
			onSelect: D ? (e) => void y(() => r.split(e.contact_id)) : null
		}),
		t(lt, {
			contact: r,
			session: i?.session,
			selected: u,
			onOpen: p
		}),
		t(nn, {
			contact: r,
			readOnly: l
		}),
		t(sn, {
			contact: r,
			conversation: i,
			open: g.value,
			onChange: (e) => g.value = e
		})
	] });
}
function sn({ contact: e, conversation: n, open: r, onChange: i }) {
	let { value: a } = e.profile.data, o = () => i(null);
	if (!r || !a) return null;
	if (r === "edit") return t(z, {
		contact: e,
		profile: a,
		onClose: o
	});
	if (typeof r == "object") return t(V, {
		contact: e,
		profile: a,
		other: r.merge,
		onClose: o
	});
	let s = async ({ contact_id: e }) => {
		n && await U(n.session, e), n?.onLinked?.(e), o();
	}, c = r === "link";
	return t(B, {
		title: N(c ? "link.title" : "merge.find"),
		hint: c ? N("link.hint") : "",
		action: N(c ? "link.go" : "merge.next"),
		except: a.contact_id,
		onSelect: c ? s : async (e) => i({ merge: e }),
		onClose: o
	});
}
// src/contacts/search.ts
var cn = 250, $ = {
	contacts: [],
	error: "",
	isDone: !1
};
function ln(e, t = null) {
	let n = e.trim(), i = k({
		q: "",
		...$
	});
	return r(() => {
		if (n.length < 2) return;
		let e = !0, t = setTimeout(async () => {
			let t = await A("GET /v1/contacts", { query: { q: n } }).then(({ contacts: e }) => ({
				contacts: e,
				error: ""
			}), (e) => ({
				contacts: [],
				error: d(e)
			}));
			e && (i.value = {
				q: n,
				...t,
				isDone: !0
			});
		}, cn);
		return () => {
			e = !1, clearTimeout(t);
		};
	}, [n, t]), i.value.q === n ? i.value : $;
}
export { Y as a, G as c, tt as d, R as f, q as i, W as l, on as n, at as o, J as r, it as s, ln as t, U as u };
