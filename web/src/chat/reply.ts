/** Finds the later conversation in which staff have replied to an ended one. */

import { call } from "../transport/index.ts";
import { isShown } from "./site/host.ts";
import type { Created, Visits } from "./visit.ts";

/** How often a chat that is shown asks again. */
const CHECK_MS = 60_000;

/** Asks now, and whenever the customer may have returned. Returns the function that stops it. */
export function watchForReply(ended: Created, visits: Visits, onReply: (next: Created) => void): () => void {
  let isStopped = false;
  const check = async () => {
    if (document.hidden) return;
    const { session, token } = ended;
    const found = await call("POST /v1/sessions/{session}/follow-up", { token, path: { session } }).catch(() => null);
    if (isStopped || !found?.session) return;
    const next = { ...ended, ...found };
    visits.keep(next);
    onReply(next);
  };
  const timer = setInterval(() => isShown.peek() && void check(), CHECK_MS);
  document.addEventListener("visibilitychange", check);
  void check();
  return () => {
    isStopped = true;
    clearInterval(timer);
    document.removeEventListener("visibilitychange", check);
  };
}
