import { It as e, i as t, r as n } from "./shared.js";
// src/admin/parts/Link.tsx
function r(e) {
	let r = Object.fromEntries(Object.keys(t.peek()).map((e) => [e, ""]));
	n({
		...r,
		...e
	}, { step: !0 });
}
function i({ to: t, children: n, ...i }) {
	return e("a", {
		...i,
		href: `?${new URLSearchParams(t)}`,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), r(t));
		},
		children: n
	});
}
export { r as n, i as t };
