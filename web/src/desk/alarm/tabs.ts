/**
 * Coordinates an agent's tabs: only one rings, and none shows a notification while any has the focus. Without
 * Web Locks, as over plain HTTP, every tab rings.
 */

import { uid } from "../../transport/index.ts";

interface TabMessage {
  tab: string;
  looked: boolean;
  /** Set by a new tab, to ask the others whether they have the focus. */
  asks?: true;
}

export class Tabs {
  isRingingTab = !navigator.locks;
  private readonly id = uid();
  private readonly focusedTabs = new Set<string>();
  private readonly channel: BroadcastChannel | null;
  private readonly ended = new AbortController();

  constructor(agent: string) {
    const name = `holdfast.desk.${agent}`;
    const { signal } = this.ended;
    this.channel = typeof BroadcastChannel === "undefined" ? null : new BroadcastChannel(name);
    if (this.channel) this.channel.onmessage = ({ data }: MessageEvent<TabMessage>) => this.receive(data);
    for (const event of ["focus", "blur"]) window.addEventListener(event, () => this.broadcast(), { signal });
    window.addEventListener("pagehide", () => this.broadcast({ looked: false }), { signal });
    this.broadcast({ asks: true });
    // The lock is held until the tab closes, and then passes to the next one.
    navigator.locks
      ?.request(name, { signal }, () => {
        this.isRingingTab = true;
        return new Promise<void>((done) => signal.addEventListener("abort", () => done()));
      })
      .catch(() => {});
  }

  /** Whether any tab of this desk has the focus. */
  get hasFocus(): boolean {
    return document.hasFocus() || this.focusedTabs.size > 0;
  }

  stop(): void {
    this.broadcast({ looked: false });
    this.ended.abort();
    this.channel?.close();
  }

  private broadcast(more: Partial<TabMessage> = {}): void {
    this.channel?.postMessage({ tab: this.id, looked: document.hasFocus(), ...more } satisfies TabMessage);
  }

  private receive({ tab, looked, asks }: TabMessage): void {
    if (looked) this.focusedTabs.add(tab);
    else this.focusedTabs.delete(tab);
    if (asks) this.broadcast();
  }
}
