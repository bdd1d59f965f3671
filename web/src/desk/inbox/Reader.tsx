/** A conversation that was opened from the inbox and is not on the desk. Reading it does not take it. */

import type { InboxEntry } from "../../api/index.ts";
import { ChannelBadge, readChannel } from "../../channels/index.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { callStaff, isSupervisor } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button, RightIcon } from "../../ui/index.tsx";
import { FollowUpSheet } from "../deferred.ts";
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
      {!isListed && <NextStep desk={desk} entry={entry} />}
    </section>
  );
}

function NextStep({ desk, entry }: Omit<ReaderProps, "onClose">) {
  const { busy, error, run } = useAction(explain);
  const { session, status, channel, nick } = entry;
  const pull = () => take(entry).then(() => desk.showAssigned(session));
  // A message to the same address continues the thread.
  const reopen = async (scope: string) => {
    const { address } = await readChannel(session);
    desk.newMessage.value = {
      name: nick,
      channel: scope,
      identifiers: [{ kind: "channel", scope, value: address, verified: false }],
    };
  };
  const canTake =
    status === "waiting" || status === "parked" || (isSupervisor.value && ["active", "unassigned"].includes(status));
  const summary = [t(`status.${status}`), ownerOf(entry)].filter(Boolean).join(" · ");
  return (
    <div class="done row">
      <div class="grow">
        {status === "closed" && !channel ? t("closed.web") : summary}
        <ErrorLine text={error.value} />
      </div>
      {canTake && (
        <Button primary disabled={busy.value} onClick={() => void run(pull)}>
          {status === "parked" ? tDesk("workbin.resume") : t(status === "active" ? "takeOver" : "take")}
        </Button>
      )}
      {status === "closed" && channel && (
        <Button primary onClick={() => void run(() => reopen(channel))}>
          {t("reopen")}
        </Button>
      )}
    </div>
  );
}
