// /reports and the wallboard's totals in Chromium, on a node with sample data.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Api, assertShows, ReportsPage, TABS } from "./page.mjs";
import { backfilled, daysAgo, PASSWORD, ZONE } from "./sample.mjs";

/** Finished days, whose figures no longer change. */
const PERIOD = { from: daysAgo(4), to: daysAgo(1), zone: ZONE };
const PREVIOUS = { from: daysAgo(8), to: daysAgo(5), zone: ZONE };

async function everyTab(sue, api) {
  await sue.page.getByText("Sample data").waitFor();
  for (const tab of Object.keys(TABS)) {
    await sue.tab(tab);
    assert.ok((await sue.compare(api, tab, PERIOD)) >= 6, `${tab} shows figures`);
    const notes = await sue.page.getByText("count in the tiles, but not in this table").count();
    assert.equal(notes, tab === "tags" ? 1 : 0, `${tab} explains a smaller total`);
    await look(sue.page, `reports-${tab}`);
  }
}

async function overview(sue, api) {
  const { page } = sue;
  await sue.tab("overview");
  const [{ total, rows }, previous] = [await api.report({ ...PERIOD, step: "day" }), await api.report(PREVIOUS)];
  const [, arrow, percent, before] = (await sue.tile("received").textContent()).match(/([↑↓])\D+([\d.]+%)\s+from ([\d,]+)/) ?? [];
  const growth = total.metrics.received / previous.total.metrics.received - 1;
  assert.equal(arrow, growth > 0 ? "↑" : growth < 0 ? "↓" : undefined);
  if (arrow) assertShows(percent, Math.abs(growth), "the change");
  if (arrow) assertShows(before, previous.total.metrics.received, "the previous period");

  for (const metric of ["received", "resolved", "first_reply_time", "replies_in_time", "csat"]) {
    assert.ok(total.metrics[metric] > 0, `the sample data has ${metric}`);
  }

  const volume = await sue.chartFigures("Received and resolved");
  assert.equal(volume.length, rows.length * 2);
  for (const { metric, id, text } of volume) assertShows(text, rows[id].metrics[metric], `day ${id}, ${metric}`);

  const heat = await page.locator(".heat-map tbody td").allTextContents();
  for (const { weekday, hour, metrics } of (await api.report({ ...PERIOD, step: "weekday_hour" })).rows) {
    assert.equal(Number(heat[(weekday - 1) * 24 + hour]), metrics.received, `weekday ${weekday}, hour ${hour}`);
  }

  const { metrics } = await api.json("statistics/metrics");
  await sue.tile("resolved").getByRole("button").focus();
  assert.equal(await page.getByRole("tooltip").textContent(), metrics.find(({ name }) => name === "resolved").definition);
  await page.keyboard.press("Escape");
  await page.getByRole("tooltip").waitFor({ state: "hidden" });
}

/** Runs in the page: the visible texts of tables, without their bars. */
function readTables(tables) {
  const textOf = (cell) => {
    const copy = cell.cloneNode(true);
    for (const hidden of copy.querySelectorAll(".unseen, [role=tooltip]")) hidden.remove();
    return copy.textContent;
  };
  return tables.map((table) => [...table.rows].map((row) => [...row.querySelectorAll("th, td[data-metric]")].map(textOf)));
}

