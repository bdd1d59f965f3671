/** One conversation of a staff page, as signals. The page passes server frames to `receive`. */

import { batch, type ReadonlySignal, signal } from "@preact/signals";
import type { Answer, Event, Frame, OriginalText, Party, SendOp } from "../api/index.ts";
import { dispatch, isMessage, network, type OutboxEntry, Transcript, type TranscriptOptions } from "../transport/index.ts";
import { Files, type FileTransport } from "./files/files.ts";

export interface ModelOptions extends Omit<TranscriptOptions, "onChange"> {
  /** Authorizes file requests. Without it, files are unavailable. */
  token?: () => string;
  /** For a previous conversation: the current one, which gives access to its files. */
  through?: string;
}

type SignalName = "events" | "parties" | "outbox" | "typists" | "answers" | "originals" | "read";

/** What the shared components need. The widget derives it from the client library's state. */
export type ConversationView = Pick<ConversationModel, "session" | "files" | "send" | "isMine" | "party" | "withdraw"> & {
  readonly [Name in SignalName]: ReadonlySignal<ConversationModel[Name]["value"]>;
};

const staffFiles = (session: string, token: () => string): FileTransport => ({
  call: network.request as FileTransport["call"],
  token,
  upload: ({ id, file, audience, response, guard }, name, options) => {
    const route = `POST /v1/sessions/{session}/${response ? "response-files" : "files"}`;
    const query = { id, ...(response ? { response } : { audience, name }), ...(guard && { unless_answered: true, ...guard }) };
    return network.upload(route, () => ({ token: token(), path: { session }, query, file }), options);
  },
});

export class ConversationModel extends Transcript {
  /** Ordered by `seq`, without duplicates. */
  readonly events = signal<readonly Event[]>([]);
  readonly parties = signal<ReadonlyMap<number, Party>>(new Map());
  /** Unsent and rejected writes. */
  readonly outbox = signal<readonly OutboxEntry[]>([]);
  /** The parties that are typing, with the preview text if available. */
  readonly typists = signal<ReadonlyMap<number, string>>(new Map());
  /** Answers to structured messages, by the `seq` of the question. */
  readonly answers = signal<ReadonlyMap<number, Answer>>(new Map());
  /** The unmasked text of messages, by `seq`, while staff may see it. Only the staff's model fills it. */
  readonly originals = signal<ReadonlyMap<number, OriginalText>>(new Map());
  /** The last event that another party has read. */
  readonly read = signal(0);
  readonly files: Files | null;

  constructor(options: ModelOptions) {
    super({ ...options, onChange: () => this.publish() });
    this.files = options.token ? new Files(this.session, staffFiles(this.session, options.token), options.through) : null;
    this.outbox.value = [...this.thread.outbox];
  }

  /** Returns false if the frame is not one that a conversation handles. */
  receive(frame: Frame): boolean {
    if (!frame.typing) return dispatch(this.thread, frame);
    this.setTyping(frame.typing);
    return true;
  }

  send(text: string, more: Pick<SendOp, "audience" | "content" | "answer" | "reply_to" | "after"> = {}): string {
    return this.thread.post({ op: "send", text, ...more });
  }

  /** Sends a read receipt if another party has written since the last one. */
  markRead(): void {
    const last = this.eventList.findLast((event) => isMessage(event) && event.by !== undefined && !this.isMine(event.by));
    if (last) this.sendReceipt(last.seq);
  }

  /** Removes an unsent message and returns its text for editing. */
  withdraw(entry: OutboxEntry): string {
    this.thread.remove(entry);
    return entry.frame.text ?? "";
  }

  /** Resends a rejected write under a new id, which is safe because the server did not store the old one. */
  resend(entry: OutboxEntry): void {
    const { id: _, after: __, ...frame } = entry.frame;
    this.thread.remove(entry);
    this.thread.post(frame);
  }

  private publish(): void {
    batch(() => {
      this.parties.value = this.partyMap;
      this.typists.value = this.typingMap;
      this.read.value = this.readUpTo;
      this.answers.value = this.answerMap;
      if (this.events.value.length !== this.eventList.length || !this.eventList.length) this.events.value = [...this.eventList];
      // Copied because the thread mutates its entries.
      this.outbox.value = this.thread.outbox.map((entry) => ({ ...entry }));
    });
  }
}
