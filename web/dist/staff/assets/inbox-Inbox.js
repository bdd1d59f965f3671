import { $ as e, $t as t, Bt as n, Cr as r, D as i, Dr as a, En as o, Er as s, F as c, Fn as l, H as u, I as d, Kn as f, L as p, P as m, Qn as h, Rn as g, Sr as _, V as v, Vn as y, Xn as b, cn as x, et as S, fn as C, fr as w, ft as T, gt as E, hn as ee, in as D, kn as O, lr as k, mn as te, nn as A, nt as j, pn as ne, rn as M, rt as N, vn as P, vr as F, xn as I, yn as re, yr as ie } from "./shared.js";
import { F as L, f as ae, t as R } from "./channels.js";
import { c as oe, d as se, f as ce, i as le, n as z, r as B, v as V } from "./work.js";
import { n as H, r as U, t as W } from "./Pager.js";
import { a as ue, r as de } from "./talk.js";
import { n as et, t as tt } from "./FollowUpSheet.js";
// src/desk/inbox/actions.ts
var G = ({ session: e }, t) => ({
	path: { session: e },
	body: {
		id: y(),
		...t
	}
}), K = async (e) => (await O("POST /v1/sessions/{session}/pull", G(e, e.agent ? { from: e.agent } : {})), U("done.taken"));
async function q({ session: e, status: t, agent: n, readable: r }) {
	if (!r || t === "follow_up") return;
	let i = await I("GET /v1/inbox/{session}", { path: { session: e } });
	if (i.status === "active" && i.agent !== n) throw new J(U("failed.taken", { name: k(M(i.agent ?? "")) }));
	if (t === "parked" && i.status === "waiting") throw new J(U("failed.woken"));
}
var J = class extends Error {};
async function nt(e, t, n) {
	let r = n ? { due: new Date(g.now() + n).toISOString() } : null, i = e.status === "parked" ? await ot(e) : r;
	if (!i) return !1;
	try {
		return await O("POST /v1/sessions/{session}/park", G(e, {
			...i,
			workbin: `agent:${t}`
		})), !0;
	} catch (e) {
		if (e instanceof l && e.code === "not_async") return !1;
		throw e;
	}
}
var rt = ({ target: e, label: t }, n) => async (r) => {
	let i = k(t);
	return await q(r), "agent" in e && await nt(r, e.agent, n) ? U("done.moved", { name: i }) : (await O("POST /v1/sessions/{session}/transfer", G(r, e)), U("agent" in e ? "done.offered" : "done.transferred", { name: i }));
}, it = (e) => async (t) => (await O("POST /v1/sessions/{session}/tags", G(t, { add: [e] })), U("done.tagged", { name: P(e) })), at = (e) => async (t) => {
	if (t.status === "follow_up") return await O("POST /v1/follow-ups/{session}/dismiss", { path: { session: t.session } }), U("done.dismissed");
	await q(t), await O("POST /v1/sessions/{session}/conclude", G(t, e ? { disposition: e } : {}));
	let n = await Y(t).catch(() => null);
	return U(n?.state === "online" ? "done.left" : "done.closed");
}, Y = ({ session: e }) => I("GET /v1/sessions/{session}", { path: { session: e } });
async function ot(e) {
	let { seq: t } = await Y(e), { parked: n } = await I("GET /v1/records/{session}", { path: { session: e.session } });
	return n && Date.parse(n.due) > g.now() ? {
		after: t,
		due: n.due,
		on_due: n.on_due
	} : null;
}
function X(e) {
	let { code: t } = e;
	return t === "not_assigned" || t === "not_in_session" ? U("failed.notYours") : t === "session_closed" || t === "session_stopped" ? U("failed.ended") : t === "no_target" ? U("failed.target") : p(e);
}
var st = class {
	constructor() {
		this.selected = F([]), this.results = F([]), this.total = F(0);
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
				text: e instanceof J ? e.message : m(e, X)
			}));
			this.results.value = [...this.results.value, e], e.isDone && this.select([n.session], !1);
		}
	}
}, ct = [
	1,
	4,
	24
], lt = 36e5, ut = {
	assign: function({ entries: e, onRun: t, onClose: n }) {
		ce();
		let r = w(""), i = se(x.value), a = ue(i, r.value), o = x.value?.agents.find((e) => a && "agent" in a.target && e.agent === a.target.agent), s = e.filter(({ status: e }) => e !== "parked").length, c = w(null), l = o?.state === "ready" && o.load + s <= o.capacity, d = o && s > 0 ? c.value ?? (l ? 0 : 4) : 0;
		return A(u, {
			title: U("assign.title", { count: e.length }),
			action: U("assign"),
			disabled: !a,
			onSubmit: () => a && t(rt(a, d * lt)),
			onClose: n,
			children: [
				A(de, {
					name: "target",
					label: V("transfer.to"),
					choices: i,
					text: r.value,
					onText: (e) => r.value = e
				}),
				o && s > 0 && A(N, {
					label: U("assign.how"),
					value: String(d),
					choices: [0, ...ct].map((e) => ({
						value: String(e),
						label: U(e ? "assign.keep" : "assign.offer", { count: e })
					})),
					onChange: ({ currentTarget: e }) => c.value = Number(e.value)
				}),
				d > 0 && A("p", {
					class: "soft",
					children: U("assign.kept")
				}),
				o && s < e.length && A("p", {
					class: "soft",
					children: U("assign.hint")
				}),
				A("p", {
					class: "availability",
					role: "status",
					children: (!o || s > 0 && d === 0) && a?.warning
				})
			]
		});
	},
	tag: function({ entries: e, onRun: t, onClose: n }) {
		return A(u, {
			title: U("tag.title", { count: e.length }),
			action: V("tags.add"),
			onSubmit: (e) => t(it(String(e.get("tag")))),
			onClose: n,
			children: A(N, {
				name: "tag",
				label: U("tag.name"),
				choices: D().map((e) => ({
					value: e,
					label: P(e)
				}))
			})
		});
	},
	close: function({ entries: e, onRun: t, onClose: n }) {
		let r = e.filter(({ status: e }) => e !== "follow_up").map(({ service: e }) => te(e)?.dispositions ?? []), i = [...new Set(r.flat())].filter((e) => r.every((t) => t.length === 0 || t.includes(e)));
		return A(u, {
			title: U("close.title", { count: e.length }),
			action: U("close"),
			onSubmit: (e) => t(at(String(e.get("disposition") ?? ""))),
			onClose: n,
			children: [A("p", { children: U("close.hint") }), i.length > 0 && A(N, {
				name: "disposition",
				label: V("finish.result"),
				emptyLabel: U("close.none"),
				choices: i.map((e) => ({
					value: e,
					label: ne(e)
				}))
			})]
		});
	}
};
function dt({ entries: e, isBusy: t, onRun: n }) {
	let r = w(null), i = r.value && ut[r.value], a = !t && e.some(({ status: e }) => e !== "closed"), o = !t && e.some(({ status: e }) => e !== "closed" && e !== "follow_up"), s = (e) => {
		r.value = null, n(e);
	};
	return A("div", {
		class: "row",
		role: "group",
		"aria-label": U("actions"),
		children: [
			A(j, {
				small: !0,
				disabled: !o,
				onClick: () => s(K),
				children: U("take")
			}),
			A(j, {
				small: !0,
				disabled: !o,
				onClick: () => r.value = "assign",
				children: U("assign")
			}),
			D().length > 0 && A(j, {
				small: !0,
				disabled: !o,
				onClick: () => r.value = "tag",
				children: U("tag")
			}),
			A(j, {
				small: !0,
				disabled: !a,
				onClick: () => r.value = "close",
				children: U("close")
			}),
			i && A(i, {
				entries: e,
				onRun: s,
				onClose: () => r.value = null
			})
		]
	});
}
function en({ bulk: e }) {
	let n = _(null), [r, a] = [e.total.value, e.results.value], [o, c] = [a.filter(({ isDone: e }) => e), a.filter(({ isDone: e }) => !e)];
	return s(() => {
		document.activeElement?.matches("body, .list-tools button") && n.current?.focus();
	}, [a]), r === 0 ? null : A("section", {
		ref: n,
		class: "bulk-results",
		"aria-label": U("results"),
		tabIndex: -1,
		children: [A("div", {
			class: "row",
			children: [A("b", {
				class: "grow",
				role: "status",
				children: e.isRunning ? U("results.running", {
					number: a.length + 1,
					total: r
				}) : U("results.done", {
					done: o.length,
					total: r
				})
			}), A(j, {
				bare: !0,
				small: !0,
				icon: E,
				iconLabel: U("results.hide"),
				disabled: e.isRunning,
				onClick: () => e.total.value = 0
			})]
		}), A("ul", { children: [...c, ...o].map(({ entry: { session: e, nick: n }, isDone: r, text: a }) => A("li", {
			class: r ? "" : "failed",
			children: [A(r ? T : t, {}), A("span", { children: [
				A("bdi", { children: i(n, e) }),
				": ",
				a
			] })]
		}, e)) })]
	});
}
// src/desk/inbox/Entries.tsx
var tn = [
	"customer",
	"status",
	"owner",
	"queue",
	"time"
], nn = 3600;
function Z({ entries: e, bulk: t, onOpen: n }) {
	let r = e.map(({ session: e }) => e), i = r.filter((e) => t.selected.value.includes(e)).length;
	return A("table", {
		class: "list-table selectable",
		children: [A("thead", { children: A("tr", { children: [A("td", {
			class: "cell-select",
			children: A("label", { children: A("input", {
				type: "checkbox",
				"aria-label": U("select.all"),
				checked: i === r.length,
				indeterminate: i > 0 && i < r.length,
				onChange: ({ currentTarget: e }) => t.select(r, e.checked)
			}) })
		}), tn.map((e) => A("th", {
			scope: "col",
			class: `cell-${e}`,
			children: U(`column.${e}`)
		}, e))] }) }), A("tbody", { children: e.map((e) => A(an, {
			entry: e,
			bulk: t,
			onOpen: n
		}, e.session)) })]
	});
}
var Q = ({ agent: e, workbin: t }) => t ? re(t) : M(e ?? "");
function rn({ session: e, readable: t, status: n }) {
	let r = w(null);
	return s(() => {
		let i = t && (n !== "follow_up" || o.value);
		return R(e, () => i).then((e) => {
			i && (r.value = e);
		}), () => {
			i = !1;
		};
	}, [
		e,
		t,
		n === "unassigned",
		ae.value
	]), r.value;
}
function an({ entry: e, bulk: t, onOpen: n }) {
	let { session: r, status: a, queue: o, channel: s, tags: c, overdue: l } = e, u = rn(e), d = e.nick || (u?.nick ?? ""), f = i(d, r), p = t.selected.value.includes(r);
	return A("tr", {
		class: p ? "selected" : "",
		children: [
			A("td", {
				class: "cell-select",
				children: A("label", { children: A("input", {
					type: "checkbox",
					"aria-label": U("select", { name: f }),
					checked: p,
					onChange: ({ currentTarget: e }) => t.select([r], e.checked)
				}) })
			}),
			A("th", {
				scope: "row",
				class: "cell-customer",
				children: [A("div", {
					class: "row",
					children: [
						A("button", {
							type: "button",
							id: `entry-${r}`,
							onClick: () => n({
								...e,
								nick: d
							}),
							children: A("bdi", { children: f })
						}),
						A(L, {
							channel: s ?? void 0,
							bare: !0
						}),
						c.map((e) => A("span", {
							class: "chip",
							children: P(e)
						}, e))
					]
				}), e.readable && A("p", {
					class: "first-message cut",
					dir: "auto",
					children: u?.text
				})]
			}),
			A("td", { children: [
				U(`status.${a}`),
				" ",
				l && A("b", {
					class: "failed",
					children: V("line.overdue")
				})
			] }),
			A("td", { children: Q(e) || null }),
			A("td", { children: o && C(o) }),
			A("td", {
				class: "cell-time",
				children: A(on, { entry: e })
			})
		]
	});
}
function on({ entry: { status: t, at: n } }) {
	if (t === "waiting" && S(n) < nn) return A(a, { children: U("waited", { time: h(S(n)) }) });
	let r = b(n, e.value);
	return A(a, { children: t === "parked" ? U("due", { time: r }) : t === "waiting" ? U("since", { time: r }) : r });
}
// src/desk/inbox/Reader.tsx
var sn = (e) => e?.focus();
function cn({ desk: e, entry: t, onClose: r }) {
	let { session: a, status: o, service: s, channel: c, readable: l } = t, u = i(t.nick, a), f = o === "follow_up", p = d(async () => f ? I("GET /v1/follow-ups/{session}", { path: { session: a } }) : null, a);
	if (p.data.value) return A(tt, {
		desk: e,
		entry: p.data.value.entry,
		onClose: r
	});
	let m = f ? V(p.problem.value ? "followUp.gone" : "past.loads") : U("unreadable");
	return A("section", {
		ref: sn,
		tabIndex: -1,
		class: "sheet wide preview-sheet inbox-reader",
		"aria-label": V("sheet.title", { name: u }),
		children: [
			A("header", { children: [
				A(j, {
					bare: !0,
					small: !0,
					iconLabel: U("back"),
					onClick: r,
					children: A(n, { class: "back-arrow" })
				}),
				A("h2", {
					class: "cut",
					dir: "auto",
					children: u
				}),
				A(L, { channel: c ?? void 0 }),
				A("span", {
					class: "soft cut grow",
					children: ee(s)
				})
			] }),
			l && !f ? A(oe, { session: a }) : A("div", {
				class: "empty",
				children: A("p", {
					role: "status",
					children: m
				})
			}),
			!f && A(ln, {
				desk: e,
				entry: t,
				onClose: r
			})
		]
	});
}
function ln({ desk: e, entry: t, onClose: n }) {
	let { busy: r, error: i, run: a } = c(X), { session: l, status: u } = t, d = w(null), f = () => K(t).then(() => e.showAssigned(l)), p = async () => {
		d.value = await I("GET /v1/records/{session}/reach", { path: { session: l } });
	};
	if (s(() => {
		d.value && document.querySelector(".inbox-reader form :is(textarea, select, button)")?.focus();
	}, [d.value]), d.value) return A(et, {
		desk: e,
		session: l,
		reach: d.value,
		status: "",
		isReopening: !0,
		onClose: n
	});
	let m = u === "waiting" || u === "parked" || o.value && ["active", "unassigned"].includes(u), h = [U(`status.${u}`), Q(t)].filter(Boolean).join(" · ");
	return A("div", {
		class: "done row",
		children: [
			A("div", {
				class: "grow",
				children: [h, A(v, { text: i.value })]
			}),
			m && A(j, {
				primary: !0,
				disabled: r.value,
				onClick: () => void a(f),
				children: u === "parked" ? V("workbin.resume") : U(u === "active" ? "takeOver" : "take")
			}),
			u === "closed" && A(j, {
				primary: !0,
				onClick: () => void a(p),
				children: U("reopen")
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
], un = 5e3, dn = 1200;
function er({ desk: e }) {
	let t = $.find((e) => e === z.value) ?? (o.value ? "waiting" : "mine"), n = w(null), i = _(""), { value: l } = n;
	r(() => {
		l ? i.current = l.session : document.getElementById(`entry-${i.current}`)?.focus();
	}, [l]), r(() => {
		n.value = null;
	}, [z.value]);
	let u = (t) => {
		e.isActive(t.session) ? e.choose(t.session) : n.value = t;
	}, d = c();
	s(() => {
		let { value: e } = B;
		e && (location.replace(`#inbox/${t}`), d.run(async () => {
			let t = await I("GET /v1/inbox/{session}", { path: { session: e } });
			u({
				...t,
				nick: t.nick || ((await R(e, () => !0))?.nick ?? "")
			});
		}));
	}, [B.value]);
	let p = function(e) {
		let t = (e) => o.value || x.value?.queues.some(({ queue: t, pull: n }) => n && t === e);
		return {
			waiting: (e?.queues ?? []).reduce((e, n) => e + (t(n.queue) ? n.waiting : 0), 0),
			follow_up: e?.follow_ups ?? 0
		};
	}(e.board.value);
	return A(a, { children: [l && A(cn, {
		desk: e,
		entry: l,
		onClose: () => n.value = null
	}, l.session), A("section", {
		class: "sheet wide list-sheet",
		"aria-label": f("page.inbox"),
		hidden: !!l,
		children: [
			A("header", { children: [A("h2", { children: f("page.inbox") }), A("nav", {
				"aria-label": U("views"),
				children: $.map((e) => A("a", {
					href: `#inbox/${e}`,
					"aria-current": e === t ? "true" : void 0,
					children: [
						U(`view.${e}`),
						" ",
						!!p[e] && A("span", {
							class: "count",
							children: p[e]
						})
					]
				}, e))
			})] }),
			A(v, { text: d.error.value }),
			A(tr, {
				desk: e,
				view: t,
				opened: n,
				onOpen: u,
				hasAny: !!p[t]
			}, t)
		]
	})] });
}
function tr({ desk: e, view: t, opened: n, onOpen: r, hasAny: i }) {
	let c = w(""), l = w([]), u = {
		view: t,
		agent: c.value,
		cursor: l.value.at(-1) ?? ""
	}, f = (e) => I("GET /v1/inbox", { query: {
		...u,
		cursor: e
	} }), p = d(() => H(u.cursor, f, ({ entries: e }) => e.length > 0), JSON.stringify(u), `${i} ${!n.value}`), h = ie(() => new st(), [p]), g = () => p.data.value?.entries.filter(({ session: e }) => h.selected.value.includes(e)) ?? [];
	s(() => le(() => g().length || n.value || void p.load(), un), [p]);
	let _ = async (t) => {
		await h.run(g(), t), e.workbins.refresh();
		for (let e of [0, dn]) setTimeout(() => void p.load(), e);
	}, y = (e) => {
		c.value = e, l.value = [];
	}, [b, S, C] = [
		p.data.value,
		p.problem.value,
		g()
	];
	return A(a, { children: [
		A("div", {
			class: "row list-tools",
			children: [
				A(dt, {
					entries: C,
					isBusy: h.isRunning,
					onRun: (e) => void _(e)
				}),
				A("span", {
					class: "soft grow",
					children: C.length ? U("selected", { count: C.length }) : U(`order.${t}`)
				}),
				o.value && (t === "mine" || t === "all") && A("label", {
					class: "row",
					children: [U("agent"), A("select", {
						class: "field",
						value: c.value,
						onChange: ({ currentTarget: e }) => y(e.value),
						children: [A("option", {
							value: "",
							children: U(`agent.${t}`)
						}), x.value?.agents.filter((n) => t === "all" || n.agent !== e.agent).map((e) => A("option", {
							value: e.agent,
							children: e.nick || e.agent
						}, e.agent))]
					})]
				})
			]
		}),
		b?.partial && A("p", {
			class: "notice",
			children: U(t === "parked" ? "partial.parked" : "partial")
		}),
		A(v, { text: S ? m(S) : "" }),
		A("div", {
			class: "list-rows",
			children: b?.entries.length ? A(Z, {
				entries: b.entries,
				bulk: h,
				onOpen: r
			}) : A("p", {
				role: "status",
				children: b ? U(b.cursor || u.cursor ? "page.empty" : `empty.${t}`) : !S && U("loading")
			})
		}),
		A(en, { bulk: h }),
		A(W, {
			cursors: l,
			next: b?.cursor
		})
	] });
}
export { er as Inbox };
