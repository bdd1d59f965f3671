/** Notifies every tab of a sign-out, because only a tab itself can clear its memory and session storage. */

import { Store, uid } from "../../client/src/index.ts";

/** A tab that shows another page at the time is notified when it returns. A new tab is notified of past ones. */
export class SignOuts {
  private readonly announced: Store;
  private readonly handledByTab: Store;
  /** A page in the back-forward cache has handled less than its tab. */
  private readonly handled: Map<string, unknown>;
  private readonly clearTab: (name: string) => void;

  constructor(group: string, clearTab: (name: string) => void) {
    this.announced = new Store("localStorage", `holdfast.signOuts.${group}.`);
    this.handledByTab = new Store("sessionStorage", this.announced.prefix);
    this.handled = new Map(this.handledByTab.keys("").map((name) => [name, this.handledByTab.get(name)]));
    this.clearTab = clearTab;
    for (const event of ["storage", "pageshow"]) globalThis.addEventListener?.(event, () => this.check());
    this.check();
  }

  announce(name: string): void {
    this.announced.set(name, uid());
    this.handle(name);
  }

  /** Handles the sign-outs that this page has missed. */
  check(): void {
    for (const name of this.announced.keys("")) if (this.announced.get(name) !== this.handled.get(name)) this.handle(name);
  }

  private handle(name: string): void {
    const id = this.announced.get(name);
    this.handled.set(name, id);
    this.handledByTab.set(name, id);
    this.clearTab(name);
  }
}
