/** The table of the inbox. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { ChannelBadge, redactionCount } from "../../channels/index.ts";
import { loadOpening, type Opening } from "../../channels/timeline/opening.ts";
import { dayAndTime, duration } from "../../i18n/index.ts";
import { agentName, queueTitle, tagTitle, workbinTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { isSupervisor, now, secondsSince } from "../../staff/index.ts";
import { tDesk } from "../i18n.ts";
import type { Bulk } from "./actions.ts";
import { tInbox as t } from "./i18n.ts";

const COLUMNS = ["customer", "status", "owner", "queue", "time"] as const;
/** A longer wait is shown by its start. */
const COUNTED_WAIT_S = 3600;

interface RowProps {
  bulk: Bulk;
  onOpen: (entry: InboxEntry) => void;
}

export function Entries({ entries, bulk, onOpen }: RowProps & { entries: readonly InboxEntry[] }) {
  const sessions = entries.map(({ session }) => session);
  const count = sessions.filter((session) => bulk.selected.value.includes(session)).length;
  return (
    <table class="list-table selectable">
      <thead>
        <tr>
          <td class="cell-select">
            <label>
              <input
                type="checkbox"
                aria-label={t("select.all")}
                checked={count === sessions.length}
                indeterminate={count > 0 && count < sessions.length}
                onChange={({ currentTarget }) => bulk.select(sessions, currentTarget.checked)}
              />
            </label>
          </td>
          {COLUMNS.map((column) => (
            <th key={column} scope="col" class={`cell-${column}`}>
              {t(`column.${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {entries.map((entry) => (
          <Row key={entry.session} entry={entry} bulk={bulk} onOpen={onOpen} />
        ))}
      </tbody>
    </table>
  );
}

export const ownerOf = ({ agent, workbin }: InboxEntry): string => (workbin ? workbinTitle(workbin) : agentName(agent ?? ""));

/** It is read once after the row appears, and not with each reload of the list. */
function useOpening({ session, readable, status }: InboxEntry): Opening | null {
  const opening = useSignal<Opening | null>(null);
  useEffect(() => {
    // An agent reads a follow-up only as a whole transcript.
    let isWanted = readable && (status !== "follow_up" || isSupervisor.value);
    void loadOpening(session, () => isWanted).then((loaded) => {
      if (isWanted) opening.value = loaded;
    });
    return () => {
      isWanted = false;
    };
  }, [session, readable, status === "unassigned", redactionCount.value]);
  return opening.value;
}

function Row({ entry, bulk, onOpen }: RowProps & { entry: InboxEntry }) {
  const { session, status, queue, channel, tags, overdue } = entry;
  const opening = useOpening(entry);
  const nick = entry.nick || (opening?.nick ?? "");
  const name = customerName(nick, session);
  const isSelected = bulk.selected.value.includes(session);
  return (
    <tr class={isSelected ? "selected" : ""}>
      <td class="cell-select">
        <label>
          <input
            type="checkbox"
            aria-label={t("select", { name })}
            checked={isSelected}
            onChange={({ currentTarget }) => bulk.select([session], currentTarget.checked)}
          />
        </label>
      </td>
      <th scope="row" class="cell-customer">
        <div class="row">
          <button type="button" id={`entry-${session}`} onClick={() => onOpen({ ...entry, nick })}>
            <bdi>{name}</bdi>
          </button>
          <ChannelBadge channel={channel ?? undefined} bare />
          {tags.map((tag) => (
            <span key={tag} class="chip">
              {tagTitle(tag)}
            </span>
          ))}
        </div>
        {entry.readable && (
          <p class="first-message cut" dir="auto">
            {opening?.text}
          </p>
        )}
      </th>
      <td>
        {t(`status.${status}`)} {overdue && <b class="failed">{tDesk("line.overdue")}</b>}
      </td>
      <td>{ownerOf(entry) || null}</td>
      <td>{queue && queueTitle(queue)}</td>
      <td class="cell-time">
        <When entry={entry} />
      </td>
    </tr>
  );
}

function When({ entry: { status, at } }: { entry: InboxEntry }) {
  if (status === "waiting" && secondsSince(at) < COUNTED_WAIT_S) return <>{t("waited", { time: duration(secondsSince(at)) })}</>;
  const time = dayAndTime(at, now.value);
  return <>{status === "parked" ? t("due", { time }) : status === "waiting" ? t("since", { time }) : time}</>;
}
