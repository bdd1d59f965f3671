// Usage: node reports/compare.mjs STAFF_URL SUPERVISOR PASSWORD FROM TO [ZONE]
// Compares every tab of /reports on a running node with the API, for inclusive dates such as 2026-03-29. The
// figures must not change meanwhile. Exits with 1 at the first difference, or if the period is empty.

import assert from "node:assert/strict";
import { withBrowser } from "../support/browser.mjs";
import { Api, ReportsPage, TABS } from "./page.mjs";

const [staff, agent, password, from, to, zone = "UTC"] = process.argv.slice(2);
if (!to) throw new Error("usage: node reports/compare.mjs STAFF_URL SUPERVISOR PASSWORD FROM TO [ZONE]");

const query = { from, to, zone };
const api = await Api.signIn(staff, agent, password);
await withBrowser("reports-compare", async (person) => {
  const reports = new ReportsPage(await person(), agent);
  await reports.open(staff, agent, password, query);
  let figures = 0;
  for (const tab of Object.keys(TABS)) {
    await reports.tab(tab);
    figures += await reports.compare(api, tab, query);
  }
  assert.ok(figures > 0, `the page shows no figures from ${from} to ${to}`);
  console.log(`reports: ${figures} figures on the page equal the API's`);
});
