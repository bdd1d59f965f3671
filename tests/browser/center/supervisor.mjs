// Routing reasons, overdue replies, takeover, agent states and contact search on the
// supervisor's pages, in Chromium.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { IS_BRIEF, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { test } from "../support/fixtures.mjs";
import { DeskUser } from "./setup.mjs";

const KEY = `hk_${"7".repeat(64)}`;
const DEMO = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
const CENTER = `${DEMO.replace("[agent.ann]", "[agent.ann]\nskills = { billing = 4 }")}
[key.crm]
key_sha256 = "${createHash("sha256").update(KEY).digest("hex")}"
roles = ["supervisor"]
units = ["demo"]
[skill.billing]
[service.billing]
unit = "demo"
queue = "sales"
flow = "billing"
first_reply = "1s"
[[flow.billing]]
step = "agent"
queue = "sales"
skills = { billing = 3 }
overflow = [{ queue = "support", after = "10m" }]
`;

let node;

async function story(person) {
  const [ann, ben] = [await DeskUser.arrive(await person(), node, "ann"), await DeskUser.arrive(await person(), node, "ben")];
  await ben.setReady(true);
  const sue = new DeskUser(await person(), "Sue");
  const { page } = sue;
  await sue.signIn(`${node.staff}/watch`, "sue", "holdfast-demo", { ready: false });
  const customer = await Caller.come(node, "Leyla", "My bill", {
    service: "billing",
    contact: { name: "Leyla Demir", phone: "+49 30 1234567" },
  });
  const act = (name) => sue.button(name, sue.panel()).click();

  console.log("supervisor: an overdue reply, and why the customer is still waiting");
  await page.getByRole("alert").filter({ hasText: "missed its reply deadline" }).waitFor();
  await look(page, "center-watch");
  await page.getByRole("link", { name: "Show", exact: true }).click();
  await sue.row(/Leyla.*Overdue/).click();
  await act("Why?");
  await sue.dialog().getByText("Lacks the required skills").waitFor();
  assert.match(await sue.dialog().textContent(), /Why still waiting.*Billing 3.*Expands to .?Support.*Unavailable/);
  await look(page, "center-why-waiting");
  await page.keyboard.press("Escape");

  console.log("supervisor: an agent's state, and why that agent was chosen");
  await page.goto(`${node.staff}/watch`);
  await page.getByRole("button", { name: /^Actions for .?Ann/ }).click();
  await sue.button("Set available").click();
  await ann.accept();
  await page.getByRole("link", { name: "Open conversations" }).click();
  await sue.row(/Leyla.*Ann/).click();
  await act("Why?");
  await sue
    .dialog()
    .getByText(/^Accepted/)
    .waitFor();
  assert.match(await sue.dialog().textContent(), /Why this agent.*Ann.*Billing 4.*Skipped .?Ben/);
  await look(page, "center-why-agent");
  await page.keyboard.press("Escape");

  console.log("supervisor: takeover");
  await act("Take over");
  await sue.phase("open");
  await page.goto(`${node.staff}/watch?monitor=${customer.session}`);
  await page.getByText("This conversation is assigned to you").waitFor();
  await ann.phase("done");
  await page.locator(".seat textarea").fill("Sue here");
  await page.keyboard.press("Enter");
  await page.locator(".seat .log:not(.pending)").getByText("Sue here").waitFor();
  assert.ok((await customer.texts()).includes("Sue here"));
  await page.getByRole("alert").filter({ hasText: "missed its reply deadline" }).waitFor({ state: "detached" });

  console.log("supervisor: contact search in the history");
  await page.goto(`${node.staff}/?view=all`);
  await page.getByLabel("Search conversations").fill("demir");
  await page.keyboard.press("Enter");
  await page.getByRole("list", { name: "Contacts" }).getByText("Leyla Demir").waitFor();
  await look(page, "center-history");
  await page.getByRole("list", { name: "Contacts" }).getByRole("button").click();
  await sue
    .dialog()
    .getByRole("button", { name: /Sales|Billing/ })
    .click();
  await page.locator(".sheet").getByText("Sue here").waitFor();
  await sue.side().getByText("+49301234567").waitFor();
  await look(page, "center-history-contact");
  await mergeWithChosenValues(sue);
  assert.deepEqual([...sue.errors, ...ann.errors], []);
}

/** Only a supervisor sees the attributes of both contacts, and can choose between them. */
async function mergeWithChosenValues(sue) {
  console.log("supervisor: a merge keeps the chosen values");
  const api = async (method, where, body, headers) => {
    const response = await fetch(`${node.staff}/v1/contacts${where}`, {
      method,
      headers: { Authorization: `Bearer ${KEY}`, "Content-Type": "application/json", ...headers },
      body: body && JSON.stringify(body),
    });
    assert.ok(response.ok, `${method} ${where}: ${response.status}`);
    return response.json();
  };
  const own = await sue.side().locator(".contact-profile").getAttribute("data-contact");
  const { version } = await api("GET", `/${own}`);
  const email = { kind: "email", value: "leyla@example.com" };
  const edit = { id: "edit", set: { city: "Ulm", plan: "Basic" }, add_identifiers: [email] };
  await api("PATCH", `/${own}`, edit, { "If-Match": `${version}` });
  const identifiers = [{ kind: "customer", value: "4711" }];
  const { contact_id: other } = await api("POST", "", { id: "other", identifiers, attributes: { city: "Bonn", plan: "Gold" } });
  await api("PATCH", `/${other}`, { id: "twin", add_identifiers: [email] }, { "If-Match": "1" });

  await sue.page.reload();
  await sue.page.getByRole("button", { name: /^Merge: / }).click();
  const dialog = sue.page.getByRole("dialog", { name: "Merge contacts" });
  await dialog.getByRole("radio", { name: "Bonn" }).check();
  await look(sue.page, "center-merge-values");
  await sue.button("Merge", dialog).click();
  await sue.page.getByRole("button", { name: /^Split: / }).waitFor();
  const merged = await api("GET", `/${other}`);
  assert.deepEqual([merged.contact_id, merged.attributes], [own, { city: "Bonn", plan: "Basic" }]);
}

test.skip(IS_BRIEF, "a long walkthrough; needs FULL_SWEEPS=1");

test("routing reasons and takeover", async ({ startNode, person }) => {
  node = await startNode(CENTER);
  await story(person);
});
