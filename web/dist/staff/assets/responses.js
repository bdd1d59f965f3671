import { $ as e, A as t, C as n, Gt as r, H as i, J as a, Jt as o, Kt as s, Nt as c, P as l, Pt as u, S as d, St as f, Ut as p, W as m, Y as h, Z as g, an as _, at as v, en as y, ft as b, in as x, j as S, k as ee, nt as C, on as w, q as T, qt as E, rt as D, tn as O, ut as k, yt as A } from "./shared.js";
// src/responses/words.ts
var j = E({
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
}, { de: () => p(() => import("./responses-de.js"), [], import.meta.url) }), M = [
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
function N(e) {
	try {
		return new Intl.DisplayNames(r.value, { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
function P({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return c(_, { children: [
		Object.entries(e.text).map(([e, t]) => c(v, {
			lines: 4,
			label: e ? j("text.in", { language: N(e) }) : j("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		c("div", {
			class: "row wraps",
			children: [c("select", {
				class: "field",
				"aria-label": j("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [c("option", {
					value: "",
					children: j("language.add")
				}), M.filter((t) => !(t in e.text)).map((e) => c("option", {
					value: e,
					children: N(e)
				}, e))]
			}), c("p", {
				class: "soft small-text grow",
				children: j("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		c("div", {
			class: "pair",
			children: [c(v, {
				label: j("shortcut"),
				hint: j("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), c(v, {
				label: j("category"),
				hint: j("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		c(F, {
			wording: e,
			onChange: t
		})
	] });
}
function F({ wording: { units: e }, onChange: t }) {
	let n = new Map(d.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return c("fieldset", { children: [c("legend", { children: [
		c("b", { children: j("units") }),
		" ",
		i.value && c("span", {
			class: "soft",
			children: j("units.all")
		})
	] }), c("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => c("label", {
			class: "row",
			children: [c("input", {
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
// src/responses/library.ts
var H = "v1/responses/entries", U = 6, W = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), G = () => m.peek()?.token ?? "", K = new WeakMap(), q = new WeakSet(), J = class {
	constructor(e) {
		L(this, q), g(this, "entries", y(null)), g(this, "drafts", y(new Map())), R(this, K, void 0), B(K, this, new T("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(V(K, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), V(K, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await h("GET", H, { token: G() });
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(t, n, r) {
		for (let i = 0;; i += 1) try {
			await this.load();
			let e = W(this.entry(t)?.wording ?? null);
			return e === W(r) || e === W(n) && (await z(q, this, Y).call(this, t, r), !0);
		} catch (t) {
			if (!(t instanceof a && (t.again || t.code === "version_conflict")) || i + 1 >= U) throw t;
			await C(e(i));
		}
	}
};
async function Y(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		token: G(),
		headers: { "If-Match": String(n) },
		body: t ?? void 0
	}, { version: a } = await h(t ? "PUT" : "DELETE", `${H}?${new URLSearchParams({ name: e })}`, i), o = t ? [{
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
function X(e) {
	if (!(e instanceof a)) throw e;
	return e.code === "malformed_field" ? e.message : t(e.refusal);
}
var Z = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Q = () => ({
	shortcut: null,
	category: null,
	units: d.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function te({ library: e, name: t, open: n, saved: r }, a, o) {
	if (o && Object.keys(o.text).length === 0) return j("text.needed");
	if (o?.units.length === 0 && !i.value) return j("units.needed");
	let s = t === "" ? a.name.trim() : t;
	if (await e.change(s, a.from, o)) return e.keep(t, null), r.value = s, n.value === t && (n.value = o && s), "";
	if (t === "") return j("name.taken", { name: s });
	let c = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...a,
		from: c
	}), c ? j("changed", { text: Object.values(c.text).join(" · ") }) : j("deleted");
}
function ne(e) {
	let { library: t, name: n, open: r, saved: i } = e, [a, s] = [t.entry(n), t.drafts.value.get(n)], l = s ?? {
		name: n,
		wording: a?.wording ?? Q(),
		from: a?.wording ?? null
	}, [u, d, f] = [
		o(""),
		o(!1),
		o(!1)
	], p = (e) => {
		u.value = "", i.value = null, t.keep(n, e);
	}, m = async (t) => {
		d.value ||= (d.value = !0, u.value = await te(e, l, t).catch(X), !1);
	}, h = () => {
		f.value && m(null), f.value = !f.value;
	}, g = a?.editable === !1;
	return c("form", {
		"aria-busy": d,
		onSubmit: (e) => {
			e.preventDefault(), m(Z(l.wording));
		},
		children: [
			c("div", {
				class: "row",
				children: [
					c("h2", {
						class: "grow cut",
						dir: "auto",
						children: n || j("new")
					}),
					a?.has_content && c("span", {
						class: "chip",
						children: [c(A, {}), j("content")]
					}),
					a?.file && c("span", {
						class: "chip",
						children: [c(k, {}), a.file]
					}),
					c(D, {
						bare: !0,
						icon: b,
						only: j("back"),
						onClick: () => {
							r.value = null;
						}
					})
				]
			}),
			c("fieldset", {
				disabled: g || d.value,
				children: [n === "" && c(v, {
					label: j("name"),
					required: !0,
					value: l.name,
					onInput: ({ currentTarget: e }) => p({
						...l,
						name: e.value
					})
				}), c(P, {
					wording: l.wording,
					onChange: (e) => p({
						...l,
						wording: {
							...l.wording,
							...e
						}
					})
				})]
			}),
			u.value && c("p", {
				class: "refusal",
				role: "alert",
				children: u
			}),
			g ? c("p", {
				class: "soft",
				children: j("foreign")
			}) : c("div", {
				class: "row wraps",
				children: [
					c(D, {
						main: !0,
						type: "submit",
						children: j("save")
					}),
					s && c(D, {
						bare: !0,
						onClick: () => p(null),
						children: j("discard")
					}),
					c("span", {
						class: "grow soft",
						role: "status",
						children: i.value === n && j("saved")
					}),
					a && c(D, {
						bare: !f.value,
						onClick: h,
						children: j(f.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function re({ who: e }) {
	let t = O(() => new J(e.agent), []), r = o([...t.drafts.peek().keys()].at(-1) ?? null), i = o(null), a = o(""), s = async () => {
		await n(m.peek()?.token ?? ""), a.value = await t.load().then(() => "", X);
	}, u = O(() => new S(e, {
		store: new T("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onUp: () => void s()
	}), []);
	x(() => (u.start(), () => u.stop()), []);
	let d = t.entries.value;
	return c(l, {
		page: "responses",
		line: u,
		status: d && c("span", { children: j("version", { version: d.version }) }),
		children: c("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				c("h1", {
					class: "unseen",
					children: j("title")
				}),
				d ? c(oe, {
					library: t,
					open: r
				}) : c("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				c("div", {
					class: "leaf",
					children: d && (r.value === null ? c("p", {
						class: "empty",
						children: j("choose")
					}) : c(ne, {
						library: t,
						name: r.value,
						open: r,
						saved: i
					}, r.value))
				})
			]
		})
	});
}
var ie = ({ name: e, wording: t }) => [
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ").toLocaleLowerCase(), ae = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function oe({ library: e, open: t }) {
	let n = o(""), r = n.value.trim().toLocaleLowerCase(), i = (e.entries.value?.responses ?? []).filter((e) => ie(e).includes(r)).sort(ae);
	return c("div", {
		class: "entries",
		children: [
			c("div", {
				class: "row",
				children: [c("input", {
					type: "search",
					class: "field",
					"aria-label": j("find"),
					placeholder: j("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), c(D, {
					icon: f,
					onClick: () => {
						t.value = "";
					},
					children: j("new")
				})]
			}),
			i.length === 0 && c("p", {
				class: "empty",
				children: j("none")
			}),
			c("ul", { children: i.map(({ name: n, wording: r }) => c("li", { children: c("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [c("span", {
					class: "row",
					children: [
						c("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && c("kbd", { children: ["/", r.shortcut] }),
						c("span", { class: "grow" }),
						c("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? j("unsaved") : r.category
						})
					]
				}), c("span", {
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
await s(navigator.languages, u), $ && w(c(
	// src/responses/Responses.tsx
	function() {
		let e = m.value;
		return e ? c(re, { who: e }, e.agent) : c(ee, {});
	},
	{}
), $);
