import { At as e, Dn as t, Dt as n, En as r, Gn as i, Vn as a, gt as o } from "./shared.js";
// src/admin/i18n.ts
var s = t({
	title: "Administration",
	"page.import": "Import",
	"page.audit": "Audit log",
	"page.privacy": "Privacy",
	"page.failed": "This page could not be loaded. Reload to try again.",
	loading: "Loading…",
	notAdmin: "Only admins can use the console. Ask an admin to give your account the role admin."
}, { de: () => r(() => import("./admin-de.js"), [], import.meta.url) });
// src/admin/parts/Notice.tsx
function c({ kind: t = "info", children: r }) {
	return e("div", {
		class: `admin-notice ${t}`,
		role: t === "error" ? "alert" : void 0,
		children: [t !== "info" && e(n, {}), e("div", {
			class: "grow",
			children: r
		})]
	});
}
// src/admin/parts/Sheet.tsx
function l({ title: t, parent: n, actions: r, class: c, children: l }) {
	let u = a(null);
	return i(() => {
		document.title = `${t} · ${s("title")}`, document.activeElement === document.body && u.current?.focus();
	}, [t]), e("section", {
		class: `admin-sheet ${c ?? ""}`,
		"aria-labelledby": "sheet-title",
		children: [e("header", { children: [
			n,
			n && e(o, {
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
				children: t
			}),
			r
		] }), e("div", {
			class: "admin-body",
			children: l
		})]
	});
}
export { c as n, s as r, l as t };
