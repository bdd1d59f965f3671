/** What the console knows about the active configuration. */

import { computed, signal } from "@preact/signals";
import { callStaff } from "../../staff/index.ts";
import { Resource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import { poll } from "../parts/poll.ts";
import type { Conflict } from "./api.ts";
import type { EntryId, StoredEntry } from "./edits.ts";
import { entryOf, type Schema } from "./schema.ts";
import type { Values } from "./values.ts";
import { isTechnical } from "./view.ts";

/** How often the console asks whether someone else has applied a version. */
const POLL_MS = 5000;
/** A node needs seconds to parse and validate a configuration with thousands of agents. */
export const TIMEOUT_MS = 60_000;

let firstPublicUrl: string | undefined;

export const overview = new Resource(async () => {
  const read = await callStaff("GET /v1/admin/config", { timeoutMs: TIMEOUT_MS });
  firstPublicUrl ??= read.public_url ?? "";
  return read;
});
/** The page's security policy allows frames only from the public URL that applied when it was loaded. */
export const canFrameWidget = computed(() => overview.data.value?.public_url === firstPublicUrl);
export const schema = new Resource(async () => (await callStaff("GET /v1/admin/config/schema", {})) as Schema);

const notedVersion = signal(0);
export const activeVersion = computed(() => Math.max(notedVersion.value, overview.data.value?.version ?? 0));
export const isReadOnly = computed(() => overview.data.value?.mode === "read-only");
export const storageLevel = computed(() => overview.data.value?.level ?? 0);
/** The defaults that the schema lacks, because they apply only once an upgrade from 0.6.0 is complete. */
export function defaultsOf(section: string, hasMessagingApp = false): Values {
  const on = storageLevel.value >= 7;
  if (section === "privacy") return { separate_units: on };
  if (section === "routing") return { balance_load: on, missed_max: on ? 3 : 0 };
  if (section !== "service_defaults") return {};
  return { leave_message: on, ask_rating: on, inbox: on && !hasMessagingApp, announce_bots: on, resume_by_identity: false };
}

/** Records that this version exists, and reloads what depends on it. */
export function noteVersion(version: number): void {
  notedVersion.value = Math.max(notedVersion.peek(), version);
  void overview.load();
}

/** Passes on a request's result. If its base was stale, the console learns the active version. */
export const noteVersionIfStale = <T>(request: Promise<T>): Promise<T> =>
  request.catch((problem) => {
    if (problem instanceof Problem && problem.status === 412) noteVersion((problem.details as Conflict).version);
    throw problem;
  });

/** Loads the overview and keeps it current. Returns a function that stops it. */
export function pollOverview(): () => void {
  void schema.load();
  void overview.load();
  return poll(overview, POLL_MS);
}

export const sectionSchema = (section: string): Schema => schema.data.value?.properties?.[section] ?? {};
export const isSingleTable = (section: string): boolean => sectionSchema(section)["x-kind"] === "table";
export const entrySchema = (section: string): Schema => entryOf(sectionSchema(section));

export const listEntries = (section: string, query: { q?: string; cursor?: string; limit?: number } = {}) =>
  callStaff("GET /v1/admin/config/{section}", { path: { section }, query, timeoutMs: TIMEOUT_MS });

export async function readEntry({ section, name }: EntryId): Promise<StoredEntry> {
  if (!name) {
    const { version, entries } = await listEntries(section);
    return { section, name, version, base: entries[0]?.values as Values | undefined };
  }
  const version = activeVersion.peek();
  try {
    const entry = await callStaff("GET /v1/admin/config/{section}/{name}", { path: { section, name }, timeoutMs: TIMEOUT_MS });
    const base = section === "flow" ? { toml: entry.toml } : (entry.values as Values);
    return { section, name, version: entry.version, base };
  } catch (problem) {
    if (problem instanceof Problem && problem.status === 404) return { section, name, version };
    throw problem;
  }
}

/** Like `readEntry` for a name that may not exist. It searches first, because browsers log every 404 as an error. */
export async function findEntry(id: EntryId): Promise<StoredEntry> {
  const { version, entries, cursor } = await listEntries(id.section, { q: id.name });
  return cursor || entries.some(({ name }) => name === id.name) ? readEntry(id) : { section: id.section, name: id.name, version };
}

/** Whether the pending change adds a unit. */
export const addsUnit = signal(false);
/** While this holds, forms fill in the unit by themselves and do not mention it. */
export const hasOneUnit = computed(() => entryCount("unit") === 1 && !addsUnit.value && !isTechnical.value);

export const entryCount = (section: string): number =>
  overview.data.value?.sections.find(({ name }) => name === section)?.count ?? 0;

/** The titles of the first page of services, queues and units by `SECTION NAME`, for texts that have only the name. */
export const titles = new Resource(async () => {
  const read = async (section: string) =>
    (await listEntries(section)).entries.map(({ name, values }) => [`${section} ${name}`, (values as Values)["title"]] as const);
  return new Map((await Promise.all(["service", "queue", "unit"].map(read))).flat());
});
