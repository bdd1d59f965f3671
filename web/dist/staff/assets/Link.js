import { i as e, jt as t, r as n } from "./shared.js";
// src/admin/parts/Link.tsx
function r(t) {
	let r = Object.fromEntries(Object.keys(e.peek()).map((e) => [e, ""]));
	n({
		...r,
		...t
	}, { step: !0 });
}
function i({ to: e, children: n, ...i }) {
	return t("a", {
		...i,
		href: `?${new URLSearchParams(e)}`,
		onClick: (t) => {
			t.ctrlKey || t.metaKey || t.shiftKey || (t.preventDefault(), r(e));
		},
		children: n
	});
}
export { r as n, i as t };
