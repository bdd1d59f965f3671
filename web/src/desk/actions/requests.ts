/** What the panel and the cards of actions share. */

import { t } from "../../actions/i18n.ts";
import type { ActionChoice, ProblemDetails } from "../../api/index.ts";
import { displayTitle, quoteNames } from "../../i18n/names.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { choices } from "../../staff/choices.ts";
import { callStaff } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";

const ERROR_CODES = ["action_open", "action_unresolved", "no_proposal", "no_action"] as const;

export function actionErrorText(problem: ProblemDetails): string {
  const code = ERROR_CODES.find((one) => one === problem.code);
  if (code) return t(`error.${code}`);
  const detail = problem.detail?.replace(/arguments\/([^:]+):/g, (_, name) => displayTitle(name));
  return (problem.code === "invalid_arguments" && quoteNames(detail ?? "")) || staffErrorText(problem);
}

/** The actions that the agent may run in a conversation. */
export function useActions(session: string): ActionChoice[] {
  const read = () => callStaff("GET /v1/sessions/{session}/actions", { path: { session } });
  return useResource(read, session, choices.value?.version).data.value?.actions ?? [];
}
