/** What is asked before a conversation is handed on or closed. */

import { useSignal } from "@preact/signals";
import { isolate } from "../i18n/index.ts";
import { choices, queueTitle } from "../staff/choices.ts";
import { type Choice, Choose, meant } from "../staff/parts/Choose.tsx";
import { Dialog } from "../staff/parts/Dialog.tsx";
import { Button, Field } from "../ui/index.tsx";
import { sayWatch } from "./i18n.ts";
import type { Asks, Floor } from "./state.ts";

export function Dialogs({ floor }: { floor: Floor }) {
  const asks = floor.asks.value;
  if (!asks) return null;
  return asks.what === "hand" ? <HandOn key={asks.session} asks={asks} floor={floor} /> : <Close asks={asks} floor={floor} />;
}

/** Queues and colleagues in one list; what they are stands before the name, for both may be called alike. */
function targets(): Choice[] {
  const queues = choices.value?.queues ?? [];
  const agents = choices.value?.agents ?? [];
  return [
    ...queues.map(({ queue }) => ({ value: `queue ${queue}`, label: queueTitle(queue), group: sayWatch("hand.queue") })),
    ...agents.map(({ agent, nick, queues: own }) => ({
      value: `agent ${agent}`,
      label: nick || agent,
      hint: own.map(queueTitle).join(", "),
      group: sayWatch("hand.colleague"),
    })),
  ];
}

interface AskProps {
  asks: Asks;
  floor: Floor;
}

function HandOn({ asks: { session, name }, floor }: AskProps) {
  const text = useSignal("");
  const trouble = useSignal("");
  const all = targets();
  const close = () => (floor.asks.value = null);
  const submit = (form: HTMLFormElement) => {
    const fields = new FormData(form);
    const typed = String(fields.get("target") ?? "").trim();
    const choice = meant(all, typed);
    if (!choice) {
      trouble.value = sayWatch("hand.unknown", { name: isolate(typed) });
      return;
    }
    const [kind = "", id = ""] = choice.value.split(/ (.*)/s);
    close();
    void floor.handOn(
      session,
      kind === "agent" ? { agent: id } : { queue: id },
      choice.label,
      String(fields.get("word") ?? "").trim(),
    );
  };
  const title = sayWatch("hand.title", { name: isolate(name) });
  return (
    <Dialog label={title} class="ask" onClose={close}>
      <form
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        <h2>{title}</h2>
        <Choose
          name="target"
          label={sayWatch("hand.to")}
          choices={all}
          text={text.value}
          onText={(next) => {
            text.value = next;
            trouble.value = "";
          }}
          trouble={trouble.value}
        />
        <Field label={sayWatch("hand.note")} name="word" lines={2} />
        <div class="row">
          <Button type="submit" main>
            {sayWatch("hand.go")}
          </Button>
          <Button onClick={close}>{sayWatch("dialog.cancel")}</Button>
        </div>
      </form>
    </Dialog>
  );
}

function Close({ asks: { session, name }, floor }: AskProps) {
  const close = () => (floor.asks.value = null);
  const title = sayWatch("close.title", { name: isolate(name) });
  return (
    <Dialog label={title} class="ask" onClose={close}>
      <form
        onSubmit={(sent) => {
          sent.preventDefault();
          close();
          void floor.close(session);
        }}
      >
        <h2>{title}</h2>
        <p>{sayWatch("close.what")}</p>
        <div class="row">
          <Button type="submit" main>
            {sayWatch("act.close")}
          </Button>
          <Button onClick={close}>{sayWatch("dialog.cancel")}</Button>
        </div>
      </form>
    </Dialog>
  );
}
