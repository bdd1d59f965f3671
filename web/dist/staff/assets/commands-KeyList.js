import { W as e, cn as t, dn as n, fr as r, in as i, ln as a, nn as o, nt as s } from "./shared.js";
import { _ as c, g as l, h as u, m as d, p as f, v as p } from "./work.js";
/* empty css        */
// src/desk/commands/KeyList.tsx
var m = {
	commands: "commands.title",
	keys: "keys.title",
	accept: "keys.accept",
	decline: "keys.decline",
	ready: "own.toggle",
	next: "keys.next",
	previous: "keys.previous",
	nth: "keys.nth",
	whisper: "write.toColleagues",
	transfer: "transfer.long",
	person: "person.long",
	finish: "finish.long",
	part: "keys.part",
	write: "keys.write",
	invite: "invite.long",
	tag: "tags.add",
	park: "park.long",
	sendAndPark: "park.send"
};
function h(e) {
	return e === "park" || e === "sendAndPark" ? t.value?.services.some(n) ?? !1 : e === "tag" ? i().length > 0 : e !== "invite" || a();
}
function g({ onClose: t }) {
	let n = r(null), i = r(""), a = (e, t) => {
		if (n.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let r = e.key === "Escape" ? null : c(e), a = r === null || /^(Ctrl|Alt) |^F\d+$/.test(r);
		i.value = a && u(t, r) ? "" : p(a ? "keys.taken" : "keys.bare", { key: r ?? "" }), n.value = null;
	};
	return o(e, {
		label: p("keys.title"),
		class: "key-list",
		onClose: t,
		children: [
			o("h2", { children: p("keys.title") }),
			o("dl", { children: Object.keys(d).filter(h).map((e) => o("div", { children: [o("dt", { children: p(m[e]) }), o("dd", { children: f.includes(e) ? o("kbd", { children: l(e) }) : o("button", {
				type: "button",
				"aria-label": p("keys.change", {
					command: p(m[e]),
					key: l(e)
				}),
				onClick: () => n.value = e,
				onKeyDown: (t) => a(t, e),
				onBlur: () => n.value = null,
				children: o("kbd", { children: n.value === e ? p("keys.press") : l(e) })
			}) })] }, e)) }),
			o("p", {
				class: "trouble",
				role: "alert",
				children: i.value
			}),
			o("div", {
				class: "row",
				children: [o("span", {
					class: "grow small-text soft",
					children: p("keys.how")
				}), o(s, {
					onClick: t,
					children: p("keys.close")
				})]
			})
		]
	});
}
export { g as KeyList };
