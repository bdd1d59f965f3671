/** Earlier conversations of the person that one talks to. */

import type { RecordHead } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import type { Facts } from "./facts.ts";

/** Whether a record is of the person whom the facts describe. Pure. */
export const isSame = (
  { contact, identity }: Pick<Facts, "contact" | "identity">,
  past: Pick<RecordHead, "contact" | "identity">,
): boolean =>
  (identity !== "" && past.identity === identity) ||
  Object.entries(contact).some(([key, value]) => value !== "" && past.contact[key] === value);

/** Newest first. An older server passes over the question and answers with every record, so each is looked at. */
export async function findPast(session: string, facts: Pick<Facts, "contact" | "identity">): Promise<RecordHead[]> {
  const { records } = await callStaff("GET /v1/records", { query: { through: session, limit: 50 } });
  return records.filter((past) => past.session !== session && isSame(facts, past));
}
