import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { RightIcon } from "../../ui/index.tsx";

interface FoldProps {
  title: string;
  /** What it contains; shown while it is closed. */
  summary?: string;
  /** It opens whenever this changes to a truthy value. */
  reveal: unknown;
  children: ComponentChildren;
}

/** Renders its content only while it is open. */
export function Fold({ title, summary, reveal, children }: FoldProps) {
  const isOpen = useSignal(Boolean(reveal));
  useEffect(() => {
    if (reveal) isOpen.value = true;
  }, [reveal]);
  return (
    <div class={summary === undefined ? "admin-fold" : "admin-fold group"}>
      <button type="button" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
        <RightIcon size="small" />
        <b>{title}</b>
        {summary && !isOpen.value && (
          <span class="soft cut" aria-hidden="true">
            {summary}
          </span>
        )}
      </button>
      {isOpen.value && <div>{children}</div>}
    </div>
  );
}
