/** The separator between days: "Today", "Yesterday" or the date. It updates at midnight. */

import { signal } from "@preact/signals";
import { day } from "../../i18n/index.ts";

const now = signal(Date.now());
setInterval(() => {
  if (new Date().getDate() !== new Date(now.value).getDate()) now.value = Date.now();
}, 30_000);

export function Day({ at }: { at: string }) {
  return <p class="day">{day(at, now.value)}</p>;
}
