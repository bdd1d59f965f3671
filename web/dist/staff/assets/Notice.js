import { fn as e, ln as t } from "./shared.js";
// src/admin/parts/Notice.tsx
function n({ kind: n = "info", children: r }) {
	return e("div", {
		class: `admin-notice ${n}`,
		role: n === "error" ? "alert" : void 0,
		children: [n !== "info" && e(t, {}), e("div", {
			class: "grow",
			children: r
		})]
	});
}
export { n as t };
