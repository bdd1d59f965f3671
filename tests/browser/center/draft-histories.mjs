// Edits drafts at random while customers write, conversations are transferred, connections drop and the page reloads.
// None of these changes a draft, and the customer receives what the page showed at Send.
// DRAFT_SEED and DRAFT_SENDS choose other and longer histories.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { expect } from "@playwright/test";
import { Caller } from "../support/caller.mjs";
import { BINARY, test } from "../support/fixtures.mjs";
import { addFile, addresses, openSession, startTeam } from "./drafting.mjs";
import { DeskUser } from "./setup.mjs";

const SEED = Number(process.env.DRAFT_SEED ?? 1);
const SENDS = Number(process.env.DRAFT_SENDS ?? 2);
const PIECES = "Hello| lid| |12|.|(a)|*|**|_x_|`|[a](b)|!|\\|# |注意：|<b>|&amp;|C:\\x| https://shop.test/a_b ".split("|");
const PEOPLE = ["eve", "lou", "max"].map((name) => `${name}@customer.test`);

let state = SEED;
function below(limit) {
  state = (state * 48271) % 0x7fffffff;
  return state % limit;
}
const pick = (choices) => choices[below(choices.length)];
let counter = 0;
const unique = (word) => `${word}${++counter}x`;

/** Runs in the page: each line's visible characters, with their formatting. */
function formatting(root) {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  const signs = [];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const tags = ["strong", "em", "ul", "ol"].filter((tag) => node.parentElement.closest(tag));
    for (const sign of node.data.replace(/\s/g, "")) signs.push(tags.length ? `${sign}<${tags}>` : sign);
  }
  return signs.join("");
}

async function shownDraft(ann) {
  const composer = ann.panel().locator(".composer");
  const chips = async (name) =>
    (await composer.getByRole("group", { name, exact: true }).locator(".chip").allTextContents()).sort();
  await ann.box().waitFor();
  const isNote = await composer.getByRole("radio", { name: "Internal note" }).isChecked();
  const text = await ann
    .box()
    .evaluate((box) => box.value ?? [...box.querySelectorAll("p")].map((line) => line.textContent).join("\n"));
  const files = (await composer.locator(".held bdi").allTextContents()).sort();
  const typed = await composer.locator(".email-cc input").evaluateAll((fields) => fields.map(({ value }) => value));
  return {
    isNote,
    typed,
    text,
    formatted: await ann.box().evaluate(formatting),
    files,
    cc: await chips("Cc"),
    bcc: await chips("Bcc"),
  };
}

const type = (ann) => ann.write(pick(PIECES) + pick(PIECES));
const switchAudience = async ({ ann }) => {
  await ann.panel().locator(".switch input:not(:checked)").check();
  await ann.write(unique("Part"));
};

const EDITS = [
  ({ ann }) => type(ann),
  ({ ann }) => ann.box().press("Shift+Enter"),
  ({ ann }) => addFile(ann, `${unique("file")}.txt`),
  switchAudience,
];

const format =
  (name) =>
  async ({ ann }) => {
    await ann.button(name).click();
    await type(ann);
  };

const EMAIL_EDITS = [
  ...EDITS,
  ...["Bold", "Italic", "Bold", "Bulleted list"].map(format),
  async ({ ann }) => {
    await ann.page.getByLabel("Add an address").fill(pick(PEOPLE));
    await ann.page.keyboard.press("Enter");
  },
  async ({ ann }) => {
    await ann.page.getByLabel("Add a hidden recipient").fill(`${unique("boss")}@customer.test`);
    await ann.page.keyboard.press("Enter");
  },
  async ({ ann }) => {
    const remove = ann.page.getByRole("group", { name: "Cc", exact: true }).getByRole("button", { name: /^Remove/ });
    if (await remove.count()) await remove.first().click();
  },
];

const DISTURBANCES = {
  async "the customer writes"({ ann, write }) {
    const text = unique("More");
    await write(text);
    await ann.sees(text);
  },
  async "a transfer"({ ann, sue, session }) {
    const assignee = ann.page.locator(".assign");
    const [agent, name] = (await assignee.textContent()).startsWith("Ben") ? ["sue", /^Sue/] : ["ben", /^Ben/];
    await sue.call("POST", `sessions/${session}/transfer`, { id: randomUUID(), agent });
    await expect(assignee).toHaveText(name);
  },
  async "the connection drops"({ ann, sockets }) {
    const { length } = sockets;
    await sockets.at(-1).close();
    await expect.poll(() => sockets.length).toBeGreaterThan(length);
    await ann.connected();
  },
  "a reload": ({ ann }) => ann.reload(),
};

const isNote = (ann) => ann.panel().getByRole("radio", { name: "Internal note" }).isChecked();

