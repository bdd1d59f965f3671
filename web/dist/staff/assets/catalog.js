import { Bn as e, I as t } from "./shared.js";
import { n, p as r } from "./center.js";
import { a as i } from "./Link.js";
// src/admin/model/catalog.ts
async function a(e, t) {
	let { version: n, entries: i } = await r(e, t);
	return i.map(({ name: t, values: r }) => ({
		section: e,
		name: t,
		version: n,
		base: r
	}));
}
function o(...e) {
	let r = i().entries.value, o = t(async () => (await Promise.all(e.map((e) => a(e)))).flat(), "", n.value).data.value;
	return o ? s(o, r) : void 0;
}
function s(t, n) {
	return (r) => {
		let i = [...t.map((e) => ({
			...e,
			values: e.base
		})), ...n].filter((e) => e.section === r);
		return [...new Map(i.map((e) => [e.name, e])).values()].flatMap(({ values: t, ...n }) => t ? [{
			...n,
			values: t,
			title: String(t.title ?? t.nick ?? e(n.name))
		}] : []);
	};
}
var c = (t, n, r) => t(n).find((e) => e.name === r)?.title ?? e(r);
export { o as i, a as n, c as r, s as t };
