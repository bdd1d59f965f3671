/** How many wait in the agent's queues. Older servers do not say it; then the desk says nothing of it. */

import { learnChoices } from "../../staff/choices.ts";
import type { StaffSocket } from "../../staff/index.ts";

/** Begins anew with each connection: it may lead to another server. */
export async function followBoard(socket: StaffSocket): Promise<void> {
  if (await learnChoices()) socket.send({ op: "follow", what: "board" });
}
