/** The heading of the conversations behind a report's figure, with the report's filters. */

import type { MetricInfo } from "../../../api/index.ts";
import { displayTitle } from "../../../i18n/names.ts";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { callStaff } from "../../../staff/index.ts";
import { useResource } from "../../../staff/requests.ts";
import { Button } from "../../../ui/index.tsx";
import { toView } from "../../state/view.ts";
import { tHistory } from "../i18n.ts";
import { filterValues } from "../search.ts";
import { filterText } from "./Chips.tsx";

export function Figure() {
  const address = urlQuery.value;
  const leave = () => updateQuery(toView("all"), { step: true });
  return (
    <>
      <header class="figure-heading">
        <div class="grow">
          <p class="small-text soft">{tHistory("figure.title")}</p>
          <h2 dir="auto">{address["label"] ?? displayTitle(address["metric"] ?? "")}</h2>
        </div>
        <Button small onClick={leave}>
          {tHistory("figure.leave")}
        </Button>
      </header>
      <ul class="chips" aria-label={tHistory("figure.filters")}>
        {filterValues(address).map(([filter, value]) => {
          const text = filterText(filter, value, address["zone"]);
          return (
            text && (
              <li key={`${filter} ${value}`} class="chip" dir="auto">
                {text}
              </li>
            )
          );
        })}
      </ul>
    </>
  );
}

/** The unit of a metric or breakdown, once the server has named it. */
export function useMetricUnit(metric: string): MetricInfo["unit"] | undefined {
  const catalog = useResource(async () => (metric ? callStaff("GET /v1/statistics/metrics", {}) : null), metric).data.value;
  return catalog ? [...catalog.metrics, ...catalog.breakdowns].find(({ name }) => name === metric)?.unit : undefined;
}
