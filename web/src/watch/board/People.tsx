/** Who waits and who is served, as the filters say. What can be done appears in the row that has the pointer or the focus. */

import { useSignal } from "@preact/signals";
import type { Board } from "../../api/index.ts";
import { ChannelBadge } from "../../channels/index.ts";
import { duration, isolate } from "../../i18n/index.ts";
import { ask, asked } from "../../staff/address.ts";
import { agentName, choices, queueTitle, serviceTitle } from "../../staff/choices.ts";
import { customerName } from "../../staff/customerName.ts";
import { now } from "../../staff/index.ts";
import { Button, SearchIcon, WarningIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { SupervisorState } from "../state.ts";
import { choose, type Person, people } from "./board.ts";
import { limit, waitOf } from "./limit.ts";
import { useStill } from "./still.ts";

/** Rows at first, and more each time that somebody asks. */
const STEP = 50;
const STATES = ["", "late", "overdue", "waiting", "open", "after"] as const;

export function People({ supervisor, board }: { supervisor: SupervisorState; board: Board }) {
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
        {tWatch("people.title")}{" "}
        <span>
          {tWatch("people.count", { count: found.length })} {more > 0 && tWatch("people.more", { count: more })}
        </span>
      </h2>
      <Filters board={board} />
      {list.length === 0 ? (
        <p class="none">
          {tWatch(isAsked ? "people.noneFound" : "people.none")}{" "}
          {isAsked && (
            <Button small onClick={() => ask({ state: "", queue: "", service: "", agent: "", text: "" })}>
              {tWatch("people.clear")}
            </Button>
          )}
        </p>
      ) : (
        <table class="waits" {...hands}>
          <thead>
            <tr>
              {(["who", "service", "where", "time"] as const).map((column) => (
                <th key={column} scope="col" class={column}>
                  <span class="unseen">{tWatch(`people.${column}`)}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {list.slice(0, shown.value).map(({ row, gone }) => (
              <Row key={row.session} row={row} gone={gone} supervisor={supervisor} />
            ))}
          </tbody>
        </table>
      )}
      {list.length > shown.value && (
        <Button bare small class="rest" onClick={() => (shown.value += STEP)}>
          {tWatch("people.rest", { count: Math.min(STEP, list.length - shown.value) })}
        </Button>
      )}
    </section>
  );
}

function Filters({ board }: { board: Board }) {
  const stateName = (state: (typeof STATES)[number]) =>
    state === "late" ? tWatch("people.late", { time: duration(limit.value) }) : tWatch(state ? `people.${state}` : "people.all");
  const services = choices.value?.services ?? [];
  return (
    <div class="filters" role="search" aria-label={tWatch("people.title")}>
      <label class="find">
        <SearchIcon />
        <input
          type="search"
          dir="auto"
          placeholder={tWatch("people.find")}
          aria-label={tWatch("people.find")}
          value={asked.value["text"] ?? ""}
          onInput={({ currentTarget }) => ask({ text: currentTarget.value })}
        />
      </label>
      <Pick name="state" label={tWatch("people.state")} all={STATES.map((state) => [state, stateName(state)])} />
      <Pick
        name="queue"
        label={tWatch("people.queue")}
        all={[["", tWatch("people.anyQueue")], ...board.queues.map(({ queue }) => [queue, queueTitle(queue)] as const)]}
      />
      {services.length > 1 && (
        <Pick
          name="service"
          label={tWatch("people.service")}
          all={[["", tWatch("people.anyService")], ...services.map(({ service }) => [service, serviceTitle(service)] as const)]}
        />
      )}
      <Pick
        name="agent"
        label={tWatch("people.agent")}
        all={[["", tWatch("people.anyAgent")], ...board.agents.map(({ agent, nick }) => [agent, nick] as const)]}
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
  if (state === "waiting") return tWatch("people.inLine", { queue: isolate(queueTitle(queue ?? "")) });
  if (!agent) return tWatch("people.alone");
  return tWatch(state === "after" ? "people.finishing" : "people.with", { agent: isolate(agentName(agent)) });
}

function Row({ row, gone, supervisor }: { row: Person; gone: boolean; supervisor: SupervisorState }) {
  const { session, nick, service, state, since } = row;
  const name = customerName(nick, session);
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
          title={tWatch("act.lookAt", { name: isolate(name) })}
          disabled={gone}
          onClick={() => supervisor.monitor(session)}
        >
          {name}
        </button>
      </th>
      <td class="middle">
        <span class="calm cut soft" dir="auto">
          <ChannelBadge channel={row.channel} /> {serviceTitle(service)}
        </span>
        {!gone && <Acts row={row} name={name} supervisor={supervisor} />}
      </td>
      <td class="cut" title={row.overdue ? tWatch("people.overdue") : undefined}>
        {row.overdue && !gone && <WarningIcon size="small" class="overdue" />}
        {row.overdue && !gone && <span class="unseen">{tWatch("people.overdue")}</span>}
        {gone ? tWatch("people.gone") : where(row)}
      </td>
      <td class={`n time ${wait?.heat ?? ""}`}>{gone ? "–" : duration(seconds)}</td>
    </tr>
  );
}

function Acts({ row: { session, state, agent }, name, supervisor }: { row: Person; name: string; supervisor: SupervisorState }) {
  const { take } = supervisor;
  const isComing = take.wanted.value.has(session);
  return (
    <span class="acts">
      <Button small onClick={() => supervisor.monitor(session)}>
        {tWatch("act.look")}
      </Button>
      <Button
        small
        title={tWatch("act.routingLong")}
        onClick={() => (supervisor.dialog.value = { what: "routing", session, name })}
      >
        {tWatch("act.routing")}
      </Button>
      {state !== "after" && (
        <Button small onClick={() => (supervisor.dialog.value = { what: "hand", session, name })}>
          {tWatch("act.hand")}
        </Button>
      )}
      {state !== "after" && agent !== supervisor.me && (isComing || take.isPossible) && (
        <Button small disabled={isComing} onClick={() => void take.go(session, agent)}>
          {tWatch(isComing ? "act.taking" : "act.take")}
        </Button>
      )}
    </span>
  );
}
