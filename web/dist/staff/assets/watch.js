import { $ as e, $n as t, B as n, Bn as r, C as i, Ct as a, E as o, Gn as s, Ht as c, I as l, In as u, It as d, Kn as f, Kt as p, L as ee, Lt as m, Nn as h, Nt as te, O as g, Rn as ne, Tn as _, Un as v, Ut as y, Wn as b, Wt as x, Xt as S, Yn as C, Yt as w, a as re, an as T, at as ie, c as ae, cn as oe, ct as se, er as E, g as D, hn as O, ht as k, i as A, in as ce, l as le, ln as ue, o as de, ot as et, r as j, rn as tt, tn as nt, tr as rt, u as M, v as N, w as P, wt as it, x as at, xn as ot, yn as st, z as F, zn as I } from "./shared.js";
import { E as ct, T as lt, a as ut, g as dt, m as en, r as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { S as V, n as tr, t as nr } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: e, name: t, onClose: n }) {
	let { data: r, problem: a } = i(() => nt("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(l.value / rr)), { value: s } = r, c = a.value ? at(a.value) : "";
	return d(o, {
		title: z("routing.title", { name: u(t) }),
		error: c,
		onClose: n,
		children: [
			!s && !c && d("p", {
				class: "soft",
				children: z("board.waits")
			}),
			s?.waiting && d(ar, { wait: s.waiting }),
			s && s.decisions.length > 0 && d("section", {
				class: "routing",
				children: [d("h3", { children: z("routing.whyAgent") }), s.decisions.toReversed().map((e) => d(or, { decision: e }, e.seq))]
			}),
			s && !s.waiting && s.decisions.length === 0 && d("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = S(t);
	return u(n ? `${p(e)} (${n})` : p(e));
};
function ar({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return d("section", {
		class: "routing",
		children: [
			d("h3", { children: z("routing.whyWaiting") }),
			d("p", { children: [
				z("routing.position", {
					position: t,
					queue: u(p(n))
				}),
				" ",
				r !== null && z("routing.estimate", { time: _(r) })
			] }),
			i?.agent && d("p", { children: z("routing.prefers", {
				name: u(m(i.agent)),
				time: _(i.remaining_s)
			}) }),
			d("p", { children: [
				z("routing.targets", { targets: s.map(H).join(", ") }),
				" ",
				a && z("routing.next", {
					target: H(a.tier),
					time: _(a.in_s)
				})
			] }),
			d("p", { children: d("b", { children: o ? z("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : z("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => d("p", {
				class: "row",
				children: [
					d("span", {
						class: "grow",
						children: z(`cause.${e}`)
					}),
					d("span", {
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
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = S(a?.levels), l = a?.tier ? [
		z("routing.chosen", {
			count: a.eligible,
			idle: _(a.idle_s)
		}),
		c && z("routing.skills", { skills: c }),
		z("routing.tier", {
			tier: a.tier,
			queue: u(p(r)),
			ahead: a.ahead
		}),
		o && z("routing.runnerUp", { name: u(m(o)) })
	] : [z(a ? "routing.preferred" : "routing.unknown")];
	return d("div", {
		class: "decision",
		children: [
			d("p", {
				class: "row",
				children: [d("b", {
					class: "grow cut",
					dir: "auto",
					children: m(n ?? "")
				}), d("span", {
					class: "soft",
					children: [
						z(`outcome.${i}`),
						", ",
						ot(Date.parse(t))
					]
				})]
			}),
			d("p", { children: l.filter(Boolean).join(" ") }),
			s.map((e) => d("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: u(m(e.agent ?? "")),
					cause: z(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function sr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? d(ir, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? d(lr, {
		asks: t,
		supervisor: e
	}, t.session) : d(ur, {
		asks: t,
		supervisor: e
	}) : null;
}
function cr() {
	let e = c.value?.queues ?? [], t = c.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: p(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(p).join(", "),
		group: z("hand.colleague")
	}))];
}
function lr({ asks: { session: e, name: t }, supervisor: r }) {
	let i = I(""), a = I(""), o = cr(), s = () => r.dialog.value = null, c = (t) => {
		let n = new FormData(t), i = String(n.get("target") ?? "").trim(), c = ut(o, i);
		if (!c) {
			a.value = z("hand.unknown", { name: u(i) });
			return;
		}
		let [l = "", d = ""] = c.value.split(/ (.*)/s);
		s(), r.transfer(e, l === "agent" ? { agent: d } : { queue: d }, c.label, String(n.get("word") ?? "").trim());
	}, l = z("hand.title", { name: u(t) });
	return d(g, {
		label: l,
		class: "ask",
		onClose: s,
		children: d("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				d("h2", { children: l }),
				d(tn, {
					name: "target",
					label: z("hand.to"),
					choices: o,
					text: i.value,
					onText: (e) => {
						i.value = e, a.value = "";
					},
					trouble: a.value
				}),
				d(n, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				d("div", {
					class: "row",
					children: [d(F, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), d(F, {
						onClick: s,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = z("close.title", { name: u(t) });
	return d(g, {
		label: i,
		class: "ask",
		onClose: r,
		children: d("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				d("h2", { children: i }),
				d("p", { children: z("close.what") }),
				d("div", {
					class: "row",
					children: [d(F, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), d(F, {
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
	return d("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			d("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					d("span", { children: z("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && d("p", {
				class: "none",
				children: z("agents.none")
			}),
			r.map(([e, n]) => d("div", {
				class: "group",
				children: [d("h3", { children: [
					z(`agents.${e}`),
					" ",
					d("span", { children: n.length })
				] }), d("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => d(dr, {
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
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), f = u(i), p = rn(e), m = e.state === "ready" ? "not_ready" : "ready", h = S(e.skills);
	return d("li", { children: [
		d("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: z(l ? "agents.unfollow" : "agents.follow", { name: f }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [d("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), d(ie, { size: "small" })]
		}),
		t === "look" && d("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: a })
		}),
		t === "away" && d("span", {
			class: "soft cut grow",
			children: s === "no_answer" ? z("agents.noAnswer") : s
		}),
		t === "away" && p === 0 ? d("span", {
			class: "end soft",
			children: c ? _(ee(c)) : ""
		}) : d("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: f }),
			onClick: () => j({ agent: r }),
			children: [d("span", {
				class: "full",
				style: { "--t": o ? Math.min(1, p / o) : 1 }
			}), z("agents.load", {
				busy: p,
				capacity: o
			})]
		}),
		t !== "look" && y() && d(D, {
			label: z("agents.actions", { name: f }),
			icon: k,
			children: [h && d("p", {
				class: "soft",
				children: z("routing.skills", { skills: h })
			}), d(F, {
				bare: !0,
				onClick: () => void n.setAgentState(r, f, m),
				children: z(`agents.${m}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ei({ board: e }) {
	let t = R(e).filter(({ overdue: e }) => e).length;
	return d("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && d("span", {
			class: "grow",
			children: z("overdue.count", { count: t })
		}), t > 0 && A.value.state !== "overdue" && d(F, {
			small: !0,
			onClick: () => j({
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
	let r = I(!1), i = C(e), a = C(n), o = a.current === n;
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
	let n = I(G), r = A.value, i = on(R(t), r, {
		late: l.value - B.value * 1e3,
		unitOf: (e) => c.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: m
	}), { list: a, hands: o } = W(i, ({ session: e }) => e, JSON.stringify(r)), s = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), u = t.more.waiting + t.more.open;
	return d("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			d("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					d("span", { children: [
						z("people.count", { count: i.length }),
						" ",
						u > 0 && z("people.more", { count: u })
					] })
				]
			}),
			d(ii, { board: t }),
			a.length === 0 ? d("p", {
				class: "none",
				children: [
					z(s ? "people.noneFound" : "people.none"),
					" ",
					s && d(F, {
						small: !0,
						onClick: () => j({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: z("people.clear")
					})
				]
			}) : d("table", {
				class: "waits",
				...o,
				children: [d("thead", { children: d("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => d("th", {
					scope: "col",
					class: e,
					children: d("span", {
						class: "unseen",
						children: z(`people.${e}`)
					})
				}, e)) }) }), d("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => d(oi, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && d(F, {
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
	let t = (e) => e === "late" ? z("people.late", { time: _(B.value) }) : z(e ? `people.${e}` : "people.all"), n = c.value?.services ?? [];
	return d("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			d("label", {
				class: "find",
				children: [d(a, {}), d("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: A.value.text ?? "",
					onInput: ({ currentTarget: e }) => j({ text: e.value })
				})]
			}),
			d(K, {
				name: "state",
				label: z("people.state"),
				all: ni.map((e) => [e, t(e)])
			}),
			d(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, p(e)])]
			}),
			n.length > 1 && d(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...n.map(({ service: e }) => [e, w(e)])]
			}),
			d(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = A.value[e] ?? "";
	return d("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => j({ [e]: t.value }),
		children: n.map(([e, t]) => d("option", {
			value: e,
			children: t
		}, e))
	});
}
function ai({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: u(p(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: u(m(n)) }) : z("people.alone");
}
function oi({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: o, since: s } = e, c = N(i, r), f = o === "waiting" ? L(s) : null, p = f?.seconds ?? (l.value - Date.parse(s)) / 1e3;
	return d("tr", {
		class: t ? "gone" : "",
		children: [
			d("th", {
				scope: "row",
				children: d("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: u(c) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: c
				})
			}),
			d("td", {
				class: "middle",
				children: [d("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						d(V, { channel: e.channel }),
						" ",
						w(a)
					]
				}), !t && d(si, {
					row: e,
					name: c,
					supervisor: n
				})]
			}),
			d("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !t && d(te, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && d("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					t ? z("people.gone") : ai(e)
				]
			}),
			d("td", {
				class: `n time ${f?.heat ?? ""}`,
				children: t ? "–" : _(p)
			})
		]
	});
}
function si({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return d("span", {
		class: "acts",
		children: [
			d(F, {
				small: !0,
				onClick: () => i.monitor(e),
				children: z("act.look")
			}),
			d(F, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routing")
			}),
			t !== "after" && d(F, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && d(F, {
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
	return d("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [d("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				d("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? d("p", {
			class: "none",
			children: z("queues.none")
		}) : d("table", {
			class: "queues",
			...r,
			children: [d("thead", { children: d("tr", { children: [
				d("th", {
					scope: "col",
					children: d("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				d("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				d("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				d("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), d("tbody", { children: n.map(({ row: e }) => d(li, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function li({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = L(i), c = p(n), u = A.value.queue === n;
	return d("tr", {
		class: s.heat,
		children: [
			d("th", {
				scope: "row",
				children: [d("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), d("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("queues.show", { queue: c }),
					"aria-pressed": u,
					onClick: () => j({ queue: u ? "" : n }),
					children: c
				})]
			}),
			d("td", {
				class: "n",
				children: r
			}),
			d("td", {
				class: "n time",
				children: i ? _(s.seconds) : "–"
			}),
			d("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? _(e.wait_s) : "–"
			}),
			d("td", {
				class: "hour",
				children: d(di, { counts: an(t, n, l.value) })
			}),
			d("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			d("td", {
				class: "n",
				children: o
			})
		]
	});
}
var q = 110, ui = 20;
function di({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return d("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${ui}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: t }),
		children: d("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ea({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = I("all"), a = r ? i.value : "staff", o = u(n);
	return d(ct, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? z("write.coach", { name: o }) : h("write.label"),
		hint: a === "staff" ? z("write.coach", { name: o }) : h("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && d("fieldset", {
			class: "switch",
			children: [d("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((t) => d("label", { children: [
				d("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && d(et, { size: "small" }),
				d("span", {
					class: "cut",
					children: t === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: d(F, {
			type: "submit",
			primary: !0,
			iconLabel: h("write.send"),
			icon: it,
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
	let { model: r } = t, i = t.summary.value, a = N(i.nick, t.session), o = L(i.waitingSince), s = r.events.value.length === 0, c = i.queue ? p(i.queue) : i.service && w(i.service), l = i.agent === n.me;
	return d("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: u(a) }),
		children: [
			d("header", {
				class: `tide ${o.heat}`,
				style: { "--t": o.part },
				children: [
					d("h3", {
						class: "cut",
						dir: "auto",
						children: s ? z("seat.loads") : a
					}),
					d(V, { channel: i.channel }),
					d("span", {
						class: "soft cut grow small-text",
						children: [c, i.agent && z("people.with", { agent: u(m(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && d("span", {
						class: "time",
						title: z("seat.waits", { time: _(o.seconds) }),
						children: _(o.seconds)
					}),
					!i.isClosed && !s && d(aa, {
						chat: t,
						name: a,
						supervisor: n
					}),
					d(F, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: e,
						onClick: () => n.leave(t)
					})
				]
			}),
			d(nr, {
				model: r,
				canWrite: i.mode === "open" && !i.isClosed,
				children: [d(en, { model: r }), d(dt, {
					model: r,
					explain: P,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (e, { frame: n }) => {
						let r = t.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${e}
${r.value}` : e;
					}
				})]
			}),
			i.isClosed ? d("p", {
				class: "under",
				children: z("seat.over")
			}) : d("footer", { children: [l ? d("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					d("a", {
						...M("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : d(ia, {
				chat: t,
				supervisor: n
			}), (i.mode === "coach" || i.mode === "open") && d(ea, {
				chat: t,
				socket: n.socket,
				name: a
			})] })
		]
	});
}
function ia({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return d("fieldset", {
		class: "switch",
		children: [d("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ta.map((r) => d("label", { children: [d("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), z(`seat.${r}`)] }, r))]
	});
}
function aa({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return d(D, {
		label: z("seat.more"),
		icon: k,
		children: [
			d(F, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: z("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && d(F, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: z(a ? "act.taking" : "act.take")
			}),
			d(F, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: z("act.routingLong")
			}),
			d(F, {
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
	return d("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && d("header", { children: [
			e.followed.value.map((t) => d("span", {
				class: "chip",
				children: [z("seats.of", { name: u(m(t)) }), d("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: m(t) }),
					onClick: () => e.unfollow(t),
					children: z("seats.stop")
				})]
			}, t)),
			d("span", { class: "grow" }),
			n > 0 && d(F, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: n })
			})
		] }), d("div", {
			class: "grid",
			children: [t.map((t) => d(ra, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => d("p", {
				class: "seat none",
				children: z("seats.quiet", { name: u(m(e)) })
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
		}), this.summary = v(() => this.model.events.value.length ? this.next : J);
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
		this.own = s(null), this.wanted = s(new Set()), this.before = null, this.supervisor = e;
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
				id: O(),
				...t ? { from: t } : {}
			};
			await T("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: O(),
					agent: this.supervisor.me
				};
				await T("POST /v1/sessions/{session}/transfer", {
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
				id: O(),
				session: t
			}
		};
		if (!n) return void T("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => T("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await T("POST /v1/agents/me/state", { body: {
			id: O(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await T("POST /v1/agents/me/state", { body: {
			id: O(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new oe("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		this.board = s(null), this.chats = s([]), this.followed = s(Z.get("followed") ?? []), this.feedback = s(null), this.dialog = s(null), this.trends = new ln(Z), this.isUnsupported = s(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new re(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = v(() => Math.floor(l.value / 6e4));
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
			id: O(),
			then: "keep"
		};
		T("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = O();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: O(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(z("done.handed", { name: u(n) }), async () => {
			let n = { session: e };
			r && await T("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: O(),
					text: r
				}
			}), await T("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: O(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: O() }
		};
		await this.report(z("done.closed"), () => T("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: O(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => T("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ue)) throw e;
			this.feedback.value = {
				text: P(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		x(), this.boardRequestId = O(), this.socket.send({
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
			text: P(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(c.value?.queues.map(({ queue: e }) => e));
		c.value && e.some(({ queue: e }) => !t.has(e)) && x();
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
	let n = f(() => new da(e), []);
	t(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, i = n.chats.value.length > 0 || n.followed.value.length > 0;
	return d(ae, {
		page: "watch",
		socket: n.socket,
		status: d(io, { supervisor: n }),
		children: [d("main", {
			class: `page ${i ? "watching" : ""}`,
			children: [
				d("header", { children: [
					d("h1", { children: z("title") }),
					d(no, {}),
					d(Q, {}),
					d("span", { class: "grow" }),
					d("a", {
						class: "button bare low",
						href: function() {
							let e = A.value.unit;
							return `${le("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [d(se, {}), z("wall.open")]
					})
				] }),
				d(ro, { supervisor: n }),
				tt.value ? r ? d(to, {
					supervisor: n,
					board: r
				}) : d(ao, { isOld: n.isUnsupported.value }) : d(oo, {})
			]
		}), d(sr, { supervisor: n })]
	});
}
function to({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = dn(t, A.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return d(E, { children: [
		t.partial && d("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		d(ei, { board: t }),
		d(sn, {
			board: r,
			trend: n
		}),
		d("div", {
			class: "split",
			children: [d("div", {
				class: "stack",
				children: [
					d(ci, {
						queues: r.queues,
						trend: n
					}),
					d(ri, {
						supervisor: e,
						board: t
					}),
					i && d(U, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? d(oa, { supervisor: e }) : d(U, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = c.value?.units ?? [];
	if (e.length < 2) return null;
	let t = z("filter.unit");
	return d("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: A.value.unit ?? "",
		onChange: ({ currentTarget: e }) => j({ unit: e.value }),
		children: [d("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: t }) => d("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function Q() {
	let e = z("filter.limit"), t = [...new Set([...nn, B.value])].sort((e, t) => e - t);
	return d("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			un(Number(e.value)), j({ limit: "" });
		},
		children: t.map((e) => d("option", {
			value: e,
			children: z("filter.limitIs", { time: _(e) })
		}, e))
	});
}
function ro({ supervisor: t }) {
	let n = t.feedback.value, i = I(0);
	return r(() => {
		t.feedback.value && (i.value = l.peek());
	}), r(() => {
		l.value - i.value > 8e3 && t.feedback.peek()?.isError === !1 && (t.feedback.value = null);
	}), d("div", {
		role: n?.isError ? "alert" : "status",
		class: `news ${n?.isError ? "bad" : ""}`,
		children: n && d(E, { children: [d("span", {
			class: "grow",
			children: n.text
		}), d(F, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: e,
			onClick: () => t.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return d("span", { children: t ? z("status.own", { count: t }) : z("status.watch") });
}
var ao = ({ isOld: e }) => d("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), oo = () => d("div", {
	class: "empty",
	children: [
		d("h2", { children: z("need.supervisor") }),
		d("p", { children: z("need.how") }),
		d("a", {
			...M("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await ne(navigator.languages, st), $ && rt(d(
	// src/watch/Watch.tsx
	function() {
		let e = ce.value;
		return e ? d(eo, { who: e }, e.agent) : d(de, {});
	},
	{}
), $);
