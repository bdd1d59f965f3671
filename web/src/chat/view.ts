/** The client library's state as the signals that the shared components read. */

import { computed, signal } from "@preact/signals";
import type { Conversation, State } from "../../client/src/index.ts";
import { Files, type FileTransport } from "../conversation/files/files.ts";
import type { ConversationView } from "../conversation/view.ts";
import { client } from "./storage.ts";

export function viewOf(conversation: Conversation) {
  const { session, subscribe, getSnapshot } = conversation;
  const state = signal(getSnapshot());
  const part = <Name extends keyof State>(name: Name) => computed(() => state.value[name]);
  subscribe(() => (state.value = getSnapshot()));
  const view: ConversationView = {
    session,
    events: part("events"),
    parties: part("parties"),
    outbox: part("outbox"),
    typists: part("typists"),
    answers: part("answers"),
    read: part("read"),
    originals: signal(new Map()),
    files: new Files(session, {
      call: client.call as unknown as FileTransport["call"],
      token: () => conversation.access.token,
      upload: ({ file }, name, options) => conversation.upload(file, name, options),
    }),
    send: (text, more) => conversation.send(text, more),
    isMine: (party) => party === conversation.party,
    party: (party = 0) => getSnapshot().parties.get(party),
    withdraw: (entry) => {
      conversation.discard(entry);
      return entry.frame.text ?? "";
    },
  };
  return { ...view, state, conversation, held: signal<File[]>([]) };
}
