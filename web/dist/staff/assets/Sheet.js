import { Ft as e, Zt as t, _r as n, xr as r } from "./shared.js";
import { q as i } from "./center.js";
// src/admin/parts/Sheet.tsx
function a({ title: a, parent: o, actions: s, class: c, children: l }) {
	let u = n(null);
	return r(() => {
		document.title = `${a} · ${i("title")}`, document.activeElement === document.body && u.current?.focus();
	}, [a]), t("section", {
		class: `admin-sheet ${c ?? ""}`,
		"aria-labelledby": "sheet-title",
		children: [t("header", { children: [
			o,
			o && t(e, {
				size: "small",
				class: "soft",
				mirror: !0
			}),
			t("h1", {
				id: "sheet-title",
				ref: u,
				tabIndex: -1,
				class: "grow cut",
				dir: "auto",
				children: a
			}),
			s
		] }), t("div", {
			class: "admin-body",
			children: l
		})]
	});
}
export { a as t };
