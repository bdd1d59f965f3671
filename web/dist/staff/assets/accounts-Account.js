import { $ as e, $t as t, En as n, F as r, I as i, P as a, lr as o, vn as s, wr as c, z as l } from "./shared.js";
import { f as u } from "./center.js";
import { a as d } from "./words.js";
import { i as f, r as p, t as m } from "./LinkResult.js";
// src/admin/accounts/Account.tsx
function h({ agent: n }) {
	let r = o(!1);
	return u.value < 4 ? null : t(c, { children: [t(e, {
		small: !0,
		onClick: () => r.value = !0,
		children: f("account.title")
	}), r.value && t(g, {
		agent: n,
		onClose: () => r.value = !1
	})] });
}
function g({ agent: c, onClose: u }) {
	let h = i(() => s("GET /v1/admin/agents/{agent}/account", { path: { agent: c } }), c), { busy: g, error: _, run: v } = r(d), y = o(null), b = o(!1), x = async () => {
		await n("DELETE /v1/admin/agents/{agent}/second-factor", { path: { agent: c } }), await h.load(), b.value = !1;
	}, S = {
		disabled: g.value,
		error: h.problem.value ? a(h.problem.value) : _.value,
		onClose: u
	};
	if (b.value) return t(l, {
		...S,
		title: f("factor.resetTitle"),
		action: f("factor.reset"),
		onSubmit: () => void v(x),
		children: t("p", { children: f("factor.resetExplain", { name: c }) })
	}, "reset");
	let { value: C } = h.data;
	return t(l, {
		...S,
		title: f("account.title"),
		children: [
			C && t("div", {
				class: "admin-account",
				children: [t("p", {
					class: "grow",
					children: [
						t("b", { children: f("account.password") }),
						" ",
						f(`password.${C.password}`)
					]
				}), C.password !== "none" && t(e, {
					small: !0,
					onClick: () => void v(async () => y.value = await p(c)),
					children: f(C.password === "temporary" ? "link.invite" : "link.reset")
				})]
			}),
			C?.password === "set" && !C.password_reset && !y.value && t("p", {
				class: "soft",
				children: f(C.email ? "password.noResets" : "password.noEmail")
			}),
			g.value ? t("p", {
				role: "status",
				children: f("link.sending")
			}) : y.value && t(m, { link: y.value }),
			C && C.password !== "none" && t("div", {
				class: "admin-account",
				children: [t("p", {
					class: "grow",
					children: [
						t("b", { children: f("account.factor") }),
						" ",
						f(C.second_factor ? "factor.on" : C.second_factor_required ? "factor.due" : "factor.off")
					]
				}), C.second_factor && t(e, {
					small: !0,
					onClick: () => b.value = !0,
					children: f("factor.reset")
				})]
			})
		]
	}, !C);
}
export { h as default };
