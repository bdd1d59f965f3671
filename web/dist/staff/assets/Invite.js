import { L as e, N as t, P as n, Q as r, Sr as i, Z as a, Zt as o, sr as s } from "./shared.js";
import { d as c, f as l, l as u } from "./center.js";
import { a as d, r as f } from "./words.js";
import { i as p, n as m, r as h, t as g } from "./requests.js";
// src/admin/accounts/Invite.tsx
var _ = [
	"agent",
	"supervisor",
	"admin"
], v = 3, y = "[A-Za-z0-9][\\w.'+#\\-]*@[A-Za-z0-9.\\-]+";
function b({ primary: e = !1, values: t }) {
	let n = s(!1);
	return u.value || c.value < 4 ? null : o(i, { children: [o(a, {
		small: e,
		primary: e,
		onClick: () => n.value = !0,
		children: p("invite.title")
	}), n.value && o(x, {
		values: t,
		onClose: () => n.value = !1
	})] });
}
function x({ values: a, onClose: c }) {
	let { busy: u, error: f, run: b } = t(d), x = s(null), w = s(""), T = n(() => Promise.all([S("unit"), S("queue")]), ""), [E = [], D = []] = T.data.value ?? [], O = async (e) => {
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
			await g(n, {
				capacity: v,
				...r,
				...a,
				nick: t("nick"),
				email: n,
				roles: i
			}), w.value = n;
		}
		x.value = await m(n);
	};
	return o(e, {
		title: p("invite.title"),
		action: x.value ? void 0 : p("invite.send"),
		disabled: u.value || !T.data.value,
		error: f.value,
		onSubmit: (e) => void b(() => O(e)),
		onClose: c,
		children: x.value ? o(h, { link: x.value }) : o(i, { children: [
			o(r, {
				label: p("invite.email"),
				name: "email",
				type: "email",
				pattern: y,
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			o(r, {
				label: p("invite.nick"),
				hint: p("invite.nickHint"),
				name: "nick",
				maxLength: 64,
				autocomplete: "off",
				required: !0
			}),
			o(r, {
				label: p("invite.role"),
				name: "role",
				choices: _.map((e, t) => ({
					value: String(t),
					label: p(`role.${e}`)
				}))
			}),
			!a?.queues && o(C, {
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
function C({ units: e, queues: t }) {
	let n = s(""), a = t.filter(({ unit: t }) => t === (n.value || e[0]?.value));
	return o(i, { children: [e.length > 1 && o(r, {
		label: p("invite.unit"),
		name: "unit",
		choices: e,
		onChange: ({ currentTarget: e }) => n.value = e.value
	}), a.length > 0 && o("fieldset", {
		class: "options",
		children: [o("legend", { children: p("invite.queues") }), o("div", {
			class: "scrolls",
			children: a.map(({ value: e, label: t }) => o("label", {
				class: "option",
				children: [o("input", {
					type: "checkbox",
					name: "queue",
					value: e,
					defaultChecked: a.length === 1
				}), o("span", {
					dir: "auto",
					children: t
				})]
			}, e))
		})]
	})] });
}
export { b as t };
