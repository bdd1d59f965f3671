// A desk in a center whose colleagues exceed one page, in Chromium.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { hold, LAPTOP, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const account = (name, nick) =>
  `[agent.${name}]\nnick = "${nick}"\nunits = ["u"]\nroles = ["agent", "supervisor"]\nqueues = ["q"]\n${/password_hash = ".*"/.exec(DEMO)[0]}\n`;
const CENTER = `unit.u.title = "Shop"
queue.q = { unit = "u", pull = true }
service.support = { unit = "u", queue = "q", async = true, inbox = true }
service.live = { unit = "u", queue = "q" }
${Array.from({ length: 150 }, (_, n) => account(`m${n}`, `Maria Zoeller ${n}`)).join("")}
${account("ann", "Ann")}${account("zu", "Maria Zuñiga")}${account("zoe", "Zoë")}${account("y1", "Yan")}${account("y2", "Yan")}`;

test("a desk searches the colleagues of a large center", async ({ startNode, person }) => {
  const [node, page] = await Promise.all([startNode(CENTER), person(LAPTOP)]);
  const inspect = (name) => process.env.INSPECT_ALL && look(page, `colleagues-${name}`, { phone: false });
  const [requests, sockets] = [[], []];
  page.on("request", (request) => requests.push(request.url().replace(`${node.staff}/v1/`, "")));
  await page.routeWebSocket(/agents\/me\/ws/, (socket) => {
    socket.connectToServer();
    sockets.push(socket);
  });
  // Without jitter, a reconnecting desk reloads at once.
  const reconnect = async () => {
    await page.evaluate(() => (Math.random = () => 0));
    const [response] = await Promise.all([
      page.waitForResponse(/choices.*unless=/),
      ...sockets.splice(0).map((socket) => socket.close()),
    ]);
    return response.status();
  };
  const [rosa, maria] = await Promise.all([Caller.come(node, "Rosa", "Hello"), Staff.signIn(node, "m0")]);
  const { session } = rosa;
  // A snoozed chat continues in the inbox.
  for (const act of ["pull", "park"]) await maria.call("POST", `sessions/${session}/${act}`, {});
  await rosa.say("Any news?");
  const ann = await DeskUser.arrive(page, node, "ann");
  await page.goto(`${node.staff}/?open=${session}`);

  await test.step("a typed mention finds a colleague with a common first name", async () => {
    await page.getByRole("radio", { name: "Internal note" }).check();
    await ann.box().fill("@Maria Zuniga please look");
    await page.getByText(/Notifies \W?Maria Zuñiga/).waitFor();
    await ann.box().fill("");
  });

  await test.step("Enter waits for the search", async () => {
    const release = await hold(page, /q=zoe/);
    const field = page.getByLabel("Find a colleague or team");
    await page.locator(".assign").click();
    await Promise.all([page.waitForRequest(/q=zoe/), field.fill("zoe")]);
    await field.press("Enter");
    release();
    await page.getByRole("button", { name: "Zoë" }).waitFor();
    await inspect("assign");
    await field.press("Enter");
    await expect(page.locator(".assign")).toHaveText("Zoë");
  });

  await test.step("the monitor finds an agent", async () => {
    await page.goto(`${node.staff}/watch`);
    await page.getByLabel("Find by name").fill("nobody");
    await page.getByText("No matches").waitFor();
    await page.getByLabel("Find by name").fill("ann");
    await expect(page.locator(".agents li")).toHaveText([/Ann/]);
    await inspect("monitor");
  });

  await test.step("names are looked up, and a reconnect downloads nothing", async () => {
    await page.goto(`${node.staff}/?view=team&open=${session}`);
    await expect(page.locator(".assign")).toHaveText("Zoë");
    assert.equal(await reconnect(), 204);
    assert.deepEqual(
      requests.filter((path) => ["choices", "workbins"].includes(path)),
      [],
    );
  });

  await test.step("the board and the pickers work after a reconnect", async () => {
    await reconnect();
    await Caller.come(node, "Tom", "Hello", { service: "live" });
    await page
      .getByText(/1 in queue/)
      .first()
      .waitFor();
    await ann.button("Filter").click();
    const field = page.getByRole("combobox", { name: "Agent" });
    await field.fill("yan");
    await expect(page.getByRole("option", { name: "Yan" })).toHaveText(["Yan (y1)", "Yan (y2)"]);
    await page.getByRole("option", { name: "Yan (y1)" }).click();
    await expect(page).toHaveURL(/agent=y1/);
    await inspect("filter");
  });
});
