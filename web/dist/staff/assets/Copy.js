import { Dt as e, Er as t, St as n, fn as r, ft as i } from "./shared.js";
import { lt as a } from "./words.js";
// src/admin/parts/Copy.tsx
function o({ text: o, label: s }) {
	let c = t(null);
	if (!navigator.clipboard) return null;
	let l = async () => {
		let e = await navigator.clipboard.writeText(o).then(() => !0, () => !1);
		c.value = {
			text: o,
			succeeded: e
		};
	}, u = c.value?.text === o ? c.value : null;
	return r(i, {
		small: !0,
		icon: u?.succeeded ? n : e,
		title: s,
		onClick: () => void l(),
		children: r("span", {
			"aria-live": "polite",
			children: a(u ? u.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function s({ text: e, label: t }) {
	return r("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": t,
		children: [r("code", {
			class: "grow",
			children: e
		}), r(o, {
			text: e,
			label: t
		})]
	});
}
export { s as n, o as t };
