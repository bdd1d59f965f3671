/** One record in the list: a link, so that it can be opened beside and sent to a colleague. */

import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { RecordHead } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { day, daysBetween, fullTime, time } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { agentName, queueTitle, resultName, serviceTitle } from "../../staff/choices.ts";
import { tHistory } from "../i18n.ts";
import { loadOpening, type Opening } from "../opening.ts";

/** The customer's name, or the best other detail that identifies them. */
export const nameOf = ({ contact, identity }: Pick<RecordHead, "contact" | "identity">, nick = ""): string =>
  contact["name"] || nick || contact["email"] || contact["phone"] || identity || Object.values(contact)[0] || "";

const STATES = ["new", "open", "offline"];

export function Hit({ head }: { head: RecordHead }) {
  const { session, service, queue, agents, disposition, started, messages, state } = head;
  const opening = useSignal<Opening | null>(null);
  useEffect(() => {
    let isWanted = true;
    void loadOpening(session, () => isWanted).then((loaded) => {
      if (isWanted && loaded) opening.value = loaded;
    });
    return () => {
      isWanted = false;
    };
  }, [session, messages]);
  const isHere = asked.value["session"] === session;
  const address = `?${new URLSearchParams({ ...asked.value, session })}`;
  const place = queue ? queueTitle(queue) : serviceTitle(service);
  const end =
    (disposition && resultName(disposition)) || (STATES.includes(state) ? tHistory(`state.${state}` as "state.open") : "");
  const isRecent = daysBetween(started, Date.now()) < 2;
  return (
    <li>
      <a
        class="hit"
        href={address}
        aria-current={isHere ? "true" : undefined}
        onClick={(press) => {
          if (press.ctrlKey || press.metaKey || press.shiftKey) return;
          press.preventDefault();
          ask({ session }, { step: !asked.value["session"] });
        }}
      >
        <b class="cut" dir="auto">
          {nameOf(head, opening.value?.nick) || tHistory("finds.customer")}
        </b>
        <time dateTime={started} title={fullTime(started)}>
          {isRecent ? `${day(started)}, ${time(started)}` : day(started)}
        </time>
        <span class="opening cut" dir="auto">
          {opening.value?.text}
        </span>
        <span class="cut">
          <ChannelBadge channel={head.channel} /> {[place, agents.map(agentName).join(", ")].filter(Boolean).join(", ")}
        </span>
        <span class="end" dir="auto">
          {end || tHistory("finds.messages", { count: messages })}
        </span>
      </a>
    </li>
  );
}
