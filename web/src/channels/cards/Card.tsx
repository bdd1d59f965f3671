/** One email in the staff timeline: its headers, its HTML or its text, its files and its status. */

import { useSignal } from "@preact/signals";
import { useContext } from "preact/hooks";
import type { EmailEnvelope, Event } from "../../api/index.ts";
import { arrivedAt, newText } from "../../conversation/events.ts";
import type { ConversationView } from "../../conversation/index.ts";
import { TextWithTables } from "../../conversation/text/Tables.tsx";
import { Text } from "../../conversation/text/Text.tsx";
import type { RowProps } from "../../conversation/timeline/Timeline.tsx";
import { fullTime, time } from "../../i18n/index.ts";
import { callStaff } from "../../staff/me.ts";
import { useResource } from "../../staff/requests.ts";
import { Button, EyeOffIcon } from "../../ui/index.tsx";
import { SUBJECT } from "../email.ts";
import en from "../i18n/en.ts";
import { tChannel } from "../i18n.ts";
import { authorOrApp } from "../timeline/describe.ts";
import { type CardOptions, Entry, EntryContext, Status } from "../timeline/Entry.tsx";
import { FoldButton, hasFoldedText } from "../timeline/Fold.tsx";
import { viewOf } from "../timeline/view.ts";
import { dataAt, envelopeOf, headersOf, hiddenReason, isReceived, OTHER_SENDER, type Part } from "./emails.ts";
import { Frame, type FrameState } from "./Frame.tsx";
import type { FoldedText } from "./fold.ts";

import "./cards.css";

/** A long text is stored in several messages, each with its share of the new part. */
function foldedText(parts: Part[]): FoldedText | undefined {
  const messages = parts.flatMap(({ event }) => (event.type === "message" ? [event] : []));
  if (!messages.some(hasFoldedText)) return undefined;
  const first = messages.findIndex((event) => newText(event) !== "");
  const above = messages.map(({ text, new_text }, at) =>
    at < first ? text : [...text].slice(0, at === first ? (new_text?.start ?? 0) : 0).join(""),
  );
  const [start, shown] = [above.join(""), messages.map(newText).join("")];
  const whole = messages.map(({ text }) => text).join("");
  return [start, shown, whole.slice(start.length + shown.length)];
}

function useHtml(model: ConversationView, { seq }: Event, isWanted: boolean) {
  const request = { path: { session: model.session, seq }, query: { through: model.files?.through ?? "" } };
  const read = async () => (isWanted ? callStaff("GET /v1/sessions/{session}/messages/{seq}/html", request) : null);
  const { data, problem } = useResource(read, `${model.session} ${seq} ${isWanted}`);
  return { html: isWanted ? data.value?.html : undefined, hasFailed: isWanted && !!problem.value };
}

/** A later release may send a reason that this page does not know. */
const omissionText = (reason: EmailEnvelope["html_omitted"]) =>
  reason && `card.why.${reason}` in en && tChannel(`card.why.${reason}`);

