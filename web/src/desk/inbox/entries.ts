/** Every list shows inbox entries, whatever its source. This file converts, filters and groups them. */

import type { Board, InboxEntry, RecordHead } from "../../api/index.ts";
import { fold } from "../../i18n/fold.ts";
import type { UrlQuery } from "../../staff/address.ts";
import { agentName, queueTitle, serviceOf, tagTitle } from "../../staff/choices.ts";
import { waitOf } from "../../staff/waitLimit.ts";

export const BLANK_ENTRY: InboxEntry = {
  session: "",
  seq: 0,
  nick: "",
  status: "active",
  at: "",
  service: "",
  queue: null,
  channel: null,
  agent: null,
  workbin: null,
  tags: [],
  overdue: false,
  readable: true,
  unread: false,
  mentioned: false,
  undelivered: false,
};

export const isLive = ({ status }: InboxEntry): boolean => status === "active" || status === "wrap_up";

/** Whether it is a live chat that a bulk reply reaches in its queue. */
export const isQueuedChat = ({ status, readable, channel, service }: InboxEntry): boolean =>
  status === "waiting" && readable && !channel && !!serviceOf(service)?.inbox;

export function isUnread({ mentioned, inbox, agent, unread }: InboxEntry, me: string): boolean {
  return !!(mentioned || (inbox ? inbox.unread && (agent ?? me) === me : unread));
}

/** Since when the customer has waited for a reply. */
export const waitingSince = ({ status, at, inbox }: InboxEntry): string | null =>
  status === "waiting" ? at : (inbox?.waiting_since ?? null);

/** The time of a row without a wait. An open conversation's `at` is when it opened, which a reply does not change. */
export const shownTime = ({ at, inbox }: InboxEntry): string => inbox?.last_activity ?? at;

/** The live chats. A closed one without an agent only waits for its survey. */
export function fromBoard({ waiting, open }: Pick<Board, "waiting" | "open">): InboxEntry[] {
  const served = open
    .filter(({ state, agent }) => state === "online" || agent)
    .map((row) => ({ ...row, status: row.state !== "online" ? "wrap_up" : row.agent ? "active" : "unassigned" }) as const);
  const rows = [...waiting.map((row) => ({ ...row, status: "waiting" }) as const), ...served];
  return rows.map((row) => ({ ...BLANK_ENTRY, ...row, nick: row.nick ?? "", at: row.since, overdue: !!row.overdue }));
}

/** A record does not say who has a live chat at the moment, so this names its last agent. */
export function fromRecord(head: RecordHead): InboxEntry {
  const { session, service, queue, channel = null, tags = [], started: at } = head;
  const status = head.ended ? (head.state === "closed" ? "closed" : "wrap_up") : head.parked ? "parked" : "open";
  const agent = head.inbox ? head.inbox.assignee : (head.last_agent ?? head.agents.at(-1) ?? null);
  return { ...BLANK_ENTRY, session, service, queue, channel, tags, at, status, agent, nick: head.contact["name"] ?? "" };
}

export const FILTERS = ["state", "queue", "service", "channel", "agent", "unit", "tag"] as const;

/** The filters among the parameters, without the typed text. */
export const filtersOf = (wanted: UrlQuery): UrlQuery =>
  Object.fromEntries(FILTERS.flatMap((name) => (wanted[name] ? [[name, wanted[name]]] : [])));

export const isFiltered = (wanted: UrlQuery): boolean => [...FILTERS, "text"].some((name) => wanted[name]);

export function matchesFilters(entry: InboxEntry, wanted: UrlQuery): boolean {
  const { nick, subject, preview, queue, service } = entry;
  const tags = tagsOf(entry);
  const agent = entry.agent ?? entry.workbin?.match(/^agent:(.*)/)?.[1];
  const isLate = wanted["state"] === "late" && entry.status === "waiting" && waitOf(entry.at).heat === "hot";
  const isOverdue = wanted["state"] === "overdue" && entry.overdue;
  const state = isLate || isOverdue ? wanted["state"] : entry.status;
  const tag = tags.find((one) => one === wanted["tag"]);
  const values = { tag, state, queue, service, agent, channel: entry.channel ?? "web", unit: serviceOf(service)?.unit };
  const text = [nick, subject, preview?.text, queue && queueTitle(queue), agent && agentName(agent), ...tags.map(tagTitle)];
  const words = fold(wanted["text"] ?? "").split(/\s+/);
  return (
    FILTERS.every((name) => !wanted[name] || wanted[name] === values[name]) &&
    words.every((word) => fold(text.join(" ")).includes(word))
  );
}

const GROUPS = ["queued", "live", "mentions", "waiting", "bot", "answered", "snoozed", "follow_up"] as const;
export type Group = (typeof GROUPS)[number];

function groupOf(entry: InboxEntry, isMine: boolean): Group {
  if (isMine && entry.mentioned) return "mentions";
  if (entry.status === "open") return waitingSince(entry) ? "waiting" : entry.inbox?.with_bot ? "bot" : "answered";
  if (entry.status === "parked") return isMine && entry.unread ? "waiting" : "snoozed";
  if (entry.status === "follow_up") return "follow_up";
  return entry.status === "waiting" ? "queued" : "live";
}

/** Of two entries of a conversation, the later one counts. */
export const unique = (entries: readonly InboxEntry[]): InboxEntry[] => [
  ...new Map(entries.map((entry) => [entry.session, entry])).values(),
];

/** The priority's tag comes first. It may be the contact's. */
export const tagsOf = ({ tags, priority_tag }: InboxEntry): string[] => [
  ...new Set(priority_tag ? [priority_tag, ...tags] : tags),
];

/** Snoozed and ended conversations keep their order by time. */
const priorityOf = ({ status, priority = 0 }: InboxEntry): number =>
  status === "parked" || status === "follow_up" ? 0 : priority;

/** Live chats come first. Each group is ordered by priority, then by the longest wait. */
export function groupEntries(entries: readonly InboxEntry[], isMine: boolean): [Group, InboxEntry[]][] {
  const since = (entry: InboxEntry) => Date.parse(waitingSince(entry) ?? entry.inbox?.last_activity ?? "") || 0;
  const sorted = unique(entries).sort((a, b) => priorityOf(b) - priorityOf(a) || since(a) - since(b));
  const groups = GROUPS.map((group): [Group, InboxEntry[]] => [
    group,
    sorted.filter((entry) => groupOf(entry, isMine) === group),
  ]);
  return groups.filter(([, rows]) => rows.length > 0);
}
