import { $ as e, Bn as t, Er as n, Rn as r, Sr as i, fn as a, or as o, ot as s, pt as c, st as l, tr as u, vn as d } from "./shared.js";
import { r as f } from "./talk.js";
import { D as p, g as m, h, v as g } from "./work.js";
// src/desk/collaboration/InviteDialog.tsx
var _ = ["consult", "conference"], v = 50;
function y({ one: y, onClose: b }) {
	let x = n(""), S = n(""), C = n("consult"), w = y.draft("invite"), { busy: T, error: E, run: D } = e(h);
	g();
	let O = y.facts.value, k = f(m(d.value, O, r.value?.agent ?? ""), x.value).slice(0, v), A = k.filter(({ disabled: e }) => !e), j = A.find(({ value: e }) => e === S.value) ?? (x.value.trim() ? A[0] : void 0), M = async ({ target: e }) => {
		let n = {
			id: u(),
			...e,
			mode: C.value,
			...w.value.trim() ? { note: w.value.trim() } : {}
		};
		await D(() => t("POST /v1/sessions/{session}/consults", {
			path: { session: y.session },
			body: n
		})) && (w.value = "", b());
	};
	return a(s, {
		title: p("invite.long"),
		action: p("invite.go"),
		disabled: !j || T.value,
		error: E.value,
		onSubmit: () => j && void M(j),
		onClose: b,
		children: [
			a(c, {
				label: p("invite.find"),
				autocomplete: "off",
				onInput: ({ currentTarget: e }) => x.value = e.value
			}),
			a("fieldset", {
				class: "options",
				children: [a("legend", {
					class: "unseen",
					children: p("invite.whom")
				}), a("div", {
					class: "scrolls",
					children: [k.map((e) => a(l, {
						name: "invitee",
						value: e.value,
						checked: e === j,
						disabled: e.disabled,
						detail: e.hint,
						status: e.status,
						onSelect: () => S.value = e.value,
						children: e.label
					}, e.value)), k.length === 0 && a("p", {
						class: "soft",
						children: o("choose.none")
					})]
				})]
			}),
			a("fieldset", {
				class: "options",
				children: [a("legend", { children: p("invite.mode") }), _.map((e) => a(l, {
					name: "mode",
					value: e,
					checked: C.value === e,
					detail: p(`invite.${e}Hint`, { name: i(y.name) }),
					onSelect: () => C.value = e,
					children: p(`invite.${e}`)
				}, e))]
			}),
			a(c, {
				label: p("invite.note"),
				lines: 2,
				value: w.value,
				onInput: ({ currentTarget: e }) => w.value = e.value
			})
		]
	});
}
export { y as InviteDialog };
