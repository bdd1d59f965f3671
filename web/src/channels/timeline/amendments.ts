/**
 * Applies the events that change an earlier message: edits, unsends, retractions, reactions and finished
 * downloads. It gives the same result for the event feed and for a transcript, which omits unsent messages.
 * Pure.
 */

import type { AttachmentFailure, Event, EventOf, FileNoticeEvent } from "../../api/index.ts";

export interface Amendment {
  isEdited?: boolean;
  /** The `seq` of each edit, oldest first. */
  edits?: number[];
  /** The text that an edit added to a file. */
  caption?: string;
  isRetracted?: boolean;
  /** One emoji per party. */
  reactions?: ReadonlyMap<number | undefined, string>;
  /** What became of a pending attachment. */
  file?: FileNoticeEvent;
  failure?: AttachmentFailure;
  isGone?: boolean;
}

export interface AmendedEvents {
  /**
   * Messages have their latest text. A `message_deleted` takes the place and `seq` of an unsent message. A
   * downloaded file is left out, because it is shown at its `attachment_pending`.
   */
  events: Event[];
  bySeq: ReadonlyMap<number, Event>;
  amendments: ReadonlyMap<number, Amendment>;
}

export function amend(events: readonly Event[]): AmendedEvents {
  const bySeq = new Map<number, Event>();
  const amendments = new Map<number, Amendment>();
  const note = (seq: number, more: Amendment) => amendments.set(seq, { ...amendments.get(seq), ...more });
  /** The pending attachment of each downloaded file. */
  const pendingSeqs = new Map<number, number>();
  const rowSeqOf = (seq: number) => pendingSeqs.get(seq) ?? seq;
  for (const event of events) {
    if (event.type === "message_edited") {
      const message = bySeq.get(event.of);
      if (message?.type === "message") bySeq.set(event.of, { ...message, text: event.text });
      else note(rowSeqOf(event.of), { caption: event.text });
      const edits = [...(amendments.get(rowSeqOf(event.of))?.edits ?? []), event.seq];
      note(rowSeqOf(event.of), { isEdited: true, edits });
    } else if (event.type === "message_deleted" && event.retracted) note(event.of, { isRetracted: true });
    else if (event.type === "message_deleted") {
      const seq = rowSeqOf(event.of);
      bySeq.set(seq, { ...event, seq, at: bySeq.get(seq)?.at ?? event.at });
    } else if (event.type === "reaction")
      note(rowSeqOf(event.of), { reactions: applyReaction(amendments.get(rowSeqOf(event.of)), event) });
    else if (event.type === "attachment_failed") note(event.of, { failure: event.why });
    else if (event.type === "notice" && event.kind === "file" && event.attachment !== undefined) {
      pendingSeqs.set(event.seq, event.attachment);
      note(event.attachment, { file: event });
    } else {
      if (event.type === "file_gone") note(rowSeqOf(event.of), { isGone: true });
      bySeq.set(event.seq, event);
    }
  }
  return { events: [...bySeq.values()].sort((a, b) => a.seq - b.seq), bySeq, amendments };
}

function applyReaction(known: Amendment | undefined, { by, emoji }: EventOf<"reaction">): Map<number | undefined, string> {
  const reactions = new Map(known?.reactions);
  if (emoji) reactions.set(by, emoji);
  else reactions.delete(by);
  return reactions;
}
