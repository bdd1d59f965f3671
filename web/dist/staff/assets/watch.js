import { An as e, At as t, Cn as n, Fn as r, Ft as i, G as a, I as o, In as s, It as c, Jt as l, K as u, Kt as d, L as f, Ln as ee, N as te, Nn as p, Nt as m, On as h, P as g, Qt as ne, S as re, Tn as _, U as v, V as ie, Zt as ae, a as y, b, en as x, f as S, i as C, in as w, jn as oe, jt as T, kn as E, l as se, lt as ce, m as D, n as O, o as le, ot as ue, p as de, pn as k, pt as et, qt as tt, s as nt, sn as rt, st as it, t as A, tt as j, u as M, v as N, vn as P, vt as F, wn as I, x as L, xn as R, y as at, yt as ot, z as st, zt as z } from "./shared.js";
import { a as ct, c as B, d as lt, f as ut, i as dt, l as en, n as tn, o as V, p as H, r as nn, s as rn, t as an, u as on } from "./board.js";
// src/watch/Asks.tsx
function sn({ supervisor: e }) {
	let n = e.dialog.value;
	return n ? n.what === "hand" ? t(ln, {
		asks: n,
		supervisor: e
	}, n.session) : t(un, {
		asks: n,
		supervisor: e
	}) : null;
}
function cn() {
	let e = m.value?.queues ?? [], t = m.value?.agents ?? [];
	return [...e.map(({ queue: e }) => ({
		value: `queue ${e}`,
		label: c(e),
		group: H("hand.queue")
	})), ...t.map(({ agent: e, nick: t, queues: n }) => ({
		value: `agent ${e}`,
		label: t || e,
		hint: n.map(c).join(", "),
		group: H("hand.colleague")
	}))];
}
function ln({ asks: { session: e, name: n }, supervisor: r }) {
	let i = I(""), o = I(""), s = cn(), c = () => r.dialog.value = null, l = (t) => {
		let n = new FormData(t), i = String(n.get("target") ?? "").trim(), a = st(s, i);
		if (!a) {
			o.value = H("hand.unknown", { name: R(i) });
			return;
		}
		let [l = "", u = ""] = a.value.split(/ (.*)/s);
		c(), r.transfer(e, l === "agent" ? { agent: u } : { queue: u }, a.label, String(n.get("word") ?? "").trim());
	}, d = H("hand.title", { name: R(n) });
	return t(v, {
		label: d,
		class: "ask",
		onClose: c,
		children: t("form", {
			onSubmit: (e) => {
				e.preventDefault(), l(e.currentTarget);
			},
			children: [
				t("h2", { children: d }),
				t(f, {
					name: "target",
					label: H("hand.to"),
					choices: s,
					text: i.value,
					onText: (e) => {
						i.value = e, o.value = "";
					},
					trouble: o.value
				}),
				t(u, {
					label: H("hand.note"),
					name: "word",
					lines: 2
				}),
				t("div", {
					class: "row",
					children: [t(a, {
						type: "submit",
						primary: !0,
						children: H("hand.go")
					}), t(a, {
						onClick: c,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
function un({ asks: { session: e, name: n }, supervisor: r }) {
	let i = () => r.dialog.value = null, o = H("close.title", { name: R(n) });
	return t(v, {
		label: o,
		class: "ask",
		onClose: i,
		children: t("form", {
			onSubmit: (t) => {
				t.preventDefault(), i(), r.close(e);
			},
			children: [
				t("h2", { children: o }),
				t("p", { children: H("close.what") }),
				t("div", {
					class: "row",
					children: [t(a, {
						type: "submit",
						primary: !0,
						children: H("act.close")
					}), t(a, {
						onClick: i,
						children: H("dialog.cancel")
					})]
				})
			]
		})
	});
}
// src/watch/board/Agents.tsx
function U({ agents: e, supervisor: n }) {
	let r = e.filter(({ state: e }) => e === "ready" || e === "not_ready").length, i = [...on(e)].filter(([, e]) => e.length > 0);
	return t("section", {
		class: "card agents",
		"aria-labelledby": "agents",
		children: [
			t("h2", {
				id: "agents",
				children: [
					H("agents.title"),
					" ",
					t("span", { children: H("agents.signedIn", { count: r }) })
				]
			}),
			i.length === 0 && t("p", {
				class: "none",
				children: H("agents.none")
			}),
			i.map(([e, r]) => t("div", {
				class: "group",
				children: [t("h3", { children: [
					H(`agents.${e}`),
					" ",
					t("span", { children: r.length })
				] }), t("ul", {
					class: e === "look" ? "one" : "",
					children: r.map((r) => t(dn, {
						row: r,
						group: e,
						supervisor: n
					}, r.agent))
				})]
			}, e))
		]
	});
}
function dn({ row: e, group: n, supervisor: r }) {
	let { agent: i, nick: a, busy: o, capacity: s, reason: c, since: l } = e, u = r.followed.value.includes(i), d = R(a);
	return t("li", { children: [
		t("button", {
			type: "button",
			class: "link",
			"aria-pressed": u,
			title: H(u ? "agents.unfollow" : "agents.follow", { name: d }),
			onClick: () => u ? r.unfollow(i) : r.follow(i),
			children: [t("span", {
				class: "cut",
				dir: "auto",
				children: a
			}), t(ue, { size: "small" })]
		}),
		n === "look" && t("span", {
			class: "soft cut grow",
			children: H("agents.lost", { count: o })
		}),
		n === "away" && t("span", {
			class: "soft cut grow",
			children: c
		}),
		n === "away" && o === 0 ? t("span", {
			class: "end soft",
			children: l ? k(at(l)) : ""
		}) : t("button", {
			type: "button",
			class: "load end",
			title: H("agents.listOf", { name: d }),
			onClick: () => A({ agent: i }),
			children: [t("span", {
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
	let r = I(!1), i = p(e), a = p(n), o = a.current === n;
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
function nr({ supervisor: e, board: n }) {
	let r = I(G), i = O.value, o = en(lt(n), i, {
		late: N.value - V.value * 1e3,
		unitOf: (e) => m.value?.services.find((t) => t.service === e)?.unit ?? "",
		nameOf: T
	}), { list: s, hands: c } = W(o, ({ session: e }) => e, JSON.stringify(i)), l = [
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
					H("people.title"),
					" ",
					t("span", { children: [
						H("people.count", { count: o.length }),
						" ",
						u > 0 && H("people.more", { count: u })
					] })
				]
			}),
			t(rr, { board: n }),
			s.length === 0 ? t("p", {
				class: "none",
				children: [
					H(l ? "people.noneFound" : "people.none"),
					" ",
					l && t(a, {
						small: !0,
						onClick: () => A({
							state: "",
							queue: "",
							service: "",
							agent: "",
							text: ""
						}),
						children: H("people.clear")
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
						children: H(`people.${e}`)
					})
				}, e)) }) }), t("tbody", { children: s.slice(0, r.value).map(({ row: n, gone: r }) => t(ar, {
					row: n,
					gone: r,
					supervisor: e
				}, n.session)) })]
			}),
			s.length > r.value && t(a, {
				bare: !0,
				small: !0,
				class: "rest",
				onClick: () => r.value += G,
				children: H("people.rest", { count: Math.min(G, s.length - r.value) })
			})
		]
	});
}
function rr({ board: e }) {
	let n = (e) => e === "late" ? H("people.late", { time: k(V.value) }) : H(e ? `people.${e}` : "people.all"), r = m.value?.services ?? [];
	return t("div", {
		class: "filters",
		role: "search",
		"aria-label": H("people.title"),
		children: [
			t("label", {
				class: "find",
				children: [t(F, {}), t("input", {
					type: "search",
					dir: "auto",
					placeholder: H("people.find"),
					"aria-label": H("people.find"),
					value: O.value.text ?? "",
					onInput: ({ currentTarget: e }) => A({ text: e.value })
				})]
			}),
			t(K, {
				name: "state",
				label: H("people.state"),
				all: tr.map((e) => [e, n(e)])
			}),
			t(K, {
				name: "queue",
				label: H("people.queue"),
				all: [["", H("people.anyQueue")], ...e.queues.map(({ queue: e }) => [e, c(e)])]
			}),
			r.length > 1 && t(K, {
				name: "service",
				label: H("people.service"),
				all: [["", H("people.anyService")], ...r.map(({ service: e }) => [e, z(e)])]
			}),
			t(K, {
				name: "agent",
				label: H("people.agent"),
				all: [["", H("people.anyAgent")], ...e.agents.map(({ agent: e, nick: t }) => [e, t])]
			})
		]
	});
}
function K({ name: e, label: n, all: r }) {
	let i = O.value[e] ?? "";
	return t("select", {
		class: `pick ${i ? "on" : ""}`,
		"aria-label": n,
		title: n,
		value: i,
		onChange: ({ currentTarget: t }) => A({ [e]: t.value }),
		children: r.map(([e, n]) => t("option", {
			value: e,
			children: n
		}, e))
	});
}
function ir({ state: e, queue: t, agent: n }) {
	return e === "waiting" ? H("people.inLine", { queue: R(c(t ?? "")) }) : n ? H(e === "after" ? "people.finishing" : "people.with", { agent: R(T(n)) }) : H("people.alone");
}
function ar({ row: e, gone: n, supervisor: r }) {
	let { session: i, nick: a, service: o, state: s, since: c } = e, l = a || H("people.customer"), u = s === "waiting" ? B(c) : null, d = u?.seconds ?? (N.value - Date.parse(c)) / 1e3;
	return t("tr", {
		class: n ? "gone" : "",
		children: [
			t("th", {
				scope: "row",
				children: t("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("act.lookAt", { name: R(l) }),
					disabled: n,
					onClick: () => r.monitor(i),
					children: l
				})
			}),
			t("td", {
				class: "middle",
				children: [t("span", {
					class: "calm cut soft",
					dir: "auto",
					children: z(o)
				}), !n && t(or, {
					row: e,
					name: l,
					supervisor: r
				})]
			}),
			t("td", {
				class: "cut",
				children: n ? H("people.gone") : ir(e)
			}),
			t("td", {
				class: `n time ${u?.heat ?? ""}`,
				children: n ? "–" : k(d)
			})
		]
	});
}
function or({ row: { session: e, state: n, agent: r }, name: i, supervisor: o }) {
	let { take: s } = o, c = s.wanted.value.has(e);
	return t("span", {
		class: "acts",
		children: [
			t(a, {
				small: !0,
				onClick: () => o.monitor(e),
				children: H("act.look")
			}),
			n !== "after" && t(a, {
				small: !0,
				onClick: () => o.dialog.value = {
					what: "hand",
					session: e,
					name: i
				},
				children: H("act.hand")
			}),
			n !== "after" && r !== o.me && (c || s.isPossible) && t(a, {
				small: !0,
				disabled: c,
				onClick: () => void s.go(e),
				children: H(c ? "act.taking" : "act.take")
			})
		]
	});
}
// src/watch/board/Queues.tsx
function sr({ queues: e, trend: n }) {
	let { list: r, hands: i } = W(ut(e), ({ queue: e }) => e);
	return t("section", {
		class: "card",
		"aria-labelledby": "queues",
		children: [t("h2", {
			id: "queues",
			children: [
				H("queues.title"),
				" ",
				t("span", { children: H("queues.order") })
			]
		}), e.length === 0 ? t("p", {
			class: "none",
			children: H("queues.none")
		}) : t("table", {
			class: "queues",
			...i,
			children: [t("thead", { children: t("tr", { children: [
				t("th", {
					scope: "col",
					children: t("span", {
						class: "unseen",
						children: H("queues.name")
					})
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: H("queues.line")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: H("queues.longest")
				}),
				t("th", {
					scope: "col",
					class: "hour",
					children: H("queues.hour")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: H("queues.room")
				}),
				t("th", {
					scope: "col",
					class: "n",
					children: H("queues.staffed")
				})
			] }) }), t("tbody", { children: r.map(({ row: e }) => t(cr, {
				row: e,
				trend: n
			}, e.queue)) })]
		})]
	});
}
function cr({ row: e, trend: n }) {
	let { queue: r, waiting: i, longest_since: a, ready: o, staffed: s } = e, l = B(a), u = c(r), d = O.value.queue === r;
	return t("tr", {
		class: l.heat,
		children: [
			t("th", {
				scope: "row",
				children: [t("span", {
					class: `tide ${l.heat}`,
					style: { "--t": l.part }
				}), t("button", {
					type: "button",
					class: "link cut",
					dir: "auto",
					title: H("queues.show", { queue: u }),
					"aria-pressed": d,
					onClick: () => A({ queue: d ? "" : r }),
					children: u
				})]
			}),
			t("td", {
				class: "n",
				children: i
			}),
			t("td", {
				class: "n time",
				children: a ? k(l.seconds) : "–"
			}),
			t("td", {
				class: "hour",
				children: t(ur, { counts: dt(n, r, N.value) })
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
var q = 110, lr = 20;
function ur({ counts: e }) {
	let n = Math.max(0, ...e.map((e) => e ?? 0)), r = q / (e.length - 1), i = (e, t) => `${(t * r).toFixed(1)} ${(18 - e / Math.max(4, n) * 16).toFixed(1)}`, a = e.map((t, n) => t === void 0 ? "" : `${e[n - 1] === void 0 ? "M" : "L"}${i(t, n)}`).join("");
	return t("svg", {
		class: "spark",
		viewBox: `0 0 ${q} ${lr}`,
		role: "img",
		"aria-label": H("queues.hourIs", { most: n }),
		children: t("path", { d: a })
	});
}
// src/watch/monitored/ChatComposer.tsx
function dr({ chat: e, socket: n, name: r }) {
	let i = e.summary.value.mode === "open", o = I("all"), s = i ? o.value : "staff", c = R(r);
	return t(g, {
		class: s === "staff" ? "whispers" : "",
		draft: e.draft(s),
		label: s === "staff" ? H("write.coach", { name: c }) : P("write.label"),
		hint: s === "staff" ? H("write.coach", { name: c }) : P("write.hint"),
		onSend: (t) => e.model.send(t, { audience: s }),
		onTyping: (t) => {
			s === "all" && n.send({
				op: "typing",
				session: e.session,
				on: t
			});
		},
		before: i && t("fieldset", {
			class: "switch",
			children: [t("legend", {
				class: "unseen",
				children: H("write.to")
			}), ["all", "staff"].map((n) => t("label", { children: [
				t("input", {
					type: "radio",
					name: `to-${e.session}`,
					checked: s === n,
					onChange: () => o.value = n
				}),
				n === "staff" && t(it, { size: "small" }),
				t("span", {
					class: "cut",
					children: n === "staff" ? H("write.toColleagues") : H("write.toCustomer", { name: c })
				})
			] }, n))]
		}),
		after: t(a, {
			type: "submit",
			primary: !0,
			iconLabel: P("write.send"),
			icon: ot,
			class: "send"
		})
	}, s);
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
	let { model: r } = e, i = e.summary.value, s = i.nick || H("people.customer"), l = B(i.waitingSince), u = r.events.value.length === 0, d = i.queue ? c(i.queue) : i.service && z(i.service), f = i.agent === n.me;
	return t("article", {
		class: "seat",
		"aria-label": H("seat.title", { name: R(s) }),
		children: [
			t("header", {
				class: `tide ${l.heat}`,
				style: { "--t": l.part },
				children: [
					t("h3", {
						class: "cut",
						dir: "auto",
						children: u ? H("seat.loads") : s
					}),
					t("span", {
						class: "soft cut grow small-text",
						children: [d, i.agent && H("people.with", { agent: R(T(i.agent)) })].filter(Boolean).join(" · ")
					}),
					i.waitingSince && t("span", {
						class: "time",
						title: H("seat.waits", { time: k(l.seconds) }),
						children: k(l.seconds)
					}),
					!i.isClosed && !u && t(ii, {
						chat: e,
						name: s,
						supervisor: n
					}),
					t(a, {
						bare: !0,
						small: !0,
						iconLabel: H("seat.leave"),
						icon: j,
						onClick: () => n.leave(e)
					})
				]
			}),
			t(b, {
				model: r,
				describe: y,
				author: C,
				whisper: (e, t) => nt(e.event, t),
				original: le,
				children: [t(L, { model: r }), t(re, {
					model: r,
					explain: o,
					describeWrite: ({ frame: e }) => H(ti[e.op] ?? "seat.more"),
					onEdit: (t, { frame: n }) => {
						let r = e.draft(n.audience === "staff" ? "staff" : "all");
						r.value = r.value ? `${t}
${r.value}` : t;
					}
				})]
			}),
			i.isClosed ? t("p", {
				class: "under",
				children: H("seat.over")
			}) : t("footer", { children: [f ? t("p", {
				class: "under",
				children: [
					H("seat.yours"),
					" ",
					t("a", {
						...D("watch", ""),
						children: H("seat.desk")
					})
				]
			}) : t(ri, {
				chat: e,
				supervisor: n
			}), (i.mode === "coach" || i.mode === "open") && t(dr, {
				chat: e,
				socket: n.socket,
				name: s
			})] })
		]
	});
}
function ri({ chat: e, supervisor: n }) {
	let { mode: r } = e.summary.value;
	return t("fieldset", {
		class: "switch",
		children: [t("legend", {
			class: "unseen",
			children: H("seat.part")
		}), ei.map((i) => t("label", { children: [t("input", {
			type: "radio",
			name: `part-${e.session}`,
			checked: r === i,
			onChange: () => n.join(e, i)
		}), H(`seat.${i}`)] }, i))]
	});
}
function ii({ chat: { session: e, summary: n }, name: r, supervisor: i }) {
	let { take: o } = i, s = o.wanted.value.has(e);
	return t(ie, {
		label: H("seat.more"),
		icon: et,
		children: [
			t(a, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "hand",
					session: e,
					name: r
				},
				children: H("act.hand")
			}),
			n.value.agent !== i.me && (s || o.isPossible) && t(a, {
				bare: !0,
				disabled: s,
				onClick: () => void o.go(e),
				children: H(s ? "act.taking" : "act.take")
			}),
			t(a, {
				bare: !0,
				onClick: () => i.dialog.value = {
					what: "close",
					session: e,
					name: r
				},
				children: H("act.close")
			})
		]
	});
}
// src/watch/monitored/ChatGrid.tsx
function ai({ supervisor: e }) {
	let n = e.chats.value, r = n.filter(({ summary: e }) => e.value.isOver).length, i = e.followed.value.filter((e) => !n.some(({ followed: t }) => t === e));
	return t("section", {
		class: "seats",
		"aria-label": H("seats.title"),
		children: [(e.followed.value.length > 0 || r > 0) && t("header", { children: [
			e.followed.value.map((n) => t("span", {
				class: "chip",
				children: [H("seats.of", { name: R(T(n)) }), t("button", {
					type: "button",
					class: "link",
					"aria-label": H("agents.unfollow", { name: T(n) }),
					onClick: () => e.unfollow(n),
					children: H("seats.stop")
				})]
			}, n)),
			t("span", { class: "grow" }),
			r > 0 && t(a, {
				bare: !0,
				small: !0,
				onClick: () => e.dismissEnded(),
				children: H("seats.clear", { count: r })
			})
		] }), t("div", {
			class: "grid",
			children: [n.map((n) => t(ni, {
				chat: n,
				supervisor: e
			}, n.session)), i.map((e) => t("p", {
				class: "seat none",
				children: H("seats.quiet", { name: R(T(e)) })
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
		x(this, "session", void 0), x(this, "model", void 0), x(this, "summary", void 0), x(this, "followed", void 0), x(this, "store", void 0), x(this, "next", J), this.session = e, this.store = n, this.followed = i, this.model = t.open(e, {
			serverResumes: i !== "",
			onEvent: (e) => {
				this.next = oi(this.next, e, r);
			}
		}), this.summary = h(() => this.model.events.value.length ? this.next : J);
	}
	draft(e) {
		return te(this.store, `session.${this.session}.draft.${e}`);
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
	constructor(t) {
		x(this, "own", e(null)), x(this, "wanted", e(new Set())), x(this, "supervisor", void 0), x(this, "before", null), this.supervisor = t;
	}
	get isPossible() {
		let { capacity: e = 0, busy: t = 0 } = this.own.value ?? {};
		return t + this.wanted.value.size < e;
	}
	async go(e) {
		this.want(e, !0), await this.supervisor.report(H("take.comes"), async () => {
			try {
				let t = {
					id: w(),
					agent: this.supervisor.me
				};
				await l("POST /v1/sessions/{session}/transfer", {
					path: { session: e },
					body: t
				}), await this.ready();
			} catch (t) {
				throw this.want(e, !1), t;
			}
			setTimeout(() => this.givesUp(e), si);
		});
	}
	receive({ agent: e, offer: t }) {
		e && (this.own.value = e), t && this.answer(t);
	}
	async answer({ reservation: e, session: t }) {
		let n = this.wanted.value.has(t);
		if (!n && !this.before) return;
		let r = {
			path: { reservation: e },
			body: {
				id: w(),
				session: t
			}
		};
		if (!n) return void l("POST /v1/offers/{reservation}/decline", r).catch(() => null);
		await this.supervisor.report(H("take.done"), () => l("POST /v1/offers/{reservation}/accept", r)), this.supervisor.monitor(t), this.want(t, !1);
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
		e && e.state !== "ready" && !this.before && (this.before = e.reason ? { reason: e.reason } : {}, await l("POST /v1/agents/me/state", { body: {
			id: w(),
			state: "ready"
		} }));
	}
	async back() {
		let { before: e } = this;
		this.before = null, e && await l("POST /v1/agents/me/state", { body: {
			id: w(),
			...e,
			state: "not_ready"
		} }).catch(() => null);
	}
}, Z = 200, Q = new ae("sessionStorage", "holdfast.watch."), li = class {
	constructor(t) {
		x(this, "socket", void 0), x(this, "board", e(null)), x(this, "chats", e([])), x(this, "followed", e(Q.get("followed") ?? [])), x(this, "feedback", e(null)), x(this, "dialog", e(null)), x(this, "trends", new nn(Q)), x(this, "take", void 0), x(this, "me", void 0), x(this, "isUnsupported", e(!1)), x(this, "stopTrends", () => {}), x(this, "boardRequestId", ""), x(this, "followRequests", new Map()), this.me = t.agent, this.socket = new se(t, {
			store: Q,
			onFrame: (e) => this.receive(e),
			onConnect: () => this.onConnect()
		}), this.take = new ci(this);
	}
	start() {
		let e = h(() => Math.floor(N.value / 6e4));
		this.stopTrends = E(() => {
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
		let n = E(() => {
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
			id: w(),
			then: "keep"
		};
		l("POST /v1/sessions/{session}/leave", {
			path: { session: e.session },
			body: r
		}).catch(() => null);
	}
	follow(e) {
		this.followed.value.includes(e) || (this.setFollowed([...this.followed.value, e]), this.requestFollow(e));
	}
	requestFollow(e) {
		let t = w();
		this.followRequests.set(t, e), this.socket.send({
			op: "follow",
			id: t,
			what: `agent:${e}`
		});
	}
	unfollow(e) {
		this.setFollowed(this.followed.value.filter((t) => t !== e)), this.socket.send({
			op: "unfollow",
			id: w(),
			what: `agent:${e}`
		});
		for (let t of this.chats.value) t.followed === e && this.drop(t.session);
	}
	dismissEnded() {
		for (let e of this.chats.value) e.summary.value.isOver && this.drop(e.session);
	}
	async transfer(e, t, n, r = "") {
		await this.report(H("done.handed", { name: R(n) }), async () => {
			let n = { session: e };
			r && await l("POST /v1/sessions/{session}/notes", {
				path: n,
				body: {
					id: w(),
					text: r
				}
			}), await l("POST /v1/sessions/{session}/transfer", {
				path: n,
				body: {
					id: w(),
					...t
				}
			});
		});
	}
	async close(e) {
		let t = {
			path: { session: e },
			body: { id: w() }
		};
		await this.report(H("done.closed"), () => l("POST /v1/sessions/{session}/close", t));
	}
	async report(e, t) {
		try {
			await t(), this.feedback.value = {
				text: e,
				isError: !1
			};
		} catch (e) {
			if (!(e instanceof ne)) throw e;
			this.feedback.value = {
				text: o(e.details),
				isError: !0
			};
		}
	}
	onConnect() {
		i(), this.boardRequestId = w(), this.socket.send({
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
			text: o(e),
			isError: !0
		};
	}
	refreshChoices({ queues: e }) {
		let t = new Set(m.value?.queues.map(({ queue: e }) => e));
		m.value && e.some(({ queue: e }) => !t.has(e)) && i();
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
	let n = oe(() => new li(e), []);
	r(() => (n.start(), () => n.stop()), []);
	let i = n.board.value, a = n.chats.value.length > 0 || n.followed.value.length > 0;
	return t(S, {
		page: "watch",
		socket: n.socket,
		status: t(ra, { supervisor: n }),
		children: [t("main", {
			class: `page ${a ? "watching" : ""}`,
			children: [
				t("header", { children: [
					t("h1", { children: H("title") }),
					t(ea, {}),
					t(ta, {}),
					t("span", { class: "grow" }),
					t("a", {
						class: "button bare low",
						href: function() {
							let e = O.value.unit;
							return `${de("watch/wall")}?${new URLSearchParams({
								...e ? { unit: e } : {},
								limit: String(V.value)
							})}`;
						}(),
						target: "_blank",
						rel: "noopener opener",
						children: [t(ce, {}), H("wall.open")]
					})
				] }),
				t(na, { supervisor: n }),
				d.value ? i ? t(di, {
					supervisor: n,
					board: i
				}) : t(ia, { isOld: n.isUnsupported.value }) : t(aa, {})
			]
		}), t(sn, { supervisor: n })]
	});
}
function di({ supervisor: e, board: n }) {
	let r = e.trends.trend.value, i = an(n, O.value.unit ?? ""), a = e.chats.value.length > 0 || e.followed.value.length > 0;
	return t(s, { children: [
		n.partial && t("p", {
			class: "notice",
			role: "status",
			children: H("board.partial")
		}),
		t(tn, {
			board: i,
			trend: r
		}),
		t("div", {
			class: "split",
			children: [t("div", {
				class: "stack",
				children: [
					t(sr, {
						queues: i.queues,
						trend: r
					}),
					t(nr, {
						supervisor: e,
						board: n
					}),
					a && t(U, {
						agents: i.agents,
						supervisor: e
					})
				]
			}), a ? t(ai, { supervisor: e }) : t(U, {
				agents: i.agents,
				supervisor: e
			})]
		})
	] });
}
function ea() {
	let e = m.value?.units ?? [];
	if (e.length < 2) return null;
	let n = H("filter.unit");
	return t("select", {
		class: "pick",
		"aria-label": n,
		title: n,
		value: O.value.unit ?? "",
		onChange: ({ currentTarget: e }) => A({ unit: e.value }),
		children: [t("option", {
			value: "",
			children: H("filter.units")
		}), e.map(({ unit: e, title: n }) => t("option", {
			value: e,
			children: n || e
		}, e))]
	});
}
function ta() {
	let e = H("filter.limit"), n = [...new Set([...ct, V.value])].sort((e, t) => e - t);
	return t("select", {
		class: "pick",
		"aria-label": e,
		title: e,
		value: V.value,
		onChange: ({ currentTarget: e }) => {
			rn(Number(e.value)), A({ limit: "" });
		},
		children: n.map((e) => t("option", {
			value: e,
			children: H("filter.limitIs", { time: k(e) })
		}, e))
	});
}
function na({ supervisor: e }) {
	let n = e.feedback.value, r = I(0);
	return _(() => {
		e.feedback.value && (r.value = N.peek());
	}), _(() => {
		N.value - r.value > 8e3 && e.feedback.peek()?.isError === !1 && (e.feedback.value = null);
	}), t("div", {
		role: n?.isError ? "alert" : "status",
		class: `news ${n?.isError ? "bad" : ""}`,
		children: n && t(s, { children: [t("span", {
			class: "grow",
			children: n.text
		}), t(a, {
			bare: !0,
			small: !0,
			iconLabel: H("news.away"),
			icon: j,
			onClick: () => e.feedback.value = null
		})] })
	});
}
function ra({ supervisor: e }) {
	let n = e.take.own.value?.busy ?? 0;
	return t("span", { children: n ? H("status.own", { count: n }) : H("status.watch") });
}
var ia = ({ isOld: e }) => t("p", {
	class: "empty",
	role: "status",
	children: H(e ? "board.old" : "board.waits")
}), aa = () => t("div", {
	class: "empty",
	children: [
		t("h2", { children: H("need.supervisor") }),
		t("p", { children: H("need.how") }),
		t("a", {
			...D("watch", ""),
			children: H("seat.desk")
		})
	]
}), $ = document.getElementById("page");
await n(navigator.languages, rt), $ && ee(t(
	// src/watch/Watch.tsx
	function() {
		let e = tt.value;
		return e ? t(ui, { who: e }, e.agent) : t(M, {});
	},
	{}
), $);
