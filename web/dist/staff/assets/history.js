import { $t as e, A as t, At as n, Bn as r, Bt as i, Cn as a, Dn as o, Dt as s, En as c, Et as l, Ft as u, Gt as d, Hn as f, In as p, K as m, Kt as h, Lt as g, Mn as _, Mt as v, Nn as y, Nt as ee, Ot as te, Pt as b, Qt as ne, S as re, Sn as ie, Tn as ae, Ut as x, Vn as S, W as oe, Xt as se, Yt as ce, Zt as C, _n as w, a as le, an as ue, c as de, dn as et, f as T, fn as tt, ft as E, h as nt, i as D, in as rt, j as O, jt as k, ln as it, mn as at, nn as ot, nt as st, o as ct, pn as A, pt as lt, q as ut, r as j, sn as dt, st as M, un as N, ut as en, wn as P, xn as tn } from "./shared.js";
import { c as F, f as nn, i as rn, t as an, y as on } from "./channels.js";
import { a as sn, s as cn, t as I } from "./contacts.js";
import { n as ln, r as un, t as dn } from "./labels.js";
import { a as er, b as tr, r as nr, t as rr } from "./talk.js";
// src/history/contribution.ts
function ir(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function ar({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return A(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(P.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function or(e, t) {
	try {
		return new Intl.DateTimeFormat(P.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var L = ie({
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
}, { de: () => tn(() => import("./history-de.js"), [], import.meta.url) }), sr = "system.sample", cr = _(!1), lr = (e) => e.some((e) => e.type === "created" && sr in e.data || e.type === "data" && sr in e.set), ur = [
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
var ci = 1e3, K = () => k.value && !v() ? "contact" : "q";
function li() {
	let e = p(null), n = K(), i = D.value[n] ?? "", a = n === "contact" ? "find" : z(D.value) === "items" ? "items" : "text";
	r(() => {
		e.current && e.current.value !== i && (e.current.value = i);
	}, [i]);
	let o = () => j({
		[n]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return l("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), o();
		},
		children: [
			l(lt, {}),
			l("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: ci,
				"aria-label": L(`${a}.label`),
				placeholder: L(`${a}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && i && o();
				}
			}),
			l(t, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			}),
			n === "q" && l(ui, {})
		]
	});
}
function ui() {
	return l(T, {
		label: L("help.title"),
		icon: st,
		form: !0,
		class: "bare",
		children: l("div", {
			class: "search-help",
			children: [l("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => l("div", { children: [l("dt", { children: l("code", { children: L(`help.${e}Example`) }) }), l("dd", { children: L(`help.${e}`) })] }, e)) }), l("p", {
				class: "soft",
				children: L("help.more")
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
	return new Intl.DateTimeFormat(P.value, i).format(r);
}, ea = (e) => e === "web" ? L("filter.web") : n(e);
function ta(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return L(`filter.${e}Is`, { day: n && !ni(t) ? or(t, n) : di(e, t) });
		case "agent":
		case "bot": return s(t);
		case "queue": return b(t);
		case "service": return g(t);
		case "unit": return ue(t);
		case "channel": return ea(t);
		case "tag": return i(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? L(`state.${t}`) : t;
		case "missed_deadline": {
			let e = dr.find((e) => e === t);
			return e ? L(`missed.${e}`) : t;
		}
		case "disposition": return u(t);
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
function na() {
	let e = V(D.value).filter(([e]) => e !== K());
	return l(S, { children: e.map(([e, t]) => {
		let n = ta(e, t), r = L("filter.away", { filter: `${L(`filter.${e}`)} ${a(n)}` });
		return l("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => j(function(e, t, n) {
				let r = t === "tag" ? B(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(D.value, e, t), { step: !0 }),
			children: [l("span", {
				dir: "auto",
				children: n
			}), l(oe, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ra({ text: e }) {
	let { contacts: t } = cn(e), n = c(null), r = () => n.value = null;
	return l(S, { children: [t.length > 0 && l("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => l("li", { children: l("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				l(M, {}),
				l("b", {
					class: "cut",
					dir: "auto",
					children: ln(e)
				}),
				l("span", {
					class: "cut soft",
					dir: "auto",
					children: dn(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && l(I, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), j({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Figure.tsx
function ia() {
	let e = D.value;
	return l(S, { children: [l("header", {
		class: "figure-heading",
		children: [l("div", {
			class: "grow",
			children: [l("p", {
				class: "small-text soft",
				children: L("figure.title")
			}), l("h2", {
				dir: "auto",
				children: e.label ?? ue(e.metric ?? "")
			})]
		}), l(t, {
			small: !0,
			onClick: () => j(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: L("figure.leave")
		})]
	}), l("ul", {
		class: "chips",
		"aria-label": L("figure.filters"),
		children: V(e).map(([t, n]) => {
			let r = ta(t, n, e.zone);
			return r && l("li", {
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
	return l(T, {
		label: L("filter.add"),
		icon: en,
		worded: !0,
		form: !0,
		class: "add",
		children: l(ca, { held: D.value }, JSON.stringify(D.value))
	});
}
function ca({ held: e }) {
	let n = c(e.agent ? s(e.agent) : ""), r = c(""), i = (k.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), o = z(e) === "items", u = (t) => {
		let n = new FormData(t), s = (e) => String(n.get(e) ?? "").trim(), c = s("agent"), l = er(i, c);
		if (c && i.length && !l) {
			r.value = L("filter.unknown", { name: a(c) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let u = aa.filter((e) => n.has(e)).map((e) => [e, s(e)]);
		j({
			...Object.fromEntries(u),
			from: U("from", s("from")),
			to: U("to", s("to")),
			...o ? {} : { agent: l?.value ?? c },
			tag: [...B(e), s("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return l("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), u(e.currentTarget);
		},
		children: [
			l("div", {
				class: "two",
				children: [l(O, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: W("from", e.from ?? "")
				}), l(O, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: W("to", e.to ?? "")
				})]
			}),
			!o && K() === "q" && l(O, {
				label: L("filter.contact"),
				hint: L("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!o && d.value && l(ua, {
				agents: i,
				text: n,
				trouble: r
			}),
			!o && l(la, { held: e }),
			l(t, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function la({ held: e }) {
	let t = k.value, n = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), r = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], a = B(e), o = a.length < oa ? te().filter((e) => !a.includes(e)) : [], s = L("filter.any");
	return l("div", {
		class: "two",
		children: [
			l(q, {
				name: "queue",
				held: e,
				any: s,
				all: t?.queues.map(({ queue: e }) => [e, b(e)])
			}),
			l(q, {
				name: "service",
				held: e,
				any: s,
				all: t?.services.map(({ service: e }) => [e, g(e)])
			}),
			l(q, {
				name: "state",
				held: e,
				any: s,
				all: ti.map((e) => [e, L(`state.${e}`)])
			}),
			l(q, {
				name: "disposition",
				held: e,
				any: s,
				all: n.length ? n.map((e) => [e, u(e)]) : void 0
			}),
			v() && l(S, { children: [l(q, {
				name: "channel",
				held: e,
				any: s,
				all: r.map((e) => [e, ea(e)])
			}), l(q, {
				name: "missed_deadline",
				held: e,
				any: s,
				all: dr.map((e) => [e, L(`deadline.${e}`)])
			})] }),
			o.length > 0 && l(q, {
				name: "tag",
				held: {},
				any: s,
				all: o.map((e) => [e, i(e)])
			})
		]
	});
}
function ua({ agents: e, text: t, trouble: n }) {
	return l(nr, {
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
function q({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = L(`filter.${e}`);
	if (!r) return l(O, {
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
	}), l(O, {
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
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = rn(e).events.find((e) => nt(e) && t.some(({ party: t }) => t === e.by)), r = ((n && nt(n)) ?? "").slice(0, no);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: lr(e)
	};
}
async function io(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < eo && t(); r += 1) {
		let t = await x("GET /v1/sessions/{session}/events", {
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
function ao({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = D.value[e], o = tt(r, Date.now()) < 2, s = ei(D.value);
	return l("li", { children: l("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...D.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), j({ [e]: t }, { step: !a }));
		},
		children: [
			l("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			l("time", {
				dateTime: r,
				title: s || at(r),
				children: s ? or(r, s) : o ? `${N(r)}, ${w(r)}` : N(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function oo({ snippets: e }) {
	return l(S, { children: e.map(({ parts: e }, t) => l("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? l("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var Y = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", so = [
	"new",
	"open",
	"offline"
];
function co({ head: e, contribution: t }) {
	let { session: n, service: i, queue: a, agents: o, disposition: d, started: f, messages: p, state: m } = e, h = c(null);
	r(() => {
		let e = !0;
		return function(e, t) {
			let n = (J.length < to ? Promise.resolve() : J.shift() ?? Promise.resolve()).then(() => ne(() => io(e, t))).catch(() => null);
			return J.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (h.value = t, t.isSample && (cr.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		n,
		p,
		F.value
	]);
	let _ = a ? b(a) : g(i), v = d && u(d) || (so.includes(m) ? L(`state.${m}`) : ""), y = Y(e, h.value?.nick) || L("finds.customer");
	return l(ao, {
		parameter: "session",
		id: n,
		title: y,
		at: f,
		children: [
			e.snippets?.length ? l(oo, { snippets: e.snippets }) : l("span", {
				class: "opening cut",
				dir: "auto",
				children: h.value?.text
			}),
			l("span", {
				class: "cut",
				children: [
					l(on, { channel: e.channel }),
					" ",
					[_, o.map(s).join(", ")].filter(Boolean).join(", ")
				]
			}),
			l("span", {
				class: "end",
				dir: "auto",
				children: t ? l("b", { children: t }) : v || L("finds.messages", { count: p })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function lo({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return l(ao, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? l(oo, { snippets: r }) : l("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			l("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			l("span", {
				class: "end",
				children: un(e.kind)
			})
		]
	});
}
// src/history/save.ts
var uo = 500, es = 1e6, X = _(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${h.peek()?.token ?? ""}` }, r = await fetch(new URL(e, ot), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new C(r.status, await r.json().catch(() => null));
		if (t === 8) throw new C(r?.status ?? 0);
		await rt(250 * 2 ** t);
	}
}
var ts = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof C && !t.retryable ? Z(e) : Promise.reject(t));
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
	let e = c(!1), n = (t) => {
		e.value = !1, is(D.value, t).catch(() => e.value = !0);
	};
	return X.value ? l("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), l(t, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : l(S, { children: [e.value && l("span", {
		role: "alert",
		children: L("save.failed")
	}), l(T, {
		label: L("save.title"),
		icon: ut,
		worded: !0,
		children: [l(t, {
			bare: !0,
			onClick: () => n("csv"),
			children: L("save.csv")
		}), l(t, {
			bare: !0,
			onClick: () => n("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ss() {
	return l("fieldset", {
		class: "switch views",
		children: [l("legend", {
			class: "unseen",
			children: L("view.title")
		}), ["conversations", "items"].map((e) => l("label", { children: [l("input", {
			type: "radio",
			name: "view",
			checked: z(D.value) === e,
			onChange: () => j({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), L(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function cs({ finds: e }) {
	let t = !G(D.value), n = t ? e.results.value : [], r = z(D.value), i = function(e) {
		let t = re(async () => e ? x("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(D.value.metric ?? "");
	return l("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			l(r === "figure" ? ia : ls, {}),
			l("div", {
				class: "count-line",
				children: [
					l("span", {
						role: "status",
						children: t && us(e)
					}),
					cr.value && l("span", {
						class: "chip sample",
						children: L("sample")
					}),
					n.length > 0 && r === "conversations" && l(os, {})
				]
			}),
			l("div", {
				role: "status",
				children: [e.completeFrom.value && l("p", {
					class: "notice",
					children: L("finds.incomplete", { time: et(e.completeFrom.value) })
				}), e.unlisted.value > 0 && l("p", {
					class: "notice",
					children: L("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			l("div", {
				class: "roll-list",
				children: [
					l(ds, { finds: e }),
					l("ul", { children: n.map((e) => "head" in e ? l(co, {
						head: e.head,
						contribution: e.share && ar(e.share, i)
					}, e.id) : l(lo, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && l(ec, { finds: e })
				]
			})
		]
	});
}
function ls() {
	let { q: e, contact: t } = D.value, n = z(D.value) === "items";
	return l(S, { children: [
		l(li, {}),
		(n || v() && d.value) && l(ss, {}),
		v() && !n && l(ra, { text: t ?? e ?? "" }),
		l("div", {
			class: "chips",
			children: [l(na, {}), l(sa, {})]
		})
	] });
}
function us({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return L(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? L("finds.some", { count: i }) : L(z(D.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ds({ finds: e }) {
	let n = z(D.value), r = V(D.value).length > 0, i = r && n !== "figure" && l(t, {
		onClick: () => j(Object.fromEntries(R[n].map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (G(D.value)) return l($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: i
	});
	if (e.state.value === "refused") {
		let { detail: n = "", title: r = "", code: o, field: s } = e.refusal.value ?? {};
		if (o === "search_unavailable") {
			let n = l(t, {
				onClick: () => void e.reload(),
				children: L("sheet.again")
			});
			return l($, {
				title: L("finds.unavailable"),
				how: L("finds.unavailableHow"),
				more: n
			});
		}
		let c = L("finds.refusedHow", { detail: a((n || r).replace(/\.$/, "")) }), u = o === "malformed_query" && s === "q" ? L("finds.badText") : c;
		return l($, {
			title: L("finds.refused"),
			how: u,
			more: i
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let o = r ? "none" : "empty", s = n === "items" ? "items" : "finds", c = n === "figure" ? "figure.noneHow" : D.value.q ? "text.noneHow" : `${s}.${o}How`;
	return l($, {
		title: L(`${s}.${o}`),
		how: L(c),
		more: i
	});
}
function $({ title: e, how: t, more: n }) {
	return l("div", {
		class: "empty",
		role: "status",
		children: [
			l("p", { children: l("b", { children: e }) }),
			l("p", { children: t }),
			n
		]
	});
}
function ec({ finds: e }) {
	let n = p(null);
	return r(() => {
		if (!n.current) return;
		let t = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return t.observe(n.current), () => t.disconnect();
	}, []), l("div", {
		ref: n,
		class: "more",
		children: l(t, {
			bare: !0,
			onClick: () => void e.more(),
			children: L("finds.more")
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
			let { records: e, erased: t, ...n } = await x("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await x("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await x("GET /v1/statistics/conversations", { query: e });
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
			share: ir(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => ac(t) - ac(e)) : [...r.values()];
}
var ac = (e) => Date.parse("head" in e ? e.head.started : e.found.at), oc = class {
	constructor() {
		e(this, "results", _([])), e(this, "state", _("asks")), e(this, "refusal", _(null)), e(this, "total", _(null)), e(this, "completeFrom", _("")), e(this, "unlisted", _(0)), e(this, "isSlow", _(!1)), e(this, "view", "conversations"), e(this, "asked", ""), e(this, "cursor", null), e(this, "turn", 0);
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
			let i = await ne(() => rc(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = ic(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof C) || e !== this.turn) return;
			t.status === 401 && ce(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
	r(() => {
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
	return l("section", {
		class: "sheet",
		"aria-label": L("items.sheet"),
		children: e ? l(al, { found: e }, e.item.item_id) : l("div", {
			class: "empty",
			role: "status",
			children: l("p", { children: L("items.choose") })
		})
	});
}
function al({ found: { item: e, at: n, contact_id: r, contact_name: i, snippets: a } }) {
	let o = c(!1), s = () => o.value = !1;
	return rl(".item-text", a.flatMap(dc)), l(S, { children: [
		l("header", { children: [
			l(t, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => j({ item: "" }),
				children: l(E, { class: "back-arrow" })
			}),
			l("h2", {
				class: "cut",
				dir: "auto",
				children: i || L("finds.customer")
			}),
			l("span", {
				class: "soft cut grow",
				children: [
					un(e.kind),
					N(n),
					w(n)
				].join(", ")
			}),
			l(t, {
				bare: !0,
				icon: M,
				onClick: () => o.value = !0,
				children: L("contacts.open")
			})
		] }),
		l("article", {
			class: "item-text",
			tabIndex: 0,
			children: [l("h3", {
				dir: "auto",
				children: e.title
			}), l("p", {
				dir: "auto",
				children: l(tr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && l(I, {
			summary: {
				contact_id: r,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), j({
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
function ol({ head: e, name: n }) {
	let r = c(!1), i = () => r.value = !1;
	return l(S, { children: [l(t, {
		bare: !0,
		icon: M,
		onClick: () => r.value = !0,
		children: L("contacts.open")
	}), r.value && l(I, {
		summary: {
			contact_id: e.contact_id,
			names: [n],
			identifiers: []
		},
		actions: l(nn, {
			session: e.session,
			name: n,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			i(), j({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/sheet/Matches.tsx
var sl = [
	"message",
	"note",
	"notice"
];
function cl(e, t) {
	let { session: n } = e, { seqs: i = [], words: a = [] } = re(async () => t ? x("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, o = new Set(e.events.value.filter(({ type: e }) => sl.includes(e)).map(({ seq: e }) => e)), s = i.filter((e) => o.has(e)), l = c(0), u = s[l.value];
	rl([
		"header h2",
		".figures dd",
		...s.map((e) => `[data-seq="${e}"]`)
	].join(), a), r(() => {
		l.value = 0;
	}, [t]), r(() => {
		let e = document.querySelector(`.sheet [data-seq="${u}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [u]);
	let d = (e) => l.value = (l.value + e + s.length) % s.length, [f = 1e400] = s, p = 2 * e.events.value.filter((e) => e.seq >= f).length;
	return {
		count: s.length,
		index: l.value,
		rows: p,
		move: d
	};
}
function ll({ steps: { count: e, index: n, move: r } }) {
	return e === 0 ? null : l("div", {
		class: "match-steps",
		children: [
			l("span", {
				role: "status",
				children: L("match.position", {
					index: n + 1,
					count: e
				})
			}),
			l(t, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: m,
				iconLabel: L("match.previous"),
				disabled: e < 2,
				onClick: () => r(-1)
			}),
			l(t, {
				bare: !0,
				small: !0,
				icon: m,
				iconLabel: L("match.next"),
				disabled: e < 2,
				onClick: () => r(1)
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
	let n = c(null), i = c(null), a = c(0);
	r(() => {
		let t = e !== "";
		return i.value = null, n.peek()?.head.session !== e && (n.value = null), t && Promise.all([x("GET /v1/records/{session}", { path: { session: e } }), rr(e)]).then(([e, r]) => {
			t && (n.value = {
				head: e,
				model: r,
				at: Date.now()
			});
		}, (e) => {
			let r = !(e instanceof C) || e.retryable;
			t && (i.value = r ? "silent" : e.code === "session_erased" ? "erased" : "gone", r || (n.value = null));
		}), () => {
			t = !1;
		};
	}, [e, a.value]);
	let o = () => a.value += 1, { value: s } = n;
	return l("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: s ? l(tu, {
			read: s,
			onAgain: o
		}, s.at) : l("div", {
			class: "empty",
			role: "status",
			children: [
				e && l(t, {
					bare: !0,
					class: "back",
					onClick: () => j({ session: "" }),
					children: L("sheet.back")
				}),
				l("p", { children: L(i.value ? `sheet.${i.value}` : e ? "sheet.loads" : "sheet.choose") }),
				i.value === "silent" && l(t, {
					onClick: o,
					children: L("sheet.again")
				})
			]
		})
	});
}
function tu({ read: { head: e, model: n, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: u } = e, f = dl(n.events.value), p = Y(e, f.nick) || L("finds.customer"), m = cl(n, D.value.q ?? ""), h = s ? b(s) : g(c);
	return l(S, { children: [
		l("header", { children: [
			l(t, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => j({ session: "" }),
				children: l(E, { class: "back-arrow" })
			}),
			l("h2", {
				class: "cut",
				dir: "auto",
				children: p
			}),
			l(on, { channel: e.channel }),
			l("span", {
				class: "soft cut grow",
				children: [
					h,
					N(o),
					w(o)
				].join(", ")
			}),
			lr(n.events.value) && l("span", {
				class: "chip sample",
				children: L("sample")
			}),
			v() && d.value && l(ol, {
				head: e,
				name: p
			}),
			l(sn, { of: { session: a } }),
			l(T, {
				label: L("save.title"),
				icon: ut,
				worded: !0,
				children: ["json", "xml"].map((e) => l(t, {
					bare: !0,
					onClick: () => void as(a, e).catch(i),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		l(nu, {
			head: e,
			all: f
		}),
		u !== "closed" && l("p", {
			class: "notice",
			children: [l("span", {
				class: "grow",
				children: L("sheet.open", { time: it(r) })
			}), l(t, {
				small: !0,
				onClick: i,
				children: L("sheet.reread")
			})]
		}),
		l(ll, { steps: m }),
		l(an, {
			model: n,
			pinned: m.rows
		})
	] });
}
function nu({ head: e, all: t }) {
	let n = (e) => e.map((e) => a(s(e))).join(", "), r = t.coaches.length ? L("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), o = Object.entries(e.contact).filter(([e]) => e !== "name"), c = [
		["sum.waited", t.waited === null ? "" : A(t.waited)],
		["sum.talked", t.talked === null ? "" : A(t.talked)],
		["sum.result", u(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(i).join(", ")],
		["sum.person", o.map(([, e]) => a(e)).join(", ")]
	];
	return c.every(([, e]) => !e) ? null : l("dl", {
		class: "figures",
		children: c.filter(([, e]) => e).map(([e, t]) => l("div", { children: [l("dt", { children: L(e) }), l("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ru({ who: e }) {
	let t = y(() => new le(e, {
		store: new se("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ee()
	}), []), n = y(() => new oc(), []);
	r(() => (t.start(), () => t.stop()), []), o(() => {
		G(D.value) || n.search(D.value);
	}), r(() => {
		F.peek() && D.peek().q && n.reload();
	}, [F.value]);
	let i = z(D.value) === "items", a = i ? "" : D.value.session ?? "", s = n.results.value.find(({ id: e }) => e === D.value.item), c = s && "found" in s ? s.found : void 0;
	return l(de, {
		page: "history",
		socket: t,
		status: l("span", { children: iu() }),
		children: l("main", {
			class: `past ${a || c ? "reads" : ""}`,
			children: [
				l("h1", {
					class: "unseen",
					children: L("title")
				}),
				l(cs, { finds: n }),
				i ? l(il, { found: c }) : l(eu, { session: a })
			]
		})
	});
}
function iu() {
	let e = new Intl.DateTimeFormat(P.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ei(D.value);
	return i && i !== n ? L("status.zones", {
		list: i,
		zone: r
	}) : L("status.zone", { zone: r });
}
// src/history/main.tsx
var au = document.getElementById("page");
await ae(navigator.languages, dt), au && f(l(
	// src/history/History.tsx
	function() {
		let e = h.value;
		return e ? l(ru, { who: e }, e.agent) : l(ct, {});
	},
	{}
), au);
