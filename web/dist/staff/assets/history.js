import { $t as e, A as t, C as n, Ct as r, D as i, E as a, F as o, Ft as s, Gt as c, Ht as l, It as u, Kt as d, L as f, M as p, Mt as m, Nt as h, O as g, P as _, Pt as v, Q as y, Qt as ee, St as te, Ut as ne, V as re, Vt as ie, Wt as b, Y as x, Yt as S, Z as ae, Zt as oe, a as se, c as ce, cn as C, dn as w, dt as le, en as T, fn as E, i as ue, it as D, j as O, k, ln as A, mn as de, n as j, nn as M, pn as N, pt as P, qt as et, r as tt, rn as nt, rt as F, s as rt, t as I, tn as it, tt as at, w as ot, xt as st, zt as ct } from "./shared.js";
// src/history/i18n.ts
var L = ee({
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
}, { de: () => oe(() => import("./history-de.js"), [], import.meta.url) }), R = [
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
], z = /^\d{4}-\d{2}-\d{2}$/;
function ut(e, t = 0) {
	if (!z.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function B(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function dt(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${B(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function V(e, t) {
	let n = ut(t, +(e === "to"));
	return n ? dt(n) : "";
}
function H(e, t) {
	if (z.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : B(e === "to" ? new Date(n.getTime() - 1) : n);
}
function en(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function U(e) {
	let t = new URLSearchParams();
	for (let n of R) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = en(r);
				t.set(`contact.${e}`, n);
			} else z.test(r) && (n === "from" || n === "to") ? t.set(n, V(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function W({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(z.test(t) && t === e);
}
// src/history/finder/Chips.tsx
var G = (e, t) => {
	let n = H(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(T.value, i).format(r);
};
function tn(e, n) {
	switch (e) {
		case "from": return L("filter.fromIs", { day: G("from", n) });
		case "to": return L("filter.toIs", { day: G("to", n) });
		case "agent": return a(n);
		case "queue": return k(n);
		case "service": return O(n);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(n) ? L(`state.${n}`) : n;
		case "disposition": return t(n);
		default: return n;
	}
}
function nn() {
	let t = j.value;
	return m(N, { children: R.filter((e) => e !== "contact" && t[e]).map((n) => {
		let r = tn(n, t[n] ?? ""), i = L("filter.away", { filter: `${L(`filter.${n}`)} ${e(r)}` });
		return m("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => I({ [n]: "" }, { step: !0 }),
			children: [m("span", {
				dir: "auto",
				children: r
			}), m(le, { size: "small" })]
		}, n);
	}) });
}
// src/history/finder/Filters.tsx
function rn() {
	return m(p, {
		label: L("filter.add"),
		icon: st,
		worded: !0,
		form: !0,
		class: "add",
		children: m(an, { held: j.value }, JSON.stringify(j.value))
	});
}
function an({ held: n }) {
	let r = M(n.agent ? a(n.agent) : ""), o = M(""), s = i.value, c = (s?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), l = [...new Set(s?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), u = L("filter.any"), d = (t) => {
		let n = new FormData(t), r = (e) => String(n.get(e) ?? "").trim(), i = r("agent"), a = ot(c, i);
		if (i && c.length && !a) {
			o.value = L("filter.unknown", { name: e(i) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let s = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, r(e)]);
		I({
			...Object.fromEntries(s),
			from: V("from", r("from")),
			to: V("to", r("to")),
			agent: a?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return m("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), d(e.currentTarget);
		},
		children: [
			m("div", {
				class: "two",
				children: [m(D, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: H("from", n.from ?? "")
				}), m(D, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: H("to", n.to ?? "")
				})]
			}),
			ae.value && m(on, {
				agents: c,
				text: r,
				trouble: o
			}),
			m("div", {
				class: "two",
				children: [
					m(K, {
						name: "queue",
						held: n,
						any: u,
						all: s?.queues.map(({ queue: e }) => [e, k(e)])
					}),
					m(K, {
						name: "service",
						held: n,
						any: u,
						all: s?.services.map(({ service: e }) => [e, O(e)])
					}),
					m(K, {
						name: "state",
						held: n,
						any: u,
						all: lt.map((e) => [e, L(`state.${e}`)])
					}),
					m(K, {
						name: "disposition",
						held: n,
						any: u,
						all: l.length ? l.map((e) => [e, t(e)]) : void 0
					})
				]
			}),
			m(F, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function on({ agents: e, text: t, trouble: r }) {
	return m(n, {
		name: "agent",
		label: L("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, r.value = "";
		},
		trouble: r.value
	});
}
function K({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = L(`filter.${e}`);
	if (!r) return m(D, {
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
	}), m(D, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/history/opening.ts
var sn = 20, cn = 5, ln = 3, un = 200;
function q(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = e.find((e) => o(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && o(n)) ?? "").slice(0, un)
	};
}
async function dn(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < cn && t(); r += 1) {
		let t = await x("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: sn,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || q(n).text) break;
		i = t.next;
	}
	return q(n);
}
var J = [], Y = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", er = [
	"new",
	"open",
	"offline"
];
function tr({ head: e }) {
	let { session: n, service: r, queue: i, agents: o, disposition: l, started: u, messages: d, state: f } = e, p = M(null);
	E(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ln ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => s(() => dn(e, t))).catch(() => null);
			return J.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (p.value = t);
		}), () => {
			e = !1;
		};
	}, [n, d]);
	let h = j.value.session === n, g = `?${new URLSearchParams({
		...j.value,
		session: n
	})}`, _ = i ? k(i) : O(r), v = l && t(l) || (er.includes(f) ? L(`state.${f}`) : ""), y = c(u, Date.now()) < 2;
	return m("li", { children: m("a", {
		class: "hit",
		href: g,
		"aria-current": h ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), I({ session: n }, { step: !j.value.session }));
		},
		children: [
			m("b", {
				class: "cut",
				dir: "auto",
				children: Y(e, p.value?.nick) || L("finds.customer")
			}),
			m("time", {
				dateTime: u,
				title: et(u),
				children: y ? `${b(u)}, ${S(u)}` : b(u)
			}),
			m("span", {
				class: "opening cut",
				dir: "auto",
				children: p.value?.text
			}),
			m("span", {
				class: "cut",
				children: [_, o.map(a).join(", ")].filter(Boolean).join(", ")
			}),
			m("span", {
				class: "end",
				dir: "auto",
				children: v || L("finds.messages", { count: d })
			})
		]
	}) });
}
// src/history/save.ts
var nr = 500, rr = 1e6, X = C(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${y.peek()?.token ?? ""}` }, r = await fetch(new URL(e, ct), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new v(r.status, await r.json().catch(() => null));
		if (t === 8) throw new v(r?.status ?? 0);
		await ie(250 * 2 ** t);
	}
}
var ir = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof v && !t.retryable ? Z(e) : Promise.reject(t));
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
	let n = U(e);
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
	let e = M(!1), t = (t) => {
		e.value = !1, sr(j.value, t).catch(() => e.value = !0);
	};
	return X.value ? m("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), m(F, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : m(N, { children: [e.value && m("span", {
		role: "alert",
		children: L("save.failed")
	}), m(p, {
		label: L("save.title"),
		icon: P,
		worded: !0,
		children: [m(F, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), m(F, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function ur({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return m("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			m(dr, {}),
			m("div", {
				class: "chips",
				children: [m(nn, {}), m(rn, {})]
			}),
			m("div", {
				class: "count-line",
				children: [m("span", {
					role: "status",
					children: [r && t.length > 0 && L(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && L(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && m(lr, {})]
			}),
			m("div", {
				class: "roll-list",
				children: [
					m(ei, { finds: e }),
					m("ul", { children: t.map((e) => m(tr, { head: e }, e.session)) }),
					n === "more" && m(ti, { finds: e })
				]
			})
		]
	});
}
function dr() {
	let e = w(null), t = j.value.contact ?? "";
	E(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => I({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return m("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			m(r, {}),
			m("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": L("find.label"),
				placeholder: L("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			m(F, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			})
		]
	});
}
function ei({ finds: t }) {
	let n = R.some((e) => j.value[e]), r = n && m(F, {
		onClick: () => I(Object.fromEntries(R.map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (W(j.value)) return m($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: r
	});
	if (t.state.value === "refused") {
		let { detail: n = "", title: i = "" } = t.refusal.value ?? {}, a = L("finds.refusedHow", { detail: e((n || i).replace(/\.$/, "")) });
		return m($, {
			title: L("finds.refused"),
			how: a,
			more: r
		});
	}
	if (t.state.value !== "all" || t.heads.value.length > 0) return null;
	let i = n ? "none" : "empty";
	return m($, {
		title: L(`finds.${i}`),
		how: L(`finds.${i}How`),
		more: r
	});
}
function $({ title: e, how: t, more: n }) {
	return m("div", {
		class: "empty",
		role: "status",
		children: [
			m("p", { children: m("b", { children: e }) }),
			m("p", { children: t }),
			n
		]
	});
}
function ti({ finds: e }) {
	let t = w(null);
	return E(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), m("div", {
		ref: t,
		class: "more",
		children: m(F, {
			bare: !0,
			onClick: () => void e.more(),
			children: L("finds.more")
		})
	});
}
// src/history/finds.ts
var ni = 50, ri = class {
	constructor() {
		u(this, "heads", C([])), u(this, "state", C("asks")), u(this, "refusal", C(null)), u(this, "isSlow", C(!1)), u(this, "asked", ""), u(this, "cursor", null), u(this, "turn", 0);
	}
	async search(e) {
		let t = U(e).toString();
		t === this.asked && this.turn > 0 && this.state.peek() !== "refused" || (this.asked = t, this.cursor = null, await this.load());
	}
	async more() {
		this.state.peek() === "more" && await this.load();
	}
	async load() {
		this.turn += 1;
		let { turn: e, cursor: t } = this;
		this.state.value = "asks";
		let n = Object.fromEntries(new URLSearchParams(this.asked));
		try {
			let r = await s(() => x("GET /v1/records", { query: {
				...n,
				limit: ni,
				cursor: t ?? void 0
			} }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new v(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof v) || e !== this.turn) return;
			t.status === 401 && at(t.code), this.refusal.value = t.details, this.heads.value = [], this.state.value = "refused";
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
	let t = M(null), n = M(null), r = M(0);
	E(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([x("GET /v1/records/{session}", { path: { session: e } }), tt(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				model: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof v) || e.retryable;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return m("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: a ? m(si, {
			read: a,
			onAgain: i
		}, a.at) : m("div", {
			class: "empty",
			role: "status",
			children: [
				e && m(F, {
					bare: !0,
					class: "back",
					onClick: () => I({ session: "" }),
					children: L("sheet.back")
				}),
				m("p", { children: L(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && m(F, {
					onClick: i,
					children: L("sheet.again")
				})
			]
		})
	});
}
function si({ read: { head: e, model: t, at: n }, onAgain: r }) {
	let { session: i, started: a, queue: o, service: s, state: c } = e, l = ai(t.events.value), u = Y(e, l.nick) || L("finds.customer"), d = o ? k(o) : O(s);
	return m(N, { children: [
		m("header", { children: [
			m(F, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => I({ session: "" }),
				children: m(te, { class: "back-arrow" })
			}),
			m("h2", {
				class: "cut",
				dir: "auto",
				children: u
			}),
			m("span", {
				class: "soft cut grow",
				children: [
					d,
					b(a),
					S(a)
				].join(", ")
			}),
			m(p, {
				label: L("save.title"),
				icon: P,
				worded: !0,
				children: ["json", "xml"].map((e) => m(F, {
					bare: !0,
					onClick: () => void cr(i, e).catch(r),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		m(ci, {
			head: e,
			all: l
		}),
		c !== "closed" && m("p", {
			class: "notice",
			children: [m("span", {
				class: "grow",
				children: L("sheet.open", { time: ne(n) })
			}), m(F, {
				small: !0,
				onClick: r,
				children: L("sheet.reread")
			})]
		}),
		m(ce, {
			model: t,
			describe: se,
			author: ue,
			whisper: (e, t) => rt(e.event, t)
		})
	] });
}
function ci({ head: n, all: r }) {
	let i = (t) => t.map((t) => e(a(t))).join(", "), o = r.coaches.length ? L("sum.coached", {
		agents: i(r.agents),
		coaches: i(r.coaches)
	}) : i(r.agents), s = Object.entries(n.contact).filter(([e]) => e !== "name"), c = [
		["sum.waited", r.waited === null ? "" : d(r.waited)],
		["sum.talked", r.talked === null ? "" : d(r.talked)],
		["sum.result", t(n.disposition ?? r.result)],
		["sum.by", o],
		["sum.person", s.map(([, t]) => e(t)).join(", ")]
	];
	return c.every(([, e]) => !e) ? null : m("dl", {
		class: "figures",
		children: c.filter(([, e]) => e).map(([e, t]) => m("div", { children: [m("dt", { children: L(e) }), m("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function li({ who: e }) {
	let t = A(() => new _(e, {
		store: new h("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void g()
	}), []), n = A(() => new ri(), []);
	E(() => (t.start(), () => t.stop()), []), nt(() => {
		W(j.value) || n.search(j.value);
	});
	let r = j.value.session ?? "";
	return m(re, {
		page: "history",
		socket: t,
		status: m("span", { children: L("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(T.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: m("main", {
			class: `past ${r ? "reads" : ""}`,
			children: [
				m("h1", {
					class: "unseen",
					children: L("title")
				}),
				m(ur, { finds: n }),
				m(oi, { session: r })
			]
		})
	});
}
// src/history/main.tsx
var ui = document.getElementById("page");
await it(navigator.languages, l), ui && de(m(
	// src/history/History.tsx
	function() {
		let e = y.value;
		return e ? m(li, { who: e }, e.agent) : m(f, {});
	},
	{}
), ui);
