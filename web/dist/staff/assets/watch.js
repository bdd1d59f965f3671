import { $n as e, An as t, B as n, Ct as r, D as i, En as a, G as o, Gn as s, H as c, Hn as l, I as u, In as d, Jn as f, L as p, Lt as m, Mn as h, Q as ee, Qn as g, Rt as te, Sn as _, St as ne, T as re, Tt as ie, U as v, Xt as y, Yn as b, Z as x, Zt as S, a as ae, bn as oe, c as se, cn as C, cr as ce, d as le, er as w, fn as ue, gn as T, gt as E, h as de, hn as et, i as tt, in as D, ir as O, kt as k, l as A, mn as nt, n as j, nn as M, nt as N, or as rt, p as it, q as P, qn as at, qt as ot, rn as F, rt as st, s as ct, sn as I, sr as L, t as R, tn as z, tr as lt, yn as ut } from "./shared.js";
import { a as dt, c as B, d as en, f as V, i as tn, l as nn, m as H, n as rn, o as U, p as an, r as on, s as sn, t as cn, u as ln } from "./board.js";
import { n as un, t as dn, v as W } from "./channels.js";
// src/watch/board/Routing.tsx
var er = 3e3;
function tr({ session: e, name: t, onClose: r }) {
	let { data: i, problem: a } = c(() => ue("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(x.value / er)), { value: l } = i, u = a.value ? n(a.value) : "";
	return y(o, {
		title: H("routing.title", { name: s(t) }),
		error: u,
		onClose: r,
		children: [
			!l && !u && y("p", {
				class: "soft",
				children: H("board.waits")
			}),
			l?.waiting && y(nr, { wait: l.waiting }),
			l && l.decisions.length > 0 && y("section", {
				class: "routing",
				children: [y("h3", { children: H("routing.whyAgent") }), l.decisions.toReversed().map((e) => y(rr, { decision: e }, e.seq))]
			}),
			l && !l.waiting && l.decisions.length === 0 && y("p", { children: H("routing.none") })
		]
	});
}
var G = ({ queue: e, skills: t }) => {
	let n = C(t);
	return s(n ? `${D(e)} (${n})` : D(e));
};
function nr({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, c = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return y("section", {
		class: "routing",
		children: [
			y("h3", { children: H("routing.whyWaiting") }),
			y("p", { children: [
				H("routing.position", {
					position: t,
					queue: s(D(n))
				}),
				" ",
				r !== null && H("routing.estimate", { time: d(r) })
			] }),
			i?.agent && y("p", { children: H("routing.prefers", {
				name: s(S(i.agent)),
				time: d(i.remaining_s)
			}) }),
			y("p", { children: [
				H("routing.targets", { targets: c.map(G).join(", ") }),
				" ",
				a && H("routing.next", {
					target: G(a.tier),
					time: d(a.in_s)
				})
			] }),
			y("p", { children: y("b", { children: o ? H("routing.eligible", {
				eligible: e.eligible,
				signedIn: o
			}) : H("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: t }) => y("p", {
				class: "row",
				children: [
					y("span", {
						class: "grow",
						children: H(`cause.${e}`)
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
function rr({ decision: e }) {
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: c } = e, l = C(a?.levels), u = a?.tier ? [
		H("routing.chosen", {
			count: a.eligible,
			idle: d(a.idle_s)
		}),
		l && H("routing.skills", { skills: l }),
		H("routing.tier", {
			tier: a.tier,
			queue: s(D(r)),
			ahead: a.ahead
		}),
		o && H("routing.runnerUp", { name: s(S(o)) })
	] : [H(a ? "routing.preferred" : "routing.unknown")];
	return y("div", {
		class: "decision",
		children: [
			y("p", {
				class: "row",
				children: [y("b", {
					class: "grow cut",
					dir: "auto",
					children: S(n ?? "")
				}), y("span", {
					class: "soft",
					children: [
						H(`outcome.${i}`),
						", ",
						h(Date.parse(t))
					]
				})]
			}),
			y("p", { children: u.filter(Boolean).join(" ") }),
			c.map((e) => y("p", {
				class: "soft",
				children: H("routing.skipped", {
					name: s(S(e.agent ?? "")),
					cause: H(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function ir({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "routing" ? y(tr, {
		...t,
		onClose: () => e.dialog.value = null
	}) : t.what === "hand" ? y(or, {
		asks: t,
		supervisor: e
	}, t.session) : y(sr, {
		asks: t,
		supervisor: e
	}) : null;
}
function ar() {
	let e = z.value?.queues ?? [], t = z.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: D(e),
		group: H("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(D).join(", "),
		group: H("hand.colleague")
	}))];
}
function or({ asks: { session: e, name: t }, supervisor: n }) {
	let r = f(""), i = f(""), a = ar(), o = () => n.dialog.value = null, c = (t) => {
		let r = new FormData(t), c = String(r.get("target") ?? "").trim(), l = it(a, c);
		if (!l) {
			i.value = H("hand.unknown", { name: s(c) });
			return;
		}
		let [u = "", d = ""] = l.value.split(/ (.*)/s);
		o(), n.transfer(e, u === "agent" ? { agent: d } : { queue: d }, l.label, String(r.get("word") ?? "").trim());
	}, l = H("hand.title", { name: s(t) });
	return y(P, {
		label: l,
		class: "ask",
		onClose: o,
		children: y("form", {
			onSubmit: (e) => {
				e.preventDefault(), c(e.currentTarget);
			},
			children: [
				y("h2", { children: l }),
				y(le, {
					name: "target",
					label: H("hand.to"),
					choices: a,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				y(st, {
					label: H("hand.note"),
					name: "word",
					lines: 2
				}),
				y("div", {
					class: "row",
					children: [y(N, {
						type: "submit",
						primary: !0,
						children: H("hand.go")
					}), y(N, {
						onClick: o,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
function sr({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = H("close.title", { name: s(t) });
	return y(P, {
		label: i,
		class: "ask",
		onClose: r,
		children: y("form", {
			onSubmit: (t) => {
				t.preventDefault(), r(), n.close(e);
			},
			children: [
				y("h2", { children: i }),
				y("p", { children: H("close.what") }),
				y("div", {
					class: "row",
					children: [y(N, {
						type: "submit",
						primary: !0,
						children: H("act.close")
					}), y(N, {
						onClick: r,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function K({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...ln(e)].filter(([, e]) => e.length > 0);
	return y("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			y("h2", {
				id: "agents",
				children: [
					H("agents.title"),
					" ",
					y("span", { children: H("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && y("p", {
				class: "none",
				children: H("agents.none")
			}),
			r.map(([e, n]) => y("div", {
				class: "group",
				children: [y("h3", { children: [
					H(`agents.${e}`),
					" ",
					y("span", { children: n.length })
				] }), y("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => y(cr, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function cr({ row: e, group: t, supervisor: n }) {
	let { agent: r, nick: i, busy: a, capacity: o, reason: c, since: l } = e, u = n.followed.value.includes(r), f = s(i), p = en(e), m = e.state === "ready" ? "not_ready" : "ready", h = C(e.skills);
	return y("li", { children: [
		y("button", {
			type: "button",
			class: "link",
			"aria-pressed": u,
			title: H(u ? "agents.unfollow" : "agents.follow", { name: f }),
			onClick: () => u ? n.unfollow(r) : n.follow(r),
			children: [y("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), y(ne, { size: "small" })]
		}),
		t === "look" && y("span", {
			class: "soft cut grow",
			children: H("agents.lost", { count: a })
		}),
		t === "away" && y("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? H("agents.noAnswer") : c
		}),
		t === "away" && p === 0 ? y("span", {
			class: "end soft",
			children: l ? d(ee(l)) : ""
		}) : y("button", {
			type: "button",
			class: "load end",
			title: H("agents.listOf", { name: f }),
			onClick: () => R({ agent: r }),
			children: [y("span", {
				class: "full",
				style: { "--t": o ? Math.min(1, p / o) : 1 }
			}), H("agents.load", {
				busy: p,
				capacity: o
			})]
		}),
		t !== "look" && M() && y(de, {
			label: H("agents.actions", { name: f }),
			icon: k,
			children: [h && y("p", {
				class: "soft",
				children: H("routing.skills", { skills: h })
			}), y(N, {
				bare: !0,
				onClick: () => void n.setAgentState(r, f, m),
				children: H(`agents.${m}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function lr({ board: e }) {
	let t = V(e).filter(({ overdue: e }) => e).length;
	return y("div", {
		role: "alert",
		class: t ? "news bad" : "news",
		children: [t > 0 && y("span", {
			class: "grow",
			children: H("overdue.count", { count: t })
		}), t > 0 && j.value.state !== "overdue" && y(N, {
			small: !0,
			onClick: () => R({
				state: "overdue",
				queue: "",
				service: "",
				agent: "",
				text: ""
			}),
			children: H("overdue.show")
		})]
	});
}
// src/watch/board/still.ts
function ur(e, t, n) {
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
function q(e, t, n = "") {
	let r = f(!1), i = O(e), a = O(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? ur(i.current, e, t) : e.map((e) => ({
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
var J = 50, dr = [
	"",
	"late",
	"overdue",
	"waiting",
	"open",
	"after"
];
function ei({ supervisor: e, board: t }) {
	let n = f(J), r = j.value, i = nn(V(t), r, {
		late: x.value - U.value * 1e3,
		unitOf: (e) => z.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: S
	}), { list: a, hands: o } = q(i, ({ session: e }) => e, JSON.stringify(r)), s = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), c = t.more.waiting + t.more.open;
	return y("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			y("h2", {
				id: "people",
				children: [
					H("people.title"),
					" ",
					y("span", { children: [
						H("people.count", { count: i.length }),
						" ",
						c > 0 && H("people.more", { count: c })
					] })
				]
			}),
			y(ti, { board: t }),
			a.length === 0 ? y("p", {
				class: "none",
				children: [
					H(s ? "people.noneFound" : "people.none"),
					" ",
					s && y(N, {
						small: !0,
						onClick: () => R({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: H("people.clear")
					})
				]
			}) : y("table", {
				class: "waits",
				...o,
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
						children: H(`people.${e}`)
					})
				}, e)) }) }), y("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => y(ri, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && y(N, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => n.value += J,
				children: H("people.rest", { count: Math.min(J, a.length - n.value) })
			})
		]
	});
}
function ti({ board: e }) {
	let t = (e) => e === "late" ? H("people.late", { time: d(U.value) }) : H(e ? `people.${e}` : "people.all"), n = z.value?.services ?? [];
	return y("div", {
		class: "filters",
		role: "search",
		"aria-label": H("people.title"),
		children: [
			y("label", {
				class: "find",
				children: [y(m, {}), y("input", {
					type: "search",
					dir: "auto",
					placeholder: H("people.find"),
					"aria-label": H("people.find"),
					value: j.value.text ?? "",
					onInput: ({ currentTarget: e }) => R({ text: e.value })
				})]
			}),
			y(Y, {
				name: "state",
				label: H("people.state"),
				all: dr.map((e) => [e, t(e)])
			}),
			y(Y, {
				name: "queue",
				label: H("people.queue"),
				all: [["", H("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, D(e)])]
			}),
			n.length > 1 && y(Y, {
				name: "service",
				label: H("people.service"),
				all: [["", H("people.anyService")], ...n.map(({ service: e }) => [e, I(e)])]
			}),
			y(Y, {
				name: "agent",
				label: H("people.agent"),
				all: [["", H("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function Y({ name: e, label: t, all: n }) {
	let r = j.value[e] ?? "";
	return y("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => R({ [e]: t.value }),
		children: n.map(([e, t]) => y("option", {
			value: e,
			children: t
		}, e))
	});
}
function ni({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? H("people.inLine", { queue: s(D(t ?? "")) }) : n ? H(e === "after" ? "people.finishing" : "people.with", { agent: s(S(n)) }) : H("people.alone");
}
function ri({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: o, since: c } = e, l = i || H("people.customer"), u = o === "waiting" ? B(c) : null, f = u?.seconds ?? (x.value - Date.parse(c)) / 1e3;
	return y("tr", {
		class: t ? "gone" : "",
		children: [
			y("th", {
				scope: "row",
				children: y("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("act.lookAt", { name: s(l) }),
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
					children: [
						y(W, { channel: e.channel }),
						" ",
						I(a)
					]
				}), !t && y(ii, {
					row: e,
					name: l,
					supervisor: n
				})]
			}),
			y("td", {
				class: "cut",
				title: e.overdue ? H("people.overdue") : void 0,
				children: [
					e.overdue && !t && y(ot, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !t && y("span", {
						class: "unseen",
						children: H("people.overdue")
					}),
					t ? H("people.gone") : ni(e)
				]
			}),
			y("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: t ? "–" : d(f)
			})
		]
	});
}
function ii({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return y("span", {
		class: "acts",
		children: [
			y(N, {
				small: !0,
				onClick: () => i.monitor(e),
				children: H("act.look")
			}),
			y(N, {
				small: !0,
				title: H("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: H("act.routing")
			}),
			t !== "after" && y(N, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: H("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && y(N, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e, n),
				children: H(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function ai({ queues: e, trend: t }) {
	let { list: n, hands: r } = q(an(e), ({ queue: e }) => e);
	return y("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [y("h2", {
			id: "queues",
			children: [
				H("queues.title"),
				" ",
				y("span", { children: H("queues.order") })
			]
		}), e.length === 0 ? y("p", {
			class: "none",
			children: H("queues.none")
		}) : y("table", {
			class: "queues",
			...r,
			children: [y("thead", { children: y("tr", { children: [
				y("th", {
					scope: "col",
					children: y("span", {
						class: "unseen",
						children: H("queues.name")
					})
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: H("queues.line")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: H("queues.longest")
				}),
				y("th", {
					scope: "col",
					class: "n estimate",
					children: H("queues.estimate")
				}),
				y("th", {
					scope: "col",
					class: "hour",
					children: H("queues.hour")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: H("queues.room")
				}),
				y("th", {
					scope: "col",
					class: "n",
					children: H("queues.staffed")
				})
			] }) }), y("tbody", { children: n.map(({ row: e }) => y(oi, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function oi({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = B(i), c = D(n), l = j.value.queue === n;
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
					title: H("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => R({ queue: l ? "" : n }),
					children: c
				})]
			}),
			y("td", {
				class: "n",
				children: r
			}),
			y("td", {
				class: "n time",
				children: i ? d(s.seconds) : "–"
			}),
			y("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? d(e.wait_s) : "–"
			}),
			y("td", {
				class: "hour",
				children: y(ci, { counts: tn(t, n, x.value) })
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
var X = 110, si = 20;
function ci({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = X / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return y("svg", {
		class: "spark",
		viewBox: `0 0 ${X} ${si}`,
		role: "img",
		"aria-label": H("queues.hourIs", { most: t }),
		children: y("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function li({ chat: e, socket: t, name: n }) {
	let i = e.summary.value.mode === "open", a = f("all"), o = i ? a.value : "staff", c = s(n);
	return y(p, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? H("write.coach", { name: c }) : l("write.label"),
		hint: o === "staff" ? H("write.coach", { name: c }) : l("write.hint"),
		onSend: (t) => e.model.send(t, { audience: o }),
		onTyping: (n) => {
			o === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: i && y("fieldset", {
			class: "switch",
			children: [y("legend", {
				class: "unseen",
				children: H("write.to")
			}), ["all", "staff"].map((t) => y("label", { children: [
				y("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === t,
					onChange: () => a.value = t
				}),
				t === "staff" && y(r, { size: "small" }),
				y("span", {
					class: "cut",
					children: t === "staff" ? H("write.toColleagues") : H("write.toCustomer", { name: c })
				})
			] }, t))]
		}),
		after: y(N, {
			type: "submit",
			primary: !0,
			iconLabel: l("write.send"),
			icon: te,
			class: "send"
		})
	}, o);
}
// src/watch/monitored/ChatCard.tsx
var ui = [
	"unseen",
	"coach",
	"open"
], di = {
	join: "seat.part",
	leave: "seat.part"
};
function ea({ chat: e, supervisor: t }) {
	let { model: n } = e, r = e.summary.value, a = r.nick || H("people.customer"), o = B(r.waitingSince), c = n.events.value.length === 0, l = r.queue ? D(r.queue) : r.service && I(r.service), u = r.agent === t.me;
	return y("article", {
		class: "seat",
		"aria-label": H("seat.title", { name: s(a) }),
		children: [
			y("header", {
				class: `tide ${o.heat}`,
				style: { "--t": o.part },
				children: [
					y("h3", {
						class: "cut",
						dir: "auto",
						children: c ? H("seat.loads") : a
					}),
					y(W, { channel: r.channel }),
					y("span", {
						class: "soft cut grow small-text",
						children: [l, r.agent && H("people.with", { agent: s(S(r.agent)) })].filter(Boolean).join(" · ")
					}),
					r.waitingSince && y("span", {
						class: "time",
						title: H("seat.waits", { time: d(o.seconds) }),
						children: d(o.seconds)
					}),
					!r.isClosed && !c && y(na, {
						chat: e,
						name: a,
						supervisor: t
					}),
					y(N, {
						bare: !0,
						small: !0,
						iconLabel: H("seat.leave"),
						icon: E,
						onClick: () => t.leave(e)
					})
				]
			}),
			y(dn, {
				model: n,
				canWrite: r.mode === "open" && !r.isClosed,
				children: [y(re, { model: n }), y(i, {
					model: n,
					explain: v,
					describeWrite: (e) => un(e) ?? H(di[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			r.isClosed ? y("p", {
				class: "under",
				children: H("seat.over")
			}) : y("footer", { children: [u ? y("p", {
				class: "under",
				children: [
					H("seat.yours"),
					" ",
					y("a", {
						...A("watch", ""),
						children: H("seat.desk")
					})
				]
			}) : y(ta, {
				chat: e,
				supervisor: t
			}), (r.mode === "coach" || r.mode === "open") && y(li, {
				chat: e,
				socket: t.socket,
				name: a
			})] })
		]
	});
}
function ta({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return y("fieldset", {
		class: "switch",
		children: [y("legend", {
			class: "unseen",
			children: H("seat.part")
		}), ui.map((r) => y("label", { children: [y("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), H(`seat.${r}`)] }, r))]
	});
}
function na({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return y(de, {
		label: H("seat.more"),
		icon: k,
		children: [
			y(N, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: H("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && y(N, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: H(a ? "act.taking" : "act.take")
			}),
			y(N, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: H("act.routingLong")
			}),
			y(N, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "close",
					session: e,
					name: n
				},
				children: H("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function ra({ supervisor: e }) {
	let t = e.chats.value, n = t.filter(({ summary: e }) => e.value.isOver).length, r = e.followed.value.filter((e) => !t.some(({ followed: t }) => t === e));
	return y("section", {
		class: "seats",
		"aria-label": H("seats.title"),
		children: [(e.followed.value.length > 0 || n > 0) && y("header", { children: [
			e.followed.value.map((t) => y("span", {
				class: "chip",
				children: [H("seats.of", { name: s(S(t)) }), y("button", {
					type: "button",
					class: "link",
					"aria-label": H("agents.unfollow", { name: S(t) }),
					onClick: () => e.unfollow(t),
					children: H("seats.stop")
				})]
			}, t)),
			y("span", { class: "grow" }),
			n > 0 && y(N, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: H("seats.clear", { count: n })
			})
		] }), y("div", {
			class: "grid",
			children: [t.map((t) => y(ea, {
				chat: t,
				supervisor: e
			}, t.session)), r.map((e) => y("p", {
				class: "seat none",
				children: H("seats.quiet", { name: s(S(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var Z = {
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
}, ia = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function aa(e, t, n) {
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
				mode: ia[String(s)] ?? "open"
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
var Q = class {
	constructor(e, { socket: t, store: n, me: r, followed: i = "" }) {
		_(this, "session", void 0), _(this, "model", void 0), _(this, "summary", void 0), _(this, "followed", void 0), _(this, "store", void 0), _(this, "next", Z), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = aa(this.next, e, r);
			}
		}), this.summary = g(() => this.model.events.value.length ? this.next : Z);
	}
	draft(e) {
		return u(this.store, `session.${this.session}.draft.${e}`);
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
		_(this, "own", w(null)), _(this, "wanted", w(new Set())), _(this, "supervisor", void 0), _(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (M() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(H("take.done"), async () => {
			let n = {
				id: a(),
				...t ? { from: t } : {}
			};
			await T("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(H("take.comes"), async () => {
			try {
				let t = {
					id: a(),
					agent: this.supervisor.me
				};
				await T("POST /v1/sessions/{session}/transfer", {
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
				id: a(),
				session: t
			}
		};
		if (!n) return void T("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(H("take.done"), () => T("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
	}
	givesUp(e) {
		this.wanted.value.has(e) && (this.want(e, !1), this.supervisor.feedback.value = {
			text: H("take.late"),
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
			id: a(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await T("POST /v1/agents/me/state", { body: {
			id: a(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, ca = 200, $ = new ut("sessionStorage", "holdfast.watch."), la = class {
	constructor(e) {
		_(this, "socket", void 0), _(this, "board", w(null)), _(this, "chats", w([])), _(this, "followed", w($.get("followed") ?? [])), _(this, "feedback", w(null)), _(this, "dialog", w(null)), _(this, "trends", new on($)), _(this, "take", void 0), _(this, "me", void 0), _(this, "isUnsupported", w(!1)), _(this, "stopTrends", () => {}), _(this, "boardRequestId", ""), _(this, "followRequests", new Map()), this.me = e.agent, this.socket = new tt(e, {
			store: $,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new sa(this);
	}
	start() {
		let t = g(() => Math.floor(x.value / 6e4));
		this.stopTrends = e(() => {
			this.board.value && this.trends.add(this.board.value.queues, t.value * 6e4);
		});
		for (let e of $.get("seats") ?? []) this.monitor(e);
		this.socket.start();
	}
	stop() {
		this.stopTrends(), this.socket.stop();
	}
	monitor(t) {
		if (this.chats.value.some((e) => e.session === t)) return;
		let n = new Q(t, {
			socket: this.socket,
			store: $,
			me: this.me
		});
		this.setChats([...this.chats.value, n]);
		let r = e(() => {
			n.model.events.value.length && setTimeout(() => this.enter(n, r), ca);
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
			id: a(),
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
		let t = a();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: a(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(H("done.handed", { name: s(n) }), async () => {
			let n = { session: e };
			r && await T("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: a(),
					text: r
				}
			}), await T("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: a(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: a() }
		};
		await this.report(H("done.closed"), () => T("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: a(),
				state: n
			}
		};
		await this.report(H(`done.${n}`, { name: t }), () => T("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof oe)) throw e;
			this.feedback.value = {
				text: v(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		F(), this.boardRequestId = a(), this.socket.send({
			op: "follow",
			id: this.boardRequestId,
			what: "board"
		}), this.followRequests.clear();
		for (let e of this.followed.value) this.requestFollow(e);
	}
	receive(e) {
		let { board: t, followed: n, refused: r } = e;
		t && (this.board.value = t, this.refreshChoices(t)), n?.over ? this.onFollowEnded(n.session, n.agent) : n && !this.chats.value.some(({ session: e }) => e === n.session) && this.setChats([...this.chats.value, new Q(n.session, {
			socket: this.socket,
			store: $,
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
		let t = new Set(z.value?.queues.map(({ queue: e }) => e));
		z.value && e.some(({ queue: e }) => !t.has(e)) && F();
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
	let t = lt(() => new la(e), []);
	rt(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return y(ct, {
		page: "watch",
		socket: t.socket,
		status: y(ro, { supervisor: t }),
		children: [y("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				y("header", { children: [
					y("h1", { children: H("title") }),
					y(eo, {}),
					y(to, {}),
					y("span", { class: "grow" }),
					y("a", {
						class: "button bare low",
						href: function() {
							let e = j.value.unit;
							return `${se("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(U.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [y(ie, {}), H("wall.open")]
					})
				] }),
				y(no, { supervisor: t }),
				nt.value ? n ? y(da, {
					supervisor: t,
					board: n
				}) : y(io, { isOld: t.isUnsupported.value }) : y(ao, {})
			]
		}), y(ir, { supervisor: t })]
	});
}
function da({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = cn(t, j.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return y(L, { children: [
		t.partial && y("p", {
			class: "notice",
			role: "status",
			children: H("board.partial")
		}),
		y(lr, { board: t }),
		y(rn, {
			board: r,
			trend: n
		}),
		y("div", {
			class: "split",
			children: [y("div", {
				class: "stack",
				children: [
					y(ai, {
						queues: r.queues,
						trend: n
					}),
					y(ei, {
						supervisor: e,
						board: t
					}),
					i && y(K, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? y(ra, { supervisor: e }) : y(K, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function eo() {
	let e = z.value?.units ?? [];
	if (e.length < 2) return null;
	let t = H("filter.unit");
	return y("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: j.value.unit ?? "",
		onChange: ({ currentTarget: e }) => R({ unit: e.value }),
		children: [y("option", {
			value: "",
			children: H("filter.units")
		}), e.map(({ unit: e, title: t }) => y("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function to() {
	let e = H("filter.limit"), t = [...new Set([...dt, U.value])].sort((e, t) => e - t);
	return y("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: U.value,
		onChange: ({ currentTarget: e }) => {
			sn(Number(e.value)), R({ limit: "" });
		},
		children: t.map((e) => y("option", {
			value: e,
			children: H("filter.limitIs", { time: d(e) })
		}, e))
	});
}
function no({ supervisor: e }) {
	let t = e.feedback.value, n = f(0);
	return b(() => {
		e.feedback.value && (n.value = x.peek());
	}), b(() => {
		x.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), y("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && y(L, { children: [y("span", {
			class: "grow",
			children: t.text
		}), y(N, {
			bare: !0,
			small: !0,
			iconLabel: H("news.away"),
			icon: E,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function ro({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return y("span", { children: t ? H("status.own", { count: t }) : H("status.watch") });
}
var io = ({ isOld: e }) => y("p", {
	class: "empty",
	role: "status",
	children: H(e ? "board.old" : "board.waits")
}), ao = () => y("div", {
	class: "empty",
	children: [
		y("h2", { children: H("need.supervisor") }),
		y("p", { children: H("need.how") }),
		y("a", {
			...A("watch", ""),
			children: H("seat.desk")
		})
	]
}), oo = document.getElementById("page");
await at(navigator.languages, t), oo && ce(y(
	// src/watch/Watch.tsx
	function() {
		let e = et.value;
		return e ? y(ua, { who: e }, e.agent) : y(ae, {});
	},
	{}
), oo);
