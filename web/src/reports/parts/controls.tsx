/** Compact controls for the filter bar and for cards. */

import { useId } from "preact/hooks";

export type Option = readonly [value: string, text: string];

interface ChoiceProps {
  label: string;
  value: string;
  options: readonly Option[];
  onChange: (value: string) => void;
}

/** A select whose options explain themselves, so that its label need not be visible. */
export function Select({ label, value, options, onChange, isActive }: ChoiceProps & { isActive?: boolean }) {
  return (
    <select
      class={`field ${isActive ? "active" : ""}`}
      aria-label={label}
      title={label}
      value={value}
      onChange={({ currentTarget }) => onChange(currentTarget.value)}
    >
      {options.map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </select>
  );
}

export function Switch({ label, value, options, onChange }: ChoiceProps) {
  const name = useId();
  return (
    <fieldset class="switch" aria-label={label}>
      {options.map(([option, text]) => (
        <label key={option}>
          <input type="radio" name={name} checked={option === value} onChange={() => onChange(option)} />
          {text}
        </label>
      ))}
    </fieldset>
  );
}
