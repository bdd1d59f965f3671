import { $ as e, $t as t, B as n, Bt as r, D as i, F as a, I as o, J as s, L as c, O as l, Ot as u, P as d, Qt as f, T as p, Tt as m, X as h, Yt as g, Zt as _, at as v, ct as y, dn as b, dt as x, en as S, et as C, fn as w, gt as T, lt as E, on as D, rt as O, sn as k, tt as A, un as j, vt as M, zt as N } from "./shared.js";
// src/responses/words.ts
var P = t({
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
}, { de: () => g(() => import("./responses-de.js"), [], import.meta.url) }), F = [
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
function I(e) {
	try {
		return new Intl.DisplayNames(_.value, { type: "language" }).of(e) ?? e;
	} catch {
		return e;
	}
}
function ee({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return N(b, { children: [
		Object.entries(e.text).map(([e, t]) => N(x, {
			lines: 4,
			label: e ? P("text.in", { language: I(e) }) : P("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		N("div", {
			class: "row wraps",
			children: [N("select", {
				class: "field",
				"aria-label": P("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [N("option", {
					value: "",
					children: P("language.add")
				}), F.filter((t) => !(t in e.text)).map((e) => N("option", {
					value: e,
					children: I(e)
				}, e))]
			}), N("p", {
				class: "soft small-text grow",
				children: P("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		N("div", {
			class: "pair",
			children: [N(x, {
				label: P("shortcut"),
				hint: P("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), N(x, {
				label: P("category"),
				hint: P("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		N(L, {
			wording: e,
			onChange: t
		})
	] });
}
function L({ wording: { units: e }, onChange: t }) {
	let n = new Map(i.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return N("fieldset", { children: [N("legend", { children: [
		N("b", { children: P("units") }),
		" ",
		s.value && N("span", {
			class: "soft",
			children: P("units.all")
		})
	] }), N("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => N("label", {
			class: "row",
			children: [N("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => r(t)
			}), n.get(t) || t]
		}, t))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function R(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function z(e, t) {
	R(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function B(e, t, n) {
	R(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function V(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function H(e, t, n) {
	return e.set(V(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function U(e, t) {
	return e.get(V(e, t));
}
// src/responses/library.ts
var W = "v1/responses/entries", G = 6, K = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), q = () => h.peek()?.token ?? "", J = new WeakMap(), Y = new WeakSet(), X = class {
	constructor(t) {
		z(this, Y), O(this, "entries", D(null)), O(this, "drafts", D(new Map())), B(this, J, void 0), H(J, this, new e("sessionStorage", `holdfast.responses.${t}.`)), this.drafts.value = new Map(U(J, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), U(J, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await A("GET", W, { token: q() });
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = K(this.entry(e)?.wording ?? null);
			return r === K(n) || r === K(t) && (await V(Y, this, Z).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof C && (e.again || e.code === "version_conflict")) || r + 1 >= G) throw e;
			await y(v(r));
		}
	}
};
async function Z(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		token: q(),
		headers: { "If-Match": String(n) },
		body: t ?? void 0
	}, { version: a } = await A(t ? "PUT" : "DELETE", `${W}?${new URLSearchParams({ name: e })}`, i), o = t ? [{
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
function Q(e) {
	if (!(e instanceof C)) throw e;
	return e.code === "malformed_field" ? a(e.message) : o(e.refusal);
}
var te = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), ne = () => ({
	shortcut: null,
	category: null,
	units: i.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function re({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return P("text.needed");
	if (a?.units.length === 0 && !s.value) return P("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return P("name.taken", { name: o });
	let c = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: c
	}), c ? P("changed", { text: Object.values(c.text).join(" · ") }) : P("deleted");
}
function ie(e) {
	let { library: t, name: n, open: r, saved: i } = e, [a, o] = [t.entry(n), t.drafts.value.get(n)], s = o ?? {
		name: n,
		wording: a?.wording ?? ne(),
		from: a?.wording ?? null
	}, [c, l, u] = [
		S(""),
		S(!1),
		S(!1)
	], d = (e) => {
		c.value = "", i.value = null, t.keep(n, e);
	}, f = async (t) => {
		l.value ||= (l.value = !0, c.value = await re(e, s, t).catch(Q), !1);
	}, p = () => {
		u.value && f(null), u.value = !u.value;
	}, h = a?.editable === !1;
	return N("form", {
		"aria-busy": l,
		onSubmit: (e) => {
			e.preventDefault(), f(te(s.wording));
		},
		children: [
			N("div", {
				class: "row",
				children: [
					N("h2", {
						class: "grow cut",
						dir: "auto",
						children: n || P("new")
					}),
					a?.has_content && N("span", {
						class: "chip",
						children: [N(m, {}), P("content")]
					}),
					a?.file && N("span", {
						class: "chip",
						children: [N(T, {}), a.file]
					}),
					N(E, {
						bare: !0,
						icon: M,
						only: P("back"),
						onClick: () => {
							r.value = null;
						}
					})
				]
			}),
			N("fieldset", {
				disabled: h || l.value,
				children: [n === "" && N(x, {
					label: P("name"),
					required: !0,
					value: s.name,
					onInput: ({ currentTarget: e }) => d({
						...s,
						name: e.value
					})
				}), N(ee, {
					wording: s.wording,
					onChange: (e) => d({
						...s,
						wording: {
							...s.wording,
							...e
						}
					})
				})]
			}),
			c.value && N("p", {
				class: "refusal",
				role: "alert",
				children: c
			}),
			h ? N("p", {
				class: "soft",
				children: P("foreign")
			}) : N("div", {
				class: "row wraps",
				children: [
					N(E, {
						main: !0,
						type: "submit",
						children: P("save")
					}),
					o && N(E, {
						bare: !0,
						onClick: () => d(null),
						children: P("discard")
					}),
					N("span", {
						class: "grow soft",
						role: "status",
						children: i.value === n && P("saved")
					}),
					a && N(E, {
						bare: !u.value,
						onClick: p,
						children: P(u.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ae({ who: t }) {
	let r = k(() => new X(t.agent), []), i = S([...r.drafts.peek().keys()].at(-1) ?? null), a = S(null), o = S(""), s = async () => {
		await l(h.peek()?.token ?? ""), o.value = await r.load().then(() => "", Q);
	}, u = k(() => new c(t, {
		store: new e("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onUp: () => void s()
	}), []);
	j(() => (u.start(), () => u.stop()), []);
	let d = r.entries.value;
	return N(n, {
		page: "responses",
		line: u,
		status: d && N("span", { children: P("version", { version: d.version }) }),
		children: N("main", {
			class: `library ${i.value === null ? "" : "edits"}`,
			children: [
				N("h1", {
					class: "unseen",
					children: P("title")
				}),
				d ? N(ce, {
					library: r,
					open: i
				}) : N("p", {
					class: "empty",
					role: "alert",
					children: o
				}),
				N("div", {
					class: "leaf",
					children: d && (i.value === null ? N("p", {
						class: "empty",
						children: P("choose")
					}) : N(ie, {
						library: r,
						name: i.value,
						open: i,
						saved: a
					}, i.value))
				})
			]
		})
	});
}
var oe = ({ name: e, wording: t }) => p([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), se = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ce({ library: e, open: t }) {
	let n = S(""), r = p(n.value), i = (e.entries.value?.responses ?? []).filter((e) => oe(e).includes(r)).sort(se);
	return N("div", {
		class: "entries",
		children: [
			N("div", {
				class: "row",
				children: [N("input", {
					type: "search",
					class: "field",
					"aria-label": P("find"),
					placeholder: P("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), N(E, {
					icon: u,
					onClick: () => {
						t.value = "";
					},
					children: P("new")
				})]
			}),
			i.length === 0 && N("p", {
				class: "empty",
				children: P("none")
			}),
			N("ul", { children: i.map(({ name: n, wording: r }) => N("li", { children: N("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [N("span", {
					class: "row",
					children: [
						N("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && N("kbd", { children: ["/", r.shortcut] }),
						N("span", { class: "grow" }),
						N("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? P("unsaved") : r.category
						})
					]
				}), N("span", {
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
await f(navigator.languages, r), $ && w(N(
	// src/responses/Responses.tsx
	function() {
		let e = h.value;
		return e ? N(ae, { who: e }, e.agent) : N(d, {});
	},
	{}
), $);
