/** An error that has no other place on the page. */

import { Button, CloseIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

export function ErrorToast({ desk }: { desk: Desk }) {
  if (!desk.error.value) return null;
  return (
    <p class="toast" role="alert">
      {desk.error.value}
      <Button bare small icon={CloseIcon} iconLabel={tDesk("trouble.close")} onClick={() => (desk.error.value = "")} />
    </p>
  );
}
