/** The conversations of a view other than All. The agent's live chats come first. */

import { useComputed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { type Asked, asked } from "../../staff/address.ts";
import { servesCustomers } from "../../staff/Frame.tsx";
import { isSupervisor } from "../../staff/index.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { BLANK, FILTERS, fromBoard, grouped, matches } from "../inbox/entries.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import { Listing, type Query } from "../inbox/listing.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { hold, type Order, type Part } from "../state/order.ts";
import { isInUse, LIST_POLL_MS, pollWhileActive } from "../state/polling.ts";
import type { View } from "../state/view.ts";
import { EntryRow } from "./EntryRow.tsx";
import { Line } from "./Line.tsx";
import { counts } from "./Views.tsx";

const Review = deferred(async () => (await import("../../channels/review/Review.tsx")).default);

type ListView = Exclude<View, "all" | "contacts">;

/** Milliseconds after which a pointer that rests in the list presses nothing any more. */
const REST = 8000;

/** Rows of the board that are added at a time. */
const BOARD_ROWS = 50;

function queriesOf(view: ListView, { agent = "", queue = "" }: Asked): Query[] {
  return {
    mine: [{ view, agent }],
    team: [
      { view: "waiting", queue },
      { view: "unattended", queue },
    ],
    open: [{ view, agent, queue }],
    snoozed: [{ view: "parked", agent }],
    follow_up: [{ view }],
  }[view];
}

/** The desk keeps the agent's own list current. Others load only while they are shown. */
function useListing(desk: Desk, view: ListView, isOwn: boolean): Listing {
  const queries = queriesOf(view, asked.value);
  const listing = useMemo(() => (isOwn ? desk.lists.mine : new Listing(queries)), [JSON.stringify(queries)]);
  const count = useComputed(() => counts(desk)[view]).value;
  // No row moves while the user is selecting.
  const reload = () => isOwn || desk.bulk.selected.peek().length > 0 || void listing.load();
  useEffect(() => {
    void listing.load();
    return isOwn ? undefined : () => listing.cancel();
  }, [listing, isOwn || desk.lists.revision.value]);
  useEffect(() => {
    // The team's number changes all day, so an idle page follows it only to show the first or the last row.
    const isRare = view === "follow_up" || !count || listing.entries.peek().length === 0;
    if (listing.data.peek() && (isInUse() || (isRare && !document.hidden))) reload();
  }, [count]);
  useEffect(() => pollWhileActive(reload, LIST_POLL_MS), [listing]);
  return listing;
}

function toEntry({ session, name: nick, facts }: Conversation): InboxEntry {
  const { service, queue, channel, assigned, tags, overdue, phase } = facts.peek();
  const status = phase === "done" ? "closed" : phase === "wrap-up" ? "wrap_up" : "active";
  return {
    ...BLANK,
    session,
    nick,
    service,
    queue,
    status,
    channel: channel || null,
    agent: assigned || null,
    tags: [...tags],
    overdue: !!overdue,
  };
}

/** Reading a mention removes it from the server's list, but its row stays while it is open. */
function useAssigned(desk: Desk): InboxEntry[] {
  const mention = useRef<InboxEntry>(undefined);
  const { value: entries } = desk.lists.assigned;
  mention.current = [...entries, mention.current].find((entry) => entry?.mentioned && entry.session === desk.chosen.value);
  return mention.current ? [mention.current, ...entries] : entries;
}

/** A selected row stays when a reload no longer has it, so that its action and the reason for a failure are shown. */
function useKeptSelection(desk: Desk, loaded: InboxEntry[]): InboxEntry[] {
  const shown = useRef(loaded);
  const rows = [...loaded];
  shown.current.forEach((entry, at) => {
    const isKept = desk.bulk.selected.value.includes(entry.session) && !desk.isActive(entry.session);
    if (isKept && !rows.some(({ session }) => session === entry.session)) rows.splice(at, 0, entry);
  });
  shown.current = rows;
  return rows;
}

export function List({ desk, view }: { desk: Desk; view: ListView }) {
  const { value: wanted } = asked;
  const isOwn = view === "mine" && (wanted["agent"] ?? desk.agent) === desk.agent;
  const listing = useListing(desk, view, isOwn);
  const assigned = useAssigned(desk);
  const boardRows = useSignal(BOARD_ROWS);
  const { order, onPointer, onRest } = useCalmOrder(desk);
  const isWanted = (entry: InboxEntry) => matches(entry, wanted);
  const board = view === "open" && isSupervisor.value ? desk.board.value : null;
  const onBoard = board ? fromBoard(board).filter(isWanted) : [];
  const loaded = [...onBoard.slice(0, boardRows.value), ...(isOwn ? assigned : listing.entries.value)];
  const groups = grouped(useKeptSelection(desk, loaded).filter(isWanted), isOwn);
  const entries = groups.flatMap(([, rows]) => rows);
  const chats = (part: Part) =>
    order[part]
      .flatMap((session) => desk.conversations.value.get(session) ?? [])
      .filter((one) => isWanted(toEntry(one)) && !entries.some(({ session }) => session === one.session));
  const above: Part[] = isOwn ? ["waiting", "answered", "filing"] : ["waiting"];
  const below: Part[] = isOwn ? ["finished"] : [];
  const all = [...above.flatMap(chats).map(toEntry), ...entries, ...below.flatMap(chats).map(toEntry)];
  useLayoutEffect(() => {
    desk.lists.listed.value = all;
  });
  const showChats = (part: Part) => (
    <Section key={part} class={part} title={tDesk(`list.${part}`)}>
      {chats(part).map((one) => (
        <Line key={one.session} desk={desk} one={one} brief={part !== "waiting"} />
      ))}
    </Section>
  );
  const hasMore = onBoard.length > boardRows.value || listing.data.value?.some(({ cursor }) => cursor);
  const showMore = () => {
    boardRows.value += BOARD_ROWS;
    listing.showMore();
  };
  return (
    <div class="scroll" onPointerMove={onPointer} onPointerLeave={onRest} onFocusIn={onPointer} onFocusOut={onRest}>
      {above.map(showChats)}
      {groups.map(([group, rows]) => (
        <Section key={group} class="entries" title={t(`group.${group}`)}>
          {rows.map((entry) => (
            <EntryRow key={entry.session} desk={desk} entry={entry} />
          ))}
        </Section>
      ))}
      {hasMore && (
        <Button bare small class="more" onClick={showMore}>
          {t("more")}
        </Button>
      )}
      {below.map(showChats)}
      <Remarks
        listing={listing}
        view={view}
        isEmpty={all.length === 0 && !hasMore}
        omitted={board ? board.more.waiting + board.more.open : 0}
      />
      {view === "follow_up" && <Review />}
    </div>
  );
}

function Section({ title, class: kind, children }: { title: string; class: string; children: ComponentChildren[] }) {
  if (children.length === 0) return null;
  return (
    <section class={kind} aria-label={title}>
      <h2>
        <b>{title}</b> {children.length}
      </h2>
      <ul>{children}</ul>
    </section>
  );
}

/** Why the list is empty or incomplete. */
function Remarks({ listing, view, isEmpty, omitted }: { listing: Listing; view: ListView; isEmpty: boolean; omitted: number }) {
  const [pages, problem] = [listing.data.value, listing.problem.value];
  if (problem) return <ErrorLine text={servesCustomers() ? problemText(problem) : ""} />;
  const isFiltered = [...FILTERS, "text"].some((name) => asked.value[name]);
  const texts = [
    isEmpty && t(!pages ? "loading" : isFiltered ? "empty.filtered" : `empty.${view}`),
    pages?.some(({ partial }) => partial) && t("partial"),
    omitted > 0 && t("omitted", { count: omitted }),
  ];
  return (
    <p class="remarks" aria-live="polite">
      {texts.filter(Boolean).join(" ")}
    </p>
  );
}

/** No row moves under a pointer that is about to press it. */
function useCalmOrder(desk: Desk) {
  const isHeld = useSignal(false);
  const shown = useRef<Order>(desk.order.peek());
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const { value: next } = desk.order;
  shown.current = isHeld.value ? hold(shown.current, next) : next;
  const onRest = () => {
    clearTimeout(timer.current);
    isHeld.value = false;
  };
  const onPointer = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(onRest, REST);
    isHeld.value = true;
  };
  useEffect(() => onRest, []);
  return { order: shown.current, onPointer, onRest };
}
