/** Refusals that only staff meet; the others are everybody's. */

import type { Refusal } from "../../transport/http.ts";
import { refused } from "../errors.ts";
import { sayStaff } from "../staff.ts";

const KEYS: Record<string, Parameters<typeof sayStaff>[0]> = {
  offer_over: "refused.offerOver",
  not_assigned: "refused.notAssigned",
  not_in_session: "refused.notAssigned",
  not_signed_in: "refused.signedOut",
  token_missing: "refused.signedOut",
  token_bad: "refused.signedOut",
  token_expired: "refused.signedOut",
  sign_in_failed: "refused.signIn",
  too_many_attempts: "refused.attempts",
  agent_state: "refused.state",
  no_target: "refused.target",
  no_disposition: "refused.disposition",
  not_allowed: "refused.notAllowed",
};

export function refusedStaff(refusal: Refusal): string {
  const key = KEYS[refusal.code ?? ""];
  return key ? sayStaff(key) : refused(refusal);
}
