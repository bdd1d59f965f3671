/** The open conversation: what was said, what is on its way, and where the next word is written. */

import type { ProblemDetails } from "../../api/index.ts";
import { ChannelBadge, describeMessageWrite, StaffTimeline, useSessionChannel } from "../../channels/index.ts";
import { Pending, TypingIndicator, Uploads } from "../../conversation/index.ts";
import { clockTime, duration, isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { availableTags, hasLevel3, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { isLeftMessage } from "../../staff/deferral.ts";
import { asOf, isCurrent, now } from "../../staff/index.ts";
import { Tags } from "../../staff/parts/Tags.tsx";
import type { OutboxEntry } from "../../transport/index.ts";
import {
  AddPersonIcon,
  Button,
  EyeOffIcon,
  MailIcon,
  OfflineIcon,
  RightIcon,
  TrayIcon,
  UnverifiedIcon,
  WarningIcon,
} from "../../ui/index.tsx";
import { colleagueErrorText } from "../collaboration/invitees.ts";
import { InviteDialog, ParkDialog, Translation } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import { Thread } from "../parking/Thread.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { isOverdue, isServing } from "../state/facts.ts";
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
  /** Absent if there is no list to return to. */
  onList?: () => void;
  onPerson: () => void;
}

/** What a refused write was, for those that have no text. */
const WRITES: Record<string, Parameters<typeof tDesk>[0]> = {
  transfer: "transfer.go",
  conclude: "finish.go",
  leave: "more.leave",
  close: "more.close",
  note: "notes.title",
  accept: "offer.accept",
  consult: "invite.go",
  end_consult: "colleague.remove",
  park: "park.go",
  tags: "tags.title",
};

const explain = (problem: ProblemDetails, { frame }: OutboxEntry): string =>
  frame.op === "consult" || frame.op === "transfer" ? colleagueErrorText(problem) : staffErrorText(problem);

function describeWrite(entry: OutboxEntry): string {
  const key = WRITES[entry.frame.op];
  return describeMessageWrite(entry) ?? (key ? tDesk(key) : entry.frame.op);
}

export const TAGS = "conversation-tags";

export function Sheet({ desk, one, onList, onPerson }: SheetProps) {
  const { model } = one;
  const { service, queue, phase, invitedAs, thread, audience, data } = one.facts.value;
  const channel = useSessionChannel(model);
  const canWrite = phase === "open" && audience === "all";
  const quote = (seq: number) => {
    one.to.value = "all";
    one.draft("quote").value = String(seq);
    document.getElementById("write")?.focus();
  };
  const { name } = one;
  const serves = isServing(one.facts.value);
  const closeDialog = () => (one.dialog.value = null);
  const waiting = desk.order.value.waiting.length;
  const where = [service && serviceTitle(service), queue && queueTitle(queue)].filter(
    (part, at, all) => part && all.indexOf(part) === at,
  );
  return (
    <section class="sheet" aria-label={tDesk("sheet.title", { name })}>
      <header>
        {onList && (
          <Button bare small class="back" aria-label={tDesk("sheet.back", { count: waiting })} onClick={onList}>
            <RightIcon class="back-arrow" /> {waiting || ""}
          </Button>
        )}
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <ChannelBadge channel={one.facts.value.channel} />
        {isLeftMessage(data) && <span class="left-message">{tDesk("sheet.leftMessage")}</span>}
        <span class="soft cut grow">{where.join(", ")}</span>
        {serves && hasLevel3() && (
          <Button bare small icon={AddPersonIcon} title={tDesk("invite.long")} onClick={() => (one.dialog.value = "invite")}>
            <span class="word extra">{tDesk("invite.go")}</span>
          </Button>
        )}
        {serves && <Transfer one={one} />}
        {one.canPark && (
          <Button bare small icon={TrayIcon} title={tDesk("park.long")} onClick={() => (one.dialog.value = "park")}>
            <span class="word extra">{tDesk("park.go")}</span>
          </Button>
        )}
        {phase === "open" && invitedAs && (
          <Button small onClick={() => one.leave()}>
            {tDesk(`colleague.leave.${invitedAs}`)}
          </Button>
        )}
        {phase === "open" && !invitedAs && <More one={one} isServing={serves} />}
        <Button small class="fold" icon={UnverifiedIcon} onClick={onPerson}>
          {tDesk("person.title")}
        </Button>
      </header>
      <ConversationTags one={one} />
      {thread && <Thread one={one} thread={thread} />}
      {one.past.value ? (
        <Past one={one} past={one.past.value} />
      ) : (
        <StaffTimeline
          model={model}
          describe={describeOnDesk}
          canWrite={canWrite}
          onQuote={canWrite && channel?.capabilities?.quotes ? quote : undefined}
          Below={one.hasModel ? Translation : undefined}
          unread={one.fresh.value}
        >
          <TypingIndicator model={model} />
          <Pending
            model={model}
            explain={explain}
            describeWrite={describeWrite}
            onEdit={(text, entry) => one.writeAgain(text, entry)}
            actions={(entry) => <Again one={one} entry={entry} />}
          />
          <Uploads model={model} />
        </StaffTimeline>
      )}
      <Notices one={one} />
      {phase === "open" ? (
        <Write desk={desk} one={one} name={name} channel={channel} />
      ) : (
        <Done desk={desk} one={one} name={name} onFinish={onPerson} />
      )}
      {serves && one.dialog.value === "invite" && <InviteDialog one={one} onClose={closeDialog} />}
      {serves && one.dialog.value === "park" && <ParkDialog one={one} onClose={closeDialog} />}
    </section>
  );
}

function ConversationTags({ one }: { one: Conversation }) {
  const { tags, unit, phase } = one.facts.value;
  const canEdit = phase === "open" || phase === "wrap-up";
  return (
    <Tags
      id={TAGS}
      label={tDesk("tags.title")}
      addLabel={tDesk("tags.add")}
      tags={tags}
      available={availableTags(unit)}
      onChange={canEdit ? (change) => one.request({ op: "tags", ...change }) : undefined}
    />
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
  const { closesAt, phase, here, customer, email } = one.facts.value;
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
  if (isOverdue(one.facts.value)) {
    return (
      <p class="notice overdue">
        <WarningIcon />
        {tDesk("sheet.overdue", { name: isolate(one.name) })}
      </p>
    );
  }
  if (closesAt) return <p class="notice">{tDesk("sheet.closes", { time: duration(left) })}</p>;
  if (here.get(customer)?.away) {
    return (
      <p class="notice quiet">
        {email ? <MailIcon /> : <EyeOffIcon />}
        {tDesk(email ? "sheet.awayEmail" : "sheet.away", { name: isolate(one.name), email: isolate(email?.address ?? "") })}
      </p>
    );
  }
  return null;
}
