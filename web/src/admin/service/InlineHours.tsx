/** Selects the opening hours of a service or a team, and edits them in place. */

import { useContext, useRef } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { type ControlProps, FormContext } from "../form/context.ts";
import { EntryForm, useStored } from "../form/EntryForm.tsx";
import { Reference } from "../form/References.tsx";
import { useDraft } from "../model/draft.ts";
import { errorText } from "../model/words.ts";
import { Fold } from "../parts/Fold.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { officeHours, unusedEntry } from "../sections/NewEntry.tsx";
import { tService as t } from "./i18n.ts";

export function InlineHours({ noneLabel = t("hours.always"), ...props }: ControlProps & { noneLabel?: string }) {
  const draft = useDraft();
  const { name = "" } = useContext(FormContext);
  const { error, run } = useAction(errorText);
  const change = useRef(props.onChange);
  change.current = props.onChange;
  const create = async () => {
    const hours = await unusedEntry(draft, "hours", name);
    draft.put(hours, officeHours());
    change.current(hours.name);
    document.getElementById(props.input.id ?? "")?.focus();
  };
  return (
    <div class="admin-rows">
      <Reference {...props} noneLabel={noneLabel} />
      {props.value === undefined ? (
        <Button icon={PlusIcon} onClick={() => void run(create)}>
          {t("hours.new")}
        </Button>
      ) : (
        <HoursForm name={String(props.value)} />
      )}
      <ErrorLine text={error.value} />
    </div>
  );
}

function HoursForm({ name }: { name: string }) {
  const id = { section: "hours", name };
  const stored = useStored(id);
  return (
    <Fold title={t("hours.edit")} reveal={useDraft().find(id) !== undefined}>
      <p class="soft">{t("hours.shared")}</p>
      <Loaded resource={stored}>{(data) => <EntryForm stored={data} />}</Loaded>
    </Fold>
  );
}
