/** What a conversation's facts say about its customer. Pure. */

import type { Facts } from "./facts.ts";

export const LANGUAGE = "customer.language";
/** While it equals the language, nobody has chosen that. */
export const LANGUAGE_GUESS = "customer.language_guess";
export const REFERENCE = "system.reference";

/** The language of texts for the customer, in the server's order of sources. Empty if it is unknown. */
export const languageOf = (facts: Facts): string => facts.data[LANGUAGE] || inferredLanguage(facts);

/** The language that applies unless somebody chooses one. */
export const inferredLanguage = ({ data, contact }: Facts): string =>
  contact["language"] || data["system.language"] || data["system.locale"] || "";

export const isVerified = ({ identity, link }: Facts): boolean => identity !== "" || !!link?.verified;
