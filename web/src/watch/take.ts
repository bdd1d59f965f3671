/**
 * Taking over: the conversation is sent to the supervisor, who gets an offer like everybody else and takes it at once. So it is their
 * work, with their name on it, and nobody has to act if their computer dies. Who is not ready becomes so for that moment only.
 */

import { signal } from "@preact/signals";
import { me } from "../staff/index.ts";
import { type AgentState, call, type Frame, type Offer, uid, withRetry } from "../transport/index.ts";
import { tWatch } from "./i18n.ts";
import type { SupervisorState } from "./state.ts";

/** Milliseconds after which an offer that did not come will not come. */
const PATIENCE = 30_000;

const post = (path: string, body: object) => {
  const full = { id: uid(), ...body };
  return withRetry(() => call("POST", path, { token: me.value?.token ?? "", body: full }));
};

export class Take {
  /** How the supervisor stands as an agent; null before the server has said it. */
  readonly own = signal<AgentState | null>(null);
  /** Sent here, and not offered yet. */
  readonly wanted = signal<ReadonlySet<string>>(new Set());
  private readonly supervisor: SupervisorState;
  /** The state to go back to. */
  private before: Pick<AgentState, "state" | "reason"> | null = null;

  constructor(supervisor: SupervisorState) {
    this.supervisor = supervisor;
  }

  /** Whether there is room for a conversation of one's own. */
  get isPossible(): boolean {
    const { capacity = 0, busy = 0 } = this.own.value ?? {};
    return busy + this.wanted.value.size < capacity;
  }

  async go(session: string): Promise<void> {
    this.want(session, true);
    await this.supervisor.report(tWatch("take.comes"), async () => {
      try {
        await this.supervisor.act("transfer", session, { agent: me.value?.agent ?? "" });
        await this.ready();
      } catch (problem) {
        this.want(session, false);
        throw problem;
      }
      setTimeout(() => this.givesUp(session), PATIENCE);
    });
  }

  receive({ agent, offer }: Frame): void {
    if (agent) this.own.value = agent;
    if (offer) void this.answer(offer);
  }

  private async answer({ reservation, session }: Offer): Promise<void> {
    const isWanted = this.wanted.value.has(session);
    // Others come only because of the moment in which the supervisor is ready; the next agent gets them at once.
    if (!isWanted && !this.before) return;
    if (!isWanted) return void post(`v1/offers/${reservation}/decline`, { session }).catch(() => null);
    await this.supervisor.report(
      tWatch("take.done"),
      async () => void (await post(`v1/offers/${reservation}/accept`, { session })),
    );
    this.supervisor.monitor(session);
    this.want(session, false);
  }

  private givesUp(session: string): void {
    if (!this.wanted.value.has(session)) return;
    this.want(session, false);
    this.supervisor.feedback.value = { text: tWatch("take.late"), isError: true };
  }

  private want(session: string, on: boolean): void {
    const next = new Set(this.wanted.value);
    if (on) next.add(session);
    else next.delete(session);
    this.wanted.value = next;
    if (next.size === 0) void this.back();
  }

  private async ready(): Promise<void> {
    const { value: own } = this.own;
    if (!own || own.state === "ready" || this.before) return;
    this.before = { state: own.state, ...(own.reason ? { reason: own.reason } : {}) };
    await post("v1/agents/me/state", { state: "ready" });
  }

  private async back(): Promise<void> {
    const { before } = this;
    this.before = null;
    if (before) await post("v1/agents/me/state", { ...before, state: "not_ready" }).catch(() => null);
  }
}
