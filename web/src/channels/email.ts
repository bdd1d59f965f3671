/** What the pages know about email channels. */

export const SUBJECT = "customer.subject";
export const CC = "system.cc";

/** A channel address without the mark of an email sender who is not authenticated. */
export const bareAddress = (address: string): string => address.replace(/^unverified:/, "");
