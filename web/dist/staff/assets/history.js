import { $ as e, $t as t, A as n, Bt as r, C as i, D as a, Dt as o, E as s, Ht as c, I as l, J as u, Jt as d, Kt as f, L as p, M as m, O as h, P as g, Q as ee, Qt as _, Rt as v, Ut as y, Vt as b, Wt as te, Xt as x, Y as S, Yt as C, Z as ne, Zt as re, _t as ie, a as ae, an as w, at as oe, cn as se, ct as T, dn as ce, en as le, et as E, i as ue, j as D, jt as de, k as O, kt as et, l as tt, ln as k, n as A, nt as j, on as nt, r as rt, s as it, st as at, t as M, tt as N, un as P, ut as F, w as ot, yt as I, z as st, zt as ct } from "./shared.js";
// src/history/search.ts
var L = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], lt = [
	"open",
	"offline",
	"closed"
], R = /^\d{4}-\d{2}-\d{2}$/;
function ut(e, t = 0) {
	if (!R.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function z(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function dt(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${z(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function B(e, t) {
	let n = ut(t, +(e === "to"));
	return n ? dt(n) : "";
}
function V(e, t) {
	if (R.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : z(e === "to" ? new Date(n.getTime() - 1) : n);
}
function en(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function H(e) {
	let t = new URLSearchParams();
	for (let n of L) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = en(r);
				t.set(`contact.${e}`, n);
			} else R.test(r) && (n === "from" || n === "to") ? t.set(n, B(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function U({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(R.test(t) && t === e);
}
// src/history/words.ts
var W = _({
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
}, { de: () => d(() => import("./history-de.js"), [], import.meta.url) }), G = (e, t) => {
	let n = V(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(x.value, i).format(r);
};
function tn(e, t) {
	switch (e) {
		case "from": return W("filter.fromIs", { day: G("from", t) });
		case "to": return W("filter.toIs", { day: G("to", t) });
		case "agent": return s(t);
		case "queue": return O(t);
		case "service": return D(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? W(`state.${t}`) : t;
		case "disposition": return n(t);
		default: return t;
	}
}
function nn() {
	let e = A.value;
	return v(P, { children: L.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = tn(t, e[t] ?? ""), r = W("filter.away", { filter: `${W(`filter.${t}`)} ${C(n)}` });
		return v("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => M({ [t]: "" }, { step: !0 }),
			children: [v("span", {
				dir: "auto",
				children: n
			}), v(ie, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Filters.tsx
function rn() {
	return v(m, {
		label: W("filter.add"),
		icon: o,
		worded: !0,
		form: !0,
		class: "add",
		children: v(an, { held: A.value }, JSON.stringify(A.value))
	});
}
function an({ held: e }) {
	let r = t(e.agent ? s(e.agent) : ""), i = t(""), o = a.value, c = (o?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), l = [...new Set(o?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), d = W("filter.any"), f = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), r = n("agent"), a = ot(c, r);
		if (r && c.length && !a) {
			i.value = W("filter.unknown", { name: C(r) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let o = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, n(e)]);
		M({
			...Object.fromEntries(o),
			from: B("from", n("from")),
			to: B("to", n("to")),
			agent: a?.value ?? r,
			session: ""
		}, { step: !0 });
	};
	return v("form", {
		"aria-label": W("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), f(e.currentTarget);
		},
		children: [
			v("div", {
				class: "two",
				children: [v(F, {
					label: W("filter.from"),
					name: "from",
					type: "date",
					defaultValue: V("from", e.from ?? "")
				}), v(F, {
					label: W("filter.to"),
					name: "to",
					type: "date",
					defaultValue: V("to", e.to ?? "")
				})]
			}),
			u.value && v(on, {
				agents: c,
				text: r,
				trouble: i
			}),
			v("div", {
				class: "two",
				children: [
					v(K, {
						name: "queue",
						held: e,
						any: d,
						all: o?.queues.map(({ queue: e }) => [e, O(e)])
					}),
					v(K, {
						name: "service",
						held: e,
						any: d,
						all: o?.services.map(({ service: e }) => [e, D(e)])
					}),
					v(K, {
						name: "state",
						held: e,
						any: d,
						all: lt.map((e) => [e, W(`state.${e}`)])
					}),
					v(K, {
						name: "disposition",
						held: e,
						any: d,
						all: l.length ? l.map((e) => [e, n(e)]) : void 0
					})
				]
			}),
			v(T, {
				type: "submit",
				main: !0,
				children: W("filter.go")
			})
		]
	});
}
function on({ agents: e, text: t, trouble: n }) {
	return v(i, {
		name: "agent",
		label: W("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function K({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = W(`filter.${e}`);
	if (!r) return v(F, {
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
	}), v(F, {
		label: a,
		name: e,
		choices: o,
		none: n,
		value: i
	}, o.length);
}
// src/history/opening.ts
var sn = 20, cn = 5, ln = 3, un = 200;
function q(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = e.find((e) => p(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && p(n)) ?? "").slice(0, un)
	};
}
async function dn(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < cn && t(); r += 1) {
		let t = `v1/sessions/${e}/events?from=${i}&limit=${sn}&wait=0`, r = await E("GET", t, { token: S.peek()?.token ?? "" });
		if (n.push(...r.events), !r.more || q(n).text) break;
		i = r.next;
	}
	return q(n);
}
var J = [], Y = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", er = [
	"new",
	"open",
	"offline"
];
function tr({ head: e }) {
	let { session: r, service: i, queue: a, agents: o, disposition: l, started: u, messages: d, state: p } = e, m = t(null);
	k(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ln ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => N(() => dn(e, t))).catch(() => null);
			return J.push(n), n;
		}(r, () => e).then((t) => {
			e && t && (m.value = t);
		}), () => {
			e = !1;
		};
	}, [r, d]);
	let h = A.value.session === r, g = `?${new URLSearchParams({
		...A.value,
		session: r
	})}`, ee = a ? O(a) : D(i), _ = l && n(l) || (er.includes(p) ? W(`state.${p}`) : ""), y = c(u, Date.now()) < 2;
	return v("li", { children: v("a", {
		class: "hit",
		href: g,
		"aria-current": h ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), M({ session: r }, { step: !A.value.session }));
		},
		children: [
			v("b", {
				class: "cut",
				dir: "auto",
				children: Y(e, m.value?.nick) || W("finds.customer")
			}),
			v("time", {
				dateTime: u,
				title: te(u),
				children: y ? `${b(u)}, ${f(u)}` : b(u)
			}),
			v("span", {
				class: "opening cut",
				dir: "auto",
				children: m.value?.text
			}),
			v("span", {
				class: "cut",
				children: [ee, o.map(s).join(", ")].filter(Boolean).join(", ")
			}),
			v("span", {
				class: "end",
				dir: "auto",
				children: _ || W("finds.messages", { count: d })
			})
		]
	}) });
}
// src/history/save.ts
var nr = 500, rr = 1e6, X = w(null);
async function Z(t) {
	for (let n = 1;; n += 1) {
		let r = { Authorization: `Bearer ${S.peek()?.token ?? ""}` }, i = await fetch(new URL(t, oe), { headers: r }).catch(() => null);
		if (i?.ok) return i;
		if (i && i.status < 500 && i.status !== 429) throw new e(i.status, await i.json().catch(() => null));
		if (n === 8) throw new e(i?.status ?? 0);
		await at(250 * 2 ** n);
	}
}
var ir = (t) => Z(`${t}&bom=true`).catch((n) => n instanceof e && !n.again ? Z(t) : Promise.reject(n));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ar = (e) => e.slice(e.indexOf("\n") + 1), or = (e) => e.split("\n").length - 1;
async function sr(e, t) {
	X.value = { rows: 0 };
	let n = H(e);
	n.set("limit", String(nr)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? ir : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ar(t)), o = or(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= rr) break;
		}
		return t === "csv" ? Q(r, "text/csv;charset=utf-8", "conversations.csv") : Q([
			"[\n",
			r.join(",\n"),
			"\n]\n"
		], "application/json", "conversations.json"), !0;
	} finally {
		X.value = null;
	}
}
async function cr(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function lr() {
	let e = t(!1), n = (t) => {
		e.value = !1, sr(A.value, t).catch(() => e.value = !0);
	};
	return X.value ? v("span", {
		class: "row",
		role: "status",
		children: [W("save.goes", { count: X.value.rows }), v(T, {
			bare: !0,
			low: !0,
			onClick: () => X.value = null,
			children: W("save.stop")
		})]
	}) : v(P, { children: [e.value && v("span", {
		role: "alert",
		children: W("save.failed")
	}), v(m, {
		label: W("save.title"),
		icon: I,
		worded: !0,
		children: [v(T, {
			bare: !0,
			onClick: () => n("csv"),
			children: W("save.csv")
		}), v(T, {
			bare: !0,
			onClick: () => n("json"),
			children: W("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function ur({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return v("section", {
		class: "finder",
		"aria-label": W("finds.title"),
		children: [
			v(dr, {}),
			v("div", {
				class: "chips",
				children: [v(nn, {}), v(rn, {})]
			}),
			v("div", {
				class: "count-line",
				children: [v("span", {
					role: "status",
					children: [r && t.length > 0 && W(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && W(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && v(lr, {})]
			}),
			v("div", {
				class: "roll-list",
				children: [
					v(ei, { finds: e }),
					v("ul", { children: t.map((e) => v(tr, { head: e }, e.session)) }),
					n === "more" && v(ti, { finds: e })
				]
			})
		]
	});
}
function dr() {
	let e = se(null), t = A.value.contact ?? "";
	k(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => M({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return v("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			v(de, {}),
			v("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": W("find.label"),
				placeholder: W("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			v(T, {
				type: "submit",
				bare: !0,
				low: !0,
				children: W("find.go")
			})
		]
	});
}
function ei({ finds: e }) {
	let t = L.some((e) => A.value[e]), n = t && v(T, {
		onClick: () => M(Object.fromEntries(L.map((e) => [e, ""])), { step: !0 }),
		children: W("filter.allAway")
	});
	if (U(A.value)) return v($, {
		title: W("finds.backwards"),
		how: W("finds.backwardsHow"),
		more: n
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "" } = e.refusal.value ?? {}, i = W("finds.refusedHow", { detail: C((t || r).replace(/\.$/, "")) });
		return v($, {
			title: W("finds.refused"),
			how: i,
			more: n
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let r = t ? "none" : "empty";
	return v($, {
		title: W(`finds.${r}`),
		how: W(`finds.${r}How`),
		more: n
	});
}
function $({ title: e, how: t, more: n }) {
	return v("div", {
		class: "empty",
		role: "status",
		children: [
			v("p", { children: v("b", { children: e }) }),
			v("p", { children: t }),
			n
		]
	});
}
function ti({ finds: e }) {
	let t = se(null);
	return k(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), v("div", {
		ref: t,
		class: "more",
		children: v(T, {
			bare: !0,
			onClick: () => void e.more(),
			children: W("finds.more")
		})
	});
}
// src/history/finds.ts
var ni = 50, ri = class {
	constructor() {
		j(this, "heads", w([])), j(this, "state", w("asks")), j(this, "refusal", w(null)), j(this, "isSlow", w(!1)), j(this, "asked", ""), j(this, "cursor", null), j(this, "turn", 0);
	}
	async search(e) {
		let t = H(e).toString();
		t === this.asked && this.turn > 0 && this.state.peek() !== "refused" || (this.asked = t, this.cursor = null, await this.load());
	}
	async more() {
		this.state.peek() === "more" && await this.load();
	}
	async load() {
		this.turn += 1;
		let { turn: t, cursor: n } = this;
		this.state.value = "asks";
		let r = `v1/records?${new URLSearchParams([
			...new URLSearchParams(this.asked),
			["limit", String(ni)],
			...n ? [["cursor", n]] : []
		])}`;
		try {
			let i = await N(() => E("GET", r, { token: S.peek()?.token ?? "" }), () => {
				if (t === this.turn) this.isSlow.value = !0;
				else throw new e(499);
			});
			if (t !== this.turn) return;
			let a = new Set(n ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...n ? this.heads.peek() : [], ...i.records.filter(({ session: e }) => !a.has(e))], this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (n) {
			if (!(n instanceof e) || t !== this.turn) return;
			n.status === 401 && ne(n.code), this.refusal.value = n.refusal, this.heads.value = [], this.state.value = "refused";
		} finally {
			t === this.turn && (this.isSlow.value = !1);
		}
	}
}, ii = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function ai(e) {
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
	return n && (t.waited = ii(n, r || o)), r && (t.talked = ii(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function oi({ session: n }) {
	let r = t(null), i = t(null), a = t(0);
	k(() => {
		let t = n !== "";
		i.value = null, r.peek()?.head.session !== n && (r.value = null);
		let a = S.peek()?.token ?? "";
		return t && Promise.all([E("GET", `v1/records/${n}`, { token: a }), rt(n)]).then(([e, n]) => {
			t && (r.value = {
				head: e,
				talk: n,
				at: Date.now()
			});
		}, (n) => {
			let r = !(n instanceof e) || n.again;
			t && (i.value = r ? "silent" : "gone");
		}), () => {
			t = !1;
		};
	}, [n, a.value]);
	let o = () => a.value += 1, { value: s } = r;
	return v("section", {
		class: "sheet",
		"aria-label": W("sheet.title"),
		children: s ? v(si, {
			read: s,
			onAgain: o
		}, s.at) : v("div", {
			class: "empty",
			role: "status",
			children: [
				n && v(T, {
					bare: !0,
					class: "back",
					onClick: () => M({ session: "" }),
					children: W("sheet.back")
				}),
				v("p", { children: W(i.value ? `sheet.${i.value}` : n ? "sheet.loads" : "sheet.choose") }),
				i.value === "silent" && v(T, {
					onClick: o,
					children: W("sheet.again")
				})
			]
		})
	});
}
function si({ read: { head: e, talk: t, at: n }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: l } = e, u = ai(t.events.value), d = Y(e, u.nick) || W("finds.customer"), p = s ? O(s) : D(c);
	return v(P, { children: [
		v("header", { children: [
			v(T, {
				bare: !0,
				low: !0,
				class: "back",
				only: W("sheet.back"),
				onClick: () => M({ session: "" }),
				children: v(et, { class: "back-arrow" })
			}),
			v("h2", {
				class: "cut",
				dir: "auto",
				children: d
			}),
			v("span", {
				class: "soft cut grow",
				children: [
					p,
					b(o),
					f(o)
				].join(", ")
			}),
			v(m, {
				label: W("save.title"),
				icon: I,
				worded: !0,
				children: ["json", "xml"].map((e) => v(T, {
					bare: !0,
					onClick: () => void cr(a, e).catch(i),
					children: W("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		v(ci, {
			head: e,
			all: u
		}),
		l !== "closed" && v("p", {
			class: "notice",
			children: [v("span", {
				class: "grow",
				children: W("sheet.open", { time: r(n) })
			}), v(T, {
				low: !0,
				onClick: i,
				children: W("sheet.reread")
			})]
		}),
		v(tt, {
			talk: t,
			tell: ae,
			author: ue,
			whisper: (e, t) => it(e.event, t)
		})
	] });
}
function ci({ head: e, all: t }) {
	let r = (e) => e.map((e) => C(s(e))).join(", "), i = t.coaches.length ? W("sum.coached", {
		agents: r(t.agents),
		coaches: r(t.coaches)
	}) : r(t.agents), a = Object.entries(e.contact).filter(([e]) => e !== "name"), o = [
		["sum.waited", t.waited === null ? "" : y(t.waited)],
		["sum.talked", t.talked === null ? "" : y(t.talked)],
		["sum.result", n(e.disposition ?? t.result)],
		["sum.by", i],
		["sum.person", a.map(([, e]) => C(e)).join(", ")]
	];
	return v("dl", {
		class: "figures",
		children: o.filter(([, e]) => e).map(([e, t]) => v("div", { children: [v("dt", { children: W(e) }), v("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function li({ who: e }) {
	let t = nt(() => new l(e, {
		store: new ee("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onUp: () => void h(S.peek()?.token ?? "")
	}), []), n = nt(() => new ri(), []);
	k(() => (t.start(), () => t.stop()), []), le(() => {
		U(A.value) || n.search(A.value);
	});
	let r = A.value.session ?? "";
	return v(st, {
		page: "history",
		line: t,
		status: v("span", { children: W("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(x.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: v("main", {
			class: `past ${r ? "reads" : ""}`,
			children: [
				v("h1", {
					class: "unseen",
					children: W("title")
				}),
				v(ur, { finds: n }),
				v(oi, { session: r })
			]
		})
	});
}
// src/history/main.tsx
var ui = document.getElementById("page");
await re(navigator.languages, ct), ui && ce(v(
	// src/history/History.tsx
	function() {
		let e = S.value;
		return e ? v(li, { who: e }, e.agent) : v(g, {});
	},
	{}
), ui);
