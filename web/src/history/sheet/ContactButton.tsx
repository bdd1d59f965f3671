/** Opens the contact of a transcript. */

import { useSignal } from "@preact/signals";
import { ContactDialog } from "../../contacts/index.ts";
import { ask } from "../../staff/address.ts";
import { Button, PersonIcon } from "../../ui/index.tsx";
import { tHistory } from "../i18n.ts";

export function ContactButton({ id, name }: { id: string; name: string }) {
  const isOpen = useSignal(false);
  const close = () => (isOpen.value = false);
  return (
    <>
      <Button bare icon={PersonIcon} onClick={() => (isOpen.value = true)}>
        {tHistory("contacts.open")}
      </Button>
      {isOpen.value && (
        <ContactDialog
          summary={{ contact_id: id, names: [name], identifiers: [] }}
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
