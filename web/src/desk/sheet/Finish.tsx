/** Completes a conversation: with one click, or with an outcome and a note. */

import { useSignal } from "@preact/signals";
import { isolate, t } from "../../i18n/index.ts";
import { choices, resultName, serviceOf } from "../../staff/choices.ts";
import { type Choice, Choose, meant } from "../../staff/parts/Choose.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { BlockIcon, Button, CheckIcon, DownIcon, Field } from "../../ui/index.tsx";
import { keyOf } from "../commands/keys.ts";
import { Summary } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

export const FINISH = "finish";

function results(service: string): Choice[] {
  const own = choices.value?.services.find((one) => one.service === service)?.dispositions ?? [];
  return own.map((code) => ({ value: code, label: resultName(code) }));
}

export const FINISH_MENU = "finish-menu";

export function Complete({ one }: { one: Conversation }) {
  return (
    <span class="own complete">
      <Button small icon={CheckIcon} aria-label={tDesk("finish.go")} disabled={one.isPending("conclude")} onClick={submitFinish}>
        <span class="word">{tDesk("finish.go")}</span>
      </Button>
      <Menu id={FINISH_MENU} label={tDesk("finish.long")} icon={DownIcon} form>
        <Finish one={one} />
      </Menu>
    </span>
  );
}

/** Includes an outcome or a note that was entered earlier. */
export const submitFinish = (): void => document.querySelector<HTMLFormElement>(`#${FINISH}`)?.requestSubmit();

export function Finish({ one }: { one: Conversation }) {
  const { service, disposition, phase } = one.facts.value;
  const trouble = useSignal("");
  const all = results(service);
  const result = one.draft("result");
  const note = one.draft("finish");
  const isOnItsWay = one.isPending("conclude");
  const submit = (form: HTMLFormElement) => {
    const typed = String(new FormData(form).get("disposition") ?? "").trim();
    const choice = meant(all, typed);
    form.closest<HTMLElement>("[popover]")?.togglePopover(!!typed && all.length > 0 && !choice);
    if (typed && all.length && !choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      trouble.value = tDesk("finish.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }

    const code = choice?.value ?? typed;
    const text = String(new FormData(form).get("note") ?? "").trim();
    one.complete({ ...(code ? { disposition: code } : {}), ...(text ? { note: text } : {}) });
  };
  return (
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
      {one.hasModel && <Summary session={one.session} note={note} isAutomatic={phase === "wrap-up"} />}
      <Button type="submit" primary icon={CheckIcon} disabled={isOnItsWay}>
        {isOnItsWay ? t("talk.sending") : tDesk("finish.go")} <kbd>{keyOf("finish")}</kbd>
      </Button>
      {serviceOf(service)?.inbox && (
        <div class="row">
          <Button bare small disabled={isOnItsWay} popovertarget={FINISH_MENU} onClick={() => one.complete({ dismiss: true })}>
            {tDesk("finish.noReply")}
          </Button>
          <Button
            bare
            small
            icon={BlockIcon}
            disabled={isOnItsWay}
            popovertarget={FINISH_MENU}
            onClick={() => one.complete({ spam: true })}
          >
            {tDesk("finish.spam")}
          </Button>
        </div>
      )}
    </form>
  );
}