/** Sends the box that is shown, and returns what the page showed. */
async function sendShown(scene) {
  const { ann } = scene;
  const mark = unique("End");
  await ann.write(` ${mark}`);
  const shown = await shownDraft(ann);
  const send = () => ann.panel().locator(".composer .send").click();
  await send();
  const interruption = pick([null, "a reload", "the connection drops"]);
  if (interruption) await DISTURBANCES[interruption](scene);
  // A message that was not confirmed is still in its box.
  if (interruption === "a reload") await ann.box().waitFor().then(send);
  await ann.sees(mark);
  await expect.poll(async () => (await shownDraft(ann)).text).toBe("");
  await expect(ann.panel().locator(".pending .message")).toHaveCount(0);
  return { ...shown, mark };
}

/** Writes and checks `SENDS` replies, each through all disturbances. Returns parts of the notes in between. */
async function converse(scene, isEmail, check) {
  const [{ ann }, notes] = [scene, []];
  for (let sent = 0; sent < SENDS; sent += 1) {
    await ann.write(unique("Start"));
    for (const [name, disturb] of Object.entries(DISTURBANCES).sort(() => below(3) - 1)) {
      for (let edit = 0; edit < 4; edit += 1) await pick(isEmail && !(await isNote(ann)) ? EMAIL_EDITS : EDITS)(scene);
      const before = await shownDraft(ann);
      await disturb(scene);
      await expect.poll(() => shownDraft(ann), { message: `${name} changed the draft` }).toEqual(before);
    }
    if (await isNote(ann)) {
      const { mark, files } = await sendShown(scene);
      notes.push(mark, ...files);
      await switchAudience(scene);
    }
    await check(await sendShown(scene));
  }
  return notes;
}

test(`a customer receives what the page showed at Send (seed ${SEED})`, async ({ startNode, person }) => {
  const { node, sue, emails, envelopes, deliver, received, stop } = await startTeam(test, BINARY, startNode);
  const [page, sockets] = [await person(), []];
  await page.routeWebSocket(/./, (socket) => sockets.push(socket) && socket.connectToServer());
  deliver("Cora", `Subject: Lid\nMessage-ID: <lid@customer.test>\nCc: ${PEOPLE[0]}`, "The lid is broken.");
  const ann = await DeskUser.arrive(page, node, "ann");
  await ann.view("Team");

  await ann.open("Cora");
  const write = (text) => deliver("Cora", `Subject: Re: Lid\nIn-Reply-To: <lid@customer.test>\nCc: ${pick(PEOPLE)}`, text);
  const notes = await converse({ ann, sue, sockets, write, session: await openSession(page) }, true, async (shown) => {
    const email = await received(shown.mark);
    const own = email.html.slice(email.html.indexOf("<body"), email.html.indexOf("<blockquote"));
    const body = await page.evaluateHandle(
      (html) => new DOMParser().parseFromString(html.replace(/style=/g, ""), "text/html").body,
      own,
    );
    expect(await body.evaluate(formatting)).toContain(shown.formatted);
    const lines = (text) => text.split("\n").map((line) => line.replace(/^-( |$)/, "").trim());
    assert.deepEqual(lines(email.text).slice(0, lines(shown.text).length), lines(shown.text));
    assert.deepEqual([addresses(email.cc), email.attachments.map(({ filename }) => filename).sort()], [shown.cc, shown.files]);
    assert.deepEqual(envelopes.get(email).sort(), ["cora@customer.test", ...shown.cc, ...shown.bcc].sort());
  });
  assert.equal(emails.length, SENDS);

  // Once it has been snoozed, a chat is in the inbox, where a transfer leaves it open to its writer.
  await ann.view("Mine");
  await ann.setReady(true);
  const caller = await Caller.come(node, "Omar", "Hello", { service: "mail" });
  await ann.button(/^Accept/).click();
  await ann.open("Omar");
  await ann.say("One moment.");
  await ann.sees("One moment.");
  await ann.box().press("Alt+l");
  await ann.button("Snooze", ann.dialog()).click();
  await expect(ann.row("Omar")).toHaveCount(0);
  await caller.say("Where is it?");
  await ann.open("Omar");
  await page.locator(".assign").waitFor();
  const expected = [];
  const fromStaff = () =>
    caller.events.flatMap(({ text, name }) => (/^(Start|Part|file)/.test(text ?? name) ? (text ?? name) : [])).sort();
  const scene = { ann, sue, sockets, write: (text) => caller.say(text), session: caller.session };
  const chatNotes = await converse(scene, false, async ({ text, files }) => {
    expected.push(text, ...files);
    await expect.poll(fromStaff).toEqual(expected.sort());
  });
  const all = JSON.stringify([emails, caller.events]);
  for (const note of [...notes, ...chatNotes]) assert.ok(!all.includes(note), `the customer got the note ${note}`);
  assert.deepEqual(ann.errors, []);
  await stop();
});
