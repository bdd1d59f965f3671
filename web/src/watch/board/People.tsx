/** Who waits and who is served, as the filters say. What can be done appears in the row that has the pointer or the focus. */

import { useSignal } from "@preact/signals";
import { duration, isolate } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { agentName, choices, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { now } from "../../staff/index.ts";
import { Button, SearchIcon } from "../../ui/index.tsx";
import { sayWatch } from "../i18n.ts";
import type { Floor } from "../state.ts";
import { type Board, choose, type Person, people } from "./board.ts";
import { limit, waitOf } from "./limit.ts";
import { useStill } from "./still.ts";

/** Rows at first, and more each time that somebody asks. */
const STEP = 50;
const STATES = ["", "late", "waiting", "open", "after"] as const;

export function People({ floor, board }: { floor: Floor; board: Board }) {
  const shown = useSignal(STEP);
  const wanted = asked.value;
  const unitOf = (service: string) => choices.value?.services.find((one) => one.service === service)?.unit ?? "";
  const found = choose(people(board), wanted, { late: now.value - limit.value * 1000, unitOf, nameOf: agentName });
  const { list, hands } = useStill(found, ({ session }) => session, JSON.stringify(wanted));
  const isAsked = ["state", "queue", "service", "agent", "text"].some((name) => wanted[name]);
  const more = board.more.waiting + board.more.open;
  return (
    <section class="card people" aria-labelledby="people">
      <h2 id="people">
        {sayWatch("people.title")}{" "}
        <span>
          {sayWatch("people.count", { count: found.length })} {more > 0 && sayWatch("people.more", { count: more })}
        </span>
      </h2>
      <Filters board={board} />
      {list.length === 0 ? (
        <p class="none">
          {sayWatch(isAsked ? "people.noneFound" : "people.none")}{" "}
          {isAsked && (
            <Button low onClick={() => ask({ state: "", queue: "", service: "", agent: "", text: "" })}>
              {sayWatch("people.clear")}
            </Button>
          )}
        </p>
      ) : (
        <table class="waits" {...hands}>
          <thead>
            <tr>
              {(["who", "service", "where", "time"] as const).map((column) => (
                <th key={column} scope="col" class={column}>
                  <span class="unseen">{sayWatch(`people.${column}`)}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {list.slice(0, shown.value).map(({ row, gone }) => (
              <Row key={row.session} row={row} gone={gone} floor={floor} />
            ))}
          </tbody>
        </table>
      )}
      {list.length > shown.value && (
        <Button bare low class="rest" onClick={() => (shown.value += STEP)}>
          {sayWatch("people.rest", { count: Math.min(STEP, list.length - shown.value) })}
        </Button>
      )}
    </section>
  );
}

function Filters({ board }: { board: Board }) {
  const stateName = (state: (typeof STATES)[number]) =>
    state === "late"
      ? sayWatch("people.late", { time: duration(limit.value) })
      : sayWatch(state ? `people.${state}` : "people.all");
  const services = choices.value?.services ?? [];
  return (
    <div class="filters" role="search" aria-label={sayWatch("people.title")}>
      <label class="find">
        <SearchIcon />
        <input
          type="search"
          dir="auto"
          placeholder={sayWatch("people.find")}
          aria-label={sayWatch("people.find")}
          value={asked.value["text"] ?? ""}
          onInput={({ currentTarget }) => ask({ text: currentTarget.value })}
        />
      </label>
      <Pick name="state" label={sayWatch("people.state")} all={STATES.map((state) => [state, stateName(state)])} />
      <Pick
        name="queue"
        label={sayWatch("people.queue")}
        all={[["", sayWatch("people.anyQueue")], ...board.queues.map(({ queue }) => [queue, queueTitle(queue)] as const)]}
      />
      {services.length > 1 && (
        <Pick
          name="service"
          label={sayWatch("people.service")}
          all={[["", sayWatch("people.anyService")], ...services.map(({ service }) => [service, serviceTitle(service)] as const)]}
        />
      )}
      <Pick
        name="agent"
        label={sayWatch("people.agent")}
        all={[["", sayWatch("people.anyAgent")], ...board.agents.map(({ agent, nick }) => [agent, nick] as const)]}
      />
    </div>
  );
}

function Pick({ name, label, all }: { name: string; label: string; all: readonly (readonly [string, string])[] }) {
  const value = asked.value[name] ?? "";
  return (
    <select
      class={`pick ${value ? "on" : ""}`}
      aria-label={label}
      title={label}
      value={value}
      onChange={({ currentTarget }) => ask({ [name]: currentTarget.value })}
    >
      {all.map(([key, word]) => (
        <option key={key} value={key}>
          {word}
        </option>
      ))}
    </select>
  );
}

function where({ state, queue, agent }: Person): string {
  if (state === "waiting") return sayWatch("people.inLine", { queue: isolate(queueTitle(queue ?? "")) });
  if (!agent) return sayWatch("people.alone");
  return sayWatch(state === "after" ? "people.finishing" : "people.with", { agent: isolate(agentName(agent)) });
}

function Row({ row, gone, floor }: { row: Person; gone: boolean; floor: Floor }) {
  const { session, nick, service, state, since } = row;
  const name = nick || sayWatch("people.customer");
  const isWaiting = state === "waiting";
  const wait = isWaiting ? waitOf(since) : null;
  const seconds = wait?.seconds ?? (now.value - Date.parse(since)) / 1000;
  return (
    <tr class={gone ? "gone" : ""}>
      <th scope="row">
        <button
          type="button"
          class="link cut"
          dir="auto"
          title={sayWatch("act.lookAt", { name: isolate(name) })}
          disabled={gone}
          onClick={() => floor.look(session)}
        >
          {name}
        </button>
      </th>
      <td class="middle">
        <span class="calm cut soft" dir="auto">
          {serviceTitle(service)}
        </span>
        {!gone && <Acts row={row} name={name} floor={floor} />}
      </td>
      <td class="cut">{gone ? sayWatch("people.gone") : where(row)}</td>
      <td class={`n time ${wait?.heat ?? ""}`}>{gone ? "–" : duration(seconds)}</td>
    </tr>
  );
}

function Acts({ row: { session, state, agent }, name, floor }: { row: Person; name: string; floor: Floor }) {
  const { take } = floor;
  const isComing = take.wanted.value.has(session);
  return (
    <span class="acts">
      <Button low onClick={() => floor.look(session)}>
        {sayWatch("act.look")}
      </Button>
      {state !== "after" && (
        <Button low onClick={() => (floor.asks.value = { what: "hand", session, name })}>
          {sayWatch("act.hand")}
        </Button>
      )}
      {state !== "after" && agent !== floor.me && (isComing || take.isPossible) && (
        <Button low disabled={isComing} onClick={() => void take.go(session)}>
          {sayWatch(isComing ? "act.taking" : "act.take")}
        </Button>
      )}
    </span>
  );
}
