/** The desk's "New message" dialog, which opens the conversation that it starts. */

import { NewMessageDialog } from "../../channels/index.ts";
import type { Desk } from "../state/desk.ts";

export function NewMessage({ desk }: { desk: Desk }) {
  const { value: recipient } = desk.newMessage;
  if (!recipient) return null;
  return (
    <NewMessageDialog
      recipient={recipient}
      onStarted={(session) => desk.showAssigned(session)}
      onClose={() => (desk.newMessage.value = null)}
    />
  );
}
