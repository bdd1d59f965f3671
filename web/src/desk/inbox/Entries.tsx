/** The table of the inbox. */

import type { InboxEntry } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { dayAndTime, duration } from "../../i18n/index.ts";
import { agentName, queueTitle, tagTitle, workbinTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { now, secondsSince } from "../../staff/index.ts";
import { tDesk } from "../i18n.ts";
import type { Bulk } from "./actions.ts";
import { tInbox as t } from "./i18n.ts";

const COLUMNS = ["customer", "status", "owner", "queue", "time"] as const;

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

function Row({ entry, bulk, onOpen }: RowProps & { entry: InboxEntry }) {
  const { session, status, queue, channel, tags, overdue } = entry;
  const name = customerName(entry.nick, session);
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
          <button type="button" id={`entry-${session}`} onClick={() => onOpen(entry)}>
            <bdi>{name}</bdi>
          </button>
          <ChannelBadge channel={channel ?? undefined} bare />
          {tags.map((tag) => (
            <span key={tag} class="chip">
              {tagTitle(tag)}
            </span>
          ))}
        </div>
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
  if (status === "waiting") return <>{t("waited", { time: duration(secondsSince(at)) })}</>;
  const time = dayAndTime(at, now.value);
  return <>{status === "parked" ? t("due", { time }) : time}</>;
}
