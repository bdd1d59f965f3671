import { $ as e, $t as t, A as n, At as r, B as i, Bt as a, C as o, D as s, E as c, Gt as l, Ht as u, L as d, M as f, Mt as p, O as m, Ot as ee, P as h, Q as te, Qt as g, R as ne, Ut as re, Vt as ie, Wt as _, X as v, Xt as y, Y as ae, Yt as oe, Zt as b, a as se, bt as ce, ct as le, dn as x, dt as S, en as C, et as w, fn as ue, i as de, j as T, k as E, l as et, ln as tt, lt as D, n as O, nt, on as k, ot as rt, qt as A, r as it, rt as j, s as at, sn as M, t as N, tn as ot, tt as P, un as F, vt as st, w as ct, zt as I } from "./shared.js";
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
var W = t({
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
}, { de: () => oe(() => import("./history-de.js"), [], import.meta.url) }), G = (e, t) => {
	let n = V(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(b.value, i).format(r);
};
function tn(e, t) {
	switch (e) {
		case "from": return W("filter.fromIs", { day: G("from", t) });
		case "to": return W("filter.toIs", { day: G("to", t) });
		case "agent": return c(t);
		case "queue": return E(t);
		case "service": return T(t);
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
	let e = O.value;
	return I(x, { children: L.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = tn(t, e[t] ?? ""), r = W("filter.away", { filter: `${W(`filter.${t}`)} ${y(n)}` });
		return I("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => N({ [t]: "" }, { step: !0 }),
			children: [I("span", {
				dir: "auto",
				children: n
			}), I(st, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Filters.tsx
function rn() {
	return I(f, {
		label: W("filter.add"),
		icon: ee,
		worded: !0,
		form: !0,
		class: "add",
		children: I(an, { held: O.value }, JSON.stringify(O.value))
	});
}
function an({ held: e }) {
	let t = C(e.agent ? c(e.agent) : ""), r = C(""), i = s.value, a = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), o = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), l = W("filter.any"), u = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), o = ct(a, i);
		if (i && a.length && !o) {
			r.value = W("filter.unknown", { name: y(i) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let s = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, n(e)]);
		N({
			...Object.fromEntries(s),
			from: B("from", n("from")),
			to: B("to", n("to")),
			agent: o?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return I("form", {
		"aria-label": W("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), u(e.currentTarget);
		},
		children: [
			I("div", {
				class: "two",
				children: [I(S, {
					label: W("filter.from"),
					name: "from",
					type: "date",
					defaultValue: V("from", e.from ?? "")
				}), I(S, {
					label: W("filter.to"),
					name: "to",
					type: "date",
					defaultValue: V("to", e.to ?? "")
				})]
			}),
			ae.value && I(on, {
				agents: a,
				text: t,
				trouble: r
			}),
			I("div", {
				class: "two",
				children: [
					I(K, {
						name: "queue",
						held: e,
						any: l,
						all: i?.queues.map(({ queue: e }) => [e, E(e)])
					}),
					I(K, {
						name: "service",
						held: e,
						any: l,
						all: i?.services.map(({ service: e }) => [e, T(e)])
					}),
					I(K, {
						name: "state",
						held: e,
						any: l,
						all: lt.map((e) => [e, W(`state.${e}`)])
					}),
					I(K, {
						name: "disposition",
						held: e,
						any: l,
						all: o.length ? o.map((e) => [e, n(e)]) : void 0
					})
				]
			}),
			I(D, {
				type: "submit",
				main: !0,
				children: W("filter.go")
			})
		]
	});
}
function on({ agents: e, text: t, trouble: n }) {
	return I(o, {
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
	if (!r) return I(S, {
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
	}), I(S, {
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
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = e.find((e) => ne(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && ne(n)) ?? "").slice(0, un)
	};
}
async function dn(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < cn && t(); r += 1) {
		let t = `v1/sessions/${e}/events?from=${i}&limit=${sn}&wait=0`, r = await P("GET", t, { token: v.peek()?.token ?? "" });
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
	let { session: t, service: r, queue: i, agents: a, disposition: o, started: s, messages: d, state: f } = e, p = C(null);
	F(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ln ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => nt(() => dn(e, t))).catch(() => null);
			return J.push(n), n;
		}(t, () => e).then((t) => {
			e && t && (p.value = t);
		}), () => {
			e = !1;
		};
	}, [t, d]);
	let m = O.value.session === t, ee = `?${new URLSearchParams({
		...O.value,
		session: t
	})}`, h = i ? E(i) : T(r), te = o && n(o) || (er.includes(f) ? W(`state.${f}`) : ""), g = re(s, Date.now()) < 2;
	return I("li", { children: I("a", {
		class: "hit",
		href: ee,
		"aria-current": m ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), N({ session: t }, { step: !O.value.session }));
		},
		children: [
			I("b", {
				class: "cut",
				dir: "auto",
				children: Y(e, p.value?.nick) || W("finds.customer")
			}),
			I("time", {
				dateTime: s,
				title: l(s),
				children: g ? `${u(s)}, ${A(s)}` : u(s)
			}),
			I("span", {
				class: "opening cut",
				dir: "auto",
				children: p.value?.text
			}),
			I("span", {
				class: "cut",
				children: [h, a.map(c).join(", ")].filter(Boolean).join(", ")
			}),
			I("span", {
				class: "end",
				dir: "auto",
				children: te || W("finds.messages", { count: d })
			})
		]
	}) });
}
// src/history/save.ts
var nr = 500, rr = 1e6, X = k(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${v.peek()?.token ?? ""}` }, r = await fetch(new URL(e, rt), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new w(r.status, await r.json().catch(() => null));
		if (t === 8) throw new w(r?.status ?? 0);
		await le(250 * 2 ** t);
	}
}
var ir = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof w && !t.again ? Z(e) : Promise.reject(t));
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
	let e = C(!1), t = (t) => {
		e.value = !1, sr(O.value, t).catch(() => e.value = !0);
	};
	return X.value ? I("span", {
		class: "row",
		role: "status",
		children: [W("save.goes", { count: X.value.rows }), I(D, {
			bare: !0,
			low: !0,
			onClick: () => X.value = null,
			children: W("save.stop")
		})]
	}) : I(x, { children: [e.value && I("span", {
		role: "alert",
		children: W("save.failed")
	}), I(f, {
		label: W("save.title"),
		icon: ce,
		worded: !0,
		children: [I(D, {
			bare: !0,
			onClick: () => t("csv"),
			children: W("save.csv")
		}), I(D, {
			bare: !0,
			onClick: () => t("json"),
			children: W("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function ur({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return I("section", {
		class: "finder",
		"aria-label": W("finds.title"),
		children: [
			I(dr, {}),
			I("div", {
				class: "chips",
				children: [I(nn, {}), I(rn, {})]
			}),
			I("div", {
				class: "count-line",
				children: [I("span", {
					role: "status",
					children: [r && t.length > 0 && W(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && W(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && I(lr, {})]
			}),
			I("div", {
				class: "roll-list",
				children: [
					I(ei, { finds: e }),
					I("ul", { children: t.map((e) => I(tr, { head: e }, e.session)) }),
					n === "more" && I(ti, { finds: e })
				]
			})
		]
	});
}
function dr() {
	let e = tt(null), t = O.value.contact ?? "";
	F(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => N({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return I("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			I(p, {}),
			I("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": W("find.label"),
				placeholder: W("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			I(D, {
				type: "submit",
				bare: !0,
				low: !0,
				children: W("find.go")
			})
		]
	});
}
function ei({ finds: e }) {
	let t = L.some((e) => O.value[e]), n = t && I(D, {
		onClick: () => N(Object.fromEntries(L.map((e) => [e, ""])), { step: !0 }),
		children: W("filter.allAway")
	});
	if (U(O.value)) return I($, {
		title: W("finds.backwards"),
		how: W("finds.backwardsHow"),
		more: n
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "" } = e.refusal.value ?? {}, i = W("finds.refusedHow", { detail: y((t || r).replace(/\.$/, "")) });
		return I($, {
			title: W("finds.refused"),
			how: i,
			more: n
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let r = t ? "none" : "empty";
	return I($, {
		title: W(`finds.${r}`),
		how: W(`finds.${r}How`),
		more: n
	});
}
function $({ title: e, how: t, more: n }) {
	return I("div", {
		class: "empty",
		role: "status",
		children: [
			I("p", { children: I("b", { children: e }) }),
			I("p", { children: t }),
			n
		]
	});
}
function ti({ finds: e }) {
	let t = tt(null);
	return F(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), I("div", {
		ref: t,
		class: "more",
		children: I(D, {
			bare: !0,
			onClick: () => void e.more(),
			children: W("finds.more")
		})
	});
}
// src/history/finds.ts
var ni = 50, ri = class {
	constructor() {
		j(this, "heads", k([])), j(this, "state", k("asks")), j(this, "refusal", k(null)), j(this, "isSlow", k(!1)), j(this, "asked", ""), j(this, "cursor", null), j(this, "turn", 0);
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
		let { turn: e, cursor: t } = this;
		this.state.value = "asks";
		let n = `v1/records?${new URLSearchParams([
			...new URLSearchParams(this.asked),
			["limit", String(ni)],
			...t ? [["cursor", t]] : []
		])}`;
		try {
			let r = await nt(() => P("GET", n, { token: v.peek()?.token ?? "" }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new w(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof w) || e !== this.turn) return;
			t.status === 401 && te(t.code), this.refusal.value = t.refusal, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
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
function oi({ session: e }) {
	let t = C(null), n = C(null), r = C(0);
	F(() => {
		let r = e !== "";
		n.value = null, t.peek()?.head.session !== e && (t.value = null);
		let i = v.peek()?.token ?? "";
		return r && Promise.all([P("GET", `v1/records/${e}`, { token: i }), it(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				talk: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof w) || e.again;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return I("section", {
		class: "sheet",
		"aria-label": W("sheet.title"),
		children: a ? I(si, {
			read: a,
			onAgain: i
		}, a.at) : I("div", {
			class: "empty",
			role: "status",
			children: [
				e && I(D, {
					bare: !0,
					class: "back",
					onClick: () => N({ session: "" }),
					children: W("sheet.back")
				}),
				I("p", { children: W(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && I(D, {
					onClick: i,
					children: W("sheet.again")
				})
			]
		})
	});
}
function si({ read: { head: e, talk: t, at: n }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: l } = e, d = ai(t.events.value), p = Y(e, d.nick) || W("finds.customer"), m = s ? E(s) : T(c);
	return I(x, { children: [
		I("header", { children: [
			I(D, {
				bare: !0,
				low: !0,
				class: "back",
				only: W("sheet.back"),
				onClick: () => N({ session: "" }),
				children: I(r, { class: "back-arrow" })
			}),
			I("h2", {
				class: "cut",
				dir: "auto",
				children: p
			}),
			I("span", {
				class: "soft cut grow",
				children: [
					m,
					u(o),
					A(o)
				].join(", ")
			}),
			I(f, {
				label: W("save.title"),
				icon: ce,
				worded: !0,
				children: ["json", "xml"].map((e) => I(D, {
					bare: !0,
					onClick: () => void cr(a, e).catch(i),
					children: W("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		I(ci, {
			head: e,
			all: d
		}),
		l !== "closed" && I("p", {
			class: "notice",
			children: [I("span", {
				class: "grow",
				children: W("sheet.open", { time: ie(n) })
			}), I(D, {
				low: !0,
				onClick: i,
				children: W("sheet.reread")
			})]
		}),
		I(et, {
			talk: t,
			tell: se,
			author: de,
			whisper: (e, t) => at(e.event, t)
		})
	] });
}
function ci({ head: e, all: t }) {
	let r = (e) => e.map((e) => y(c(e))).join(", "), i = t.coaches.length ? W("sum.coached", {
		agents: r(t.agents),
		coaches: r(t.coaches)
	}) : r(t.agents), a = Object.entries(e.contact).filter(([e]) => e !== "name"), o = [
		["sum.waited", t.waited === null ? "" : _(t.waited)],
		["sum.talked", t.talked === null ? "" : _(t.talked)],
		["sum.result", n(e.disposition ?? t.result)],
		["sum.by", i],
		["sum.person", a.map(([, e]) => y(e)).join(", ")]
	];
	return o.every(([, e]) => !e) ? null : I("dl", {
		class: "figures",
		children: o.filter(([, e]) => e).map(([e, t]) => I("div", { children: [I("dt", { children: W(e) }), I("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function li({ who: t }) {
	let n = M(() => new d(t, {
		store: new e("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onUp: () => void m(v.peek()?.token ?? "")
	}), []), r = M(() => new ri(), []);
	F(() => (n.start(), () => n.stop()), []), ot(() => {
		U(O.value) || r.search(O.value);
	});
	let a = O.value.session ?? "";
	return I(i, {
		page: "history",
		line: n,
		status: I("span", { children: W("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(b.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: I("main", {
			class: `past ${a ? "reads" : ""}`,
			children: [
				I("h1", {
					class: "unseen",
					children: W("title")
				}),
				I(ur, { finds: r }),
				I(oi, { session: a })
			]
		})
	});
}
// src/history/main.tsx
var ui = document.getElementById("page");
await g(navigator.languages, a), ui && ue(I(
	// src/history/History.tsx
	function() {
		let e = v.value;
		return e ? I(li, { who: e }, e.agent) : I(h, {});
	},
	{}
), ui);
