import { choices } from "../../staff/choices.ts";
import { BubbleIcon, Button } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";
import { type Recipient, startableChannels } from "./recipient.ts";

/** Renders nothing if no channel can reach the person. */
export function NewMessageButton({ recipient, onOpen }: { recipient: Recipient; onOpen: (recipient: Recipient) => void }) {
  if (startableChannels(choices.value?.channels, recipient).length === 0) return null;
  return (
    <Button small icon={BubbleIcon} onClick={() => onOpen(recipient)}>
      {tChannel("new.title")}
    </Button>
  );
}
