import { $ as e, B as t, Dt as n, En as r, Et as i, Ft as a, Gn as o, H as s, Ht as c, In as l, Jt as u, K as d, L as f, Ln as p, Mn as m, N as h, Nn as g, P as _, Qt as ee, Rn as v, Rt as y, S as te, Un as ne, Ut as b, Vn as x, Vt as S, W as re, Wn as C, Wt as w, Y as ie, Z as T, _n as ae, _t as oe, a as se, an as ce, b as le, cn as E, en as ue, et as de, f as et, fn as D, hn as tt, ht as nt, i as rt, jn as it, kn as O, l as at, lt as k, m as A, mt as ot, n as j, nn as M, o as st, on as ct, p as lt, qt as N, s as ut, t as P, tn as dt, u as en, v as F, x as tn, xn as I, xt as L, y as nn, z as rn, zn as an, zt as R } from "./shared.js";
import { a as on, c as z, d as sn, f as B, i as cn, l as ln, m as V, n as un, o as H, p as dn, r as er, s as tr, t as nr, u as rr } from "./board.js";
// src/watch/board/Routing.tsx
var ir = 3e3;
function ar({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = rn(() => ee("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(F.value / ir)), { value: a } = r, o = i.value ? f(i.value) : "";
	return y(ie, {
		title: V("routing.title", { name: O(t) }),
		error: o,
		onClose: n,
		children: [
			!a && !o && y("p", {
				class: "soft",
				children: V("board.waits")
			}),
			a?.waiting && y(or, { wait: a.waiting }),
			a && a.decisions.length > 0 && y("section", {
				class: "routing",
				children: [y("h3", { children: V("routing.whyAgent") }), a.decisions.toReversed().map((e) => y(sr, { decision: e }, e.seq))]
			}),
			a && !a.waiting && a.decisions.length === 0 && y("p", { children: V("routing.none") })
		]
	});
}
var U = ({ queue: e, skills: t }) => {
	let n = u(t);
	return O(n ? `${w(e)} (${n})` : w(e));
};
function or({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return y("section", {
		class: "routing",
		children: [
			y("h3", { children: V("routing.whyWaiting") }),
			y("p", { children: [
				V("routing.position", {
					position: t,
					queue: O(w(n))
				}),
				" ",
				r !== null && V("routing.estimate", { time: I(r) })
			] }),
			i?.agent && y("p", { children: V("routing.prefers", {
				name: O(R(i.agent)),
				time: I(i.remaining_s)
			}) }),
			y("p", { children: [
				V("routing.targets", { targets: s.map(U).join(", ") }),
				" ",
				a && V("routing.next", {
					target: U(a.tier),
					time: I(a.in_s)
				})
			] }),
			y("p", { children: y("b", { children: o ? V("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : V("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => y("p", {
				class: "row",
				children: [
					y("span", {
						class: "grow",
						children: V(`cause.${e}`)
					}),
					y("span", {
						class: "full",
						style: { "--t": t / o }
					}),
					t
				]
			}, e))
		]
	});
}
function sr({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = u(a?.levels), l = a?.tier ? [
		V("routing.chosen", {
			count: a.eligible,
			idle: I(a.idle_s)
		}),
		c && V("routing.skills", { skills: c }),
		V("routing.tier", {
			tier: a.tier,
			queue: O(w(r)),
			ahead: a.ahead
		}),
		o && V("routing.runnerUp", { name: O(R(o)) })
	] : [V(a ? "routing.preferred" : "routing.unknown")];
	return y("div", {
		class: "decision",
		children: [
			y("p", {
				class: "row",
				children: [y("b", {
					class: "grow cut",
					dir: "auto",
					children: R(n ?? "")
				}), y("span", {
					class: "soft",
					children: [
						V(`outcome.${i}`),
						", ",
						ae(Date.parse(t))
					]
				})]
			}),
			y("p", { children: l.filter(Boolean).join(" ") }),
			s.map((e) => y("p", {
				class: "soft",
				children: V("routing.skipped", {
					name: O(R(e.agent ?? "")),
					cause: V(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function cr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? y(ar, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? y(ur, {
		asks: t,
		supervisor: e
	}, t.session) : y(dr, {
		asks: t,
		supervisor: e
	}) : null;
}
function lr() {
	let e = S.value?.queues ?? [], t = S.value?.agents ?? [];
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
function ur({ asks: { session: t, name: n }, supervisor: r }) {
	let i = m(""), a = m(""), o = lr(), c = () => r.dialog.value = null, l = (e) => {
		let n = new FormData(e), i = String(n.get("target") ?? "").trim(), s = re(o, i);
		if (!s) {
			a.value = V("hand.unknown", { name: O(i) });
			return;
		}
		let [l = "", u = ""] = s.value.split(/ (.*)/s);
		c(), r.transfer(t, l === "agent" ? { agent: u } : { queue: u }, s.label, String(n.get("word") ?? "").trim());
	}, u = V("hand.title", { name: O(n) });
	return y(T, {
		label: u,
		class: "ask",
		onClose: c,
		children: y("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				y("h2", { children: u }),
				y(s, {
					name: "target",
					label: V("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				y(de, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				y("div", {
					class: "row",
					children: [y(e, {
						type: "submit",
						primary: !0,
						children: V("hand.go")
					}), y(e, {
						onClick: c,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function dr({ asks: { session: t, name: n }, supervisor: r }) {
	let i = () => r.dialog.value = null, a = V("close.title", { name: O(n) });
	return y(T, {
		label: a,
		class: "ask",
		onClose: i,
		children: y("form", {
			onSubmit: (e) => {
				e.preventDefault(), i(), r.close(t);
			},
			children: [
				y("h2", { children: a }),
				y("p", { children: V("close.what") }),
				y("div", {
					class: "row",
					children: [y(e, {
						type: "submit",
						primary: !0,
						children: V("act.close")
					}), y(e, {
						onClick: i,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function W({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...rr(e)].filter(([, e]) => e.length > 0);
	return y("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			y("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					y("span", { children: V("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && y("p", {
				class: "none",
				children: V("agents.none")
			}),
			r.map(([e, n]) => y("div", {
				class: "group",
				children: [y("h3", { children: [
					V(`agents.${e}`),
					" ",
					y("span", { children: n.length })
				] }), y("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => y(ei, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function ei({ row: t, group: n, supervisor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: l, since: f } = t, p = r.followed.value.includes(i), m = O(a), h = sn(t), g = t.state === "ready" ? "not_ready" : "ready", _ = u(t.skills);
	return y("li", { children: [
		y("button", {
			type: "button",
			class: "link",
			"aria-pressed": p,
			title: V(p ? "agents.unfollow" : "agents.follow", { name: m }),
			onClick: () => p ? r.unfollow(i) : r.follow(i),
			children: [y("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), y(ot, { size: "small" })]
		}),
		n === "look" && y("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: o })
		}),
		n === "away" && y("span", {
			class: "soft cut grow",
			children: l === "no_answer" ? V("agents.noAnswer") : l
		}),
		n === "away" && h === 0 ? y("span", {
			class: "end soft",
			children: f ? I(nn(f)) : ""
		}) : y("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: m }),
			onClick: () => P({ agent: i }),
			children: [y("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, h / s) : 1 }
			}), V("agents.load", {
				busy: h,
				capacity: s
			})]
		}),
		n !== "look" && c() && y(d, {
			label: V("agents.actions", { name: m }),
			icon: L,
			children: [_ && y("p", {
				class: "soft",
				children: V("routing.skills", { skills: _ })
			}), y(e, {
				bare: !0,
				onClick: () => void r.setAgentState(i, m, g),
				children: V(`agents.${g}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ti({ board: t }) {
	let n = B(t).filter(({ overdue: e }) => e).length;
	return y("div", {
		role: "alert",
		class: n ? "news bad" : "news",
		children: [n > 0 && y("span", {
			class: "grow",
			children: V("overdue.count", { count: n })
		}), n > 0 && j.value.state !== "overdue" && y(e, {
			small: !0,
			onClick: () => P({
				state: "overdue",
				queue: "",
				service: "",
				agent: "",
				text: ""
			}),
			children: V("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function ni(e, t, n) {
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
	let r = m(!1), i = x(e), a = x(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ni(i.current, e, t) : e.map((e) => ({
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
var K = 50, ri = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ii({ supervisor: t, board: n }) {
	let r = m(K), i = j.value, a = ln(B(n), i, {
		late: F.value - H.value * 1e3,
		unitOf: (e) => S.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: R
	}), { list: o, hands: s } = G(a, ({ session: e }) => e, JSON.stringify(i)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), l = n.more.waiting + n.more.open;
	return y("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			y("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					y("span", { children: [
						V("people.count", { count: a.length }),
						" ",
						l > 0 && V("people.more", { count: l })
					] })
				]
			}),
			y(ai, { board: n }),
			o.length === 0 ? y("p", {
				class: "none",
				children: [
					V(c ? "people.noneFound" : "people.none"),
					" ",
					c && y(e, {
						small: !0,
						onClick: () => P({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: V("people.clear")
					})
				]
			}) : y("table", {
				class: "waits",
				...s,
				children: [y("thead", { children: y("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => y("th", {
					scope: "col",
					class: e,
					children: y("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), y("tbody", { children: o.slice(0, r.value).map(({ row: e, gone: n }) => y(si, {
					row: e,
					gone: n,
					supervisor: t
				}, e.session)) })]
			}),
			o.length > r.value && y(e, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += K,
				children: V("people.rest", { count: Math.min(K, o.length - r.value) })
			})
		]
	});
}
function ai({ board: e }) {
	let t = (e) => e === "late" ? V("people.late", { time: I(H.value) }) : V(e ? `people.${e}` : "people.all"), n = S.value?.services ?? [];
	return y("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			y("label", {
				class: "find",
				children: [y(i, {}), y("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: j.value.text ?? "",
					onInput: ({ currentTarget: e }) => P({ text: e.value })
				})]
			}),
			y(q, {
				name: "state",
				label: V("people.state"),
				all: ri.map((e) => [e, t(e)])
			}),
			y(q, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, w(e)])]
			}),
			n.length > 1 && y(q, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...n.map(({ service: e }) => [e, N(e)])]
			}),
			y(q, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function q({ name: e, label: t, all: n }) {
	let r = j.value[e] ?? "";
	return y("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => P({ [e]: t.value }),
		children: n.map(([e, t]) => y("option", {
			value: e,
			children: t
		}, e))
	});
}
function oi({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: O(w(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: O(R(n)) }) : V("people.alone");
}
function si({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: o, state: s, since: c } = e, l = i || V("people.customer"), u = s === "waiting" ? z(c) : null, d = u?.seconds ?? (F.value - Date.parse(c)) / 1e3;
	return y("tr", {
		class: t ? "gone" : "",
		children: [
			y("th", {
				scope: "row",
				children: y("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: O(l) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: l
				})
			}),
			y("td", {
				class: "middle",
				children: [y("span", {
					class: "calm cut soft",
					dir: "auto",
					children: N(o)
				}), !t && y(ci, {
					row: e,
					name: l,
					supervisor: n
				})]
			}),
			y("td", {
				class: "cut",
				title: e.overdue ? V("people.overdue") : void 0,
				children: [
					e.overdue && !t && y(a, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && y("span", {
						class: "unseen",
						children: V("people.overdue")
					}),
					t ? V("people.gone") : oi(e)
				]
			}),
			y("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : I(d)
			})
		]
	});
}
function ci({ row: { session: t, state: n, agent: r }, name: i, supervisor: a }) {
	let { take: o } = a, s = o.wanted.value.has(t);
	return y("span", {
		class: "acts",
		children: [
			y(e, {
				small: !0,
				onClick: () => a.monitor(t),
				children: V("act.look")
			}),
			y(e, {
				small: !0,
				title: V("act.routingLong"),
				onClick: () => a.dialog.value = {
					what: "routing",
					session: t,
					name: i
				},
				children: V("act.routing")
			}),
			n !== "after" && y(e, {
				small: !0,
				onClick: () => a.dialog.value = {
					what: "hand",
					session: t,
					name: i
				},
				children: V("act.hand")
			}),
			n !== "after" && r !== a.me && (s || o.isPossible) && y(e, {
				small: !0,
				disabled: s,
				onClick: () => void o.go(t, r),
				children: V(s ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function li({ queues: e, trend: t }) {
	let { list: n, hands: r } = G(dn(e), ({ queue: e }) => e);
	return y("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [y("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				y("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? y("p", {
			class: "none",
			children: V("queues.none")
		}) : y("table", {
			class: "queues",
			...r,
			children: [y("thead", { children: y("tr", { children: [
				y("th", {
					scope: "col",
					children: y("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				y("th", {
					scope: "col",
					class: "n estimate",
					children: V("queues.estimate")
				}),
				y("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), y("tbody", { children: n.map(({ row: e }) => y(ui, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ui({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = z(i), c = w(n), l = j.value.queue === n;
	return y("tr", {
		class: s.heat,
		children: [
			y("th", {
				scope: "row",
				children: [y("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), y("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => P({ queue: l ? "" : n }),
					children: c
				})]
			}),
			y("td", {
				class: "n",
				children: r
			}),
			y("td", {
				class: "n time",
				children: i ? I(s.seconds) : "–"
			}),
			y("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? I(e.wait_s) : "–"
			}),
			y("td", {
				class: "hour",
				children: y(ea, { counts: cn(t, n, F.value) })
			}),
			y("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			y("td", {
				class: "n",
				children: o
			})
		]
	});
}
var J = 110, di = 20;
function ea({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = J / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return y("svg", {
		class: "spark",
		viewBox: `0 0 ${J} ${di}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: t }),
		children: y("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ta({ chat: t, socket: i, name: a }) {
	let o = t.summary.value.mode === "open", s = m("all"), c = o ? s.value : "staff", l = O(a);
	return y(_, {
		class: c === "staff" ? "whispers" : "",
		draft: t.draft(c),
		label: c === "staff" ? V("write.coach", { name: l }) : r("write.label"),
		hint: c === "staff" ? V("write.coach", { name: l }) : r("write.hint"),
		onSend: (e) => t.model.send(e, { audience: c }),
		onTyping: (e) => {
			c === "all" && i.send({
				op: "typing",
				session: t.session,
				on: e
			});
		},
		before: o && y("fieldset", {
			class: "switch",
			children: [y("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((e) => y("label", { children: [
				y("input", {
					type: "radio",
					name: `to-${t.session}`,
					checked: c === e,
					onChange: () => s.value = e
				}),
				e === "staff" && y(nt, { size: "small" }),
				y("span", {
					class: "cut",
					children: e === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: l })
				})
			] }, e))]
		}),
		after: y(e, {
			type: "submit",
			primary: !0,
			iconLabel: r("write.send"),
			icon: n,
			class: "send"
		})
	}, c);
}
// src/watch/monitored/ChatCard.tsx
var na = [
	"unseen",
	"coach",
	"open"
], ra = {
	join: "seat.part",
	leave: "seat.part"
};
function ia({ chat: n, supervisor: r }) {
	let { model: i } = n, a = n.summary.value, o = a.nick || V("people.customer"), s = z(a.waitingSince), c = i.events.value.length === 0, l = a.queue ? w(a.queue) : a.service && N(a.service), u = a.agent === r.me;
	return y("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: O(o) }),
		children: [
			y("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					y("h3", {
						class: "cut",
						dir: "auto",
						children: c ? V("seat.loads") : o
					}),
					y("span", {
						class: "soft cut grow small-text",
						children: [l, a.agent && V("people.with", { agent: O(R(a.agent)) })].filter(Boolean).join(" · ")
					}),
					a.waitingSince && y("span", {
						class: "time",
						title: V("seat.waits", { time: I(s.seconds) }),
						children: I(s.seconds)
					}),
					!a.isClosed && !c && y(oa, {
						chat: n,
						name: o,
						supervisor: r
					}),
					y(e, {
						bare: !0,
						small: !0,
						iconLabel: V("seat.leave"),
						icon: k,
						onClick: () => r.leave(n)
					})
				]
			}),
			y(le, {
				model: i,
				describe: se,
				author: rt,
				whisper: (e, t) => ut(e.event, t),
				original: st,
				children: [y(tn, { model: i }), y(te, {
					model: i,
					explain: t,
					describeWrite: ({ frame: e }) => V(ra[e.op] ?? "seat.more"),
					onEdit: (e, { frame: t }) => {
						let r = n.draft(t.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			a.isClosed ? y("p", {
				class: "under",
				children: V("seat.over")
			}) : y("footer", { children: [u ? y("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					y("a", {
						...A("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : y(aa, {
				chat: n,
				supervisor: r
			}), (a.mode === "coach" || a.mode === "open") && y(ta, {
				chat: n,
				socket: r.socket,
				name: o
			})] })
		]
	});
}
function aa({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return y("fieldset", {
		class: "switch",
		children: [y("legend", {
			class: "unseen",
			children: V("seat.part")
		}), na.map((r) => y("label", { children: [y("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), V(`seat.${r}`)] }, r))]
	});
}
function oa({ chat: { session: t, summary: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(t);
	return y(d, {
		label: V("seat.more"),
		icon: L,
		children: [
			y(e, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: t,
					name: r
				},
				children: V("act.hand")
			}),
			n.value.agent !== i.me && (o || a.isPossible) && y(e, {
				bare: !0,
				disabled: o,
				onClick: () => void a.go(t, n.value.agent || null),
				children: V(o ? "act.taking" : "act.take")
			}),
			y(e, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "routing",
					session: t,
					name: r
				},
				children: V("act.routingLong")
			}),
			y(e, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "close",
					session: t,
					name: r
				},
				children: V("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function sa({ supervisor: t }) {
	let n = t.chats.value, r = n.filter(({ summary: e }) => e.value.isOver).length, i = t.followed.value.filter((e) => !n.some(({ followed: t }) => t === e));
	return y("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(t.followed.value.length > 0 || r > 0) && y("header", { children: [
			t.followed.value.map((e) => y("span", {
				class: "chip",
				children: [V("seats.of", { name: O(R(e)) }), y("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: R(e) }),
					onClick: () => t.unfollow(e),
					children: V("seats.stop")
				})]
			}, e)),
			y("span", { class: "grow" }),
			r > 0 && y(e, {
				bare: !0,
				small: !0,
				onClick: () => t.dismissEnded(),
				children: V("seats.clear", { count: r })
			})
		] }), y("div", {
			class: "grid",
			children: [n.map((e) => y(ia, {
				chat: e,
				supervisor: t
			}, e.session)), i.map((e) => y("p", {
				class: "seat none",
				children: V("seats.quiet", { name: O(R(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var Y = {
	nick: "",
	customer: 0,
	service: "",
	queue: "",
	agent: "",
	mode: "none",
	ownParty: 0,
	waitingSince: "",
	isClosed: !1,
	isOver: !1
}, ca = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function la(e, t, n) {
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
				ownParty: r,
				mode: ca[String(s)] ?? "open"
			} : e;
		}
		case "left": return t.party === e.ownParty ? {
			...e,
			ownParty: 0,
			mode: "none"
		} : e;
		case "message": return t.by === e.customer && t.by ? {
			...e,
			waitingSince: e.waitingSince || t.at
		} : t.audience === "all" && t.by !== void 0 ? {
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
		E(this, "session", void 0), E(this, "model", void 0), E(this, "summary", void 0), E(this, "followed", void 0), E(this, "store", void 0), E(this, "next", Y), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = la(this.next, e, r);
			}
		}), this.summary = l(() => this.model.events.value.length ? this.next : Y);
	}
	draft(e) {
		return h(this.store, `session.${this.session}.draft.${e}`);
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
}, ua = 3e4, da = class {
	constructor(e) {
		E(this, "own", v(null)), E(this, "wanted", v(new Set())), E(this, "supervisor", void 0), E(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (c() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(V("take.done"), async () => {
			let n = {
				id: D(),
				...t ? { from: t } : {}
			};
			await M("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(V("take.comes"), async () => {
			try {
				let t = {
					id: D(),
					agent: this.supervisor.me
				};
				await M("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), ua);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !c() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: D(),
				session: t
			}
		};
		if (!n) return void M("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(V("take.done"), () => M("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: V("take.late"),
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
			id: D(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await M("POST /v1/agents/me/state", { body: {
			id: D(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Z = 200, Q = new ce("sessionStorage", "holdfast.watch."), eo = class {
	constructor(e) {
		E(this, "socket", void 0), E(this, "board", v(null)), E(this, "chats", v([])), E(this, "followed", v(Q.get("followed") ?? [])), E(this, "feedback", v(null)), E(this, "dialog", v(null)), E(this, "trends", new er(Q)), E(this, "take", void 0), E(this, "me", void 0), E(this, "isUnsupported", v(!1)), E(this, "stopTrends", () => {}), E(this, "boardRequestId", ""), E(this, "followRequests", new Map()), this.me = e.agent, this.socket = new at(e, {
			store: Q,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new da(this);
	}
	start() {
		let e = l(() => Math.floor(F.value / 6e4));
		this.stopTrends = p(() => {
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
		let n = p(() => {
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
			id: D(),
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
		let t = D();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: D(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(V("done.handed", { name: O(n) }), async () => {
			let n = { session: e };
			r && await M("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: D(),
					text: r
				}
			}), await M("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: D(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: D() }
		};
		await this.report(V("done.closed"), () => M("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: D(),
				state: n
			}
		};
		await this.report(V(`done.${n}`, { name: t }), () => M("POST /v1/agents/{agent}/state", r));
	}
	async report(e, n) {
		try {
			await n(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ct)) throw e;
			this.feedback.value = {
				text: t(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		b(), this.boardRequestId = D(), this.socket.send({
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
		let n = this.followRequests.get(e.id ?? "");
		n && this.setFollowed(this.followed.value.filter((e) => e !== n)), this.feedback.value = {
			text: t(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(S.value?.queues.map(({ queue: e }) => e));
		S.value && e.some(({ queue: e }) => !t.has(e)) && b();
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
function to({ who: e }) {
	let t = an(() => new eo(e), []);
	ne(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return y(et, {
		page: "watch",
		socket: t.socket,
		status: y(oo, { supervisor: t }),
		children: [y("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				y("header", { children: [
					y("h1", { children: V("title") }),
					y(ro, {}),
					y(io, {}),
					y("span", { class: "grow" }),
					y("a", {
						class: "button bare low",
						href: function() {
							let e = j.value.unit;
							return `${lt("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(H.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [y(oe, {}), V("wall.open")]
					})
				] }),
				y(ao, { supervisor: t }),
				ue.value ? n ? y(no, {
					supervisor: t,
					board: n
				}) : y(so, { isOld: t.isUnsupported.value }) : y(co, {})
			]
		}), y(cr, { supervisor: t })]
	});
}
function no({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = nr(t, j.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return y(C, { children: [
		t.partial && y("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		y(ti, { board: t }),
		y(un, {
			board: r,
			trend: n
		}),
		y("div", {
			class: "split",
			children: [y("div", {
				class: "stack",
				children: [
					y(li, {
						queues: r.queues,
						trend: n
					}),
					y(ii, {
						supervisor: e,
						board: t
					}),
					i && y(W, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? y(sa, { supervisor: e }) : y(W, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function ro() {
	let e = S.value?.units ?? [];
	if (e.length < 2) return null;
	let t = V("filter.unit");
	return y("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: j.value.unit ?? "",
		onChange: ({ currentTarget: e }) => P({ unit: e.value }),
		children: [y("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: t }) => y("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function io() {
	let e = V("filter.limit"), t = [...new Set([...on, H.value])].sort((e, t) => e - t);
	return y("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: H.value,
		onChange: ({ currentTarget: e }) => {
			tr(Number(e.value)), P({ limit: "" });
		},
		children: t.map((e) => y("option", {
			value: e,
			children: V("filter.limitIs", { time: I(e) })
		}, e))
	});
}
function ao({ supervisor: t }) {
	let n = t.feedback.value, r = m(0);
	return g(() => {
		t.feedback.value && (r.value = F.peek());
	}), g(() => {
		F.value - r.value > 8e3 && t.feedback.peek()?.isError === !1 && (t.feedback.value = null);
	}), y("div", {
		role: n?.isError ? "alert" : "status",
		class: `news ${n?.isError ? "bad" : ""}`,
		children: n && y(C, { children: [y("span", {
			class: "grow",
			children: n.text
		}), y(e, {
			bare: !0,
			small: !0,
			iconLabel: V("news.away"),
			icon: k,
			onClick: () => t.feedback.value = null
		})] })
	});
}
function oo({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return y("span", { children: t ? V("status.own", { count: t }) : V("status.watch") });
}
var so = ({ isOld: e }) => y("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), co = () => y("div", {
	class: "empty",
	children: [
		y("h2", { children: V("need.supervisor") }),
		y("p", { children: V("need.how") }),
		y("a", {
			...A("watch", ""),
			children: V("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await it(navigator.languages, tt), $ && o(y(
	// src/watch/Watch.tsx
	function() {
		let e = dt.value;
		return e ? y(to, { who: e }, e.agent) : y(en, {});
	},
	{}
), $);
