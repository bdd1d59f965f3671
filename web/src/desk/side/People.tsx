/** The conversation's participants, and which of them are hidden from the customer. */

import { customerName } from "../../staff/customerName.ts";
import { customerRole } from "../../staff/describe.ts";
import { Avatar, BotIcon } from "../../ui/index.tsx";
import { ColleagueActions, Invitation } from "../collaboration/Consults.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { type Here, isServing } from "../state/facts.ts";

export function People({ one }: { one: Conversation }) {
  const { here, me, consults } = one.facts.value;
  const people = [...here.values()].filter(({ role }) => role !== "flow");
  if (people.length === 0) return null;
  const nameOf = ({ role, nick }: Here) => (role === "customer" ? customerName(nick, one.session) : (nick ?? ""));
  return (
    <section>
      <h2>{tDesk("people.title")}</h2>
      <ul class="people">
        {people.map((party) => (
          <li key={party.party} class={isUnseen(party) ? "unseen-by-customer" : ""}>
            <Avatar name={nameOf(party)} highlighted={party.party === me} {...(party.role === "bot" ? { icon: BotIcon } : {})} />
            <span class="grow cut" dir="auto">
              {party.party === me ? tDesk("people.you") : nameOf(party)}
            </span>
            <span class="small-text soft">{doing(party, one)}</span>
            {isServing(one.facts.value) &&
              consults
                .filter(({ agent }) => agent === party.agent)
                .map((consult) => <ColleagueActions key={consult.consult} one={one} consult={consult} />)}
          </li>
        ))}
        {consults
          .filter(({ agent }) => !agent)
          .map((consult) => (
            <Invitation key={`invitation ${consult.consult}`} one={one} consult={consult} />
          ))}
      </ul>
    </section>
  );
}

const isUnseen = ({ audience = "all" }: Here): boolean => audience !== "all";

function doing(party: Here, one: Conversation): string {
  if (party.away) return tDesk("people.away");
  if (one.model.typists.value.has(party.party)) return tDesk("people.writes");
  const consult = one.facts.value.consults.find(({ agent }) => agent === party.agent);
  if (consult) return tDesk(`people.${consult.mode}`);
  if (party.audience === "supervisors") return tDesk("people.watches");
  if (isUnseen(party)) return tDesk("people.coaches");
  if (party.role === "customer") return customerRole(one.model);
  if (party.party === one.facts.value.me) return tDesk("people.youAnswer");
  return tDesk(party.role === "bot" ? "people.bot" : "people.answers");
}
