import { I as e, M as t, P as n, Sr as r, Vn as i, Zt as a, ar as o, gn as s, sr as c, xn as l } from "./shared.js";
import { t as u } from "./contacts.js";
import { i as d, n as f } from "./labels.js";
import { n as p, t as m } from "./Pager.js";
// src/desk/inbox/Directory.tsx
var h = 250, g = 50, _ = [
	"email",
	"phone",
	"customer"
];
function v({ opened: e }) {
	let t = c(""), n = t.value.trim().length >= 2;
	return a("section", {
		class: "sheet wide list-sheet",
		"aria-label": i("page.contacts"),
		children: [a("header", { children: [a("h2", { children: i("page.contacts") }), a("label", {
			class: "row contact-search",
			children: [p("contacts.search"), a("input", {
				type: "search",
				class: "field",
				dir: "auto",
				maxLength: 100,
				placeholder: p("contacts.example"),
				onInput: ({ currentTarget: e }) => t.value = e.value
			})]
		})] }), n ? a(y, {
			text: t.value,
			opened: e
		}) : l.value ? a(S, { opened: e }) : a(C, {
			contacts: [],
			status: p("contacts.type"),
			opened: e
		})]
	});
}
function y({ text: t, opened: n }) {
	let { contacts: r, error: i, isDone: o } = u(t, n.value);
	if (i) return a(e, { text: i });
	let s = r.length;
	return a(C, {
		contacts: r,
		status: p(o ? s === 0 ? "contacts.none" : s < g ? "contacts.count" : "contacts.first" : "loading", { count: s }),
		opened: n
	});
}
async function b(e) {
	let t = await s("GET /v1/contacts/directory", { query: {
		cursor: e,
		limit: h
	} }), { compare: n } = new Intl.Collator(o.peek(), { numeric: !0 });
	return t.contacts.sort((e, t) => n(x(e), x(t))), t;
}
var x = (e) => e.attributes?.name ?? f(e);
function S({ opened: i }) {
	let o = c([]), s = o.value.at(-1) ?? "", { data: l, problem: u } = n(() => b(s), s, i.value);
	if (u.value) return a(e, { text: t(u.value) });
	let { value: d } = l, f = d?.contacts.length ?? 0, [h, g] = s || d?.cursor ? ["contacts.paged", "page.empty"] : ["contacts.count", "contacts.empty"];
	return a(r, { children: [a(C, {
		contacts: d?.contacts ?? [],
		status: d ? p(f ? h : g, { count: f }) : p("loading"),
		opened: i
	}), a(m, {
		cursors: o,
		next: d?.cursor
	})] });
}
function C({ contacts: e, status: t, opened: n }) {
	return a("div", {
		class: "list-rows",
		children: [a("p", {
			role: "status",
			children: t
		}), e.length > 0 && a("table", {
			class: "list-table",
			children: [a("thead", { children: a("tr", { children: [a("th", {
				scope: "col",
				class: "cell-customer",
				children: d("field.name")
			}), _.map((e) => a("th", {
				scope: "col",
				class: `cell-of-${e}`,
				children: d(`field.${e}`)
			}, e))] }) }), a("tbody", { children: e.map((e) => a("tr", { children: [a("th", {
				scope: "row",
				class: "cell-customer",
				children: a("button", {
					type: "button",
					onClick: () => n.value = e,
					children: a("bdi", { children: x(e) })
				})
			}), _.map((t) => a("td", { children: e.identifiers.find((e) => e.kind === t)?.value }, t))] }, e.contact_id)) })]
		})]
	});
}
export { v as Directory };
