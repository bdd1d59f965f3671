/** The participant list's controls for invited colleagues, and its rows for open invitations. */

import { agentName } from "../../staff/choices.ts";
import { inviteeName } from "../../staff/describeCenter.ts";
import { Avatar, Button, ClockIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { OpenConsult } from "../state/center.ts";
import type { Conversation } from "../state/conversation.ts";
import { isServing } from "../state/facts.ts";

export type ColleagueAction = "conference" | "transfer" | "remove";

/** What the serving agent can do with a colleague who has joined. */
export function colleagueActions(conversation: Conversation, { consult, mode, agent }: OpenConsult) {
  const isInvited = conversation.facts.value.consults.some(
    (other) => !other.agent && "agent" in other.target && other.target.agent === agent,
  );
  const action = (name: ColleagueAction, run: () => void) => ({
    name,
    label: tDesk(`colleague.${name}Whom`, { name: agentName(agent) }),
    run,
  });
  return [
    ...(mode === "consult" && !isInvited
      ? [action("conference", () => conversation.request({ op: "consult", agent, mode: "conference" }))]
      : []),
    action("transfer", () => conversation.request({ op: "transfer", agent })),
    action("remove", () => conversation.request({ op: "end_consult", consult })),
  ];
}

export function ColleagueActions({ conversation, consult }: { conversation: Conversation; consult: OpenConsult }) {
  const isPending = (["consult", "transfer", "end_consult"] as const).some((op) => conversation.isPending(op));
  return (
    <div class="colleague-actions" role="group" aria-label={agentName(consult.agent)}>
      {colleagueActions(conversation, consult).map(({ name, label, run }) => (
        <Button key={name} small title={label} disabled={isPending} onClick={run}>
          {tDesk(`colleague.${name}`)}
        </Button>
      ))}
    </div>
  );
}

export function Invitation({
  conversation,
  consult: { consult, mode, target },
}: {
  conversation: Conversation;
  consult: OpenConsult;
}) {
  const name = inviteeName(target);
  return (
    <li>
      <Avatar icon={ClockIcon} />
      <span class="grow cut">{name}</span>
      <span class="small-text soft">{tDesk(`people.invited.${mode}`)}</span>
      {isServing(conversation.facts.value) && (
        <Button
          bare
          small
          aria-label={tDesk("colleague.cancelWhom", { name })}
          onClick={() => conversation.request({ op: "end_consult", consult })}
        >
          {tDesk("notes.later")}
        </Button>
      )}
    </li>
  );
}
