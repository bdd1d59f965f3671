import { $t as e, p as t } from "./shared.js";
import { r as n } from "./Fold.js";
// src/admin/sections/channel/Advice.tsx
function r({ text: r, section: i = "channel" }) {
	return e(n, {
		section: i,
		name: t.value.name,
		text: r.replace(/(run) `holdfast channel try NAME --register`/gi, (e, t) => `${t === "Run" ? "Choose" : "choose"} “Register at the provider” under Connect`)
	});
}
export { r as t };
