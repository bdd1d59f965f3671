// Usage: node page-times.mjs PAGE PUBLIC_URL STAFF_URL COUNT
// Prints a JSON list of the milliseconds from navigation until the page is usable, each with an empty cache.
// benches/operations runs it against its nodes.

import { withBrowser } from "./support/browser.mjs";
import { Agent } from "./support/pages.mjs";

const [name, publicUrl, staffUrl, count] = process.argv.slice(2);
const CONNECTED = '#line[data-state="connected"]';
const TIMEOUT_MS = 60_000;
/** Each page's address, and the elements that it shows once it is usable. */
const PAGES = {
  widget: [`${publicUrl}/chat?service=chat`, "#welcome:not([hidden]) textarea"],
  inbox: [`${staffUrl}/?view=all`, CONNECTED, ".lines .line"],
  reports: [`${staffUrl}/reports`, '.report-body[aria-busy="false"] [data-metric]'],
  console: [`${staffUrl}/admin`, CONNECTED, ".admin-body :is(a, button)"],
};
if (!PAGES[name] || !count) throw new Error("usage: node page-times.mjs PAGE PUBLIC_URL STAFF_URL COUNT");
const [url, ...selectors] = PAGES[name];

/** Runs in the page and checks each frame, because Playwright's own waits back off to half a second. */
function watch(selectors) {
  const check = () => {
    if (selectors.every((selector) => document.querySelector(selector))) window.usableAt = performance.now();
    else requestAnimationFrame(check);
  };
  check();
}

await withBrowser("page-times", async (person) => {
  const page = await person();
  if (name !== "widget") await new Agent(page, name).signIn(staffUrl, "lead", "holdfast-demo", { ready: false });
  await page.addInitScript(watch, selectors);
  const devTools = await page.context().newCDPSession(page);
  const times = [];
  while (times.length < Number(count)) {
    await page.goto("about:blank");
    await devTools.send("Network.clearBrowserCache");
    await page.goto(url);
    const usableAt = await page.waitForFunction(() => window.usableAt, null, { polling: 100, timeout: TIMEOUT_MS });
    times.push(await usableAt.jsonValue());
  }
  console.log(JSON.stringify(times));
});
