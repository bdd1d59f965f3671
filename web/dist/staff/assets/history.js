import { At as e, Bt as t, C as n, Ct as r, D as i, E as a, Ft as o, G as s, Gt as c, H as l, Ht as u, It as d, J as f, K as p, Kt as m, Mt as h, Nt as g, P as _, Pt as ee, Q as te, Qt as v, Rt as y, S as ne, T as b, U as x, Ut as re, Vt as S, Wt as ie, X as C, Y as ae, Zt as w, b as oe, c as se, dt as T, en as E, et as ce, i as le, j as ue, jt as de, k as et, lt as tt, n as D, nn as O, o as nt, q as k, r as rt, rn as it, rt as A, t as j, tn as M, tt as N, w as P, x as F, xt as at, y as ot, yt as st } from "./shared.js";
// src/history/search.ts
var I = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], ct = [
	"open",
	"offline",
	"closed"
], L = /^\d{4}-\d{2}-\d{2}$/;
function lt(e, t = 0) {
	if (!L.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function R(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function ut(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${R(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function z(e, t) {
	let n = lt(t, +(e === "to"));
	return n ? ut(n) : "";
}
function B(e, t) {
	if (L.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : R(e === "to" ? new Date(n.getTime() - 1) : n);
}
function dt(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function V(e) {
	let t = new URLSearchParams();
	for (let n of I) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = dt(r);
				t.set(`contact.${e}`, n);
			} else L.test(r) && (n === "from" || n === "to") ? t.set(n, z(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function H({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(L.test(t) && t === e);
}
// src/history/words.ts
var U = ie({
	title: "History",
	"find.label": "Find a person",
	"find.hint": "E-mail, phone or name, as it was given",
	"find.go": "Search",
	"filter.add": "Filter",
	"filter.title": "Which conversations",
	"filter.from": "From",
	"filter.to": "Until, with this day",
	"filter.agent": "Agent",
	"filter.queue": "Queue",
	"filter.service": "Service",
	"filter.state": "State",
	"filter.disposition": "Result",
	"filter.contact": "Person",
	"filter.any": "Any",
	"filter.go": "Search",
	"filter.away": "Take away: {filter}",
	"filter.allAway": "Show all conversations",
	"filter.unknown": "Nobody is called “{name}”. Choose from the list.",
	"filter.fromIs": "From {day}",
	"filter.toIs": "Until {day}",
	"state.new": "Just begun",
	"state.open": "Still open",
	"state.offline": "Being finished",
	"state.closed": "Finished",
	"finds.title": "Conversations that were found",
	"finds.some": "{count} so far, newest first",
	"finds.all": {
		one: "{count} conversation",
		other: "{count} conversations, newest first"
	},
	"finds.asks": "Is being searched",
	"finds.slow": "The server does not answer yet. The search goes on by itself.",
	"finds.more": "Show more",
	"finds.none": "No conversation is like this.",
	"finds.noneHow": "Take a filter away, or choose more days.",
	"finds.empty": "There are no conversations yet.",
	"finds.emptyHow": "Each one can be read here from its first word on.",
	"finds.refused": "The server did not understand this search.",
	"finds.refusedHow": "It says: {detail}. Change that filter, or take it away.",
	"finds.backwards": "The last day lies before the first one.",
	"finds.backwardsHow": "Exchange the two days, or take one away.",
	"finds.customer": "A customer",
	"finds.messages": {
		one: "{count} message",
		other: "{count} messages"
	},
	"save.title": "Export",
	"save.csv": "All of these as a table (CSV)",
	"save.json": "All of these as JSON",
	"save.one": "This conversation as {kind}",
	"save.goes": "{count} rows so far",
	"save.stop": "Stop",
	"save.failed": "The file could not be made: the server does not answer. Try again in a moment.",
	"sheet.title": "Transcript",
	"sheet.choose": "Choose a conversation to read it here.",
	"sheet.loads": "Is being opened",
	"sheet.gone": "This conversation is not there, or not in your units.",
	"sheet.silent": "The server does not answer. Try again in a moment.",
	"sheet.again": "Try again",
	"sheet.back": "Back to the list",
	"sheet.open": "This conversation still goes on. You see it as it was at {time}.",
	"sheet.reread": "Read again",
	"sum.waited": "Waited",
	"sum.talked": "Talked",
	"sum.result": "Result",
	"sum.by": "By",
	"sum.coached": "{agents}, coached by {coaches}",
	"sum.messages": "Messages",
	"sum.person": "Person",
	"status.zone": "Times in {zone}"
}, { de: () => t(() => import("./history-de.js"), [], import.meta.url) }), W = (e, t) => {
	let n = B(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(u.value, i).format(r);
};
function en(e, t) {
	switch (e) {
		case "from": return U("filter.fromIs", { day: W("from", t) });
		case "to": return U("filter.toIs", { day: W("to", t) });
		case "agent": return F(t);
		case "queue": return P(t);
		case "service": return a(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? U(`state.${t}`) : t;
		case "disposition": return b(t);
		default: return t;
	}
}
function tn() {
	let t = D.value;
	return e(O, { children: I.filter((e) => e !== "contact" && t[e]).map((n) => {
		let r = en(n, t[n] ?? ""), i = U("filter.away", { filter: `${U(`filter.${n}`)} ${S(r)}` });
		return e("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => j({ [n]: "" }, { step: !0 }),
			children: [e("span", {
				dir: "auto",
				children: r
			}), e(tt, { size: "small" })]
		}, n);
	}) });
}
// src/history/finder/Filters.tsx
function nn() {
	return e(i, {
		label: U("filter.add"),
		icon: st,
		worded: !0,
		form: !0,
		class: "add",
		children: e(rn, { held: D.value }, JSON.stringify(D.value))
	});
}
function rn({ held: t }) {
	let n = c(t.agent ? F(t.agent) : ""), r = c(""), i = ne.value, o = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), u = U("filter.any"), d = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), a = oe(o, i);
		if (i && o.length && !a) {
			r.value = U("filter.unknown", { name: S(i) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let s = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, n(e)]);
		j({
			...Object.fromEntries(s),
			from: z("from", n("from")),
			to: z("to", n("to")),
			agent: a?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return e("form", {
		"aria-label": U("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), d(e.currentTarget);
		},
		children: [
			e("div", {
				class: "two",
				children: [e(A, {
					label: U("filter.from"),
					name: "from",
					type: "date",
					defaultValue: B("from", t.from ?? "")
				}), e(A, {
					label: U("filter.to"),
					name: "to",
					type: "date",
					defaultValue: B("to", t.to ?? "")
				})]
			}),
			l.value && e(an, {
				agents: o,
				text: n,
				trouble: r
			}),
			e("div", {
				class: "two",
				children: [
					e(G, {
						name: "queue",
						held: t,
						any: u,
						all: i?.queues.map(({ queue: e }) => [e, P(e)])
					}),
					e(G, {
						name: "service",
						held: t,
						any: u,
						all: i?.services.map(({ service: e }) => [e, a(e)])
					}),
					e(G, {
						name: "state",
						held: t,
						any: u,
						all: ct.map((e) => [e, U(`state.${e}`)])
					}),
					e(G, {
						name: "disposition",
						held: t,
						any: u,
						all: s.length ? s.map((e) => [e, b(e)]) : void 0
					})
				]
			}),
			e(N, {
				type: "submit",
				main: !0,
				children: U("filter.go")
			})
		]
	});
}
function an({ agents: t, text: n, trouble: r }) {
	return e(ot, {
		name: "agent",
		label: U("filter.agent"),
		choices: t,
		text: n.value,
		onText: (e) => {
			n.value = e, r.value = "";
		},
		trouble: r.value
	});
}
function G({ name: t, held: n, any: r, all: i }) {
	let a = n[t] ?? "", o = U(`filter.${t}`);
	if (!i) return e(A, {
		label: o,
		name: t,
		defaultValue: a
	});
	let s = i.map(([e = "", t = e]) => ({
		value: e,
		label: t
	}));
	return a && !s.some((e) => e.value === a) && s.push({
		value: a,
		label: a
	}), e(A, {
		label: o,
		name: t,
		choices: s,
		none: r,
		value: a
	}, s.length);
}
// src/history/finder/Hit.tsx
var K = ({ contact: e, identity: t }) => e.name || e.email || e.phone || t || Object.values(e)[0] || "", on = [
	"new",
	"open",
	"offline"
];
function sn({ head: t }) {
	let { session: n, service: r, queue: i, agents: o, disposition: s, started: c, messages: l, state: u } = t, f = D.value.session === n, p = `?${new URLSearchParams({
		...D.value,
		session: n
	})}`, m = i ? P(i) : a(r), h = s && b(s) || (on.includes(u) ? U(`state.${u}`) : ""), _ = ee(c, Date.now()) < 2;
	return e("li", { children: e("a", {
		class: "hit",
		href: p,
		"aria-current": f ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), j({ session: n }, { step: !D.value.session }));
		},
		children: [
			e("b", {
				class: "cut",
				dir: "auto",
				children: K(t) || U("finds.customer")
			}),
			e("time", {
				dateTime: c,
				title: d(c),
				children: _ ? `${g(c)}, ${y(c)}` : g(c)
			}),
			e("span", {
				class: "cut",
				children: [m, o.map(F).join(", ")].filter(Boolean).join(", ")
			}),
			e("span", {
				class: "end",
				dir: "auto",
				children: h || U("finds.messages", { count: l })
			})
		]
	}) });
}
// src/history/save.ts
var cn = 500, ln = 1e6, q = w(null);
async function J(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${x.peek()?.token ?? ""}` }, r = await fetch(new URL(e, te), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new k(r.status, await r.json().catch(() => null));
		if (t === 8) throw new k(r?.status ?? 0);
		await ce(250 * 2 ** t);
	}
}
function Y(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var un = (e) => e.slice(e.indexOf("\n") + 1), dn = (e) => e.split("\n").length - 1;
async function er(e, t) {
	q.value = { rows: 0 };
	let n = V(e);
	n.set("limit", String(cn)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await J(`v1/records?${n}`), o;
			if (q.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : un(t)), o = dn(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (q.value = { rows: q.value.rows + o }, q.value.rows >= ln) break;
		}
		return t === "csv" ? Y(r, "text/csv;charset=utf-8", "conversations.csv") : Y([
			"[\n",
			r.join(",\n"),
			"\n]\n"
		], "application/json", "conversations.json"), !0;
	} finally {
		q.value = null;
	}
}
async function tr(e, t) {
	let n = await J(`v1/records/${e}/transcript?format=${t}`);
	Y([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function nr() {
	let t = c(!1), n = (e) => {
		t.value = !1, er(D.value, e).catch(() => t.value = !0);
	};
	return q.value ? e("span", {
		class: "row",
		role: "status",
		children: [U("save.goes", { count: q.value.rows }), e(N, {
			bare: !0,
			low: !0,
			onClick: () => q.value = null,
			children: U("save.stop")
		})]
	}) : e(O, { children: [t.value && e("span", {
		role: "alert",
		children: U("save.failed")
	}), e(i, {
		label: U("save.title"),
		icon: T,
		worded: !0,
		children: [e(N, {
			bare: !0,
			onClick: () => n("csv"),
			children: U("save.csv")
		}), e(N, {
			bare: !0,
			onClick: () => n("json"),
			children: U("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function rr({ finds: t }) {
	let n = t.heads.value, r = t.state.value, i = r === "all" || r === "more";
	return e("section", {
		class: "finder",
		"aria-label": U("finds.title"),
		children: [
			e(ir, {}),
			e("div", {
				class: "chips",
				children: [e(tn, {}), e(nn, {})]
			}),
			e("div", {
				class: "count-line",
				children: [e("span", {
					role: "status",
					children: [i && n.length > 0 && U(r === "all" ? "finds.all" : "finds.some", { count: n.length }), r === "asks" && U(t.isSlow.value ? "finds.slow" : "finds.asks")]
				}), n.length > 0 && e(nr, {})]
			}),
			e("div", {
				class: "roll-list",
				children: [
					e(ar, { finds: t }),
					e("ul", { children: n.map((t) => e(sn, { head: t }, t.session)) }),
					r === "more" && e(or, { finds: t })
				]
			})
		]
	});
}
function ir() {
	let t = E(null), n = D.value.contact ?? "";
	M(() => {
		t.current && t.current.value !== n && (t.current.value = n);
	}, [n]);
	let i = () => j({
		contact: t.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return e("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), i();
		},
		children: [
			e(r, {}),
			e("input", {
				ref: t,
				type: "search",
				dir: "auto",
				"aria-label": U("find.label"),
				placeholder: U("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			e(N, {
				type: "submit",
				bare: !0,
				low: !0,
				children: U("find.go")
			})
		]
	});
}
function ar({ finds: t }) {
	let n = I.some((e) => D.value[e]), r = n && e(N, {
		onClick: () => j(Object.fromEntries(I.map((e) => [e, ""])), { step: !0 }),
		children: U("filter.allAway")
	});
	if (H(D.value)) return e(X, {
		title: U("finds.backwards"),
		how: U("finds.backwardsHow"),
		more: r
	});
	if (t.state.value === "refused") {
		let { detail: n = "", title: i = "" } = t.refusal.value ?? {}, a = U("finds.refusedHow", { detail: S((n || i).replace(/\.$/, "")) });
		return e(X, {
			title: U("finds.refused"),
			how: a,
			more: r
		});
	}
	if (t.state.value !== "all" || t.heads.value.length > 0) return null;
	let i = n ? "none" : "empty";
	return e(X, {
		title: U(`finds.${i}`),
		how: U(`finds.${i}How`),
		more: r
	});
}
function X({ title: t, how: n, more: r }) {
	return e("div", {
		class: "empty",
		role: "status",
		children: [
			e("p", { children: e("b", { children: t }) }),
			e("p", { children: n }),
			r
		]
	});
}
function or({ finds: t }) {
	let n = E(null);
	return M(() => {
		if (!n.current) return;
		let e = new IntersectionObserver(([e]) => {
			e?.isIntersecting && t.more();
		});
		return e.observe(n.current), () => e.disconnect();
	}, []), e("div", {
		ref: n,
		class: "more",
		children: e(N, {
			bare: !0,
			onClick: () => void t.more(),
			children: U("finds.more")
		})
	});
}
// src/history/finds.ts
var sr = 50, cr = class {
	constructor() {
		C(this, "heads", w([])), C(this, "state", w("asks")), C(this, "refusal", w(null)), C(this, "isSlow", w(!1)), C(this, "asked", ""), C(this, "cursor", null), C(this, "turn", 0);
	}
	async search(e) {
		let t = V(e).toString();
		t === this.asked && this.turn > 0 && this.state.peek() !== "refused" || (this.asked = t, this.cursor = null, await this.load());
	}
	async more() {
		this.state.peek() === "more" && await this.load();
	}
	async load() {
		this.turn += 1;
		let { turn: e, cursor: t } = this;
		this.state.value = "asks";
		let n = `v1/records?${new URLSearchParams([
			...new URLSearchParams(this.asked),
			["limit", String(sr)],
			...t ? [["cursor", t]] : []
		])}`;
		try {
			let r = await ae(() => f("GET", n, { token: x.peek()?.token ?? "" }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new k(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof k) || e !== this.turn) return;
			t.status === 401 && s(t.code), this.refusal.value = t.refusal, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, Z = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function Q(e) {
	let t = {
		nick: "",
		waited: null,
		talked: null,
		agents: [],
		coaches: [],
		result: "",
		notes: []
	}, n = "", r = "", i = "", a = (e, t) => {
		t && !e.includes(t) && e.push(t);
	};
	for (let o of e) {
		if (o.type === "queued" && !n && (n = o.since || o.at), o.type === "joined") {
			let { role: e, nick: n = "", agent: i, audience: s = "all" } = o.party;
			e === "customer" && (t.nick ||= n), i && s === "all" ? (r ||= o.at, a(t.agents, i)) : i && s === "staff" && a(t.coaches, i);
		}
		o.type === "closed" && (i = o.at), o.type === "disposition" && (t.result = o.code), o.type === "note" && t.notes.push(o.text);
	}
	let o = i || e.at(-1)?.at || "";
	return n && (t.waited = Z(n, r || o)), r && (t.talked = Z(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function lr({ session: t }) {
	let n = c(null), r = c(null), i = c(0);
	M(() => {
		let e = t !== "";
		r.value = null, n.peek()?.head.session !== t && (n.value = null);
		let i = x.peek()?.token ?? "";
		return e && Promise.all([f("GET", `v1/records/${t}`, { token: i }), le(t)]).then(([t, r]) => {
			e && (n.value = {
				head: t,
				talk: r,
				at: Date.now()
			});
		}, (t) => {
			let n = !(t instanceof k) || t.again;
			e && (r.value = n ? "silent" : "gone");
		}), () => {
			e = !1;
		};
	}, [t, i.value]);
	let a = () => i.value += 1, { value: o } = n;
	return e("section", {
		class: "sheet",
		"aria-label": U("sheet.title"),
		children: o ? e(ur, {
			read: o,
			onAgain: a
		}, o.at) : e("div", {
			class: "empty",
			role: "status",
			children: [
				t && e(N, {
					bare: !0,
					class: "back",
					onClick: () => j({ session: "" }),
					children: U("sheet.back")
				}),
				e("p", { children: U(r.value ? `sheet.${r.value}` : t ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && e(N, {
					onClick: a,
					children: U("sheet.again")
				})
			]
		})
	});
}
function ur({ read: { head: t, talk: n, at: r }, onAgain: o }) {
	let { session: s, started: c, queue: l, service: u, state: d } = t, f = Q(n.events.value), p = K(t) || f.nick || U("finds.customer"), m = l ? P(l) : a(u);
	return e(O, { children: [
		e("header", { children: [
			e(N, {
				bare: !0,
				low: !0,
				class: "back",
				only: U("sheet.back"),
				onClick: () => j({ session: "" }),
				children: e(at, { class: "back-arrow" })
			}),
			e("h2", {
				class: "cut",
				dir: "auto",
				children: p
			}),
			e("span", {
				class: "soft cut grow",
				children: [
					m,
					g(c),
					y(c)
				].join(", ")
			}),
			e(i, {
				label: U("save.title"),
				icon: T,
				worded: !0,
				children: ["json", "xml"].map((t) => e(N, {
					bare: !0,
					onClick: () => void tr(s, t).catch(o),
					children: U("save.one", { kind: t.toUpperCase() })
				}, t))
			})
		] }),
		e(dr, {
			head: t,
			all: f
		}),
		d !== "closed" && e("p", {
			class: "notice",
			children: [e("span", {
				class: "grow",
				children: U("sheet.open", { time: h(r) })
			}), e(N, {
				low: !0,
				onClick: o,
				children: U("sheet.reread")
			})]
		}),
		e(se, {
			talk: n,
			tell: rt,
			whisper: (e, t) => nt(e.event, t)
		})
	] });
}
function dr({ head: t, all: n }) {
	let r = (e) => e.map((e) => S(F(e))).join(", "), i = n.coaches.length ? U("sum.coached", {
		agents: r(n.agents),
		coaches: r(n.coaches)
	}) : r(n.agents), a = Object.entries(t.contact).filter(([e]) => e !== "name"), s = [
		["sum.waited", n.waited === null ? "" : o(n.waited)],
		["sum.talked", n.talked === null ? "" : o(n.talked)],
		["sum.result", b(t.disposition ?? n.result)],
		["sum.by", i],
		["sum.person", a.map(([, e]) => S(e)).join(", ")]
	];
	return e("dl", {
		class: "figures",
		children: s.filter(([, e]) => e).map(([t, n]) => e("div", { children: [e("dt", { children: U(t) }), e("dd", {
			dir: "auto",
			children: n
		})] }, t))
	});
}
function ei({ who: t }) {
	let r = v(() => new ue(t, {
		store: new p("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onUp: () => void n(x.peek()?.token ?? "")
	}), []), i = v(() => new cr(), []);
	M(() => (r.start(), () => r.stop()), []), m(() => {
		H(D.value) || i.search(D.value);
	});
	let a = D.value.session ?? "";
	return e(_, {
		page: "history",
		line: r,
		status: e("span", { children: U("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(u.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: e("main", {
			class: `past ${a ? "reads" : ""}`,
			children: [
				e("h1", {
					class: "unseen",
					children: U("title")
				}),
				e(rr, { finds: i }),
				e(lr, { session: a })
			]
		})
	});
}
// src/history/main.tsx
var $ = document.getElementById("page");
await re(navigator.languages, de), $ && it(e(
	// src/history/History.tsx
	function() {
		let t = x.value;
		return t ? e(ei, { who: t }, t.agent) : e(et, {});
	},
	{}
), $);
