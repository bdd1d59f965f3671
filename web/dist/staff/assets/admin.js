const __vite__mapDeps=(i,m=__vite__mapDeps,d=(m.f||(m.f=["./import-ImportPage.js","./shared.js","./shared.css","./Sheet.js","./saveFile.js","./ImportPage.css","./audit-AuditPage.js","./Link.js","./AuditPage.css","./privacy-PrivacyPage.js","./labels.js","./PrivacyPage.css"])))=>i.map(i=>d[i]);
import { An as e, At as t, En as n, Gn as r, Jt as i, Rn as a, Xt as o, a as s, c, en as l, fn as u, i as d, jn as f, o as p, qn as m } from "./shared.js";
import { n as h, r as g, t as _ } from "./Sheet.js";
import { t as v } from "./Link.js";
// src/admin/pages.ts
var y = [
	{
		name: "import",
		title: "page.import",
		load: () => n(() => import("./import-ImportPage.js"), __vite__mapDeps([0,1,2,3,4,5]), import.meta.url)
	},
	{
		name: "audit",
		title: "page.audit",
		load: () => n(() => import("./audit-AuditPage.js"), __vite__mapDeps([6,1,2,3,7,4,8]), import.meta.url)
	},
	{
		name: "privacy",
		title: "page.privacy",
		load: () => n(() => import("./privacy-PrivacyPage.js"), __vite__mapDeps([9,1,2,3,10,4,11]), import.meta.url)
	}
];
// src/admin/shell/Lazy.tsx
function b({ page: n }) {
	let i = f(null);
	r(() => {
		(async () => {
			let t = await n.load();
			await e(navigator.languages, u), i.value = t;
		})().catch(() => i.value = "failed");
	}, [n]);
	let { value: a } = i;
	return a && a !== "failed" ? t(a.default, {}) : t(_, {
		title: g(n.title),
		children: a ? t(h, {
			kind: "error",
			children: g("page.failed")
		}) : t("p", {
			class: "soft",
			children: g("loading")
		})
	});
}
function x({ who: e }) {
	let n = a(() => new s(e, {
		store: new l("sessionStorage", "holdfast.admin."),
		onFrame() {}
	}), []);
	r(() => (n.start(), () => n.stop()), []);
	let o = y.find(({ name: e }) => e === d.value.page);
	return t(c, {
		page: "admin",
		socket: n,
		children: t("main", {
			class: "admin",
			children: [t("nav", {
				class: "admin-nav",
				"aria-label": g("title"),
				children: t("ul", { children: y.map(({ name: e, title: n }) => t("li", { children: t(v, {
					to: { page: e },
					"aria-current": e === o?.name ? "page" : void 0,
					children: g(n)
				}) }, e)) })
			}), t("div", {
				class: "admin-work",
				children: i.value && o ? t(b, { page: o }, o.name) : t(_, {
					title: g("title"),
					children: !i.value && t(h, {
						kind: "error",
						children: g("notAdmin")
					})
				})
			})]
		})
	});
}
// src/admin/main.tsx
var S = document.getElementById("page");
await e(navigator.languages, u), S && m(t(
	// src/admin/shell/Console.tsx
	function() {
		let e = o.value;
		return e ? t(x, { who: e }, e.agent) : t(p, {});
	},
	{}
), S);
