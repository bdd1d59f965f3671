import { C as e, D as t, E as n, Et as r, Ft as i, Gt as a, It as o, J as s, Jt as c, K as l, Kt as u, Lt as d, Nt as f, P as p, Pt as m, Rt as h, S as g, St as _, T as v, U as ee, Ut as te, Vt as y, W as b, Wt as x, X as ne, Y as S, Yt as re, Z as C, an as w, at as T, b as ie, c as ae, en as E, et as oe, ft as se, i as ce, in as D, j as le, k as ue, mt as O, n as k, nt as de, o as et, on as tt, q as nt, qt as rt, r as it, rn as A, rt as j, t as M, tn as N, w as P, wt as at, x as F, y as ot, zt as st } from "./shared.js";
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
var U = rt({
	title: "History",
	"find.label": "Search by customer",
	"find.hint": "Exact email, phone or name",
	"find.go": "Search",
	"filter.add": "Filter",
	"filter.title": "Filter conversations",
	"filter.from": "From",
	"filter.to": "To (inclusive)",
	"filter.agent": "Agent",
	"filter.queue": "Queue",
	"filter.service": "Service",
	"filter.state": "Status",
	"filter.disposition": "Disposition",
	"filter.contact": "Customer",
	"filter.any": "Any",
	"filter.go": "Search",
	"filter.away": "Remove filter: {filter}",
	"filter.allAway": "Clear filters",
	"filter.unknown": "No match for “{name}”. Choose from the list.",
	"filter.fromIs": "From {day}",
	"filter.toIs": "To {day}",
	"state.new": "New",
	"state.open": "Open",
	"state.offline": "Wrap-up",
	"state.closed": "Completed",
	"finds.title": "Search results",
	"finds.some": "{count} loaded, newest first",
	"finds.all": {
		one: "{count} conversation",
		other: "{count} conversations, newest first"
	},
	"finds.asks": "Searching…",
	"finds.slow": "The server is not responding. Retrying…",
	"finds.more": "Show more",
	"finds.none": "No matching conversations.",
	"finds.noneHow": "Remove a filter or widen the date range.",
	"finds.empty": "No conversations yet.",
	"finds.emptyHow": "Conversations appear here as soon as they start.",
	"finds.refused": "The search is invalid.",
	"finds.refusedHow": "{detail}. Change or remove that filter.",
	"finds.backwards": "The end date is before the start date.",
	"finds.backwardsHow": "Swap the dates or remove one.",
	"finds.customer": "Customer",
	"finds.messages": {
		one: "{count} message",
		other: "{count} messages"
	},
	"save.title": "Export",
	"save.csv": "All results as CSV",
	"save.json": "All results as JSON",
	"save.one": "Transcript as {kind}",
	"save.goes": "{count} rows exported",
	"save.stop": "Cancel",
	"save.failed": "Export failed. Try again in a moment.",
	"sheet.title": "Transcript",
	"sheet.choose": "Select a conversation to view its transcript.",
	"sheet.loads": "Loading…",
	"sheet.gone": "This conversation does not exist, or you do not have access to it.",
	"sheet.silent": "The server is not responding. Try again in a moment.",
	"sheet.again": "Retry",
	"sheet.back": "Back to list",
	"sheet.open": "This conversation is still active. Transcript as of {time}.",
	"sheet.reread": "Refresh",
	"sum.waited": "Wait time",
	"sum.talked": "Chat duration",
	"sum.result": "Disposition",
	"sum.by": "Handled by",
	"sum.coached": "{agents}, coached by {coaches}",
	"sum.messages": "Messages",
	"sum.person": "Contact",
	"status.zone": "Times in {zone}"
}, { de: () => te(() => import("./history-de.js"), [], import.meta.url) }), W = (e, t) => {
	let n = B(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(a.value, i).format(r);
};
function en(e, t) {
	switch (e) {
		case "from": return U("filter.fromIs", { day: W("from", t) });
		case "to": return U("filter.toIs", { day: W("to", t) });
		case "agent": return F(t);
		case "queue": return P(t);
		case "service": return n(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? U(`state.${t}`) : t;
		case "disposition": return v(t);
		default: return t;
	}
}
function tn() {
	let e = k.value;
	return f(w, { children: I.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = en(t, e[t] ?? ""), r = U("filter.away", { filter: `${U(`filter.${t}`)} ${x(n)}` });
		return f("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => M({ [t]: "" }, { step: !0 }),
			children: [f("span", {
				dir: "auto",
				children: n
			}), f(se, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Filters.tsx
function nn() {
	return f(t, {
		label: U("filter.add"),
		icon: _,
		worded: !0,
		form: !0,
		class: "add",
		children: f(rn, { held: k.value }, JSON.stringify(k.value))
	});
}
function rn({ held: e }) {
	let t = c(e.agent ? F(e.agent) : ""), r = c(""), i = g.value, a = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), o = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), s = U("filter.any"), l = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), o = ie(a, i);
		if (i && a.length && !o) {
			r.value = U("filter.unknown", { name: x(i) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let s = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, n(e)]);
		M({
			...Object.fromEntries(s),
			from: z("from", n("from")),
			to: z("to", n("to")),
			agent: o?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return f("form", {
		"aria-label": U("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			f("div", {
				class: "two",
				children: [f(T, {
					label: U("filter.from"),
					name: "from",
					type: "date",
					defaultValue: B("from", e.from ?? "")
				}), f(T, {
					label: U("filter.to"),
					name: "to",
					type: "date",
					defaultValue: B("to", e.to ?? "")
				})]
			}),
			ee.value && f(an, {
				agents: a,
				text: t,
				trouble: r
			}),
			f("div", {
				class: "two",
				children: [
					f(G, {
						name: "queue",
						held: e,
						any: s,
						all: i?.queues.map(({ queue: e }) => [e, P(e)])
					}),
					f(G, {
						name: "service",
						held: e,
						any: s,
						all: i?.services.map(({ service: e }) => [e, n(e)])
					}),
					f(G, {
						name: "state",
						held: e,
						any: s,
						all: ct.map((e) => [e, U(`state.${e}`)])
					}),
					f(G, {
						name: "disposition",
						held: e,
						any: s,
						all: o.length ? o.map((e) => [e, v(e)]) : void 0
					})
				]
			}),
			f(j, {
				type: "submit",
				main: !0,
				children: U("filter.go")
			})
		]
	});
}
function an({ agents: e, text: t, trouble: n }) {
	return f(ot, {
		name: "agent",
		label: U("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function G({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = U(`filter.${e}`);
	if (!r) return f(T, {
		label: a,
		name: e,
		defaultValue: i
	});
	let o = r.map(([e = "", t = e]) => ({
		value: e,
		label: t
	}));
	return i && !o.some((e) => e.value === i) && o.push({
		value: i,
		label: i
	}), f(T, {
		label: a,
		name: e,
		choices: o,
		none: n,
		value: i
	}, o.length);
}
// src/history/finder/Hit.tsx
var K = ({ contact: e, identity: t }) => e.name || e.email || e.phone || t || Object.values(e)[0] || "", on = [
	"new",
	"open",
	"offline"
];
function sn({ head: e }) {
	let { session: t, service: r, queue: i, agents: a, disposition: s, started: c, messages: l, state: u } = e, p = k.value.session === t, m = `?${new URLSearchParams({
		...k.value,
		session: t
	})}`, h = i ? P(i) : n(r), g = s && v(s) || (on.includes(u) ? U(`state.${u}`) : ""), _ = d(c, Date.now()) < 2;
	return f("li", { children: f("a", {
		class: "hit",
		href: m,
		"aria-current": p ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), M({ session: t }, { step: !k.value.session }));
		},
		children: [
			f("b", {
				class: "cut",
				dir: "auto",
				children: K(e) || U("finds.customer")
			}),
			f("time", {
				dateTime: c,
				title: st(c),
				children: _ ? `${o(c)}, ${y(c)}` : o(c)
			}),
			f("span", {
				class: "cut",
				children: [h, a.map(F).join(", ")].filter(Boolean).join(", ")
			}),
			f("span", {
				class: "end",
				dir: "auto",
				children: g || U("finds.messages", { count: l })
			})
		]
	}) });
}
// src/history/save.ts
var cn = 500, ln = 1e6, q = E(null);
async function J(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${b.peek()?.token ?? ""}` }, r = await fetch(new URL(e, oe), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new s(r.status, await r.json().catch(() => null));
		if (t === 8) throw new s(r?.status ?? 0);
		await de(250 * 2 ** t);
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
	let e = c(!1), n = (t) => {
		e.value = !1, er(k.value, t).catch(() => e.value = !0);
	};
	return q.value ? f("span", {
		class: "row",
		role: "status",
		children: [U("save.goes", { count: q.value.rows }), f(j, {
			bare: !0,
			low: !0,
			onClick: () => q.value = null,
			children: U("save.stop")
		})]
	}) : f(w, { children: [e.value && f("span", {
		role: "alert",
		children: U("save.failed")
	}), f(t, {
		label: U("save.title"),
		icon: O,
		worded: !0,
		children: [f(j, {
			bare: !0,
			onClick: () => n("csv"),
			children: U("save.csv")
		}), f(j, {
			bare: !0,
			onClick: () => n("json"),
			children: U("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function X({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return f("section", {
		class: "finder",
		"aria-label": U("finds.title"),
		children: [
			f(rr, {}),
			f("div", {
				class: "chips",
				children: [f(tn, {}), f(nn, {})]
			}),
			f("div", {
				class: "count-line",
				children: [f("span", {
					role: "status",
					children: [r && t.length > 0 && U(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && U(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && f(nr, {})]
			}),
			f("div", {
				class: "roll-list",
				children: [
					f(ir, { finds: e }),
					f("ul", { children: t.map((e) => f(sn, { head: e }, e.session)) }),
					n === "more" && f(ar, { finds: e })
				]
			})
		]
	});
}
function rr() {
	let e = A(null), t = k.value.contact ?? "";
	D(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => M({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return f("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			f(r, {}),
			f("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": U("find.label"),
				placeholder: U("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			f(j, {
				type: "submit",
				bare: !0,
				low: !0,
				children: U("find.go")
			})
		]
	});
}
function ir({ finds: e }) {
	let t = I.some((e) => k.value[e]), n = t && f(j, {
		onClick: () => M(Object.fromEntries(I.map((e) => [e, ""])), { step: !0 }),
		children: U("filter.allAway")
	});
	if (H(k.value)) return f(Z, {
		title: U("finds.backwards"),
		how: U("finds.backwardsHow"),
		more: n
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "" } = e.refusal.value ?? {}, i = U("finds.refusedHow", { detail: x((t || r).replace(/\.$/, "")) });
		return f(Z, {
			title: U("finds.refused"),
			how: i,
			more: n
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let r = t ? "none" : "empty";
	return f(Z, {
		title: U(`finds.${r}`),
		how: U(`finds.${r}How`),
		more: n
	});
}
function Z({ title: e, how: t, more: n }) {
	return f("div", {
		class: "empty",
		role: "status",
		children: [
			f("p", { children: f("b", { children: e }) }),
			f("p", { children: t }),
			n
		]
	});
}
function ar({ finds: e }) {
	let t = A(null);
	return D(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), f("div", {
		ref: t,
		class: "more",
		children: f(j, {
			bare: !0,
			onClick: () => void e.more(),
			children: U("finds.more")
		})
	});
}
// src/history/finds.ts
var or = 50, sr = class {
	constructor() {
		C(this, "heads", E([])), C(this, "state", E("asks")), C(this, "refusal", E(null)), C(this, "isSlow", E(!1)), C(this, "asked", ""), C(this, "cursor", null), C(this, "turn", 0);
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
			["limit", String(or)],
			...t ? [["cursor", t]] : []
		])}`;
		try {
			let r = await ne(() => S("GET", n, { token: b.peek()?.token ?? "" }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new s(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof s) || e !== this.turn) return;
			t.status === 401 && l(t.code), this.refusal.value = t.refusal, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, Q = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function cr(e) {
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
	return n && (t.waited = Q(n, r || o)), r && (t.talked = Q(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function lr({ session: e }) {
	let t = c(null), n = c(null), r = c(0);
	D(() => {
		let r = e !== "";
		n.value = null, t.peek()?.head.session !== e && (t.value = null);
		let i = b.peek()?.token ?? "";
		return r && Promise.all([S("GET", `v1/records/${e}`, { token: i }), ce(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				talk: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof s) || e.again;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return f("section", {
		class: "sheet",
		"aria-label": U("sheet.title"),
		children: a ? f(ur, {
			read: a,
			onAgain: i
		}, a.at) : f("div", {
			class: "empty",
			role: "status",
			children: [
				e && f(j, {
					bare: !0,
					class: "back",
					onClick: () => M({ session: "" }),
					children: U("sheet.back")
				}),
				f("p", { children: U(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && f(j, {
					onClick: i,
					children: U("sheet.again")
				})
			]
		})
	});
}
function ur({ read: { head: e, talk: r, at: a }, onAgain: s }) {
	let { session: c, started: l, queue: u, service: d, state: p } = e, m = cr(r.events.value), h = K(e) || m.nick || U("finds.customer"), g = u ? P(u) : n(d);
	return f(w, { children: [
		f("header", { children: [
			f(j, {
				bare: !0,
				low: !0,
				class: "back",
				only: U("sheet.back"),
				onClick: () => M({ session: "" }),
				children: f(at, { class: "back-arrow" })
			}),
			f("h2", {
				class: "cut",
				dir: "auto",
				children: h
			}),
			f("span", {
				class: "soft cut grow",
				children: [
					g,
					o(l),
					y(l)
				].join(", ")
			}),
			f(t, {
				label: U("save.title"),
				icon: O,
				worded: !0,
				children: ["json", "xml"].map((e) => f(j, {
					bare: !0,
					onClick: () => void tr(c, e).catch(s),
					children: U("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		f(dr, {
			head: e,
			all: m
		}),
		p !== "closed" && f("p", {
			class: "notice",
			children: [f("span", {
				class: "grow",
				children: U("sheet.open", { time: i(a) })
			}), f(j, {
				low: !0,
				onClick: s,
				children: U("sheet.reread")
			})]
		}),
		f(ae, {
			talk: r,
			tell: it,
			whisper: (e, t) => et(e.event, t)
		})
	] });
}
function dr({ head: e, all: t }) {
	let n = (e) => e.map((e) => x(F(e))).join(", "), r = t.coaches.length ? U("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : h(t.waited)],
		["sum.talked", t.talked === null ? "" : h(t.talked)],
		["sum.result", v(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.person", i.map(([, e]) => x(e)).join(", ")]
	];
	return f("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => f("div", { children: [f("dt", { children: U(e) }), f("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ei({ who: t }) {
	let n = N(() => new le(t, {
		store: new nt("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onUp: () => void e(b.peek()?.token ?? "")
	}), []), r = N(() => new sr(), []);
	D(() => (n.start(), () => n.stop()), []), re(() => {
		H(k.value) || r.search(k.value);
	});
	let i = k.value.session ?? "";
	return f(p, {
		page: "history",
		line: n,
		status: f("span", { children: U("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(a.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: f("main", {
			class: `past ${i ? "reads" : ""}`,
			children: [
				f("h1", {
					class: "unseen",
					children: U("title")
				}),
				f(X, { finds: r }),
				f(lr, { session: i })
			]
		})
	});
}
// src/history/main.tsx
var $ = document.getElementById("page");
await u(navigator.languages, m), $ && tt(f(
	// src/history/History.tsx
	function() {
		let e = b.value;
		return e ? f(ei, { who: e }, e.agent) : f(ue, {});
	},
	{}
), $);
