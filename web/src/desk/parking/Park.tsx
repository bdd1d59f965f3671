/** Parks the conversation at a preset time with one press. */

import { dayAndTime } from "../../i18n/index.ts";
import { now } from "../../staff/index.ts";
import { Button, CalendarIcon } from "../../ui/index.tsx";
import { tDesk } from "../i18n.ts";
import type { Conversation } from "../state/conversation.ts";
import { duePresets } from "./presets.ts";

import "./parking.css";

export function Park({ one }: { one: Conversation }) {
  const isPending = one.isPending("park");
  return (
    <section class="park" aria-label={tDesk("park.go")}>
      <p class="small-text soft">{tDesk("park.hint")}</p>
      <div class="row">
        {duePresets(now.value)
          .slice(0, 2)
          .map((due, at) => (
            <Button
              key={at}
              small
              class="grow"
              disabled={isPending}
              aria-label={tDesk("park.until", { due: dayAndTime(due, now.value) })}
              onClick={() => one.park({ due: new Date(due).toISOString() })}
            >
              {dayAndTime(due, now.value)}
            </Button>
          ))}
        <Button small icon={CalendarIcon} iconLabel={tDesk("park.options")} onClick={() => (one.dialog.value = "park")} />
      </div>
    </section>
  );
}
