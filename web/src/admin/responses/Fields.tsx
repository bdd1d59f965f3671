/**
 * The fields of a standard response: texts by language, shortcut, category and units. The `Editor` component
 * holds the field values.
 */

import { useId } from "preact/hooks";
import type { Wording } from "../../api/index.ts";
import { languageName } from "../../i18n/index.ts";
import { choices } from "../../staff/choices.ts";
import { isAdmin } from "../../staff/me.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { Field } from "../../ui/index.tsx";
import { tResponses as t } from "./i18n.ts";
import { PlaceholderButtons } from "./PlaceholderButtons.tsx";
import { placeholderName, toPlaceholders, toTemplate, unknownPlaceholders } from "./placeholders.ts";

const Effects = deferred(async () => (await import("./Effects.tsx")).Effects);

/**
 * The chat widget's languages. This form offers only these languages. A response from a configuration file
 * may also have texts in other languages.
 */
const LANGUAGES = ["ar", "de", "en", "es", "fr", "it", "ja", "nl", "pl", "pt", "tr", "zh"];

interface FieldsProps {
  wording: Wording;
  onChange: (change: Partial<Wording>) => void;
}

export function Fields({ wording, onChange }: FieldsProps) {
  const write = (code: string, text: string) => onChange({ text: { ...wording.text, [code]: text } });
  return (
    <>
      {Object.entries(wording.text).map(([code, text]) => (
        <Template key={code} code={code} template={text} onChange={(next) => write(code, next)} />
      ))}
      <div class="row wraps">
        <select
          class="field"
          aria-label={t("language.add")}
          value=""
          onChange={({ currentTarget }) => currentTarget.value && write(currentTarget.value, "")}
        >
          <option value="">{t("language.add")}</option>
          {LANGUAGES.filter((code) => !(code in wording.text)).map((code) => (
            <option key={code} value={code}>
              {languageName(code)}
            </option>
          ))}
        </select>
        <p class="soft small-text grow">{t("placeholder.help", { name: placeholderName("nick") })}</p>
      </div>
      <Effects effects={wording.effects ?? {}} onChange={(change) => onChange({ effects: { ...wording.effects, ...change } })} />
      <div class="pair">
        <Field
          label={t("shortcut")}
          hint={t("shortcut.hint")}
          value={wording.shortcut ?? ""}
          onInput={({ currentTarget }) => onChange({ shortcut: currentTarget.value })}
        />
        <Field
          label={t("category")}
          hint={t("optional")}
          value={wording.category ?? ""}
          onInput={({ currentTarget }) => onChange({ category: currentTarget.value })}
        />
      </div>
      <Units wording={wording} onChange={onChange} />
    </>
  );
}

function Template({ code, template, onChange }: { code: string; template: string; onChange: (template: string) => void }) {
  const id = useId();
  const [unknown] = unknownPlaceholders(template);
  return (
    <div>
      <Field
        id={id}
        lines={4}
        label={code ? t("text.in", { language: languageName(code) }) : t("text")}
        value={toPlaceholders(template)}
        error={unknown && t("placeholder.unknown", { text: unknown })}
        onInput={({ currentTarget }) => onChange(toTemplate(currentTarget.value))}
      />
      <PlaceholderButtons id={id} />
    </div>
  );
}

function Units({ wording: { units = [] }, onChange }: FieldsProps) {
  const titles = new Map(choices.value?.units.map(({ unit, title }) => [unit, title]));
  const toggle = (unit: string) =>
    onChange({ units: units.includes(unit) ? units.filter((one) => one !== unit) : [...units, unit] });
  const all = [...new Set([...titles.keys(), ...units])];
  // A single unit is no choice, unless a supervisor has yet to select it.
  if (all.length < 2 && (isAdmin.value || units.length > 0)) return null;
  return (
    <fieldset>
      <legend>
        <b>{t("units")}</b> {isAdmin.value && <span class="soft">{t("units.all")}</span>}
      </legend>
      <div class="row wraps">
        {all.map((unit) => (
          <label key={unit} class="row">
            <input type="checkbox" checked={units.includes(unit)} onChange={() => toggle(unit)} />
            {titles.get(unit) || unit}
          </label>
        ))}
      </div>
    </fieldset>
  );
}
