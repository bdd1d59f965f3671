import { $t as e, C as t, Cr as n, Mt as r, Rt as i, V as a, lr as o, on as s, yr as c } from "./shared.js";
import { t as l } from "./contacts.js";
import { n as u, t as d } from "./labels.js";
import { g as f, v as p } from "./work.js";
/* empty css        */
// src/desk/commands/Palette.tsx
var m = [
	"here",
	"self",
	"others",
	"contacts"
], h = {
	all: 8,
	found: 12
};
function g(e, n) {
	let r = t(n).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let n = t(e).split(/[^\p{L}\p{N}]+/u);
		return r.every((e) => n.some((t) => t.startsWith(e)));
	});
}
function _({ all: t, customer: _, onContact: v, onClose: y }) {
	let b = o(""), x = o(0), S = c(null), { contacts: C } = l(s() ? b.value : ""), w = C.map((e) => ({
		group: "contacts",
		label: u(e),
		detail: d(e),
		icon: r,
		run: () => v(e)
	})), T = [...g(t, b.value), ...w], E = p(s() ? "commands.findContacts" : "commands.find"), D = m.map((e) => ({
		group: e,
		rows: T.filter((t) => t.group === e).slice(0, b.value ? h.found : h.all)
	})).filter(({ rows: e }) => e.length), O = D.flatMap((e) => e.rows), k = (e) => {
		e && (y(), setTimeout(e.run));
	};
	return n(() => S.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [x.value]), e(a, {
		label: p("commands.title"),
		class: "palette",
		onClose: y,
		children: [
			e("div", {
				class: "ask",
				children: [
					e(i, {}),
					e("input", {
						class: "grow",
						role: "combobox",
						"aria-expanded": "true",
						"aria-controls": "commands",
						"aria-activedescendant": O.length ? `command-${x.value}` : void 0,
						"aria-label": E,
						placeholder: E,
						onInput: ({ currentTarget: e }) => {
							b.value = e.value, x.value = 0;
						},
						onKeyDown: (e) => {
							let t = {
								ArrowDown: 1,
								ArrowUp: -1
							}[e.key];
							if (t) x.value = (x.value + t + O.length) % Math.max(1, O.length);
							else if (e.key === "Enter" && !e.isComposing) k(O[x.value]);
							else return;
							e.preventDefault();
						}
					}),
					e("kbd", { children: "Esc" })
				]
			}),
			e("div", {
				id: "commands",
				ref: S,
				role: "listbox",
				"aria-label": p("commands.title"),
				class: "found",
				children: [D.map(({ group: t, rows: n }) => e("div", {
					role: "group",
					"aria-labelledby": `group-${t}`,
					children: [e("p", {
						id: `group-${t}`,
						class: "group",
						children: t === "here" ? p("commands.here", { name: _ }) : p(`commands.${t}`)
					}), n.map((t) => {
						let n = O.indexOf(t), { icon: r, key: i, label: a, detail: o } = t;
						return e("div", {
							id: `command-${n}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": n === x.value,
							onPointerMove: () => x.value = n,
							onClick: () => k(t),
							children: [
								e(r, {}),
								e("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										a,
										" ",
										o && e("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								i && e("kbd", { children: f(i) })
							]
						}, n);
					})]
				}, t)), O.length === 0 && e("p", {
					class: "group",
					children: p("commands.none")
				})]
			}),
			e("p", {
				class: "how",
				children: [e("span", { children: [
					e("kbd", { children: "↑" }),
					" ",
					e("kbd", { children: "↓" }),
					" ",
					p("commands.choose")
				] }), e("span", { children: [
					e("kbd", { children: "Enter" }),
					" ",
					p("commands.do")
				] })]
			})
		]
	});
}
export { _ as Palette };
