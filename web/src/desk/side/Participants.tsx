/** The conversation's participants, and which of them are hidden from the customer. */

import { customerName } from "../../staff/customerName.ts";
import { customerRole } from "../../staff/describe.ts";
import { Avatar, BotIcon } from "../../ui/index.tsx";
import { ColleagueActions, Invitation } from "../collaboration/Consults.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { isServing, type PresentParty } from "../state/facts.ts";

export function Participants({ conversation }: { conversation: Conversation }) {
  const { present: here, me, consults } = conversation.facts.value;
  const participants = [...here.values()].filter(({ role }) => role !== "flow");
  if (participants.length === 0) return null;
  const nameOf = ({ role, nick }: PresentParty) =>
    role === "customer" ? customerName(nick, conversation.session) : (nick ?? "");
  return (
    <section>
      <h2>{tDesk("people.title")}</h2>
      <ul class="people">
        {participants.map((party) => (
          <li key={party.party} class={isUnseen(party) ? "unseen-by-customer" : ""}>
            <Avatar name={nameOf(party)} highlighted={party.party === me} {...(party.role === "bot" ? { icon: BotIcon } : {})} />
            <span class="grow cut" dir="auto">
              {party.party === me ? tDesk("people.you") : nameOf(party)}
            </span>
            <span class="small-text soft">{activityText(party, conversation)}</span>
            {isServing(conversation.facts.value) &&
              consults
                .filter(({ agent }) => agent === party.agent)
                .map((consult) => <ColleagueActions key={consult.consult} conversation={conversation} consult={consult} />)}
          </li>
        ))}
        {consults
          .filter(({ agent }) => !agent)
          .map((consult) => (
            <Invitation key={`invitation ${consult.consult}`} conversation={conversation} consult={consult} />
          ))}
      </ul>
    </section>
  );
}

const isUnseen = ({ audience = "all" }: PresentParty): boolean => audience !== "all";

function activityText(party: PresentParty, conversation: Conversation): string {
  if (party.away) return tDesk("people.away");
  if (conversation.model.typists.value.has(party.party)) return tDesk("people.writes");
  const consult = conversation.facts.value.consults.find(({ agent }) => agent === party.agent);
  if (consult) return tDesk(`people.${consult.mode}`);
  if (party.audience === "supervisors") return tDesk("people.watches");
  if (isUnseen(party)) return tDesk("people.coaches");
  if (party.role === "customer") return customerRole(conversation.model);
  if (party.party === conversation.facts.value.me) return tDesk("people.youAnswer");
  return tDesk(party.role === "bot" ? "people.bot" : "people.answers");
}
