/** Whether a conversation opens its customer's history. The server would reject and audit a mere attempt. */

import { readChannel } from "../../channels/index.ts";
import { useResource } from "../../staff/requests.ts";
import type { Conversation } from "./conversation.ts";

/** Only the server knows whether a reply has opened a thread that the agent started. */
export function useHidesHistory(conversation: Conversation): boolean {
  const { isOwnStart, channel, last } = conversation.facts.value;
  const mayChange = isOwnStart && channel !== "";
  const { data } = useResource(
    async () => (mayChange ? readChannel(conversation.session) : null),
    `${conversation.session} ${mayChange}`,
    last?.seq,
  );
  return isOwnStart && (!data.value || !!data.value.hides_history);
}
