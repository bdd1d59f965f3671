import { $ as e, Ln as t, Sr as n, at as r, ct as i, dt as a, fn as o, ft as s, or as c } from "./shared.js";
import { a as l, d as u, n as d, u as f } from "./contacts.js";
import { i as p, n as m } from "./labels.js";
// src/contacts/dialogs/ContactDialog.tsx
function h({ summary: a, conversation: l, actions: u, onOpen: d, onClose: h }) {
	let { busy: v, error: y, run: b } = e(), x = async (e) => {
		await b(() => f(e, a.contact_id)) && h();
	};
	return o(i, {
		label: m(a),
		class: "form-dialog contact-dialog",
		onClose: h,
		children: [t.value ? o(g, {
			id: a.contact_id,
			actions: u,
			onOpen: d
		}) : o(_, {
			summary: a,
			actions: u
		}), o("div", {
			class: "contact-section",
			children: [o(r, { text: y.value }), o("div", {
				class: "row actions",
				children: [o(s, {
					onClick: h,
					children: c("form.close")
				}), l && o(s, {
					disabled: v.value,
					onClick: () => void x(l.session),
					children: o("span", {
						class: "cut",
						children: p("link.named", { name: n(l.name) })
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
	let r = m(e);
	return o("section", {
		class: "contact-section",
		children: [
			o("div", {
				class: "row who",
				children: [o(a, {
					name: r,
					class: "big"
				}), o("div", {
					class: "grow",
					children: [o("h2", {
						dir: "auto",
						children: r
					}), o("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(n).join(", ")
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
