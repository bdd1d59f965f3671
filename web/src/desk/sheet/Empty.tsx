/** The pane without a conversation: why none is open, and whether the agent will get offers. */

import { customerName } from "../../staff/customerName.ts";
import { Button } from "../../ui/index.tsx";
import { allowNotifications } from "../alarm/index.ts";
import { keyOf } from "../commands/keys.ts";
import { tDesk } from "../i18n.ts";
import { tInbox } from "../inbox/i18n.ts";
import { offerTitle } from "../list/Offer.tsx";
import { viewCounts } from "../list/Views.tsx";
import type { Desk } from "../state/desk.ts";
import { Back } from "./Header.tsx";

export function Empty({ desk }: { desk: Desk }) {
  const isReady = desk.agentState.value?.state === "ready";
  const hasWork = desk.lists.listed.value.length > 0 || Object.values(viewCounts(desk)).some(Boolean);
  const queued = desk.board.value?.queues.reduce((sum, { waiting }) => sum + waiting, 0);
  const [offer] = desk.offers.value;
  if (offer) {
    return (
      <section class="sheet wide" aria-label={tDesk("empty.title")}>
        <div class="empty">
          <KelpDrawing />
          <h2>{offerTitle(offer, "title.offer")}</h2>
          <p>{tDesk("empty.offer", { key: keyOf("accept") })}</p>
        </div>
      </section>
    );
  }
  return (
    <section class="sheet wide" aria-label={tDesk("empty.title")}>
      <div class="empty">
        <KelpDrawing />
        <h2>
          {queued
            ? tDesk("empty.queued", { count: queued })
            : tDesk(hasWork || queued === undefined ? "empty.some" : "empty.nobody")}
        </h2>
        <p>{tDesk(isReady ? "empty.ready" : "empty.notReady")}</p>
        {!isReady && desk.agentState.value && (
          <Button
            primary
            onClick={() => {
              allowNotifications();
              void desk.setAvailability("ready");
            }}
          >
            {tDesk("own.go")}
          </Button>
        )}
      </div>
    </section>
  );
}

/** The chosen conversation is loading, or cannot be read. */
export function Unopened({ desk, session }: { desk: Desk; session: string }) {
  const { value: reading } = desk.visits.reading;
  const problem = reading?.problem.value;
  const entry = desk.lists.entryOf(session);
  const mustTake = entry?.readable === false;
  const failure = problem?.code === "session_erased" ? "erased" : "gone";
  const name = entry ? customerName(entry.nick, session) : tInbox("conversation");
  return (
    <section class="sheet wide" aria-label={name}>
      <header>
        <Back desk={desk} />
        <h2 class="cut" dir="auto">
          {name}
        </h2>
      </header>
      <div class="empty">
        <p role="status">{tInbox(mustTake ? "unreadable" : problem || !reading ? failure : "loading")}</p>
        {mustTake && (
          <Button primary disabled={desk.pulling.value.has(session)} onClick={() => void desk.pull(session)}>
            {tInbox("take")}
          </Button>
        )}
      </div>
    </section>
  );
}

const KelpDrawing = () => (
  <svg class="kelp" viewBox="0 0 320 190" width="320" height="190" aria-hidden="true">
    <path class="sea" d="M20 20c20 0 20 5 40 5s20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5 20-5 40-5 20 5 40 5" />
    <path
      class="leaf"
      d="M159 121Q154 110 142 105Q148 117 159 121zM161 109Q172 109 182 98Q168 99 161 109zM163 96Q158 85 145 79Q151 92 163 96zM165 82Q177 81 186 70Q172 72 165 82zM165 67Q159 57 146 53Q154 65 165 67zM164 51Q175 48 182 35Q169 40 164 51zM161 33Q163 22 155 11Q154 25 161 33zM135 127Q126 122 116 127Q126 132 135 127zM125 111Q133 105 134 93Q125 100 125 111zM118 93Q111 85 99 85Q107 94 118 93zM115 73Q126 72 131 61Q120 64 115 73zM117 53Q124 45 121 34Q114 43 117 53zM186 128Q188 119 180 110Q178 122 186 128zM194 114Q204 117 214 109Q202 107 194 114zM199 97Q196 87 185 82Q189 94 199 97zM201 79Q211 78 216 67Q205 70 201 79zM198 60Q202 51 195 42Q192 53 198 60z"
    />
    <path class="rock" d="M108 186c-3-15 18-26 50-26 34 0 57 10 54 26z" />
    <path class="stem" d="M160 150C150 118 176 86 160 30M160 150C128 128 108 92 118 50M160 150C196 130 206 96 198 58" />
    <path
      class="stem"
      d="M160 150C156 160 136 156 126 172M160 150C160 162 148 162 145 178M160 150C164 160 184 156 194 172M160 150C160 162 172 162 175 178M160 150C161 162 159 168 160 180"
    />
  </svg>
);
