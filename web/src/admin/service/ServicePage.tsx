/** The form of a service beside the preview of its widget. */

import { useResource } from "../../staff/requests.ts";
import { EntryForm, useStored } from "../form/EntryForm.tsx";
import { activeVersion, defaultsOf, listEntries, overview } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { StoredEntry } from "../model/edits.ts";
import type { Values } from "../model/values.ts";
import { Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { AnswerBot } from "./AnswerBot.tsx";
import { APPEARANCE_CONTROLS } from "./Appearance.tsx";
import { InlineHours } from "./InlineHours.tsx";
import { tService as t } from "./i18n.ts";
import { Preview, Snippet } from "./Preview.tsx";
import { Questions } from "./Questions.tsx";

const CONTROLS = { ...APPEARANCE_CONTROLS, fields: Questions, hours: InlineHours, answer_bot: AnswerBot };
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
              {overview.data.value?.without_mailbox.includes(stored.name) && (
                <Notice kind="warning">
                  <Link to={{ section: "service", name: stored.name, field: "email_channel" }}>{t("noMailbox")}</Link>
                </Notice>
              )}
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
