/** The reply to a closed conversation, and how its customer can be reached. */

import type { TargetedSubmitEvent } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import type { FollowUpReach, ProblemDetails } from "../../api/index.ts";
import { filledTemplate, TemplateFields } from "../../channels/index.ts";
import { draft } from "../../conversation/index.ts";

import { staffErrorText } from "../../i18n/staff/errors.ts";

import { callStaff } from "../../staff/index.ts";
import { useAction } from "../../staff/requests.ts";
import { uid } from "../../transport/index.ts";
import { Button, Field } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";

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

interface ReplyProps {
  desk: Desk;
  session: string;
  /** Absent while it is loading, and once the entry is resolved. */
  reach: FollowUpReach | undefined;
  /** Why it is listed. */
  title?: string;
  problem?: ProblemDetails | undefined;
  /** Whether the conversation is closed without being listed. */
  isReopening?: boolean;
  onClose: () => void;
}

export function Reply({ desk, session, reach, title, problem, isReopening, onClose }: ReplyProps) {
  const status = problem ? explain(problem) : "";
  const form = useRef<HTMLFormElement>(null);
  useLayoutEffect(() => {
    if (isReopening) form.current?.querySelector<HTMLElement>("textarea, select, button")?.focus();
  }, []);
  const { busy, error, run } = useAction(explain);
  // What was being written when a colleague completed the conversation is still there.
  const text = draft(desk.store, `session.${session}.draft.all`);
  /** A request whose outcome is unknown keeps its key, so that sending it again cannot reply twice. */
  const attempt = useRef({ body: "", key: "" });
  const resolved = () => {
    text.value = "";
    desk.lists.refresh();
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
      desk.showAssigned(reply.session, session);
    });
  };
  const dismiss = async () => {
    await callStaff("POST /v1/follow-ups/{session}/dismiss", { path: { session } });
    resolved();
    if (desk.chosen.peek() === session) onClose();
  };
  const canReply = !!reach && reach.via !== "none";
  return (
    <form ref={form} class="done follow-up" onSubmit={send}>
      {title && <b>{title}</b>}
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
