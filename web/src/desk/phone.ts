/** What the inbox needs on a phone: room above the keyboard, and taps on push notifications. */

import { updateQuery } from "../staff/address.ts";
import { isNarrow, toView } from "./state/view.ts";

/** The CSS pixels below which a phone's keyboard is assumed to be open. */
const SHORT_VIEWPORT_PX = 520;

/** Safari lays its keyboard over the page instead of resizing it, and scrolls the page's top out of view. */
function fitAboveKeyboard({ height, scale }: VisualViewport): void {
  const isShort = isNarrow() && height * scale < SHORT_VIEWPORT_PX;
  document.body.classList.toggle("short", isShort);
  document.body.style.setProperty("--visible-height", isShort ? `${height * scale}px` : null);
  if (isShort && scale === 1) scrollTo(0, 0);
}

export function adaptToPhone(): void {
  const viewport = window.visualViewport;
  if (viewport) {
    fitAboveKeyboard(viewport);
    for (const change of ["resize", "scroll"]) viewport.addEventListener(change, () => fitAboveKeyboard(viewport));
  }
  navigator.serviceWorker?.addEventListener("message", ({ data }) =>
    updateQuery({ ...toView("mine"), open: data.open }, { step: true }),
  );
}
