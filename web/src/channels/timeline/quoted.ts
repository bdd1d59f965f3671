/** Finds a quoted message in the thread's earlier conversations, as far as the user may read them. */

import type { ConversationView } from "../../conversation/index.ts";
import { isSupervisor } from "../../staff/me.ts";
import { readRecord } from "../../staff/record.ts";
import { Problem } from "../../transport/index.ts";

const EARLIER_MAX = 16;

/** The quotes of a timeline share running reads. No result is cached, because it may be redacted or erased. */
const reads = new Map<string, Promise<ConversationView>>();

function read(session: string, through: string): Promise<ConversationView> {
  const key = `${session} ${through}`;
  const running = reads.get(key) ?? readRecord(session, through).finally(() => reads.delete(key));
  reads.set(key, running);
  return running;
}

export async function findQuoted(from: ConversationView, id: string): Promise<{ model: ConversationView; seq: number } | null> {
  const through = from.files?.through || (isSupervisor.peek() ? "" : from.session);
  for (let model = from, step = 0; step < EARLIER_MAX; step += 1) {
    const [first] = model.events.peek();
    const previous = first?.type === "created" && first.reopens;
    if (!previous) break;
    model = await read(previous, through).catch((problem) => {
      // An agent who no longer holds the conversation can still read those in which they took part.
      if (through && problem instanceof Problem && !problem.retryable) return read(previous, "");
      throw problem;
    });
    const found = model.events.peek().find((event) => event.id === id);
    if (found) return { model, seq: found.type === "delivery_recorded" ? found.of : found.seq };
  }
  return null;
}
