/** Who writes, and whether that is proved or only said; what the site told about them. */

import { Linked } from "../../conversation/index.ts";
import { isolate, languageName } from "../../i18n/index.ts";
import { Avatar, UnverifiedIcon, VerifiedIcon } from "../../ui/index.tsx";
import { customerName, tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";

const KNOWN: Record<string, Parameters<typeof tDesk>[0]> = {
  email: "person.email",
  phone: "person.phone",
  name: "person.name",
  page: "person.page",
  language: "person.language",
};

/** "customer.order_number" is the site's word; people read "Order number". */
export function labelOf(key: string): string {
  const bare = key.replace(/^(customer|staff|system)\./, "");
  if (Object.hasOwn(KNOWN, bare)) return tDesk(KNOWN[bare] as "person.email");
  const words = bare.replace(/[._-]+/g, " ").trim();
  return words.charAt(0).toLocaleUpperCase() + words.slice(1);
}

export function Person({ one }: { one: Conversation }) {
  const { nick, identity, contact, data } = one.facts.value;
  const name = customerName(nick);
  const details = Object.entries(contact).filter(([key, value]) => key !== "name" || value !== nick);
  const facts = [...details, ...Object.entries(data)];
  return (
    <section>
      <div class="row who">
        <Avatar name={name} class="big" />
        <div class="grow">
          <h2 dir="auto">{name}</h2>
          <p class="small-text soft row">
            {identity ? <VerifiedIcon size="small" class="proved" /> : <UnverifiedIcon size="small" />}
            <span class="cut">{identity ? tDesk("person.proved", { identity: isolate(identity) }) : tDesk("person.said")}</span>
          </p>
        </div>
      </div>
      {facts.length > 0 && (
        <dl class="facts">
          {facts.map(([key, value]) => (
            <div key={key}>
              <dt>{labelOf(key)}</dt>
              <dd class={key === "system.summary" ? "" : "cut"} dir="auto" title={value}>
                {/(^|\.)language$/.test(key) ? languageName(value) : <Linked text={value} />}
              </dd>
            </div>
          ))}
        </dl>
      )}
    </section>
  );
}
