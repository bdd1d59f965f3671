/**
 * A modal dialog, which Escape or a click outside closes. The browser traps the focus in it, and restores it
 * afterwards.
 */

import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

import "./parts.css";

interface DialogProps {
  label: string;
  class: string;
  onClose: () => void;
  children: ComponentChildren;
}

export function Dialog({ label, class: more, onClose, children }: DialogProps) {
  const box = useRef<HTMLDialogElement>(null);
  const isMounted = useRef(true);
  // Opens before the next key arrives, which would otherwise be typed into the page behind it.
  useLayoutEffect(() => {
    const { current } = box;
    current?.showModal();
    return () => {
      isMounted.current = false;
      current?.close();
    };
  }, []);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape closes it, too.
    <dialog
      ref={box}
      class={more}
      aria-label={label}
      onClose={() => isMounted.current && onClose()}
      onClick={({ target, currentTarget }) => {
        if (target === currentTarget) onClose();
      }}
    >
      {children}
    </dialog>
  );
}
