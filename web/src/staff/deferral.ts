/** Conversations whose reply comes later. The server marks them in the userdata. */

import { tStaff } from "../i18n/staff.ts";

export const DEFERRED_KEY = "system.deferred";

/** Why a customer was asked to leave a message. The value "reply" marks a conversation that staff started instead. */
const REASONS = ["closed", "unstaffed", "full", "slow"] as const;

const reasonOf = (data: Record<string, string>) => REASONS.find((reason) => reason === data[DEFERRED_KEY]);

export const isLeftMessage = (data: Record<string, string>): boolean => reasonOf(data) !== undefined;

/** The timeline's text for the userdata that marks a left message. */
export function describeDeferral(data: Record<string, string>): string | null {
  const reason = reasonOf(data);
  return reason ? tStaff(`deferred.${reason}`) : null;
}
