import { $ as e, $t as t, lr as n, lt as r, mt as i } from "./shared.js";
import { J as a } from "./center.js";
// src/admin/parts/Copy.tsx
function o({ text: o, label: s }) {
	let c = n(null);
	if (!navigator.clipboard) return null;
	let l = async () => {
		let e = await navigator.clipboard.writeText(o).then(() => !0, () => !1);
		c.value = {
			text: o,
			succeeded: e
		};
	}, u = c.value?.text === o ? c.value : null;
	return t(e, {
		small: !0,
		icon: u?.succeeded ? r : i,
		title: s,
		onClick: () => void l(),
		children: t("span", {
			"aria-live": "polite",
			children: a(u ? u.succeeded ? "copy.done" : "copy.failed" : "copy")
		})
	});
}
function s({ text: e, label: n }) {
	return t("div", {
		class: "admin-copy",
		role: "group",
		"aria-label": n,
		children: [t("code", {
			class: "grow",
			children: e
		}), t(o, {
			text: e,
			label: n
		})]
	});
}
export { s as n, o as t };
