/** What there is to choose from: queues, colleagues, results. Older servers do not say it; then people write names by hand. */

import { signal } from "@preact/signals";
import type { Choices } from "../api/index.ts";
import { displayTitle } from "../i18n/names.ts";
import { Problem } from "../transport/index.ts";
import { callStaff } from "./me.ts";

/** Null: not known yet, or an older server. */
export const choices = signal<Choices | null>(null);

/** Asks for them anew. Returns whether this server says them at all. */
export async function learnChoices(): Promise<boolean> {
  try {
    choices.value = await callStaff("GET /v1/choices", {});
  } catch (problem) {
    // Without an answer the last ones hold.
    if (problem instanceof Problem && problem.status === 404) choices.value = null;
  }
  return choices.value !== null;
}

export const queueTitle = (queue: string): string =>
  displayTitle(queue, choices.value?.queues.find((one) => one.queue === queue)?.title);

export const serviceTitle = (service: string): string =>
  displayTitle(service, choices.value?.services.find((one) => one.service === service)?.title);

export const agentName = (agent: string): string => choices.value?.agents.find((one) => one.agent === agent)?.nick || agent;

/** What came of a conversation: "money_back" is the center's word, people read "Money back". */
export const resultName = (code: string): string => displayTitle(code);
