import { A as e, An as t, At as n, Bn as r, Cn as i, D as a, E as o, Ft as s, Gt as c, It as l, Jt as u, Mt as d, On as f, Pn as p, Q as m, Rn as h, S as g, Tn as _, Tt as v, U as y, Ut as ee, Vt as te, Wt as ne, X as re, Y as ie, Yt as ae, Zt as b, a as oe, an as se, c as ce, dn as x, dt as le, f as S, ft as ue, i as C, jn as de, jt as w, k as T, kn as E, kt as D, l as et, o as tt, r as O, rt as k, sn as nt, tn as A, u as j, vn as M, wn as N, wt as P, x as rt, xn as F, xt as it, y as at, zn as I } from "./shared.js";
import { C as ot, D as st, a as ct, g as lt, k as L, m as ut, r as dt, w as en } from "./talk.js";
import { a as tn, c as R, d as nn, f as z, i as rn, l as an, m as B, n as on, o as V, p as sn, r as cn, s as ln, t as un, u as dn } from "./board.js";
import { n as er, t as tr, v as H } from "./channels.js";
// src/watch/board/Routing.tsx
var nr = 3e3;
function rr({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = rt(() => te("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(o.value / nr)), { value: a } = r, s = i.value ? at(i.value) : "";
	return P(st, {
		title: B("routing.title", { name: F(t) }),
		error: s,
		onClose: n,
		children: [
			!a && !s && P("p", {
				class: "soft",
				children: B("board.waits")
			}),
			a?.waiting && P(ir, { wait: a.waiting }),
			a && a.decisions.length > 0 && P("section", {
				class: "routing",
				children: [P("h3", { children: B("routing.whyAgent") }), a.decisions.toReversed().map((e) => P(ar, { decision: e }, e.seq))]
			}),
			a && !a.waiting && a.decisions.length === 0 && P("p", { children: B("routing.none") })
		]
	});
}
var U = ({ queue: e, skills: t }) => {
	let n = l(t);
	return F(n ? `${d(e)} (${n})` : d(e));
};
function ir({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return P("section", {
		class: "routing",
		children: [
			P("h3", { children: B("routing.whyWaiting") }),
			P("p", { children: [
				B("routing.position", {
					position: t,
					queue: F(d(n))
				}),
				" ",
				r !== null && B("routing.estimate", { time: x(r) })
			] }),
			i?.agent && P("p", { children: B("routing.prefers", {
				name: F(v(i.agent)),
				time: x(i.remaining_s)
			}) }),
			P("p", { children: [
				B("routing.targets", { targets: s.map(U).join(", ") }),
				" ",
				a && B("routing.next", {
					target: U(a.tier),
					time: x(a.in_s)
				})
			] }),
			P("p", { children: P("b", { children: o ? B("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : B("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => P("p", {
				class: "row",
				children: [
					P("span", {
						class: "grow",
						children: B(`cause.${e}`)
					}),
					P("span", {
						class: "full",
						style: { "--t": t / o }
					}),
					t
				]
			}, e))
		]
	});
}
function ar({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = l(a?.levels), u = a?.tier ? [
		B("routing.chosen", {
			count: a.eligible,
			idle: x(a.idle_s)
		}),
		c && B("routing.skills", { skills: c }),
		B("routing.tier", {
			tier: a.tier,
			queue: F(d(r)),
			ahead: a.ahead
		}),
		o && B("routing.runnerUp", { name: F(v(o)) })
	] : [B(a ? "routing.preferred" : "routing.unknown")];
	return P("div", {
		class: "decision",
		children: [
			P("p", {
				class: "row",
				children: [P("b", {
					class: "grow cut",
					dir: "auto",
					children: v(n ?? "")
				}), P("span", {
					class: "soft",
					children: [
						B(`outcome.${i}`),
						", ",
						nt(Date.parse(t))
					]
				})]
			}),
			P("p", { children: u.filter(Boolean).join(" ") }),
			s.map((e) => P("p", {
				class: "soft",
				children: B("routing.skipped", {
					name: F(v(e.agent ?? "")),
					cause: B(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function or({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? P(rr, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? P(cr, {
		asks: t,
		supervisor: e
	}, t.session) : P(lr, {
		asks: t,
		supervisor: e
	}) : null;
}
function sr() {
	let e = D.value?.queues ?? [], t = D.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: d(e),
		group: B("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(d).join(", "),
		group: B("hand.colleague")
	}))];
}
function cr({ asks: { session: t, name: n }, supervisor: r }) {
	let i = N(""), a = N(""), o = sr(), s = () => r.dialog.value = null, c = (e) => {
		let n = new FormData(e), i = String(n.get("target") ?? "").trim(), c = ct(o, i);
		if (!c) {
			a.value = B("hand.unknown", { name: F(i) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		s(), r.transfer(t, l === "agent" ? { agent: u } : { queue: u }, c.label, String(n.get("word") ?? "").trim());
	}, l = B("hand.title", { name: F(n) });
	return P(L, {
		label: l,
		class: "ask",
		onClose: s,
		children: P("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				P("h2", { children: l }),
				P(dt, {
					name: "target",
					label: B("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				P(e, {
					label: B("hand.note"),
					name: "word",
					lines: 2
				}),
				P("div", {
					class: "row",
					children: [P(T, {
						type: "submit",
						primary: !0,
						children: B("hand.go")
					}), P(T, {
						onClick: s,
						children: B("dialog.cancel")
					})]
				})
			]
		})
	});
}
function lr({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = B("close.title", { name: F(t) });
	return P(L, {
		label: i,
		class: "ask",
		onClose: r,
		children: P("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				P("h2", { children: i }),
				P("p", { children: B("close.what") }),
				P("div", {
					class: "row",
					children: [P(T, {
						type: "submit",
						primary: !0,
						children: B("act.close")
					}), P(T, {
						onClick: r,
						children: B("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function W({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...dn(e)].filter(([, e]) => e.length > 0);
	return P("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			P("h2", {
				id: "agents",
				children: [
					B("agents.title"),
					" ",
					P("span", { children: B("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && P("p", {
				class: "none",
				children: B("agents.none")
			}),
			r.map(([e, n]) => P("div", {
				class: "group",
				children: [P("h3", { children: [
					B(`agents.${e}`),
					" ",
					P("span", { children: n.length })
				] }), P("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => P(ur, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function ur({ row: e, group: t, supervisor: r }) {
	let { agent: i, nick: o, busy: s, capacity: c, reason: u, since: d } = e, f = r.followed.value.includes(i), p = F(o), m = nn(e), h = e.state === "ready" ? "not_ready" : "ready", g = l(e.skills);
	return P("li", { children: [
		P("button", {
			type: "button",
			class: "link",
			"aria-pressed": f,
			title: B(f ? "agents.unfollow" : "agents.follow", { name: p }),
			onClick: () => f ? r.unfollow(i) : r.follow(i),
			children: [P("span", {
				class: "cut",
				dir: "auto",
				children: o
			}), P(ie, { size: "small" })]
		}),
		t === "look" && P("span", {
			class: "soft cut grow",
			children: B("agents.lost", { count: s })
		}),
		t === "away" && P("span", {
			class: "soft cut grow",
			children: u === "no_answer" ? B("agents.noAnswer") : u
		}),
		t === "away" && m === 0 ? P("span", {
			class: "end soft",
			children: d ? x(a(d)) : ""
		}) : P("button", {
			type: "button",
			class: "load end",
			title: B("agents.listOf", { name: p }),
			onClick: () => O({ agent: i }),
			children: [P("span", {
				class: "full",
				style: { "--t": c ? Math.min(1, m / c) : 1 }
			}), B("agents.load", {
				busy: m,
				capacity: c
			})]
		}),
		t !== "look" && n() && P(S, {
			label: B("agents.actions", { name: p }),
			icon: k,
			children: [g && P("p", {
				class: "soft",
				children: B("routing.skills", { skills: g })
			}), P(T, {
				bare: !0,
				onClick: () => void r.setAgentState(i, p, h),
				children: B(`agents.${h}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function dr({ board: e }) {
	let t = z(e).filter(({ overdue: e }) => e).length;
	return P("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && P("span", {
			class: "grow",
			children: B("overdue.count", { count: t })
		}), t > 0 && C.value.state !== "overdue" && P(T, {
			small: !0,
			onClick: () => O({
				state: "overdue",
				queue: "",
				service: "",
				agent: "",
				text: ""
			}),
			children: B("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function ei(e, t, n) {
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
function G(e, t, n = "") {
	let r = N(!1), i = p(e), a = p(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ei(i.current, e, t) : e.map((e) => ({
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
var K = 50, ti = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ni({ supervisor: e, board: t }) {
	let n = N(K), r = C.value, i = an(z(t), r, {
		late: o.value - V.value * 1e3,
		unitOf: (e) => D.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: v
	}), { list: a, hands: s } = G(i, ({ session: e }) => e, JSON.stringify(r)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), l = t.more.waiting + t.more.open;
	return P("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			P("h2", {
				id: "people",
				children: [
					B("people.title"),
					" ",
					P("span", { children: [
						B("people.count", { count: i.length }),
						" ",
						l > 0 && B("people.more", { count: l })
					] })
				]
			}),
			P(ri, { board: t }),
			a.length === 0 ? P("p", {
				class: "none",
				children: [
					B(c ? "people.noneFound" : "people.none"),
					" ",
					c && P(T, {
						small: !0,
						onClick: () => O({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: B("people.clear")
					})
				]
			}) : P("table", {
				class: "waits",
				...s,
				children: [P("thead", { children: P("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => P("th", {
					scope: "col",
					class: e,
					children: P("span", {
						class: "unseen",
						children: B(`people.${e}`)
					})
				}, e)) }) }), P("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => P(ai, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && P(T, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => n.value += K,
				children: B("people.rest", { count: Math.min(K, a.length - n.value) })
			})
		]
	});
}
function ri({ board: e }) {
	let t = (e) => e === "late" ? B("people.late", { time: x(V.value) }) : B(e ? `people.${e}` : "people.all"), n = D.value?.services ?? [];
	return P("div", {
		class: "filters",
		role: "search",
		"aria-label": B("people.title"),
		children: [
			P("label", {
				class: "find",
				children: [P(le, {}), P("input", {
					type: "search",
					dir: "auto",
					placeholder: B("people.find"),
					"aria-label": B("people.find"),
					value: C.value.text ?? "",
					onInput: ({ currentTarget: e }) => O({ text: e.value })
				})]
			}),
			P(q, {
				name: "state",
				label: B("people.state"),
				all: ti.map((e) => [e, t(e)])
			}),
			P(q, {
				name: "queue",
				label: B("people.queue"),
				all: [["", B("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, d(e)])]
			}),
			n.length > 1 && P(q, {
				name: "service",
				label: B("people.service"),
				all: [["", B("people.anyService")], ...n.map(({ service: e }) => [e, s(e)])]
			}),
			P(q, {
				name: "agent",
				label: B("people.agent"),
				all: [["", B("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function q({ name: e, label: t, all: n }) {
	let r = C.value[e] ?? "";
	return P("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => O({ [e]: t.value }),
		children: n.map(([e, t]) => P("option", {
			value: e,
			children: t
		}, e))
	});
}
function ii({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? B("people.inLine", { queue: F(d(t ?? "")) }) : n ? B(e === "after" ? "people.finishing" : "people.with", { agent: F(v(n)) }) : B("people.alone");
}
function ai({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: c, since: l } = e, u = i || B("people.customer"), d = c === "waiting" ? R(l) : null, f = d?.seconds ?? (o.value - Date.parse(l)) / 1e3;
	return P("tr", {
		class: t ? "gone" : "",
		children: [
			P("th", {
				scope: "row",
				children: P("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: B("act.lookAt", { name: F(u) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: u
				})
			}),
			P("td", {
				class: "middle",
				children: [P("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						P(H, { channel: e.channel }),
						" ",
						s(a)
					]
				}), !t && P(oi, {
					row: e,
					name: u,
					supervisor: n
				})]
			}),
			P("td", {
				class: "cut",
				title: e.overdue ? B("people.overdue") : void 0,
				children: [
					e.overdue && !t && P(it, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && P("span", {
						class: "unseen",
						children: B("people.overdue")
					}),
					t ? B("people.gone") : ii(e)
				]
			}),
			P("td", {
				class: `n time ${d?.heat ?? ""}`,
				children: t ? "–" : x(f)
			})
		]
	});
}
function oi({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return P("span", {
		class: "acts",
		children: [
			P(T, {
				small: !0,
				onClick: () => i.monitor(e),
				children: B("act.look")
			}),
			P(T, {
				small: !0,
				title: B("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: B("act.routing")
			}),
			t !== "after" && P(T, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: B("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && P(T, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e, n),
				children: B(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function si({ queues: e, trend: t }) {
	let { list: n, hands: r } = G(sn(e), ({ queue: e }) => e);
	return P("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [P("h2", {
			id: "queues",
			children: [
				B("queues.title"),
				" ",
				P("span", { children: B("queues.order") })
			]
		}), e.length === 0 ? P("p", {
			class: "none",
			children: B("queues.none")
		}) : P("table", {
			class: "queues",
			...r,
			children: [P("thead", { children: P("tr", { children: [
				P("th", {
					scope: "col",
					children: P("span", {
						class: "unseen",
						children: B("queues.name")
					})
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: B("queues.line")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: B("queues.longest")
				}),
				P("th", {
					scope: "col",
					class: "n estimate",
					children: B("queues.estimate")
				}),
				P("th", {
					scope: "col",
					class: "hour",
					children: B("queues.hour")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: B("queues.room")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: B("queues.staffed")
				})
			] }) }), P("tbody", { children: n.map(({ row: e }) => P(ci, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ci({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: s } = e, c = R(i), l = d(n), u = C.value.queue === n;
	return P("tr", {
		class: c.heat,
		children: [
			P("th", {
				scope: "row",
				children: [P("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), P("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: B("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => O({ queue: u ? "" : n }),
					children: l
				})]
			}),
			P("td", {
				class: "n",
				children: r
			}),
			P("td", {
				class: "n time",
				children: i ? x(c.seconds) : "–"
			}),
			P("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? x(e.wait_s) : "–"
			}),
			P("td", {
				class: "hour",
				children: P(ui, { counts: rn(t, n, o.value) })
			}),
			P("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			P("td", {
				class: "n",
				children: s
			})
		]
	});
}
var J = 110, li = 20;
function ui({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = J / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return P("svg", {
		class: "spark",
		viewBox: `0 0 ${J} ${li}`,
		role: "img",
		"aria-label": B("queues.hourIs", { most: t }),
		children: P("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function di({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = N("all"), a = r ? i.value : "staff", o = F(n);
	return P(en, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? B("write.coach", { name: o }) : M("write.label"),
		hint: a === "staff" ? B("write.coach", { name: o }) : M("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && P("fieldset", {
			class: "switch",
			children: [P("legend", {
				class: "unseen",
				children: B("write.to")
			}), ["all", "staff"].map((t) => P("label", { children: [
				P("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && P(re, { size: "small" }),
				P("span", {
					class: "cut",
					children: t === "staff" ? B("write.toColleagues") : B("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: P(T, {
			type: "submit",
			primary: !0,
			iconLabel: M("write.send"),
			icon: ue,
			class: "send"
		})
	}, a);
}
// src/watch/monitored/ChatCard.tsx
var ea = [
	"unseen",
	"coach",
	"open"
], ta = {
	join: "seat.part",
	leave: "seat.part"
};
function na({ chat: e, supervisor: t }) {
	let { model: n } = e, r = e.summary.value, i = r.nick || B("people.customer"), a = R(r.waitingSince), o = n.events.value.length === 0, c = r.queue ? d(r.queue) : r.service && s(r.service), l = r.agent === t.me;
	return P("article", {
		class: "seat",
		"aria-label": B("seat.title", { name: F(i) }),
		children: [
			P("header", {
				class: `tide ${a.heat}`,
				style: { "--t": a.part },
				children: [
					P("h3", {
						class: "cut",
						dir: "auto",
						children: o ? B("seat.loads") : i
					}),
					P(H, { channel: r.channel }),
					P("span", {
						class: "soft cut grow small-text",
						children: [c, r.agent && B("people.with", { agent: F(v(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waitingSince && P("span", {
						class: "time",
						title: B("seat.waits", { time: x(a.seconds) }),
						children: x(a.seconds)
					}),
					!r.isClosed && !o && P(ia, {
						chat: e,
						name: i,
						supervisor: t
					}),
					P(T, {
						bare: !0,
						small: !0,
						iconLabel: B("seat.leave"),
						icon: y,
						onClick: () => t.leave(e)
					})
				]
			}),
			P(tr, {
				model: n,
				canWrite: r.mode === "open" && !r.isClosed,
				children: [P(ut, { model: n }), P(lt, {
					model: n,
					explain: g,
					describeWrite: (e) => er(e) ?? B(ta[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? P("p", {
				class: "under",
				children: B("seat.over")
			}) : P("footer", { children: [l ? P("p", {
				class: "under",
				children: [
					B("seat.yours"),
					" ",
					P("a", {
						...j("watch", ""),
						children: B("seat.desk")
					})
				]
			}) : P(ra, {
				chat: e,
				supervisor: t
			}), (r.mode === "coach" || r.mode === "open") && P(di, {
				chat: e,
				socket: t.socket,
				name: i
			})] })
		]
	});
}
function ra({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return P("fieldset", {
		class: "switch",
		children: [P("legend", {
			class: "unseen",
			children: B("seat.part")
		}), ea.map((r) => P("label", { children: [P("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), B(`seat.${r}`)] }, r))]
	});
}
function ia({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return P(S, {
		label: B("seat.more"),
		icon: k,
		children: [
			P(T, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: B("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && P(T, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: B(a ? "act.taking" : "act.take")
			}),
			P(T, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: B("act.routingLong")
			}),
			P(T, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "close",
					session: e,
					name: n
				},
				children: B("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function aa({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return P("section", {
		class: "seats",
		"aria-label": B("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && P("header", { children: [
			e.followed.value.map((t) => P("span", {
				class: "chip",
				children: [B("seats.of", { name: F(v(t)) }), P("button", {
					type: "button",
					class: "link",
					"aria-label": B("agents.unfollow", { name: v(t) }),
					onClick: () => e.unfollow(t),
					children: B("seats.stop")
				})]
			}, t)),
			P("span", { class: "grow" }),
			n > 0 && P(T, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: B("seats.clear", { count: n })
			})
		] }), P("div", {
			class: "grid",
			children: [t.map((t) => P(na, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => P("p", {
				class: "seat none",
				children: B("seats.quiet", { name: F(v(e)) })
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
}, oa = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function sa(e, t, n) {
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
				mode: oa[String(s)] ?? "open"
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
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		b(this, "session", void 0), b(this, "model", void 0), b(this, "summary", void 0), b(this, "followed", void 0), b(this, "store", void 0), b(this, "next", Y), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = sa(this.next, e, r);
			}
		}), this.summary = f(() => this.model.events.value.length ? this.next : Y);
	}
	draft(e) {
		return ot(this.store, `session.${this.session}.draft.${e}`);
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
}, ca = 3e4, la = class {
	constructor(e) {
		b(this, "own", t(null)), b(this, "wanted", t(new Set())), b(this, "supervisor", void 0), b(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (n() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(B("take.done"), async () => {
			let n = {
				id: A(),
				...t ? { from: t } : {}
			};
			await c("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(B("take.comes"), async () => {
			try {
				let t = {
					id: A(),
					agent: this.supervisor.me
				};
				await c("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), ca);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !n() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: A(),
				session: t
			}
		};
		if (!n) return void c("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(B("take.done"), () => c("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: B("take.late"),
			isError: !0
		});
	}
	want(e, t) {
		let n = new Set(this.wanted.value);
		t ? n.add(e) : n.delete(e), this.wanted.value = n, n.size === 0 && this.back();
	}
	async ready() {
		let { value: e } = this.own;
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await c("POST /v1/agents/me/state", { body: {
			id: A(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await c("POST /v1/agents/me/state", { body: {
			id: A(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Z = 200, Q = new u("sessionStorage", "holdfast.watch."), ua = class {
	constructor(e) {
		b(this, "socket", void 0), b(this, "board", t(null)), b(this, "chats", t([])), b(this, "followed", t(Q.get("followed") ?? [])), b(this, "feedback", t(null)), b(this, "dialog", t(null)), b(this, "trends", new cn(Q)), b(this, "take", void 0), b(this, "me", void 0), b(this, "isUnsupported", t(!1)), b(this, "stopTrends", () => {}), b(this, "boardRequestId", ""), b(this, "followRequests", new Map()), this.me = e.agent, this.socket = new oe(e, {
			store: Q,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new la(this);
	}
	start() {
		let e = f(() => Math.floor(o.value / 6e4));
		this.stopTrends = E(() => {
			this.board.value && this.trends.add(this.board.value.queues, e.value * 6e4);
		});
		for (let e of Q.get("seats") ?? []) this.monitor(e);
		this.socket.start();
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
		let n = E(() => {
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
		let r = {
			id: A(),
			then: "keep"
		};
		c("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = A();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: A(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(B("done.handed", { name: F(n) }), async () => {
			let n = { session: e };
			r && await c("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: A(),
					text: r
				}
			}), await c("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: A(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: A() }
		};
		await this.report(B("done.closed"), () => c("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: A(),
				state: n
			}
		};
		await this.report(B(`done.${n}`, { name: t }), () => c("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ae)) throw e;
			this.feedback.value = {
				text: g(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		w(), this.boardRequestId = A(), this.socket.send({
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
			text: g(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(D.value?.queues.map(({ queue: e }) => e));
		D.value && e.some(({ queue: e }) => !t.has(e)) && w();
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
function da({ who: e }) {
	let t = de(() => new ua(e), []);
	h(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return P(ce, {
		page: "watch",
		socket: t.socket,
		status: P(io, { supervisor: t }),
		children: [P("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				P("header", { children: [
					P("h1", { children: B("title") }),
					P(to, {}),
					P(no, {}),
					P("span", { class: "grow" }),
					P("a", {
						class: "button bare low",
						href: function() {
							let e = C.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(V.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [P(m, {}), B("wall.open")]
					})
				] }),
				P(ro, { supervisor: t }),
				ee.value ? n ? P(eo, {
					supervisor: t,
					board: n
				}) : P(ao, { isOld: t.isUnsupported.value }) : P(oo, {})
			]
		}), P(or, { supervisor: t })]
	});
}
function eo({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = un(t, C.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return P(I, { children: [
		t.partial && P("p", {
			class: "notice",
			role: "status",
			children: B("board.partial")
		}),
		P(dr, { board: t }),
		P(on, {
			board: r,
			trend: n
		}),
		P("div", {
			class: "split",
			children: [P("div", {
				class: "stack",
				children: [
					P(si, {
						queues: r.queues,
						trend: n
					}),
					P(ni, {
						supervisor: e,
						board: t
					}),
					i && P(W, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? P(aa, { supervisor: e }) : P(W, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function to() {
	let e = D.value?.units ?? [];
	if (e.length < 2) return null;
	let t = B("filter.unit");
	return P("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: C.value.unit ?? "",
		onChange: ({ currentTarget: e }) => O({ unit: e.value }),
		children: [P("option", {
			value: "",
			children: B("filter.units")
		}), e.map(({ unit: e, title: t }) => P("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function no() {
	let e = B("filter.limit"), t = [...new Set([...tn, V.value])].sort((e, t) => e - t);
	return P("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: V.value,
		onChange: ({ currentTarget: e }) => {
			ln(Number(e.value)), O({ limit: "" });
		},
		children: t.map((e) => P("option", {
			value: e,
			children: B("filter.limitIs", { time: x(e) })
		}, e))
	});
}
function ro({ supervisor: e }) {
	let t = e.feedback.value, n = N(0);
	return _(() => {
		e.feedback.value && (n.value = o.peek());
	}), _(() => {
		o.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), P("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && P(I, { children: [P("span", {
			class: "grow",
			children: t.text
		}), P(T, {
			bare: !0,
			small: !0,
			iconLabel: B("news.away"),
			icon: y,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return P("span", { children: t ? B("status.own", { count: t }) : B("status.watch") });
}
var ao = ({ isOld: e }) => P("p", {
	class: "empty",
	role: "status",
	children: B(e ? "board.old" : "board.waits")
}), oo = () => P("div", {
	class: "empty",
	children: [
		P("h2", { children: B("need.supervisor") }),
		P("p", { children: B("need.how") }),
		P("a", {
			...j("watch", ""),
			children: B("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await i(navigator.languages, se), $ && r(P(
	// src/watch/Watch.tsx
	function() {
		let e = ne.value;
		return e ? P(da, { who: e }, e.agent) : P(tt, {});
	},
	{}
), $);
