/** Why a conversation is still waiting, and why each of its offers went to its agent. */

import type { RoutingDecision, RoutingWait, SessionRouting } from "../../api/index.ts";
import { clockTime, duration, isolate } from "../../i18n/index.ts";
import { agentName, queueTitle, skillLevels } from "../../staff/choices.ts";
import { callStaff, now } from "../../staff/index.ts";
import { FormDialog } from "../../staff/parts/FormDialog.tsx";
import { problemText, useResource } from "../../staff/requests.ts";
import { tWatch } from "../i18n.ts";

const REFRESH_MS = 3000;

type Tier = RoutingWait["tiers"][number];

export function Routing({ session, name, onClose }: { session: string; name: string; onClose: () => void }) {
  const read = (): Promise<SessionRouting> => callStaff("GET /v1/sessions/{session}/routing", { path: { session } });
  const { data, problem } = useResource(read, session, Math.floor(now.value / REFRESH_MS));
  const { value: routing } = data;
  const error = problem.value ? problemText(problem.value) : "";
  return (
    <FormDialog title={tWatch("routing.title", { name: isolate(name) })} error={error} onClose={onClose}>
      {!routing && !error && <p class="soft">{tWatch("board.waits")}</p>}
      {routing?.waiting && <Waiting wait={routing.waiting} />}
      {routing && routing.decisions.length > 0 && (
        <section class="routing">
          <h3>{tWatch("routing.whyAgent")}</h3>
          {routing.decisions.toReversed().map((decision) => (
            <Decision key={decision.seq} decision={decision} />
          ))}
        </section>
      )}
      {routing && !routing.waiting && routing.decisions.length === 0 && <p>{tWatch("routing.none")}</p>}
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
      <h3>{tWatch("routing.whyWaiting")}</h3>
      <p>
        {tWatch("routing.position", { position, queue: isolate(queueTitle(queue)) })}{" "}
        {estimate !== null && tWatch("routing.estimate", { time: duration(estimate) })}
      </p>
      {prefer?.agent && (
        <p>{tWatch("routing.prefers", { name: isolate(agentName(prefer.agent)), time: duration(prefer.remaining_s) })}</p>
      )}
      <p>
        {tWatch("routing.targets", { targets: open.map(tierText).join(", ") })}{" "}
        {next && tWatch("routing.next", { target: tierText(next.tier), time: duration(next.in_s) })}
      </p>
      <p>
        <b>{signedIn ? tWatch("routing.eligible", { eligible: wait.eligible, signedIn }) : tWatch("routing.nobody")}</b>
      </p>
      {wait.excluded.map(({ cause, agents }) => (
        <p key={cause} class="row">
          <span class="grow">{tWatch(`cause.${cause}`)}</span>
          <span class="full" style={{ "--t": agents / signedIn }} />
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
        tWatch("routing.chosen", { count: reasons.eligible, idle: duration(reasons.idle_s) }),
        skills && tWatch("routing.skills", { skills }),
        tWatch("routing.tier", { tier: reasons.tier, queue: isolate(queueTitle(queue)), ahead: reasons.ahead }),
        runnerUp && tWatch("routing.runnerUp", { name: isolate(agentName(runnerUp)) }),
      ]
    : [tWatch(reasons ? "routing.preferred" : "routing.unknown")];
  return (
    <div class="decision">
      <p class="row">
        <b class="grow cut" dir="auto">
          {agentName(agent ?? "")}
        </b>
        <span class="soft">
          {tWatch(`outcome.${outcome}`)}, {clockTime(Date.parse(at))}
        </span>
      </p>
      <p>{sentences.filter(Boolean).join(" ")}</p>
      {skipped.map((other) => (
        <p key={other.agent} class="soft">
          {tWatch("routing.skipped", { name: isolate(agentName(other.agent ?? "")), cause: tWatch(`cause.${other.cause}`) })}
        </p>
      ))}
    </div>
  );
}
