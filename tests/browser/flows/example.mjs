// The first flow of config/flows.example.toml in two browsers, with the bot of docs/integration/bots.md as it
// is printed there and a real mail server: bot, hand-over, standard responses, survey, one letter; then a
// message that is left for tomorrow.

import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { simpleParser } from "mailparser";
import { SMTPServer } from "smtp-server";
import { look } from "../support/browser.mjs";
import { listen } from "../support/cluster.mjs";
import { test } from "../support/fixtures.mjs";
import { freePorts, until } from "../support/node.mjs";
import { Agent, Customer } from "../support/pages.mjs";
import { Conversation, SECRET, serve } from "./outside.mjs";

const read = (file) => readFile(new URL(`../../../${file}`, import.meta.url), "utf8");
const RESPONSES = `
[response.terms]
text = "Here are our terms, {{ nick }}."
file = "terms.txt"
[response.delivery]
text = "When?"
content = { type = "list", items = [{ id = "a", title = "Monday" }, { id = "b", title = "Tuesday" }] }
`;

const [letters, calls] = [[], []];

/** Starts the bot, the CRM and the mail server, and returns the configuration that uses them. */
async function startSystems() {
  const [port] = await freePorts(1);
  const program = /```python\n(.*?)```/s.exec(await read("docs/integration/bots.md"))[1].replace("8000", port);
  const bot = spawn("python3", ["-c", program], { env: { ...process.env, BOT_SECRET: SECRET }, stdio: "ignore" });
  process.on("exit", () => bot.kill());
  await until("the bot listens", 15_000, () => fetch(`http://127.0.0.1:${port}`).catch(() => null));
  const onData = (stream, _, done) => simpleParser(stream).then((letter) => done(void letters.push(letter)));
  const smtp = new SMTPServer({ authOptional: true, disabledCommands: ["STARTTLS"], disableReverseLookup: true, onData }).on("error", () => {});
  return (await read("config/flows.example.toml"))
    .replace("127.0.0.1:8000", `127.0.0.1:${port}`)
    .replace("http://127.0.0.1:8001", await serve(({ data }) => calls.push(data) && 204))
    .replace("127.0.0.1:8025", new URL(await listen(smtp.server)).host);
}

async function served(cluster, cora, ann) {
  await cora.page.goto(`${cluster.public}/chat?service=support`);
  await cora.page.getByLabel("Your name").fill("Cora");
  await cora.page.getByLabel(/^E-?mail/).fill("cora@example.com");
  await cora.page.getByLabel("Your question").fill("Good morning");
  await cora.page.getByRole("button", { name: "Start chat" }).click();
  await cora.isTold(/Robin answers/);
  await cora.say("When are you open?");
  await cora.sees("We are open from 8 to 20. Anything else?");
  await cora.say("An agent, please");
  await ann.accept();
  await ann.sees("I will transfer you to an agent.");
  await ann.say("/t");
  await ann.page.locator(".attached", { hasText: "terms.txt" }).waitFor();
  await look(ann.page, "flow-response");
  await ann.page.keyboard.press("Enter");
  await cora.sees("Here are our terms, Cora.");
  await cora.log().getByText("terms.txt").first().waitFor();
  await ann.say("/d");
  await ann.page.keyboard.press("Enter");
  await cora.log().getByRole("button", { name: "Tuesday" }).click();
  await ann.sees("Tuesday");
  await ann.conclude("solved", "Comes on Tuesday");
  const stars = cora.log().getByRole("button", { name: "5", exact: true });
  await stars.waitFor();
  await look(cora.page, "flow-survey");
  await stars.click();
  assert.deepEqual(await until("the CRM is told", 15_000, () => calls[0]), { kind: "closed", stars: "5", as: "solved" });
  assert.deepEqual(letters.map(({ to, subject }) => [to.text, subject]), [["cora@example.com", "Your chat with us"]]);
  assert.match(letters[0].text, /When are you open\?.*Here are our terms/s);
  assert.doesNotMatch(letters[0].text, /Comes on Tuesday/, "a note is for staff");
}

async function leftForTomorrow(cluster, ann) {
  const talk = await Conversation.begin(cluster, "support", { nick: "Kim", text: "Please write to me", data: { "customer.email": "kim@example.com" } });
  await talk.does("leave", { then: "close" });
  await ann.page.locator(".offer", { hasText: "Kim" }).getByText("needs follow-up").waitFor();
  await look(ann.page, "flow-afterwards-offer");
  await ann.page.getByRole("button", { name: "Accept" }).click();
  await ann.phase("wrap-up");
  await cluster.killAny();
  await ann.reload();
  await ann.sees("Please write to me");
  await look(ann.page, "flow-afterwards");
  await ann.conclude("answered", "By mail");
  await talk.comes({ type: "stopped" });
}

test("the example flow", async ({ startCluster, person }) => {
  const cluster = await startCluster(await startSystems());
  await writeFile(`${cluster.folder}/responses.toml`, RESPONSES);
  await writeFile(`${cluster.folder}/terms.txt`, "All is free.");
  await cluster.command(["responses", "apply", "responses.toml"]);
  const [cora, ann] = [new Customer(await person(), "Cora"), new Agent(await person(), "Ann")];
  await ann.signIn(cluster.staff, "ann", "holdfast-demo");
  await served(cluster, cora, ann);
  await leftForTomorrow(cluster, ann);
  assert.deepEqual([...cora.errors, ...ann.errors], []);
});
