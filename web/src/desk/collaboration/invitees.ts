/** The colleagues and queues that can be invited to a conversation or take it over, and their availability. */

import type { AgentChoice, Choices, ProblemDetails } from "../../api/index.ts";
import { isolate } from "../../i18n/index.ts";
import { staffErrorText } from "../../i18n/staff/errors.ts";
import { availableByQueue, isLargeCenter, queueTitle, skillLevels } from "../../staff/choices.ts";
import { awayText, colleagueLabel } from "../../staff/colleagues.tsx";
import type { Choice } from "../../staff/parts/Combobox.tsx";
import { tDesk } from "../i18n.ts";
import type { Facts } from "../state/facts.ts";

export interface Invitee extends Choice {
  target: { agent: string } | { queue: string };
  status: string;
  disabled: boolean;
  /** Why a transfer to it would keep the customer waiting; empty if it would not. */
  warning: string;
}

/** Queues, then available colleagues, then the other signed-in ones, then the rest. */
export function transferTargets(choices: Choices | null, except = ""): Invitee[] {
  const colleagues = (choices?.agents ?? []).filter(({ agent, disabled }) => agent !== except && !disabled);
  const queues = (choices?.queues ?? []).map(({ queue }) => queueRow(queue, colleagues));
  const rank = (one: AgentChoice) => (isSignedOut(one) ? 2 : one.state === "ready" ? 0 : 1);
  colleagues.sort((a, b) => rank(a) - rank(b));
  return [...queues.map((row) => ({ ...row, status: `${row.hint} · ${row.status}` })), ...colleagues.map(colleagueRow)];
}

/** A state that the server does not know gives no reason to warn. */
const mayAccept = ({ state, load, capacity }: AgentChoice): boolean =>
  state === "ready" ? load < capacity : state !== "not_ready" && state !== "signed_out";

const isSignedOut = ({ state }: AgentChoice): boolean => state === "signed_out";

/** Signed-in colleagues, then queues, then the others. A change of load or readiness moves no row. */
export function invitees(
  choices: Choices | null,
  { unit, present: here }: Pick<Facts, "unit" | "present">,
  me: string,
): Invitee[] {
  const present = [...here.values()].filter(({ audience }) => audience === "all").map(({ agent }) => agent);
  const colleagues = (choices?.agents ?? []).filter(
    ({ agent, units, disabled }) => !disabled && units.includes(unit) && ![me, ...present].includes(agent),
  );
  const queues = (choices?.queues ?? []).filter((queue) => queue.unit === unit);
  return [
    ...colleagues.filter((colleague) => !isSignedOut(colleague)).map(colleagueRow),
    ...queues.map(({ queue }) => queueRow(queue, colleagues)),
    ...colleagues.filter(isSignedOut).map(colleagueRow),
  ];
}

function colleagueRow(colleague: AgentChoice): Invitee {
  const { agent, nick, skills, queues } = colleague;
  return {
    value: `agent ${agent}`,
    label: colleagueLabel(colleague),
    hint: [skillLevels(skills), queues.map(queueTitle).join(", ")].filter(Boolean).join(" · "),
    target: { agent },
    status: awayText(colleague) || statusOf(colleague),
    disabled: isSignedOut(colleague),
    warning: mayAccept(colleague) ? "" : tDesk("transfer.agentAway", { name: isolate(nick || agent) }),
  };
}

function statusOf({ state, load, capacity }: AgentChoice): string {
  if (state === "signed_out") return tDesk("invite.signedOut");
  if (state !== "ready" && state !== "not_ready") return "";
  const name = tDesk(state === "ready" ? "own.ready" : "own.notReady");
  return `${name} · ${tDesk("invite.load", { load, capacity })}`;
}

function queueRow(queue: string, colleagues: readonly AgentChoice[]): Invitee {
  const available = isLargeCenter.value ? availableByQueue.value?.[queue] : undefined;
  const isStaffed = available ?? colleagues.some((one) => one.queues.includes(queue) && mayAccept(one));
  const count = available ?? colleagues.filter(({ state, queues }) => state === "ready" && queues.includes(queue)).length;
  return {
    value: `queue ${queue}`,
    label: queueTitle(queue),
    hint: tDesk("transfer.queue"),
    target: { queue },
    status: tDesk("invite.available", { count }),
    disabled: false,
    warning: isStaffed ? "" : tDesk("transfer.queueAway"),
  };
}

/** For an invitation or warm transfer, these errors concern the colleague rather than the caller. */
export function colleagueErrorText(problem: ProblemDetails): string {
  if (problem.code === "not_signed_in") return tDesk("invite.notSignedIn");
  return problem.code === "at_capacity" ? tDesk("invite.atCapacity") : staffErrorText(problem);
}
