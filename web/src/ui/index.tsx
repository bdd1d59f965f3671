/** The parts that all pages are made of: buttons, fields, faces. They know no conversation and no server. */

import type { ComponentChildren, JSX } from "preact";
import { useId } from "preact/hooks";
import type { Icon } from "./icons.tsx";

import "./tokens.css";
import "./base.css";

export * from "./icons.tsx";

type ButtonProps = Omit<JSX.IntrinsicElements["button"], "icon" | "label"> & {
  /** The one filled button of a view. */
  main?: boolean;
  /** Without a border, for what is beside the point. */
  bare?: boolean;
  /** Smaller, for lists. */
  low?: boolean;
  icon?: Icon;
  /** Shows the icon alone; the word is the button's label and its hint. */
  only?: string;
  children?: ComponentChildren;
};

export function Button({ main, bare, low, icon: Drawn, only, children, class: more, ...rest }: ButtonProps) {
  const kind = [main && "main", bare && "bare", low && "low", only && "only", more].filter(Boolean).join(" ");
  const named = only ? { "aria-label": only, title: only } : {};
  return (
    <button type="button" class={`button ${kind}`} {...named} {...rest}>
      {Drawn && <Drawn />}
      {children}
    </button>
  );
}

type FieldProps = Omit<JSX.IntrinsicElements["input"], "label" | "ref" | "list"> & {
  label: ComponentChildren;
  /** Stands beside the label: "if you like". */
  hint?: ComponentChildren;
  /** What is wrong with it, in the reader's words. */
  trouble?: string | undefined;
  /** Several lines of text. */
  lines?: number;
  /** A list to choose from, instead of text. */
  choices?: readonly { value: string; label: string }[] | undefined;
  /** Opens the list with a line that chooses nothing. */
  none?: string | undefined;
};

/** A field with its label above it. It keeps its own text: read it from the form when that is sent. */
export function Field({ label, hint, trouble, lines, choices, none, id, class: more, ...rest }: FieldProps) {
  const made = useId();
  const own = id ?? made;
  const about = trouble ? `${own}-trouble` : undefined;
  const shared = { id: own, class: `field ${more ?? ""}`, "aria-describedby": about, "aria-invalid": trouble ? true : undefined };
  return (
    <div class="labelled">
      <label class="label" for={own as string}>
        {label} {hint && <span class="soft">{hint}</span>}
      </label>
      {choices ? (
        <select {...(shared as object)} {...(rest as object)}>
          {none !== undefined && <option value="">{none}</option>}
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
      {trouble && (
        <p class="trouble" id={about}>
          {trouble}
        </p>
      )}
    </div>
  );
}

/** A person without a picture: the first letter of the name. */
export function Face({ name, ours, icon: Drawn, class: more }: { name?: string; ours?: boolean; icon?: Icon; class?: string }) {
  const letter = [...(name ?? "").trim()][0]?.toLocaleUpperCase();
  return (
    <span class={`face ${ours ? "ours" : ""} ${more ?? ""}`} aria-hidden="true">
      {Drawn ? <Drawn /> : letter}
    </span>
  );
}
