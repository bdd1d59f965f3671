// "Notify me" in a widget on another site, a click on the notification, and the links of a
// resume email. The subscription is a stub whose endpoint is this script, so no push service is contacted.

import assert from "node:assert/strict";
import { createDecipheriv, createECDH, createHash, generateKeyPairSync, hkdfSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import { buffer } from "node:stream/consumers";
import { simpleParser } from "mailparser";
import { SMTPServer } from "smtp-server";
import { look, PICTURES } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";

const TIMEOUT_MS = 30_000;
const KEY = `hk_${randomBytes(32).toString("hex")}`;
const PUBLIC_URL = "https://chat.example.com";

let node;
/** The port of the site. */
let port;
const [browserKey, auth, pushes, emails] = [createECDH("prime256v1"), randomBytes(16), [], []];
browserKey.generateKeys();

/** Decrypts a Web Push message, as RFC 8291 describes. */
function decrypt(message) {
  const [salt, sender, record] = [message.subarray(0, 16), message.subarray(21, 86), message.subarray(86)];
  const info = Buffer.concat([Buffer.from("WebPush: info\0"), browserKey.getPublicKey(), sender]);
  const secret = hkdfSync("sha256", browserKey.computeSecret(sender), auth, info, 32);
  const derive = (name, bytes) => Buffer.from(hkdfSync("sha256", secret, salt, `Content-Encoding: ${name}\0`, bytes));
  const cipher = createDecipheriv("aes-128-gcm", derive("aes128gcm", 16), derive("nonce", 12));
  cipher.setAuthTag(record.subarray(-16));
  return Buffer.concat([cipher.update(record.subarray(0, -16)), cipher.final()])
    .subarray(0, -1)
    .toString();
}

const site = http.createServer(async (request, response) => {
  if (request.method === "POST") pushes.push(decrypt(await buffer(request)));
  response.setHeader("Content-Type", "text/html; charset=utf-8");
  response.end(`<!doctype html><title>A site</title><h1>A site</h1>
    <script src="${node.public}/chat.js" data-service="help" data-label="Ask us"></script>`);
});
const smtp = new SMTPServer({
  authOptional: true,
  disableReverseLookup: true,
  disabledCommands: ["STARTTLS"],
  onData: async (stream, _, done) => {
    emails.push((await simpleParser(stream)).text);
    done();
  },
});
const vapid = generateKeyPairSync("ec", { namedCurve: "P-256" }).privateKey.export({ type: "pkcs8", format: "pem" });
const center = () => `unit.shop = { title = "Shop" }
queue.help = { unit = "shop" }
key.test = { key_sha256 = "${createHash("sha256").update(KEY).digest("hex")}", roles = ["supervisor", "admin"], units = ["shop"] }
mail = { smtp = "smtp://127.0.0.1:${smtp.server.address().port}?tls=none", from = "chat@example.com" }
messaging = { public_url = "${PUBLIC_URL}" }
push.web = { key = ${JSON.stringify(vapid)}, subject = "mailto:ops@example.com", hosts = ["127.0.0.1:${port}"] }
[service.help]
unit = "shop"
queue = "help"
title = "Shop help"
async = true
resume_email = true
timers = { absent_after = "1s" }
fields = [{ name = "email", label = "Email" }]
`;

/** Runs in every page, in place of the permission prompt and the browser's push service. */
function stubPush(subscription) {
  Notification.requestPermission = async () => (window === top ? "granted" : "denied");
  PushManager.prototype.subscribe = async () => ({ toJSON: () => subscription });
}

/** Runs in the service worker: delivers a push message, clicks its notification, and reports both results. */
function pushAndClick(payload) {
  const dispatch = (type, fields) => self.dispatchEvent(Object.assign(new Event(type), { waitUntil() {}, ...fields }));
  return new Promise((resolve) => {
    self.registration.showNotification = (title, options) => {
      self.clients.openWindow = (url) => resolve({ title, body: options.body, url: String(url) });
      dispatch("notificationclick", { notification: { ...options, close() {} } });
    };
    dispatch("push", { data: { json: () => JSON.parse(payload) } });
  });
}

/** Starts a chat in the widget, turns notifications on, and returns the session. */
async function subscribe(page) {
  const keys = { p256dh: browserKey.getPublicKey("base64url"), auth: auth.toString("base64url") };
  await page.context().addInitScript(stubPush, { endpoint: `http://127.0.0.1:${port}/push`, keys });
  await page.goto(`http://localhost:${port}/`);
  await page.getByRole("button", { name: "Ask us" }).click();
  const chat = page.frameLocator('iframe[title="Ask us"]');
  await chat.getByLabel("Email").fill("cleo@example.com");
  await chat.getByLabel("Your question").fill("Where is my parcel?");
  await chat.getByRole("button", { name: "Start chat" }).click();
  await chat.getByRole("button", { name: "Menu" }).click();
  const [popup] = await Promise.all([page.waitForEvent("popup"), chat.getByRole("button", { name: "Notify me" }).click()]);
  await popup.setViewportSize({ width: 440, height: 420 });
  await popup.getByRole("heading", { name: "Shop help" }).waitFor();
  await popup.screenshot({ path: `${PICTURES}/notify-permission.png` });
  const registered = page.waitForResponse((response) => response.request().method() === "PUT");
  await popup.getByRole("button", { name: "Notify me" }).click({ noWaitAfter: true });
  assert.equal((await registered).status(), 204);
  await chat.getByRole("button", { name: "Notify me", pressed: true }).waitFor();
  await page.screenshot({ path: `${PICTURES}/notify-menu.png` });
  return (await registered).url().split("/").at(-3);
}

/** A link's conversation survives a reload, but Back does not reopen it after a sign-out. */
async function goBackToLink(page, link) {
  const reply = page.getByText("It arrives today.");
  const open = async () => {
    await page.goto(link);
    await reply.waitFor();
    assert.doesNotMatch(page.url(), /resume=/);
  };
  const isGone = async () => {
    await page.getByLabel("Your question").waitFor();
    assert.equal(await reply.count(), 0);
  };
  const visitSite = async (action) => {
    await page.goto(`http://127.0.0.1:${port}/`);
    await page.evaluate((name) => window.Holdfast[name](), action);
    await page.frameLocator("iframe").getByLabel("Your question").waitFor();
    await page.waitForFunction(() => !localStorage.getItem("holdfast.site.reset"));
    await page.goBack();
  };
  // No widget shares this storage yet, so a sign-out might go unnoticed.
  await open();
  await page.reload();
  await reply.waitFor();
  await page.goto("about:blank");
  await page.goBack();
  await isGone();
  await open();
  // Playwright turns the back-forward cache off.
  await page.evaluate(() => dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true })));
  await isGone();

  await open();
  await visitSite("open");
  await reply.waitFor();
  await visitSite("reset");
  await isGone();
  await page.reload();
  await isGone();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage, history.state])), /resume=|token/);
}

