import { Br as e, Cr as t, Er as n, Ir as r, Lr as i, Vr as a, at as o, br as s, fn as c, i as l, n as u, r as d, rr as f, t as p, xr as m, yt as h } from "./shared.js";
import { J as g, K as _, b as v, et as y, it as b, j as x, q as S, y as C } from "./words.js";
import { a as w, t as T } from "./Link.js";
import { n as E } from "./Copy.js";
import { t as D } from "./Notice.js";
import { c as O, u as k } from "./Fields.js";
// src/admin/service/i18n.ts
var A = m({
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
	"answers.inFlow": "This adds or removes the bot's step in the service's flow.",
	"answers.shared": "The change also applies to {services}.",
	"answers.open": "Open the flow",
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
	"appearance.logo": function({ value: e, label: t, input: i, onChange: s }) {
		let l = n(""), u = r(s);
		u.current = s;
		let d = ({ currentTarget: e }) => {
			let t = e.files?.[0];
			e.value = "", l.value = t && t.size > 5e6 ? A("logo.tooLarge") : "", t && !l.value && F(t).then((e) => u.current(e), () => l.value = A("logo.invalid"));
		}, f = String(e ?? "");
		return c(a, { children: [c("div", {
			class: "row wrap service-logo",
			children: [
				f.startsWith("data:") ? c("img", {
					src: f,
					alt: A("logo.current")
				}) : f && c("span", {
					class: "cut",
					children: f
				}),
				c("span", {
					class: "button",
					children: [A(f ? "logo.replace" : "logo.choose"), c("input", {
						...i,
						type: "file",
						accept: "image/*",
						onChange: d
					})]
				}),
				f && c(k, {
					label: t,
					onRemove: () => s(void 0)
				})
			]
		}), c(o, { text: l.value })] });
	},
	"appearance.accent": function({ value: e, input: t, onChange: n }) {
		let r = u(String(e)), i = ({ currentTarget: e }) => n(e.value.trim().replace(/^[\da-f]{6}$/i, "#$&") || void 0);
		return c("div", {
			class: "row",
			children: [c("input", {
				type: "color",
				class: "field service-color",
				"aria-label": A("color.pick"),
				value: r ? l(r) : I,
				onInput: i
			}), c("input", {
				...t,
				class: "field short",
				autocomplete: "off",
				placeholder: I,
				value: String(e ?? ""),
				onInput: i
			})]
		});
	}
};
// src/admin/service/shown.ts
function R(e, t) {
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
function z({ name: e = "", label: t = e, kind: n = "text", required: r, choices: i }, a) {
	return {
		name: String(e),
		label: R(t, a),
		kind: String(n).toLowerCase(),
		required: _(r),
		choices: S(i).map(String)
	};
}
function B(e, t, n) {
	let r = (e) => R(e, n) || null, { logo: i, accent: a, headline: o } = g(t.appearance);
	return {
		service: e,
		title: f(e, r(t.title) ?? e),
		appearance: {
			logo: r(i),
			accent: r(a),
			headline: r(o)
		},
		fields: S(t.fields).map((e) => z(g(e), n)),
		greeting: r(t.greeting)?.replace(/\{[{%].*?[%}]\}/gs, "") ?? null,
		open: !0,
		opens_at: null,
		identity: !1,
		async: _(t.async),
		leave_message: _(t.leave_message)
	};
}
// src/admin/service/Preview.tsx
var V = /^https?:\/\/(localhost|127(\.\d+){3}|\[::1\])([:/]|$)/;
function H(e) {
	let n = x.data.value?.public_url;
	return n && `${n}/chat?${new URLSearchParams({
		service: e,
		language: t.value
	})}`;
}
var U = () => c(D, { children: c(T, {
	to: {
		section: "messaging",
		field: "public_url"
	},
	children: A("noPublicUrl")
}) });
function W({ service: e }) {
	let t = x.data.value?.public_url;
	return t ? c("div", {
		class: "admin-rows",
		children: [
			c("p", {
				class: "soft",
				children: [
					A("snippet.explain"),
					" ",
					c("a", {
						href: H(e),
						target: "_blank",
						rel: "noreferrer",
						children: A("snippet.open")
					})
				]
			}),
			c(E, {
				label: A("snippet"),
				text: `<script src="${t}/chat.js" data-service="${e}" async><\/script>`
			}),
			V.test(t) && c(D, { children: [
				A("snippet.local"),
				" ",
				c(T, {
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
function G({ title: t, address: a, message: o }) {
	let s = r(null), l = n(0);
	i(() => {
		let e = ({ source: e, data: t }) => {
			e === s.current?.contentWindow && t?.holdfast === "ready" && (l.value += 1);
		};
		return addEventListener("message", e), () => removeEventListener("message", e);
	}, []), e(() => {
		l.value > 0 && s.current?.contentWindow?.postMessage(o, a);
	}, [l.value, JSON.stringify(o)]);
	let { hasSecrets: u, applied: d } = w(), f = !C.value && !u.value && !d.value?.keys.length;
	return e(() => {
		f && location.reload();
	}, [f]), C.value ? c("div", {
		class: "service-frame",
		children: [l.value === 0 && c("p", {
			class: "soft",
			children: A("preview.loading", { url: x.data.value?.public_url ?? "" })
		}), c("iframe", {
			ref: s,
			title: t,
			src: a,
			hidden: l.value === 0
		})]
	}) : c("div", {
		class: "service-frame",
		children: !f && c("p", {
			class: "soft",
			children: A("preview.applyFirst")
		})
	});
}
function K({ name: e, values: r }) {
	let i = n(!1), a = H(p), o = r.hours !== void 0, s = B(e, r, t.value), l = {
		...s,
		open: !(o && i.value),
		reply_by_email: s.leave_message && v("mail") > 0
	};
	if (!a) return c(U, {});
	let f = u(s.appearance?.accent ?? ""), m = b(r, ["appearance", "side"]) === "start";
	return c("section", {
		class: `service-preview ${m ? "start" : ""}`,
		"aria-label": A("preview"),
		children: [
			c("div", {
				class: "row",
				children: [c("b", {
					class: "grow",
					children: A("preview")
				}), o && c(O, {
					checked: i.value,
					onToggle: () => i.value = !i.value,
					children: A("preview.closed")
				})]
			}),
			c(G, {
				title: A("preview"),
				address: a,
				message: {
					holdfast: "preview",
					service: l
				}
			}, a),
			c("span", {
				class: "face big ours",
				"aria-hidden": "true",
				style: f ? {
					background: `rgb(${f})`,
					color: d(f)
				} : {},
				children: c(h, { size: "large" })
			})
		]
	});
}
export { H as a, A as c, G as i, K as n, R as o, W as r, L as s, U as t };
