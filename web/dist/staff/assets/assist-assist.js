import { F as e, I as t, M as n, N as r, P as i, St as a, V as o, Yn as s, Z as c, Zt as l, _r as u, ar as d, dt as f, er as p, gn as m, mr as h, nr as g, pr as _, rr as v, sr as y, xr as b, yt as x } from "./shared.js";
import { i as S } from "./channels.js";
import { x as C } from "./talk.js";
// src/desk/assist/i18n.ts
var w = v({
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
	suggestion: _(null),
	translatesIncoming: _(!1),
	target: _(""),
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
var N = (t) => t.code === "model_failed" ? w("failed") : e(t), P = (e) => m("POST /v1/sessions/{session}/assist/draft", {
	path: { session: e },
	body: {},
	timeoutMs: T
});
async function F(e) {
	let t = { language: d.peek() }, { text: n, cut: r } = await m("POST /v1/sessions/{session}/assist/summary", {
		path: { session: e },
		body: t,
		timeoutMs: T
	});
	return r ? `${n}
${w("summary.cut")}` : n;
}
async function I(e, t, n) {
	return (await m("POST /v1/sessions/{session}/assist/translation", {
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
	let r = y(""), { customer: a, audience: o } = e.facts.value, s = S(e.model).value.events.findLast((e) => e.type === "message" && e.by === a && e.audience === "all" && !e.answer), u = r.value || (s?.type === "message" ? s.text : ""), d = {
		path: { session: e.session },
		body: {
			query: u,
			limit: r.value ? z : null
		}
	}, { data: f, problem: p } = i(async () => u ? m("POST /v1/sessions/{session}/assist/articles", d) : null, JSON.stringify(d));
	return l("section", {
		class: "assist-articles",
		"aria-label": w("articles"),
		children: [
			l("h2", { children: w("articles") }),
			l("input", {
				type: "search",
				class: "field",
				"aria-label": w("articles.search"),
				placeholder: w("articles.search"),
				onChange: ({ currentTarget: e }) => r.value = e.value.trim(),
				onInput: ({ currentTarget: e }) => {
					e.value || (r.value = "");
				}
			}),
			f.value?.articles.map((t) => l(V, {
				article: t,
				children: t.message && o === "all" && l(c, {
					small: !0,
					onClick: () => R(e, t.message ?? ""),
					children: w("insert")
				})
			}, t.id)),
			f.value?.articles.length === 0 && l("p", {
				class: "soft",
				children: w("articles.none")
			}),
			p.value && l(t, { text: n(p.value) })
		]
	});
}
function V({ article: e, children: t }) {
	return l("details", {
		class: "assist-article",
		children: [
			l("summary", { children: [
				l("bdi", { children: e.title }),
				" ",
				e.internal && l("span", {
					class: "chip",
					children: [l(x, { size: "small" }), w("internal")]
				})
			] }),
			l(C, {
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
	let { suggestion: r, target: i, translatesIncoming: a } = k(e.model), { data: o, contact: s } = e.facts.value, u = e.draft("all").value, f = i.value || o["customer.language"] || s.language || d.value, p = async (e, t) => {
		r.value = e;
		let i = () => r.peek() === e, a = await M(i, t).catch((e) => ({ error: n(e, N) }));
		i() && (r.value = {
			...e,
			...a
		});
	}, m = async () => {
		let { text: t, sources: n } = await P(e.session);
		return {
			text: t ?? "",
			sources: n
		};
	}, h = async () => ({ text: await F(e.session) }), g = async () => ({ text: await I(e.session, u, f) }), _ = r.value, v = _?.kind !== "translation" || _.original === u && t;
	return l("div", {
		class: "assist",
		children: [_ && v && l(G, {
			one: e,
			onSend: t,
			shown: _
		}), l("div", {
			class: "assist-bar",
			children: [
				t && l(c, {
					bare: !0,
					small: !0,
					onClick: () => void p({ kind: "draft" }, m),
					children: w("draft.go")
				}),
				l(c, {
					bare: !0,
					small: !0,
					onClick: () => void p({ kind: "summary" }, h),
					children: w("summary.go")
				}),
				l("label", {
					class: "row grow",
					children: [l("input", {
						type: "checkbox",
						checked: a.value,
						onChange: ({ currentTarget: e }) => a.value = e.checked
					}), w("incoming")]
				}),
				t && l("span", {
					class: "row",
					children: [l(c, {
						bare: !0,
						small: !0,
						disabled: !u.trim(),
						onClick: () => void p({
							kind: "translation",
							original: u
						}, g),
						children: w("translation.go")
					}), l(W, {
						chosen: f,
						onChoose: (e) => {
							i.value = e, _?.kind === "translation" && (r.value = null);
						}
					})]
				})
			]
		})]
	});
}
function W({ chosen: e, onChoose: t }) {
	let n = h(() => [...new Set([
		e,
		...p,
		...H
	])].map((e) => ({
		code: e,
		name: s(e)
	})).sort((e, t) => e.name.localeCompare(t.name)), [e]);
	return l("select", {
		class: "field",
		"aria-label": w("translation.language"),
		value: e,
		onChange: ({ currentTarget: e }) => t(e.value),
		children: n.map(({ code: e, name: t }) => l("option", {
			value: e,
			children: t
		}, e))
	});
}
function G({ one: e, onSend: n, shown: { kind: r, text: i, error: a, sources: o, original: s = "" } }) {
	let u = () => k(e.model).suggestion.value = null, d = (t) => {
		if (u(), r === "draft") return R(e, t);
		e.model.thread.post({
			op: "note",
			text: r === "summary" ? t : w("translation.note", { text: s.trim() })
		}), r !== "summary" && (e.draft("all").value = "", n?.(t), document.getElementById("write")?.focus());
	};
	return l("section", {
		class: "assist-card",
		"aria-label": w(r),
		children: [
			l("div", {
				class: "row",
				children: [
					l("b", { children: w(r) }),
					l("span", {
						class: "grow soft small-text",
						role: "status",
						children: !a && w(i === void 0 ? "waiting" : i ? "check" : `${r}.empty`)
					}),
					i && l(c, {
						small: !0,
						onClick: () => d(i),
						children: w(`${r}.confirm`)
					}),
					l(c, {
						bare: !0,
						small: !0,
						icon: f,
						iconLabel: w("discard"),
						onClick: u
					})
				]
			}),
			l(t, { text: a }),
			i && l(C, {
				text: i,
				markdown: !0
			}),
			o?.map((e) => l(V, { article: e }, e.id))
		]
	});
}
// src/desk/assist/Summary.tsx
function K({ session: e, note: t, isAutomatic: n, isTemporary: i }) {
	let { busy: a, error: o, run: s } = r(N), d = u({
		isShown: !0,
		text: ""
	}).current, f = async (n) => {
		let r = await M(() => d.isShown, () => F(e)), i = t.peek() === d.text ? "" : t.peek();
		r && d.isShown && (!i || n) && (d.text = r, t.value = L(i, r));
	};
	return b(() => {
		n && t.peek() === d.text && s(() => f(!1));
	}, [n]), b(() => () => {
		d.isShown = !1, i && t.peek() === d.text && (t.value = "");
	}, []), l("div", {
		class: "row assist-summary",
		children: [l("span", {
			class: "grow soft small-text",
			role: "status",
			children: a.value ? w("waiting") : o.value || d.text && w("check")
		}), l(c, {
			bare: !0,
			small: !0,
			disabled: a.value,
			onClick: () => void s(() => f(!0)),
			children: w("summary.go")
		})]
	});
}
// src/desk/assist/Translation.tsx
function q({ model: e, event: t }) {
	let { translatesIncoming: n, incoming: r } = k(e), i = t.type === "message" && t.audience === "all" ? o(t) : "";
	return r.get(t.seq)?.source !== i && r.delete(t.seq), !n.value || !/\p{L}/u.test(i) ? null : l(J, {
		model: e,
		seq: t.seq,
		source: i
	}, i);
}
function J({ model: e, seq: t, source: n }) {
	let { incoming: i } = k(e), { busy: o, error: s, run: f } = r(N), p = u(!0), m = async () => {
		let r = await M(() => p.current, () => I(e.session, n, d.peek()));
		r && p.current && i.set(t, {
			source: n,
			text: r
		});
	};
	return b(() => (i.has(t) || f(m), () => {
		p.current = !1;
	}), []), l("p", {
		class: "assist-translation",
		children: [
			l(a, { size: "small" }),
			l("span", {
				class: "unseen",
				children: [w("translation"), ": "]
			}),
			l("span", {
				dir: "auto",
				children: o.value ? w("waiting") : s.value || i.get(t)?.text
			}),
			s.value && l(c, {
				bare: !0,
				small: !0,
				onClick: () => void f(m),
				children: w("retry")
			})
		]
	});
}
export { B as Articles, U as AssistBar, K as Summary, q as Translation };
