/** Turns this device's push notifications on or off, and sets the agent's quiet hours. */

import { useSignal } from "@preact/signals";
import type { ComponentProps } from "preact";
import type { OwnNotifications, QuietHours } from "../../api/index.ts";
import { callStaff, retryStaff } from "../../staff/index.ts";
import { pageLanguage } from "../../staff/language.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { problemText, useAction, useResource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import { Field } from "../../ui/index.tsx";
import { t } from "./i18n.ts";
import { canPush, endPush, hasPush, startPush } from "./push.ts";

import "./notifications.css";

const DAYS = [1, 2, 3, 4, 5, 6, 7];

/** 1 January 2024 was a Monday. */
const dayName = (day: number) => new Date(2024, 0, day).toLocaleDateString(pageLanguage(), { weekday: "short" });

const Checkbox = ({ label, ...input }: { label: string } & ComponentProps<"input">) => (
  <label class="row">
    <input type="checkbox" {...(input as object)} /> {label}
  </label>
);

export function NotificationsDialog({ onClose }: { onClose: () => void }) {
  const { data, problem } = useResource(() => callStaff("GET /v1/agents/me/notifications", {}), "");
  if (problem.value) {
    return <FormDialog title={t("title")} error={problemText(problem.value)} onClose={onClose} children={null} />;
  }
  return data.value && <Settings current={data.value} onClose={onClose} />;
}

function Settings({ current: { push_key, quiet_hours }, onClose }: { current: OwnNotifications; onClose: () => void }) {
  const { busy, error, run } = useAction();
  const account = useResource(() => callStaff("GET /v1/agents/me/account", {}), "").data.value;
  const isQuiet = useSignal(!!quiet_hours);
  const save = async (fields: FormData) => {
    // The permission prompt must follow the click at once. Its failure must not lose the quiet hours.
    const push = push_key && fields.has("push") ? startPush(push_key) : push_key && hasPush() && endPush();
    const failure = Promise.resolve(push).then(
      () => null,
      (cause) => (cause instanceof Problem ? cause : t("push.failed")),
    );
    const text = (name: string) => String(fields.get(name));
    const hours = { zone: text("zone"), from: text("from"), until: text("until"), days: fields.getAll("days").map(Number) };
    await retryStaff("PUT /v1/agents/me/notifications", { body: { quiet_hours: isQuiet.value ? hours : null } });
    if (await failure) throw await failure;
    onClose();
  };
  return (
    <FormDialog
      title={t("title")}
      action={t("save")}
      disabled={busy.value}
      error={error.value}
      onSubmit={(fields) => void run(() => save(fields))}
      onClose={onClose}
    >
      <div>
        <Checkbox name="push" label={t("push")} defaultChecked={!!push_key && hasPush()} disabled={!push_key || !canPush()} />
        <p class="soft">{t(!push_key ? "push.off" : canPush() ? "push.hint" : "push.unsupported")}</p>
      </div>
      {account && !account.email && <p>{t("email.none")}</p>}
      <div>
        <Checkbox label={t("quiet")} checked={isQuiet.value} onChange={() => (isQuiet.value = !isQuiet.value)} />
        <p class="soft">{t("quiet.hint")}</p>
      </div>
      {isQuiet.value && <QuietFields current={quiet_hours} />}
    </FormDialog>
  );
}

function QuietFields({ current }: { current: QuietHours | null }) {
  const here = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const { zone, from, until, days } = current ?? { zone: here, from: "18:00", until: "08:00", days: [6, 7] };
  const zones = [...new Set([zone, here, ...Intl.supportedValuesOf("timeZone")])];
  return (
    <>
      <div class="quiet-times">
        <Field name="from" type="time" required label={t("quiet.from")} defaultValue={from} />
        <Field name="until" type="time" required label={t("quiet.until")} defaultValue={until} />
      </div>
      <fieldset class="quiet-days">
        <legend class="label">{t("quiet.days")}</legend>
        {DAYS.map((day) => (
          <Checkbox key={day} name="days" value={day} label={dayName(day)} defaultChecked={days.includes(day)} />
        ))}
      </fieldset>
      <Field name="zone" label={t("quiet.zone")} choices={zones.map((value) => ({ value, label: value }))} />
    </>
  );
}
