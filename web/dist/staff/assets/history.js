import { $n as e, A as t, Bn as n, Bt as r, D as i, Dn as a, Dr as o, En as s, Er as c, Fn as l, Ft as u, Gn as d, Hn as f, I as p, Jn as ee, Ln as m, Mn as h, O as g, Or as te, Pn as ne, Qn as _, Rt as re, Sr as ie, Un as ae, Vt as oe, Xn as se, Yn as v, Yt as ce, Zn as le, _ as ue, b as de, bt as et, cn as y, cr as tt, dr as nt, f as b, fn as x, fr as S, gt as rt, h as it, hn as C, in as at, kt as ot, ln as w, lr as T, m as st, nn as E, nr as D, nt as O, p as k, pn as A, pr as ct, rn as j, rt as M, sn as lt, sr as ut, un as dt, ur as N, vn as P, vr as F, xn as I, y as en, yr as tn, yt as nn } from "./shared.js";
import { F as rn, d as an, f as L, i as on, n as sn, r as cn, t as ln, y as un } from "./channels.js";
import { f as R, l as dn, t as er } from "./contacts.js";
import { a as tr, r as nr, t as rr, x as ir } from "./talk.js";
import { n as ar, r as or, t as sr } from "./labels.js";
// src/history/contribution.ts
function cr(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function lr({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return _(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(N.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function ur(e, t) {
	try {
		return new Intl.DateTimeFormat(N.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var z = tt({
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
}, { de: () => ut(() => import("./history-de.js"), [], import.meta.url) }), dr = [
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
var li = 1e3, J = () => y.value && !w() ? "contact" : "q";
function ui() {
	let e = ie(null), t = J(), n = k.value[t] ?? "", r = t === "contact" ? "find" : V(k.value) === "items" ? "items" : "text";
	c(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => b({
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
			E(oe, {}),
			E("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: li,
				"aria-label": z(`${r}.label`),
				placeholder: z(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			E(O, {
				type: "submit",
				bare: !0,
				small: !0,
				children: z("find.go")
			}),
			t === "q" && E(di, {})
		]
	});
}
function di() {
	return E(t, {
		label: z("help.title"),
		icon: ot,
		form: !0,
		class: "bare",
		children: E("div", {
			class: "search-help",
			children: [E("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => E("div", { children: [E("dt", { children: E("code", { children: z(`help.${e}Example`) }) }), E("dd", { children: z(`help.${e}`) })] }, e)) }), E("p", {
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
	return new Intl.DateTimeFormat(N.value, i).format(r);
}, ta = (e) => e === "web" ? z("filter.web") : lt(e);
function na(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return z(`filter.${e}Is`, { day: n && !ri(t) ? ur(t, n) : ea(e, t) });
		case "agent":
		case "bot": return j(t);
		case "queue": return x(t);
		case "service": return C(t);
		case "unit": return ae(t);
		case "channel": return ta(t);
		case "tag": return P(t);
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
		case "disposition": return A(t);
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
	let e = U(k.value).filter(([e]) => e !== J());
	return E(o, { children: e.map(([e, t]) => {
		let n = na(e, t), r = z("filter.away", { filter: `${z(`filter.${e}`)} ${T(n)}` });
		return E("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => b(function(e, t, n) {
				let r = t === "tag" ? H(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(k.value, e, t), { step: !0 }),
			children: [E("span", {
				dir: "auto",
				children: n
			}), E(rt, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ia({ text: e }) {
	let { contacts: t } = er(e), n = S(null), r = () => n.value = null;
	return E(o, { children: [t.length > 0 && E("ul", {
		class: "contact-hits",
		"aria-label": z("contacts.title"),
		children: t.map((e) => E("li", { children: E("button", {
			type: "button",
			class: "button bare",
			onClick: () => n.value = e,
			children: [
				E(u, {}),
				E("b", {
					class: "cut",
					dir: "auto",
					children: ar(e)
				}),
				E("span", {
					class: "cut soft",
					dir: "auto",
					children: sr(e)
				})
			]
		}) }, e.contact_id))
	}), n.value && E(R, {
		summary: n.value,
		onOpen: ({ session: e }) => {
			r(), b({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/finder/Figure.tsx
function aa() {
	let e = k.value;
	return E(o, { children: [E("header", {
		class: "figure-heading",
		children: [E("div", {
			class: "grow",
			children: [E("p", {
				class: "small-text soft",
				children: z("figure.title")
			}), E("h2", {
				dir: "auto",
				children: e.label ?? ae(e.metric ?? "")
			})]
		}), E(O, {
			small: !0,
			onClick: () => b(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: z("figure.leave")
		})]
	}), E("ul", {
		class: "chips",
		"aria-label": z("figure.filters"),
		children: U(e).map(([t, n]) => {
			let r = na(t, n, e.zone);
			return r && E("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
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
	return E(t, {
		label: z("filter.add"),
		icon: re,
		worded: !0,
		form: !0,
		class: "add",
		children: E(la, { held: k.value }, JSON.stringify(k.value))
	});
}
function la({ held: e }) {
	let t = S(e.agent ? j(e.agent) : ""), n = S(""), r = (y.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), i = V(e) === "items", a = (t) => {
		let a = new FormData(t), o = (e) => String(a.get(e) ?? "").trim(), s = o("agent"), c = tr(r, s);
		if (s && r.length && !c) {
			n.value = z("filter.unknown", { name: T(s) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let l = oa.filter((e) => a.has(e)).map((e) => [e, o(e)]);
		b({
			...Object.fromEntries(l),
			from: G("from", o("from")),
			to: G("to", o("to")),
			...i ? {} : { agent: c?.value ?? s },
			tag: [...H(e), o("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return E("form", {
		"aria-label": z("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), a(e.currentTarget);
		},
		children: [
			E("div", {
				class: "two",
				children: [E(M, {
					label: z("filter.from"),
					name: "from",
					type: "date",
					defaultValue: K("from", e.from ?? "")
				}), E(M, {
					label: z("filter.to"),
					name: "to",
					type: "date",
					defaultValue: K("to", e.to ?? "")
				})]
			}),
			!i && J() === "q" && E(M, {
				label: z("filter.contact"),
				hint: z("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!i && s.value && E(da, {
				agents: r,
				text: t,
				trouble: n
			}),
			!i && E(ua, { held: e }),
			E(O, {
				type: "submit",
				primary: !0,
				children: z("filter.go")
			})
		]
	});
}
function ua({ held: e }) {
	let t = y.value, n = [...new Set(t?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), r = ["web", ...(t?.channels ?? []).map(({ channel: e }) => e)], i = H(e), a = i.length < sa ? at().filter((e) => !i.includes(e)) : [], s = z("filter.any");
	return E("div", {
		class: "two",
		children: [
			E(Y, {
				name: "queue",
				held: e,
				any: s,
				all: t?.queues.map(({ queue: e }) => [e, x(e)])
			}),
			E(Y, {
				name: "service",
				held: e,
				any: s,
				all: t?.services.map(({ service: e }) => [e, C(e)])
			}),
			E(Y, {
				name: "state",
				held: e,
				any: s,
				all: ni.map((e) => [e, z(`state.${e}`)])
			}),
			E(Y, {
				name: "disposition",
				held: e,
				any: s,
				all: n.length ? n.map((e) => [e, A(e)]) : void 0
			}),
			w() && E(o, { children: [E(Y, {
				name: "channel",
				held: e,
				any: s,
				all: r.map((e) => [e, ta(e)])
			}), E(Y, {
				name: "missed_deadline",
				held: e,
				any: s,
				all: ei.map((e) => [e, z(`deadline.${e}`)])
			})] }),
			a.length > 0 && E(Y, {
				name: "tag",
				held: {},
				any: s,
				all: a.map((e) => [e, P(e)])
			})
		]
	});
}
function da({ agents: e, text: t, trouble: n }) {
	return E(nr, {
		name: "agent",
		label: z("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function Y({ name: e, held: t, any: n, all: r }) {
	let i = t[e] ?? "", a = z(`filter.${e}`);
	if (!r) return E(M, {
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
	}), E(M, {
		label: a,
		name: e,
		choices: o,
		emptyLabel: n,
		value: i
	}, o.length);
}
// src/history/finder/ResultLink.tsx
function eo({ parameter: t, id: n, title: r, at: i, children: a }) {
	let o = k.value[t], s = le(i, Date.now()) < 2, c = ti(k.value);
	return E("li", { children: E("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...k.value,
			[t]: n
		})}`,
		"aria-current": o === n ? "true" : void 0,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), b({ [t]: n }, { step: !o }));
		},
		children: [
			E("b", {
				class: "cut",
				dir: "auto",
				children: r
			}),
			E("time", {
				dateTime: i,
				title: c || e(i),
				children: c ? ur(i, c) : s ? `${v(i)}, ${D(i)}` : v(i)
			}),
			a
		]
	}) });
}
// src/history/finder/Snippets.tsx
function to({ snippets: e }) {
	return E(o, { children: e.map(({ parts: e }, t) => E("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? E("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var no = ({ contact: e, identity: t, session: n }, r = "") => i(e.name || g(r) || e.email || e.phone || t || Object.values(e)[0], n), ro = [
	"new",
	"open",
	"offline"
];
function io({ head: e, contribution: t }) {
	let { session: n, service: r, queue: i, agents: a, disposition: o, started: s, messages: l, state: u } = e, d = S(null);
	c(() => {
		let e = !0;
		return ln(n, () => e).then((t) => {
			e && t && (d.value = t, t.isSample && (cn.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		n,
		l,
		L.value
	]);
	let f = i ? x(i) : C(r), p = o && A(o) || (ro.includes(u) ? z(`state.${u}`) : ""), ee = no(e, d.value?.nick);
	return E(eo, {
		parameter: "session",
		id: n,
		title: ee,
		at: s,
		children: [
			e.snippets?.length ? E(to, { snippets: e.snippets }) : E("span", {
				class: "opening cut",
				dir: "auto",
				children: d.value?.text
			}),
			E("span", {
				class: "cut",
				children: [
					E(rn, { channel: e.channel }),
					" ",
					[f, a.map(j).join(", ")].filter(Boolean).join(", ")
				]
			}),
			E("span", {
				class: "end",
				dir: "auto",
				children: t ? E("b", { children: t }) : p || z("finds.messages", { count: l })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function ao({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return E(eo, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? E(to, { snippets: r }) : E("span", {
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
				children: or(e.kind)
			})
		]
	});
}
// src/history/save.ts
var oo = 500, so = 1e6, X = F(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let r = { Authorization: `Bearer ${a.peek()?.token ?? ""}` }, i = await fetch(new URL(e, n), { headers: r }).catch(() => null);
		if (i?.ok) return i;
		if (i && i.status < 500 && i.status !== 429) throw new l(i.status, await i.json().catch(() => null));
		if (t === 8) throw new l(i?.status ?? 0);
		await f(250 * 2 ** t);
	}
}
var co = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof l && !t.retryable ? Z(e) : Promise.reject(t));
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
	let e = S(!1), n = (t) => {
		e.value = !1, es(k.value, t).catch(() => e.value = !0);
	};
	return X.value ? E("span", {
		class: "row",
		role: "status",
		children: [z("save.goes", { count: X.value.rows }), E(O, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: z("save.stop")
		})]
	}) : E(o, { children: [e.value && E("span", {
		role: "alert",
		children: z("save.failed")
	}), E(t, {
		label: z("save.title"),
		icon: et,
		worded: !0,
		children: [E(O, {
			bare: !0,
			onClick: () => n("csv"),
			children: z("save.csv")
		}), E(O, {
			bare: !0,
			onClick: () => n("json"),
			children: z("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function rs() {
	return E("fieldset", {
		class: "switch views",
		children: [E("legend", {
			class: "unseen",
			children: z("view.title")
		}), ["conversations", "items"].map((e) => E("label", { children: [E("input", {
			type: "radio",
			name: "view",
			checked: V(k.value) === e,
			onChange: () => b({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), z(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function is({ finds: e }) {
	let t = !q(k.value), n = t ? e.results.value : [], r = V(k.value), i = function(e) {
		let t = p(async () => e ? I("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(k.value.metric ?? "");
	return E("section", {
		class: "finder",
		"aria-label": z("finds.title"),
		children: [
			E(r === "figure" ? aa : as, {}),
			E("div", {
				class: "count-line",
				children: [
					E("span", {
						role: "status",
						children: t && os(e)
					}),
					cn.value && E("span", {
						class: "chip sample",
						children: z("sample")
					}),
					n.length > 0 && r === "conversations" && E(ns, {})
				]
			}),
			E("div", {
				role: "status",
				children: [e.completeFrom.value && E("p", {
					class: "notice",
					children: z("finds.incomplete", { time: se(e.completeFrom.value) })
				}), e.unlisted.value > 0 && E("p", {
					class: "notice",
					children: z("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			E("div", {
				class: "roll-list",
				children: [
					E(ss, { finds: e }),
					E("ul", { children: n.map((e) => "head" in e ? E(io, {
						head: e.head,
						contribution: e.share && lr(e.share, i)
					}, e.id) : E(ao, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && E(cs, { finds: e })
				]
			})
		]
	});
}
function as() {
	let { q: e, contact: t } = k.value, n = V(k.value) === "items";
	return E(o, { children: [
		E(ui, {}),
		(n || w() && s.value) && E(rs, {}),
		w() && !n && E(ia, { text: t ?? e ?? "" }),
		E("div", {
			class: "chips",
			children: [E(ra, {}), E(ca, {})]
		})
	] });
}
function os({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return z(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? z("finds.some", { count: i }) : z(V(k.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function ss({ finds: e }) {
	let t = V(k.value), n = U(k.value).length > 0, r = n && t !== "figure" && E(O, {
		onClick: () => b(Object.fromEntries(B[t].map((e) => [e, ""])), { step: !0 }),
		children: z("filter.allAway")
	});
	if (q(k.value)) return E($, {
		title: z("finds.backwards"),
		how: z("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = E(O, {
				onClick: () => void e.reload(),
				children: z("sheet.again")
			});
			return E($, {
				title: z("finds.unavailable"),
				how: z("finds.unavailableHow"),
				more: t
			});
		}
		let o = z("finds.refusedHow", { detail: T((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? z("finds.badText") : o;
		return E($, {
			title: z("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : k.value.q ? "text.noneHow" : `${a}.${i}How`;
	return E($, {
		title: z(`${a}.${i}`),
		how: z(o),
		more: r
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
function cs({ finds: e }) {
	let t = ie(null);
	return c(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), E("div", {
		ref: t,
		class: "more",
		children: E(O, {
			bare: !0,
			onClick: () => void e.more(),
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
			let { records: e, erased: t, ...n } = await I("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await I("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await I("GET /v1/statistics/conversations", { query: e });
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
			share: cr(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => tc(t) - tc(e)) : [...r.values()];
}
var tc = (e) => Date.parse("head" in e ? e.head.started : e.found.at), nc = class {
	constructor() {
		this.results = F([]), this.state = F("asks"), this.refusal = F(null), this.total = F(null), this.completeFrom = F(""), this.unlisted = F(0), this.isSlow = F(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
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
			let i = await m(() => ds(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = ec(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof l) || e !== this.turn) return;
			t.status === 401 && h(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
	c(() => {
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
	return E("section", {
		class: "sheet",
		"aria-label": z("items.sheet"),
		children: e ? E(tl, { found: e }, e.item.item_id) : E("div", {
			class: "empty",
			role: "status",
			children: E("p", { children: z("items.choose") })
		})
	});
}
function tl({ found: { item: e, at: t, contact_id: n, contact_name: i, snippets: a } }) {
	let s = S(!1), c = () => s.value = !1;
	return dc(".item-text", a.flatMap(sc)), E(o, { children: [
		E("header", { children: [
			E(O, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => b({ item: "" }),
				children: E(r, { class: "back-arrow" })
			}),
			E("h2", {
				class: "cut",
				dir: "auto",
				children: i || z("finds.customer")
			}),
			E("span", {
				class: "soft cut grow",
				children: [
					or(e.kind),
					v(t),
					D(t)
				].join(", ")
			}),
			E(O, {
				bare: !0,
				icon: u,
				onClick: () => s.value = !0,
				children: z("contacts.open")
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
				children: E(ir, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		s.value && E(R, {
			summary: {
				contact_id: n,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				c(), b({
					tab: "",
					item: "",
					session: e
				}, { step: !0 });
			},
			onClose: c
		})
	] });
}
// src/history/sheet/ContactButton.tsx
function nl({ head: e, name: t }) {
	let n = S(!1), r = () => n.value = !1;
	return E(o, { children: [E(O, {
		bare: !0,
		icon: u,
		onClick: () => n.value = !0,
		children: z("contacts.open")
	}), n.value && E(R, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: E(un, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			r(), b({ session: e }, { step: !0 });
		},
		onClose: r
	})] });
}
// src/history/sheet/Matches.tsx
var rl = [
	"message",
	"note",
	"notice"
];
function il(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = p(async () => t ? I("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => rl.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = S(0), l = o[s.value];
	dc([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), c(() => {
		s.value = 0;
	}, [t]), c(() => {
		let e = document.querySelector(`.sheet [data-seq="${l}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [l]);
	let u = (e) => s.value = (s.value + e + o.length) % o.length, [d = 1e400] = o, f = 2 * e.events.value.filter((e) => e.seq >= d).length;
	return {
		count: o.length,
		index: s.value,
		rows: f,
		move: u
	};
}
function al({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : E("div", {
		class: "match-steps",
		children: [
			E("span", {
				role: "status",
				children: z("match.position", {
					index: t + 1,
					count: e
				})
			}),
			E(O, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: nn,
				iconLabel: z("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			E(O, {
				bare: !0,
				small: !0,
				icon: nn,
				iconLabel: z("match.next"),
				disabled: e < 2,
				onClick: () => n(1)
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
function cl({ session: e }) {
	let t = S(null), n = S(null), r = S(0);
	c(() => {
		let i = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), i && Promise.all([I("GET /v1/records/{session}", { path: { session: e } }), rr(e)]).then(([n, a]) => {
			i && (t.value = {
				head: n,
				model: a,
				at: Date.now(),
				key: `${e} ${r.peek()}`
			});
		}, (e) => {
			let r = !(e instanceof l) || e.retryable;
			i && (n.value = r ? "silent" : e.code === "session_erased" ? "erased" : "gone", r || (t.value = null));
		}), () => {
			i = !1;
		};
	}, [
		e,
		r.value,
		L.value
	]);
	let i = () => r.value += 1, { value: a } = t;
	return E("section", {
		class: "sheet",
		"aria-label": z("sheet.title"),
		children: a ? E(ll, {
			read: a,
			onAgain: i
		}, a.key) : E("div", {
			class: "empty",
			role: "status",
			children: [
				e && E(O, {
					bare: !0,
					class: "back",
					onClick: () => b({ session: "" }),
					children: z("sheet.back")
				}),
				E("p", { children: z(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && E(O, {
					onClick: i,
					children: z("sheet.again")
				})
			]
		})
	});
}
function ll({ read: { head: e, model: n, at: i }, onAgain: a }) {
	let { session: c, started: l, queue: u, service: d, state: f } = e, p = sl(n.events.value), m = no(e, p.nick), h = de("history", "inbox", !1), g = il(n, k.value.q ?? ""), te = u ? x(u) : C(d);
	return E(o, { children: [
		E("header", { children: [
			E(O, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => b({ session: "" }),
				children: E(r, { class: "back-arrow" })
			}),
			E("h2", {
				class: "cut",
				dir: "auto",
				children: m
			}),
			E(rn, { channel: e.channel }),
			E("span", {
				class: "soft cut grow",
				children: [
					te,
					v(l),
					D(l)
				].join(", ")
			}),
			sn(n.events.value) && E("span", {
				class: "chip sample",
				children: z("sample")
			}),
			w() && s.value && E(nl, {
				head: e,
				name: m
			}),
			en() && E("a", {
				class: "button bare small",
				...h,
				href: `${h.href}/all/${c}`,
				"aria-label": z("sheet.inbox"),
				children: [E(ce, {}), E("span", {
					class: "word",
					children: z("sheet.inbox")
				})]
			}),
			E(an, { model: n }),
			E(dn, { of: { session: c } }),
			E(t, {
				label: z("save.title"),
				icon: et,
				worded: !0,
				children: ["json", "xml"].map((e) => E(O, {
					bare: !0,
					onClick: () => void ts(c, e).catch(a),
					children: z("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		E(ul, {
			head: e,
			all: p
		}),
		f !== "closed" && E("p", {
			class: "notice",
			children: [E("span", {
				class: "grow",
				children: z("sheet.open", { time: ee(i) })
			}), E(O, {
				small: !0,
				onClick: a,
				children: z("sheet.reread")
			})]
		}),
		E(al, { steps: g }),
		E(on, {
			model: n,
			pinned: g.rows
		})
	] });
}
function ul({ head: e, all: t }) {
	let n = (e) => e.map((e) => T(j(e))).join(", "), r = t.coaches.length ? z("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : _(t.waited)],
		["sum.talked", t.talked === null ? "" : _(t.talked)],
		["sum.result", A(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(P).join(", ")],
		["sum.person", i.map(([, e]) => T(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : E("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => E("div", { children: [E("dt", { children: z(e) }), E("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function dl({ who: e }) {
	let t = tn(() => new st(e, {
		store: new ne("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void dt()
	}), []), n = tn(() => new nc(), []);
	c(() => (t.start(), () => t.stop()), []), ct(() => {
		q(k.value) || n.search(k.value);
	}), c(() => {
		L.peek() && k.peek().q && n.reload();
	}, [L.value]);
	let r = V(k.value) === "items", i = r ? "" : k.value.session ?? "", a = n.results.value.find(({ id: e }) => e === k.value.item), o = a && "found" in a ? a.found : void 0;
	return E(ue, {
		page: "history",
		socket: t,
		status: E("span", { children: eu() }),
		children: E("main", {
			class: `past ${i || o ? "reads" : ""}`,
			children: [
				E("h1", {
					class: "unseen",
					children: z("title")
				}),
				E(is, { finds: n }),
				r ? E(el, { found: o }) : E(cl, { session: i })
			]
		})
	});
}
function eu() {
	let e = new Intl.DateTimeFormat(N.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ti(k.value);
	return i && i !== n ? z("status.zones", {
		list: i,
		zone: r
	}) : z("status.zone", { zone: r });
}
// src/history/main.tsx
var tu = document.getElementById("page");
await nt(navigator.languages, d), tu && te(E(
	// src/history/History.tsx
	function() {
		let e = a.value;
		return e ? E(dl, { who: e }, e.agent) : E(it, {});
	},
	{}
), tu);
