/**
 * The agent's status control. One click toggles whether the agent is available, and a menu lists the reasons
 * for being unavailable.
 */

import { useSignal } from "@preact/signals";
import { choices, colleague, hasInbox } from "../../staff/choices.ts";
import { awayText } from "../../staff/colleagues.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, DownIcon, EditIcon, SearchIcon } from "../../ui/index.tsx";
import { allowNotifications } from "../alarm/index.ts";
import { newMessageCommands } from "../commands/center.ts";
import { keyOf } from "../commands/keys.ts";
import { AwayDialog, NotificationsDialog } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

/** The default reasons for being unavailable. They apply when the server provides no reasons. */
const DEFAULT_REASONS = ["break", "lunch", "after call work", "training"];

/** Translates the built-in reasons. Custom reasons are returned unchanged. */
export function reasonName(reason: string): string {
  const known = {
    break: "reason.break",
    lunch: "reason.lunch",
    "after call work": "reason.after",
    training: "reason.training",
    no_answer: "reason.noAnswer",
  } as const;
  return Object.hasOwn(known, reason) ? tDesk(known[reason as keyof typeof known]) : reason;
}

export const reasons = (): string[] => (choices.value?.reasons.length ? choices.value.reasons : DEFAULT_REASONS);

export function AgentStatus({ desk, onCommands }: { desk: Desk; onCommands: () => void }) {
  const { value: own } = desk.agentState;
  const { value: wanted } = desk.requestedState;
  const isReady = own?.state === "ready";
  const isConfirmed = desk.socket.state.value === "connected" && !wanted;
  const state = (wanted ?? own?.state) === "ready" ? tDesk("own.ready") : tDesk("own.notReady");
  const reason = !isReady && own?.reason && !wanted ? `: ${reasonName(own.reason)}` : "";
  const account = hasInbox() ? colleague(desk.agent) : undefined;
  const absence = account ? awayText(account) : "";
  const name = (!isReady && absence) || `${state}${reason}`;
  const isSettingAbsence = useSignal(false);
  const isSettingNotifications = useSignal(false);
  const toggle = () => {
    allowNotifications();
    void desk.setAvailability(isReady ? "not_ready" : "ready");
  };
  return (
    <header>
      <span class="own">
        <Button id="ready" small aria-pressed={isReady} title={tDesk(isReady ? "own.rest" : "own.go")} onClick={toggle}>
          <span class={`dot ${isReady && isConfirmed ? "on" : ""}`} />
          <span class="cut">{isConfirmed || !own ? <b>{name}</b> : tDesk("own.unsure", { state: name })}</span>
        </Button>
        <Menu label={tDesk("own.menu")} icon={DownIcon}>
          <Button bare onClick={() => void desk.setAvailability("ready")}>
            {tDesk("own.ready")}
          </Button>
          {reasons().map((one) => (
            <Button key={one} bare onClick={() => void desk.setAvailability("not_ready", one)}>
              {tDesk("own.notReady")}: {reasonName(one)}
            </Button>
          ))}
          {account && (
            <Button bare onClick={() => (isSettingAbsence.value = true)}>
              {absence || tDesk("away.go")}
            </Button>
          )}
          <Button bare onClick={() => (isSettingNotifications.value = true)}>
            {tDesk("own.notifications")}
          </Button>
        </Menu>
      </span>
      {isSettingAbsence.value && <AwayDialog agent={desk.agent} onClose={() => (isSettingAbsence.value = false)} />}
      {isSettingNotifications.value && <NotificationsDialog onClose={() => (isSettingNotifications.value = false)} />}
      <span class="grow" />
      {newMessageCommands(desk).map(({ label, run }) => (
        <Button key={label} bare small icon={EditIcon} iconLabel={tDesk("list.compose")} onClick={run} />
      ))}
      <Button bare small class="commands" icon={SearchIcon} onClick={onCommands}>
        <span class="unseen">{tDesk("commands.title")}</span>
        <kbd>{keyOf("commands")}</kbd>
      </Button>
    </header>
  );
}

/** The notice that the server has set the agent's state to `not_ready` because the agent missed offers. */
export function NoAnswerNotice({ desk }: { desk: Desk }) {
  const { state, reason } = desk.agentState.value ?? {};
  if (state !== "not_ready" || reason !== "no_answer") return null;
  return (
    <div class="no-answer" role="alert">
      <p>{tDesk("own.noAnswer")}</p>
      <Button small disabled={desk.requestedState.value !== null} onClick={() => void desk.setAvailability("ready")}>
        {tDesk("own.go")}
      </Button>
    </div>
  );
}
