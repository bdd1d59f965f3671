/** The earlier conversations of a thread. Each opens in place of the timeline. */

import type { RecordHead } from "../../api/index.ts";
import { shortDay, time } from "../../i18n/index.ts";
import { callStaff } from "../../staff/index.ts";
import { useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { useHidesHistory } from "../state/history.ts";

import "./parking.css";

/** The server lists the oldest first, so the newest of a longer thread are only in the contact's history. */
const MAX_PAGES = 5;

async function readEarlier(thread: string, session: string, through: string): Promise<RecordHead[]> {
  const records: RecordHead[] = [];
  let cursor = "";
  for (let pages = 0; pages < MAX_PAGES && (pages === 0 || cursor); pages += 1) {
    const page = await callStaff("GET /v1/threads/{thread}", { path: { thread }, query: { through, cursor } });
    records.push(...page.records);
    cursor = page.cursor ?? "";
  }
  const own = records.findIndex((record) => record.session === session);
  return (own < 0 ? records : records.slice(0, own)).reverse();
}

export function Thread({ conversation, thread }: { conversation: Conversation; thread: string }) {
  const hidesHistory = useHidesHistory(conversation);
  const { data } = useResource(
    () => readEarlier(thread, conversation.session, hidesHistory ? "" : conversation.through),
    conversation.session + hidesHistory,
  );
  if (!data.value?.length) return null;
  return (
    <nav class="thread row" aria-label={tDesk("thread.title")}>
      <span class="small-text soft">{tDesk("thread.title")}</span>
      {data.value.map((record) => (
        <Button
          key={record.session}
          bare
          small
          aria-current={conversation.past.value?.session === record.session ? "true" : undefined}
          onClick={() => (conversation.past.value = record)}
        >
          {shortDay(record.started)} {time(record.started)}
        </Button>
      ))}
    </nav>
  );
}
