import { I as e, Jt as t, N as n, P as r, Q as i, Rn as a, Sr as o, Z as s, Zt as c, _r as l, f as u, gn as d, p as f, sr as p, st as m, ut as h, x as g, xr as _ } from "./shared.js";
import { a as v } from "./Link.js";
import { t as y } from "./Notice.js";
import { t as b } from "./EntryForm.js";
import { D as x, F as S, G as C, M as w, P as T, U as E, a as D, b as O, n as k, t as A } from "./center.js";
import { a as j, t as M } from "./words.js";
import { t as N } from "./Fold.js";
import { n as P, r as F } from "./providers.js";
import { n as I } from "./Copy.js";
import { t as L } from "./Advice.js";
import { o as R, s as z } from "./Fields.js";
import { t as B } from "./Loaded.js";
// src/admin/sections/channel/Account.tsx
var V = [
	"api_url",
	"media_hosts",
	"paid",
	"upstream",
	"share",
	"template"
];
function H({ stored: e, values: t, provider: n }) {
	let r = v().find({
		section: "messaging",
		name: ""
	}), i = (e) => e !== "kind" && (n !== "email" || e in t || !V.includes(e)), a = x(D("channel"), t).map(({ name: e }) => e);
	return c(o, { children: [
		n && c(N, {
			title: `${M(n)}: ${F("guide")}`,
			reveal: !e.base,
			children: c("ol", {
				class: "channel-guide",
				children: F(`${n}.guide`).split("\n").map((e) => c("li", { children: e }, e))
			})
		}),
		r && !r.base && c(b, {
			stored: r,
			only: ["public_url"]
		}),
		c(b, {
			stored: e,
			only: O.value ? void 0 : a.filter(i)
		})
	] });
}
// src/admin/sections/channel/Connect.tsx
var U = {
	whatsapp: "meta",
	messenger: "meta",
	instagram: "meta",
	telegram: "telegram"
}, W = (e, t = !1) => d("POST /v1/admin/channels/{name}/check", {
	path: { name: e },
	body: { register: t },
	timeoutMs: A
});
function G({ state: e, children: n }) {
	let r = {
		passed: m,
		failed: t,
		pending: h
	}[e];
	return c("div", {
		class: `channel-check is-${e}`,
		children: [c(r, {}), c("div", { children: [c("span", {
			class: "unseen",
			children: [F(e), " "]
		}), n] })]
	});
}
function K({ name: t, provider: i, onEdit: a }) {
	let { data: o, problem: l } = r(() => W(t), `${t} ${k.value}`), { busy: u, error: d, run: f } = n(j), [p, m] = [o.value, i && U[i]], h = u.value || !p && !l.value, g = (e) => ({
		"aria-disabled": h,
		onClick: () => h || f(async () => o.value = await W(t, e))
	});
	return c("div", {
		class: "channel-columns",
		children: [c("div", { children: [
			c("h2", { children: F("check") }),
			c("div", {
				class: "admin-rows",
				role: "status",
				children: [p?.findings.map(({ text: e, fix: t }) => c(G, {
					state: t ? "failed" : "passed",
					children: [c(L, { text: e }), t && c("p", {
						class: "soft",
						children: c(L, { text: t })
					})]
				}, e)), h && c(G, {
					state: "pending",
					children: F("checking")
				})]
			}),
			c(e, { text: d.value || (!p && l.value ? j(l.value.details) : "") }),
			c("div", {
				class: "row wrap",
				children: [c(s, {
					...g(!1),
					children: F("check.again")
				}), p?.usable === !1 && c(s, {
					onClick: a,
					children: F("check.edit")
				})]
			})
		] }), p?.webhook && c("div", { children: [
			c("h2", { children: F("webhook") }),
			m && c("div", {
				class: "admin-rows",
				children: [c(s, {
					...g(!0),
					children: F("register")
				}), c("p", {
					class: "soft",
					children: F(`register.${m}`)
				})]
			}),
			m !== "telegram" && c(q, { ...p.webhook })
		] })]
	});
}
function q({ url: e, verify_token: t, fields: n, instructions: r }) {
	let i = [
		[F("webhook.url"), e],
		[F("webhook.token"), t],
		[F("webhook.fields"), n.join(", ")]
	];
	return c(o, { children: [c("p", { children: c(L, { text: r }) }), i.map(([e, t]) => t && c("div", {
		class: "labelled",
		children: [c("span", {
			class: "soft",
			children: e
		}), c(I, {
			text: t,
			label: e
		})]
	}, e))] });
}
// src/admin/sections/channel/Templates.tsx
var J = 30;
function Y(e) {
	let t = r(() => W(e.stored.name), e.stored.name), n = p("");
	return c(B, {
		resource: t,
		children: ({ usable: t, findings: r, templates: i }) => {
			if (!t) return c(y, {
				kind: "error",
				children: c(L, { text: r[0]?.text ?? "" })
			});
			let s = i.filter(({ name: e, text: t }) => g(`${e} ${a(e)} ${t}`).includes(g(n.value)));
			return c(o, { children: [
				c("p", { children: F(i.length > 0 ? "templates.help" : "templates.none") }),
				i.length > J && c("div", {
					class: "row wrap admin-search",
					children: [c(R, {
						label: F("templates.search"),
						onSearch: (e) => n.value = e
					}), c("span", {
						class: "soft",
						role: "status",
						children: F("templates.shown", {
							shown: Math.min(J, s.length),
							count: i.length
						})
					})]
				}),
				s.slice(0, J).map((t) => c(X, {
					...e,
					template: t
				}, t.key))
			] });
		}
	});
}
function X({ stored: e, values: t, template: n }) {
	let r = v(), { name: o, language: s, text: l, parameters: u, header: d } = n, f = (e) => Object.entries(w(e?.template)).find(([e, t]) => (T(t, "name") ?? e) === o && (T(t, "language") ?? "en") === s), [p, m] = [f(t), f(e.base)], h = (n, i) => {
		let a = E(t.template, n, i);
		r.put(e, E(t, "template", S(a) ? void 0 : a));
	}, g = () => {
		let e = m?.[0] ?? n.key;
		for (let r = 2; T(t.template, e); r += 1) e = `${n.key}-${r}`;
		h(e, m?.[1] ?? {
			name: o,
			language: s,
			text: l,
			...u.length > 0 && { parameters: u },
			...d && { header: d }
		});
	};
	return c("div", {
		class: "channel-template",
		children: [
			c(z, {
				checked: p !== void 0,
				onToggle: () => p ? h(p[0], void 0) : g(),
				children: [
					c("b", { children: a(o) }),
					" (",
					s.replace("_", "-"),
					")"
				]
			}),
			c("p", {
				class: "soft",
				dir: "auto",
				children: l.replace(/\{\{(\d+)\}\}/g, (e, t) => F("templates.value", { number: t }))
			}),
			p && d && c(i, {
				label: F("templates.header"),
				type: "url",
				value: String(T(p[1], "header_url") ?? ""),
				onInput: ({ currentTarget: e }) => h(p[0], E(p[1], "header_url", e.value || void 0))
			})
		]
	});
}
// src/admin/sections/channel/TestMessage.tsx
var Z = 1e3, Q = 600;
function $(e) {
	let t = p(0);
	return c(o, { children: [c(ee, { ...e }, t.value), c(s, {
		onClick: () => t.value += 1,
		children: F("test.again")
	})] });
}
function ee({ name: e, isEmail: t }) {
	let n = l({}), i = p(0), a = r(async () => {
		let t = await d("POST /v1/admin/channels/{name}/test", {
			path: { name: e },
			body: n.current
		});
		return n.current = {
			phrase: t.phrase,
			since: t.since
		}, i.value += 1, t;
	}, e), s = i.value > Q, u = !!a.data.value?.problem && !a.problem.value && !s;
	return _(() => u ? C(a, Z) : void 0, [u]), c(B, {
		resource: a,
		children: (e) => c(o, { children: [
			c("h2", { children: F(t ? "test.email" : "test.send") }),
			c("div", {
				class: "channel-phrase",
				children: c(I, {
					text: e.phrase,
					label: F("step.test")
				})
			}),
			c("p", {
				class: "soft",
				children: F("test.help")
			}),
			c(te, {
				isEmail: t,
				...e,
				failed: e.failed || s
			})
		] })
	});
}
function te({ session: e, sent: t, delivered: n, failed: r, problem: i, isEmail: a }) {
	let s = c("p", {
		class: "soft",
		children: [
			c(L, { text: i?.fix ?? "" }),
			" ",
			a && !e && F("test.emailHint")
		]
	});
	return c(o, { children: [c("div", {
		class: "admin-rows",
		role: "status",
		children: [
			e && c(G, {
				state: "passed",
				children: F("test.received")
			}),
			t && c(G, {
				state: "passed",
				children: F("test.sent")
			}),
			n && c(G, {
				state: "passed",
				children: F("test.delivered")
			}),
			i && !r && c(G, {
				state: "pending",
				children: F(t ? "test.delivering" : e ? "test.sending" : "test.waiting")
			}),
			i && r && c(G, {
				state: "failed",
				children: [c(L, { text: i.text }), s]
			}),
			!i && c(y, { children: [
				c("b", { children: F("test.passed") }),
				" ",
				!n && F("test.noReceipts")
			] })
		]
	}), i && !r && c("details", { children: [c("summary", { children: F("test.stuck") }), s] })] });
}
// src/admin/sections/channel/ChannelSetup.tsx
var ne = [
	"account",
	"connect",
	"templates",
	"test"
];
function re({ stored: e, values: t, status: n }) {
	let r = v().find(e) !== void 0, i = l(null), [a, d] = [P(t.kind), !e.base], p = ne.filter((e) => e !== "templates" || a === "whatsapp"), m = !d && p.find((e) => e === f.value.step) || "account", h = p[p.indexOf(m) + 1];
	_(() => {
		d && u({ step: "connect" });
	}, [d, f.value.step]);
	let g = (e) => {
		u({ step: e }, { step: !0 }), i.current?.focus();
	};
	return c(o, { children: [c("ol", {
		class: "channel-steps",
		"aria-label": F("steps"),
		children: p.map((e, t) => c("li", { children: c("button", {
			type: "button",
			"aria-current": e === m && "step",
			disabled: d && t > 0,
			onClick: () => g(e),
			children: [c("span", {
				"aria-hidden": "true",
				children: t + 1
			}), F(`step.${e}`)]
		}) }, e))
	}), c("section", {
		class: "channel-step",
		"aria-label": F(`step.${m}`),
		tabIndex: -1,
		ref: i,
		children: [
			m === "account" && n,
			m === "account" && c(H, {
				stored: e,
				values: t,
				provider: a
			}),
			r && (m === "connect" || m === "test") && c(y, { children: F("unapplied") }),
			m === "connect" && c(K, {
				name: e.name,
				provider: a,
				onEdit: () => g("account")
			}),
			m === "templates" && c(Y, {
				stored: e,
				values: t
			}),
			m === "test" && c($, {
				name: e.name,
				isEmail: a === "email"
			}),
			d ? c("p", {
				class: "soft",
				children: F("applyFirst")
			}) : h && c(s, {
				primary: !r,
				onClick: () => g(h),
				children: F("next", { step: F(`step.${h}`) })
			})
		]
	})] });
}
export { re as default };
