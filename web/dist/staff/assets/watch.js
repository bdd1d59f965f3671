import { $ as e, $t as t, B as n, C as r, Ct as i, D as a, E as o, F as s, G as c, I as l, J as u, K as d, M as f, Mt as ee, O as p, P as te, Q as ne, Rt as m, S as h, St as g, Tt as re, Ut as _, V as v, Y as y, Yt as b, Zt as ie, _t as x, a as ae, an as S, b as oe, bt as se, c as ce, cn as C, ct as w, dn as le, en as T, et as E, i as ue, in as D, j as O, jt as de, k, l as et, ln as tt, n as A, nt as j, o as nt, on as rt, ot as M, qt as N, rn as P, s as it, t as F, tt as I, u as L, un as R, ut as at, w as ot, y as st, z as ct, zt as lt } from "./shared.js";
import { a as ut, c as z, d as dt, f as en, i as tn, l as nn, n as rn, o as B, p as V, r as an, s as on, t as sn, u as cn } from "./board.js";
// src/watch/Asks.tsx
function ln({ floor: e }) {
	let t = e.asks.value;
	return t ? t.what === "hand" ? m(dn, {
		asks: t,
		floor: e
	}, t.session) : m(er, {
		asks: t,
		floor: e
	}) : null;
}
function un() {
	let e = a.value?.queues ?? [], t = a.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: k(e),
		group: V("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(k).join(", "),
		group: V("hand.colleague")
	}))];
}
function dn({ asks: { session: e, name: n }, floor: i }) {
	let a = t(""), o = t(""), s = un(), c = () => i.asks.value = null, l = (t) => {
		let n = new FormData(t), r = String(n.get("target") ?? "").trim(), a = ot(s, r);
		if (!a) {
			o.value = V("hand.unknown", { name: b(r) });
			return;
		}
		let [l = "", u = ""] = a.value.split(/ (.*)/s);
		c(), i.handOn(e, l === "agent" ? { agent: u } : { queue: u }, a.label, String(n.get("word") ?? "").trim());
	}, u = V("hand.title", { name: b(n) });
	return m(h, {
		label: u,
		class: "ask",
		onClose: c,
		children: m("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				m("h2", { children: u }),
				m(r, {
					name: "target",
					label: V("hand.to"),
					choices: s,
					text: a.value,
					onText: (e) => {
						a.value = e, o.value = "";
					},
					trouble: o.value
				}),
				m(at, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				m("div", {
					class: "row",
					children: [m(w, {
						type: "submit",
						main: !0,
						children: V("hand.go")
					}), m(w, {
						onClick: c,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function er({ asks: { session: e, name: t }, floor: n }) {
	let r = () => n.asks.value = null, i = V("close.title", { name: b(t) });
	return m(h, {
		label: i,
		class: "ask",
		onClose: r,
		children: m("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				m("h2", { children: i }),
				m("p", { children: V("close.what") }),
				m("div", {
					class: "row",
					children: [m(w, {
						type: "submit",
						main: !0,
						children: V("act.close")
					}), m(w, {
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
	return m("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			m("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					m("span", { children: V("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && m("p", {
				class: "none",
				children: V("agents.none")
			}),
			r.map(([e, n]) => m("div", {
				class: "group",
				children: [m("h3", { children: [
					V(`agents.${e}`),
					" ",
					m("span", { children: n.length })
				] }), m("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => m(tr, {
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
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), u = b(i);
	return m("li", { children: [
		m("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: V(l ? "agents.unfollow" : "agents.follow", { name: u }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [m("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), m(se, { size: "small" })]
		}),
		t === "look" && m("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: a })
		}),
		t === "away" && m("span", {
			class: "soft cut grow",
			children: s
		}),
		t === "away" && a === 0 ? m("span", {
			class: "end soft",
			children: c ? _(d(c)) : ""
		}) : m("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: u }),
			onClick: () => F({ agent: r }),
			children: [m("span", {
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
function U(e, n, r = "") {
	let i = t(!1), a = C(e), o = C(r), s = o.current === r;
	o.current = r;
	let c = i.value && s ? nr(a.current, e, n) : e.map((e) => ({
		row: e,
		gone: !1
	}));
	a.current = c.map(({ row: e }) => e);
	let l = (e) => () => i.value = e;
	return {
		list: c,
		hands: {
			onPointerEnter: l(!0),
			onPointerLeave: l(!1),
			onFocusIn: ({ target: e }) => {
				e.matches(":focus-visible") && (i.value = !0);
			},
			onFocusOut: ({ currentTarget: e, relatedTarget: t }) => {
				let n = e;
				!n.contains(t) && !n.matches(":hover") && (i.value = !1);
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
function ir({ floor: e, board: n }) {
	let r = t(W), i = A.value, s = nn(dt(n), i, {
		late: c.value - B.value * 1e3,
		unitOf: (e) => a.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: o
	}), { list: l, hands: u } = U(s, ({ session: e }) => e, JSON.stringify(i)), d = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), f = n.more.waiting + n.more.open;
	return m("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			m("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					m("span", { children: [
						V("people.count", { count: s.length }),
						" ",
						f > 0 && V("people.more", { count: f })
					] })
				]
			}),
			m(ar, { board: n }),
			l.length === 0 ? m("p", {
				class: "none",
				children: [
					V(d ? "people.noneFound" : "people.none"),
					" ",
					d && m(w, {
						low: !0,
						onClick: () => F({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: V("people.clear")
					})
				]
			}) : m("table", {
				class: "waits",
				...u,
				children: [m("thead", { children: m("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => m("th", {
					scope: "col",
					class: e,
					children: m("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), m("tbody", { children: l.slice(0, r.value).map(({ row: t, gone: n }) => m(sr, {
					row: t,
					gone: n,
					floor: e
				}, t.session)) })]
			}),
			l.length > r.value && m(w, {
				bare: !0,
				low: !0,
				class: "rest",
				onClick: () => r.value += W,
				children: V("people.rest", { count: Math.min(W, l.length - r.value) })
			})
		]
	});
}
function ar({ board: e }) {
	let t = (e) => e === "late" ? V("people.late", { time: _(B.value) }) : V(e ? `people.${e}` : "people.all"), n = a.value?.services ?? [];
	return m("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			m("label", {
				class: "find",
				children: [m(de, {}), m("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: A.value.text ?? "",
					onInput: ({ currentTarget: e }) => F({ text: e.value })
				})]
			}),
			m(G, {
				name: "state",
				label: V("people.state"),
				all: rr.map((e) => [e, t(e)])
			}),
			m(G, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, k(e)])]
			}),
			n.length > 1 && m(G, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...n.map(({ service: e }) => [e, O(e)])]
			}),
			m(G, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function G({ name: e, label: t, all: n }) {
	let r = A.value[e] ?? "";
	return m("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => F({ [e]: t.value }),
		children: n.map(([e, t]) => m("option", {
			value: e,
			children: t
		}, e))
	});
}
function or({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: b(k(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: b(o(n)) }) : V("people.alone");
}
function sr({ row: e, gone: t, floor: n }) {
	let { session: r, nick: i, service: a, state: o, since: s } = e, l = i || V("people.customer"), u = o === "waiting" ? z(s) : null, d = u?.seconds ?? (c.value - Date.parse(s)) / 1e3;
	return m("tr", {
		class: t ? "gone" : "",
		children: [
			m("th", {
				scope: "row",
				children: m("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: b(l) }),
					disabled: t,
					onClick: () => n.look(r),
					children: l
				})
			}),
			m("td", {
				class: "middle",
				children: [m("span", {
					class: "calm cut soft",
					dir: "auto",
					children: O(a)
				}), !t && m(cr, {
					row: e,
					name: l,
					floor: n
				})]
			}),
			m("td", {
				class: "cut",
				children: t ? V("people.gone") : or(e)
			}),
			m("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : _(d)
			})
		]
	});
}
function cr({ row: { session: e, state: t, agent: n }, name: r, floor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return m("span", {
		class: "acts",
		children: [
			m(w, {
				low: !0,
				onClick: () => i.look(e),
				children: V("act.look")
			}),
			t !== "after" && m(w, {
				low: !0,
				onClick: () => i.asks.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: V("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && m(w, {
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
	return m("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [m("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				m("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? m("p", {
			class: "none",
			children: V("queues.none")
		}) : m("table", {
			class: "queues",
			...r,
			children: [m("thead", { children: m("tr", { children: [
				m("th", {
					scope: "col",
					children: m("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				m("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), m("tbody", { children: n.map(({ row: e }) => m(ur, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ur({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = z(i), l = k(n), u = A.value.queue === n;
	return m("tr", {
		class: s.heat,
		children: [
			m("th", {
				scope: "row",
				children: [m("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), m("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => F({ queue: u ? "" : n }),
					children: l
				})]
			}),
			m("td", {
				class: "n",
				children: r
			}),
			m("td", {
				class: "n time",
				children: i ? _(s.seconds) : "–"
			}),
			m("td", {
				class: "hour",
				children: m(ei, { counts: tn(t, n, c.value) })
			}),
			m("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			m("td", {
				class: "n",
				children: o
			})
		]
	});
}
var K = 110, dr = 20;
function ei({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = K / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return m("svg", {
		class: "spark",
		viewBox: `0 0 ${K} ${dr}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: t }),
		children: m("path", { d: i })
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
		j(this, "session", void 0), j(this, "talk", void 0), j(this, "about", void 0), j(this, "followed", void 0), j(this, "store", void 0), j(this, "next", q), this.session = e, this.store = n, this.followed = i, this.talk = t.open(e, {
			isFed: i !== "",
			onEvent: (e) => {
				this.next = ni(this.next, e, r);
			}
		}), this.about = P(() => this.talk.events.value.length ? this.next : q);
	}
	draft(e) {
		return st(this.store, `session.${this.session}.draft.${e}`);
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
		id: M(),
		...t
	};
	return I(() => E("POST", e, {
		token: y.value?.token ?? "",
		body: n
	}));
}, ii = class {
	constructor(e) {
		j(this, "own", S(null)), j(this, "wanted", S(new Set())), j(this, "floor", void 0), j(this, "before", null), this.floor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(e) {
		this.want(e, !0), await this.floor.tell(V("take.comes"), async () => {
			try {
				await this.floor.act("transfer", e, { agent: y.value?.agent ?? "" }), await this.ready();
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
}, X = 200, Z = new ne("sessionStorage", "holdfast.watch."), ai = class {
	constructor(e) {
		j(this, "line", void 0), j(this, "board", S(null)), j(this, "seats", S([])), j(this, "followed", S(Z.get("followed") ?? [])), j(this, "news", S(null)), j(this, "asks", S(null)), j(this, "trends", new an(Z)), j(this, "take", void 0), j(this, "me", void 0), j(this, "isOld", S(!1)), j(this, "ends", () => {}), j(this, "question", ""), j(this, "asked", new Map()), this.me = e.agent, this.line = new l(e, {
			store: Z,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.take = new ii(this);
	}
	start() {
		let e = P(() => Math.floor(c.value / 6e4));
		this.ends = D(() => {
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
		let n = D(() => {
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
		let t = M();
		this.asked.set(t, e), this.line.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.remember(this.followed.value.filter((t) => t !== e)), this.line.send({
			op: "unfollow",
			id: M(),
			what: `agent:${e}`
		});
		for (let t of this.seats.value) t.followed === e && this.drop(t.session);
	}
	clear() {
		for (let e of this.seats.value) e.about.value.isOver && this.drop(e.session);
	}
	async handOn(e, t, n, r = "") {
		await this.tell(V("done.handed", { name: b(n) }), async () => {
			r && await this.act("notes", e, { text: r }), await this.act("transfer", e, t);
		});
	}
	async close(e) {
		await this.tell(V("done.closed"), () => this.act("close", e));
	}
	async act(e, t, n = {}) {
		let r = M();
		await I(() => E("POST", `v1/sessions/${t}/${e}`, {
			token: y.value?.token ?? "",
			body: {
				id: r,
				...n
			}
		}));
	}
	async tell(t, n) {
		try {
			await n(), this.news.value = {
				text: t,
				isBad: !1
			};
		} catch (t) {
			if (!(t instanceof e)) throw t;
			this.news.value = {
				text: s(t.refusal),
				isBad: !0
			};
		}
	}
	up() {
		p(y.value?.token ?? ""), this.question = M(), this.line.send({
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
			text: s(e),
			isBad: !0
		};
	}
	isKnown({ queues: e }) {
		let t = new Set(a.value?.queues.map(({ queue: e }) => e));
		a.value && e.some(({ queue: e }) => !t.has(e)) && p(y.value?.token ?? "");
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
function oi({ seat: e, line: n, name: r }) {
	let a = e.about.value.part === "open", o = t("all"), s = a ? o.value : "staff", c = b(r);
	return m(oe, {
		class: s === "staff" ? "whispers" : "",
		draft: e.draft(s),
		label: s === "staff" ? V("write.coach", { name: c }) : N("write.label"),
		hint: s === "staff" ? V("write.coach", { name: c }) : N("write.hint"),
		onSend: (t) => e.talk.say(t, { audience: s }),
		onTyping: (t) => {
			s === "all" && n.send({
				op: "typing",
				session: e.session,
				on: t
			});
		},
		before: a && m("fieldset", {
			class: "switch",
			children: [m("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((t) => m("label", { children: [
				m("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: s === t,
					onChange: () => o.value = t
				}),
				t === "staff" && m(i, { size: "small" }),
				m("span", {
					class: "cut",
					children: t === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: c })
				})
			] }, t))]
		}),
		after: m(w, {
			type: "submit",
			main: !0,
			only: N("write.send"),
			icon: ee,
			class: "send"
		})
	}, s);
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
	let { talk: n } = e, r = e.about.value, i = r.nick || V("people.customer"), a = z(r.waits), c = n.events.value.length === 0, l = r.queue ? k(r.queue) : r.service && O(r.service), u = r.agent === t.me;
	return m("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: b(i) }),
		children: [
			m("header", {
				class: `tide ${a.heat}`,
				style: { "--t": a.part },
				children: [
					m("h3", {
						class: "cut",
						dir: "auto",
						children: c ? V("seat.loads") : i
					}),
					m("span", {
						class: "soft cut grow small-text",
						children: [l, r.agent && V("people.with", { agent: b(o(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waits && m("span", {
						class: "time",
						title: V("seat.waits", { time: _(a.seconds) }),
						children: _(a.seconds)
					}),
					!r.isClosed && !c && m(ui, {
						seat: e,
						name: i,
						floor: t
					}),
					m(w, {
						bare: !0,
						low: !0,
						only: V("seat.leave"),
						icon: x,
						onClick: () => t.leave(e)
					})
				]
			}),
			m(et, {
				talk: n,
				tell: ae,
				author: ue,
				whisper: (e, t) => it(e.event, t),
				original: nt,
				children: [m(ce, { talk: n }), m(L, {
					talk: n,
					explain: s,
					nameOfWrite: ({ frame: e }) => V(ci[e.op] ?? "seat.more"),
					onTakeBack: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? m("p", {
				class: "under",
				children: V("seat.over")
			}) : m("footer", { children: [u ? m("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					m("a", {
						...v("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : m(Q, {
				seat: e,
				floor: t
			}), (r.part === "coach" || r.part === "open") && m(oi, {
				seat: e,
				line: t.line,
				name: i
			})] })
		]
	});
}
function Q({ seat: e, floor: t }) {
	let { part: n } = e.about.value;
	return m("fieldset", {
		class: "switch",
		children: [m("legend", {
			class: "unseen",
			children: V("seat.part")
		}), si.map((r) => m("label", { children: [m("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), V(`seat.${r}`)] }, r))]
	});
}
function ui({ seat: { session: e, about: t }, name: n, floor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return m(f, {
		label: V("seat.more"),
		icon: re,
		children: [
			m(w, {
				bare: !0,
				onClick: () => r.asks.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: V("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && m(w, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e),
				children: V(a ? "act.taking" : "act.take")
			}),
			m(w, {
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
	return m("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && m("header", { children: [
			e.followed.value.map((t) => m("span", {
				class: "chip",
				children: [V("seats.of", { name: b(o(t)) }), m("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: o(t) }),
					onClick: () => e.unfollow(t),
					children: V("seats.stop")
				})]
			}, t)),
			m("span", { class: "grow" }),
			n > 0 && m(w, {
				bare: !0,
				low: !0,
				onClick: () => e.clear(),
				children: V("seats.clear", { count: n })
			})
		] }), m("div", {
			class: "grid",
			children: [t.map((t) => m(li, {
				seat: t,
				floor: e
			}, t.session)), r.map((e) => m("p", {
				class: "seat none",
				children: V("seats.quiet", { name: b(o(e)) })
			}, e))]
		})]
	});
}
function ea({ who: e }) {
	let t = rt(() => new ai(e), []);
	tt(() => (t.start(), () => t.stop()), []);
	let r = t.board.value, i = t.seats.value.length > 0 || t.followed.value.length > 0;
	return m(ct, {
		page: "watch",
		line: t.line,
		status: m(aa, { floor: t }),
		children: [m("main", {
			class: `page ${i ? "watching" : ""}`,
			children: [
				m("header", { children: [
					m("h1", { children: V("title") }),
					m(na, {}),
					m(ra, {}),
					m("span", { class: "grow" }),
					m("a", {
						class: "button bare low",
						href: function() {
							let e = A.value.unit;
							return `${n("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [m(g, {}), V("wall.open")]
					})
				] }),
				m(ia, { floor: t }),
				u.value ? r ? m(ta, {
					floor: t,
					board: r
				}) : m(oa, { isOld: t.isOld.value }) : m(sa, {})
			]
		}), m(ln, { floor: t })]
	});
}
function ta({ floor: e, board: t }) {
	let n = e.trends.trend.value, r = sn(t, A.value.unit ?? ""), i = e.seats.value.length > 0 || e.followed.value.length > 0;
	return m(R, { children: [
		t.partial && m("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		m(rn, {
			board: r,
			trend: n
		}),
		m("div", {
			class: "split",
			children: [m("div", {
				class: "stack",
				children: [
					m(lr, {
						queues: r.queues,
						trend: n
					}),
					m(ir, {
						floor: e,
						board: t
					}),
					i && m(H, {
						agents: r.agents,
						floor: e
					})
				]
			}), i ? m(di, { floor: e }) : m(H, {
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
	return m("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: A.value.unit ?? "",
		onChange: ({ currentTarget: e }) => F({ unit: e.value }),
		children: [m("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: t }) => m("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function ra() {
	let e = V("filter.limit"), t = [...new Set([...ut, B.value])].sort((e, t) => e - t);
	return m("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			on(Number(e.value)), F({ limit: "" });
		},
		children: t.map((e) => m("option", {
			value: e,
			children: V("filter.limitIs", { time: _(e) })
		}, e))
	});
}
function ia({ floor: e }) {
	let n = e.news.value, r = t(0);
	return T(() => {
		e.news.value && (r.value = c.peek());
	}), T(() => {
		c.value - r.value > 8e3 && e.news.peek()?.isBad === !1 && (e.news.value = null);
	}), m("div", {
		role: n?.isBad ? "alert" : "status",
		class: `news ${n?.isBad ? "bad" : ""}`,
		children: n && m(R, { children: [m("span", {
			class: "grow",
			children: n.text
		}), m(w, {
			bare: !0,
			low: !0,
			only: V("news.away"),
			icon: x,
			onClick: () => e.news.value = null
		})] })
	});
}
function aa({ floor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return m("span", { children: t ? V("status.own", { count: t }) : V("status.watch") });
}
var oa = ({ isOld: e }) => m("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), sa = () => m("div", {
	class: "empty",
	children: [
		m("h2", { children: V("need.supervisor") }),
		m("p", { children: V("need.how") }),
		m("a", {
			...v("watch", ""),
			children: V("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await ie(navigator.languages, lt), $ && le(m(
	// src/watch/Watch.tsx
	function() {
		let e = y.value;
		return e ? m(ea, { who: e }, e.agent) : m(te, {});
	},
	{}
), $);
