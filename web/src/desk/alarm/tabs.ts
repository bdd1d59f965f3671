/**
 * Coordinates an agent's tabs: only one rings, and none shows a notification while any has the focus. Without
 * Web Locks, as over plain HTTP, every tab rings.
 */

import { uid } from "../../transport/index.ts";

interface Word {
  tab: string;
  looked: boolean;
  /** Set by a new tab, to ask the others whether they have the focus. */
  asks?: true;
}

export class Tabs {
  /** Whether this is the tab that rings. */
  isFirst = !navigator.locks;
  private readonly id = uid();
  private readonly looked = new Set<string>();
  private readonly channel: BroadcastChannel | null;
  private readonly ended = new AbortController();

  constructor(agent: string) {
    const name = `holdfast.desk.${agent}`;
    const { signal } = this.ended;
    this.channel = typeof BroadcastChannel === "undefined" ? null : new BroadcastChannel(name);
    if (this.channel) this.channel.onmessage = ({ data }: MessageEvent<Word>) => this.hear(data);
    for (const event of ["focus", "blur"]) window.addEventListener(event, () => this.tell(), { signal });
    window.addEventListener("pagehide", () => this.tell({ looked: false }), { signal });
    this.tell({ asks: true });
    // The lock is held until the tab closes, and then passes to the next one.
    navigator.locks
      ?.request(name, { signal }, () => {
        this.isFirst = true;
        return new Promise<void>((done) => signal.addEventListener("abort", () => done()));
      })
      .catch(() => {});
  }

  /** Whether any tab of this desk has the focus. */
  get isLookedAt(): boolean {
    return document.hasFocus() || this.looked.size > 0;
  }

  stop(): void {
    this.tell({ looked: false });
    this.ended.abort();
    this.channel?.close();
  }

  private tell(more: Partial<Word> = {}): void {
    this.channel?.postMessage({ tab: this.id, looked: document.hasFocus(), ...more } satisfies Word);
  }

  private hear({ tab, looked, asks }: Word): void {
    if (looked) this.looked.add(tab);
    else this.looked.delete(tab);
    if (asks) this.tell();
  }
}
