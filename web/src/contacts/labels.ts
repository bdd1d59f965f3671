/** Display names of contacts and their attributes. */

import type { ContactSummary } from "../api/index.ts";
import { isolate } from "../i18n/index.ts";
import { tContact } from "./i18n.ts";

const TRANSLATED_KEYS = ["identity", "channel", "customer", "email", "phone", "name", "page", "subject", "language"] as const;

/** "Order number" for `customer.order_number`. Identifier kinds and common keys are translated. */
export function labelOf(key: string): string {
  const bare = key.replace(/^(customer|staff|system)\./, "");
  const known = TRANSLATED_KEYS.find((name) => name === bare);
  if (known) return tContact(`field.${known}`);
  const words = bare.replace(/[._-]+/g, " ").trim();
  return words.charAt(0).toLocaleUpperCase() + words.slice(1);
}

type Named = Pick<ContactSummary, "names" | "identifiers" | "replaced_identifiers">;

export const contactName = ({ names, identifiers }: Named): string => names[0] ?? identifiers[0]?.value ?? tContact("unnamed");

/** The identifiers that distinguish contacts of the same name. */
export const contactDetail = ({ names, identifiers, replaced_identifiers: replaced = [] }: Named): string =>
  identifiers
    .slice(names.length ? 0 : 1, 3)
    .map(({ value }) => isolate(value))
    .concat(replaced.map(({ value }) => tContact("replaced", { value })))
    .join(", ");
