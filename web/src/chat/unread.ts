/** How the widget shows unread messages: their number, a sound, a preview, and "New" in the timeline. */

import { signal } from "@preact/signals";
import type { Event } from "../../client/src/index.ts";
import { appBridge } from "./asked.ts";
import { ring } from "./notify/sound.ts";
import { lockedFor } from "./site/customer.ts";
import { isShown } from "./site/host.ts";
import { client } from "./storage.ts";

/** An older message counts too, but does not ring or show a preview again on every page of the site. */
const RECENT_MS = 60_000;
/** The precision of `client.clock`. */
const CLOCK_ERROR_MS = 1000;

export const isRecent = ({ at }: Event): boolean => client.clock.now() - Date.parse(at) < RECENT_MS;

export const isVisible = (): boolean => isShown.value && !lockedFor.value && document.visibilityState === "visible";

export const isLooking = (): boolean => isVisible() && (!!appBridge || document.hasFocus());

export class Unread {
  readonly count = signal(0);
  /** The message that is shown above the button while the widget is closed. */
  readonly preview = signal<Event | undefined>(undefined);
  /** The `seq` of the first message that was unread when the customer returned. */
  readonly firstSeq = signal<number | undefined>(undefined);
  /** The latest message that was counted. */
  private countedSeq = 0;
  /** When the chat last appeared, by the server's clock. */
  private appearedAt = 0;

  noteAppearance(): void {
    this.appearedAt = client.clock.now();
  }

  /** A widget that stays open across the site's pages has no focus. What it shows when it appears is read anyway. */
  isSeen(unread: readonly Event[]): boolean {
    const wasThere = ({ at }: Event) => Date.parse(at) < this.appearedAt + CLOCK_ERROR_MS;
    return isLooking() || (isVisible() && unread.length > 0 && unread.every(wasThere));
  }

  show(unread: readonly Event[]): void {
    const last = unread.at(-1);
    const isNew = last && last.seq > this.countedSeq && isRecent(last);
    const previewed = isNew ? last.seq : this.preview.peek()?.seq;
    this.countedSeq = Math.max(this.countedSeq, last?.seq ?? 0);
    this.count.value = unread.length;
    this.preview.value = unread.find(({ seq }) => seq === previewed);
    if (isNew) ring();
  }

  /** Call it for each new conversation. */
  clear(): void {
    this.countedSeq = 0;
    this.firstSeq.value = undefined;
    this.show([]);
  }
}
