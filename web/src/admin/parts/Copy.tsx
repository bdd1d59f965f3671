/** Text that the user takes elsewhere. */

import { useSignal } from "@preact/signals";
import { Button, CheckIcon, CopyIcon } from "../../ui/index.tsx";
import { tAdmin as t } from "../i18n.ts";

/** Browsers offer the clipboard only over HTTPS and on loopback addresses. */
export function CopyButton({ text, label }: { text: string; label: string }) {
  const copied = useSignal<{ text: string; succeeded: boolean } | null>(null);
  if (!navigator.clipboard) return null;
  const copy = async () => {
    const succeeded = await navigator.clipboard.writeText(text).then(
      () => true,
      () => false,
    );
    copied.value = { text, succeeded };
  };
  const result = copied.value?.text === text ? copied.value : null;
  return (
    <Button small icon={result?.succeeded ? CheckIcon : CopyIcon} title={label} onClick={() => void copy()}>
      <span aria-live="polite">{t(!result ? "copy" : result.succeeded ? "copy.done" : "copy.failed")}</span>
    </Button>
  );
}

export function Copyable({ text, label }: { text: string; label: string }) {
  return (
    <div class="admin-copy" role="group" aria-label={label}>
      <code class="grow">{text}</code>
      <CopyButton text={text} label={label} />
    </div>
  );
}
