/** Transfers the conversation to a queue or a colleague, with an optional note. */

import { useSignal } from "@preact/signals";
import { isolate } from "../../i18n/index.ts";
import { choices, serviceOf } from "../../staff/choices.ts";
import { useAvailability } from "../../staff/colleagues.tsx";
import { me } from "../../staff/index.ts";
import { type Choice, Combobox, exactMatch } from "../../staff/parts/Combobox.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, Field, TransferIcon } from "../../ui/index.tsx";
import { transferTargets } from "../collaboration/invitees.ts";
import { Summary } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const AGENT_PREFIX = "agent ";
const QUEUE_PREFIX = "queue ";
const STEP_PREFIX = "step ";

const stepsOf = (service: string): Choice[] =>
  (serviceOf(service)?.steps ?? []).map(({ step, title }) => ({
    value: STEP_PREFIX + step,
    label: title,
    group: tDesk("transfer.step"),
  }));

function targetOf(chosen: string, returns: boolean) {
  if (chosen.startsWith(STEP_PREFIX)) return { step: chosen.slice(STEP_PREFIX.length), return: returns };
  return chosen.startsWith(AGENT_PREFIX)
    ? { agent: chosen.slice(AGENT_PREFIX.length) }
    : { queue: chosen.slice(QUEUE_PREFIX.length) };
}

export const TRANSFER_MENU_ID = "transfer";

export function Transfer({ conversation }: { conversation: Conversation }) {
  const text = useSignal("");
  const error = useSignal("");
  const note = conversation.draft("transfer");
  const returns = useSignal(true);
  const isOpen = useSignal(false);
  const emptyText = useAvailability(text.value, isOpen.value);
  const staff = transferTargets(choices.value, me.value?.agent);
  const ofKind = (kind: string) => staff.filter(({ value }) => value.startsWith(kind));
  const all = [...ofKind(QUEUE_PREFIX), ...stepsOf(conversation.facts.value.service), ...ofKind(AGENT_PREFIX)];
  const hasSteps = all.some(({ value }) => value.startsWith(STEP_PREFIX));
  const submit = (form: HTMLFormElement) => {
    // Values are read from the form, so that they count even if no input event reported them.
    const fields = new FormData(form);
    const typed = String(fields.get("target") ?? "").trim();
    const choice =
      exactMatch(all, typed) ?? all.find(({ value }) => value.slice(QUEUE_PREFIX.length).toLowerCase() === typed.toLowerCase());
    if (!choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      error.value = tDesk("transfer.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }
    const target = targetOf(choice.value, returns.value);
    conversation.dropRejected("transfer");
    if (note.value.trim()) conversation.model.thread.post({ op: "note", text: note.value.trim() });
    conversation.model.thread.post({ op: "transfer", ...target });
    note.value = "";
    text.value = "";
    error.value = "";
    form.closest<HTMLElement>("[popover]")?.hidePopover();
  };
  return (
    <Menu
      id={TRANSFER_MENU_ID}
      label={tDesk("transfer.go")}
      icon={TransferIcon}
      showsLabel
      form
      onToggle={(open) => {
        isOpen.value = open;
        if (!open) [text.value, error.value] = ["", ""];
      }}
    >
      <form
        class="transfer"
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        <Combobox
          name="target"
          label={tDesk(hasSteps ? "transfer.toOrStep" : "transfer.to")}
          emptyText={emptyText}
          choices={all}
          text={text.value}
          onText={(next) => {
            text.value = next;
            error.value = "";
          }}
          error={error.value}
        />
        <p class="availability" role="status">
          {exactMatch(staff, text.value)?.warning}
        </p>
        {exactMatch(all, text.value)?.value.startsWith(STEP_PREFIX) && (
          <label class="row">
            <input
              type="checkbox"
              checked={returns.value}
              onChange={({ currentTarget }) => (returns.value = currentTarget.checked)}
            />
            {tDesk("transfer.return")}
          </label>
        )}
        <Field
          label={tDesk("transfer.note")}
          name="word"
          lines={2}
          value={note.value}
          onInput={({ currentTarget }: { currentTarget: { value: string } }) => (note.value = currentTarget.value)}
        />
        {conversation.hasAssistModel && isOpen.value && (
          <Summary session={conversation.session} note={note} isAutomatic isTemporary />
        )}
        <Button type="submit" primary>
          {tDesk("transfer.go")}
        </Button>
      </form>
    </Menu>
  );
}
