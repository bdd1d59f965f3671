import { $ as e, $n as t, B as n, C as r, Ct as i, E as a, Fn as o, Gn as s, Gt as c, Hn as l, Ht as u, I as d, It as f, Jn as p, Jt as m, L as ee, Ln as h, Lt as g, Mn as _, Nt as te, O as v, Qn as ne, Rn as y, Un as b, Ut as x, Vt as S, Wn as C, Yt as w, a as re, at as ie, bn as ae, c as oe, cn as se, ct as ce, en as le, er as ue, g as T, ht as E, i as D, in as O, l as de, mn as k, nn as et, o as tt, ot as nt, r as A, rn as rt, sn as it, u as j, v as M, vn as at, w as N, wn as P, wt as ot, x as st, z as F, zn as I } from "./shared.js";
import { E as ct, T as lt, a as ut, g as dt, m as en, r as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { S as V, n as tr, t as nr } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: e, name: t, onClose: n }) {
	let { data: i, problem: s } = r(() => le("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(d.value / rr)), { value: c } = i, l = s.value ? st(s.value) : "";
	return f(a, {
		title: z("routing.title", { name: o(t) }),
		error: l,
		onClose: n,
		children: [
			!c && !l && f("p", {
				class: "soft",
				children: z("board.waits")
			}),
			c?.waiting && f(ar, { wait: c.waiting }),
			c && c.decisions.length > 0 && f("section", {
				class: "routing",
				children: [f("h3", { children: z("routing.whyAgent") }), c.decisions.toReversed().map((e) => f(or, { decision: e }, e.seq))]
			}),
			c && !c.waiting && c.decisions.length === 0 && f("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = w(t);
	return o(n ? `${c(e)} (${n})` : c(e));
};
function ar({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: s } = e, l = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return f("section", {
		class: "routing",
		children: [
			f("h3", { children: z("routing.whyWaiting") }),
			f("p", { children: [
				z("routing.position", {
					position: t,
					queue: o(c(n))
				}),
				" ",
				r !== null && z("routing.estimate", { time: P(r) })
			] }),
			i?.agent && f("p", { children: z("routing.prefers", {
				name: o(g(i.agent)),
				time: P(i.remaining_s)
			}) }),
			f("p", { children: [
				z("routing.targets", { targets: l.map(H).join(", ") }),
				" ",
				a && z("routing.next", {
					target: H(a.tier),
					time: P(a.in_s)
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
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: s, skipped: l } = e, u = w(a?.levels), d = a?.tier ? [
		z("routing.chosen", {
			count: a.eligible,
			idle: P(a.idle_s)
		}),
		u && z("routing.skills", { skills: u }),
		z("routing.tier", {
			tier: a.tier,
			queue: o(c(r)),
			ahead: a.ahead
		}),
		s && z("routing.runnerUp", { name: o(g(s)) })
	] : [z(a ? "routing.preferred" : "routing.unknown")];
	return f("div", {
		class: "decision",
		children: [
			f("p", {
				class: "row",
				children: [f("b", {
					class: "grow cut",
					dir: "auto",
					children: g(n ?? "")
				}), f("span", {
					class: "soft",
					children: [
						z(`outcome.${i}`),
						", ",
						ae(Date.parse(t))
					]
				})]
			}),
			f("p", { children: d.filter(Boolean).join(" ") }),
			l.map((e) => f("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: o(g(e.agent ?? "")),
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
	let e = S.value?.queues ?? [], t = S.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: c(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(c).join(", "),
		group: z("hand.colleague")
	}))];
}
function lr({ asks: { session: e, name: t }, supervisor: r }) {
	let i = y(""), a = y(""), s = cr(), c = () => r.dialog.value = null, l = (t) => {
		let n = new FormData(t), i = String(n.get("target") ?? "").trim(), l = ut(s, i);
		if (!l) {
			a.value = z("hand.unknown", { name: o(i) });
			return;
		}
		let [u = "", d = ""] = l.value.split(/ (.*)/s);
		c(), r.transfer(e, u === "agent" ? { agent: d } : { queue: d }, l.label, String(n.get("word") ?? "").trim());
	}, u = z("hand.title", { name: o(t) });
	return f(v, {
		label: u,
		class: "ask",
		onClose: c,
		children: f("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				f("h2", { children: u }),
				f(tn, {
					name: "target",
					label: z("hand.to"),
					choices: s,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				f(n, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				f("div", {
					class: "row",
					children: [f(F, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), f(F, {
						onClick: c,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = z("close.title", { name: o(t) });
	return f(v, {
		label: i,
		class: "ask",
		onClose: r,
		children: f("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				f("h2", { children: i }),
				f("p", { children: z("close.what") }),
				f("div", {
					class: "row",
					children: [f(F, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), f(F, {
						onClick: r,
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
function dr({ row: e, group: t, supervisor: n }) {
	let { agent: r, nick: i, busy: a, capacity: s, reason: c, since: l } = e, d = n.followed.value.includes(r), p = o(i), m = rn(e), h = e.state === "ready" ? "not_ready" : "ready", g = w(e.skills);
	return f("li", { children: [
		f("button", {
			type: "button",
			class: "link",
			"aria-pressed": d,
			title: z(d ? "agents.unfollow" : "agents.follow", { name: p }),
			onClick: () => d ? n.unfollow(r) : n.follow(r),
			children: [f("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), f(ie, { size: "small" })]
		}),
		t === "look" && f("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: a })
		}),
		t === "away" && f("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? z("agents.noAnswer") : c
		}),
		t === "away" && m === 0 ? f("span", {
			class: "end soft",
			children: l ? P(ee(l)) : ""
		}) : f("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: p }),
			onClick: () => A({ agent: r }),
			children: [f("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, m / s) : 1 }
			}), z("agents.load", {
				busy: m,
				capacity: s
			})]
		}),
		t !== "look" && u() && f(T, {
			label: z("agents.actions", { name: p }),
			icon: E,
			children: [g && f("p", {
				class: "soft",
				children: z("routing.skills", { skills: g })
			}), f(F, {
				bare: !0,
				onClick: () => void n.setAgentState(r, p, h),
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
		}), t > 0 && D.value.state !== "overdue" && f(F, {
			small: !0,
			onClick: () => A({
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
	let r = y(!1), i = p(e), a = p(n), o = a.current === n;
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
	let n = y(G), r = D.value, i = on(R(t), r, {
		late: d.value - B.value * 1e3,
		unitOf: (e) => S.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: g
	}), { list: a, hands: o } = W(i, ({ session: e }) => e, JSON.stringify(r)), s = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), c = t.more.waiting + t.more.open;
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
						z("people.count", { count: i.length }),
						" ",
						c > 0 && z("people.more", { count: c })
					] })
				]
			}),
			f(ii, { board: t }),
			a.length === 0 ? f("p", {
				class: "none",
				children: [
					z(s ? "people.noneFound" : "people.none"),
					" ",
					s && f(F, {
						small: !0,
						onClick: () => A({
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
				...o,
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
				}, e)) }) }), f("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => f(oi, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && f(F, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => n.value += G,
				children: z("people.rest", { count: Math.min(G, a.length - n.value) })
			})
		]
	});
}
function ii({ board: e }) {
	let t = (e) => e === "late" ? z("people.late", { time: P(B.value) }) : z(e ? `people.${e}` : "people.all"), n = S.value?.services ?? [];
	return f("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			f("label", {
				class: "find",
				children: [f(i, {}), f("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: D.value.text ?? "",
					onInput: ({ currentTarget: e }) => A({ text: e.value })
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
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, c(e)])]
			}),
			n.length > 1 && f(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...n.map(({ service: e }) => [e, m(e)])]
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
	let r = D.value[e] ?? "";
	return f("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => A({ [e]: t.value }),
		children: n.map(([e, t]) => f("option", {
			value: e,
			children: t
		}, e))
	});
}
function ai({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: o(c(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: o(g(n)) }) : z("people.alone");
}
function oi({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: s, since: c } = e, l = M(i, r), u = s === "waiting" ? L(c) : null, p = u?.seconds ?? (d.value - Date.parse(c)) / 1e3;
	return f("tr", {
		class: t ? "gone" : "",
		children: [
			f("th", {
				scope: "row",
				children: f("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: o(l) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: l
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
						m(a)
					]
				}), !t && f(si, {
					row: e,
					name: l,
					supervisor: n
				})]
			}),
			f("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !t && f(te, {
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
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : P(p)
			})
		]
	});
}
function si({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return f("span", {
		class: "acts",
		children: [
			f(F, {
				small: !0,
				onClick: () => i.monitor(e),
				children: z("act.look")
			}),
			f(F, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routing")
			}),
			t !== "after" && f(F, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && f(F, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e, n),
				children: z(o ? "act.taking" : "act.take")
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
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = L(i), l = c(n), u = D.value.queue === n;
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
					onClick: () => A({ queue: u ? "" : n }),
					children: l
				})]
			}),
			f("td", {
				class: "n",
				children: r
			}),
			f("td", {
				class: "n time",
				children: i ? P(s.seconds) : "–"
			}),
			f("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? P(e.wait_s) : "–"
			}),
			f("td", {
				class: "hour",
				children: f(di, { counts: an(t, n, d.value) })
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
function ea({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = y("all"), a = r ? i.value : "staff", s = o(n);
	return f(ct, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? z("write.coach", { name: s }) : _("write.label"),
		hint: a === "staff" ? z("write.coach", { name: s }) : _("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && f("fieldset", {
			class: "switch",
			children: [f("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((t) => f("label", { children: [
				f("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && f(nt, { size: "small" }),
				f("span", {
					class: "cut",
					children: t === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: s })
				})
			] }, t))]
		}),
		after: f(F, {
			type: "submit",
			primary: !0,
			iconLabel: _("write.send"),
			icon: ot,
			class: "send"
		})
	}, a);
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
function ra({ chat: t, supervisor: n }) {
	let { model: r } = t, i = t.summary.value, a = M(i.nick, t.session), s = L(i.waitingSince), l = r.events.value.length === 0, u = i.queue ? c(i.queue) : i.service && m(i.service), d = i.agent === n.me;
	return f("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: o(a) }),
		children: [
			f("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					f("h3", {
						class: "cut",
						dir: "auto",
						children: l ? z("seat.loads") : a
					}),
					f(V, { channel: i.channel }),
					f("span", {
						class: "soft cut grow small-text",
						children: [u, i.agent && z("people.with", { agent: o(g(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && f("span", {
						class: "time",
						title: z("seat.waits", { time: P(s.seconds) }),
						children: P(s.seconds)
					}),
					!i.isClosed && !l && f(aa, {
						chat: t,
						name: a,
						supervisor: n
					}),
					f(F, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: e,
						onClick: () => n.leave(t)
					})
				]
			}),
			f(nr, {
				model: r,
				canWrite: i.mode === "open" && !i.isClosed,
				children: [f(en, { model: r }), f(dt, {
					model: r,
					explain: N,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (e, { frame: n }) => {
						let r = t.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			i.isClosed ? f("p", {
				class: "under",
				children: z("seat.over")
			}) : f("footer", { children: [d ? f("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					f("a", {
						...j("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : f(ia, {
				chat: t,
				supervisor: n
			}), (i.mode === "coach" || i.mode === "open") && f(ea, {
				chat: t,
				socket: n.socket,
				name: a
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
function aa({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return f(T, {
		label: z("seat.more"),
		icon: E,
		children: [
			f(F, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: z("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && f(F, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: z(a ? "act.taking" : "act.take")
			}),
			f(F, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: z("act.routingLong")
			}),
			f(F, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "close",
					session: e,
					name: n
				},
				children: z("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function oa({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return f("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && f("header", { children: [
			e.followed.value.map((t) => f("span", {
				class: "chip",
				children: [z("seats.of", { name: o(g(t)) }), f("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: g(t) }),
					onClick: () => e.unfollow(t),
					children: z("seats.stop")
				})]
			}, t)),
			f("span", { class: "grow" }),
			n > 0 && f(F, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: n })
			})
		] }), f("div", {
			class: "grid",
			children: [t.map((t) => f(ra, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => f("p", {
				class: "seat none",
				children: z("seats.quiet", { name: o(g(e)) })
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
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		this.next = J, this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = ca(this.next, e, r);
			}
		}), this.summary = l(() => this.model.events.value.length ? this.next : J);
	}
	draft(e) {
		return lt(this.store, `session.${this.session}.draft.${e}`);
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
		this.own = C(null), this.wanted = C(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (u() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: k(),
				...t ? { from: t } : {}
			};
			await O("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: k(),
					agent: this.supervisor.me
				};
				await O("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !u() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: k(),
				session: t
			}
		};
		if (!n) return void O("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => O("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await O("POST /v1/agents/me/state", { body: {
			id: k(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await O("POST /v1/agents/me/state", { body: {
			id: k(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new it("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		this.board = C(null), this.chats = C([]), this.followed = C(Z.get("followed") ?? []), this.feedback = C(null), this.dialog = C(null), this.trends = new ln(Z), this.isUnsupported = C(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new re(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = l(() => Math.floor(d.value / 6e4));
		this.stopTrends = b(() => {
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
		let n = b(() => {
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
			id: k(),
			then: "keep"
		};
		O("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = k();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: k(),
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
			r && await O("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: k(),
					text: r
				}
			}), await O("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: k(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: k() }
		};
		await this.report(z("done.closed"), () => O("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: k(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => O("POST /v1/agents/{agent}/state", r));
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
				text: N(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		x(), this.boardRequestId = k(), this.socket.send({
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
			text: N(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(S.value?.queues.map(({ queue: e }) => e));
		S.value && e.some(({ queue: e }) => !t.has(e)) && x();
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
function eo({ who: e }) {
	let t = s(() => new da(e), []);
	ne(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return f(oe, {
		page: "watch",
		socket: t.socket,
		status: f(io, { supervisor: t }),
		children: [f("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				f("header", { children: [
					f("h1", { children: z("title") }),
					f(no, {}),
					f(Q, {}),
					f("span", { class: "grow" }),
					f("a", {
						class: "button bare low",
						href: function() {
							let e = D.value.unit;
							return `${de("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [f(ce, {}), z("wall.open")]
					})
				] }),
				f(ro, { supervisor: t }),
				et.value ? n ? f(to, {
					supervisor: t,
					board: n
				}) : f(ao, { isOld: t.isUnsupported.value }) : f(oo, {})
			]
		}), f(sr, { supervisor: t })]
	});
}
function to({ supervisor: e, board: n }) {
	let r = e.trends.trend.value, i = dn(n, D.value.unit ?? ""), a = e.chats.value.length > 0 || e.followed.value.length > 0;
	return f(t, { children: [
		n.partial && f("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		f(ei, { board: n }),
		f(sn, {
			board: i,
			trend: r
		}),
		f("div", {
			class: "split",
			children: [f("div", {
				class: "stack",
				children: [
					f(ci, {
						queues: i.queues,
						trend: r
					}),
					f(ri, {
						supervisor: e,
						board: n
					}),
					a && f(U, {
						agents: i.agents,
						supervisor: e
					})
				]
			}), a ? f(oa, { supervisor: e }) : f(U, {
				agents: i.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = S.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return f("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: D.value.unit ?? "",
		onChange: ({ currentTarget: e }) => A({ unit: e.value }),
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
			un(Number(e.value)), A({ limit: "" });
		},
		children: t.map((e) => f("option", {
			value: e,
			children: z("filter.limitIs", { time: P(e) })
		}, e))
	});
}
function ro({ supervisor: n }) {
	let r = n.feedback.value, i = y(0);
	return I(() => {
		n.feedback.value && (i.value = d.peek());
	}), I(() => {
		d.value - i.value > 8e3 && n.feedback.peek()?.isError === !1 && (n.feedback.value = null);
	}), f("div", {
		role: r?.isError ? "alert" : "status",
		class: `news ${r?.isError ? "bad" : ""}`,
		children: r && f(t, { children: [f("span", {
			class: "grow",
			children: r.text
		}), f(F, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: e,
			onClick: () => n.feedback.value = null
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
			...j("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await h(navigator.languages, at), $ && ue(f(
	// src/watch/Watch.tsx
	function() {
		let e = rt.value;
		return e ? f(eo, { who: e }, e.agent) : f(tt, {});
	},
	{}
), $);
