import { $ as e, $t as t, Cn as n, F as r, Q as i, R as a, Un as o, V as s, or as c } from "./shared.js";
import { a as l, d as u, n as d, u as f } from "./contacts.js";
import { i as p, n as m } from "./labels.js";
// src/contacts/dialogs/ContactDialog.tsx
function h({ summary: i, conversation: l, actions: u, onOpen: d, onClose: h }) {
	let { busy: v, error: y, run: b } = r(), x = async (e) => {
		await b(() => f(e, i.contact_id)) && h();
	};
	return t(s, {
		label: m(i),
		class: "form-dialog contact-dialog",
		onClose: h,
		children: [n.value ? t(g, {
			id: i.contact_id,
			actions: u,
			onOpen: d
		}) : t(_, {
			summary: i,
			actions: u
		}), t("div", {
			class: "contact-section",
			children: [t(a, { text: y.value }), t("div", {
				class: "row actions",
				children: [t(e, {
					onClick: h,
					children: o("form.close")
				}), l && t(e, {
					disabled: v.value,
					onClick: () => void x(l.session),
					children: t("span", {
						class: "cut",
						children: p("link.named", { name: c(l.name) })
					})
				})]
			})]
		})]
	});
}
function g({ id: e, actions: n, onOpen: r }) {
	return t(d, {
		contact: u(e),
		actions: n,
		onOpen: r
	});
}
function _({ summary: e, actions: n }) {
	let r = m(e);
	return t("section", {
		class: "contact-section",
		children: [
			t("div", {
				class: "row who",
				children: [t(i, {
					name: r,
					class: "big"
				}), t("div", {
					class: "grow",
					children: [t("h2", {
						dir: "auto",
						children: r
					}), t("p", {
						class: "small-text soft",
						children: e.names.slice(1).map(c).join(", ")
					})]
				})]
			}),
			t("div", {
				class: "contact-actions",
				children: n
			}),
			t("dl", {
				class: "facts",
				children: t(l, { identifiers: e.identifiers })
			}),
			t("p", {
				class: "small-text soft",
				children: p("summaryOnly")
			})
		]
	});
}
export { h as ContactDialog };
