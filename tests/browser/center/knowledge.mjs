// A team imports articles. The bot answers one customer and hands another over, agents use assist while the model
// works and while it hangs, and an unanswered question becomes an article.

import assert from "node:assert/strict";
import { expect } from "@playwright/test";
import { Admin, account, PASSWORD } from "../admin/support.mjs";
import { serve } from "../flows/outside.mjs";
import { look } from "../support/browser.mjs";
import { SHOP } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { Agent, Customer } from "../support/pages.mjs";

const MARKUP = "<img src=x onerror=alert()>";
const SUMMARY = `Uta asks about gift wrapping. ${MARKUP}`;
const QUESTION = "Gibt es Geschenkpapier?";
const FILES = {
  "returns.md": `---\nquestions: [How do I return an item?]\n---\n# Returns\nYou have **30 days**. \`${MARKUP}\``,
  "faq.csv":
    "Title;Text;Internal\nShipping;Pay to DE89 3704 0044 0532 0130 00.;no\nLate returns;Accept an item for 45 days.;perhaps\n",
  "broken.json": "[{",
};
const TRANSLATIONS = { [QUESTION]: "Is there gift wrap?", "Yes, write to {{1}}": "Ja, schreiben Sie an {{1}}" };

const press = (within, name) => within.getByRole("button", { name, exact: true }).click();
const shows = (within, text) => within.getByText(text).first().waitFor();
const holds = (field, value) => expect(field).toHaveValue(value, { timeout: 15_000 });

function complete([system, ...history]) {
  if (system.content.startsWith("Summarize")) return SUMMARY;
  if (system.content.startsWith("Translate")) return TRANSLATIONS[history[0].content] ?? "(translated)";
  return "You have 30 days [1].";
}

async function setUp(admin, staff) {
  const { page } = admin;
  await page.goto(`${staff}/admin?section=service&name=support`);
  await page.locator(".admin-sheet").getByText("Automation", { exact: true }).click();
  await admin.field("Answer bot").check();
  await admin.apply(2);
  await admin.find("Articles");
  await press(page, "Import");
  await page.getByLabel("Remove all articles").check();
  const files = Object.entries(FILES).map(([name, text]) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) }));
  await page.locator("input[type=file]").first().setInputFiles(files);
  await shows(page.getByRole("alert"), /Nothing was changed.*broken.json: invalid JSON/s);
  await page.getByLabel("Remove all articles").uncheck();
  await press(page, "Show changes");
  for (const text of ["1 skipped", "Late returns Internal", "a part of the text masked"]) await shows(page, text);
  await shows(page, /row 3 it is internal, because .Internal: perhaps. is not understood/);
  await look(page, "articles-import");
  await press(page, "Apply 3 changes");
  await shows(page, "3 changes are active as version 1");
}

async function assist(ann, uta) {
  const { page } = ann;
  await page.getByLabel("Translate incoming").check();
  await shows(ann.log(), "Is there gift wrap?");
  await ann.write("Yes, write to gifts@example.com");
  await press(page, "Translate to");
  await press(page, "Send translation");
  await uta.sees("Ja, schreiben Sie an gifts@example.com");
  await shows(ann.log(), "Before translation: Yes, write to");
  await uta.say("How do I return an item?");
  const articles = page.getByRole("region", { name: "Articles" });
  await articles.getByText("Late returns").click();
  assert.equal(await articles.getByRole("button").count(), 0);
  await ann.write("Gladly.");
  await press(page, "Draft a reply");
  await shows(page.getByRole("region", { name: "Draft" }), "Quelle: Returns");
  await look(page, "desk-assist");
  await press(page, "Insert into reply");
  await holds(ann.box(), /^Gladly.\n\nYou have 30 days/);
  await ann.box().fill("");
}

