// An erasure deletes what staff have typed about its conversations from the browser, in every tab.
// Open pages drop what is redacted or erased.

import { randomUUID } from "node:crypto";
import { readFile } from "node:fs/promises";
import { expect } from "@playwright/test";
import { Staff } from "../screenshots/shop.mjs";
import { LAPTOP } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { mailboxServers, mailServer } from "../support/mail.mjs";
import { DeskUser } from "./setup.mjs";

const stored = ({ page }) => expect.poll(() => page.evaluate(() => JSON.stringify([localStorage, sessionStorage])));

async function erase(node, session) {
  const sue = await Staff.signIn(node, "sue");
  const { count } = await sue.call("POST", "admin/erasures?dry_run=true", { session });
  const body = { session, reference: "request 1", confirmed_count: count };
  const { id } = await sue.call("POST", "admin/erasures", body, { "Idempotency-Key": randomUUID() });
  await expect.poll(async () => (await sue.call("GET", `admin/erasures/${id}`)).status).toBe("complete");
}

test("an erasure deletes the drafts of the open conversation, and of one that is not open", async ({ startNode, person }) => {
  const node = await startNode(null, {}, ["--sample-inbox"]);
  const ann = await DeskUser.arrive(await person(LAPTOP), node, "ann");
  const draft = async (name) => {
    await ann.open(name);
    await ann.write(`Dear ${name}`);
    return ann.panel().getAttribute("data-session");
  };
  const hannah = await draft("Hannah");
  await draft("Tom");
  await ann.setReady(true);
  const cleo = await Caller.come(node, "Cleo", "Hello");
  await ann.accept();
  await draft("Cleo");
  // This tab has its own copies of the drafts, and shows a page without conversations.
  const other = new DeskUser(await ann.page.context().newPage(), "her other tab");
  await other.page.goto(`${node.staff}/?open=${cleo.session}`);
  await expect(other.box()).toHaveValue("Dear Cleo");
  await other.page.goto(`${node.staff}/reports`);

  await erase(node, cleo.session);
  await ann.page.getByText("This conversation was erased.").waitFor();
  for (const tab of [ann, other]) await stored(tab).not.toContain("Dear Cleo");

  await ann.page.goto("about:blank");
  await erase(node, hannah);
  await ann.page.goto(node.staff);
  await stored(ann).not.toContain("Dear Hannah");
  await stored(ann).toContain("Dear Tom");
});

const MAIL_SERVICE = `[service.mail]
unit = "demo"
queue = "support"
async = true
inbox = true
`;

const email = (name, headers, text) => `Authentication-Results: mx.shop.test; dmarc=pass header.from=customer.test
From: ${name} <${name.toLowerCase()}@customer.test>
To: help@shop.test
${headers}

${text}`;

test("an open conversation follows a redaction into its forward", async ({ startNode, person }) => {
  const [{ table, env, deliver, stop }, { url, emails }] = await Promise.all([mailboxServers(test, BINARY), mailServer()]);
  const demo = await readFile(new URL("../../../config/demo.toml", import.meta.url), "utf8");
  const channel = table.replace(/^smtp = .*/m, `smtp = "${url}"`).replace(/^send_delay = .*/m, `send_delay = "0s"`);
  const node = await startNode(demo + MAIL_SERVICE + channel, env);
  deliver(email("Cora", "Subject: Lid", "My password is quokka"));
  const ann = await DeskUser.arrive(await person(), node, "ann");
  await ann.view("Team");
  await ann.open("Cora");
  const session = await ann.panel().getAttribute("data-session");
  const sue = await Staff.signIn(node, "sue");
  const { seq } = (await sue.call("GET", `records/${session}/transcript`)).events.find(({ type }) => type === "message");
  const forward = { session, messages: [seq] };
  const [, name] = /\[channel\.(\w+)\]/.exec(table);
  const body = { channel: name, to: "maker@customer.test", subject: "Fwd: Lid", text: "Look", forward };
  await sue.call("POST", "sessions", body, { "Idempotency-Key": randomUUID() });
  await expect.poll(() => emails.length).toBe(1);
  deliver(email("Maker", `Subject: Re: Fwd: Lid\nIn-Reply-To: ${emails[0].messageId}`, "Why send quokka to us?"));
  await ann.sees("Why send quokka to us?");

  await sue.call("POST", `sessions/${session}/messages/${seq}/redact`, { id: randomUUID(), ranges: [{ start: 15, end: 21 }] });
  await expect(ann.log()).not.toContainText("quokka");
  await ann.sees("Why send");
  await stop();
});

test("an erasure closes a completed conversation that a supervisor is reading", async ({ startNode, person }) => {
  const node = await startNode();
  const ann = await Staff.signIn(node, "ann");
  await ann.work([{ nick: "Cleo", question: "Where is my pot?", reply: "On its way", disposition: "resolved" }]);
  const sue = await DeskUser.arrive(await person(), node, "sue");
  await sue.page.goto(node.staff);
  await sue.view("All");
  await sue.open("Cleo");
  await sue.sees("Where is my pot?");

  await erase(node, await sue.panel().getAttribute("data-session"));
  await sue.page.getByText("This conversation was erased.").waitFor();
  await expect(sue.page.locator("body")).not.toContainText("Where is my pot?");
});
