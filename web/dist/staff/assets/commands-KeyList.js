import { $ as e, $t as t, V as n, an as r, cn as i, lr as a, on as o, tn as s } from "./shared.js";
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
	return e === "park" || e === "sendAndPark" ? r.value?.services.some(i) ?? !1 : e === "tag" ? s().length > 0 : e !== "invite" || o();
}
function g({ onClose: r }) {
	let i = a(null), o = a(""), s = (e, t) => {
		if (i.value !== t || [
			"Control",
			"Alt",
			"Shift",
			"Meta",
			"Tab"
		].includes(e.key)) return;
		e.preventDefault(), e.stopPropagation();
		let n = e.key === "Escape" ? null : c(e), r = n === null || /^(Ctrl|Alt) |^F\d+$/.test(n);
		o.value = r && u(t, n) ? "" : p(r ? "keys.taken" : "keys.bare", { key: n ?? "" }), i.value = null;
	};
	return t(n, {
		label: p("keys.title"),
		class: "key-list",
		onClose: r,
		children: [
			t("h2", { children: p("keys.title") }),
			t("dl", { children: Object.keys(d).filter(h).map((e) => t("div", { children: [t("dt", { children: p(m[e]) }), t("dd", { children: f.includes(e) ? t("kbd", { children: l(e) }) : t("button", {
				type: "button",
				"aria-label": p("keys.change", {
					command: p(m[e]),
					key: l(e)
				}),
				onClick: () => i.value = e,
				onKeyDown: (t) => s(t, e),
				onBlur: () => i.value = null,
				children: t("kbd", { children: i.value === e ? p("keys.press") : l(e) })
			}) })] }, e)) }),
			t("p", {
				class: "trouble",
				role: "alert",
				children: o.value
			}),
			t("div", {
				class: "row",
				children: [t("span", {
					class: "grow small-text soft",
					children: p("keys.how")
				}), t(e, {
					onClick: r,
					children: p("keys.close")
				})]
			})
		]
	});
}
export { g as KeyList };
