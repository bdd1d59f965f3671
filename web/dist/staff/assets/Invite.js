import { Dr as e, F as t, H as n, I as r, fr as i, nn as a, nt as o, rt as s } from "./shared.js";
import { D as c, O as l, T as u, a as d, r as f } from "./words.js";
import { i as p, n as m, r as h, t as g } from "./LinkResult.js";
// src/admin/accounts/Invite.tsx
var _ = [
	"agent",
	"supervisor",
	"admin"
], v = 3, y = "[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+";
function b({ primary: t = !1, values: n }) {
	let r = i(!1);
	return u.value || c.value < 4 ? null : a(e, { children: [a(o, {
		small: t,
		primary: t,
		onClick: () => r.value = !0,
		children: p("invite.title")
	}), r.value && a(x, {
		values: n,
		onClose: () => r.value = !1
	})] });
}
function x({ values: o, onClose: c }) {
	let { busy: u, error: f, run: b } = t(d), x = i(null), w = i(""), T = r(() => Promise.all([S("unit"), S("queue")]), ""), [E = [], D = []] = T.data.value ?? [], O = async (e) => {
		let t = (t) => String(e.get(t) ?? "").trim(), n = t("email").toLowerCase();
		if (w.peek() !== n) {
			if ((await l("agent", { q: n })).entries.some((e) => e.name === n)) {
				f.value = p("invite.exists");
				return;
			}
			let r = {
				units: [t("unit") || (E[0]?.value ?? "")],
				queues: e.getAll("queue").map(String)
			}, i = _.slice(0, Number(t("role")) + 1);
			await m(n, {
				capacity: v,
				...r,
				...o,
				nick: t("nick"),
				email: n,
				roles: i
			}), w.value = n;
		}
		x.value = await h(n);
	};
	return a(n, {
		title: p("invite.title"),
		action: x.value ? void 0 : p("invite.send"),
		disabled: u.value || !T.data.value,
		error: f.value,
		onSubmit: (e) => void b(() => O(e)),
		onClose: c,
		children: x.value ? a(g, { link: x.value }) : a(e, { children: [
			a(s, {
				label: p("invite.email"),
				name: "email",
				type: "email",
				pattern: y,
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			a(s, {
				label: p("invite.nick"),
				hint: p("invite.nickHint"),
				name: "nick",
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			a(s, {
				label: p("invite.role"),
				name: "role",
				choices: _.map((e, t) => ({
					value: String(t),
					label: p(`role.${e}`)
				}))
			}),
			!o?.queues && a(C, {
				units: E,
				queues: D
			})
		] })
	}, !x.value);
}
async function S(e) {
	let { entries: t } = await l(e, { limit: 200 });
	return t.map((t) => {
		let n = t.values;
		return {
			value: t.name,
			label: f({
				section: e,
				name: t.name,
				values: n
			}),
			unit: n.unit
		};
	});
}
function C({ units: t, queues: n }) {
	let r = i(""), o = n.filter(({ unit: e }) => e === (r.value || t[0]?.value));
	return a(e, { children: [t.length > 1 && a(s, {
		label: p("invite.unit"),
		name: "unit",
		choices: t,
		onChange: ({ currentTarget: e }) => r.value = e.value
	}), o.length > 0 && a("fieldset", {
		class: "options",
		children: [a("legend", { children: p("invite.queues") }), a("div", {
			class: "scrolls",
			children: o.map(({ value: e, label: t }) => a("label", {
				class: "option",
				children: [a("input", {
					type: "checkbox",
					name: "queue",
					value: e,
					defaultChecked: o.length === 1
				}), a("span", {
					dir: "auto",
					children: t
				})]
			}, e))
		})]
	})] });
}
export { b as t };
