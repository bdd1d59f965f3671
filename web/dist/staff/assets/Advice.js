import { b as e, fn as t, it as n, rt as r } from "./shared.js";
import { r as i } from "./Fold.js";
// src/admin/sections/channel/Advice.tsx
function a({ text: a, section: o = "channel" }) {
	return t(i, {
		section: o,
		name: e.value.name,
		lang: r(a),
		text: n(a).replace(/(run) `holdfast channel try NAME --register`/gi, (e, t) => `${t === "Run" ? "Choose" : "choose"} “Register at the provider” under Connect`)
	});
}
export { a as t };
