/** Agents grouped by availability. One click monitors all current and future conversations of an agent. */

import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { AgentRow } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { urlQuery } from "../../staff/address.ts";
import { choices, hasInbox, isLargeCenter, loadChoices, queueTitle, skillLevels } from "../../staff/choices.ts";
import { awayText, nameAndAbsence, useColleagues } from "../../staff/colleagues.tsx";
import { callStaff, inboxAddress, secondsSince, waitTime } from "../../staff/index.ts";
import { filterChoices } from "../../staff/parts/Combobox.tsx";
import { Menu } from "../../staff/parts/Menu.tsx";
import { problemText, Resource } from "../../staff/requests.ts";
import { Button, EyeIcon, MoreIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { SupervisorState } from "../state.ts";
import type { InboxWork } from "./backlog.ts";
import { type Group, groupAgents, loadOf } from "./board.ts";

const ABSENCES_REFRESH_MS = 60_000;

/** The board is limited to 1,000 agents, so the search also supplies rows. */
function search(rows: readonly AgentRow[], text: string, unit: string): AgentRow[] {
  const live = new Map(rows.map((row) => [row.agent, row]));
  const known = (choices.value?.agents ?? []).filter(({ units }) => !unit || units.includes(unit));
  const all = known.map((one) => ({
    one,
    value: one.agent,
    label: one.nick,
    hint: [skillLevels(one.skills), ...one.queues.map(queueTitle)].join(" "),
  }));
  return filterChoices(all, text).map(({ one }) => live.get(one.agent) ?? { ...one, busy: one.load, reason: null, since: null });
}

interface RowContext {
  supervisor: SupervisorState;
  workOf: InboxWork;
}

export function Agents({ agents, supervisor, workOf }: RowContext & { agents: readonly AgentRow[] }) {
  const signedInCount = agents.filter(({ state }) => state === "ready" || state === "not_ready").length;
  const typed = useSignal("");
  const [text, unit] = [isLargeCenter.value ? typed.value.trim() : "", urlQuery.value["unit"] ?? ""];
  const emptyText = useColleagues(() => (text ? [text] : []), unit, true);
  const all = [...groupAgents(text ? search(agents, text, unit) : agents)].filter(([, list]) => list.length > 0);
  return (
    <section class={isLargeCenter.value ? "card agents many" : "card agents"} aria-labelledby="agents">
      <h2 id="agents">
        {tWatch("agents.title")} <span>{tWatch("agents.signedIn", { count: signedInCount })}</span>
      </h2>
      {isLargeCenter.value && (
        <div class="group">
          <input
            type="search"
            class="field"
            aria-label={tWatch("agents.find")}
            placeholder={tWatch("agents.find")}
            value={typed.value}
            onInput={({ currentTarget }) => (typed.value = currentTarget.value)}
          />
        </div>
      )}
      {all.length === 0 && <p class="none">{text ? emptyText : tWatch("agents.none")}</p>}
      {all.map(([group, list]) => (
        <div key={group} class="group">
          <h3>
            {tWatch(`agents.${group}`)} <span>{list.length}</span>
          </h3>
          <ul class={group === "look" ? "one" : ""}>
            {list.map((agent) => (
              <Agent key={agent.agent} row={agent} group={group} supervisor={supervisor} workOf={workOf} />
            ))}
          </ul>
        </div>
      ))}
      {!isLargeCenter.value && <OnLeave unit={unit} />}
      {hasInbox() && <Assigned />}
    </section>
  );
}

/** It needs all colleagues, which the page of a large center does not have. */
function OnLeave({ unit }: { unit: string }) {
  useEffect(() => {
    const timer = setInterval(() => void loadChoices(), ABSENCES_REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  const away = (choices.value?.agents ?? []).filter((one) => awayText(one) && (!unit || one.units.includes(unit)));
  if (away.length === 0) return null;
  return (
    <div class="group">
      <h3>
        {tWatch("agents.onLeave")} <span>{away.length}</span>
      </h3>
      <ul class="one">
        {away.map((one) => (
          <li key={one.agent}>
            <a class="link" href={inboxAddress({ view: "mine", agent: one.agent })}>
              {one.nick}
            </a>
            <span class="end soft">{awayText(one)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
}

/** Counting reads the store, so it happens only on request. It includes agents who are signed out. */
function Assigned() {
  const counts = useMemo(() => new Resource(() => callStaff("GET /v1/inbox/counts", {})), []);
  useEffect(() => () => counts.cancel(), []);
  const agents = counts.data.value?.agents;
  return (
    <details class="group" onToggle={({ currentTarget }) => currentTarget.open && void counts.load()}>
      <summary>{tWatch("agents.assigned")}</summary>
      {!agents?.length && (
        <p class="soft">
          {counts.problem.value ? problemText(counts.problem.value) : tWatch(agents ? "agents.noneAssigned" : "board.waits")}
        </p>
      )}
      <ul class="one">
        {agents?.map(({ agent, open, snoozed }) => (
          <li key={agent}>
            <a class="link" href={inboxAddress({ view: "mine", agent })}>
              {nameAndAbsence(agent)}
            </a>
            <span class="end soft">{tWatch("agents.counts", { open, snoozed })}</span>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Agent({ row, group, supervisor, workOf }: RowContext & { row: AgentRow; group: Group }) {
  const { agent, nick, busy, capacity, reason, since } = row;
  const isFollowed = supervisor.followed.value.includes(agent);
  const name = isolate(nick);
  const load = loadOf(row);
  const other = row.state === "ready" ? "not_ready" : "ready";
  const skills = skillLevels(row.skills);
  const { waiting, replies } = workOf(agent);
  return (
    <li>
      <button
        type="button"
        class="link"
        aria-pressed={isFollowed}
        title={tWatch(isFollowed ? "agents.unfollow" : "agents.follow", { name })}
        onClick={() => (isFollowed ? supervisor.unfollow(agent) : supervisor.follow(agent))}
      >
        <span class="cut" dir="auto">
          {nick}
        </span>
        <EyeIcon size="small" />
      </button>
      {group === "look" && <span class="soft cut grow">{tWatch("agents.lost", { count: busy })}</span>}
      {group === "away" && <span class="soft cut grow">{reason === "no_answer" ? tWatch("agents.noAnswer") : reason}</span>}
      {group === "away" && load === 0 ? (
        <span class="end soft">{since ? waitTime(secondsSince(since)) : ""}</span>
      ) : (
        <a class="load end" title={tWatch("agents.listOf", { name })} href={inboxAddress({ view: "mine", agent })}>
          <span class="full" style={{ "--t": capacity ? Math.min(1, load / capacity) : 1 }} />
          {tWatch("agents.load", { busy: load, capacity })}
        </a>
      )}
      {group !== "look" && (
        <Menu label={tWatch("agents.actions", { name })} icon={MoreIcon}>
          {skills && <p class="soft">{tWatch("agents.skills", { skills })}</p>}
          <Button bare onClick={() => void supervisor.setAgentState(agent, name, other)}>
            {tWatch(`agents.${other}`)}
          </Button>
        </Menu>
      )}
      {waiting + replies > 0 && <span class="soft small-text work">{tWatch("agents.work", { waiting, replies })}</span>}
    </li>
  );
}
