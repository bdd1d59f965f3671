const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./articles-Articles.js","./shared.js","./shared.css","./talk.js","./talk.css","./Articles.css"])))=>i.map(i=>d[i]);
import { B as e, C as t, Dn as n, Dr as r, Er as i, Fn as a, Gn as o, Hn as s, L as c, M as l, Or as u, Pn as d, Rt as f, Tn as p, Wn as m, _ as h, cn as g, cr as ee, dr as te, er as _, f as ne, fr as v, gt as y, h as re, jt as ie, m as b, mt as ae, nn as x, nt as S, p as C, rt as w, sr as T, un as oe, vr as E, wr as D, xn as O, yr as k, zn as se } from "./shared.js";
// src/admin/responses/i18n.ts
var A = ee({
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
}, { de: () => T(() => import("./responses-de.js"), [], import.meta.url) }), j = [
	"nick",
	"agent",
	"contact.email",
	"contact.phone"
], M = (e) => A(`placeholder.${e}`), ce = /^([\w.]+)(?: or (?:'([^'\\{}\n]*)'|"([^"\\{}\n]*)"))?$/, le = /^'([ ,:]+)' ~ ([\w.]+) if \2$/, N = /\{\{.*?\}\}|\{([ ,:]*)([^{}|\n]+)(?:\|([^\\{}\n]*))?\}/g;
function P(e) {
	return e.replace(/\{\{([^{}]*)\}\}/g, (e, t) => {
		let [, n, r, i] = ce.exec(t.trim()) ?? [], [, a = "", o] = le.exec(t.trim()) ?? [], s = j.find((e) => e === (n ?? o)), c = r ?? i;
		return s ? `{${a}${M(s)}${c === void 0 ? "" : `|${c}`}}` : e;
	});
}
function F(e) {
	return e.replace(N, (e, t, n, r) => {
		let i = j.find((e) => M(e) === n);
		if (!i) return e;
		if (r === void 0) return t ? `{{ '${t}' ~ ${i} if ${i} }}` : `{{ ${i} }}`;
		let a = ["'", "\""].find((e) => !r.includes(e));
		return a ? `${t}{{ ${i} or ${a}${r}${a} }}` : e;
	});
}
var I = (e) => [...e.matchAll(N)].map(([e]) => e).filter((e) => !/^\{[{%#]/.test(e)), L = (e) => P(e).replace(N, (e, t, n) => j.some((e) => M(e) === n) ? `${t}[${n}]` : e), R = [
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
function z({ wording: e, onChange: t }) {
	let n = (n, r) => t({ text: {
		...e.text,
		[n]: r
	} });
	return x(r, { children: [
		Object.entries(e.text).map(([e, t]) => x(B, {
			code: e,
			template: t,
			onChange: (t) => n(e, t)
		}, e)),
		x("div", {
			class: "row wraps",
			children: [x("select", {
				class: "field",
				"aria-label": A("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && n(e.value, ""),
				children: [x("option", {
					value: "",
					children: A("language.add")
				}), R.filter((t) => !(t in e.text)).map((e) => x("option", {
					value: e,
					children: _(e)
				}, e))]
			}), x("p", {
				class: "soft small-text grow",
				children: A("placeholder.help", { name: M("nick") })
			})]
		}),
		x("div", {
			class: "pair",
			children: [x(w, {
				label: A("shortcut"),
				hint: A("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => t({ shortcut: e.value })
			}), x(w, {
				label: A("category"),
				hint: A("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => t({ category: e.value })
			})]
		}),
		x(V, {
			wording: e,
			onChange: t
		})
	] });
}
function B({ code: e, template: t, onChange: n }) {
	let r = D(), [i] = I(t), a = (e) => {
		let t = document.getElementById(r);
		t.setRangeText(`{${e}}`, t.selectionStart, t.selectionEnd, "end"), t.focus(), n(F(t.value));
	};
	return x("div", { children: [x(w, {
		id: r,
		lines: 4,
		label: e ? A("text.in", { language: _(e) }) : A("text"),
		value: P(t),
		error: i && A("placeholder.unknown", { text: i }),
		onInput: ({ currentTarget: e }) => n(F(e.value))
	}), x("div", {
		class: "row wraps placeholders",
		role: "group",
		"aria-label": A("placeholder.insert"),
		children: j.map(M).map((e) => x(S, {
			bare: !0,
			small: !0,
			icon: f,
			onClick: () => a(e),
			children: e
		}, e))
	})] });
}
function V({ wording: { units: e = [] }, onChange: t }) {
	let n = new Map(g.value?.units.map(({ unit: e, title: t }) => [e, t])), r = (n) => t({ units: e.includes(n) ? e.filter((e) => e !== n) : [...e, n] });
	return x("fieldset", { children: [x("legend", { children: [
		x("b", { children: A("units") }),
		" ",
		p.value && x("span", {
			class: "soft",
			children: A("units.all")
		})
	] }), x("div", {
		class: "row wraps",
		children: [...new Set([...n.keys(), ...e])].map((t) => x("label", {
			class: "row",
			children: [x("input", {
				type: "checkbox",
				checked: e.includes(t),
				onChange: () => r(t)
			}), n.get(t) || t]
		}, t))
	})] });
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function H(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function U(e, t) {
	H(e, t), t.add(e);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function W(e, t, n) {
	H(e, t), t.set(e, n);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function G(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function ue(e, t, n) {
	return e.set(G(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function K(e, t) {
	return e.get(G(e, t));
}
// src/admin/responses/library.ts
var de = 6, q = (e) => JSON.stringify(e && [
	e.shortcut,
	e.category,
	e.units,
	Object.entries(e.text).sort()
]), J = new WeakMap(), Y = new WeakSet(), et = class {
	constructor(e) {
		U(this, Y), W(this, J, void 0), this.entries = E(null), this.drafts = E(new Map()), ue(J, this, new d("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(K(J, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), K(J, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await O("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = q(this.entry(e)?.wording ?? null);
			return r === q(n) || r === q(t) && (await G(Y, this, tt).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof a && (e.retryable || e.code === "version_conflict")) || r + 1 >= de) throw e;
			await s(se(r));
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
	}, { version: a } = await (t ? O("PUT /v1/responses/entries", {
		...i,
		body: t
	}) : O("DELETE /v1/responses/entries", i)), o = t ? [{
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
function X(t) {
	if (!(t instanceof a)) throw t;
	return t.code === "malformed_field" ? m(e(t.message)) : c(t.details);
}
var nt = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), rt = () => ({
	shortcut: null,
	category: null,
	units: g.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function it({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return A("text.needed");
	if (a && !a.units?.length && !p.value) return A("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return A("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? A("changed", { text: Object.values(s.text).map(L).join(" · ") }) : A("deleted");
}
function at(e) {
	let { library: t, name: n, open: r, saved: i } = e, [a, o] = [t.entry(n), t.drafts.value.get(n)], s = o ?? {
		name: n,
		wording: a?.wording ?? rt(),
		from: a?.wording ?? null
	}, [c, l, u] = [
		v(""),
		v(!1),
		v(!1)
	], d = (e) => {
		c.value = "", i.value = null, t.keep(n, e);
	}, f = async (t) => {
		l.value ||= (l.value = !0, c.value = await it(e, s, t).catch(X), !1);
	}, p = () => {
		u.value && f(null), u.value = !u.value;
	}, m = a?.editable === !1;
	return x("form", {
		"aria-busy": l,
		onSubmit: (e) => {
			e.preventDefault(), f(nt(s.wording));
		},
		children: [
			x("div", {
				class: "row",
				children: [
					x("h2", {
						class: "grow cut",
						dir: "auto",
						children: n || A("new")
					}),
					a?.has_content && x("span", {
						class: "chip",
						children: [x(ie, {}), A("content")]
					}),
					a?.file && x("span", {
						class: "chip",
						children: [x(ae, {}), a.file]
					}),
					x(S, {
						bare: !0,
						icon: y,
						iconLabel: A("back"),
						onClick: () => {
							r.value = null;
						}
					})
				]
			}),
			x("fieldset", {
				disabled: m || l.value,
				children: [n === "" && x(w, {
					label: A("name"),
					required: !0,
					value: s.name,
					onInput: ({ currentTarget: e }) => d({
						...s,
						name: e.value
					})
				}), x(z, {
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
			c.value && x("p", {
				class: "refusal",
				role: "alert",
				children: c
			}),
			m ? x("p", {
				class: "soft",
				children: A("foreign")
			}) : x("div", {
				class: "row wraps",
				children: [
					x(S, {
						primary: !0,
						type: "submit",
						children: A("save")
					}),
					o && x(S, {
						bare: !0,
						onClick: () => d(null),
						children: A("discard")
					}),
					x("span", {
						class: "grow soft",
						role: "status",
						children: i.value === n && A("saved")
					}),
					a && x(S, {
						bare: !u.value,
						onClick: p,
						children: A(u.value ? "delete.sure" : "delete")
					})
				]
			})
		]
	});
}
// src/admin/responses/Responses.tsx
var ot = l(async () => (await T(async () => {
	let { Articles: e } = await import("./articles-Articles.js");
	return { Articles: e };
}, __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)).Articles), Z = () => C.value.tab === "articles";
function st({ who: e }) {
	let t = k(() => new et(e.agent), []), n = v([...t.drafts.peek().keys()].at(-1) ?? null), r = v(null), a = v(""), o = async () => {
		await oe(), a.value = await t.load().then(() => "", X);
	}, s = k(() => new b(e, {
		store: new d("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void o()
	}), []);
	if (i(() => (s.start(), () => s.stop()), []), Z()) return x(h, {
		page: "responses",
		socket: s,
		children: x(ot, { tabs: x(Q, {}) })
	});
	let c = t.entries.value;
	return x(h, {
		page: "responses",
		socket: s,
		status: c && x("span", { children: A("version", { version: c.version }) }),
		children: x("main", {
			class: `library ${n.value === null ? "" : "edits"}`,
			children: [
				x("h1", {
					class: "unseen",
					children: A("title")
				}),
				c ? x(ut, {
					library: t,
					open: n
				}) : x("p", {
					class: "empty",
					role: "alert",
					children: a
				}),
				x("div", {
					class: "leaf",
					children: c && (n.value === null ? x("p", {
						class: "empty",
						children: A("choose")
					}) : x(at, {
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
	let e = (e, t) => x("button", {
		type: "button",
		"aria-pressed": Z() === (e !== ""),
		onClick: () => ne({ tab: e }, { step: !0 }),
		children: t
	});
	return x("div", {
		class: "library-tabs",
		children: [e("", A("title")), e("articles", A("articles"))]
	});
}
var ct = ({ name: e, wording: n }) => t([
	e,
	`/${n.shortcut ?? ""}`,
	n.category,
	...Object.values(n.text)
].join(" ")), lt = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function ut({ library: e, open: n }) {
	let r = v(""), i = t(r.value), a = (e.entries.value?.responses ?? []).filter((e) => ct(e).includes(i)).sort(lt);
	return x("div", {
		class: "entries",
		children: [
			x(Q, {}),
			x("div", {
				class: "row",
				children: [x("input", {
					type: "search",
					class: "field",
					"aria-label": A("find"),
					placeholder: A("find"),
					onInput: ({ currentTarget: e }) => {
						r.value = e.value;
					}
				}), x(S, {
					icon: f,
					onClick: () => {
						n.value = "";
					},
					children: A("new")
				})]
			}),
			a.length === 0 && x("p", {
				class: "empty",
				children: A("none")
			}),
			x("ul", { children: a.map(({ name: t, wording: r }) => x("li", { children: x("button", {
				type: "button",
				"aria-current": n.value === t || void 0,
				onClick: () => {
					n.value = t;
				},
				children: [x("span", {
					class: "row",
					children: [
						x("b", {
							class: "cut",
							dir: "auto",
							children: t
						}),
						r.shortcut && x("kbd", { children: ["/", r.shortcut] }),
						x("span", { class: "grow" }),
						x("span", {
							class: "soft small-text cut",
							children: e.drafts.value.has(t) ? A("unsaved") : r.category
						})
					]
				}), x("span", {
					class: "soft cut",
					dir: "auto",
					children: L(r.text[""] ?? r.text.en ?? Object.values(r.text)[0] ?? "")
				})]
			}) }, t)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await te(navigator.languages, o), $ && u(x(function() {
	let e = n.value;
	return e ? x(st, { who: e }, e.agent) : x(re, {});
}, {}), $);
