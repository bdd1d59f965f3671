import { $t as e, A as t, An as n, Bn as r, Cn as i, Ht as a, Jt as o, Rn as s, S as c, U as l, V as u, Vt as d, Wt as f, Yt as p, Zt as m, a as h, an as g, bn as _, c as v, ct as y, d as b, in as x, jn as S, jt as C, k as w, kt as T, nn as E, o as D, pn as O, tt as k, wn as A, wt as j, yn as M, zn as ee } from "./shared.js";
// src/responses/i18n.ts
var N = _({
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
function F({ wording: e, onChange: n }) {
	let r = (t, r) => n({ text: {
		...e.text,
		[t]: r
	} });
	return j(ee, { children: [
		Object.entries(e.text).map(([e, n]) => j(t, {
			lines: 4,
			label: e ? N("text.in", { language: O(e) }) : N("text"),
			value: n,
			onInput: ({ currentTarget: t }) => r(e, t.value)
		}, e)),
		j("div", {
			class: "row wraps",
			children: [j("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [j("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => j("option", {
					value: e,
					children: O(e)
				}, e))]
			}), j("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		j("div", {
			class: "pair",
			children: [j(t, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => n({ shortcut: e.value })
			}), j(t, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => n({ category: e.value })
			})]
		}),
		j(I, {
			wording: e,
			onChange: n
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(T.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return j("fieldset", { children: [j("legend", { children: [
		j("b", { children: N("units") }),
		" ",
		a.value && j("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), j("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => j("label", {
			class: "row",
			children: [j("input", {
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
// src/responses/library.ts
var U = 6, W = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), G = new WeakMap(), K = new WeakSet(), q = class {
	constructor(e) {
		R(this, K), m(this, "entries", n(null)), m(this, "drafts", n(new Map())), z(this, G, void 0), V(G, this, new o("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await d("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(t, n, r) {
		for (let i = 0;; i += 1) try {
			await this.load();
			let e = W(this.entry(t)?.wording ?? null);
			return e === W(r) || e === W(n) && (await B(K, this, J).call(this, t, r), !0);
		} catch (t) {
			if (!(t instanceof p && (t.retryable || t.code === "version_conflict")) || i + 1 >= U) throw t;
			await E(e(i));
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
	}, { version: a } = await (t ? d("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : d("DELETE /v1/responses/entries", i)), o = t ? [{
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
	if (!(e instanceof p)) throw e;
	return e.code === "malformed_field" ? x(e.message) : c(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: T.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, o) {
	if (o && Object.keys(o.text).length === 0) return N("text.needed");
	if (o && !o.units?.length && !a.value) return N("units.needed");
	let s = t === "" ? i.name.trim() : t;
	if (await e.change(s, i.from, o)) return e.keep(t, null), r.value = s, n.value === t && (n.value = o && s), "";
	if (t === "") return N("name.taken", { name: s });
	let c = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: c
	}), c ? N("changed", { text: Object.values(c.text).join(" · ") }) : N("deleted");
}
function te(e) {
	let { library: n, name: r, open: i, saved: a } = e, [o, s] = [n.entry(r), n.drafts.value.get(r)], c = s ?? {
		name: r,
		wording: o?.wording ?? Z(),
		from: o?.wording ?? null
	}, [d, f, p] = [
		A(""),
		A(!1),
		A(!1)
	], m = (e) => {
		d.value = "", a.value = null, n.keep(r, e);
	}, h = async (t) => {
		f.value ||= (f.value = !0, d.value = await Q(e, c, t).catch(Y), !1);
	}, g = () => {
		p.value && h(null), p.value = !p.value;
	}, _ = o?.editable === !1;
	return j("form", {
		"aria-busy": f,
		onSubmit: (e) => {
			e.preventDefault(), h(X(c.wording));
		},
		children: [
			j("div", {
				class: "row",
				children: [
					j("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					o?.has_content && j("span", {
						class: "chip",
						children: [j(k, {}), N("content")]
					}),
					o?.file && j("span", {
						class: "chip",
						children: [j(u, {}), o.file]
					}),
					j(w, {
						bare: !0,
						icon: l,
						iconLabel: N("back"),
						onClick: () => {
							i.value = null;
						}
					})
				]
			}),
			j("fieldset", {
				disabled: _ || f.value,
				children: [r === "" && j(t, {
					label: N("name"),
					required: !0,
					value: c.name,
					onInput: ({ currentTarget: e }) => m({
						...c,
						name: e.value
					})
				}), j(F, {
					wording: c.wording,
					onChange: (e) => m({
						...c,
						wording: {
							...c.wording,
							...e
						}
					})
				})]
			}),
			d.value && j("p", {
				class: "refusal",
				role: "alert",
				children: d
			}),
			_ ? j("p", {
				class: "soft",
				children: N("foreign")
			}) : j("div", {
				class: "row wraps",
				children: [
					j(w, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					s && j(w, {
						bare: !0,
						onClick: () => m(null),
						children: N("discard")
					}),
					j("span", {
						class: "grow soft",
						role: "status",
						children: a.value === r && N("saved")
					}),
					o && j(w, {
						bare: !p.value,
						onClick: g,
						children: N(p.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = S(() => new q(e.agent), []), n = A([...t.drafts.peek().keys()].at(-1) ?? null), r = A(null), i = A(""), a = async () => {
		await C(), i.value = await t.load().then(() => "", Y);
	}, c = S(() => new h(e, {
		store: new o("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void a()
	}), []);
	s(() => (c.start(), () => c.stop()), []);
	let l = t.entries.value;
	return j(v, {
		page: "responses",
		socket: c,
		status: l && j("span", { children: N("version", { version: l.version }) }),
		children: j("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				j("h1", {
					class: "unseen",
					children: N("title")
				}),
				l ? j(ae, {
					library: t,
					open: n
				}) : j("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				j("div", {
					class: "leaf",
					children: l && (n.value === null ? j("p", {
						class: "empty",
						children: N("choose")
					}) : j(te, {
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
var re = ({ name: e, wording: t }) => b([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: t }) {
	let n = A(""), r = b(n.value), i = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(r)).sort(ie);
	return j("div", {
		class: "entries",
		children: [
			j("div", {
				class: "row",
				children: [j("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), j(w, {
					icon: y,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			i.length === 0 && j("p", {
				class: "empty",
				children: N("none")
			}),
			j("ul", { children: i.map(({ name: n, wording: r }) => j("li", { children: j("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [j("span", {
					class: "row",
					children: [
						j("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && j("kbd", { children: ["/", r.shortcut] }),
						j("span", { class: "grow" }),
						j("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? N("unsaved") : r.category
						})
					]
				}), j("span", {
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
await i(navigator.languages, g), $ && r(j(
	// src/responses/Responses.tsx
	function() {
		let e = f.value;
		return e ? j(ne, { who: e }, e.agent) : j(D, {});
	},
	{}
), $);
