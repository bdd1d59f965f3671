/** Parks the conversation, with all options. */

import { useSignal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import type { OnDue } from "../../api/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { choices, isLargeCenter, serviceOf, workbins, workbinTitle } from "../../staff/choices.ts";
import { ColleagueField } from "../../staff/colleagues.tsx";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { clock } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { duePresets, localInputValue, MAX_AHEAD_MS } from "./presets.ts";

import "./parking.css";

export function ParkDialog({ conversation, onClose }: { conversation: Conversation; onClose: () => void }) {
  const opened = useMemo(() => clock.now(), []);
  // The dialog covers what arrives from now on.
  const after = useMemo(() => conversation.lastShown, []);
  const parkForMs = (serviceOf(conversation.facts.peek().service)?.park_for_s ?? 0) * 1000;
  const due = useSignal(localInputValue(opened + parkForMs));
  const note = conversation.draft("park");
  const picked = useSignal("");
  const personal =
    choices.value?.agents.filter(({ workbin }) => isLargeCenter.value && workbin).map(({ agent }) => `agent:${agent}`) ?? [];
  const names = new Set([...workbins.value.map(({ workbin }) => workbin), ...personal]);
  const available = [...names].map((value) => ({ value, label: workbinTitle(value) }));
  const chosen = picked.value || available[0]?.value || "";
  const hasChoice = available.length > 1 && !conversation.facts.value.inbox;
  const park = (fields: FormData) => {
    const [workbin, text] = [String(fields.get("workbin") ?? ""), note.value.trim()];
    conversation.park({
      after,
      due: new Date(due.value).toISOString(),
      on_due: fields.get("on_due") as OnDue,
      ...(workbin ? { workbin } : {}),
      ...(text ? { note: text } : {}),
    });
    onClose();
  };
  return (
    <FormDialog title={tDesk("park.long")} action={tDesk("park.go")} onSubmit={park} onClose={onClose}>
      <Field
        label={tDesk("park.due")}
        type="datetime-local"
        required
        min={localInputValue(opened + 60_000)}
        max={localInputValue(opened + MAX_AHEAD_MS)}
        value={due.value}
        onInput={({ currentTarget }) => (due.value = currentTarget.value)}
      />
      <div class="row presets">
        {duePresets(opened).map((preset, at) => (
          <Button key={at} small onClick={() => (due.value = localInputValue(preset))}>
            {dayAndTime(preset, opened)}
          </Button>
        ))}
      </div>
      {hasChoice && !isLargeCenter.value && <Field label={tDesk("park.workbin")} name="workbin" choices={available} />}
      {hasChoice && isLargeCenter.value && (
        <>
          <input type="hidden" name="workbin" value={chosen} />
          <ColleagueField
            label={tDesk("park.workbin")}
            choices={available}
            chosen={workbinTitle(chosen)}
            onChange={(value) => (picked.value = value)}
          />
        </>
      )}
      <Field
        label={tDesk("park.onDue")}
        name="on_due"
        choices={[
          { value: "route", label: tDesk("park.route") },
          { value: "close", label: tDesk("park.close") },
        ]}
      />
      <Field
        label={tDesk("park.note")}
        lines={2}
        value={note.value}
        onInput={({ currentTarget }) => (note.value = currentTarget.value)}
      />
    </FormDialog>
  );
}
