const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./center.js","./Notice.js","./Sheet.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./Versions.js","./words.js","./Loaded.js","./Fold.js","./Consequences.js","./Copy.js","./Versions.css","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css","./accounts-Account.js","./requests.js","./Account.css","./accounts-Invite.js","./Invite.js","./flow-FlowEditor.js","./Fields.js","./Fields.css","./Tile.js","./Tile.css","./templates.js","./NewEntry.js","./FlowEditor.css","./channel-ChannelSetup.js","./EntryForm.js","./providers.js","./Advice.js","./ChannelSetup.css","./service-ServicePage.js","./Preview.js","./Preview.css","./setup-Checklist.js","./progress.js","./Checklist.css","./flow-FlowTemplates.js","./channel-ChannelTiles.js","./channels.js","./talk.js","./talk.css","./channels.css"])))=>i.map(i=>d[i]);
import { At as e, Bn as t, Cr as n, Et as r, Gn as i, Ht as a, I as o, In as s, Jn as c, L as l, Mt as u, N as d, Nt as ee, P as f, Sn as p, Sr as m, St as h, Ut as te, Z as g, Zt as _, _ as ne, _r as re, bn as v, dr as ie, f as ae, gn as y, gt as oe, h as se, ht as ce, it as le, j as ue, kn as de, m as et, mr as tt, nr as b, or as nt, p as x, pr as rt, pt as it, qt as at, rt as ot, sr as S, v as C, vr as st, wn as ct, x as w, xr as T, zt as lt } from "./shared.js";
import { a as ut, c as dt, i as en, l as tn, n as nn, o as rn, r as an, s as on, t as sn, u as cn } from "./Versions.js";
import { C as ln, D as un, G as dn, K as er, P as tr, S as nr, _ as E, a as rr, b as D, c as ir, d as O, f as ar, h as k, i as A, l as j, m as or, n as M, p as sr, q as N, s as cr, t as lr, u as P, v as F, y as ur } from "./center.js";
import { a as I, i as dr, n as ei, r as ti, t as L } from "./Link.js";
import { t as R } from "./Loaded.js";
import { t as z } from "./Notice.js";
import { t as B } from "./Sheet.js";
import { n as ni, r as ri, t as V } from "./EntryForm.js";
import { a as H, c as ii, d as U, f as ai, i as W, l as G, r as K, s as oi, t as si, u as ci } from "./words.js";
import { a as li, i as ui, n as di, o as ea, r as ta, s as na } from "./Fold.js";
import { n as ra } from "./Copy.js";
import { t as q } from "./Advice.js";
import { n as ia } from "./progress.js";
import { d as aa, n as oa, o as sa, s as ca } from "./Fields.js";
import { t as la } from "./NewEntry.js";
// src/admin/pages.ts
var ua = [
	{
		name: "import",
		title: "page.import",
		load: () => b(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5,6]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => b(() => import("./audit-AuditPage.js"), __vite__mapDeps([7,1,2,3,8,4,5,9,10,11,12,13,14,15,16]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => b(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([17,1,2,3,5,4,10,18,9,8,11,12,13,14,15,19]), import.meta.url)
	}
];
// src/admin/shell/Lazy.tsx
function J(e, n) {
	let r = rt(null), i = async () => {
		let n = await e();
		await nt(navigator.languages, t), r.value = n;
	};
	return function(e) {
		let { value: t } = r, a = t !== null && t !== "failed";
		if (T(() => {
			a || i().catch(() => r.value = "failed");
		}, []), a) return _(t.default, { ...e });
		let o = t ? _(z, {
			kind: "error",
			children: N("page.failed")
		}) : _("p", {
			class: "soft",
			children: N("loading")
		});
		return n ? _(B, {
			title: N(n),
			children: o
		}) : o;
	};
}
// src/admin/sections/Agent.tsx
var da = J(() => b(() => import("./accounts-Account.js"), __vite__mapDeps([20,1,2,3,10,21,14,22]), import.meta.url)), eo = J(() => b(() => import("./accounts-Invite.js"), __vite__mapDeps([23,24,1,2,3,10,21,14]), import.meta.url));
function to({ agent: e }) {
	return _(m, { children: [
		_(da, { agent: e }),
		!j.value && _(no, { agents: [e] }),
		_(ro, { agent: e })
	] });
}
function no({ agents: e, onDone: t }) {
	let n = S(!1), r = S(null), { busy: i, error: a, run: o } = d(H), c = {
		count: e.length,
		name: e[0] ?? ""
	}, u = async () => {
		let t = {
			"If-Match": String(M.peek()),
			"Idempotency-Key": s()
		}, n = await or(ct("POST /v1/admin/config/password-resets", {
			header: t,
			body: { agents: e },
			timeoutMs: lr
		}));
		r.value = n.passwords, sr(n.version);
	}, ee = () => {
		r.value && t?.(), n.value = !1, r.value = null;
	}, [f, p] = r.value ?? [];
	return _(m, { children: [_(g, {
		small: !0,
		onClick: () => n.value = !0,
		children: N("agent.reset", c)
	}), n.value && _(l, {
		title: N("agent.reset", c),
		action: r.value ? void 0 : N("agent.resetNow"),
		disabled: i.value,
		error: a.value,
		onSubmit: () => void o(u),
		onClose: ee,
		children: [
			_("p", {
				role: "status",
				children: N(r.value ? "agent.resetDone" : "agent.resetExplain", c)
			}),
			f && !p && _(ra, {
				text: f.password,
				label: N("agent.temporary")
			}),
			p && _(g, {
				icon: ce,
				onClick: () => function(e) {
					let t = e.map(({ name: e, password: t }) => `${e.replace(/^[+@-]/, "'$&")},${t}\r
`), n = URL.createObjectURL(new Blob(["name,password\r\n", ...t], { type: "text/csv" }));
					Object.assign(document.createElement("a"), {
						href: n,
						download: "passwords.csv"
					}).click(), setTimeout(() => URL.revokeObjectURL(n), 6e4);
				}(r.value ?? []),
				children: N("agent.download")
			})
		]
	})] });
}
function ro({ agent: e }) {
	let t = S("closed"), { busy: n, error: r, run: i } = d(H), a = async () => {
		await ct("POST /v1/admin/agents/{agent}/sign-out", { path: { agent: e } }), t.value = "done";
	};
	return _(m, { children: [_(g, {
		small: !0,
		onClick: () => t.value = "asking",
		children: N("agent.signOut")
	}), t.value !== "closed" && _(l, {
		title: N("agent.signOut"),
		action: t.value === "asking" ? N("agent.signOutNow") : void 0,
		disabled: n.value,
		error: r.value,
		onSubmit: () => void i(a),
		onClose: () => t.value = "closed",
		children: _("p", {
			role: "status",
			children: N(t.value === "asking" ? "agent.signOutExplain" : "agent.signOutDone", { name: e })
		})
	})] });
}
// src/admin/sections/Integrations.tsx
var io = 15e3, ao = 20, Y = new ue(async () => (await y("GET /v1/admin/integrations", {})).integrations), oo = ie(() => Y.data.value?.filter(({ status: e }) => e === "failing").length ?? 0);
function so() {
	return _(B, {
		title: N("page.integrations"),
		children: _(R, {
			resource: Y,
			children: (e) => e.length === 0 ? _("p", { children: N("health.none") }) : e.map((e) => {
				let { kind: t, name: n } = e;
				return _("div", {
					class: "admin-status admin-rows",
					children: [_("h2", { children: _(L, {
						to: P(t) ? { section: t } : {
							section: t,
							name: n
						},
						children: W({
							section: t,
							name: n === t ? "" : n
						})
					}) }), _(lo, { integration: e })]
				}, `${t} ${n}`);
			})
		})
	});
}
function co({ section: e, name: t }) {
	let n = (Y.data.value ?? []).filter((n) => n.kind === e && (!t || n.name === t));
	return n.length === 0 ? null : _("section", {
		class: "admin-status admin-rows",
		"aria-label": N("health.title"),
		children: [
			n.map((t) => _(lo, {
				integration: t,
				isNamed: e === "push"
			}, t.name)),
			e === "channel" && _(ts, { name: t }),
			(e === "channel" || e === "webhook") && _(rs, { name: t })
		]
	});
}
function lo({ integration: { kind: e, name: t, status: n, nodes: r }, isNamed: i }) {
	let a = S(null), { busy: s, error: c, run: l } = d(H), u = async () => {
		a.value = null, a.value = await y("POST /v1/admin/integrations/{kind}/{name}/test", {
			path: {
				kind: e,
				name: t
			},
			timeoutMs: lr
		}), Y.load();
	};
	return _(m, { children: [
		_("div", {
			class: "row",
			children: [_("b", {
				class: n === "failing" ? "failing" : "",
				children: [i && `${t}: `, N(`health.${n}`)]
			}), _(g, {
				small: !0,
				"aria-disabled": s.value,
				"aria-label": N("health.testLabel", { name: t }),
				onClick: () => void l(u),
				children: N("health.test")
			})]
		}),
		r.map((t) => _(uo, {
			section: e,
			...t
		}, t.node)),
		_("div", {
			role: "status",
			children: s.value ? N("health.testing") : a.value && _(es, {
				section: e,
				...a.value
			})
		}),
		_(o, { text: c.value })
	] });
}
function uo({ node: e, last_success_at: t, last_error: n, circuit_open: r, section: a }) {
	let o = [
		e,
		r && N("health.open"),
		t && N("health.success", { time: i(t) }),
		n && N("health.error", { time: i(n.at) })
	];
	return _("p", {
		class: "soft",
		children: [
			o.filter(Boolean).join(" · "),
			" ",
			n && _(q, {
				section: a,
				text: `(${n.detail})`
			})
		]
	});
}
function es({ stage: e, duration_ms: t, detail: n, findings: r, section: i }) {
	return _(z, {
		kind: e ? "warning" : "info",
		children: [
			e ? N(`health.stage.${e}`) : N("health.passed", { time: t }),
			" ",
			_(q, {
				section: i,
				text: n
			}),
			_("ul", {
				class: "admin-words",
				children: r.map(({ text: e, fix: t }) => _("li", { children: _(q, { text: t ? `${e} ${t}` : e }) }, e))
			})
		]
	});
}
function ts({ name: e }) {
	let t = er(() => y("GET /v1/channels", {}), io, M.value).data.value?.channels.find((t) => t.name === e);
	return t ? _(ns, { ...t }) : null;
}
function ns({ status: e, last_received_at: t, last_bad_signature_at: n, last_error: r }) {
	return _(m, { children: [
		e !== "ok" && _(z, {
			kind: "warning",
			children: [
				N(`channel.${e}`),
				".",
				" ",
				r && _(q, { text: [r.detail, r.fix].filter(Boolean).join(" ") })
			]
		}),
		t && _("p", {
			class: "soft",
			children: N("channel.received", { time: i(t) })
		}),
		n && _("p", {
			class: "soft",
			children: N("channel.badSignature", { time: i(n) })
		})
	] });
}
function rs({ name: e }) {
	let t = S(!1);
	return _(m, { children: [_(g, {
		small: !0,
		"aria-expanded": t.value,
		onClick: () => t.value = !t.value,
		children: N("failed.title")
	}), t.value && _(is, { name: e })] });
}
function is({ name: e }) {
	let t = f(() => y("GET /v1/records", { query: {
		undelivered: e,
		limit: ao
	} }), e);
	return t.problem.value?.status === 403 ? _("p", { children: N("failed.forbidden") }) : _(R, {
		resource: t,
		children: ({ records: e, cursor: t }) => _(m, { children: [
			e.length === 0 && _("p", { children: N("failed.none") }),
			_("ul", {
				class: "admin-words",
				children: e.map(({ session: e, service: t, started: n }) => _("li", { children: _("a", {
					href: `${C("history")}?session=${e}`,
					children: `${i(n)} · ${t}`
				}) }, e))
			}),
			t && e.length > 0 && _("p", {
				class: "soft",
				children: N("failed.newest", { count: e.length })
			})
		] })
	});
}
// src/admin/sections/Retention.tsx
var as = 5;
function os() {
	let e = on(), t = f(() => ar("service", {
		limit: as,
		cursor: e.cursors.peek().at(-1)
	}), "", `${M} ${e.cursor}`);
	return _(m, { children: [
		_(R, {
			resource: t,
			children: ({ version: e, entries: t }) => t.map(({ name: t, values: n }) => {
				let r = {
					section: "service",
					name: t,
					version: e,
					base: n
				};
				return _("div", {
					class: "admin-status admin-rows",
					role: "group",
					"aria-label": W(r),
					children: [_("h2", {
						dir: "auto",
						children: W(r)
					}), _(V, {
						stored: r,
						only: ["keep"]
					})]
				}, t);
			})
		}),
		_(rn, {
			pages: e,
			next: t.data.value?.cursor
		}),
		_("h2", { children: N("retention.other") })
	] });
}
// src/admin/sections/Entry.tsx
var ss = J(() => b(() => import("./flow-FlowEditor.js"), __vite__mapDeps([25,1,2,26,3,10,12,8,27,28,29,4,30,31,32]), import.meta.url)), cs = J(() => b(() => import("./channel-ChannelSetup.js"), __vite__mapDeps([33,1,2,8,3,4,34,26,10,12,27,35,14,36,11,37]), import.meta.url)), ls = J(() => b(() => import("./service-ServicePage.js"), __vite__mapDeps([38,1,2,26,3,10,12,8,27,34,11,4,31,39,14,40]), import.meta.url));
function us({ section: e, name: t }) {
	let n = I(), r = {
		section: e,
		name: t
	}, i = ri(r), a = i.data.value, o = n.find(r), s = (o ? o.values : a?.base) && !(e === "unit" && ir.value) && _(m, { children: [e === "agent" && a?.base && _(to, { agent: t }), _(g, {
		small: !0,
		bare: !0,
		onClick: () => {
			a && n.put(a, void 0), t && !a?.base && ei({ section: e });
		},
		children: N(t ? "entry.delete" : "entry.remove")
	})] });
	return _(B, {
		title: t ? K(o ?? a ?? r) : U(e),
		parent: t && _(L, {
			to: { section: e },
			children: U(e)
		}),
		actions: s,
		children: [
			!t && _(di, {
				section: e,
				path: [],
				schema: F(e)
			}),
			e === "privacy" && _(os, {}),
			_(R, {
				resource: i,
				children: (e) => _(ds, { stored: e })
			})
		]
	});
}
function ds({ stored: e }) {
	let t = I(), { section: n, name: r } = e, i = t.find(e), { base: a } = i ?? e, o = i ? i.values : a, s = ni(t, e);
	if (!o) return _(ec, { stored: e });
	if (n === "flow") return _(ss, {
		stored: e,
		values: o,
		...s
	});
	let c = _(m, { children: [e.base && _(co, {
		section: n,
		name: r
	}), s.errors.filter(({ key: e }) => !e).map(({ message: e }) => _(z, {
		kind: "error",
		children: _(ta, {
			text: e,
			section: n,
			name: r
		})
	}, e))] });
	return n === "channel" ? _(cs, {
		stored: e,
		values: o,
		status: c
	}) : _(m, { children: [c, n === "service" ? _(ls, {
		stored: e,
		values: o
	}) : _(V, { stored: e })] });
}
function ec({ stored: e }) {
	let t = I(), n = t.find(e) !== void 0;
	return e.name && !n ? _("p", { children: N("entry.missing", { name: e.name }) }) : _("div", {
		class: "admin-rows",
		children: [_("p", { children: N(n ? "entry.deleted" : "entry.notSetUp") }), _(g, {
			onClick: () => n ? t.revert(e, []) : t.put(e, {}),
			children: N(n ? "entry.keep" : "entry.setUp")
		})]
	});
}
// src/admin/shell/areas.ts
var tc = [
	{
		name: "home",
		Icon: it,
		ids: ["page:"]
	},
	{
		name: "chat",
		Icon: le,
		ids: [
			"service",
			"hours",
			"push",
			"service_defaults"
		]
	},
	{
		name: "channels",
		Icon: u,
		ids: [
			"channel",
			"mail",
			"messaging"
		]
	},
	{
		name: "team",
		Icon: e,
		ids: [
			"agent",
			"page:import",
			"accounts",
			"sign_in"
		]
	},
	{
		name: "routing",
		Icon: te,
		ids: [
			"queue",
			"skill",
			"workbin",
			"routing"
		]
	},
	{
		name: "automation",
		Icon: ot,
		ids: [
			"flow",
			"bot",
			"model"
		]
	},
	{
		name: "content",
		Icon: a,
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
		Icon: at,
		ids: [
			"privacy",
			"page:privacy",
			"mask",
			"page:audit"
		]
	},
	{
		name: "settings",
		Icon: lt,
		ids: [
			"page:versions",
			"unit",
			"contacts",
			"reports",
			"storage"
		]
	}
];
function nc() {
	let e = (e, t) => ({
		id: `page:${e}`,
		title: N(t),
		to: e ? { page: e } : {}
	});
	return [
		...(E.data.value?.["x-order"] ?? []).map((e) => ({
			id: e,
			title: U(e),
			to: { section: e }
		})),
		...ua.map(({ name: t, title: n }) => e(t, n)),
		e("", "page.home"),
		e("versions", "page.versions"),
		e("integrations", "page.integrations"),
		{
			id: "link:articles",
			title: N("nav.articles"),
			to: {},
			href: `${C("responses")}?tab=articles`
		},
		{
			id: "link:responses",
			title: N("nav.responses"),
			to: {},
			href: C("responses")
		}
	];
}
function X() {
	let e = nc(), t = tc.flatMap(({ ids: e }) => e);
	return tc.map(({ name: n, Icon: r, ids: i }) => {
		let a = n === "settings" ? e.filter(({ id: e }) => !t.includes(e)) : [];
		return {
			name: n,
			Icon: r,
			places: [...i.flatMap((t) => e.filter((e) => e.id === t)), ...a]
		};
	});
}
function Z({ id: e }) {
	let { page: t = "", section: n } = x.value;
	return e === (t || !n ? `page:${t}` : n);
}
// src/admin/sections/Home.tsx
var rc = J(() => b(() => import("./setup-Checklist.js"), __vite__mapDeps([41,1,2,3,10,8,11,4,13,12,26,27,31,42,24,21,14,39,40,43]), import.meta.url));
function ic() {
	let e = M.value, t = f(async () => e > 1 ? ut(e) : null, String(e)).data.value, n = !j.value && A("service") > 0, r = n ? ia.value !== null : !j.value, i = _(g, {
		small: !0,
		bare: !0,
		onClick: () => ia.value = r ? null : "team",
		children: N(r ? "home.hide" : "home.show")
	});
	return _(B, {
		title: N(r ? "home.steps" : "page.home"),
		actions: n && i,
		children: [
			O.value < 4 && _(z, {
				kind: "warning",
				children: [
					N(O.value < 3 ? "level.low" : "level.previous"),
					" ",
					_(L, {
						to: { section: "storage" },
						children: U("storage")
					})
				]
			}),
			t && _(sn, { detail: t }),
			_(r ? rc : ac, {}),
			t && !r && _(m, { children: [
				_("h2", { children: N("home.latest") }),
				_("p", { children: [
					_(L, {
						to: {
							page: "versions",
							version: String(e)
						},
						children: N("versions.number", { version: e })
					}),
					" ",
					_("span", {
						class: "soft",
						children: [en(t.author), t.note].filter(Boolean).join(" · ")
					})
				] }),
				_(cn, {
					changes: t.changes,
					count: t.change_count
				})
			] })
		]
	});
}
function ac() {
	return _("ul", {
		class: "admin-tasks",
		children: X().map(({ name: e, Icon: t, places: [n] }) => e !== "home" && n && _("li", { children: _(L, {
			to: n.to,
			children: [
				_(t, { size: "large" }),
				_("b", { children: N(`area.${e}`) }),
				_("span", {
					class: "soft",
					children: N(`area.${e}.about`)
				})
			]
		}) }, e))
	});
}
// src/admin/sections/List.tsx
var oc = {
	flow: J(() => b(() => import("./flow-FlowTemplates.js"), __vite__mapDeps([44,1,2,28,3,8,29,31,10,30]), import.meta.url)),
	channel: J(() => b(() => import("./channel-ChannelTiles.js"), __vite__mapDeps([45,1,2,46,47,48,49,28,3,8,29,10,31,35]), import.meta.url))
}, sc = 10, cc = ({ base: e, values: t }) => N(t ? e ? "state.changed" : "state.new" : "state.deleted");
function lc({ section: e }) {
	let t = I(), n = S(""), r = S(!1), i = S([]), a = on(), o = f(() => ar(e, {
		q: n.peek(),
		cursor: a.cursors.peek().at(-1)
	}), e, JSON.stringify([
		M.value,
		n.value,
		a.cursor
	])), s = t.entries.value.filter((t) => t.section === e && !t.base), { field: c } = x.value, l = o.data.value?.total === 1 && s.length === 0 && !n.value && o.data.value.entries[0]?.name;
	T(() => {
		c && l && ae({ name: l });
	}, [c, l]);
	let u = e === "agent" && !j.value, d = (e) => {
		a.cursors.value = [], n.value = e;
	}, p = oc[e], h = !p || n.value !== "" || A(e) > sc, te = !p && _(g, {
		small: !0,
		icon: ee,
		onClick: () => r.value = !0,
		children: N("list.new")
	});
	return _(B, {
		title: U(e),
		actions: _(m, { children: [te, e === "agent" && _(eo, { primary: !0 })] }),
		children: [
			_(di, {
				section: e,
				path: [],
				schema: F(e)
			}),
			c && _(z, { children: N("list.choose", { label: G(e, c.split(".")) }) }),
			h && _("div", {
				class: "row wrap admin-search",
				children: [
					_(sa, {
						label: N("list.search"),
						onSearch: d
					}),
					_("span", {
						class: "soft grow",
						role: "status",
						children: o.data.value && N("list.count", { count: o.data.value.total })
					}),
					i.value.length > 0 && _(no, {
						agents: i.value,
						onDone: () => i.value = []
					})
				]
			}),
			_(R, {
				resource: o,
				children: ({ entries: t }) => {
					let r = [...s.filter(({ name: e }) => !t.some((t) => t.name === e)), ...t];
					return r.length === 0 ? h && _("p", { children: N(n.value ? "list.noMatch" : "list.empty") }) : _(uc, {
						section: e,
						rows: r,
						selected: u ? i : void 0
					});
				}
			}),
			_(rn, {
				pages: a,
				next: o.data.value?.cursor
			}),
			p && _(p, {}),
			r.value && _(la, {
				section: e,
				onClose: () => r.value = !1
			})
		]
	});
}
function uc({ section: e, rows: t, selected: n }) {
	let r = I(), i = rr(e), a = oa(i, un(i, void 0)).filter(({ name: t }) => !ii(e, [t])), { field: o } = x.value, s = t.map(({ name: e }) => e), c = new Set(n?.value), l = s.every((e) => c.has(e));
	return _("table", {
		class: "admin-table admin-entries",
		children: [_("thead", { children: _("tr", { children: [
			n && _("td", { children: _("input", {
				type: "checkbox",
				"aria-label": N("list.selectAll"),
				checked: l,
				onChange: () => {
					let e = [...c].filter((e) => !s.includes(e));
					n && (n.value = l ? e : [...e, ...s]);
				}
			}) }),
			_("th", { children: N("list.name") }),
			a.map(({ name: t }) => _("th", { children: G(e, [t]) }, t))
		] }) }), _("tbody", { children: t.map(({ name: t, values: i }) => {
			let s = r.find({
				section: e,
				name: t
			});
			return _("tr", { children: [
				n && _("td", { children: _("input", {
					type: "checkbox",
					"aria-label": N("list.select", { name: t }),
					checked: c.has(t),
					onChange: () => n.value = aa(n.value, t)
				}) }),
				_("th", {
					scope: "row",
					children: [
						_(L, {
							to: {
								section: e,
								name: t,
								...o && { field: o }
							},
							children: K(s ?? {
								section: e,
								name: t,
								values: i
							})
						}),
						" ",
						s && _("span", {
							class: "chip",
							children: cc(s)
						}),
						e === "agent" && _("p", {
							class: "soft small-text",
							children: [...new Set([t, i?.email ?? t])].join(" · ")
						})
					]
				}),
				a.map(({ name: e, schema: t }) => {
					let n = tr(s?.values ?? i, e) ?? ln(t);
					return _("td", { children: n === void 0 ? "" : ai(t, n) }, e);
				})
			] }, t);
		}) })]
	});
}
// src/admin/shell/Search.tsx
var dc = 12;
function el() {
	let e = E.data.value ?? {}, t = X().flatMap(({ name: e, places: t }) => t.map((t) => ({
		...t,
		context: N(`area.${e}`),
		words: [
			t.id,
			li(t.id, []),
			F(t.id).description
		]
	}))), n = ea(e).filter(({ section: e, path: t }) => !ii(e, t)).map((t) => {
		let { section: n, path: r } = t, i = na(e, t), a = [n, ...r].join(".");
		return {
			id: a,
			title: G(n, r),
			to: ui(t),
			context: [U(n), ci(n, r.slice(0, -1))].filter(Boolean).join(" › "),
			words: [
				a,
				li(n, r),
				i.description,
				oi(i["x-group"] ?? ""),
				...nr(i).map(si)
			]
		};
	});
	return [...t, ...n];
}
function tl(e) {
	let t = w(e).trim(), n = (...e) => {
		let n = w(e.join(" "));
		return t.split(/\s+/).every((e) => n.includes(e));
	}, r = ({ title: e, context: r }) => [
		w(e) === t,
		n(e),
		n(e, r),
		!0
	].indexOf(!0);
	return el().filter(({ title: e, context: t, words: r }) => n(e, t, ...r)).sort((e, t) => r(e) - r(t));
}
function nl({ query: e }) {
	let t = tl(e);
	return _(m, { children: [_("p", {
		class: "soft small-text",
		role: "status",
		children: t.length > 0 ? N("reference.found", {
			shown: Math.min(dc, t.length),
			count: t.length
		}) : N("search.none")
	}), _("ul", {
		class: "admin-results",
		children: t.slice(0, dc).map(({ id: e, title: t, context: n, to: r, href: i }) => _("li", { children: _(L, {
			to: i ?? r,
			children: [
				_("span", { children: t }),
				" ",
				_("span", {
					class: "soft small-text",
					children: n
				})
			]
		}) }, e))
	})] });
}
// src/admin/shell/Navigation.tsx
var rl = 100;
function il() {
	let e = S(!1), t = S(""), n = re(null);
	return st(() => {
		e.value = !1, t.value = "";
	}, [x.value]), _("nav", {
		ref: n,
		class: `admin-nav ${e.value ? "expanded" : ""}`,
		"aria-label": N("title"),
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
			_("div", {
				class: "row",
				children: [_(g, {
					bare: !0,
					class: "admin-menu",
					icon: r,
					"aria-expanded": e.value,
					onClick: () => e.value = !e.value,
					children: N("nav.menu")
				}), _("input", {
					type: "search",
					class: "field",
					maxLength: rl,
					"aria-label": N("search.label"),
					placeholder: N("search.label"),
					value: t.value,
					onInput: ({ currentTarget: e }) => t.value = e.value
				})]
			}),
			t.value.trim() ? _(nl, { query: t.value }) : _(al, {}),
			_(ca, {
				checked: D.value,
				onToggle: () => D.value = !D.value,
				children: N("nav.technical")
			})
		]
	});
}
function al() {
	let e = oo.value;
	return _("ul", {
		class: "admin-areas",
		children: X().map(({ name: t, Icon: n, places: r }) => _("li", {
			class: r.some(Z) ? "open" : "",
			children: [_(L, {
				to: r[0]?.to ?? {},
				"aria-current": r.length === 1 && r.some(Z) ? "page" : void 0,
				children: [
					_(n, {}),
					_("span", {
						class: "cut grow",
						children: N(`area.${t}`)
					}),
					" ",
					t === "integrations" && e > 0 && _("b", {
						class: "failing small-text",
						children: N("health.count", { count: e })
					})
				]
			}), r.length > 1 && _("ul", { children: r.map((e) => _(ol, { place: e }, e.id)) })]
		}, t))
	});
}
function ol({ place: e }) {
	let { id: t, title: n, to: r, href: i } = e, a = I().entries.value.some(({ section: e }) => e === t);
	return _("li", { children: _(L, {
		to: i ?? r,
		"aria-current": Z(e) ? "page" : void 0,
		children: [
			_("span", {
				class: "cut grow",
				children: n
			}),
			" ",
			a && _("span", {
				class: "unseen",
				children: N("state.changed")
			}),
			a ? _(oe, { size: "small" }) : _("span", {
				class: "soft small-text",
				children: !P(t) && A(t) || ""
			})
		]
	}) });
}
// src/admin/shell/RetentionBanner.tsx
var sl = 15e3, Q = 3;
function cl() {
	let e = er(() => y("GET /v1/admin/retention", {}), sl, M.value).data.value, t = (e?.rules ?? []).flatMap(({ pending: e, ...t }) => e ? [{
		...t,
		...e
	}] : []);
	return t.length === 0 && !e?.paused ? null : _("section", {
		class: "admin-banner",
		"aria-label": N("retention.title"),
		children: [
			e?.paused && _("p", { children: [
				N("retention.paused"),
				" ",
				_(L, {
					to: { page: "privacy" },
					children: N("page.privacy")
				})
			] }),
			t.slice(0, Q).map(({ kind: e, service: t, keep: n, effective_at: r }) => _("p", { children: [
				N(`retention.${e}`, {
					service: K({
						section: "service",
						name: t ?? ""
					}),
					keep: ai({ "x-kind": "duration" }, n),
					time: c(r)
				}),
				" ",
				_(L, {
					to: t ? {
						section: "service",
						name: t,
						field: "keep"
					} : { section: "privacy" },
					children: N("retention.review")
				})
			] }, `${e} ${t}`)),
			t.length > Q && _(L, {
				to: { page: "privacy" },
				children: N("words.more", { count: t.length - Q })
			})
		]
	});
}
// src/admin/shell/Console.tsx
var ll = new Map(ua.map(({ name: e, title: t, load: n }) => [e, J(n, t)]));
function ul({ who: e }) {
	let t = tt(() => new et(e, {
		store: new de("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []), n = tt(() => new ti(e.agent), []);
	T(() => (t.start(), () => t.stop()), []), T(() => v.value ? cr() : void 0, [v.value]);
	let r = v.value && k.problem.value?.status !== 403;
	return _(dr.Provider, {
		value: n,
		children: _(ne, {
			page: "admin",
			socket: t,
			status: r && _(dl, {}),
			children: r && k.data.value && E.data.value ? _(eu, {}) : _("main", {
				class: "admin denied",
				children: _(B, {
					title: N("title"),
					children: r ? _(R, {
						resource: k.data.value ? E : k,
						children: () => null
					}) : _(z, {
						kind: "error",
						children: N("notAdmin")
					})
				})
			})
		})
	});
}
function dl() {
	return k.data.value ? _("span", {
		class: "cut",
		children: [N("status.version", { version: M.value }), j.value && ` · ${N("status.readOnly")}`]
	}) : null;
}
function eu() {
	let e = I();
	return T(() => e.start(), []), T(() => void ur.load(), [M.value]), T(() => void Y.load(), [M.value]), T(() => dn(Y, io), []), _("main", {
		class: "admin",
		children: [
			_(il, {}),
			_("div", {
				class: "admin-page",
				children: [
					O.value >= 3 && _(cl, {}),
					_("div", {
						class: "admin-work",
						children: _(tu, {})
					}),
					_(tn, {})
				]
			}),
			_(dt, {})
		]
	});
}
function tu() {
	let { page: e, version: t, section: n, name: r = "" } = x.value, i = I().generation.value, a = ll.get(e ?? "");
	return a ? _(a, {}) : e === "integrations" ? _(so, {}) : e === "versions" ? t ? _(nn, { version: Number(t) }, t) : _(an, {}) : !n || !F(n)["x-kind"] ? _(ic, {}) : !r && !P(n) ? _(lc, { section: n }, n) : _(us, {
		section: n,
		name: P(n) ? "" : r
	}, `${n} ${r} ${i}`);
}
// src/admin/main.tsx
var $ = document.getElementById("page");
await nt(navigator.languages, t), $ && n(_(function() {
	let e = p.value;
	return e ? _(ul, { who: e }, e.agent) : _(se, {});
}, {}), $);
