/** Controls for a single value. An empty control leaves its key unset, so that the default applies. */

import { useSignal } from "@preact/signals";
import { useId } from "preact/hooks";
import type { Event } from "../../api/index.ts";
import { tAdmin as t } from "../i18n.ts";
import { readAmount, type Unit, unitsOf, writeAmount } from "../model/amounts.ts";
import { choicesOf } from "../model/schema.ts";
import { asFlag, type Path, type Value } from "../model/values.ts";
import { isTechnical } from "../model/view.ts";
import { choiceLabel, formatUnit } from "../model/words.ts";
import type { ControlProps } from "./context.ts";

const EVENTS: Event["type"][] = ["created", "message", "queued", "assigned", "joined", "left", "closed", "concluded", "note"];

/** Values that the browser proposes while the user types. */
function suggestionsFor(path: Path): readonly string[] {
  if (path[0] === "zone") return Intl.supportedValuesOf("timeZone");
  return path[0] === "events" ? EVENTS : [];
}

export function TextInput({ schema, path, value, base, input, onChange }: ControlProps) {
  const list = useId();
  const isInteger = schema["x-kind"] === "integer";
  const suggestions = suggestionsFor(path);
  const shared = {
    ...input,
    class: `field ${isInteger ? "short" : ""}`,
    dir: "auto" as const,
    value: String(value ?? ""),
    placeholder: String(schema.default ?? ""),
    onInput: ({ currentTarget: { value: text } }: { currentTarget: { value: string } }) =>
      onChange(isInteger && /^(0|-?[1-9]\d{0,14})$/.test(text) ? Number(text) : text || undefined),
  };
  if (path.at(-1) === "parameters") return <textarea rows={10} spellcheck={false} {...shared} />;
  if (["prompt", "signature", "text"].includes(path.at(-1) ?? "") || String(base).includes("\n"))
    return <textarea rows={4} {...shared} />;
  if (suggestions.length === 0) return <input autocomplete="off" {...shared} />;
  return (
    <>
      <input autocomplete="off" list={list} {...shared} />
      <datalist id={list}>
        {suggestions.map((one) => (
          <option key={one} value={one} />
        ))}
      </datalist>
    </>
  );
}

export function FlagInput({ schema, value, base, input, onChange }: ControlProps) {
  if (schema.default === undefined) {
    return (
      <select
        {...input}
        class="field"
        value={value === undefined ? "" : String(asFlag(value))}
        onChange={({ currentTarget }) => onChange(currentTarget.value ? asFlag(currentTarget.value) : undefined)}
      >
        <option value="">{t("form.default")}</option>
        <option value="true">{t("value.yes")}</option>
        <option value="false">{t("value.no")}</option>
      </select>
    );
  }
  return (
    <input
      {...input}
      type="checkbox"
      class="toggle"
      checked={asFlag(value ?? schema.default)}
      onChange={({ currentTarget: { checked } }) => onChange(checked === asFlag(base ?? schema.default) ? base : checked)}
    />
  );
}

export function ChoiceInput({ schema, value, base, required, input, onChange }: ControlProps) {
  const spelled = (choice: Value | undefined) =>
    String(choice ?? schema.default ?? "")
      .trim()
      .toLowerCase();
  return (
    <select
      {...input}
      class="field"
      value={spelled(value)}
      onChange={({ currentTarget: { value: choice } }) => onChange(choice === spelled(base) ? base : choice || undefined)}
    >
      {schema.default === undefined && <option value="">{t(required ? "form.choose" : "form.default")}</option>}
      {choicesOf(schema).map((choice) => (
        <option key={choice} value={choice}>
          {choiceLabel(choice)}
        </option>
      ))}
    </select>
  );
}

/** A duration or a size. */
export function AmountInput({ schema, path, value, label, input, onChange }: ControlProps) {
  const units = unitsOf(schema["x-kind"]);
  const fallback = readAmount(schema.default, units);
  // What was typed stays as it is for as long as it is the value: "1.5" hours are stored as "90m".
  const typed = useSignal<{ text: string; unit: Unit; value: Value | undefined } | null>(null);
  const stored = readAmount(value, units);
  const isPeriod = /keep$|period$/.test(path.at(-1) ?? "");
  const { text, unit } =
    typed.value && typed.value.value === value
      ? typed.value
      : { text: String(stored?.count ?? value ?? ""), unit: (stored ?? fallback)?.unit ?? (units[isPeriod ? 0 : 2] as Unit) };
  // Retention is a matter of days or hours, and nobody sets a timer in milliseconds.
  const offered = units.filter((one, index) => one === unit || isTechnical.value || index < (isPeriod ? 2 : 4));
  const set = (nextText: string, nextUnit: Unit) => {
    typed.value = { text: nextText, unit: nextUnit, value: writeAmount(nextText, nextUnit, units) };
    onChange(typed.value.value);
  };
  return (
    <div class="row">
      <input
        {...input}
        class="field short"
        inputMode="decimal"
        autocomplete="off"
        value={text}
        placeholder={fallback?.unit === unit ? String(fallback.count) : ""}
        onInput={({ currentTarget }) => set(currentTarget.value, unit)}
      />
      <select
        class="field fit"
        aria-label={t("form.unit", { label })}
        value={unit.symbol}
        onChange={({ currentTarget }) => set(text, offered[currentTarget.selectedIndex] ?? unit)}
      >
        {offered.map(({ symbol, name }) => (
          <option key={symbol} value={symbol}>
            {formatUnit(name, 5).find(({ type }) => type === "unit")?.value}
          </option>
        ))}
      </select>
    </div>
  );
}

export function DurationOrWordInput(props: ControlProps) {
  const { schema, value, base, onChange } = props;
  const [word = ""] = choicesOf(schema.anyOf?.[1]);
  const isWord = (one: Value | undefined) => String(one).trim().toLowerCase() === word;
  return (
    <div class="row wrap">
      <AmountInput
        {...props}
        schema={{ ...schema.anyOf?.[0], default: schema.default }}
        value={isWord(value) ? undefined : value}
      />
      <label class="admin-check">
        <input
          type="checkbox"
          checked={isWord(value)}
          onChange={({ currentTarget: { checked } }) => onChange(checked ? word : isWord(base) ? undefined : base)}
        />
        {choiceLabel(word)}
      </label>
    </div>
  );
}
