import { Er as e, Mn as t, Vr as n, br as r, et as i, fn as a, ft as o, ur as s, xr as c } from "./shared.js";
// src/channels/review/en.ts
var l = {
	title: "Check for unreadable email: {title}",
	help: "Open these in a mail program. To remove one from this list, move or delete it there.",
	none: "There is nothing to check.",
	loading: "Checking the mailbox…",
	failed: "The mailbox cannot be reached. Try again later.",
	more: "Show older email",
	folder: "Folder: {folder}",
	too_large: "Larger than 40 MB",
	too_complex: "Too many parts",
	malformed: "Damaged",
	unreadable: "Damaged, or too many parts",
	no_sender: "No sender address",
	own_address: "Sent from your own address",
	unknown_bounce: "Delivery report for an unknown email",
	rejected: "Could not be stored",
	unavailable: "The mail server cannot open it"
}, u = c(l, { de: () => r(() => import("./review-de.js"), [], import.meta.url) }), d = 3e4;
function f({ name: e }) {
	let r = i(() => t("GET /v1/channels", {}), "channels").data.value?.channels.filter((t) => t.kind === "email" && (!e || t.name === e));
	return a(n, { children: r?.map((e) => a(p, {
		name: e.name,
		title: e.title
	}, e.name)) });
}
function p({ name: t, title: n }) {
	let r = e(!1);
	return a("details", {
		class: "email-review",
		onToggle: ({ currentTarget: e }) => r.value = e.open,
		children: [a("summary", { children: u("title", { title: n }) }), r.value && a(m, { name: t })]
	});
}
function m({ name: r, cursor: c }) {
	let f = e(!1), p = i(() => t("GET /v1/channels/{name}/review", {
		path: { name: r },
		query: { cursor: c },
		timeoutMs: d
	}).catch(() => "failed"), r).data.value;
	return !p || p === "failed" ? a("p", {
		role: "status",
		children: u(p ?? "loading")
	}) : a(n, { children: [
		!c && a("p", {
			class: "soft",
			children: u(p.emails.length > 0 ? "help" : "none")
		}),
		a("ul", { children: p.emails.map(({ reason: e, folder: t, received_at: n, from: r, subject: i }, o) => a("li", { children: [
			a("b", { children: u(Object.hasOwn(l, e) ? e : "unreadable") }),
			a("p", {
				dir: "auto",
				children: [r, i].filter(Boolean).join(" · ")
			}),
			a("p", {
				class: "soft",
				children: [n && s(n), u("folder", { folder: t })].filter(Boolean).join(" · ")
			})
		] }, o)) }),
		p.cursor && (f.value ? a(m, {
			name: r,
			cursor: p.cursor
		}) : a(o, {
			small: !0,
			onClick: () => f.value = !0,
			children: u("more")
		}))
	] });
}
export { f as default };
