/**
 * A supervisor takes over a conversation by pulling it. Below storage level 3 there is no pull: the page
 * transfers the conversation to the supervisor, makes them ready for a moment, and accepts the offer.
 */

import { signal } from "@preact/signals";
import type { AgentState, Frame, OfferDetails } from "../api/index.ts";
import { hasLevel3 } from "../staff/choices.ts";
import { retryStaff } from "../staff/index.ts";
import { uid } from "../transport/index.ts";
import { tWatch } from "./i18n.ts";
import type { SupervisorState } from "./state.ts";

/** Milliseconds to wait for the offer before giving up. */
const PATIENCE = 30_000;

export class Take {
  /** The supervisor's own agent state; null until the server sends it. */
  readonly own = signal<AgentState | null>(null);
  /** The conversations that the supervisor is taking over, until they have them. */
  readonly wanted = signal<ReadonlySet<string>>(new Set());
  private readonly supervisor: SupervisorState;
  /** Set while the supervisor is ready only for a takeover, with the reason to restore afterwards. */
  private before: { reason?: string } | null = null;

  constructor(supervisor: SupervisorState) {
    this.supervisor = supervisor;
  }

  /** Whether the supervisor has capacity for another conversation. */
  get isPossible(): boolean {
    const { capacity = 0, busy = 0, load = busy } = this.own.value ?? {};
    return load + this.wanted.value.size < capacity;
  }

  /** `from` is the agent who has the conversation, as far as the page knows. */
  async go(session: string, from: string | null): Promise<void> {
    this.want(session, true);
    await (hasLevel3() ? this.pull(session, from) : this.transferToSelf(session));
  }

  private async pull(session: string, from: string | null): Promise<void> {
    await this.supervisor.report(tWatch("take.done"), async () => {
      const body = { id: uid(), ...(from ? { from } : {}) };
      await retryStaff("POST /v1/sessions/{session}/pull", { path: { session }, body });
      this.supervisor.monitor(session);
    });
    this.want(session, false);
  }

  private async transferToSelf(session: string): Promise<void> {
    await this.supervisor.report(tWatch("take.comes"), async () => {
      try {
        const body = { id: uid(), agent: this.supervisor.me };
        await retryStaff("POST /v1/sessions/{session}/transfer", { path: { session }, body });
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
    if (offer && !hasLevel3()) void this.answer(offer);
  }

  private async answer({ reservation, session }: OfferDetails): Promise<void> {
    const isWanted = this.wanted.value.has(session);
    // Any other offer arrived only because the supervisor was briefly ready. Declining passes it to the next
    // agent at once.
    if (!isWanted && !this.before) return;
    const options = { path: { reservation }, body: { id: uid(), session } };
    if (!isWanted) return void retryStaff("POST /v1/offers/{reservation}/decline", options).catch(() => null);
    await this.supervisor.report(tWatch("take.done"), () => retryStaff("POST /v1/offers/{reservation}/accept", options));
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
    this.before = own.reason ? { reason: own.reason } : {};
    await retryStaff("POST /v1/agents/me/state", { body: { id: uid(), state: "ready" } });
  }

  private async back(): Promise<void> {
    const { before } = this;
    this.before = null;
    if (!before) return;
    await retryStaff("POST /v1/agents/me/state", { body: { id: uid(), ...before, state: "not_ready" } }).catch(() => null);
  }
}
