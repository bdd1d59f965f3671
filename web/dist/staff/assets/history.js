import { $ as e, $n as t, B as n, Bt as r, C as i, Cn as a, Ct as o, Fn as s, Gn as c, Gt as l, Ht as u, In as d, It as f, Jn as p, Jt as m, Kt as h, Ln as g, Lt as _, Nn as ee, On as v, Pn as te, Qn as y, Rn as b, Rt as ne, Sn as re, St as ie, Tn as ae, Ut as oe, Vt as x, Wn as S, Zt as C, _t as w, a as se, bn as ce, bt as le, c as ue, cn as T, dt as de, en as E, er as et, g as D, gn as tt, hn as nt, i as O, k as rt, nn as k, nt as A, o as it, on as at, pn as ot, r as j, rn as st, sn as ct, tt as lt, un as M, v as ut, vn as dt, wn as N, xn as P, y as en, z as F, zn as tn } from "./shared.js";
import { S as nn, c as rn, i as an, l as I, p as on, t as sn } from "./channels.js";
import { a as cn, s as ln, t as L } from "./contacts.js";
import { n as un, r as dn, t as er } from "./labels.js";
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
function or({ numerator: e, denominator: t = 1 }, n) {
	let r = e / t;
	if (!n || !Number.isFinite(r) || n === "count" && r === 1) return "";
	if (n === "milliseconds") return N(Math.round(r / 1e3));
	let i = n === "ratio" ? "percent" : "decimal";
	return new Intl.NumberFormat(d.value, {
		style: i,
		maximumFractionDigits: 1
	}).format(r);
}
function sr(e, t) {
	try {
		return new Intl.DateTimeFormat(d.value, {
			dateStyle: "medium",
			timeStyle: "short",
			timeZone: t
		}).format(new Date(e));
	} catch {
		return e;
	}
}
// src/history/i18n.ts
var R = te({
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
}, { de: () => ee(() => import("./history-de.js"), [], import.meta.url) }), cr = "system.sample", lr = S(!1), ur = (e) => e.some((e) => e.type === "created" && cr in e.data || e.type === "data" && cr in e.set), dr = [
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
], B = ({ metric: e, tab: t }) => e ? "figure" : t === "items" ? "items" : "conversations", ti = (e) => B(e) === "figure" && e.zone || "", V = ({ tag: e = "" }) => [...new Set(e.split(","))].filter(Boolean);
function H(e) {
	let t = (t) => t === "tag" ? V(e) : [e[t] ?? ""].filter(Boolean);
	return z[B(e)].flatMap((e) => t(e).map((t) => [e, t]));
}
var ni = [
	"open",
	"offline",
	"closed"
], U = /^\d{4}-\d{2}-\d{2}$/, ri = (e) => U.test(e);
function ii(e, t = 0) {
	if (!U.test(e)) return null;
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
function W(e, t) {
	let n = ii(t, +(e === "to"));
	return n ? oi(n) : "";
}
function G(e, t) {
	if (U.test(t)) return t;
	let n = new Date(t);
	return Number.isNaN(n.getTime()) ? "" : ai(e === "to" ? new Date(n.getTime() - 1) : n);
}
function si(e) {
	let t = e.trim(), [, n, r] = t.match(/^([\w.-]+)\s*=\s*(.+)$/s) ?? [];
	return n && r ? [n, r] : t.includes("@") ? ["email", t] : /^[+\d][\d\s()/-]{4,}$/.test(t) ? ["phone", t] : ["name", t];
}
function ci(e) {
	let t = new URLSearchParams(), n = B(e) !== "figure";
	for (let r of z[B(e)]) {
		let i = e[r];
		if (i) {
			if (r === "contact") {
				let [e, n] = si(i);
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
var li = 1e3, q = () => x.value && !u() ? "contact" : "q";
function ui() {
	let e = p(null), t = q(), n = O.value[t] ?? "", r = t === "contact" ? "find" : B(O.value) === "items" ? "items" : "text";
	y(() => {
		e.current && e.current.value !== n && (e.current.value = n);
	}, [n]);
	let i = () => j({
		[t]: e.current?.value.trim() ?? "",
		session: "",
		item: ""
	}, { step: !0 });
	return f("form", {
		class: "find",
		role: "search",
		onSubmit: (e) => {
			e.preventDefault(), i();
		},
		children: [
			f(o, {}),
			f("input", {
				ref: e,
				type: "search",
				dir: "auto",
				maxLength: li,
				"aria-label": R(`${r}.label`),
				placeholder: R(`${r}.hint`),
				onInput: ({ currentTarget: e }) => {
					!e.value && n && i();
				}
			}),
			f(F, {
				type: "submit",
				bare: !0,
				small: !0,
				children: R("find.go")
			}),
			t === "q" && f(di, {})
		]
	});
}
function di() {
	return f(D, {
		label: R("help.title"),
		icon: de,
		form: !0,
		class: "bare",
		children: f("div", {
			class: "search-help",
			children: [f("dl", { children: [
				"words",
				"prefix",
				"phrase"
			].map((e) => f("div", { children: [f("dt", { children: f("code", { children: R(`help.${e}Example`) }) }), f("dd", { children: R(`help.${e}`) })] }, e)) }), f("p", {
				class: "soft",
				children: R("help.more")
			})]
		})
	});
}
// src/history/finder/Chips.tsx
var ea = (e, t) => {
	let n = G(e, t);
	if (!n) return t;
	let r = new Date(`${n}T12:00:00`), i = {
		day: "numeric",
		month: "short",
		...r.getFullYear() === new Date().getFullYear() ? {} : { year: "numeric" }
	};
	return new Intl.DateTimeFormat(d.value, i).format(r);
}, ta = (e) => e === "web" ? R("filter.web") : r(e);
function na(e, t, n = "") {
	switch (e) {
		case "from":
		case "to": return R(`filter.${e}Is`, { day: n && !ri(t) ? sr(t, n) : ea(e, t) });
		case "agent":
		case "bot": return _(t);
		case "queue": return l(t);
		case "service": return m(t);
		case "unit": return tt(t);
		case "channel": return ta(t);
		case "tag": return C(t);
		case "state": return [
			"new",
			"open",
			"offline",
			"closed"
		].includes(t) ? R(`state.${t}`) : t;
		case "missed_deadline": {
			let e = ei.find((e) => e === t);
			return e ? R(`missed.${e}`) : t;
		}
		case "disposition": return h(t);
		case "time": return t === "business" ? R("figure.business") : "";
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
	let n = H(O.value).filter(([e]) => e !== q());
	return f(t, { children: n.map(([t, n]) => {
		let r = na(t, n), i = R("filter.away", { filter: `${R(`filter.${t}`)} ${s(r)}` });
		return f("button", {
			type: "button",
			class: "chip",
			"aria-label": i,
			title: i,
			onClick: () => j(function(e, t, n) {
				let r = t === "tag" ? V(e).filter((e) => e !== n) : [];
				return { [t]: r.join(",") };
			}(O.value, t, n), { step: !0 }),
			children: [f("span", {
				dir: "auto",
				children: r
			}), f(e, { size: "small" })]
		}, `${t} ${n}`);
	}) });
}
// src/history/finder/Contacts.tsx
function ia({ text: e }) {
	let { contacts: n } = ln(e), r = b(null), i = () => r.value = null;
	return f(t, { children: [n.length > 0 && f("ul", {
		class: "contact-hits",
		"aria-label": R("contacts.title"),
		children: n.map((e) => f("li", { children: f("button", {
			type: "button",
			class: "button bare",
			onClick: () => r.value = e,
			children: [
				f(w, {}),
				f("b", {
					class: "cut",
					dir: "auto",
					children: un(e)
				}),
				f("span", {
					class: "cut soft",
					dir: "auto",
					children: er(e)
				})
			]
		}) }, e.contact_id))
	}), r.value && f(L, {
		summary: r.value,
		onOpen: ({ session: e }) => {
			i(), j({ session: e }, { step: !0 });
		},
		onClose: i
	})] });
}
// src/history/finder/Figure.tsx
function aa() {
	let e = O.value;
	return f(t, { children: [f("header", {
		class: "figure-heading",
		children: [f("div", {
			class: "grow",
			children: [f("p", {
				class: "small-text soft",
				children: R("figure.title")
			}), f("h2", {
				dir: "auto",
				children: e.label ?? tt(e.metric ?? "")
			})]
		}), f(F, {
			small: !0,
			onClick: () => j(Object.fromEntries(Object.keys(e).map((e) => [e, ""])), { step: !0 }),
			children: R("figure.leave")
		})]
	}), f("ul", {
		class: "chips",
		"aria-label": R("figure.filters"),
		children: H(e).map(([t, n]) => {
			let r = na(t, n, e.zone);
			return r && f("li", {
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
	return f(D, {
		label: R("filter.add"),
		icon: le,
		worded: !0,
		form: !0,
		class: "add",
		children: f(la, { held: O.value }, JSON.stringify(O.value))
	});
}
function la({ held: e }) {
	let t = b(e.agent ? _(e.agent) : ""), r = b(""), i = (x.value?.agents ?? []).map(({ agent: e, nick: t }) => ({
		value: e,
		label: t || e
	})), a = B(e) === "items", o = (t) => {
		let n = new FormData(t), o = (e) => String(n.get(e) ?? "").trim(), c = o("agent"), l = tr(i, c);
		if (c && i.length && !l) {
			r.value = R("filter.unknown", { name: s(c) });
			return;
		}
		t.closest("[popover]")?.hidePopover();
		let u = oa.filter((e) => n.has(e)).map((e) => [e, o(e)]);
		j({
			...Object.fromEntries(u),
			from: W("from", o("from")),
			to: W("to", o("to")),
			...a ? {} : { agent: l?.value ?? c },
			tag: [...V(e), o("tag")].filter(Boolean).join(","),
			session: "",
			item: ""
		}, { step: !0 });
	};
	return f("form", {
		"aria-label": R("filter.title"),
		onSubmit: (e) => {
			e.preventDefault(), o(e.currentTarget);
		},
		children: [
			f("div", {
				class: "two",
				children: [f(n, {
					label: R("filter.from"),
					name: "from",
					type: "date",
					defaultValue: G("from", e.from ?? "")
				}), f(n, {
					label: R("filter.to"),
					name: "to",
					type: "date",
					defaultValue: G("to", e.to ?? "")
				})]
			}),
			!a && q() === "q" && f(n, {
				label: R("filter.contact"),
				hint: R("find.hint"),
				name: "contact",
				defaultValue: e.contact ?? ""
			}),
			!a && k.value && f(da, {
				agents: i,
				text: t,
				trouble: r
			}),
			!a && f(ua, { held: e }),
			f(F, {
				type: "submit",
				primary: !0,
				children: R("filter.go")
			})
		]
	});
}
function ua({ held: e }) {
	let n = x.value, r = [...new Set(n?.services.flatMap(({ dispositions: e }) => e))].sort((e, t) => e.localeCompare(t)), i = ["web", ...(n?.channels ?? []).map(({ channel: e }) => e)], a = V(e), o = a.length < sa ? ne().filter((e) => !a.includes(e)) : [], s = R("filter.any");
	return f("div", {
		class: "two",
		children: [
			f(J, {
				name: "queue",
				held: e,
				any: s,
				all: n?.queues.map(({ queue: e }) => [e, l(e)])
			}),
			f(J, {
				name: "service",
				held: e,
				any: s,
				all: n?.services.map(({ service: e }) => [e, m(e)])
			}),
			f(J, {
				name: "state",
				held: e,
				any: s,
				all: ni.map((e) => [e, R(`state.${e}`)])
			}),
			f(J, {
				name: "disposition",
				held: e,
				any: s,
				all: r.length ? r.map((e) => [e, h(e)]) : void 0
			}),
			u() && f(t, { children: [f(J, {
				name: "channel",
				held: e,
				any: s,
				all: i.map((e) => [e, ta(e)])
			}), f(J, {
				name: "missed_deadline",
				held: e,
				any: s,
				all: ei.map((e) => [e, R(`deadline.${e}`)])
			})] }),
			o.length > 0 && f(J, {
				name: "tag",
				held: {},
				any: s,
				all: o.map((e) => [e, C(e)])
			})
		]
	});
}
function da({ agents: e, text: t, trouble: n }) {
	return f(rr, {
		name: "agent",
		label: R("filter.agent"),
		choices: e,
		text: t.value,
		onText: (e) => {
			t.value = e, n.value = "";
		},
		trouble: n.value
	});
}
function J({ name: e, held: t, any: r, all: i }) {
	let a = t[e] ?? "", o = R(`filter.${e}`);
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
var eo = 20, to = 5, no = 3, ro = 200;
function io(e) {
	let t = e.flatMap((e) => e.type === "joined" && e.party.role === "customer" ? [e.party] : []), n = an(e).events.find((e) => rt(e) && t.some(({ party: t }) => t === e.by)), r = ((n && rt(n)) ?? "").slice(0, ro);
	return {
		nick: t[0]?.nick ?? "",
		text: r,
		isSample: ur(e)
	};
}
async function ao(e, t) {
	let n = [];
	for (let r = 0, i = 0; r < to && t(); r += 1) {
		let t = await E("GET /v1/sessions/{session}/events", {
			path: { session: e },
			query: {
				from: i,
				limit: eo,
				wait: 0
			}
		});
		if (n.push(...t.events), !t.more || io(n).text) break;
		i = t.next;
	}
	return io(n);
}
var Y = [];
// src/history/finder/ResultLink.tsx
function oo({ parameter: e, id: t, title: n, at: r, children: i }) {
	let o = O.value[e], s = a(r, Date.now()) < 2, c = ti(O.value);
	return f("li", { children: f("a", {
		class: "hit",
		href: `?${new URLSearchParams({
			...O.value,
			[e]: t
		})}`,
		"aria-current": o === t ? "true" : void 0,
		onClick: (n) => {
			n.ctrlKey || n.metaKey || n.shiftKey || (n.preventDefault(), j({ [e]: t }, { step: !o }));
		},
		children: [
			f("b", {
				class: "cut",
				dir: "auto",
				children: n
			}),
			f("time", {
				dateTime: r,
				title: c || ae(r),
				children: c ? sr(r, c) : s ? `${P(r)}, ${v(r)}` : P(r)
			}),
			i
		]
	}) });
}
// src/history/finder/Snippets.tsx
function so({ snippets: e }) {
	return f(t, { children: e.map(({ parts: e }, t) => f("span", {
		class: "snippet",
		dir: "auto",
		children: e.map(({ text: e, match: t }, n) => t ? f("mark", { children: e }, n) : e)
	}, t)) });
}
// src/history/finder/Hit.tsx
var co = ({ contact: e, identity: t, session: n }, r = "") => ut(e.name || en(r) || e.email || e.phone || t || Object.values(e)[0], n), lo = [
	"new",
	"open",
	"offline"
];
function uo({ head: e, contribution: t }) {
	let { session: n, service: r, queue: i, agents: a, disposition: o, started: s, messages: c, state: u } = e, d = b(null);
	y(() => {
		let e = !0;
		return function(e, t) {
			let n = (Y.length < no ? Promise.resolve() : Y.shift() ?? Promise.resolve()).then(() => M(() => ao(e, t))).catch(() => null);
			return Y.push(n), n;
		}(n, () => e).then((t) => {
			e && t && (d.value = t, t.isSample && (lr.value = !0));
		}), () => {
			e = !1;
		};
	}, [
		n,
		c,
		I.value
	]);
	let p = i ? l(i) : m(r), g = o && h(o) || (lo.includes(u) ? R(`state.${u}`) : ""), ee = co(e, d.value?.nick);
	return f(oo, {
		parameter: "session",
		id: n,
		title: ee,
		at: s,
		children: [
			e.snippets?.length ? f(so, { snippets: e.snippets }) : f("span", {
				class: "opening cut",
				dir: "auto",
				children: d.value?.text
			}),
			f("span", {
				class: "cut",
				children: [
					f(nn, { channel: e.channel }),
					" ",
					[p, a.map(_).join(", ")].filter(Boolean).join(", ")
				]
			}),
			f("span", {
				class: "end",
				dir: "auto",
				children: t ? f("b", { children: t }) : g || R("finds.messages", { count: c })
			})
		]
	});
}
// src/history/finder/ItemHit.tsx
function es({ found: { item: e, at: t, contact_name: n, snippets: r } }) {
	return f(oo, {
		parameter: "item",
		id: e.item_id,
		title: e.title,
		at: t,
		children: [
			r.length > 0 ? f(so, { snippets: r }) : f("span", {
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
				children: dn(e.kind)
			})
		]
	});
}
// src/history/save.ts
var ts = 500, ns = 1e6, X = S(null);
async function Z(e) {
	for (let t = 1;; t += 1) {
		let n = { Authorization: `Bearer ${st.peek()?.token ?? ""}` }, r = await fetch(new URL(e, ot), { headers: n }).catch(() => null);
		if (r?.ok) return r;
		if (r && r.status < 500 && r.status !== 429) throw new T(r.status, await r.json().catch(() => null));
		if (t === 8) throw new T(r?.status ?? 0);
		await nt(250 * 2 ** t);
	}
}
var rs = (e) => Z(`${e}&bom=true`).catch((t) => t instanceof T && !t.retryable ? Z(e) : Promise.reject(t));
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
	let n = ci(e);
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
	let e = b(!1), n = (t) => {
		e.value = !1, os(O.value, t).catch(() => e.value = !0);
	};
	return X.value ? f("span", {
		class: "row",
		role: "status",
		children: [R("save.goes", { count: X.value.rows }), f(F, {
			bare: !0,
			small: !0,
			onClick: () => X.value = null,
			children: R("save.stop")
		})]
	}) : f(t, { children: [e.value && f("span", {
		role: "alert",
		children: R("save.failed")
	}), f(D, {
		label: R("save.title"),
		icon: A,
		worded: !0,
		children: [f(F, {
			bare: !0,
			onClick: () => n("csv"),
			children: R("save.csv")
		}), f(F, {
			bare: !0,
			onClick: () => n("json"),
			children: R("save.json")
		})]
	})] });
}
// src/history/finder/Views.tsx
function ls() {
	return f("fieldset", {
		class: "switch views",
		children: [f("legend", {
			class: "unseen",
			children: R("view.title")
		}), ["conversations", "items"].map((e) => f("label", { children: [f("input", {
			type: "radio",
			name: "view",
			checked: B(O.value) === e,
			onChange: () => j({
				tab: e === "items" ? e : "",
				session: "",
				item: ""
			}, { step: !0 })
		}), R(`view.${e}`)] }, e))]
	});
}
// src/history/finder/Finder.tsx
function us({ finds: e }) {
	let t = !K(O.value), n = t ? e.results.value : [], r = B(O.value), a = function(e) {
		let t = i(async () => e ? E("GET /v1/statistics/metrics", {}) : null, e).data.value;
		return t ? [...t.metrics, ...t.breakdowns].find(({ name: t }) => t === e)?.unit : void 0;
	}(O.value.metric ?? "");
	return f("section", {
		class: "finder",
		"aria-label": R("finds.title"),
		children: [
			f(r === "figure" ? aa : ds, {}),
			f("div", {
				class: "count-line",
				children: [
					f("span", {
						role: "status",
						children: t && ec(e)
					}),
					lr.value && f("span", {
						class: "chip sample",
						children: R("sample")
					}),
					n.length > 0 && r === "conversations" && f(cs, {})
				]
			}),
			f("div", {
				role: "status",
				children: [e.completeFrom.value && f("p", {
					class: "notice",
					children: R("finds.incomplete", { time: re(e.completeFrom.value) })
				}), e.unlisted.value > 0 && f("p", {
					class: "notice",
					children: R("figure.unlisted", { count: e.unlisted.value })
				})]
			}),
			f("div", {
				class: "roll-list",
				children: [
					f(tc, { finds: e }),
					f("ul", { children: n.map((e) => "head" in e ? f(uo, {
						head: e.head,
						contribution: e.share && or(e.share, a)
					}, e.id) : f(es, { found: e.found }, e.id)) }),
					t && e.state.value === "more" && f(nc, { finds: e })
				]
			})
		]
	});
}
function ds() {
	let { q: e, contact: n } = O.value, r = B(O.value) === "items";
	return f(t, { children: [
		f(ui, {}),
		(r || u() && k.value) && f(ls, {}),
		u() && !r && f(ia, { text: n ?? e ?? "" }),
		f("div", {
			class: "chips",
			children: [f(ra, {}), f(ca, {})]
		})
	] });
}
function ec({ state: e, results: t, total: n, isSlow: r }) {
	let i = t.value.length;
	if (e.value === "asks") return R(r.value ? "finds.slow" : "finds.asks");
	if (i === 0) return "";
	let a = e.value === "all" ? i : n.value;
	return a === null ? R("finds.some", { count: i }) : R(B(O.value) === "items" ? "items.all" : "finds.all", { count: a });
}
function tc({ finds: e }) {
	let t = B(O.value), n = H(O.value).length > 0, r = n && t !== "figure" && f(F, {
		onClick: () => j(Object.fromEntries(z[t].map((e) => [e, ""])), { step: !0 }),
		children: R("filter.allAway")
	});
	if (K(O.value)) return f($, {
		title: R("finds.backwards"),
		how: R("finds.backwardsHow"),
		more: r
	});
	if (e.state.value === "refused") {
		let { detail: t = "", title: n = "", code: i, field: a } = e.refusal.value ?? {};
		if (i === "search_unavailable") {
			let t = f(F, {
				onClick: () => void e.reload(),
				children: R("sheet.again")
			});
			return f($, {
				title: R("finds.unavailable"),
				how: R("finds.unavailableHow"),
				more: t
			});
		}
		let o = R("finds.refusedHow", { detail: s((t || n).replace(/\.$/, "")) }), c = i === "malformed_query" && a === "q" ? R("finds.badText") : o;
		return f($, {
			title: R("finds.refused"),
			how: c,
			more: r
		});
	}
	if (e.state.value !== "all" || e.results.value.length > 0) return null;
	let i = n ? "none" : "empty", a = t === "items" ? "items" : "finds", o = t === "figure" ? "figure.noneHow" : O.value.q ? "text.noneHow" : `${a}.${i}How`;
	return f($, {
		title: R(`${a}.${i}`),
		how: R(o),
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
	let t = p(null);
	return y(() => {
		if (!t.current) return;
		let n = new IntersectionObserver(([t]) => {
			t?.isIntersecting && e.more();
		});
		return n.observe(t.current), () => n.disconnect();
	}, []), f("div", {
		ref: t,
		class: "more",
		children: f(F, {
			bare: !0,
			onClick: () => void e.more(),
			children: R("finds.more")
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
			let { records: e, erased: t, ...n } = await E("GET /v1/records", { query: i });
			return {
				...n,
				results: e.map((e) => ({
					id: e.session,
					head: e
				}))
			};
		}
		case "items": {
			let { items: e, ...t } = await E("GET /v1/contacts/items", { query: i });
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
			}, { conversations: t, ...n } = await E("GET /v1/statistics/conversations", { query: e });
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
			share: ar(n, t.share, e.share)
		}) : r.set(e.id, e);
	}
	return n ? [...r.values()].sort((e, t) => sc(t) - sc(e)) : [...r.values()];
}
var sc = (e) => Date.parse("head" in e ? e.head.started : e.found.at), cc = class {
	constructor() {
		this.results = S([]), this.state = S("asks"), this.refusal = S(null), this.total = S(null), this.completeFrom = S(""), this.unlisted = S(0), this.isSlow = S(!1), this.view = "conversations", this.asked = "", this.cursor = null, this.turn = 0;
	}
	async search(e) {
		let [t, n] = [B(e), ci(e).toString()];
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
			let i = await M(() => ac(n, r, t), (t) => {
				if (e !== this.turn || t.code === "search_unavailable") throw t;
				this.isSlow.value = !0;
			});
			if (e !== this.turn) return;
			this.results.value = oc(t ? this.results.peek() : [], i.results, r.get("metric") ?? ""), t || (this.total.value = i.total ?? null), this.unlisted.value = (t ? this.unlisted.peek() : 0) + (i.erased ?? 0) + (i.hidden ?? 0), this.completeFrom.value = i.complete_from ?? "", this.cursor = i.cursor, this.state.value = i.cursor ? "more" : "all", this.refusal.value = null;
		} catch (t) {
			if (!(t instanceof T) || e !== this.turn) return;
			t.status === 401 && at(t.code), this.refusal.value = t.details, this.results.value = [], this.completeFrom.value = "", this.unlisted.value = 0, this.state.value = "refused";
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
	y(() => {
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
	return f("section", {
		class: "sheet",
		"aria-label": R("items.sheet"),
		children: e ? f(sl, { found: e }, e.item.item_id) : f("div", {
			class: "empty",
			role: "status",
			children: f("p", { children: R("items.choose") })
		})
	});
}
function sl({ found: { item: e, at: n, contact_id: r, contact_name: i, snippets: a } }) {
	let o = b(!1), s = () => o.value = !1;
	return al(".item-text", a.flatMap(tl)), f(t, { children: [
		f("header", { children: [
			f(F, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: R("sheet.back"),
				onClick: () => j({ item: "" }),
				children: f(ie, { class: "back-arrow" })
			}),
			f("h2", {
				class: "cut",
				dir: "auto",
				children: i || R("finds.customer")
			}),
			f("span", {
				class: "soft cut grow",
				children: [
					dn(e.kind),
					P(n),
					v(n)
				].join(", ")
			}),
			f(F, {
				bare: !0,
				icon: w,
				onClick: () => o.value = !0,
				children: R("contacts.open")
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
				children: f(nr, { text: [e.text, e.url].filter(Boolean).join("\n\n") })
			})]
		}),
		o.value && f(L, {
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
function cl({ head: e, name: n }) {
	let r = b(!1), i = () => r.value = !1;
	return f(t, { children: [f(F, {
		bare: !0,
		icon: w,
		onClick: () => r.value = !0,
		children: R("contacts.open")
	}), r.value && f(L, {
		summary: {
			contact_id: e.contact_id,
			names: [n],
			identifiers: []
		},
		actions: f(on, {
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
var ll = [
	"message",
	"note",
	"notice"
];
function ul(e, t) {
	let { session: n } = e, { seqs: r = [], words: a = [] } = i(async () => t ? E("GET /v1/records/{session}/matches", {
		path: { session: n },
		query: { q: t }
	}) : null, `${n} ${t}`).data.value ?? {}, o = new Set(e.events.value.filter(({ type: e }) => ll.includes(e)).map(({ seq: e }) => e)), s = r.filter((e) => o.has(e)), c = b(0), l = s[c.value];
	al([
		"header h2",
		".figures dd",
		...s.map((e) => `[data-seq="${e}"]`)
	].join(), a), y(() => {
		c.value = 0;
	}, [t]), y(() => {
		let e = document.querySelector(`.sheet [data-seq="${l}"]`);
		return e?.setAttribute("aria-current", "true"), e?.scrollIntoView({ block: "center" }), () => e?.removeAttribute("aria-current");
	}, [l]);
	let u = (e) => c.value = (c.value + e + s.length) % s.length, [d = 1e400] = s, f = 2 * e.events.value.filter((e) => e.seq >= d).length;
	return {
		count: s.length,
		index: c.value,
		rows: f,
		move: u
	};
}
function dl({ steps: { count: e, index: t, move: n } }) {
	return e === 0 ? null : f("div", {
		class: "match-steps",
		children: [
			f("span", {
				role: "status",
				children: R("match.position", {
					index: t + 1,
					count: e
				})
			}),
			f(F, {
				bare: !0,
				small: !0,
				class: "previous",
				icon: lt,
				iconLabel: R("match.previous"),
				disabled: e < 2,
				onClick: () => n(-1)
			}),
			f(F, {
				bare: !0,
				small: !0,
				icon: lt,
				iconLabel: R("match.next"),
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
	let t = b(null), n = b(null), r = b(0);
	y(() => {
		let i = e !== "";
		return n.value = null, t.peek()?.head.session !== e && (t.value = null), i && Promise.all([E("GET /v1/records/{session}", { path: { session: e } }), ir(e)]).then(([n, a]) => {
			i && (t.value = {
				head: n,
				model: a,
				at: Date.now(),
				key: `${e} ${r.peek()}`
			});
		}, (e) => {
			let r = !(e instanceof T) || e.retryable;
			i && (n.value = r ? "silent" : e.code === "session_erased" ? "erased" : "gone", r || (t.value = null));
		}), () => {
			i = !1;
		};
	}, [
		e,
		r.value,
		I.value
	]);
	let i = () => r.value += 1, { value: a } = t;
	return f("section", {
		class: "sheet",
		"aria-label": R("sheet.title"),
		children: a ? f(ru, {
			read: a,
			onAgain: i
		}, a.key) : f("div", {
			class: "empty",
			role: "status",
			children: [
				e && f(F, {
					bare: !0,
					class: "back",
					onClick: () => j({ session: "" }),
					children: R("sheet.back")
				}),
				f("p", { children: R(n.value ? `sheet.${n.value}` : e ? "sheet.loads" : "sheet.choose") }),
				n.value === "silent" && f(F, {
					onClick: i,
					children: R("sheet.again")
				})
			]
		})
	});
}
function ru({ read: { head: e, model: n, at: r }, onAgain: i }) {
	let { session: a, started: o, queue: s, service: c, state: d } = e, p = tu(n.events.value), h = co(e, p.nick), g = ul(n, O.value.q ?? ""), _ = s ? l(s) : m(c);
	return f(t, { children: [
		f("header", { children: [
			f(F, {
				bare: !0,
				small: !0,
				class: "back",
				iconLabel: R("sheet.back"),
				onClick: () => j({ session: "" }),
				children: f(ie, { class: "back-arrow" })
			}),
			f("h2", {
				class: "cut",
				dir: "auto",
				children: h
			}),
			f(nn, { channel: e.channel }),
			f("span", {
				class: "soft cut grow",
				children: [
					_,
					P(o),
					v(o)
				].join(", ")
			}),
			ur(n.events.value) && f("span", {
				class: "chip sample",
				children: R("sample")
			}),
			u() && k.value && f(cl, {
				head: e,
				name: h
			}),
			f(rn, { model: n }),
			f(cn, { of: { session: a } }),
			f(D, {
				label: R("save.title"),
				icon: A,
				worded: !0,
				children: ["json", "xml"].map((e) => f(F, {
					bare: !0,
					onClick: () => void ss(a, e).catch(i),
					children: R("save.one", { kind: e.toUpperCase() })
				}, e))
			})
		] }),
		f(iu, {
			head: e,
			all: p
		}),
		d !== "closed" && f("p", {
			class: "notice",
			children: [f("span", {
				class: "grow",
				children: R("sheet.open", { time: ce(r) })
			}), f(F, {
				small: !0,
				onClick: i,
				children: R("sheet.reread")
			})]
		}),
		f(dl, { steps: g }),
		f(sn, {
			model: n,
			pinned: g.rows
		})
	] });
}
function iu({ head: e, all: t }) {
	let n = (e) => e.map((e) => s(_(e))).join(", "), r = t.coaches.length ? R("sum.coached", {
		agents: n(t.agents),
		coaches: n(t.coaches)
	}) : n(t.agents), i = Object.entries(e.contact).filter(([e]) => e !== "name"), a = [
		["sum.waited", t.waited === null ? "" : N(t.waited)],
		["sum.talked", t.talked === null ? "" : N(t.talked)],
		["sum.result", h(e.disposition ?? t.result)],
		["sum.by", r],
		["sum.tags", (e.tags ?? []).map(C).join(", ")],
		["sum.person", i.map(([, e]) => s(e)).join(", ")]
	];
	return a.every(([, e]) => !e) ? null : f("dl", {
		class: "figures",
		children: a.filter(([, e]) => e).map(([e, t]) => f("div", { children: [f("dt", { children: R(e) }), f("dd", {
			dir: "auto",
			children: t
		})] }, e))
	});
}
function au({ who: e }) {
	let t = c(() => new se(e, {
		store: new ct("sessionStorage", "holdfast.history."),
		onFrame: () => {},
		onConnect: () => void oe()
	}), []), n = c(() => new cc(), []);
	y(() => (t.start(), () => t.stop()), []), tn(() => {
		K(O.value) || n.search(O.value);
	}), y(() => {
		I.peek() && O.peek().q && n.reload();
	}, [I.value]);
	let r = B(O.value) === "items", i = r ? "" : O.value.session ?? "", a = n.results.value.find(({ id: e }) => e === O.value.item), o = a && "found" in a ? a.found : void 0;
	return f(ue, {
		page: "history",
		socket: t,
		status: f("span", { children: ou() }),
		children: f("main", {
			class: `past ${i || o ? "reads" : ""}`,
			children: [
				f("h1", {
					class: "unseen",
					children: R("title")
				}),
				f(us, { finds: n }),
				r ? f(ol, { found: o }) : f(nu, { session: i })
			]
		})
	});
}
function ou() {
	let e = new Intl.DateTimeFormat(d.value, { timeZoneName: "short" }), t = e.formatToParts().find(({ type: e }) => e === "timeZoneName")?.value ?? "", { timeZone: n } = e.resolvedOptions(), r = n === t ? t : `${n} (${t})`, i = ti(O.value);
	return i && i !== n ? R("status.zones", {
		list: i,
		zone: r
	}) : R("status.zone", { zone: r });
}
// src/history/main.tsx
var su = document.getElementById("page");
await g(navigator.languages, dt), su && et(f(
	// src/history/History.tsx
	function() {
		let e = st.value;
		return e ? f(au, { who: e }, e.agent) : f(it, {});
	},
	{}
), su);
