const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./articles-Articles.js","./shared.js","./shared.css","./talk.js","./talk.css","./Articles.css"])))=>i.map(i=>d[i]);
import { A as e, An as t, Bn as n, Cr as r, Et as i, F as a, Ln as o, Nt as s, Pn as c, Q as l, Sn as u, Sr as d, Yn as f, Z as p, Zt as m, _ as h, an as g, bn as _, dt as v, f as y, gn as b, h as ee, kn as x, lt as te, m as ne, mr as S, nr as C, or as re, p as ie, pr as w, rn as T, rr as ae, sr as E, x as D, xr as O, yr as oe, zn as se } from "./shared.js";
// src/admin/responses/i18n.ts
var k = ae({
	articles: "Articles",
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
	units: "Available to",
	"units.all": "Select none to make it available to everyone.",
	"units.needed": "Select at least one of your units.",
	text: "Text",
	"text.in": "Text in {language}",
	"text.needed": "Enter the response text.",
	"language.add": "Add a language",
	"placeholder.nick": "Customer name",
	"placeholder.agent": "Agent name",
	"placeholder.contact.email": "Customer email",
	"placeholder.contact.phone": "Customer phone",
	"placeholder.insert": "Insert a placeholder",
	"placeholder.unknown": "{text} is not a placeholder and would be sent as written.",
	"placeholder.help": "If the name is unknown, {{name}|there} writes “there”, and {, {name}} also omits the comma. Empty translations are not saved.",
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
}, { de: () => C(() => import("./responses-de.js"), [], import.meta.url) }), A = [
	"nick",
	"agent",
	"contact.email",
	"contact.phone"
], j = (e) => k(`placeholder.${e}`), ce = /^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/, le = /^'([ ,:]+)' ~ ([\w.]+) if \2$/, M = /\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g;
function N(e) {
	return e.replace(/\{\{([^{}]*)\}\}/g, (e, t) => {
		let [, n, r, i] = ce.exec(t.trim()) ?? [], [, a = "", o] = le.exec(t.trim()) ?? [], s = A.find((e) => e === (n ?? o)), c = r ?? i;
		return s ? `{${a}${j(s)}${c === void 0 ? "" : `|${c}`}}` : e;
	});
}
function P(e) {
	return e.replace(M, (e, t, n, r) => {
		let i = A.find((e) => j(e) === n);
		if (!i) return e;
		if (r === void 0) return t ? `{{ '${t}' ~ ${i} if ${i} }}` : `{{ ${i} }}`;
		let a = ["'", "\""].find((e) => !r.includes(e));
		return a ? `${t}{{ ${i} or ${a}${r}${a} }}` : e;
	});
}
var F = (e) => [...e.matchAll(M)].map(([e]) => e).filter((e) => !/^\{[{%#]/.test(e)), I = (e) => N(e).replace(M, (e, t, n) => A.some((e) => j(e) === n) ? `${t}[${n}]` : e), L = [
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
function R({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return m(d, { children: [
		Object.entries(e.text).map(([e, t]) => m(z, {
			code: e,
			template: t,
			onChange: (t) => n(e, t)
		}, e)),
		m("div", {
			class: "row wraps",
			children: [m("select", {
				class: "field",
				"aria-label": k("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [m("option", {
					value: "",
					children: k("language.add")
				}), L.filter((t) => !(t in e.text)).map((e) => m("option", {
					value: e,
					children: f(e)
				}, e))]
			}), m("p", {
				class: "soft small-text grow",
				children: k("placeholder.help", { name: j("nick") })
			})]
		}),
		m("div", {
			class: "pair",
			children: [m(l, {
				label: k("shortcut"),
				hint: k("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), m(l, {
				label: k("category"),
				hint: k("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		m(B, {
			wording: e,
			onChange: t
		})
	] });
}
function z({ code: e, template: t, onChange: n }) {
	let r = oe(), [i] = F(t), a = (e) => {
		let t = document.getElementById(r);
		t.setRangeText(`{${e}}`, t.selectionStart, t.selectionEnd, "end"), t.focus(), n(P(t.value));
	};
	return m("div", { children: [m(l, {
		id: r,
		lines: 4,
		label: e ? k("text.in", { language: f(e) }) : k("text"),
		value: N(t),
		error: i && k("placeholder.unknown", { text: i }),
		onInput: ({ currentTarget: e }) => n(P(e.value))
	}), m("div", {
		class: "row wraps placeholders",
		role: "group",
		"aria-label": k("placeholder.insert"),
		children: A.map(j).map((e) => m(p, {
			bare: !0,
			small: !0,
			icon: s,
			onClick: () => a(e),
			children: e
		}, e))
	})] });
}
function B({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(T.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return m("fieldset", { children: [m("legend", { children: [
		m("b", { children: k("units") }),
		" ",
		_.value && m("span", {
			class: "soft",
			children: k("units.all")
		})
	] }), m("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => m("label", {
			class: "row",
			children: [m("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => r(t)
			}), n.get(t) || t]
		}, t))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function V(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function H(e, t) {
	V(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function U(e, t, n) {
	V(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function W(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function ue(e, t, n) {
	return e.set(W(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function G(e, t) {
	return e.get(W(e, t));
}
// src/admin/responses/library.ts
var de = 6, K = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), q = new WeakMap(), J = new WeakSet(), et = class {
	constructor(e) {
		H(this, J), U(this, q, void 0), this.entries = w(null), this.drafts = w(new Map()), ue(q, this, new x("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(G(q, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), G(q, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await b("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, n, r) {
		for (let i = 0;; i += 1) try {
			await this.load();
			let t = K(this.entry(e)?.wording ?? null);
			return t === K(r) || t === K(n) && (await W(J, this, tt).call(this, e, r), !0);
		} catch (e) {
			if (!(e instanceof t && (e.retryable || e.code === "version_conflict")) || i + 1 >= de) throw e;
			await o(c(i));
		}
	}
};
async function tt(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: a } = await (t ? b("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : b("DELETE /v1/responses/entries", i)), o = t ? [{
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
	if (!(e instanceof t)) throw e;
	return e.code === "malformed_field" ? se(e.message) : a(e.details);
}
var nt = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), rt = () => ({
	shortcut: null,
	category: null,
	units: T.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function it({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return k("text.needed");
	if (a && !a.units?.length && !_.value) return k("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return k("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? k("changed", { text: Object.values(s.text).map(I).join(" · ") }) : k("deleted");
}
function at(e) {
	let { library: t, name: n, open: r, saved: a } = e, [o, s] = [t.entry(n), t.drafts.value.get(n)], c = s ?? {
		name: n,
		wording: o?.wording ?? rt(),
		from: o?.wording ?? null
	}, [u, d, f] = [
		E(""),
		E(!1),
		E(!1)
	], h = (e) => {
		u.value = "", a.value = null, t.keep(n, e);
	}, g = async (t) => {
		d.value ||= (d.value = !0, u.value = await it(e, c, t).catch(Y), !1);
	}, _ = () => {
		f.value && g(null), f.value = !f.value;
	}, y = o?.editable === !1;
	return m("form", {
		"aria-busy": d,
		onSubmit: (e) => {
			e.preventDefault(), g(nt(c.wording));
		},
		children: [
			m("div", {
				class: "row",
				children: [
					m("h2", {
						class: "grow cut",
						dir: "auto",
						children: n || k("new")
					}),
					o?.has_content && m("span", {
						class: "chip",
						children: [m(i, {}), k("content")]
					}),
					o?.file && m("span", {
						class: "chip",
						children: [m(te, {}), o.file]
					}),
					m(p, {
						bare: !0,
						icon: v,
						iconLabel: k("back"),
						onClick: () => {
							r.value = null;
						}
					})
				]
			}),
			m("fieldset", {
				disabled: y || d.value,
				children: [n === "" && m(l, {
					label: k("name"),
					required: !0,
					value: c.name,
					onInput: ({ currentTarget: e }) => h({
						...c,
						name: e.value
					})
				}), m(R, {
					wording: c.wording,
					onChange: (e) => h({
						...c,
						wording: {
							...c.wording,
							...e
						}
					})
				})]
			}),
			u.value && m("p", {
				class: "refusal",
				role: "alert",
				children: u
			}),
			y ? m("p", {
				class: "soft",
				children: k("foreign")
			}) : m("div", {
				class: "row wraps",
				children: [
					m(p, {
						primary: !0,
						type: "submit",
						children: k("save")
					}),
					s && m(p, {
						bare: !0,
						onClick: () => h(null),
						children: k("discard")
					}),
					m("span", {
						class: "grow soft",
						role: "status",
						children: a.value === n && k("saved")
					}),
					o && m(p, {
						bare: !f.value,
						onClick: _,
						children: k(f.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
// src/admin/responses/Responses.tsx
var ot = e(async () => (await C(async () => {
	let { Articles: e } = await import("./articles-Articles.js");
	return { Articles: e };
}, __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)).Articles), X = () => ie.value.tab === "articles";
function Z({ who: e }) {
	let t = S(() => new et(e.agent), []), n = E([...t.drafts.peek().keys()].at(-1) ?? null), r = E(null), i = E(""), a = async () => {
		await g(), i.value = await t.load().then(() => "", Y);
	}, o = S(() => new ne(e, {
		store: new x("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void a()
	}), []);
	if (O(() => (o.start(), () => o.stop()), []), X()) return m(h, {
		page: "responses",
		socket: o,
		children: m(ot, { tabs: m(Q, {}) })
	});
	let s = t.entries.value;
	return m(h, {
		page: "responses",
		socket: o,
		status: s && m("span", { children: k("version", { version: s.version }) }),
		children: m("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				m("h1", {
					class: "unseen",
					children: k("title")
				}),
				s ? m(lt, {
					library: t,
					open: n
				}) : m("p", {
					class: "empty",
					role: "alert",
					children: i
				}),
				m("div", {
					class: "leaf",
					children: s && (n.value === null ? m("p", {
						class: "empty",
						children: k("choose")
					}) : m(at, {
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
function Q() {
	let e = (e, t) => m("button", {
		type: "button",
		"aria-pressed": X() === (e !== ""),
		onClick: () => y({ tab: e }, { step: !0 }),
		children: t
	});
	return m("div", {
		class: "library-tabs",
		children: [e("", k("title")), e("articles", k("articles"))]
	});
}
var st = ({ name: e, wording: t }) => D([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ct = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function lt({ library: e, open: t }) {
	let n = E(""), r = D(n.value), i = (e.entries.value?.responses ?? []).filter((e) => st(e).includes(r)).sort(ct);
	return m("div", {
		class: "entries",
		children: [
			m(Q, {}),
			m("div", {
				class: "row",
				children: [m("input", {
					type: "search",
					class: "field",
					"aria-label": k("find"),
					placeholder: k("find"),
					onInput: ({ currentTarget: e }) => {
						n.value = e.value;
					}
				}), m(p, {
					icon: s,
					onClick: () => {
						t.value = "";
					},
					children: k("new")
				})]
			}),
			i.length === 0 && m("p", {
				class: "empty",
				children: k("none")
			}),
			m("ul", { children: i.map(({ name: n, wording: r }) => m("li", { children: m("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [m("span", {
					class: "row",
					children: [
						m("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && m("kbd", { children: ["/", r.shortcut] }),
						m("span", { class: "grow" }),
						m("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? k("unsaved") : r.category
						})
					]
				}), m("span", {
					class: "soft cut",
					dir: "auto",
					children: I(r.text[""] ?? r.text.en ?? Object.values(r.text)[0] ?? "")
				})]
			}) }, n)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await re(navigator.languages, n), $ && r(m(function() {
	let e = u.value;
	return e ? m(Z, { who: e }, e.agent) : m(ee, {});
}, {}), $);
