/** A form for the customer. Everyone else sees its questions and answers. */

import type { TargetedSubmitEvent } from "preact";
import { t } from "../../i18n/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { keepFocus } from "./Choices.tsx";
import type { PartProps } from "./RichContent.tsx";

const INPUT_TYPES: Record<string, "email" | "tel" | "date"> = { email: "email", phone: "tel", date: "date" };
const AUTOCOMPLETE: Record<string, string> = { email: "email", phone: "tel" };

export function Fields({ content, given, pick }: PartProps) {
  const { items, button } = content;
  if (!pick) {
    return (
      <dl class="filled">
        {items.map(({ id = "", title }) => (
          <div key={id}>
            <dt dir="auto">{title}</dt>
            <dd dir="auto">{given?.values?.[id] ?? "…"}</dd>
          </div>
        ))}
      </dl>
    );
  }
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const all = [...new FormData(event.currentTarget)].map(([id, value]) => [id, String(value).trim()] as const);
    const values = Object.fromEntries(all.filter(([, value]) => value));
    if (Object.keys(values).length) keepFocus(() => pick({ values }))(event);
  };
  return (
    <form class="rich slide" onSubmit={submit}>
      {items.map(({ id = "", title, text, input = "text", required = false, choices }) => (
        <Field
          key={id}
          name={id}
          label={title}
          hint={text ?? (required ? undefined : t("form.optional"))}
          required={required}
          type={INPUT_TYPES[input] ?? "text"}
          inputMode={input === "number" ? "decimal" : undefined}
          autocomplete={AUTOCOMPLETE[input] ?? "on"}
          choices={input === "choice" ? choices?.map((value) => ({ value, label: value })) : undefined}
          emptyLabel={t("form.choose")}
        />
      ))}
      <Button type="submit" primary>
        {button || t("write.send")}
      </Button>
    </form>
  );
}
