const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./privacy-PrivacyPage.js","./shared.js","./shared.css","./Sheet.js","./talk.js","./talk.css","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { Bn as e, En as t, Et as n, Hn as r, Kt as i, Nn as a, Tn as o, Wt as s, Xt as c, a as l, c as u, i as d, o as f, r as p, sn as m, xn as h } from "./shared.js";
import { n as g, r as _, t as v } from "./Sheet.js";
// src/admin/pages.ts
var y = [{
	name: "privacy",
	title: "page.privacy",
	load: () => h(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([0,1,2,3,4,5,6,7]), import.meta.url)
}];
function b({ to: e, children: t, ...r }) {
	return n("a", {
		...r,
		href: `?${new URLSearchParams(e)}`,
		onClick: (t) => {
			t.ctrlKey || t.metaKey || t.shiftKey || (t.preventDefault(), function(e) {
				let t = Object.fromEntries(Object.keys(d.peek()).map((e) => [e, ""]));
				p({
					...t,
					...e
				}, { step: !0 });
			}(e));
		},
		children: t
	});
}
// src/admin/shell/Lazy.tsx
function x({ page: r }) {
	let i = t(null);
	e(() => {
		(async () => {
			let e = await r.load();
			await o(navigator.languages, m), i.value = e;
		})().catch(() => i.value = "failed");
	}, [r]);
	let { value: a } = i;
	return a && a !== "failed" ? n(a.default, {}) : n(v, {
		title: _(r.title),
		children: a ? n(g, {
			kind: "error",
			children: _("page.failed")
		}) : n("p", {
			class: "soft",
			children: _("loading")
		})
	});
}
function S({ who: t }) {
	let r = a(() => new l(t, {
		store: new c("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []);
	e(() => (r.start(), () => r.stop()), []);
	let i = y.find(({ name: e }) => e === d.value.page);
	return n(u, {
		page: "admin",
		socket: r,
		children: n("main", {
			class: "admin",
			children: [n("nav", {
				class: "admin-nav",
				"aria-label": _("title"),
				children: n("ul", { children: y.map(({ name: e, title: t }) => n("li", { children: n(b, {
					to: { page: e },
					"aria-current": e === i?.name ? "page" : void 0,
					children: _(t)
				}) }, e)) })
			}), n("div", {
				class: "admin-work",
				children: s.value && i ? n(x, { page: i }, i.name) : n(v, {
					title: _("title"),
					children: !s.value && n(g, {
						kind: "error",
						children: _("notAdmin")
					})
				})
			})]
		})
	});
}
// src/admin/main.tsx
var C = document.getElementById("page");
await o(navigator.languages, m), C && r(n(
	// src/admin/shell/Console.tsx
	function() {
		let e = i.value;
		return e ? n(S, { who: e }, e.agent) : n(f, {});
	},
	{}
), C);
