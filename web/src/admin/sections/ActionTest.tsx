/** Tries the stored version of an action. The server sends a read, and only previews a write. */

import { useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import { ArgumentFields, argumentsIn } from "../../actions/ArgumentFields.tsx";
import { t } from "../../actions/i18n.ts";
import { keyTitle, parametersOf } from "../../actions/parameters.ts";
import { parseShown } from "../../actions/runs.ts";
import { Values } from "../../actions/Values.tsx";
import type { ActionTest } from "../../api/index.ts";
import { callStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { Button, Field } from "../../ui/index.tsx";
import { TIMEOUT_MS } from "../model/center.ts";
import { asTable, type Values as Table } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { Fold } from "../parts/Fold.tsx";
import { Notice } from "../parts/Notice.tsx";

export default function Test({ name, base }: { name: string; base: Table }) {
  const parameters = parametersOf(parseShown(String(base["parameters"] ?? "")));
  const keys = Object.keys(asTable(base["bind"]));
  const invalid = useSignal<string[]>([]);
  const result = useSignal<ActionTest | null>(null);
  const { busy, error, run } = useAction(errorText);
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const bound = Object.fromEntries(keys.map((key) => [key, String(fields.get(`bound.${key}`))]));
    const typed = argumentsIn(event.currentTarget, parameters);
    invalid.value = typed.invalid;
    result.value = null;
    if (typed.invalid.length > 0) return;
    const options = { path: { name }, body: { arguments: typed.args, bound }, timeoutMs: TIMEOUT_MS };
    void run(async () => (result.value = await callStaff("POST /v1/admin/actions/{name}/test", options)));
  };
  return (
    <Fold title={t("test")} summary="" reveal={false}>
      <form class="action-form" aria-label={t("test")} onSubmit={submit}>
        <p class="soft">{t(base["effect"] === "read" ? "test.read" : "test.write")}</p>
        <ArgumentFields parameters={parameters} invalid={invalid.value} />
        {keys.map((key) => (
          <Field key={key} name={`bound.${key}`} label={t("test.bound", { name: keyTitle(key) })} required autocomplete="off" />
        ))}
        <div class="row">
          <Button type="submit" aria-disabled={busy.value}>
            {t("test.go")}
          </Button>
        </div>
        <ErrorLine text={error.value} />
        <div role="status" class="admin-rows">
          {result.value && <Outcome {...result.value} />}
        </div>
      </form>
    </Fold>
  );
}

function Outcome({ sent, outcome, result, error, duration_ms: time, confirmation, needs_approval, request }: ActionTest) {
  return (
    <>
      {sent && (
        <Notice kind={outcome === "ok" ? "info" : "warning"}>
          {error ? t("test.failed", { error }) : t(outcome === "ok" ? "test.ok" : "test.refused", { time })}
        </Notice>
      )}
      {result && <Values value={parseShown(result)} />}
      {confirmation && <p>{t("test.question", { question: confirmation })}</p>}
      <p>{t(needs_approval ? "test.approval" : "test.noApproval")}</p>
      <Fold title={t("test.request")} reveal={false}>
        <pre class="action-value">{JSON.stringify(request, null, 2)}</pre>
      </Fold>
    </>
  );
}
