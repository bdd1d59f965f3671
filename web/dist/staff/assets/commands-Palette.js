import { C as e, Er as t, Ft as n, Sr as r, Vt as i, W as a, fr as o, ln as s, nn as c } from "./shared.js";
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
function g(t, n) {
	let r = e(n).split(/\s+/).filter(Boolean);
	return t.filter(({ label: t }) => {
		let n = e(t).split(/[^\p{L}\p{N}]+/u);
		return r.every((e) => n.some((t) => t.startsWith(e)));
	});
}
function _({ all: e, customer: _, onContact: v, onClose: y }) {
	let b = o(""), x = o(0), S = r(null), { contacts: C } = l(s() ? b.value : ""), w = C.map((e) => ({
		group: "contacts",
		label: u(e),
		detail: d(e),
		icon: n,
		run: () => v(e)
	})), T = [...g(e, b.value), ...w], E = p(s() ? "commands.findContacts" : "commands.find"), D = m.map((e) => ({
		group: e,
		rows: T.filter((t) => t.group === e).slice(0, b.value ? h.found : h.all)
	})).filter(({ rows: e }) => e.length), O = D.flatMap((e) => e.rows), k = (e) => {
		e && (y(), setTimeout(e.run));
	};
	return t(() => S.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [x.value]), c(a, {
		label: p("commands.title"),
		class: "palette",
		onClose: y,
		children: [
			c("div", {
				class: "ask",
				children: [
					c(i, {}),
					c("input", {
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
					c("kbd", { children: "Esc" })
				]
			}),
			c("div", {
				id: "commands",
				ref: S,
				role: "listbox",
				"aria-label": p("commands.title"),
				class: "found",
				children: [D.map(({ group: e, rows: t }) => c("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [c("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? p("commands.here", { name: _ }) : p(`commands.${e}`)
					}), t.map((e) => {
						let t = O.indexOf(e), { icon: n, key: r, label: i, detail: a } = e;
						return c("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === x.value,
							onPointerMove: () => x.value = t,
							onClick: () => k(e),
							children: [
								c(n, {}),
								c("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										i,
										" ",
										a && c("span", {
											class: "soft small-text",
											children: a
										})
									]
								}),
								r && c("kbd", { children: f(r) })
							]
						}, t);
					})]
				}, e)), O.length === 0 && c("p", {
					class: "group",
					children: p("commands.none")
				})]
			}),
			c("p", {
				class: "how",
				children: [c("span", { children: [
					c("kbd", { children: "↑" }),
					" ",
					c("kbd", { children: "↓" }),
					" ",
					p("commands.choose")
				] }), c("span", { children: [
					c("kbd", { children: "Enter" }),
					" ",
					p("commands.do")
				] })]
			})
		]
	});
}
export { _ as Palette };
