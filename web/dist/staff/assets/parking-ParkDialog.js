import { An as e, Er as t, Nr as n, Tn as r, fn as i, ft as a, jn as o, ot as s, pt as c, qn as l, ur as u } from "./shared.js";
import { D as d, d as f, f as p, u as m } from "./work.js";
// src/desk/parking/ParkDialog.tsx
function h({ one: h, onClose: g }) {
	let _ = n(() => l.now(), []), v = n(() => h.lastShown, []), y = (r(h.facts.peek().service)?.park_for_s ?? 0) * 1e3, b = t(p(_ + y)), x = h.draft("park"), S = o.value.map(({ workbin: t }) => ({
		value: t,
		label: e(t)
	}));
	return i(s, {
		title: d("park.long"),
		action: d("park.go"),
		onSubmit: (e) => {
			let [t, n] = [String(e.get("workbin") ?? ""), x.value.trim()];
			h.park({
				after: v,
				due: new Date(b.value).toISOString(),
				on_due: e.get("on_due"),
				...t ? { workbin: t } : {},
				...n ? { note: n } : {}
			}), g();
		},
		onClose: g,
		children: [
			i(c, {
				label: d("park.due"),
				type: "datetime-local",
				required: !0,
				min: p(_ + 6e4),
				max: p(_ + m),
				value: b.value,
				onInput: ({ currentTarget: e }) => b.value = e.value
			}),
			i("div", {
				class: "row presets",
				children: f(_).map((e, t) => i(a, {
					small: !0,
					onClick: () => b.value = p(e),
					children: u(e, _)
				}, t))
			}),
			S.length > 1 && !h.facts.value.inbox && i(c, {
				label: d("park.workbin"),
				name: "workbin",
				choices: S
			}),
			i(c, {
				label: d("park.onDue"),
				name: "on_due",
				choices: [{
					value: "route",
					label: d("park.route")
				}, {
					value: "close",
					label: d("park.close")
				}]
			}),
			i(c, {
				label: d("park.note"),
				lines: 2,
				value: x.value,
				onInput: ({ currentTarget: e }) => x.value = e.value
			})
		]
	});
}
export { h as ParkDialog };
