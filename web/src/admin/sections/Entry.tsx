/** The form of one entry, or of a section that is a single table. */

import { Button } from "../../ui/index.tsx";
import { EntryForm, findingsOf, useStored } from "../form/EntryForm.tsx";
import { tAdmin as t } from "../i18n.ts";
import { defaultsOf, hasOneUnit, sectionSchema } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import type { EntryId, StoredEntry } from "../model/edits.ts";
import { entryName, sectionTitle } from "../model/words.ts";
import { Link, navigate } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { PagePane } from "../parts/PagePane.tsx";
import { Help, Prose } from "../parts/Prose.tsx";
import { lazy } from "../shell/Lazy.tsx";
import { AgentActions } from "./Agent.tsx";
import { IntegrationStatus } from "./Integrations.tsx";
import { Members } from "./Members.tsx";
import { ConversationRetention } from "./Retention.tsx";

const FlowEditor = lazy(() => import("./flow/FlowEditor.tsx"));
const ChannelSetup = lazy(() => import("./channel/ChannelSetup.tsx"));
const ActionTest = lazy(() => import("./ActionTest.tsx"));
const RuleEditor = lazy(() => import("../rules/RuleEditor.tsx"));
const ServicePage = lazy(() => import("../service/ServicePage.tsx"));
const TeamPage = lazy(() => import("../teams/TeamPage.tsx"));

/** The sections whose form is more than their keys. */
const FORMS = new Map([
  ["service", ServicePage],
  ["rule", RuleEditor],
  ["queue", TeamPage],
]);

export function Entry({ section, name }: EntryId) {
  const draft = useDraft();
  const id = { section, name };
  const stored = useStored(id);
  const entry = stored.data.value;
  const pending = draft.find(id);
  const exists = pending ? pending.values : entry?.base;
  const remove = () => {
    if (entry) draft.put(entry, undefined);
    if (name && !entry?.base) navigate({ section });
  };
  // With one unit, the retention form hides `separate_units`, which must not be removed unseen.
  const isImplicit = ["unit", "privacy"].includes(section) && hasOneUnit.value;
  // Without this key, no authenticator app would work.
  const holdsKey = section === "accounts" && entry?.base?.["encryption_key"] !== undefined;
  const actions = exists && !isImplicit && !holdsKey && (
    <>
      {section === "agent" && entry?.base && <AgentActions agent={name} />}
      <Button small bare onClick={remove}>
        {t(name ? "entry.delete" : "entry.remove")}
      </Button>
    </>
  );
  return (
    <PagePane
      title={name ? entryName(pending ?? entry ?? id) : sectionTitle(section)}
      parent={name && <Link to={{ section }}>{sectionTitle(section)}</Link>}
      actions={actions}
    >
      {!name && <Help section={section} path={[]} schema={sectionSchema(section)} />}
      {section === "privacy" && <ConversationRetention />}
      <Loaded resource={stored}>{(data) => <Content stored={data} />}</Loaded>
    </PagePane>
  );
}

function Content({ stored }: { stored: StoredEntry }) {
  const draft = useDraft();
  const { section, name } = stored;
  const pending = draft.find(stored);
  const { base } = pending ?? stored;
  const values = pending ? pending.values : base;
  const findings = findingsOf(draft, stored);
  if (!values) return <Absent stored={stored} />;
  if (section === "flow") return <FlowEditor stored={stored} values={values} {...findings} />;
  const status = (
    <>
      {section === "agent" && stored.base?.["disabled"] === true && <Notice kind="warning">{t("agent.disabled")}</Notice>}
      {stored.base && <IntegrationStatus section={section} name={name} />}
      {stored.base && section === "action" && <ActionTest name={name} base={stored.base} />}
      {findings.errors
        .filter(({ key }) => !key)
        .map(({ message }) => (
          <Notice key={message} kind="error">
            <Prose text={message} section={section} name={name} />
          </Notice>
        ))}
    </>
  );
  if (section === "channel") return <ChannelSetup stored={stored} values={values} status={status} />;
  const Form = FORMS.get(section) ?? PlainForm;
  return (
    <>
      {status}
      {(section === "queue" || (section === "unit" && !hasOneUnit.value)) && <Members section={section} name={name} />}
      <Form stored={stored} values={values} />
    </>
  );
}

const PlainForm = ({ stored }: { stored: StoredEntry }) => <EntryForm stored={stored} inherited={defaultsOf(stored.section)} />;

/** An entry that is to be deleted, does not exist, or is not set up. */
function Absent({ stored }: { stored: StoredEntry }) {
  const draft = useDraft();
  const isDeleted = draft.find(stored) !== undefined;
  if (stored.name && !isDeleted) return <p>{t("entry.missing", { name: stored.name })}</p>;
  return (
    <div class="admin-rows">
      <p>{t(isDeleted ? "entry.deleted" : "entry.notSetUp")}</p>
      <Button onClick={() => (isDeleted ? draft.revert(stored, []) : draft.put(stored, {}))}>
        {t(isDeleted ? "entry.keep" : "entry.setUp")}
      </Button>
    </div>
  );
}
