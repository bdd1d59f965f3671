import { At as e, It as t, Zt as n, _r as r, in as i, sr as a, x as o, xr as s, z as c } from "./shared.js";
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
function g(e, t) {
	let n = o(t).split(/\s+/).filter(Boolean);
	return e.filter(({ label: e }) => {
		let t = o(e).split(/[^\p{L}\p{N}]+/u);
		return n.every((e) => t.some((t) => t.startsWith(e)));
	});
}
function _({ all: o, customer: _, onContact: v, onClose: y }) {
	let b = a(""), x = a(0), S = r(null), { contacts: C } = l(i() ? b.value : ""), w = C.map((t) => ({
		group: "contacts",
		label: u(t),
		detail: d(t),
		icon: e,
		run: () => v(t)
	})), T = [...g(o, b.value), ...w], E = p(i() ? "commands.findContacts" : "commands.find"), D = m.map((e) => ({
		group: e,
		rows: T.filter((t) => t.group === e).slice(0, b.value ? h.found : h.all)
	})).filter(({ rows: e }) => e.length), O = D.flatMap((e) => e.rows), k = (e) => {
		e && (y(), setTimeout(e.run));
	};
	return s(() => S.current?.querySelector("[aria-selected=\"true\"]")?.scrollIntoView({ block: "nearest" }), [x.value]), n(c, {
		label: p("commands.title"),
		class: "palette",
		onClose: y,
		children: [
			n("div", {
				class: "ask",
				children: [
					n(t, {}),
					n("input", {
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
					n("kbd", { children: "Esc" })
				]
			}),
			n("div", {
				id: "commands",
				ref: S,
				role: "listbox",
				"aria-label": p("commands.title"),
				class: "found",
				children: [D.map(({ group: e, rows: t }) => n("div", {
					role: "group",
					"aria-labelledby": `group-${e}`,
					children: [n("p", {
						id: `group-${e}`,
						class: "group",
						children: e === "here" ? p("commands.here", { name: _ }) : p(`commands.${e}`)
					}), t.map((e) => {
						let t = O.indexOf(e), { icon: r, key: i, label: a, detail: o } = e;
						return n("div", {
							id: `command-${t}`,
							class: "command",
							role: "option",
							tabIndex: -1,
							"aria-selected": t === x.value,
							onPointerMove: () => x.value = t,
							onClick: () => k(e),
							children: [
								n(r, {}),
								n("span", {
									class: "grow cut",
									dir: "auto",
									children: [
										a,
										" ",
										o && n("span", {
											class: "soft small-text",
											children: o
										})
									]
								}),
								i && n("kbd", { children: f(i) })
							]
						}, t);
					})]
				}, e)), O.length === 0 && n("p", {
					class: "group",
					children: p("commands.none")
				})]
			}),
			n("p", {
				class: "how",
				children: [n("span", { children: [
					n("kbd", { children: "↑" }),
					" ",
					n("kbd", { children: "↓" }),
					" ",
					p("commands.choose")
				] }), n("span", { children: [
					n("kbd", { children: "Enter" }),
					" ",
					p("commands.do")
				] })]
			})
		]
	});
}
export { _ as Palette };
