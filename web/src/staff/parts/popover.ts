/** Places a native popover next to its anchor, inside the window. */

import { useLayoutEffect, useRef } from "preact/hooks";

/** The minimum distance from the edge of the window, in pixels. */
const EDGE_MARGIN_PX = 8;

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
    const anchorRect = anchor.current?.getBoundingClientRect();
    if (!anchorRect || !box.current) return;
    const { style } = box.current;
    if (hasAnchorWidth) style.width = `${anchorRect.width}px`;
    const { offsetWidth: width, offsetHeight: height } = box.current;
    const start = getComputedStyle(box.current).direction === "rtl" ? anchorRect.right - width : anchorRect.left;
    const above = anchorRect.top - gap - height;
    const below = anchorRect.bottom + gap;
    const isBelow = side === "below" ? below + height <= innerHeight - EDGE_MARGIN_PX : above <= EDGE_MARGIN_PX;
    style.left = `${Math.max(EDGE_MARGIN_PX, Math.min(start, innerWidth - width - EDGE_MARGIN_PX))}px`;
    style.top = `${isBelow ? below : Math.max(EDGE_MARGIN_PX, above)}px`;
  };
  // Any render can change the size of the content.
  useLayoutEffect(() => {
    if (isOpen || wasOpen.current) box.current?.togglePopover(isOpen);
    wasOpen.current = isOpen;
    if (isOpen) place();
  });
  return { anchor, box, place };
}
