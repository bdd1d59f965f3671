/** Polling that stops while nobody uses the page, so that idle desks cause no store reads. */

/** How often the list that is shown reloads. */
export const LIST_POLL_MS = 5000;
const IDLE_AFTER_MS = 60_000;
const INPUT_EVENTS = ["pointermove", "pointerdown", "keydown", "focus"];

let usedAt = Date.now();
for (const input of INPUT_EVENTS) addEventListener(input, () => (usedAt = Date.now()));

export const isInUse = (): boolean => !document.hidden && Date.now() - usedAt < IDLE_AFTER_MS;

/** Calls `reload` periodically, and at once when the user returns. Returns the function that ends it. */
export function pollWhileActive(reload: () => void, everyMs: number): () => void {
  usedAt = Date.now();
  let hasSkipped = false;
  const poll = () => {
    hasSkipped = !isInUse();
    if (!hasSkipped) reload();
  };
  const onInput = () => {
    if (hasSkipped) poll();
  };
  const timer = setInterval(poll, everyMs);
  for (const input of INPUT_EVENTS) addEventListener(input, onInput);
  return () => {
    clearInterval(timer);
    for (const input of INPUT_EVENTS) removeEventListener(input, onInput);
  };
}
