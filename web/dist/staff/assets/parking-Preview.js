import { F as e } from "./channels.js";
import { $ as t, $t as n, D as r, fn as i, qn as a } from "./shared.js";
import { c as o, v as s } from "./work.js";
// src/desk/parking/Preview.tsx
function c({ desk: c, entry: l }) {
	let u = c.workbins.find(l.session), { session: d, nick: f, service: p, due: m, unread: h, head: g } = u ?? l, _ = r(f, d), v = h ? s("workbin.attention") : s("done.parked", { due: a(m) });
	return n("section", {
		class: "sheet wide preview-sheet",
		"aria-label": s("sheet.title", { name: _ }),
		children: [
			n("header", { children: [
				n("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				n(e, { channel: g.channel }),
				n("span", {
					class: "soft cut grow",
					children: i(p)
				})
			] }),
			n(o, { session: d }, g.last_activity),
			n("div", {
				class: "done row",
				children: [
					n("span", {
						class: "grow",
						children: u ? v : s("workbin.gone")
					}),
					u && n(t, {
						primary: !0,
						disabled: c.pulling.value.has(d),
						onClick: () => void c.pull(d),
						children: s("workbin.resume")
					}),
					n(t, {
						onClick: () => c.choose(c.near(0) ?? null, !1),
						children: s("done.close")
					})
				]
			})
		]
	});
}
export { c as Preview };
