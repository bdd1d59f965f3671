const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./center.js","./Notice.js","./Sheet.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./Versions.js","./words.js","./Loaded.js","./Fold.js","./Consequences.js","./Copy.js","./Versions.css","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css","./accounts-Account.js","./LinkResult.js","./Account.css","./accounts-Invite.js","./Invite.js","./flow-FlowEditor.js","./Fields.js","./Fields.css","./catalog.js","./templates.js","./Tile.js","./Tile.css","./NewEntry.js","./FlowEditor.css","./channel-ChannelSetup.js","./EntryForm.js","./providers.js","./Advice.js","./ChannelSetup.css","./service-ServicePage.js","./Preview.js","./Preview.css","./setup-Checklist.js","./progress.js","./Checklist.css","./flow-FlowTemplates.js","./channel-ChannelTiles.js","./channels.js","./talk.js","./talk.css","./channels.css"])))=>i.map(i=>d[i]);
import { $ as e, $t as t, C as n, Cr as r, En as i, F as a, Ft as o, Gt as s, Hn as c, I as l, Mt as u, N as d, Ot as f, Pt as p, R as m, Rn as h, Sn as g, Tr as _, Vt as v, Wt as ee, Xn as te, Xt as ne, Yt as re, _ as ie, _t as ae, at as oe, br as se, cr as ce, f as le, gr as ue, h as de, hr as et, ht as tt, ir as y, jn as nt, lr as b, m as rt, ot as it, p as x, pr as at, qn as S, v as C, vn as w, vt as ot, wn as st, wr as T, wt as ct, xr as lt, yr as ut, z as dt } from "./shared.js";
import { a as en, c as tn, i as nn, l as rn, n as an, o as on, r as sn, s as cn, t as ln, u as un } from "./Versions.js";
import { C as dn, F as er, J as E, K as tr, M as nr, O as rr, a as D, b as ir, c as ar, d as O, f as k, g as A, h as or, l as sr, m as cr, n as j, o as lr, p as ur, q as dr, t as ei, u as M, v as N, w as ti, x as P, y as F } from "./center.js";
import { a as I, i as ni, n as ri, r as ii, t as L } from "./Link.js";
import { t as R } from "./Loaded.js";
import { t as z } from "./Notice.js";
import { t as B } from "./Sheet.js";
import { n as ai, r as oi, t as si } from "./EntryForm.js";
import { a as V, c as ci, d as H, f as U, i as W, l as G, r as K, s as li, t as ui, u as di } from "./words.js";
import { a as ea, i as ta, n as na, o as ra, r as ia, s as aa } from "./Fold.js";
import { n as oa } from "./Copy.js";
import { t as q } from "./Advice.js";
import { d as sa, n as ca, o as la, s as ua } from "./Fields.js";
import { n as da, t as eo } from "./catalog.js";
import { n as to } from "./progress.js";
import { t as no } from "./NewEntry.js";
// src/admin/pages.ts
var ro = [
	{
		name: "import",
		title: "page.import",
		load: () => y(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5,6]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => y(() => import("./audit-AuditPage.js"), __vite__mapDeps([7,1,2,3,8,4,5,9,10,11,12,13,14,15,16]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => y(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([17,1,2,3,5,10,4,18,9,8,11,12,13,14,15,19]), import.meta.url)
	}
];
// src/admin/shell/Lazy.tsx
function J(e, n) {
	let i = et(null), a = async () => {
		let t = await e();
		await ce(navigator.languages, c), i.value = t;
	};
	return function(e) {
		let { value: o } = i, s = o !== null && o !== "failed";
		if (r(() => {
			s || a().catch(() => i.value = "failed");
		}, []), s) return t(o.default, { ...e });
		let c = o ? t(z, {
			kind: "error",
			children: E("page.failed")
		}) : t("p", {
			class: "soft",
			children: E("loading")
		});
		return n ? t(B, {
			title: E(n),
			children: c
		}) : c;
	};
}
// src/admin/sections/Agent.tsx
var io = J(() => y(() => import("./accounts-Account.js"), __vite__mapDeps([20,1,2,3,10,21,14,22]), import.meta.url)), ao = J(() => y(() => import("./accounts-Invite.js"), __vite__mapDeps([23,24,1,2,3,10,21,14]), import.meta.url));
function oo({ agent: e }) {
	return t(T, { children: [
		t(io, { agent: e }),
		!M.value && t(so, { agents: [e] }),
		t(co, { agent: e })
	] });
}
function so({ agents: n, onDone: r }) {
	let o = b(!1), s = b(null), { busy: c, error: l, run: u } = a(V), d = {
		count: n.length,
		name: n[0] ?? ""
	}, f = async () => {
		let e = {
			"If-Match": String(j.peek()),
			"Idempotency-Key": h()
		}, t = await or(i("POST /v1/admin/config/password-resets", {
			header: e,
			body: { agents: n },
			timeoutMs: ei
		}));
		s.value = t.passwords, cr(t.version);
	}, p = () => {
		s.value && r?.(), o.value = !1, s.value = null;
	}, [m, g] = s.value ?? [];
	return t(T, { children: [t(e, {
		small: !0,
		onClick: () => o.value = !0,
		children: E("agent.reset", d)
	}), o.value && t(dt, {
		title: E("agent.reset", d),
		action: s.value ? void 0 : E("agent.resetNow"),
		disabled: c.value,
		error: l.value,
		onSubmit: () => void u(f),
		onClose: p,
		children: [
			t("p", {
				role: "status",
				children: E(s.value ? "agent.resetDone" : "agent.resetExplain", d)
			}),
			m && !g && t(oa, {
				text: m.password,
				label: E("agent.temporary")
			}),
			g && t(e, {
				icon: ae,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(s.value ?? []),
				children: E("agent.download")
			})
		]
	})] });
}
function co({ agent: n }) {
	let r = b("closed"), { busy: o, error: s, run: c } = a(V), l = async () => {
		await i("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: n } }), r.value = "done";
	};
	return t(T, { children: [t(e, {
		small: !0,
		onClick: () => r.value = "asking",
		children: E("agent.signOut")
	}), r.value !== "closed" && t(dt, {
		title: E("agent.signOut"),
		action: r.value === "asking" ? E("agent.signOutNow") : void 0,
		disabled: o.value,
		error: s.value,
		onSubmit: () => void c(l),
		onClose: () => r.value = "closed",
		children: t("p", {
			role: "status",
			children: E(r.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: n })
		})
	})] });
}
// src/admin/sections/Integrations.tsx
var lo = 15e3, uo = 20, Y = new d(async () => (await w("GET /v1/admin/integrations", {})).integrations), es = at(() => Y.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function ts() {
	return t(B, {
		title: E("page.integrations"),
		children: t(R, {
			resource: Y,
			children: (e) => e.length === 0 ? t("p", { children: E("health.none") }) : e.map((e) => {
				let { kind: n, name: r } = e;
				return t("div", {
					class: "admin-status admin-rows",
					children: [t("h2", { children: t(L, {
						to: O(n) ? { section: n } : {
							section: n,
							name: r
						},
						children: W({
							section: n,
							name: r === n ? "" : r
						})
					}) }), t(rs, { integration: e })]
				}, `${n} ${r}`);
			})
		})
	});
}
function ns({ section: e, name: n }) {
	let r = (Y.data.value ?? []).filter((t) => t.kind === e && (!n || t.name === n));
	return r.length === 0 ? null : t("section", {
		class: "admin-status admin-rows",
		"aria-label": E("health.title"),
		children: [
			r.map((n) => t(rs, {
				integration: n,
				isNamed: e === "push"
			}, n.name)),
			e === "channel" && t(os, { name: n }),
			(e === "channel" || e === "webhook") && t(cs, { name: n })
		]
	});
}
function rs({ integration: { kind: n, name: r, status: i, nodes: o }, isNamed: s }) {
	let c = b(null), { busy: l, error: u, run: d } = a(V), f = async () => {
		c.value = null, c.value = await w("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: n,
				name: r
			},
			timeoutMs: ei
		}), Y.load();
	};
	return t(T, { children: [
		t("div", {
			class: "row",
			children: [t("b", {
				class: i === "failing" ? "failing" : "",
				children: [s && `${r}: `, E(`health.${i}`)]
			}), t(e, {
				small: !0,
				"aria-disabled": l.value,
				"aria-label": E("health.testLabel", { name: r }),
				onClick: () => void d(f),
				children: E("health.test")
			})]
		}),
		o.map((e) => t(is, {
			section: n,
			...e
		}, e.node)),
		t("div", {
			role: "status",
			children: l.value ? E("health.testing") : c.value && t(as, {
				section: n,
				...c.value
			})
		}),
		t(m, { text: u.value })
	] });
}
function is({ node: e, last_success_at: n, last_error: r, circuit_open: i, section: a }) {
	let o = [
		e,
		i && E("health.open"),
		n && E("health.success", { time: S(n) }),
		r && E("health.error", { time: S(r.at) })
	];
	return t("p", {
		class: "soft",
		children: [
			o.filter(Boolean).join(" · "),
			" ",
			r && t(q, {
				section: a,
				text: `(${r.detail})`
			})
		]
	});
}
function as({ stage: e, duration_ms: n, detail: r, findings: i, section: a }) {
	return t(z, {
		kind: e ? "warning" : "info",
		children: [
			e ? E(`health.stage.${e}`) : E("health.passed", { time: n }),
			" ",
			t(q, {
				section: a,
				text: r
			}),
			t("ul", {
				class: "admin-words",
				children: i.map(({ text: e, fix: n }) => t("li", { children: t(q, { text: n ? `${e} ${n}` : e }) }, e))
			})
		]
	});
}
function os({ name: e }) {
	let n = dr(() => w("GET /v1/channels", {}), lo, j.value).data.value?.channels.find((t) => t.name === e);
	return n ? t(ss, { ...n }) : null;
}
function ss({ status: e, last_received_at: n, last_bad_signature_at: r, last_error: i }) {
	return t(T, { children: [
		e !== "ok" && t(z, {
			kind: "warning",
			children: [
				E(`channel.${e}`),
				".",
				" ",
				i && t(q, { text: [i.detail, i.fix].filter(Boolean).join(" ") })
			]
		}),
		n && t("p", {
			class: "soft",
			children: E("channel.received", { time: S(n) })
		}),
		r && t("p", {
			class: "soft",
			children: E("channel.badSignature", { time: S(r) })
		})
	] });
}
function cs({ name: n }) {
	let r = b(!1);
	return t(T, { children: [t(e, {
		small: !0,
		"aria-expanded": r.value,
		onClick: () => r.value = !r.value,
		children: E("failed.title")
	}), r.value && t(ls, { name: n })] });
}
function ls({ name: e }) {
	let n = l(() => w("GET /v1/records", { query: {
		undelivered: e,
		limit: uo
	} }), e);
	return n.problem.value?.status === 403 ? t("p", { children: E("failed.forbidden") }) : t(R, {
		resource: n,
		children: ({ records: e, cursor: n }) => t(T, { children: [
			e.length === 0 && t("p", { children: E("failed.none") }),
			t("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: n, started: r }) => t("li", { children: t("a", {
					href: `${C("history")}?session=${e}`,
					children: `${S(r)} · ${n}`
				}) }, e))
			}),
			n && e.length > 0 && t("p", {
				class: "soft",
				children: E("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Members.tsx
var X = 30;
function us({ section: e, name: n }) {
	let r = I(), i = lt(), a = b(""), o = D("agent") > X, s = l(() => da("agent", {
		q: a.peek() || (D("agent") > X ? n : ""),
		limit: X
	}), n, `${j} ${a}`), c = ({ values: t }, n = `${e}s`) => nr(t[n]).map(String), u = (e) => c(e, "roles").some((e) => /^(agent|bot)$/i.test(e)), d = eo(s.data.value ?? [], r.entries.value)("agent"), f = e === "queue" ? d.filter(u) : d, p = (e) => c(e).includes(n), m = (t) => r.put(t, {
		...t.values,
		[`${e}s`]: sa(c(t), n)
	}), h = s.data.value && !o && D("sign_in") === 0 && !f.some(p), g = E(`members.${e}`);
	return t("div", {
		class: "admin-fields",
		children: t("div", {
			class: "admin-field",
			role: "group",
			"aria-labelledby": i,
			"aria-describedby": `${i}-notes`,
			children: [t("span", {
				class: "name",
				id: i,
				children: g
			}), t("div", { children: [t("div", {
				class: "control admin-rows",
				children: [o && t(la, {
					label: E("members.search"),
					onSearch: (e) => a.value = e
				}), t(R, {
					resource: s,
					children: () => t("div", {
						class: "admin-checks",
						children: f.map((e) => t(ua, {
							checked: p(e),
							onToggle: () => m(e),
							children: [e.title, f.some((t) => t !== e && t.title === e.title) && ` (${e.name})`]
						}, e.name))
					})
				})]
			}), t("div", {
				class: "admin-notes",
				id: `${i}-notes`,
				children: [h && t("p", {
					class: "warning",
					children: [
						t(ne, { size: "small" }),
						" ",
						E("members.none")
					]
				}), t("p", { children: [
					t(ia, {
						text: E(`members.${e}.about`),
						lang: document.documentElement.lang
					}),
					" ",
					o && E("members.more", { count: X })
				] })]
			})] })]
		})
	});
}
// src/admin/sections/Retention.tsx
var ds = 5;
function ec() {
	let e = cn(), n = l(() => ur("service", {
		limit: ds,
		cursor: e.cursors.peek().at(-1)
	}), "", `${j} ${e.cursor}`);
	return t(T, { children: [
		t(R, {
			resource: n,
			children: ({ version: e, entries: n }) => n.map(({ name: n, values: r }) => {
				let i = {
					section: "service",
					name: n,
					version: e,
					base: r
				};
				return t("div", {
					class: "admin-status admin-rows",
					role: "group",
					"aria-label": W(i),
					children: [t("h2", {
						dir: "auto",
						children: W(i)
					}), t(si, {
						stored: i,
						only: ["keep"]
					})]
				}, n);
			})
		}),
		t(on, {
			pages: e,
			next: n.data.value?.cursor
		}),
		t("h2", { children: E("retention.other") })
	] });
}
// src/admin/sections/Entry.tsx
var tc = J(() => y(() => import("./flow-FlowEditor.js"), __vite__mapDeps([25,1,2,26,3,10,12,8,27,28,4,29,30,31,32,33]), import.meta.url)), nc = J(() => y(() => import("./channel-ChannelSetup.js"), __vite__mapDeps([34,1,2,8,3,4,35,26,10,12,27,36,14,37,11,38]), import.meta.url)), rc = J(() => y(() => import("./service-ServicePage.js"), __vite__mapDeps([39,1,2,26,3,10,12,8,27,35,11,4,32,40,14,41]), import.meta.url));
function ic({ section: n, name: r }) {
	let i = I(), a = {
		section: n,
		name: r
	}, o = oi(a), s = o.data.value, c = i.find(a), l = (c ? c.values : s?.base) && !(["unit", "privacy"].includes(n) && sr.value) && t(T, { children: [n === "agent" && s?.base && t(oo, { agent: r }), t(e, {
		small: !0,
		bare: !0,
		onClick: () => {
			s && i.put(s, void 0), r && !s?.base && ri({ section: n });
		},
		children: E(r ? "entry.delete" : "entry.remove")
	})] });
	return t(B, {
		title: r ? K(c ?? s ?? a) : H(n),
		parent: r && t(L, {
			to: { section: n },
			children: H(n)
		}),
		actions: l,
		children: [
			!r && t(na, {
				section: n,
				path: [],
				schema: F(n)
			}),
			n === "privacy" && t(ec, {}),
			t(R, {
				resource: o,
				children: (e) => t(ac, { stored: e })
			})
		]
	});
}
function ac({ stored: e }) {
	let n = I(), { section: r, name: i } = e, a = n.find(e), { base: o } = a ?? e, s = a ? a.values : o, c = ai(n, e);
	if (!s) return t(oc, { stored: e });
	if (r === "flow") return t(tc, {
		stored: e,
		values: s,
		...c
	});
	let l = t(T, { children: [e.base && t(ns, {
		section: r,
		name: i
	}), c.errors.filter(({ key: e }) => !e).map(({ message: e }) => t(z, {
		kind: "error",
		children: t(ia, {
			text: e,
			section: r,
			name: i
		})
	}, e))] });
	return r === "channel" ? t(nc, {
		stored: e,
		values: s,
		status: l
	}) : t(T, { children: [
		l,
		(r === "queue" || r === "unit" && !sr.value) && t(us, {
			section: r,
			name: i
		}),
		r === "service" ? t(rc, {
			stored: e,
			values: s
		}) : t(si, { stored: e })
	] });
}
function oc({ stored: n }) {
	let r = I(), i = r.find(n) !== void 0;
	return n.name && !i ? t("p", { children: E("entry.missing", { name: n.name }) }) : t("div", {
		class: "admin-rows",
		children: [t("p", { children: E(i ? "entry.deleted" : "entry.notSetUp") }), t(e, {
			onClick: () => i ? r.revert(n, []) : r.put(n, {}),
			children: E(i ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/shell/areas.ts
var sc = [
	{
		name: "home",
		Icon: tt,
		ids: ["page:"]
	},
	{
		name: "chat",
		Icon: it,
		ids: [
			"service",
			"hours",
			"push",
			"service_defaults"
		]
	},
	{
		name: "channels",
		Icon: p,
		ids: [
			"channel",
			"mail",
			"messaging"
		]
	},
	{
		name: "team",
		Icon: u,
		ids: [
			"agent",
			"page:import",
			"accounts",
			"sign_in"
		]
	},
	{
		name: "routing",
		Icon: s,
		ids: [
			"queue",
			"skill",
			"workbin",
			"routing"
		]
	},
	{
		name: "automation",
		Icon: oe,
		ids: [
			"flow",
			"bot",
			"model"
		]
	},
	{
		name: "content",
		Icon: ee,
		ids: [
			"tag",
			"link:articles",
			"knowledge",
			"link:responses"
		]
	},
	{
		name: "integrations",
		Icon: ct,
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
		Icon: re,
		ids: [
			"privacy",
			"page:privacy",
			"mask",
			"page:audit"
		]
	},
	{
		name: "settings",
		Icon: v,
		ids: [
			"page:versions",
			"unit",
			"contacts",
			"reports",
			"storage"
		]
	}
];
function cc() {
	let e = (e, t) => ({
		id: `page:${e}`,
		title: E(t),
		to: e ? { page: e } : {}
	});
	return [
		...(N.data.value?.["x-order"] ?? []).map((e) => ({
			id: e,
			title: H(e),
			to: { section: e }
		})),
		...ro.map(({ name: t, title: n }) => e(t, n)),
		e("", "page.home"),
		e("versions", "page.versions"),
		e("integrations", "page.integrations"),
		{
			id: "link:articles",
			title: E("nav.articles"),
			to: {},
			href: `${C("responses")}?tab=articles`
		},
		{
			id: "link:responses",
			title: E("nav.responses"),
			to: {},
			href: C("responses")
		}
	];
}
function Z() {
	let e = cc(), t = sc.flatMap(({ ids: e }) => e);
	return sc.map(({ name: n, Icon: r, ids: i }) => {
		let a = n === "settings" ? e.filter(({ id: e }) => !t.includes(e)) : [];
		return {
			name: n,
			Icon: r,
			places: [...i.flatMap((t) => e.filter((e) => e.id === t)), ...a]
		};
	});
}
function Q({ id: e }) {
	let { page: t = "", section: n } = x.value;
	return e === (t || !n ? `page:${t}` : n);
}
// src/admin/sections/Home.tsx
var lc = J(() => y(() => import("./setup-Checklist.js"), __vite__mapDeps([42,1,2,3,10,8,11,4,13,12,26,27,32,43,24,21,14,40,41,44]), import.meta.url));
function uc() {
	let n = j.value, r = l(async () => n > 1 ? en(n) : null, String(n)).data.value, i = !M.value && D("service") > 0, a = i ? to.value !== null : !M.value, o = t(e, {
		small: !0,
		bare: !0,
		onClick: () => to.value = a ? null : "team",
		children: E(a ? "home.hide" : "home.show")
	});
	return t(B, {
		title: E(a ? "home.steps" : "page.home"),
		actions: i && o,
		children: [
			k.value < 4 && t(z, {
				kind: "warning",
				children: [
					E(k.value < 3 ? "level.low" : "level.previous"),
					" ",
					t(L, {
						to: { section: "storage" },
						children: H("storage")
					})
				]
			}),
			r && t(ln, { detail: r }),
			t(a ? lc : dc, {}),
			r && !a && t(T, { children: [
				t("h2", { children: E("home.latest") }),
				t("p", { children: [
					t(L, {
						to: {
							page: "versions",
							version: String(n)
						},
						children: E("versions.number", { version: n })
					}),
					" ",
					t("span", {
						class: "soft",
						children: [nn(r.author), r.note].filter(Boolean).join(" · ")
					})
				] }),
				t(un, {
					changes: r.changes,
					count: r.change_count
				})
			] })
		]
	});
}
function dc() {
	return t("ul", {
		class: "admin-tasks",
		children: Z().map(({ name: e, Icon: n, places: [r] }) => e !== "home" && r && t("li", { children: t(L, {
			to: r.to,
			children: [
				t(n, { size: "large" }),
				t("b", { children: E(`area.${e}`) }),
				t("span", {
					class: "soft",
					children: E(`area.${e}.about`)
				})
			]
		}) }, e))
	});
}
// src/admin/sections/List.tsx
var el = {
	flow: J(() => y(() => import("./flow-FlowTemplates.js"), __vite__mapDeps([45,1,2,28,3,8,30,31,32,10,29]), import.meta.url)),
	channel: J(() => y(() => import("./channel-ChannelTiles.js"), __vite__mapDeps([46,1,2,47,48,49,50,28,3,8,10,30,31,32,36]), import.meta.url))
}, tl = 10, nl = ({ base: e, values: t }) => E(t ? e ? "state.changed" : "state.new" : "state.deleted");
function rl({ section: n }) {
	let i = I(), a = b(""), s = b(!1), c = b([]), u = cn(), d = l(() => ur(n, {
		q: a.peek(),
		cursor: u.cursors.peek().at(-1)
	}), n, JSON.stringify([
		j.value,
		a.value,
		u.cursor
	])), f = i.entries.value.filter((e) => e.section === n && !e.base), { field: p } = x.value, m = d.data.value?.total === 1 && f.length === 0 && !a.value && d.data.value.entries[0]?.name;
	r(() => {
		p && m && le({ name: m });
	}, [p, m]);
	let h = n === "agent" && !M.value, g = (e) => {
		u.cursors.value = [], a.value = e;
	}, _ = el[n], v = !_ || a.value !== "" || D(n) > tl, ee = !_ && t(e, {
		small: !0,
		icon: o,
		onClick: () => s.value = !0,
		children: E("list.new")
	});
	return t(B, {
		title: H(n),
		actions: t(T, { children: [ee, n === "agent" && t(ao, { primary: !0 })] }),
		children: [
			t(na, {
				section: n,
				path: [],
				schema: F(n)
			}),
			p && t(z, { children: E("list.choose", { label: G(n, p.split(".")) }) }),
			v && t("div", {
				class: "row wrap admin-search",
				children: [
					t(la, {
						label: E("list.search"),
						onSearch: g
					}),
					t("span", {
						class: "soft grow",
						role: "status",
						children: d.data.value && E("list.count", { count: d.data.value.total })
					}),
					c.value.length > 0 && t(so, {
						agents: c.value,
						onDone: () => c.value = []
					})
				]
			}),
			t(R, {
				resource: d,
				children: ({ entries: e }) => {
					let r = [...f.filter(({ name: t }) => !e.some((e) => e.name === t)), ...e];
					return r.length === 0 ? v && t("p", { children: E(a.value ? "list.noMatch" : "list.empty") }) : t(il, {
						section: n,
						rows: r,
						selected: h ? c : void 0
					});
				}
			}),
			t(on, {
				pages: u,
				next: d.data.value?.cursor
			}),
			_ && t(_, {}),
			s.value && t(no, {
				section: n,
				onClose: () => s.value = !1
			})
		]
	});
}
function il({ section: e, rows: n, selected: r }) {
	let i = I(), a = lr(e), o = ca(a, rr(a, void 0)).filter(({ name: t }) => !ci(e, [t])), { field: s } = x.value, c = n.map(({ name: e }) => e), l = new Set(r?.value), u = c.every((e) => l.has(e));
	return t("table", {
		class: "admin-table admin-entries",
		children: [t("thead", { children: t("tr", { children: [
			r && t("td", { children: t("input", {
				type: "checkbox",
				"aria-label": E("list.selectAll"),
				checked: u,
				onChange: () => {
					let e = [...l].filter((e) => !c.includes(e));
					r && (r.value = u ? e : [...e, ...c]);
				}
			}) }),
			t("th", { children: E("list.name") }),
			o.map(({ name: n }) => t("th", { children: G(e, [n]) }, n))
		] }) }), t("tbody", { children: n.map(({ name: n, values: a }) => {
			let c = i.find({
				section: e,
				name: n
			});
			return t("tr", { children: [
				r && t("td", { children: t("input", {
					type: "checkbox",
					"aria-label": E("list.select", { name: n }),
					checked: l.has(n),
					onChange: () => r.value = sa(r.value, n)
				}) }),
				t("th", {
					scope: "row",
					children: [
						t(L, {
							to: {
								section: e,
								name: n,
								...s && { field: s }
							},
							children: K(c ?? {
								section: e,
								name: n,
								values: a
							})
						}),
						" ",
						c && t("span", {
							class: "chip",
							children: nl(c)
						}),
						e === "agent" && t("p", {
							class: "soft small-text",
							children: [...new Set([n, a?.email ?? n])].join(" · ")
						})
					]
				}),
				o.map(({ name: e, schema: n }) => {
					let r = er(c?.values ?? a, e) ?? ti(n);
					return t("td", { children: r === void 0 ? "" : U(n, r) }, e);
				})
			] }, n);
		}) })]
	});
}
// src/admin/shell/synonyms.ts
var al = {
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
	"accounts.second_factor": "2FA MFA two-factor",
	sign_in: "SSO single sign-on"
}, ol = 12;
function sl() {
	let e = N.data.value ?? {}, t = Z().flatMap(({ name: e, places: t }) => t.map((t) => ({
		...t,
		context: E(`area.${e}`),
		words: [
			t.id,
			ea(t.id, []),
			F(t.id).description
		]
	}))), n = ra(e).filter(({ section: e, path: t }) => !ci(e, t)).map((t) => {
		let { section: n, path: r } = t, i = aa(e, t), a = [n, ...r].join(".");
		return {
			id: a,
			title: G(n, r),
			to: ta(t),
			context: [H(n), di(n, r.slice(0, -1))].filter(Boolean).join(" › "),
			words: [
				a,
				ea(n, r),
				i.description,
				li(i["x-group"] ?? ""),
				...dn(i).map(ui)
			]
		};
	});
	return [...t, ...n];
}
function cl(e) {
	let t = n(e).trim(), r = (...e) => {
		let r = n(e.join(" "));
		return t.split(/\s+/).every((e) => r.includes(e));
	}, i = ({ id: e, title: i, context: a }) => [
		n(i) === t,
		r(i),
		r(i, a, al[e]),
		!0
	].indexOf(!0);
	return sl().filter(({ id: e, title: t, context: n, words: i }) => r(t, n, al[e], ...i)).sort((e, t) => i(e) - i(t));
}
function ll({ query: e }) {
	let n = cl(e);
	return t(T, { children: [t("p", {
		class: "soft small-text",
		role: "status",
		children: n.length > 0 ? E("reference.found", {
			shown: Math.min(ol, n.length),
			count: n.length
		}) : E("search.none")
	}), t("ul", {
		class: "admin-results",
		children: n.slice(0, ol).map(({ id: e, title: n, context: r, to: i, href: a }) => t("li", { children: t(L, {
			to: a ?? i,
			children: [
				t("span", { children: n }),
				" ",
				t("span", {
					class: "soft small-text",
					children: r
				})
			]
		}) }, e))
	})] });
}
// src/admin/shell/Navigation.tsx
var ul = 100;
function dl() {
	let n = b(!1), r = b(""), i = ut(null);
	return se(() => {
		n.value = !1, r.value = "";
	}, [x.value]), t("nav", {
		ref: i,
		class: `admin-nav ${n.value ? "expanded" : ""}`,
		"aria-label": E("title"),
		onKeyDown: (e) => {
			let t = [...i.current?.querySelectorAll("[type=search], .admin-results a") ?? []], n = t.indexOf(e.target);
			if (!(n < 0 || e.isComposing)) {
				if (e.key === "ArrowDown") t[n + 1]?.focus();
				else if (e.key === "ArrowUp") t[n - 1]?.focus();
				else if (e.key === "Enter" && n === 0) t[1]?.click();
				else if (e.key === "Escape") r.value = "", t[0]?.focus();
				else return;
				e.preventDefault();
			}
		},
		children: [
			t("div", {
				class: "row",
				children: [t(e, {
					bare: !0,
					class: "admin-menu",
					icon: f,
					"aria-expanded": n.value,
					onClick: () => n.value = !n.value,
					children: E("nav.menu")
				}), t("input", {
					type: "search",
					class: "field",
					maxLength: ul,
					"aria-label": E("search.label"),
					placeholder: E("search.label"),
					value: r.value,
					onInput: ({ currentTarget: e }) => r.value = e.value
				})]
			}),
			r.value.trim() ? t(ll, { query: r.value }) : t(eu, {}),
			t(ua, {
				checked: P.value,
				onToggle: () => P.value = !P.value,
				children: E("nav.technical")
			})
		]
	});
}
function eu() {
	let e = es.value;
	return t("ul", {
		class: "admin-areas",
		children: Z().map(({ name: n, Icon: r, places: i }) => t("li", {
			class: i.some(Q) ? "open" : "",
			children: [t(L, {
				to: i[0]?.to ?? {},
				"aria-current": i.length === 1 && i.some(Q) ? "page" : void 0,
				children: [
					t(r, {}),
					t("span", {
						class: "cut grow",
						children: E(`area.${n}`)
					}),
					" ",
					n === "integrations" && e > 0 && t("b", {
						class: "failing small-text",
						children: E("health.count", { count: e })
					})
				]
			}), i.length > 1 && t("ul", { children: i.map((e) => t(tu, { place: e }, e.id)) })]
		}, n))
	});
}
function tu({ place: e }) {
	let { id: n, title: r, to: i, href: a } = e, o = I().entries.value.some(({ section: e }) => e === n);
	return t("li", { children: t(L, {
		to: a ?? i,
		"aria-current": Q(e) ? "page" : void 0,
		children: [
			t("span", {
				class: "cut grow",
				children: r
			}),
			" ",
			o && t("span", {
				class: "unseen",
				children: E("state.changed")
			}),
			o ? t(ot, { size: "small" }) : t("span", {
				class: "soft small-text",
				children: !O(n) && D(n) || ""
			})
		]
	}) });
}
// src/admin/shell/RetentionBanner.tsx
var nu = 15e3, $ = 3;
function ru() {
	let e = dr(() => w("GET /v1/admin/retention", {}), nu, j.value).data.value, n = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return n.length === 0 && !e?.paused ? null : t("section", {
		class: "admin-banner",
		"aria-label": E("retention.title"),
		children: [
			e?.paused && t("p", { children: [
				E("retention.paused"),
				" ",
				t(L, {
					to: { page: "privacy" },
					children: E("page.privacy")
				})
			] }),
			n.slice(0, $).map(({ kind: e, service: n, keep: r, effective_at: i }) => t("p", { children: [
				E(`retention.${e}`, {
					service: K({
						section: "service",
						name: n ?? ""
					}),
					keep: U({ "x-kind": "duration" }, r),
					time: te(i)
				}),
				" ",
				t(L, {
					to: n ? {
						section: "service",
						name: n,
						field: "keep"
					} : { section: "privacy" },
					children: E("retention.review")
				})
			] }, `${e} ${n}`)),
			n.length > $ && t(L, {
				to: { page: "privacy" },
				children: E("words.more", { count: n.length - $ })
			})
		]
	});
}
// src/admin/shell/Console.tsx
var iu = new Map(ro.map(({ name: e, title: t, load: n }) => [e, J(n, t)]));
function au({ who: e }) {
	let n = ue(() => new rt(e, {
		store: new nt("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), i = ue(() => new ii(e.agent), []);
	r(() => (n.start(), () => n.stop()), []), r(() => g.value ? ar() : void 0, [g.value]);
	let a = g.value && A.problem.value?.status !== 403;
	return t(ni.Provider, {
		value: i,
		children: t(ie, {
			page: "admin",
			socket: n,
			status: a && t(ou, {}),
			children: a && A.data.value && N.data.value ? t(su, {}) : t("main", {
				class: "admin denied",
				children: t(B, {
					title: E("title"),
					children: a ? t(R, {
						resource: A.data.value ? N : A,
						children: () => null
					}) : t(z, {
						kind: "error",
						children: E("notAdmin")
					})
				})
			})
		})
	});
}
function ou() {
	return A.data.value ? t("span", {
		class: "cut",
		children: [E("status.version", { version: j.value }), M.value && ` · ${E("status.readOnly")}`]
	}) : null;
}
function su() {
	let e = I();
	return r(() => e.start(), []), r(() => void ir.load(), [j.value]), r(() => void Y.load(), [j.value]), r(() => tr(Y, lo), []), t("main", {
		class: "admin",
		children: [
			t(dl, {}),
			t("div", {
				class: "admin-page",
				children: [
					k.value >= 3 && t(ru, {}),
					t("div", {
						class: "admin-work",
						children: t(cu, {})
					}),
					t(rn, {})
				]
			}),
			t(tn, {})
		]
	});
}
function cu() {
	let { page: e, version: n, section: r, name: i = "" } = x.value, a = I().generation.value, o = iu.get(e ?? "");
	return o ? t(o, {}) : e === "integrations" ? t(ts, {}) : e === "versions" ? n ? t(an, { version: Number(n) }, n) : t(sn, {}) : !r || !F(r)["x-kind"] ? t(uc, {}) : !i && !O(r) ? t(rl, { section: r }, r) : t(ic, {
		section: r,
		name: O(r) ? "" : i
	}, `${r} ${i} ${a}`);
}
// src/admin/main.tsx
var lu = document.getElementById("page");
await ce(navigator.languages, c), lu && _(t(function() {
	let e = st.value;
	return e ? t(au, { who: e }, e.agent) : t(de, {});
}, {}), lu);
