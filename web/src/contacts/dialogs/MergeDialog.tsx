/** Merges two contacts: the user chooses the survivor, and a value for each attribute on which they differ. */

import { useSignal } from "@preact/signals";
import type { Contact, ContactSummary } from "../../api/index.ts";
import { FormDialog, Option } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { tContact } from "../i18n.ts";
import { contactDetail, contactName, labelOf } from "../labels.ts";
import type { ContactModel } from "../model.ts";
import { conflicts } from "../profile.ts";

interface MergeDialogProps {
  contact: ContactModel;
  profile: Contact;
  /** An agent's search result has no attributes, so the survivor's values win. */
  other: ContactSummary;
  onClose: () => void;
}

export function MergeDialog({ contact, profile, other, onClose }: MergeDialogProps) {
  const keepsOther = useSignal(false);
  const chosen = useSignal<ReadonlyMap<string, string>>(new Map());
  const { busy, error, run } = useAction();
  const [survivor, source] = keepsOther.value ? [other, profile] : [profile, other];
  const rows = conflicts(profile.attributes, other.attributes ?? {}).map(({ key, values }) => ({
    key,
    values,
    kept: chosen.value.get(key) ?? values[keepsOther.value ? 1 : 0],
  }));
  const merge = async () => {
    const values = Object.fromEntries(rows.map(({ key, kept }) => [key, kept]));
    if (await run(() => contact.merge(survivor.contact_id, source.contact_id, values))) onClose();
  };
  return (
    <FormDialog
      title={tContact("merge.title")}
      action={tContact("merge.go")}
      disabled={busy.value}
      error={error.value}
      onSubmit={() => void merge()}
      onClose={onClose}
    >
      <p class="soft">{tContact("merge.hint")}</p>
      <fieldset class="options">
        <legend>{tContact("merge.survivor")}</legend>
        {[profile, other].map((one) => (
          <Option
            key={one.contact_id}
            name="survivor"
            value={one.contact_id}
            checked={one === survivor}
            detail={contactDetail(one)}
            status={one === profile && tContact("merge.current")}
            onSelect={() => (keepsOther.value = one === other)}
          >
            {contactName(one)}
          </Option>
        ))}
      </fieldset>
      {rows.map(({ key, values, kept }) => (
        <fieldset key={key} class="options">
          <legend>{tContact("merge.value", { name: labelOf(key) })}</legend>
          {values.map((value) => (
            <Option
              key={value}
              name={`value.${key}`}
              value={value}
              checked={value === kept}
              onSelect={() => (chosen.value = new Map(chosen.value).set(key, value))}
            >
              {value}
            </Option>
          ))}
        </fieldset>
      ))}
    </FormDialog>
  );
}
