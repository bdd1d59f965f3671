/** Names the action of a monitored conversation that awaits approval. */

import { t } from "../../actions/i18n.ts";
import { runsOf } from "../../actions/runs.ts";
import type { Event } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { actionTitle } from "../../staff/choices.ts";

export function PendingApproval({ events }: { events: readonly Event[] }) {
  const run = runsOf(events).find(({ stage }) => stage === "approval");
  if (!run) return null;
  return (
    <p class="under" role="status">
      <b>{t("approval", { title: isolate(actionTitle(run.proposed.action)) })}</b>
    </p>
  );
}
