/** The timeline of the staff pages, with authors, internal messages, and what channels add to a message. */

import { computed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useCallback, useContext, useMemo } from "preact/hooks";
import { type ConversationModel, type DescribeEvent, Timeline } from "../../conversation/index.ts";
import { originalNotice, whisperLabel } from "../../conversation/staff.ts";
import type { StaffConversationModel } from "../../conversation/staffModel.ts";
import type { RowProps } from "../../conversation/timeline/Timeline.tsx";
import { displayTitle } from "../../i18n/names.ts";
import { describeWithNames } from "../../staff/describe.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { useResource } from "../../staff/requests.ts";
import type { OutboxEntry } from "../../transport/index.ts";
import { type EmailRow, groupEmails } from "../cards/emails.ts";
import { tChannel } from "../i18n.ts";
import { mayRedact, type Redactable, RedactDialog } from "../redaction/RedactDialog.tsx";
import { readChannel } from "../session.ts";
import { authorOrApp, describeMessaging } from "./describe.ts";
import { Entry, EntryContext, type EntryOptions } from "./Entry.tsx";
import { useLinked, withLinked } from "./linked.ts";
import { foldRoutine } from "./routine.ts";
import { viewOf } from "./view.ts";

import "./timeline.css";

const Card = deferred(async () => (await import("../cards/Card.tsx")).Card);

interface StaffTimelineProps extends Omit<EntryOptions, "lacksReceipts" | "hasSendDelay" | "onRedact"> {
  model: ConversationModel;
  describe?: DescribeEvent;
  /** The first unread event, which gets a "New" marker. */
  unread?: number | undefined;
  /** Further rows to render, for a page that scrolls to earlier events. */
  extraRows?: number;
  /** The conversation that opens the customer's other ones to the reader. */
  through?: string | undefined;
  children?: ComponentChildren;
}

export function StaffTimeline({
  model,
  describe = describeWithNames,
  canWrite,
  onQuote,
  Below,
  prefersText,
  through = "",
  ...rest
}: StaffTimelineProps) {
  const { session } = model;
  const { channel } = viewOf(model).value;
  const events = useMemo(() => computed(() => viewOf(model).value.events), [model]);
  const describeAll = useCallback<DescribeEvent>(
    (event, of) => {
      const text = describeMessaging(event, of);
      return text === undefined ? describe(event, of) : text;
    },
    [describe],
  );
  const { data } = useResource(async () => (channel ? readChannel(session) : null), `${session} ${channel}`);
  const lacksReceipts = data.value?.capabilities != null && !data.value.receipts;
  const hasSendDelay = data.value?.kind === "email";
  const linked = useLinked(model, through);
  const redacting = useSignal<{ model: StaffConversationModel; message: Redactable } | null>(null);
  const onRedact = mayRedact(model) ? (message: Redactable) => (redacting.value = { model, message }) : undefined;
  return (
    <EntryContext.Provider value={{ canWrite, onQuote, Below, prefersText, lacksReceipts, hasSendDelay, onRedact }}>
      <Timeline
        {...rest}
        model={model}
        events={events}
        Row={OwnOrLinked}
        fold={(rows) => foldRoutine(groupEmails(withLinked(rows, linked.value), model))}
        maxScrollTop={topOfLatestEmail}
        describe={describeAll}
        author={authorOrApp}
        whisper={(row, of) => whisperLabel(row.event, of)}
        original={originalNotice}
      />
      {redacting.value && <RedactDialog {...redacting.value} onClose={() => (redacting.value = null)} />}
    </EntryContext.Provider>
  );
}

/** A long email is read from its start, unless an answer or a note follows it. */
function topOfLatestEmail(scroller: HTMLElement): number | undefined {
  const latest = [...scroller.querySelectorAll("article.email-card, .message:not(.email-card *)")].at(-1);
  if (!latest?.matches(".email-card:not(.sent)")) return undefined;
  return scroller.scrollTop + latest.getBoundingClientRect().top - scroller.getBoundingClientRect().top - 8;
}

/** A linked conversation is only read here. */
function OwnOrLinked(props: RowProps) {
  const { linked, parts }: EmailRow = props.row;
  const { prefersText } = useContext(EntryContext);
  const { model } = linked ?? props;
  const entry = parts ? <Card {...props} model={model} parts={parts} /> : <Entry {...props} model={model} />;
  if (!linked) return entry;
  return (
    <div class="linked-entry">
      {linked.label && <p class="small-text soft">{linked.label}</p>}
      <EntryContext.Provider value={{ prefersText }}>{entry}</EntryContext.Provider>
    </div>
  );
}

/** The label of a pending or rejected template, resend or retraction; `undefined` for other writes. */
export function describeMessageWrite({ frame }: OutboxEntry): string | undefined {
  if (frame.template) return tChannel("message.template", { name: displayTitle(frame.template) });
  if (frame.op === "resend") return tChannel("status.resend");
  return frame.op === "retract" ? tChannel("message.retract") : undefined;
}
