import { D as e, F as t, I as n, L as r, Sr as i, Un as a, Vn as o, hn as s, nn as c, nt as l, rt as u, xn as d } from "./shared.js";
import { F as f, S as p, x as m } from "./channels.js";
import { E as h } from "./talk.js";
import { c as g, v as _ } from "./work.js";
// src/desk/followUps/FollowUpSheet.tsx
function v(e) {
	return e.code === "follow_up_resolved" ? _("followUp.gone") : e.code === "session_open" ? _("followUp.session_open") : r(e);
}
function y({ via: e, obstacle: t }) {
	return _(e === "template" ? "followUp.template" : t ? `followUp.${t}` : e === "email" ? "followUp.email" : "followUp.channel");
}
function b({ desk: t, entry: r, onClose: i }) {
	let { session: o, head: l, service: u } = r, p = e(r.nick, r.session), m = n(() => d("GET /v1/follow-ups/{session}", { path: { session: o } }), o, t.followUps.count.value), { value: h } = m.problem, y = h ? void 0 : m.data.value?.reach, b = Object.entries({
		...l.contact,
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
				c(f, { channel: l.channel }),
				c("span", {
					class: "soft cut grow",
					children: s(u)
				}),
				c("span", {
					class: "soft",
					children: _(`followUp.${r.reason}`)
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
			c(g, { session: o }),
			c(x, {
				onClose: i,
				desk: t,
				session: o,
				reach: y,
				status: h ? v(h.details) : ""
			})
		]
	});
}
function x({ desk: e, session: n, reach: r, status: a, isReopening: s, onClose: f }) {
	let { busy: g, error: b, run: x } = t(v), S = h(e.store, `session.${n}.follow-up`), C = i({
		body: "",
		key: ""
	}), w = () => {
		S.value = "", s || e.followUps.remove(n);
	}, T = (t) => {
		t.preventDefault();
		let r = new FormData(t.currentTarget), i = r.has("template") ? p(r) : { text: S.value.trim() };
		C.current.body !== JSON.stringify(i) && (C.current = {
			body: JSON.stringify(i),
			key: o()
		});
		let a = { "Idempotency-Key": C.current.key };
		x(async () => {
			let t = await d(s ? "POST /v1/records/{session}/reopen" : "POST /v1/follow-ups/{session}/reply", {
				path: { session: n },
				header: a,
				body: i
			});
			w(), e.showAssigned(t.session);
		});
	}, E = async () => {
		await d("POST /v1/follow-ups/{session}/dismiss", { path: { session: n } }), w(), f();
	}, D = !!r && r.via !== "none";
	return c("form", {
		class: "done",
		onSubmit: T,
		children: [
			c("p", {
				role: "status",
				children: r ? y(r) : a
			}),
			r?.via === "template" && c(m, { templates: r.templates }),
			D && r.via !== "template" && c(u, {
				label: _("followUp.text"),
				lines: 3,
				dir: "auto",
				required: !0,
				value: S.value,
				onInput: ({ currentTarget: e }) => S.value = e.value
			}),
			b.value && b.value !== a && c("p", {
				class: "trouble",
				role: "alert",
				children: b.value
			}),
			c("div", {
				class: "row",
				children: [
					D && c(l, {
						type: "submit",
						primary: !0,
						disabled: g.value,
						children: _("followUp.send")
					}),
					r && !s && c(l, {
						disabled: g.value,
						onClick: () => void x(E),
						children: _("followUp.dismiss")
					}),
					c("span", { class: "grow" }),
					c(l, {
						onClick: f,
						children: _("followUp.close")
					})
				]
			})
		]
	});
}
export { x as n, b as t };
