import { En as e, F as t, Kn as n, V as r, W as i, lr as a, nn as o, nt as s, tt as c } from "./shared.js";
import { a as l, d as u, n as d, u as f } from "./contacts.js";
import { i as p, n as m } from "./labels.js";
// src/contacts/dialogs/ContactDialog.tsx
function h({ summary: c, conversation: l, actions: u, onOpen: d, onClose: h }) {
	let { busy: v, error: y, run: b } = t(), x = async (e) => {
		await b(() => f(e, c.contact_id)) && h();
	};
	return o(i, {
		label: m(c),
		class: "form-dialog contact-dialog",
		onClose: h,
		children: [e.value ? o(g, {
			id: c.contact_id,
			actions: u,
			onOpen: d
		}) : o(_, {
			summary: c,
			actions: u
		}), o("div", {
			class: "contact-section",
			children: [o(r, { text: y.value }), o("div", {
				class: "row actions",
				children: [o(s, {
					onClick: h,
					children: n("form.close")
				}), l && o(s, {
					disabled: v.value,
					onClick: () => void x(l.session),
					children: o("span", {
						class: "cut",
						children: p("link.named", { name: a(l.name) })
					})
				})]
			})]
		})]
	});
}
function g({ id: e, actions: t, onOpen: n }) {
	return o(d, {
		contact: u(e),
		actions: t,
		onOpen: n
	});
}
function _({ summary: e, actions: t }) {
	let n = m(e);
	return o("section", {
		class: "contact-section",
		children: [
			o("div", {
				class: "row who",
				children: [o(c, {
					name: n,
					class: "big"
				}), o("div", {
					class: "grow",
					children: [o("h2", {
						dir: "auto",
						children: n
					}), o("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(a).join(", ")
					})]
				})]
			}),
			o("div", {
				class: "contact-actions",
				children: t
			}),
			o("dl", {
				class: "facts",
				children: o(l, { identifiers: e.identifiers })
			}),
			o("p", {
				class: "small-text soft",
				children: p("summaryOnly")
			})
		]
	});
}
export { h as ContactDialog };
