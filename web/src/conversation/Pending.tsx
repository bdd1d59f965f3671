/** Unsent and rejected writes. A rejected one shows the reason and can be edited or discarded. */

import type { ComponentChildren } from "preact";
import type { OutboxEntry } from "../../client/src/index.ts";
import type { ProblemDetails } from "../api/index.ts";
import { errorText, t } from "../i18n/index.ts";
import { Button, ClockIcon } from "../ui/index.tsx";
import { introText } from "./content/answers.ts";
import type { ConversationView } from "./model.ts";
import { LinkedText } from "./text/Text.tsx";

interface PendingProps {
  model: ConversationView;
  /** Returns the text of a rejected message to the composer. */
  onEdit: (text: string, entry: OutboxEntry) => void;
  /** Staff pages pass `staffErrorText`. */
  explain?: (problem: ProblemDetails, entry: OutboxEntry) => string;
  /** Labels a rejected write that has no text, such as "Transfer". */
  describeWrite?: (entry: OutboxEntry) => string;
  /** Extra buttons beside a write. */
  actions?: (entry: OutboxEntry) => ComponentChildren;
  id?: string;
}

export function Pending({ model, onEdit, explain = errorText, describeWrite = () => "", actions, id }: PendingProps) {
  const entries = model.outbox.value.filter(
    ({ frame, state }) => frame.op === "send" || frame.op === "note" || (state === "refused" && frame.kind !== "read"),
  );
  return (
    <div class="pending" id={id} role="group" aria-label={t("talk.pending")}>
      {entries.map((entry) => {
        const text = entry.frame.text ?? describeWrite(entry);
        const isRejected = entry.state === "refused";
        return (
          <div key={entry.frame.id} class={`message mine last ${entry.state}`} data-id={entry.frame.id}>
            <div class="what" {...(isRejected ? { tabIndex: 0 } : {})}>
              <p class="text" dir="auto">
                <LinkedText text={entry.frame.content ? introText(text, entry.frame.content) : text} />
              </p>
            </div>
            {isRejected ? (
              <Rejection entry={entry} reason={explain(entry.refusal ?? {}, entry)} model={model} onEdit={onEdit} />
            ) : (
              <span class="at state">
                <ClockIcon size="small" />
                {t("talk.sending")}
              </span>
            )}
            {actions?.(entry)}
          </div>
        );
      })}
    </div>
  );
}

function Rejection({
  entry,
  reason,
  model,
  onEdit,
}: { entry: OutboxEntry; reason: string } & Pick<PendingProps, "model" | "onEdit">) {
  return (
    <div class="why" role="alert">
      <p>{reason}</p>
      {entry.frame.text !== undefined && (
        <Button class="take-back" onClick={() => onEdit(model.withdraw(entry), entry)}>
          {t("talk.takeBack")}
        </Button>
      )}
      <Button bare class="throw-away" onClick={() => model.withdraw(entry)}>
        {t("talk.throwAway")}
      </Button>
    </div>
  );
}
