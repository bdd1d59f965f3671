/** Asks for the name of a new entry, and adds it to the draft with useful first values. */

import { useSignal } from "@preact/signals";
import { fold } from "../../i18n/fold.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Field } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { entrySchema, level, listEntries, readEntry } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import { entryOf, keysOf } from "../model/schema.ts";
import type { Values } from "../model/values.ts";
import { entryKind, errorText } from "../model/words.ts";
import { go } from "../parts/Link.tsx";
import { stepText } from "./flow/steps.ts";

const NAME_MAX = 64;

/** "Customer support" becomes `customer-support`. An agent's name may be an email address. */
function nameFrom(section: string, typed: string): string {
  const invalid = section === "agent" ? /[^a-z0-9._@'+#-]+/g : /[^a-z0-9-]+/g;
  return fold(typed)
    .replace(invalid, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, NAME_MAX);
}

/** The only entry of a section, if it has exactly one. */
async function onlyEntry(draft: Draft, section: string): Promise<string | undefined> {
  const { entries } = await listEntries(section, { limit: 2 });
  const names = new Set(
    [...entries, ...draft.entries.peek().filter((entry) => entry.section === section)].map(({ name }) => name),
  );
  return names.size === 1 ? [...names][0] : undefined;
}

async function firstValues(draft: Draft, section: string, name: string, typed: string): Promise<Values> {
  if (section === "flow") return { toml: stepText(name, "say", "") };
  const values: Values = {};
  for (const { name: key, schema, required } of keysOf(entrySchema(section), undefined)) {
    if (["title", "nick"].includes(key) && (required || typed !== name)) values[key] = typed;
    const recommended = schema["x-new-value"];
    if (recommended !== undefined && (schema["x-level"] ?? 0) <= level.value) values[key] = recommended;
    const target = required && entryOf(schema)["x-section"];
    const only = target && (await onlyEntry(draft, target));
    if (only) values[key] = schema["x-kind"] === "list" ? [only] : only;
  }
  if (section === "hours") return { zone: Intl.DateTimeFormat().resolvedOptions().timeZone, open: ["mon-fri 09:00-17:00"] };
  if (section === "key") values["key_sha256"] = await draft.generateKey();
  if (section === "agent") values["roles"] = ["agent"];
  return values;
}

export function NewEntry({ section, onClose }: { section: string; onClose: () => void }) {
  const draft = useDraft();
  const typed = useSignal("");
  const taken = useSignal("");
  const { busy, error, run } = useAction(errorText);
  const name = nameFrom(section, typed.value);
  const create = async () => {
    const title = typed.value.trim();
    const id = { section, name: nameFrom(section, title) };
    const stored = await readEntry(id);
    if (stored.base || draft.find(id)) {
      taken.value = id.name;
      return;
    }
    draft.put(stored, await firstValues(draft, section, id.name, title));
    go(id);
  };
  return (
    <FormDialog
      title={t("new.title", { kind: entryKind(section) })}
      action={t("new.continue")}
      disabled={!name || busy.value}
      error={error.value}
      onSubmit={() => void run(create)}
      onClose={onClose}
    >
      <Field
        label={t(section === "agent" ? "new.signInName" : "list.name")}
        autocomplete="off"
        error={name && taken.value === name ? t("new.taken", { name }) : undefined}
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
      <p class="soft">{name ? t("new.storedAs", { name }) : t("new.rule")}</p>
    </FormDialog>
  );
}
