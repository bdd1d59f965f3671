/** Today's totals on the wallboard. */

import type { TodayRow } from "../../api/index.ts";
import { language } from "../../i18n/index.ts";
import { callStaff, duration } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";
import { heatOf } from "../../staff/serviceLevel.ts";
import { WarningIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import { totalsOf } from "./totals.ts";

const percent = (value: number, digits: number): string =>
  value.toLocaleString(language.value, { style: "percent", minimumFractionDigits: digits });

export function Today({ queues }: { queues: readonly TodayRow[] }) {
  const totals = totalsOf(queues);
  const { target, asaMs } = totals;
  const catalog = useResource(() => callStaff("GET /v1/statistics/metrics", {}), "").data.value;
  const count = (name: "offered" | "answered" | "abandoned") => (
    <div data-metric={name}>
      <dt>{tWatch(`today.${name}`)}</dt>
      <dd>{totals[name].toLocaleString(language.value)}</dd>
    </div>
  );
  return (
    <section class="card today">
      <h2>
        {tWatch("today.title")}
        {catalog?.sample && <small>{tWatch("today.sample")}</small>}
      </h2>
      <dl>
        {count("offered")}
        {count("answered")}
        {count("abandoned")}
        <div data-metric="service_level">
          <dt>{target === null ? tWatch("today.level") : tWatch("today.levelTarget", { target: percent(target, 0) })}</dt>
          <dd>
            <ServiceLevel queues={queues} />
          </dd>
        </div>
        <div data-metric="asa">
          <dt>{tWatch("today.asa")}</dt>
          <dd>{asaMs === null ? "–" : duration(asaMs / 1000)}</dd>
        </div>
      </dl>
    </section>
  );
}

export function ServiceLevel({ queues }: { queues: readonly TodayRow[] }) {
  const { serviceLevel, target } = totalsOf(queues);
  const heat = heatOf(serviceLevel, target);
  return (
    <span class={`time ${heat}`}>
      {heat && <WarningIcon />}
      {serviceLevel === null ? "–" : percent(serviceLevel, 1)}
      {heat && <span class="unseen">, {tWatch("today.missed")}</span>}
    </span>
  );
}
