/** What all controls of a form share. */

import { type ComponentType, createContext } from "preact";
import type { Finding } from "../model/api.ts";
import type { Schema } from "../model/schema.ts";
import type { Path, Value, Values } from "../model/values.ts";

export interface FormState {
  section: string;
  name?: string;
  /** The entry with its pending changes. */
  values?: Values;
  /** Defaults that come from another table, by dotted key. */
  inherited?: Values;
  /** Replacements for the generated controls, by dotted key. */
  controls?: Record<string, ComponentType<ControlProps>>;
  /** Whether the entry is not stored yet, so that no field has a previous value. */
  isNew: boolean;
  errors: Finding[];
  warnings: Finding[];
}

export const FormContext = createContext<FormState>({ section: "", isNew: false, errors: [], warnings: [] });

export interface ValueProps {
  schema: Schema;
  /** As in the server's errors, where the tables of a list count from 1. */
  path: Path;
  value: Value | undefined;
  /** The stored value. */
  base: Value | undefined;
  onChange: (value: Value | undefined) => void;
}

export interface ControlProps extends ValueProps {
  label: string;
  required: boolean;
  /** The attributes that tie the control's main input to its label, help and errors. */
  input: { id?: string; "aria-label"?: string; "aria-describedby"?: string; "aria-invalid"?: boolean };
}

/** The findings at a key, and with `includesNested` also those within its value. */
export function findingsAt(findings: Finding[], path: Path, includesNested: boolean): Finding[] {
  const wanted = path.join(".");
  return findings.filter(({ key = "" }) => {
    const unquoted = key === "password" && wanted === "password_hash" ? wanted : key.replaceAll('"', "");
    return unquoted === wanted || (includesNested && unquoted.startsWith(`${wanted}.`));
  });
}
