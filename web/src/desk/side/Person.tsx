/** The customer's details, whether they are verified, and the userdata from the site. */

import { Attribute } from "../../contacts/index.ts";
import { isolate } from "../../i18n/index.ts";
import { tintClass } from "../../staff/parts/tint.ts";
import { Avatar, UnverifiedIcon, VerifiedIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { isVerified } from "../state/customer.ts";
import type { Facts } from "../state/facts.ts";

export function Person({ conversation }: { conversation: Conversation }) {
  const { nick, contact, data } = conversation.facts.value;
  const { name } = conversation;
  const details = Object.entries(contact).filter(([key, value]) => key !== "name" || value !== nick);
  return (
    <section class="contact-section">
      <div class="row who">
        <Avatar name={name} class={`big ${tintClass(name)}`} />
        <div class="grow">
          <h2 dir="auto">{name}</h2>
          <Verification facts={conversation.facts.value} />
        </div>
      </div>
      <dl class="facts">
        {[...details, ...Object.entries(data)].map(([key, value]) => (
          <Attribute key={key} name={key} value={value} />
        ))}
      </dl>
    </section>
  );
}

export function Verification({ facts }: { facts: Facts }) {
  const { identity } = facts;
  return (
    <p class="small-text soft row">
      {isVerified(facts) ? <VerifiedIcon size="small" class="proved" /> : <UnverifiedIcon size="small" />}
      <span class="cut">
        {identity
          ? tDesk("person.proved", { identity: isolate(identity) })
          : tDesk(isVerified(facts) ? "person.verified" : "person.said")}
      </span>
    </p>
  );
}
