/** "Notify me": remembers the customer's choice, and registers this browser with each of their conversations. */

import { effect, type ReadonlySignal, signal } from "@preact/signals";
import { type Conversation, type Problem, type Store, uid } from "../../../client/src/index.ts";
import type { ServiceShown } from "../../api/index.ts";
import { isFramed, urlOptions } from "../asked.ts";
import type { Subscription } from "./subscription.ts";

interface Choice {
  device: string;
  /** The VAPID key that the subscription is for. */
  key: string;
  subscription: Subscription;
}

const STORAGE_KEY = `push.${urlOptions.service}`;

/** Null until it is loaded, and if the server or the browser has no Web Push. */
export const browserPush = signal<typeof import("./subscription.ts") | null>(null);

/** Loads it in advance, because a browser shows its prompt only directly after a click. */
export async function loadPush(service: ServiceShown | null): Promise<void> {
  if (service?.vapid_key && "PushManager" in window) browserPush.value = await import("./subscription.ts");
}

export class Push {
  readonly choice = signal<Choice | null>(null);
  readonly hasFailed = signal(false);
  private readonly store: Store;
  private vapidKey = "";
  private conversation: Conversation | null = null;

  constructor(store: Store, service: ReadonlySignal<ServiceShown | null>) {
    this.store = store;
    this.choice.value = store.get(STORAGE_KEY);
    effect(() => {
      this.vapidKey = service.value?.vapid_key ?? "";
      if (service.value && this.choice.peek()?.key !== this.vapidKey) this.choose(null);
    });
  }

  /** Registers for this conversation, if the customer wants notifications. */
  follow(conversation: Conversation): void {
    this.conversation = conversation;
    const choice = this.choice.peek();
    if (choice) this.send(choice, true);
  }

  /** Forgets the previous customer's conversation and choice. */
  reset(): void {
    this.conversation = null;
    this.choice.value = this.store.get(STORAGE_KEY);
    this.hasFailed.value = false;
  }

  async toggle(): Promise<void> {
    const [previous, browser, { vapidKey: key }] = [this.choice.value, browserPush.value, this];
    this.hasFailed.value = false;
    if (previous) {
      this.choose(null);
      return this.send(previous, false);
    }
    try {
      const subscription = await (isFramed ? browser?.subscribeInWindow() : browser?.subscribe(key));
      if (subscription) this.choose({ device: uid(), key, subscription });
      if (this.conversation) this.follow(this.conversation);
    } catch {
      this.hasFailed.value = true;
    }
  }

  private choose(choice: Choice | null): void {
    this.choice.value = choice;
    if (choice) this.store.set(STORAGE_KEY, choice);
    else this.store.remove(STORAGE_KEY);
  }

  private send({ device, subscription }: Choice, isOn: boolean): void {
    this.conversation?.registerDevice(isOn ? { kind: "web", ...subscription } : null, device).catch(({ status }: Problem) => {
      // Other errors mean that the conversation has ended.
      if (status !== 422) return;
      this.choose(null);
      this.hasFailed.value = true;
    });
  }
}
