/** Subscribes this browser to the agent's push notifications. The browser remembers whose they are. */

import { browserStore, callStaff, me } from "../../staff/me.ts";

export const canPush = (): boolean => "serviceWorker" in navigator && "PushManager" in window && "Notification" in window;

export const hasPush = (): boolean =>
  canPush() && Notification.permission === "granted" && browserStore.get("push") === me.peek()?.agent;

/** It must first be called during a click, because it asks for permission. */
export async function startPush(applicationServerKey: string): Promise<void> {
  // Without a recent tap, Safari denies a request even if it has the permission.
  const permission = Notification.permission === "granted" ? "granted" : await Notification.requestPermission();
  if (permission !== "granted") throw new Error("notifications are not allowed");
  await navigator.serviceWorker.register("worker.js");
  const { pushManager } = await navigator.serviceWorker.ready;
  const subscribe = () => pushManager.subscribe({ userVisibleOnly: true, applicationServerKey });
  // A subscription with an earlier key prevents a new one.
  const { endpoint = "", keys = {} } = (await subscribe().catch(() => unsubscribe().then(subscribe))).toJSON();
  await callStaff("PUT /v1/agents/me/push", { body: { endpoint, p256dh: keys["p256dh"] ?? "", auth: keys["auth"] ?? "" } });
  browserStore.set("push", me.peek()?.agent);
}

async function unsubscribe(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  await (await registration?.pushManager.getSubscription())?.unsubscribe();
}

export async function endPush(): Promise<void> {
  await callStaff("DELETE /v1/agents/me/push", {});
  browserStore.remove("push");
  await unsubscribe();
}

/** Subscribes again after a sign-in. Another agent's notifications end, even if they never signed out. */
export async function resumePush(): Promise<void> {
  try {
    if (!hasPush()) return await endPush();
    const { push_key } = await callStaff("GET /v1/agents/me/notifications", {});
    if (push_key) await startPush(push_key);
  } catch {
    // The next start of the page tries again.
  }
}