async function writeMissingArticle(page, staff) {
  await expect(async () => {
    await page.goto(`${staff}/reports?tab=bots&range=today`);
    await page.getByText(QUESTION).waitFor({ timeout: 4_000 });
  }).toPass({ timeout: 60_000 });
  for (const text of ["Handed over by the bot", /cover closed conversations only \(\d+\)/]) await shows(page, text);
  await page.getByText(QUESTION).scrollIntoViewIfNeeded();
  await look(page, "reports-unanswered");
  await page.getByRole("link", { name: "Write an article" }).click();
  await holds(page.getByLabel("Example questions"), QUESTION);
  await page.getByLabel(/^Title/).fill("Gift wrap");
  await page.getByLabel(/^Text/).fill(`It is **free**. ${MARKUP}`);
  await shows(page.getByRole("region", { name: "Preview" }), `It is free. ${MARKUP}`);
  await press(page, "Save");
  await shows(page, "Saved.");
  await look(page, "articles");
}

test("articles, the answer bot and agent assist", async ({ startNode, person }) => {
  let state = "working";
  const model = await serve(
    ({ messages }) => ({ working: { choices: [{ message: { content: complete(messages) } }] }, failing: 400 })[state],
  );
  const node = await startNode(
    `${SHOP}assist = true\nassist_model = "chat"\n[model.chat]\nurl = "${model}"\nmodel = "m"\nanswer_within = "5m"\n` +
      `${account("sue", "admin", "supervisor", "agent")}${account("ann", "agent")}`,
  );
  const sue = await Admin.open(await person(), node.staff, "sue");
  await setUp(sue, node.staff);

  const kim = new Customer(await person({ width: 400, height: 720 }), "Kim");
  await kim.begin(node.public, "Kim", "How do I return an item?", { hasHome: true });
  await press(kim.page, "Returns");
  await kim.sees(`You have 30 days. ${MARKUP}`);
  await look(kim.page, "widget-answer");
  await press(kim.page, "Yes");
  await shows(kim.log(), "I am glad I could help");

  const ann = new Agent(await person(), "Ann");
  await ann.signIn(node.staff, "ann", PASSWORD);
  const uta = new Customer(await person(undefined, { locale: "de" }), "Uta");
  uta.box = () => uta.page.locator(".composer textarea");
  await uta.page.goto(`${node.public}/chat?service=support`);
  await press(uta.page, "Nachricht schreiben");
  await uta.page.getByLabel("Ihr Name").fill("Uta");
  await uta.page.getByLabel("Ihre Frage").fill(QUESTION);
  await uta.page.locator("button[type=submit]").click();
  await press(uta.page, "Mitarbeiter sprechen");
  await ann.accept();
  await assist(ann, uta);

  await sue.page.goto(node.staff);
  await sue.page.locator('#ready[aria-pressed="false"]').click();
  await press(ann.page, "Transfer");
  await holds(ann.page.locator("[name=word]"), SUMMARY);
  await ann.page.locator("[name=target]").fill("sue");
  await ann.page.locator("form.transfer").evaluate((form) => form.requestSubmit());
  await sue.accept();
  await shows(sue.log(), SUMMARY);

  state = "failing";
  await sue.write("Anything else?");
  await press(sue.page, "Translate to");
  await shows(sue.page, "The model gave no usable result");
  assert.equal(await sue.draft(), "Anything else?");
  state = "hung";
  await press(sue.page, "Draft a reply");
  await sue.box().fill("Bis bald");
  await sue.page.keyboard.press("Enter");
  await uta.sees("Bis bald");
  assert.ok((await uta.messages()).every(({ text }) => !/Anything else|Yes, write/.test(text)));
  await press(uta.page, "Menü");
  await press(uta.page, "Chat beenden");
  await shows(sue.page.locator(".conclude"), "Waiting for the model");
  await sue.page.locator(".conclude [type=submit]").click();
  await sue.page.locator(".conclude").waitFor({ state: "hidden" });

  await writeMissingArticle(sue.page, node.staff);
  const max = new Customer(await person(), "Max");
  await max.begin(node.public, "Max", QUESTION, { hasHome: true });
  await press(max.page, "Gift wrap");
  await press(sue.page, "Versions");
  await press(sue.page, "Compare");
  await press(sue.page, "Restore version 1");
  await shows(sue.page, "3 articles");
  assert.deepEqual(
    [sue, ann, kim, uta].flatMap(({ errors }) => errors),
    [],
  );
});
