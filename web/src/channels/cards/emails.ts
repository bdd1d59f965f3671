/** Groups the rows of a timeline into emails. Pure. */

import type { EmailEnvelope, Event } from "../../api/index.ts";
import type { ConversationView, Row } from "../../conversation/index.ts";
import { addressesIn, CC, SUBJECT, WRITTEN_TO } from "../email.ts";
import type { LinkedRow } from "../timeline/linked.ts";
import { viewOf } from "../timeline/view.ts";

export type Part = LinkedRow & { event: Event };
/** The first row of an email, which stands for all of them. */
export type EmailRow = LinkedRow & { parts?: [Part, ...Part[]] };

/** The server's first line in another person's email. */
export const OTHER_SENDER = /^Email from (\S+)( \(not verified\))?\n\n/;
/** Milliseconds within which messages without an envelope have probably left as one email. */
const SAME_EMAIL_WITHIN_MS = 60_000;

export const envelopeOf = (event: Event): EmailEnvelope | undefined => ("envelope" in event ? event.envelope : undefined);

const isContent = (row: Row): row is Part =>
  row.kind === "message" || row.kind === "file" || (row.kind === "line" && row.event.type === "attachment_pending");

export const isReceived = (event: Event, model: ConversationView): boolean =>
  event.type === "note" || event.audience !== "all" || model.party(event.by)?.role === "customer";

function startsEmail(event: Event, model: ConversationView): boolean {
  if (envelopeOf(event) || (event.type === "message" && event.email)) return true;
  const isByServer = event.by === undefined && !event.by_staff && !event.by_integration;
  if (event.type === "note") return isByServer && OTHER_SENDER.test(event.text);
  return event.audience === "all" && viewOf(model).peek().isEmail;
}

function continuesEmail(parts: [Part, ...Part[]], event: Event, model: ConversationView): boolean {
  const [{ event: first }] = parts;
  const envelope = envelopeOf(first);
  if (envelope || envelopeOf(event)) return event.seq < first.seq + (envelope?.parts ?? 0);
  const isSameAuthor = event.by === first.by && event.by_staff === first.by_staff && event.audience === first.audience;
  if (isReceived(first, model)) return isSameAuthor && event.at === first.at && event.seq === first.seq + parts.length;
  // Until they are sent, each can be canceled alone.
  const isSent = ({ seq }: Event) => viewOf(model).peek().deliveries.get(seq)?.status === "sent";
  return isSameAuthor && isSent(first) && isSent(event) && Date.parse(event.at) - Date.parse(first.at) < SAME_EMAIL_WITHIN_MS;
}

export function groupEmails(rows: LinkedRow[], own: ConversationView): EmailRow[] {
  const out: EmailRow[] = [];
  for (const row of rows) {
    const model = row.linked?.model ?? own;
    const open = out.findLast(({ kind }) => kind !== "new");
    const parts = (open?.linked?.model ?? own) === model ? open?.parts : undefined;
    if (!isContent(row)) out.push(row);
    else if (parts && continuesEmail(parts, row.event, model)) parts.push(row);
    else out.push(startsEmail(row.event, model) ? { ...row, parts: [row] } : row);
  }
  return out;
}

/**
 * Why a part of an outgoing email is hidden, if one is. A redaction counts as `masked` too, and once the
 * conversation has stopped, no event tells the two apart.
 */
export function hiddenReason(parts: readonly Event[], events: readonly Event[]): "masked" | "redacted" | "hidden" | undefined {
  const concerns = (event: Event) => "of" in event && parts.some(({ seq }) => seq === event.of);
  const redaction = events.find((event) => event.type === "message_redacted" && concerns(event));
  const sending = events.find((event) => event.type === "delivery_recorded" && event.outcome === "sent" && concerns(event));
  if (redaction) return sending && sending.seq < redaction.seq ? "redacted" : "hidden";
  if (!parts.some((part) => "masked" in part)) return undefined;
  return events.some(({ type }) => type === "stopped") ? "hidden" : "masked";
}

/** The userdata as it was after the decision that stored this event, or now. */
export function dataAt(model: ConversationView, at?: string): Record<string, string> {
  const data: Record<string, string> = {};
  for (const event of model.events.peek()) {
    if (at && event.at > at) break;
    if (event.type === "created") Object.assign(data, event.data);
    if (event.type !== "data") continue;
    Object.assign(data, event.set);
    for (const key of event.removed ?? []) delete data[key];
  }
  return data;
}

type Headers = Pick<EmailEnvelope, "from" | "from_name" | "to" | "cc" | "bcc" | "subject">;

/** Without an envelope, what the conversation knew at the time. */
export function headersOf(event: Event, model: ConversationView): Headers {
  const envelope = envelopeOf(event);
  if (envelope) return envelope;
  const none = { from: "", from_name: "", to: [], cc: [], bcc: [], subject: "" };
  if (event.type === "note") return { ...none, from: OTHER_SENDER.exec(event.text)?.[1] ?? "" };
  const data = dataAt(model, event.at);
  const subject = data[SUBJECT] ?? "";
  if (isReceived(event, model)) return { ...none, subject, to: addressesIn(data[WRITTEN_TO]), cc: addressesIn(data[CC]) };
  return { ...none, subject, cc: ("cc" in event && event.cc) || [] };
}
