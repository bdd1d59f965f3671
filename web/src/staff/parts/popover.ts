/** Places a native popover next to its anchor, inside the window. */

import { useLayoutEffect, useRef } from "preact/hooks";

/** The minimum distance from the edge of the window, in pixels. */
const EDGE = 8;

interface PopoverOptions {
  /** Shows and hides a manual popover. Omit it if the browser opens the popover, and then call `place`. */
  isOpen?: boolean;
  /** The preferred side. The other one is used if the popover does not fit there. */
  side?: "below" | "above";
  /** The distance from the anchor, in pixels. */
  gap?: number;
  hasAnchorWidth?: boolean;
}

export function usePopover<Anchor extends HTMLElement, Box extends HTMLElement>(options: PopoverOptions = {}) {
  const { isOpen = false, side = "below", gap = 4, hasAnchorWidth } = options;
  const anchor = useRef<Anchor>(null);
  const box = useRef<Box>(null);
  const wasOpen = useRef(false);
  const place = () => {
    const around = anchor.current?.getBoundingClientRect();
    if (!around || !box.current) return;
    const { style } = box.current;
    if (hasAnchorWidth) style.width = `${around.width}px`;
    const { offsetWidth: width, offsetHeight: height } = box.current;
    const start = getComputedStyle(box.current).direction === "rtl" ? around.right - width : around.left;
    const above = around.top - gap - height;
    const below = around.bottom + gap;
    const isBelow = side === "below" ? below + height <= innerHeight - EDGE : above <= EDGE;
    style.left = `${Math.max(EDGE, Math.min(start, innerWidth - width - EDGE))}px`;
    style.top = `${isBelow ? below : Math.max(EDGE, above)}px`;
  };
  // Any render can change the size of the content.
  useLayoutEffect(() => {
    if (isOpen || wasOpen.current) box.current?.togglePopover(isOpen);
    wasOpen.current = isOpen;
    if (isOpen) place();
  });
  return { anchor, box, place };
}
