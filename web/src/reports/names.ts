/** Display names for the values of dimensions and breakdowns. */

import { displayTitle } from "../i18n/names.ts";
import { agentName, channelOf, channelTitle, choices, queueTitle, serviceTitle, tagTitle } from "../staff/choices.ts";
import { isKey, t } from "./i18n.ts";
import type { Dimension } from "./tabs.ts";

/** Translates the labels that the server defines, such as `none`. */
function builtIn(label: string): string {
  const key = `name.${label}`;
  return isKey(key) ? t(key) : displayTitle(label);
}

/** The labels that the server adds to configured dispositions and not-ready reasons. */
const BUILT_IN_PARTS = ["none", "other", "no_answer", "external_work"];

export const partName = (part: string): string => (BUILT_IN_PARTS.includes(part) ? builtIn(part) : displayTitle(part));

export const resultName = (result: string): string =>
  isKey(`name.result.${result}`) ? builtIn(`result.${result}`) : partName(result);

export const lookupName = (outcome: string): string => builtIn(`lookup.${outcome}`);

export const outcomeName = (outcome: string): string => builtIn(`action.${outcome}`);

const NAMES: Record<Dimension, (id: string) => string> = {
  unit: (id) => displayTitle(id, choices.value?.units.find(({ unit }) => unit === id)?.title),
  service: serviceTitle,
  queue: queueTitle,
  channel: (id) => (id === "web" && !channelOf(id) ? builtIn(id) : channelTitle(id)),
  agent: agentName,
  bot: (id) => displayTitle(id, agentName(id)),
  tag: tagTitle,
  missed_deadline: builtIn,
};

export const nameOf = (dimension: Dimension, id: string): string => NAMES[dimension](id);

/** The configured values of a dimension, within a unit if one is given. */
export function valuesOf(dimension: Dimension, unit: string | undefined): string[] {
  const { units = [], services = [], queues = [], channels = [], agents = [], tags = [] } = choices.value ?? {};
  const inUnit = (one: { unit: string } | { units: string[] }) =>
    !unit || ("unit" in one ? one.unit === unit : one.units.includes(unit));
  const values: Record<Dimension, () => string[]> = {
    unit: () => units.map((one) => one.unit),
    service: () => services.filter(inUnit).map((one) => one.service),
    queue: () => queues.filter(inUnit).map((one) => one.queue),
    channel: () => ["web", ...channels.map((one) => one.channel)],
    agent: () => agents.filter(inUnit).map((one) => one.agent),
    bot: () => [],
    tag: () => tags.filter(inUnit).map((one) => one.tag),
    missed_deadline: () => [],
  };
  return values[dimension]();
}
