import { $t as e, B as t, En as n, F as r, Rn as i, Un as a, an as o, et as s, lr as c, or as l, wn as u, z as d } from "./shared.js";
import { i as f } from "./talk.js";
import { f as p, l as m, u as h, v as g } from "./work.js";
// src/desk/collaboration/InviteDialog.tsx
var _ = ["consult", "conference"], v = 50;
function y({ one: y, onClose: b }) {
	let x = c(""), S = c(""), C = c("consult"), w = y.draft("invite"), { busy: T, error: E, run: D } = r(m);
	p();
	let O = y.facts.value, k = f(h(o.value, O, u.value?.agent ?? ""), x.value).slice(0, v), A = k.filter(({ disabled: e }) => !e), j = A.find(({ value: e }) => e === S.value) ?? (x.value.trim() ? A[0] : void 0), M = async ({ target: e }) => {
		let t = {
			id: i(),
			...e,
			mode: C.value,
			...w.value.trim() ? { note: w.value.trim() } : {}
		};
		await D(() => n("POST /v1/sessions/{session}/consults", {
			path: { session: y.session },
			body: t
		})) && (w.value = "", b());
	};
	return e(d, {
		title: g("invite.long"),
		action: g("invite.go"),
		disabled: !j || T.value,
		error: E.value,
		onSubmit: () => j && void M(j),
		onClose: b,
		children: [
			e(s, {
				label: g("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => x.value = e.value
			}),
			e("fieldset", {
				class: "options",
				children: [e("legend", {
					class: "unseen",
					children: g("invite.whom")
				}), e("div", {
					class: "scrolls",
					children: [k.map((n) => e(t, {
						name: "invitee",
						value: n.value,
						checked: n === j,
						disabled: n.disabled,
						detail: n.hint,
						status: n.status,
						onSelect: () => S.value = n.value,
						children: n.label
					}, n.value)), k.length === 0 && e("p", {
						class: "soft",
						children: a("choose.none")
					})]
				})]
			}),
			e("fieldset", {
				class: "options",
				children: [e("legend", { children: g("invite.mode") }), _.map((n) => e(t, {
					name: "mode",
					value: n,
					checked: C.value === n,
					detail: g(`invite.${n}Hint`, { name: l(y.name) }),
					onSelect: () => C.value = n,
					children: g(`invite.${n}`)
				}, n))]
			}),
			e(s, {
				label: g("invite.note"),
				lines: 2,
				value: w.value,
				onInput: ({ currentTarget: e }) => w.value = e.value
			})
		]
	});
}
export { y as InviteDialog };
