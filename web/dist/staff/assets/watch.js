import { $t as e, A as t, B as n, C as r, D as i, Dt as a, E as o, Et as s, F as c, Ht as l, I as u, J as d, Jt as f, Kt as ee, Nt as p, P as m, Pt as te, Qt as h, Rt as g, S as _, U as ne, V as re, W as v, Wt as y, X as b, Y as x, Yt as S, Z as C, _t as w, a as T, an as E, at as ie, b as ae, bt as oe, c as se, en as D, ft as O, g as ce, h as le, ht as ue, in as de, j as et, k as tt, l as nt, n as k, o as rt, on as it, q as at, r as ot, rn as A, rt as j, s as M, t as N, tn as P, tt as F, v as I, vt as st, w as L, x as R, y as ct } from "./shared.js";
import { a as lt, c as z, d as ut, f as dt, i as en, l as tn, n as nn, o as B, p as V, r as rn, s as an, t as on, u as sn } from "./board.js";
// src/watch/Asks.tsx
function cn({ floor: e }) {
	let t = e.asks.value;
	return t ? t.what === "hand" ? p(un, {
		asks: t,
		floor: e
	}, t.session) : p(dn, {
		asks: t,
		floor: e
	}) : null;
}
function ln() {
	let e = _.value?.queues ?? [], t = _.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: L(e),
		group: V("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(L).join(", "),
		group: V("hand.colleague")
	}))];
}
function un({ asks: { session: e, name: t }, floor: n }) {
	let r = f(""), i = f(""), a = ln(), o = () => n.asks.value = null, s = (t) => {
		let r = new FormData(t), s = String(r.get("target") ?? "").trim(), c = ae(a, s);
		if (!c) {
			i.value = V("hand.unknown", { name: y(s) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		o(), n.handOn(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(r.get("word") ?? "").trim());
	}, c = V("hand.title", { name: y(t) });
	return p(I, {
		label: c,
		class: "ask",
		onClose: o,
		children: p("form", {
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				p("h2", { children: c }),
				p(ct, {
					name: "target",
					label: V("hand.to"),
					choices: a,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				p(ie, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				p("div", {
					class: "row",
					children: [p(j, {
						type: "submit",
						main: !0,
						children: V("hand.go")
					}), p(j, {
						onClick: o,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function dn({ asks: { session: e, name: t }, floor: n }) {
	let r = () => n.asks.value = null, i = V("close.title", { name: y(t) });
	return p(I, {
		label: i,
		class: "ask",
		onClose: r,
		children: p("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				p("h2", { children: i }),
				p("p", { children: V("close.what") }),
				p("div", {
					class: "row",
					children: [p(j, {
						type: "submit",
						main: !0,
						children: V("act.close")
					}), p(j, {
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
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...sn(e)].filter(([, e]) => e.length > 0);
	return p("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			p("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					p("span", { children: V("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && p("p", {
				class: "none",
				children: V("agents.none")
			}),
			r.map(([e, n]) => p("div", {
				class: "group",
				children: [p("h3", { children: [
					V(`agents.${e}`),
					" ",
					p("span", { children: n.length })
				] }), p("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => p(er, {
						row: n,
						group: e,
						floor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function er({ row: e, group: t, floor: n }) {
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), u = y(i);
	return p("li", { children: [
		p("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: V(l ? "agents.unfollow" : "agents.follow", { name: u }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [p("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), p(ue, { size: "small" })]
		}),
		t === "look" && p("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: a })
		}),
		t === "away" && p("span", {
			class: "soft cut grow",
			children: s
		}),
		t === "away" && a === 0 ? p("span", {
			class: "end soft",
			children: c ? g(re(c)) : ""
		}) : p("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: u }),
			onClick: () => N({ agent: r }),
			children: [p("span", {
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
	let r = f(!1), i = A(e), a = A(n), o = a.current === n;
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
	let r = f(W), i = k.value, a = tn(ut(t), i, {
		late: n.value - B.value * 1e3,
		unitOf: (e) => _.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: R
	}), { list: o, hands: s } = U(a, ({ session: e }) => e, JSON.stringify(i)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), l = t.more.waiting + t.more.open;
	return p("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			p("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					p("span", { children: [
						V("people.count", { count: a.length }),
						" ",
						l > 0 && V("people.more", { count: l })
					] })
				]
			}),
			p(ir, { board: t }),
			o.length === 0 ? p("p", {
				class: "none",
				children: [
					V(c ? "people.noneFound" : "people.none"),
					" ",
					c && p(j, {
						low: !0,
						onClick: () => N({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: V("people.clear")
					})
				]
			}) : p("table", {
				class: "waits",
				...s,
				children: [p("thead", { children: p("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => p("th", {
					scope: "col",
					class: e,
					children: p("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), p("tbody", { children: o.slice(0, r.value).map(({ row: t, gone: n }) => p(or, {
					row: t,
					gone: n,
					floor: e
				}, t.session)) })]
			}),
			o.length > r.value && p(j, {
				bare: !0,
				low: !0,
				class: "rest",
				onClick: () => r.value += W,
				children: V("people.rest", { count: Math.min(W, o.length - r.value) })
			})
		]
	});
}
function ir({ board: e }) {
	let t = (e) => e === "late" ? V("people.late", { time: g(B.value) }) : V(e ? `people.${e}` : "people.all"), n = _.value?.services ?? [];
	return p("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			p("label", {
				class: "find",
				children: [p(s, {}), p("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: k.value.text ?? "",
					onInput: ({ currentTarget: e }) => N({ text: e.value })
				})]
			}),
			p(G, {
				name: "state",
				label: V("people.state"),
				all: nr.map((e) => [e, t(e)])
			}),
			p(G, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, L(e)])]
			}),
			n.length > 1 && p(G, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...n.map(({ service: e }) => [e, o(e)])]
			}),
			p(G, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function G({ name: e, label: t, all: n }) {
	let r = k.value[e] ?? "";
	return p("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => N({ [e]: t.value }),
		children: n.map(([e, t]) => p("option", {
			value: e,
			children: t
		}, e))
	});
}
function ar({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: y(L(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: y(R(n)) }) : V("people.alone");
}
function or({ row: e, gone: t, floor: r }) {
	let { session: i, nick: a, service: s, state: c, since: l } = e, u = a || V("people.customer"), d = c === "waiting" ? z(l) : null, f = d?.seconds ?? (n.value - Date.parse(l)) / 1e3;
	return p("tr", {
		class: t ? "gone" : "",
		children: [
			p("th", {
				scope: "row",
				children: p("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: y(u) }),
					disabled: t,
					onClick: () => r.look(i),
					children: u
				})
			}),
			p("td", {
				class: "middle",
				children: [p("span", {
					class: "calm cut soft",
					dir: "auto",
					children: o(s)
				}), !t && p(sr, {
					row: e,
					name: u,
					floor: r
				})]
			}),
			p("td", {
				class: "cut",
				children: t ? V("people.gone") : ar(e)
			}),
			p("td", {
				class: `n time ${d?.heat ?? ""}`,
				children: t ? "–" : g(f)
			})
		]
	});
}
function sr({ row: { session: e, state: t, agent: n }, name: r, floor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return p("span", {
		class: "acts",
		children: [
			p(j, {
				low: !0,
				onClick: () => i.look(e),
				children: V("act.look")
			}),
			t !== "after" && p(j, {
				low: !0,
				onClick: () => i.asks.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: V("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && p(j, {
				low: !0,
				disabled: o,
				onClick: () => void a.go(e),
				children: V(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function cr({ queues: e, trend: t }) {
	let { list: n, hands: r } = U(dt(e), ({ queue: e }) => e);
	return p("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [p("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				p("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? p("p", {
			class: "none",
			children: V("queues.none")
		}) : p("table", {
			class: "queues",
			...r,
			children: [p("thead", { children: p("tr", { children: [
				p("th", {
					scope: "col",
					children: p("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				p("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				p("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				p("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				p("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				p("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), p("tbody", { children: n.map(({ row: e }) => p(lr, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function lr({ row: e, trend: t }) {
	let { queue: r, waiting: i, longest_since: a, ready: o, staffed: s } = e, c = z(a), l = L(r), u = k.value.queue === r;
	return p("tr", {
		class: c.heat,
		children: [
			p("th", {
				scope: "row",
				children: [p("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), p("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => N({ queue: u ? "" : r }),
					children: l
				})]
			}),
			p("td", {
				class: "n",
				children: i
			}),
			p("td", {
				class: "n time",
				children: a ? g(c.seconds) : "–"
			}),
			p("td", {
				class: "hour",
				children: p(dr, { counts: en(t, r, n.value) })
			}),
			p("td", {
				class: `n ${i > 0 && o === 0 ? "bad" : ""}`,
				children: o
			}),
			p("td", {
				class: "n",
				children: s
			})
		]
	});
}
var K = 110, ur = 20;
function dr({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = K / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return p("svg", {
		class: "spark",
		viewBox: `0 0 ${K} ${ur}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: t }),
		children: p("path", { d: i })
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
		C(this, "session", void 0), C(this, "talk", void 0), C(this, "about", void 0), C(this, "followed", void 0), C(this, "store", void 0), C(this, "next", q), this.session = e, this.store = n, this.followed = i, this.talk = t.open(e, {
			isFed: i !== "",
			onEvent: (e) => {
				this.next = ti(this.next, e, r);
			}
		}), this.about = h(() => this.talk.events.value.length ? this.next : q);
	}
	draft(e) {
		return le(this.store, `session.${this.session}.draft.${e}`);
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
}, ni = 3e4, Y = (e, t) => {
	let n = {
		id: F(),
		...t
	};
	return b(() => x("POST", e, {
		token: v.value?.token ?? "",
		body: n
	}));
}, ri = class {
	constructor(e) {
		C(this, "own", D(null)), C(this, "wanted", D(new Set())), C(this, "floor", void 0), C(this, "before", null), this.floor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(e) {
		this.want(e, !0), await this.floor.tell(V("take.comes"), async () => {
			try {
				await this.floor.act("transfer", e, { agent: v.value?.agent ?? "" }), await this.ready();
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
}, X = 200, Z = new at("sessionStorage", "holdfast.watch."), ii = class {
	constructor(e) {
		C(this, "line", void 0), C(this, "board", D(null)), C(this, "seats", D([])), C(this, "followed", D(Z.get("followed") ?? [])), C(this, "news", D(null)), C(this, "asks", D(null)), C(this, "trends", new rn(Z)), C(this, "take", void 0), C(this, "me", void 0), C(this, "isOld", D(!1)), C(this, "ends", () => {}), C(this, "question", ""), C(this, "asked", new Map()), this.me = e.agent, this.line = new et(e, {
			store: Z,
			onFrame: (e) => this.hear(e),
			onUp: () => this.up()
		}), this.take = new ri(this);
	}
	start() {
		let t = h(() => Math.floor(n.value / 6e4));
		this.ends = e(() => {
			this.board.value && this.trends.add(this.board.value.queues, t.value * 6e4);
		});
		for (let e of Z.get("seats") ?? []) this.look(e);
		this.line.start();
	}
	stop() {
		this.ends(), this.line.stop();
	}
	look(t) {
		if (this.seats.value.some((e) => e.session === t)) return;
		let n = new J(t, {
			line: this.line,
			store: Z,
			me: this.me
		});
		this.keep([...this.seats.value, n]);
		let r = e(() => {
			n.talk.events.value.length && setTimeout(() => this.enter(n, r), X);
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
		let t = F();
		this.asked.set(t, e), this.line.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.remember(this.followed.value.filter((t) => t !== e)), this.line.send({
			op: "unfollow",
			id: F(),
			what: `agent:${e}`
		});
		for (let t of this.seats.value) t.followed === e && this.drop(t.session);
	}
	clear() {
		for (let e of this.seats.value) e.about.value.isOver && this.drop(e.session);
	}
	async handOn(e, t, n, r = "") {
		await this.tell(V("done.handed", { name: y(n) }), async () => {
			r && await this.act("notes", e, { text: r }), await this.act("transfer", e, t);
		});
	}
	async close(e) {
		await this.tell(V("done.closed"), () => this.act("close", e));
	}
	async act(e, t, n = {}) {
		let r = F();
		await b(() => x("POST", `v1/sessions/${t}/${e}`, {
			token: v.value?.token ?? "",
			body: {
				id: r,
				...n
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
			if (!(e instanceof d)) throw e;
			this.news.value = {
				text: t(e.refusal),
				isBad: !0
			};
		}
	}
	up() {
		r(v.value?.token ?? ""), this.question = F(), this.line.send({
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
		let t = new Set(_.value?.queues.map(({ queue: e }) => e));
		_.value && e.some(({ queue: e }) => !t.has(e)) && r(v.value?.token ?? "");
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
function ai({ seat: e, line: t, name: n }) {
	let r = e.about.value.part === "open", i = f("all"), o = r ? i.value : "staff", s = y(n);
	return p(ce, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? V("write.coach", { name: s }) : l("write.label"),
		hint: o === "staff" ? V("write.coach", { name: s }) : l("write.hint"),
		onSend: (t) => e.talk.say(t, { audience: o }),
		onTyping: (n) => {
			o === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && p("fieldset", {
			class: "switch",
			children: [p("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((t) => p("label", { children: [
				p("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === t,
					onChange: () => i.value = t
				}),
				t === "staff" && p(st, { size: "small" }),
				p("span", {
					class: "cut",
					children: t === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: s })
				})
			] }, t))]
		}),
		after: p(j, {
			type: "submit",
			main: !0,
			only: l("write.send"),
			icon: a,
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
function ci({ seat: e, floor: n }) {
	let { talk: r } = e, i = e.about.value, a = i.nick || V("people.customer"), s = z(i.waits), c = r.events.value.length === 0, l = i.queue ? L(i.queue) : i.service && o(i.service), d = i.agent === n.me;
	return p("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: y(a) }),
		children: [
			p("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					p("h3", {
						class: "cut",
						dir: "auto",
						children: c ? V("seat.loads") : a
					}),
					p("span", {
						class: "soft cut grow small-text",
						children: [l, i.agent && V("people.with", { agent: y(R(i.agent)) })].filter(Boolean).join(", ")
					}),
					i.waits && p("span", {
						class: "time",
						title: V("seat.waits", { time: g(s.seconds) }),
						children: g(s.seconds)
					}),
					!i.isClosed && !c && p(Q, {
						seat: e,
						name: a,
						floor: n
					}),
					p(j, {
						bare: !0,
						low: !0,
						only: V("seat.leave"),
						icon: O,
						onClick: () => n.leave(e)
					})
				]
			}),
			p(se, {
				talk: r,
				tell: ot,
				whisper: (e, t) => rt(e.event, t),
				original: T,
				children: [p(M, { talk: r }), p(nt, {
					talk: r,
					explain: t,
					nameOfWrite: ({ frame: e }) => V(si[e.op] ?? "seat.more"),
					onTakeBack: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			i.isClosed ? p("p", {
				class: "under",
				children: V("seat.over")
			}) : p("footer", { children: [d ? p("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					p("a", {
						...u("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : p(li, {
				seat: e,
				floor: n
			}), (i.part === "coach" || i.part === "open") && p(ai, {
				seat: e,
				line: n.line,
				name: a
			})] })
		]
	});
}
function li({ seat: e, floor: t }) {
	let { part: n } = e.about.value;
	return p("fieldset", {
		class: "switch",
		children: [p("legend", {
			class: "unseen",
			children: V("seat.part")
		}), oi.map((r) => p("label", { children: [p("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), V(`seat.${r}`)] }, r))]
	});
}
function Q({ seat: { session: e, about: t }, name: n, floor: r }) {
	let { take: a } = r, o = a.wanted.value.has(e);
	return p(i, {
		label: V("seat.more"),
		icon: oe,
		children: [
			p(j, {
				bare: !0,
				onClick: () => r.asks.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: V("act.hand")
			}),
			t.value.agent !== r.me && (o || a.isPossible) && p(j, {
				bare: !0,
				disabled: o,
				onClick: () => void a.go(e),
				children: V(o ? "act.taking" : "act.take")
			}),
			p(j, {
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
function ui({ floor: e }) {
	let t = e.seats.value, n = t.filter(({ about: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return p("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && p("header", { children: [
			e.followed.value.map((t) => p("span", {
				class: "chip",
				children: [V("seats.of", { name: y(R(t)) }), p("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: R(t) }),
					onClick: () => e.unfollow(t),
					children: V("seats.stop")
				})]
			}, t)),
			p("span", { class: "grow" }),
			n > 0 && p(j, {
				bare: !0,
				low: !0,
				onClick: () => e.clear(),
				children: V("seats.clear", { count: n })
			})
		] }), p("div", {
			class: "grid",
			children: [t.map((t) => p(ci, {
				seat: t,
				floor: e
			}, t.session)), r.map((e) => p("p", {
				class: "seat none",
				children: V("seats.quiet", { name: y(R(e)) })
			}, e))]
		})]
	});
}
function di({ who: e }) {
	let t = P(() => new ii(e), []);
	de(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.seats.value.length > 0 || t.followed.value.length > 0;
	return p(m, {
		page: "watch",
		line: t.line,
		status: p(ia, { floor: t }),
		children: [p("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				p("header", { children: [
					p("h1", { children: V("title") }),
					p(ta, {}),
					p(na, {}),
					p("span", { class: "grow" }),
					p("a", {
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
						children: [p(w, {}), V("wall.open")]
					})
				] }),
				p(ra, { floor: t }),
				ne.value ? n ? p(ea, {
					floor: t,
					board: n
				}) : p(aa, { isOld: t.isOld.value }) : p(oa, {})
			]
		}), p(cn, { floor: t })]
	});
}
function ea({ floor: e, board: t }) {
	let n = e.trends.trend.value, r = on(t, k.value.unit ?? ""), i = e.seats.value.length > 0 || e.followed.value.length > 0;
	return p(E, { children: [
		t.partial && p("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		p(nn, {
			board: r,
			trend: n
		}),
		p("div", {
			class: "split",
			children: [p("div", {
				class: "stack",
				children: [
					p(cr, {
						queues: r.queues,
						trend: n
					}),
					p(rr, {
						floor: e,
						board: t
					}),
					i && p(H, {
						agents: r.agents,
						floor: e
					})
				]
			}), i ? p(ui, { floor: e }) : p(H, {
				agents: r.agents,
				floor: e
			})]
		})
	] });
}
function ta() {
	let e = _.value?.units ?? [];
	if (e.length < 2) return null;
	let t = V("filter.unit");
	return p("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: k.value.unit ?? "",
		onChange: ({ currentTarget: e }) => N({ unit: e.value }),
		children: [p("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: t }) => p("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function na() {
	let e = V("filter.limit"), t = [...new Set([...lt, B.value])].sort((e, t) => e - t);
	return p("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			an(Number(e.value)), N({ limit: "" });
		},
		children: t.map((e) => p("option", {
			value: e,
			children: V("filter.limitIs", { time: g(e) })
		}, e))
	});
}
function ra({ floor: e }) {
	let t = e.news.value, r = f(0);
	return S(() => {
		e.news.value && (r.value = n.peek());
	}), S(() => {
		n.value - r.value > 8e3 && e.news.peek()?.isBad === !1 && (e.news.value = null);
	}), p("div", {
		role: t?.isBad ? "alert" : "status",
		class: `news ${t?.isBad ? "bad" : ""}`,
		children: t && p(E, { children: [p("span", {
			class: "grow",
			children: t.text
		}), p(j, {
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
	return p("span", { children: t ? V("status.own", { count: t }) : V("status.watch") });
}
var aa = ({ isOld: e }) => p("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), oa = () => p("div", {
	class: "empty",
	children: [
		p("h2", { children: V("need.supervisor") }),
		p("p", { children: V("need.how") }),
		p("a", {
			...u("watch", ""),
			children: V("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await ee(navigator.languages, te), $ && it(p(
	// src/watch/Watch.tsx
	function() {
		let e = v.value;
		return e ? p(di, { who: e }, e.agent) : p(tt, {});
	},
	{}
), $);
