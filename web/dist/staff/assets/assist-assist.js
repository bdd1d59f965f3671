import { Dt as e, Er as t, F as n, I as r, K as i, L as a, P as o, Sr as s, V as c, ar as l, cr as u, er as d, fr as f, gt as p, nn as m, nt as h, sr as g, ur as _, vr as v, wt as y, xn as b, yr as x } from "./shared.js";
import { s as S } from "./channels.js";
import { S as C } from "./talk.js";
// src/desk/assist/i18n.ts
var w = u({
	articles: "Articles",
	"articles.search": "Search articles",
	"articles.none": "No article matches.",
	internal: "Internal",
	insert: "Insert into reply",
	waiting: "Waiting for the model…",
	check: "Generated text. Please check it.",
	failed: "The model gave no usable result.",
	retry: "Try again",
	discard: "Discard",
	draft: "Draft",
	"draft.go": "Draft a reply",
	"draft.confirm": "Insert into reply",
	"draft.empty": "The public articles do not answer this question.",
	summary: "Summary",
	"summary.go": "Summarize",
	"summary.confirm": "Save as note",
	"summary.empty": "The customer has not written yet.",
	"summary.cut": "(This covers only the end of a long conversation.)",
	incoming: "Translate incoming",
	translation: "Translation",
	"translation.go": "Translate to",
	"translation.language": "Language of the reply",
	"translation.confirm": "Send translation",
	"translation.empty": "There is nothing to translate.",
	"translation.note": "Before translation: {text}"
}, { de: () => g(() => import("./assist-de.js"), [], import.meta.url) }), T = 31e4, E = 3, D = () => ({
	suggestion: v(null),
	translatesIncoming: v(!1),
	target: v(""),
	incoming: new Map()
}), O = new WeakMap();
function k(e) {
	let t = O.get(e) ?? D();
	return O.set(e, t), t;
}
var A = [], j = 0;
async function M(e, t) {
	j < E ? j += 1 : await new Promise((e) => A.push(e));
	try {
		return e() ? await t() : void 0;
	} finally {
		let e = A.pop();
		e ? e() : --j;
	}
}
var N = (e) => e.code === "model_failed" ? w("failed") : a(e), P = (e) => b("POST /v1/sessions/{session}/assist/draft", {
	path: { session: e },
	body: {},
	timeoutMs: T
});
async function F(e) {
	let t = { language: _.peek() }, { text: n, cut: r } = await b("POST /v1/sessions/{session}/assist/summary", {
		path: { session: e },
		body: t,
		timeoutMs: T
	});
	return r ? `${n}
${w("summary.cut")}` : n;
}
async function I(e, t, n) {
	return (await b("POST /v1/sessions/{session}/assist/translation", {
		path: { session: e },
		body: {
			text: t,
			language: n
		},
		timeoutMs: T
	})).text;
}
var L = (e, t) => e.trim() ? `${e.trimEnd()}

${t}` : t;
function R(e, t) {
	e.to.value = "all", e.draft("all").value = L(e.draft("all").value, t), document.getElementById("write")?.focus();
}
// src/desk/assist/Articles.tsx
var z = 8;
function B({ one: e }) {
	let t = f(""), { customer: n, audience: i } = e.facts.value, a = S(e.model).value.events.findLast((e) => e.type === "message" && e.by === n && e.audience === "all" && !e.answer), s = t.value || (a?.type === "message" ? a.text : ""), l = {
		path: { session: e.session },
		body: {
			query: s,
			limit: t.value ? z : null
		}
	}, { data: u, problem: d } = r(async () => s ? b("POST /v1/sessions/{session}/assist/articles", l) : null, JSON.stringify(l));
	return m("section", {
		class: "assist-articles",
		"aria-label": w("articles"),
		children: [
			m("h2", { children: w("articles") }),
			m("input", {
				type: "search",
				class: "field",
				"aria-label": w("articles.search"),
				placeholder: w("articles.search"),
				onChange: ({ currentTarget: e }) => t.value = e.value.trim(),
				onInput: ({ currentTarget: e }) => {
					e.value || (t.value = "");
				}
			}),
			u.value?.articles.map((t) => m(V, {
				article: t,
				children: t.message && i === "all" && m(h, {
					small: !0,
					onClick: () => R(e, t.message ?? ""),
					children: w("insert")
				})
			}, t.id)),
			u.value?.articles.length === 0 && m("p", {
				class: "soft",
				children: w("articles.none")
			}),
			d.value && m(c, { text: o(d.value) })
		]
	});
}
function V({ article: e, children: t }) {
	return m("details", {
		class: "assist-article",
		children: [
			m("summary", { children: [
				m("bdi", { children: e.title }),
				" ",
				e.internal && m("span", {
					class: "chip",
					children: [m(y, { size: "small" }), w("internal")]
				})
			] }),
			m(C, {
				text: e.text,
				markdown: !0
			}),
			t
		]
	});
}
// src/desk/assist/AssistBar.tsx
var H = "bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi".split(" ");
function U({ one: e, onSend: t }) {
	let { suggestion: n, target: r, translatesIncoming: i } = k(e.model), { data: a, contact: s } = e.facts.value, c = e.draft("all").value, l = r.value || a["customer.language"] || s.language || _.value, u = async (e, t) => {
		n.value = e;
		let r = () => n.peek() === e, i = await M(r, t).catch((e) => ({ error: o(e, N) }));
		r() && (n.value = {
			...e,
			...i
		});
	}, d = async () => {
		let { text: t, sources: n } = await P(e.session);
		return {
			text: t ?? "",
			sources: n
		};
	}, f = async () => ({ text: await F(e.session) }), p = async () => ({ text: await I(e.session, c, l) }), g = n.value, v = g?.kind !== "translation" || g.original === c && t;
	return m("div", {
		class: "assist",
		children: [g && v && m(G, {
			one: e,
			onSend: t,
			shown: g
		}), m("div", {
			class: "assist-bar",
			children: [
				t && m(h, {
					bare: !0,
					small: !0,
					onClick: () => void u({ kind: "draft" }, d),
					children: w("draft.go")
				}),
				m(h, {
					bare: !0,
					small: !0,
					onClick: () => void u({ kind: "summary" }, f),
					children: w("summary.go")
				}),
				m("label", {
					class: "row grow",
					children: [m("input", {
						type: "checkbox",
						checked: i.value,
						onChange: ({ currentTarget: e }) => i.value = e.checked
					}), w("incoming")]
				}),
				t && m("span", {
					class: "row",
					children: [m(h, {
						bare: !0,
						small: !0,
						disabled: !c.trim(),
						onClick: () => void u({
							kind: "translation",
							original: c
						}, p),
						children: w("translation.go")
					}), m(W, {
						chosen: l,
						onChoose: (e) => {
							r.value = e, g?.kind === "translation" && (n.value = null);
						}
					})]
				})
			]
		})]
	});
}
function W({ chosen: e, onChoose: t }) {
	let n = x(() => [...new Set([
		e,
		...l,
		...H
	])].map((e) => ({
		code: e,
		name: d(e)
	})).sort((e, t) => e.name.localeCompare(t.name)), [e]);
	return m("select", {
		class: "field",
		"aria-label": w("translation.language"),
		value: e,
		onChange: ({ currentTarget: e }) => t(e.value),
		children: n.map(({ code: e, name: t }) => m("option", {
			value: e,
			children: t
		}, e))
	});
}
function G({ one: e, onSend: t, shown: { kind: n, text: r, error: i, sources: a, original: o = "" } }) {
	let s = () => k(e.model).suggestion.value = null, l = (r) => {
		if (s(), n === "draft") return R(e, r);
		e.model.thread.post({
			op: "note",
			text: n === "summary" ? r : w("translation.note", { text: o.trim() })
		}), n !== "summary" && (e.draft("all").value = "", t?.(r), document.getElementById("write")?.focus());
	};
	return m("section", {
		class: "assist-card",
		"aria-label": w(n),
		children: [
			m("div", {
				class: "row",
				children: [
					m("b", { children: w(n) }),
					m("span", {
						class: "grow soft small-text",
						role: "status",
						children: !i && w(r === void 0 ? "waiting" : r ? "check" : `${n}.empty`)
					}),
					r && m(h, {
						small: !0,
						onClick: () => l(r),
						children: w(`${n}.confirm`)
					}),
					m(h, {
						bare: !0,
						small: !0,
						icon: p,
						iconLabel: w("discard"),
						onClick: s
					})
				]
			}),
			m(c, { text: i }),
			r && m(C, {
				text: r,
				markdown: !0
			}),
			a?.map((e) => m(V, { article: e }, e.id))
		]
	});
}
// src/desk/assist/Summary.tsx
function K({ session: e, note: r, isAutomatic: i, isTemporary: a }) {
	let { busy: o, error: c, run: l } = n(N), u = s({
		isShown: !0,
		text: ""
	}).current, d = async (t) => {
		let n = await M(() => u.isShown, () => F(e)), i = r.peek() === u.text ? "" : r.peek();
		n && u.isShown && (!i || t) && (u.text = n, r.value = L(i, n));
	};
	return t(() => {
		i && r.peek() === u.text && l(() => d(!1));
	}, [i]), t(() => () => {
		u.isShown = !1, a && r.peek() === u.text && (r.value = "");
	}, []), m("div", {
		class: "row assist-summary",
		children: [m("span", {
			class: "grow soft small-text",
			role: "status",
			children: o.value ? w("waiting") : c.value || u.text && w("check")
		}), m(h, {
			bare: !0,
			small: !0,
			disabled: o.value,
			onClick: () => void l(() => d(!0)),
			children: w("summary.go")
		})]
	});
}
// src/desk/assist/Translation.tsx
function q({ model: e, event: t }) {
	let { translatesIncoming: n, incoming: r } = k(e), a = t.type === "message" && t.audience === "all" ? i(t) : "";
	return r.get(t.seq)?.source !== a && r.delete(t.seq), !n.value || !/\p{L}/u.test(a) ? null : m(J, {
		model: e,
		seq: t.seq,
		source: a
	}, a);
}
function J({ model: r, seq: i, source: a }) {
	let { incoming: o } = k(r), { busy: c, error: l, run: u } = n(N), d = s(!0), f = async () => {
		let e = await M(() => d.current, () => I(r.session, a, _.peek()));
		e && d.current && o.set(i, {
			source: a,
			text: e
		});
	};
	return t(() => (o.has(i) || u(f), () => {
		d.current = !1;
	}), []), m("p", {
		class: "assist-translation",
		children: [
			m(e, { size: "small" }),
			m("span", {
				class: "unseen",
				children: [w("translation"), ": "]
			}),
			m("span", {
				dir: "auto",
				children: c.value ? w("waiting") : l.value || o.get(i)?.text
			}),
			l.value && m(h, {
				bare: !0,
				small: !0,
				onClick: () => void u(f),
				children: w("retry")
			})
		]
	});
}
export { B as Articles, U as AssistBar, K as Summary, q as Translation };
