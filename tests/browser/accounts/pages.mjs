// An invited agent's account in the browser, from the invitation to a lost phone. The agent uses only the keyboard.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import jsQR from "jsqr";
import { Admin, PASSWORD } from "../admin/support.mjs";
import { activate, IS_BRIEF, look } from "../support/browser.mjs";
import { test } from "../support/fixtures.mjs";
import { mailServer } from "../support/mail.mjs";
import { authenticator, center, nextEmail } from "./support.mjs";

const DESKTOP = { width: 1366, height: 768 };
const EMAIL = "kim.o'neil+desk@example.com";
const [FIRST, SECOND] = ["my first password", "my second password"];

/** With INSPECT_ALL=1, checks every view, and also at the width of a phone. */
async function review(page, name) {
  if (!process.env.INSPECT_ALL && !["invite", "scan", "menu", "code"].includes(name)) return;
  await look(page, `account-${name}`);
}

/** Types into the field that must have the focus and into those after it, and submits. */
async function enter(page, label, ...values) {
  await expect(page.getByLabel(label).first()).toBeFocused();
  for (const [at, value] of values.entries()) {
    await page.keyboard.press("Control+a");
    await page.keyboard.insertText(value);
    await page.keyboard.press(at + 1 < values.length ? "Tab" : "Enter");
  }
}

const heading = (page, name) => page.getByRole("heading", { name }).waitFor();

async function menu(page, name) {
  await activate(page, /^Kim: /);
  await activate(page, name);
}

/** Reads the pixels of the QR code, as a phone would. */
async function scan(page) {
  const png = await page.getByRole("img", { name: /^QR.code/i }).screenshot();
  const [pixels, width, height] = await page.evaluate(
    async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const canvas = new OffscreenCanvas(image.width, image.height).getContext("2d");
      canvas.drawImage(image, 0, 0);
      return [canvas.getImageData(0, 0, image.width, image.height).data.join(), image.width, image.height];
    },
    [...png],
  );
  return authenticator(jsQR(Uint8ClampedArray.from(pixels.split(",")), width, height).data);
}

async function invite({ staff, mail, sue, kim, page }) {
  await sue.page.goto(`${staff}/admin?section=agent`);
  await activate(sue.page, "Invite a colleague");
  await sue.page.getByRole("dialog").getByRole("checkbox", { checked: true }).waitFor();
  await review(sue.page, "invite");
  await enter(sue.page, "Email address", EMAIL, "Kim");
  await sue.page.getByText(`An email was sent to ${EMAIL}`).waitFor();
  await review(sue.page, "invited");
  const link = `${staff}/${(await nextEmail(mail)).url.hash}`;
  await page.goto(link);
  await heading(page, /^Welcome/);
  await review(page, "welcome");
  await enter(page, "New password", FIRST, FIRST);
  await kim.connected();
  assert.equal(page.url(), `${staff}/`);
  await page.goto(link);
  await heading(page, "This link no longer works");
  await review(page, "expired");
  await activate(page, "Back to sign-in");
  await kim.connected();
}

/** A second tab follows the first through a new token, a new language and the sign-out. */
async function addApp({ staff, kim, page }) {
  const tab = new Admin(await page.context().newPage(), "the second tab");
  await tab.page.goto(`${staff}/?view=all`);
  await tab.connected();
  await menu(page, "Two-step verification");
  await activate(page, "Set up");
  await enter(page, "Current password", FIRST);
  const app = await scan(page);
  await review(page, "scan");
  await enter(page, "6-digit code", app());
  const [download] = await Promise.all([page.waitForEvent("download"), activate(page, "Download")]);
  assert.deepEqual(
    (await readFile(await download.path(), "utf8")).trim().split("\r\n"),
    await page.locator(".recovery-codes li").allTextContents(),
  );
  await review(page, "recovery");
  await activate(page, "I have saved them");
  await page.getByText("You have 10 recovery codes left").waitFor();
  await review(page, "on");
  await page.keyboard.press("Escape");
  await Promise.all([kim.connected(), tab.connected()]);

  await activate(page, /^Kim: /);
  await Promise.all([page.waitForResponse("**/me/language"), page.getByLabel("Language").press("End")]);
  await tab.page.getByRole("button", { name: "Kim: Konto und Abmelden" }).waitFor();
  await review(page, "menu");
  await Promise.all([page.waitForResponse("**/sign-out"), activate(page, "Abmelden")]);
  await heading(tab.page, "Bei Holdfast anmelden");
  assert.deepEqual(tab.errors, []);
  await page.context().close();
  return app;
}

