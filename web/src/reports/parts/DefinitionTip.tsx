/** A button that shows a definition on hover and focus. */

import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useState } from "preact/hooks";
import { usePopover } from "../../staff/parts/popover.ts";

interface DefinitionTipProps {
  definition: string | undefined;
  onClick?: () => void;
  children: ComponentChildren;
}

export function DefinitionTip({ definition, onClick, children }: DefinitionTipProps) {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const open = () => setOpen(true);
  const close = () => setOpen(false);
  const tip = usePopover<HTMLButtonElement, HTMLSpanElement>({ isOpen, side: "above", gap: 0 });
  // An ordinary effect runs a frame after the tooltip shows, and would miss a quick Escape.
  useLayoutEffect(() => {
    if (!isOpen) return;
    const listeners = new AbortController();
    addEventListener("keydown", ({ key }) => key === "Escape" && close(), { signal: listeners.signal });
    addEventListener("scroll", tip.place, { signal: listeners.signal, capture: true });
    return () => listeners.abort();
  }, [isOpen]);
  if (!definition && !onClick) return <>{children}</>;
  return (
    <span onPointerEnter={open} onPointerLeave={close}>
      <button
        ref={tip.anchor}
        type="button"
        class={`term ${onClick ? "sorts" : ""}`}
        aria-describedby={definition && id}
        onFocus={open}
        onBlur={close}
        onClick={onClick ?? open}
      >
        {children}
      </button>
      {definition && (
        <span ref={tip.box} id={id} role="tooltip" popover="manual">
          {definition}
        </span>
      )}
    </span>
  );
}
