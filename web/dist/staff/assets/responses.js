import { C as e, Dn as t, F as n, It as r, J as i, Jn as a, Jt as o, K as s, Kn as c, Mn as l, On as u, P as d, Rn as f, Rt as p, Yt as m, Zt as h, a as g, bn as _, c as v, ct as y, d as b, dn as x, fn as S, ht as C, jn as w, jt as T, ln as E, nn as D, o as O, on as k, qn as A, tn as j, zn as M } from "./shared.js";
// src/admin/responses/i18n.ts
var N = u({
	title: "Responses",
	find: "Search responses",
	new: "New response",
	none: "No responses found.",
	choose: "Select a response or create one. Agents insert responses by typing / on the desk.",
	back: "Back to list",
	name: "Name",
	"name.taken": "A response named {name} already exists. Choose another name.",
	shortcut: "Shortcut",
	"shortcut.hint": "one word",
	category: "Category",
	optional: "optional",
	units: "Available to units",
	"units.all": "Select none to make it available to all units.",
	"units.needed": "Select at least one of your units.",
	text: "Text",
	"text.in": "Text in {language}",
	"text.needed": "Enter the response text.",
	"language.add": "Add a language",
	names: "{nick} inserts the customer’s name and {agent} the agent’s name. Empty translations are not saved.",
	content: "Includes quick replies, cards or a form",
	foreign: "This response is shared with other units. Only an admin can change it.",
	save: "Save",
	saved: "Saved. Agents can use it now.",
	unsaved: "Unsaved changes",
	discard: "Discard changes",
	delete: "Delete",
	"delete.sure": "Delete for everyone",
	changed: "Another user changed this response: “{text}” Save again to overwrite it.",
	deleted: "Another user deleted this response. Save again to restore it.",
	version: "Version {version}"
}, { de: () => t(() => import("./responses-de.js"), [], import.meta.url) }), ee = [
	"ar",
	"de",
	"en",
	"es",
	"fr",
	"it",
	"ja",
	"nl",
	"pl",
	"pt",
	"tr",
	"zh"
];
function P({ wording: e, onChange: t }) {
	let r = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return T(A, { children: [
		Object.entries(e.text).map(([e, t]) => T(n, {
			lines: 4,
			label: e ? N("text.in", { language: _(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => r(e, t.value)
		}, e)),
		T("div", {
			class: "row wraps",
			children: [T("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [T("option", {
					value: "",
					children: N("language.add")
				}), ee.filter((t) => !(t in e.text)).map((e) => T("option", {
					value: e,
					children: _(e)
				}, e))]
			}), T("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		T("div", {
			class: "pair",
			children: [T(n, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), T(n, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		T(F, {
			wording: e,
			onChange: t
		})
	] });
}
function F({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(r.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return T("fieldset", { children: [T("legend", { children: [
		T("b", { children: N("units") }),
		" ",
		m.value && T("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), T("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => T("label", {
			class: "row",
			children: [T("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => i(t)
			}), n.get(t) || t]
		}, t))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function I(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function L(e, t) {
	I(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function R(e, t, n) {
	I(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function z(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function B(e, t, n) {
	return e.set(z(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function V(e, t) {
	return e.get(z(e, t));
}
// src/admin/responses/library.ts
var H = 6, U = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), W = new WeakMap(), G = new WeakSet(), K = class {
	constructor(e) {
		L(this, G), R(this, W, void 0), this.entries = f(null), this.drafts = f(new Map()), B(W, this, new j("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(V(W, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), V(W, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await o("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = U(this.entry(e)?.wording ?? null);
			return r === U(n) || r === U(t) && (await z(G, this, q).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof D && (e.retryable || e.code === "version_conflict")) || r + 1 >= H) throw e;
			await E(k(r));
		}
	}
};
async function q(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: a } = await (t ? o("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : o("DELETE /v1/responses/entries", i)), s = t ? [{
		name: e,
		has_content: !1,
		file: null,
		editable: !0,
		...this.entry(e),
		wording: t
	}] : [];
	this.entries.value = {
		version: a,
		responses: [...r.filter((t) => t.name !== e), ...s]
	};
}
// src/admin/responses/Editor.tsx
function J(t) {
	if (!(t instanceof D)) throw t;
	return t.code === "malformed_field" ? x(t.message) : e(t.details);
}
var Y = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), X = () => ({
	shortcut: null,
	category: null,
	units: r.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Z({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !m.value) return N("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return N("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? N("changed", { text: Object.values(s.text).join(" · ") }) : N("deleted");
}
function Q(e) {
	let { library: t, name: r, open: a, saved: o } = e, [c, u] = [t.entry(r), t.drafts.value.get(r)], f = u ?? {
		name: r,
		wording: c?.wording ?? X(),
		from: c?.wording ?? null
	}, [p, m, h] = [
		l(""),
		l(!1),
		l(!1)
	], g = (e) => {
		p.value = "", o.value = null, t.keep(r, e);
	}, _ = async (t) => {
		m.value ||= (m.value = !0, p.value = await Z(e, f, t).catch(J), !1);
	}, v = () => {
		h.value && _(null), h.value = !h.value;
	}, b = c?.editable === !1;
	return T("form", {
		"aria-busy": m,
		onSubmit: (e) => {
			e.preventDefault(), _(Y(f.wording));
		},
		children: [
			T("div", {
				class: "row",
				children: [
					T("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					c?.has_content && T("span", {
						class: "chip",
						children: [T(y, {}), N("content")]
					}),
					c?.file && T("span", {
						class: "chip",
						children: [T(s, {}), c.file]
					}),
					T(d, {
						bare: !0,
						icon: i,
						iconLabel: N("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			T("fieldset", {
				disabled: b || m.value,
				children: [r === "" && T(n, {
					label: N("name"),
					required: !0,
					value: f.name,
					onInput: ({ currentTarget: e }) => g({
						...f,
						name: e.value
					})
				}), T(P, {
					wording: f.wording,
					onChange: (e) => g({
						...f,
						wording: {
							...f.wording,
							...e
						}
					})
				})]
			}),
			p.value && T("p", {
				class: "refusal",
				role: "alert",
				children: p
			}),
			b ? T("p", {
				class: "soft",
				children: N("foreign")
			}) : T("div", {
				class: "row wraps",
				children: [
					T(d, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					u && T(d, {
						bare: !0,
						onClick: () => g(null),
						children: N("discard")
					}),
					T("span", {
						class: "grow soft",
						role: "status",
						children: o.value === r && N("saved")
					}),
					c && T(d, {
						bare: !h.value,
						onClick: v,
						children: N(h.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function te({ who: e }) {
	let t = M(() => new K(e.agent), []), n = l([...t.drafts.peek().keys()].at(-1) ?? null), r = l(null), i = l(""), a = async () => {
		await p(), i.value = await t.load().then(() => "", J);
	}, o = M(() => new g(e, {
		store: new j("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void a()
	}), []);
	c(() => (o.start(), () => o.stop()), []);
	let s = t.entries.value;
	return T(v, {
		page: "responses",
		socket: o,
		status: s && T("span", { children: N("version", { version: s.version }) }),
		children: T("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				T("h1", {
					class: "unseen",
					children: N("title")
				}),
				s ? T(ie, {
					library: t,
					open: n
				}) : T("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				T("div", {
					class: "leaf",
					children: s && (n.value === null ? T("p", {
						class: "empty",
						children: N("choose")
					}) : T(Q, {
						library: t,
						name: n.value,
						open: n,
						saved: r
					}, n.value))
				})
			]
		})
	});
}
var ne = ({ name: e, wording: t }) => b([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), re = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ie({ library: e, open: t }) {
	let n = l(""), r = b(n.value), i = (e.entries.value?.responses ?? []).filter((e) => ne(e).includes(r)).sort(re);
	return T("div", {
		class: "entries",
		children: [
			T("div", {
				class: "row",
				children: [T("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), T(d, {
					icon: C,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			i.length === 0 && T("p", {
				class: "empty",
				children: N("none")
			}),
			T("ul", { children: i.map(({ name: n, wording: r }) => T("li", { children: T("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [T("span", {
					class: "row",
					children: [
						T("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && T("kbd", { children: ["/", r.shortcut] }),
						T("span", { class: "grow" }),
						T("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? N("unsaved") : r.category
						})
					]
				}), T("span", {
					class: "soft cut",
					dir: "auto",
					children: r.text[""] ?? r.text.en ?? Object.values(r.text)[0]
				})]
			}) }, n)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await w(navigator.languages, S), $ && a(T(
	// src/admin/responses/Responses.tsx
	function() {
		let e = h.value;
		return e ? T(te, { who: e }, e.agent) : T(O, {});
	},
	{}
), $);
