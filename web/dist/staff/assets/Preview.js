import { I as e, Rn as t, Sr as n, Zt as r, _r as i, ar as a, i as o, it as s, n as c, nr as l, r as u, rr as d, sr as f, t as p, vr as m, xr as h } from "./shared.js";
import { A as g, H as _, M as v, R as y, h as b, i as x, j as S } from "./center.js";
import { t as C } from "./Link.js";
import { n as w } from "./Copy.js";
import { t as T } from "./Notice.js";
import { l as E, s as D } from "./Fields.js";
// src/admin/service/i18n.ts
var O = d({
	snippet: "Widget snippet",
	"snippet.explain": "Paste this line into each page that should offer the chat.",
	"snippet.open": "Try it in a new tab",
	noPublicUrl: "Set the public URL to see the widget and get the snippet for your website",
	preview: "Live preview",
	"preview.closed": "While closed",
	"preview.loading": "Loading the widget from {url}. If it does not appear, check the public URL and reload this page.",
	"logo.choose": "Choose an image",
	"logo.replace": "Replace",
	"logo.current": "The current logo",
	"logo.tooLarge": "The file is larger than 5 MB. Choose a smaller one.",
	"logo.invalid": "This file is not an image. Choose a PNG, JPEG, WebP or SVG file.",
	"color.pick": "Pick a color",
	"question.number": "Question {number}",
	"question.add": "Add a question",
	"question.new": "New question",
	"question.email": "Email address",
	"question.phone": "Phone number",
	"hours.always": "Always open",
	"hours.new": "New opening hours",
	"hours.edit": "Edit these hours",
	"hours.shared": "Changes apply to every service and flow that uses these hours."
}, { de: () => l(() => import("./service-de.js"), [], import.meta.url) }), k = 16384, [A, j] = [240, 72], M = (e) => new Promise((t, n) => {
	let r = new FileReader();
	r.onload = () => t(String(r.result)), r.onerror = () => n(r.error), r.readAsDataURL(e);
});
async function N(e) {
	let t = new Image();
	t.src = await M(e), await t.decode();
	let n = t.naturalWidth / t.naturalHeight || 1;
	for (let e = Math.min(j, A / n);; e *= .8) {
		let r = Object.assign(document.createElement("canvas"), {
			width: Math.ceil(e * n),
			height: Math.ceil(e)
		}), i = r.getContext("2d");
		if (!i) throw Error("the browser provides no canvas");
		i.imageSmoothingQuality = "high", i.drawImage(t, 0, 0, r.width, r.height);
		let a = r.toDataURL("image/webp", .92);
		if (a.length <= k) return a;
	}
}
// src/admin/service/Appearance.tsx
var P = "#0b5f74", F = {
	"appearance.logo": function({ value: t, label: a, input: o, onChange: s }) {
		let c = f(""), l = i(s);
		l.current = s;
		let u = ({ currentTarget: e }) => {
			let t = e.files?.[0];
			e.value = "", c.value = t && t.size > 5e6 ? O("logo.tooLarge") : "", t && !c.value && N(t).then((e) => l.current(e), () => c.value = O("logo.invalid"));
		}, d = String(t ?? "");
		return r(n, { children: [r("div", {
			class: "row wrap service-logo",
			children: [
				d.startsWith("data:") ? r("img", {
					src: d,
					alt: O("logo.current")
				}) : d && r("span", {
					class: "cut",
					children: d
				}),
				r("span", {
					class: "button",
					children: [O(d ? "logo.replace" : "logo.choose"), r("input", {
						...o,
						type: "file",
						accept: "image/*",
						onChange: u
					})]
				}),
				d && r(E, {
					label: a,
					onRemove: () => s(void 0)
				})
			]
		}), r(e, { text: c.value })] });
	},
	"appearance.accent": function({ value: e, input: t, onChange: n }) {
		let i = c(String(e)), a = ({ currentTarget: e }) => n(e.value.trim().replace(/^[\da-f]{6}$/i, "#$&") || void 0);
		return r("div", {
			class: "row",
			children: [r("input", {
				type: "color",
				class: "field service-color",
				"aria-label": O("color.pick"),
				value: i ? o(i) : P,
				onInput: a
			}), r("input", {
				...t,
				class: "field short",
				autocomplete: "off",
				placeholder: P,
				value: String(e ?? ""),
				onInput: a
			})]
		});
	}
};
// src/admin/service/shown.ts
function I(e, t) {
	if (!y(e)) return String(e ?? "");
	let n = [
		t.toLowerCase(),
		t.slice(0, 2),
		"",
		"en",
		...Object.keys(e)
	];
	return String(n.map((t) => e[t]).find(Boolean) ?? "");
}
function L({ name: e = "", label: t = e, kind: n = "text", required: r, choices: i }, a) {
	return {
		name: String(e),
		label: I(t, a),
		kind: String(n).toLowerCase(),
		required: g(r),
		choices: S(i).map(String)
	};
}
function R(e, n, r) {
	let i = (e) => I(e, r) || null, { logo: a, accent: o, headline: s } = v(n.appearance);
	return {
		service: e,
		title: t(e, i(n.title) ?? e),
		appearance: {
			logo: i(a),
			accent: i(o),
			headline: i(s)
		},
		fields: S(n.fields).map((e) => L(v(e), r)),
		greeting: i(n.greeting)?.replace(/\{[{%].*?[%}]\}/gs, "") ?? null,
		open: !0,
		opens_at: null,
		identity: !1,
		async: g(n.async),
		leave_message: g(n.leave_message)
	};
}
// src/admin/service/Preview.tsx
function z(e) {
	let t = b.data.value?.public_url;
	return t && `${t}/chat?${new URLSearchParams({
		service: e,
		language: a.value
	})}`;
}
var B = () => r(T, { children: r(C, {
	to: {
		section: "messaging",
		field: "public_url"
	},
	children: O("noPublicUrl")
}) });
function V({ service: e }) {
	let t = b.data.value?.public_url;
	return t ? r("div", {
		class: "admin-rows",
		children: [r("p", {
			class: "soft",
			children: [
				O("snippet.explain"),
				" ",
				r("a", {
					href: z(e),
					target: "_blank",
					rel: "noreferrer",
					children: O("snippet.open")
				})
			]
		}), r(w, {
			label: O("snippet"),
			text: `<script src="${t}/chat.js" data-service="${e}" async><\/script>`
		})]
	}) : null;
}
function H({ title: e, address: t, message: n }) {
	let a = i(null), o = f(0);
	return m(() => {
		let e = ({ source: e, data: t }) => {
			e === a.current?.contentWindow && t?.holdfast === "ready" && (o.value += 1);
		};
		return addEventListener("message", e), () => removeEventListener("message", e);
	}, []), h(() => {
		o.value > 0 && a.current?.contentWindow?.postMessage(n, t);
	}, [o.value, JSON.stringify(n)]), r("div", {
		class: "service-frame",
		children: [o.value === 0 && r("p", {
			class: "soft",
			children: O("preview.loading", { url: b.data.value?.public_url ?? "" })
		}), r("iframe", {
			ref: a,
			title: e,
			src: t,
			hidden: o.value === 0
		})]
	});
}
function U({ name: e, values: t }) {
	let n = f(!1), i = z(p), o = t.hours !== void 0, l = R(e, t, a.value), d = {
		...l,
		open: !(o && n.value),
		reply_by_email: l.leave_message && x("mail") > 0
	};
	if (!i) return r(B, {});
	let m = c(l.appearance?.accent ?? ""), h = _(t, ["appearance", "side"]) === "start";
	return r("section", {
		class: `service-preview ${h ? "start" : ""}`,
		"aria-label": O("preview"),
		children: [
			r("div", {
				class: "row",
				children: [r("b", {
					class: "grow",
					children: O("preview")
				}), o && r(D, {
					checked: n.value,
					onToggle: () => n.value = !n.value,
					children: O("preview.closed")
				})]
			}),
			r(H, {
				title: O("preview"),
				address: i,
				message: {
					holdfast: "preview",
					service: d
				}
			}, i),
			r("span", {
				class: "face big ours",
				"aria-hidden": "true",
				style: m ? {
					background: `rgb(${m})`,
					color: u(m)
				} : {},
				children: r(s, { size: "large" })
			})
		]
	});
}
export { z as a, O as c, H as i, U as n, I as o, V as r, F as s, B as t };
