/** Completes a conversation: with one click, or with an outcome and a note. */

import { useSignal } from "@preact/signals";
import { isolate, t } from "../../i18n/index.ts";
import { choices, dispositionTitle, serviceOf } from "../../staff/choices.ts";
import { type Choice, Combobox, exactMatch } from "../../staff/parts/Combobox.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { BlockIcon, Button, CheckIcon, DownIcon, Field } from "../../ui/index.tsx";
import { keyOf } from "../commands/keys.ts";
import { Summary } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

export const FINISH_FORM_ID = "finish";

function dispositionChoices(service: string): Choice[] {
  const own = choices.value?.services.find((one) => one.service === service)?.dispositions ?? [];
  return own.map((code) => ({ value: code, label: dispositionTitle(code) }));
}

export const FINISH_MENU_ID = "finish-menu";

export function Complete({ conversation }: { conversation: Conversation }) {
  return (
    <span class="own complete">
      <Button
        small
        icon={CheckIcon}
        aria-label={tDesk("finish.go")}
        disabled={conversation.isPending("conclude")}
        onClick={submitFinish}
      >
        <span class="word">{tDesk("finish.go")}</span>
      </Button>
      <Menu id={FINISH_MENU_ID} label={tDesk("finish.long")} icon={DownIcon} form>
        <FinishForm conversation={conversation} />
      </Menu>
    </span>
  );
}

/** Includes an outcome or a note that was entered earlier. */
export const submitFinish = (): void => document.querySelector<HTMLFormElement>(`#${FINISH_FORM_ID}`)?.requestSubmit();

export function FinishForm({ conversation }: { conversation: Conversation }) {
  const { service, disposition, phase } = conversation.facts.value;
  const error = useSignal("");
  const all = dispositionChoices(service);
  const result = conversation.draft("result");
  const note = conversation.draft("finish");
  const isPending = conversation.isPending("conclude");
  const submit = (form: HTMLFormElement) => {
    const typed = String(new FormData(form).get("disposition") ?? "").trim();
    const choice = exactMatch(all, typed);
    form.closest<HTMLElement>("[popover]")?.togglePopover(!!typed && all.length > 0 && !choice);
    if (typed && all.length && !choice) {
      const names = all.map(({ label }) => isolate(label)).slice(0, 8);
      error.value = tDesk("finish.unknown", { name: isolate(typed), names: names.join(", ") });
      return;
    }

    const code = choice?.value ?? typed;
    const text = String(new FormData(form).get("note") ?? "").trim();
    conversation.complete({ ...(code ? { disposition: code } : {}), ...(text ? { note: text } : {}) });
  };
  return (
    <form
      id={FINISH_FORM_ID}
      class="conclude"
      onSubmit={(sent) => {
        sent.preventDefault();
        submit(sent.currentTarget);
      }}
    >
      <Combobox
        name="disposition"
        label={tDesk("finish.result")}
        choices={all}
        text={result.value}
        hint={disposition && dispositionTitle(disposition)}
        onText={(next) => {
          result.value = next;
          error.value = "";
        }}
        error={error.value}
      />
      <Field
        label={tDesk("finish.note")}
        name="note"
        lines={2}
        value={note.value}
        onInput={({ currentTarget }: { currentTarget: { value: string } }) => (note.value = currentTarget.value)}
      />
      {conversation.hasAssistModel && <Summary session={conversation.session} note={note} isAutomatic={phase === "wrap-up"} />}
      <Button type="submit" primary icon={CheckIcon} disabled={isPending}>
        {isPending ? t("talk.sending") : tDesk("finish.go")} <kbd>{keyOf("finish")}</kbd>
      </Button>
      {serviceOf(service)?.inbox && (
        <div class="row">
          <Button
            bare
            small
            disabled={isPending}
            popovertarget={FINISH_MENU_ID}
            onClick={() => conversation.complete({ dismiss: true })}
          >
            {tDesk("finish.noReply")}
          </Button>
          <Button
            bare
            small
            icon={BlockIcon}
            disabled={isPending}
            popovertarget={FINISH_MENU_ID}
            onClick={() => conversation.complete({ spam: true })}
          >
            {tDesk("finish.spam")}
          </Button>
        </div>
      )}
    </form>
  );
}
