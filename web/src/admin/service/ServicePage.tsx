/** The form of a service beside the preview of its widget. */

import { useContext, useRef } from "preact/hooks";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, PlusIcon } from "../../ui/index.tsx";
import { type ControlProps, FormContext } from "../form/context.ts";
import { EntryForm, useStored } from "../form/EntryForm.tsx";
import { Reference } from "../form/References.tsx";
import { activeVersion, defaultsOf, listEntries } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import type { Values } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { Fold } from "../parts/Fold.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { officeHours, unusedEntry } from "../sections/NewEntry.tsx";
import { AnswerBot } from "./AnswerBot.tsx";
import { APPEARANCE_CONTROLS } from "./Appearance.tsx";
import { tService as t } from "./i18n.ts";
import { Preview, Snippet } from "./Preview.tsx";
import { Questions } from "./Questions.tsx";

const CONTROLS = { ...APPEARANCE_CONTROLS, fields: Questions, hours: Hours, answer_bot: AnswerBot };
const DEFAULTS = { section: "service_defaults", name: "" };

interface ServicePageProps {
  stored: StoredEntry;
  values: Values;
  /** Shows just these keys, and no widget. */
  only?: string[];
}

export default function ServicePage({ stored, values, only }: ServicePageProps) {
  const pending = useDraft().find(DEFAULTS);
  const channels = useResource(() => listEntries("channel"), String(activeVersion.value)).data.value?.entries ?? [];
  const hasApp = channels.some(({ values }) => values["service"] === stored.name && values["kind"] !== "email");
  return (
    <Loaded resource={useStored(DEFAULTS)}>
      {({ base }) => {
        const inherited = { ...defaultsOf(DEFAULTS.section, hasApp), ...(pending ? pending.values : base) };
        if (only) return <EntryForm stored={stored} only={only} inherited={inherited} controls={CONTROLS} />;
        return (
          <div class="service-columns">
            <div>
              {stored.base && <Snippet service={stored.name} />}
              <EntryForm stored={stored} inherited={inherited} controls={CONTROLS} />
            </div>
            <Preview name={stored.name} values={{ ...inherited, ...values }} />
          </div>
        );
      }}
    </Loaded>
  );
}

/** Selects the service's opening hours, and edits them in place. */
function Hours(props: ControlProps) {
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
      <Reference {...props} noneLabel={t("hours.always")} />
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
