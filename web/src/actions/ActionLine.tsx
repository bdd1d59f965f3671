/** The timeline's line for a step of an action. The line of its end opens to show the arguments and result. */

import { useSignal } from "@preact/signals";
import type { EventOf } from "../api/index.ts";
import type { ConversationView } from "../conversation/index.ts";
import { isolate } from "../i18n/index.ts";
import { actionTitle } from "../staff/choices.ts";
import { actorName } from "../staff/describeCenter.ts";
import { stepText } from "./lines.ts";
import { RunDetails } from "./RunDetails.tsx";
import { isLookup, runsOf } from "./runs.ts";

export function ActionLine({ model, event }: { model: ConversationView; event: EventOf<"action"> }) {
  const isOpen = useSignal(false);
  const step = stepText(event, actorName(event, model));
  const text = `${isolate(actionTitle(event.action))}: ${step}`;
  if (event.step === "proposed" && isLookup(event)) return null;
  if (event.step !== "ended") return step ? <p class="event">{text}</p> : null;
  const run = isOpen.value && runsOf(model.events.value).find(({ proposed }) => proposed.seq === event.proposal);
  return (
    <details class="events" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{text}</summary>
      {run && <RunDetails run={run} />}
    </details>
  );
}
