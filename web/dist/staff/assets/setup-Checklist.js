import { $ as e, $t as t, Cn as n, Cr as r, En as i, F as a, I as o, Q as s, R as c, Rn as l, ar as u, b as d, ir as f, lr as p, lt as m, vn as h, wn as g, wr as _, yr as ee, yt as v } from "./shared.js";
import { J as y, M as b, V as x, W as S, _ as C, a as w, f as T, h as E, m as D, n as O, o as k, p as A, s as j, t as te } from "./center.js";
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
var Y = u({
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
	let t = e.filter(({ base: e, values: t }) => !x(e, t)).map(ie);
	if (t.length === 0) return [];
	let n = { "If-Match": String(Math.min(...e.map(({ version: e }) => e))) }, r = {
		header: n,
		body: {
			edits: t,
			note: Y("note")
		},
		timeoutMs: te
	}, { errors: a } = await i("POST /v1/admin/config/changes", {
		...r,
		query: { dry_run: !0 }
	});
	if (a.length > 0) return a;
	let o = await i("POST /v1/admin/config/changes", {
		...r,
		header: {
			...n,
			"Idempotency-Key": l()
		}
	});
	return D(o.version), [];
}
function Z(e, t) {
	let n = p([]), { busy: r, error: i, run: o } = a(ne);
	return {
		submit: (r) => {
			r.preventDefault(), o(async () => {
				n.value = await E(oe(await e())), n.value.length === 0 && (V.value = t);
			});
		},
		errors: n.value,
		isBusy: r.value,
		problem: i.value
	};
}
// src/admin/setup/Company.tsx
var Q = "support";
async function se(e, t, n, r) {
	let [i, a, o, s, c, l] = await Promise.all([
		j({
			section: "agent",
			name: g.peek()?.agent ?? ""
		}),
		j({
			section: "queue",
			name: Q
		}),
		R(e, "service", Q),
		R(e, "hours", "office"),
		C({
			section: "reports",
			name: ""
		}),
		A("unit", { limit: 1 })
	]), u = String(a.base?.unit ?? b(i.base?.units)[0] ?? l.entries[0]?.name), d = {
		title: t,
		unit: u,
		queue: Q,
		...r && { hours: s.name }
	}, f = [X(a, a.base ?? {
		...await B(e, "queue", Q, Y("company.queue")),
		unit: u
	}), X(o, {
		...await B(e, "service", o.name, t),
		...d
	})];
	if (r && f.push(X(s, n)), T.peek() >= 3 && f.push(X(c, {
		zone: n.zone ?? "UTC",
		...c.base
	})), w("unit") === 1) {
		let e = await C({
			section: "unit",
			name: u
		});
		f.push(X(e, {
			...e.base,
			title: t
		}));
	}
	if (b(i.base?.roles).includes("agent")) {
		let e = [...new Set([...b(i.base?.queues), Q])];
		f.push(X(i, {
			capacity: 3,
			...i.base,
			queues: e
		}));
	}
	return f;
}
function ce() {
	let n = re(), r = p(""), i = p(!1), a = p(z()), { submit: o, errors: s, isBusy: l, problem: u } = Z(() => se(n, r.value.trim(), a.value, i.value), "team"), d = [...new Map(s.map((e) => [e.key, e])).values()], f = (e) => t(I.Provider, {
		value: {
			section: "hours",
			isNew: !0,
			errors: d,
			warnings: []
		},
		children: t(L, {
			schema: k("hours"),
			path: [],
			only: [e],
			value: a.value,
			base: void 0,
			onChange: (e) => a.value = e
		})
	});
	return t("form", {
		class: "admin-fields",
		onSubmit: o,
		children: [
			t("div", {
				class: "admin-field",
				children: [t("div", {
					class: "name",
					children: [t("label", {
						for: "company",
						children: Y("company.name")
					}), t("span", {
						class: "soft small-text",
						children: y("form.required")
					})]
				}), t("div", { children: t("div", {
					class: "control",
					children: t("input", {
						id: "company",
						class: "field",
						dir: "auto",
						required: !0,
						pattern: ".*\\S.*",
						autocomplete: "organization",
						onInput: ({ currentTarget: e }) => r.value = e.value
					})
				}) })]
			}),
			f("zone"),
			t("div", {
				class: "admin-field",
				role: "radiogroup",
				"aria-labelledby": "company-hours",
				children: [t("span", {
					class: "name",
					id: "company-hours",
					children: Y("company.hours")
				}), t("div", { children: [t("div", {
					class: "admin-checks",
					children: [!1, !0].map((e) => t("label", {
						class: "admin-check",
						children: [t("input", {
							type: "radio",
							name: "hours",
							checked: i.value === e,
							onChange: () => i.value = e
						}), Y(e ? "company.weekly" : "company.always")]
					}, e))
				}), t("p", {
					class: "admin-notes",
					children: Y("company.away")
				})] })]
			}),
			i.value && f("open"),
			t(F, {
				kind: "error",
				findings: d.filter(({ key: e }) => e !== "zone" && e !== "open"),
				entries: []
			}),
			t(c, { text: u }),
			t("div", {
				class: "row",
				children: t(e, {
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
function $({ service: n }) {
	let { entries: r = [], total: i = 0 } = o(() => A("agent", { limit: le }), "", O.value).data.value ?? {};
	return t(_, { children: [
		t("ul", {
			class: "admin-rows",
			children: [r.map(({ name: e, values: n }) => {
				let r = M({
					section: "agent",
					name: e,
					values: n
				});
				return t("li", {
					class: "row",
					children: [
						t(s, { name: r }),
						t(N, {
							to: {
								section: "agent",
								name: e
							},
							children: r
						}),
						e !== r && t("span", {
							class: "soft cut",
							children: e
						})
					]
				}, e);
			}), i > r.length && t("li", {
				class: "soft",
				children: y("words.more", { count: i - r.length })
			})]
		}),
		t("div", {
			class: "row wrap",
			children: [t(U, { values: {
				units: [String(n.base?.unit)],
				queues: [String(n.base?.queue)]
			} }), t(N, {
				class: "button",
				to: { page: "import" },
				children: Y("team.import")
			})]
		}),
		t("div", {
			class: "row",
			children: t(e, {
				primary: !0,
				onClick: () => V.value = "widget",
				children: Y("continue")
			})
		})
	] });
}
function ue({ service: n }) {
	let r = p(n.base?.appearance), i = S(n.base, "appearance", r.value), { submit: a, errors: o, isBusy: s, problem: l } = Z(async () => [X(n, i)], "test");
	return t("div", {
		class: "service-columns",
		children: [t("form", {
			onSubmit: a,
			children: [
				t(I.Provider, {
					value: {
						section: "service",
						isNew: !0,
						errors: o,
						warnings: [],
						controls: J
					},
					children: t(L, {
						schema: k("service"),
						path: [],
						only: ["appearance"],
						value: i,
						base: n.base,
						onChange: (e) => r.value = e.appearance
					})
				}),
				t(F, {
					kind: "error",
					findings: o.filter(({ key: e }) => !e?.startsWith("appearance.")),
					entries: [n]
				}),
				t(c, { text: l }),
				t("div", {
					class: "row",
					children: t(e, {
						primary: !0,
						type: "submit",
						disabled: s,
						children: Y("save")
					})
				})
			]
		}), t(K, {
			name: n.name,
			values: i
		})]
	});
}
function de({ service: { name: n, base: r }, isDone: i }) {
	let a = W(n);
	return t("div", {
		class: "service-columns",
		children: [t("div", { children: [
			t("ol", {
				class: "setup-instructions",
				children: [
					t("li", { children: [t("p", { children: Y("test.available") }), t("a", {
						class: "button",
						href: d("admin", "").href,
						target: "holdfast-desk",
						children: [t(v, {}), Y("test.desk")]
					})] }),
					t("li", { children: [
						Y("test.ask"),
						" ",
						r?.hours && t(N, {
							to: {
								section: "service",
								name: n,
								field: "hours"
							},
							children: Y("test.hours")
						})
					] }),
					t("li", { children: Y("test.answer") })
				]
			}),
			t("p", {
				class: "row",
				role: "status",
				children: [i && t(m, {}), i && t("b", { children: Y("test.done") })]
			}),
			t("h3", { children: Y("test.website") }),
			t(q, { service: n }),
			t("div", {
				class: "row",
				children: t(e, {
					primary: i,
					onClick: () => V.value = null,
					children: Y("finish")
				})
			})
		] }), a ? t("div", {
			class: "service-preview",
			children: [t("b", {
				class: "row",
				children: Y("test.frame")
			}), t(G, {
				title: Y("test.frame"),
				address: a,
				message: {
					holdfast: "shown",
					on: !0
				}
			})]
		}) : t(ae, {})]
	});
}
// src/admin/setup/Checklist.tsx
async function et() {
	let { version: e, entries: t } = await A("service"), n = t.find(({ name: e }) => e === "support") ?? t[0];
	return { service: n && {
		section: "service",
		name: n.name,
		version: e,
		base: n.values
	} };
}
function tt(e) {
	let t = o(async () => {
		if (!e || !n.peek()) return !1;
		let { records: t } = await h("GET /v1/records", { query: {
			service: e,
			limit: 20
		} });
		return t.some(({ agents: e }) => e.length > 0);
	}, e);
	return r(() => {
		let e = () => void (t.data.peek() || t.load()), n = ({ data: t }) => ["unread", "talking"].includes(t?.holdfast) && e(), r = new AbortController();
		return document.addEventListener("visibilitychange", e, r), addEventListener("message", n, r), () => r.abort();
	}, [t]), t.data.value ?? !1;
}
function nt() {
	return t(P, {
		resource: o(et, "", O.value),
		children: ({ service: e }) => t(rt, { service: e })
	});
}
function rt({ service: e }) {
	let n = e && V.value || "company", i = tt(e?.name ?? ""), a = (e) => H.indexOf(n) > e, o = {
		company: !!e,
		team: w("agent") > 1 || a(1),
		widget: !!e?.base?.appearance || a(2),
		test: i
	}, s = ee(null);
	return r(() => {
		document.activeElement === document.body && s.current?.focus();
	}, [n]), t(_, { children: [
		t("ol", {
			class: "setup-steps",
			children: H.map((r, i) => t("li", { children: t("button", {
				type: "button",
				"aria-current": r === n ? "step" : void 0,
				disabled: !e,
				onClick: () => V.value = r,
				children: [
					t("span", {
						class: `face ${o[r] ? "ours" : ""}`,
						"aria-hidden": "true",
						children: o[r] ? t(m, {}) : i + 1
					}),
					Y(r),
					" ",
					o[r] && t("span", {
						class: "unseen",
						children: Y("done")
					})
				]
			}) }, r))
		}),
		t("div", {
			class: "setup-heading",
			children: [t("h2", {
				ref: s,
				tabIndex: -1,
				children: Y(`${n}.title`)
			}), t("p", {
				class: "soft",
				children: Y(`${n}.about`)
			})]
		}),
		!e && t(ce, {}),
		e && n === "company" && t(N, {
			to: {
				section: "service",
				name: e.name
			},
			children: Y("company.change", { name: M(e) })
		}),
		e && n === "team" && t($, { service: e }),
		e && n === "widget" && t(ue, { service: e }),
		e && n === "test" && t(de, {
			service: e,
			isDone: i
		})
	] });
}
export { nt as default };
