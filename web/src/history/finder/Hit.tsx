/** One record in the list: a link, so that it can be opened beside and sent to a colleague. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { RecordHead } from "../../api/index.ts";
import { ChannelBadge, redactionCount } from "../../channels/index.ts";
import { loadOpening, type Opening } from "../../channels/timeline/opening.ts";
import { isSampleShown } from "../../channels/timeline/sample.ts";
import { agentName, queueTitle, resultName, serviceTitle } from "../../staff/choices.ts";
import { customerName, givenName } from "../../staff/customerName.ts";
import { tHistory } from "../i18n.ts";
import { ResultLink } from "./ResultLink.tsx";
import { Snippets } from "./Snippets.tsx";

/** The customer's name, or the best other detail that identifies them. */
export const nameOf = ({ contact, identity, session }: RecordHead, nick = ""): string =>
  customerName(
    contact["name"] || givenName(nick) || contact["email"] || contact["phone"] || identity || Object.values(contact)[0],
    session,
  );

const STATES = ["new", "open", "offline"];

interface HitProps {
  head: RecordHead;
  /** What the conversation adds to a report's figure. */
  contribution?: string | undefined;
}

export function Hit({ head, contribution }: HitProps) {
  const { session, service, queue, agents, disposition, started, messages, state } = head;
  const opening = useSignal<Opening | null>(null);
  useEffect(() => {
    let isWanted = true;
    void loadOpening(session, () => isWanted).then((loaded) => {
      if (!isWanted || !loaded) return;
      opening.value = loaded;
      if (loaded.isSample) isSampleShown.value = true;
    });
    return () => {
      isWanted = false;
    };
  }, [session, messages, redactionCount.value]);
  const place = queue ? queueTitle(queue) : serviceTitle(service);
  const end =
    (disposition && resultName(disposition)) || (STATES.includes(state) ? tHistory(`state.${state}` as "state.open") : "");
  const name = nameOf(head, opening.value?.nick);
  return (
    <ResultLink parameter="session" id={session} title={name} at={started}>
      {head.snippets?.length ? (
        <Snippets snippets={head.snippets} />
      ) : (
        <span class="opening cut" dir="auto">
          {opening.value?.text}
        </span>
      )}
      <span class="cut">
        <ChannelBadge channel={head.channel} /> {[place, agents.map(agentName).join(", ")].filter(Boolean).join(", ")}
      </span>
      <span class="end" dir="auto">
        {contribution ? <b>{contribution}</b> : end || tHistory("finds.messages", { count: messages })}
      </span>
    </ResultLink>
  );
}
