/** The left side: who is offered, who waits for an answer, what was answered, what is left to file. */

import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { isolate } from "../../i18n/index.ts";
import { customerName } from "../../staff/customerName.ts";
import { FollowUpList } from "../followUps/FollowUpList.tsx";
import { tDesk } from "../i18n.ts";
import { WorkbinLists } from "../parking/WorkbinLists.tsx";
import type { Desk } from "../state/desk.ts";
import { isOverdue } from "../state/facts.ts";
import { hold, type Order, PARTS, type Part } from "../state/order.ts";
import { Line } from "./Line.tsx";
import { Offer, offerTitle } from "./Offer.tsx";
import { NoAnswer, Own } from "./Own.tsx";
import { PullQueues } from "./PullQueues.tsx";

import "./list.css";

/** Milliseconds after which a pointer that rests in the list presses nothing any more. */
const REST = 8000;

const HINTS: Record<Part, Parameters<typeof tDesk>[0]> = {
  waiting: "list.longest",
  answered: "list.newest",
  filing: "list.file",
  finished: "list.newest",
};

interface LinesProps {
  desk: Desk;
  onCommands: () => void;
  /** Somebody has chosen a conversation. */
  onOpen: (session: string) => void;
}

export function Lines({ desk, onCommands, onOpen }: LinesProps) {
  const { order, onPointer, onRest } = useCalmOrder(desk);
  const { value: offers } = desk.offers;
  return (
    <aside class="lines" aria-label={tDesk("list.title")}>
      <h1 class="unseen">{tDesk("list.title")}</h1>
      <Own desk={desk} onCommands={onCommands} />
      {/* Said once for each offer; the seconds would be said every second. */}
      <p class="unseen" role="alert">
        {offers[0] && offerTitle(offers[0], "notify.offer")}
      </p>
      <Announcements desk={desk} />
      <NoAnswer desk={desk} />
      <ul class="offers" aria-label={tDesk("offer.title")}>
        {offers.map((offer, at) => (
          <Offer
            key={offer.reservation}
            offer={offer}
            rings={at === 0}
            onAccept={() => desk.accept(offer)}
            onDecline={() => desk.decline(offer)}
          />
        ))}
      </ul>
      <div class="scroll" onPointerMove={onPointer} onPointerLeave={onRest} onFocusIn={onPointer} onFocusOut={onRest}>
        {PARTS.map(
          (part) =>
            (part === "waiting" || order[part].length > 0) && (
              <List key={part} part={part} order={order} desk={desk} onOpen={onOpen} />
            ),
        )}
        <PullQueues desk={desk} />
        <FollowUpList desk={desk} />
        <WorkbinLists desk={desk} />
      </div>
    </aside>
  );
}

/** Tells screen readers about overdue replies and about messages in parked conversations. */
function Announcements({ desk }: { desk: Desk }) {
  const overdue = [...desk.conversations.value.values()].filter(({ facts }) => isOverdue(facts.value));
  const texts = [
    ...overdue.map(({ name }) => tDesk("sheet.overdue", { name: isolate(name) })),
    ...desk.workbins.unread.value.map(({ nick, session }) =>
      tDesk("workbin.wrote", { name: isolate(customerName(nick, session)) }),
    ),
  ];
  return (
    <p class="unseen" aria-live="assertive">
      {texts.join(" ")}
    </p>
  );
}

function List({ part, order, desk, onOpen }: { part: Part; order: Order; desk: Desk; onOpen: (session: string) => void }) {
  const id = `part-${part}`;
  const { value: all } = desk.conversations;
  return (
    <section aria-labelledby={id} class={part}>
      <h2>
        <b id={id}>{tDesk(`list.${part}`)}</b> {order[part].length} {order[part].length > 1 && <span>{tDesk(HINTS[part])}</span>}
      </h2>
      <ul>
        {order[part].map((session) => {
          const one = all.get(session);
          if (!one) return null;
          return <Line key={session} one={one} brief={part !== "waiting"} isHere={one === desk.current.value} onOpen={onOpen} />;
        })}
      </ul>
    </section>
  );
}

/** No row moves under a pointer that is about to press it. */
function useCalmOrder(desk: Desk) {
  const isHeld = useSignal(false);
  const shown = useRef<Order>(desk.order.peek());
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  const { value: next } = desk.order;
  shown.current = isHeld.value ? hold(shown.current, next) : next;
  const onRest = () => {
    clearTimeout(timer.current);
    isHeld.value = false;
  };
  const onPointer = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(onRest, REST);
    isHeld.value = true;
  };
  useEffect(() => onRest, []);
  return { order: shown.current, onPointer, onRest };
}
