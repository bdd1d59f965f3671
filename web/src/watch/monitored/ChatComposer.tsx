/** The supervisor's composer: internal notes while coaching, and also replies after barging in. */

import { useSignal } from "@preact/signals";
import { Composer } from "../../conversation/index.ts";
import { isolate, t } from "../../i18n/index.ts";
import type { StaffSocket } from "../../staff/index.ts";
import { Button, EyeOffIcon, SendIcon } from "../../ui/index.tsx";
import { tWatch } from "../i18n.ts";
import type { MonitoredChat } from "./chat.ts";

export function ChatComposer({ chat, socket, name }: { chat: MonitoredChat; socket: StaffSocket; name: string }) {
  const isOpen = chat.summary.value.mode === "open";
  const selected = useSignal<"staff" | "all">("all");
  const to = isOpen ? selected.value : "staff";
  const customer = isolate(name);
  return (
    <Composer
      key={to}
      class={to === "staff" ? "whispers" : ""}
      draft={chat.draft(to)}
      label={to === "staff" ? tWatch("write.coach", { name: customer }) : t("write.label")}
      hint={to === "staff" ? tWatch("write.coach", { name: customer }) : t("write.hint")}
      onSend={(text) => chat.model.send(text, { audience: to })}
      onTyping={(on) => {
        if (to === "all") socket.send({ op: "typing", session: chat.session, on });
      }}
      before={
        isOpen && (
          <fieldset class="switch">
            <legend class="unseen">{tWatch("write.to")}</legend>
            {(["all", "staff"] as const).map((one) => (
              <label key={one}>
                <input type="radio" name={`to-${chat.session}`} checked={to === one} onChange={() => (selected.value = one)} />
                {one === "staff" && <EyeOffIcon size="small" />}
                <span class="cut">
                  {one === "staff" ? tWatch("write.toColleagues") : tWatch("write.toCustomer", { name: customer })}
                </span>
              </label>
            ))}
          </fieldset>
        )
      }
      after={<Button type="submit" primary iconLabel={t("write.send")} icon={SendIcon} class="send" />}
    />
  );
}
