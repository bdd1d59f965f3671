/** The open conversation: what was said, what is on its way, and where the next word is written. */

import { Pending, Timeline, TypingIndicator, Uploads } from "../../conversation/index.ts";
import { originalNotice, whisperLabel } from "../../conversation/staff.ts";
import { clockTime, duration, isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { queueTitle, serviceTitle } from "../../staff/choices.ts";
import { authorOf } from "../../staff/describe.ts";
import { asOf, isCurrent, now } from "../../staff/index.ts";
import type { OutboxEntry } from "../../transport/index.ts";
import { Button, EyeOffIcon, OfflineIcon, RightIcon, UnverifiedIcon } from "../../ui/index.tsx";
import { customerName, tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { Done } from "./Done.tsx";
import { describeOnDesk } from "./describe.ts";
import { More } from "./More.tsx";
import { Past } from "./Past.tsx";
import { Transfer } from "./Transfer.tsx";
import { Write } from "./Write.tsx";

import "./sheet.css";

interface SheetProps {
  desk: Desk;
  one: Conversation;
  onList: () => void;
  onPerson: () => void;
}

/** What a refused write was, for those that have no text. */
const WRITES: Record<string, Parameters<typeof tDesk>[0]> = {
  transfer: "transfer.go",
  conclude: "finish.go",
  leave: "more.leave",
  close: "more.close",
  note: "notes.title",
};

export function Sheet({ desk, one, onList, onPerson }: SheetProps) {
  const { model } = one;
  const { nick, service, queue, phase, audience } = one.facts.value;
  const name = customerName(nick);
  const isServing = phase === "open" && audience === "all";
  const waiting = desk.order.value.waiting.length;
  const where = [service && serviceTitle(service), queue && queueTitle(queue)].filter(
    (part, at, all) => part && all.indexOf(part) === at,
  );
  return (
    <section class="sheet" aria-label={tDesk("sheet.title", { name })}>
      <header>
        <Button bare small class="back" aria-label={tDesk("sheet.back", { count: waiting })} onClick={onList}>
          <RightIcon class="back-arrow" /> {waiting || ""}
        </Button>
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <span class="soft cut grow">{where.join(", ")}</span>
        {isServing && <Transfer one={one} />}
        {phase === "open" && <More one={one} isServing={isServing} />}
        <Button small class="fold" icon={UnverifiedIcon} onClick={onPerson}>
          {tDesk("person.title")}
        </Button>
      </header>
      {one.past.value ? (
        <Past one={one} past={one.past.value} />
      ) : (
        <Timeline
          model={model}
          describe={describeOnDesk}
          author={authorOf}
          whisper={(row, of) => whisperLabel(row.event, of)}
          original={originalNotice}
          unread={one.fresh.value}
        >
          <TypingIndicator model={model} />
          <Pending
            model={model}
            explain={staffErrorText}
            describeWrite={({ frame }) => (WRITES[frame.op] ? tDesk(WRITES[frame.op] as "finish.go") : frame.op)}
            onEdit={(text, entry) => one.writeAgain(text, entry)}
            actions={(entry) => <Again one={one} entry={entry} />}
          />
          <Uploads model={model} />
        </Timeline>
      )}
      <Notices one={one} />
      {phase === "open" ? (
        <Write desk={desk} one={one} name={name} />
      ) : (
        <Done desk={desk} one={one} name={name} onFinish={onPerson} />
      )}
    </section>
  );
}

/** Refusals that the same text would meet again. */
const FOR_GOOD = [410, 413, 422];

/** What was refused can be sent once more; what has not left the page yet can be taken back. */
function Again({ one, entry }: { one: Conversation; entry: OutboxEntry }) {
  const { state, tried, frame, refusal } = entry;
  if (frame.op !== "send") return null;
  if (state === "refused" && !FOR_GOOD.includes(refusal?.status ?? 0)) {
    return (
      <Button small onClick={() => one.model.resend(entry)}>
        {tDesk("pending.again")}
      </Button>
    );
  }
  if (state !== "sending" || tried) return null;
  return (
    <Button bare small onClick={() => one.writeAgain(one.model.withdraw(entry), entry)}>
      {tDesk("pending.back")}
    </Button>
  );
}

/** What changes how one works just now: no connection, a chat that is about to close, a silent customer. */
function Notices({ one }: { one: Conversation }) {
  const { closesAt, phase, here, customer, nick } = one.facts.value;
  const left = closesAt ? Math.max(0, (Date.parse(closesAt) - now.value) / 1000) : 0;
  if (!isCurrent.value) {
    return (
      <p class="notice" role="status">
        <OfflineIcon />
        <span>
          <b>{tDesk("lost.since", { time: clockTime(asOf.value) })}</b> {tDesk("lost.writeOn")}
        </span>
      </p>
    );
  }
  if (phase !== "open") return null;
  if (closesAt) return <p class="notice">{tDesk("sheet.closes", { time: duration(left) })}</p>;
  if (here.get(customer)?.away) {
    return (
      <p class="notice quiet">
        <EyeOffIcon />
        {tDesk("sheet.away", { name: isolate(customerName(nick)) })}
      </p>
    );
  }
  return null;
}
