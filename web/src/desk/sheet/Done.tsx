/** In place of the composer, when nothing more can be said: what is left to do, and who waits next. */

import { useEffect, useRef } from "preact/hooks";
import { dayAndTime, isolate } from "../../i18n/index.ts";
import { resultName } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";

interface DoneProps {
  desk: Desk;
  one: Conversation;
  name: string;
  /** Opens what lies beside the conversation in a narrow window, where it is finished. */
  onFinish: () => void;
}

export function Done({ desk, one, name, onFinish }: DoneProps) {
  const { phase } = one.facts.value;
  if (phase === "taking") return <p class="done">{tDesk("done.taking", { name: isolate(name) })}</p>;
  if (phase === "wrap-up") {
    return (
      <div class="done row">
        <span class="grow">{tDesk("done.file")}</span>
        <Button primary class="fold" onClick={onFinish}>
          {tDesk("finish.go")}
        </Button>
      </div>
    );
  }
  return <Finished desk={desk} one={one} />;
}

function Finished({ desk, one: { session, facts } }: { desk: Desk; one: Conversation }) {
  const { disposition, parked, nick } = facts.value;
  const isUnread = desk.workbins.find(session)?.unread;
  const result = disposition ? tDesk("done.as", { result: isolate(resultName(disposition)) }) : tDesk("done.done");
  const box = useRef<HTMLDivElement>(null);
  // The form that was sent is gone, so the keyboard goes on here; it is taken from nowhere else.
  useEffect(() => {
    if (document.activeElement === document.body) box.current?.querySelector("button")?.focus();
  }, []);
  const next = desk.conversations.value.get(desk.order.value.waiting[0] ?? "");
  return (
    <div ref={box} class="done row">
      <span class="grow">
        {parked
          ? tDesk("done.parked", { due: dayAndTime(parked.due) })
          : isUnread
            ? tDesk("workbin.wrote", { name: isolate(customerName(nick, session)) })
            : result}
      </span>
      {next && (
        <Button primary onClick={() => desk.choose(next.session)}>
          {tDesk("done.next", { name: isolate(next.name) })}
        </Button>
      )}
      <Button onClick={() => desk.close(session)}>{tDesk("done.close")}</Button>
      {(parked || isUnread) && (
        <Button disabled={desk.pulling.value.has(session)} onClick={() => void desk.pull(session)}>
          {tDesk("workbin.resume")}
        </Button>
      )}
    </div>
  );
}
