/** What is on its way, and what was refused: with the reason, and a way to take the text back. */

import type { ComponentChildren } from "preact";
import { refused, say } from "../i18n/index.ts";
import type { Entry } from "../transport/index.ts";
import { Button, ClockIcon } from "../ui/index.tsx";
import { lead } from "./content/answers.ts";
import type { Talk } from "./model.ts";
import { Linked } from "./text/Text.tsx";

interface PendingProps {
  talk: Talk;
  /** The text of a refused message goes back to where it can be changed. */
  onTakeBack: (text: string, entry: Entry) => void;
  /** Words for a refusal; staff pages give `refusedStaff`. */
  explain?: typeof refused;
  /** What a write without text was, for its refusal: "Transfer". */
  nameOfWrite?: (entry: Entry) => string;
  /** More that can be done with a write, beside it. */
  acts?: (entry: Entry) => ComponentChildren;
  id?: string;
}

export function Pending({ talk, onTakeBack, explain = refused, nameOfWrite = () => "", acts, id }: PendingProps) {
  const entries = talk.outbox.value.filter(
    ({ frame, state }) => frame.op === "send" || (state === "refused" && frame.kind !== "read"),
  );
  return (
    <div class="pending" id={id} role="group" aria-label={say("talk.pending")}>
      {entries.map((entry) => {
        const text = entry.frame.text ?? nameOfWrite(entry);
        const isRefused = entry.state === "refused";
        return (
          <div key={entry.frame.id} class={`message mine last ${entry.state}`} data-id={entry.frame.id}>
            <div class="what" {...(isRefused ? { tabIndex: 0 } : {})}>
              <p class="text" dir="auto">
                <Linked text={entry.frame.content ? lead(text, entry.frame.content) : text} />
              </p>
            </div>
            {isRefused ? (
              <Refused entry={entry} why={explain(entry.refusal ?? {})} talk={talk} onTakeBack={onTakeBack} />
            ) : (
              <span class="at state">
                <ClockIcon size="small" />
                {say("talk.sending")}
              </span>
            )}
            {acts?.(entry)}
          </div>
        );
      })}
    </div>
  );
}

function Refused({ entry, why, talk, onTakeBack }: { entry: Entry; why: string } & Pick<PendingProps, "talk" | "onTakeBack">) {
  return (
    <div class="why" role="alert">
      <p>{why}</p>
      {entry.frame.text !== undefined && (
        <Button class="take-back" onClick={() => onTakeBack(talk.takeBack(entry), entry)}>
          {say("talk.takeBack")}
        </Button>
      )}
      <Button bare class="throw-away" onClick={() => talk.takeBack(entry)}>
        {say("talk.throwAway")}
      </Button>
    </div>
  );
}
