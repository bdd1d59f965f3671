import { $t as e, Cn as t, I as n, P as r, R as i, Un as a, lr as o, sr as s, vn as c, wr as l, yr as u } from "./shared.js";
import { t as d } from "./contacts.js";
import { i as f, n as p } from "./labels.js";
import { r as m, t as h } from "./Pager.js";
// src/desk/inbox/browse.ts
var g = 20, _ = (e) => Number.parseInt(e.slice(0, 4), 16) / 65536;
async function v(e, t, n) {
	let r = await n(e), i = [...r.contacts], a = !e && _(r.cursor ?? "ffff") * g >= 1;
	for (let e = 1; r.cursor && e < 40 && (a || i.length < t); e += 1) r = await n(r.cursor), i.push(...r.contacts);
	return {
		contacts: i,
		cursor: r.cursor
	};
}
// src/desk/inbox/Directory.tsx
var y = 250, b = 100, x = 50, S = [
	"email",
	"phone",
	"customer"
];
function C({ opened: n }) {
	let r = o(""), i = r.value.trim().length >= 2;
	return e("section", {
		class: "sheet wide list-sheet",
		"aria-label": a("page.contacts"),
		children: [e("header", { children: [e("h2", { children: a("page.contacts") }), e("label", {
			class: "row contact-search",
			children: [m("contacts.search"), e("input", {
				type: "search",
				class: "field",
				dir: "auto",
				maxLength: 100,
				placeholder: m("contacts.example"),
				onInput: ({ currentTarget: e }) => r.value = e.value
			})]
		})] }), i ? e(w, {
			text: r.value,
			opened: n
		}) : t.value ? e(D, { opened: n }) : e(O, {
			contacts: [],
			status: m("contacts.type"),
			opened: n
		})]
	});
}
function w({ text: t, opened: n }) {
	let { contacts: r, error: a, isDone: o } = d(t, n.value);
	if (a) return e(i, { text: a });
	let s = r.length;
	return e(O, {
		contacts: r,
		status: m(o ? s === 0 ? "contacts.none" : s < x ? "contacts.count" : "contacts.first" : "loading", { count: s }),
		opened: n
	});
}
async function T(e) {
	let t = await v(e, b, (e) => c("GET /v1/contacts/directory", { query: {
		cursor: e,
		limit: y
	} })), { compare: n } = new Intl.Collator(s.peek(), { numeric: !0 });
	return t.contacts.sort((e, t) => n(E(e), E(t))), t;
}
var E = (e) => e.attributes?.name ?? p(e);
function D({ opened: t }) {
	let a = o([]), s = a.value.at(-1) ?? "", c = o([]), d = u({
		isOpen: !1,
		closed: 0
	}).current;
	d.isOpen && !t.value && (d.closed += 1), d.isOpen = !!t.value;
	let { data: f, problem: p } = n(() => T(s), s, d.closed);
	if (p.value) return e(i, { text: r(p.value) });
	let { value: g } = f, _ = g?.contacts.length ?? 0, v = !!(s || g?.cursor), y = v ? 0 : Number(c.value.at(-1) ?? 0), x = v ? _ : y + b, [S, C] = v ? ["contacts.paged", "page.empty"] : ["contacts.count", "contacts.empty"];
	return e(l, { children: [e(O, {
		contacts: g?.contacts.slice(y, x) ?? [],
		status: g ? m(_ ? S : C, { count: _ }) : m("loading"),
		opened: t
	}, y), e(h, {
		cursors: v ? a : c,
		next: x < _ ? String(x) : g?.cursor
	})] });
}
function O({ contacts: t, status: n, opened: r }) {
	return e("div", {
		class: "list-rows",
		children: [e("p", {
			role: "status",
			children: n
		}), t.length > 0 && e("table", {
			class: "list-table",
			children: [e("thead", { children: e("tr", { children: [e("th", {
				scope: "col",
				class: "cell-customer",
				children: f("field.name")
			}), S.map((t) => e("th", {
				scope: "col",
				class: `cell-of-${t}`,
				children: f(`field.${t}`)
			}, t))] }) }), e("tbody", { children: t.map((t) => e("tr", { children: [e("th", {
				scope: "row",
				class: "cell-customer",
				children: e("button", {
					type: "button",
					onClick: () => r.value = t,
					children: e("bdi", { children: E(t) })
				})
			}), S.map((n) => e("td", { children: t.identifiers.find((e) => e.kind === n)?.value }, n))] }, t.contact_id)) })]
		})]
	});
}
export { C as Directory };
