/** The steps of an action in words. */

import type { EventOf } from "../api/index.ts";
import { t } from "./i18n.ts";
import type { Step } from "./runs.ts";

export const outcomeText = ({ outcome, why }: Step<"ended">): string =>
  t(`stage.${outcome}`) + (outcome === "ok" ? "" : ` (${t(`why.${why}`)})`);

/** `name` is the event's author. */
export function stepText(event: EventOf<"action">, name: string): string | null {
  switch (event.step) {
    case "proposed":
    case "confirmed":
    case "approved":
      return t(`step.${event.step}`, { name });
    case "ended":
      return outcomeText(event);
    case "resolved":
      return t(event.happened ? "step.happened" : "step.not_happened", { name });
    default:
      event.step satisfies "started";
      return null;
  }
}
