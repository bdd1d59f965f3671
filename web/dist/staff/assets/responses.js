import { Bn as e, C as t, F as n, It as r, J as i, Jn as a, Jt as o, K as s, Mn as c, Nn as l, On as u, P as d, Rt as f, Yn as p, Yt as m, Zt as h, a as g, an as _, c as v, ct as y, d as b, fn as ee, ht as x, jt as S, kn as C, nn as w, o as T, pn as E, qn as D, sn as O, tn as k, un as A, xn as j, zn as M } from "./shared.js";
// src/admin/responses/i18n.ts
var N = C({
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
}, { de: () => u(() => import("./responses-de.js"), [], import.meta.url) }), P = [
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
	let r = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return S(a, { children: [
		Object.entries(e.text).map(([e, t]) => S(n, {
			lines: 4,
			label: e ? N("text.in", { language: j(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => r(e, t.value)
		}, e)),
		S("div", {
			class: "row wraps",
			children: [S("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [S("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => S("option", {
					value: e,
					children: j(e)
				}, e))]
			}), S("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		S("div", {
			class: "pair",
			children: [S(n, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), S(n, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		S(I, {
			wording: e,
			onChange: t
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(r.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return S("fieldset", { children: [S("legend", { children: [
		S("b", { children: N("units") }),
		" ",
		m.value && S("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), S("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => S("label", {
			class: "row",
			children: [S("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => i(t)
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
	constructor(e) {
		R(this, K), _(this, "entries", M(null)), _(this, "drafts", M(new Map())), z(this, G, void 0), V(G, this, new k("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await o("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof w && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await A(O(r));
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
	}, { version: a } = await (t ? o("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : o("DELETE /v1/responses/entries", i)), s = t ? [{
		name: e,
		has_content: !1,
		file: null,
		editable: !0,
		...this.entry(e),
		wording: t
	}] : [];
	this.entries.value = {
		version: a,
		responses: [...r.filter((t) => t.name !== e), ...s]
	};
}
// src/admin/responses/Editor.tsx
function Y(e) {
	if (!(e instanceof w)) throw e;
	return e.code === "malformed_field" ? ee(e.message) : t(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: r.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !m.value) return N("units.needed");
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
	let { library: t, name: r, open: a, saved: o } = e, [c, u] = [t.entry(r), t.drafts.value.get(r)], f = u ?? {
		name: r,
		wording: c?.wording ?? Z(),
		from: c?.wording ?? null
	}, [p, m, h] = [
		l(""),
		l(!1),
		l(!1)
	], g = (e) => {
		p.value = "", o.value = null, t.keep(r, e);
	}, _ = async (t) => {
		m.value ||= (m.value = !0, p.value = await Q(e, f, t).catch(Y), !1);
	}, v = () => {
		h.value && _(null), h.value = !h.value;
	}, b = c?.editable === !1;
	return S("form", {
		"aria-busy": m,
		onSubmit: (e) => {
			e.preventDefault(), _(X(f.wording));
		},
		children: [
			S("div", {
				class: "row",
				children: [
					S("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					c?.has_content && S("span", {
						class: "chip",
						children: [S(y, {}), N("content")]
					}),
					c?.file && S("span", {
						class: "chip",
						children: [S(s, {}), c.file]
					}),
					S(d, {
						bare: !0,
						icon: i,
						iconLabel: N("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			S("fieldset", {
				disabled: b || m.value,
				children: [r === "" && S(n, {
					label: N("name"),
					required: !0,
					value: f.name,
					onInput: ({ currentTarget: e }) => g({
						...f,
						name: e.value
					})
				}), S(F, {
					wording: f.wording,
					onChange: (e) => g({
						...f,
						wording: {
							...f.wording,
							...e
						}
					})
				})]
			}),
			p.value && S("p", {
				class: "refusal",
				role: "alert",
				children: p
			}),
			b ? S("p", {
				class: "soft",
				children: N("foreign")
			}) : S("div", {
				class: "row wraps",
				children: [
					S(d, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					u && S(d, {
						bare: !0,
						onClick: () => g(null),
						children: N("discard")
					}),
					S("span", {
						class: "grow soft",
						role: "status",
						children: o.value === r && N("saved")
					}),
					c && S(d, {
						bare: !h.value,
						onClick: v,
						children: N(h.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: t }) {
	let n = e(() => new q(t.agent), []), r = l([...n.drafts.peek().keys()].at(-1) ?? null), i = l(null), a = l(""), o = async () => {
		await f(), a.value = await n.load().then(() => "", Y);
	}, s = e(() => new g(t, {
		store: new k("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void o()
	}), []);
	D(() => (s.start(), () => s.stop()), []);
	let c = n.entries.value;
	return S(v, {
		page: "responses",
		socket: s,
		status: c && S("span", { children: N("version", { version: c.version }) }),
		children: S("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				S("h1", {
					class: "unseen",
					children: N("title")
				}),
				c ? S(ae, {
					library: n,
					open: r
				}) : S("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				S("div", {
					class: "leaf",
					children: c && (r.value === null ? S("p", {
						class: "empty",
						children: N("choose")
					}) : S(te, {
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
var re = ({ name: e, wording: t }) => b([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: t }) {
	let n = l(""), r = b(n.value), i = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(r)).sort(ie);
	return S("div", {
		class: "entries",
		children: [
			S("div", {
				class: "row",
				children: [S("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), S(d, {
					icon: x,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			i.length === 0 && S("p", {
				class: "empty",
				children: N("none")
			}),
			S("ul", { children: i.map(({ name: n, wording: r }) => S("li", { children: S("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [S("span", {
					class: "row",
					children: [
						S("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && S("kbd", { children: ["/", r.shortcut] }),
						S("span", { class: "grow" }),
						S("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? N("unsaved") : r.category
						})
					]
				}), S("span", {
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
await c(navigator.languages, E), $ && p(S(
	// src/admin/responses/Responses.tsx
	function() {
		let e = h.value;
		return e ? S(ne, { who: e }, e.agent) : S(T, {});
	},
	{}
), $);
