import { $ as e, An as t, Ct as n, Dn as r, Et as i, Gn as a, Gt as o, H as s, Ht as c, K as l, Mn as u, Nn as d, On as f, Qt as p, Rn as m, Rt as h, Sn as ee, T as g, Tn as _, Tt as v, Un as y, Ut as te, Vn as b, Vt as ne, W as re, Wn as x, Wt as S, Yt as ie, _n as ae, a as oe, an as se, b as ce, bn as le, cn as C, dn as ue, dt as w, en as de, et as T, f as et, hn as tt, i as nt, in as rt, jn as it, kn as E, l as at, lt as ot, n as D, on as O, pn as st, qt as k, r as ct, s as lt, sn as A, t as j, tn as M, u as ut, vn as N, wt as dt, xn as P, zn as F, zt as I } from "./shared.js";
import { c as en, o as tn, s as nn, t as L } from "./contacts.js";
// src/history/i18n.ts
var R = f({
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
	"status.zone": "Times in {zone}",
	"contacts.title": "Contacts",
	"contacts.open": "Contact",
	"sum.tags": "Tags"
}, { de: () => r(() => import("./history-de.js"), [], import.meta.url) }), z = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], rn = [
	"open",
	"offline",
	"closed"
], B = /^\d{4}-\d{2}-\d{2}$/;
function an(e, t = 0) {
	if (!B.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function V(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function on(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${V(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function H(e, t) {
	let n = an(t, +(e === "to"));
	return n ? on(n) : "";
}
function U(e, t) {
	if (B.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : V(e === "to" ? new Date(n.getTime() - 1) : n);
}
function sn(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function W(e) {
	let t = new URLSearchParams();
	for (let n of z) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = sn(r);
				t.set(`contact.${e}`, n);
			} else B.test(r) && (n === "from" || n === "to") ? t.set(n, H(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function G({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(B.test(t) && t === e);
}
// src/history/finder/Chips.tsx
var K = (e, n) => {
	let r = U(e, n);
	if (!r) return n;
	let i = new Date(`${r}T12:00:00`), a = {
		day: "numeric",
		month: "short",
		...i.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(t.value, a).format(i);
};
function cn(e, t) {
	switch (e) {
		case "from": return R("filter.fromIs", { day: K("from", t) });
		case "to": return R("filter.toIs", { day: K("to", t) });
		case "agent": return I(t);
		case "queue": return S(t);
		case "service": return k(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? R(`state.${t}`) : t;
		case "disposition": return o(t);
		default: return t;
	}
}
function ln() {
	let e = D.value;
	return h(x, { children: z.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = cn(t, e[t] ?? ""), r = R("filter.away", { filter: `${R(`filter.${t}`)} ${E(n)}` });
		return h("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => j({ [t]: "" }, { step: !0 }),
			children: [h("span", {
				dir: "auto",
				children: n
			}), h(ot, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Contacts.tsx
function un({ text: e }) {
	let { contacts: t } = tn(e), r = u(null), i = () => r.value = null;
	return h(x, { children: [t.length > 0 && h("ul", {
		class: "contact-hits",
		"aria-label": R("contacts.title"),
		children: t.map((e) => h("li", { children: h("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				h(n, {}),
				h("b", {
					class: "cut",
					dir: "auto",
					children: en(e)
				}),
				h("span", {
					class: "cut soft",
					dir: "auto",
					children: nn(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && h(L, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), j({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Filters.tsx
function dn() {
	return h(l, {
		label: R("filter.add"),
		icon: dt,
		worded: !0,
		form: !0,
		class: "add",
		children: h(er, { held: D.value }, JSON.stringify(D.value))
	});
}
function er({ held: t }) {
	let n = u(t.agent ? I(t.agent) : ""), r = u(""), i = ne.value, a = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), c = R("filter.any"), l = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), o = re(a, i);
		if (i && a.length && !o) {
			r.value = R("filter.unknown", { name: E(i) });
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
			from: H("from", n("from")),
			to: H("to", n("to")),
			agent: o?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return h("form", {
		"aria-label": R("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			h("div", {
				class: "two",
				children: [h(T, {
					label: R("filter.from"),
					name: "from",
					type: "date",
					defaultValue: U("from", t.from ?? "")
				}), h(T, {
					label: R("filter.to"),
					name: "to",
					type: "date",
					defaultValue: U("to", t.to ?? "")
				})]
			}),
			de.value && h(tr, {
				agents: a,
				text: n,
				trouble: r
			}),
			h("div", {
				class: "two",
				children: [
					h(q, {
						name: "queue",
						held: t,
						any: c,
						all: i?.queues.map(({ queue: e }) => [e, S(e)])
					}),
					h(q, {
						name: "service",
						held: t,
						any: c,
						all: i?.services.map(({ service: e }) => [e, k(e)])
					}),
					h(q, {
						name: "state",
						held: t,
						any: c,
						all: rn.map((e) => [e, R(`state.${e}`)])
					}),
					h(q, {
						name: "disposition",
						held: t,
						any: c,
						all: s.length ? s.map((e) => [e, o(e)]) : void 0
					})
				]
			}),
			h(e, {
				type: "submit",
				primary: !0,
				children: R("filter.go")
			})
		]
	});
}
function tr({ agents: e, text: t, trouble: n }) {
	return h(s, {
		name: "agent",
		label: R("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function q({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = R(`filter.${e}`);
	if (!r) return h(T, {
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
	}), h(T, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/history/opening.ts
var nr = 20, rr = 5, ir = 3, ar = 200;
function or(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = e.find((e) => g(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && g(n)) ?? "").slice(0, ar)
	};
}
async function sr(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < rr && t(); r += 1) {
		let t = await p("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: nr,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || or(n).text) break;
		i = t.next;
	}
	return or(n);
}
var J = [], cr = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", lr = [
	"new",
	"open",
	"offline"
];
function ur({ head: e }) {
	let { session: t, service: n, queue: r, agents: i, disposition: a, started: s, messages: c, state: l } = e, d = u(null);
	y(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ir ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => A(() => sr(e, t))).catch(() => null);
			return J.push(n), n;
		}(t, () => e).then((t) => {
			e && t && (d.value = t);
		}), () => {
			e = !1;
		};
	}, [t, c]);
	let f = D.value.session === t, p = `?${new URLSearchParams({
		...D.value,
		session: t
	})}`, m = r ? S(r) : k(n), g = a && o(a) || (lr.includes(l) ? R(`state.${l}`) : ""), v = le(s, Date.now()) < 2;
	return h("li", { children: h("a", {
		class: "hit",
		href: p,
		"aria-current": f ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), j({ session: t }, { step: !D.value.session }));
		},
		children: [
			h("b", {
				class: "cut",
				dir: "auto",
				children: cr(e, d.value?.nick) || R("finds.customer")
			}),
			h("time", {
				dateTime: s,
				title: ee(s),
				children: v ? `${N(s)}, ${_(s)}` : N(s)
			}),
			h("span", {
				class: "opening cut",
				dir: "auto",
				children: d.value?.text
			}),
			h("span", {
				class: "cut",
				children: [m, i.map(I).join(", ")].filter(Boolean).join(", ")
			}),
			h("span", {
				class: "end",
				dir: "auto",
				children: g || R("finds.messages", { count: c })
			})
		]
	}) });
}
// src/history/save.ts
var dr = 500, ei = 1e6, Y = m(null);
async function X(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${M.peek()?.token ?? ""}` }, r = await fetch(new URL(e, ue), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new O(r.status, await r.json().catch(() => null));
		if (t === 8) throw new O(r?.status ?? 0);
		await st(250 * 2 ** t);
	}
}
var ti = (e) => X(`${e}&bom=true`).catch((t) => t instanceof O && !t.retryable ? X(e) : Promise.reject(t));
function Z(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ni = (e) => e.slice(e.indexOf("\n") + 1), ri = (e) => e.split("\n").length - 1;
async function ii(e, t) {
	Y.value = { rows: 0 };
	let n = W(e);
	n.set("limit", String(dr)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? ti : X)(`v1/records?${n}`), o;
			if (Y.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ni(t)), o = ri(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (Y.value = { rows: Y.value.rows + o }, Y.value.rows >= ei) break;
		}
		return t === "csv" ? Z(r, "text/csv;charset=utf-8", "conversations.csv") : Z([
			"[\n",
			r.join(",\n"),
			"\n]\n"
		], "application/json", "conversations.json"), !0;
	} finally {
		Y.value = null;
	}
}
async function ai(e, t) {
	let n = await X(`v1/records/${e}/transcript?format=${t}`);
	Z([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function oi() {
	let t = u(!1), n = (e) => {
		t.value = !1, ii(D.value, e).catch(() => t.value = !0);
	};
	return Y.value ? h("span", {
		class: "row",
		role: "status",
		children: [R("save.goes", { count: Y.value.rows }), h(e, {
			bare: !0,
			small: !0,
			onClick: () => Y.value = null,
			children: R("save.stop")
		})]
	}) : h(x, { children: [t.value && h("span", {
		role: "alert",
		children: R("save.failed")
	}), h(l, {
		label: R("save.title"),
		icon: w,
		worded: !0,
		children: [h(e, {
			bare: !0,
			onClick: () => n("csv"),
			children: R("save.csv")
		}), h(e, {
			bare: !0,
			onClick: () => n("json"),
			children: R("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function si({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return h("section", {
		class: "finder",
		"aria-label": R("finds.title"),
		children: [
			h(ci, {}),
			c() && h(un, { text: D.value.contact ?? "" }),
			h("div", {
				class: "chips",
				children: [h(ln, {}), h(dn, {})]
			}),
			h("div", {
				class: "count-line",
				children: [h("span", {
					role: "status",
					children: [r && t.length > 0 && R(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && R(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && h(oi, {})]
			}),
			h("div", {
				class: "roll-list",
				children: [
					h(li, { finds: e }),
					h("ul", { children: t.map((e) => h(ur, { head: e }, e.session)) }),
					n === "more" && h(ui, { finds: e })
				]
			})
		]
	});
}
function ci() {
	let t = b(null), n = D.value.contact ?? "";
	y(() => {
		t.current && t.current.value !== n && (t.current.value = n);
	}, [n]);
	let r = () => j({
		contact: t.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return h("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), r();
		},
		children: [
			h(i, {}),
			h("input", {
				ref: t,
				type: "search",
				dir: "auto",
				"aria-label": R("find.label"),
				placeholder: R("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && r();
				}
			}),
			h(e, {
				type: "submit",
				bare: !0,
				small: !0,
				children: R("find.go")
			})
		]
	});
}
function li({ finds: t }) {
	let n = z.some((e) => D.value[e]), r = n && h(e, {
		onClick: () => j(Object.fromEntries(z.map((e) => [e, ""])), { step: !0 }),
		children: R("filter.allAway")
	});
	if (G(D.value)) return h(Q, {
		title: R("finds.backwards"),
		how: R("finds.backwardsHow"),
		more: r
	});
	if (t.state.value === "refused") {
		let { detail: e = "", title: n = "" } = t.refusal.value ?? {}, i = R("finds.refusedHow", { detail: E((e || n).replace(/\.$/, "")) });
		return h(Q, {
			title: R("finds.refused"),
			how: i,
			more: r
		});
	}
	if (t.state.value !== "all" || t.heads.value.length > 0) return null;
	let i = n ? "none" : "empty";
	return h(Q, {
		title: R(`finds.${i}`),
		how: R(`finds.${i}How`),
		more: r
	});
}
function Q({ title: e, how: t, more: n }) {
	return h("div", {
		class: "empty",
		role: "status",
		children: [
			h("p", { children: h("b", { children: e }) }),
			h("p", { children: t }),
			n
		]
	});
}
function ui({ finds: t }) {
	let n = b(null);
	return y(() => {
		if (!n.current) return;
		let e = new IntersectionObserver(([e]) => {
			e?.isIntersecting && t.more();
		});
		return e.observe(n.current), () => e.disconnect();
	}, []), h("div", {
		ref: n,
		class: "more",
		children: h(e, {
			bare: !0,
			onClick: () => void t.more(),
			children: R("finds.more")
		})
	});
}
// src/history/finds.ts
var di = 50, ea = class {
	constructor() {
		C(this, "heads", m([])), C(this, "state", m("asks")), C(this, "refusal", m(null)), C(this, "isSlow", m(!1)), C(this, "asked", ""), C(this, "cursor", null), C(this, "turn", 0);
	}
	async search(e) {
		let t = W(e).toString();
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
			let r = await A(() => p("GET /v1/records", { query: {
				...n,
				limit: di,
				cursor: t ?? void 0
			} }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new O(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof O) || e !== this.turn) return;
			t.status === 401 && rt(t.code), this.refusal.value = t.details, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
};
// src/history/sheet/ContactButton.tsx
function ta({ id: t, name: r }) {
	let i = u(!1), a = () => i.value = !1;
	return h(x, { children: [h(e, {
		bare: !0,
		icon: n,
		onClick: () => i.value = !0,
		children: R("contacts.open")
	}), i.value && h(L, {
		summary: {
			contact_id: t,
			names: [r],
			identifiers: []
		},
		onOpen: ({ session: e }) => {
			a(), j({ session: e }, { step: !0 });
		},
		onClose: a
	})] });
}
// src/history/sheet/sum.ts
var na = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function ra(e) {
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
	return n && (t.waited = na(n, r || o)), r && (t.talked = na(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function ia({ session: t }) {
	let n = u(null), r = u(null), i = u(0);
	y(() => {
		let e = t !== "";
		return r.value = null, n.peek()?.head.session !== t && (n.value = null), e && Promise.all([p("GET /v1/records/{session}", { path: { session: t } }), ct(t)]).then(([t, r]) => {
			e && (n.value = {
				head: t,
				model: r,
				at: Date.now()
			});
		}, (t) => {
			let n = !(t instanceof O) || t.retryable;
			e && (r.value = n ? "silent" : "gone");
		}), () => {
			e = !1;
		};
	}, [t, i.value]);
	let a = () => i.value += 1, { value: o } = n;
	return h("section", {
		class: "sheet",
		"aria-label": R("sheet.title"),
		children: o ? h(aa, {
			read: o,
			onAgain: a
		}, o.at) : h("div", {
			class: "empty",
			role: "status",
			children: [
				t && h(e, {
					bare: !0,
					class: "back",
					onClick: () => j({ session: "" }),
					children: R("sheet.back")
				}),
				h("p", { children: R(r.value ? `sheet.${r.value}` : t ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && h(e, {
					onClick: a,
					children: R("sheet.again")
				})
			]
		})
	});
}
function aa({ read: { head: t, model: n, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: u, state: d } = t, f = ra(n.events.value), p = cr(t, f.nick) || R("finds.customer"), m = s ? S(s) : k(u);
	return h(x, { children: [
		h("header", { children: [
			h(e, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: R("sheet.back"),
				onClick: () => j({ session: "" }),
				children: h(v, { class: "back-arrow" })
			}),
			h("h2", {
				class: "cut",
				dir: "auto",
				children: p
			}),
			h("span", {
				class: "soft cut grow",
				children: [
					m,
					N(o),
					_(o)
				].join(", ")
			}),
			c() && de.value && h(ta, {
				id: t.contact_id,
				name: p
			}),
			h(l, {
				label: R("save.title"),
				icon: w,
				worded: !0,
				children: ["json", "xml"].map((t) => h(e, {
					bare: !0,
					onClick: () => void ai(a, t).catch(i),
					children: R("save.one", { kind: t.toUpperCase() })
				}, t))
			})
		] }),
		h(oa, {
			head: t,
			all: f
		}),
		d !== "closed" && h("p", {
			class: "notice",
			children: [h("span", {
				class: "grow",
				children: R("sheet.open", { time: ae(r) })
			}), h(e, {
				small: !0,
				onClick: i,
				children: R("sheet.reread")
			})]
		}),
		h(ce, {
			model: n,
			describe: oe,
			author: nt,
			whisper: (e, t) => lt(e.event, t)
		})
	] });
}
function oa({ head: e, all: t }) {
	let n = (e) => e.map((e) => E(I(e))).join(", "), r = t.coaches.length ? R("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : P(t.waited)],
		["sum.talked", t.talked === null ? "" : P(t.talked)],
		["sum.result", o(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(ie).join(", ")],
		["sum.person", i.map(([, e]) => E(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : h("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => h("div", { children: [h("dt", { children: R(e) }), h("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function sa({ who: e }) {
	let n = F(() => new at(e, {
		store: new se("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void te()
	}), []), r = F(() => new ea(), []);
	y(() => (n.start(), () => n.stop()), []), d(() => {
		G(D.value) || r.search(D.value);
	});
	let i = D.value.session ?? "";
	return h(et, {
		page: "history",
		socket: n,
		status: h("span", { children: R("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(t.value, { timeZoneName: "short" }), n = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: r } = e.resolvedOptions();
			return r === n ? n : `${r} (${n})`;
		}() }) }),
		children: h("main", {
			class: `past ${i ? "reads" : ""}`,
			children: [
				h("h1", {
					class: "unseen",
					children: R("title")
				}),
				h(si, { finds: r }),
				h(ia, { session: i })
			]
		})
	});
}
// src/history/main.tsx
var $ = document.getElementById("page");
await it(navigator.languages, tt), $ && a(h(
	// src/history/History.tsx
	function() {
		let e = M.value;
		return e ? h(sa, { who: e }, e.agent) : h(ut, {});
	},
	{}
), $);
