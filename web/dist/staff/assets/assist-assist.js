import { $ as e, Br as t, Cr as n, Er as r, Et as i, Ir as a, Lt as o, Mn as s, Mr as c, Nr as l, P as u, Pt as d, Q as f, at as p, br as m, et as h, fn as g, ft as _, pr as v, tt as y, vr as b, xr as x } from "./shared.js";
import { c as S } from "./channels.js";
import { w as C } from "./talk.js";
// src/desk/assist/i18n.ts
var w = x({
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
}, { de: () => m(() => import("./assist-de.js"), [], import.meta.url) }), T = 31e4, E = 3, D = () => ({
	suggestion: c(null),
	translatesIncoming: c(!1),
	target: c(""),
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
var N = (e) => e.code === "model_failed" ? w("failed") : y(e), P = (e) => s("POST /v1/sessions/{session}/assist/draft", {
	path: { session: e },
	body: {},
	timeoutMs: T
});
async function F(e) {
	let t = { language: n.peek() }, { text: r, cut: i } = await s("POST /v1/sessions/{session}/assist/summary", {
		path: { session: e },
		body: t,
		timeoutMs: T
	});
	return i ? `${r}
${w("summary.cut")}` : r;
}
async function I(e, t, n) {
	return (await s("POST /v1/sessions/{session}/assist/translation", {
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
	let t = r(""), { customer: n, audience: i } = e.facts.value, a = S(e.model).value.events.findLast((e) => e.type === "message" && e.by === n && e.audience === "all" && !e.answer), o = t.value || (a?.type === "message" ? a.text : ""), c = {
		path: { session: e.session },
		body: {
			query: o,
			limit: t.value ? z : null
		}
	}, { data: l, problem: u } = h(async () => o ? s("POST /v1/sessions/{session}/assist/articles", c) : null, JSON.stringify(c));
	return g("section", {
		class: "assist-articles",
		"aria-label": w("articles"),
		children: [
			g("h2", { children: w("articles") }),
			g("input", {
				type: "search",
				class: "field",
				"aria-label": w("articles.search"),
				placeholder: w("articles.search"),
				onChange: ({ currentTarget: e }) => t.value = e.value.trim(),
				onInput: ({ currentTarget: e }) => {
					e.value || (t.value = "");
				}
			}),
			l.value?.articles.map((t) => g(V, {
				article: t,
				children: t.message && i === "all" && g(_, {
					small: !0,
					onClick: () => R(e, t.message ?? ""),
					children: w("insert")
				})
			}, t.id)),
			l.value?.articles.length === 0 && g("p", {
				class: "soft",
				children: w("articles.none")
			}),
			u.value && g(p, { text: f(u.value) })
		]
	});
}
function V({ article: e, children: t }) {
	return g("details", {
		class: "assist-article",
		children: [
			g("summary", { children: [
				g("bdi", { children: e.title }),
				" ",
				e.internal && g("span", {
					class: "chip",
					children: [g(d, { size: "small" }), w("internal")]
				})
			] }),
			g(C, {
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
	let { suggestion: r, target: i, translatesIncoming: a } = k(e.model), { data: o, contact: s } = e.facts.value, c = e.draft("all").value, l = i.value || o["customer.language"] || s.language || n.value, u = async (e, t) => {
		r.value = e;
		let n = () => r.peek() === e, i = await M(n, t).catch((e) => ({ error: f(e, N) }));
		n() && (r.value = {
			...e,
			...i
		});
	}, d = async () => {
		let { text: t, sources: n } = await P(e.session);
		return {
			text: t ?? "",
			sources: n
		};
	}, p = async () => ({ text: await F(e.session) }), m = async () => ({ text: await I(e.session, c, l) }), h = r.value, v = h?.kind !== "translation" || h.original === c && t;
	return g("div", {
		class: "assist",
		children: [h && v && g(G, {
			one: e,
			onSend: t,
			shown: h
		}), g("div", {
			class: "assist-bar",
			children: [
				t && g(_, {
					bare: !0,
					small: !0,
					onClick: () => void u({ kind: "draft" }, d),
					children: w("draft.go")
				}),
				g(_, {
					bare: !0,
					small: !0,
					onClick: () => void u({ kind: "summary" }, p),
					children: w("summary.go")
				}),
				g("label", {
					class: "row grow",
					children: [g("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), w("incoming")]
				}),
				t && g("span", {
					class: "row",
					children: [g(_, {
						bare: !0,
						small: !0,
						disabled: !c.trim(),
						onClick: () => void u({
							kind: "translation",
							original: c
						}, m),
						children: w("translation.go")
					}), g(W, {
						chosen: l,
						onChoose: (e) => {
							i.value = e, h?.kind === "translation" && (r.value = null);
						}
					})]
				})
			]
		})]
	});
}
function W({ chosen: e, onChoose: t }) {
	let n = l(() => [...new Set([
		e,
		...b,
		...H
	])].map((e) => ({
		code: e,
		name: v(e)
	})).sort((e, t) => e.name.localeCompare(t.name)), [e]);
	return g("select", {
		class: "field",
		"aria-label": w("translation.language"),
		value: e,
		onChange: ({ currentTarget: e }) => t(e.value),
		children: n.map(({ code: e, name: t }) => g("option", {
			value: e,
			children: t
		}, e))
	});
}
function G({ one: e, onSend: t, shown: { kind: n, text: r, error: a, sources: o, original: s = "" } }) {
	let c = () => k(e.model).suggestion.value = null, l = (r) => {
		if (c(), n === "draft") return R(e, r);
		e.model.thread.post({
			op: "note",
			text: n === "summary" ? r : w("translation.note", { text: s.trim() })
		}), n !== "summary" && (e.draft("all").value = "", t?.(r), document.getElementById("write")?.focus());
	};
	return g("section", {
		class: "assist-card",
		"aria-label": w(n),
		children: [
			g("div", {
				class: "row",
				children: [
					g("b", { children: w(n) }),
					g("span", {
						class: "grow soft small-text",
						role: "status",
						children: !a && w(r === void 0 ? "waiting" : r ? "check" : `${n}.empty`)
					}),
					r && g(_, {
						small: !0,
						onClick: () => l(r),
						children: w(`${n}.confirm`)
					}),
					g(_, {
						bare: !0,
						small: !0,
						icon: i,
						iconLabel: w("discard"),
						onClick: c
					})
				]
			}),
			g(p, { text: a }),
			r && g(C, {
				text: r,
				markdown: !0
			}),
			o?.map((e) => g(V, { article: e }, e.id))
		]
	});
}
// src/desk/assist/Summary.tsx
function K({ session: n, note: r, isAutomatic: i, isTemporary: o }) {
	let { busy: s, error: c, run: l } = e(N), u = a({
		isShown: !0,
		text: ""
	}).current, d = async (e) => {
		let t = await M(() => u.isShown, () => F(n)), i = r.peek() === u.text ? "" : r.peek();
		t && u.isShown && (!i || e) && (u.text = t, r.value = L(i, t));
	};
	return t(() => {
		i && r.peek() === u.text && l(() => d(!1));
	}, [i]), t(() => () => {
		u.isShown = !1, o && r.peek() === u.text && (r.value = "");
	}, []), g("div", {
		class: "row assist-summary",
		children: [g("span", {
			class: "grow soft small-text",
			role: "status",
			children: s.value ? w("waiting") : c.value || u.text && w("check")
		}), g(_, {
			bare: !0,
			small: !0,
			disabled: s.value,
			onClick: () => void l(() => d(!0)),
			children: w("summary.go")
		})]
	});
}
// src/desk/assist/Translation.tsx
function q({ model: e, event: t }) {
	let { translatesIncoming: n, incoming: r } = k(e), i = t.type === "message" && t.audience === "all" ? u(t) : "";
	return r.get(t.seq)?.source !== i && r.delete(t.seq), !n.value || !/\p{L}/u.test(i) ? null : g(J, {
		model: e,
		seq: t.seq,
		source: i
	}, i);
}
function J({ model: r, seq: i, source: s }) {
	let { incoming: c } = k(r), { busy: l, error: u, run: d } = e(N), f = a(!0), p = async () => {
		let e = await M(() => f.current, () => I(r.session, s, n.peek()));
		e && f.current && c.set(i, {
			source: s,
			text: e
		});
	};
	return t(() => (c.has(i) || d(p), () => {
		f.current = !1;
	}), []), g("p", {
		class: "assist-translation",
		children: [
			g(o, { size: "small" }),
			g("span", {
				class: "unseen",
				children: [w("translation"), ": "]
			}),
			g("span", {
				dir: "auto",
				children: l.value ? w("waiting") : u.value || c.get(i)?.text
			}),
			u.value && g(_, {
				bare: !0,
				small: !0,
				onClick: () => void d(p),
				children: w("retry")
			})
		]
	});
}
export { B as Articles, U as AssistBar, K as Summary, q as Translation };
