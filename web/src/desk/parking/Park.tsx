/** Snoozes the conversation until a preset time. */

import { dayAndTime } from "../../i18n/index.ts";
import { now } from "../../staff/index.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, CalendarIcon, ClockIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { duePresets } from "./presets.ts";

export function Park({ conversation }: { conversation: Conversation }) {
  return (
    <Menu label={tDesk("park.go")} icon={ClockIcon} showsLabel>
      <p class="small-text soft">{tDesk("park.hint")}</p>
      {duePresets(now.value).map((due, at) => (
        <Button
          key={at}
          bare
          disabled={conversation.isPending("park")}
          aria-label={tDesk("park.until", { due: dayAndTime(due, now.value) })}
          onClick={() => conversation.park({ due: new Date(due).toISOString() })}
        >
          {dayAndTime(due, now.value)}
        </Button>
      ))}
      <Button bare icon={CalendarIcon} onClick={() => (conversation.dialog.value = "park")}>
        {tDesk("park.options")}
      </Button>
    </Menu>
  );
}
