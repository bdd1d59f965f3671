/** What the pages know about email channels. */

export const SUBJECT = "customer.subject";
export const CC = "system.cc";
export const REPLY_CC = "staff.email_cc";
export const ASKED_BY = "system.asked_by";
export const WRITTEN_TO = "system.written_to";
export const FORWARDED_TO = "system.forwarded_to";
export const SPAM_SUSPECTED = "system.spam_suspected";
export const CONTINUES = "system.continues";

/** The addresses in a stored or typed list, without the names before `<…>`. */
export const addressesIn = (list = ""): string[] =>
  list.split(/[\s,;<>"]+/).filter((word) => (list.includes("<") ? word.includes("@") : word));

/** False for a masked or redacted address too. */
export const isAddress = (text: string): boolean => /^[^@<>()[\]:"*\\]+@[\p{L}\p{N}-]+(\.[\p{L}\p{N}-]+)+$/u.test(text);

/** Whether a channel address is that of an email sender who is not authenticated. */
export const isUnverified = (address: string): boolean => address.startsWith("unverified:");

/** A channel address without the prefixes that select an email sender's thread. */
export const bareAddress = (address: string): string => address.replace(/^(unverified:)?(service=.*:)?/, "");
