import { $t as e, C as t, Dr as n, Er as r, F as i, I as a, Sr as o, Un as s, V as c, f as l, fr as u, ft as d, ht as f, nn as p, nt as m, p as h, rt as g, xn as _ } from "./shared.js";
import { a as v } from "./Link.js";
import { t as y } from "./Notice.js";
import { t as b } from "./EntryForm.js";
import { I as x, J as S, U as C, X as w, Z as T, _ as E, a as D, at as O, g as k, r as A, st as j, t as M, x as N } from "./words.js";
import { t as P } from "./Fold.js";
import { n as F, r as I } from "./providers.js";
import { n as L } from "./Copy.js";
import { t as R } from "./Advice.js";
import { o as z, s as B } from "./Fields.js";
import { t as V } from "./Loaded.js";
// src/admin/sections/channel/Account.tsx
var H = [
	"api_url",
	"media_hosts",
	"paid",
	"upstream",
	"share",
	"template"
];
function U({ stored: e, values: t, provider: r }) {
	let i = v().find({
		section: "messaging",
		name: ""
	}), a = v().find({
		section: "service",
		name: String(t.service)
	}), o = (e) => e !== "kind" && (r !== "email" || e in t || !H.includes(e)), s = C(N("channel"), t).map(({ name: e }) => e);
	return p(n, { children: [
		r && p(P, {
			title: `${M(r)}: ${I("guide")}`,
			reveal: !e.base,
			children: p("ol", {
				class: "channel-guide",
				children: I(`${r}.guide`).split("\n").map((e) => p("li", { children: e }, e))
			})
		}),
		i && !i.base && p(b, {
			stored: i,
			only: ["public_url"]
		}),
		p(b, {
			stored: e,
			only: x.value ? void 0 : s.filter(o)
		}),
		a && !a.base && p(n, { children: [
			p("h2", { children: I("service.new", { name: A(a) }) }),
			p("p", {
				class: "soft",
				children: I("service.about")
			}),
			p(b, {
				stored: a,
				only: [
					"queue",
					"hours",
					"flow"
				]
			})
		] })
	] });
}
// src/admin/sections/channel/Connect.tsx
var W = {
	whatsapp: "meta",
	messenger: "meta",
	instagram: "meta",
	telegram: "telegram"
}, G = (e, t = !1) => _("POST /v1/admin/channels/{name}/check", {
	path: { name: e },
	body: { register: t },
	timeoutMs: k
});
function K({ state: t, children: n }) {
	let r = {
		passed: d,
		failed: e,
		pending: f
	}[t];
	return p("div", {
		class: `channel-check is-${t}`,
		children: [p(r, {}), p("div", { children: [p("span", {
			class: "unseen",
			children: [I(t), " "]
		}), n] })]
	});
}
function q({ name: e, provider: t, onEdit: n }) {
	let { data: r, problem: o } = a(() => G(e), `${e} ${E.value}`), { busy: s, error: l, run: u } = i(D), [d, f] = [r.value, t && W[t]], h = s.value || !d && !o.value, g = (t) => ({
		"aria-disabled": h,
		onClick: () => h || u(async () => r.value = await G(e, t))
	});
	return p("div", {
		class: "channel-columns",
		children: [p("div", { children: [
			p("h2", { children: I("check") }),
			p("div", {
				class: "admin-rows",
				role: "status",
				children: [d?.findings.map(({ text: e, fix: t }) => p(K, {
					state: t ? "failed" : "passed",
					children: [p(R, { text: e }), t && p("p", {
						class: "soft",
						children: p(R, { text: t })
					})]
				}, e)), h && p(K, {
					state: "pending",
					children: I("checking")
				})]
			}),
			p(c, { text: l.value || (!d && o.value ? D(o.value.details) : "") }),
			p("div", {
				class: "row wrap",
				children: [p(m, {
					...g(!1),
					children: I("check.again")
				}), d?.usable === !1 && p(m, {
					onClick: n,
					children: I("check.edit")
				})]
			})
		] }), d?.webhook && p("div", { children: [
			p("h2", { children: I("webhook") }),
			f && p("div", {
				class: "admin-rows",
				children: [p(m, {
					...g(!0),
					children: I("register")
				}), p("p", {
					class: "soft",
					children: I(`register.${f}`)
				})]
			}),
			f !== "telegram" && p(J, { ...d.webhook })
		] })]
	});
}
function J({ url: e, verify_token: t, fields: r, instructions: i }) {
	let a = [
		[I("webhook.url"), e],
		[I("webhook.token"), t],
		[I("webhook.fields"), r.join(", ")]
	];
	return p(n, { children: [p("p", { children: p(R, { text: i }) }), a.map(([e, t]) => t && p("div", {
		class: "labelled",
		children: [p("span", {
			class: "soft",
			children: e
		}), p(L, {
			text: t,
			label: e
		})]
	}, e))] });
}
// src/admin/sections/channel/Templates.tsx
var Y = 30;
function X(e) {
	let r = a(() => G(e.stored.name), e.stored.name), i = u("");
	return p(V, {
		resource: r,
		children: ({ usable: r, findings: a, templates: o }) => {
			if (!r) return p(y, {
				kind: "error",
				children: p(R, { text: a[0]?.text ?? "" })
			});
			let c = o.filter(({ name: e, text: n }) => t(`${e} ${s(e)} ${n}`).includes(t(i.value)));
			return p(n, { children: [
				p("p", { children: I(o.length > 0 ? "templates.help" : "templates.none") }),
				o.length > Y && p("div", {
					class: "row wrap admin-search",
					children: [p(z, {
						label: I("templates.search"),
						onSearch: (e) => i.value = e
					}), p("span", {
						class: "soft",
						role: "status",
						children: I("templates.shown", {
							shown: Math.min(Y, c.length),
							count: o.length
						})
					})]
				}),
				c.slice(0, Y).map((t) => p(Z, {
					...e,
					template: t
				}, t.key))
			] });
		}
	});
}
function Z({ stored: e, values: t, template: n }) {
	let r = v(), { name: i, language: a, text: o, parameters: c, header: l } = n, u = (e) => Object.entries(S(e?.template)).find(([e, t]) => (w(t, "name") ?? e) === i && (w(t, "language") ?? "en") === a), [d, f] = [u(t), u(e.base)], m = (n, i) => {
		let a = O(t.template, n, i);
		r.put(e, O(t, "template", T(a) ? void 0 : a));
	}, h = () => {
		let e = f?.[0] ?? n.key;
		for (let r = 2; w(t.template, e); r += 1) e = `${n.key}-${r}`;
		m(e, f?.[1] ?? {
			name: i,
			language: a,
			text: o,
			...c.length > 0 && { parameters: c },
			...l && { header: l }
		});
	};
	return p("div", {
		class: "channel-template",
		children: [
			p(B, {
				checked: d !== void 0,
				onToggle: () => d ? m(d[0], void 0) : h(),
				children: [
					p("b", { children: s(i) }),
					" (",
					a.replace("_", "-"),
					")"
				]
			}),
			p("p", {
				class: "soft",
				dir: "auto",
				children: o.replace(/\{\{(\d+)\}\}/g, (e, t) => I("templates.value", { number: t }))
			}),
			d && l && p(g, {
				label: I("templates.header"),
				type: "url",
				value: String(w(d[1], "header_url") ?? ""),
				onInput: ({ currentTarget: e }) => m(d[0], O(d[1], "header_url", e.value || void 0))
			})
		]
	});
}
// src/admin/sections/channel/TestMessage.tsx
var Q = 1e3, $ = 600;
function ee(e) {
	let t = u(0);
	return p(n, { children: [p(te, { ...e }, t.value), p(m, {
		onClick: () => t.value += 1,
		children: I("test.again")
	})] });
}
function te({ name: e, isEmail: t }) {
	let i = o({}), s = u(0), c = a(async () => {
		let t = await _("POST /v1/admin/channels/{name}/test", {
			path: { name: e },
			body: i.current
		});
		return i.current = {
			phrase: t.phrase,
			since: t.since
		}, s.value += 1, t;
	}, e), l = s.value > $, d = !!c.data.value?.problem && !c.problem.value && !l;
	return r(() => d ? j(c, Q) : void 0, [d]), p(V, {
		resource: c,
		children: (e) => p(n, { children: [
			p("h2", { children: I(t ? "test.email" : "test.send") }),
			p("div", {
				class: "channel-phrase",
				children: p(L, {
					text: e.phrase,
					label: I("step.test")
				})
			}),
			p("p", {
				class: "soft",
				children: I("test.help")
			}),
			p(ne, {
				isEmail: t,
				...e,
				failed: e.failed || l
			})
		] })
	});
}
function ne({ session: e, sent: t, delivered: r, failed: i, problem: a, isEmail: o }) {
	let s = p("p", {
		class: "soft",
		children: [
			p(R, { text: a?.fix ?? "" }),
			" ",
			o && !e && I("test.emailHint")
		]
	});
	return p(n, { children: [p("div", {
		class: "admin-rows",
		role: "status",
		children: [
			e && p(K, {
				state: "passed",
				children: I("test.received")
			}),
			t && p(K, {
				state: "passed",
				children: I("test.sent")
			}),
			r && p(K, {
				state: "passed",
				children: I("test.delivered")
			}),
			a && !i && p(K, {
				state: "pending",
				children: I(t ? "test.delivering" : e ? "test.sending" : "test.waiting")
			}),
			a && i && p(K, {
				state: "failed",
				children: [p(R, { text: a.text }), s]
			}),
			!a && p(y, { children: [
				p("b", { children: I("test.passed") }),
				" ",
				!r && I("test.noReceipts")
			] })
		]
	}), a && !i && p("details", { children: [p("summary", { children: I("test.stuck") }), s] })] });
}
// src/admin/sections/channel/ChannelSetup.tsx
var re = [
	"account",
	"connect",
	"templates",
	"test"
];
function ie({ stored: e, values: t, status: i }) {
	let a = v().find(e) !== void 0, s = o(null), [c, u] = [F(t.kind), !e.base], d = re.filter((e) => e !== "templates" || c === "whatsapp"), f = !u && d.find((e) => e === h.value.step) || "account", g = d[d.indexOf(f) + 1];
	r(() => {
		u && l({ step: "connect" });
	}, [u, h.value.step]);
	let _ = (e) => {
		l({ step: e }, { step: !0 }), s.current?.focus();
	};
	return p(n, { children: [p("ol", {
		class: "channel-steps",
		"aria-label": I("steps"),
		children: d.map((e, t) => p("li", { children: p("button", {
			type: "button",
			"aria-current": e === f && "step",
			disabled: u && t > 0,
			onClick: () => _(e),
			children: [p("span", {
				"aria-hidden": "true",
				children: t + 1
			}), I(`step.${e}`)]
		}) }, e))
	}), p("section", {
		class: "channel-step",
		"aria-label": I(`step.${f}`),
		tabIndex: -1,
		ref: s,
		children: [
			f === "account" && i,
			f === "account" && p(U, {
				stored: e,
				values: t,
				provider: c
			}),
			a && (f === "connect" || f === "test") && p(y, { children: I("unapplied") }),
			f === "connect" && p(q, {
				name: e.name,
				provider: c,
				onEdit: () => _("account")
			}),
			f === "templates" && p(X, {
				stored: e,
				values: t
			}),
			f === "test" && p(ee, {
				name: e.name,
				isEmail: c === "email"
			}),
			u ? p("p", {
				class: "soft",
				children: I("applyFirst")
			}) : g && p(m, {
				primary: !a,
				onClick: () => _(g),
				children: I("next", { step: I(`step.${g}`) })
			})
		]
	})] });
}
export { ie as default };
