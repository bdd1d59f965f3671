import { $t as e, A as t, Bn as n, C as r, En as i, Et as a, H as o, Hn as s, Kt as c, Mn as l, Nn as u, Nt as d, Sn as f, Tn as p, Ut as m, Vn as h, W as g, Wt as _, Xt as v, Zt as y, a as b, c as x, d as S, hn as C, in as w, j as T, jt as E, o as D, on as O, rt as k, sn as A, tn as j, ut as ee, xn as M } from "./shared.js";
// src/admin/responses/i18n.ts
var N = f({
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
}, { de: () => M(() => import("./responses-de.js"), [], import.meta.url) }), P = [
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
	return a(h, { children: [
		Object.entries(e.text).map(([e, t]) => a(T, {
			lines: 4,
			label: e ? N("text.in", { language: C(e) }) : N("text"),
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
					children: C(e)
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
			children: [a(T, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), a(T, {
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
function I({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(E.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return a("fieldset", { children: [a("legend", { children: [
		a("b", { children: N("units") }),
		" ",
		_.value && a("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), a("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => a("label", {
			class: "row",
			children: [a("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => r(t)
			}), n.get(t) || t]
		}, t))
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
// src/admin/responses/library.ts
var U = 6, W = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), G = new WeakMap(), K = new WeakSet(), q = class {
	constructor(t) {
		R(this, K), e(this, "entries", l(null)), e(this, "drafts", l(new Map())), z(this, G, void 0), V(G, this, new v("sessionStorage", `holdfast.responses.${t}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await m("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof y && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await w(j(r));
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
	}, { version: a } = await (t ? m("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : m("DELETE /v1/responses/entries", i)), o = t ? [{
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
// src/admin/responses/Editor.tsx
function Y(e) {
	if (!(e instanceof y)) throw e;
	return e.code === "malformed_field" ? O(e.message) : r(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: E.value?.units.map(({ unit: e }) => e) ?? [],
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
	let { library: n, name: r, open: s, saved: c } = e, [l, u] = [n.entry(r), n.drafts.value.get(r)], d = u ?? {
		name: r,
		wording: l?.wording ?? Z(),
		from: l?.wording ?? null
	}, [f, p, m] = [
		i(""),
		i(!1),
		i(!1)
	], h = (e) => {
		f.value = "", c.value = null, n.keep(r, e);
	}, _ = async (t) => {
		p.value ||= (p.value = !0, f.value = await Q(e, d, t).catch(Y), !1);
	}, v = () => {
		m.value && _(null), m.value = !m.value;
	}, y = l?.editable === !1;
	return a("form", {
		"aria-busy": p,
		onSubmit: (e) => {
			e.preventDefault(), _(X(d.wording));
		},
		children: [
			a("div", {
				class: "row",
				children: [
					a("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					l?.has_content && a("span", {
						class: "chip",
						children: [a(k, {}), N("content")]
					}),
					l?.file && a("span", {
						class: "chip",
						children: [a(o, {}), l.file]
					}),
					a(t, {
						bare: !0,
						icon: g,
						iconLabel: N("back"),
						onClick: () => {
							s.value = null;
						}
					})
				]
			}),
			a("fieldset", {
				disabled: y || p.value,
				children: [r === "" && a(T, {
					label: N("name"),
					required: !0,
					value: d.name,
					onInput: ({ currentTarget: e }) => h({
						...d,
						name: e.value
					})
				}), a(F, {
					wording: d.wording,
					onChange: (e) => h({
						...d,
						wording: {
							...d.wording,
							...e
						}
					})
				})]
			}),
			f.value && a("p", {
				class: "refusal",
				role: "alert",
				children: f
			}),
			y ? a("p", {
				class: "soft",
				children: N("foreign")
			}) : a("div", {
				class: "row wraps",
				children: [
					a(t, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					u && a(t, {
						bare: !0,
						onClick: () => h(null),
						children: N("discard")
					}),
					a("span", {
						class: "grow soft",
						role: "status",
						children: c.value === r && N("saved")
					}),
					l && a(t, {
						bare: !m.value,
						onClick: v,
						children: N(m.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = u(() => new q(e.agent), []), r = i([...t.drafts.peek().keys()].at(-1) ?? null), o = i(null), s = i(""), c = async () => {
		await d(), s.value = await t.load().then(() => "", Y);
	}, l = u(() => new b(e, {
		store: new v("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void c()
	}), []);
	n(() => (l.start(), () => l.stop()), []);
	let f = t.entries.value;
	return a(x, {
		page: "responses",
		socket: l,
		status: f && a("span", { children: N("version", { version: f.version }) }),
		children: a("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				a("h1", {
					class: "unseen",
					children: N("title")
				}),
				f ? a(ae, {
					library: t,
					open: r
				}) : a("p", {
					class: "empty",
					role: "alert",
					children: s
				}),
				a("div", {
					class: "leaf",
					children: f && (r.value === null ? a("p", {
						class: "empty",
						children: N("choose")
					}) : a(te, {
						library: t,
						name: r.value,
						open: r,
						saved: o
					}, r.value))
				})
			]
		})
	});
}
var re = ({ name: e, wording: t }) => S([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: n }) {
	let r = i(""), o = S(r.value), s = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(o)).sort(ie);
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
						r.value = e.value;
					}
				}), a(t, {
					icon: ee,
					onClick: () => {
						n.value = "";
					},
					children: N("new")
				})]
			}),
			s.length === 0 && a("p", {
				class: "empty",
				children: N("none")
			}),
			a("ul", { children: s.map(({ name: t, wording: r }) => a("li", { children: a("button", {
				type: "button",
				"aria-current": n.value === t || void 0,
				onClick: () => {
					n.value = t;
				},
				children: [a("span", {
					class: "row",
					children: [
						a("b", {
							class: "cut",
							dir: "auto",
							children: t
						}),
						r.shortcut && a("kbd", { children: ["/", r.shortcut] }),
						a("span", { class: "grow" }),
						a("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(t) ? N("unsaved") : r.category
						})
					]
				}), a("span", {
					class: "soft cut",
					dir: "auto",
					children: r.text[""] ?? r.text.en ?? Object.values(r.text)[0]
				})]
			}) }, t)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await p(navigator.languages, A), $ && s(a(
	// src/admin/responses/Responses.tsx
	function() {
		let e = c.value;
		return e ? a(ne, { who: e }, e.agent) : a(D, {});
	},
	{}
), $);
