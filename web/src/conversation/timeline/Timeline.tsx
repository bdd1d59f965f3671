/**
 * The events of one session, oldest first, with what is on its way below them. It stays at the end while its reader is there, keeps
 * its place while somebody reads further up, and draws no more than a few screens of a long conversation.
 */

import { computed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import { say } from "../../i18n/index.ts";
import type { Event } from "../../transport/index.ts";
import type { Reply } from "../content/RichContent.tsx";
import { SharedFile } from "../files/SharedFile.tsx";
import type { Talk } from "../model.ts";
import { loadMarkdown } from "../text/Text.tsx";
import { Day } from "./Day.tsx";
import { type Tell, tell as tellCustomer } from "./describe.ts";
import { Message, SharedLink } from "./Message.tsx";
import { type Row, rows } from "./rows.ts";

import "../conversation.css";

/** Rows that are drawn at first, and more each time that somebody looks further up. */
const STEP = 120;
/** Pixels from the end within which somebody counts as being at the end. */
const NEAR = 80;

interface TimelineProps {
  talk: Talk;
  /** What is said about events that are no messages; staff pages give `tellStaff`. */
  tell?: Tell;
  /** For whom a message is, if not for all: `whisperTo` on staff pages. */
  whisper?: (event: Row & { kind: "message" | "file" }, talk: Talk) => string | null;
  /** The label of a message's author: `authorOf` on staff pages. */
  author?: (event: Event, talk: Talk) => string;
  /** The reader is the customer, who may answer what is asked; or could until it was over. */
  customer?: Reply | "over";
  /** What is said of a message whose masked words staff see for a while: `originalUntil` on staff pages. */
  original?: (until: string) => string;
  /** The first event that the reader has not seen: "New" stands above it. */
  unread?: number | undefined;
  /** The id of the log. */
  id?: string;
  /** Stands below the events: `Pending`, who is writing. */
  children?: ComponentChildren;
}

export function Timeline({
  talk,
  tell = tellCustomer,
  whisper,
  author,
  original,
  customer,
  unread,
  id,
  children,
}: TimelineProps) {
  const roll = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  const top = useRef(0);
  const fromEnd = useRef(0);
  const shown = useSignal(STEP);
  const all = useMemo(
    () =>
      computed(() => {
        talk.parties.value;
        return rows(talk.events.value, { talk, tell: (event) => tell(event, talk), unread });
      }),
    [talk, tell, unread],
  );
  const list = all.value.slice(-shown.value);
  const hasMore = list.length < all.value.length;
  const toEnd = () => {
    const { current } = roll;
    if (current && atEnd.current) current.scrollTop = current.scrollHeight;
  };
  const earlier = () => {
    const { current } = roll;
    if (!current || !hasMore) return;
    fromEnd.current = current.scrollHeight - current.scrollTop;
    shown.value += STEP;
  };
  const scrolled = () => {
    const { current } = roll;
    if (!current) return;
    // Only who goes up leaves the end: a picture that has just come makes the way longer, and nobody has moved.
    const isUp = current.scrollTop < top.current;
    top.current = current.scrollTop;
    const isNear = current.scrollHeight - current.scrollTop - current.clientHeight < NEAR;
    atEnd.current = isNear || (atEnd.current && !isUp);
    if (current.scrollTop < NEAR) earlier();
    else if (atEnd.current && shown.value > STEP) shown.value = STEP;
  };

  // What was added above must not move what is being read.
  useLayoutEffect(() => {
    if (roll.current && fromEnd.current) roll.current.scrollTop = roll.current.scrollHeight - fromEnd.current;
    fromEnd.current = 0;
  }, [shown.value]);
  useLayoutEffect(toEnd);
  useLayoutEffect(() => void loadMarkdown(), []);
  useEffect(() => {
    const { current } = roll;
    if (!current) return;
    const watch = new ResizeObserver(toEnd);
    watch.observe(current);
    for (const child of current.children) watch.observe(child);
    return () => watch.disconnect();
  }, []);

  return (
    // A group and no landmark: a page may show several conversations.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard.
    <section class="roll" ref={roll} onScroll={scrolled} tabIndex={0} role="group" aria-label={say("talk.messages")}>
      <div class={author ? "flow authored" : "flow"}>
        {hasMore && (
          <button type="button" class="button bare earlier" onClick={earlier}>
            {say("talk.earlier")}
          </button>
        )}
        <div class="log" id={id} role="log" aria-label={say("talk.messages")} aria-relevant="additions">
          {list.map((row) => (
            <Line key={row.key} row={row} talk={talk} whisper={whisper} author={author} original={original} customer={customer} />
          ))}
        </div>
        {children}
      </div>
    </section>
  );
}

type LineProps = { row: Row; talk: Talk } & {
  [Key in "whisper" | "author" | "original" | "customer"]: TimelineProps[Key];
};

function Line({ row, talk, whisper, author, original, customer }: LineProps) {
  switch (row.kind) {
    case "day":
      return <Day at={row.at} />;
    case "new":
      return <p class="fresh">{say("talk.new")}</p>;
    case "line":
      return (
        <p class={`event ${row.event.type}`} data-seq={row.event.seq}>
          {row.text}
        </p>
      );
    case "link":
      return <SharedLink event={row.event} talk={talk} />;
    case "file":
      return (
        <SharedFile
          event={row.event}
          isGone={row.isGone}
          talk={talk}
          isStaff={!!whisper}
          author={author?.(row.event, talk)}
          whisper={whisper?.(row, talk) ?? null}
        />
      );
    case "message":
      return (
        <Message
          row={row}
          talk={talk}
          customer={customer}
          whisper={whisper?.(row, talk) ?? null}
          author={author?.(row.event, talk)}
          original={original}
        />
      );
  }
}
