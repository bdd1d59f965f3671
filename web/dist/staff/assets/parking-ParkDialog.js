import { $ as e, $t as t, Fn as n, _n as r, dn as i, et as a, gn as o, gr as s, lr as c, qn as l, z as u } from "./shared.js";
import { a as d, o as f, s as p, v as m } from "./work.js";
// src/desk/parking/ParkDialog.tsx
function h({ one: h, onClose: g }) {
	let _ = s(() => n.now(), []), v = (i(h.facts.peek().service)?.park_for_s ?? 0) * 1e3, y = c(p(_ + v)), b = h.draft("park"), x = r.value.map(({ workbin: e }) => ({
		value: e,
		label: o(e)
	}));
	return t(u, {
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
			t(a, {
				label: m("park.due"),
				type: "datetime-local",
				required: !0,
				min: p(_ + 6e4),
				max: p(_ + d),
				value: y.value,
				onInput: ({ currentTarget: e }) => y.value = e.value
			}),
			t("div", {
				class: "row presets",
				children: f(_).map((n, r) => t(e, {
					small: !0,
					onClick: () => y.value = p(n),
					children: l(n, _)
				}, r))
			}),
			x.length > 0 && t(a, {
				label: m("park.workbin"),
				name: "workbin",
				choices: x
			}),
			t(a, {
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
			t(a, {
				label: m("park.note"),
				lines: 2,
				value: b.value,
				onInput: ({ currentTarget: e }) => b.value = e.value
			})
		]
	});
}
export { h as ParkDialog };
