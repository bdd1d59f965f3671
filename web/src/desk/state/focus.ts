/** Whether this window has the focus. */

import { signal } from "@preact/signals";

export const isFocused = signal(document.hasFocus());

const updateFocus = () => {
  isFocused.value = document.hasFocus();
};
for (const event of ["focus", "blur"]) window.addEventListener(event, updateFocus);
document.addEventListener("visibilitychange", updateFocus);

/** The element that has the focus, or that gets it back when a dialog closes. */
export let focusedElement: EventTarget | null = null;
addEventListener("focusin", ({ target }) => {
  if (!(target as Element).closest?.("dialog")) focusedElement = target;
});
