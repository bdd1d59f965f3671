/** Narrows the list while the user types. Enter searches the text of all conversations. */

import { updateQuery, urlQuery } from "../../staff/address.ts";
import {
  agentName,
  availableTags,
  channelTitle,
  choices,
  isLargeCenter,
  queueTitle,
  serviceTitle,
  tagTitle,
} from "../../staff/choices.ts";
import { ColleagueField, colleagueLabel } from "../../staff/colleagues.tsx";
import { duration, isSupervisor } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { waitLimit } from "../../staff/waitLimit.ts";
import { Button, CloseIcon, Field, SearchIcon, SlidersIcon } from "../../ui/index.tsx";
import { SaveView } from "../deferred.ts";
import { FILTERS } from "../inbox/entries.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import { toView, view } from "../state/view.ts";

const STATES = ["late", "overdue", "waiting", "active", "wrap_up", "open"] as const;

function options(): Record<(typeof FILTERS)[number], { value: string; label: string }[]> {
  const { queues = [], services = [], channels = [], agents = [], units = [] } = choices.value ?? {};
  const hasColleagues = view.value !== "mine" || isSupervisor.value;
  return {
    state: STATES.map((value) => ({ value, label: t(`status.${value}`, { time: duration(waitLimit.value) }) })),
    queue: queues.map(({ queue }) => ({ value: queue, label: queueTitle(queue) })),
    service: services.map(({ service }) => ({ value: service, label: serviceTitle(service) })),
    channel: [
      { value: "web", label: t("filter.web") },
      ...channels.map(({ channel }) => ({ value: channel, label: channelTitle(channel) })),
    ],
    agent: hasColleagues ? agents.map((one) => ({ value: one.agent, label: colleagueLabel(one) })) : [],
    unit: units.map(({ unit, title }) => ({ value: unit, label: title || unit })),
    tag: availableTags().map((value) => ({ value, label: tagTitle(value) })),
  };
}

export function ListFilter() {
  const [wanted, all] = [urlQuery.value, options()];
  const text = wanted["text"] ?? "";
  const searchAll = () => updateQuery({ ...toView("all"), q: text.trim() }, { step: true });
  return (
    <>
      <div class="find" role="search">
        <SearchIcon />
        <input
          type="search"
          dir="auto"
          aria-label={t("search")}
          placeholder={t("search")}
          value={text}
          onInput={({ currentTarget }) => updateQuery({ text: currentTarget.value })}
          onKeyDown={(key) => key.key === "Enter" && !key.isComposing && searchAll()}
        />
        <Menu label={t("filter")} icon={SlidersIcon} class="bare" form lazy>
          <form>
            {FILTERS.filter((name) => all[name].length > (name === "tag" ? 0 : 1)).map((name) =>
              name === "agent" && isLargeCenter.value ? (
                <ColleagueField
                  key={name}
                  label={t("filter.agent")}
                  choices={all.agent}
                  chosen={agentName(wanted[name] ?? "")}
                  onChange={(agent) => updateQuery({ agent })}
                />
              ) : (
                <Field
                  key={name}
                  label={t(`filter.${name}`)}
                  emptyLabel={t("filter.any")}
                  choices={all[name]}
                  value={wanted[name] ?? ""}
                  onChange={({ currentTarget }) => updateQuery({ [name]: currentTarget.value })}
                />
              ),
            )}
          </form>
        </Menu>
      </div>
      <div class="chips">
        {FILTERS.filter((name) => wanted[name]).map((name) => {
          const label =
            all[name].find(({ value }) => value === wanted[name])?.label ??
            (name === "agent" ? agentName : String)(wanted[name] ?? "");
          return (
            <button
              key={name}
              type="button"
              class="chip"
              aria-label={t("filter.remove", { label })}
              onClick={() => updateQuery({ [name]: "" })}
            >
              {label}
              <CloseIcon size="small" />
            </button>
          );
        })}
        {FILTERS.some((name) => wanted[name]) && <SaveView />}
        {text !== "" && (
          <Button small icon={SearchIcon} onClick={searchAll}>
            {t("search.all")}
          </Button>
        )}
      </div>
    </>
  );
}
