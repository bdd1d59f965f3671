import { C as e, D as t, En as n, F as r, Hn as i, Ht as a, In as o, It as s, J as c, Jn as l, Jt as u, Kn as d, Ln as f, Lt as p, M as ee, Mn as m, Mt as h, Nn as g, Ot as te, P as _, Qt as v, Rn as y, Rt as b, S as ne, T as re, Ut as x, Xt as ie, Zt as ae, _ as S, a as oe, b as se, c as ce, cn as C, et as le, fn as ue, i as w, j as T, jn as de, jt as E, kn as D, l as et, mn as tt, nn as nt, o as rt, qn as O, r as k, rt as it, tn as at, tt as ot, u as A, ut as j, vn as M, vt as N, yt as P, zn as F, zt as I } from "./shared.js";
import { C as st, a as ct, g as lt, m as ut, r as dt, w as en } from "./talk.js";
import { a as tn, c as L, d as nn, f as R, i as rn, l as an, m as z, n as on, o as B, p as sn, r as cn, s as ln, t as un, u as dn } from "./board.js";
import { b as V, n as er, t as tr } from "./channels.js";
// src/watch/board/Routing.tsx
var nr = 3e3;
function rr({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = ne(() => u("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(T.value / nr)), { value: a } = r, o = i.value ? se(i.value) : "";
	return E(re, {
		title: z("routing.title", { name: D(t) }),
		error: o,
		onClose: n,
		children: [
			!a && !o && E("p", {
				class: "soft",
				children: z("board.waits")
			}),
			a?.waiting && E(ir, { wait: a.waiting }),
			a && a.decisions.length > 0 && E("section", {
				class: "routing",
				children: [E("h3", { children: z("routing.whyAgent") }), a.decisions.toReversed().map((e) => E(ar, { decision: e }, e.seq))]
			}),
			a && !a.waiting && a.decisions.length === 0 && E("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = x(t);
	return D(n ? `${I(e)} (${n})` : I(e));
};
function ir({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return E("section", {
		class: "routing",
		children: [
			E("h3", { children: z("routing.whyWaiting") }),
			E("p", { children: [
				z("routing.position", {
					position: t,
					queue: D(I(n))
				}),
				" ",
				r !== null && z("routing.estimate", { time: M(r) })
			] }),
			i?.agent && E("p", { children: z("routing.prefers", {
				name: D(h(i.agent)),
				time: M(i.remaining_s)
			}) }),
			E("p", { children: [
				z("routing.targets", { targets: s.map(H).join(", ") }),
				" ",
				a && z("routing.next", {
					target: H(a.tier),
					time: M(a.in_s)
				})
			] }),
			E("p", { children: E("b", { children: o ? z("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : z("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => E("p", {
				class: "row",
				children: [
					E("span", {
						class: "grow",
						children: z(`cause.${e}`)
					}),
					E("span", {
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
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = x(a?.levels), l = a?.tier ? [
		z("routing.chosen", {
			count: a.eligible,
			idle: M(a.idle_s)
		}),
		c && z("routing.skills", { skills: c }),
		z("routing.tier", {
			tier: a.tier,
			queue: D(I(r)),
			ahead: a.ahead
		}),
		o && z("routing.runnerUp", { name: D(h(o)) })
	] : [z(a ? "routing.preferred" : "routing.unknown")];
	return E("div", {
		class: "decision",
		children: [
			E("p", {
				class: "row",
				children: [E("b", {
					class: "grow cut",
					dir: "auto",
					children: h(n ?? "")
				}), E("span", {
					class: "soft",
					children: [
						z(`outcome.${i}`),
						", ",
						tt(Date.parse(t))
					]
				})]
			}),
			E("p", { children: l.filter(Boolean).join(" ") }),
			s.map((e) => E("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: D(h(e.agent ?? "")),
					cause: z(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function or({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? E(rr, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? E(cr, {
		asks: t,
		supervisor: e
	}, t.session) : E(lr, {
		asks: t,
		supervisor: e
	}) : null;
}
function sr() {
	let e = s.value?.queues ?? [], t = s.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: I(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(I).join(", "),
		group: z("hand.colleague")
	}))];
}
function cr({ asks: { session: e, name: n }, supervisor: i }) {
	let a = m(""), o = m(""), s = sr(), c = () => i.dialog.value = null, l = (t) => {
		let n = new FormData(t), r = String(n.get("target") ?? "").trim(), a = ct(s, r);
		if (!a) {
			o.value = z("hand.unknown", { name: D(r) });
			return;
		}
		let [l = "", u = ""] = a.value.split(/ (.*)/s);
		c(), i.transfer(e, l === "agent" ? { agent: u } : { queue: u }, a.label, String(n.get("word") ?? "").trim());
	}, u = z("hand.title", { name: D(n) });
	return E(t, {
		label: u,
		class: "ask",
		onClose: c,
		children: E("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				E("h2", { children: u }),
				E(dt, {
					name: "target",
					label: z("hand.to"),
					choices: s,
					text: a.value,
					onText: (e) => {
						a.value = e, o.value = "";
					},
					trouble: o.value
				}),
				E(r, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				E("div", {
					class: "row",
					children: [E(_, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), E(_, {
						onClick: c,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function lr({ asks: { session: e, name: n }, supervisor: r }) {
	let i = () => r.dialog.value = null, a = z("close.title", { name: D(n) });
	return E(t, {
		label: a,
		class: "ask",
		onClose: i,
		children: E("form", {
			onSubmit: (t) => {
				t.preventDefault(), i(), r.close(e);
			},
			children: [
				E("h2", { children: a }),
				E("p", { children: z("close.what") }),
				E("div", {
					class: "row",
					children: [E(_, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), E(_, {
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
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...dn(e)].filter(([, e]) => e.length > 0);
	return E("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			E("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					E("span", { children: z("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && E("p", {
				class: "none",
				children: z("agents.none")
			}),
			r.map(([e, n]) => E("div", {
				class: "group",
				children: [E("h3", { children: [
					z(`agents.${e}`),
					" ",
					E("span", { children: n.length })
				] }), E("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => E(ur, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function ur({ row: e, group: t, supervisor: n }) {
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), u = D(i), d = nn(e), f = e.state === "ready" ? "not_ready" : "ready", m = x(e.skills);
	return E("li", { children: [
		E("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: z(l ? "agents.unfollow" : "agents.follow", { name: u }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [E("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), E(le, { size: "small" })]
		}),
		t === "look" && E("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: a })
		}),
		t === "away" && E("span", {
			class: "soft cut grow",
			children: s === "no_answer" ? z("agents.noAnswer") : s
		}),
		t === "away" && d === 0 ? E("span", {
			class: "end soft",
			children: c ? M(ee(c)) : ""
		}) : E("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: u }),
			onClick: () => k({ agent: r }),
			children: [E("span", {
				class: "full",
				style: { "--t": o ? Math.min(1, d / o) : 1 }
			}), z("agents.load", {
				busy: d,
				capacity: o
			})]
		}),
		t !== "look" && p() && E(S, {
			label: z("agents.actions", { name: u }),
			icon: j,
			children: [m && E("p", {
				class: "soft",
				children: z("routing.skills", { skills: m })
			}), E(_, {
				bare: !0,
				onClick: () => void n.setAgentState(r, u, f),
				children: z(`agents.${f}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function dr({ board: e }) {
	let t = R(e).filter(({ overdue: e }) => e).length;
	return E("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && E("span", {
			class: "grow",
			children: z("overdue.count", { count: t })
		}), t > 0 && w.value.state !== "overdue" && E(_, {
			small: !0,
			onClick: () => k({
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
function W(e, t, n = "") {
	let r = m(!1), a = i(e), o = i(n), s = o.current === n;
	o.current = n;
	let c = r.value && s ? ei(a.current, e, t) : e.map((e) => ({
		row: e,
		gone: !1
	}));
	a.current = c.map(({ row: e }) => e);
	let l = (e) => () => r.value = e;
	return {
		list: c,
		hands: {
			onPointerEnter: l(!0),
			onPointerLeave: l(!1),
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
var G = 50, ti = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ni({ supervisor: e, board: t }) {
	let n = m(G), r = w.value, i = an(R(t), r, {
		late: T.value - B.value * 1e3,
		unitOf: (e) => s.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: h
	}), { list: a, hands: o } = W(i, ({ session: e }) => e, JSON.stringify(r)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), l = t.more.waiting + t.more.open;
	return E("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			E("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					E("span", { children: [
						z("people.count", { count: i.length }),
						" ",
						l > 0 && z("people.more", { count: l })
					] })
				]
			}),
			E(ri, { board: t }),
			a.length === 0 ? E("p", {
				class: "none",
				children: [
					z(c ? "people.noneFound" : "people.none"),
					" ",
					c && E(_, {
						small: !0,
						onClick: () => k({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: z("people.clear")
					})
				]
			}) : E("table", {
				class: "waits",
				...o,
				children: [E("thead", { children: E("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => E("th", {
					scope: "col",
					class: e,
					children: E("span", {
						class: "unseen",
						children: z(`people.${e}`)
					})
				}, e)) }) }), E("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => E(ai, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && E(_, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => n.value += G,
				children: z("people.rest", { count: Math.min(G, a.length - n.value) })
			})
		]
	});
}
function ri({ board: e }) {
	let t = (e) => e === "late" ? z("people.late", { time: M(B.value) }) : z(e ? `people.${e}` : "people.all"), n = s.value?.services ?? [];
	return E("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			E("label", {
				class: "find",
				children: [E(N, {}), E("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: w.value.text ?? "",
					onInput: ({ currentTarget: e }) => k({ text: e.value })
				})]
			}),
			E(K, {
				name: "state",
				label: z("people.state"),
				all: ti.map((e) => [e, t(e)])
			}),
			E(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, I(e)])]
			}),
			n.length > 1 && E(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...n.map(({ service: e }) => [e, a(e)])]
			}),
			E(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = w.value[e] ?? "";
	return E("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => k({ [e]: t.value }),
		children: n.map(([e, t]) => E("option", {
			value: e,
			children: t
		}, e))
	});
}
function ii({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: D(I(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: D(h(n)) }) : z("people.alone");
}
function ai({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: o, state: s, since: c } = e, l = i || z("people.customer"), u = s === "waiting" ? L(c) : null, d = u?.seconds ?? (T.value - Date.parse(c)) / 1e3;
	return E("tr", {
		class: t ? "gone" : "",
		children: [
			E("th", {
				scope: "row",
				children: E("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: D(l) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: l
				})
			}),
			E("td", {
				class: "middle",
				children: [E("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						E(V, { channel: e.channel }),
						" ",
						a(o)
					]
				}), !t && E(oi, {
					row: e,
					name: l,
					supervisor: n
				})]
			}),
			E("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !t && E(te, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && E("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					t ? z("people.gone") : ii(e)
				]
			}),
			E("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : M(d)
			})
		]
	});
}
function oi({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return E("span", {
		class: "acts",
		children: [
			E(_, {
				small: !0,
				onClick: () => i.monitor(e),
				children: z("act.look")
			}),
			E(_, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routing")
			}),
			t !== "after" && E(_, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && E(_, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e, n),
				children: z(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function si({ queues: e, trend: t }) {
	let { list: n, hands: r } = W(sn(e), ({ queue: e }) => e);
	return E("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [E("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				E("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? E("p", {
			class: "none",
			children: z("queues.none")
		}) : E("table", {
			class: "queues",
			...r,
			children: [E("thead", { children: E("tr", { children: [
				E("th", {
					scope: "col",
					children: E("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				E("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				E("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				E("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				E("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				E("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				E("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), E("tbody", { children: n.map(({ row: e }) => E(ci, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ci({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = L(i), c = I(n), l = w.value.queue === n;
	return E("tr", {
		class: s.heat,
		children: [
			E("th", {
				scope: "row",
				children: [E("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), E("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => k({ queue: l ? "" : n }),
					children: c
				})]
			}),
			E("td", {
				class: "n",
				children: r
			}),
			E("td", {
				class: "n time",
				children: i ? M(s.seconds) : "–"
			}),
			E("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? M(e.wait_s) : "–"
			}),
			E("td", {
				class: "hour",
				children: E(ui, { counts: rn(t, n, T.value) })
			}),
			E("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			E("td", {
				class: "n",
				children: o
			})
		]
	});
}
var q = 110, li = 20;
function ui({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return E("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${li}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: t }),
		children: E("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function di({ chat: e, socket: t, name: r }) {
	let i = e.summary.value.mode === "open", a = m("all"), o = i ? a.value : "staff", s = D(r);
	return E(en, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? z("write.coach", { name: s }) : n("write.label"),
		hint: o === "staff" ? z("write.coach", { name: s }) : n("write.hint"),
		onSend: (t) => e.model.send(t, { audience: o }),
		onTyping: (n) => {
			o === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: i && E("fieldset", {
			class: "switch",
			children: [E("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((t) => E("label", { children: [
				E("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === t,
					onChange: () => a.value = t
				}),
				t === "staff" && E(ot, { size: "small" }),
				E("span", {
					class: "cut",
					children: t === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: s })
				})
			] }, t))]
		}),
		after: E(_, {
			type: "submit",
			primary: !0,
			iconLabel: n("write.send"),
			icon: P,
			class: "send"
		})
	}, o);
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
function na({ chat: t, supervisor: n }) {
	let { model: r } = t, i = t.summary.value, o = i.nick || z("people.customer"), s = L(i.waitingSince), l = r.events.value.length === 0, u = i.queue ? I(i.queue) : i.service && a(i.service), d = i.agent === n.me;
	return E("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: D(o) }),
		children: [
			E("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					E("h3", {
						class: "cut",
						dir: "auto",
						children: l ? z("seat.loads") : o
					}),
					E(V, { channel: i.channel }),
					E("span", {
						class: "soft cut grow small-text",
						children: [u, i.agent && z("people.with", { agent: D(h(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && E("span", {
						class: "time",
						title: z("seat.waits", { time: M(s.seconds) }),
						children: M(s.seconds)
					}),
					!i.isClosed && !l && E(ia, {
						chat: t,
						name: o,
						supervisor: n
					}),
					E(_, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: c,
						onClick: () => n.leave(t)
					})
				]
			}),
			E(tr, {
				model: r,
				canWrite: i.mode === "open" && !i.isClosed,
				children: [E(ut, { model: r }), E(lt, {
					model: r,
					explain: e,
					describeWrite: (e) => er(e) ?? z(ta[e.frame.op] ?? "seat.more"),
					onEdit: (e, { frame: n }) => {
						let r = t.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			i.isClosed ? E("p", {
				class: "under",
				children: z("seat.over")
			}) : E("footer", { children: [d ? E("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					E("a", {
						...A("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : E(ra, {
				chat: t,
				supervisor: n
			}), (i.mode === "coach" || i.mode === "open") && E(di, {
				chat: t,
				socket: n.socket,
				name: o
			})] })
		]
	});
}
function ra({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return E("fieldset", {
		class: "switch",
		children: [E("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ea.map((r) => E("label", { children: [E("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), z(`seat.${r}`)] }, r))]
	});
}
function ia({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return E(S, {
		label: z("seat.more"),
		icon: j,
		children: [
			E(_, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: z("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && E(_, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: z(a ? "act.taking" : "act.take")
			}),
			E(_, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: z("act.routingLong")
			}),
			E(_, {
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
function aa({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return E("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && E("header", { children: [
			e.followed.value.map((t) => E("span", {
				class: "chip",
				children: [z("seats.of", { name: D(h(t)) }), E("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: h(t) }),
					onClick: () => e.unfollow(t),
					children: z("seats.stop")
				})]
			}, t)),
			E("span", { class: "grow" }),
			n > 0 && E(_, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: n })
			})
		] }), E("div", {
			class: "grid",
			children: [t.map((t) => E(na, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => E("p", {
				class: "seat none",
				children: z("seats.quiet", { name: D(h(e)) })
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
var Y = class {
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		this.next = J, this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = sa(this.next, e, r);
			}
		}), this.summary = o(() => this.model.events.value.length ? this.next : J);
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
}, ca = 3e4, la = class {
	constructor(e) {
		this.own = y(null), this.wanted = y(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (p() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: C(),
				...t ? { from: t } : {}
			};
			await v("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: C(),
					agent: this.supervisor.me
				};
				await v("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !p() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: C(),
				session: t
			}
		};
		if (!n) return void v("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => v("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await v("POST /v1/agents/me/state", { body: {
			id: C(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await v("POST /v1/agents/me/state", { body: {
			id: C(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new at("sessionStorage", "holdfast.watch."), ua = class {
	constructor(e) {
		this.board = y(null), this.chats = y([]), this.followed = y(Z.get("followed") ?? []), this.feedback = y(null), this.dialog = y(null), this.trends = new cn(Z), this.isUnsupported = y(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new oe(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new la(this);
	}
	start() {
		let e = o(() => Math.floor(T.value / 6e4));
		this.stopTrends = f(() => {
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
		let n = f(() => {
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
			id: C(),
			then: "keep"
		};
		v("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = C();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: C(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(z("done.handed", { name: D(n) }), async () => {
			let n = { session: e };
			r && await v("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: C(),
					text: r
				}
			}), await v("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: C(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: C() }
		};
		await this.report(z("done.closed"), () => v("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: C(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => v("POST /v1/agents/{agent}/state", r));
	}
	async report(t, n) {
		try {
			await n(), this.feedback.value = {
				text: t,
				isError: !1
			};
		} catch (t) {
			if (!(t instanceof nt)) throw t;
			this.feedback.value = {
				text: e(t.details),
				isError: !0
			};
		}
	}
	onConnect() {
		b(), this.boardRequestId = C(), this.socket.send({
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
	onRejected(t) {
		let n = this.followRequests.get(t.id ?? "");
		n && this.setFollowed(this.followed.value.filter((e) => e !== n)), this.feedback.value = {
			text: e(t),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(s.value?.queues.map(({ queue: e }) => e));
		s.value && e.some(({ queue: e }) => !t.has(e)) && b();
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
function da({ who: e }) {
	let t = F(() => new ua(e), []);
	d(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return E(ce, {
		page: "watch",
		socket: t.socket,
		status: E(ro, { supervisor: t }),
		children: [E("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				E("header", { children: [
					E("h1", { children: z("title") }),
					E(to, {}),
					E(no, {}),
					E("span", { class: "grow" }),
					E("a", {
						class: "button bare low",
						href: function() {
							let e = w.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [E(it, {}), z("wall.open")]
					})
				] }),
				E(Q, { supervisor: t }),
				ie.value ? n ? E(eo, {
					supervisor: t,
					board: n
				}) : E(io, { isOld: t.isUnsupported.value }) : E(ao, {})
			]
		}), E(or, { supervisor: t })]
	});
}
function eo({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = un(t, w.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return E(O, { children: [
		t.partial && E("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		E(dr, { board: t }),
		E(on, {
			board: r,
			trend: n
		}),
		E("div", {
			class: "split",
			children: [E("div", {
				class: "stack",
				children: [
					E(si, {
						queues: r.queues,
						trend: n
					}),
					E(ni, {
						supervisor: e,
						board: t
					}),
					i && E(U, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? E(aa, { supervisor: e }) : E(U, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function to() {
	let e = s.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return E("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: w.value.unit ?? "",
		onChange: ({ currentTarget: e }) => k({ unit: e.value }),
		children: [E("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: t }) => E("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function no() {
	let e = z("filter.limit"), t = [...new Set([...tn, B.value])].sort((e, t) => e - t);
	return E("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			ln(Number(e.value)), k({ limit: "" });
		},
		children: t.map((e) => E("option", {
			value: e,
			children: z("filter.limitIs", { time: M(e) })
		}, e))
	});
}
function Q({ supervisor: e }) {
	let t = e.feedback.value, n = m(0);
	return g(() => {
		e.feedback.value && (n.value = T.peek());
	}), g(() => {
		T.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), E("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && E(O, { children: [E("span", {
			class: "grow",
			children: t.text
		}), E(_, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: c,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function ro({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return E("span", { children: t ? z("status.own", { count: t }) : z("status.watch") });
}
var io = ({ isOld: e }) => E("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), ao = () => E("div", {
	class: "empty",
	children: [
		E("h2", { children: z("need.supervisor") }),
		E("p", { children: z("need.how") }),
		E("a", {
			...A("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await de(navigator.languages, ue), $ && l(E(
	// src/watch/Watch.tsx
	function() {
		let e = ae.value;
		return e ? E(da, { who: e }, e.agent) : E(rt, {});
	},
	{}
), $);