async function downloads(sue, api) {
  const save = async (name) => {
    await sue.page.getByRole("button", { name: "Download" }).click();
    const [file] = await Promise.all([
      sue.page.waitForEvent("download"),
      sue.page.getByRole("button", { name, exact: true }).click(),
    ]);
    return { name: file.suggestedFilename(), bytes: await readFile(await file.path()) };
  };
  const quoted = (text) => (/[",;]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  for (const tab of Object.keys(TABS)) {
    await sue.tab(tab);
    await sue.page.locator(".plot").first().or(sue.page.locator(".with-bars")).first().waitFor();
    while (await sue.page.locator(".plot").count())
      await sue.page.getByRole("button", { name: "Table", pressed: false }).first().click();
    const shown = await sue.page.locator(".scroller > table:not(.heat-map)").evaluateAll(readTables);
    const offered = await sue.page.locator('[aria-label$=": CSV"]').evaluateAll((all) => all.map((one) => one.ariaLabel));
    const files = [];
    for (const name of offered.slice(0, shown.length)) files.push((await save(name)).bytes.toString());
    const expected = shown.map((rows) => `\ufeff${rows.map((row) => `${row.map(quoted).join()}\r\n`).join("")}`);
    assert.deepEqual(files.toSorted(), expected.toSorted(), `the files of ${tab}`);
  }
  await sue.tab("queues");
  assert.equal((await save("Team table: CSV")).name, `report-by-queue_${PERIOD.from}_${PERIOD.to}.csv`);
  const table = await save("Per Team: CSV");
  const expected = await api.fetch("statistics", { ...PERIOD, of: "queue", format: "csv" });
  assert.equal(table.bytes.toString(), `\ufeff${await expected.text()}`);
  const { bytes } = await save("Conversations: Parquet");
  assert.deepEqual([bytes.subarray(0, 4).toString(), bytes.subarray(-4).toString()], ["PAR1", "PAR1"]);
}

async function drillDown(sue, api) {
  const { page } = sue;
  await sue.tab("queues");
  const { rows } = await api.report({ ...PERIOD, of: "queue" });
  // The smallest queue fits on one page of the list.
  const [{ id, metrics }] = rows.filter((row) => row.metrics.answered).sort((a, b) => a.metrics.answered - b.metrics.answered);
  const listed = page.waitForResponse(/statistics\/conversations/);
  await page.locator(`tr[data-id="${id}"] [data-metric="answered"]`).getByRole("link").click();
  const { conversations } = await (await listed).json();
  assert.equal(
    conversations.reduce((sum, { numerator }) => sum + numerator, 0),
    metrics.answered,
  );
  await page.getByRole("heading", { name: "Answered" }).waitFor();
  const times = page.locator(".hit time");
  await times.first().waitFor();
  const starts = await times.evaluateAll((all) => all.map((one) => one.dateTime));
  assert.deepEqual(starts, starts.toSorted().reverse());
  const clock = new Date(starts[0]).toLocaleTimeString("en", { timeStyle: "short", timeZone: ZONE }).split(/\s/)[0];
  assert.ok((await times.first().textContent()).includes(` ${clock}`), "the list uses the report's zone");
  await page.goBack();
  await sue.loaded();
}

/** Returns the address of a view in which every kind of choice was made. */
async function choices(sue, api) {
  const { page } = sue;
  await sue.card("Team performance").getByRole("button", { name: "Speed of answer" }).press("Enter");
  await page.locator('th[aria-sort="descending"]', { hasText: "Speed of answer" }).waitFor();
  const order = await sue
    .card("Team performance")
    .locator('tbody tr[data-id]:not([data-id=""])')
    .evaluateAll((rows) => rows.map((row) => row.dataset.id));
  const { rows } = await api.report({ ...PERIOD, of: "queue" });
  const waits = order.map((id) => rows.find((row) => row.id === id).metrics.asa ?? -1);
  assert.deepEqual(
    waits,
    waits.toSorted((a, b) => b - a),
  );
  await page.getByRole("link", { name: "Support", exact: true }).click();
  await sue.choose("Time zone", "Pacific/Auckland");
  await sue.choose("Service level threshold", "10");
  await page.getByText("Business hours").click();
  await sue.loaded();
  const query = { ...PERIOD, zone: "Pacific/Auckland", queue: "support", service_level: "10", time: "business" };
  await sue.compare(api, "queues", query);
  return page.url();
}

/** A colleague opens the link on a phone, in German and in another zone. */
async function sharedLink(sue, address) {
  const options = { locale: "de", timezoneId: "America/Lima", viewport: { width: 360, height: 760 } };
  const page = await (await sue.page.context().browser().newContext(options)).newPage();
  await page.goto(address);
  await page.getByLabel("Name").fill("sue");
  await page.getByLabel("Passwort").fill(PASSWORD);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Eingereiht" }).first().hover();
  await page.getByRole("tooltip").getByText("Begonnene Wartevorgänge").waitFor();
  await page.mouse.move(0, 0);
  const digits = async (one) =>
    (await one.locator(".report-tiles .value").allTextContents()).map((text) => text.replace(/\D/g, ""));
  assert.deepEqual(await digits(page), await digits(sue.page));
  assert.ok(await page.locator("main").evaluate((main) => main.scrollWidth <= main.clientWidth), "the page fits a phone");
  await look(page, "reports-phone");
  await page.close();
}

async function states(sue, node) {
  const { page } = sue;
  const shows = async (query, text) => {
    await page.goto(`${node.staff}/reports?${query}`);
    await page.getByText(text).filter({ visible: true }).waitFor();
  };
  await shows("tab=satisfaction&from=2001-01-01&to=2001-01-31", "No activity in this period");
  await shows("from=2001-01-01&to=2001-01-31", "Where customers wait");
  await shows("from=2001-01-31&to=2001-01-01", "The last day is before the first day");
  await shows("zone=Mars/Olympus", "unknown time zone");
  await shows("unit=elsewhere", "You do not have access");

  // This node is healthy, so the remaining responses are simulated.
  const reports = /\/v1\/statistics\?/;
  await page.route(reports, (route) => route.fulfill({ status: 503, json: { code: "busy" } }));
  await shows("", "This page keeps trying");
  await page.route(reports, async (route) => {
    await route.fulfill({ json: { ...(await (await route.fetch()).json()), backfilling: true } });
  });
  await page.getByText("Earlier conversations are still being added").waitFor();
  await page.getByText("The last 15 minutes are provisional").waitFor();

  // As for the days that release 0.5.0 has counted.
  await page.route(reports, async (route) => {
    const text = await (await route.fetch()).text();
    await route.fulfill({ json: JSON.parse(text, (key, value) => (["classified", "received"].includes(key) ? 0 : value)) });
  });
  await shows("", "holdfast statistics rebuild");
  assert.equal(await sue.tile("received").locator(".value").textContent(), "–");
  await page.unrouteAll({ behavior: "ignoreErrors" });
}

/** An agent opens a supervisor's link to a colleague's figures. */
async function agentView(agent, node, api) {
  const { rows } = await api.report({ ...PERIOD, of: "agent" });
  const [own, colleague] = rows.filter(({ id, metrics }) => id !== "sue" && metrics.handled > 0);
  await agent.open(node.staff, own.id, PASSWORD, { ...PERIOD, tab: "queues", agent: colleague.id });
  assert.deepEqual(await agent.page.locator(".report-tabs a").allTextContents(), ["My figures", "Satisfaction"]);
  assert.deepEqual(await agent.card("Agent performance").getByRole("rowheader").allTextContents(), [own.name]);
  await agent.compare(await Api.signIn(node.staff, own.id, PASSWORD), "agents", PERIOD);
  await agent.page.getByRole("button", { name: "Download" }).click();
  await agent.page.getByRole("button", { name: "Agent table: CSV" }).waitFor();
  assert.equal(await agent.page.getByRole("button", { name: "Conversations: CSV" }).count(), 0);
  await look(agent.page, "reports-agent");
}

async function wallboard({ page }, node, api) {
  await page.goto(`${node.staff}/watch/wall`);
  const shown = (metric) => page.locator(`.today [data-metric="${metric}"] dd`).textContent();
  let metrics;
  await until("the wallboard shows today's report", 30_000, async () => {
    const offered = Number(await shown("offered"));
    ({ metrics } = (await api.report({ from: daysAgo(0), to: daysAgo(0) })).total);
    return offered > 0 && offered === metrics.offered;
  });
  for (const metric of ["answered", "service_level", "asa"]) {
    assertShows((await shown(metric)).split(", ")[0], metrics[metric], `the wallboard's ${metric}`);
  }
  await page.locator(".today").getByText("Sample data").waitFor();
  await look(page, "reports-wallboard");
}

test("reports and the wallboard", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-data", "--sample-conversations", "500", "--sample-days", "9"]);
  const api = await backfilled(node);
  // Just after midnight, the sample data has nothing for today. This service queues at any hour.
  await (await Caller.come(node, "Kim", "Is anyone there?", { service: "support" })).leave();
  const sue = new ReportsPage(await person(), "Sue");
  await sue.open(node.staff, "sue", PASSWORD, PERIOD);
  await everyTab(sue, api);
  await overview(sue, api);
  await downloads(sue, api);
  await drillDown(sue, api);
  await sharedLink(sue, await choices(sue, api));
  await states(sue, node);
  const agent = new ReportsPage(await person(), "Agent");
  await agentView(agent, node, api);
  await wallboard(sue, node, api);
  assert.deepEqual([...sue.errors, ...agent.errors], []);
});
