import { $t as e, An as t, At as n, B as r, Bn as i, Cr as a, Dn as o, E as s, Fn as c, Ft as l, Gn as u, It as d, Jn as f, Kn as p, Ln as ee, Mn as te, Nt as ne, O as m, P as re, Q as h, Qt as g, Rn as ie, Sn as ae, Sr as _, T as oe, Un as se, Wn as v, Z as y, Zn as b, Zt as x, _ as ce, _r as le, an as ue, ar as S, cn as C, cr as de, dt as et, f as w, gn as T, h as tt, ht as nt, in as E, ir as D, kn as rt, m as it, mr as at, mt as ot, nn as st, nr as ct, or as lt, p as O, pn as k, pr as A, qn as j, rn as M, rr as ut, sn as N, sr as P, un as F, wt as dt, xn as I, xr as L } from "./shared.js";
import { N as en, _ as tn, a as nn, l as rn, t as an, u as R } from "./channels.js";
import { f as z, l as on, t as sn } from "./contacts.js";
import { a as cn, b as ln, r as un, t as dn } from "./talk.js";
import { n as er, r as tr, t as nr } from "./labels.js";
// src/history/contribution.ts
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
	if (n === "milliseconds") return j(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(S.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function ar(e, t) {
	try {
		return new Intl.DateTimeFormat(S.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var B = ut({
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
}, { de: () => ct(() => import("./history-de.js"), [], import.meta.url) }), or = "system.sample", sr = A(!1), cr = (e) => e.some((e) => e.type === "created" && or in e.data || e.type === "data" && or in e.set), lr = [
	"agent",
	"queue",
	"service",
	"channel",
	"tag",
	"missed_deadline"
], V = {
	conversations: [
		"q",
		"from",
		"to",
		"contact",
		...lr,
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
		...lr
	]
}, ur = [
	"first",
	"next",
	"idle",
	"none"
], H = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", dr = (e) => H(e) === "figure" && e.zone || "", U = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function W(e) {
	let t = (t) => t === "tag" ? U(e) : [e[t] ?? ""].filter(Boolean);
	return V[H(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ei = [
	"open",
	"offline",
	"closed"
], G = /^\d{4}-\d{2}-\d{2}$/, ti = (e) => G.test(e);
function ni(e, t = 0) {
	if (!G.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function ri(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function ii(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${ri(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function K(e, t) {
	let n = ni(t, +(e === "to"));
	return n ? ii(n) : "";
}
function q(e, t) {
	if (G.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ri(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ai(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function oi(e) {
	let t = new URLSearchParams(), n = H(e) !== "figure";
	for (let r of V[H(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ai(i);
				t.set(`contact.${e}`, n);
			} else n && G.test(i) && (r === "from" || r === "to") ? t.set(r, K(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function J({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(G.test(t) && t === e);
}
// src/history/finder/SearchField.tsx
var si = 1e3, ci = () => M.value && !E() ? "contact" : "q";
function li() {
	let e = le(null), t = ci(), n = O.value[t] ?? "", r = t === "contact" ? "find" : H(O.value) === "items" ? "items" : "text";
	L(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => w({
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
			x(d, {}),
			x("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: si,
				"aria-label": B(`${r}.label`),
				placeholder: B(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			x(y, {
				type: "submit",
				bare: !0,
				small: !0,
				children: B("find.go")
			}),
			t === "q" && x(ui, {})
		]
	});
}
function ui() {
	return x(m, {
		label: B("help.title"),
		icon: dt,
		form: !0,
		class: "bare",
		children: x("div", {
			class: "search-help",
			children: [x("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => x("div", { children: [x("dt", { children: x("code", { children: B(`help.${e}Example`) }) }), x("dd", { children: B(`help.${e}`) })] }, e)) }), x("p", {
				class: "soft",
				children: B("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var di = (e, t) => {
	let n = q(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(S.value, i).format(r);
}, ea = (e) => e === "web" ? B("filter.web") : st(e);
function ta(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return B(`filter.${e}Is`, { day: n && !ti(t) ? ar(t, n) : di(e, t) });
		case "agent":
		case "bot": return g(t);
		case "queue": return N(t);
		case "service": return F(t);
		case "unit": return ie(t);
		case "channel": return ea(t);
		case "tag": return k(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? B(`state.${t}`) : t;
		case "missed_deadline": {
			let e = ur.find((e) => e === t);
			return e ? B(`missed.${e}`) : t;
		}
		case "disposition": return C(t);
		case "time": return t === "business" ? B("figure.business") : "";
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
	let e = W(O.value).filter(([e]) => e !== ci());
	return x(_, { children: e.map(([e, t]) => {
		let n = ta(e, t), r = B("filter.away", { filter: `${B(`filter.${e}`)} ${D(n)}` });
		return x("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => w(function(e, t, n) {
				let r = t === "tag" ? U(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(O.value, e, t), { step: !0 }),
			children: [x("span", {
				dir: "auto",
				children: n
			}), x(et, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ra({ text: e }) {
	let { contacts: t } = sn(e), r = P(null), i = () => r.value = null;
	return x(_, { children: [t.length > 0 && x("ul", {
		class: "contact-hits",
		"aria-label": B("contacts.title"),
		children: t.map((e) => x("li", { children: x("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				x(n, {}),
				x("b", {
					class: "cut",
					dir: "auto",
					children: er(e)
				}),
				x("span", {
					class: "cut soft",
					dir: "auto",
					children: nr(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && x(z, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), w({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function ia() {
	let e = O.value;
	return x(_, { children: [x("header", {
		class: "figure-heading",
		children: [x("div", {
			class: "grow",
			children: [x("p", {
				class: "small-text soft",
				children: B("figure.title")
			}), x("h2", {
				dir: "auto",
				children: e.label ?? ie(e.metric ?? "")
			})]
		}), x(y, {
			small: !0,
			onClick: () => w(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: B("figure.leave")
		})]
	}), x("ul", {
		class: "chips",
		"aria-label": B("figure.filters"),
		children: W(e).map(([t, n]) => {
			let r = ta(t, n, e.zone);
			return r && x("li", {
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
	return x(m, {
		label: B("filter.add"),
		icon: ne,
		worded: !0,
		form: !0,
		class: "add",
		children: x(ca, { held: O.value }, JSON.stringify(O.value))
	});
}
function ca({ held: e }) {
	let t = P(e.agent ? g(e.agent) : ""), n = P(""), r = (M.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), i = H(e) === "items", a = (t) => {
		let a = new FormData(t), o = (e) => String(a.get(e) ?? "").trim(), s = o("agent"), c = cn(r, s);
		if (s && r.length && !c) {
			n.value = B("filter.unknown", { name: D(s) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = aa.filter((e) => a.has(e)).map((e) => [e, o(e)]);
		w({
			...Object.fromEntries(l),
			from: K("from", o("from")),
			to: K("to", o("to")),
			...i ? {} : { agent: c?.value ?? s },
			tag: [...U(e), o("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return x("form", {
		"aria-label": B("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), a(e.currentTarget);
		},
		children: [
			x("div", {
				class: "two",
				children: [x(h, {
					label: B("filter.from"),
					name: "from",
					type: "date",
					defaultValue: q("from", e.from ?? "")
				}), x(h, {
					label: B("filter.to"),
					name: "to",
					type: "date",
					defaultValue: q("to", e.to ?? "")
				})]
			}),
			!i && ci() === "q" && x(h, {
				label: B("filter.contact"),
				hint: B("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!i && I.value && x(ua, {
				agents: r,
				text: t,
				trouble: n
			}),
			!i && x(la, { held: e }),
			x(y, {
				type: "submit",
				primary: !0,
				children: B("filter.go")
			})
		]
	});
}
function la({ held: t }) {
	let n = M.value, r = [...new Set(n?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(n?.channels ?? []).map(({ channel: e }) => e)], a = U(t), o = a.length < oa ? e().filter((e) => !a.includes(e)) : [], s = B("filter.any");
	return x("div", {
		class: "two",
		children: [
			x(Y, {
				name: "queue",
				held: t,
				any: s,
				all: n?.queues.map(({ queue: e }) => [e, N(e)])
			}),
			x(Y, {
				name: "service",
				held: t,
				any: s,
				all: n?.services.map(({ service: e }) => [e, F(e)])
			}),
			x(Y, {
				name: "state",
				held: t,
				any: s,
				all: ei.map((e) => [e, B(`state.${e}`)])
			}),
			x(Y, {
				name: "disposition",
				held: t,
				any: s,
				all: r.length ? r.map((e) => [e, C(e)]) : void 0
			}),
			E() && x(_, { children: [x(Y, {
				name: "channel",
				held: t,
				any: s,
				all: i.map((e) => [e, ea(e)])
			}), x(Y, {
				name: "missed_deadline",
				held: t,
				any: s,
				all: ur.map((e) => [e, B(`deadline.${e}`)])
			})] }),
			o.length > 0 && x(Y, {
				name: "tag",
				held: {},
				any: s,
				all: o.map((e) => [e, k(e)])
			})
		]
	});
}
function ua({ agents: e, text: t, trouble: n }) {
	return x(un, {
		name: "agent",
		label: B("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function Y({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = B(`filter.${e}`);
	if (!r) return x(h, {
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
	}), x(h, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/history/opening.ts
var da = 20, eo = 5, to = 3, no = 200;
function ro(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = nn(e).events.find((e) => r(e) && t.some(({ party: t }) => t === e.by)), i = ((n && r(n)) ?? "").slice(0, no);
	return {
		nick: t[0]?.nick ?? "",
		text: i,
		isSample: cr(e)
	};
}
async function io(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < eo && t(); r += 1) {
		let t = await T("GET /v1/sessions/{session}/events", {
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
var ao = [];
// src/history/finder/ResultLink.tsx
function oo({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = O.value[e], o = p(r, Date.now()) < 2, s = dr(O.value);
	return x("li", { children: x("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...O.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), w({ [e]: t }, { step: !a }));
		},
		children: [
			x("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			x("time", {
				dateTime: r,
				title: s || f(r),
				children: s ? ar(r, s) : o ? `${v(r)}, ${b(r)}` : v(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function so({ snippets: e }) {
	return x(_, { children: e.map(({ parts: e }, t) => x("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? x("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var co = ({ contact: e, identity: t, session: n }, r = "") => oe(e.name || s(r) || e.email || e.phone || t || Object.values(e)[0], n), lo = [
	"new",
	"open",
	"offline"
];
function uo({ head: e, contribution: t }) {
	let { session: n, service: r, queue: i, agents: a, disposition: o, started: s, messages: c, state: l } = e, u = P(null);
	L(() => {
		let e = !0;
		return function(e, t) {
			let n = (ao.length < to ? Promise.resolve() : ao.shift() ?? Promise.resolve()).then(() => te(() => io(e, t))).catch(() => null);
			return ao.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (u.value = t, t.isSample && (sr.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		n,
		c,
		R.value
	]);
	let d = i ? N(i) : F(r), f = o && C(o) || (lo.includes(l) ? B(`state.${l}`) : ""), p = co(e, u.value?.nick);
	return x(oo, {
		parameter: "session",
		id: n,
		title: p,
		at: s,
		children: [
			e.snippets?.length ? x(so, { snippets: e.snippets }) : x("span", {
				class: "opening cut",
				dir: "auto",
				children: u.value?.text
			}),
			x("span", {
				class: "cut",
				children: [
					x(en, { channel: e.channel }),
					" ",
					[d, a.map(g).join(", ")].filter(Boolean).join(", ")
				]
			}),
			x("span", {
				class: "end",
				dir: "auto",
				children: t ? x("b", { children: t }) : f || B("finds.messages", { count: c })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function es({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return x(oo, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? x(so, { snippets: r }) : x("span", {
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
				children: tr(e.kind)
			})
		]
	});
}
// src/history/save.ts
var ts = 500, ns = 1e6, X = A(null);
async function Z(e) {
	for (let n = 1;; n += 1) {
		let r = { Authorization: `Bearer ${ae.peek()?.token ?? ""}` }, i = await fetch(new URL(e, c), { headers: r }).catch(() => null);
		if (i?.ok) return i;
		if (i && i.status < 500 && i.status !== 429) throw new t(i.status, await i.json().catch(() => null));
		if (n === 8) throw new t(i?.status ?? 0);
		await ee(250 * 2 ** n);
	}
}
var rs = (e) => Z(`${e}&bom=true`).catch((n) => n instanceof t && !n.retryable ? Z(e) : Promise.reject(n));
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
	let n = oi(e);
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
		e.value = !1, os(O.value, t).catch(() => e.value = !0);
	};
	return X.value ? x("span", {
		class: "row",
		role: "status",
		children: [B("save.goes", { count: X.value.rows }), x(y, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: B("save.stop")
		})]
	}) : x(_, { children: [e.value && x("span", {
		role: "alert",
		children: B("save.failed")
	}), x(m, {
		label: B("save.title"),
		icon: nt,
		worded: !0,
		children: [x(y, {
			bare: !0,
			onClick: () => t("csv"),
			children: B("save.csv")
		}), x(y, {
			bare: !0,
			onClick: () => t("json"),
			children: B("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ls() {
	return x("fieldset", {
		class: "switch views",
		children: [x("legend", {
			class: "unseen",
			children: B("view.title")
		}), ["conversations", "items"].map((e) => x("label", { children: [x("input", {
			type: "radio",
			name: "view",
			checked: H(O.value) === e,
			onChange: () => w({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), B(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function us({ finds: e }) {
	let t = !J(O.value), n = t ? e.results.value : [], r = H(O.value), i = function(e) {
		let t = re(async () => e ? T("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(O.value.metric ?? "");
	return x("section", {
		class: "finder",
		"aria-label": B("finds.title"),
		children: [
			x(r === "figure" ? ia : ds, {}),
			x("div", {
				class: "count-line",
				children: [
					x("span", {
						role: "status",
						children: t && ec(e)
					}),
					sr.value && x("span", {
						class: "chip sample",
						children: B("sample")
					}),
					n.length > 0 && r === "conversations" && x(cs, {})
				]
			}),
			x("div", {
				role: "status",
				children: [e.completeFrom.value && x("p", {
					class: "notice",
					children: B("finds.incomplete", { time: u(e.completeFrom.value) })
				}), e.unlisted.value > 0 && x("p", {
					class: "notice",
					children: B("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			x("div", {
				class: "roll-list",
				children: [
					x(tc, { finds: e }),
					x("ul", { children: n.map((e) => "head" in e ? x(uo, {
						head: e.head,
						contribution: e.share && ir(e.share, i)
					}, e.id) : x(es, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && x(nc, { finds: e })
				]
			})
		]
	});
}
function ds() {
	let { q: e, contact: t } = O.value, n = H(O.value) === "items";
	return x(_, { children: [
		x(li, {}),
		(n || E() && I.value) && x(ls, {}),
		E() && !n && x(ra, { text: t ?? e ?? "" }),
		x("div", {
			class: "chips",
			children: [x(na, {}), x(sa, {})]
		})
	] });
}
function ec({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return B(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? B("finds.some", { count: i }) : B(H(O.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function tc({ finds: e }) {
	let t = H(O.value), n = W(O.value).length > 0, r = n && t !== "figure" && x(y, {
		onClick: () => w(Object.fromEntries(V[t].map((e) => [e, ""])), { step: !0 }),
		children: B("filter.allAway")
	});
	if (J(O.value)) return x($, {
		title: B("finds.backwards"),
		how: B("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = x(y, {
				onClick: () => void e.reload(),
				children: B("sheet.again")
			});
			return x($, {
				title: B("finds.unavailable"),
				how: B("finds.unavailableHow"),
				more: t
			});
		}
		let o = B("finds.refusedHow", { detail: D((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? B("finds.badText") : o;
		return x($, {
			title: B("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : O.value.q ? "text.noneHow" : `${a}.${i}How`;
	return x($, {
		title: B(`${a}.${i}`),
		how: B(o),
		more: r
	});
}
function $({ title: e, how: t, more: n }) {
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
function nc({ finds: e }) {
	let t = le(null);
	return L(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), x("div", {
		ref: t,
		class: "more",
		children: x(y, {
			bare: !0,
			onClick: () => void e.more(),
			children: B("finds.more")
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
			let { records: e, erased: t, ...n } = await T("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await T("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await T("GET /v1/statistics/conversations", { query: e });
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
			share: rr(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => sc(t) - sc(e)) : [...r.values()];
}
var sc = (e) => Date.parse("head" in e ? e.head.started : e.found.at), cc = class {
	constructor() {
		this.results = A([]), this.state = A("asks"), this.refusal = A(null), this.total = A(null), this.completeFrom = A(""), this.unlisted = A(0), this.isSlow = A(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [H(e), oi(e).toString()];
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
		let { turn: e, cursor: n, view: r } = this, i = new URLSearchParams(this.asked);
		this.state.value = "asks";
		try {
			let t = await te(() => ac(r, i, n), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = oc(n ? this.results.peek() : [], t.results, i.get("metric") ?? ""), n || (this.total.value = t.total ?? null), this.unlisted.value = (n ? this.unlisted.peek() : 0) + (t.erased ?? 0) + (t.hidden ?? 0), this.completeFrom.value = t.complete_from ?? "", this.cursor = t.cursor, this.state.value = t.cursor ? "more" : "all", this.refusal.value = null;
		} catch (n) {
			if (!(n instanceof t) || e !== this.turn) return;
			n.status === 401 && o(n.code), this.refusal.value = n.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
function al(e, t) {
	L(() => {
		let n = document.querySelector("main > .sheet");
		if (!n || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of n.querySelectorAll(e)) for (let e of il(i, t)) r.add(e);
			CSS.highlights.set(lc, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(n, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete(lc);
		};
	}, [e, t.join("\n")]);
}
// src/history/sheet/ItemSheet.tsx
function ol({ found: e }) {
	return x("section", {
		class: "sheet",
		"aria-label": B("items.sheet"),
		children: e ? x(sl, { found: e }, e.item.item_id) : x("div", {
			class: "empty",
			role: "status",
			children: x("p", { children: B("items.choose") })
		})
	});
}
function sl({ found: { item: e, at: t, contact_id: r, contact_name: i, snippets: a } }) {
	let o = P(!1), s = () => o.value = !1;
	return al(".item-text", a.flatMap(tl)), x(_, { children: [
		x("header", { children: [
			x(y, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: B("sheet.back"),
				onClick: () => w({ item: "" }),
				children: x(l, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: i || B("finds.customer")
			}),
			x("span", {
				class: "soft cut grow",
				children: [
					tr(e.kind),
					v(t),
					b(t)
				].join(", ")
			}),
			x(y, {
				bare: !0,
				icon: n,
				onClick: () => o.value = !0,
				children: B("contacts.open")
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
				children: x(ln, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && x(z, {
			summary: {
				contact_id: r,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), w({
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
function cl({ head: e, name: t }) {
	let r = P(!1), i = () => r.value = !1;
	return x(_, { children: [x(y, {
		bare: !0,
		icon: n,
		onClick: () => r.value = !0,
		children: B("contacts.open")
	}), r.value && x(z, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: x(tn, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			i(), w({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/sheet/Matches.tsx
var ll = [
	"message",
	"note",
	"notice"
];
function ul(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = re(async () => t ? T("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => ll.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = P(0), c = o[s.value];
	al([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), L(() => {
		s.value = 0;
	}, [t]), L(() => {
		let e = document.querySelector(`.sheet [data-seq="${c}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [c]);
	let l = (e) => s.value = (s.value + e + o.length) % o.length, [u = 1e400] = o, d = 2 * e.events.value.filter((e) => e.seq >= u).length;
	return {
		count: o.length,
		index: s.value,
		rows: d,
		move: l
	};
}
function dl({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : x("div", {
		class: "match-steps",
		children: [
			x("span", {
				role: "status",
				children: B("match.position", {
					index: t + 1,
					count: e
				})
			}),
			x(y, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: ot,
				iconLabel: B("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			x(y, {
				bare: !0,
				small: !0,
				icon: ot,
				iconLabel: B("match.next"),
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
	L(() => {
		let a = e !== "";
		return r.value = null, n.peek()?.head.session !== e && (n.value = null), a && Promise.all([T("GET /v1/records/{session}", { path: { session: e } }), dn(e)]).then(([t, r]) => {
			a && (n.value = {
				head: t,
				model: r,
				at: Date.now(),
				key: `${e} ${i.peek()}`
			});
		}, (e) => {
			let i = !(e instanceof t) || e.retryable;
			a && (r.value = i ? "silent" : e.code === "session_erased" ? "erased" : "gone", i || (n.value = null));
		}), () => {
			a = !1;
		};
	}, [
		e,
		i.value,
		R.value
	]);
	let a = () => i.value += 1, { value: o } = n;
	return x("section", {
		class: "sheet",
		"aria-label": B("sheet.title"),
		children: o ? x(ru, {
			read: o,
			onAgain: a
		}, o.key) : x("div", {
			class: "empty",
			role: "status",
			children: [
				e && x(y, {
					bare: !0,
					class: "back",
					onClick: () => w({ session: "" }),
					children: B("sheet.back")
				}),
				x("p", { children: B(r.value ? `sheet.${r.value}` : e ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && x(y, {
					onClick: a,
					children: B("sheet.again")
				})
			]
		})
	});
}
function ru({ read: { head: e, model: t, at: n }, onAgain: r }) {
	let { session: i, started: a, queue: o, service: s, state: c } = e, u = tu(t.events.value), d = co(e, u.nick), f = ul(t, O.value.q ?? ""), p = o ? N(o) : F(s);
	return x(_, { children: [
		x("header", { children: [
			x(y, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: B("sheet.back"),
				onClick: () => w({ session: "" }),
				children: x(l, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: d
			}),
			x(en, { channel: e.channel }),
			x("span", {
				class: "soft cut grow",
				children: [
					p,
					v(a),
					b(a)
				].join(", ")
			}),
			cr(t.events.value) && x("span", {
				class: "chip sample",
				children: B("sample")
			}),
			E() && I.value && x(cl, {
				head: e,
				name: d
			}),
			x(rn, { model: t }),
			x(on, { of: { session: i } }),
			x(m, {
				label: B("save.title"),
				icon: nt,
				worded: !0,
				children: ["json", "xml"].map((e) => x(y, {
					bare: !0,
					onClick: () => void ss(i, e).catch(r),
					children: B("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		x(iu, {
			head: e,
			all: u
		}),
		c !== "closed" && x("p", {
			class: "notice",
			children: [x("span", {
				class: "grow",
				children: B("sheet.open", { time: se(n) })
			}), x(y, {
				small: !0,
				onClick: r,
				children: B("sheet.reread")
			})]
		}),
		x(dl, { steps: f }),
		x(an, {
			model: t,
			pinned: f.rows
		})
	] });
}
function iu({ head: e, all: t }) {
	let n = (e) => e.map((e) => D(g(e))).join(", "), r = t.coaches.length ? B("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : j(t.waited)],
		["sum.talked", t.talked === null ? "" : j(t.talked)],
		["sum.result", C(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(k).join(", ")],
		["sum.person", i.map(([, e]) => D(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : x("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => x("div", { children: [x("dt", { children: B(e) }), x("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function au({ who: e }) {
	let t = at(() => new it(e, {
		store: new rt("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ue()
	}), []), n = at(() => new cc(), []);
	L(() => (t.start(), () => t.stop()), []), de(() => {
		J(O.value) || n.search(O.value);
	}), L(() => {
		R.peek() && O.peek().q && n.reload();
	}, [R.value]);
	let r = H(O.value) === "items", i = r ? "" : O.value.session ?? "", a = n.results.value.find(({ id: e }) => e === O.value.item), o = a && "found" in a ? a.found : void 0;
	return x(ce, {
		page: "history",
		socket: t,
		status: x("span", { children: ou() }),
		children: x("main", {
			class: `past ${i || o ? "reads" : ""}`,
			children: [
				x("h1", {
					class: "unseen",
					children: B("title")
				}),
				x(us, { finds: n }),
				r ? x(ol, { found: o }) : x(nu, { session: i })
			]
		})
	});
}
function ou() {
	let e = new Intl.DateTimeFormat(S.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = dr(O.value);
	return i && i !== n ? B("status.zones", {
		list: i,
		zone: r
	}) : B("status.zone", { zone: r });
}
// src/history/main.tsx
var su = document.getElementById("page");
await lt(navigator.languages, i), su && a(x(
	// src/history/History.tsx
	function() {
		let e = ae.value;
		return e ? x(au, { who: e }, e.agent) : x(tt, {});
	},
	{}
), su);
