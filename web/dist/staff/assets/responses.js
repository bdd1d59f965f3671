const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./articles-Articles.js","./shared.js","./shared.css","./talk.js","./talk.css","./Articles.css"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, C as n, Cr as r, Ft as i, Hn as a, In as o, L as s, M as c, Mn as l, Ot as ee, Sn as u, Tr as d, Vn as f, Zn as p, _ as m, an as h, ar as g, cr as te, dt as ne, et as _, f as re, gr as v, h as y, hr as b, ir as x, jn as S, lr as C, m as w, p as T, pt as E, sn as D, vn as O, wn as ie, wr as ae, xr as oe, zn as se } from "./shared.js";
// src/admin/responses/i18n.ts
var k = g({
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
}, { de: () => x(() => import("./responses-de.js"), [], import.meta.url) }), A = [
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
function R({ wording: e, onChange: n }) {
	let r = (t, r) => n({ text: {
		...e.text,
		[t]: r
	} });
	return t(ae, { children: [
		Object.entries(e.text).map(([e, n]) => t(z, {
			code: e,
			template: n,
			onChange: (t) => r(e, t)
		}, e)),
		t("div", {
			class: "row wraps",
			children: [t("select", {
				class: "field",
				"aria-label": k("language.add"),
				value: "",
				onChange: ({ currentTarget: e }) => e.value && r(e.value, ""),
				children: [t("option", {
					value: "",
					children: k("language.add")
				}), L.filter((t) => !(t in e.text)).map((e) => t("option", {
					value: e,
					children: p(e)
				}, e))]
			}), t("p", {
				class: "soft small-text grow",
				children: k("placeholder.help", { name: j("nick") })
			})]
		}),
		t("div", {
			class: "pair",
			children: [t(_, {
				label: k("shortcut"),
				hint: k("shortcut.hint"),
				value: e.shortcut ?? "",
				onInput: ({ currentTarget: e }) => n({ shortcut: e.value })
			}), t(_, {
				label: k("category"),
				hint: k("optional"),
				value: e.category ?? "",
				onInput: ({ currentTarget: e }) => n({ category: e.value })
			})]
		}),
		t(B, {
			wording: e,
			onChange: n
		})
	] });
}
function z({ code: n, template: r, onChange: a }) {
	let o = oe(), [s] = F(r), c = (e) => {
		let t = document.getElementById(o);
		t.setRangeText(`{${e}}`, t.selectionStart, t.selectionEnd, "end"), t.focus(), a(P(t.value));
	};
	return t("div", { children: [t(_, {
		id: o,
		lines: 4,
		label: n ? k("text.in", { language: p(n) }) : k("text"),
		value: N(r),
		error: s && k("placeholder.unknown", { text: s }),
		onInput: ({ currentTarget: e }) => a(P(e.value))
	}), t("div", {
		class: "row wraps placeholders",
		role: "group",
		"aria-label": k("placeholder.insert"),
		children: A.map(j).map((n) => t(e, {
			bare: !0,
			small: !0,
			icon: i,
			onClick: () => c(n),
			children: n
		}, n))
	})] });
}
function B({ wording: { units: e = [] }, onChange: n }) {
	let r = new Map(h.value?.units.map(({ unit: e, title: t }) => [e, t])), i = (t) => n({ units: e.includes(t) ? e.filter((e) => e !== t) : [...e, t] });
	return t("fieldset", { children: [t("legend", { children: [
		t("b", { children: k("units") }),
		" ",
		u.value && t("span", {
			class: "soft",
			children: k("units.all")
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
		H(this, J), U(this, q, void 0), this.entries = b(null), this.drafts = b(new Map()), ue(q, this, new S("sessionStorage", `holdfast.responses.${e}.`)), this.drafts.value = new Map(G(q, this).get("drafts"));
	}
	entry(e) {
		return this.entries.value?.responses.find((t) => t.name === e);
	}
	keep(e, t) {
		let n = new Map(this.drafts.value);
		t ? n.set(e, t) : n.delete(e), G(q, this).set("drafts", [...n]), this.drafts.value = n;
	}
	async load() {
		let e = await O("GET /v1/responses/entries", {});
		e.version >= (this.entries.value?.version ?? 0) && (this.entries.value = e);
	}
	async change(e, t, n) {
		for (let r = 0;; r += 1) try {
			await this.load();
			let r = K(this.entry(e)?.wording ?? null);
			return r === K(n) || r === K(t) && (await W(J, this, tt).call(this, e, n), !0);
		} catch (e) {
			if (!(e instanceof l && (e.retryable || e.code === "version_conflict")) || r + 1 >= de) throw e;
			await se(o(r));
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
function Y(e) {
	if (!(e instanceof l)) throw e;
	return e.code === "malformed_field" ? f(e.message) : s(e.details);
}
var nt = ({ shortcut: e, category: t, units: n, text: r }) => ({
	shortcut: e?.trim().replace(/^\//, "") || null,
	category: t?.trim() || null,
	units: n,
	text: Object.fromEntries(Object.entries(r).filter(([, e]) => e.trim()))
}), rt = () => ({
	shortcut: null,
	category: null,
	units: h.value?.units.map(({ unit: e }) => e) ?? [],
	text: { "": "" }
});
async function it({ library: e, name: t, open: n, saved: r }, i, a) {
	if (a && Object.keys(a.text).length === 0) return k("text.needed");
	if (a && !a.units?.length && !u.value) return k("units.needed");
	let o = t === "" ? i.name.trim() : t;
	if (await e.change(o, i.from, a)) return e.keep(t, null), r.value = o, n.value === t && (n.value = a && o), "";
	if (t === "") return k("name.taken", { name: o });
	let s = e.entry(t)?.wording ?? null;
	return e.keep(t, {
		...i,
		from: s
	}), s ? k("changed", { text: Object.values(s.text).map(I).join(" · ") }) : k("deleted");
}
function at(n) {
	let { library: r, name: i, open: a, saved: o } = n, [s, c] = [r.entry(i), r.drafts.value.get(i)], l = c ?? {
		name: i,
		wording: s?.wording ?? rt(),
		from: s?.wording ?? null
	}, [u, d, f] = [
		C(""),
		C(!1),
		C(!1)
	], p = (e) => {
		u.value = "", o.value = null, r.keep(i, e);
	}, m = async (e) => {
		d.value ||= (d.value = !0, u.value = await it(n, l, e).catch(Y), !1);
	}, h = () => {
		f.value && m(null), f.value = !f.value;
	}, g = s?.editable === !1;
	return t("form", {
		"aria-busy": d,
		onSubmit: (e) => {
			e.preventDefault(), m(nt(l.wording));
		},
		children: [
			t("div", {
				class: "row",
				children: [
					t("h2", {
						class: "grow cut",
						dir: "auto",
						children: i || k("new")
					}),
					s?.has_content && t("span", {
						class: "chip",
						children: [t(ee, {}), k("content")]
					}),
					s?.file && t("span", {
						class: "chip",
						children: [t(ne, {}), s.file]
					}),
					t(e, {
						bare: !0,
						icon: E,
						iconLabel: k("back"),
						onClick: () => {
							a.value = null;
						}
					})
				]
			}),
			t("fieldset", {
				disabled: g || d.value,
				children: [i === "" && t(_, {
					label: k("name"),
					required: !0,
					value: l.name,
					onInput: ({ currentTarget: e }) => p({
						...l,
						name: e.value
					})
				}), t(R, {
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
			u.value && t("p", {
				class: "refusal",
				role: "alert",
				children: u
			}),
			g ? t("p", {
				class: "soft",
				children: k("foreign")
			}) : t("div", {
				class: "row wraps",
				children: [
					t(e, {
						primary: !0,
						type: "submit",
						children: k("save")
					}),
					c && t(e, {
						bare: !0,
						onClick: () => p(null),
						children: k("discard")
					}),
					t("span", {
						class: "grow soft",
						role: "status",
						children: o.value === i && k("saved")
					}),
					s && t(e, {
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
var ot = c(async () => (await x(async () => {
	let { Articles: e } = await import("./articles-Articles.js");
	return { Articles: e };
}, __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)).Articles), X = () => T.value.tab === "articles";
function Z({ who: e }) {
	let n = v(() => new et(e.agent), []), i = C([...n.drafts.peek().keys()].at(-1) ?? null), a = C(null), o = C(""), s = async () => {
		await D(), o.value = await n.load().then(() => "", Y);
	}, c = v(() => new w(e, {
		store: new S("sessionStorage", "holdfast.responses."),
		onFrame: () => {},
		onConnect: () => void s()
	}), []);
	if (r(() => (c.start(), () => c.stop()), []), X()) return t(m, {
		page: "responses",
		socket: c,
		children: t(ot, { tabs: t(Q, {}) })
	});
	let l = n.entries.value;
	return t(m, {
		page: "responses",
		socket: c,
		status: l && t("span", { children: k("version", { version: l.version }) }),
		children: t("main", {
			class: `library ${i.value === null ? "" : "edits"}`,
			children: [
				t("h1", {
					class: "unseen",
					children: k("title")
				}),
				l ? t(lt, {
					library: n,
					open: i
				}) : t("p", {
					class: "empty",
					role: "alert",
					children: o
				}),
				t("div", {
					class: "leaf",
					children: l && (i.value === null ? t("p", {
						class: "empty",
						children: k("choose")
					}) : t(at, {
						library: n,
						name: i.value,
						open: i,
						saved: a
					}, i.value))
				})
			]
		})
	});
}
function Q() {
	let e = (e, n) => t("button", {
		type: "button",
		"aria-pressed": X() === (e !== ""),
		onClick: () => re({ tab: e }, { step: !0 }),
		children: n
	});
	return t("div", {
		class: "library-tabs",
		children: [e("", k("title")), e("articles", k("articles"))]
	});
}
var st = ({ name: e, wording: t }) => n([
	e,
	`/${t.shortcut ?? ""}`,
	t.category,
	...Object.values(t.text)
].join(" ")), ct = (e, t) => (e.wording.category ?? "").localeCompare(t.wording.category ?? "") || e.name.localeCompare(t.name);
function lt({ library: r, open: a }) {
	let o = C(""), s = n(o.value), c = (r.entries.value?.responses ?? []).filter((e) => st(e).includes(s)).sort(ct);
	return t("div", {
		class: "entries",
		children: [
			t(Q, {}),
			t("div", {
				class: "row",
				children: [t("input", {
					type: "search",
					class: "field",
					"aria-label": k("find"),
					placeholder: k("find"),
					onInput: ({ currentTarget: e }) => {
						o.value = e.value;
					}
				}), t(e, {
					icon: i,
					onClick: () => {
						a.value = "";
					},
					children: k("new")
				})]
			}),
			c.length === 0 && t("p", {
				class: "empty",
				children: k("none")
			}),
			t("ul", { children: c.map(({ name: e, wording: n }) => t("li", { children: t("button", {
				type: "button",
				"aria-current": a.value === e || void 0,
				onClick: () => {
					a.value = e;
				},
				children: [t("span", {
					class: "row",
					children: [
						t("b", {
							class: "cut",
							dir: "auto",
							children: e
						}),
						n.shortcut && t("kbd", { children: ["/", n.shortcut] }),
						t("span", { class: "grow" }),
						t("span", {
							class: "soft small-text cut",
							children: r.drafts.value.has(e) ? k("unsaved") : n.category
						})
					]
				}), t("span", {
					class: "soft cut",
					dir: "auto",
					children: I(n.text[""] ?? n.text.en ?? Object.values(n.text)[0] ?? "")
				})]
			}) }, e)) })
		]
	});
}
// src/admin/responses/main.tsx
var $ = document.getElementById("page");
await te(navigator.languages, a), $ && d(t(function() {
	let e = ie.value;
	return e ? t(Z, { who: e }, e.agent) : t(y, {});
}, {}), $);
