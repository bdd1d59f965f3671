/** The filters that hold; a press takes one away. Who is looked for stands in the field above. */

import { isolate, language } from "../../i18n/index.ts";
import { type Asked, ask, asked } from "../../staff/address.ts";
import { agentName, queueTitle, resultName, serviceTitle } from "../../staff/choices.ts";
import { CloseIcon } from "../../ui/index.tsx";
import { tHistory } from "../i18n.ts";
import { FILTERS, type Filter, toDay } from "../search.ts";

const dayWord = (filter: "from" | "to", said: string): string => {
  const chosen = toDay(filter, said);
  if (!chosen) return said;
  const at = new Date(`${chosen}T12:00:00`);
  const isThisYear = at.getFullYear() === new Date().getFullYear();
  const options: Intl.DateTimeFormatOptions = { day: "numeric", month: "short", ...(isThisYear ? {} : { year: "numeric" }) };
  return new Intl.DateTimeFormat(language.value, options).format(at);
};

/** What a filter says in words. */
function word(filter: Filter, said: string): string {
  switch (filter) {
    case "from":
      return tHistory("filter.fromIs", { day: dayWord("from", said) });
    case "to":
      return tHistory("filter.toIs", { day: dayWord("to", said) });
    case "agent":
      return agentName(said);
    case "queue":
      return queueTitle(said);
    case "service":
      return serviceTitle(said);
    case "state":
      return ["new", "open", "offline", "closed"].includes(said) ? tHistory(`state.${said}` as "state.open") : said;
    case "disposition":
      return resultName(said);
    default:
      return said;
  }
}

export function Chips() {
  const held: Asked = asked.value;
  return (
    <>
      {FILTERS.filter((filter) => filter !== "contact" && held[filter]).map((filter) => {
        const text = word(filter, held[filter] ?? "");
        const label = tHistory("filter.away", { filter: `${tHistory(`filter.${filter}`)} ${isolate(text)}` });
        return (
          <button
            key={filter}
            type="button"
            class="chip"
            aria-label={label}
            title={label}
            onClick={() => ask({ [filter]: "" }, { step: true })}
          >
            <span dir="auto">{text}</span>
            <CloseIcon size="small" />
          </button>
        );
      })}
    </>
  );
}
