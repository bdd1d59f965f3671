import { $ as e, $n as t, B as n, Bn as r, C as i, Cn as a, Ct as o, En as s, Fn as c, Gn as l, Ht as u, In as d, It as f, Kn as p, Kt as m, Ln as h, Lt as g, Pn as ee, Qt as _, Rn as te, Rt as ne, Sn as v, St as re, Tn as y, Ut as b, Vt as ie, Wt as ae, Yn as oe, Yt as x, _n as se, _t as S, a as ce, bt as le, c as ue, cn as de, dn as et, dt as tt, er as C, g as w, gn as nt, i as T, in as E, k as rt, kn as D, ln as O, mn as it, nt as at, o as ot, qt as k, r as A, rn as j, sn as st, tn as M, tr as ct, tt as lt, v as ut, wn as dt, xn as en, y as tn, yn as nn, z as N, zn as P } from "./shared.js";
import { S as rn, c as an, i as on, l as F, p as sn, t as cn } from "./channels.js";
import { a as ln, s as un, t as I } from "./contacts.js";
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
	if (n === "milliseconds") return y(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(h.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function cr(e, t) {
	try {
		return new Intl.DateTimeFormat(h.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var L = c({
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
}, { de: () => ee(() => import("./history-de.js"), [], import.meta.url) }), lr = "system.sample", ur = l(!1), dr = (e) => e.some((e) => e.type === "created" && lr in e.data || e.type === "data" && lr in e.set), ei = [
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
		...ei,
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
		...ei
	]
}, ti = [
	"first",
	"next",
	"idle",
	"none"
], z = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ni = (e) => z(e) === "figure" && e.zone || "", B = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function V(e) {
	let t = (t) => t === "tag" ? B(e) : [e[t] ?? ""].filter(Boolean);
	return R[z(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ri = [
	"open",
	"offline",
	"closed"
], H = /^\d{4}-\d{2}-\d{2}$/, ii = (e) => H.test(e);
function ai(e, t = 0) {
	if (!H.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function oi(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function si(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${oi(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function U(e, t) {
	let n = ai(t, +(e === "to"));
	return n ? si(n) : "";
}
function W(e, t) {
	if (H.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : oi(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ci(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function li(e) {
	let t = new URLSearchParams(), n = z(e) !== "figure";
	for (let r of R[z(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ci(i);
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
var ui = 1e3, K = () => u.value && !b() ? "contact" : "q";
function di() {
	let e = oe(null), n = K(), r = T.value[n] ?? "", i = n === "contact" ? "find" : z(T.value) === "items" ? "items" : "text";
	t(() => {
		e.current && e.current.value !== r && (e.current.value = r);
	}, [r]);
	let a = () => A({
		[n]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return f("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), a();
		},
		children: [
			f(o, {}),
			f("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: ui,
				"aria-label": L(`${i}.label`),
				placeholder: L(`${i}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && r && a();
				}
			}),
			f(N, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			}),
			n === "q" && f(ea, {})
		]
	});
}
function ea() {
	return f(w, {
		label: L("help.title"),
		icon: tt,
		form: !0,
		class: "bare",
		children: f("div", {
			class: "search-help",
			children: [f("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => f("div", { children: [f("dt", { children: f("code", { children: L(`help.${e}Example`) }) }), f("dd", { children: L(`help.${e}`) })] }, e)) }), f("p", {
				class: "soft",
				children: L("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var ta = (e, t) => {
	let n = W(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(h.value, i).format(r);
}, na = (e) => e === "web" ? L("filter.web") : ie(e);
function ra(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return L(`filter.${e}Is`, { day: n && !ii(t) ? cr(t, n) : ta(e, t) });
		case "agent":
		case "bot": return g(t);
		case "queue": return m(t);
		case "service": return x(t);
		case "unit": return se(t);
		case "channel": return na(t);
		case "tag": return _(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? L(`state.${t}`) : t;
		case "missed_deadline": {
			let e = ti.find((e) => e === t);
			return e ? L(`missed.${e}`) : t;
		}
		case "disposition": return k(t);
		case "time": return t === "business" ? L("figure.business") : "";
		case "metric":
		case "part":
		case "of":
		case "service_level": return "";
		case "q":
		case "contact":
		case "zone": return t;
	}
}
function ia() {
	let t = V(T.value).filter(([e]) => e !== K());
	return f(C, { children: t.map(([t, n]) => {
		let r = ra(t, n), i = L("filter.away", { filter: `${L(`filter.${t}`)} ${d(r)}` });
		return f("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => A(function(e, t, n) {
				let r = t === "tag" ? B(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(T.value, t, n), { step: !0 }),
			children: [f("span", {
				dir: "auto",
				children: r
			}), f(e, { size: "small" })]
		}, `${t} ${n}`);
	}) });
}
// src/history/finder/Contacts.tsx
function aa({ text: e }) {
	let { contacts: t } = un(e), n = P(null), r = () => n.value = null;
	return f(C, { children: [t.length > 0 && f("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => f("li", { children: f("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				f(S, {}),
				f("b", {
					class: "cut",
					dir: "auto",
					children: dn(e)
				}),
				f("span", {
					class: "cut soft",
					dir: "auto",
					children: tr(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && f(I, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), A({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Figure.tsx
function oa() {
	let e = T.value;
	return f(C, { children: [f("header", {
		class: "figure-heading",
		children: [f("div", {
			class: "grow",
			children: [f("p", {
				class: "small-text soft",
				children: L("figure.title")
			}), f("h2", {
				dir: "auto",
				children: e.label ?? se(e.metric ?? "")
			})]
		}), f(N, {
			small: !0,
			onClick: () => A(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: L("figure.leave")
		})]
	}), f("ul", {
		class: "chips",
		"aria-label": L("figure.filters"),
		children: V(e).map(([t, n]) => {
			let r = ra(t, n, e.zone);
			return r && f("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var sa = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], ca = 8;
function la() {
	return f(w, {
		label: L("filter.add"),
		icon: le,
		worded: !0,
		form: !0,
		class: "add",
		children: f(ua, { held: T.value }, JSON.stringify(T.value))
	});
}
function ua({ held: e }) {
	let t = P(e.agent ? g(e.agent) : ""), r = P(""), i = (u.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), a = z(e) === "items", o = (t) => {
		let n = new FormData(t), o = (e) => String(n.get(e) ?? "").trim(), s = o("agent"), c = nr(i, s);
		if (s && i.length && !c) {
			r.value = L("filter.unknown", { name: d(s) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = sa.filter((e) => n.has(e)).map((e) => [e, o(e)]);
		A({
			...Object.fromEntries(l),
			from: U("from", o("from")),
			to: U("to", o("to")),
			...a ? {} : { agent: c?.value ?? s },
			tag: [...B(e), o("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return f("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), o(e.currentTarget);
		},
		children: [
			f("div", {
				class: "two",
				children: [f(n, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: W("from", e.from ?? "")
				}), f(n, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: W("to", e.to ?? "")
				})]
			}),
			!a && K() === "q" && f(n, {
				label: L("filter.contact"),
				hint: L("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!a && j.value && f(eo, {
				agents: i,
				text: t,
				trouble: r
			}),
			!a && f(da, { held: e }),
			f(N, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function da({ held: e }) {
	let t = u.value, n = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), r = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], i = B(e), a = i.length < ca ? ne().filter((e) => !i.includes(e)) : [], o = L("filter.any");
	return f("div", {
		class: "two",
		children: [
			f(q, {
				name: "queue",
				held: e,
				any: o,
				all: t?.queues.map(({ queue: e }) => [e, m(e)])
			}),
			f(q, {
				name: "service",
				held: e,
				any: o,
				all: t?.services.map(({ service: e }) => [e, x(e)])
			}),
			f(q, {
				name: "state",
				held: e,
				any: o,
				all: ri.map((e) => [e, L(`state.${e}`)])
			}),
			f(q, {
				name: "disposition",
				held: e,
				any: o,
				all: n.length ? n.map((e) => [e, k(e)]) : void 0
			}),
			b() && f(C, { children: [f(q, {
				name: "channel",
				held: e,
				any: o,
				all: r.map((e) => [e, na(e)])
			}), f(q, {
				name: "missed_deadline",
				held: e,
				any: o,
				all: ti.map((e) => [e, L(`deadline.${e}`)])
			})] }),
			a.length > 0 && f(q, {
				name: "tag",
				held: {},
				any: o,
				all: a.map((e) => [e, _(e)])
			})
		]
	});
}
function eo({ agents: e, text: t, trouble: n }) {
	return f(ir, {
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
function q({ name: e, held: t, any: r, all: i }) {
	let a = t[e] ?? "", o = L(`filter.${e}`);
	if (!i) return f(n, {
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
	}), f(n, {
		label: o,
		name: e,
		choices: s,
		emptyLabel: r,
		value: a
	}, s.length);
}
// src/history/opening.ts
var to = 20, no = 5, ro = 3, io = 200;
function ao(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = on(e).events.find((e) => rt(e) && t.some(({ party: t }) => t === e.by)), r = ((n && rt(n)) ?? "").slice(0, io);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: dr(e)
	};
}
async function oo(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < no && t(); r += 1) {
		let t = await M("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: to,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || ao(n).text) break;
		i = t.next;
	}
	return ao(n);
}
var J = [];
// src/history/finder/ResultLink.tsx
function so({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = T.value[e], o = dt(r, Date.now()) < 2, c = ni(T.value);
	return f("li", { children: f("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...T.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), A({ [e]: t }, { step: !a }));
		},
		children: [
			f("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			f("time", {
				dateTime: r,
				title: c || s(r),
				children: c ? cr(r, c) : o ? `${v(r)}, ${D(r)}` : v(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function Y({ snippets: e }) {
	return f(C, { children: e.map(({ parts: e }, t) => f("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? f("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var co = ({ contact: e, identity: t, session: n }, r = "") => ut(e.name || tn(r) || e.email || e.phone || t || Object.values(e)[0], n), lo = [
	"new",
	"open",
	"offline"
];
function uo({ head: e, contribution: n }) {
	let { session: r, service: i, queue: a, agents: o, disposition: s, started: c, messages: l, state: u } = e, d = P(null);
	t(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < ro ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => et(() => oo(e, t))).catch(() => null);
			return J.push(n), n;
		}(r, () => e).then((t) => {
			e && t && (d.value = t, t.isSample && (ur.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		r,
		l,
		F.value
	]);
	let p = a ? m(a) : x(i), h = s && k(s) || (lo.includes(u) ? L(`state.${u}`) : ""), ee = co(e, d.value?.nick);
	return f(so, {
		parameter: "session",
		id: r,
		title: ee,
		at: c,
		children: [
			e.snippets?.length ? f(Y, { snippets: e.snippets }) : f("span", {
				class: "opening cut",
				dir: "auto",
				children: d.value?.text
			}),
			f("span", {
				class: "cut",
				children: [
					f(rn, { channel: e.channel }),
					" ",
					[p, o.map(g).join(", ")].filter(Boolean).join(", ")
				]
			}),
			f("span", {
				class: "end",
				dir: "auto",
				children: n ? f("b", { children: n }) : h || L("finds.messages", { count: l })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function es({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return f(so, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? f(Y, { snippets: r }) : f("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			f("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			f("span", {
				class: "end",
				children: er(e.kind)
			})
		]
	});
}
// src/history/save.ts
var ts = 500, ns = 1e6, X = l(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${E.peek()?.token ?? ""}` }, r = await fetch(new URL(e, it), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new O(r.status, await r.json().catch(() => null));
		if (t === 8) throw new O(r?.status ?? 0);
		await nt(250 * 2 ** t);
	}
}
var rs = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof O && !t.retryable ? Z(e) : Promise.reject(t));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var is = (e) => e.slice(e.indexOf("\n") + 1), as = (e) => e.split("\n").length - 1;
async function os(e, t) {
	X.value = { rows: 0 };
	let n = li(e);
	n.set("limit", String(ts)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? rs : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : is(t)), o = as(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= ns) break;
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
async function ss(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function cs() {
	let e = P(!1), t = (t) => {
		e.value = !1, os(T.value, t).catch(() => e.value = !0);
	};
	return X.value ? f("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), f(N, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : f(C, { children: [e.value && f("span", {
		role: "alert",
		children: L("save.failed")
	}), f(w, {
		label: L("save.title"),
		icon: at,
		worded: !0,
		children: [f(N, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), f(N, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ls() {
	return f("fieldset", {
		class: "switch views",
		children: [f("legend", {
			class: "unseen",
			children: L("view.title")
		}), ["conversations", "items"].map((e) => f("label", { children: [f("input", {
			type: "radio",
			name: "view",
			checked: z(T.value) === e,
			onChange: () => A({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), L(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function us({ finds: e }) {
	let t = !G(T.value), n = t ? e.results.value : [], r = z(T.value), o = function(e) {
		let t = i(async () => e ? M("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(T.value.metric ?? "");
	return f("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			f(r === "figure" ? oa : ds, {}),
			f("div", {
				class: "count-line",
				children: [
					f("span", {
						role: "status",
						children: t && ec(e)
					}),
					ur.value && f("span", {
						class: "chip sample",
						children: L("sample")
					}),
					n.length > 0 && r === "conversations" && f(cs, {})
				]
			}),
			f("div", {
				role: "status",
				children: [e.completeFrom.value && f("p", {
					class: "notice",
					children: L("finds.incomplete", { time: a(e.completeFrom.value) })
				}), e.unlisted.value > 0 && f("p", {
					class: "notice",
					children: L("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			f("div", {
				class: "roll-list",
				children: [
					f(tc, { finds: e }),
					f("ul", { children: n.map((e) => "head" in e ? f(uo, {
						head: e.head,
						contribution: e.share && sr(e.share, o)
					}, e.id) : f(es, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && f(nc, { finds: e })
				]
			})
		]
	});
}
function ds() {
	let { q: e, contact: t } = T.value, n = z(T.value) === "items";
	return f(C, { children: [
		f(di, {}),
		(n || b() && j.value) && f(ls, {}),
		b() && !n && f(aa, { text: t ?? e ?? "" }),
		f("div", {
			class: "chips",
			children: [f(ia, {}), f(la, {})]
		})
	] });
}
function ec({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return L(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? L("finds.some", { count: i }) : L(z(T.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function tc({ finds: e }) {
	let t = z(T.value), n = V(T.value).length > 0, r = n && t !== "figure" && f(N, {
		onClick: () => A(Object.fromEntries(R[t].map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (G(T.value)) return f($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = f(N, {
				onClick: () => void e.reload(),
				children: L("sheet.again")
			});
			return f($, {
				title: L("finds.unavailable"),
				how: L("finds.unavailableHow"),
				more: t
			});
		}
		let o = L("finds.refusedHow", { detail: d((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? L("finds.badText") : o;
		return f($, {
			title: L("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : T.value.q ? "text.noneHow" : `${a}.${i}How`;
	return f($, {
		title: L(`${a}.${i}`),
		how: L(o),
		more: r
	});
}
function $({ title: e, how: t, more: n }) {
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
function nc({ finds: e }) {
	let n = oe(null);
	return t(() => {
		if (!n.current) return;
		let t = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return t.observe(n.current), () => t.disconnect();
	}, []), f("div", {
		ref: n,
		class: "more",
		children: f(N, {
			bare: !0,
			onClick: () => void e.more(),
			children: L("finds.more")
		})
	});
}
// src/history/results.ts
var rc = 50, ic = 20;
async function ac(e, t, n) {
	let r = {
		limit: t.has("q") ? ic : rc,
		...n ? { cursor: n } : {}
	}, i = {
		...Object.fromEntries(t),
		...r
	};
	switch (e) {
		case "conversations": {
			let { records: e, erased: t, ...n } = await M("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await M("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await M("GET /v1/statistics/conversations", { query: e });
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
function oc(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: or(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => sc(t) - sc(e)) : [...r.values()];
}
var sc = (e) => Date.parse("head" in e ? e.head.started : e.found.at), cc = class {
	constructor() {
		this.results = l([]), this.state = l("asks"), this.refusal = l(null), this.total = l(null), this.completeFrom = l(""), this.unlisted = l(0), this.isSlow = l(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [z(e), li(e).toString()];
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
			let i = await et(() => ac(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = oc(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof O) || e !== this.turn) return;
			t.status === 401 && st(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, lc = "search-match", uc = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u, dc = /[\p{L}\p{M}]/u, el = /\p{N}/u, tl = ({ parts: e }) => e.filter(({ match: e }) => e).map(({ text: e }) => e);
function nl(e = "", t = "") {
	let n = (n) => n.test(e) && n.test(t);
	return !uc.test(e + t) && (n(dc) || n(el));
}
function rl(e, t) {
	let n = [];
	for (let r = t ? e.indexOf(t) : -1; r >= 0; r = e.indexOf(t, r + t.length)) {
		let i = r + t.length;
		!nl(e[r - 1], e[r]) && !nl(e[i - 1], e[i]) && n.push([r, i]);
	}
	return n;
}
function il(e, t) {
	let n = [], r = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
	for (let e = r.nextNode(); e; e = r.nextNode()) {
		if (e.parentElement?.closest(".at, .author")) continue;
		let r = e.nodeValue ?? "";
		for (let [i, a] of [...new Set(t)].flatMap((e) => rl(r, e))) {
			let t = new Range();
			t.setStart(e, i), t.setEnd(e, a), n.push(t);
		}
	}
	return n;
}
function al(e, n) {
	t(() => {
		let t = document.querySelector("main > .sheet");
		if (!t || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of t.querySelectorAll(e)) for (let e of il(i, n)) r.add(e);
			CSS.highlights.set(lc, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(t, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete(lc);
		};
	}, [e, n.join("\n")]);
}
// src/history/sheet/ItemSheet.tsx
function ol({ found: e }) {
	return f("section", {
		class: "sheet",
		"aria-label": L("items.sheet"),
		children: e ? f(sl, { found: e }, e.item.item_id) : f("div", {
			class: "empty",
			role: "status",
			children: f("p", { children: L("items.choose") })
		})
	});
}
function sl({ found: { item: e, at: t, contact_id: n, contact_name: r, snippets: i } }) {
	let a = P(!1), o = () => a.value = !1;
	return al(".item-text", i.flatMap(tl)), f(C, { children: [
		f("header", { children: [
			f(N, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => A({ item: "" }),
				children: f(re, { class: "back-arrow" })
			}),
			f("h2", {
				class: "cut",
				dir: "auto",
				children: r || L("finds.customer")
			}),
			f("span", {
				class: "soft cut grow",
				children: [
					er(e.kind),
					v(t),
					D(t)
				].join(", ")
			}),
			f(N, {
				bare: !0,
				icon: S,
				onClick: () => a.value = !0,
				children: L("contacts.open")
			})
		] }),
		f("article", {
			class: "item-text",
			tabIndex: 0,
			children: [f("h3", {
				dir: "auto",
				children: e.title
			}), f("p", {
				dir: "auto",
				children: f(rr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		a.value && f(I, {
			summary: {
				contact_id: n,
				names: r ? [r] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				o(), A({
					tab: "",
					item: "",
					session: e
				}, { step: !0 });
			},
			onClose: o
		})
	] });
}
// src/history/sheet/ContactButton.tsx
function cl({ head: e, name: t }) {
	let n = P(!1), r = () => n.value = !1;
	return f(C, { children: [f(N, {
		bare: !0,
		icon: S,
		onClick: () => n.value = !0,
		children: L("contacts.open")
	}), n.value && f(I, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: f(sn, {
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
// src/history/sheet/Matches.tsx
var ll = [
	"message",
	"note",
	"notice"
];
function ul(e, n) {
	let { session: r } = e, { seqs: a = [], words: o = [] } = i(async () => n ? M("GET /v1/records/{session}/matches", {
		path: { session: r },
		query: { q: n }
	}) : null, `${r} ${n}`).data.value ?? {}, s = new Set(e.events.value.filter(({ type: e }) => ll.includes(e)).map(({ seq: e }) => e)), c = a.filter((e) => s.has(e)), l = P(0), u = c[l.value];
	al([
		"header h2",
		".figures dd",
		...c.map((e) => `[data-seq="${e}"]`)
	].join(), o), t(() => {
		l.value = 0;
	}, [n]), t(() => {
		let e = document.querySelector(`.sheet [data-seq="${u}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [u]);
	let d = (e) => l.value = (l.value + e + c.length) % c.length, [f = 1e400] = c, p = 2 * e.events.value.filter((e) => e.seq >= f).length;
	return {
		count: c.length,
		index: l.value,
		rows: p,
		move: d
	};
}
function dl({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : f("div", {
		class: "match-steps",
		children: [
			f("span", {
				role: "status",
				children: L("match.position", {
					index: t + 1,
					count: e
				})
			}),
			f(N, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: lt,
				iconLabel: L("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			f(N, {
				bare: !0,
				small: !0,
				icon: lt,
				iconLabel: L("match.next"),
				disabled: e < 2,
				onClick: () => n(1)
			})
		]
	});
}
// src/history/sheet/sum.ts
var eu = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function tu(e) {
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
	return n && (t.waited = eu(n, r || o)), r && (t.talked = eu(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function nu({ session: e }) {
	let n = P(null), r = P(null), i = P(0);
	t(() => {
		let t = e !== "";
		return r.value = null, n.peek()?.head.session !== e && (n.value = null), t && Promise.all([M("GET /v1/records/{session}", { path: { session: e } }), ar(e)]).then(([r, a]) => {
			t && (n.value = {
				head: r,
				model: a,
				at: Date.now(),
				key: `${e} ${i.peek()}`
			});
		}, (e) => {
			let i = !(e instanceof O) || e.retryable;
			t && (r.value = i ? "silent" : e.code === "session_erased" ? "erased" : "gone", i || (n.value = null));
		}), () => {
			t = !1;
		};
	}, [
		e,
		i.value,
		F.value
	]);
	let a = () => i.value += 1, { value: o } = n;
	return f("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: o ? f(ru, {
			read: o,
			onAgain: a
		}, o.key) : f("div", {
			class: "empty",
			role: "status",
			children: [
				e && f(N, {
					bare: !0,
					class: "back",
					onClick: () => A({ session: "" }),
					children: L("sheet.back")
				}),
				f("p", { children: L(r.value ? `sheet.${r.value}` : e ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && f(N, {
					onClick: a,
					children: L("sheet.again")
				})
			]
		})
	});
}
function ru({ read: { head: e, model: t, at: n }, onAgain: r }) {
	let { session: i, started: a, queue: o, service: s, state: c } = e, l = tu(t.events.value), u = co(e, l.nick), d = ul(t, T.value.q ?? ""), p = o ? m(o) : x(s);
	return f(C, { children: [
		f("header", { children: [
			f(N, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => A({ session: "" }),
				children: f(re, { class: "back-arrow" })
			}),
			f("h2", {
				class: "cut",
				dir: "auto",
				children: u
			}),
			f(rn, { channel: e.channel }),
			f("span", {
				class: "soft cut grow",
				children: [
					p,
					v(a),
					D(a)
				].join(", ")
			}),
			dr(t.events.value) && f("span", {
				class: "chip sample",
				children: L("sample")
			}),
			b() && j.value && f(cl, {
				head: e,
				name: u
			}),
			f(an, { model: t }),
			f(ln, { of: { session: i } }),
			f(w, {
				label: L("save.title"),
				icon: at,
				worded: !0,
				children: ["json", "xml"].map((e) => f(N, {
					bare: !0,
					onClick: () => void ss(i, e).catch(r),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		f(iu, {
			head: e,
			all: l
		}),
		c !== "closed" && f("p", {
			class: "notice",
			children: [f("span", {
				class: "grow",
				children: L("sheet.open", { time: en(n) })
			}), f(N, {
				small: !0,
				onClick: r,
				children: L("sheet.reread")
			})]
		}),
		f(dl, { steps: d }),
		f(cn, {
			model: t,
			pinned: d.rows
		})
	] });
}
function iu({ head: e, all: t }) {
	let n = (e) => e.map((e) => d(g(e))).join(", "), r = t.coaches.length ? L("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : y(t.waited)],
		["sum.talked", t.talked === null ? "" : y(t.talked)],
		["sum.result", k(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(_).join(", ")],
		["sum.person", i.map(([, e]) => d(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : f("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => f("div", { children: [f("dt", { children: L(e) }), f("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function au({ who: e }) {
	let n = p(() => new ce(e, {
		store: new de("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ae()
	}), []), i = p(() => new cc(), []);
	t(() => (n.start(), () => n.stop()), []), r(() => {
		G(T.value) || i.search(T.value);
	}), t(() => {
		F.peek() && T.peek().q && i.reload();
	}, [F.value]);
	let a = z(T.value) === "items", o = a ? "" : T.value.session ?? "", s = i.results.value.find(({ id: e }) => e === T.value.item), c = s && "found" in s ? s.found : void 0;
	return f(ue, {
		page: "history",
		socket: n,
		status: f("span", { children: ou() }),
		children: f("main", {
			class: `past ${o || c ? "reads" : ""}`,
			children: [
				f("h1", {
					class: "unseen",
					children: L("title")
				}),
				f(us, { finds: i }),
				a ? f(ol, { found: c }) : f(nu, { session: o })
			]
		})
	});
}
function ou() {
	let e = new Intl.DateTimeFormat(h.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ni(T.value);
	return i && i !== n ? L("status.zones", {
		list: i,
		zone: r
	}) : L("status.zone", { zone: r });
}
// src/history/main.tsx
var su = document.getElementById("page");
await te(navigator.languages, nn), su && ct(f(
	// src/history/History.tsx
	function() {
		let e = E.value;
		return e ? f(au, { who: e }, e.agent) : f(ot, {});
	},
	{}
), su);
