/** Asks for the name of a new entry, and adds it to the draft with useful first values. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Field } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { entrySchema, findEntry, listEntries, storageLevel } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import { NAME_MAX, nameFrom } from "../model/name.ts";
import { entryOf, keysOf } from "../model/schema.ts";
import type { Values } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { entryKind, errorText } from "../model/words.ts";
import { navigate } from "../parts/Link.tsx";

/** Concurrent chats of a new agent. The key's default of one leaves agents waiting for customers to type. */
export const NEW_AGENT_CAPACITY = 3;

const NEW_ASSIGNMENT_LIMIT = 5;

const EXAMPLE_PARAMETERS = { type: "object", properties: { order: { type: "string" } }, required: ["order"] };

/** The only entry of a section, if it has exactly one. */
async function onlyEntry(draft: Draft, section: string): Promise<string | undefined> {
  const { entries } = await listEntries(section, { limit: 2 });
  const names = new Set(
    [...entries, ...draft.entries.peek().filter((entry) => entry.section === section)].map(({ name }) => name),
  );
  return names.size === 1 ? [...names][0] : undefined;
}

/** An entry that does not exist yet, named `stem` or else with a number. */
export async function unusedEntry(draft: Draft, section: string, stem: string): Promise<StoredEntry> {
  for (let number = 1; ; number += 1) {
    const suffix = number === 1 ? "" : `-${number}`;
    const entry = await findEntry({ section, name: stem.slice(0, NAME_MAX - suffix.length) + suffix });
    if (!entry.base && !draft.find(entry)) return entry;
  }
}

export const officeHours = (): Values => ({
  zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
  open: ["mon-fri 09:00-17:00"],
});

export async function initialValues(
  draft: Draft,
  section: string,
  name: string,
  typed: string,
  preset?: Values,
): Promise<Values> {
  const values: Values = {};
  for (const { name: key, schema, required } of keysOf(entrySchema(section), preset)) {
    if (["title", "nick"].includes(key) && (required || typed !== name)) values[key] = typed;
    const recommended = schema["x-new-value"];
    if (recommended !== undefined && (schema["x-level"] ?? 0) <= storageLevel.value) values[key] = recommended;
    const target = required && entryOf(schema)["x-section"];
    const only = target && (await onlyEntry(draft, target));
    if (only) values[key] = schema["x-kind"] === "list" ? [only] : only;
  }
  if (section === "hours") return officeHours();
  if (section === "action") values["parameters"] = JSON.stringify(EXAMPLE_PARAMETERS, null, 2);
  if (section === "key") values["key_sha256"] = await draft.generateKey();
  // Otherwise the inbox shows agents no waiting conversations.
  if (section === "queue") values["pull"] = true;
  if (section === "queue" && storageLevel.value >= 7) values["assign_up_to"] = NEW_ASSIGNMENT_LIMIT;
  // Reports count a disposition only if its service lists it.
  if (section === "service") values["dispositions"] = t("new.dispositions").split(", ");
  if (section === "agent") {
    const queue = await onlyEntry(draft, "queue");
    return { ...values, roles: ["agent"], capacity: NEW_AGENT_CAPACITY, ...(queue && { queues: [queue] }) };
  }
  return values;
}

interface NewEntryProps {
  section: string;
  /** The proposed name and the values of a template. */
  preset?: { title: string; values: () => Promise<Values> };
  onClose: () => void;
  /** Further fields. */
  children?: ComponentChildren;
}

export function NewEntry({ section, preset, onClose, children }: NewEntryProps) {
  const draft = useDraft();
  const typed = useSignal(preset?.title ?? "");
  const taken = useSignal("");
  const { busy, error, run } = useAction(errorText);
  const name = nameFrom(section, typed.value);
  // A title in another script gets a generated name.
  const isValid = name !== "" || (typed.value.trim() !== "" && entrySchema(section)["x-order"]?.includes("title"));
  const create = async () => {
    const title = typed.value.trim();
    const own = nameFrom(section, title);
    const stored = await (own ? findEntry({ section, name: own }) : unusedEntry(draft, section, nameFrom(section, section)));
    const id = { section, name: stored.name };
    if (stored.base || draft.find(id)) {
      taken.value = id.name;
      return;
    }
    const given = await preset?.values();
    draft.put(stored, { ...(await initialValues(draft, section, id.name, title, given)), ...given });
    navigate(id);
  };
  return (
    <FormDialog
      title={t("new.title", { kind: entryKind(section) })}
      action={t("new.continue")}
      disabled={!isValid || busy.value}
      error={error.value}
      onSubmit={() => void run(create)}
      onClose={onClose}
    >
      <Field
        label={t(section === "agent" ? "new.signInName" : "list.name")}
        autocomplete="off"
        value={typed.value}
        error={name && taken.value === name ? t("new.taken", { name }) : undefined}
        onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
      />
      {typed.value.trim() && !isValid && <p class="soft">{t("new.rule")}</p>}
      {name && (isTechnical.value || section === "agent") && <p class="soft">{t("new.storedAs", { name })}</p>}
      {children}
    </FormDialog>
  );
}