async function forget({ staff, mail, kim, page }, app) {
  await page.goto(staff);
  await heading(page, "Sign in");
  await review(page, "sign-in");
  await activate(page, "Forgot password?");
  await heading(page, "Reset your password");
  await review(page, "forgot");
  await enter(page, "Name or email", EMAIL);
  await heading(page, "Check your email");
  const { subject, url } = await nextEmail(mail);
  assert.equal(subject, "Ihr Holdfast-Passwort zurücksetzen");
  await page.goto(`${staff}/${url.hash}`);
  await enter(page, "New password", SECOND, SECOND);
  await enter(page, "Code", app(10));
  await page.getByText("The code is incorrect").waitFor();
  await review(page, "code");
  await enter(page, "Code", app(1));
  await kim.connected();
  await page.getByRole("button", { name: "Kim: Konto und Abmelden" }).waitFor();
}

async function losePhone({ cluster, staff, sue, kim, page }) {
  const body = { edits: [{ section: "accounts", set: { second_factor: "all" } }] };
  await cluster.ask("staff", "/v1/admin/config/changes", { body, headers: { "If-Match": "2" } });
  await sue.page.goto(`${staff}/admin?${new URLSearchParams({ section: "agent", name: EMAIL })}`);
  await activate(sue.page, "Account access");
  await sue.page.getByRole("button", { name: "Send reset link" }).waitFor();
  await review(sue.page, "access");
  await activate(sue.page.getByRole("dialog"), "Reset");
  await activate(sue.page.getByRole("dialog", { name: "Reset two-step" }), "Reset");
  await sue.page.getByText("Must be set up at the next sign-in").waitFor();

  await page.getByLabel("Name oder E-Mail").focus();
  await enter(page, "Name oder E-Mail", EMAIL, SECOND);
  const app = await scan(page);
  await review(page, "required");
  await enter(page, "6-stelliger Code", app());
  await activate(page, "Ich habe sie gesichert");
  await kim.connected();
  await page.waitForFunction(() => !sessionStorage.getItem("holdfast.desk.me"));
  const { token } = await page.evaluate(() => JSON.parse(localStorage.getItem("holdfast.desk.me")));
  await assert.rejects(
    cluster.ask("staff", "/v1/agents/me", { token: encodeURI(token) }),
    { status: 401 },
    "a token is left on disk",
  );
  // A browser drops its session cookies when it closes.
  await page.context().clearCookies();
  await page.reload();
  await heading(page, "Bei Holdfast anmelden");
}

async function shareComputer({ cluster, staff, sue, page }) {
  await sue.page.goto(`${staff}/admin?section=accounts`);
  await sue.page.getByText("One sign-in for all tabs").waitFor();
  await review(sue.page, "settings");
  const body = { edits: [{ section: "accounts", set: { second_factor: "optional", share_sign_in: false } }] };
  await cluster.ask("staff", "/v1/admin/config/changes", { body, headers: { "If-Match": "3" } });
  // This request makes each node read the configuration.
  await Promise.all(cluster.nodes.map(() => cluster.ask("staff", "/v1/admin/agents/ann/account")));
  await page.getByLabel("Name oder E-Mail").focus();
  await enter(page, "Name oder E-Mail", "ann", PASSWORD);
  // The page turns English when it has read the account.
  await page.getByRole("link", { name: "Inbox" }).waitFor();
  const tab = await page.context().newPage();
  await tab.goto(staff);
  await heading(tab, "Sign in");
  assert.deepEqual(await page.context().cookies(), []);
}

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("an agent is invited, adds an app, forgets the password and loses the phone", async ({ startCluster, person }) => {
  const mail = await mailServer();
  const cluster = await startCluster(center(mail.url, "share_sign_in = true"));
  const sue = await Admin.open(await person(DESKTOP), cluster.staff, "sue");
  const computer = async () => {
    const page = await person(DESKTOP);
    return { cluster, staff: cluster.staff, mail, sue, page, kim: new Admin(page, "Kim") };
  };
  const office = await computer();
  await invite(office);
  const app = await addApp(office);
  const home = await computer();
  await forget(home, app);
  await losePhone(home);
  await shareComputer(home);
  assert.deepEqual([...sue.errors, ...office.kim.errors, ...home.kim.errors], []);
});
