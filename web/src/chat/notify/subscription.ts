/**
 * Subscribes this browser to Web Push. It loads on demand and imports nothing, so that a page can load it from
 * a node of another release: keep its exports compatible.
 */

export interface Subscription {
  endpoint: string;
  keys: { p256dh: string; auth: string };
}

/** Asks for permission and subscribes. It must be called during a click. */
export async function subscribe(vapidKey: string): Promise<Subscription> {
  if ((await Notification.requestPermission()) !== "granted") throw new Error("notifications are not allowed");
  const { pushManager } = await activeWorker();
  const options = { userVisibleOnly: true, applicationServerKey: vapidKey };
  const subscription = await pushManager.subscribe(options).catch(async (error) => {
    // A subscription with an earlier key prevents a new one.
    if (!(await (await pushManager.getSubscription())?.unsubscribe())) throw error;
    return pushManager.subscribe(options);
  });
  const { endpoint, keys } = subscription.toJSON() as unknown as Subscription;
  return { endpoint, keys };
}

/** The worker's scope contains no page, so `serviceWorker.ready` would never resolve. */
async function activeWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(new URL("./worker.js", import.meta.url));
  const worker = registration.installing ?? registration.waiting;
  while (!registration.active && worker && worker.state !== "redundant") {
    await new Promise((changed) => worker.addEventListener("statechange", changed, { once: true }));
  }
  return registration;
}

/**
 * Browsers deny the permission prompt in a frame of another site, so a window of this page asks. The result
 * is null if the customer closes that window.
 */
export function subscribeInWindow(): Promise<Subscription | null> {
  const popup = window.open(new URL("#notify", location.href), "_blank", "width=440,height=420");
  if (!popup) return Promise.reject(new Error("the window was blocked"));
  return new Promise((resolve) => {
    const finish = (subscription: Subscription | null) => {
      clearInterval(watch);
      window.removeEventListener("message", receive);
      popup.close();
      resolve(subscription);
    };
    const receive = ({ source, origin, data }: MessageEvent) => {
      if (source === popup && origin === location.origin) finish(data.subscription);
    };
    const watch = setInterval(() => popup.closed && finish(null), 500);
    window.addEventListener("message", receive);
  });
}

/** Subscribes in the window of `subscribeInWindow`, and passes the result to its opener. */
export async function subscribeForOpener(vapidKey: string): Promise<void> {
  const subscription = await subscribe(vapidKey);
  window.opener.postMessage({ subscription }, location.origin);
}
