/** A button that shows a definition on hover and focus. */

import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";

/** Pixels between the definition and the edge of the window. */
const EDGE = 8;

interface DefinedProps {
  definition: string | undefined;
  onClick?: () => void;
  children: ComponentChildren;
}

export function Defined({ definition, onClick, children }: DefinedProps) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const tip = useRef<HTMLSpanElement>(null);
  const [isOpen, setOpen] = useState(false);
  const open = () => setOpen(true);
  const close = () => setOpen(false);
  useEffect(() => {
    const box = tip.current;
    if (!isOpen || !box) return;
    const place = () => {
      const { left = 0, top = 0, bottom = 0 } = button.current?.getBoundingClientRect() ?? {};
      const fitsAbove = top - box.offsetHeight > EDGE;
      box.style.left = `${Math.max(EDGE, Math.min(left, innerWidth - box.offsetWidth - EDGE))}px`;
      box.style.top = `${fitsAbove ? top - box.offsetHeight : bottom}px`;
    };
    box.showPopover();
    place();
    const listeners = new AbortController();
    addEventListener("keydown", ({ key }) => key === "Escape" && close(), { signal: listeners.signal });
    addEventListener("scroll", place, { signal: listeners.signal, capture: true });
    return () => {
      listeners.abort();
      if (box.isConnected) box.togglePopover(false);
    };
  }, [isOpen, definition]);
  if (!definition && !onClick) return <>{children}</>;
  return (
    <span onPointerEnter={open} onPointerLeave={close}>
      <button
        ref={button}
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
        <span ref={tip} id={id} role="tooltip" popover="manual">
          {definition}
        </span>
      )}
    </span>
  );
}
