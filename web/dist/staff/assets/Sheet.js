import { $t as e, Cr as t, Lt as n, yr as r } from "./shared.js";
import { J as i } from "./center.js";
// src/admin/parts/Sheet.tsx
function a({ title: a, parent: o, actions: s, class: c, children: l }) {
	let u = r(null);
	return t(() => {
		document.title = `${a} · ${i("title")}`, document.activeElement === document.body && u.current?.focus();
	}, [a]), e("section", {
		class: `admin-sheet ${c ?? ""}`,
		"aria-labelledby": "sheet-title",
		children: [e("header", { children: [
			o,
			o && e(n, {
				size: "small",
				class: "soft",
				mirror: !0
			}),
			e("h1", {
				id: "sheet-title",
				ref: u,
				tabIndex: -1,
				class: "grow cut",
				dir: "auto",
				children: a
			}),
			s
		] }), e("div", {
			class: "admin-body",
			children: l
		})]
	});
}
export { a as t };
