/** The server's time to about a second, for countdowns on devices with a wrong clock. */
export class Clock {
  /** Milliseconds by which the server's clock is ahead of ours. */
  skew = 0;

  /** Estimates the skew from the `Date` header of a response. */
  sync(header: string | null): void {
    const ahead = Date.parse(header ?? "") + 500 - Date.now();
    if (!Number.isNaN(ahead)) this.skew = Math.abs(ahead) > 2000 ? ahead : 0;
  }

  now(): number {
    return Date.now() + this.skew;
  }

  secondsUntil(time: string): number {
    return Math.max(0, Math.ceil((Date.parse(time) - this.now()) / 1000));
  }
}
