/** The messages of linked conversations, which the staff timeline shows among its own. */

import { type ReadonlySignal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { Event, EventOf } from "../../api/index.ts";
import type { ConversationModel, Row } from "../../conversation/index.ts";
import { buildRows } from "../../conversation/timeline/rows.ts";
import { isolate } from "../../i18n/index.ts";
import { daysBetween } from "../../i18n/time.ts";
import { readRecord } from "../../staff/record.ts";
import { Resource } from "../../staff/requests.ts";
import { Problem } from "../../transport/index.ts";
import { SUBJECT } from "../email.ts";
import { tChannel } from "../i18n.ts";
import { viewOf } from "./view.ts";

/** The conversations that one timeline reads. */
const LINKED_MAX = 48;

type Link = EventOf<"linked"> & { relation: "merged_from" | "forward_answered" | "reopens" };

export interface LinkedJournal {
  link: Link;
  /** Null if the reader may not read it. */
  model: ConversationModel | null;
}

/** A row of another conversation. The first of a run has a label. */
export type LinkedRow = Row & { linked?: { model: ConversationModel; label: string } };

const isShown = (event: Event): event is Link =>
  event.type === "linked" && ["merged_from", "forward_answered", "reopens"].includes(event.relation);

/** Each is read under its own permissions, or else as a part of the customer's history. */
async function read(session: string, through: string): Promise<ConversationModel | null> {
  for (const access of new Set(["", through])) {
    try {
      return await readRecord(session, access);
    } catch (problem) {
      if (!(problem instanceof Problem) || problem.retryable) throw problem;
    }
  }
  return null;
}

/** Also follows their own links. A merge that was interrupted has left a link that its source does not confirm. */
async function readLinked(own: ConversationModel, through: string): Promise<LinkedJournal[]> {
  const journals: LinkedJournal[] = [];
  const seen = new Set([own.session]);
  const queue = [own];
  for (const { session, events } of queue) {
    for (const link of events.peek().filter(isShown)) {
      if (seen.has(link.linked_session) || seen.size > LINKED_MAX) continue;
      const model = await read(link.linked_session, through);
      const isConfirmed = model?.events
        .peek()
        .some((event) => event.type === "linked" && event.relation === "merged_into" && event.linked_session === session);
      if (link.relation === "merged_from" && isConfirmed === false) continue;
      seen.add(link.linked_session);
      journals.push({ link, model });
      if (model) queue.push(model);
    }
  }
  return journals;
}

/** Milliseconds after which a new link is read again, because the second write of its merge follows it. */
const CONFIRM_AFTER_MS = 2000;

const isRedaction = (event: Event): boolean => event.type === "message_redacted" || "masked" in event;

export function useLinked(model: ConversationModel, through: string): ReadonlySignal<readonly LinkedJournal[]> {
  const journals = useSignal<readonly LinkedJournal[]>([]);
  const latest = model.events.value.findLast(isShown);
  // The server redacts the linked copies before their source. A completed source changes without a new event.
  const redactions = latest && JSON.stringify(model.events.value.filter(isRedaction));
  useEffect(() => {
    if (!latest) return;
    const resource = new Resource(() => readLinked(model, through));
    const unsubscribe = resource.data.subscribe((read) => {
      if (read) journals.value = read;
    });
    const isMissing = () => !resource.data.peek()?.some(({ link }) => link.linked_session === latest.linked_session);
    const timer = setTimeout(() => isMissing() && void resource.load(), CONFIRM_AFTER_MS);
    void resource.load();
    return () => {
      clearTimeout(timer);
      unsubscribe();
      resource.cancel();
    };
  }, [model, through, latest?.seq, redactions]);
  return journals;
}

function subjectOf(model: ConversationModel): string {
  const values = model.events
    .peek()
    .map((event) => (event.type === "data" ? event.set : event.type === "created" ? event.data : undefined));
  return values.flatMap((data) => data?.[SUBJECT] || []).at(0) ?? "";
}

function rowsOf({ link, model }: LinkedJournal): LinkedRow[] {
  if (!model) return [{ kind: "line", key: link.linked_session, event: link, text: tChannel("linked.unreadable") }];
  const label = tChannel(`linked.${link.relation}`, { subject: isolate(subjectOf(model)) });
  // A file from a channel is shown in the row of its announcement.
  const describe = (event: Event) => (event.type === "attachment_pending" ? (event.name ?? "") : null);
  const all = buildRows(viewOf(model).peek().events, { model, describe }).filter(({ kind }) => kind !== "day");
  return all.map((row) => ({ ...row, key: `${model.session}.${row.key}`, linked: { model, label } }));
}

/** Both kinds of rows in time order, with new day separators. Pure. */
export function withLinked(own: Row[], journals: readonly LinkedJournal[]): LinkedRow[] {
  if (journals.length === 0) return own;
  const rest: LinkedRow[] = [...own.filter(({ kind }) => kind !== "day"), ...journals.flatMap(rowsOf)];
  // The marker "New" stays above the row that follows it.
  const timeOf = (index: number): string => {
    const row = rest[index];
    return row ? ("event" in row ? row.event.at : timeOf(index + 1)) : "";
  };
  const timed = rest.map((row, index) => ({ row, at: timeOf(index) })).sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return timed.flatMap(({ row, at }, index): LinkedRow[] => {
    const before = timed[index - 1];
    const isNewDay = !before || daysBetween(before.at, at) !== 0;
    const { linked } = row;
    const continues = linked && !isNewDay && before.row.linked?.model === linked.model;
    const shown = continues ? { ...row, linked: { ...linked, label: "" } } : row;
    return isNewDay ? [{ kind: "day", key: `d${row.key}`, at }, shown] : [shown];
  });
}
