/** A form: filled in by customers, a list of what is asked for everybody else, with what was answered. */

import type { TargetedSubmitEvent } from "preact";
import { say } from "../../i18n/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { leave } from "./Choices.tsx";
import type { PartProps } from "./RichContent.tsx";

const TYPES: Record<string, "email" | "tel" | "date"> = { email: "email", phone: "tel", date: "date" };
const COMPLETE: Record<string, string> = { email: "email", phone: "tel" };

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
    if (Object.keys(values).length) leave(() => pick({ values }))(event);
  };
  return (
    <form class="rich slide" onSubmit={submit}>
      {items.map(({ id = "", title, text, input = "text", required = false, choices }) => (
        <Field
          key={id}
          name={id}
          label={title}
          hint={text ?? (required ? undefined : say("form.optional"))}
          required={required}
          type={TYPES[input] ?? "text"}
          inputMode={input === "number" ? "decimal" : undefined}
          autocomplete={COMPLETE[input] ?? "on"}
          choices={input === "choice" ? choices?.map((value) => ({ value, label: value })) : undefined}
          none={say("form.choose")}
        />
      ))}
      <Button type="submit" main>
        {button || say("write.send")}
      </Button>
    </form>
  );
}
