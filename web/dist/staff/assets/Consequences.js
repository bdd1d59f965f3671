import { $t as e, Xn as t, wr as n } from "./shared.js";
import { J as r, d as i, o as a, x as o } from "./center.js";
import { f as s, i as c, r as l, u } from "./words.js";
import { t as d } from "./Link.js";
import { t as f } from "./Notice.js";
import { i as p, r as m } from "./Fold.js";
// src/admin/change/Consequences.tsx
var h = 20;
function g({ outcome: i, entries: a = [] }) {
	let { errors: o, warnings: u, regained_access: d, retention: p } = i;
	return e(n, { children: [
		e(b, {
			kind: "error",
			findings: o,
			entries: a
		}),
		i.removes_own_access && e(f, {
			kind: "warning",
			children: r("change.ownAccess")
		}),
		p.map(({ kind: n, service: i = "", keep: a, count: o, capped: c, effective_at: u }) => e(f, {
			kind: "warning",
			children: [
				r(`retention.deletes.${n}`, {
					service: l({
						section: "service",
						name: i
					}),
					keep: s({ "x-kind": "duration" }, a),
					time: t(u)
				}),
				" ",
				r(c ? "retention.capped" : o > 0 ? "retention.estimate" : "retention.none", { count: o })
			]
		}, `${n} ${i}`)),
		d.length > 0 && e(f, {
			kind: "warning",
			children: [r("change.regained", { count: d.length }), e(_, {
				items: d,
				children: (e) => `${c(e)} (${e.roles.join(", ")})`
			})]
		}),
		e(b, {
			kind: "warning",
			findings: u,
			entries: a
		})
	] });
}
function _({ items: t, children: n }) {
	return e("ul", {
		class: "admin-findings",
		children: [t.slice(0, h).map((t, r) => e("li", { children: n(t) }, r)), t.length > h && e("li", { children: r("words.more", { count: t.length - h }) })]
	});
}
function v({ edit: e = -1, key: t, path: n }, r) {
	let o = r[e];
	if (o) return {
		entry: o,
		path: t?.split(".") ?? []
	};
	let [s = "", ...c] = n.replaceAll("\"", "").split("."), l = c.findIndex((e, t) => t > 0 && a(s).properties?.[e]), u = i(s) ? 0 : s === "agent" ? l < 0 ? c.length : l : 1;
	return {
		entry: {
			section: s,
			name: c.slice(0, u).join(".")
		},
		path: c.slice(u)
	};
}
function y({ finding: t, entries: i }) {
	let { entry: a, path: s } = v(t, i), { section: l, name: f } = a, h = {
		section: l,
		path: l === "flow" ? [] : s
	}, { line: g, message: _ } = t, y = g && o.value ? r("change.line", { line: g }) : u(l, h.path);
	return e(n, { children: [
		l && e(d, {
			to: p(h, f),
			children: [...new Set([c(a), y])].filter(Boolean).join(" · ")
		}),
		l && ": ",
		e(m, {
			text: _,
			name: f,
			...h
		})
	] });
}
function b({ kind: t, findings: n, entries: r }) {
	return n.length === 0 ? null : e("div", {
		class: `admin-notice ${t}`,
		children: e(_, {
			items: n,
			children: (t) => e(y, {
				finding: t,
				entries: r
			})
		})
	});
}
export { b as n, g as t };
