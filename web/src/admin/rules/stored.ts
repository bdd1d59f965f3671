/** The rules with their pending changes. */

import { useResource } from "../../staff/requests.ts";
import { type CatalogEntry, catalogOf } from "../model/catalog.ts";
import { activeVersion, listEntries } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import type { Values } from "../model/values.ts";

const section = "rule";

const orderOf = ({ values }: CatalogEntry) => Number(values["order"] ?? 100);

async function readRules(cursor?: string): Promise<StoredEntry[]> {
  const page = await listEntries(section, { cursor });
  const rules = page.entries.map(({ name, values }) => ({ section, name, version: page.version, base: values as Values }));
  return page.cursor ? [...rules, ...(await readRules(page.cursor))] : rules;
}

/** `rules` are in the order in which they run, and `order` puts a new one last. */
export function useRules() {
  const stored = useResource(readRules, "", activeVersion.value);
  const all = catalogOf(stored.data.value ?? [], useDraft().entries.value)(section);
  const rules = all.toSorted((one, other) => orderOf(one) - orderOf(other) || (one.name < other.name ? -1 : 1));
  return { stored, rules, order: Math.max(0, ...rules.map(orderOf)) + 10 };
}
