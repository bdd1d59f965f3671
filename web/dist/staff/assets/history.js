import { An as e, Bt as t, Dn as n, F as r, Ft as i, Gt as a, Hn as o, Ht as s, It as c, J as l, Jn as u, Jt as d, Kn as f, Lt as p, Mn as m, Mt as h, Nn as ee, Nt as te, On as g, P as _, Rn as v, Rt as ne, S as re, Sn as y, X as ie, Xt as b, Z as ae, Zt as oe, _ as x, _n as se, _t as ce, a as le, c as ue, en as de, fn as et, ft as S, gn as tt, hn as C, ht as nt, i as w, in as rt, jn as it, jt as T, kn as E, ln as at, mn as ot, nn as D, o as st, ot as ct, p as O, qn as k, r as A, sn as lt, tn as ut, un as dt, vn as j, vt as en, yn as tn, zn as nn, zt as M } from "./shared.js";
import { b as rn, c as an, i as on, l as N, p as sn, t as cn } from "./channels.js";
import { a as ln, s as un, t as P } from "./contacts.js";
import { n as dn, r as F, t as er } from "./labels.js";
import { a as tr, b as nr, r as rr, t as ir } from "./talk.js";
// src/history/contribution.ts
function ar(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function or({ numerator: t, denominator: n = 1 }, r) {
	let i = t / n;
	if (!r || !Number.isFinite(i) || r === "count" && i === 1) return "";
	if (r === "milliseconds") return j(Math.round(i / 1e3));
	let a = r === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(e.value, {
		style: a,
		maximumFractionDigits: 1
	}).format(i);
}
function I(t, n) {
	try {
		return new Intl.DateTimeFormat(e.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: n
		}).format(new Date(t));
	} catch {
		return t;
	}
}
// src/history/i18n.ts
var L = g({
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
}, { de: () => n(() => import("./history-de.js"), [], import.meta.url) }), sr = "system.sample", cr = v(!1), R = (e) => e.some((e) => e.type === "created" && sr in e.data || e.type === "data" && sr in e.set), lr = [
	"agent",
	"queue",
	"service",
	"channel",
	"tag",
	"missed_deadline"
], z = {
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
], B = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", dr = (e) => B(e) === "figure" && e.zone || "", V = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function H(e) {
	let t = (t) => t === "tag" ? V(e) : [e[t] ?? ""].filter(Boolean);
	return z[B(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ei = [
	"open",
	"offline",
	"closed"
], U = /^\d{4}-\d{2}-\d{2}$/, ti = (e) => U.test(e);
function ni(e, t = 0) {
	if (!U.test(e)) return null;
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
function W(e, t) {
	let n = ni(t, +(e === "to"));
	return n ? ii(n) : "";
}
function G(e, t) {
	if (U.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ri(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ai(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function oi(e) {
	let t = new URLSearchParams(), n = B(e) !== "figure";
	for (let r of z[B(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ai(i);
				t.set(`contact.${e}`, n);
			} else n && U.test(i) && (r === "from" || r === "to") ? t.set(r, W(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function K({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(U.test(t) && t === e);
}
// src/history/finder/SearchField.tsx
var si = 1e3, q = () => c.value && !p() ? "contact" : "q";
function ci() {
	let e = o(null), t = q(), n = w.value[t] ?? "", r = t === "contact" ? "find" : B(w.value) === "items" ? "items" : "text";
	f(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => A({
		[t]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return T("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), i();
		},
		children: [
			T(en, {}),
			T("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: si,
				"aria-label": L(`${r}.label`),
				placeholder: L(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			T(_, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			}),
			t === "q" && T(li, {})
		]
	});
}
function li() {
	return T(x, {
		label: L("help.title"),
		icon: ct,
		form: !0,
		class: "bare",
		children: T("div", {
			class: "search-help",
			children: [T("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => T("div", { children: [T("dt", { children: T("code", { children: L(`help.${e}Example`) }) }), T("dd", { children: L(`help.${e}`) })] }, e)) }), T("p", {
				class: "soft",
				children: L("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var ui = (t, n) => {
	let r = G(t, n);
	if (!r) return n;
	let i = new Date(`${r}T12:00:00`), a = {
		day: "numeric",
		month: "short",
		...i.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(e.value, a).format(i);
}, di = (e) => e === "web" ? L("filter.web") : i(e);
function ea(e, n, r = "") {
	switch (e) {
		case "from":
		case "to": return L(`filter.${e}Is`, { day: r && !ti(n) ? I(n, r) : ui(e, n) });
		case "agent":
		case "bot": return h(n);
		case "queue": return M(n);
		case "service": return s(n);
		case "unit": return dt(n);
		case "channel": return di(n);
		case "tag": return a(n);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(n) ? L(`state.${n}`) : n;
		case "missed_deadline": {
			let e = ur.find((e) => e === n);
			return e ? L(`missed.${e}`) : n;
		}
		case "disposition": return t(n);
		case "time": return n === "business" ? L("figure.business") : "";
		case "metric":
		case "part":
		case "of":
		case "service_level": return "";
		case "q":
		case "contact":
		case "zone": return n;
	}
}
function ta() {
	let e = H(w.value).filter(([e]) => e !== q());
	return T(k, { children: e.map(([e, t]) => {
		let n = ea(e, t), r = L("filter.away", { filter: `${L(`filter.${e}`)} ${E(n)}` });
		return T("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => A(function(e, t, n) {
				let r = t === "tag" ? V(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(w.value, e, t), { step: !0 }),
			children: [T("span", {
				dir: "auto",
				children: n
			}), T(l, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function na({ text: e }) {
	let { contacts: t } = un(e), n = m(null), r = () => n.value = null;
	return T(k, { children: [t.length > 0 && T("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => T("li", { children: T("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				T(S, {}),
				T("b", {
					class: "cut",
					dir: "auto",
					children: dn(e)
				}),
				T("span", {
					class: "cut soft",
					dir: "auto",
					children: er(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && T(P, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), A({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Figure.tsx
function ra() {
	let e = w.value;
	return T(k, { children: [T("header", {
		class: "figure-heading",
		children: [T("div", {
			class: "grow",
			children: [T("p", {
				class: "small-text soft",
				children: L("figure.title")
			}), T("h2", {
				dir: "auto",
				children: e.label ?? dt(e.metric ?? "")
			})]
		}), T(_, {
			small: !0,
			onClick: () => A(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: L("figure.leave")
		})]
	}), T("ul", {
		class: "chips",
		"aria-label": L("figure.filters"),
		children: H(e).map(([t, n]) => {
			let r = ea(t, n, e.zone);
			return r && T("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var ia = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], aa = 8;
function oa() {
	return T(x, {
		label: L("filter.add"),
		icon: nt,
		worded: !0,
		form: !0,
		class: "add",
		children: T(sa, { held: w.value }, JSON.stringify(w.value))
	});
}
function sa({ held: e }) {
	let t = m(e.agent ? h(e.agent) : ""), n = m(""), i = (c.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), a = B(e) === "items", o = (t) => {
		let r = new FormData(t), o = (e) => String(r.get(e) ?? "").trim(), s = o("agent"), c = tr(i, s);
		if (s && i.length && !c) {
			n.value = L("filter.unknown", { name: E(s) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = ia.filter((e) => r.has(e)).map((e) => [e, o(e)]);
		A({
			...Object.fromEntries(l),
			from: W("from", o("from")),
			to: W("to", o("to")),
			...a ? {} : { agent: c?.value ?? s },
			tag: [...V(e), o("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return T("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), o(e.currentTarget);
		},
		children: [
			T("div", {
				class: "two",
				children: [T(r, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: G("from", e.from ?? "")
				}), T(r, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: G("to", e.to ?? "")
				})]
			}),
			!a && q() === "q" && T(r, {
				label: L("filter.contact"),
				hint: L("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!a && b.value && T(la, {
				agents: i,
				text: t,
				trouble: n
			}),
			!a && T(ca, { held: e }),
			T(_, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function ca({ held: e }) {
	let n = c.value, r = [...new Set(n?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(n?.channels ?? []).map(({ channel: e }) => e)], o = V(e), l = o.length < aa ? te().filter((e) => !o.includes(e)) : [], u = L("filter.any");
	return T("div", {
		class: "two",
		children: [
			T(J, {
				name: "queue",
				held: e,
				any: u,
				all: n?.queues.map(({ queue: e }) => [e, M(e)])
			}),
			T(J, {
				name: "service",
				held: e,
				any: u,
				all: n?.services.map(({ service: e }) => [e, s(e)])
			}),
			T(J, {
				name: "state",
				held: e,
				any: u,
				all: ei.map((e) => [e, L(`state.${e}`)])
			}),
			T(J, {
				name: "disposition",
				held: e,
				any: u,
				all: r.length ? r.map((e) => [e, t(e)]) : void 0
			}),
			p() && T(k, { children: [T(J, {
				name: "channel",
				held: e,
				any: u,
				all: i.map((e) => [e, di(e)])
			}), T(J, {
				name: "missed_deadline",
				held: e,
				any: u,
				all: ur.map((e) => [e, L(`deadline.${e}`)])
			})] }),
			l.length > 0 && T(J, {
				name: "tag",
				held: {},
				any: u,
				all: l.map((e) => [e, a(e)])
			})
		]
	});
}
function la({ agents: e, text: t, trouble: n }) {
	return T(rr, {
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
function J({ name: e, held: t, any: n, all: i }) {
	let a = t[e] ?? "", o = L(`filter.${e}`);
	if (!i) return T(r, {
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
	}), T(r, {
		label: o,
		name: e,
		choices: s,
		emptyLabel: n,
		value: a
	}, s.length);
}
// src/history/opening.ts
var ua = 20, da = 5, eo = 3, to = 200;
function no(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = on(e).events.find((e) => O(e) && t.some(({ party: t }) => t === e.by)), r = ((n && O(n)) ?? "").slice(0, to);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: R(e)
	};
}
async function ro(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < da && t(); r += 1) {
		let t = await d("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: ua,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || no(n).text) break;
		i = t.next;
	}
	return no(n);
}
var Y = [];
// src/history/finder/ResultLink.tsx
function io({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = w.value[e], o = se(r, Date.now()) < 2, s = dr(w.value);
	return T("li", { children: T("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...w.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), A({ [e]: t }, { step: !a }));
		},
		children: [
			T("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			T("time", {
				dateTime: r,
				title: s || tn(r),
				children: s ? I(r, s) : o ? `${C(r)}, ${y(r)}` : C(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function ao({ snippets: e }) {
	return T(k, { children: e.map(({ parts: e }, t) => T("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? T("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var oo = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", so = [
	"new",
	"open",
	"offline"
];
function co({ head: e, contribution: n }) {
	let { session: r, service: i, queue: a, agents: o, disposition: c, started: l, messages: u, state: d } = e, p = m(null);
	f(() => {
		let e = !0;
		return function(e, t) {
			let n = (Y.length < eo ? Promise.resolve() : Y.shift() ?? Promise.resolve()).then(() => rt(() => ro(e, t))).catch(() => null);
			return Y.push(n), n;
		}(r, () => e).then((t) => {
			e && t && (p.value = t, t.isSample && (cr.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		r,
		u,
		N.value
	]);
	let ee = a ? M(a) : s(i), te = c && t(c) || (so.includes(d) ? L(`state.${d}`) : ""), g = oo(e, p.value?.nick) || L("finds.customer");
	return T(io, {
		parameter: "session",
		id: r,
		title: g,
		at: l,
		children: [
			e.snippets?.length ? T(ao, { snippets: e.snippets }) : T("span", {
				class: "opening cut",
				dir: "auto",
				children: p.value?.text
			}),
			T("span", {
				class: "cut",
				children: [
					T(rn, { channel: e.channel }),
					" ",
					[ee, o.map(h).join(", ")].filter(Boolean).join(", ")
				]
			}),
			T("span", {
				class: "end",
				dir: "auto",
				children: n ? T("b", { children: n }) : te || L("finds.messages", { count: u })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function lo({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return T(io, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? T(ao, { snippets: r }) : T("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			T("span", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			T("span", {
				class: "end",
				children: F(e.kind)
			})
		]
	});
}
// src/history/save.ts
var uo = 500, es = 1e6, X = v(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${oe.peek()?.token ?? ""}` }, r = await fetch(new URL(e, lt), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new D(r.status, await r.json().catch(() => null));
		if (t === 8) throw new D(r?.status ?? 0);
		await at(250 * 2 ** t);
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
	let n = oi(e);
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
	let e = m(!1), t = (t) => {
		e.value = !1, is(w.value, t).catch(() => e.value = !0);
	};
	return X.value ? T("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), T(_, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : T(k, { children: [e.value && T("span", {
		role: "alert",
		children: L("save.failed")
	}), T(x, {
		label: L("save.title"),
		icon: ae,
		worded: !0,
		children: [T(_, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), T(_, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ss() {
	return T("fieldset", {
		class: "switch views",
		children: [T("legend", {
			class: "unseen",
			children: L("view.title")
		}), ["conversations", "items"].map((e) => T("label", { children: [T("input", {
			type: "radio",
			name: "view",
			checked: B(w.value) === e,
			onChange: () => A({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), L(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function cs({ finds: e }) {
	let t = !K(w.value), n = t ? e.results.value : [], r = B(w.value), i = function(e) {
		let t = re(async () => e ? d("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(w.value.metric ?? "");
	return T("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			T(r === "figure" ? ra : ls, {}),
			T("div", {
				class: "count-line",
				children: [
					T("span", {
						role: "status",
						children: t && us(e)
					}),
					cr.value && T("span", {
						class: "chip sample",
						children: L("sample")
					}),
					n.length > 0 && r === "conversations" && T(os, {})
				]
			}),
			T("div", {
				role: "status",
				children: [e.completeFrom.value && T("p", {
					class: "notice",
					children: L("finds.incomplete", { time: tt(e.completeFrom.value) })
				}), e.unlisted.value > 0 && T("p", {
					class: "notice",
					children: L("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			T("div", {
				class: "roll-list",
				children: [
					T(ds, { finds: e }),
					T("ul", { children: n.map((e) => "head" in e ? T(co, {
						head: e.head,
						contribution: e.share && or(e.share, i)
					}, e.id) : T(lo, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && T(ec, { finds: e })
				]
			})
		]
	});
}
function ls() {
	let { q: e, contact: t } = w.value, n = B(w.value) === "items";
	return T(k, { children: [
		T(ci, {}),
		(n || p() && b.value) && T(ss, {}),
		p() && !n && T(na, { text: t ?? e ?? "" }),
		T("div", {
			class: "chips",
			children: [T(ta, {}), T(oa, {})]
		})
	] });
}
function us({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return L(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? L("finds.some", { count: i }) : L(B(w.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ds({ finds: e }) {
	let t = B(w.value), n = H(w.value).length > 0, r = n && t !== "figure" && T(_, {
		onClick: () => A(Object.fromEntries(z[t].map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (K(w.value)) return T($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = T(_, {
				onClick: () => void e.reload(),
				children: L("sheet.again")
			});
			return T($, {
				title: L("finds.unavailable"),
				how: L("finds.unavailableHow"),
				more: t
			});
		}
		let o = L("finds.refusedHow", { detail: E((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? L("finds.badText") : o;
		return T($, {
			title: L("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : w.value.q ? "text.noneHow" : `${a}.${i}How`;
	return T($, {
		title: L(`${a}.${i}`),
		how: L(o),
		more: r
	});
}
function $({ title: e, how: t, more: n }) {
	return T("div", {
		class: "empty",
		role: "status",
		children: [
			T("p", { children: T("b", { children: e }) }),
			T("p", { children: t }),
			n
		]
	});
}
function ec({ finds: e }) {
	let t = o(null);
	return f(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), T("div", {
		ref: t,
		class: "more",
		children: T(_, {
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
			share: ar(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => ac(t) - ac(e)) : [...r.values()];
}
var ac = (e) => Date.parse("head" in e ? e.head.started : e.found.at), oc = class {
	constructor() {
		this.results = v([]), this.state = v("asks"), this.refusal = v(null), this.total = v(null), this.completeFrom = v(""), this.unlisted = v(0), this.isSlow = v(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [B(e), oi(e).toString()];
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
			let i = await rt(() => rc(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = ic(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof D) || e !== this.turn) return;
			t.status === 401 && de(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
	f(() => {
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
	return T("section", {
		class: "sheet",
		"aria-label": L("items.sheet"),
		children: e ? T(al, { found: e }, e.item.item_id) : T("div", {
			class: "empty",
			role: "status",
			children: T("p", { children: L("items.choose") })
		})
	});
}
function al({ found: { item: e, at: t, contact_id: n, contact_name: r, snippets: i } }) {
	let a = m(!1), o = () => a.value = !1;
	return rl(".item-text", i.flatMap(dc)), T(k, { children: [
		T("header", { children: [
			T(_, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => A({ item: "" }),
				children: T(ce, { class: "back-arrow" })
			}),
			T("h2", {
				class: "cut",
				dir: "auto",
				children: r || L("finds.customer")
			}),
			T("span", {
				class: "soft cut grow",
				children: [
					F(e.kind),
					C(t),
					y(t)
				].join(", ")
			}),
			T(_, {
				bare: !0,
				icon: S,
				onClick: () => a.value = !0,
				children: L("contacts.open")
			})
		] }),
		T("article", {
			class: "item-text",
			tabIndex: 0,
			children: [T("h3", {
				dir: "auto",
				children: e.title
			}), T("p", {
				dir: "auto",
				children: T(nr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		a.value && T(P, {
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
function ol({ head: e, name: t }) {
	let n = m(!1), r = () => n.value = !1;
	return T(k, { children: [T(_, {
		bare: !0,
		icon: S,
		onClick: () => n.value = !0,
		children: L("contacts.open")
	}), n.value && T(P, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: T(sn, {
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
var sl = [
	"message",
	"note",
	"notice"
];
function cl(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = re(async () => t ? d("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => sl.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = m(0), c = o[s.value];
	rl([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), f(() => {
		s.value = 0;
	}, [t]), f(() => {
		let e = document.querySelector(`.sheet [data-seq="${c}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [c]);
	let l = (e) => s.value = (s.value + e + o.length) % o.length, [u = 1e400] = o, p = 2 * e.events.value.filter((e) => e.seq >= u).length;
	return {
		count: o.length,
		index: s.value,
		rows: p,
		move: l
	};
}
function ll({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : T("div", {
		class: "match-steps",
		children: [
			T("span", {
				role: "status",
				children: L("match.position", {
					index: t + 1,
					count: e
				})
			}),
			T(_, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: ie,
				iconLabel: L("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			T(_, {
				bare: !0,
				small: !0,
				icon: ie,
				iconLabel: L("match.next"),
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
	let t = m(null), n = m(null), r = m(0);
	f(() => {
		let i = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), i && Promise.all([d("GET /v1/records/{session}", { path: { session: e } }), ir(e)]).then(([n, a]) => {
			i && (t.value = {
				head: n,
				model: a,
				at: Date.now(),
				key: `${e} ${r.peek()}`
			});
		}, (e) => {
			let r = !(e instanceof D) || e.retryable;
			i && (n.value = r ? "silent" : e.code === "session_erased" ? "erased" : "gone", r || (t.value = null));
		}), () => {
			i = !1;
		};
	}, [
		e,
		r.value,
		N.value
	]);
	let i = () => r.value += 1, { value: a } = t;
	return T("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: a ? T(tu, {
			read: a,
			onAgain: i
		}, a.key) : T("div", {
			class: "empty",
			role: "status",
			children: [
				e && T(_, {
					bare: !0,
					class: "back",
					onClick: () => A({ session: "" }),
					children: L("sheet.back")
				}),
				T("p", { children: L(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && T(_, {
					onClick: i,
					children: L("sheet.again")
				})
			]
		})
	});
}
function tu({ read: { head: e, model: t, at: n }, onAgain: r }) {
	let { session: i, started: a, queue: o, service: c, state: l } = e, u = dl(t.events.value), d = oo(e, u.nick) || L("finds.customer"), f = cl(t, w.value.q ?? ""), m = o ? M(o) : s(c);
	return T(k, { children: [
		T("header", { children: [
			T(_, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => A({ session: "" }),
				children: T(ce, { class: "back-arrow" })
			}),
			T("h2", {
				class: "cut",
				dir: "auto",
				children: d
			}),
			T(rn, { channel: e.channel }),
			T("span", {
				class: "soft cut grow",
				children: [
					m,
					C(a),
					y(a)
				].join(", ")
			}),
			R(t.events.value) && T("span", {
				class: "chip sample",
				children: L("sample")
			}),
			p() && b.value && T(ol, {
				head: e,
				name: d
			}),
			T(an, { model: t }),
			T(ln, { of: { session: i } }),
			T(x, {
				label: L("save.title"),
				icon: ae,
				worded: !0,
				children: ["json", "xml"].map((e) => T(_, {
					bare: !0,
					onClick: () => void as(i, e).catch(r),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		T(nu, {
			head: e,
			all: u
		}),
		l !== "closed" && T("p", {
			class: "notice",
			children: [T("span", {
				class: "grow",
				children: L("sheet.open", { time: ot(n) })
			}), T(_, {
				small: !0,
				onClick: r,
				children: L("sheet.reread")
			})]
		}),
		T(ll, { steps: f }),
		T(cn, {
			model: t,
			pinned: f.rows
		})
	] });
}
function nu({ head: e, all: n }) {
	let r = (e) => e.map((e) => E(h(e))).join(", "), i = n.coaches.length ? L("sum.coached", {
		agents: r(n.agents),
		coaches: r(n.coaches)
	}) : r(n.agents), o = Object.entries(e.contact).filter(([e]) => e !== "name"), s = [
		["sum.waited", n.waited === null ? "" : j(n.waited)],
		["sum.talked", n.talked === null ? "" : j(n.talked)],
		["sum.result", t(e.disposition ?? n.result)],
		["sum.by", i],
		["sum.tags", (e.tags ?? []).map(a).join(", ")],
		["sum.person", o.map(([, e]) => E(e)).join(", ")]
	];
	return s.every(([, e]) => !e) ? null : T("dl", {
		class: "figures",
		children: s.filter(([, e]) => e).map(([e, t]) => T("div", { children: [T("dt", { children: L(e) }), T("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ru({ who: e }) {
	let t = nn(() => new le(e, {
		store: new ut("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void ne()
	}), []), n = nn(() => new oc(), []);
	f(() => (t.start(), () => t.stop()), []), ee(() => {
		K(w.value) || n.search(w.value);
	}), f(() => {
		N.peek() && w.peek().q && n.reload();
	}, [N.value]);
	let r = B(w.value) === "items", i = r ? "" : w.value.session ?? "", a = n.results.value.find(({ id: e }) => e === w.value.item), o = a && "found" in a ? a.found : void 0;
	return T(ue, {
		page: "history",
		socket: t,
		status: T("span", { children: iu() }),
		children: T("main", {
			class: `past ${i || o ? "reads" : ""}`,
			children: [
				T("h1", {
					class: "unseen",
					children: L("title")
				}),
				T(cs, { finds: n }),
				r ? T(il, { found: o }) : T(eu, { session: i })
			]
		})
	});
}
function iu() {
	let t = new Intl.DateTimeFormat(e.value, { timeZoneName: "short" }), n = t.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: r } = t.resolvedOptions(), i = r === n ? n : `${r} (${n})`, a = dr(w.value);
	return a && a !== r ? L("status.zones", {
		list: a,
		zone: i
	}) : L("status.zone", { zone: i });
}
// src/history/main.tsx
var au = document.getElementById("page");
await it(navigator.languages, et), au && u(T(
	// src/history/History.tsx
	function() {
		let e = oe.value;
		return e ? T(ru, { who: e }, e.agent) : T(st, {});
	},
	{}
), au);
