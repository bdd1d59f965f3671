import { An as e, At as t, C as n, D as r, Dt as i, F as a, Fn as o, Ft as s, Gn as c, Ht as l, In as u, It as d, J as f, Kn as p, Ln as m, Lt as h, M as ee, Mn as g, On as _, P as v, Rn as te, Rt as y, S as ne, T as re, Tn as b, Vn as x, Vt as S, Xt as ie, Yt as ae, Zt as C, _t as oe, a as se, b as ce, c as w, cn as T, en as le, et as ue, f as E, fn as de, i as D, in as O, j as k, jn as A, jt as j, l as et, lt as M, mn as tt, o as nt, qn as rt, qt as it, r as N, rt as at, tn as ot, tt as P, u as F, vn as I, vt as st } from "./shared.js";
import { C as ct, a as lt, g as ut, m as dt, r as en, w as tn } from "./talk.js";
import { a as nn, c as L, d as rn, f as R, i as an, l as on, m as z, n as sn, o as B, p as cn, r as ln, s as un, t as dn, u as er } from "./board.js";
import { n as tr, t as nr, y as V } from "./channels.js";
// src/watch/board/Routing.tsx
var rr = 3e3;
function ir({ session: e, name: n, onClose: r }) {
	let { data: i, problem: a } = ne(() => it("GET /v1/sessions/{session}/routing", { path: { session: e } }), e, Math.floor(k.value / rr)), { value: o } = i, s = a.value ? ce(a.value) : "";
	return t(re, {
		title: z("routing.title", { name: _(n) }),
		error: s,
		onClose: r,
		children: [
			!o && !s && t("p", {
				class: "soft",
				children: z("board.waits")
			}),
			o?.waiting && t(ar, { wait: o.waiting }),
			o && o.decisions.length > 0 && t("section", {
				class: "routing",
				children: [t("h3", { children: z("routing.whyAgent") }), o.decisions.toReversed().map((e) => t(or, { decision: e }, e.seq))]
			}),
			o && !o.waiting && o.decisions.length === 0 && t("p", { children: z("routing.none") })
		]
	});
}
var H = ({ queue: e, skills: t }) => {
	let n = l(t);
	return _(n ? `${y(e)} (${n})` : y(e));
};
function ar({ wait: e }) {
	let { position: n, queue: r, wait_s: i, prefer: a, next_tier: o, signed_in: s } = e, c = [...new Map(e.tiers.map((e) => [e.queue, e])).values()];
	return t("section", {
		class: "routing",
		children: [
			t("h3", { children: z("routing.whyWaiting") }),
			t("p", { children: [
				z("routing.position", {
					position: n,
					queue: _(y(r))
				}),
				" ",
				i !== null && z("routing.estimate", { time: I(i) })
			] }),
			a?.agent && t("p", { children: z("routing.prefers", {
				name: _(j(a.agent)),
				time: I(a.remaining_s)
			}) }),
			t("p", { children: [
				z("routing.targets", { targets: c.map(H).join(", ") }),
				" ",
				o && z("routing.next", {
					target: H(o.tier),
					time: I(o.in_s)
				})
			] }),
			t("p", { children: t("b", { children: s ? z("routing.eligible", {
				eligible: e.eligible,
				signedIn: s
			}) : z("routing.nobody") }) }),
			e.excluded.map(({ cause: e, agents: n }) => t("p", {
				class: "row",
				children: [
					t("span", {
						class: "grow",
						children: z(`cause.${e}`)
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
function or({ decision: e }) {
	let { at: n, agent: r, queue: i, outcome: a, reasons: o, runner_up: s, skipped: c } = e, u = l(o?.levels), d = o?.tier ? [
		z("routing.chosen", {
			count: o.eligible,
			idle: I(o.idle_s)
		}),
		u && z("routing.skills", { skills: u }),
		z("routing.tier", {
			tier: o.tier,
			queue: _(y(i)),
			ahead: o.ahead
		}),
		s && z("routing.runnerUp", { name: _(j(s)) })
	] : [z(o ? "routing.preferred" : "routing.unknown")];
	return t("div", {
		class: "decision",
		children: [
			t("p", {
				class: "row",
				children: [t("b", {
					class: "grow cut",
					dir: "auto",
					children: j(r ?? "")
				}), t("span", {
					class: "soft",
					children: [
						z(`outcome.${a}`),
						", ",
						tt(Date.parse(n))
					]
				})]
			}),
			t("p", { children: d.filter(Boolean).join(" ") }),
			c.map((e) => t("p", {
				class: "soft",
				children: z("routing.skipped", {
					name: _(j(e.agent ?? "")),
					cause: z(`cause.${e.cause}`)
				})
			}, e.agent))
		]
	});
}
// src/watch/Asks.tsx
function sr({ supervisor: e }) {
	let n = e.dialog.value;
	return n ? n.what === "routing" ? t(ir, {
		...n,
		onClose: () => e.dialog.value = null
	}) : n.what === "hand" ? t(lr, {
		asks: n,
		supervisor: e
	}, n.session) : t(ur, {
		asks: n,
		supervisor: e
	}) : null;
}
function cr() {
	let e = s.value?.queues ?? [], t = s.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: y(e),
		group: z("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(y).join(", "),
		group: z("hand.colleague")
	}))];
}
function lr({ asks: { session: e, name: n }, supervisor: i }) {
	let o = A(""), s = A(""), c = cr(), l = () => i.dialog.value = null, u = (t) => {
		let n = new FormData(t), r = String(n.get("target") ?? "").trim(), a = lt(c, r);
		if (!a) {
			s.value = z("hand.unknown", { name: _(r) });
			return;
		}
		let [o = "", u = ""] = a.value.split(/ (.*)/s);
		l(), i.transfer(e, o === "agent" ? { agent: u } : { queue: u }, a.label, String(n.get("word") ?? "").trim());
	}, d = z("hand.title", { name: _(n) });
	return t(r, {
		label: d,
		class: "ask",
		onClose: l,
		children: t("form", {
			onSubmit: (e) => {
				e.preventDefault(), u(e.currentTarget);
			},
			children: [
				t("h2", { children: d }),
				t(en, {
					name: "target",
					label: z("hand.to"),
					choices: c,
					text: o.value,
					onText: (e) => {
						o.value = e, s.value = "";
					},
					trouble: s.value
				}),
				t(a, {
					label: z("hand.note"),
					name: "word",
					lines: 2
				}),
				t("div", {
					class: "row",
					children: [t(v, {
						type: "submit",
						primary: !0,
						children: z("hand.go")
					}), t(v, {
						onClick: l,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
function ur({ asks: { session: e, name: n }, supervisor: i }) {
	let a = () => i.dialog.value = null, o = z("close.title", { name: _(n) });
	return t(r, {
		label: o,
		class: "ask",
		onClose: a,
		children: t("form", {
			onSubmit: (t) => {
				t.preventDefault(), a(), i.close(e);
			},
			children: [
				t("h2", { children: o }),
				t("p", { children: z("close.what") }),
				t("div", {
					class: "row",
					children: [t(v, {
						type: "submit",
						primary: !0,
						children: z("act.close")
					}), t(v, {
						onClick: a,
						children: z("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function U({ agents: e, supervisor: n }) {
	let r = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, i = [...er(e)].filter(([, e]) => e.length > 0);
	return t("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			t("h2", {
				id: "agents",
				children: [
					z("agents.title"),
					" ",
					t("span", { children: z("agents.signedIn", { count: r }) })
				]
			}),
			i.length === 0 && t("p", {
				class: "none",
				children: z("agents.none")
			}),
			i.map(([e, r]) => t("div", {
				class: "group",
				children: [t("h3", { children: [
					z(`agents.${e}`),
					" ",
					t("span", { children: r.length })
				] }), t("ul", {
					class: e === "look" ? "one" : "",
					children: r.map((r) => t(dr, {
						row: r,
						group: e,
						supervisor: n
					}, r.agent))
				})]
			}, e))
		]
	});
}
function dr({ row: e, group: n, supervisor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: c, since: u } = e, f = r.followed.value.includes(i), p = _(a), m = rn(e), h = e.state === "ready" ? "not_ready" : "ready", g = l(e.skills);
	return t("li", { children: [
		t("button", {
			type: "button",
			class: "link",
			"aria-pressed": f,
			title: z(f ? "agents.unfollow" : "agents.follow", { name: p }),
			onClick: () => f ? r.unfollow(i) : r.follow(i),
			children: [t("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), t(ue, { size: "small" })]
		}),
		n === "look" && t("span", {
			class: "soft cut grow",
			children: z("agents.lost", { count: o })
		}),
		n === "away" && t("span", {
			class: "soft cut grow",
			children: c === "no_answer" ? z("agents.noAnswer") : c
		}),
		n === "away" && m === 0 ? t("span", {
			class: "end soft",
			children: u ? I(ee(u)) : ""
		}) : t("button", {
			type: "button",
			class: "load end",
			title: z("agents.listOf", { name: p }),
			onClick: () => N({ agent: i }),
			children: [t("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, m / s) : 1 }
			}), z("agents.load", {
				busy: m,
				capacity: s
			})]
		}),
		n !== "look" && d() && t(E, {
			label: z("agents.actions", { name: p }),
			icon: M,
			children: [g && t("p", {
				class: "soft",
				children: z("routing.skills", { skills: g })
			}), t(v, {
				bare: !0,
				onClick: () => void r.setAgentState(i, p, h),
				children: z(`agents.${h}`)
			})]
		})
	] });
}
// src/watch/board/Overdue.tsx
function ei({ board: e }) {
	let n = R(e).filter(({ overdue: e }) => e).length;
	return t("div", {
		role: "alert",
		class: n ? "news bad" : "news",
		children: [n > 0 && t("span", {
			class: "grow",
			children: z("overdue.count", { count: n })
		}), n > 0 && D.value.state !== "overdue" && t(v, {
			small: !0,
			onClick: () => N({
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
	let r = A(!1), i = x(e), a = x(n), o = a.current === n;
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
function ri({ supervisor: e, board: n }) {
	let r = A(G), i = D.value, a = on(R(n), i, {
		late: k.value - B.value * 1e3,
		unitOf: (e) => s.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: j
	}), { list: o, hands: c } = W(a, ({ session: e }) => e, JSON.stringify(i)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => i[e]), u = n.more.waiting + n.more.open;
	return t("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			t("h2", {
				id: "people",
				children: [
					z("people.title"),
					" ",
					t("span", { children: [
						z("people.count", { count: a.length }),
						" ",
						u > 0 && z("people.more", { count: u })
					] })
				]
			}),
			t(ii, { board: n }),
			o.length === 0 ? t("p", {
				class: "none",
				children: [
					z(l ? "people.noneFound" : "people.none"),
					" ",
					l && t(v, {
						small: !0,
						onClick: () => N({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: z("people.clear")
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
						children: z(`people.${e}`)
					})
				}, e)) }) }), t("tbody", { children: o.slice(0, r.value).map(({ row: n, gone: r }) => t(oi, {
					row: n,
					gone: r,
					supervisor: e
				}, n.session)) })]
			}),
			o.length > r.value && t(v, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += G,
				children: z("people.rest", { count: Math.min(G, o.length - r.value) })
			})
		]
	});
}
function ii({ board: e }) {
	let n = (e) => e === "late" ? z("people.late", { time: I(B.value) }) : z(e ? `people.${e}` : "people.all"), r = s.value?.services ?? [];
	return t("div", {
		class: "filters",
		role: "search",
		"aria-label": z("people.title"),
		children: [
			t("label", {
				class: "find",
				children: [t(oe, {}), t("input", {
					type: "search",
					dir: "auto",
					placeholder: z("people.find"),
					"aria-label": z("people.find"),
					value: D.value.text ?? "",
					onInput: ({ currentTarget: e }) => N({ text: e.value })
				})]
			}),
			t(K, {
				name: "state",
				label: z("people.state"),
				all: ni.map((e) => [e, n(e)])
			}),
			t(K, {
				name: "queue",
				label: z("people.queue"),
				all: [["", z("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, y(e)])]
			}),
			r.length > 1 && t(K, {
				name: "service",
				label: z("people.service"),
				all: [["", z("people.anyService")], ...r.map(({ service: e }) => [e, S(e)])]
			}),
			t(K, {
				name: "agent",
				label: z("people.agent"),
				all: [["", z("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: n, all: r }) {
	let i = D.value[e] ?? "";
	return t("select", {
		class: `pick ${i ? "on" : ""}`,
		"aria-label": n,
		title: n,
		value: i,
		onChange: ({ currentTarget: t }) => N({ [e]: t.value }),
		children: r.map(([e, n]) => t("option", {
			value: e,
			children: n
		}, e))
	});
}
function ai({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? z("people.inLine", { queue: _(y(t ?? "")) }) : n ? z(e === "after" ? "people.finishing" : "people.with", { agent: _(j(n)) }) : z("people.alone");
}
function oi({ row: e, gone: n, supervisor: r }) {
	let { session: a, nick: o, service: s, state: c, since: l } = e, u = o || z("people.customer"), d = c === "waiting" ? L(l) : null, f = d?.seconds ?? (k.value - Date.parse(l)) / 1e3;
	return t("tr", {
		class: n ? "gone" : "",
		children: [
			t("th", {
				scope: "row",
				children: t("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: z("act.lookAt", { name: _(u) }),
					disabled: n,
					onClick: () => r.monitor(a),
					children: u
				})
			}),
			t("td", {
				class: "middle",
				children: [t("span", {
					class: "calm cut soft",
					dir: "auto",
					children: [
						t(V, { channel: e.channel }),
						" ",
						S(s)
					]
				}), !n && t(si, {
					row: e,
					name: u,
					supervisor: r
				})]
			}),
			t("td", {
				class: "cut",
				title: e.overdue ? z("people.overdue") : void 0,
				children: [
					e.overdue && !n && t(i, {
						size: "small",
						class: "overdue"
					}),
					e.overdue && !n && t("span", {
						class: "unseen",
						children: z("people.overdue")
					}),
					n ? z("people.gone") : ai(e)
				]
			}),
			t("td", {
				class: `n time ${d?.heat ?? ""}`,
				children: n ? "–" : I(f)
			})
		]
	});
}
function si({ row: { session: e, state: n, agent: r }, name: i, supervisor: a }) {
	let { take: o } = a, s = o.wanted.value.has(e);
	return t("span", {
		class: "acts",
		children: [
			t(v, {
				small: !0,
				onClick: () => a.monitor(e),
				children: z("act.look")
			}),
			t(v, {
				small: !0,
				title: z("act.routingLong"),
				onClick: () => a.dialog.value = {
					what: "routing",
					session: e,
					name: i
				},
				children: z("act.routing")
			}),
			n !== "after" && t(v, {
				small: !0,
				onClick: () => a.dialog.value = {
					what: "hand",
					session: e,
					name: i
				},
				children: z("act.hand")
			}),
			n !== "after" && r !== a.me && (s || o.isPossible) && t(v, {
				small: !0,
				disabled: s,
				onClick: () => void o.go(e, r),
				children: z(s ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function ci({ queues: e, trend: n }) {
	let { list: r, hands: i } = W(cn(e), ({ queue: e }) => e);
	return t("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [t("h2", {
			id: "queues",
			children: [
				z("queues.title"),
				" ",
				t("span", { children: z("queues.order") })
			]
		}), e.length === 0 ? t("p", {
			class: "none",
			children: z("queues.none")
		}) : t("table", {
			class: "queues",
			...i,
			children: [t("thead", { children: t("tr", { children: [
				t("th", {
					scope: "col",
					children: t("span", {
						class: "unseen",
						children: z("queues.name")
					})
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: z("queues.line")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: z("queues.longest")
				}),
				t("th", {
					scope: "col",
					class: "n estimate",
					children: z("queues.estimate")
				}),
				t("th", {
					scope: "col",
					class: "hour",
					children: z("queues.hour")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: z("queues.room")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: z("queues.staffed")
				})
			] }) }), t("tbody", { children: r.map(({ row: e }) => t(li, {
				row: e,
				trend: n
			}, e.queue)) })]
		})]
	});
}
function li({ row: e, trend: n }) {
	let { queue: r, waiting: i, longest_since: a, ready: o, staffed: s } = e, c = L(a), l = y(r), u = D.value.queue === r;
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
					title: z("queues.show", { queue: l }),
					"aria-pressed": u,
					onClick: () => N({ queue: u ? "" : r }),
					children: l
				})]
			}),
			t("td", {
				class: "n",
				children: i
			}),
			t("td", {
				class: "n time",
				children: a ? I(c.seconds) : "–"
			}),
			t("td", {
				class: "n estimate",
				children: i > 0 && typeof e.wait_s == "number" ? I(e.wait_s) : "–"
			}),
			t("td", {
				class: "hour",
				children: t(di, { counts: an(n, r, k.value) })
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
var q = 110, ui = 20;
function di({ counts: e }) {
	let n = Math.max(0, ...e.map((e) => e ?? 0)), r = q / (e.length - 1), i = (e, t) => `${(t * r).toFixed(1)} ${(18 - e / Math.max(4, n) * 16).toFixed(1)}`, a = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${i(t, n)}`).join("");
	return t("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${ui}`,
		role: "img",
		"aria-label": z("queues.hourIs", { most: n }),
		children: t("path", { d: a })
	});
}
// src/watch/monitored/ChatComposer.tsx
function ea({ chat: e, socket: n, name: r }) {
	let i = e.summary.value.mode === "open", a = A("all"), o = i ? a.value : "staff", s = _(r);
	return t(tn, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? z("write.coach", { name: s }) : b("write.label"),
		hint: o === "staff" ? z("write.coach", { name: s }) : b("write.hint"),
		onSend: (t) => e.model.send(t, { audience: o }),
		onTyping: (t) => {
			o === "all" && n.send({
				op: "typing",
				session: e.session,
				on: t
			});
		},
		before: i && t("fieldset", {
			class: "switch",
			children: [t("legend", {
				class: "unseen",
				children: z("write.to")
			}), ["all", "staff"].map((n) => t("label", { children: [
				t("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === n,
					onChange: () => a.value = n
				}),
				n === "staff" && t(P, { size: "small" }),
				t("span", {
					class: "cut",
					children: n === "staff" ? z("write.toColleagues") : z("write.toCustomer", { name: s })
				})
			] }, n))]
		}),
		after: t(v, {
			type: "submit",
			primary: !0,
			iconLabel: b("write.send"),
			icon: st,
			class: "send"
		})
	}, o);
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
function ra({ chat: e, supervisor: r }) {
	let { model: i } = e, a = e.summary.value, o = a.nick || z("people.customer"), s = L(a.waitingSince), c = i.events.value.length === 0, l = a.queue ? y(a.queue) : a.service && S(a.service), u = a.agent === r.me;
	return t("article", {
		class: "seat",
		"aria-label": z("seat.title", { name: _(o) }),
		children: [
			t("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					t("h3", {
						class: "cut",
						dir: "auto",
						children: c ? z("seat.loads") : o
					}),
					t(V, { channel: a.channel }),
					t("span", {
						class: "soft cut grow small-text",
						children: [l, a.agent && z("people.with", { agent: _(j(a.agent)) })].filter(Boolean).join(" · ")
					}),
					a.waitingSince && t("span", {
						class: "time",
						title: z("seat.waits", { time: I(s.seconds) }),
						children: I(s.seconds)
					}),
					!a.isClosed && !c && t(aa, {
						chat: e,
						name: o,
						supervisor: r
					}),
					t(v, {
						bare: !0,
						small: !0,
						iconLabel: z("seat.leave"),
						icon: f,
						onClick: () => r.leave(e)
					})
				]
			}),
			t(nr, {
				model: i,
				canWrite: a.mode === "open" && !a.isClosed,
				children: [t(dt, { model: i }), t(ut, {
					model: i,
					explain: n,
					describeWrite: (e) => tr(e) ?? z(na[e.frame.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			a.isClosed ? t("p", {
				class: "under",
				children: z("seat.over")
			}) : t("footer", { children: [u ? t("p", {
				class: "under",
				children: [
					z("seat.yours"),
					" ",
					t("a", {
						...F("watch", ""),
						children: z("seat.desk")
					})
				]
			}) : t(ia, {
				chat: e,
				supervisor: r
			}), (a.mode === "coach" || a.mode === "open") && t(ea, {
				chat: e,
				socket: r.socket,
				name: o
			})] })
		]
	});
}
function ia({ chat: e, supervisor: n }) {
	let { mode: r } = e.summary.value;
	return t("fieldset", {
		class: "switch",
		children: [t("legend", {
			class: "unseen",
			children: z("seat.part")
		}), ta.map((i) => t("label", { children: [t("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: r === i,
			onChange: () => n.join(e, i)
		}), z(`seat.${i}`)] }, i))]
	});
}
function aa({ chat: { session: e, summary: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return t(E, {
		label: z("seat.more"),
		icon: M,
		children: [
			t(v, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: z("act.hand")
			}),
			n.value.agent !== i.me && (o || a.isPossible) && t(v, {
				bare: !0,
				disabled: o,
				onClick: () => void a.go(e, n.value.agent || null),
				children: z(o ? "act.taking" : "act.take")
			}),
			t(v, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "routing",
					session: e,
					name: r
				},
				children: z("act.routingLong")
			}),
			t(v, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "close",
					session: e,
					name: r
				},
				children: z("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function oa({ supervisor: e }) {
	let n = e.chats.value, r = n.filter(({ summary: e }) => e.value.isOver).length, i = e.followed.value.filter((e) => !n.some(({ followed: t }) => t === e));
	return t("section", {
		class: "seats",
		"aria-label": z("seats.title"),
		children: [(e.followed.value.length > 0 || r > 0) && t("header", { children: [
			e.followed.value.map((n) => t("span", {
				class: "chip",
				children: [z("seats.of", { name: _(j(n)) }), t("button", {
					type: "button",
					class: "link",
					"aria-label": z("agents.unfollow", { name: j(n) }),
					onClick: () => e.unfollow(n),
					children: z("seats.stop")
				})]
			}, n)),
			t("span", { class: "grow" }),
			r > 0 && t(v, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: z("seats.clear", { count: r })
			})
		] }), t("div", {
			class: "grid",
			children: [n.map((n) => t(ra, {
				chat: n,
				supervisor: e
			}, n.session)), i.map((e) => t("p", {
				class: "seat none",
				children: z("seats.quiet", { name: _(j(e)) })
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
		O(this, "session", void 0), O(this, "model", void 0), O(this, "summary", void 0), O(this, "followed", void 0), O(this, "store", void 0), O(this, "next", J), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = ca(this.next, e, r);
			}
		}), this.summary = o(() => this.model.events.value.length ? this.next : J);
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
		O(this, "own", m(null)), O(this, "wanted", m(new Set())), O(this, "supervisor", void 0), O(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0, load: n = t } = this.own.value ?? {};
		return n + this.wanted.value.size < e;
	}
	async go(e, t) {
		this.want(e, !0), await (d() ? this.pull(e, t) : this.transferToSelf(e));
	}
	async pull(e, t) {
		await this.supervisor.report(z("take.done"), async () => {
			let n = {
				id: T(),
				...t ? { from: t } : {}
			};
			await C("POST /v1/sessions/{session}/pull", {
				path: { session: e },
				body: n
			}), this.supervisor.monitor(e);
		}), this.want(e, !1);
	}
	async transferToSelf(e) {
		await this.supervisor.report(z("take.comes"), async () => {
			try {
				let t = {
					id: T(),
					agent: this.supervisor.me
				};
				await C("POST /v1/sessions/{session}/transfer", {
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
		e && (this.own.value = e), t && !d() && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: T(),
				session: t
			}
		};
		if (!n) return void C("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(z("take.done"), () => C("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await C("POST /v1/agents/me/state", { body: {
			id: T(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await C("POST /v1/agents/me/state", { body: {
			id: T(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, X = 200, Z = new le("sessionStorage", "holdfast.watch."), da = class {
	constructor(e) {
		O(this, "socket", void 0), O(this, "board", m(null)), O(this, "chats", m([])), O(this, "followed", m(Z.get("followed") ?? [])), O(this, "feedback", m(null)), O(this, "dialog", m(null)), O(this, "trends", new ln(Z)), O(this, "take", void 0), O(this, "me", void 0), O(this, "isUnsupported", m(!1)), O(this, "stopTrends", () => {}), O(this, "boardRequestId", ""), O(this, "followRequests", new Map()), this.me = e.agent, this.socket = new se(e, {
			store: Z,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ua(this);
	}
	start() {
		let e = o(() => Math.floor(k.value / 6e4));
		this.stopTrends = u(() => {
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
		let n = u(() => {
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
			id: T(),
			then: "keep"
		};
		C("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = T();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: T(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(z("done.handed", { name: _(n) }), async () => {
			let n = { session: e };
			r && await C("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: T(),
					text: r
				}
			}), await C("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: T(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: T() }
		};
		await this.report(z("done.closed"), () => C("POST /v1/sessions/{session}/close", t));
	}
	async setAgentState(e, t, n) {
		let r = {
			path: { agent: e },
			body: {
				id: T(),
				state: n
			}
		};
		await this.report(z(`done.${n}`, { name: t }), () => C("POST /v1/agents/{agent}/state", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ot)) throw e;
			this.feedback.value = {
				text: n(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		h(), this.boardRequestId = T(), this.socket.send({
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
		s.value && e.some(({ queue: e }) => !t.has(e)) && h();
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
	let n = te(() => new da(e), []);
	c(() => (n.start(), () => n.stop()), []);
	let r = n.board.value, i = n.chats.value.length > 0 || n.followed.value.length > 0;
	return t(w, {
		page: "watch",
		socket: n.socket,
		status: t(io, { supervisor: n }),
		children: [t("main", {
			class: `page ${i ? "watching" : ""}`,
			children: [
				t("header", { children: [
					t("h1", { children: z("title") }),
					t(no, {}),
					t(Q, {}),
					t("span", { class: "grow" }),
					t("a", {
						class: "button bare low",
						href: function() {
							let e = D.value.unit;
							return `${et("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(B.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [t(at, {}), z("wall.open")]
					})
				] }),
				t(ro, { supervisor: n }),
				ae.value ? r ? t(to, {
					supervisor: n,
					board: r
				}) : t(ao, { isOld: n.isUnsupported.value }) : t(oo, {})
			]
		}), t(sr, { supervisor: n })]
	});
}
function to({ supervisor: e, board: n }) {
	let r = e.trends.trend.value, i = dn(n, D.value.unit ?? ""), a = e.chats.value.length > 0 || e.followed.value.length > 0;
	return t(p, { children: [
		n.partial && t("p", {
			class: "notice",
			role: "status",
			children: z("board.partial")
		}),
		t(ei, { board: n }),
		t(sn, {
			board: i,
			trend: r
		}),
		t("div", {
			class: "split",
			children: [t("div", {
				class: "stack",
				children: [
					t(ci, {
						queues: i.queues,
						trend: r
					}),
					t(ri, {
						supervisor: e,
						board: n
					}),
					a && t(U, {
						agents: i.agents,
						supervisor: e
					})
				]
			}), a ? t(oa, { supervisor: e }) : t(U, {
				agents: i.agents,
				supervisor: e
			})]
		})
	] });
}
function no() {
	let e = s.value?.units ?? [];
	if (e.length < 2) return null;
	let n = z("filter.unit");
	return t("select", {
		class: "pick",
		"aria-label": n,
		title: n,
		value: D.value.unit ?? "",
		onChange: ({ currentTarget: e }) => N({ unit: e.value }),
		children: [t("option", {
			value: "",
			children: z("filter.units")
		}), e.map(({ unit: e, title: n }) => t("option", {
			value: e,
			children: n || e
		}, e))]
	});
}
function Q() {
	let e = z("filter.limit"), n = [...new Set([...nn, B.value])].sort((e, t) => e - t);
	return t("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: B.value,
		onChange: ({ currentTarget: e }) => {
			un(Number(e.value)), N({ limit: "" });
		},
		children: n.map((e) => t("option", {
			value: e,
			children: z("filter.limitIs", { time: I(e) })
		}, e))
	});
}
function ro({ supervisor: e }) {
	let n = e.feedback.value, r = A(0);
	return g(() => {
		e.feedback.value && (r.value = k.peek());
	}), g(() => {
		k.value - r.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), t("div", {
		role: n?.isError ? "alert" : "status",
		class: `news ${n?.isError ? "bad" : ""}`,
		children: n && t(p, { children: [t("span", {
			class: "grow",
			children: n.text
		}), t(v, {
			bare: !0,
			small: !0,
			iconLabel: z("news.away"),
			icon: f,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function io({ supervisor: e }) {
	let n = e.take.own.value?.busy ?? 0;
	return t("span", { children: n ? z("status.own", { count: n }) : z("status.watch") });
}
var ao = ({ isOld: e }) => t("p", {
	class: "empty",
	role: "status",
	children: z(e ? "board.old" : "board.waits")
}), oo = () => t("div", {
	class: "empty",
	children: [
		t("h2", { children: z("need.supervisor") }),
		t("p", { children: z("need.how") }),
		t("a", {
			...F("watch", ""),
			children: z("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await e(navigator.languages, de), $ && rt(t(
	// src/watch/Watch.tsx
	function() {
		let e = ie.value;
		return e ? t(eo, { who: e }, e.agent) : t(nt, {});
	},
	{}
), $);
