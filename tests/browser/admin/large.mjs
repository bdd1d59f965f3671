// Usage: node admin/large.mjs BINARY
// With 5,000 agents, the console's documents and responses stay small. The times are reported, not asserted.

import assert from "node:assert/strict";
import { withBrowser } from "../support/browser.mjs";
import { Cluster, SHOP } from "../support/cluster.mjs";
import { Admin, account } from "./support.mjs";

const AGENTS = 5000;
const ELEMENTS_MAX = 2000;
/** Without the schema, which does not grow with the configuration. */
const RESPONSE_MAX = 50_000;
/** The first version adds every agent, so the server cuts its list of changes and its diff. */
const FIRST_VERSION_MAX = 400_000;

const many = (count, table) => Array.from({ length: count }, (_, index) => table(String(index).padStart(4, "0"))).join("");
const CENTER = [
  SHOP,
  "[privacy]\n",
  account("ann", "admin"),
  many(AGENTS - 1, (number) => account(`user-${number}`, "agent")),
  many(200, (number) => `[queue.team-${number}]\nunit = "shop"\n`),
].join("");

await Cluster.run(CENTER, (cluster) =>
  withBrowser("console-large", async (person) => {
    const page = await person();
    const [sizes, firstVersionSizes] = [[], []];
    page.on("response", (response) => {
      if (!/\/v1\/(?!admin\/config\/schema)/.test(response.url())) return;
      const size = response.body().then(
        ({ length }) => length,
        () => 0,
      );
      (response.url().endsWith("/versions/1") ? firstVersionSizes : sizes).push(size);
    });
    const ann = await Admin.open(page, cluster.staff, "ann");
    page.setDefaultTimeout(60_000);
    const figures = [];
    const step = async (name, action) => {
      const start = performance.now();
      await action();
      const elements = await page.locator("*").count();
      assert.ok(elements < ELEMENTS_MAX, `${name}: ${elements} elements`);
      figures.push(`${name} ${Math.round(performance.now() - start)} ms (${elements} elements)`);
    };
    const link = (name) => page.getByRole("link", { name, exact: true });

    await step("overview", () => page.getByRole("heading", { name: "Overview" }).waitFor());
    await step("list", () => ann.go("Agents").then(() => link("user-0098").waitFor()));
    await step("next page", () => ann.press("Next").then(() => link("user-0198").waitFor()));
    await step("search", () =>
      ann
        .field("Search")
        .fill("4321")
        .then(() => link("user-4321").waitFor()),
    );
    await step("form", () =>
      link("user-4321")
        .click()
        .then(() => ann.form()),
    );
    await step("queue search", () =>
      ann
        .field("Search Teams")
        .fill("0177")
        .then(() => ann.select("Teams", "Team 0177")),
    );
    await step("validation", () => ann.checked());
    await step("apply", () => ann.apply(2));
    await step("first version", async () => {
      await ann.go("Versions");
      await link("Version 1").click();
      await ann.press("Show as text");
      await page.getByText("Further lines are not shown").waitFor();
    });

    const largest = Math.max(...(await Promise.all(sizes)));
    const first = Math.max(...(await Promise.all(firstVersionSizes)));
    assert.ok(largest < RESPONSE_MAX, `a response has ${largest} bytes`);
    assert.ok(first < FIRST_VERSION_MAX, `the first version has ${first} bytes`);
    assert.deepEqual((await cluster.ask("staff", "/v1/admin/config/agent/user-4321")).values.queues, ["desk", "team-0177"]);
    assert.deepEqual(ann.errors, []);
    console.log(
      `the console with ${AGENTS} agents: ok; first version ${first} bytes, others up to ${largest}; ${figures.join(", ")}`,
    );
  }),
);
