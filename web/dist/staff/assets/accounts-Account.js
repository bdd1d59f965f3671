import { L as e, M as t, N as n, P as r, Sr as i, Z as a, Zt as o, gn as s, sr as c, wn as l } from "./shared.js";
import { d as u } from "./center.js";
import { a as d } from "./words.js";
import { i as f, n as p, r as m } from "./requests.js";
// src/admin/accounts/Account.tsx
function h({ agent: e }) {
	let t = c(!1);
	return u.value < 4 ? null : o(i, { children: [o(a, {
		small: !0,
		onClick: () => t.value = !0,
		children: f("account.title")
	}), t.value && o(g, {
		agent: e,
		onClose: () => t.value = !1
	})] });
}
function g({ agent: i, onClose: u }) {
	let h = r(() => s("GET /v1/admin/agents/{agent}/account", { path: { agent: i } }), i), { busy: g, error: _, run: v } = n(d), y = c(null), b = c(!1), x = async () => {
		await l("DELETE /v1/admin/agents/{agent}/second-factor", { path: { agent: i } }), await h.load(), b.value = !1;
	}, S = {
		disabled: g.value,
		error: h.problem.value ? t(h.problem.value) : _.value,
		onClose: u
	};
	if (b.value) return o(e, {
		...S,
		title: f("factor.resetTitle"),
		action: f("factor.reset"),
		onSubmit: () => void v(x),
		children: o("p", { children: f("factor.resetExplain", { name: i }) })
	}, "reset");
	let { value: C } = h.data;
	return o(e, {
		...S,
		title: f("account.title"),
		children: [
			C && o("div", {
				class: "admin-account",
				children: [o("p", {
					class: "grow",
					children: [
						o("b", { children: f("account.password") }),
						" ",
						f(`password.${C.password}`)
					]
				}), C.password !== "none" && o(a, {
					small: !0,
					onClick: () => void v(async () => y.value = await p(i)),
					children: f(C.password === "temporary" ? "link.invite" : "link.reset")
				})]
			}),
			g.value ? o("p", {
				role: "status",
				children: f("link.sending")
			}) : y.value && o(m, { link: y.value }),
			C && C.password !== "none" && o("div", {
				class: "admin-account",
				children: [o("p", {
					class: "grow",
					children: [
						o("b", { children: f("account.factor") }),
						" ",
						f(C.second_factor ? "factor.on" : C.second_factor_required ? "factor.due" : "factor.off")
					]
				}), C.second_factor && o(a, {
					small: !0,
					onClick: () => b.value = !0,
					children: f("factor.reset")
				})]
			})
		]
	}, !C);
}
export { h as default };
