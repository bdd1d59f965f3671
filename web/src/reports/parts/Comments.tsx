/** What customers wrote in the survey, newest first. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Contribution } from "../../api/index.ts";
import { agentName, serviceTitle } from "../../staff/choices.ts";
import { callStaff, inboxAddress } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { formatInstant } from "../logic/format.ts";
import { baseQuery, type Selection } from "../logic/selection.ts";
import { Card } from "./Card.tsx";

import "./comments.css";

export function Comments({ selection }: { selection: Selection }) {
  const answers = useSignal<Contribution[]>([]);
  const cursor = useSignal<string | null>("");
  const { busy, error, run } = useAction();
  const read = async () => {
    const query = { ...baseQuery(selection), metric: "mean_score", comments: true, cursor: cursor.value ?? "" };
    const page = await callStaff("GET /v1/statistics/conversations", { query, timeoutMs: 60_000 });
    answers.value = [...answers.value, ...page.conversations];
    cursor.value = page.cursor;
  };
  useEffect(() => void run(read), []);
  const count = answers.value.length;
  const commented = answers.value.filter(({ comment }) => comment);
  return (
    <Card title={t("comments.title")} note={count ? t("comments.read", { count }) : ""}>
      <ul class="survey-comments" aria-busy={busy.value}>
        {commented.map(({ record, comment, numerator }) => (
          <li key={record.session}>
            <b>{t("comments.score", { score: numerator })}</b>
            <p dir="auto">{comment}</p>
            <a href={inboxAddress({ view: "all", open: record.session })}>
              {record.last_agent ? agentName(record.last_agent) : serviceTitle(record.service)} ·{" "}
              {formatInstant(Date.parse(record.ended ?? record.started), selection.zone)}
            </a>
          </li>
        ))}
      </ul>
      {busy.value && <p role="status">{t("comments.loading")}</p>}
      {cursor.value !== "" && commented.length === 0 && <p>{t("comments.none")}</p>}
      {error.value && <p role="alert">{error.value}</p>}
      {(cursor.value || error.value) && (
        <p>
          <Button small onClick={() => void run(read)}>
            {t("comments.more")}
          </Button>
        </p>
      )}
    </Card>
  );
}
