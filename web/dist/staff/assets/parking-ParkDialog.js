import { Gn as e, L as t, Nn as n, Q as r, Z as i, Zt as a, hn as o, ln as s, mn as c, mr as l, sr as u } from "./shared.js";
import { a as d, i as f, o as p, v as m } from "./work.js";
// src/desk/parking/ParkDialog.tsx
function h({ one: h, onClose: g }) {
	let _ = l(() => n.now(), []), v = (s(h.facts.peek().service)?.park_for_s ?? 0) * 1e3, y = u(p(_ + v)), b = h.draft("park"), x = o.value.map(({ workbin: e }) => ({
		value: e,
		label: c(e)
	}));
	return a(t, {
		title: m("park.long"),
		action: m("park.go"),
		onSubmit: (e) => {
			let [t, n] = [String(e.get("workbin") ?? ""), b.value.trim()];
			h.park({
				due: new Date(y.value).toISOString(),
				on_due: e.get("on_due"),
				...t ? { workbin: t } : {},
				...n ? { note: n } : {}
			}), g();
		},
		onClose: g,
		children: [
			a(r, {
				label: m("park.due"),
				type: "datetime-local",
				required: !0,
				min: p(_ + 6e4),
				max: p(_ + f),
				value: y.value,
				onInput: ({ currentTarget: e }) => y.value = e.value
			}),
			a("div", {
				class: "row presets",
				children: d(_).map((t, n) => a(i, {
					small: !0,
					onClick: () => y.value = p(t),
					children: e(t, _)
				}, n))
			}),
			x.length > 0 && a(r, {
				label: m("park.workbin"),
				name: "workbin",
				choices: x
			}),
			a(r, {
				label: m("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: m("park.route")
				}, {
					value: "close",
					label: m("park.close")
				}]
			}),
			a(r, {
				label: m("park.note"),
				lines: 2,
				value: b.value,
				onInput: ({ currentTarget: e }) => b.value = e.value
			})
		]
	});
}
export { h as ParkDialog };
