/** Why a conversation is still waiting, and why each of its offers went to its agent. */

import type { RoutingDecision, RoutingWait, SessionRouting } from "../api/index.ts";
import { clockTime, isolate } from "../i18n/index.ts";
import { agentName, queueTitle, skillLevels } from "../staff/choices.ts";
import { callStaff, now, waitTime } from "../staff/index.ts";
import { FormDialog } from "../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../staff/requests.ts";

import { tRouting } from "./i18n.ts";

import "./routing.css";

const REFRESH_MS = 3000;

type Tier = RoutingWait["tiers"][number];

export function Routing({ session, name, onClose }: { session: string; name: string; onClose: () => void }) {
  const read = (): Promise<SessionRouting> => callStaff("GET /v1/sessions/{session}/routing", { path: { session } });
  const { data, problem } = useResource(read, session, Math.floor(now.value / REFRESH_MS));
  const { value: routing } = data;
  const error = problem.value ? problemText(problem.value) : "";
  return (
    <FormDialog title={tRouting("routing.title", { name: isolate(name) })} error={error} onClose={onClose}>
      {!routing && !error && <p class="soft">{tRouting("loading")}</p>}
      {routing?.waiting && <Waiting wait={routing.waiting} />}
      {routing && routing.decisions.length > 0 && (
        <section class="routing">
          <h3>{tRouting("routing.whyAgent")}</h3>
          {routing.decisions.toReversed().map((decision) => (
            <Decision key={decision.seq} decision={decision} />
          ))}
        </section>
      )}
      {routing && !routing.waiting && routing.decisions.length === 0 && <p>{tRouting("routing.none")}</p>}
    </FormDialog>
  );
}

const tierText = ({ queue, skills }: Tier): string => {
  const levels = skillLevels(skills);
  return isolate(levels ? `${queueTitle(queue)} (${levels})` : queueTitle(queue));
};

function Waiting({ wait }: { wait: RoutingWait }) {
  const { position, queue, wait_s: estimate, prefer, next_tier: next, signed_in: signedIn } = wait;
  // A tier includes the agents of the earlier tiers of its queue.
  const open = [...new Map(wait.tiers.map((tier) => [tier.queue, tier])).values()];
  return (
    <section class="routing">
      <h3>{tRouting("routing.whyWaiting")}</h3>
      <p>
        {tRouting("routing.position", { position, queue: isolate(queueTitle(queue)) })}{" "}
        {estimate !== null && tRouting("routing.estimate", { time: waitTime(estimate) })}
      </p>
      {prefer?.agent && (
        <p>{tRouting("routing.prefers", { name: isolate(agentName(prefer.agent)), time: waitTime(prefer.remaining_s) })}</p>
      )}
      <p>
        {tRouting("routing.targets", { targets: open.map(tierText).join(", ") })}{" "}
        {next && tRouting("routing.next", { target: tierText(next.tier), time: waitTime(next.in_s) })}
      </p>
      <p>
        <b>{signedIn ? tRouting("routing.eligible", { eligible: wait.eligible, signedIn }) : tRouting("routing.nobody")}</b>
      </p>
      {wait.excluded.map(({ cause, agents }) => (
        <p key={cause} class="row">
          <span class="grow">{tRouting(`cause.${cause}`)}</span>

          {agents}
        </p>
      ))}
    </section>
  );
}

function Decision({ decision }: { decision: RoutingDecision }) {
  const { at, agent, queue, outcome, reasons, runner_up: runnerUp, skipped } = decision;
  const skills = skillLevels(reasons?.levels);
  const sentences = reasons?.tier
    ? [
        tRouting("routing.chosen", { count: reasons.eligible, idle: waitTime(reasons.idle_s) }),
        skills && tRouting("routing.skills", { skills }),
        tRouting("routing.tier", { tier: reasons.tier, queue: isolate(queueTitle(queue)), ahead: reasons.ahead }),
        runnerUp && tRouting("routing.runnerUp", { name: isolate(agentName(runnerUp)) }),
      ]
    : [tRouting(reasons ? "routing.preferred" : "routing.unknown")];
  return (
    <div class="decision">
      <p class="row">
        <b class="grow cut" dir="auto">
          {agentName(agent ?? "")}
        </b>
        <span class="soft">
          {tRouting(`outcome.${outcome}`)}, {clockTime(Date.parse(at))}
        </span>
      </p>
      <p>{sentences.filter(Boolean).join(" ")}</p>
      {skipped.map((other) => (
        <p key={other.agent} class="soft">
          {tRouting("routing.skipped", { name: isolate(agentName(other.agent ?? "")), cause: tRouting(`cause.${other.cause}`) })}
        </p>
      ))}
    </div>
  );
}
