/** One conversation with its offer and contact panel, for a frame in another desktop: `/#session=ID`. */

import { signal, useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { AsOf } from "../../staff/Frame.tsx";
import { isCurrent, startClock } from "../../staff/time.ts";
import { NewMessage } from "../deferred.ts";
import { tDesk } from "../i18n.ts";
import { Offer } from "../list/Offer.tsx";
import { ConversationPane } from "../sheet/ConversationPane.tsx";
import { ErrorToast } from "../sheet/ErrorToast.tsx";
import { SidePanel } from "../side/SidePanel.tsx";
import type { Desk } from "../state/desk.ts";

import "./embedded.css";

const readAddress = () => new URLSearchParams(location.hash.slice(1)).get("session")?.trim().toLowerCase() || null;

/** The only conversation to show; null for the whole desk. */
export const embeddedSession = signal(readAddress());
addEventListener("hashchange", () => (embeddedSession.value = readAddress()));

export function Embedded({ desk, session }: { desk: Desk; session: string }) {
  useEffect(() => startClock(() => desk.socket.lastReceivedAt), [desk]);
  const isPanelOpen = useSignal(false);
  const { value: conversation } = desk.current;
  const offer = desk.offers.value.find((offered) => offered.session === session);
  return (
    <div class="staff desk embedded">
      <main>
        {conversation && !offer ? (
          <div class="panel" data-phase={conversation.facts.value.phase} data-session={session}>
            <ConversationPane desk={desk} conversation={conversation} onPerson={() => (isPanelOpen.value = !isPanelOpen.value)} />
            <SidePanel
              desk={desk}
              conversation={conversation}
              isOpen={isPanelOpen.value}
              onClose={() => (isPanelOpen.value = false)}
            />
          </div>
        ) : (
          <section class="sheet wide" aria-label={tDesk("empty.title")}>
            <div class="empty">
              {offer ? (
                <ul aria-label={tDesk("offer.title")}>
                  <Offer offer={offer} rings onAccept={() => desk.accept(offer)} onDecline={() => desk.decline(offer)} />
                </ul>
              ) : (
                <p role="status">{tDesk("embedded.notYours")}</p>
              )}
            </div>
          </section>
        )}
        <ErrorToast desk={desk} />
      </main>
      {desk.newMessage.value && <NewMessage desk={desk} recipient={desk.newMessage.value} />}
      <footer class={`status ${isCurrent.value ? "" : "lost"}`}>
        <h1 class="unseen">Holdfast</h1>
        <span class="grow" />
        <AsOf state={desk.socket.state.value} />
      </footer>
    </div>
  );
}
