// An agent replaces a temporary password and changes it again, and an admin finds that in the
// audit log and exports it.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { look } from "../support/browser.mjs";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Admin, account, PASSWORD } from "./support.mjs";

const CENTER = `${SHOP}[privacy]\n${account("sue", "admin")}${account("tim", "agent")}temporary_password = true\n`;
const DEVICE = "=<b>desk</b>";

async function choosePassword(user, password, again = password) {
  await user.page.getByLabel(/^New password/).fill(password);
  await user.page.getByLabel("Repeat the new password").fill(again);
  await user.press("Save password");
}

async function passwords(cluster, page) {
  const tim = new Admin(page, "tim");
  for (const address of ["/?view=all", "/"]) {
    await page.goto(cluster.staff + address);
    await page.getByLabel("Name").fill("tim");
    await page.getByLabel("Password").fill(PASSWORD);
    await tim.press("Sign in");
    await page.getByRole("heading", { name: "Choose a password" }).waitFor();
  }
  await choosePassword(tim, "my first password", "my frist password");
  await page.getByText("The two entries of the new password differ.").waitFor();
  await look(page, "password-temporary");
  await choosePassword(tim, "my first password");
  await tim.connected();

  await page.getByRole("button", { name: /^tim: / }).click();
  await tim.press("Change password");
  await page.getByLabel("Current password").fill("not my password");
  await choosePassword(tim, "my second password");
  await page.getByText("The current password is incorrect.").waitFor();
  await look(page, "password-dialog");
  // The socket's token ends before the response brings the new one.
  const closed = page.waitForFunction(() => document.querySelector("#line")?.dataset.state !== "connected");
  await page.route("**/v1/agents/me/password", async (route) => {
    const response = await route.fetch();
    await closed;
    await route.fulfill({ response });
  });
  await page.getByLabel("Current password").fill("my first password");
  await choosePassword(tim, "my second password");
  await page.getByText("Your password has been changed.").waitFor();
  await tim.press("Close");
  await tim.connected();
  await page.reload();
  await tim.connected();
}

async function auditLog(cluster, page) {
  const body = { agent: "tim", password: "my second password", device: DEVICE };
  await cluster.ask("staff", "/v1/sign-in", { token: null, body });
  for (let index = 0; index < 105; index += 1) await cluster.ask("staff", "/v1/records");
  const sue = await Admin.open(page, cluster.staff, "sue");
  await sue.go("Audit log");
  const rows = page.locator(".audit-entries tbody tr");
  const shown = (count) => page.getByText(`Entries shown: ${count}`, { exact: true }).waitFor();
  await shown(100);
  await sue.press("Show older entries");
  await page.getByRole("link", { name: DEVICE }).waitFor();

  await page.getByLabel("Who").fill(" Tim ");
  await page.getByLabel("From").fill("2020-01-01");
  await sue.press("Search");
  await rows.filter({ hasNotText: "tim" }).first().waitFor({ state: "detached" });
  await page.getByRole("link", { name: DEVICE }).waitFor();
  await look(page, "audit");
  await page.setViewportSize({ width: 420, height: 800 });
  await look(page, "audit-narrow");
  const [download] = await Promise.all([page.waitForEvent("download"), sue.press("Export CSV")]);
  const file = await readFile(await download.path(), "utf8");
  assert.ok(file.startsWith("\uFEFFat,actor,") && file.includes(`,'${DEVICE},`), file);
  for (const line of file.trim().split("\n").slice(1)) assert.match(line, /,agent:tim,/);

  await page.getByRole("link", { name: "Changed their password" }).first().click();
  await shown(3);
  await expect(rows.nth(1)).toContainText("Rejected");
  await expect(page.getByLabel("Action")).toHaveValue("password_change");
  await page.getByLabel("Until").fill("2020-01-02");
  await sue.press("Search");
  await page.getByText("No entry matches.").waitFor();
  await page.getByRole("link", { name: "Clear filters" }).click();
  // The two entries of the export share a row.
  await shown(99);
  await expect(page.getByLabel("Who")).toHaveValue("");
}

test("the audit log and passwords", async ({ startCluster, person }) => {
  const cluster = await startCluster(CENTER);
  await passwords(cluster, await person());
  await auditLog(cluster, await person());
});
