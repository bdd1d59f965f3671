/** The active filters, except the one in the search field. Pressing one removes it. */

import { isolate, language } from "../../../i18n/index.ts";
import { displayTitle } from "../../../i18n/names.ts";
import { updateQuery, urlQuery } from "../../../staff/address.ts";
import { agentName, channelTitle, dispositionTitle, queueTitle, serviceTitle, tagTitle } from "../../../staff/choices.ts";
import { CloseIcon } from "../../../ui/index.tsx";
import { timeInZone } from "../contribution.ts";
import { tHistory } from "../i18n.ts";
import { DEADLINES, type Filter, filterValues, isDay, toDay, WEB_CHANNEL, withoutFilter } from "../search.ts";

const dayText = (filter: "from" | "to", value: string): string => {
  const chosen = toDay(filter, value);
  if (!chosen) return value;
  const at = new Date(`${chosen}T12:00:00`);
  const isThisYear = at.getFullYear() === new Date().getFullYear();
  const options: Intl.DateTimeFormatOptions = { day: "numeric", month: "short", ...(isThisYear ? {} : { year: "numeric" }) };
  return new Intl.DateTimeFormat(language.value, options).format(at);
};

export const channelName = (channel: string): string =>
  channel === WEB_CHANNEL ? tHistory("filter.web") : channelTitle(channel);

/** A filter in words; empty if it needs no mention. `zone` is set for the filters of a report. */
export function filterText(filter: Filter, value: string, zone = ""): string {
  switch (filter) {
    case "from":
    case "to":
      return tHistory(`filter.${filter}Is`, { day: zone && !isDay(value) ? timeInZone(value, zone) : dayText(filter, value) });
    case "agent":
    case "bot":
      return agentName(value);
    case "queue":
      return queueTitle(value);
    case "service":
      return serviceTitle(value);
    case "unit":
      return displayTitle(value);
    case "channel":
      return channelName(value);
    case "tag":
      return tagTitle(value);
    case "state":
      return ["new", "open", "offline", "closed"].includes(value) ? tHistory(`state.${value}` as "state.open") : value;
    case "missed_deadline": {
      const deadline = DEADLINES.find((known) => known === value);
      return deadline ? tHistory(`missed.${deadline}`) : value;
    }
    case "disposition":
      return dispositionTitle(value);
    case "time":
      return value === "business" ? tHistory("figure.business") : "";
    case "metric":
    case "part":
    case "of":
    case "service_level":
      return "";
    case "q":
    case "contact":
    case "zone":
      return value;
  }
}

export function Chips() {
  const active = filterValues(urlQuery.value).filter(([filter]) => filter !== "q");
  return (
    <>
      {active.map(([filter, value]) => {
        const text = filterText(filter, value);
        const label = tHistory("filter.away", { filter: `${tHistory(`filter.${filter}` as "filter.tag")} ${isolate(text)}` });
        return (
          <button
            key={`${filter} ${value}`}
            type="button"
            class="chip"
            aria-label={label}
            title={label}
            onClick={() => updateQuery(withoutFilter(urlQuery.value, filter, value), { step: true })}
          >
            <span dir="auto">{text}</span>
            <CloseIcon size="small" />
          </button>
        );
      })}
    </>
  );
}
