/** The steps of the checklist that need a service. */

import { useSignal } from "@preact/signals";
import { pageLink } from "../../staff/Frame.tsx";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useResource } from "../../staff/requests.ts";
import { Avatar, Button, CheckIcon, ExternalIcon } from "../../ui/index.tsx";
import Invite from "../accounts/Invite.tsx";
import { Findings } from "../change/Consequences.tsx";
import { FormContext } from "../form/context.ts";
import { Fields } from "../form/Fields.tsx";
import { tAdmin } from "../i18n.ts";
import { activeVersion, entrySchema, listEntries } from "../model/center.ts";
import type { StoredEntry } from "../model/edits.ts";
import { type Values, withKey } from "../model/values.ts";
import { entryName } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { APPEARANCE_CONTROLS } from "../service/Appearance.tsx";
import { chatAddress, NoPublicUrl, Preview, Snippet, WidgetFrame } from "../service/Preview.tsx";
import { tSetup as t } from "./i18n.ts";
import { setupStep } from "./progress.ts";
import { toDraft, useSave } from "./save.ts";

const AGENTS_SHOWN_MAX = 8;

export function Team({ service }: { service: StoredEntry }) {
  const page = useResource(() => listEntries("agent", { limit: AGENTS_SHOWN_MAX }), "", activeVersion.value);
  const { entries = [], total = 0 } = page.data.value ?? {};
  return (
    <>
      <ul class="admin-rows">
        {entries.map(({ name, values }) => {
          const nick = entryName({ section: "agent", name, values: values as Values });
          return (
            <li key={name} class="row">
              <Avatar name={nick} />
              <Link to={{ section: "agent", name }}>{nick}</Link>
              {name !== nick && <span class="soft cut">{name}</span>}
            </li>
          );
        })}
        {total > entries.length && <li class="soft">{tAdmin("words.more", { count: total - entries.length })}</li>}
      </ul>
      <div class="row wrap">
        <Invite values={{ units: [String(service.base?.["unit"])], queues: [String(service.base?.["queue"])] }} />
        <Link class="button" to={{ page: "import" }}>
          {t("team.import")}
        </Link>
      </div>
      <div class="row">
        <Button primary onClick={() => (setupStep.value = "widget")}>
          {t("continue")}
        </Button>
      </div>
    </>
  );
}

export function Widget({ service }: { service: StoredEntry }) {
  const appearance = useSignal(service.base?.["appearance"]);
  const values = withKey(service.base, "appearance", appearance.value);
  const { submit, errors, isBusy, problem } = useSave(async () => [toDraft(service, values)], "test");
  return (
    <div class="service-columns">
      <form onSubmit={submit}>
        <FormContext.Provider value={{ section: "service", isNew: true, errors, warnings: [], controls: APPEARANCE_CONTROLS }}>
          <Fields
            schema={entrySchema("service")}
            path={[]}
            only={["appearance"]}
            value={values}
            base={service.base}
            onChange={(next) => (appearance.value = next["appearance"])}
          />
        </FormContext.Provider>
        <Findings kind="error" findings={errors.filter(({ key }) => !key?.startsWith("appearance."))} entries={[service]} />
        <ErrorLine text={problem} />
        <div class="row">
          <Button primary type="submit" disabled={isBusy}>
            {t("save")}
          </Button>
        </div>
      </form>
      <Preview name={service.name} values={values} />
    </div>
  );
}

export function TestChat({ service: { name, base }, isDone }: { service: StoredEntry; isDone: boolean }) {
  const address = chatAddress(name);
  return (
    <div class="service-columns">
      <div>
        <ol class="setup-instructions">
          <li>
            <p>{t("test.available")}</p>
            <a class="button" href={pageLink("admin", "inbox").href} target="holdfast-desk">
              <ExternalIcon />
              {t("test.desk")}
            </a>
          </li>
          <li>
            {t("test.ask")} {base?.["hours"] && <Link to={{ section: "service", name, field: "hours" }}>{t("test.hours")}</Link>}
          </li>
          <li>{t("test.answer")}</li>
        </ol>
        <p class="row" role="status">
          {isDone && <CheckIcon />}
          {isDone && <b>{t("test.done")}</b>}
        </p>
        <h3>{t("test.website")}</h3>
        <Snippet service={name} />
        <div class="row">
          <Button primary={isDone} onClick={() => (setupStep.value = null)}>
            {t("finish")}
          </Button>
        </div>
      </div>
      {address ? (
        <div class="service-preview">
          <b class="row">{t("test.frame")}</b>
          <WidgetFrame title={t("test.frame")} address={address} message={{ holdfast: "shown", on: true }} />
        </div>
      ) : (
        <NoPublicUrl />
      )}
    </div>
  );
}
