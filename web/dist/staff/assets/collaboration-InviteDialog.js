import { In as e, L as t, N as n, Q as r, R as i, Sn as a, Vn as o, Zt as s, ir as c, rn as l, sr as u, wn as d } from "./shared.js";
import { i as f } from "./talk.js";
import { f as p, l as m, u as h, v as g } from "./work.js";
// src/desk/collaboration/InviteDialog.tsx
var _ = ["consult", "conference"], v = 50;
function y({ one: y, onClose: b }) {
	let x = u(""), S = u(""), C = u("consult"), w = y.draft("invite"), { busy: T, error: E, run: D } = n(m);
	p();
	let O = y.facts.value, k = f(h(l.value, O, a.value?.agent ?? ""), x.value).slice(0, v), A = k.filter(({ disabled: e }) => !e), j = A.find(({ value: e }) => e === S.value) ?? (x.value.trim() ? A[0] : void 0), M = async ({ target: t }) => {
		let n = {
			id: e(),
			...t,
			mode: C.value,
			...w.value.trim() ? { note: w.value.trim() } : {}
		};
		await D(() => d("POST /v1/sessions/{session}/consults", {
			path: { session: y.session },
			body: n
		})) && (w.value = "", b());
	};
	return s(t, {
		title: g("invite.long"),
		action: g("invite.go"),
		disabled: !j || T.value,
		error: E.value,
		onSubmit: () => j && void M(j),
		onClose: b,
		children: [
			s(r, {
				label: g("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => x.value = e.value
			}),
			s("fieldset", {
				class: "options",
				children: [s("legend", {
					class: "unseen",
					children: g("invite.whom")
				}), s("div", {
					class: "scrolls",
					children: [k.map((e) => s(i, {
						name: "invitee",
						value: e.value,
						checked: e === j,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => S.value = e.value,
						children: e.label
					}, e.value)), k.length === 0 && s("p", {
						class: "soft",
						children: o("choose.none")
					})]
				})]
			}),
			s("fieldset", {
				class: "options",
				children: [s("legend", { children: g("invite.mode") }), _.map((e) => s(i, {
					name: "mode",
					value: e,
					checked: C.value === e,
					detail: g(`invite.${e}Hint`, { name: c(y.name) }),
					onSelect: () => C.value = e,
					children: g(`invite.${e}`)
				}, e))]
			}),
			s(r, {
				label: g("invite.note"),
				lines: 2,
				value: w.value,
				onInput: ({ currentTarget: e }) => w.value = e.value
			})
		]
	});
}
export { y as InviteDialog };
