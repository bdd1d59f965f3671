/** Buttons that insert a placeholder at the cursor of a text field. */

import { Button, PlusIcon } from "../../ui/index.tsx";
import { tResponses as t } from "./i18n.ts";
import { placeholderName, VARIABLES } from "./placeholders.ts";

/** `id` is the field's. `without` is a variable that its template lacks. */
export function PlaceholderButtons({ id, without }: { id: string; without?: (typeof VARIABLES)[number] }) {
  const insert = (name: string) => {
    const field = document.getElementById(id) as HTMLTextAreaElement;
    field.setRangeText(`{${name}}`, field.selectionStart, field.selectionEnd, "end");
    field.focus();
    field.dispatchEvent(new Event("input", { bubbles: true }));
  };
  const names = VARIABLES.filter((variable) => variable !== without).map(placeholderName);
  return (
    <div class="row wraps placeholders" role="group" aria-label={t("placeholder.insert")}>
      {names.map((name) => (
        <Button key={name} bare small icon={PlusIcon} onClick={() => insert(name)}>
          {name}
        </Button>
      ))}
    </div>
  );
}
