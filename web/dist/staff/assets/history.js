import { $t as e, An as t, At as n, Dn as r, En as i, F as a, Ft as o, Gn as s, It as c, J as l, Kn as u, Ln as d, Lt as f, Mn as p, Mt as m, On as h, P as g, Pt as ee, Rn as te, Rt as _, S as ne, Sn as v, Vn as re, Vt as y, Wt as b, X as ie, Xt as ae, Yt as x, Z as oe, _n as se, _t as ce, a as le, c as ue, dt as S, en as de, f as C, fn as et, gn as tt, gt as nt, h as rt, hn as w, i as T, in as E, jn as D, jt as O, kn as k, ln as it, mn as at, mt as ot, o as st, ot as ct, qn as lt, qt as A, r as j, rn as ut, sn as dt, tn as M, un as en, vn as N, yn as tn, zt as P } from "./shared.js";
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
	if (n === "milliseconds") return N(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(k.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function or(e, t) {
	try {
		return new Intl.DateTimeFormat(k.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var L = r({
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
}, { de: () => i(() => import("./history-de.js"), [], import.meta.url) }), sr = "system.sample", cr = d(!1), lr = (e) => e.some((e) => e.type === "created" && sr in e.data || e.type === "data" && sr in e.set), R = [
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
		...R,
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
		...R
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
var si = 1e3, q = () => o.value && !c() ? "contact" : "q";
function ci() {
	let e = re(null), t = q(), r = T.value[t] ?? "", i = t === "contact" ? "find" : B(T.value) === "items" ? "items" : "text";
	s(() => {
		e.current && e.current.value !== r && (e.current.value = r);
	}, [r]);
	let a = () => j({
		[t]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return n("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), a();
		},
		children: [
			n(ce, {}),
			n("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: si,
				"aria-label": L(`${i}.label`),
				placeholder: L(`${i}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && r && a();
				}
			}),
			n(g, {
				type: "submit",
				bare: !0,
				small: !0,
				children: L("find.go")
			}),
			t === "q" && n(li, {})
		]
	});
}
function li() {
	return n(C, {
		label: L("help.title"),
		icon: ct,
		form: !0,
		class: "bare",
		children: n("div", {
			class: "search-help",
			children: [n("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => n("div", { children: [n("dt", { children: n("code", { children: L(`help.${e}Example`) }) }), n("dd", { children: L(`help.${e}`) })] }, e)) }), n("p", {
				class: "soft",
				children: L("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var ui = (e, t) => {
	let n = G(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(k.value, i).format(r);
}, di = (e) => e === "web" ? L("filter.web") : ee(e);
function ea(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return L(`filter.${e}Is`, { day: n && !ti(t) ? or(t, n) : ui(e, t) });
		case "agent":
		case "bot": return O(t);
		case "queue": return _(t);
		case "service": return y(t);
		case "unit": return en(t);
		case "channel": return di(t);
		case "tag": return b(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? L(`state.${t}`) : t;
		case "missed_deadline": {
			let e = ur.find((e) => e === t);
			return e ? L(`missed.${e}`) : t;
		}
		case "disposition": return P(t);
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
function ta() {
	let e = H(T.value).filter(([e]) => e !== q());
	return n(u, { children: e.map(([e, t]) => {
		let r = ea(e, t), i = L("filter.away", { filter: `${L(`filter.${e}`)} ${h(r)}` });
		return n("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => j(function(e, t, n) {
				let r = t === "tag" ? V(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(T.value, e, t), { step: !0 }),
			children: [n("span", {
				dir: "auto",
				children: r
			}), n(l, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function na({ text: e }) {
	let { contacts: t } = cn(e), r = D(null), i = () => r.value = null;
	return n(u, { children: [t.length > 0 && n("ul", {
		class: "contact-hits",
		"aria-label": L("contacts.title"),
		children: t.map((e) => n("li", { children: n("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				n(S, {}),
				n("b", {
					class: "cut",
					dir: "auto",
					children: ln(e)
				}),
				n("span", {
					class: "cut soft",
					dir: "auto",
					children: dn(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && n(I, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), j({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function ra() {
	let e = T.value;
	return n(u, { children: [n("header", {
		class: "figure-heading",
		children: [n("div", {
			class: "grow",
			children: [n("p", {
				class: "small-text soft",
				children: L("figure.title")
			}), n("h2", {
				dir: "auto",
				children: e.label ?? en(e.metric ?? "")
			})]
		}), n(g, {
			small: !0,
			onClick: () => j(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: L("figure.leave")
		})]
	}), n("ul", {
		class: "chips",
		"aria-label": L("figure.filters"),
		children: H(e).map(([t, r]) => {
			let i = ea(t, r, e.zone);
			return i && n("li", {
				class: "chip",
				dir: "auto",
				children: i
			}, `${t} ${r}`);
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
	return n(C, {
		label: L("filter.add"),
		icon: ot,
		worded: !0,
		form: !0,
		class: "add",
		children: n(sa, { held: T.value }, JSON.stringify(T.value))
	});
}
function sa({ held: e }) {
	let t = D(e.agent ? O(e.agent) : ""), r = D(""), i = (o.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = B(e) === "items", c = (t) => {
		let n = new FormData(t), a = (e) => String(n.get(e) ?? "").trim(), o = a("agent"), c = er(i, o);
		if (o && i.length && !c) {
			r.value = L("filter.unknown", { name: h(o) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = ia.filter((e) => n.has(e)).map((e) => [e, a(e)]);
		j({
			...Object.fromEntries(l),
			from: W("from", a("from")),
			to: W("to", a("to")),
			...s ? {} : { agent: c?.value ?? o },
			tag: [...V(e), a("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return n("form", {
		"aria-label": L("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), c(e.currentTarget);
		},
		children: [
			n("div", {
				class: "two",
				children: [n(a, {
					label: L("filter.from"),
					name: "from",
					type: "date",
					defaultValue: G("from", e.from ?? "")
				}), n(a, {
					label: L("filter.to"),
					name: "to",
					type: "date",
					defaultValue: G("to", e.to ?? "")
				})]
			}),
			!s && q() === "q" && n(a, {
				label: L("filter.contact"),
				hint: L("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!s && x.value && n(la, {
				agents: i,
				text: t,
				trouble: r
			}),
			!s && n(ca, { held: e }),
			n(g, {
				type: "submit",
				primary: !0,
				children: L("filter.go")
			})
		]
	});
}
function ca({ held: e }) {
	let t = o.value, r = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], a = V(e), s = a.length < aa ? m().filter((e) => !a.includes(e)) : [], l = L("filter.any");
	return n("div", {
		class: "two",
		children: [
			n(J, {
				name: "queue",
				held: e,
				any: l,
				all: t?.queues.map(({ queue: e }) => [e, _(e)])
			}),
			n(J, {
				name: "service",
				held: e,
				any: l,
				all: t?.services.map(({ service: e }) => [e, y(e)])
			}),
			n(J, {
				name: "state",
				held: e,
				any: l,
				all: ei.map((e) => [e, L(`state.${e}`)])
			}),
			n(J, {
				name: "disposition",
				held: e,
				any: l,
				all: r.length ? r.map((e) => [e, P(e)]) : void 0
			}),
			c() && n(u, { children: [n(J, {
				name: "channel",
				held: e,
				any: l,
				all: i.map((e) => [e, di(e)])
			}), n(J, {
				name: "missed_deadline",
				held: e,
				any: l,
				all: ur.map((e) => [e, L(`deadline.${e}`)])
			})] }),
			s.length > 0 && n(J, {
				name: "tag",
				held: {},
				any: l,
				all: s.map((e) => [e, b(e)])
			})
		]
	});
}
function la({ agents: e, text: t, trouble: r }) {
	return n(nr, {
		name: "agent",
		label: L("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, r.value = "";
		},
		trouble: r.value
	});
}
function J({ name: e, held: t, any: r, all: i }) {
	let o = t[e] ?? "", s = L(`filter.${e}`);
	if (!i) return n(a, {
		label: s,
		name: e,
		defaultValue: o
	});
	let c = i.map(([e = "", t = e]) => ({
		value: e,
		label: t
	}));
	return o && !c.some((e) => e.value === o) && c.push({
		value: o,
		label: o
	}), n(a, {
		label: s,
		name: e,
		choices: c,
		emptyLabel: r,
		value: o
	}, c.length);
}
// src/history/opening.ts
var ua = 20, da = 5, eo = 3, to = 200;
function no(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = rn(e).events.find((e) => rt(e) && t.some(({ party: t }) => t === e.by)), r = ((n && rt(n)) ?? "").slice(0, to);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: lr(e)
	};
}
async function ro(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < da && t(); r += 1) {
		let t = await A("GET /v1/sessions/{session}/events", {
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
function io({ parameter: e, id: t, title: r, at: i, children: a }) {
	let o = T.value[e], s = se(i, Date.now()) < 2, c = dr(T.value);
	return n("li", { children: n("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...T.value,
			[e]: t
		})}`,
		"aria-current": o === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), j({ [e]: t }, { step: !o }));
		},
		children: [
			n("b", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			n("time", {
				dateTime: i,
				title: c || tn(i),
				children: c ? or(i, c) : s ? `${w(i)}, ${v(i)}` : w(i)
			}),
			a
		]
	}) });
}
// src/history/finder/Snippets.tsx
function ao({ snippets: e }) {
	return n(u, { children: e.map(({ parts: e }, t) => n("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, r) => t ? n("mark", { children: e }, r) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var oo = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", so = [
	"new",
	"open",
	"offline"
];
function co({ head: e, contribution: t }) {
	let { session: r, service: i, queue: a, agents: o, disposition: c, started: l, messages: u, state: d } = e, f = D(null);
	s(() => {
		let e = !0;
		return function(e, t) {
			let n = (Y.length < eo ? Promise.resolve() : Y.shift() ?? Promise.resolve()).then(() => ut(() => ro(e, t))).catch(() => null);
			return Y.push(n), n;
		}(r, () => e).then((t) => {
			e && t && (f.value = t, t.isSample && (cr.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		r,
		u,
		F.value
	]);
	let p = a ? _(a) : y(i), m = c && P(c) || (so.includes(d) ? L(`state.${d}`) : ""), h = oo(e, f.value?.nick) || L("finds.customer");
	return n(io, {
		parameter: "session",
		id: r,
		title: h,
		at: l,
		children: [
			e.snippets?.length ? n(ao, { snippets: e.snippets }) : n("span", {
				class: "opening cut",
				dir: "auto",
				children: f.value?.text
			}),
			n("span", {
				class: "cut",
				children: [
					n(on, { channel: e.channel }),
					" ",
					[p, o.map(O).join(", ")].filter(Boolean).join(", ")
				]
			}),
			n("span", {
				class: "end",
				dir: "auto",
				children: t ? n("b", { children: t }) : m || L("finds.messages", { count: u })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function lo({ found: { item: e, at: t, contact_name: r, snippets: i } }) {
	return n(io, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			i.length > 0 ? n(ao, { snippets: i }) : n("span", {
				class: "opening cut",
				dir: "auto",
				children: e.text
			}),
			n("span", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			n("span", {
				class: "end",
				children: un(e.kind)
			})
		]
	});
}
// src/history/save.ts
var uo = 500, es = 1e6, X = d(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${ae.peek()?.token ?? ""}` }, r = await fetch(new URL(e, dt), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new M(r.status, await r.json().catch(() => null));
		if (t === 8) throw new M(r?.status ?? 0);
		await it(250 * 2 ** t);
	}
}
var ts = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof M && !t.retryable ? Z(e) : Promise.reject(t));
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
	let e = D(!1), t = (t) => {
		e.value = !1, is(T.value, t).catch(() => e.value = !0);
	};
	return X.value ? n("span", {
		class: "row",
		role: "status",
		children: [L("save.goes", { count: X.value.rows }), n(g, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: L("save.stop")
		})]
	}) : n(u, { children: [e.value && n("span", {
		role: "alert",
		children: L("save.failed")
	}), n(C, {
		label: L("save.title"),
		icon: oe,
		worded: !0,
		children: [n(g, {
			bare: !0,
			onClick: () => t("csv"),
			children: L("save.csv")
		}), n(g, {
			bare: !0,
			onClick: () => t("json"),
			children: L("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ss() {
	return n("fieldset", {
		class: "switch views",
		children: [n("legend", {
			class: "unseen",
			children: L("view.title")
		}), ["conversations", "items"].map((e) => n("label", { children: [n("input", {
			type: "radio",
			name: "view",
			checked: B(T.value) === e,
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
	let t = !K(T.value), r = t ? e.results.value : [], i = B(T.value), a = function(e) {
		let t = ne(async () => e ? A("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(T.value.metric ?? "");
	return n("section", {
		class: "finder",
		"aria-label": L("finds.title"),
		children: [
			n(i === "figure" ? ra : ls, {}),
			n("div", {
				class: "count-line",
				children: [
					n("span", {
						role: "status",
						children: t && us(e)
					}),
					cr.value && n("span", {
						class: "chip sample",
						children: L("sample")
					}),
					r.length > 0 && i === "conversations" && n(os, {})
				]
			}),
			n("div", {
				role: "status",
				children: [e.completeFrom.value && n("p", {
					class: "notice",
					children: L("finds.incomplete", { time: tt(e.completeFrom.value) })
				}), e.unlisted.value > 0 && n("p", {
					class: "notice",
					children: L("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			n("div", {
				class: "roll-list",
				children: [
					n(ds, { finds: e }),
					n("ul", { children: r.map((e) => "head" in e ? n(co, {
						head: e.head,
						contribution: e.share && ar(e.share, a)
					}, e.id) : n(lo, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && n(ec, { finds: e })
				]
			})
		]
	});
}
function ls() {
	let { q: e, contact: t } = T.value, r = B(T.value) === "items";
	return n(u, { children: [
		n(ci, {}),
		(r || c() && x.value) && n(ss, {}),
		c() && !r && n(na, { text: t ?? e ?? "" }),
		n("div", {
			class: "chips",
			children: [n(ta, {}), n(oa, {})]
		})
	] });
}
function us({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return L(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? L("finds.some", { count: i }) : L(B(T.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ds({ finds: e }) {
	let t = B(T.value), r = H(T.value).length > 0, i = r && t !== "figure" && n(g, {
		onClick: () => j(Object.fromEntries(z[t].map((e) => [e, ""])), { step: !0 }),
		children: L("filter.allAway")
	});
	if (K(T.value)) return n($, {
		title: L("finds.backwards"),
		how: L("finds.backwardsHow"),
		more: i
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: r = "", code: a, field: o } = e.refusal.value ?? {};
		if (a === "search_unavailable") {
			let t = n(g, {
				onClick: () => void e.reload(),
				children: L("sheet.again")
			});
			return n($, {
				title: L("finds.unavailable"),
				how: L("finds.unavailableHow"),
				more: t
			});
		}
		let s = L("finds.refusedHow", { detail: h((t || r).replace(/\.$/, "")) }), c = a === "malformed_query" && o === "q" ? L("finds.badText") : s;
		return n($, {
			title: L("finds.refused"),
			how: c,
			more: i
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let a = r ? "none" : "empty", o = t === "items" ? "items" : "finds", s = t === "figure" ? "figure.noneHow" : T.value.q ? "text.noneHow" : `${o}.${a}How`;
	return n($, {
		title: L(`${o}.${a}`),
		how: L(s),
		more: i
	});
}
function $({ title: e, how: t, more: r }) {
	return n("div", {
		class: "empty",
		role: "status",
		children: [
			n("p", { children: n("b", { children: e }) }),
			n("p", { children: t }),
			r
		]
	});
}
function ec({ finds: e }) {
	let t = re(null);
	return s(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), n("div", {
		ref: t,
		class: "more",
		children: n(g, {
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
			let { records: e, erased: t, ...n } = await A("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await A("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await A("GET /v1/statistics/conversations", { query: e });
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
		E(this, "results", d([])), E(this, "state", d("asks")), E(this, "refusal", d(null)), E(this, "total", d(null)), E(this, "completeFrom", d("")), E(this, "unlisted", d(0)), E(this, "isSlow", d(!1)), E(this, "view", "conversations"), E(this, "asked", ""), E(this, "cursor", null), E(this, "turn", 0);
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
		let { turn: t, cursor: n, view: r } = this, i = new URLSearchParams(this.asked);
		this.state.value = "asks";
		try {
			let e = await ut(() => rc(r, i, n), (e) => {
				if (t !== this.turn || e.code === "search_unavailable") throw e;
				this.isSlow.value = !0;
			});
			if (t !== this.turn) return;
			this.results.value = ic(n ? this.results.peek() : [], e.results, i.get("metric") ?? ""), n || (this.total.value = e.total ?? null), this.unlisted.value = (n ? this.unlisted.peek() : 0) + (e.erased ?? 0) + (e.hidden ?? 0), this.completeFrom.value = e.complete_from ?? "", this.cursor = e.cursor, this.state.value = e.cursor ? "more" : "all", this.refusal.value = null;
		} catch (n) {
			if (!(n instanceof M) || t !== this.turn) return;
			n.status === 401 && e(n.code), this.refusal.value = n.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			t === this.turn && (this.isSlow.value = !1);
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
	s(() => {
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
	return n("section", {
		class: "sheet",
		"aria-label": L("items.sheet"),
		children: e ? n(al, { found: e }, e.item.item_id) : n("div", {
			class: "empty",
			role: "status",
			children: n("p", { children: L("items.choose") })
		})
	});
}
function al({ found: { item: e, at: t, contact_id: r, contact_name: i, snippets: a } }) {
	let o = D(!1), s = () => o.value = !1;
	return rl(".item-text", a.flatMap(dc)), n(u, { children: [
		n("header", { children: [
			n(g, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => j({ item: "" }),
				children: n(nt, { class: "back-arrow" })
			}),
			n("h2", {
				class: "cut",
				dir: "auto",
				children: i || L("finds.customer")
			}),
			n("span", {
				class: "soft cut grow",
				children: [
					un(e.kind),
					w(t),
					v(t)
				].join(", ")
			}),
			n(g, {
				bare: !0,
				icon: S,
				onClick: () => o.value = !0,
				children: L("contacts.open")
			})
		] }),
		n("article", {
			class: "item-text",
			tabIndex: 0,
			children: [n("h3", {
				dir: "auto",
				children: e.title
			}), n("p", {
				dir: "auto",
				children: n(tr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && n(I, {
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
function ol({ head: e, name: t }) {
	let r = D(!1), i = () => r.value = !1;
	return n(u, { children: [n(g, {
		bare: !0,
		icon: S,
		onClick: () => r.value = !0,
		children: L("contacts.open")
	}), r.value && n(I, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: n(nn, {
			session: e.session,
			name: t,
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
	let { session: n } = e, { seqs: r = [], words: i = [] } = ne(async () => t ? A("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => sl.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), c = D(0), l = o[c.value];
	rl([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), s(() => {
		c.value = 0;
	}, [t]), s(() => {
		let e = document.querySelector(`.sheet [data-seq="${l}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [l]);
	let u = (e) => c.value = (c.value + e + o.length) % o.length, [d = 1e400] = o, f = 2 * e.events.value.filter((e) => e.seq >= d).length;
	return {
		count: o.length,
		index: c.value,
		rows: f,
		move: u
	};
}
function ll({ steps: { count: e, index: t, move: r } }) {
	return e === 0 ? null : n("div", {
		class: "match-steps",
		children: [
			n("span", {
				role: "status",
				children: L("match.position", {
					index: t + 1,
					count: e
				})
			}),
			n(g, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: ie,
				iconLabel: L("match.previous"),
				disabled: e < 2,
				onClick: () => r(-1)
			}),
			n(g, {
				bare: !0,
				small: !0,
				icon: ie,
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
	let t = D(null), r = D(null), i = D(0);
	s(() => {
		let n = e !== "";
		return r.value = null, t.peek()?.head.session !== e && (t.value = null), n && Promise.all([A("GET /v1/records/{session}", { path: { session: e } }), rr(e)]).then(([e, r]) => {
			n && (t.value = {
				head: e,
				model: r,
				at: Date.now()
			});
		}, (e) => {
			let i = !(e instanceof M) || e.retryable;
			n && (r.value = i ? "silent" : e.code === "session_erased" ? "erased" : "gone", i || (t.value = null));
		}), () => {
			n = !1;
		};
	}, [e, i.value]);
	let a = () => i.value += 1, { value: o } = t;
	return n("section", {
		class: "sheet",
		"aria-label": L("sheet.title"),
		children: o ? n(tu, {
			read: o,
			onAgain: a
		}, o.at) : n("div", {
			class: "empty",
			role: "status",
			children: [
				e && n(g, {
					bare: !0,
					class: "back",
					onClick: () => j({ session: "" }),
					children: L("sheet.back")
				}),
				n("p", { children: L(r.value ? `sheet.${r.value}` : e ? "sheet.loads" : "sheet.choose") }),
				r.value === "silent" && n(g, {
					onClick: a,
					children: L("sheet.again")
				})
			]
		})
	});
}
function tu({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: l, state: d } = e, f = dl(t.events.value), p = oo(e, f.nick) || L("finds.customer"), m = cl(t, T.value.q ?? ""), h = s ? _(s) : y(l);
	return n(u, { children: [
		n("header", { children: [
			n(g, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: L("sheet.back"),
				onClick: () => j({ session: "" }),
				children: n(nt, { class: "back-arrow" })
			}),
			n("h2", {
				class: "cut",
				dir: "auto",
				children: p
			}),
			n(on, { channel: e.channel }),
			n("span", {
				class: "soft cut grow",
				children: [
					h,
					w(o),
					v(o)
				].join(", ")
			}),
			lr(t.events.value) && n("span", {
				class: "chip sample",
				children: L("sample")
			}),
			c() && x.value && n(ol, {
				head: e,
				name: p
			}),
			n(sn, { of: { session: a } }),
			n(C, {
				label: L("save.title"),
				icon: oe,
				worded: !0,
				children: ["json", "xml"].map((e) => n(g, {
					bare: !0,
					onClick: () => void as(a, e).catch(i),
					children: L("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		n(nu, {
			head: e,
			all: f
		}),
		d !== "closed" && n("p", {
			class: "notice",
			children: [n("span", {
				class: "grow",
				children: L("sheet.open", { time: at(r) })
			}), n(g, {
				small: !0,
				onClick: i,
				children: L("sheet.reread")
			})]
		}),
		n(ll, { steps: m }),
		n(an, {
			model: t,
			pinned: m.rows
		})
	] });
}
function nu({ head: e, all: t }) {
	let r = (e) => e.map((e) => h(O(e))).join(", "), i = t.coaches.length ? L("sum.coached", {
		agents: r(t.agents),
		coaches: r(t.coaches)
	}) : r(t.agents), a = Object.entries(e.contact).filter(([e]) => e !== "name"), o = [
		["sum.waited", t.waited === null ? "" : N(t.waited)],
		["sum.talked", t.talked === null ? "" : N(t.talked)],
		["sum.result", P(e.disposition ?? t.result)],
		["sum.by", i],
		["sum.tags", (e.tags ?? []).map(b).join(", ")],
		["sum.person", a.map(([, e]) => h(e)).join(", ")]
	];
	return o.every(([, e]) => !e) ? null : n("dl", {
		class: "figures",
		children: o.filter(([, e]) => e).map(([e, t]) => n("div", { children: [n("dt", { children: L(e) }), n("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function ru({ who: e }) {
	let t = te(() => new le(e, {
		store: new de("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void f()
	}), []), r = te(() => new oc(), []);
	s(() => (t.start(), () => t.stop()), []), p(() => {
		K(T.value) || r.search(T.value);
	}), s(() => {
		F.peek() && T.peek().q && r.reload();
	}, [F.value]);
	let i = B(T.value) === "items", a = i ? "" : T.value.session ?? "", o = r.results.value.find(({ id: e }) => e === T.value.item), c = o && "found" in o ? o.found : void 0;
	return n(ue, {
		page: "history",
		socket: t,
		status: n("span", { children: iu() }),
		children: n("main", {
			class: `past ${a || c ? "reads" : ""}`,
			children: [
				n("h1", {
					class: "unseen",
					children: L("title")
				}),
				n(cs, { finds: r }),
				i ? n(il, { found: c }) : n(eu, { session: a })
			]
		})
	});
}
function iu() {
	let e = new Intl.DateTimeFormat(k.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = dr(T.value);
	return i && i !== n ? L("status.zones", {
		list: i,
		zone: r
	}) : L("status.zone", { zone: r });
}
// src/history/main.tsx
var au = document.getElementById("page");
await t(navigator.languages, et), au && lt(n(
	// src/history/History.tsx
	function() {
		let e = ae.value;
		return e ? n(ru, { who: e }, e.agent) : n(st, {});
	},
	{}
), au);
