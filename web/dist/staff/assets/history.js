import { A as e, An as t, At as n, Bn as r, Cn as i, Ft as a, Jt as o, K as s, Mt as c, Nt as l, Pn as u, Rn as d, Rt as f, Sn as p, Tn as m, Tt as h, U as g, Ut as _, Vt as v, Wt as y, Xt as ee, Yt as b, Zt as x, a as te, an as ne, at as S, bn as re, c as ie, cn as C, ct as ae, dn as oe, dt as se, en as ce, f as w, fn as le, h as T, hn as E, i as D, jn as O, jt as ue, k, kt as de, nn as et, o as tt, qt as nt, r as A, sn as rt, un as it, ut as at, wn as j, wt as M, xn as N, yn as ot, zn as P } from "./shared.js";
import { c as st, o as ct, s as lt, t as F } from "./contacts.js";
import { a as ut, r as dt, t as en } from "./talk.js";
import { d as tn, i as nn, t as rn, v as I } from "./channels.js";
// src/history/i18n.ts
var L = re({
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
}, { de: () => ot(() => import("./history-de.js"), [], import.meta.url) }), R = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], an = [
	"open",
	"offline",
	"closed"
], z = /^\d{4}-\d{2}-\d{2}$/;
function on(e, t = 0) {
	if (!z.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function B(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function sn(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${B(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function V(e, t) {
	let n = on(t, +(e === "to"));
	return n ? sn(n) : "";
}
function H(e, t) {
	if (z.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : B(e === "to" ? new Date(n.getTime() - 1) : n);
}
function cn(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function U(e) {
	let t = new URLSearchParams();
	for (let n of R) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = cn(r);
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
	return new Intl.DateTimeFormat(p.value, i).format(r);
};
function ln(e, t) {
	switch (e) {
		case "from": return L("filter.fromIs", { day: G("from", t) });
		case "to": return L("filter.toIs", { day: G("to", t) });
		case "agent": return h(t);
		case "queue": return c(t);
		case "service": return a(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? L(`state.${t}`) : t;
		case "disposition": return l(t);
		default: return t;
	}
}
function un() {
	let e = D.value;
	return M(P, { children: R.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = ln(t, e[t] ?? ""), r = L("filter.away", { filter: `${L(`filter.${t}`)} ${N(n)}` });
		return M("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => A({ [t]: "" }, { step: !0 }),
			children: [M("span", {
				dir: "auto",
				children: n
			}), M(g, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Contacts.tsx
function dn({ text: e }) {
	let { contacts: t } = ct(e), n = j(null), r = () => n.value = null;
	return M(P, { children: [t.length > 0 && M("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => M("li", { children: M("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				M(S, {}),
				M("b", {
					class: "cut",
					dir: "auto",
					children: st(e)
				}),
				M("span", {
					class: "cut soft",
					dir: "auto",
					children: lt(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && M(F, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), A({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Filters.tsx
function er() {
	return M(w, {
		label: L("filter.add"),
		icon: ae,
		worded: !0,
		form: !0,
		class: "add",
		children: M(tr, { held: D.value }, JSON.stringify(D.value))
	});
}
function tr({ held: t }) {
	let n = j(t.agent ? h(t.agent) : ""), r = j(""), i = de.value, o = (i?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = [...new Set(i?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), u = L("filter.any"), d = (e) => {
		let t = new FormData(e), n = (e) => String(t.get(e) ?? "").trim(), i = n("agent"), a = ut(o, i);
		if (i && o.length && !a) {
			r.value = L("filter.unknown", { name: N(i) });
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
			from: V("from", n("from")),
			to: V("to", n("to")),
			agent: a?.value ?? i,
			session: ""
		}, { step: !0 });
	};
	return M("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), d(e.currentTarget);
		},
		children: [
			M("div", {
				class: "two",
				children: [M(e, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: H("from", t.from ?? "")
				}), M(e, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: H("to", t.to ?? "")
				})]
			}),
			_.value && M(nr, {
				agents: o,
				text: n,
				trouble: r
			}),
			M("div", {
				class: "two",
				children: [
					M(K, {
						name: "queue",
						held: t,
						any: u,
						all: i?.queues.map(({ queue: e }) => [e, c(e)])
					}),
					M(K, {
						name: "service",
						held: t,
						any: u,
						all: i?.services.map(({ service: e }) => [e, a(e)])
					}),
					M(K, {
						name: "state",
						held: t,
						any: u,
						all: an.map((e) => [e, L(`state.${e}`)])
					}),
					M(K, {
						name: "disposition",
						held: t,
						any: u,
						all: s.length ? s.map((e) => [e, l(e)]) : void 0
					})
				]
			}),
			M(k, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function nr({ agents: e, text: t, trouble: n }) {
	return M(dt, {
		name: "agent",
		label: L("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function K({ name: t, held: n, any: r, all: i }) {
	let a = n[t] ?? "", o = L(`filter.${t}`);
	if (!i) return M(e, {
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
	}), M(e, {
		label: o,
		name: t,
		choices: s,
		emptyLabel: r,
		value: a
	}, s.length);
}
// src/history/opening.ts
var rr = 20, ir = 5, ar = 3, or = 200;
function q(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = nn(e).events.find((e) => T(e) && t.some(({ party: t }) => t === e.by));
	return {
		nick: t[0]?.nick ?? "",
		text: ((n && T(n)) ?? "").slice(0, or)
	};
}
async function sr(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < ir && t(); r += 1) {
		let t = await v("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: rr,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || q(n).text) break;
		i = t.next;
	}
	return q(n);
}
var J = [], Y = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", cr = [
	"new",
	"open",
	"offline"
];
function lr({ head: e }) {
	let { session: t, service: n, queue: r, agents: i, disposition: o, started: s, messages: u, state: f } = e, p = j(null);
	d(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ar ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => ee(() => sr(e, t))).catch(() => null);
			return J.push(n), n;
		}(t, () => e).then((t) => {
			e && t && (p.value = t);
		}), () => {
			e = !1;
		};
	}, [t, u]);
	let m = D.value.session === t, g = `?${new URLSearchParams({
		...D.value,
		session: t
	})}`, _ = r ? c(r) : a(n), v = o && l(o) || (cr.includes(f) ? L(`state.${f}`) : ""), y = it(s, Date.now()) < 2;
	return M("li", { children: M("a", {
		class: "hit",
		href: g,
		"aria-current": m ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), A({ session: t }, { step: !D.value.session }));
		},
		children: [
			M("b", {
				class: "cut",
				dir: "auto",
				children: Y(e, p.value?.nick) || L("finds.customer")
			}),
			M("time", {
				dateTime: s,
				title: le(s),
				children: y ? `${C(s)}, ${E(s)}` : C(s)
			}),
			M("span", {
				class: "opening cut",
				dir: "auto",
				children: p.value?.text
			}),
			M("span", {
				class: "cut",
				children: [
					M(I, { channel: e.channel }),
					" ",
					[_, i.map(h).join(", ")].filter(Boolean).join(", ")
				]
			}),
			M("span", {
				class: "end",
				dir: "auto",
				children: v || L("finds.messages", { count: u })
			})
		]
	}) });
}
// src/history/save.ts
var ur = 500, dr = 1e6, X = t(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${y.peek()?.token ?? ""}` }, r = await fetch(new URL(e, ce), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new b(r.status, await r.json().catch(() => null));
		if (t === 8) throw new b(r?.status ?? 0);
		await et(250 * 2 ** t);
	}
}
var ei = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof b && !t.retryable ? Z(e) : Promise.reject(t));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ti = (e) => e.slice(e.indexOf("\n") + 1), ni = (e) => e.split("\n").length - 1;
async function ri(e, t) {
	X.value = { rows: 0 };
	let n = U(e);
	n.set("limit", String(ur)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? ei : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ti(t)), o = ni(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= dr) break;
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
async function ii(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function ai() {
	let e = j(!1), t = (t) => {
		e.value = !1, ri(D.value, t).catch(() => e.value = !0);
	};
	return X.value ? M("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), M(k, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : M(P, { children: [e.value && M("span", {
		role: "alert",
		children: L("save.failed")
	}), M(w, {
		label: L("save.title"),
		icon: s,
		worded: !0,
		children: [M(k, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), M(k, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function oi({ finds: e }) {
	let t = e.heads.value, r = e.state.value, i = r === "all" || r === "more";
	return M("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			M(si, {}),
			n() && M(dn, { text: D.value.contact ?? "" }),
			M("div", {
				class: "chips",
				children: [M(un, {}), M(er, {})]
			}),
			M("div", {
				class: "count-line",
				children: [M("span", {
					role: "status",
					children: [i && t.length > 0 && L(r === "all" ? "finds.all" : "finds.some", { count: t.length }), r === "asks" && L(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && M(ai, {})]
			}),
			M("div", {
				class: "roll-list",
				children: [
					M(ci, { finds: e }),
					M("ul", { children: t.map((e) => M(lr, { head: e }, e.session)) }),
					r === "more" && M(li, { finds: e })
				]
			})
		]
	});
}
function si() {
	let e = u(null), t = D.value.contact ?? "";
	d(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => A({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return M("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			M(se, {}),
			M("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": L("find.label"),
				placeholder: L("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			M(k, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			})
		]
	});
}
function ci({ finds: e }) {
	let t = R.some((e) => D.value[e]), n = t && M(k, {
		onClick: () => A(Object.fromEntries(R.map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (W(D.value)) return M($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: n
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "" } = e.refusal.value ?? {}, i = L("finds.refusedHow", { detail: N((t || r).replace(/\.$/, "")) });
		return M($, {
			title: L("finds.refused"),
			how: i,
			more: n
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let r = t ? "none" : "empty";
	return M($, {
		title: L(`finds.${r}`),
		how: L(`finds.${r}How`),
		more: n
	});
}
function $({ title: e, how: t, more: n }) {
	return M("div", {
		class: "empty",
		role: "status",
		children: [
			M("p", { children: M("b", { children: e }) }),
			M("p", { children: t }),
			n
		]
	});
}
function li({ finds: e }) {
	let t = u(null);
	return d(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), M("div", {
		ref: t,
		class: "more",
		children: M(k, {
			bare: !0,
			onClick: () => void e.more(),
			children: L("finds.more")
		})
	});
}
// src/history/finds.ts
var ui = 50, di = class {
	constructor() {
		x(this, "heads", t([])), x(this, "state", t("asks")), x(this, "refusal", t(null)), x(this, "isSlow", t(!1)), x(this, "asked", ""), x(this, "cursor", null), x(this, "turn", 0);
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
			let r = await ee(() => v("GET /v1/records", { query: {
				...n,
				limit: ui,
				cursor: t ?? void 0
			} }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new b(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof b) || e !== this.turn) return;
			t.status === 401 && nt(t.code), this.refusal.value = t.details, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
};
// src/history/sheet/ContactButton.tsx
function ea({ head: e, name: t }) {
	let n = j(!1), r = () => n.value = !1;
	return M(P, { children: [M(k, {
		bare: !0,
		icon: S,
		onClick: () => n.value = !0,
		children: L("contacts.open")
	}), n.value && M(F, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: M(tn, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			r(), A({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/sheet/sum.ts
var ta = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function na(e) {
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
	return n && (t.waited = ta(n, r || o)), r && (t.talked = ta(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function ra({ session: e }) {
	let t = j(null), n = j(null), r = j(0);
	d(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([v("GET /v1/records/{session}", { path: { session: e } }), en(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				model: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof b) || e.retryable;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return M("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: a ? M(ia, {
			read: a,
			onAgain: i
		}, a.at) : M("div", {
			class: "empty",
			role: "status",
			children: [
				e && M(k, {
					bare: !0,
					class: "back",
					onClick: () => A({ session: "" }),
					children: L("sheet.back")
				}),
				M("p", { children: L(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && M(k, {
					onClick: i,
					children: L("sheet.again")
				})
			]
		})
	});
}
function ia({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: o, started: l, queue: u, service: d, state: f } = e, p = na(t.events.value), m = Y(e, p.nick) || L("finds.customer"), h = u ? c(u) : a(d);
	return M(P, { children: [
		M("header", { children: [
			M(k, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => A({ session: "" }),
				children: M(at, { class: "back-arrow" })
			}),
			M("h2", {
				class: "cut",
				dir: "auto",
				children: m
			}),
			M(I, { channel: e.channel }),
			M("span", {
				class: "soft cut grow",
				children: [
					h,
					C(l),
					E(l)
				].join(", ")
			}),
			n() && _.value && M(ea, {
				head: e,
				name: m
			}),
			M(w, {
				label: L("save.title"),
				icon: s,
				worded: !0,
				children: ["json", "xml"].map((e) => M(k, {
					bare: !0,
					onClick: () => void ii(o, e).catch(i),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		M(aa, {
			head: e,
			all: p
		}),
		f !== "closed" && M("p", {
			class: "notice",
			children: [M("span", {
				class: "grow",
				children: L("sheet.open", { time: rt(r) })
			}), M(k, {
				small: !0,
				onClick: i,
				children: L("sheet.reread")
			})]
		}),
		M(rn, { model: t })
	] });
}
function aa({ head: e, all: t }) {
	let n = (e) => e.map((e) => N(h(e))).join(", "), r = t.coaches.length ? L("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : oe(t.waited)],
		["sum.talked", t.talked === null ? "" : oe(t.talked)],
		["sum.result", l(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(f).join(", ")],
		["sum.person", i.map(([, e]) => N(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : M("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => M("div", { children: [M("dt", { children: L(e) }), M("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function oa({ who: e }) {
	let t = O(() => new te(e, {
		store: new o("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ue()
	}), []), n = O(() => new di(), []);
	d(() => (t.start(), () => t.stop()), []), m(() => {
		W(D.value) || n.search(D.value);
	});
	let r = D.value.session ?? "";
	return M(ie, {
		page: "history",
		socket: t,
		status: M("span", { children: L("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(p.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: M("main", {
			class: `past ${r ? "reads" : ""}`,
			children: [
				M("h1", {
					class: "unseen",
					children: L("title")
				}),
				M(oi, { finds: n }),
				M(ra, { session: r })
			]
		})
	});
}
// src/history/main.tsx
var sa = document.getElementById("page");
await i(navigator.languages, ne), sa && r(M(
	// src/history/History.tsx
	function() {
		let e = y.value;
		return e ? M(oa, { who: e }, e.agent) : M(tt, {});
	},
	{}
), sa);
