import { Jn as e, Sr as t, Zt as n } from "./shared.js";
import { a as r, b as i, q as a, u as o } from "./center.js";
import { f as s, i as c, r as l, u } from "./words.js";
import { t as d } from "./Link.js";
import { t as f } from "./Notice.js";
import { i as p, r as m } from "./Fold.js";
// src/admin/change/Consequences.tsx
var h = 20;
function g({ outcome: r, entries: i = [] }) {
	let { errors: o, warnings: u, regained_access: d, retention: p } = r;
	return n(t, { children: [
		n(b, {
			kind: "error",
			findings: o,
			entries: i
		}),
		r.removes_own_access && n(f, {
			kind: "warning",
			children: a("change.ownAccess")
		}),
		p.map(({ kind: t, service: r = "", keep: i, count: o, capped: c, effective_at: u }) => n(f, {
			kind: "warning",
			children: [
				a(`retention.deletes.${t}`, {
					service: l({
						section: "service",
						name: r
					}),
					keep: s({ "x-kind": "duration" }, i),
					time: e(u)
				}),
				" ",
				a(c ? "retention.capped" : "retention.estimate", { count: o })
			]
		}, `${t} ${r}`)),
		d.length > 0 && n(f, {
			kind: "warning",
			children: [a("change.regained", { count: d.length }), n(_, {
				items: d,
				children: (e) => `${c(e)} (${e.roles.join(", ")})`
			})]
		}),
		n(b, {
			kind: "warning",
			findings: u,
			entries: i
		})
	] });
}
function _({ items: e, children: t }) {
	return n("ul", {
		class: "admin-findings",
		children: [e.slice(0, h).map((e, r) => n("li", { children: t(e) }, r)), e.length > h && n("li", { children: a("words.more", { count: e.length - h }) })]
	});
}
function v({ edit: e = -1, key: t, path: n }, i) {
	let a = i[e];
	if (a) return {
		entry: a,
		path: t?.split(".") ?? []
	};
	let [s = "", ...c] = n.replaceAll("\"", "").split("."), l = c.findIndex((e, t) => t > 0 && r(s).properties?.[e]), u = o(s) ? 0 : s === "agent" ? l < 0 ? c.length : l : 1;
	return {
		entry: {
			section: s,
			name: c.slice(0, u).join(".")
		},
		path: c.slice(u)
	};
}
function y({ finding: e, entries: r }) {
	let { entry: o, path: s } = v(e, r), { section: l, name: f } = o, h = {
		section: l,
		path: l === "flow" ? [] : s
	}, { line: g, message: _ } = e, y = g && i.value ? a("change.line", { line: g }) : u(l, h.path);
	return n(t, { children: [
		l && n(d, {
			to: p(h, f),
			children: [c(o), y].filter(Boolean).join(" · ")
		}),
		l && ": ",
		n(m, {
			text: _,
			name: f,
			...h
		})
	] });
}
function b({ kind: e, findings: t, entries: r }) {
	return t.length === 0 ? null : n("div", {
		class: `admin-notice ${e}`,
		children: n(_, {
			items: t,
			children: (e) => n(y, {
				finding: e,
				entries: r
			})
		})
	});
}
export { b as n, g as t };
