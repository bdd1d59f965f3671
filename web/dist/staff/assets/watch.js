import { An as e, Bn as t, Cr as n, F as r, In as i, It as a, J as o, Jt as s, L as c, Lt as l, M as u, O as d, Ot as f, P as p, Q as m, Qt as h, Sn as ee, Sr as g, T as _, Un as te, Y as ne, Z as v, Zt as y, _ as re, _r as b, an as x, cr as S, dn as C, dr as w, dt as T, f as E, fr as ie, gn as ae, h as oe, in as D, ir as O, kn as se, m as ce, mr as le, or as ue, p as k, pr as A, qn as j, rn as M, sn as N, sr as P, tr as F, un as I, v as de, vt as et, wn as L, xn as tt, xr as nt, xt as rt, y as R, yt as it, z } from "./shared.js";
import { E as at, T as ot, a as st, g as ct, m as lt, r as ut } from "./talk.js";
import { a as dt, c as B, d as en, f as V, i as tn, l as nn, m as H, n as rn, o as U, p as an, r as on, s as sn, t as cn, u as ln } from "./board.js";
import { N as W, n as un, t as dn } from "./channels.js";
// src/watch/board/Routing.tsx
var er = 3e3;
function tr({ session: e, name: t, onClose: n }) {
	let { data: r, problem: i } = p(() => ae("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(o.value / er)), { value: a } = r, s = i.value ? u(i.value) : "";
	return y(c, {
		title: H("routing.title", { name: O(t) }),
		error: s,
		onClose: n,
		children: [
			!a && !s && y("p", {
				class: "soft",
				children: H("board.waits")
			}),
			a?.waiting && y(nr, { wait: a.waiting }),
			a && a.decisions.length > 0 && y("section", {
				class: "routing",
				children: [y("h3", { children: H("routing.whyAgent") }), a.decisions.toReversed().map((e) => y(rr, { decision: e }, e.seq))]
			}),
			a && !a.waiting && a.decisions.length === 0 && y("p", { children: H("routing.none") })
		]
	});
}
var G = ({ queue: e, skills: t }) => {
	let n = C(t);
	return O(n ? `${N(e)} (${n})` : N(e));
};
function nr({ wait: e }) {
	let { position: t, queue: n, wait_s: r, prefer: i, next_tier: a, signed_in: o } = e, s = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return y("section", {
		class: "routing",
		children: [
			y("h3", { children: H("routing.whyWaiting") }),
			y("p", { children: [
				H("routing.position", {
					position: t,
					queue: O(N(n))
				}),
				" ",
				r !== null && H("routing.estimate", { time: j(r) })
			] }),
			i?.agent && y("p", { children: H("routing.prefers", {
				name: O(h(i.agent)),
				time: j(i.remaining_s)
			}) }),
			y("p", { children: [
				H("routing.targets", { targets: s.map(G).join(", ") }),
				" ",
				a && H("routing.next", {
					target: G(a.tier),
					time: j(a.in_s)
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
	let { at: t, agent: n, queue: r, outcome: i, reasons: a, runner_up: o, skipped: s } = e, c = C(a?.levels), l = a?.tier ? [
		H("routing.chosen", {
			count: a.eligible,
			idle: j(a.idle_s)
		}),
		c && H("routing.skills", { skills: c }),
		H("routing.tier", {
			tier: a.tier,
			queue: O(N(r)),
			ahead: a.ahead
		}),
		o && H("routing.runnerUp", { name: O(h(o)) })
	] : [H(a ? "routing.preferred" : "routing.unknown")];
	return y("div", {
		class: "decision",
		children: [
			y("p", {
				class: "row",
				children: [y("b", {
					class: "grow cut",
					dir: "auto",
					children: h(n ?? "")
				}), y("span", {
					class: "soft",
					children: [
						H(`outcome.${i}`),
						", ",
						te(Date.parse(t))
					]
				})]
			}),
			y("p", { children: l.filter(Boolean).join(" ") }),
			s.map((e) => y("p", {
				class: "soft",
				children: H("routing.skipped", {
					name: O(h(e.agent ?? "")),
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
	let e = M.value?.queues ?? [], t = M.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: N(e),
		group: H("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(N).join(", "),
		group: H("hand.colleague")
	}))];
}
function or({ asks: { session: e, name: t }, supervisor: n }) {
	let r = P(""), i = P(""), a = ar(), o = () => n.dialog.value = null, s = (t) => {
		let r = new FormData(t), s = String(r.get("target") ?? "").trim(), c = st(a, s);
		if (!c) {
			i.value = H("hand.unknown", { name: O(s) });
			return;
		}
		let [l = "", u = ""] = c.value.split(/ (.*)/s);
		o(), n.transfer(e, l === "agent" ? { agent: u } : { queue: u }, c.label, String(r.get("word") ?? "").trim());
	}, c = H("hand.title", { name: O(t) });
	return y(z, {
		label: c,
		class: "ask",
		onClose: o,
		children: y("form", {
			onSubmit: (e) => {
				e.preventDefault(), s(e.currentTarget);
			},
			children: [
				y("h2", { children: c }),
				y(ut, {
					name: "target",
					label: H("hand.to"),
					choices: a,
					text: r.value,
					onText: (e) => {
						r.value = e, i.value = "";
					},
					trouble: i.value
				}),
				y(m, {
					label: H("hand.note"),
					name: "word",
					lines: 2
				}),
				y("div", {
					class: "row",
					children: [y(v, {
						type: "submit",
						primary: !0,
						children: H("hand.go")
					}), y(v, {
						onClick: o,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
function sr({ asks: { session: e, name: t }, supervisor: n }) {
	let r = () => n.dialog.value = null, i = H("close.title", { name: O(t) });
	return y(z, {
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
					children: [y(v, {
						type: "submit",
						primary: !0,
						children: H("act.close")
					}), y(v, {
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
	let { agent: r, nick: i, busy: a, capacity: o, reason: s, since: c } = e, l = n.followed.value.includes(r), u = O(i), p = en(e), m = e.state === "ready" ? "not_ready" : "ready", h = C(e.skills);
	return y("li", { children: [
		y("button", {
			type: "button",
			class: "link",
			"aria-pressed": l,
			title: H(l ? "agents.unfollow" : "agents.follow", { name: u }),
			onClick: () => l ? n.unfollow(r) : n.follow(r),
			children: [y("span", {
				class: "cut",
				dir: "auto",
				children: i
			}), y(et, { size: "small" })]
		}),
		t === "look" && y("span", {
			class: "soft cut grow",
			children: H("agents.lost", { count: a })
		}),
		t === "away" && y("span", {
			class: "soft cut grow",
			children: s === "no_answer" ? H("agents.noAnswer") : s
		}),
		t === "away" && p === 0 ? y("span", {
			class: "end soft",
			children: c ? j(ne(c)) : ""
		}) : y("button", {
			type: "button",
			class: "load end",
			title: H("agents.listOf", { name: u }),
			onClick: () => E({ agent: r }),
			children: [y("span", {
				class: "full",
				style: { "--t": o ? Math.min(1, p / o) : 1 }
			}), H("agents.load", {
				busy: p,
				capacity: o
			})]
		}),
		t !== "look" && D() && y(d, {
			label: H("agents.actions", { name: u }),
			icon: f,
			children: [h && y("p", {
				class: "soft",
				children: H("routing.skills", { skills: h })
			}), y(v, {
				bare: !0,
				onClick: () => void n.setAgentState(r, u, m),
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
		}), t > 0 && k.value.state !== "overdue" && y(v, {
			small: !0,
			onClick: () => E({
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
	let r = P(!1), i = b(e), a = b(n), o = a.current === n;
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
	let n = P(J), r = k.value, i = nn(V(t), r, {
		late: o.value - U.value * 1e3,
		unitOf: (e) => M.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: h
	}), { list: a, hands: s } = q(i, ({ session: e }) => e, JSON.stringify(r)), c = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), l = t.more.waiting + t.more.open;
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
						l > 0 && H("people.more", { count: l })
					] })
				]
			}),
			y(ti, { board: t }),
			a.length === 0 ? y("p", {
				class: "none",
				children: [
					H(c ? "people.noneFound" : "people.none"),
					" ",
					c && y(v, {
						small: !0,
						onClick: () => E({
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
						children: H(`people.${e}`)
					})
				}, e)) }) }), y("tbody", { children: a.slice(0, n.value).map(({ row: t, gone: n }) => y(ri, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			a.length > n.value && y(v, {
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
	let t = (e) => e === "late" ? H("people.late", { time: j(U.value) }) : H(e ? `people.${e}` : "people.all"), n = M.value?.services ?? [];
	return y("div", {
		class: "filters",
		role: "search",
		"aria-label": H("people.title"),
		children: [
			y("label", {
				class: "find",
				children: [y(a, {}), y("input", {
					type: "search",
					dir: "auto",
					placeholder: H("people.find"),
					"aria-label": H("people.find"),
					value: k.value.text ?? "",
					onInput: ({ currentTarget: e }) => E({ text: e.value })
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
				all: [["", H("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, N(e)])]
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
	let r = k.value[e] ?? "";
	return y("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => E({ [e]: t.value }),
		children: n.map(([e, t]) => y("option", {
			value: e,
			children: t
		}, e))
	});
}
function ni({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? H("people.inLine", { queue: O(N(t ?? "")) }) : n ? H(e === "after" ? "people.finishing" : "people.with", { agent: O(h(n)) }) : H("people.alone");
}
function ri({ row: e, gone: t, supervisor: n }) {
	let { session: r, nick: i, service: a, state: c, since: l } = e, u = _(i, r), d = c === "waiting" ? B(l) : null, f = d?.seconds ?? (o.value - Date.parse(l)) / 1e3;
	return y("tr", {
		class: t ? "gone" : "",
		children: [
			y("th", {
				scope: "row",
				children: y("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("act.lookAt", { name: O(u) }),
					disabled: t,
					onClick: () => n.monitor(r),
					children: u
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
					name: u,
					supervisor: n
				})]
			}),
			y("td", {
				class: "cut",
				title: e.overdue ? H("people.overdue") : void 0,
				children: [
					e.overdue && !t && y(s, {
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
				class: `n time ${d?.heat ?? ""}`,
				children: t ? "–" : j(f)
			})
		]
	});
}
function ii({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return y("span", {
		class: "acts",
		children: [
			y(v, {
				small: !0,
				onClick: () => i.monitor(e),
				children: H("act.look")
			}),
			y(v, {
				small: !0,
				title: H("act.routingLong"),
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: H("act.routing")
			}),
			t !== "after" && y(v, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: H("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && y(v, {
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
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: s } = e, c = B(i), l = N(n), u = k.value.queue === n;
	return y("tr", {
		class: c.heat,
		children: [
			y("th", {
				scope: "row",
				children: [y("span", {
					class: `tide ${c.heat}`,
					style: { "--t": c.part }
				}), y("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => E({ queue: u ? "" : n }),
					children: l
				})]
			}),
			y("td", {
				class: "n",
				children: r
			}),
			y("td", {
				class: "n time",
				children: i ? j(c.seconds) : "–"
			}),
			y("td", {
				class: "n estimate",
				children: r > 0 && typeof e.wait_s == "number" ? j(e.wait_s) : "–"
			}),
			y("td", {
				class: "hour",
				children: y(ci, { counts: tn(t, n, o.value) })
			}),
			y("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			y("td", {
				class: "n",
				children: s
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
	let r = e.summary.value.mode === "open", i = P("all"), a = r ? i.value : "staff", o = O(n);
	return y(at, {
		class: a === "staff" ? "whispers" : "",
		draft: e.draft(a),
		label: a === "staff" ? H("write.coach", { name: o }) : F("write.label"),
		hint: a === "staff" ? H("write.coach", { name: o }) : F("write.hint"),
		onSend: (t) => e.model.send(t, { audience: a }),
		onTyping: (n) => {
			a === "all" && t.send({
				op: "typing",
				session: e.session,
				on: n
			});
		},
		before: r && y("fieldset", {
			class: "switch",
			children: [y("legend", {
				class: "unseen",
				children: H("write.to")
			}), ["all", "staff"].map((t) => y("label", { children: [
				y("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: a === t,
					onChange: () => i.value = t
				}),
				t === "staff" && y(it, { size: "small" }),
				y("span", {
					class: "cut",
					children: t === "staff" ? H("write.toColleagues") : H("write.toCustomer", { name: o })
				})
			] }, t))]
		}),
		after: y(v, {
			type: "submit",
			primary: !0,
			iconLabel: F("write.send"),
			icon: l,
			class: "send"
		})
	}, a);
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
	let { model: n } = e, i = e.summary.value, a = _(i.nick, e.session), o = B(i.waitingSince), s = n.events.value.length === 0, c = i.queue ? N(i.queue) : i.service && I(i.service), l = i.agent === t.me;
	return y("article", {
		class: "seat",
		"aria-label": H("seat.title", { name: O(a) }),
		children: [
			y("header", {
				class: `tide ${o.heat}`,
				style: { "--t": o.part },
				children: [
					y("h3", {
						class: "cut",
						dir: "auto",
						children: s ? H("seat.loads") : a
					}),
					y(W, { channel: i.channel }),
					y("span", {
						class: "soft cut grow small-text",
						children: [c, i.agent && H("people.with", { agent: O(h(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && y("span", {
						class: "time",
						title: H("seat.waits", { time: j(o.seconds) }),
						children: j(o.seconds)
					}),
					!i.isClosed && !s && y(na, {
						chat: e,
						name: a,
						supervisor: t
					}),
					y(v, {
						bare: !0,
						small: !0,
						iconLabel: H("seat.leave"),
						icon: T,
						onClick: () => t.leave(e)
					})
				]
			}),
			y(dn, {
				model: n,
				canWrite: i.mode === "open" && !i.isClosed,
				children: [y(lt, { model: n }), y(ct, {
					model: n,
					explain: r,
					describeWrite: (e) => un(e) ?? H(di[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			i.isClosed ? y("p", {
				class: "under",
				children: H("seat.over")
			}) : y("footer", { children: [l ? y("p", {
				class: "under",
				children: [
					H("seat.yours"),
					" ",
					y("a", {
						...R("watch", ""),
						children: H("seat.desk")
					})
				]
			}) : y(ta, {
				chat: e,
				supervisor: t
			}), (i.mode === "coach" || i.mode === "open") && y(li, {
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
	return y(d, {
		label: H("seat.more"),
		icon: f,
		children: [
			y(v, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: H("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && y(v, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e, t.value.agent || null),
				children: H(a ? "act.taking" : "act.take")
			}),
			y(v, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "routing",
					session: e,
					name: n
				},
				children: H("act.routingLong")
			}),
			y(v, {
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
				children: [H("seats.of", { name: O(h(t)) }), y("button", {
					type: "button",
					class: "link",
					"aria-label": H("agents.unfollow", { name: h(t) }),
					onClick: () => e.unfollow(t),
					children: H("seats.stop")
				})]
			}, t)),
			y("span", { class: "grow" }),
			n > 0 && y(v, {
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
				children: H("seats.quiet", { name: O(h(e)) })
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
		this.next = Z, this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = aa(this.next, e, r);
			}
		}), this.summary = w(() => this.model.events.value.length ? this.next : Z);
	}
	draft(e) {
		return ot(this.store, `session.${this.session}.draft.${e}`);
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
		this.own = A(null), this.wanted = A(new Set()), this.before = null, this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (D() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(H("take.done"), async () => {
			let n = {
				id: i(),
				...t ? { from: t } : {}
			};
			await L("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(H("take.comes"), async () => {
			try {
				let t = {
					id: i(),
					agent: this.supervisor.me
				};
				await L("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !D() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: i(),
				session: t
			}
		};
		if (!n) return void L("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(H("take.done"), () => L("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await L("POST /v1/agents/me/state", { body: {
			id: i(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await L("POST /v1/agents/me/state", { body: {
			id: i(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, ca = 200, $ = new se("sessionStorage", "holdfast.watch."), la = class {
	constructor(e) {
		this.board = A(null), this.chats = A([]), this.followed = A($.get("followed") ?? []), this.feedback = A(null), this.dialog = A(null), this.trends = new on($), this.isUnsupported = A(!1), this.stopTrends = () => {}, this.boardRequestId = "", this.followRequests = new Map(), this.me = e.agent, this.socket = new ce(e, {
			store: $,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new sa(this);
	}
	start() {
		let e = w(() => Math.floor(o.value / 6e4));
		this.stopTrends = ie(() => {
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
		let t = new Q(e, {
			socket: this.socket,
			store: $,
			me: this.me
		});
		this.setChats([...this.chats.value, t]);
		let n = ie(() => {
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
			id: i(),
			then: "keep"
		};
		L("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = i();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: i(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(H("done.handed", { name: O(n) }), async () => {
			let n = { session: e };
			r && await L("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: i(),
					text: r
				}
			}), await L("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: i(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: i() }
		};
		await this.report(H("done.closed"), () => L("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: i(),
				state: n
			}
		};
		await this.report(H(`done.${n}`, { name: t }), () => L("POST /v1/agents/{agent}/state", r));
	}
	async report(t, n) {
		try {
			await n(), this.feedback.value = {
				text: t,
				isError: !1
			};
		} catch (t) {
			if (!(t instanceof e)) throw t;
			this.feedback.value = {
				text: r(t.details),
				isError: !0
			};
		}
	}
	onConnect() {
		x(), this.boardRequestId = i(), this.socket.send({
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
			text: r(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(M.value?.queues.map(({ queue: e }) => e));
		M.value && e.some(({ queue: e }) => !t.has(e)) && x();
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
	let t = le(() => new la(e), []);
	nt(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return y(re, {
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
							let e = k.value.unit;
							return `${de("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(U.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [y(rt, {}), H("wall.open")]
					})
				] }),
				y(no, { supervisor: t }),
				tt.value ? n ? y(da, {
					supervisor: t,
					board: n
				}) : y(io, { isOld: t.isUnsupported.value }) : y(ao, {})
			]
		}), y(ir, { supervisor: t })]
	});
}
function da({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = cn(t, k.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return y(g, { children: [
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
	let e = M.value?.units ?? [];
	if (e.length < 2) return null;
	let t = H("filter.unit");
	return y("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: k.value.unit ?? "",
		onChange: ({ currentTarget: e }) => E({ unit: e.value }),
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
			sn(Number(e.value)), E({ limit: "" });
		},
		children: t.map((e) => y("option", {
			value: e,
			children: H("filter.limitIs", { time: j(e) })
		}, e))
	});
}
function no({ supervisor: e }) {
	let t = e.feedback.value, n = P(0);
	return S(() => {
		e.feedback.value && (n.value = o.peek());
	}), S(() => {
		o.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), y("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && y(g, { children: [y("span", {
			class: "grow",
			children: t.text
		}), y(v, {
			bare: !0,
			small: !0,
			iconLabel: H("news.away"),
			icon: T,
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
			...R("watch", ""),
			children: H("seat.desk")
		})
	]
}), oo = document.getElementById("page");
await ue(navigator.languages, t), oo && n(y(
	// src/watch/Watch.tsx
	function() {
		let e = ee.value;
		return e ? y(ua, { who: e }, e.agent) : y(oe, {});
	},
	{}
), oo);
