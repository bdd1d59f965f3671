/** The editors of opening hours and holidays. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import { language } from "../../i18n/index.ts";
import { Button, CopyIcon, PlusIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";
import { asList } from "../model/values.ts";
import { Checkbox, emitListChange, RemoveButton, TextList } from "./Collections.tsx";
import type { ControlProps } from "./context.ts";
import { type Range, readWeek, type Week, writeWeek } from "./week.ts";

const DEFAULT_RANGE: Range = { from: "09:00", to: "17:00" };

/** 1 January 2024 was a Monday. */
const dayName = (day: number) => new Intl.DateTimeFormat(language.value, { weekday: "long" }).format(new Date(2024, 0, 1 + day));

export function WeekHours(props: ControlProps) {
  const week = readWeek(asList(props.value).map(String));
  // The editor must not change while someone types in it.
  const isGraphical = useMemo(() => week !== undefined, []);
  if (!week || !isGraphical) return <TextList {...props} />;
  const set = (next: Week) => emitListChange(props, writeWeek(next));
  return (
    <div class="admin-week">
      {week.map((ranges, day) => (
        <Day key={day} name={dayName(day)} ranges={ranges} onChange={(next) => set(week.with(day, next))} />
      ))}
      <div class="row wrap">
        <Button small icon={CopyIcon} onClick={() => set(week.map((ranges, day) => (day < 5 ? (week[0] ?? []) : ranges)))}>
          {t("hours.copy")}
        </Button>
        <Button small onClick={() => set(week.map(() => [{ from: "00:00", to: "00:00" }]))}>
          {t("hours.always")}
        </Button>
      </div>
    </div>
  );
}

function Day({ name, ranges, onChange }: { name: string; ranges: Range[]; onChange: (ranges: Range[]) => void }) {
  const time = (range: Range, index: number, end: keyof Range) => (
    <input
      type="time"
      class="field fit"
      aria-label={t(`hours.${end}`, { day: index === 0 ? name : `${name} ${index + 1}` })}
      value={range[end]}
      onInput={({ currentTarget }) => onChange(ranges.with(index, { ...range, [end]: currentTarget.value }))}
    />
  );
  const added = { from: ranges.at(-1)?.to ?? "", to: "" };
  return (
    <div class="weekday">
      <Checkbox checked={ranges.length > 0} onToggle={() => onChange(ranges.length > 0 ? [] : [DEFAULT_RANGE])}>
        {name}
      </Checkbox>
      <div class="admin-rows">
        {ranges.length === 0 && <span class="soft closed">{t("hours.closed")}</span>}
        {ranges.map((range, index) => (
          <div key={index} class="row wrap">
            {time(range, index, "from")}–{time(range, index, "to")}
            {index === 0 ? (
              <Button
                bare
                small
                icon={PlusIcon}
                iconLabel={t("hours.add", { day: name })}
                onClick={() => onChange([...ranges, added])}
              />
            ) : (
              <RemoveButton label={`${name} ${index + 1}`} onRemove={() => onChange(ranges.toSpliced(index, 1))} />
            )}
            {range.to && range.to <= range.from && (
              <span class="soft small-text">{t(range.to === "00:00" ? "hours.midnight" : "hours.nextDay")}</span>
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

export function Holidays(props: ControlProps) {
  const dates = asList(props.value).map(String);
  const typed = useSignal("");
  const add = () => {
    if (typed.value) emitListChange(props, [...new Set([...dates, typed.value])].sort());
    typed.value = "";
  };
  return (
    <div class="admin-rows">
      <ul class="admin-checks">
        {dates.map((date) => (
          <li key={date} class="chip">
            {date}
            <RemoveButton label={date} onRemove={() => emitListChange(props, dates.toSpliced(dates.indexOf(date), 1))} />
          </li>
        ))}
      </ul>
      <div class="row">
        <input
          type="date"
          class="field fit"
          aria-label={t("hours.date")}
          value={typed.value}
          onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          onKeyDown={({ key }) => key === "Enter" && add()}
        />
        <Button icon={PlusIcon} aria-label={t("form.addTo", { label: props.label })} onClick={add}>
          {t("form.add")}
        </Button>
      </div>
    </div>
  );
}
