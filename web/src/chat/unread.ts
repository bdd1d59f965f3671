/** The messages that arrive while the customer is not looking at the chat. */

import { signal } from "@preact/signals";
import { app } from "./asked.ts";
import { ring } from "./notify/sound.ts";
import { lockedFor } from "./site/customer.ts";
import { isShown } from "./site/host.ts";

export const isLooking = (): boolean =>
  isShown.peek() && !lockedFor.peek() && document.visibilityState === "visible" && (!!app || document.hasFocus());

export class Unread {
  readonly count = signal(0);
  /** The latest message while the widget is closed. It is shown above the button. */
  readonly preview = signal<{ name: string; text: string } | null>(null);

  add(name: string, text: string): void {
    this.count.value += 1;
    if (!isShown.value) this.preview.value = { name, text };
    ring();
  }

  clear(): void {
    this.count.value = 0;
    this.preview.value = null;
  }
}
