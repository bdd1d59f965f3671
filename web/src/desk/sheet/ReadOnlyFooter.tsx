/** In place of the composer, when the agent cannot write: the conversation's state, and what can be done next. */

import { useComputed, useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { FollowUpReach } from "../../api/index.ts";
import { importedData } from "../../channels/timeline/imported.ts";
import { Text } from "../../conversation/index.ts";
import { dayAndTime, isolate, t as tCommon } from "../../i18n/index.ts";
import { dispositionTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { sweepFiles } from "../../staff/draftFiles.ts";
import { callStaff, isSupervisor, pageLink } from "../../staff/index.ts";
import { ErrorLine } from "../../staff/parts/FormDialog.tsx";
import { useAction, useResource } from "../../staff/requests.ts";
import { Button } from "../../ui/index.tsx";
import { AfterClose, Reply } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import { tInbox as t } from "../inbox/i18n.ts";
import { ownerOf } from "../list/EntryRow.tsx";
import { mayTake } from "../list/Views.tsx";
import type { Conversation } from "../state/conversation.ts";
import type { Desk } from "../state/desk.ts";
import { view } from "../state/view.ts";
import { FinishForm } from "./FinishForm.tsx";

interface FooterProps {
  desk: Desk;
  conversation: Conversation;
}

export function ReadOnlyFooter({ desk, conversation }: FooterProps) {
  const { phase, isClosed, audience, invitedAs, service, completing, inbox } = conversation.facts.value;
  if (phase === "taking") return <p class="done">{tDesk("done.taking", { name: isolate(conversation.name) })}</p>;
  if (phase === "wrap-up" && audience === "all" && !invitedAs) {
    return (
      <div class="done wrap-up">
        <UnsentDraft conversation={conversation} />
        <p>{tDesk("done.file")}</p>
        <FinishForm conversation={conversation} />
      </div>
    );
  }
  if (completing) {
    return (
      <Footer
        key="completing"
        desk={desk}
        conversation={conversation}
        text={t(completing.outcome === "spam" ? "done.spam" : "done.closed")}
      >
        <Button
          disabled={desk.pulling.value.has(conversation.session)}
          onClick={() => void desk.pull(conversation.session, inbox?.assignee)}
        >
          {t("undo")}
        </Button>
      </Footer>
    );
  }
  if (isClosed) {
    return (
      <>
        <AfterClose desk={desk} conversation={conversation} />
        <Closed desk={desk} conversation={conversation} />
      </>
    );
  }
  if (!service) return null;
  return (
    <>
      <UnsentDraft conversation={conversation} />
      <Elsewhere desk={desk} conversation={conversation} />
    </>
  );
}

function isDelayed({ model }: Conversation): boolean {
  const latest = model.events.value.findLast(({ type }) => type === "delivery_recorded");
  return latest?.type === "delivery_recorded" && latest.outcome === "retrying";
}

const hasUnsent = (conversation: Conversation): boolean =>
  !conversation.fullDraft("all").isEmpty && !conversation.isSending.value;

function Closed({ desk, conversation }: FooterProps) {
  const path = { session: conversation.session };
  const { disposition, phase, mergedInto } = conversation.facts.value;
  const { error, run } = useAction();
  const reach = useSignal<FollowUpReach | null>(null);
  // A change of the number may mean that a colleague has resolved this one.
  const listed = useComputed(() => desk.board.value?.follow_ups).value;
  const wasUnsent = useRef(false);
  wasUnsent.current ||= hasUnsent(conversation);
  const mayBeListed = phase === "reading" || view.value === "follow_up" || wasUnsent.current;
  const { data, problem } = useResource(
    async () => (mayBeListed ? callStaff("GET /v1/follow-ups/{session}", { path }) : null),
    `${mayBeListed}`,
    `${listed} ${conversation.model.events.value.length}`,
  );
  // The action's own card asks for its outcome.
  if (data.value && data.value.entry.reason !== "action") {
    return (
      <Reply
        desk={desk}
        conversation={conversation}
        title={tDesk(`followUp.${isDelayed(conversation) ? "delayed" : data.value.entry.reason}`)}
        reach={problem.value ? undefined : data.value.reach}
        problem={problem.value?.details}
        onClose={() => desk.choose(null)}
      />
    );
  }
  if (mergedInto) {
    return (
      <Footer desk={desk} conversation={conversation} text={t("done.merged")}>
        {!desk.onlySession && <Button onClick={() => desk.choose(mergedInto)}>{t("merge.open")}</Button>}
      </Footer>
    );
  }
  if (reach.value)
    return <Reply desk={desk} conversation={conversation} reach={reach.value} isReopening onClose={() => (reach.value = null)} />;
  const reopen = async () => (reach.value = await callStaff("GET /v1/records/{session}/reach", { path }));
  return (
    <>
      <UnsentDraft conversation={conversation} />
      <Footer
        desk={desk}
        conversation={conversation}
        text={disposition ? tDesk("done.as", { result: isolate(dispositionTitle(disposition)) }) : tDesk("done.done")}
      >
        {!desk.onlySession && !importedData(conversation.model.events.value) && (
          <Button onClick={() => void run(reopen)}>{t("reopen")}</Button>
        )}
        <ErrorLine text={error.value} />
      </Footer>
    </>
  );
}

function UnsentDraft({ conversation }: { conversation: Conversation }) {
  if (!hasUnsent(conversation)) return null;
  const draft = conversation.fullDraft("all");
  const discard = () => {
    draft.clear();
    void sweepFiles();
  };
  return (
    <div class="done row unsent" role="status">
      <div class="grow">
        <b>{tDesk("done.unsent")}</b>
        <Text text={[draft.text.value, ...draft.files.map(({ name }) => name)].join("\n")} markdown />
      </div>
      <Button onClick={discard}>{tCommon("talk.throwAway")}</Button>
    </div>
  );
}

/** It is in a queue, a workbin or a flow, or with a colleague. */
function Elsewhere({ desk, conversation }: FooterProps) {
  const { session } = conversation;
  const { parked, assigned, queue, phase } = conversation.facts.value;
  const read = () => callStaff("GET /v1/inbox/{session}", { path: { session } });
  const entry = useResource(read, session, `${parked?.seq} ${assigned} ${queue}`).data.value;
  const state = entry && [t(`status.${entry.status}`), ownerOf(entry)].filter(Boolean).join(" · ");
  const isParked = !!parked || entry?.status === "parked";
  const supervises = isSupervisor.value && !desk.onlySession && (phase === "reading" || view.value !== "mine");
  const canTake = isParked || supervises || (entry?.status === "waiting" && mayTake(entry));
  const monitor = pageLink("inbox", "watch", desk.isServing);
  return (
    <Footer
      desk={desk}
      conversation={conversation}
      text={parked ? tDesk("done.parked", { due: dayAndTime(parked.due) }) : (state ?? "")}
    >
      {supervises && (
        <>
          <Button bare title={tDesk("done.whyLong")} onClick={() => (conversation.dialog.value = "routing")}>
            {tDesk("done.why")}
          </Button>
          <a class="button" {...monitor} href={`${monitor.href}?monitor=${session}`}>
            {tDesk("done.coach")}
          </a>
        </>
      )}
      {canTake && (
        <Button
          primary={phase === "reading"}
          disabled={desk.pulling.value.has(session)}
          onClick={() => void desk.pull(session, assigned)}
        >
          {isParked ? tDesk("workbin.resume") : t(assigned ? "takeOver" : "take")}
        </Button>
      )}
    </Footer>
  );
}

function Footer({ desk, conversation, text, children }: FooterProps & { text: string; children: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);
  const isDone = conversation.facts.value.phase === "done";
  // The submitted form has disappeared with the focus, which moves here unless another element has it.
  useEffect(() => {
    if (isDone && document.activeElement === document.body) box.current?.querySelector("button")?.focus();
  }, []);
  return (
    <div ref={box} class="done row">
      <span class="grow">{text}</span>
      {isDone && <NextButton desk={desk} conversation={conversation} primary />}
      {isDone && <Button onClick={() => desk.close(conversation.session)}>{tDesk("done.close")}</Button>}
      {children}
    </div>
  );
}

/** Opens a live chat that needs a reply, or else the next open conversation of the list. */
export function NextButton({ desk, conversation, primary = false }: FooterProps & { primary?: boolean }) {
  const chat = desk.conversations.value.get(desk.order.value.waiting[0] ?? "");
  const rows = desk.lists.listed.value.filter(({ session, status }) => session !== conversation.session && status === "open");
  const row = rows.find(({ session }) => session === desk.lists.sessionAt(1)) ?? rows[0];
  const next = chat ?? (row && { session: row.session, name: customerName(row.nick, row.session) });
  if (!next || desk.onlySession) return null;
  return (
    <Button primary={primary} small={!primary} class="next" onClick={() => desk.choose(next.session)}>
      <span class="cut">{tDesk("done.next", { name: isolate(next.name) })}</span>
    </Button>
  );
}
