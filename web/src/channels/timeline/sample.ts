/** Recognizes the conversations that `holdfast serve --sample-data` generates. */

import { signal } from "@preact/signals";
import type { Event } from "../../api/index.ts";

const KEY = "system.sample";

/** Whether the page has listed a generated conversation. */
export const isSampleShown = signal(false);

export const isSample = (events: readonly Event[]): boolean =>
  events.some((event) => (event.type === "created" && KEY in event.data) || (event.type === "data" && KEY in event.set));
