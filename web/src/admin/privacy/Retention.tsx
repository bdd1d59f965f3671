/** The retention rules, their pending changes and the progress of the daily pass. */

import type { RetentionPass, RetentionRule } from "../../api/index.ts";
import { callStaff } from "../../staff/me.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tAdmin } from "../i18n.ts";
import { entryName } from "../model/words.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { tPrivacy as t } from "./i18n.ts";
import { dateTime, periodText, ReadError, Table } from "./parts.tsx";
import { privacyErrorText, usePolling } from "./requests.ts";

export function Retention() {
  const status = useResource(() => callStaff("GET /v1/admin/retention", {}), "");
  const { value } = status.data;
  const isRunning = !!value && !value.paused && (value.pass_requested || (!!value.pass && !value.pass.finished_at));
  usePolling(status, isRunning);
  const { error, run } = useAction(privacyErrorText);
  const write = (request: () => Promise<unknown>) => void run(() => request().then(() => status.load()));
  return (
    <>
      <h2>{t("retention.title")}</h2>
      <p class="soft">
        {t("retention.intro")} <Link to={{ section: "privacy" }}>{tAdmin("retention.review")}</Link>
      </p>
      <ReadError problem={status.problem.value} />
      {value?.paused && (
        <ConfirmDate
          now={value.now}
          onConfirm={(date) => write(() => callStaff("POST /v1/admin/retention/confirm-date", { body: { date } }))}
        />
      )}
      {value && <Rules rules={value.rules} />}
      {value && (
        <>
          <div class="row privacy-heading">
            <h2 class="grow">{t("retention.pass")}</h2>
            <Button
              small
              disabled={isRunning || value.paused || !value.rules.some(({ keep }) => keep)}
              onClick={() => write(() => callStaff("POST /v1/admin/retention/passes", {}))}
            >
              {t("retention.run")}
            </Button>
          </div>
          <p role="status">{value.pass ? describePass(value.pass) : t("retention.noPass")}</p>
        </>
      )}
      <ErrorLine text={error.value} />
    </>
  );
}

function describePass({ started_at, finished_at, conversations, contacts, agent_days, held }: RetentionPass): string {
  const state = t(finished_at ? "retention.finished" : "retention.running", { time: dateTime(finished_at ?? started_at) });
  return `${state} ${t("retention.counts", { conversations, contacts, agent_days, held })}`;
}

function Rules({ rules }: { rules: RetentionRule[] }) {
  if (rules.length === 0) return <p>{t("retention.none")}</p>;
  return (
    <Table label={t("retention.title")} columns={[t("retention.data"), t("retention.keep"), t("retention.pending")]}>
      {rules.map(({ kind, service = "", keep, pending }) => (
        <tr key={`${kind} ${service}`}>
          <td>{t(`retention.${kind}`, { service: entryName({ section: "service", name: service }) })}</td>
          <td>{keep ? periodText(keep) : t("retention.forever")}</td>
          <td>
            {pending && <b>{t("retention.from", { keep: periodText(pending.keep), time: dateTime(pending.effective_at) })}</b>}
          </td>
        </tr>
      ))}
    </Table>
  );
}

/** The field starts empty: the admin must know the date from another source than the server. */
function ConfirmDate({ now, onConfirm }: { now: string; onConfirm: (date: string) => void }) {
  return (
    <form
      class="privacy-form"
      onSubmit={(event) => {
        event.preventDefault();
        onConfirm(String(new FormData(event.currentTarget).get("date")));
      }}
    >
      <Notice kind="warning">{t("retention.paused", { time: dateTime(now) })}</Notice>
      <div class="admin-toolbar">
        <Field label={t("retention.today")} name="date" type="date" required />
        <Button type="submit" primary>
          {t("retention.confirm")}
        </Button>
      </div>
    </form>
  );
}
