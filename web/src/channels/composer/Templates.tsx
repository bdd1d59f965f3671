/** Chooses an approved template and its values, with a preview. */

import { useSignal } from "@preact/signals";
import type { OfferedTemplate } from "../../api/index.ts";
import { languageName } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { Field } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";
import { fillTemplate } from "./template.ts";

import "../channels.css";

export interface FilledTemplate {
  template: string;
  values: string[];
}

/** Reads the fields of `TemplateFields` from their form. */
export const filledTemplate = (fields: FormData): FilledTemplate => ({
  template: String(fields.get("template")),
  values: fields.getAll("value").map(String),
});

export function TemplateFields({ templates }: { templates: readonly OfferedTemplate[] }) {
  const key = useSignal("");
  /** Typed values by template and position. They are kept when another template is selected. */
  const typed = useSignal<Record<string, string>>({});
  const template = templates.find((one) => one.key === key.value) ?? templates[0];
  if (!template) return null;
  const idOf = (at: number) => `${template.key} ${at}`;
  const values = template.values.map((value, at) => typed.value[idOf(at)] ?? value);
  return (
    <>
      <Field
        name="template"
        label={tChannel("template.open")}
        value={template.key}
        choices={templates.map((one) => ({
          value: one.key,
          label: `${displayTitle(one.key)} (${languageName(one.language.replace("_", "-"))})`,
        }))}
        onChange={({ currentTarget }) => (key.value = currentTarget.value)}
      />
      {values.map((value, at) => (
        <Field
          key={idOf(at)}
          name="value"
          label={tChannel("template.value", { number: at + 1 })}
          value={value}
          required
          autocomplete="off"
          onInput={({ currentTarget }) => (typed.value = { ...typed.value, [idOf(at)]: currentTarget.value })}
        />
      ))}
      <figure class="channel-preview">
        <figcaption>{tChannel("template.preview")}</figcaption>
        <p dir="auto">{fillTemplate(template.text, values)}</p>
      </figure>
    </>
  );
}

interface TemplateDialogProps {
  templates: readonly OfferedTemplate[];
  onSend: (filled: FilledTemplate) => void;
  onClose: () => void;
}

export function TemplateDialog({ templates, onSend, onClose }: TemplateDialogProps) {
  const send = (fields: FormData) => {
    onSend(filledTemplate(fields));
    onClose();
  };
  return (
    <FormDialog title={tChannel("template.title")} action={tChannel("template.send")} onSubmit={send} onClose={onClose}>
      <TemplateFields templates={templates} />
    </FormDialog>
  );
}
