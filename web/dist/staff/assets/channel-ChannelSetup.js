import { $ as e, Br as t, Er as n, Ir as r, Mn as i, Rr as a, S as o, St as s, Tt as c, Vr as l, at as u, b as d, et as f, fn as p, ft as m, ln as h, pt as g, rr as _, y as v } from "./shared.js";
import { a as y } from "./Link.js";
import { t as b } from "./Notice.js";
import { n as x, t as S } from "./EntryForm.js";
import { I as C, J as w, U as T, X as E, Z as D, _ as O, a as k, at as A, b as j, g as M, nt as N, r as ee, st as te, t as ne, x as re } from "./words.js";
import { t as P } from "./Fold.js";
import { n as F, r as I } from "./providers.js";
import { n as L } from "./Copy.js";
import { t as R } from "./Advice.js";
import { c as z, s as B } from "./Fields.js";
import { t as V } from "./Loaded.js";
// src/admin/sections/channel/Mailbox.tsx
var H = [
	"gmail",
	"microsoft",
	"other"
], U = [
	"oauth_token_url",
	"oauth_client_id",
	"oauth_client_secret",
	"oauth_scope"
], W = [
	"smtp",
	"from",
	"username",
	"password",
	"connections",
	...U
], G = /^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/, K = {
	gmail: {
		values: {
			imap: "imaps://imap.gmail.com",
			smtp: "smtp://smtp.gmail.com:587?tls=required",
			authentication_server: "mx.google.com"
		},
		asks: ["from", "password"]
	},
	microsoft: {
		values: {
			imap: "imaps://outlook.office365.com",
			smtp: "smtp://smtp.office365.com:587?tls=required",
			microsoft_authentication: !0,
			connections: 1
		},
		asks: [
			"from",
			"oauth_client_id",
			"oauth_client_secret"
		]
	},
	other: {
		values: {},
		asks: [
			"imap",
			"smtp",
			"from",
			"username",
			"password",
			"authentication_server"
		]
	}
};
function q({ label: e, help: t, children: n }) {
	let r = a(), i = {
		id: r,
		"aria-describedby": `${r}-notes`
	};
	return p("div", {
		class: "admin-field",
		children: [p("div", {
			class: "name",
			children: p("label", {
				for: r,
				children: e
			})
		}), p("div", { children: [p("div", {
			class: "control",
			children: n(i)
		}), p("div", {
			id: `${r}-notes`,
			class: "admin-notes",
			children: p("p", {
				class: "soft",
				children: t
			})
		})] })]
	});
}
function J({ stored: e, values: t, keys: n }) {
	let r = y(), i = (e) => Object.keys(e).every((n) => ["smtp", "connections"].includes(n) || e[n] === t[n]), a = H.find((e) => i(K[e].values)) ?? "other", o = (n = "other") => {
		let i = [
			...Object.keys(K[a].values),
			...U,
			"oauth_refresh_token",
			"password",
			"authentication_server",
			"microsoft_authentication"
		];
		r.put(e, {
			...i.reduce((e, t) => A(e, t, void 0), t),
			...K[n].values
		});
	}, s = (n) => r.put(e, A(t, "oauth_token_url", n ? `https://login.microsoftonline.com/${n}/oauth2/v2.0/token` : void 0)), { asks: c } = K[a], u = e.base ? [] : [...K.other.asks, "microsoft_authentication"], d = (n) => x(r, e).errors.some((e) => e.key === n) || n in t && !(n in K[a].values), f = n.filter((e) => !c.includes(e) && (!u.includes(e) || d(e)));
	return p(l, { children: [
		p("div", {
			class: "admin-fields",
			children: [p(q, {
				label: I("mailbox.provider"),
				help: I(`mailbox.${a}.help`),
				children: (e) => p("select", {
					...e,
					class: "field",
					value: a,
					onChange: ({ currentTarget: e }) => o(H[e.selectedIndex]),
					children: H.map((e) => p("option", {
						value: e,
						children: I(`mailbox.${e}`)
					}, e))
				})
			}), a === "microsoft" && p(q, {
				label: I("mailbox.tenant"),
				help: I("mailbox.tenant.help"),
				children: (e) => p("input", {
					...e,
					class: "field",
					autocomplete: "off",
					value: G.exec(String(t.oauth_token_url))?.[1] ?? "",
					onInput: ({ currentTarget: e }) => s(e.value.replace(/[^\w.-]/g, ""))
				})
			})]
		}),
		p(S, {
			stored: e,
			only: c
		}),
		!e.base && j("mail") === 0 && p(Y, {
			version: e.version,
			values: t
		}),
		p(S, {
			stored: e,
			only: f
		})
	] });
}
function Y({ version: e, values: r }) {
	let i = y(), a = {
		section: "mail",
		name: "",
		version: e
	}, o = r.oauth_refresh_token ? void 0 : W.reduce((e, t) => A(e, t, r[t]), {}), s = n(o !== void 0 && N(i.find(a)?.values, o));
	t(() => {
		s.value && i.put(a, o);
	}, [JSON.stringify(o)]);
	let c = (e) => {
		s.value = e, i.put(a, e ? o : void 0);
	};
	return o ? p("div", {
		class: "admin-fields",
		children: p(q, {
			label: I("mailbox.share"),
			help: I("mailbox.share.help"),
			children: (e) => p("input", {
				...e,
				type: "checkbox",
				class: "toggle",
				checked: s.value,
				onChange: ({ currentTarget: e }) => c(e.checked)
			})
		})
	}) : null;
}
// src/admin/sections/channel/Account.tsx
var ie = [
	"api_url",
	"media_hosts",
	"paid",
	"upstream",
	"share",
	"template"
];
function ae({ stored: e, values: t, provider: n }) {
	let r = y().find({
		section: "messaging",
		name: ""
	}), i = y().find({
		section: "service",
		name: String(t.service)
	}), a = (e) => e !== "kind" && (n !== "email" || e in t || !ie.includes(e)), o = T(re("channel"), t).map(({ name: e }) => e);
	return p(l, { children: [
		n && p(P, {
			title: `${ne(n)}: ${I("guide")}`,
			reveal: !e.base,
			children: p("ol", {
				class: "channel-guide",
				children: I(`${n}.guide`).split("\n").map((e) => p("li", { children: e }, e))
			})
		}),
		r && !r.base && p(S, {
			stored: r,
			only: ["public_url"]
		}),
		n === "email" && !C.value ? p(J, {
			stored: e,
			values: t,
			keys: o.filter(a)
		}) : p(S, {
			stored: e,
			only: C.value ? void 0 : o.filter(a)
		}),
		i && !i.base && p(l, { children: [
			p("h2", { children: I("service.new", { name: ee(i) }) }),
			p("p", {
				class: "soft",
				children: I("service.about")
			}),
			p(S, {
				stored: i,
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
var oe = {
	whatsapp: "meta",
	messenger: "meta",
	instagram: "meta",
	telegram: "telegram"
}, X = (e, t = !1) => i("POST /v1/admin/channels/{name}/check", {
	path: { name: e },
	body: { register: t },
	timeoutMs: M
});
function Z({ state: e, children: t }) {
	let n = {
		passed: s,
		failed: h,
		pending: c
	}[e];
	return p("div", {
		class: `channel-check is-${e}`,
		children: [p(n, {}), p("div", { children: [p("span", {
			class: "unseen",
			children: [I(e), " "]
		}), t] })]
	});
}
function se({ name: t, provider: n, onEdit: r }) {
	let { data: i, problem: a } = f(() => X(t), `${t} ${O.value}`), { busy: o, error: s, run: c } = e(k), [l, d] = [i.value, n && oe[n]], h = o.value || !l && !a.value, g = (e) => ({
		"aria-disabled": h,
		onClick: () => h || c(async () => i.value = await X(t, e))
	});
	return p("div", {
		class: "channel-columns",
		children: [p("div", { children: [
			p("h2", { children: I("check") }),
			p("div", {
				class: "admin-rows",
				role: "status",
				children: [l?.findings.map(({ text: e, fix: t }) => p(Z, {
					state: t ? "failed" : "passed",
					children: [p(R, { text: e }), t && p("p", {
						class: "soft",
						children: p(R, { text: t })
					})]
				}, e)), h && p(Z, {
					state: "pending",
					children: I("checking")
				})]
			}),
			p(u, { text: s.value || (!l && a.value ? k(a.value.details) : "") }),
			p("div", {
				class: "row wrap",
				children: [p(m, {
					...g(!1),
					children: I("check.again")
				}), l?.usable === !1 && p(m, {
					onClick: r,
					children: I("check.edit")
				})]
			})
		] }), l?.webhook && p("div", { children: [
			p("h2", { children: I("webhook") }),
			d && p("div", {
				class: "admin-rows",
				children: [p(m, {
					...g(!0),
					children: I("register")
				}), p("p", {
					class: "soft",
					children: I(`register.${d}`)
				})]
			}),
			d !== "telegram" && p(Q, { ...l.webhook })
		] })]
	});
}
function Q({ url: e, verify_token: t, fields: n, instructions: r }) {
	let i = [
		[I("webhook.url"), e],
		[I("webhook.token"), t],
		[I("webhook.fields"), n.join(", ")]
	];
	return p(l, { children: [p("p", { children: p(R, { text: r }) }), i.map(([e, t]) => t && p("div", {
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
var $ = 30;
function ce(e) {
	let t = f(() => X(e.stored.name), e.stored.name), r = n("");
	return p(V, {
		resource: t,
		children: ({ usable: t, findings: n, templates: i }) => {
			if (!t) return p(b, {
				kind: "error",
				children: p(R, { text: n[0]?.text ?? "" })
			});
			let a = i.filter(({ name: e, text: t }) => o(`${e} ${_(e)} ${t}`).includes(o(r.value)));
			return p(l, { children: [
				p("p", { children: I(i.length > 0 ? "templates.help" : "templates.none") }),
				i.length > $ && p("div", {
					class: "row wrap admin-search",
					children: [p(B, {
						label: I("templates.search"),
						onSearch: (e) => r.value = e
					}), p("span", {
						class: "soft",
						role: "status",
						children: I("templates.shown", {
							shown: Math.min($, a.length),
							count: i.length
						})
					})]
				}),
				a.slice(0, $).map((t) => p(le, {
					...e,
					template: t
				}, t.key))
			] });
		}
	});
}
function le({ stored: e, values: t, template: n }) {
	let r = y(), { name: i, language: a, text: o, parameters: s, header: c } = n, l = (e) => Object.entries(w(e?.template)).find(([e, t]) => (E(t, "name") ?? e) === i && (E(t, "language") ?? "en") === a), [u, d] = [l(t), l(e.base)], f = (n, i) => {
		let a = A(t.template, n, i);
		r.put(e, A(t, "template", D(a) ? void 0 : a));
	}, m = () => {
		let e = d?.[0] ?? n.key;
		for (let r = 2; E(t.template, e); r += 1) e = `${n.key}-${r}`;
		f(e, d?.[1] ?? {
			name: i,
			language: a,
			text: o,
			...s.length > 0 && { parameters: s },
			...c && { header: c }
		});
	};
	return p("div", {
		class: "channel-template",
		children: [
			p(z, {
				checked: u !== void 0,
				onToggle: () => u ? f(u[0], void 0) : m(),
				children: [
					p("b", { children: _(i) }),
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
			u && c && p(g, {
				label: I("templates.header"),
				type: "url",
				value: String(E(u[1], "header_url") ?? ""),
				onInput: ({ currentTarget: e }) => f(u[0], A(u[1], "header_url", e.value || void 0))
			})
		]
	});
}
// src/admin/sections/channel/TestMessage.tsx
var ue = 1e3, de = 600;
function et(e) {
	let t = n(0);
	return p(l, { children: [p(tt, { ...e }, t.value), p(m, {
		onClick: () => t.value += 1,
		children: I("test.again")
	})] });
}
function tt({ name: e, isEmail: a }) {
	let o = r({}), s = n(0), c = f(async () => {
		let t = await i("POST /v1/admin/channels/{name}/test", {
			path: { name: e },
			body: o.current
		});
		return o.current = {
			phrase: t.phrase,
			since: t.since
		}, s.value += 1, t;
	}, e), u = s.value > de, d = !!c.data.value?.problem && !c.problem.value && !u;
	return t(() => d ? te(c, ue) : void 0, [d]), p(V, {
		resource: c,
		children: (e) => p(l, { children: [
			p("h2", { children: I(a ? "test.email" : "test.send") }),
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
			p(nt, {
				isEmail: a,
				...e,
				failed: e.failed || u
			})
		] })
	});
}
function nt({ session: e, sent: t, delivered: n, failed: r, problem: i, isEmail: a }) {
	let o = p("p", {
		class: "soft",
		children: [
			p(R, { text: i?.fix ?? "" }),
			" ",
			a && !e && I("test.emailHint")
		]
	});
	return p(l, { children: [p("div", {
		class: "admin-rows",
		role: "status",
		children: [
			e && p(Z, {
				state: "passed",
				children: I("test.received")
			}),
			t && p(Z, {
				state: "passed",
				children: I("test.sent")
			}),
			n && p(Z, {
				state: "passed",
				children: I("test.delivered")
			}),
			i && !r && p(Z, {
				state: "pending",
				children: I(t ? "test.delivering" : e ? "test.sending" : "test.waiting")
			}),
			i && r && p(Z, {
				state: "failed",
				children: [p(R, { text: i.text }), o]
			}),
			!i && p(b, { children: [
				p("b", { children: I("test.passed") }),
				" ",
				!n && I("test.noReceipts")
			] })
		]
	}), i && !r && p("details", { children: [p("summary", { children: I("test.stuck") }), o] })] });
}
// src/admin/sections/channel/ChannelSetup.tsx
var rt = [
	"account",
	"connect",
	"templates",
	"test"
];
function it({ stored: e, values: n, status: i }) {
	let a = y().find(e) !== void 0, o = r(null), [s, c] = [F(n.kind), !e.base], u = rt.filter((e) => e !== "templates" || s === "whatsapp"), f = !c && u.find((e) => e === d.value.step) || "account", h = u[u.indexOf(f) + 1];
	t(() => {
		c && v({ step: "connect" });
	}, [c, d.value.step]);
	let g = (e) => {
		v({ step: e }, { step: !0 }), o.current?.focus();
	};
	return p(l, { children: [p("ol", {
		class: "channel-steps",
		"aria-label": I("steps"),
		children: u.map((e, t) => p("li", { children: p("button", {
			type: "button",
			"aria-current": e === f && "step",
			disabled: c && t > 0,
			onClick: () => g(e),
			children: [p("span", {
				"aria-hidden": "true",
				children: t + 1
			}), I(`step.${e}`)]
		}) }, e))
	}), p("section", {
		class: "channel-step",
		"aria-label": I(`step.${f}`),
		tabIndex: -1,
		ref: o,
		children: [
			f === "account" && i,
			f === "account" && p(ae, {
				stored: e,
				values: n,
				provider: s
			}),
			a && (f === "connect" || f === "test") && p(b, { children: I("unapplied") }),
			f === "connect" && p(se, {
				name: e.name,
				provider: s,
				onEdit: () => g("account")
			}),
			f === "templates" && p(ce, {
				stored: e,
				values: n
			}),
			f === "test" && p(et, {
				name: e.name,
				isEmail: s === "email"
			}),
			c ? p("p", {
				class: "soft",
				children: I("applyFirst")
			}) : h && p(m, {
				primary: !a,
				onClick: () => g(h),
				children: I("next", { step: I(`step.${h}`) })
			})
		]
	})] });
}
export { it as default };
