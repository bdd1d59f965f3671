import { $t as e, Bn as t, Cr as n, R as r, ar as i, br as a, i as o, ir as s, lr as c, n as l, ot as u, r as d, sr as f, t as p, wr as m, yr as h } from "./shared.js";
import { M as g, N as _, U as v, a as y, g as b, i as x, j as S, z as C } from "./center.js";
import { a as w, t as T } from "./Link.js";
import { n as E } from "./Copy.js";
import { t as D } from "./Notice.js";
import { l as O, s as k } from "./Fields.js";
// src/admin/service/i18n.ts
var A = i({
	snippet: "Widget snippet",
	"snippet.explain": "Paste this line into each page that should offer the chat.",
	"snippet.open": "Try it in a new tab",
	"snippet.local": "This address works only on the computer that runs Holdfast. For your website, ask the person who installed it for a public one.",
	"snippet.setUrl": "Enter the public URL",
	"preview.applyFirst": "The preview returns when you apply or discard your change.",
	noPublicUrl: "Set the public URL to see the widget and get the snippet for your website",
	preview: "Live preview",
	"preview.closed": "While closed",
	"preview.loading": "Loading the widget from {url}. If it does not appear, check the public URL.",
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
}, { de: () => s(() => import("./service-de.js"), [], import.meta.url) }), j = 16384, [M, N] = [240, 72], P = (e) => new Promise((t, n) => {
	let r = new FileReader();
	r.onload = () => t(String(r.result)), r.onerror = () => n(r.error), r.readAsDataURL(e);
});
async function F(e) {
	let t = new Image();
	t.src = await P(e), await t.decode();
	let n = t.naturalWidth / t.naturalHeight || 1;
	for (let e = Math.min(N, M / n);; e *= .8) {
		let r = Object.assign(document.createElement("canvas"), {
			width: Math.ceil(e * n),
			height: Math.ceil(e)
		}), i = r.getContext("2d");
		if (!i) throw Error("the browser provides no canvas");
		i.imageSmoothingQuality = "high", i.drawImage(t, 0, 0, r.width, r.height);
		let a = r.toDataURL("image/webp", .92);
		if (a.length <= j) return a;
	}
}
// src/admin/service/Appearance.tsx
var I = "#0b5f74", L = {
	"appearance.logo": function({ value: t, label: n, input: i, onChange: a }) {
		let o = c(""), s = h(a);
		s.current = a;
		let l = ({ currentTarget: e }) => {
			let t = e.files?.[0];
			e.value = "", o.value = t && t.size > 5e6 ? A("logo.tooLarge") : "", t && !o.value && F(t).then((e) => s.current(e), () => o.value = A("logo.invalid"));
		}, u = String(t ?? "");
		return e(m, { children: [e("div", {
			class: "row wrap service-logo",
			children: [
				u.startsWith("data:") ? e("img", {
					src: u,
					alt: A("logo.current")
				}) : u && e("span", {
					class: "cut",
					children: u
				}),
				e("span", {
					class: "button",
					children: [A(u ? "logo.replace" : "logo.choose"), e("input", {
						...i,
						type: "file",
						accept: "image/*",
						onChange: l
					})]
				}),
				u && e(O, {
					label: n,
					onRemove: () => a(void 0)
				})
			]
		}), e(r, { text: o.value })] });
	},
	"appearance.accent": function({ value: t, input: n, onChange: r }) {
		let i = l(String(t)), a = ({ currentTarget: e }) => r(e.value.trim().replace(/^[\da-f]{6}$/i, "#$&") || void 0);
		return e("div", {
			class: "row",
			children: [e("input", {
				type: "color",
				class: "field service-color",
				"aria-label": A("color.pick"),
				value: i ? o(i) : I,
				onInput: a
			}), e("input", {
				...n,
				class: "field short",
				autocomplete: "off",
				placeholder: I,
				value: String(t ?? ""),
				onInput: a
			})]
		});
	}
};
// src/admin/service/shown.ts
function R(e, t) {
	if (!C(e)) return String(e ?? "");
	let n = [
		t.toLowerCase(),
		t.slice(0, 2),
		"",
		"en",
		...Object.keys(e)
	];
	return String(n.map((t) => e[t]).find(Boolean) ?? "");
}
function z({ name: e = "", label: t = e, kind: n = "text", required: r, choices: i }, a) {
	return {
		name: String(e),
		label: R(t, a),
		kind: String(n).toLowerCase(),
		required: S(r),
		choices: g(i).map(String)
	};
}
function B(e, n, r) {
	let i = (e) => R(e, r) || null, { logo: a, accent: o, headline: s } = _(n.appearance);
	return {
		service: e,
		title: t(e, i(n.title) ?? e),
		appearance: {
			logo: i(a),
			accent: i(o),
			headline: i(s)
		},
		fields: g(n.fields).map((e) => z(_(e), r)),
		greeting: i(n.greeting)?.replace(/\{[{%].*?[%}]\}/gs, "") ?? null,
		open: !0,
		opens_at: null,
		identity: !1,
		async: S(n.async),
		leave_message: S(n.leave_message)
	};
}
// src/admin/service/Preview.tsx
var V = /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/;
function H(e) {
	let t = b.data.value?.public_url;
	return t && `${t}/chat?${new URLSearchParams({
		service: e,
		language: f.value
	})}`;
}
var U = () => e(D, { children: e(T, {
	to: {
		section: "messaging",
		field: "public_url"
	},
	children: A("noPublicUrl")
}) });
function W({ service: t }) {
	let n = b.data.value?.public_url;
	return n ? e("div", {
		class: "admin-rows",
		children: [
			e("p", {
				class: "soft",
				children: [
					A("snippet.explain"),
					" ",
					e("a", {
						href: H(t),
						target: "_blank",
						rel: "noreferrer",
						children: A("snippet.open")
					})
				]
			}),
			e(E, {
				label: A("snippet"),
				text: `<script src="${n}/chat.js" data-service="${t}" async><\/script>`
			}),
			V.test(n) && e(D, { children: [
				A("snippet.local"),
				" ",
				e(T, {
					to: {
						section: "messaging",
						field: "public_url"
					},
					children: A("snippet.setUrl")
				})
			] })
		]
	}) : null;
}
function G({ title: t, address: r, message: i }) {
	let o = h(null), s = c(0);
	a(() => {
		let e = ({ source: e, data: t }) => {
			e === o.current?.contentWindow && t?.holdfast === "ready" && (s.value += 1);
		};
		return addEventListener("message", e), () => removeEventListener("message", e);
	}, []), n(() => {
		s.value > 0 && o.current?.contentWindow?.postMessage(i, r);
	}, [s.value, JSON.stringify(i)]);
	let { hasSecrets: l, applied: u } = w(), d = !x.value && !l.value && !u.value?.keys.length;
	return n(() => {
		d && location.reload();
	}, [d]), x.value ? e("div", {
		class: "service-frame",
		children: [s.value === 0 && e("p", {
			class: "soft",
			children: A("preview.loading", { url: b.data.value?.public_url ?? "" })
		}), e("iframe", {
			ref: o,
			title: t,
			src: r,
			hidden: s.value === 0
		})]
	}) : e("div", {
		class: "service-frame",
		children: !d && e("p", {
			class: "soft",
			children: A("preview.applyFirst")
		})
	});
}
function K({ name: t, values: n }) {
	let r = c(!1), i = H(p), a = n.hours !== void 0, o = B(t, n, f.value), s = {
		...o,
		open: !(a && r.value),
		reply_by_email: o.leave_message && y("mail") > 0
	};
	if (!i) return e(U, {});
	let m = l(o.appearance?.accent ?? ""), h = v(n, ["appearance", "side"]) === "start";
	return e("section", {
		class: `service-preview ${h ? "start" : ""}`,
		"aria-label": A("preview"),
		children: [
			e("div", {
				class: "row",
				children: [e("b", {
					class: "grow",
					children: A("preview")
				}), a && e(k, {
					checked: r.value,
					onToggle: () => r.value = !r.value,
					children: A("preview.closed")
				})]
			}),
			e(G, {
				title: A("preview"),
				address: i,
				message: {
					holdfast: "preview",
					service: s
				}
			}, i),
			e("span", {
				class: "face big ours",
				"aria-hidden": "true",
				style: m ? {
					background: `rgb(${m})`,
					color: d(m)
				} : {},
				children: e(u, { size: "large" })
			})
		]
	});
}
export { H as a, A as c, G as i, K as n, R as o, W as r, L as s, U as t };
