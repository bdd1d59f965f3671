/** The list "Needs follow-up", below the active conversations. */

import type { FollowUpItem } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { customerName } from "../../staff/customerName.ts";
import { now } from "../../staff/index.ts";
import { Button, TrayIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

export function FollowUpList({ desk }: { desk: Desk }) {
  const { entries, count, hasMore } = desk.followUps;
  if (entries.value.length === 0 && !hasMore.value) return null;
  return (
    <section class="workbin" aria-label={tDesk("followUp.title")}>
      <h2>
        <b>{tDesk("followUp.title")}</b> {count.value} {count.value > 1 && <span>{tDesk("followUp.order")}</span>}
      </h2>
      <ul>
        {entries.value.map((entry) => (
          <Entry key={entry.session} desk={desk} entry={entry} />
        ))}
      </ul>
      {hasMore.value && (
        <Button bare small class="more" onClick={() => desk.followUps.showMore()}>
          {tDesk("workbin.more")}
        </Button>
      )}
    </section>
  );
}

function Entry({ desk, entry }: { desk: Desk; entry: FollowUpItem }) {
  const isShown = desk.preview.value?.session === entry.session;
  return (
    <li>
      <button
        type="button"
        class={`line brief ${isShown ? "here" : ""}`}
        aria-current={isShown ? "true" : undefined}
        onClick={() => desk.showPreview(entry)}
      >
        <TrayIcon />
        <span class="name">
          <b class="cut" dir="auto">
            {customerName(entry.nick, entry.session)}
          </b>
          {entry.reason === "undelivered" && <span class="count">{tDesk("followUp.undelivered")}</span>}
          <ChannelBadge channel={entry.head.channel} bare />
        </span>
        <span class="time">{dayAndTime(entry.since, now.value)}</span>
      </button>
    </li>
  );
}
