import { $ as e, $t as t, A as n, Ct as r, D as i, Dn as a, Dr as o, En as s, Er as c, Et as l, Fn as u, Gn as d, H as f, Ht as p, I as m, Jn as h, L as g, Nt as ee, Or as te, P as ne, Pn as re, Qn as _, Sr as v, Vn as y, Vt as ie, W as b, _ as ae, _r as x, b as S, cn as C, dr as oe, et as se, f as w, fn as T, fr as E, gn as D, gr as O, gt as k, h as ce, hn as A, kn as j, ln as M, lr as N, m as le, nn as P, nt as F, or as I, p as L, pr as R, rn as z, rt as ue, un as de, v as et, vr as B, wt as tt, xn as nt, yr as rt } from "./shared.js";
import { D as it, E as at, _ as ot, a as st, h as ct, r as lt } from "./talk.js";
import { a as ut, c as V, d as dt, f as H, i as en, l as tn, m as U, n as nn, o as W, p as rn, r as an, s as on, t as sn, u as cn } from "./board.js";
import { F as G, a as ln, i as un } from "./channels.js";
// src/watch/board/Routing.tsx
var dn = 3e3;
function er({ session: t, name: n, onClose: r }) {
	let { data: i, problem: a } = m(() => nt("GET /v1/sessions/{session}/routing", { path: { session: t } }), t, Math.floor(e.value / dn)), { value: o } = i, s = a.value ? ne(a.value) : "";
	return P(f, {
		title: U("routing.title", { name: N(n) }),
		error: s,
		onClose: r,
		children: [
			!o && !s && P("p", {
				class: "soft",
				children: U("board.waits")
			}),
			o?.waiting && P(tr, { wait: o.waiting }),
			o && o.decisions.length > 0 && P("section", {
				class: "routing",
				children: [P("h3", { children: U("routing.whyAgent") }), o.decisions.toReversed().map((e) => P(nr, { decision: e }, e.seq))]
			}),
			o && !o.waiting && o.decisions.length === 0 && P("p", { children: U("routing.none") })
		]
	});
}
var K = ({ queue: e, skills: t }) => {
	let n = D(t);
	return N(n ? `${T(e)} (${n})` : T(e));
};
function tr({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return P("section", {
		class: "routing",
		children: [
			P("h3", { children: U("routing.whyWaiting") }),
			P("p", { children: [
				U("routing.position", {
					position: t,
					queue: N(T(n))
				}),
				" ",
				r !== null && U("routing.estimate", { time: _(r) })
			] }),
			i?.agent && P("p", { children: U("routing.prefers", {
				name: N(z(i.agent)),
				time: _(i.remaining_s)
			}) }),
			P("p", { children: [
				U("routing.targets", { targets: s.map(K).join(", ") }),
				" ",
				a && U("routing.next", {
					target: K(a.tier),
					time: _(a.in_s)
				})
			] }),
			P("p", { children: P("b", { children: o ? U("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : U("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => P("p", {
				class: "row",
				children: [
					P("span", {
						class: "grow",
						children: U(`cause.${e}`)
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
function nr({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = D(a?.levels), l = a?.tier ? [
		U("routing.chosen", {
			count: a.eligible,
			idle: _(a.idle_s)
		}),
		c && U("routing.skills", { skills: c }),
		U("routing.tier", {
			tier: a.tier,
			queue: N(T(r)),
			ahead: a.ahead
		}),
		o && U("routing.runnerUp", { name: N(z(o)) })
	] : [U(a ? "routing.preferred" : "routing.unknown")];
	return P("div", {
		class: "decision",
		children: [
			P("p", {
				class: "row",
				children: [P("b", {
					class: "grow cut",
					dir: "auto",
					children: z(n ?? "")
				}), P("span", {
					class: "soft",
					children: [
						U(`outcome.${i}`),
						", ",
						h(Date.parse(t))
					]
				})]
			}),
			P("p", { children: l.filter(Boolean).join(" ") }),
			s.map((e) => P("p", {
				class: "soft",
				children: U("routing.skipped", {
					name: N(z(e.agent ?? "")),
					cause: U(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function rr({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? P(er, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? P(ar, {
		asks: t,
		supervisor: e
	}, t.session) : P(or, {
		asks: t,
		supervisor: e
	}) : null;
}
function ir() {
	let e = C.value?.queues ?? [], t = C.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: T(e),
		group: U("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(T).join(", "),
		group: U("hand.colleague")
	}))];
}
function ar({ asks: { session: e, name: t }, supervisor: n }) {
	let r = E(""), i = E(""), a = ir(), o = () => n.dialog.value = null, s = (t) => {
		let r = new FormData(t), s = String(r.get("target") ?? "").trim(), c = st(a, s);
		if (!c) {
			i.value = U("hand.unknown", { name: N(s) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		o(), n.transfer(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(r.get("word") ?? "").trim());
	}, c = U("hand.title", { name: N(t) });
	return P(b, {
		label: c,
		class: "ask",
		onClose: o,
		children: P("form", {
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				P("h2", { children: c }),
				P(lt, {
					name: "target",
					label: U("hand.to"),
					choices: a,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				P(ue, {
					label: U("hand.note"),
					name: "word",
					lines: 2
				}),
				P("div", {
					class: "row",
					children: [P(F, {
						type: "submit",
						primary: !0,
						children: U("hand.go")
					}), P(F, {
						onClick: o,
						children: U("dialog.cancel")
					})]
				})
			]
		})
	});
}
function or({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = U("close.title", { name: N(t) });
	return P(b, {
		label: i,
		class: "ask",
		onClose: r,
		children: P("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				P("h2", { children: i }),
				P("p", { children: U("close.what") }),
				P("div", {
					class: "row",
					children: [P(F, {
						type: "submit",
						primary: !0,
						children: U("act.close")
					}), P(F, {
						onClick: r,
						children: U("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function q({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...cn(e)].filter(([, e]) => e.length > 0);
	return P("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			P("h2", {
				id: "agents",
				children: [
					U("agents.title"),
					" ",
					P("span", { children: U("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && P("p", {
				class: "none",
				children: U("agents.none")
			}),
			r.map(([e, n]) => P("div", {
				class: "group",
				children: [P("h3", { children: [
					U(`agents.${e}`),
					" ",
					P("span", { children: n.length })
				] }), P("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => P(sr, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function sr({ row: e, group: t, supervisor: i }) {
	let { agent: a, nick: o, busy: s, capacity: c, reason: l, since: u } = e, d = i.followed.value.includes(a), f = N(o), p = dt(e), m = e.state === "ready" ? "not_ready" : "ready", h = D(e.skills);
	return P("li", { children: [
		P("button", {
			type: "button",
			class: "link",
			"aria-pressed": d,
			title: U(d ? "agents.unfollow" : "agents.follow", { name: f }),
			onClick: () => d ? i.unfollow(a) : i.follow(a),
			children: [P("span", {
				class: "cut",
				dir: "auto",
				children: o
			}), P(r, { size: "small" })]
		}),
		t === "look" && P("span", {
			class: "soft cut grow",
			children: U("agents.lost", { count: s })
		}),
		t === "away" && P("span", {
			class: "soft cut grow",
			children: l === "no_answer" ? U("agents.noAnswer") : l
		}),
		t === "away" && p === 0 ? P("span", {
			class: "end soft",
			children: u ? _(se(u)) : ""
		}) : P("button", {
			type: "button",
			class: "load end",
			title: U("agents.listOf", { name: f }),
			onClick: () => w({ agent: a }),
			children: [P("span", {
				class: "full",
				style: { "--t": c ? Math.min(1, p / c) : 1 }
			}), U("agents.load", {
				busy: p,
				capacity: c
			})]
		}),
		t !== "look" && M() && P(n, {
			label: U("agents.actions", { name: f }),
			icon: ee,
			children: [h && P("p", {
				class: "soft",
				children: U("routing.skills", { skills: h })
			}), P(F, {
				bare: !0,
				onClick: () => void i.setAgentState(a, f, m),
				children: U(`agents.${m}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function cr({ board: e }) {
	let t = H(e).filter(({ overdue: e }) => e).length;
	return P("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && P("span", {
			class: "grow",
			children: U("overdue.count", { count: t })
		}), t > 0 && L.value.state !== "overdue" && P(F, {
			small: !0,
			onClick: () => w({
				state: "overdue",
				queue: "",
				service: "",
				agent: "",
				text: ""
			}),
			children: U("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function lr(e, t, n) {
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
function J(e, t, n = "") {
	let r = E(!1), i = v(e), a = v(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? lr(i.current, e, t) : e.map((e) => ({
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
var Y = 50, ur = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function dr({ supervisor: t, board: n }) {
	let r = E(Y), i = L.value, a = tn(H(n), i, {
		late: e.value - W.value * 1e3,
		unitOf: (e) => C.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: z
	}), { list: o, hands: s } = J(a, ({ session: e }) => e, JSON.stringify(i)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), l = n.more.waiting + n.more.open;
	return P("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			P("h2", {
				id: "people",
				children: [
					U("people.title"),
					" ",
					P("span", { children: [
						U("people.count", { count: a.length }),
						" ",
						l > 0 && U("people.more", { count: l })
					] })
				]
			}),
			P(ei, { board: n }),
			o.length === 0 ? P("p", {
				class: "none",
				children: [
					U(c ? "people.noneFound" : "people.none"),
					" ",
					c && P(F, {
						small: !0,
						onClick: () => w({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: U("people.clear")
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
						children: U(`people.${e}`)
					})
				}, e)) }) }), P("tbody", { children: o.slice(0, r.value).map(({ row: e, gone: n }) => P(ni, {
					row: e,
					gone: n,
					supervisor: t
				}, e.session)) })]
			}),
			o.length > r.value && P(F, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += Y,
				children: U("people.rest", { count: Math.min(Y, o.length - r.value) })
			})
		]
	});
}
function ei({ board: e }) {
	let t = (e) => e === "late" ? U("people.late", { time: _(W.value) }) : U(e ? `people.${e}` : "people.all"), n = C.value?.services ?? [];
	return P("div", {
		class: "filters",
		role: "search",
		"aria-label": U("people.title"),
		children: [
			P("label", {
				class: "find",
				children: [P(ie, {}), P("input", {
					type: "search",
					dir: "auto",
					placeholder: U("people.find"),
					"aria-label": U("people.find"),
					value: L.value.text ?? "",
					onInput: ({ currentTarget: e }) => w({ text: e.value })
				})]
			}),
			P(X, {
				name: "state",
				label: U("people.state"),
				all: ur.map((e) => [e, t(e)])
			}),
			P(X, {
				name: "queue",
				label: U("people.queue"),
				all: [["", U("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, T(e)])]
			}),
			n.length > 1 && P(X, {
				name: "service",
				label: U("people.service"),
				all: [["", U("people.anyService")], ...n.map(({ service: e }) => [e, A(e)])]
			}),
			P(X, {
				name: "agent",
				label: U("people.agent"),
				all: [["", U("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function X({ name: e, label: t, all: n }) {
	let r = L.value[e] ?? "";
	return P("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => w({ [e]: t.value }),
		children: n.map(([e, t]) => P("option", {
			value: e,
			children: t
		}, e))
	});
}
function ti({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? U("people.inLine", { queue: N(T(t ?? "")) }) : n ? U(e === "after" ? "people.finishing" : "people.with", { agent: N(z(n)) }) : U("people.alone");
}
function ni({ row: n, gone: r, supervisor: a }) {
	let { session: o, nick: s, service: c, state: l, since: u } = n, d = i(s, o), f = l === "waiting" ? V(u) : null, p = f?.seconds ?? (e.value - Date.parse(u)) / 1e3;
	return P("tr", {
		class: r ? "gone" : "",
		children: [
			P("th", {
				scope: "row",
				children: P("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: U("act.lookAt", { name: N(d) }),
					disabled: r,
					onClick: () => a.monitor(o),
					children: d
				})
			}),
			P("td", {
				class: "middle",
				children: [P("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						P(G, { channel: n.channel }),
						" ",
						A(c)
					]
				}), !r && P(ri, {
					row: n,
					name: d,
					supervisor: a
				})]
			}),
			P("td", {
				class: "cut",
				title: n.overdue ? U("people.overdue") : void 0,
				children: [
					n.overdue && !r && P(t, {
						size: "small",
						class: "overdue"
					}),
					n.overdue && !r && P("span", {
						class: "unseen",
						children: U("people.overdue")
					}),
					r ? U("people.gone") : ti(n)
				]
			}),
			P("td", {
				class: `n time ${f?.heat ?? ""}`,
				children: r ? "–" : _(p)
			})
		]
	});
}
function ri({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return P("span", {
		class: "acts",
		children: [
			P(F, {
				small: !0,
				onClick: () => i.monitor(e),
				children: U("act.look")
			}),
			P(F, {
				small: !0,
				title: U("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: U("act.routing")
			}),
			t !== "after" && P(F, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: U("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && P(F, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e, n),
				children: U(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function ii({ queues: e, trend: t }) {
	let { list: n, hands: r } = J(rn(e), ({ queue: e }) => e);
	return P("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [P("h2", {
			id: "queues",
			children: [
				U("queues.title"),
				" ",
				P("span", { children: U("queues.order") })
			]
		}), e.length === 0 ? P("p", {
			class: "none",
			children: U("queues.none")
		}) : P("table", {
			class: "queues",
			...r,
			children: [P("thead", { children: P("tr", { children: [
				P("th", {
					scope: "col",
					children: P("span", {
						class: "unseen",
						children: U("queues.name")
					})
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: U("queues.line")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: U("queues.longest")
				}),
				P("th", {
					scope: "col",
					class: "n estimate",
					children: U("queues.estimate")
				}),
				P("th", {
					scope: "col",
					class: "hour",
					children: U("queues.hour")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: U("queues.room")
				}),
				P("th", {
					scope: "col",
					class: "n",
					children: U("queues.staffed")
				})
			] }) }), P("tbody", { children: n.map(({ row: e }) => P(ai, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function ai({ row: t, trend: n }) {
	let { queue: r, waiting: i, longest_since: a, ready: o, staffed: s } = t, c = V(a), l = T(r), u = L.value.queue === r;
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
					title: U("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => w({ queue: u ? "" : r }),
					children: l
				})]
			}),
			P("td", {
				class: "n",
				children: i
			}),
			P("td", {
				class: "n time",
				children: a ? _(c.seconds) : "–"
			}),
			P("td", {
				class: "n estimate",
				children: i > 0 && typeof t.wait_s == "number" ? _(t.wait_s) : "–"
			}),
			P("td", {
				class: "hour",
				children: P(si, { counts: en(n, r, e.value) })
			}),
			P("td", {
				class: `n ${i > 0 && o === 0 ? "bad" : ""}`,
				children: o
			}),
			P("td", {
				class: "n",
				children: s
			})
		]
	});
}
var Z = 110, oi = 20;
function si({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = Z / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return P("svg", {
		class: "spark",
		viewBox: `0 0 ${Z} ${oi}`,
		role: "img",
		"aria-label": U("queues.hourIs", { most: t }),
		children: P("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ci({ chat: e, socket: t, name: n }) {
	let r = e.summary.value.mode === "open", i = E("all"), a = r ? i.value : "staff", o = N(n);
	return P(it, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? U("write.coach", { name: o }) : I("write.label"),
		hint: a === "staff" ? U("write.coach", { name: o }) : I("write.hint"),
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
				children: U("write.to")
			}), ["all", "staff"].map((t) => P("label", { children: [
				P("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && P(tt, { size: "small" }),
				P("span", {
					class: "cut",
					children: t === "staff" ? U("write.toColleagues") : U("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: P(F, {
			type: "submit",
			primary: !0,
			iconLabel: I("write.send"),
			icon: p,
			class: "send"
		})
	}, a);
}
// src/watch/monitored/ChatCard.tsx
var li = [
	"unseen",
	"coach",
	"open"
], ui = {
	join: "seat.part",
	leave: "seat.part"
};
function di({ chat: e, supervisor: t }) {
	let { model: n } = e, r = e.summary.value, a = i(r.nick, e.session), o = V(r.waitingSince), s = n.events.value.length === 0, c = r.queue ? T(r.queue) : r.service && A(r.service), l = r.agent === t.me;
	return P("article", {
		class: "seat",
		"aria-label": U("seat.title", { name: N(a) }),
		children: [
			P("header", {
				class: `tide ${o.heat}`,
				style: { "--t": o.part },
				children: [
					P("h3", {
						class: "cut",
						dir: "auto",
						children: s ? U("seat.loads") : a
					}),
					P(G, { channel: r.channel }),
					P("span", {
						class: "soft cut grow small-text",
						children: [c, r.agent && U("people.with", { agent: N(z(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waitingSince && P("span", {
						class: "time",
						title: U("seat.waits", { time: _(o.seconds) }),
						children: _(o.seconds)
					}),
					!r.isClosed && !s && P(ta, {
						chat: e,
						name: a,
						supervisor: t
					}),
					P(F, {
						bare: !0,
						small: !0,
						iconLabel: U("seat.leave"),
						icon: k,
						onClick: () => t.leave(e)
					})
				]
			}),
			P(un, {
				model: n,
				canWrite: r.mode === "open" && !r.isClosed,
				children: [P(ct, { model: n }), P(ot, {
					model: n,
					explain: g,
					describeWrite: (e) => ln(e) ?? U(ui[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? P("p", {
				class: "under",
				children: U("seat.over")
			}) : P("footer", { children: [l ? P("p", {
				class: "under",
				children: [
					U("seat.yours"),
					" ",
					P("a", {
						...S("watch", ""),
						children: U("seat.desk")
					})
				]
			}) : P(ea, {
				chat: e,
				supervisor: t
			}), (r.mode === "coach" || r.mode === "open") && P(ci, {
				chat: e,
				socket: t.socket,
				name: a
			})] })
		]
	});
}
function ea({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return P("fieldset", {
		class: "switch",
		children: [P("legend", {
			class: "unseen",
			children: U("seat.part")
		}), li.map((r) => P("label", { children: [P("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), U(`seat.${r}`)] }, r))]
	});
}
function ta({ chat: { session: e, summary: t }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return P(n, {
		label: U("seat.more"),
		icon: ee,
		children: [
			P(F, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: U("act.hand")
			}),
			t.value.agent !== i.me && (o || a.isPossible) && P(F, {
				bare: !0,
				disabled: o,
				onClick: () => void a.go(e, t.value.agent || null),
				children: U(o ? "act.taking" : "act.take")
			}),
			P(F, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: U("act.routingLong")
			}),
			P(F, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "close",
					session: e,
					name: r
				},
				children: U("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function na({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return P("section", {
		class: "seats",
		"aria-label": U("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && P("header", { children: [
			e.followed.value.map((t) => P("span", {
				class: "chip",
				children: [U("seats.of", { name: N(z(t)) }), P("button", {
					type: "button",
					class: "link",
					"aria-label": U("agents.unfollow", { name: z(t) }),
					onClick: () => e.unfollow(t),
					children: U("seats.stop")
				})]
			}, t)),
			P("span", { class: "grow" }),
			n > 0 && P(F, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: U("seats.clear", { count: n })
			})
		] }), P("div", {
			class: "grid",
			children: [t.map((t) => P(di, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => P("p", {
				class: "seat none",
				children: U("seats.quiet", { name: N(z(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var Q = {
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
}, ra = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function ia(e, t, n) {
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
				mode: ra[String(s)] ?? "open"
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
var aa = class {
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		this.next = Q, this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = ia(this.next, e, r);
			}
		}), this.summary = O(() => this.model.events.value.length ? this.next : Q);
	}
	draft(e) {
		return at(this.store, `session.${this.session}.draft.${e}`);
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
}, oa = 3e4, sa = class {
	constructor(e) {
		this.own = B(null), this.wanted = B(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (M() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(U("take.done"), async () => {
			let n = {
				id: y(),
				...t ? { from: t } : {}
			};
			await j("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(U("take.comes"), async () => {
			try {
				let t = {
					id: y(),
					agent: this.supervisor.me
				};
				await j("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), oa);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && !M() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: y(),
				session: t
			}
		};
		if (!n) return void j("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(U("take.done"), () => j("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: U("take.late"),
			isError: !0
		});
	}
	want(e, t) {
		let n = new Set(this.wanted.value);
		t ? n.add(e) : n.delete(e), this.wanted.value = n, n.size === 0 && this.back();
	}
	async ready() {
		let { value: e } = this.own;
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await j("POST /v1/agents/me/state", { body: {
			id: y(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await j("POST /v1/agents/me/state", { body: {
			id: y(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, ca = 200, $ = new re("sessionStorage", "holdfast.watch."), la = class {
	constructor(e) {
		this.board = B(null), this.chats = B([]), this.followed = B($.get("followed") ?? []), this.feedback = B(null), this.dialog = B(null), this.trends = new an($), this.isUnsupported = B(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new le(e, {
			store: $,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new sa(this);
	}
	start() {
		let t = O(() => Math.floor(e.value / 6e4));
		this.stopTrends = x(() => {
			this.board.value && this.trends.add(this.board.value.queues, t.value * 6e4);
		});
		for (let e of $.get("seats") ?? []) this.monitor(e);
		this.socket.start();
	}
	stop() {
		this.stopTrends(), this.socket.stop();
	}
	monitor(e) {
		if (this.chats.value.some((t) => t.session === e)) return;
		let t = new aa(e, {
			socket: this.socket,
			store: $,
			me: this.me
		});
		this.setChats([...this.chats.value, t]);
		let n = x(() => {
			t.model.events.value.length && setTimeout(() => this.enter(t, n), ca);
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
			id: y(),
			then: "keep"
		};
		j("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = y();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: y(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(U("done.handed", { name: N(n) }), async () => {
			let n = { session: e };
			r && await j("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: y(),
					text: r
				}
			}), await j("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: y(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: y() }
		};
		await this.report(U("done.closed"), () => j("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: y(),
				state: n
			}
		};
		await this.report(U(`done.${n}`, { name: t }), () => j("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof u)) throw e;
			this.feedback.value = {
				text: g(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		de(), this.boardRequestId = y(), this.socket.send({
			op: "follow",
			id: this.boardRequestId,
			what: "board"
		}), this.followRequests.clear();
		for (let e of this.followed.value) this.requestFollow(e);
	}
	receive(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.refreshChoices(t)), n?.over ? this.onFollowEnded(n.session, n.agent) : n && !this.chats.value.some(({ session: e }) => e === n.session) && this.setChats([...this.chats.value, new aa(n.session, {
			socket: this.socket,
			store: $,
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
		let t = new Set(C.value?.queues.map(({ queue: e }) => e));
		C.value && e.some(({ queue: e }) => !t.has(e)) && de();
	}
	onFollowEnded(e, t) {
		let n = this.chats.value.find((t) => t.session === e);
		if (!n || n.summary.value.isClosed) return;
		if (n.followed === t) return this.drop(e);
		let { mode: r } = n.summary.value;
		this.socket.rewatch(e), setTimeout(() => {
			n.summary.value.mode === "none" && this.enter(n, () => {}, r);
		}, ca);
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
	let t = rt(() => new la(e), []);
	c(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return P(ae, {
		page: "watch",
		socket: t.socket,
		status: P(ro, { supervisor: t }),
		children: [P("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				P("header", { children: [
					P("h1", { children: U("title") }),
					P(eo, {}),
					P(to, {}),
					P("span", { class: "grow" }),
					P("a", {
						class: "button bare low",
						href: function() {
							let e = L.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(W.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [P(l, {}), U("wall.open")]
					})
				] }),
				P(no, { supervisor: t }),
				s.value ? n ? P(da, {
					supervisor: t,
					board: n
				}) : P(io, { isOld: t.isUnsupported.value }) : P(ao, {})
			]
		}), P(rr, { supervisor: t })]
	});
}
function da({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = sn(t, L.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return P(o, { children: [
		t.partial && P("p", {
			class: "notice",
			role: "status",
			children: U("board.partial")
		}),
		P(cr, { board: t }),
		P(nn, {
			board: r,
			trend: n
		}),
		P("div", {
			class: "split",
			children: [P("div", {
				class: "stack",
				children: [
					P(ii, {
						queues: r.queues,
						trend: n
					}),
					P(dr, {
						supervisor: e,
						board: t
					}),
					i && P(q, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? P(na, { supervisor: e }) : P(q, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function eo() {
	let e = C.value?.units ?? [];
	if (e.length < 2) return null;
	let t = U("filter.unit");
	return P("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: L.value.unit ?? "",
		onChange: ({ currentTarget: e }) => w({ unit: e.value }),
		children: [P("option", {
			value: "",
			children: U("filter.units")
		}), e.map(({ unit: e, title: t }) => P("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function to() {
	let e = U("filter.limit"), t = [...new Set([...ut, W.value])].sort((e, t) => e - t);
	return P("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: W.value,
		onChange: ({ currentTarget: e }) => {
			on(Number(e.value)), w({ limit: "" });
		},
		children: t.map((e) => P("option", {
			value: e,
			children: U("filter.limitIs", { time: _(e) })
		}, e))
	});
}
function no({ supervisor: t }) {
	let n = t.feedback.value, r = E(0);
	return R(() => {
		t.feedback.value && (r.value = e.peek());
	}), R(() => {
		e.value - r.value > 8e3 && t.feedback.peek()?.isError === !1 && (t.feedback.value = null);
	}), P("div", {
		role: n?.isError ? "alert" : "status",
		class: `news ${n?.isError ? "bad" : ""}`,
		children: n && P(o, { children: [P("span", {
			class: "grow",
			children: n.text
		}), P(F, {
			bare: !0,
			small: !0,
			iconLabel: U("news.away"),
			icon: k,
			onClick: () => t.feedback.value = null
		})] })
	});
}
function ro({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return P("span", { children: t ? U("status.own", { count: t }) : U("status.watch") });
}
var io = ({ isOld: e }) => P("p", {
	class: "empty",
	role: "status",
	children: U(e ? "board.old" : "board.waits")
}), ao = () => P("div", {
	class: "empty",
	children: [
		P("h2", { children: U("need.supervisor") }),
		P("p", { children: U("need.how") }),
		P("a", {
			...S("watch", ""),
			children: U("seat.desk")
		})
	]
}), oo = document.getElementById("page");
await oe(navigator.languages, d), oo && te(P(
	// src/watch/Watch.tsx
	function() {
		let e = a.value;
		return e ? P(ua, { who: e }, e.agent) : P(ce, {});
	},
	{}
), oo);
