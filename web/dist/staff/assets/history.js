import { A as e, An as t, Bn as n, Dn as r, Fn as i, Gn as a, In as o, It as s, Jn as c, Kn as l, Ln as u, Lt as d, Mn as f, Nn as p, Pt as m, Sn as h, Tn as g, Un as ee, Wn as te, Xt as _, Yn as v, Zt as y, a as ne, an as b, bn as x, cr as re, d as ie, er as S, fn as C, gt as ae, h as w, hn as T, i as oe, in as E, ir as D, jt as O, ln as se, mn as ce, n as k, nn as le, nt as A, or as j, p as ue, qn as de, r as et, rn as tt, rt as M, s as nt, sn as N, sr as P, t as F, tn as rt, tr as I, vn as it, xn as L, yn as at, yt as R } from "./shared.js";
import { c as ot, o as st, s as ct, t as z } from "./contacts.js";
import { d as lt, i as ut, t as dt, v as B } from "./channels.js";
// src/history/i18n.ts
var V = te({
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
}, { de: () => ee(() => import("./history-de.js"), [], import.meta.url) }), H = [
	"from",
	"to",
	"contact",
	"agent",
	"queue",
	"service",
	"state",
	"disposition"
], en = [
	"open",
	"offline",
	"closed"
], U = /^\d{4}-\d{2}-\d{2}$/;
function tn(e, t = 0) {
	if (!U.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function W(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function nn(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${W(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function G(e, t) {
	let n = tn(t, +(e === "to"));
	return n ? nn(n) : "";
}
function K(e, t) {
	if (U.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : W(e === "to" ? new Date(n.getTime() - 1) : n);
}
function rn(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function an(e) {
	let t = new URLSearchParams();
	for (let n of H) {
		let r = e[n];
		if (r) {
			if (n === "contact") {
				let [e, n] = rn(r);
				t.set(`contact.${e}`, n);
			} else U.test(r) && (n === "from" || n === "to") ? t.set(n, G(n, r)) : t.set(n, r);
		}
	}
	return t;
}
function on({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(U.test(t) && t === e);
}
// src/history/finder/Chips.tsx
var sn = (e, t) => {
	let n = K(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(l.value, i).format(r);
};
function cn(e, t) {
	switch (e) {
		case "from": return V("filter.fromIs", { day: sn("from", t) });
		case "to": return V("filter.toIs", { day: sn("to", t) });
		case "agent": return y(t);
		case "queue": return E(t);
		case "service": return N(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? V(`state.${t}`) : t;
		case "disposition": return b(t);
		default: return t;
	}
}
function ln() {
	let e = k.value;
	return _(P, { children: H.filter((t) => t !== "contact" && e[t]).map((t) => {
		let n = cn(t, e[t] ?? ""), r = V("filter.away", { filter: `${V(`filter.${t}`)} ${a(n)}` });
		return _("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => F({ [t]: "" }, { step: !0 }),
			children: [_("span", {
				dir: "auto",
				children: n
			}), _(ae, { size: "small" })]
		}, t);
	}) });
}
// src/history/finder/Contacts.tsx
function un({ text: e }) {
	let { contacts: t } = st(e), n = c(null), r = () => n.value = null;
	return _(P, { children: [t.length > 0 && _("ul", {
		class: "contact-hits",
		"aria-label": V("contacts.title"),
		children: t.map((e) => _("li", { children: _("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				_(O, {}),
				_("b", {
					class: "cut",
					dir: "auto",
					children: ot(e)
				}),
				_("span", {
					class: "cut soft",
					dir: "auto",
					children: ct(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && _(z, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), F({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Filters.tsx
function dn() {
	return _(w, {
		label: V("filter.add"),
		icon: m,
		worded: !0,
		form: !0,
		class: "add",
		children: _(er, { held: k.value }, JSON.stringify(k.value))
	});
}
function er({ held: e }) {
	let t = c(e.agent ? y(e.agent) : ""), n = c(""), r = rt.value, i = (r?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), o = [...new Set(r?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), s = V("filter.any"), l = (e) => {
		let t = new FormData(e), r = (e) => String(t.get(e) ?? "").trim(), o = r("agent"), s = ue(i, o);
		if (o && i.length && !s) {
			n.value = V("filter.unknown", { name: a(o) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let c = [
			"queue",
			"service",
			"state",
			"disposition"
		].map((e) => [e, r(e)]);
		F({
			...Object.fromEntries(c),
			from: G("from", r("from")),
			to: G("to", r("to")),
			agent: s?.value ?? o,
			session: ""
		}, { step: !0 });
	};
	return _("form", {
		"aria-label": V("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), l(e.currentTarget);
		},
		children: [
			_("div", {
				class: "two",
				children: [_(M, {
					label: V("filter.from"),
					name: "from",
					type: "date",
					defaultValue: K("from", e.from ?? "")
				}), _(M, {
					label: V("filter.to"),
					name: "to",
					type: "date",
					defaultValue: K("to", e.to ?? "")
				})]
			}),
			ce.value && _(tr, {
				agents: i,
				text: t,
				trouble: n
			}),
			_("div", {
				class: "two",
				children: [
					_(q, {
						name: "queue",
						held: e,
						any: s,
						all: r?.queues.map(({ queue: e }) => [e, E(e)])
					}),
					_(q, {
						name: "service",
						held: e,
						any: s,
						all: r?.services.map(({ service: e }) => [e, N(e)])
					}),
					_(q, {
						name: "state",
						held: e,
						any: s,
						all: en.map((e) => [e, V(`state.${e}`)])
					}),
					_(q, {
						name: "disposition",
						held: e,
						any: s,
						all: o.length ? o.map((e) => [e, b(e)]) : void 0
					})
				]
			}),
			_(A, {
				type: "submit",
				primary: !0,
				children: V("filter.go")
			})
		]
	});
}
function tr({ agents: e, text: t, trouble: n }) {
	return _(ie, {
		name: "agent",
		label: V("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function q({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = V(`filter.${e}`);
	if (!r) return _(M, {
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
	}), _(M, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/history/opening.ts
var nr = 20, rr = 5, ir = 3, ar = 200;
function or(t) {
	let n = t.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), r = ut(t).events.find((t) => e(t) && n.some(({ party: e }) => e === t.by));
	return {
		nick: n[0]?.nick ?? "",
		text: ((r && e(r)) ?? "").slice(0, ar)
	};
}
async function sr(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < rr && t(); r += 1) {
		let t = await C("GET /v1/sessions/{session}/events", {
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
	let { session: t, service: r, queue: a, agents: o, disposition: s, started: l, messages: d, state: f } = e, m = c(null);
	j(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ir ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => L(() => sr(e, t))).catch(() => null);
			return J.push(n), n;
		}(t, () => e).then((t) => {
			e && t && (m.value = t);
		}), () => {
			e = !1;
		};
	}, [t, d]);
	let h = k.value.session === t, g = `?${new URLSearchParams({
		...k.value,
		session: t
	})}`, ee = a ? E(a) : N(r), te = s && b(s) || (lr.includes(f) ? V(`state.${f}`) : ""), v = i(l, Date.now()) < 2;
	return _("li", { children: _("a", {
		class: "hit",
		href: g,
		"aria-current": h ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), F({ session: t }, { step: !k.value.session }));
		},
		children: [
			_("b", {
				class: "cut",
				dir: "auto",
				children: cr(e, m.value?.nick) || V("finds.customer")
			}),
			_("time", {
				dateTime: l,
				title: u(l),
				children: v ? `${p(l)}, ${n(l)}` : p(l)
			}),
			_("span", {
				class: "opening cut",
				dir: "auto",
				children: m.value?.text
			}),
			_("span", {
				class: "cut",
				children: [
					_(B, { channel: e.channel }),
					" ",
					[ee, o.map(y).join(", ")].filter(Boolean).join(", ")
				]
			}),
			_("span", {
				class: "end",
				dir: "auto",
				children: te || V("finds.messages", { count: d })
			})
		]
	}) });
}
// src/history/save.ts
var dr = 500, ei = 1e6, Y = S(null);
async function X(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${T.peek()?.token ?? ""}` }, i = await fetch(new URL(e, g), { headers: n }).catch(() => null);
		if (i?.ok) return i;
		if (i && i.status < 500 && i.status !== 429) throw new x(i.status, await i.json().catch(() => null));
		if (t === 8) throw new x(i?.status ?? 0);
		await r(250 * 2 ** t);
	}
}
var ti = (e) => X(`${e}&bom=true`).catch((t) => t instanceof x && !t.retryable ? X(e) : Promise.reject(t));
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
	let n = an(e);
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
	let e = c(!1), t = (t) => {
		e.value = !1, ii(k.value, t).catch(() => e.value = !0);
	};
	return Y.value ? _("span", {
		class: "row",
		role: "status",
		children: [V("save.goes", { count: Y.value.rows }), _(A, {
			bare: !0,
			small: !0,
			onClick: () => Y.value = null,
			children: V("save.stop")
		})]
	}) : _(P, { children: [e.value && _("span", {
		role: "alert",
		children: V("save.failed")
	}), _(w, {
		label: V("save.title"),
		icon: R,
		worded: !0,
		children: [_(A, {
			bare: !0,
			onClick: () => t("csv"),
			children: V("save.csv")
		}), _(A, {
			bare: !0,
			onClick: () => t("json"),
			children: V("save.json")
		})]
	})] });
}
// src/history/finder/Finder.tsx
function si({ finds: e }) {
	let t = e.heads.value, n = e.state.value, r = n === "all" || n === "more";
	return _("section", {
		class: "finder",
		"aria-label": V("finds.title"),
		children: [
			_(ci, {}),
			le() && _(un, { text: k.value.contact ?? "" }),
			_("div", {
				class: "chips",
				children: [_(ln, {}), _(dn, {})]
			}),
			_("div", {
				class: "count-line",
				children: [_("span", {
					role: "status",
					children: [r && t.length > 0 && V(n === "all" ? "finds.all" : "finds.some", { count: t.length }), n === "asks" && V(e.isSlow.value ? "finds.slow" : "finds.asks")]
				}), t.length > 0 && _(oi, {})]
			}),
			_("div", {
				class: "roll-list",
				children: [
					_(li, { finds: e }),
					_("ul", { children: t.map((e) => _(ur, { head: e }, e.session)) }),
					n === "more" && _(ui, { finds: e })
				]
			})
		]
	});
}
function ci() {
	let e = D(null), t = k.value.contact ?? "";
	j(() => {
		e.current && e.current.value !== t && (e.current.value = t);
	}, [t]);
	let n = () => F({
		contact: e.current?.value.trim() ?? "",
		session: ""
	}, { step: !0 });
	return _("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), n();
		},
		children: [
			_(d, {}),
			_("input", {
				ref: e,
				type: "search",
				dir: "auto",
				"aria-label": V("find.label"),
				placeholder: V("find.hint"),
				onInput: ({ currentTarget: e }) => {
					!e.value && t && n();
				}
			}),
			_(A, {
				type: "submit",
				bare: !0,
				small: !0,
				children: V("find.go")
			})
		]
	});
}
function li({ finds: e }) {
	let t = H.some((e) => k.value[e]), n = t && _(A, {
		onClick: () => F(Object.fromEntries(H.map((e) => [e, ""])), { step: !0 }),
		children: V("filter.allAway")
	});
	if (on(k.value)) return _(Q, {
		title: V("finds.backwards"),
		how: V("finds.backwardsHow"),
		more: n
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "" } = e.refusal.value ?? {}, i = V("finds.refusedHow", { detail: a((t || r).replace(/\.$/, "")) });
		return _(Q, {
			title: V("finds.refused"),
			how: i,
			more: n
		});
	}
	if (e.state.value !== "all" || e.heads.value.length > 0) return null;
	let r = t ? "none" : "empty";
	return _(Q, {
		title: V(`finds.${r}`),
		how: V(`finds.${r}How`),
		more: n
	});
}
function Q({ title: e, how: t, more: n }) {
	return _("div", {
		class: "empty",
		role: "status",
		children: [
			_("p", { children: _("b", { children: e }) }),
			_("p", { children: t }),
			n
		]
	});
}
function ui({ finds: e }) {
	let t = D(null);
	return j(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), _("div", {
		ref: t,
		class: "more",
		children: _(A, {
			bare: !0,
			onClick: () => void e.more(),
			children: V("finds.more")
		})
	});
}
// src/history/finds.ts
var di = 50, ea = class {
	constructor() {
		h(this, "heads", S([])), h(this, "state", S("asks")), h(this, "refusal", S(null)), h(this, "isSlow", S(!1)), h(this, "asked", ""), h(this, "cursor", null), h(this, "turn", 0);
	}
	async search(e) {
		let t = an(e).toString();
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
			let r = await L(() => C("GET /v1/records", { query: {
				...n,
				limit: di,
				cursor: t ?? void 0
			} }), () => {
				if (e === this.turn) this.isSlow.value = !0;
				else throw new x(499);
			});
			if (e !== this.turn) return;
			let i = new Set(t ? this.heads.peek().map(({ session: e }) => e) : []);
			this.heads.value = [...t ? this.heads.peek() : [], ...r.records.filter(({ session: e }) => !i.has(e))], this.cursor = r.cursor, this.state.value = r.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof x) || e !== this.turn) return;
			t.status === 401 && it(t.code), this.refusal.value = t.details, this.heads.value = [], this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
};
// src/history/sheet/ContactButton.tsx
function ta({ head: e, name: t }) {
	let n = c(!1), r = () => n.value = !1;
	return _(P, { children: [_(A, {
		bare: !0,
		icon: O,
		onClick: () => n.value = !0,
		children: V("contacts.open")
	}), n.value && _(z, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: _(lt, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			r(), F({ session: e }, { step: !0 });
		},
		onClose: r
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
function ia({ session: e }) {
	let t = c(null), n = c(null), r = c(0);
	j(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([C("GET /v1/records/{session}", { path: { session: e } }), et(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				model: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof x) || e.retryable;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return _("section", {
		class: "sheet",
		"aria-label": V("sheet.title"),
		children: a ? _(aa, {
			read: a,
			onAgain: i
		}, a.at) : _("div", {
			class: "empty",
			role: "status",
			children: [
				e && _(A, {
					bare: !0,
					class: "back",
					onClick: () => F({ session: "" }),
					children: V("sheet.back")
				}),
				_("p", { children: V(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && _(A, {
					onClick: i,
					children: V("sheet.again")
				})
			]
		})
	});
}
function aa({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: c, service: l, state: u } = e, d = ra(t.events.value), m = cr(e, d.nick) || V("finds.customer"), h = c ? E(c) : N(l);
	return _(P, { children: [
		_("header", { children: [
			_(A, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: V("sheet.back"),
				onClick: () => F({ session: "" }),
				children: _(s, { class: "back-arrow" })
			}),
			_("h2", {
				class: "cut",
				dir: "auto",
				children: m
			}),
			_(B, { channel: e.channel }),
			_("span", {
				class: "soft cut grow",
				children: [
					h,
					p(o),
					n(o)
				].join(", ")
			}),
			le() && ce.value && _(ta, {
				head: e,
				name: m
			}),
			_(w, {
				label: V("save.title"),
				icon: R,
				worded: !0,
				children: ["json", "xml"].map((e) => _(A, {
					bare: !0,
					onClick: () => void ai(a, e).catch(i),
					children: V("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		_(oa, {
			head: e,
			all: d
		}),
		u !== "closed" && _("p", {
			class: "notice",
			children: [_("span", {
				class: "grow",
				children: V("sheet.open", { time: f(r) })
			}), _(A, {
				small: !0,
				onClick: i,
				children: V("sheet.reread")
			})]
		}),
		_(dt, { model: t })
	] });
}
function oa({ head: e, all: t }) {
	let n = (e) => e.map((e) => a(y(e))).join(", "), r = t.coaches.length ? V("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), s = [
		["sum.waited", t.waited === null ? "" : o(t.waited)],
		["sum.talked", t.talked === null ? "" : o(t.talked)],
		["sum.result", b(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(se).join(", ")],
		["sum.person", i.map(([, e]) => a(e)).join(", ")]
	];
	return s.every(([, e]) => !e) ? null : _("dl", {
		class: "figures",
		children: s.filter(([, e]) => e).map(([e, t]) => _("div", { children: [_("dt", { children: V(e) }), _("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function sa({ who: e }) {
	let t = I(() => new oe(e, {
		store: new at("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void tt()
	}), []), n = I(() => new ea(), []);
	j(() => (t.start(), () => t.stop()), []), v(() => {
		on(k.value) || n.search(k.value);
	});
	let r = k.value.session ?? "";
	return _(nt, {
		page: "history",
		socket: t,
		status: _("span", { children: V("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(l.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: _("main", {
			class: `past ${r ? "reads" : ""}`,
			children: [
				_("h1", {
					class: "unseen",
					children: V("title")
				}),
				_(si, { finds: n }),
				_(ia, { session: r })
			]
		})
	});
}
// src/history/main.tsx
var $ = document.getElementById("page");
await de(navigator.languages, t), $ && re(_(
	// src/history/History.tsx
	function() {
		let e = T.value;
		return e ? _(sa, { who: e }, e.agent) : _(ne, {});
	},
	{}
), $);
