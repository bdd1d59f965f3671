/** One message. Bots and staff may use Markdown; a customer's text is shown as typed, with links. */

import type { EventOf, UrlNoticeEvent } from "../../api/index.ts";
import { fullTime, t, time } from "../../i18n/index.ts";
import { Avatar, BotIcon, CheckIcon, ChecksIcon, EyeOffIcon } from "../../ui/index.tsx";
import { introText } from "../content/answers.ts";
import { type Reply, RichContent } from "../content/RichContent.tsx";
import { arrivedAt, newText } from "../events.ts";
import type { ConversationView } from "../model.ts";
import { parseForwarded, splitForward } from "../text/forward.ts";
import { TextWithTables } from "../text/Tables.tsx";
import { Text } from "../text/Text.tsx";
import { Author } from "./Author.tsx";
import { nameOf } from "./describe.ts";
import type { Row } from "./rows.ts";

interface MessageProps {
  row: Row & { kind: "message" };
  model: ConversationView;
  /** Set on the customer's page; "over" once answers are no longer possible. */
  customer: Reply | "over" | undefined;
  /** The label of an internal message; null if the customer sees it. */
  whisper: string | null;
  /** Name and role of the author, on staff pages. */
  author: string | undefined;
  /** The note under text that staff temporarily see unmasked. */
  original: ((until: string) => string) | undefined;
}

/** The message text, unmasked while staff may see the original. */
function Body({
  event,
  model,
  original,
  shown = event.text,
}: { event: EventOf<"message"> | EventOf<"note">; shown?: string } & Pick<MessageProps, "model" | "original">) {
  const typed = original && model.originals.value.get(event.seq);
  const role = model.party(event.by)?.role;
  // An unknown party could be a customer. Without a party, the message is from a flow or an integration.
  const markdown = event.by === undefined || (role !== undefined && role !== "customer");
  const isEmail = event.type === "message" && event.email;
  const text = typed ? typed.text : shown || (isEmail ? "…" : "");
  // Only an email that staff started has a subject from its creation. What it forwards is not the agent's Markdown.
  const first = model.events.peek()[0];
  const mayForward = markdown && first?.type === "created" && first.channel && first.data["customer.subject"];
  const [own, quoted] = mayForward ? splitForward(text) : [text, ""];
  return (
    <>
      {isEmail && !markdown ? <TextWithTables text={text} /> : <Text text={own} markdown={markdown} />}
      {parseForwarded(quoted).map(({ heading, ...quote }, at) => (
        <div key={at} class="forwarded">
          <Text text={heading} markdown={false} />
          {quote.text && <Text {...quote} />}
        </div>
      ))}
      {typed && <p class="original">{original(typed.until)}</p>}
    </>
  );
}

const Timestamp = ({ at }: { at: string }) => (
  <time dateTime={at} title={fullTime(at)}>
    {time(at)}
  </time>
);

export function Message({ row, model, customer, whisper, author, original }: MessageProps) {
  const { event, mine, last } = row;
  if (whisper !== null) return <Whisper event={event} to={whisper} model={model} original={original} />;
  const party = model.parties.value.get(event.by ?? 0);
  const content = event.type === "message" ? event.content : undefined;
  const rich = event.type === "message" && <RichContent event={event} model={model} customer={customer} />;
  const isBot = !party || party.role === "bot" || party.role === "flow";
  const side = mine ? "mine" : `theirs ${!party || party.role === "flow" ? "system" : party.role}`;
  return (
    <div class={`message ${side} ${last ? "last" : ""}`} data-seq={event.seq} data-id={event.id}>
      {!mine &&
        (last ? (
          <Avatar name={party?.nick ?? ""} highlighted={!isBot} {...(isBot ? { icon: BotIcon } : {})} />
        ) : (
          <span class="face none" />
        ))}
      <div class="what">
        <Author label={author} by={event.by} model={model} />
        <Body event={event} model={model} original={original} shown={content ? introText(event.text, content) : newText(event)} />
        {!customer && rich}
      </div>
      {customer && rich}
      <span class="at">
        {mine && <Receipt seq={event.seq} model={model} />}
        <Timestamp at={arrivedAt(event)} />
      </span>
    </div>
  );
}

/** One check mark means stored, two mean read. */
export function Receipt({ seq, model }: { seq: number; model: ConversationView }) {
  const isRead = model.read.value >= seq;
  return (
    <>
      {isRead ? <ChecksIcon size="small" /> : <CheckIcon size="small" />}
      <span class="mark">{t(isRead ? "talk.read" : "talk.sent")}</span>
    </>
  );
}

/** An internal message, styled so that it cannot be mistaken for one that the customer sees. */
function Whisper({ event, to, ...shown }: Parameters<typeof Body>[0] & { to: string }) {
  return (
    <div class={`message whisper ${event.type}`} data-seq={event.seq} data-id={event.id}>
      <EyeOffIcon />
      <div class="what">
        <b>{to}</b>
        <Body event={event} {...shown} />
      </div>
      <span class="at">
        <Timestamp at={arrivedAt(event)} />
      </span>
    </div>
  );
}

/** Anything but http and https stays plain text. */
export function SharedLink({ event, model }: { event: UrlNoticeEvent; model: ConversationView }) {
  const { url } = event;
  return (
    <p class="event" data-seq={event.seq}>
      {t("talk.shared", { name: model.isMine(event.by) ? t("talk.you") : nameOf(model.parties.value.get(event.by ?? 0)) })}{" "}
      {/^https?:\/\//i.test(url) ? (
        <a href={url} target="_blank" rel="noopener noreferrer nofollow" dir="auto">
          {url}
        </a>
      ) : (
        <span dir="auto">{url}</span>
      )}
    </p>
  );
}
