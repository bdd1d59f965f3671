const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./articles-Articles.js","./shared.js","./shared.css","./talk.js","./talk.css","./Articles.css"])))=>i.map(i=>d[i]);
import { A as e, Br as t, Er as n, Et as r, Hr as i, I as a, In as o, Jt as s, Mn as c, Mr as l, Nr as u, R as d, Rn as f, Rr as p, S as m, Vr as h, Vt as ee, X as g, Xn as _, Yn as v, ar as te, b as ne, br as y, er as re, fn as b, ft as x, ir as S, it as C, nr as ie, pr as w, pt as T, tt as E, vn as D, wr as O, wt as ae, xn as oe, xr as se, y as ce } from "./shared.js";
// src/admin/responses/i18n.ts
var k = se({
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
}, { de: () => y(() => import("./responses-de.js"), [], import.meta.url) }), A = [
	"nick",
	"agent",
	"contact.email",
	"contact.phone"
], j = (e) => k(`placeholder.${e}`), le = /^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/, ue = /^'([ ,:]+)' ~ ([\w.]+) if \2$/, M = /\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g;
function N(e) {
	return e.replace(/\{\{([^{}]*)\}\}/g, (e, t) => {
		let [, n, r, i] = le.exec(t.trim()) ?? [], [, a = "", o] = ue.exec(t.trim()) ?? [], s = A.find((e) => e === (n ?? o)), c = r ?? i;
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
	return b(h, { children: [
		Object.entries(e.text).map(([e, t]) => b(z, {
			code: e,
			template: t,
			onChange: (t) => n(e, t)
		}, e)),
		b("div", {
			class: "row wraps",
			children: [b("select", {
				class: "field",
				"aria-label": k("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [b("option", {
					value: "",
					children: k("language.add")
				}), L.filter((t) => !(t in e.text)).map((e) => b("option", {
					value: e,
					children: w(e)
				}, e))]
			}), b("p", {
				class: "soft small-text grow",
				children: k("placeholder.help", { name: j("nick") })
			})]
		}),
		b("div", {
			class: "pair",
			children: [b(T, {
				label: k("shortcut"),
				hint: k("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), b(T, {
				label: k("category"),
				hint: k("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		b(B, {
			wording: e,
			onChange: t
		})
	] });
}
function z({ code: e, template: t, onChange: n }) {
	let r = p(), [i] = F(t), a = (e) => {
		let t = document.getElementById(r);
		t.setRangeText(`{${e}}`, t.selectionStart, t.selectionEnd, "end"), t.focus(), n(P(t.value));
	};
	return b("div", { children: [b(T, {
		id: r,
		lines: 4,
		label: e ? k("text.in", { language: w(e) }) : k("text"),
		value: N(t),
		error: i && k("placeholder.unknown", { text: i }),
		onInput: ({ currentTarget: e }) => n(P(e.value))
	}), b("div", {
		class: "row wraps placeholders",
		role: "group",
		"aria-label": k("placeholder.insert"),
		children: A.map(j).map((e) => b(x, {
			bare: !0,
			small: !0,
			icon: s,
			onClick: () => a(e),
			children: e
		}, e))
	})] });
}
function B({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(D.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return b("fieldset", { children: [b("legend", { children: [
		b("b", { children: k("units") }),
		" ",
		o.value && b("span", {
			class: "soft",
			children: k("units.all")
		})
	] }), b("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => b("label", {
			class: "row",
			children: [b("input", {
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
function de(e, t, n) {
	return e.set(W(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function G(e, t) {
	return e.get(W(e, t));
}
// src/admin/responses/library.ts
var et = 6, K = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), q = new WeakMap(), J = new WeakSet(), tt = class {
	constructor(e) {
		H(this, J), U(this, q, void 0), this.entries = l(null), this.drafts = l(new Map()), de(q, this, new v("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(G(q, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), G(q, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await c("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = K(this.entry(e)?.wording ?? null);
			return r === K(n) || r === K(t) && (await W(J, this, nt).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof _ && (e.retryable || e.code === "version_conflict")) || r + 1 >= et) throw e;
			await ie(re(r));
		}
	}
};
async function nt(e, t) {
	let { version: n, responses: r } = this.entries.value ?? {
		version: 0,
		responses: []
	}, i = {
		query: { name: e },
		header: { "If-Match": String(n) }
	}, { version: a } = await (t ? c("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : c("DELETE /v1/responses/entries", i)), o = t ? [{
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
	if (!(e instanceof _)) throw e;
	return e.code === "malformed_field" ? S(C(e.message)) : E(e.details);
}
var X = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), rt = () => ({
	shortcut: null,
	category: null,
	units: D.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function it({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return k("text.needed");
	if (a && !a.units?.length && !o.value) return k("units.needed");
	let s = t === "" ? i.name.trim() : t;
	if (await e.change(s, i.from, a)) return e.keep(t, null), r.value = s, n.value === t && (n.value = a && s), "";
	if (t === "") return k("name.taken", { name: s });
	let c = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: c
	}), c ? k("changed", { text: Object.values(c.text).map(I).join(" · ") }) : k("deleted");
}
function at(e) {
	let { library: t, name: i, open: a, saved: o } = e, [s, c] = [t.entry(i), t.drafts.value.get(i)], l = c ?? {
		name: i,
		wording: s?.wording ?? rt(),
		from: s?.wording ?? null
	}, [u, d, f] = [
		n(""),
		n(!1),
		n(!1)
	], p = (e) => {
		u.value = "", o.value = null, t.keep(i, e);
	}, m = async (t) => {
		d.value ||= (d.value = !0, u.value = await it(e, l, t).catch(Y), !1);
	}, h = () => {
		f.value && m(null), f.value = !f.value;
	}, g = s?.editable === !1;
	return b("form", {
		"aria-busy": d,
		onSubmit: (e) => {
			e.preventDefault(), m(X(l.wording));
		},
		children: [
			b("div", {
				class: "row",
				children: [
					b("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || k("new")
					}),
					s?.has_content && b("span", {
						class: "chip",
						children: [b(ee, {}), k("content")]
					}),
					s?.file && b("span", {
						class: "chip",
						children: [b(ae, {}), s.file]
					}),
					b(x, {
						bare: !0,
						icon: r,
						iconLabel: k("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			b("fieldset", {
				disabled: g || d.value,
				children: [i === "" && b(T, {
					label: k("name"),
					required: !0,
					value: l.name,
					onInput: ({ currentTarget: e }) => p({
						...l,
						name: e.value
					})
				}), b(R, {
					wording: l.wording,
					onChange: (e) => p({
						...l,
						wording: {
							...l.wording,
							...e
						}
					})
				})]
			}),
			u.value && b("p", {
				class: "refusal",
				role: "alert",
				children: u
			}),
			g ? b("p", {
				class: "soft",
				children: k("foreign")
			}) : b("div", {
				class: "row wraps",
				children: [
					b(x, {
						primary: !0,
						type: "submit",
						children: k("save")
					}),
					c && b(x, {
						bare: !0,
						onClick: () => p(null),
						children: k("discard")
					}),
					b("span", {
						class: "grow soft",
						role: "status",
						children: o.value === i && k("saved")
					}),
					s && b(x, {
						bare: !f.value,
						onClick: h,
						children: k(f.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
// src/admin/responses/Responses.tsx
var ot = g(async () => (await y(async () => {
	let { Articles: e } = await import("./articles-Articles.js");
	return { Articles: e };
}, __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)).Articles), Z = () => ne.value.tab === "articles";
function st({ who: r }) {
	let i = u(() => new tt(r.agent), []), a = n([...i.drafts.peek().keys()].at(-1) ?? null), o = n(null), s = n(""), c = async () => {
		await oe(), s.value = await i.load().then(() => "", Y);
	}, l = u(() => new e(r, {
		store: new v("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void c()
	}), []);
	if (t(() => (l.start(), () => l.stop()), []), Z()) return b(d, {
		page: "responses",
		socket: l,
		children: b(ot, { tabs: b(Q, {}) })
	});
	let f = i.entries.value;
	return b(d, {
		page: "responses",
		socket: l,
		status: f && b("span", { children: k("version", { version: f.version }) }),
		children: b("main", {
			class: `library ${a.value === null ? "" : "edits"}`,
			children: [
				b("h1", {
					class: "unseen",
					children: k("title")
				}),
				f ? b(ut, {
					library: i,
					open: a
				}) : b("p", {
					class: "empty",
					role: "alert",
					children: s
				}),
				b("div", {
					class: "leaf",
					children: f && (a.value === null ? b("p", {
						class: "empty",
						children: k("choose")
					}) : b(at, {
						library: i,
						name: a.value,
						open: a,
						saved: o
					}, a.value))
				})
			]
		})
	});
}
function Q() {
	let e = (e, t) => b("button", {
		type: "button",
		"aria-pressed": Z() === (e !== ""),
		onClick: () => ce({ tab: e }, { step: !0 }),
		children: t
	});
	return b("div", {
		class: "library-tabs",
		children: [e("", k("title")), e("articles", k("articles"))]
	});
}
var ct = ({ name: e, wording: t }) => m([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), lt = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ut({ library: e, open: t }) {
	let r = n(""), i = m(r.value), a = (e.entries.value?.responses ?? []).filter((e) => ct(e).includes(i)).sort(lt);
	return b("div", {
		class: "entries",
		children: [
			b(Q, {}),
			b("div", {
				class: "row",
				children: [b("input", {
					type: "search",
					class: "field",
					"aria-label": k("find"),
					placeholder: k("find"),
					onInput: ({ currentTarget: e }) => {
						r.value = e.value;
					}
				}), b(x, {
					icon: s,
					onClick: () => {
						t.value = "";
					},
					children: k("new")
				})]
			}),
			a.length === 0 && b("p", {
				class: "empty",
				children: k("none")
			}),
			b("ul", { children: a.map(({ name: n, wording: r }) => b("li", { children: b("button", {
				type: "button",
				"aria-current": t.value === n || void 0,
				onClick: () => {
					t.value = n;
				},
				children: [b("span", {
					class: "row",
					children: [
						b("b", {
							class: "cut",
							dir: "auto",
							children: n
						}),
						r.shortcut && b("kbd", { children: ["/", r.shortcut] }),
						b("span", { class: "grow" }),
						b("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(n) ? k("unsaved") : r.category
						})
					]
				}), b("span", {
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
await O(navigator.languages, te), $ && i(b(function() {
	let e = f.value;
	return e ? b(st, { who: e }, e.agent) : b(a, {});
}, {}), $);
