/** Agents by what they can take. One press follows all conversations of one, also those that come. */

import { useEffect, useMemo } from "preact/hooks";
import type { AgentRow } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { agentName, hasInbox, hasLevel3, skillLevels } from "../../staff/choices.ts";
import { callStaff, inboxAddress, secondsSince, waitTime } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { problemText, Resource } from "../../staff/requests.ts";
import { Button, EyeIcon, MoreIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { SupervisorState } from "../state.ts";
import { type Group, groups, loadOf } from "./board.ts";

export function Agents({ agents, supervisor }: { agents: readonly AgentRow[]; supervisor: SupervisorState }) {
  const here = agents.filter(({ state }) => state === "ready" || state === "not_ready").length;
  const all = [...groups(agents)].filter(([, list]) => list.length > 0);
  return (
    <section class="card agents" aria-labelledby="agents">
      <h2 id="agents">
        {tWatch("agents.title")} <span>{tWatch("agents.signedIn", { count: here })}</span>
      </h2>
      {all.length === 0 && <p class="none">{tWatch("agents.none")}</p>}
      {all.map(([group, list]) => (
        <div key={group} class="group">
          <h3>
            {tWatch(`agents.${group}`)} <span>{list.length}</span>
          </h3>
          <ul class={group === "look" ? "one" : ""}>
            {list.map((agent) => (
              <Agent key={agent.agent} row={agent} group={group} supervisor={supervisor} />
            ))}
          </ul>
        </div>
      ))}
      {hasInbox() && <Assigned />}
    </section>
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
              {agentName(agent)}
            </a>
            <span class="end soft">{tWatch("agents.counts", { open, snoozed })}</span>
          </li>
        ))}
      </ul>
    </details>
  );
}

function Agent({ row, group, supervisor }: { row: AgentRow; group: Group; supervisor: SupervisorState }) {
  const { agent, nick, busy, capacity, reason, since } = row;
  const isFollowed = supervisor.followed.value.includes(agent);
  const name = isolate(nick);
  const load = loadOf(row);
  const other = row.state === "ready" ? "not_ready" : "ready";
  const skills = skillLevels(row.skills);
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
      {group !== "look" && hasLevel3() && (
        <Menu label={tWatch("agents.actions", { name })} icon={MoreIcon}>
          {skills && <p class="soft">{tWatch("agents.skills", { skills })}</p>}
          <Button bare onClick={() => void supervisor.setAgentState(agent, name, other)}>
            {tWatch(`agents.${other}`)}
          </Button>
        </Menu>
      )}
    </li>
  );
}
