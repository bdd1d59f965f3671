/** What there is to choose from: queues, colleagues, results. Older servers do not say it; then people write names by hand. */

import { signal } from "@preact/signals";
import type { ChannelChoice, Choices, ServiceChoice, WorkbinSummary } from "../api/index.ts";
import { displayTitle } from "../i18n/names.ts";
import { tStaff } from "../i18n/staff.ts";
import { Problem } from "../transport/index.ts";
import { callStaff, me } from "./me.ts";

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

export const serviceOf = (service: string): ServiceChoice | undefined =>
  choices.value?.services.find((one) => one.service === service);

// A node of the previous release omits the fields that the functions below read.

/** Whether the server stores level 3, which contacts, consults, pulls and tags need. */
export const hasLevel3 = (): boolean => choices.value?.contacts === true;

/** Whether the server can redact more than messages and notes. */
export const canRedactFields = (): boolean => choices.value?.redact_fields === true;

export const channelOf = (channel: string): ChannelChoice | undefined =>
  choices.value?.channels?.find((one) => one.channel === channel);

const CHANNEL_SPELLINGS = new Map([
  ["sms", "SMS"],
  ["whatsapp", "WhatsApp"],
]);

export function channelTitle(channel: string): string {
  const title = channelOf(channel)?.title;
  return displayTitle(channel, title && title !== channel ? title : CHANNEL_SPELLINGS.get(channel));
}

export const stepTitle = (step: string, service: string): string =>
  displayTitle(step, serviceOf(service)?.steps?.find((one) => one.step === step)?.title);

export const tagTitle = (tag: string): string => displayTitle(tag, choices.value?.tags?.find((one) => one.tag === tag)?.title);

/** The tags that can be set in a unit, or in any of the user's units. */
export const availableTags = (unit?: string): string[] =>
  (choices.value?.tags ?? []).filter(({ units }) => !unit || units.includes(unit)).map(({ tag }) => tag);

/** "Contracts 4, French 2" */
export const skillLevels = (levels: Record<string, number> = {}): string =>
  Object.entries(levels)
    .map(([skill, level]) => `${displayTitle(skill)} ${level}`)
    .join(", ");

/** The workbins that the user may open, on pages that have loaded them. */
export const workbins = signal<readonly WorkbinSummary[]>([]);

export function workbinTitle(workbin: string): string {
  const agent = workbin.match(/^agent:(.*)/)?.[1];
  if (agent === undefined) return displayTitle(workbin, workbins.value.find((one) => one.workbin === workbin)?.title);
  return agent === me.value?.agent ? tStaff("workbin.own") : tStaff("workbin.personal", { name: agentName(agent) });
}

/** Whether some conversations of a service can be parked: all asynchronous ones, and left messages. */
export const mayPark = (service: ServiceChoice): boolean => service.async || service.leave_message;

/** Whether any of the user's services uses the team inbox. */
export const hasInbox = (): boolean => choices.value?.services.some(({ inbox }) => inbox) ?? false;
