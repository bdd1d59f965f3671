import { $ as e, $t as t, Bn as n, C as r, Cr as i, F as a, I as o, R as s, Xt as c, et as l, f as u, ft as d, lr as f, lt as p, p as m, vn as h, wr as g, yr as _ } from "./shared.js";
import { a as v } from "./Link.js";
import { t as y } from "./Notice.js";
import { t as b } from "./EntryForm.js";
import { F as x, I as S, K as C, N as w, O as T, W as E, n as D, o as O, t as k, x as A } from "./center.js";
import { a as j, r as M, t as N } from "./words.js";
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
function U({ stored: e, values: n, provider: r }) {
	let i = v().find({
		section: "messaging",
		name: ""
	}), a = v().find({
		section: "service",
		name: String(n.service)
	}), o = (e) => e !== "kind" && (r !== "email" || e in n || !H.includes(e)), s = T(O("channel"), n).map(({ name: e }) => e);
	return t(g, { children: [
		r && t(P, {
			title: `${N(r)}: ${I("guide")}`,
			reveal: !e.base,
			children: t("ol", {
				class: "channel-guide",
				children: I(`${r}.guide`).split("\n").map((e) => t("li", { children: e }, e))
			})
		}),
		i && !i.base && t(b, {
			stored: i,
			only: ["public_url"]
		}),
		t(b, {
			stored: e,
			only: A.value ? void 0 : s.filter(o)
		}),
		a && !a.base && t(g, { children: [
			t("h2", { children: I("service.new", { name: M(a) }) }),
			t("p", {
				class: "soft",
				children: I("service.about")
			}),
			t(b, {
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
}, G = (e, t = !1) => h("POST /v1/admin/channels/{name}/check", {
	path: { name: e },
	body: { register: t },
	timeoutMs: k
});
function K({ state: e, children: n }) {
	let r = {
		passed: p,
		failed: c,
		pending: d
	}[e];
	return t("div", {
		class: `channel-check is-${e}`,
		children: [t(r, {}), t("div", { children: [t("span", {
			class: "unseen",
			children: [I(e), " "]
		}), n] })]
	});
}
function q({ name: n, provider: r, onEdit: i }) {
	let { data: c, problem: l } = o(() => G(n), `${n} ${D.value}`), { busy: u, error: d, run: f } = a(j), [p, m] = [c.value, r && W[r]], h = u.value || !p && !l.value, g = (e) => ({
		"aria-disabled": h,
		onClick: () => h || f(async () => c.value = await G(n, e))
	});
	return t("div", {
		class: "channel-columns",
		children: [t("div", { children: [
			t("h2", { children: I("check") }),
			t("div", {
				class: "admin-rows",
				role: "status",
				children: [p?.findings.map(({ text: e, fix: n }) => t(K, {
					state: n ? "failed" : "passed",
					children: [t(R, { text: e }), n && t("p", {
						class: "soft",
						children: t(R, { text: n })
					})]
				}, e)), h && t(K, {
					state: "pending",
					children: I("checking")
				})]
			}),
			t(s, { text: d.value || (!p && l.value ? j(l.value.details) : "") }),
			t("div", {
				class: "row wrap",
				children: [t(e, {
					...g(!1),
					children: I("check.again")
				}), p?.usable === !1 && t(e, {
					onClick: i,
					children: I("check.edit")
				})]
			})
		] }), p?.webhook && t("div", { children: [
			t("h2", { children: I("webhook") }),
			m && t("div", {
				class: "admin-rows",
				children: [t(e, {
					...g(!0),
					children: I("register")
				}), t("p", {
					class: "soft",
					children: I(`register.${m}`)
				})]
			}),
			m !== "telegram" && t(J, { ...p.webhook })
		] })]
	});
}
function J({ url: e, verify_token: n, fields: r, instructions: i }) {
	let a = [
		[I("webhook.url"), e],
		[I("webhook.token"), n],
		[I("webhook.fields"), r.join(", ")]
	];
	return t(g, { children: [t("p", { children: t(R, { text: i }) }), a.map(([e, n]) => n && t("div", {
		class: "labelled",
		children: [t("span", {
			class: "soft",
			children: e
		}), t(L, {
			text: n,
			label: e
		})]
	}, e))] });
}
// src/admin/sections/channel/Templates.tsx
var Y = 30;
function X(e) {
	let i = o(() => G(e.stored.name), e.stored.name), a = f("");
	return t(V, {
		resource: i,
		children: ({ usable: i, findings: o, templates: s }) => {
			if (!i) return t(y, {
				kind: "error",
				children: t(R, { text: o[0]?.text ?? "" })
			});
			let c = s.filter(({ name: e, text: t }) => r(`${e} ${n(e)} ${t}`).includes(r(a.value)));
			return t(g, { children: [
				t("p", { children: I(s.length > 0 ? "templates.help" : "templates.none") }),
				s.length > Y && t("div", {
					class: "row wrap admin-search",
					children: [t(z, {
						label: I("templates.search"),
						onSearch: (e) => a.value = e
					}), t("span", {
						class: "soft",
						role: "status",
						children: I("templates.shown", {
							shown: Math.min(Y, c.length),
							count: s.length
						})
					})]
				}),
				c.slice(0, Y).map((n) => t(Z, {
					...e,
					template: n
				}, n.key))
			] });
		}
	});
}
function Z({ stored: e, values: r, template: i }) {
	let a = v(), { name: o, language: s, text: c, parameters: u, header: d } = i, f = (e) => Object.entries(w(e?.template)).find(([e, t]) => (x(t, "name") ?? e) === o && (x(t, "language") ?? "en") === s), [p, m] = [f(r), f(e.base)], h = (t, n) => {
		let i = E(r.template, t, n);
		a.put(e, E(r, "template", S(i) ? void 0 : i));
	}, g = () => {
		let e = m?.[0] ?? i.key;
		for (let t = 2; x(r.template, e); t += 1) e = `${i.key}-${t}`;
		h(e, m?.[1] ?? {
			name: o,
			language: s,
			text: c,
			...u.length > 0 && { parameters: u },
			...d && { header: d }
		});
	};
	return t("div", {
		class: "channel-template",
		children: [
			t(B, {
				checked: p !== void 0,
				onToggle: () => p ? h(p[0], void 0) : g(),
				children: [
					t("b", { children: n(o) }),
					" (",
					s.replace("_", "-"),
					")"
				]
			}),
			t("p", {
				class: "soft",
				dir: "auto",
				children: c.replace(/\{\{(\d+)\}\}/g, (e, t) => I("templates.value", { number: t }))
			}),
			p && d && t(l, {
				label: I("templates.header"),
				type: "url",
				value: String(x(p[1], "header_url") ?? ""),
				onInput: ({ currentTarget: e }) => h(p[0], E(p[1], "header_url", e.value || void 0))
			})
		]
	});
}
// src/admin/sections/channel/TestMessage.tsx
var Q = 1e3, $ = 600;
function ee(n) {
	let r = f(0);
	return t(g, { children: [t(te, { ...n }, r.value), t(e, {
		onClick: () => r.value += 1,
		children: I("test.again")
	})] });
}
function te({ name: e, isEmail: n }) {
	let r = _({}), a = f(0), s = o(async () => {
		let t = await h("POST /v1/admin/channels/{name}/test", {
			path: { name: e },
			body: r.current
		});
		return r.current = {
			phrase: t.phrase,
			since: t.since
		}, a.value += 1, t;
	}, e), c = a.value > $, l = !!s.data.value?.problem && !s.problem.value && !c;
	return i(() => l ? C(s, Q) : void 0, [l]), t(V, {
		resource: s,
		children: (e) => t(g, { children: [
			t("h2", { children: I(n ? "test.email" : "test.send") }),
			t("div", {
				class: "channel-phrase",
				children: t(L, {
					text: e.phrase,
					label: I("step.test")
				})
			}),
			t("p", {
				class: "soft",
				children: I("test.help")
			}),
			t(ne, {
				isEmail: n,
				...e,
				failed: e.failed || c
			})
		] })
	});
}
function ne({ session: e, sent: n, delivered: r, failed: i, problem: a, isEmail: o }) {
	let s = t("p", {
		class: "soft",
		children: [
			t(R, { text: a?.fix ?? "" }),
			" ",
			o && !e && I("test.emailHint")
		]
	});
	return t(g, { children: [t("div", {
		class: "admin-rows",
		role: "status",
		children: [
			e && t(K, {
				state: "passed",
				children: I("test.received")
			}),
			n && t(K, {
				state: "passed",
				children: I("test.sent")
			}),
			r && t(K, {
				state: "passed",
				children: I("test.delivered")
			}),
			a && !i && t(K, {
				state: "pending",
				children: I(n ? "test.delivering" : e ? "test.sending" : "test.waiting")
			}),
			a && i && t(K, {
				state: "failed",
				children: [t(R, { text: a.text }), s]
			}),
			!a && t(y, { children: [
				t("b", { children: I("test.passed") }),
				" ",
				!r && I("test.noReceipts")
			] })
		]
	}), a && !i && t("details", { children: [t("summary", { children: I("test.stuck") }), s] })] });
}
// src/admin/sections/channel/ChannelSetup.tsx
var re = [
	"account",
	"connect",
	"templates",
	"test"
];
function ie({ stored: n, values: r, status: a }) {
	let o = v().find(n) !== void 0, s = _(null), [c, l] = [F(r.kind), !n.base], d = re.filter((e) => e !== "templates" || c === "whatsapp"), f = !l && d.find((e) => e === m.value.step) || "account", p = d[d.indexOf(f) + 1];
	i(() => {
		l && u({ step: "connect" });
	}, [l, m.value.step]);
	let h = (e) => {
		u({ step: e }, { step: !0 }), s.current?.focus();
	};
	return t(g, { children: [t("ol", {
		class: "channel-steps",
		"aria-label": I("steps"),
		children: d.map((e, n) => t("li", { children: t("button", {
			type: "button",
			"aria-current": e === f && "step",
			disabled: l && n > 0,
			onClick: () => h(e),
			children: [t("span", {
				"aria-hidden": "true",
				children: n + 1
			}), I(`step.${e}`)]
		}) }, e))
	}), t("section", {
		class: "channel-step",
		"aria-label": I(`step.${f}`),
		tabIndex: -1,
		ref: s,
		children: [
			f === "account" && a,
			f === "account" && t(U, {
				stored: n,
				values: r,
				provider: c
			}),
			o && (f === "connect" || f === "test") && t(y, { children: I("unapplied") }),
			f === "connect" && t(q, {
				name: n.name,
				provider: c,
				onEdit: () => h("account")
			}),
			f === "templates" && t(X, {
				stored: n,
				values: r
			}),
			f === "test" && t(ee, {
				name: n.name,
				isEmail: c === "email"
			}),
			l ? t("p", {
				class: "soft",
				children: I("applyFirst")
			}) : p && t(e, {
				primary: !o,
				onClick: () => h(p),
				children: I("next", { step: I(`step.${p}`) })
			})
		]
	})] });
}
export { ie as default };
