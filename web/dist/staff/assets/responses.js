import { D as e, Ht as t, It as n, Jt as r, L as i, Mt as a, Nt as o, O as s, P as c, Pt as l, Q as u, Qt as d, R as f, Rt as p, T as m, V as h, Vt as g, X as _, Y as v, Zt as y, cn as b, dt as x, fn as S, it as C, ln as w, lt as T, mn as E, nn as D, pn as O, rt as k, tn as A, vt as j, xt as ee, z as M } from "./shared.js";
// src/responses/i18n.ts
var N = d({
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
}, { de: () => y(() => import("./responses-de.js"), [], import.meta.url) }), P = [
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
function F({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return a(O, { children: [
		Object.entries(e.text).map(([e, t]) => a(C, {
			lines: 4,
			label: e ? N("text.in", { language: r(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		a("div", {
			class: "row wraps",
			children: [a("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [a("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => a("option", {
					value: e,
					children: r(e)
				}, e))]
			}), a("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		a("div", {
			class: "pair",
			children: [a(C, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), a(C, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		a(I, {
			wording: e,
			onChange: t
		})
	] });
}
function I({ wording: { units: t = [] }, onChange: n }) {
	let r = new Map(e.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (e) => n({ units: t.includes(e) ? t.filter((t) => t !== e) : [...t, e] });
	return a("fieldset", { children: [a("legend", { children: [
		a("b", { children: N("units") }),
		" ",
		_.value && a("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), a("div", {
		class: "row wraps",
		children: [...new Set([...r.keys(), ...t])].map((e) => a("label", {
			class: "row",
			children: [a("input", {
				type: "checkbox",
				checked: t.includes(e),
				onChange: () => i(e)
			}), r.get(e) || e]
		}, e))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function L(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function R(e, t) {
	L(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function z(e, t, n) {
	L(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function B(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function V(e, t, n) {
	return e.set(B(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function H(e, t) {
	return e.get(B(e, t));
}
// src/responses/library.ts
var U = 6, W = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), G = new WeakMap(), K = new WeakSet(), q = class {
	constructor(e) {
		R(this, K), n(this, "entries", b(null)), n(this, "drafts", b(new Map())), z(this, G, void 0), V(G, this, new o("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await v("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof l && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await g(p(r));
		}
	}
};
async function J(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: a } = await (t ? v("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : v("DELETE /v1/responses/entries", i)), o = t ? [{
		name: e,
		has_content: !1,
		file: null,
		editable: !0,
		...this.entry(e),
		wording: t
	}] : [];
	this.entries.value = {
		version: a,
		responses: [...r.filter((t) => t.name !== e), ...o]
	};
}
// src/responses/Editor.tsx
function Y(e) {
	if (!(e instanceof l)) throw e;
	return e.code === "malformed_field" ? f(e.message) : M(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: e.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !_.value) return N("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return N("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? N("changed", { text: Object.values(s.text).join(" · ") }) : N("deleted");
}
function te(e) {
	let { library: t, name: n, open: r, saved: i } = e, [o, s] = [t.entry(n), t.drafts.value.get(n)], c = s ?? {
		name: n,
		wording: o?.wording ?? Z(),
		from: o?.wording ?? null
	}, [l, u, d] = [
		D(""),
		D(!1),
		D(!1)
	], f = (e) => {
		l.value = "", i.value = null, t.keep(n, e);
	}, p = async (t) => {
		u.value ||= (u.value = !0, l.value = await Q(e, c, t).catch(Y), !1);
	}, m = () => {
		d.value && p(null), d.value = !d.value;
	}, h = o?.editable === !1;
	return a("form", {
		"aria-busy": u,
		onSubmit: (e) => {
			e.preventDefault(), p(X(c.wording));
		},
		children: [
			a("div", {
				class: "row",
				children: [
					a("h2", {
						class: "grow cut",
						dir: "auto",
						children: n || N("new")
					}),
					o?.has_content && a("span", {
						class: "chip",
						children: [a(j, {}), N("content")]
					}),
					o?.file && a("span", {
						class: "chip",
						children: [a(T, {}), o.file]
					}),
					a(k, {
						bare: !0,
						icon: x,
						iconLabel: N("back"),
						onClick: () => {
							r.value = null;
						}
					})
				]
			}),
			a("fieldset", {
				disabled: h || u.value,
				children: [n === "" && a(C, {
					label: N("name"),
					required: !0,
					value: c.name,
					onInput: ({ currentTarget: e }) => f({
						...c,
						name: e.value
					})
				}), a(F, {
					wording: c.wording,
					onChange: (e) => f({
						...c,
						wording: {
							...c.wording,
							...e
						}
					})
				})]
			}),
			l.value && a("p", {
				class: "refusal",
				role: "alert",
				children: l
			}),
			h ? a("p", {
				class: "soft",
				children: N("foreign")
			}) : a("div", {
				class: "row wraps",
				children: [
					a(k, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					s && a(k, {
						bare: !0,
						onClick: () => f(null),
						children: N("discard")
					}),
					a("span", {
						class: "grow soft",
						role: "status",
						children: i.value === n && N("saved")
					}),
					o && a(k, {
						bare: !d.value,
						onClick: m,
						children: N(d.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = w(() => new q(e.agent), []), n = D([...t.drafts.peek().keys()].at(-1) ?? null), r = D(null), i = D(""), l = async () => {
		await s(), i.value = await t.load().then(() => "", Y);
	}, u = w(() => new c(e, {
		store: new o("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void l()
	}), []);
	S(() => (u.start(), () => u.stop()), []);
	let d = t.entries.value;
	return a(h, {
		page: "responses",
		socket: u,
		status: d && a("span", { children: N("version", { version: d.version }) }),
		children: a("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				a("h1", {
					class: "unseen",
					children: N("title")
				}),
				d ? a(ae, {
					library: t,
					open: n
				}) : a("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				a("div", {
					class: "leaf",
					children: d && (n.value === null ? a("p", {
						class: "empty",
						children: N("choose")
					}) : a(te, {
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
var re = ({ name: e, wording: t }) => m([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: t }) {
	let n = D(""), r = m(n.value), i = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(r)).sort(ie);
	return a("div", {
		class: "entries",
		children: [
			a("div", {
				class: "row",
				children: [a("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), a(k, {
					icon: ee,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			i.length === 0 && a("p", {
				class: "empty",
				children: N("none")
			}),
			a("ul", { children: i.map(({ name: n, wording: r }) => a("li", { children: a("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [a("span", {
					class: "row",
					children: [
						a("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && a("kbd", { children: ["/", r.shortcut] }),
						a("span", { class: "grow" }),
						a("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? N("unsaved") : r.category
						})
					]
				}), a("span", {
					class: "soft cut",
					dir: "auto",
					children: r.text[""] ?? r.text.en ?? Object.values(r.text)[0]
				})]
			}) }, n)) })
		]
	});
}
// src/responses/main.tsx
var $ = document.getElementById("page");
await A(navigator.languages, t), $ && E(a(
	// src/responses/Responses.tsx
	function() {
		let e = u.value;
		return e ? a(ne, { who: e }, e.agent) : a(i, {});
	},
	{}
), $);
