/** A metric by weekday and hour. It is a table, so every cell has its figure as text. */

import { updateQuery, urlQuery } from "../../staff/address.ts";
import { heatOf } from "../../staff/serviceLevel.ts";
import { type Metric, t } from "../i18n.ts";
import { formatHour, formatShort, formatShortHour, weekdayName } from "../logic/format.ts";
import { shade } from "../logic/scales.ts";
import { oneOf } from "../logic/selection.ts";
import { Card } from "../parts/Card.tsx";
import { Select } from "../parts/controls.tsx";
import type { View } from "../view.ts";

const WEEKDAYS = [1, 2, 3, 4, 5, 6, 7];
const HOURS = Array.from({ length: 24 }, (_, hour) => hour);

export function HeatMap({ view, metrics }: { view: View; metrics: Metric[] }) {
  const metric = oneOf(metrics, urlQuery.value["heat"]);
  const kind = view.kind(metric);
  const cells = (view.data.weekdays?.rows ?? []).flatMap(({ weekday = 0, hour = 0, metrics: values }) => {
    const value = values[metric] ?? null;
    return value === null || (value === 0 && kind === "count") ? [] : { weekday, hour, value };
  });
  // The darkest cells are those that need attention, which for the service level are the lowest.
  const isLevel = metric === "service_level";
  const weight = (value: number) => (isLevel ? 1 - value : value);
  const [worst] = [...cells].sort((a, b) => weight(b.value) - weight(a.value));
  const target = isLevel ? view.target : null;
  const cell = (weekday: number, hour: number) => {
    const value = cells.find((one) => one.weekday === weekday && one.hour === hour)?.value;
    if (value === undefined || !worst) return <td key={hour} class="shade-0" />;
    const heat = heatOf(value, target);
    return (
      <td key={hour} class={heat || `shade-${target === null ? shade(weight(value), weight(worst.value)) : 0}`}>
        {formatShort(value, kind)}
        {heat && <span class="unseen">, {t("target.missed")}</span>}
      </td>
    );
  };
  const extreme = worst && {
    value: formatShort(worst.value, kind),
    day: weekdayName(worst.weekday),
    hour: formatHour(worst.hour),
  };
  const notes = [
    extreme && t(isLevel ? "heat.low" : "heat.peak", extreme),
    target && t("target.is", { target: formatShort(target, kind) }),
  ];
  const options = metrics.map((one) => [one, t(`metric.${one}`)] as const);
  return (
    <Card
      title={t("heat.title")}
      definition={view.column(metric).definition}
      note={notes.filter(Boolean).join(" · ")}
      controls={<Select label={t("heat.metric")} value={metric} options={options} onChange={(heat) => updateQuery({ heat })} />}
    >
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keyboard users must be able to scroll it. */}
      <div class="scroller" role="group" aria-label={t("heat.title")} tabIndex={0}>
        <table class="heat-map">
          <thead>
            <tr>
              <th scope="col">
                <span class="unseen">{t("heat.day")}</span>
              </th>
              {HOURS.map((hour) => (
                <th key={hour} scope="col">
                  {formatShortHour(hour)}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {WEEKDAYS.map((weekday) => (
              <tr key={weekday}>
                <th scope="row">{weekdayName(weekday)}</th>
                {HOURS.map((hour) => cell(weekday, hour))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </Card>
  );
}
