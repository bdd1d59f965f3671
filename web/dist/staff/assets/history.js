import { A as e, At as t, Bn as n, Cn as r, Dt as i, En as a, Et as o, Fn as s, G as c, Gt as l, Ht as u, It as d, Jt as f, K as p, Mn as m, Mt as h, Nt as g, Pt as _, Qt as v, Sn as y, Tn as b, Tt as x, U as ee, Vn as te, Wt as S, Xt as C, Yt as ne, Zt as w, a as re, bn as ie, c as ae, cn as oe, dn as se, dt as ce, f as T, fn as E, ft as le, gn as D, h as ue, i as O, in as k, jn as A, jt as j, k as M, kt as de, ln as N, lt as et, o as tt, on as nt, ot as P, pn as rt, r as F, rn as it, tn as at, tt as ot, un as st, wn as ct, x as lt, xn as ut, zn as I, zt as L } from "./shared.js";
import { c as dt, l as en, o as tn, s as nn, t as R } from "./contacts.js";
import { a as rn, b as an, r as on, t as sn } from "./talk.js";
import { d as cn, i as ln, t as un, v as dn } from "./channels.js";
// src/history/contribution.ts
function er(e, t, n) {
	if (e.startsWith("longest_")) return t.numerator >= n.numerator ? t : n;
	let r = t.numerator + n.numerator, i = (t.denominator ?? 0) + (n.denominator ?? 0);
	return t.denominator === void 0 && n.denominator === void 0 ? { numerator: r } : {
		numerator: r,
		denominator: i
	};
}
function tr({ numerator: e, denominator: t = 1 }, n) {
	let i = e / t;
	if (!n || !Number.isFinite(i) || n === "count" && i === 1) return "";
	if (n === "milliseconds") return E(Math.round(i / 1e3));
	let a = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(r.value, {
		style: a,
		maximumFractionDigits: 1
	}).format(i);
}
// src/history/i18n.ts
var z = ut({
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
}, { de: () => ie(() => import("./history-de.js"), [], import.meta.url) }), nr = "system.sample", rr = A(!1), ir = (e) => e.some((e) => e.type === "created" && nr in e.data || e.type === "data" && nr in e.set), ar = [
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
		...ar,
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
		...ar
	]
}, or = [
	"first",
	"next",
	"idle",
	"none"
], V = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", H = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function U(e) {
	let t = (t) => t === "tag" ? H(e) : [e[t] ?? ""].filter(Boolean);
	return B[V(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var sr = [
	"open",
	"offline",
	"closed"
], W = /^\d{4}-\d{2}-\d{2}$/, cr = (e) => W.test(e);
function lr(e, t = 0) {
	if (!W.test(e)) return null;
	let [n = 0, r = 0, i = 0] = e.split("-").map(Number), a = new Date(n, r - 1, i + t);
	return Number.isNaN(a.getTime()) ? null : a;
}
function ur(e) {
	let t = (e) => String(e).padStart(2, "0");
	return `${String(e.getFullYear()).padStart(4, "0")}-${t(e.getMonth() + 1)}-${t(e.getDate())}`;
}
function dr(e) {
	let t = (e) => String(Math.floor(e)).padStart(2, "0"), n = -e.getTimezoneOffset(), r = `${n < 0 ? "-" : "+"}${t(Math.abs(n) / 60)}:${t(Math.abs(n) % 60)}`;
	return `${ur(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`;
}
function G(e, t) {
	let n = lr(t, +(e === "to"));
	return n ? dr(n) : "";
}
function K(e, t) {
	if (W.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ur(e === "to" ? new Date(n.getTime() - 1) : n);
}
function ei(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function ti(e) {
	let t = new URLSearchParams(), n = V(e) !== "figure";
	for (let r of B[V(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = ei(i);
				t.set(`contact.${e}`, n);
			} else n && W.test(i) && (r === "from" || r === "to") ? t.set(r, G(r, i)) : t.set(r, i);
		}
	}
	return t;
}
function ni({ from: e, to: t }) {
	return !!e && !!t && Date.parse(t) <= Date.parse(e) && !(W.test(t) && t === e);
}
// src/history/finder/SearchField.tsx
var ri = 1e3, q = () => t.value && !j() ? "contact" : "q";
function ii() {
	let e = s(null), t = q(), n = O.value[t] ?? "", r = t === "contact" ? "find" : V(O.value) === "items" ? "items" : "text";
	I(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => F({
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
			x(le, {}),
			x("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: ri,
				"aria-label": z(`${r}.label`),
				placeholder: z(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			x(M, {
				type: "submit",
				bare: !0,
				small: !0,
				children: z("find.go")
			}),
			t === "q" && x(ai, {})
		]
	});
}
function ai() {
	return x(T, {
		label: z("help.title"),
		icon: ot,
		form: !0,
		class: "bare",
		children: x("div", {
			class: "search-help",
			children: [x("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => x("div", { children: [x("dt", { children: x("code", { children: z(`help.${e}Example`) }) }), x("dd", { children: z(`help.${e}`) })] }, e)) }), x("p", {
				class: "soft",
				children: z("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var oi = (e, t) => {
	let n = K(e, t);
	if (!n) return t;
	let i = new Date(`${n}T12:00:00`), a = {
		day: "numeric",
		month: "short",
		...i.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(r.value, a).format(i);
};
function si(e, t) {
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
var ci = (e) => e === "web" ? z("filter.web") : de(e);
function li(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return z(`filter.${e}Is`, { day: n && !cr(t) ? si(t, n) : oi(e, t) });
		case "agent":
		case "bot": return o(t);
		case "queue": return g(t);
		case "service": return d(t);
		case "unit": return k(t);
		case "channel": return ci(t);
		case "tag": return L(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? z(`state.${t}`) : t;
		case "missed_deadline": {
			let e = or.find((e) => e === t);
			return e ? z(`missed.${e}`) : t;
		}
		case "disposition": return _(t);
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
function ui() {
	let e = U(O.value).filter(([e]) => e !== q());
	return x(n, { children: e.map(([e, t]) => {
		let n = li(e, t), r = z("filter.away", { filter: `${z(`filter.${e}`)} ${y(n)}` });
		return x("button", {
			type: "button",
			class: "chip",
			"aria-label": r,
			title: r,
			onClick: () => F(function(e, t, n) {
				let r = t === "tag" ? H(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(O.value, e, t), { step: !0 }),
			children: [x("span", {
				dir: "auto",
				children: n
			}), x(ee, { size: "small" })]
		}, `${e} ${t}`);
	}) });
}
// src/history/finder/Contacts.tsx
function di({ text: e }) {
	let { contacts: t } = tn(e), r = b(null), i = () => r.value = null;
	return x(n, { children: [t.length > 0 && x("ul", {
		class: "contact-hits",
		"aria-label": z("contacts.title"),
		children: t.map((e) => x("li", { children: x("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				x(P, {}),
				x("b", {
					class: "cut",
					dir: "auto",
					children: dt(e)
				}),
				x("span", {
					class: "cut soft",
					dir: "auto",
					children: nn(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && x(R, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), F({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function ea() {
	let e = O.value;
	return x(n, { children: [x("header", {
		class: "figure-heading",
		children: [x("div", {
			class: "grow",
			children: [x("p", {
				class: "small-text soft",
				children: z("figure.title")
			}), x("h2", {
				dir: "auto",
				children: e.label ?? k(e.metric ?? "")
			})]
		}), x(M, {
			small: !0,
			onClick: () => F(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: z("figure.leave")
		})]
	}), x("ul", {
		class: "chips",
		"aria-label": z("figure.filters"),
		children: U(e).map(([t, n]) => {
			let r = li(t, n, e.zone);
			return r && x("li", {
				class: "chip",
				dir: "auto",
				children: r
			}, `${t} ${n}`);
		})
	})] });
}
// src/history/finder/Filters.tsx
var ta = [
	"contact",
	"queue",
	"service",
	"state",
	"disposition",
	"channel",
	"missed_deadline"
], na = 8;
function ra() {
	return x(T, {
		label: z("filter.add"),
		icon: et,
		worded: !0,
		form: !0,
		class: "add",
		children: x(ia, { held: O.value }, JSON.stringify(O.value))
	});
}
function ia({ held: n }) {
	let r = b(n.agent ? o(n.agent) : ""), i = b(""), a = (t.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), s = V(n) === "items", c = (e) => {
		let t = new FormData(e), r = (e) => String(t.get(e) ?? "").trim(), o = r("agent"), c = rn(a, o);
		if (o && a.length && !c) {
			i.value = z("filter.unknown", { name: y(o) });
			return;
		}
		e.closest("[popover]")?.hidePopover();
		let l = ta.filter((e) => t.has(e)).map((e) => [e, r(e)]);
		F({
			...Object.fromEntries(l),
			from: G("from", r("from")),
			to: G("to", r("to")),
			...s ? {} : { agent: c?.value ?? o },
			tag: [...H(n), r("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return x("form", {
		"aria-label": z("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), c(e.currentTarget);
		},
		children: [
			x("div", {
				class: "two",
				children: [x(e, {
					label: z("filter.from"),
					name: "from",
					type: "date",
					defaultValue: K("from", n.from ?? "")
				}), x(e, {
					label: z("filter.to"),
					name: "to",
					type: "date",
					defaultValue: K("to", n.to ?? "")
				})]
			}),
			!s && q() === "q" && x(e, {
				label: z("filter.contact"),
				hint: z("find.hint"),
				name: "contact",
				defaultValue: n.contact ?? ""
			}),
			!s && S.value && x(oa, {
				agents: a,
				text: r,
				trouble: i
			}),
			!s && x(aa, { held: n }),
			x(M, {
				type: "submit",
				primary: !0,
				children: z("filter.go")
			})
		]
	});
}
function aa({ held: e }) {
	let r = t.value, a = [...new Set(r?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), o = ["web", ...(r?.channels ?? []).map(({ channel: e }) => e)], s = H(e), c = s.length < na ? i().filter((e) => !s.includes(e)) : [], l = z("filter.any");
	return x("div", {
		class: "two",
		children: [
			x(J, {
				name: "queue",
				held: e,
				any: l,
				all: r?.queues.map(({ queue: e }) => [e, g(e)])
			}),
			x(J, {
				name: "service",
				held: e,
				any: l,
				all: r?.services.map(({ service: e }) => [e, d(e)])
			}),
			x(J, {
				name: "state",
				held: e,
				any: l,
				all: sr.map((e) => [e, z(`state.${e}`)])
			}),
			x(J, {
				name: "disposition",
				held: e,
				any: l,
				all: a.length ? a.map((e) => [e, _(e)]) : void 0
			}),
			j() && x(n, { children: [x(J, {
				name: "channel",
				held: e,
				any: l,
				all: o.map((e) => [e, ci(e)])
			}), x(J, {
				name: "missed_deadline",
				held: e,
				any: l,
				all: or.map((e) => [e, z(`deadline.${e}`)])
			})] }),
			c.length > 0 && x(J, {
				name: "tag",
				held: {},
				any: l,
				all: c.map((e) => [e, L(e)])
			})
		]
	});
}
function oa({ agents: e, text: t, trouble: n }) {
	return x(on, {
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
function J({ name: t, held: n, any: r, all: i }) {
	let a = n[t] ?? "", o = z(`filter.${t}`);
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
var sa = 20, ca = 5, la = 3, ua = 200;
function da(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = ln(e).events.find((e) => ue(e) && t.some(({ party: t }) => t === e.by)), r = ((n && ue(n)) ?? "").slice(0, ua);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: ir(e)
	};
}
async function eo(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < ca && t(); r += 1) {
		let t = await u("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: sa,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || da(n).text) break;
		i = t.next;
	}
	return da(n);
}
var Y = [];
// src/history/finder/ResultLink.tsx
function to({ parameter: e, id: t, title: n, at: r, children: i }) {
	let a = O.value[e], o = se(r, Date.now()) < 2;
	return x("li", { children: x("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...O.value,
			[e]: t
		})}`,
		"aria-current": a === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), F({ [e]: t }, { step: !a }));
		},
		children: [
			x("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			x("time", {
				dateTime: r,
				title: rt(r),
				children: o ? `${N(r)}, ${D(r)}` : N(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function no({ snippets: e }) {
	return x(n, { children: e.map(({ parts: e }, t) => x("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? x("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var ro = ({ contact: e, identity: t }, n = "") => e.name || n || e.email || e.phone || t || Object.values(e)[0] || "", io = [
	"new",
	"open",
	"offline"
];
function ao({ head: e, contribution: t }) {
	let { session: n, service: r, queue: i, agents: a, disposition: s, started: c, messages: l, state: u } = e, f = b(null);
	I(() => {
		let e = !0;
		return function(e, t) {
			let n = (Y.length < la ? Promise.resolve() : Y.shift() ?? Promise.resolve()).then(() => w(() => eo(e, t))).catch(() => null);
			return Y.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (f.value = t, t.isSample && (rr.value = !0));
		}), () => {
			e = !1;
		};
	}, [n, l]);
	let p = i ? g(i) : d(r), m = s && _(s) || (io.includes(u) ? z(`state.${u}`) : ""), h = ro(e, f.value?.nick) || z("finds.customer");
	return x(to, {
		parameter: "session",
		id: n,
		title: h,
		at: c,
		children: [
			e.snippets?.length ? x(no, { snippets: e.snippets }) : x("span", {
				class: "opening cut",
				dir: "auto",
				children: f.value?.text
			}),
			x("span", {
				class: "cut",
				children: [
					x(dn, { channel: e.channel }),
					" ",
					[p, a.map(o).join(", ")].filter(Boolean).join(", ")
				]
			}),
			x("span", {
				class: "end",
				dir: "auto",
				children: t ? x("b", { children: t }) : m || z("finds.messages", { count: l })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function oo({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return x(to, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? x(no, { snippets: r }) : x("span", {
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
				children: en(e.kind)
			})
		]
	});
}
// src/history/save.ts
var so = 500, co = 1e6, X = A(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${l.peek()?.token ?? ""}` }, r = await fetch(new URL(e, at), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new C(r.status, await r.json().catch(() => null));
		if (t === 8) throw new C(r?.status ?? 0);
		await it(250 * 2 ** t);
	}
}
var lo = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof C && !t.retryable ? Z(e) : Promise.reject(t));
function Q(e, t, n) {
	let r = URL.createObjectURL(new Blob(e, { type: t }));
	Object.assign(document.createElement("a"), {
		href: r,
		download: n
	}).click(), setTimeout(() => URL.revokeObjectURL(r), 6e4);
}
var uo = (e) => e.slice(e.indexOf("\n") + 1), es = (e) => e.split("\n").length - 1;
async function ts(e, t) {
	X.value = { rows: 0 };
	let n = ti(e);
	n.set("limit", String(so)), n.set("format", t);
	let r = [];
	try {
		for (let e = null, i = !0; i || e; i = !1) {
			e && n.set("cursor", e);
			let a = await (i && t === "csv" ? lo : Z)(`v1/records?${n}`), o;
			if (X.value === null) return !1;
			if (t === "csv") {
				let t = await a.text();
				r.push(i ? `﻿${t}` : uo(t)), o = es(t) - 1, e = a.headers.get("x-next-cursor");
			} else {
				let t = await a.json();
				r.push(...t.records.map((e) => JSON.stringify(e))), o = t.records.length, e = t.cursor;
			}
			if (X.value = { rows: X.value.rows + o }, X.value.rows >= co) break;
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
async function ns(e, t) {
	let n = await Z(`v1/records/${e}/transcript?format=${t}`);
	Q([await n.text()], n.headers.get("Content-Type") ?? "", `conversation-${e}.${t}`);
}
// src/history/finder/SaveList.tsx
function rs() {
	let e = b(!1), t = (t) => {
		e.value = !1, ts(O.value, t).catch(() => e.value = !0);
	};
	return X.value ? x("span", {
		class: "row",
		role: "status",
		children: [z("save.goes", { count: X.value.rows }), x(M, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: z("save.stop")
		})]
	}) : x(n, { children: [e.value && x("span", {
		role: "alert",
		children: z("save.failed")
	}), x(T, {
		label: z("save.title"),
		icon: p,
		worded: !0,
		children: [x(M, {
			bare: !0,
			onClick: () => t("csv"),
			children: z("save.csv")
		}), x(M, {
			bare: !0,
			onClick: () => t("json"),
			children: z("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function is() {
	return x("fieldset", {
		class: "switch views",
		children: [x("legend", {
			class: "unseen",
			children: z("view.title")
		}), ["conversations", "items"].map((e) => x("label", { children: [x("input", {
			type: "radio",
			name: "view",
			checked: V(O.value) === e,
			onChange: () => F({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), z(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function as({ finds: e }) {
	let t = e.results.value, n = e.state.value, r = V(O.value), i = function(e) {
		let t = lt(async () => e ? u("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(O.value.metric ?? "");
	return x("section", {
		class: "finder",
		"aria-label": z("finds.title"),
		children: [
			x(r === "figure" ? ea : os, {}),
			x("div", {
				class: "count-line",
				children: [
					x("span", {
						role: "status",
						children: ss(e)
					}),
					rr.value && x("span", {
						class: "chip sample",
						children: z("sample")
					}),
					t.length > 0 && r === "conversations" && x(rs, {})
				]
			}),
			x("div", {
				role: "status",
				children: [e.completeFrom.value && x("p", {
					class: "notice",
					children: z("finds.incomplete", { time: st(e.completeFrom.value) })
				}), e.unlisted.value > 0 && x("p", {
					class: "notice",
					children: z("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			x("div", {
				class: "roll-list",
				children: [
					x(cs, { finds: e }),
					x("ul", { children: t.map((e) => "head" in e ? x(ao, {
						head: e.head,
						contribution: e.share && tr(e.share, i)
					}, e.id) : x(oo, { found: e.found }, e.id)) }),
					n === "more" && x(ls, { finds: e })
				]
			})
		]
	});
}
function os() {
	let { q: e, contact: t } = O.value, r = V(O.value) === "items";
	return x(n, { children: [
		x(ii, {}),
		(r || j() && S.value) && x(is, {}),
		j() && !r && x(di, { text: t ?? e ?? "" }),
		x("div", {
			class: "chips",
			children: [x(ui, {}), x(ra, {})]
		})
	] });
}
function ss({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return z(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? z("finds.some", { count: i }) : z(V(O.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function cs({ finds: e }) {
	let t = V(O.value), n = U(O.value).length > 0, r = n && t !== "figure" && x(M, {
		onClick: () => F(Object.fromEntries(B[t].map((e) => [e, ""])), { step: !0 }),
		children: z("filter.allAway")
	});
	if (ni(O.value)) return x($, {
		title: z("finds.backwards"),
		how: z("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = x(M, {
				onClick: () => void e.reload(),
				children: z("sheet.again")
			});
			return x($, {
				title: z("finds.unavailable"),
				how: z("finds.unavailableHow"),
				more: t
			});
		}
		let o = z("finds.refusedHow", { detail: y((t || n).replace(/\.$/, "")) }), s = i === "malformed_query" && a === "q" ? z("finds.badText") : o;
		return x($, {
			title: z("finds.refused"),
			how: s,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : O.value.q ? "text.noneHow" : `${a}.${i}How`;
	return x($, {
		title: z(`${a}.${i}`),
		how: z(o),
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
function ls({ finds: e }) {
	let t = s(null);
	return I(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), x("div", {
		ref: t,
		class: "more",
		children: x(M, {
			bare: !0,
			onClick: () => void e.more(),
			children: z("finds.more")
		})
	});
}
// src/history/results.ts
var us = 50, ds = 20;
async function ec(e, t, n) {
	let r = {
		limit: t.has("q") ? ds : us,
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
function tc(e, t, n) {
	let r = new Map(e.map((e) => [e.id, e]));
	for (let e of t) {
		let t = r.get(e.id);
		t ? "head" in t && t.share && "head" in e && e.share && r.set(e.id, {
			...t,
			share: er(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return [...r.values()];
}
// src/history/finds.ts
var nc = class {
	constructor() {
		v(this, "results", A([])), v(this, "state", A("asks")), v(this, "refusal", A(null)), v(this, "total", A(null)), v(this, "completeFrom", A("")), v(this, "unlisted", A(0)), v(this, "isSlow", A(!1)), v(this, "view", "conversations"), v(this, "asked", ""), v(this, "cursor", null), v(this, "turn", 0);
	}
	async search(e) {
		let [t, n] = [V(e), ti(e).toString()];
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
			let i = await w(() => ec(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = tc(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof C) || e !== this.turn) return;
			t.status === 401 && f(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
	I(() => {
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
	return x("section", {
		class: "sheet",
		"aria-label": z("items.sheet"),
		children: e ? x(tl, { found: e }, e.item.item_id) : x("div", {
			class: "empty",
			role: "status",
			children: x("p", { children: z("items.choose") })
		})
	});
}
function tl({ found: { item: e, at: t, contact_id: r, contact_name: i, snippets: a } }) {
	let o = b(!1), s = () => o.value = !1;
	return dc(".item-text", a.flatMap(sc)), x(n, { children: [
		x("header", { children: [
			x(M, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => F({ item: "" }),
				children: x(ce, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: i || z("finds.customer")
			}),
			x("span", {
				class: "soft cut grow",
				children: [
					en(e.kind),
					N(t),
					D(t)
				].join(", ")
			}),
			x(M, {
				bare: !0,
				icon: P,
				onClick: () => o.value = !0,
				children: z("contacts.open")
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
				children: x(an, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && x(R, {
			summary: {
				contact_id: r,
				names: i ? [i] : [],
				identifiers: []
			},
			onOpen: ({ session: e }) => {
				s(), F({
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
function nl({ head: e, name: t }) {
	let r = b(!1), i = () => r.value = !1;
	return x(n, { children: [x(M, {
		bare: !0,
		icon: P,
		onClick: () => r.value = !0,
		children: z("contacts.open")
	}), r.value && x(R, {
		summary: {
			contact_id: e.contact_id,
			names: [t],
			identifiers: []
		},
		actions: x(cn, {
			session: e.session,
			name: t,
			isOnChannel: !!e.channel
		}),
		onOpen: ({ session: e }) => {
			i(), F({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/sheet/Matches.tsx
var rl = [
	"message",
	"note",
	"notice"
];
function il(e, t) {
	let { session: n } = e, { seqs: r = [], words: i = [] } = lt(async () => t ? u("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, a = new Set(e.events.value.filter(({ type: e }) => rl.includes(e)).map(({ seq: e }) => e)), o = r.filter((e) => a.has(e)), s = b(0), c = o[s.value];
	dc([
		"header h2",
		".figures dd",
		...o.map((e) => `[data-seq="${e}"]`)
	].join(), i), I(() => {
		s.value = 0;
	}, [t]), I(() => {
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
function al({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : x("div", {
		class: "match-steps",
		children: [
			x("span", {
				role: "status",
				children: z("match.position", {
					index: t + 1,
					count: e
				})
			}),
			x(M, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: c,
				iconLabel: z("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			x(M, {
				bare: !0,
				small: !0,
				icon: c,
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
	let t = b(null), n = b(null), r = b(0);
	I(() => {
		let r = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), r && Promise.all([u("GET /v1/records/{session}", { path: { session: e } }), sn(e)]).then(([e, n]) => {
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
		"aria-label": z("sheet.title"),
		children: a ? x(ll, {
			read: a,
			onAgain: i
		}, a.at) : x("div", {
			class: "empty",
			role: "status",
			children: [
				e && x(M, {
					bare: !0,
					class: "back",
					onClick: () => F({ session: "" }),
					children: z("sheet.back")
				}),
				x("p", { children: z(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && x(M, {
					onClick: i,
					children: z("sheet.again")
				})
			]
		})
	});
}
function ll({ read: { head: e, model: t, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: l } = e, u = sl(t.events.value), f = ro(e, u.nick) || z("finds.customer"), m = il(t, O.value.q ?? ""), h = s ? g(s) : d(c);
	return x(n, { children: [
		x("header", { children: [
			x(M, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: z("sheet.back"),
				onClick: () => F({ session: "" }),
				children: x(ce, { class: "back-arrow" })
			}),
			x("h2", {
				class: "cut",
				dir: "auto",
				children: f
			}),
			x(dn, { channel: e.channel }),
			x("span", {
				class: "soft cut grow",
				children: [
					h,
					N(o),
					D(o)
				].join(", ")
			}),
			ir(t.events.value) && x("span", {
				class: "chip sample",
				children: z("sample")
			}),
			j() && S.value && x(nl, {
				head: e,
				name: f
			}),
			x(T, {
				label: z("save.title"),
				icon: p,
				worded: !0,
				children: ["json", "xml"].map((e) => x(M, {
					bare: !0,
					onClick: () => void ns(a, e).catch(i),
					children: z("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		x(ul, {
			head: e,
			all: u
		}),
		l !== "closed" && x("p", {
			class: "notice",
			children: [x("span", {
				class: "grow",
				children: z("sheet.open", { time: oe(r) })
			}), x(M, {
				small: !0,
				onClick: i,
				children: z("sheet.reread")
			})]
		}),
		x(al, { steps: m }),
		x(un, {
			model: t,
			pinned: m.rows
		})
	] });
}
function ul({ head: e, all: t }) {
	let n = (e) => e.map((e) => y(o(e))).join(", "), r = t.coaches.length ? z("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : E(t.waited)],
		["sum.talked", t.talked === null ? "" : E(t.talked)],
		["sum.result", _(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(L).join(", ")],
		["sum.person", i.map(([, e]) => y(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : x("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => x("div", { children: [x("dt", { children: z(e) }), x("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function dl({ who: e }) {
	let t = m(() => new re(e, {
		store: new ne("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void h()
	}), []), n = m(() => new nc(), []);
	I(() => (t.start(), () => t.stop()), []), a(() => {
		ni(O.value) || n.search(O.value);
	});
	let i = V(O.value) === "items", o = i ? "" : O.value.session ?? "", s = n.results.value.find(({ id: e }) => e === O.value.item), c = s && "found" in s ? s.found : void 0;
	return x(ae, {
		page: "history",
		socket: t,
		status: x("span", { children: z("status.zone", { zone: function() {
			let e = new Intl.DateTimeFormat(r.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions();
			return n === t ? t : `${n} (${t})`;
		}() }) }),
		children: x("main", {
			class: `past ${o || c ? "reads" : ""}`,
			children: [
				x("h1", {
					class: "unseen",
					children: z("title")
				}),
				x(as, { finds: n }),
				i ? x(el, { found: c }) : x(cl, { session: o })
			]
		})
	});
}
// src/history/main.tsx
var eu = document.getElementById("page");
await ct(navigator.languages, nt), eu && te(x(
	// src/history/History.tsx
	function() {
		let e = l.value;
		return e ? x(dl, { who: e }, e.agent) : x(tt, {});
	},
	{}
), eu);
