/** Earlier conversations of the person that one talks to. */

import { me } from "../../staff/index.ts";
import type { Head } from "../../staff/record.ts";
import { call } from "../../transport/index.ts";
import type { Facts } from "./facts.ts";

const token = () => me.peek()?.token ?? "";

/** Whether a record is of the person whom the facts describe. Pure. */
export const isSame = (
  { contact, identity }: Pick<Facts, "contact" | "identity">,
  past: Pick<Head, "contact" | "identity">,
): boolean =>
  (identity !== "" && past.identity === identity) ||
  Object.entries(contact).some(([key, value]) => value !== "" && past.contact[key] === value);

/** Newest first. An older server passes over the question and answers with every record, so each is looked at. */
export async function findPast(session: string, facts: Pick<Facts, "contact" | "identity">): Promise<Head[]> {
  const { records } = await call<{ records: Head[] }>("GET", `v1/records?through=${session}&limit=50`, { token: token() });
  return records.filter((past) => past.session !== session && isSame(facts, past));
}
