/** A row of the staff timeline: the message or file, its quote above, and its reactions and status below. */

import { type Signal, useSignal } from "@preact/signals";
import { type ComponentChildren, type ComponentType, createContext } from "preact";
import { useContext, useEffect } from "preact/hooks";
import type { Event, FileNoticeEvent } from "../../api/index.ts";
import { SharedFile } from "../../conversation/files/SharedFile.tsx";
import { ConversationModel, type ConversationView, LinkedText } from "../../conversation/index.ts";
import { whisperLabel } from "../../conversation/staff.ts";
import { type RowProps, TimelineRow } from "../../conversation/timeline/Timeline.tsx";
import { fullTime, time } from "../../i18n/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { tStaff } from "../../i18n/staff.ts";
import { serviceOf } from "../../staff/choices.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { clock } from "../../transport/index.ts";
import { Button, EyeOffIcon, ReplyIcon } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";
import { type Redactable, selectedIn } from "../redaction/RedactDialog.tsx";
import { targetOf } from "../redaction/targets.ts";
import type { Amendment } from "./amendments.ts";
import { authorOrApp } from "./describe.ts";
import { PendingFile, Player } from "./Files.tsx";
import { foldedAbove, unfolded } from "./Fold.tsx";
import { EarlierQuote, Quote } from "./Quote.tsx";
import { DeliveryStatus } from "./Status.tsx";
import { viewOf } from "./view.ts";

const ActionLine = deferred(async () => (await import("../../actions/ActionLine.tsx")).ActionLine);

export interface EntryOptions {
  /** Whether the user may write to the customer, and so resend, cancel and retract. */
  canWrite?: boolean | undefined;
  /** Quotes a message in the composer. Absent if the channel has no quotes. */
  onQuote?: ((seq: number) => void) | undefined;
  /** Shown below each of the customer's entries. */
  Below?: ComponentType<{ model: ConversationView; event: Event }> | undefined;
  /** Shows emails as text, in which the page can mark the words of a search. */
  prefersText?: boolean | undefined;
  lacksReceipts?: boolean;
  hasSendDelay?: boolean;
  /** Absent if the user may not redact. */
  onRedact?: ((message: Redactable) => void) | undefined;
}

export const EntryContext = createContext<EntryOptions>({});

/** How a card shows a part of its email. The card has the recipients and the status. */
export interface CardOptions {
  isUnfolded: Signal<boolean>;
  /** Whether the email's HTML is shown instead. */
  isReplaced?: boolean;
  /** Replaces the row's message. */
  body?: ComponentChildren;
}

export function Entry({ card, ...props }: RowProps & { card?: CardOptions }) {
  const { row, model } = props;
  const options = useContext(EntryContext);
  const isUnfolded = card?.isUnfolded ?? { value: false };
  if (row.kind === "line" && row.folded) return <RoutineEvents {...props} rows={row.folded} />;
  if (row.kind === "line" && row.event.type === "action") return <ActionLine model={model} event={row.event} />;
  const isPlaceholder = row.kind === "line" && (row.event.type === "attachment_pending" || row.event.type === "message_deleted");
  if (!("event" in row) || (row.kind === "line" && !isPlaceholder && !(options.onRedact && targetOf(row.event))))
    return <TimelineRow {...props} />;
  const { event } = row;
  const { amendments, deliveries, channel } = viewOf(model).value;
  const isUnsent = event.type === "message_deleted";
  const amendment = (!isUnsent && amendments.get(event.seq)) || {};
  const delivery = deliveries.get(event.seq);
  const isCustomer = model.party(event.by)?.role === "customer" && !("external" in event && event.external);
  const file = row.kind === "file" ? row.event : amendment.file;
  const isOnChannel = channel !== "" && event.audience === "all";
  const below = options.Below && isCustomer && <options.Below model={model} event={event} />;
  if (card?.isReplaced) return <div class="entry">{below}</div>;
  const classes = [
    "entry",
    isCustomer ? "inbound" : "outbound",
    isOnChannel && "on-channel",
    amendment.isRetracted && "retracted",
  ];
  return (
    <div class={classes.filter(Boolean).join(" ")} data-status={delivery?.status}>
      {"reply_to" in event && event.reply_to !== undefined && <Quote model={model} seq={event.reply_to} />}
      {"reply_to_id" in event && event.reply_to_id && <EarlierQuote model={model} id={event.reply_to_id} />}
      <div class="entry-row">
        {file ? (
          <StoredFile file={file} model={model} isGone={amendment.isGone === true} />
        ) : isPlaceholder ? (
          <Placeholder event={event} model={model} amendment={amendment} />
        ) : (
          card?.body || <TimelineRow {...props} row={isUnfolded.value ? unfolded(row) : row} />
        )}
        {options.onQuote && isOnChannel && !isUnsent && (
          <Button
            bare
            small
            class="entry-action"
            icon={ReplyIcon}
            iconLabel={tChannel("message.reply")}
            onClick={() => options.onQuote?.(event.seq)}
          />
        )}
        {options.canWrite && !channel && !amendment.isRetracted && event.type === "message" && model.isMine(event.by) && (
          <Retract event={event} model={model} />
        )}
        {options.onRedact && (
          <Redact event={event} amendment={amendment} isUnfolded={isUnfolded.value} onRedact={options.onRedact} />
        )}
      </div>
      {amendment.caption && <Caption text={amendment.caption} />}
      {below}
      {!card && (
        <div class="entry-notes">
          <Notes event={event} amendment={amendment} />
          <Status model={model} seq={event.seq} />
        </div>
      )}
    </div>
  );
}

