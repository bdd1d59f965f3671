/**
 * The events of one session, oldest first. It follows new events while scrolled to the end, otherwise keeps
 * its position, and renders only a few screens of a long conversation.
 */

import { computed, type ReadonlySignal, useSignal } from "@preact/signals";
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { Event } from "../../api/index.ts";
import { t } from "../../i18n/index.ts";
import type { Reply } from "../content/RichContent.tsx";
import { SharedFile } from "../files/SharedFile.tsx";
import type { ConversationView } from "../model.ts";
import { loadMarkdown } from "../text/Text.tsx";
import { Day } from "./Day.tsx";
import { type DescribeEvent, describeForCustomer as tellCustomer } from "./describe.ts";
import { Message, SharedLink } from "./Message.tsx";
import { buildRows, type Row } from "./rows.ts";

import "../conversation.css";

/** Rows rendered at first, and added each time the user scrolls to the top. */
const PAGE_ROWS = 120;
/** The distance from an edge that counts as being at it. */
const NEAR_PX = 80;

interface TimelineProps {
  model: ConversationView;
  /** The events to show, if they differ from the model's. */
  events?: ReadonlySignal<readonly Event[]>;
  /** Renders a row in place of `TimelineRow`. */
  Row?: ComponentType<RowProps>;
  /** Combines rows. */
  fold?: (rows: Row[]) => Row[];
  /** How far it may scroll when it follows the end. */
  maxScrollTop?: (scroller: HTMLElement) => number | undefined;
  /** Describes events other than messages. Defaults to the customer's texts. */
  describe?: DescribeEvent;
  /** Labels internal messages: `whisperLabel` on staff pages. */
  whisper?: (event: Row & { kind: "message" | "file" }, model: ConversationView) => string | null;
  /** The label of a message's author: `authorOf` on staff pages. */
  author?: (event: Event, model: ConversationView) => string;
  /** Set on the customer's page; "over" once answers are no longer possible. */
  customer?: Reply | "over";
  /** The note under unmasked text: `originalNotice` on staff pages. */
  original?: (until: string) => string;
  /** The first unread event, which gets a "New" marker. */
  unread?: number | undefined;
  /** Further rows to render, for a page that scrolls to earlier events. It then does not follow the end. */
  extraRows?: number;
  /** The id of the log element. */
  id?: string;
  /** Rendered above the first event. */
  before?: ComponentChildren;
  /** Rendered below the events, such as `Pending` and `TypingIndicator`. */
  children?: ComponentChildren;
}

export function Timeline({
  model,
  events = model.events,
  Row = TimelineRow,
  fold = (all) => all,
  maxScrollTop: limit,
  describe = tellCustomer,
  whisper,
  author,
  original,
  customer,
  unread,
  extraRows = 0,
  id,
  before,
  children,
}: TimelineProps) {
  const scroller = useRef<HTMLDivElement>(null);
  const atEnd = useRef(true);
  const top = useRef(0);
  const fromEnd = useRef(0);
  const shown = useSignal(PAGE_ROWS);
  const all = useMemo(
    () =>
      computed(() => {
        model.parties.value;
        return fold(buildRows(events.value, { model, describe: (event) => describe(event, model), unread }));
      }),
    [model, events, describe, unread],
  );
  const sending = useMemo(
    () => computed(() => model.outbox.value.findLast(({ frame }) => frame.op === "send")?.n),
    [model],
  ).value;
  const list = all.value.slice(-shown.value - extraRows);
  const hasMore = list.length < all.value.length;
  const toEnd = () => {
    const { current } = scroller;
    if (current && atEnd.current && !extraRows)
      current.scrollTop = Math.max(current.scrollTop, limit?.(current) ?? current.scrollHeight);
  };
  const showEarlier = () => {
    const { current } = scroller;
    if (!current || !hasMore) return;
    fromEnd.current = current.scrollHeight - current.scrollTop;
    shown.value += PAGE_ROWS;
  };
  const onScroll = () => {
    const { current } = scroller;
    if (!current) return;
    // Only scrolling up leaves the end: a picture that loads adds height although the user has not moved.
    const isUp = current.scrollTop < top.current;
    top.current = current.scrollTop;
    const isNear = current.scrollHeight - current.scrollTop - current.clientHeight < NEAR_PX;
    atEnd.current = isNear || (atEnd.current && !isUp);
    if (current.scrollTop < NEAR_PX) showEarlier();
    else if (atEnd.current && shown.value > PAGE_ROWS) shown.value = PAGE_ROWS;
  };

  // Rows added above must not shift what the user is reading.
  useLayoutEffect(() => {
    if (scroller.current && fromEnd.current) scroller.current.scrollTop = scroller.current.scrollHeight - fromEnd.current;
    fromEnd.current = 0;
  }, [shown.value]);
  // Sending a message returns to the end.
  useLayoutEffect(() => {
    if (sending) atEnd.current = true;
  }, [sending]);
  useLayoutEffect(toEnd);
  useLayoutEffect(() => void loadMarkdown(), []);
  useEffect(() => {
    const { current } = scroller;
    if (!current) return;
    const observer = new ResizeObserver(toEnd);
    observer.observe(current);
    for (const child of current.children) observer.observe(child);
    return () => observer.disconnect();
  }, [extraRows]);

  return (
    // A group rather than a landmark, because a page may show several conversations.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <section class="roll" ref={scroller} onScroll={onScroll} tabIndex={0} role="group" aria-label={t("talk.messages")}>
      <div class={author ? "flow authored" : "flow"}>
        {hasMore && (
          <button type="button" class="button bare earlier" onClick={showEarlier}>
            {t("talk.earlier")}
          </button>
        )}
        {!hasMore && before}
        <div class="log" id={id} role="log" aria-label={t("talk.messages")} aria-relevant="additions">
          {list.map((row) => (
            <Row
              key={row.key}
              row={row}
              model={model}
              whisper={whisper}
              author={author}
              original={original}
              customer={customer}
            />
          ))}
        </div>
        {children}
      </div>
    </section>
  );
}

export type RowProps = { row: Row; model: ConversationView } & {
  [Key in "whisper" | "author" | "original" | "customer"]: TimelineProps[Key];
};

export function TimelineRow({ row, model, whisper, author, original, customer }: RowProps) {
  switch (row.kind) {
    case "day":
      return <Day at={row.at} />;
    case "new":
      return <p class="fresh">{t("talk.new")}</p>;
    case "line":
      return (
        <p class={`event ${row.event.type}`} data-seq={row.event.seq}>
          {row.text}
        </p>
      );
    case "link":
      return <SharedLink event={row.event} model={model} />;
    case "file":
      return (
        <SharedFile
          event={row.event}
          isGone={row.isGone}
          model={model}
          isStaff={!!whisper}
          author={author?.(row.event, model)}
          whisper={whisper?.(row, model) ?? null}
        />
      );
    case "message":
      return (
        <Message
          row={row}
          model={model}
          customer={customer}
          whisper={whisper?.(row, model) ?? null}
          author={author?.(row.event, model)}
          original={original}
        />
      );
  }
}
