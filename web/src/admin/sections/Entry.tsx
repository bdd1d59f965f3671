/** The form of one entry, or of a section that is a single table. */

import { useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { FormContext, type FormState } from "../form/context.ts";
import { Fields } from "../form/Fields.tsx";
import { tAdmin as t } from "../i18n.ts";
import type { Finding, Graph } from "../model/api.ts";
import { activeVersion, entrySchema, readEntry, sectionSchema } from "../model/center.ts";
import { type Draft, useDraft } from "../model/draft.ts";
import { type EntryId, isSameEntry, type StoredEntry } from "../model/edits.ts";
import { sectionTitle } from "../model/words.ts";
import { go, Link } from "../parts/Link.tsx";
import { Loaded } from "../parts/Loaded.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Help, Prose } from "../parts/Prose.tsx";
import { Sheet } from "../parts/Sheet.tsx";
import { AgentActions } from "./Agent.tsx";
import { FlowEditor } from "./flow/FlowEditor.tsx";
import { IntegrationStatus } from "./Integrations.tsx";
import { Widget } from "./Widget.tsx";

export function Entry({ section, name }: EntryId) {
  const draft = useDraft();
  const id = { section, name };
  const stored = useResource(() => readEntry(id), `${section} ${name}`, activeVersion.value);
  const entry = stored.data.value;
  const pending = draft.find(id);
  const exists = pending ? pending.values : entry?.base;
  const remove = () => {
    if (entry) draft.put(entry, undefined);
    if (name && !entry?.base) go({ section });
  };
  const actions = exists && (
    <>
      {section === "agent" && entry?.base && <AgentActions agent={name} />}
      <Button small bare onClick={remove}>
        {t(name ? "entry.delete" : "entry.remove")}
      </Button>
    </>
  );
  return (
    <Sheet
      title={name || sectionTitle(section)}
      parent={name && <Link to={{ section }}>{sectionTitle(section)}</Link>}
      actions={actions}
    >
      {!name && <Help section={section} path={[]} schema={sectionSchema(section)} />}
      <Loaded resource={stored}>{(data) => <Content stored={data} />}</Loaded>
    </Sheet>
  );
}

/** The errors and warnings of the last dry run that concern this entry. */
function findingsOf(draft: Draft, id: EntryId): Pick<FormState, "errors" | "warnings"> {
  const { outcome, entries = [] } = draft.check.value ?? {};
  const index = draft.find(id) ? entries.findIndex((entry) => isSameEntry(entry, id)) : -1;
  const own = (findings: Finding[] = []) => findings.filter(({ edit }) => edit === index);
  return { errors: own(outcome?.errors), warnings: own(outcome?.warnings) };
}

function Content({ stored }: { stored: StoredEntry & { graph?: Graph } }) {
  const draft = useDraft();
  const { section, name } = stored;
  const pending = draft.find(stored);
  const { base } = pending ?? stored;
  const values = pending ? pending.values : base;
  const findings = findingsOf(draft, stored);
  if (!values) return <Absent stored={stored} />;
  if (section === "flow") {
    const text = String(values["toml"]);
    return (
      <FlowEditor name={name} text={text} stored={stored.graph} {...findings} onChange={(toml) => draft.put(stored, { toml })} />
    );
  }
  return (
    <>
      {stored.base && <IntegrationStatus section={section} name={name} />}
      {findings.errors
        .filter(({ key }) => !key)
        .map(({ message }) => (
          <Notice key={message} kind="error">
            <Prose text={message} />
          </Notice>
        ))}
      <FormContext.Provider value={{ section, isNew: !base, ...findings }}>
        <fieldset class="admin-form" disabled={draft.applying.value !== "no"}>
          <Fields
            schema={entrySchema(section)}
            path={[]}
            value={values}
            base={base}
            onChange={(next) => draft.put(stored, next)}
          />
        </fieldset>
      </FormContext.Provider>
      {section === "service" && stored.base && <Widget service={name} />}
    </>
  );
}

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
