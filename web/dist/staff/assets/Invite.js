import { $ as e, $t as t, F as n, I as r, et as i, lr as a, wr as o, z as s } from "./shared.js";
import { f as c, p as l, u } from "./center.js";
import { a as d, r as f } from "./words.js";
import { i as p, n as m, r as h, t as g } from "./LinkResult.js";
// src/admin/accounts/Invite.tsx
var _ = [
	"agent",
	"supervisor",
	"admin"
], v = 3, y = "[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+";
function b({ primary: n = !1, values: r }) {
	let i = a(!1);
	return u.value || c.value < 4 ? null : t(o, { children: [t(e, {
		small: n,
		primary: n,
		onClick: () => i.value = !0,
		children: p("invite.title")
	}), i.value && t(x, {
		values: r,
		onClose: () => i.value = !1
	})] });
}
function x({ values: e, onClose: c }) {
	let { busy: u, error: f, run: b } = n(d), x = a(null), w = a(""), T = r(() => Promise.all([S("unit"), S("queue")]), ""), [E = [], D = []] = T.data.value ?? [], O = async (t) => {
		let n = (e) => String(t.get(e) ?? "").trim(), r = n("email").toLowerCase();
		if (w.peek() !== r) {
			if ((await l("agent", { q: r })).entries.some((e) => e.name === r)) {
				f.value = p("invite.exists");
				return;
			}
			let i = {
				units: [n("unit") || (E[0]?.value ?? "")],
				queues: t.getAll("queue").map(String)
			}, a = _.slice(0, Number(n("role")) + 1);
			await m(r, {
				capacity: v,
				...i,
				...e,
				nick: n("nick"),
				email: r,
				roles: a
			}), w.value = r;
		}
		x.value = await h(r);
	};
	return t(s, {
		title: p("invite.title"),
		action: x.value ? void 0 : p("invite.send"),
		disabled: u.value || !T.data.value,
		error: f.value,
		onSubmit: (e) => void b(() => O(e)),
		onClose: c,
		children: x.value ? t(g, { link: x.value }) : t(o, { children: [
			t(i, {
				label: p("invite.email"),
				name: "email",
				type: "email",
				pattern: y,
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			t(i, {
				label: p("invite.nick"),
				hint: p("invite.nickHint"),
				name: "nick",
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			t(i, {
				label: p("invite.role"),
				name: "role",
				choices: _.map((e, t) => ({
					value: String(t),
					label: p(`role.${e}`)
				}))
			}),
			!e?.queues && t(C, {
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
function C({ units: e, queues: n }) {
	let r = a(""), s = n.filter(({ unit: t }) => t === (r.value || e[0]?.value));
	return t(o, { children: [e.length > 1 && t(i, {
		label: p("invite.unit"),
		name: "unit",
		choices: e,
		onChange: ({ currentTarget: e }) => r.value = e.value
	}), s.length > 0 && t("fieldset", {
		class: "options",
		children: [t("legend", { children: p("invite.queues") }), t("div", {
			class: "scrolls",
			children: s.map(({ value: e, label: n }) => t("label", {
				class: "option",
				children: [t("input", {
					type: "checkbox",
					name: "queue",
					value: e,
					defaultChecked: s.length === 1
				}), t("span", {
					dir: "auto",
					children: n
				})]
			}, e))
		})]
	})] });
}
export { b as t };
