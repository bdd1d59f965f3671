/** Invites a colleague or a queue to a consult or conference. */

import { useSignal } from "@preact/signals";
import type { ConsultMode } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { choices } from "../../staff/choices.ts";
import { useAvailability } from "../../staff/colleagues.tsx";
import { me, retryStaff } from "../../staff/index.ts";
import { filterChoices } from "../../staff/parts/Combobox.tsx";
import { FormDialog, Option } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { colleagueErrorText, type Invitee, invitees } from "./invitees.ts";

const MODES = ["consult", "conference"] as const;
/** Rows shown at once; typing finds the others. */
const ROWS_MAX = 50;

export function InviteDialog({ conversation, onClose }: { conversation: Conversation; onClose: () => void }) {
  const text = useSignal("");
  const chosen = useSignal("");
  const mode = useSignal<ConsultMode>("consult");
  const note = conversation.draft("invite");
  const { busy, error, run } = useAction(colleagueErrorText);
  const facts = conversation.facts.value;
  const emptyText = useAvailability(text.value, true, facts.unit);
  const found = filterChoices(invitees(choices.value, facts, me.value?.agent ?? ""), text.value).slice(0, ROWS_MAX);
  const enabled = found.filter(({ disabled }) => !disabled);
  // A search selects its best match, so that typing a name and pressing Enter is enough.
  const selected = enabled.find(({ value }) => value === chosen.value) ?? (text.value.trim() ? enabled[0] : undefined);
  const invite = async ({ target }: Invitee) => {
    const body = { id: uid(), ...target, mode: mode.value, ...(note.value.trim() ? { note: note.value.trim() } : {}) };
    if (!(await run(() => retryStaff("POST /v1/sessions/{session}/consults", { path: { session: conversation.session }, body }))))
      return;
    note.value = "";
    onClose();
  };
  return (
    <FormDialog
      title={tDesk("invite.long")}
      action={tDesk("invite.go")}
      disabled={!selected || busy.value}
      error={error.value}
      onSubmit={() => selected && void invite(selected)}
      onClose={onClose}
    >
      <Field
        label={tDesk("invite.find")}
        autocomplete="off"
        onInput={({ currentTarget }) => (text.value = currentTarget.value)}
      />
      <fieldset class="options">
        <legend class="unseen">{tDesk("invite.whom")}</legend>
        <div class="scrolls">
          {found.map((invitee) => (
            <Option
              key={invitee.value}
              name="invitee"
              value={invitee.value}
              checked={invitee === selected}
              disabled={invitee.disabled}
              detail={invitee.hint}
              status={invitee.status}
              onSelect={() => (chosen.value = invitee.value)}
            >
              {invitee.label}
            </Option>
          ))}
          {found.length === 0 && <p class="soft">{emptyText}</p>}
        </div>
      </fieldset>
      <fieldset class="options">
        <legend>{tDesk("invite.mode")}</legend>
        {MODES.map((value) => (
          <Option
            key={value}
            name="mode"
            value={value}
            checked={mode.value === value}
            detail={tDesk(`invite.${value}Hint`, { name: isolate(conversation.name) })}
            onSelect={() => (mode.value = value)}
          >
            {tDesk(`invite.${value}`)}
          </Option>
        ))}
      </fieldset>
      <Field
        label={tDesk("invite.note")}
        lines={2}
        value={note.value}
        onInput={({ currentTarget }) => (note.value = currentTarget.value)}
      />
    </FormDialog>
  );
}
