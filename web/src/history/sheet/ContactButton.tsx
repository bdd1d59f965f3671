/** Opens the contact of a transcript. */

import { useSignal } from "@preact/signals";
import type { RecordHead } from "../../api/index.ts";
import { BlockControl } from "../../channels/index.ts";
import { ContactDialog } from "../../contacts/index.ts";
import { ask } from "../../staff/address.ts";
import { Button, PersonIcon } from "../../ui/index.tsx";
import { tHistory } from "../i18n.ts";

export function ContactButton({ head, name }: { head: RecordHead; name: string }) {
  const isOpen = useSignal(false);
  const close = () => (isOpen.value = false);
  return (
    <>
      <Button bare icon={PersonIcon} onClick={() => (isOpen.value = true)}>
        {tHistory("contacts.open")}
      </Button>
      {isOpen.value && (
        <ContactDialog
          summary={{ contact_id: head.contact_id, names: [name], identifiers: [] }}
          actions={<BlockControl session={head.session} name={name} isOnChannel={!!head.channel} />}
          onOpen={({ session }) => {
            close();
            ask({ session }, { step: true });
          }}
          onClose={close}
        />
      )}
    </>
  );
}
