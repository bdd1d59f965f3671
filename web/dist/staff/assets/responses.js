import { $ as e, An as t, At as n, B as r, Cn as i, Fn as a, Ft as o, G as s, Gt as c, I as l, In as u, K as d, Ln as f, Nt as p, Qt as m, Wt as h, Zt as g, an as _, bn as v, dt as y, en as b, f as x, gt as ee, hn as S, jn as C, l as w, nn as T, on as E, qt as D, sn as O, tt as k, u as A, wn as j, yn as M } from "./shared.js";
// src/responses/i18n.ts
var N = v({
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
function F({ wording: e, onChange: t }) {
	let r = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return n(u, { children: [
		Object.entries(e.text).map(([e, t]) => n(d, {
			lines: 4,
			label: e ? N("text.in", { language: S(e) }) : N("text"),
			value: t,
			onInput: ({ currentTarget: t }) => r(e, t.value)
		}, e)),
		n("div", {
			class: "row wraps",
			children: [n("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [n("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => n("option", {
					value: e,
					children: S(e)
				}, e))]
			}), n("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		n("div", {
			class: "pair",
			children: [n(d, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), n(d, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		n(I, {
			wording: e,
			onChange: t
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: t }) {
	let r = new Map(p.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return n("fieldset", { children: [n("legend", { children: [
		n("b", { children: N("units") }),
		" ",
		c.value && n("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), n("div", {
		class: "row wraps",
		children: [...new Set([...r.keys(), ...e])].map((t) => n("label", {
			class: "row",
			children: [n("input", {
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
		R(this, K), b(this, "entries", t(null)), b(this, "drafts", t(new Map())), z(this, G, void 0), V(G, this, new g("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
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
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof m && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await _(T(r));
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
	if (!(e instanceof m)) throw e;
	return e.code === "malformed_field" ? E(e.message) : l(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: p.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !c.value) return N("units.needed");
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
	let { library: r, name: i, open: a, saved: o } = t, [c, l] = [r.entry(i), r.drafts.value.get(i)], u = l ?? {
		name: i,
		wording: c?.wording ?? Z(),
		from: c?.wording ?? null
	}, [f, p, m] = [
		j(""),
		j(!1),
		j(!1)
	], h = (e) => {
		f.value = "", o.value = null, r.keep(i, e);
	}, g = async (e) => {
		p.value ||= (p.value = !0, f.value = await Q(t, u, e).catch(Y), !1);
	}, _ = () => {
		m.value && g(null), m.value = !m.value;
	}, v = c?.editable === !1;
	return n("form", {
		"aria-busy": p,
		onSubmit: (e) => {
			e.preventDefault(), g(X(u.wording));
		},
		children: [
			n("div", {
				class: "row",
				children: [
					n("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || N("new")
					}),
					c?.has_content && n("span", {
						class: "chip",
						children: [n(y, {}), N("content")]
					}),
					c?.file && n("span", {
						class: "chip",
						children: [n(e, {}), c.file]
					}),
					n(s, {
						bare: !0,
						icon: k,
						iconLabel: N("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			n("fieldset", {
				disabled: v || p.value,
				children: [i === "" && n(d, {
					label: N("name"),
					required: !0,
					value: u.name,
					onInput: ({ currentTarget: e }) => h({
						...u,
						name: e.value
					})
				}), n(F, {
					wording: u.wording,
					onChange: (e) => h({
						...u,
						wording: {
							...u.wording,
							...e
						}
					})
				})]
			}),
			f.value && n("p", {
				class: "refusal",
				role: "alert",
				children: f
			}),
			v ? n("p", {
				class: "soft",
				children: N("foreign")
			}) : n("div", {
				class: "row wraps",
				children: [
					n(s, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					l && n(s, {
						bare: !0,
						onClick: () => h(null),
						children: N("discard")
					}),
					n("span", {
						class: "grow soft",
						role: "status",
						children: o.value === i && N("saved")
					}),
					c && n(s, {
						bare: !m.value,
						onClick: _,
						children: N(m.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
function ne({ who: e }) {
	let t = C(() => new q(e.agent), []), r = j([...t.drafts.peek().keys()].at(-1) ?? null), i = j(null), s = j(""), c = async () => {
		await o(), s.value = await t.load().then(() => "", Y);
	}, l = C(() => new w(e, {
		store: new g("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void c()
	}), []);
	a(() => (l.start(), () => l.stop()), []);
	let u = t.entries.value;
	return n(x, {
		page: "responses",
		socket: l,
		status: u && n("span", { children: N("version", { version: u.version }) }),
		children: n("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				n("h1", {
					class: "unseen",
					children: N("title")
				}),
				u ? n(ae, {
					library: t,
					open: r
				}) : n("p", {
					class: "empty",
					role: "alert",
					children: s
				}),
				n("div", {
					class: "leaf",
					children: u && (r.value === null ? n("p", {
						class: "empty",
						children: N("choose")
					}) : n(te, {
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
var re = ({ name: e, wording: t }) => r([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: t }) {
	let i = j(""), a = r(i.value), o = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(a)).sort(ie);
	return n("div", {
		class: "entries",
		children: [
			n("div", {
				class: "row",
				children: [n("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						i.value = e.value;
					}
				}), n(s, {
					icon: ee,
					onClick: () => {
						t.value = "";
					},
					children: N("new")
				})]
			}),
			o.length === 0 && n("p", {
				class: "empty",
				children: N("none")
			}),
			n("ul", { children: o.map(({ name: r, wording: i }) => n("li", { children: n("button", {
				type: "button",
				"aria-current": t.value === r || void 0,
				onClick: () => {
					t.value = r;
				},
				children: [n("span", {
					class: "row",
					children: [
						n("b", {
							class: "cut",
							dir: "auto",
							children: r
						}),
						i.shortcut && n("kbd", { children: ["/", i.shortcut] }),
						n("span", { class: "grow" }),
						n("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(r) ? N("unsaved") : i.category
						})
					]
				}), n("span", {
					class: "soft cut",
					dir: "auto",
					children: i.text[""] ?? i.text.en ?? Object.values(i.text)[0]
				})]
			}) }, r)) })
		]
	});
}
// src/responses/main.tsx
var $ = document.getElementById("page");
await i(navigator.languages, O), $ && f(n(
	// src/responses/Responses.tsx
	function() {
		let e = D.value;
		return e ? n(ne, { who: e }, e.agent) : n(A, {});
	},
	{}
), $);
