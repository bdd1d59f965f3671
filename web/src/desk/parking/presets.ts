/** Due times that the desk suggests, in the agent's time zone. Pure. */

const HOUR_MS = 3_600_000;
const MORNING_HOUR = 8;
/** The server's limit. */
export const MAX_AHEAD_MS = 30 * 24 * HOUR_MS;

/** The first full hour that is at least an hour away, tomorrow morning, and next Monday morning. */
export function duePresets(now: number): number[] {
  const soon = new Date(now + 2 * HOUR_MS - 1).setMinutes(0, 0, 0);
  const morning = (days: number) => {
    const date = new Date(now);
    date.setDate(date.getDate() + days);
    return date.setHours(MORNING_HOUR, 0, 0, 0);
  };
  const untilMonday = (8 - new Date(now).getDay()) % 7;
  return [soon, morning(1), morning(untilMonday > 1 ? untilMonday : untilMonday + 7)];
}

/** The value of a `datetime-local` input. */
export const localInputValue = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
