/** What customers would get for a service's unapplied values. Pure. */

import type { FieldShown, ServiceShown } from "../../api/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { asFlag, asList, asTable, isTable, type Value, type Values } from "../model/values.ts";

/** A text that may have translations. */
export function textOf(text: Value | undefined, language: string): string {
  if (!isTable(text)) return String(text ?? "");
  const codes = [language.toLowerCase(), language.slice(0, 2), "", "en", ...Object.keys(text)];
  return String(codes.map((code) => text[code]).find(Boolean) ?? "");
}

function fieldShown({ name = "", label = name, kind = "text", required, choices }: Values, language: string): FieldShown {
  return {
    name: String(name),
    label: textOf(label, language),
    kind: String(kind).toLowerCase() as FieldShown["kind"],
    required: asFlag(required),
    choices: asList(choices).map(String),
  };
}

/** The service while it is open. Before a chat the variables of a greeting are empty, so they are left out. */
export function serviceShown(name: string, values: Values, language: string): ServiceShown {
  const text = (value: Value | undefined) => textOf(value, language) || null;
  const { logo, accent, headline } = asTable(values["appearance"]);
  return {
    service: name,
    title: displayTitle(name, text(values["title"]) ?? name),
    appearance: { logo: text(logo), accent: text(accent), headline: text(headline) },
    fields: asList(values["fields"]).map((field) => fieldShown(asTable(field), language)),
    greeting: text(values["greeting"])?.replace(/\{[{%].*?[%}]\}/gs, "") ?? null,
    open: true,
    opens_at: null,
    identity: false,
    async: asFlag(values["async"]),
    leave_message: asFlag(values["leave_message"]),
  };
}
