// Saves pictures of each email in Roundcube, replies as text and as HTML, and prints the replies.
// `tests/interop/email/run.sh roundcube` starts it.

import { chromium } from "playwright-core";
import { LAUNCH_OPTIONS } from "./support/browser.mjs";

const [url, user, password, count, pictures] = process.argv.slice(2);
const browser = await chromium.launch(LAUNCH_OPTIONS);
const page = await browser.newPage();
await page.goto(url);
await page.locator("#rcmloginuser").fill(user);
await page.locator("#rcmloginpwd").fill(password);
await page.locator("#rcmloginsubmit").click();
await page.locator("#messagelist").waitFor();

for (let uid = 1; uid <= Number(count); uid += 1) {
  for (const [name, width, height] of [
    ["desktop", 1000, 720],
    ["phone", 360, 800],
  ]) {
    await page.setViewportSize({ width, height });
    await page.goto(`${url}/?_task=mail&_action=show&_mbox=INBOX&_uid=${uid}`);
    await page.screenshot({ path: `${pictures}/${uid}-${name}.png` });
  }
  await page.setViewportSize({ width: 1280, height: 800 });
  for (const isHtml of [false, true]) {
    const reply = `Can you check number ${uid} ${isHtml ? "for me" : "again"}?`;
    await page.context().addCookies([{ name: "html", value: `${Number(isHtml)}`, url }]);
    await page.goto(`${url}/?_task=mail&_action=compose&_mbox=INBOX&_reply_uid=${uid}`);
    const editor = isHtml ? page.frameLocator("#composebody_ifr").locator("body > p").first() : page.locator("#composebody");
    await editor.click();
    await page.keyboard.press("Control+Home");
    await page.keyboard.type(reply);
    await page.getByRole("button", { name: "Send" }).click();
    await page.waitForURL((address) => address.searchParams.get("_action") !== "compose");
    console.log(reply);
  }
}
await browser.close();
