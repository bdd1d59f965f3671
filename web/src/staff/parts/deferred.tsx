/** Components that the first view of a page does not wait for. */

import { signal } from "@preact/signals";
import type { ComponentType } from "preact";
import { tStaff } from "../../i18n/staff.ts";

/**
 * Loads a component in the background once the page has started. A dialog is therefore ready before its first key
 * press, and a desk that stays open during an upgrade does not load it from another release.
 */
export function deferred<Props extends object>(load: () => Promise<ComponentType<Props>>): ComponentType<Props> {
  const loaded = signal<ComponentType<Props> | "failed" | null>(null);
  let isStarted = false;
  const start = () => {
    if (isStarted) return;
    isStarted = true;
    load().then(
      (component) => (loaded.value = component),
      () => (loaded.value = "failed"),
    );
  };
  if (import.meta.env.PROD) setTimeout(start);
  return (props: Props) => {
    start();
    const { value: Component } = loaded;
    if (Component !== "failed") return Component && <Component {...props} />;
    return (
      <p class="error-line" role="alert">
        {tStaff("part.failed")}
      </p>
    );
  };
}
