/** Basic components of all pages: buttons, fields and avatars. They depend on no conversation or server. */

import type { ComponentChildren, JSX } from "preact";
import { useId } from "preact/hooks";
import type { Icon } from "./icons.tsx";

import "./tokens.css";
import "./base.css";

export * from "./icons.tsx";

type ButtonProps = Omit<JSX.IntrinsicElements["button"], "icon" | "label"> & {
  /** The one filled button of a view. */
  primary?: boolean;
  /** Without a border, for secondary actions. */
  bare?: boolean;
  small?: boolean;
  icon?: Icon;
  /** For a button that shows only its icon: the accessible label and tooltip. */
  iconLabel?: string;
  children?: ComponentChildren;
};

export function Button({ primary, bare, small, icon: IconComponent, iconLabel, children, class: more, ...rest }: ButtonProps) {
  const kind = [primary && "main", bare && "bare", small && "low", iconLabel && "only", more].filter(Boolean).join(" ");
  const labels = iconLabel ? { "aria-label": iconLabel, title: iconLabel } : {};
  return (
    <button type="button" class={`button ${kind}`} {...labels} {...rest}>
      {IconComponent && <IconComponent />}
      {children}
    </button>
  );
}

type FieldProps = Omit<JSX.IntrinsicElements["input"], "label" | "ref" | "list"> & {
  label: ComponentChildren;
  /** Shown beside the label, such as "optional". */
  hint?: ComponentChildren;
  error?: string | undefined;
  /** Renders a textarea with this many rows. */
  lines?: number;
  /** Renders a select instead of a text input. */
  choices?: readonly { value: string; label: string }[] | undefined;
  /** Adds an empty first option with this label. */
  emptyLabel?: string | undefined;
};

/** A labeled field. It is uncontrolled: read its value from the form on submit. */
export function Field({ label, hint, error, lines, choices, emptyLabel, id, class: more, ...rest }: FieldProps) {
  const generatedId = useId();
  const fieldId = id ?? generatedId;
  const errorId = error ? `${fieldId}-trouble` : undefined;
  const shared = {
    id: fieldId,
    class: `field ${more ?? ""}`,
    "aria-describedby": errorId,
    "aria-invalid": error ? true : undefined,
  };
  return (
    <div class="labelled">
      <label class="label" for={fieldId as string}>
        {label} {hint && <span class="soft">{hint}</span>}
      </label>
      {choices ? (
        <select {...(shared as object)} {...(rest as object)}>
          {emptyLabel !== undefined && <option value="">{emptyLabel}</option>}
          {choices.map((choice) => (
            <option key={choice.value} value={choice.value}>
              {choice.label}
            </option>
          ))}
        </select>
      ) : lines ? (
        <textarea rows={lines} dir="auto" {...(shared as object)} {...(rest as object)} />
      ) : (
        <input dir="auto" {...(shared as object)} {...(rest as object)} />
      )}
      {error && (
        <p class="trouble" id={errorId}>
          {error}
        </p>
      )}
    </div>
  );
}

/** The first letter of a name, or an icon. */
export function Avatar({
  name,
  highlighted,
  icon: IconComponent,
  class: more,
}: {
  name?: string;
  highlighted?: boolean;
  icon?: Icon;
  class?: string;
}) {
  const letter = [...(name ?? "").trim()][0]?.toLocaleUpperCase();
  return (
    <span class={`face ${highlighted ? "ours" : ""} ${more ?? ""}`} aria-hidden="true">
      {IconComponent ? <IconComponent /> : letter}
    </span>
  );
}
