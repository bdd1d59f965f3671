/** A conversation that was opened from the inbox and is not on the desk. Reading it does not take it. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { FollowUpReach, InboxEntry } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, RightIcon } from "../../ui/index.tsx";
import { FollowUpSheet, Reply } from "../followUps/FollowUpSheet.tsx";
import { tDesk } from "../i18n.ts";
import { Transcript } from "../sheet/Past.tsx";
import type { Desk } from "../state/desk.ts";
import { explain, take } from "./actions.ts";
import { ownerOf } from "./Entries.tsx";
import { tInbox as t } from "./i18n.ts";

interface ReaderProps {
  desk: Desk;
  entry: InboxEntry;
  onClose: () => void;
}

const focus = (element: HTMLElement | null) => element?.focus();

export function Reader({ desk, entry, onClose }: ReaderProps) {
  const { session, status, service, channel, readable } = entry;
  const name = customerName(entry.nick, session);
  const isListed = status === "follow_up";
  const followUp = useResource(
    async () => (isListed ? callStaff("GET /v1/follow-ups/{session}", { path: { session } }) : null),
    session,
  );
  if (followUp.data.value) return <FollowUpSheet desk={desk} entry={followUp.data.value.entry} onClose={onClose} />;
  const notice = isListed ? tDesk(followUp.problem.value ? "followUp.gone" : "past.loads") : t("unreadable");
  return (
    <section ref={focus} tabIndex={-1} class="sheet wide preview-sheet inbox-reader" aria-label={tDesk("sheet.title", { name })}>
      <header>
        <Button bare small iconLabel={t("back")} onClick={onClose}>
          <RightIcon class="back-arrow" />
        </Button>
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <ChannelBadge channel={channel ?? undefined} />
        <span class="soft cut grow">{serviceTitle(service)}</span>
      </header>
      {readable && !isListed ? (
        <Transcript session={session} />
      ) : (
        <div class="empty">
          <p role="status">{notice}</p>
        </div>
      )}
      {!isListed && <NextStep desk={desk} entry={entry} onClose={onClose} />}
    </section>
  );
}

function NextStep({ desk, entry, onClose }: ReaderProps) {
  const { busy, error, run } = useAction(explain);
  const { session, status } = entry;
  const reach = useSignal<FollowUpReach | null>(null);
  const pull = () => take(entry).then(() => desk.showAssigned(session));
  const reopen = async () => {
    reach.value = await callStaff("GET /v1/records/{session}/reach", { path: { session } });
  };
  useEffect(() => {
    if (reach.value) document.querySelector<HTMLElement>(".inbox-reader form :is(textarea, select, button)")?.focus();
  }, [reach.value]);
  if (reach.value) return <Reply desk={desk} session={session} reach={reach.value} status="" isReopening onClose={onClose} />;
  const canTake =
    status === "waiting" || status === "parked" || (isSupervisor.value && ["active", "unassigned"].includes(status));
  const summary = [t(`status.${status}`), ownerOf(entry)].filter(Boolean).join(" · ");
  return (
    <div class="done row">
      <div class="grow">
        {summary}
        <ErrorLine text={error.value} />
      </div>
      {canTake && (
        <Button primary disabled={busy.value} onClick={() => void run(pull)}>
          {status === "parked" ? tDesk("workbin.resume") : t(status === "active" ? "takeOver" : "take")}
        </Button>
      )}
      {status === "closed" && (
        <Button primary onClick={() => void run(reopen)}>
          {t("reopen")}
        </Button>
      )}
    </div>
  );
}
