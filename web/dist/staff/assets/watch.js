import { $ as e, B as t, Bt as n, C as r, Ct as i, D as a, E as o, Et as s, H as c, I as l, Jt as u, K as d, L as ee, M as f, Mt as te, Nt as ne, O as p, P as re, Qt as ie, S as m, V as ae, Wt as h, X as g, Xt as _, Y as oe, a as se, an as v, b as ce, c as le, dn as y, dt as ue, en as b, et as x, fn as de, i as et, in as S, j as C, k as w, l as tt, ln as T, lt as E, n as D, nt as O, o as nt, on as k, q as rt, rt as A, s as it, sn as at, st as j, t as M, tn as N, tt as P, u as F, un as I, vt as L, w as ot, wt as st, xt as ct, y as lt, zt as R } from "./shared.js";
import { a as ut, c as z, d as dt, f as en, i as tn, l as nn, n as rn, o as B, p as V, r as an, s as on, t as sn, u as cn } from "./board.js";
// src/watch/Asks.tsx
function ln({ floor: e }) {
	let t = e.asks.value;
	return t ? t.what === "hand" ? R(dn, {
		asks: t,
		floor: e
	}, t.session) : R(er, {
		asks: t,
		floor: e
	}) : null;
}
function un() {
	let e = a.value?.queues ?? [], t = a.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: w(e),
		group: V("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(w).join(", "),
		group: V("hand.colleague")
	}))];
}
function dn({ asks: { session: e, name: t }, floor: n }) {
	let i = b(""), a = b(""), o = un(), s = () => n.asks.value = null, c = (t) => {
		let r = new FormData(t), i = String(r.get("target") ?? "").trim(), c = ot(o, i);
		if (!c) {
			a.value = V("hand.unknown", { name: _(i) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		s(), n.handOn(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(r.get("word") ?? "").trim());
	}, l = V("hand.title", { name: _(t) });
	return R(m, {
		label: l,
		class: "ask",
		onClose: s,
		children: R("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				R("h2", { children: l }),
				R(r, {
					name: "target",
					label: V("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				R(ue, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				R("div", {
					class: "row",
					children: [R(E, {
						type: "submit",
						main: !0,
						children: V("hand.go")
					}), R(E, {
						onClick: s,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function er({ asks: { session: e, name: t }, floor: n }) {
	let r = () => n.asks.value = null, i = V("close.title", { name: _(t) });
	return R(m, {
		label: i,
		class: "ask",
		onClose: r,
		children: R("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				R("h2", { children: i }),
				R("p", { children: V("close.what") }),
				R("div", {
					class: "row",
					children: [R(E, {
						type: "submit",
						main: !0,
						children: V("act.close")
					}), R(E, {
						onClick: r,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function H({ agents: e, floor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...cn(e)].filter(([, e]) => e.length > 0);
	return R("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			R("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					R("span", { children: V("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && R("p", {
				class: "none",
				children: V("agents.none")
			}),
			r.map(([e, n]) => R("div", {
				class: "group",
				children: [R("h3", { children: [
					V(`agents.${e}`),
					" ",
					R("span", { children: n.length })
				] }), R("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => R(tr, {
						row: n,
						group: e,
						floor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function tr({ row: e, group: t, floor: n }) {
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), u = _(i);
	return R("li", { children: [
		R("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: V(l ? "agents.unfollow" : "agents.follow", { name: u }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [R("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), R(ct, { size: "small" })]
		}),
		t === "look" && R("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: a })
		}),
		t === "away" && R("span", {
			class: "soft cut grow",
			children: s
		}),
		t === "away" && a === 0 ? R("span", {
			class: "end soft",
			children: c ? h(rt(c)) : ""
		}) : R("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: u }),
			onClick: () => M({ agent: r }),
			children: [R("span", {
				class: "full",
				style: { "--t": o ? Math.min(1, a / o) : 1 }
			}), V("agents.load", {
				busy: a,
				capacity: o
			})]
		})
	] });
}
// src/watch/board/still.ts
function nr(e, t, n) {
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
	let r = b(!1), i = T(e), a = T(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? nr(i.current, e, t) : e.map((e) => ({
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
var W = 50, rr = [
	"",
	"late",
	"waiting",
	"open",
	"after"
];
function ir({ floor: e, board: t }) {
	let n = b(W), r = D.value, i = nn(dt(t), r, {
		late: d.value - B.value * 1e3,
		unitOf: (e) => a.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: o
	}), { list: s, hands: c } = U(i, ({ session: e }) => e, JSON.stringify(r)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), u = t.more.waiting + t.more.open;
	return R("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			R("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					R("span", { children: [
						V("people.count", { count: i.length }),
						" ",
						u > 0 && V("people.more", { count: u })
					] })
				]
			}),
			R(ar, { board: t }),
			s.length === 0 ? R("p", {
				class: "none",
				children: [
					V(l ? "people.noneFound" : "people.none"),
					" ",
					l && R(E, {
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
			}) : R("table", {
				class: "waits",
				...c,
				children: [R("thead", { children: R("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => R("th", {
					scope: "col",
					class: e,
					children: R("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), R("tbody", { children: s.slice(0, n.value).map(({ row: t, gone: n }) => R(sr, {
					row: t,
					gone: n,
					floor: e
				}, t.session)) })]
			}),
			s.length > n.value && R(E, {
				bare: !0,
				low: !0,
				class: "rest",
				onClick: () => n.value += W,
				children: V("people.rest", { count: Math.min(W, s.length - n.value) })
			})
		]
	});
}
function ar({ board: e }) {
	let t = (e) => e === "late" ? V("people.late", { time: h(B.value) }) : V(e ? `people.${e}` : "people.all"), n = a.value?.services ?? [];
	return R("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			R("label", {
				class: "find",
				children: [R(te, {}), R("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: D.value.text ?? "",
					onInput: ({ currentTarget: e }) => M({ text: e.value })
				})]
			}),
			R(G, {
				name: "state",
				label: V("people.state"),
				all: rr.map((e) => [e, t(e)])
			}),
			R(G, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, w(e)])]
			}),
			n.length > 1 && R(G, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...n.map(({ service: e }) => [e, C(e)])]
			}),
			R(G, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function G({ name: e, label: t, all: n }) {
	let r = D.value[e] ?? "";
	return R("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => M({ [e]: t.value }),
		children: n.map(([e, t]) => R("option", {
			value: e,
			children: t
		}, e))
	});
}
function or({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: _(w(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: _(o(n)) }) : V("people.alone");
}
function sr({ row: e, gone: t, floor: n }) {
	let { session: r, nick: i, service: a, state: o, since: s } = e, c = i || V("people.customer"), l = o === "waiting" ? z(s) : null, u = l?.seconds ?? (d.value - Date.parse(s)) / 1e3;
	return R("tr", {
		class: t ? "gone" : "",
		children: [
			R("th", {
				scope: "row",
				children: R("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: _(c) }),
					disabled: t,
					onClick: () => n.look(r),
					children: c
				})
			}),
			R("td", {
				class: "middle",
				children: [R("span", {
					class: "calm cut soft",
					dir: "auto",
					children: C(a)
				}), !t && R(cr, {
					row: e,
					name: c,
					floor: n
				})]
			}),
			R("td", {
				class: "cut",
				children: t ? V("people.gone") : or(e)
			}),
			R("td", {
				class: `n time ${l?.heat ?? ""}`,
				children: t ? "–" : h(u)
			})
		]
	});
}
function cr({ row: { session: e, state: t, agent: n }, name: r, floor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return R("span", {
		class: "acts",
		children: [
			R(E, {
				low: !0,
				onClick: () => i.look(e),
				children: V("act.look")
			}),
			t !== "after" && R(E, {
				low: !0,
				onClick: () => i.asks.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: V("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && R(E, {
				low: !0,
				disabled: o,
				onClick: () => void a.go(e),
				children: V(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function lr({ queues: e, trend: t }) {
	let { list: n, hands: r } = U(en(e), ({ queue: e }) => e);
	return R("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [R("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				R("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? R("p", {
			class: "none",
			children: V("queues.none")
		}) : R("table", {
			class: "queues",
			...r,
			children: [R("thead", { children: R("tr", { children: [
				R("th", {
					scope: "col",
					children: R("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				R("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				R("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				R("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				R("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				R("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), R("tbody", { children: n.map(({ row: e }) => R(ur, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ur({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = z(i), c = w(n), l = D.value.queue === n;
	return R("tr", {
		class: s.heat,
		children: [
			R("th", {
				scope: "row",
				children: [R("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), R("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => M({ queue: l ? "" : n }),
					children: c
				})]
			}),
			R("td", {
				class: "n",
				children: r
			}),
			R("td", {
				class: "n time",
				children: i ? h(s.seconds) : "–"
			}),
			R("td", {
				class: "hour",
				children: R(ei, { counts: tn(t, n, d.value) })
			}),
			R("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			R("td", {
				class: "n",
				children: o
			})
		]
	});
}
var K = 110, dr = 20;
function ei({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = K / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return R("svg", {
		class: "spark",
		viewBox: `0 0 ${K} ${dr}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: t }),
		children: R("path", { d: i })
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
}, ti = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function ni(e, t, n) {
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
				part: ti[String(s)] ?? "open"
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
		A(this, "session", void 0), A(this, "talk", void 0), A(this, "about", void 0), A(this, "followed", void 0), A(this, "store", void 0), A(this, "next", q), this.session = e, this.store = n, this.followed = i, this.talk = t.open(e, {
			isFed: i !== "",
			onEvent: (e) => {
				this.next = ni(this.next, e, r);
			}
		}), this.about = S(() => this.talk.events.value.length ? this.next : q);
	}
	draft(e) {
		return lt(this.store, `session.${this.session}.draft.${e}`);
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
}, ri = 3e4, Y = (e, t) => {
	let n = {
		id: j(),
		...t
	};
	return O(() => P("POST", e, {
		token: g.value?.token ?? "",
		body: n
	}));
}, ii = class {
	constructor(e) {
		A(this, "own", k(null)), A(this, "wanted", k(new Set())), A(this, "floor", void 0), A(this, "before", null), this.floor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(e) {
		this.want(e, !0), await this.floor.tell(V("take.comes"), async () => {
			try {
				await this.floor.act("transfer", e, { agent: g.value?.agent ?? "" }), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), ri);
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
}, X = 200, Z = new e("sessionStorage", "holdfast.watch."), ai = class {
	constructor(e) {
		A(this, "line", void 0), A(this, "board", k(null)), A(this, "seats", k([])), A(this, "followed", k(Z.get("followed") ?? [])), A(this, "news", k(null)), A(this, "asks", k(null)), A(this, "trends", new an(Z)), A(this, "take", void 0), A(this, "me", void 0), A(this, "isOld", k(!1)), A(this, "ends", () => {}), A(this, "question", ""), A(this, "asked", new Map()), this.me = e.agent, this.line = new ee(e, {
			store: Z,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.take = new ii(this);
	}
	start() {
		let e = S(() => Math.floor(d.value / 6e4));
		this.ends = v(() => {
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
		let n = v(() => {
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
	ask(e) {
		let t = j();
		this.asked.set(t, e), this.line.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.remember(this.followed.value.filter((t) => t !== e)), this.line.send({
			op: "unfollow",
			id: j(),
			what: `agent:${e}`
		});
		for (let t of this.seats.value) t.followed === e && this.drop(t.session);
	}
	clear() {
		for (let e of this.seats.value) e.about.value.isOver && this.drop(e.session);
	}
	async handOn(e, t, n, r = "") {
		await this.tell(V("done.handed", { name: _(n) }), async () => {
			r && await this.act("notes", e, { text: r }), await this.act("transfer", e, t);
		});
	}
	async close(e) {
		await this.tell(V("done.closed"), () => this.act("close", e));
	}
	async act(e, t, n = {}) {
		let r = j();
		await O(() => P("POST", `v1/sessions/${t}/${e}`, {
			token: g.value?.token ?? "",
			body: {
				id: r,
				...n
			}
		}));
	}
	async tell(e, t) {
		try {
			await t(), this.news.value = {
				text: e,
				isBad: !1
			};
		} catch (e) {
			if (!(e instanceof x)) throw e;
			this.news.value = {
				text: l(e.refusal),
				isBad: !0
			};
		}
	}
	up() {
		p(g.value?.token ?? ""), this.question = j(), this.line.send({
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
		let t = this.asked.get(e.id ?? "");
		t && this.remember(this.followed.value.filter((e) => e !== t)), this.news.value = {
			text: l(e),
			isBad: !0
		};
	}
	isKnown({ queues: e }) {
		let t = new Set(a.value?.queues.map(({ queue: e }) => e));
		a.value && e.some(({ queue: e }) => !t.has(e)) && p(g.value?.token ?? "");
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
function oi({ seat: e, line: t, name: n }) {
	let r = e.about.value.part === "open", i = b("all"), a = r ? i.value : "staff", o = _(n);
	return R(ce, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? V("write.coach", { name: o }) : u("write.label"),
		hint: a === "staff" ? V("write.coach", { name: o }) : u("write.hint"),
		onSend: (t) => e.talk.say(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && R("fieldset", {
			class: "switch",
			children: [R("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((t) => R("label", { children: [
				R("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && R(st, { size: "small" }),
				R("span", {
					class: "cut",
					children: t === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: R(E, {
			type: "submit",
			main: !0,
			only: u("write.send"),
			icon: ne,
			class: "send"
		})
	}, a);
}
// src/watch/seats/SeatCard.tsx
var si = [
	"unseen",
	"coach",
	"open"
], ci = {
	join: "seat.part",
	leave: "seat.part"
};
function li({ seat: e, floor: t }) {
	let { talk: n } = e, r = e.about.value, i = r.nick || V("people.customer"), a = z(r.waits), s = n.events.value.length === 0, u = r.queue ? w(r.queue) : r.service && C(r.service), d = r.agent === t.me;
	return R("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: _(i) }),
		children: [
			R("header", {
				class: `tide ${a.heat}`,
				style: { "--t": a.part },
				children: [
					R("h3", {
						class: "cut",
						dir: "auto",
						children: s ? V("seat.loads") : i
					}),
					R("span", {
						class: "soft cut grow small-text",
						children: [u, r.agent && V("people.with", { agent: _(o(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waits && R("span", {
						class: "time",
						title: V("seat.waits", { time: h(a.seconds) }),
						children: h(a.seconds)
					}),
					!r.isClosed && !s && R(ui, {
						seat: e,
						name: i,
						floor: t
					}),
					R(E, {
						bare: !0,
						low: !0,
						only: V("seat.leave"),
						icon: L,
						onClick: () => t.leave(e)
					})
				]
			}),
			R(tt, {
				talk: n,
				tell: se,
				author: et,
				whisper: (e, t) => it(e.event, t),
				original: nt,
				children: [R(le, { talk: n }), R(F, {
					talk: n,
					explain: l,
					nameOfWrite: ({ frame: e }) => V(ci[e.op] ?? "seat.more"),
					onTakeBack: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? R("p", {
				class: "under",
				children: V("seat.over")
			}) : R("footer", { children: [d ? R("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					R("a", {
						...c("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : R(Q, {
				seat: e,
				floor: t
			}), (r.part === "coach" || r.part === "open") && R(oi, {
				seat: e,
				line: t.line,
				name: i
			})] })
		]
	});
}
function Q({ seat: e, floor: t }) {
	let { part: n } = e.about.value;
	return R("fieldset", {
		class: "switch",
		children: [R("legend", {
			class: "unseen",
			children: V("seat.part")
		}), si.map((r) => R("label", { children: [R("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), V(`seat.${r}`)] }, r))]
	});
}
function ui({ seat: { session: e, about: t }, name: n, floor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return R(f, {
		label: V("seat.more"),
		icon: s,
		children: [
			R(E, {
				bare: !0,
				onClick: () => r.asks.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: V("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && R(E, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e),
				children: V(a ? "act.taking" : "act.take")
			}),
			R(E, {
				bare: !0,
				onClick: () => r.asks.value = {
					what: "close",
					session: e,
					name: n
				},
				children: V("act.close")
			})
		]
	});
}
// src/watch/seats/Seats.tsx
function di({ floor: e }) {
	let t = e.seats.value, n = t.filter(({ about: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return R("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && R("header", { children: [
			e.followed.value.map((t) => R("span", {
				class: "chip",
				children: [V("seats.of", { name: _(o(t)) }), R("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: o(t) }),
					onClick: () => e.unfollow(t),
					children: V("seats.stop")
				})]
			}, t)),
			R("span", { class: "grow" }),
			n > 0 && R(E, {
				bare: !0,
				low: !0,
				onClick: () => e.clear(),
				children: V("seats.clear", { count: n })
			})
		] }), R("div", {
			class: "grid",
			children: [t.map((t) => R(li, {
				seat: t,
				floor: e
			}, t.session)), r.map((e) => R("p", {
				class: "seat none",
				children: V("seats.quiet", { name: _(o(e)) })
			}, e))]
		})]
	});
}
function ea({ who: e }) {
	let n = at(() => new ai(e), []);
	I(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, a = n.seats.value.length > 0 || n.followed.value.length > 0;
	return R(t, {
		page: "watch",
		line: n.line,
		status: R(aa, { floor: n }),
		children: [R("main", {
			class: `page ${a ? "watching" : ""}`,
			children: [
				R("header", { children: [
					R("h1", { children: V("title") }),
					R(na, {}),
					R(ra, {}),
					R("span", { class: "grow" }),
					R("a", {
						class: "button bare low",
						href: function() {
							let e = D.value.unit;
							return `${ae("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [R(i, {}), V("wall.open")]
					})
				] }),
				R(ia, { floor: n }),
				oe.value ? r ? R(ta, {
					floor: n,
					board: r
				}) : R(oa, { isOld: n.isOld.value }) : R(sa, {})
			]
		}), R(ln, { floor: n })]
	});
}
function ta({ floor: e, board: t }) {
	let n = e.trends.trend.value, r = sn(t, D.value.unit ?? ""), i = e.seats.value.length > 0 || e.followed.value.length > 0;
	return R(y, { children: [
		t.partial && R("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		R(rn, {
			board: r,
			trend: n
		}),
		R("div", {
			class: "split",
			children: [R("div", {
				class: "stack",
				children: [
					R(lr, {
						queues: r.queues,
						trend: n
					}),
					R(ir, {
						floor: e,
						board: t
					}),
					i && R(H, {
						agents: r.agents,
						floor: e
					})
				]
			}), i ? R(di, { floor: e }) : R(H, {
				agents: r.agents,
				floor: e
			})]
		})
	] });
}
function na() {
	let e = a.value?.units ?? [];
	if (e.length < 2) return null;
	let t = V("filter.unit");
	return R("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: D.value.unit ?? "",
		onChange: ({ currentTarget: e }) => M({ unit: e.value }),
		children: [R("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: t }) => R("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function ra() {
	let e = V("filter.limit"), t = [...new Set([...ut, B.value])].sort((e, t) => e - t);
	return R("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			on(Number(e.value)), M({ limit: "" });
		},
		children: t.map((e) => R("option", {
			value: e,
			children: V("filter.limitIs", { time: h(e) })
		}, e))
	});
}
function ia({ floor: e }) {
	let t = e.news.value, n = b(0);
	return N(() => {
		e.news.value && (n.value = d.peek());
	}), N(() => {
		d.value - n.value > 8e3 && e.news.peek()?.isBad === !1 && (e.news.value = null);
	}), R("div", {
		role: t?.isBad ? "alert" : "status",
		class: `news ${t?.isBad ? "bad" : ""}`,
		children: t && R(y, { children: [R("span", {
			class: "grow",
			children: t.text
		}), R(E, {
			bare: !0,
			low: !0,
			only: V("news.away"),
			icon: L,
			onClick: () => e.news.value = null
		})] })
	});
}
function aa({ floor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return R("span", { children: t ? V("status.own", { count: t }) : V("status.watch") });
}
var oa = ({ isOld: e }) => R("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), sa = () => R("div", {
	class: "empty",
	children: [
		R("h2", { children: V("need.supervisor") }),
		R("p", { children: V("need.how") }),
		R("a", {
			...c("watch", ""),
			children: V("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await ie(navigator.languages, n), $ && de(R(
	// src/watch/Watch.tsx
	function() {
		let e = g.value;
		return e ? R(ea, { who: e }, e.agent) : R(re, {});
	},
	{}
), $);
