import type { ComponentChildren } from "preact";
import { WarningIcon } from "../../ui/index.tsx";

/** A highlighted message. Screen readers announce errors. */
export function Notice({ kind = "info", children }: { kind?: "info" | "warning" | "error"; children: ComponentChildren }) {
  return (
    <div class={`admin-notice ${kind}`} role={kind === "error" ? "alert" : undefined}>
      {kind !== "info" && <WarningIcon />}
      <div class="grow">{children}</div>
    </div>
  );
}
