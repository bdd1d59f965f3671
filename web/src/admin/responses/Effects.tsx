/** The fields that make a response a macro. */

import type { ResponseEffects } from "../../api/index.ts";
import { agentName, availableTags, choices, isLargeCenter, queueTitle } from "../../staff/choices.ts";
import { ColleagueField, colleagueLabel } from "../../staff/colleagues.tsx";
import { stepLabel } from "../../staff/macros/steps.ts";
import { Tags } from "../../staff/parts/Tags.tsx";
import { Field } from "../../ui/index.tsx";
import { tResponses as t } from "./i18n.ts";

const SNOOZE_HOURS = [1, 4, 24, 48, 72, 168, 336];

export function Effects({ effects, onChange }: { effects: ResponseEffects; onChange: (change: ResponseEffects) => void }) {
  const { queue, agent, then, snooze_hours } = effects;
  const tags = (key: "add_tags" | "remove_tags") => {
    const own = effects[key] ?? [];
    const change = ({ add = [], remove = [] }: { add?: string[]; remove?: string[] }) =>
      onChange({ [key]: [...own.filter((tag) => !remove.includes(tag)), ...add] });
    return (
      <Tags
        label={t(key)}
        addLabel={t(key)}
        tags={own}
        available={availableTags()}
        onChange={change}
        creates={key === "add_tags"}
      />
    );
  };
  const { queues = [], agents = [] } = choices.value ?? {};
  const chosen = queue ? `queue ${queue}` : agent ? `agent ${agent}` : "";
  const title = queue ? t("assign.queue", { name: queueTitle(queue) }) : agent ? agentName(agent) : "";
  const known = [
    ...queues.map((one) => ({ value: `queue ${one.queue}`, label: t("assign.queue", { name: queueTitle(one.queue) }) })),
    ...agents.map((one) => ({ value: `agent ${one.agent}`, label: colleagueLabel(one) })),
  ];
  const targets = chosen && !known.some(({ value }) => value === chosen) ? [{ value: chosen, label: title }, ...known] : known;
  const assign = (target: string) => {
    const [kind, name = null] = target.split(" ");
    onChange({ queue: kind === "queue" ? name : null, agent: kind === "agent" ? name : null });
  };
  const hours = [...new Set([...SNOOZE_HOURS, snooze_hours ?? 1])].map(String);
  return (
    <fieldset>
      <legend>
        <b>{t("effects")}</b> <span class="soft">{t("effects.hint")}</span>
      </legend>
      {tags("add_tags")}
      {tags("remove_tags")}
      <div class="row wraps" role="radiogroup" aria-label={t("ending")}>
        {([null, "snooze", "complete"] as const).map((then) => (
          <label key={then} class="row">
            <input
              type="radio"
              name="then"
              checked={(effects.then ?? null) === then}
              onChange={() => onChange({ then, snooze_hours: null, ...(then === "complete" && { queue: null, agent: null }) })}
            />
            {t(`ending.${then ?? "open"}`)}
          </label>
        ))}
      </div>
      <div class="pair">
        {then === "complete" ? null : isLargeCenter.value ? (
          <ColleagueField label={t("assign")} choices={targets} chosen={title} onChange={assign} />
        ) : (
          <Field
            label={t("assign")}
            choices={targets}
            emptyLabel={t("assign.none")}
            value={chosen}
            onChange={({ currentTarget }) => assign(currentTarget.value)}
          />
        )}
        {then === "snooze" && (
          <Field
            label={t("snooze")}
            choices={hours.map((value) => ({ value, label: stepLabel({ kind: "snooze", value }) }))}
            emptyLabel={t("snooze.default")}
            value={snooze_hours ?? ""}
            onChange={({ currentTarget }) => onChange({ snooze_hours: Number(currentTarget.value) || null })}
          />
        )}
      </div>
    </fieldset>
  );
}
