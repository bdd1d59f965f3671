/** Controls that name entries of another section. Long sections are searched on the server. */

import { useSignal } from "@preact/signals";
import { useContext, useMemo } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useResource } from "../../staff/requests.ts";
import { tAdmin as t } from "../i18n.ts";
import { activeVersion, listEntries } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { defaultOf, entryOf } from "../model/schema.ts";
import { asList, asTable, child, deepEqual, isEmpty, type Values, withKey } from "../model/values.ts";
import { entryName, errorText, sectionTitle } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { SearchField } from "../parts/SearchField.tsx";
import { Checkbox, emitListChange, toggled } from "./Collections.tsx";
import { type ControlProps, FormContext } from "./context.ts";

/** The entries that a control offers at once. */
const OPTIONS_MAX = 20;
const SKILL_LEVELS = [1, 2, 3, 4, 5];

interface Option {
  name: string;
  label: string;
}

/** The selected names, the draft's new entries and the stored entries that match the search. */
function useOptions(section: string, selected: string[], label: string) {
  const draft = useDraft();
  const query = useSignal("");
  const page = useResource(
    () => listEntries(section, { q: query.peek(), limit: OPTIONS_MAX }),
    section,
    `${activeVersion} ${query}`,
  );
  // The order must not change while the user selects.
  const initial = useMemo(() => selected, []);
  const { entries = [], built_in = [], total = 0 } = page.data.value ?? {};
  const drafts = draft.entries.value.filter((entry) => entry.section === section);
  const option = (name: string, values?: Values): Option => ({ name, label: entryName({ section, name, values }) });
  const form = useContext(FormContext);
  const isOpenEntry = (name: string) => form.section === section && form.name === name;
  const offered = [
    ...built_in.map((name) => option(name)),
    ...entries.map(({ name, values }) => option(name, values as Values)),
    ...drafts.map(({ name, values }) => option(name, values)),
  ].filter(({ name }) => !isOpenEntry(name) && !drafts.some((entry) => entry.name === name && !entry.values));
  const known = new Map(offered.map((one) => [one.name, one]));
  const all = [...new Set([...initial, ...known.keys(), ...selected])].map((name) => known.get(name) ?? option(name));
  const isAmbiguous = (one: Option) => all.some((other) => other !== one && other.label === one.label);
  const options = all.map((one) => (isAmbiguous(one) ? { ...one, label: `${one.label} (${one.name})` } : one));
  const isNone = page.data.value !== null && options.length === 0 && !query.value;
  const search = (
    <>
      {(total > OPTIONS_MAX || query.value) && (
        <>
          <SearchField label={t("reference.search", { label })} onSearch={(text) => (query.value = text)} />
          <span class="soft small-text" role="status">
            {t("reference.found", { shown: entries.length, count: total })}
          </span>
        </>
      )}
      {isNone && (
        <p class="soft">
          {t("reference.none")} <Link to={{ section }}>{sectionTitle(section)}</Link>
        </p>
      )}
      <ErrorLine text={page.problem.value ? errorText(page.problem.value.details) : ""} />
    </>
  );
  return { options, search, isNone };
}

export function Reference({ schema, value, label, required, input, onChange, noneLabel }: ControlProps & { noneLabel?: string }) {
  const { options, search, isNone } = useOptions(schema["x-section"] ?? "", asList(value).map(String), label);
  return (
    <div class="admin-rows">
      <select
        {...input}
        class="field"
        value={String(value ?? "")}
        onChange={({ currentTarget }) => onChange(currentTarget.value || undefined)}
      >
        <option value="">{noneLabel ?? t(required ? "form.choose" : "form.none")}</option>
        {options.map(({ name, label: text }) => (
          <option key={name} value={name}>
            {text}
          </option>
        ))}
      </select>
      {!(noneLabel && isNone) && search}
    </div>
  );
}

export function ReferenceList(props: ControlProps) {
  const { schema, value, label } = props;
  const selected = asList(value ?? defaultOf(schema)).map(String);
  const { options, search } = useOptions(entryOf(schema)["x-section"] ?? "", selected, label);
  return (
    <div class="admin-rows">
      {search}
      <div class="admin-checks">
        {options.map(({ name, label: text }) => (
          <Checkbox key={name} checked={selected.includes(name)} onToggle={() => emitListChange(props, toggled(selected, name))}>
            {text}
          </Checkbox>
        ))}
      </div>
    </div>
  );
}

export function SkillLevels({ value, base, label, onChange }: ControlProps) {
  const { options, search } = useOptions("skill", Object.keys(asTable(value)), label);
  const set = (name: string, level: number | undefined) => {
    const skills = withKey(value, name, level);
    onChange(isEmpty(skills) && !deepEqual(base, {}) ? undefined : skills);
  };
  return (
    <div class="admin-rows">
      {search}
      {options.map(({ name, label: text }) => {
        const level = child(value, name);
        return (
          <div key={name} class="row skill">
            <Checkbox checked={level !== undefined} onToggle={() => set(name, level === undefined ? 1 : undefined)}>
              {text}
            </Checkbox>
            {level !== undefined && (
              <select
                class="field fit"
                aria-label={t("skill.levelOf", { skill: text })}
                value={String(Number(level))}
                onChange={({ currentTarget }) => set(name, Number(currentTarget.value))}
              >
                {SKILL_LEVELS.map((one) => (
                  <option key={one} value={one}>
                    {t("skill.level", { level: one })}
                  </option>
                ))}
              </select>
            )}
          </div>
        );
      })}
    </div>
  );
}
