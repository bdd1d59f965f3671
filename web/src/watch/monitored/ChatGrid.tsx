/** The conversations that the supervisor follows, side by side. */

import { isolate } from "../../i18n/index.ts";
import { agentName } from "../../staff/choices.ts";
import { Button } from "../../ui/index.tsx";
import { sayWatch } from "../i18n.ts";
import type { Floor } from "../state.ts";
import { SeatCard } from "./ChatCard.tsx";

export function Seats({ floor }: { floor: Floor }) {
  const seats = floor.seats.value;
  const over = seats.filter(({ about }) => about.value.isOver).length;
  const quiet = floor.followed.value.filter((agent) => !seats.some(({ followed }) => followed === agent));
  return (
    <section class="seats" aria-label={sayWatch("seats.title")}>
      {(floor.followed.value.length > 0 || over > 0) && (
        <header>
          {floor.followed.value.map((agent) => (
            <span key={agent} class="chip">
              {sayWatch("seats.of", { name: isolate(agentName(agent)) })}
              <button
                type="button"
                class="link"
                aria-label={sayWatch("agents.unfollow", { name: agentName(agent) })}
                onClick={() => floor.unfollow(agent)}
              >
                {sayWatch("seats.stop")}
              </button>
            </span>
          ))}
          <span class="grow" />
          {over > 0 && (
            <Button bare low onClick={() => floor.clear()}>
              {sayWatch("seats.clear", { count: over })}
            </Button>
          )}
        </header>
      )}
      <div class="grid">
        {seats.map((seat) => (
          <SeatCard key={seat.session} seat={seat} floor={floor} />
        ))}
        {quiet.map((agent) => (
          <p key={agent} class="seat none">
            {sayWatch("seats.quiet", { name: isolate(agentName(agent)) })}
          </p>
        ))}
      </div>
    </section>
  );
}
