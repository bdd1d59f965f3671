/** Texts for errors that only staff get. Other errors use the customer's texts. */

import type { ErrorCode, ProblemDetails } from "../../api/index.ts";
import { errorText } from "../errors.ts";
import { serverText } from "../server/index.ts";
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
  at_capacity: "refused.atCapacity",
  already_assigned: "refused.alreadyAssigned",
  already_answered: "refused.alreadyAnswered",
  already_closed: "refused.alreadyClosed",
  different_customer: "refused.differentCustomer",
  already_invited: "refused.alreadyInvited",
  no_consult: "refused.noConsult",
  not_async: "refused.notAsync",
  unread_messages: "refused.unreadMessages",
  action_open: "refused.actionOpen",
  upload_running: "refused.uploadRunning",
  no_tag: "refused.noTag",
  no_contact: "refused.noContact",
  same_contact: "refused.sameContact",
  not_merged: "refused.notMerged",
  version_conflict: "refused.versionConflict",
  reply_window_closed: "refused.replyWindowClosed",
  opted_out: "refused.optedOut",
  no_channel: "refused.noChannel",
  no_template: "refused.noTemplate",
  no_message: "refused.noMessage",
  not_failed: "refused.notFailed",
  already_sent: "refused.alreadySent",
  retract_expired: "refused.retractExpired",
  no_identifier: "refused.noIdentifier",
  on_hold: "refused.onHold",
  session_erased: "refused.erased",
  level_too_low: "refused.levelTooLow",
};

export function staffErrorText(problem: ProblemDetails): string {
  const key = problem.code && KEYS[problem.code];
  if (key) return tStaff(key);
  // The customer's texts for these two codes describe a message. Only the server knows the rule of another field.
  const isAboutField = problem.code === "malformed_field" || problem.code === "too_large";
  const hasOwnRule = problem.field && (problem.field !== "text" || problem.detail?.includes("masked"));
  return (isAboutField && hasOwnRule && serverText(problem.detail ?? "")) || errorText(problem);
}
