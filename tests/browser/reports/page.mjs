// Drives /reports, and compares what it shows with the API.

import assert from "node:assert/strict";
import { until } from "../support/node.mjs";
import { Agent } from "../support/pages.mjs";

/** The tabs, with the dimension of their tables, and whether the tiles show the table's total. */
export const TABS = {
  overview: { of: "channel" },
  queues: { of: "queue" },
  agents: { of: "agent" },
  bots: { of: "bot", tilesFromTable: true },
  channels: { of: "channel" },
  satisfaction: { of: "queue" },
  tags: { of: "tag" },
};

/** The staff API, as one user. */
export class Api {
  static async signIn(staff, agent, password) {
    const api = Object.assign(new Api(), { staff });
    const body = JSON.stringify({ agent, password, device: "reports-test" });
    api.token = (await api.json("sign-in", {}, { method: "POST", body })).token;
    return api;
  }

  /** Waits out temporary errors. */
  fetch(path, query = {}, request = {}) {
    const headers = { "Content-Type": "application/json", ...(this.token && { Authorization: `Bearer ${this.token}` }) };
    return until(`a response from ${path}`, 60_000, async () => {
      const response = await fetch(`${this.staff}/v1/${path}?${new URLSearchParams(query)}`, { headers, ...request });
      if ([429, 503].includes(response.status)) return null;
      if (!response.ok) assert.fail(`${path}: ${response.status} ${await response.text()}`);
      return response;
    });
  }

  async json(path, query, request) {
    return (await this.fetch(path, query, request)).json();
  }

  report(query) {
    return this.json("statistics", query);
  }
}

/** Whether English text such as "1,765", "66.2%" or "6 min 12 s" is the value, rounded to the digits that it shows. */
export function assertShows(text, value, what) {
  const message = `${what}: the page shows ${text}, and the API returns ${value}`;
  if (value === null || text === "–") return assert.ok(value === null && text === "–", message);
  const plain = text.replaceAll(",", "");
  const [time, hours = 0, minutes = 0, seconds = 0] = plain.match(/^(?:(\d+) h ?)?(?:(\d+) min ?)?(?:(\d+) s)?$/) ?? [];
  if (time)
    return assert.ok(Math.abs(hours * 3600 + minutes * 60 + Number(seconds) - value / 1000) <= (hours ? 30 : 0.5), message);
  const shown = Number(plain.replace("%", ""));
  const scaled = plain.endsWith("%") ? value * 100 : value;
  const digits = plain.match(/\.(\d+)/)?.[1].length ?? 0;
  assert.ok(Math.abs(shown - scaled) <= 0.500001 / 10 ** digits, message);
}

/** The page has no value for a longest wait where nobody waited, or in a row that has only a backlog. */
const shownValue = (row, metric) =>
  !row || (metric === "longest_wait" && row.metrics.average_wait === null) ? null : row.metrics[metric];

/** Runs in the page: each element's metric, row and figure, without the text for screen readers. */
const readFigures = (elements) =>
  elements.map((element) => ({
    metric: element.dataset.metric,
    id: element.closest("tr")?.dataset.id,
    text: element.querySelector(".value").textContent.split(", ")[0],
  }));

export class ReportsPage extends Agent {
  async open(staff, agent, password, query = {}) {
    await this.signIn(`${staff}/reports?${new URLSearchParams(query)}`, agent, password, { ready: false });
    await this.loaded();
  }

  /** Waits until the report matches the address. */
  async loaded() {
    await this.page.evaluate(() => new Promise((done) => requestAnimationFrame(done)));
    await this.page.locator('.report-body[aria-busy="false"]').waitFor();
  }

  async tab(name) {
    await this.page
      .locator(".report-tabs")
      .getByRole("link", { name: new RegExp(`^${name === "queues" ? "teams" : name}$`, "i") })
      .click();
    await this.loaded();
  }

  async choose(label, value) {
    await this.page.getByRole("combobox", { name: label, exact: true }).selectOption(value);
    await this.loaded();
  }

  card(name) {
    return this.page.getByRole("region", { name });
  }

  tile(metric) {
    return this.page.locator(`.report-tiles [data-metric="${metric}"]`);
  }

  /** Compares the tiles, tables and breakdowns of the open tab with the API. Returns the number of figures. */
  async compare(api, tab, query) {
    const { of, tilesFromTable } = TABS[tab];
    const table = await api.report({ ...query, of });
    const { total } = tilesFromTable ? table : await api.report(query);
    const inPeriod = ({ metric }) => !["target", "share", "backlog", "oldest_wait"].includes(metric);
    const tiles = (await this.page.locator(".report-tiles [data-metric]").evaluateAll(readFigures)).filter(inPeriod);
    for (const { metric, text } of tiles) assertShows(text, shownValue(total, metric), `${tab}, tile ${metric}`);

    const all = await this.page.locator(".report-card > .scroller td[data-metric]").evaluateAll(readFigures);
    const cells = all.filter(inPeriod);
    for (const { metric, id, text } of cells) {
      if (id === "") {
        const rest = table.rows.reduce((left, { metrics }) => left - metrics[metric], total.metrics[metric]);
        if (text) assertShows(text, rest, `${tab}, remainder, ${metric}`);
        continue;
      }
      const footer = of === "tag" ? table.total : total;
      const row = id === undefined ? footer : table.rows.find((one) => one.id === id);
      const value = metric in total.metrics ? shownValue(row, metric) : total.breakdowns[metric][id];
      assertShows(text, value, `${tab}, ${id ?? "total"}, ${metric}`);
    }
    const first = cells.find(({ metric }) => metric in total.metrics)?.metric;
    for (const { id } of table.rows.filter(({ metrics }) => metrics[first])) {
      assert.ok(
        cells.some((cell) => cell.id === id),
        `${tab} lacks the row ${id}`,
      );
    }
    return tiles.length + cells.length;
  }

  /** Switches a chart to its table, and returns its figures. */
  async chartFigures(name) {
    await this.card(name).getByRole("button", { name: "Table" }).click();
    await this.card(name).getByRole("table").waitFor();
    return this.card(name).locator("td[data-metric]").evaluateAll(readFigures);
  }
}
