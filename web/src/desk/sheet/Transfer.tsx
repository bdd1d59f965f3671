/** Hands the conversation to another queue or to a colleague, with a word for whoever takes it. */

import { useSignal } from "@preact/signals";
import { isolate } from "../../i18n/index.ts";
import { choices, queueTitle, serviceOf } from "../../staff/choices.ts";
import { me } from "../../staff/index.ts";
import { type Choice, Choose, meant } from "../../staff/parts/Choose.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, Field, TransferIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const AGENT = "agent ";
const QUEUE = "queue ";
const STEP = "step ";

/** Queues and colleagues in one list; what they are stands before the name, for both may be called alike. */
function targets(service: string): Choice[] {
  const { value } = choices;
  if (!value) return [];
  const queues = value.queues.map(({ queue }) => ({
    value: QUEUE + queue,
    label: queueTitle(queue),
    group: tDesk("transfer.queue"),
  }));
  const agents = value.agents
    .filter(({ agent }) => agent !== me.value?.agent)
    .map(({ agent, nick, queues: own }) => ({
      value: AGENT + agent,
      label: nick || agent,
      hint: [nick && nick !== agent && agent, own.map(queueTitle).join(", ")].filter(Boolean).join(" · "),
      group: tDesk("transfer.colleague"),
    }));
  const steps = (serviceOf(service)?.steps ?? []).map(({ step, title }) => ({
    value: STEP + step,
    label: title,
    group: tDesk("transfer.step"),
  }));
  return [...queues, ...steps, ...agents];
}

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
  const all = targets(one.facts.value.service);
  const hasSteps = all.some(({ value }) => value.startsWith(STEP));
  const submit = (form: HTMLFormElement) => {
    // Read from the form, so that it counts however it came there.
    const fields = new FormData(form);
    const typed = String(fields.get("target") ?? "").trim();
    const choice = meant(all, typed) ?? all.find(({ value }) => value.slice(QUEUE.length).toLowerCase() === typed.toLowerCase());
    if (all.length && !choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      trouble.value = tDesk("transfer.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }
    const chosen = choice?.value ?? `${fields.get("kind")} ${typed}`;
    const target = targetOf(chosen, returns.value);
    one.forget("transfer");
    if (note.value.trim()) one.model.thread.post({ op: "note", text: note.value.trim() });
    one.model.thread.post({ op: "transfer", ...target });
    note.value = "";
    text.value = "";
    trouble.value = "";
    form.closest<HTMLElement>("[popover]")?.hidePopover();
  };
  return (
    <Menu id={TRANSFER} label={tDesk("transfer.go")} icon={TransferIcon} worded form>
      <form
        class="transfer"
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        {!choices.value && (
          <Field
            label={tDesk("transfer.kind")}
            name="kind"
            choices={[
              { value: "queue", label: tDesk("transfer.queue") },
              { value: "agent", label: tDesk("transfer.colleague") },
            ]}
          />
        )}
        <Choose
          name="target"
          label={tDesk(hasSteps ? "transfer.toOrStep" : choices.value ? "transfer.to" : "transfer.name")}
          choices={all}
          text={text.value}
          onText={(next) => {
            text.value = next;
            trouble.value = "";
          }}
          trouble={trouble.value}
        />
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
        <Button type="submit" primary>
          {tDesk("transfer.go")}
        </Button>
      </form>
    </Menu>
  );
}
