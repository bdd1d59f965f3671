import { L as e, N as t, Q as n, Zt as r, sr as i, x as a } from "./shared.js";
import { D as o, a as s, b as c, d as l, f as u, o as d, q as f, w as p } from "./center.js";
import { a as m, n as h } from "./Link.js";
import { a as g, n as _ } from "./words.js";
// src/admin/sections/NewEntry.tsx
var v = 64;
function y(e, t) {
	let n = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return a(t).replace(n, "-").replace(/^-+|-+$/g, "").slice(0, v);
}
async function b(e, t) {
	let { entries: n } = await u(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function x(e, t, n) {
	for (let r = 1;; r += 1) {
		let i = r === 1 ? "" : `-${r}`, a = await d({
			section: t,
			name: n.slice(0, v - i.length) + i
		});
		if (!a.base && !e.find(a)) return a;
	}
}
var S = () => ({
	zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
	open: ["mon-fri 09:00-17:00"]
});
async function C(e, t, n, r) {
	let i = {};
	for (let { name: a, schema: c, required: u } of o(s(t), void 0)) {
		["title", "nick"].includes(a) && (u || r !== n) && (i[a] = r);
		let t = c["x-new-value"];
		t !== void 0 && (c["x-level"] ?? 0) <= l.value && (i[a] = t);
		let o = u && p(c)["x-section"], s = o && await b(e, o);
		s && (i[a] = c["x-kind"] === "list" ? [s] : s);
	}
	if (t === "hours") return S();
	if (t === "key" && (i.key_sha256 = await e.generateKey()), t === "service" && (i.dispositions = f("new.dispositions").split(", ")), t === "agent") {
		let t = await b(e, "queue");
		return {
			...i,
			roles: ["agent"],
			capacity: 3,
			...t && { queues: [t] }
		};
	}
	return i;
}
function w({ section: a, preset: o, onClose: s }) {
	let l = m(), u = i(o?.title ?? ""), p = i(""), { busy: v, error: b, run: x } = t(g), S = y(a, u.value), w = async () => {
		let e = u.value.trim(), t = {
			section: a,
			name: y(a, e)
		}, n = await d(t);
		n.base || l.find(t) ? p.value = t.name : (l.put(n, {
			...await C(l, a, t.name, e),
			...await o?.values()
		}), h(t));
	};
	return r(e, {
		title: f("new.title", { kind: _(a) }),
		action: f("new.continue"),
		disabled: !S || v.value,
		error: b.value,
		onSubmit: () => void x(w),
		onClose: s,
		children: [
			r(n, {
				label: f(a === "agent" ? "new.signInName" : "list.name"),
				autocomplete: "off",
				value: u.value,
				error: S && p.value === S ? f("new.taken", { name: S }) : void 0,
				onInput: ({ currentTarget: e }) => u.value = e.value
			}),
			u.value.trim() && !S && r("p", {
				class: "soft",
				children: f("new.rule")
			}),
			S && (c.value || a === "agent") && r("p", {
				class: "soft",
				children: f("new.storedAs", { name: S })
			})
		]
	});
}
export { x as a, S as i, C as n, y as r, w as t };
