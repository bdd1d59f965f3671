/** Transfers the conversation to a queue or a colleague, with an optional note. */

import { useSignal } from "@preact/signals";
import { isolate } from "../../i18n/index.ts";
import { choices, serviceOf } from "../../staff/choices.ts";
import { useAvailability } from "../../staff/colleagues.tsx";
import { me } from "../../staff/index.ts";
import { type Choice, Choose, meant } from "../../staff/parts/Choose.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, Field, TransferIcon } from "../../ui/index.tsx";
import { transferTargets } from "../collaboration/invitees.ts";
import { Summary } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const AGENT = "agent ";
const QUEUE = "queue ";
const STEP = "step ";

const stepsOf = (service: string): Choice[] =>
  (serviceOf(service)?.steps ?? []).map(({ step, title }) => ({
    value: STEP + step,
    label: title,
    group: tDesk("transfer.step"),
  }));

function targetOf(chosen: string, returns: boolean) {
  if (chosen.startsWith(STEP)) return { step: chosen.slice(STEP.length), return: returns };
  return chosen.startsWith(AGENT) ? { agent: chosen.slice(AGENT.length) } : { queue: chosen.slice(QUEUE.length) };
}

export const TRANSFER = "transfer";

export function Transfer({ one }: { one: Conversation }) {
  const text = useSignal("");
  const trouble = useSignal("");
  const note = one.draft("transfer");
  const returns = useSignal(true);
  const isOpen = useSignal(false);
  const empty = useAvailability(text.value, isOpen.value);
  const staff = transferTargets(choices.value, me.value?.agent);
  const ofKind = (kind: string) => staff.filter(({ value }) => value.startsWith(kind));
  const all = [...ofKind(QUEUE), ...stepsOf(one.facts.value.service), ...ofKind(AGENT)];
  const hasSteps = all.some(({ value }) => value.startsWith(STEP));
  const submit = (form: HTMLFormElement) => {
    // Values are read from the form, so that they count even if no input event reported them.
    const fields = new FormData(form);
    const typed = String(fields.get("target") ?? "").trim();
    const choice = meant(all, typed) ?? all.find(({ value }) => value.slice(QUEUE.length).toLowerCase() === typed.toLowerCase());
    if (!choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      trouble.value = tDesk("transfer.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }
    const target = targetOf(choice.value, returns.value);
    one.forget("transfer");
    if (note.value.trim()) one.model.thread.post({ op: "note", text: note.value.trim() });
    one.model.thread.post({ op: "transfer", ...target });
    note.value = "";
    text.value = "";
    trouble.value = "";
    form.closest<HTMLElement>("[popover]")?.hidePopover();
  };
  return (
    <Menu
      id={TRANSFER}
      label={tDesk("transfer.go")}
      icon={TransferIcon}
      worded
      form
      onToggle={(open) => {
        isOpen.value = open;
        if (!open) [text.value, trouble.value] = ["", ""];
      }}
    >
      <form
        class="transfer"
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        <Choose
          name="target"
          label={tDesk(hasSteps ? "transfer.toOrStep" : "transfer.to")}
          empty={empty}
          choices={all}
          text={text.value}
          onText={(next) => {
            text.value = next;
            trouble.value = "";
          }}
          trouble={trouble.value}
        />
        <p class="availability" role="status">
          {meant(staff, text.value)?.warning}
        </p>
        {meant(all, text.value)?.value.startsWith(STEP) && (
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
        {one.hasModel && isOpen.value && <Summary session={one.session} note={note} isAutomatic isTemporary />}
        <Button type="submit" primary>
          {tDesk("transfer.go")}
        </Button>
      </form>
    </Menu>
  );
}
