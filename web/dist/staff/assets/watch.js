import { $ as e, $t as t, A as n, An as r, Bn as i, C as a, Cn as o, Ct as s, D as c, Dn as l, Dt as u, En as d, Et as f, Gt as p, Hn as m, In as h, Kt as g, Lt as _, Mn as v, Mt as y, Nn as ee, Nt as b, O as te, Pt as x, Rt as S, S as ne, Tn as re, Ut as ie, Vn as C, W as w, X as ae, Xt as oe, Z as se, Zt as ce, a as le, at as T, b as ue, bn as E, c as de, f as D, i as O, j as et, jn as k, jt as A, l as tt, ln as nt, mt as rt, o as it, pn as j, pt as at, qt as M, r as N, rn as P, sn as ot, u as F } from "./shared.js";
import { C as st, D as ct, a as lt, g as ut, k as I, m as dt, r as en, w as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { n as tr, t as nr, y as V } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = ne(() => ie("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(c.value / rr)), { value: a } = r, s = i.value ? ue(i.value) : "";
	return f(ct, {
		title: z("routing.title", { name: o(t) }),
		error: s,
		onClose: n,
		children: [
			!a && !s && f("p", {
				class: "soft",
				children: z("board.waits")
			}),
			a?.waiting && f(ar, { wait: a.waiting }),
			a && a.decisions.length > 0 && f("section", {
				class: "routing",
				children: [f("h3", { children: z("routing.whyAgent") }), a.decisions.toReversed().map((e) => f(or, { decision: e }, e.seq))]
			}),
			a && !a.waiting && a.decisions.length === 0 && f("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = S(t);
	return o(n ? `${x(e)} (${n})` : x(e));
};
function ar({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: s } = e, c = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return f("section", {
		class: "routing",
		children: [
			f("h3", { children: z("routing.whyWaiting") }),
			f("p", { children: [
				z("routing.position", {
					position: t,
					queue: o(x(n))
				}),
				" ",
				r !== null && z("routing.estimate", { time: j(r) })
			] }),
			i?.agent && f("p", { children: z("routing.prefers", {
				name: o(u(i.agent)),
				time: j(i.remaining_s)
			}) }),
			f("p", { children: [
				z("routing.targets", { targets: c.map(H).join(", ") }),
				" ",
				a && z("routing.next", {
					target: H(a.tier),
					time: j(a.in_s)
				})
			] }),
			f("p", { children: f("b", { children: s ? z("routing.eligible", {
				eligible: e.eligible,
				signedIn: s
			}) : z("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => f("p", {
				class: "row",
				children: [
					f("span", {
						class: "grow",
						children: z(`cause.${e}`)
					}),
					f("span", {
						class: "full",
						style: { "--t": t / s }
					}),
					t
				]
			}, e))
		]
	});
}
function or({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: s, skipped: c } = e, l = S(a?.levels), d = a?.tier ? [
		z("routing.chosen", {
			count: a.eligible,
			idle: j(a.idle_s)
		}),
		l && z("routing.skills", { skills: l }),
		z("routing.tier", {
			tier: a.tier,
			queue: o(x(r)),
			ahead: a.ahead
		}),
		s && z("routing.runnerUp", { name: o(u(s)) })
	] : [z(a ? "routing.preferred" : "routing.unknown")];
	return f("div", {
		class: "decision",
		children: [
			f("p", {
				class: "row",
				children: [f("b", {
					class: "grow cut",
					dir: "auto",
					children: u(n ?? "")
				}), f("span", {
					class: "soft",
					children: [
						z(`outcome.${i}`),
						", ",
						nt(Date.parse(t))
					]
				})]
			}),
			f("p", { children: d.filter(Boolean).join(" ") }),
			c.map((e) => f("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: o(u(e.agent ?? "")),
					cause: z(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function sr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? f(ir, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? f(lr, {
		asks: t,
		supervisor: e
	}, t.session) : f(ur, {
		asks: t,
		supervisor: e
	}) : null;
}
function cr() {
	let e = A.value?.queues ?? [], t = A.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: x(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(x).join(", "),
		group: z("hand.colleague")
	}))];
}
function lr({ asks: { session: e, name: t }, supervisor: r }) {
	let i = d(""), a = d(""), s = cr(), c = () => r.dialog.value = null, l = (t) => {
		let n = new FormData(t), i = String(n.get("target") ?? "").trim(), l = lt(s, i);
		if (!l) {
			a.value = z("hand.unknown", { name: o(i) });
			return;
		}
		let [u = "", d = ""] = l.value.split(/ (.*)/s);
		c(), r.transfer(e, u === "agent" ? { agent: d } : { queue: d }, l.label, String(n.get("word") ?? "").trim());
	}, u = z("hand.title", { name: o(t) });
	return f(I, {
		label: u,
		class: "ask",
		onClose: c,
		children: f("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				f("h2", { children: u }),
				f(en, {
					name: "target",
					label: z("hand.to"),
					choices: s,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				f(et, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				f("div", {
					class: "row",
					children: [f(n, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), f(n, {
						onClick: c,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: e, name: t }, supervisor: r }) {
	let i = () => r.dialog.value = null, a = z("close.title", { name: o(t) });
	return f(I, {
		label: a,
		class: "ask",
		onClose: i,
		children: f("form", {
			onSubmit: (t) => {
				t.preventDefault(), i(), r.close(e);
			},
			children: [
				f("h2", { children: a }),
				f("p", { children: z("close.what") }),
				f("div", {
					class: "row",
					children: [f(n, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), f(n, {
						onClick: i,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function U({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...er(e)].filter(([, e]) => e.length > 0);
	return f("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			f("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					f("span", { children: z("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && f("p", {
				class: "none",
				children: z("agents.none")
			}),
			r.map(([e, n]) => f("div", {
				class: "group",
				children: [f("h3", { children: [
					z(`agents.${e}`),
					" ",
					f("span", { children: n.length })
				] }), f("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => f(dr, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function dr({ row: e, group: t, supervisor: r }) {
	let { agent: i, nick: a, busy: s, capacity: c, reason: l, since: u } = e, d = r.followed.value.includes(i), p = o(a), m = rn(e), h = e.state === "ready" ? "not_ready" : "ready", g = S(e.skills);
	return f("li", { children: [
		f("button", {
			type: "button",
			class: "link",
			"aria-pressed": d,
			title: z(d ? "agents.unfollow" : "agents.follow", { name: p }),
			onClick: () => d ? r.unfollow(i) : r.follow(i),
			children: [f("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), f(ae, { size: "small" })]
		}),
		t === "look" && f("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: s })
		}),
		t === "away" && f("span", {
			class: "soft cut grow",
			children: l === "no_answer" ? z("agents.noAnswer") : l
		}),
		t === "away" && m === 0 ? f("span", {
			class: "end soft",
			children: u ? j(te(u)) : ""
		}) : f("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: p }),
			onClick: () => N({ agent: i }),
			children: [f("span", {
				class: "full",
				style: { "--t": c ? Math.min(1, m / c) : 1 }
			}), z("agents.load", {
				busy: m,
				capacity: c
			})]
		}),
		t !== "look" && y() && f(D, {
			label: z("agents.actions", { name: p }),
			icon: T,
			children: [g && f("p", {
				class: "soft",
				children: z("routing.skills", { skills: g })
			}), f(n, {
				bare: !0,
				onClick: () => void r.setAgentState(i, p, h),
				children: z(`agents.${h}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ei({ board: e }) {
	let t = R(e).filter(({ overdue: e }) => e).length;
	return f("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && f("span", {
			class: "grow",
			children: z("overdue.count", { count: t })
		}), t > 0 && O.value.state !== "overdue" && f(n, {
			small: !0,
			onClick: () => N({
				state: "overdue",
				queue: "",
				service: "",
				agent: "",
				text: ""
			}),
			children: z("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function ti(e, t, n) {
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
function W(e, t, n = "") {
	let r = d(!1), i = h(e), a = h(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ti(i.current, e, t) : e.map((e) => ({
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
var G = 50, ni = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ri({ supervisor: e, board: t }) {
	let r = d(G), i = O.value, a = on(R(t), i, {
		late: c.value - B.value * 1e3,
		unitOf: (e) => A.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: u
	}), { list: o, hands: s } = W(a, ({ session: e }) => e, JSON.stringify(i)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), p = t.more.waiting + t.more.open;
	return f("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			f("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					f("span", { children: [
						z("people.count", { count: a.length }),
						" ",
						p > 0 && z("people.more", { count: p })
					] })
				]
			}),
			f(ii, { board: t }),
			o.length === 0 ? f("p", {
				class: "none",
				children: [
					z(l ? "people.noneFound" : "people.none"),
					" ",
					l && f(n, {
						small: !0,
						onClick: () => N({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: z("people.clear")
					})
				]
			}) : f("table", {
				class: "waits",
				...s,
				children: [f("thead", { children: f("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => f("th", {
					scope: "col",
					class: e,
					children: f("span", {
						class: "unseen",
						children: z(`people.${e}`)
					})
				}, e)) }) }), f("tbody", { children: o.slice(0, r.value).map(({ row: t, gone: n }) => f(oi, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			o.length > r.value && f(n, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += G,
				children: z("people.rest", { count: Math.min(G, o.length - r.value) })
			})
		]
	});
}
function ii({ board: e }) {
	let t = (e) => e === "late" ? z("people.late", { time: j(B.value) }) : z(e ? `people.${e}` : "people.all"), n = A.value?.services ?? [];
	return f("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			f("label", {
				class: "find",
				children: [f(at, {}), f("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: O.value.text ?? "",
					onInput: ({ currentTarget: e }) => N({ text: e.value })
				})]
			}),
			f(K, {
				name: "state",
				label: z("people.state"),
				all: ni.map((e) => [e, t(e)])
			}),
			f(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, x(e)])]
			}),
			n.length > 1 && f(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...n.map(({ service: e }) => [e, _(e)])]
			}),
			f(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = O.value[e] ?? "";
	return f("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => N({ [e]: t.value }),
		children: n.map(([e, t]) => f("option", {
			value: e,
			children: t
		}, e))
	});
}
function ai({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: o(x(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: o(u(n)) }) : z("people.alone");
}
function oi({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: l, since: u } = e, d = i || z("people.customer"), p = l === "waiting" ? L(u) : null, m = p?.seconds ?? (c.value - Date.parse(u)) / 1e3;
	return f("tr", {
		class: t ? "gone" : "",
		children: [
			f("th", {
				scope: "row",
				children: f("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: o(d) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: d
				})
			}),
			f("td", {
				class: "middle",
				children: [f("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						f(V, { channel: e.channel }),
						" ",
						_(a)
					]
				}), !t && f(si, {
					row: e,
					name: d,
					supervisor: n
				})]
			}),
			f("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !t && f(s, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && f("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					t ? z("people.gone") : ai(e)
				]
			}),
			f("td", {
				class: `n time ${p?.heat ?? ""}`,
				children: t ? "–" : j(m)
			})
		]
	});
}
function si({ row: { session: e, state: t, agent: r }, name: i, supervisor: a }) {
	let { take: o } = a, s = o.wanted.value.has(e);
	return f("span", {
		class: "acts",
		children: [
			f(n, {
				small: !0,
				onClick: () => a.monitor(e),
				children: z("act.look")
			}),
			f(n, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => a.dialog.value = {
					what: "routing",
					session: e,
					name: i
				},
				children: z("act.routing")
			}),
			t !== "after" && f(n, {
				small: !0,
				onClick: () => a.dialog.value = {
					what: "hand",
					session: e,
					name: i
				},
				children: z("act.hand")
			}),
			t !== "after" && r !== a.me && (s || o.isPossible) && f(n, {
				small: !0,
				disabled: s,
				onClick: () => void o.go(e, r),
				children: z(s ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function ci({ queues: e, trend: t }) {
	let { list: n, hands: r } = W(cn(e), ({ queue: e }) => e);
	return f("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [f("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				f("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? f("p", {
			class: "none",
			children: z("queues.none")
		}) : f("table", {
			class: "queues",
			...r,
			children: [f("thead", { children: f("tr", { children: [
				f("th", {
					scope: "col",
					children: f("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				f("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				f("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				f("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				f("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				f("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				f("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), f("tbody", { children: n.map(({ row: e }) => f(li, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function li({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = L(i), l = x(n), u = O.value.queue === n;
	return f("tr", {
		class: s.heat,
		children: [
			f("th", {
				scope: "row",
				children: [f("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), f("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => N({ queue: u ? "" : n }),
					children: l
				})]
			}),
			f("td", {
				class: "n",
				children: r
			}),
			f("td", {
				class: "n time",
				children: i ? j(s.seconds) : "–"
			}),
			f("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? j(e.wait_s) : "–"
			}),
			f("td", {
				class: "hour",
				children: f(di, { counts: an(t, n, c.value) })
			}),
			f("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			f("td", {
				class: "n",
				children: o
			})
		]
	});
}
var q = 110, ui = 20;
function di({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return f("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${ui}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: t }),
		children: f("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ea({ chat: e, socket: t, name: r }) {
	let i = e.summary.value.mode === "open", a = d("all"), s = i ? a.value : "staff", c = o(r);
	return f(tn, {
		class: s === "staff" ? "whispers" : "",
		draft: e.draft(s),
		label: s === "staff" ? z("write.coach", { name: c }) : E("write.label"),
		hint: s === "staff" ? z("write.coach", { name: c }) : E("write.hint"),
		onSend: (t) => e.model.send(t, { audience: s }),
		onTyping: (n) => {
			s === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: i && f("fieldset", {
			class: "switch",
			children: [f("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((t) => f("label", { children: [
				f("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: s === t,
					onChange: () => a.value = t
				}),
				t === "staff" && f(se, { size: "small" }),
				f("span", {
					class: "cut",
					children: t === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: c })
				})
			] }, t))]
		}),
		after: f(n, {
			type: "submit",
			primary: !0,
			iconLabel: E("write.send"),
			icon: rt,
			class: "send"
		})
	}, s);
}
// src/watch/monitored/ChatCard.tsx
var ta = [
	"unseen",
	"coach",
	"open"
], na = {
	join: "seat.part",
	leave: "seat.part"
};
function ra({ chat: e, supervisor: t }) {
	let { model: r } = e, i = e.summary.value, s = i.nick || z("people.customer"), c = L(i.waitingSince), l = r.events.value.length === 0, d = i.queue ? x(i.queue) : i.service && _(i.service), p = i.agent === t.me;
	return f("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: o(s) }),
		children: [
			f("header", {
				class: `tide ${c.heat}`,
				style: { "--t": c.part },
				children: [
					f("h3", {
						class: "cut",
						dir: "auto",
						children: l ? z("seat.loads") : s
					}),
					f(V, { channel: i.channel }),
					f("span", {
						class: "soft cut grow small-text",
						children: [d, i.agent && z("people.with", { agent: o(u(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && f("span", {
						class: "time",
						title: z("seat.waits", { time: j(c.seconds) }),
						children: j(c.seconds)
					}),
					!i.isClosed && !l && f(aa, {
						chat: e,
						name: s,
						supervisor: t
					}),
					f(n, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: w,
						onClick: () => t.leave(e)
					})
				]
			}),
			f(nr, {
				model: r,
				canWrite: i.mode === "open" && !i.isClosed,
				children: [f(dt, { model: r }), f(ut, {
					model: r,
					explain: a,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			i.isClosed ? f("p", {
				class: "under",
				children: z("seat.over")
			}) : f("footer", { children: [p ? f("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					f("a", {
						...F("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : f(ia, {
				chat: e,
				supervisor: t
			}), (i.mode === "coach" || i.mode === "open") && f(ea, {
				chat: e,
				socket: t.socket,
				name: s
			})] })
		]
	});
}
function ia({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return f("fieldset", {
		class: "switch",
		children: [f("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ta.map((r) => f("label", { children: [f("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), z(`seat.${r}`)] }, r))]
	});
}
function aa({ chat: { session: e, summary: t }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return f(D, {
		label: z("seat.more"),
		icon: T,
		children: [
			f(n, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t.value.agent !== i.me && (o || a.isPossible) && f(n, {
				bare: !0,
				disabled: o,
				onClick: () => void a.go(e, t.value.agent || null),
				children: z(o ? "act.taking" : "act.take")
			}),
			f(n, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routingLong")
			}),
			f(n, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "close",
					session: e,
					name: r
				},
				children: z("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function oa({ supervisor: e }) {
	let t = e.chats.value, r = t.filter(({ summary: e }) => e.value.isOver).length, i = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return f("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || r > 0) && f("header", { children: [
			e.followed.value.map((t) => f("span", {
				class: "chip",
				children: [z("seats.of", { name: o(u(t)) }), f("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: u(t) }),
					onClick: () => e.unfollow(t),
					children: z("seats.stop")
				})]
			}, t)),
			f("span", { class: "grow" }),
			r > 0 && f(n, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: r })
			})
		] }), f("div", {
			class: "grid",
			children: [t.map((t) => f(ra, {
				chat: t,
				supervisor: e
			}, t.session)), i.map((e) => f("p", {
				class: "seat none",
				children: z("seats.quiet", { name: o(u(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var J = {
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
}, sa = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function ca(e, t, n) {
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
				mode: sa[String(s)] ?? "open"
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
var Y = class {
	constructor(e, { socket: n, store: i, me: a, followed: o = "" }) {
		t(this, "session", void 0), t(this, "model", void 0), t(this, "summary", void 0), t(this, "followed", void 0), t(this, "store", void 0), t(this, "next", J), this.session = e, this.store = i, this.followed = o, this.model = n.open(e, {
			serverResumes: o !== "",
			onEvent: (e) => {
				this.next = ca(this.next, e, a);
			}
		}), this.summary = r(() => this.model.events.value.length ? this.next : J);
	}
	draft(e) {
		return st(this.store, `session.${this.session}.draft.${e}`);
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
}, la = 3e4, ua = class {
	constructor(e) {
		t(this, "own", v(null)), t(this, "wanted", v(new Set())), t(this, "supervisor", void 0), t(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (y() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: P(),
				...t ? { from: t } : {}
			};
			await M("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: P(),
					agent: this.supervisor.me
				};
				await M("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), la);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !y() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: P(),
				session: t
			}
		};
		if (!n) return void M("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => M("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: z("take.late"),
			isError: !0
		});
	}
	want(e, t) {
		let n = new Set(this.wanted.value);
		t ? n.add(e) : n.delete(e), this.wanted.value = n, n.size === 0 && this.back();
	}
	async ready() {
		let { value: e } = this.own;
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await M("POST /v1/agents/me/state", { body: {
			id: P(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await M("POST /v1/agents/me/state", { body: {
			id: P(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new oe("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		t(this, "socket", void 0), t(this, "board", v(null)), t(this, "chats", v([])), t(this, "followed", v(Z.get("followed") ?? [])), t(this, "feedback", v(null)), t(this, "dialog", v(null)), t(this, "trends", new ln(Z)), t(this, "take", void 0), t(this, "me", void 0), t(this, "isUnsupported", v(!1)), t(this, "stopTrends", () => {}), t(this, "boardRequestId", ""), t(this, "followRequests", new Map()), this.me = e.agent, this.socket = new le(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = r(() => Math.floor(c.value / 6e4));
		this.stopTrends = k(() => {
			this.board.value && this.trends.add(this.board.value.queues, e.value * 6e4);
		});
		for (let e of Z.get("seats") ?? []) this.monitor(e);
		this.socket.start();
	}
	stop() {
		this.stopTrends(), this.socket.stop();
	}
	monitor(e) {
		if (this.chats.value.some((t) => t.session === e)) return;
		let t = new Y(e, {
			socket: this.socket,
			store: Z,
			me: this.me
		});
		this.setChats([...this.chats.value, t]);
		let n = k(() => {
			t.model.events.value.length && setTimeout(() => this.enter(t, n), X);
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
			id: P(),
			then: "keep"
		};
		M("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = P();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: P(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(z("done.handed", { name: o(n) }), async () => {
			let n = { session: e };
			r && await M("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: P(),
					text: r
				}
			}), await M("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: P(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: P() }
		};
		await this.report(z("done.closed"), () => M("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: P(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => M("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ce)) throw e;
			this.feedback.value = {
				text: a(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		b(), this.boardRequestId = P(), this.socket.send({
			op: "follow",
			id: this.boardRequestId,
			what: "board"
		}), this.followRequests.clear();
		for (let e of this.followed.value) this.requestFollow(e);
	}
	receive(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.refreshChoices(t)), n?.over ? this.onFollowEnded(n.session, n.agent) : n && !this.chats.value.some(({ session: e }) => e === n.session) && this.setChats([...this.chats.value, new Y(n.session, {
			socket: this.socket,
			store: Z,
			me: this.me,
			followed: n.agent
		})]), t ? this.isUnsupported.value = !1 : r && r.id === this.boardRequestId ? this.isUnsupported.value = !0 : r && this.onRejected(r), this.take.receive(e);
	}
	onRejected(e) {
		let t = this.followRequests.get(e.id ?? "");
		t && this.setFollowed(this.followed.value.filter((e) => e !== t)), this.feedback.value = {
			text: a(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(A.value?.queues.map(({ queue: e }) => e));
		A.value && e.some(({ queue: e }) => !t.has(e)) && b();
	}
	onFollowEnded(e, t) {
		let n = this.chats.value.find((t) => t.session === e);
		if (!n || n.summary.value.isClosed) return;
		if (n.followed === t) return this.drop(e);
		let { mode: r } = n.summary.value;
		this.socket.rewatch(e), setTimeout(() => {
			n.summary.value.mode === "none" && this.enter(n, () => {}, r);
		}, X);
	}
	drop(e) {
		this.socket.close(e), this.setChats(this.chats.value.filter((t) => t.session !== e));
	}
	setChats(e) {
		this.chats.value = e, Z.set("seats", e.filter(({ followed: e }) => !e).map(({ session: e }) => e));
	}
	setFollowed(e) {
		this.followed.value = e, Z.set("followed", e);
	}
};
function eo({ who: t }) {
	let n = ee(() => new da(t), []);
	i(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, a = n.chats.value.length > 0 || n.followed.value.length > 0;
	return f(de, {
		page: "watch",
		socket: n.socket,
		status: f(io, { supervisor: n }),
		children: [f("main", {
			class: `page ${a ? "watching" : ""}`,
			children: [
				f("header", { children: [
					f("h1", { children: z("title") }),
					f(no, {}),
					f(Q, {}),
					f("span", { class: "grow" }),
					f("a", {
						class: "button bare low",
						href: function() {
							let e = O.value.unit;
							return `${tt("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [f(e, {}), z("wall.open")]
					})
				] }),
				f(ro, { supervisor: n }),
				p.value ? r ? f(to, {
					supervisor: n,
					board: r
				}) : f(ao, { isOld: n.isUnsupported.value }) : f(oo, {})
			]
		}), f(sr, { supervisor: n })]
	});
}
function to({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = dn(t, O.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return f(C, { children: [
		t.partial && f("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		f(ei, { board: t }),
		f(sn, {
			board: r,
			trend: n
		}),
		f("div", {
			class: "split",
			children: [f("div", {
				class: "stack",
				children: [
					f(ci, {
						queues: r.queues,
						trend: n
					}),
					f(ri, {
						supervisor: e,
						board: t
					}),
					i && f(U, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? f(oa, { supervisor: e }) : f(U, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = A.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return f("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: O.value.unit ?? "",
		onChange: ({ currentTarget: e }) => N({ unit: e.value }),
		children: [f("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: t }) => f("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function Q() {
	let e = z("filter.limit"), t = [...new Set([...nn, B.value])].sort((e, t) => e - t);
	return f("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			un(Number(e.value)), N({ limit: "" });
		},
		children: t.map((e) => f("option", {
			value: e,
			children: z("filter.limitIs", { time: j(e) })
		}, e))
	});
}
function ro({ supervisor: e }) {
	let t = e.feedback.value, r = d(0);
	return l(() => {
		e.feedback.value && (r.value = c.peek());
	}), l(() => {
		c.value - r.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), f("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && f(C, { children: [f("span", {
			class: "grow",
			children: t.text
		}), f(n, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: w,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return f("span", { children: t ? z("status.own", { count: t }) : z("status.watch") });
}
var ao = ({ isOld: e }) => f("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), oo = () => f("div", {
	class: "empty",
	children: [
		f("h2", { children: z("need.supervisor") }),
		f("p", { children: z("need.how") }),
		f("a", {
			...F("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await re(navigator.languages, ot), $ && m(f(
	// src/watch/Watch.tsx
	function() {
		let e = g.value;
		return e ? f(eo, { who: e }, e.agent) : f(it, {});
	},
	{}
), $);
