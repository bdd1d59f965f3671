/** The queues, colleagues and dispositions that the user can pick from. */

import { batch, computed, signal } from "@preact/signals";
import type { AgentChoice, ChannelChoice, Choices, ColleaguePage, ServiceChoice, WorkbinSummary } from "../api/index.ts";
import { displayTitle } from "../i18n/names.ts";
import { tStaff } from "../i18n/staff.ts";
import { wait } from "../transport/index.ts";
import { callStaff, me } from "./me.ts";

/** The number of colleagues that one request returns. */
const PAGE_SIZE = 100;
/** The number of account names that fit into one URL. */
const LOOKUP_BATCH = 50;
/** Above this number of unknown accounts, fetching the whole list is cheaper than looking up each account. */
const LOOKUPS_MAX = 1000;
const TIMEOUT_MS = 5000;

/** Null until the choices have loaded. */
export const choices = signal<Choices | null>(null);
/**
 * Whether there are more colleagues than fit on one page. If so, `choices` holds only the first page and the
 * colleagues who were found by a search or a lookup.
 */
export const isLargeCenter = signal(false);
/** For each queue, the number of colleagues who can take an offer. Only set in a large contact center. */
export const availableByQueue = signal<Record<string, number> | undefined>(undefined);

const byAccount = computed(() => new Map(choices.value?.agents.map((one) => [one.agent, one])));
/**
 * `requested` holds every account whose lookup was requested, even if the account does not exist. `next`
 * holds the accounts for the next request.
 */
const lookups = { requested: new Set<string>(), next: [] as string[] };

interface ColleagueQuery {
  q?: string;
  agent?: string;
  unit?: string;
  availability?: boolean;
}

const readColleagues = (query: ColleagueQuery): Promise<ColleaguePage> =>
  callStaff("GET /v1/colleagues", { query: { limit: PAGE_SIZE, ...query }, timeoutMs: TIMEOUT_MS });

/** Adds or updates colleagues in `choices`. The colleagues in `first` move to the front of the list. */
function addColleagues(found: AgentChoice[], first: AgentChoice[] = []): void {
  const known = choices.peek();
  if (!known) return;
  const agents = new Map([...first, ...known.agents, ...found].map((one) => [one.agent, one]));
  choices.value = { ...known, agents: [...agents.values()] };
}

/**
 * Searches for colleagues, and adds the best matches to `choices`. Returns whether there are more matches.
 */
export async function searchColleagues(query: ColleagueQuery): Promise<boolean> {
  const { agents, cursor, available } = await readColleagues(query);
  addColleagues(agents, agents);
  if (query.availability) availableByQueue.value = available;
  return cursor !== null;
}

async function lookUp(): Promise<void> {
  const [wanted, found] = [lookups.next.splice(0), [] as AgentChoice[]];
  try {
    if (wanted.length > LOOKUPS_MAX) return addColleagues((await callStaff("GET /v1/choices", {}))?.agents ?? []);
    for (let at = 0; at < wanted.length; at += LOOKUP_BATCH) {
      found.push(...(await readColleagues({ agent: wanted.slice(at, at + LOOKUP_BATCH).join(",") })).agents);
    }
    addColleagues(found);
  } catch {
    await wait(TIMEOUT_MS);
    for (const agent of wanted) lookups.requested.delete(agent);
    // Updating `choices` renders the page again. Rendering retries the lookup of each visible name.
    addColleagues(found);
  }
}

/**
 * Returns a colleague's details. For an unknown account, returns undefined and starts a lookup. Components
 * that show the account render again when the result arrives.
 */
export function colleague(agent: string): AgentChoice | undefined {
  const known = byAccount.value.get(agent);
  if (!known && agent && isLargeCenter.value && !lookups.requested.has(agent)) {
    lookups.requested.add(agent);
    if (lookups.next.push(agent) === 1) setTimeout(lookUp);
  }
  return known;
}

export async function loadChoices(): Promise<void> {
  try {
    const known = choices.peek();
    const query = known && !isLargeCenter.peek() ? {} : { agents: "none", unless: known?.revision ?? "" };
    const next = await callStaff("GET /v1/choices", { query });
    if (!next) return;
    const { agents, cursor } = next.revision ? await readColleagues({}) : { ...next, cursor: null };
    // A concurrent call has already loaded this revision. Keep that call's result, because searches may have
    // added colleagues to the result.
    if (next.revision && next.revision === choices.peek()?.revision) return;
    lookups.requested.clear();
    batch(() => {
      isLargeCenter.value = cursor !== null || agents.length > PAGE_SIZE;
      choices.value = { ...next, agents };
    });
  } catch {
    // The previous choices remain, and the next connection loads them again.
  }
}

export const queueTitle = (queue: string): string =>
  displayTitle(queue, choices.value?.queues.find((one) => one.queue === queue)?.title);

export const serviceTitle = (service: string): string =>
  displayTitle(service, choices.value?.services.find((one) => one.service === service)?.title);

export const agentName = (agent: string): string => colleague(agent)?.nick || agent;

/** The display name of a disposition: `money_back` becomes "Money back". */
export const dispositionTitle = (code: string): string => displayTitle(code);

export const serviceOf = (service: string): ServiceChoice | undefined =>
  choices.value?.services.find((one) => one.service === service);

export const channelOf = (channel: string): ChannelChoice | undefined =>
  choices.value?.channels.find((one) => one.channel === channel);

const CHANNEL_SPELLINGS = new Map([
  ["sms", "SMS"],
  ["whatsapp", "WhatsApp"],
]);

export function channelTitle(channel: string): string {
  const title = channelOf(channel)?.title;
  return displayTitle(channel, title && title !== channel ? title : CHANNEL_SPELLINGS.get(channel));
}

export const stepTitle = (step: string, service: string): string =>
  displayTitle(step, serviceOf(service)?.steps.find((one) => one.step === step)?.title);

export const tagTitle = (tag: string): string => displayTitle(tag, choices.value?.tags.find((one) => one.tag === tag)?.title);

export const actionTitle = (action: string): string =>
  displayTitle(action, choices.value?.actions.find((one) => one.action === action)?.title);

/** The tags that can be set in `unit`. Without a unit, returns the tags of all the user's units. */
export const availableTags = (unit?: string): string[] =>
  (choices.value?.tags ?? []).filter(({ units }) => !unit || units.includes(unit)).map(({ tag }) => tag);

/** Formats skills with their levels, such as "Contracts 4, French 2". */
export const skillLevels = (levels: Record<string, number> = {}): string =>
  Object.entries(levels)
    .map(([skill, level]) => `${displayTitle(skill)} ${level}`)
    .join(", ");

/** The workbins that the user may open. Empty on pages that do not load workbins. */
export const workbins = signal<readonly WorkbinSummary[]>([]);

export function workbinTitle(workbin: string): string {
  const agent = workbin.match(/^agent:(.*)/)?.[1];
  if (agent === undefined) return displayTitle(workbin, workbins.value.find((one) => one.workbin === workbin)?.title);
  return agent === me.value?.agent ? tStaff("workbin.own") : tStaff("workbin.personal", { name: agentName(agent) });
}

/**
 * Whether agents can park a service's conversations. The service must be asynchronous or let customers leave
 * a message.
 */
export const mayPark = (service: ServiceChoice): boolean => service.async || service.leave_message;

/** Whether any of the user's services uses the team inbox. */
export const hasInbox = (): boolean => choices.value?.services.some(({ inbox }) => inbox) ?? false;
