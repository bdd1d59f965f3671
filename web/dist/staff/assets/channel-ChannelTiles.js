import { Sr as e, Zt as t, sr as n } from "./shared.js";
import { F as r } from "./channels.js";
import { r as i, t as a } from "./Tile.js";
import { A as o, U as s, a as c, h as l, n as u } from "./center.js";
import { a as d } from "./Link.js";
import { t as f } from "./words.js";
import { n as p, t as m } from "./NewEntry.js";
import { n as h, r as g, t as _ } from "./providers.js";
// src/admin/sections/channel/ChannelTiles.tsx
async function v(e, t) {
	let [n, r, i] = [
		t("service"),
		"service",
		"messaging"
	], a = n.find(({ values: e }) => o(e.async)) ?? n.find((e) => e.name === i), { unit: s, queue: c, hours: l, masks: d } = n[0]?.values ?? {};
	if (a || !s || !c) return a?.name;
	let f = {
		...await p(e, r, i, g("service")),
		unit: s,
		queue: c,
		async: !0
	};
	return e.put({
		section: r,
		name: i,
		version: u.peek()
	}, {
		...f,
		...l && { hours: l },
		...d && { masks: d }
	}), i;
}
async function y(e, t, n) {
	let r = s({ kind: n }, "service", await v(e, t));
	return n === "email" ? {
		...r,
		since: `${new Date().toISOString().slice(0, 16)}:00Z`
	} : (t("messaging").length > 0 || l.data.peek()?.public_url?.startsWith("https:") || e.put({
		section: "messaging",
		name: "",
		version: u.peek()
	}, {}), r);
}
function b() {
	let o = d(), s = i("service", "messaging"), l = n(""), u = (c("channel").anyOf ?? []).map(({ title: e = "" }) => e), p = [...new Set([..._, ...u])].filter((e) => u.includes(e));
	if (!s) return null;
	let v = {
		title: f(l.value),
		values: () => y(o, s, l.value)
	};
	return t(e, { children: [
		t("h2", { children: g("add") }),
		t("div", {
			class: "admin-choice-tiles",
			children: p.map((e) => {
				let n = h(e);
				return t(a, {
					icon: r(e),
					title: f(e),
					detail: n ? g(n) : "",
					onSelect: () => l.value = e
				}, e);
			})
		}),
		l.value && t(m, {
			section: "channel",
			preset: v,
			onClose: () => l.value = ""
		})
	] });
}
export { b as default };
