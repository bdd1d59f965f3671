import { An as e, Bn as t, C as n, D as r, Dn as i, F as a, Ht as o, It as s, J as c, Jn as l, Jt as u, Ln as d, Lt as f, M as ee, Mn as p, Mt as m, Nn as h, Ot as te, P as g, Pn as _, Qt as v, Rn as y, Rt as b, S as ne, T as re, Un as x, Ut as S, Xt as ie, Yn as ae, Zt as oe, a as se, an as C, b as w, c as ce, et as le, f as T, hn as ue, i as E, j as D, jt as O, l as de, ln as k, nn as et, o as tt, pn as nt, qn as rt, r as A, rt as it, tn as at, tt as ot, u as j, ut as M, vt as st, yn as N, yt as P, zn as F, zt as I } from "./shared.js";
import { C as ct, a as lt, g as ut, m as dt, r as en, w as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { n as tr, t as nr, y as V } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: t, name: n, onClose: r }) {
	let { data: i, problem: a } = ne(() => u("GET /v1/sessions/{session}/routing", { path: { session: t } }), t, Math.floor(D.value / rr)), { value: o } = i, s = a.value ? w(a.value) : "";
	return O(re, {
		title: z("routing.title", { name: e(n) }),
		error: s,
		onClose: r,
		children: [
			!o && !s && O("p", {
				class: "soft",
				children: z("board.waits")
			}),
			o?.waiting && O(ar, { wait: o.waiting }),
			o && o.decisions.length > 0 && O("section", {
				class: "routing",
				children: [O("h3", { children: z("routing.whyAgent") }), o.decisions.toReversed().map((e) => O(or, { decision: e }, e.seq))]
			}),
			o && !o.waiting && o.decisions.length === 0 && O("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: t, skills: n }) => {
	let r = S(n);
	return e(r ? `${I(t)} (${r})` : I(t));
};
function ar({ wait: t }) {
	let { position: n, queue: r, wait_s: i, prefer: a, next_tier: o, signed_in: s } = t, c = [...new Map(t.tiers.map((e) => [e.queue, e])).values()];
	return O("section", {
		class: "routing",
		children: [
			O("h3", { children: z("routing.whyWaiting") }),
			O("p", { children: [
				z("routing.position", {
					position: n,
					queue: e(I(r))
				}),
				" ",
				i !== null && z("routing.estimate", { time: N(i) })
			] }),
			a?.agent && O("p", { children: z("routing.prefers", {
				name: e(m(a.agent)),
				time: N(a.remaining_s)
			}) }),
			O("p", { children: [
				z("routing.targets", { targets: c.map(H).join(", ") }),
				" ",
				o && z("routing.next", {
					target: H(o.tier),
					time: N(o.in_s)
				})
			] }),
			O("p", { children: O("b", { children: s ? z("routing.eligible", {
				eligible: t.eligible,
				signedIn: s
			}) : z("routing.nobody") }) }),
			t.excluded.map(({ cause: e, agents: t }) => O("p", {
				class: "row",
				children: [
					O("span", {
						class: "grow",
						children: z(`cause.${e}`)
					}),
					O("span", {
						class: "full",
						style: { "--t": t / s }
					}),
					t
				]
			}, e))
		]
	});
}
function or({ decision: t }) {
	let { at: n, agent: r, queue: i, outcome: a, reasons: o, runner_up: s, skipped: c } = t, l = S(o?.levels), u = o?.tier ? [
		z("routing.chosen", {
			count: o.eligible,
			idle: N(o.idle_s)
		}),
		l && z("routing.skills", { skills: l }),
		z("routing.tier", {
			tier: o.tier,
			queue: e(I(i)),
			ahead: o.ahead
		}),
		s && z("routing.runnerUp", { name: e(m(s)) })
	] : [z(o ? "routing.preferred" : "routing.unknown")];
	return O("div", {
		class: "decision",
		children: [
			O("p", {
				class: "row",
				children: [O("b", {
					class: "grow cut",
					dir: "auto",
					children: m(r ?? "")
				}), O("span", {
					class: "soft",
					children: [
						z(`outcome.${a}`),
						", ",
						ue(Date.parse(n))
					]
				})]
			}),
			O("p", { children: u.filter(Boolean).join(" ") }),
			c.map((t) => O("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: e(m(t.agent ?? "")),
					cause: z(`cause.${t.cause}`)
				})
			}, t.agent))
		]
	});
}
// src/watch/Asks.tsx
function sr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? O(ir, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? O(lr, {
		asks: t,
		supervisor: e
	}, t.session) : O(ur, {
		asks: t,
		supervisor: e
	}) : null;
}
function cr() {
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
function lr({ asks: { session: t, name: n }, supervisor: i }) {
	let o = h(""), s = h(""), c = cr(), l = () => i.dialog.value = null, u = (n) => {
		let r = new FormData(n), a = String(r.get("target") ?? "").trim(), o = lt(c, a);
		if (!o) {
			s.value = z("hand.unknown", { name: e(a) });
			return;
		}
		let [u = "", d = ""] = o.value.split(/ (.*)/s);
		l(), i.transfer(t, u === "agent" ? { agent: d } : { queue: d }, o.label, String(r.get("word") ?? "").trim());
	}, d = z("hand.title", { name: e(n) });
	return O(r, {
		label: d,
		class: "ask",
		onClose: l,
		children: O("form", {
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				O("h2", { children: d }),
				O(en, {
					name: "target",
					label: z("hand.to"),
					choices: c,
					text: o.value,
					onText: (e) => {
						o.value = e, s.value = "";
					},
					trouble: s.value
				}),
				O(a, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				O("div", {
					class: "row",
					children: [O(g, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), O(g, {
						onClick: l,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: t, name: n }, supervisor: i }) {
	let a = () => i.dialog.value = null, o = z("close.title", { name: e(n) });
	return O(r, {
		label: o,
		class: "ask",
		onClose: a,
		children: O("form", {
			onSubmit: (e) => {
				e.preventDefault(), a(), i.close(t);
			},
			children: [
				O("h2", { children: o }),
				O("p", { children: z("close.what") }),
				O("div", {
					class: "row",
					children: [O(g, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), O(g, {
						onClick: a,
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
	return O("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			O("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					O("span", { children: z("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && O("p", {
				class: "none",
				children: z("agents.none")
			}),
			r.map(([e, n]) => O("div", {
				class: "group",
				children: [O("h3", { children: [
					z(`agents.${e}`),
					" ",
					O("span", { children: n.length })
				] }), O("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => O(dr, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function dr({ row: t, group: n, supervisor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: c, since: l } = t, u = r.followed.value.includes(i), d = e(a), p = rn(t), m = t.state === "ready" ? "not_ready" : "ready", h = S(t.skills);
	return O("li", { children: [
		O("button", {
			type: "button",
			class: "link",
			"aria-pressed": u,
			title: z(u ? "agents.unfollow" : "agents.follow", { name: d }),
			onClick: () => u ? r.unfollow(i) : r.follow(i),
			children: [O("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), O(le, { size: "small" })]
		}),
		n === "look" && O("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: o })
		}),
		n === "away" && O("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? z("agents.noAnswer") : c
		}),
		n === "away" && p === 0 ? O("span", {
			class: "end soft",
			children: l ? N(ee(l)) : ""
		}) : O("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: d }),
			onClick: () => A({ agent: i }),
			children: [O("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, p / s) : 1 }
			}), z("agents.load", {
				busy: p,
				capacity: s
			})]
		}),
		n !== "look" && f() && O(T, {
			label: z("agents.actions", { name: d }),
			icon: M,
			children: [h && O("p", {
				class: "soft",
				children: z("routing.skills", { skills: h })
			}), O(g, {
				bare: !0,
				onClick: () => void r.setAgentState(i, d, m),
				children: z(`agents.${m}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ei({ board: e }) {
	let t = R(e).filter(({ overdue: e }) => e).length;
	return O("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && O("span", {
			class: "grow",
			children: z("overdue.count", { count: t })
		}), t > 0 && E.value.state !== "overdue" && O(g, {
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
	let r = h(!1), i = x(e), a = x(n), o = a.current === n;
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
	let n = h(G), r = E.value, i = on(R(t), r, {
		late: D.value - B.value * 1e3,
		unitOf: (e) => s.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: m
	}), { list: a, hands: o } = W(i, ({ session: e }) => e, JSON.stringify(r)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), l = t.more.waiting + t.more.open;
	return O("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			O("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					O("span", { children: [
						z("people.count", { count: i.length }),
						" ",
						l > 0 && z("people.more", { count: l })
					] })
				]
			}),
			O(ii, { board: t }),
			a.length === 0 ? O("p", {
				class: "none",
				children: [
					z(c ? "people.noneFound" : "people.none"),
					" ",
					c && O(g, {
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
			}) : O("table", {
				class: "waits",
				...o,
				children: [O("thead", { children: O("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => O("th", {
					scope: "col",
					class: e,
					children: O("span", {
						class: "unseen",
						children: z(`people.${e}`)
					})
				}, e)) }) }), O("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => O(oi, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && O(g, {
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
	let t = (e) => e === "late" ? z("people.late", { time: N(B.value) }) : z(e ? `people.${e}` : "people.all"), n = s.value?.services ?? [];
	return O("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			O("label", {
				class: "find",
				children: [O(st, {}), O("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: E.value.text ?? "",
					onInput: ({ currentTarget: e }) => A({ text: e.value })
				})]
			}),
			O(K, {
				name: "state",
				label: z("people.state"),
				all: ni.map((e) => [e, t(e)])
			}),
			O(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, I(e)])]
			}),
			n.length > 1 && O(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...n.map(({ service: e }) => [e, o(e)])]
			}),
			O(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = E.value[e] ?? "";
	return O("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => A({ [e]: t.value }),
		children: n.map(([e, t]) => O("option", {
			value: e,
			children: t
		}, e))
	});
}
function ai({ state: t, queue: n, agent: r }) {
	return t === "waiting" ? z("people.inLine", { queue: e(I(n ?? "")) }) : r ? z(t === "after" ? "people.finishing" : "people.with", { agent: e(m(r)) }) : z("people.alone");
}
function oi({ row: t, gone: n, supervisor: r }) {
	let { session: i, nick: a, service: s, state: c, since: l } = t, u = a || z("people.customer"), d = c === "waiting" ? L(l) : null, f = d?.seconds ?? (D.value - Date.parse(l)) / 1e3;
	return O("tr", {
		class: n ? "gone" : "",
		children: [
			O("th", {
				scope: "row",
				children: O("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: e(u) }),
					disabled: n,
					onClick: () => r.monitor(i),
					children: u
				})
			}),
			O("td", {
				class: "middle",
				children: [O("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						O(V, { channel: t.channel }),
						" ",
						o(s)
					]
				}), !n && O(si, {
					row: t,
					name: u,
					supervisor: r
				})]
			}),
			O("td", {
				class: "cut",
				title: t.overdue ? z("people.overdue") : void 0,
				children: [
					t.overdue && !n && O(te, {
						size: "small",
						class: "overdue"
					}),
					t.overdue && !n && O("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					n ? z("people.gone") : ai(t)
				]
			}),
			O("td", {
				class: `n time ${d?.heat ?? ""}`,
				children: n ? "–" : N(f)
			})
		]
	});
}
function si({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return O("span", {
		class: "acts",
		children: [
			O(g, {
				small: !0,
				onClick: () => i.monitor(e),
				children: z("act.look")
			}),
			O(g, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routing")
			}),
			t !== "after" && O(g, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && O(g, {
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
	return O("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [O("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				O("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? O("p", {
			class: "none",
			children: z("queues.none")
		}) : O("table", {
			class: "queues",
			...r,
			children: [O("thead", { children: O("tr", { children: [
				O("th", {
					scope: "col",
					children: O("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				O("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				O("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				O("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				O("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				O("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				O("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), O("tbody", { children: n.map(({ row: e }) => O(li, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function li({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = L(i), c = I(n), l = E.value.queue === n;
	return O("tr", {
		class: s.heat,
		children: [
			O("th", {
				scope: "row",
				children: [O("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), O("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => A({ queue: l ? "" : n }),
					children: c
				})]
			}),
			O("td", {
				class: "n",
				children: r
			}),
			O("td", {
				class: "n time",
				children: i ? N(s.seconds) : "–"
			}),
			O("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? N(e.wait_s) : "–"
			}),
			O("td", {
				class: "hour",
				children: O(di, { counts: an(t, n, D.value) })
			}),
			O("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			O("td", {
				class: "n",
				children: o
			})
		]
	});
}
var q = 110, ui = 20;
function di({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return O("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${ui}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: t }),
		children: O("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ea({ chat: t, socket: n, name: r }) {
	let a = t.summary.value.mode === "open", o = h("all"), s = a ? o.value : "staff", c = e(r);
	return O(tn, {
		class: s === "staff" ? "whispers" : "",
		draft: t.draft(s),
		label: s === "staff" ? z("write.coach", { name: c }) : i("write.label"),
		hint: s === "staff" ? z("write.coach", { name: c }) : i("write.hint"),
		onSend: (e) => t.model.send(e, { audience: s }),
		onTyping: (e) => {
			s === "all" && n.send({
				op: "typing",
				session: t.session,
				on: e
			});
		},
		before: a && O("fieldset", {
			class: "switch",
			children: [O("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((e) => O("label", { children: [
				O("input", {
					type: "radio",
					name: `to-${t.session}`,
					checked: s === e,
					onChange: () => o.value = e
				}),
				e === "staff" && O(ot, { size: "small" }),
				O("span", {
					class: "cut",
					children: e === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: c })
				})
			] }, e))]
		}),
		after: O(g, {
			type: "submit",
			primary: !0,
			iconLabel: i("write.send"),
			icon: P,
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
function ra({ chat: t, supervisor: r }) {
	let { model: i } = t, a = t.summary.value, s = a.nick || z("people.customer"), l = L(a.waitingSince), u = i.events.value.length === 0, d = a.queue ? I(a.queue) : a.service && o(a.service), f = a.agent === r.me;
	return O("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: e(s) }),
		children: [
			O("header", {
				class: `tide ${l.heat}`,
				style: { "--t": l.part },
				children: [
					O("h3", {
						class: "cut",
						dir: "auto",
						children: u ? z("seat.loads") : s
					}),
					O(V, { channel: a.channel }),
					O("span", {
						class: "soft cut grow small-text",
						children: [d, a.agent && z("people.with", { agent: e(m(a.agent)) })].filter(Boolean).join(" · ")
					}),
					a.waitingSince && O("span", {
						class: "time",
						title: z("seat.waits", { time: N(l.seconds) }),
						children: N(l.seconds)
					}),
					!a.isClosed && !u && O(aa, {
						chat: t,
						name: s,
						supervisor: r
					}),
					O(g, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: c,
						onClick: () => r.leave(t)
					})
				]
			}),
			O(nr, {
				model: i,
				canWrite: a.mode === "open" && !a.isClosed,
				children: [O(dt, { model: i }), O(ut, {
					model: i,
					explain: n,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (e, { frame: n }) => {
						let r = t.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			a.isClosed ? O("p", {
				class: "under",
				children: z("seat.over")
			}) : O("footer", { children: [f ? O("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					O("a", {
						...j("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : O(ia, {
				chat: t,
				supervisor: r
			}), (a.mode === "coach" || a.mode === "open") && O(ea, {
				chat: t,
				socket: r.socket,
				name: s
			})] })
		]
	});
}
function ia({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return O("fieldset", {
		class: "switch",
		children: [O("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ta.map((r) => O("label", { children: [O("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), z(`seat.${r}`)] }, r))]
	});
}
function aa({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return O(T, {
		label: z("seat.more"),
		icon: M,
		children: [
			O(g, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: z("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && O(g, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: z(a ? "act.taking" : "act.take")
			}),
			O(g, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: z("act.routingLong")
			}),
			O(g, {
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
function oa({ supervisor: t }) {
	let n = t.chats.value, r = n.filter(({ summary: e }) => e.value.isOver).length, i = t.followed.value.filter((e) => !n.some(({ followed: t }) => t === e));
	return O("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(t.followed.value.length > 0 || r > 0) && O("header", { children: [
			t.followed.value.map((n) => O("span", {
				class: "chip",
				children: [z("seats.of", { name: e(m(n)) }), O("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: m(n) }),
					onClick: () => t.unfollow(n),
					children: z("seats.stop")
				})]
			}, n)),
			O("span", { class: "grow" }),
			r > 0 && O(g, {
				bare: !0,
				small: !0,
				onClick: () => t.dismissEnded(),
				children: z("seats.clear", { count: r })
			})
		] }), O("div", {
			class: "grid",
			children: [n.map((e) => O(ra, {
				chat: e,
				supervisor: t
			}, e.session)), i.map((t) => O("p", {
				class: "seat none",
				children: z("seats.quiet", { name: e(m(t)) })
			}, t))]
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
		C(this, "session", void 0), C(this, "model", void 0), C(this, "summary", void 0), C(this, "followed", void 0), C(this, "store", void 0), C(this, "next", J), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = ca(this.next, e, r);
			}
		}), this.summary = d(() => this.model.events.value.length ? this.next : J);
	}
	draft(e) {
		return ct(this.store, `session.${this.session}.draft.${e}`);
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
		C(this, "own", F(null)), C(this, "wanted", F(new Set())), C(this, "supervisor", void 0), C(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (f() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: k(),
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
					id: k(),
					agent: this.supervisor.me
				};
				await v("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !f() && this.answer(t);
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
			id: k(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await v("POST /v1/agents/me/state", { body: {
			id: k(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new at("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		C(this, "socket", void 0), C(this, "board", F(null)), C(this, "chats", F([])), C(this, "followed", F(Z.get("followed") ?? [])), C(this, "feedback", F(null)), C(this, "dialog", F(null)), C(this, "trends", new ln(Z)), C(this, "take", void 0), C(this, "me", void 0), C(this, "isUnsupported", F(!1)), C(this, "stopTrends", () => {}), C(this, "boardRequestId", ""), C(this, "followRequests", new Map()), this.me = e.agent, this.socket = new se(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = d(() => Math.floor(D.value / 6e4));
		this.stopTrends = y(() => {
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
		let n = y(() => {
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
		v("POST /v1/sessions/{session}/leave", {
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
	async transfer(t, n, r, i = "") {
		await this.report(z("done.handed", { name: e(r) }), async () => {
			let e = { session: t };
			i && await v("POST /v1/sessions/{session}/notes", {
				path: e,
				body: {
					id: k(),
					text: i
				}
			}), await v("POST /v1/sessions/{session}/transfer", {
				path: e,
				body: {
					id: k(),
					...n
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: k() }
		};
		await this.report(z("done.closed"), () => v("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: k(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => v("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof et)) throw e;
			this.feedback.value = {
				text: n(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		b(), this.boardRequestId = k(), this.socket.send({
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
			text: n(e),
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
function eo({ who: e }) {
	let n = t(() => new da(e), []);
	rt(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, i = n.chats.value.length > 0 || n.followed.value.length > 0;
	return O(ce, {
		page: "watch",
		socket: n.socket,
		status: O(io, { supervisor: n }),
		children: [O("main", {
			class: `page ${i ? "watching" : ""}`,
			children: [
				O("header", { children: [
					O("h1", { children: z("title") }),
					O(no, {}),
					O(Q, {}),
					O("span", { class: "grow" }),
					O("a", {
						class: "button bare low",
						href: function() {
							let e = E.value.unit;
							return `${de("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [O(it, {}), z("wall.open")]
					})
				] }),
				O(ro, { supervisor: n }),
				ie.value ? r ? O(to, {
					supervisor: n,
					board: r
				}) : O(ao, { isOld: n.isUnsupported.value }) : O(oo, {})
			]
		}), O(sr, { supervisor: n })]
	});
}
function to({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = dn(t, E.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return O(l, { children: [
		t.partial && O("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		O(ei, { board: t }),
		O(sn, {
			board: r,
			trend: n
		}),
		O("div", {
			class: "split",
			children: [O("div", {
				class: "stack",
				children: [
					O(ci, {
						queues: r.queues,
						trend: n
					}),
					O(ri, {
						supervisor: e,
						board: t
					}),
					i && O(U, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? O(oa, { supervisor: e }) : O(U, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = s.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return O("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: E.value.unit ?? "",
		onChange: ({ currentTarget: e }) => A({ unit: e.value }),
		children: [O("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: t }) => O("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function Q() {
	let e = z("filter.limit"), t = [...new Set([...nn, B.value])].sort((e, t) => e - t);
	return O("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			un(Number(e.value)), A({ limit: "" });
		},
		children: t.map((e) => O("option", {
			value: e,
			children: z("filter.limitIs", { time: N(e) })
		}, e))
	});
}
function ro({ supervisor: e }) {
	let t = e.feedback.value, n = h(0);
	return _(() => {
		e.feedback.value && (n.value = D.peek());
	}), _(() => {
		D.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), O("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && O(l, { children: [O("span", {
			class: "grow",
			children: t.text
		}), O(g, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: c,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return O("span", { children: t ? z("status.own", { count: t }) : z("status.watch") });
}
var ao = ({ isOld: e }) => O("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), oo = () => O("div", {
	class: "empty",
	children: [
		O("h2", { children: z("need.supervisor") }),
		O("p", { children: z("need.how") }),
		O("a", {
			...j("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await p(navigator.languages, nt), $ && ae(O(
	// src/watch/Watch.tsx
	function() {
		let e = oe.value;
		return e ? O(eo, { who: e }, e.agent) : O(tt, {});
	},
	{}
), $);
