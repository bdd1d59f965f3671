import { A as e, Ar as t, B as n, Bn as r, Br as i, Cn as a, Dn as o, Dr as s, E as c, En as l, Er as u, Et as d, Gn as f, H as p, Hr as m, I as ee, Ir as h, It as te, J as g, Ln as ne, Mn as re, Mr as _, Nr as v, Nt as ie, O as y, Pt as b, Q as x, Qt as S, R as ae, Rn as oe, Sr as C, Ut as w, Vr as T, Xn as se, Y as E, Yn as ce, Z as le, _ as ue, an as de, ar as D, b as O, bn as k, ct as A, fn as j, ft as M, g as N, h as et, jr as P, pn as F, pt as tt, q as I, tr as L, tt as R, v as z, vn as B, wr as nt, xn as V, y as H, yn as rt, yr as U, z as W } from "./shared.js";
import { t as it } from "./Routing.js";
import { O as at, _ as ot, i as st, n as ct, y as lt } from "./talk.js";
import { a as ut, c as dt, i as en, l as tn, n as nn, o as rn, r as an, s as on, t as sn, u as G } from "./board.js";
import { V as cn, a as K, o as ln } from "./channels.js";
// src/watch/Asks.tsx
function un({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? j(it, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? j(er, {
		asks: t,
		supervisor: e
	}, t.session) : j(tr, {
		asks: t,
		supervisor: e
	}) : null;
}
function dn() {
	let e = B.value?.queues ?? [], t = B.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: a(e),
		group: G("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(a).join(", "),
		group: G("hand.colleague")
	}))];
}
function er({ asks: { session: e, name: t }, supervisor: n }) {
	let r = u(""), i = u(""), a = dn(), o = () => n.dialog.value = null, s = (t) => {
		let r = new FormData(t), s = String(r.get("target") ?? "").trim(), c = st(a, s);
		if (!c) {
			i.value = G("hand.unknown", { name: C(s) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		o(), n.transfer(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(r.get("word") ?? "").trim());
	}, c = G("hand.title", { name: C(t) });
	return j(A, {
		label: c,
		class: "ask",
		onClose: o,
		children: j("form", {
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				j("h2", { children: c }),
				j(ct, {
					name: "target",
					label: G("hand.to"),
					choices: a,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				j(tt, {
					label: G("hand.note"),
					name: "word",
					lines: 2
				}),
				j("div", {
					class: "row",
					children: [j(M, {
						type: "submit",
						primary: !0,
						children: G("hand.go")
					}), j(M, {
						onClick: o,
						children: G("dialog.cancel")
					})]
				})
			]
		})
	});
}
function tr({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = G("close.title", { name: C(t) });
	return j(A, {
		label: i,
		class: "ask",
		onClose: r,
		children: j("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				j("h2", { children: i }),
				j("p", { children: G("close.what") }),
				j("div", {
					class: "row",
					children: [j(M, {
						type: "submit",
						primary: !0,
						children: G("act.close")
					}), j(M, {
						onClick: r,
						children: G("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function q({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...rn(e)].filter(([, e]) => e.length > 0);
	return j("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			j("h2", {
				id: "agents",
				children: [
					G("agents.title"),
					" ",
					j("span", { children: G("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && j("p", {
				class: "none",
				children: G("agents.none")
			}),
			r.map(([e, n]) => j("div", {
				class: "group",
				children: [j("h3", { children: [
					G(`agents.${e}`),
					" ",
					j("span", { children: n.length })
				] }), j("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => j(rr, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e)),
			rt() && j(nr, {})
		]
	});
}
function nr() {
	let e = v(() => new le(() => re("GET /v1/inbox/counts", {})), []);
	i(() => () => e.cancel(), []);
	let t = e.data.value?.agents;
	return j("details", {
		class: "group",
		onToggle: ({ currentTarget: t }) => t.open && void e.load(),
		children: [
			j("summary", { children: G("agents.assigned") }),
			!t?.length && j("p", {
				class: "soft",
				children: e.problem.value ? x(e.problem.value) : G(t ? "agents.noneAssigned" : "board.waits")
			}),
			j("ul", {
				class: "one",
				children: t?.map(({ agent: e, open: t, snoozed: n }) => j("li", { children: [j("a", {
					class: "link",
					href: W({
						view: "mine",
						agent: e
					}),
					children: F(e)
				}), j("span", {
					class: "end soft",
					children: G("agents.counts", {
						open: t,
						snoozed: n
					})
				})] }, e))
			})
		]
	});
}
function rr({ row: e, group: t, supervisor: n }) {
	let { agent: r, nick: i, busy: a, capacity: s, reason: c, since: l } = e, u = n.followed.value.includes(r), d = C(i), f = dt(e), p = e.state === "ready" ? "not_ready" : "ready", m = o(e.skills);
	return j("li", { children: [
		j("button", {
			type: "button",
			class: "link",
			"aria-pressed": u,
			title: G(u ? "agents.unfollow" : "agents.follow", { name: d }),
			onClick: () => u ? n.unfollow(r) : n.follow(r),
			children: [j("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), j(ie, { size: "small" })]
		}),
		t === "look" && j("span", {
			class: "soft cut grow",
			children: G("agents.lost", { count: a })
		}),
		t === "away" && j("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? G("agents.noAnswer") : c
		}),
		t === "away" && f === 0 ? j("span", {
			class: "end soft",
			children: l ? E(g(l)) : ""
		}) : j("a", {
			class: "load end",
			title: G("agents.listOf", { name: d }),
			href: W({
				view: "mine",
				agent: r
			}),
			children: [j("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, f / s) : 1 }
			}), G("agents.load", {
				busy: f,
				capacity: s
			})]
		}),
		t !== "look" && k() && j(y, {
			label: G("agents.actions", { name: d }),
			icon: w,
			children: [m && j("p", {
				class: "soft",
				children: G("agents.skills", { skills: m })
			}), j(M, {
				bare: !0,
				onClick: () => void n.setAgentState(r, d, p),
				children: G(`agents.${p}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ir({ board: e }) {
	let t = [...e.waiting, ...e.open.filter(on)].filter(({ overdue: e }) => e).length;
	return j("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && j("span", {
			class: "grow",
			children: G("overdue.count", { count: t })
		}), t > 0 && j("a", {
			class: "button low",
			href: W({
				view: "open",
				state: "overdue"
			}),
			children: G("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function ar(e, t, n) {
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
function or(e, t, n = "") {
	let r = u(!1), i = h(e), a = h(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ar(i.current, e, t) : e.map((e) => ({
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
// src/watch/board/Queues.tsx
function sr({ queues: e, trend: t }) {
	let { list: n, hands: r } = or(tn(e), ({ queue: e }) => e);
	return j("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [j("h2", {
			id: "queues",
			children: [
				G("queues.title"),
				" ",
				j("span", { children: G("queues.order") })
			]
		}), e.length === 0 ? j("p", {
			class: "none",
			children: G("queues.none")
		}) : j("table", {
			class: "queues",
			...r,
			children: [j("thead", { children: j("tr", { children: [
				j("th", {
					scope: "col",
					children: j("span", {
						class: "unseen",
						children: G("queues.name")
					})
				}),
				j("th", {
					scope: "col",
					class: "n",
					children: G("queues.line")
				}),
				j("th", {
					scope: "col",
					class: "n",
					children: G("queues.longest")
				}),
				j("th", {
					scope: "col",
					class: "n estimate",
					children: G("queues.estimate")
				}),
				j("th", {
					scope: "col",
					class: "hour",
					children: G("queues.hour")
				}),
				j("th", {
					scope: "col",
					class: "n",
					children: G("queues.room")
				}),
				j("th", {
					scope: "col",
					class: "n",
					children: G("queues.staffed")
				})
			] }) }), j("tbody", { children: n.map(({ row: e }) => j(cr, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function cr({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: o, staffed: s } = e, c = z(i), l = a(n);
	return j("tr", {
		class: c.heat,
		children: [
			j("th", {
				scope: "row",
				children: [j("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), j("a", {
					class: "link cut",
					dir: "auto",
					title: G("queues.show", { queue: l }),
					href: W({
						view: "open",
						queue: n
					}),
					children: l
				})]
			}),
			j("td", {
				class: "n",
				children: r
			}),
			j("td", {
				class: "n time",
				children: i ? E(c.seconds) : "–"
			}),
			j("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? E(e.wait_s) : "–"
			}),
			j("td", {
				class: "hour",
				children: j(ur, { counts: en(t, n, I.value) })
			}),
			j("td", {
				class: `n ${r > 0 && o === 0 ? "bad" : ""}`,
				children: o
			}),
			j("td", {
				class: "n",
				children: s
			})
		]
	});
}
var J = 110, lr = 20;
function ur({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = J / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return j("svg", {
		class: "spark",
		viewBox: `0 0 ${J} ${lr}`,
		role: "img",
		"aria-label": G("queues.hourIs", { most: t }),
		children: j("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function dr({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = u("all"), a = r ? i.value : "staff", o = C(n);
	return j(at, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? G("write.coach", { name: o }) : U("write.label"),
		hint: a === "staff" ? G("write.coach", { name: o }) : U("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && j("fieldset", {
			class: "switch",
			children: [j("legend", {
				class: "unseen",
				children: G("write.to")
			}), ["all", "staff"].map((t) => j("label", { children: [
				j("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && j(b, { size: "small" }),
				j("span", {
					class: "cut",
					children: t === "staff" ? G("write.toColleagues") : G("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: j(M, {
			type: "submit",
			primary: !0,
			iconLabel: U("write.send"),
			icon: S,
			class: "send"
		})
	}, a);
}
// src/watch/monitored/ChatCard.tsx
var ei = [
	"unseen",
	"coach",
	"open"
], ti = {
	join: "seat.part",
	leave: "seat.part"
};
function ni({ chat: e, supervisor: t }) {
	let { model: n } = e, r = e.summary.value, i = c(r.nick, e.session), o = z(r.waitingSince), s = n.events.value.length === 0, u = r.queue ? a(r.queue) : r.service && l(r.service), f = r.agent === t.me;
	return j("article", {
		class: "seat",
		"aria-label": G("seat.title", { name: C(i) }),
		children: [
			j("header", {
				class: `tide ${o.heat}`,
				style: { "--t": o.part },
				children: [
					j("h3", {
						class: "cut",
						dir: "auto",
						children: s ? G("seat.loads") : i
					}),
					j(cn, { channel: r.channel }),
					j("span", {
						class: "soft cut grow small-text",
						children: [u, r.agent && G("people.with", { agent: C(F(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waitingSince && j("span", {
						class: "time",
						title: G("seat.waits", { time: E(o.seconds) }),
						children: E(o.seconds)
					}),
					!r.isClosed && !s && j(ii, {
						chat: e,
						name: i,
						supervisor: t
					}),
					j(M, {
						bare: !0,
						small: !0,
						iconLabel: G("seat.leave"),
						icon: d,
						onClick: () => t.leave(e)
					})
				]
			}),
			j(K, {
				model: n,
				canWrite: r.mode === "open" && !r.isClosed,
				children: [j(ot, { model: n }), j(lt, {
					model: n,
					explain: R,
					describeWrite: (e) => ln(e) ?? G(ti[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? j("p", {
				class: "under",
				children: G("seat.over")
			}) : j("footer", { children: [f ? j("p", {
				class: "under",
				children: [
					G("seat.yours"),
					" ",
					j("a", {
						...p("watch", "inbox"),
						children: G("seat.desk")
					})
				]
			}) : j(ri, {
				chat: e,
				supervisor: t
			}), (r.mode === "coach" || r.mode === "open") && j(dr, {
				chat: e,
				socket: t.socket,
				name: i
			})] })
		]
	});
}
function ri({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return j("fieldset", {
		class: "switch",
		children: [j("legend", {
			class: "unseen",
			children: G("seat.part")
		}), ei.map((r) => j("label", { children: [j("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), G(`seat.${r}`)] }, r))]
	});
}
function ii({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return j(y, {
		label: G("seat.more"),
		icon: w,
		children: [
			j(M, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: G("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && j(M, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: G(a ? "act.taking" : "act.take")
			}),
			j(M, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: G("act.routingLong")
			}),
			j(M, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "close",
					session: e,
					name: n
				},
				children: G("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function ai({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return j("section", {
		class: "seats",
		"aria-label": G("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && j("header", { children: [
			e.followed.value.map((t) => j("span", {
				class: "chip",
				children: [G("seats.of", { name: C(F(t)) }), j("button", {
					type: "button",
					class: "link",
					"aria-label": G("agents.unfollow", { name: F(t) }),
					onClick: () => e.unfollow(t),
					children: G("seats.stop")
				})]
			}, t)),
			j("span", { class: "grow" }),
			n > 0 && j(M, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: G("seats.clear", { count: n })
			})
		] }), j("div", {
			class: "grid",
			children: [t.map((t) => j(ni, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => j("p", {
				class: "seat none",
				children: G("seats.quiet", { name: C(F(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var Y = {
	nick: "",
	customer: 0,
	service: "",
	channel: "",
	queue: "",
	agent: "",
	mode: "none",
	ownParty: 0,
	waitingSince: "",
	isClosed: !1,
	isOver: !1
}, oi = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function si(e, t, n) {
	switch (t.type) {
		case "created": return {
			...e,
			service: t.service,
			channel: t.channel ?? ""
		};
		case "joined": {
			let { party: r, role: i, nick: a = "", agent: o, audience: s = "all" } = t.party;
			return i === "customer" ? {
				...e,
				nick: a,
				customer: r
			} : o === n ? {
				...e,
				ownParty: r,
				mode: oi[String(s)] ?? "open"
			} : e;
		}
		case "left": return t.party === e.ownParty ? {
			...e,
			ownParty: 0,
			mode: "none"
		} : e;
		case "attachment_pending":
		case "message": return t.by === e.customer && t.by ? {
			...e,
			waitingSince: e.waitingSince || t.at
		} : t.audience === "all" && (t.by !== void 0 || t.external) ? {
			...e,
			waitingSince: ""
		} : e;
		case "notice": return t.kind === "nick" && t.by === e.customer ? {
			...e,
			nick: t.nick ?? e.nick
		} : e;
		case "queued": return {
			...e,
			queue: t.queue,
			agent: "",
			waitingSince: e.waitingSince || t.since || t.at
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
			waitingSince: ""
		};
		case "stopped": return {
			...e,
			isClosed: !0,
			isOver: !0,
			mode: "none",
			waitingSince: ""
		};
		default: return t.type, e;
	}
}
// src/watch/monitored/chat.ts
var X = class {
	constructor(e, { socket: n, store: r, me: i, followed: a = "" }) {
		this.next = Y, this.session = e, this.store = r, this.followed = a, this.model = n.open(e, {
			serverResumes: a !== "",
			onEvent: (e) => {
				this.next = si(this.next, e, i);
			}
		}), this.summary = t(() => this.model.events.value.length ? this.next : Y);
	}
	draft(e) {
		return f(this.store, `session.${this.session}.draft.${e}`);
	}
	join(e) {
		let { thread: t } = this.model;
		this.summary.value.ownParty && t.post({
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
}, ci = 3e4, li = class {
	constructor(e) {
		this.own = _(null), this.wanted = _(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (k() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(G("take.done"), async () => {
			let n = {
				id: L(),
				...t ? { from: t } : {}
			};
			await r("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(G("take.comes"), async () => {
			try {
				let t = {
					id: L(),
					agent: this.supervisor.me
				};
				await r("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), ci);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !k() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let i = {
			path: { reservation: e },
			body: {
				id: L(),
				session: t
			}
		};
		if (!n) return void r("POST /v1/offers/{reservation}/decline", i).catch(() => null);
		await this.supervisor.report(G("take.done"), () => r("POST /v1/offers/{reservation}/accept", i)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: G("take.late"),
			isError: !0
		});
	}
	want(e, t) {
		let n = new Set(this.wanted.value);
		t ? n.add(e) : n.delete(e), this.wanted.value = n, n.size === 0 && this.back();
	}
	async ready() {
		let { value: e } = this.own;
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await r("POST /v1/agents/me/state", { body: {
			id: L(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await r("POST /v1/agents/me/state", { body: {
			id: L(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Z = 200, Q = new ce("sessionStorage", "holdfast.watch."), ui = class {
	constructor(t) {
		this.board = _(null), this.chats = _([]), this.followed = _(Q.get("followed") ?? []), this.feedback = _(null), this.dialog = _(null), this.trends = new an(Q), this.isUnsupported = _(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = t.agent, this.socket = new e(t, {
			store: Q,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new li(this);
	}
	start() {
		let e = t(() => Math.floor(I.value / 6e4));
		this.stopTrends = P(() => {
			this.board.value && this.trends.add(this.board.value.queues, e.value * 6e4);
		});
		for (let e of Q.get("seats") ?? []) this.monitor(e);
		let { monitor: n } = O.peek();
		n && (this.monitor(n), H({ monitor: "" })), this.socket.start();
	}
	stop() {
		this.stopTrends(), this.socket.stop();
	}
	monitor(e) {
		if (this.chats.value.some((t) => t.session === e)) return;
		let t = new X(e, {
			socket: this.socket,
			store: Q,
			me: this.me
		});
		this.setChats([...this.chats.value, t]);
		let n = P(() => {
			t.model.events.value.length && setTimeout(() => this.enter(t, n), Z);
		});
	}
	enter(e, t, n = "none") {
		t();
		let { mode: r, agent: i, isClosed: a } = e.summary.value;
		r === "none" && i !== this.me && !a && this.chats.value.includes(e) && e.model.outbox.value.length === 0 && e.join(n === "none" ? "unseen" : n);
	}
	join(e, t) {
		e.followed = "", this.socket.adopt(e.session), this.setChats(this.chats.value), e.join(t);
	}
	leave(e) {
		let { ownParty: t, agent: n } = e.summary.value;
		if (this.drop(e.session), !t || n === this.me) return;
		let i = {
			id: L(),
			then: "keep"
		};
		r("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: i
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = L();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: L(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, i = "") {
		await this.report(G("done.handed", { name: C(n) }), async () => {
			let n = { session: e };
			i && await r("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: L(),
					text: i
				}
			}), await r("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: L(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: L() }
		};
		await this.report(G("done.closed"), () => r("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let i = {
			path: { agent: e },
			body: {
				id: L(),
				state: n
			}
		};
		await this.report(G(`done.${n}`, { name: t }), () => r("POST /v1/agents/{agent}/state", i));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof se)) throw e;
			this.feedback.value = {
				text: R(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		V(), this.boardRequestId = L(), this.socket.send({
			op: "follow",
			id: this.boardRequestId,
			what: "board"
		}), this.followRequests.clear();
		for (let e of this.followed.value) this.requestFollow(e);
	}
	receive(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.refreshChoices(t)), n?.over ? this.onFollowEnded(n.session, n.agent) : n && !this.chats.value.some(({ session: e }) => e === n.session) && this.setChats([...this.chats.value, new X(n.session, {
			socket: this.socket,
			store: Q,
			me: this.me,
			followed: n.agent
		})]), t ? this.isUnsupported.value = !1 : r && r.id === this.boardRequestId ? this.isUnsupported.value = !0 : r && this.onRejected(r), this.take.receive(e);
	}
	onRejected(e) {
		let t = this.followRequests.get(e.id ?? "");
		t && this.setFollowed(this.followed.value.filter((e) => e !== t)), this.feedback.value = {
			text: R(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(B.value?.queues.map(({ queue: e }) => e));
		B.value && e.some(({ queue: e }) => !t.has(e)) && V();
	}
	onFollowEnded(e, t) {
		let n = this.chats.value.find((t) => t.session === e);
		if (!n || n.summary.value.isClosed) return;
		if (n.followed === t) return this.drop(e);
		let { mode: r } = n.summary.value;
		this.socket.rewatch(e), setTimeout(() => {
			n.summary.value.mode === "none" && this.enter(n, () => {}, r);
		}, Z);
	}
	drop(e) {
		this.socket.close(e), this.setChats(this.chats.value.filter((t) => t.session !== e));
	}
	setChats(e) {
		this.chats.value = e, Q.set("seats", e.filter(({ followed: e }) => !e).map(({ session: e }) => e));
	}
	setFollowed(e) {
		this.followed.value = e, Q.set("followed", e);
	}
};
function di({ who: e }) {
	let t = v(() => new ui(e), []);
	i(() => (t.start(), () => t.stop()), []);
	let r = t.board.value, a = t.chats.value.length > 0 || t.followed.value.length > 0;
	return j(ae, {
		page: "watch",
		socket: t.socket,
		status: j(ia, { supervisor: t }),
		children: [j("main", {
			class: `page ${a ? "watching" : ""}`,
			children: [
				j("header", { children: [
					j("h1", { children: G("title") }),
					j(ta, {}),
					j(na, {}),
					j("span", { class: "grow" }),
					j("a", {
						class: "button bare low",
						href: W({
							view: "open",
							unit: O.value.unit ?? ""
						}),
						children: [j(de, {}), G("conversations")]
					}),
					j("a", {
						class: "button bare low",
						href: function() {
							let e = O.value.unit;
							return `${n("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(N.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [j(te, {}), G("wall.open")]
					})
				] }),
				j(ra, { supervisor: t }),
				ne.value ? r ? j(ea, {
					supervisor: t,
					board: r
				}) : j(aa, { isOld: t.isUnsupported.value }) : j(oa, {})
			]
		}), j(un, { supervisor: t })]
	});
}
function ea({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = sn(t, O.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return j(T, { children: [
		t.partial && j("p", {
			class: "notice",
			role: "status",
			children: G("board.partial")
		}),
		j(ir, { board: t }),
		j(nn, {
			board: r,
			trend: n
		}),
		j("div", {
			class: "split",
			children: [j("div", {
				class: "stack",
				children: [
					j(sr, {
						queues: r.queues,
						trend: n
					}),
					t.unattended !== void 0 && j(ut, { board: t }),
					i && j(q, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? j(ai, { supervisor: e }) : j(q, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function ta() {
	let e = B.value?.units ?? [];
	if (e.length < 2) return null;
	let t = G("filter.unit");
	return j("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: O.value.unit ?? "",
		onChange: ({ currentTarget: e }) => H({ unit: e.value }),
		children: [j("option", {
			value: "",
			children: G("filter.units")
		}), e.map(({ unit: e, title: t }) => j("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function na() {
	let e = G("filter.limit"), t = [...new Set([...et, N.value])].sort((e, t) => e - t);
	return j("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: N.value,
		onChange: ({ currentTarget: e }) => {
			ue(Number(e.value)), H({ limit: "" });
		},
		children: t.map((e) => j("option", {
			value: e,
			children: G("filter.limitIs", { time: E(e) })
		}, e))
	});
}
function ra({ supervisor: e }) {
	let t = e.feedback.value, n = u(0);
	return s(() => {
		e.feedback.value && (n.value = I.peek());
	}), s(() => {
		I.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), j("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && j(T, { children: [j("span", {
			class: "grow",
			children: t.text
		}), j(M, {
			bare: !0,
			small: !0,
			iconLabel: G("news.away"),
			icon: d,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function ia({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return j("span", { children: t ? G("status.own", { count: t }) : G("status.watch") });
}
var aa = ({ isOld: e }) => j("p", {
	class: "empty",
	role: "status",
	children: G(e ? "board.old" : "board.waits")
}), oa = () => j("div", {
	class: "empty",
	children: [
		j("h2", { children: G("need.supervisor") }),
		j("p", { children: G("need.how") }),
		j("a", {
			...p("watch", "inbox"),
			children: G("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await nt(navigator.languages, D), $ && m(j(
	// src/watch/Watch.tsx
	function() {
		let e = oe.value;
		return e ? j(di, { who: e }, e.agent) : j(ee, {});
	},
	{}
), $);
