/** The parked conversations below the active ones, one list for each workbin. */

import type { WorkbinItem } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { workbins, workbinTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { now } from "../../staff/index.ts";
import { Button, TrayIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";
import type { Listing } from "./workbins.ts";

import "./parking.css";

export function WorkbinLists({ desk }: { desk: Desk }) {
  const colleagues = workbins.value.filter(({ personal, own }) => personal && !own);
  return (
    <>
      {desk.workbins.listings.value.map((listing) => (
        <Workbin key={listing.workbin} desk={desk} listing={listing} />
      ))}
      {colleagues.length > 0 && (
        <select
          class="field colleague-workbin"
          aria-label={tDesk("workbin.colleague")}
          value={desk.workbins.colleague.value}
          onChange={({ currentTarget }) => desk.workbins.showColleague(currentTarget.value)}
        >
          <option value="">{tDesk("workbin.colleague")}</option>
          {colleagues.map(({ workbin, title }) => (
            <option key={workbin} value={workbin}>
              {title}
            </option>
          ))}
        </select>
      )}
    </>
  );
}

function Workbin({ desk, listing }: { desk: Desk; listing: Listing }) {
  const { workbin, hasMore } = listing;
  const entries = listing.entries.filter(({ session }) => !desk.isActive(session));
  if (entries.length === 0 && workbin !== desk.workbins.colleague.value) return null;
  const title = workbinTitle(workbin);
  return (
    <section class="workbin" aria-label={title}>
      <h2>
        <b>{title}</b> {entries.length}
        {hasMore && "+"} <span>{tDesk("workbin.order")}</span>
      </h2>
      <ul>
        {entries.map((entry) => (
          <Entry key={entry.session} desk={desk} entry={entry} />
        ))}
      </ul>
      {hasMore && (
        <Button bare small class="more" onClick={() => desk.workbins.showMore(workbin)}>
          {tDesk("workbin.more")}
        </Button>
      )}
    </section>
  );
}

function Entry({ desk, entry }: { desk: Desk; entry: WorkbinItem }) {
  const { session, nick, due, unread, head } = entry;
  const name = customerName(nick, session);
  const isShown = desk.preview.value?.session === session;
  return (
    <li class="takeable">
      <button
        type="button"
        class={`line brief ${unread ? "unread" : ""} ${isShown ? "here" : ""}`}
        aria-current={isShown ? "true" : undefined}
        onClick={() => desk.showPreview(entry)}
      >
        <TrayIcon />
        <span class="name">
          <b class="cut" dir="auto">
            {name}
          </b>
          {unread && <span class="count">{tDesk("workbin.unread")}</span>}
          <ChannelBadge channel={head.channel} bare />
        </span>
        <span class="time">{dayAndTime(due, now.value)}</span>
      </button>
      <Button
        bare
        small
        aria-label={tDesk("workbin.resumeWhom", { name })}
        disabled={desk.pulling.value.has(session)}
        onClick={() => void desk.pull(session)}
      >
        {tDesk("workbin.resume")}
      </Button>
    </li>
  );
}
