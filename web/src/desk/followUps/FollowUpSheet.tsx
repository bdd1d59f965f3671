/** A conversation that needs a follow-up: its transcript, how the customer can be reached, and the reply. */

import type { TargetedSubmitEvent } from "preact";
import { useRef } from "preact/hooks";
import type { FollowUpItem, FollowUpReach, ProblemDetails } from "../../api/index.ts";
import { ChannelBadge, filledTemplate, TemplateFields } from "../../channels/index.ts";
import { draft } from "../../conversation/index.ts";
import { displayTitle } from "../../i18n/names.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { callStaff } from "../../staff/index.ts";
import { useAction, useResource } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import { Transcript } from "../sheet/Past.tsx";
import type { Desk } from "../state/desk.ts";

import "./followUps.css";

function explain(problem: ProblemDetails): string {
  if (problem.code === "follow_up_resolved") return tDesk("followUp.gone");
  return problem.code === "session_open" ? tDesk("followUp.session_open") : staffErrorText(problem);
}

function describeReach({ via, obstacle }: FollowUpReach): string {
  if (via === "template") return tDesk("followUp.template");
  return obstacle ? tDesk(`followUp.${obstacle}`) : tDesk(via === "email" ? "followUp.email" : "followUp.channel");
}

interface FollowUpProps {
  desk: Desk;
  entry: FollowUpItem;
  onClose: () => void;
}

export function FollowUpSheet({ desk, entry, onClose }: FollowUpProps) {
  const { session, head, service } = entry;
  const name = customerName(entry.nick, entry.session);
  // A change of the list may mean that a colleague has resolved this entry.
  const detail = useResource(
    () => callStaff("GET /v1/follow-ups/{session}", { path: { session } }),
    session,
    desk.followUps.count.value,
  );
  const { value: problem } = detail.problem;
  const reach = problem ? undefined : detail.data.value?.reach;
  const entered = Object.entries({ ...head.contact, ...detail.data.value?.data });
  return (
    <section class="sheet wide preview-sheet follow-up" aria-label={tDesk("sheet.title", { name })}>
      <header>
        <h2 class="cut" dir="auto">
          {name}
        </h2>
        <ChannelBadge channel={head.channel} />
        <span class="soft cut grow">{serviceTitle(service)}</span>
        <span class="soft">{tDesk(`followUp.${entry.reason}`)}</span>
      </header>
      {entered.length > 0 && (
        <dl class="entered" tabIndex={0}>
          {entered.map(([key, value]) => (
            <div key={key}>
              <dt class="soft">{displayTitle(key.replace(/^customer\./, ""))}</dt>
              <dd dir="auto">{value}</dd>
            </div>
          ))}
        </dl>
      )}
      <Transcript session={session} />
      <Reply onClose={onClose} desk={desk} session={session} reach={reach} status={problem ? explain(problem.details) : ""} />
    </section>
  );
}

interface ReplyProps {
  desk: Desk;
  session: string;
  /** Absent while it is loading, and once the entry is resolved. */
  reach: FollowUpReach | undefined;
  status: string;
  /** Whether the conversation is closed without being listed. */
  isReopening?: boolean;
  onClose: () => void;
}

export function Reply({ desk, session, reach, status, isReopening, onClose }: ReplyProps) {
  const { busy, error, run } = useAction(explain);
  const text = draft(desk.store, `session.${session}.follow-up`);
  /** A request whose outcome is unknown keeps its key, so that sending it again cannot reply twice. */
  const attempt = useRef({ body: "", key: "" });
  const resolved = () => {
    text.value = "";
    if (!isReopening) desk.followUps.remove(session);
  };
  const send = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    const body = fields.has("template") ? filledTemplate(fields) : { text: text.value.trim() };
    if (attempt.current.body !== JSON.stringify(body)) attempt.current = { body: JSON.stringify(body), key: uid() };
    const header = { "Idempotency-Key": attempt.current.key };
    void run(async () => {
      const route = isReopening ? "POST /v1/records/{session}/reopen" : "POST /v1/follow-ups/{session}/reply";
      const reply = await callStaff(route, { path: { session }, header, body });
      resolved();
      desk.showAssigned(reply.session);
    });
  };
  const dismiss = async () => {
    await callStaff("POST /v1/follow-ups/{session}/dismiss", { path: { session } });
    resolved();
    onClose();
  };
  const canReply = !!reach && reach.via !== "none";
  return (
    <form class="done" onSubmit={send}>
      <p role="status">{reach ? describeReach(reach) : status}</p>
      {reach?.via === "template" && <TemplateFields templates={reach.templates} />}
      {canReply && reach.via !== "template" && (
        <Field
          label={tDesk("followUp.text")}
          lines={3}
          dir="auto"
          required
          value={text.value}
          onInput={({ currentTarget }) => (text.value = currentTarget.value)}
        />
      )}
      {error.value && error.value !== status && (
        <p class="trouble" role="alert">
          {error.value}
        </p>
      )}
      <div class="row">
        {canReply && (
          <Button type="submit" primary disabled={busy.value}>
            {tDesk("followUp.send")}
          </Button>
        )}
        {reach && !isReopening && (
          <Button disabled={busy.value} onClick={() => void run(dismiss)}>
            {tDesk("followUp.dismiss")}
          </Button>
        )}
        <span class="grow" />
        <Button onClick={onClose}>{tDesk("followUp.close")}</Button>
      </div>
    </form>
  );
}
