/** Reports the site's current page as the userdata `customer.page`, for a service with `track_page`. */

import { type Conversation, type Store, uid } from "../../../client/src/index.ts";
import { urlOptions } from "../asked.ts";
import { client } from "../storage.ts";

const INTERVAL_MS = 5000;
const REPORTS_MAX = 100;

/** The last report. All tabs share it, so the limits also hold across page loads. */
interface Report {
  session: string;
  page: string;
  count: number;
  at: number;
}

export class PageReporter {
  private readonly store: Store;
  private readonly key = `page.${urlOptions.service}`;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(store: Store) {
    this.store = store;
  }

  /** Records the page that the creation of a session carried. */
  created(session: string, page: string): void {
    this.store.set(this.key, { session, page, count: 1, at: Date.now() } satisfies Report);
  }

  /** Reports a page now, or when the interval has passed. A later call replaces a waiting one. */
  report({ session, access }: Conversation, page: string): void {
    this.stop();
    const stored = this.store.get<Report>(this.key);
    const last = stored?.session === session ? stored : { session, page: "", count: 0, at: 0 };
    if (last.page === page || last.count >= REPORTS_MAX) return;
    const delay = Math.min(last.at + INTERVAL_MS - Date.now(), INTERVAL_MS);
    this.timer = setTimeout(() => {
      const attempt = { ...last, count: last.count + 1, at: Date.now() };
      this.store.set(this.key, attempt);
      const body = { id: uid(), set: { "customer.page": page } };
      // After a failure, the next page load or reconnect reports it again.
      client.call("POST /v1/sessions/{session}/data", { ...access, body }).then(
        () => this.store.set(this.key, { ...attempt, page }),
        () => null,
      );
    }, delay);
  }

  stop(): void {
    clearTimeout(this.timer);
  }
}
