/** The sign that somebody types: at most one a second, always with the newest text in the end, and off after five quiet seconds. */

const PACE = 1000;
const QUIET = 5000;

type Timer = ReturnType<typeof setTimeout>;

export class TypingSign {
  private readonly tell: (on: boolean, text: string) => void;
  private last = -PACE;
  private isOn = false;
  private off: Timer | undefined;
  private later: Timer | undefined;

  constructor(tell: (on: boolean, text: string) => void) {
    this.tell = tell;
  }

  typed(text: string): void {
    if (!text) return this.stop();
    clearTimeout(this.off);
    clearTimeout(this.later);
    this.off = setTimeout(() => this.stop(), QUIET);
    this.later = setTimeout(() => this.say(text), Math.max(0, this.last + PACE - performance.now()));
  }

  stop(): void {
    clearTimeout(this.off);
    clearTimeout(this.later);
    if (!this.isOn) return;
    this.isOn = false;
    this.last = -PACE;
    this.tell(false, "");
  }

  private say(text: string): void {
    this.isOn = true;
    this.last = performance.now();
    this.tell(true, text);
  }
}
