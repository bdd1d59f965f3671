import { $ as e, $t as t, B as n, Cn as r, Dn as i, G as a, Gn as o, Mn as s, On as c, Qt as l, Rn as u, Rt as d, Un as f, Ut as p, Vt as m, Wn as h, an as g, cn as _, et as v, f as y, hn as b, jn as x, l as S, lt as C, mn as w, on as T, pn as E, st as D, tn as O, u as k, un as ee, wt as A, yt as j, zn as M } from "./shared.js";
// src/responses/i18n.ts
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
}, { de: () => i(() => import("./responses-de.js"), [], import.meta.url) }), P = [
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
	return d(h, { children: [
		Object.entries(e.text).map(([e, t]) => d(v, {
			lines: 4,
			label: e ? N("text.in", { language: r(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		d("div", {
			class: "row wraps",
			children: [d("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [d("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => d("option", {
					value: e,
					children: r(e)
				}, e))]
			}), d("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		d("div", {
			class: "pair",
			children: [d(v, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), d(v, {
				label: N("category"),
				hint: N("optional"),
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
function I({ wording: { units: e = [] }, onChange: n }) {
	let r = new Map(m.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (t) => n({ units: e.includes(t) ? e.filter((e) => e !== t) : [...e, t] });
	return d("fieldset", { children: [d("legend", { children: [
		d("b", { children: N("units") }),
		" ",
		t.value && d("span", {
			class: "soft",
			children: N("units.all")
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
var U = 6, W = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), G = new WeakMap(), K = new WeakSet(), q = class {
	constructor(e) {
		R(this, K), _(this, "entries", u(null)), _(this, "drafts", u(new Map())), z(this, G, void 0), V(G, this, new g("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await l("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof T && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await E(ee(r));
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
	}, { version: a } = await (t ? l("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : l("DELETE /v1/responses/entries", i)), o = t ? [{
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
	if (!(e instanceof T)) throw e;
	return e.code === "malformed_field" ? w(e.message) : n(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: m.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: n, open: r, saved: i }, a, o) {
	if (o && Object.keys(o.text).length === 0) return N("text.needed");
	if (o && !o.units?.length && !t.value) return N("units.needed");
	let s = n === "" ? a.name.trim() : n;
	if (await e.change(s, a.from, o)) return e.keep(n, null), i.value = s, r.value === n && (r.value = o && s), "";
	if (n === "") return N("name.taken", { name: s });
	let c = e.entry(n)?.wording ?? null;
	return e.keep(n, {
		...a,
		from: c
	}), c ? N("changed", { text: Object.values(c.text).join(" · ") }) : N("deleted");
}
function te(t) {
	let { library: n, name: r, open: i, saved: a } = t, [o, c] = [n.entry(r), n.drafts.value.get(r)], l = c ?? {
		name: r,
		wording: o?.wording ?? Z(),
		from: o?.wording ?? null
	}, [u, f, p] = [
		s(""),
		s(!1),
		s(!1)
	], m = (e) => {
		u.value = "", a.value = null, n.keep(r, e);
	}, h = async (e) => {
		f.value ||= (f.value = !0, u.value = await Q(t, l, e).catch(Y), !1);
	}, g = () => {
		p.value && h(null), p.value = !p.value;
	}, _ = o?.editable === !1;
	return d("form", {
		"aria-busy": f,
		onSubmit: (e) => {
			e.preventDefault(), h(X(l.wording));
		},
		children: [
			d("div", {
				class: "row",
				children: [
					d("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					o?.has_content && d("span", {
						class: "chip",
						children: [d(j, {}), N("content")]
					}),
					o?.file && d("span", {
						class: "chip",
						children: [d(D, {}), o.file]
					}),
					d(e, {
						bare: !0,
						icon: C,
						iconLabel: N("back"),
						onClick: () => {
							i.value = null;
						}
					})
				]
			}),
			d("fieldset", {
				disabled: _ || f.value,
				children: [r === "" && d(v, {
					label: N("name"),
					required: !0,
					value: l.name,
					onInput: ({ currentTarget: e }) => m({
						...l,
						name: e.value
					})
				}), d(F, {
					wording: l.wording,
					onChange: (e) => m({
						...l,
						wording: {
							...l.wording,
							...e
						}
					})
				})]
			}),
			u.value && d("p", {
				class: "refusal",
				role: "alert",
				children: u
			}),
			_ ? d("p", {
				class: "soft",
				children: N("foreign")
			}) : d("div", {
				class: "row wraps",
				children: [
					d(e, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					c && d(e, {
						bare: !0,
						onClick: () => m(null),
						children: N("discard")
					}),
					d("span", {
						class: "grow soft",
						role: "status",
						children: a.value === r && N("saved")
					}),
					o && d(e, {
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
	let t = M(() => new q(e.agent), []), n = s([...t.drafts.peek().keys()].at(-1) ?? null), r = s(null), i = s(""), a = async () => {
		await p(), i.value = await t.load().then(() => "", Y);
	}, o = M(() => new S(e, {
		store: new g("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void a()
	}), []);
	f(() => (o.start(), () => o.stop()), []);
	let c = t.entries.value;
	return d(y, {
		page: "responses",
		socket: o,
		status: c && d("span", { children: N("version", { version: c.version }) }),
		children: d("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				d("h1", {
					class: "unseen",
					children: N("title")
				}),
				c ? d(ae, {
					library: t,
					open: n
				}) : d("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				d("div", {
					class: "leaf",
					children: c && (n.value === null ? d("p", {
						class: "empty",
						children: N("choose")
					}) : d(te, {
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
var re = ({ name: e, wording: t }) => a([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: t, open: n }) {
	let r = s(""), i = a(r.value), o = (t.entries.value?.responses ?? []).filter((e) => re(e).includes(i)).sort(ie);
	return d("div", {
		class: "entries",
		children: [
			d("div", {
				class: "row",
				children: [d("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						r.value = e.value;
					}
				}), d(e, {
					icon: A,
					onClick: () => {
						n.value = "";
					},
					children: N("new")
				})]
			}),
			o.length === 0 && d("p", {
				class: "empty",
				children: N("none")
			}),
			d("ul", { children: o.map(({ name: e, wording: r }) => d("li", { children: d("button", {
				type: "button",
				"aria-current": n.value === e || void 0,
				onClick: () => {
					n.value = e;
				},
				children: [d("span", {
					class: "row",
					children: [
						d("b", {
							class: "cut",
							dir: "auto",
							children: e
						}),
						r.shortcut && d("kbd", { children: ["/", r.shortcut] }),
						d("span", { class: "grow" }),
						d("span", {
							class: "soft small-text cut",
							children: t.drafts.value.has(e) ? N("unsaved") : r.category
						})
					]
				}), d("span", {
					class: "soft cut",
					dir: "auto",
					children: r.text[""] ?? r.text.en ?? Object.values(r.text)[0]
				})]
			}) }, e)) })
		]
	});
}
// src/responses/main.tsx
var $ = document.getElementById("page");
await x(navigator.languages, b), $ && o(d(
	// src/responses/Responses.tsx
	function() {
		let e = O.value;
		return e ? d(ne, { who: e }, e.agent) : d(k, {});
	},
	{}
), $);
