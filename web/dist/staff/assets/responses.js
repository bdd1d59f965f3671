import { $ as e, $n as t, B as n, Dn as r, Fn as i, Gn as a, Ht as o, It as s, Kn as c, Pn as l, Rn as u, Wt as d, Z as ee, a as f, bt as p, c as m, cn as h, d as g, er as _, gn as v, in as y, ln as b, nn as x, o as S, pn as C, pt as w, tn as T, tr as E, vn as te, w as D, yn as O, z as k, zn as A } from "./shared.js";
// src/admin/responses/i18n.ts
var j = i({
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
}, { de: () => l(() => import("./responses-de.js"), [], import.meta.url) }), M = [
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
function N({ wording: e, onChange: t }) {
	let i = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return s(_, { children: [
		Object.entries(e.text).map(([e, t]) => s(n, {
			lines: 4,
			label: e ? j("text.in", { language: r(e) }) : j("text"),
			value: t,
			onInput: ({ currentTarget: t }) => i(e, t.value)
		}, e)),
		s("div", {
			class: "row wraps",
			children: [s("select", {
				class: "field",
				"aria-label": j("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && i(e.value, ""),
				children: [s("option", {
					value: "",
					children: j("language.add")
				}), M.filter((t) => !(t in e.text)).map((e) => s("option", {
					value: e,
					children: r(e)
				}, e))]
			}), s("p", {
				class: "soft small-text grow",
				children: j("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		s("div", {
			class: "pair",
			children: [s(n, {
				label: j("shortcut"),
				hint: j("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), s(n, {
				label: j("category"),
				hint: j("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		s(P, {
			wording: e,
			onChange: t
		})
	] });
}
function P({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(o.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return s("fieldset", { children: [s("legend", { children: [
		s("b", { children: j("units") }),
		" ",
		x.value && s("span", {
			class: "soft",
			children: j("units.all")
		})
	] }), s("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => s("label", {
			class: "row",
			children: [s("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => r(t)
			}), n.get(t) || t]
		}, t))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function F(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function I(e, t) {
	F(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function L(e, t, n) {
	F(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function R(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function z(e, t, n) {
	return e.set(R(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function B(e, t) {
	return e.get(R(e, t));
}
// src/admin/responses/library.ts
var V = 6, H = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), U = new WeakMap(), W = new WeakSet(), G = class {
	constructor(e) {
		I(this, W), L(this, U, void 0), this.entries = a(null), this.drafts = a(new Map()), z(U, this, new h("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(B(U, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), B(U, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await T("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = H(this.entry(e)?.wording ?? null);
			return r === H(n) || r === H(t) && (await R(W, this, K).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof b && (e.retryable || e.code === "version_conflict")) || r + 1 >= V) throw e;
			await v(C(r));
		}
	}
};
async function K(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: a } = await (t ? T("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : T("DELETE /v1/responses/entries", i)), o = t ? [{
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
function q(e) {
	if (!(e instanceof b)) throw e;
	return e.code === "malformed_field" ? te(e.message) : D(e.details);
}
var J = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Y = () => ({
	shortcut: null,
	category: null,
	units: o.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function X({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return j("text.needed");
	if (a && !a.units?.length && !x.value) return j("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return j("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? j("changed", { text: Object.values(s.text).join(" · ") }) : j("deleted");
}
function Z(t) {
	let { library: r, name: i, open: a, saved: o } = t, [c, l] = [r.entry(i), r.drafts.value.get(i)], u = l ?? {
		name: i,
		wording: c?.wording ?? Y(),
		from: c?.wording ?? null
	}, [d, f, p] = [
		A(""),
		A(!1),
		A(!1)
	], m = (e) => {
		d.value = "", o.value = null, r.keep(i, e);
	}, h = async (e) => {
		f.value ||= (f.value = !0, d.value = await X(t, u, e).catch(q), !1);
	}, g = () => {
		p.value && h(null), p.value = !p.value;
	}, _ = c?.editable === !1;
	return s("form", {
		"aria-busy": f,
		onSubmit: (e) => {
			e.preventDefault(), h(J(u.wording));
		},
		children: [
			s("div", {
				class: "row",
				children: [
					s("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || j("new")
					}),
					c?.has_content && s("span", {
						class: "chip",
						children: [s(w, {}), j("content")]
					}),
					c?.file && s("span", {
						class: "chip",
						children: [s(ee, {}), c.file]
					}),
					s(k, {
						bare: !0,
						icon: e,
						iconLabel: j("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			s("fieldset", {
				disabled: _ || f.value,
				children: [i === "" && s(n, {
					label: j("name"),
					required: !0,
					value: u.name,
					onInput: ({ currentTarget: e }) => m({
						...u,
						name: e.value
					})
				}), s(N, {
					wording: u.wording,
					onChange: (e) => m({
						...u,
						wording: {
							...u.wording,
							...e
						}
					})
				})]
			}),
			d.value && s("p", {
				class: "refusal",
				role: "alert",
				children: d
			}),
			_ ? s("p", {
				class: "soft",
				children: j("foreign")
			}) : s("div", {
				class: "row wraps",
				children: [
					s(k, {
						primary: !0,
						type: "submit",
						children: j("save")
					}),
					l && s(k, {
						bare: !0,
						onClick: () => m(null),
						children: j("discard")
					}),
					s("span", {
						class: "grow soft",
						role: "status",
						children: o.value === i && j("saved")
					}),
					c && s(k, {
						bare: !p.value,
						onClick: g,
						children: j(p.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function Q({ who: e }) {
	let n = c(() => new G(e.agent), []), r = A([...n.drafts.peek().keys()].at(-1) ?? null), i = A(null), a = A(""), o = async () => {
		await d(), a.value = await n.load().then(() => "", q);
	}, l = c(() => new f(e, {
		store: new h("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void o()
	}), []);
	t(() => (l.start(), () => l.stop()), []);
	let u = n.entries.value;
	return s(m, {
		page: "responses",
		socket: l,
		status: u && s("span", { children: j("version", { version: u.version }) }),
		children: s("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				s("h1", {
					class: "unseen",
					children: j("title")
				}),
				u ? s(ie, {
					library: n,
					open: r
				}) : s("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				s("div", {
					class: "leaf",
					children: u && (r.value === null ? s("p", {
						class: "empty",
						children: j("choose")
					}) : s(Z, {
						library: n,
						name: r.value,
						open: r,
						saved: i
					}, r.value))
				})
			]
		})
	});
}
var ne = ({ name: e, wording: t }) => g([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), re = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ie({ library: e, open: t }) {
	let n = A(""), r = g(n.value), i = (e.entries.value?.responses ?? []).filter((e) => ne(e).includes(r)).sort(re);
	return s("div", {
		class: "entries",
		children: [
			s("div", {
				class: "row",
				children: [s("input", {
					type: "search",
					class: "field",
					"aria-label": j("find"),
					placeholder: j("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), s(k, {
					icon: p,
					onClick: () => {
						t.value = "";
					},
					children: j("new")
				})]
			}),
			i.length === 0 && s("p", {
				class: "empty",
				children: j("none")
			}),
			s("ul", { children: i.map(({ name: n, wording: r }) => s("li", { children: s("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [s("span", {
					class: "row",
					children: [
						s("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && s("kbd", { children: ["/", r.shortcut] }),
						s("span", { class: "grow" }),
						s("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? j("unsaved") : r.category
						})
					]
				}), s("span", {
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
await u(navigator.languages, O), $ && E(s(
	// src/admin/responses/Responses.tsx
	function() {
		let e = y.value;
		return e ? s(Q, { who: e }, e.agent) : s(S, {});
	},
	{}
), $);
