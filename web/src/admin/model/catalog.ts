/** The entries of other sections that steps and channels refer to, including those of the draft. */

import { displayTitle } from "../../i18n/names.ts";
import { useResource } from "../../staff/requests.ts";
import { activeVersion, listEntries } from "./center.ts";
import { useDraft } from "./draft.ts";
import type { EntryDraft, StoredEntry } from "./edits.ts";
import type { Values } from "./values.ts";

export interface CatalogEntry extends StoredEntry {
  title: string;
  values: Values;
}

/** The first page of a section's entries. */
export type Catalog = (section: string) => CatalogEntry[];

export async function listStored(section: string, query?: Parameters<typeof listEntries>[1]): Promise<StoredEntry[]> {
  const { version, entries } = await listEntries(section, query);
  return entries.map(({ name, values }) => ({ section, name, version, base: values as Values }));
}

/** Undefined until the sections are loaded. */
export function useCatalog(...sections: string[]): Catalog | undefined {
  const drafts = useDraft().entries.value;
  const read = async () => (await Promise.all(sections.map((section) => listStored(section)))).flat();
  const stored = useResource(read, "", activeVersion.value).data.value;
  return stored ? catalogOf(stored, drafts) : undefined;
}

export function catalogOf(stored: StoredEntry[], drafts: EntryDraft[]): Catalog {
  return (section) => {
    const all = [...stored.map((entry) => ({ ...entry, values: entry.base })), ...drafts].filter(
      (one) => one.section === section,
    );
    return [...new Map(all.map((entry) => [entry.name, entry])).values()].flatMap(({ values, ...entry }) =>
      values ? [{ ...entry, values, title: String(values["title"] ?? values["nick"] ?? displayTitle(entry.name)) }] : [],
    );
  };
}

export const titleIn = (catalog: Catalog, section: string, name: string): string =>
  catalog(section).find((entry) => entry.name === name)?.title ?? displayTitle(name);
