/** The agent's current offers. An offer is removed when the server ends it, or shortly after its deadline. */

import { signal } from "@preact/signals";
import type { OfferDetails } from "../../api/index.ts";
import { clock } from "../../transport/index.ts";

/**
 * How long the page waits for the server before it removes an offer, in milliseconds. The wait starts at the
 * offer's deadline, or at a reconnect.
 */
const GRACE_MS = 2000;

export interface ReceivedOffer extends OfferDetails {
  /** The server time at which this page received the offer. */
  receivedAt: number;
}

export class Offers {
  /** Sorted by deadline, earliest first. */
  readonly all = signal<readonly ReceivedOffer[]>([]);
  private confirmed = new Set<string>();

  add(offer: OfferDetails): void {
    this.confirmed.add(offer.reservation);
    const known = this.all.value.find(({ reservation }) => reservation === offer.reservation);
    const next = [...this.without(offer.reservation), { ...offer, receivedAt: known?.receivedAt ?? clock.now() }];
    this.all.value = next.sort((a, b) => Date.parse(a.deadline) - Date.parse(b.deadline));
    setTimeout(() => this.end(offer.reservation), Date.parse(offer.deadline) - clock.now() + GRACE_MS);
  }

  end(reservation: string): void {
    if (this.all.value.some((offer) => offer.reservation === reservation)) this.all.value = this.without(reservation);
  }

  /**
   * Removes the offers that ended while the page was disconnected. After a reconnect, the server resends
   * every open offer. Any other offer must have ended.
   */
  dropUnconfirmed(): void {
    this.confirmed = new Set();
    setTimeout(() => {
      this.all.value = this.all.value.filter(({ reservation }) => this.confirmed.has(reservation));
    }, GRACE_MS);
  }

  private without(reservation: string): ReceivedOffer[] {
    return this.all.value.filter((offer) => offer.reservation !== reservation);
  }
}
