/** The card of a customer who waits: their queue position, or when and where a later reply will arrive. */

import { useSignal } from "@preact/signals";
import type { TargetedSubmitEvent } from "preact";
import { type Conversation, isReplyLater } from "../../client/src/index.ts";
import type { SessionStatus } from "../api/index.ts";
import { isolate, period } from "../i18n/index.ts";
import { Button, Field } from "../ui/index.tsx";
import type { Chat } from "./chat.ts";
import { isEmail } from "./Form.tsx";
import { focusTimeline } from "./focus.ts";
import { t } from "./i18n.ts";
import { replyTime } from "./waiting.ts";

export function Waiting({ chat }: { chat: Chat }) {
  const conversation = chat.conversation.value;
  const status = chat.partner.value || chat.ended.value ? null : (chat.state.value?.status ?? null);
  const isLater = !!status && isReplyLater(status);
  const isQueued = !chat.partner.value && !!chat.state.value?.queue;
  return (
    <div id="queue" class="place" hidden={!isLater && !isQueued}>
      <div role="status">
        {isLater ? <LaterReply status={status} email={addressOf(chat)} /> : isQueued && <Position status={status} />}
      </div>
      {isLater && conversation && (
        <Address key={conversation.session} status={status} conversation={conversation} known={addressOf(chat)} />
      )}
    </div>
  );
}

function Position({ status }: { status: SessionStatus | null }) {
  const { position, wait_s: wait } = status?.queue ?? {};
  if (!position) return <b>{t("wait.moment")}</b>;
  const limit = status?.reply?.leave_after_s;
  // A node of the previous release states no limit, although a live chat has one.
  const isKept = !limit && (status?.reply || status?.async);
  return (
    <>
      <b>{t("wait.place", { count: position })}</b>
      {wait !== undefined && <p>{t("wait.estimate", { count: Math.max(1, Math.round(wait / 60)) })}</p>}
      <p class="soft">
        {limit && `${t("wait.limit", { time: period(limit) })} `}
        {t(isKept ? "wait.more" : "wait.details")}
      </p>
    </>
  );
}

function LaterReply({ status: { reply = {}, queue }, email }: { status: SessionStatus; email: string }) {
  const when = replyTime(reply.opens_at, reply.within_s);
  if (reply.needs_message) {
    return (
      <>
        <b>{t("form.leave")}</b>
        <p>{when}</p>
      </>
    );
  }
  return (
    <>
      <b>{when}</b>
      {reply.deferred === "slow" && !reply.opens_at && queue.position && <p>{t("wait.place", { count: queue.position })}</p>}
      <p class="soft">{reply.by_email && email ? t("reply.email", { email: isolate(email) }) : t("reply.here")}</p>
    </>
  );
}

/** The address that the customer gave last. */
function addressOf({ model, email }: Chat): string {
  const given = model.value?.events.value.map((event) => {
    if (event.type === "created") return event.data?.["customer.email"];
    return event.type === "data" ? event.set?.["customer.email"] : undefined;
  });
  return given?.findLast(Boolean) ?? email;
}

/** Asks for the address to which the reply is emailed, or lets the customer correct it. */
function Address({
  status: { reply = {} },
  conversation,
  known,
}: {
  status: SessionStatus;
  conversation: Conversation;
  known: string;
}) {
  const isEditing = useSignal(false);
  const error = useSignal("");
  const submit = (event: TargetedSubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    const email = String(new FormData(event.currentTarget).get("email")).trim();
    // The server still asks for an address if it cannot send to the one that it has.
    const isValid = isEmail(email) && !(reply.asks_email && email === known);
    error.value = isValid ? "" : t("form.email");
    if (!isValid) return;
    conversation.setData({ "customer.email": email });
    isEditing.value = false;
    focusTimeline();
  };
  if (!reply.asks_email && !isEditing.value) {
    return reply.by_email && known && !reply.needs_message ? (
      <Button bare class="change" onClick={() => (isEditing.value = true)}>
        {t("reply.change")}
      </Button>
    ) : null;
  }
  return (
    <form class="address" onSubmit={submit} noValidate>
      <Field
        label={t("reply.ask")}
        name="email"
        type="email"
        dir="ltr"
        autocomplete="email"
        maxLength={254}
        defaultValue={known}
        error={error.value}
      />
      <Button type="submit">{t("reply.save")}</Button>
    </form>
  );
}
