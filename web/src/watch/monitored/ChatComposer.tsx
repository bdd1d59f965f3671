/** Where a supervisor writes: to colleagues while coaching, to the customer, too, when they take part openly. Plum is never seen outside. */

import { useSignal } from "@preact/signals";
import { Composer } from "../../conversation/index.ts";
import { isolate, say } from "../../i18n/index.ts";
import type { StaffLine } from "../../staff/index.ts";
import { Button, HushIcon, SendIcon } from "../../ui/index.tsx";
import { sayWatch } from "../i18n.ts";
import type { Seat } from "./chat.ts";

export function Write({ seat, line, name }: { seat: Seat; line: StaffLine; name: string }) {
  const isOpen = seat.about.value.part === "open";
  const wants = useSignal<"staff" | "all">("all");
  const to = isOpen ? wants.value : "staff";
  const customer = isolate(name);
  return (
    <Composer
      key={to}
      class={to === "staff" ? "whispers" : ""}
      draft={seat.draft(to)}
      label={to === "staff" ? sayWatch("write.coach", { name: customer }) : say("write.label")}
      hint={to === "staff" ? sayWatch("write.coach", { name: customer }) : say("write.hint")}
      onSend={(text) => seat.talk.say(text, { audience: to })}
      onTyping={(on) => {
        if (to === "all") line.send({ op: "typing", session: seat.session, on });
      }}
      before={
        isOpen && (
          <fieldset class="switch">
            <legend class="unseen">{sayWatch("write.to")}</legend>
            {(["all", "staff"] as const).map((one) => (
              <label key={one}>
                <input type="radio" name={`to-${seat.session}`} checked={to === one} onChange={() => (wants.value = one)} />
                {one === "staff" && <HushIcon size="small" />}
                <span class="cut">
                  {one === "staff" ? sayWatch("write.toColleagues") : sayWatch("write.toCustomer", { name: customer })}
                </span>
              </label>
            ))}
          </fieldset>
        )
      }
      after={<Button type="submit" main only={say("write.send")} icon={SendIcon} class="send" />}
    />
  );
}
