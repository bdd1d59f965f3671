/** Texts for errors that only staff get. Other errors use the customer's texts. */

import type { ErrorCode, ProblemDetails } from "../../api/index.ts";
import { errorText } from "../errors.ts";
import { tStaff } from "../staff.ts";

const KEYS: Partial<Record<ErrorCode, Parameters<typeof tStaff>[0]>> = {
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

export function staffErrorText(problem: ProblemDetails): string {
  const key = problem.code && KEYS[problem.code];
  return key ? tStaff(key) : errorText(problem);
}
