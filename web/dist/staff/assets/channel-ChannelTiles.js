import { $t as e, lr as t, wr as n } from "./shared.js";
import { L as r } from "./channels.js";
import { i } from "./catalog.js";
import { W as a, g as o, j as s, n as c, o as l } from "./center.js";
import { a as u } from "./Link.js";
import { t as d } from "./words.js";
import { t as f } from "./Tile.js";
import { n as p, t as m } from "./NewEntry.js";
import { n as h, r as g, t as _ } from "./providers.js";
// src/admin/sections/channel/ChannelTiles.tsx
async function v(e, t) {
	let [n, r, i] = [
		t("service"),
		"service",
		"messaging"
	], a = n.find(({ values: e }) => s(e.async)) ?? n.find((e) => e.name === i), { unit: o, queue: l, hours: u, masks: d } = n[0]?.values ?? {};
	if (a || !o || !l) return a?.name;
	let f = {
		...await p(e, r, i, g("service")),
		unit: o,
		queue: l,
		async: !0
	};
	return e.put({
		section: r,
		name: i,
		version: c.peek()
	}, {
		...f,
		...u && { hours: u },
		...d && { masks: d }
	}), i;
}
async function y(e, t, n) {
	let r = a({ kind: n }, "service", await v(e, t));
	return n === "email" ? {
		...r,
		since: `${new Date().toISOString().slice(0, 16)}:00Z`
	} : (t("messaging").length > 0 || o.data.peek()?.public_url?.startsWith("https:") || e.put({
		section: "messaging",
		name: "",
		version: c.peek()
	}, {}), r);
}
function b() {
	let a = u(), o = i("service", "messaging"), s = t(""), c = (l("channel").anyOf ?? []).map(({ title: e = "" }) => e), p = [...new Set([..._, ...c])].filter((e) => c.includes(e));
	if (!o) return null;
	let v = {
		title: d(s.value),
		values: () => y(a, o, s.value)
	};
	return e(n, { children: [
		e("h2", { children: g("add") }),
		e("div", {
			class: "admin-choice-tiles",
			children: p.map((t) => {
				let n = h(t);
				return e(f, {
					icon: r(t),
					title: d(t),
					detail: n ? g(n) : "",
					onSelect: () => s.value = t
				}, t);
			})
		}),
		s.value && e(m, {
			section: "channel",
			preset: v,
			onClose: () => s.value = ""
		})
	] });
}
export { b as default };
