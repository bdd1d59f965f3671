/** The team inbox by channel: its present backlog, and the period's replies. */

import type { ReportFigures } from "../../api/index.ts";
import { sumOf, useBacklog } from "../../staff/backlog.ts";
import { callStaff } from "../../staff/index.ts";
import { problemText, useResource } from "../../staff/requests.ts";
import { t } from "../i18n.ts";
import { formatValue } from "../logic/format.ts";
import { baseQuery, queryString } from "../logic/selection.ts";
import { nameOf } from "../names.ts";
import { INBOX } from "../tabs.ts";
import type { View } from "../view.ts";
import { Card } from "./Card.tsx";
import { Table } from "./Table.tsx";

export function Inbox({ view }: { view: View }) {
  const { selection, now } = view.data;
  const { channel: only, unit, service, queue } = selection.filters;
  const query = { ...baseQuery(selection), of: "channel", metrics: INBOX.columns.join() };
  const report = useResource(() => callStaff("GET /v1/statistics", { query, timeoutMs: 60_000 }), queryString(query), now);
  const { rows = [], total } = report.data.value ?? {};
  const all = useBacklog(now);
  // The backlog is counted only by channel.
  const backlog = unit || service || queue ? undefined : all?.filter(({ channel }) => !only || channel === only);
  const counts = backlog ? (["open", "unattended"] as const) : [];
  const cells = (figures: ReportFigures | undefined, channel?: string) => [
    ...counts.map((key) => sumOf(backlog ?? [], key, channel)).map((value) => ({ value, text: formatValue(value, "count") })),
    ...INBOX.columns.map((metric) => view.cell(metric, figures, channel ? { channel } : {})),
  ];
  const used = new Map(rows.filter(({ metrics }) => INBOX.columns.some((one) => metrics[one])).map((row) => [row.id ?? "", row]));
  const channels = [...new Set([...used.keys(), ...(backlog ?? []).map(({ channel }) => channel)])].sort();
  return (
    <Card title={t("table.inbox")} note={t("inbox.note")}>
      {report.problem.value && <p role="alert">{problemText(report.problem.value)}</p>}
      {channels.length > 0 && (
        <Table
          label={t("table.inbox")}
          name={t("one.channel")}
          columns={[...counts.map((key) => ({ key, title: t(`inbox.${key}`) })), ...INBOX.columns.map((one) => view.column(one))]}
          rows={channels.map((key) => ({ key, name: nameOf("channel", key), cells: cells(used.get(key), key) }))}
          total={channels.length > 1 ? cells(total) : undefined}
        />
      )}
      {total && channels.length === 0 && <p>{t("table.empty")}</p>}
    </Card>
  );
}
