import { Bn as e, Ct as t, Et as n, In as r, Sn as i, ft as a, xn as o } from "./shared.js";
// src/admin/i18n.ts
var s = i({
	title: "Administration",
	"page.import": "Import",
	"page.audit": "Audit log",
	"page.privacy": "Privacy",
	"page.failed": "This page could not be loaded. Reload to try again.",
	loading: "Loading…",
	notAdmin: "Only admins can use the console. Ask an admin to give your account the role admin."
}, { de: () => o(() => import("./admin-de.js"), [], import.meta.url) });
// src/admin/parts/Notice.tsx
function c({ kind: e = "info", children: r }) {
	return n("div", {
		class: `admin-notice ${e}`,
		role: e === "error" ? "alert" : void 0,
		children: [e !== "info" && n(t, {}), n("div", {
			class: "grow",
			children: r
		})]
	});
}
// src/admin/parts/Sheet.tsx
function l({ title: t, parent: i, actions: o, class: c, children: l }) {
	let u = r(null);
	return e(() => {
		document.title = `${t} · ${s("title")}`, document.activeElement === document.body && u.current?.focus();
	}, [t]), n("section", {
		class: `admin-sheet ${c ?? ""}`,
		"aria-labelledby": "sheet-title",
		children: [n("header", { children: [
			i,
			i && n(a, {
				size: "small",
				class: "soft",
				mirror: !0
			}),
			n("h1", {
				id: "sheet-title",
				ref: u,
				tabIndex: -1,
				class: "grow cut",
				dir: "auto",
				children: t
			}),
			o
		] }), n("div", {
			class: "admin-body",
			children: l
		})]
	});
}
export { c as n, s as r, l as t };
