import { $t as e, nn as t } from "./shared.js";
// src/admin/parts/Notice.tsx
function n({ kind: n = "info", children: r }) {
	return t("div", {
		class: `admin-notice ${n}`,
		role: n === "error" ? "alert" : void 0,
		children: [n !== "info" && t(e, {}), t("div", {
			class: "grow",
			children: r
		})]
	});
}
export { n as t };
