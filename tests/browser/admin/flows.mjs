// An admin builds and tries a flow without seeing TOML or a key.
// With INSPECT_ALL=1, every view is checked with axe and photographed, and not only the editor.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { activate } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { until } from "../support/node.mjs";
import { Admin, account, LAPTOP } from "./support.mjs";

const CENTER = `${SHOP}${account("ann", "admin")}
[queue.billing]
unit = "shop"
[hours.office]
zone = "UTC"
open = ["mon-fri 09:00-17:00"]
[privacy]

# Approved by marketing
[[flow.main]]
step = "hello"
say = "Hello {{ nick }}!" # keep it short
`;

async function open(page, node) {
  const ann = await Admin.open(page, node.staff, "ann");
  page.on("response", (response) => response.status() >= 400 && ann.errors.push(`${response.status()} ${response.url()}`));
  return ann;
}

/** Collects the findings of a view, so that one run reports those of all. */
const collect = (ann, check) => check.catch((error) => ann.errors.push(error.message));
const view = (ann, name) => collect(ann, ann.checkpoint(name));

/** Presses a button with the keyboard. */
const enter = (ann, name) => activate(ann.page, name);

async function addStep(ann, place, kind) {
  await enter(ann, `Add a step ${place}`);
  await enter(ann, kind);
  await expect(ann.page.getByRole("heading", { level: 2, name: kind })).toBeFocused();
}

async function buildBranches(ann) {
  await ann.edit("Flows", "main");
  await expect(ann.field("Message")).toHaveValue("Hello [Customer's name]!");
  await ann.field("Message").fill("");
  await ann.page.getByText("Fill in this field.").waitFor();
  await ann.field("Message").fill("Welcome,");
  await ann.field("Add a placeholder to Message").selectOption("[Customer's name]");
  await addStep(ann, "after step 1", "Question");
  await ann.field("Save the answer as").fill("topic");
  await addStep(ann, "for “An order” of step 2", "Team");
  await ann.field("Team").selectOption("desk");
  await addStep(ann, "for “An invoice” of step 2", "Team");
  await ann.field("Team").selectOption("billing");
  await enter(ann, "Remove step");
  await enter(ann, "Undo");
  await enter(ann, /^2\. Question/);
  await ann.field("Answer 2").fill("");
  await ann.page.keyboard.type("A bill");
  await ann.checked();
}

async function tryBranches(ann) {
  const shows = (text) => ann.page.getByRole("log").getByText(text).waitFor();
  await enter(ann, "Start the trial");
  await shows("Welcome, Maria");
  await ann.field("Write as the customer").fill("an order, please");
  await ann.page.keyboard.press("Enter");
  await shows("Waiting for the team Desk");
  await enter(ann, "Agent accepts");
  await enter(ann, "Agent finishes");
  await shows("The chat has ended");
  await enter(ann, "Restart");
  await enter(ann, "A bill");
  await ann.field("Question").fill("What is it about?");
  await shows("What is it about?");
  await shows("Waiting for the team Billing");
}

test("a flow with a question and two branches", async ({ startNode, person }) => {
  const node = await startNode(CENTER);
  const ann = await open(await person(LAPTOP), node);
  await buildBranches(ann);
  await tryBranches(ann);
  await ann.page.mouse.move(0, 0);
  await ann.seesNoKeys();
  await collect(ann, ann.inspect("flow-editor"));
  await enter(ann, "Not used by a service yet");
  await ann.page.getByRole("checkbox", { name: "Support" }).press("Space");
  await ann.page.keyboard.press("Escape");
  await ann.apply(2);
  const customer = await Caller.come(node, "Kim", "A bill");
  await until("a real customer is asked", 15_000, async () => String(await customer.texts()).includes("What is it about?"));
  await ann.press("Text");
  await expect(ann.field("Steps as TOML")).toHaveValue(
    /^# Approved by marketing\n.*\n.*\nsay = "Welcome, {{ nick }}" # keep it short/,
  );

  await ann.go("Flows");
  await ann.page.getByRole("button", { name: "Bot first", disabled: true }).waitFor();
  await view(ann, "flow-templates");
  for (const template of ["Closed notice", "Email address first", "Custom survey", "Route by topic"])
    await ann.create("Flows", template, template);
  await enter(ann, "Add a step at the start");
  await view(ann, "flow-add");
  await enter(ann, "Condition");
  await addStep(ann, "for “Then” of step 1", "Tags and data");
  await addStep(ann, "after the chat", "Wait");
  await enter(ann, /^\d+\. Team Desk/);
  await enter(ann, "More options");
  await ann.checked();
  await view(ann, "flow-queue");
  assert.deepEqual(ann.errors, []);
});

test("the answer bot's switch adds its step to the service's flow, and removes it", async ({ startNode, person }) => {
  const center = CENTER.replace(SHOP, `${SHOP}flow = "main"\nanswer_bot = true\n`);
  const node = await startNode(`${center}[[flow.main]]\nstep = "agents"\nqueue = "desk"\n`);
  const ann = await open(await person(LAPTOP), node);
  await ann.edit("Services", "support");
  await ann.page.getByRole("button", { name: "Automation" }).click();
  for (const isOn of [true, false, true]) await ann.field("Answer bot").setChecked(isOn);
  await ann.checked();
  await view(ann, "service-answer-bot");
  await ann.apply(2);
  const customer = await Caller.come(node, "Kim", "Hello");
  await until("the bot replies", 15_000, async () => String(await customer.texts()).includes("automated assistant"));

  await ann.edit("Services", "support");
  await ann.page.getByRole("button", { name: "Automation" }).click();
  await expect(ann.field("Answer bot")).toBeChecked();
  await ann.field("Answer bot").uncheck();
  await ann.apply(3);
  await ann.edit("Flows", "main");
  await ann.press("Text");
  await expect(ann.field("Steps as TOML")).toHaveValue(/# keep it short\s+\[\[flow.main]]\nstep = "agents"/);
  assert.deepEqual(ann.errors, []);
});
