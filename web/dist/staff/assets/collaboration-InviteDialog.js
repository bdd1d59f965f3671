import { Dn as e, F as t, H as n, Kn as r, U as i, Vn as a, cn as o, fr as s, kn as c, lr as l, nn as u, rt as d } from "./shared.js";
import { i as f } from "./talk.js";
import { f as p, l as m, u as h, v as g } from "./work.js";
// src/desk/collaboration/InviteDialog.tsx
var _ = ["consult", "conference"], v = 50;
function y({ one: y, onClose: b }) {
	let x = s(""), S = s(""), C = s("consult"), w = y.draft("invite"), { busy: T, error: E, run: D } = t(m);
	p();
	let O = y.facts.value, k = f(h(o.value, O, e.value?.agent ?? ""), x.value).slice(0, v), A = k.filter(({ disabled: e }) => !e), j = A.find(({ value: e }) => e === S.value) ?? (x.value.trim() ? A[0] : void 0), M = async ({ target: e }) => {
		let t = {
			id: a(),
			...e,
			mode: C.value,
			...w.value.trim() ? { note: w.value.trim() } : {}
		};
		await D(() => c("POST /v1/sessions/{session}/consults", {
			path: { session: y.session },
			body: t
		})) && (w.value = "", b());
	};
	return u(n, {
		title: g("invite.long"),
		action: g("invite.go"),
		disabled: !j || T.value,
		error: E.value,
		onSubmit: () => j && void M(j),
		onClose: b,
		children: [
			u(d, {
				label: g("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => x.value = e.value
			}),
			u("fieldset", {
				class: "options",
				children: [u("legend", {
					class: "unseen",
					children: g("invite.whom")
				}), u("div", {
					class: "scrolls",
					children: [k.map((e) => u(i, {
						name: "invitee",
						value: e.value,
						checked: e === j,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => S.value = e.value,
						children: e.label
					}, e.value)), k.length === 0 && u("p", {
						class: "soft",
						children: r("choose.none")
					})]
				})]
			}),
			u("fieldset", {
				class: "options",
				children: [u("legend", { children: g("invite.mode") }), _.map((e) => u(i, {
					name: "mode",
					value: e,
					checked: C.value === e,
					detail: g(`invite.${e}Hint`, { name: l(y.name) }),
					onSelect: () => C.value = e,
					children: g(`invite.${e}`)
				}, e))]
			}),
			u(d, {
				label: g("invite.note"),
				lines: 2,
				value: w.value,
				onInput: ({ currentTarget: e }) => w.value = e.value
			})
		]
	});
}
export { y as InviteDialog };
