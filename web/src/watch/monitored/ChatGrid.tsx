/** The monitored conversations, side by side. */

import { isolate } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { Button } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { SupervisorState } from "../state.ts";
import { ChatCard } from "./ChatCard.tsx";

export function ChatGrid({ supervisor }: { supervisor: SupervisorState }) {
  const chats = supervisor.chats.value;
  const endedCount = chats.filter(({ summary }) => summary.value.isOver).length;
  const isShown = (agent: string) =>
    chats.some(
      ({ followedAgent: followed, summary: { value } }) => followed === agent || (value.agent === agent && !value.isOver),
    );
  const idleAgents = supervisor.followed.value.filter((agent) => !isShown(agent));
  return (
    <section class="seats" aria-label={tWatch("seats.title")}>
      {(supervisor.followed.value.length > 0 || endedCount > 0) && (
        <header>
          {supervisor.followed.value.map((agent) => (
            <span key={agent} class="chip">
              {tWatch("seats.of", { name: isolate(agentName(agent)) })}
              <button
                type="button"
                class="link"
                aria-label={tWatch("agents.unfollow", { name: agentName(agent) })}
                onClick={() => supervisor.unfollow(agent)}
              >
                {tWatch("seats.stop")}
              </button>
            </span>
          ))}
          <span class="grow" />
          {endedCount > 0 && (
            <Button bare small onClick={() => supervisor.dismissEnded()}>
              {tWatch("seats.clear", { count: endedCount })}
            </Button>
          )}
        </header>
      )}
      <div class="grid">
        {chats.map((chat) => (
          <ChatCard key={chat.session} chat={chat} supervisor={supervisor} />
        ))}
        {idleAgents.map((agent) => (
          <p key={agent} class="seat none">
            {tWatch("seats.quiet", { name: isolate(agentName(agent)) })}
          </p>
        ))}
      </div>
    </section>
  );
}
