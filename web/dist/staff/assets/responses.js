import { $ as e, $t as t, D as n, Dt as r, F as i, I as a, Jt as o, O as s, P as c, Q as l, Qt as u, Rt as d, T as f, Xt as p, Y as m, Zt as h, _t as g, an as _, ct as v, dn as y, et as b, ht as x, it as S, ln as C, nt as w, on as T, q as E, st as D, un as ee, ut as O, wt as k, z as A, zt as j } from "./shared.js";
// src/responses/words.ts
var M = u({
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
}, { de: () => o(() => import("./responses-de.js"), [], import.meta.url) }), N = [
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
function P(e) {
	try {
		return new Intl.DisplayNames(p.value, { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
function F({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return d(ee, { children: [
		Object.entries(e.text).map(([e, t]) => d(O, {
			lines: 4,
			label: e ? M("text.in", { language: P(e) }) : M("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		d("div", {
			class: "row wraps",
			children: [d("select", {
				class: "field",
				"aria-label": M("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [d("option", {
					value: "",
					children: M("language.add")
				}), N.filter((t) => !(t in e.text)).map((e) => d("option", {
					value: e,
					children: P(e)
				}, e))]
			}), d("p", {
				class: "soft small-text grow",
				children: M("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		d("div", {
			class: "pair",
			children: [d(O, {
				label: M("shortcut"),
				hint: M("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), d(O, {
				label: M("category"),
				hint: M("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		d(I, {
			wording: e,
			onChange: t
		})
	] });
}
function I({ wording: { units: e }, onChange: t }) {
	let r = new Map(n.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return d("fieldset", { children: [d("legend", { children: [
		d("b", { children: M("units") }),
		" ",
		E.value && d("span", {
			class: "soft",
			children: M("units.all")
		})
	] }), d("div", {
		class: "row wraps",
		children: [...new Set([...r.keys(), ...e])].map((t) => d("label", {
			class: "row",
			children: [d("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => i(t)
			}), r.get(t) || t]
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
// src/responses/library.ts
var U = "v1/responses/entries", W = 6, G = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), K = () => m.peek()?.token ?? "", q = new WeakMap(), J = new WeakSet(), Y = class {
	constructor(e) {
		R(this, J), w(this, "entries", _(null)), w(this, "drafts", _(new Map())), z(this, q, void 0), V(q, this, new l("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(q, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(q, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await b("GET", U, { token: K() });
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(t, n, r) {
		for (let i = 0;; i += 1) try {
			await this.load();
			let e = G(this.entry(t)?.wording ?? null);
			return e === G(r) || e === G(n) && (await B(J, this, X).call(this, t, r), !0);
		} catch (t) {
			if (!(t instanceof e && (t.again || t.code === "version_conflict")) || i + 1 >= W) throw t;
			await D(S(i));
		}
	}
};
async function X(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		token: K(),
		headers: { "If-Match": String(n) },
		body: t ?? void 0
	}, { version: a } = await b(t ? "PUT" : "DELETE", `${U}?${new URLSearchParams({ name: e })}`, i), o = t ? [{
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
function Z(t) {
	if (!(t instanceof e)) throw t;
	return t.code === "malformed_field" ? t.message : i(t.refusal);
}
var Q = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), te = () => ({
	shortcut: null,
	category: null,
	units: n.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function ne({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return M("text.needed");
	if (a?.units.length === 0 && !E.value) return M("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return M("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? M("changed", { text: Object.values(s.text).join(" · ") }) : M("deleted");
}
function re(e) {
	let { library: n, name: r, open: i, saved: a } = e, [o, s] = [n.entry(r), n.drafts.value.get(r)], c = s ?? {
		name: r,
		wording: o?.wording ?? te(),
		from: o?.wording ?? null
	}, [l, u, f] = [
		t(""),
		t(!1),
		t(!1)
	], p = (e) => {
		l.value = "", a.value = null, n.keep(r, e);
	}, m = async (t) => {
		u.value ||= (u.value = !0, l.value = await ne(e, c, t).catch(Z), !1);
	}, h = () => {
		f.value && m(null), f.value = !f.value;
	}, _ = o?.editable === !1;
	return d("form", {
		"aria-busy": u,
		onSubmit: (e) => {
			e.preventDefault(), m(Q(c.wording));
		},
		children: [
			d("div", {
				class: "row",
				children: [
					d("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || M("new")
					}),
					o?.has_content && d("span", {
						class: "chip",
						children: [d(k, {}), M("content")]
					}),
					o?.file && d("span", {
						class: "chip",
						children: [d(x, {}), o.file]
					}),
					d(v, {
						bare: !0,
						icon: g,
						only: M("back"),
						onClick: () => {
							i.value = null;
						}
					})
				]
			}),
			d("fieldset", {
				disabled: _ || u.value,
				children: [r === "" && d(O, {
					label: M("name"),
					required: !0,
					value: c.name,
					onInput: ({ currentTarget: e }) => p({
						...c,
						name: e.value
					})
				}), d(F, {
					wording: c.wording,
					onChange: (e) => p({
						...c,
						wording: {
							...c.wording,
							...e
						}
					})
				})]
			}),
			l.value && d("p", {
				class: "refusal",
				role: "alert",
				children: l
			}),
			_ ? d("p", {
				class: "soft",
				children: M("foreign")
			}) : d("div", {
				class: "row wraps",
				children: [
					d(v, {
						main: !0,
						type: "submit",
						children: M("save")
					}),
					s && d(v, {
						bare: !0,
						onClick: () => p(null),
						children: M("discard")
					}),
					d("span", {
						class: "grow soft",
						role: "status",
						children: a.value === r && M("saved")
					}),
					o && d(v, {
						bare: !f.value,
						onClick: h,
						children: M(f.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ie({ who: e }) {
	let n = T(() => new Y(e.agent), []), r = t([...n.drafts.peek().keys()].at(-1) ?? null), i = t(null), o = t(""), c = async () => {
		await s(m.peek()?.token ?? ""), o.value = await n.load().then(() => "", Z);
	}, u = T(() => new a(e, {
		store: new l("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onUp: () => void c()
	}), []);
	C(() => (u.start(), () => u.stop()), []);
	let f = n.entries.value;
	return d(A, {
		page: "responses",
		line: u,
		status: f && d("span", { children: M("version", { version: f.version }) }),
		children: d("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				d("h1", {
					class: "unseen",
					children: M("title")
				}),
				f ? d(se, {
					library: n,
					open: r
				}) : d("p", {
					class: "empty",
					role: "alert",
					children: o
				}),
				d("div", {
					class: "leaf",
					children: f && (r.value === null ? d("p", {
						class: "empty",
						children: M("choose")
					}) : d(re, {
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
var ae = ({ name: e, wording: t }) => f([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), oe = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function se({ library: e, open: n }) {
	let i = t(""), a = f(i.value), o = (e.entries.value?.responses ?? []).filter((e) => ae(e).includes(a)).sort(oe);
	return d("div", {
		class: "entries",
		children: [
			d("div", {
				class: "row",
				children: [d("input", {
					type: "search",
					class: "field",
					"aria-label": M("find"),
					placeholder: M("find"),
					onInput: ({ currentTarget: e }) => {
						i.value = e.value;
					}
				}), d(v, {
					icon: r,
					onClick: () => {
						n.value = "";
					},
					children: M("new")
				})]
			}),
			o.length === 0 && d("p", {
				class: "empty",
				children: M("none")
			}),
			d("ul", { children: o.map(({ name: t, wording: r }) => d("li", { children: d("button", {
				type: "button",
				"aria-current": n.value === t || void 0,
				onClick: () => {
					n.value = t;
				},
				children: [d("span", {
					class: "row",
					children: [
						d("b", {
							class: "cut",
							dir: "auto",
							children: t
						}),
						r.shortcut && d("kbd", { children: ["/", r.shortcut] }),
						d("span", { class: "grow" }),
						d("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(t) ? M("unsaved") : r.category
						})
					]
				}), d("span", {
					class: "soft cut",
					dir: "auto",
					children: r.text[""] ?? r.text.en ?? Object.values(r.text)[0]
				})]
			}) }, t)) })
		]
	});
}
// src/responses/main.tsx
var $ = document.getElementById("page");
await h(navigator.languages, j), $ && y(d(
	// src/responses/Responses.tsx
	function() {
		let e = m.value;
		return e ? d(ie, { who: e }, e.agent) : d(c, {});
	},
	{}
), $);
