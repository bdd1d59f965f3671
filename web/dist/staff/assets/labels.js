import { Sr as e, br as t, xr as n } from "./shared.js";
// src/contacts/i18n.ts
var r = n({
	unnamed: "Unnamed contact",
	verified: "Verified",
	unverified: "Unverified",
	menu: "Contact actions",
	save: "Save",
	showMore: "Show more",
	notRouted: "Contact details are hidden, because this conversation was not routed to you.",
	summaryOnly: "You can see a contact's history and notes while you handle one of their conversations.",
	"field.identity": "Login",
	"field.channel": "Address",
	"field.customer": "Customer no.",
	"field.email": "Email",
	"field.phone": "Phone",
	"field.name": "Name",
	"field.subject": "Subject",
	"field.page": "Page",
	"field.language": "Language",
	"tags.title": "Contact tags",
	"tags.add": "Tag contact",
	"links.unverified": "The customer is unverified. Confirm their identity before you share account data.",
	"history.title": "Contact history",
	"history.open": "Open:",
	"notes.title": "Contact notes",
	"notes.add": "Add",
	"notes.addLong": "Add contact note",
	"privacy.menu": "Privacy",
	"privacy.holds": "Hold",
	"privacy.export": "Export",
	"privacy.erasure": "Erase",
	"notes.text": "Note about this contact",
	"notes.delete": "Delete note",
	"notes.confirm": "Delete permanently",
	"edit.title": "Edit contact",
	"edit.attributes": "Attributes",
	"edit.attributeKey": "Attribute name",
	"edit.attributeValue": "Attribute value",
	"edit.attributeAdd": "Add attribute",
	"edit.identifiers": "Identifiers",
	"edit.identifierKey": "Identifier type",
	"edit.identifierValue": "Identifier value",
	"edit.identifierAdd": "Add identifier",
	"edit.remove": "Remove {name}",
	"find.label": "Name, email, phone or customer number",
	"find.results": "Contacts",
	"find.count": {
		one: "{count} contact found",
		other: "{count} contacts found"
	},
	"find.none": "No other contact matches. Enter a name, address or number.",
	"link.title": "Link to another contact",
	"link.hint": "Only this conversation moves. Linking marks the customer as verified, so confirm their identity first.",
	"link.go": "Link",
	"link.named": "Link the conversation with {name}",
	replaced: "corrected from {value}",
	"duplicates.title": "Possible duplicates",
	"members.title": "Merged contacts",
	"members.split": "Split",
	"merge.find": "Merge with another contact",
	"merge.next": "Continue",
	"merge.title": "Merge contacts",
	"merge.hint": "Identifiers, notes and history are combined. You can undo this with Split.",
	"merge.survivor": "Contact to keep",
	"merge.current": "This contact",
	"merge.value": "{name}: value to keep",
	"merge.go": "Merge"
}, { de: () => t(() => import("./contacts-de.js"), [], import.meta.url) }), i = [
	"identity",
	"channel",
	"customer",
	"email",
	"phone",
	"name",
	"page",
	"subject",
	"language"
];
function a(e) {
	let t = e.replace(/^(customer|staff|system)\./, ""), n = i.find((e) => e === t);
	if (n) return r(`field.${n}`);
	let a = t.replace(/[._-]+/g, " ").trim();
	return a.charAt(0).toLocaleUpperCase() + a.slice(1);
}
var o = ({ names: e, identifiers: t }) => e[0] ?? t[0]?.value ?? r("unnamed"), s = ({ names: t, identifiers: n, replaced_identifiers: i = [] }) => n.slice(+!t.length, 3).map(({ value: t }) => e(t)).concat(i.map(({ value: e }) => r("replaced", { value: e }))).join(", ");
export { r as i, o as n, a as r, s as t };
