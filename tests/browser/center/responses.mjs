// A supervisor writes, changes and deletes standard responses on their page while an admin changes the file, and an
// agent answers with one.

import assert from "node:assert/strict";
import { readFile, writeFile } from "node:fs/promises";
import { Conversation } from "../flows/outside.mjs";
import { look } from "../support/browser.mjs";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Agent } from "../support/pages.mjs";

const [HASH] = /password_hash = ".*"/.exec(await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8"));
const staff = (name, role) =>
  `[agent.${name}]\nnick = "${name}"\nunits = ["shop"]\nroles = ["${role}"]\nqueues = ["desk"]\n${HASH}\n`;
const FILE = `# Agreed with the lawyers.
[response.greeting]
text = "Good morning"

[response.delivery]
units = ["shop"]
text = "When?"   # keep it short
content = { type = "list", items = [{ id = "a", title = "Monday" }] }
`;

test("the responses page", async ({ startCluster, person }) => {
  const cluster = await startCluster(SHOP + staff("sue", "supervisor") + staff("ann", "agent"));
  const shown = async () => (await cluster.command(["responses", "show"])).stdout;
  const apply = (text) =>
    writeFile(`${cluster.folder}/r.toml`, text).then(() => cluster.command(["responses", "apply", "r.toml"]));
  await apply(FILE);
  const page = await person();
  const press = (name) => page.getByRole("button", { name }).first().click();
  const save = (says) => press(/^Save$/).then(() => page.getByText(says).waitFor());
  const text = page.getByLabel("Text", { exact: true });
  await new Agent(page, "Sue").signIn(`${cluster.staff}/responses`, "sue", "holdfast-demo", { ready: false });

  await press(/^greeting/);
  await page.getByText("Only an admin can change it").waitFor();
  for (const agent of ["sue", "ann"]) {
    const { token } = await cluster.ask("staff", "/v1/sign-in", {
      token: null,
      body: { agent, password: "holdfast-demo", device: "program" },
    });
    const headers = { Authorization: `Bearer ${token}`, "If-Match": "1" };
    assert.equal((await fetch(`${cluster.staff}/v1/responses/entries?name=greeting`, { method: "DELETE", headers })).status, 403);
  }

  await press("New response");
  await page.getByLabel("Name").waitFor();
  assert.equal(await page.getByText("Available to").count(), 0, "the only unit is no choice");
  await page.getByLabel("Name").fill("delivery");
  await text.fill("It is on its way, {{ nick");
  await save("A response named delivery already exists");
  await page.getByLabel("Name").fill("Money <b>back</b>");
  await save(/text.: invalid template/);
  await text.fill("It is on its way, ");
  await press(/^Customer name$/);
  await page.keyboard.type(".");
  assert.equal(await text.inputValue(), "It is on its way, {Customer name}.");
  await page.getByLabel("Add a language").selectOption("de");
  await page.getByLabel("Text in German").fill('Ihr "Geld" kommt{, Customer name}{Customer phone|.}');
  await page.getByLabel("Shortcut").fill("/ref");
  // What was typed outlives the node and the page, and a change of another response is no conflict.
  await cluster.killAny();
  await page.reload();
  await text.waitFor();
  await apply(FILE.replace("morning", "day"));
  await save("Agents can use it now");
  await page.getByText("It is on its way, [Customer name].").waitFor();
  await look(page, "responses");

  const ann = new Agent(await person(), "Ann");
  await ann.signIn(cluster.staff, "ann", "holdfast-demo");
  const talk = await Conversation.begin(cluster, "support", {
    nick: "Kim",
    text: "Hallo",
    data: { "customer.language": "de" },
  });
  await ann.accept();
  await ann.say("/r");
  await ann.page.keyboard.press("Enter");
  await talk.comes({ text: 'Ihr "Geld" kommt, Kim.' });

  await press("Delete");
  await press("Delete for everyone");
  await page.getByText("Select a response").waitFor();
  await press(/^delivery/);
  await text.fill("Which day?");
  await apply((await shown()).replace("When?", "How soon?"));
  await save(/Another user changed this response: .*How soon/);
  await page.setViewportSize({ width: 420, height: 800 });
  await look(page, "responses-conflict");
  await save("Agents can use it now");
  assert.equal((await shown()).trim(), FILE.replace("morning", "day").replace("When?", "Which day?").trim());
});
