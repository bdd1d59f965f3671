import { $ as e, $n as t, $t as n, A as r, Bn as i, Cn as a, Cr as o, D as s, Et as c, Ft as l, Gn as u, Hn as d, I as f, Jn as p, Kn as m, Kt as ee, Ln as te, Lt as ne, Mn as h, Mt as g, O as _, Pn as v, Rt as re, Tr as ie, Xn as ae, Yn as y, _ as oe, _t as se, an as b, ar as ce, b as le, cr as ue, en as x, et as S, f as C, fn as w, gr as de, gt as et, h as tt, hn as T, hr as E, in as nt, ir as rt, jn as it, kn as at, ln as D, lr as O, m as ot, on as k, or as A, p as j, pt as st, qn as ct, sn as lt, sr as M, tn as ut, un as N, ur as dt, vn as P, wn as en, wr as F, y as tn, yr as nn, zn as rn } from "./shared.js";
import { F as an, d as on, f as I, i as sn, n as cn, r as ln, t as un, y as dn } from "./channels.js";
import { f as L, l as er, t as tr } from "./contacts.js";
import { a as nr, b as rr, r as ir, t as ar } from "./talk.js";
import { n as or, r as sr, t as cr } from "./labels.js";
// src/history/contribution.ts
function lr(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function ur({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return y(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(M.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function R(e, t) {
	try {
		return new Intl.DateTimeFormat(M.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var z = ce({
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
	"sheet.inbox": "Open in inbox",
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
}, { de: () => rt(() => import("./history-de.js"), [], import.meta.url) }), dr = [
	"agent",
	"queue",
	"service",
	"channel",
	"tag",
	"missed_deadline"
], B = {
	conversations: [
		"q",
		"from",
		"to",
		"contact",
		...dr,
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
		...dr
	]
}, ei = [
	"first",
	"next",
	"idle",
	"none"
], V = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ti = (e) => V(e) === "figure" && e.zone || "", H = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function U(e) {
	let t = (t) => t === "tag" ? H(e) : [e[t] ?? ""].filter(Boolean);
	return B[V(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ni = [
	"open",
	"offline",
	"closed"
], W = /^\d{4}-\d{2}-\d{2}$/, ri = (e) => W.test(e);
function ii(e, t = 0) {
	if (!W.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function ai(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function oi(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${ai(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function G(e, t) {
	let n = ii(t, +(e === "to"));
	return n ? oi(n) : "";
}
function K(e, t) {
	if (W.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ai(e === "to" ? new Date(n.getTime() - 1) : n);
}
function si(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function ci(e) {
	let t = new URLSearchParams(), n = V(e) !== "figure";
	for (let r of B[V(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = si(i);
				t.set(`contact.${e}`, n);
			} else n && W.test(i) && (r === "from" || r === "to") ? t.set(r, G(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function q({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(W.test(t) && t === e);
}
// src/history/finder/SearchField.tsx
var li = 1e3, J = () => b.value && !k() ? "contact" : "q";
function ui() {
	let t = nn(null), r = J(), i = j.value[r] ?? "", a = r === "contact" ? "find" : V(j.value) === "items" ? "items" : "text";
	o(() => {
		t.current && t.current.value !== i && (t.current.value = i);
	}, [i]);
	let s = () => C({
		[r]: t.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return n("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), s();
		},
		children: [
			n(re, {}),
			n("input", {
				ref: t,
				type: "search",
				dir: "auto",
				maxLength: li,
				"aria-label": z(`${a}.label`),
				placeholder: z(`${a}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && i && s();
				}
			}),
			n(e, {
				type: "submit",
				bare: !0,
				small: !0,
				children: z("find.go")
			}),
			r === "q" && n(di, {})
		]
	});
}
function di() {
	return n(r, {
		label: z("help.title"),
		icon: c,
		form: !0,
		class: "bare",
		children: n("div", {
			class: "search-help",
			children: [n("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => n("div", { children: [n("dt", { children: n("code", { children: z(`help.${e}Example`) }) }), n("dd", { children: z(`help.${e}`) })] }, e)) }), n("p", {
				class: "soft",
				children: z("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var ea = (e, t) => {
	let n = K(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(M.value, i).format(r);
}, ta = (e) => e === "web" ? z("filter.web") : nt(e);
function na(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return z(`filter.${e}Is`, { day: n && !ri(t) ? R(t, n) : ea(e, t) });
		case "agent":
		case "bot": return x(t);
		case "queue": return D(t);
		case "service": return w(t);
		case "unit": return i(t);
		case "channel": return ta(t);
		case "tag": return T(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? z(`state.${t}`) : t;
		case "missed_deadline": {
			let e = ei.find((e) => e === t);
			return e ? z(`missed.${e}`) : t;
		}
		case "disposition": return N(t);
		case "time": return t === "business" ? z("figure.business") : "";
		case "metric":
		case "part":
		case "of":
		case "service_level": return "";
		case "q":
		case "contact":
		case "zone": return t;
	}
}
function ra() {
	let e = U(j.value).filter(([e]) => e !== J());
	return n(F, { children: e.map(([e, t]) => {
		let r = na(e, t), i = z("filter.away", { filter: `${z(`filter.${e}`)} ${A(r)}` });
		return n("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => C(function(e, t, n) {
				let r = t === "tag" ? H(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(j.value, e, t), { step: !0 }),
			children: [n("span", {
				dir: "auto",
				children: r
			}), n(st, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ia({ text: e }) {
	let { contacts: t } = tr(e), r = O(null), i = () => r.value = null;
	return n(F, { children: [t.length > 0 && n("ul", {
		class: "contact-hits",
		"aria-label": z("contacts.title"),
		children: t.map((e) => n("li", { children: n("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				n(g, {}),
				n("b", {
					class: "cut",
					dir: "auto",
					children: or(e)
				}),
				n("span", {
					class: "cut soft",
					dir: "auto",
					children: cr(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && n(L, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), C({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function aa() {
	let t = j.value;
	return n(F, { children: [n("header", {
		class: "figure-heading",
		children: [n("div", {
			class: "grow",
			children: [n("p", {
				class: "small-text soft",
				children: z("figure.title")
			}), n("h2", {
				dir: "auto",
				children: t.label ?? i(t.metric ?? "")
			})]
		}), n(e, {
			small: !0,
			onClick: () => C(Object.fromEntries(Object.keys(t).map((e) => [e, ""])), { step: !0 }),
			children: z("figure.leave")
		})]
	}), n("ul", {
		class: "chips",
		"aria-label": z("figure.filters"),
		children: U(t).map(([e, r]) => {
			let i = na(e, r, t.zone);
			return i && n("li", {
				class: "chip",
				dir: "auto",
				children: i
			}, `${e} ${r}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var oa = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], sa = 8;
function ca() {
	return n(r, {
		label: z("filter.add"),
		icon: l,
		worded: !0,
		form: !0,
		class: "add",
		children: n(la, { held: j.value }, JSON.stringify(j.value))
	});
}
function la({ held: t }) {
	let r = O(t.agent ? x(t.agent) : ""), i = O(""), o = (b.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = V(t) === "items", c = (e) => {
		let n = new FormData(e), r = (e) => String(n.get(e) ?? "").trim(), a = r("agent"), c = nr(o, a);
		if (a && o.length && !c) {
			i.value = z("filter.unknown", { name: A(a) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let l = oa.filter((e) => n.has(e)).map((e) => [e, r(e)]);
		C({
			...Object.fromEntries(l),
			from: G("from", r("from")),
			to: G("to", r("to")),
			...s ? {} : { agent: c?.value ?? a },
			tag: [...H(t), r("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return n("form", {
		"aria-label": z("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), c(e.currentTarget);
		},
		children: [
			n("div", {
				class: "two",
				children: [n(S, {
					label: z("filter.from"),
					name: "from",
					type: "date",
					defaultValue: K("from", t.from ?? "")
				}), n(S, {
					label: z("filter.to"),
					name: "to",
					type: "date",
					defaultValue: K("to", t.to ?? "")
				})]
			}),
			!s && J() === "q" && n(S, {
				label: z("filter.contact"),
				hint: z("find.hint"),
				name: "contact",
				defaultValue: t.contact ?? ""
			}),
			!s && a.value && n(da, {
				agents: o,
				text: r,
				trouble: i
			}),
			!s && n(ua, { held: t }),
			n(e, {
				type: "submit",
				primary: !0,
				children: z("filter.go")
			})
		]
	});
}
function ua({ held: e }) {
	let t = b.value, r = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], a = H(e), o = a.length < sa ? ut().filter((e) => !a.includes(e)) : [], s = z("filter.any");
	return n("div", {
		class: "two",
		children: [
			n(Y, {
				name: "queue",
				held: e,
				any: s,
				all: t?.queues.map(({ queue: e }) => [e, D(e)])
			}),
			n(Y, {
				name: "service",
				held: e,
				any: s,
				all: t?.services.map(({ service: e }) => [e, w(e)])
			}),
			n(Y, {
				name: "state",
				held: e,
				any: s,
				all: ni.map((e) => [e, z(`state.${e}`)])
			}),
			n(Y, {
				name: "disposition",
				held: e,
				any: s,
				all: r.length ? r.map((e) => [e, N(e)]) : void 0
			}),
			k() && n(F, { children: [n(Y, {
				name: "channel",
				held: e,
				any: s,
				all: i.map((e) => [e, ta(e)])
			}), n(Y, {
				name: "missed_deadline",
				held: e,
				any: s,
				all: ei.map((e) => [e, z(`deadline.${e}`)])
			})] }),
			o.length > 0 && n(Y, {
				name: "tag",
				held: {},
				any: s,
				all: o.map((e) => [e, T(e)])
			})
		]
	});
}
function da({ agents: e, text: t, trouble: r }) {
	return n(ir, {
		name: "agent",
		label: z("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, r.value = "";
		},
		trouble: r.value
	});
}
function Y({ name: e, held: t, any: r, all: i }) {
	let a = t[e] ?? "", o = z(`filter.${e}`);
	if (!i) return n(S, {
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
	}), n(S, {
		label: o,
		name: e,
		choices: s,
		emptyLabel: r,
		value: a
	}, s.length);
}
// src/history/finder/ResultLink.tsx
function eo({ parameter: e, id: r, title: i, at: a, children: o }) {
	let s = j.value[e], c = p(a, Date.now()) < 2, l = ti(j.value);
	return n("li", { children: n("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...j.value,
			[e]: r
		})}`,
		"aria-current": s === r ? "true" : void 0,
		onClick: (t) => {
			t.ctrlKey || t.metaKey || t.shiftKey || (t.preventDefault(), C({ [e]: r }, { step: !s }));
		},
		children: [
			n("b", {
				class: "cut",
				dir: "auto",
				children: i
			}),
			n("time", {
				dateTime: a,
				title: l || ae(a),
				children: l ? R(a, l) : c ? `${m(a)}, ${t(a)}` : m(a)
			}),
			o
		]
	}) });
}
// src/history/finder/Snippets.tsx
function to({ snippets: e }) {
	return n(F, { children: e.map(({ parts: e }, t) => n("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, r) => t ? n("mark", { children: e }, r) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var no = ({ contact: e, identity: t, session: n }, r = "") => s(e.name || _(r) || e.email || e.phone || t || Object.values(e)[0], n), ro = [
	"new",
	"open",
	"offline"
];
function io({ head: e, contribution: t }) {
	let { session: r, service: i, queue: a, agents: s, disposition: c, started: l, messages: u, state: d } = e, f = O(null);
	o(() => {
		let e = !0;
		return un(r, () => e).then((t) => {
			e && t && (f.value = t, t.isSample && (ln.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		r,
		u,
		I.value
	]);
	let p = a ? D(a) : w(i), m = c && N(c) || (ro.includes(d) ? z(`state.${d}`) : ""), ee = no(e, f.value?.nick);
	return n(eo, {
		parameter: "session",
		id: r,
		title: ee,
		at: l,
		children: [
			e.snippets?.length ? n(to, { snippets: e.snippets }) : n("span", {
				class: "opening cut",
				dir: "auto",
				children: f.value?.text
			}),
			n("span", {
				class: "cut",
				children: [
					n(an, { channel: e.channel }),
					" ",
					[p, s.map(x).join(", ")].filter(Boolean).join(", ")
				]
			}),
			n("span", {
				class: "end",
				dir: "auto",
				children: t ? n("b", { children: t }) : m || z("finds.messages", { count: u })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function ao({ found: { item: e, at: t, contact_name: r, snippets: i } }) {
	return n(eo, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			i.length > 0 ? n(to, { snippets: i }) : n("span", {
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
				children: sr(e.kind)
			})
		]
	});
}
// src/history/save.ts
var oo = 500, so = 1e6, X = E(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${en.peek()?.token ?? ""}` }, r = await fetch(new URL(e, te), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new h(r.status, await r.json().catch(() => null));
		if (t === 8) throw new h(r?.status ?? 0);
		await rn(250 * 2 ** t);
	}
}
var co = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof h && !t.retryable ? Z(e) : Promise.reject(t));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var lo = (e) => e.slice(e.indexOf("\n") + 1), uo = (e) => e.split("\n").length - 1;
async function es(e, t) {
	X.value = { rows: 0 };
	let n = ci(e);
	n.set("limit", String(oo)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? co : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : lo(t)), o = uo(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= so) break;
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
async function ts(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function ns() {
	let t = O(!1), i = (e) => {
		t.value = !1, es(j.value, e).catch(() => t.value = !0);
	};
	return X.value ? n("span", {
		class: "row",
		role: "status",
		children: [z("save.goes", { count: X.value.rows }), n(e, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: z("save.stop")
		})]
	}) : n(F, { children: [t.value && n("span", {
		role: "alert",
		children: z("save.failed")
	}), n(r, {
		label: z("save.title"),
		icon: se,
		worded: !0,
		children: [n(e, {
			bare: !0,
			onClick: () => i("csv"),
			children: z("save.csv")
		}), n(e, {
			bare: !0,
			onClick: () => i("json"),
			children: z("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function rs() {
	return n("fieldset", {
		class: "switch views",
		children: [n("legend", {
			class: "unseen",
			children: z("view.title")
		}), ["conversations", "items"].map((e) => n("label", { children: [n("input", {
			type: "radio",
			name: "view",
			checked: V(j.value) === e,
			onChange: () => C({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), z(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function is({ finds: e }) {
	let t = !q(j.value), r = t ? e.results.value : [], i = V(j.value), a = function(e) {
		let t = f(async () => e ? P("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(j.value.metric ?? "");
	return n("section", {
		class: "finder",
		"aria-label": z("finds.title"),
		children: [
			n(i === "figure" ? aa : as, {}),
			n("div", {
				class: "count-line",
				children: [
					n("span", {
						role: "status",
						children: t && os(e)
					}),
					ln.value && n("span", {
						class: "chip sample",
						children: z("sample")
					}),
					r.length > 0 && i === "conversations" && n(ns, {})
				]
			}),
			n("div", {
				role: "status",
				children: [e.completeFrom.value && n("p", {
					class: "notice",
					children: z("finds.incomplete", { time: ct(e.completeFrom.value) })
				}), e.unlisted.value > 0 && n("p", {
					class: "notice",
					children: z("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			n("div", {
				class: "roll-list",
				children: [
					n(ss, { finds: e }),
					n("ul", { children: r.map((e) => "head" in e ? n(io, {
						head: e.head,
						contribution: e.share && ur(e.share, a)
					}, e.id) : n(ao, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && n(cs, { finds: e })
				]
			})
		]
	});
}
function as() {
	let { q: e, contact: t } = j.value, r = V(j.value) === "items";
	return n(F, { children: [
		n(ui, {}),
		(r || k() && a.value) && n(rs, {}),
		k() && !r && n(ia, { text: t ?? e ?? "" }),
		n("div", {
			class: "chips",
			children: [n(ra, {}), n(ca, {})]
		})
	] });
}
function os({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return z(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? z("finds.some", { count: i }) : z(V(j.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ss({ finds: t }) {
	let r = V(j.value), i = U(j.value).length > 0, a = i && r !== "figure" && n(e, {
		onClick: () => C(Object.fromEntries(B[r].map((e) => [e, ""])), { step: !0 }),
		children: z("filter.allAway")
	});
	if (q(j.value)) return n($, {
		title: z("finds.backwards"),
		how: z("finds.backwardsHow"),
		more: a
	});
	if (t.state.value === "refused") {
		let { detail: r = "", title: i = "", code: o, field: s } = t.refusal.value ?? {};
		if (o === "search_unavailable") {
			let r = n(e, {
				onClick: () => void t.reload(),
				children: z("sheet.again")
			});
			return n($, {
				title: z("finds.unavailable"),
				how: z("finds.unavailableHow"),
				more: r
			});
		}
		let c = z("finds.refusedHow", { detail: A((r || i).replace(/\.$/, "")) }), l = o === "malformed_query" && s === "q" ? z("finds.badText") : c;
		return n($, {
			title: z("finds.refused"),
			how: l,
			more: a
		});
	}
	if (t.state.value !== "all" || t.results.value.length > 0) return null;
	let o = i ? "none" : "empty", s = r === "items" ? "items" : "finds", c = r === "figure" ? "figure.noneHow" : j.value.q ? "text.noneHow" : `${s}.${o}How`;
	return n($, {
		title: z(`${s}.${o}`),
		how: z(c),
		more: a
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
function cs({ finds: t }) {
	let r = nn(null);
	return o(() => {
		if (!r.current) return;
		let e = new IntersectionObserver(([e]) => {
			e?.isIntersecting && t.more();
		});
		return e.observe(r.current), () => e.disconnect();
	}, []), n("div", {
		ref: r,
		class: "more",
		children: n(e, {
			bare: !0,
			onClick: () => void t.more(),
			children: z("finds.more")
		})
	});
}
// src/history/results.ts
var ls = 50, us = 20;
async function ds(e, t, n) {
	let r = {
		limit: t.has("q") ? us : ls,
		...n ? { cursor: n } : {}
	}, i = {
		...Object.fromEntries(t),
		...r
	};
	switch (e) {
		case "conversations": {
			let { records: e, erased: t, ...n } = await P("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await P("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await P("GET /v1/statistics/conversations", { query: e });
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
function ec(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: lr(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => tc(t) - tc(e)) : [...r.values()];
}
var tc = (e) => Date.parse("head" in e ? e.head.started : e.found.at), nc = class {
	constructor() {
		this.results = E([]), this.state = E("asks"), this.refusal = E(null), this.total = E(null), this.completeFrom = E(""), this.unlisted = E(0), this.isSlow = E(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [V(e), ci(e).toString()];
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
			let i = await v(() => ds(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = ec(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof h) || e !== this.turn) return;
			t.status === 401 && at(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
		} finally {
			e === this.turn && (this.isSlow.value = !1);
		}
	}
}, rc = "search-match", ic = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u, ac = /[\p{L}\p{M}]/u, oc = /\p{N}/u, sc = ({ parts: e }) => e.filter(({ match: e }) => e).map(({ text: e }) => e);
function cc(e = "", t = "") {
	let n = (n) => n.test(e) && n.test(t);
	return !ic.test(e + t) && (n(ac) || n(oc));
}
function lc(e, t) {
	let n = [];
	for (let r = t ? e.indexOf(t) : -1; r >= 0; r = e.indexOf(t, r + t.length)) {
		let i = r + t.length;
		!cc(e[r - 1], e[r]) && !cc(e[i - 1], e[i]) && n.push([r, i]);
	}
	return n;
}
function uc(e, t) {
	let n = [], r = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
	for (let e = r.nextNode(); e; e = r.nextNode()) {
		if (e.parentElement?.closest(".at, .author")) continue;
		let r = e.nodeValue ?? "";
		for (let [i, a] of [...new Set(t)].flatMap((e) => lc(r, e))) {
			let t = new Range();
			t.setStart(e, i), t.setEnd(e, a), n.push(t);
		}
	}
	return n;
}
function dc(e, t) {
	o(() => {
		let n = document.querySelector("main > .sheet");
		if (!n || !("highlights" in CSS)) return;
		let r = () => {
			let r = new Highlight();
			for (let i of n.querySelectorAll(e)) for (let e of uc(i, t)) r.add(e);
			CSS.highlights.set(rc, r);
		};
		r();
		let i = new MutationObserver(r);
		return i.observe(n, {
			childList: !0,
			subtree: !0
		}), () => {
			i.disconnect(), CSS.highlights.delete(rc);
		};
	}, [e, t.join("\n")]);
}
// src/history/sheet/ItemSheet.tsx
function el({ found: e }) {
	return n("section", {
		class: "sheet",
		"aria-label": z("items.sheet"),
		children: e ? n(tl, { found: e }, e.item.item_id) : n("div", {
			class: "empty",
			role: "status",
			children: n("p", { children: z("items.choose") })
		})
	});
}
function tl({ found: { item: r, at: i, contact_id: a, contact_name: o, snippets: s } }) {
	let c = O(!1), l = () => c.value = !1;
	return dc(".item-text", s.flatMap(sc)), n(F, { children: [
		n("header", { children: [
			n(e, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => C({ item: "" }),
				children: n(ne, { class: "back-arrow" })
			}),
			n("h2", {
				class: "cut",
				dir: "auto",
				children: o || z("finds.customer")
			}),
			n("span", {
				class: "soft cut grow",
				children: [
					sr(r.kind),
					m(i),
					t(i)
				].join(", ")
			}),
			n(e, {
				bare: !0,
				icon: g,
				onClick: () => c.value = !0,
				children: z("contacts.open")
			})
		] }),
		n("article", {
			class: "item-text",
			tabIndex: 0,
			children: [n("h3", {
				dir: "auto",
				children: r.title
			}), n("p", {
				dir: "auto",
				children: n(rr, { text: [r.text, r.url].filter(Boolean).join("\n\n") })
			})]
		}),
		c.value && n(L, {
			summary: {
				contact_id: a,
				names: o ? [o] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				l(), C({
					tab: "",
					item: "",
					session: e
				}, { step: !0 });
			},
			onClose: l
		})
	] });
}
// src/history/sheet/ContactButton.tsx
function nl({ head: t, name: r }) {
	let i = O(!1), a = () => i.value = !1;
	return n(F, { children: [n(e, {
		bare: !0,
		icon: g,
		onClick: () => i.value = !0,
		children: z("contacts.open")
	}), i.value && n(L, {
		summary: {
			contact_id: t.contact_id,
			names: [r],
			identifiers: []
		},
		actions: n(dn, {
			session: t.session,
			name: r,
			isOnChannel: !!t.channel
		}),
		onOpen: ({ session: e }) => {
			a(), C({ session: e }, { step: !0 });
		},
		onClose: a
	})] });
}
// src/history/sheet/Matches.tsx
var rl = [
	"message",
	"note",
	"notice"
];
function il(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = f(async () => t ? P("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => rl.includes(e)).map(({ seq: e }) => e)), s = r.filter((e) => a.has(e)), c = O(0), l = s[c.value];
	dc([
		"header h2",
		".figures dd",
		...s.map((e) => `[data-seq="${e}"]`)
	].join(), i), o(() => {
		c.value = 0;
	}, [t]), o(() => {
		let e = document.querySelector(`.sheet [data-seq="${l}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [l]);
	let u = (e) => c.value = (c.value + e + s.length) % s.length, [d = 1e400] = s, p = 2 * e.events.value.filter((e) => e.seq >= d).length;
	return {
		count: s.length,
		index: c.value,
		rows: p,
		move: u
	};
}
function al({ steps: { count: t, index: r, move: i } }) {
	return t === 0 ? null : n("div", {
		class: "match-steps",
		children: [
			n("span", {
				role: "status",
				children: z("match.position", {
					index: r + 1,
					count: t
				})
			}),
			n(e, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: et,
				iconLabel: z("match.previous"),
				disabled: t < 2,
				onClick: () => i(-1)
			}),
			n(e, {
				bare: !0,
				small: !0,
				icon: et,
				iconLabel: z("match.next"),
				disabled: t < 2,
				onClick: () => i(1)
			})
		]
	});
}
// src/history/sheet/sum.ts
var ol = (e, t) => Math.max(0, Math.round((Date.parse(t) - Date.parse(e)) / 1e3));
function sl(e) {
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
	return n && (t.waited = ol(n, r || o)), r && (t.talked = ol(r, o)), t;
}
// src/history/sheet/Sheet.tsx
function cl({ session: t }) {
	let r = O(null), i = O(null), a = O(0);
	o(() => {
		let e = t !== "";
		return i.value = null, r.peek()?.head.session !== t && (r.value = null), e && Promise.all([P("GET /v1/records/{session}", { path: { session: t } }), ar(t)]).then(([n, i]) => {
			e && (r.value = {
				head: n,
				model: i,
				at: Date.now(),
				key: `${t} ${a.peek()}`
			});
		}, (t) => {
			let n = !(t instanceof h) || t.retryable;
			e && (i.value = n ? "silent" : t.code === "session_erased" ? "erased" : "gone", n || (r.value = null));
		}), () => {
			e = !1;
		};
	}, [
		t,
		a.value,
		I.value
	]);
	let s = () => a.value += 1, { value: c } = r;
	return n("section", {
		class: "sheet",
		"aria-label": z("sheet.title"),
		children: c ? n(ll, {
			read: c,
			onAgain: s
		}, c.key) : n("div", {
			class: "empty",
			role: "status",
			children: [
				t && n(e, {
					bare: !0,
					class: "back",
					onClick: () => C({ session: "" }),
					children: z("sheet.back")
				}),
				n("p", { children: z(i.value ? `sheet.${i.value}` : t ? "sheet.loads" : "sheet.choose") }),
				i.value === "silent" && n(e, {
					onClick: s,
					children: z("sheet.again")
				})
			]
		})
	});
}
function ll({ read: { head: i, model: o, at: s }, onAgain: c }) {
	let { session: l, started: d, queue: f, service: p, state: te } = i, h = sl(o.events.value), g = no(i, h.nick), _ = le("history", "inbox", !1), v = il(o, j.value.q ?? ""), re = f ? D(f) : w(p);
	return n(F, { children: [
		n("header", { children: [
			n(e, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => C({ session: "" }),
				children: n(ne, { class: "back-arrow" })
			}),
			n("h2", {
				class: "cut",
				dir: "auto",
				children: g
			}),
			n(an, { channel: i.channel }),
			n("span", {
				class: "soft cut grow",
				children: [
					re,
					m(d),
					t(d)
				].join(", ")
			}),
			cn(o.events.value) && n("span", {
				class: "chip sample",
				children: z("sample")
			}),
			k() && a.value && n(nl, {
				head: i,
				name: g
			}),
			tn() && n("a", {
				class: "button bare small",
				..._,
				href: `${_.href}/all/${l}`,
				"aria-label": z("sheet.inbox"),
				children: [n(ee, {}), n("span", {
					class: "word",
					children: z("sheet.inbox")
				})]
			}),
			n(on, { model: o }),
			n(er, { of: { session: l } }),
			n(r, {
				label: z("save.title"),
				icon: se,
				worded: !0,
				children: ["json", "xml"].map((t) => n(e, {
					bare: !0,
					onClick: () => void ts(l, t).catch(c),
					children: z("save.one", { kind: t.toUpperCase() })
				}, t))
			})
		] }),
		n(ul, {
			head: i,
			all: h
		}),
		te !== "closed" && n("p", {
			class: "notice",
			children: [n("span", {
				class: "grow",
				children: z("sheet.open", { time: u(s) })
			}), n(e, {
				small: !0,
				onClick: c,
				children: z("sheet.reread")
			})]
		}),
		n(al, { steps: v }),
		n(sn, {
			model: o,
			pinned: v.rows
		})
	] });
}
function ul({ head: e, all: t }) {
	let r = (e) => e.map((e) => A(x(e))).join(", "), i = t.coaches.length ? z("sum.coached", {
		agents: r(t.agents),
		coaches: r(t.coaches)
	}) : r(t.agents), a = Object.entries(e.contact).filter(([e]) => e !== "name"), o = [
		["sum.waited", t.waited === null ? "" : y(t.waited)],
		["sum.talked", t.talked === null ? "" : y(t.talked)],
		["sum.result", N(e.disposition ?? t.result)],
		["sum.by", i],
		["sum.tags", (e.tags ?? []).map(T).join(", ")],
		["sum.person", a.map(([, e]) => A(e)).join(", ")]
	];
	return o.every(([, e]) => !e) ? null : n("dl", {
		class: "figures",
		children: o.filter(([, e]) => e).map(([e, t]) => n("div", { children: [n("dt", { children: z(e) }), n("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function dl({ who: e }) {
	let t = de(() => new ot(e, {
		store: new it("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void lt()
	}), []), r = de(() => new nc(), []);
	o(() => (t.start(), () => t.stop()), []), dt(() => {
		q(j.value) || r.search(j.value);
	}), o(() => {
		I.peek() && j.peek().q && r.reload();
	}, [I.value]);
	let i = V(j.value) === "items", a = i ? "" : j.value.session ?? "", s = r.results.value.find(({ id: e }) => e === j.value.item), c = s && "found" in s ? s.found : void 0;
	return n(oe, {
		page: "history",
		socket: t,
		status: n("span", { children: eu() }),
		children: n("main", {
			class: `past ${a || c ? "reads" : ""}`,
			children: [
				n("h1", {
					class: "unseen",
					children: z("title")
				}),
				n(is, { finds: r }),
				i ? n(el, { found: c }) : n(cl, { session: a })
			]
		})
	});
}
function eu() {
	let e = new Intl.DateTimeFormat(M.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ti(j.value);
	return i && i !== n ? z("status.zones", {
		list: i,
		zone: r
	}) : z("status.zone", { zone: r });
}
// src/history/main.tsx
var tu = document.getElementById("page");
await ue(navigator.languages, d), tu && ie(n(
	// src/history/History.tsx
	function() {
		let e = en.value;
		return e ? n(dl, { who: e }, e.agent) : n(tt, {});
	},
	{}
), tu);
