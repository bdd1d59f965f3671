import { $t as e, Z as t, Zt as n, in as r, on as i, rn as a, sr as o, z as s } from "./shared.js";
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
function h(t) {
	return t === "park" || t === "sendAndPark" ? a.value?.services.some(i) ?? !1 : t === "tag" ? e().length > 0 : t !== "invite" || r();
}
function g({ onClose: e }) {
	let r = o(null), i = o(""), a = (e, t) => {
		if (r.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let n = e.key === "Escape" ? null : c(e), a = n === null || /^(Ctrl|Alt) |^F\d+$/.test(n);
		i.value = a && u(t, n) ? "" : p(a ? "keys.taken" : "keys.bare", { key: n ?? "" }), r.value = null;
	};
	return n(s, {
		label: p("keys.title"),
		class: "key-list",
		onClose: e,
		children: [
			n("h2", { children: p("keys.title") }),
			n("dl", { children: Object.keys(d).filter(h).map((e) => n("div", { children: [n("dt", { children: p(m[e]) }), n("dd", { children: f.includes(e) ? n("kbd", { children: l(e) }) : n("button", {
				type: "button",
				"aria-label": p("keys.change", {
					command: p(m[e]),
					key: l(e)
				}),
				onClick: () => r.value = e,
				onKeyDown: (t) => a(t, e),
				onBlur: () => r.value = null,
				children: n("kbd", { children: r.value === e ? p("keys.press") : l(e) })
			}) })] }, e)) }),
			n("p", {
				class: "trouble",
				role: "alert",
				children: i.value
			}),
			n("div", {
				class: "row",
				children: [n("span", {
					class: "grow small-text soft",
					children: p("keys.how")
				}), n(t, {
					onClick: e,
					children: p("keys.close")
				})]
			})
		]
	});
}
export { g as KeyList };
