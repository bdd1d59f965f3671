import { An as e, At as t, C as n, Dn as r, En as i, F as a, Ft as o, Gn as s, J as c, Jt as l, K as ee, Kn as u, Ln as d, Lt as f, P as p, Rn as m, Xt as h, a as g, bn as _, c as v, d as y, dn as b, en as x, fn as S, in as C, jn as w, ln as T, mt as E, o as D, on as O, qn as k, qt as A, st as j, tn as M } from "./shared.js";
// src/admin/responses/i18n.ts
var N = r({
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
function F({ wording: e, onChange: n }) {
	let r = (t, r) => n({ text: {
		...e.text,
		[t]: r
	} });
	return t(u, { children: [
		Object.entries(e.text).map(([e, n]) => t(a, {
			lines: 4,
			label: e ? N("text.in", { language: _(e) }) : N("text"),
			value: n,
			onInput: ({ currentTarget: t }) => r(e, t.value)
		}, e)),
		t("div", {
			class: "row wraps",
			children: [t("select", {
				class: "field",
				"aria-label": N("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [t("option", {
					value: "",
					children: N("language.add")
				}), P.filter((t) => !(t in e.text)).map((e) => t("option", {
					value: e,
					children: _(e)
				}, e))]
			}), t("p", {
				class: "soft small-text grow",
				children: N("names", {
					nick: "{{ nick }}",
					agent: "{{ agent }}"
				})
			})]
		}),
		t("div", {
			class: "pair",
			children: [t(a, {
				label: N("shortcut"),
				hint: N("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => n({ shortcut: e.value })
			}), t(a, {
				label: N("category"),
				hint: N("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => n({ category: e.value })
			})]
		}),
		t(I, {
			wording: e,
			onChange: n
		})
	] });
}
function I({ wording: { units: e = [] }, onChange: n }) {
	let r = new Map(o.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (t) => n({ units: e.includes(t) ? e.filter((e) => e !== t) : [...e, t] });
	return t("fieldset", { children: [t("legend", { children: [
		t("b", { children: N("units") }),
		" ",
		l.value && t("span", {
			class: "soft",
			children: N("units.all")
		})
	] }), t("div", {
		class: "row wraps",
		children: [...new Set([...r.keys(), ...e])].map((n) => t("label", {
			class: "row",
			children: [t("input", {
				type: "checkbox",
				checked: e.includes(n),
				onChange: () => i(n)
			}), r.get(n) || n]
		}, n))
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
		R(this, K), C(this, "entries", d(null)), C(this, "drafts", d(new Map())), z(this, G, void 0), V(G, this, new x("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(H(G, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), H(G, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await A("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = W(this.entry(e)?.wording ?? null);
			return r === W(n) || r === W(t) && (await B(K, this, J).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof M && (e.retryable || e.code === "version_conflict")) || r + 1 >= U) throw e;
			await T(O(r));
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
	}, { version: a } = await (t ? A("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : A("DELETE /v1/responses/entries", i)), o = t ? [{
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
function Y(e) {
	if (!(e instanceof M)) throw e;
	return e.code === "malformed_field" ? b(e.message) : n(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), Z = () => ({
	shortcut: null,
	category: null,
	units: o.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function Q({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return N("text.needed");
	if (a && !a.units?.length && !l.value) return N("units.needed");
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
	let { library: n, name: r, open: i, saved: o } = e, [s, l] = [n.entry(r), n.drafts.value.get(r)], u = l ?? {
		name: r,
		wording: s?.wording ?? Z(),
		from: s?.wording ?? null
	}, [d, f, m] = [
		w(""),
		w(!1),
		w(!1)
	], h = (e) => {
		d.value = "", o.value = null, n.keep(r, e);
	}, g = async (t) => {
		f.value ||= (f.value = !0, d.value = await Q(e, u, t).catch(Y), !1);
	}, _ = () => {
		m.value && g(null), m.value = !m.value;
	}, v = s?.editable === !1;
	return t("form", {
		"aria-busy": f,
		onSubmit: (e) => {
			e.preventDefault(), g(X(u.wording));
		},
		children: [
			t("div", {
				class: "row",
				children: [
					t("h2", {
						class: "grow cut",
						dir: "auto",
						children: r || N("new")
					}),
					s?.has_content && t("span", {
						class: "chip",
						children: [t(j, {}), N("content")]
					}),
					s?.file && t("span", {
						class: "chip",
						children: [t(ee, {}), s.file]
					}),
					t(p, {
						bare: !0,
						icon: c,
						iconLabel: N("back"),
						onClick: () => {
							i.value = null;
						}
					})
				]
			}),
			t("fieldset", {
				disabled: v || f.value,
				children: [r === "" && t(a, {
					label: N("name"),
					required: !0,
					value: u.name,
					onInput: ({ currentTarget: e }) => h({
						...u,
						name: e.value
					})
				}), t(F, {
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
			d.value && t("p", {
				class: "refusal",
				role: "alert",
				children: d
			}),
			v ? t("p", {
				class: "soft",
				children: N("foreign")
			}) : t("div", {
				class: "row wraps",
				children: [
					t(p, {
						primary: !0,
						type: "submit",
						children: N("save")
					}),
					l && t(p, {
						bare: !0,
						onClick: () => h(null),
						children: N("discard")
					}),
					t("span", {
						class: "grow soft",
						role: "status",
						children: o.value === r && N("saved")
					}),
					s && t(p, {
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
	let n = m(() => new q(e.agent), []), r = w([...n.drafts.peek().keys()].at(-1) ?? null), i = w(null), a = w(""), o = async () => {
		await f(), a.value = await n.load().then(() => "", Y);
	}, c = m(() => new g(e, {
		store: new x("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void o()
	}), []);
	s(() => (c.start(), () => c.stop()), []);
	let l = n.entries.value;
	return t(v, {
		page: "responses",
		socket: c,
		status: l && t("span", { children: N("version", { version: l.version }) }),
		children: t("main", {
			class: `library ${r.value === null ? "" : "edits"}`,
			children: [
				t("h1", {
					class: "unseen",
					children: N("title")
				}),
				l ? t(ae, {
					library: n,
					open: r
				}) : t("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				t("div", {
					class: "leaf",
					children: l && (r.value === null ? t("p", {
						class: "empty",
						children: N("choose")
					}) : t(te, {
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
var re = ({ name: e, wording: t }) => y([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ie = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ae({ library: e, open: n }) {
	let r = w(""), i = y(r.value), a = (e.entries.value?.responses ?? []).filter((e) => re(e).includes(i)).sort(ie);
	return t("div", {
		class: "entries",
		children: [
			t("div", {
				class: "row",
				children: [t("input", {
					type: "search",
					class: "field",
					"aria-label": N("find"),
					placeholder: N("find"),
					onInput: ({ currentTarget: e }) => {
						r.value = e.value;
					}
				}), t(p, {
					icon: E,
					onClick: () => {
						n.value = "";
					},
					children: N("new")
				})]
			}),
			a.length === 0 && t("p", {
				class: "empty",
				children: N("none")
			}),
			t("ul", { children: a.map(({ name: r, wording: i }) => t("li", { children: t("button", {
				type: "button",
				"aria-current": n.value === r || void 0,
				onClick: () => {
					n.value = r;
				},
				children: [t("span", {
					class: "row",
					children: [
						t("b", {
							class: "cut",
							dir: "auto",
							children: r
						}),
						i.shortcut && t("kbd", { children: ["/", i.shortcut] }),
						t("span", { class: "grow" }),
						t("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(r) ? N("unsaved") : i.category
						})
					]
				}), t("span", {
					class: "soft cut",
					dir: "auto",
					children: i.text[""] ?? i.text.en ?? Object.values(i.text)[0]
				})]
			}) }, r)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await e(navigator.languages, S), $ && k(t(
	// src/admin/responses/Responses.tsx
	function() {
		let e = h.value;
		return e ? t(ne, { who: e }, e.agent) : t(D, {});
	},
	{}
), $);
