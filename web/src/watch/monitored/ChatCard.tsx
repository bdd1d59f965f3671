/** One conversation beside others: what is said, since when the customer waits for an answer, and how the supervisor takes part. */

import { Pending, Timeline, Writing } from "../../conversation/index.ts";
import { originalUntil, whisperTo } from "../../conversation/staff.ts";
import { duration, isolate } from "../../i18n/index.ts";
import { refusedStaff } from "../../i18n/staff/errors.ts";
import { agentName, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { authorOf, tellByName } from "../../staff/describe.ts";
import { way } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, CloseIcon, MoreIcon } from "../../ui/index.tsx";
import { waitOf } from "../board/limit.ts";
import { sayWatch } from "../i18n.ts";
import type { Floor } from "../state.ts";
import { Write } from "./ChatComposer.tsx";
import type { Seat } from "./chat.ts";
import type { Part } from "./summary.ts";

const PARTS: Exclude<Part, "none">[] = ["unseen", "coach", "open"];

/** What a refused write was, for those that have no text. */
const WRITES: Record<string, Parameters<typeof sayWatch>[0]> = { join: "seat.part", leave: "seat.part" };

export function SeatCard({ seat, floor }: { seat: Seat; floor: Floor }) {
  const { talk } = seat;
  const about = seat.about.value;
  const name = about.nick || sayWatch("people.customer");
  const wait = waitOf(about.waits);
  const isLoading = talk.events.value.length === 0;
  const place = about.queue ? queueTitle(about.queue) : about.service && serviceTitle(about.service);
  const isMine = about.agent === floor.me;
  return (
    <article class="seat" aria-label={sayWatch("seat.title", { name: isolate(name) })}>
      <header class={`tide ${wait.heat}`} style={{ "--t": wait.part }}>
        <h3 class="cut" dir="auto">
          {isLoading ? sayWatch("seat.loads") : name}
        </h3>
        <span class="soft cut grow small-text">
          {[place, about.agent && sayWatch("people.with", { agent: isolate(agentName(about.agent)) })]
            .filter(Boolean)
            .join(" · ")}
        </span>
        {about.waits && (
          <span class="time" title={sayWatch("seat.waits", { time: duration(wait.seconds) })}>
            {duration(wait.seconds)}
          </span>
        )}
        {!about.isClosed && !isLoading && <More seat={seat} name={name} floor={floor} />}
        <Button bare low only={sayWatch("seat.leave")} icon={CloseIcon} onClick={() => floor.leave(seat)} />
      </header>
      <Timeline
        talk={talk}
        tell={tellByName}
        author={authorOf}
        whisper={(row, of) => whisperTo(row.event, of)}
        original={originalUntil}
      >
        <Writing talk={talk} />
        <Pending
          talk={talk}
          explain={refusedStaff}
          nameOfWrite={({ frame }) => sayWatch(WRITES[frame.op] ?? "seat.more")}
          onTakeBack={(text, { frame }) => {
            const draft = seat.draft(frame.audience === "staff" ? "staff" : "all");
            draft.value = draft.value ? `${text}\n${draft.value}` : text;
          }}
        />
      </Timeline>
      {about.isClosed ? (
        <p class="under">{sayWatch("seat.over")}</p>
      ) : (
        <footer>
          {isMine ? (
            <p class="under">
              {sayWatch("seat.yours")} <a {...way("watch", "")}>{sayWatch("seat.desk")}</a>
            </p>
          ) : (
            <How seat={seat} floor={floor} />
          )}
          {(about.part === "coach" || about.part === "open") && <Write seat={seat} line={floor.line} name={name} />}
        </footer>
      )}
    </article>
  );
}

/** Unseen, coaching, openly: one press changes it. */
function How({ seat, floor }: { seat: Seat; floor: Floor }) {
  const { part } = seat.about.value;
  return (
    <fieldset class="switch">
      <legend class="unseen">{sayWatch("seat.part")}</legend>
      {PARTS.map((one) => (
        <label key={one}>
          <input type="radio" name={`part-${seat.session}`} checked={part === one} onChange={() => floor.join(seat, one)} />
          {sayWatch(`seat.${one}` as "seat.unseen")}
        </label>
      ))}
    </fieldset>
  );
}

function More({ seat: { session, about }, name, floor }: { seat: Seat; name: string; floor: Floor }) {
  const { take } = floor;
  const isComing = take.wanted.value.has(session);
  return (
    <Menu label={sayWatch("seat.more")} icon={MoreIcon}>
      <Button bare onClick={() => (floor.asks.value = { what: "hand", session, name })}>
        {sayWatch("act.hand")}
      </Button>
      {about.value.agent !== floor.me && (isComing || take.isPossible) && (
        <Button bare disabled={isComing} onClick={() => void take.go(session)}>
          {sayWatch(isComing ? "act.taking" : "act.take")}
        </Button>
      )}
      <Button bare onClick={() => (floor.asks.value = { what: "close", session, name })}>
        {sayWatch("act.close")}
      </Button>
    </Menu>
  );
}
