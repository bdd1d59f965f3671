import { N as e } from "./channels.js";
import { Gn as t, T as n, Z as r, Zt as i, un as a } from "./shared.js";
import { s as o, v as s } from "./work.js";
// src/desk/parking/Preview.tsx
function c({ desk: c, entry: l }) {
	let u = c.workbins.find(l.session), { session: d, nick: f, service: p, due: m, unread: h, head: g } = u ?? l, _ = n(f, d), v = h ? s("workbin.attention") : s("done.parked", { due: t(m) });
	return i("section", {
		class: "sheet wide preview-sheet",
		"aria-label": s("sheet.title", { name: _ }),
		children: [
			i("header", { children: [
				i("h2", {
					class: "cut",
					dir: "auto",
					children: _
				}),
				i(e, { channel: g.channel }),
				i("span", {
					class: "soft cut grow",
					children: a(p)
				})
			] }),
			i(o, { session: d }, g.last_activity),
			i("div", {
				class: "done row",
				children: [
					i("span", {
						class: "grow",
						children: u ? v : s("workbin.gone")
					}),
					u && i(r, {
						primary: !0,
						disabled: c.pulling.value.has(d),
						onClick: () => void c.pull(d),
						children: s("workbin.resume")
					}),
					i(r, {
						onClick: () => c.choose(c.near(0) ?? null, !1),
						children: s("done.close")
					})
				]
			})
		]
	});
}
export { c as Preview };
