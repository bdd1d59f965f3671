/** What the pages know about email channels. */

export const SUBJECT = "customer.subject";
export const CC = "system.cc";

/** Whether a channel address is that of an email sender who is not authenticated. */
export const isUnverified = (address: string): boolean => address.startsWith("unverified:");

/** A channel address without the prefixes that select an email sender's thread. */
export const bareAddress = (address: string): string => address.replace(/^(unverified:)?(service=.*:)?/, "");
