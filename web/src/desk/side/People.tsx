/** Who is in the conversation, and who of them the customer does not see. */

import { BotIcon, Face } from "../../ui/index.tsx";
import { customerName, sayDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import type { Here } from "../state/facts.ts";

export function People({ one }: { one: Conversation }) {
  const { here, me } = one.facts.value;
  const people = [...here.values()].filter(({ role }) => role !== "flow");
  if (people.length === 0) return null;
  return (
    <section>
      <h2>{sayDesk("people.title")}</h2>
      <ul class="people">
        {people.map((party) => (
          <li key={party.party} class={isUnseen(party) ? "unseen-by-customer" : ""}>
            <Face name={party.nick ?? ""} ours={party.party === me} {...(party.role === "bot" ? { icon: BotIcon } : {})} />
            <span class="grow cut" dir="auto">
              {party.party === me ? sayDesk("people.you") : customerName(party.nick)}
            </span>
            <span class="small-text soft">{doing(party, one)}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

const isUnseen = ({ audience = "all" }: Here): boolean => audience !== "all";

function doing(party: Here, one: Conversation): string {
  if (party.away) return sayDesk("people.away");
  if (one.talk.writing.value.has(party.party)) return sayDesk("people.writes");
  if (party.audience === "supervisors") return sayDesk("people.watches");
  if (isUnseen(party)) return sayDesk("people.coaches");
  if (party.role === "customer") return sayDesk("people.customer");
  if (party.party === one.facts.value.me) return sayDesk("people.youAnswer");
  return sayDesk(party.role === "bot" ? "people.bot" : "people.answers");
}
