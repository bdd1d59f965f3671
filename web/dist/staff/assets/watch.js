import { $ as e, $t as t, Bt as n, C as r, Ct as i, D as a, E as o, H as s, Ht as c, It as l, J as u, Kt as d, L as f, M as p, Mt as m, Nt as h, O as g, P as _, Pt as ee, Q as te, S as v, U as y, V as ne, Xt as b, Z as re, _t as ie, a as ae, b as oe, c as se, cn as x, dn as S, dt as C, fn as w, ht as ce, i as le, it as ue, j as T, k as E, l as de, ln as et, mn as tt, mt as nt, n as D, nn as O, o as rt, on as k, pn as A, q as j, rn as M, rt as N, s as P, sn as F, t as I, tn as L, u as R, w as it, wt as at, y as ot, yt as st, z } from "./shared.js";
import { a as ct, c as B, d as lt, f as ut, i as dt, l as en, n as tn, o as V, p as H, r as nn, s as rn, t as an, u as on } from "./board.js";
// src/watch/Asks.tsx
function sn({ supervisor: e }) {
	let t = e.dialog.value;
	return t ? t.what === "hand" ? m(ln, {
		asks: t,
		supervisor: e
	}, t.session) : m(un, {
		asks: t,
		supervisor: e
	}) : null;
}
function cn() {
	let e = a.value?.queues ?? [], t = a.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: E(e),
		group: H("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(E).join(", "),
		group: H("hand.colleague")
	}))];
}
function ln({ asks: { session: e, name: n }, supervisor: i }) {
	let a = O(""), o = O(""), s = cn(), c = () => i.dialog.value = null, l = (n) => {
		let r = new FormData(n), a = String(r.get("target") ?? "").trim(), l = it(s, a);
		if (!l) {
			o.value = H("hand.unknown", { name: t(a) });
			return;
		}
		let [u = "", d = ""] = l.value.split(/ (.*)/s);
		c(), i.transfer(e, u === "agent" ? { agent: d } : { queue: d }, l.label, String(r.get("word") ?? "").trim());
	}, u = H("hand.title", { name: t(n) });
	return m(v, {
		label: u,
		class: "ask",
		onClose: c,
		children: m("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				m("h2", { children: u }),
				m(r, {
					name: "target",
					label: H("hand.to"),
					choices: s,
					text: a.value,
					onText: (e) => {
						a.value = e, o.value = "";
					},
					trouble: o.value
				}),
				m(ue, {
					label: H("hand.note"),
					name: "word",
					lines: 2
				}),
				m("div", {
					class: "row",
					children: [m(N, {
						type: "submit",
						primary: !0,
						children: H("hand.go")
					}), m(N, {
						onClick: c,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
function un({ asks: { session: e, name: n }, supervisor: r }) {
	let i = () => r.dialog.value = null, a = H("close.title", { name: t(n) });
	return m(v, {
		label: a,
		class: "ask",
		onClose: i,
		children: m("form", {
			onSubmit: (t) => {
				t.preventDefault(), i(), r.close(e);
			},
			children: [
				m("h2", { children: a }),
				m("p", { children: H("close.what") }),
				m("div", {
					class: "row",
					children: [m(N, {
						type: "submit",
						primary: !0,
						children: H("act.close")
					}), m(N, {
						onClick: i,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function U({ agents: e, supervisor: t }) {
	let n = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, r = [...on(e)].filter(([, e]) => e.length > 0);
	return m("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			m("h2", {
				id: "agents",
				children: [
					H("agents.title"),
					" ",
					m("span", { children: H("agents.signedIn", { count: n }) })
				]
			}),
			r.length === 0 && m("p", {
				class: "none",
				children: H("agents.none")
			}),
			r.map(([e, n]) => m("div", {
				class: "group",
				children: [m("h3", { children: [
					H(`agents.${e}`),
					" ",
					m("span", { children: n.length })
				] }), m("ul", {
					class: e === "look" ? "one" : "",
					children: n.map((n) => m(dn, {
						row: n,
						group: e,
						supervisor: t
					}, n.agent))
				})]
			}, e))
		]
	});
}
function dn({ row: e, group: n, supervisor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: c, since: l } = e, f = r.followed.value.includes(i), p = t(a);
	return m("li", { children: [
		m("button", {
			type: "button",
			class: "link",
			"aria-pressed": f,
			title: H(f ? "agents.unfollow" : "agents.follow", { name: p }),
			onClick: () => f ? r.unfollow(i) : r.follow(i),
			children: [m("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), m(nt, { size: "small" })]
		}),
		n === "look" && m("span", {
			class: "soft cut grow",
			children: H("agents.lost", { count: o })
		}),
		n === "away" && m("span", {
			class: "soft cut grow",
			children: c
		}),
		n === "away" && o === 0 ? m("span", {
			class: "end soft",
			children: l ? d(u(l)) : ""
		}) : m("button", {
			type: "button",
			class: "load end",
			title: H("agents.listOf", { name: p }),
			onClick: () => I({ agent: i }),
			children: [m("span", {
				class: "full",
				style: { "--t": s ? Math.min(1, o / s) : 1 }
			}), H("agents.load", {
				busy: o,
				capacity: s
			})]
		})
	] });
}
// src/watch/board/still.ts
function er(e, t, n) {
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
	let r = O(!1), i = S(e), a = S(n), o = a.current === n;
	a.current = n;
	let s = r.value && o ? er(i.current, e, t) : e.map((e) => ({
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
var G = 50, tr = [
	"",
	"late",
	"waiting",
	"open",
	"after"
];
function nr({ supervisor: e, board: t }) {
	let n = O(G), r = D.value, i = en(lt(t), r, {
		late: j.value - V.value * 1e3,
		unitOf: (e) => a.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: o
	}), { list: s, hands: c } = W(i, ({ session: e }) => e, JSON.stringify(r)), l = [
		"state",
		"queue",
		"service",
		"agent",
		"text"
	].some((e) => r[e]), u = t.more.waiting + t.more.open;
	return m("section", {
		class: "card people",
		"aria-labelledby": "people",
		children: [
			m("h2", {
				id: "people",
				children: [
					H("people.title"),
					" ",
					m("span", { children: [
						H("people.count", { count: i.length }),
						" ",
						u > 0 && H("people.more", { count: u })
					] })
				]
			}),
			m(rr, { board: t }),
			s.length === 0 ? m("p", {
				class: "none",
				children: [
					H(l ? "people.noneFound" : "people.none"),
					" ",
					l && m(N, {
						small: !0,
						onClick: () => I({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: H("people.clear")
					})
				]
			}) : m("table", {
				class: "waits",
				...c,
				children: [m("thead", { children: m("tr", { children: [
					"who",
					"service",
					"where",
					"time"
				].map((e) => m("th", {
					scope: "col",
					class: e,
					children: m("span", {
						class: "unseen",
						children: H(`people.${e}`)
					})
				}, e)) }) }), m("tbody", { children: s.slice(0, n.value).map(({ row: t, gone: n }) => m(ar, {
					row: t,
					gone: n,
					supervisor: e
				}, t.session)) })]
			}),
			s.length > n.value && m(N, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => n.value += G,
				children: H("people.rest", { count: Math.min(G, s.length - n.value) })
			})
		]
	});
}
function rr({ board: e }) {
	let t = (e) => e === "late" ? H("people.late", { time: d(V.value) }) : H(e ? `people.${e}` : "people.all"), n = a.value?.services ?? [];
	return m("div", {
		class: "filters",
		role: "search",
		"aria-label": H("people.title"),
		children: [
			m("label", {
				class: "find",
				children: [m(i, {}), m("input", {
					type: "search",
					dir: "auto",
					placeholder: H("people.find"),
					"aria-label": H("people.find"),
					value: D.value.text ?? "",
					onInput: ({ currentTarget: e }) => I({ text: e.value })
				})]
			}),
			m(K, {
				name: "state",
				label: H("people.state"),
				all: tr.map((e) => [e, t(e)])
			}),
			m(K, {
				name: "queue",
				label: H("people.queue"),
				all: [["", H("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, E(e)])]
			}),
			n.length > 1 && m(K, {
				name: "service",
				label: H("people.service"),
				all: [["", H("people.anyService")], ...n.map(({ service: e }) => [e, T(e)])]
			}),
			m(K, {
				name: "agent",
				label: H("people.agent"),
				all: [["", H("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: t, all: n }) {
	let r = D.value[e] ?? "";
	return m("select", {
		class: `pick ${r ? "on" : ""}`,
		"aria-label": t,
		title: t,
		value: r,
		onChange: ({ currentTarget: t }) => I({ [e]: t.value }),
		children: n.map(([e, t]) => m("option", {
			value: e,
			children: t
		}, e))
	});
}
function ir({ state: e, queue: n, agent: r }) {
	return e === "waiting" ? H("people.inLine", { queue: t(E(n ?? "")) }) : r ? H(e === "after" ? "people.finishing" : "people.with", { agent: t(o(r)) }) : H("people.alone");
}
function ar({ row: e, gone: n, supervisor: r }) {
	let { session: i, nick: a, service: o, state: s, since: c } = e, l = a || H("people.customer"), u = s === "waiting" ? B(c) : null, f = u?.seconds ?? (j.value - Date.parse(c)) / 1e3;
	return m("tr", {
		class: n ? "gone" : "",
		children: [
			m("th", {
				scope: "row",
				children: m("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("act.lookAt", { name: t(l) }),
					disabled: n,
					onClick: () => r.monitor(i),
					children: l
				})
			}),
			m("td", {
				class: "middle",
				children: [m("span", {
					class: "calm cut soft",
					dir: "auto",
					children: T(o)
				}), !n && m(or, {
					row: e,
					name: l,
					supervisor: r
				})]
			}),
			m("td", {
				class: "cut",
				children: n ? H("people.gone") : ir(e)
			}),
			m("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: n ? "–" : d(f)
			})
		]
	});
}
function or({ row: { session: e, state: t, agent: n }, name: r, supervisor: i }) {
	let { take: a } = i, o = a.wanted.value.has(e);
	return m("span", {
		class: "acts",
		children: [
			m(N, {
				small: !0,
				onClick: () => i.monitor(e),
				children: H("act.look")
			}),
			t !== "after" && m(N, {
				small: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: H("act.hand")
			}),
			t !== "after" && n !== i.me && (o || a.isPossible) && m(N, {
				small: !0,
				disabled: o,
				onClick: () => void a.go(e),
				children: H(o ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function sr({ queues: e, trend: t }) {
	let { list: n, hands: r } = W(ut(e), ({ queue: e }) => e);
	return m("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [m("h2", {
			id: "queues",
			children: [
				H("queues.title"),
				" ",
				m("span", { children: H("queues.order") })
			]
		}), e.length === 0 ? m("p", {
			class: "none",
			children: H("queues.none")
		}) : m("table", {
			class: "queues",
			...r,
			children: [m("thead", { children: m("tr", { children: [
				m("th", {
					scope: "col",
					children: m("span", {
						class: "unseen",
						children: H("queues.name")
					})
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: H("queues.line")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: H("queues.longest")
				}),
				m("th", {
					scope: "col",
					class: "hour",
					children: H("queues.hour")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: H("queues.room")
				}),
				m("th", {
					scope: "col",
					class: "n",
					children: H("queues.staffed")
				})
			] }) }), m("tbody", { children: n.map(({ row: e }) => m(cr, {
				row: e,
				trend: t
			}, e.queue)) })]
		})]
	});
}
function cr({ row: e, trend: t }) {
	let { queue: n, waiting: r, longest_since: i, ready: a, staffed: o } = e, s = B(i), c = E(n), l = D.value.queue === n;
	return m("tr", {
		class: s.heat,
		children: [
			m("th", {
				scope: "row",
				children: [m("span", {
					class: `tide ${s.heat}`,
					style: { "--t": s.part }
				}), m("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("queues.show", { queue: c }),
					"aria-pressed": l,
					onClick: () => I({ queue: l ? "" : n }),
					children: c
				})]
			}),
			m("td", {
				class: "n",
				children: r
			}),
			m("td", {
				class: "n time",
				children: i ? d(s.seconds) : "–"
			}),
			m("td", {
				class: "hour",
				children: m(ur, { counts: dt(t, n, j.value) })
			}),
			m("td", {
				class: `n ${r > 0 && a === 0 ? "bad" : ""}`,
				children: a
			}),
			m("td", {
				class: "n",
				children: o
			})
		]
	});
}
var q = 110, lr = 20;
function ur({ counts: e }) {
	let t = Math.max(0, ...e.map((e) => e ?? 0)), n = q / (e.length - 1), r = (e, r) => `${(r * n).toFixed(1)} ${(18 - e / Math.max(4, t) * 16).toFixed(1)}`, i = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${r(t, n)}`).join("");
	return m("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${lr}`,
		role: "img",
		"aria-label": H("queues.hourIs", { most: t }),
		children: m("path", { d: i })
	});
}
// src/watch/monitored/ChatComposer.tsx
function dr({ chat: e, socket: n, name: r }) {
	let i = e.summary.value.mode === "open", a = O("all"), o = i ? a.value : "staff", s = t(r);
	return m(oe, {
		class: o === "staff" ? "whispers" : "",
		draft: e.draft(o),
		label: o === "staff" ? H("write.coach", { name: s }) : b("write.label"),
		hint: o === "staff" ? H("write.coach", { name: s }) : b("write.hint"),
		onSend: (t) => e.model.send(t, { audience: o }),
		onTyping: (t) => {
			o === "all" && n.send({
				op: "typing",
				session: e.session,
				on: t
			});
		},
		before: i && m("fieldset", {
			class: "switch",
			children: [m("legend", {
				class: "unseen",
				children: H("write.to")
			}), ["all", "staff"].map((t) => m("label", { children: [
				m("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: o === t,
					onChange: () => a.value = t
				}),
				t === "staff" && m(ce, { size: "small" }),
				m("span", {
					class: "cut",
					children: t === "staff" ? H("write.toColleagues") : H("write.toCustomer", { name: s })
				})
			] }, t))]
		}),
		after: m(N, {
			type: "submit",
			primary: !0,
			iconLabel: b("write.send"),
			icon: at,
			class: "send"
		})
	}, o);
}
// src/watch/monitored/ChatCard.tsx
var ei = [
	"unseen",
	"coach",
	"open"
], ti = {
	join: "seat.part",
	leave: "seat.part"
};
function ni({ chat: e, supervisor: n }) {
	let { model: r } = e, i = e.summary.value, a = i.nick || H("people.customer"), s = B(i.waitingSince), c = r.events.value.length === 0, l = i.queue ? E(i.queue) : i.service && T(i.service), u = i.agent === n.me;
	return m("article", {
		class: "seat",
		"aria-label": H("seat.title", { name: t(a) }),
		children: [
			m("header", {
				class: `tide ${s.heat}`,
				style: { "--t": s.part },
				children: [
					m("h3", {
						class: "cut",
						dir: "auto",
						children: c ? H("seat.loads") : a
					}),
					m("span", {
						class: "soft cut grow small-text",
						children: [l, i.agent && H("people.with", { agent: t(o(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && m("span", {
						class: "time",
						title: H("seat.waits", { time: d(s.seconds) }),
						children: d(s.seconds)
					}),
					!i.isClosed && !c && m(ii, {
						chat: e,
						name: a,
						supervisor: n
					}),
					m(N, {
						bare: !0,
						small: !0,
						iconLabel: H("seat.leave"),
						icon: C,
						onClick: () => n.leave(e)
					})
				]
			}),
			m(se, {
				model: r,
				describe: ae,
				author: le,
				whisper: (e, t) => P(e.event, t),
				original: rt,
				children: [m(de, { model: r }), m(R, {
					model: r,
					explain: z,
					describeWrite: ({ frame: e }) => H(ti[e.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			i.isClosed ? m("p", {
				class: "under",
				children: H("seat.over")
			}) : m("footer", { children: [u ? m("p", {
				class: "under",
				children: [
					H("seat.yours"),
					" ",
					m("a", {
						...y("watch", ""),
						children: H("seat.desk")
					})
				]
			}) : m(ri, {
				chat: e,
				supervisor: n
			}), (i.mode === "coach" || i.mode === "open") && m(dr, {
				chat: e,
				socket: n.socket,
				name: a
			})] })
		]
	});
}
function ri({ chat: e, supervisor: t }) {
	let { mode: n } = e.summary.value;
	return m("fieldset", {
		class: "switch",
		children: [m("legend", {
			class: "unseen",
			children: H("seat.part")
		}), ei.map((r) => m("label", { children: [m("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: n === r,
			onChange: () => t.join(e, r)
		}), H(`seat.${r}`)] }, r))]
	});
}
function ii({ chat: { session: e, summary: t }, name: n, supervisor: r }) {
	let { take: i } = r, a = i.wanted.value.has(e);
	return m(p, {
		label: H("seat.more"),
		icon: st,
		children: [
			m(N, {
				bare: !0,
				onClick: () => r.dialog.value = {
					what: "hand",
					session: e,
					name: n
				},
				children: H("act.hand")
			}),
			t.value.agent !== r.me && (a || i.isPossible) && m(N, {
				bare: !0,
				disabled: a,
				onClick: () => void i.go(e),
				children: H(a ? "act.taking" : "act.take")
			}),
			m(N, {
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
function ai({ supervisor: e }) {
	let n = e.chats.value, r = n.filter(({ summary: e }) => e.value.isOver).length, i = e.followed.value.filter((e) => !n.some(({ followed: t }) => t === e));
	return m("section", {
		class: "seats",
		"aria-label": H("seats.title"),
		children: [(e.followed.value.length > 0 || r > 0) && m("header", { children: [
			e.followed.value.map((n) => m("span", {
				class: "chip",
				children: [H("seats.of", { name: t(o(n)) }), m("button", {
					type: "button",
					class: "link",
					"aria-label": H("agents.unfollow", { name: o(n) }),
					onClick: () => e.unfollow(n),
					children: H("seats.stop")
				})]
			}, n)),
			m("span", { class: "grow" }),
			r > 0 && m(N, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: H("seats.clear", { count: r })
			})
		] }), m("div", {
			class: "grid",
			children: [n.map((t) => m(ni, {
				chat: t,
				supervisor: e
			}, t.session)), i.map((e) => m("p", {
				class: "seat none",
				children: H("seats.quiet", { name: t(o(e)) })
			}, e))]
		})]
	});
}
// src/watch/monitored/summary.ts
var J = {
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
}, Y = {
	all: "open",
	staff: "coach",
	supervisors: "unseen"
};
function oi(e, t, n) {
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
				mode: Y[String(s)] ?? "open"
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
		l(this, "session", void 0), l(this, "model", void 0), l(this, "summary", void 0), l(this, "followed", void 0), l(this, "store", void 0), l(this, "next", J), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = oi(this.next, e, r);
			}
		}), this.summary = k(() => this.model.events.value.length ? this.next : J);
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
}, si = 3e4, ci = class {
	constructor(e) {
		l(this, "own", x(null)), l(this, "wanted", x(new Set())), l(this, "supervisor", void 0), l(this, "before", null), this.supervisor = e;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(t) {
		this.want(t, !0), await this.supervisor.report(H("take.comes"), async () => {
			try {
				let r = {
					id: n(),
					agent: this.supervisor.me
				};
				await e("POST /v1/sessions/{session}/transfer", {
					path: { session: t },
					body: r
				}), await this.ready();
			} catch (e) {
				throw this.want(t, !1), e;
			}
			setTimeout(() => this.givesUp(t), si);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && this.answer(t);
	}
	async answer({ reservation: t, session: r }) {
		let i = this.wanted.value.has(r);
		if (!i && !this.before) return;
		let a = {
			path: { reservation: t },
			body: {
				id: n(),
				session: r
			}
		};
		if (!i) return void e("POST /v1/offers/{reservation}/decline", a).catch(() => null);
		await this.supervisor.report(H("take.done"), () => e("POST /v1/offers/{reservation}/accept", a)), this.supervisor.monitor(r), this.want(r, !1);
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
		let { value: t } = this.own;
		t && t.state !== "ready" && !this.before && (this.before = t.reason ? { reason: t.reason } : {}, await e("POST /v1/agents/me/state", { body: {
			id: n(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: t } = this;
		this.before = null, t && await e("POST /v1/agents/me/state", { body: {
			id: n(),
			...t,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Z = 200, Q = new h("sessionStorage", "holdfast.watch."), li = class {
	constructor(e) {
		l(this, "socket", void 0), l(this, "board", x(null)), l(this, "chats", x([])), l(this, "followed", x(Q.get("followed") ?? [])), l(this, "feedback", x(null)), l(this, "dialog", x(null)), l(this, "trends", new nn(Q)), l(this, "take", void 0), l(this, "me", void 0), l(this, "isUnsupported", x(!1)), l(this, "stopTrends", () => {}), l(this, "boardRequestId", ""), l(this, "followRequests", new Map()), this.me = e.agent, this.socket = new _(e, {
			store: Q,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ci(this);
	}
	start() {
		let e = k(() => Math.floor(j.value / 6e4));
		this.stopTrends = F(() => {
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
		let n = F(() => {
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
	leave(t) {
		let { ownParty: r, agent: i } = t.summary.value;
		if (this.drop(t.session), !r || i === this.me) return;
		let a = {
			id: n(),
			then: "keep"
		};
		e("POST /v1/sessions/{session}/leave", {
			path: { session: t.session },
			body: a
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = n();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: n(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(r, i, a, o = "") {
		await this.report(H("done.handed", { name: t(a) }), async () => {
			let t = { session: r };
			o && await e("POST /v1/sessions/{session}/notes", {
				path: t,
				body: {
					id: n(),
					text: o
				}
			}), await e("POST /v1/sessions/{session}/transfer", {
				path: t,
				body: {
					id: n(),
					...i
				}
			});
		});
	}
	async close(t) {
		let r = {
			path: { session: t },
			body: { id: n() }
		};
		await this.report(H("done.closed"), () => e("POST /v1/sessions/{session}/close", r));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ee)) throw e;
			this.feedback.value = {
				text: z(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		g(), this.boardRequestId = n(), this.socket.send({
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
		let t = this.followRequests.get(e.id ?? "");
		t && this.setFollowed(this.followed.value.filter((e) => e !== t)), this.feedback.value = {
			text: z(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(a.value?.queues.map(({ queue: e }) => e));
		a.value && e.some(({ queue: e }) => !t.has(e)) && g();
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
function ui({ who: e }) {
	let t = et(() => new li(e), []);
	w(() => (t.start(), () => t.stop()), []);
	let n = t.board.value, r = t.chats.value.length > 0 || t.followed.value.length > 0;
	return m(ne, {
		page: "watch",
		socket: t.socket,
		status: m(ra, { supervisor: t }),
		children: [m("main", {
			class: `page ${r ? "watching" : ""}`,
			children: [
				m("header", { children: [
					m("h1", { children: H("title") }),
					m(ea, {}),
					m(ta, {}),
					m("span", { class: "grow" }),
					m("a", {
						class: "button bare low",
						href: function() {
							let e = D.value.unit;
							return `${s("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(V.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [m(ie, {}), H("wall.open")]
					})
				] }),
				m(na, { supervisor: t }),
				re.value ? n ? m(di, {
					supervisor: t,
					board: n
				}) : m(ia, { isOld: t.isUnsupported.value }) : m(aa, {})
			]
		}), m(sn, { supervisor: t })]
	});
}
function di({ supervisor: e, board: t }) {
	let n = e.trends.trend.value, r = an(t, D.value.unit ?? ""), i = e.chats.value.length > 0 || e.followed.value.length > 0;
	return m(A, { children: [
		t.partial && m("p", {
			class: "notice",
			role: "status",
			children: H("board.partial")
		}),
		m(tn, {
			board: r,
			trend: n
		}),
		m("div", {
			class: "split",
			children: [m("div", {
				class: "stack",
				children: [
					m(sr, {
						queues: r.queues,
						trend: n
					}),
					m(nr, {
						supervisor: e,
						board: t
					}),
					i && m(U, {
						agents: r.agents,
						supervisor: e
					})
				]
			}), i ? m(ai, { supervisor: e }) : m(U, {
				agents: r.agents,
				supervisor: e
			})]
		})
	] });
}
function ea() {
	let e = a.value?.units ?? [];
	if (e.length < 2) return null;
	let t = H("filter.unit");
	return m("select", {
		class: "pick",
		"aria-label": t,
		title: t,
		value: D.value.unit ?? "",
		onChange: ({ currentTarget: e }) => I({ unit: e.value }),
		children: [m("option", {
			value: "",
			children: H("filter.units")
		}), e.map(({ unit: e, title: t }) => m("option", {
			value: e,
			children: t || e
		}, e))]
	});
}
function ta() {
	let e = H("filter.limit"), t = [...new Set([...ct, V.value])].sort((e, t) => e - t);
	return m("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: V.value,
		onChange: ({ currentTarget: e }) => {
			rn(Number(e.value)), I({ limit: "" });
		},
		children: t.map((e) => m("option", {
			value: e,
			children: H("filter.limitIs", { time: d(e) })
		}, e))
	});
}
function na({ supervisor: e }) {
	let t = e.feedback.value, n = O(0);
	return M(() => {
		e.feedback.value && (n.value = j.peek());
	}), M(() => {
		j.value - n.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), m("div", {
		role: t?.isError ? "alert" : "status",
		class: `news ${t?.isError ? "bad" : ""}`,
		children: t && m(A, { children: [m("span", {
			class: "grow",
			children: t.text
		}), m(N, {
			bare: !0,
			small: !0,
			iconLabel: H("news.away"),
			icon: C,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function ra({ supervisor: e }) {
	let t = e.take.own.value?.busy ?? 0;
	return m("span", { children: t ? H("status.own", { count: t }) : H("status.watch") });
}
var ia = ({ isOld: e }) => m("p", {
	class: "empty",
	role: "status",
	children: H(e ? "board.old" : "board.waits")
}), aa = () => m("div", {
	class: "empty",
	children: [
		m("h2", { children: H("need.supervisor") }),
		m("p", { children: H("need.how") }),
		m("a", {
			...y("watch", ""),
			children: H("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await L(navigator.languages, c), $ && tt(m(
	// src/watch/Watch.tsx
	function() {
		let e = te.value;
		return e ? m(ui, { who: e }, e.agent) : m(f, {});
	},
	{}
), $);
