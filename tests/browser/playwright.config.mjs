// Usage: npm test -- [FILE] [--trace on]
// HOLDFAST_BIN names the server (default: the debug build), and CHROMIUM the browser.

import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { defineConfig } from "@playwright/test";
import { LAUNCH_OPTIONS, PICTURES } from "./support/browser.mjs";

/** The files that import the fixtures. The other scripts are helpers, or commands that take arguments. */
function testFiles(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const file = path.join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === "node_modules" ? [] : testFiles(file);
    return file.endsWith(".mjs") && /from ".*\/fixtures\.mjs"/.test(readFileSync(file, "utf8")) ? [file] : [];
  });
}

export default defineConfig({
  // A project per file gives it a new process, which ends its mock servers and discards patched globals.
  projects: testFiles(import.meta.dirname).map((file) => ({ testMatch: `browser/${path.relative(import.meta.dirname, file)}` })),
  grepInvert: process.env.KEYCLOAK ? undefined : /@keycloak/,
  // A test waits for its browser or node half of the time, so one worker would leave a core idle.
  workers: 2,
  retries: 0,
  // Each step has a shorter timeout of its own.
  timeout: 600_000,
  expect: { timeout: 15_000 },
  reporter: [["list"], ["./support/reporter.mjs"]],
  outputDir: path.join(PICTURES, "results"),
  use: {
    launchOptions: LAUNCH_OPTIONS,
    actionTimeout: 30_000,
    navigationTimeout: 30_000,
    screenshot: "only-on-failure",
  },
});
