import { Cr as e, Er as t, Ir as n, Ln as r, Mn as i, Q as a, Vr as o, at as s, et as c, fn as l, ft as u, or as d } from "./shared.js";
import { t as f } from "./contacts.js";
import { i as p, n as m } from "./labels.js";
import { x as h } from "./work.js";
/* empty css      */
// src/desk/inbox/browse.ts
var g = 20, _ = (e) => Number.parseInt(e.slice(0, 4), 16) / 65536;
async function v(e, t, n, r) {
	let i = await n(e), a = [...i.contacts], o = !e && _(i.cursor ?? "ffff") * g >= 1;
	for (let e = 1; i.cursor && e < 40 && (o || a.length < t); e += 1) i = await n(i.cursor), a.push(...i.contacts);
	return !e && !i.cursor && a.sort(r), {
		contacts: a,
		cursor: i.cursor
	};
}
// src/desk/inbox/Pager.tsx
function y({ cursors: e, next: t }) {
	let { value: n } = e;
	return l("nav", {
		class: "row list-pager",
		"aria-label": h("pages"),
		hidden: n.length === 0 && !t,
		children: [
			l("span", {
				class: "soft grow",
				children: h("page", { number: n.length + 1 })
			}),
			l(u, {
				small: !0,
				"aria-disabled": n.length === 0,
				onClick: () => e.value = n.slice(0, -1),
				children: h("previous")
			}),
			l(u, {
				small: !0,
				"aria-disabled": !t,
				onClick: () => e.value = t ? [...n, t] : n,
				children: h("next")
			})
		]
	});
}
// src/desk/inbox/Directory.tsx
var b = 250, x = 100, S = 50, C = [
	"email",
	"phone",
	"customer"
];
function w({ opened: e }) {
	let n = t(""), i = n.value.trim().length >= 2;
	return l("section", {
		class: "sheet wide list-sheet",
		"aria-label": d("page.contacts"),
		children: [l("header", { children: [l("h2", { children: d("page.contacts") }), l("label", {
			class: "row contact-search",
			children: [h("contacts.search"), l("input", {
				type: "search",
				class: "field",
				dir: "auto",
				maxLength: 100,
				placeholder: h("contacts.example"),
				onInput: ({ currentTarget: e }) => n.value = e.value
			})]
		})] }), i ? l(T, {
			text: n.value,
			opened: e
		}) : r.value ? l(D, { opened: e }) : l(O, {
			contacts: [],
			status: h("contacts.type"),
			opened: e
		})]
	});
}
function T({ text: e, opened: t }) {
	let { contacts: n, error: r, isDone: i } = f(e, t.value);
	if (r) return l(s, { text: r });
	let a = n.length;
	return l(O, {
		contacts: n,
		status: h(i ? a === 0 ? "contacts.none" : a < S ? "contacts.count" : "contacts.first" : "loading", { count: a }),
		opened: t
	});
}
var E = (e) => e.attributes?.name ?? m(e);
function D({ opened: r }) {
	let u = t([]), d = u.value.at(-1) ?? "", f = t([]), p = n({
		isOpen: !1,
		closed: 0
	}).current;
	p.isOpen && !r.value && (p.closed += 1), p.isOpen = !!r.value;
	let { data: m, problem: g } = c(() => function(t) {
		let { compare: n } = new Intl.Collator(e.peek(), { numeric: !0 });
		return v(t, x, (e) => i("GET /v1/contacts/directory", { query: {
			cursor: e,
			limit: b
		} }), (e, t) => n(E(e), E(t)));
	}(d), d, p.closed);
	if (g.value) return l(s, { text: a(g.value) });
	let { value: _ } = m, S = _?.contacts.length ?? 0, C = !!(d || _?.cursor), w = C ? 0 : Number(f.value.at(-1) ?? 0), T = C ? S : w + x, [D, k] = C ? ["contacts.paged", "page.empty"] : ["contacts.count", "contacts.empty"];
	return l(o, { children: [l(O, {
		contacts: _?.contacts.slice(w, T) ?? [],
		status: _ ? h(S ? D : k, { count: S }) : h("loading"),
		opened: r
	}, w), l(y, {
		cursors: C ? u : f,
		next: T < S ? String(T) : _?.cursor
	})] });
}
function O({ contacts: e, status: t, opened: n }) {
	return l("div", {
		class: "list-rows",
		children: [l("p", {
			role: "status",
			children: t
		}), e.length > 0 && l("table", {
			class: "list-table",
			children: [l("thead", { children: l("tr", { children: [l("th", {
				scope: "col",
				class: "cell-customer",
				children: p("field.name")
			}), C.map((e) => l("th", {
				scope: "col",
				class: `cell-of-${e}`,
				children: p(`field.${e}`)
			}, e))] }) }), l("tbody", { children: e.map((e) => l("tr", { children: [l("th", {
				scope: "row",
				class: "cell-customer",
				children: l("button", {
					type: "button",
					onClick: () => n.value = e,
					children: l("bdi", { children: E(e) })
				})
			}), C.map((t) => l("td", { children: e.identifiers.find((e) => e.kind === t)?.value }, t))] }, e.contact_id)) })]
		})]
	});
}
export { w as Directory };
