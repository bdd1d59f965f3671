/** An error that has no other place on the page. */

import { Button, CloseIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Desk } from "../state/desk.ts";

export function Trouble({ desk }: { desk: Desk }) {
  if (!desk.trouble.value) return null;
  return (
    <p class="toast" role="alert">
      {desk.trouble.value}
      <Button bare small icon={CloseIcon} iconLabel={tDesk("trouble.close")} onClick={() => (desk.trouble.value = "")} />
    </p>
  );
}
