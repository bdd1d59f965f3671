import { $ as e, $t as t, Cr as n, F as r, I as i, L as a, P as o, R as s, U as c, Zn as l, ar as u, gr as d, hr as f, ir as p, lr as m, nr as h, pt as g, sr as _, vn as v, wt as y, xt as b, yr as x } from "./shared.js";
import { s as S } from "./channels.js";
import { x as C } from "./talk.js";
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
}, { de: () => p(() => import("./assist-de.js"), [], import.meta.url) }), T = 31e4, E = 3, D = () => ({
	suggestion: f(null),
	translatesIncoming: f(!1),
	target: f(""),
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
var N = (e) => e.code === "model_failed" ? w("failed") : a(e), P = (e) => v("POST /v1/sessions/{session}/assist/draft", {
	path: { session: e },
	body: {},
	timeoutMs: T
});
async function F(e) {
	let t = { language: _.peek() }, { text: n, cut: r } = await v("POST /v1/sessions/{session}/assist/summary", {
		path: { session: e },
		body: t,
		timeoutMs: T
	});
	return r ? `${n}
${w("summary.cut")}` : n;
}
async function I(e, t, n) {
	return (await v("POST /v1/sessions/{session}/assist/translation", {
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
function B({ one: n }) {
	let r = m(""), { customer: a, audience: c } = n.facts.value, l = S(n.model).value.events.findLast((e) => e.type === "message" && e.by === a && e.audience === "all" && !e.answer), u = r.value || (l?.type === "message" ? l.text : ""), d = {
		path: { session: n.session },
		body: {
			query: u,
			limit: r.value ? z : null
		}
	}, { data: f, problem: p } = i(async () => u ? v("POST /v1/sessions/{session}/assist/articles", d) : null, JSON.stringify(d));
	return t("section", {
		class: "assist-articles",
		"aria-label": w("articles"),
		children: [
			t("h2", { children: w("articles") }),
			t("input", {
				type: "search",
				class: "field",
				"aria-label": w("articles.search"),
				placeholder: w("articles.search"),
				onChange: ({ currentTarget: e }) => r.value = e.value.trim(),
				onInput: ({ currentTarget: e }) => {
					e.value || (r.value = "");
				}
			}),
			f.value?.articles.map((r) => t(V, {
				article: r,
				children: r.message && c === "all" && t(e, {
					small: !0,
					onClick: () => R(n, r.message ?? ""),
					children: w("insert")
				})
			}, r.id)),
			f.value?.articles.length === 0 && t("p", {
				class: "soft",
				children: w("articles.none")
			}),
			p.value && t(s, { text: o(p.value) })
		]
	});
}
function V({ article: e, children: n }) {
	return t("details", {
		class: "assist-article",
		children: [
			t("summary", { children: [
				t("bdi", { children: e.title }),
				" ",
				e.internal && t("span", {
					class: "chip",
					children: [t(b, { size: "small" }), w("internal")]
				})
			] }),
			t(C, {
				text: e.text,
				markdown: !0
			}),
			n
		]
	});
}
// src/desk/assist/AssistBar.tsx
var H = "bg bn cs da el fa fi he hi hr hu id ko nb ro ru sk sv th uk ur vi".split(" ");
function U({ one: n, onSend: r }) {
	let { suggestion: i, target: a, translatesIncoming: s } = k(n.model), { data: c, contact: l } = n.facts.value, u = n.draft("all").value, d = a.value || c["customer.language"] || l.language || _.value, f = async (e, t) => {
		i.value = e;
		let n = () => i.peek() === e, r = await M(n, t).catch((e) => ({ error: o(e, N) }));
		n() && (i.value = {
			...e,
			...r
		});
	}, p = async () => {
		let { text: e, sources: t } = await P(n.session);
		return {
			text: e ?? "",
			sources: t
		};
	}, m = async () => ({ text: await F(n.session) }), h = async () => ({ text: await I(n.session, u, d) }), g = i.value, v = g?.kind !== "translation" || g.original === u && r;
	return t("div", {
		class: "assist",
		children: [g && v && t(G, {
			one: n,
			onSend: r,
			shown: g
		}), t("div", {
			class: "assist-bar",
			children: [
				r && t(e, {
					bare: !0,
					small: !0,
					onClick: () => void f({ kind: "draft" }, p),
					children: w("draft.go")
				}),
				t(e, {
					bare: !0,
					small: !0,
					onClick: () => void f({ kind: "summary" }, m),
					children: w("summary.go")
				}),
				t("label", {
					class: "row grow",
					children: [t("input", {
						type: "checkbox",
						checked: s.value,
						onChange: ({ currentTarget: e }) => s.value = e.checked
					}), w("incoming")]
				}),
				r && t("span", {
					class: "row",
					children: [t(e, {
						bare: !0,
						small: !0,
						disabled: !u.trim(),
						onClick: () => void f({
							kind: "translation",
							original: u
						}, h),
						children: w("translation.go")
					}), t(W, {
						chosen: d,
						onChoose: (e) => {
							a.value = e, g?.kind === "translation" && (i.value = null);
						}
					})]
				})
			]
		})]
	});
}
function W({ chosen: e, onChoose: n }) {
	let r = d(() => [...new Set([
		e,
		...h,
		...H
	])].map((e) => ({
		code: e,
		name: l(e)
	})).sort((e, t) => e.name.localeCompare(t.name)), [e]);
	return t("select", {
		class: "field",
		"aria-label": w("translation.language"),
		value: e,
		onChange: ({ currentTarget: e }) => n(e.value),
		children: r.map(({ code: e, name: n }) => t("option", {
			value: e,
			children: n
		}, e))
	});
}
function G({ one: n, onSend: r, shown: { kind: i, text: a, error: o, sources: c, original: l = "" } }) {
	let u = () => k(n.model).suggestion.value = null, d = (e) => {
		if (u(), i === "draft") return R(n, e);
		n.model.thread.post({
			op: "note",
			text: i === "summary" ? e : w("translation.note", { text: l.trim() })
		}), i !== "summary" && (n.draft("all").value = "", r?.(e), document.getElementById("write")?.focus());
	};
	return t("section", {
		class: "assist-card",
		"aria-label": w(i),
		children: [
			t("div", {
				class: "row",
				children: [
					t("b", { children: w(i) }),
					t("span", {
						class: "grow soft small-text",
						role: "status",
						children: !o && w(a === void 0 ? "waiting" : a ? "check" : `${i}.empty`)
					}),
					a && t(e, {
						small: !0,
						onClick: () => d(a),
						children: w(`${i}.confirm`)
					}),
					t(e, {
						bare: !0,
						small: !0,
						icon: g,
						iconLabel: w("discard"),
						onClick: u
					})
				]
			}),
			t(s, { text: o }),
			a && t(C, {
				text: a,
				markdown: !0
			}),
			c?.map((e) => t(V, { article: e }, e.id))
		]
	});
}
// src/desk/assist/Summary.tsx
function K({ session: i, note: a, isAutomatic: o, isTemporary: s }) {
	let { busy: c, error: l, run: u } = r(N), d = x({
		isShown: !0,
		text: ""
	}).current, f = async (e) => {
		let t = await M(() => d.isShown, () => F(i)), n = a.peek() === d.text ? "" : a.peek();
		t && d.isShown && (!n || e) && (d.text = t, a.value = L(n, t));
	};
	return n(() => {
		o && a.peek() === d.text && u(() => f(!1));
	}, [o]), n(() => () => {
		d.isShown = !1, s && a.peek() === d.text && (a.value = "");
	}, []), t("div", {
		class: "row assist-summary",
		children: [t("span", {
			class: "grow soft small-text",
			role: "status",
			children: c.value ? w("waiting") : l.value || d.text && w("check")
		}), t(e, {
			bare: !0,
			small: !0,
			disabled: c.value,
			onClick: () => void u(() => f(!0)),
			children: w("summary.go")
		})]
	});
}
// src/desk/assist/Translation.tsx
function q({ model: e, event: n }) {
	let { translatesIncoming: r, incoming: i } = k(e), a = n.type === "message" && n.audience === "all" ? c(n) : "";
	return i.get(n.seq)?.source !== a && i.delete(n.seq), !r.value || !/\p{L}/u.test(a) ? null : t(J, {
		model: e,
		seq: n.seq,
		source: a
	}, a);
}
function J({ model: i, seq: a, source: o }) {
	let { incoming: s } = k(i), { busy: c, error: l, run: u } = r(N), d = x(!0), f = async () => {
		let e = await M(() => d.current, () => I(i.session, o, _.peek()));
		e && d.current && s.set(a, {
			source: o,
			text: e
		});
	};
	return n(() => (s.has(a) || u(f), () => {
		d.current = !1;
	}), []), t("p", {
		class: "assist-translation",
		children: [
			t(y, { size: "small" }),
			t("span", {
				class: "unseen",
				children: [w("translation"), ": "]
			}),
			t("span", {
				dir: "auto",
				children: c.value ? w("waiting") : l.value || s.get(a)?.text
			}),
			l.value && t(e, {
				bare: !0,
				small: !0,
				onClick: () => void u(f),
				children: w("retry")
			})
		]
	});
}
export { B as Articles, U as AssistBar, K as Summary, q as Translation };
