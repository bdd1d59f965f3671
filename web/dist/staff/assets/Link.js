import { At as e, i as t, r as n } from "./shared.js";
function r({ to: r, children: i, ...a }) {
	return e("a", {
		...a,
		href: `?${new URLSearchParams(r)}`,
		onClick: (e) => {
			e.ctrlKey || e.metaKey || e.shiftKey || (e.preventDefault(), function(e) {
				let r = Object.fromEntries(Object.keys(t.peek()).map((e) => [e, ""]));
				n({
					...r,
					...e
				}, { step: !0 });
			}(r));
		},
		children: i
	});
}
export { r as t };
