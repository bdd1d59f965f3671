/** A supervisor takes over a conversation by pulling it. */

import { signal } from "@preact/signals";
import type { AgentState, Frame } from "../api/index.ts";
import { retryStaff } from "../staff/index.ts";
import { uid } from "../transport/index.ts";
import { tWatch } from "./i18n.ts";
import type { SupervisorState } from "./state.ts";

export class Take {
  /** The supervisor's own agent state; null until the server sends it. */
  readonly own = signal<AgentState | null>(null);
  /** The conversations that the supervisor is taking over, until they have them. */
  readonly wanted = signal<ReadonlySet<string>>(new Set());
  private readonly supervisor: SupervisorState;

  constructor(supervisor: SupervisorState) {
    this.supervisor = supervisor;
  }

  /** Whether the supervisor has capacity for another conversation. */
  get isPossible(): boolean {
    const { capacity = 0, load = 0 } = this.own.value ?? {};
    return load + this.wanted.value.size < capacity;
  }

  /** `from` is the agent who has the conversation, as far as the page knows. */
  async go(session: string, from: string | null): Promise<void> {
    this.want(session, true);
    await this.supervisor.report(tWatch("take.done"), async () => {
      const body = { id: uid(), ...(from ? { from } : {}) };
      await retryStaff("POST /v1/sessions/{session}/pull", { path: { session }, body });
      this.supervisor.monitor(session);
    });
    this.want(session, false);
  }

  receive({ agent }: Frame): void {
    if (agent) this.own.value = agent;
  }

  private want(session: string, on: boolean): void {
    const next = new Set(this.wanted.value);
    if (on) next.add(session);
    else next.delete(session);
    this.wanted.value = next;
  }
}
