/** A conversation's actions, derived from its events. Pure. */

import type { Event, EventOf } from "../api/index.ts";

export type Step<Name extends EventOf<"action">["step"]> = Extract<EventOf<"action">, { step: Name }>;

/** `customer` and `approval` name what it waits for. `happened` and `not_happened` resolve `unknown`. */
export type Stage = "customer" | "approval" | "running" | Step<"ended">["outcome"] | "happened" | "not_happened";

export interface Run {
  proposed: Step<"proposed">;
  stage: Stage;
  ended?: Step<"ended">;
}

function stageAfter(event: EventOf<"action">, { needs_approval }: Step<"proposed">): Stage | undefined {
  switch (event.step) {
    case "proposed":
      return event.needs_confirmation ? "customer" : needs_approval ? "approval" : "running";
    case "confirmed":
      return needs_approval ? "approval" : "running";
    case "approved":
    case "started":
      return "running";
    case "ended":
      return event.outcome;
    case "resolved":
      return event.happened ? "happened" : "not_happened";
    default:
      event satisfies never;
      return undefined;
  }
}

/** Oldest first. */
export function runsOf(events: readonly Event[]): Run[] {
  const runs = new Map<number, Run>();
  for (const event of events) {
    if (event.type !== "action") continue;
    const run = event.step === "proposed" ? { proposed: event } : runs.get(event.proposal);
    const stage = run && stageAfter(event, run.proposed);
    if (stage) runs.set(event.proposal, { ...run, stage, ...(event.step === "ended" && { ended: event }) });
  }
  return [...runs.values()];
}

/** Whether it reads the verified customer's data, without any other argument. */
export const isLookup = ({ effect, arguments: given, bound }: Step<"proposed">): boolean =>
  effect === "read" && given === "{}" && Object.keys(bound).length > 0;

/** Text that is not JSON stays text. A number keeps its digits if the browser can supply them, so that no ID is rounded. */
export function parseShown(text: string): unknown {
  try {
    return JSON.parse(text, (_, value, context?: { source?: string }) =>
      typeof value === "number" ? (context?.source ?? value) : value,
    );
  } catch {
    return text;
  }
}
