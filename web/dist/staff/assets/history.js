import { A as e, At as t, Bn as n, Cn as r, Dt as i, En as a, Et as o, Fn as s, G as c, Gt as l, Ht as u, It as d, Jt as f, K as p, Mn as m, Mt as h, Nt as g, Pt as _, Qt as v, Sn as y, Tn as b, Tt as x, U as ee, Vn as te, Wt as S, Xt as C, Yt as ne, Zt as re, a as ie, bn as ae, c as oe, cn as se, dn as ce, dt as le, f as w, fn as T, ft as ue, gn as E, h as de, i as D, in as et, jn as O, jt as k, k as A, kt as tt, ln as j, lt as nt, o as rt, on as it, ot as M, pn as at, r as N, rn as ot, tn as st, tt as ct, un as lt, wn as ut, x as dt, xn as en, zn as P, zt as F } from "./shared.js";
import { c as tn, l as nn, o as rn, s as an, t as I } from "./contacts.js";
import { a as on, b as sn, r as cn, t as ln } from "./talk.js";
import { d as un, i as dn, t as er, v as tr } from "./channels.js";
// src/history/contribution.ts
function nr(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function rr({ numerator: e, denominator: t = 1 }, n) {
	let i = e / t;
	if (!n || !Number.isFinite(i) || n === "count" && i === 1) return "";
	if (n === "milliseconds") return T(Math.round(i / 1e3));
	let a = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(r.value, {
		style: a,
		maximumFractionDigits: 1
	}).format(i);
}
function ir(e, t) {
	try {
		return new Intl.DateTimeFormat(r.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var L = en({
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
}, { de: () => ae(() => import("./history-de.js"), [], import.meta.url) }), ar = "system.sample", or = O(!1), sr = (e) => e.some((e) => e.type === "created" && ar in e.data || e.type === "data" && ar in e.set), cr = [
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
], z = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ur = (e) => z(e) === "figure" && e.zone || "", B = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function V(e) {
	let t = (t) => t === "tag" ? B(e) : [e[t] ?? ""].filter(Boolean);
	return R[z(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var dr = [
	"open",
	"offline",
	"closed"
], H = /^\d{4}-\d{2}-\d{2}$/, ei = (e) => H.test(e);
function ti(e, t = 0) {
	if (!H.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function ni(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function ri(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${ni(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function U(e, t) {
	let n = ti(t, +(e === "to"));
	return n ? ri(n) : "";
}
function W(e, t) {
	if (H.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ni(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ii(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function ai(e) {
	let t = new URLSearchParams(), n = z(e) !== "figure";
	for (let r of R[z(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ii(i);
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
var oi = 1e3, K = () => t.value && !k() ? "contact" : "q";
function si() {
	let e = s(null), t = K(), n = D.value[t] ?? "", r = t === "contact" ? "find" : z(D.value) === "items" ? "items" : "text";
	P(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => N({
		[t]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return x("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), i();
		},
		children: [
			x(ue, {}),
			x("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: oi,
				"aria-label": L(`${r}.label`),
				placeholder: L(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			x(A, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			}),
			t === "q" && x(ci, {})
		]
	});
}
function ci() {
	return x(w, {
		label: L("help.title"),
		icon: ct,
		form: !0,
		class: "bare",
		children: x("div", {
			class: "search-help",
			children: [x("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => x("div", { children: [x("dt", { children: x("code", { children: L(`help.${e}Example`) }) }), x("dd", { children: L(`help.${e}`) })] }, e)) }), x("p", {
				class: "soft",
				children: L("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var li = (e, t) => {
	let n = W(e, t);
	if (!n) return t;
	let i = new Date(`${n}T12:00:00`), a = {
		day: "numeric",
		month: "short",
		...i.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(r.value, a).format(i);
}, ui = (e) => e === "web" ? L("filter.web") : tt(e);
function di(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return L(`filter.${e}Is`, { day: n && !ei(t) ? ir(t, n) : li(e, t) });
		case "agent":
		case "bot": return o(t);
		case "queue": return g(t);
		case "service": return d(t);
		case "unit": return et(t);
		case "channel": return ui(t);
		case "tag": return F(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? L(`state.${t}`) : t;
		case "missed_deadline": {
			let e = lr.find((e) => e === t);
			return e ? L(`missed.${e}`) : t;
		}
		case "disposition": return _(t);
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
function ea() {
	let e = V(D.value).filter(([e]) => e !== K());
	return x(n, { children: e.map(([e, t]) => {
		let n = di(e, t), r = L("filter.away", { filter: `${L(`filter.${e}`)} ${y(n)}` });
		return x("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => N(function(e, t, n) {
				let r = t === "tag" ? B(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(D.value, e, t), { step: !0 }),
			children: [x("span", {
				dir: "auto",
				children: n
			}), x(ee, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ta({ text: e }) {
	let { contacts: t } = rn(e), r = b(null), i = () => r.value = null;
	return x(n, { children: [t.length > 0 && x("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => x("li", { children: x("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				x(M, {}),
				x("b", {
					class: "cut",
					dir: "auto",
					children: tn(e)
				}),
				x("span", {
					class: "cut soft",
					dir: "auto",
					children: an(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && x(I, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), N({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function na() {
	let e = D.value;
	return x(n, { children: [x("header", {
		class: "figure-heading",
		children: [x("div", {
			class: "grow",
			children: [x("p", {
				class: "small-text soft",
				children: L("figure.title")
			}), x("h2", {
				dir: "auto",
				children: e.label ?? et(e.metric ?? "")
			})]
		}), x(A, {
			small: !0,
			onClick: () => N(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: L("figure.leave")
		})]
	}), x("ul", {
		class: "chips",
		"aria-label": L("figure.filters"),
		children: V(e).map(([t, n]) => {
			let r = di(t, n, e.zone);
			return r && x("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var ra = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], ia = 8;
function aa() {
	return x(w, {
		label: L("filter.add"),
		icon: nt,
		worded: !0,
		form: !0,
		class: "add",
		children: x(oa, { held: D.value }, JSON.stringify(D.value))
	});
}
function oa({ held: n }) {
	let r = b(n.agent ? o(n.agent) : ""), i = b(""), a = (t.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = z(n) === "items", c = (e) => {
		let t = new FormData(e), r = (e) => String(t.get(e) ?? "").trim(), o = r("agent"), c = on(a, o);
		if (o && a.length && !c) {
			i.value = L("filter.unknown", { name: y(o) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let l = ra.filter((e) => t.has(e)).map((e) => [e, r(e)]);
		N({
			...Object.fromEntries(l),
			from: U("from", r("from")),
			to: U("to", r("to")),
			...s ? {} : { agent: c?.value ?? o },
			tag: [...B(n), r("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return x("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), c(e.currentTarget);
		},
		children: [
			x("div", {
				class: "two",
				children: [x(e, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: W("from", n.from ?? "")
				}), x(e, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: W("to", n.to ?? "")
				})]
			}),
			!s && K() === "q" && x(e, {
				label: L("filter.contact"),
				hint: L("find.hint"),
				name: "contact",
				defaultValue: n.contact ?? ""
			}),
			!s && S.value && x(ca, {
				agents: a,
				text: r,
				trouble: i
			}),
			!s && x(sa, { held: n }),
			x(A, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function sa({ held: e }) {
	let r = t.value, a = [...new Set(r?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), o = ["web", ...(r?.channels ?? []).map(({ channel: e }) => e)], s = B(e), c = s.length < ia ? i().filter((e) => !s.includes(e)) : [], l = L("filter.any");
	return x("div", {
		class: "two",
		children: [
			x(q, {
				name: "queue",
				held: e,
				any: l,
				all: r?.queues.map(({ queue: e }) => [e, g(e)])
			}),
			x(q, {
				name: "service",
				held: e,
				any: l,
				all: r?.services.map(({ service: e }) => [e, d(e)])
			}),
			x(q, {
				name: "state",
				held: e,
				any: l,
				all: dr.map((e) => [e, L(`state.${e}`)])
			}),
			x(q, {
				name: "disposition",
				held: e,
				any: l,
				all: a.length ? a.map((e) => [e, _(e)]) : void 0
			}),
			k() && x(n, { children: [x(q, {
				name: "channel",
				held: e,
				any: l,
				all: o.map((e) => [e, ui(e)])
			}), x(q, {
				name: "missed_deadline",
				held: e,
				any: l,
				all: lr.map((e) => [e, L(`deadline.${e}`)])
			})] }),
			c.length > 0 && x(q, {
				name: "tag",
				held: {},
				any: l,
				all: c.map((e) => [e, F(e)])
			})
		]
	});
}
function ca({ agents: e, text: t, trouble: n }) {
	return x(cn, {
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
function q({ name: t, held: n, any: r, all: i }) {
	let a = n[t] ?? "", o = L(`filter.${t}`);
	if (!i) return x(e, {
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
	}), x(e, {
		label: o,
		name: t,
		choices: s,
		emptyLabel: r,
		value: a
	}, s.length);
}
// src/history/opening.ts
var la = 20, ua = 5, da = 3, eo = 200;
function to(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = dn(e).events.find((e) => de(e) && t.some(({ party: t }) => t === e.by)), r = ((n && de(n)) ?? "").slice(0, eo);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: sr(e)
	};
}
async function no(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < ua && t(); r += 1) {
		let t = await u("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: la,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || to(n).text) break;
		i = t.next;
	}
	return to(n);
}
var J = [];
// src/history/finder/ResultLink.tsx
function ro({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = D.value[e], o = ce(r, Date.now()) < 2, s = ur(D.value);
	return x("li", { children: x("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...D.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), N({ [e]: t }, { step: !a }));
		},
		children: [
			x("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			x("time", {
				dateTime: r,
				title: s || at(r),
				children: s ? ir(r, s) : o ? `${j(r)}, ${E(r)}` : j(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function io({ snippets: e }) {
	return x(n, { children: e.map(({ parts: e }, t) => x("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? x("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var ao = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", oo = [
	"new",
	"open",
	"offline"
];
function so({ head: e, contribution: t }) {
	let { session: n, service: r, queue: i, agents: a, disposition: s, started: c, messages: l, state: u } = e, f = b(null);
	P(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < da ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => re(() => no(e, t))).catch(() => null);
			return J.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (f.value = t, t.isSample && (or.value = !0));
		}), () => {
			e = !1;
		};
	}, [n, l]);
	let p = i ? g(i) : d(r), m = s && _(s) || (oo.includes(u) ? L(`state.${u}`) : ""), h = ao(e, f.value?.nick) || L("finds.customer");
	return x(ro, {
		parameter: "session",
		id: n,
		title: h,
		at: c,
		children: [
			e.snippets?.length ? x(io, { snippets: e.snippets }) : x("span", {
				class: "opening cut",
				dir: "auto",
				children: f.value?.text
			}),
			x("span", {
				class: "cut",
				children: [
					x(tr, { channel: e.channel }),
					" ",
					[p, a.map(o).join(", ")].filter(Boolean).join(", ")
				]
			}),
			x("span", {
				class: "end",
				dir: "auto",
				children: t ? x("b", { children: t }) : m || L("finds.messages", { count: l })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function co({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return x(ro, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? x(io, { snippets: r }) : x("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			x("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			x("span", {
				class: "end",
				children: nn(e.kind)
			})
		]
	});
}
// src/history/save.ts
var lo = 500, uo = 1e6, Y = O(null);
async function X(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${l.peek()?.token ?? ""}` }, r = await fetch(new URL(e, st), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new C(r.status, await r.json().catch(() => null));
		if (t === 8) throw new C(r?.status ?? 0);
		await ot(250 * 2 ** t);
	}
}
var es = (e) => X(`${e}&bom=true`).catch((t) => t instanceof C && !t.retryable ? X(e) : Promise.reject(t));
function Z(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var ts = (e) => e.slice(e.indexOf("\n") + 1), ns = (e) => e.split("\n").length - 1;
async function rs(e, t) {
	Y.value = { rows: 0 };
	let n = ai(e);
	n.set("limit", String(lo)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? es : X)(`v1/records?${n}`), o;
			if (Y.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : ts(t)), o = ns(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (Y.value = { rows: Y.value.rows + o }, Y.value.rows >= uo) break;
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
async function is(e, t) {
	let n = await X(`v1/records/${e}/transcript?format=${t}`);
	Z([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function as() {
	let e = b(!1), t = (t) => {
		e.value = !1, rs(D.value, t).catch(() => e.value = !0);
	};
	return Y.value ? x("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: Y.value.rows }), x(A, {
			bare: !0,
			small: !0,
			onClick: () => Y.value = null,
			children: L("save.stop")
		})]
	}) : x(n, { children: [e.value && x("span", {
		role: "alert",
		children: L("save.failed")
	}), x(w, {
		label: L("save.title"),
		icon: p,
		worded: !0,
		children: [x(A, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), x(A, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function os() {
	return x("fieldset", {
		class: "switch views",
		children: [x("legend", {
			class: "unseen",
			children: L("view.title")
		}), ["conversations", "items"].map((e) => x("label", { children: [x("input", {
			type: "radio",
			name: "view",
			checked: z(D.value) === e,
			onChange: () => N({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), L(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function ss({ finds: e }) {
	let t = !G(D.value), n = t ? e.results.value : [], r = z(D.value), i = function(e) {
		let t = dt(async () => e ? u("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(D.value.metric ?? "");
	return x("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			x(r === "figure" ? na : cs, {}),
			x("div", {
				class: "count-line",
				children: [
					x("span", {
						role: "status",
						children: t && ls(e)
					}),
					or.value && x("span", {
						class: "chip sample",
						children: L("sample")
					}),
					n.length > 0 && r === "conversations" && x(as, {})
				]
			}),
			x("div", {
				role: "status",
				children: [e.completeFrom.value && x("p", {
					class: "notice",
					children: L("finds.incomplete", { time: lt(e.completeFrom.value) })
				}), e.unlisted.value > 0 && x("p", {
					class: "notice",
					children: L("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			x("div", {
				class: "roll-list",
				children: [
					x(us, { finds: e }),
					x("ul", { children: n.map((e) => "head" in e ? x(so, {
						head: e.head,
						contribution: e.share && rr(e.share, i)
					}, e.id) : x(co, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && x(ds, { finds: e })
				]
			})
		]
	});
}
function cs() {
	let { q: e, contact: t } = D.value, r = z(D.value) === "items";
	return x(n, { children: [
		x(si, {}),
		(r || k() && S.value) && x(os, {}),
		k() && !r && x(ta, { text: t ?? e ?? "" }),
		x("div", {
			class: "chips",
			children: [x(ea, {}), x(aa, {})]
		})
	] });
}
function ls({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return L(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? L("finds.some", { count: i }) : L(z(D.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function us({ finds: e }) {
	let t = z(D.value), n = V(D.value).length > 0, r = n && t !== "figure" && x(A, {
		onClick: () => N(Object.fromEntries(R[t].map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (G(D.value)) return x(Q, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = x(A, {
				onClick: () => void e.reload(),
				children: L("sheet.again")
			});
			return x(Q, {
				title: L("finds.unavailable"),
				how: L("finds.unavailableHow"),
				more: t
			});
		}
		let o = L("finds.refusedHow", { detail: y((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? L("finds.badText") : o;
		return x(Q, {
			title: L("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : D.value.q ? "text.noneHow" : `${a}.${i}How`;
	return x(Q, {
		title: L(`${a}.${i}`),
		how: L(o),
		more: r
	});
}
function Q({ title: e, how: t, more: n }) {
	return x("div", {
		class: "empty",
		role: "status",
		children: [
			x("p", { children: x("b", { children: e }) }),
			x("p", { children: t }),
			n
		]
	});
}
function ds({ finds: e }) {
	let t = s(null);
	return P(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), x("div", {
		ref: t,
		class: "more",
		children: x(A, {
			bare: !0,
			onClick: () => void e.more(),
			children: L("finds.more")
		})
	});
}
// src/history/results.ts
var ec = 50, tc = 20;
async function nc(e, t, n) {
	let r = {
		limit: t.has("q") ? tc : ec,
		...n ? { cursor: n } : {}
	}, i = {
		...Object.fromEntries(t),
		...r
	};
	switch (e) {
		case "conversations": {
			let { records: e, erased: t, ...n } = await u("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await u("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await u("GET /v1/statistics/conversations", { query: e });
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
function rc(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: nr(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => ic(t) - ic(e)) : [...r.values()];
}
var ic = (e) => Date.parse("head" in e ? e.head.started : e.found.at), ac = class {
	constructor() {
		v(this, "results", O([])), v(this, "state", O("asks")), v(this, "refusal", O(null)), v(this, "total", O(null)), v(this, "completeFrom", O("")), v(this, "unlisted", O(0)), v(this, "isSlow", O(!1)), v(this, "view", "conversations"), v(this, "asked", ""), v(this, "cursor", null), v(this, "turn", 0);
	}
	async search(e) {
		let [t, n] = [z(e), ai(e).toString()];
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
			let i = await re(() => nc(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = rc(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof C) || e !== this.turn) return;
			t.status === 401 && f(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, oc = "search-match", sc = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u, cc = /[\p{L}\p{M}]/u, lc = /\p{N}/u, uc = ({ parts: e }) => e.filter(({ match: e }) => e).map(({ text: e }) => e);
function dc(e = "", t = "") {
	let n = (n) => n.test(e) && n.test(t);
	return !sc.test(e + t) && (n(cc) || n(lc));
}
function el(e, t) {
	let n = [];
	for (let r = t ? e.indexOf(t) : -1; r >= 0; r = e.indexOf(t, r + t.length)) {
		let i = r + t.length;
		!dc(e[r - 1], e[r]) && !dc(e[i - 1], e[i]) && n.push([r, i]);
	}
	return n;
}
function tl(e, t) {
	let n = [], r = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
	for (let e = r.nextNode(); e; e = r.nextNode()) {
		if (e.parentElement?.closest(".at, .author")) continue;
		let r = e.nodeValue ?? "";
		for (let [i, a] of [...new Set(t)].flatMap((e) => el(r, e))) {
			let t = new Range();
			t.setStart(e, i), t.setEnd(e, a), n.push(t);
		}
	}
	return n;
}
function $(e, t) {
	P(() => {
		let n = document.querySelector("main > .sheet");
		if (!n || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of n.querySelectorAll(e)) for (let e of tl(i, t)) r.add(e);
			CSS.highlights.set(oc, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(n, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete(oc);
		};
	}, [e, t.join("\n")]);
}
// src/history/sheet/ItemSheet.tsx
function nl({ found: e }) {
	return x("section", {
		class: "sheet",
		"aria-label": L("items.sheet"),
		children: e ? x(rl, { found: e }, e.item.item_id) : x("div", {
			class: "empty",
			role: "status",
			children: x("p", { children: L("items.choose") })
		})
	});
}
function rl({ found: { item: e, at: t, contact_id: r, contact_name: i, snippets: a } }) {
	let o = b(!1), s = () => o.value = !1;
	return $(".item-text", a.flatMap(uc)), x(n, { children: [
		x("header", { children: [
			x(A, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => N({ item: "" }),
				children: x(le, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: i || L("finds.customer")
			}),
			x("span", {
				class: "soft cut grow",
				children: [
					nn(e.kind),
					j(t),
					E(t)
				].join(", ")
			}),
			x(A, {
				bare: !0,
				icon: M,
				onClick: () => o.value = !0,
				children: L("contacts.open")
			})
		] }),
		x("article", {
			class: "item-text",
			tabIndex: 0,
			children: [x("h3", {
				dir: "auto",
				children: e.title
			}), x("p", {
				dir: "auto",
				children: x(sn, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && x(I, {
			summary: {
				contact_id: r,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), N({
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
function il({ head: e, name: t }) {
	let r = b(!1), i = () => r.value = !1;
	return x(n, { children: [x(A, {
		bare: !0,
		icon: M,
		onClick: () => r.value = !0,
		children: L("contacts.open")
	}), r.value && x(I, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: x(un, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			i(), N({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/sheet/Matches.tsx
var al = [
	"message",
	"note",
	"notice"
];
function ol(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = dt(async () => t ? u("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => al.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = b(0), c = o[s.value];
	$([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), P(() => {
		s.value = 0;
	}, [t]), P(() => {
		let e = document.querySelector(`.sheet [data-seq="${c}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [c]);
	let l = (e) => s.value = (s.value + e + o.length) % o.length, [d = 1e400] = o, f = 2 * e.events.value.filter((e) => e.seq >= d).length;
	return {
		count: o.length,
		index: s.value,
		rows: f,
		move: l
	};
}
function sl({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : x("div", {
		class: "match-steps",
		children: [
			x("span", {
				role: "status",
				children: L("match.position", {
					index: t + 1,
					count: e
				})
			}),
			x(A, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: c,
				iconLabel: L("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			x(A, {
				bare: !0,
				small: !0,
				icon: c,
				iconLabel: L("match.next"),
				disabled: e < 2,
				onClick: () => n(1)
			})
		]
	});
}
// src/history/sheet/sum.ts
var cl = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function ll(e) {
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
	return n && (t.waited = cl(n, r || o)), r && (t.talked = cl(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function ul({ session: e }) {
	let t = b(null), n = b(null), r = b(0);
	P(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([u("GET /v1/records/{session}", { path: { session: e } }), ln(e)]).then(([e, n]) => {
			r && (t.value = {
				head: e,
				model: n,
				at: Date.now()
			});
		}, (e) => {
			let t = !(e instanceof C) || e.retryable;
			r && (n.value = t ? "silent" : "gone");
		}), () => {
			r = !1;
		};
	}, [e, r.value]);
	let i = () => r.value += 1, { value: a } = t;
	return x("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: a ? x(dl, {
			read: a,
			onAgain: i
		}, a.at) : x("div", {
			class: "empty",
			role: "status",
			children: [
				e && x(A, {
					bare: !0,
					class: "back",
					onClick: () => N({ session: "" }),
					children: L("sheet.back")
				}),
				x("p", { children: L(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && x(A, {
					onClick: i,
					children: L("sheet.again")
				})
			]
		})
	});
}
function dl({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: l } = e, u = ll(t.events.value), f = ao(e, u.nick) || L("finds.customer"), m = ol(t, D.value.q ?? ""), h = s ? g(s) : d(c);
	return x(n, { children: [
		x("header", { children: [
			x(A, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => N({ session: "" }),
				children: x(le, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: f
			}),
			x(tr, { channel: e.channel }),
			x("span", {
				class: "soft cut grow",
				children: [
					h,
					j(o),
					E(o)
				].join(", ")
			}),
			sr(t.events.value) && x("span", {
				class: "chip sample",
				children: L("sample")
			}),
			k() && S.value && x(il, {
				head: e,
				name: f
			}),
			x(w, {
				label: L("save.title"),
				icon: p,
				worded: !0,
				children: ["json", "xml"].map((e) => x(A, {
					bare: !0,
					onClick: () => void is(a, e).catch(i),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		x(eu, {
			head: e,
			all: u
		}),
		l !== "closed" && x("p", {
			class: "notice",
			children: [x("span", {
				class: "grow",
				children: L("sheet.open", { time: se(r) })
			}), x(A, {
				small: !0,
				onClick: i,
				children: L("sheet.reread")
			})]
		}),
		x(sl, { steps: m }),
		x(er, {
			model: t,
			pinned: m.rows
		})
	] });
}
function eu({ head: e, all: t }) {
	let n = (e) => e.map((e) => y(o(e))).join(", "), r = t.coaches.length ? L("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : T(t.waited)],
		["sum.talked", t.talked === null ? "" : T(t.talked)],
		["sum.result", _(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(F).join(", ")],
		["sum.person", i.map(([, e]) => y(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : x("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => x("div", { children: [x("dt", { children: L(e) }), x("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function tu({ who: e }) {
	let t = m(() => new ie(e, {
		store: new ne("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void h()
	}), []), n = m(() => new ac(), []);
	P(() => (t.start(), () => t.stop()), []), a(() => {
		G(D.value) || n.search(D.value);
	});
	let r = z(D.value) === "items", i = r ? "" : D.value.session ?? "", o = n.results.value.find(({ id: e }) => e === D.value.item), s = o && "found" in o ? o.found : void 0;
	return x(oe, {
		page: "history",
		socket: t,
		status: x("span", { children: nu() }),
		children: x("main", {
			class: `past ${i || s ? "reads" : ""}`,
			children: [
				x("h1", {
					class: "unseen",
					children: L("title")
				}),
				x(ss, { finds: n }),
				r ? x(nl, { found: s }) : x(ul, { session: i })
			]
		})
	});
}
function nu() {
	let e = new Intl.DateTimeFormat(r.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), i = n === t ? t : `${n} (${t})`, a = ur(D.value);
	return a && a !== n ? L("status.zones", {
		list: a,
		zone: i
	}) : L("status.zone", { zone: i });
}
// src/history/main.tsx
var ru = document.getElementById("page");
await ut(navigator.languages, it), ru && te(x(
	// src/history/History.tsx
	function() {
		let e = l.value;
		return e ? x(tu, { who: e }, e.agent) : x(rt, {});
	},
	{}
), ru);
