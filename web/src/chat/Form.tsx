/** The pre-chat form: the customer's question, followed by the fields that the service configures. */

import { useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import type { FieldShown as Asked, ServiceShown } from "../api/index.ts";
import { draft } from "../conversation/view.ts";
import { language } from "../i18n/index.ts";
import { Button, Field } from "../ui/index.tsx";
import type { Chat } from "./chat.ts";
import { t } from "./i18n.ts";
import { takesMessage } from "./service.ts";
import { draftScope } from "./site/customer.ts";
import { visitor } from "./site/host.ts";
import { store } from "./storage.ts";

const CONTACT_FIELDS = ["name", "email", "phone"];
const INPUT_TYPES: Record<Asked["kind"], "text" | "email" | "tel"> = {
  text: "text",
  email: "email",
  phone: "tel",
  choice: "text",
  long: "text",
};
const AUTOCOMPLETE: Record<string, string> = { name: "name", email: "email", phone: "tel" };

/** The labels of the console's ready-made questions, with their language. */
const PRESET_LABELS = new Map<string, [string, "form.address" | "form.phone"]>([
  ["Email address", ["en", "form.address"]],
  ["Phone number", ["en", "form.phone"]],
  ["E-Mail-Adresse", ["de", "form.address"]],
  ["Telefonnummer", ["de", "form.phone"]],
]);

function translated(label: string): string {
  const [writtenIn = "", key] = PRESET_LABELS.get(label) ?? [];
  return key && !language.value.startsWith(writtenIn) ? t(key) : label;
}

/**
 * Returns the fields of the form. Adds a name field unless the service defines its own. The added name field
 * is required only if the service defines no fields at all. Also adds an email field when the customer is
 * leaving a message and the service replies by email.
 */
export function fieldsOf(service: ServiceShown | null): Asked[] {
  const own = (service?.fields ?? []).map((field) => ({ ...field, label: translated(field.label) }));
  const added = (field: Omit<Asked, "choices">) =>
    own.some(({ name }) => name === field.name) ? [] : [{ ...field, choices: [] }];
  const name = added({ name: "name", label: t("form.name"), kind: "text", required: own.length === 0 });
  const email = added({ name: "email", label: t("form.address"), kind: "email", required: false });
  return [...name, ...(takesMessage(service) && service?.reply_by_email ? email : []), ...own];
}

export const isEmail = (text: string): boolean => /^\S+@\S+\.\S+$/.test(text);

type FieldErrors = Record<string, string>;

/** The validation errors, by field name. A value that contains only spaces counts as empty. */
export function validate(fields: readonly Asked[], values: Record<string, string>): FieldErrors {
  const errors: FieldErrors = {};
  for (const { name, kind, required } of fields) {
    const value = values[name]?.trim() ?? "";
    if (required && !value) errors[name] = t("form.missing");
    else if (kind === "email" && value && !isEmail(value)) errors[name] = t("form.email");
  }
  return errors;
}

/** A signed-in customer is not asked for what the site has passed. `newVisit` sends those values. */
function isKnown(field: Asked): boolean {
  const given = visitor.value as Record<string, string>;
  return !!given["token"] && CONTACT_FIELDS.includes(field.name) && !validate([{ ...field, required: true }], given)[field.name];
}

interface FormProps {
  chat: Chat;
  service: ServiceShown | null;
  hidden: boolean;
}

export function Form({ chat, service, hidden }: FormProps) {
  const errors = useSignal<FieldErrors>({});
  const fields = fieldsOf(service).filter((field) => !isKnown(field));
  const isBusy = chat.view.value === "starting";
  const notice = chat.connectionState.value === "busy" ? t("line.busy") : chat.formError.value;

  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    if (isBusy) return;
    // Read the values from the form element, because autofill does not always fire an `input` event.
    const form = event.currentTarget;
    const given = new FormData(form);
    const read = (name: string) => String(given.get(name) ?? "");
    const values = Object.fromEntries(fields.map(({ name }) => [name, read(`field.${name}`)]));
    const text = read("first");
    chat.question.value = text;
    errors.value = validate(fields, values);
    const first = Object.keys(errors.value)[0];
    if (first) return form.querySelector<HTMLElement>(`[name="field.${first}"]`)?.focus();
    const trimmed = Object.entries(values).flatMap(([name, value]) => (value.trim() ? [[name, value.trim()] as const] : []));
    const nick = values["name"]?.trim();
    chat.begin({
      ...(nick ? { nick } : {}),
      text: text.trimEnd(),
      contact: Object.fromEntries(trimmed.filter(([name]) => CONTACT_FIELDS.includes(name))),
      data: Object.fromEntries(
        trimmed.filter(([name]) => !CONTACT_FIELDS.includes(name)).map(([name, value]) => [`customer.${name}`, value]),
      ),
    });
  };

  return (
    <form id="welcome" class="form" hidden={hidden} onInput={() => (chat.wantsForm.value = true)} onSubmit={submit} noValidate>
      <Field
        label={t("form.question")}
        id="first"
        name="first"
        lines={3}
        value={chat.question.value}
        onInput={({ currentTarget }) => {
          chat.question.value = (currentTarget as unknown as HTMLTextAreaElement).value;
        }}
      />
      {fields.map((field) => (
        <FormField key={field.name} field={field} error={errors.value[field.name]} />
      ))}
      <p id="trouble" class={notice ? "trouble" : "unseen"} role="alert">
        {notice || Object.values(errors.value)[0]}
      </p>
      <Button type="submit" primary aria-disabled={isBusy}>
        {t(isBusy ? "line.connecting" : takesMessage(service) ? "form.send" : "form.start")}
      </Button>
    </form>
  );
}

function FormField({ field, error }: { field: Asked; error: string | undefined }) {
  const { name, label, kind, required, choices } = field;
  const kept = draft(store, `field.${draftScope}/${name}`);
  const given = (visitor.value as Record<string, string | undefined>)[name];
  return (
    <Field
      label={label}
      hint={required ? "" : t("form.optional")}
      id={name === "name" ? "nick" : `field-${name}`}
      name={`field.${name}`}
      type={INPUT_TYPES[kind]}
      autocomplete={(AUTOCOMPLETE[name] ?? "off") as "on"}
      maxLength={name === "name" ? 128 : 1000}
      aria-required={required}
      error={error}
      value={kept.value || given || ""}
      {...(kind === "long" ? { lines: 2 } : {})}
      {...(kind === "choice"
        ? { choices: choices.map((choice) => ({ value: choice, label: choice })), emptyLabel: t("form.choose") }
        : {})}
      onInput={({ currentTarget }) => {
        kept.value = currentTarget.value;
      }}
    />
  );
}
