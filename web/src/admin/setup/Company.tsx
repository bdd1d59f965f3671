/** The first step, which creates everything that a chat needs. */

import { useSignal } from "@preact/signals";
import { me } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { Button } from "../../ui/index.tsx";
import { Findings } from "../change/Consequences.tsx";
import { FormContext } from "../form/context.ts";
import { Fields } from "../form/Fields.tsx";
import { tAdmin } from "../i18n.ts";
import { entryCount, entrySchema, findEntry, listEntries, readEntry } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import type { EntryDraft } from "../model/edits.ts";
import { asList, type Values } from "../model/values.ts";
import { initialValues, NEW_AGENT_CAPACITY, officeHours, unusedEntry } from "../sections/NewEntry.tsx";
import { tSetup as t } from "./i18n.ts";
import { toDraft, useSave } from "./save.ts";

/** The service that a snippet uses unless it names another. */
const DEFAULT_NAME = "support";

/** Reuses the queue `support` if there is one, and keeps the values that the admin has already set elsewhere. */
async function newCenter(draft: Draft, company: string, hours: Values, hasHours: boolean): Promise<EntryDraft[]> {
  const [self, queue, service, office, reports, units] = await Promise.all([
    findEntry({ section: "agent", name: me.peek()?.agent ?? "" }),
    findEntry({ section: "queue", name: DEFAULT_NAME }),
    unusedEntry(draft, "service", DEFAULT_NAME),
    unusedEntry(draft, "hours", "office"),
    readEntry({ section: "reports", name: "" }),
    listEntries("unit", { limit: 1 }),
  ]);
  const unit = String(queue.base?.["unit"] ?? asList(self.base?.["units"])[0] ?? units.entries[0]?.name);
  const own = { title: company, unit, queue: DEFAULT_NAME, ...(hasHours && { hours: office.name }) };
  const entries = [
    toDraft(queue, queue.base ?? { ...(await initialValues(draft, "queue", DEFAULT_NAME, t("company.queue"))), unit }),
    toDraft(service, { ...(await initialValues(draft, "service", service.name, company)), ...own }),
  ];
  if (hasHours) entries.push(toDraft(office, hours));
  entries.push(toDraft(reports, { zone: hours["zone"] ?? "UTC", ...reports.base }));
  if (entryCount("unit") === 1) {
    const stored = await readEntry({ section: "unit", name: unit });
    entries.push(toDraft(stored, { ...stored.base, title: company }));
  }
  if (asList(self.base?.["roles"]).includes("agent")) {
    const queues = [...new Set([...asList(self.base?.["queues"]), DEFAULT_NAME])];
    entries.push(toDraft(self, { capacity: NEW_AGENT_CAPACITY, ...self.base, queues }));
  }
  return entries;
}

export function Company() {
  const draft = useDraft();
  const company = useSignal("");
  const hasHours = useSignal(false);
  const hours = useSignal(officeHours());
  const { submit, errors, isBusy, problem } = useSave(
    () => newCenter(draft, company.value.trim(), hours.value, hasHours.value),
    "team",
  );
  // Several entries get the same value, and so the same error.
  const distinct = [...new Map(errors.map((error) => [error.key, error])).values()];
  const fields = (key: string) => (
    <FormContext.Provider value={{ section: "hours", isNew: true, errors: distinct, warnings: [] }}>
      <Fields
        schema={entrySchema("hours")}
        path={[]}
        only={[key]}
        value={hours.value}
        base={undefined}
        onChange={(next) => (hours.value = next)}
      />
    </FormContext.Provider>
  );
  return (
    <form class="admin-fields" onSubmit={submit}>
      <div class="admin-field">
        <div class="name">
          <label for="company">{t("company.name")}</label>
          <span class="soft small-text">{tAdmin("form.required")}</span>
        </div>
        <div>
          <div class="control">
            <input
              id="company"
              class="field"
              dir="auto"
              required
              pattern=".*\S.*"
              autocomplete="organization"
              onInput={({ currentTarget }) => (company.value = currentTarget.value)}
            />
          </div>
        </div>
      </div>
      {fields("zone")}
      <div class="admin-field" role="radiogroup" aria-labelledby="company-hours">
        <span class="name" id="company-hours">
          {t("company.hours")}
        </span>
        <div>
          <div class="admin-checks">
            {[false, true].map((value) => (
              <label key={value} class="admin-check">
                <input type="radio" name="hours" checked={hasHours.value === value} onChange={() => (hasHours.value = value)} />
                {t(value ? "company.weekly" : "company.always")}
              </label>
            ))}
          </div>
          <p class="admin-notes">{t("company.away")}</p>
        </div>
      </div>
      {hasHours.value && fields("open")}
      <Findings kind="error" findings={distinct.filter(({ key }) => key !== "zone" && key !== "open")} entries={[]} />
      <ErrorLine text={problem} />
      <div class="row">
        <Button primary type="submit" disabled={isBusy}>
          {t("save")}
        </Button>
      </div>
    </form>
  );
}
