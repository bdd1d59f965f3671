/** The fields of an entry, bound to the draft. */

import { type Resource, useResource } from "../../staff/requests.ts";
import type { Finding } from "../model/api.ts";
import { activeVersion, entrySchema, findEntry, readEntry } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import { type EntryId, isSameEntry, type StoredEntry } from "../model/edits.ts";
import { FormContext, type FormState } from "./context.ts";
import { Fields } from "./Fields.tsx";

/** An entry of the active version. */
export function useStored(id: EntryId): Resource<Awaited<ReturnType<typeof readEntry>>> {
  const draft = useDraft();
  const read = () => (draft.find(id) && !draft.find(id)?.base ? findEntry(id) : readEntry(id));
  return useResource(read, `${id.section} ${id.name}`, activeVersion.value);
}

/** The errors and warnings of the last dry run that concern this entry. */
export function findingsOf(draft: Draft, id: EntryId): Pick<FormState, "errors" | "warnings"> {
  const { outcome, entries = [] } = draft.lastCheck.value ?? {};
  const index = draft.find(id) ? entries.findIndex((entry) => isSameEntry(entry, id)) : -1;
  const own = (findings: Finding[] = []) => findings.filter(({ edit }) => edit === index);
  return { errors: own(draft.errors.value), warnings: own(outcome?.warnings) };
}

interface EntryFormProps extends Pick<FormState, "inherited" | "controls"> {
  stored: StoredEntry;
  /** Restricts the form to these keys. */
  only?: string[];
}

export function EntryForm({ stored, only, ...more }: EntryFormProps) {
  const draft = useDraft();
  const { section, name } = stored;
  const pending = draft.find(stored);
  const { base } = pending ?? stored;
  const values = pending ? pending.values : base;
  if (!values) return null;
  return (
    <FormContext.Provider value={{ section, name, values, isNew: !base, ...findingsOf(draft, stored), ...more }}>
      <fieldset class="admin-form" disabled={draft.applying.value !== "no"}>
        <Fields
          schema={entrySchema(section)}
          path={[]}
          value={values}
          base={base}
          only={only}
          onChange={(next) => draft.put(stored, next)}
        />
      </fieldset>
    </FormContext.Provider>
  );
}
