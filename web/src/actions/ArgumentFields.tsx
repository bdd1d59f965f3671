/** The fields for an action's arguments. They are uncontrolled: `argumentsIn` reads them from their form. */

import { Field } from "../ui/index.tsx";
import { t } from "./i18n.ts";
import { type Parameter, readArguments } from "./parameters.ts";
import { plainText } from "./Values.tsx";

/** Without a prefix, a parameter named `elements` would hide that property of the form. */
const PREFIX = "argument.";

export function argumentsIn(form: HTMLFormElement, parameters: Parameter[]) {
  const fields = new FormData(form);
  return readArguments(parameters, (name) => String(fields.get(PREFIX + name) ?? ""));
}

function controlProps({ kind, choices, schema: { format } }: Parameter): object {
  switch (kind) {
    case "choice":
      return { emptyLabel: "", choices: choices.map((choice, index) => ({ value: String(index), label: plainText(choice) })) };
    case "number":
      // A browser's number field drops a comma, so "12,50" would become 1250.
      return { inputMode: "decimal" };
    case "text":
      return { type: format === "date" || format === "email" ? format : "text" };
    case "lines":
    case "json":
      return { lines: 3 };
  }
}

export function ArgumentFields({ parameters, invalid }: { parameters: Parameter[]; invalid: string[] }) {
  return parameters.map((parameter) => {
    const { name, label, help, kind, isRequired } = parameter;
    const hints = [!isRequired && t("optional"), (kind === "lines" || kind === "json") && t(`hint.${kind}`)];
    return (
      <div key={name}>
        <Field
          name={PREFIX + name}
          label={label}
          hint={hints.filter(Boolean).join(", ")}
          required={isRequired}
          autocomplete="off"
          error={invalid.includes(name) ? t(kind === "number" ? "invalid.number" : "invalid.json") : undefined}
          {...controlProps(parameter)}
        />
        {help && <p class="soft small-text">{help}</p>}
      </div>
    );
  });
}
