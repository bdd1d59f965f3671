/** Tries a rule, with the pending changes, on the conversations of the last 30 days. It changes nothing. */

import { useSignal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { inboxAddress } from "../../staff/Frame.tsx";
import { retryStaff } from "../../staff/index.ts";
import { problemText } from "../../staff/requests.ts";
import { clock } from "../../transport/index.ts";
import { Button, HistoryIcon } from "../../ui/index.tsx";
import { TIMEOUT_MS } from "../model/center.ts";
import { useDraft } from "../model/draft.ts";
import { toEdit } from "../model/edits.ts";
import { asFlag, type Values } from "../model/values.ts";
import { errorText } from "../model/words.ts";
import { Notice } from "../parts/Notice.tsx";
import { tRules as t } from "./i18n.ts";

const PERIOD_MS = 30 * 86_400_000;
const EXAMPLES_MAX = 10;
const EMPTY_RESULT = { total: 0, matched: 0, answered: 0, examples: [] as string[], progress: 0, isDone: false };

export function Backtest({ name, rule }: { name: string; rule: Values }) {
  const draft = useDraft();
  const result = useSignal<typeof EMPTY_RESULT | null>(null);
  const error = useSignal("");
  /** Only the newest run may continue. */
  const runs = useRef(0);
  const stop = () => {
    runs.current += 1;
    result.value = null;
    error.value = "";
  };
  // A result is about the rule as it was. A deferred effect would also stop a run that starts just after a change.
  useLayoutEffect(() => stop, [JSON.stringify(rule)]);
  const start = async () => {
    stop();
    const run = runs.current;
    const [from = "", to = ""] = [PERIOD_MS, 0].map((ago) => new Date(clock.now() - ago).toISOString());
    const body = { edits: draft.entries.peek().map(toEdit), from, to, cursor: null as string | null };
    try {
      for (result.value = EMPTY_RESULT; result.value?.isDone === false;) {
        const page = await retryStaff("POST /v1/admin/rules/backtest", { body, timeoutMs: TIMEOUT_MS });
        if (run !== runs.current) return;
        const [sum, own]: [typeof EMPTY_RESULT, (typeof page.rules)[number]?] = [
          result.value,
          page.rules.find((one) => one.name === name),
        ];
        body.cursor = page.cursor ?? null;
        result.value = {
          total: sum.total + page.conversations,
          matched: sum.matched + (own?.matched ?? 0),
          answered: sum.answered + (own?.answered ?? 0),
          examples: [...sum.examples, ...(own?.examples ?? [])].slice(0, EXAMPLES_MAX),
          progress: page.progress,
          isDone: !page.cursor,
        };
      }
    } catch (problem) {
      if (run !== runs.current) return;
      result.value = null;
      error.value = problemText(problem, (details) =>
        details.code === "invalid_config" ? t("test.invalid") : errorText(details),
      );
    }
  };
  const { total, matched, answered, examples, progress, isDone } = result.value ?? EMPTY_RESULT;
  const isRunning = result.value !== null && !isDone;
  return (
    <div class="rule-test">
      <div class="row wrap">
        <Button small icon={HistoryIcon} onClick={isRunning ? stop : start}>
          {t(isRunning ? "test.stop" : "test")}
        </Button>
        {isRunning && <progress aria-label={t("test")} value={progress} />}
        {isRunning && <span class="soft">{t("test.running", { matched, total })}</span>}
        <span role="status">{isDone && t("test.done", { matched, count: total })}</span>
      </div>
      <div class="row wrap">
        {examples.map((open, index) => (
          <a key={open} href={inboxAddress({ view: "all", open })} target="_blank" rel="noopener">
            {t("test.example", { number: index + 1 })}
          </a>
        ))}
      </div>
      {answered > 0 && asFlag(rule["dismiss"]) && <Notice kind="warning">{t("test.answered", { count: answered })}</Notice>}
      {error.value && <Notice kind="error">{error}</Notice>}
    </div>
  );
}
