import { $ as e, A as t, At as n, B as r, C as i, Ct as a, D as o, E as s, F as c, Ft as l, Gt as u, H as d, I as f, J as p, K as m, Kt as h, P as ee, Qt as te, S as g, U as _, Ut as ne, V as re, Vt as v, X as y, Xt as b, Y as x, Yt as S, Zt as C, _t as w, a as T, b as E, c as ie, en as D, ft as ae, g as oe, h as se, ht as ce, j as le, jt as ue, k as de, l as et, lt as O, mt as tt, n as k, nn as A, o as nt, q as rt, r as it, rn as at, rt as ot, s as j, t as M, tn as N, tt as P, v as F, w as I, wt as st, x as L, y as ct, zt as R } from "./shared.js";
import { a as lt, c as z, d as ut, f as dt, i as en, l as tn, n as nn, o as B, p as V, r as rn, s as an, t as on, u as sn } from "./board.js";
// src/watch/Asks.tsx
function cn({ floor: e }) {
	let t = e.asks.value;
	return t ? t.what === "hand" ? n(un, {
		asks: t,
		floor: e
	}, t.session) : n(dn, {
		asks: t,
		floor: e
	}) : null;
}
function ln() {
	let e = g.value?.queues ?? [], t = g.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: I(e),
		group: V("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(I).join(", "),
		group: V("hand.colleague")
	}))];
}
function un({ asks: { session: e, name: t }, floor: r }) {
	let i = u(""), a = u(""), o = ln(), s = () => r.asks.value = null, c = (t) => {
		let n = new FormData(t), i = String(n.get("target") ?? "").trim(), c = E(o, i);
		if (!c) {
			a.value = V("hand.unknown", { name: v(i) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		s(), r.handOn(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(n.get("word") ?? "").trim());
	}, l = V("hand.title", { name: v(t) });
	return n(F, {
		label: l,
		class: "ask",
		onClose: s,
		children: n("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				n("h2", { children: l }),
				n(ct, {
					name: "target",
					label: V("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				n(ot, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				n("div", {
					class: "row",
					children: [n(P, {
						type: "submit",
						main: !0,
						children: V("hand.go")
					}), n(P, {
						onClick: s,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function dn({ asks: { session: e, name: t }, floor: r }) {
	let i = () => r.asks.value = null, a = V("close.title", { name: v(t) });
	return n(F, {
		label: a,
		class: "ask",
		onClose: i,
		children: n("form", {
			onSubmit: (t) => {
				t.preventDefault(), i(), r.close(e);
			},
			children: [
				n("h2", { children: a }),
				n("p", { children: V("close.what") }),
				n("div", {
					class: "row",
					children: [n(P, {
						type: "submit",
						main: !0,
						children: V("act.close")
					}), n(P, {
						onClick: i,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function H({ agents: e, floor: t }) {
	let r = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, i = [...sn(e)].filter(([, e]) => e.length > 0);
	return n("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			n("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					n("span", { children: V("agents.signedIn", { count: r }) })
				]
			}),
			i.length === 0 && n("p", {
				class: "none",
				children: V("agents.none")
			}),
			i.map(([e, r]) => n("div", {
				class: "group",
				children: [n("h3", { children: [
					V(`agents.${e}`),
					" ",
					n("span", { children: r.length })
				] }), n("ul", {
					class: e === "look" ? "one" : "",
					children: r.map((r) => n(er, {
						row: r,
						group: e,
						floor: t
					}, r.agent))
				})]
			}, e))
		]
	});
}
function er({ row: e, group: t, floor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: c, since: u } = e, d = r.followed.value.includes(i), f = v(a);
	return n("li", { children: [
		n("button", {
			type: "button",
			class: "link",
			"aria-pressed": d,
			title: V(d ? "agents.unfollow" : "agents.follow", { name: f }),
			onClick: () => d ? r.unfollow(i) : r.follow(i),
			children: [n("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), n(ae, { size: "small" })]
		}),
		t === "look" && n("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: o })
		}),
		t === "away" && n("span", {
			class: "soft cut grow",
			children: c
		}),
		t === "away" && o === 0 ? n("span", {
			class: "end soft",
			children: u ? l(re(u)) : ""
		}) : n("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: f }),
			onClick: () => M({ agent: i }),
			children: [n("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, o / s) : 1 }
			}), V("agents.load", {
				busy: o,
				capacity: s
			})]
		})
	] });
}
// src/watch/board/still.ts
function tr(e, t, n) {
	let r = new Map(t.map((e) => [n(e), e]));
	return [...e.map((e) => {
		let t = r.get(n(e));
		return r.delete(n(e)), {
			row: t ?? e,
			gone: t === void 0
		};
	}), ...[...r.values()].map((e) => ({
		row: e,
		gone: !1
	}))];
}
function U(e, t, n = "") {
	let r = u(!1), i = D(e), a = D(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? tr(i.current, e, t) : e.map((e) => ({
		row: e,
		gone: !1
	}));
	i.current = s.map(({ row: e }) => e);
	let c = (e) => () => r.value = e;
	return {
		list: s,
		hands: {
			onPointerEnter: c(!0),
			onPointerLeave: c(!1),
			onFocusIn: ({ target: e }) => {
				e.matches(":focus-visible") && (r.value = !0);
			},
			onFocusOut: ({ currentTarget: e, relatedTarget: t }) => {
				let n = e;
				!n.contains(t) && !n.matches(":hover") && (r.value = !1);
			}
		}
	};
}
// src/watch/board/People.tsx
var W = 50, nr = [
	"",
	"late",
	"waiting",
	"open",
	"after"
];
function rr({ floor: e, board: t }) {
	let i = u(W), a = k.value, o = tn(ut(t), a, {
		late: r.value - B.value * 1e3,
		unitOf: (e) => g.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: L
	}), { list: s, hands: c } = U(o, ({ session: e }) => e, JSON.stringify(a)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => a[e]), d = t.more.waiting + t.more.open;
	return n("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			n("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					n("span", { children: [
						V("people.count", { count: o.length }),
						" ",
						d > 0 && V("people.more", { count: d })
					] })
				]
			}),
			n(ir, { board: t }),
			s.length === 0 ? n("p", {
				class: "none",
				children: [
					V(l ? "people.noneFound" : "people.none"),
					" ",
					l && n(P, {
						low: !0,
						onClick: () => M({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: V("people.clear")
					})
				]
			}) : n("table", {
				class: "waits",
				...c,
				children: [n("thead", { children: n("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => n("th", {
					scope: "col",
					class: e,
					children: n("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), n("tbody", { children: s.slice(0, i.value).map(({ row: t, gone: r }) => n(or, {
					row: t,
					gone: r,
					floor: e
				}, t.session)) })]
			}),
			s.length > i.value && n(P, {
				bare: !0,
				low: !0,
				class: "rest",
				onClick: () => i.value += W,
				children: V("people.rest", { count: Math.min(W, s.length - i.value) })
			})
		]
	});
}
function ir({ board: e }) {
	let t = (e) => e === "late" ? V("people.late", { time: l(B.value) }) : V(e ? `people.${e}` : "people.all"), r = g.value?.services ?? [];
	return n("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			n("label", {
				class: "find",
				children: [n(a, {}), n("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: k.value.text ?? "",
					onInput: ({ currentTarget: e }) => M({ text: e.value })
				})]
			}),
			n(G, {
				name: "state",
				label: V("people.state"),
				all: nr.map((e) => [e, t(e)])
			}),
			n(G, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, I(e)])]
			}),
			r.length > 1 && n(G, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...r.map(({ service: e }) => [e, s(e)])]
			}),
			n(G, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function G({ name: e, label: t, all: r }) {
	let i = k.value[e] ?? "";
	return n("select", {
		class: `pick ${i ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: i,
		onChange: ({ currentTarget: t }) => M({ [e]: t.value }),
		children: r.map(([e, t]) => n("option", {
			value: e,
			children: t
		}, e))
	});
}
function ar({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: v(I(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: v(L(n)) }) : V("people.alone");
}
function or({ row: e, gone: t, floor: i }) {
	let { session: a, nick: o, service: c, state: u, since: d } = e, f = o || V("people.customer"), p = u === "waiting" ? z(d) : null, m = p?.seconds ?? (r.value - Date.parse(d)) / 1e3;
	return n("tr", {
		class: t ? "gone" : "",
		children: [
			n("th", {
				scope: "row",
				children: n("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: v(f) }),
					disabled: t,
					onClick: () => i.look(a),
					children: f
				})
			}),
			n("td", {
				class: "middle",
				children: [n("span", {
					class: "calm cut soft",
					dir: "auto",
					children: s(c)
				}), !t && n(sr, {
					row: e,
					name: f,
					floor: i
				})]
			}),
			n("td", {
				class: "cut",
				children: t ? V("people.gone") : ar(e)
			}),
			n("td", {
				class: `n time ${p?.heat ?? ""}`,
				children: t ? "–" : l(m)
			})
		]
	});
}
function sr({ row: { session: e, state: t, agent: r }, name: i, floor: a }) {
	let { take: o } = a, s = o.wanted.value.has(e);
	return n("span", {
		class: "acts",
		children: [
			n(P, {
				low: !0,
				onClick: () => a.look(e),
				children: V("act.look")
			}),
			t !== "after" && n(P, {
				low: !0,
				onClick: () => a.asks.value = {
					what: "hand",
					session: e,
					name: i
				},
				children: V("act.hand")
			}),
			t !== "after" && r !== a.me && (s || o.isPossible) && n(P, {
				low: !0,
				disabled: s,
				onClick: () => void o.go(e),
				children: V(s ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function cr({ queues: e, trend: t }) {
	let { list: r, hands: i } = U(dt(e), ({ queue: e }) => e);
	return n("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [n("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				n("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? n("p", {
			class: "none",
			children: V("queues.none")
		}) : n("table", {
			class: "queues",
			...i,
			children: [n("thead", { children: n("tr", { children: [
				n("th", {
					scope: "col",
					children: n("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				n("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				n("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), n("tbody", { children: r.map(({ row: e }) => n(lr, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function lr({ row: e, trend: t }) {
	let { queue: i, waiting: a, longest_since: o, ready: s, staffed: c } = e, u = z(o), d = I(i), f = k.value.queue === i;
	return n("tr", {
		class: u.heat,
		children: [
			n("th", {
				scope: "row",
				children: [n("span", {
					class: `tide ${u.heat}`,
					style: { "--t": u.part }
				}), n("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: d }),
					"aria-pressed": f,
					onClick: () => M({ queue: f ? "" : i }),
					children: d
				})]
			}),
			n("td", {
				class: "n",
				children: a
			}),
			n("td", {
				class: "n time",
				children: o ? l(u.seconds) : "–"
			}),
			n("td", {
				class: "hour",
				children: n(dr, { counts: en(t, i, r.value) })
			}),
			n("td", {
				class: `n ${a > 0 && s === 0 ? "bad" : ""}`,
				children: s
			}),
			n("td", {
				class: "n",
				children: c
			})
		]
	});
}
var K = 110, ur = 20;
function dr({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), r = K / (e.length - 1), i = (e, n) => `${(n * r).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, a = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${i(t, n)}`).join("");
	return n("svg", {
		class: "spark",
		viewBox: `0 0 ${K} ${ur}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: t }),
		children: n("path", { d: a })
	});
}
// src/watch/seats/about.ts
var q = {
	nick: "",
	customer: 0,
	service: "",
	queue: "",
	agent: "",
	part: "none",
	own: 0,
	waits: "",
	isClosed: !1,
	isOver: !1
}, ei = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function ti(e, t, n) {
	switch (t.type) {
		case "created": return {
			...e,
			service: t.service
		};
		case "joined": {
			let { party: r, role: i, nick: a = "", agent: o, audience: s = "all" } = t.party;
			return i === "customer" ? {
				...e,
				nick: a,
				customer: r
			} : o === n ? {
				...e,
				own: r,
				part: ei[String(s)] ?? "open"
			} : e;
		}
		case "left": return t.party === e.own ? {
			...e,
			own: 0,
			part: "none"
		} : e;
		case "message": return t.by === e.customer && t.by ? {
			...e,
			waits: e.waits || t.at
		} : t.audience === "all" && t.by !== void 0 ? {
			...e,
			waits: ""
		} : e;
		case "notice": return t.kind === "nick" && t.by === e.customer ? {
			...e,
			nick: t.nick ?? e.nick
		} : e;
		case "queued": return {
			...e,
			queue: t.queue,
			agent: "",
			waits: e.waits || t.since || t.at
		};
		case "assigned": return {
			...e,
			agent: t.agent
		};
		case "concluded": return t.agent === e.agent ? {
			...e,
			agent: ""
		} : e;
		case "closed": return {
			...e,
			isClosed: !0,
			waits: ""
		};
		case "stopped": return {
			...e,
			isClosed: !0,
			isOver: !0,
			part: "none",
			waits: ""
		};
		default: return e;
	}
}
// src/watch/seats/seat.ts
var J = class {
	constructor(e, { line: t, store: n, me: r, followed: i = "" }) {
		y(this, "session", void 0), y(this, "talk", void 0), y(this, "about", void 0), y(this, "followed", void 0), y(this, "store", void 0), y(this, "next", q), this.session = e, this.store = n, this.followed = i, this.talk = t.open(e, {
			isFed: i !== "",
			onEvent: (e) => {
				this.next = ti(this.next, e, r);
			}
		}), this.about = S(() => this.talk.events.value.length ? this.next : q);
	}
	draft(e) {
		return se(this.store, `session.${this.session}.draft.${e}`);
	}
	join(e) {
		let { thread: t } = this.talk;
		this.about.value.own && t.post({
			op: "leave",
			then: "keep"
		}), t.post({
			op: "join",
			as: "supervisor",
			audience: {
				unseen: "supervisors",
				coach: "staff",
				open: "all"
			}[e]
		});
	}
}, ni = 3e4, Y = (t, n) => {
	let r = {
		id: e(),
		...n
	};
	return x(() => p("POST", t, {
		token: _.value?.token ?? "",
		body: r
	}));
}, ri = class {
	constructor(e) {
		y(this, "own", C(null)), y(this, "wanted", C(new Set())), y(this, "floor", void 0), y(this, "before", null), this.floor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(e) {
		this.want(e, !0), await this.floor.tell(V("take.comes"), async () => {
			try {
				await this.floor.act("transfer", e, { agent: _.value?.agent ?? "" }), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), ni);
		});
	}
	hear({ agent: e, offer: t }) {
		e && (this.own.value = e), t && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (n || this.before) {
			if (!n) return void Y(`v1/offers/${e}/decline`, { session: t }).catch(() => null);
			await this.floor.tell(V("take.done"), async () => void await Y(`v1/offers/${e}/accept`, { session: t })), this.floor.look(t), this.want(t, !1);
		}
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.floor.news.value = {
			text: V("take.late"),
			isBad: !0
		});
	}
	want(e, t) {
		let n = new Set(this.wanted.value);
		t ? n.add(e) : n.delete(e), this.wanted.value = n, n.size === 0 && this.back();
	}
	async ready() {
		let { value: e } = this.own;
		e && e.state !== "ready" && !this.before && (this.before = {
			state: e.state,
			...e.reason ? { reason: e.reason } : {}
		}, await Y("v1/agents/me/state", { state: "ready" }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await Y("v1/agents/me/state", {
			...e,
			state: "not_ready"
		}).catch(() => null);
	}
}, X = 200, Z = new m("sessionStorage", "holdfast.watch."), ii = class {
	constructor(e) {
		y(this, "line", void 0), y(this, "board", C(null)), y(this, "seats", C([])), y(this, "followed", C(Z.get("followed") ?? [])), y(this, "news", C(null)), y(this, "asks", C(null)), y(this, "trends", new rn(Z)), y(this, "take", void 0), y(this, "me", void 0), y(this, "isOld", C(!1)), y(this, "ends", () => {}), y(this, "question", ""), y(this, "asked", new Map()), this.me = e.agent, this.line = new le(e, {
			store: Z,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.take = new ri(this);
	}
	start() {
		let e = S(() => Math.floor(r.value / 6e4));
		this.ends = b(() => {
			this.board.value && this.trends.add(this.board.value.queues, e.value * 6e4);
		});
		for (let e of Z.get("seats") ?? []) this.look(e);
		this.line.start();
	}
	stop() {
		this.ends(), this.line.stop();
	}
	look(e) {
		if (this.seats.value.some((t) => t.session === e)) return;
		let t = new J(e, {
			line: this.line,
			store: Z,
			me: this.me
		});
		this.keep([...this.seats.value, t]);
		let n = b(() => {
			t.talk.events.value.length && setTimeout(() => this.enter(t, n), X);
		});
	}
	enter(e, t, n = "none") {
		t();
		let { part: r, agent: i, isClosed: a } = e.about.value;
		r === "none" && i !== this.me && !a && this.seats.value.includes(e) && e.talk.outbox.value.length === 0 && e.join(n === "none" ? "unseen" : n);
	}
	join(e, t) {
		e.followed = "", this.line.own(e.session), this.keep(this.seats.value), e.join(t);
	}
	leave(e) {
		let { own: t, agent: n } = e.about.value;
		this.drop(e.session), t && n !== this.me && this.act("leave", e.session, { then: "keep" }).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.remember([...this.followed.value, e]), this.ask(e));
	}
	ask(t) {
		let n = e();
		this.asked.set(n, t), this.line.send({
			op: "follow",
			id: n,
			what: `agent:${t}`
		});
	}
	unfollow(t) {
		this.remember(this.followed.value.filter((e) => e !== t)), this.line.send({
			op: "unfollow",
			id: e(),
			what: `agent:${t}`
		});
		for (let e of this.seats.value) e.followed === t && this.drop(e.session);
	}
	clear() {
		for (let e of this.seats.value) e.about.value.isOver && this.drop(e.session);
	}
	async handOn(e, t, n, r = "") {
		await this.tell(V("done.handed", { name: v(n) }), async () => {
			r && await this.act("notes", e, { text: r }), await this.act("transfer", e, t);
		});
	}
	async close(e) {
		await this.tell(V("done.closed"), () => this.act("close", e));
	}
	async act(t, n, r = {}) {
		let i = e();
		await x(() => p("POST", `v1/sessions/${n}/${t}`, {
			token: _.value?.token ?? "",
			body: {
				id: i,
				...r
			}
		}));
	}
	async tell(e, n) {
		try {
			await n(), this.news.value = {
				text: e,
				isBad: !1
			};
		} catch (e) {
			if (!(e instanceof rt)) throw e;
			this.news.value = {
				text: t(e.refusal),
				isBad: !0
			};
		}
	}
	up() {
		i(_.value?.token ?? ""), this.question = e(), this.line.send({
			op: "follow",
			id: this.question,
			what: "board"
		}), this.asked.clear();
		for (let e of this.followed.value) this.ask(e);
	}
	hear(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.isKnown(t)), n?.over ? this.over(n.session, n.agent) : n && !this.seats.value.some(({ session: e }) => e === n.session) && this.keep([...this.seats.value, new J(n.session, {
			line: this.line,
			store: Z,
			me: this.me,
			followed: n.agent
		})]), t ? this.isOld.value = !1 : r && r.id === this.question ? this.isOld.value = !0 : r && this.refused(r), this.take.hear(e);
	}
	refused(e) {
		let n = this.asked.get(e.id ?? "");
		n && this.remember(this.followed.value.filter((e) => e !== n)), this.news.value = {
			text: t(e),
			isBad: !0
		};
	}
	isKnown({ queues: e }) {
		let t = new Set(g.value?.queues.map(({ queue: e }) => e));
		g.value && e.some(({ queue: e }) => !t.has(e)) && i(_.value?.token ?? "");
	}
	over(e, t) {
		let n = this.seats.value.find((t) => t.session === e);
		if (!n || n.about.value.isClosed) return;
		if (n.followed === t) return this.drop(e);
		let { part: r } = n.about.value;
		this.line.again(e), setTimeout(() => {
			n.about.value.part === "none" && this.enter(n, () => {}, r);
		}, X);
	}
	drop(e) {
		this.line.shut(e), this.keep(this.seats.value.filter((t) => t.session !== e));
	}
	keep(e) {
		this.seats.value = e, Z.set("seats", e.filter(({ followed: e }) => !e).map(({ session: e }) => e));
	}
	remember(e) {
		this.followed.value = e, Z.set("followed", e);
	}
};
// src/watch/seats/Write.tsx
function ai({ seat: e, line: t, name: r }) {
	let i = e.about.value.part === "open", a = u("all"), o = i ? a.value : "staff", s = v(r);
	return n(oe, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? V("write.coach", { name: s }) : R("write.label"),
		hint: o === "staff" ? V("write.coach", { name: s }) : R("write.hint"),
		onSend: (t) => e.talk.say(t, { audience: o }),
		onTyping: (n) => {
			o === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: i && n("fieldset", {
			class: "switch",
			children: [n("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((t) => n("label", { children: [
				n("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === t,
					onChange: () => a.value = t
				}),
				t === "staff" && n(ce, { size: "small" }),
				n("span", {
					class: "cut",
					children: t === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: s })
				})
			] }, t))]
		}),
		after: n(P, {
			type: "submit",
			main: !0,
			only: R("write.send"),
			icon: st,
			class: "send"
		})
	}, o);
}
// src/watch/seats/SeatCard.tsx
var oi = [
	"unseen",
	"coach",
	"open"
], si = {
	join: "seat.part",
	leave: "seat.part"
};
function ci({ seat: e, floor: r }) {
	let { talk: i } = e, a = e.about.value, o = a.nick || V("people.customer"), c = z(a.waits), u = i.events.value.length === 0, d = a.queue ? I(a.queue) : a.service && s(a.service), p = a.agent === r.me;
	return n("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: v(o) }),
		children: [
			n("header", {
				class: `tide ${c.heat}`,
				style: { "--t": c.part },
				children: [
					n("h3", {
						class: "cut",
						dir: "auto",
						children: u ? V("seat.loads") : o
					}),
					n("span", {
						class: "soft cut grow small-text",
						children: [d, a.agent && V("people.with", { agent: v(L(a.agent)) })].filter(Boolean).join(", ")
					}),
					a.waits && n("span", {
						class: "time",
						title: V("seat.waits", { time: l(c.seconds) }),
						children: l(c.seconds)
					}),
					!a.isClosed && !u && n(Q, {
						seat: e,
						name: o,
						floor: r
					}),
					n(P, {
						bare: !0,
						low: !0,
						only: V("seat.leave"),
						icon: O,
						onClick: () => r.leave(e)
					})
				]
			}),
			n(ie, {
				talk: i,
				tell: it,
				whisper: (e, t) => nt(e.event, t),
				original: T,
				children: [n(j, { talk: i }), n(et, {
					talk: i,
					explain: t,
					nameOfWrite: ({ frame: e }) => V(si[e.op] ?? "seat.more"),
					onTakeBack: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			a.isClosed ? n("p", {
				class: "under",
				children: V("seat.over")
			}) : n("footer", { children: [p ? n("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					n("a", {
						...f("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : n(li, {
				seat: e,
				floor: r
			}), (a.part === "coach" || a.part === "open") && n(ai, {
				seat: e,
				line: r.line,
				name: o
			})] })
		]
	});
}
function li({ seat: e, floor: t }) {
	let { part: r } = e.about.value;
	return n("fieldset", {
		class: "switch",
		children: [n("legend", {
			class: "unseen",
			children: V("seat.part")
		}), oi.map((i) => n("label", { children: [n("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: r === i,
			onChange: () => t.join(e, i)
		}), V(`seat.${i}`)] }, i))]
	});
}
function Q({ seat: { session: e, about: t }, name: r, floor: i }) {
	let { take: a } = i, s = a.wanted.value.has(e);
	return n(o, {
		label: V("seat.more"),
		icon: w,
		children: [
			n(P, {
				bare: !0,
				onClick: () => i.asks.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: V("act.hand")
			}),
			t.value.agent !== i.me && (s || a.isPossible) && n(P, {
				bare: !0,
				disabled: s,
				onClick: () => void a.go(e),
				children: V(s ? "act.taking" : "act.take")
			}),
			n(P, {
				bare: !0,
				onClick: () => i.asks.value = {
					what: "close",
					session: e,
					name: r
				},
				children: V("act.close")
			})
		]
	});
}
// src/watch/seats/Seats.tsx
function ui({ floor: e }) {
	let t = e.seats.value, r = t.filter(({ about: e }) => e.value.isOver).length, i = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return n("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(e.followed.value.length > 0 || r > 0) && n("header", { children: [
			e.followed.value.map((t) => n("span", {
				class: "chip",
				children: [V("seats.of", { name: v(L(t)) }), n("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: L(t) }),
					onClick: () => e.unfollow(t),
					children: V("seats.stop")
				})]
			}, t)),
			n("span", { class: "grow" }),
			r > 0 && n(P, {
				bare: !0,
				low: !0,
				onClick: () => e.clear(),
				children: V("seats.clear", { count: r })
			})
		] }), n("div", {
			class: "grid",
			children: [t.map((t) => n(ci, {
				seat: t,
				floor: e
			}, t.session)), i.map((e) => n("p", {
				class: "seat none",
				children: V("seats.quiet", { name: v(L(e)) })
			}, e))]
		})]
	});
}
function di({ who: e }) {
	let t = te(() => new ii(e), []);
	N(() => (t.start(), () => t.stop()), []);
	let r = t.board.value, i = t.seats.value.length > 0 || t.followed.value.length > 0;
	return n(ee, {
		page: "watch",
		line: t.line,
		status: n(ia, { floor: t }),
		children: [n("main", {
			class: `page ${i ? "watching" : ""}`,
			children: [
				n("header", { children: [
					n("h1", { children: V("title") }),
					n(ta, {}),
					n(na, {}),
					n("span", { class: "grow" }),
					n("a", {
						class: "button bare low",
						href: function() {
							let e = k.value.unit;
							return `${c("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [n(tt, {}), V("wall.open")]
					})
				] }),
				n(ra, { floor: t }),
				d.value ? r ? n(ea, {
					floor: t,
					board: r
				}) : n(aa, { isOld: t.isOld.value }) : n(oa, {})
			]
		}), n(cn, { floor: t })]
	});
}
function ea({ floor: e, board: t }) {
	let r = e.trends.trend.value, i = on(t, k.value.unit ?? ""), a = e.seats.value.length > 0 || e.followed.value.length > 0;
	return n(A, { children: [
		t.partial && n("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		n(nn, {
			board: i,
			trend: r
		}),
		n("div", {
			class: "split",
			children: [n("div", {
				class: "stack",
				children: [
					n(cr, {
						queues: i.queues,
						trend: r
					}),
					n(rr, {
						floor: e,
						board: t
					}),
					a && n(H, {
						agents: i.agents,
						floor: e
					})
				]
			}), a ? n(ui, { floor: e }) : n(H, {
				agents: i.agents,
				floor: e
			})]
		})
	] });
}
function ta() {
	let e = g.value?.units ?? [];
	if (e.length < 2) return null;
	let t = V("filter.unit");
	return n("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: k.value.unit ?? "",
		onChange: ({ currentTarget: e }) => M({ unit: e.value }),
		children: [n("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: t }) => n("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function na() {
	let e = V("filter.limit"), t = [...new Set([...lt, B.value])].sort((e, t) => e - t);
	return n("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			an(Number(e.value)), M({ limit: "" });
		},
		children: t.map((e) => n("option", {
			value: e,
			children: V("filter.limitIs", { time: l(e) })
		}, e))
	});
}
function ra({ floor: e }) {
	let t = e.news.value, i = u(0);
	return h(() => {
		e.news.value && (i.value = r.peek());
	}), h(() => {
		r.value - i.value > 8e3 && e.news.peek()?.isBad === !1 && (e.news.value = null);
	}), n("div", {
		role: t?.isBad ? "alert" : "status",
		class: `news ${t?.isBad ? "bad" : ""}`,
		children: t && n(A, { children: [n("span", {
			class: "grow",
			children: t.text
		}), n(P, {
			bare: !0,
			low: !0,
			only: V("news.away"),
			icon: O,
			onClick: () => e.news.value = null
		})] })
	});
}
function ia({ floor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return n("span", { children: t ? V("status.own", { count: t }) : V("status.watch") });
}
var aa = ({ isOld: e }) => n("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), oa = () => n("div", {
	class: "empty",
	children: [
		n("h2", { children: V("need.supervisor") }),
		n("p", { children: V("need.how") }),
		n("a", {
			...f("watch", ""),
			children: V("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await ne(navigator.languages, ue), $ && at(n(
	// src/watch/Watch.tsx
	function() {
		let e = _.value;
		return e ? n(di, { who: e }, e.agent) : n(de, {});
	},
	{}
), $);
