import { B as e, nn as t, p as n, z as r } from "./shared.js";
import { r as i } from "./Fold.js";
// src/admin/sections/channel/Advice.tsx
function a({ text: a, section: o = "channel" }) {
	return t(i, {
		section: o,
		name: n.value.name,
		lang: r(a),
		text: e(a).replace(/(run) `holdfast channel try NAME --register`/gi, (e, t) => `${t === "Run" ? "Choose" : "choose"} “Register at the provider” under Connect`)
	});
}
export { a as t };
