import { H as e, Rn as t, Xn as n, bn as r, fr as i, mn as a, nn as o, nt as s, rt as c, yn as l, yr as u } from "./shared.js";
import { a as d, o as f, s as p, v as m } from "./work.js";
// src/desk/parking/ParkDialog.tsx
function h({ one: h, onClose: g }) {
	let _ = u(() => t.now(), []), v = (a(h.facts.peek().service)?.park_for_s ?? 0) * 1e3, y = i(p(_ + v)), b = h.draft("park"), x = r.value.map(({ workbin: e }) => ({
		value: e,
		label: l(e)
	}));
	return o(e, {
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
			o(c, {
				label: m("park.due"),
				type: "datetime-local",
				required: !0,
				min: p(_ + 6e4),
				max: p(_ + d),
				value: y.value,
				onInput: ({ currentTarget: e }) => y.value = e.value
			}),
			o("div", {
				class: "row presets",
				children: f(_).map((e, t) => o(s, {
					small: !0,
					onClick: () => y.value = p(e),
					children: n(e, _)
				}, t))
			}),
			x.length > 0 && o(c, {
				label: m("park.workbin"),
				name: "workbin",
				choices: x
			}),
			o(c, {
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
			o(c, {
				label: m("park.note"),
				lines: 2,
				value: b.value,
				onInput: ({ currentTarget: e }) => b.value = e.value
			})
		]
	});
}
export { h as ParkDialog };
