import { F as e, In as t, N as n, P as r, Q as i, Rn as a, T as o, Z as s, Zt as c, _r as l, gn as u, un as d } from "./shared.js";
import { N as f, b as p, y as m } from "./channels.js";
import { T as h } from "./talk.js";
import { s as g, v as _ } from "./work.js";
// src/desk/followUps/FollowUpSheet.tsx
function v(t) {
	return t.code === "follow_up_resolved" ? _("followUp.gone") : t.code === "session_open" ? _("followUp.session_open") : e(t);
}
function y({ via: e, obstacle: t }) {
	return _(e === "template" ? "followUp.template" : t ? `followUp.${t}` : e === "email" ? "followUp.email" : "followUp.channel");
}
function b({ desk: e, entry: t, onClose: n }) {
	let { session: i, head: s, service: l } = t, p = o(t.nick, t.session), m = r(() => u("GET /v1/follow-ups/{session}", { path: { session: i } }), i, e.followUps.count.value), { value: h } = m.problem, y = h ? void 0 : m.data.value?.reach, b = Object.entries({
		...s.contact,
		...m.data.value?.data
	});
	return c("section", {
		class: "sheet wide preview-sheet follow-up",
		"aria-label": _("sheet.title", { name: p }),
		children: [
			c("header", { children: [
				c("h2", {
					class: "cut",
					dir: "auto",
					children: p
				}),
				c(f, { channel: s.channel }),
				c("span", {
					class: "soft cut grow",
					children: d(l)
				}),
				c("span", {
					class: "soft",
					children: _(`followUp.${t.reason}`)
				})
			] }),
			b.length > 0 && c("dl", {
				class: "entered",
				tabIndex: 0,
				children: b.map(([e, t]) => c("div", { children: [c("dt", {
					class: "soft",
					children: a(e.replace(/^customer\./, ""))
				}), c("dd", {
					dir: "auto",
					children: t
				})] }, e))
			}),
			c(g, { session: i }),
			c(x, {
				onClose: n,
				desk: e,
				session: i,
				reach: y,
				status: h ? v(h.details) : ""
			})
		]
	});
}
function x({ desk: e, session: r, reach: a, status: o, onClose: d }) {
	let { busy: f, error: g, run: b } = n(v), x = h(e.store, `session.${r}.follow-up`), S = l({
		body: "",
		key: ""
	}), C = () => {
		x.value = "", e.followUps.remove(r);
	}, w = (n) => {
		n.preventDefault();
		let i = new FormData(n.currentTarget), a = i.has("template") ? p(i) : { text: x.value.trim() };
		S.current.body !== JSON.stringify(a) && (S.current = {
			body: JSON.stringify(a),
			key: t()
		});
		let o = { "Idempotency-Key": S.current.key };
		b(async () => {
			let t = await u("POST /v1/follow-ups/{session}/reply", {
				path: { session: r },
				header: o,
				body: a
			});
			C(), e.showAssigned(t.session);
		});
	}, T = async () => {
		await u("POST /v1/follow-ups/{session}/dismiss", { path: { session: r } }), C(), d();
	}, E = !!a && a.via !== "none";
	return c("form", {
		class: "done",
		onSubmit: w,
		children: [
			c("p", {
				role: "status",
				children: a ? y(a) : o
			}),
			a?.via === "template" && c(m, { templates: a.templates }),
			E && a.via !== "template" && c(i, {
				label: _("followUp.text"),
				lines: 3,
				dir: "auto",
				required: !0,
				value: x.value,
				onInput: ({ currentTarget: e }) => x.value = e.value
			}),
			g.value && g.value !== o && c("p", {
				class: "trouble",
				role: "alert",
				children: g.value
			}),
			c("div", {
				class: "row",
				children: [
					E && c(s, {
						type: "submit",
						primary: !0,
						disabled: f.value,
						children: _("followUp.send")
					}),
					a && c(s, {
						disabled: f.value,
						onClick: () => void b(T),
						children: _("followUp.dismiss")
					}),
					c("span", { class: "grow" }),
					c(s, {
						onClick: d,
						children: _("followUp.close")
					})
				]
			})
		]
	});
}
export { b as FollowUpSheet };
