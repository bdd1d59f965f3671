/** Moves a link's token from the address to storage, where a sign-out can delete it. The history entry keeps its key. */

import { Store } from "../../client/src/index.ts";

const store = new Store("localStorage", "holdfast.");

/** Records that a site's widget uses this storage. On another domain, browsers give it a separate one. */
export const noteWidget = (): void => store.set("hasWidget", true);

/** Where no sign-out can reach the token, it survives only a reload. */
function forgetIfUnreachable(key: string): void {
  if (!store.get("hasWidget")) store.remove(key);
}

/** Returns the fragment that this history entry was opened with, without a token that has been deleted since. */
export function takeFragment(): URLSearchParams {
  const given = new URLSearchParams(location.hash.slice(1));
  const session = given.get("session") ?? "";
  const kind = ["invitation", "resume", "unsubscribe", "rate"].find((name) => given.has(name));
  const key: string | undefined = kind ? `link.invited.${session}/${kind}` : history.state?.link;
  if (!key) return given;
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) forgetIfUnreachable(key);
    if (!persisted || store.get(key)) return;
    document.body.replaceChildren();
    location.reload();
  });
  if (kind) {
    store.set(key, `${given}`);
    // The service worker finds a conversation's window by its session.
    history.replaceState({ link: key }, "", `${location.pathname}${location.search}#${new URLSearchParams({ session })}`);
    return given;
  }
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  if (navigation?.type !== "reload") forgetIfUnreachable(key);
  return new URLSearchParams(store.get<string>(key) ?? "");
}
