/** A list of languages by their names. */

import { language, languageName } from "../../i18n/index.ts";
import { tAdmin as t } from "../i18n.ts";
import { RemoveButton, toggled } from "./Collections.tsx";
import type { ControlProps } from "./context.ts";

/** The common ones among those that the server detects. The file may name any other. */
const OFFERED_LANGUAGES =
  "ar bg bn ca cs da de el en es et fa fi fr he hi hr hu id it ja ko lt lv nb nl pl pt ro ru sk sl sr sv th tl tr uk ur vi zh";

interface LanguagesProps extends Pick<ControlProps, "label" | "input"> {
  codes: string[];
  onChange: (codes: string[]) => void;
}

export function Languages({ codes, label, input, onChange }: LanguagesProps) {
  const offered = OFFERED_LANGUAGES.split(" ")
    .filter((code) => !codes.includes(code))
    .map((code) => ({ code, name: languageName(code) }))
    .sort((one, other) => one.name.localeCompare(other.name, language.value));
  return (
    <div class="row wrap">
      {codes.map((code) => (
        <span key={code} class="chip">
          {languageName(code)}
          <RemoveButton label={languageName(code)} onRemove={() => onChange(toggled(codes, code))} />
        </span>
      ))}
      <select
        {...input}
        class="field fit"
        aria-label={t("form.addTo", { label })}
        value=""
        onChange={({ currentTarget }) => onChange([...codes, currentTarget.value])}
      >
        <option value="">{t("form.addLanguage")}</option>
        {offered.map(({ code, name }) => (
          <option key={code} value={code}>
            {name}
          </option>
        ))}
      </select>
    </div>
  );
}
