import { $ as e, $t as t, Bn as n, D as r, F as i, I as a, L as o, Rn as s, et as c, fn as l, vn as u, yr as d } from "./shared.js";
import { F as f, S as p, x as m } from "./channels.js";
import { T as h } from "./talk.js";
import { c as g, v as _ } from "./work.js";
// src/desk/followUps/FollowUpSheet.tsx
function v(e) {
	return e.code === "follow_up_resolved" ? _("followUp.gone") : e.code === "session_open" ? _("followUp.session_open") : o(e);
}
function y({ via: e, obstacle: t }) {
	return _(e === "template" ? "followUp.template" : t ? `followUp.${t}` : e === "email" ? "followUp.email" : "followUp.channel");
}
function b({ desk: e, entry: i, onClose: o }) {
	let { session: s, head: c, service: d } = i, p = r(i.nick, i.session), m = a(() => u("GET /v1/follow-ups/{session}", { path: { session: s } }), s, e.followUps.count.value), { value: h } = m.problem, y = h ? void 0 : m.data.value?.reach, b = Object.entries({
		...c.contact,
		...m.data.value?.data
	});
	return t("section", {
		class: "sheet wide preview-sheet follow-up",
		"aria-label": _("sheet.title", { name: p }),
		children: [
			t("header", { children: [
				t("h2", {
					class: "cut",
					dir: "auto",
					children: p
				}),
				t(f, { channel: c.channel }),
				t("span", {
					class: "soft cut grow",
					children: l(d)
				}),
				t("span", {
					class: "soft",
					children: _(`followUp.${i.reason}`)
				})
			] }),
			b.length > 0 && t("dl", {
				class: "entered",
				tabIndex: 0,
				children: b.map(([e, r]) => t("div", { children: [t("dt", {
					class: "soft",
					children: n(e.replace(/^customer\./, ""))
				}), t("dd", {
					dir: "auto",
					children: r
				})] }, e))
			}),
			t(g, { session: s }),
			t(x, {
				onClose: o,
				desk: e,
				session: s,
				reach: y,
				status: h ? v(h.details) : ""
			})
		]
	});
}
function x({ desk: n, session: r, reach: a, status: o, isReopening: l, onClose: f }) {
	let { busy: g, error: b, run: x } = i(v), S = h(n.store, `session.${r}.follow-up`), C = d({
		body: "",
		key: ""
	}), w = () => {
		S.value = "", l || n.followUps.remove(r);
	}, T = (e) => {
		e.preventDefault();
		let t = new FormData(e.currentTarget), i = t.has("template") ? p(t) : { text: S.value.trim() };
		C.current.body !== JSON.stringify(i) && (C.current = {
			body: JSON.stringify(i),
			key: s()
		});
		let a = { "Idempotency-Key": C.current.key };
		x(async () => {
			let e = await u(l ? "POST /v1/records/{session}/reopen" : "POST /v1/follow-ups/{session}/reply", {
				path: { session: r },
				header: a,
				body: i
			});
			w(), n.showAssigned(e.session);
		});
	}, E = async () => {
		await u("POST /v1/follow-ups/{session}/dismiss", { path: { session: r } }), w(), f();
	}, D = !!a && a.via !== "none";
	return t("form", {
		class: "done",
		onSubmit: T,
		children: [
			t("p", {
				role: "status",
				children: a ? y(a) : o
			}),
			a?.via === "template" && t(m, { templates: a.templates }),
			D && a.via !== "template" && t(c, {
				label: _("followUp.text"),
				lines: 3,
				dir: "auto",
				required: !0,
				value: S.value,
				onInput: ({ currentTarget: e }) => S.value = e.value
			}),
			b.value && b.value !== o && t("p", {
				class: "trouble",
				role: "alert",
				children: b.value
			}),
			t("div", {
				class: "row",
				children: [
					D && t(e, {
						type: "submit",
						primary: !0,
						disabled: g.value,
						children: _("followUp.send")
					}),
					a && !l && t(e, {
						disabled: g.value,
						onClick: () => void x(E),
						children: _("followUp.dismiss")
					}),
					t("span", { class: "grow" }),
					t(e, {
						onClick: f,
						children: _("followUp.close")
					})
				]
			})
		]
	});
}
export { x as n, b as t };
