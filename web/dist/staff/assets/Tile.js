import { P as e, Rn as t, Zt as n, yr as r } from "./shared.js";
import { f as i, n as a } from "./center.js";
import { a as o } from "./Link.js";
// src/admin/model/catalog.ts
function s(...n) {
	let r = o().entries.value, s = async (e) => {
		let { version: t, entries: n } = await i(e);
		return n.map(({ name: n, values: r }) => ({
			section: e,
			name: n,
			version: t,
			base: r
		}));
	}, c = e(async () => (await Promise.all(n.map(s))).flat(), "", a.value).data.value;
	if (c) return (e) => {
		let n = [...c.map((e) => ({
			...e,
			values: e.base
		})), ...r].filter((t) => t.section === e);
		return [...new Map(n.map((e) => [e.name, e])).values()].flatMap(({ values: e, ...n }) => e ? [{
			...n,
			values: e,
			title: String(e.title ?? e.nick ?? t(n.name))
		}] : []);
	};
}
var c = (e, n, r) => e(n).find((e) => e.name === r)?.title ?? t(r);
// src/admin/parts/Tile.tsx
function l({ icon: e, title: t, detail: i, onSelect: a }) {
	let o = r();
	return n("div", { children: [
		n(e, {}),
		n("button", {
			type: "button",
			"aria-describedby": o,
			"aria-disabled": !a,
			onClick: a,
			children: t
		}),
		n("span", {
			id: o,
			children: i
		})
	] });
}
export { c as n, s as r, l as t };
