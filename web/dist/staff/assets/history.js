import { An as e, Bn as t, Bt as n, Cn as r, F as i, Ft as a, Gt as o, Ht as s, It as c, J as l, Jn as u, Jt as d, Lt as f, Mn as p, Mt as m, Nn as h, Nt as g, On as ee, P as _, Pn as te, Rt as ne, S as re, Un as ie, X as ae, Xt as v, Yn as oe, Z as se, Zt as ce, _n as le, _t as ue, a as de, an as y, bn as et, c as tt, cn as nt, dn as rt, en as it, f as b, ft as x, gn as S, h as C, hn as at, ht as ot, i as w, in as st, jn as T, jt as E, kn as ct, nn as D, o as lt, ot as ut, pn as dt, qn as O, r as k, tn as en, un as tn, vn as nn, vt as rn, yn as A, zn as j, zt as M } from "./shared.js";
import { c as N, f as an, i as on, t as sn, y as cn } from "./channels.js";
import { a as ln, s as un, t as P } from "./contacts.js";
import { n as dn, r as er, t as tr } from "./labels.js";
import { a as nr, b as rr, r as ir, t as ar } from "./talk.js";
// src/history/contribution.ts
function or(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function sr({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return A(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(T.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function cr(e, t) {
	try {
		return new Intl.DateTimeFormat(T.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var F = ct({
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
	"sheet.erased": "This conversation was erased. Its messages and files no longer exist.",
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
	"status.zones": "List times in {list}, transcript times in {zone}",
	"contacts.title": "Contacts",
	"contacts.open": "Contact",
	"sum.tags": "Tags",
	"text.label": "Search conversations",
	"text.hint": "Words, a name or an order number",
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
}, { de: () => ee(() => import("./history-de.js"), [], import.meta.url) }), I = "system.sample", L = j(!1), lr = (e) => e.some((e) => e.type === "created" && I in e.data || e.type === "data" && I in e.set), ur = [
	"agent",
	"queue",
	"service",
	"channel",
	"tag",
	"missed_deadline"
], R = {
	conversations: [
		"q",
		"from",
		"to",
		"contact",
		...ur,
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
		...ur
	]
}, dr = [
	"first",
	"next",
	"idle",
	"none"
], z = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ei = (e) => z(e) === "figure" && e.zone || "", B = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function V(e) {
	let t = (t) => t === "tag" ? B(e) : [e[t] ?? ""].filter(Boolean);
	return R[z(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ti = [
	"open",
	"offline",
	"closed"
], H = /^\d{4}-\d{2}-\d{2}$/, ni = (e) => H.test(e);
function ri(e, t = 0) {
	if (!H.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function ii(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function ai(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${ii(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function U(e, t) {
	let n = ri(t, +(e === "to"));
	return n ? ai(n) : "";
}
function W(e, t) {
	if (H.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ii(e === "to" ? new Date(n.getTime() - 1) : n);
}
function oi(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function si(e) {
	let t = new URLSearchParams(), n = z(e) !== "figure";
	for (let r of R[z(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = oi(i);
				t.set(`contact.${e}`, n);
			} else n && H.test(i) && (r === "from" || r === "to") ? t.set(r, U(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function G({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(H.test(t) && t === e);
}
// src/history/finder/SearchField.tsx
var ci = 1e3, K = () => c.value && !f() ? "contact" : "q";
function li() {
	let e = ie(null), t = K(), n = w.value[t] ?? "", r = t === "contact" ? "find" : z(w.value) === "items" ? "items" : "text";
	O(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => k({
		[t]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return E("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), i();
		},
		children: [
			E(rn, {}),
			E("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: ci,
				"aria-label": F(`${r}.label`),
				placeholder: F(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			E(_, {
				type: "submit",
				bare: !0,
				small: !0,
				children: F("find.go")
			}),
			t === "q" && E(ui, {})
		]
	});
}
function ui() {
	return E(b, {
		label: F("help.title"),
		icon: ut,
		form: !0,
		class: "bare",
		children: E("div", {
			class: "search-help",
			children: [E("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => E("div", { children: [E("dt", { children: E("code", { children: F(`help.${e}Example`) }) }), E("dd", { children: F(`help.${e}`) })] }, e)) }), E("p", {
				class: "soft",
				children: F("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var di = (e, t) => {
	let n = W(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(T.value, i).format(r);
}, ea = (e) => e === "web" ? F("filter.web") : a(e);
function ta(e, t, r = "") {
	switch (e) {
		case "from":
		case "to": return F(`filter.${e}Is`, { day: r && !ni(t) ? cr(t, r) : di(e, t) });
		case "agent":
		case "bot": return m(t);
		case "queue": return M(t);
		case "service": return s(t);
		case "unit": return rt(t);
		case "channel": return ea(t);
		case "tag": return o(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? F(`state.${t}`) : t;
		case "missed_deadline": {
			let e = dr.find((e) => e === t);
			return e ? F(`missed.${e}`) : t;
		}
		case "disposition": return n(t);
		case "time": return t === "business" ? F("figure.business") : "";
		case "metric":
		case "part":
		case "of":
		case "service_level": return "";
		case "q":
		case "contact":
		case "zone": return t;
	}
}
function na() {
	let t = V(w.value).filter(([e]) => e !== K());
	return E(u, { children: t.map(([t, n]) => {
		let r = ta(t, n), i = F("filter.away", { filter: `${F(`filter.${t}`)} ${e(r)}` });
		return E("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => k(function(e, t, n) {
				let r = t === "tag" ? B(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(w.value, t, n), { step: !0 }),
			children: [E("span", {
				dir: "auto",
				children: r
			}), E(l, { size: "small" })]
		}, `${t} ${n}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ra({ text: e }) {
	let { contacts: t } = un(e), n = h(null), r = () => n.value = null;
	return E(u, { children: [t.length > 0 && E("ul", {
		class: "contact-hits",
		"aria-label": F("contacts.title"),
		children: t.map((e) => E("li", { children: E("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				E(x, {}),
				E("b", {
					class: "cut",
					dir: "auto",
					children: dn(e)
				}),
				E("span", {
					class: "cut soft",
					dir: "auto",
					children: tr(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && E(P, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), k({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Figure.tsx
function ia() {
	let e = w.value;
	return E(u, { children: [E("header", {
		class: "figure-heading",
		children: [E("div", {
			class: "grow",
			children: [E("p", {
				class: "small-text soft",
				children: F("figure.title")
			}), E("h2", {
				dir: "auto",
				children: e.label ?? rt(e.metric ?? "")
			})]
		}), E(_, {
			small: !0,
			onClick: () => k(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: F("figure.leave")
		})]
	}), E("ul", {
		class: "chips",
		"aria-label": F("figure.filters"),
		children: V(e).map(([t, n]) => {
			let r = ta(t, n, e.zone);
			return r && E("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var aa = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], oa = 8;
function sa() {
	return E(b, {
		label: F("filter.add"),
		icon: ot,
		worded: !0,
		form: !0,
		class: "add",
		children: E(ca, { held: w.value }, JSON.stringify(w.value))
	});
}
function ca({ held: t }) {
	let n = h(t.agent ? m(t.agent) : ""), r = h(""), a = (c.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), o = z(t) === "items", s = (n) => {
		let i = new FormData(n), s = (e) => String(i.get(e) ?? "").trim(), c = s("agent"), l = nr(a, c);
		if (c && a.length && !l) {
			r.value = F("filter.unknown", { name: e(c) });
			return;
		}
		n.closest("[popover]")?.hidePopover();
		let u = aa.filter((e) => i.has(e)).map((e) => [e, s(e)]);
		k({
			...Object.fromEntries(u),
			from: U("from", s("from")),
			to: U("to", s("to")),
			...o ? {} : { agent: l?.value ?? c },
			tag: [...B(t), s("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return E("form", {
		"aria-label": F("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), s(e.currentTarget);
		},
		children: [
			E("div", {
				class: "two",
				children: [E(i, {
					label: F("filter.from"),
					name: "from",
					type: "date",
					defaultValue: W("from", t.from ?? "")
				}), E(i, {
					label: F("filter.to"),
					name: "to",
					type: "date",
					defaultValue: W("to", t.to ?? "")
				})]
			}),
			!o && K() === "q" && E(i, {
				label: F("filter.contact"),
				hint: F("find.hint"),
				name: "contact",
				defaultValue: t.contact ?? ""
			}),
			!o && v.value && E(ua, {
				agents: a,
				text: n,
				trouble: r
			}),
			!o && E(la, { held: t }),
			E(_, {
				type: "submit",
				primary: !0,
				children: F("filter.go")
			})
		]
	});
}
function la({ held: e }) {
	let t = c.value, r = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], a = B(e), l = a.length < oa ? g().filter((e) => !a.includes(e)) : [], d = F("filter.any");
	return E("div", {
		class: "two",
		children: [
			E(q, {
				name: "queue",
				held: e,
				any: d,
				all: t?.queues.map(({ queue: e }) => [e, M(e)])
			}),
			E(q, {
				name: "service",
				held: e,
				any: d,
				all: t?.services.map(({ service: e }) => [e, s(e)])
			}),
			E(q, {
				name: "state",
				held: e,
				any: d,
				all: ti.map((e) => [e, F(`state.${e}`)])
			}),
			E(q, {
				name: "disposition",
				held: e,
				any: d,
				all: r.length ? r.map((e) => [e, n(e)]) : void 0
			}),
			f() && E(u, { children: [E(q, {
				name: "channel",
				held: e,
				any: d,
				all: i.map((e) => [e, ea(e)])
			}), E(q, {
				name: "missed_deadline",
				held: e,
				any: d,
				all: dr.map((e) => [e, F(`deadline.${e}`)])
			})] }),
			l.length > 0 && E(q, {
				name: "tag",
				held: {},
				any: d,
				all: l.map((e) => [e, o(e)])
			})
		]
	});
}
function ua({ agents: e, text: t, trouble: n }) {
	return E(ir, {
		name: "agent",
		label: F("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function q({ name: e, held: t, any: n, all: r }) {
	let a = t[e] ?? "", o = F(`filter.${e}`);
	if (!r) return E(i, {
		label: o,
		name: e,
		defaultValue: a
	});
	let s = r.map(([e = "", t = e]) => ({
		value: e,
		label: t
	}));
	return a && !s.some((e) => e.value === a) && s.push({
		value: a,
		label: a
	}), E(i, {
		label: o,
		name: e,
		choices: s,
		emptyLabel: n,
		value: a
	}, s.length);
}
// src/history/opening.ts
var da = 20, eo = 5, to = 3, no = 200;
function ro(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = on(e).events.find((e) => C(e) && t.some(({ party: t }) => t === e.by)), r = ((n && C(n)) ?? "").slice(0, no);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: lr(e)
	};
}
async function io(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < eo && t(); r += 1) {
		let t = await d("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: da,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || ro(n).text) break;
		i = t.next;
	}
	return ro(n);
}
var J = [];
// src/history/finder/ResultLink.tsx
function ao({ parameter: e, id: t, title: n, at: i, children: a }) {
	let o = w.value[e], s = nn(i, Date.now()) < 2, c = ei(w.value);
	return E("li", { children: E("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...w.value,
			[e]: t
		})}`,
		"aria-current": o === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), k({ [e]: t }, { step: !o }));
		},
		children: [
			E("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			E("time", {
				dateTime: i,
				title: c || et(i),
				children: c ? cr(i, c) : s ? `${S(i)}, ${r(i)}` : S(i)
			}),
			a
		]
	}) });
}
// src/history/finder/Snippets.tsx
function Y({ snippets: e }) {
	return E(u, { children: e.map(({ parts: e }, t) => E("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? E("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var oo = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", so = [
	"new",
	"open",
	"offline"
];
function co({ head: e, contribution: t }) {
	let { session: r, service: i, queue: a, agents: o, disposition: c, started: l, messages: u, state: d } = e, f = h(null);
	O(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < to ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => st(() => io(e, t))).catch(() => null);
			return J.push(n), n;
		}(r, () => e).then((t) => {
			e && t && (f.value = t, t.isSample && (L.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		r,
		u,
		N.value
	]);
	let p = a ? M(a) : s(i), g = c && n(c) || (so.includes(d) ? F(`state.${d}`) : ""), ee = oo(e, f.value?.nick) || F("finds.customer");
	return E(ao, {
		parameter: "session",
		id: r,
		title: ee,
		at: l,
		children: [
			e.snippets?.length ? E(Y, { snippets: e.snippets }) : E("span", {
				class: "opening cut",
				dir: "auto",
				children: f.value?.text
			}),
			E("span", {
				class: "cut",
				children: [
					E(cn, { channel: e.channel }),
					" ",
					[p, o.map(m).join(", ")].filter(Boolean).join(", ")
				]
			}),
			E("span", {
				class: "end",
				dir: "auto",
				children: t ? E("b", { children: t }) : g || F("finds.messages", { count: u })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function lo({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return E(ao, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? E(Y, { snippets: r }) : E("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			E("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			E("span", {
				class: "end",
				children: er(e.kind)
			})
		]
	});
}
// src/history/save.ts
var uo = 500, es = 1e6, X = j(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${ce.peek()?.token ?? ""}` }, r = await fetch(new URL(e, nt), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new D(r.status, await r.json().catch(() => null));
		if (t === 8) throw new D(r?.status ?? 0);
		await tn(250 * 2 ** t);
	}
}
var ts = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof D && !t.retryable ? Z(e) : Promise.reject(t));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ns = (e) => e.slice(e.indexOf("\n") + 1), rs = (e) => e.split("\n").length - 1;
async function is(e, t) {
	X.value = { rows: 0 };
	let n = si(e);
	n.set("limit", String(uo)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? ts : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ns(t)), o = rs(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= es) break;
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
async function as(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function os() {
	let e = h(!1), t = (t) => {
		e.value = !1, is(w.value, t).catch(() => e.value = !0);
	};
	return X.value ? E("span", {
		class: "row",
		role: "status",
		children: [F("save.goes", { count: X.value.rows }), E(_, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: F("save.stop")
		})]
	}) : E(u, { children: [e.value && E("span", {
		role: "alert",
		children: F("save.failed")
	}), E(b, {
		label: F("save.title"),
		icon: se,
		worded: !0,
		children: [E(_, {
			bare: !0,
			onClick: () => t("csv"),
			children: F("save.csv")
		}), E(_, {
			bare: !0,
			onClick: () => t("json"),
			children: F("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ss() {
	return E("fieldset", {
		class: "switch views",
		children: [E("legend", {
			class: "unseen",
			children: F("view.title")
		}), ["conversations", "items"].map((e) => E("label", { children: [E("input", {
			type: "radio",
			name: "view",
			checked: z(w.value) === e,
			onChange: () => k({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), F(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function cs({ finds: e }) {
	let t = !G(w.value), n = t ? e.results.value : [], r = z(w.value), i = function(e) {
		let t = re(async () => e ? d("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(w.value.metric ?? "");
	return E("section", {
		class: "finder",
		"aria-label": F("finds.title"),
		children: [
			E(r === "figure" ? ia : ls, {}),
			E("div", {
				class: "count-line",
				children: [
					E("span", {
						role: "status",
						children: t && us(e)
					}),
					L.value && E("span", {
						class: "chip sample",
						children: F("sample")
					}),
					n.length > 0 && r === "conversations" && E(os, {})
				]
			}),
			E("div", {
				role: "status",
				children: [e.completeFrom.value && E("p", {
					class: "notice",
					children: F("finds.incomplete", { time: le(e.completeFrom.value) })
				}), e.unlisted.value > 0 && E("p", {
					class: "notice",
					children: F("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			E("div", {
				class: "roll-list",
				children: [
					E(ds, { finds: e }),
					E("ul", { children: n.map((e) => "head" in e ? E(co, {
						head: e.head,
						contribution: e.share && sr(e.share, i)
					}, e.id) : E(lo, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && E(ec, { finds: e })
				]
			})
		]
	});
}
function ls() {
	let { q: e, contact: t } = w.value, n = z(w.value) === "items";
	return E(u, { children: [
		E(li, {}),
		(n || f() && v.value) && E(ss, {}),
		f() && !n && E(ra, { text: t ?? e ?? "" }),
		E("div", {
			class: "chips",
			children: [E(na, {}), E(sa, {})]
		})
	] });
}
function us({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return F(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? F("finds.some", { count: i }) : F(z(w.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ds({ finds: t }) {
	let n = z(w.value), r = V(w.value).length > 0, i = r && n !== "figure" && E(_, {
		onClick: () => k(Object.fromEntries(R[n].map((e) => [e, ""])), { step: !0 }),
		children: F("filter.allAway")
	});
	if (G(w.value)) return E($, {
		title: F("finds.backwards"),
		how: F("finds.backwardsHow"),
		more: i
	});
	if (t.state.value === "refused") {
		let { detail: n = "", title: r = "", code: a, field: o } = t.refusal.value ?? {};
		if (a === "search_unavailable") {
			let e = E(_, {
				onClick: () => void t.reload(),
				children: F("sheet.again")
			});
			return E($, {
				title: F("finds.unavailable"),
				how: F("finds.unavailableHow"),
				more: e
			});
		}
		let s = F("finds.refusedHow", { detail: e((n || r).replace(/\.$/, "")) }), c = a === "malformed_query" && o === "q" ? F("finds.badText") : s;
		return E($, {
			title: F("finds.refused"),
			how: c,
			more: i
		});
	}
	if (t.state.value !== "all" || t.results.value.length > 0) return null;
	let a = r ? "none" : "empty", o = n === "items" ? "items" : "finds", s = n === "figure" ? "figure.noneHow" : w.value.q ? "text.noneHow" : `${o}.${a}How`;
	return E($, {
		title: F(`${o}.${a}`),
		how: F(s),
		more: i
	});
}
function $({ title: e, how: t, more: n }) {
	return E("div", {
		class: "empty",
		role: "status",
		children: [
			E("p", { children: E("b", { children: e }) }),
			E("p", { children: t }),
			n
		]
	});
}
function ec({ finds: e }) {
	let t = ie(null);
	return O(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), E("div", {
		ref: t,
		class: "more",
		children: E(_, {
			bare: !0,
			onClick: () => void e.more(),
			children: F("finds.more")
		})
	});
}
// src/history/results.ts
var tc = 50, nc = 20;
async function rc(e, t, n) {
	let r = {
		limit: t.has("q") ? nc : tc,
		...n ? { cursor: n } : {}
	}, i = {
		...Object.fromEntries(t),
		...r
	};
	switch (e) {
		case "conversations": {
			let { records: e, erased: t, ...n } = await d("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await d("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await d("GET /v1/statistics/conversations", { query: e });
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
function ic(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: or(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => ac(t) - ac(e)) : [...r.values()];
}
var ac = (e) => Date.parse("head" in e ? e.head.started : e.found.at), oc = class {
	constructor() {
		y(this, "results", j([])), y(this, "state", j("asks")), y(this, "refusal", j(null)), y(this, "total", j(null)), y(this, "completeFrom", j("")), y(this, "unlisted", j(0)), y(this, "isSlow", j(!1)), y(this, "view", "conversations"), y(this, "asked", ""), y(this, "cursor", null), y(this, "turn", 0);
	}
	async search(e) {
		let [t, n] = [z(e), si(e).toString()];
		t === this.view && n === this.asked && this.turn > 0 && this.state.peek() !== "refused" || (t !== this.view && (this.results.value = []), this.view = t, this.asked = n, await this.reload());
	}
	async reload() {
		this.cursor = null, await this.load();
	}
	async more() {
		this.state.peek() === "more" && await this.load();
	}
	async load() {
		this.turn += 1;
		let { turn: e, cursor: t, view: n } = this, r = new URLSearchParams(this.asked);
		this.state.value = "asks";
		try {
			let i = await st(() => rc(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = ic(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof D) || e !== this.turn) return;
			t.status === 401 && it(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, sc = "search-match", cc = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u, lc = /[\p{L}\p{M}]/u, uc = /\p{N}/u, dc = ({ parts: e }) => e.filter(({ match: e }) => e).map(({ text: e }) => e);
function el(e = "", t = "") {
	let n = (n) => n.test(e) && n.test(t);
	return !cc.test(e + t) && (n(lc) || n(uc));
}
function tl(e, t) {
	let n = [];
	for (let r = t ? e.indexOf(t) : -1; r >= 0; r = e.indexOf(t, r + t.length)) {
		let i = r + t.length;
		!el(e[r - 1], e[r]) && !el(e[i - 1], e[i]) && n.push([r, i]);
	}
	return n;
}
function nl(e, t) {
	let n = [], r = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
	for (let e = r.nextNode(); e; e = r.nextNode()) {
		if (e.parentElement?.closest(".at, .author")) continue;
		let r = e.nodeValue ?? "";
		for (let [i, a] of [...new Set(t)].flatMap((e) => tl(r, e))) {
			let t = new Range();
			t.setStart(e, i), t.setEnd(e, a), n.push(t);
		}
	}
	return n;
}
function rl(e, t) {
	O(() => {
		let n = document.querySelector("main > .sheet");
		if (!n || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of n.querySelectorAll(e)) for (let e of nl(i, t)) r.add(e);
			CSS.highlights.set(sc, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(n, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete(sc);
		};
	}, [e, t.join("\n")]);
}
// src/history/sheet/ItemSheet.tsx
function il({ found: e }) {
	return E("section", {
		class: "sheet",
		"aria-label": F("items.sheet"),
		children: e ? E(al, { found: e }, e.item.item_id) : E("div", {
			class: "empty",
			role: "status",
			children: E("p", { children: F("items.choose") })
		})
	});
}
function al({ found: { item: e, at: t, contact_id: n, contact_name: i, snippets: a } }) {
	let o = h(!1), s = () => o.value = !1;
	return rl(".item-text", a.flatMap(dc)), E(u, { children: [
		E("header", { children: [
			E(_, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: F("sheet.back"),
				onClick: () => k({ item: "" }),
				children: E(ue, { class: "back-arrow" })
			}),
			E("h2", {
				class: "cut",
				dir: "auto",
				children: i || F("finds.customer")
			}),
			E("span", {
				class: "soft cut grow",
				children: [
					er(e.kind),
					S(t),
					r(t)
				].join(", ")
			}),
			E(_, {
				bare: !0,
				icon: x,
				onClick: () => o.value = !0,
				children: F("contacts.open")
			})
		] }),
		E("article", {
			class: "item-text",
			tabIndex: 0,
			children: [E("h3", {
				dir: "auto",
				children: e.title
			}), E("p", {
				dir: "auto",
				children: E(rr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && E(P, {
			summary: {
				contact_id: n,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), k({
					tab: "",
					item: "",
					session: e
				}, { step: !0 });
			},
			onClose: s
		})
	] });
}
// src/history/sheet/ContactButton.tsx
function ol({ head: e, name: t }) {
	let n = h(!1), r = () => n.value = !1;
	return E(u, { children: [E(_, {
		bare: !0,
		icon: x,
		onClick: () => n.value = !0,
		children: F("contacts.open")
	}), n.value && E(P, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: E(an, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			r(), k({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/sheet/Matches.tsx
var sl = [
	"message",
	"note",
	"notice"
];
function cl(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = re(async () => t ? d("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => sl.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = h(0), c = o[s.value];
	rl([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), O(() => {
		s.value = 0;
	}, [t]), O(() => {
		let e = document.querySelector(`.sheet [data-seq="${c}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [c]);
	let l = (e) => s.value = (s.value + e + o.length) % o.length, [u = 1e400] = o, f = 2 * e.events.value.filter((e) => e.seq >= u).length;
	return {
		count: o.length,
		index: s.value,
		rows: f,
		move: l
	};
}
function ll({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : E("div", {
		class: "match-steps",
		children: [
			E("span", {
				role: "status",
				children: F("match.position", {
					index: t + 1,
					count: e
				})
			}),
			E(_, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: ae,
				iconLabel: F("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			E(_, {
				bare: !0,
				small: !0,
				icon: ae,
				iconLabel: F("match.next"),
				disabled: e < 2,
				onClick: () => n(1)
			})
		]
	});
}
// src/history/sheet/sum.ts
var ul = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function dl(e) {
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
	return n && (t.waited = ul(n, r || o)), r && (t.talked = ul(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function eu({ session: e }) {
	let t = h(null), n = h(null), r = h(0);
	O(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([d("GET /v1/records/{session}", { path: { session: e } }), ar(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				model: n,
				at: Date.now()
			});
		}, (e) => {
			let i = !(e instanceof D) || e.retryable;
			r && (n.value = i ? "silent" : e.code === "session_erased" ? "erased" : "gone", i || (t.value = null));
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return E("section", {
		class: "sheet",
		"aria-label": F("sheet.title"),
		children: a ? E(tu, {
			read: a,
			onAgain: i
		}, a.at) : E("div", {
			class: "empty",
			role: "status",
			children: [
				e && E(_, {
					bare: !0,
					class: "back",
					onClick: () => k({ session: "" }),
					children: F("sheet.back")
				}),
				E("p", { children: F(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && E(_, {
					onClick: i,
					children: F("sheet.again")
				})
			]
		})
	});
}
function tu({ read: { head: e, model: t, at: n }, onAgain: i }) {
	let { session: a, started: o, queue: c, service: l, state: d } = e, p = dl(t.events.value), m = oo(e, p.nick) || F("finds.customer"), h = cl(t, w.value.q ?? ""), g = c ? M(c) : s(l);
	return E(u, { children: [
		E("header", { children: [
			E(_, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: F("sheet.back"),
				onClick: () => k({ session: "" }),
				children: E(ue, { class: "back-arrow" })
			}),
			E("h2", {
				class: "cut",
				dir: "auto",
				children: m
			}),
			E(cn, { channel: e.channel }),
			E("span", {
				class: "soft cut grow",
				children: [
					g,
					S(o),
					r(o)
				].join(", ")
			}),
			lr(t.events.value) && E("span", {
				class: "chip sample",
				children: F("sample")
			}),
			f() && v.value && E(ol, {
				head: e,
				name: m
			}),
			E(ln, { of: { session: a } }),
			E(b, {
				label: F("save.title"),
				icon: se,
				worded: !0,
				children: ["json", "xml"].map((e) => E(_, {
					bare: !0,
					onClick: () => void as(a, e).catch(i),
					children: F("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		E(nu, {
			head: e,
			all: p
		}),
		d !== "closed" && E("p", {
			class: "notice",
			children: [E("span", {
				class: "grow",
				children: F("sheet.open", { time: at(n) })
			}), E(_, {
				small: !0,
				onClick: i,
				children: F("sheet.reread")
			})]
		}),
		E(ll, { steps: h }),
		E(sn, {
			model: t,
			pinned: h.rows
		})
	] });
}
function nu({ head: t, all: r }) {
	let i = (t) => t.map((t) => e(m(t))).join(", "), a = r.coaches.length ? F("sum.coached", {
		agents: i(r.agents),
		coaches: i(r.coaches)
	}) : i(r.agents), s = Object.entries(t.contact).filter(([e]) => e !== "name"), c = [
		["sum.waited", r.waited === null ? "" : A(r.waited)],
		["sum.talked", r.talked === null ? "" : A(r.talked)],
		["sum.result", n(t.disposition ?? r.result)],
		["sum.by", a],
		["sum.tags", (t.tags ?? []).map(o).join(", ")],
		["sum.person", s.map(([, t]) => e(t)).join(", ")]
	];
	return c.every(([, e]) => !e) ? null : E("dl", {
		class: "figures",
		children: c.filter(([, e]) => e).map(([e, t]) => E("div", { children: [E("dt", { children: F(e) }), E("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ru({ who: e }) {
	let n = t(() => new de(e, {
		store: new en("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ne()
	}), []), r = t(() => new oc(), []);
	O(() => (n.start(), () => n.stop()), []), te(() => {
		G(w.value) || r.search(w.value);
	}), O(() => {
		N.peek() && w.peek().q && r.reload();
	}, [N.value]);
	let i = z(w.value) === "items", a = i ? "" : w.value.session ?? "", o = r.results.value.find(({ id: e }) => e === w.value.item), s = o && "found" in o ? o.found : void 0;
	return E(tt, {
		page: "history",
		socket: n,
		status: E("span", { children: iu() }),
		children: E("main", {
			class: `past ${a || s ? "reads" : ""}`,
			children: [
				E("h1", {
					class: "unseen",
					children: F("title")
				}),
				E(cs, { finds: r }),
				i ? E(il, { found: s }) : E(eu, { session: a })
			]
		})
	});
}
function iu() {
	let e = new Intl.DateTimeFormat(T.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ei(w.value);
	return i && i !== n ? F("status.zones", {
		list: i,
		zone: r
	}) : F("status.zone", { zone: r });
}
// src/history/main.tsx
var au = document.getElementById("page");
await p(navigator.languages, dt), au && oe(E(
	// src/history/History.tsx
	function() {
		let e = ce.value;
		return e ? E(ru, { who: e }, e.agent) : E(lt, {});
	},
	{}
), au);
