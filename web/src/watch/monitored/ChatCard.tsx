/** One monitored conversation: its timeline, the customer's wait for a reply, and the monitoring mode. */

import { ChannelBadge, describeMessageWrite, StaffTimeline } from "../../channels/index.ts";
import { Pending, TypingIndicator } from "../../conversation/index.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { agentName, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { pageLink, waitTime } from "../../staff/index.ts";
import { deferred } from "../../staff/parts/deferred.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { waitOf } from "../../staff/waitLimit.ts";
import { Button, CloseIcon, MoreIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { SupervisorState } from "../state.ts";
import { ChatComposer } from "./ChatComposer.tsx";
import type { MonitoredChat } from "./chat.ts";
import type { Mode } from "./summary.ts";

const PendingApproval = deferred(async () => (await import("./PendingApproval.tsx")).PendingApproval);

const MODES: Exclude<Mode, "none">[] = ["unseen", "coach", "open"];

/** Labels of rejected writes that have no text. */
const OPERATION_LABELS: Record<string, Parameters<typeof tWatch>[0]> = { join: "seat.part", leave: "seat.part" };

export function ChatCard({ chat, supervisor }: { chat: MonitoredChat; supervisor: SupervisorState }) {
  const { model } = chat;
  const summary = chat.summary.value;
  const name = customerName(summary.nick, chat.session);
  const wait = waitOf(summary.waitingSince);
  const isLoading = model.events.value.length === 0;
  const place = summary.queue ? queueTitle(summary.queue) : summary.service && serviceTitle(summary.service);
  const isMine = summary.agent === supervisor.me;
  return (
    <article class="seat" aria-label={tWatch("seat.title", { name: isolate(name) })}>
      <header class={`tide ${wait.heat}`} style={{ "--t": wait.part }}>
        <h3 class="cut" dir="auto">
          {isLoading ? tWatch("seat.loads") : name}
        </h3>
        <ChannelBadge channel={summary.channel} />
        <span class="soft cut grow small-text">
          {[place, summary.agent && tWatch("people.with", { agent: isolate(agentName(summary.agent)) })]
            .filter(Boolean)
            .join(" · ")}
        </span>
        {summary.waitingSince && (
          <span class="time" title={tWatch("seat.waits", { time: waitTime(wait.seconds) })}>
            {waitTime(wait.seconds)}
          </span>
        )}
        {!summary.isClosed && !isLoading && <ActionMenu chat={chat} name={name} supervisor={supervisor} />}
        <Button bare small iconLabel={tWatch("seat.leave")} icon={CloseIcon} onClick={() => supervisor.leave(chat)} />
      </header>
      <StaffTimeline model={model} canWrite={summary.mode === "open" && !summary.isClosed}>
        <TypingIndicator model={model} />
        <Pending
          model={model}
          explain={staffErrorText}
          describeWrite={(entry) => describeMessageWrite(entry) ?? tWatch(OPERATION_LABELS[entry.frame.op] ?? "seat.more")}
          onEdit={(text, { frame }) => {
            const draft = chat.draft(frame.audience === "staff" ? "staff" : "all");
            draft.value = draft.value ? `${text}\n${draft.value}` : text;
          }}
        />
      </StaffTimeline>
      <PendingApproval events={model.events.value} />
      {summary.isClosed ? (
        <p class="under">{tWatch("seat.over")}</p>
      ) : (
        <footer>
          {isMine ? (
            <p class="under">
              {tWatch("seat.yours")} <a {...pageLink("watch", "inbox")}>{tWatch("seat.desk")}</a>
            </p>
          ) : (
            <ModeSwitch chat={chat} supervisor={supervisor} />
          )}
          {(summary.mode === "coach" || summary.mode === "open") && (
            <ChatComposer chat={chat} socket={supervisor.socket} name={name} />
          )}
        </footer>
      )}
    </article>
  );
}

function ModeSwitch({ chat, supervisor }: { chat: MonitoredChat; supervisor: SupervisorState }) {
  const { mode } = chat.summary.value;
  return (
    <fieldset class="switch">
      <legend class="unseen">{tWatch("seat.part")}</legend>
      {MODES.map((one) => (
        <label key={one}>
          <input type="radio" name={`part-${chat.session}`} checked={mode === one} onChange={() => supervisor.join(chat, one)} />
          {tWatch(`seat.${one}` as "seat.unseen")}
        </label>
      ))}
    </fieldset>
  );
}

function ActionMenu({
  chat: { session, summary, model },
  name,
  supervisor,
}: {
  chat: MonitoredChat;
  name: string;
  supervisor: SupervisorState;
}) {
  const { takeOver: take } = supervisor;
  const isTaking = take.pending.value.has(session);
  return (
    <Menu label={tWatch("seat.more")} icon={MoreIcon}>
      <Button bare onClick={() => (supervisor.dialog.value = { kind: "hand", session, name })}>
        {tWatch("act.hand")}
      </Button>
      {summary.value.agent !== supervisor.me && (isTaking || take.isPossible) && (
        <Button bare disabled={isTaking} onClick={() => void take.pull(session, summary.value.agent || null)}>
          {tWatch(isTaking ? "act.taking" : "act.take")}
        </Button>
      )}
      <Button bare onClick={() => (supervisor.dialog.value = { kind: "routing", session, name })}>
        {tWatch("act.routingLong")}
      </Button>
      <Button
        bare
        onClick={() => (supervisor.dialog.value = { kind: "close", session, name, after: model.events.peek().at(-1)?.seq })}
      >
        {tWatch("act.close")}
      </Button>
    </Menu>
  );
}
