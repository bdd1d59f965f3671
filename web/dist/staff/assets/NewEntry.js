import { $t as e, C as t, F as n, et as r, lr as i, z as a } from "./shared.js";
import { J as o, O as s, T as c, f as l, o as u, p as d, s as f, x as p } from "./center.js";
import { a as m, n as h } from "./Link.js";
import { a as g, n as _ } from "./words.js";
// src/admin/sections/NewEntry.tsx
var v = 64;
function y(e, n) {
	let r = e === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
	return t(n).replace(r, "-").replace(/^-+|-+$/g, "").slice(0, v);
}
async function b(e, t) {
	let { entries: n } = await d(t, { limit: 2 }), r = new Set([...n, ...e.entries.peek().filter((e) => e.section === t)].map(({ name: e }) => e));
	return r.size === 1 ? [...r][0] : void 0;
}
async function x(e, t, n) {
	for (let r = 1;; r += 1) {
		let i = r === 1 ? "" : `-${r}`, a = await f({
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
	for (let { name: a, schema: o, required: d } of s(u(t), void 0)) {
		["title", "nick"].includes(a) && (d || r !== n) && (i[a] = r);
		let t = o["x-new-value"];
		t !== void 0 && (o["x-level"] ?? 0) <= l.value && (i[a] = t);
		let s = d && c(o)["x-section"], u = s && await b(e, s);
		u && (i[a] = o["x-kind"] === "list" ? [u] : u);
	}
	if (t === "hours") return S();
	if (t === "key" && (i.key_sha256 = await e.generateKey()), t === "queue" && l.value >= 3 && (i.pull = !0), t === "service" && (i.dispositions = o("new.dispositions").split(", ")), t === "agent") {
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
function w({ section: t, preset: s, onClose: c }) {
	let l = m(), d = i(s?.title ?? ""), v = i(""), { busy: b, error: S, run: w } = n(g), T = y(t, d.value), E = T !== "" || d.value.trim() !== "" && u(t)["x-order"]?.includes("title"), D = async () => {
		let e = d.value.trim(), n = y(t, e), r = await (n ? f({
			section: t,
			name: n
		}) : x(l, t, y(t, t))), i = {
			section: t,
			name: r.name
		};
		r.base || l.find(i) ? v.value = i.name : (l.put(r, {
			...await C(l, t, i.name, e),
			...await s?.values()
		}), h(i));
	};
	return e(a, {
		title: o("new.title", { kind: _(t) }),
		action: o("new.continue"),
		disabled: !E || b.value,
		error: S.value,
		onSubmit: () => void w(D),
		onClose: c,
		children: [
			e(r, {
				label: o(t === "agent" ? "new.signInName" : "list.name"),
				autocomplete: "off",
				value: d.value,
				error: T && v.value === T ? o("new.taken", { name: T }) : void 0,
				onInput: ({ currentTarget: e }) => d.value = e.value
			}),
			d.value.trim() && !E && e("p", {
				class: "soft",
				children: o("new.rule")
			}),
			T && (p.value || t === "agent") && e("p", {
				class: "soft",
				children: o("new.storedAs", { name: T })
			})
		]
	});
}
export { x as a, S as i, C as n, y as r, w as t };
