/** The agent's current offers. An offer is removed when the server ends it, or shortly after its deadline. */

import { signal } from "@preact/signals";
import type { OfferDetails } from "../../api/index.ts";
import { clock } from "../../transport/index.ts";

/**
 * How long the page waits for the server before it removes an offer, in milliseconds. The wait starts at the
 * offer's deadline, or at a reconnect.
 */
const LATE = 2000;

export interface Offered extends OfferDetails {
  /** The server time at which this page received the offer. */
  heard: number;
}

export class Offers {
  /** Sorted by deadline, earliest first. */
  readonly all = signal<readonly Offered[]>([]);
  private told = new Set<string>();

  add(offer: OfferDetails): void {
    this.told.add(offer.reservation);
    const known = this.all.value.find(({ reservation }) => reservation === offer.reservation);
    const next = [...this.without(offer.reservation), { ...offer, heard: known?.heard ?? clock.now() }];
    this.all.value = next.sort((a, b) => Date.parse(a.deadline) - Date.parse(b.deadline));
    setTimeout(() => this.end(offer.reservation), Date.parse(offer.deadline) - clock.now() + LATE);
  }

  end(reservation: string): void {
    if (this.all.value.some((offer) => offer.reservation === reservation)) this.all.value = this.without(reservation);
  }

  /**
   * Removes the offers that ended while the page was disconnected. After a reconnect, the server resends
   * every open offer. Any other offer must have ended.
   */
  proveAgain(): void {
    this.told = new Set();
    setTimeout(() => {
      this.all.value = this.all.value.filter(({ reservation }) => this.told.has(reservation));
    }, LATE);
  }

  private without(reservation: string): Offered[] {
    return this.all.value.filter((offer) => offer.reservation !== reservation);
  }
}
