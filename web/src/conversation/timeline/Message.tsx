/** One message. Bots and staff may use Markdown; a customer's text is shown as typed, with links. */

import { fullTime, say, time } from "../../i18n/index.ts";
import type { EventOf } from "../../transport/index.ts";
import { BotIcon, CheckIcon, ChecksIcon, Face, HushIcon } from "../../ui/index.tsx";
import { lead } from "../content/answers.ts";
import { type Reply, Rich } from "../content/RichContent.tsx";
import type { Talk } from "../model.ts";
import { Text } from "../text/Text.tsx";
import { Author } from "./Author.tsx";
import { nameOf } from "./describe.ts";
import type { Row } from "./rows.ts";

interface MessageProps {
  row: Row & { kind: "message" };
  talk: Talk;
  /** The reader is the customer, who may answer what is asked unless it is over. */
  customer: Reply | "over" | undefined;
  /** "Kim to colleagues", for what not everybody sees. */
  whisper: string | null;
  /** Name and role of the author, on staff pages. */
  author: string | undefined;
  /** Said of what a mask has hidden and staff see for a while. */
  original: ((until: string) => string) | undefined;
}

/** The words; for a while those that a mask has hidden. */
function Body({
  event,
  talk,
  original,
  shown = event.text,
}: { event: EventOf<"message"> | EventOf<"note">; shown?: string } & Pick<MessageProps, "talk" | "original">) {
  const typed = original && talk.originals.value.get(event.seq);
  const role = talk.party(event.by)?.role;
  // An unknown party could be a customer. Without a party, the message is from a flow or an integration.
  const markdown = event.by === undefined || (role !== undefined && role !== "customer");
  return (
    <>
      <Text text={typed ? typed.text : shown} markdown={markdown} />
      {typed && <p class="original">{original(typed.until)}</p>}
    </>
  );
}

const When = ({ at }: { at: string }) => (
  <time dateTime={at} title={fullTime(at)}>
    {time(at)}
  </time>
);

export function Message({ row, talk, customer, whisper, author, original }: MessageProps) {
  const { event, mine, last } = row;
  if (whisper !== null) return <Whisper event={event} to={whisper} talk={talk} original={original} />;
  const party = talk.parties.value.get(event.by ?? 0);
  const content = event.type === "message" ? event.content : undefined;
  const rich = event.type === "message" && <Rich event={event} talk={talk} customer={customer} />;
  const isBot = !party || party.role === "bot" || party.role === "flow";
  const side = mine ? "mine" : `theirs ${!party || party.role === "flow" ? "system" : party.role}`;
  return (
    <div class={`message ${side} ${last ? "last" : ""}`} data-seq={event.seq} data-id={event.id}>
      {!mine &&
        (last ? (
          <Face name={party?.nick ?? ""} ours={!isBot} {...(isBot ? { icon: BotIcon } : {})} />
        ) : (
          <span class="face none" />
        ))}
      <div class="what">
        <Author label={author} by={event.by} talk={talk} />
        <Body event={event} talk={talk} original={original} shown={content ? lead(event.text, content) : event.text} />
        {!customer && rich}
      </div>
      {customer && rich}
      <span class="at">
        {mine && <Mark seq={event.seq} talk={talk} />}
        <When at={event.at} />
      </span>
    </div>
  );
}

/** One tick: it is stored. Two: somebody has read it. */
function Mark({ seq, talk }: { seq: number; talk: Talk }) {
  const isRead = talk.read.value >= seq;
  return (
    <>
      {isRead ? <ChecksIcon size="small" /> : <CheckIcon size="small" />}
      <span class="mark">{say(isRead ? "talk.read" : "talk.sent")}</span>
    </>
  );
}

/** Plum, the full width, a bar instead of a bubble, a closed eye: customers never see it. */
function Whisper({ event, to, ...shown }: Parameters<typeof Body>[0] & { to: string }) {
  return (
    <div class={`message whisper ${event.type}`} data-seq={event.seq} data-id={event.id}>
      <HushIcon />
      <div class="what">
        <b>{to}</b>
        <Body event={event} {...shown} />
      </div>
      <span class="at">
        <When at={event.at} />
      </span>
    </div>
  );
}

/** A link that somebody may follow; anything but http and https stays plain text. */
export function SharedLink({ event, talk }: { event: EventOf<"notice">; talk: Talk }) {
  const url = event.url ?? "";
  return (
    <p class="event" data-seq={event.seq}>
      {say("talk.shared", { name: talk.isMine(event.by) ? say("talk.you") : nameOf(talk.parties.value.get(event.by ?? 0)) })}{" "}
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
