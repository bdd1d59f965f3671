/** What only staff pages need of a conversation. It is kept apart, so that the customer's bundle omits it. */

import { signal } from "@preact/signals";
import type { Event, EventOf, Frame, OriginalText } from "../api/index.ts";
import { clock, redactText } from "../transport/index.ts";
import { ConversationModel } from "./model.ts";

/** The longest time that unmasked text is shown, even if the local clock is wrong. */
const ORIGINAL_MAX_MS = 900_000;

/** Redacts what only staff pages show: templates, attributes, userdata and the customer's nickname. */
function redactNested(event: Event, { field, ranges }: EventOf<"message_redacted">): Event {
  const hide = (group: string, values: Record<string, string> = {}) =>
    Object.fromEntries(
      Object.entries(values).map(([key, value]) => [key, `${group}.${key}` === field ? redactText(value, ranges) : value]),
    );
  if (field?.startsWith("envelope.") && "envelope" in event && event.envelope) {
    const name = field.slice("envelope.".length) as "subject" | "to";
    const value = event.envelope[name];
    const text = redactText([value].flat().join(", "), ranges);
    return { ...event, envelope: { ...event.envelope, [name]: Array.isArray(value) ? text.split(", ") : text } };
  }
  if (field === "cc" && "cc" in event) return { ...event, cc: redactText(event.cc?.join(", ") ?? "", ranges).split(", ") };
  if (event.type === "message" && field !== "text") {
    const { template, attributes, ...stripped } = event;
    return stripped;
  }
  if (event.type === "action" && event.step === "proposed") return { ...event, bound: hide("bound", event.bound) };
  if (event.type === "joined") return { ...event, party: { ...event.party, nick: redactText(event.party.nick, ranges) } };
  if (event.type === "data") return { ...event, set: hide("data", event.set) };
  return event.type === "created" ? { ...event, contact: hide("contact", event.contact), data: hide("data", event.data) } : event;
}

/** Any redaction removes the HTML of all emails, because replies quote each other. */
const withoutHtml = (event: Event): Event =>
  "envelope" in event && event.envelope?.html
    ? { ...event, envelope: { ...event.envelope, html: false, html_omitted: "redacted" } }
    : event;

export class StaffConversationModel extends ConversationModel {
  private readonly originalTimers = new Map<number, ReturnType<typeof setTimeout>>();

  /** When each colleague who has not joined was last typing, by the server's clock. */
  readonly composing = signal<Readonly<Record<string, number>>>({});

  override receive(frame: Frame): boolean {
    if (frame.typing?.agent && !frame.typing.party) {
      this.composing.value = { ...this.composing.value, [frame.typing.agent]: frame.typing.on ? clock.now() : 0 };
      return true;
    }
    if (!frame.original) return super.receive(frame);
    this.showOriginal(frame.original);
    if (frame.typing) this.setTyping(frame.typing);
    return true;
  }

  /** Shows a redaction that this page requested. A conversation that has ended sends no event for it. */
  showRedaction(redaction: Pick<EventOf<"message_redacted">, "of" | "ranges" | "field">): void {
    const event = { ...redaction, type: "message_redacted", seq: 0, at: "", audience: "staff" } as const;
    this.redact(event);
    this.options.onEvent?.(event satisfies Event);
    this.events.value = [...this.eventList];
  }

  /** Replaces events by what the server stores now, which may have been redacted since. */
  showStored(stored: readonly Event[]): void {
    const bySeq = new Map(stored.map((event) => [event.seq, event]));
    this.eventList = this.eventList.map((event) => bySeq.get(event.seq) ?? event);
    // A redaction of nicknames in no event makes the parties and the page's facts be derived again.
    this.showRedaction({ of: 0, ranges: [], field: "nick" });
  }

  override dispose(): void {
    for (const timer of this.originalTimers.values()) clearTimeout(timer);
    super.dispose();
  }

  protected override redact(redaction: EventOf<"message_redacted">): void {
    if (!/^(cc$|envelope\.)/.test(redaction.field ?? "")) super.redact(redaction);
    this.eventList = this.eventList.map((event) => (event.seq === redaction.of ? redactNested(event, redaction) : event));
    if (redaction.of > 0) this.eventList = this.eventList.map(withoutHtml);
    for (const event of redaction.field === "nick" ? this.eventList : []) {
      if (event.type === "joined") this.addParty(event.party);
      if (event.type === "notice") this.applyNotice(event);
    }
    this.hideOriginal(redaction.of);
  }

  private showOriginal(original: OriginalText): void {
    const { seq, until } = original;
    const duration = Math.min(Date.parse(until) - Date.now(), ORIGINAL_MAX_MS);
    if (!(duration > 0)) return;
    clearTimeout(this.originalTimers.get(seq));
    this.originals.value = new Map(this.originals.value).set(seq, original);
    this.originalTimers.set(
      seq,
      setTimeout(() => this.hideOriginal(seq), duration),
    );
  }

  private hideOriginal(seq: number): void {
    const left = new Map(this.originals.value);
    if (left.delete(seq)) this.originals.value = left;
  }
}
