/** The service worker: shows a notification for each push message, and opens the conversation on a click. */

self.addEventListener("install", () => self.skipWaiting());

self.addEventListener("push", (event) => {
  const { session, title, body, url } = event.data.json();
  // With the tag, it replaces the conversation's previous notification.
  event.waitUntil(self.registration.showNotification(title, { body, tag: session, renotify: true, data: { url } }));
});

self.addEventListener("notificationclick", (event) => {
  event.notification.close();
  event.waitUntil(show(event.notification));
});

/** `url` is relative to the public listener's root, and this script is in its folder `assets`. */
async function show({ tag, data }) {
  const windows = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  const open = windows.find(({ url, frameType }) => frameType !== "nested" && url.includes(`session=${tag}`));
  return open ? open.focus() : self.clients.openWindow(new URL(`../${data.url}`, self.location.href));
}
