/**
 * Lists the conversations of the selected inbox view. The views "All" and "Contacts" use other components.
 * The agent's live chats are shown above this list.
 */

import { useComputed, useSignal } from "@preact/signals";
import { useEffect, useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { type UrlQuery, urlQuery } from "../../staff/address.ts";
import { hasInbox } from "../../staff/choices.ts";
import { servesCustomers } from "../../staff/Frame.tsx";
import { isSupervisor } from "../../staff/index.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { problemText } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { fromBoard, type Group, groupEntries, isFiltered, isQueuedChat, matchesFilters } from "../inbox/entries.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import { Listing, PAGE_ENTRIES, type Query } from "../inbox/listing.ts";
import type { Desk } from "../state/desk.ts";
import { isInUse, LIST_POLL_MS, pollWhileActive } from "../state/polling.ts";
import type { View } from "../state/view.ts";
import { EntryRow } from "./EntryRow.tsx";
import { Chats, chatsOf, LIVE_PARTS, type StableOrder, toEntry } from "./LiveChats.tsx";
import { Section } from "./Section.tsx";
import { viewCounts } from "./Views.tsx";

const Review = deferred(async () => (await import("../../channels/review/Review.tsx")).default);

type ListView = Exclude<View, "all" | "contacts">;

/** Any of the agent's own conversations may be the unread one, so more of them are shown at first. */
const OWN_ROWS_INITIAL = 200;

function queriesOf(view: ListView, { agent = "", queue = "" }: UrlQuery): Query[] {
  // Who filters by an agent wants all of their work, for example to reassign it.
  const snoozed = agent && hasInbox() ? [{ view: "parked", agent }] : [];
  return {
    mine: [{ view, agent }],
    team: [{ view: "waiting", queue }, { view: "unattended", queue }, ...snoozed],
    open: [{ view, agent, queue }, ...snoozed],
    snoozed: [{ view: "parked", agent }],
    follow_up: [{ view }],
  }[view];
}

/**
 * Returns the `Listing` that loads a view's rows. The agent's own conversations (`isOwn`) use
 * `desk.lists.mine`, which is always kept up to date. Any other listing is loaded only while its view is
 * shown.
 */
function useListing(desk: Desk, view: ListView, isOwn: boolean): Listing {
  const queries = queriesOf(view, urlQuery.value);
  const listing = useMemo(() => (isOwn ? desk.lists.mine : new Listing(queries)), [JSON.stringify(queries)]);
  const count = useComputed(() => viewCounts(desk)[view]).value;
  // Skip the reload while rows are selected, so that no row moves during a selection.
  const reload = () =>
    isOwn || desk.bulk.selected.peek().length > 0 || Date.now() < listing.scan.notBefore || void listing.load();
  useEffect(() => {
    desk.lists.readRest = () => listing.readMore(true);
    void listing.load();
    return isOwn ? undefined : () => listing.cancel();
  }, [listing, isOwn || desk.lists.revision.value]);
  useEffect(() => {
    // Reload when the view's conversation count changes. The count of a busy view changes constantly, so skip
    // most reloads while the user is idle. The exceptions are the Follow-up view, a count of zero and an
    // empty list.
    const isRare = view === "follow_up" || !count || listing.entries.peek().length === 0;
    if (listing.data.peek() && (isInUse() || (isRare && !document.hidden))) reload();
  }, [count]);
  useEffect(() => pollWhileActive(reload, LIST_POLL_MS), [listing]);
  return listing;
}

/**
 * Returns the agent's assigned conversations. The list includes conversations in which a colleague mentioned
 * the agent. The server stops listing such a conversation once the agent has read the mention. This hook
 * keeps the row until the agent selects another conversation.
 */
function useAssigned(desk: Desk): InboxEntry[] {
  const mention = useRef<InboxEntry>(undefined);
  const { value: entries } = desk.lists.assigned;
  mention.current = [...entries, mention.current].find((entry) => entry?.mentioned && entry.session === desk.chosen.value);
  return mention.current ? [mention.current, ...entries] : entries;
}

/**
 * Returns the loaded rows, plus any selected row that the server no longer lists. Such a row is still needed
 * to show the progress or the error of a bulk action.
 */
function useKeptSelection(desk: Desk, loaded: InboxEntry[]): InboxEntry[] {
  const shown = useRef(loaded);
  const rows = [...loaded];
  const missing = new Set(desk.bulk.selected.value);
  for (const { session } of loaded) missing.delete(session);
  shown.current.forEach((entry, at) => {
    if (missing.delete(entry.session) && !desk.isActive(entry.session)) rows.splice(at, 0, entry);
  });
  rows.push(...desk.bulk.restored.filter(({ session }) => missing.has(session)));
  shown.current = rows;
  return rows;
}

export function List({ desk, view, stableOrder: { order, handlers } }: { desk: Desk; view: ListView; stableOrder: StableOrder }) {
  const { value: wanted } = urlQuery;
  const isOwn = view === "mine" && (wanted["agent"] ?? desk.agent) === desk.agent;
  const listing = useListing(desk, view, isOwn);
  const assigned = useAssigned(desk);
  const limit = useSignal(isOwn ? OWN_ROWS_INITIAL : PAGE_ENTRIES);
  const isWanted = (entry: InboxEntry) => matchesFilters(entry, wanted);
  const board = view === "open" && isSupervisor.value ? desk.board.value : null;
  const onBoard = board ? fromBoard(board).filter(isWanted) : [];
  // The board has no tags, so its chats cannot be checked for one.
  const untagged = board && wanted["tag"] ? fromBoard(board).length : 0;
  const loaded = [...onBoard, ...(isOwn ? assigned : listing.entries.value)];
  const live = LIVE_PARTS.flatMap((part) => order[part]);
  const isListed = (entry: InboxEntry) => isWanted(entry) && !live.includes(entry.session);
  const groups = groupEntries(useKeptSelection(desk, loaded).filter(isListed), isOwn);
  const entries = groups.flatMap(([, rows]) => rows);
  const finished = chatsOf(desk, isOwn ? order.finished : []).filter(
    (one) => isWanted(toEntry(one)) && !entries.some(({ session }) => session === one.session),
  );
  const all = [...entries, ...finished.map(toEntry)];
  useLayoutEffect(() => {
    desk.lists.viewRows.value = all;
  });
  // Live chats are shown above the list. They still count as part of the agent's own view and of a
  // supervisor's Open view, so those views must not be labeled as empty.
  const hasLive = (isOwn || !!board) && chatsOf(desk, live).some((one) => isWanted(toEntry(one)));
  const isCut = groups.some(([, rows]) => rows.length > limit.value);
  const hasMore = isCut || listing.hasMore.value;
  const showMore = () => {
    limit.value += PAGE_ENTRIES;
    if (!isCut) void listing.readMore();
  };
  const isShown = ({ session }: InboxEntry, at: number) => at < limit.value || session === desk.chosen.value;
  return (
    <div class="scroll" {...handlers}>
      {groups.map(([group, rows]) => (
        <Section
          key={group}
          class="entries"
          title={t(`group.${group}`)}
          count={rows.length}
          action={<SelectGroup desk={desk} group={group} groups={new Map(groups)} />}
        >
          {rows.filter(isShown).map((entry) => (
            <EntryRow key={entry.session} desk={desk} entry={entry} />
          ))}
        </Section>
      ))}
      {hasMore && (
        <Button bare small class="more" onClick={showMore}>
          {t("more")}
        </Button>
      )}
      <Chats desk={desk} part="finished" chats={finished} />
      <Remarks
        listing={listing}
        view={view}
        isEmpty={all.length === 0 && !hasMore && !hasLive}
        omitted={board ? board.more.waiting + board.more.open + untagged : 0}
      />
      {view === "follow_up" && <Review />}
    </div>
  );
}

function SelectGroup({ desk, group, groups }: { desk: Desk; group: Group; groups: Map<Group, InboxEntry[]> }) {
  const rows = groups.get(group) ?? [];
  // One reply can answer the queued chats and the inbox.
  const inbox = group === "queued" && rows.some(isQueuedChat) && groups.get("waiting");
  const select = (entries: InboxEntry[]) => () => {
    const sessions = entries.map(({ session }) => session);
    desk.bulk.select(sessions, true);
  };
  const label = t("select.group.label", { group: t(`group.${group}`) });
  return (
    <div class="select-group">
      {inbox && (
        <Button bare small onClick={select([...rows, ...inbox])}>
          {t("select.waiting")}
        </Button>
      )}
      {rows.length > 1 && (
        <Button bare small aria-label={label} onClick={select(rows)}>
          {t("select.group")}
        </Button>
      )}
    </div>
  );
}

/** Explains why the list is empty or incomplete. */
function Remarks({ listing, view, isEmpty, omitted }: { listing: Listing; view: ListView; isEmpty: boolean; omitted: number }) {
  const [pages, problem] = [listing.data.value, listing.problem.value];
  if (problem) return <ErrorLine text={servesCustomers() ? problemText(problem) : ""} />;
  const texts = [
    isEmpty && t(!pages ? "loading" : isFiltered(urlQuery.value) ? "empty.filtered" : `empty.${view}`),
    listing.hasMore.value && t("checked", { count: listing.entries.value.length }),
    pages?.some(({ partial }) => partial) && t("partial"),
    omitted > 0 && t("omitted", { count: omitted }),
  ];
  return (
    <p class="remarks" aria-live="polite">
      {texts.filter(Boolean).join(" ")}
    </p>
  );
}
