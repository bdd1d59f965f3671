// browser.mjs: Chromium for a story, and a look at its pages. It knows no page.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { chromium } from "playwright-core";

export const PICTURES = fileURLToPath(new URL("../../../target/browser", import.meta.url));
const PHONE = { width: 390, height: 780 };
export const LAPTOP = { width: 1366, height: 768 };
const WINDOW = process.env.INSPECT_ALL ? LAPTOP : { width: 1280, height: 860 };
/** The whole suite leaves the dark theme and the screenshots to the nightly run. */
export const IS_BRIEF = Boolean(process.env.BRIEF_LOOKS && !process.env.FULL_SWEEPS && !process.env.INSPECT_ALL);
const AXE = await readFile(createRequire(import.meta.url).resolve("axe-core/axe.min.js"), "utf8");

const DISABLED_FEATURES = [
  // Even without a window, Chromium renders the address bar's popups for each context, in seconds of CPU time.
  "WebUIOmniboxPopup,WebUIOmniboxAimPopup,PreloadTopChromeWebUI",
  // This list replaces Playwright's, so it repeats the features that disturb automation or use the network.
  "AvoidUnnecessaryBeforeUnloadCheckSync,AvoidCorsURLLoaderRestartOnRedirect,DestroyProfileOnBrowserClose",
  "HttpsUpgrades,HttpsFirstBalancedModeAutoEnable,PaintHolding,ThirdPartyStoragePartitioning",
  "AimEnabled,LensOverlay,MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,PreconnectToSearch",
];

export const LAUNCH_OPTIONS = {
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--disable-gpu", `--disable-features=${DISABLED_FEATURES.join(",")}`],
};

/** Exposes races: most requests wait briefly, and a few for up to a second. */
async function delayAtRandom(route) {
  await sleep(1000 * Math.random() ** 3);
  await route.continue();
}

/** Opens a page in a new context. `options` are those of Playwright, such as `locale`. */
export async function openPage(browser, viewport = WINDOW, options = {}) {
  const context = await browser.newContext({ viewport, locale: "en", ...options });
  if (process.env.JITTER) await context.route(/\/(v1|assets)\//, delayAtRandom);
  return context.newPage();
}

/** Holds back the page's matching requests, until the returned function is called. */
export async function hold(page, url) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route(url, (route) => released.then(() => route.fallback()));
  return release;
}

/** Presses a button by keyboard. Unlike `click`, `press` alone does not wait until it is enabled. */
export const activate = (within, name) => within.getByRole("button", { name, exact: true, disabled: false }).press("Enter");

/** For commands outside the test runner: runs a story, which is given a function that opens the window of one more person. */
export async function withBrowser(name, story) {
  const browser = await chromium.launch(LAUNCH_OPTIONS);
  try {
    return await story(() => openPage(browser));
  } catch (error) {
    const pages = browser.contexts().flatMap((context) => context.pages());
    await Promise.all(
      pages.map((page, at) => page.screenshot({ path: `${PICTURES}/${name}-failed-${at}.png` }).catch(() => null)),
    );
    throw error;
  } finally {
    await browser.close();
  }
}

/** Checks the page with axe and photographs it, light and dark. `INSPECT_ALL=1` adds the width of a phone. */
export async function look(page, name, { phone = process.env.INSPECT_ALL } = {}) {
  const size = page.viewportSize();
  if (phone && size.width > PHONE.width) {
    await page.setViewportSize(PHONE);
    await look(page, `${name}-phone`);
    const overflows = (boxes) => boxes.some((box) => box.scrollWidth > box.clientWidth);
    assert.ok(!(await page.locator("html, .admin-body").evaluateAll(overflows)), `${name} scrolls sideways on a phone`);
    await page.setViewportSize(size);
  }
  for (const colorScheme of IS_BRIEF ? ["light"] : ["light", "dark"]) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.evaluate(`${AXE};0`);
    const { violations } = await page.evaluate(() => window.axe.run({ resultTypes: ["violations"] }));
    const found = violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => node.html).join(" ")}`);
    if (!IS_BRIEF) await page.screenshot({ path: `${PICTURES}/${name}-${colorScheme}.png` });
    assert.deepEqual(found, [], `${name}, ${colorScheme}`);
  }
  await page.emulateMedia({ colorScheme: "light" });
}