export function Card({ parts, ...props }: RowProps & { parts: [Part, ...Part[]] }) {
  const { model } = props;
  const [{ event }] = parts;
  const { prefersText = false } = useContext(EntryContext);
  const isUnfolded = useSignal(false);
  const wantsText = useSignal<boolean | null>(null);
  const showsRemote = useSignal(false);
  const shown = useSignal<FrameState | null>(null);
  const envelope = envelopeOf(event);
  const isText = wantsText.value ?? prefersText;
  const { html, hasFailed } = useHtml(model, event, envelope?.html === true);
  const { amendments, deliveries } = viewOf(model).value;
  const folded = foldedText(parts);
  const framed = html !== undefined && !isText ? shown.value : null;
  const role = model.party(event.by)?.role ?? (event.by_staff || event.by_integration ? "agent" : "flow");
  const isInbound = isReceived(event, model);
  const isAutomatic = event.type === "note" ? /^Automatic reply: /m.test(event.text) : role === "flow" || role === "bot";
  const status = deliveries.get(event.seq)?.status;
  const contents = parts.map((part) => part.event);
  const hidden = !isInbound && status !== "skipped" && hiddenReason(contents, model.events.value);
  const texts = parts.filter(({ kind }) => kind === "message");
  const files = parts.filter(
    (part) => part.kind !== "message" && !framed?.files.includes(amendments.get(part.event.seq)?.file?.seq ?? 0),
  );
  const entry = (part: Part, card: Partial<CardOptions> = {}) => (
    <Entry key={part.key} {...props} row={part} card={{ isUnfolded, ...card }} />
  );
  // A note would be shown as Markdown, and with the line that the header replaces.
  const textOf = ({ event }: Part) =>
    event.type === "note" && (
      <div class="message" data-seq={event.seq}>
        <TextWithTables text={event.text.replace(OTHER_SENDER, "")} />
      </div>
    );
  const content = (
    <>
      {html !== undefined && !isText && (
        <div class="email-html" data-seq={framed ? event.seq : undefined}>
          <Frame
            html={html}
            model={model}
            folded={isUnfolded.value ? undefined : folded}
            showsRemote={showsRemote.value}
            shown={shown}
          />
        </div>
      )}
      <div class={framed ? "email-text replaced" : "email-text"}>
        {texts.map((part) => entry(part, { isReplaced: !!framed, body: textOf(part) }))}
        {envelope?.signature && (
          <div class="message signature">
            <Text text={envelope.signature} markdown />
          </div>
        )}
      </div>
      {files.length > 0 && <div class="email-files">{files.map((part) => entry(part))}</div>}
      <div class="entry-notes">
        {folded && (framed?.isFolded !== false || isUnfolded.value) && <FoldButton isUnfolded={isUnfolded} />}
        {html !== undefined && (
          <Button bare small onClick={() => (wantsText.value = !isText)}>
            {tChannel(isText ? "card.formatted" : "card.text")}
          </Button>
        )}
        {framed?.hasRemotePictures && !showsRemote.value && (
          <Button bare small title={tChannel("card.picturesHint")} onClick={() => (showsRemote.value = true)}>
            {tChannel("card.pictures")}
          </Button>
        )}
        {(hasFailed || envelope?.html_omitted) && (
          <span>{omissionText(envelope?.html_omitted) || tChannel("card.why.unavailable")}</span>
        )}
        <Status model={model} seq={event.seq} />
      </div>
      {hidden && (
        <p class="caution" role={status === "sending" ? "alert" : undefined}>
          {tChannel(`card.${hidden}`)}
        </p>
      )}
    </>
  );
  const side = event.audience !== "all" ? "internal" : isInbound ? "received" : "sent";
  const header = <Header event={event} model={model} />;
  // An automatic email must not push the customer's question off the screen.
  return isAutomatic && status !== "failed" && status !== "retrying" && !prefersText ? (
    <details class={`email-card automatic ${side}`}>
      <summary>
        <b>{tChannel(status === "skipped" ? "card.automaticSkipped" : "card.automatic")}</b>
        <bdi class="cut">{"text" in event ? event.text.replace(OTHER_SENDER, "").slice(0, 200) : ""}</bdi>
        <time dateTime={event.at}>{time(event.at)}</time>
      </summary>
      {header}
      {content}
    </details>
  ) : (
    <article class={`email-card ${side}`} data-status={status}>
      {header}
      {content}
    </article>
  );
}

function Header({ event, model }: { event: Event; model: ConversationView }) {
  const { from, from_name, subject, ...recipients } = headersOf(event, model);
  const at = arrivedAt(event);
  const isOther = event.audience !== "all";
  const isUnverified = event.type === "note" && OTHER_SENDER.exec(event.text)?.[2];
  const name = isOther ? from_name : authorOrApp(event, model);
  // The page shows the latest subject above the timeline.
  const isOwnSubject = subject !== dataAt(model)[SUBJECT] || !viewOf(model).peek().isEmail;
  return (
    <div class="email-head">
      <p>
        {name && <b>{name}</b>} {from && !name.includes(from) && <bdi>{from}</bdi>}
      </p>
      <time dateTime={at} title={fullTime(at)}>
        {time(at)}
      </time>
      <p class="recipients">
        {!viewOf(model).peek().channel && <span>{tChannel("email.by")}</span>}
        {(["to", "cc", "bcc"] as const).map(
          (field) =>
            recipients[field].length > 0 && (
              <span key={field}>
                {tChannel(`card.${field}`)}: <bdi>{recipients[field].join(", ")}</bdi>{" "}
              </span>
            ),
        )}
      </p>
      {isOther && (
        <p class="only-staff">
          <EyeOffIcon size="small" /> {tChannel("card.internal")} {isUnverified && tChannel("email.unverified")}
        </p>
      )}
      {subject && isOwnSubject && (
        <p class="subject" dir="auto">
          {subject}
        </p>
      )}
    </div>
  );
}
