/**
 * The customer's name and first message, for the lists of the inbox. Record heads hold neither, so they are read
 * from the first events of each listed conversation. This works for records of every release.
 */

import type { Event } from "../../api/index.ts";
import { messageText } from "../../conversation/index.ts";
import { callStaff } from "../../staff/index.ts";
import { withRetry } from "../../transport/index.ts";
import { SUBJECT } from "../email.ts";
import { amend } from "./amendments.ts";
import { importedData } from "./imported.ts";
import { isSample } from "./sample.ts";

export interface Opening {
  nick: string;
  subject: string;
  text: string;
  isSample: boolean;
  /** The userdata up to the first message. */
  data: Record<string, string>;
}

/** Events per request, and requests per conversation: greetings and flow steps can precede the first message. */
const EVENTS_PER_PAGE = 20;
const PAGES_MAX = 5;
/** Requests in flight. Browsers allow six connections per host, and opening a transcript must not wait. */
const CONCURRENT_READS = 3;
/** More characters than a row can show. */
const TEXT_LENGTH_MAX = 200;

export function openingOf(events: readonly Event[]): Opening {
  const customers = events.flatMap((event) => (event.type === "joined" && event.party.role === "customer" ? [event.party] : []));
  const messages = amend(events).events.filter(messageText);
  const written = messages.filter((event) => customers.some(({ party }) => party === event.by));
  const imported = importedData(events);
  // A choice from a menu says little about the question.
  const question = written.find((event) => !("answer" in event && event.answer));
  // Other systems also have conversations in which the customer never wrote.
  const first = question ?? (imported && messages[0]);
  const data = events.map((event) => (event.type === "created" ? event.data : event.type === "data" ? event.set : undefined));
  const subject = data.find((set) => set?.[SUBJECT])?.[SUBJECT] ?? imported?.["import.subject"] ?? "";
  const text = ((first && messageText(first)) ?? "").slice(0, TEXT_LENGTH_MAX);
  return { nick: customers[0]?.nick ?? "", subject, text, isSample: isSample(events), data: Object.assign({}, ...data) };
}

async function read(session: string, isWanted: () => boolean): Promise<Opening> {
  const events: Event[] = [];
  for (let page = 0, from = 0; page < PAGES_MAX && isWanted(); page += 1) {
    const query = { from, limit: EVENTS_PER_PAGE, wait: 0 };
    const got = await callStaff("GET /v1/sessions/{session}/events", { path: { session }, query });
    events.push(...got.events);
    if (!got.more || openingOf(events).text) break;
    from = got.next;
  }
  return openingOf(events);
}

const lanes: Promise<unknown>[] = [];

/** Queues the read. Null if the conversation cannot be read; no request is made once `isWanted` is false. */
export function loadOpening(session: string, isWanted: () => boolean): Promise<Opening | null> {
  const previous = lanes.length < CONCURRENT_READS ? Promise.resolve() : (lanes.shift() ?? Promise.resolve());
  const loaded = previous.then(() => withRetry(() => read(session, isWanted))).catch(() => null);
  lanes.push(loaded);
  return loaded;
}
