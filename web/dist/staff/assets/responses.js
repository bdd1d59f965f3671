import { An as e, Dn as t, Dt as n, Jn as r, Pt as i, Rn as a, Sn as o, U as s, Un as c, Wn as l, Xt as u, a as d, bn as f, cr as p, er as m, fn as h, gt as g, hn as _, i as v, kn as y, m as b, mt as x, nt as S, or as C, pn as w, qn as ee, rn as T, rt as E, s as D, sr as O, tn as k, tr as A, wn as j, yn as M } from "./shared.js";
// src/responses/i18n.ts
var N = l({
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
}, { de: () => c(() => import("./responses-de.js"), [], import.meta.url) }), P = [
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
	return u(O, { children: [
		Object.entries(e.text).map(([e, t]) => u(E, {
			lines: 4,
			label: e ? N("text.in", { language: a(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => n(e, t.value)
		}, e)),
		u("div", {
			class: "row wraps",
			children: [u("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [u("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => u("option", {
					value: e,
					children: a(e)
				}, e))]
			}), u("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		u("div", {
			class: "pair",
			children: [u(E, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), u(E, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		u(I, {
			wording: e,
			onChange: t
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(k.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return u("fieldset", { children: [u("legend", { children: [
		u("b", { children: N("units") }),
		" ",
		w.value && u("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), u("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => u("label", {
			class: "row",
			children: [u("input", {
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
		R(this, K), o(this, "entries", m(null)), o(this, "drafts", m(new Map())), z(this, G, void 0), V(G, this, new M("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await h("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, n, r) {
		for (let i = 0;; i += 1) try {
			await this.load();
			let t = W(this.entry(e)?.wording ?? null);
			return t === W(r) || t === W(n) && (await B(K, this, J).call(this, e, r), !0);
		} catch (e) {
			if (!(e instanceof f && (e.retryable || e.code === "version_conflict")) || i + 1 >= U) throw e;
			await t(j(i));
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
	}, { version: a } = await (t ? h("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : h("DELETE /v1/responses/entries", i)), o = t ? [{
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
	if (!(e instanceof f)) throw e;
	return e.code === "malformed_field" ? y(e.message) : s(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: k.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !w.value) return N("units.needed");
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
	let { library: t, name: i, open: a, saved: o } = e, [s, c] = [t.entry(i), t.drafts.value.get(i)], l = c ?? {
		name: i,
		wording: s?.wording ?? Z(),
		from: s?.wording ?? null
	}, [d, f, p] = [
		r(""),
		r(!1),
		r(!1)
	], m = (e) => {
		d.value = "", o.value = null, t.keep(i, e);
	}, h = async (t) => {
		f.value ||= (f.value = !0, d.value = await Q(e, l, t).catch(Y), !1);
	}, _ = () => {
		p.value && h(null), p.value = !p.value;
	}, v = s?.editable === !1;
	return u("form", {
		"aria-busy": f,
		onSubmit: (e) => {
			e.preventDefault(), h(X(l.wording));
		},
		children: [
			u("div", {
				class: "row",
				children: [
					u("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || N("new")
					}),
					s?.has_content && u("span", {
						class: "chip",
						children: [u(n, {}), N("content")]
					}),
					s?.file && u("span", {
						class: "chip",
						children: [u(x, {}), s.file]
					}),
					u(S, {
						bare: !0,
						icon: g,
						iconLabel: N("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			u("fieldset", {
				disabled: v || f.value,
				children: [i === "" && u(E, {
					label: N("name"),
					required: !0,
					value: l.name,
					onInput: ({ currentTarget: e }) => m({
						...l,
						name: e.value
					})
				}), u(F, {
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
			d.value && u("p", {
				class: "refusal",
				role: "alert",
				children: d
			}),
			v ? u("p", {
				class: "soft",
				children: N("foreign")
			}) : u("div", {
				class: "row wraps",
				children: [
					u(S, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					c && u(S, {
						bare: !0,
						onClick: () => m(null),
						children: N("discard")
					}),
					u("span", {
						class: "grow soft",
						role: "status",
						children: o.value === i && N("saved")
					}),
					s && u(S, {
						bare: !p.value,
						onClick: _,
						children: N(p.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = A(() => new q(e.agent), []), n = r([...t.drafts.peek().keys()].at(-1) ?? null), i = r(null), a = r(""), o = async () => {
		await T(), a.value = await t.load().then(() => "", Y);
	}, s = A(() => new v(e, {
		store: new M("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void o()
	}), []);
	C(() => (s.start(), () => s.stop()), []);
	let c = t.entries.value;
	return u(D, {
		page: "responses",
		socket: s,
		status: c && u("span", { children: N("version", { version: c.version }) }),
		children: u("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				u("h1", {
					class: "unseen",
					children: N("title")
				}),
				c ? u(ae, {
					library: t,
					open: n
				}) : u("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				u("div", {
					class: "leaf",
					children: c && (n.value === null ? u("p", {
						class: "empty",
						children: N("choose")
					}) : u(te, {
						library: t,
						name: n.value,
						open: n,
						saved: i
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
	let n = r(""), a = b(n.value), o = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(a)).sort(ie);
	return u("div", {
		class: "entries",
		children: [
			u("div", {
				class: "row",
				children: [u("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), u(S, {
					icon: i,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			o.length === 0 && u("p", {
				class: "empty",
				children: N("none")
			}),
			u("ul", { children: o.map(({ name: n, wording: r }) => u("li", { children: u("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [u("span", {
					class: "row",
					children: [
						u("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && u("kbd", { children: ["/", r.shortcut] }),
						u("span", { class: "grow" }),
						u("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? N("unsaved") : r.category
						})
					]
				}), u("span", {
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
await ee(navigator.languages, e), $ && p(u(
	// src/responses/Responses.tsx
	function() {
		let e = _.value;
		return e ? u(ne, { who: e }, e.agent) : u(d, {});
	},
	{}
), $);
