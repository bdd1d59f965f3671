import { $ as e, $n as t, B as n, En as r, Gn as i, It as a, Ln as o, Nn as s, Pn as c, Qn as l, Rn as u, Ut as d, Vt as f, Wn as p, Z as m, _n as h, a as g, bt as _, c as v, cn as y, d as b, en as x, er as S, fn as C, hn as w, o as T, pt as E, rn as D, sn as O, tn as k, vn as A, w as j, z as M } from "./shared.js";
// src/admin/responses/i18n.ts
var N = c({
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
}, { de: () => s(() => import("./responses-de.js"), [], import.meta.url) }), ee = [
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
function P({ wording: e, onChange: i }) {
	let o = (t, n) => i({ text: {
		...e.text,
		[t]: n
	} });
	return a(t, { children: [
		Object.entries(e.text).map(([e, t]) => a(n, {
			lines: 4,
			label: e ? N("text.in", { language: r(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => o(e, t.value)
		}, e)),
		a("div", {
			class: "row wraps",
			children: [a("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && o(e.value, ""),
				children: [a("option", {
					value: "",
					children: N("language.add")
				}), ee.filter((t) => !(t in e.text)).map((e) => a("option", {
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
			children: [a(n, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => i({ shortcut: e.value })
			}), a(n, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => i({ category: e.value })
			})]
		}),
		a(F, {
			wording: e,
			onChange: i
		})
	] });
}
function F({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(f.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return a("fieldset", { children: [a("legend", { children: [
		a("b", { children: N("units") }),
		" ",
		k.value && a("span", {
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
		L(this, G), R(this, W, void 0), this.entries = p(null), this.drafts = p(new Map()), B(W, this, new O("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(V(W, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), V(W, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await x("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = U(this.entry(e)?.wording ?? null);
			return r === U(n) || r === U(t) && (await z(G, this, q).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof y && (e.retryable || e.code === "version_conflict")) || r + 1 >= H) throw e;
			await w(C(r));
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
	}, { version: a } = await (t ? x("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : x("DELETE /v1/responses/entries", i)), o = t ? [{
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
function J(e) {
	if (!(e instanceof y)) throw e;
	return e.code === "malformed_field" ? h(e.message) : j(e.details);
}
var Y = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), X = () => ({
	shortcut: null,
	category: null,
	units: f.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Z({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !k.value) return N("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return N("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? N("changed", { text: Object.values(s.text).join(" · ") }) : N("deleted");
}
function Q(t) {
	let { library: r, name: i, open: o, saved: s } = t, [c, l] = [r.entry(i), r.drafts.value.get(i)], d = l ?? {
		name: i,
		wording: c?.wording ?? X(),
		from: c?.wording ?? null
	}, [f, p, h] = [
		u(""),
		u(!1),
		u(!1)
	], g = (e) => {
		f.value = "", s.value = null, r.keep(i, e);
	}, _ = async (e) => {
		p.value ||= (p.value = !0, f.value = await Z(t, d, e).catch(J), !1);
	}, v = () => {
		h.value && _(null), h.value = !h.value;
	}, y = c?.editable === !1;
	return a("form", {
		"aria-busy": p,
		onSubmit: (e) => {
			e.preventDefault(), _(Y(d.wording));
		},
		children: [
			a("div", {
				class: "row",
				children: [
					a("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || N("new")
					}),
					c?.has_content && a("span", {
						class: "chip",
						children: [a(E, {}), N("content")]
					}),
					c?.file && a("span", {
						class: "chip",
						children: [a(m, {}), c.file]
					}),
					a(M, {
						bare: !0,
						icon: e,
						iconLabel: N("back"),
						onClick: () => {
							o.value = null;
						}
					})
				]
			}),
			a("fieldset", {
				disabled: y || p.value,
				children: [i === "" && a(n, {
					label: N("name"),
					required: !0,
					value: d.name,
					onInput: ({ currentTarget: e }) => g({
						...d,
						name: e.value
					})
				}), a(P, {
					wording: d.wording,
					onChange: (e) => g({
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
					a(M, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					l && a(M, {
						bare: !0,
						onClick: () => g(null),
						children: N("discard")
					}),
					a("span", {
						class: "grow soft",
						role: "status",
						children: s.value === i && N("saved")
					}),
					c && a(M, {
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
	let t = i(() => new K(e.agent), []), n = u([...t.drafts.peek().keys()].at(-1) ?? null), r = u(null), o = u(""), s = async () => {
		await d(), o.value = await t.load().then(() => "", J);
	}, c = i(() => new g(e, {
		store: new O("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void s()
	}), []);
	l(() => (c.start(), () => c.stop()), []);
	let f = t.entries.value;
	return a(v, {
		page: "responses",
		socket: c,
		status: f && a("span", { children: N("version", { version: f.version }) }),
		children: a("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				a("h1", {
					class: "unseen",
					children: N("title")
				}),
				f ? a(ie, {
					library: t,
					open: n
				}) : a("p", {
					class: "empty",
					role: "alert",
					children: o
				}),
				a("div", {
					class: "leaf",
					children: f && (n.value === null ? a("p", {
						class: "empty",
						children: N("choose")
					}) : a(Q, {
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
	let n = u(""), r = b(n.value), i = (e.entries.value?.responses ?? []).filter((e) => ne(e).includes(r)).sort(re);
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
				}), a(M, {
					icon: _,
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
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await o(navigator.languages, A), $ && S(a(
	// src/admin/responses/Responses.tsx
	function() {
		let e = D.value;
		return e ? a(te, { who: e }, e.agent) : a(T, {});
	},
	{}
), $);
