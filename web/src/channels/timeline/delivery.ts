/** The delivery state of each message to a channel, derived from a conversation's events. Pure. */

import type { DeliveryOutcome, DeliveryReason, Event, EventOf, ReceiptStatus } from "../../api/index.ts";

export type Status = "sending" | "retrying" | "sent" | "delivered" | "read" | "skipped" | "failed";
type Progress = Exclude<ReceiptStatus, "failed">;

export interface Delivery {
  status: Status;
  /** How far it got. A message can fail after it was delivered. */
  reached?: Progress | undefined;
  reason?: DeliveryReason | undefined;
  /** The provider's error code. */
  code?: string | undefined;
  duplicated?: boolean | undefined;
  fallback?: boolean | undefined;
  /** Whether it waits behind a message that is being retried. */
  isBlocked?: boolean;
  /** Its place in the order of sending, which a resend changes. */
  position: number;
}

const PROGRESS: readonly (Progress | undefined)[] = [undefined, "sent", "delivered", "read"];
const furthest = (known: Progress | undefined, next: Progress): Progress =>
  known && PROGRESS.indexOf(known) > PROGRESS.indexOf(next) ? known : next;

/** By the `seq` of the message. Empty for a web chat. */
export function deliveriesOf(events: readonly Event[]): Map<number, Delivery> {
  const all = new Map<number, Delivery>();
  let channel: EventOf<"delivery_target_added"> | undefined;
  for (const event of events) {
    if (event.type === "delivery_target_added" && event.kind === "channel") channel = event;
    if (!channel) continue;
    if (isOutbound(event, channel.party)) all.set(event.seq, { status: "sending", position: event.seq });
    if (!("target" in event && "of" in event) || event.target !== channel.target) continue;
    const known = all.get(event.of);
    if (event.type === "resend_requested") all.set(event.of, { status: "sending", position: event.seq });
    if (event.type === "delivery_recorded" && known) all.set(event.of, applyRecord(known, event));
    if (event.type === "delivery_status") applyReceipt(all, event);
  }
  const retried = [...all.values()].find(({ status }) => status === "retrying");
  for (const delivery of all.values()) {
    if (retried && delivery.status === "sending" && delivery.position > retried.position) delivery.isBlocked = true;
  }
  return all;
}

function isOutbound(event: Event, customer: number | undefined): boolean {
  const isContent = event.type === "message" || (event.type === "notice" && (event.kind === "url" || event.kind === "file"));
  const isFromChannel = ("external" in event && event.external) || ("attachment" in event && event.attachment !== undefined);
  const reachesCustomer = typeof event.audience === "object" ? event.audience.only === customer : event.audience === "all";
  return isContent && reachesCustomer && !isFromChannel && event.by !== customer;
}

function applyRecord(known: Delivery, record: EventOf<"delivery_recorded">): Delivery {
  const { outcome, more, reason, code } = record;
  const next = {
    ...known,
    duplicated: known.duplicated || record.possibly_duplicated,
    fallback: known.fallback || record.fallback,
  };
  const reached = outcome === "sent" ? furthest(known.reached, "sent") : known.reached;
  // A receipt reported that an earlier part failed.
  if (known.status === "failed") return { ...next, reached };
  // Canceling cannot undo a request that may have arrived.
  const mayHaveArrived = reached !== undefined || next.duplicated || known.reason === "timeout";
  if (outcome === "skipped" && mayHaveArrived) return { ...next, status: "skipped", reason: "timeout" };
  const statuses: Record<DeliveryOutcome, Status> = {
    sent: more ? "sending" : furthest(reached, "sent"),
    unknown: "sending",
    retrying: "retrying",
    failed: "failed",
    skipped: "skipped",
  };
  return { ...next, status: statuses[outcome] ?? known.status, reached, reason, code };
}

function applyReceipt(all: Map<number, Delivery>, receipt: EventOf<"delivery_status">): void {
  const { of, status, reason, code } = receipt;
  const named = all.get(of);
  if (!named) return;
  if (status === "failed") {
    all.set(of, { ...named, status, reason, code });
    return;
  }
  all.set(of, applyProgress(named, status));
  if (!receipt.up_to) return;
  for (const [seq, earlier] of all) {
    const isCovered = earlier.position < named.position && (earlier.status === "sent" || earlier.status === "delivered");
    if (isCovered) all.set(seq, applyProgress(earlier, status));
  }
}

function applyProgress(known: Delivery, progress: Progress): Delivery {
  const reached = furthest(known.reached, progress);
  // A failure or cancellation without any progress was an unknown outcome, which this receipt resolves.
  const isSettled =
    known.status === "failed" || known.status === "skipped" ? !known.reached : PROGRESS.some((status) => status === known.status);
  return isSettled ? { ...known, status: reached, reached, reason: undefined, code: undefined } : { ...known, reached };
}
