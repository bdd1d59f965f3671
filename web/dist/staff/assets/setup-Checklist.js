import { I as e, In as t, N as n, P as r, Sn as i, Sr as a, X as o, Z as s, Zt as c, _r as l, _t as u, gn as d, nr as f, rr as p, sr as m, st as h, wn as g, xn as ee, xr as _, y as v } from "./shared.js";
import { B as y, U as te, a as b, d as x, f as S, g as C, i as w, j as T, m as E, n as D, o as O, p as k, q as A, t as j } from "./center.js";
import { a as ne, r as M } from "./words.js";
import { a as re, c as ie, t as N } from "./Link.js";
import { t as P } from "./Loaded.js";
import { n as F } from "./Consequences.js";
import { f as I, t as L } from "./Fields.js";
import { a as R, i as z, n as B } from "./NewEntry.js";
import { n as V, t as H } from "./progress.js";
import { t as U } from "./Invite.js";
import { a as W, i as G, n as K, r as q, s as J, t as ae } from "./Preview.js";
// src/admin/setup/i18n.ts
var Y = p({
	note: "Set-up checklist",
	save: "Save and continue",
	continue: "Continue",
	finish: "Finish",
	done: "(done)",
	company: "Company and hours",
	"company.title": "Welcome to Holdfast",
	"company.about": "Four short steps lead to your first chat. You can change everything later.",
	"company.name": "Company name",
	"company.hours": "Chat is open",
	"company.always": "At any time",
	"company.weekly": "During set hours",
	"company.away": "When you are closed or nobody is available, customers can leave a message.",
	"company.queue": "Support",
	"company.change": "Change the name or the hours of {name}",
	team: "Team",
	"team.title": "Who answers chats?",
	"team.about": "Invite your colleagues now, or start alone and add them later.",
	"team.import": "Import a spreadsheet",
	widget: "Widget",
	"widget.title": "Make the widget yours",
	"widget.about": "The preview shows what customers see on your website.",
	test: "Test chat",
	"test.title": "Answer your first chat",
	"test.about": "Play both sides. This is a real chat, and it appears in your reports.",
	"test.available": "Open the desk in a second tab, and make yourself available.",
	"test.desk": "Open the desk",
	"test.ask": "Come back, and ask a question in the widget on this page.",
	"test.hours": "Outside your opening hours, it waits until you open.",
	"test.answer": "On the desk, accept the chat and reply.",
	"test.done": "Your first chat has reached an agent.",
	"test.frame": "Your widget",
	"test.website": "Add it to your website"
}, { de: () => f(() => import("./setup-de.js"), [], import.meta.url) }), X = (e, t) => ({
	...e,
	values: t,
	conflicts: []
});
async function oe(e) {
	let n = e.filter(({ base: e, values: t }) => !y(e, t)).map(ie);
	if (n.length === 0) return [];
	let r = { "If-Match": String(Math.min(...e.map(({ version: e }) => e))) }, i = {
		header: r,
		body: {
			edits: n,
			note: Y("note")
		},
		timeoutMs: j
	}, { errors: a } = await g("POST /v1/admin/config/changes", {
		...i,
		query: { dry_run: !0 }
	});
	if (a.length > 0) return a;
	let o = await g("POST /v1/admin/config/changes", {
		...i,
		header: {
			...r,
			"Idempotency-Key": t()
		}
	});
	return k(o.version), [];
}
function Z(e, t) {
	let r = m([]), { busy: i, error: a, run: o } = n(ne);
	return {
		submit: (n) => {
			n.preventDefault(), o(async () => {
				r.value = await E(oe(await e())), r.value.length === 0 && (V.value = t);
			});
		},
		errors: r.value,
		isBusy: i.value,
		problem: a.value
	};
}
// src/admin/setup/Company.tsx
var Q = "support";
async function se(e, t, n, r) {
	let [a, o, s, c, l, u] = await Promise.all([
		O({
			section: "agent",
			name: i.peek()?.agent ?? ""
		}),
		O({
			section: "queue",
			name: Q
		}),
		R(e, "service", Q),
		R(e, "hours", "office"),
		C({
			section: "reports",
			name: ""
		}),
		S("unit", { limit: 1 })
	]), d = String(o.base?.unit ?? T(a.base?.units)[0] ?? u.entries[0]?.name), f = {
		title: t,
		unit: d,
		queue: Q,
		...r && { hours: c.name }
	}, p = [X(o, o.base ?? {
		unit: d,
		title: Y("company.queue")
	}), X(s, {
		...await B(e, "service", s.name, t),
		...f
	})];
	if (r && p.push(X(c, n)), x.peek() >= 3 && p.push(X(l, {
		zone: n.zone ?? "UTC",
		...l.base
	})), w("unit") === 1) {
		let e = await C({
			section: "unit",
			name: d
		});
		p.push(X(e, {
			...e.base,
			title: t
		}));
	}
	if (T(a.base?.roles).includes("agent")) {
		let e = [...new Set([...T(a.base?.queues), Q])];
		p.push(X(a, {
			capacity: 3,
			...a.base,
			queues: e
		}));
	}
	return p;
}
function ce() {
	let t = re(), n = m(""), r = m(!1), i = m(z()), { submit: a, errors: o, isBusy: l, problem: u } = Z(() => se(t, n.value.trim(), i.value, r.value), "team"), d = [...new Map(o.map((e) => [e.key, e])).values()], f = (e) => c(I.Provider, {
		value: {
			section: "hours",
			isNew: !0,
			errors: d,
			warnings: []
		},
		children: c(L, {
			schema: b("hours"),
			path: [],
			only: [e],
			value: i.value,
			base: void 0,
			onChange: (e) => i.value = e
		})
	});
	return c("form", {
		class: "admin-fields",
		onSubmit: a,
		children: [
			c("div", {
				class: "admin-field",
				children: [c("div", {
					class: "name",
					children: [c("label", {
						for: "company",
						children: Y("company.name")
					}), c("span", {
						class: "soft small-text",
						children: A("form.required")
					})]
				}), c("div", { children: c("div", {
					class: "control",
					children: c("input", {
						id: "company",
						class: "field",
						dir: "auto",
						required: !0,
						pattern: ".*\\S.*",
						autocomplete: "organization",
						onInput: ({ currentTarget: e }) => n.value = e.value
					})
				}) })]
			}),
			f("zone"),
			c("div", {
				class: "admin-field",
				role: "radiogroup",
				"aria-labelledby": "company-hours",
				children: [c("span", {
					class: "name",
					id: "company-hours",
					children: Y("company.hours")
				}), c("div", { children: [c("div", {
					class: "admin-checks",
					children: [!1, !0].map((e) => c("label", {
						class: "admin-check",
						children: [c("input", {
							type: "radio",
							name: "hours",
							checked: r.value === e,
							onChange: () => r.value = e
						}), Y(e ? "company.weekly" : "company.always")]
					}, e))
				}), c("p", {
					class: "admin-notes",
					children: Y("company.away")
				})] })]
			}),
			r.value && f("open"),
			c(F, {
				kind: "error",
				findings: d.filter(({ key: e }) => e !== "zone" && e !== "open"),
				entries: []
			}),
			c(e, { text: u }),
			c("div", {
				class: "row",
				children: c(s, {
					primary: !0,
					type: "submit",
					disabled: l,
					children: Y("save")
				})
			})
		]
	});
}
// src/admin/setup/Steps.tsx
var le = 8;
function $({ service: e }) {
	let { entries: t = [], total: n = 0 } = r(() => S("agent", { limit: le }), "", D.value).data.value ?? {};
	return c(a, { children: [
		c("ul", {
			class: "admin-rows",
			children: [t.map(({ name: e, values: t }) => {
				let n = M({
					section: "agent",
					name: e,
					values: t
				});
				return c("li", {
					class: "row",
					children: [
						c(o, { name: n }),
						c(N, {
							to: {
								section: "agent",
								name: e
							},
							children: n
						}),
						e !== n && c("span", {
							class: "soft cut",
							children: e
						})
					]
				}, e);
			}), n > t.length && c("li", {
				class: "soft",
				children: A("words.more", { count: n - t.length })
			})]
		}),
		c("div", {
			class: "row wrap",
			children: [c(U, { values: {
				units: [String(e.base?.unit)],
				queues: [String(e.base?.queue)]
			} }), c(N, {
				class: "button",
				to: { page: "import" },
				children: Y("team.import")
			})]
		}),
		c("div", {
			class: "row",
			children: c(s, {
				primary: !0,
				onClick: () => V.value = "widget",
				children: Y("continue")
			})
		})
	] });
}
function ue({ service: t }) {
	let n = m(t.base?.appearance), r = te(t.base, "appearance", n.value), { submit: i, errors: a, isBusy: o, problem: l } = Z(async () => [X(t, r)], "test");
	return c("div", {
		class: "service-columns",
		children: [c("form", {
			onSubmit: i,
			children: [
				c(I.Provider, {
					value: {
						section: "service",
						isNew: !0,
						errors: a,
						warnings: [],
						controls: J
					},
					children: c(L, {
						schema: b("service"),
						path: [],
						only: ["appearance"],
						value: r,
						base: t.base,
						onChange: (e) => n.value = e.appearance
					})
				}),
				c(F, {
					kind: "error",
					findings: a.filter(({ key: e }) => !e?.startsWith("appearance.")),
					entries: [t]
				}),
				c(e, { text: l }),
				c("div", {
					class: "row",
					children: c(s, {
						primary: !0,
						type: "submit",
						disabled: o,
						children: Y("save")
					})
				})
			]
		}), c(K, {
			name: t.name,
			values: r
		})]
	});
}
function de({ service: { name: e, base: t }, isDone: n }) {
	let r = W(e);
	return c("div", {
		class: "service-columns",
		children: [c("div", { children: [
			c("ol", {
				class: "setup-instructions",
				children: [
					c("li", { children: [c("p", { children: Y("test.available") }), c("a", {
						class: "button",
						href: v("admin", "").href,
						target: "holdfast-desk",
						children: [c(u, {}), Y("test.desk")]
					})] }),
					c("li", { children: [
						Y("test.ask"),
						" ",
						t?.hours && c(N, {
							to: {
								section: "service",
								name: e,
								field: "hours"
							},
							children: Y("test.hours")
						})
					] }),
					c("li", { children: Y("test.answer") })
				]
			}),
			c("p", {
				class: "row",
				role: "status",
				children: [n && c(h, {}), n && c("b", { children: Y("test.done") })]
			}),
			c("h3", { children: Y("test.website") }),
			c(q, { service: e }),
			c("div", {
				class: "row",
				children: c(s, {
					primary: n,
					onClick: () => V.value = null,
					children: Y("finish")
				})
			})
		] }), r ? c("div", {
			class: "service-preview",
			children: [c("b", {
				class: "row",
				children: Y("test.frame")
			}), c(G, {
				title: Y("test.frame"),
				address: r,
				message: {
					holdfast: "shown",
					on: !0
				}
			})]
		}) : c(ae, {})]
	});
}
// src/admin/setup/Checklist.tsx
async function et() {
	let { version: e, entries: t } = await S("service"), n = t.find(({ name: e }) => e === "support") ?? t[0];
	return { service: n && {
		section: "service",
		name: n.name,
		version: e,
		base: n.values
	} };
}
function tt(e) {
	let t = r(async () => {
		if (!e || !ee.peek()) return !1;
		let { records: t } = await d("GET /v1/records", { query: {
			service: e,
			limit: 20
		} });
		return t.some(({ agents: e }) => e.length > 0);
	}, e);
	return _(() => {
		let e = () => void (t.data.peek() || t.load()), n = ({ data: t }) => ["unread", "talking"].includes(t?.holdfast) && e(), r = new AbortController();
		return document.addEventListener("visibilitychange", e, r), addEventListener("message", n, r), () => r.abort();
	}, [t]), t.data.value ?? !1;
}
function nt() {
	return c(P, {
		resource: r(et, "", D.value),
		children: ({ service: e }) => c(rt, { service: e })
	});
}
function rt({ service: e }) {
	let t = e && V.value || "company", n = tt(e?.name ?? ""), r = (e) => H.indexOf(t) > e, i = {
		company: !!e,
		team: w("agent") > 1 || r(1),
		widget: !!e?.base?.appearance || r(2),
		test: n
	}, o = l(null);
	return _(() => {
		document.activeElement === document.body && o.current?.focus();
	}, [t]), c(a, { children: [
		c("ol", {
			class: "setup-steps",
			children: H.map((n, r) => c("li", { children: c("button", {
				type: "button",
				"aria-current": n === t ? "step" : void 0,
				disabled: !e,
				onClick: () => V.value = n,
				children: [
					c("span", {
						class: `face ${i[n] ? "ours" : ""}`,
						"aria-hidden": "true",
						children: i[n] ? c(h, {}) : r + 1
					}),
					Y(n),
					" ",
					i[n] && c("span", {
						class: "unseen",
						children: Y("done")
					})
				]
			}) }, n))
		}),
		c("div", {
			class: "setup-heading",
			children: [c("h2", {
				ref: o,
				tabIndex: -1,
				children: Y(`${t}.title`)
			}), c("p", {
				class: "soft",
				children: Y(`${t}.about`)
			})]
		}),
		!e && c(ce, {}),
		e && t === "company" && c(N, {
			to: {
				section: "service",
				name: e.name
			},
			children: Y("company.change", { name: M(e) })
		}),
		e && t === "team" && c($, { service: e }),
		e && t === "widget" && c(ue, { service: e }),
		e && t === "test" && c(de, {
			service: e,
			isDone: n
		})
	] });
}
export { nt as default };
