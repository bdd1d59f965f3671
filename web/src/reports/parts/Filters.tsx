/** The filter bar. Every control writes to the page's address. */

import { updateQuery } from "../../staff/address.ts";
import { isLargeCenter } from "../../staff/choices.ts";
import { ColleagueField } from "../../staff/colleagues.tsx";
import { isSupervisor } from "../../staff/index.ts";
import { Button } from "../../ui/index.tsx";
import { t } from "../i18n.ts";
import { isDate } from "../logic/calendar.ts";
import { formatValue } from "../logic/format.ts";
import { PRESET_NAMES } from "../logic/ranges.ts";
import { hasThreshold, type Selection } from "../logic/selection.ts";
import { nameOf, valuesOf } from "../names.ts";
import { DIMENSIONS, type Dimension, TABS, WAIT_CLASSES } from "../tabs.ts";
import { type Option, Select, Switch } from "./controls.tsx";

/** Each change is a step in the browser's history. */
const change = (changes: Record<string, string>) => updateQuery(changes, { step: true });

const ZONES = [Intl.DateTimeFormat().resolvedOptions().timeZone, "UTC", ...Intl.supportedValuesOf("timeZone")];

export function Filters({ selection, defaultZone }: { selection: Selection; defaultZone: string }) {
  const { tab, zone, time, threshold, filters } = selection;
  const zones = new Set([defaultZone, ...ZONES, zone]);
  const within = (seconds: string): Option => [
    seconds,
    t("threshold.within", { time: formatValue(+seconds * 1000, "duration") }),
  ];
  return (
    <div class="report-filters" role="group" aria-label={t("filters")}>
      <Period selection={selection} />
      {TABS[tab].filters.map((dimension) => (
        <Filter key={dimension} dimension={dimension} filters={filters} />
      ))}
      {Object.keys(filters).length > 0 && (
        <Button small bare onClick={() => change(Object.fromEntries(DIMENSIONS.map((name) => [name, ""])))}>
          {t("filters.clear")}
        </Button>
      )}
      <span class="grow" />
      {hasThreshold(tab) && (tab === "queues" || threshold) && (
        <Select
          label={t("threshold")}
          value={threshold}
          isActive={threshold !== ""}
          options={[["", t("threshold.configured")], ...WAIT_CLASSES.map(within)]}
          onChange={(service_level) => change({ service_level })}
        />
      )}
      <Select
        label={t("zone")}
        value={zone}
        options={[...zones].map((name) => [name, name.replaceAll("_", " ")])}
        onChange={(next) => change({ zone: next })}
      />
      <Switch
        label={t("time")}
        value={time}
        options={[
          ["clock", t("time.clock")],
          ["business", t("time.business")],
        ]}
        onChange={(next) => change({ time: next })}
      />
    </div>
  );
}

function Period({ selection: { preset, range } }: { selection: Selection }) {
  const dates = { range: "", from: range.from, to: range.to };
  const dateField = (name: "from" | "to") => (
    <input
      type="date"
      class="field"
      aria-label={t(`range.${name}`)}
      value={range[name]}
      onChange={({ currentTarget: { value } }) => isDate(value) && updateQuery({ ...dates, [name]: value })}
    />
  );
  return (
    <>
      <Select
        label={t("range")}
        value={preset}
        options={[...PRESET_NAMES, "custom" as const].map((name) => [name, t(`range.${name}`)])}
        onChange={(next) => change(next === "custom" ? dates : { range: next, from: "", to: "", step: "" })}
      />
      {preset === "custom" && [dateField("from"), dateField("to")]}
    </>
  );
}

/** Hidden if there is nothing to choose. A value that is no longer configured stays selectable. */
function Filter({ dimension, filters }: { dimension: Dimension; filters: Selection["filters"] }) {
  const value = filters[dimension] ?? "";
  const known = dimension === "agent" && !isSupervisor.value ? [] : valuesOf(dimension, filters.unit);
  if (dimension === "agent" && isSupervisor.value && isLargeCenter.value) {
    const all = known.map((id) => ({ value: id, label: nameOf(dimension, id), hint: id }));
    return (
      <ColleagueField
        label={t("one.agent")}
        choices={all}
        chosen={nameOf(dimension, value)}
        unit={filters.unit}
        onChange={(agent) => change({ agent })}
      />
    );
  }
  if (!value && known.length < (dimension === "tag" ? 1 : 2)) return null;
  const options = [...new Set([...known, value])].flatMap((id): Option[] => (id ? [[id, nameOf(dimension, id)]] : []));
  options.sort(([, a], [, b]) => a.localeCompare(b));
  return (
    <Select
      label={t(`one.${dimension}`)}
      value={value}
      isActive={value !== ""}
      options={[["", t(`all.${dimension}`)], ...options]}
      onChange={(next) => change({ [dimension]: next })}
    />
  );
}
