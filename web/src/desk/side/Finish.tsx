/** What came of it, and a word for the next colleague; then the conversation is done. */

import { useSignal } from "@preact/signals";
import { isolate, t } from "../../i18n/index.ts";
import { choices, resultName } from "../../staff/choices.ts";
import { type Choice, Choose, meant } from "../../staff/parts/Choose.tsx";
import { Button, CheckIcon, Field } from "../../ui/index.tsx";
import { keyOf } from "../commands/keys.ts";
import { Summary } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

export const FINISH = "finish";

function results(service: string): Choice[] {
  const own = choices.value?.services.find((one) => one.service === service)?.dispositions ?? [];
  return own.map((code) => ({ value: code, label: resultName(code) }));
}

/** `hidden`: there is nothing to finish yet, or any more. */
export function Finish({ one, hidden }: { one: Conversation; hidden: boolean }) {
  const { service, disposition, phase } = one.facts.value;
  const trouble = useSignal("");
  const all = results(service);
  const result = one.draft("result");
  const note = one.draft("finish");
  const isOnItsWay = one.model.outbox.value.some(({ frame, state }) => frame.op === "conclude" && state !== "refused");
  const submit = (form: HTMLFormElement) => {
    const typed = String(new FormData(form).get("disposition") ?? "").trim();
    const choice = meant(all, typed);
    if (typed && all.length && !choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      trouble.value = tDesk("finish.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }
    one.forget("conclude");
    const code = choice?.value ?? typed;
    const text = String(new FormData(form).get("note") ?? "").trim();
    one.model.thread.post({ op: "conclude", ...(code ? { disposition: code } : {}), ...(text ? { note: text } : {}) });
  };
  return (
    <section hidden={hidden}>
      <h2>{tDesk("finish.title")}</h2>
      <form
        id={FINISH}
        class="conclude"
        onSubmit={(sent) => {
          sent.preventDefault();
          submit(sent.currentTarget);
        }}
      >
        <Choose
          name="disposition"
          label={tDesk("finish.result")}
          choices={all}
          text={result.value}
          hint={disposition && resultName(disposition)}
          onText={(next) => {
            result.value = next;
            trouble.value = "";
          }}
          trouble={trouble.value}
        />
        <Field
          label={tDesk("finish.note")}
          name="note"
          lines={2}
          value={note.value}
          onInput={({ currentTarget }: { currentTarget: { value: string } }) => (note.value = currentTarget.value)}
        />
        {one.hasModel && !hidden && <Summary session={one.session} note={note} isAutomatic={phase === "wrap-up"} />}
        <Button type="submit" icon={CheckIcon} disabled={isOnItsWay}>
          {isOnItsWay ? t("talk.sending") : tDesk("finish.go")} <kbd>{keyOf("finish")}</kbd>
        </Button>
      </form>
    </section>
  );
}
