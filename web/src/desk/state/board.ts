/** How many wait in the agent's queues. Older servers do not say it; then the desk says nothing of it. */

import type { Signal } from "@preact/signals";
import type { Board } from "../../api/index.ts";
import { choices, learnChoices, mayPark, workbins } from "../../staff/choices.ts";
import { callStaff, type StaffSocket } from "../../staff/index.ts";

/** Begins anew with each connection: it may lead to another server. */
export async function followBoard(socket: StaffSocket): Promise<void> {
  if (await learnChoices()) socket.send({ op: "follow", what: "board" });
  if (!choices.peek()?.services.some(mayPark)) return;
  // Without them, a conversation is snoozed in the agent's own workbin.
  workbins.value = (await callStaff("GET /v1/workbins", {}).catch(() => null))?.workbins ?? workbins.peek();
}

/** A queue that neither the choices nor the previous board had means that the configuration has changed. */
export function showBoard(shown: Signal<Board | null>, board: Board): void {
  const known = new Set([...(choices.peek()?.queues ?? []), ...(shown.peek()?.queues ?? [])].map(({ queue }) => queue));
  if (board.queues.some(({ queue }) => !known.has(queue))) void learnChoices();
  shown.value = board;
}
