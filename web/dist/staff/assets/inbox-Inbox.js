import { $ as e, $t as t, Cn as n, Cr as r, D as i, En as a, F as o, Fn as s, I as c, L as l, Lt as u, Mn as d, P as f, R as p, Rn as m, Un as h, X as g, Xt as _, Yn as v, Z as y, an as b, br as x, dn as S, en as C, et as w, fn as ee, gn as T, gr as te, hn as E, hr as D, ln as O, lr as k, lt as A, or as j, pt as ne, qn as re, tn as M, un as ie, vn as N, wr as P, yr as F, z as I } from "./shared.js";
import { F as L, f as ae, t as R } from "./channels.js";
import { c as oe, d as se, f as ce, i as le, n as z, r as B, v as V } from "./work.js";
import { n as H, r as U, t as W } from "./Pager.js";
import { a as ue, r as de } from "./talk.js";
import { n as et, t as tt } from "./FollowUpSheet.js";
// src/desk/inbox/actions.ts
var G = ({ session: e }, t) => ({
	path: { session: e },
	body: {
		id: m(),
		...t
	}
}), K = async (e) => (await a("POST /v1/sessions/{session}/pull", G(e, e.agent ? { from: e.agent } : {})), U("done.taken"));
async function q({ session: e, status: t, agent: n, readable: r }) {
	if (!r || t === "follow_up") return;
	let i = await N("GET /v1/inbox/{session}", { path: { session: e } });
	if (i.status === "active" && i.agent !== n) throw new J(U("failed.taken", { name: j(C(i.agent ?? "")) }));
	if (t === "parked" && i.status === "waiting") throw new J(U("failed.woken"));
}
var J = class extends Error {};
async function nt(e, t, n) {
	let r = n ? { due: new Date(s.now() + n).toISOString() } : null, i = e.status === "parked" ? await X(e) : r;
	if (!i) return !1;
	try {
		return await a("POST /v1/sessions/{session}/park", G(e, {
			...i,
			workbin: `agent:${t}`
		})), !0;
	} catch (e) {
		if (e instanceof d && e.code === "not_async") return !1;
		throw e;
	}
}
var rt = ({ target: e, label: t }, n) => async (r) => {
	let i = j(t);
	return await q(r), "agent" in e && await nt(r, e.agent, n) ? U("done.moved", { name: i }) : (await a("POST /v1/sessions/{session}/transfer", G(r, e)), U("agent" in e ? "done.offered" : "done.transferred", { name: i }));
}, it = (e) => async (t) => (await a("POST /v1/sessions/{session}/tags", G(t, { add: [e] })), U("done.tagged", { name: E(e) })), at = (e) => async (t) => {
	if (t.status === "follow_up") return await a("POST /v1/follow-ups/{session}/dismiss", { path: { session: t.session } }), U("done.dismissed");
	await q(t), await a("POST /v1/sessions/{session}/conclude", G(t, e ? { disposition: e } : {}));
	let n = await Y(t).catch(() => null);
	return U(n?.state === "online" ? "done.left" : "done.closed");
}, Y = ({ session: e }) => N("GET /v1/sessions/{session}", { path: { session: e } });
async function X(e) {
	let { seq: t } = await Y(e), { parked: n } = await N("GET /v1/records/{session}", { path: { session: e.session } });
	return n && Date.parse(n.due) > s.now() ? {
		after: t,
		due: n.due,
		on_due: n.on_due
	} : null;
}
function Z(e) {
	let { code: t } = e;
	return t === "not_assigned" || t === "not_in_session" ? U("failed.notYours") : t === "session_closed" || t === "session_stopped" ? U("failed.ended") : t === "no_target" ? U("failed.target") : l(e);
}
var ot = class {
	constructor() {
		this.selected = D([]), this.results = D([]), this.total = D(0);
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
				text: e instanceof J ? e.message : f(e, Z)
			}));
			this.results.value = [...this.results.value, e], e.isDone && this.select([n.session], !1);
		}
	}
}, st = [
	1,
	4,
	24
], ct = 36e5, lt = {
	assign: function({ entries: e, onRun: n, onClose: r }) {
		ce();
		let i = k(""), a = se(b.value), o = ue(a, i.value), s = b.value?.agents.find((e) => o && "agent" in o.target && e.agent === o.target.agent), c = e.filter(({ status: e }) => e !== "parked").length, l = k(null), u = s?.state === "ready" && s.load + c <= s.capacity, d = s && c > 0 ? l.value ?? (u ? 0 : 4) : 0;
		return t(I, {
			title: U("assign.title", { count: e.length }),
			action: U("assign"),
			disabled: !o,
			onSubmit: () => o && n(rt(o, d * ct)),
			onClose: r,
			children: [
				t(de, {
					name: "target",
					label: V("transfer.to"),
					choices: a,
					text: i.value,
					onText: (e) => i.value = e
				}),
				s && c > 0 && t(w, {
					label: U("assign.how"),
					value: String(d),
					choices: [0, ...st].map((e) => ({
						value: String(e),
						label: U(e ? "assign.keep" : "assign.offer", { count: e })
					})),
					onChange: ({ currentTarget: e }) => l.value = Number(e.value)
				}),
				d > 0 && t("p", {
					class: "soft",
					children: U("assign.kept")
				}),
				s && c < e.length && t("p", {
					class: "soft",
					children: U("assign.hint")
				}),
				t("p", {
					class: "availability",
					role: "status",
					children: (!s || c > 0 && d === 0) && o?.warning
				})
			]
		});
	},
	tag: function({ entries: e, onRun: n, onClose: r }) {
		return t(I, {
			title: U("tag.title", { count: e.length }),
			action: V("tags.add"),
			onSubmit: (e) => n(it(String(e.get("tag")))),
			onClose: r,
			children: t(w, {
				name: "tag",
				label: U("tag.name"),
				choices: M().map((e) => ({
					value: e,
					label: E(e)
				}))
			})
		});
	},
	close: function({ entries: e, onRun: n, onClose: r }) {
		let i = e.filter(({ status: e }) => e !== "follow_up").map(({ service: e }) => S(e)?.dispositions ?? []), a = [...new Set(i.flat())].filter((e) => i.every((t) => t.length === 0 || t.includes(e)));
		return t(I, {
			title: U("close.title", { count: e.length }),
			action: U("close"),
			onSubmit: (e) => n(at(String(e.get("disposition") ?? ""))),
			onClose: r,
			children: [t("p", { children: U("close.hint") }), a.length > 0 && t(w, {
				name: "disposition",
				label: V("finish.result"),
				emptyLabel: U("close.none"),
				choices: a.map((e) => ({
					value: e,
					label: ie(e)
				}))
			})]
		});
	}
};
function ut({ entries: n, isBusy: r, onRun: i }) {
	let a = k(null), o = a.value && lt[a.value], s = !r && n.some(({ status: e }) => e !== "closed"), c = !r && n.some(({ status: e }) => e !== "closed" && e !== "follow_up"), l = (e) => {
		a.value = null, i(e);
	};
	return t("div", {
		class: "row",
		role: "group",
		"aria-label": U("actions"),
		children: [
			t(e, {
				small: !0,
				disabled: !c,
				onClick: () => l(K),
				children: U("take")
			}),
			t(e, {
				small: !0,
				disabled: !c,
				onClick: () => a.value = "assign",
				children: U("assign")
			}),
			M().length > 0 && t(e, {
				small: !0,
				disabled: !c,
				onClick: () => a.value = "tag",
				children: U("tag")
			}),
			t(e, {
				small: !0,
				disabled: !s,
				onClick: () => a.value = "close",
				children: U("close")
			}),
			o && t(o, {
				entries: n,
				onRun: l,
				onClose: () => a.value = null
			})
		]
	});
}
function dt({ bulk: n }) {
	let a = F(null), [o, s] = [n.total.value, n.results.value], [c, l] = [s.filter(({ isDone: e }) => e), s.filter(({ isDone: e }) => !e)];
	return r(() => {
		document.activeElement?.matches("body, .list-tools button") && a.current?.focus();
	}, [s]), o === 0 ? null : t("section", {
		ref: a,
		class: "bulk-results",
		"aria-label": U("results"),
		tabIndex: -1,
		children: [t("div", {
			class: "row",
			children: [t("b", {
				class: "grow",
				role: "status",
				children: n.isRunning ? U("results.running", {
					number: s.length + 1,
					total: o
				}) : U("results.done", {
					done: c.length,
					total: o
				})
			}), t(e, {
				bare: !0,
				small: !0,
				icon: ne,
				iconLabel: U("results.hide"),
				disabled: n.isRunning,
				onClick: () => n.total.value = 0
			})]
		}), t("ul", { children: [...l, ...c].map(({ entry: { session: e, nick: n }, isDone: r, text: a }) => t("li", {
			class: r ? "" : "failed",
			children: [t(r ? A : _, {}), t("span", { children: [
				t("bdi", { children: i(n, e) }),
				": ",
				a
			] })]
		}, e)) })]
	});
}
// src/desk/inbox/Entries.tsx
var en = [
	"customer",
	"status",
	"owner",
	"queue",
	"time"
], tn = 3600;
function nn({ entries: e, bulk: n, onOpen: r }) {
	let i = e.map(({ session: e }) => e), a = i.filter((e) => n.selected.value.includes(e)).length;
	return t("table", {
		class: "list-table selectable",
		children: [t("thead", { children: t("tr", { children: [t("td", {
			class: "cell-select",
			children: t("label", { children: t("input", {
				type: "checkbox",
				"aria-label": U("select.all"),
				checked: a === i.length,
				indeterminate: a > 0 && a < i.length,
				onChange: ({ currentTarget: e }) => n.select(i, e.checked)
			}) })
		}), en.map((e) => t("th", {
			scope: "col",
			class: `cell-${e}`,
			children: U(`column.${e}`)
		}, e))] }) }), t("tbody", { children: e.map((e) => t(an, {
			entry: e,
			bulk: n,
			onOpen: r
		}, e.session)) })]
	});
}
var Q = ({ agent: e, workbin: t }) => t ? T(t) : C(e ?? "");
function rn({ session: e, readable: t, status: i }) {
	let a = k(null);
	return r(() => {
		let r = t && (i !== "follow_up" || n.value);
		return R(e, () => r).then((e) => {
			r && (a.value = e);
		}), () => {
			r = !1;
		};
	}, [
		e,
		t,
		i === "unassigned",
		ae.value
	]), a.value;
}
function an({ entry: e, bulk: n, onOpen: r }) {
	let { session: a, status: o, queue: s, channel: c, tags: l, overdue: u } = e, d = rn(e), f = e.nick || (d?.nick ?? ""), p = i(f, a), m = n.selected.value.includes(a);
	return t("tr", {
		class: m ? "selected" : "",
		children: [
			t("td", {
				class: "cell-select",
				children: t("label", { children: t("input", {
					type: "checkbox",
					"aria-label": U("select", { name: p }),
					checked: m,
					onChange: ({ currentTarget: e }) => n.select([a], e.checked)
				}) })
			}),
			t("th", {
				scope: "row",
				class: "cell-customer",
				children: [t("div", {
					class: "row",
					children: [
						t("button", {
							type: "button",
							id: `entry-${a}`,
							onClick: () => r({
								...e,
								nick: f
							}),
							children: t("bdi", { children: p })
						}),
						t(L, {
							channel: c ?? void 0,
							bare: !0
						}),
						l.map((e) => t("span", {
							class: "chip",
							children: E(e)
						}, e))
					]
				}), e.readable && t("p", {
					class: "first-message cut",
					dir: "auto",
					children: d?.text
				})]
			}),
			t("td", { children: [
				U(`status.${o}`),
				" ",
				u && t("b", {
					class: "failed",
					children: V("line.overdue")
				})
			] }),
			t("td", { children: Q(e) || null }),
			t("td", { children: s && O(s) }),
			t("td", {
				class: "cell-time",
				children: t(on, { entry: e })
			})
		]
	});
}
function on({ entry: { status: e, at: n } }) {
	if (e === "waiting" && y(n) < tn) return t(P, { children: U("waited", { time: v(y(n)) }) });
	let r = re(n, g.value);
	return t(P, { children: e === "parked" ? U("due", { time: r }) : e === "waiting" ? U("since", { time: r }) : r });
}
// src/desk/inbox/Reader.tsx
var sn = (e) => e?.focus();
function cn({ desk: n, entry: r, onClose: a }) {
	let { session: o, status: s, service: l, channel: d, readable: f } = r, p = i(r.nick, o), m = s === "follow_up", h = c(async () => m ? N("GET /v1/follow-ups/{session}", { path: { session: o } }) : null, o);
	if (h.data.value) return t(tt, {
		desk: n,
		entry: h.data.value.entry,
		onClose: a
	});
	let g = m ? V(h.problem.value ? "followUp.gone" : "past.loads") : U("unreadable");
	return t("section", {
		ref: sn,
		tabIndex: -1,
		class: "sheet wide preview-sheet inbox-reader",
		"aria-label": V("sheet.title", { name: p }),
		children: [
			t("header", { children: [
				t(e, {
					bare: !0,
					small: !0,
					iconLabel: U("back"),
					onClick: a,
					children: t(u, { class: "back-arrow" })
				}),
				t("h2", {
					class: "cut",
					dir: "auto",
					children: p
				}),
				t(L, { channel: d ?? void 0 }),
				t("span", {
					class: "soft cut grow",
					children: ee(l)
				})
			] }),
			f && !m ? t(oe, { session: o }) : t("div", {
				class: "empty",
				children: t("p", {
					role: "status",
					children: g
				})
			}),
			!m && t(ln, {
				desk: n,
				entry: r,
				onClose: a
			})
		]
	});
}
function ln({ desk: i, entry: a, onClose: s }) {
	let { busy: c, error: l, run: u } = o(Z), { session: d, status: f } = a, m = k(null), h = () => K(a).then(() => i.showAssigned(d)), g = async () => {
		m.value = await N("GET /v1/records/{session}/reach", { path: { session: d } });
	};
	if (r(() => {
		m.value && document.querySelector(".inbox-reader form :is(textarea, select, button)")?.focus();
	}, [m.value]), m.value) return t(et, {
		desk: i,
		session: d,
		reach: m.value,
		status: "",
		isReopening: !0,
		onClose: s
	});
	let _ = f === "waiting" || f === "parked" || n.value && ["active", "unassigned"].includes(f), v = [U(`status.${f}`), Q(a)].filter(Boolean).join(" · ");
	return t("div", {
		class: "done row",
		children: [
			t("div", {
				class: "grow",
				children: [v, t(p, { text: l.value })]
			}),
			_ && t(e, {
				primary: !0,
				disabled: c.value,
				onClick: () => void u(h),
				children: f === "parked" ? V("workbin.resume") : U(f === "active" ? "takeOver" : "take")
			}),
			f === "closed" && t(e, {
				primary: !0,
				onClick: () => void u(g),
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
	let i = $.find((e) => e === z.value) ?? (n.value ? "waiting" : "mine"), a = k(null), s = F(""), { value: c } = a;
	x(() => {
		c ? s.current = c.session : document.getElementById(`entry-${s.current}`)?.focus();
	}, [c]), x(() => {
		a.value = null;
	}, [z.value]);
	let l = (t) => {
		e.isActive(t.session) ? e.choose(t.session) : a.value = t;
	}, u = o();
	r(() => {
		let { value: e } = B;
		e && (location.replace(`#inbox/${i}`), u.run(async () => {
			let t = await N("GET /v1/inbox/{session}", { path: { session: e } });
			l({
				...t,
				nick: t.nick || ((await R(e, () => !0))?.nick ?? "")
			});
		}));
	}, [B.value]);
	let d = function(e) {
		let t = (e) => n.value || b.value?.queues.some(({ queue: t, pull: n }) => n && t === e);
		return {
			waiting: (e?.queues ?? []).reduce((e, n) => e + (t(n.queue) ? n.waiting : 0), 0),
			follow_up: e?.follow_ups ?? 0
		};
	}(e.board.value);
	return t(P, { children: [c && t(cn, {
		desk: e,
		entry: c,
		onClose: () => a.value = null
	}, c.session), t("section", {
		class: "sheet wide list-sheet",
		"aria-label": h("page.inbox"),
		hidden: !!c,
		children: [
			t("header", { children: [t("h2", { children: h("page.inbox") }), t("nav", {
				"aria-label": U("views"),
				children: $.map((e) => t("a", {
					href: `#inbox/${e}`,
					"aria-current": e === i ? "true" : void 0,
					children: [
						U(`view.${e}`),
						" ",
						!!d[e] && t("span", {
							class: "count",
							children: d[e]
						})
					]
				}, e))
			})] }),
			t(p, { text: u.error.value }),
			t(tr, {
				desk: e,
				view: i,
				opened: a,
				onOpen: l,
				hasAny: !!d[i]
			}, i)
		]
	})] });
}
function tr({ desk: e, view: i, opened: a, onOpen: o, hasAny: s }) {
	let l = k(""), u = k([]), d = {
		view: i,
		agent: l.value,
		cursor: u.value.at(-1) ?? ""
	}, m = (e) => N("GET /v1/inbox", { query: {
		...d,
		cursor: e
	} }), h = c(() => H(d.cursor, m, ({ entries: e }) => e.length > 0), JSON.stringify(d), `${s} ${!a.value}`), g = te(() => new ot(), [h]), _ = () => h.data.value?.entries.filter(({ session: e }) => g.selected.value.includes(e)) ?? [];
	r(() => le(() => _().length || a.value || void h.load(), un), [h]);
	let v = async (t) => {
		await g.run(_(), t), e.workbins.refresh();
		for (let e of [0, dn]) setTimeout(() => void h.load(), e);
	}, y = (e) => {
		l.value = e, u.value = [];
	}, [x, S, C] = [
		h.data.value,
		h.problem.value,
		_()
	];
	return t(P, { children: [
		t("div", {
			class: "row list-tools",
			children: [
				t(ut, {
					entries: C,
					isBusy: g.isRunning,
					onRun: (e) => void v(e)
				}),
				t("span", {
					class: "soft grow",
					children: C.length ? U("selected", { count: C.length }) : U(`order.${i}`)
				}),
				n.value && (i === "mine" || i === "all") && t("label", {
					class: "row",
					children: [U("agent"), t("select", {
						class: "field",
						value: l.value,
						onChange: ({ currentTarget: e }) => y(e.value),
						children: [t("option", {
							value: "",
							children: U(`agent.${i}`)
						}), b.value?.agents.filter((t) => i === "all" || t.agent !== e.agent).map((e) => t("option", {
							value: e.agent,
							children: e.nick || e.agent
						}, e.agent))]
					})]
				})
			]
		}),
		x?.partial && t("p", {
			class: "notice",
			children: U(i === "parked" ? "partial.parked" : "partial")
		}),
		t(p, { text: S ? f(S) : "" }),
		t("div", {
			class: "list-rows",
			children: x?.entries.length ? t(nn, {
				entries: x.entries,
				bulk: g,
				onOpen: o
			}) : t("p", {
				role: "status",
				children: x ? U(x.cursor || d.cursor ? "page.empty" : `empty.${i}`) : !S && U("loading")
			})
		}),
		t(dt, { bulk: g }),
		t(W, {
			cursors: u,
			next: x?.cursor
		})
	] });
}
export { er as Inbox };
