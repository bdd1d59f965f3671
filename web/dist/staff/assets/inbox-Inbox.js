import { $t as e, F as t, Ft as n, Gn as r, I as i, In as a, J as o, Jt as s, L as c, M as l, N as u, Nn as d, P as f, Q as p, Qt as m, Sr as h, T as g, Vn as _, Y as v, Z as y, Zt as b, _r as x, cn as ee, dt as te, gn as S, ir as C, ln as w, mn as ne, mr as re, pn as T, pr as E, qn as D, rn as O, sn as k, sr as A, st as j, un as ie, vr as M, wn as N, xn as P, xr as F } from "./shared.js";
import { c as ae, d as oe, f as I, n as L, r as R, s as z, v as B } from "./work.js";
import { n as V, t as H } from "./Pager.js";
import { a as U, r as W } from "./talk.js";
import { N as G, o as K } from "./channels.js";
// src/desk/inbox/actions.ts
var q = ({ session: e }, t) => ({
	path: { session: e },
	body: {
		id: a(),
		...t
	}
}), J = async (e) => (await N("POST /v1/sessions/{session}/pull", q(e, e.agent ? { from: e.agent } : {})), V("done.taken")), se = ({ target: e, label: t }) => async (n) => {
	let r = C(t), i = "agent" in e && n.status === "parked" ? await ue(n) : null;
	return "agent" in e && i ? (await N("POST /v1/sessions/{session}/park", q(n, {
		...i,
		workbin: `agent:${e.agent}`
	})), V("done.moved", { name: r })) : (await N("POST /v1/sessions/{session}/transfer", q(n, e)), V("done.transferred", { name: r }));
}, ce = (e) => async (t) => (await N("POST /v1/sessions/{session}/tags", q(t, { add: [e] })), V("done.tagged", { name: T(e) })), le = (e) => async (t) => {
	if (t.status === "follow_up") return await N("POST /v1/follow-ups/{session}/dismiss", { path: { session: t.session } }), V("done.dismissed");
	await N("POST /v1/sessions/{session}/conclude", q(t, e ? { disposition: e } : {}));
	let n = await Y(t).catch(() => null);
	return V(n?.state === "online" ? "done.left" : "done.closed");
}, Y = ({ session: e }) => S("GET /v1/sessions/{session}", { path: { session: e } });
async function ue(e) {
	let { seq: t } = await Y(e), { parked: n } = await S("GET /v1/records/{session}", { path: { session: e.session } });
	return n && Date.parse(n.due) > d.now() ? {
		after: t,
		due: n.due,
		on_due: n.on_due
	} : null;
}
function X(e) {
	let { code: n } = e;
	return n === "not_assigned" || n === "not_in_session" ? V("failed.notYours") : n === "session_closed" || n === "session_stopped" ? V("failed.ended") : n === "no_target" ? V("failed.target") : t(e);
}
var de = class {
	constructor() {
		this.selected = E([]), this.results = E([]), this.total = E(0);
	}
	get isRunning() {
		return this.results.value.length < this.total.value;
	}
	select(e, t) {
		let n = this.selected.value.filter((t) => !e.includes(t));
		this.selected.value = t ? [...n, ...e] : n;
	}
	async run(e, t) {
		this.results.value = [], this.total.value = e.length;
		for (let n of e) {
			let e = await t(n).then((e) => ({
				entry: n,
				isDone: !0,
				text: e
			}), (e) => ({
				entry: n,
				isDone: !1,
				text: l(e, X)
			}));
			this.results.value = [...this.results.value, e], e.isDone && this.select([n.session], !1);
		}
	}
}, et = {
	assign: function({ entries: e, onRun: t, onClose: n }) {
		I();
		let r = A(""), i = oe(O.value), a = U(i, r.value), o = a && "agent" in a.target && e.every(({ status: e }) => e === "parked");
		return b(c, {
			title: V("assign.title", { count: e.length }),
			action: V("assign"),
			disabled: !a,
			onSubmit: () => a && t(se(a)),
			onClose: n,
			children: [
				b("p", {
					class: "soft",
					children: V("assign.hint")
				}),
				b(W, {
					name: "target",
					label: B("transfer.to"),
					choices: i,
					text: r.value,
					onText: (e) => r.value = e
				}),
				b("p", {
					class: "availability",
					role: "status",
					children: !o && a?.warning
				})
			]
		});
	},
	tag: function({ entries: t, onRun: n, onClose: r }) {
		return b(c, {
			title: V("tag.title", { count: t.length }),
			action: B("tags.add"),
			onSubmit: (e) => n(ce(String(e.get("tag")))),
			onClose: r,
			children: b(p, {
				name: "tag",
				label: V("tag.name"),
				choices: e().map((e) => ({
					value: e,
					label: T(e)
				}))
			})
		});
	},
	close: function({ entries: e, onRun: t, onClose: n }) {
		let r = e.filter(({ status: e }) => e !== "follow_up").map(({ service: e }) => w(e)?.dispositions ?? []), i = [...new Set(r.flat())].filter((e) => r.every((t) => t.length === 0 || t.includes(e)));
		return b(c, {
			title: V("close.title", { count: e.length }),
			action: V("close"),
			onSubmit: (e) => t(le(String(e.get("disposition") ?? ""))),
			onClose: n,
			children: [b("p", { children: V("close.hint") }), i.length > 0 && b(p, {
				name: "disposition",
				label: B("finish.result"),
				emptyLabel: V("close.none"),
				choices: i.map((e) => ({
					value: e,
					label: ee(e)
				}))
			})]
		});
	}
};
function tt({ entries: t, isBusy: n, onRun: r }) {
	let i = A(null), a = i.value && et[i.value], o = !n && t.some(({ status: e }) => e !== "closed"), s = !n && t.some(({ status: e }) => e !== "closed" && e !== "follow_up"), c = (e) => {
		i.value = null, r(e);
	};
	return b("div", {
		class: "row",
		role: "group",
		"aria-label": V("actions"),
		children: [
			b(y, {
				small: !0,
				disabled: !s,
				onClick: () => c(J),
				children: V("take")
			}),
			b(y, {
				small: !0,
				disabled: !s,
				onClick: () => i.value = "assign",
				children: V("assign")
			}),
			e().length > 0 && b(y, {
				small: !0,
				disabled: !s,
				onClick: () => i.value = "tag",
				children: V("tag")
			}),
			b(y, {
				small: !0,
				disabled: !o,
				onClick: () => i.value = "close",
				children: V("close")
			}),
			a && b(a, {
				entries: t,
				onRun: c,
				onClose: () => i.value = null
			})
		]
	});
}
function nt({ bulk: e }) {
	let t = x(null), [n, r] = [e.total.value, e.results.value], [i, a] = [r.filter(({ isDone: e }) => e), r.filter(({ isDone: e }) => !e)];
	return F(() => {
		document.activeElement?.matches("body, .list-tools button") && t.current?.focus();
	}, [r]), n === 0 ? null : b("section", {
		ref: t,
		class: "bulk-results",
		"aria-label": V("results"),
		tabIndex: -1,
		children: [b("div", {
			class: "row",
			children: [b("b", {
				class: "grow",
				role: "status",
				children: e.isRunning ? V("results.running", {
					number: r.length + 1,
					total: n
				}) : V("results.done", {
					done: i.length,
					total: n
				})
			}), b(y, {
				bare: !0,
				small: !0,
				icon: te,
				iconLabel: V("results.hide"),
				disabled: e.isRunning,
				onClick: () => e.total.value = 0
			})]
		}), b("ul", { children: [...a, ...i].map(({ entry: { session: e, nick: t }, isDone: n, text: r }) => b("li", {
			class: n ? "" : "failed",
			children: [b(n ? j : s, {}), b("span", { children: [
				b("bdi", { children: g(t, e) }),
				": ",
				r
			] })]
		}, e)) })]
	});
}
// src/desk/inbox/Entries.tsx
var rt = [
	"customer",
	"status",
	"owner",
	"queue",
	"time"
];
function Z({ entries: e, bulk: t, onOpen: n }) {
	let r = e.map(({ session: e }) => e), i = r.filter((e) => t.selected.value.includes(e)).length;
	return b("table", {
		class: "list-table selectable",
		children: [b("thead", { children: b("tr", { children: [b("td", {
			class: "cell-select",
			children: b("label", { children: b("input", {
				type: "checkbox",
				"aria-label": V("select.all"),
				checked: i === r.length,
				indeterminate: i > 0 && i < r.length,
				onChange: ({ currentTarget: e }) => t.select(r, e.checked)
			}) })
		}), rt.map((e) => b("th", {
			scope: "col",
			class: `cell-${e}`,
			children: V(`column.${e}`)
		}, e))] }) }), b("tbody", { children: e.map((e) => b(it, {
			entry: e,
			bulk: t,
			onOpen: n
		}, e.session)) })]
	});
}
var Q = ({ agent: e, workbin: t }) => t ? ne(t) : m(e ?? "");
function it({ entry: e, bulk: t, onOpen: n }) {
	let { session: r, status: i, queue: a, channel: o, tags: s, overdue: c } = e, l = g(e.nick, r), u = t.selected.value.includes(r);
	return b("tr", {
		class: u ? "selected" : "",
		children: [
			b("td", {
				class: "cell-select",
				children: b("label", { children: b("input", {
					type: "checkbox",
					"aria-label": V("select", { name: l }),
					checked: u,
					onChange: ({ currentTarget: e }) => t.select([r], e.checked)
				}) })
			}),
			b("th", {
				scope: "row",
				class: "cell-customer",
				children: b("div", {
					class: "row",
					children: [
						b("button", {
							type: "button",
							id: `entry-${r}`,
							onClick: () => n(e),
							children: b("bdi", { children: l })
						}),
						b(G, {
							channel: o ?? void 0,
							bare: !0
						}),
						s.map((e) => b("span", {
							class: "chip",
							children: T(e)
						}, e))
					]
				})
			}),
			b("td", { children: [
				V(`status.${i}`),
				" ",
				c && b("b", {
					class: "failed",
					children: B("line.overdue")
				})
			] }),
			b("td", { children: Q(e) || null }),
			b("td", { children: a && k(a) }),
			b("td", {
				class: "cell-time",
				children: b(at, { entry: e })
			})
		]
	});
}
function at({ entry: { status: e, at: t } }) {
	if (e === "waiting") return b(h, { children: V("waited", { time: D(v(t)) }) });
	let n = r(t, o.value);
	return b(h, { children: e === "parked" ? V("due", { time: n }) : n });
}
// src/desk/inbox/Reader.tsx
var ot = (e) => e?.focus();
function st({ desk: e, entry: t, onClose: r }) {
	let { session: i, status: a, service: o, channel: s, readable: c } = t, l = g(t.nick, i), u = a === "follow_up", d = f(async () => u ? S("GET /v1/follow-ups/{session}", { path: { session: i } }) : null, i);
	if (d.data.value) return b(ae, {
		desk: e,
		entry: d.data.value.entry,
		onClose: r
	});
	let p = u ? B(d.problem.value ? "followUp.gone" : "past.loads") : V("unreadable");
	return b("section", {
		ref: ot,
		tabIndex: -1,
		class: "sheet wide preview-sheet inbox-reader",
		"aria-label": B("sheet.title", { name: l }),
		children: [
			b("header", { children: [
				b(y, {
					bare: !0,
					small: !0,
					iconLabel: V("back"),
					onClick: r,
					children: b(n, { class: "back-arrow" })
				}),
				b("h2", {
					class: "cut",
					dir: "auto",
					children: l
				}),
				b(G, { channel: s ?? void 0 }),
				b("span", {
					class: "soft cut grow",
					children: ie(o)
				})
			] }),
			c && !u ? b(z, { session: i }) : b("div", {
				class: "empty",
				children: b("p", {
					role: "status",
					children: p
				})
			}),
			!u && b(ct, {
				desk: e,
				entry: t
			})
		]
	});
}
function ct({ desk: e, entry: t }) {
	let { busy: n, error: r, run: a } = u(X), { session: o, status: s, channel: c, nick: l } = t, d = () => J(t).then(() => e.showAssigned(o)), f = async (t) => {
		let { address: n } = await K(o);
		e.newMessage.value = {
			name: l,
			channel: t,
			identifiers: [{
				kind: "channel",
				scope: t,
				value: n,
				verified: !1
			}]
		};
	}, p = s === "waiting" || s === "parked" || P.value && ["active", "unassigned"].includes(s), m = [V(`status.${s}`), Q(t)].filter(Boolean).join(" · ");
	return b("div", {
		class: "done row",
		children: [
			b("div", {
				class: "grow",
				children: [s === "closed" && !c ? V("closed.web") : m, b(i, { text: r.value })]
			}),
			p && b(y, {
				primary: !0,
				disabled: n.value,
				onClick: () => void a(d),
				children: s === "parked" ? B("workbin.resume") : V(s === "active" ? "takeOver" : "take")
			}),
			s === "closed" && c && b(y, {
				primary: !0,
				onClick: () => void a(() => f(c)),
				children: V("reopen")
			})
		]
	});
}
// src/desk/inbox/Inbox.tsx
var $ = [
	"mine",
	"waiting",
	"parked",
	"follow_up",
	"all"
], lt = 5e3, ut = 1200;
function dt({ desk: e }) {
	let t = $.find((e) => e === L.value) ?? "mine", n = A(null), r = x(""), { value: i } = n;
	M(() => {
		i ? r.current = i.session : document.getElementById(`entry-${r.current}`)?.focus();
	}, [i]), M(() => {
		n.value = null;
	}, [L.value]);
	let a = function(e) {
		let t = (e) => P.value || O.value?.queues.some(({ queue: t, pull: n }) => n && t === e);
		return {
			waiting: (e?.queues ?? []).reduce((e, n) => e + (t(n.queue) ? n.waiting : 0), 0),
			follow_up: e?.follow_ups ?? 0
		};
	}(e.board.value);
	return b(h, { children: [i && b(st, {
		desk: e,
		entry: i,
		onClose: () => n.value = null
	}, i.session), b("section", {
		class: "sheet wide list-sheet",
		"aria-label": _("page.inbox"),
		hidden: !!i,
		children: [b("header", { children: [b("h2", { children: _("page.inbox") }), b("nav", {
			"aria-label": V("views"),
			children: $.map((e) => b("a", {
				href: `#inbox/${e}`,
				"aria-current": e === t ? "true" : void 0,
				children: [
					V(`view.${e}`),
					" ",
					!!a[e] && b("span", {
						class: "count",
						children: a[e]
					})
				]
			}, e))
		})] }), b(en, {
			desk: e,
			view: t,
			opened: n,
			hasAny: !!a[t]
		}, t)]
	})] });
}
function en({ desk: e, view: t, opened: n, hasAny: r }) {
	let a = A(""), o = A([]), s = {
		view: t,
		agent: a.value,
		cursor: o.value.at(-1) ?? ""
	}, c = f(() => S("GET /v1/inbox", { query: s }), JSON.stringify(s), `${r} ${!n.value}`), u = re(() => new de(), [c]), d = () => c.data.value?.entries.filter(({ session: e }) => u.selected.value.includes(e)) ?? [];
	F(() => R(() => d().length || n.value || void c.load(), lt), [c]);
	let p = async (t) => {
		await u.run(d(), t), e.workbins.refresh();
		for (let e of [0, ut]) setTimeout(() => void c.load(), e);
	}, m = (t) => {
		e.isActive(t.session) ? e.choose(t.session) : n.value = t;
	}, g = (e) => {
		a.value = e, o.value = [];
	}, [_, v, y] = [
		c.data.value,
		c.problem.value,
		d()
	];
	return b(h, { children: [
		b("div", {
			class: "row list-tools",
			children: [
				b(tt, {
					entries: y,
					isBusy: u.isRunning,
					onRun: (e) => void p(e)
				}),
				b("span", {
					class: "soft grow",
					children: y.length ? V("selected", { count: y.length }) : V(`order.${t}`)
				}),
				P.value && (t === "mine" || t === "all") && b("label", {
					class: "row",
					children: [V("agent"), b("select", {
						class: "field",
						value: a.value,
						onChange: ({ currentTarget: e }) => g(e.value),
						children: [b("option", {
							value: "",
							children: V(`agent.${t}`)
						}), O.value?.agents.map((e) => b("option", {
							value: e.agent,
							children: e.nick || e.agent
						}, e.agent))]
					})]
				})
			]
		}),
		_?.partial && b("p", {
			class: "notice",
			children: V(t === "parked" ? "partial.parked" : "partial")
		}),
		b(i, { text: v ? l(v) : "" }),
		b("div", {
			class: "list-rows",
			children: _?.entries.length ? b(Z, {
				entries: _.entries,
				bulk: u,
				onOpen: m
			}) : b("p", {
				role: "status",
				children: _ ? V(_.cursor || s.cursor ? "page.empty" : `empty.${t}`) : !v && V("loading")
			})
		}),
		b(nt, { bulk: u }),
		b(H, {
			cursors: o,
			next: _?.cursor
		})
	] });
}
export { dt as Inbox };
