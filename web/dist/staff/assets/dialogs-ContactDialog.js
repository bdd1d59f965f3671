import { I as e, N as t, Vn as n, X as r, Z as i, Zt as a, ir as o, xn as s, z as c } from "./shared.js";
import { a as l, d as u, n as d, u as f } from "./contacts.js";
import { i as p, n as m } from "./labels.js";
// src/contacts/dialogs/ContactDialog.tsx
function h({ summary: r, conversation: l, actions: u, onOpen: d, onClose: h }) {
	let { busy: v, error: y, run: b } = t(), x = async (e) => {
		await b(() => f(e, r.contact_id)) && h();
	};
	return a(c, {
		label: m(r),
		class: "form-dialog contact-dialog",
		onClose: h,
		children: [s.value ? a(g, {
			id: r.contact_id,
			actions: u,
			onOpen: d
		}) : a(_, {
			summary: r,
			actions: u
		}), a("div", {
			class: "contact-section",
			children: [a(e, { text: y.value }), a("div", {
				class: "row actions",
				children: [a(i, {
					onClick: h,
					children: n("form.close")
				}), l && a(i, {
					disabled: v.value,
					onClick: () => void x(l.session),
					children: a("span", {
						class: "cut",
						children: p("link.named", { name: o(l.name) })
					})
				})]
			})]
		})]
	});
}
function g({ id: e, actions: t, onOpen: n }) {
	return a(d, {
		contact: u(e),
		actions: t,
		onOpen: n
	});
}
function _({ summary: e, actions: t }) {
	let n = m(e);
	return a("section", {
		class: "contact-section",
		children: [
			a("div", {
				class: "row who",
				children: [a(r, {
					name: n,
					class: "big"
				}), a("div", {
					class: "grow",
					children: [a("h2", {
						dir: "auto",
						children: n
					}), a("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(o).join(", ")
					})]
				})]
			}),
			a("div", {
				class: "contact-actions",
				children: t
			}),
			a("dl", {
				class: "facts",
				children: a(l, { identifiers: e.identifiers })
			}),
			a("p", {
				class: "small-text soft",
				children: p("summaryOnly")
			})
		]
	});
}
export { h as ContactDialog };
