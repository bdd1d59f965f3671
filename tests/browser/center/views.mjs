// Saved views, and the inbox on a phone, in Chromium. The push subscription is a stub whose endpoint is this script.

import assert from "node:assert/strict";
import { createECDH, generateKeyPairSync, randomBytes } from "node:crypto";
import { expect } from "@playwright/test";
import { serve } from "../flows/outside.mjs";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { DeskUser } from "./setup.mjs";

const PHONE = { width: 390, height: 760 };
/** What a keyboard leaves of that. */
const ABOVE_KEYBOARD = { width: 390, height: 380 };

const inspect = ({ page }, name) => process.env.INSPECT_ALL && look(page, `views-${name}`);

/** Runs in every page, in place of the permission prompt and the browser's push service. */
function stubPush(subscription) {
  Object.defineProperty(Notification, "permission", { value: "granted" });
  // As in Safari without a recent tap.
  Notification.requestPermission = async () => "denied";
  PushManager.prototype.subscribe = async () => ({ toJSON: () => subscription });
}

/** Runs in the service worker: delivers a push message, and taps its notification. */
function pushAndTap(payload) {
  const dispatch = (type, fields) => self.dispatchEvent(Object.assign(new Event(type), { waitUntil() {}, ...fields }));
  self.registration.showNotification = (_, options) =>
    dispatch("notificationclick", { notification: { ...options, close() {} } });
  dispatch("push", { data: { json: () => payload } });
}

const STEPS = {
  async "a shared view finds a tag beyond the first page"({ ann, sue, api, last }) {
    await api.call("POST", `sessions/${last.session}/tags`, { add: ["wholesale"] });
    await sue.view("Open");
    await sue.button("Filter").click();
    await sue.page.getByLabel("Tag", { exact: true }).selectOption("Wholesale");
    await sue.page.keyboard.press("Escape");
    await sue.button("Save view").click();
    await sue.dialog().getByLabel("Name").fill("Our <VIPs> & more");
    await sue.dialog().getByLabel("Who gets it").selectOption({ index: 1 });
    await inspect(sue, "save");
    await sue.button("Save view", sue.dialog()).click();
    await expect(sue.page.getByRole("link", { name: "Our <VIPs> & more" })).toHaveAttribute("aria-current", "true");
    await inspect(sue, "saved");

    await ann.page.route(/\/v1\/inbox\?/, (route) =>
      route.continue({ url: route.request().url().replace("limit=50", "limit=1") }),
    );
    await ann.reload();
    await ann.page.getByRole("link", { name: "Our <VIPs> & more" }).click();
    await expect(ann.page.locator(".entries .name > b")).toHaveText([last.nick]);
    await inspect(ann, "phone");
    await ann.page.unrouteAll({ behavior: "wait" });

    await sue.button("Delete view").click();
    await sue.button("Delete view", sue.dialog()).click();
    await sue.button("Save view").waitFor();
  },

  async "the app is installable, and a tap opens the conversation"({ ann, last }) {
    const devTools = await ann.page.context().newCDPSession(ann.page);
    const { errors, data } = await devTools.send("Page.getAppManifest");
    assert.deepEqual([errors, JSON.parse(data).display], [[], "standalone"]);
    await ann.page.locator(".own .opener button").click();
    await ann.button("Notifications…").click();
    await ann.dialog().getByText("your account has no email address").waitFor();
    await ann.dialog().getByLabel("Notify this device").check();
    await ann.dialog().getByLabel("Quiet hours").check();
    await inspect(ann, "notifications");
    await ann.button("Save", ann.dialog()).click();
    await ann.dialog().waitFor({ state: "detached" });
    const worker = await until("the service worker", 10_000, () => ann.page.context().serviceWorkers()[0]);
    await worker.evaluate(pushAndTap, { session: last.session, title: "Holdfast", url: `?open=${last.session}` });
    await expect(ann.page.locator(".sheet > header h2")).toContainText(last.nick);
  },

  async "the thread stays visible above the keyboard"({ ann }) {
    await ann.page.getByRole("button", { name: "Back" }).click();
    await ann.open("Hannah");
    await ann.page.setViewportSize(ABOVE_KEYBOARD);
    await ann.write("A long reply\n".repeat(12));
    await inspect(ann, "keyboard");
    await expect.poll(async () => (await ann.page.locator(".roll").boundingBox()).height).toBeGreaterThan(100);
    await expect(ann.button("Send")).toBeInViewport({ ratio: 1 });
  },
};

test("saved views and the inbox on a phone", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const api = await Staff.signIn(node, "sue");
  const service = new URL(await serve(() => ({})));
  const key = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" });
  const edits = [
    { section: "accounts", set: { staff_push: true } },
    { section: "push", set: { web: { key, subject: "mailto:ops@example.com", hosts: [service.host] } } },
  ];
  const { version } = await api.call("GET", "admin/config");
  await api.call("POST", "admin/config/changes", { edits }, { "If-Match": String(version) });
  await api.call("POST", "tags", { title: "Wholesale" });
  const phone = await person(PHONE);
  const keys = { p256dh: createECDH("prime256v1").generateKeys("base64url"), auth: randomBytes(16).toString("base64url") };
  await phone.context().addInitScript(stubPush, { endpoint: service.href, keys });
  const [ann, sue] = await Promise.all([DeskUser.arrive(phone, node, "ann"), DeskUser.arrive(await person(LAPTOP), node, "sue")]);
  const last = (await api.call("GET", "inbox?view=open")).entries.at(-1);
  for (const [name, step] of Object.entries(STEPS)) await test.step(name, () => step({ ann, sue, api, last }));
  assert.deepEqual([...ann.errors, ...sue.errors], []);
});
