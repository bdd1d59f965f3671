const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./words.js","./Notice.js","./Sheet.js","./NewEntry.js","./Link.js","./ImportPage.css","./audit-AuditPage.js","./Versions.js","./Loaded.js","./Fold.js","./Consequences.js","./Copy.js","./Versions.css","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css","./accounts-Account.js","./LinkResult.js","./Account.css","./accounts-Invite.js","./Invite.js","./review-Review.js","./Review.css","./flow-FlowEditor.js","./Fields.js","./Fields.css","./catalog.js","./templates.js","./Tile.js","./Tile.css","./edit.js","./FlowEditor.css","./channel-ChannelSetup.js","./EntryForm.js","./providers.js","./Advice.js","./ChannelSetup.css","./service-ServicePage.js","./Preview.js","./Preview.css","./setup-Checklist.js","./progress.js","./Checklist.css","./flow-FlowTemplates.js","./channel-ChannelTiles.js","./channels.js","./talk.js","./talk.css","./channels.css"])))=>i.map(i=>d[i]);
import { $ as e, A as t, Ar as n, At as r, B as i, Bn as a, Br as o, Er as s, Gt as c, Hr as l, I as u, In as d, Ir as f, Jt as p, Lr as m, Lt as h, Mn as g, Mr as ee, Nr as te, Ot as ne, R as re, Rn as ie, Rr as ae, S as _, Vr as v, Vt as oe, Yn as se, Z as ce, ar as le, at as ue, b as y, br as b, cn as de, en as et, et as x, fn as S, fr as tt, ft as C, in as nt, jt as rt, ln as it, ot as at, qt as ot, rn as st, tr as ct, ur as w, vt as lt, wr as ut, y as dt, yt as en, z as tn } from "./shared.js";
import { a as nn, c as rn, i as an, l as on, n as sn, o as cn, r as ln, s as un, t as dn, u as er } from "./Versions.js";
import { A as tr, C as nr, D as T, E, F as rr, I as D, N as O, O as ir, P as k, R as ar, T as A, U as or, X as sr, _ as j, a as M, b as N, c as cr, ct as lr, d as P, f as ur, g as dr, i as F, j as I, k as ei, l as L, lt as R, q as ti, r as z, s as ni, st as ri, t as ii, u as ai, w as oi, x as si, z as ci } from "./words.js";
import { a as B, i as li, n as ui, r as di, t as V } from "./Link.js";
import { t as H } from "./Loaded.js";
import { t as U } from "./Notice.js";
import { t as W } from "./Sheet.js";
import { n as ea, r as ta, t as G } from "./EntryForm.js";
import { a as na, i as ra, n as ia, o as aa, r as oa, s as sa } from "./Fold.js";
import { n as ca } from "./Copy.js";
import { t as K } from "./Advice.js";
import { c as la, f as ua, n as da, s as eo } from "./Fields.js";
import { n as to, t as no } from "./catalog.js";
import { n as ro } from "./progress.js";
import { t as io } from "./NewEntry.js";
// src/admin/pages.ts
var ao = [
	{
		name: "import",
		title: "page.import",
		load: () => b(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5,6,7,8]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => b(() => import("./audit-AuditPage.js"), __vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => b(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]), import.meta.url)
	}
];
// src/admin/shell/Lazy.tsx
function q(e, t) {
	let n = ee(null), r = async () => {
		let t = await e();
		await ut(navigator.languages, le), n.value = t;
	};
	return function(e) {
		let { value: i } = n, a = i !== null && i !== "failed";
		if (o(() => {
			a || r().catch(() => n.value = "failed");
		}, []), a) return S(i.default, { ...e });
		let s = i ? S(U, {
			kind: "error",
			children: R("page.failed")
		}) : S("p", {
			class: "soft",
			children: R("loading")
		});
		return t ? S(W, {
			title: R(t),
			children: s
		}) : s;
	};
}
// src/admin/sections/Agent.tsx
var oo = q(() => b(() => import("./accounts-Account.js"), __vite__mapDeps([20,1,2,3,21,14,22]), import.meta.url)), so = q(() => b(() => import("./accounts-Invite.js"), __vite__mapDeps([23,24,1,2,3,21,14]), import.meta.url));
function co({ agent: e }) {
	return S(v, { children: [
		S(oo, { agent: e }),
		!A.value && S(lo, { agents: [e] }),
		S(uo, { agent: e })
	] });
}
function lo({ agents: t, onDone: n }) {
	let i = s(!1), o = s(null), { busy: c, error: l, run: u } = e(M), d = {
		count: t.length,
		name: t[0] ?? ""
	}, f = async () => {
		let e = {
			"If-Match": String(j.peek()),
			"Idempotency-Key": ct()
		}, n = await tr(a("POST /v1/admin/config/password-resets", {
			header: e,
			body: { agents: t },
			timeoutMs: dr
		}));
		o.value = n.passwords, ei(n.version);
	}, p = () => {
		o.value && n?.(), i.value = !1, o.value = null;
	}, [m, h] = o.value ?? [];
	return S(v, { children: [S(C, {
		small: !0,
		onClick: () => i.value = !0,
		children: R("agent.reset", d)
	}), i.value && S(at, {
		title: R("agent.reset", d),
		action: o.value ? void 0 : R("agent.resetNow"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void u(f),
		onClose: p,
		children: [
			S("p", {
				role: "status",
				children: R(o.value ? "agent.resetDone" : "agent.resetExplain", d)
			}),
			m && !h && S(ca, {
				text: m.password,
				label: R("agent.temporary")
			}),
			h && S(C, {
				icon: r,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(o.value ?? []),
				children: R("agent.download")
			})
		]
	})] });
}
function uo({ agent: t }) {
	let n = s("closed"), { busy: r, error: i, run: o } = e(M), c = async () => {
		await a("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: t } }), n.value = "done";
	};
	return S(v, { children: [S(C, {
		small: !0,
		onClick: () => n.value = "asking",
		children: R("agent.signOut")
	}), n.value !== "closed" && S(at, {
		title: R("agent.signOut"),
		action: n.value === "asking" ? R("agent.signOutNow") : void 0,
		disabled: r.value,
		error: i.value,
		onSubmit: () => void o(c),
		onClose: () => n.value = "closed",
		children: S("p", {
			role: "status",
			children: R(n.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: t })
		})
	})] });
}
// src/admin/sections/Integrations.tsx
var es = q(() => b(() => import("./review-Review.js"), __vite__mapDeps([25,1,2,26]), import.meta.url)), ts = 15e3, ns = 20, J = new ce(async () => (await g("GET /v1/admin/integrations", {})).integrations), rs = n(() => J.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function is() {
	return S(W, {
		title: R("page.integrations"),
		children: S(H, {
			resource: J,
			children: (e) => e.length === 0 ? S("p", { children: R("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return S("div", {
					class: "admin-status admin-rows",
					children: [S("h2", { children: S(V, {
						to: E(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: F({
							section: t,
							name: n === t ? "" : n
						})
					}) }), S(os, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function as({ section: e, name: t }) {
	let n = (J.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : S("section", {
		class: "admin-status admin-rows",
		"aria-label": R("health.title"),
		children: [
			n.map((t) => S(os, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && S(ls, { name: t }),
			e === "channel" && S(es, { name: t }),
			(e === "channel" || e === "webhook") && S(ds, { name: t })
		]
	});
}
function os({ integration: { kind: t, name: n, status: r, nodes: i }, isNamed: a }) {
	let o = s(null), { busy: c, error: l, run: u } = e(M), d = async () => {
		o.value = null, o.value = await g("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: t,
				name: n
			},
			timeoutMs: dr
		}), J.load();
	};
	return S(v, { children: [
		S("div", {
			class: "row",
			children: [S("b", {
				class: r === "failing" ? "failing" : "",
				children: [a && `${n}: `, R(`health.${r}`)]
			}), S(C, {
				small: !0,
				"aria-disabled": c.value,
				"aria-label": R("health.testLabel", { name: n }),
				onClick: () => void u(d),
				children: R("health.test")
			})]
		}),
		i.map((e) => S(ss, {
			section: t,
			...e
		}, e.node)),
		S("div", {
			role: "status",
			children: c.value ? R("health.testing") : o.value && S(cs, {
				section: t,
				...o.value
			})
		}),
		S(ue, { text: l.value })
	] });
}
function ss({ node: e, last_success_at: t, last_error: n, circuit_open: r, section: i }) {
	let a = [
		e,
		r && R("health.open"),
		t && R("health.success", { time: w(t) }),
		n && R("health.error", { time: w(n.at) })
	];
	return S("p", {
		class: "soft",
		children: [
			a.filter(Boolean).join(" · "),
			" ",
			n && S(v, { children: [
				"(",
				S(K, {
					section: i,
					text: n.detail
				}),
				")"
			] })
		]
	});
}
function cs({ stage: e, duration_ms: t, detail: n, findings: r, section: i }) {
	return S(U, {
		kind: e ? "warning" : "info",
		children: [
			e ? R(`health.stage.${e}`) : R("health.passed", { time: t }),
			" ",
			S(K, {
				section: i,
				text: n
			}),
			S("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => S("li", { children: [
					S(K, { text: e }),
					" ",
					t && S(K, { text: t })
				] }, e))
			})
		]
	});
}
function ls({ name: e }) {
	let t = lr(() => g("GET /v1/channels", {}), ts, j.value).data.value?.channels.find((t) => t.name === e);
	return t ? S(us, { ...t }) : null;
}
function us({ status: e, last_received_at: t, last_bad_signature_at: n, last_error: r }) {
	return S(v, { children: [
		e !== "ok" && S(U, {
			kind: "warning",
			children: [
				R(`channel.${e}`),
				". ",
				r && S(K, { text: r.detail }),
				" ",
				r?.fix && S(K, { text: r.fix })
			]
		}),
		t && S("p", {
			class: "soft",
			children: R("channel.received", { time: w(t) })
		}),
		n && S("p", {
			class: "soft",
			children: R("channel.badSignature", { time: w(n) })
		})
	] });
}
function ds({ name: e }) {
	let t = s(!1);
	return S(v, { children: [S(C, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: R("failed.title")
	}), t.value && S(ec, { name: e })] });
}
function ec({ name: e }) {
	let t = x(() => g("GET /v1/records", { query: {
		undelivered: e,
		limit: ns
	} }), e);
	return t.problem.value?.status === 403 ? S("p", { children: R("failed.forbidden") }) : S(H, {
		resource: t,
		children: ({ records: e, cursor: t }) => S(v, { children: [
			e.length === 0 && S("p", { children: R("failed.none") }),
			S("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => S("li", { children: S("a", {
					href: tn({
						view: "all",
						open: e
					}),
					children: `${w(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && S("p", {
				class: "soft",
				children: R("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Members.tsx
var Y = 30;
function tc({ section: e, name: t }) {
	let n = B(), r = ae(), i = s(""), a = N("agent") > Y, o = x(() => to("agent", {
		q: i.peek() || (N("agent") > Y ? t : ""),
		limit: Y
	}), t, `${j} ${i}`), c = ({ values: t }, n = `${e}s`) => ti(t[n]).map(String), l = (e) => c(e, "roles").some((e) => /^(agent|bot)$/i.test(e)), u = no(o.data.value ?? [], n.entries.value)("agent"), d = e === "queue" ? u.filter(l) : u, f = (e) => c(e).includes(t), p = (r) => n.put(r, {
		...r.values,
		[`${e}s`]: ua(c(r), t)
	}), m = o.data.value && !a && N("sign_in") === 0 && !d.some(f), h = R(`members.${e}`);
	return S("div", {
		class: "admin-fields",
		children: S("div", {
			class: "admin-field",
			role: "group",
			"aria-labelledby": r,
			"aria-describedby": `${r}-notes`,
			children: [S("span", {
				class: "name",
				id: r,
				children: h
			}), S("div", { children: [S("div", {
				class: "control admin-rows",
				children: [a && S(eo, {
					label: R("members.search"),
					onSearch: (e) => i.value = e
				}), S(H, {
					resource: o,
					children: () => S("div", {
						class: "admin-checks",
						children: d.map((e) => S(la, {
							checked: f(e),
							onToggle: () => p(e),
							children: [e.title, d.some((t) => t !== e && t.title === e.title) && ` (${e.name})`]
						}, e.name))
					})
				})]
			}), S("div", {
				class: "admin-notes",
				id: `${r}-notes`,
				children: [m && S("p", {
					class: "warning",
					children: [
						S(it, { size: "small" }),
						" ",
						R("members.none")
					]
				}), S("p", { children: [
					S(oa, {
						text: R(`members.${e}.about`),
						lang: document.documentElement.lang
					}),
					" ",
					a && R("members.more", { count: Y })
				] })]
			})] })]
		})
	});
}
// src/admin/sections/Retention.tsx
var nc = 5;
function rc() {
	let e = un(), t = x(() => ir("service", {
		limit: nc,
		cursor: e.cursors.peek().at(-1)
	}), "", `${j} ${e.cursor}`);
	return S(v, { children: [
		S(H, {
			resource: t,
			children: ({ version: e, entries: t }) => t.map(({ name: t, values: n }) => {
				let r = {
					section: "service",
					name: t,
					version: e,
					base: n
				};
				return S("div", {
					class: "admin-status admin-rows",
					role: "group",
					"aria-label": F(r),
					children: [S("h2", {
						dir: "auto",
						children: F(r)
					}), S(G, {
						stored: r,
						only: ["keep"]
					})]
				}, t);
			})
		}),
		S(cn, {
			pages: e,
			next: t.data.value?.cursor
		}),
		S("h2", { children: R("retention.other") })
	] });
}
// src/admin/sections/Entry.tsx
var ic = q(() => b(() => import("./flow-FlowEditor.js"), __vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]), import.meta.url)), ac = q(() => b(() => import("./channel-ChannelSetup.js"), __vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]), import.meta.url)), oc = q(() => b(() => import("./service-ServicePage.js"), __vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]), import.meta.url));
function sc({ section: e, name: t }) {
	let n = B(), r = {
		section: e,
		name: t
	}, i = ta(r), a = i.data.value, o = n.find(r), s = o ? o.values : a?.base, c = () => {
		a && n.put(a, void 0), t && !a?.base && ui({ section: e });
	}, l = ["unit", "privacy"].includes(e) && oi.value, u = e === "accounts" && a?.base?.encryption_key !== void 0, d = s && !l && !u && S(v, { children: [e === "agent" && a?.base && S(co, { agent: t }), S(C, {
		small: !0,
		bare: !0,
		onClick: c,
		children: R(t ? "entry.delete" : "entry.remove")
	})] });
	return S(W, {
		title: t ? z(o ?? a ?? r) : P(e),
		parent: t && S(V, {
			to: { section: e },
			children: P(e)
		}),
		actions: d,
		children: [
			!t && S(ia, {
				section: e,
				path: [],
				schema: k(e)
			}),
			e === "privacy" && S(rc, {}),
			S(H, {
				resource: i,
				children: (e) => S(cc, { stored: e })
			})
		]
	});
}
function cc({ stored: e }) {
	let t = B(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = ea(t, e);
	if (!o) return S(lc, { stored: e });
	if (n === "flow") return S(ic, {
		stored: e,
		values: o,
		...s
	});
	let c = S(v, { children: [e.base && S(as, {
		section: n,
		name: r
	}), s.errors.filter(({ key: e }) => !e).map(({ message: e }) => S(U, {
		kind: "error",
		children: S(oa, {
			text: e,
			section: n,
			name: r
		})
	}, e))] });
	return n === "channel" ? S(ac, {
		stored: e,
		values: o,
		status: c
	}) : S(v, { children: [
		c,
		(n === "queue" || n === "unit" && !oi.value) && S(tc, {
			section: n,
			name: r
		}),
		n === "service" ? S(oc, {
			stored: e,
			values: o
		}) : S(G, { stored: e })
	] });
}
function lc({ stored: e }) {
	let t = B(), n = t.find(e) !== void 0;
	return e.name && !n ? S("p", { children: R("entry.missing", { name: e.name }) }) : S("div", {
		class: "admin-rows",
		children: [S("p", { children: R(n ? "entry.deleted" : "entry.notSetUp") }), S(C, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: R(n ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/shell/areas.ts
var uc = [
	{
		name: "home",
		Icon: ne,
		ids: ["page:"]
	},
	{
		name: "chat",
		Icon: en,
		ids: [
			"service",
			"hours",
			"push",
			"service_defaults"
		]
	},
	{
		name: "channels",
		Icon: ot,
		ids: [
			"channel",
			"mail",
			"messaging"
		]
	},
	{
		name: "team",
		Icon: c,
		ids: [
			"agent",
			"page:import",
			"accounts",
			"sign_in"
		]
	},
	{
		name: "routing",
		Icon: nt,
		ids: [
			"queue",
			"skill",
			"workbin",
			"routing"
		]
	},
	{
		name: "automation",
		Icon: lt,
		ids: [
			"flow",
			"bot",
			"model"
		]
	},
	{
		name: "content",
		Icon: st,
		ids: [
			"tag",
			"link:articles",
			"knowledge",
			"link:responses"
		]
	},
	{
		name: "integrations",
		Icon: h,
		ids: [
			"page:integrations",
			"webhook",
			"key",
			"crm_link",
			"gms"
		]
	},
	{
		name: "privacy",
		Icon: de,
		ids: [
			"privacy",
			"page:privacy",
			"mask",
			"page:audit"
		]
	},
	{
		name: "settings",
		Icon: et,
		ids: [
			"page:versions",
			"unit",
			"contacts",
			"reports",
			"storage"
		]
	}
];
function dc() {
	let e = (e, t) => ({
		id: `page:${e}`,
		title: R(t),
		to: e ? { page: e } : {}
	});
	return [
		...(O.data.value?.["x-order"] ?? []).map((e) => ({
			id: e,
			title: P(e),
			to: { section: e }
		})),
		...ao.map(({ name: t, title: n }) => e(t, n)),
		e("", "page.home"),
		e("versions", "page.versions"),
		e("integrations", "page.integrations"),
		{
			id: "link:articles",
			title: R("nav.articles"),
			to: {},
			href: `${i("responses")}?tab=articles`
		},
		{
			id: "link:responses",
			title: R("nav.responses"),
			to: {},
			href: i("responses")
		}
	];
}
function X() {
	let e = dc(), t = uc.flatMap(({ ids: e }) => e);
	return uc.map(({ name: n, Icon: r, ids: i }) => {
		let a = n === "settings" ? e.filter(({ id: e }) => !t.includes(e)) : [];
		return {
			name: n,
			Icon: r,
			places: [...i.flatMap((t) => e.filter((e) => e.id === t)), ...a]
		};
	});
}
function Z({ id: e }) {
	let { page: t = "", section: n } = y.value;
	return e === (t || !n ? `page:${t}` : n);
}
// src/admin/sections/Home.tsx
var el = q(() => b(() => import("./setup-Checklist.js"), __vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]), import.meta.url));
function tl() {
	let e = j.value, t = x(async () => e > 1 ? nn(e) : null, String(e)).data.value, n = !A.value && N("service") > 0, r = n ? ro.value !== null : !A.value, i = S(C, {
		small: !0,
		bare: !0,
		onClick: () => ro.value = r ? null : "team",
		children: R(r ? "home.hide" : "home.show")
	});
	return S(W, {
		title: R(r ? "home.steps" : "page.home"),
		actions: n && i,
		children: [
			T.value < 4 && S(U, {
				kind: "warning",
				children: [
					R(T.value < 3 ? "level.low" : "level.previous"),
					" ",
					S(V, {
						to: { section: "storage" },
						children: P("storage")
					})
				]
			}),
			t && S(dn, { detail: t }),
			S(r ? el : nl, {}),
			t && !r && S(v, { children: [
				S("h2", { children: R("home.latest") }),
				S("p", { children: [
					S(V, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: R("versions.number", { version: e })
					}),
					" ",
					S("span", {
						class: "soft",
						children: [an(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				S(er, {
					changes: t.changes,
					count: t.change_count
				})
			] })
		]
	});
}
function nl() {
	return S("ul", {
		class: "admin-tasks",
		children: X().map(({ name: e, Icon: t, places: [n] }) => e !== "home" && n && S("li", { children: S(V, {
			to: n.to,
			children: [
				S(t, { size: "large" }),
				S("b", { children: R(`area.${e}`) }),
				S("span", {
					class: "soft",
					children: R(`area.${e}.about`)
				})
			]
		}) }, e))
	});
}
// src/admin/sections/List.tsx
var rl = {
	flow: q(() => b(() => import("./flow-FlowTemplates.js"), __vite__mapDeps([47,1,2,30,3,7,32,33,6,31]), import.meta.url)),
	channel: q(() => b(() => import("./channel-ChannelTiles.js"), __vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]), import.meta.url))
}, il = 10, al = ({ base: e, values: t }) => R(t ? e ? "state.changed" : "state.new" : "state.deleted");
function ol({ section: e }) {
	let t = B(), n = s(""), r = s(!1), i = s([]), a = un(), c = x(() => ir(e, {
		q: n.peek(),
		cursor: a.cursors.peek().at(-1)
	}), e, JSON.stringify([
		j.value,
		n.value,
		a.cursor
	])), l = t.entries.value.filter((t) => t.section === e && !t.base), { field: u } = y.value, d = c.data.value?.total === 1 && l.length === 0 && !n.value && c.data.value.entries[0]?.name;
	o(() => {
		u && d && dt({ name: d });
	}, [u, d]);
	let f = e === "agent" && !A.value, m = (e) => {
		a.cursors.value = [], n.value = e;
	}, h = rl[e], g = !h || n.value !== "" || N(e) > il, ee = !h && S(C, {
		small: !0,
		icon: p,
		onClick: () => r.value = !0,
		children: R("list.new")
	});
	return S(W, {
		title: P(e),
		actions: S(v, { children: [ee, e === "agent" && S(so, { primary: !0 })] }),
		children: [
			S(ia, {
				section: e,
				path: [],
				schema: k(e)
			}),
			u && S(U, { children: R("list.choose", { label: L(e, u.split(".")) }) }),
			g && S("div", {
				class: "row wrap admin-search",
				children: [
					S(eo, {
						label: R("list.search"),
						onSearch: m
					}),
					S("span", {
						class: "soft grow",
						role: "status",
						children: c.data.value && R("list.count", { count: c.data.value.total })
					}),
					i.value.length > 0 && S(lo, {
						agents: i.value,
						onDone: () => i.value = []
					})
				]
			}),
			S(H, {
				resource: c,
				children: ({ entries: t }) => {
					let r = [...l.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? g && S("p", { children: R(n.value ? "list.noMatch" : "list.empty") }) : S(sl, {
						section: e,
						rows: r,
						selected: f ? i : void 0
					});
				}
			}),
			S(cn, {
				pages: a,
				next: c.data.value?.cursor
			}),
			h && S(h, {}),
			r.value && S(io, {
				section: e,
				onClose: () => r.value = !1
			})
		]
	});
}
function sl({ section: e, rows: t, selected: n }) {
	let r = B(), i = si(e), a = da(i, or(i, void 0)).filter(({ name: t }) => !cr(e, [t])), { field: o } = y.value, s = t.map(({ name: e }) => e), c = new Set(n?.value), l = s.every((e) => c.has(e));
	return S("table", {
		class: "admin-table admin-entries",
		children: [S("thead", { children: S("tr", { children: [
			n && S("td", { children: S("input", {
				type: "checkbox",
				"aria-label": R("list.selectAll"),
				checked: l,
				onChange: () => {
					let e = [...c].filter((e) => !s.includes(e));
					n && (n.value = l ? e : [...e, ...s]);
				}
			}) }),
			S("th", { children: R("list.name") }),
			a.map(({ name: t }) => S("th", { children: L(e, [t]) }, t))
		] }) }), S("tbody", { children: t.map(({ name: t, values: i }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return S("tr", { children: [
				n && S("td", { children: S("input", {
					type: "checkbox",
					"aria-label": R("list.select", { name: t }),
					checked: c.has(t),
					onChange: () => n.value = ua(n.value, t)
				}) }),
				S("th", {
					scope: "row",
					children: [
						S(V, {
							to: {
								section: e,
								name: t,
								...o && { field: o }
							},
							children: z(s ?? {
								section: e,
								name: t,
								values: i
							})
						}),
						" ",
						s && S("span", {
							class: "chip",
							children: al(s)
						}),
						e === "agent" && S("p", {
							class: "soft small-text",
							children: [...new Set([t, i?.email ?? t])].join(" · ")
						})
					]
				}),
				a.map(({ name: e, schema: t }) => {
					let n = sr(s?.values ?? i, e) ?? ci(t);
					return S("td", { children: n === void 0 ? "" : ur(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/synonyms.ts
var cl = {
	unit: "business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant",
	queue: "departments groups Abteilung Gruppe",
	flow: "menu buttons workflow chatbot Menü",
	agent: "users staff colleagues invite Benutzer Mitarbeiter einladen",
	hours: "business working office schedule Geschäftszeiten",
	service: "website snippet embed install code Webseite einbinden",
	channel: "WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach",
	"page:privacy": "erase forget remove delete customer GDPR Kunden löschen vergessen",
	"service.appearance.accent": "colour theme",
	"service.ask_rating": "CSAT feedback",
	"service.leave_message": "offline away",
	"accounts.notify": "notifications digest alerts",
	"accounts.second_factor": "2FA MFA two-factor",
	sign_in: "SSO single sign-on"
}, ll = 12;
function ul() {
	let e = O.data.value ?? {}, t = X().flatMap(({ name: e, places: t }) => t.map((t) => ({
		...t,
		context: R(`area.${e}`),
		words: [
			t.id,
			na(t.id, []),
			k(t.id).description
		]
	}))), n = aa(e).filter(({ section: e, path: t }) => !cr(e, t)).map((t) => {
		let { section: n, path: r } = t, i = sa(e, t), a = [n, ...r].join(".");
		return {
			id: a,
			title: L(n, r),
			to: ra(t),
			context: [P(n), ai(n, r.slice(0, -1))].filter(Boolean).join(" › "),
			words: [
				a,
				na(n, r),
				i.description,
				ni(i["x-group"] ?? ""),
				...ar(i).map(ii)
			]
		};
	});
	return [...t, ...n];
}
function dl(e) {
	let t = _(e).trim(), n = (...e) => {
		let n = _(e.join(" "));
		return t.split(/\s+/).every((e) => n.includes(e));
	}, r = ({ id: e, title: r, context: i }) => [
		_(r) === t,
		n(r),
		n(r, i, cl[e]),
		!0
	].indexOf(!0);
	return ul().filter(({ id: e, title: t, context: r, words: i }) => n(t, r, cl[e], ...i)).sort((e, t) => r(e) - r(t));
}
function eu({ query: e }) {
	let t = dl(e);
	return S(v, { children: [S("p", {
		class: "soft small-text",
		role: "status",
		children: t.length > 0 ? R("reference.found", {
			shown: Math.min(ll, t.length),
			count: t.length
		}) : R("search.none")
	}), S("ul", {
		class: "admin-results",
		children: t.slice(0, ll).map(({ id: e, title: t, context: n, to: r, href: i }) => S("li", { children: S(V, {
			to: i ?? r,
			children: [
				S("span", { children: t }),
				" ",
				S("span", {
					class: "soft small-text",
					children: n
				})
			]
		}) }, e))
	})] });
}
// src/admin/shell/Navigation.tsx
var tu = 100;
function nu() {
	let e = s(!1), t = s(""), n = f(null);
	return m(() => {
		e.value = !1, t.value = "";
	}, [y.value]), S("nav", {
		ref: n,
		class: `admin-nav ${e.value ? "expanded" : ""}`,
		"aria-label": R("title"),
		onKeyDown: (e) => {
			let r = [...n.current?.querySelectorAll("[type=search], .admin-results a") ?? []], i = r.indexOf(e.target);
			if (!(i < 0 || e.isComposing)) {
				if (e.key === "ArrowDown") r[i + 1]?.focus();
				else if (e.key === "ArrowUp") r[i - 1]?.focus();
				else if (e.key === "Enter" && i === 0) r[1]?.click();
				else if (e.key === "Escape") t.value = "", r[0]?.focus();
				else return;
				e.preventDefault();
			}
		},
		children: [
			S("div", {
				class: "row",
				children: [S(C, {
					bare: !0,
					class: "admin-menu",
					icon: oe,
					"aria-expanded": e.value,
					onClick: () => e.value = !e.value,
					children: R("nav.menu")
				}), S("input", {
					type: "search",
					class: "field",
					maxLength: tu,
					"aria-label": R("search.label"),
					placeholder: R("search.label"),
					value: t.value,
					onInput: ({ currentTarget: e }) => t.value = e.value
				})]
			}),
			t.value.trim() ? S(eu, { query: t.value }) : S(ru, {}),
			S(la, {
				checked: D.value,
				onToggle: () => D.value = !D.value,
				children: R("nav.technical")
			})
		]
	});
}
function ru() {
	let e = rs.value;
	return S("ul", {
		class: "admin-areas",
		children: X().map(({ name: t, Icon: n, places: r }) => S("li", {
			class: r.some(Z) ? "open" : "",
			children: [S(V, {
				to: r[0]?.to ?? {},
				"aria-current": r.length === 1 && r.some(Z) ? "page" : void 0,
				children: [
					S(n, {}),
					S("span", {
						class: "cut grow",
						children: R(`area.${t}`)
					}),
					" ",
					t === "integrations" && e > 0 && S("b", {
						class: "failing small-text",
						children: R("health.count", { count: e })
					})
				]
			}), r.length > 1 && S("ul", { children: r.map((e) => S(iu, { place: e }, e.id)) })]
		}, t))
	});
}
function iu({ place: e }) {
	let { id: t, title: n, to: r, href: i } = e, a = B().entries.value.some(({ section: e }) => e === t);
	return S("li", { children: S(V, {
		to: i ?? r,
		"aria-current": Z(e) ? "page" : void 0,
		children: [
			S("span", {
				class: "cut grow",
				children: n
			}),
			" ",
			a && S("span", {
				class: "unseen",
				children: R("state.changed")
			}),
			a ? S(rt, { size: "small" }) : S("span", {
				class: "soft small-text",
				children: !E(t) && N(t) || ""
			})
		]
	}) });
}
// src/admin/shell/RetentionBanner.tsx
var au = 15e3, Q = 3;
function ou() {
	let e = lr(() => g("GET /v1/admin/retention", {}), au, j.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : S("section", {
		class: "admin-banner",
		"aria-label": R("retention.title"),
		children: [
			e?.paused && S("p", { children: [
				R("retention.paused"),
				" ",
				S(V, {
					to: { page: "privacy" },
					children: R("page.privacy")
				})
			] }),
			t.slice(0, Q).map(({ kind: e, service: t, keep: n, effective_at: r }) => S("p", { children: [
				R(`retention.${e}`, {
					service: z({
						section: "service",
						name: t ?? ""
					}),
					keep: ur({ "x-kind": "duration" }, n),
					time: tt(r)
				}),
				" ",
				S(V, {
					to: t ? {
						section: "service",
						name: t,
						field: "keep"
					} : { section: "privacy" },
					children: R("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > Q && S(V, {
				to: { page: "privacy" },
				children: R("words.more", { count: t.length - Q })
			})
		]
	});
}
// src/admin/shell/Console.tsx
var su = new Map(ao.map(({ name: e, title: t, load: n }) => [e, q(n, t)]));
function cu({ who: e }) {
	let n = te(() => new t(e, {
		store: new se("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), r = te(() => new di(e.agent), []);
	o(() => (n.start(), () => n.stop()), []), o(() => d.value ? nr() : void 0, [d.value]);
	let i = d.value && I.problem.value?.status !== 403;
	return S(li.Provider, {
		value: r,
		children: S(re, {
			page: "admin",
			socket: n,
			status: i && S(lu, {}),
			children: i && I.data.value && O.data.value ? S(uu, {}) : S("main", {
				class: "admin denied",
				children: S(W, {
					title: R("title"),
					children: i ? S(H, {
						resource: I.data.value ? O : I,
						children: () => null
					}) : S(U, {
						kind: "error",
						children: R("notAdmin")
					})
				})
			})
		})
	});
}
function lu() {
	return I.data.value ? S("span", {
		class: "cut",
		children: [R("status.version", { version: j.value }), A.value && ` · ${R("status.readOnly")}`]
	}) : null;
}
function uu() {
	let e = B();
	return o(() => e.start(), []), o(() => void rr.load(), [j.value]), o(() => void J.load(), [j.value]), o(() => ri(J, ts), []), S("main", {
		class: "admin",
		children: [
			S(nu, {}),
			S("div", {
				class: "admin-page",
				children: [
					T.value >= 3 && S(ou, {}),
					S("div", {
						class: "admin-work",
						children: S(du, {})
					}),
					S(on, {})
				]
			}),
			S(rn, {})
		]
	});
}
function du() {
	let { page: e, version: t, section: n, name: r = "" } = y.value, i = B().generation.value, a = su.get(e ?? "");
	return a ? S(a, {}) : e === "integrations" ? S(is, {}) : e === "versions" ? t ? S(sn, { version: Number(t) }, t) : S(ln, {}) : !n || !k(n)["x-kind"] ? S(tl, {}) : !r && !E(n) ? S(ol, { section: n }, n) : S(sc, {
		section: n,
		name: E(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var $ = document.getElementById("page");
await ut(navigator.languages, le), $ && l(S(function() {
	let e = ie.value;
	return e ? S(cu, { who: e }, e.agent) : S(u, {});
}, {}), $);
