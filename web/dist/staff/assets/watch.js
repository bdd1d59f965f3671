import { $ as e, $t as t, A as n, At as r, Cn as i, Cr as a, Ct as o, D as s, En as c, Gn as l, Hn as u, I as d, L as f, Mn as p, P as m, Rn as h, Rt as g, Tr as _, V as v, X as y, Xt as ee, Yn as b, Z as te, _ as ne, an as x, b as re, bt as ie, cr as ae, en as S, et as oe, f as C, fn as w, gr as se, h as ce, hr as T, jn as le, ln as E, lr as D, m as ue, mr as de, on as O, or as k, p as A, pn as j, pr as M, pt as N, rr as P, sn as F, ur as I, v as et, vn as tt, wn as nt, wr as L, xt as rt, yr as R, z as it, zt as at } from "./shared.js";
import { E as ot, T as st, a as ct, g as lt, m as ut, r as dt } from "./talk.js";
import { a as en, c as z, d as tn, f as B, i as nn, l as rn, m as V, n as an, o as H, p as on, r as sn, s as cn, t as ln, u as un } from "./board.js";
import { F as U, a as dn, i as er } from "./channels.js";
// src/watch/board/Routing.tsx
var tr = 3e3;
function nr({ session: e, name: n, onClose: r }) {
	let { data: i, problem: a } = d(() => tt("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(y.value / tr)), { value: o } = i, s = a.value ? m(a.value) : "";
	return t(it, {
		title: V("routing.title", { name: k(n) }),
		error: s,
		onClose: r,
		children: [
			!o && !s && t("p", {
				class: "soft",
				children: V("board.waits")
			}),
			o?.waiting && t(rr, { wait: o.waiting }),
			o && o.decisions.length > 0 && t("section", {
				class: "routing",
				children: [t("h3", { children: V("routing.whyAgent") }), o.decisions.toReversed().map((e) => t(ir, { decision: e }, e.seq))]
			}),
			o && !o.waiting && o.decisions.length === 0 && t("p", { children: V("routing.none") })
		]
	});
}
var W = ({ queue: e, skills: t }) => {
	let n = j(t);
	return k(n ? `${E(e)} (${n})` : E(e));
};
function rr({ wait: e }) {
	let { position: n, queue: r, wait_s: i, prefer: a, next_tier: o, signed_in: s } = e, c = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return t("section", {
		class: "routing",
		children: [
			t("h3", { children: V("routing.whyWaiting") }),
			t("p", { children: [
				V("routing.position", {
					position: n,
					queue: k(E(r))
				}),
				" ",
				i !== null && V("routing.estimate", { time: b(i) })
			] }),
			a?.agent && t("p", { children: V("routing.prefers", {
				name: k(S(a.agent)),
				time: b(a.remaining_s)
			}) }),
			t("p", { children: [
				V("routing.targets", { targets: c.map(W).join(", ") }),
				" ",
				o && V("routing.next", {
					target: W(o.tier),
					time: b(o.in_s)
				})
			] }),
			t("p", { children: t("b", { children: s ? V("routing.eligible", {
				eligible: e.eligible,
				signedIn: s
			}) : V("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: n }) => t("p", {
				class: "row",
				children: [
					t("span", {
						class: "grow",
						children: V(`cause.${e}`)
					}),
					t("span", {
						class: "full",
						style: { "--t": n / s }
					}),
					n
				]
			}, e))
		]
	});
}
function ir({ decision: e }) {
	let { at: n, agent: r, queue: i, outcome: a, reasons: o, runner_up: s, skipped: c } = e, u = j(o?.levels), d = o?.tier ? [
		V("routing.chosen", {
			count: o.eligible,
			idle: b(o.idle_s)
		}),
		u && V("routing.skills", { skills: u }),
		V("routing.tier", {
			tier: o.tier,
			queue: k(E(i)),
			ahead: o.ahead
		}),
		s && V("routing.runnerUp", { name: k(S(s)) })
	] : [V(o ? "routing.preferred" : "routing.unknown")];
	return t("div", {
		class: "decision",
		children: [
			t("p", {
				class: "row",
				children: [t("b", {
					class: "grow cut",
					dir: "auto",
					children: S(r ?? "")
				}), t("span", {
					class: "soft",
					children: [
						V(`outcome.${a}`),
						", ",
						l(Date.parse(n))
					]
				})]
			}),
			t("p", { children: d.filter(Boolean).join(" ") }),
			c.map((e) => t("p", {
				class: "soft",
				children: V("routing.skipped", {
					name: k(S(e.agent ?? "")),
					cause: V(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function ar({ supervisor: e }) {
	let n = e.dialog.value;
	return n ? n.what === "routing" ? t(nr, {
		...n,
		onClose: () => e.dialog.value = null
	}) : n.what === "hand" ? t(sr, {
		asks: n,
		supervisor: e
	}, n.session) : t(cr, {
		asks: n,
		supervisor: e
	}) : null;
}
function or() {
	let e = x.value?.queues ?? [], t = x.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: E(e),
		group: V("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(E).join(", "),
		group: V("hand.colleague")
	}))];
}
function sr({ asks: { session: n, name: r }, supervisor: i }) {
	let a = D(""), o = D(""), s = or(), c = () => i.dialog.value = null, l = (e) => {
		let t = new FormData(e), r = String(t.get("target") ?? "").trim(), a = ct(s, r);
		if (!a) {
			o.value = V("hand.unknown", { name: k(r) });
			return;
		}
		let [l = "", u = ""] = a.value.split(/ (.*)/s);
		c(), i.transfer(n, l === "agent" ? { agent: u } : { queue: u }, a.label, String(t.get("word") ?? "").trim());
	}, u = V("hand.title", { name: k(r) });
	return t(v, {
		label: u,
		class: "ask",
		onClose: c,
		children: t("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				t("h2", { children: u }),
				t(dt, {
					name: "target",
					label: V("hand.to"),
					choices: s,
					text: a.value,
					onText: (e) => {
						a.value = e, o.value = "";
					},
					trouble: o.value
				}),
				t(oe, {
					label: V("hand.note"),
					name: "word",
					lines: 2
				}),
				t("div", {
					class: "row",
					children: [t(e, {
						type: "submit",
						primary: !0,
						children: V("hand.go")
					}), t(e, {
						onClick: c,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
function cr({ asks: { session: n, name: r }, supervisor: i }) {
	let a = () => i.dialog.value = null, o = V("close.title", { name: k(r) });
	return t(v, {
		label: o,
		class: "ask",
		onClose: a,
		children: t("form", {
			onSubmit: (e) => {
				e.preventDefault(), a(), i.close(n);
			},
			children: [
				t("h2", { children: o }),
				t("p", { children: V("close.what") }),
				t("div", {
					class: "row",
					children: [t(e, {
						type: "submit",
						primary: !0,
						children: V("act.close")
					}), t(e, {
						onClick: a,
						children: V("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function G({ agents: e, supervisor: n }) {
	let r = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, i = [...un(e)].filter(([, e]) => e.length > 0);
	return t("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			t("h2", {
				id: "agents",
				children: [
					V("agents.title"),
					" ",
					t("span", { children: V("agents.signedIn", { count: r }) })
				]
			}),
			i.length === 0 && t("p", {
				class: "none",
				children: V("agents.none")
			}),
			i.map(([e, r]) => t("div", {
				class: "group",
				children: [t("h3", { children: [
					V(`agents.${e}`),
					" ",
					t("span", { children: r.length })
				] }), t("ul", {
					class: e === "look" ? "one" : "",
					children: r.map((r) => t(lr, {
						row: r,
						group: e,
						supervisor: n
					}, r.agent))
				})]
			}, e))
		]
	});
}
function lr({ row: i, group: a, supervisor: o }) {
	let { agent: s, nick: c, busy: l, capacity: u, reason: d, since: f } = i, p = o.followed.value.includes(s), m = k(c), h = tn(i), g = i.state === "ready" ? "not_ready" : "ready", _ = j(i.skills);
	return t("li", { children: [
		t("button", {
			type: "button",
			class: "link",
			"aria-pressed": p,
			title: V(p ? "agents.unfollow" : "agents.follow", { name: m }),
			onClick: () => p ? o.unfollow(s) : o.follow(s),
			children: [t("span", {
				class: "cut",
				dir: "auto",
				children: c
			}), t(ie, { size: "small" })]
		}),
		a === "look" && t("span", {
			class: "soft cut grow",
			children: V("agents.lost", { count: l })
		}),
		a === "away" && t("span", {
			class: "soft cut grow",
			children: d === "no_answer" ? V("agents.noAnswer") : d
		}),
		a === "away" && h === 0 ? t("span", {
			class: "end soft",
			children: f ? b(te(f)) : ""
		}) : t("button", {
			type: "button",
			class: "load end",
			title: V("agents.listOf", { name: m }),
			onClick: () => C({ agent: s }),
			children: [t("span", {
				class: "full",
				style: { "--t": u ? Math.min(1, h / u) : 1 }
			}), V("agents.load", {
				busy: h,
				capacity: u
			})]
		}),
		a !== "look" && O() && t(n, {
			label: V("agents.actions", { name: m }),
			icon: r,
			children: [_ && t("p", {
				class: "soft",
				children: V("routing.skills", { skills: _ })
			}), t(e, {
				bare: !0,
				onClick: () => void o.setAgentState(s, m, g),
				children: V(`agents.${g}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ur({ board: n }) {
	let r = B(n).filter(({ overdue: e }) => e).length;
	return t("div", {
		role: "alert",
		class: r ? "news bad" : "news",
		children: [r > 0 && t("span", {
			class: "grow",
			children: V("overdue.count", { count: r })
		}), r > 0 && A.value.state !== "overdue" && t(e, {
			small: !0,
			onClick: () => C({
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
function dr(e, t, n) {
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
function K(e, t, n = "") {
	let r = D(!1), i = R(e), a = R(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? dr(i.current, e, t) : e.map((e) => ({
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
var q = 50, ei = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ti({ supervisor: n, board: r }) {
	let i = D(q), a = A.value, o = rn(B(r), a, {
		late: y.value - H.value * 1e3,
		unitOf: (e) => x.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: S
	}), { list: s, hands: c } = K(o, ({ session: e }) => e, JSON.stringify(a)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => a[e]), u = r.more.waiting + r.more.open;
	return t("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			t("h2", {
				id: "people",
				children: [
					V("people.title"),
					" ",
					t("span", { children: [
						V("people.count", { count: o.length }),
						" ",
						u > 0 && V("people.more", { count: u })
					] })
				]
			}),
			t(ni, { board: r }),
			s.length === 0 ? t("p", {
				class: "none",
				children: [
					V(l ? "people.noneFound" : "people.none"),
					" ",
					l && t(e, {
						small: !0,
						onClick: () => C({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: V("people.clear")
					})
				]
			}) : t("table", {
				class: "waits",
				...c,
				children: [t("thead", { children: t("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => t("th", {
					scope: "col",
					class: e,
					children: t("span", {
						class: "unseen",
						children: V(`people.${e}`)
					})
				}, e)) }) }), t("tbody", { children: s.slice(0, i.value).map(({ row: e, gone: r }) => t(ii, {
					row: e,
					gone: r,
					supervisor: n
				}, e.session)) })]
			}),
			s.length > i.value && t(e, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => i.value += q,
				children: V("people.rest", { count: Math.min(q, s.length - i.value) })
			})
		]
	});
}
function ni({ board: e }) {
	let n = (e) => e === "late" ? V("people.late", { time: b(H.value) }) : V(e ? `people.${e}` : "people.all"), r = x.value?.services ?? [];
	return t("div", {
		class: "filters",
		role: "search",
		"aria-label": V("people.title"),
		children: [
			t("label", {
				class: "find",
				children: [t(g, {}), t("input", {
					type: "search",
					dir: "auto",
					placeholder: V("people.find"),
					"aria-label": V("people.find"),
					value: A.value.text ?? "",
					onInput: ({ currentTarget: e }) => C({ text: e.value })
				})]
			}),
			t(J, {
				name: "state",
				label: V("people.state"),
				all: ei.map((e) => [e, n(e)])
			}),
			t(J, {
				name: "queue",
				label: V("people.queue"),
				all: [["", V("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, E(e)])]
			}),
			r.length > 1 && t(J, {
				name: "service",
				label: V("people.service"),
				all: [["", V("people.anyService")], ...r.map(({ service: e }) => [e, w(e)])]
			}),
			t(J, {
				name: "agent",
				label: V("people.agent"),
				all: [["", V("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function J({ name: e, label: n, all: r }) {
	let i = A.value[e] ?? "";
	return t("select", {
		class: `pick ${i ? "on" : ""}`,
		"aria-label": n,
		title: n,
		value: i,
		onChange: ({ currentTarget: t }) => C({ [e]: t.value }),
		children: r.map(([e, n]) => t("option", {
			value: e,
			children: n
		}, e))
	});
}
function ri({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? V("people.inLine", { queue: k(E(t ?? "")) }) : n ? V(e === "after" ? "people.finishing" : "people.with", { agent: k(S(n)) }) : V("people.alone");
}
function ii({ row: e, gone: n, supervisor: r }) {
	let { session: i, nick: a, service: o, state: c, since: l } = e, u = s(a, i), d = c === "waiting" ? z(l) : null, f = d?.seconds ?? (y.value - Date.parse(l)) / 1e3;
	return t("tr", {
		class: n ? "gone" : "",
		children: [
			t("th", {
				scope: "row",
				children: t("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("act.lookAt", { name: k(u) }),
					disabled: n,
					onClick: () => r.monitor(i),
					children: u
				})
			}),
			t("td", {
				class: "middle",
				children: [t("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						t(U, { channel: e.channel }),
						" ",
						w(o)
					]
				}), !n && t(ai, {
					row: e,
					name: u,
					supervisor: r
				})]
			}),
			t("td", {
				class: "cut",
				title: e.overdue ? V("people.overdue") : void 0,
				children: [
					e.overdue && !n && t(ee, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !n && t("span", {
						class: "unseen",
						children: V("people.overdue")
					}),
					n ? V("people.gone") : ri(e)
				]
			}),
			t("td", {
				class: `n time ${d?.heat ?? ""}`,
				children: n ? "–" : b(f)
			})
		]
	});
}
function ai({ row: { session: n, state: r, agent: i }, name: a, supervisor: o }) {
	let { take: s } = o, c = s.wanted.value.has(n);
	return t("span", {
		class: "acts",
		children: [
			t(e, {
				small: !0,
				onClick: () => o.monitor(n),
				children: V("act.look")
			}),
			t(e, {
				small: !0,
				title: V("act.routingLong"),
				onClick: () => o.dialog.value = {
					what: "routing",
					session: n,
					name: a
				},
				children: V("act.routing")
			}),
			r !== "after" && t(e, {
				small: !0,
				onClick: () => o.dialog.value = {
					what: "hand",
					session: n,
					name: a
				},
				children: V("act.hand")
			}),
			r !== "after" && i !== o.me && (c || s.isPossible) && t(e, {
				small: !0,
				disabled: c,
				onClick: () => void s.go(n, i),
				children: V(c ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function oi({ queues: e, trend: n }) {
	let { list: r, hands: i } = K(on(e), ({ queue: e }) => e);
	return t("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [t("h2", {
			id: "queues",
			children: [
				V("queues.title"),
				" ",
				t("span", { children: V("queues.order") })
			]
		}), e.length === 0 ? t("p", {
			class: "none",
			children: V("queues.none")
		}) : t("table", {
			class: "queues",
			...i,
			children: [t("thead", { children: t("tr", { children: [
				t("th", {
					scope: "col",
					children: t("span", {
						class: "unseen",
						children: V("queues.name")
					})
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: V("queues.line")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: V("queues.longest")
				}),
				t("th", {
					scope: "col",
					class: "n estimate",
					children: V("queues.estimate")
				}),
				t("th", {
					scope: "col",
					class: "hour",
					children: V("queues.hour")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: V("queues.room")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: V("queues.staffed")
				})
			] }) }), t("tbody", { children: r.map(({ row: e }) => t(si, {
				row: e,
				trend: n
			}, e.queue)) })]
		})]
	});
}
function si({ row: e, trend: n }) {
	let { queue: r, waiting: i, longest_since: a, ready: o, staffed: s } = e, c = z(a), l = E(r), u = A.value.queue === r;
	return t("tr", {
		class: c.heat,
		children: [
			t("th", {
				scope: "row",
				children: [t("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), t("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: V("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => C({ queue: u ? "" : r }),
					children: l
				})]
			}),
			t("td", {
				class: "n",
				children: i
			}),
			t("td", {
				class: "n time",
				children: a ? b(c.seconds) : "–"
			}),
			t("td", {
				class: "n estimate",
				children: i > 0 && typeof e.wait_s == "number" ? b(e.wait_s) : "–"
			}),
			t("td", {
				class: "hour",
				children: t(li, { counts: nn(n, r, y.value) })
			}),
			t("td", {
				class: `n ${i > 0 && o === 0 ? "bad" : ""}`,
				children: o
			}),
			t("td", {
				class: "n",
				children: s
			})
		]
	});
}
var Y = 110, ci = 20;
function li({ counts: e }) {
	let n = Math.max(0, ...e.map((e) => e ?? 0)), r = Y / (e.length - 1), i = (e, t) => `${(t * r).toFixed(1)} ${(18 - e / Math.max(4, n) * 16).toFixed(1)}`, a = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${i(t, n)}`).join("");
	return t("svg", {
		class: "spark",
		viewBox: `0 0 ${Y} ${ci}`,
		role: "img",
		"aria-label": V("queues.hourIs", { most: n }),
		children: t("path", { d: a })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ui({ chat: n, socket: r, name: i }) {
	let a = n.summary.value.mode === "open", o = D("all"), s = a ? o.value : "staff", c = k(i);
	return t(ot, {
		class: s === "staff" ? "whispers" : "",
		draft: n.draft(s),
		label: s === "staff" ? V("write.coach", { name: c }) : P("write.label"),
		hint: s === "staff" ? V("write.coach", { name: c }) : P("write.hint"),
		onSend: (e) => n.model.send(e, { audience: s }),
		onTyping: (e) => {
			s === "all" && r.send({
				op: "typing",
				session: n.session,
				on: e
			});
		},
		before: a && t("fieldset", {
			class: "switch",
			children: [t("legend", {
				class: "unseen",
				children: V("write.to")
			}), ["all", "staff"].map((e) => t("label", { children: [
				t("input", {
					type: "radio",
					name: `to-${n.session}`,
					checked: s === e,
					onChange: () => o.value = e
				}),
				e === "staff" && t(rt, { size: "small" }),
				t("span", {
					class: "cut",
					children: e === "staff" ? V("write.toColleagues") : V("write.toCustomer", { name: c })
				})
			] }, e))]
		}),
		after: t(e, {
			type: "submit",
			primary: !0,
			iconLabel: P("write.send"),
			icon: at,
			class: "send"
		})
	}, s);
}
// src/watch/monitored/ChatCard.tsx
var di = [
	"unseen",
	"coach",
	"open"
], ea = {
	join: "seat.part",
	leave: "seat.part"
};
function ta({ chat: n, supervisor: r }) {
	let { model: i } = n, a = n.summary.value, o = s(a.nick, n.session), c = z(a.waitingSince), l = i.events.value.length === 0, u = a.queue ? E(a.queue) : a.service && w(a.service), d = a.agent === r.me;
	return t("article", {
		class: "seat",
		"aria-label": V("seat.title", { name: k(o) }),
		children: [
			t("header", {
				class: `tide ${c.heat}`,
				style: { "--t": c.part },
				children: [
					t("h3", {
						class: "cut",
						dir: "auto",
						children: l ? V("seat.loads") : o
					}),
					t(U, { channel: a.channel }),
					t("span", {
						class: "soft cut grow small-text",
						children: [u, a.agent && V("people.with", { agent: k(S(a.agent)) })].filter(Boolean).join(" · ")
					}),
					a.waitingSince && t("span", {
						class: "time",
						title: V("seat.waits", { time: b(c.seconds) }),
						children: b(c.seconds)
					}),
					!a.isClosed && !l && t(ra, {
						chat: n,
						name: o,
						supervisor: r
					}),
					t(e, {
						bare: !0,
						small: !0,
						iconLabel: V("seat.leave"),
						icon: N,
						onClick: () => r.leave(n)
					})
				]
			}),
			t(er, {
				model: i,
				canWrite: a.mode === "open" && !a.isClosed,
				children: [t(ut, { model: i }), t(lt, {
					model: i,
					explain: f,
					describeWrite: (e) => dn(e) ?? V(ea[e.frame.op] ?? "seat.more"),
					onEdit: (e, { frame: t }) => {
						let r = n.draft(t.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			a.isClosed ? t("p", {
				class: "under",
				children: V("seat.over")
			}) : t("footer", { children: [d ? t("p", {
				class: "under",
				children: [
					V("seat.yours"),
					" ",
					t("a", {
						...re("watch", ""),
						children: V("seat.desk")
					})
				]
			}) : t(na, {
				chat: n,
				supervisor: r
			}), (a.mode === "coach" || a.mode === "open") && t(ui, {
				chat: n,
				socket: r.socket,
				name: o
			})] })
		]
	});
}
function na({ chat: e, supervisor: n }) {
	let { mode: r } = e.summary.value;
	return t("fieldset", {
		class: "switch",
		children: [t("legend", {
			class: "unseen",
			children: V("seat.part")
		}), di.map((i) => t("label", { children: [t("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: r === i,
			onChange: () => n.join(e, i)
		}), V(`seat.${i}`)] }, i))]
	});
}
function ra({ chat: { session: i, summary: a }, name: o, supervisor: s }) {
	let { take: c } = s, l = c.wanted.value.has(i);
	return t(n, {
		label: V("seat.more"),
		icon: r,
		children: [
			t(e, {
				bare: !0,
				onClick: () => s.dialog.value = {
					what: "hand",
					session: i,
					name: o
				},
				children: V("act.hand")
			}),
			a.value.agent !== s.me && (l || c.isPossible) && t(e, {
				bare: !0,
				disabled: l,
				onClick: () => void c.go(i, a.value.agent || null),
				children: V(l ? "act.taking" : "act.take")
			}),
			t(e, {
				bare: !0,
				onClick: () => s.dialog.value = {
					what: "routing",
					session: i,
					name: o
				},
				children: V("act.routingLong")
			}),
			t(e, {
				bare: !0,
				onClick: () => s.dialog.value = {
					what: "close",
					session: i,
					name: o
				},
				children: V("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function ia({ supervisor: n }) {
	let r = n.chats.value, i = r.filter(({ summary: e }) => e.value.isOver).length, a = n.followed.value.filter((e) => !r.some(({ followed: t }) => t === e));
	return t("section", {
		class: "seats",
		"aria-label": V("seats.title"),
		children: [(n.followed.value.length > 0 || i > 0) && t("header", { children: [
			n.followed.value.map((e) => t("span", {
				class: "chip",
				children: [V("seats.of", { name: k(S(e)) }), t("button", {
					type: "button",
					class: "link",
					"aria-label": V("agents.unfollow", { name: S(e) }),
					onClick: () => n.unfollow(e),
					children: V("seats.stop")
				})]
			}, e)),
			t("span", { class: "grow" }),
			i > 0 && t(e, {
				bare: !0,
				small: !0,
				onClick: () => n.dismissEnded(),
				children: V("seats.clear", { count: i })
			})
		] }), t("div", {
			class: "grid",
			children: [r.map((e) => t(ta, {
				chat: e,
				supervisor: n
			}, e.session)), a.map((e) => t("p", {
				class: "seat none",
				children: V("seats.quiet", { name: k(S(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var X = {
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
}, aa = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function oa(e, t, n) {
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
				mode: aa[String(s)] ?? "open"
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
var Z = class {
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		this.next = X, this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = oa(this.next, e, r);
			}
		}), this.summary = M(() => this.model.events.value.length ? this.next : X);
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
}, sa = 3e4, ca = class {
	constructor(e) {
		this.own = T(null), this.wanted = T(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (O() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(V("take.done"), async () => {
			let n = {
				id: h(),
				...t ? { from: t } : {}
			};
			await c("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(V("take.comes"), async () => {
			try {
				let t = {
					id: h(),
					agent: this.supervisor.me
				};
				await c("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), sa);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !O() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: h(),
				session: t
			}
		};
		if (!n) return void c("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(V("take.done"), () => c("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await c("POST /v1/agents/me/state", { body: {
			id: h(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await c("POST /v1/agents/me/state", { body: {
			id: h(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Q = 200, $ = new le("sessionStorage", "holdfast.watch."), la = class {
	constructor(e) {
		this.board = T(null), this.chats = T([]), this.followed = T($.get("followed") ?? []), this.feedback = T(null), this.dialog = T(null), this.trends = new sn($), this.isUnsupported = T(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new ue(e, {
			store: $,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ca(this);
	}
	start() {
		let e = M(() => Math.floor(y.value / 6e4));
		this.stopTrends = de(() => {
			this.board.value && this.trends.add(this.board.value.queues, e.value * 6e4);
		});
		for (let e of $.get("seats") ?? []) this.monitor(e);
		this.socket.start();
	}
	stop() {
		this.stopTrends(), this.socket.stop();
	}
	monitor(e) {
		if (this.chats.value.some((t) => t.session === e)) return;
		let t = new Z(e, {
			socket: this.socket,
			store: $,
			me: this.me
		});
		this.setChats([...this.chats.value, t]);
		let n = de(() => {
			t.model.events.value.length && setTimeout(() => this.enter(t, n), Q);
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
			id: h(),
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
		let t = h();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: h(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(V("done.handed", { name: k(n) }), async () => {
			let n = { session: e };
			r && await c("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: h(),
					text: r
				}
			}), await c("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: h(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: h() }
		};
		await this.report(V("done.closed"), () => c("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: h(),
				state: n
			}
		};
		await this.report(V(`done.${n}`, { name: t }), () => c("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof p)) throw e;
			this.feedback.value = {
				text: f(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		F(), this.boardRequestId = h(), this.socket.send({
			op: "follow",
			id: this.boardRequestId,
			what: "board"
		}), this.followRequests.clear();
		for (let e of this.followed.value) this.requestFollow(e);
	}
	receive(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.refreshChoices(t)), n?.over ? this.onFollowEnded(n.session, n.agent) : n && !this.chats.value.some(({ session: e }) => e === n.session) && this.setChats([...this.chats.value, new Z(n.session, {
			socket: this.socket,
			store: $,
			me: this.me,
			followed: n.agent
		})]), t ? this.isUnsupported.value = !1 : r && r.id === this.boardRequestId ? this.isUnsupported.value = !0 : r && this.onRejected(r), this.take.receive(e);
	}
	onRejected(e) {
		let t = this.followRequests.get(e.id ?? "");
		t && this.setFollowed(this.followed.value.filter((e) => e !== t)), this.feedback.value = {
			text: f(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(x.value?.queues.map(({ queue: e }) => e));
		x.value && e.some(({ queue: e }) => !t.has(e)) && F();
	}
	onFollowEnded(e, t) {
		let n = this.chats.value.find((t) => t.session === e);
		if (!n || n.summary.value.isClosed) return;
		if (n.followed === t) return this.drop(e);
		let { mode: r } = n.summary.value;
		this.socket.rewatch(e), setTimeout(() => {
			n.summary.value.mode === "none" && this.enter(n, () => {}, r);
		}, Q);
	}
	drop(e) {
		this.socket.close(e), this.setChats(this.chats.value.filter((t) => t.session !== e));
	}
	setChats(e) {
		this.chats.value = e, $.set("seats", e.filter(({ followed: e }) => !e).map(({ session: e }) => e));
	}
	setFollowed(e) {
		this.followed.value = e, $.set("followed", e);
	}
};
function ua({ who: e }) {
	let n = se(() => new la(e), []);
	a(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, s = n.chats.value.length > 0 || n.followed.value.length > 0;
	return t(ne, {
		page: "watch",
		socket: n.socket,
		status: t(ro, { supervisor: n }),
		children: [t("main", {
			class: `page ${s ? "watching" : ""}`,
			children: [
				t("header", { children: [
					t("h1", { children: V("title") }),
					t(eo, {}),
					t(to, {}),
					t("span", { class: "grow" }),
					t("a", {
						class: "button bare low",
						href: function() {
							let e = A.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(H.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [t(o, {}), V("wall.open")]
					})
				] }),
				t(no, { supervisor: n }),
				i.value ? r ? t(da, {
					supervisor: n,
					board: r
				}) : t(io, { isOld: n.isUnsupported.value }) : t(ao, {})
			]
		}), t(ar, { supervisor: n })]
	});
}
function da({ supervisor: e, board: n }) {
	let r = e.trends.trend.value, i = ln(n, A.value.unit ?? ""), a = e.chats.value.length > 0 || e.followed.value.length > 0;
	return t(L, { children: [
		n.partial && t("p", {
			class: "notice",
			role: "status",
			children: V("board.partial")
		}),
		t(ur, { board: n }),
		t(an, {
			board: i,
			trend: r
		}),
		t("div", {
			class: "split",
			children: [t("div", {
				class: "stack",
				children: [
					t(oi, {
						queues: i.queues,
						trend: r
					}),
					t(ti, {
						supervisor: e,
						board: n
					}),
					a && t(G, {
						agents: i.agents,
						supervisor: e
					})
				]
			}), a ? t(ia, { supervisor: e }) : t(G, {
				agents: i.agents,
				supervisor: e
			})]
		})
	] });
}
function eo() {
	let e = x.value?.units ?? [];
	if (e.length < 2) return null;
	let n = V("filter.unit");
	return t("select", {
		class: "pick",
		"aria-label": n,
		title: n,
		value: A.value.unit ?? "",
		onChange: ({ currentTarget: e }) => C({ unit: e.value }),
		children: [t("option", {
			value: "",
			children: V("filter.units")
		}), e.map(({ unit: e, title: n }) => t("option", {
			value: e,
			children: n || e
		}, e))]
	});
}
function to() {
	let e = V("filter.limit"), n = [...new Set([...en, H.value])].sort((e, t) => e - t);
	return t("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: H.value,
		onChange: ({ currentTarget: e }) => {
			cn(Number(e.value)), C({ limit: "" });
		},
		children: n.map((e) => t("option", {
			value: e,
			children: V("filter.limitIs", { time: b(e) })
		}, e))
	});
}
function no({ supervisor: n }) {
	let r = n.feedback.value, i = D(0);
	return I(() => {
		n.feedback.value && (i.value = y.peek());
	}), I(() => {
		y.value - i.value > 8e3 && n.feedback.peek()?.isError === !1 && (n.feedback.value = null);
	}), t("div", {
		role: r?.isError ? "alert" : "status",
		class: `news ${r?.isError ? "bad" : ""}`,
		children: r && t(L, { children: [t("span", {
			class: "grow",
			children: r.text
		}), t(e, {
			bare: !0,
			small: !0,
			iconLabel: V("news.away"),
			icon: N,
			onClick: () => n.feedback.value = null
		})] })
	});
}
function ro({ supervisor: e }) {
	let n = e.take.own.value?.busy ?? 0;
	return t("span", { children: n ? V("status.own", { count: n }) : V("status.watch") });
}
var io = ({ isOld: e }) => t("p", {
	class: "empty",
	role: "status",
	children: V(e ? "board.old" : "board.waits")
}), ao = () => t("div", {
	class: "empty",
	children: [
		t("h2", { children: V("need.supervisor") }),
		t("p", { children: V("need.how") }),
		t("a", {
			...re("watch", ""),
			children: V("seat.desk")
		})
	]
}), oo = document.getElementById("page");
await ae(navigator.languages, u), oo && _(t(
	// src/watch/Watch.tsx
	function() {
		let e = nt.value;
		return e ? t(ua, { who: e }, e.agent) : t(ce, {});
	},
	{}
), oo);
