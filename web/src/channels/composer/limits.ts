/** Whether a channel accepts a reply now, and for how long. Pure. */

import type { SessionChannel } from "../../api/index.ts";

type Limits = Pick<SessionChannel, "window" | "quota" | "opted_out">;

/** Why text cannot be sent. Only an opt-out also rules out templates. */
export type Obstacle = "optedOut" | "window" | "quota";

export function obstacleOf(channel: Limits | null, now: number): Obstacle | null {
  if (!channel) return null;
  const { window, quota, opted_out: optedOut } = channel;
  if (optedOut) return "optedOut";
  if (!window) return null;
  if (!window.closes_at || Date.parse(window.closes_at) <= now) return "window";
  if (quota?.left === 0) return "quota";
  return window.open ? null : "window";
}

/** Rounded down, so that it never promises more time than there is. The last minute counts as one. */
export function timeLeft(closesAt: string, now: number): { unit: "days" | "hours" | "minutes"; count: number } {
  const minutes = Math.floor((Date.parse(closesAt) - now) / 60_000);
  if (minutes >= 48 * 60) return { unit: "days", count: Math.floor(minutes / (24 * 60)) };
  return minutes >= 60 ? { unit: "hours", count: Math.floor(minutes / 60) } : { unit: "minutes", count: Math.max(1, minutes) };
}
