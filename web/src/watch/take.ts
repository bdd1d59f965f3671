/** A supervisor takes over a conversation by pulling it. */

import { signal } from "@preact/signals";
import type { AgentState, Frame } from "../api/index.ts";
import { retryStaff } from "../staff/index.ts";
import { uid } from "../transport/index.ts";
import { tWatch } from "./i18n.ts";
import type { SupervisorState } from "./state.ts";

export class ChatTakeOver {
  /** The supervisor's own agent state; null until the server sends it. */
  readonly agentState = signal<AgentState | null>(null);
  /** The conversations that the supervisor is taking over, until they have them. */
  readonly pending = signal<ReadonlySet<string>>(new Set());
  private readonly supervisor: SupervisorState;

  constructor(supervisor: SupervisorState) {
    this.supervisor = supervisor;
  }

  /** Whether the supervisor has capacity for another conversation. */
  get isPossible(): boolean {
    const { capacity = 0, load = 0 } = this.agentState.value ?? {};
    return load + this.pending.value.size < capacity;
  }

  /** `from` is the agent who has the conversation, as far as the page knows. */
  async pull(session: string, from: string | null): Promise<void> {
    this.setPending(session, true);
    await this.supervisor.report(tWatch("take.done"), async () => {
      const body = { id: uid(), ...(from ? { from } : {}) };
      await retryStaff("POST /v1/sessions/{session}/pull", { path: { session }, body });
      this.supervisor.monitor(session);
    });
    this.setPending(session, false);
  }

  receive({ agent }: Frame): void {
    if (agent) this.agentState.value = agent;
  }

  private setPending(session: string, on: boolean): void {
    const next = new Set(this.pending.value);
    if (on) next.add(session);
    else next.delete(session);
    this.pending.value = next;
  }
}
