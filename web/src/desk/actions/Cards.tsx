/** Above the composer: a card for each action that awaits an approval, or whose outcome is unknown. */

import { t } from "../../actions/i18n.ts";
import { Arguments } from "../../actions/RunDetails.tsx";
import { type Run, runsOf } from "../../actions/runs.ts";
import { dayAndTime, isolate } from "../../i18n/index.ts";
import { actionTitle } from "../../staff/choices.ts";
import { retryStaff } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button, HelpIcon, WarningIcon } from "../../ui/index.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { actionErrorText, useActions } from "./requests.ts";

interface CardsProps {
  desk: Desk;
  conversation: Conversation;
}

export function ActionCards({ desk, conversation }: CardsProps) {
  return runsOf(conversation.model.events.value)
    .filter(({ stage }) => stage === "approval" || stage === "unknown")
    .map((run) => <Card key={`${run.proposed.seq} ${run.stage}`} desk={desk} conversation={conversation} run={run} />);
}

function Card({ desk, conversation, run }: CardsProps & { run: Run }) {
  const { seq: proposal, action, at, needs_confirmation, is_repeat } = run.proposed;
  const { phase, audience, isClosed, customer } = conversation.facts.value;
  const events = conversation.model.events.value;
  const agreed = events.findLast((event) => event.type === "action" && event.proposal === proposal)?.seq ?? proposal;
  const hasWritten = events.some((event) => event.type === "message" && event.by === customer && event.seq > agreed);
  const schema = useActions(conversation.session).find(({ name }) => name === action)?.parameters;
  const request = useAction(actionErrorText);
  const isApproval = run.stage === "approval";
  const path = { session: conversation.session, proposal };
  const decide = async (isYes: boolean) => {
    const id = uid();
    if (isApproval) {
      await retryStaff(`POST /v1/sessions/{session}/actions/{proposal}/${isYes ? "approve" : "decline"}`, { path, body: { id } });
    } else {
      await retryStaff("POST /v1/sessions/{session}/actions/{proposal}/outcome", { path, body: { id, happened: isYes } });
    }
    if (!isClosed) return;
    await conversation.readLateEvents();
    desk.lists.refresh();
  };
  // The second click of a double click is ignored: by then, the next card may be under the pointer.
  const button = (isYes: boolean, label: Parameters<typeof t>[0]) => (
    <Button aria-disabled={request.busy.value} onClick={({ detail }) => detail < 2 && void request.run(() => decide(isYes))}>
      {t(label)}
    </Button>
  );
  const title = t(isApproval ? "approval" : "unknown", { title: isolate(actionTitle(action)) });
  return (
    // The buttons scroll with the arguments, so that none is approved unseen.
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be reachable by keyboard.
    <section class="action-card" aria-label={title} tabIndex={0}>
      <h3 class="row">
        {isApproval ? <HelpIcon /> : <WarningIcon />}
        <span class="grow">{title}</span>
        <time class="soft small-text" dateTime={at}>
          {dayAndTime(at)}
        </time>
      </h3>
      <p>{t(!isApproval ? "unknown.hint" : needs_confirmation ? "approval.confirmed" : "approval.unconfirmed")}</p>
      {isApproval && is_repeat && <b>{t("approval.repeat")}</b>}
      {isApproval && hasWritten && <b>{t("approval.since")}</b>}
      <Arguments run={run} schema={schema} />
      <ErrorLine text={request.error.value} />
      {isClosed || (phase === "open" && audience === "all") ? (
        <div class="row">
          {button(true, isApproval ? "approve" : "happened")}
          {button(false, isApproval ? "decline" : "notHappened")}
        </div>
      ) : (
        <p class="soft">{t("notYours")}</p>
      )}
    </section>
  );
}
