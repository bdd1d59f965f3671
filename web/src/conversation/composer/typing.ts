/**
 * Throttles typing notifications. The latest text is always sent, and an idle user stops counting as typing.
 */

const INTERVAL_MS = 1000;
const IDLE_MS = 5000;

type Timer = ReturnType<typeof setTimeout>;

export class TypingNotifier {
  private readonly notify: (on: boolean, text: string) => void;
  private sentAt = -INTERVAL_MS;
  private isOn = false;
  private idleTimer: Timer | undefined;
  private sendTimer: Timer | undefined;

  constructor(notify: (on: boolean, text: string) => void) {
    this.notify = notify;
  }

  typed(text: string): void {
    if (!text) return this.stop();
    clearTimeout(this.idleTimer);
    clearTimeout(this.sendTimer);
    this.idleTimer = setTimeout(() => this.stop(), IDLE_MS);
    this.sendTimer = setTimeout(() => this.send(text), Math.max(0, this.sentAt + INTERVAL_MS - performance.now()));
  }

  stop(): void {
    clearTimeout(this.idleTimer);
    clearTimeout(this.sendTimer);
    if (!this.isOn) return;
    this.isOn = false;
    this.sentAt = -INTERVAL_MS;
    this.notify(false, "");
  }

  private send(text: string): void {
    this.isOn = true;
    this.sentAt = performance.now();
    this.notify(true, text);
  }
}
