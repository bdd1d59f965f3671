import { $ as e, Bn as t, Br as n, Er as r, H as i, Ir as a, Ln as o, Mn as s, Mt as c, Rn as l, St as u, Vr as d, at as f, br as p, dt as m, et as h, fn as g, ft as _, tr as v, xr as ee } from "./shared.js";
import { A as te, D as y, M as b, O as x, S, _ as C, a as ne, at as w, b as T, g as E, k as D, lt as O, nt as k, q as A, r as j, x as M } from "./words.js";
import { a as re, c as ie, t as N } from "./Link.js";
import { t as P } from "./Loaded.js";
import { n as F } from "./Consequences.js";
import { p as I, t as L } from "./Fields.js";
import { a as R, i as z, n as B } from "./NewEntry.js";
import { n as V, t as H } from "./progress.js";
import { t as U } from "./Invite.js";
import { a as W, i as G, n as K, r as q, s as J, t as ae } from "./Preview.js";
// src/admin/setup/i18n.ts
var Y = ee({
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
	"team.about": "Invite your colleagues now, or start alone and add them later. Customers see these names; select one to change it.",
	"team.import": "Import a spreadsheet",
	widget: "Widget",
	"widget.title": "Make the widget yours",
	"widget.about": "The preview shows what customers see on your website.",
	test: "Test chat",
	"test.title": "Answer your first chat",
	"test.about": "Play both sides. This is a real chat, and it appears in your reports.",
	"test.available": "Open the inbox in a second tab, and make yourself available.",
	"test.desk": "Open the inbox",
	"test.ask": "Come back, and ask a question in the widget on this page.",
	"test.hours": "Outside your opening hours, it waits until you open.",
	"test.answer": "In the inbox, accept the chat and reply.",
	"test.done": "Your first chat has reached an agent.",
	"test.frame": "Your widget",
	"test.website": "Add it to your website"
}, { de: () => p(() => import("./setup-de.js"), [], import.meta.url) }), X = (e, t) => ({
	...e,
	values: t,
	conflicts: []
});
async function oe(e) {
	let n = e.filter(({ base: e, values: t }) => !k(e, t)).map(ie);
	if (n.length === 0) return [];
	let r = { "If-Match": String(Math.min(...e.map(({ version: e }) => e))) }, i = {
		header: r,
		body: {
			edits: n,
			note: Y("note")
		},
		timeoutMs: E
	}, { errors: a } = await t("POST /v1/admin/config/changes", {
		...i,
		query: { dry_run: !0 }
	});
	if (a.length > 0) return a;
	let o = await t("POST /v1/admin/config/changes", {
		...i,
		header: {
			...r,
			"Idempotency-Key": v()
		}
	});
	return D(o.version), [];
}
function Z(t, n) {
	let i = r([]), { busy: a, error: o, run: s } = e(ne);
	return {
		submit: (e) => {
			e.preventDefault(), s(async () => {
				i.value = await te(oe(await t())), i.value.length === 0 && (V.value = n);
			});
		},
		errors: i.value,
		isBusy: a.value,
		problem: o.value
	};
}
// src/admin/setup/Company.tsx
var Q = "support";
async function se(e, t, n, r) {
	let [i, a, o, s, c, u] = await Promise.all([
		S({
			section: "agent",
			name: l.peek()?.agent ?? ""
		}),
		S({
			section: "queue",
			name: Q
		}),
		R(e, "service", Q),
		R(e, "hours", "office"),
		b({
			section: "reports",
			name: ""
		}),
		x("unit", { limit: 1 })
	]), d = String(a.base?.unit ?? A(i.base?.units)[0] ?? u.entries[0]?.name), f = {
		title: t,
		unit: d,
		queue: Q,
		...r && { hours: s.name }
	}, p = [X(a, a.base ?? {
		...await B(e, "queue", Q, Y("company.queue")),
		unit: d
	}), X(o, {
		...await B(e, "service", o.name, t),
		...f
	})];
	if (r && p.push(X(s, n)), y.peek() >= 3 && p.push(X(c, {
		zone: n.zone ?? "UTC",
		...c.base
	})), T("unit") === 1) {
		let e = await b({
			section: "unit",
			name: d
		});
		p.push(X(e, {
			...e.base,
			title: t
		}));
	}
	if (A(i.base?.roles).includes("agent")) {
		let e = [...new Set([...A(i.base?.queues), Q])];
		p.push(X(i, {
			capacity: 3,
			...i.base,
			queues: e
		}));
	}
	return p;
}
function ce() {
	let e = re(), t = r(""), n = r(!1), i = r(z()), { submit: a, errors: o, isBusy: s, problem: c } = Z(() => se(e, t.value.trim(), i.value, n.value), "team"), l = [...new Map(o.map((e) => [e.key, e])).values()], u = (e) => g(I.Provider, {
		value: {
			section: "hours",
			isNew: !0,
			errors: l,
			warnings: []
		},
		children: g(L, {
			schema: M("hours"),
			path: [],
			only: [e],
			value: i.value,
			base: void 0,
			onChange: (e) => i.value = e
		})
	});
	return g("form", {
		class: "admin-fields",
		onSubmit: a,
		children: [
			g("div", {
				class: "admin-field",
				children: [g("div", {
					class: "name",
					children: [g("label", {
						for: "company",
						children: Y("company.name")
					}), g("span", {
						class: "soft small-text",
						children: O("form.required")
					})]
				}), g("div", { children: g("div", {
					class: "control",
					children: g("input", {
						id: "company",
						class: "field",
						dir: "auto",
						required: !0,
						pattern: ".*\\S.*",
						autocomplete: "organization",
						onInput: ({ currentTarget: e }) => t.value = e.value
					})
				}) })]
			}),
			u("zone"),
			g("div", {
				class: "admin-field",
				role: "radiogroup",
				"aria-labelledby": "company-hours",
				children: [g("span", {
					class: "name",
					id: "company-hours",
					children: Y("company.hours")
				}), g("div", { children: [g("div", {
					class: "admin-checks",
					children: [!1, !0].map((e) => g("label", {
						class: "admin-check",
						children: [g("input", {
							type: "radio",
							name: "hours",
							checked: n.value === e,
							onChange: () => n.value = e
						}), Y(e ? "company.weekly" : "company.always")]
					}, e))
				}), g("p", {
					class: "admin-notes",
					children: Y("company.away")
				})] })]
			}),
			n.value && u("open"),
			g(F, {
				kind: "error",
				findings: l.filter(({ key: e }) => e !== "zone" && e !== "open"),
				entries: []
			}),
			g(f, { text: c }),
			g("div", {
				class: "row",
				children: g(_, {
					primary: !0,
					type: "submit",
					disabled: s,
					children: Y("save")
				})
			})
		]
	});
}
// src/admin/setup/Steps.tsx
var le = 8;
function $({ service: e }) {
	let { entries: t = [], total: n = 0 } = h(() => x("agent", { limit: le }), "", C.value).data.value ?? {};
	return g(d, { children: [
		g("ul", {
			class: "admin-rows",
			children: [t.map(({ name: e, values: t }) => {
				let n = j({
					section: "agent",
					name: e,
					values: t
				});
				return g("li", {
					class: "row",
					children: [
						g(m, { name: n }),
						g(N, {
							to: {
								section: "agent",
								name: e
							},
							children: n
						}),
						e !== n && g("span", {
							class: "soft cut",
							children: e
						})
					]
				}, e);
			}), n > t.length && g("li", {
				class: "soft",
				children: O("words.more", { count: n - t.length })
			})]
		}),
		g("div", {
			class: "row wrap",
			children: [g(U, { values: {
				units: [String(e.base?.unit)],
				queues: [String(e.base?.queue)]
			} }), g(N, {
				class: "button",
				to: { page: "import" },
				children: Y("team.import")
			})]
		}),
		g("div", {
			class: "row",
			children: g(_, {
				primary: !0,
				onClick: () => V.value = "widget",
				children: Y("continue")
			})
		})
	] });
}
function ue({ service: e }) {
	let t = r(e.base?.appearance), n = w(e.base, "appearance", t.value), { submit: i, errors: a, isBusy: o, problem: s } = Z(async () => [X(e, n)], "test");
	return g("div", {
		class: "service-columns",
		children: [g("form", {
			onSubmit: i,
			children: [
				g(I.Provider, {
					value: {
						section: "service",
						isNew: !0,
						errors: a,
						warnings: [],
						controls: J
					},
					children: g(L, {
						schema: M("service"),
						path: [],
						only: ["appearance"],
						value: n,
						base: e.base,
						onChange: (e) => t.value = e.appearance
					})
				}),
				g(F, {
					kind: "error",
					findings: a.filter(({ key: e }) => !e?.startsWith("appearance.")),
					entries: [e]
				}),
				g(f, { text: s }),
				g("div", {
					class: "row",
					children: g(_, {
						primary: !0,
						type: "submit",
						disabled: o,
						children: Y("save")
					})
				})
			]
		}), g(K, {
			name: e.name,
			values: n
		})]
	});
}
function de({ service: { name: e, base: t }, isDone: n }) {
	let r = W(e);
	return g("div", {
		class: "service-columns",
		children: [g("div", { children: [
			g("ol", {
				class: "setup-instructions",
				children: [
					g("li", { children: [g("p", { children: Y("test.available") }), g("a", {
						class: "button",
						href: i("admin", "inbox").href,
						target: "holdfast-desk",
						children: [g(c, {}), Y("test.desk")]
					})] }),
					g("li", { children: [
						Y("test.ask"),
						" ",
						t?.hours && g(N, {
							to: {
								section: "service",
								name: e,
								field: "hours"
							},
							children: Y("test.hours")
						})
					] }),
					g("li", { children: Y("test.answer") })
				]
			}),
			g("p", {
				class: "row",
				role: "status",
				children: [n && g(u, {}), n && g("b", { children: Y("test.done") })]
			}),
			g("h3", { children: Y("test.website") }),
			g(q, { service: e }),
			g("div", {
				class: "row",
				children: g(_, {
					primary: n,
					onClick: () => V.value = null,
					children: Y("finish")
				})
			})
		] }), r ? g("div", {
			class: "service-preview",
			children: [g("b", {
				class: "row",
				children: Y("test.frame")
			}), g(G, {
				title: Y("test.frame"),
				address: r,
				message: {
					holdfast: "shown",
					on: !0
				}
			})]
		}) : g(ae, {})]
	});
}
// src/admin/setup/Checklist.tsx
async function et() {
	let { version: e, entries: t } = await x("service"), n = t.find(({ name: e }) => e === "support") ?? t[0];
	return { service: n && {
		section: "service",
		name: n.name,
		version: e,
		base: n.values
	} };
}
function tt(e) {
	let t = h(async () => {
		if (!e || !o.peek()) return !1;
		let { records: t } = await s("GET /v1/records", { query: {
			service: e,
			limit: 20
		} });
		return t.some(({ agents: e }) => e.length > 0);
	}, e);
	return n(() => {
		let e = () => void (t.data.peek() || t.load()), n = ({ data: t }) => ["unread", "talking"].includes(t?.holdfast) && e(), r = new AbortController();
		return document.addEventListener("visibilitychange", e, r), addEventListener("message", n, r), () => r.abort();
	}, [t]), t.data.value ?? !1;
}
function nt() {
	return g(P, {
		resource: h(et, "", C.value),
		children: ({ service: e }) => g(rt, { service: e })
	});
}
function rt({ service: e }) {
	let t = e && V.value || "company", r = tt(e?.name ?? ""), i = (e) => H.indexOf(t) > e, o = {
		company: !!e,
		team: T("agent") > 1 || i(1),
		widget: !!e?.base?.appearance || i(2),
		test: r
	}, s = a(null);
	return n(() => {
		document.activeElement === document.body && s.current?.focus();
	}, [t]), g(d, { children: [
		g("ol", {
			class: "setup-steps",
			children: H.map((n, r) => g("li", { children: g("button", {
				type: "button",
				"aria-current": n === t ? "step" : void 0,
				disabled: !e,
				onClick: () => V.value = n,
				children: [
					g("span", {
						class: `face ${o[n] ? "ours" : ""}`,
						"aria-hidden": "true",
						children: o[n] ? g(u, {}) : r + 1
					}),
					Y(n),
					" ",
					o[n] && g("span", {
						class: "unseen",
						children: Y("done")
					})
				]
			}) }, n))
		}),
		g("div", {
			class: "setup-heading",
			children: [g("h2", {
				ref: s,
				tabIndex: -1,
				children: Y(`${t}.title`)
			}), g("p", {
				class: "soft",
				children: Y(`${t}.about`)
			})]
		}),
		!e && g(ce, {}),
		e && t === "company" && g(N, {
			to: {
				section: "service",
				name: e.name
			},
			children: Y("company.change", { name: j(e) })
		}),
		e && t === "team" && g($, { service: e }),
		e && t === "widget" && g(ue, { service: e }),
		e && t === "test" && g(de, {
			service: e,
			isDone: r
		})
	] });
}
export { nt as default };
