import { Er as e, Sn as t, bn as n, ct as r, fn as i, ft as a, mn as o, vn as s, yn as c } from "./shared.js";
import { C as l, D as u, E as d, S as f, T as p, w as m } from "./work.js";
/* empty css        */
// src/desk/commands/KeyList.tsx
var h = {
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
	sendAndPark: "park.send",
	sendAndComplete: "finish.send"
};
function g(e) {
	return e === "park" || e === "sendAndPark" ? s.value?.services.some(t) ?? !1 : e === "sendAndComplete" ? c() : e === "tag" ? o().length > 0 : e !== "invite" || n();
}
function _({ onClose: t }) {
	let n = e(null), o = e(""), s = (e, t) => {
		if (n.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let r = e.key === "Escape" ? null : d(e), i = r === null || /^(Ctrl|Alt) |^F\d+$/.test(r);
		o.value = i && m(t, r) ? "" : u(i ? "keys.taken" : "keys.bare", { key: r ?? "" }), n.value = null;
	};
	return i(r, {
		label: u("keys.title"),
		class: "key-list",
		onClose: t,
		children: [
			i("h2", { children: u("keys.title") }),
			i("dl", { children: Object.keys(l).filter(g).map((e) => i("div", { children: [i("dt", { children: u(h[e]) }), i("dd", { children: f.includes(e) ? i("kbd", { children: p(e) }) : i("button", {
				type: "button",
				"aria-label": u("keys.change", {
					command: u(h[e]),
					key: p(e)
				}),
				onClick: () => n.value = e,
				onKeyDown: (t) => s(t, e),
				onBlur: () => n.value = null,
				children: i("kbd", { children: n.value === e ? u("keys.press") : p(e) })
			}) })] }, e)) }),
			i("p", {
				class: "trouble",
				role: "alert",
				children: o.value
			}),
			i("div", {
				class: "row",
				children: [i("span", {
					class: "grow small-text soft",
					children: u("keys.how")
				}), i(a, {
					onClick: t,
					children: u("keys.close")
				})]
			})
		]
	});
}
export { _ as KeyList };
