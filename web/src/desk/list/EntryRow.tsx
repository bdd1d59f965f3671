/** A conversation that the server lists: its subject, a preview, and who has it. */

import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { InboxEntry } from "../../api/index.ts";
import { ChannelBadge, redactionCount } from "../../channels/index.ts";
import { loadOpening, type Opening } from "../../channels/timeline/opening.ts";
import { isSampleShown } from "../../channels/timeline/sample.ts";
import { withoutMarkup } from "../../conversation/index.ts";
import { dayAndTime } from "../../i18n/index.ts";
import { hasInbox, queueTitle, serviceTitle, tagTitle, workbinTitle } from "../../staff/choices.ts";
import { nameAndAbsence } from "../../staff/colleagues.tsx";
import { customerName, givenName } from "../../staff/customerName.ts";
import { isSupervisor } from "../../staff/index.ts";
import { tintClass } from "../../staff/parts/tint.ts";
import { ReplyIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { isUnread, shownTime, tagsOf, waitingSince } from "../inbox/entries.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import type { Desk } from "../state/desk.ts";
import { view } from "../state/view.ts";
import { Row } from "./Row.tsx";

/** A row counts its further tags. */
const TAGS_SHOWN_MAX = 3;

export const ownerOf = ({ agent, workbin }: InboxEntry): string =>
  agent ? nameAndAbsence(agent) : workbin ? workbinTitle(workbin) : "";

/** Stands in for a missing preview. It is read once after the row appears, and not with each reload of the list. */
function useOpening({ session, readable, status, preview }: InboxEntry): Opening | null {
  const opening = useSignal<Opening | null>(null);
  // Without team reading, an agent reads a follow-up only as a whole transcript.
  const isNeeded = readable && !preview && (status !== "follow_up" || isSupervisor.value || hasInbox());
  useEffect(() => {
    let isWanted = isNeeded;
    void loadOpening(session, () => isWanted).then((loaded) => {
      if (isWanted) opening.value = loaded;
      if (isWanted && loaded?.isSample) isSampleShown.value = true;
    });
    return () => {
      isWanted = false;
    };
  }, [session, isNeeded, status === "unassigned", redactionCount.value]);
  return opening.value;
}

interface EntryRowProps {
  desk: Desk;
  entry: InboxEntry;
  /** What a search result shows instead. `alias` names a customer who gave no name. */
  found?: { alias: string; time: string; result: string; snippets: ComponentChildren };
}

export function EntryRow({ desk, entry, found }: EntryRowProps) {
  const { session, status, queue, channel, preview, overdue } = entry;
  const opening = useOpening(entry);
  const subject = entry.subject || opening?.subject;
  const since = waitingSince(entry);
  const isNew = isUnread(entry, desk.agent);
  const draft = desk.chosen.value !== session && desk.store.get<string>(`session.${session}.draft.all`);
  const tags = tagsOf(entry);
  const state =
    found?.result || (entry.inbox?.with_bot && t("withBot")) || ((found || status === "wrap_up") && t(`status.${status}`));
  return (
    <Row
      desk={desk}
      session={session}
      name={customerName(givenName(entry.nick) || givenName(opening?.nick) || found?.alias, session)}
      channel={channel}
      class={`${isNew ? "unread" : ""} ${found ? "hit" : ""}`}
      wait={since ? { since, due: entry.inbox?.reply_by, isOverdue: overdue } : null}
      time={<time dateTime={shownTime(entry)}>{found?.time ?? dayAndTime(shownTime(entry))}</time>}
      badges={
        <>
          {entry.mentioned ? (
            <span class="count mention">{t("mentioned")}</span>
          ) : (
            isNew && (
              <span class="dot on">
                <span class="unseen">{t("unread")}</span>
              </span>
            )
          )}
          {entry.undelivered && <span class="overdue">{tDesk("followUp.undelivered")}</span>}
          {entry.action_unknown && <span class="overdue">{tDesk("followUp.action")}</span>}
          {overdue && <span class="overdue">{tDesk("line.overdue")}</span>}
        </>
      }
    >
      {subject && (
        <span class="last subject cut" dir="auto">
          {subject}
        </span>
      )}
      {found?.snippets ||
        (entry.readable && (
          <span class="last opening cut" dir="auto">
            {draft ? <b class="draft">{tDesk("line.draft")} </b> : preview?.from_customer === false && <ReplyIcon size="small" />}
            {draft || preview?.from_customer === false
              ? withoutMarkup(draft || (preview?.text ?? ""))
              : (preview ?? opening)?.text}
          </span>
        ))}
      <span class="details">
        <ChannelBadge channel={channel ?? undefined} bare />
        <span class="cut">{queue ? queueTitle(queue) : serviceTitle(entry.service)}</span>
        {tags.slice(0, TAGS_SHOWN_MAX).map((tag) => (
          <span key={tag} class={`chip cut ${tag === entry.priority_tag ? "priority" : tintClass(tag)}`}>
            {tagTitle(tag)}
          </span>
        ))}
        {tags.length > TAGS_SHOWN_MAX && <span title={tags.map(tagTitle).join(", ")}>+{tags.length - TAGS_SHOWN_MAX}</span>}
        <span class="cut end">
          {[state, (view.value !== "mine" || entry.agent !== desk.agent) && ownerOf(entry)].filter(Boolean).join(" · ")}
        </span>
      </span>
    </Row>
  );
}
