/** Since when the customer of a live chat waits. The server decides that; an inbox conversation's events carry it. */

import { signal } from "@preact/signals";
import type { Event } from "../../api/index.ts";

/** Milliseconds in which further events share one request, and before a failed one is retried. */
const BATCH_MS = 30;
const RETRY_AFTER_MS = 3000;
const RETRIES_MAX = 5;

const WAIT_CHANGING_EVENTS: readonly Event["type"][] = [
  "created",
  "message",
  "message_edited",
  "message_deleted",
  "attachment_pending",
  "attachment_failed",
  "delivery_recorded",
  "delivery_status",
  "resend_requested",
  "queued",
  "assigned",
  "left",
];

export const mayChangeWait = (event: Event): boolean =>
  event.type === "notice" ? event.kind === "file" || event.kind === "url" : WAIT_CHANGING_EVENTS.includes(event.type);

export class CustomerWait {
  readonly since = signal<string | null>(null);
  private readonly read: () => Promise<string | null>;
  private isOutdated = false;
  private isReading = false;

  constructor(read: () => Promise<string | null>) {
    this.read = read;
  }

  /** Reads it again. One request runs at a time, so a slow response never replaces a newer one. */
  async refresh(): Promise<void> {
    this.isOutdated = true;
    if (this.isReading) return;
    this.isReading = true;
    for (let failures = 0; this.isOutdated && failures <= RETRIES_MAX;) {
      await new Promise((resolve) => setTimeout(resolve, failures ? RETRY_AFTER_MS : BATCH_MS));
      this.isOutdated = false;
      try {
        this.since.value = await this.read();
        failures = 0;
      } catch {
        this.isOutdated = true;
        failures += 1;
      }
    }
    this.isReading = false;
  }
}
