/** The timeline's line for the end of an action, which opens to show its arguments and result. */

import { useSignal } from "@preact/signals";
import type { ConversationView } from "../conversation/index.ts";
import { RunDetails } from "./RunDetails.tsx";
import { runsOf } from "./runs.ts";

export function ActionLine({ model, proposal, text }: { model: ConversationView; proposal: number; text: string }) {
  const isOpen = useSignal(false);
  const run = isOpen.value && runsOf(model.events.value).find(({ proposed }) => proposed.seq === proposal);
  return (
    <details class="events" onToggle={({ currentTarget }) => (isOpen.value = currentTarget.open)}>
      <summary>{text}</summary>
      {run && <RunDetails run={run} />}
    </details>
  );
}