async function story(person) {
  const page = await person();
  const session = await subscribe(page);
  const staff = (route, body) =>
    fetch(`${node.staff}/v1/sessions/${session}/${route}`, {
      headers: { Authorization: `Bearer ${KEY}`, "Content-Type": "application/json" },
      ...(body && { method: "POST", body: JSON.stringify(body) }),
    }).then((response) => response.text());
  const hasEvent = async (type) => (await staff("events?from=0")).includes(`"${type}"`);
  // The closed widget stays connected, but the customer has not seen what it receives.
  const isBackground = (socket) => socket.url().includes("background=true");
  const attached = page.waitForEvent("websocket", isBackground).then((socket) => socket.waitForEvent("framereceived"));
  await page.evaluate(() => window.Holdfast.close());
  await attached;
  await staff("messages", { text: "It arrives today." });
  await page.getByRole("button", { name: /Ask us \(\d\)/ }).waitFor();

  const payload = await until("a push message", TIMEOUT_MS, () => pushes[0]);
  const { url, ...shown } = await page.context().serviceWorkers()[0].evaluate(pushAndClick, payload);
  assert.deepEqual(shown, { title: "Shop help", body: "You have a new message." });
  const email = await until("an email", TIMEOUT_MS, () => emails[0]);
  await page.goto(url);
  await page.getByText("It arrives today.").waitFor();

  const [resume, unsubscribe] = email.match(/https:\S+/g).map((link) => link.replace(PUBLIC_URL, node.public));
  const phone = await person();
  await phone.setViewportSize({ width: 390, height: 700 });
  await phone.goto(resume);
  await phone.getByLabel("Message", { exact: true }).fill("Thank you");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await page.locator("#log .message.mine", { hasText: "Thank you" }).waitFor();
  await phone.screenshot({ path: `${PICTURES}/notify-resumed.png` });

  await goBackToLink(await person(), resume);

  await phone.goto(unsubscribe);
  await phone.getByRole("button", { name: "Unsubscribe" }).waitFor();
  assert.doesNotMatch(phone.url(), /unsubscribe=/);
  await phone.reload();
  await phone.getByRole("button", { name: "Unsubscribe" }).waitFor();
  await look(phone, "notify-unsubscribe");
  assert.ok(!(await hasEvent("delivery_target_removed")), "opening the page does not unsubscribe");
  await phone.getByRole("button", { name: "Unsubscribe" }).click();
  await phone.getByText("You will get no more emails").waitFor();
  assert.ok(await hasEvent("delivery_target_removed"));

  await phone.evaluate(() => localStorage.clear());
  await phone.goto(resume.replace("resume=", "resume=A"));
  await phone.getByText("This link is no longer valid").waitFor();
}

test("notifications and resume links", async ({ startNode, person }) => {
  await once(site.listen(0, "127.0.0.1"), "listening");
  await once(smtp.listen(0, "127.0.0.1"), "listening");
  port = site.address().port;
  node = await startNode(center());
  await story(person);
});