/** The delivery state of a message or an email, if it is sent to a channel. */
export function Status({ model, seq }: { model: ConversationView; seq: number }) {
  const options = useContext(EntryContext);
  const delivery = viewOf(model).value.deliveries.get(seq);
  if (!delivery) return null;
  return (
    <DeliveryStatus
      delivery={delivery}
      lacksReceipts={options.lacksReceipts === true}
      hasSendDelay={options.hasSendDelay === true}
      onResend={options.canWrite ? () => queueWrite(model, "resend", seq) : undefined}
      onCancel={options.canWrite ? () => queueWrite(model, "retract", seq) : undefined}
    />
  );
}

function RoutineEvents({ rows, ...props }: RowProps & { rows: RowProps["row"][] }) {
  return (
    <details class="events">
      <summary>{tStaff("event.folded", { count: rows.length })}</summary>
      {rows.map((row) => (
        <Entry key={row.key} {...props} row={row} />
      ))}
    </details>
  );
}

/** Queues the write once, in place of an earlier one that was rejected. */
function queueWrite(model: ConversationView, op: "resend" | "retract", seq: number): void {
  if (!(model instanceof ConversationModel)) return;
  const earlier = model.thread.outbox.find(({ frame }) => frame.op === op && frame.seq === seq);
  if (earlier && earlier.state !== "refused") return;
  if (earlier) model.withdraw(earlier);
  model.thread.post({ op, seq });
}

function StoredFile({ file, model, isGone }: { file: FileNoticeEvent; model: ConversationView; isGone: boolean }) {
  return (
    <SharedFile
      event={file}
      model={model}
      isGone={isGone}
      isStaff
      author={authorOrApp(file, model)}
      whisper={whisperLabel(file, model)}
    >
      {!isGone && file.mime.startsWith("audio/") && <Player model={model} seq={file.seq} name={file.name} />}
    </SharedFile>
  );
}

function Caption({ text }: { text: string }) {
  return (
    <div class="entry-row">
      <div class="message theirs customer">
        <div class="what">
          <p class="text" dir="auto">
            <LinkedText text={text} />
          </p>
        </div>
      </div>
    </div>
  );
}

/** Stands in for an unsent message, or for a file that is not stored. */
function Placeholder({ event, model, amendment }: { event: Event; model: ConversationView; amendment: Amendment }) {
  return (
    <div class={`message placeholder last theirs ${model.party(event.by)?.role ?? "system"}`} data-seq={event.seq}>
      <div class="what">
        {event.type === "attachment_pending" ? (
          <>
            <p class="author">{authorOrApp(event, model)}</p>
            <PendingFile event={event} failure={amendment.failure} />
          </>
        ) : (
          <p class="text soft">{tChannel("message.unsent")}</p>
        )}
      </div>
      <span class="at">
        <time dateTime={event.at} title={fullTime(event.at)}>
          {time(event.at)}
        </time>
      </span>
    </div>
  );
}

function Notes({ event, amendment: { reactions, isEdited, isRetracted } }: { event: Event; amendment: Amendment }) {
  return (
    <>
      {[...(reactions ?? [])].map(([party, emoji]) => (
        <span key={party} class="reaction">
          <span class="unseen">{tChannel("message.reaction")} </span>
          {emoji}
        </span>
      ))}
      {isEdited && <span>{tChannel("message.edited")}</span>}
      {isRetracted && <span>{tChannel("message.retracted")}</span>}
      {event.type === "message" && event.template && (
        <span>{tChannel("message.template", { name: displayTitle(event.template.key) })}</span>
      )}
    </>
  );
}

interface RedactProps {
  event: Event;
  amendment: Amendment;
  isUnfolded: boolean;
  onRedact: (message: Redactable) => void;
}

function Redact({ event, amendment, isUnfolded, onRedact }: RedactProps) {
  const target = targetOf(event, amendment);
  if (!target) return null;
  return (
    <Button
      bare
      small
      class="entry-action"
      icon={EyeOffIcon}
      iconLabel={tChannel("message.redact")}
      // Keeps the selection.
      onMouseDown={(press) => press.preventDefault()}
      onClick={({ currentTarget }) =>
        onRedact({ ...target, selected: selectedIn(currentTarget.closest(".entry"), isUnfolded ? "" : foldedAbove(event)) })
      }
    />
  );
}

/** A retraction cannot be undone, so it takes two clicks. The button disappears when its time is up. */
function Retract({ event, model }: { event: Event; model: ConversationView }) {
  const isConfirming = useSignal(false);
  const expired = useSignal(0);
  const within = serviceOf(viewOf(model).peek().service)?.retract_within_s ?? 0;
  const deadline = Date.parse(event.at) + within * 1000;
  const left = within > 0 && expired.value !== deadline ? deadline - clock.now() : 0;
  useEffect(() => {
    const timer = left > 0 ? setTimeout(() => (expired.value = deadline), left) : undefined;
    return () => clearTimeout(timer);
  }, [deadline]);
  if (left <= 0) return null;
  const press = () => {
    if (isConfirming.value) queueWrite(model, "retract", event.seq);
    isConfirming.value = !isConfirming.value;
  };
  return (
    <Button bare={!isConfirming.value} small class="entry-action" onClick={press} onBlur={() => (isConfirming.value = false)}>
      {tChannel(isConfirming.value ? "message.retractSure" : "message.retract")}
    </Button>
  );
}
