/** The nightly reload of a page that stays open for weeks. The page reloads only if a server responds. */

import { callStaff } from "../../staff/index.ts";

/** The hour of the reload, in local time. */
const RELOAD_HOUR = 4;
const HALF_DAY_MS = 12 * 3_600_000;

/** Whether the page should reload now. `began` is the time at which the page loaded. */
export const isDue = (began: number, now: Date): boolean => now.getHours() === RELOAD_HOUR && now.getTime() - began > HALF_DAY_MS;

export function startNightlyReload(): () => void {
  const began = Date.now();
  const timer = setInterval(async () => {
    if (!isDue(began, new Date())) return;
    // Reloading without a server would leave the screen blank.
    const isReachable = await callStaff("GET /v1/agents/me", {}).then(
      () => true,
      () => false,
    );
    if (isReachable) location.reload();
  }, 60_000);
  return () => clearInterval(timer);
}
