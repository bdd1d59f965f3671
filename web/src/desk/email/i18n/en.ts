/** English texts of the email editor. */
const en = {
  strong: "Bold",
  em: "Italic",
  link: "Link",
  bullets: "Bulleted list",
  numbers: "Numbered list",
  tools: "Formatting and attachments",
  address: "Link address",
  apply: "Apply",
  badLink: "Enter a web or email address.",
  empty: "Write a message or attach a file.",
  quote: "Quote",
  signature: "Signature",
  editSignature: "Edit your signature",
  ownSignature: "Your signature for this mailbox",
  saveSignature: "Save",
  defaultSignature: "Use the mailbox's",
  discard: "Discard the draft",
  addBcc: "Add a hidden recipient",
  missing: "{address} wrote the latest email and will not get this reply.",
  add: "Add",
  addHidden: "Add as Bcc",
  ours: "{address} is our mailbox {title}, which gets a conversation of its own. To hand over a conversation, assign or transfer it instead.",
};

export default en;
