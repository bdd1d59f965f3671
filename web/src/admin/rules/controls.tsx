/** The controls of a rule that differ from the generated ones. */

import { useSignal } from "@preact/signals";
import { useContext } from "preact/hooks";
import { fold } from "../../i18n/fold.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { emitListChange, Localized } from "../form/Collections.tsx";
import { type ControlProps, FormContext } from "../form/context.ts";
import { Languages } from "../form/Languages.tsx";
import { ReferenceList } from "../form/References.tsx";
import { catalogOf, listStored } from "../model/catalog.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import { nameFrom } from "../model/name.ts";
import { asList, deepEqual, isTable, type Value, withKey } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { tResponses } from "../responses/i18n.ts";
import { PlaceholderButtons } from "../responses/PlaceholderButtons.tsx";
import { toPlaceholders, toTemplate, unknownPlaceholders } from "../responses/placeholders.ts";
import { unusedEntry } from "../sections/NewEntry.tsx";
import { tRules as t } from "./i18n.ts";

export const splitList = (text: string): string[] =>
  text
    .split(/[,;，、]/)
    .map((item) => item.trim())
    .filter(Boolean);

/** A list in one line, separated by commas. */
export function CommaList(props: ControlProps) {
  const typed = useSignal("");
  const items = asList(props.value);
  return (
    <input
      {...props.input}
      class="field"
      dir="auto"
      autocomplete="off"
      aria-label={props.label}
      value={deepEqual(splitList(typed.value), items) ? typed.value : items.join(", ")}
      onInput={({ currentTarget }) => {
        typed.value = currentTarget.value;
        emitListChange(props, splitList(currentTarget.value));
      }}
    />
  );
}

export const LanguageList = (props: ControlProps) => (
  <Languages {...props} codes={asList(props.value).map(String)} onChange={(codes) => emitListChange(props, codes)} />
);

/** Converts a text, or each of its translations. */
function mapTexts(value: Value | undefined, convert: (text: string) => string): Value | undefined {
  if (!isTable(value)) return value === undefined ? value : convert(String(value));
  return Object.fromEntries(Object.entries(value).map(([code, text]) => [code, convert(String(text))]));
}

/** An automatic reply, with the placeholders of standard responses. */
export function Reply(props: ControlProps) {
  const { value, input, onChange } = props;
  const [unknown] = unknownPlaceholders((isTable(value) ? Object.values(value) : [value]).join("\n"));
  return (
    <div class="admin-rows rule-reply">
      <Localized {...props} value={mapTexts(value, toPlaceholders)} onChange={(next) => onChange(mapTexts(next, toTemplate))} />
      <PlaceholderButtons id={input.id ?? ""} without="agent" />
      <ErrorLine text={unknown ? tResponses("placeholder.unknown", { text: unknown }) : ""} />
    </div>
  );
}

/** The colleagues. Until the refund example is applied, one choice fills in both of its rules. */
export function Assignees(props: ControlProps) {
  const draft = useDraft();
  const { isNew, values } = useContext(FormContext);
  const titles: unknown[] = [t("example.refunds.first"), t("example.refunds.second")];
  const onChange = (assign: Value | undefined) => {
    props.onChange(assign);
    if (!isNew || !titles.includes(values?.["title"])) return;
    for (const entry of draft.entries.peek()) {
      const isPart = entry.section === "rule" && !entry.base && titles.includes(entry.values?.["title"]);
      if (isPart) draft.put(entry, withKey(entry.values, "assign", assign));
    }
  };
  return <ReferenceList {...props} onChange={onChange} />;
}

/** The name of the tag with this title. If there is none, it is added to the draft. */
export async function findOrAddTag(draft: Draft, title: string): Promise<string> {
  const stem = nameFrom("tag", title);
  const stored = await Promise.all([title, stem].map((q) => listStored("tag", { q })));
  const known = catalogOf(stored.flat(), draft.entries.peek())("tag").find((tag) => fold(tag.title) === fold(title));
  if (known) return known.name;
  const entry = await unusedEntry(draft, "tag", stem || "tag");
  draft.put(entry, { title });
  return entry.name;
}

/** The existing tags, and a field that creates another. */
export function TagList(props: ControlProps) {
  const draft = useDraft();
  const typed = useSignal("");
  const { error, run } = useAction(errorText);
  const add = () =>
    typed.value.trim() &&
    run(async () => {
      const tag = await findOrAddTag(draft, typed.value.trim());
      props.onChange([...new Set([...asList(props.value), tag])]);
      typed.value = "";
    });
  return (
    <div class="admin-rows rule-tags">
      <ReferenceList {...props} />
      <div class="row">
        <input
          class="field"
          dir="auto"
          aria-label={t("tag.new")}
          placeholder={t("tag.new")}
          value={typed.value}
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          onKeyDown={({ key, isComposing }) => key === "Enter" && !isComposing && add()}
        />
        <Button onClick={add}>{t("tag.add")}</Button>
      </div>
      <ErrorLine text={error.value} />
    </div>
  );
}
