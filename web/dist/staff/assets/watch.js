import { A as e, An as t, At as n, Bn as r, D as i, E as a, En as o, Et as s, Fn as c, Gt as l, Ht as u, It as d, Kt as f, Lt as p, Mn as m, Mt as h, Nt as g, Q as ee, Qt as _, S as v, Sn as y, St as te, Tn as b, Tt as x, U as S, Vn as ne, Wt as re, X as ie, Xt as ae, Y as oe, Yt as se, a as ce, c as le, cn as ue, f as C, fn as w, ft as de, i as T, it as E, jn as D, jt as O, k, kn as A, l as et, nn as j, o as tt, on as nt, pt as rt, r as M, u as N, wn as it, x as at, y as ot, yn as P, zn as F } from "./shared.js";
import { C as st, D as ct, a as lt, g as ut, k as I, m as dt, r as en, w as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { n as tr, t as nr, v as V } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = at(() => u("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(a.value / rr)), { value: o } = r, s = i.value ? ot(i.value) : "";
	return x(ct, {
		title: z("routing.title", { name: y(t) }),
		error: s,
		onClose: n,
		children: [
			!o && !s && x("p", {
				class: "soft",
				children: z("board.waits")
			}),
			o?.waiting && x(ar, { wait: o.waiting }),
			o && o.decisions.length > 0 && x("section", {
				class: "routing",
				children: [x("h3", { children: z("routing.whyAgent") }), o.decisions.toReversed().map((e) => x(or, { decision: e }, e.seq))]
			}),
			o && !o.waiting && o.decisions.length === 0 && x("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = p(t);
	return y(n ? `${g(e)} (${n})` : g(e));
};
function ar({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, c = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return x("section", {
		class: "routing",
		children: [
			x("h3", { children: z("routing.whyWaiting") }),
			x("p", { children: [
				z("routing.position", {
					position: t,
					queue: y(g(n))
				}),
				" ",
				r !== null && z("routing.estimate", { time: w(r) })
			] }),
			i?.agent && x("p", { children: z("routing.prefers", {
				name: y(s(i.agent)),
				time: w(i.remaining_s)
			}) }),
			x("p", { children: [
				z("routing.targets", { targets: c.map(H).join(", ") }),
				" ",
				a && z("routing.next", {
					target: H(a.tier),
					time: w(a.in_s)
				})
			] }),
			x("p", { children: x("b", { children: o ? z("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : z("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => x("p", {
				class: "row",
				children: [
					x("span", {
						class: "grow",
						children: z(`cause.${e}`)
					}),
					x("span", {
						class: "full",
						style: { "--t": t / o }
					}),
					t
				]
			}, e))
		]
	});
}
function or({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: c } = e, l = p(a?.levels), u = a?.tier ? [
		z("routing.chosen", {
			count: a.eligible,
			idle: w(a.idle_s)
		}),
		l && z("routing.skills", { skills: l }),
		z("routing.tier", {
			tier: a.tier,
			queue: y(g(r)),
			ahead: a.ahead
		}),
		o && z("routing.runnerUp", { name: y(s(o)) })
	] : [z(a ? "routing.preferred" : "routing.unknown")];
	return x("div", {
		class: "decision",
		children: [
			x("p", {
				class: "row",
				children: [x("b", {
					class: "grow cut",
					dir: "auto",
					children: s(n ?? "")
				}), x("span", {
					class: "soft",
					children: [
						z(`outcome.${i}`),
						", ",
						ue(Date.parse(t))
					]
				})]
			}),
			x("p", { children: u.filter(Boolean).join(" ") }),
			c.map((e) => x("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: y(s(e.agent ?? "")),
					cause: z(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function sr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? x(ir, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? x(lr, {
		asks: t,
		supervisor: e
	}, t.session) : x(ur, {
		asks: t,
		supervisor: e
	}) : null;
}
function cr() {
	let e = n.value?.queues ?? [], t = n.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: g(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(g).join(", "),
		group: z("hand.colleague")
	}))];
}
function lr({ asks: { session: t, name: n }, supervisor: r }) {
	let i = b(""), a = b(""), o = cr(), s = () => r.dialog.value = null, c = (e) => {
		let n = new FormData(e), i = String(n.get("target") ?? "").trim(), c = lt(o, i);
		if (!c) {
			a.value = z("hand.unknown", { name: y(i) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		s(), r.transfer(t, l === "agent" ? { agent: u } : { queue: u }, c.label, String(n.get("word") ?? "").trim());
	}, l = z("hand.title", { name: y(n) });
	return x(I, {
		label: l,
		class: "ask",
		onClose: s,
		children: x("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				x("h2", { children: l }),
				x(en, {
					name: "target",
					label: z("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				x(e, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				x("div", {
					class: "row",
					children: [x(k, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), x(k, {
						onClick: s,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = z("close.title", { name: y(t) });
	return x(I, {
		label: i,
		class: "ask",
		onClose: r,
		children: x("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				x("h2", { children: i }),
				x("p", { children: z("close.what") }),
				x("div", {
					class: "row",
					children: [x(k, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), x(k, {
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
	return x("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			x("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					x("span", { children: z("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && x("p", {
				class: "none",
				children: z("agents.none")
			}),
			r.map(([e, n]) => x("div", {
				class: "group",
				children: [x("h3", { children: [
					z(`agents.${e}`),
					" ",
					x("span", { children: n.length })
				] }), x("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => x(dr, {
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
	let { agent: r, nick: a, busy: o, capacity: s, reason: c, since: l } = e, u = n.followed.value.includes(r), d = y(a), f = rn(e), m = e.state === "ready" ? "not_ready" : "ready", h = p(e.skills);
	return x("li", { children: [
		x("button", {
			type: "button",
			class: "link",
			"aria-pressed": u,
			title: z(u ? "agents.unfollow" : "agents.follow", { name: d }),
			onClick: () => u ? n.unfollow(r) : n.follow(r),
			children: [x("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), x(oe, { size: "small" })]
		}),
		t === "look" && x("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: o })
		}),
		t === "away" && x("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? z("agents.noAnswer") : c
		}),
		t === "away" && f === 0 ? x("span", {
			class: "end soft",
			children: l ? w(i(l)) : ""
		}) : x("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: d }),
			onClick: () => M({ agent: r }),
			children: [x("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, f / s) : 1 }
			}), z("agents.load", {
				busy: f,
				capacity: s
			})]
		}),
		t !== "look" && O() && x(C, {
			label: z("agents.actions", { name: d }),
			icon: E,
			children: [h && x("p", {
				class: "soft",
				children: z("routing.skills", { skills: h })
			}), x(k, {
				bare: !0,
				onClick: () => void n.setAgentState(r, d, m),
				children: z(`agents.${m}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ei({ board: e }) {
	let t = R(e).filter(({ overdue: e }) => e).length;
	return x("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && x("span", {
			class: "grow",
			children: z("overdue.count", { count: t })
		}), t > 0 && T.value.state !== "overdue" && x(k, {
			small: !0,
			onClick: () => M({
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
	let r = b(!1), i = c(e), a = c(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ti(i.current, e, t) : e.map((e) => ({
		row: e,
		gone: !1
	}));
	i.current = s.map(({ row: e }) => e);
	let l = (e) => () => r.value = e;
	return {
		list: s,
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
var G = 50, ni = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ri({ supervisor: e, board: t }) {
	let r = b(G), i = T.value, o = on(R(t), i, {
		late: a.value - B.value * 1e3,
		unitOf: (e) => n.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: s
	}), { list: c, hands: l } = W(o, ({ session: e }) => e, JSON.stringify(i)), u = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), d = t.more.waiting + t.more.open;
	return x("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			x("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					x("span", { children: [
						z("people.count", { count: o.length }),
						" ",
						d > 0 && z("people.more", { count: d })
					] })
				]
			}),
			x(ii, { board: t }),
			c.length === 0 ? x("p", {
				class: "none",
				children: [
					z(u ? "people.noneFound" : "people.none"),
					" ",
					u && x(k, {
						small: !0,
						onClick: () => M({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: z("people.clear")
					})
				]
			}) : x("table", {
				class: "waits",
				...l,
				children: [x("thead", { children: x("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => x("th", {
					scope: "col",
					class: e,
					children: x("span", {
						class: "unseen",
						children: z(`people.${e}`)
					})
				}, e)) }) }), x("tbody", { children: c.slice(0, r.value).map(({ row: t, gone: n }) => x(oi, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			c.length > r.value && x(k, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += G,
				children: z("people.rest", { count: Math.min(G, c.length - r.value) })
			})
		]
	});
}
function ii({ board: e }) {
	let t = (e) => e === "late" ? z("people.late", { time: w(B.value) }) : z(e ? `people.${e}` : "people.all"), r = n.value?.services ?? [];
	return x("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			x("label", {
				class: "find",
				children: [x(de, {}), x("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: T.value.text ?? "",
					onInput: ({ currentTarget: e }) => M({ text: e.value })
				})]
			}),
			x(K, {
				name: "state",
				label: z("people.state"),
				all: ni.map((e) => [e, t(e)])
			}),
			x(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, g(e)])]
			}),
			r.length > 1 && x(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...r.map(({ service: e }) => [e, d(e)])]
			}),
			x(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = T.value[e] ?? "";
	return x("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => M({ [e]: t.value }),
		children: n.map(([e, t]) => x("option", {
			value: e,
			children: t
		}, e))
	});
}
function ai({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: y(g(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: y(s(n)) }) : z("people.alone");
}
function oi({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: o, state: s, since: c } = e, l = i || z("people.customer"), u = s === "waiting" ? L(c) : null, f = u?.seconds ?? (a.value - Date.parse(c)) / 1e3;
	return x("tr", {
		class: t ? "gone" : "",
		children: [
			x("th", {
				scope: "row",
				children: x("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: y(l) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: l
				})
			}),
			x("td", {
				class: "middle",
				children: [x("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						x(V, { channel: e.channel }),
						" ",
						d(o)
					]
				}), !t && x(si, {
					row: e,
					name: l,
					supervisor: n
				})]
			}),
			x("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !t && x(te, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && x("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					t ? z("people.gone") : ai(e)
				]
			}),
			x("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : w(f)
			})
		]
	});
}
function si({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return x("span", {
		class: "acts",
		children: [
			x(k, {
				small: !0,
				onClick: () => i.monitor(e),
				children: z("act.look")
			}),
			x(k, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routing")
			}),
			t !== "after" && x(k, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && x(k, {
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
	return x("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [x("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				x("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? x("p", {
			class: "none",
			children: z("queues.none")
		}) : x("table", {
			class: "queues",
			...r,
			children: [x("thead", { children: x("tr", { children: [
				x("th", {
					scope: "col",
					children: x("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				x("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				x("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				x("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), x("tbody", { children: n.map(({ row: e }) => x(li, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function li({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: o, staffed: s } = e, c = L(i), l = g(n), u = T.value.queue === n;
	return x("tr", {
		class: c.heat,
		children: [
			x("th", {
				scope: "row",
				children: [x("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), x("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => M({ queue: u ? "" : n }),
					children: l
				})]
			}),
			x("td", {
				class: "n",
				children: r
			}),
			x("td", {
				class: "n time",
				children: i ? w(c.seconds) : "–"
			}),
			x("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? w(e.wait_s) : "–"
			}),
			x("td", {
				class: "hour",
				children: x(di, { counts: an(t, n, a.value) })
			}),
			x("td", {
				class: `n ${r > 0 && o === 0 ? "bad" : ""}`,
				children: o
			}),
			x("td", {
				class: "n",
				children: s
			})
		]
	});
}
var q = 110, ui = 20;
function di({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return x("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${ui}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: t }),
		children: x("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ea({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = b("all"), a = r ? i.value : "staff", o = y(n);
	return x(tn, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? z("write.coach", { name: o }) : P("write.label"),
		hint: a === "staff" ? z("write.coach", { name: o }) : P("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && x("fieldset", {
			class: "switch",
			children: [x("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((t) => x("label", { children: [
				x("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && x(ie, { size: "small" }),
				x("span", {
					class: "cut",
					children: t === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: x(k, {
			type: "submit",
			primary: !0,
			iconLabel: P("write.send"),
			icon: rt,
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
function ra({ chat: e, supervisor: t }) {
	let { model: n } = e, r = e.summary.value, i = r.nick || z("people.customer"), a = L(r.waitingSince), o = n.events.value.length === 0, c = r.queue ? g(r.queue) : r.service && d(r.service), l = r.agent === t.me;
	return x("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: y(i) }),
		children: [
			x("header", {
				class: `tide ${a.heat}`,
				style: { "--t": a.part },
				children: [
					x("h3", {
						class: "cut",
						dir: "auto",
						children: o ? z("seat.loads") : i
					}),
					x(V, { channel: r.channel }),
					x("span", {
						class: "soft cut grow small-text",
						children: [c, r.agent && z("people.with", { agent: y(s(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waitingSince && x("span", {
						class: "time",
						title: z("seat.waits", { time: w(a.seconds) }),
						children: w(a.seconds)
					}),
					!r.isClosed && !o && x(aa, {
						chat: e,
						name: i,
						supervisor: t
					}),
					x(k, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: S,
						onClick: () => t.leave(e)
					})
				]
			}),
			x(nr, {
				model: n,
				canWrite: r.mode === "open" && !r.isClosed,
				children: [x(dt, { model: n }), x(ut, {
					model: n,
					explain: v,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? x("p", {
				class: "under",
				children: z("seat.over")
			}) : x("footer", { children: [l ? x("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					x("a", {
						...N("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : x(ia, {
				chat: e,
				supervisor: t
			}), (r.mode === "coach" || r.mode === "open") && x(ea, {
				chat: e,
				socket: t.socket,
				name: i
			})] })
		]
	});
}
function ia({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return x("fieldset", {
		class: "switch",
		children: [x("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ta.map((r) => x("label", { children: [x("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), z(`seat.${r}`)] }, r))]
	});
}
function aa({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return x(C, {
		label: z("seat.more"),
		icon: E,
		children: [
			x(k, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: z("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && x(k, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: z(a ? "act.taking" : "act.take")
			}),
			x(k, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: z("act.routingLong")
			}),
			x(k, {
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
	return x("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && x("header", { children: [
			e.followed.value.map((t) => x("span", {
				class: "chip",
				children: [z("seats.of", { name: y(s(t)) }), x("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: s(t) }),
					onClick: () => e.unfollow(t),
					children: z("seats.stop")
				})]
			}, t)),
			x("span", { class: "grow" }),
			n > 0 && x(k, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: n })
			})
		] }), x("div", {
			class: "grid",
			children: [t.map((t) => x(ra, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => x("p", {
				class: "seat none",
				children: z("seats.quiet", { name: y(s(e)) })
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
		_(this, "session", void 0), _(this, "model", void 0), _(this, "summary", void 0), _(this, "followed", void 0), _(this, "store", void 0), _(this, "next", J), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = ca(this.next, e, r);
			}
		}), this.summary = A(() => this.model.events.value.length ? this.next : J);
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
		_(this, "own", D(null)), _(this, "wanted", D(new Set())), _(this, "supervisor", void 0), _(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (O() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: j(),
				...t ? { from: t } : {}
			};
			await f("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: j(),
					agent: this.supervisor.me
				};
				await f("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !O() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: j(),
				session: t
			}
		};
		if (!n) return void f("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => f("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await f("POST /v1/agents/me/state", { body: {
			id: j(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await f("POST /v1/agents/me/state", { body: {
			id: j(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new se("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		_(this, "socket", void 0), _(this, "board", D(null)), _(this, "chats", D([])), _(this, "followed", D(Z.get("followed") ?? [])), _(this, "feedback", D(null)), _(this, "dialog", D(null)), _(this, "trends", new ln(Z)), _(this, "take", void 0), _(this, "me", void 0), _(this, "isUnsupported", D(!1)), _(this, "stopTrends", () => {}), _(this, "boardRequestId", ""), _(this, "followRequests", new Map()), this.me = e.agent, this.socket = new ce(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = A(() => Math.floor(a.value / 6e4));
		this.stopTrends = t(() => {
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
		let n = new Y(e, {
			socket: this.socket,
			store: Z,
			me: this.me
		});
		this.setChats([...this.chats.value, n]);
		let r = t(() => {
			n.model.events.value.length && setTimeout(() => this.enter(n, r), X);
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
			id: j(),
			then: "keep"
		};
		f("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = j();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: j(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(z("done.handed", { name: y(n) }), async () => {
			let n = { session: e };
			r && await f("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: j(),
					text: r
				}
			}), await f("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: j(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: j() }
		};
		await this.report(z("done.closed"), () => f("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: j(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => f("POST /v1/agents/{agent}/state", r));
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
				text: v(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		h(), this.boardRequestId = j(), this.socket.send({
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
			text: v(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(n.value?.queues.map(({ queue: e }) => e));
		n.value && e.some(({ queue: e }) => !t.has(e)) && h();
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
	let t = m(() => new da(e), []);
	F(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return x(le, {
		page: "watch",
		socket: t.socket,
		status: x(io, { supervisor: t }),
		children: [x("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				x("header", { children: [
					x("h1", { children: z("title") }),
					x(no, {}),
					x(Q, {}),
					x("span", { class: "grow" }),
					x("a", {
						class: "button bare low",
						href: function() {
							let e = T.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [x(ee, {}), z("wall.open")]
					})
				] }),
				x(ro, { supervisor: t }),
				re.value ? n ? x(to, {
					supervisor: t,
					board: n
				}) : x(ao, { isOld: t.isUnsupported.value }) : x(oo, {})
			]
		}), x(sr, { supervisor: t })]
	});
}
function to({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, i = dn(t, T.value.unit ?? ""), a = e.chats.value.length > 0 || e.followed.value.length > 0;
	return x(r, { children: [
		t.partial && x("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		x(ei, { board: t }),
		x(sn, {
			board: i,
			trend: n
		}),
		x("div", {
			class: "split",
			children: [x("div", {
				class: "stack",
				children: [
					x(ci, {
						queues: i.queues,
						trend: n
					}),
					x(ri, {
						supervisor: e,
						board: t
					}),
					a && x(U, {
						agents: i.agents,
						supervisor: e
					})
				]
			}), a ? x(oa, { supervisor: e }) : x(U, {
				agents: i.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = n.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return x("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: T.value.unit ?? "",
		onChange: ({ currentTarget: e }) => M({ unit: e.value }),
		children: [x("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: t }) => x("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function Q() {
	let e = z("filter.limit"), t = [...new Set([...nn, B.value])].sort((e, t) => e - t);
	return x("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			un(Number(e.value)), M({ limit: "" });
		},
		children: t.map((e) => x("option", {
			value: e,
			children: z("filter.limitIs", { time: w(e) })
		}, e))
	});
}
function ro({ supervisor: e }) {
	let t = e.feedback.value, n = b(0);
	return o(() => {
		e.feedback.value && (n.value = a.peek());
	}), o(() => {
		a.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), x("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && x(r, { children: [x("span", {
			class: "grow",
			children: t.text
		}), x(k, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: S,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return x("span", { children: t ? z("status.own", { count: t }) : z("status.watch") });
}
var ao = ({ isOld: e }) => x("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), oo = () => x("div", {
	class: "empty",
	children: [
		x("h2", { children: z("need.supervisor") }),
		x("p", { children: z("need.how") }),
		x("a", {
			...N("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await it(navigator.languages, nt), $ && ne(x(
	// src/watch/Watch.tsx
	function() {
		let e = l.value;
		return e ? x(eo, { who: e }, e.agent) : x(tt, {});
	},
	{}
), $);
