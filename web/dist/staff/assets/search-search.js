import { $ as e, At as t, Br as n, Cn as r, Cr as i, En as a, Er as o, Et as s, Gt as c, Ir as l, Jt as u, Kn as d, Ln as f, Lr as p, Mn as m, Mr as h, Mt as ee, Nr as te, O as g, Rn as ne, Sr as _, Un as re, Vr as v, W as ie, Xn as y, Xt as ae, Y as oe, Zn as se, Zt as ce, _n as le, at as ue, b, bn as x, br as de, et, fn as S, ft as C, hr as tt, kn as nt, kt as rt, lr as it, mn as at, nr as ot, pn as w, pt as T, rr as st, ur as E, vn as D, wn as O, x as ct, xr as lt, y as k, zt as ut } from "./shared.js";
import { i as dt, m as en, p as tn, r as nn } from "./channels.js";
import { c as rn, l as an, m as A, p as on, y as sn } from "./work.js";
import { f as j, l as cn, t as ln } from "./contacts.js";
import { n as un, r as M, t as dn } from "./labels.js";
import { C as er, i as tr, n as nr } from "./talk.js";
// src/desk/search/contribution.ts
function rr(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function ir({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return ie(r / 1e3);
	let a = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(i.value, {
		style: a,
		maximumFractionDigits: 1
	}).format(r);
}
function N(e, t) {
	try {
		return new Intl.DateTimeFormat(i.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
var ar = 20;
async function P(e, t, n) {
	let r = {
		limit: t.has("q") ? ar : 50,
		...n ? { cursor: n } : {}
	}, i = {
		...Object.fromEntries(t),
		...r
	};
	switch (e) {
		case "conversations": {
			let { records: e, erased: t, ...n } = await m("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await m("GET /v1/contacts/items", { query: i });
			return {
				...t,
				results: e.map((e) => ({
					id: e.item.item_id,
					found: e
				}))
			};
		}
		case "figure": {
			let e = {
				metric: "",
				from: "",
				to: "",
				...i
			}, { conversations: t, ...n } = await m("GET /v1/statistics/conversations", { query: e });
			return {
				...n,
				results: t.map(({ record: e, ...t }) => ({
					id: e.session,
					head: e,
					share: t
				}))
			};
		}
	}
}
function or(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: rr(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => sr(t) - sr(e)) : [...r.values()];
}
var sr = (e) => Date.parse("head" in e ? e.head.started : e.found.at), cr = [
	"agent",
	"queue",
	"service",
	"channel",
	"tag",
	"missed_deadline"
], F = {
	conversations: [
		"q",
		"from",
		"to",
		"contact",
		...cr,
		"state",
		"disposition"
	],
	items: [
		"q",
		"from",
		"to"
	],
	figure: [
		"metric",
		"part",
		"of",
		"from",
		"to",
		"zone",
		"time",
		"service_level",
		"unit",
		"bot",
		...cr
	]
}, lr = [
	"first",
	"next",
	"idle",
	"none"
], I = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ur = (e) => I(e) === "figure" && e.zone || "", L = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function R(e) {
	let t = (t) => t === "tag" ? L(e) : [e[t] ?? ""].filter(Boolean);
	return F[I(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var dr = [
	"open",
	"offline",
	"closed"
], z = /^\d{4}-\d{2}-\d{2}$/, ei = (e) => z.test(e);
function ti(e, t = 0) {
	if (!z.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function B(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function ni(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${B(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function V(e, t) {
	let n = ti(t, +(e === "to"));
	return n ? ni(n) : "";
}
function H(e, t) {
	if (z.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : B(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ri(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function U(e) {
	let t = new URLSearchParams(), n = I(e) !== "figure";
	for (let r of F[I(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ri(i);
				t.set(`contact.${e}`, n);
			} else n && z.test(i) && (r === "from" || r === "to") ? t.set(r, V(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function W({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(z.test(t) && t === e);
}
// src/desk/search/finds.ts
var ii = class {
	constructor() {
		this.results = h([]), this.state = h("asks"), this.refusal = h(null), this.total = h(null), this.completeFrom = h(""), this.unlisted = h(0), this.isSlow = h(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [I(e), U(e).toString()];
		t === this.view && n === this.asked && this.turn > 0 && this.state.peek() !== "refused" || (t !== this.view && (this.results.value = []), this.view = t, this.asked = n, await this.reload());
	}
	async reload() {
		this.cursor = null, await this.load();
	}
	async refresh() {
		let { turn: e } = this;
		if (this.view !== "conversations" || this.asked || this.results.peek().length > 50 || this.state.peek() === "asks") return;
		let t = await P(this.view, new URLSearchParams(), null).catch(() => null);
		t && e === this.turn && (this.results.value = t.results, this.cursor = t.cursor, this.state.value = t.cursor ? "more" : "all");
	}
	async more() {
		this.state.peek() === "more" && await this.load();
	}
	async load() {
		this.turn += 1;
		let { turn: e, cursor: t, view: n } = this, r = new URLSearchParams(this.asked);
		this.state.value = "asks";
		try {
			let i = await se(() => P(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = or(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof y) || e !== this.turn) return;
			t.status === 401 && re(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, G = h(null), K = lt({
	"find.label": "Search by customer",
	"find.hint": "Exact email, phone or name",
	"filter.add": "Filter",
	"filter.title": "Filter conversations",
	"filter.from": "From",
	"filter.to": "To (inclusive)",
	"filter.agent": "Agent",
	"filter.queue": "Queue",
	"filter.service": "Service",
	"filter.state": "Status",
	"filter.disposition": "Outcome",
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
	"save.title": "Export",
	"save.csv": "All results as CSV",
	"save.json": "All results as JSON",
	"save.one": "Transcript as {kind}",
	"save.goes": "{count} rows exported",
	"save.stop": "Cancel",
	"save.failed": "Export failed. Try again in a moment.",
	"sheet.title": "This conversation",
	"sheet.again": "Retry",
	"sheet.back": "Back to list",
	"sum.waited": "Wait time",
	"sum.talked": "Duration",
	"sum.result": "Outcome",
	"sum.by": "Handled by",
	"sum.coached": "{agents}, coached by {coaches}",
	"contacts.title": "Contacts",
	"contacts.open": "Contact",
	"text.label": "Search conversations",
	"text.hint": "Search all conversations",
	"text.noneHow": "Check the spelling, use fewer words, or end a word with * to find its other forms.",
	"help.title": "Search tips",
	"help.wordsExample": "broken lid",
	"help.words": "Both words, anywhere in the conversation",
	"help.prefixExample": "refun*",
	"help.prefix": "Words that begin with these letters",
	"help.phraseExample": "\"order number\"",
	"help.phrase": "This exact phrase, within one message",
	"help.more": "Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.",
	"finds.badText": "Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.",
	"finds.incomplete": "The search index is complete from {time}. Older results may be missing.",
	"finds.unavailable": "Search is unavailable.",
	"finds.unavailableHow": "No server has a search index at the moment. You can still filter by date, customer, agent or queue.",
	"match.position": "Match {index} of {count}",
	"match.previous": "Previous match",
	"match.next": "Next match",
	sample: "Sample data",
	"filter.channel": "Channel",
	"filter.web": "Web chat",
	"filter.tag": "Tag",
	"filter.missed_deadline": "Missed deadline",
	"deadline.first": "First reply",
	"deadline.next": "Next reply",
	"deadline.idle": "Idle agent",
	"deadline.none": "None",
	"missed.first": "First reply late",
	"missed.next": "Next reply late",
	"missed.idle": "Agent idle",
	"missed.none": "No missed deadline",
	"view.title": "Search in",
	"view.conversations": "Conversations",
	"view.items": "Other interactions",
	"items.label": "Search other interactions",
	"items.hint": "Words in calls, emails and tickets",
	"items.all": {
		one: "{count} interaction",
		other: "{count} interactions, newest first"
	},
	"items.none": "No matching interactions.",
	"items.noneHow": "Remove a filter or widen the date range.",
	"items.empty": "No other interactions yet.",
	"items.emptyHow": "Calls, emails and tickets appear here when another system adds them to a contact.",
	"items.sheet": "Interaction",
	"items.choose": "Select an interaction to view it.",
	"figure.title": "Conversations behind the figure",
	"figure.filters": "Filters of the report",
	"figure.business": "Business hours",
	"figure.leave": "Search all",
	"figure.noneHow": "No conversation that you can read counts toward this figure.",
	"figure.unlisted": {
		one: "{count} more conversation counts toward this figure, but it was erased or you cannot open it.",
		other: "{count} more conversations count toward this figure, but they were erased or you cannot open them."
	}
}, { de: () => de(() => import("./search-de.js"), [], import.meta.url) }), ai = 1e3, q = () => D.value && !x() ? "contact" : "q";
function oi() {
	let e = l(null), t = q(), r = b.value[t] ?? "", i = t === "contact" ? "find" : I(b.value) === "items" ? "items" : "text";
	n(() => {
		e.current && e.current.value !== r && (e.current.value = r);
	}, [r]);
	let a = () => k({
		[t]: e.current?.value.trim() ?? "",
		item: ""
	}, { step: !0 });
	return S("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), a();
		},
		children: [
			S(ce, {}),
			S("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: ai,
				"aria-label": K(`${i}.label`),
				placeholder: K(`${i}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && r && a();
				}
			}),
			t === "q" && S(si, {})
		]
	});
}
function si() {
	return S(g, {
		label: K("help.title"),
		icon: ut,
		form: !0,
		class: "bare",
		children: S("div", {
			class: "search-help",
			children: [S("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => S("div", { children: [S("dt", { children: S("code", { children: K(`help.${e}Example`) }) }), S("dd", { children: K(`help.${e}`) })] }, e)) }), S("p", {
				class: "soft",
				children: K("help.more")
			})]
		})
	});
}
// src/desk/search/finder/Chips.tsx
var ci = (e, t) => {
	let n = H(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), a = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(i.value, a).format(r);
}, li = (e) => e === "web" ? K("filter.web") : le(e);
function ui(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return K(`filter.${e}Is`, { day: n && !ei(t) ? N(t, n) : ci(e, t) });
		case "agent":
		case "bot": return w(t);
		case "queue": return r(t);
		case "service": return a(t);
		case "unit": return st(t);
		case "channel": return li(t);
		case "tag": return nt(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? K(`state.${t}`) : t;
		case "missed_deadline": {
			let e = lr.find((e) => e === t);
			return e ? K(`missed.${e}`) : t;
		}
		case "disposition": return O(t);
		case "time": return t === "business" ? K("figure.business") : "";
		case "metric":
		case "part":
		case "of":
		case "service_level": return "";
		case "q":
		case "contact":
		case "zone": return t;
	}
}
function di() {
	let e = R(b.value).filter(([e]) => e !== q());
	return S(v, { children: e.map(([e, t]) => {
		let n = ui(e, t), r = K("filter.away", { filter: `${K(`filter.${e}`)} ${_(n)}` });
		return S("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => k(function(e, t, n) {
				let r = t === "tag" ? L(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(b.value, e, t), { step: !0 }),
			children: [S("span", {
				dir: "auto",
				children: n
			}), S(s, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/desk/search/finder/Contacts.tsx
function ea({ text: e }) {
	let { contacts: t } = ln(e), n = o(null), r = () => n.value = null;
	return S(v, { children: [t.length > 0 && S("ul", {
		class: "contact-hits",
		"aria-label": K("contacts.title"),
		children: t.map((e) => S("li", { children: S("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				S(c, {}),
				S("b", {
					class: "cut",
					dir: "auto",
					children: un(e)
				}),
				S("span", {
					class: "cut soft",
					dir: "auto",
					children: dn(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && S(j, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), k({ open: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/desk/search/finder/Figure.tsx
function ta() {
	let e = b.value;
	return S(v, { children: [S("header", {
		class: "figure-heading",
		children: [S("div", {
			class: "grow",
			children: [S("p", {
				class: "small-text soft",
				children: K("figure.title")
			}), S("h2", {
				dir: "auto",
				children: e.label ?? st(e.metric ?? "")
			})]
		}), S(C, {
			small: !0,
			onClick: () => k(sn("all"), { step: !0 }),
			children: K("figure.leave")
		})]
	}), S("ul", {
		class: "chips",
		"aria-label": K("figure.filters"),
		children: R(e).map(([t, n]) => {
			let r = ui(t, n, e.zone);
			return r && S("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/desk/search/finder/Filters.tsx
var na = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], ra = 8;
function ia() {
	return S(g, {
		label: K("filter.add"),
		icon: u,
		worded: !0,
		form: !0,
		class: "add",
		children: S(aa, { held: b.value }, JSON.stringify(b.value))
	});
}
function aa({ held: e }) {
	let t = o(e.agent ? w(e.agent) : ""), n = o(""), r = (D.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), i = I(e) === "items", a = (t) => {
		let a = new FormData(t), o = (e) => String(a.get(e) ?? "").trim(), s = o("agent"), c = tr(r, s);
		if (s && r.length && !c) {
			n.value = K("filter.unknown", { name: _(s) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = na.filter((e) => a.has(e)).map((e) => [e, o(e)]);
		k({
			...Object.fromEntries(l),
			from: V("from", o("from")),
			to: V("to", o("to")),
			...i ? {} : { agent: c?.value ?? s },
			tag: [...L(e), o("tag")].filter(Boolean).join(","),
			item: ""
		}, { step: !0 });
	};
	return S("form", {
		"aria-label": K("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), a(e.currentTarget);
		},
		children: [
			S("div", {
				class: "two",
				children: [S(T, {
					label: K("filter.from"),
					name: "from",
					type: "date",
					defaultValue: H("from", e.from ?? "")
				}), S(T, {
					label: K("filter.to"),
					name: "to",
					type: "date",
					defaultValue: H("to", e.to ?? "")
				})]
			}),
			!i && q() === "q" && S(T, {
				label: K("filter.contact"),
				hint: K("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!i && f.value && S(sa, {
				agents: r,
				text: t,
				trouble: n
			}),
			!i && S(oa, { held: e }),
			S(C, {
				type: "submit",
				primary: !0,
				children: K("filter.go")
			})
		]
	});
}
function oa({ held: e }) {
	let t = D.value, n = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], o = L(e), s = o.length < ra ? at().filter((e) => !o.includes(e)) : [], c = K("filter.any");
	return S("div", {
		class: "two",
		children: [
			S(J, {
				name: "queue",
				held: e,
				any: c,
				all: t?.queues.map(({ queue: e }) => [e, r(e)])
			}),
			S(J, {
				name: "service",
				held: e,
				any: c,
				all: t?.services.map(({ service: e }) => [e, a(e)])
			}),
			S(J, {
				name: "state",
				held: e,
				any: c,
				all: dr.map((e) => [e, K(`state.${e}`)])
			}),
			S(J, {
				name: "disposition",
				held: e,
				any: c,
				all: n.length ? n.map((e) => [e, O(e)]) : void 0
			}),
			x() && S(v, { children: [S(J, {
				name: "channel",
				held: e,
				any: c,
				all: i.map((e) => [e, li(e)])
			}), S(J, {
				name: "missed_deadline",
				held: e,
				any: c,
				all: lr.map((e) => [e, K(`deadline.${e}`)])
			})] }),
			s.length > 0 && S(J, {
				name: "tag",
				held: {},
				any: c,
				all: s.map((e) => [e, nt(e)])
			})
		]
	});
}
function sa({ agents: e, text: t, trouble: n }) {
	return S(nr, {
		name: "agent",
		label: K("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function J({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = K(`filter.${e}`);
	if (!r) return S(T, {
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
	}), S(T, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/desk/search/finder/Snippets.tsx
function ca({ snippets: e }) {
	return S(v, { children: e.map(({ parts: e }, t) => S("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? S("mark", { children: e }, n) : e)
	}, t)) });
}
// src/desk/search/finder/Found.tsx
var la = (e, t) => e.isActive(t) || !!e.board.value?.open.some((e) => e.session === t && e.agent);
function ua({ desk: e, head: t, contribution: n }) {
	let { contact: r, identity: i, started: a, disposition: o, snippets: s } = t, c = ur(b.value), l = {
		alias: r.email || r.phone || i || Object.values(r)[0] || "",
		time: c ? N(a, c) : E(a),
		result: n || O(o ?? ""),
		snippets: !!s?.length && S(ca, { snippets: s })
	}, u = A(t), d = u.status === "wrap_up" && !la(e, t.session);
	return S(on, {
		desk: e,
		entry: d ? {
			...u,
			status: "closed"
		} : u,
		found: l
	});
}
function da({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	let i = b.value.item === e.item_id;
	return S("li", { children: S("a", {
		class: `line hit ${i ? "here" : ""}`,
		"aria-current": i ? "true" : void 0,
		...ct({
			item: e.item_id,
			open: ""
		}),
		children: [
			S(ee, {}),
			S("b", {
				class: "cut",
				dir: "auto",
				children: e.title
			}),
			S("span", {
				class: "time",
				children: E(t)
			}),
			r.length > 0 ? S(ca, { snippets: r }) : S("span", {
				class: "last cut",
				dir: "auto",
				children: e.text
			}),
			S("span", {
				class: "details",
				children: [S("span", {
					class: "cut grow",
					dir: "auto",
					children: n
				}), M(e.kind)]
			})
		]
	}) });
}
// src/desk/search/save.ts
var eo = 500, to = 1e6, Y = h(null);
async function X(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${ne.peek()?.token ?? ""}` }, r = await fetch(new URL(e, d), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new y(r.status, await r.json().catch(() => null));
		if (t === 8) throw new y(r?.status ?? 0);
		await ot(250 * 2 ** t);
	}
}
var no = (e) => X(`${e}&bom=true`).catch((t) => t instanceof y && !t.retryable ? X(e) : Promise.reject(t));
function Z(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ro = (e) => e.slice(e.indexOf("\n") + 1), io = (e) => e.split("\n").length - 1;
async function ao(e, t) {
	Y.value = { rows: 0 };
	let n = U(e);
	n.set("limit", String(eo)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? no : X)(`v1/records?${n}`), o;
			if (Y.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ro(t)), o = io(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (Y.value = { rows: Y.value.rows + o }, Y.value.rows >= to) break;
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
async function oo(e, t) {
	let n = await X(`v1/records/${e}/transcript?format=${t}`);
	Z([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/desk/search/finder/SaveList.tsx
function so() {
	let e = o(!1), n = (t) => {
		e.value = !1, ao(b.value, t).catch(() => e.value = !0);
	};
	return Y.value ? S("span", {
		class: "row",
		role: "status",
		children: [K("save.goes", { count: Y.value.rows }), S(C, {
			bare: !0,
			small: !0,
			onClick: () => Y.value = null,
			children: K("save.stop")
		})]
	}) : S(v, { children: [e.value && S("span", {
		role: "alert",
		children: K("save.failed")
	}), S(g, {
		label: K("save.title"),
		icon: t,
		worded: !0,
		children: [S(C, {
			bare: !0,
			onClick: () => n("csv"),
			children: K("save.csv")
		}), S(C, {
			bare: !0,
			onClick: () => n("json"),
			children: K("save.json")
		})]
	})] });
}
// src/desk/search/finder/Views.tsx
function co() {
	return S("fieldset", {
		class: "switch views",
		children: [S("legend", {
			class: "unseen",
			children: K("view.title")
		}), ["conversations", "items"].map((e) => S("label", { children: [S("input", {
			type: "radio",
			name: "view",
			checked: I(b.value) === e,
			onChange: () => k({
				tab: e === "items" ? e : "",
				item: ""
			}, { step: !0 })
		}), K(`view.${e}`)] }, e))]
	});
}
// src/desk/search/finder/Finder.tsx
function lo(e) {
	let t = te(() => new ii(), []);
	return n(() => (G.value = t, () => {
		G.value = null;
	}), []), n(() => {
		t.state.peek() !== "asks" && t.reload();
	}, [b.value.q ? en.value : 0, e.bulk.total.value && e.lists.revision.value]), n(() => {
		W(b.value) || t.search(b.value);
	}, [b.value]), n(() => an(() => e.bulk.selected.peek().length > 0 || void t.refresh(), rn), []), p(() => {
		e.lists.listed.value = t.results.value.flatMap((e) => "head" in e ? [A(e.head)] : []);
	}, [t.results.value]), t;
}
function uo({ desk: e }) {
	let t = lo(e), n = !W(b.value), r = n ? t.results.value : [], i = I(b.value), a = function(e) {
		let t = et(async () => e ? m("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(b.value.metric ?? "");
	return S("section", {
		class: "finder",
		"aria-label": K("finds.title"),
		children: [
			S(i === "figure" ? ta : es, {}),
			S("div", {
				class: "count-line",
				children: [S("span", {
					role: "status",
					children: n && ts(t)
				}), r.length > 0 && i === "conversations" && S(so, {})]
			}),
			S("div", {
				role: "status",
				children: [
					dt.value && S("p", {
						class: "notice",
						children: K("sample")
					}),
					t.completeFrom.value && S("p", {
						class: "notice",
						children: K("finds.incomplete", { time: E(t.completeFrom.value) })
					}),
					t.unlisted.value > 0 && S("p", {
						class: "notice",
						children: K("figure.unlisted", { count: t.unlisted.value })
					})
				]
			}),
			S("div", {
				class: "roll-list",
				children: [
					S(ns, { finds: t }),
					S("ul", { children: r.map((t) => "head" in t ? S(ua, {
						desk: e,
						head: t.head,
						contribution: t.share && ir(t.share, a)
					}, t.id) : S(da, { found: t.found }, t.id)) }),
					n && t.state.value === "more" && S(rs, { finds: t })
				]
			})
		]
	});
}
function es() {
	let { q: e, contact: t } = b.value, n = I(b.value) === "items";
	return S(v, { children: [
		S(oi, {}),
		(n || x() && f.value) && S(co, {}),
		x() && !n && S(ea, { text: t ?? e ?? "" }),
		S("div", {
			class: "chips",
			children: [S(di, {}), S(ia, {})]
		})
	] });
}
function ts({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return K(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? K("finds.some", { count: i }) : K(I(b.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ns({ finds: e }) {
	let t = I(b.value), n = R(b.value).length > 0, r = n && t !== "figure" && S(C, {
		onClick: () => k(Object.fromEntries(F[t].map((e) => [e, ""])), { step: !0 }),
		children: K("filter.allAway")
	});
	if (W(b.value)) return S(Q, {
		title: K("finds.backwards"),
		how: K("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = S(C, {
				onClick: () => void e.reload(),
				children: K("sheet.again")
			});
			return S(Q, {
				title: K("finds.unavailable"),
				how: K("finds.unavailableHow"),
				more: t
			});
		}
		let o = K("finds.refusedHow", { detail: _((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? K("finds.badText") : o;
		return S(Q, {
			title: K("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : b.value.q ? "text.noneHow" : `${a}.${i}How`;
	return S(Q, {
		title: K(`${a}.${i}`),
		how: K(o),
		more: r
	});
}
function Q({ title: e, how: t, more: n }) {
	return S("div", {
		class: "empty",
		role: "status",
		children: [
			S("p", { children: S("b", { children: e }) }),
			S("p", { children: t }),
			n
		]
	});
}
function rs({ finds: e }) {
	let t = l(null);
	return n(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), S("div", {
		ref: t,
		class: "more",
		children: S(C, {
			bare: !0,
			onClick: () => void e.more(),
			children: K("finds.more")
		})
	});
}
// src/desk/search/sheet/highlight.ts
var $ = "search-match", is = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u, as = /[\p{L}\p{M}]/u, os = /\p{N}/u, ss = ({ parts: e }) => e.filter(({ match: e }) => e).map(({ text: e }) => e);
function cs(e = "", t = "") {
	let n = (n) => n.test(e) && n.test(t);
	return !is.test(e + t) && (n(as) || n(os));
}
function ls(e, t) {
	let n = [];
	for (let r = t ? e.indexOf(t) : -1; r >= 0; r = e.indexOf(t, r + t.length)) {
		let i = r + t.length;
		!cs(e[r - 1], e[r]) && !cs(e[i - 1], e[i]) && n.push([r, i]);
	}
	return n;
}
function us(e, t) {
	let n = [], r = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
	for (let e = r.nextNode(); e; e = r.nextNode()) {
		if (e.parentElement?.closest(".at, .author")) continue;
		let r = e.nodeValue ?? "";
		for (let [i, a] of [...new Set(t)].flatMap((e) => ls(r, e))) {
			let t = new Range();
			t.setStart(e, i), t.setEnd(e, a), n.push(t);
		}
	}
	return n;
}
function ds(e, t) {
	n(() => {
		let n = document.querySelector("main .sheet");
		if (!n || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of n.querySelectorAll(e)) for (let e of us(i, t)) r.add(e);
			CSS.highlights.set($, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(n, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete($);
		};
	}, [e, t.join("\n")]);
}
// src/desk/search/sheet/ItemSheet.tsx
function ec() {
	let e = G.value?.results.value.find(({ id: e }) => e === b.value.item), t = e && "found" in e ? e.found : void 0;
	return S("section", {
		class: "sheet wide",
		"aria-label": K("items.sheet"),
		children: t ? S(tc, { found: t }, t.item.item_id) : S("div", {
			class: "empty",
			role: "status",
			children: S("p", { children: K("items.choose") })
		})
	});
}
function tc({ found: { item: e, at: t, contact_id: n, contact_name: r, snippets: i } }) {
	let a = o(!1), s = () => a.value = !1;
	return ds(".item-text", i.flatMap(ss)), S(v, { children: [
		S("header", { children: [
			S(C, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: K("sheet.back"),
				onClick: () => k({ item: "" }),
				children: S(ae, { class: "back-arrow" })
			}),
			S("h2", {
				class: "cut",
				dir: "auto",
				children: r || K("finds.customer")
			}),
			S("span", {
				class: "soft cut grow",
				children: [
					M(e.kind),
					it(t),
					tt(t)
				].join(", ")
			}),
			S(C, {
				bare: !0,
				icon: c,
				onClick: () => a.value = !0,
				children: K("contacts.open")
			})
		] }),
		S("article", {
			class: "item-text",
			tabIndex: 0,
			children: [S("h3", {
				dir: "auto",
				children: e.title
			}), S("p", {
				dir: "auto",
				children: S(er, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		a.value && S(j, {
			summary: {
				contact_id: n,
				names: r ? [r] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), k({
					tab: "",
					item: "",
					open: e
				}, { step: !0 });
			},
			onClose: s
		})
	] });
}
// src/desk/search/sheet/Matches.tsx
var nc = [
	"message",
	"note",
	"notice"
];
function rc({ model: e, pinned: t }, r) {
	let { session: i } = e, { seqs: a = [], words: s = [] } = et(async () => r ? m("GET /v1/records/{session}/matches", {
		path: { session: i },
		query: { q: r }
	}) : null, `${i} ${r}`).data.value ?? {}, c = new Set(e.events.value.filter(({ type: e }) => nc.includes(e)).map(({ seq: e }) => e)), l = a.filter((e) => c.has(e)), u = o(0), d = l[u.value];
	ds(["header h2", ...l.map((e) => `[data-seq="${e}"]`)].join(), s), n(() => {
		u.value = 0;
	}, [r]), n(() => {
		let e = document.querySelector(`.sheet [data-seq="${d}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [d, t.value > 0]);
	let f = (e) => u.value = (u.value + e + l.length) % l.length, [p = 1e400] = l, h = 2 * e.events.value.filter((e) => e.seq >= p).length;
	return {
		count: l.length,
		index: u.value,
		rows: h,
		move: f
	};
}
function ic({ one: e, q: t }) {
	let { count: n, index: r, rows: i, move: a } = rc(e, t);
	return p(() => (e.pinned.value = i, () => {
		e.pinned.value = 0;
	}), [i]), n === 0 ? null : S("div", {
		class: "match-steps",
		children: [
			S("span", {
				role: "status",
				children: K("match.position", {
					index: r + 1,
					count: n
				})
			}),
			S(C, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: rt,
				iconLabel: K("match.previous"),
				disabled: n < 2,
				onClick: () => a(-1)
			}),
			S(C, {
				bare: !0,
				small: !0,
				icon: rt,
				iconLabel: K("match.next"),
				disabled: n < 2,
				onClick: () => a(1)
			})
		]
	});
}
// src/desk/search/sheet/sum.ts
var ac = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function oc(e) {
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
	return n && (t.waited = ac(n, r || o)), r && (t.talked = ac(r, o)), t;
}
// src/desk/search/sheet/Record.tsx
function sc({ one: { session: n, model: r, facts: i } }) {
	let { error: a, run: o } = e();
	return S("section", {
		class: "record",
		children: [
			S("h2", { children: [K("sheet.title"), nn(r.events.value) && S("span", {
				class: "chip sample",
				children: K("sample")
			})] }),
			i.value.isClosed && S(cc, { all: oc(r.events.value) }),
			S("div", {
				class: "contact-actions",
				children: [
					S(g, {
						label: K("save.title"),
						icon: t,
						worded: !0,
						children: ["json", "xml"].map((e) => S(C, {
							bare: !0,
							onClick: () => void o(() => oo(n, e)),
							children: K("save.one", { kind: e.toUpperCase() })
						}, e))
					}),
					S(cn, { of: { session: n } }),
					S(tn, { model: r })
				]
			}),
			S(ue, { text: a.value })
		]
	});
}
function cc({ all: e }) {
	let t = (e) => e.map((e) => _(w(e))).join(", "), [n, r] = [t(e.agents), t(e.coaches)], i = [
		[K("sum.waited"), e.waited !== null && oe(e.waited)],
		[K("sum.talked"), e.talked !== null && oe(e.talked)],
		[K("sum.result"), O(e.result)],
		[K("sum.by"), r ? K("sum.coached", {
			agents: n,
			coaches: r
		}) : n]
	].filter(([, e]) => e);
	return i.length === 0 ? null : S("dl", {
		class: "facts figures",
		children: i.map(([e, t]) => S("div", { children: [S("dt", { children: e }), S("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
export { uo as Finder, ec as ItemSheet, ic as Matches, sc as RecordDetails };
