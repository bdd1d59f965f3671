/** The server's time, for countdowns on devices whose clock is wrong. Exact to about a second. */
export const clock = {
  /** Milliseconds by which the server's clock is ahead of ours. */
  skew: 0,

  /** Learns from the `Date` header of an answer. */
  note(header: string | null): void {
    const ahead = Date.parse(header ?? "") + 500 - Date.now();
    if (!Number.isNaN(ahead)) clock.skew = Math.abs(ahead) > 2000 ? ahead : 0;
  },

  now(): number {
    return Date.now() + clock.skew;
  },

  secondsUntil(time: string): number {
    return Math.max(0, Math.ceil((Date.parse(time) - clock.now()) / 1000));
  },
};
