/** The customers who wait now: for how long, and where. */

import type { Backlog as Figures } from "../../api/index.ts";
import { inboxAddress, waitTime } from "../../staff/index.ts";
import { t } from "../i18n.ts";
import { formatValue } from "../logic/format.ts";
import { Card } from "../parts/Card.tsx";
import { Table } from "../parts/Table.tsx";
import type { View } from "../view.ts";
import { Chart } from "./Chart.tsx";

/** Each place, and the view of the inbox that lists it. */
const PLACES = [
  ["queued", "team"],
  ["inbox", "open"],
  ["snoozed", "snoozed"],
  ["follow_up", "follow_up"],
] as const;

const count = (value: number) => ({ value, text: formatValue(value, "count") });

export function Backlog({ view, backlog: { ages, total } }: { view: View; backlog: Figures }) {
  const column = view.column("backlog");
  const slots = ages.map(({ from_hours: from }, at) => {
    const [lower, upper] = [from, ages[at + 1]?.from_hours].map((hours) => hours && waitTime(hours * 3600));
    const name = upper ? (lower ? `${lower} – ${upper}` : `< ${upper}`) : `≥ ${lower}`;
    return { name, tick: name };
  });
  const rows = PLACES.map(([key, list]) => ({
    key,
    name: t(`backlog.${key}`),
    cells: [{ ...count(total[key]), href: total[key] ? inboxAddress({ view: list }) : undefined }],
  }));
  return (
    <>
      <Chart
        half
        title={t("backlog.ages")}
        axis={t("part.wait_histogram")}
        slots={slots}
        kind="count"
        strides={[1, 2]}
        series={[{ ...column, mark: "bar", color: "first", cells: ages.map(({ waiting }) => count(waiting)) }]}
      />
      <Card half title={t("backlog.places")} note={t("backlog.now")}>
        <Table label={t("backlog.places")} name={t("backlog.place")} columns={[column]} rows={rows} bars />
      </Card>
    </>
  );
}
