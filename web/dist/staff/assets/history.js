import { $t as e, An as t, At as n, Cn as r, Fn as i, Ft as a, G as o, In as s, It as c, K as l, Kt as u, L as d, Ln as f, Lt as p, Nn as m, Nt as h, Qt as g, Sn as _, T as v, Tn as y, V as b, Wt as x, Xt as ee, Zt as te, _n as S, _t as ne, a as re, an as ie, b as ae, bn as oe, en as C, f as se, fn as ce, gt as le, i as ue, jn as w, jt as T, l as de, ln as et, mn as tt, n as E, pn as D, qt as O, r as nt, rn as rt, rt as k, s as it, sn as at, t as A, tt as ot, u as st, un as j, vt as ct, wn as M, xn as N, yn as lt, z as ut, zt as P } from "./shared.js";
// src/history/i18n.ts
var F = oe({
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
}, { de: () => lt(() => import("./history-de.js"), [], import.meta.url) }), I = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], dt = [
	"open",
	"offline",
	"closed"
], L = /^\d{4}-\d{2}-\d{2}$/;
function en(e, t = 0) {
	if (!L.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function R(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function tn(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${R(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function z(e, t) {
	let n = en(t, +(e === "to"));
	return n ? tn(n) : "";
}
function B(e, t) {
	if (L.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : R(e === "to" ? new Date(n.getTime() - 1) : n);
}
function nn(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function V(e) {
	let t = new URLSearchParams();
	for (let n of I) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = nn(r);
				t.set(`contact.${e}`, n);
			} else L.test(r) && (n === "from" || n === "to") ? t.set(n, z(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function H({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(L.test(t) && t === e);
}
// src/history/finder/Chips.tsx
var U = (e, t) => {
	let n = B(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(_.value, i).format(r);
};
function rn(e, t) {
	switch (e) {
		case "from": return F("filter.fromIs", { day: U("from", t) });
		case "to": return F("filter.toIs", { day: U("to", t) });
		case "agent": return T(t);
		case "queue": return c(t);
		case "service": return P(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? F(`state.${t}`) : t;
		case "disposition": return p(t);
		default: return t;
	}
}
function an() {
	let e = E.value;
	return n(s, { children: I.filter((t) => t !== "contact" && e[t]).map((t) => {
		let r = rn(t, e[t] ?? ""), i = F("filter.away", { filter: `${F(`filter.${t}`)} ${N(r)}` });
		return n("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => A({ [t]: "" }, { step: !0 }),
			children: [n("span", {
				dir: "auto",
				children: r
			}), n(ot, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Filters.tsx
function on() {
	return n(b, {
		label: F("filter.add"),
		icon: le,
		worded: !0,
		form: !0,
		class: "add",
		children: n(sn, { held: E.value }, JSON.stringify(E.value))
	});
}
function sn({ held: e }) {
	let t = M(e.agent ? T(e.agent) : ""), r = M(""), i = h.value, a = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), d = F("filter.any"), f = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), o = ut(a, i);
		if (i && a.length && !o) {
			r.value = F("filter.unknown", { name: N(i) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let s = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, n(e)]);
		A({
			...Object.fromEntries(s),
			from: z("from", n("from")),
			to: z("to", n("to")),
			agent: o?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return n("form", {
		"aria-label": F("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), f(e.currentTarget);
		},
		children: [
			n("div", {
				class: "two",
				children: [n(l, {
					label: F("filter.from"),
					name: "from",
					type: "date",
					defaultValue: B("from", e.from ?? "")
				}), n(l, {
					label: F("filter.to"),
					name: "to",
					type: "date",
					defaultValue: B("to", e.to ?? "")
				})]
			}),
			u.value && n(cn, {
				agents: a,
				text: t,
				trouble: r
			}),
			n("div", {
				class: "two",
				children: [
					n(W, {
						name: "queue",
						held: e,
						any: d,
						all: i?.queues.map(({ queue: e }) => [e, c(e)])
					}),
					n(W, {
						name: "service",
						held: e,
						any: d,
						all: i?.services.map(({ service: e }) => [e, P(e)])
					}),
					n(W, {
						name: "state",
						held: e,
						any: d,
						all: dt.map((e) => [e, F(`state.${e}`)])
					}),
					n(W, {
						name: "disposition",
						held: e,
						any: d,
						all: s.length ? s.map((e) => [e, p(e)]) : void 0
					})
				]
			}),
			n(o, {
				type: "submit",
				primary: !0,
				children: F("filter.go")
			})
		]
	});
}
function cn({ agents: e, text: t, trouble: r }) {
	return n(d, {
		name: "agent",
		label: F("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, r.value = "";
		},
		trouble: r.value
	});
}
function W({ name: e, held: t, any: r, all: i }) {
	let a = t[e] ?? "", o = F(`filter.${e}`);
	if (!i) return n(l, {
		label: o,
		name: e,
		defaultValue: a
	});
	let s = i.map(([e = "", t = e]) => ({
		value: e,
		label: t
	}));
	return a && !s.some((e) => e.value === a) && s.push({
		value: a,
		label: a
	}), n(l, {
		label: o,
		name: e,
		choices: s,
		emptyLabel: r,
		value: a
	}, s.length);
}
// src/history/opening.ts
var ln = 20, un = 5, dn = 3, er = 200;
function G(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = e.find((e) => v(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && v(n)) ?? "").slice(0, er)
	};
}
async function tr(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < un && t(); r += 1) {
		let t = await x("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: ln,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || G(n).text) break;
		i = t.next;
	}
	return G(n);
}
var K = [], q = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", nr = [
	"new",
	"open",
	"offline"
];
function rr({ head: t }) {
	let { session: r, service: a, queue: o, agents: s, disposition: l, started: u, messages: d, state: f } = t, m = M(null);
	i(() => {
		let t = !0;
		return function(t, n) {
			let r = (K.length < dn ? Promise.resolve() : K.shift() ?? Promise.resolve()).then(() => e(() => tr(t, n))).catch(() => null);
			return K.push(r), r;
		}(r, () => t).then((e) => {
			t && e && (m.value = e);
		}), () => {
			t = !1;
		};
	}, [r, d]);
	let h = E.value.session === r, g = `?${new URLSearchParams({
		...E.value,
		session: r
	})}`, _ = o ? c(o) : P(a), v = l && p(l) || (nr.includes(f) ? F(`state.${f}`) : ""), y = ce(u, Date.now()) < 2;
	return n("li", { children: n("a", {
		class: "hit",
		href: g,
		"aria-current": h ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), A({ session: r }, { step: !E.value.session }));
		},
		children: [
			n("b", {
				class: "cut",
				dir: "auto",
				children: q(t, m.value?.nick) || F("finds.customer")
			}),
			n("time", {
				dateTime: u,
				title: tt(u),
				children: y ? `${j(u)}, ${S(u)}` : j(u)
			}),
			n("span", {
				class: "opening cut",
				dir: "auto",
				children: m.value?.text
			}),
			n("span", {
				class: "cut",
				children: [_, s.map(T).join(", ")].filter(Boolean).join(", ")
			}),
			n("span", {
				class: "end",
				dir: "auto",
				children: v || F("finds.messages", { count: d })
			})
		]
	}) });
}
// src/history/save.ts
var ir = 500, ar = 1e6, J = t(null);
async function Y(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${O.peek()?.token ?? ""}` }, r = await fetch(new URL(e, rt), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new g(r.status, await r.json().catch(() => null));
		if (t === 8) throw new g(r?.status ?? 0);
		await ie(250 * 2 ** t);
	}
}
var or = (e) => Y(`${e}&bom=true`).catch((t) => t instanceof g && !t.retryable ? Y(e) : Promise.reject(t));
function X(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var sr = (e) => e.slice(e.indexOf("\n") + 1), cr = (e) => e.split("\n").length - 1;
async function lr(e, t) {
	J.value = { rows: 0 };
	let n = V(e);
	n.set("limit", String(ir)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? or : Y)(`v1/records?${n}`), o;
			if (J.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : sr(t)), o = cr(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (J.value = { rows: J.value.rows + o }, J.value.rows >= ar) break;
		}
		return t === "csv" ? X(r, "text/csv;charset=utf-8", "conversations.csv") : X([
			"[\n",
			r.join(",\n"),
			"\n]\n"
		], "application/json", "conversations.json"), !0;
	} finally {
		J.value = null;
	}
}
async function ur(e, t) {
	let n = await Y(`v1/records/${e}/transcript?format=${t}`);
	X([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function dr() {
	let e = M(!1), t = (t) => {
		e.value = !1, lr(E.value, t).catch(() => e.value = !0);
	};
	return J.value ? n("span", {
		class: "row",
		role: "status",
		children: [F("save.goes", { count: J.value.rows }), n(o, {
			bare: !0,
			small: !0,
			onClick: () => J.value = null,
			children: F("save.stop")
		})]
	}) : n(s, { children: [e.value && n("span", {
		role: "alert",
		children: F("save.failed")
	}), n(b, {
		label: F("save.title"),
		icon: k,
		worded: !0,
		children: [n(o, {
			bare: !0,
			onClick: () => t("csv"),
			children: F("save.csv")
		}), n(o, {
			bare: !0,
			onClick: () => t("json"),
			children: F("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function ei({ finds: e }) {
	let t = e.heads.value, r = e.state.value, i = r === "all" || r === "more";
	return n("section", {
		class: "finder",
		"aria-label": F("finds.title"),
		children: [
			n(ti, {}),
			n("div", {
				class: "chips",
				children: [n(an, {}), n(on, {})]
			}),
			n("div", {
				class: "count-line",
				children: [n("span", {
					role: "status",
					children: [i && t.length > 0 && F(r === "all" ? "finds.all" : "finds.some", { count: t.length }), r === "asks" && F(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && n(dr, {})]
			}),
			n("div", {
				class: "roll-list",
				children: [
					n(ni, { finds: e }),
					n("ul", { children: t.map((e) => n(rr, { head: e }, e.session)) }),
					r === "more" && n(ri, { finds: e })
				]
			})
		]
	});
}
function ti() {
	let e = m(null), t = E.value.contact ?? "";
	i(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let r = () => A({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return n("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), r();
		},
		children: [
			n(ct, {}),
			n("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": F("find.label"),
				placeholder: F("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && r();
				}
			}),
			n(o, {
				type: "submit",
				bare: !0,
				small: !0,
				children: F("find.go")
			})
		]
	});
}
function ni({ finds: e }) {
	let t = I.some((e) => E.value[e]), r = t && n(o, {
		onClick: () => A(Object.fromEntries(I.map((e) => [e, ""])), { step: !0 }),
		children: F("filter.allAway")
	});
	if (H(E.value)) return n(Z, {
		title: F("finds.backwards"),
		how: F("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: i = "" } = e.refusal.value ?? {}, a = F("finds.refusedHow", { detail: N((t || i).replace(/\.$/, "")) });
		return n(Z, {
			title: F("finds.refused"),
			how: a,
			more: r
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let i = t ? "none" : "empty";
	return n(Z, {
		title: F(`finds.${i}`),
		how: F(`finds.${i}How`),
		more: r
	});
}
function Z({ title: e, how: t, more: r }) {
	return n("div", {
		class: "empty",
		role: "status",
		children: [
			n("p", { children: n("b", { children: e }) }),
			n("p", { children: t }),
			r
		]
	});
}
function ri({ finds: e }) {
	let t = m(null);
	return i(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), n("div", {
		ref: t,
		class: "more",
		children: n(o, {
			bare: !0,
			onClick: () => void e.more(),
			children: F("finds.more")
		})
	});
}
// src/history/finds.ts
var ii = 50, ai = class {
	constructor() {
		C(this, "heads", t([])), C(this, "state", t("asks")), C(this, "refusal", t(null)), C(this, "isSlow", t(!1)), C(this, "asked", ""), C(this, "cursor", null), C(this, "turn", 0);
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
		let { turn: t, cursor: n } = this;
		this.state.value = "asks";
		let r = Object.fromEntries(new URLSearchParams(this.asked));
		try {
			let i = await e(() => x("GET /v1/records", { query: {
				...r,
				limit: ii,
				cursor: n ?? void 0
			} }), () => {
				if (t === this.turn) this.isSlow.value = !0;
				else throw new g(499);
			});
			if (t !== this.turn) return;
			let a = new Set(n ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...n ? this.heads.peek() : [], ...i.records.filter(({ session: e }) => !a.has(e))], this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (e) {
			if (!(e instanceof g) || t !== this.turn) return;
			e.status === 401 && ee(e.code), this.refusal.value = e.details, this.heads.value = [], this.state.value = "refused";
		} finally {
			t === this.turn && (this.isSlow.value = !1);
		}
	}
}, Q = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function oi(e) {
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
function si({ session: e }) {
	let t = M(null), r = M(null), a = M(0);
	i(() => {
		let n = e !== "";
		return r.value = null, t.peek()?.head.session !== e && (t.value = null), n && Promise.all([x("GET /v1/records/{session}", { path: { session: e } }), nt(e)]).then(([e, r]) => {
			n && (t.value = {
				head: e,
				model: r,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof g) || e.retryable;
			n && (r.value = t ? "silent" : "gone");
		}), () => {
			n = !1;
		};
	}, [e, a.value]);
	let s = () => a.value += 1, { value: c } = t;
	return n("section", {
		class: "sheet",
		"aria-label": F("sheet.title"),
		children: c ? n(ci, {
			read: c,
			onAgain: s
		}, c.at) : n("div", {
			class: "empty",
			role: "status",
			children: [
				e && n(o, {
					bare: !0,
					class: "back",
					onClick: () => A({ session: "" }),
					children: F("sheet.back")
				}),
				n("p", { children: F(r.value ? `sheet.${r.value}` : e ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && n(o, {
					onClick: s,
					children: F("sheet.again")
				})
			]
		})
	});
}
function ci({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: a, started: l, queue: u, service: d, state: f } = e, p = oi(t.events.value), m = q(e, p.nick) || F("finds.customer"), h = u ? c(u) : P(d);
	return n(s, { children: [
		n("header", { children: [
			n(o, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: F("sheet.back"),
				onClick: () => A({ session: "" }),
				children: n(ne, { class: "back-arrow" })
			}),
			n("h2", {
				class: "cut",
				dir: "auto",
				children: m
			}),
			n("span", {
				class: "soft cut grow",
				children: [
					h,
					j(l),
					S(l)
				].join(", ")
			}),
			n(b, {
				label: F("save.title"),
				icon: k,
				worded: !0,
				children: ["json", "xml"].map((e) => n(o, {
					bare: !0,
					onClick: () => void ur(a, e).catch(i),
					children: F("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		n(li, {
			head: e,
			all: p
		}),
		f !== "closed" && n("p", {
			class: "notice",
			children: [n("span", {
				class: "grow",
				children: F("sheet.open", { time: et(r) })
			}), n(o, {
				small: !0,
				onClick: i,
				children: F("sheet.reread")
			})]
		}),
		n(ae, {
			model: t,
			describe: re,
			author: ue,
			whisper: (e, t) => it(e.event, t)
		})
	] });
}
function li({ head: e, all: t }) {
	let r = (e) => e.map((e) => N(T(e))).join(", "), i = t.coaches.length ? F("sum.coached", {
		agents: r(t.agents),
		coaches: r(t.coaches)
	}) : r(t.agents), a = Object.entries(e.contact).filter(([e]) => e !== "name"), o = [
		["sum.waited", t.waited === null ? "" : D(t.waited)],
		["sum.talked", t.talked === null ? "" : D(t.talked)],
		["sum.result", p(e.disposition ?? t.result)],
		["sum.by", i],
		["sum.person", a.map(([, e]) => N(e)).join(", ")]
	];
	return o.every(([, e]) => !e) ? null : n("dl", {
		class: "figures",
		children: o.filter(([, e]) => e).map(([e, t]) => n("div", { children: [n("dt", { children: F(e) }), n("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ui({ who: e }) {
	let t = w(() => new de(e, {
		store: new te("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void a()
	}), []), r = w(() => new ai(), []);
	i(() => (t.start(), () => t.stop()), []), y(() => {
		H(E.value) || r.search(E.value);
	});
	let o = E.value.session ?? "";
	return n(se, {
		page: "history",
		socket: t,
		status: n("span", { children: F("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(_.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: n("main", {
			class: `past ${o ? "reads" : ""}`,
			children: [
				n("h1", {
					class: "unseen",
					children: F("title")
				}),
				n(ei, { finds: r }),
				n(si, { session: o })
			]
		})
	});
}
// src/history/main.tsx
var $ = document.getElementById("page");
await r(navigator.languages, at), $ && f(n(
	// src/history/History.tsx
	function() {
		let e = O.value;
		return e ? n(ui, { who: e }, e.agent) : n(st, {});
	},
	{}
), $);
