/** A page that is open for weeks loads itself anew each night, when a server answers. */

import { callStaff } from "../../staff/index.ts";

/** The hour, by the clock of the room. */
const HOUR = 4;
const HALF_DAY = 12 * 3_600_000;

/** Whether a page that began then should load itself anew. Pure. */
export const isDue = (began: number, now: Date): boolean => now.getHours() === HOUR && now.getTime() - began > HALF_DAY;

export function nightly(): () => void {
  const began = Date.now();
  const timer = setInterval(async () => {
    if (!isDue(began, new Date())) return;
    // Without a server there would be nothing to load, and the screen would stay empty.
    const isThere = await callStaff("GET /v1/agents/me", {}).then(
      () => true,
      () => false,
    );
    if (isThere) location.reload();
  }, 60_000);
  return () => clearInterval(timer);
}
