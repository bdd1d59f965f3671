import { A as e, At as t, Bn as n, Gt as r, Ht as i, Mn as a, Mt as o, Qt as s, S as c, Tn as l, Tt as u, U as d, Ut as f, V as p, Vn as m, Xt as h, Yt as g, a as _, an as v, bn as y, c as b, d as x, en as S, jn as C, k as w, lt as T, mn as E, nt as D, o as O, on as k, rn as A, wn as j, xn as ee, zn as M } from "./shared.js";
// src/responses/i18n.ts
var N = ee({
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
function F({ wording: t, onChange: r }) {
	let i = (e, n) => r({ text: {
		...t.text,
		[e]: n
	} });
	return u(n, { children: [
		Object.entries(t.text).map(([t, n]) => u(e, {
			lines: 4,
			label: t ? N("text.in", { language: E(t) }) : N("text"),
			value: n,
			onInput: ({ currentTarget: e }) => i(t, e.value)
		}, t)),
		u("div", {
			class: "row wraps",
			children: [u("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && i(e.value, ""),
				children: [u("option", {
					value: "",
					children: N("language.add")
				}), P.filter((e) => !(e in t.text)).map((e) => u("option", {
					value: e,
					children: E(e)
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
			children: [u(e, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: t.shortcut ?? "",
				onInput: ({ currentTarget: e }) => r({ shortcut: e.value })
			}), u(e, {
				label: N("category"),
				hint: N("optional"),
				value: t.category ?? "",
				onInput: ({ currentTarget: e }) => r({ category: e.value })
			})]
		}),
		u(I, {
			wording: t,
			onChange: r
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: n }) {
	let r = new Map(t.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (t) => n({ units: e.includes(t) ? e.filter((e) => e !== t) : [...e, t] });
	return u("fieldset", { children: [u("legend", { children: [
		u("b", { children: N("units") }),
		" ",
		f.value && u("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), u("div", {
		class: "row wraps",
		children: [...new Set([...r.keys(), ...e])].map((t) => u("label", {
			class: "row",
			children: [u("input", {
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
		R(this, K), s(this, "entries", C(null)), s(this, "drafts", C(new Map())), z(this, G, void 0), V(G, this, new g("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await i("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof h && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await A(S(r));
		}
	}
};
async function J(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, a = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: o } = await (t ? i("PUT /v1/responses/entries", {
		...a,
		body: t
	}) : i("DELETE /v1/responses/entries", a)), s = t ? [{
		name: e,
		has_content: !1,
		file: null,
		editable: !0,
		...this.entry(e),
		wording: t
	}] : [];
	this.entries.value = {
		version: o,
		responses: [...r.filter((t) => t.name !== e), ...s]
	};
}
// src/responses/Editor.tsx
function Y(e) {
	if (!(e instanceof h)) throw e;
	return e.code === "malformed_field" ? v(e.message) : c(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: t.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !f.value) return N("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return N("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? N("changed", { text: Object.values(s.text).join(" · ") }) : N("deleted");
}
function te(t) {
	let { library: n, name: r, open: i, saved: a } = t, [o, s] = [n.entry(r), n.drafts.value.get(r)], c = s ?? {
		name: r,
		wording: o?.wording ?? Z(),
		from: o?.wording ?? null
	}, [f, m, h] = [
		l(""),
		l(!1),
		l(!1)
	], g = (e) => {
		f.value = "", a.value = null, n.keep(r, e);
	}, _ = async (e) => {
		m.value ||= (m.value = !0, f.value = await Q(t, c, e).catch(Y), !1);
	}, v = () => {
		h.value && _(null), h.value = !h.value;
	}, y = o?.editable === !1;
	return u("form", {
		"aria-busy": m,
		onSubmit: (e) => {
			e.preventDefault(), _(X(c.wording));
		},
		children: [
			u("div", {
				class: "row",
				children: [
					u("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					o?.has_content && u("span", {
						class: "chip",
						children: [u(D, {}), N("content")]
					}),
					o?.file && u("span", {
						class: "chip",
						children: [u(p, {}), o.file]
					}),
					u(w, {
						bare: !0,
						icon: d,
						iconLabel: N("back"),
						onClick: () => {
							i.value = null;
						}
					})
				]
			}),
			u("fieldset", {
				disabled: y || m.value,
				children: [r === "" && u(e, {
					label: N("name"),
					required: !0,
					value: c.name,
					onInput: ({ currentTarget: e }) => g({
						...c,
						name: e.value
					})
				}), u(F, {
					wording: c.wording,
					onChange: (e) => g({
						...c,
						wording: {
							...c.wording,
							...e
						}
					})
				})]
			}),
			f.value && u("p", {
				class: "refusal",
				role: "alert",
				children: f
			}),
			y ? u("p", {
				class: "soft",
				children: N("foreign")
			}) : u("div", {
				class: "row wraps",
				children: [
					u(w, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					s && u(w, {
						bare: !0,
						onClick: () => g(null),
						children: N("discard")
					}),
					u("span", {
						class: "grow soft",
						role: "status",
						children: a.value === r && N("saved")
					}),
					o && u(w, {
						bare: !h.value,
						onClick: v,
						children: N(h.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = a(() => new q(e.agent), []), n = l([...t.drafts.peek().keys()].at(-1) ?? null), r = l(null), i = l(""), s = async () => {
		await o(), i.value = await t.load().then(() => "", Y);
	}, c = a(() => new _(e, {
		store: new g("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void s()
	}), []);
	M(() => (c.start(), () => c.stop()), []);
	let d = t.entries.value;
	return u(b, {
		page: "responses",
		socket: c,
		status: d && u("span", { children: N("version", { version: d.version }) }),
		children: u("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				u("h1", {
					class: "unseen",
					children: N("title")
				}),
				d ? u(ae, {
					library: t,
					open: n
				}) : u("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				u("div", {
					class: "leaf",
					children: d && (n.value === null ? u("p", {
						class: "empty",
						children: N("choose")
					}) : u(te, {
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
var re = ({ name: e, wording: t }) => x([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: t }) {
	let n = l(""), r = x(n.value), i = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(r)).sort(ie);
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
				}), u(w, {
					icon: T,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			i.length === 0 && u("p", {
				class: "empty",
				children: N("none")
			}),
			u("ul", { children: i.map(({ name: n, wording: r }) => u("li", { children: u("button", {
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
await j(navigator.languages, k), $ && m(u(
	// src/responses/Responses.tsx
	function() {
		let e = r.value;
		return e ? u(ne, { who: e }, e.agent) : u(O, {});
	},
	{}
), $);
