/**
 * The first items in the status bar: the agent's workload, the busiest queues, and the number of unsent
 * messages.
 */

import { isolate } from "../../i18n/index.ts";
import { queueTitle } from "../../staff/choices.ts";
import { isCurrent, secondsSince, waitTime } from "../../staff/index.ts";
import type { OutboxEntry } from "../../transport/index.ts";
import { isSoundBlocked, loudness } from "../alarm/index.ts";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

/** The maximum number of queues in the bar. The queues with the most waiting customers are shown. */
const QUEUES_SHOWN_MAX = 2;

const isText = ({ frame }: OutboxEntry): boolean => frame.op === "send" || frame.op === "note";

export function Status({ desk }: { desk: Desk }) {
  const { value: own } = desk.agentState;
  const load = own?.load ?? 0;
  const external = own?.work?.map(({ work, weight }) => `${isolate(work)} (${weight})`).join(", ");
  const unsent = [...desk.conversations.value.values()].reduce(
    (sum, { model }) => sum + model.outbox.value.filter(isText).length,
    0,
  );
  const queues = [...(desk.board.value?.queues ?? [])].sort((a, b) => b.waiting - a.waiting).slice(0, QUEUES_SHOWN_MAX);
  return (
    <>
      {own && (
        <span>
          <b>{load}</b> {tDesk(load === own.busy ? "status.room" : "status.load", { capacity: own.capacity ?? 0 })}
        </span>
      )}
      {external && <span class="cut">{tDesk("status.external", { names: external })}</span>}
      {queues.map(({ queue, waiting, longest_since: since }) => (
        <span key={queue}>
          {queueTitle(queue)}:{" "}
          {waiting
            ? tDesk("status.line", { count: waiting, time: since ? waitTime(secondsSince(since)) : "" })
            : tDesk("status.nobody")}
        </span>
      ))}
      {!isCurrent.value && (
        <>
          {unsent > 0 && <span>{tDesk("status.unsent", { count: unsent })}</span>}
          <button type="button" class="keys" onClick={() => desk.socket.probe()}>
            {tDesk("status.try")}
          </button>
        </>
      )}
      {isSoundBlocked.value && loudness.value !== "off" && <span class="mute">{tDesk("status.mute")}</span>}
    </>
  );
}
