/** A contact's profile, history, notes and dialogs, shared by the staff pages. */

export { ContactPanel } from "./ContactPanel.tsx";
export { ContactDialog } from "./deferred.ts";
export { tContact } from "./i18n.ts";
export { contactDetail, contactName, labelOf } from "./labels.ts";
export { ContactModel, useContact } from "./model.ts";
export { PrivacyMenu } from "./PrivacyMenu.tsx";
export { useContactSearch } from "./search.ts";
export { Attribute, Fact } from "./sections/Facts.tsx";
