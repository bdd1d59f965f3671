// What leaves is what the agent saw: the audience, recipients, formatting and files of a draft.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { expect } from "@playwright/test";
import { hold, look } from "../support/browser.mjs";
import { Caller } from "../support/caller.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { addFile, addresses, openSession, startTeam } from "./drafting.mjs";
import { DeskUser } from "./setup.mjs";

/** They arrive in the same second, so their order is open. */
const BOTH_EMAILS = /^(?=.*> The shade is cracked)(?=.*> I bought it in May)/s;

const send = (ann) => ann.button("Send", ann.panel()).click();

async function forward(ann, to) {
  await ann.dialog().getByLabel("To", { exact: true }).fill(to);
  await ann.button("Send", ann.dialog()).click();
  await ann.page.getByRole("link", { name: "Original conversation" }).waitFor();
}

const STEPS = {
  async "a customer's email changes the suggestions, and not the recipients"({ ann, deliver, received }) {
    deliver("Cora", "Subject: Lid\nMessage-ID: <lid@customer.test>\nCc: eve@customer.test", "The lid is broken.");
    await ann.open("Cora");
    await ann.button("Remove eve@customer.test").click();
    await ann.page.getByLabel("Add an address").fill("lou@customer.test");
    await ann.box().fill("We pay 40 euros.");
    deliver(
      "Cora",
      "Subject: Re: Lid\nIn-Reply-To: <lid@customer.test>\nCc: eve@customer.test, max@customer.test",
      "PS: order 7",
    );
    await ann.sees("PS: order 7");
    await send(ann);
    assert.deepEqual(addresses((await received("We pay 40 euros.")).cc), ["lou@customer.test"]);
  },

  async "a forward has only the text that its dialog shows"({ ann, deliver, received }) {
    const { messageId } = await received("We pay 40 euros.");
    const quote = "On Monday, Shop <help@shop.test> wrote:\n> We pay 40 euros.";
    deliver("Cora", `Subject: Re: Lid\nIn-Reply-To: ${messageId}`, `That is fine.\n\n${quote}`);
    await ann.sees("That is fine.");
    await ann.button("Forward by email").click();
    await forward(ann, "maker@customer.test");
    const { text, html } = await received("That is fine.");
    assert.doesNotMatch(text + html, /40 euros/);
  },

  async "a supplier's answer can be forwarded from the customer's conversation"({ ann, deliver, received }) {
    const { messageId } = await received("That is fine.");
    deliver("Maker", `Subject: Re: Fwd: Lid\nIn-Reply-To: ${messageId}`, "A new lid is ready.");
    await ann.page.getByRole("link", { name: "Original conversation" }).click();
    await ann.sees("A new lid is ready.");
    await ann.button("Forward by email").click();
    const answer = ann.dialog().getByRole("checkbox", { name: "A new lid is ready." });
    await expect(answer).not.toBeChecked();
    await answer.check();
    await forward(ann, "carrier@customer.test");
    assert.deepEqual(addresses((await received("A new lid is ready.")).to), ["carrier@customer.test"]);
  },

  async "half-typed recipients outlast a reload, and Send includes them"({ ann, deliver, received, envelopes }) {
    const [cc, bcc] = ["Add an address", "Add a hidden recipient"].map((label) => ann.page.getByLabel(label));
    await ann.view("Team");
    deliver("Gus", "Subject: Bill", "Where is the bill?");
    await ann.open("Gus");
    await ann.box().fill("The bill follows.");
    await bcc.fill("boss@cust");
    await cc.fill("lou@customer.test");
    await ann.reload();
    await expect(cc).toHaveValue("lou@customer.test");
    await send(ann);
    await expect(bcc).toBeFocused();
    await expect(bcc).toHaveValue("boss@cust");
    await bcc.fill("boss@customer.test");
    await ann.reload();
    await expect(bcc).toHaveValue("boss@customer.test");
    await send(ann);
    const recipients = envelopes.get(await received("The bill follows.")).sort();
    assert.deepEqual(recipients, ["boss@customer.test", "gus@customer.test", "lou@customer.test"]);
  },

  async "the editor shows links, bold paragraphs and lists as they arrive"({ ann, deliver, received }) {
    const { keyboard } = ann.page;
    deliver("Dana", "Subject: Manual", "Where is the manual?");
    await ann.open("Dana");
    assert.ok((await ann.box().boundingBox()).height < 40, "one line high");
    await ann.box().pressSequentially("First\n\nSecond");
    await keyboard.press("ControlOrMeta+a");
    await ann.button("Bold").click();
    await keyboard.press("ControlOrMeta+End");
    await expect(ann.box()).toBeFocused();
    await ann.box().pressSequentially("\n- 2 * 3 = *six*\nmanual");
    await keyboard.press("Shift+Home");
    await ann.button("Link").click();
    await keyboard.insertText("https://shop.test/manual");
    await look(ann.page, "email-formatting", { phone: true });
    await ann.page.getByLabel("Link address").press("Enter");
    await expect(ann.box().getByRole("link", { name: "manual" })).toBeVisible();
    await send(ann);
    const { html, text } = await received("Second");
    assert.match(html, /<strong>First<\/strong><br>\s*<br>\s*<strong>Second<\/strong><ul>/);
    assert.match(html, /<li><a href="https:\/\/shop.test\/manual">manual<\/a><\/li>/);
    assert.match(text, /^First\n\nSecond\n- 2 \* 3 = \*six\*\n- manual \(https:\/\/shop.test\/manual\)/);
  },

  async "pasted cells stay apart, and a draft outlasts a colleague's close"({ ann, sue, deliver, received }) {
    deliver("Hana", "Subject: Price\nMessage-ID: <price@customer.test>", "What do two cost?");
    await ann.open("Hana");
    await ann.box().click();
    await ann.box().evaluate((box) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData("text/html", '<table><tr><td>2</td><td>10 €</td></tr></table><ol start="3"><li>Pay</li></ol>');
      box.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true }));
    });
    await addFile(ann, "prices.txt");
    await sue.call("POST", `sessions/${await openSession(ann.page)}/conclude`, { id: randomUUID(), dismiss: true });
    await expect(ann.panel().locator(".unsent")).toContainText(/was not sent.*2 \| 10 €.*prices.txt/s);
    await look(ann.page, "draft-after-close");
    deliver("Hana", "Subject: Re: Price\nIn-Reply-To: <price@customer.test>", "Anyone there?");
    await ann.row("Anyone there?").click();
    await expect(ann.box()).toContainText("2 | 10 €");
    await send(ann);
    const { text, attachments } = await received("2 | 10 €");
    assert.match(text, /^2 \| 10 €\n3\. Pay/);
    assert.deepEqual(
      attachments.map(({ filename }) => filename),
      ["prices.txt"],
    );
  },

  async "a merge moves the draft, the Cc and the assignee, and quotes what the Cc knows"({ ann, sue, deliver, received }) {
    deliver("Finn", "Subject: Lamp", "The shade is cracked.");
    deliver("Finn", "Subject: Receipt\nCc: jo@customer.test", "I bought it in May.");
    await ann.row("Receipt").click();
    await ann.sees("I bought it in May.");
    await sue.call("POST", `sessions/${await openSession(ann.page)}/transfer`, { id: randomUUID(), agent: "ben" });
    await ann.box().fill("A new shade is coming.");
    await addFile(ann, "label.txt");
    await ann.row("Lamp").waitFor();
    await ann.button("Merge", ann.panel()).click();
    await ann.button("Merge", ann.dialog()).click();
    await ann.sees("The shade is cracked.");
    await expect(ann.page.locator(".assign")).toHaveText(/^Ben/);
    await send(ann);
    const { text, cc, attachments } = await received("A new shade is coming.");
    assert.deepEqual([addresses(cc), attachments.map(({ filename }) => filename)], [["jo@customer.test"], ["label.txt"]]);
    assert.match(text, /> I bought it in May/);
    assert.doesNotMatch(text, /The shade is cracked/);
  },

  async "a forward offers merged messages, and its Send is in view"({ ann, emails }) {
    await ann.button("Forward by email").click();
    await expect(ann.button("Send", ann.dialog())).toBeInViewport({ ratio: 1 });
    await ann.dialog().getByRole("checkbox", { name: "I bought it in May.", checked: true }).waitFor();
    await look(ann.page, "email-forward-merged", { phone: true });
    await forward(ann, "lamps@customer.test");
    await expect.poll(() => emails.find(({ to }) => to.text.includes("lamps"))?.text).toMatch(BOTH_EMAILS);
  },

  async "a reload resumes an upload, and a rejected file holds back its whole message"({ ann, node }) {
    await ann.view("Mine");
    await ann.setReady(true);
    const caller = await Caller.come(node, "Omar", "May I have the form?");
    await ann.offer("Omar").getByRole("button", { name: "Accept" }).click();
    await ann.setReady(false);
    await ann.open("Omar");
    await addFile(ann, "form.txt");
    await hold(ann.page, "**/files?name=*");
    await send(ann);
    await ann.panel().getByRole("progressbar").waitFor();
    const reloaded = ann.page.waitForEvent("framenavigated").then(() => ann.page.unrouteAll({ behavior: "ignoreErrors" }));
    await Promise.all([reloaded, ann.reload()]);
    await expect.poll(() => caller.events.filter(({ name }) => name === "form.txt").length).toBe(1);

    await ann.box().fill("Here is the rest.");
    await addFile(ann, "terms.txt");
    await addFile(ann, "setup.exe", "MZ\x90\0\x03\0");
    await send(ann);
    await ann.panel().locator(".composer").getByRole("alert").getByText("setup.exe").waitFor();
    await look(ann.page, "chat-file-rejected");
    assert.ok(!(await caller.texts()).includes("Here is the rest."));
    await ann
      .panel()
      .locator(".held")
      .getByRole("button", { name: /setup.exe/ })
      .click();
    await send(ann);
    const parts = () => caller.events.flatMap(({ text, name }) => text ?? name ?? []).slice(-3);
    await expect.poll(parts).toEqual(["form.txt", "Here is the rest.", "terms.txt"]);
  },

  async "a consultant who gets the chat goes on writing a note"({ ann, node, person }) {
    const ben = await DeskUser.arrive(await person(), node, "ben");
    await ben.setReady(true);
    const caller = await Caller.come(node, "Pia", "I want my money back.");
    await ben.accept();
    await ben.button("Invite").click();
    await ben.dialog().getByRole("radio", { name: /^Ann/ }).check();
    await ben.button("Invite", ben.dialog()).click();
    await ann.page.getByRole("button", { name: /^Accept/ }).click();
    await ann.open("Pia");
    await ann.say("Check her history.");
    await ben.button("Transfer", ben.participant("Ann", "Consulting")).click();
    await ann
      .panel()
      .getByRole("radio", { name: /^Reply to/ })
      .waitFor();
    await ann.page.keyboard.insertText("She always complains.");
    await ann.page.keyboard.press("Enter");
    await ann.sees("She always complains.");
    assert.ok(!(await caller.texts()).includes("She always complains."));
    await ann.page.getByText(/You can now reply to .Pia/).waitFor();
    await look(ann.page, "note-after-transfer");
    await ann.reload();
    await ann.panel().getByRole("radio", { name: "Internal note", checked: true }).waitFor();
  },
};

test("Send submits the draft that the page shows", async ({ startNode, person }) => {
  const team = await startTeam(test, BINARY, startNode);
  const ann = await DeskUser.arrive(await person({ width: 1280, height: 800 }), team.node, "ann");
  await ann.view("Team");
  for (const [name, step] of Object.entries(STEPS)) await test.step(name, () => step({ ...team, ann, person }));
  assert.deepEqual(ann.errors, []);
  await team.stop();
});
