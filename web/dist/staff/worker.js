/** The service worker of the inbox. It shows push notifications, and caches nothing. */

self.addEventListener("install", () => self.skipWaiting());

self.addEventListener("push", (event) => {
  const { session, title, body, url } = event.data.json();
  // With the tag, it replaces the conversation's previous notification.
  const options = { body, icon: "icon-192.png", tag: session || "inbox", renotify: true, data: { session, url } };
  event.waitUntil(self.registration.showNotification(title, options));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification.data));
});

/** An open inbox changes its conversation without a reload. */
async function show({ session, url }) {
  const target = new URL(url, self.registration.scope);
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const inbox = windows.find((one) => one.frameType !== "nested" && new URL(one.url).pathname === target.pathname);
  if (!inbox) return self.clients.openWindow(target);
  inbox.postMessage({ open: session });
  return inbox.focus();
}
