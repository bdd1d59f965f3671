/** The customer's earlier conversations. */

import type { RecordHead } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import type { Facts } from "./facts.ts";

/** Whether an earlier record has the same identity as the customer, or shares a contact attribute. */
export const isSame = (
  { contact, identity }: Pick<Facts, "contact" | "identity">,
  past: Pick<RecordHead, "contact" | "identity">,
): boolean =>
  (identity !== "" && past.identity === identity) ||
  Object.entries(contact).some(([key, value]) => value !== "" && past.contact[key] === value);

/**
 * Fetches the customer's earlier conversations, newest first. The `through` parameter asks the server for the
 * records of this conversation's customer. A server of an earlier release ignores that parameter and returns
 * other customers' records too, so this function filters the result.
 */
export async function findPast(session: string, facts: Pick<Facts, "contact" | "identity">): Promise<RecordHead[]> {
  const { records } = await callStaff("GET /v1/records", { query: { through: session, limit: 50 } });
  return records.filter((past) => past.session !== session && isSame(facts, past));
}
