/** The messages of the conversation that this one continues. They are read again, so that nothing erased is shown. */

import { computed, signal } from "@preact/signals";
import { useMemo } from "preact/hooks";
import type { Event } from "../api/index.ts";
import { buildRows } from "../conversation/timeline/rows.ts";
import { TimelineRow } from "../conversation/timeline/Timeline.tsx";
import type { ConversationView } from "../conversation/view.ts";
import { client } from "./storage.ts";
import type { PreviousAccess } from "./thread.ts";

async function readEarlier(previous: PreviousAccess) {
  const { session, token } = previous;
  const access = previous.party
    ? previous
    : await client.call("POST /v1/sessions/{session}/resume", { path: { session }, body: { token } });
  return { party: access.party, events: await readEvents(access) };
}

async function readEvents(previous: Pick<PreviousAccess, "session" | "token">, from = 0): Promise<Event[]> {
  const { session, token } = previous;
  const page = await client.call("GET /v1/sessions/{session}/events", { path: { session }, token, query: { from, limit: 500 } });
  return page.more ? [...page.events, ...(await readEvents(previous, page.next))] : page.events;
}

export default function Earlier({ previous, model }: { previous: PreviousAccess; model: ConversationView }) {
  const [earlier, events] = useMemo(() => {
    const read = signal<Awaited<ReturnType<typeof readEarlier>> | null>(null);
    // The current conversation is usable without them.
    readEarlier(previous).then((all) => (read.value = all), console.error);
    return [read, computed(() => read.value?.events ?? [])] as const;
  }, [previous.session]);
  const parties = new Map(events.value.flatMap((event) => (event.type === "joined" ? [[event.party.party, event.party]] : [])));
  const view: ConversationView = {
    ...model,
    events,
    parties: computed(() => parties),
    answers: computed(() => new Map()),
    read: computed(() => 0),
    party: (party = 0) => parties.get(party),
    isMine: (party) => party === earlier.value?.party,
  };
  const messages = events.value.filter(({ type }) => type === "message");
  return (
    <div class="log" id="earlier">
      {buildRows(messages, { model: view, describe: () => null }).map((row) => (
        <TimelineRow
          key={row.key}
          row={row}
          model={view}
          customer="over"
          whisper={undefined}
          author={undefined}
          original={undefined}
        />
      ))}
    </div>
  );
}
