/** Redacts the values that have no row in the timeline, such as those of the form before the chat. */

import { useSignal } from "@preact/signals";
import type { ConversationModel } from "../../conversation/index.ts";
import { dataLabel } from "../../conversation/staff.ts";
import { Menu } from "../../staff/parts/Menu.tsx";
import { Button, EyeOffIcon } from "../../ui/index.tsx";
import { tChannel } from "../i18n.ts";
import { mayRedact, RedactDialog } from "./RedactDialog.tsx";
import { dataTargets, type RedactionTarget } from "./targets.ts";

export function RedactDataMenu({ model }: { model: ConversationModel }) {
  const chosen = useSignal<RedactionTarget | null>(null);
  if (!mayRedact(model)) return null;
  const targets = dataTargets(model.events.value);
  return (
    <>
      {targets.length > 0 && (
        <Menu label={tChannel("redact.data")} icon={EyeOffIcon}>
          <div class="redact-values">
            {targets.map((target) => (
              <Button key={`${target.versions} ${target.field}`} bare onClick={() => (chosen.value = target)}>
                <span class="cut">
                  {target.field === "nick" ? tChannel("new.name") : dataLabel(target.field.replace(/^\w+\./, ""))}:{" "}
                  <bdi>{target.text}</bdi>
                </span>
              </Button>
            ))}
          </div>
        </Menu>
      )}
      {chosen.value && (
        <RedactDialog model={model} message={{ ...chosen.value, selected: null }} onClose={() => (chosen.value = null)} />
      )}
    </>
  );
}
